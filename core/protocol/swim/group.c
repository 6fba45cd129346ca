/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A member keeps a record of each other member, an order of targets, and its
 * suspicions. */

#include "protocol/swim/swim-private.h"

void
quo_swim_init (QuoNode *node,
               QuoSwim *self)
{
  self->index = quo_node_index (node);
  self->n_nodes = MIN (quo_node_n_nodes (node), QUO_SWIM_MEMBERS_MAX);
  self->target = QUO_NO_NODE;
  self->last_answered = QUO_NO_NODE;
  if (self->index >= self->n_nodes)
    {
      quo_node_reach_cap (node, CAP_MEMBERS);
      return;
    }

  self->records = g_new0 (QuoSwimRecord, self->n_nodes);
  self->order = g_new0 (guint32, self->n_nodes);
  self->news = g_array_new (FALSE, FALSE, sizeof (QuoSwimNews));
  self->suspicions = g_array_new (FALSE, FALSE, sizeof (QuoSwimSuspicion));
  self->relays = g_array_new (FALSE, FALSE, sizeof (QuoSwimRelay));
  /* Ping numbers begin at random. An ack for an earlier life may still be on its
   * way, and must not pass for an answer. */
  self->last_number = (guint32) quo_node_random (node, PURPOSE_NUMBER) & G_MAXINT32;
}

/* A member has the role "doubting" while it suspects another. */
static void
show_doubt (QuoNode *node,
            QuoSwim *self)
{
  if (quo_node_role (node) == ROLE_MEMBER && self->suspicions->len > 0)
    quo_node_set (node, FIELD_ROLE, ROLE_DOUBTING);
  else if (quo_node_role (node) == ROLE_DOUBTING && self->suspicions->len == 0)
    quo_node_set (node, FIELD_ROLE, ROLE_MEMBER);
}

/* The group begins with the first nodes. Returns how many they are. */
guint
quo_swim_n_founders (QuoNode       *node,
                     const QuoSwim *self)
{
  const QuoSwimOptions *options = quo_swim_options (node);

  return options->n_members > 0 ? (guint) MIN (options->n_members, self->n_nodes)
                                : self->n_nodes;
}

/* The lists of n members have n squared entries. A large group therefore shows only
 * those that have changed. */
static gboolean
is_shown (QuoNode       *node,
          const QuoSwim *self,
          guint          member,
          QuoSwimRecord  record)
{
  return record != 0
         && (self->n_nodes <= QUO_SWIM_SHOWN_MAX
             || record != quo_swim_record (1, STATUS_ALIVE, 0)
             || member >= quo_swim_n_founders (node, self));
}

static void
show (QuoNode       *node,
      QuoSwim       *self,
      guint          member,
      QuoSwimRecord  old)
{
  QuoSwimRecord record = self->records[member];

  if (is_shown (node, self, member, record))
    quo_node_set_row (node, FIELD_MEMBERS, member, &(MembersRow) {
      .status = quo_swim_status (record), .life = quo_swim_life (record),
      .incarnation = (gint64) quo_swim_incarnation (record)
    });
  else if (is_shown (node, self, member, old))
    quo_node_remove_row (node, FIELD_MEMBERS, member);
}

/* A founder knows the other founders from the start, each in its first life. */
void
quo_swim_found (QuoNode *node,
                QuoSwim *self)
{
  guint n = quo_swim_n_founders (node, self);

  g_assert (self->n_order == 0 && self->life == 1);

  for (guint i = 0; i < n; i++)
    {
      self->records[i] = quo_swim_record (1, STATUS_ALIVE, 0);
      if (i == self->index)
        continue;
      self->order[self->n_order++] = i;
      show (node, self, i, 0);
    }
}

/* A newcomer gets a random place in the round (Das et al. 2002, section 4.3). */
static void
insert (QuoNode *node,
        QuoSwim *self,
        guint    member)
{
  guint64 place = quo_node_random_below (node, PURPOSE_INSERT, self->n_order + 1);

  g_assert (self->n_order < self->n_nodes && member != self->index);

  self->order[self->n_order++] = member;
  if (place >= self->next)
    return;

  self->order[self->n_order - 1] = self->order[self->next];
  self->order[self->next++] = member;
}

