/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/recovery-trial.h"

#include "answer/experiment/probe.h"
#include "answer/observe/availability.h"
#include "answer/observe/forecasts.h"
#include "answer/observe/open-work.h"
#include "answer/observe/settled.h"
#include "base/each.h"
#include "contract/work-meaning.h"
#include "run/index.h"
#include "run/run-private.h"
#include "sim/continuation-clients.h"
#include "trace/scan.h"

/* A trial may add this many events, and one more for every BUDGET_SHARE events of the run. */
#define BUDGET_EVENTS 300000
#define BUDGET_SHARE  20

/* Work keeps recurring if it opens in this many consecutive periods without progress. */
#define RECURRENCES 4

/* If it opens less often than this in them, and messages are lost at random, then a quiet period
 * was missed only by chance. Such sporadic work decides nothing. */
#define OPENINGS_MIN 32

typedef struct
{
  QuoRun *copy;
  QuoContinuation *continuation;
  QuoTime period;
  GArray *work;           /* QuoWork, of the whole trace */
  QuoTime sporadic_since; /* or QUO_TIME_NEVER */
  GArray *findings;       /* QuoFinding, found together with @work */
} Trial;

/* What happened in the latest period. */
typedef struct
{
  QuoWork *newest; /* the last work that opened in it, or NULL */
  gboolean has_closed;
  gboolean has_progress;
  gboolean is_unfinished; /* work is open, or an operation is pending */
} Period;

/* Returns: (transfer full): an unknown result */
QuoRecovery *
quo_recovery_new (void)
{
  QuoRecoveryDetails *details = g_new0 (QuoRecoveryDetails, 1);
  QuoRecovery *self = &details->recovery;

  details->forecasts = quo_forecasts_new ();
  details->stopped_work = quo_work_array_new ();
  self->settled = QUO_TIME_NEVER;
  self->work = quo_work_array_new ();
  self->faults = g_array_new (FALSE, FALSE, sizeof (guint32));
  return self;
}

void
quo_recovery_free (QuoRecovery *self)
{
  g_array_unref (quo_recovery_details (self)->forecasts);
  g_array_unref (quo_recovery_details (self)->stopped_work);
  g_clear_pointer (&quo_recovery_details (self)->repaired, quo_recovery_free);
  g_array_unref (self->work);
  g_array_unref (self->faults);
  g_clear_pointer (&self->spared, g_array_unref);
  g_free (self);
}

/* Stops just before @until, which is when an action at that time would come. */
static gboolean
advance (Trial *self, QuoTime until)
{
  guint64 n_succeeded = quo_sim_figure (self->copy->sim, QUO_FIGURE_OPS_OK);

  if (!quo_continuation_advance (self->continuation, until - 1))
    return FALSE;

  /* A long backlog in which every operation times out would only exhaust the budget. */
  if (quo_sim_figure (self->copy->sim, QUO_FIGURE_OPS_OK) == n_succeeded)
    quo_continuation_drop_long_backlogs (self->continuation);
  quo_run_follow_trace (self->copy);
  quo_run_follow_derived (self->copy, FALSE);
  return TRUE;
}

/* Whether an operation ended or a store changed after @since. A replica that works through a backlog
 * progresses long before it has caught up. */
static gboolean
has_data_moved (QuoTrace *trace, QuoTime since)
{
  guint32 store
    = quo_field_bit (quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STORE));

  for (guint32 i = quo_trace_length (trace); i-- > 0 && quo_trace_time (trace, i) > since;)
    {
      QuoChangeReader reader;
      QuoChange change;

      if (quo_trace_kind (trace, i) == QUO_EVENT_RETURN)
        return TRUE;
      quo_trace_changes (trace, i, &reader);
      if (quo_change_reader_next_of (&reader, store, &change))
        return TRUE;
    }
  return FALSE;
}

/* Whether a message advanced the repair of a replica after @since. A leader may search for the end
 * of a follower's log for minutes before any store changes. */
static gboolean
has_repair_advanced (QuoTrace *trace, QuoTime since)
{
  const QuoWorkSemantics *work = quo_semantics_of (quo_trace_declaration (trace))->work;

  if (work == NULL || work->repair_fields == 0)
    return FALSE;
  for (guint32 i = quo_trace_length (trace); i-- > 0 && quo_trace_time (trace, i) > since;)
    {
      QuoChangeReader reader;
      QuoChange change;

      quo_trace_changes (trace, i, &reader);
      if (quo_change_reader_next_of (&reader, work->repair_fields, &change)
          && quo_trace_kind (trace, quo_trace_step (trace, i)) == QUO_EVENT_DELIVER)
        return TRUE;
    }
  return FALSE;
}

