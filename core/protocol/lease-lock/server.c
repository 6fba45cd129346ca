/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/lease-lock/lease-lock-private.h"

static void
hold_for_a_term (QuoNode *node,
                 Lease   *self)
{
  const Options *options = quo_node_options (node);

  g_assert (quo_node_get (node, FIELD_HOLDER) != QUO_NO_NODE);
  quo_node_set (node, FIELD_ROLE, ROLE_LOCKED);
  quo_lease_extend (node, self, quo_node_now (node) + options->lease);
}

static void
unlock (QuoNode *node)
{
  quo_node_set (node, FIELD_ROLE, ROLE_FREE);
  quo_node_set (node, FIELD_HOLDER, QUO_NO_NODE);
  quo_lease_end (node);
}

/* Renewals are not on disk, so a server that restarts waits for a whole term (Gray and
 * Cheriton, section 2). */
void
quo_lease_server_start (QuoNode *node,
                        Lease   *self)
{
  if (quo_node_get (node, FIELD_HOLDER) == QUO_NO_NODE
      || quo_node_has_fault (node, FAULT_FORGET_LEASE))
    unlock (node);
  else
    hold_for_a_term (node, self);
}

void
quo_lease_server_answer (QuoNode      *node,
                         const Answer *answer)
{
  quo_node_tell (node, &(Fact) { FACT_GRANTED, answer->grant.token });
  quo_node_send (node, answer->to, MESSAGE_GRANT, &answer->grant);
}

/* Every grant has a higher token than all before it (Burrows, section 2.4). */
static void
acquire (QuoNode       *node,
         Lease         *self,
         guint          from,
         const Acquire *request)
{
  const Options *options = quo_node_options (node);
  gint64 token = quo_node_get (node, FIELD_TOKEN);
  Answer answer = { from, MESSAGE_GRANT };

  if (quo_node_role (node) == ROLE_LOCKED || token == G_MAXINT64)
    {
      quo_node_send (node, from, MESSAGE_BUSY, NULL);
      return;
    }

  g_assert (quo_node_get (node, FIELD_HOLDER) == QUO_NO_NODE);
  answer.grant = (Grant) {
    .token = MAX (token, 0) + 1, .asked_at = request->asked_at, .duration = options->lease
  };
  quo_node_set (node, FIELD_TOKEN, answer.grant.token);
  quo_node_set (node, FIELD_HOLDER, from);
  hold_for_a_term (node, self);
  if (quo_node_has_fault (node, FAULT_TOKEN_IN_MEMORY))
    quo_lease_server_answer (node, &answer);
  else
    quo_node_sync_item (node, WRITE_GRANT, &answer, sizeof answer);
}

static gboolean
is_current (QuoNode *node,
            gint64   token)
{
  return quo_node_role (node) == ROLE_LOCKED
         && quo_node_get (node, FIELD_TOKEN) == token;
}

void
quo_lease_server_receive (QuoNode          *node,
                          Lease            *self,
                          const QuoMessage *message)
{
  const Options *options = quo_node_options (node);
  const Renew *renew;

  g_assert (message->from >= NODE_FIRST_WORKER);
  switch (message->kind)
    {
    case MESSAGE_ACQUIRE:
      acquire (node, self, message->from, quo_message_as (message, Acquire));
      break;
    case MESSAGE_RENEW:
      renew = quo_message_as (message, Renew);
      if (!is_current (node, renew->token))
        break;
      hold_for_a_term (node, self);
      quo_node_send (node, message->from, MESSAGE_RENEWED,
                     &(Grant) { .token = renew->token, .asked_at = renew->asked_at,
                                .duration = options->lease });
      break;
    case MESSAGE_RELEASE:
      /* A late Release must not free the lock of the next holder. */
      if (is_current (node, quo_message_as (message, Token)->token)
          || quo_node_has_fault (node, FAULT_RELEASE_ANY))
        unlock (node);
      break;
    default:
      g_assert_not_reached ();
    }
}

/* The lock is free after the term, with or without the holder's word (Gray and
 * Cheriton, section 2). The clock decides that, not the timer. */
void
quo_lease_server_expire (QuoNode *node,
                         Lease   *self)
{
  if (quo_node_role (node) != ROLE_LOCKED)
    return;
  if (quo_node_now (node) < self->expires_at)
    {
      quo_lease_extend (node, self, self->expires_at);
      return;
    }

  g_assert (quo_node_index (node) == NODE_SERVER);
  unlock (node);
  quo_node_note (node, NOTE_EXPIRED, &(Token) { .token = quo_node_get (node, FIELD_TOKEN) });
  quo_node_tell (node, &(Fact) { FACT_EXPIRED });
}
