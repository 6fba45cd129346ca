/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Derives the options of the simulation from the settings of the experiment. The equivalents are
 * those of the database's preset. The presets are compiled in, so that quorate-lab, which may be
 * unable to read the data directory, makes the same plan.
 */

#include "contract/meaning.h"
#include "contract/option.h"
#include "experiment/plan-private.h"
#include "preset-resources.h"
#include "json/scan.h"

static QuoJson *
load_preset (const char *id)
{
  g_autofree char *path = g_strconcat ("/presets/", id, NULL);
  g_autoptr (GBytes) text = g_resource_lookup_data (quo_presets_get_resource (), path, 0, NULL);

  return quo_json_scan (id, g_bytes_get_data (text, NULL), g_bytes_get_size (text), NULL);
}

static void
edit (QuoPlanner *self, const char *path, const char *value)
{
  g_autoptr (GError) error = NULL;
  QuoScenario *next = quo_scenario_with_value (self->plan.simulated, path, value, &error);

  if (next == NULL)
    {
      self->plan.unmodelled = quo_planner_intern (self, quo_scenario_error_words (error));
      return;
    }
  quo_scenario_unref (self->plan.simulated);
  self->plan.simulated = next;
}

/* Ignores an option that the protocol lacks. "reads: primary" only routes the clients' requests,
 * in both runs, so it is as good as "reads: local". */
static void
set_option (QuoPlanner *self, const char *id, const char *value)
{
  g_autofree char *path = g_strconcat ("/options/", id, NULL);

  if (value != NULL && quo_planner_option (self, id) != NULL
      && !(g_str_equal (value, "local") && quo_planner_option_is (self, id, "primary")))
    edit (self, path, value);
}

/* The first member of an entry's "real" is the setting that the entry stands for. */
static void
apply_entry (QuoPlanner *self, const QuoJson *entry)
{
  const QuoJson *real = quo_json_get (entry, "real");
  const char *name = real != NULL ? quo_json_key (real, 0) : quo_json_get_text (entry, "setting");
  const char *value
    = real != NULL ? quo_json_text (quo_json_nth (real, 0)) : quo_json_get_text (entry, "value");
  const char *actual = name != NULL ? g_hash_table_lookup (self->settings, name) : NULL;
  g_auto (GStrv) terms = g_strsplit (quo_json_get_text (entry, "equivalent"), ", ", -1);

  if (actual == NULL || (value != NULL && !g_str_equal (value, actual)))
    return;
  for (guint i = 0; terms[i] != NULL; i++)
    {
      g_auto (GStrv) term = g_strsplit (terms[i], ": ", 2);

      set_option (self, term[0], term[1] != NULL ? term[1] : actual);
    }
}

/* A real session waits for a lagging server, whereas a simulated one asks again. */
static void
derive_sessions (QuoPlanner *self)
{
  static const char *const keys[][2] = {
    { "floor", "true" }, { "tries", "20" }, { "retry/wait", "100ms" }, { "retry/factor", "1" }
  };
  gboolean is_causal = quo_planner_setting_is (self, "causalConsistency", "true");
  guint n_listed = quo_json_length (quo_json_get (self->root, "clients"));

  if (is_causal && n_listed < self->config->n_clients)
    self->plan.unmodelled = "causalConsistency: true";
  for (guint i = 0; i < n_listed; i++)
    for (guint k = 0; k < (is_causal ? G_N_ELEMENTS (keys) : 1); k++)
      {
        g_autofree char *path = g_strdup_printf ("/clients/%u/%s", i, keys[k][0]);

        if (self->config->clients[i].has_floor != is_causal)
          edit (self, path, is_causal ? keys[k][1] : "false");
      }
}

/* Handles the equivalents that depend on more than one setting. */
static void
derive_combinations (QuoPlanner *self)
{
  QuoExperimentPlan *plan = &self->plan;
  gboolean is_redis = plan->database->kind == QUO_EXPERIMENT_REDIS;
  gint64 wait = is_redis ? quo_experiment_plan_number (plan, "wait") : 0;

  if (wait > 1)
    set_option (self, "replication", wait == plan->n_nodes - 1 ? "synchronous" : "majority");
  if (wait > 1 && wait != plan->n_nodes - 1 && wait != plan->n_nodes / 2)
    plan->unmodelled = "wait";
  if (is_redis && quo_experiment_plan_number (plan, "min-replicas-to-write") > 0)
    plan->unmodelled = "min-replicas-to-write";
  if (quo_planner_setting_is (self, "w", "1")
      && !quo_planner_setting_is (self, "readConcern", "local"))
    plan->unmodelled = "w: 1, readConcern";
  /* A real standby receives only flushed WAL, but a simulated one receives each write at once. */
  if (quo_planner_setting_is (self, "synchronous_commit", "off") && plan->n_nodes > 1)
    plan->unmodelled = "synchronous_commit: off";
  /* An operator's promotion does not wait for a node that holds the only copy of a write. */
  if (quo_planner_option_is (self, "fail-over", "manual"))
    set_option (self, "fail-over-loss", "accepted");
}

static void
derive (QuoPlanner *self)
{
  g_autoptr (QuoJson) preset = load_preset (self->plan.database->id);
  const QuoJson *entries = quo_json_get (quo_json_get (preset, "preset"), "settings");
  const char *level = g_hash_table_lookup (self->settings, "isolation");

  derive_sessions (self);
  /* No preset has transactions. PostgreSQL implements REPEATABLE READ as snapshot isolation. */
  if (level != NULL
      && quo_declaration_is_about (&quo_scenario_protocol (self->plan.scenario)->declaration,
                                   QUO_ABOUT_COMMIT))
    set_option (self, "isolation", g_str_equal (level, "repeatable-read") ? "snapshot" : level);
  else if (!quo_planner_protocol_is (self, quo_json_get_text (preset, "protocol")))
    self->plan.unmodelled = self->plan.database->name;
  else
    {
      set_option (self, "visibility",
                  quo_json_get_text (quo_json_get (preset, "options"), "visibility"));
      set_option (self, "execution-time", "0s");
      set_option (self, "flush-interval", "0s");
      if (quo_planner_option_is (self, "reads", "lease"))
        set_option (self, "reads", "local");
      for (guint i = 0; i < quo_json_length (entries); i++)
        apply_entry (self, quo_json_nth (entries, i));
      derive_combinations (self);
    }
}

/* Sets the plan's simulated scenario and the planner's configuration, which the caller frees. */
QuoSimConfig *
quo_planner_derive_options (QuoPlanner *self)
{
  g_autoptr (QuoSimConfig) given = quo_scenario_config (self->plan.scenario);
  g_autoptr (GString) changes = g_string_new (NULL);

  self->config = given;
  derive (self);

  QuoSimConfig *derived = quo_scenario_config (self->plan.simulated);

  for (const QuoOptionSpec *option = given->declaration->options; option->id != NULL; option++)
    {
      g_autofree char *text = quo_option_get_text (option, derived->options, derived->names);

      if (!quo_planner_option_is (self, option->id, text))
        g_string_append_printf (changes, "%s“%s: %s”", changes->len > 0 ? ", " : "", option->id,
                                text);
    }
  for (guint i = 0; i < given->n_clients; i++)
    if (given->clients[i].has_floor != derived->clients[i].has_floor)
      {
        g_string_append_printf (changes, "%s“floor: %s”", changes->len > 0 ? ", " : "",
                                derived->clients[i].has_floor ? "true" : "false");
        break;
      }
  self->plan.derived = changes->len > 0 ? quo_planner_intern (self, changes->str) : NULL;
  self->config = derived;
  return derived;
}
