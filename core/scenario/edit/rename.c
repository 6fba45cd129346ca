/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Renames or removes a node, a client or a region, wherever the scenario names it. */

#include "base/gettext.h"
#include "scenario/focus.h"
#include "scenario/graph.h"
#include "scenario/lesson-private.h"

#include <string.h>

typedef struct
{
  GHashTable *references; /* see quo_scenario_references() */
  const char *old_name;
  const char *new_name;   /* NULL: it goes */
  const QuoDeclaration *declaration;
  QuoScenario *scenario;
  gboolean   *is_in_list; /* set if a text lists the name among others */
  gboolean    has_marks;  /* the texts are those of a lesson */
  gboolean is_in_story;
} Change;

/* These characters separate the names in a text that lists nodes. */
#define DIVIDERS " ,[]"

/* Returns @text with the name changed. Returns NULL if it lacks the name, or is only
 * the removed name. */
static char *
change_text (const Change *change,
             const char   *text)
{
  g_autoptr (GString) changed = g_string_new (NULL);
  gsize length = strlen (change->old_name);
  gboolean is_found = FALSE;

  if (strcmp (text, change->old_name) == 0)
    return g_strdup (change->new_name);

  for (const char *p = text; *p != 0;)
    {
      gsize n = strcspn (p, DIVIDERS);

      if (n == length && strncmp (p, change->old_name, n) == 0)
        {
          g_string_append (changed, change->new_name != NULL ? change->new_name : "");
          is_found = *change->is_in_list = TRUE;
        }
      else
        g_string_append_len (changed, p, (gssize) n);
      p += n;
      for (; *p != 0 && strchr (DIVIDERS, *p) != NULL; p++)
        if (change->new_name != NULL || *p != ' ' || changed->len == 0
            || changed->str[changed->len - 1] != ' ')
          g_string_append_c (changed, *p);
    }

  return is_found ? g_strdup (g_strstrip (changed->str)) : NULL;
}

static gboolean
has_name (const Change  *change,
          gconstpointer  reference,
          const char    *text)
{
  const char *found = text != NULL && g_hash_table_contains (change->references, reference)
                        ? strstr (text, change->old_name)
                        : NULL;
  gsize length = strlen (change->old_name);

  /* “Node 1” is not a list with “Node” in it. */
  if (found != NULL && (quo_scenario_find (change->scenario, text) >= 0
                        || strpbrk (change->old_name, DIVIDERS) != NULL))
    return strcmp (text, change->old_name) == 0;
  for (; found != NULL; found = strstr (found + 1, change->old_name))
    if ((found == text || strchr (DIVIDERS, found[-1]) != NULL)
        && strchr (DIVIDERS, found[length]) != NULL)
      return TRUE;

  return FALSE;
}

/* Whether the text is the name with a serial number, as in “A:1” or “alice.9”. */
static gboolean
is_made_by (const char *text,
            const char *name)
{
  gsize length = strlen (name);

  return g_str_has_prefix (text, name) && (text[length] == ':' || text[length] == '.')
         && g_ascii_isdigit (text[length + 1])
         && text[length + 1 + strspn (text + length + 1, "0123456789")] == 0;
}

/* These members can go with the node that they name. If any other member goes, its
 * object would change its meaning, so that goes too. */
static gboolean
can_do_without (const char *key)
{
  static const char * const keys[] = {
    "at", "look-at", "roaming", "centre", "ask", "order", "folded", "read-from", "write-to",
    "focus", "absent", "hold", "outcomes", "only", "expect", "rule", NULL
  };

  return g_strv_contains (keys, key);
}

static QuoJson *change_value (const Change  *change,
                              const QuoJson *value,
                              gboolean       is_option);