static gboolean
can_recur (QuoWorkKind kind)
{
  return kind == QUO_WORK_LEADER || kind == QUO_WORK_DETECTION || kind == QUO_WORK_LOCK
         || kind == QUO_WORK_REPLICAS;
}

static Period
review_period (Trial *self)
{
  QuoTime start = quo_run_end (self->copy) - self->period;
  Period period = { .is_unfinished = quo_sim_figure (self->copy->sim, QUO_FIGURE_OPS_OPEN) > 0 };

  g_clear_pointer (&self->work, g_array_unref);
  g_array_set_size (self->findings, 0);
  self->work = quo_run_work (self->copy, self->findings);
  quo_each (QuoWork, work, self->work)
    {
      gboolean has_closed = work->closed != QUO_TIME_NEVER && work->closed > start;

      period.is_unfinished |= work->closed == QUO_TIME_NEVER;
      period.has_closed |= has_closed;
      period.has_progress |= has_closed && !can_recur (work->kind);
      if (work->since > (period.newest != NULL ? period.newest->since : start))
        period.newest = work;
    }
  if (period.is_unfinished && !period.has_progress)
    period.has_progress = has_data_moved (quo_run_trace (self->copy), start);
  /* Every new leader begins the repair again, so it is no progress while work recurs. */
  if (period.is_unfinished && !period.has_progress && period.newest == NULL)
    period.has_progress = has_repair_advanced (quo_run_trace (self->copy), start);
  return period;
}

/* Returns whether a timer has made the period longer. */
static gboolean
update_period (Trial *self)
{
  QuoTime before = self->period;
  QuoTime now = quo_run_watch_period (self->copy);

  self->period = MAX (before, now);
  return self->period > before;
}

static gboolean
has_random_loss (Trial *self, QuoTime since)
{
  QuoTrace *trace = quo_run_trace (self->copy);

  quo_each_event (loss, trace, QUO_EVENT_LOSE, quo_trace_find (trace, since), QUO_NO_EVENT)
    if (loss.what == QUO_LOSS_LOST)
      return TRUE;
  return FALSE;
}

/* Whether an election or a suspicion has begun after @since, and messages are still lost at random.
 * The next one is then a matter of time, even after a quiet period. */
static gboolean
is_quiet_by_chance (Trial *self, QuoTime since)
{
  quo_each (const QuoWork, work, self->work)
    if (work->since > since && (work->kind == QUO_WORK_LEADER || work->kind == QUO_WORK_DETECTION))
      return has_random_loss (self, work->since);
  return FALSE;
}

/* Returns the start of the periods in which work has recurred if it is sporadic, or QUO_TIME_NEVER. */
static QuoTime
find_sporadic_work (Trial *self)
{
  QuoTime start = quo_run_end (self->copy) - RECURRENCES * self->period;
  guint n_openings = 0;

  quo_each (const QuoWork, work, self->work)
    n_openings += work->since > start;
  return n_openings < OPENINGS_MIN && has_random_loss (self, start) ? start : QUO_TIME_NEVER;
}

/* Continues until a period passes without a change of the work. Work that keeps recurring is left
 * open. Returns FALSE if the budget is exhausted first. */
static gboolean
watch (Trial *self)
{
  update_period (self);
  self->sporadic_since = QUO_TIME_NEVER;

  QuoTime start = quo_continuation_last_repair (self->continuation);
  QuoTime until = quo_find_end_of_watch (start, self->period);
  guint n_recurrences = 0;

  for (; advance (self, until); until += self->period)
    {
      Period period = review_period (self);
      gboolean may_progress = update_period (self) || period.has_closed || period.has_progress;

      if (period.newest == NULL && !(period.is_unfinished && may_progress))
        {
          if (is_quiet_by_chance (self, start + self->period))
            self->sporadic_since = until;
          return TRUE;
        }
      /* Each review reads the whole trace, so they become rarer during a long recovery. */
      if (period.has_progress)
        until += (until - start) / (4 * self->period) * self->period;
      if (period.newest == NULL || period.has_progress)
        n_recurrences = 0;
      else if (++n_recurrences == RECURRENCES)
        {
          self->sporadic_since = find_sporadic_work (self);
          if (self->sporadic_since == QUO_TIME_NEVER)
            period.newest->closed = QUO_TIME_NEVER;
          return TRUE;
        }
    }
  return FALSE;
}

/* Whether the work that closed last began with an operation of a workload, after the last change
 * of any fault. Its end then says nothing about recovery. */
