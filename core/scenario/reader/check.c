/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks keys, types and ranges against the tables in the folder form. The other
 * readers check what depends on several values, such as the names of nodes. */

#include "base/error.h"
#include "base/gettext.h"
#include "base/time.h"
#include "scenario/form/form-private.h"
#include "scenario/reader/reader-private.h"
#include "scenario/reader/remedy.h"

#include <string.h>

static gboolean
fail_expected (QuoReader     *reader,
               const QuoForm *form,
               const QuoJson *value)
{
  g_autofree char *found = quo_json_found (value);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value,
                          _("expected %s, found %s"), _(form->expected), found);
}

static gboolean
fail_range (QuoReader     *reader,
            const QuoForm *form,
            const QuoJson *value)
{
  g_autofree char *found = quo_json_found (value);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, value,
                          _("expected %s, found %s"), _(form->expected), found);
}

/* Names the maximum of @form, unless its description does. */
static gboolean
fail_above (QuoReader     *reader,
            const QuoForm *form,
            const QuoJson *value)
{
  g_autofree char *found = quo_json_found (value);
  g_autofree char *max = NULL;

  if (form->kind == QUO_FORM_TIME)
    max = quo_time_format ((QuoTime) form->max);
  else if (form->kind == QUO_FORM_SIZE)
    max = quo_size_format ((guint64) form->max);
  else
    max = g_strdup_printf ("%.0f%s", form->max, form->kind == QUO_FORM_RATE        ? "/s"
                                                : form->kind == QUO_FORM_BANDWIDTH ? "B/s" : "");
  if (form->max < 1 || form->max >= 0x1p64 || strstr (form->expected, max) != NULL)
    return fail_range (reader, form, value);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, value,
                          _("expected %s, found %s; the maximum is %s"), _(form->expected), found,
                          max);
}

static gboolean
check_range (QuoReader     *reader,
             const QuoForm *form,
             const QuoJson *value,
             double         number)
{
  if (number > form->max)
    return fail_above (reader, form, value);

  return number >= form->min || fail_range (reader, form, value);
}

static gboolean
check_number (QuoReader     *reader,
              const QuoForm *form,
              const QuoJson *value)
{
  double number = quo_json_double (value);
  gint64 whole;
  guint64 natural;

  if (quo_json_kind (value) != QUO_JSON_NUMBER)
    return fail_expected (reader, form, value);
  if (form->kind == QUO_FORM_INT && number <= form->max && !quo_json_int (value, &whole)
      && !quo_json_uint (value, &natural))
    return fail_range (reader, form, value);

  return check_range (reader, form, value, number);
}

static gboolean
check_text_length (QuoReader     *reader,
                   const QuoForm *form,
                   const QuoJson *value)
{
  guint n = (guint) g_utf8_strlen (quo_json_text (value), -1);

  if (form->n_max == 0 || n <= form->n_max)
    return TRUE;

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_LIMIT, value,
                          _("expected %s with at most %u characters, found %u"),
                          _(form->expected), form->n_max, n);
}

static gboolean
check_string (QuoReader     *reader,
              const QuoForm *form,
              const QuoJson *value)
{
  if (quo_json_kind (value) != QUO_JSON_STRING)
    return fail_expected (reader, form, value);
  if (form->n_min > 0 && quo_json_text (value)[0] == 0)
    return fail_range (reader, form, value);

  return check_text_length (reader, form, value);
}

static gboolean
check_time (QuoReader     *reader,
            const QuoForm *form,
            const QuoJson *value)
{
  g_autoptr (GError) error = NULL;
  QuoTime time;

  if (quo_json_kind (value) == QUO_JSON_NUMBER)
    {
      g_autofree char *found = quo_json_found (value);

      return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value,
                              _("expected %s, found %s, which has no unit"),
                              _(form->expected), found);
    }
  if (quo_json_kind (value) != QUO_JSON_STRING)
    return fail_expected (reader, form, value);
  if (!quo_time_parse (quo_json_text (value), &time, &error))
    return quo_reader_fail (reader,
                            g_error_matches (error, QUO_BASE_ERROR,
                                             QUO_BASE_ERROR_SYNTAX)
                              ? QUO_SCENARIO_ERROR_TYPE
                              : QUO_SCENARIO_ERROR_RANGE,
                            value, "%s", error->message);

  return check_range (reader, form, value, (double) time);
}

