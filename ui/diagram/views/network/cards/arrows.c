/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Messages between cards. One in flight is solid behind its cargo and dotted ahead of it. Those of
 * a step's subject stay as arrows after they have arrived. */

#include "base/gettext.h"
#include "cards/values.h"
#include "contract/label.h"
#include "contract/meaning.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/views/network/cards/trips.h"
#include "trace/annotations.h"

#include <math.h>
#include <string.h>

#define PER_LANE     2 /* labels of delivered messages */
#define RINGS_BESIDE 3
#define RINGS_NEAR   5 /* see find_spot() */

/* Whether the picture has messages in both directions, now or later in the step. */
static gboolean
needs_lane (QuoDeck *self, const GArray *trips, const QuoEvent *send)
{
  QuoTrace *trace = self->network->trace;
  QuoEvent other;

  if (!self->has_step || MAX (send->node, send->to) >= self->n_nodes)
    return TRUE;
  for (guint i = 0; i < trips->len; i++)
    if (g_array_index (trips, Trip, i).send.node == send->to
        && g_array_index (trips, Trip, i).send.to == send->node)
      return TRUE;

  guint32 end = MIN (quo_trace_find (trace, self->view->content.to), self->first + EVENTS_MAX);

  for (guint32 i = self->first; self->is_lesson && i < end; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_trace_node (trace, i) == send->to
        && quo_relevance_level (self->levels, i) >= QUO_LEVEL_SUBJECT
        && (quo_trace_read (trace, i, &other), other.to == send->node))
      return TRUE;
  return FALSE;
}

/* Returns FALSE unless the message is a client's request. */
static gboolean
find_call (QuoDeck *self, const Trip *trip, QuoTraceCall *ret_call)
{
  QuoFlight flight;

  return trip->send.node >= self->n_nodes
         && quo_trace_flight (self->network->index, trip->send.index, &flight)
         && quo_trace_call (self->network->index, flight.operation, ret_call);
}

static void
add_cargo_item (QuoDeck *self, const Trip *trip, QuoCardItem item, double size, QuoPhrase *phrase)
{
  const QuoCargo *cargo = &trip->cargo;
  gboolean is_personal = MAX (trip->send.node, trip->send.to) >= self->n_nodes;
  QuoTraceCall call;

  if (cargo->is_log && (self->parts & QUO_CARD_LOG) != 0)
    {
      quo_deck_add_entry (self, phrase, &item, size);
      return;
    }
  if (cargo->is_log && *item.value == '\0')
    return;

  /* A proposal is its kind and its value. */
  gboolean is_proposal
    = !cargo->is_log && item.is_tentative && *item.value != '\0' && phrase->n == 0;

  if (is_proposal)
    quo_phrase_add (phrase, QUO_CHIP_MESSAGE, cargo->word, quo_deck_small (self));
  item.text = cargo->is_log || is_proposal ? item.value : item.text;
  if ((self->keys->len > 1 && *item.key != '\0' && (!is_personal || cargo->items.n > 1))
      || (find_call (self, trip, &call) && call.kind == QUO_OP_TRANSACTION))
    item.text = quo_deck_printf (self, "%s = %s", item.key, item.text);

  QuoPhraseItem *piece = quo_deck_add_value (self, phrase, &item, size);

  /* An increment has the tint of its client, although the sum has none. */
  if (piece->chip.tint == 0 && find_call (self, trip, &call)
      && (call.kind == QUO_OP_ADD || call.kind == QUO_OP_REMOVE))
    piece->chip.tint = trip->tint;
}

/* A refusal is outlined, and other messages between nodes are filled. */
static QuoChipKind
find_word_kind (const QuoDeck *self, const Trip *trip)
{
  if (trip->send.node >= self->n_nodes)
    return QUO_CHIP_PERSON;
  return trip->cargo.is_refusal && trip->send.to < self->n_nodes ? QUO_CHIP_NODE : QUO_CHIP_MESSAGE;
}

