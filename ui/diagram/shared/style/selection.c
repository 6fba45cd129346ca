/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/style/selection.h"

/* Calls @light for the thing under the pointer, the thing to compare with, and the
 * selected thing. What it draws goes into the overlay. */
void
quo_selection_draw (const QuoView *view,
                    QuoScene      *scene,
                    QuoLightFunc   light,
                    gpointer       frame)
{
  quo_scene_set_layer (scene, QUO_LAYER_OVERLAY);
  if (view->interaction.hovered != 0 && view->interaction.hovered != view->interaction.selected)
    light (frame, view->interaction.hovered, QUO_STYLE_ACCENT);
  if (view->interaction.selected_second != 0)
    light (frame, view->interaction.selected_second, QUO_STYLE_FUTURE);
  if (view->interaction.selected != 0)
    light (frame, view->interaction.selected, QUO_STYLE_SELECTION);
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
  for (guint i = 0; view->interaction.emphasized != NULL && i < view->interaction.emphasized->len; i++)
    {
      guint64 id = quo_thing_id (QUO_THING_PARTICIPANT,
                                 g_array_index (view->interaction.emphasized, guint, i));

      if (id != view->interaction.selected)
        light (frame, id, QUO_STYLE_SELECTION);
    }
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
}

/* Returns the selected participant, or else the first emphasized one, or G_MAXUINT64. */
guint64
quo_selection_participant (const QuoView *view)
{
  if (quo_thing_kind (view->interaction.selected) == QUO_THING_PARTICIPANT)
    return quo_thing_index (view->interaction.selected);
  return view->interaction.emphasized != NULL && view->interaction.emphasized->len > 0
           ? g_array_index (view->interaction.emphasized, guint, 0) : G_MAXUINT64;
}
