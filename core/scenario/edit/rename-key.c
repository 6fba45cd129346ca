/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Renames a key of the data wherever the scenario names it. Values and prose stay as they are. */

#include "scenario/keys.h"

#include "base/gettext.h"
#include "contract/parts.h"
#include "contract/result.h"
#include "scenario/focus.h"
#include "scenario/lesson-private.h"
#include "scenario/reader/key-names.h"
#include "scenario/reader/operation.h"

#include <string.h>

#define DEFAULT_KEY "x"
#define SPACES      " \t\n\v\f\r"

typedef struct
{
  const QuoDeclaration *declaration;
  const char *old_name;
  const char *new_name;
} Renaming;

/* Returns a new value, or a reference to the same one. @name is that of the member, or NULL. */
typedef QuoJson *(*Visit) (const Renaming *self,
                           const char *name,
                           const QuoJson *value,
                           gconstpointer data);

static QuoJson *
with_text (const QuoJson *value, const char *text)
{
  if (g_str_equal (text, quo_json_text (value)))
    return quo_json_ref (value);

  QuoJson *changed = quo_json_new_string (text);

  quo_json_set_span (changed, quo_json_span (value));
  return changed;
}

static gboolean
is_string (const QuoJson *value)
{
  return value != NULL && quo_json_kind (value) == QUO_JSON_STRING;
}

/* Visits the items or members of @value. With @has_keys, the names of the members are keys. */
static QuoJson *
map (const Renaming *self, const QuoJson *value, gboolean has_keys, Visit visit, gconstpointer data)
{
  gboolean is_object = quo_json_kind (value) == QUO_JSON_OBJECT, is_same = TRUE;
  g_autoptr (QuoJson) changed = is_object ? quo_json_new_object () : quo_json_new_array ();

  quo_json_set_span (changed, quo_json_span (value));
  quo_json_set_place (changed, quo_json_place (value));
  for (guint i = 0; i < quo_json_length (value); i++)
    {
      const char *name = is_object ? quo_json_key (value, i) : NULL;
      gboolean is_renamed = has_keys && g_strcmp0 (name, self->old_name) == 0;
      QuoJson *item = visit (self, name, quo_json_nth (value, i), data);

      is_same &= item == quo_json_nth (value, i) && !is_renamed;
      if (is_object)
        quo_json_append_member (changed, is_renamed ? self->new_name : name,
                                quo_json_key_place (value, i), item);
      else
        quo_json_append (changed, item);
    }
  return is_same ? quo_json_ref (value) : g_steal_pointer (&changed);
}

/* @value is a key, or a list of keys. */
static QuoJson *
rename_keys (const Renaming *self, const char *name, const QuoJson *value, gconstpointer data)
{
  if (g_strcmp0 (quo_json_text (value), self->old_name) == 0)
    return with_text (value, self->new_name);
  return map (self, value, FALSE, rename_keys, NULL);
}

/* Takes a word, which may be in quotes, up to one of @ends. */
static char *
take_word (const char **cursor, const char *ends)
{
  const char *start = *cursor;
  char *quoted = quo_result_unquote (cursor);

  if (quoted != NULL)
    return quoted;
  *cursor = start + strcspn (start, ends);
  return g_strndup (start, (gsize) (*cursor - start));
}

/* Returns the addend of a sum such as "x+1" with the old key, or NULL. See quo_parts_find_sums(). */
static const char *
find_addend (const Renaming *self, const char *word, gboolean may_subtract)
{
  const char *rest = g_str_has_prefix (word, self->old_name) ? word + strlen (self->old_name) : "";
  gboolean has_sign = *rest == '+' || (*rest == '-' && may_subtract);

  return has_sign && rest[1] != '\0' && rest[1 + strspn (rest + 1, G_CSET_DIGITS)] == '\0' ? rest
                                                                                           : NULL;
}

