/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/outside.h"

#include "sim/sim-private.h"

/**
 * quo_node_monotonic_now:
 * @self: a node
 *
 * Returns: its clock with the drift, but without the offset and the jumps, ns
 */
QuoTime
quo_node_monotonic_now (const QuoNode *self)
{
  const QuoClock *clocks = self->sim->clocks;

  return quo_node_now (self) - (clocks != NULL ? clocks[self->index].jumps : 0);
}

/**
 * quo_node_step_program:
 * @self: a node
 * @kind: what happens to its program
 * @seed: of a start, else 0
 * @line: what is fed, with its line break; else ""
 * @ret_step: (out caller-allocates): what the program did
 *
 * Returns: %FALSE if there is neither a program nor a recording of this step. The run
 *   then stops with %QUO_SIM_PROGRAM
 */
gboolean
quo_node_step_program (QuoNode      *self,
                       QuoInputKind  kind,
                       guint64       seed,
                       const char   *line,
                       QuoStep      *ret_step)
{
  QuoSim *sim = self->sim;
  QuoTime now = quo_node_monotonic_now (self);
  QuoStepInput input = { .kind = kind, .node = self->index, .now = now,
                         .offset = quo_node_now (self) - now, .seed = seed };

  if (sim->config->programs == NULL
      || !quo_extern_step (sim->config->programs, input, line, ret_step))
    sim->lacks_program = TRUE;

  return !sim->lacks_program;
}

/**
 * quo_node_programs:
 * @self: a node whose program has made a step
 *
 * Returns: (transfer none): the programs of the run
 */
QuoExtern *
quo_node_programs (const QuoNode *self)
{
  return self->sim->config->programs;
}

/**
 * quo_node_abort_programs:
 * @self: a node whose program has made a step
 * @reason: a translated clause
 *
 * Stops the run with %QUO_SIM_RUNAWAY after the current step.
 */
void
quo_node_abort_programs (QuoNode    *self,
                         const char *reason)
{
  quo_extern_abort (self->sim->config->programs, reason);
  self->sim->lacks_program = TRUE;
}

/**
 * quo_cluster_latest_serial:
 * @self: a cluster
 * @client: a participant
 *
 * Returns: the serial of the client's latest operation, or 0
 */
gint64
quo_cluster_latest_serial (const QuoCluster *self,
                           guint             client)
{
  return self->sim->clients[client - self->sim->n_nodes].op.serial;
}

/**
 * quo_cluster_n_in_flight:
 * @self: a cluster
 *
 * Returns: the number of sent messages minus the numbers of deliveries and losses
 */
gint64
quo_cluster_n_in_flight (const QuoCluster *self)
{
  const guint64 *figures = self->sim->figures;

  return (gint64) (figures[QUO_FIGURE_SENT] - figures[QUO_FIGURE_DELIVERED]
                   - figures[QUO_FIGURE_LOST]);
}

/**
 * quo_cluster_n_lost:
 * @self: a cluster
 *
 * Returns: the number of messages that have been lost
 */
guint64
quo_cluster_n_lost (const QuoCluster *self)
{
  return self->sim->figures[QUO_FIGURE_LOST];
}

/**
 * quo_cluster_allows_storms:
 * @self: a cluster
 *
 * Returns: whether the scenario has raised its event limit, and so expects a very busy run
 */
gboolean
quo_cluster_allows_storms (const QuoCluster *self)
{
  return self->sim->config->max_events > QUO_SIM_EVENTS_DEFAULT;
}

/**
 * quo_node_find:
 * @self: a node
 * @label: any text
 *
 * Complexity: O(participants).
 *
 * Returns: the participant of that name, or %QUO_NO_NODE
 */
int
quo_node_find (const QuoNode *self,
               const char    *label)
{
  char buffer[32];

  for (guint i = 0; i < self->sim->n_participants; i++)
    if (g_str_equal (quo_trace_label (self->sim->trace, i, buffer), label))
      return (int) i;

  return QUO_NO_NODE;
}

/**
 * quo_node_is_linked:
 * @self: a node
 * @from: index of any node
 * @to: index of any node
 *
 * Returns: whether the scenario's topology makes @to a neighbour of @from
 */
gboolean
quo_node_is_linked (const QuoNode *self,
                    guint          from,
                    guint          to)
{
  const QuoNode *node = quo_sim_node (self->sim, from);

  for (guint i = 0; i < quo_node_n_neighbours (node); i++)
    if (quo_node_neighbour (node, i) == to)
      return TRUE;

  return FALSE;
}

/**
 * quo_cluster_n_clients:
 * @self: a cluster
 *
 * Returns: how many clients it has
 */
guint
quo_cluster_n_clients (const QuoCluster *self)
{
  return self->sim->config->n_clients;
}

/**
 * quo_cluster_intern:
 * @self: a cluster
 * @text: a key, a value or a body
 *
 * Returns: the number that stands for it
 */
gint64
quo_cluster_intern (QuoCluster *self,
                    const char *text)
{
  return quo_names_intern (self->sim->config->names, text);
}

/**
 * quo_cluster_blame:
 * @self: a cluster, in hear ()
 * @invariant: one that this answer has just violated
 * @call: the operation whose effect the answer lacks
 *
 * Says where the search for the messages to blame begins.
 */
void
quo_cluster_blame (QuoCluster *self,
                   guint       invariant,
                   guint32     call)
{
  QuoSim *sim = self->sim;

  for (guint i = 0; i < sim->violations->len; i++)
    {
      QuoViolation *violation = &g_array_index (sim->violations, QuoViolation, i);

      if (violation->invariant == invariant && violation->missed == QUO_NO_EVENT
          && quo_trace_cause (sim->trace, violation->event) == sim->step)
        violation->missed = call;
    }
}

