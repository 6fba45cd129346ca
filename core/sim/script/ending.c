/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The ending of a test: the clients' workloads and the random faults stop, what is
 * broken is mended, and after a while every key that anybody used is read at every
 * node. What was lost, or differs between replicas for good, shows there.
 */

#include "sim/sim-private.h"

enum
{
  STEP_MEND,
  STEP_READ
};

void
quo_ending_init (QuoSim *self)
{
  if (self->config->ending == QUO_TIME_NEVER)
    return;

  self->used_keys = g_array_new (FALSE, FALSE, sizeof (gint64));
  quo_queue_push (self->queue, self->config->ending, STEP_MEND,
                  QUO_DUE (QUO_DUE_ENDING, 0));
}

static void
mend (QuoSim *self)
{
  quo_fault_end_all (self, NULL);
  for (guint i = 0; i < self->config->n_clients; i++)
    if (quo_client_has_backlog (self, i))
      quo_client_abandon_queue (self, i);
    else
      quo_client_forget (self, i);
  quo_queue_push (self->queue, self->now + self->config->ending_wait, STEP_READ,
                  QUO_DUE (QUO_DUE_ENDING, 0));
}

/* The nodes are shared out among the clients, who read one key after the other. */
static void
read_all (QuoSim *self)
{
  guint n_clients = self->config->n_clients;
  guint n_keys = self->used_keys->len;

  for (guint i = 0; n_clients > 0 && i < self->n_nodes; i++)
    for (guint k = 0; k < n_keys; k++)
      {
        QuoClientTask task = { .node = (int) i, .cause = QUO_NO_EVENT, .is_final = TRUE };

        task.op.kind = QUO_OP_READ;
        task.op.key = g_array_index (self->used_keys, gint64, k);
        quo_client_task (self, i % n_clients, &task);
      }
}

/**
 * quo_ending_due:
 * @self: a simulation
 * @step: which part of its ending comes
 */
void
quo_ending_due (QuoSim *self,
                guint   step)
{
  self->outcomes.ending = step == STEP_MEND && self->used_keys->len > 0
                          ? QUO_MISS_NO_FINAL_READS : QUO_MISS_NONE;
  if (step == STEP_MEND)
    mend (self);
  else
    read_all (self);
}
