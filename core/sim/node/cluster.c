/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What invariants and measures see: everything, to look at. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "sim/sim-private.h"
#include "trace/annotations.h"
#include "trace/trace-private.h"

#include <stdarg.h>

/**
 * quo_cluster_n_nodes:
 * @self: a cluster
 *
 * Returns: how many nodes it has
 */
guint
quo_cluster_n_nodes (const QuoCluster *self)
{
  return self->sim->n_nodes;
}

/**
 * quo_cluster_now:
 * @self: a cluster
 *
 * Returns: the true time, ns
 */
QuoTime
quo_cluster_now (const QuoCluster *self)
{
  return self->sim->now;
}

/**
 * quo_cluster_op_began:
 * @self: a cluster
 * @client: a client's participant
 * @serial: of one of its operations
 *
 * Returns: the true time at which the client began the operation; %QUO_TIME_NEVER when
 *   it no longer waits for it
 */
QuoTime
quo_cluster_op_began (const QuoCluster *self,
                      guint             client,
                      gint64            serial)
{
  const QuoClient *c = &self->sim->clients[client - self->sim->n_nodes];

  return c->is_busy && c->op.serial == serial ? c->since : QUO_TIME_NEVER;
}

/**
 * quo_cluster_options:
 * @self: a cluster
 *
 * Returns: (transfer none): the protocol's options, as they are now
 */
gconstpointer
quo_cluster_options (const QuoCluster *self)
{
  return self->sim->options;
}

/**
 * quo_cluster_state:
 * @self: a cluster
 * @node: index of a node
 *
 * Returns: (transfer none) (nullable): the node's memory; %NULL while it is down
 */
gconstpointer
quo_cluster_state (const QuoCluster *self,
                   guint             node)
{
  if (quo_sim_node (self->sim, node)->life == QUO_LIFE_DOWN)
    return NULL;

  return quo_sim_state (self->sim, node);
}

/**
 * quo_cluster_is_up:
 * @self: a cluster
 * @node: index of a node
 *
 * Returns: whether it runs; neither down nor paused
 */
gboolean
quo_cluster_is_up (const QuoCluster *self,
                   guint             node)
{
  return quo_sim_node (self->sim, node)->life == QUO_LIFE_UP;
}

/**
 * quo_cluster_n_lost_disks:
 * @self: a cluster
 * @node: index of a node
 *
 * An invariant on what a node remembers applies only while it has the same disk.
 *
 * Returns: how often the node has lost its disk
 */
guint
quo_cluster_n_lost_disks (const QuoCluster *self,
                          guint             node)
{
  return quo_sim_record (self->sim, node)->n_lost_disks;
}

/**
 * quo_cluster_field:
 * @self: a cluster
 * @node: index of a node
 * @field: index of a scalar field
 *
 * Returns: the field's value; of a node that is down what its disk has
 */
gint64
quo_cluster_field (const QuoCluster *self,
                   guint             node,
                   guint             field)
{
  return *quo_node_scalar (quo_sim_node (self->sim, node), field);
}

/**
 * quo_cluster_role:
 * @self: a cluster
 * @node: index of a node
 *
 * Returns: its role, as quo_node_role() gives it
 */
guint
quo_cluster_role (const QuoCluster *self,
                  guint             node)
{
  return (guint) *quo_node_scalar (quo_sim_node (self->sim, node),
                                   self->sim->role_field);
}

/**
 * quo_cluster_table:
 * @self: a cluster
 * @node: index of a node
 * @field: index of a durable table, or of one in the behaviour's kept_tables
 *
 * Returns: (transfer none): the rows; of a node that is down what its disk has
 */
const QuoTable *
quo_cluster_table (const QuoCluster *self,
                   guint             node,
                   guint             field)
{
  return quo_node_table (quo_sim_node (self->sim, node), field);
}

/**
 * quo_cluster_text:
 * @self: a cluster
 * @name: an interned text
 *
 * Returns: (transfer none): the text
 */
const char *
quo_cluster_text (const QuoCluster *self,
                  gint64            name)
{
  return quo_names_get (self->sim->config->names, (guint32) name);
}

/**
 * quo_cluster_label:
 * @self: a cluster
 * @participant: index of a node or client
 *
 * Returns: (transfer none): its name, until the fourth next call on this thread
 */
