/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which rows of a message changed its receiver. A label without room for all shows those first. */

#include "trace/trace.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_ROW_NO_EFFECT,
  QUO_ROW_KEY_CHANGED, /* the receiver changed something under the row's key */
  QUO_ROW_STORED,      /* it stored this row */
} QuoRowEffect;

/* Returns a new array of QuoRowEffect: one for the fields of @send, and then one for each row. It
 * is NULL if the message has no rows with keys, or is not delivered. */
guint8 *quo_message_row_effects (QuoTrace *trace, const QuoEvent *send);

G_END_DECLS