/* @value is a valid transaction, such as "read x, write y x+1". It keeps its spelling. */
static QuoJson *
rename_in_parts (const Renaming *self, const QuoJson *value)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *verb = NULL;
  gboolean was_read = FALSE;
  guint place = 0;

  for (const char *cursor = quo_json_text (value); *cursor != '\0';)
    {
      if (strchr ("," SPACES, *cursor) != NULL)
        {
          place = *cursor == ',' ? 0 : place;
          g_string_append_c (text, *cursor++);
          continue;
        }

      const char *start = cursor;
      g_autofree char *word = take_word (&cursor, "," SPACES);
      gboolean is_key = place == 1 && g_str_equal (word, self->old_name);
      const char *addend
        = place == 2 ? find_addend (self, word, was_read || g_str_equal (verb, "set")) : NULL;
      g_autofree char *renamed = g_strconcat (self->new_name, addend, NULL);

      if (is_key || addend != NULL)
        quo_parts_append_word (text, renamed);
      else
        g_string_append_len (text, start, cursor - start);
      was_read |= is_key && !g_str_equal (verb, "write");
      if (place++ == 0)
        {
          g_free (verb);
          verb = g_steal_pointer (&word);
        }
    }
  return with_text (value, text->str);
}

/* @value may be what a transaction returned, such as "x=1, y=2". */
static QuoJson *
rename_in_result (const Renaming *self, const QuoJson *value)
{
  g_autofree char *old = g_strdup_printf (", %s=", self->old_name);
  g_autofree char *new = g_strdup_printf (", %s=", self->new_name);
  g_autoptr (GString) text = g_string_append (g_string_new (", "), quo_json_text (value));

  g_string_replace (text, old, new, 0);
  return with_text (value, text->str + strlen (", "));
}

static gboolean
is_plain_word (const char *word)
{
  for (const char *c = word; *c != '\0'; c++)
    if (!g_ascii_isalnum (*c) && strchr ("_-.:,/@", *c) == NULL && (guchar) *c < 0x80)
      return FALSE;
  return !g_str_equal (word, "if");
}

/* @value may be a command in a log, such as "x = 1" or "x?", or a list of them. */
static QuoJson *
rename_in_command (const Renaming *self, const char *name, const QuoJson *value, gconstpointer data)
{
  if (!is_string (value))
    return map (self, value, FALSE, rename_in_command, NULL);

  const char *rest = quo_json_text (value);
  g_autofree char *key = take_word (&rest, " ?");
  g_autoptr (GString) text = g_string_new (NULL);
  gboolean is_command
    = g_str_equal (rest, "?") || g_str_has_prefix (rest, " = ") || g_str_has_prefix (rest, " += ");

  if (!is_command || !g_str_equal (key, self->old_name))
    return quo_json_ref (value);
  if (is_plain_word (self->new_name))
    g_string_append (text, self->new_name);
  else
    quo_result_quote (text, self->new_name);
  return with_text (value, g_string_append (text, rest)->str);
}

/* @value belongs to the column @name of a field, a message or a note. */
static QuoJson *
rename_in_column (const Renaming *self, const char *name, const QuoJson *value, gconstpointer data)
{
  if (g_strcmp0 (name, "key") == 0)
    return rename_keys (self, NULL, value, NULL);
  return g_strcmp0 (name, "command") == 0 ? rename_in_command (self, NULL, value, NULL)
                                          : quo_json_ref (value);
}

/* A row has its columns by name or in order, or only the first. @data is its QuoFieldSpec. */
static QuoJson *
rename_in_row (const Renaming *self, const char *name, const QuoJson *row, gconstpointer data)
{
  const QuoColumn *columns = ((const QuoFieldSpec *) data)->columns;

  if (quo_json_kind (row) == QUO_JSON_OBJECT)
    return map (self, row, FALSE, rename_in_column, NULL);
  if (quo_json_kind (row) != QUO_JSON_ARRAY)
    return rename_in_column (self, columns[0].id, row, NULL);

  QuoJson *changed = quo_json_ref (row);

  for (guint i = 0; i < MIN (quo_json_length (row), QUO_MAX_COLUMNS); i++)
    {
      g_autoptr (QuoJson) cell
        = rename_in_column (self, columns[i].id, quo_json_nth (row, i), NULL);
      g_autoptr (QuoJson) old = cell != quo_json_nth (row, i) ? changed : NULL;

      if (old != NULL)
        changed = quo_json_with_nth (old, i, g_steal_pointer (&cell));
    }
  return changed;
}

static const QuoFieldSpec *
find_field (const Renaming *self, const char *id)
{
  int field = id != NULL ? quo_declaration_find_field (self->declaration, id) : -1;

  return field >= 0 ? &self->declaration->fields[field] : NULL;
}

