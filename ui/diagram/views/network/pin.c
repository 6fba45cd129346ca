/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Stores the positions of dragged nodes in a scenario. */

#include "diagram/views/network/pin.h"

#include "diagram/classes-private.h"
#include "diagram/views/network/cards/deck-private.h"
#include "diagram/views/network/graph/rumor.h"
#include "diagram/views/network/ring/ring.h"
#include "scenario/graph.h"

#define CARDS_FEW 5

/* Returns a QuoBox for each node's card or disc in the network view @diagram, in view px. */
GArray *
quo_network_node_boxes (QuoDiagram *diagram, const QuoView *view, gboolean *ret_are_discs)
{
  QuoNetworkView *self = quo_diagram_get_state (diagram, &quo_network_diagram);

  if (quo_network_shows_ring (self, view))
    {
      if (ret_are_discs != NULL)
        *ret_are_discs = TRUE;
      return quo_ring_node_boxes (self->ring, view);
    }

  QuoNetworkFrame frame = { .self = self, .view = view };
  GArray *boxes = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  gboolean are_discs = !quo_network_has_cards (self, view);

  if (ret_are_discs != NULL)
    *ret_are_discs = are_discs;
  quo_network_measure (&frame);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      double x = 0, y = 0;

      quo_network_node_at (&frame, i, &x, &y);

      QuoBox box = quo_box_around (quo_glyph_point (x, y), 2 * frame.radius, 2 * frame.radius);

      if (!are_discs)
        {
          box = self->deck->seating.boxes[i];
          box = quo_glyph_box (box.x - view->viewport.x, box.y - view->viewport.y, box.width,
                               box.height);
        }
      g_array_append_val (boxes, box);
    }
  return boxes;
}

/* If @view shows the discs of a rumor, finds the area of their centres in view px. Positions that are
 * not pinned are shares of it, so they suit a pane of any size. */
gboolean
quo_network_find_rumor_area (QuoDiagram *diagram, const QuoView *view, QuoBox *ret_area)
{
  QuoNetworkView *self = quo_diagram_get_state (diagram, &quo_network_diagram);
  QuoNetworkFrame frame = { .self = self, .view = view };

  if (!quo_network_has_rumor_layout (self) || quo_network_has_cards (self, view))
    return FALSE;
  quo_network_measure (&frame);
  *ret_area = quo_glyph_box (frame.left, frame.top, frame.width, frame.height);
  return TRUE;
}

/* Returns the part of @view in which nodes may stand, in view px. */
QuoBox
quo_network_graph_box (QuoDiagram *diagram, const QuoView *view)
{
  QuoNetworkView *self = quo_diagram_get_state (diagram, &quo_network_diagram);

  if (self != NULL && quo_network_shows_ring (self, view))
    return quo_ring_stage_box (self->ring, view);
  return quo_glyph_box (0, 0, view->viewport.width, view->viewport.height);
}

/* Returns the places of the cards and people, to be freed with g_free(), or NULL. */
gpointer
quo_network_copy_seating (QuoDiagram *diagram)
{
  QuoNetworkView *self = quo_diagram_get_state (diagram, &quo_network_diagram);

  return self->deck != NULL ? g_memdup2 (&self->deck->seating, sizeof (QuoSeating)) : NULL;
}

/* @seating may be NULL. */
gpointer
quo_network_duplicate_seating (gconstpointer seating)
{
  return g_memdup2 (seating, sizeof (QuoSeating));
}

/* Whether measuring and placing the cards of @run may take longer than a frame. */
gboolean
quo_network_has_many_cards (QuoRun *run)
{
  guint n_nodes = quo_trace_n_nodes (quo_run_trace (run));

  return n_nodes > CARDS_FEW && n_nodes <= QUO_DECK_NODES && !quo_ring_suits (run);
}

/* Gives a new @diagram the @seating of one with the same participants. */
void
quo_network_reuse_seating (QuoDiagram *diagram, gconstpointer seating)
{
  QuoNetworkView *self = quo_diagram_get_state (diagram, &quo_network_diagram);

  if (self->deck->seated.width <= 0)
    self->deck->seating = *(const QuoSeating *) seating;
}

static QuoScenario *
pin_to_pane (QuoScenario *scenario, const QuoView *view, const QuoBox *boxes)
{
  guint n = quo_scenario_n_nodes (scenario);
  g_autofree double *at = g_new (double, 2 * (gsize) n);
  g_autoptr (QuoScenario) pinned = quo_scenario_with_value_json (scenario, "/pinned", "true", NULL);

  for (gsize i = 0; i < n; i++)
    {
      at[2 * i] = (quo_box_center (boxes[i]).x + view->viewport.x) / view->viewport.width
                  / quo_view_zoom (view);
      at[2 * i + 1] = (quo_box_center (boxes[i]).y + view->viewport.y) / view->viewport.height
                      / quo_view_zoom (view);
    }
  return quo_scenario_with_positions (pinned, 0, n, at);
}

