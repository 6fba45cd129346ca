/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A node that restarts rebuilds its volatile tables from its log, and the trace records every row
 * that it sets. A row cache remembers those rows, so that the next restart has to interpret only
 * the entries that are new. Keep it in QuoBehaviour.recovery_cache; zeroed memory is an empty one.
 */

#include "contract/behaviour.h"

G_BEGIN_DECLS

typedef struct
{
  GArray *changes;                  /* gint64: the field, key and columns of each row, in order */
  QuoTable *tables[QUO_MAX_FIELDS]; /* by field: the result of the changes, or NULL */
} QuoRowCache;

void quo_row_cache_set_counted (QuoRowCache *self,
                                QuoNode *node,
                                guint field,
                                gint64 key,
                                gconstpointer columns,
                                gsize n_columns);
void quo_row_cache_restore (const QuoRowCache *self, QuoNode *node);
void quo_row_cache_clear (QuoRowCache *self);

#define quo_row_cache_set(self, node, field, key, ...) \
  quo_row_cache_set_counted (self, node, field, key, __VA_ARGS__, QUO_N_VALUES (__VA_ARGS__))

static inline gsize
quo_row_cache_bytes (const QuoRowCache *self)
{
  return quo_array_bytes (self->changes);
}

G_END_DECLS
