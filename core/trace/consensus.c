/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/consensus.h"

#include "base/gettext.h"
#include "contract/meaning.h"
#include "trace/fault-log.h"
#include "trace/flights.h"
#include "trace/lookup.h"

#include <string.h>

/* The configuration "[A B] + [B C] learning [D]" has old voters, new voters and a learner. */
#define NEW_VOTERS "] + ["
#define LEARNERS   "] learning ["

/**
 * quo_declaration_elects_for_log:
 *
 * Returns: whether the protocol has roles, an election deadline and a replicated log
 */
gboolean
quo_declaration_elects_for_log (const QuoDeclaration *self)
{
  static const QuoUse uses[] = { QUO_USE_ROLE, QUO_USE_DEADLINE, QUO_USE_LOG, QUO_USE_COMMIT };

  for (guint i = 0; i < G_N_ELEMENTS (uses); i++)
    if (quo_declaration_find_use (self, uses[i]) < 0)
      return FALSE;
  return quo_semantics_of (self)->deadline == QUO_DEADLINE_ELECTION;
}

/* Whether a configuration names @node from @text on, and before the separator @end if it has that. */
static gboolean
names_before (QuoTrace *trace, const char *text, const char *end, guint node)
{
  char buffer[32];
  const char *name = quo_trace_label (trace, node, buffer);
  const char *limit = end != NULL ? strstr (text, end) : NULL;

  for (const char *p = strstr (text, name); p != NULL; p = strstr (p + 1, name))
    if ((p == text || strchr (" [\"", p[-1]) != NULL) && strchr (" ]\"", p[strlen (name)]) != NULL)
      return limit == NULL || p < limit;
  return FALSE;
}

/**
 * quo_trace_names_member:
 * @members: a value of the field that QuoReplicaSpec.members names; 0 stands for all nodes
 *
 * Returns: whether that text has the name of @node as a word, which may stand in brackets or quotes
 */
gboolean
quo_trace_names_member (QuoTrace *self, gint64 members, guint node)
{
  return members == 0 || names_before (self, quo_trace_name (self, members), NULL, node);
}

static gboolean
names_voter (QuoTrace *trace, gint64 members, guint node)
{
  return members == 0 || names_before (trace, quo_trace_name (trace, members), LEARNERS, node);
}

/* Returns the part of a joint configuration that begins with its new voters, or else NULL. */
static const char *
find_new_voters (QuoTrace *trace, gint64 members)
{
  return members != 0 ? strstr (quo_trace_name (trace, members), NEW_VOTERS) : NULL;
}

/**
 * quo_replay_name_nonvoter:
 *
 * A node without a vote rests in the protocol's initial role, whose name would be misleading.
 *
 * Returns: (nullable): the translated name that replaces that role, or %NULL if @node is a voter,
 *   or has another role
 */
const char *
quo_replay_name_nonvoter (QuoReplay *self, QuoTraceIndex *index, guint node)
{
  QuoTrace *trace = quo_replay_trace (self);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  int field = quo_declaration_find_members (declaration);
  gint64 members = field >= 0 ? quo_replay_scalar (self, node, (guint) field) : 0;

  if (names_voter (trace, members, node))
    return NULL;

  QuoVoters voters = quo_voters_at (index, quo_replay_position (self));
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);

  /* A new voter may not have heard yet that it is one. */
  if (quo_voters_contain (&voters, node))
    return NULL;
  if (role >= 0
      && quo_replay_scalar (self, node, (guint) role) != declaration->fields[role].initial)
    return NULL;
  /* Translators: a server that receives the log, but has no vote. */
  return quo_trace_names_member (trace, members, node) ? _ ("learner") : _ ("not a member");
}

/* Returns the configuration that @node knows. A crashed node keeps its place in the cluster, and so
 * the configuration that it had. */
static gint64
read_members (QuoTraceIndex *index, guint32 n_events, guint node)
{
  guint n = 0;
  const QuoMembership *all = quo_trace_index_memberships (index, node, &n);

  n = quo_count_before (all, n, sizeof *all, n_events);
  return n > 0 ? all[n - 1].members : 0;
}

/**
 * quo_trace_has_fixed_voters:
 *
 * Returns: whether every node keeps the configuration with which it starts
 */
gboolean
quo_trace_has_fixed_voters (QuoTraceIndex *index)
{
  QuoTrace *trace = quo_trace_index_trace (index);

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      guint n = 0;
      const QuoMembership *all = quo_trace_index_memberships (index, node, &n);

      if (n > 0 && quo_trace_kind (trace, all[n - 1].event) != QUO_EVENT_START)
        return FALSE;
    }
  return TRUE;
}