const char *
quo_cluster_label (const QuoCluster *self,
                   guint             participant)
{
  return quo_sim_label (self->sim, participant);
}

/**
 * quo_cluster_n_sent:
 * @self: a cluster
 * @message: index of a declared message
 *
 * Returns: how many of them were sent
 */
guint64
quo_cluster_n_sent (const QuoCluster *self,
                    guint             message)
{
  return self->sim->n_sent[message];
}

/**
 * quo_cluster_n_syncs:
 * @self: a cluster
 * @write: index of a declared kind of durable write
 *
 * Returns: how many of them were asked for
 */
guint64
quo_cluster_n_syncs (const QuoCluster *self,
                     guint             write)
{
  return self->sim->n_syncs[write];
}

/**
 * quo_node_recovery_cache:
 * @self: a node of a protocol that defines recovery_cache ()
 *
 * Returns: (transfer none): the node's own part of the ghost state
 */
gpointer
quo_node_recovery_cache (QuoNode *self)
{
  return self->sim->behaviour->recovery_cache (self->sim->ghost, self->index);
}

/**
 * quo_cluster_sample:
 * @self: a cluster
 * @measure: index of a declared measure
 * @value: one more sample of it, in the declared unit
 */
void
quo_cluster_sample (QuoCluster *self,
                    guint       measure,
                    double      value)
{
  quo_samples_add (self->sim->measures[measure], value);
}

/* Whether the nodes are starting with the replicated logs that the scenario gives them. */
static gboolean
is_loading_logs (QuoSim *sim)
{
  return sim->step != QUO_NO_EVENT && quo_trace_kind (sim->trace, sim->step) == QUO_EVENT_START
         && quo_trace_time (sim->trace, sim->step) == 0 && sim->config->initial->len > 0
         && quo_declaration_find_use (sim->config->declaration, QUO_USE_COMMIT) >= 0;
}

/**
 * quo_cluster_violate:
 * @self: a cluster
 * @invariant: index of a declared invariant
 * @format: a static, translated description of the violation; it does not affect the digest
 * @...: for @format
 *
 * Records the violation behind the step that has just ended. Only the first of
 * each invariant is kept: what follows from it says nothing new.
 */
void
quo_cluster_violate (QuoCluster *self,
                     guint       invariant,
                     const char *format,
                     ...)
{
  QuoSim *sim = self->sim;
  QuoViolation violation = { invariant, 0, NULL, QUO_NO_EVENT, format };
  guint32 step = sim->step;
  g_autofree char *text = NULL;
  va_list args;

  g_return_if_fail (invariant < 32);

  if (sim->violated >> invariant & 1)
    return;
  sim->violated |= 1u << invariant;

  va_start (args, format);
  text = g_strdup_vprintf (format, args);
  va_end (args);
  if (is_loading_logs (sim))
    {
      g_autofree char *reason = text;

      /* Translators: the name of a protocol, and a clause. */
      text = g_strdup_printf (_("%s cannot reach the given initial state, in which %s"),
                              _(sim->config->declaration->title), reason);
    }
  /* An argument from a fixed buffer may end inside a character. */
  violation.text = g_utf8_make_valid (text, -1);
  violation.event =
    quo_sim_append (sim, QUO_EVENT_VIOLATION,
                    step != QUO_NO_EVENT ? quo_trace_node (sim->trace, step)
                                         : G_MAXUINT,
                    step);
  quo_trace_put (sim->trace, invariant);
  quo_trace_put_violation_text (sim->trace, violation.text);
  g_array_append_val (sim->violations, violation);
}

/**
 * quo_node_show_poll:
 *
 * Records @poll for display. It counts towards neither the digest nor the limits of the run.
 */
void
quo_node_show_poll (QuoNode *self, const QuoPoll *poll)
{
  QuoTrace *trace = self->sim->trace;
  QuoPoll record = *poll;

  if (quo_node_n_nodes (self) > QUO_POLL_NODES_MAX)
    return;
  if (trace->polls == NULL)
    trace->polls = g_array_new (FALSE, FALSE, sizeof (QuoPoll));
  record.event = self->sim->step;
  record.node = quo_node_index (self);
  if (trace->polls->len < QUO_POLLS_MAX)
    g_array_append_val (trace->polls, record);
}
