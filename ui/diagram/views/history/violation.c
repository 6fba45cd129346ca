/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which verdict a frame explains, and with which operations. */

#include "diagram/views/history/history-private.h"

#include "history/classroom/classroom.h"
#include "scenario/program.h"

/* A long counterexample is narrowed to the few operations that are nearest to its point. */
#define OPERATIONS_KEPT 6
#define READS_KEPT      2

/* An exercise of at most so many operations is always drawn whole. */
#define EXERCISE_WHOLE 16

/* Checking every model can take long, and most programs promise none. */
gboolean
quo_history_shows_verdicts (QuoRun *run)
{
  return !quo_scenario_promises_no_model (quo_run_scenario (run));
}

/* Which of the violations of a model is the one that is explained. */
static void
count_violations (QuoHistoryFrame *frame)
{
  QuoModel model = (QuoModel) frame->model;

  frame->n_violations = quo_verdicts_n_violations (frame->verdicts, model);
  for (guint i = 0; i < frame->n_violations; i++)
    if (quo_verdicts_violation (frame->verdicts, model, i) == frame->verdict)
      frame->nth = i;
}

/* The time range from the first call of a violation to its last response. */
QuoHistoryAxis
quo_history_violation_axis (const QuoHistoryFrame *frame)
{
  const QuoOperations *o = frame->o;
  QuoHistoryAxis axis = { .from = QUO_TIME_MAX, .to = G_MININT64 };

  for (guint32 nth = 0; nth < frame->verdict->n_operations; nth++)
    {
      guint32 i = frame->verdict->operations[nth];

      axis.from = MIN (axis.from, o->called_at[i]);
      axis.to = MAX (axis.to, o->end[i] != QUO_RANK_NEVER ? o->returned_at[i] : o->called_at[i]);
    }
  return axis;
}

static void
add_once (GArray *operations, guint32 operation)
{
  for (guint i = 0; i < operations->len; i++)
    if (g_array_index (operations, guint32, i) == operation)
      return;
  g_array_append_val (operations, operation);
}

/* Returns up to @n_max operations of the violation, the most important first: the wrong result,
 * the ends of the edges, the nearest other reads, and then whatever is nearest. */
GArray *
quo_history_rank_violation (const QuoHistoryFrame *frame, guint n_max)
{
  const QuoVerdict *verdict = frame->verdict;
  GArray *ranked = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint n = verdict->n_operations, centre = n - 1, n_reads = 0;

  while (centre > 0 && verdict->operations[centre] > verdict->culprit)
    centre--;
  add_once (ranked, verdict->operations[centre]);
  for (guint32 i = 0; i < verdict->n_edges && ranked->len < n_max; i++)
    if (quo_history_is_involved (frame, verdict->edges[i].to))
      add_once (ranked, verdict->edges[i].to);
  for (guint pass = 0; pass < 2; pass++)
    for (guint step = 1; step < 2 * n && ranked->len < n_max; step++)
      {
        guint at = step % 2 == 1 ? centre - (step + 1) / 2 : centre + step / 2;

        if (at < n
            && (pass == 1
                || (quo_history_is_read (frame, verdict->operations[at])
                    && n_reads++ < READS_KEPT)))
          add_once (ranked, verdict->operations[at]);
      }
  return ranked;
}

static int
compare_operations (gconstpointer one, gconstpointer other)
{
  guint32 a = *(const guint32 *) one, b = *(const guint32 *) other;

  return (a > b) - (a < b);
}

