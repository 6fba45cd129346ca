/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/client/queue.h"

#include "sim/sim-private.h"

/* A queue that is longer or older than this is a backlog. */
#define BACKLOG_LENGTH 100
#define BACKLOG_AGE    (5 * QUO_SECOND)

/* Returns the event of the earliest script action whose operation is queued, or QUO_NO_EVENT. */
guint32
quo_sim_first_queued_action (QuoSim *self)
{
  guint32 first = QUO_NO_EVENT;

  for (guint i = 0; i < self->config->n_clients; i++)
    for (const GList *l = self->clients[i].tasks.head; l != NULL; l = l->next)
      first = MIN (first, ((const QuoClientTask *) l->data)->cause);
  return first;
}

guint
quo_sim_n_queued (QuoSim *self)
{
  return (guint) self->n_waiting;
}

/* Counts the operations that were due, and were dropped with a backlog. */
guint
quo_sim_n_abandoned (QuoSim *self)
{
  guint n = 0;

  for (guint i = 0; self->clients != NULL && i < self->config->n_clients; i++)
    n += self->clients[i].n_abandoned;
  return n;
}

/* Returns how long an operation was due before it began. */
QuoTime
quo_sim_queue_time (QuoSim *self, guint participant, gint64 serial)
{
  /* A recording of programs has only a trace. */
  if (self->clients == NULL)
    return 0;
  g_assert (participant >= self->n_nodes && participant < self->n_participants);
  return quo_map_get (&self->clients[participant - self->n_nodes].queue_times, serial);
}

/* Whether the client has fallen behind its workload. A healthy client has short queues by chance. */
gboolean
quo_client_has_backlog (QuoSim *self, guint client)
{
  GQueue *tasks = &self->clients[client].tasks;

  if (tasks->length > BACKLOG_LENGTH)
    return TRUE;
  for (const GList *l = tasks->head; l != NULL; l = l->next)
    if (self->now - ((const QuoClientTask *) l->data)->due > BACKLOG_AGE)
      return TRUE;
  return FALSE;
}

/* Drops the queued operations of the client's workload, which then count as not served. */
void
quo_client_abandon_queue (QuoSim *self, guint client)
{
  QuoClient *state = &self->clients[client];
  guint n_before = state->tasks.length;

  quo_client_forget (self, client);
  state->n_abandoned += n_before - state->tasks.length;
}
