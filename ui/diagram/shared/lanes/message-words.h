/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The words on the arrow of a message, in every view with lanes. A label has a name and a detail,
 * from quo_describe_message_parts(), and then a fate. A view may omit parts, but words none itself.
 */

#include "cards/cards.h"
#include "trace/flights.h"

G_BEGIN_DECLS

/* What the other marks of a picture show of one message. */
typedef struct
{
  QuoTraceIndex *index;
  QuoCards *cards;          /* NULL: any message may carry data */
  const char *only_key;     /* of the picture, or NULL */
  gboolean has_value;       /* a chip at its head */
  gboolean has_request;     /* the arrow that it answers */
  gboolean has_epoch;       /* the band of its sender */
  gboolean has_transaction; /* likewise */
  gboolean has_one_transaction;
  gboolean hides_vectors;
} QuoMessageSetting;

gboolean quo_message_needs_detail (const QuoMessageSetting *setting,
                                   const QuoFlight *flight,
                                   const char *detail);
char *quo_message_fate (QuoTraceIndex *index, const QuoFlight *flight, gboolean names_loss);
void quo_message_add_fate (GString *label, const char *fate);

G_END_DECLS
