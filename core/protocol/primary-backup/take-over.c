/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Epochs belong to the nodes in turn, so no two nodes lead the same epoch. A node that
 * takes over makes the others promise to refuse older epochs.
 */

#include "contract/commands.h"
#include "contract/incarnation.h"
#include "protocol/primary-backup/backup-private.h"

/* Even a failover that accepts loss needs this many answers. */
static guint
n_answers_min (const QuoNode   *node,
               const QuoBackup *self)
{
  return quo_backup_options (node)->needs_majority ? self->n_nodes / 2 + 1 : 1;
}

/* This many answers include one from every set of copies that acknowledged an entry. */
static guint
n_answers_needed (const QuoNode   *node,
                  const QuoBackup *self)
{
  return MAX (self->n_nodes - quo_backup_n_copies (node) + 1, n_answers_min (node, self));
}

static gint64
next_own_epoch (const QuoBackup *self)
{
  gint64 n = self->n_nodes;
  gint64 turn = self->epoch / n * n + self->index + 1;

  return turn > self->epoch ? turn : turn + n;
}

static void
consider (QuoNode   *node,
          QuoBackup *self,
          guint      who,
          gint64     log_epoch,
          gint64     length)
{
  g_assert (!self->peers[who].has_answered && self->n_answers < self->n_nodes);

  self->peers[who].has_answered = TRUE;
  self->n_answers++;

  /* The best log has the latest log epoch, and then the most entries (Liskov and
   * Cowling 2012). */
  gboolean is_better = QUO_TEST (node, RULE_LATER_LOG, log_epoch, >, self->best_epoch)
                       || (log_epoch == self->best_epoch
                           && QUO_TEST (node, RULE_LONGER_LOG, length, >, self->best_length));

  if (QUO_CHECK (node, RULE_BETTER, is_better) && !QUO_BUG (node, RULE_BETTER, FAULT_PROMOTE_ANY))
    {
      self->best = who;
      self->best_epoch = log_epoch;
      self->best_length = length;
    }
}

static void
conclude (QuoNode   *node,
          QuoBackup *self)
{
  const StandIn fields = { .epoch = self->epoch };
  const StandsInNote note = { .node = self->best };

  g_assert (self->n_answers + quo_backup_n_copies (node) > self->n_nodes
            || quo_backup_options (node)->loss == LOSS_ACCEPTED);
  g_assert (quo_node_role (node) == ROLE_TAKING_OVER);

  quo_node_cancel_timer (node, TIMER_TAKE_OVER);
  if (QUO_CHECK (node, RULE_LEAD, self->best == self->index, self->best, self->index, self->epoch,
                 quo_backup_length (self)))
    {
      quo_backup_lead (node, self);
      return;
    }

  QUO_DID (node, RULE_DEFER, self->best_epoch, self->best_length, self->log_epoch);
  quo_node_note (node, NOTE_STANDS_IN, &note);
  quo_node_settle_command (node, self->index, QUO_MISS_BEHIND);
  quo_node_send (node, self->best, MESSAGE_STAND_IN, &fields);
  quo_backup_set_role (node, self, ROLE_BACKUP);
  quo_backup_wait (node);
}

/* Begins a new epoch. The node's own promise is on disk before it asks the others. */
void
quo_backup_take_over (QuoNode   *node,
                      QuoBackup *self)
{
  gint64 epoch = next_own_epoch (self);

  g_assert (epoch > self->epoch);
  g_assert (quo_node_role (node) != ROLE_PRIMARY);

  QUO_DID (node, RULE_NEXT_EPOCH, epoch, self->epoch);
  if (QUO_BUG (node, RULE_NEXT_EPOCH, FAULT_IGNORE_EPOCHS))
    epoch = MAX (self->epoch, 1);
  quo_backup_adopt (node, self, epoch);
  quo_backup_set_role (node, self, ROLE_TAKING_OVER);
  quo_node_cancel_timer (node, TIMER_FAIL_OVER);
  quo_node_note (node, NOTE_TAKES_OVER, &(TakesOverNote) { .epoch = epoch });
  for (guint i = 0; i < self->n_nodes; i++)
    self->peers[i].has_answered = FALSE;
  self->n_answers = 0;
  self->best = self->index;
  self->best_epoch = self->log_epoch;
  self->best_length = quo_backup_length (self);
  QUO_DID (node, RULE_SAVE_EPOCH);
  quo_node_sync (node, WRITE_EPOCH, 0);
}

/* Leads without asking anybody, as a Redis server does that is configured as the primary. The new
 * epoch stands for its new replication ID, so it must differ even after the disk is lost. */
void
quo_backup_lead_unelected (QuoNode   *node,
                           QuoBackup *self)
{
  gint64 fresh = (gint64) quo_node_n_crashes (node) * self->n_nodes + self->index + 1;

  quo_backup_adopt (node, self, MAX (next_own_epoch (self), fresh));
  self->is_unelected = TRUE;
  quo_backup_lead (node, self);
}