static void
take_out (QuoSwim *self,
          guint    member)
{
  guint at = 0;

  while (at < self->n_order && self->order[at] != member)
    at++;
  g_assert (at < self->n_order && self->next <= self->n_order);

  if (at < self->next)
    {
      self->order[at] = self->order[--self->next];
      at = self->next;
    }
  self->order[at] = self->order[--self->n_order];
}

/* Returns whom to ping, or QUO_NO_NODE. The basic protocol draws any member (Das et
 * al. 2002, section 3.1); round robin draws among those that have not had their turn
 * (section 4.3). */
int
quo_swim_next_target (QuoNode *node,
                      QuoSwim *self)
{
  if (self->n_order == 0)
    return QUO_NO_NODE;
  if (quo_swim_options (node)->target == TARGET_RANDOM
      || quo_node_has_fault (node, FAULT_RANDOM_TARGET))
    return (int) self->order[quo_node_random_below (node, PURPOSE_TARGET,
                                                    self->n_order)];

  if (self->next >= self->n_order)
    self->next = 0;

  guint at = self->next + (guint) quo_node_random_below (node, PURPOSE_TARGET,
                                                         self->n_order - self->next);
  guint32 member = self->order[at];
  self->order[at] = self->order[self->next];
  self->order[self->next++] = member;

  return (int) member;
}

static void
end_suspicion (QuoSwim *self,
               guint    member)
{
  for (guint i = 0; i < self->suspicions->len; i++)
    if (g_array_index (self->suspicions, QuoSwimSuspicion, i).member == member)
      {
        g_array_remove_index_fast (self->suspicions, i);
        return;
      }
}

/* A suspected member gets some time to refute (Das et al. 2002, section 4.2). */
static void
begin_suspicion (QuoNode       *node,
                 QuoSwim       *self,
                 guint          member,
                 QuoSwimRecord  record)
{
  const QuoSwimOptions *options = quo_swim_options (node);
  QuoSwimSuspicion suspicion = { record, member, ++self->last_serial };
  gint64 n_periods = quo_swim_count_suspicion_periods (options, self->n_order + 1);

  g_assert (self->suspicions->len < self->n_order);
  g_array_append_val (self->suspicions, suspicion);
  quo_node_wake_after (node, TIMER_SUSPICION,
                       n_periods * options->period, suspicion.serial);
}

/* A suspicion that was not refuted in time becomes a Confirm (section 4.2). */
void
quo_swim_suspicion_over (QuoNode *node,
                         QuoSwim *self,
                         guint32  serial)
{
  quo_each (const QuoSwimSuspicion, one, self->suspicions)
    if (one->serial == serial)
      {
        g_assert (one->record == self->records[one->member]);
        quo_swim_originate (node, self, one->member,
                            quo_swim_with_status (one->record, STATUS_CONFIRM));
        return;
      }
}

/* The mistake lets Alive override Suspect of the same incarnation. */
static gboolean
does_override (QuoNode       *node,
               QuoSwimRecord  record,
               QuoSwimRecord  old)
{
  if (quo_swim_overrides (record, old))
    return TRUE;

  return quo_node_has_fault (node, FAULT_ALIVE_OVERRIDES_EQUAL)
         && quo_swim_status (old) == STATUS_SUSPECT
         && record == quo_swim_with_status (old, STATUS_ALIVE);
}

static void
change (QuoNode       *node,
        QuoSwim       *self,
        guint          member,
        QuoSwimRecord  record,
        gboolean       is_own)
{
  QuoSwimRecord old = self->records[member];
  QuoSwimFact fact = { FACT_CHANGED, is_own, member, old, record };
  gboolean is_forgotten = quo_swim_status (record) == STATUS_CONFIRM
                          && quo_node_has_fault (node, FAULT_FORGET_DEAD);

  g_assert (member < self->n_nodes && record != 0);
  g_assert (quo_swim_life (record) >= quo_swim_life (old));

  self->records[member] = is_forgotten ? 0 : record;
  quo_node_tell (node, &fact);
  if (quo_swim_is_listed (record) && !quo_swim_is_listed (old))
    insert (node, self, member);
  else if (!quo_swim_is_listed (record) && quo_swim_is_listed (old))
    take_out (self, member);
  end_suspicion (self, member);
  if (quo_swim_status (record) == STATUS_SUSPECT)
    begin_suspicion (node, self, member, record);
  show_doubt (node, self);
  show (node, self, member, old);
  quo_node_set (node, FIELD_KNOWS, TRUE);
}

