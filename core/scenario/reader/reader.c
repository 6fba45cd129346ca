/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* All readers use these functions to report errors and to look up names. */

#include "scenario/reader/reader-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "base/suggest.h"
#include "json/trivia.h"
#include "scenario/warnings.h"

#include <string.h>

/* No list of keywords is this long, but a list of nodes may be. */
#define KNOWN_SHOWN_MAX 64

static gboolean
is_newer_version (const char *version)
{
  const char *own = QUO_VERSION;

  while (version != NULL && g_ascii_isdigit (*version))
    {
      char *rest;
      char *own_rest;
      guint64 number = g_ascii_strtoull (version, &rest, 10);
      guint64 own_number = g_ascii_strtoull (own, &own_rest, 10);

      if (number != own_number)
        return number > own_number;
      version = rest + (*rest == '.');
      own = own_rest + (*own_rest == '.');
    }

  return FALSE;
}

/* Adds the likely cause to @message, where the text of @culprit (nullable) does not show it. */
static char *
add_cause (QuoReader        *reader,
           QuoScenarioError  code,
           const char       *culprit,
           const char       *message)
{
  const char *version = quo_json_get_text (quo_json_get (reader->scenario->root, "saved-with"),
                                           "version");

  if (code != QUO_SCENARIO_ERROR_LIMIT && code != QUO_SCENARIO_ERROR_DUPLICATE)
    for (const char *p = culprit; p != NULL && *p != 0; p = g_utf8_next_char (p))
      {
        g_autofree char *confusable = quo_json_describe_confusable (g_utf8_get_char (p));

        if (confusable != NULL)
          /* Translators: an error message, then a description of an unusual character. */
          return g_strdup_printf (_("%s (the text contains %s)"), message, confusable);
      }
  if ((code == QUO_SCENARIO_ERROR_UNKNOWN || code == QUO_SCENARIO_ERROR_TYPE)
      && is_newer_version (version))
    {
      g_autofree char *shown = quo_shorten_text (version, QUO_JSON_KEY_SHOWN);

      return g_strdup_printf (_("%s (the file was saved by a newer Quorate, version %s; this "
                                "is version %s)"), message, shown, QUO_VERSION);
    }

  return g_strdup (message);
}

static void
set_error (QuoReader        *reader,
           QuoScenarioError  code,
           QuoJsonPlace      place,
           const char       *pointer,
           const char       *culprit,
           const char       *problem)
{
  g_autofree char *message = add_cause (reader, code, culprit, problem);

  quo_scenario_set_located_error (reader->error, code, reader->scenario->name, place, pointer,
                                  message);
}

/* Notes a value or key that names a node or a client, so that renaming finds it. */
void
quo_reader_refer (QuoReader     *reader,
                  gconstpointer  reference)
{
  if (reader->references != NULL && reference != NULL)
    g_hash_table_add (reader->references, (gpointer) reference);
}

/* Sets the error at the place of @value, and returns FALSE. */
gboolean
quo_reader_fail (QuoReader        *reader,
                 QuoScenarioError  code,
                 const QuoJson    *value,
                 const char       *format,
                 ...)
{
  g_autofree char *message = NULL;
  g_autofree char *pointer = quo_json_pointer (reader->scenario->root, value);
  va_list args;

  va_start (args, format);
  message = g_strdup_vprintf (format, args);
  va_end (args);
  set_error (reader, code, quo_json_place (value), pointer, quo_json_text (value), message);

  return FALSE;
}

/* Adds a warning at @value, if that is not NULL. @id is a static string. */
void
quo_reader_warn (QuoReader     *reader,
                 const char    *id,
                 const QuoJson *value,
                 const char    *format,
                 ...)
{
  g_autofree char *message = NULL;
  va_list args;

  if (reader->warnings == NULL || value == NULL)
    return;

  va_start (args, format);
  message = g_strdup_vprintf (format, args);
  va_end (args);
  quo_warnings_add (reader->warnings, reader->scenario, id, value, message);
}

/* Returns the one of @known that @name probably stands for, or NULL. */
const char *
quo_reader_guess (const char *name,
                  GPtrArray  *known)
{
  const char *guess;

  g_ptr_array_add (known, NULL);
  guess = quo_suggest_name (name, (const char **) known->pdata);
  g_ptr_array_set_size (known, (int) known->len - 1);

  return guess;
}

