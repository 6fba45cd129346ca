/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds an expected consistency model that the protocol's options cannot keep. */

#include "explore/meaning.h"

#include "explore/search.h"
#include "json/members.h"
#include "run/run.h"

/* With more nodes even a short search takes long. */
#define NODES_MAX 9

/* Returns a scenario that violates @model, or NULL. The optional @ret_holds tells whether
 * the model was checked and never violated. */
static QuoScenario *
search_briefly (QuoScenario         *scenario,
                const char          *model,
                const volatile gint *is_cancelled,
                gboolean            *ret_holds)
{
  const QuoSearchPlan plan = { .scenario = scenario, .only = model, .seed = 1, .is_raw = TRUE,
                               .n_runs = 2 * QUO_SEARCH_PIECE, .n_threads = 1 };
  g_auto (QuoSearchResult) found = { 0 };

  quo_search (&plan, is_cancelled, NULL, NULL, &found, NULL);
  if (ret_holds != NULL)
    *ret_holds = found.scenario == NULL && found.totals.counts[QUO_TRIAL_PASSED] > 0;

  return g_steal_pointer (&found.scenario);
}

/* The schedule that is known to break the model is tried first: that is one run. */
static gboolean
is_remedy (const QuoContradiction *self,
           QuoScenario            *scenario,
           QuoScenario            *broken,
           const volatile gint    *is_cancelled)
{
  g_autofree char *path = g_strconcat ("/options/", self->option, NULL);
  g_autoptr (QuoScenario) changed = quo_scenario_with_value (scenario, path, self->value, NULL);
  g_autoptr (QuoScenario) mended = quo_scenario_with_value (broken, path, self->value, NULL);
  g_autoptr (QuoScenario) again = NULL;
  g_autoptr (QuoRun) run = NULL;
  gboolean holds;

  if (changed == NULL || mended == NULL)
    return FALSE;
  run = quo_run_new (mended, QUO_TIME_NEVER, is_cancelled, NULL, NULL);
  if (quo_run_n_outcomes (run) == 0 || quo_run_outcome (run, 0)->verdict == QUO_VERDICT_VIOLATED)
    return FALSE;
  again = search_briefly (changed, self->model, is_cancelled, &holds);

  return holds;
}

/* Tries every value of each option that is a choice. */
static void
find_remedy (QuoContradiction    *self,
             QuoScenario         *scenario,
             QuoScenario         *broken,
             const volatile gint *is_cancelled)
{
  static const char * const truths[] = { "true", "false", NULL };
  const QuoOptionSpec *option = quo_scenario_protocol (scenario)->declaration.options;

  for (; option != NULL && option->id != NULL; option++)
    {
      const char * const *values = option->type == QUO_OPTION_BOOL ? truths : option->values;

      for (guint i = 0; values != NULL && values[i] != NULL; i++)
        {
          self->option = option->id;
          self->value = values[i];
          if (is_remedy (self, scenario, broken, is_cancelled))
            return;
        }
    }
  self->option = self->value = NULL;
}

/* The model that is expected of the whole run, without a bound of its own; or NULL. */
static const char *
promised_model (const QuoJson *expectation)
{
  const char *verdict = quo_json_get_text (expectation, "verdict");
  const char *scope = quo_json_get_text (expectation, "scope");

  if (g_strcmp0 (verdict, "violated") == 0 || g_strcmp0 (scope, "seed") == 0
      || quo_json_length (expectation) > 1u + (verdict != NULL) + (scope != NULL))
    return NULL;

  return quo_json_get_text (expectation, "model");
}

/* A single client seldom sees an old value. Where the protocol has reads, one more client
 * reads beside the last node. */
static QuoScenario *
with_reader (QuoScenario *scenario)
{
  guint nth = quo_scenario_n_values (scenario, "/clients");
  g_autofree char *path = g_strdup_printf ("/clients/%u/at", nth);
  g_autofree char *node = quo_scenario_participant (scenario, quo_scenario_n_nodes (scenario) - 1);
  g_autoptr (QuoScenario) added = NULL;
  QuoScenario *placed = NULL;

  if (nth == 1)
    added = quo_scenario_with_item (
      scenario, "/clients", nth,
      "{\"id\": \"onlooker\", \"workload\": {\"rate\": \"10/s\", \"reads\": 1}}", NULL);
  if (added != NULL)
    placed = quo_scenario_with_value (added, path, node, NULL);

  return placed != NULL ? placed : quo_scenario_ref (scenario);
}

/**
 * quo_contradiction_find:
 * @scenario: a scenario
 * @is_cancelled: (nullable): ends it soon when it is not zero
 *
 * Searches briefly, on one core, for faults that break a model that is expected to hold,
 * and then for one changed option under which the same search finds none.
 *
 * Returns: (transfer full) (nullable): the first contradiction; %NULL when none was found
 */
QuoContradiction *
quo_contradiction_find (QuoScenario         *scenario,
                        const volatile gint *is_cancelled)
{
  const QuoJson *expect = quo_json_get (quo_scenario_json (scenario), "expect");

  if (quo_scenario_n_nodes (scenario) > NODES_MAX)
    return NULL;

  g_autoptr (QuoScenario) watched = with_reader (scenario);

  for (guint i = 0; i < quo_json_length (expect); i++)
    {
      const char *model = promised_model (quo_json_nth (expect, i));
      g_autoptr (QuoScenario) broken
        = model != NULL ? search_briefly (watched, model, is_cancelled, NULL) : NULL;
      g_autoptr (QuoContradiction) self = NULL;

      if (broken == NULL)
        continue;
      self = g_new0 (QuoContradiction, 1);
      self->model = g_strdup (model);
      find_remedy (self, watched, broken, is_cancelled);

      return is_cancelled != NULL && g_atomic_int_get (is_cancelled) ? NULL
                                                                     : g_steal_pointer (&self);
    }

  return NULL;
}

/**
 * quo_contradiction_free:
 * @self: (transfer full): a contradiction
 */
void
quo_contradiction_free (QuoContradiction *self)
{
  g_free (self->model);
  g_free (self);
}