static QuoScenario *
store_places (QuoScenario *scenario, const QuoRumorPlaces *places)
{
  guint n = quo_scenario_n_nodes (scenario);
  double at[2 * QUO_RUMOR_NODES_MAX];

  g_assert (n <= QUO_RUMOR_NODES_MAX);
  for (gsize i = 0; i < n; i++)
    {
      at[2 * i] = places->x[i];
      at[2 * i + 1] = places->y[i];
    }
  return quo_scenario_with_positions (scenario, 0, n, at);
}

static QuoScenario *
unpin (QuoScenario *scenario)
{
  return quo_json_get (quo_scenario_json (scenario), "pinned") != NULL
           ? quo_scenario_without_value (scenario, "/pinned", NULL)
           : quo_scenario_ref (scenario);
}

/* Returns @scenario with each node at the centre of its box, as a share of @area. */
QuoScenario *
quo_network_place_in_area (QuoScenario *scenario, QuoBox area, const QuoBox *boxes)
{
  guint n = quo_scenario_n_nodes (scenario);
  g_autofree double *at = g_new (double, 2 * (gsize) n);
  g_autoptr (QuoScenario) unpinned = unpin (scenario);

  for (gsize i = 0; i < n; i++)
    {
      at[2 * i] = (quo_box_center (boxes[i]).x - area.x) / area.width;
      at[2 * i + 1] = (quo_box_center (boxes[i]).y - area.y) / area.height;
    }
  return quo_scenario_with_positions (unpinned, 0, n, at);
}

/* Whether @view shows the discs of a rumor, which quo_network_arrange_by_spread() can place. */
gboolean
quo_network_can_arrange (QuoDiagram *diagram, const QuoView *view)
{
  QuoNetworkView *self = quo_diagram_get_state (diagram, &quo_network_diagram);

  return self != NULL && quo_network_has_rumor_layout (self) && !quo_network_has_cards (self, view)
         && self->rumor->holdings->all->len > 1;
}

/* Returns @scenario with positions that untangle the arrows at the time of @view. */
QuoScenario *
quo_network_arrange_by_spread (QuoDiagram *diagram, const QuoView *view, QuoScenario *scenario)
{
  g_return_val_if_fail (quo_network_can_arrange (diagram, view), NULL);

  QuoNetworkFrame frame = { quo_diagram_get_state (diagram, &quo_network_diagram), view };
  g_autoptr (QuoScenario) unpinned = unpin (scenario);
  QuoRumorPlaces places;
  QuoForest forest;

  quo_network_measure (&frame);
  quo_rumor_find_forest (&frame, &forest);
  quo_graph_layout_forest (frame.self->n_nodes, forest.parents, forest.sides, places.x, places.y);
  return store_places (unpinned, &places);
}

/* Returns @scenario with each node pinned to the centre of its box in @view. */
QuoScenario *
quo_network_pin (QuoScenario *scenario, const QuoView *view, const QuoBox *boxes)
{
  QuoScenario *on_ring = quo_ring_pin (scenario, view, boxes);

  return on_ring != NULL ? on_ring : pin_to_pane (scenario, view, boxes);
}

/**
 * quo_network_store_drag:
 * @node: that was dragged in @diagram
 *
 * Cards are stretched over the pane as a group, so one of them stays only if all are pinned.
 *
 * Returns: (transfer full) (nullable): @scenario with the positions that are drawn
 */
QuoScenario *
quo_network_store_drag (QuoDiagram *diagram, QuoScenario *scenario, guint node)
{
  QuoNetworkView *self = quo_diagram_get_state (diagram, &quo_network_diagram);

  if (self == NULL || self->n_nodes != quo_scenario_n_nodes (scenario))
    return NULL;

  QuoScenario *on_ring = self->ring != NULL ? quo_ring_store_drag (self->ring, scenario) : NULL;

  if (on_ring != NULL)
    return on_ring;
  if (!self->shows_cards && quo_network_has_rumor_layout (self))
    {
      self->rumor->drag_spacing = 0;
      return store_places (scenario, &self->rumor->own);
    }
  if (!self->shows_cards)
    return quo_scenario_with_position (scenario, node, self->x[node], self->y[node]);

  QuoDeck *deck = self->deck;
  QuoView pane = { .viewport.width = deck->seated.width, .viewport.height = deck->seated.height };
  QuoScenario *next = pin_to_pane (scenario, &pane, deck->seating.boxes);

  /* The seating already suits the new scenario. */
  for (guint i = 0; i < self->n_nodes; i++)
    {
      quo_scenario_position (next, i, &self->x[i], &self->y[i]);
      deck->seated.x[i] = self->x[i];
      deck->seated.y[i] = self->y[i];
      deck->seating.places[i] = quo_glyph_point (self->x[i], self->y[i]);
    }
  return next;
}
