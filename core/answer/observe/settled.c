/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/settled.h"

#include "answer/observe/waits.h"
#include "answer/recovery-private.h"
#include "protocol/commentary.h"
#include "sim/client/queue.h"
#include "sim/continuation.h"
#include "trace/scan.h"

#define PERIOD_MIN (15 * QUO_SECOND)

/* The first two periods end at a multiple of this time. A small change of "until" therefore leaves
 * the probes at the same time, with the same random draws. */
#define GRID (10 * QUO_SECOND)

/* Open work is watched in periods of this length, so that every pending timer expires in each. */
QuoTime
quo_run_watch_period (QuoRun *run)
{
  QuoTime longest = quo_sim_longest_timer (quo_run_sim (run));

  return MAX (PERIOD_MIN, longest);
}

/* Returns the earliest time at which work that has been watched since @start counts as stuck. */
QuoTime
quo_find_end_of_watch (QuoTime start, QuoTime period)
{
  QuoTime until = start + 2 * period;

  return until + (GRID - until % GRID) % GRID;
}

/* A delayed message that is still on its way is a fault until the end of the trace. */
static QuoTime
find_last_change (const QuoFaultSpan *fault, QuoTime end)
{
  if (fault->to != QUO_TIME_NEVER)
    return fault->to;
  return fault->kind == QUO_FAULT_DELAY ? MIN (fault->from + fault->amount, end) : fault->from;
}

/* Replicated logs may still be repaired when there is a leader and the stores agree. */
static QuoTime
find_log_repair (QuoTrace *trace, QuoTime after)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 log = quo_field_bit (quo_declaration_find_use (declaration, QUO_USE_LOG));

  if (quo_declaration_find_use (declaration, QUO_USE_COMMIT) < 0)
    return QUO_NOT_IN_TRACE;
  for (guint32 i = quo_trace_length (trace); i-- > 0 && quo_trace_time (trace, i) > after;)
    {
      QuoChangeReader reader;
      QuoChange change;

      quo_trace_changes (trace, i, &reader);
      while (quo_change_reader_next_of (&reader, log, &change))
        {
          gboolean is_repair = change.kind == QUO_CHANGE_ROW || change.kind == QUO_CHANGE_TRUNCATE;

          if (is_repair && quo_trace_kind (trace, quo_trace_step (trace, i)) == QUO_EVENT_DELIVER)
            return quo_trace_time (trace, i);
        }
    }
  return QUO_NOT_IN_TRACE;
}

/* A reconfiguration may keep the leader and the data, but it begins a new epoch. Higher epochs
 * without a leader do not count, because a minority may begin them forever. */
static QuoTime
find_reconfiguration (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 n_events = quo_trace_length (trace);
  gint64 epoch = quo_trace_index_led_epoch (quo_run_index (run), n_events);
  QuoTime last = QUO_NOT_IN_TRACE;

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      guint n = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (quo_run_index (run), node, n_events, &n);

      for (guint i = 1; i < n; i++)
        if (spans[i].epoch == epoch && spans[i - 1].epoch != epoch)
          last = MAX (last, quo_trace_time (trace, spans[i].event));
    }
  return last;
}

/* A node that a reconfiguration adds may still have to catch up before it serves. */
static QuoTime
find_end_of_join (QuoTrace *trace)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const char *id = quo_commentary_of (declaration)->join_write;
  QuoTime last = QUO_NOT_IN_TRACE;

  if (id == NULL)
    return last;
  quo_each_event (sync, trace, QUO_EVENT_SYNC, 0, QUO_NO_EVENT)
    if (g_str_equal (declaration->writes[sync.what].id, id))
      last = sync.time;
  return last;
}

/* An operation has waited if it was pending at the last fault or repair, if it was queued behind one
 * that waited, or if it was held up itself, as when its client first tries a crashed node. */
static QuoTime
find_end_of_waits (QuoRun *run, const QuoSettledTimes *times, QuoTime first_fault)
{
  QuoTime restored = MAX (times->repaired, times->calm), last = times->repaired;

  quo_each_call (call, quo_run_trace (run), 0)
    {
      if (call.end == QUO_NO_EVENT || call.ended <= MAX (last, first_fault))
        continue;

      gboolean was_queued = call.began <= last
                            && quo_sim_queue_time (quo_run_sim (run), call.client, call.serial) > 0;

      if (call.began <= restored || was_queued || quo_run_was_held_up (run, call.call, call.end))
        last = call.ended;
    }
  return last;
}

/**
 * quo_run_find_settled_times:
 * @run: a simulation that has run on until nothing more happens
 * @all: (element-type QuoWork): the result of quo_run_work()
 */
QuoSettledTimes
quo_run_find_settled_times (QuoRun *run, GArray *all)
{
  QuoSettledTimes times = { .closed = QUO_NOT_IN_TRACE, .calm = QUO_NOT_IN_TRACE };
  guint n_faults = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n_faults);

  for (guint i = 0; i < n_faults; i++)
    times.calm = MAX (times.calm, find_last_change (faults[i], quo_run_end (run)));
  quo_each (const QuoWork, work, all)
    if (work->closed != QUO_TIME_NEVER)
      times.closed = MAX (times.closed, work->closed);
  times.log_repaired = find_log_repair (quo_run_trace (run), times.closed);

  QuoTime reconfigured = MAX (find_reconfiguration (run), find_end_of_join (quo_run_trace (run)));

  times.repaired = MAX (MAX (times.closed, times.log_repaired), reconfigured);
  times.finished = n_faults > 0 ? find_end_of_waits (run, &times, faults[0]->from) : times.repaired;
  return times;
}

/* Returns the time that an answer states, or QUO_TIME_NEVER if there was nothing to finish. It also
 * follows a fault that needed no repair. */
QuoTime
quo_recovery_settling_time (const QuoRecovery *recovery)
{
  return MAX (recovery->settled, quo_recovery_details (recovery)->calm);
}
