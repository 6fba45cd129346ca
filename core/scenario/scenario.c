/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/scenario.h"

#include "base/gettext.h"
#include "json/scan.h"
#include "monitor/monitor.h"
#include "scenario/focus.h"
#include "scenario/form/canonical.h"
#include "scenario/language.h"
#include "scenario/lesson-private.h"

#include <stdio.h>
#include <string.h>

static void
expectation_clear (gpointer data)
{
  QuoExpectation *expectation = data;

  g_clear_pointer (&expectation->nodes, g_array_unref);
}

QuoScenario *
quo_scenario_alloc (const char *name,
                    QuoJson    *root)
{
  QuoScenario *self = g_new0 (QuoScenario, 1);

  g_atomic_ref_count_init (&self->ref_count);
  self->name = g_strdup (name);
  self->root = quo_json_ref (root);
  self->is_english = quo_language_is_english ();
  self->by_id = g_hash_table_new (g_str_hash, g_str_equal);
  self->clients = g_ptr_array_new ();
  self->script = g_array_new (FALSE, TRUE, sizeof (QuoScriptEntry));
  self->story = g_array_new (FALSE, TRUE, sizeof (QuoStoryStep));
  self->steps = g_array_new (FALSE, TRUE, sizeof (QuoLessonStep));
  self->owned = g_ptr_array_new_with_free_func (g_free);
  self->conditions = g_array_new (FALSE, TRUE, sizeof (QuoExpectation));
  g_array_set_clear_func (self->conditions, expectation_clear);
  self->expect = g_array_new (FALSE, TRUE, sizeof (QuoExpectation));
  g_array_set_clear_func (self->expect, expectation_clear);
  self->asked = g_array_new (FALSE, TRUE, sizeof (QuoExpectation));
  g_array_set_clear_func (self->asked, expectation_clear);

  return self;
}

static gboolean
find_protocol (QuoReader *reader)
{
  const QuoJson *name = quo_json_get (reader->scenario->root, "protocol");
  const QuoProtocol * const *all = quo_protocols ();
  g_autoptr (GPtrArray) known = g_ptr_array_new ();

  /* The check of the form reports a missing key before it needs the protocol. */
  if (name == NULL)
    return TRUE;
  if (quo_json_kind (name) != QUO_JSON_STRING)
    return quo_reader_check (reader, &quo_form_name, name);

  reader->protocol = quo_protocol_find (quo_json_text (name));
  reader->scenario->protocol = reader->protocol;
  if (reader->protocol != NULL)
    return TRUE;

  for (guint i = 0; all[i] != NULL; i++)
    g_ptr_array_add (known, (char *) all[i]->declaration.id);

  return quo_reader_fail_name (reader, name, quo_json_text (name),
                               _("a protocol"), known);
}

static gboolean
read_head (QuoReader *reader)
{
  QuoScenario *self = reader->scenario;
  const QuoJson *tags = quo_json_get (self->root, "tags");
  const QuoJson *limits = quo_json_get (self->root, "limits");
  const QuoJson *seed = quo_json_get (self->root, "seed");
  guint n_tags = quo_json_length (tags);

  self->title = quo_reader_prose (self->root, "title");
  self->summary = quo_reader_prose (self->root, "summary");
  self->tags = g_new0 (const char *, n_tags + 1);
  for (guint i = 0; i < n_tags; i++)
    self->tags[i] = quo_json_text (quo_json_nth (tags, i));
  self->seed = 1;
  if (seed != NULL && !quo_json_uint (seed, &self->seed))
    return quo_reader_fail (reader, QUO_SCENARIO_ERROR_RANGE, seed,
                            _("expected an integer from 0 to %s"),
                            "18446744073709551615");
  self->until = quo_json_get_time (self->root, "until", QUO_TIME_NEVER);
  self->time_limit = quo_json_get_time (limits, "time", QUO_TIME_NEVER);
  self->lag_threshold = quo_json_get_time (quo_json_get (self->root, "monitor"),
                                           "threshold", QUO_MONITOR_THRESHOLD);

  return TRUE;
}

