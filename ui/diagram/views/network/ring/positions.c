/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Where the nodes stand: evenly on the ring, unless the scenario gives them positions.
 *
 * On each axis, pinned positions from INSET to 1 - INSET span the ring, and the others reach the
 * edge of the stage. So the nodes that a drag leaves alone are still on the ring in every other pane.
 */

#include "diagram/views/network/ring/ring-private.h"

#include "scenario/graph.h"
#include "trace/consensus.h"

#define INSET      0.1
#define SLOTS      72 /* on the ring, from which a node without a position chooses */
#define RADIUS_MIN 16.0

/* The places of the positions 0, INSET, 1 - INSET and 1 on one axis. */
typedef struct
{
  double at[4];
} Stops;

static const Stops stored_stops = { { 0, INSET, 1 - INSET, 1 } };

static Stops
find_stops (const QuoRingStage *stage, gboolean is_vertical)
{
  double start = is_vertical ? stage->ring.y : stage->ring.x;
  double end = start + (is_vertical ? stage->ring.height : stage->ring.width);
  double edge = fmin (stage->radius + QUO_RING_TIMER + 3, start - 1);

  return (Stops){ { edge, start, end, (is_vertical ? stage->size.y : stage->size.x) - edge } };
}

static double
convert (double value, Stops from, Stops to)
{
  guint i = (value > from.at[1] ? 1U : 0U) + (value > from.at[2] ? 1U : 0U);
  double share = (value - from.at[i]) / (from.at[i + 1] - from.at[i]);

  return to.at[i] + CLAMP (share, 0, 1) * (to.at[i + 1] - to.at[i]);
}

static QuoPoint
to_stage (const QuoRingStage *stage, QuoPoint place)
{
  return quo_glyph_point (convert (place.x, stored_stops, find_stops (stage, FALSE)),
                          convert (place.y, stored_stops, find_stops (stage, TRUE)));
}

static QuoPoint
to_place (const QuoRingStage *stage, QuoPoint at)
{
  return quo_glyph_point (convert (at.x, find_stops (stage, FALSE), stored_stops),
                          convert (at.y, find_stops (stage, TRUE), stored_stops));
}

static QuoPoint
from_view (const QuoRingStage *stage, const QuoView *view, QuoPoint at)
{
  return quo_glyph_point ((at.x + view->viewport.x) / stage->scale,
                          (at.y + view->viewport.y) / stage->scale);
}

static gboolean
has_place (const QuoRing *self, guint node)
{
  return (self->placed >> node & 1) != 0;
}

static float
stretch (float value, float low, float high)
{
  return high - low > 0.02F ? (float) (INSET + (1 - 2 * INSET) * (value - low) / (high - low))
                            : 0.5F;
}

/* Positions that are not pinned give only a shape, which is stretched over the ring. */
static void
stretch_places (QuoRing *self)
{
  QuoPoint low = { 1, 1 }, high = { 0, 0 };

  for (guint i = 0; i < self->n_nodes; i++)
    if (has_place (self, i))
      {
        low = (QuoPoint){ fminf (low.x, self->places[i].x), fminf (low.y, self->places[i].y) };
        high = (QuoPoint){ fmaxf (high.x, self->places[i].x), fmaxf (high.y, self->places[i].y) };
      }
  for (guint i = 0; i < self->n_nodes; i++)
    self->places[i] = (QuoPoint){ stretch (self->places[i].x, low.x, high.x),
                                  stretch (self->places[i].y, low.y, high.y) };
}

/* Takes the positions of @scenario, which may be NULL. */
void
quo_ring_arrange (QuoRing *self, QuoScenario *scenario)
{
  const QuoJson *pinned
    = scenario != NULL ? quo_json_get (quo_scenario_json (scenario), "pinned") : NULL;
  guint n = scenario != NULL ? MIN (self->n_nodes, quo_scenario_n_nodes (scenario)) : 0;
  guint n_placed = 0;

  self->placed = 0;
  self->is_dragged = FALSE;
  for (guint i = 0; i < n; i++)
    {
      double x = 0, y = 0;

      if (!quo_scenario_position (scenario, i, &x, &y))
        continue;
      self->places[i] = quo_glyph_point (CLAMP (x, 0, 1), CLAMP (y, 0, 1));
      self->placed |= 1U << i;
      n_placed++;
    }
  if ((pinned == NULL || !quo_json_truth (pinned)) && n_placed >= MIN (self->n_nodes, 3))
    stretch_places (self);
}

/* Returns the place of @node in the order of the ring and of the table. A still picture makes
 * neighbours of the nodes on one side of a partition. */
guint
quo_ring_rank (const QuoRing *self, guint node)
{
  return self->network->ranks != NULL ? self->network->ranks[node] : node;
}

/* Returns the distance from @at to the nearest of @nodes, which has a bit for each. */
static double
measure_clearance (const QuoPoint *centers, guint32 nodes, QuoPoint at)
{
  double least = G_MAXFLOAT;

  for (guint i = 0; nodes >> i != 0; i++)
    if ((nodes >> i & 1) != 0)
      least = fmin (least, quo_point_distance (centers[i], at));
  return least;
}

