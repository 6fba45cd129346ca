/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides whether a run can be examined, and tries its variants in rounds on all cores, until none
 * is left or the budget is spent. Temporary isolations and then the further faults follow the others,
 * and take nothing from their budget. */

#include "explore/what-if-private.h"

#include "answer/answer.h"
#include "base/each.h"
#include "explore/parallel.h"
#include "run/language.h"
#include "scenario/program.h"
#include "sim/results/cost.h"

/* The round that reaches this cost is the last. */
#define BUDGET (5 * (guint64) QUO_COST_BUDGET)

/* The later faults get this much, and whatever the others have left. */
#define REJOIN_BUDGET  ((guint64) 1000000)
#define FURTHER_BUDGET ((guint64) 2000000)

/* What a variant costs besides its simulations, for reading its scenario and for its answer. */
#define VARIANT_COST 1500

/* A larger run is refused, however narrow the range is. */
#define RUN_COST_MAX (QUO_COST_BUDGET / 8)

/* The rounds of a large run are smaller, so that the budget lasts for several. */
#define ROUND_MAX    64
#define ROUND_MIN    2
#define N_ROUNDS_MIN 8

/* The share of the progress that precedes the headlines. */
#define JUDGING_SHARE 0.95

typedef struct
{
  const QuoWhatIfRequest *request;
  QuoWhatIfBaseline baseline;
  GArray *series;
  guint n_sites;
  guint n_tried;
  guint64 cost;

  /* Each thread writes only to the trial or the mark that it has taken. */
  GPtrArray *round;
  GArray *marks;
} Examination;

static gboolean
is_cancelled (const QuoWhatIfRequest *request)
{
  return request->is_cancelled != NULL && g_atomic_int_get (request->is_cancelled);
}

static void
report (const Examination *self, double fraction)
{
  if (self->request->progress != NULL)
    self->request->progress (fraction, self->request->user_data);
}

static gpointer
judge_trial (guint index, const volatile gint *is_over, gpointer user_data)
{
  const Examination *self = user_data;
  QUO_IN_RUN_LANGUAGE (self->baseline.run);

  quo_what_if_judge (self->round->pdata[index], &self->baseline, is_over);
  return self->round->pdata[index];
}

static gboolean
count_trial (guint index, gpointer trial, gpointer user_data)
{
  Examination *self = user_data;

  self->n_tried++;
  self->cost += ((const QuoWhatIfTrial *) trial)->cost + VARIANT_COST;

  double share = MAX ((double) self->cost / (BUDGET + REJOIN_BUDGET + FURTHER_BUDGET),
                      (double) self->n_tried / self->n_sites);

  report (self, JUDGING_SHARE * MIN (share, 1));
  return TRUE;
}

static gpointer
find_headline (guint index, const volatile gint *is_over, gpointer user_data)
{
  const Examination *self = user_data;
  QuoWhatIfMark *mark = &g_array_index (self->marks, QuoWhatIfMark, index);

  mark->headline = quo_what_if_find_headline (mark->lead, self->baseline.run, is_over);
  return mark;
}

static gboolean
count_headline (guint index, gpointer mark, gpointer user_data)
{
  const Examination *self = user_data;

  report (self, JUDGING_SHARE + (1 - JUDGING_SHARE) * (index + 1) / self->marks->len);
  return TRUE;
}

static void
keep (gpointer result, gpointer user_data)
{
}

static void
clear_mark (gpointer data)
{
  QuoWhatIfMark *mark = data;

  g_ptr_array_unref (mark->variants);
  g_free (mark->sentence);
  g_free (mark->extent);
  g_free (mark->headline);
}

static void
clear_row (gpointer row)
{
  g_free (((QuoWhatIfRow *) row)->other_nodes);
  g_free (((QuoWhatIfRow *) row)->others);
}

static QuoWhatIf *
new_result (QuoRun *run, const QuoWhatIfRequest *request)
{
  QuoWhatIf *self = g_atomic_rc_box_new0 (QuoWhatIf);
  QuoTime end = MAX (quo_run_end (run), request->from);
  gboolean goes_on = quo_run_scenario (run) != NULL && quo_run_status (run) == QUO_SIM_MORE;

  self->from = request->from;
  self->to = request->to > 0 ? MIN (request->to, end) : end;
  self->has_range = request->from > 0 || request->to > 0 || goes_on;
  self->marks = g_array_new (FALSE, FALSE, sizeof (QuoWhatIfMark));
  g_array_set_clear_func (self->marks, clear_mark);
  self->rows = g_array_new (FALSE, FALSE, sizeof (QuoWhatIfRow));
  g_array_set_clear_func (self->rows, clear_row);
  self->needed = g_array_new (FALSE, FALSE, sizeof (guint));
  self->disruptive = g_array_new (FALSE, FALSE, sizeof (guint));
  self->conclusions = g_ptr_array_new_with_free_func (g_free);
  self->footnotes = g_ptr_array_new_with_free_func (g_free);
  self->trials = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_what_if_trial_unref);
  return self;
}

static void
fill_result (const Examination *self, QuoWhatIf *result)
{
  result->is_harmful = self->baseline.is_harmful;
  quo_what_if_word_result (result, &self->baseline, quo_what_if_add_marks (result, self->series));
}