/* Notes the id and time of each action. A random time counts as its median. */
static void
list_script (QuoReader *reader)
{
  const QuoJson *script = quo_json_get (reader->scenario->root, "script");
  const GArray *actions = reader->config->actions;
  guint n = quo_json_length (script);

  g_array_set_size (reader->scenario->script, n);
  for (guint i = 0; i < n; i++)
    g_array_index (reader->scenario->script, QuoScriptEntry, i).id =
      quo_reader_text (quo_json_nth (script, i), "do", "");
  for (guint i = 0; i < actions->len; i++)
    {
      const QuoAction *action = &g_array_index (actions, QuoAction, i);

      g_array_index (reader->scenario->script, QuoScriptEntry,
                     action->script_index).time =
        quo_distribution_quantile (action->at, 0.5);
    }
}

static void
share_script (QuoCompiledScript       *self,
              const QuoCompiledScript *other)
{
  *self = *other;
  g_array_ref (self->actions);
  quo_names_ref (self->names);
}

static gboolean
compile_script (QuoReader *reader)
{
  QuoCompiledScript script = { reader->config->actions, reader->names,
                               quo_names_get_n (reader->names) };

  if (!quo_reader_script (reader))
    return FALSE;
  script.end_name = quo_names_get_n (reader->names);
  if (reader->keeps_script)
    share_script (&reader->scenario->compiled, &script);

  return TRUE;
}

/* Gives the configuration its actions, and the names to which they refer. */
static gboolean
read_script (QuoReader *reader)
{
  const QuoCompiledScript *script = &reader->scenario->compiled;

  if (script->actions == NULL)
    return compile_script (reader);

  g_assert (quo_names_get_n (reader->names) == script->first_name);
  for (guint32 i = script->first_name; i < script->end_name; i++)
    quo_names_intern (reader->names, quo_names_get (script->names, i));
  g_array_unref (reader->config->actions);
  reader->config->actions = g_array_ref (script->actions);

  return TRUE;
}

/* Makes the engine's configuration. A topology may be large, so it is generated only
 * for a run. */
static gboolean
read_config (QuoReader *reader,
             gboolean   is_for_run)
{
  const QuoProtocol *protocol = reader->protocol;
  QuoSimConfig *config = quo_sim_config_new (&protocol->declaration,
                                             &protocol->behaviour,
                                             reader->scenario->n_nodes);

  reader->config = config;
  reader->names = config->names;
  config->seed = reader->scenario->seed;
  config->until = reader->scenario->until;

  gboolean is_valid = quo_reader_options (reader) && quo_reader_nodes (reader)
                      && quo_reader_clients (reader) && quo_reader_network (reader)
                      && quo_reader_topology (reader, is_for_run)
                      && quo_reader_initial (reader) && read_script (reader)
                      && quo_reader_chaos (reader);

  reader->n_input_names = quo_names_get_n (config->names);

  return is_valid;
}

gboolean
quo_reader_read_all (QuoReader *reader)
{
  reader->is_past_form = quo_reader_check_format (reader) && find_protocol (reader)
                         && quo_reader_refuse_command (reader)
                         && (reader->has_valid_form
                             || quo_reader_check (reader, &quo_form_scenario,
                                                  reader->scenario->root));

  return reader->is_past_form && read_head (reader) && quo_reader_cluster (reader)
         && quo_reader_lifelines (reader)
         && read_config (reader, FALSE) && quo_reader_story (reader)
         && quo_reader_expect (reader) && quo_reader_task (reader) && quo_reader_experiment (reader)
         && quo_reader_figures (reader) && quo_reader_lesson (reader);
}

static void
add_references (GHashTable *references,
                QuoJson    *root)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_alloc ("", root);
  QuoReader reader = { .scenario = scenario, .references = references };

  quo_reader_read_all (&reader);
  g_clear_pointer (&reader.config, quo_sim_config_unref);
}

/* Returns the set of the values and keys in the tree that name a node or a client, by
 * their addresses. */