static gboolean
check_rate (QuoReader     *reader,
            const QuoForm *form,
            const QuoJson *value)
{
  g_autoptr (GError) error = NULL;
  double rate;

  if (quo_json_kind (value) != QUO_JSON_STRING)
    return fail_expected (reader, form, value);
  if (!quo_rate_parse (quo_json_text (value), &rate, &error))
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value, "%s",
                            error->message);

  return check_range (reader, form, value, rate);
}

static gboolean
check_size (QuoReader     *reader,
            const QuoForm *form,
            const QuoJson *value)
{
  double size = quo_json_double (value);
  const char *text = quo_json_text (value);

  if (form->kind == QUO_FORM_SIZE && quo_json_kind (value) == QUO_JSON_NUMBER)
    return check_number (reader, form, value);
  if (quo_json_kind (value) != QUO_JSON_STRING)
    return fail_expected (reader, form, value);
  if (form->kind == QUO_FORM_SIZE ? !quo_size_parse (text, &size)
                                  : !quo_bandwidth_parse (text, &size))
    return fail_expected (reader, form, value);

  return check_range (reader, form, value, size);
}

static gboolean
check_enum (QuoReader     *reader,
            const QuoForm *form,
            const QuoJson *value)
{
  if (quo_json_kind (value) != QUO_JSON_STRING)
    return fail_expected (reader, form, value);
  if (quo_reader_enum (form->values, quo_json_text (value)) >= 0)
    return TRUE;

  g_autoptr (GPtrArray) known = g_ptr_array_new ();

  for (guint i = 0; form->values[i] != NULL; i++)
    g_ptr_array_add (known, (char *) form->values[i]);

  return quo_reader_fail_name (reader, value, quo_json_text (value),
                               /* Translators: completes “… is not …”, as in ““fast” is not a valid
                                * value here”. */
                               _("a valid value here"), known);
}

static gboolean
check_length (QuoReader     *reader,
              const QuoForm *form,
              const QuoJson *value)
{
  guint n = quo_json_length (value);

  if (n < form->n_min)
    return fail_range (reader, form, value);
  if (form->n_max > 0 && n > form->n_max)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_LIMIT, value,
                            _("expected %s with at most %u entries, found %u"),
                            _(form->expected), form->n_max, n);

  return TRUE;
}

static gboolean
check_items (QuoReader     *reader,
             const QuoForm *form,
             const QuoJson *value)
{
  QuoJsonKind kind = form->kind == QUO_FORM_ARRAY ? QUO_JSON_ARRAY : QUO_JSON_OBJECT;

  if (quo_json_kind (value) != kind)
    return fail_expected (reader, form, value);
  if (!check_length (reader, form, value))
    return FALSE;

  for (guint i = 0; i < quo_json_length (value); i++)
    if (!quo_reader_check (reader, form->item, quo_json_nth (value, i)))
      return FALSE;

  return TRUE;
}

static const QuoKey *
find_key (const QuoKey *keys,
          const char   *name)
{
  for (; keys->name != NULL; keys++)
    if (keys->name[0] == name[0] && strcmp (keys->name, name) == 0)
      return keys;

  return NULL;
}

static gboolean
check_presence (QuoReader    *reader,
                const QuoKey *keys,
                const QuoJson *object)
{
  const QuoKey *one = NULL;
  const QuoKey *found = NULL;
  g_autoptr (GString) names = g_string_new (NULL);

  for (const QuoKey *key = keys; key->name != NULL; key++)
    {
      if (key->presence == QUO_KEY_OPTIONAL)
        continue;

      const QuoJson *value = quo_json_get (object, key->name);

      if (key->presence == QUO_KEY_REQUIRED && value == NULL)
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING, object,
                                _("the key “%s” is missing: expected %s"),
                                key->name, _(key->form->expected));
      if (key->presence != QUO_KEY_ONE_OF
          && key->presence != QUO_KEY_AT_MOST_ONE)
        continue;
      if (found != NULL && value != NULL)
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, value,
                                _("“%s” cannot be combined with “%s”"), key->name,
                                found->name);
      if (value != NULL)
        found = key;
      if (key->presence == QUO_KEY_ONE_OF)
        {
          one = key;
          g_string_append_printf (names, "%s“%s”", names->len > 0 ? ", " : "",
                                  key->name);
        }
    }
  if (one != NULL && found == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING, object,
                            _("one of these keys is required: %s"), names->str);

  return TRUE;
}

