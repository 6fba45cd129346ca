/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lanes and cards keep their layout during a preview, and then move to that of the new run. They do
 * the same when a run is played on. */

#include "canvas/viewport/viewport.h"
#include "diagram/views/network/pin.h"

#define THAW_US 200000.0
/* Any value above 0 releases the order of the lanes. */
#define THAW_MIN 1e-6

/* The transition from a frozen layout to the run's own. */
typedef struct
{
  gint64 start;  /* frame time, µs; 0 before it begins */
  QuoPoint from; /* scroll positions */
  QuoPoint to;
  QuoTime anchor; /* keeps its position in the view; -1 for none */
} Thaw;

typedef struct
{
  QuoLaneMap *frozen; /* owns that of the view */
  gpointer seating;   /* of the graph's cards when the preview began, or NULL */
  Thaw thaw;
  QuoSteadyLayout steady; /* of the latest drag; owns its map */
  QuoScenario *steadied;  /* the result of that drag, or NULL */
} Freeze;

/* The canvas is unfrozen when it loses its document. */
static void
clear (gpointer part)
{
  Freeze *freeze = part;

  g_clear_pointer (&freeze->steady.map, quo_lane_map_free);
  g_clear_pointer (&freeze->steadied, quo_scenario_unref);
}

QUO_DEFINE_PRIVATE_PART (Freeze, get_freeze, NULL, clear)

/* Returns the layout of the drag, which the gesture may adapt, or NULL. */
QuoLaneMap *
quo_freeze_map (QuoCanvas *self)
{
  return get_freeze (self)->frozen;
}

gpointer
quo_freeze_seating (QuoCanvas *self)
{
  return get_freeze (self)->seating;
}

void
quo_freeze_set_anchor (QuoCanvas *self, QuoTime time)
{
  get_freeze (self)->thaw.anchor = time;
}

/* The diagram of @scenario keeps @layout. Takes its map. */
void
quo_freeze_set_steady (QuoCanvas *self, QuoScenario *scenario, QuoSteadyLayout layout)
{
  clear (get_freeze (self));
  get_freeze (self)->steadied = quo_scenario_ref (scenario);
  get_freeze (self)->steady = layout;
}

void
quo_freeze_forget_steady (QuoCanvas *self)
{
  g_clear_pointer (&get_freeze (self)->steady.map, quo_lane_map_free);
}

gboolean
quo_freeze_is_steady (QuoCanvas *self, QuoScenario *scenario)
{
  return get_freeze (self)->steadied == scenario;
}

/* Gives a new @diagram the positions that it has to keep. */
void
quo_freeze_apply (QuoCanvas *self, QuoDiagram *diagram)
{
  if (get_freeze (self)->seating != NULL && quo_document_is_previewing (quo_canvas_document (self)))
    quo_network_reuse_seating (diagram, get_freeze (self)->seating);
  quo_diagram_steady (diagram, &get_freeze (self)->steady);
}

void
quo_canvas_unfreeze (QuoCanvas *self)
{
  get_freeze (self)->thaw = (Thaw){ .anchor = -1 };
  g_clear_pointer (&get_freeze (self)->frozen, quo_lane_map_free);
  g_clear_pointer (&get_freeze (self)->seating, g_free);
  quo_canvas_edit_view (self)->interaction.frozen = NULL;
  quo_canvas_edit_view (self)->interaction.thaw = 0;
  quo_canvas_invalidate (self);
}

void
quo_freeze_end_thaw (QuoCanvas *self)
{
  if (get_freeze (self)->thaw.start != 0)
    quo_canvas_unfreeze (self);
}

void
quo_freeze_tick (QuoCanvas *self, gint64 frame_us)
{
  Thaw thaw = get_freeze (self)->thaw;

  if (thaw.start == 0)
    return;

  double rest = 1 - (double) (frame_us - thaw.start) / THAW_US;
  double part = rest > 0 ? MAX (1 - rest * rest, THAW_MIN) : 1;

  quo_canvas_edit_view (self)->interaction.thaw = part;
  if (rest <= 0)
    quo_canvas_unfreeze (self);
  else
    quo_canvas_call (self, request_tick);
  quo_canvas_invalidate (self);
  quo_canvas_scroll_to (self, thaw.from.x + part * (thaw.to.x - thaw.from.x),
                        thaw.from.y + part * (thaw.to.y - thaw.from.y));
}