/* A link goes with either of its ends, and a list of links may become empty. */
static QuoJson *
change_items (const Change  *change,
              const QuoJson *array,
              gboolean       are_links)
{
  QuoJson *changed = quo_json_new_array ();
  gboolean is_same = TRUE;

  quo_json_set_span (changed, quo_json_span (array));
  quo_json_set_place (changed, quo_json_place (array));
  for (guint i = 0; i < quo_json_length (array); i++)
    {
      const QuoJson *item = quo_json_nth (array, i);
      QuoJson *other = change_value (change, item, FALSE);

      is_same = is_same && other == item;
      if (are_links && quo_json_length (other) < 2)
        g_clear_pointer (&other, quo_json_unref);
      if (other != NULL)
        quo_json_append (changed, other);
    }
  if (!is_same && (are_links || quo_json_length (changed) > 0))
    return changed;
  quo_json_unref (changed);

  return is_same ? quo_json_ref (array) : NULL;
}

/* Like change_items(), for the filters of a narration step. */
static QuoJson *
change_focus (const Change  *change,
              const QuoJson *focus)
{
  g_autoptr (QuoJson) changed = quo_json_new_array ();
  gboolean is_same = TRUE;

  quo_json_set_span (changed, quo_json_span (focus));
  quo_json_set_place (changed, quo_json_place (focus));
  for (guint i = 0; i < quo_json_length (focus); i++)
    {
      const QuoJson *filter = quo_json_nth (focus, i);
      g_autofree char *text = quo_focus_rename (quo_json_text (filter), change->declaration,
                                                change->old_name, change->new_name);
      gboolean is_kept = g_strcmp0 (text, quo_json_text (filter)) == 0;

      is_same = is_same && is_kept;
      if (text != NULL)
        quo_json_append (changed, is_kept ? quo_json_ref (filter) : quo_json_new_string (text));
    }
  if (is_same)
    return quo_json_ref (focus);

  return quo_json_length (changed) > 0 ? g_steal_pointer (&changed) : NULL;
}

static gboolean
is_focus (const QuoJson *object,
          const char    *key)
{
  return strcmp (key, "focus") == 0
         && (quo_json_get (object, "text") != NULL || quo_json_get (object, "because") != NULL)
         && quo_json_kind (quo_json_get (object, key)) == QUO_JSON_ARRAY;
}

static gboolean
is_figure_filter (const QuoJson *object,
                  const char    *key)
{
  return strcmp (key, "only") == 0 && quo_json_get (object, "name") != NULL
         && quo_json_kind (quo_json_get (object, key)) == QUO_JSON_STRING;
}

/* Like change_value(), for the member @key of @object. */
static QuoJson *
change_member (const Change  *change,
               const QuoJson *object,
               const char    *key,
               const QuoJson *member)
{
  if (strcmp (key, "links") == 0 && quo_json_kind (member) == QUO_JSON_ARRAY)
    return change_items (change, member, TRUE);
  if (is_focus (object, key))
    return change_focus (change, member);
  if (change->has_marks && strcmp (key, "controls") == 0)
    return quo_json_ref (member);
  if ((change->has_marks && strcmp (key, "hold") == 0) || is_figure_filter (object, key)
      || (change->is_in_story && member == quo_anchor_filter (object)
          && quo_json_kind (member) == QUO_JSON_STRING))
    {
      g_autofree char *text = quo_focus_rename (quo_json_text (member), change->declaration,
                                                change->old_name, change->new_name);

      if (g_strcmp0 (text, quo_json_text (member)) == 0)
        return quo_json_ref (member);
      return text != NULL ? quo_json_new_string (text) : NULL;
    }

  QuoJson *changed = change_value (change, member, strcmp (key, "options") == 0);

  /* A caption outlives the participant that it is anchored to. */
  if (changed == NULL && change->is_in_story && quo_anchor_filter (member) != NULL)
    return quo_json_with (member, "unchecked", quo_json_new_bool (TRUE));

  /* With fewer conditions, an outcome could be stated when it is not true. */
  if (change->has_marks && strcmp (key, "if") == 0 && change->new_name == NULL && changed != member)
    g_clear_pointer (&changed, quo_json_unref);

  return changed;
}