GHashTable *
quo_scenario_references (QuoScenario *self)
{
  static const char *const scripts[] = { "solution", "given" };
  GHashTable *references = g_hash_table_new (NULL, NULL);

  add_references (references, self->root);

  /* The names in a task's scripts are looked up only when they are the script. */
  for (guint i = 0; i < G_N_ELEMENTS (scripts); i++)
    {
      QuoJson *script = quo_json_get (quo_json_get (self->root, "task"), scripts[i]);
      g_autoptr (QuoJson) root
        = script != NULL ? quo_json_with (self->root, "script", quo_json_ref (script)) : NULL;

      if (root != NULL)
        add_references (references, root);
    }

  return references;
}

/* @original is NULL unless @root is an edit. */
static QuoScenario *
read_tree (const char   *name,
           QuoJson      *root,
           QuoScenario  *original,
           QuoEditScope  scope,
           GError      **error)
{
  gboolean has_valid_form = scope != QUO_EDIT_ANY;
  g_autoptr (QuoJson) canonical = has_valid_form ? quo_json_ref (root)
                                                 : quo_canonical_scenario (root);
  g_autoptr (QuoScenario) self = quo_scenario_alloc (name, canonical);
  QuoReader reader = { .scenario = self, .has_valid_form = has_valid_form,
                       .keeps_script = scope == QUO_EDIT_TRIAL, .error = error };

  if (scope == QUO_EDIT_SEED_OR_END && original->compiled.actions != NULL)
    share_script (&self->compiled, &original->compiled);

  gboolean is_right = (canonical == root || quo_reader_check_duplicates (&reader, canonical))
                      && quo_reader_read_all (&reader);

  if (is_right)
    {
      list_script (&reader);
      quo_facts_init (&reader);
    }
  g_clear_pointer (&reader.config, quo_sim_config_unref);

  return is_right ? g_steal_pointer (&self) : NULL;
}

/* @name is the file's name in messages. The scenario keeps the canonical form of @root. */
QuoScenario *
quo_scenario_new_from_tree (const char  *name,
                            QuoJson     *root,
                            GError     **error)
{
  g_return_val_if_fail (name != NULL && root != NULL, NULL);

  return read_tree (name, root, NULL, QUO_EDIT_ANY, error);
}

static void
source_unref (QuoSource *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  quo_json_unref (self->root);
  g_free (self->text);
  g_free (self);
}

/* @self is an edit of @original that is not shared yet. */
void
quo_scenario_inherit_origin (QuoScenario *self, QuoScenario *original)
{
  g_assert (self->bundled == NULL);

  self->bundled = original->bundled != NULL ? quo_json_ref (original->bundled) : NULL;
  self->is_starter = original->is_starter;
}

/* Reads @root as it is. The result keeps the source text and the command of @self. */
QuoScenario *
quo_scenario_read_edit (QuoScenario  *self,
                        QuoJson      *root,
                        QuoEditScope  scope,
                        GError      **error)
{
  QuoScenario *scenario = NULL;

  if (self->is_english)
    {
      QUO_LANGUAGE_SCOPE (TRUE);

      scenario = read_tree (self->name, root, self, scope, NULL);
    }
  /* An error is reported in the caller's language. */
  if (scenario == NULL)
    scenario = read_tree (self->name, root, self, scope, error);
  if (scenario == NULL)
    return NULL;
  scenario->command = g_strdupv (self->command);
  quo_facts_inherit (scenario, self);
  quo_scenario_inherit_origin (scenario, self);
  if (self->source != NULL)
    {
      g_atomic_ref_count_inc (&self->source->ref_count);
      scenario->source = self->source;
    }

  return scenario;
}

/* Reads any edited tree @root. A focus only affects pictures, so it gives way to an edit that
 * invalidates it. */
