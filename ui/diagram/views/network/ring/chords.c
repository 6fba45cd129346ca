/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Messages follow straight chords, solid behind them and dotted ahead. Log entries travel as cells,
 * and answers as ticks or crosses. A heartbeat is only a dot. */

#include "diagram/views/network/ring/ring-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/views/network/cards/trips.h"
#include "trace/annotations.h"

#include <string.h>

#define TOKEN     7.0  /* the radius of a tick or a cross */
#define CHIP_TEXT 90.0 /* the width to which a command is shortened while it moves */
#define ALONG     7    /* places along a chord that a word tries */
#define LOSS_MIN  0.4  /* the share of its chord that a lost message covers at least */

static gboolean
is_personal (const QuoRing *self, const Trip *trip)
{
  return MAX (trip->send.node, trip->send.to) >= self->n_nodes;
}

static gboolean
is_reply (const QuoRing *self, const Trip *trip)
{
  return quo_declaration_message (self->deck->frame->palette->declaration, trip->send.what)
    ->is_reply;
}

/* Whether an earlier trip of the list has an arrow on the chord of @trip. */
static gboolean
is_chord_taken (const Trip *trips, const Trip *trip)
{
  for (const Trip *other = trips; other < trip; other++)
    if (other->route != NULL && !other->is_beat && other->send.node == trip->send.node
        && other->send.to == trip->send.to)
      return TRUE;
  return FALSE;
}

/* Whether a message goes the other way, so that each direction needs a lane of its own. */
static gboolean
has_oncoming (const GArray *trips, const Trip *trip)
{
  quo_each (const Trip, other, trips)
    if (other->send.node == trip->send.to && other->send.to == trip->send.node && !other->is_beat
        && (other->fate != ARRIVED || !other->is_faint))
      return TRUE;
  return FALSE;
}

static gboolean
is_routine (const QuoRing *self, const Trip *trip)
{
  QuoLevel level = quo_network_level (self->deck->levels, self->deck->view, trip->send.index);

  return (trip->is_beat || level == QUO_LEVEL_ROUTINE) && trip->cargo.items.n == 0
         && !trip->cargo.is_refusal && !trip->is_stepped && !is_personal (self, trip);
}

/* Leaves the route NULL if @trip is not drawn. */
static void
prepare (QuoRing *self, const GArray *trips, Trip *trip)
{
  QuoDeck *deck = self->deck;
  const QuoEvent *send = &trip->send;

  trip->n_later = is_chord_taken (&g_array_index (trips, Trip, 0), trip) ? 1 : 0;
  if (trip->fate != FLYING && (trip->n_later > 0 || (trip->fate == ARRIVED && trip->is_faint)))
    return;
  quo_cards_cargo (deck->cards, send->index, &trip->cargo);
  trip->is_beat = !self->labels_routine && is_routine (self, trip);
  trip->is_faint &= deck->view->content.focus != NULL || is_personal (self, trip);
  trip->route = quo_ring_route (self, send->node, send->to, has_oncoming (trips, trip));
  trip->tint = is_personal (self, trip)
                 ? quo_writers_client_tint (self->network->writers,
                                            MAX (send->node, send->to) - self->n_nodes)
                 : quo_palette_message_tint (deck->frame->palette, send);
  quo_deck_follow_trip (deck, trip, LOSS_MIN);
}

static void
begin_group (QuoRing *self, const Trip *trip)
{
  quo_scene_begin_group (self->scene, QUO_STYLE_MESSAGE,
                         quo_thing_id (QUO_THING_EVENT, trip->send.index), trip->title);
}

static float
opacity_of (const Trip *trip)
{
  return trip->is_faint ? QUO_CHIP_CONTEXT : 1;
}

/* Returns the share of its chord at which a token stands that reaches @reach along it. */
static double
find_share (const Trip *trip, double reach)
{
  double start = fmin (reach / trip->route->length, trip->end / 2);
  double end = fmax (trip->end - (reach + 9) / trip->route->length, trip->end / 2);

  return start + (end - start) * trip->share / trip->end;
}

static void
draw_arrow (QuoRing *self, const Trip *trip)
{
  QuoPen pen = {
    .style = QUO_STYLE_MESSAGE, .tint = trip->tint, .width = 1.6F, .opacity = opacity_of (trip)
  };
  double share = trip->fate == FLYING ? find_share (trip, TOKEN) : trip->end;
  gboolean is_cut = quo_replay_is_cut (self->network->replay, trip->send.node, trip->send.to);

  g_ptr_array_add (self->deck->arrows, (gpointer) trip->route);
  pen.head = trip->fate == ARRIVED ? QUO_HEAD_FILLED : QUO_HEAD_NONE;
  pen.width = trip->fate == LOST ? 1 : pen.width;
  quo_route_draw (trip->route, self->scene, &pen, 0, share);
  if (trip->fate != FLYING)
    return;
  /* The way ahead ends at a cut that is in the picture. */
  pen.head = is_cut ? QUO_HEAD_NONE : QUO_HEAD_FILLED;
  pen.dash = QUO_DASH_DOTTED;
  quo_route_draw (trip->route, self->scene, &pen, share, is_cut ? trip->end : 1);
}

