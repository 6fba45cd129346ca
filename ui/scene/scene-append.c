/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Copies one scene into another. */

#include "scene/finish.h"
#include "scene/scene-private.h"

/* Numbers of strings, groups and clips start at 1, and 0 stands for none. */
static guint32
renumber (guint32 number, gsize offset)
{
  return number != 0 ? number + (guint32) offset : 0;
}

/**
 * quo_scene_append:
 * @part: is moved by (@x, @y), and then copied with its groups, clips and omissions
 */
void
quo_scene_append (QuoScene *self, QuoScene *part, double x, double y)
{
  g_return_if_fail (self != NULL && part != NULL && self != part);

  gsize strings = self->strings->len;
  guint groups = self->groups->len;

  quo_scene_shift (part, x, y);
  for (guint i = 0; i < part->items->len; i++)
    {
      QuoItem item = *quo_scene_item (part, i);

      item.first_point += self->points->len;
      item.text = renumber (item.text, strings);
      item.title = renumber (item.title, strings);
      item.group = renumber (item.group, groups);
      item.clip = renumber (item.clip, self->clips->len);
      g_array_append_val (self->items, item);
    }
  for (guint i = 1; i <= part->groups->len; i++)
    {
      QuoGroup group = *quo_scene_group (part, i);

      group.parent = renumber (group.parent, groups);
      group.title = renumber (group.title, strings);
      g_array_append_val (self->groups, group);
    }
  g_array_append_vals (self->points, part->points->data, part->points->len);
  g_array_append_vals (self->clips, part->clips->data, part->clips->len);
  g_string_append_len (self->strings, part->strings->str, (gssize) part->strings->len);
  for (const char *const *text = quo_scene_get_omissions (part); *text != NULL; text++)
    quo_scene_add_omission (self, *text);
  self->n_omitted_parts += part->n_omitted_parts;
}
