/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/figure/what-if.h"
#include "canvas/gestures/gesture.h"
#include "canvas/overlays/overlays.h"
#include "canvas/viewport/viewport.h"
#include "diagram/views/figure/spots.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  QuoWhatIf *result;           /* or NULL */
  QuoWhatIfChoice highlighted; /* by the list */
  QuoWhatIfOverlay *overlay;   /* of the view's scene, or NULL */
  double left;                 /* the names of the lanes end here, in view px */
} ShownMarks;

static void
clear (gpointer part)
{
  ShownMarks *marks = part;

  g_clear_pointer (&marks->overlay, quo_what_if_overlay_free);
  g_clear_pointer (&marks->result, quo_what_if_unref);
}

QUO_DEFINE_PRIVATE_PART (ShownMarks, get_marks, NULL, clear)

/* Scrolls as little as possible. If not all marked lanes fit, the upper ones are shown. */
void
quo_canvas_reveal_what_if (QuoCanvas *canvas)
{
  const ShownMarks *marks = get_marks (canvas);
  double top = 0, bottom = 0;

  if (marks->result == NULL)
    return;
  quo_canvas_ensure_scene (canvas);
  if (marks->overlay == NULL || !quo_what_if_overlay_measure (marks->overlay, &top, &bottom))
    return;

  double height = quo_viewport_height (canvas);

  quo_canvas_scroll_by (canvas, 0, MIN (MAX (bottom - height, 0), top));
}

/* @result is about the run that the view shows. The caller replaces it with NULL when that changes. */
void
quo_canvas_set_what_if (QuoCanvas *self, QuoWhatIf *result)
{
  const QuoWhatIf *before = quo_canvas_what_if (self);
  gboolean has_new_rows
    = result != NULL && result->rows->len > (before != NULL ? before->rows->len : 0);

  if (result == before)
    return;
  clear (get_marks (self));
  *get_marks (self) = (ShownMarks){ .result = result != NULL ? quo_what_if_ref (result) : NULL };
  g_signal_emit_by_name (self, "what-if-changed");
  quo_canvas_invalidate (self);
  if (has_new_rows)
    quo_canvas_reveal_what_if (self);
}

/* Returns: (transfer none) (nullable): the result that the view marks */
QuoWhatIf *
quo_canvas_what_if (QuoCanvas *self)
{
  return get_marks (self)->result;
}

/* @mark belongs to the view's result, or is NULL. */
void
quo_canvas_highlight_mark (QuoCanvas *self, const QuoWhatIfMark *mark)
{
  get_marks (self)->highlighted = (QuoWhatIfChoice){ mark, mark != NULL ? mark->lead : NULL };
  quo_canvas_redraw (self);
}

/* Adds the fault and its duration as one undo step. That frees @variant. */
void
quo_canvas_apply_variant (QuoCanvas *self, const QuoWhatIfVariant *variant)
{
  QuoScenario *before = quo_canvas_scenario (self);
  g_autoptr (QuoScenario) next = quo_what_if_apply (variant, before);
  guint nth = 0;

  g_return_if_fail (next != NULL);

  /* A new action follows the others of its time. */
  while (nth < quo_scenario_n_actions (before)
         && quo_scenario_action_time (before, nth) == quo_scenario_action_time (next, nth))
    nth++;

  g_autofree char *name = quo_scenario_action_text (next, nth);

  quo_canvas_call (self, grab_focus);
  quo_document_edit (quo_canvas_document (self), next, name, TRUE);
  quo_canvas_say (self, name);
}

static void
clip_to_lanes (QuoCanvas *canvas, QuoScene *scene)
{
  double left = get_marks (canvas)->left;

  quo_scene_push_clip (scene, left, 0, MAX (quo_canvas_view (canvas)->viewport.width - left, 0),
                       quo_canvas_view (canvas)->viewport.height);
}

