/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A member pings one other in each period. Without an answer it asks others to try. */

#include "protocol/swim/swim-private.h"

/* A ping-req is forgotten after this many periods. Its sender has moved on by then. */
#define RELAY_PERIODS 2

static void
send_ping (QuoNode *node,
           QuoSwim *self,
           guint    to,
           guint32  number)
{
  const Ping fields = {
    .number = number, .life = self->life, .incarnation = (gint64) self->incarnation
  };

  g_assert (to != self->index && self->life > 0);
  quo_swim_send (node, self, to, MESSAGE_PING, &fields, QUO_N_IN_PAYLOAD (&fields));
}

static void
send_ack (QuoNode       *node,
          QuoSwim       *self,
          guint          to,
          guint32        number,
          guint          target,
          QuoSwimRecord  record)
{
  const Ack fields = {
    .number = number, .target = target, .life = quo_swim_life (record),
    .incarnation = (gint64) quo_swim_incarnation (record)
  };

  quo_swim_send (node, self, to, MESSAGE_ACK, &fields, QUO_N_IN_PAYLOAD (&fields));
}

static guint32
next_number (QuoSwim *self)
{
  self->last_number = (self->last_number + 1) & G_MAXINT32;

  return self->last_number;
}

/* A member that has not answered by the end of the period is suspected, or given up
 * at once without suspicion (Das et al. 2002, sections 3.1 and 4.2). */
static void
fail (QuoNode *node,
      QuoSwim *self,
      guint    target)
{
  QuoSwimRecord record = self->records[target];

  quo_swim_feel (node, self, 1);
  if (quo_swim_status (record) != STATUS_ALIVE
      || quo_swim_life (record) != quo_swim_life (self->target_record))
    return;

  QuoSwimStatus status = quo_swim_options (node)->has_suspicion
                         ? STATUS_SUSPECT : STATUS_CONFIRM;
  quo_swim_originate (node, self, target, quo_swim_with_status (record, status));
}

static void
end_period (QuoNode *node,
            QuoSwim *self)
{
  guint target = (guint) self->target;

  if (self->target == QUO_NO_NODE)
    return;

  self->target = QUO_NO_NODE;
  if (!self->is_answered)
    fail (node, self, target);
  quo_node_tell (node, &(QuoSwimFact) {
    FACT_ENDED, .member = target, .old = self->target_record, .new = self->records[target]
  });
}

static void
forget_relays (QuoSwim *self)
{
  guint n_old = 0;

  while (n_old < self->relays->len
         && g_array_index (self->relays, QuoSwimRelay, n_old).period + RELAY_PERIODS
            <= self->n_periods)
    n_old++;
  if (n_old > 0)
    g_array_remove_range (self->relays, 0, n_old);
}

/* Judges the last period and pings the next member (Das et al. 2002, section 3.1). */
void
quo_swim_period (QuoNode *node,
                 QuoSwim *self)
{
  const QuoSwimOptions *options = quo_swim_options (node);

  if (!quo_swim_is_member (quo_node_role (node)))
    return;
  end_period (node, self);
  if (quo_node_role (node) == ROLE_LEAVING
      && (self->n_periods >= self->leaves_at
          || !quo_swim_is_spreading (self, self->index)))
    {
      quo_swim_go (node, self);
      return;
    }

  self->n_periods++;
  forget_relays (self);
  if (options->reconnect_periods > 0
      && self->n_periods % (guint64) options->reconnect_periods == 0)
    quo_swim_reconnect (node, self);

  self->target = quo_swim_next_target (node, self);
  self->is_answered = FALSE;
  if (self->n_nodes <= QUO_SWIM_SHOWN_MAX)
    quo_node_set (node, FIELD_TARGET, self->target);
  if (self->target != QUO_NO_NODE)
    {
      self->target_number = next_number (self);
      self->target_record = self->records[self->target];
      g_assert (quo_swim_is_listed (self->target_record));
      quo_node_tell (node, &(QuoSwimFact) { FACT_TARGET, .member = self->target });
      send_ping (node, self, (guint) self->target, self->target_number);
      quo_node_set_timer (node, TIMER_ACK,
                          quo_swim_scaled (self,
                                           MIN (options->ack_timeout,
                                                options->period)));
    }
  /* On a drifting clock the timer may fire just before its tick. That tick must not
   * begin another period. */
  quo_node_set_timer (node, TIMER_PERIOD,
                      quo_swim_period_left (node, self, options->period / 2));
}

/* Without an ack a member asks k random others to ping the target, because the fault
 * may lie with the way there (Das et al. 2002, section 3.1). */