static void
add_column_names (GPtrArray       *known,
                  const QuoColumn *columns)
{
  for (guint i = 0; columns != NULL && i < QUO_MAX_COLUMNS; i++)
    if (columns[i].type != QUO_TYPE_NONE)
      g_ptr_array_add (known, (char *) columns[i].id);
}

/* What a protocol adds to an action: a command's columns, durable fields. */
typedef struct
{
  const QuoColumn    *columns;
  const QuoFieldSpec *fields;
  const char * const *retired_fields;
} ExtraKeys;

static gboolean
is_extra_key (const ExtraKeys *extra,
              const char      *name)
{
  for (guint i = 0; extra->columns != NULL && i < QUO_MAX_COLUMNS; i++)
    if (extra->columns[i].type != QUO_TYPE_NONE
        && strcmp (extra->columns[i].id, name) == 0)
      return TRUE;

  for (guint i = 0; extra->fields != NULL && extra->fields[i].id != NULL; i++)
    if (extra->fields[i].storage == QUO_STORAGE_DURABLE
        && strcmp (extra->fields[i].id, name) == 0)
      return TRUE;

  return extra->retired_fields != NULL && g_strv_contains (extra->retired_fields, name);
}

static GPtrArray *
known_keys (const QuoKey    *keys,
            const ExtraKeys *extra)
{
  GPtrArray *known = g_ptr_array_new ();

  for (const QuoKey *key = keys; key->name != NULL; key++)
    g_ptr_array_add (known, (char *) key->name);
  add_column_names (known, extra->columns);
  for (guint i = 0; extra->fields != NULL && extra->fields[i].id != NULL; i++)
    if (extra->fields[i].storage == QUO_STORAGE_DURABLE)
      g_ptr_array_add (known, (char *) extra->fields[i].id);

  return known;
}

static gboolean may_be (const QuoForm *form,
                        QuoJsonKind    kind);

/* Whether @value is a list of the right kind of item, or otherwise the right kind of value. A
 * scalar of the wrong type fits, because a time may lack its unit. */
static gboolean
has_shape (const QuoForm *form,
           const QuoJson *value)
{
  QuoJsonKind kind = quo_json_kind (value);

  for (guint i = 0; form->kind == QUO_FORM_CHOICE; i++)
    if (form->choices[i] == NULL || has_shape (form->choices[i], value))
      return form->choices[i] != NULL;
  if (kind == QUO_JSON_ARRAY)
    return form->kind == QUO_FORM_ARRAY
           && (quo_json_length (value) == 0 || has_shape (form->item, quo_json_nth (value, 0)));
  if (kind != QUO_JSON_OBJECT)
    return form->has_shorthand
           || !(may_be (form, QUO_JSON_OBJECT) || may_be (form, QUO_JSON_ARRAY));

  /* A random fault has a rate, and a scripted action has none. */
  return may_be (form, kind) && (form != &quo_form_action || quo_json_get (value, "rate") == NULL);
}

/* Returns the key that the @nth one of @object stands for, among those that @object lacks and
 * that could have its value. */
static const char *
guess_key (const QuoKey  *keys,
           GPtrArray     *known,
           const QuoJson *object,
           guint          nth)
{
  g_autoptr (GPtrArray) rest = g_ptr_array_copy (known, NULL, NULL);
  const QuoJson *value = quo_json_nth (object, nth);
  const char *first = quo_reader_guess (quo_json_key (object, nth), rest);

  for (const char *guess = first; guess != NULL;
       guess = quo_reader_guess (quo_json_key (object, nth), rest))
    {
      const QuoKey *key = find_key (keys, guess);

      if (quo_json_get (object, guess) == NULL && (key == NULL || has_shape (key->form, value)))
        return guess;
      g_ptr_array_remove (rest, (char *) guess);
    }

  /* The value has a mistake of its own. */
  return first != NULL && quo_json_get (object, first) == NULL && quo_json_length (value) > 0
         ? first : NULL;
}

