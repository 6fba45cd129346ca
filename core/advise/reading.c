/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the readers of strategies and of the table of databases share. */

#include "advise/reading-private.h"

#include "advise/databases.h"
#include "base/error.h"
#include "base/gettext.h"

#include <string.h>

G_DEFINE_QUARK (quo-advise-error-quark, quo_advise_error)

static void
set_error (const QuoReading *self,
           QuoJsonPlace      place,
           const char       *pointer,
           const char       *message)
{
  g_autoptr (GString) text = g_string_new (self->name);
  g_autofree char *shown = quo_shorten_text (pointer, QUO_JSON_POINTER_SHOWN);

  if (place.line > 0)
    g_string_append_printf (text, ":%u:%u", place.line, place.column);
  if (shown[0] != 0)
    g_string_append_printf (text, ": %s", shown);
  g_string_append_printf (text, ": %s", message);
  g_set_error_literal (self->error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
                       text->str);
}

/* Sets the error at the place of @value, and returns FALSE. */
gboolean
quo_reading_fail (const QuoReading *self,
                  const QuoJson    *value,
                  const char       *format,
                  ...)
{
  g_autofree char *pointer = quo_json_pointer (self->root, value);
  g_autofree char *message = NULL;
  va_list args;

  va_start (args, format);
  message = g_strdup_vprintf (format, args);
  va_end (args);
  set_error (self, quo_json_place (value), pointer, message);

  return FALSE;
}

/* Sets the error unless @value is of this kind. */
gboolean
quo_reading_kind (const QuoReading *self,
                  const QuoJson    *value,
                  QuoJsonKind       kind)
{
  static const char * const expected[] = {
    [QUO_JSON_NULL] = N_("null"),
    [QUO_JSON_BOOL] = N_("true or false"),
    [QUO_JSON_NUMBER] = N_("a number"),
    [QUO_JSON_STRING] = N_("a string"),
    [QUO_JSON_ARRAY] = N_("a list"),
    [QUO_JSON_OBJECT] = N_("an object"),
  };
  g_autofree char *found = NULL;

  if (quo_json_kind (value) == kind)
    return TRUE;
  found = quo_json_found (value);

  return quo_reading_fail (self, value, _("expected %s, found %s"),
                           _(expected[kind]), found);
}

static const char *
hint_name (const char         *name,
           const char * const *words,
           char              **ret_hint)
{
  const char *nearest = quo_nearest_name (name, (const char **) words);
  g_autofree char *all = g_strjoinv (", ", (char **) words);

  *ret_hint = nearest != NULL ? g_strdup_printf (_("did you mean “%s”?"), nearest)
                              : g_strdup_printf (_("expected one of %s"), all);

  return *ret_hint;
}

static gboolean
fail_key (const QuoReading *self,
          const QuoJson    *object,
          guint             nth,
          const QuoFileKey *keys,
          guint             n_keys)
{
  const char *key = quo_json_key (object, nth);
  g_autofree const char **names = g_new0 (const char *, n_keys + 1);
  g_autofree char *start = quo_json_pointer (self->root, object);
  g_autoptr (GString) pointer = g_string_new (start);
  g_autofree char *quoted = quo_quote_value (key);
  g_autofree char *message = NULL;
  g_autofree char *hint = NULL;

  for (guint i = 0; i < n_keys; i++)
    names[i] = keys[i].name;
  hint_name (key, names, &hint);
  message = g_strdup_printf (_("unknown key %s: %s"), quoted, hint);
  quo_json_pointer_append (pointer, key);
  set_error (self, quo_json_key_place (object, nth), pointer->str, message);

  return FALSE;
}

/* Checks that @value is an object with these keys, and that each has its kind. */
gboolean
quo_reading_object (const QuoReading *self,
                    const QuoJson    *value,
                    const QuoFileKey *keys,
                    guint             n_keys)
{
  if (!quo_reading_kind (self, value, QUO_JSON_OBJECT))
    return FALSE;

  for (guint i = 0; i < quo_json_length (value); i++)
    {
      const char *key = quo_json_key (value, i);
      guint k = 0;

      while (k < n_keys && strcmp (keys[k].name, key) != 0)
        k++;
      if (k == n_keys)
        return fail_key (self, value, i, keys, n_keys);
      if (!quo_reading_kind (self, quo_json_nth (value, i), keys[k].kind))
        return FALSE;
    }
  for (guint k = 0; k < n_keys; k++)
    if (keys[k].is_required && quo_json_get (value, keys[k].name) == NULL)
      return quo_reading_fail (self, value, _("the key “%s” is missing"),
                               keys[k].name);

  return TRUE;
}

/* Returns the index of @value in @words, or -1 with the error set. @what is as in "a
 * level". */
int
quo_reading_word (const QuoReading   *self,
                  const QuoJson      *value,
                  const char         *what,
                  const char * const *words)
{
  const char *text;
  g_autofree char *quoted = NULL;
  g_autofree char *hint = NULL;

  if (!quo_reading_kind (self, value, QUO_JSON_STRING))
    return -1;

  text = quo_json_text (value);
  for (int i = 0; words[i] != NULL; i++)
    if (strcmp (words[i], text) == 0)
      return i;

  quoted = quo_quote_value (text);
  hint_name (text, words, &hint);
  quo_reading_fail (self, value, _("%s is not %s: %s"), quoted, what, hint);

  return -1;
}

/* Checks that @value lists at least one text, and no empty one. */
gboolean
quo_reading_texts (const QuoReading *self,
                   const QuoJson    *value)
{
  if (!quo_reading_kind (self, value, QUO_JSON_ARRAY))
    return FALSE;
  if (quo_json_length (value) == 0)
    return quo_reading_fail (self, value, _("expected a non-empty list"));

  for (guint i = 0; i < quo_json_length (value); i++)
    {
      const QuoJson *item = quo_json_nth (value, i);

      if (!quo_reading_kind (self, item, QUO_JSON_STRING))
        return FALSE;
      if (quo_json_text (item)[0] == 0)
        return quo_reading_fail (self, item, _("expected a non-empty string"));
    }

  return TRUE;
}
