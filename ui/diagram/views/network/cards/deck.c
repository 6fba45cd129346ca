/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One frame of the network view with cards. */

#include "diagram/views/network/cards/deck-private.h"

#include "base/gettext.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/shared/style/selection.h"

#include <math.h>
#include <string.h>

/* The largest font of a card's labels, px. */
#define UNIT_LESSON 20.0
#define UNIT_PANE   15.0
/* Beside the Algorithm view, smaller cards leave room for the messages of a step. */
#define UNIT_STEPPING 13.0

#define VIOLATIONS_MAX 3
#define HALO           4.0 /* px; a card may be this near to the edge */

/* An exported page alternates between a few sizes, and a pane between a few zoom levels. */
#define SHELVED_MAX 8

typedef struct
{
  QuoSeatingKey key;
  QuoSeating seating;
  QuoRouteTable *routes;
} ShelvedLayout;

static void
shelved_layout_clear (gpointer data)
{
  g_free (((ShelvedLayout *) data)->routes);
}

/* Returns NULL if the cluster is too large for cards. */
QuoDeck *
quo_deck_new (QuoNetworkView *network)
{
  QuoScenario *scenario = quo_run_scenario (network->run);

  if (network->n_nodes == 0 || network->n_nodes > QUO_DECK_NODES)
    return NULL;

  QuoDeck *self = g_new0 (QuoDeck, 1);

  self->network = network;
  self->cards = quo_cards_new (network->run);
  self->texts = g_string_chunk_new (1024);
  self->keys = g_ptr_array_new ();
  self->shown_keys = g_ptr_array_new ();
  self->arrows = g_ptr_array_new ();
  self->shelved = g_array_new (FALSE, FALSE, sizeof (ShelvedLayout));
  g_array_set_clear_func (self->shelved, shelved_layout_clear);
  self->before = g_hash_table_new (NULL, NULL);
  self->was = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->n_nodes = network->n_nodes;
  /* The operator, who runs the script, is not drawn. */
  self->n_people = scenario != NULL ? quo_scenario_n_clients (scenario) : network->n_clients;
  self->n_seats = self->n_nodes + MIN (self->n_people, QUO_DECK_PEOPLE);
  return self;
}

void
quo_deck_free (QuoDeck *self)
{
  quo_cards_free (self->cards);
  g_string_chunk_free (self->texts);
  g_ptr_array_unref (self->keys);
  g_ptr_array_unref (self->shown_keys);
  g_ptr_array_unref (self->arrows);
  g_array_unref (self->shelved);
  g_free (self->routes);
  g_hash_table_unref (self->before);
  g_hash_table_unref (self->was);
  g_free (self);
}

static gboolean
is_same_key (const QuoDeck *self, const QuoSeatingKey *old, const QuoSeatingKey *key)
{
  double difference = fabs (key->width - old->width) + fabs (key->height - old->height)
                      + fabs (key->unit_max - old->unit_max);

  for (guint i = 0; i < self->n_nodes; i++)
    difference += fabs (key->x[i] - old->x[i]) + fabs (key->y[i] - old->y[i]);
  /* A scenario rounds the positions that it stores. */
  return difference < 1.1e-3 && key->is_pinned == old->is_pinned;
}

static void
shelve_layout (QuoDeck *self)
{
  ShelvedLayout layout = { self->seated, self->seating, g_steal_pointer (&self->routes) };

  if (self->shelved->len > SHELVED_MAX)
    g_array_remove_index (self->shelved, 0);
  g_array_append_val (self->shelved, layout);
}

/* Takes the layout for @key from the shelf, or else computes it. */
static void
change_layout (QuoDeck *self, const QuoSeatingKey *key)
{
  gboolean is_reused = self->seated.width <= 0 && self->seating.unit > 0;

  self->seated = *key;
  self->remembered = 0;
  g_free (self->routes);
  for (guint i = 0; i < self->shelved->len; i++)
    {
      ShelvedLayout *layout = &g_array_index (self->shelved, ShelvedLayout, i);

      if (!is_same_key (self, &layout->key, key))
        continue;
      self->seating = layout->seating;
      self->routes = g_steal_pointer (&layout->routes);
      g_array_remove_index (self->shelved, i);
      return;
    }
  self->routes = g_new0 (QuoRouteTable, 1);
  quo_deck_seat (self, is_reused);
}

