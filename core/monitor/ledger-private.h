/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "base/map.h"
#include "contract/table.h"

G_BEGIN_DECLS

/* A request is a client and a serial number, joined by quo_map_pair(). */
typedef struct
{
  QuoTable *entries;      /* the hash, request and epoch of the entry that counts at each index */
  QuoMap revoked;         /* by request: the last event in which an entry of it was superseded */
  gboolean has_lost_disk; /* on any node, so epochs may have started again */
} QuoLedger;

void quo_ledger_init (QuoLedger *self);
void quo_ledger_clear (QuoLedger *self);
gboolean
quo_ledger_apply (QuoLedger *self, gint64 index, const gint64 *entry, gint64 epoch, guint32 event);
gint64 quo_ledger_epoch (const QuoLedger *self, gint64 index);
void quo_ledger_find_revoked (const QuoLedger *self, QuoMap *ret_events);

G_END_DECLS
