/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The set of active faults, from which links, loss and node states follow. A fault holds until it
 * expires or an explicit action ends it. Such an action ends all crashes, pauses or cuts of its
 * target, so the one that ends last stands for the others.
 */

#include "contract/outside.h"
#include "sim/sim-private.h"

typedef struct _Entry Entry;

struct _Entry
{
  QuoFault fault;
  Entry *covered;  /* LOSS: the one that applied when this one began */
  Entry *same_end; /* the previous fault that ends at the same time */
  guint32 mark;    /* see quo_former_mark () */
  QuoExpiry expiry;
};

static void
free_sides (gpointer fault)
{
  g_clear_pointer (&((QuoFault *) fault)->sides, g_free);
}

void
quo_fault_set_init (QuoSim *self)
{
  const QuoExtern *programs = self->config->programs;

  self->faults.all = g_ptr_array_new_with_free_func (g_free);
  self->faults.splits = g_ptr_array_new_with_free_func (free_sides);
  self->faults.has_former_rules = programs != NULL && quo_extern_format (programs) < 4;
}

void
quo_fault_set_clear (QuoSim *self)
{
  g_ptr_array_unref (self->faults.splits);
  g_ptr_array_unref (self->faults.all);
  quo_map_clear (&self->faults.crashes);
  quo_map_clear (&self->faults.pauses);
  quo_map_clear (&self->faults.cuts);
  quo_map_clear (&self->faults.losses);
  quo_map_clear (&self->faults.expiries);
}

/* Returns when the last fault of @target ends, or -1 if it has none. */
static QuoTime
held_until (const QuoMap *holders, gint64 target)
{
  const QuoFault *holder = quo_map_lookup (holders, target);

  return holder != NULL ? holder->end : -1;
}

/* Returns whether @fault outlasts the other faults of @target. */
static gboolean
hold (QuoMap *holders, gint64 target, QuoFault *fault)
{
  if (fault->end <= held_until (holders, target))
    return FALSE;
  quo_map_insert (holders, target, fault);

  return TRUE;
}

static guint
n_directions (const QuoFault *cut)
{
  return cut->is_one_way ? 1 : 2;
}

static gint64
link_of (const QuoFault *cut, guint direction)
{
  return (gint64) (direction == 0 ? QUO_PAIR (cut->node, cut->to) : QUO_PAIR (cut->to, cut->node));
}

static void
set_cut (QuoSim *self, gint64 link, gboolean is_cut, guint32 cause)
{
  quo_network_cut (self, (guint) (link >> 32), (guint32) link, is_cut, cause);
}

static QuoMissReason
begin_cut (QuoSim *self, QuoFault *fault)
{
  QuoMissReason reason = QUO_MISS_ALREADY_CUT;

  for (guint i = 0; i < n_directions (fault); i++)
    {
      if (hold (&self->faults.cuts, link_of (fault, i), fault))
        reason = QUO_MISS_NONE;
      set_cut (self, link_of (fault, i), TRUE, fault->cause);
    }

  return reason;
}

static QuoMissReason
begin_pause (QuoSim *self, QuoFault *fault)
{
  gboolean is_longest = hold (&self->faults.pauses, fault->node, fault);

  quo_life_pause (self, fault->node, fault->cause);
  if (fault->end <= held_until (&self->faults.crashes, fault->node))
    return QUO_MISS_NODE_DOWN;

  return is_longest ? QUO_MISS_NONE : QUO_MISS_NODE_PAUSED;
}

static QuoMissReason
begin_loss (QuoSim *self, Entry *entry)
{
  const QuoFault *fault = &entry->fault;
  gboolean has_effect = fault->amount > 0;

  entry->covered = quo_map_lookup (&self->faults.losses, fault->node);
  if (entry->covered != NULL)
    has_effect |= entry->covered->fault.amount > 0 || entry->covered->fault.end < fault->end;
  quo_map_insert (&self->faults.losses, fault->node, entry);
  quo_network_set_loss (self, fault->node, fault->amount, fault->cause);

  return has_effect ? QUO_MISS_NONE : QUO_MISS_NO_CHANGE;
}

static QuoMissReason
apply (QuoSim *self, Entry *entry)
{
  QuoFault *fault = &entry->fault;

  switch ((int) fault->kind)
    {
    case QUO_ACTION_CRASH:
      quo_life_crash (self, fault->node, fault->cause);
      return hold (&self->faults.crashes, fault->node, fault) ? QUO_MISS_NONE : QUO_MISS_NODE_DOWN;
    case QUO_ACTION_PAUSE:
      return begin_pause (self, fault);
    case QUO_ACTION_PARTITION:
      return quo_split_partition (self, fault);
    case QUO_ACTION_ISOLATE:
      return quo_split_isolate (self, fault);
    case QUO_ACTION_CUT:
      return begin_cut (self, fault);
    case QUO_ACTION_LOSS:
      return begin_loss (self, entry);
    default:
      g_assert_not_reached ();
    }
}