/* Lays out the cards for @view, unless that is done already. Returns whether they fit. */
gboolean
quo_deck_fits (QuoDeck *self, const QuoView *view)
{
  double zoom = quo_view_zoom (view);
  double unit = quo_view_is_stepping (view) ? UNIT_STEPPING : UNIT_PANE;
  QuoSeatingKey key = { view->viewport.width * zoom,
                        view->viewport.height * zoom,
                        view->content.staging != NULL || view->content.is_presented
                          ? UNIT_LESSON + (self->n_nodes == 1 ? 4 : 0)
                          : floor (unit * quo_network_growth (view) * sqrt (MAX (zoom, 1))),
                        { 0 },
                        { 0 },
                        self->network->is_pinned };

  memcpy (key.x, self->network->x, self->n_nodes * sizeof (double));
  memcpy (key.y, self->network->y, self->n_nodes * sizeof (double));
  self->view = view;
  if (quo_deck_survey (self, view) || self->seated.width <= 0)
    {
      g_array_set_size (self->shelved, 0);
      change_layout (self, &key);
    }
  else if (!is_same_key (self, &self->seated, &key))
    {
      shelve_layout (self);
      change_layout (self, &key);
    }
  return self->seating.unit > 0;
}

/* Moves a card's centre to a point of the view. The cards must fit. */
void
quo_deck_drag (QuoDeck *self, const QuoView *view, guint node, double x, double y)
{
  QuoSeating *seating = &self->seating;
  double width = self->seated.width, height = self->seated.height;
  QuoPoint place
    = quo_glyph_point ((x + view->viewport.x) / width, (y + view->viewport.y) / height);
  gboolean is_automatic = !seating->is_pinned || self->network->lacks_positions;

  for (guint i = 0; i < self->n_nodes && is_automatic; i++)
    {
      self->seated.x[i] = self->network->x[i] = seating->centers[i].x / width;
      self->seated.y[i] = self->network->y[i] = seating->centers[i].y / height;
      seating->places[i] = quo_glyph_point (self->seated.x[i], self->seated.y[i]);
    }
  self->network->lacks_positions = FALSE;
  seating->is_pinned = self->seated.is_pinned = self->network->is_pinned = TRUE;

  /* Four digits are finer than a pixel and make files that can be read. */
  x = round (CLAMP (place.x, 0, 1) * 1e4) / 1e4;
  y = round (CLAMP (place.y, 0, 1) * 1e4) / 1e4;
  self->seated.x[node] = self->network->x[node] = x;
  self->seated.y[node] = self->network->y[node] = y;
  quo_deck_move (self, node, place);
}

void
quo_deck_light (gpointer data, guint64 thing, QuoStyle style)
{
  QuoDeck *self = data;
  guint64 index = quo_thing_index (thing);
  QuoPen pen = { .style = style, .paint = QUO_PAINT_STROKE, .id = thing };
  QuoEvent event = { .kind = QUO_EVENT_START, .node = G_MAXUINT };

  if (quo_thing_kind (thing) == QUO_THING_PARTICIPANT)
    event.node = (guint) MIN (index, G_MAXUINT);
  else if (quo_thing_kind (thing) == QUO_THING_LINK)
    event = (QuoEvent){ .kind = QUO_EVENT_SEND,
                        .node = quo_thing_link_from (thing),
                        .to = quo_thing_link_to (thing) };
  else if (quo_thing_kind (thing) == QUO_THING_EVENT
           && index < quo_trace_length (self->network->trace))
    quo_trace_read (self->network->trace, (guint32) index, &event);
  if (!quo_deck_has_seat (self, event.node))
    return;
  if (event.kind != QUO_EVENT_SEND)
    {
      pen.dash = quo_thing_kind (thing) == QUO_THING_EVENT ? QUO_DASH_DASHED : QUO_DASH_SOLID;
      quo_glyph_rectangle (self->scene, &pen, quo_box_grow (self->seating.boxes[event.node], 4),
                           self->seating.unit);
      return;
    }
  pen.width = (float) (0.6 * self->seating.unit);
  pen.opacity = 0.25F;
  if (event.to != event.node && quo_deck_has_seat (self, event.to))
    quo_route_draw (quo_deck_route (self, event.node, event.to,
                                    quo_thing_kind (thing) == QUO_THING_EVENT
                                      && self->routes->between[event.node][event.to][1].n
                                             + !self->has_step
                                           > 0),
                    self->scene, &pen, 0, 1);
}

