/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/outside.h"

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
