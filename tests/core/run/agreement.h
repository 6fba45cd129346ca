/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds runs from text, and compares the routes to their verdicts. */

#include "common/history.h"
#include "history/formats/reader.h"
#include "run/verdicts.h"

#include <string.h>

/* Single quotes in @json stand for double quotes. */
static inline QuoRun *
run_of_scenario (const char *json)
{
  g_autofree char *text = g_strdelimit (g_strdup (json), "'", '"');
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("test", text, strlen (text), &error);

  g_assert_no_error (error);

  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

static inline QuoRun *
run_of_history (const char *text)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) history = history_read ("test", text, strlen (text), NULL, &error);

  g_assert_no_error (error);

  return quo_run_new_from_history (history, "test");
}

/* @expected: "holds", "violated", or the reason why the model is undecided */
static inline void
assert_verdict (QuoRun *run, QuoModel model, const char *expected)
{
  g_autoptr (QuoVerdict) verdict = quo_run_check (run, model, NULL, -1, NULL);
  const char *found = verdict->kind == QUO_VERDICT_UNDECIDED ? quo_reason_ids[verdict->reason]
                                                             : quo_verdict_ids[verdict->kind];

  if (!g_str_equal (found, expected))
    g_error ("%s: %s, expected %s: %s\n%s", quo_model_spec (model)->id, found, expected,
             verdict->sentence, quo_history_write (quo_run_history (run)));
}

/* Checks all models of @run together, and each model of @other on its own. */
static inline void
assert_same_verdicts (QuoRun *run, QuoRun *other)
{
  QuoVerdict *all[QUO_N_MODELS];

  quo_run_check_models (run, QUO_MODEL_BIT (QUO_N_MODELS) - 1, NULL, all);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      g_autoptr (QuoVerdict) expected = all[model];
      g_autoptr (QuoVerdict) found = quo_run_check (other, model, NULL, -1, NULL);

      /* An export lacks the replicas' states, which decide only what the reads leave open. */
      if (quo_assumptions_contain (expected->assumptions, "replica-states")
          && quo_run_scenario (other) == NULL)
        {
          g_assert_cmpint (model, ==, QUO_MODEL_EVENTUAL);
          g_assert_cmpint (found->kind, ==, QUO_VERDICT_UNDECIDED);
          continue;
        }
      if (found->kind != expected->kind)
        g_error ("%s: %s (%s), expected %s (%s)\n%s", quo_model_spec (model)->id,
                 quo_verdict_ids[found->kind], found->sentence, quo_verdict_ids[expected->kind],
                 expected->sentence, quo_history_write (quo_run_history (other)));
      g_assert_cmpuint (found->n_checked, ==, expected->n_checked);
      g_assert_cmpint (found->within, ==, expected->within);
      g_assert_cmpint (found->n_versions, ==, expected->n_versions);
    }
}

static inline void
assert_export_agrees (QuoRun *run)
{
  g_autofree char *lines = quo_history_write (quo_run_history (run));
  g_autoptr (QuoRun) again = run_of_history (lines);

  assert_same_verdicts (run, again);
}
