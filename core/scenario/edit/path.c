/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reading and changing one value of a scenario, wherever it stands. */

#include "json/print.h"
#include "json/scan.h"
#include "scenario/automatic-until.h"
#include "scenario/writer/writer-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "scenario/form/canonical.h"
#include "scenario/lesson-private.h"

#include <string.h>

/* Nodes that are numbered become named ones when one of them is changed. With more of
 * them the file would grow by megabytes for one change. */
#define NAMED_MAX 10000

/* Splits a JSON Pointer, "/a/b~1c", or its short form, "a.b". */
static char **
split_path (const char *path)
{
  char **steps;

  if (path[0] == 0)
    return g_new0 (char *, 1);
  if (path[0] != '/')
    return g_strsplit (path, ".", -1);

  steps = g_strsplit (path + 1, "/", -1);
  for (guint i = 0; steps[i] != NULL; i++)
    {
      g_autoptr (GString) step = g_string_new (NULL);

      for (const char *p = steps[i]; *p != 0; p++)
        {
          gboolean is_escape = p[0] == '~' && (p[1] == '0' || p[1] == '1');

          g_string_append_c (step, !is_escape ? *p : p[1] == '0' ? '~' : '/');
          p += is_escape;
        }
      g_free (steps[i]);
      steps[i] = g_strdup (step->str);
    }

  return steps;
}

/* Finds an item by its "id" or its index. Returns the array's length if there is
 * none. */
static guint
find_item (const QuoJson *array,
           const char    *step)
{
  guint n = quo_json_length (array);
  guint64 number;

  for (guint i = 0; i < n; i++)
    if (quo_json_kind (quo_json_nth (array, i)) == QUO_JSON_OBJECT
        && g_strcmp0 (quo_json_get_text (quo_json_nth (array, i), "id"),
                      step) == 0)
      return i;
  if (n > 0 && g_ascii_string_to_unsigned (step, 10, 0, n - 1, &number, NULL))
    return (guint) number;

  return n;
}

static const QuoJson *
child_at (const QuoJson *at,
          const char    *step)
{
  if (at == NULL)
    return NULL;
  if (quo_json_kind (at) == QUO_JSON_OBJECT)
    return quo_json_get (at, step);
  if (quo_json_kind (at) != QUO_JSON_ARRAY)
    return NULL;

  guint nth = find_item (at, step);

  return nth < quo_json_length (at) ? quo_json_nth (at, nth) : NULL;
}

static const QuoJson *
value_at (const QuoJson *at,
          char         **steps)
{
  for (; at != NULL && steps[0] != NULL; steps++)
    at = child_at (at, steps[0]);

  return at;
}

/* Returns the keys that @object may have. @form must not be a choice. */
static const QuoKey *
keys_of (const QuoForm *form,
         const QuoJson *object)
{
  if (form->kind == QUO_FORM_OBJECT)
    return form->keys;
  if (form->kind != QUO_FORM_VARIANT || object == NULL)
    return NULL;

  const QuoVariant *variant = quo_form_variant (form, object);

  if (variant != NULL)
    return variant->keys;

  return form->has_commands ? quo_command_keys : NULL;
}

/* What is declared along @steps. */
typedef struct
{
  const QuoKey  *key;   /* the last step, where it is a declared member */
  const QuoForm *form;  /* what may stand there, chosen; or NULL */
  const QuoJson *value; /* or NULL */
} Declared;

/* Resolves a choice of forms. A missing value is taken to be an object or an array. */
static const QuoForm *
choose (const QuoForm *form,
        const QuoJson *value)
{
  if (value != NULL && quo_json_kind (value) >= QUO_JSON_ARRAY)
    return quo_writer_choose (form, value);
  for (guint i = 0; form != NULL && form->kind == QUO_FORM_CHOICE; i++)
    if (form->choices[i] == NULL || form->choices[i]->kind == QUO_FORM_OBJECT
        || form->choices[i]->kind == QUO_FORM_ARRAY)
      form = form->choices[i];

  return form;
}