/* Draws the lines, which pass behind the discs. */
void
quo_ring_draw_arrows (QuoRing *self, GArray *trips)
{
  Trip *all = (Trip *) (gpointer) trips->data;

  for (guint i = 0; i < trips->len; i++)
    prepare (self, trips, &all[i]);
  for (guint i = trips->len; i-- > 0;)
    if (all[i].route != NULL && !all[i].is_beat && all[i].n_later == 0)
      {
        begin_group (self, &all[i]);
        draw_arrow (self, &all[i]);
        quo_scene_end_group (self->scene);
      }
}

/* Makes the chip of the latest log entry or the value that a message carries. Returns FALSE if it has
 * neither. A client's request names its value in words. */
static gboolean
find_chip (QuoRing *self, const Trip *trip, QuoChip *ret_chip)
{
  const QuoItems *items = &trip->cargo.items;

  if (items->n == 0 || trip->send.node >= self->n_nodes)
    return FALSE;

  const QuoCardItem *last = &items->at[items->n - 1];
  guint n = items->n + items->n_omitted;
  double room = quo_network_is_still (self->deck->view) ? G_MAXFLOAT : CHIP_TEXT;
  g_autofree char *text
    = quo_logs_fit_command (self->network->metrics, QUO_RING_TEXT, last->text, room);

  *ret_chip = (QuoChip){ trip->cargo.is_log ? QUO_CHIP_CELL : QUO_CHIP_VALUE,
                         quo_deck_printf (self->deck, "%s", text),
                         .tint = quo_writers_item_tint (self->network->writers, last),
                         .is_dashed = last->is_tentative,
                         .size = QUO_RING_TEXT,
                         .opacity = opacity_of (trip) };
  if (trip->cargo.is_log && last->term > 0)
    ret_chip->tint = quo_palette_term_tint (self->deck->frame->palette, last->term);
  if (trip->cargo.is_log && n > 1)
    ret_chip->text = quo_deck_printf (self->deck, ngettext ("%u entry", "%u entries", n), n);
  return TRUE;
}

/* Returns FALSE if the chip would cover a disc, a label or another chip. */
static gboolean
put_chip (QuoRing *self, Trip *trip, const QuoChip *chip)
{
  QuoPhrase phrase = { 1, { { .chip = *chip } } };
  QuoBox size = quo_deck_phrase_box (self->deck, &phrase);
  QuoPoint right;

  quo_route_point (trip->route, 0, &right);

  double reach = (fabsf (right.y) * size.width + fabsf (right.x) * size.height) / 2;
  QuoBox box = quo_box_around (quo_route_point (trip->route, find_share (trip, reach + 2), NULL),
                               size.width, size.height);

  if (!quo_deck_put (self->deck, &phrase, box, opacity_of (trip)))
    return FALSE;
  trip->box = box;
  return TRUE;
}

static void
draw_token (QuoRing *self, Trip *trip)
{
  gboolean is_answer = is_reply (self, trip) && !is_personal (self, trip);
  QuoPoint at = quo_route_point (trip->route, trip->share, NULL);
  QuoPen pen = { .style = QUO_STYLE_SOLID,
                 .tint = trip->tint,
                 .paint = QUO_PAINT_FILL,
                 .width = 1.5F,
                 .opacity = trip->is_beat ? 0.8F : opacity_of (trip) };
  QuoChip chip;

  if (trip->fate == LOST)
    {
      pen.paint = QUO_PAINT_AUTO;
      quo_scene_add_mark (self->scene, &pen, QUO_MARK_CROSS, at.x, at.y, trip->is_beat ? 6 : 9, 0);
      return;
    }
  if (trip->is_beat)
    {
      pen.style = QUO_STYLE_NODE;
      pen.paint = is_answer ? QUO_PAINT_AUTO : QUO_PAINT_FILL;
      quo_scene_add_ellipse (self->scene, &pen, at.x, at.y, is_answer ? 3 : 4, is_answer ? 3 : 4);
      return;
    }
  if ((find_chip (self, trip, &chip) && put_chip (self, trip, &chip))
      || (trip->fate == ARRIVED && !is_answer))
    return;

  double radius = is_answer ? TOKEN : TOKEN - 1.5;
  gboolean is_refusal = trip->cargo.is_refusal;

  at = quo_route_point (trip->route, find_share (trip, TOKEN), NULL);
  if (is_refusal)
    pen = (QuoPen){ .style = QUO_STYLE_TEXT, .width = 1.3F, .opacity = pen.opacity };
  quo_scene_add_ellipse (self->scene, &pen, at.x, at.y, radius, radius);
  if (is_answer)
    quo_scene_add_mark (self->scene,
                        QUO_PEN (.style = is_refusal ? QUO_STYLE_TEXT : QUO_STYLE_INVERSE,
                                 .width = 1.6F),
                        is_refusal ? QUO_MARK_CROSS : QUO_MARK_TICK, at.x, at.y, TOKEN, 0);
}

