/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Committed entries are applied to the state machine, which is a store of keys. */

#include "protocol/raft/raft-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "contract/log-words.h"
#include "protocol/raft/voters.h"

/* Returns the operand that names an entry. An entry of an initial log may have no command, and the
 * command of a read, "x?", would turn the sentence into a question. */
static gint64
name_entry (QuoNode       *node,
            const QuoRaft *self,
            gint64         index)
{
  const LogRow *row = quo_raft_log_row (&self->log, index);
  const char *command = quo_node_text (node, row->command);
  g_autofree char *text = quo_log_translate_command (command);
  gboolean is_too_long = g_utf8_strlen (text, -1) > QUO_SHOWN_VALUE;

  if (row->command == 0 || g_str_has_suffix (command, "?") || is_too_long)
    return quo_operand_text (node, _("entry %u"), (guint) index);

  return quo_operand_take (node, g_steal_pointer (&text));
}

/* An entry is committed when a majority has it on disk (figure 2, leaders). Returns the new
 * commit index, or 0. */
static gint64
find_committable (QuoNode *node,
                  QuoRaft *self)
{
  if (QUO_TEST (node, RULE_ALL_COMMITTED, self->commit, >=, self->log.length))
    return 0;

  for (guint i = 0; i < self->n_nodes; i++)
    self->scratch[i] = i == self->index ? self->synced_index
                                        : self->peers[i].match;

  gint64 index = quo_raft_agreed_value (node, self, self->scratch, RULE_NO_MAJORITY);

  /* A deliberate fault can give this term a second leader with a longer log. */
  index = MIN (index, self->log.length);

  gboolean is_behind = QUO_TEST (node, RULE_NO_MAJORITY, index, <=, self->commit, self->commit + 1);

  if (self->synced_index > MAX (index, self->commit)
      && QUO_BUG (node, RULE_NO_MAJORITY, FAULT_COMMIT_WITHOUT_MAJORITY,
                  self->synced_index, self->commit, self->commit + 1, index))
    index = self->synced_index;
  else if (is_behind)
    {
      if (!self->config.is_whole)
        quo_raft_report_members_behind (node, self, index);
      return 0;
    }

  /* Only an entry of the leader's own term is committed by counting (figure 8). */
  if (QUO_TEST (node, RULE_EARLIER_TERM, quo_raft_log_term (&self->log, index), !=, self->term,
                name_entry (node, self, index))
      && !QUO_BUG (node, RULE_EARLIER_TERM, FAULT_COMMIT_EARLIER_TERM))
    return 0;

  return index;
}

void
quo_raft_advance_commit (QuoNode *node,
                         QuoRaft *self)
{
  g_assert (quo_node_role (node) == ROLE_LEADER);

  gint64 index = find_committable (node, self);

  if (!QUO_CHECK (node, RULE_MAY_COMMIT, index > 0))
    return;

  QUO_DID (node, RULE_COMMIT);
  quo_raft_commit_to (node, self, index);
  quo_raft_reads_progress (node, self);
  quo_raft_change_progress (node, self);
}

/* A command depends only on the store, so it has the same effect on every server. */
static QuoStatus
execute (QuoNode              *node,
         QuoRaft              *self,
         const QuoRaftCommand *command,
         gint64               *ret_value)
{
  gint64 value = command->kind == QUO_OP_WRITE
                 ? 0 : quo_node_cell (node, FIELD_STORE, command->key, 0);

  switch (command->kind)
    {
    case QUO_OP_WRITE:
      value = command->value;
      break;
    case QUO_OP_CAS:
      if (value != command->expected)
        {
          *ret_value = value;
          return QUO_STATUS_FAILED;
        }
      value = command->value;
      break;
    case QUO_OP_APPEND:
      {
        g_autofree char *list = quo_raft_command_appended (quo_node_text (node, value),
                                                           quo_node_text (node, command->value));

        if (list == NULL)
          {
            quo_node_reach_cap (node, CAP_VALUE);
            return QUO_STATUS_FAILED;
          }
        value = quo_node_intern (node, list);
      }
      break;
    default:
      *ret_value = value;
      return QUO_STATUS_OK;
    }

  quo_raft_store (node, self, command->key, value);
  *ret_value = value;
  return QUO_STATUS_OK;
}

static void
apply (QuoNode *node,
       QuoRaft *self,
       gint64   index)
{
  const LogRow *row = quo_raft_log_row (&self->log, index);
  gint64 serial = row->serial;
  QuoRaftCommand command;

  quo_raft_command_decode (node, row->command, &command);
  if (command.is_no_op)
    return;

  QuoRaftReply *reply = quo_raft_session (self, row->client, serial);
  gboolean has_sessions = quo_raft_options (node)->has_sessions;

  /* A repeated operation is executed only once (section 6.3). An operation whose reply
   * is forgotten was executed long ago. */
  if (reply == NULL || !has_sessions || reply->serial < serial)
    {
      gint64 value = 0;
      QuoStatus status = execute (node, self, &command, &value);

      if (reply == NULL)
        return;
      reply->serial = serial;
      reply->status = status;
      reply->value = value;
    }

  if (reply->asked == serial && reply->serial == serial)
    {
      quo_node_reply (node, (guint) row->client, serial,
                      (QuoStatus) reply->status, reply->value);
      reply->asked = 0;
    }
}

/* Entries that are committed together share one note. A single entry is named. */
static void
note_commit (QuoNode       *node,
             const QuoRaft *self,
             gint64         index)
{
  gint64 command = quo_raft_log_row (&self->log, index)->command;

  if (index == self->commit + 1 && command != 0)
    quo_node_note (node, NOTE_COMMIT,
                   &(CommitNote) { .index = index, .command = command });
  else
    quo_node_note (node, NOTE_COMMIT_UP_TO, &(CommitUpToNote) { .index = index });
}

/* Commits and applies the entries up to @index. */
void
quo_raft_commit_to (QuoNode *node,
                    QuoRaft *self,
                    gint64   index)
{
  if (index <= self->commit)
    return;

  g_assert (index <= self->log.length);
  if (quo_node_role (node) == ROLE_LEADER)
    note_commit (node, self, index);
  self->commit = index;
  quo_node_set (node, FIELD_COMMIT_INDEX, index);
  quo_raft_execute (node, self);
}

/* Committed entries are applied in order, none twice (figure 2, all servers). With
 * local reads a server applies only what is on its own disk, or after a crash it
 * would not know what it has shown. */
void
quo_raft_execute (QuoNode *node,
                  QuoRaft *self)
{
  g_assert (self->log.base <= self->applied && self->applied <= self->commit);

  /* A deliberate fault or a lost disk can take committed entries away. */
  gint64 last = MIN (self->commit, self->log.length);

  if (quo_raft_options (node)->reads == READS_LOCAL)
    last = MIN (last, self->synced_index);
  if (last <= self->applied)
    return;

  while (self->applied < last)
    apply (node, self, ++self->applied);

  quo_node_set (node, FIELD_LAST_APPLIED, self->applied);
  quo_raft_snapshot_consider (node, self);
}
