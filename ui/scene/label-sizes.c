/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scene/label-sizes.h"

#include "scene/scene-private.h"

#include <math.h>

/* Sizes are stored in these parts of a pixel. */
#define STEPS_PER_PX 4

static gboolean
is_visible (QuoScene *scene, guint index)
{
  QuoBox all = { 0, 0, (float) scene->width, (float) scene->height };
  QuoBox box = quo_scene_get_bounds (scene, index);

  return box.width > 0 && box.height > 0 && quo_boxes_overlap (&box, &all);
}

/**
 * quo_label_sizes_new:
 * @scale: by which @scene is painted
 * @is_wanted: (nullable): selects the texts by their id
 *
 * A text is split into words, because it may wrap differently in another layout. A number without
 * an id is left out, because an axis chooses its ticks by its length.
 *
 * Returns: (transfer full): the smallest size of each visible word
 */
GHashTable *
quo_label_sizes_new (QuoScene *scene, double scale, QuoLabelFilter *is_wanted)
{
  GHashTable *sizes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < scene->items->len; i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);
      const char *text = quo_scene_string (scene, item->text);
      gboolean is_tick = item->id == 0 && g_ascii_isdigit (*text);

      if (*text == '\0' || is_tick || (is_wanted != NULL && !is_wanted (item->id))
          || !is_visible (scene, i))
        continue;

      double px = item->size > 0 ? item->size : quo_metrics_get_size (scene->metrics, item->font);
      int size = (int) round (px * scale * STEPS_PER_PX);
      g_auto (GStrv) words = g_strsplit_set (text, " \n", -1);

      for (guint k = 0; words[k] != NULL; k++)
        {
          int known = GPOINTER_TO_INT (g_hash_table_lookup (sizes, words[k]));

          if (*words[k] != '\0' && (known == 0 || size < known))
            g_hash_table_insert (sizes, g_strdup (words[k]), GINT_TO_POINTER (size));
        }
    }
  return sizes;
}

/* Returns whether @self has every word of @other, at least as large. */
gboolean
quo_label_sizes_cover (GHashTable *self, GHashTable *other)
{
  GHashTableIter iter;
  gpointer word = NULL, size = NULL;

  g_hash_table_iter_init (&iter, other);
  while (g_hash_table_iter_next (&iter, &word, &size))
    if (GPOINTER_TO_INT (g_hash_table_lookup (self, word)) < GPOINTER_TO_INT (size))
      return FALSE;
  return TRUE;
}