/* Names the invariants that are broken. A lesson names only those of its step. */
void
quo_deck_draw_violations (QuoDeck *self)
{
  QuoTraceIndex *index = self->network->index;
  guint n_all = 0,
        n = quo_trace_index_marks_until (index, QUO_EVENT_VIOLATION, self->view->interaction.time);
  const guint32 *marks = quo_trace_index_marks (index, QUO_EVENT_VIOLATION, &n_all);
  QuoEvent event;

  for (guint i = n; i > 0 && n - i < VIOLATIONS_MAX; i--)
    {
      quo_trace_read (self->network->trace, marks[i - 1], &event);
      if (self->is_lesson
          && (event.index < self->first || self->view->content.staging->is_question))
        return;

      g_autofree char *text = quo_network_describe_violation (self->frame, &event);
      QuoPhrase phrase = { .n = 0 };
      gboolean is_placed = FALSE;

      quo_phrase_add (&phrase, QUO_CHIP_BAD, text, quo_deck_small (self))->chip.id
        = quo_thing_id (QUO_THING_EVENT, event.index);

      QuoBox box = quo_deck_phrase_box (self, &phrase);

      for (guint k = 0; k < 6 * 8 && !is_placed; k++)
        {
          guint line = k / 6;
          double down = 4 + (double) line * (box.height + 2);

          box.x = (float) (8 + (self->seated.width - box.width - 16) * (k % 3) / 2);
          box.y = (float) (k % 6 < 3 ? down : self->seated.height - box.height - down);
          is_placed = quo_deck_put (self, &phrase, box, 1);
        }
      if (!is_placed)
        quo_network_omit (self->frame, _ ("There is no room for the label of a violation."));
    }
}

/* Outside a step, an arrow leads to each node from the one that first told it a rumor. */
static void
draw_contacts (QuoDeck *self)
{
  const QuoRounds *rounds = self->network->rounds;

  for (guint place = 0; !self->has_step && place < self->frame->n_reached; place++)
    {
      const QuoContact *contact = quo_rounds_contact (rounds, place);

      if (contact->parent == G_MAXUINT)
        continue;

      g_autofree char *title = quo_rounds_describe (rounds, contact);

      quo_route_draw (quo_deck_route (self, quo_rounds_contact (rounds, contact->parent)->node,
                                      contact->node, FALSE),
                      self->scene,
                      QUO_PEN (.style = QUO_STYLE_MESSAGE, .head = QUO_HEAD_FILLED, .title = title,
                               .opacity = QUO_CHIP_CONTEXT),
                      0, 1);
    }
}

/* A dotted line leads from each person to their local node. */
static void
draw_homes (QuoDeck *self)
{
  for (guint who = self->n_nodes; who < self->n_seats; who++)
    if (quo_deck_has_seat (self, who)
        && self->network->config->clients[who - self->n_nodes].home == self->anchors[who])
      quo_route_draw (quo_deck_route (self, who, self->anchors[who], FALSE), self->scene,
                      QUO_PEN (.style = QUO_STYLE_LINK, .dash = QUO_DASH_DOTTED), 0, 1);
}

/* A halo lies behind each participant that the narration names. A lesson
 * keeps halos for the data that changes. */
static void
draw_halos (QuoDeck *self)
{
  double unit = self->seating.unit, radius = (QUO_PERSON_RADIUS + 0.4) * unit;
  QuoPen pen = { .style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_FILL, .opacity = 0.45F };

  for (guint who = 0; who < self->n_seats && !self->is_lesson; who++)
    {
      QuoPoint at = self->seating.centers[who];

      if (!quo_deck_has_seat (self, who) || !quo_view_emphasizes (self->view, who))
        continue;
      if (who < self->n_nodes)
        quo_glyph_rectangle (self->scene, &pen, quo_box_grow (self->seating.boxes[who], HALO),
                             0.75 * unit + HALO);
      else
        quo_scene_add_ellipse (self->scene, &pen, at.x, at.y, radius, radius);
    }
}

/* A narrow pane explains its log entries below the cards. */
static void
draw_legend (QuoDeck *self)
{
  g_auto (QuoSigns) signs = { .n = 0 };
  QuoBox box = quo_glyph_box (4, self->seated.height - QUO_SIGNS_LINE - 3, self->seated.width - 8,
                              QUO_SIGNS_LINE);
  gboolean has_entries
    = self->has_terms && (self->parts & self->needs[self->seating.level].parts & QUO_CARD_LOG) != 0;

  if (!self->surveyed.is_narrow || !has_entries || !quo_view_shows (self->view, QUO_FIGURE_LEGEND)
      || !quo_labeler_is_free (self->network->labeler, &box))
    return;
  quo_labeler_block (self->network->labeler, &box);
  quo_signs_add (&signs, QUO_SIGN_CELL, QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL),
                 _ ("committed"));
  quo_signs_add (&signs, QUO_SIGN_CELL,
                 QUO_PEN (.style = QUO_STYLE_NODE, .dash = QUO_DASH_DASHED, .width = 1),
                 _ ("not known to be committed"));
  quo_signs_draw (&signs, self->scene, box);
}