/* With this mistake a member refutes the suspicion of another, whose ack it has just
 * had. Only the suspected member itself may raise its incarnation. */
static gboolean
raise_another (QuoNode       *node,
               QuoSwim       *self,
               guint          member,
               QuoSwimRecord  record)
{
  const RaisesNote note = {
    .member = member, .incarnation = (gint64) quo_swim_incarnation (record) + 1
  };

  if (!quo_node_has_fault (node, FAULT_RAISE_ANOTHER)
      || quo_swim_status (record) != STATUS_SUSPECT
      || self->last_answered != (int) member)
    return FALSE;

  quo_node_note (node, NOTE_RAISES, &note);
  quo_swim_originate (node, self, member,
                      quo_swim_record (quo_swim_life (record), STATUS_ALIVE,
                                       quo_swim_incarnation (record) + 1));

  return TRUE;
}

/* Takes in a record of @member, and returns whether the list changed. With @is_own
 * this node made the record. With @is_news the record is passed on. */
gboolean
quo_swim_apply (QuoNode       *node,
                QuoSwim       *self,
                guint          member,
                QuoSwimRecord  record,
                gboolean       is_own,
                gboolean       is_news)
{
  g_assert (member < self->n_nodes);

  if (record == 0)
    return FALSE;
  if (member == self->index)
    {
      quo_swim_hear_of_itself (node, self, record);
      return FALSE;
    }
  if (!does_override (node, record, self->records[member]))
    return FALSE;
  if (self->records[member] == 0 && quo_swim_is_over (record)
      && quo_node_has_fault (node, FAULT_FORGET_DEAD))
    return FALSE;
  if (!is_own && raise_another (node, self, member, record))
    return TRUE;

  change (node, self, member, record, is_own);
  if (is_news)
    quo_swim_enqueue (self, member, record);

  return TRUE;
}

/* Records what this member found out about another, and tells the others. */
void
quo_swim_originate (QuoNode       *node,
                    QuoSwim       *self,
                    guint          member,
                    QuoSwimRecord  record)
{
  gint64 incarnation = (gint64) quo_swim_incarnation (record);

  g_assert (member != self->index);

  if (quo_swim_status (record) == STATUS_SUSPECT)
    quo_node_note (node, NOTE_SUSPECTS,
                   &(SuspectsNote) { .member = member, .incarnation = incarnation });
  else if (quo_swim_status (record) == STATUS_CONFIRM)
    quo_node_note (node, NOTE_CONFIRMS,
                   &(ConfirmsNote) { .member = member, .incarnation = incarnation });
  if (quo_swim_apply (node, self, member, record, TRUE, TRUE))
    quo_swim_multicast (node, self, member, record);
}

void
quo_swim_take_news (QuoNode          *node,
                    QuoSwim          *self,
                    const QuoMessage *message)
{
  /* The list that a newcomer gets is no news to the others. */
  gboolean is_news = message->kind != MESSAGE_MEMBERS
                     || quo_node_role (node) != ROLE_JOINING;

  quo_each_item (NewsItem, row, message)
    quo_swim_apply (node, self, (guint) row->member,
                    quo_swim_read_row (row, self->n_nodes), FALSE, is_news);
}

/* Every message says that its sender is alive. */
void
quo_swim_take_sender (QuoNode *node,
                      QuoSwim *self,
                      guint    from,
                      gint64   life,
                      gint64   incarnation)
{
  const NewsItem row = {
    .member = from, .status = STATUS_ALIVE, .incarnation = incarnation, .life = life
  };

  quo_swim_apply (node, self, from, quo_swim_read_row (&row, self->n_nodes), FALSE,
                  TRUE);
}
