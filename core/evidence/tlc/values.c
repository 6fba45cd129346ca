/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Values of TLA+ as TLC writes them in JSON. */

#include "evidence/tlc/tlc-private.h"

#include <string.h>

/* A set is an array with a span that no text has. TLC's JSON cannot express one. */
#define SET_MARK G_MAXUINT

QuoJson *
quo_tlc_new_set (void)
{
  QuoJson *set = quo_json_new_array ();

  quo_json_set_span (set, (QuoJsonSpan) { SET_MARK, SET_MARK });

  return set;
}

gboolean
quo_tlc_is_set (const QuoJson *value)
{
  return value != NULL && quo_json_span (value).start == SET_MARK;
}

/* Extends a function, whose keys are texts. Takes @value. */
void
quo_tlc_map (QuoJson       *function,
             const QuoJson *key,
             QuoJson       *value)
{
  g_autofree char *text = quo_tlc_identity (key);

  quo_json_append_member (function, text, QUO_NOWHERE, value);
}

/* Functions of 1 .. n are arrays. @buffer has 16 bytes. */
const char *
quo_tlc_key (const QuoJson *function,
             guint          nth,
             char          *buffer)
{
  if (quo_json_kind (function) == QUO_JSON_OBJECT)
    return quo_json_key (function, nth);
  g_snprintf (buffer, 16, "%u", nth + 1);

  return buffer;
}

const QuoJson *
quo_tlc_apply (const QuoJson *function,
               const char    *key)
{
  guint64 n;

  if (key == NULL || quo_json_length (function) == 0)
    return NULL;
  if (quo_json_kind (function) == QUO_JSON_OBJECT)
    return quo_json_get (function, key);

  return g_ascii_string_to_unsigned (key, 10, 1, quo_json_length (function), &n, NULL)
         ? quo_json_nth (function, (guint) n - 1) : NULL;
}

/* Returns: (nullable): an argument of the action that led to a state */
const QuoJson *
quo_tlc_argument (const QuoTlcState *state,
                  guint              nth)
{
  const QuoJson *context = quo_json_get (state->action, "context");
  const QuoJson *parameters = quo_json_get (state->action, "parameters");

  if (parameters == NULL)
    return nth < quo_json_length (context) ? quo_json_nth (context, nth) : NULL;

  return nth < quo_json_length (parameters)
         ? quo_tlc_apply (context, quo_json_text (quo_json_nth (parameters, nth))) : NULL;
}

/* Shorter texts come first, which puts natural numbers in order. */
static int
compare_items (gconstpointer a,
               gconstpointer b)
{
  const char *x = *(char * const *) a, *y = *(char * const *) b;

  return strlen (x) == strlen (y) ? strcmp (x, y) : strlen (x) < strlen (y) ? -1 : 1;
}

static int
compare_members (gconstpointer a,
                 gconstpointer b)
{
  return strcmp (*(char * const *) a, *(char * const *) b);
}

typedef enum { AS_WRITTEN, SORTED, SORTED_AND_QUOTED } Style;

/* Sets and sequences look alike in TLC's JSON, so there both get angle brackets. */
static char *
format (const QuoJson *value,
        Style          style)
{
  gboolean is_object = quo_json_kind (value) == QUO_JSON_OBJECT;
  const char *text = quo_json_text (value);
  g_autoptr (GPtrArray) items = NULL;
  g_autofree char *joined = NULL;

  if (quo_json_kind (value) == QUO_JSON_BOOL)
    return g_strdup (quo_json_truth (value) ? "TRUE" : "FALSE");
  if (style == SORTED_AND_QUOTED && quo_json_kind (value) == QUO_JSON_STRING)
    return g_shell_quote (text);
  if (text != NULL)
    return g_strdup (*text != '\0' ? text : "\"\"");
  items = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; i < quo_json_length (value); i++)
    {
      g_autofree char *item = format (quo_json_nth (value, i), style);

      g_ptr_array_add (items, is_object ? g_strconcat (quo_json_key (value, i), " ↦ ", item, NULL)
                                        : g_steal_pointer (&item));
    }
  if (style != AS_WRITTEN && (is_object || quo_tlc_is_set (value)))
    g_ptr_array_sort (items, is_object ? compare_members : compare_items);
  g_ptr_array_add (items, NULL);
  joined = g_strjoinv (", ", (char **) items->pdata);

  return g_strdup_printf (is_object ? "[%s]" : quo_tlc_is_set (value) ? "{%s}" : "⟨%s⟩", joined);
}

void
quo_tlc_append (GString       *out,
                const QuoJson *value)
{
  g_autofree char *text = format (value, AS_WRITTEN);

  g_string_append (out, text);
}

/* Returns: (transfer full): @value as a text that does not depend on the order in which the file
 *   lists the elements of sets, records and functions */
char *
quo_tlc_identity (const QuoJson *value)
{
  return format (value, SORTED);
}

/* Sets, records and functions are unordered at any depth. */
gboolean
quo_tlc_equal (const QuoJson *one,
               const QuoJson *other)
{
  g_autofree char *one_text = NULL;
  g_autofree char *other_text = NULL;

  if (quo_json_equal (one, other))
    return TRUE;
  one_text = format (one, SORTED_AND_QUOTED);
  other_text = format (other, SORTED_AND_QUOTED);

  return g_str_equal (one_text, other_text);
}
