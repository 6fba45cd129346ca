/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One frame of the ring. */

#include "diagram/views/network/ring/ring-private.h"

#include "base/gettext.h"
#include "diagram/shared/axis/playhead.h"
#include "scene/finish.h"
#include "scene/magnify.h"
#include "trace/consensus.h"

#define HALO 6.0

/* Whether the network view of @run is a ring. */
gboolean
quo_ring_suits (QuoRun *run)
{
  guint n_nodes = quo_trace_n_nodes (quo_run_trace (run));

  return n_nodes >= 1 && n_nodes <= QUO_DECK_NODES
         && quo_declaration_elects_for_log (quo_trace_declaration (quo_run_trace (run)));
}

/* Returns NULL unless the ring suits the run. */
QuoRing *
quo_ring_new (QuoNetworkView *network)
{
  if (!quo_ring_suits (network->run))
    return NULL;

  QuoRing *self = g_new0 (QuoRing, 1);

  self->network = network;
  self->n_nodes = network->n_nodes;
  quo_ring_arrange (self, quo_run_scenario (network->run));
  return self;
}

void
quo_ring_free (QuoRing *self)
{
  g_clear_pointer (&self->deck, quo_deck_free);
  g_clear_pointer (&self->logs, quo_log_table_free);
  g_clear_pointer (&self->scene, quo_scene_unref);
  g_free (self);
}

/* Reads the run. A lesson never does this, because it draws no ring. */
void
quo_ring_prepare (QuoRing *self)
{
  if (self->deck != NULL)
    return;
  self->logs = quo_log_table_new (self->network->run, self->network->metrics, FALSE);
  self->scene = quo_scene_new (self->network->metrics);
  self->deck = quo_deck_new (self->network);
  self->deck->routes = g_new0 (QuoRouteTable, 1);
  self->deck->keeps_links = TRUE;
  self->deck->seating.unit = QUO_RING_TEXT;
  quo_cards_keys (self->deck->cards);
  quo_cards_keys (self->logs->cards);
}

void
quo_ring_extend (QuoRing *self)
{
  if (self->logs != NULL)
    quo_log_table_extend (self->logs);
}

/* Returns the size of a picture that has none, px. */
QuoPoint
quo_ring_natural_size (QuoRing *self, const QuoView *view)
{
  quo_ring_prepare (self);
  return quo_ring_size_pane (view, self->n_nodes, quo_ring_table_width (self));
}

static void
add_ring_signs (QuoSigns *signs)
{
  quo_signs_add (signs, QUO_SIGN_RING, QUO_PEN (.style = QUO_STYLE_TEXT, .width = 3),
                 _ ("election timer"));
  quo_signs_add (signs, QUO_SIGN_DOT, QUO_PEN (.style = QUO_STYLE_LINK, .paint = QUO_PAINT_FILL),
                 _ ("heartbeat"));
}

static void
add_table_signs (QuoSigns *signs)
{
  quo_signs_add (signs, QUO_SIGN_CELL, QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL),
                 _ ("committed"));
  quo_signs_add (signs, QUO_SIGN_CELL,
                 QUO_PEN (.style = QUO_STYLE_NODE, .dash = QUO_DASH_DASHED, .width = 1),
                 _ ("not known to be committed"));
}

/* Draws the legend of a page, and returns its height. */
double
quo_ring_draw_legend (QuoRing *self, const QuoView *view, QuoScene *scene)
{
  g_auto (QuoSigns) signs = { .n = 0 };

  add_ring_signs (&signs);
  if (quo_view_shows (view, QUO_FIGURE_CARDS) || view->viewport.n_panels > 1)
    add_table_signs (&signs);
  return quo_signs_draw_all (&signs, scene, view->viewport.width);
}

