/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/waits.h"

#include "sim/client/queue.h"

static gboolean
is_open (const QuoClientWait *wait)
{
  return wait->n_refused + wait->n_pending > 0;
}

static void
add_request (QuoSurvey *survey,
             QuoClientWaits *waits,
             QuoClientWait *wait,
             const QuoRequest *request)
{
  QuoTime ended
    = request->end != QUO_NO_EVENT ? quo_trace_time (survey->trace, request->end) : survey->end;
  QuoTime due = quo_trace_time (survey->trace, request->begun) - request->queue_time;

  if (!is_open (wait))
    *wait = (QuoClientWait){ *request, QUO_NO_EVENT, .since = due };

  QuoTime idle
    = request->service == QUO_CALL_REFUSED ? 0 : MAX (due - wait->since - wait->duration, 0);

  wait->duration = MAX (wait->duration, ended - wait->since - idle);
  wait->n_refused += request->service == QUO_CALL_REFUSED;
  wait->n_pending += request->service == QUO_CALL_PENDING;
  waits->count.n_operations++;
  waits->count.n_pending += request->service == QUO_CALL_PENDING;
  if (request->service != QUO_CALL_SERVED)
    return;
  waits->count.n_served++;
  waits->count.n_declined += request->is_declined ? 1 : 0;
  wait->success = request->end;
  if (wait->duration > waits->longest.duration)
    waits->longest = *wait;
  wait->n_refused = wait->n_pending = 0;
}

/* Adds the clients' operations to the survey's requests, and measures them. The caller
 * frees the array of open waits. */
QuoClientWaits
quo_survey_measure_waits (QuoSurvey *self)
{
  guint n_slots = 2 * quo_trace_n_clients (self->trace) + 1; /* the first is for all nodes */
  g_autofree QuoClientWait *slots = g_new0 (QuoClientWait, n_slots);
  QuoClientWaits waits = { .open = g_array_new (FALSE, FALSE, sizeof (QuoClientWait)) };

  quo_each_call (call, self->trace, 0)
    {
      QuoRequest request = { call.call, call.end, quo_run_classify_call (self->run, &call),
                             call.kind == QUO_OP_READ };

      request.is_declined = request.service == QUO_CALL_SERVED && call.status != QUO_STATUS_OK;
      if (self->config != NULL)
        request.queue_time = quo_sim_queue_time (self->sim, call.client, call.serial);
      g_array_append_val (self->requests, request);
    }
  quo_each (const QuoRequest, request, self->requests)
    {
      guint node = quo_trace_node (self->trace, request->begun);
      guint slot
        = node < self->n_nodes ? 0 : 2 * (node - self->n_nodes) + 1 + (guint) request->is_read;

      add_request (self, &waits, &slots[slot], request);
    }
  if (self->config != NULL)
    {
      waits.count.n_queued = quo_sim_n_queued (self->sim) + quo_sim_n_abandoned (self->sim);
      waits.count.n_operations += waits.count.n_queued;
      waits.count.n_pending += quo_sim_n_queued (self->sim);
    }
  waits.count.longest_wait = waits.longest.duration;
  for (guint i = 0; i < n_slots; i++)
    if (is_open (&slots[i]))
      {
        g_array_append_val (waits.open, slots[i]);
        waits.count.is_waiting |= slots[i].duration > waits.count.longest_wait;
        waits.count.longest_wait = MAX (waits.count.longest_wait, slots[i].duration);
      }
  return waits;
}

/* Whether the event @last followed from @first only after a timeout, a restart or a pause, or through
 * a message that a fault held up. */
gboolean
quo_run_was_held_up (QuoRun *run, guint32 first, guint32 last)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoTraceIndex *index = quo_run_index (run);
  QuoFlight flight;

  for (guint32 i = last; i != QUO_NO_EVENT && i > first; i = quo_trace_cause (trace, i))
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      gboolean is_late_message = kind == QUO_EVENT_DELIVER && quo_trace_flight (index, i, &flight)
                                 && quo_trace_obstacle (index, &flight) != NULL;

      if (is_late_message || kind == QUO_EVENT_TIMEOUT || kind == QUO_EVENT_RESTART
          || kind == QUO_EVENT_RESUME)
        return TRUE;
    }
  return FALSE;
}