/* Returns the word beside the chord, or NULL. */
static const char *
find_word (QuoRing *self, const Trip *trip)
{
  const char *word = trip->cargo.word, *fate = NULL;

  if (trip->is_beat || trip->is_faint
      || (trip->fate == LOST && !is_personal (self, trip) && !self->deck->has_step))
    return NULL;
  if (trip->fate == LOST)
    fate = _ ("lost");
  else if (trip->is_duplicate)
    fate = _ ("duplicate");
  else if (trip->is_waiting)
    fate = _ ("queued");
  else if (trip->fate == ARRIVED && quo_trace_is_void (self->network->trace, trip->send.index))
    fate = C_ ("response", "rejected");
  if (fate != NULL)
    return quo_deck_printf (self->deck, "%s, %s", word, fate);
  return trip->send.to >= self->n_nodes && trip->cargo.items.n > 0 ? NULL : word;
}

/* Tries the places beside the chord of @trip, from its middle on. With @is_choosy, a place must be
 * clear of every line and of the chips that travel along them. */
static gboolean
put_word (QuoRing *self, const Trip *trip, const char *word, gboolean is_choosy)
{
  QuoPhrase phrase = { .n = 0 };
  QuoChip chip;
  double passing
    = find_chip (self, trip, &chip) ? quo_chip_width (&chip, self->network->metrics) : 0;

  quo_phrase_add (&phrase, QUO_CHIP_PERSON, word, QUO_RING_TEXT)->chip.tint
    = trip->cargo.is_refusal ? 0 : trip->tint;

  QuoBox size = quo_deck_phrase_box (self->deck, &phrase);

  for (guint i = 0; i < (is_choosy ? 2 : 6) * ALONG; i++)
    {
      guint nth = i / 2 % ALONG, row = i / 2 / ALONG, steps = (nth + 1) / 2;
      double shift = (nth % 2 == 0 ? 0.12 : -0.12) * steps;
      QuoPoint right, at = quo_route_point (trip->route, trip->end * (0.5 + shift), &right);
      double across = fabsf (right.x) * (size.width + fmax (passing, 2 * TOKEN))
                      + fabsf (right.y) * (size.height + (passing > 0 ? 20 : 2 * TOKEN));
      double away = (i % 2 == 0 ? 1 : -1) * (across / 2 + 1 + 11.0 * row);
      QuoBox box = quo_box_around (quo_glyph_point (at.x + right.x * away, at.y + right.y * away),
                                   size.width, size.height);

      if (!(is_choosy && quo_deck_covers_line (self->deck, quo_box_grow (box, 4), TRUE))
          && quo_deck_put (self->deck, &phrase, box, 1))
        return TRUE;
    }
  return FALSE;
}

/* One word names a broadcast, or the equal answers to one. */
static const char *
name_group (QuoRing *self, const Trip *trip, const char *word)
{
  gboolean gathers = is_reply (self, trip) && !is_personal (self, trip);

  return quo_deck_printf (self->deck, "%u %s", gathers ? trip->send.to : trip->send.node, word);
}

/* Returns the operation of a client's request, as "write" of "write x = 7". */
static const char *
abridge (QuoRing *self, const Trip *trip, const char *word)
{
  return is_personal (self, trip)
           ? quo_deck_printf (self->deck, "%.*s", (int) strcspn (word, " ,"), word)
           : word;
}

/* A word is placed clear of all lines if possible, and is abridged only as a last resort. */
static void
draw_words (QuoRing *self, const GArray *trips)
{
  g_autoptr (GHashTable) named = g_hash_table_new (g_str_hash, g_str_equal);
  double room = self->deck->view->content.is_picture ? INFINITY : 0.3 * self->stage.size.x;

  for (guint pass = 0; pass < 3; pass++)
    quo_each (const Trip, trip, trips)
      {
        const char *word = trip->route != NULL ? find_word (self, trip) : NULL;
        const char *group = word != NULL ? name_group (self, trip, word) : NULL;

        if (group == NULL || g_hash_table_contains (named, group))
          continue;
        if (pass == 2)
          quo_network_omit (self->deck->frame,
                            _ ("There is no room for the labels of some messages."));
        if (pass == 2 || quo_glyph_width (self->scene, QUO_FONT_SMALL_STRONG, word) > room)
          word = abridge (self, trip, word);
        begin_group (self, trip);
        if (put_word (self, trip, word, pass == 0))
          g_hash_table_add (named, (gpointer) group);
        quo_scene_end_group (self->scene);
      }
}

/* Draws what the messages carry, and their names. While they move, the names choose their places
 * first, so that they stand still. */
void
quo_ring_draw_cargo (QuoRing *self, GArray *trips)
{
  const QuoView *view = self->deck->view;
  gboolean is_still = view->content.is_picture && !view->interaction.is_moving;

  if (!is_still)
    draw_words (self, trips);
  for (guint i = 0; i < trips->len; i++)
    if (g_array_index (trips, Trip, i).route != NULL)
      {
        begin_group (self, &g_array_index (trips, Trip, i));
        draw_token (self, &g_array_index (trips, Trip, i));
        quo_scene_end_group (self->scene);
      }
  if (is_still)
    draw_words (self, trips);
}