/* Starts the transition, once the view has the diagram of the applied edit. */
void
quo_canvas_thaw (QuoCanvas *self)
{
  Freeze *freeze = get_freeze (self);
  QuoView *view = quo_canvas_edit_view (self);
  Thaw *thaw = &freeze->thaw;

  if (freeze->frozen == NULL || quo_canvas_peek_diagram (self) == NULL || thaw->start != 0
      || quo_document_is_previewing (quo_canvas_document (self))
      || quo_document_is_running (quo_canvas_document (self)))
    return;
  view->interaction.frozen = NULL;

  g_autoptr (QuoLaneMap) own = quo_diagram_map_lanes (quo_canvas_peek_diagram (self), view);

  if (own == NULL)
    {
      quo_canvas_unfreeze (self);
      return;
    }

  double shift = thaw->anchor < 0 ? 0
                                  : quo_lane_map_place (own, thaw->anchor, 0)
                                      - quo_lane_map_place (freeze->frozen, thaw->anchor, 0);

  thaw->from = (QuoPoint){ (float) view->viewport.x, (float) view->viewport.y };
  quo_canvas_scroll_to (self, view->viewport.x + (own->is_sideways ? shift : 0),
                        view->viewport.y + (own->is_sideways ? 0 : shift));
  thaw->to = (QuoPoint){ (float) view->viewport.x, (float) view->viewport.y };
  if (!quo_canvas_is (self, QUO_CANVAS_ANIMATES) || !quo_canvas_is (self, QUO_CANVAS_IS_SHOWN))
    {
      quo_canvas_unfreeze (self);
      return;
    }
  view->interaction.frozen = freeze->frozen;
  view->interaction.thaw = THAW_MIN;
  thaw->start = g_get_monotonic_time ();
  quo_canvas_call (self, request_tick);
  quo_canvas_scroll_to (self, thaw->from.x, thaw->from.y);
}

/* To be called before the run is replaced by a longer or a shorter one. Its marks then keep their
 * distances, the playhead keeps its place, and whatever else differs moves there gradually. */
void
quo_freeze_for_extension (QuoCanvas *self)
{
  QuoDiagram *diagram = quo_canvas_peek_diagram (self);
  QuoView *view = quo_canvas_edit_view (self);

  if (diagram == NULL || view->viewport.width <= 0)
    return;

  QuoLaneMap *map = quo_diagram_map_lanes (diagram, view);

  quo_canvas_unfreeze (self);
  if (map == NULL)
    return;
  view->viewport.stretch = map->stretch;
  view->interaction.frozen = get_freeze (self)->frozen = map;
  view->interaction.thaw = THAW_MIN;
  get_freeze (self)->thaw.anchor = map->dragged_to = view->interaction.time;
}

/* Scrolls gradually to the time shown, unless the view is already under way. */
void
quo_freeze_glide_to_time (QuoCanvas *self)
{
  const QuoViewport *viewport = &quo_canvas_view (self)->viewport;
  Thaw *thaw = &get_freeze (self)->thaw;
  QuoView wanted;

  if (thaw->start != 0 || get_freeze (self)->frozen != NULL
      || !quo_viewport_find_following (self, &wanted))
    return;
  if (wanted.viewport.x == viewport->x && wanted.viewport.y == viewport->y)
    return;
  *thaw = (Thaw){ g_get_monotonic_time (),
                  { (float) viewport->x, (float) viewport->y },
                  { (float) wanted.viewport.x, (float) wanted.viewport.y },
                  -1 };
  quo_canvas_call (self, request_tick);
}

/* A diagram may keep the layout in which a mark was released, until the next edit of another kind. */
static void
keep_layout (QuoCanvas *self)
{
  clear (get_freeze (self));
  if (get_freeze (self)->frozen != NULL && quo_canvas_diagram_class (self)->steady != NULL
      && get_freeze (self)->thaw.anchor >= 0)
    quo_freeze_set_steady (self, quo_canvas_scenario (self),
                           (QuoSteadyLayout){
                             quo_lane_map_transform (get_freeze (self)->frozen, 1, 0, 0),
                             get_freeze (self)->thaw.anchor, quo_canvas_view (self)->viewport.width,
                             quo_canvas_view (self)->viewport.zoom });
}

/* Called when a preview begins or ends. */
void
quo_canvas_follow_preview (QuoCanvas *self)
{
  QuoDiagram *diagram = quo_canvas_peek_diagram (self);
  gboolean begins = quo_document_is_previewing (quo_canvas_document (self));
  QuoLaneMap *map = begins && diagram != NULL && quo_canvas_view (self)->viewport.width > 0
                      ? quo_diagram_map_lanes (diagram, quo_canvas_view (self))
                      : NULL;

  /* An applied edit keeps the layout until it has been simulated. */
  if (quo_document_is_running (quo_canvas_document (self)))
    {
      keep_layout (self);
      quo_canvas_edit_view (self)->interaction.thaw = THAW_MIN;
      return;
    }
  quo_canvas_unfreeze (self);
  quo_canvas_edit_view (self)->interaction.frozen = get_freeze (self)->frozen = map;
  if (begins && diagram != NULL && quo_canvas_diagram_class (self)->drag != NULL)
    get_freeze (self)->seating = quo_network_copy_seating (diagram);
  quo_canvas_scroll_by (self, 0, 0);
}
