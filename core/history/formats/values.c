/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Checkers compare values by identity, so equal values must have one text and different values
 * different texts. The text of a number, boolean, list, set or map is its canonical JSON. A string
 * is its own text, unless the file also has another value with that text, as in 1 and "1".
 */

#include "history/formats/values.h"

#include "history/formats/edn.h"
#include "history/formats/invisible.h"
#include "history/history-private.h"
#include "json/print.h"

#include <string.h>

/* A number that needs more padding zeros keeps an exponent. */
#define N_ZEROS_MAX 30

enum
{
  TYPE_STRING = 1,
  TYPE_OTHER = 2
};

/* Writes digits × 10^exponent. */
static void
print_decimal (GString *digits, gint64 exponent, GString *out)
{
  if (exponent > N_ZEROS_MAX || exponent < -N_ZEROS_MAX - (gint64) digits->len)
    g_string_append_printf (digits, "e%" G_GINT64_FORMAT, exponent);
  else if (exponent < 0)
    {
      while ((gint64) digits->len <= -exponent)
        g_string_prepend_c (digits, '0');
      g_string_insert_c (digits, (gssize) digits->len + (gssize) exponent, '.');
    }
  else
    for (gint64 i = 0; i < exponent; i++)
      g_string_append_c (digits, '0');
  g_string_append (out, digits->str);
}

/* Works on the digits, because a double would merge large integers. */
static void
print_number (const char *spelling, GString *out)
{
  g_autoptr (GString) digits = g_string_new (NULL);
  const char *at = spelling + (spelling[0] == '-');
  gboolean is_fraction = FALSE;
  gint64 exponent = 0;
  gint64 power = 0;

  for (; g_ascii_isdigit (*at) || (*at == '.' && !is_fraction); at++)
    {
      exponent -= is_fraction;
      if (*at == '.')
        is_fraction = TRUE;
      else if (*at != '0' || digits->len > 0)
        g_string_append_c (digits, *at);
    }
  /* The EDN scanner also takes words such as 10.0.0.1 for numbers. */
  if (*at != '\0'
      && (g_ascii_tolower (*at) != 'e'
          || !g_ascii_string_to_signed (at + 1, 10, G_MININT32, G_MAXINT32, &power, NULL)))
    {
      g_string_append (out, spelling);
      return;
    }
  if (digits->len == 0)
    {
      g_string_append_c (out, '0');
      return;
    }
  for (; digits->str[digits->len - 1] == '0'; exponent++)
    g_string_truncate (digits, digits->len - 1);
  if (spelling[0] == '-')
    g_string_append_c (out, '-');
  print_decimal (digits, exponent + power, out);
}

/* Returns the array of the elements of a list or set, or NULL for any other value. */
const QuoJson *
quo_value_elements (const QuoJson *json)
{
  if (json != NULL && quo_json_kind (json) == QUO_JSON_OBJECT && quo_json_length (json) == 1)
    json = quo_json_get (json, QUO_EDN_SET);

  return json != NULL && quo_json_kind (json) == QUO_JSON_ARRAY ? json : NULL;
}

static int
compare_texts (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *) a, *(const char *const *) b);
}

static void print_canonical (const QuoJson *json, gboolean is_set, GString *out);

static void
print_members (const QuoJson *json, gboolean is_set, GString *out)
{
  g_autoptr (GPtrArray) members = g_ptr_array_new_with_free_func (g_free);
  gboolean is_map = quo_json_kind (json) == QUO_JSON_OBJECT;

  for (guint i = 0; i < quo_json_length (json); i++)
    {
      GString *member = g_string_new (NULL);

      if (is_map)
        {
          quo_json_print_string (member, quo_json_key (json, i));
          g_string_append_c (member, ':');
        }
      print_canonical (quo_json_nth (json, i), is_map && quo_value_elements (json) != NULL, member);
      g_ptr_array_add (members, g_string_free (member, FALSE));
    }
  if (is_map || is_set)
    g_ptr_array_sort (members, compare_texts);
  g_string_append (out, is_map ? "{" : "[");
  for (guint i = 0; i < members->len; i++)
    {
      g_string_append (out, i > 0 ? "," : "");
      g_string_append (out, members->pdata[i]);
    }
  g_string_append (out, is_map ? "}" : "]");
}

static gboolean
is_composite (const QuoJson *json)
{
  return quo_json_kind (json) == QUO_JSON_ARRAY || quo_json_kind (json) == QUO_JSON_OBJECT;
}

static void
print_canonical (const QuoJson *json, gboolean is_set, GString *out)
{
  if (is_composite (json))
    print_members (json, is_set, out);
  else if (quo_json_kind (json) == QUO_JSON_NUMBER)
    print_number (quo_json_text (json), out);
  else
    quo_json_print (out, json);
}

