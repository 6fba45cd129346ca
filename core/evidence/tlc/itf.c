/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The Informal Trace Format of Apalache and Quint (Apalache, ADR-015). */

#include "evidence/tlc/tlc-private.h"

#include "base/gettext.h"
#include "json/members.h"

#include <string.h>

static QuoJson *convert (QuoInput *input, const QuoJson *json);

static QuoJson *
convert_items (QuoInput *input, const QuoJson *items) /* NOLINT(misc-no-recursion) */
{
  QuoJson *array = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (items); i++)
    quo_json_append (array, convert (input, quo_json_nth (items, i)));

  return array;
}

typedef struct
{
  GString *text;
  QuoJson *value;
} Element;

/* Shorter texts come first, which puts natural numbers in order. */
static int
compare_elements (gconstpointer a, gconstpointer b)
{
  const GString *x = ((const Element *) a)->text, *y = ((const Element *) b)->text;

  return x->len != y->len ? (x->len > y->len) - (x->len < y->len) : strcmp (x->str, y->str);
}

/* ITF lists elements in any order. They are sorted, so that equal sets compare equal. */
static QuoJson *
convert_set (QuoInput *input, const QuoJson *items) /* NOLINT(misc-no-recursion) */
{
  g_autoptr (GArray) elements = g_array_new (FALSE, FALSE, sizeof (Element));
  QuoJson *set = quo_tlc_new_set ();

  for (guint i = 0; i < quo_json_length (items); i++)
    {
      Element element = { g_string_new (NULL), convert (input, quo_json_nth (items, i)) };

      quo_tlc_append (element.text, element.value);
      g_array_append_val (elements, element);
    }
  g_array_sort (elements, compare_elements);
  for (guint i = 0; i < elements->len; i++)
    {
      quo_json_append (set, g_array_index (elements, Element, i).value);
      g_string_free (g_array_index (elements, Element, i).text, TRUE);
    }

  return set;
}

static QuoJson *
convert_map (QuoInput *input, const QuoJson *pairs) /* NOLINT(misc-no-recursion) */
{
  QuoJson *function = quo_json_new_object ();

  for (guint i = 0; i < quo_json_length (pairs); i++)
    {
      const QuoJson *pair = quo_json_nth (pairs, i);
      g_autoptr (QuoJson) key = NULL;

      if (quo_json_length (pair) != 2)
        {
          quo_input_fail (input, quo_json_place (pair), _ ("expected a key and a value"));
          break;
        }
      key = convert (input, quo_json_nth (pair, 0));
      quo_tlc_map (function, key, convert (input, quo_json_nth (pair, 1)));
    }

  return function;
}

/* Quint writes a variant without a payload as a tag with an empty tuple or record. */
static gboolean
is_bare_tag (const QuoJson *record)
{
  const QuoJson *value = quo_json_get (record, "value");

  return quo_json_length (record) == 2 && quo_json_get (record, "tag") != NULL && value != NULL
         && quo_json_kind (value) >= QUO_JSON_ARRAY && quo_json_length (value) == 0
         && !quo_tlc_is_set (value);
}

static QuoJson *
convert (QuoInput *input, const QuoJson *json) /* NOLINT(misc-no-recursion) */
{
  const char *number = quo_json_text (quo_json_get (json, "#bigint"));
  g_autoptr (QuoJson) record = NULL;
  gint64 small;

  if (quo_json_kind (json) == QUO_JSON_ARRAY)
    return convert_items (input, json);
  if (quo_json_kind (json) != QUO_JSON_OBJECT)
    return quo_json_ref (json);
  if (number != NULL)
    return g_ascii_string_to_signed (number, 10, G_MININT64, G_MAXINT64, &small, NULL)
             ? quo_json_new_int (small)
             : quo_json_new_string (number);
  if (quo_json_get (json, "#unserializable") != NULL)
    return quo_json_ref (quo_json_get (json, "#unserializable"));
  if (quo_json_get (json, "#tup") != NULL)
    return convert_items (input, quo_json_get (json, "#tup"));
  if (quo_json_get (json, "#set") != NULL)
    return convert_set (input, quo_json_get (json, "#set"));
  if (quo_json_get (json, "#map") != NULL)
    return convert_map (input, quo_json_get (json, "#map"));
  record = quo_json_new_object ();
  for (guint i = 0; i < quo_json_length (json); i++)
    quo_json_add (record, quo_json_key (json, i), convert (input, quo_json_nth (json, i)));

  return quo_json_ref (is_bare_tag (record) ? quo_json_get (record, "tag") : record);
}