/* Whether the label is one pill with the kind of the message and its only log entry. */
static gboolean
names_one_entry (const QuoDeck *self, const Trip *trip)
{
  return self->surveyed.is_narrow && trip->cargo.is_log && trip->cargo.items.n == 1;
}

static void
build_label (QuoDeck *self, const Trip *trip, QuoPhrase *phrase)
{
  const QuoCargo *cargo = &trip->cargo;
  double size = MAX (0.95 * self->seating.unit, quo_deck_small (self));
  double room = MAX (17 * size, self->seated.width / (self->surveyed.still >= 0 ? 2 : 3));
  gboolean has_cells = (self->parts & QUO_CARD_CELLS) != 0 && cargo->cells.n > 0;

  quo_phrase_clear (phrase);
  if (names_one_entry (self, trip))
    {
      const char *text = quo_deck_printf (self, "%s%s%s", cargo->word, C_ ("after a name", ": "),
                                          cargo->items.at[0].text);

      quo_phrase_add (phrase, QUO_CHIP_MESSAGE, text, size)->chip.tint = trip->tint;
      return;
    }
  /* A counter's shares make its total. */
  for (guint i = 0; i < cargo->items.n && (self->has_vectors || !has_cells); i++)
    add_cargo_item (self, trip, cargo->items.at[i], size, phrase);
  if (has_cells)
    quo_deck_add_cells (self, phrase, &cargo->cells, phrase->n == 0 && cargo->cells.n <= 2,
                        quo_deck_small (self));
  if (phrase->n == 0)
    quo_phrase_add (phrase, find_word_kind (self, trip), cargo->word, quo_deck_small (self))
      ->chip.tint
      = trip->tint;
  while (quo_phrase_width (phrase, self->network->metrics) > room && quo_phrase_drop (phrase))
    continue;
}

static double
find_margin (QuoDeck *self, const Trip *trip, QuoBox label)
{
  QuoPoint right;

  quo_route_point (trip->route, 0.5, &right);

  double reach = (fabsf (right.y) * label.width + fabsf (right.x) * label.height) / 2;

  /* A steep arrow leaves a wide label through its top or bottom. */
  if (fabsf (right.x) > 0.5F)
    reach = MIN (reach, label.height / 2 / fabsf (right.x));
  return MIN ((reach + 1.1 * self->seating.unit) / MAX (trip->route->length, 1), 0.5);
}

/* A refusal between nodes has no tint. Outside lessons it has a cross, and beside the Algorithm view
 * a reply that could have refused has a tick. */
static void
mark_answer (QuoDeck *self, Trip *trip)
{
  const QuoMessageSpec *spec
    = quo_declaration_message (self->frame->palette->declaration, trip->send.what);
  gboolean may_refuse = FALSE;

  if (MAX (trip->send.node, trip->send.to) >= self->n_nodes)
    return;
  for (const QuoLabelCase *at = spec->cases; at != NULL && at->when != NULL; at++)
    may_refuse |= at->is_refusal;
  if (trip->cargo.is_refusal)
    trip->tint = 0;
  if (trip->cargo.is_refusal && !self->is_lesson)
    trip->cargo.word = quo_deck_printf (self, "✕ %s", trip->cargo.word);
  else if (may_refuse && spec->is_reply && quo_view_is_stepping (self->view))
    trip->cargo.word = quo_deck_printf (self, "✓ %s", trip->cargo.word);
}

/* Whether a gossip message carries only values that the card of its receiver shows already. */
static gboolean
repeats_card (QuoDeck *self, const Trip *trip)
{
  const QuoItems *items = &trip->cargo.items;

  if (self->is_lesson || trip->is_stepped || items->n_omitted > 0
      || MAX (trip->send.node, trip->send.to) >= self->n_nodes
      || !quo_declaration_is_about (self->frame->palette->declaration, QUO_ABOUT_SPREAD))
    return FALSE;
  for (guint i = 0; i < items->n; i++)
    {
      QuoDatum held;

      quo_cards_stored (self->cards, trip->send.to, items->at[i].key, self->now, &held);
      if (held.values.n != 1 || g_strcmp0 (held.values.at[0].value, items->at[i].value) != 0)
        return FALSE;
    }
  return TRUE;
}