/* Also gives the keywords among @steps their declared spelling. */
static Declared
declared_at (QuoScenario *self,
             char       **steps)
{
  Declared at = { NULL, &quo_form_scenario, self->root };

  for (; at.form != NULL && steps[0] != NULL; steps++)
    {
      /* A node that a rule generates has the keys of a listed one. */
      gboolean is_node = g_strcmp0 (at.form->id, "nodes") == 0 && g_ascii_isdigit (steps[0][0]);
      const QuoForm *form = choose (at.form, is_node ? NULL : at.value);

      /* A keyword has the same length in any letter case. */
      if (form != NULL)
        memmove (steps[0],
                 quo_canonical_key (&self->protocol->declaration, form, at.value, steps[0]),
                 strlen (steps[0]));
      at.key = form != NULL ? keys_of (form, at.value) : NULL;
      while (at.key != NULL && g_strcmp0 (at.key->name, steps[0]) != 0)
        at.key = at.key->name != NULL ? at.key + 1 : NULL;
      at.form = at.key != NULL ? at.key->form : quo_writer_item_form (form);
      at.value = child_at (at.value, steps[0]);
    }
  if (steps[0] != NULL)
    at = (Declared) { NULL, NULL, NULL };

  return at;
}

static gpointer
fail_unknown (const char *step,
              GError    **error)
{
  g_autofree char *shown = quo_shorten_text (step, QUO_JSON_KEY_SHOWN);

  g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_UNKNOWN,
               _("there is no “%s” in the scenario"), shown);

  return NULL;
}

/* (transfer full): @at with @value (taken) at the end of @steps. Objects that are
 * missing on the way are made; the reader then judges the whole. */
static QuoJson *
set_at (const QuoJson  *at,
        char          **steps,
        QuoJson        *value,
        GError        **error)
{
  g_autoptr (QuoJson) empty = quo_json_new_object ();
  const QuoJson *child;
  QuoJson *changed;
  guint nth;

  if (steps[0] == NULL)
    return value;

  if (at == NULL)
    at = empty;
  if (quo_json_kind (at) == QUO_JSON_ARRAY)
    {
      nth = find_item (at, steps[0]);
      if (nth < quo_json_length (at))
        {
          changed = set_at (quo_json_nth (at, nth), steps + 1, value, error);
          if (changed == NULL)
            return NULL;
          quo_json_set_span (changed, quo_json_span (quo_json_nth (at, nth)));
          return quo_json_with_nth (at, nth, changed);
        }
    }
  else if (quo_json_kind (at) == QUO_JSON_OBJECT && steps[0][0] != 0)
    {
      child = quo_json_get (at, steps[0]);
      changed = set_at (child, steps + 1, value, error);
      return changed != NULL ? quo_json_with (at, steps[0], changed) : NULL;
    }
  quo_json_unref (value);

  return fail_unknown (steps[0], error);
}

/* Returns an array that names each of the numbered nodes. */
static QuoJson *
list_nodes (QuoScenario *self)
{
  const QuoJson *positions = quo_json_get (quo_json_get (self->root, "nodes"), "at");
  QuoJson *nodes = quo_json_new_array ();

  for (guint i = 0; i < self->n_nodes; i++)
    {
      g_autofree char *id = quo_scenario_participant (self, i);
      const QuoJson *position = quo_json_get (positions, id);
      QuoJson *node = quo_json_new_object ();

      quo_json_add_text (node, "id", id);
      if (position != NULL)
        quo_json_add (node, "at", quo_json_ref (position));
      quo_json_append (nodes, node);
    }

  return nodes;
}

/* Returns the tree with each node listed by name. Fails if there are too many. */
QuoJson *
quo_scenario_list_nodes (QuoScenario  *self,
                         GError      **error)
{
  if (self->prefix == NULL)
    return quo_json_ref (self->root);
  if (self->n_nodes <= NAMED_MAX)
    return quo_json_with (self->root, "nodes", list_nodes (self));

  g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_LIMIT,
               _("nodes can be edited individually only in clusters of up to %d nodes; "
                 "this cluster has %u"), NAMED_MAX, self->n_nodes);

  return NULL;
}

/* Returns the tree to edit. Numbered nodes are listed first if @steps leads to one of
 * them or, with @is_list, to their list. */
static QuoJson *
tree_for (QuoScenario  *self,
          char        **steps,
          gboolean      is_list,
          GError      **error)
{
  static const char * const rule[] = { "count", "prefix", "at", NULL };

  if (self->prefix == NULL || g_strcmp0 (steps[0], "nodes") != 0
      || (steps[1] == NULL && !is_list)
      || (steps[1] != NULL && g_strv_contains (rule, steps[1])))
    return quo_json_ref (self->root);

  return quo_scenario_list_nodes (self, error);
}

/* Takes @root, which may be NULL. A duration that the user sets or removes is not automatic. */
static QuoScenario *
with_edited_root (QuoScenario  *self,
                  QuoJson      *root,
                  GError      **error)
{
  if (root == NULL)
    return NULL;
  if (quo_json_get (root, "until") != quo_json_get (self->root, "until"))
    quo_json_replace (&root, QUO_AUTOMATIC_UNTIL, NULL);

  return quo_scenario_with_root (self, root, error);
}

