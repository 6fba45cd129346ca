/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The leader executes each operation of a client once (section 6.3). */

#include "protocol/raft/raft-private.h"

/* Returns whether the operation is in the log already, on its way to be committed. */
static gboolean
is_appended (const QuoRaft      *self,
             const QuoRaftReply *reply,
             const QuoOp        *op)
{
  if (reply->appended <= self->log.base || reply->appended > self->log.length)
    return FALSE;

  const LogRow *row = quo_raft_log_row (&self->log, reply->appended);

  return row->client == (gint64) op->client && row->serial == op->serial;
}

/* A repeated operation is answered from the session, or when its entry commits. */
static gboolean
is_repeated (QuoNode      *node,
             QuoRaft      *self,
             QuoRaftReply *reply,
             const QuoOp  *op)
{
  if (!quo_raft_options (node)->has_sessions)
    return FALSE;

  if (QUO_TEST (node, RULE_APPLIED, op->serial, ==, reply->serial, reply->value))
    {
      quo_node_reply (node, op->client, op->serial, (QuoStatus) reply->status,
                      reply->value);
      return TRUE;
    }
  if (QUO_TEST (node, RULE_FORGOTTEN, op->serial, <, reply->serial))
    {
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_UNKNOWN, 0);
      return TRUE;
    }

  return QUO_CHECK (node, RULE_IN_LOG, is_appended (self, reply, op));
}

/* Only the leader serves clients. The others send clients to it (section 6.2). */
void
quo_raft_request (QuoNode     *node,
                  gpointer     state,
                  const QuoOp *op)
{
  QuoRaft *self = state;
  const QuoRaftOptions *options = quo_raft_options (node);
  gboolean is_read = op->kind == QUO_OP_READ;
  gboolean skips_log = is_read && options->reads != READS_LOG;
  QuoRaftRole role = quo_node_role (node);

  if (is_read && options->reads == READS_LOCAL)
    {
      quo_raft_read (node, self, op);
      return;
    }

  QUO_BEGIN (node, skips_log ? LISTING_READ : LISTING_REQUEST);
  if (QUO_CHECK (node, RULE_REDIRECT, role != ROLE_LEADER, role, self->leader)
      || QUO_CHECK (node, RULE_HANDING_OVER, self->transfer_to != QUO_NO_NODE, self->transfer_to))
    {
      quo_raft_refuse (node, self, op->client, op->serial);
      return;
    }

  if (skips_log)
    {
      quo_raft_read (node, self, op);
      return;
    }

  QuoRaftReply *reply = quo_raft_session (self, op->client, op->serial);

  if (reply != NULL && is_repeated (node, self, reply, op))
    {
      reply->asked = op->serial;
      return;
    }

  gint64 command = quo_raft_command_encode (node, op);

  if (QUO_CHECK (node, RULE_TOO_LARGE, command == 0 || reply == NULL))
    {
      quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
      return;
    }

  reply->asked = op->serial;
  reply->appended = self->log.length + 1;
  QUO_DID (node, RULE_PROPOSE, reply->appended, self->term, command, op->serial);
  quo_raft_leader_append (node, self, command, (int) op->client, op->serial);
}