/* Finds @name among the keys one level down. Returns a hint if it is in exactly one place. */
static char *
find_inner_key (QuoReader    *reader,
                const QuoKey *keys,
                const char   *name)
{
  g_autofree char *hint = NULL;

  for (; keys->name != NULL; keys++)
    {
      g_autoptr (GPtrArray) inner = keys->form->kind == QUO_FORM_OPTIONS && reader->protocol != NULL
                                    ? QUO_TABLE_IDS (reader->protocol->declaration.options)
                                    : QUO_TABLE_IDS (keys->form->keys);
      gboolean is_workload = g_str_equal (name, "workload") && g_str_equal (keys->name, "clients");
      const char *guess = is_workload ? name : quo_reader_guess (name, inner);

      if (!is_workload
          && (guess == NULL || !g_strv_contains ((const char *[]) { "options", "network",
                                                                    "workload", NULL },
                                                 keys->name)))
        continue;
      if (hint != NULL)
        return NULL;
      /* Translators: appended to an error about an unknown key. */
      hint = g_strdup_printf (_(": did you mean “%s” inside “%s”?"), guess, keys->name);
    }

  return g_steal_pointer (&hint);
}

/* Returns where else the key @name is valid, followed by the @known keys. */
static char *
hint_other_place (QuoReader  *reader,
                  const char *name,
                  gboolean    is_action,
                  GPtrArray  *known)
{
  g_autofree char *place = is_action ? quo_remedy_other_actions (name) : NULL;
  g_autofree char *list = quo_reader_hint (reader, NULL, known);

  if (place == NULL)
    place = quo_remedy_other_places (reader->protocol != NULL ? &reader->protocol->declaration
                                                              : NULL, name);

  return g_strconcat (place != NULL ? place : "", list, NULL);
}

static gboolean
fail_key (QuoReader       *reader,
          const QuoKey    *keys,
          const ExtraKeys *extra,
          const QuoJson   *object,
          guint            nth)
{
  g_autoptr (GPtrArray) known = known_keys (keys, extra);
  const char *guess = guess_key (keys, known, object, nth);
  const char *name = quo_json_key (object, nth);
  const QuoKey *tag = find_key (keys, "do");
  gboolean is_action = tag != NULL && tag->form->keywords == QUO_KEYWORDS_ACTION;
  g_autofree char *hint = NULL;

  if (is_action)
    hint = quo_remedy_for_action (&reader->protocol->declaration, object, name);
  if (hint == NULL)
    hint = guess != NULL ? quo_reader_hint (reader, guess, known)
                         : find_inner_key (reader, keys, name);
  if (hint == NULL)
    hint = hint_other_place (reader, name, is_action, known);

  /* Translators: completes “… is not …”, as in ““sead” is not a valid key here”. */
  return quo_reader_fail_key_as (reader, object, nth, _("a valid key here"), hint);
}

static gboolean
check_keys (QuoReader       *reader,
            const QuoKey    *keys,
            const ExtraKeys *extra,
            const QuoJson   *object)
{
  for (guint i = 0; i < quo_json_length (object); i++)
    {
      const char *name = quo_json_key (object, i);

      if (find_key (keys, name) == NULL && !is_extra_key (extra, name))
        return fail_key (reader, keys, extra, object, i);
    }
  if (!check_presence (reader, keys, object))
    return FALSE;

  for (guint i = 0; i < quo_json_length (object); i++)
    {
      const QuoKey *key = find_key (keys, quo_json_key (object, i));

      if (key != NULL
          && !quo_reader_check (reader, key->form, quo_json_nth (object, i)))
        return FALSE;
    }

  return TRUE;
}

static gboolean
fail_variant (QuoReader     *reader,
              const QuoForm *form,
              const QuoJson *object)
{
  g_autoptr (GPtrArray) known = g_ptr_array_new ();
  const QuoCommandSpec *commands = reader->protocol->declaration.commands;
  const QuoJson *tag;

  for (const QuoVariant *v = form->variants; v->name != NULL; v++)
    g_ptr_array_add (known, (char *) v->name);

  if (form->tag == NULL)
    {
      for (guint i = 0; i < quo_json_length (object); i++)
        if (quo_reader_guess (quo_json_key (object, i), known) != NULL)
          return quo_reader_fail_key (reader, object, i, _("a valid key here"), known);
      return fail_expected (reader, form, object);
    }

  for (guint i = 0; form->has_commands && commands != NULL
                    && commands[i].id != NULL; i++)
    g_ptr_array_add (known, (char *) commands[i].id);
  tag = quo_json_get (object, form->tag);
  for (guint i = 0; tag == NULL && i < quo_json_length (object); i++)
    {
      g_autoptr (GPtrArray) tags = g_ptr_array_new ();

      g_ptr_array_add (tags, (char *) form->tag);
      if (quo_reader_guess (quo_json_key (object, i), tags) != NULL)
        return quo_reader_fail_key (reader, object, i, _("a valid key here"), tags);
    }
  if (tag == NULL)
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_MISSING, object,
                            _("the key “%s” is missing: expected %s"),
                            form->tag, _(form->expected));
  if (quo_json_kind (tag) != QUO_JSON_STRING)
    return fail_expected (reader, &quo_form_name, tag);

  return quo_reader_fail_name (reader, tag, quo_json_text (tag),
                               form->has_commands ? _("an action") : _("a valid value here"),
                               known);
}