static void
prepare (QuoDeck *self, const GArray *trips, Trip *trip)
{
  const QuoEvent *send = &trip->send;
  QuoPhrase phrase;

  trip->route = quo_deck_route (self, send->node, send->to, needs_lane (self, trips, send));
  quo_cards_cargo (self->cards, send->index, &trip->cargo);
  if (repeats_card (self, trip))
    trip->cargo.items.n = 0;
  if (send->node >= self->n_nodes)
    trip->tint = quo_writers_client_tint (self->network->writers, send->node - self->n_nodes);
  else if ((self->parts & (QUO_CARD_TERM | QUO_CARD_LOG)) != 0)
    trip->tint = quo_palette_message_tint (self->frame->palette, send);
  mark_answer (self, trip);
  build_label (self, trip, &phrase);
  trip->margin = find_margin (self, trip, quo_deck_phrase_box (self, &phrase));
  /* A message that is lost leaves its label room to travel. */
  quo_deck_follow_trip (self, trip, MIN (2 * trip->margin + 0.3, 0.85));
  if (phrase.at[0].chip.tint != 0)
    trip->tint = phrase.at[0].chip.tint;
  self->n_flying += trip->fate == FLYING && !trip->is_faint;
  if (trip->is_faint && phrase.at[0].chip.text == trip->cargo.word
      && MAX (send->node, send->to) < self->n_nodes)
    trip->is_beat = TRUE;
}

static void
begin_group (QuoDeck *self, const Trip *trip)
{
  quo_scene_begin_group (self->scene, QUO_STYLE_MESSAGE,
                         quo_thing_id (QUO_THING_EVENT, trip->send.index), trip->title);
}

/* A chip stays clear of its sender, and stops just before its receiver or the place of its loss.
 * Words stand still beside the arrow. */
static double
find_label_share (const Trip *trip, const QuoPhrase *label)
{
  double margin = MIN (trip->margin, trip->end / 2);

  if (label->at[0].chip.kind == QUO_CHIP_PERSON)
    return trip->fate == LOST ? trip->end / 2 : 0.5;
  if (trip->fate != FLYING)
    return trip->end - margin;
  return margin + trip->share / trip->end * (trip->end - 2 * margin);
}