/* Returns the end of an error message: @guess, or if that is NULL, all of @known. */
char *
quo_reader_hint (QuoReader  *reader,
                 const char *guess,
                 GPtrArray  *known)
{
  GString *text;

  if (guess != NULL && strlen (guess) < sizeof reader->correction)
    g_strlcpy (reader->correction, guess, sizeof reader->correction);
  if (guess != NULL)
    /* Translators: appended to an error about an unknown name. */
    return g_strdup_printf (_(": did you mean “%s”?"), guess);
  if (known->len == 0)
    /* Translators: appended to an error about an unknown name when there are no valid names. */
    return g_strdup (_(": none are defined"));

  /* Translators: appended to an error about an unknown name. A list of valid names follows. */
  text = g_string_new (_(": expected one of "));
  for (guint i = 0; i < known->len && i < KNOWN_SHOWN_MAX; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? ", " : "",
                            (char *) known->pdata[i]);
  if (known->len > KNOWN_SHOWN_MAX)
    g_string_append (text, " …");

  return g_string_free (text, FALSE);
}

/* Reports that the @nth key of @object is not @what, as in "an option of raft". It
 * suggests one of @known, and returns FALSE. */
gboolean
quo_reader_fail_key (QuoReader     *reader,
                     const QuoJson *object,
                     guint          nth,
                     const char    *what,
                     GPtrArray     *known)
{
  const char *guess = quo_reader_guess (quo_json_key (object, nth), known);
  g_autofree char *hint = quo_reader_hint (reader, guess, known);

  return quo_reader_fail_key_as (reader, object, nth, what, hint);
}

/* As quo_reader_fail_key(), with the given end of the message. */
gboolean
quo_reader_fail_key_as (QuoReader     *reader,
                        const QuoJson *object,
                        guint          nth,
                        const char    *what,
                        const char    *hint)
{
  const char *key = quo_json_key (object, nth);
  g_autofree char *start = quo_json_pointer (reader->scenario->root, object);
  g_autoptr (GString) pointer = g_string_new (start);
  g_autofree char *quoted = quo_quote_value (key);
  /* Translators: as in ““D” is not a node: did you mean “B”?”. The last placeholder is the hint. */
  g_autofree char *message = g_strdup_printf (_("%s is not %s%s"), quoted, what,
                                              hint);

  quo_json_pointer_append (pointer, key);
  set_error (reader, QUO_SCENARIO_ERROR_UNKNOWN,
             quo_json_key_place (object, nth), pointer->str, key, message);

  return FALSE;
}

/* Reports that @name, which stands in @value, is not @what, as in "a node". It suggests
 * one of @known, and returns FALSE. */
gboolean
quo_reader_fail_name (QuoReader     *reader,
                      const QuoJson *value,
                      const char    *name,
                      const char    *what,
                      GPtrArray     *known)
{
  g_autofree char *hint = quo_reader_hint (reader, quo_reader_guess (name, known), known);
  g_autofree char *quoted = quo_quote_value (name);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_UNKNOWN, value,
                          _("%s is not %s%s"), quoted, what, hint);
}

double
quo_reader_number (const QuoJson *object,
                   const char    *key,
                   double         otherwise)
{
  const QuoJson *value = quo_json_get (object, key);

  return value != NULL ? quo_json_double (value) : otherwise;
}

double
quo_reader_rate (const QuoJson *object,
                 const char    *key,
                 double         otherwise)
{
  const char *text = quo_json_get_text (object, key);
  double rate = otherwise;

  if (text != NULL)
    quo_rate_parse (text, &rate, NULL);

  return rate;
}

gint64
quo_reader_int (const QuoJson *object,
                const char    *key,
                gint64         otherwise)
{
  gint64 number = otherwise;

  quo_json_int (quo_json_get (object, key), &number);

  return number;
}

gboolean
quo_reader_bool (const QuoJson *object,
                 const char    *key,
                 gboolean       otherwise)
{
  const QuoJson *value = quo_json_get (object, key);

  return value != NULL ? quo_json_truth (value) : otherwise;
}