static gboolean
check_variant (QuoReader     *reader,
               const QuoForm *form,
               const QuoJson *value)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;
  ExtraKeys extra = { NULL, NULL };

  if (quo_json_kind (value) != QUO_JSON_OBJECT)
    return fail_expected (reader, form, value);

  const QuoVariant *variant = quo_form_variant (form, value);

  if (variant != NULL)
    {
      if (variant->has_fields)
        extra = (ExtraKeys) { NULL, declaration->fields, declaration->retired_fields };
      return check_keys (reader, variant->keys, &extra, value);
    }

  const char *id = form->has_commands
                     ? quo_json_get_text (value, form->tag)
                     : NULL;
  int command = id != NULL
                  ? quo_declaration_find_command (declaration, id)
                  : -1;

  if (command < 0)
    return fail_variant (reader, form, value);
  extra.columns = declaration->commands[command].fields;

  return check_keys (reader, quo_command_keys, &extra, value);
}

/* The alternatives differ in JSON's type, so the value itself says which was
 * meant, and the message can be about that one. */
static gboolean
may_be (const QuoForm *form,
        QuoJsonKind    kind)
{
  switch (form->kind)
    {
    case QUO_FORM_BOOL:
      return kind == QUO_JSON_BOOL;
    case QUO_FORM_INT:
    case QUO_FORM_NUMBER:
      return kind == QUO_JSON_NUMBER;
    case QUO_FORM_SIZE:
      return kind == QUO_JSON_NUMBER || kind == QUO_JSON_STRING;
    case QUO_FORM_STRING:
    case QUO_FORM_TIME:
    case QUO_FORM_RATE:
    case QUO_FORM_BANDWIDTH:
    case QUO_FORM_ENUM:
      return kind == QUO_JSON_STRING;
    case QUO_FORM_ARRAY:
      return kind == QUO_JSON_ARRAY;
    case QUO_FORM_SCALAR:
      return kind == QUO_JSON_STRING || kind == QUO_JSON_NUMBER
             || kind == QUO_JSON_BOOL;
    case QUO_FORM_CHOICE:
      return TRUE;
    case QUO_FORM_MAP:
    case QUO_FORM_OBJECT:
    case QUO_FORM_VARIANT:
    case QUO_FORM_OPTIONS:
    case QUO_FORM_FIELDS:
    default:
      return kind == QUO_JSON_OBJECT;
    }
}

/* Whether @value is meant as a range of times, such as "10-50ms" or "1ms..5ms". */
static gboolean
is_range (const QuoJson *value)
{
  return quo_json_kind (value) == QUO_JSON_STRING
         && !quo_time_parse (quo_json_text (value), &(QuoTime) { 0 }, NULL)
         && g_regex_match_simple ("\\d[a-zµ ]*(-|–|\\.\\.|…|~|to) *\\d", quo_json_text (value), 0, 0);
}

static gboolean
check_choice (QuoReader     *reader,
              const QuoForm *form,
              const QuoJson *value)
{
  if (form == &quo_form_distribution && is_range (value))
    return fail_expected (reader, form, value);
  for (guint i = 0; form->choices[i] != NULL; i++)
    if (may_be (form->choices[i], quo_json_kind (value)))
      return quo_reader_check (reader, form->choices[i], value);

  return fail_expected (reader, form, value);
}