static gboolean
follows_load (const Trial *self, const QuoSettledTimes *times)
{
  QuoTrace *trace = quo_run_trace (self->copy);
  QuoTime opened = times->closed != QUO_NOT_IN_TRACE ? times->closed : QUO_TIME_NEVER;

  quo_each (const QuoWork, work, self->work)
    if (work->closed == times->closed)
      opened = MIN (opened, work->since);
  quo_each_call (call, trace, quo_trace_find (trace, MAX (times->calm, 0)))
    if (call.action == QUO_NO_EVENT && call.kind != QUO_OP_READ)
      return call.began <= opened;
  return FALSE;
}

static void
record_settling (QuoRecovery *self, const Trial *trial, QuoTime end)
{
  QuoRecoveryDetails *details = quo_recovery_details (self);
  QuoSettledTimes times = quo_run_find_settled_times (trial->copy, trial->work);
  QuoWork log_repair
    = { QUO_WORK_REPLICAS, .since = MAX (times.closed, 0), .closed = times.log_repaired };

  quo_each (const QuoWork, work, trial->work)
    if (work->closed > end)
      quo_work_array_add_copy (self->work, work);
  if (log_repair.closed > end)
    quo_work_array_add_copy (self->work, &log_repair);
  self->settled = times.finished != QUO_NOT_IN_TRACE ? times.finished : QUO_TIME_NEVER;
  details->calm = times.calm;
  details->follows_load = follows_load (trial, &times);
}

static void
record_service_and_data (QuoRecovery *self, Trial *trial)
{
  QuoRecoveryDetails *details = quo_recovery_details (self);

  self->service = quo_run_count_service (trial->copy);
  quo_forecasts_collect (details->forecasts, trial->copy, trial->findings);
  quo_run_collect_stopped_work (trial->copy, details->stopped_work);
}

/* The original run has only the first @n_events, so a later effect is named by its action. */
static void
record_faults (QuoRecovery *self, QuoRun *copy, guint32 n_events)
{
  guint n_faults = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (copy), &n_faults);

  for (guint i = 0; i < n_faults; i++)
    {
      guint32 event = faults[i]->begin < n_events ? faults[i]->begin : faults[i]->action;

      if (quo_fault_span_needs_repair (faults[i]) && event < n_events)
        g_array_append_val (self->faults, event);
    }
}

static QuoRecoveryState
decide_state (const QuoRecovery *self, QuoTime sporadic_since)
{
  if ((self->n_reads > 0 && self->n_reads_served == 0)
      || (self->n_writes > 0 && self->n_writes_served == 0))
    return QUO_RECOVERY_STUCK;
  quo_each (const QuoWork, work, self->work)
    if (work->closed == QUO_TIME_NEVER && !work->is_harmless && work->since < sporadic_since)
      return QUO_RECOVERY_STUCK;
  return sporadic_since == QUO_TIME_NEVER ? QUO_RECOVERY_SETTLED : QUO_RECOVERY_UNKNOWN;
}

/**
 * quo_recovery_try:
 * @copy: a private copy of a run at its end; afterwards it can only be freed
 * @spared: (nullable) (element-type guint): if given, every fault is repaired after watching the
 *   work, except that these nodes stay down or paused. The work is then watched again.
 *
 * Returns: (transfer full): the result, whose faults are those that remain. It is unknown after a
 *   cancellation. An unknown result has work only if that work is sporadic.
 */
QuoRecovery *
quo_recovery_try (QuoRun *copy, const GArray *spared, const volatile gint *is_cancelled)
{
  QuoTime end = quo_run_end (copy);
  guint32 n_events = quo_run_n_events (copy);
  g_autoptr (GArray) findings = quo_findings_new ();
  g_autoptr (QuoContinuation) continuation
    = quo_continuation_new (copy->sim, copy->scenario->time_limit,
                            BUDGET_EVENTS + n_events / BUDGET_SHARE, is_cancelled);
  g_autoptr (QuoRecovery) result = quo_recovery_new ();
  Trial self = { copy, continuation, .findings = findings };

  if (spared != NULL && watch (&self))
    quo_continuation_repair (continuation, quo_run_index (copy), spared);
  if (watch (&self))
    {
      /* What a probe repairs is not recovery, so everything is recorded first. */
      result->watched_until = quo_run_end (copy) + 1;
      if (spared == NULL)
        record_service_and_data (result, &self);
      record_settling (result, &self, end);
      record_faults (result, copy, n_events);
      quo_recovery_probe (result, copy, continuation, 2 * self.period);
      result->state = decide_state (result, self.sporadic_since);
    }
  g_clear_pointer (&self.work, g_array_unref);
  if (quo_continuation_is_exhausted (continuation))
    return quo_recovery_new ();
  if (result->state != QUO_RECOVERY_UNKNOWN)
    return g_steal_pointer (&result);

  QuoRecovery *unknown = quo_recovery_new ();

  quo_each (const QuoWork, work, result->work)
    quo_work_array_add_copy (unknown->work, work);
  return unknown;
}
