/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/algorithm/bugs.h"

#include "base/data-path.h"
#include "base/gettext.h"
#include "contract/algorithm.h"
#include "protocol/commentary.h"
#include "run/run-private.h"
#include "scenario/lesson.h"
#include "trace/text/describe.h"

#define SEARCH_SYNC "5ms"

static const QuoBugSpec *
find_bug (const QuoDeclaration *declaration, guint fault)
{
  const QuoAlgorithm *algorithm = quo_algorithm_of (declaration);

  return algorithm != NULL ? quo_algorithm_find_bug (algorithm, 0, fault) : NULL;
}

/* Returns the translated name of the rule that @fault breaks, or NULL if no listing has it. */
const char *
quo_bug_rule_name (const QuoDeclaration *declaration, guint fault)
{
  const QuoBugSpec *bug = find_bug (declaration, fault);

  return bug != NULL ? _ (bug->name) : NULL;
}

/* Returns: (transfer full): the ids of the injected bugs; none if @scenario is %NULL */
char **
quo_scenario_bug_ids (QuoScenario *scenario)
{
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();

  if (scenario == NULL || !quo_scenario_has_mistakes (scenario))
    return g_strv_builder_end (ids);

  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);
  const QuoFaultSpec *faults = config->declaration->faults;

  for (guint i = 0; faults[i].id != NULL; i++)
    if (config->faults >> i & 1)
      g_strv_builder_add (ids, faults[i].id);
  return g_strv_builder_end (ids);
}

static gboolean
is_bypassed (const QuoSimConfig *config, const QuoTransitionSpec *transition)
{
  const QuoDeclaration *declaration = config->declaration;
  const char *from = declaration->roles[transition->from].id;

  for (const QuoBypassSpec *bypass = quo_commentary_of (declaration)->bypasses;
       bypass != NULL && bypass->bug != NULL; bypass++)
    {
      int fault = quo_declaration_find_fault (declaration, bypass->bug);
      gboolean is_about_it = g_str_equal (bypass->trigger, transition->id)
                             && (bypass->from == NULL || g_str_equal (bypass->from, from));

      g_assert (fault >= 0);
      if (is_about_it && (config->faults >> fault & 1))
        return TRUE;
    }
  return FALSE;
}

/* Returns: (transfer full): what can take the declared @transition in @run, translated */
char *
quo_run_trigger_text (QuoRun *run, guint transition)
{
  const QuoTransitionSpec *spec
    = &quo_trace_declaration (quo_run_trace (run))->transitions[transition];
  QuoSim *sim = quo_run_sim (run);
  const QuoSimConfig *config = sim != NULL ? quo_sim_get_config (sim) : NULL;

  if (config == NULL || config->faults == 0 || !is_bypassed (config, spec))
    return g_strdup (_ (spec->id));
  /* Translators: the label of a state transition. %s is its trigger, such as "all YES". */
  return g_strdup_printf (_ ("%s or injected bug"), _ (spec->id));
}

/* Returns whether the same bugs are injected into all of @n scenarios, where @n is at least 1. */
gboolean
quo_scenarios_share_bugs (QuoScenario *const *scenarios, guint n)
{
  g_auto (GStrv) first = quo_scenario_bug_ids (scenarios[0]);

  for (guint i = 1; i < n; i++)
    {
      g_auto (GStrv) ids = quo_scenario_bug_ids (scenarios[i]);

      if (!g_strv_equal ((const char *const *) first, (const char *const *) ids))
        return FALSE;
    }
  return TRUE;
}

/**
 * quo_scenario_bug_notice:
 * @scenario: (nullable): the subject of a report or figure
 *
 * Returns: (transfer full) (nullable): "Injected bug: forget-vote", or %NULL if there is none
 */
