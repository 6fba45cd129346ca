/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/continuation.h"

#include "base/each.h"
#include "contract/work-meaning.h"
#include "sim/bindings-private.h"
#include "sim/budget.h"
#include "sim/network/link-rules.h"
#include "sim/results/cost.h"

/* The budget is checked after about this many events. */
#define SLICE_EVENTS 1024

struct _QuoContinuation
{
  QuoSim *sim;
  QuoBehaviour behaviour; /* the protocol's, without its own load and its invariants */
  const volatile gint *is_cancelled;
  gsize original_bytes; /* of the run that was copied, which shares the memory limit */
  guint64 n_events_max;
  guint32 first_event; /* the length and cost of the trace when the budget began */
  guint64 first_cost;
  gboolean is_exhausted;
  QuoTime last_repair;
};

static QuoWorkSemantics
get_semantics (const QuoSim *sim)
{
  const QuoWorkSemantics *work = quo_semantics_of (sim->declaration)->work;

  return work != NULL ? *work : (QuoWorkSemantics){ 0 };
}

static void
time_out_unless_load (QuoNode *node, gpointer state, guint timer, gint64 arg)
{
  if ((get_semantics (node->sim).load_timers >> timer & 1) == 0)
    node->sim->config->behaviour->timeout (node, state, timer, arg);
}

static gboolean
is_repair (QuoSim *sim, guint index)
{
  const QuoAction *action = &g_array_index (sim->config->actions, QuoAction, index);

  switch ((int) action->kind)
    {
    case QUO_ACTION_RESTART:
    case QUO_ACTION_RESUME:
    case QUO_ACTION_RESTORE:
    case QUO_ACTION_HEAL:
    case QUO_ACTION_DELIVER:
      return TRUE;
    case QUO_ACTION_LOSS:
      return action->number == 0;
    case QUO_ACTION_SET_LINK:
      return action->from.kind == QUO_SELECT_NODE && action->to.kind == QUO_SELECT_NODE
             && !quo_network_would_degrade (sim, action->from.index, action->to.index,
                                            &action->link);
    default:
      return FALSE;
    }
}

/* Removes workloads, random faults and all actions except repairs. The rest keeps its order. */
static void
filter_queue (QuoContinuation *self)
{
  QuoSim *sim = self->sim;
  g_autoptr (QuoQueue) all = sim->queue;
  QuoQueueItem item;

  sim->queue = quo_queue_new ();
  while (quo_queue_pop (all, QUO_TIME_NEVER, &item))
    {
      QuoDue due = quo_item_due (&item);

      if (due == QUO_DUE_CHAOS || due == QUO_DUE_CLIENT
          || (due == QUO_DUE_ACTION && !is_repair (sim, item.ref)))
        continue;
      if (due == QUO_DUE_ACTION || due == QUO_DUE_UNDO || due == QUO_DUE_ENDING)
        self->last_repair = item.time;
      quo_queue_push (sim->queue, item.time, item.ref, item.what);
    }
}

static void
stop_clients (QuoSim *sim)
{
  for (guint i = 0; i < sim->config->n_clients; i++)
    {
      sim->config->clients[i].stop = 0;
      /* The backlog of a workload that has ended is what a longer run would do next. */
      if (sim->clients[i].is_planned && quo_client_has_backlog (sim, i))
        quo_client_abandon_queue (sim, i);
    }
  /* An ending still repairs the faults, but its final reads would be new load. */
  sim->config->ending_wait = 0;
  if (sim->used_keys != NULL)
    g_array_set_size (sim->used_keys, 0);
}

static QuoTime
find_longest_setting (const QuoSimConfig *config)
{
  QuoTime longest = quo_semantics_timeout (config);

  for (guint i = 0; i < config->n_clients; i++)
    longest = MAX (longest, config->clients[i].timeout);
  for (guint i = 0; i < config->n_services; i++)
    longest = MAX (longest, config->services[i].open_time);
  return longest;
}

static void
renew_budget (QuoContinuation *self)
{
  self->first_event = quo_trace_length (self->sim->trace);
  self->first_cost = quo_sim_cost (self->sim);
}

/**
 * quo_continuation_new:
 * @sim: a started simulation without programs, which must outlive the continuation
 * @time_limit: the scenario's, or %QUO_TIME_NEVER; its other limits apply too
 * @n_events_max: the budget of further events
 * @is_cancelled: (nullable): exhausts the budget when it is not zero
 */
QuoContinuation *
quo_continuation_new (QuoSim *sim,
                      QuoTime time_limit,
                      guint64 n_events_max,
                      const volatile gint *is_cancelled)
{
  g_assert (sim->is_started && sim->config->programs == NULL);

  QuoContinuation *self = g_new (QuoContinuation, 1);

  *self = (QuoContinuation){
    .sim = sim,
    .behaviour = *sim->behaviour,
    .is_cancelled = is_cancelled,
    .original_bytes = quo_sim_bytes (sim),
    .n_events_max = n_events_max,
    .last_repair = sim->now,
  };
  self->behaviour.check = NULL;
  if (get_semantics (sim).load_timers != 0)
    self->behaviour.timeout = time_out_unless_load;
  sim->behaviour = &self->behaviour;
  sim->config->until = MIN (time_limit, QUO_TIME_MAX);
  quo_each (QuoMessageBinding, binding, sim->bindings)
    binding->is_done |= !is_repair (sim, binding->action);
  filter_queue (self);
  stop_clients (sim);
  renew_budget (self);
  return self;
}

