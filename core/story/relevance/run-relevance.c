/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The levels that a run owns, and the sets for a filter and for problems. */

#include "answer/problems.h"
#include "run/derived.h"
#include "story/relevance/relevance-private.h"

static void
explain_problem (QuoRelevance *self, const QuoProblem *problem)
{
  QuoLevels levels = { self->marks, &self->raised };

  quo_levels_explain (&levels, problem->event);
  if (problem->invoke != QUO_NO_EVENT)
    quo_levels_explain (&levels, problem->invoke);
  if (problem->reply != QUO_NO_EVENT)
    quo_levels_explain (&levels, problem->reply);
  for (guint i = 0; i < problem->related->len; i++)
    quo_levels_explain (&levels, g_array_index (problem->related, guint32, i));
}

/* A run can have thousands of warnings, such as stale reads. Only the first stale read and the
 * first other warning are the subject. */
static void
explain_problems (QuoRelevance *self, const QuoProblems *problems)
{
  g_auto (QuoMap) kinds = { 0 };

  for (guint i = 0; self->marks != NULL && i < quo_problems_count (problems); i++)
    {
      const QuoProblem *problem = quo_problems_nth (problems, i);

      if (!problem->is_warning || quo_map_set (&kinds, problem->is_stale, TRUE))
        explain_problem (self, problem);
    }
}

static void
add_own_problems (QuoRun *run, QuoRelevance *own)
{
  g_autoptr (QuoProblems) problems = quo_problems_new (run);

  explain_problems (own, problems);
  if (own->rule != NULL && quo_run_status (run) != QUO_SIM_MORE)
    quo_rule_explain_pending (own->rule, &(QuoLevels){ own->marks, &own->raised });
}

static gpointer
create (QuoRun *run)
{
  QuoRelevance *own = quo_relevance_new_own (run);

  add_own_problems (run, own);
  return own;
}

/* Looking for the causes of problems takes linear time, so it is done only for new ones. */
static void
follow (QuoRun *run, gpointer value, gboolean has_new_problems)
{
  QuoRelevance *own = value;

  if (own->rule == NULL)
    return;
  quo_rule_extend (own->rule);
  if (has_new_problems)
    add_own_problems (run, own);
}

/**
 * quo_run_relevance:
 * @run: a run
 *
 * The first call goes through the trace once. The levels then follow quo_run_extend(). They
 * include the run's own problems: see quo_problems_new().
 *
 * Returns: (transfer none): the run's own levels; an empty set if it has no trace
 */
QuoRelevance *
quo_run_relevance (QuoRun *run)
{
  g_return_val_if_fail (run != NULL, NULL);

  static const QuoDerivedClass klass = {
    QUO_DERIVED_RELEVANCE,
    create,
    follow,
    (GDestroyNotify) quo_relevance_unref,
  };

  return quo_run_derive (run, &klass);
}

/**
 * quo_relevance_new_for_events:
 * @run: a run
 *
 * Returns: (transfer full): a set in which every event is routine until quo_relevance_raise()
 */
QuoRelevance *
quo_relevance_new_for_events (QuoRun *run)
{
  g_return_val_if_fail (run != NULL, NULL);

  return quo_relevance_derive (quo_run_relevance (run), QUO_LEVEL_ROUTINE);
}

/* Returns: (transfer full): the levels of @self, in a set in which further events can be raised */
QuoRelevance *
quo_relevance_new_copy (QuoRelevance *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return quo_relevance_derive (self, QUO_LEVEL_SUBJECT);
}

/**
 * quo_relevance_new_for_filter:
 * @run: a run
 * @filter: a filter for the run's trace
 *
 * A message also matches by its arrival, and an operation by its return.
 *
 * Returns: (transfer full): a set in which the matches are the subject, and all else is routine
 */
QuoRelevance *
quo_relevance_new_for_filter (QuoRun *run, QuoFind *filter)
{
  g_return_val_if_fail (run != NULL && filter != NULL, NULL);
  g_return_val_if_fail (quo_run_trace (run) == NULL
                          || quo_find_is_about (filter, quo_run_trace (run), NULL),
                        NULL);

  QuoRelevance *self = quo_relevance_new_for_events (run);

  self->filter = quo_find_ref (filter);
  return self;
}

/**
 * quo_relevance_new_for_problems:
 * @run: a run
 * @problems: problems of @run
 * @own_max: the highest level that the run's own events keep
 *
 * Returns: (transfer full): the run's levels, with the operations of @problems and their causes
 *   as further subject
 */
QuoRelevance *
quo_relevance_new_for_problems (QuoRun *run, const QuoProblems *problems, QuoLevel own_max)
{
  g_return_val_if_fail (run != NULL && problems != NULL, NULL);

  QuoRelevance *self = quo_relevance_derive (quo_run_relevance (run), own_max);

  explain_problems (self, problems);
  return self;
}