/* The text lives as long as the tree. */
const char *
quo_reader_text (const QuoJson *object,
                 const char    *key,
                 const char    *otherwise)
{
  const QuoJson *value = quo_json_get (object, key);

  return value != NULL ? quo_json_text (value) : otherwise;
}

/* Returns a text for people, or "". The texts of shipped scenarios are translated; the
 * tree keeps the original. */
const char *
quo_reader_prose (const QuoJson *object,
                  const char    *key)
{
  const char *text = quo_reader_text (object, key, "");

  return *text != '\0' ? g_dpgettext2 (GETTEXT_PACKAGE, "scenario", text) : "";
}

/* Returns the index of @text, in any letter case, in @values, or -1. */
int
quo_reader_enum (const char * const *values,
                 const char         *text)
{
  return quo_keyword_index (values, sizeof *values, text);
}

/* Each row of @table has @width bytes and begins with its id. The last id is NULL. */
GPtrArray *
quo_reader_table_ids (gconstpointer table,
                      gsize         width)
{
  GPtrArray *ids = g_ptr_array_new ();
  const guint8 *row = table;

  for (; row != NULL && *(const char * const *) row != NULL; row += width)
    g_ptr_array_add (ids, (char *) *(const char * const *) row);

  return ids;
}

/* Lists names to suggest. Numbered nodes are represented by the first two and the
 * last. */
static GPtrArray *
known_participants (QuoReader *reader,
                    gboolean   with_nodes,
                    gboolean   with_clients)
{
  GPtrArray *known = g_ptr_array_new_with_free_func (g_free);
  guint n_nodes = quo_scenario_n_nodes (reader->scenario);
  /* The implicit client is not one that the file defines. */
  guint n_clients = quo_scenario_n_clients (reader->scenario) - (reader->scenario->has_operator ? 1 : 0);

  for (guint i = 0; with_nodes && i < n_nodes; i++)
    {
      if (reader->scenario->prefix != NULL && i >= 2 && i + 1 < n_nodes)
        continue;
      if (known->len > 1000)
        break;
      g_ptr_array_add (known, quo_scenario_participant (reader->scenario, i));
    }
  for (guint i = 0; with_clients && i < n_clients && known->len <= 2000; i++)
    g_ptr_array_add (known,
                     quo_scenario_participant (reader->scenario, n_nodes + i));

  return known;
}

static gboolean
find_participant (QuoReader     *reader,
                  const QuoJson *value,
                  gboolean       with_nodes,
                  gboolean       with_clients,
                  const char    *what,
                  guint         *ret_participant)
{
  const char *id = quo_json_text (value);
  guint n_nodes = quo_scenario_n_nodes (reader->scenario);

  if (quo_json_kind (value) == QUO_JSON_STRING)
    {
      int found = quo_scenario_find (reader->scenario, id);

      if (found >= 0 && ((guint) found < n_nodes ? with_nodes : with_clients))
        {
          *ret_participant = (guint) found;
          quo_reader_refer (reader, value);
          return TRUE;
        }

      g_autoptr (GPtrArray) known = known_participants (reader, with_nodes,
                                                        with_clients);

      reader->is_bad_reference = TRUE;
      return quo_reader_fail_name (reader, value, id, what, known);
    }

  g_autofree char *text = quo_json_found (value);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value,
                          _("expected the name of %s, found %s"), what, text);
}

gboolean
quo_reader_node (QuoReader     *reader,
                 const QuoJson *value,
                 guint         *ret_node)
{
  return find_participant (reader, value, TRUE, FALSE, _("a node"), ret_node);
}

gboolean
quo_reader_participant (QuoReader     *reader,
                        const QuoJson *value,
                        guint         *ret_participant)
{
  return find_participant (reader, value, TRUE, TRUE, _("a node or client"),
                           ret_participant);
}

/* Reads the node or client under @key. Without the key it is -1, which fits anybody. */
gboolean
quo_reader_anybody (QuoReader     *reader,
                    const QuoJson *object,
                    const char    *key,
                    int           *ret_participant)
{
  const QuoJson *name = quo_json_get (object, key);
  guint participant;

  *ret_participant = -1;
  if (name == NULL)
    return TRUE;
  if (!quo_reader_participant (reader, name, &participant))
    return FALSE;
  *ret_participant = (int) participant;

  return TRUE;
}