static QuoJson *
change_members (const Change  *change,
                const QuoJson *object,
                gboolean       is_option)
{
  g_autoptr (QuoJson) changed = quo_json_new_object ();
  gboolean is_same = TRUE;

  quo_json_set_span (changed, quo_json_span (object));
  quo_json_set_place (changed, quo_json_place (object));
  for (guint i = 0; i < quo_json_length (object); i++)
    {
      const char *key = quo_json_key (object, i);
      const QuoJson *member = quo_json_nth (object, i);
      gboolean is_named = has_name (change, key, key);
      QuoJson *other = is_named && change->new_name == NULL
                         ? NULL
                         : change_member (change, object, key, member);

      is_same = is_same && other == member && !is_named;
      if (other != NULL)
        quo_json_append_member (changed, is_named ? change->new_name : key,
                                quo_json_key_place (object, i), other);
      else if (!is_named && !is_option
               && (!can_do_without (key) || (change->is_in_story && strcmp (key, "at") == 0)))
        return NULL;
    }

  return is_same ? quo_json_ref (object) : g_steal_pointer (&changed);
}

/* Returns @text with the name in brackets changed, or NULL if it has none. A removed name loses its
 * brackets. */
static char *
change_marks (const Change *change,
              const char   *text)
{
  g_autofree char *old = g_strdup_printf ("[%s]", change->old_name);
  g_autofree char *new = change->new_name != NULL ? g_strdup_printf ("[%s]", change->new_name)
                                                  : g_strdup (change->old_name);
  g_autoptr (GString) changed = g_string_new (text);

  return g_string_replace (changed, old, new, 0) > 0 ? g_strdup (changed->str) : NULL;
}

/* Returns a reference to @value if it does not have the name, and NULL if it is removed
 * with the name. */
static QuoJson *
change_value (const Change  *change,
              const QuoJson *value,
              gboolean       is_option)
{
  g_autofree char *text = NULL;
  QuoJson *changed;

  switch (quo_json_kind (value))
    {
    case QUO_JSON_ARRAY:
      return change_items (change, value, FALSE);
    case QUO_JSON_OBJECT:
      return change_members (change, value, is_option);
    case QUO_JSON_STRING:
      if (change->new_name != NULL && is_made_by (quo_json_text (value), change->old_name)
          && quo_scenario_find (change->scenario, quo_json_text (value)) < 0)
        text = g_strconcat (change->new_name,
                            quo_json_text (value) + strlen (change->old_name), NULL);
      else if (has_name (change, value, quo_json_text (value)))
        text = change_text (change, quo_json_text (value));
      else if (!change->has_marks || (text = change_marks (change, quo_json_text (value))) == NULL)
        return quo_json_ref (value);
      if (text == NULL)
        return NULL;
      changed = quo_json_new_string (text);
      quo_json_set_span (changed, quo_json_span (value));
      return changed;
    case QUO_JSON_NULL:
    case QUO_JSON_BOOL:
    case QUO_JSON_NUMBER:
    default:
      return quo_json_ref (value);
    }
}

/* A fact in which only a name changed still describes the run that it was written for. */
static void
keep_facts (const Change *change,
            QuoScenario  *before,
            QuoScenario  *after)
{
  guint next = 0;

  for (guint i = 0; i < quo_scenario_n_expectations (before); i++)
    {
      const QuoExpectation *old = quo_scenario_expectation (before, i);
      g_autoptr (QuoJson) changed = change_value (change, old->json, FALSE);

      if (changed != NULL)
        g_array_index (after->expect, QuoExpectation, next++).written_for = old->written_for;
    }
}

