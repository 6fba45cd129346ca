/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "history/formats/terms.h"

#include "json/print.h"

#include <string.h>

/* Every number of this many digits is below QUO_TERM_SMALL. */
#define N_SMALL_DIGITS 9

void
quo_terms_init (QuoTerms *self)
{
  *self = (QuoTerms){ .atoms = quo_names_new () };
  self->cells = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->scratch = g_string_sized_new (N_SMALL_DIGITS + 2);
  quo_terms_add_atom (self, QUO_TERM_IS_NIL, "", 0);
}

void
quo_terms_clear (QuoTerms *self)
{
  g_clear_pointer (&self->atoms, quo_names_unref);
  g_clear_pointer (&self->cells, g_array_unref);
  if (self->scratch != NULL)
    g_string_free (g_steal_pointer (&self->scratch), TRUE);
}

static QuoTerm
parse_small (const char *text, gsize length)
{
  guint32 number = 0;

  if (length == 0 || length > N_SMALL_DIGITS || (text[0] == '0' && length > 1))
    return QUO_TERM_ABSENT;
  for (gsize i = 0; i < length; i++)
    {
      if (text[i] < '0' || text[i] > '9')
        return QUO_TERM_ABSENT;
      number = number * 10 + (guint32) (text[i] - '0');
    }

  return QUO_TERM_SMALL | number;
}

static QuoTerm
intern (QuoTerms *self, QuoTermKind kind, const char *text, gsize length)
{
  g_string_set_size (self->scratch, length + 1);
  self->scratch->str[0] = (char) kind;
  memcpy (self->scratch->str + 1, text, length);

  return quo_names_intern (self->atoms, self->scratch->str);
}

/* Every event repeats a few short words, such as "read", so these are cached. */
QuoTerm
quo_terms_add_atom (QuoTerms *self, QuoTermKind kind, const char *text, gsize length)
{
  QuoTerm small = kind == QUO_TERM_IS_NUMBER ? parse_small (text, length) : QUO_TERM_ABSENT;
  guint64 packed = kind;
  guint slot;

  if (small != QUO_TERM_ABSENT)
    return small;
  if (length >= sizeof packed)
    return intern (self, kind, text, length);
  for (gsize i = 0; i < length; i++)
    packed = packed << 8 | (guchar) text[i];
  slot = (guint) (packed * G_GUINT64_CONSTANT (0x9E3779B97F4A7C15) >> (64 - QUO_TERMS_RECENT_BITS));
  if (self->recent[slot].packed != packed)
    {
      self->recent[slot].term = intern (self, kind, text, length);
      self->recent[slot].packed = packed;
    }

  return self->recent[slot].term;
}

/* Adds a name, such as that of a process, for which 3 and "3" are the same. */
QuoTerm
quo_terms_add_word (QuoTerms *self, const char *word)
{
  gsize length = strlen (word);
  QuoTerm small = parse_small (word, length);

  return small != QUO_TERM_ABSENT ? small
                                  : quo_terms_add_atom (self, QUO_TERM_IS_STRING, word, length);
}

QuoTerm
quo_terms_add_collection (QuoTerms *self, QuoTermKind kind, const QuoTerm *items, guint n)
{
  guint start = self->cells->len;
  guint32 *cells;

  g_array_set_size (self->cells, start + 2 + n);
  cells = &g_array_index (self->cells, guint32, start);
  cells[0] = kind;
  cells[1] = n;
  for (guint i = 0; i < n; i++)
    cells[2 + i] = items[i];

  return QUO_TERM_COLLECTION | start;
}

QuoTermKind
quo_term_kind (const QuoTerms *self, QuoTerm term)
{
  if (term >= QUO_TERM_COLLECTION)
    return g_array_index (self->cells, guint32, term - QUO_TERM_COLLECTION);
  if (term >= QUO_TERM_SMALL)
    return QUO_TERM_IS_NUMBER;

  return quo_term_is_nil (term) ? QUO_TERM_IS_NIL
                                : (QuoTermKind) quo_names_get (self->atoms, term)[0];
}

