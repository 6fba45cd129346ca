/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The general searches for a linearization of one object. Each takes the object's operations in
 * invocation order, without the failed ones. */

#include "check/check-private.h"

G_BEGIN_DECLS

typedef void (*QuoObjectSearch) (QuoHistory *history,
                                 const guint32 *operations,
                                 guint32 n,
                                 QuoBudget *budget,
                                 QuoFinding *finding);

void quo_search_just_in_time (QuoHistory *history,
                              const guint32 *operations,
                              guint32 n,
                              QuoBudget *budget,
                              QuoFinding *finding);
void quo_search_depth_first (QuoHistory *history,
                             const guint32 *operations,
                             guint32 n,
                             QuoBudget *budget,
                             QuoFinding *finding);
void quo_refute_depth_first (QuoHistory *history,
                             const guint32 *operations,
                             guint32 n,
                             QuoBudget *budget,
                             QuoFinding *finding);

guint32 *
quo_sort_responses (const QuoOperations *o, const guint32 *operations, guint32 n, guint32 *ret_n);
void quo_blame_prefix (QuoHistory *history,
                       const guint32 *operations,
                       guint32 n,
                       guint32 rank,
                       QuoFinding *finding);

G_END_DECLS