static QuoScenario *
with_value_at (QuoScenario  *self,
               char        **steps,
               QuoJson      *value,
               GError      **error)
{
  g_autoptr (QuoJson) tree = tree_for (self, steps, FALSE, error);
  QuoJson *root;

  if (tree == NULL)
    {
      quo_json_unref (value);
      return NULL;
    }
  root = set_at (tree, steps, value, error);

  return with_edited_root (self, root, error);
}

static gboolean
check_texts (const char  *path,
             const char  *value,
             GError     **error)
{
  if (g_utf8_validate (path, -1, NULL) && g_utf8_validate (value, -1, NULL)
      && path[0] != 0)
    return TRUE;

  g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_SYNTAX,
               _("expected a path such as “options.election-timeout” and a value; both must be "
                 "valid UTF-8"));

  return FALSE;
}

/* Parses a value that has no place in any file. Returns NULL with @error set. */
static QuoJson *
scan (const char  *path,
      const char  *json,
      GError     **error)
{
  g_autoptr (GError) json_error = NULL;
  QuoJson *value = quo_json_scan_jsonc (path, json, strlen (json), &json_error);

  if (value == NULL)
    return quo_scenario_fail_json (path, g_steal_pointer (&json_error), error);
  quo_json_forget_places (value);

  return value;
}

/**
 * quo_scenario_with_value:
 * @self: a scenario
 * @path: a JSON Pointer ("/options/election-timeout") or its short form
 *   ("options.election-timeout"); an item of an array by its number or its id
 * @value: JSON, or a text without quotation marks: "150ms", "150ms..300ms"
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Changes or adds one value. @value is tried as JSON first, and then as a plain text.
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when the value
 *   is not allowed there
 */
QuoScenario *
quo_scenario_with_value (QuoScenario  *self,
                         const char   *path,
                         const char   *value,
                         GError      **error)
{
  g_auto (GStrv) steps = NULL;
  g_autoptr (GError) json_error = NULL;
  g_autoptr (GError) text_error = NULL;
  g_autoptr (QuoJson) strict = NULL;
  QuoScenario *scenario;
  QuoJson *json;

  g_return_val_if_fail (self != NULL && path != NULL && value != NULL, NULL);

  if (!check_texts (path, value, error))
    return NULL;

  steps = split_path (path);
  declared_at (self, steps);
  /* Bare text such as `True` or `1 // 2` may be the user's own value, so text comes first. */
  strict = quo_json_from_line (value);
  json = strict != NULL || strpbrk (value, "[{") != NULL ? scan (path, value, NULL) : NULL;
  if (json != NULL)
    {
      scenario = with_value_at (self, steps, json, &json_error);
      if (scenario != NULL)
        return scenario;
    }

  scenario = with_value_at (self, steps, quo_json_new_string (value), &text_error);
  if (scenario == NULL && json_error == NULL && (json = scan (path, value, NULL)) != NULL)
    scenario = with_value_at (self, steps, json, NULL);
  if (scenario == NULL)
    g_propagate_error (error, g_error_copy (json_error != NULL ? json_error : text_error));

  return scenario;
}

/**
 * quo_scenario_with_value_json:
 * @self: a scenario
 * @path: as for quo_scenario_with_value()
 * @json: the value and nothing else: a text has its quotation marks
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when the value
 *   is not allowed there
 */
QuoScenario *
quo_scenario_with_value_json (QuoScenario  *self,
                        const char   *path,
                        const char   *json,
                        GError      **error)
{
  g_auto (GStrv) steps = NULL;
  QuoJson *value;

  g_return_val_if_fail (self != NULL && path != NULL && json != NULL, NULL);

  if (!check_texts (path, json, error))
    return NULL;
  value = scan (path, json, error);
  if (value == NULL)
    return NULL;
  steps = split_path (path);

  return with_value_at (self, steps, value, error);
}

/* Sets the paths of the object @values together, so only the result has to be valid. */
QuoScenario *
quo_scenario_with_values (QuoScenario    *self,
                          const QuoJson  *values,
                          GError        **error)
{
  g_autoptr (QuoJson) root = quo_json_ref (self->root);

  for (guint i = 0; root != NULL && i < quo_json_length (values); i++)
    {
      g_auto (GStrv) steps = split_path (quo_json_key (values, i));
      g_autofree char *json = quo_json_to_line (quo_json_nth (values, i));
      g_autoptr (QuoJson) tree = NULL;

      declared_at (self, steps);
      tree = tree_for (self, steps, FALSE, error);
      if (tree == NULL)
        return NULL;
      if (tree != self->root && quo_json_get (root, "nodes") == quo_json_get (self->root, "nodes"))
        quo_json_replace (&root, "nodes", quo_json_ref (quo_json_get (tree, "nodes")));
      quo_json_unref (tree);
      tree = g_steal_pointer (&root);
      root = set_at (tree, steps, scan (steps[0], json, NULL), error);
    }

  return root != NULL ? quo_scenario_new_from_edit (self, root, error) : NULL;
}

