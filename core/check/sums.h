/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The sums of the subsets of some amounts, as ascending closed ranges. */

#include "check/check-private.h"

G_BEGIN_DECLS

typedef struct
{
  gint64 low;
  gint64 high;
} QuoSumRange;

GArray *quo_subset_sums (gint64 base, GArray *amounts, gboolean *ret_is_exact);
GArray *quo_counter_sums (QuoHistory *history,
                          const guint32 *operations,
                          guint32 n,
                          gboolean *ret_is_exact);
gboolean quo_sums_contain (const GArray *sums, gint64 value);

G_END_DECLS
