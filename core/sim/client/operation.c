/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A client's operations begin and end here, one at a time. */

#include "sim/client/increment.h"
#include "sim/sim-private.h"
#include "trace/annotations.h"

/* A shorter queue can be due to chance. */
#define OVERLOAD_QUEUE 10

static void
begin (QuoSim              *self,
       guint                client,
       const QuoClientTask *task)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  const QuoNode *home = quo_sim_node (self, config->home);
  QuoClient *c = &self->clients[client];
  guint32 event;

  c->is_busy = TRUE;
  c->is_scripted = task->cause != QUO_NO_EVENT;
  c->is_follow_up = task->is_follow_up;
  c->task = *task;
  c->op = task->op;
  c->op.client = c->participant;
  c->op.serial = ++c->last_serial;
  c->op.context = quo_map_get (&c->contexts, c->op.key);
  /* A client is beside its node and has the same clock. One that was set back, or two
   * operations in one tick, do not give a stamp again. */
  c->last_stamp = MAX (quo_node_peek_clock (home), c->last_stamp + 1);
  c->op.stamp = c->last_stamp;
  if (c->op.level == 0)
    c->op.level = c->op.kind == QUO_OP_READ ? config->read_level : config->write_level;
  if (c->op.level != 0)
    quo_map_set (&c->levels, c->op.serial, c->op.level);
  if (task->expects_latest)
    c->op.expected = quo_map_get (&c->latest, c->op.key);
  c->since = self->now;
  if (self->behaviour->ask != NULL)
    self->behaviour->ask (&self->cluster, self->ghost, &c->op,
                          quo_mix64 (quo_client_draw (self, client, (guint64) c->op.serial,
                                                      QUO_DRAW_TARGET)));
  c->n_tries = 1;
  c->n_redirects = 0;
  c->request = QUO_NO_EVENT;
  c->is_refused = FALSE;
  c->is_unsure = FALSE;
  c->phase = QUO_CLIENT_ASKING;
  c->due = task->is_final ? self->now : task->due;
  if (c->due < self->now)
    quo_map_set (&c->queue_times, c->op.serial, self->now - c->due);
  c->target = quo_client_first_target (self, client, task->node);

  event = quo_sim_append (self, QUO_EVENT_INVOKE, c->participant, task->cause);
  quo_trace_put (self->trace, c->op.kind);
  quo_trace_put (self->trace, c->op.serial);
  quo_trace_put (self->trace, c->op.key);
  quo_trace_put (self->trace, c->op.value);
  quo_trace_put (self->trace, task->increment != QUO_INCREMENT_NONE && c->op.kind == QUO_OP_READ
                              ? quo_names_intern (self->config->names, QUO_INCREMENT_ID)
                              : c->op.expected);
  if (c->op.kind == QUO_OP_READ)
    quo_trace_mark_read (self->trace, c->participant, c->op.serial);
  c->invoked = event;
  quo_fallback_begin (self, client);
  if (quo_service_enter (self, client))
    quo_client_try (self, client, event);
}

static void
begin_next (QuoSim *self,
            guint   client)
{
  g_autofree QuoClientTask *next = NULL;

  /* Maelstrom's clients have no backlog when the time limit expires. */
  if (self->has_current_programs && self->now >= quo_sim_client (self, client)->stop)
    quo_client_forget (self, client);
  next = g_queue_pop_head (&self->clients[client].tasks);
  if (next == NULL)
    return;
  self->n_waiting--;
  begin (self, client, next);
}

/**
 * quo_client_finish:
 * @self: a simulation
 * @client: index of a client that has an operation open
 * @status: how it ended
 * @value: (interned): what it returned
 * @cause: the event that ended it
 *
 * The client begins what has been waiting.
 */
void
quo_client_finish (QuoSim    *self,
                   guint      client,
                   QuoStatus  status,
                   gint64     value,
                   guint32    cause)
{
  QuoClient *c = &self->clients[client];
  guint32 event = quo_sim_append (self, QUO_EVENT_RETURN, c->participant, cause);
  guint admitted;

  quo_trace_put (self->trace, status);
  quo_trace_put (self->trace, c->op.serial);
  quo_trace_put (self->trace, value);
  quo_trace_set_peer (self->trace, c->invoked, event);
  c->is_busy = FALSE;
  c->try_tag = (c->try_tag + 1) & QUO_CLIENT_TAG_MASK;
  switch (status)
    {
    case QUO_STATUS_OK:
      self->figures[QUO_FIGURE_OPS_OK]++;
      quo_samples_add (self->latencies[c->op.kind],
                       (double) (self->now - c->since));
      quo_samples_add (self->response_times, (double) (self->now - c->due));
      c->service_time += self->now - c->since;
      c->n_served++;
      break;
    case QUO_STATUS_FAILED:
      self->figures[QUO_FIGURE_OPS_FAILED]++;
      break;
    default:
      self->figures[QUO_FIGURE_OPS_UNKNOWN]++;
      break;
    }
  quo_progress_ended (self, status, event);
  if (quo_service_leave (self, client, event, &admitted))
    quo_client_try (self, admitted, self->clients[admitted].invoked);
  quo_increment_continue (self, client, status, value);
  quo_workload_ended (self, client, status, value);
  begin_next (self, client);
}

