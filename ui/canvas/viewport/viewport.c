/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Scrolls and fits the diagram, and keeps the time and the selection in sight. */

#include "canvas/viewport/viewport.h"
#include "canvas/pointer/pointer.h"
#include "diagram/views/exercise/exercise.h"

#include <math.h>

/* Fitting does not shrink a diagram with a time axis below this zoom. */
#define LEGIBLE 0.6
/* Between a mark that is scrolled into view and the edge of the pane, in px. */
#define CLEARANCE 8

typedef struct
{
  double scale;               /* px for a unit of the view; usually the desktop's size of text */
  double overhang;            /* of the view's height beyond the host's, in its units */
  gboolean is_fitted;         /* follows the host's size until a person zooms */
  gboolean has_new_selection; /* that has not been scrolled into view yet */
} ViewportState;

static void
init (gpointer part, QuoCanvas *canvas)
{
  *(ViewportState *) part = (ViewportState){ .scale = 1, .is_fitted = TRUE };
}

QUO_DEFINE_PRIVATE_PART (ViewportState, get_state, init, NULL)

/* Returns how many px of the host one view px takes. */
double
quo_canvas_scale (QuoCanvas *self)
{
  return get_state (self)->scale;
}

/* Returns the height that is in sight, in view px. */
double
quo_viewport_height (QuoCanvas *self)
{
  return quo_canvas_view (self)->viewport.height - get_state (self)->overhang;
}

/* Clamps a scroll position. A small map is centred, and other diagrams begin at the
 * edge. */
static double
held (double position, double extent, double size, gboolean is_centered)
{
  if (extent > size)
    return CLAMP (position, 0, extent - size);
  return is_centered ? (extent - size) / 2 : 0;
}

void
quo_canvas_scroll_to (QuoCanvas *self, double x, double y)
{
  QuoView *view = quo_canvas_edit_view (self);
  const QuoLaneMap *frozen = view->interaction.frozen;
  double width = view->viewport.width, height = view->viewport.height;
  double page = quo_viewport_height (self);

  if (width <= 0 || height <= 0 || quo_canvas_is_laying_out (self))
    return;
  if (quo_canvas_peek_diagram (self) != NULL)
    quo_diagram_extent (quo_canvas_peek_diagram (self), view, &width, &height);
  /* A drag can go on beyond the last event. */
  if (frozen != NULL && frozen->is_sideways)
    width = MAX (width, x + view->viewport.width);
  else if (frozen != NULL)
    height = MAX (height, y + view->viewport.height);
  x = held (x, width, view->viewport.width, quo_canvas_is_map (self));
  y = held (y, height, page, quo_canvas_is_map (self));
  if (x != view->viewport.x || y != view->viewport.y)
    quo_canvas_invalidate (self);
  view->viewport.x = x;
  view->viewport.y = y;
  quo_canvas_call (self, scroll, 0, MAX (x, 0), width, view->viewport.width);
  quo_canvas_call (self, scroll, 1, MAX (y, 0), height, page);
}

/* With distances of 0, this adapts the position and the scrollbars to a new extent. */
void
quo_canvas_scroll_by (QuoCanvas *self, double dx, double dy)
{
  const QuoViewport *viewport = &quo_canvas_view (self)->viewport;

  quo_canvas_scroll_to (self, viewport->x + dx, viewport->y + dy);
}

static void
set_zoom (QuoCanvas *self, double zoom)
{
  zoom = CLAMP (zoom, QUO_ZOOM_MIN, QUO_ZOOM_MAX);
  if (zoom != quo_canvas_view (self)->viewport.zoom)
    quo_canvas_invalidate (self);
  quo_canvas_edit_view (self)->viewport.zoom = zoom;
}

/* The zoom then no longer follows the host's size. */
void
quo_canvas_set_zoom (QuoCanvas *self, double zoom)
{
  get_state (self)->is_fitted = FALSE;
  set_zoom (self, zoom);
}

void
quo_viewport_keep_fitted (QuoCanvas *self)
{
  get_state (self)->is_fitted = TRUE;
}

/* Such a diagram fills the pane by itself, and scrolls rather than shrinking its text. */
static gboolean
adapts_to_pane (const QuoDiagramClass *klass)
{
  return klass->fills || quo_diagram_class_tells_story (klass) || klass == &quo_exercise_diagram;
}

static void
fit (QuoCanvas *self)
{
  const QuoView *view = quo_canvas_view (self);
  QuoView natural = *view;
  double width = 0, height = 0;

  if (quo_canvas_peek_diagram (self) == NULL || view->interaction.frozen != NULL
      || view->viewport.width <= 0 || view->viewport.height <= 0)
    return;

  if (adapts_to_pane (quo_canvas_diagram_class (self)))
    {
      set_zoom (self, 1);
      quo_canvas_scroll_by (self, 0, 0);
      return;
    }
  natural.viewport.zoom = 1;
  quo_diagram_extent (quo_canvas_peek_diagram (self), &natural, &width, &height);
  if (width <= 0 || height <= 0)
    return;
  if (quo_canvas_is_map (self))
    set_zoom (self, MIN (view->viewport.width / width, view->viewport.height / height));
  else
    /* Across time everything should be in sight, as far as it can be read. */
    set_zoom (self,
              CLAMP (height > width ? view->viewport.width / width : view->viewport.height / height,
                     LEGIBLE, 1));
  quo_canvas_scroll_by (self, 0, 0);
}