/* Checks only the keys. cluster.c checks the values, since it knows their types. */
static gboolean
check_options (QuoReader     *reader,
               const QuoForm *form,
               const QuoJson *value)
{
  const QuoDeclaration *declaration = &reader->protocol->declaration;

  if (quo_json_kind (value) != QUO_JSON_OBJECT)
    return fail_expected (reader, form, value);

  for (guint i = 0; i < quo_json_length (value); i++)
    if (quo_declaration_find_option (declaration, quo_json_key (value, i)) < 0)
      {
        g_autoptr (GPtrArray) known = QUO_TABLE_IDS (declaration->options);
        g_autofree char *what = g_strdup_printf (_("an option of %s"),
                                                 declaration->id);

        if (quo_reader_guess (quo_json_key (value, i), known) != NULL)
          return quo_reader_fail_key (reader, value, i, what, known);

        g_autofree char *hint = hint_other_place (reader, quo_json_key (value, i), FALSE, known);

        return quo_reader_fail_key_as (reader, value, i, what, hint);
      }

  return TRUE;
}

static gboolean
check_fields (QuoReader     *reader,
              const QuoForm *form,
              const QuoJson *value)
{
  static const QuoKey no_keys[] = { { NULL } };
  ExtraKeys extra = { NULL, reader->protocol->declaration.fields,
                      reader->protocol->declaration.retired_fields };

  if (quo_json_kind (value) != QUO_JSON_OBJECT)
    return fail_expected (reader, form, value);

  return check_keys (reader, no_keys, &extra, value);
}

/* The scanner refuses identical keys, but not keywords that differ in letter case. */
gboolean
quo_reader_check_duplicates (QuoReader     *reader,
                             const QuoJson *value)
{
  g_autoptr (GHashTable) seen = quo_json_kind (value) == QUO_JSON_OBJECT
                                  ? g_hash_table_new (g_str_hash, g_str_equal)
                                  : NULL;

  for (guint i = 0; i < quo_json_length (value); i++)
    {
      if (seen != NULL && !g_hash_table_add (seen, (char *) quo_json_key (value, i)))
        return quo_reader_fail (reader, QUO_SCENARIO_ERROR_DUPLICATE, quo_json_nth (value, i),
                                _("duplicate key “%s”"), quo_json_key (value, i));
      if (!quo_reader_check_duplicates (reader, quo_json_nth (value, i)))
        return FALSE;
    }

  return TRUE;
}

/* Checks @value and all below it against @form. */
gboolean
quo_reader_check (QuoReader     *reader,
                  const QuoForm *form,
                  const QuoJson *value)
{
  static const ExtraKeys nothing = { NULL, NULL };

  switch (form->kind)
    {
    case QUO_FORM_STRING:
      return check_string (reader, form, value);
    case QUO_FORM_BOOL:
      return quo_json_kind (value) == QUO_JSON_BOOL
             || fail_expected (reader, form, value);
    case QUO_FORM_INT:
    case QUO_FORM_NUMBER:
      return check_number (reader, form, value);
    case QUO_FORM_TIME:
      return check_time (reader, form, value);
    case QUO_FORM_RATE:
      return check_rate (reader, form, value);
    case QUO_FORM_SIZE:
    case QUO_FORM_BANDWIDTH:
      return check_size (reader, form, value);
    case QUO_FORM_ENUM:
      return check_enum (reader, form, value);
    case QUO_FORM_ARRAY:
    case QUO_FORM_MAP:
      return check_items (reader, form, value);
    case QUO_FORM_OBJECT:
      return (quo_json_kind (value) == QUO_JSON_OBJECT
              || fail_expected (reader, form, value))
             && check_keys (reader, form->keys, &nothing, value);
    case QUO_FORM_VARIANT:
      return check_variant (reader, form, value);
    case QUO_FORM_CHOICE:
      return check_choice (reader, form, value);
    case QUO_FORM_OPTIONS:
      return check_options (reader, form, value);
    case QUO_FORM_FIELDS:
      return check_fields (reader, form, value);
    case QUO_FORM_SCALAR:
    default:
      return (may_be (form, quo_json_kind (value))
              || fail_expected (reader, form, value))
             && (quo_json_text (value) == NULL
                 || check_text_length (reader, form, value));
    }
}

/* Whether @value, which an edit adds to @self, has @form. */
gboolean
quo_scenario_fits (QuoScenario   *self,
                   const QuoForm *form,
                   const QuoJson *value)
{
  QuoReader reader = { .scenario = self, .protocol = self->protocol };

  return quo_reader_check (&reader, form, value);
}