/* Changes each top-level member. One that becomes empty is removed. */
static QuoScenario *
change_all (QuoScenario  *self,
            const char   *old_name,
            const char   *new_name,
            GError      **error)
{
  g_autoptr (GHashTable) references = quo_scenario_references (self);
  gboolean is_in_list = FALSE;
  Change change
    = { references, old_name, new_name, &self->protocol->declaration, self, &is_in_list };
  QuoJson *root = quo_json_ref (self->root);

  for (guint i = 0; i < quo_json_length (self->root); i++)
    {
      const char *key = quo_json_key (self->root, i);
      const QuoJson *section = quo_json_nth (self->root, i);
      QuoJson *changed;

      /* The touch-ups of a removed participant stay, and are reported. */
      if (new_name == NULL && strcmp (key, "touch-ups") == 0)
        continue;
      change.is_in_story = strcmp (key, "story") == 0 || strcmp (key, "hidden-steps") == 0;
      change.has_marks = quo_scenario_is_lesson (self)
                         && (strcmp (key, "lesson") == 0 || strcmp (key, "task") == 0
                             || change.is_in_story);
      changed = change_value (&change, section, strcmp (key, "options") == 0);
      change.has_marks = change.is_in_story = FALSE;
      if (changed == section)
        {
          quo_json_unref (changed);
          continue;
        }
      if (changed != NULL && quo_json_length (changed) == 0 && strcmp (key, "lesson") != 0)
        g_clear_pointer (&changed, quo_json_unref);
      quo_json_replace (&root, key, changed);
    }
  if (is_in_list && new_name != NULL && strpbrk (new_name, DIVIDERS) != NULL)
    {
      g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                           _("a name in a list of members must not contain spaces, commas or "
                             "brackets"));
      quo_json_unref (root);
      return NULL;
    }

  QuoScenario *scenario
    = quo_scenario_with_root (self, quo_lesson_follow_name (root, old_name, new_name), error);

  quo_json_unref (root);
  if (scenario != NULL)
    keep_facts (&change, self, scenario);

  return scenario;
}

/* Returns the scenario with @participant listed by name. */
static QuoScenario *
with_listed_nodes (QuoScenario  *self,
                   guint         participant,
                   GError      **error)
{
  QuoJson *root;

  if (participant >= self->n_nodes)
    return quo_scenario_with_listed_client (self, participant, error);
  if (self->prefix == NULL)
    return quo_scenario_ref (self);
  root = quo_scenario_list_nodes (self, error);

  return root != NULL ? quo_scenario_with_root (self, root, error) : NULL;
}

/**
 * quo_scenario_with_name:
 * @self: a scenario
 * @participant: index of a node, or of a client after the nodes
 * @name: what it is called from now on
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * All that names it follows: script, links, clients, expectations, the nodes that the
 * story looks at or focuses on, positions. What the story says in words stays, except for a
 * lesson's names in brackets.
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL if the name is taken
 *   or not valid
 */
QuoScenario *
quo_scenario_with_name (QuoScenario  *self,
                        guint         participant,
                        const char   *name,
                        GError      **error)
{
  g_autoptr (QuoScenario) listed = NULL;
  g_autofree char *old_name = NULL;

  g_return_val_if_fail (self != NULL && name != NULL, NULL);
  g_return_val_if_fail (participant < self->n_nodes + self->clients->len, NULL);

  old_name = quo_scenario_participant (self, participant);
  if (strcmp (old_name, name) == 0)
    return quo_scenario_ref (self);
  if (quo_scenario_find (self, name) >= 0)
    {
      g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_DUPLICATE,
                   _("the name “%s” is already in use"), name);
      return NULL;
    }
  listed = with_listed_nodes (self, participant, error);

  return listed != NULL ? change_all (listed, old_name, name, error) : NULL;
}

/**
 * quo_scenario_without_participant:
 * @self: a scenario
 * @participant: index of a node, or of a client after the nodes
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Removes a node or a client with its links, actions and expectations. An item that
 * names others too keeps those.
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when it is the last node
 */
QuoScenario *
quo_scenario_without_participant (QuoScenario  *self,
                                  guint         participant,
                                  GError      **error)
{
  g_autoptr (QuoScenario) listed = NULL;
  g_autofree char *name = NULL;

  g_return_val_if_fail (self != NULL, NULL);
  g_return_val_if_fail (participant < self->n_nodes + self->clients->len, NULL);

  if (self->n_nodes == 1 && participant == 0)
    {
      g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                           _("a cluster must have at least one node"));
      return NULL;
    }
  name = quo_scenario_participant (self, participant);
  listed = with_listed_nodes (self, participant, error);

  return listed != NULL ? change_all (listed, name, NULL, error) : NULL;
}

/* (transfer full): @object with another name for one of its members, which stays where
 * it is; without it when @name is %NULL. */