static void
draw_line (QuoDeck *self, const Trip *trip)
{
  double unit = self->seating.unit, share = trip->share;
  QuoPen pen = { .style = QUO_STYLE_MESSAGE,
                 .tint = trip->is_faint ? 0 : trip->tint,
                 .width = (float) (unit / (trip->is_faint ? 11 : 7.5)),
                 .opacity = trip->is_faint ? QUO_CHIP_CONTEXT : 1 };
  QuoPoint at = quo_route_point (trip->route, share, NULL);
  QuoPhrase phrase;

  if (trip->is_beat)
    {
      pen.tint = trip->tint;
      pen.opacity = 0.6F;
      quo_scene_add_mark (self->scene, &pen, trip->fate == LOST ? QUO_MARK_CROSS : QUO_MARK_DOT,
                          at.x, at.y, 0.65 * unit, 0);
      return;
    }
  if (trip->fate == FLYING)
    {
      build_label (self, trip, &phrase);

      gboolean has_dot = phrase.at[0].chip.kind == QUO_CHIP_PERSON || trip->route->is_in_aisle;

      share = has_dot ? share * MAX (1 - unit / MAX (trip->route->length, 1), 0.5)
                      : find_label_share (trip, &phrase);
      at = quo_route_point (trip->route, share, NULL);
      /* A chip marks the place itself. */
      if (has_dot || trip->is_faint)
        quo_scene_add_mark (self->scene, &pen, QUO_MARK_DOT, at.x, at.y, 0.65 * unit, 0);
    }
  g_ptr_array_add (self->arrows, (gpointer) trip->route);
  pen.head = trip->fate == ARRIVED ? QUO_HEAD_FILLED : QUO_HEAD_NONE;
  if (trip->n_later == 0 || trip->fate == LOST)
    quo_route_draw (trip->route, self->scene, &pen, 0, share);
  if (trip->fate == FLYING && trip->n_later == 0)
    {
      pen.head = QUO_HEAD_FILLED;
      pen.dash = QUO_DASH_DOTTED;
      /* The way ahead ends at a cut that is in the picture. */
      quo_route_draw (trip->route, self->scene, &pen, share,
                      quo_replay_is_cut (self->frame->replay, trip->send.node, trip->send.to)
                        ? trip->end
                        : 1);
    }
  if (trip->fate != LOST)
    return;
  quo_scene_add_ellipse (self->scene,
                         QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH), at.x,
                         at.y, 0.6 * unit, 0.6 * unit);
  quo_scene_add_mark (self->scene, &pen, QUO_MARK_CROSS, at.x, at.y, unit, 0);

  QuoBox cross = quo_box_around (at, unit, unit);

  quo_labeler_block (self->network->labeler, &cross);
}

/* Whether a delivered message is left out: its lane is taken, or a quorum's band replaces it. */
static gboolean
is_superseded (QuoDeck *self, const Trip *trips, Trip *trip)
{
  gboolean is_personal = MAX (trip->send.node, trip->send.to) >= self->n_nodes, is_busy = FALSE;

  for (const Trip *other = trips; other < trip; other++)
    if (other->route != NULL && !other->is_beat && other->send.node == trip->send.node
        && other->send.to == trip->send.to)
      {
        trip->n_later++;
        is_busy |= other->fate != ARRIVED || is_personal || trip->is_faint;
      }
  if (trip->fate == FLYING || (trip->is_judged && !self->hides_arrows))
    return FALSE;
  return self->hides_arrows
         || (trip->fate == LOST ? trip->n_later > 0 : is_busy || trip->n_later >= PER_LANE);
}

void
quo_deck_draw_arrows (QuoDeck *self, GArray *array)
{
  Trip *trips = (Trip *) (gpointer) array->data;

  self->n_flying = 0;
  for (guint i = 0; i < array->len; i++)
    if (!is_superseded (self, trips, &trips[i]))
      prepare (self, array, &trips[i]);
  for (guint i = array->len; i-- > 0;)
    {
      if (trips[i].route == NULL)
        continue;
      begin_group (self, &trips[i]);
      draw_line (self, &trips[i]);
      quo_scene_end_group (self->scene);
    }
}

/* Centres a box of @size on the arrow in ring 0. Odd rings are on its outer side. */
static QuoBox
find_spot (QuoDeck *self, const Trip *trip, QuoBox size, double share, int ring)
{
  QuoPoint right, middle = quo_route_point (trip->route, 0.5, &right);
  QuoPoint from = self->seating.centers[trip->send.node];
  double outwards = (middle.x - from.x) * right.x + (middle.y - from.y) * right.y < -1 ? -1 : 1;
  QuoPoint at = quo_route_point (trip->route, share, &right);
  int aside = (ring - 1) / 2;
  double away = (fabsf (right.x) * size.width + fabsf (right.y) * size.height) / 2
                + (0.45 + 0.8 * aside) * self->seating.unit;

  away *= ring == 0 ? 0 : ring % 2 == 1 ? outwards : -outwards;
  return quo_box_around (quo_glyph_point (at.x + right.x * away, at.y + right.y * away), size.width,
                         size.height);
}