/* Takes the sides of @fault. Returns why it adds nothing to the active faults, or QUO_MISS_NONE. */
QuoMissReason
quo_fault_begin (QuoSim *self, QuoFault fault)
{
  Entry *entry = g_new0 (Entry, 1);

  g_assert (fault.end >= self->now);
  entry->fault = fault;

  QuoMissReason reason = apply (self, entry);

  if (fault.end != QUO_TIME_NEVER)
    {
      entry->mark = quo_former_mark (self, &fault);
      entry->same_end = quo_map_lookup (&self->faults.expiries, fault.end);
      quo_map_insert (&self->faults.expiries, fault.end, entry);
      quo_queue_push (self->queue, fault.end, self->faults.all->len, QUO_DUE (QUO_DUE_UNDO, 0));
    }
  g_ptr_array_add (self->faults.all, entry);
  self->faults.all_bytes += sizeof (Entry) + sizeof (gpointer);

  return reason;
}

static QuoExpiry
expire_crash (QuoSim *self, const QuoFault *fault)
{
  const QuoFault *pause = quo_map_lookup (&self->faults.pauses, fault->node);

  if (quo_map_lookup (&self->faults.crashes, fault->node) != fault)
    return QUO_EXPIRY_NOTHING;
  quo_map_remove (&self->faults.crashes, fault->node);
  quo_life_restart (self, fault->node, fault->cause);
  if (pause == NULL || pause->end <= self->now)
    return QUO_EXPIRY_COMPLETE;
  quo_life_pause (self, fault->node, pause->cause);

  return QUO_EXPIRY_PARTIAL;
}

static QuoExpiry
expire_pause (QuoSim *self, const QuoFault *fault)
{
  gboolean is_paused = quo_sim_node (self, fault->node)->life == QUO_LIFE_PAUSED;

  if (quo_map_lookup (&self->faults.pauses, fault->node) != fault)
    return QUO_EXPIRY_NOTHING;
  quo_fault_resume (self, fault->node, fault->cause);

  return is_paused ? QUO_EXPIRY_COMPLETE : QUO_EXPIRY_NOTHING;
}

static QuoExpiry
expire_cut (QuoSim *self, const QuoFault *fault)
{
  guint n = 0;

  for (guint i = 0; i < n_directions (fault); i++)
    {
      if (held_until (&self->faults.cuts, link_of (fault, i)) > self->now)
        continue;
      /* Stored digests include this event even if the link was restored earlier. */
      quo_map_remove (&self->faults.cuts, link_of (fault, i));
      set_cut (self, link_of (fault, i), FALSE, fault->cause);
      n++;
    }
  if (n == 0)
    return QUO_EXPIRY_NOTHING;

  return n == n_directions (fault) ? QUO_EXPIRY_COMPLETE : QUO_EXPIRY_PARTIAL;
}

static QuoExpiry
expire_loss (QuoSim *self, const QuoFault *fault)
{
  Entry *latest = quo_map_lookup (&self->faults.losses, fault->node);

  if (latest == NULL || &latest->fault != fault)
    return QUO_EXPIRY_NOTHING;
  while (latest != NULL && latest->fault.end <= self->now)
    latest = latest->covered;

  double amount = latest != NULL ? latest->fault.amount : 0;

  quo_map_insert (&self->faults.losses, fault->node, latest);
  quo_network_set_loss (self, fault->node, amount, fault->cause);

  return amount > 0 ? QUO_EXPIRY_PARTIAL : QUO_EXPIRY_COMPLETE;
}

static QuoExpiry
expire (QuoSim *self, QuoFault *fault)
{
  g_assert (fault->end == self->now);

  switch ((int) fault->kind)
    {
    case QUO_ACTION_CRASH:
      return expire_crash (self, fault);
    case QUO_ACTION_PAUSE:
      return expire_pause (self, fault);
    case QUO_ACTION_CUT:
      return expire_cut (self, fault);
    case QUO_ACTION_LOSS:
      return expire_loss (self, fault);
    default:
      return quo_split_expire (self, fault);
    }
}