/* Adds the marks to the scene that the view has just drawn. */
static void
mark_what_if (QuoCanvas *self)
{
  QuoDiagram *diagram = quo_canvas_peek_diagram (self);
  QuoScene *drawn = quo_canvas_peek_scene (self);
  const QuoView *view = quo_canvas_view (self);
  ShownMarks *marks = get_marks (self);

  if (marks->result == NULL)
    return;
  g_clear_pointer (&marks->overlay, quo_what_if_overlay_free);

  gboolean has_figure = diagram != NULL
                        && quo_diagram_class_tells_story (quo_canvas_diagram_class (self))
                        && view->viewport.width > 0 && view->viewport.height > 0;

  /* After a drag, the figure is still moving to its own layout. */
  if (!has_figure || view->interaction.frozen != NULL)
    return;

  double scale = 1;
  g_autoptr (GArray) spots = quo_figure_view_spots (diagram, view, &scale);
  g_autoptr (QuoLaneMap) map = quo_diagram_map_lanes (diagram, view);

  g_assert (map != NULL);
  marks->left = view->viewport.x > 0 ? map->start : 0;
  marks->overlay = quo_what_if_overlay_new (marks->result,
                                            quo_lane_map_transform (map, 1, -view->viewport.x,
                                                                    -view->viewport.y),
                                            spots, scale);
  quo_scene_set_layer (drawn, QUO_LAYER_OVERLAY);
  clip_to_lanes (self, drawn);
  quo_what_if_overlay_draw (marks->overlay, drawn);
  quo_scene_pop_clip (drawn);
}

static QuoWhatIfChoice
find_choice (QuoCanvas *canvas, QuoPoint point)
{
  const ShownMarks *marks = get_marks (canvas);

  if (marks->result == NULL)
    return (QuoWhatIfChoice){ NULL };
  quo_canvas_ensure_scene (canvas);
  if (marks->overlay == NULL || point.x < marks->left)
    return (QuoWhatIfChoice){ NULL };
  return quo_what_if_overlay_hit (marks->overlay, point);
}

/* @variant belongs to @mark. Only the one that leads the mark has a headline. */
char *
quo_what_if_tooltip_markup (const QuoWhatIfMark *mark, const QuoWhatIfVariant *variant)
{
  const char *detail = mark->caveat != NULL ? mark->caveat : variant->detail;
  gboolean has_detail = detail != NULL;
  gboolean has_headline = variant == mark->lead && mark->headline != NULL;

  return g_markup_printf_escaped ("<b>%s</b>\n%s%s%s\n<small>%s</small>", variant->condition,
                                  has_detail ? detail : "", has_detail ? "\n" : "",
                                  has_headline ? mark->headline : mark->harm.title,
                                  _ ("Click to add this fault."));
}

static char *
tip (QuoCanvas *canvas, QuoPoint at)
{
  QuoWhatIfChoice choice = find_choice (canvas, at);

  return choice.mark != NULL ? quo_what_if_tooltip_markup (choice.mark, choice.variant) : NULL;
}

const QuoOverlay quo_what_if_marks_overlay = { .mark = mark_what_if, .tip = tip };

/* A new round may take away the mark under the pointer. */
static void
highlight (QuoCanvas *canvas, QuoScene *scene, QuoWhatIfChoice choice)
{
  if (choice.mark == NULL || get_marks (canvas)->overlay == NULL)
    return;
  clip_to_lanes (canvas, scene);
  quo_what_if_overlay_highlight (get_marks (canvas)->overlay, scene, choice);
  quo_scene_pop_clip (scene);
}

static gboolean
find (QuoGesture *self)
{
  return find_choice (self->canvas, self->pointer).mark != NULL;
}

static void
draw (const QuoGesture *self, QuoScene *scene)
{
  highlight (self->canvas, scene, find_choice (self->canvas, self->pointer));
}

static void
draw_idle (const QuoGesture *self, QuoScene *scene)
{
  highlight (self->canvas, scene, get_marks (self->canvas)->highlighted);
}

/* An edit of the gesture would also rebind the script's selectors, which the variant has not done. */
static gboolean
click (QuoGesture *self, int n_press)
{
  QuoWhatIfChoice choice = find_choice (self->canvas, self->pointer);

  if (choice.mark != NULL)
    quo_canvas_apply_variant (self->canvas, choice.variant);
  return TRUE;
}

const QuoGestureClass quo_what_if_gesture = {
  .cursor = "pointer",
  .find = find,
  .draw = draw,
  .draw_idle = draw_idle,
  .click = click,
};