static QuoValue
intern_canonical (QuoHistory *history, const QuoJson *json)
{
  const char *number = quo_json_kind (json) == QUO_JSON_NUMBER ? quo_json_text (json) : NULL;
  gsize n_digits = number != NULL ? strspn (number, G_CSET_DIGITS) : 0;
  g_autoptr (GString) text = NULL;

  /* Most values are small integers, which are canonical already. */
  if (n_digits > 0 && n_digits < N_ZEROS_MAX && number[n_digits] == '\0'
      && (number[0] != '0' || n_digits == 1))
    return quo_names_intern (history->names, number);
  text = g_string_new (NULL);
  print_canonical (json, FALSE, text);

  return quo_names_intern (history->names, text->str);
}

gboolean
quo_value_is_empty_string (const QuoJson *json)
{
  return json != NULL && quo_json_kind (json) == QUO_JSON_STRING && quo_json_text (json)[0] == '\0';
}

/* Converts an element of a set, list or queue, which may be the empty string. */
static QuoValue
element_from_json (QuoValueTable *table, const QuoJson *json)
{
  gboolean is_literal;
  gboolean is_plain;
  QuoValue value;
  guint8 *types;

  if (json == NULL || quo_json_kind (json) == QUO_JSON_NULL)
    return QUO_VALUE_NONE;

  is_literal = table->quotes_strings || is_composite (json) || quo_value_is_empty_string (json);
  is_plain = !is_literal && quo_json_kind (json) == QUO_JSON_STRING;
  value = is_plain ? quo_names_intern (table->history->names, quo_json_text (json))
                   : intern_canonical (table->history, json);
  if (value >= table->types->len)
    g_array_set_size (table->types, 2 * value + 1);
  types = &g_array_index (table->types, guint8, value);
  *types |= is_plain ? TYPE_STRING : TYPE_OTHER;
  table->has_collision |= *types == (TYPE_STRING | TYPE_OTHER);
  if (is_literal)
    {
      if (*table->literals == NULL)
        *table->literals = g_hash_table_new (NULL, NULL);
      g_hash_table_add (*table->literals, GUINT_TO_POINTER (value));
    }

  return value;
}

/* Converts a key or the value of a register. The empty string is an absent value. */
QuoValue
quo_value_from_json (QuoValueTable *table, const QuoJson *json)
{
  return quo_value_is_empty_string (json) ? QUO_VALUE_NONE : element_from_json (table, json);
}

/* Converts the initial state of an object. */
QuoValue
quo_state_from_json (QuoValueTable *table, QuoObject object, const QuoJson *json)
{
  const QuoJson *elements = object != QUO_OBJECT_REGISTER ? quo_value_elements (json) : NULL;
  g_autofree QuoValue *values = NULL;

  /* Checkers compute with these, so they are never quoted. */
  if (quo_data_type_is_scalar (quo_data_types[object]) && json != NULL
      && quo_json_kind (json) == QUO_JSON_STRING)
    return quo_names_intern (table->history->names, quo_json_text (json));
  if (elements == NULL)
    return quo_value_from_json (table, json);

  values = g_new (QuoValue, quo_json_length (elements) + 1);
  for (guint i = 0; i < quo_json_length (elements); i++)
    values[i] = element_from_json (table, quo_json_nth (elements, i));

  return quo_history_add_list (table->history, values, quo_json_length (elements));
}

QuoValue
quo_element_from_term (QuoValueTable *table, QuoTerm term)
{
  guint slot = term % QUO_TERM_CACHE_SIZE;
  g_autoptr (QuoJson) json = NULL;

  if (quo_term_is_nil (term))
    return QUO_VALUE_NONE;
  if (table->cache->terms[slot] == term)
    return table->cache->values[slot];
  json = quo_term_to_json (table->terms, term, NULL);
  table->cache->terms[slot] = term;
  table->cache->values[slot] = element_from_json (table, json);

  return table->cache->values[slot];
}

QuoValue
quo_value_from_term (QuoValueTable *table, QuoTerm term)
{
  return term < QUO_TERM_SMALL && quo_term_text (table->terms, term)[0] == '\0'
           ? QUO_VALUE_NONE
           : quo_element_from_term (table, term);
}