static gboolean
has_named_rows (const QuoFieldSpec *field)
{
  return field->shape != QUO_SHAPE_SCALAR && field->shape != QUO_SHAPE_LOG
         && field->key.type == QUO_TYPE_NAME;
}

/* @value is the initial state of the field @name. */
static QuoJson *
rename_in_field (const Renaming *self, const char *name, const QuoJson *value, gconstpointer data)
{
  const QuoFieldSpec *field = find_field (self, name);

  if (field == NULL || field->shape == QUO_SHAPE_SCALAR)
    return quo_json_ref (value);
  if (field->shape == QUO_SHAPE_SET)
    return rename_in_column (self, field->key.id, value, NULL);
  return map (self, value, has_named_rows (field), rename_in_row, field);
}

static QuoJson *
rename_in_node (const Renaming *self, const char *name, const QuoJson *fields, gconstpointer data)
{
  return map (self, fields, FALSE, rename_in_field, NULL);
}

static gboolean
has_parts (const QuoDeclaration *declaration, const QuoJson *action)
{
  const QuoJson *value = quo_json_get (action, "value");
  g_autoptr (GPtrArray) parts
    = is_string (value) ? quo_parts_parse_lists (quo_json_text (value)) : NULL;

  return parts != NULL && (declaration->ops & QUO_TAKES_PARTS) != 0
         && g_str_equal (quo_json_get_text (action, "do"), "transaction");
}

/* Returns the one key that @action reads or writes, or NULL. */
static const char *
get_key (const QuoDeclaration *declaration, const QuoJson *action)
{
  const QuoJson *key = quo_json_get (action, "key");

  if (declaration->has_node_keys || has_parts (declaration, action))
    return NULL;
  if (key != NULL)
    return quo_json_text (key);
  return quo_reader_is_operation (quo_json_get_text (action, "do")) ? DEFAULT_KEY : NULL;
}

static QuoJson *
with_member (const QuoJson *object, const char *name, QuoJson *value)
{
  g_autoptr (QuoJson) own = value;

  return value == quo_json_get (object, name)
           ? quo_json_ref (object)
           : quo_json_with (object, name, g_steal_pointer (&own));
}

static QuoJson *
rename_in_action (const Renaming *self, const QuoJson *action)
{
  if (g_str_equal (quo_json_get_text (action, "do"), "initial"))
    return rename_in_node (self, NULL, action, NULL);
  if (has_parts (self->declaration, action))
    return with_member (action, "value", rename_in_parts (self, quo_json_get (action, "value")));
  if (g_strcmp0 (get_key (self->declaration, action), self->old_name) == 0)
    return quo_json_with (action, "key", quo_json_new_string (self->new_name));
  return quo_json_ref (action);
}

static QuoJson *
rename_in_field_check (const Renaming *self, const QuoJson *check, const QuoFieldSpec *field)
{
  const QuoJson *key = quo_json_get (check, "key"), *expected = quo_json_get (check, "is");
  const char *column = quo_json_get_text (check, "column");
  g_autoptr (QuoJson) keyed = key != NULL && has_named_rows (field)
                                ? with_member (check, "key", rename_keys (self, NULL, key, NULL))
                                : quo_json_ref (check);

  if (expected == NULL)
    return g_steal_pointer (&keyed);
  return with_member (keyed, "is",
                      rename_in_column (self, column != NULL ? column : field->columns[0].id,
                                        expected, NULL));
}

static QuoJson *
rename_in_filter (const Renaming *self, const char *name, const QuoJson *value, gconstpointer data)
{
  if (!is_string (value))
    return map (self, value, FALSE, rename_in_filter, NULL);

  g_autofree char *text
    = quo_focus_rename_key (quo_json_text (value), self->old_name, self->new_name);

  return text != NULL ? with_text (value, text) : quo_json_ref (value);
}

