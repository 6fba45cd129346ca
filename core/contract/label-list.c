/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/label-list.h"

#include "base/each.h"
#include "base/error.h"
#include "base/gettext.h"
#include "base/shorten.h"
#include "contract/parts.h"
#include "contract/result.h"

#include <string.h>

/* No more than these are ever written. */
#define ITEMS_MAX 16

void
quo_label_list_clear (QuoLabelList *self)
{
  g_clear_pointer (&self->items, g_ptr_array_unref);
  self->n = 0;
}

/* Returns whether the next item must be formatted. Otherwise it is enough to count it. */
gboolean
quo_label_list_wants (const QuoLabelList *self)
{
  return self->n < ITEMS_MAX;
}

/* @item: (transfer full) (nullable): NULL only if the list does not want it */
void
quo_label_list_take (QuoLabelList *self, char *item)
{
  if (self->items == NULL)
    self->items = g_ptr_array_new_with_free_func (g_free);
  if (quo_label_list_wants (self))
    g_ptr_array_add (self->items, item);
  else
    g_free (item);
  self->n++;
}

static char *
describe_part (const QuoPart *part)
{
  g_autofree char *key = quo_shorten_text (part->key, QUO_SHOWN_VALUE);
  g_autofree char *value = quo_shorten_value (part->is_write ? part->value : "", QUO_SHOWN_VALUE);

  if (part->is_append)
    /* Translators: a value, then a key. */
    return g_strdup_printf (_ ("append %s to %s"), value, key);
  if (part->is_write)
    return g_strdup_printf (_ ("write %s = %s"), key, *value != '\0' ? value : _ ("nothing"));
  return g_strdup_printf (_ ("read %s"), key);
}

/* Adds the reads of "x=1, y=∅". Returns FALSE, and adds nothing, for any other text. */
static gboolean
add_results (QuoLabelList *self, const char *text)
{
  QuoLabelList found = { 0 };

  for (const char *at = text; at != NULL;)
    {
      gsize length = strcspn (at, "=, ");
      g_autofree char *key = g_strndup (at, length);

      if (length == 0 || at[length] != '=')
        {
          quo_label_list_clear (&found);
          return FALSE;
        }
      at += length + 1;

      gboolean is_absent = g_str_has_prefix (at, QUO_PARTS_NOTHING);
      g_autofree char *value = quo_result_take (&at, ", ");
      g_autofree char *item
        = g_strdup_printf ("%s = %s", key,
                           is_absent && g_str_equal (value, QUO_PARTS_NOTHING) ? _ ("nothing")
                                                                               : value);

      quo_label_list_take (&found, quo_shorten_value (item, QUO_SHOWN_VALUE));
    }
  *self = found;
  return TRUE;
}

/* Fills an empty list with the parts or the results of a transaction (contract/parts.h). Any other
 * @text is a single item. */
void
quo_label_list_add_text (QuoLabelList *self, const char *text)
{
  g_autoptr (GPtrArray) parts = quo_parts_parse_lists (text);

  if (parts != NULL)
    {
      quo_each_pointer (const QuoPart, part, parts)
        quo_label_list_take (self, describe_part (part));
    }
  else if (*text != '\0' && !add_results (self, text))
    quo_label_list_take (self, quo_shorten_value (text, QUO_SHOWN_VALUE));
}

/* Adds "x = 1" and "y = 2" for the lists "x, y" and "1, 2". */
void
quo_label_list_add_pairs (QuoLabelList *self, const char *keys, const char *values)
{
  g_auto (GStrv) each_key = quo_result_split (keys, ", ");
  g_auto (GStrv) each_value = quo_result_split (values, ", ");
  guint n = g_strv_length (each_key);
  gboolean is_list = n > 1 && n == g_strv_length (each_value);

  for (guint i = 0; i < (is_list ? n : 1); i++)
    {
      g_autofree char *pair
        = g_strconcat (is_list ? each_key[i] : keys, " = ", is_list ? each_value[i] : values, NULL);

      quo_label_list_take (self, quo_shorten_value (pair, QUO_SHOWN_VALUE));
    }
}

/* Returns the length of a heading such as "cart: " that two items share, or 0. */
static gsize
measure_shared_heading (const char *before, const char *item)
{
  const char *colon = strstr (item, ": ");
  gsize length = colon != NULL ? (gsize) (colon - item) + 2 : 0;

  return strncmp (before, item, length) == 0 ? length : 0;
}

static char *
add_count (const char *items, guint n_more)
{
  /* Translators: the first items of a list, as in “x = 2 and 3 more”. */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s and %u more", "%s and %u more", n_more),
                          items, n_more);
}

/* Writes as many items as fit in @room characters, and at least one. Returns whether that is
 * all. */
gboolean
quo_label_list_write (const QuoLabelList *self, glong room, GString *out)
{
  g_autoptr (GString) joined = g_string_new (NULL);
  g_autofree char *best = NULL;
  guint n_written = 0;

  for (guint i = 0; i < MIN (self->n, ITEMS_MAX); i++)
    {
      const char *item = self->items->pdata[i];
      guint n_more = self->n - i - 1;

      if (i > 0)
        item += measure_shared_heading (self->items->pdata[i - 1], item);
      g_string_append_printf (joined, "%s%s", i > 0 ? ", " : "", item);

      char *text = n_more > 0 ? add_count (joined->str, n_more) : g_strdup (joined->str);

      if (i == 0 || g_utf8_strlen (text, -1) <= room)
        {
          g_free (best);
          best = text;
          n_written = i + 1;
        }
      else
        g_free (text);
    }
  if (best != NULL)
    g_string_append (out, best);
  return n_written == self->n;
}

/* Returns: (transfer full): the list in the room of one value of a label or a sentence */
char *
quo_label_list_text (const QuoLabelList *self)
{
  GString *text = g_string_new (NULL);

  quo_label_list_write (self, QUO_SHOWN_VALUE, text);
  return g_string_free (text, FALSE);
}
