/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Partitions and isolations. Two participants share a group unless an active one separates them. */

#include "sim/sim-private.h"
#include "trace/annotations.h"
#include "trace/fault-log.h"
#include "trace/links.h"

#include <string.h>

static guint
home_of (const QuoSim *self, guint participant)
{
  return participant < self->n_nodes ? participant
                                     : self->config->clients[participant - self->n_nodes].home;
}

/* Whether @sides differ at most in their numbers from @groups, which are numbered from 0. */
static gboolean
is_same_division (const QuoSim *self, const guint32 *groups, const guint32 *sides)
{
  g_autofree guint32 *renumbered = g_new0 (guint32, self->n_participants);

  quo_links_refine (renumbered, sides, self->n_participants);

  return memcmp (groups, renumbered, self->n_participants * sizeof *groups) == 0;
}

static guint32 *
derive_groups (QuoSim *self)
{
  const GPtrArray *splits = self->faults.splits;
  guint32 *groups = g_new0 (guint32, self->n_participants);
  g_autofree guint32 *islands = g_new0 (guint32, self->n_participants);

  for (guint i = 0; i < splits->len; i++)
    {
      const QuoFault *fault = splits->pdata[i];

      if (fault->kind == QUO_ACTION_PARTITION)
        quo_links_refine (groups, fault->sides, self->n_participants);
      else
        islands[fault->node] = fault->node + 1;
    }
  /* The clients of an isolated node go with it, unless a partition sets them apart. */
  for (guint i = self->n_nodes; i < self->n_participants; i++)
    if (groups[i] == groups[home_of (self, i)])
      islands[i] = islands[home_of (self, i)];
  quo_links_refine (groups, islands, self->n_participants);

  return groups;
}

/* An isolation that found its node cut off takes effect if it outlasts an earlier fault. */
static void
remove_split (QuoSim *self, guint index)
{
  GPtrArray *splits = self->faults.splits;

  g_ptr_array_remove_index (splits, index);
  for (guint i = index; i < splits->len; i++)
    {
      const QuoFault *later = splits->pdata[i];

      if (later->kind == QUO_ACTION_ISOLATE && later->end > self->now
          && self->outcomes.actions[later->action] == QUO_MISS_ALREADY_CUT)
        self->outcomes.actions[later->action] = QUO_MISS_NONE;
    }
}

/* Whether @fault ends @earlier, or makes it redundant, as each repetition of an action does. */
static gboolean
replaces (const QuoSim *self, const QuoFault *fault, const QuoFault *earlier)
{
  if (self->faults.has_former_rules)
    return TRUE;
  if (fault->end == QUO_TIME_NEVER)
    return earlier->kind == QUO_ACTION_PARTITION || earlier->end == QUO_TIME_NEVER;

  return earlier->kind == QUO_ACTION_PARTITION && earlier->end <= fault->end
         && memcmp (earlier->sides, fault->sides, self->n_participants * sizeof (guint32)) == 0;
}

QuoMissReason
quo_split_partition (QuoSim *self, QuoFault *fault)
{
  GPtrArray *splits = self->faults.splits;

  for (guint i = splits->len; i-- > 0;)
    if (replaces (self, fault, splits->pdata[i]))
      remove_split (self, i);
  g_ptr_array_add (splits, fault);

  guint32 *groups = derive_groups (self);

  /* Descriptions list the groups in the order of their numbers, so the author's order is kept. */
  if (is_same_division (self, groups, fault->sides))
    memcpy (groups, fault->sides, self->n_participants * sizeof *groups);
  else
    self->faults.departs = TRUE;
  quo_network_partition (self, groups, fault->cause);
  quo_trace_announce_fault (self->trace, (QuoFaultSpan){
                                           QUO_FAULT_PARTITION, .node = QUO_ANYBODY,
                                           .sides = g_memdup2 (fault->sides, self->n_participants
                                                                               * sizeof *groups) });
  for (guint i = 1; i < self->n_participants; i++)
    if (fault->sides[i] != fault->sides[0])
      return QUO_MISS_NONE;

  return QUO_MISS_ONE_SIDE;
}

/* Gives the division of derive_groups (), but the other groups keep their numbers. */
QuoMissReason
quo_split_isolate (QuoSim *self, QuoFault *fault)
{
  guint n = self->n_participants;
  guint32 *groups
    = self->groups != NULL ? g_memdup2 (self->groups, n * sizeof *groups) : g_new0 (guint32, n);
  guint32 side = groups[fault->node], highest = 0;
  QuoMissReason reason = self->n_nodes > 1 ? QUO_MISS_ALREADY_CUT : QUO_MISS_ONE_SIDE;

  for (guint i = 0; i < n; i++)
    if (i != fault->node)
      highest = MAX (highest, groups[i]);
  for (guint i = 0; i < n; i++)
    if (groups[i] == side && home_of (self, i) == fault->node)
      groups[i] = highest + 1;
    else if (groups[i] == side)
      reason = QUO_MISS_NONE;
  g_ptr_array_add (self->faults.splits, fault);
  quo_network_partition (self, groups, fault->cause);

  QuoFaultSpan span = { QUO_FAULT_ISOLATION, .node = fault->node, .sides = g_new (guint32, n) };

  for (guint i = 0; i < n; i++)
    span.sides[i] = groups[i] == groups[fault->node];
  quo_trace_announce_fault (self->trace, span);

  return reason;
}

/* Ends all partitions, isolations and cuts. */
QuoMissReason
quo_fault_heal (QuoSim *self, guint32 cause)
{
  gboolean was_cut = self->faults.splits->len > 0 || self->faults.cuts.len > 0;

  g_ptr_array_set_size (self->faults.splits, 0);
  quo_map_clear (&self->faults.cuts);
  quo_network_heal (self, cause);

  return was_cut ? QUO_MISS_NONE : QUO_MISS_NOT_CUT;
}

static gboolean
has_lasting_cut (const QuoSim *self)
{
  gint64 link, value;

  for (guint i = 0; quo_map_next (&self->faults.cuts, &i, &link, &value);)
    if (((const QuoFault *) quo_map_lookup (&self->faults.cuts, link))->end > self->now)
      return TRUE;

  return FALSE;
}

QuoExpiry
quo_split_expire (QuoSim *self, QuoFault *fault)
{
  GPtrArray *splits = self->faults.splits;
  guint index;

  if (!g_ptr_array_find (splits, fault, &index))
    return QUO_EXPIRY_NOTHING;
  remove_split (self, index);
  /* Faults that end together give one event, that of the last. */
  for (guint i = index; i < splits->len; i++)
    if (((const QuoFault *) splits->pdata[i])->end == self->now)
      return QUO_EXPIRY_NOTHING;
  if (splits->len == 0 && !has_lasting_cut (self))
    {
      quo_fault_heal (self, fault->cause);
      return QUO_EXPIRY_COMPLETE;
    }

  g_autofree guint32 *groups = derive_groups (self);

  if (is_same_division (self, groups, self->groups))
    return QUO_EXPIRY_NOTHING;
  quo_network_partition (self, g_steal_pointer (&groups), fault->cause);
  quo_trace_mark_easing (self->trace);

  return QUO_EXPIRY_PARTIAL;
}