/* Following the time scrolls a figure only sideways, but its lanes may not fit the pane either. */
static void
reveal_selection (QuoCanvas *self)
{
  gboolean is_laid_out = quo_canvas_peek_diagram (self) != NULL && !quo_canvas_is_laying_out (self)
                         && quo_canvas_view (self)->viewport.height > 0
                         && quo_canvas_is (self, QUO_CANVAS_IS_SHOWN);
  QuoBox box = { 0 };

  if (!get_state (self)->has_new_selection || !is_laid_out
      || !quo_diagram_class_tells_story (quo_canvas_diagram_class (self)))
    return;
  get_state (self)->has_new_selection = FALSE;
  if (!quo_scene_get_id_bounds (quo_canvas_ensure_scene (self), quo_canvas_selected (self), &box))
    return;

  double above = box.y - CLEARANCE;
  double below = box.y + box.height + CLEARANCE - (quo_viewport_height (self));

  quo_canvas_scroll_by (self, 0, MIN (above, MAX (below, 0)));
}

/* Nothing may move under the pointer while its button is down. */
void
quo_viewport_follow_selection (QuoCanvas *self)
{
  const QuoViewInteraction *interaction = &quo_canvas_view (self)->interaction;
  gboolean is_held = quo_pointer_has_handle (self) || interaction->frozen != NULL
                     || quo_canvas_is (self, QUO_CANVAS_IS_PRESSED);

  get_state (self)->has_new_selection = interaction->selected != 0 && !is_held;
  reveal_selection (self);
}

/* Finds the viewport that has the time in sight. Returns FALSE if the view does not follow time. */
gboolean
quo_viewport_find_following (QuoCanvas *self, QuoView *ret_view)
{
  const QuoView *view = quo_canvas_view (self);

  if (quo_canvas_peek_diagram (self) == NULL || quo_canvas_is_map (self)
      || view->viewport.width <= 0)
    return FALSE;
  *ret_view = *view;
  if (quo_canvas_document (self) != NULL)
    ret_view->interaction.time
      = MIN (view->interaction.time, quo_document_time_in_sight (quo_canvas_document (self)));
  return quo_diagram_follow (quo_canvas_peek_diagram (self), ret_view);
}

void
quo_canvas_reveal_time (QuoCanvas *self)
{
  QuoView wanted;

  if (quo_canvas_view (self)->interaction.frozen != NULL || quo_pointer_has_handle (self)
      || !quo_viewport_find_following (self, &wanted))
    return;
  quo_canvas_scroll_to (self, wanted.viewport.x, wanted.viewport.y);
  reveal_selection (self);
}

/* Whether the time shown is in sight, so that following it would not scroll. */
gboolean
quo_canvas_is_following (QuoCanvas *self)
{
  QuoView wanted;

  return quo_viewport_find_following (self, &wanted)
         && fabs (wanted.viewport.x - quo_canvas_view (self)->viewport.x) < 1
         && fabs (wanted.viewport.y - quo_canvas_view (self)->viewport.y) < 1;
}

/* Adapts the viewport to a new layout. If it @follows, the time comes into sight. */
void
quo_viewport_settle (QuoCanvas *self, gboolean follows)
{
  quo_canvas_invalidate (self);
  if (get_state (self)->is_fitted && follows)
    fit (self);
  quo_canvas_scroll_by (self, 0, 0);
  if (follows)
    quo_canvas_reveal_time (self);
}

/* @width and @height are in the host's px. Returns whether anything has changed. */
gboolean
quo_viewport_set_size (QuoCanvas *self, int width, int height, QuoEnlargement layout)
{
  ViewportState *state = get_state (self);
  QuoViewport *viewport = &quo_canvas_edit_view (self)->viewport;
  double overhang = (layout.height - height) / layout.scale;

  if (layout.scale == state->scale && overhang == state->overhang
      && width / layout.scale == viewport->width
      && layout.height / layout.scale == viewport->height)
    return FALSE;

  /* The height of a row depends on the width that its label has. */
  gboolean follows = viewport->width <= 0 || quo_canvas_is_following (self);

  state->scale = layout.scale;
  state->overhang = overhang;
  viewport->width = width / layout.scale;
  viewport->height = layout.height / layout.scale;
  if (state->is_fitted && !follows)
    fit (self);
  quo_viewport_settle (self, follows);
  return TRUE;
}

/* Shows a map as a whole, and anything else at its natural size. */
void
quo_canvas_fit (QuoCanvas *self)
{
  quo_viewport_keep_fitted (self);
  fit (self);
  quo_canvas_reveal_time (self);
}
