/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Detects message storms: messages that keep causing more messages, and runaway timers.
 *
 * Volume alone does not distinguish a storm from a busy program. A message is therefore counted
 * only if a node sends it in reaction to another node or a service, if messages of its type cause
 * reactions themselves, and if the network is congested. This excludes acknowledgements, periodic
 * gossip and a fixed number of request loops. Client operations and the passage of time earn a
 * credit that is more than enough to flood every link.
 *
 * Messages that timers cause have a separate account with a larger credit. Lost messages are
 * refunded, because a correct program may retry its whole backlog throughout a partition.
 *
 * A timer may expire in the step that delivers a message. The cause of that step's output is
 * unknown, so neither account is charged for it. Every message that a timer may have caused also
 * pays for a few reactions, so a periodic exchange of several messages does not count as growth.
 *
 * Two nodes that keep returning the same message to each other make no progress, so such messages
 * earn no credit.
 *
 * The result depends only on the run.
 */

#include "protocol/program/storm.h"

#define INITIAL_CREDIT                20000
#define CREDIT_PER_OPERATION          100
#define CREDIT_PER_OPERATION_AND_LINK 4
#define CREDIT_PER_SECOND_AND_LINK    200
/* The network is congested above this many messages in flight for each link and client. */
#define IN_FLIGHT_PER_LINK 4
/* Without latency nothing accumulates in flight, but time stops. */
#define REACTIONS_PER_INSTANT 1000
#define REBOUNDS_MAX          2000
/* A retry timer may fire several times before the acknowledgement arrives. */
#define TIMER_COPIES         4
#define INITIAL_TIMER_CREDIT 5000
/* A timer may start an exchange of this many reactions. */
#define CREDIT_PER_TIMER_MESSAGE 4

/* Pays off the debt with what was earned since the previous call. Unused credit is limited to
 * @n_copies messages for each operation and link, which a healed partition may release at once. */
static void
earn (StormAccount *self, QuoCluster *cluster, double n_links, double rate, double n_copies)
{
  guint64 n_operations = quo_cluster_n_sent (cluster, QUO_MESSAGE_REQUEST);
  QuoTime now = quo_cluster_now (cluster);

  self->debt -= (double) (n_operations - self->n_operations)
                * (CREDIT_PER_OPERATION + CREDIT_PER_OPERATION_AND_LINK * n_links);
  self->debt -= (double) (now - self->time) / QUO_SECOND * rate * n_links;
  self->debt = MAX (self->debt, -(double) n_operations * n_links * n_copies);
  self->n_operations = n_operations;
  self->time = now;
}

static gboolean
count_timer_message (Storm *self, QuoCluster *cluster)
{
  self->timers.debt -= (double) (quo_cluster_n_lost (cluster) - self->n_lost);
  self->n_lost = quo_cluster_n_lost (cluster);
  earn (&self->timers, cluster, self->links.len, QUO_STORM_TIMER_RATE, TIMER_COPIES);

  return ++self->timers.debt > INITIAL_TIMER_CREDIT + TIMER_COPIES * (double) self->links.len
         && !quo_cluster_allows_storms (cluster);
}

/* Returns whether the node has sent the message that it is handling back to its sender, unchanged,
 * and has done so before. A flooding node does that at most once for each message. */
static gboolean
is_rebound (Storm *self, QuoNode *node, const Symptoms *symptoms, guint to, const QuoJson *body)
{
  if (!g_str_equal (quo_node_text (node, symptoms->trigger_src), quo_node_label (node, to)))
    return FALSE;

  g_autofree char *line = quo_json_to_line (body);
  gint64 key
    = quo_map_pair (quo_node_index (node) * QUO_EXTERN_NODES_MAX + to, symptoms->trigger_body);

  if (!g_str_equal (line, quo_node_text (node, symptoms->trigger_body)))
    return FALSE;
  if (quo_map_contains (&self->bounced, key))
    return TRUE;
  quo_map_set (&self->bounced, key, TRUE);

  return FALSE;
}

/* Accounts for a message that @node has sent to node @to, and returns
 * whether that reveals a storm. */
gboolean
quo_storm_count (Storm *self,
                 QuoNode *node,
                 const Symptoms *symptoms,
                 guint to,
                 const QuoJson *body)
{
  QuoCluster *cluster = quo_node_cluster (node);
  gint64 type = quo_node_intern (node, quo_body_text (body, "type"));
  gint64 link = (gint64) quo_node_index (node) * QUO_EXTERN_NODES_MAX + to;

  if (!quo_map_contains (&self->links, link))
    {
      quo_map_set (&self->links, link, TRUE);
      self->reactions.debt -= (double) self->reactions.n_operations;
      self->timers.debt -= TIMER_COPIES * (double) self->timers.n_operations;
    }
  if (symptoms->is_waking || (symptoms->is_reacting && symptoms->is_timer_due))
    {
      quo_map_set (&self->timed, type, TRUE);
      self->reactions.debt -= CREDIT_PER_TIMER_MESSAGE;
      return symptoms->is_waking && count_timer_message (self, cluster);
    }
  if (!symptoms->is_reacting)
    return FALSE;
  quo_map_set (&self->triggers, symptoms->trigger, TRUE);
  if (!quo_map_contains (&self->triggers, type))
    return FALSE;

  /* A protocol may keep one token circulating on each link. */
  if (type == symptoms->trigger && is_rebound (self, node, symptoms, to, body)
      && quo_cluster_n_in_flight (cluster)
           > (gint64) self->links.len + quo_cluster_n_clients (cluster))
    self->n_rebounds++;

  self->n_at_once = quo_cluster_now (cluster) == self->reactions.time ? self->n_at_once + 1 : 0;
  earn (&self->reactions, cluster, self->links.len, CREDIT_PER_SECOND_AND_LINK, 1);
  if (self->n_at_once > REACTIONS_PER_INSTANT
      || quo_cluster_n_in_flight (cluster)
           > IN_FLIGHT_PER_LINK * ((gint64) self->links.len + quo_cluster_n_clients (cluster)))
    self->reactions.debt++;

  return (self->reactions.debt > INITIAL_CREDIT || self->n_rebounds > REBOUNDS_MAX)
         && !quo_cluster_allows_storms (cluster);
}

void
quo_storm_clear (Storm *self)
{
  quo_map_clear (&self->links);
  quo_map_clear (&self->triggers);
  quo_map_clear (&self->timed);
  quo_map_clear (&self->bounced);
}
