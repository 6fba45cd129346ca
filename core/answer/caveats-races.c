/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds races that a run missed, and races that occurred although no model or invariant shows them. */

#include "answer/caveats.h"
#include "base/gettext.h"
#include "sim/client/increment.h"
#include "trace/scan.h"

/* Bounds the search for separate reads and writes, which is quadratic. */
#define SCRIPTED_OPERATIONS_MAX 200

static gboolean
is_ok (const QuoOperations *o, guint32 i, QuoOperationKind kind)
{
  return o->kind[i] == kind && o->outcome[i] == QUO_OUTCOME_OK;
}

/* Whether @i has replaced or deleted the value of a register. */
static gboolean
is_overwrite (QuoHistory *history, guint32 i)
{
  const QuoOperations *o = quo_history_operations (history);

  return (is_ok (o, i, QUO_OPERATION_WRITE) || is_ok (o, i, QUO_OPERATION_REMOVE))
         && quo_history_object (history, o->key[i]) == QUO_OBJECT_REGISTER;
}

/* Returns another client's update that began after the read that precedes @write, and before it. */
static guint32
find_overwritten (QuoHistory *history, guint32 write)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 read = QUO_NO_OPERATION;

  for (guint32 i = 0; i < write; i++)
    if (o->process[i] == o->process[write] && o->key[i] == o->key[write])
      read = i;
  if (read == QUO_NO_OPERATION || !is_ok (o, read, QUO_OPERATION_READ))
    return QUO_NO_OPERATION;
  for (guint32 i = write; i-- > 0;)
    if ((is_overwrite (history, i) || is_ok (o, i, QUO_OPERATION_CAS)
         || is_ok (o, i, QUO_OPERATION_INCREMENT))
        && o->key[i] == o->key[write] && o->call[i] > o->end[read]
        && (o->kind[i] == QUO_OPERATION_INCREMENT
            || (o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i])
                 != o->result[read]))
      return i;

  return QUO_NO_OPERATION;
}

static void
add_separate_update (GArray *caveats, QuoRun *run)
{
  QuoHistory *history = quo_run_history (run);
  const QuoOperations *o = quo_history_operations (history);
  QuoTrace *trace = quo_run_trace (run);
  char buffers[2][32];

  for (guint32 i = 0; o->n <= SCRIPTED_OPERATIONS_MAX && i < o->n; i++)
    {
      guint32 lost = is_overwrite (history, i) && o->call_event[i] != QUO_NO_EVENT
                         && quo_trace_cause (trace, o->call_event[i]) != QUO_NO_EVENT
                       ? find_overwritten (history, i)
                       : QUO_NO_OPERATION;

      if (lost == QUO_NO_OPERATION || o->call_event[lost] == QUO_NO_EVENT)
        continue;
      quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED,
                       _ ("%s read and wrote %s, and missed the write by %s"),
                       quo_trace_label (trace, quo_trace_node (trace, o->call_event[i]),
                                        buffers[0]),
                       quo_history_text (history, o->key[i]),
                       quo_trace_label (trace, quo_trace_node (trace, o->call_event[lost]),
                                        buffers[1]))
        ->detail
        = g_strdup (_ ("Models check a read and a write separately. To test for a lost update, use "
                       "“increment” or “compare-and-set”."));
      return;
    }
}

/* Whether @call is a write, or a read that does not begin an increment. */
gboolean
quo_invocation_is_plain (QuoTrace *trace, const QuoEvent *call)
{
  return call->what == QUO_OP_WRITE
         || (call->what == QUO_OP_READ
             && !g_str_equal (quo_names_get (quo_trace_names (trace), (guint32) call->values[3]),
                              QUO_INCREMENT_ID));
}

/* Whether two operations were open at once. An increment lasts until its write returns. */
gboolean
quo_has_overlap (QuoTrace *trace, gboolean only_updates)
{
  guint32 busy_until = 0;
  guint busy = G_MAXUINT;

  quo_each_event (call, trace, QUO_EVENT_INVOKE, 0, QUO_NO_EVENT)
    {
      if (only_updates && quo_invocation_is_plain (trace, &call))
        continue;
      if (call.index < busy_until && call.node != busy)
        return TRUE;

      guint32 write = quo_increment_find_write (trace, &call);

      busy = call.node;
      busy_until
        = MAX (busy_until, quo_trace_peer (trace, write != QUO_NO_EVENT ? write : call.index));
    }

  return FALSE;
}

static void
add_serial_updates (GArray *caveats, QuoRun *run)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  guint32 last = QUO_NO_OPERATION;
  gboolean has_rivals = FALSE;

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] == QUO_OPERATION_INCREMENT || o->n_parts[i] >= 2)
      {
        has_rivals |= last != QUO_NO_OPERATION && o->process[i] != o->process[last];
        last = i;
      }
  if ((has_rivals || (last != QUO_NO_OPERATION && !quo_run_has_faults (run)))
      && !quo_has_overlap (quo_run_trace (run), TRUE))
    quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED, "%s",
                     _ ("no two increments or transactions overlapped"))
      ->detail
      = g_strdup (_ ("To test a race, start them at the same time on different clients."));
}

/* Whether the client of the operation @call times out before its end, and so sends it again. */
static gboolean
is_retried (QuoTrace *trace, guint32 call)
{
  guint32 end = MIN (quo_trace_peer (trace, call), quo_trace_length (trace));

  for (guint32 i = call; i + 1 < end; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_TIMEOUT
        && quo_trace_node (trace, i) == quo_trace_node (trace, call))
      for (guint32 k = i + 1; k < end; k++)
        if (quo_trace_kind (trace, k) == QUO_EVENT_SEND
            && quo_trace_node (trace, k) == quo_trace_node (trace, call))
          return TRUE;

  return FALSE;
}

/* The write of an increment carries the sum, so repeating it differs from repeating an INCR. */
static void
add_retried_increment (GArray *caveats, QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  char buffer[32];

  quo_each_event (call, trace, QUO_EVENT_INVOKE, 0, QUO_NO_EVENT)
    {
      guint32 write
        = call.cause == QUO_NO_EVENT ? QUO_NO_EVENT : quo_increment_find_write (trace, &call);

      if (write == QUO_NO_EVENT || !is_retried (trace, write))
        continue;
      quo_caveats_add (caveats, QUO_CAVEAT_UNTESTED,
                       _ ("%s retried an increment, which writes its sum and cannot count twice"),
                       quo_trace_label (trace, call.node, buffer))
        ->detail
        = g_strdup (_ ("To test an increment that the server performs, use “add” on a counter of "
                       "“replicated-register”."));
      return;
    }
}

void
quo_caveats_add_races (GArray *caveats, QuoRun *run)
{
  add_separate_update (caveats, run);
  add_serial_updates (caveats, run);
  add_retried_increment (caveats, run);
}