/* Returns FALSE if the round has no trials, or is cancelled. */
static gboolean
try_round (Examination *self, QuoWhatIfOrder *order, guint size)
{
  static const QuoParallelWork work = { judge_trial, count_trial, NULL, keep };
  const QuoWhatIfRequest *request = self->request;
  g_autoptr (GPtrArray) round = quo_what_if_order_next_round (order, size);

  if (round->len == 0)
    return FALSE;
  self->round = round;
  quo_parallel_do (&work, round->len, request->n_threads, request->is_cancelled, self);
  self->round = NULL;
  if (is_cancelled (request))
    return FALSE;
  quo_each (QuoWhatIfSeries, series, self->series)
    quo_what_if_series_review (series);
  return TRUE;
}

/* @budget: the total cost at which it stops */
static void
try_rounds (Examination *self, QuoWhatIfFault first, QuoWhatIfFault last, guint64 budget)
{
  const QuoWhatIfRequest *request = self->request;
  g_autoptr (QuoWhatIfOrder) order = quo_what_if_order_new (self->series, first, last);

  while (self->cost < budget && !is_cancelled (request))
    {
      guint64 usual = MAX (self->baseline.cost + VARIANT_COST, self->cost / MAX (self->n_tried, 1));

      g_assert (usual > 0);
      if (!try_round (self, order,
                      (guint) CLAMP (BUDGET / N_ROUNDS_MIN / usual, ROUND_MIN, ROUND_MAX)))
        return;
      if (request->round_done == NULL)
        continue;

      g_autoptr (QuoWhatIf) unfinished = new_result (self->baseline.run, request);

      fill_result (self, unfinished);
      request->round_done (unfinished, request->user_data);
    }
  /* The last round may have raised the question whether a node is needed. */
  if (!is_cancelled (request))
    try_round (self, order, 0);
}

static void
examine (QuoWhatIf *result, QuoRun *run, const QuoWhatIfRequest *request)
{
  static const QuoParallelWork work = { find_headline, count_headline, NULL, keep };
  g_auto (QuoWhatIfBaseline) baseline = { NULL };

  quo_what_if_baseline_init (&baseline, run, request->is_cancelled);

  g_autoptr (GArray) series = quo_what_if_list_series (&baseline, result->from, result->to);
  Examination self = { request, baseline, series, .marks = result->marks };

  quo_each (const QuoWhatIfSeries, each, series)
    self.n_sites += each->sites->len;
  try_rounds (&self, QUO_WHAT_IF_CRASH, QUO_WHAT_IF_DELAY, BUDGET);
  try_rounds (&self, QUO_WHAT_IF_REJOIN, QUO_WHAT_IF_REJOIN,
              MAX (self.cost, BUDGET) + REJOIN_BUDGET);
  try_rounds (&self, QUO_WHAT_IF_LOSE_DISK, QUO_WHAT_IF_SKEW,
              MAX (self.cost, BUDGET) + FURTHER_BUDGET);
  if (is_cancelled (request))
    return;
  fill_result (&self, result);
  if (result->marks->len > 0)
    quo_parallel_do (&work, result->marks->len, request->n_threads, request->is_cancelled, &self);
}

static QuoWhatIfRefusal
check_run (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);

  if (scenario == NULL)
    return QUO_WHAT_IF_IMPORTED;
  if (quo_scenario_has_programs (scenario))
    return QUO_WHAT_IF_PROGRAM;
  if (quo_scenario_task (scenario) != NULL)
    return QUO_WHAT_IF_EXERCISE;
  if (quo_run_is_cut_short (run) || quo_sim_cost (quo_run_sim (run)) > RUN_COST_MAX)
    return QUO_WHAT_IF_TOO_COSTLY;
  return QUO_WHAT_IF_ACCEPTED;
}

/* Whether @run has passed, and would get a map. It simulates nothing. */
gboolean
quo_what_if_suits (QuoRun *run)
{
  return check_run (run) == QUO_WHAT_IF_ACCEPTED && quo_run_answer (run)->grade == QUO_GRADE_GOOD;
}

/**
 * quo_what_if_new:
 * @run: must be held if it can still grow
 *
 * Any thread may call this, unless quo_recovery_allow_fork() was called. The result does not depend
 * on the number of threads.
 *
 * Returns: (transfer full) (nullable): the marks or a refusal; %NULL if the work was cancelled
 */
QuoWhatIf *
quo_what_if_new (QuoRun *run, const QuoWhatIfRequest *request)
{
  g_return_val_if_fail (run != NULL && request != NULL, NULL);
  g_return_val_if_fail (request->to == 0 || request->to > request->from, NULL);

  QUO_IN_RUN_LANGUAGE (run);
  g_autoptr (QuoWhatIf) self = new_result (run, request);

  self->is_finished = TRUE;
  self->refusal = check_run (run);
  if (self->refusal == QUO_WHAT_IF_ACCEPTED)
    examine (self, run, request);
  else
    quo_what_if_word_refusal (self);
  return is_cancelled (request) ? NULL : g_steal_pointer (&self);
}

QuoWhatIf *
quo_what_if_ref (QuoWhatIf *self)
{
  return g_atomic_rc_box_acquire (self);
}

static void
clear_result (gpointer data)
{
  QuoWhatIf *self = data;

  g_array_unref (self->marks);
  g_array_unref (self->rows);
  g_array_unref (self->needed);
  g_array_unref (self->disruptive);
  g_free (self->heading);
  g_free (self->coverage);
  g_ptr_array_unref (self->conclusions);
  g_ptr_array_unref (self->footnotes);
  g_ptr_array_unref (self->trials);
}

void
quo_what_if_unref (QuoWhatIf *self)
{
  g_atomic_rc_box_release_full (self, clear_result);
}
