/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What can be asked of a simulation: its trace, its figures, its violations. */

#include "sim/sim-private.h"

/**
 * quo_sim_now:
 * @self: a simulation
 *
 * Returns: how far it got, ns
 */
QuoTime
quo_sim_now (QuoSim *self)
{
  return self->now;
}

/**
 * quo_sim_get_config:
 * @self: a simulation
 *
 * Returns: (transfer none): what is simulated; not to be changed
 */
QuoSimConfig *
quo_sim_get_config (QuoSim *self)
{
  return self->config;
}

/**
 * quo_sim_trace:
 * @self: a simulation
 *
 * Returns: (transfer none): what happened
 */
QuoTrace *
quo_sim_trace (QuoSim *self)
{
  return self->trace;
}

/**
 * quo_sim_is_keeper:
 * @self: a simulation
 * @node: index of a node
 * @key: of a row of a field that the protocol declares in its replicas; 0: all
 *
 * Returns: whether the node has to have what others have of it
 */
gboolean
quo_sim_is_keeper (QuoSim *self,
                   guint   node,
                   gint64  key)
{
  g_return_val_if_fail (node < self->n_nodes, FALSE);

  return self->behaviour->keeps == NULL
         || self->behaviour->keeps (&self->cluster, node, key);
}

/**
 * quo_sim_figure:
 * @self: a simulation
 * @figure: a figure that every protocol has
 *
 * Returns: its value so far
 */
guint64
quo_sim_figure (QuoSim    *self,
                QuoFigure  figure)
{
  g_return_val_if_fail (figure < QUO_N_FIGURES, 0);

  if (figure == QUO_FIGURE_OPS_OPEN)
    return self->n_open;
  if (figure == QUO_FIGURE_SILENCE)
    return (guint64) quo_progress_silence (self);

  return self->figures[figure];
}

/**
 * quo_sim_measure:
 * @self: a simulation
 * @measure: index of a declared measure
 *
 * Returns: (transfer none): its samples so far
 */
QuoSamples *
quo_sim_measure (QuoSim *self,
                 guint   measure)
{
  return self->measures[measure];
}

/**
 * quo_sim_latency:
 * @self: a simulation
 * @op: a kind of operation
 *
 * Returns: (transfer none): how long those that succeeded took, ns
 */
QuoSamples *
quo_sim_latency (QuoSim    *self,
                 QuoOpKind  op)
{
  return self->latencies[op];
}

/**
 * quo_sim_n_violations:
 * @self: a simulation
 *
 * Returns: how many invariants were violated
 */
guint
quo_sim_n_violations (QuoSim *self)
{
  return self->violations->len;
}

/**
 * quo_sim_violation:
 * @self: a simulation
 * @nth: below the number of violations
 *
 * Returns: (transfer none): which invariant, when and how
 */
const QuoViolation *
quo_sim_violation (QuoSim *self,
                   guint   nth)
{
  g_return_val_if_fail (nth < self->violations->len, NULL);

  return &g_array_index (self->violations, QuoViolation, nth);
}

static void
note_arrival (const QuoQueueItem *item,
              gpointer            user_data)
{
  QuoDue due = quo_item_due (item);
  GHashTable *arrivals = user_data;

  if (due == QUO_DUE_DELIVER || due == QUO_DUE_LOSE)
    g_hash_table_insert (arrivals, GUINT_TO_POINTER (item->ref),
                         g_memdup2 (&item->time, sizeof item->time));
}

/**
 * quo_sim_arrival:
 * @self: a simulation
 * @send: a message that is still in flight where the trace ends
 *
 * Returns: when it will arrive, or be lost, ns; the trace's end when it is not
 *   on its way any more
 */
QuoTime
quo_sim_arrival (QuoSim  *self,
                 guint32  send)
{
  const QuoTime *time;

  g_rec_mutex_lock (&self->arrivals_lock);
  if (self->arrivals == NULL
      || self->arrivals_length != quo_trace_length (self->trace))
    {
      g_clear_pointer (&self->arrivals, g_hash_table_unref);
      self->arrivals = g_hash_table_new_full (NULL, NULL, NULL, g_free);
      self->arrivals_length = quo_trace_length (self->trace);
      quo_queue_each (self->queue, note_arrival, self->arrivals);
    }
  time = g_hash_table_lookup (self->arrivals, GUINT_TO_POINTER (send));
  g_rec_mutex_unlock (&self->arrivals_lock);

  return time != NULL ? *time : quo_trace_end (self->trace);
}

typedef struct
{
  const QuoSim *sim;
  QuoTime       earliest;
} Search;

/* When the item does something, or QUO_TIME_NEVER: it was replaced, or is a message. */
static QuoTime
time_of (const QuoSim       *self,
         const QuoQueueItem *item)
{
  guint detail = item->what >> QUO_DUE_BITS;

  switch (quo_item_due (item))
    {
    case QUO_DUE_DELIVER:
    case QUO_DUE_DELIVER_TWIN:
    case QUO_DUE_LOSE:
    case QUO_DUE_PROGRESS:
      return QUO_TIME_NEVER;
    case QUO_DUE_TIMER:
      {
        const QuoTimerSlot *slot = quo_node_timer (quo_sim_node (self, item->ref), detail);

        return slot->queued == item->time ? slot->deadline : QUO_TIME_NEVER;
      }
    case QUO_DUE_CLIENT_TIMEOUT:
      return self->clients[item->ref].is_busy
             && self->clients[item->ref].try_tag == detail ? item->time : QUO_TIME_NEVER;
    default:
      return item->time;
    }
}

static void
find_earliest (const QuoQueueItem *item,
               gpointer            user_data)
{
  Search *search = user_data;

  search->earliest = MIN (search->earliest, time_of (search->sim, item));
}

/**
 * quo_sim_next:
 * @self: a simulation that has stopped somewhere
 *
 * Returns: when something comes next that is no message: a timer, a write, an action, a
 *   client's operation; %QUO_TIME_NEVER when only messages can bring about anything
 */
QuoTime
quo_sim_next (QuoSim *self)
{
  Search search = { self, QUO_TIME_NEVER };

  quo_queue_each (self->queue, find_earliest, &search);

  return search.earliest;
}

/**
 * quo_sim_deadline:
 * @self: a simulation that has stopped somewhere
 * @node: a node
 * @timer: one of its protocol's timers
 *
 * Returns: when it runs out; %QUO_TIME_NEVER when it is not set or the node does not run
 */
QuoTime
quo_sim_deadline (QuoSim *self,
                  guint   node,
                  guint   timer)
{
  const QuoNode *n = quo_sim_node (self, node);

  return n->life == QUO_LIFE_UP ? quo_node_timer (n, timer)->deadline : QUO_TIME_NEVER;
}

/**
 * quo_sim_result_syntax:
 * @self: a simulation
 *
 * Returns: the syntax of the values that reads return, under the latest options
 */
QuoResultSyntax
quo_sim_result_syntax (QuoSim *self)
{
  if (self->behaviour->result_syntax == NULL)
    return (QuoResultSyntax) { QUO_RESULT_REGISTER, NULL, "," };

  return self->behaviour->result_syntax (self->options);
}
