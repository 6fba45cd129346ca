/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/parts.h"

#include <string.h>

static void
part_free (gpointer data)
{
  QuoPart *self = data;

  g_free (self->key);
  g_free (self->value);
  g_free (self);
}

static QuoPart *
parse_part (const char *text)
{
  g_auto (GStrv) words = g_strsplit (text, " ", -1);
  guint n = g_strv_length (words);
  gboolean is_append = n == 3 && strcmp (words[0], "append") == 0;
  gboolean is_write = is_append || (n == 3 && strcmp (words[0], "write") == 0);
  QuoPart *part;

  if ((!is_write && (n != 2 || strcmp (words[0], "read") != 0)) || words[1][0] == '\0'
      || (is_write && words[2][0] == '\0'))
    return NULL;

  part = g_new0 (QuoPart, 1);
  part->is_write = is_write;
  part->is_append = is_append;
  part->key = g_strdup (words[1]);
  part->value = is_write ? g_strdup (words[2]) : NULL;

  return part;
}

/**
 * quo_parts_parse_lists:
 * @text: what a transaction does: "read x, write y 1"
 *
 * Returns: (transfer full) (nullable) (element-type QuoPart): its parts, at least one;
 *   %NULL when @text is something else
 */
GPtrArray *
quo_parts_parse_lists (const char *text)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func (part_free);
  g_auto (GStrv) items = NULL;

  g_return_val_if_fail (text != NULL, NULL);

  items = g_strsplit (text, ",", QUO_PARTS_MAX + 2);
  for (guint i = 0; items[i] != NULL; i++)
    {
      QuoPart *part = parse_part (g_strstrip (items[i]));

      if (part == NULL)
        return NULL;
      g_ptr_array_add (parts, part);
    }

  return parts->len > 0 && parts->len <= QUO_PARTS_MAX ? g_steal_pointer (&parts) : NULL;
}

/**
 * quo_parts_parse:
 * @text: a transaction on registers
 *
 * Returns: (transfer full) (nullable): as quo_parts_parse_lists(), but %NULL if a part
 *   is "append x 1"
 */
GPtrArray *
quo_parts_parse (const char *text)
{
  g_autoptr (GPtrArray) parts = quo_parts_parse_lists (text);

  for (guint i = 0; parts != NULL && i < parts->len; i++)
    if (((QuoPart *) parts->pdata[i])->is_append)
      return NULL;

  return g_steal_pointer (&parts);
}

/**
 * quo_parts_add_answer:
 * @answer: (inout): what was read so far
 * @key: what is read next
 * @value: (nullable): what it holds; %NULL and "" are nothing
 */
void
quo_parts_add_answer (GString    *answer,
                      const char *key,
                      const char *value)
{
  g_string_append_printf (answer, "%s%s=%s", answer->len > 0 ? ", " : "", key,
                          value != NULL && value[0] != '\0' ? value : QUO_PARTS_NOTHING);
}

/**
 * quo_parts_take_answer:
 * @parts: (element-type QuoPart): what was asked for
 * @answer: what came back
 *
 * Gives each read what it returned, "" for nothing. When @answer does not have as many
 * values as there are reads, none is known.
 */
void
quo_parts_take_answer (GPtrArray  *parts,
                       const char *answer)
{
  g_auto (GStrv) items = g_strsplit (answer, ", ", -1);
  guint n_reads = 0;

  for (guint i = 0; i < parts->len; i++)
    n_reads += !((QuoPart *) parts->pdata[i])->is_write;
  if (n_reads != g_strv_length (items))
    return;

  n_reads = 0;
  for (guint i = 0; i < parts->len; i++)
    {
      QuoPart *part = parts->pdata[i];
      const char *value;

      if (part->is_write)
        continue;
      value = strchr (items[n_reads++], '=');
      if (value != NULL)
        part->value = g_strdup (strcmp (value + 1, QUO_PARTS_NOTHING) == 0 ? ""
                                                                          : value + 1);
    }
}