/* Returns the text of an atom, or "". That of a small number lasts until @self is used again. */
const char *
quo_term_text (QuoTerms *self, QuoTerm term)
{
  guint32 number = term - QUO_TERM_SMALL;
  char *digits;

  if (term >= QUO_TERM_COLLECTION || quo_term_is_nil (term))
    return "";
  if (term < QUO_TERM_SMALL)
    return quo_names_get (self->atoms, term) + 1;

  digits = g_string_set_size (self->scratch, N_SMALL_DIGITS + 1)->str + N_SMALL_DIGITS + 1;
  do
    *--digits = (char) ('0' + number % 10);
  while ((number /= 10) > 0);

  return digits;
}

/* Like quo_term_text(), without the colon that JSON files keep in front of a keyword. */
const char *
quo_term_word (QuoTerms *self, QuoTerm term)
{
  const char *text = quo_term_text (self, term);

  return text + (text[0] == ':');
}

QuoTerm
quo_term_get (QuoTerms *self, QuoTerm map, const char *key)
{
  guint n = quo_term_kind (self, map) == QUO_TERM_IS_MAP ? quo_term_length (self, map) : 0;

  for (guint i = 0; i < n; i += 2)
    if (g_str_equal (quo_term_word (self, quo_term_nth (self, map, i)), key))
      return quo_term_nth (self, map, i + 1);

  return QUO_TERM_ABSENT;
}

gboolean
quo_term_int (QuoTerms *self, QuoTerm term, gint64 *ret_number)
{
  g_autoptr (QuoJson) json = NULL;

  if (quo_term_kind (self, term) != QUO_TERM_IS_NUMBER)
    return FALSE;
  json = quo_json_new_number (quo_term_text (self, term));

  return quo_json_int (json, ret_number);
}

static void
add_members (QuoTerms *self, QuoTerm map, const QuoJsonPlace **places, QuoJson *object)
{
  for (guint i = 0; i < quo_term_length (self, map); i += 2)
    {
      g_autoptr (QuoJson) key = quo_term_to_json (self, quo_term_nth (self, map, i), places);
      g_autofree char *printed
        = quo_json_kind (key) != QUO_JSON_STRING ? quo_json_to_line (key) : NULL;

      /* Quotes would be escaped again at each level of keys within keys. */
      if (printed != NULL)
        g_strdelimit (printed, "\"\\", '\'');
      quo_json_append_member (object, printed != NULL ? printed : quo_json_text (key),
                              quo_json_place (key),
                              quo_term_to_json (self, quo_term_nth (self, map, i + 1), places));
    }
}

/* @places: (inout) (nullable): of @term and all terms in it, in the order of the text */
QuoJson *
quo_term_to_json (QuoTerms *self, QuoTerm term, const QuoJsonPlace **places)
{
  QuoJsonPlace place = places != NULL ? *(*places)++ : (QuoJsonPlace){ 0 };
  QuoTermKind kind = quo_term_kind (self, term);
  QuoJson *json;

  if (kind == QUO_TERM_IS_NIL)
    json = quo_json_new_null ();
  else if (kind == QUO_TERM_IS_BOOL)
    json = quo_json_new_bool (quo_term_text (self, term)[0] == 't');
  else if (kind == QUO_TERM_IS_NUMBER)
    json = quo_json_new_number (quo_term_text (self, term));
  else if (kind == QUO_TERM_IS_STRING)
    json = quo_json_new_string (quo_term_text (self, term));
  else if (kind == QUO_TERM_IS_MAP)
    {
      json = quo_json_new_object ();
      add_members (self, term, places, json);
    }
  else
    {
      json = quo_json_new_array ();
      for (guint i = 0; i < quo_term_length (self, term); i++)
        quo_json_append (json, quo_term_to_json (self, quo_term_nth (self, term, i), places));
    }
  quo_json_set_place (json, place);
  if (kind == QUO_TERM_IS_SET)
    {
      QuoJson *elements = json;

      json = quo_json_new_object ();
      quo_json_set_place (json, place);
      quo_json_append_member (json, QUO_EDN_SET, place, elements);
    }

  return json;
}
