/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Finds the other errors of an invalid scenario. A reader stops at its first error, so this file
 * corrects or removes the offending value in a copy of the tree, and reads the copy again. It
 * omits errors that a removal may have caused. Values keep their places in the text, which
 * identify them in every copy.
 */

#include "base/gettext.h"
#include "scenario/form/canonical.h"
#include "scenario/reader/reader-private.h"

#include <string.h>

#define N_ERRORS_MAX 30
/* Limits on the repeated reading. */
#define N_ROUNDS_MAX 300
#define N_BYTES_MAX  (8U << 20)

typedef struct
{
  QuoJson *tree;
  GArray *damaged;         /* QuoJsonPlace: containers that have lost a member */
  gboolean lacks_names;    /* a removed value may have defined a node, client or service */
  gboolean lacks_protocol; /* another protocol stands in for the unknown one */
} Recovery;

/* The values from the root to the subject of an error. */
typedef struct
{
  const QuoJson *values[QUO_JSON_MAX_DEPTH + 3];
  guint indices[QUO_JSON_MAX_DEPTH + 3]; /* of each value in its parent */
  guint depth;
} Path;

static gboolean
is_same_place (QuoJsonPlace a, QuoJsonPlace b)
{
  return a.line == b.line && a.column == b.column;
}

static QuoJsonPlace
place_of (const GError *error)
{
  QuoJsonPlace place = { 0, 0 };

  place.line = quo_scenario_error_place (error, &place.column);

  return place;
}

/* Extends @path to the innermost value or key at @place. */
static gboolean
find_place (Path *path, QuoJsonPlace place)
{
  const QuoJson *parent = path->values[path->depth];

  path->depth++;
  for (guint i = 0; path->depth < G_N_ELEMENTS (path->values) && i < quo_json_length (parent); i++)
    {
      path->values[path->depth] = quo_json_nth (parent, i);
      path->indices[path->depth] = i;
      if (find_place (path, place)
          || (quo_json_kind (parent) == QUO_JSON_OBJECT
              && is_same_place (quo_json_key_place (parent, i), place)))
        return TRUE;
    }
  path->depth--;

  return is_same_place (quo_json_place (parent), place);
}

/* Returns the key of the value at @depth, or "". */
static const char *
key_at (const Path *path, guint depth)
{
  if (depth == 0 || depth > path->depth
      || quo_json_kind (path->values[depth - 1]) != QUO_JSON_OBJECT)
    return "";

  return quo_json_key (path->values[depth - 1], path->indices[depth]);
}

static gboolean
is_one_of (const char *key, const char *keys)
{
  g_auto (GStrv) each = g_strsplit (keys, " ", -1);

  return g_strv_contains ((const char *const *) each, key);
}

static gboolean
is_damaged (const Recovery *self, const QuoJson *value)
{
  for (guint i = 0; i < self->damaged->len; i++)
    if (is_same_place (g_array_index (self->damaged, QuoJsonPlace, i), quo_json_place (value)))
      return TRUE;

  return FALSE;
}

static gboolean
is_independent (const Recovery *self, const QuoReader *reader, const Path *path, int code)
{
  const char *section = key_at (path, 1);

  if (path->depth > 0 && is_damaged (self, path->values[path->depth]))
    return FALSE;
  if (self->lacks_protocol
      && (reader->is_past_form || is_one_of (section, "options initial")
          || g_str_equal (key_at (path, path->depth), "do")))
    return FALSE;
  if (!reader->is_past_form || self->damaged->len == 0)
    return TRUE;
  /* The other sections refer to the cluster's size, or to actions by their numbers. */
  if (!is_one_of (section, "options fault disk nodes clients script chaos expect")
      || (self->lacks_names && (reader->is_bad_reference || is_one_of (section, "nodes clients"))))
    return FALSE;
  /* The keys of one list item depend on each other, except for the names in them. */
  for (guint i = 2; i < path->depth; i++)
    if (is_damaged (self, path->values[i]))
      return code == QUO_SCENARIO_ERROR_UNKNOWN;

  return TRUE;
}