QuoScenario *
quo_scenario_new_from_edit (QuoScenario  *self,
                            QuoJson      *root,
                            GError      **error)
{
  g_return_val_if_fail (self != NULL && root != NULL, NULL);

  g_autoptr (QuoJson) edited = quo_lesson_follow_script (self->root, root);

  for (;;)
    {
      g_autoptr (GError) refusal = NULL;
      QuoScenario *scenario = quo_scenario_read_edit (self, edited, QUO_EDIT_ANY, &refusal);

      if (scenario != NULL)
        return scenario;

      QuoJson *less = quo_scenario_without_outdated_focus (self, edited, refusal);

      if (less == NULL)
        {
          g_propagate_error (error, g_steal_pointer (&refusal));
          return NULL;
        }
      quo_json_unref (edited);
      edited = less;
    }
}

/**
 * quo_scenario_with_seed:
 * @self: a scenario
 * @seed: any
 *
 * Returns: (transfer full): the new scenario
 */
QuoScenario *
quo_scenario_with_seed (QuoScenario *self,
                        guint64      seed)
{
  char spelling[24];

  g_return_val_if_fail (self != NULL, NULL);

  g_snprintf (spelling, sizeof spelling, "%" G_GUINT64_FORMAT, seed);

  g_autoptr (QuoJson) root = quo_json_with (self->root, "seed", quo_json_new_number (spelling));

  /* A sweep calls this for every run. No seed can invalidate the form, or cause a warning. */
  QuoScenario *scenario = quo_scenario_read_edit (self, root, QUO_EDIT_SEED_OR_END, NULL);

  if (scenario != NULL)
    scenario->has_no_warnings = g_atomic_int_get (&self->has_no_warnings);

  return scenario;
}

/* Like quo_scenario_with_seed(), but the facts are skipped even with the scenario's own seed. */
QuoScenario *
quo_scenario_with_sweep_seed (QuoScenario *self,
                              guint64      seed)
{
  QuoScenario *scenario = quo_scenario_with_seed (self, seed);

  scenario->skips_facts = TRUE;

  return scenario;
}

/**
 * quo_scenario_ref:
 * @self: a scenario
 *
 * Returns: (transfer full): @self
 */
QuoScenario *
quo_scenario_ref (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

/**
 * quo_scenario_unref:
 * @self: (transfer full): a scenario
 */
void
quo_scenario_unref (QuoScenario *self)
{
  g_return_if_fail (self != NULL);

  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  g_array_unref (self->asked);
  g_array_unref (self->expect);
  g_array_unref (self->story);
  g_array_unref (self->steps);
  g_array_unref (self->conditions);
  g_ptr_array_unref (self->owned);
  g_array_unref (self->script);
  g_clear_pointer (&self->compiled.actions, g_array_unref);
  g_clear_pointer (&self->compiled.names, quo_names_unref);
  g_clear_pointer (&self->regions, g_hash_table_unref);
  g_ptr_array_unref (self->clients);
  g_hash_table_unref (self->by_id);
  g_free (self->tags);
  g_strfreev (self->command);
  g_clear_pointer (&self->source, source_unref);
  g_clear_pointer (&self->bundled, quo_json_unref);
  quo_json_unref (self->root);
  g_free (self->name);
  g_free (self);
}

/**
 * quo_scenario_config:
 * @self: a scenario
 *
 * Compiles the scenario for the engine. Every call gives one of its own, since a
 * run adds names to its table; the same scenario gives equal ones.
 *
 * Returns: (transfer full): the configuration
 */
QuoSimConfig *
quo_scenario_config (QuoScenario *self)
{
  g_autoptr (GError) error = NULL;

  g_return_val_if_fail (self != NULL, NULL);

  QuoReader reader = {
    .scenario = self, .protocol = self->protocol, .error = &error,
  };

  /* This cannot fail, because the scenario was read once before. */
  read_config (&reader, TRUE);
  g_assert_no_error (error);

  return reader.config;
}

/**
 * quo_scenario_title:
 * @self: a scenario
 *
 * Returns: (transfer none): one line for a person to read, "" without one
 */
const char *
quo_scenario_title (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->title;
}

/**
 * quo_scenario_summary:
 * @self: a scenario
 *
 * Returns: (transfer none): one paragraph for a person to read, "" without one
 */
const char *
quo_scenario_summary (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->summary;
}

/**
 * quo_scenario_conclusion:
 * @self: a scenario
 *
 * Returns: (transfer none): the point of its run in one translated sentence, or ""
 */
const char *
quo_scenario_conclusion (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, "");

  QUO_IN_SCENARIO_LANGUAGE (self);

  return quo_reader_prose (self->root, "conclusion");
}

