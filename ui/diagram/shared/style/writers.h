/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The colours of the clients that write, and of the values that they wrote.
 *
 * Writers take tints in the order of their first writes. If nodes are coloured by term or by role,
 * writers use only the five tints that nodes never have. Further writers reuse the tints.
 */

#include "cards/cards.h"
#include "diagram/shared/style/palette.h"
#include "run/index.h"
#include "run/updates.h"

G_BEGIN_DECLS

typedef struct _QuoWriters QuoWriters;

QuoWriters *quo_writers_new (QuoRun *run);
void quo_writers_free (QuoWriters *self);
guint quo_writers_client_tint (QuoWriters *self, guint client);
guint quo_writers_text_tint (QuoWriters *self, const char *key, const char *value);
guint quo_writers_trace_tint (QuoWriters *self, gint64 key, gint64 value);
guint quo_writers_history_tint (QuoWriters *self, QuoValue key, QuoValue value);
guint quo_writers_item_tint (QuoWriters *self, const QuoCardItem *item);
guint quo_writers_update_tint (QuoWriters *self, const QuoUpdate *update);
guint quo_writers_call_tint (QuoWriters *self, const QuoTraceCall *call);
guint quo_writers_flight_tint (QuoWriters *self, const QuoFlight *flight);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoWriters, quo_writers_free)

G_END_DECLS