/* Shows the operations that the explanation selects, and few enough to be read. */
static void
crop_verdict (QuoHistoryFrame *frame)
{
  const QuoExplanation *explanation = frame->explanation;
  const GArray *chosen
    = explanation->transactions->len > 0 ? explanation->transactions : explanation->operations;
  gboolean has_trace = quo_run_trace (frame->self->run) != NULL;

  /* The other views of a run number the verdict's own operations, so added ones get no number. */
  if (has_trace && !explanation->is_cropped)
    frame->numbered = frame->verdict;
  /* The cause of a run's violation is drawn instead of the other values that were possible. */
  if (has_trace && !explanation->is_cropped && chosen == explanation->operations
      && frame->verdict->reason != QUO_REASON_DIRTY_READ
      && !g_strv_contains ((const char *[]){ "aborted-read", "future-read", NULL },
                           frame->verdict->anomaly != NULL ? frame->verdict->anomaly : ""))
    frame->involved
      = g_array_append_vals (g_array_new (FALSE, FALSE, sizeof (guint32)),
                             frame->verdict->operations, frame->verdict->n_operations);
  else
    frame->involved = g_array_append_vals (g_array_new (FALSE, FALSE, sizeof (guint32)),
                                           chosen->data, chosen->len);
  g_array_sort (frame->involved, compare_operations);
  frame->cropped = *frame->verdict;
  frame->cropped.operations = (gpointer) frame->involved->data;
  frame->cropped.n_operations = frame->involved->len;
  frame->verdict = &frame->cropped;
  if (explanation->is_cropped)
    {
      if (explanation->impasse.operation != QUO_NO_OPERATION)
        frame->cropped.culprit = explanation->impasse.operation;
      frame->cropped.n_edges = 0;
    }
  if (frame->involved->len <= QUO_VERDICTS_OPERATIONS_WHOLE || explanation->transactions->len > 0
      || explanation->refutation != NULL)
    return;

  GArray *kept = quo_history_rank_violation (frame, OPERATIONS_KEPT);

  g_array_sort (kept, compare_operations);
  g_array_unref (frame->involved);
  frame->involved = kept;
  frame->cropped.operations = (gpointer) kept->data;
  frame->cropped.n_operations = kept->len;
  frame->numbered = NULL;
}

/* Returns the model of the run's main finding, or -1. A scenario with one expectation has no choice. */
static int
find_main_model (QuoHistoryDiagram *self, QuoVerdicts *verdicts)
{
  if (verdicts == NULL
      || (quo_run_scenario (self->run) != NULL
          && (self->check != NULL || quo_run_n_outcomes (self->run) < 2)))
    return -1;
  if (self->answer == NULL || self->answer->verdicts != verdicts)
    {
      g_clear_pointer (&self->answer, quo_answer_free);
      self->answer = quo_answer_new (self->run, -1, verdicts);
    }

  const QuoFinding *finding = self->answer->main;

  if (finding->kind == &quo_kind_workload && self->check == NULL)
    self->check = quo_workload_check_new_imported (self->run, finding);
  return finding->verdict != NULL ? (int) finding->verdict->model : -1;
}

/* @model is -1 for the usual one. */
static void
find_verdict (QuoHistoryFrame *frame, int model)
{
  const QuoView *view = frame->view;

  frame->model = model >= 0 ? model : (int) quo_verdicts_model (frame->verdicts);
  frame->verdict = quo_verdicts_get (frame->verdicts, (QuoModel) frame->model);

  /* A violation is known once its operations have ended; any other verdict after all have. */
  gboolean is_violated = frame->verdict != NULL && frame->verdict->n_operations > 0;
  frame->is_pending = view->content.hides_future
                      && view->interaction.time
                           < (is_violated ? quo_history_violation_axis (frame) : frame->axis).to;
  if (frame->is_pending)
    {
      frame->verdict = NULL;
      return;
    }
  if (model < 0
      && !quo_model_is_promised (frame->self->run, frame->verdicts, (QuoModel) frame->model))
    frame->wrong = QUO_STYLE_WARN;
  if (is_violated && frame->verdict->culprit < frame->o->n
      && quo_history_severity (frame, frame->verdict->culprit) == QUO_STYLE_BAD)
    frame->wrong = QUO_STYLE_BAD;
  frame->blame = quo_verdicts_blame (frame->verdicts, (QuoModel) frame->model);
  frame->explanation = quo_verdicts_explanation (frame->verdicts, (QuoModel) frame->model);
  frame->has_cycle = frame->explanation != NULL && frame->explanation->conclusion != NULL
                     && frame->explanation->dependencies->len <= QUO_HISTORY_CYCLE_MAX;
  count_violations (frame);
  if (frame->verdict != NULL && frame->explanation != NULL)
    crop_verdict (frame);
}