/**
 * quo_node_cluster:
 * @self: a node
 *
 * Returns: (transfer none): its cluster
 */
QuoCluster *
quo_node_cluster (QuoNode *self)
{
  return &self->sim->cluster;
}

/**
 * quo_cluster_ghost:
 * @self: a cluster
 *
 * Returns: (transfer none): the protocol's state outside the nodes
 */
gpointer
quo_cluster_ghost (QuoCluster *self)
{
  return self->sim->ghost;
}

/**
 * quo_cluster_is_format_1:
 * @self: a cluster
 *
 * Returns: whether the run replays a recording in format 1. Such a run must reproduce that
 *   format's messages exactly
 */
gboolean
quo_cluster_is_format_1 (const QuoCluster *self)
{
  const QuoExtern *programs = self->sim->config->programs;

  return programs != NULL && quo_extern_format (programs) == 1;
}

/**
 * quo_cluster_op_origin:
 * @self: a cluster, in ask () or hear ()
 * @client: a participant
 *
 * Returns: the origin of the client's open operation
 */
QuoOpOrigin
quo_cluster_op_origin (const QuoCluster *self,
                       guint             client)
{
  const QuoSim *sim = self->sim;
  const QuoClient *c = &sim->clients[client - sim->n_nodes];

  if (c->is_scripted)
    return QUO_ORIGIN_SCRIPT;
  if (c->is_follow_up)
    return QUO_ORIGIN_FOLLOW_UP;

  return c->since - sim->config->ending_wait >= sim->config->ending ? QUO_ORIGIN_ENDING
                                                                    : QUO_ORIGIN_WORKLOAD;
}

/**
 * quo_cluster_hold_clients:
 * @self: a cluster whose nodes are starting for the first time
 *
 * Queues scripted operations, suspends the workloads and postpones faults until
 * quo_cluster_release_clients().
 */
void
quo_cluster_hold_clients (QuoCluster *self)
{
  self->sim->holds_clients = TRUE;
}

/* Returns TRUE if @item is a fault, which then waits until the clients are released. Recordings
 * before format 3 have their faults on time. */
gboolean
quo_outside_postpone (QuoSim             *self,
                      const QuoQueueItem *item)
{
  const QuoExtern *programs = self->config->programs;
  gboolean is_fault = quo_item_due (item) == QUO_DUE_CHAOS;

  if (quo_item_due (item) == QUO_DUE_ACTION)
    {
      QuoActionKind kind = g_array_index (self->config->actions, QuoAction, item->ref).kind;

      is_fault = kind != QUO_ACTION_OP && kind != QUO_ACTION_SET_OPTION;
    }
  if (!is_fault || programs == NULL || quo_extern_format (programs) < 3)
    return FALSE;
  if (self->postponed == NULL)
    self->postponed = g_array_new (FALSE, FALSE, sizeof *item);
  g_array_append_vals (self->postponed, item, 1);

  return TRUE;
}

/**
 * quo_cluster_release_clients:
 * @self: a cluster whose clients are held
 *
 * The postponed faults and then the clients start after the current step.
 */
void
quo_cluster_release_clients (QuoCluster *self)
{
  QuoSim *sim = self->sim;

  sim->holds_clients = FALSE;
  for (guint i = 0; sim->postponed != NULL && i < sim->postponed->len; i++)
    {
      const QuoQueueItem *item = &g_array_index (sim->postponed, QuoQueueItem, i);

      quo_queue_push (sim->queue, sim->now, item->ref, item->what);
    }
  for (guint i = 0; sim->clients != NULL && i < sim->config->n_clients; i++)
    {
      QuoClient *c = &sim->clients[i];

      c->is_waiting = c->missed_tick || c->tasks.length > 0;
      if (c->is_waiting)
        quo_queue_push (sim->queue, sim->now, i, QUO_DUE (QUO_DUE_CLIENT, QUO_TICK_RELEASE));
    }
}

/**
 * quo_cluster_follow_up:
 * @self: a cluster, in hear ()
 * @client: a participant
 * @delay: ns
 *
 * Gives the client one additional operation after @delay. ask () decides what it requests.
 */
void
quo_cluster_follow_up (QuoCluster *self,
                       guint       client,
                       QuoTime     delay)
{
  QuoSim *sim = self->sim;

  quo_queue_push (sim->queue, sim->now + delay, client - sim->n_nodes,
                  QUO_DUE (QUO_DUE_CLIENT, QUO_TICK_FOLLOW_UP));
}

/* Lets the protocol read the body of an answer. Without @reply none has come. */
void
quo_outside_hear (QuoSim   *self,
                  guint     client,
                  QuoEvent *reply)
{
  const QuoClient *c = &self->clients[client];
  QuoResult answer = {
    .op = c->op, .call = c->invoked, .began = c->since,
    .is_final = c->since - self->config->ending_wait >= self->config->ending,
    .node = reply != NULL ? reply->node : c->target,
    .body = reply != NULL ? reply->values[4] : 0,
    .status = reply != NULL ? (QuoStatus) reply->values[0] : QUO_STATUS_UNKNOWN,
  };

  /* Another try, or a copy of the request, may have taken effect. */
  if (answer.status == QUO_STATUS_FAILED && c->is_unsure)
    answer.status = QUO_STATUS_UNKNOWN;
  self->behaviour->hear (&self->cluster, self->ghost, &answer);
  if (reply == NULL)
    return;
  reply->values[0] = answer.status;
  reply->values[2] = answer.value;
}