static QuoJson *
rename_member (const QuoJson *object,
               const char    *old_name,
               const char    *name)
{
  QuoJson *changed = quo_json_new_object ();

  quo_json_set_span (changed, quo_json_span (object));
  for (guint i = 0; i < quo_json_length (object); i++)
    {
      const char *key = quo_json_key (object, i);
      gboolean is_old = strcmp (key, old_name) == 0;

      if (!is_old || name != NULL)
        quo_json_append_member (changed, is_old ? name : key, quo_json_key_place (object, i),
                                quo_json_ref (quo_json_nth (object, i)));
    }

  return changed;
}

/* The latencies, with a region renamed or taken away in its row and in all columns. */
static QuoJson *
change_regions (const QuoJson *regions,
                const char    *old_name,
                const char    *name)
{
  g_autoptr (QuoJson) rows = rename_member (regions, old_name, name);
  QuoJson *changed = quo_json_new_object ();

  quo_json_set_span (changed, quo_json_span (regions));
  for (guint i = 0; i < quo_json_length (rows); i++)
    {
      const QuoJson *row = quo_json_nth (rows, i);

      quo_json_append_member (changed, quo_json_key (rows, i), quo_json_key_place (rows, i),
                              quo_json_get (row, old_name) != NULL
                                ? rename_member (row, old_name, name)
                                : quo_json_ref (row));
    }

  return changed;
}

/* (transfer full): the nodes, each in the region that it was in. */
static QuoJson *
change_nodes (const QuoJson *nodes,
              const char    *old_name,
              const char    *name)
{
  QuoJson *changed = quo_json_ref (nodes);

  for (guint i = 0; quo_json_kind (nodes) == QUO_JSON_ARRAY && i < quo_json_length (nodes);
       i++)
    {
      const QuoJson *node = quo_json_nth (nodes, i);
      QuoJson *before = changed;
      QuoJson *region;

      if (g_strcmp0 (quo_json_get_text (node, "region"), old_name) != 0)
        continue;
      region = name != NULL ? quo_json_new_string (name) : NULL;
      changed = quo_json_with_nth (changed, i,
                                   region != NULL
                                     ? quo_json_with (node, "region", region)
                                     : quo_json_without (node, "region"));
      quo_json_unref (before);
    }

  return changed;
}

static QuoScenario *
fail_region (gboolean      is_taken,
             const char   *name,
             GError      **error)
{
  if (is_taken)
    g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_DUPLICATE,
                 _("the name “%s” is already in use"), name);
  else
    g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_UNKNOWN,
                 _("unknown region “%s”"), name);

  return NULL;
}

/**
 * quo_scenario_with_region:
 * @self: a scenario
 * @region: the name of a region
 * @name: (nullable): its new name; %NULL: it goes, and its nodes are in none
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when there is no such
 *   region or the name is taken
 */
QuoScenario *
quo_scenario_with_region (QuoScenario  *self,
                          const char   *region,
                          const char   *name,
                          GError      **error)
{
  static const char path[] = "/network/topology/regions";
  g_autoptr (QuoScenario) moved = NULL;
  const QuoJson *network;
  const QuoJson *topology;
  const QuoJson *regions;

  g_return_val_if_fail (self != NULL && region != NULL, NULL);

  network = quo_json_get (self->root, "network");
  topology = network != NULL ? quo_json_get (network, "topology") : NULL;
  regions = quo_scenario_n_values (self, path) > 0 ? quo_json_get (topology, "regions")
                                                   : NULL;
  if (regions == NULL || quo_json_get (regions, region) == NULL)
    return fail_region (FALSE, region, error);
  if (name != NULL && quo_json_get (regions, name) != NULL)
    return fail_region (TRUE, name, error);

  QuoJson *nodes = change_nodes (quo_json_get (self->root, "nodes"), region, name);

  if (name == NULL && quo_json_length (regions) == 1)
    {
      moved = quo_scenario_with_root (self, quo_json_with (self->root, "nodes", nodes), error);
      return moved != NULL ? quo_scenario_without_value (moved, path, error) : NULL;
    }

  QuoJson *there = quo_json_with (topology, "regions",
                                  change_regions (regions, region, name));
  g_autoptr (QuoJson) root = quo_json_with (self->root, "network",
                                            quo_json_with (network, "topology", there));

  return quo_scenario_with_root (self, quo_json_with (root, "nodes", nodes), error);
}