/* Takes @value, the new version of the value at @depth. */
static void
replace (Recovery *self, const Path *path, guint depth, QuoJson *value)
{
  for (; depth > 0; depth--)
    value = quo_json_kind (path->values[depth - 1]) == QUO_JSON_OBJECT
              ? quo_json_with (path->values[depth - 1], key_at (path, depth), value)
              : quo_json_with_nth (path->values[depth - 1], path->indices[depth], value);
  quo_json_unref (self->tree);
  self->tree = value;
}

static void
correct (Recovery *self, const Path *path, const char *correction, gboolean is_key)
{
  const QuoJson *old = path->values[path->depth - (is_key ? 1 : 0)];
  QuoJson *value = is_key ? quo_json_new_object () : quo_json_new_string (correction);

  quo_json_set_place (value, quo_json_place (old));
  for (guint i = 0; is_key && i < quo_json_length (old); i++)
    quo_json_append_member (value,
                            i == path->indices[path->depth] ? correction : quo_json_key (old, i),
                            quo_json_key_place (old, i), quo_json_ref (quo_json_nth (old, i)));
  replace (self, path, path->depth - (is_key ? 1 : 0), value);
}

static void
discard (Recovery *self, const Path *path, gboolean is_key)
{
  guint depth = path->depth;

  /* Without the key that tells its kind, an expectation would be taken for another kind. */
  if (depth == 3 && g_str_equal (key_at (path, 1), "expect")
      && is_one_of (key_at (path, 3), "invariant model field measure count"))
    depth--;

  const QuoJson *parent = path->values[depth - 1];
  const char *key = key_at (path, depth);
  QuoJsonPlace place = quo_json_place (parent);

  if (depth == 1 && is_key)
    self->lacks_names |= quo_json_kind (path->values[1]) == QUO_JSON_ARRAY;
  else if (is_one_of (key_at (path, 1), "nodes clients services"))
    self->lacks_names |= depth <= 2 || g_str_equal (key, "id");
  else
    self->lacks_names |= g_str_equal (key, "network") || g_str_equal (key_at (path, 2), "topology");
  g_array_append_val (self->damaged, place);
  replace (self, path, depth - 1,
           quo_json_kind (parent) == QUO_JSON_OBJECT
             ? quo_json_without (parent, key)
             : quo_json_without_nth (parent, path->indices[depth]));
}

/* Gives the first missing key of the root a value. Returns the key, or NULL. */
static const char *
supply (Recovery *self, const Path *path)
{
  const char *key = quo_json_get (self->tree, "quorate") == NULL    ? "quorate"
                    : quo_json_get (self->tree, "protocol") == NULL ? "protocol"
                    : quo_json_get (self->tree, "nodes") == NULL    ? "nodes"
                                                                    : NULL;
  QuoJsonPlace place = quo_json_place (self->tree);

  if (key == NULL || quo_json_kind (self->tree) != QUO_JSON_OBJECT)
    return NULL;
  self->lacks_protocol |= g_str_equal (key, "protocol");
  if (g_str_equal (key, "nodes"))
    {
      self->lacks_names = TRUE;
      g_array_append_val (self->damaged, place);
    }
  replace (self, path, 0,
           quo_json_with (self->tree, key,
                          g_str_equal (key, "protocol")
                            ? quo_json_new_string (quo_protocols ()[0]->declaration.id)
                            : quo_json_new_int (1)));

  return key;
}

/* Appends @error with the pointer that its subject has in @typed. */
static void
report (GPtrArray *errors, const char *name, const QuoJson *typed, const GError *error)
{
  Path path = { { typed } };
  QuoJsonPlace place = place_of (error);
  g_autofree char *pointer
    = find_place (&path, place) ? quo_json_pointer (typed, path.values[path.depth]) : g_strdup ("");
  GError *copy = NULL;

  quo_scenario_set_located_error (&copy, (QuoScenarioError) error->code, name, place, pointer,
                                  quo_scenario_error_words (error));
  g_ptr_array_add (errors, copy);
}