/* Ends @fault by the former rules. */
static void
undo (QuoSim *self, const QuoFault *fault)
{
  switch ((int) fault->kind)
    {
    case QUO_ACTION_CRASH:
      quo_fault_restart (self, fault->node, fault->cause);
      break;
    case QUO_ACTION_PAUSE:
      quo_fault_resume (self, fault->node, fault->cause);
      break;
    case QUO_ACTION_LOSS:
      quo_network_set_loss (self, fault->node, 0, fault->cause);
      break;
    case QUO_ACTION_CUT:
      quo_fault_restore (self, fault);
      break;
    default:
      quo_fault_heal (self, fault->cause);
      break;
    }
}

/* Handles the item of the queue for the end of a fault. */
void
quo_fault_expire (QuoSim *self, guint32 index)
{
  Entry *entry = self->faults.all->pdata[index];
  gboolean was_undone = quo_former_would_undo (self, &entry->fault, entry->mark);

  if (quo_map_lookup (&self->faults.expiries, self->now) == entry)
    quo_map_remove (&self->faults.expiries, self->now);
  if (self->faults.has_former_rules)
    {
      if (was_undone)
        undo (self, &entry->fault);
      return;
    }
  if (entry->expiry == QUO_EXPIRY_PENDING)
    entry->expiry = expire (self, &entry->fault);
  self->faults.departs |= entry->expiry != (was_undone ? QUO_EXPIRY_COMPLETE : QUO_EXPIRY_NOTHING);
}

/* Ends the faults that expire now, ahead of their items in the queue. An action calls this first. */
void
quo_fault_expire_due (QuoSim *self)
{
  g_autoptr (GSList) due = NULL;

  if (self->faults.has_former_rules)
    return;
  for (Entry *entry = quo_map_steal (&self->faults.expiries, self->now);
       entry != NULL && entry->expiry == QUO_EXPIRY_PENDING; entry = entry->same_end)
    due = g_slist_prepend (due, entry);
  for (const GSList *link = due; link != NULL; link = link->next)
    {
      Entry *entry = link->data;

      entry->expiry = expire (self, &entry->fault);
      self->faults.departs |= entry->expiry != QUO_EXPIRY_NOTHING;
    }
}

/* A node that is down runs again, even if it had also been paused. */
QuoMissReason
quo_fault_restart (QuoSim *self, guint node, guint32 cause)
{
  if (!quo_map_remove (&self->faults.crashes, node))
    return QUO_MISS_NOT_DOWN;
  quo_map_remove (&self->faults.pauses, node);
  quo_life_restart (self, node, cause);

  return QUO_MISS_NONE;
}

QuoMissReason
quo_fault_resume (QuoSim *self, guint node, guint32 cause)
{
  gboolean has_effect
    = held_until (&self->faults.pauses, node) > held_until (&self->faults.crashes, node);

  quo_map_remove (&self->faults.pauses, node);
  quo_life_resume (self, node, cause);

  return has_effect ? QUO_MISS_NONE : QUO_MISS_NOT_PAUSED;
}

/* Ends all cuts of the directions that @link names. */
QuoMissReason
quo_fault_restore (QuoSim *self, const QuoFault *link)
{
  gboolean was_cut = FALSE;

  for (guint i = 0; i < n_directions (link); i++)
    {
      was_cut |= quo_map_remove (&self->faults.cuts, link_of (link, i));
      set_cut (self, link_of (link, i), FALSE, link->cause);
    }
  if (was_cut)
    return QUO_MISS_NONE;

  return quo_network_is_cut (self, link->node, link->to) ? QUO_MISS_PARTITIONED : QUO_MISS_NOT_CUT;
}

static void
end_loss (QuoSim *self, guint node, double amount)
{
  Entry *latest = quo_map_lookup (&self->faults.losses, node);

  if (amount > 0)
    quo_fault_begin (self, (QuoFault){ QUO_ACTION_LOSS, node, .end = QUO_TIME_NEVER,
                                       .cause = QUO_NO_EVENT });
  else if (latest != NULL)
    latest->covered = NULL;
}

/* @spared: (nullable) (element-type guint): the nodes that stay down or paused */
void
quo_fault_end_all (QuoSim *self, const GArray *spared)
{
  quo_fault_heal (self, QUO_NO_EVENT);
  end_loss (self, QUO_ALL_NODES, self->extra_loss);
  for (guint i = 0; self->node_loss != NULL && i < self->n_nodes; i++)
    end_loss (self, i, self->node_loss[i]);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      gboolean is_spared = FALSE;

      for (guint k = 0; spared != NULL && k < spared->len; k++)
        is_spared |= g_array_index (spared, guint, k) == i;
      if (is_spared)
        continue;
      quo_fault_resume (self, i, QUO_NO_EVENT);
      quo_fault_restart (self, i, QUO_NO_EVENT);
    }
}