void
quo_continuation_free (QuoContinuation *self)
{
  self->sim->behaviour = self->sim->config->behaviour;
  g_free (self);
}

QuoSim *
quo_continuation_sim (QuoContinuation *self)
{
  return self->sim;
}

static gboolean
exceeds_budget (QuoContinuation *self)
{
  QuoSim *sim = self->sim;
  gsize bytes = self->original_bytes + quo_sim_bytes (sim);

  quo_budget_charge (bytes, sim->config->max_bytes);
  return bytes >= sim->config->max_bytes
         || quo_trace_length (sim->trace) - self->first_event > self->n_events_max
         || quo_sim_cost (sim) > self->first_cost + MAX (self->n_events_max, QUO_COST_BUDGET);
}

/* Returns FALSE if the budget or a limit is exhausted before @until, or has been earlier. */
gboolean
quo_continuation_advance (QuoContinuation *self, QuoTime until)
{
  QuoSim *sim = self->sim;

  self->is_exhausted |= until > sim->config->until;
  while (!self->is_exhausted)
    {
      guint32 length = quo_trace_length (sim->trace);
      QuoSimStatus status = quo_sim_run (sim, until, SLICE_EVENTS, self->is_cancelled);

      self->is_exhausted
        = status == QUO_SIM_CANCELLED || quo_sim_status_is_limit (status) || exceeds_budget (self);
      if (quo_trace_length (sim->trace) - length < SLICE_EVENTS)
        break;
    }
  return !self->is_exhausted;
}

gboolean
quo_continuation_is_exhausted (QuoContinuation *self)
{
  return self->is_exhausted;
}

/* Returns the time of the last repair, or the end of the run if there is none after it. */
QuoTime
quo_continuation_last_repair (QuoContinuation *self)
{
  return self->last_repair;
}

static QuoTime
measure_timer (QuoSim *sim, guint timer, guint32 cause, QuoTime deadline)
{
  QuoWorkSemantics work = get_semantics (sim);

  if (deadline == QUO_TIME_NEVER || ((work.load_timers | work.retention_timers) >> timer & 1) != 0)
    return 0;
  return deadline - (cause != QUO_NO_EVENT ? quo_trace_time (sim->trace, cause) : sim->now);
}

static QuoTime
measure_item (QuoSim *sim, const QuoQueueItem *item)
{
  switch ((int) quo_item_due (item))
    {
    case QUO_DUE_TIMER:
      {
        guint timer = item->what >> QUO_DUE_BITS;
        const QuoTimerSlot *slot = quo_node_timer (quo_sim_node (sim, item->ref), timer);

        return measure_timer (sim, timer, slot->cause, slot->deadline);
      }
    case QUO_DUE_WAKE:
      {
        const QuoPending *wake = &g_array_index (sim->wakes.items, QuoPending, item->ref);

        return measure_timer (sim, wake->what, wake->cause, item->time);
      }
    case QUO_DUE_ACTION:
    case QUO_DUE_UNDO:
    case QUO_DUE_ENDING:
      return 0;
    default:
      return item->time - sim->now;
    }
}

typedef struct
{
  QuoSim *sim;
  QuoTime longest;
} TimerSearch;

static void
add_item (const QuoQueueItem *item, gpointer data)
{
  TimerSearch *self = data;
  QuoTime length = measure_item (self->sim, item);

  self->longest = MAX (self->longest, length);
}

/* Returns the longest timeout of the settings, or pending timer, disk write or message delay. */
QuoTime
quo_sim_longest_timer (QuoSim *sim)
{
  TimerSearch search = { sim, find_longest_setting (sim->config) };

  quo_queue_each (sim->queue, add_item, &search);
  return MIN (search.longest, QUO_TIME_MAX);
}

/* Clocks stay as they are, because setting one would be another fault. */
gboolean
quo_fault_span_needs_repair (const QuoFaultSpan *self)
{
  guint kinds = QUO_FAULTS_STOPPING | QUO_FAULTS_BLOCKING | QUO_FAULT_LOSS | QUO_FAULT_SLOW_LINK;
  gboolean is_held = self->kind == QUO_FAULT_DELAY && self->amount == 0;

  return self->end == QUO_NO_EVENT && ((self->kind & kinds) != 0 || is_held);
}

/* Ends every fault before the events of the next nanosecond, as a script would, and renews the
 * budget. @index must cover the whole trace. The nodes in @spared stay down or paused. */
void
quo_continuation_repair (QuoContinuation *self, QuoTraceIndex *index, const GArray *spared)
{
  QuoSim *sim = self->sim;
  guint n_faults = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (index, &n_faults);

  sim->now++;
  for (guint i = 0; i < n_faults; i++)
    {
      const QuoFaultSpan *fault = faults[i];

      if (!quo_fault_span_needs_repair (fault))
        continue;
      if (fault->kind == QUO_FAULT_DELAY)
        quo_queue_push (sim->queue, sim->now, fault->send,
                        QUO_DUE (QUO_DUE_DELIVER, QUO_DUE_EARLY));
      if ((fault->kind & (QUO_FAULT_LOSS | QUO_FAULT_SLOW_LINK)) == 0 || fault->peer == QUO_ANYBODY)
        continue;
      quo_network_reset_link (sim, fault->node, fault->peer);
      if (fault->is_two_way)
        quo_network_reset_link (sim, fault->peer, fault->node);
    }
  g_array_set_size (sim->traps, 0);
  quo_fault_end_all (sim, spared);
  self->last_repair = sim->now;
  renew_budget (self);
}