/* Reads an array of nodes. The caller owns *@ret_nodes, also after a failure. */
gboolean
quo_reader_node_list (QuoReader      *reader,
                      const QuoJson  *names,
                      GArray        **ret_nodes)
{
  *ret_nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  for (guint i = 0; i < quo_json_length (names); i++)
    {
      guint node;

      if (!quo_reader_node (reader, quo_json_nth (names, i), &node))
        return FALSE;
      g_array_append_val (*ret_nodes, node);
    }

  return TRUE;
}

/* Clients are numbered after the nodes. */
gboolean
quo_reader_client (QuoReader     *reader,
                   const QuoJson *value,
                   guint         *ret_participant)
{
  return find_participant (reader, value, FALSE, TRUE, _("a client"),
                           ret_participant);
}

static GPtrArray *
known_selectors (QuoReader *reader)
{
  const QuoRoleSpec *roles = reader->protocol->declaration.roles;
  GPtrArray *known = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; roles != NULL && roles[i].id != NULL; i++)
    g_ptr_array_add (known, g_strconcat ("@", roles[i].id, NULL));
  g_ptr_array_add (known, g_strdup ("@random"));
  g_ptr_array_add (known, g_strdup ("@all"));

  return known;
}

/* Refuses a role without its "@", unless a node has a similar name. */
gboolean
quo_reader_check_not_role (QuoReader     *reader,
                           const QuoJson *value)
{
  const char *text = quo_json_text (value);

  if (quo_json_kind (value) != QUO_JSON_STRING || quo_scenario_find (reader->scenario, text) >= 0)
    return TRUE;

  g_autoptr (GPtrArray) nodes = known_participants (reader, TRUE, FALSE);
  g_autoptr (GPtrArray) selectors = known_selectors (reader);

  if (quo_reader_guess (text, nodes) != NULL || quo_reader_guess (text, selectors) == NULL)
    return TRUE;
  reader->is_bad_reference = TRUE;

  return quo_reader_fail_name (reader, value, text, _("a node"), selectors);
}

/* Reads a node's name, "@random", "@all", or "@" and a role. */
gboolean
quo_reader_selector (QuoReader     *reader,
                     const QuoJson *value,
                     QuoSelector   *ret_selector)
{
  const char *text = quo_json_text (value);
  QuoSelector selector = { QUO_SELECT_NODE, 0 };

  if (quo_json_kind (value) != QUO_JSON_STRING || text[0] != '@')
    {
      if (!quo_reader_check_not_role (reader, value)
          || !quo_reader_node (reader, value, &selector.index))
        return FALSE;
      *ret_selector = selector;
      return TRUE;
    }

  int role = quo_declaration_find_role (&reader->protocol->declaration,
                                        text + 1);

  if (role >= 0)
    selector = (QuoSelector) { QUO_SELECT_ROLE, (guint) role };
  else if (strcmp (text, "@random") == 0)
    selector.kind = QUO_SELECT_RANDOM;
  else if (strcmp (text, "@all") == 0)
    selector.kind = QUO_SELECT_ALL;
  else
    {
      g_autoptr (GPtrArray) known = known_selectors (reader);

      return quo_reader_fail_name (reader, value, text,
                                   _("a role of this protocol"), known);
    }
  *ret_selector = selector;

  return TRUE;
}

/* Reads one selector, or an array of them. */
GArray *
quo_reader_selectors (QuoReader     *reader,
                      const QuoJson *value)
{
  g_autoptr (GArray) selectors = g_array_new (FALSE, TRUE,
                                              sizeof (QuoSelector));
  gboolean is_list = quo_json_kind (value) == QUO_JSON_ARRAY;
  guint n = is_list ? quo_json_length (value) : 1;

  for (guint i = 0; i < n; i++)
    {
      QuoSelector selector;

      if (!quo_reader_selector (reader,
                                is_list ? quo_json_nth (value, i) : value,
                                &selector))
        return NULL;
      g_array_append_val (selectors, selector);
    }

  return g_steal_pointer (&selectors);
}