/* Asks those that have not answered. */
static void
ask (QuoNode   *node,
     QuoBackup *self)
{
  QuoTime delay = quo_backup_options (node)->take_over_timeout;
  QuoTime left = quo_backup_promise_left (node, self);
  const TakeOver fields = { .epoch = self->epoch };

  g_assert (quo_node_role (node) == ROLE_TAKING_OVER);

  if (!self->peers[self->index].has_answered && left > 0)
    {
      QUO_DID (node, RULE_OWN_LEASE, left);
      quo_node_wake_after (node, TIMER_PROMISE, left, 0);
    }
  else if (!self->peers[self->index].has_answered)
    consider (node, self, self->index, self->log_epoch, quo_backup_length (self));
  if (!QUO_TEST (node, RULE_ASK, self->n_answers, <, n_answers_needed (node, self),
                 quo_backup_n_copies (node), self->n_nodes))
    {
      conclude (node, self);
      return;
    }

  for (guint i = 0; i < self->n_nodes; i++)
    if (i != self->index && !self->peers[i].has_answered)
      quo_node_send (node, i, MESSAGE_TAKE_OVER, &fields);
  quo_node_set_timer (node, TIMER_TAKE_OVER, delay);
  quo_node_set (node, FIELD_DEADLINE, quo_node_deadline (node, delay));
}

static void
tell (QuoNode   *node,
      QuoBackup *self,
      guint      to)
{
  QUO_DID (node, RULE_TELL, to, self->log_epoch, quo_backup_length (self));
  quo_node_send (node, to, MESSAGE_POSITION, &(Position) {
    .epoch = self->epoch, .log_epoch = self->log_epoch,
    .index = quo_backup_length (self)
  });
}

/* Promises to refuse older epochs. The promise is on disk before it is told. */
void
quo_backup_on_take_over (QuoNode          *node,
                         QuoBackup        *self,
                         const QuoMessage *message)
{
  const TakeOver *m = quo_message_as (message, TakeOver);

  QUO_BEGIN (node, LISTING_TAKE_OVER);
  if (quo_backup_refuses (node, self, message->from, m->epoch))
    return;

  if (QUO_CHECK (node, RULE_STILL_PRIMARY, quo_node_role (node) == ROLE_PRIMARY))
    {
      /* A primary still leads here only under the fault that ignores epochs. */
      tell (node, self, message->from);
      return;
    }
  quo_backup_set_role (node, self, ROLE_BACKUP);
  quo_backup_wait (node);
  QUO_DID (node, RULE_PROMISE);
  quo_node_sync (node, WRITE_EPOCH, message->from + 1);
}

/* The promise is on disk. @asker is the index of the node that takes over plus 1, or
 * 0 for this node. It is told once the old primary's lease has run out. */
void
quo_backup_promised (QuoNode   *node,
                     QuoBackup *self,
                     gint64     asker)
{
  QuoTime left = quo_backup_promise_left (node, self);

  g_assert (asker >= 0 && asker <= self->n_nodes);

  QUO_BEGIN (node, asker == 0 ? LISTING_ASK : LISTING_PROMISE);
  if (asker == 0)
    {
      if (!QUO_CHECK (node, RULE_NO_FAILOVER, quo_node_role (node) != ROLE_TAKING_OVER))
        ask (node, self);
    }
  else if (QUO_CHECK (node, RULE_LEASE_LEFT, left > 0, left))
    quo_node_wake_after (node, TIMER_PROMISE, left, asker);
  else
    tell (node, self, (guint) asker - 1);
}

void
quo_backup_on_position (QuoNode          *node,
                        QuoBackup        *self,
                        const QuoMessage *message)
{
  const Position *m = quo_message_as (message, Position);

  QUO_BEGIN (node, LISTING_POSITION);
  if (QUO_CHECK (node, RULE_OLD_PROMISE,
                 quo_node_role (node) != ROLE_TAKING_OVER || m->epoch != self->epoch)
      || QUO_CHECK (node, RULE_SAME_PROMISE, self->peers[message->from].has_answered))
    return;

  consider (node, self, message->from, m->log_epoch, m->index);
  if (!QUO_TEST (node, RULE_FEW_PROMISES, self->n_answers, <, n_answers_needed (node, self)))
    conclude (node, self);
}

/* A silent node may have the only copy of an acknowledged write. The option
 * "fail-over-loss" says whether to wait for that node. */
void
quo_backup_give_up_waiting (QuoNode   *node,
                            QuoBackup *self)
{
  gboolean has_own = self->peers[self->index].has_answered;
  gboolean may_go_on = quo_backup_options (node)->loss == LOSS_ACCEPTED && has_own
                       && self->n_answers >= n_answers_min (node, self);

  QUO_BEGIN (node, LISTING_TAKE_OVER_TIMEOUT);
  if (QUO_CHECK (node, RULE_NO_FAILOVER, quo_node_role (node) != ROLE_TAKING_OVER))
    return;

  if (QUO_CHECK (node, RULE_INSIST, !may_go_on, self->n_answers, n_answers_needed (node, self),
                 has_own))
    ask (node, self);
  else
    conclude (node, self);
}

/* The node that took over has found that this one has the best log. */
void
quo_backup_on_stand_in (QuoNode          *node,
                        QuoBackup        *self,
                        const QuoMessage *message)
{
  const StandIn *m = quo_message_as (message, StandIn);

  QUO_BEGIN (node, LISTING_STAND_IN);
  if (QUO_CHECK (node, RULE_CHOSEN, m->epoch == self->epoch && quo_node_role (node) == ROLE_BACKUP))
    quo_backup_take_over (node, self);
  else
    QUO_DID (node, RULE_OUTDATED_CHOICE);
}