/* Returns the @nth offset along an arrow: backwards from its end, or else to alternate sides. */
static double
find_shift (int nth, gboolean is_at_end)
{
  int steps = is_at_end ? nth : (nth + 1) / 2;

  return (is_at_end || nth % 2 != 0 ? -steps : steps) * 0.045;
}

/* Tries the places along the arrow, the nearest first, and then those beside it. With
 * @avoids_lines, it tries only near places that are off the line of a partition, and for words
 * also off the arrows. */
static gboolean
try_label (QuoDeck *self, Trip *trip, const QuoPhrase *phrase, gboolean avoids_lines)
{
  QuoBox size = quo_deck_phrase_box (self, phrase);
  double share = find_label_share (trip, phrase);
  int first = phrase->at[0].chip.kind == QUO_CHIP_PERSON ? 1 : 0;
  gboolean is_moving
    = trip->fate == FLYING
      && !(self->has_step && self->view->interaction.time >= self->view->content.to);
  int n_along = trip->is_faint ? 1 : is_moving ? 5 : 17, end = trip->is_faint ? first + 1 : 13;
  float opacity = trip->is_faint ? QUO_CHIP_CONTEXT : 1;

  /* A chip that travels on the screen would jump over the line. */
  if (avoids_lines && is_moving && first == 0 && !self->view->content.is_picture)
    return FALSE;
  for (int ring = first; ring < (avoids_lines ? MIN (end, RINGS_NEAR) : end); ring++)
    for (int i = 0; i < n_along; i++)
      {
        double t = share + find_shift (i, trip->fate != FLYING && first == 0);
        QuoBox box = find_spot (self, trip, size, t, ring);
        gboolean is_on_arrow = t > 0.05 && t < (trip->fate == LOST ? trip->share : 0.95);

        /* The test for other arrows is by far the slowest, so it comes last. */
        if (is_on_arrow && quo_labeler_is_free (self->network->labeler, &box)
            && !(avoids_lines && quo_deck_covers_line (self, box, first > 0))
            && (ring < RINGS_BESIDE || !quo_deck_suggests_other_arrow (self, trip->route, box))
            && quo_deck_put (self, phrase, box, opacity))
          {
            trip->box = box;
            return TRUE;
          }
      }
  return FALSE;
}

static gboolean
have_same_texts (const QuoItems *one, const QuoItems *other)
{
  for (guint i = 0; i < MIN (one->n, other->n); i++)
    if (g_strcmp0 (one->at[i].text, other->at[i].text) != 0)
      return FALSE;
  return one->n == other->n;
}

/* Whether another copy of the same broadcast has a label. */
static gboolean
has_labelled_twin (const Trip *trips, const Trip *trip)
{
  for (const Trip *other = trips; other < trip; other++)
    if (other->box.width > 0 && other->send.cause == trip->send.cause
        && other->send.what == trip->send.what
        && have_same_texts (&other->cargo.items, &trip->cargo.items)
        && g_str_equal (other->cargo.word, trip->cargo.word))
      return TRUE;
  return FALSE;
}

/* Tries two lines. A request may also stand beside its person. */
static gboolean
try_elsewhere (QuoDeck *self, Trip *trip, const QuoPhrase *phrase)
{
  QuoPhrase broken = *phrase;
  QuoBox sender = self->seating.boxes[trip->send.node];
  QuoBox top = { sender.x, sender.y, sender.width, sender.height / 2 };

  if (quo_deck_break_phrase (self, &broken) && try_label (self, trip, &broken, FALSE))
    return TRUE;
  return trip->send.node >= self->n_nodes
         && (quo_deck_put_beside (self, phrase, sender, (QuoPoint){ 0, -1 }, 1)
             || quo_deck_put_beside (self, phrase, top, (QuoPoint){ 1, 0 }, 1)
             || quo_deck_put_beside (self, &broken, sender, (QuoPoint){ 0, -1 }, 1));
}