/* The signs of the ring have the last line, and those of the table have the others. */
static void
draw_own_legend (QuoRing *self)
{
  QuoBox box = self->stage.legend;
  double above = box.height - QUO_SIGNS_LINE;

  for (guint part = 0; part < 2 && above > part - 0.5; part++)
    {
      g_auto (QuoSigns) signs = { .n = 0 };
      QuoBox room = part == 0 ? quo_glyph_box (box.x, box.y + above, box.width, QUO_SIGNS_LINE)
                              : quo_glyph_box (box.x, box.y, box.width, above);

      (part == 0 ? add_ring_signs : add_table_signs) (&signs);
      if (quo_signs_draw (&signs, self->scene, room) > 0)
        quo_network_omit (self->deck->frame, _ ("There is no room for the whole legend."));
    }
}

static void
draw_circle (QuoRing *self, const QuoPen *pen, guint who, double margin)
{
  QuoPoint at = self->deck->seating.centers[who];
  double radius = quo_ring_reach (self, who) + margin;

  quo_scene_add_ellipse (self->scene, pen, at.x, at.y, radius, radius);
}

static void
light (gpointer data, guint64 thing, QuoStyle style)
{
  QuoRing *self = data;
  QuoTrace *trace = self->network->trace;
  guint64 who = quo_thing_index (thing);
  gboolean is_event = quo_thing_kind (thing) == QUO_THING_EVENT && who < quo_trace_length (trace);
  gboolean is_local = is_event && quo_trace_kind (trace, (guint32) who) != QUO_EVENT_SEND;

  if (!is_local && quo_thing_kind (thing) != QUO_THING_PARTICIPANT)
    {
      quo_deck_light (self->deck, thing, style);
      return;
    }
  if (is_local)
    who = quo_trace_node (trace, (guint32) who);
  if (who < QUO_DECK_SEATS && quo_deck_has_seat (self->deck, (guint) who))
    draw_circle (self,
                 QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE, .id = thing, .width = 2,
                          .dash = is_local ? QUO_DASH_DASHED : QUO_DASH_SOLID),
                 (guint) who, 2);
}

/* Labels may stand in the corners of the square around a disc. */
static void
block_seats (QuoRing *self)
{
  static const double shapes[][2] = { { 2, 0.9 }, { 1.55, 1.55 }, { 0.9, 2 } };
  const QuoSeating *seating = &self->deck->seating;
  QuoBox area = quo_box_grow (quo_glyph_box (0, 0, self->stage.size.x, self->stage.size.y), -2);

  quo_labels_clear (self->network->labels, &area);
  for (guint who = 0; who < self->deck->n_seats; who++)
    for (guint i = 0; i < (who < self->n_nodes ? G_N_ELEMENTS (shapes) : 1); i++)
      {
        double reach = quo_ring_reach (self, who);
        QuoBox box
          = who < self->n_nodes
              ? quo_box_around (seating->centers[who], shapes[i][0] * reach, shapes[i][1] * reach)
              : seating->boxes[who];

        if (quo_deck_has_seat (self->deck, who))
          quo_labeler_block (self->network->labeler, &box);
      }
}

static void
seat_all (QuoRing *self, QuoNetworkFrame *frame)
{
  QuoDeck *deck = self->deck;
  QuoSeating *seating = &deck->seating;

  deck->view = frame->view;
  deck->seated.width = self->stage.size.x;
  deck->seated.height = self->stage.size.y;
  g_ptr_array_set_size (deck->keys, 0);
  for (const char *const *key = quo_cards_keys (deck->cards); *key != NULL; key++)
    g_ptr_array_add (deck->keys, (gpointer) *key);
  deck->needs[0].n_keys = 1;
  for (guint node = 0; node < self->n_nodes; node++)
    seating->boxes[node] = quo_box_around (seating->centers[node], 2 * quo_ring_reach (self, node),
                                           2 * quo_ring_reach (self, node));
  self->has_names_inside = quo_ring_holds_names (self);
  quo_ring_seat_clients (self, frame);
  quo_ring_make_chords (self);
  quo_deck_begin_frame (deck, frame);
  block_seats (self);
}