/* Returns a string, number or truth value as a new text, and NULL for other values. */
char *
quo_reader_scalar_text (const QuoJson *value)
{
  switch (quo_json_kind (value))
    {
    case QUO_JSON_STRING:
    case QUO_JSON_NUMBER:
      return g_strdup (quo_json_text (value));
    case QUO_JSON_BOOL:
      return g_strdup (quo_json_truth (value) ? "true" : "false");
    case QUO_JSON_NULL:
    case QUO_JSON_ARRAY:
    case QUO_JSON_OBJECT:
    default:
      return NULL;
    }
}

static gboolean
fail_column (QuoReader     *reader,
             const QuoJson *value,
             const char    *expected)
{
  g_autofree char *found = quo_json_found (value);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value,
                          _("expected %s, found %s"), expected, found);
}

static gboolean
read_enum (QuoReader       *reader,
           const QuoColumn *column,
           const QuoJson   *value,
           gint64          *ret_value)
{
  g_autofree char *text = quo_reader_scalar_text (value);
  g_autoptr (GPtrArray) known = g_ptr_array_new ();
  int index = quo_reader_enum (column->values, text);

  if (index >= 0)
    {
      *ret_value = index;
      return TRUE;
    }
  for (guint i = 0; column->values[i] != NULL; i++)
    g_ptr_array_add (known, (char *) column->values[i]);

  return quo_reader_fail_name (reader, value, text != NULL ? text : "",
                               _("a valid value here"), known);
}

static gboolean
read_time (QuoReader     *reader,
           const QuoJson *value,
           gint64        *ret_value)
{
  g_autoptr (GError) error = NULL;

  if (quo_json_kind (value) != QUO_JSON_STRING)
    return fail_column (reader, value, _("a time such as “150ms”"));

  g_autofree char *text = g_ascii_strdown (quo_json_text (value), -1);

  if (strcmp (text, "never") == 0)
    {
      *ret_value = QUO_TIME_NEVER;
      return TRUE;
    }
  if (!quo_time_parse (text, ret_value, &error))
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value, "%s",
                            error->message);

  return TRUE;
}

static gboolean
read_node (QuoReader     *reader,
           const QuoJson *value,
           gint64        *ret_value)
{
  guint participant;
  const char *text = quo_json_text (value);

  if (quo_json_kind (value) == QUO_JSON_NULL
      || (text != NULL && (text[0] == 0 || strcmp (text, "none") == 0))
      || (text != NULL && g_ascii_strcasecmp (text, "none") == 0
          && quo_scenario_find (reader->scenario, text) < 0))
    {
      *ret_value = QUO_NO_NODE;
      return TRUE;
    }
  if (!quo_reader_participant (reader, value, &participant))
    return FALSE;
  *ret_value = participant;

  return TRUE;
}

/* A closed reader returns -1 for an unknown text, which equals no name. */
static gint64
name_of (QuoReader  *reader,
         const char *text)
{
  guint32 name;

  if (!reader->is_closed)
    return quo_names_intern (reader->names, text);
  name = quo_names_lookup (reader->names, text);

  return name != 0 || text[0] == 0 ? (gint64) name : -1;
}

/* Converts @value to the number that the engine keeps in such a column. */
gboolean
quo_reader_column (QuoReader       *reader,
                   const QuoColumn *column,
                   const QuoJson   *value,
                   gint64          *ret_value)
{
  switch (column->type)
    {
    case QUO_TYPE_INT:
      return quo_json_int (value, ret_value)
             || fail_column (reader, value, _("an integer"));
    case QUO_TYPE_BOOL:
      *ret_value = quo_json_truth (value);
      return quo_json_kind (value) == QUO_JSON_BOOL
             || fail_column (reader, value, _("true or false"));
    case QUO_TYPE_ENUM:
      return read_enum (reader, column, value, ret_value);
    case QUO_TYPE_NODE:
      return read_node (reader, value, ret_value);
    case QUO_TYPE_TIME:
    case QUO_TYPE_DURATION:
      return read_time (reader, value, ret_value);
    case QUO_TYPE_NAME:
      {
        g_autofree char *text = quo_reader_scalar_text (value);

        if (text == NULL)
          return fail_column (reader, value, _("a string"));
        if (quo_declaration_names_members (&reader->protocol->declaration, column->id))
          quo_reader_refer (reader, value);
        *ret_value = name_of (reader, text);
        return TRUE;
      }
    case QUO_TYPE_NONE:
    default:
      return fail_column (reader, value, _("nothing"));
    }
}
