/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "canvas/edits/edits.h"
#include "canvas/gestures/gesture.h"
#include "canvas/pointer/pointer.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/graph/layout.h"
#include "diagram/views/network/pin.h"
#include "document/solving.h"
#include "scenario/graph.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A larger cluster is not drawn node by node. */
#define NODES_MAX 1000
/* The search for room tries a square grid of this many points a side. */
#define GRID 61
/* In px. */
#define GRID_PITCH 8.0
#define EDGE       5.0
#define AMPLE_GAP  70.0
#define CLOSE_GAP  20.0

/* An exercise must be solved with the cluster that it has. */
gboolean
quo_graph_edit_is_allowed (QuoCanvas *canvas)
{
  return quo_gesture_can_edit (canvas) && !quo_document_is_solving (quo_canvas_document (canvas));
}

static gboolean
shows_graph (QuoCanvas *canvas)
{
  return quo_graph_edit_is_allowed (canvas) && quo_canvas_diagram_class (canvas)->drag != NULL
         && quo_scenario_n_nodes (quo_canvas_scenario (canvas)) <= NODES_MAX;
}

/* Returns the QuoBox of each node, or NULL unless the view shows a graph that can be edited. */
GArray *
quo_graph_edit_boxes (QuoCanvas *canvas, gboolean *ret_are_discs)
{
  return shows_graph (canvas) ? quo_network_node_boxes (quo_canvas_peek_diagram (canvas),
                                                        quo_canvas_view (canvas), ret_are_discs)
                              : NULL;
}

/* Where the nodes stand. */
typedef struct
{
  QuoView view;
  GArray *boxes; /* of QuoBox; NULL if the nodes are not drawn one by one */
  gboolean are_discs;
  gboolean has_area; /* see quo_network_find_rumor_area() */
  QuoBox area;
  QuoBox pane; /* without the table beside a ring */
} GraphPlan;

