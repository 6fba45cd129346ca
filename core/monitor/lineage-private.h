/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "base/map.h"
#include "sim/results/results.h"

G_BEGIN_DECLS

/* One write, or the shared entry of a key and value. The shared entry stands for an initial value,
 * and for a value that no client wrote. A deletion is a write of the value 0. */
typedef struct
{
  gint64 key;
  gint64 value;
  guint32 dropped;    /* the last event in which a replica stopped holding it, or 0 */
  guint32 first_edge; /* index + 1 into the edges, or 0 */
  guint32 stored;     /* the first event in which a replica stored it, plus 1; or 0 */
  guint32 appeared;   /* likewise, but a hint counts too */
  guint32 call;       /* the event of its invocation, plus 1; a list has that of its last sibling */
  guint n_copies;     /* in the stores and hints of all nodes */
  guint n_hints;
  gboolean is_initial;
  gboolean is_merged; /* its copies may come from other writes of the value, or the reverse */
  guint previous;     /* index + 1 of the previous write of the value, until they are merged */

  /* Only shared entries use these. */
  guint latest; /* index + 1 of the last write, or 0 */
  guint n_writes;
  gboolean was_hinted;
  guint32 newest_part; /* of a list of siblings: the highest @appeared among them */
  int n_holders;       /* live replicas that are responsible for the key and store this value */
} QuoStoredValue;

typedef struct
{
  GArray *values;  /* QuoStoredValue */
  QuoMap indices;  /* key and value to index + 1 */
  GArray *stored;  /* guint: indices, in the order in which replicas first stored them */
  GArray *edges;   /* from each value to those that it overwrote */
  QuoMap has_edge; /* every edge, except perhaps the latest one from each value */
  QuoMap by_call;  /* the invocation of a write to the index of its value */
} QuoLineage;

void quo_lineage_init (QuoLineage *self);
void quo_lineage_clear (QuoLineage *self);
guint quo_lineage_index (QuoLineage *self, gint64 key, gint64 value);
QuoStoredValue *quo_lineage_value (QuoLineage *self, gint64 key, gint64 value);
guint quo_lineage_add_write (QuoLineage *self, gint64 key, gint64 value, guint32 call);
void quo_lineage_merge (QuoLineage *self, guint index);
void quo_lineage_overwrite (QuoLineage *self, guint from, guint to, guint32 event);
void quo_lineage_spread (const QuoLineage *self, guint from, guint32 mark, guint32 *marks);

G_END_DECLS
