/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of a node's card. A set of parts is a guint of these flags. */

#include <glib.h>

G_BEGIN_DECLS

typedef enum
{
  QUO_CARD_VALUE = 1 << 0,
  QUO_CARD_LOG = 1 << 1,
  QUO_CARD_PENDING = 1 << 2, /* uncommitted values, locks and undelivered messages */
  QUO_CARD_TALLY = 1 << 3,
  QUO_CARD_CELLS = 1 << 4, /* one number per node */
  QUO_CARD_CLOCK = 1 << 5, /* the physical clock */
  QUO_CARD_LAG = 1 << 6,
  QUO_CARD_ROLE = 1 << 7,
  QUO_CARD_TERM = 1 << 8,
  QUO_CARD_TIMER = 1 << 9,
  QUO_CARD_QUORUM = 1 << 10,
  QUO_CARD_MERGE = 1 << 11,
  QUO_CARD_STAMP = 1 << 12 /* timestamps on values */
} QuoCardPart;

#define QUO_N_CARD_PARTS 13

/* The id of the part 1 << i is at index i. The list ends with NULL. */
static inline const char *const *
quo_card_part_ids (void)
{
  static const char *const ids[] = {
    "value", "log",  "pending", "tally",  "cells", "clock", "lag",
    "role",  "term", "timer",   "quorum", "merge", "stamp", NULL,
  };

  return ids;
}

G_END_DECLS