static void
draw_participants (QuoRing *self)
{
  QuoDeck *deck = self->deck;

  for (guint who = 0; who < deck->n_seats; who++)
    {
      if (!quo_deck_has_seat (deck, who))
        continue;
      if (quo_view_emphasizes (deck->view, who))
        draw_circle (self,
                     QUO_PEN (.style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_FILL,
                              .opacity = 0.25F),
                     who, who < self->n_nodes ? HALO : HALO / 2);
      (who < self->n_nodes ? quo_ring_draw_server : quo_ring_draw_client) (self, who);
    }
}

static void
label_clients (QuoRing *self)
{
  QuoDeck *deck = self->deck;
  guint n_seated = 0;

  for (guint who = self->n_nodes; who < deck->n_seats; who++)
    if (quo_deck_has_seat (deck, who))
      {
        quo_deck_label_person (deck, who);
        n_seated++;
      }
  if (n_seated < deck->n_people)
    quo_network_omit (deck->frame, _ ("There is no room for some of the clients."));
}

/* What stands still is labelled before what moves, so that no message pushes a label around. */
static void
draw_stage (QuoRing *self, QuoNetworkFrame *frame)
{
  QuoDeck *deck = self->deck;

  quo_network_count_routine (self->network, frame->view);

  g_autoptr (GArray) trips = quo_deck_find_trips (deck);

  quo_scene_set_layer (self->scene,
                       frame->view->content.is_picture ? QUO_LAYER_MOVING : QUO_LAYER_STILL);
  draw_own_legend (self);
  quo_network_draw_regions (frame, QUO_RING_TEXT);
  quo_deck_draw_links (deck);
  quo_ring_draw_partition (self);
  quo_scene_set_layer (self->scene, QUO_LAYER_MOVING);
  for (guint who = self->n_nodes; who < deck->n_seats; who++)
    quo_ring_draw_home (self, trips, who);
  quo_ring_draw_arrows (self, trips);
  draw_participants (self);
  quo_ring_label_servers (self);
  label_clients (self);
  quo_ring_label_partition (self);
  if (quo_view_shows (frame->view, QUO_FIGURE_VERDICT))
    quo_deck_draw_violations (deck);
  quo_network_write_losses (frame);
  quo_ring_draw_cargo (self, trips);
  quo_labels_draw (self->network->labels, self->scene);
}

/* The replay of @frame must be at the time shown. */
void
quo_ring_draw (QuoRing *self, const QuoNetworkFrame *frame)
{
  const QuoView *view = frame->view;
  QuoView staged = *view;
  QuoNetworkFrame small = *frame;

  quo_ring_prepare (self);
  quo_ring_place_nodes (self, view, self->deck->seating.centers);
  staged.viewport.width = self->stage.size.x;
  staged.viewport.height = self->stage.size.y;
  /* Heartbeats explain why the timers start again, so they are drawn although they are routine. */
  self->labels_routine = view->content.lowest == QUO_LEVEL_ROUTINE && !view->content.is_presented;
  if (view->content.lowest == QUO_LEVEL_CONTEXT)
    staged.content.lowest = QUO_LEVEL_ROUTINE;
  small.view = &staged;
  small.scene = self->scene;
  small.held.field = -1;
  quo_scene_clear (self->scene);
  seat_all (self, &small);
  draw_stage (self, &small);
  if (self->stage.table.height > 0)
    quo_ring_draw_table (self);
  else if (quo_view_shows (view, QUO_FIGURE_CARDS) || view->viewport.n_panels > 1)
    quo_network_omit (&small, _ ("There is no room for the logs."));
  quo_playhead_light (self->network->run, view, self->scene, light, self);
  quo_selection_draw (view, self->scene, light, self);
  quo_scene_magnify (self->scene, self->stage.scale);
  quo_scene_append (frame->scene, self->scene, -view->viewport.x, -view->viewport.y);
}
