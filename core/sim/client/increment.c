/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/client/increment.h"
#include "contract/parts.h"
#include "sim/sim-private.h"
#include "trace/scan.h"

/**
 * quo_increment_base:
 * @result: of a read
 *
 * Returns: (transfer full) (nullable): the value that a client adds to, which is the greatest of
 *   several siblings; %NULL unless each is an integer or empty
 */
char *
quo_increment_base (const char *result)
{
  g_auto (GStrv) siblings = g_strsplit (result, "|", -1);
  const char *base = "";
  gint64 greatest = G_MININT64;

  for (guint i = 0; siblings[i] != NULL; i++)
    {
      gint64 number;

      if (!quo_parts_number (g_strstrip (siblings[i]), &number))
        return NULL;
      if (number > greatest)
        base = siblings[i];
      greatest = MAX (greatest, number);
    }

  return g_strdup (base);
}

static const char *
text_of (QuoTrace *trace, gint64 name)
{
  return quo_names_get (quo_trace_names (trace), (guint32) name);
}

/* Whether the invocation @call begins an increment. */
static gboolean
is_marked (QuoTrace *trace, const QuoEvent *call)
{
  return call->what == QUO_OP_READ
         && g_str_equal (text_of (trace, call->values[3]), QUO_INCREMENT_ID);
}

/* Returns the invocation that writes the sum after the invocation @read, or QUO_NO_EVENT. */
guint32
quo_increment_find_write (QuoTrace *trace, const QuoEvent *read)
{
  QuoEvent event;

  if (!is_marked (trace, read) || read->peer == QUO_NO_EVENT)
    return QUO_NO_EVENT;
  quo_trace_read (trace, read->peer, &event);

  g_autofree char *base = quo_increment_base (text_of (trace, event.values[1]));

  if (event.what != QUO_STATUS_OK || base == NULL)
    return QUO_NO_EVENT;
  quo_each_call (next, trace, read->peer)
    if (next.client == read->node)
      return (next.kind == QUO_OP_WRITE || next.kind == QUO_OP_CAS) && next.key == read->values[1]
               ? next.call
               : QUO_NO_EVENT;

  return QUO_NO_EVENT;
}

/* Turns the read @task into the write that follows it. Fails if @result is not a number. */
static gboolean
plan_write (QuoSim *self, QuoClientTask *task, gint64 result)
{
  g_autofree char *base = quo_increment_base (text_of (self->trace, result));
  g_autofree char *sum = base != NULL ? quo_parts_add (base, task->amount) : NULL;

  if (task->cause != QUO_NO_EVENT)
    quo_outcome_add (&self->outcomes.actions[task->action],
                     sum != NULL ? QUO_MISS_NONE : QUO_MISS_NOT_A_NUMBER);
  if (sum == NULL)
    return FALSE;
  task->op.kind = task->increment == QUO_INCREMENT_CAS ? QUO_OP_CAS : QUO_OP_WRITE;
  task->op.expected = task->op.kind == QUO_OP_CAS ? result : 0;
  task->op.value = quo_names_intern (self->config->names, sum);

  return TRUE;
}

/* Queues the next part of an increment ahead of the client's other operations. After a failed
 * compare-and-set the client reads again, until it has used up its tries. */
void
quo_increment_continue (QuoSim *self, guint client, QuoStatus status, gint64 result)
{
  QuoClient *c = &self->clients[client];
  QuoClientTask next = c->task;

  if (next.increment == QUO_INCREMENT_NONE)
    return;
  if (next.op.kind == QUO_OP_CAS && status == QUO_STATUS_FAILED
      && ++next.n_conflicts < quo_sim_client (self, client)->n_tries_max)
    next.op = (QuoOp){ .kind = QUO_OP_READ, .key = next.op.key, .level = next.op.level };
  else if (next.op.kind != QUO_OP_READ || status != QUO_STATUS_OK
           || !plan_write (self, &next, result))
    return;
  next.due = self->now;
  quo_progress_asked (self);
  self->n_waiting++;
  g_queue_push_head (&c->tasks, g_memdup2 (&next, sizeof next));
}

/* Keeps @answer outside the trace. The history needs it to know which sums a transaction with an
 * unknown outcome may have written. */
void
quo_node_record_reads (QuoNode *self, guint client, gint64 serial, gint64 answer)
{
  quo_map_set (&self->sim->outcomes.reads, quo_map_pair (client, serial), answer);
}

/* Returns the interned answer, or 0 if the transaction never finished its reads. */
gint64
quo_sim_recorded_reads (QuoSim *self, guint client, gint64 serial)
{
  return quo_map_get (&self->outcomes.reads, quo_map_pair (client, serial));
}