/**
 * quo_scenario_with_item:
 * @self: a scenario
 * @path: of an array, which is made when it is missing
 * @place: before which item; one that there is not: at the end
 * @json: the item
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when there cannot be
 *   such an item
 */
QuoScenario *
quo_scenario_with_item (QuoScenario  *self,
                        const char   *path,
                        guint         place,
                        const char   *json,
                        GError      **error)
{
  g_auto (GStrv) steps = NULL;
  g_autoptr (QuoJson) tree = NULL;
  g_autoptr (QuoJson) item = NULL;
  const QuoJson *array;
  QuoJson *root;

  g_return_val_if_fail (self != NULL && path != NULL && json != NULL, NULL);

  if (!check_texts (path, json, error))
    return NULL;
  steps = split_path (path);
  tree = tree_for (self, steps, TRUE, error);
  item = tree != NULL ? scan (path, json, error) : NULL;
  if (item == NULL)
    return NULL;
  array = value_at (tree, steps);
  if (array != NULL && quo_json_kind (array) != QUO_JSON_ARRAY)
    return fail_unknown (path, error);
  root = set_at (tree, steps, quo_json_with_inserted (array, place,
                                                      g_steal_pointer (&item)), error);

  return root != NULL ? quo_scenario_with_root (self, root, error) : NULL;
}

/**
 * quo_scenario_with_item_moved:
 * @self: a scenario
 * @path: of an array
 * @from: which item
 * @to: where it stands then
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when there is no such
 *   item
 */
QuoScenario *
quo_scenario_with_item_moved (QuoScenario  *self,
                              const char   *path,
                              guint         from,
                              guint         to,
                              GError      **error)
{
  g_auto (GStrv) steps = NULL;
  g_autoptr (QuoJson) tree = NULL;
  g_autoptr (QuoJson) rest = NULL;
  const QuoJson *array;
  QuoJson *root;

  g_return_val_if_fail (self != NULL && path != NULL, NULL);

  steps = split_path (path);
  tree = tree_for (self, steps, TRUE, error);
  if (tree == NULL)
    return NULL;
  array = value_at (tree, steps);
  if (array == NULL || quo_json_kind (array) != QUO_JSON_ARRAY
      || MAX (from, to) >= quo_json_length (array))
    return fail_unknown (path, error);
  rest = quo_json_without_nth (array, from);
  root = set_at (tree, steps, quo_json_with_inserted (rest, to,
                                                      quo_json_ref (quo_json_nth (array,
                                                                                  from))),
                 error);

  return root != NULL ? quo_scenario_with_root (self, root, error) : NULL;
}

/**
 * quo_scenario_key:
 * @self: a scenario
 * @path: as for quo_scenario_with_value(); there need not be such a value yet
 *
 * Returns: (nullable): what is declared of the value; %NULL for items of arrays, for
 *   names, and for what its protocol declares
 */
const QuoKey *
quo_scenario_key (QuoScenario *self,
                  const char  *path)
{
  g_auto (GStrv) steps = NULL;

  g_return_val_if_fail (self != NULL && path != NULL, NULL);

  steps = split_path (path);

  return declared_at (self, steps).key;
}

/**
 * quo_scenario_keys:
 * @self: a scenario
 * @path: of an object; it need not be there yet
 *
 * Returns: (nullable): the members that it may have; the last has no name
 */
const QuoKey *
quo_scenario_keys (QuoScenario *self,
                   const char  *path)
{
  g_auto (GStrv) steps = NULL;
  Declared at;

  g_return_val_if_fail (self != NULL && path != NULL, NULL);

  steps = split_path (path);
  at = declared_at (self, steps);
  at.form = choose (at.form, at.value);

  return at.form != NULL ? keys_of (at.form, at.value) : NULL;
}

/* Returns @root without the value at @steps, or NULL. An optional parent that becomes
 * empty is removed too. */
