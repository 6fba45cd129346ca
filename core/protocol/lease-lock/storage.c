/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The storage knows nothing of leases or clocks. It only compares tokens. */

#include "protocol/lease-lock/lease-lock-private.h"

void
quo_lease_storage_start (QuoNode *node)
{
  quo_node_set (node, FIELD_ROLE, ROLE_STORAGE);
  if (quo_node_has_fault (node, FAULT_FENCE_IN_MEMORY))
    quo_node_set (node, FIELD_TOKEN, 0);
}

/* A token below the highest one seen is refused (Burrows, section 2.4). */
static gboolean
passes_fence (QuoNode *node,
              guint    from,
              gint64   token)
{
  const Options *options = quo_node_options (node);
  Refusal refusal = { .token = token, .fence = quo_node_get (node, FIELD_TOKEN) };

  g_assert (quo_node_index (node) == NODE_STORAGE && from >= NODE_FIRST_WORKER);
  g_assert (token > 0);
  if (!options->has_fencing)
    return TRUE;
  if (token < refusal.fence)
    {
      quo_node_note (node, NOTE_FENCED, &refusal);
      quo_node_send (node, from, MESSAGE_REFUSED, &refusal);
      return FALSE;
    }
  quo_node_set (node, FIELD_TOKEN, token);

  return TRUE;
}

/* A read raises the fence too. Otherwise the old holder could still write between the
 * new holder's read and its write. */
void
quo_lease_storage_read (QuoNode *node,
                        guint    from,
                        gint64   token)
{
  Answer answer = {
    from, MESSAGE_VALUE, .access = { .token = token, .value = quo_node_get (node, FIELD_COUNTER) }
  };

  if (quo_node_has_fault (node, FAULT_FENCE_WRITES_ONLY)
      || passes_fence (node, from, token))
    quo_node_sync_item (node, WRITE_ACCESS, &answer, sizeof answer);
}

void
quo_lease_storage_write (QuoNode      *node,
                         guint         from,
                         const Access *access)
{
  Answer answer = { from, MESSAGE_WRITTEN, .access = *access };

  /* A repeated write is only confirmed again. */
  if (access->token != quo_node_cell (node, FIELD_WRITERS, from, 0))
    {
      if (!passes_fence (node, from, access->token))
        return;
      quo_node_set (node, FIELD_COUNTER, access->value);
      quo_node_set_row (node, FIELD_WRITERS, from, &(Token) { .token = access->token });
      quo_node_note (node, NOTE_STORED, access);
      quo_node_tell (node, &(Fact) { FACT_WRITTEN, access->token });
    }
  quo_node_sync_item (node, WRITE_ACCESS, &answer, sizeof answer);
}