void
quo_swim_ask_others (QuoNode *node,
                     QuoSwim *self)
{
  const PingReq fields = {
    .number = self->target_number, .target = self->target, .life = self->life,
    .incarnation = (gint64) self->incarnation
  };
  guint32 chosen[16];
  guint n_wanted = MIN ((guint) quo_swim_options (node)->n_relays,
                        (guint) G_N_ELEMENTS (chosen));
  guint n = 0;

  if (self->target == QUO_NO_NODE || self->is_answered || self->n_order == 0)
    return;

  for (guint tries = 0; n < MIN (n_wanted, self->n_order) && tries < 128; tries++)
    {
      guint32 one = self->order[quo_node_random_below (node, PURPOSE_RELAY,
                                                       self->n_order)];
      gboolean is_double = (int) one == self->target;

      for (guint i = 0; i < n; i++)
        is_double = is_double || chosen[i] == one;
      if (is_double)
        continue;
      chosen[n++] = one;
      quo_swim_send (node, self, one, MESSAGE_PING_REQ, &fields,
                     QUO_N_IN_PAYLOAD (&fields));
    }
}

void
quo_swim_pinged (QuoNode          *node,
                 QuoSwim          *self,
                 const QuoMessage *message)
{
  const Ping *m = quo_message_as (message, Ping);

  quo_swim_take_sender (node, self, message->from, m->life, m->incarnation);
  quo_swim_take_news (node, self, message);
  quo_node_tell (node, &(QuoSwimFact) { FACT_ACKED });
  send_ack (node, self, message->from, (guint32) m->number, self->index,
            quo_swim_own_record (self));
}

void
quo_swim_asked (QuoNode          *node,
                QuoSwim          *self,
                const QuoMessage *message)
{
  const PingReq *m = quo_message_as (message, PingReq);

  quo_swim_take_sender (node, self, message->from, m->life, m->incarnation);
  quo_swim_take_news (node, self, message);
  g_assert (m->target >= 0 && m->target < self->n_nodes && m->target != self->index);

  if (quo_node_has_fault (node, FAULT_ACK_WITHOUT_PING))
    {
      send_ack (node, self, message->from, (guint32) m->number, (guint) m->target,
                self->records[m->target]);
      return;
    }
  if (self->relays->len == QUO_SWIM_RELAYS_MAX)
    {
      quo_node_reach_cap (node, CAP_RELAYS);
      g_array_remove_index (self->relays, 0);
    }

  QuoSwimRelay relay = {
    .number = next_number (self), .target = (guint32) m->target, .asker = message->from,
    .asked_number = (guint32) m->number, .period = self->n_periods
  };
  g_assert (self->relays->len < QUO_SWIM_RELAYS_MAX);
  g_array_append_val (self->relays, relay);
  send_ping (node, self, relay.target, relay.number);
}

/* A relay passes the ack back to the member that asked (Das et al. 2002, section
 * 3.1). */
static void
pass_back (QuoNode       *node,
           QuoSwim       *self,
           guint32        number,
           guint          target,
           QuoSwimRecord  record)
{
  for (guint i = 0; i < self->relays->len; i++)
    {
      QuoSwimRelay relay = g_array_index (self->relays, QuoSwimRelay, i);

      if (relay.number != number || relay.target != target)
        continue;
      g_array_remove_index (self->relays, i);
      send_ack (node, self, relay.asker, relay.asked_number, target, record);
      return;
    }
}

void
quo_swim_acked (QuoNode          *node,
                QuoSwim          *self,
                const QuoMessage *message)
{
  const Ack *m = quo_message_as (message, Ack);
  const NewsItem row = {
    .member = m->target, .status = STATUS_ALIVE, .incarnation = m->incarnation, .life = m->life
  };
  QuoSwimRecord record = quo_swim_read_row (&row, self->n_nodes);

  quo_swim_take_news (node, self, message);
  if (record == 0)
    return;

  quo_swim_apply (node, self, (guint) m->target, record, FALSE, TRUE);
  if (m->target != self->target || (guint32) m->number != self->target_number)
    {
      pass_back (node, self, (guint32) m->number, (guint) m->target, record);
      return;
    }
  if (self->is_answered)
    return;

  self->is_answered = TRUE;
  self->last_answered = (int) m->target;
  quo_swim_feel (node, self, -1);
  quo_node_cancel_timer (node, TIMER_ACK);
  if (message->from != (guint) m->target)
    quo_node_note (node, NOTE_SAVED,
                   &(SavedNote) { .target = m->target, .by = message->from });
  quo_node_tell (node, &(QuoSwimFact) { FACT_ANSWERED, .member = (guint) m->target });
}