/**
 * quo_trace_step_changes_members:
 * @step: the first event of a step
 *
 * Returns: whether its node adopts another configuration in that step
 */
gboolean
quo_trace_step_changes_members (QuoTraceIndex *index, guint32 step)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint n = 0;
  const QuoMembership *all = quo_trace_index_memberships (index, quo_trace_node (trace, step), &n);
  guint next = quo_count_before (all, n, sizeof *all, step);

  return next < n && quo_trace_step (trace, all[next].event) == step;
}

/* A joint configuration needs a majority of both its sets of voters (Ongaro 2014, section 4.3). */
static gboolean
is_majority (QuoTrace *trace, gint64 members, const guint8 *nodes)
{
  const char *new_voters = find_new_voters (trace, members);
  int old_margin = 0, new_margin = 0;

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      int vote = nodes[node] ? 1 : -1;

      if (!names_voter (trace, members, node))
        continue;
      if (new_voters == NULL
          || names_before (trace, quo_trace_name (trace, members), NEW_VOTERS, node))
        old_margin += vote;
      if (new_voters == NULL || names_before (trace, new_voters, LEARNERS, node))
        new_margin += vote;
    }
  return old_margin > 0 && new_margin > 0;
}

/**
 * quo_trace_is_majority_for:
 * @nodes: a flag for each node
 *
 * Returns: whether @nodes are a majority in the configuration that @node knows after @n_events
 */
gboolean
quo_trace_is_majority_for (QuoTraceIndex *index, guint32 n_events, guint node, const guint8 *nodes)
{
  return is_majority (quo_trace_index_trace (index), read_members (index, n_events, node), nodes);
}

/**
 * quo_trace_is_voter_for:
 *
 * Returns: whether @other has a vote in the configuration that @node knows after @n_events
 */
gboolean
quo_trace_is_voter_for (QuoTraceIndex *index, guint32 n_events, guint node, guint other)
{
  return names_voter (quo_trace_index_trace (index), read_members (index, n_events, node), other);
}

static gboolean
has_same_voters (QuoTrace *trace, gint64 one, gint64 other)
{
  if (find_new_voters (trace, one) != NULL || find_new_voters (trace, other) != NULL)
    return FALSE;
  for (guint node = 0; one != other && node < quo_trace_n_nodes (trace); node++)
    if (names_voter (trace, one, node) != names_voter (trace, other, node))
      return FALSE;
  return TRUE;
}

/* Whether all voters of @members know it, and no other nodes can form a majority without them. A
 * removed server may never learn of its removal, so it does not have to agree. */
static gboolean
is_agreed (QuoTraceIndex *index, guint32 n_events, gint64 members)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint n_nodes = quo_trace_n_nodes (trace);
  g_autofree guint8 *others = g_new (guint8, n_nodes);

  for (guint node = 0; node < n_nodes; node++)
    {
      others[node] = !names_voter (trace, members, node);
      if (!others[node] && !has_same_voters (trace, members, read_members (index, n_events, node)))
        return FALSE;
    }
  for (guint node = 0; node < n_nodes; node++)
    {
      gint64 own = read_members (index, n_events, node);

      if (others[node] && names_voter (trace, own, node) && is_majority (trace, own, others))
        return FALSE;
    }
  return TRUE;
}

/**
 * quo_voters_at:
 *
 * Returns: the voters after the first @n_events
 */
QuoVoters
quo_voters_at (QuoTraceIndex *index, guint32 n_events)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint n_nodes = quo_trace_n_nodes (trace);
  QuoVoters self = { .index = index, .n_events = n_events };

  for (guint node = 0; node < n_nodes; node++)
    {
      self.members = read_members (index, n_events, node);
      if (!is_agreed (index, n_events, self.members))
        continue;
      for (guint i = 0; i < n_nodes; i++)
        self.n += names_voter (trace, self.members, i) ? 1 : 0;
      self.majority = self.n / 2 + 1;
      break;
    }
  return self;
}

/**
 * quo_voters_contain:
 *
 * Returns: whether @node is a voter; during a change of members, whether any node takes it for one
 */
gboolean
quo_voters_contain (const QuoVoters *self, guint node)
{
  QuoTrace *trace = quo_trace_index_trace (self->index);

  if (self->n > 0)
    return names_voter (trace, self->members, node);
  for (guint i = 0; i < quo_trace_n_nodes (trace); i++)
    if (names_voter (trace, read_members (self->index, self->n_events, i), node))
      return TRUE;
  return FALSE;
}

static guint
count_nodes (const QuoVoters *self)
{
  return quo_trace_n_nodes (quo_trace_index_trace (self->index));
}