void
quo_deck_begin_frame (QuoDeck *self, QuoNetworkFrame *frame)
{
  const QuoView *view = frame->view;
  const QuoStaging *staging = view->content.staging;
  QuoTime since = staging != NULL ? staging->from : view->content.from - 1;

  self->frame = frame;
  frame->cards = self->seating.boxes;
  self->scene = frame->scene;
  self->levels = quo_view_relevance (view, self->network->run);
  self->has_step = staging != NULL || quo_network_is_step (view);
  self->now = quo_replay_position (frame->replay);
  self->first = quo_trace_find (self->network->trace, since);
  if (staging != NULL && view->content.from > 0 && view->content.from <= since)
    self->first = quo_trace_find (self->network->trace, view->content.from - 1);
  self->involved = self->travelling = self->answered = self->in_both = self->banded = 0;
  self->hides_arrows = FALSE;
  g_ptr_array_set_size (self->arrows, 0);
  g_string_chunk_clear (self->texts);
  quo_deck_choose_keys (self);

  /* A changed setting may be replayed from before its step, when nothing has changed yet. */
  gboolean is_lasting = staging != NULL && staging->serial != 0 && view->interaction.time >= since;

  if (self->has_step && (!is_lasting || staging->serial != self->remembered))
    {
      quo_deck_remember (self, MAX (MIN (since, view->interaction.time), 0));
      quo_deck_remember_groups (self, MAX (MIN (since, view->interaction.time), 0));
    }
  self->remembered = is_lasting ? staging->serial : 0;
  quo_cards_seek_event (self->cards, view->interaction.time,
                        quo_playhead_n_events (self->network->run, view));
  quo_labels_clear (self->network->labels, &(QuoBox){ 2, 2, (float) self->seated.width - 4,
                                                      (float) self->seated.height - 4 });
  for (guint who = 0; who < self->n_seats; who++)
    if (quo_deck_has_seat (self, who))
      quo_labeler_block (self->network->labeler,
                         (QuoBox[]){ quo_box_grow (self->seating.boxes[who], 2) });
}

/* Draws the frame. The cards must fit. */
void
quo_deck_draw (QuoDeck *self, QuoNetworkFrame *frame)
{
  const QuoView *view = frame->view;
  guint n_routine = quo_network_count_routine (self->network, view), n_seated = 0;
  gboolean is_topology = self->surveyed.is_topology;

  quo_deck_begin_frame (self, frame);

  g_autoptr (GArray) trips = quo_deck_find_trips (self);

  /* A message that moves does not repaint the links under it. */
  quo_scene_set_layer (self->scene, view->content.is_picture ? QUO_LAYER_MOVING : QUO_LAYER_STILL);
  draw_legend (self);
  quo_network_draw_regions (frame, quo_deck_small (self));
  quo_deck_draw_bands (self);
  draw_halos (self);
  quo_deck_draw_links (self);
  draw_contacts (self);
  quo_deck_draw_walls (self, self->n_seats, FALSE);
  if (view->content.has_buttons && !view->content.is_picture && !self->is_lesson)
    draw_homes (self);
  quo_scene_set_layer (self->scene, QUO_LAYER_MOVING);
  if (!is_topology)
    quo_deck_draw_arrows (self, trips);
  for (guint who = 0; who < self->n_seats; who++)
    if (quo_deck_has_seat (self, who))
      (who < self->n_nodes ? quo_deck_draw_card : quo_deck_draw_person) (self, who);
  quo_deck_draw_merge (self);
  if (!is_topology)
    quo_deck_label_arrows (self, trips);
  quo_deck_label_walls (self);
  for (guint who = self->n_nodes; who < self->n_seats; who++)
    {
      n_seated += self->seating.boxes[who].width > 0;
      if (quo_deck_has_seat (self, who) && !is_topology)
        quo_deck_label_person (self, who);
    }
  if (quo_view_shows (view, QUO_FIGURE_VERDICT))
    quo_deck_draw_violations (self);
  quo_network_write_losses (frame);
  if (!self->is_lesson)
    quo_network_write_count (frame, n_routine);
  quo_labels_draw (self->network->labels, self->scene);
  if (n_seated < self->n_people)
    quo_network_omit (frame, _ ("There is no room for some of the clients."));
  if ((self->parts & ~self->needs[self->seating.level].parts & QUO_CARD_LOG) != 0)
    quo_network_omit (frame, _ ("There is no room for the logs."));
  quo_playhead_light (self->network->run, view, self->scene, quo_deck_light, self);
  quo_selection_draw (view, self->scene, quo_deck_light, self);
  quo_scene_shift (self->scene, -view->viewport.x, -view->viewport.y);
}
