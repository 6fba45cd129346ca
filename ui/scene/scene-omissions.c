/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a layout had no room for. */

#include "scene/finish.h"
#include "scene/scene-private.h"

/**
 * quo_scene_add_omission:
 * @text: a translated clause, such as "3 message labels do not fit"
 */
void
quo_scene_add_omission (QuoScene *self, const char *text)
{
  g_return_if_fail (self != NULL && text != NULL);

  if (g_strv_contains (quo_scene_get_omissions (self), text))
    return;
  if (self->omissions == NULL)
    {
      self->omissions = g_ptr_array_new_with_free_func (g_free);
      g_ptr_array_add (self->omissions, NULL);
    }
  g_ptr_array_insert (self->omissions, (int) self->omissions->len - 1, g_strdup (text));
}

/**
 * quo_scene_get_omissions:
 *
 * Returns: (transfer none) (array zero-terminated=1): each omission once, in the order added
 */
const char *const *
quo_scene_get_omissions (QuoScene *self)
{
  static const char *const none[] = { NULL };

  return self->omissions != NULL ? (const char *const *) self->omissions->pdata : none;
}

/* Adds the omission of a whole part of a view, such as a chart, rather than of a detail in one. */
void
quo_scene_omit_part (QuoScene *self, const char *text)
{
  quo_scene_add_omission (self, text);
  self->n_omitted_parts++;
}

guint
quo_scene_get_n_omitted_parts (QuoScene *self)
{
  return self->n_omitted_parts;
}

/**
 * quo_scene_set_tally:
 * @text: (nullable): a sentence that counts what the scene leaves out on purpose
 */
void
quo_scene_set_tally (QuoScene *self, const char *text)
{
  g_free (self->tally);
  self->tally = g_strdup (text);
}

/**
 * quo_scene_get_tally:
 *
 * Returns: (transfer none) (nullable): the text of quo_scene_set_tally()
 */
const char *
quo_scene_get_tally (QuoScene *self)
{
  return self->tally;
}