/**
 * quo_voters_list_new:
 *
 * Returns: (element-type guint) (transfer full): the voters that are none in @before
 */
GArray *
quo_voters_list_new (const QuoVoters *self, const QuoVoters *before)
{
  GArray *nodes = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint node = 0; node < count_nodes (self); node++)
    if (quo_voters_contain (self, node) && !quo_voters_contain (before, node))
      g_array_append_val (nodes, node);
  return nodes;
}

/**
 * quo_voters_list_new_learners:
 *
 * Returns: (element-type guint) (transfer full): the members without a vote that were no members
 *   in @before
 */
GArray *
quo_voters_list_new_learners (const QuoVoters *self, const QuoVoters *before)
{
  QuoTrace *trace = quo_trace_index_trace (self->index);
  GArray *nodes = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint node = 0; node < count_nodes (self); node++)
    if (quo_trace_names_member (trace, self->members, node) && !quo_voters_contain (self, node)
        && !quo_trace_names_member (trace, before->members, node))
      g_array_append_val (nodes, node);
  return nodes;
}

/**
 * quo_voters_find_origin:
 *
 * Returns: the first event from which a node has kept the configuration of @self, or %QUO_NO_EVENT
 */
guint32
quo_voters_find_origin (const QuoVoters *self)
{
  guint32 first = QUO_NO_EVENT;

  for (guint node = 0; node < count_nodes (self); node++)
    {
      guint n = 0;
      const QuoMembership *all = quo_trace_index_memberships (self->index, node, &n);

      n = quo_count_before (all, n, sizeof *all, self->n_events);
      if (n > 0 && all[n - 1].members == self->members)
        first = MIN (first, all[n - 1].event);
    }
  return first;
}

/**
 * quo_voters_count:
 * @nodes: a flag for each node
 *
 * Returns: the number of voters among @nodes
 */
guint
quo_voters_count (const QuoVoters *self, const guint8 *nodes)
{
  guint n = 0;

  for (guint node = 0; node < count_nodes (self); node++)
    n += nodes[node] && quo_voters_contain (self, node) ? 1 : 0;
  return n;
}

static gboolean
is_running (const QuoVoters *self, guint node)
{
  return quo_trace_index_span_at (self->index, node, self->n_events).life == QUO_LIFE_UP;
}

/**
 * quo_voters_count_running:
 *
 * Returns: the number of voters that have neither crashed nor been paused
 */
guint
quo_voters_count_running (const QuoVoters *self)
{
  guint n = 0;

  for (guint node = 0; node < count_nodes (self); node++)
    n += is_running (self, node) && quo_voters_contain (self, node) ? 1 : 0;
  return n;
}

static gboolean
are_connected (const QuoVoters *self, guint one, guint other)
{
  if (one == other || self->n_events == 0)
    return TRUE;
  return quo_trace_cut_at (self->index, one, other, self->n_events - 1) == NULL
         && quo_trace_cut_at (self->index, other, one, self->n_events - 1) == NULL;
}

/**
 * quo_voters_mark_side:
 * @ret_side: (out): a flag for each node
 *
 * The side of @node has the running nodes, with or without a vote, with which it can exchange
 * messages. It is empty unless @node is running.
 */
void
quo_voters_mark_side (const QuoVoters *self, guint node, guint8 *ret_side)
{
  gboolean has_side = is_running (self, node);

  for (guint i = 0; i < count_nodes (self); i++)
    ret_side[i] = has_side && is_running (self, i) && are_connected (self, node, i);
}

/**
 * quo_voters_count_largest_side:
 *
 * Returns: the most voters on the side of any node
 */
guint
quo_voters_count_largest_side (const QuoVoters *self)
{
  g_autofree guint8 *side = g_new0 (guint8, count_nodes (self));
  guint largest = 0;

  for (guint node = 0; node < count_nodes (self); node++)
    {
      quo_voters_mark_side (self, node, side);

      guint n = quo_voters_count (self, side);

      largest = MAX (largest, n);
    }
  return largest;
}

/**
 * quo_voters_side_has_majority:
 *
 * During a change of members, @node must be a voter, and the configuration that it knows decides.
 *
 * Returns: whether the side of @node has a majority
 */
gboolean
quo_voters_side_has_majority (const QuoVoters *self, guint node)
{
  g_autofree guint8 *side = g_new0 (guint8, count_nodes (self));

  quo_voters_mark_side (self, node, side);
  if (self->n > 0)
    return quo_voters_count (self, side) >= self->majority;
  return quo_voters_contain (self, node)
         && quo_trace_is_majority_for (self->index, self->n_events, node, side);
}