/**
 * quo_scenario_tags:
 * @self: a scenario
 *
 * Returns: (transfer none) (array zero-terminated=1): words to find it by
 */
const char * const *
quo_scenario_tags (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return (const char * const *) self->tags;
}

/**
 * quo_scenario_protocol:
 * @self: a scenario
 *
 * Returns: (transfer none): what the nodes run
 */
const QuoProtocol *
quo_scenario_protocol (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->protocol;
}

/**
 * quo_scenario_seed:
 * @self: a scenario
 *
 * Returns: its seed
 */
guint64
quo_scenario_seed (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->seed;
}

/**
 * quo_scenario_until:
 * @self: a scenario
 *
 * Returns: where a run ends, %QUO_TIME_NEVER when it goes on as long as one
 *   watches
 */
QuoTime
quo_scenario_until (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->until;
}

/**
 * quo_scenario_lag_threshold:
 * @self: a scenario
 *
 * Returns: the lag above which a replica raises an alert, ns
 */
QuoTime
quo_scenario_lag_threshold (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->lag_threshold;
}

/**
 * quo_scenario_n_actions:
 * @self: (nullable): a scenario
 *
 * Returns: how many actions its script has
 */
guint
quo_scenario_n_actions (QuoScenario *self)
{
  return self != NULL ? self->script->len : 0;
}

/**
 * quo_scenario_action_time:
 * @self: a scenario
 * @nth: an action of its script
 *
 * Returns: when it first happens; the median if the time is random
 */
QuoTime
quo_scenario_action_time (QuoScenario *self,
                          guint        nth)
{
  g_return_val_if_fail (self != NULL && nth < self->script->len, 0);

  return g_array_index (self->script, QuoScriptEntry, nth).time;
}

/**
 * quo_scenario_action_id:
 * @self: a scenario
 * @nth: an action of its script
 *
 * Returns: (transfer none): what it does: "crash"
 */
const char *
quo_scenario_action_id (QuoScenario *self,
                        guint        nth)
{
  g_return_val_if_fail (self != NULL && nth < self->script->len, NULL);

  return g_array_index (self->script, QuoScriptEntry, nth).id;
}

/**
 * quo_scenario_n_story:
 * @self: (nullable): a scenario
 *
 * Returns: how many steps its story has
 */
guint
quo_scenario_n_story (QuoScenario *self)
{
  return self != NULL ? self->story->len : 0;
}

/**
 * quo_scenario_story:
 * @self: a scenario
 * @nth: a step of its story, in the file's order
 *
 * Returns: (transfer none): the step
 */
const QuoStoryStep *
quo_scenario_story (QuoScenario *self,
                    guint        nth)
{
  g_return_val_if_fail (self != NULL && nth < self->story->len, NULL);

  return &g_array_index (self->story, QuoStoryStep, nth);
}

/**
 * quo_scenario_n_expectations:
 * @self: a scenario
 *
 * Returns: how many things a run is expected to show; what solves the task is not
 *   among them
 */
guint
quo_scenario_n_expectations (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, 0);

  return self->expect->len - self->n_goals;
}

const QuoExpectation *
quo_scenario_expectation (QuoScenario *self,
                          guint        nth)
{
  g_return_val_if_fail (self != NULL && nth < self->expect->len, NULL);

  return &g_array_index (self->expect, QuoExpectation, nth);
}

/* Does the same as quo_scenario_new_from_edit(), and takes @root. */
QuoScenario *
quo_scenario_with_root (QuoScenario  *self,
                        QuoJson      *root,
                        GError      **error)
{
  QuoScenario *scenario = quo_scenario_new_from_edit (self, root, error);

  quo_json_unref (root);

  return scenario;
}