/* Tries fewer values, and then only the message's word. A text is cut only if that fails too. */
static gboolean
try_abridged (QuoDeck *self, Trip *trip, QuoPhrase *phrase)
{
  QuoPhrase word = { .n = 0 };

  while (phrase->at[0].is_value && quo_phrase_drop (phrase))
    if (try_label (self, trip, phrase, FALSE))
      return TRUE;
  quo_phrase_add (&word, QUO_CHIP_MESSAGE, trip->cargo.word, quo_deck_small (self))->chip.tint
    = trip->tint;
  if (try_label (self, trip, &word, FALSE))
    return TRUE;
  for (int width = 18; width > 0 && self->surveyed.still < 0; width -= 6)
    if (!quo_phrase_fit (phrase, self->network->metrics, width * self->seating.unit, FALSE)
        && try_label (self, trip, phrase, FALSE))
      return TRUE;
  return FALSE;
}

/* In a lesson, like messages on one short arrow stand in a row, which names their kind once. */
static gboolean
try_in_row (QuoDeck *self, const Trip *trips, Trip *trip)
{
  QuoPhrase phrase;

  build_label (self, trip, &phrase);
  if (phrase.n == 2 && phrase.at[0].chip.kind == QUO_CHIP_MESSAGE && phrase.at[1].is_value)
    phrase = (QuoPhrase){ 1, { phrase.at[1] } };
  for (const Trip *other = trips; self->is_lesson && other < trip; other++)
    if (other->box.width > 0 && other->send.node == trip->send.node
        && other->send.to == trip->send.to && other->send.what == trip->send.what)
      return quo_deck_put_beside (self, &phrase, other->box, (QuoPoint){ -1, 0 }, 1);
  return FALSE;
}

/* Whether @trip is in the aisle, and another copy of its broadcast has more room for the label. */
static gboolean
leaves_label_to_twin (const Trip *trips, guint n, const Trip *trip)
{
  for (const Trip *other = trips; trip->route->is_in_aisle && other < trips + n; other++)
    if (other->route != NULL && (!other->route->is_in_aisle || other->box.width > 0)
        && other->send.cause == trip->send.cause && other->send.what == trip->send.what
        && other->fate == trip->fate && other != trip && !other->is_faint)
      return TRUE;
  return FALSE;
}

/* Context is labelled only with the values in flight. */
static void
place_label (QuoDeck *self, const Trip *trips, Trip *trip)
{
  QuoPhrase phrase;

  build_label (self, trip, &phrase);
  if ((trip->is_faint && (trip->fate != FLYING || phrase.at[0].chip.text == trip->cargo.word))
      || try_label (self, trip, &phrase, TRUE) || try_label (self, trip, &phrase, FALSE)
      || trip->is_faint || (!self->is_lesson && has_labelled_twin (trips, trip)))
    return;
  if (try_elsewhere (self, trip, &phrase))
    return;
  trip->is_abridged = TRUE;
  if (!try_abridged (self, trip, &phrase) && !try_in_row (self, trips, trip))
    quo_network_omit (self->frame, _ ("There is no room for the labels of some messages."));
}

/* Returns the word beside a label, or NULL. A lesson does not name the kinds of messages whose
 * values say enough. */
static const char *
find_remark (QuoDeck *self, const Trip *trip, const QuoPhrase *label)
{
  QuoTraceCall call;

  if (trip->fate == LOST || trip->is_duplicate)
    return trip->fate == LOST ? _ ("lost") : _ ("duplicate");
  if (trip->is_waiting)
    return _ ("queued");
  if (trip->fate != FLYING && quo_trace_is_void (self->network->trace, trip->send.index))
    /* Translators: the client does not accept a response, because it has seen a later state. */
    return C_ ("response", "rejected");
  if (label->at[0].chip.text == trip->cargo.word || trip->is_abridged
      || names_one_entry (self, trip) || trip->send.to >= self->n_nodes)
    return NULL;
  if (trip->send.node >= self->n_nodes || !self->is_lesson
      || ((self->parts & QUO_CARD_TALLY) != 0 && !trip->cargo.is_log))
    return find_call (self, trip, &call) && call.kind == QUO_OP_WRITE
             ? quo_deck_printf (self, "%s %s", quo_declared_name ("write"),
                                quo_trace_name (self->network->trace, call.key))
             : trip->cargo.word;
  return trip->fate == FLYING && self->view->interaction.time >= self->view->content.to
             && self->n_flying <= 2
           ? _ ("on its way")
           : NULL;
}

