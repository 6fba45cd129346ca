/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The entries that the leaders of a consensus protocol have applied. If a bug lets two of them
 * apply different entries at one index, the later epoch wins. Epochs can start again after a lost
 * disk, so the entry that was applied last wins then. The stores do not show such a loss, because
 * a state machine is never rolled back.
 */

#include "monitor/ledger-private.h"

enum
{
  COLUMN_HASH,
  COLUMN_REQUEST,
  COLUMN_EPOCH,
  N_COLUMNS
};

void
quo_ledger_init (QuoLedger *self)
{
  *self = (QuoLedger){ .entries = quo_table_new (N_COLUMNS) };
}

void
quo_ledger_clear (QuoLedger *self)
{
  quo_table_free (self->entries);
  quo_map_clear (&self->revoked);
}

/* Records that the leader of @epoch has applied @entry, which is a hash and a request. Returns
 * whether the entry at @index has changed. */
gboolean
quo_ledger_apply (QuoLedger *self, gint64 index, const gint64 *entry, gint64 epoch, guint32 event)
{
  const gint64 *old = quo_table_get (self->entries, index);

  if (old != NULL)
    {
      if (old[COLUMN_HASH] == entry[COLUMN_HASH])
        return FALSE;
      if (old[COLUMN_EPOCH] > epoch && !self->has_lost_disk)
        {
          quo_map_set (&self->revoked, entry[COLUMN_REQUEST], event);
          return FALSE;
        }
      quo_map_set (&self->revoked, old[COLUMN_REQUEST], event);
    }
  quo_table_set (self->entries, index,
                 (gint64[]){ entry[COLUMN_HASH], entry[COLUMN_REQUEST], epoch });

  return TRUE;
}

/* Maps each request that has no entry left to the event in which its last one was superseded. */
void
quo_ledger_find_revoked (const QuoLedger *self, QuoMap *ret_events)
{
  gint64 request, event, last = 0;
  guint position = 0;

  while (quo_map_next (&self->revoked, &position, &request, &event))
    quo_map_set (ret_events, request, event);
  quo_table_last (self->entries, &last);
  for (gint64 index = 1; ret_events->len > 0 && index <= last; index++)
    {
      const gint64 *entry = quo_table_get (self->entries, index);

      if (entry != NULL)
        quo_map_remove (ret_events, entry[COLUMN_REQUEST]);
    }
}

/* Returns the epoch in which the entry at @index was applied. The entry must exist. */
gint64
quo_ledger_epoch (const QuoLedger *self, gint64 index)
{
  return quo_table_get (self->entries, index)[COLUMN_EPOCH];
}