static void
graph_plan_clear (GraphPlan *self)
{
  g_clear_pointer (&self->boxes, g_array_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (GraphPlan, graph_plan_clear)

static GraphPlan
measure_graph (QuoDiagram *diagram, const QuoView *view)
{
  GraphPlan plan = { *view, .pane = quo_network_graph_box (diagram, view) };

  plan.has_area = quo_network_find_rumor_area (diagram, view, &plan.area);
  plan.boxes = quo_network_node_boxes (diagram, view, &plan.are_discs);
  return plan;
}

/* Measures the graph that is on screen, or else the one that another tab of @canvas would show. */
static GraphPlan
plan_graph (QuoCanvas *canvas)
{
  const QuoView *view = quo_canvas_view (canvas);
  QuoCanvas *graph
    = shows_graph (canvas) ? canvas : quo_canvas_call (canvas, find_other, shows_graph);
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  QuoRun *run = quo_canvas_run (canvas);
  QuoView tab = { .viewport = { view->viewport.width, view->viewport.height, .zoom = 1 },
                  .interaction.time = view->interaction.time };

  if (quo_scenario_n_nodes (scenario) != quo_trace_n_nodes (quo_run_trace (run)))
    return (GraphPlan){ tab };
  if (graph != NULL)
    return measure_graph (quo_canvas_peek_diagram (graph), quo_canvas_view (graph));
  if (quo_scenario_n_nodes (scenario) > NODES_MAX || tab.viewport.width < 1)
    return (GraphPlan){ tab };

  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("network"), run, quo_canvas_metrics (canvas));

  quo_view_set_medium (&tab, QUO_MEDIUM_PANE);
  quo_diagram_arrange (diagram, scenario);
  return measure_graph (diagram, &tab);
}

/* Returns @scenario with its nodes stored where @plan has their boxes. */
static QuoScenario *
store_plan (const GraphPlan *plan, QuoScenario *scenario)
{
  const QuoBox *boxes = &g_array_index (plan->boxes, QuoBox, 0);

  g_assert (plan->boxes->len == quo_scenario_n_nodes (scenario));
  return plan->has_area ? quo_network_place_in_area (scenario, plan->area, boxes)
                        : quo_network_pin (scenario, &plan->view, boxes);
}

static QuoBox
find_room (const GraphPlan *plan, guint like, QuoPoint near, double gap)
{
  QuoBox box = g_array_index (plan->boxes, QuoBox, like), best = box;
  QuoBox area
    = plan->has_area ? quo_box_grow (plan->area, box.width / 2) : quo_box_grow (plan->pane, -EDGE);
  double least = G_MAXDOUBLE, left = near.x - box.width / 2, top = near.y - box.height / 2;

  for (guint i = 0; i < GRID * GRID; i++)
    {
      guint row = i / GRID;
      double x = left + remainder (i, GRID) * GRID_PITCH,
             y = top + remainder (row, GRID) * GRID_PITCH;

      box.x = (float) CLAMP (x, area.x, area.x + area.width - box.width);
      box.y = (float) CLAMP (y, area.y, area.y + area.height - box.height);

      double cost = hypot (box.x - left, box.y - top);

      for (guint k = 0; k < plan->boxes->len && cost < least; k++)
        {
          QuoBox other = g_array_index (plan->boxes, QuoBox, k);
          double dx = fmaxf (other.x - box.x - box.width, box.x - other.x - other.width);
          double dy = fmaxf (other.y - box.y - box.height, box.y - other.y - other.height);
          double between_discs = hypotf (other.x - box.x, other.y - box.y) - box.width;

          cost += 10 * fmax (gap - (plan->are_discs ? between_discs : fmax (dx, dy)), 0);
        }
      best = cost < least ? box : best;
      least = MIN (least, cost);
    }
  return best;
}

/* Returns a box of the size of the node @like, close to @near, and if possible @gap from all nodes. */
QuoBox
quo_graph_edit_find_room (QuoCanvas *canvas, guint like, QuoPoint near, double gap)
{
  g_auto (GraphPlan) plan = plan_graph (canvas);

  return plan.boxes != NULL ? find_room (&plan, like, near, gap) : quo_box_around (near, 0, 0);
}

/* Whether the nodes stand evenly on a ring, which closes up by itself when their number changes. */
static gboolean
is_respaced (QuoScenario *scenario)
{
  gboolean is_small_mesh = quo_scenario_is_full_mesh (scenario)
                           && quo_scenario_n_nodes (scenario) <= QUO_GRAPH_LAYOUT_ELLIPSE_MAX;

  return !quo_scenario_has_positions (scenario)
         && (is_small_mesh || quo_scenario_is_ring (scenario));
}

/* Returns @scenario with a node that is linked to @neighbour, and without new positions. */
static QuoScenario *
link_new_node (QuoScenario *scenario, guint neighbour, GError **error)
{
  if (is_respaced (scenario) && quo_scenario_is_ring (scenario))
    return quo_scenario_with_ring_node (scenario, neighbour, error);

  g_autoptr (QuoScenario) fixed = quo_scenario_with_fixed_graph (scenario, error);

  return fixed != NULL ? quo_scenario_with_node (fixed, neighbour, error) : NULL;
}

/* The new node gets @box, and the others are pinned where they stand. If @box covers a card, an
 * automatic layout stays automatic and makes room. */
static QuoScenario *
place_new_node (GraphPlan *plan, QuoScenario *scenario, guint neighbour, QuoBox box, GError **error)
{
  g_autoptr (QuoScenario) next = link_new_node (scenario, neighbour, error);
  double x = 0, y = 0;

  if (next == NULL)
    return NULL;
  for (guint i = 0; !plan->are_discs && i < plan->boxes->len; i++)
    if (quo_boxes_overlap (&box, &g_array_index (plan->boxes, QuoBox, i))
        && !quo_scenario_position (scenario, i, &x, &y))
      return g_steal_pointer (&next);
  g_array_append_val (plan->boxes, box);
  return store_plan (plan, next);
}

static char *
name_addition (QuoScenario *scenario)
{
  g_autofree char *id = quo_scenario_next_node_name (scenario);

  return g_strdup_printf (_ ("Add node %s"), id);
}

/* Returns the scenario with a new node where the user has put it, in @box. A ring of discs takes it
 * in after @neighbour instead. */
QuoScenario *
quo_graph_edit_add_node (QuoCanvas *canvas,
                         guint neighbour,
                         QuoBox box,
                         char **ret_name,
                         GError **error)
{
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  g_auto (GraphPlan) plan = plan_graph (canvas);

  *ret_name = name_addition (scenario);
  if (plan.boxes == NULL || (plan.are_discs && is_respaced (scenario)))
    return link_new_node (scenario, neighbour, error);
  return place_new_node (&plan, scenario, neighbour, box, error);
}

static QuoScenario *
add_node (QuoCanvas *canvas, guint64 thing, char **ret_name, GError **error)
{
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  guint node = (guint) quo_thing_index (thing);

  *ret_name = name_addition (scenario);
  if (is_respaced (scenario))
    return link_new_node (scenario, node, error);

  g_auto (GraphPlan) plan = plan_graph (canvas);

  if (plan.boxes == NULL)
    return quo_scenario_with_node (scenario, node, error);

  QuoBox beside = g_array_index (plan.boxes, QuoBox, node);
  double gap = plan.are_discs ? MIN (beside.width, AMPLE_GAP) : AMPLE_GAP;

  return place_new_node (&plan, scenario, node,
                         find_room (&plan, node, quo_box_center (beside), gap), error);
}

/**
 * quo_graph_edit_append_node:
 * @canvas: (nullable): shows @document, and passes quo_graph_edit_is_allowed()
 *
 * Returns: (transfer full) (nullable): the scenario with a node beside its last one, as that node's
 *   menu would add it
 */
QuoScenario *
quo_graph_edit_append_node (QuoCanvas *canvas,
                            QuoDocument *document,
                            char **ret_name,
                            GError **error)
{
  QuoScenario *scenario = quo_document_scenario (document);
  guint last = quo_scenario_n_nodes (scenario) - 1;

  if (canvas != NULL)
    return add_node (canvas, quo_thing_id (QUO_THING_PARTICIPANT, last), ret_name, error);
  /* During a simulation, no view knows where the nodes stand. */
  *ret_name = name_addition (scenario);
  return is_respaced (scenario) ? link_new_node (scenario, last, error)
                                : quo_scenario_with_node (scenario, last, error);
}

static QuoScenario *
add_client (QuoCanvas *canvas, guint64 thing, char **ret_name, GError **error)
{
  *ret_name = g_strdup (_ ("Add a client"));
  return quo_scenario_with_client (quo_canvas_scenario (canvas), (guint) quo_thing_index (thing),
                                   error);
}

static QuoScenario *
pin_nodes (QuoCanvas *canvas)
{
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  g_auto (GraphPlan) plan = plan_graph (canvas);

  return plan.boxes != NULL ? store_plan (&plan, scenario) : quo_scenario_ref (scenario);
}

/* Unless they close up on a ring, the remaining nodes keep their links and positions. */
static QuoScenario *
delete_node (QuoCanvas *canvas, guint node, GError **error)
{
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  gboolean is_ring = is_respaced (scenario) && quo_scenario_is_ring (scenario);
  g_autoptr (QuoScenario) kept
    = is_respaced (scenario) ? quo_scenario_ref (scenario) : pin_nodes (canvas);
  g_autoptr (QuoScenario) fixed = is_ring ? quo_scenario_with_ring_bypass (kept, node, error)
                                          : quo_scenario_with_fixed_graph (kept, error);

  return fixed != NULL ? quo_scenario_without_participant (fixed, node, error) : NULL;
}

static QuoScenario *
delete_thing (QuoCanvas *canvas, guint64 thing, char **ret_name, GError **error)
{
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  guint who = (guint) quo_thing_index (thing);

  if (quo_thing_kind (thing) == QUO_THING_LINK)
    {
      g_autoptr (QuoScenario) pinned = pin_nodes (canvas);

      *ret_name = g_strdup (_ ("Remove a link"));
      return quo_scenario_with_link (pinned, quo_thing_link_from (thing), quo_thing_link_to (thing),
                                     FALSE, error);
    }

  g_autofree char *id = quo_scenario_participant (scenario, who);

  *ret_name = g_strdup_printf (_ ("Remove %s and all references to it"), id);
  return who < quo_scenario_n_nodes (scenario)
           ? delete_node (canvas, who, error)
           : quo_scenario_without_participant (scenario, who, error);
}

/* The old name identifies the participant, whose index may change while the prompt is open. */
static gboolean
on_name_entered (QuoPrompt *prompt, const char *const *texts, GError **error)
{
  QuoCanvas *canvas = prompt->canvas;
  QuoScenario *scenario = quo_canvas_scenario (canvas);
  const char *old = prompt->fields[0].text;
  int who = scenario != NULL ? quo_scenario_find (scenario, old) : -1;
  g_autofree char *id = g_strstrip (g_strdup (texts[0]));
  g_autofree char *name = g_strdup_printf (_ ("Rename %s to %s"), old, id);
  g_autoptr (QuoScenario) next = NULL;

  if (who >= 0 && *id != '\0'
      && (next = quo_scenario_with_name (scenario, (guint) who, id, error)) == NULL)
    return FALSE;
  quo_canvas_call (canvas, ask, NULL);
  if (next != NULL && next != scenario)
    quo_gesture_apply (canvas, next, name);
  return TRUE;
}

static QuoScenario *
ask_name (QuoCanvas *canvas, guint64 thing, char **ret_name, GError **error)
{
  g_autofree char *id
    = quo_scenario_participant (quo_canvas_scenario (canvas), (guint) quo_thing_index (thing));

  quo_document_select (quo_canvas_document (canvas), thing);
  quo_canvas_ask (canvas,
                  &(QuoPrompt){ QUO_PROMPT_NAME,
                                quo_canvas_locate (canvas, thing),
                                { { g_strdup_printf (_ ("Name of %s"), id), g_strdup (id) } },
                                .answer = on_name_entered });
  return NULL;
}

enum
{
  NODE = 1 << 0,
  CLIENT = 1 << 1,
  LINK = 1 << 2,
  GRAPH_NODE = 1 << 3,
  SERVER = 1 << 4
};

static const struct
{
  const char *action, *label, *accel;
  guint subjects;
  QuoScenario *(*edit) (QuoCanvas *canvas, guint64 thing, char **ret_name, GError **error);
} edits[] = {
  { "add-node", N_ ("Add N_ode"), "<Shift>a", GRAPH_NODE, add_node },
  { "add-client", N_ ("Add Cli_ent"), "<Shift>n", SERVER, add_client },
  { "rename", N_ ("Rena_me…"), "F2", NODE | CLIENT, ask_name },
  { "delete", N_ ("_Delete Node"), "Delete", NODE, delete_thing },
  { "delete", N_ ("Dele_te Client"), "Delete", CLIENT, delete_thing },
  { "delete", N_ ("Delete Lin_k"), "Delete", LINK, delete_thing },
};

/* Returns the subjects that @thing counts as. */
static guint
classify (QuoCanvas *canvas, guint64 thing)
{
  if (!quo_graph_edit_is_allowed (canvas))
    return 0;

  QuoScenario *scenario = quo_canvas_scenario (canvas);
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  guint n = quo_scenario_n_nodes (scenario);

  if (quo_thing_kind (thing) == QUO_THING_LINK)
    return declaration->uses_topology
               && MAX (quo_thing_link_from (thing), quo_thing_link_to (thing)) < n
             ? LINK
             : 0;
  if (quo_thing_kind (thing) != QUO_THING_PARTICIPANT)
    return 0;
  if (quo_thing_index (thing) >= n)
    return quo_thing_index (thing) < n + quo_scenario_n_clients (scenario) ? CLIENT : 0;
  return NODE | (shows_graph (canvas) ? GRAPH_NODE : 0U) | (declaration->ops != 0 ? SERVER : 0U);
}

/* Makes an edit, or says why it is impossible. Returns FALSE if @action is not one for @thing. */
gboolean
quo_graph_edit_activate (QuoCanvas *canvas, const char *action, guint64 thing)
{
  for (guint i = 0; i < G_N_ELEMENTS (edits); i++)
    if (g_str_equal (edits[i].action, action)
        && (edits[i].subjects & classify (canvas, thing)) != 0)
      {
        g_autofree char *name = NULL;
        g_autoptr (GError) error = NULL;
        g_autoptr (QuoScenario) next = edits[i].edit (canvas, thing, &name, &error);

        if (next != NULL && edits[i].edit == delete_thing)
          {
            quo_document_select (quo_canvas_document (canvas), 0);
            quo_canvas_point_at_faults (canvas, FALSE);
          }
        if (next != NULL)
          quo_gesture_apply (canvas, next, name);
        if (error != NULL)
          quo_gesture_refuse (canvas, quo_scenario_error_words (error));
        return TRUE;
      }
  return FALSE;
}

/* Appends the edits of @thing to its @menu. */
void
quo_graph_edit_offer (QuoCanvas *canvas, GMenu *menu, guint64 thing)
{
  g_autoptr (GMenu) section = g_menu_new ();

  for (guint i = 0; i < G_N_ELEMENTS (edits); i++)
    if ((edits[i].subjects & classify (canvas, thing)) != 0)
      {
        g_autoptr (GMenuItem) item = g_menu_item_new (_ (edits[i].label), NULL);

        g_menu_item_set_action_and_target (item, "graph.edit", "(st)", edits[i].action, thing);
        g_menu_item_set_attribute (item, "accel", "s", edits[i].accel);
        g_menu_append_item (section, item);
      }
  if (classify (canvas, thing) != 0)
    g_menu_append_section (menu, NULL, G_MENU_MODEL (section));
}

static gboolean
can_arrange (QuoCanvas *canvas)
{
  return quo_canvas_peek_diagram (canvas) != NULL && !quo_canvas_is_fixed (canvas)
         && !quo_document_is_running (quo_canvas_document (canvas))
         && quo_canvas_scenario (canvas) != NULL
         && quo_network_can_arrange (quo_canvas_peek_diagram (canvas), quo_canvas_view (canvas));
}

/* Stores positions that untangle the arrows of a rumor. Like a drag, it does not rerun the scenario. */
void
quo_graph_edit_arrange (QuoCanvas *canvas)
{
  if (!can_arrange (canvas))
    return;

  const char *name = _ ("Arrange by Spread");
  g_autoptr (QuoScenario) next
    = quo_network_arrange_by_spread (quo_canvas_peek_diagram (canvas), quo_canvas_view (canvas),
                                     quo_canvas_scenario (canvas));

  quo_canvas_store_positions (canvas, next, name);
  quo_canvas_say (canvas, name);
}

/* Prepends the edits of the empty canvas at @at to its @menu. */
void
quo_graph_edit_offer_on_canvas (QuoCanvas *canvas, GMenu *menu, QuoPoint at)
{
  g_autoptr (GMenu) section = g_menu_new ();

  if (shows_graph (canvas))
    quo_menu_add_item (section, _ ("Add N_ode"), "graph.add-node",
                       g_variant_new ("(dd)", (double) at.x, (double) at.y));
  if (can_arrange (canvas))
    g_menu_append (section, _ ("Arrange by _Spread"), "graph.arrange");
  if (g_menu_model_get_n_items (G_MENU_MODEL (section)) > 0)
    g_menu_prepend_section (menu, NULL, G_MENU_MODEL (section));
}

static guint
find_nearest (const GArray *boxes, QuoPoint at)
{
  double least = G_MAXDOUBLE;
  guint nearest = 0;

  for (guint node = 0; node < boxes->len; node++)
    {
      QuoPoint center = quo_box_center (g_array_index (boxes, QuoBox, node));
      double distance = hypotf (center.x - at.x, center.y - at.y);

      nearest = distance < least ? node : nearest;
      least = MIN (least, distance);
    }
  return nearest;
}

/* The new node stands at the point, and is linked to the nearest one. */
void
quo_graph_on_add_node (QuoCanvas *canvas, GVariant *parameter)
{
  g_autoptr (GArray) boxes = quo_graph_edit_boxes (canvas, NULL);
  g_autoptr (GError) error = NULL;
  g_autofree char *name = NULL;
  double x = 0, y = 0;

  if (boxes == NULL)
    return;
  g_variant_get (parameter, "(dd)", &x, &y);

  guint neighbour = find_nearest (boxes, quo_glyph_point (x, y));
  QuoBox box = quo_graph_edit_find_room (canvas, neighbour, quo_glyph_point (x, y), CLOSE_GAP);
  g_autoptr (QuoScenario) next = quo_graph_edit_add_node (canvas, neighbour, box, &name, &error);

  if (next != NULL)
    quo_gesture_apply (canvas, next, name);
  else
    quo_gesture_refuse (canvas, quo_scenario_error_words (error));
}

void
quo_graph_on_arrange (QuoCanvas *canvas, GVariant *parameter)
{
  quo_graph_edit_arrange (canvas);
}

void
quo_graph_on_edit (QuoCanvas *canvas, GVariant *parameter)
{
  const char *id = NULL;
  guint64 thing = 0;

  g_variant_get (parameter, "(&st)", &id, &thing);
  quo_graph_edit_activate (canvas, id, thing);
}
