/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The levels of a narration step. */

#include "run/relevance-private.h"

/**
 * quo_relevance_new_for_step:
 * @run: a run
 * @step: a narration step of its scenario, from 0
 *
 * Returns: (transfer full): a set whose subject is the run's subject since the previous step, at
 *   the participants that the step looks at; the rest of the run's subject is context
 */
QuoRelevance *
quo_relevance_new_for_step (QuoRun *run, guint step)
{
  g_return_val_if_fail (run != NULL && step < quo_scenario_n_story (quo_run_scenario (run)), NULL);

  QuoScenario *scenario = quo_run_scenario (run);
  const QuoStoryStep *told = quo_scenario_story (scenario, step);
  QuoTrace *trace = quo_run_trace (run);
  QuoRelevance *self = quo_relevance_derive (quo_run_relevance (run), QUO_LEVEL_CONTEXT);
  guint32 first = step > 0 ? quo_trace_find (trace, quo_scenario_story (scenario, step - 1)->at) : 0;
  guint32 end = quo_trace_find (trace, told->at);

  for (guint32 i = first; i < end; i++)
    {
      guint node = quo_trace_node (trace, i);
      char buffer[32];

      if (quo_relevance_level (self->own, i) == QUO_LEVEL_SUBJECT
          && (told->look_at[0] == NULL || node == G_MAXUINT
              || g_strv_contains (told->look_at, quo_trace_label (trace, node, buffer))))
        quo_relevance_raise (self, i, QUO_LEVEL_SUBJECT);
    }
  return self;
}