/* @value is in the script, an expectation, the narration, a figure or a task. @data is its parent. */
static QuoJson *
rename_anywhere (const Renaming *self, const char *name, const QuoJson *value, gconstpointer data)
{
  static const char *const filters[] = { "focus", "only", "hold", NULL };
  const QuoFieldSpec *field = find_field (self, quo_json_get_text (value, "field"));
  gboolean is_result = g_strcmp0 (name, "value") == 0 && quo_json_get (data, "client") != NULL;

  if (quo_json_get_text (value, "do") != NULL)
    return rename_in_action (self, value);
  if (field != NULL)
    return rename_in_field_check (self, value, field);
  if (name == NULL)
    return map (self, value, FALSE, rename_anywhere, value);
  if (g_str_equal (name, "key") || g_str_equal (name, "keys"))
    return rename_keys (self, NULL, value, NULL);
  if (g_str_equal (name, "where"))
    return map (self, value, FALSE, rename_in_column, NULL);
  if (g_strv_contains (filters, name) || value == quo_anchor_filter (data))
    return rename_in_filter (self, NULL, value, NULL);
  if (is_result && is_string (value) && (self->declaration->ops & QUO_TAKES_PARTS) != 0)
    return rename_in_result (self, value);
  return map (self, value, FALSE, rename_anywhere, value);
}

static QuoJson *
rename_in_section (const Renaming *self, const char *name, const QuoJson *value, gconstpointer data)
{
  static const char *const sections[] = { "script", "expect",  "task",      "story", "hidden-steps",
                                          "lesson", "figures", "touch-ups", NULL };

  g_assert (name != NULL);
  if (g_str_equal (name, "initial"))
    return map (self, value, FALSE, rename_in_node, NULL);
  return g_strv_contains (sections, name) ? rename_anywhere (self, NULL, value, NULL)
                                          : quo_json_ref (value);
}

/* A key that gets its usual name back leaves "key-names". */
static void
name_workload_key (QuoJson **root, const char *key, const char *name)
{
  const QuoJson *old = quo_json_get (*root, QUO_KEY_NAMES);
  g_autoptr (QuoJson) names = old != NULL ? quo_json_ref (old) : quo_json_new_object ();

  quo_json_replace (&names, key, g_str_equal (key, name) ? NULL : quo_json_new_string (name));
  quo_json_replace (root, QUO_KEY_NAMES, quo_json_length (names) > 0 ? quo_json_ref (names) : NULL);
}

static QuoJson *
rename_in_scenario (QuoScenario *self, const char *old_name, const char *new_name)
{
  Renaming renaming = { &self->protocol->declaration, old_name, new_name };
  QuoJson *root = map (&renaming, self->root, FALSE, rename_in_section, NULL);
  const char *generated = quo_workload_find_key (self->root, old_name);

  if (generated != NULL)
    name_workload_key (&root, generated, new_name);
  return root;
}

/* A renamed fact still describes the run that it was written for. That may differ from the new one,
 * because some protocols place a key by its name. */
static QuoScenario *
with_renamed_key (QuoScenario *self, const char *old_name, const char *new_name, GError **error)
{
  QuoScenario *next
    = quo_scenario_with_root (self, rename_in_scenario (self, old_name, new_name), error);

  for (guint i = 0; next != NULL && i < quo_scenario_n_expectations (self); i++)
    g_array_index (next->expect, QuoExpectation, i).written_for
      = quo_scenario_expectation (self, i)->written_for;
  return next;
}

static gboolean
is_in_use (QuoScenario *self, const char *name)
{
  g_autofree char *other = g_strconcat (name, "2", NULL);
  g_autoptr (QuoJson) renamed = rename_in_scenario (self, name, other);

  return renamed != self->root;
}

/* Returns the one key that the action @nth reads or writes, or NULL. */
const char *
quo_scenario_action_key (QuoScenario *self, guint nth)
{
  g_return_val_if_fail (nth < quo_scenario_n_actions (self), NULL);

  return get_key (&self->protocol->declaration,
                  quo_json_nth (quo_json_get (self->root, "script"), nth));
}

/**
 * quo_scenario_with_key_name:
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Renames a key in operations, transactions, workloads, commands, the initial state, expectations,
 * filters, cards and touch-ups.
 *
 * Returns: (transfer full) (nullable): the new scenario; %NULL if @new_name is invalid or in use
 */
QuoScenario *
quo_scenario_with_key_name (QuoScenario *self,
                            const char *old_name,
                            const char *new_name,
                            GError **error)
{
  g_return_val_if_fail (self != NULL && old_name != NULL && new_name != NULL, NULL);

  if (g_str_equal (old_name, new_name))
    return quo_scenario_ref (self);
  if (*new_name == '\0')
    g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                         _ ("a key needs a name"));
  else if (is_in_use (self, new_name))
    g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_DUPLICATE,
                 _ ("the name “%s” is already in use"), new_name);
  else
    return with_renamed_key (self, old_name, new_name, error);
  return NULL;
}
