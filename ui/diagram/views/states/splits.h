/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The partitions of a small cluster, whose nodes each have a row. */

#include "run/index.h"

G_BEGIN_DECLS

#define QUO_SPLITS_NODES_MAX 12

/* A period in which the nodes are divided in one way, by any partitions and isolations. */
typedef struct
{
  QuoTime from, to;                    /* @to may be QUO_TIME_NEVER */
  guint32 sides[QUO_SPLITS_NODES_MAX]; /* by node; numbered in the order of their first nodes */
} QuoClusterSplit;

typedef struct
{
  GArray *splits; /* of QuoClusterSplit, in order; none if there are too many nodes or faults */
  guint n_nodes;
  guint32 walled;   /* a bit for each row below which some split has a wall */
  guint32 labelled; /* likewise for the first wall of each, which names its sides */
} QuoClusterSplits;

void quo_cluster_splits_find (QuoClusterSplits *self, QuoTraceIndex *index);
void quo_cluster_splits_clear (QuoClusterSplits *self);
guint32 quo_cluster_splits_walls (const QuoClusterSplits *self, const QuoClusterSplit *split);
char *quo_cluster_splits_describe (const QuoClusterSplits *self,
                                   const QuoClusterSplit *split,
                                   QuoTrace *trace);

G_END_DECLS