/* A workload that holds has no order of its own. For one frame, it borrows the usual model's. */
static void
borrow_order (const QuoHistoryFrame *frame, QuoVerdict *verdict)
{
  const QuoVerdict *proof
    = frame->verdicts != NULL
        ? quo_verdicts_get (frame->verdicts, quo_verdicts_model (frame->verdicts))
        : NULL;

  verdict->order = NULL;
  verdict->n_order = 0;
  if (verdict->kind != QUO_VERDICT_HOLDS || proof == NULL || proof->kind != QUO_VERDICT_HOLDS)
    return;
  verdict->model = proof->model;
  verdict->order = proof->order;
  verdict->n_order = proof->n_order;
  verdict->n_ignored = proof->n_ignored;
}

static void
show_workload_check (QuoHistoryFrame *frame)
{
  const QuoWorkloadCheck *check = frame->self->check;
  QuoTime known = check->event != QUO_NO_EVENT
                    ? quo_trace_time (quo_run_trace (frame->self->run), check->event)
                    : frame->axis.to;

  if (quo_run_scenario (frame->self->run) == NULL)
    borrow_order (frame, &frame->self->check->verdict);
  frame->check = check;
  frame->is_pending = frame->view->content.hides_future && frame->view->interaction.time < known;
  frame->verdict = frame->is_pending ? NULL : &check->verdict;
  frame->blame = frame->is_pending ? NULL : check->blame;
}

/* The view zooms to a violation when its verdict is chosen, and in the picture of a cycle, a
 * long exercise or a long history. It does not if the user has asked for other operations. */
static gboolean
zooms_to_violation (const QuoHistoryFrame *frame)
{
  const QuoView *view = frame->view;
  guint32 selected = quo_history_find_selected (frame);

  if (frame->verdict == NULL || frame->verdict->n_operations == 0
      || view->content.lowest == QUO_LEVEL_ROUTINE || view->content.find != NULL
      || view->content.from > 0 || view->content.to > 0
      || (selected != QUO_NO_OPERATION && !quo_history_is_involved (frame, selected)))
    return FALSE;
  if (quo_history_is_classroom (frame->self->history) && frame->o->n <= EXERCISE_WHOLE)
    return FALSE;
  for (guint i = 0; view->content.expanded != NULL && i < view->content.expanded->len; i++)
    if (g_array_index (view->content.expanded, guint32, i) == (guint32) frame->model)
      return FALSE;

  gboolean has_witnesses = frame->check != NULL && frame->check->violation != NULL;

  return view->content.model > 0 || (frame->is_alone && frame->check != NULL)
         || (view->content.is_picture && view->content.is_whole
             && (frame->o->n > QUO_HISTORY_FEW || frame->has_cycle || has_witnesses
                 || quo_history_is_classroom (frame->self->history)));
}

void
quo_history_find_verdict (QuoHistoryFrame *frame)
{
  QuoHistoryDiagram *self = frame->self;
  const QuoView *view = frame->view;

  frame->verdicts = NULL;
  if (!quo_view_shows (view, QUO_FIGURE_VERDICT))
    return;
  frame->verdicts = view->content.model > 0 || quo_history_shows_verdicts (self->run)
                      ? quo_view_verdicts (view, self->run)
                      : view->content.verdicts;

  int model = view->content.model > 0 ? (int) view->content.model - 1
                                      : find_main_model (self, frame->verdicts);

  if (self->check != NULL && (model < 0 || self->has_requests))
    show_workload_check (frame);
  else if (frame->verdicts != NULL)
    find_verdict (frame, model);
  frame->is_zoomed = zooms_to_violation (frame);
  frame->shows_cycle
    = frame->is_zoomed && (frame->has_cycle || quo_history_has_long_argument (frame));
}