/* Converts the state of an object, or the operand of a counter or text. */
QuoValue
quo_state_from_term (QuoValueTable *table, QuoObject object, QuoTerm term)
{
  guint n = quo_term_length (table->terms, term);
  g_autofree QuoValue *values = NULL;

  if (quo_data_type_is_scalar (quo_data_types[object])
      && quo_term_kind (table->terms, term) == QUO_TERM_IS_STRING)
    return quo_names_intern (table->history->names, quo_term_text (table->terms, term));
  if (object == QUO_OBJECT_REGISTER || !quo_term_has_elements (table->terms, term))
    return quo_value_from_term (table, term);

  values = g_new (QuoValue, n + 1);
  for (guint i = 0; i < n; i++)
    values[i] = quo_element_from_term (table, quo_term_nth (table->terms, term, i));

  return quo_history_add_list (table->history, values, n);
}

/* Returns the array of the EDN or JSON values in @text, or NULL if it is malformed. */
QuoJson *
quo_values_parse (const char *text)
{
  g_autoptr (QuoJson) values = quo_json_new_array ();
  g_auto (QuoTerms) terms = { 0 };
  g_auto (QuoScanner) scanner = { 0 };
  g_autoptr (GString) visible = g_string_new (text);

  quo_invisible_remove (visible, visible->len);
  quo_terms_init (&terms);
  quo_scanner_init (&scanner, "", &terms);
  quo_scanner_feed (&scanner, visible->str, visible->len);
  while (quo_scanner_peek (&scanner) != 0)
    quo_json_append (values, quo_term_to_json (&terms, quo_scanner_read (&scanner), NULL));

  return scanner.error == NULL ? g_steal_pointer (&values) : NULL;
}

/* Whether the file uses @text only for a value that is not a string. */
static gboolean
is_other_type (QuoHistory *history, const char *text)
{
  const GArray *types = history->value_types;
  QuoValue value = quo_history_lookup (history, text);

  return types != NULL && value < types->len && g_array_index (types, guint8, value) == TYPE_OTHER;
}

/* Converts a value that a user supplies after the history has been read. */
QuoValue
quo_value_from_user (QuoHistory *history, const QuoJson *json)
{
  g_autoptr (GString) canonical = g_string_new (NULL);
  QuoValue value;

  if (quo_json_kind (json) == QUO_JSON_NULL)
    return QUO_VALUE_NONE;
  if (quo_json_kind (json) == QUO_JSON_STRING && !quo_value_is_empty_string (json)
      && !history->quotes_strings && !is_other_type (history, quo_json_text (json)))
    return quo_history_intern (history, quo_json_text (json));

  print_canonical (json, FALSE, canonical);
  value = quo_history_intern (history, canonical->str);
  if (history->quotes_strings)
    g_hash_table_add (history->value_literals, GUINT_TO_POINTER (value));

  return value;
}

/* Finds the value that a user means by @text, which may be a bare string or EDN or JSON. */
QuoValue
quo_value_from_text (QuoHistory *history, const char *text)
{
  g_autoptr (QuoJson) forms = quo_values_parse (text);
  g_autoptr (QuoJson) bare = quo_json_new_string (text);
  const QuoJson *json = quo_json_length (forms) == 1 ? quo_json_nth (forms, 0) : bare;
  QuoValue value = quo_history_lookup (history, text);

  if ((value != QUO_VALUE_NONE && !history->quotes_strings) || quo_value_is_empty_string (json))
    return value;
  /* EDN would drop the end of a bare string such as a;b. */
  if (quo_json_kind (json) == QUO_JSON_STRING && strchr (":\"\\#", text[0]) == NULL)
    json = bare;

  return quo_value_from_user (history, json);
}

static void
print_atom (QuoHistory *history, GHashTable *literals, QuoValue value, GString *out)
{
  if (value == QUO_VALUE_NONE || value == QUO_VALUE_UNKNOWN)
    g_string_append (out, "null");
  else if (literals != NULL && g_hash_table_contains (literals, GUINT_TO_POINTER (value)))
    g_string_append (out, quo_history_text (history, value));
  else
    quo_json_print_string (out, quo_history_text (history, value));
}

void
quo_key_print (QuoHistory *history, QuoValue key, GString *out)
{
  print_atom (history, history->key_literals, key, out);
}

void
quo_value_print (QuoHistory *history, QuoValue value, GString *out)
{
  const QuoValue *elements;
  guint32 n;

  if (value == QUO_VALUE_UNKNOWN || (value & QUO_VALUE_LIST) == 0)
    {
      print_atom (history, history->value_literals, value, out);
      return;
    }
  elements = quo_history_list (history, value, &n);
  g_string_append_c (out, '[');
  for (guint32 i = 0; i < n; i++)
    print_atom (history, history->value_literals, elements[i],
                g_string_append (out, i > 0 ? "," : ""));
  g_string_append_c (out, ']');
}
