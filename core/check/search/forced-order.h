/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The order that a model forces on a few reads and writes of registers, with a derivation of each
 * arrow. */

#include "check/check-private.h"

G_BEGIN_DECLS

/* A derivation takes cubic time in the number of operations. */
#define QUO_FORCED_OPERATIONS_MAX 128

#define QUO_SOURCE_INITIAL (G_MAXUINT32 - 1)
#define QUO_SOURCE_UNKNOWN G_MAXUINT32
#define QUO_EVERY_READ     G_MAXUINT32

/* Which results one order of the operations has to explain. Positions are those in the list of
 * operations that quo_forced_order_new() got. */
typedef struct
{
  gboolean has_real_time;
  guint32 process;        /* only its reads; or QUO_EVERY_READ */
  guint32 read;           /* only the one at this position; or QUO_EVERY_READ */
  gboolean is_causal;     /* the other reads still follow their writes */
  gboolean orders_writes; /* reads only decide among the writes that causally precede them */
} QuoOrderRules;

/* In one case of an argument, the write @from precedes the write @to, or the read @to returns the
 * value of @from, which may be QUO_SOURCE_INITIAL. */
typedef struct
{
  guint32 from;
  guint32 to;
} QuoSupposition;

typedef struct
{
  guint32 cost; /* the size of its derivation; 0: there is no such arrow */
  QuoEdgeKind kind;
  gboolean is_supposed;
  guint32 read; /* whose result forces it; unused for program order and real time */
} QuoForcedArrow;

typedef struct _QuoForcedOrder QuoForcedOrder;

QuoForcedOrder *quo_forced_order_new (QuoHistory *history, const guint32 *operations, guint32 n);
void quo_forced_order_free (QuoForcedOrder *self);
GArray *quo_forced_order_list_sources (const QuoForcedOrder *self, guint32 read);
gboolean quo_forced_order_derive (QuoForcedOrder *self,
                                  const QuoOrderRules *rules,
                                  const QuoSupposition *suppositions,
                                  guint n_suppositions,
                                  QuoBudget *budget);

/* The results of the latest derivation. */
guint32 quo_forced_order_source (const QuoForcedOrder *self, guint32 read);
const QuoForcedArrow *quo_forced_order_arrow (const QuoForcedOrder *self, guint32 from, guint32 to);
guint32 quo_forced_order_distance (const QuoForcedOrder *self, guint32 from, guint32 to);
guint32
quo_forced_order_next (const QuoForcedOrder *self, guint32 from, guint32 to, gboolean is_premise);
guint32 quo_forced_order_find_cycle (const QuoForcedOrder *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoForcedOrder, quo_forced_order_free)

G_END_DECLS
