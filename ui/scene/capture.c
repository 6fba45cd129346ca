/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scene/capture.h"

#include "scene/finish.h"
#include "scene/metrics-private.h"
#include "scene/scene-private.h"

/**
 * quo_scene_mark_controls:
 * @first: the index of an item
 *
 * Marks the items from @first to the latest as buttons or usage hints, which a capture omits.
 */
void
quo_scene_mark_controls (QuoScene *self, guint first)
{
  g_return_if_fail (self != NULL);

  for (guint i = first; i < self->items->len; i++)
    quo_scene_item (self, i)->is_control = TRUE;
}

/**
 * quo_scene_capture:
 *
 * Returns: (transfer full): a copy without the controls. It has the same font but its own metrics,
 *   so another thread may change and paint it.
 */
QuoScene *
quo_scene_capture (QuoScene *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_autoptr (QuoMetrics) metrics = quo_metrics_new (quo_metrics_get_family (self->metrics));
  QuoScene *copy = quo_scene_new (metrics);
  guint n = 0;

  quo_scene_set_size (copy, self->width, self->height);
  quo_scene_set_title (copy, quo_scene_get_title (self));
  g_string_assign (copy->words, self->words->str);
  quo_scene_append (copy, self, 0, 0);
  for (guint i = 0; i < copy->items->len; i++)
    if (!quo_scene_item (copy, i)->is_control)
      *quo_scene_item (copy, n++) = *quo_scene_item (copy, i);
  g_array_set_size (copy->items, n);
  return copy;
}
