/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/pending-events.h"

#include "contract/data-meaning.h"
#include "sim/sim-private.h"

typedef struct
{
  QuoPendingEvents *pending_events;
  QuoSim *sim;
} Survey;

static gboolean
issues_updates (const QuoClientConfig *client)
{
  double updates = client->increments;

  for (guint op = QUO_OP_READ + 1; op < QUO_N_OPS; op++)
    updates += client->mix[op];

  return updates > 0 || (client->mix[QUO_OP_READ] <= 0 && client->reads < 1);
}

static void
survey_item (const QuoQueueItem *item, gpointer data)
{
  QuoPendingEvents *self = ((Survey *) data)->pending_events;
  QuoSim *sim = ((Survey *) data)->sim;
  QuoDue due = quo_item_due (item);
  QuoEvent send;

  self->has_work |= due == QUO_DUE_SYNC || due == QUO_DUE_SERVED;
  self->has_script |= due == QUO_DUE_ACTION || due == QUO_DUE_UNDO || due == QUO_DUE_ENDING;
  self->has_updates |= due == QUO_DUE_CLIENT && issues_updates (&sim->config->clients[item->ref]);
  if (due != QUO_DUE_DELIVER && due != QUO_DUE_DELIVER_TWIN)
    return;
  quo_trace_read (sim->trace, item->ref, &send);
  if (send.to < sim->n_nodes && (send.what != QUO_MESSAGE_REQUEST || send.values[0] != QUO_OP_READ))
    g_array_append_val (self->sends, send.index);
}

/**
 * quo_pending_events_init:
 * @self: (out caller-allocates): the pending events
 * @sim: a simulation that has stopped somewhere
 */
void
quo_pending_events_init (QuoPendingEvents *self, QuoSim *sim)
{
  const QuoDataSemantics *data = quo_semantics_of (sim->declaration)->data;

  *self
    = (QuoPendingEvents){ .sends = g_array_new (FALSE, FALSE, sizeof (guint32)),
                          .has_updates = sim->n_waiting > 0,
                          .can_repair = !sim->is_started || data == NULL || data->can_repair == NULL
                                        || data->can_repair (&sim->cluster) };
  quo_queue_each (sim->queue, survey_item, &(Survey){ self, sim });
  for (guint i = 0; sim->is_started && i < sim->config->n_clients; i++)
    self->has_updates |= sim->clients[i].is_busy
                         && (sim->clients[i].op.kind != QUO_OP_READ
                             || sim->clients[i].task.increment != QUO_INCREMENT_NONE);
}

void
quo_pending_events_clear (QuoPendingEvents *self)
{
  g_array_unref (self->sends);
}

/**
 * quo_sim_is_running:
 *
 * Returns: whether @node is up and takes part in the protocol where the trace ends
 */
gboolean
quo_sim_is_running (QuoSim *self, guint node)
{
  return self->is_started && quo_sim_node (self, node)->life == QUO_LIFE_UP
         && (self->declaration->roles == NULL
             || self->declaration->roles[quo_cluster_role (&self->cluster, node)].meaning
                  != QUO_MEANS_ABSENT);
}

/**
 * quo_trace_message_names:
 *
 * Returns: (transfer full) (element-type gint64): the keys, values and other names in the fields
 *   and rows of the message @send
 */
GArray *
quo_trace_message_names (QuoTrace *self, guint32 send)
{
  GArray *names = g_array_new (FALSE, FALSE, sizeof (gint64));
  QuoEvent event;

  quo_trace_read (self, send, &event);

  const QuoMessageSpec *spec = quo_declaration_message (quo_trace_declaration (self), event.what);
  g_autofree gint64 *rows = quo_event_rows (&event);

  for (guint i = 0; i < event.n_values; i++)
    if (spec->fields[i].type == QUO_TYPE_NAME)
      g_array_append_val (names, event.values[i]);
  for (guint i = 0; i < event.n_rows * event.row_width; i++)
    if (spec->row[i % event.row_width].type == QUO_TYPE_NAME)
      g_array_append_val (names, rows[i]);

  return names;
}

gboolean
quo_sim_is_quorum (QuoSim *self, guint leader, const guint8 *nodes)
{
  const QuoDataSemantics *data = quo_semantics_of (self->declaration)->data;

  return !self->is_started || data == NULL || data->is_quorum == NULL
         || data->is_quorum (&self->cluster, leader, nodes);
}

/* Whether @leader would acknowledge a write that reaches only the nodes that are set in @nodes. */
gboolean
quo_sim_would_acknowledge (QuoSim *self, guint leader, const guint8 *nodes)
{
  const QuoDataSemantics *data = quo_semantics_of (self->declaration)->data;
  guint n = 0;

  if (!self->is_started || data == NULL)
    return FALSE;
  if (data->is_quorum != NULL)
    return data->is_quorum (&self->cluster, leader, nodes);
  for (guint i = 0; i < self->n_nodes; i++)
    n += nodes[i] ? 1 : 0;
  return data->count_copies != NULL && n >= data->count_copies (&self->cluster);
}