/* With --mbt, Quint records the action and its nondeterministic choices as variables. */
static QuoJson *
read_action (QuoInput *input, const QuoJson *state)
{
  const char *name = quo_json_text (quo_json_get (state, "mbt::actionTaken"));
  const QuoJson *picks = quo_json_get (state, "mbt::nondetPicks");
  QuoJson *action;
  QuoJson *context;

  if (name == NULL)
    return NULL;
  action = quo_json_new_object ();
  context = quo_json_new_object ();
  for (guint i = 0; i < quo_json_length (picks) && quo_json_kind (picks) == QUO_JSON_OBJECT; i++)
    {
      const QuoJson *pick = quo_json_nth (picks, i);

      if (g_strcmp0 (quo_json_text (quo_json_get (pick, "tag")), "Some") == 0
          && quo_json_get (pick, "value") != NULL)
        quo_json_add (context, quo_json_key (picks, i),
                      convert (input, quo_json_get (pick, "value")));
    }
  quo_json_add_text (action, "name", name);
  quo_json_add (action, "context", context);

  return action;
}

static gboolean
on_state (const char *key, gpointer user_data)
{
  QuoTlcReader *self = user_data;
  g_autoptr (QuoJson) json = quo_input_value (self->input);
  g_autoptr (QuoJson) variables = quo_json_new_object ();
  g_autoptr (QuoJson) action = NULL;

  if (json == NULL)
    return FALSE;
  if (quo_json_kind (json) != QUO_JSON_OBJECT)
    return quo_input_fail (self->input, quo_json_place (json), _ ("expected “%c”"), '{');
  for (guint i = 0; i < quo_json_length (json); i++)
    if (quo_json_key (json, i)[0] != '#' && !g_str_has_prefix (quo_json_key (json, i), "mbt::"))
      quo_json_add (variables, quo_json_key (json, i),
                    convert (self->input, quo_json_nth (json, i)));
  quo_json_set_place (variables, quo_json_place (json));
  quo_json_set_span (variables, quo_json_span (json));
  action = read_action (self->input, json);

  return self->input->error == NULL
         && quo_tlc_add_state (self, self->n_states + 1, self->n_states, variables, action);
}

/* Reads a member of the outermost object, or passes over it. States are numbered from 0. */
gboolean
quo_itf_read_member (const char *key, gpointer reader)
{
  QuoTlcReader *self = reader;
  g_autoptr (QuoJson) value = NULL;

  if (g_str_equal (key, "states"))
    {
      self->first = 0;
      self->sieve.evidence->is_itf = TRUE;
      self->is_example = self->failure == NULL;
      return quo_input_each (self->input, "[]", on_state, self);
    }
  value = quo_input_value (self->input);
  if (value != NULL && g_str_equal (key, "loop") && quo_json_kind (value) != QUO_JSON_NULL
      && (!quo_json_int (value, &self->loops_to) || self->loops_to < 0
          || self->loops_to > G_MAXINT32))
    return quo_input_fail (self->input, quo_json_place (value),
                           _ ("expected an integer from 0 to %s"), "2147483647");
  if (g_str_equal (key, "#meta") && self->failure == NULL
      && g_strcmp0 (quo_json_text (quo_json_get (value, "status")), "violation") == 0)
    {
      self->failure = g_strdup (_ ("A property is violated"));
      self->is_example = FALSE;
    }

  return value != NULL;
}
