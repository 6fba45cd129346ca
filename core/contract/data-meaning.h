/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The part of QuoSemantics that concerns replicas, caches, clocks and snapshots. */

#include "contract/behaviour.h"
#include "contract/meaning.h"

G_BEGIN_DECLS

/* All members are optional. */
typedef struct _QuoDataSemantics
{
  /* Whether a timer or a read may still pass an update to a replica that lacks it. NULL: always. */
  gboolean (*can_repair) (const QuoCluster *cluster);
  const char *no_repair; /* a sentence that says why it cannot, marked with N_() */

  /* Whether @leader can commit with only the nodes that are set in @nodes. NULL: always. */
  gboolean (*is_quorum) (const QuoCluster *cluster, guint leader, const guint8 *nodes);

  /* The number of nodes, including itself, with which a leader acknowledges a write. It is for
   * protocols without @is_quorum. NULL: a replaced leader acknowledges none. */
  guint (*count_copies) (const QuoCluster *cluster);

  guint32
    writes; /* 1 << command for each that writes "value" to "key", or deletes it if it has none */
  guint32 fills;         /* 1 << message for each that fills a cache */
  guint32 invalidations; /* likewise */

  guint concurrent_pairs; /* of clocks: the metric that counts pairs of concurrent events */
  const char
    *event_count; /* the field that numbers a process's events, even if its clock is wrong */
  const char *hybrid, *hybrid_counter; /* the fields with the two parts of a hybrid timestamp */
  /* The fields with a version vector, the latest value of each writer, and its earlier values. */
  const char *versions, *siblings, *older;

  guint cut_invariant; /* of snapshots: the invariant that an inconsistent cut violates */
  guint state_column, channels_column; /* the recorded amounts in QUO_MEANS_SNAPSHOT_DONE */
} QuoDataSemantics;

G_END_DECLS
