/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/stalest.h"

#include "check/search/stale-reads.h"
#include "run/run-private.h"

/* Whether an author's captions or expected results may refer to the checker's own choice. */
static gboolean
points_at_operations (QuoScenario *scenario)
{
  for (guint i = 0; i < quo_scenario_n_expectations (scenario); i++)
    if (quo_scenario_expectation (scenario, i)->kind == QUO_EXPECT_RESULT)
      return TRUE;
  return quo_scenario_n_story (scenario) > 0;
}

/* Returns @culprit unless it reads a value that was written, and another read is staler. */
static guint32
find_stalest (QuoHistory *history, guint32 culprit)
{
  g_autofree QuoTime *ages = quo_register_read_ages (history);
  guint32 stalest = culprit;

  for (guint32 i = 0; ages[culprit] != QUO_AGE_NONE && i < quo_history_operations (history)->n; i++)
    if (ages[i] > ages[stalest])
      stalest = i;
  return stalest;
}

/* Replaces a violation in @part of a simulation's history with that of its stalest read. The checker
 * confirms it on that read and the updates of its key. */
void
quo_run_prefer_stalest (QuoRun *self,
                        QuoHistory *part,
                        const QuoCheckOptions *options,
                        QuoVerdict **verdict)
{
  const QuoOperations *o = quo_history_operations (part);
  QuoVerdict *first = *verdict;
  gboolean bounds_age
    = first->model == QUO_MODEL_LINEARIZABLE || first->model == QUO_MODEL_BOUNDED_TIME;
  gboolean has_culprit = first->kind == QUO_VERDICT_VIOLATED && first->culprit < o->n;

  if (!bounds_age || !has_culprit || self->scenario == NULL
      || points_at_operations (self->scenario))
    return;
  /* A program is debugged from its first wrong answer, of which later ones may be consequences. */
  if (quo_trace_declaration (quo_run_trace (self))->has_programs)
    return;

  guint32 read = find_stalest (part, first->culprit);

  if (read == first->culprit)
    return;

  g_autoptr (GArray) chosen = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint32 i = 0; i < o->n; i++)
    if (i == read || (o->kind[i] != QUO_OPERATION_READ && o->key[i] == o->key[read]))
      g_array_append_val (chosen, i);

  g_autoptr (QuoHistory) selected
    = quo_history_select (part, (const guint32 *) chosen->data, chosen->len);
  g_autoptr (QuoVerdict) worst = quo_check (selected, first->model, options);

  quo_verdict_translate (worst, (const guint32 *) chosen->data);
  if (worst->kind != QUO_VERDICT_VIOLATED || worst->culprit != read)
    return;
  worst->n_checked = first->n_checked;
  worst->within = first->within;
  worst->n_versions = first->n_versions;
  g_clear_pointer (&worst->assumptions, g_ptr_array_unref);
  worst->assumptions = g_steal_pointer (&first->assumptions);
  quo_verdict_free (first);
  *verdict = g_steal_pointer (&worst);
}
