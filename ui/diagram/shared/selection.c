/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/selection.h"

/* Calls @light for the thing under the pointer, the thing to compare with, and the
 * selected thing. What it draws goes into the overlay. */
void
quo_selection_draw (const QuoView *view,
                    QuoScene      *scene,
                    QuoLightFunc   light,
                    gpointer       frame)
{
  quo_scene_set_layer (scene, QUO_LAYER_OVERLAY);
  if (view->hovered != 0 && view->hovered != view->selected)
    light (frame, view->hovered, QUO_STYLE_ACCENT);
  if (view->selected_second != 0)
    light (frame, view->selected_second, QUO_STYLE_FUTURE);
  if (view->selected != 0)
    light (frame, view->selected, QUO_STYLE_SELECTION);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
}

/* Calls @light for each emphasized participant that is not selected anyway. */
void
quo_selection_emphasize (const QuoView *view,
                         QuoScene      *scene,
                         QuoLightFunc   light,
                         gpointer       frame)
{
  quo_scene_set_layer (scene, QUO_LAYER_OVERLAY);
  for (guint i = 0; view->emphasized != NULL && i < view->emphasized->len; i++)
    {
      guint64 id = quo_thing_id (QUO_THING_PARTICIPANT, g_array_index (view->emphasized, guint, i));

      if (id != view->selected)
        light (frame, id, QUO_STYLE_SELECTION);
    }
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
}

/* Returns the selected participant, or else the first emphasized one, or G_MAXUINT64. */
guint64
quo_selection_participant (const QuoView *view)
{
  if (quo_thing_kind (view->selected) == QUO_THING_PARTICIPANT)
    return quo_thing_index (view->selected);
  return view->emphasized != NULL && view->emphasized->len > 0
           ? g_array_index (view->emphasized, guint, 0) : G_MAXUINT64;
}
