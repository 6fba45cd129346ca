/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which version of one key each node holds, and which message brought it. Unlike QuoRounds, this
 * follows all versions at once, and a node that learns one again after a crash. */

#include "diagram/shared/rounds.h"

G_BEGIN_DECLS

#define QUO_NO_HOLDING G_MAXUINT

/* A node has stored a version. */
typedef struct
{
  guint32 event;
  guint32 send; /* the message from another node that brought it; QUO_NO_EVENT for an origin */
  guint node;
  guint informer; /* the sender; the node itself for an origin */
  guint version;  /* in order of writing, from 0 */
  guint round;    /* since that version was written */
  guint previous; /* the indices of the node's holdings around this one, or QUO_NO_HOLDING */
  guint next;
} QuoHolding;

typedef struct
{
  const QuoRounds *rounds;
  guint n_nodes;
  gboolean has_one_key; /* in the whole run */
  gint64 key;
  GPtrArray *versions; /* of QuoUpdate */
  GArray *all;         /* of QuoHolding, in the order of their events */
  guint *first;        /* by node: an index, or QUO_NO_HOLDING */
  guint *last;
  guint32 n_read; /* events */

  /* At the position of the latest quo_holdings_seek(). */
  guint n_past;
  guint *latest;   /* by node: an index, or QUO_NO_HOLDING */
  guint8 *is_held; /* by node: it has not lost that version since */
} QuoHoldings;

QuoHoldings *quo_holdings_new (const QuoRounds *rounds);
void quo_holdings_free (QuoHoldings *self);
void quo_holdings_extend (QuoHoldings *self);
void quo_holdings_seek (QuoHoldings *self, QuoReplay *replay);
const QuoHolding *quo_holdings_before (const QuoHoldings *self, guint node, guint32 event);
const QuoHolding *quo_holdings_replaced (const QuoHoldings *self, const QuoHolding *holding);
char *quo_holdings_describe (const QuoHoldings *self, const QuoHolding *holding);

/* Returns NULL for QUO_NO_HOLDING. */
static inline const QuoHolding *
quo_holdings_nth (const QuoHoldings *self, guint index)
{
  return index < self->all->len ? &g_array_index (self->all, QuoHolding, index) : NULL;
}

/* Returns what has last reached @node, even if it has lost that since; or NULL. */
static inline const QuoHolding *
quo_holdings_latest (const QuoHoldings *self, guint node)
{
  return quo_holdings_nth (self, self->latest[node]);
}

/* Returns what @node holds now, or NULL. */
static inline const QuoHolding *
quo_holdings_get (const QuoHoldings *self, guint node)
{
  return self->is_held[node] ? quo_holdings_latest (self, node) : NULL;
}

static inline gboolean
quo_holdings_have_rivals (const QuoHoldings *self)
{
  return self->versions->len > 1;
}

G_END_DECLS