char *
quo_scenario_bug_notice (QuoScenario *scenario)
{
  g_auto (GStrv) ids = quo_scenario_bug_ids (scenario);
  g_autoptr (GString) list = g_string_new (NULL);
  guint n = g_strv_length (ids);

  if (n == 0)
    return NULL;
  for (guint i = 0; i < n; i++)
    g_string_append_printf (list, "%s%s", i > 0 ? ", " : "", quo_declared_name (ids[i]));
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Injected bug: %s", "Injected bugs: %s", n),
                          list->str);
}

/* Like quo_scenario_bug_notice(), for the steps of a story. A lesson explains its bugs in its own
 * words and at its own pace, so the notice of a lesson has no ids. */
char *
quo_lesson_bug_notice (QuoScenario *scenario)
{
  if (scenario == NULL || !quo_scenario_is_lesson (scenario))
    return quo_scenario_bug_notice (scenario);

  g_auto (GStrv) ids = quo_scenario_bug_ids (scenario);
  guint n = g_strv_length (ids);

  if (n == 0)
    return NULL;
  return g_strdup (g_dngettext (GETTEXT_PACKAGE, "This run has an injected bug.",
                                "This run has injected bugs.", n));
}

static QuoScenario *
with_bugs (QuoScenario *scenario, guint64 faults)
{
  const QuoFaultSpec *specs = quo_scenario_protocol (scenario)->declaration.faults;
  g_autoptr (GString) kept = g_string_new ("[");

  for (guint i = 0; specs[i].id != NULL; i++)
    if (faults >> i & 1)
      g_string_append_printf (kept, "%s\"%s\"", kept->len > 1 ? ", " : "", specs[i].id);
  g_string_append_c (kept, ']');
  return quo_scenario_with_value_json (scenario, "fault", kept->str, NULL);
}

/* Returns a new scenario in which to search for the harm of @fault, one of the bugs of @scenario.
 * It has no other bug, whose harm the search might find first. Its disk writes take time by
 * default, because no crash can interrupt an instant one. */
QuoScenario *
quo_bug_prepare_search (QuoScenario *scenario, guint fault)
{
  g_autoptr (QuoScenario) alone = with_bugs (scenario, (guint64) 1 << fault);
  g_autofree char *sync = quo_scenario_value_json (scenario, "/disk/sync");

  g_assert (alone != NULL);
  return sync != NULL ? g_steal_pointer (&alone)
                      : quo_scenario_with_value (alone, "/disk/sync", SEARCH_SYNC, NULL);
}

/* Returns: (transfer full): @run's scenario with the subset @faults of its bugs, simulated for as
 * long as @run */
QuoRun *
quo_rerun_with_bugs (QuoRun *run, guint64 faults, const volatile gint *is_cancelled)
{
  g_autoptr (QuoScenario) scenario = with_bugs (run->scenario, faults);
  QuoTime until = run->status == QUO_SIM_MORE ? quo_run_end (run) : run->horizon;

  g_assert (scenario != NULL);

  /* Only a run without an explicit end makes its final checks. */
  if (until == quo_run_planned_end (scenario))
    until = QUO_TIME_NEVER;
  return quo_run_new (scenario, until, is_cancelled, NULL, NULL);
}

gboolean
quo_bug_has_example (const QuoDeclaration *declaration, guint fault)
{
  const QuoBugSpec *bug = find_bug (declaration, fault);

  return bug != NULL && bug->example != NULL;
}

/**
 * quo_bug_load_example:
 * @fault: a bug that has an example
 * @error: set if the installed file cannot be read
 *
 * Returns: (transfer full) (nullable): a small scenario in which @fault is injected and does harm
 */
QuoScenario *
quo_bug_load_example (const QuoDeclaration *declaration, guint fault, GError **error)
{
  const QuoBugSpec *bug = find_bug (declaration, fault);

  g_return_val_if_fail (bug != NULL && bug->example != NULL, NULL);

  g_autofree char *name = g_strconcat ("scenarios/", bug->example, QUO_SCENARIO_SUFFIX, NULL);
  g_autofree char *path = quo_data_path (name);

  return quo_scenario_new_from_file (path, error);
}