static QuoJson *
remove_at (QuoScenario   *self,
           const QuoJson *root,
           char         **steps,
           GError       **error)
{
  guint n = g_strv_length (steps);
  g_autofree char *last = steps[n - 1];
  const QuoJson *parent;
  QuoJson *rest;

  steps[n - 1] = NULL;
  parent = value_at (root, steps);
  if (parent == NULL || child_at (parent, last) == NULL)
    return fail_unknown (last, error);
  rest = quo_json_kind (parent) == QUO_JSON_ARRAY
           ? quo_json_without_nth (parent, find_item (parent, last))
           : quo_json_without (parent, last);
  if (n == 1 || quo_json_length (rest) > 0)
    return set_at (root, steps, rest, error);

  const QuoKey *key = declared_at (self, steps).key;

  if (key == NULL || key->presence != QUO_KEY_OPTIONAL)
    return set_at (root, steps, rest, error);
  quo_json_unref (rest);

  return remove_at (self, root, steps, error);
}

/**
 * quo_scenario_without_value:
 * @self: a scenario
 * @path: as for quo_scenario_with_value()
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Takes a value away: a member goes back to its default, an array loses an item.
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when there is no such
 *   value or it is needed
 */
QuoScenario *
quo_scenario_without_value (QuoScenario  *self,
                            const char   *path,
                            GError      **error)
{
  g_auto (GStrv) steps = NULL;
  g_autoptr (QuoJson) tree = NULL;
  QuoJson *root;

  g_return_val_if_fail (self != NULL && path != NULL && path[0] != 0, NULL);

  steps = split_path (path);
  tree = tree_for (self, steps, FALSE, error);
  if (tree == NULL)
    return NULL;
  root = remove_at (self, tree, steps, error);

  return with_edited_root (self, root, error);
}

/**
 * quo_scenario_value_json:
 * @self: a scenario
 * @path: as for quo_scenario_with_value()
 *
 * Returns: (transfer full) (nullable): the value on one line, as it is spelt, or %NULL
 *   when there is none
 */
char *
quo_scenario_value_json (QuoScenario *self,
                         const char  *path)
{
  g_auto (GStrv) steps = NULL;
  const QuoJson *value;
  QuoLayout layout;
  GString *out;

  g_return_val_if_fail (self != NULL && path != NULL, NULL);

  steps = split_path (path);
  value = value_at (self->root, steps);
  if (value == NULL)
    return NULL;
  out = g_string_new (NULL);
  quo_layout_init (&layout);
  quo_writer_add (&self->protocol->declaration, &layout, NULL, value, QUO_LINES_ONE, out);
  quo_layout_clear (&layout);

  return g_string_free (out, FALSE);
}

/**
 * quo_scenario_value_text:
 * @self: a scenario
 * @path: as for quo_scenario_with_value()
 *
 * Returns: (transfer full) (nullable): the value as a person types it, without quotation
 *   marks; %NULL when there is none
 */
char *
quo_scenario_value_text (QuoScenario *self,
                         const char  *path)
{
  g_auto (GStrv) steps = NULL;
  const QuoJson *value;

  g_return_val_if_fail (self != NULL && path != NULL, NULL);

  steps = split_path (path);
  value = value_at (self->root, steps);
  if (value != NULL && quo_json_kind (value) == QUO_JSON_STRING)
    return g_strdup (quo_json_text (value));

  return value != NULL ? quo_scenario_value_json (self, path) : NULL;
}

/**
 * quo_scenario_n_values:
 * @self: a scenario
 * @path: as for quo_scenario_with_value()
 *
 * Returns: how many items or members the value has; 0 when there is none
 */
guint
quo_scenario_n_values (QuoScenario *self,
                       const char  *path)
{
  g_auto (GStrv) steps = NULL;
  const QuoJson *value;

  g_return_val_if_fail (self != NULL && path != NULL, 0);

  steps = split_path (path);
  value = value_at (self->root, steps);

  return value != NULL && quo_json_kind (value) >= QUO_JSON_ARRAY ? quo_json_length (value)
                                                                  : 0;
}

/**
 * quo_scenario_value_name:
 * @self: a scenario
 * @path: of an object
 * @nth: one of its members
 *
 * Returns: (nullable): the member's key
 */
const char *
quo_scenario_value_name (QuoScenario *self,
                         const char  *path,
                         guint        nth)
{
  g_auto (GStrv) steps = NULL;
  const QuoJson *value;

  g_return_val_if_fail (self != NULL && path != NULL, NULL);

  steps = split_path (path);
  value = value_at (self->root, steps);

  return value != NULL && quo_json_kind (value) == QUO_JSON_OBJECT
             && nth < quo_json_length (value)
           ? quo_json_key (value, nth)
           : NULL;
}