/* The ending reads every key that was used. */
static void
note_key (QuoSim *self,
          gint64  key)
{
  if (self->used_keys == NULL || quo_map_contains (&self->known_keys, key))
    return;
  quo_map_set (&self->known_keys, key, TRUE);
  g_array_append_val (self->used_keys, key);
}

/**
 * quo_client_task:
 * @self: a simulation
 * @client: index of a client
 * @task: an operation; waits until those before it have ended
 */
void
quo_client_task (QuoSim              *self,
                 guint                client,
                 const QuoClientTask *task)
{
  QuoClient *c = &self->clients[client];
  QuoClientTask queued = *task;

  queued.due = self->now;
  quo_progress_asked (self);
  if (!task->is_follow_up)
    note_key (self, task->op.key);
  if (!c->is_busy && !c->is_waiting)
    {
      begin (self, client, &queued);
      return;
    }
  self->n_waiting++;
  g_queue_push_tail (&c->tasks, g_memdup2 (&queued, sizeof queued));
  if (!task->is_final)
    c->n_queued_max = MAX (c->n_queued_max, c->tasks.length);
}

/* Leaves out what its workload wanted to ask for and has not begun. */
void
quo_client_forget (QuoSim *self,
                   guint   client)
{
  GQueue *tasks = &self->clients[client].tasks;

  for (GList *l = tasks->head; l != NULL; )
    {
      GList *next = l->next;
      QuoClientTask *task = l->data;

      if (task->cause == QUO_NO_EVENT && !task->is_final && !task->is_follow_up
          && (task->increment == QUO_INCREMENT_NONE || task->op.kind == QUO_OP_READ))
        {
          g_free (task);
          g_queue_delete_link (tasks, l);
          self->n_waiting--;
          self->n_open--;
        }
      l = next;
    }
}

static void
run_workload (QuoSim *self,
              guint   client)
{
  QuoClientTask task = quo_workload_draw (self, client);

  quo_client_task (self, client, &task);
  if (quo_sim_client (self, client)->think == NULL)
    quo_workload_plan (self, client, self->now);
}

/* The client starts its queued operations and resumes its workload. */
static void
release (QuoSim *self,
         guint   client)
{
  QuoClient *c = &self->clients[client];

  c->is_waiting = FALSE;
  begin_next (self, client);
  if (c->missed_tick && self->now < MIN (quo_sim_client (self, client)->stop, self->config->ending))
    run_workload (self, client);
}

/* The client has an operation due. @detail is a QuoClientTick. */
void
quo_client_tick (QuoSim *self,
                 guint   client,
                 guint   detail)
{
  QuoClient *c = &self->clients[client];

  if (detail == QUO_TICK_RELEASE)
    release (self, client);
  else if (detail == QUO_TICK_FOLLOW_UP)
    quo_client_task (self, client, &(QuoClientTask) {
      .op = { .kind = QUO_OP_READ, .key = c->op.key }, .node = QUO_NO_NODE,
      .cause = QUO_NO_EVENT, .is_follow_up = TRUE,
    });
  else if (c->is_waiting)
    c->missed_tick = TRUE;
  else
    run_workload (self, client);
}

/**
 * quo_sim_response_times:
 * @self: a simulation
 *
 * Returns: (transfer none): the latency of each successful operation, including the time that it
 *   was queued behind its client's earlier operations, ns
 */
QuoSamples *
quo_sim_response_times (QuoSim *self)
{
  return self->response_times;
}

/**
 * quo_sim_is_overloaded:
 * @self: a simulation
 * @client: index of a client
 * @ret_throughput: (out): the operations per second that it can complete, one at a time
 * @ret_n_queued: (out): the maximum length of its queue
 *
 * Returns: whether its workload's rate exceeds that throughput, so that a queue has built up
 */
gboolean
quo_sim_is_overloaded (QuoSim *self,
                       guint   client,
                       double *ret_throughput,
                       guint  *ret_n_queued)
{
  const QuoClient *c = &self->clients[client];

  if (c->service_time == 0 || c->n_queued_max < OVERLOAD_QUEUE)
    return FALSE;
  *ret_throughput = (double) c->n_served * QUO_SECOND / (double) c->service_time;
  *ret_n_queued = c->n_queued_max;

  return quo_sim_client (self, client)->rate > *ret_throughput;
}