/* A node takes its own place on the ring, or the widest gap if one of @taken stands there. */
static QuoPoint
find_free_slot (const QuoRing *self, const QuoPoint *centers, guint32 taken, guint node)
{
  const QuoRingStage *stage = &self->stage;
  guint n = self->n_nodes;
  QuoPoint best = quo_ring_slot (stage, n, quo_ring_node_direction (quo_ring_rank (self, node), n));

  if (self->placed == 0 || measure_clearance (centers, taken, best) > 3.2 * stage->radius)
    return best;
  for (guint i = 0; i < SLOTS; i++)
    {
      QuoPoint at = quo_ring_slot (stage, n, quo_point_on_circle (i, SLOTS));

      at = to_stage (stage, to_place (stage, at));
      if (measure_clearance (centers, taken, at) > measure_clearance (centers, taken, best))
        best = at;
    }
  return best;
}

/* Sets the stage and the radius for @view. The discs shrink only if every node has a close
 * neighbour, so that a drag keeps their size. */
void
quo_ring_place_nodes (QuoRing *self, const QuoView *view, QuoPoint *ret_centers)
{
  guint32 taken = self->placed;
  double widest = 0;

  self->stage = quo_ring_divide_pane (view, self->n_nodes);
  for (guint i = 0; i < self->n_nodes; i++)
    ret_centers[i] = to_stage (&self->stage, self->places[i]);
  for (guint i = 0; i < self->n_nodes; i++)
    if (!has_place (self, i))
      {
        ret_centers[i] = find_free_slot (self, ret_centers, taken, i);
        taken |= 1U << i;
      }
  self->middle = (QuoPoint){ 0, 0 };
  for (guint i = 0; i < self->n_nodes; i++)
    {
      widest = fmax (widest, measure_clearance (ret_centers, taken & ~(1U << i), ret_centers[i]));
      self->middle.x += ret_centers[i].x / (float) self->n_nodes;
      self->middle.y += ret_centers[i].y / (float) self->n_nodes;
    }
  self->radius
    = fmin (self->stage.radius, fmax (floor (widest / 2 - QUO_RING_TIMER - 4), RADIUS_MIN));
}

/* Returns the QuoBox around each disc and its timer, in view px. */
GArray *
quo_ring_node_boxes (QuoRing *self, const QuoView *view)
{
  GArray *boxes = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  QuoPoint centers[QUO_DECK_NODES] = { 0 };

  quo_ring_place_nodes (self, view, centers);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      double scale = self->stage.scale, size = 2 * quo_ring_reach (self, i) * scale;
      QuoBox box = quo_box_around (quo_glyph_point (centers[i].x * scale - view->viewport.x,
                                                    centers[i].y * scale - view->viewport.y),
                                   size, size);

      g_array_append_val (boxes, box);
    }
  return boxes;
}

/* Moves @node @to a point of the view, and pins the others where they stand. Returns its position. */
QuoPoint
quo_ring_drag (QuoRing *self, const QuoView *view, guint node, QuoPoint to)
{
  QuoPoint centers[QUO_DECK_NODES] = { 0 };

  g_assert (node < self->n_nodes);
  quo_ring_place_nodes (self, view, centers);
  for (guint i = 0; i < self->n_nodes; i++)
    if (!has_place (self, i))
      self->places[i] = to_place (&self->stage, centers[i]);
  self->places[node] = to_place (&self->stage, from_view (&self->stage, view, to));
  self->placed = (1U << self->n_nodes) - 1;
  self->is_dragged = TRUE;
  return self->places[node];
}

static QuoScenario *
store_places (QuoScenario *scenario, const QuoPoint *places)
{
  g_autoptr (QuoScenario) pinned = quo_scenario_with_value_json (scenario, "/pinned", "true", NULL);
  guint n = quo_scenario_n_nodes (scenario);
  g_autofree double *coordinates = g_new (double, 2 * (gsize) n);

  for (gsize i = 0; i < n; i++)
    {
      coordinates[2 * i] = places[i].x;
      coordinates[2 * i + 1] = places[i].y;
    }
  return quo_scenario_with_positions (pinned, 0, n, coordinates);
}

/* Returns @scenario with the positions after a drag on the ring, or NULL if there was none. */
QuoScenario *
quo_ring_store_drag (const QuoRing *self, QuoScenario *scenario)
{
  g_assert (quo_scenario_n_nodes (scenario) == self->n_nodes);
  return self->is_dragged ? store_places (scenario, self->places) : NULL;
}

/* Keeps the nodes of @scenario at the centres of their @boxes in @view, for an edit that adds or
 * removes one. A ring without positions gets none, and so is spaced evenly again. Returns NULL if the
 * scenario has no ring before or after that edit. */
QuoScenario *
quo_ring_pin (QuoScenario *scenario, const QuoView *view, const QuoBox *boxes)
{
  guint n = quo_scenario_n_nodes (scenario);

  if (n > QUO_DECK_NODES + 1
      || !quo_declaration_elects_for_log (&quo_scenario_protocol (scenario)->declaration))
    return NULL;
  if (!quo_scenario_has_positions (scenario))
    return quo_scenario_ref (scenario);
  if (n > QUO_DECK_NODES)
    return NULL;

  QuoRingStage stage = quo_ring_divide_pane (view, n);
  QuoPoint places[QUO_DECK_NODES] = { { 0, 0 } };

  for (guint i = 0; i < n; i++)
    places[i] = to_place (&stage, from_view (&stage, view, quo_box_center (boxes[i])));
  return store_places (scenario, places);
}