static void
add_remark (QuoDeck *self, Trip *trip, GPtrArray *said)
{
  QuoPhrase phrase;
  QuoPoint right, from = self->seating.centers[trip->send.node];
  QuoPoint middle = quo_route_point (trip->route, 0.5, &right);
  double aside = (middle.x - from.x) * right.x + (middle.y - from.y) * right.y;
  guint32 invoke = trip->send.to >= self->n_nodes
                     ? quo_network_latest_operation (self->frame, trip->send.to)
                     : QUO_NO_EVENT;

  if (fabs (aside) < 1 ? right.y > 0 : aside < 0)
    right = (QuoPoint){ -right.x, -right.y };
  /* Above a steep arrow, a remark would lie on it. */
  right.x *= 3;
  build_label (self, trip, &phrase);

  const char *remark = find_remark (self, trip, &phrase);
  /* A fan-out has one remark, and so have all losses at one node. */
  guint end = trip->fate == LOST && trip->share > 0.7 ? trip->send.to : trip->send.node;
  const char *key = quo_deck_printf (self, "%u %s", end, remark != NULL ? remark : "");

  quo_phrase_clear (&phrase);
  if (invoke != QUO_NO_EVENT && quo_network_find_reply (self->frame, invoke) == trip->send.index)
    {
      if (!trip->is_abridged
          && (!quo_deck_judge (self, invoke, &phrase)
              || quo_deck_put_beside (self, &phrase, trip->box, right, 1)))
        self->answered |= 1U << trip->send.to;
      return;
    }
  if (remark == NULL
      || ((trip->fate != FLYING || self->n_flying > 2)
          && g_ptr_array_find_with_equal_func (said, key, g_str_equal, NULL)))
    return;
  quo_phrase_add (&phrase, QUO_CHIP_PERSON, remark, quo_deck_small (self))->chip.tint
    = trip->fate == LOST ? 0 : trip->tint;
  if (quo_deck_put_beside (self, &phrase, trip->box, right, 1))
    g_ptr_array_add (said, (gpointer) key);
}

/* Draws the cargo of all messages, and then the remarks, for which there may be no room. */
void
quo_deck_label_arrows (QuoDeck *self, GArray *array)
{
  Trip *trips = (Trip *) (gpointer) array->data;
  g_autoptr (GPtrArray) said = g_ptr_array_new ();

  for (guint pass = 0; pass < 3; pass++)
    for (Trip *trip = trips; trip < trips + array->len; trip++)
      {
        /* A judged message that shares its arrow chooses first, and so stands at the head.
         * Beside the Algorithm view, a refusal matters more than the request that it answers. */
        gboolean is_refusal
          = trip->route != NULL && trip->cargo.is_refusal && quo_view_is_stepping (self->view);
        guint label_pass = is_refusal || (trip->is_judged && trip->n_later > 0) ? 0 : 1;

        if (pass == 2 && trip == trips)
          quo_deck_block_walls (self);
        if (trip->route == NULL || trip->is_beat || (pass != label_pass && pass != 2)
            || leaves_label_to_twin (trips, array->len, trip))
          continue;
        begin_group (self, trip);
        if (pass == label_pass)
          place_label (self, trips, trip);
        else if (trip->box.width > 0 && !trip->is_faint)
          add_remark (self, trip, said);
        quo_scene_end_group (self->scene);
      }
}