/* Reads the tree once. Returns FALSE if there is nothing more to find. */
static gboolean
take_step (Recovery *self, const char *name, const QuoJson *typed, GPtrArray *errors)
{
  g_autoptr (QuoJson) tree = quo_canonical_scenario (self->tree);
  g_autoptr (QuoScenario) scenario = quo_scenario_alloc (name, tree);
  g_autoptr (GError) error = NULL;
  QuoReader reader = { .scenario = scenario, .error = &error };
  Path path = { { tree } };

  if (!quo_reader_check_format (&reader) || !quo_reader_check_duplicates (&reader, tree))
    return FALSE;
  quo_reader_read_all (&reader);
  g_clear_pointer (&reader.config, quo_sim_config_unref);
  if (error == NULL || place_of (error).line == 0 || !find_place (&path, place_of (error)))
    return FALSE;

  gboolean is_key = !is_same_place (place_of (error), quo_json_place (path.values[path.depth]));
  gboolean is_new = is_independent (self, &reader, &path, error->code);

  if (path.depth == 0)
    {
      const char *key = supply (self, &path);

      if (key == NULL)
        return FALSE;
      /* The key may be missing because its invalid value was removed. */
      is_new = quo_json_get (typed, key) == NULL;
    }
  else if (*reader.correction != '\0' && (is_new || !self->lacks_protocol)
           && (!is_key || quo_json_get (path.values[path.depth - 1], reader.correction) == NULL))
    correct (self, &path, reader.correction, is_key);
  else
    {
      discard (self, &path, is_key);
      if (path.depth == 1 && g_str_equal (key_at (&path, 1), "protocol"))
        self->lacks_protocol = TRUE;
    }
  if (is_new)
    report (errors, name, typed, error);

  return TRUE;
}

static int
compare_errors (gconstpointer a, gconstpointer b)
{
  QuoJsonPlace x = place_of (*(GError *const *) a), y = place_of (*(GError *const *) b);

  return x.line != y.line ? (x.line > y.line) - (x.line < y.line)
                          : (x.column > y.column) - (x.column < y.column);
}

/* If @typed, which has @n_bytes of text, has further errors than *@error, replaces that with the
 * chain of all of them, in the order of the text. */
void
quo_reader_find_more_errors (const char *name, const QuoJson *typed, gsize n_bytes, GError **error)
{
  if (error == NULL || quo_json_kind (typed) != QUO_JSON_OBJECT)
    return;

  g_autoptr (GPtrArray) errors = g_ptr_array_new_with_free_func ((GDestroyNotify) g_error_free);
  Recovery self = { quo_json_ref (typed), g_array_new (FALSE, FALSE, sizeof (QuoJsonPlace)) };
  gsize n_rounds = MIN (N_ROUNDS_MAX, N_BYTES_MAX / n_bytes);
  gboolean has_more = TRUE;

  for (guint i = 0; has_more && i < n_rounds && errors->len <= N_ERRORS_MAX; i++)
    has_more = take_step (&self, name, typed, errors);
  quo_json_unref (self.tree);
  g_array_unref (self.damaged);
  if (errors->len < 2)
    return;
  g_clear_error (error);
  if (has_more)
    {
      g_autofree char *words
        = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                        "stopped after %u error; there may be more",
                                        "stopped after %u errors; there may be more",
                                        MIN (errors->len, N_ERRORS_MAX)),
                           MIN (errors->len, N_ERRORS_MAX));

      g_ptr_array_set_size (errors, (int) MIN (errors->len, N_ERRORS_MAX));
      quo_scenario_set_located_error (error, QUO_SCENARIO_ERROR_LIMIT, name, (QuoJsonPlace){ 0, 0 },
                                      "", words);
    }
  g_ptr_array_sort (errors, compare_errors);
  while (errors->len > 0)
    quo_scenario_error_prepend (error, g_ptr_array_steal_index (errors, errors->len - 1));
}
