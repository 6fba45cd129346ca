/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/continuation-clients.h"

#include "sim/sim-private.h"

/* A read at a given node has this many tries, in case messages are lost. */
#define READ_TRIES 3

#define BACKLOG_MAX 100

static void
abandon_operations (QuoSim *sim)
{
  for (guint i = 0; sim->n_open > 0 && i < sim->config->n_clients; i++)
    {
      GQueue *tasks = &sim->clients[i].tasks;

      sim->n_waiting -= tasks->length;
      sim->n_open -= tasks->length;
      g_queue_clear_full (tasks, g_free);
    }
  /* A client that its service holds back is admitted when another one finishes. */
  for (gboolean has_finished = TRUE; has_finished && sim->n_open > 0;)
    {
      has_finished = FALSE;
      for (guint i = 0; i < sim->config->n_clients; i++)
        if (sim->clients[i].is_busy && !sim->clients[i].is_held)
          {
            quo_client_finish (sim, i, QUO_STATUS_UNKNOWN, 0, sim->clients[i].invoked);
            has_finished = TRUE;
          }
    }
}

/* Drops the operations that workloads have queued and not begun, unless a workload has ended and
 * left only a few. */
void
quo_continuation_drop_long_backlogs (QuoContinuation *self)
{
  QuoSim *sim = quo_continuation_sim (self);

  for (guint i = 0; i < sim->config->n_clients; i++)
    if (sim->clients[i].is_planned || sim->clients[i].tasks.length > BACKLOG_MAX)
      quo_client_abandon_queue (sim, i);
}

/* Makes all clients idle. An action that still waits for its message must not catch a probe. */
void
quo_continuation_prepare_probes (QuoContinuation *self)
{
  QuoSim *sim = quo_continuation_sim (self);

  g_array_set_size (sim->traps, 0);
  abandon_operations (sim);
}

static guint32
invoke (QuoSim *sim, guint client, QuoOp op, int node)
{
  g_assert (!sim->clients[client].is_busy);

  quo_client_task (sim, client, &(QuoClientTask){ .op = op, .node = node, .cause = QUO_NO_EVENT });
  return sim->clients[client].invoked;
}

/* An idle client begins @op with its usual policies. Returns the event of the invocation. */
guint32
quo_continuation_invoke (QuoContinuation *self, guint client, QuoOp op)
{
  return invoke (quo_continuation_sim (self), client, op, QUO_NO_NODE);
}

/* Continues until all clients are idle. They give up after @wait_max. */
void
quo_continuation_await (QuoContinuation *self, QuoTime wait_max)
{
  QuoSim *sim = quo_continuation_sim (self);
  QuoTime begun = sim->now;

  for (QuoTime wait = 0; sim->n_open > 0 && wait < wait_max;)
    {
      wait = MIN (wait + wait / 4 + QUO_MILLISECOND, wait_max);
      if (!quo_continuation_advance (self, begun + wait))
        break;
    }
  abandon_operations (sim);
}

/* Prefers a client beside @node, and then one that reaches it. */
static guint
choose_reader (QuoSim *sim, guint node)
{
  guint reader = 0;

  for (guint i = sim->config->n_clients; i-- > 0;)
    {
      guint participant = sim->n_nodes + i;

      if (quo_network_is_cut (sim, participant, node)
          || quo_network_is_cut (sim, node, participant))
        continue;
      reader = i;
      if (quo_sim_client (sim, i)->home == node)
        break;
    }
  return reader;
}

/* Reads as a client without policies would beside @node, and waits for the result. It borrows one
 * of the clients. Returns the event of the invocation. */
guint32
quo_continuation_read_at (QuoContinuation *self, guint node, QuoOp read, QuoTime wait_max)
{
  QuoSim *sim = quo_continuation_sim (self);
  guint reader = choose_reader (sim, node);
  QuoClient *client = &sim->clients[reader];
  const QuoClient before = *client;
  const QuoClientConfig config = sim->config->clients[reader];
  guint32 side = sim->groups != NULL ? sim->groups[client->participant] : 0;

  sim->config->clients[reader] = (QuoClientConfig){
    .home = node,
    .timeout = sim->patience,
    .n_tries_max = READ_TRIES,
    .is_staying = TRUE,
  };
  client->contexts = (QuoMap){ 0 };
  if (sim->groups != NULL)
    sim->groups[client->participant] = sim->groups[node];

  guint32 event = invoke (sim, reader, read, (int) node);

  quo_continuation_await (self, wait_max);
  if (sim->groups != NULL)
    sim->groups[client->participant] = side;
  sim->config->clients[reader] = config;
  quo_map_clear (&client->contexts);
  client->contexts = before.contexts;
  client->hints[0] = before.hints[0];
  client->hints[1] = before.hints[1];
  client->floor = before.floor;
  return event;
}
