/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "scene-check.h"

#include "scene/quad.h"

#include <string.h>

/* A text's box includes its line spacing, so boxes may overlap this much, px. */
#define TOLERANCE 2.0f

/* An export is a strip if it exceeds both limits. */
#define STRIP_LENGTH 2400.0
#define STRIP_RATIO  4.0

/* Small text, which has 11 px in a scene, keeps at least 8 px in an export. */
#define SCALE_MIN (8.0 / 11.0)

void
shot_fail (const Shot *shot, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_test_message ("%s: %s", shot->name, text);
  g_test_fail ();
}

static gboolean
is_visible_text (QuoScene *scene, guint index)
{
  if (quo_scene_get_primitive (scene, index) != QUO_PRIMITIVE_TEXT)
    return FALSE;

  QuoBox all = { 0, 0, (float) quo_scene_get_width (scene), (float) quo_scene_get_height (scene) };
  QuoBox box = quo_scene_get_bounds (scene, index);

  return box.width > 0 && box.height > 0 && quo_boxes_overlap (&box, &all);
}

gboolean
shot_has_text (const Shot *shot, const char *part)
{
  for (guint i = 0; i < quo_scene_get_n_items (shot->scene); i++)
    if (strstr (quo_scene_get_text (shot->scene, i), part) != NULL
        && is_visible_text (shot->scene, i))
      return TRUE;
  return FALSE;
}

void
shot_require_text (const Shot *shot, const char *part)
{
  if (!shot_has_text (shot, part))
    shot_fail (shot, "no label has “%s”", part);
}

typedef struct
{
  guint index;
  QuoBox box;
} Text;

static int
compare_tops (gconstpointer a, gconstpointer b)
{
  const Text *one = a, *other = b;

  return (one->box.y > other->box.y) - (one->box.y < other->box.y);
}

void
shot_check_overlaps (const Shot *shot)
{
  g_autoptr (GArray) texts = g_array_new (FALSE, FALSE, sizeof (Text));
  QuoScene *scene = shot->scene;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (is_visible_text (scene, i))
      g_array_append_vals (texts, &(Text){ i, quo_scene_get_bounds (scene, i) }, 1);
  g_array_sort (texts, compare_tops);
  for (guint i = 0; i < texts->len; i++)
    for (guint j = i + 1; j < texts->len; j++)
      {
        const Text *a = &g_array_index (texts, Text, i), *b = &g_array_index (texts, Text, j);

        if (b->box.y >= a->box.y + a->box.height)
          break;
        if (!quo_boxes_overlap (&a->box, &b->box))
          continue;

        QuoQuad one = quo_scene_get_text_quad (scene, a->index);
        QuoQuad other = quo_scene_get_text_quad (scene, b->index);

        if (quo_quads_overlap (&one, &other, TOLERANCE))
          shot_fail (shot, "“%s” overlaps “%s” at %.0f,%.0f", quo_scene_get_text (scene, a->index),
                     quo_scene_get_text (scene, b->index), b->box.x, b->box.y);
      }
}

void
shot_check_clipping (const Shot *shot)
{
  QuoScene *scene = shot->scene;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      if (!is_visible_text (scene, i))
        continue;

      QuoQuad quad = quo_scene_get_text_quad (scene, i);
      QuoBox whole = quo_quad_bounds (&quad), box = quo_scene_get_bounds (scene, i);
      double width = MIN (box.x + box.width, quo_scene_get_width (scene)) - MAX (box.x, 0);
      double height = MIN (box.y + box.height, quo_scene_get_height (scene)) - MAX (box.y, 0);

      if ((!shot->scrolls_x && width < whole.width - TOLERANCE)
          || (!shot->scrolls_y && height < whole.height - TOLERANCE))
        shot_fail (shot, "“%s” is clipped at %.0f,%.0f", quo_scene_get_text (scene, i), whole.x,
                   whole.y);
    }
}

void
shot_check_proportions (const Shot *shot)
{
  double scale = quo_scene_get_scale (shot->scene);
  double width = scale * quo_scene_get_width (shot->scene);
  double height = scale * quo_scene_get_height (shot->scene);

  if (MAX (width, height) > MAX (STRIP_LENGTH, STRIP_RATIO * MIN (width, height)))
    shot_fail (shot, "the image is a strip of %.0f × %.0f px", width, height);
  if (scale < SCALE_MIN)
    shot_fail (shot, "the text is scaled to %.0f %%", 100 * scale);
}
