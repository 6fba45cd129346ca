/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Counts the nodes by the value of one field, at any time of a run. Each value is a class,
 * and crashed nodes form one more class. A change takes twelve bytes. A checkpoint for every
 * thousand changes keeps a look-up short. */

#include "trace/trace.h"

G_BEGIN_DECLS

/* Values from here on count as the last class. */
#define QUO_CENSUS_CLASSES_MAX 24

typedef struct
{
  guint32 event;
  guint32 node;
  guint8  from;    /* class */
  guint8  to;
  guint8  is_move; /* FALSE for a crash, and for most starts and restarts */
} QuoMove;

typedef struct
{
  int     field;     /* a scalar */
  guint   n_classes; /* not counting the class of crashed nodes */
  int     epoch;     /* field; a new epoch in the same class is a move if the
                      * class may follow itself; -1: none */
  guint32 loops;     /* bit c: class c may follow itself */
  guint32 starts;    /* bit c: entering class c at the start is a move */
  guint32 restarts;  /* the same at a restart */
  /* Optional: only the nodes with a nonzero entry in @members are counted, and they
   * begin in the class @initial. The array must outlive the census. */
  const guint8 *members;
  guint         initial;
} QuoCensusSpec;

typedef struct _QuoCensus QuoCensus;

QuoCensus     *quo_census_new        (QuoTrace            *trace,
                                      const QuoCensusSpec *spec);
void           quo_census_free       (QuoCensus           *self);
guint          quo_census_down       (QuoCensus           *self);
guint          quo_census_n_moves    (QuoCensus           *self,
                                      guint32              n_events);
const QuoMove *quo_census_moves      (QuoCensus           *self);
void           quo_census_population (QuoCensus           *self,
                                      guint                n_moves,
                                      guint               *ret_counts);
void           quo_census_taken      (QuoCensus           *self,
                                      guint                n_moves,
                                      guint               *ret_counts);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoCensus, quo_census_free)

G_END_DECLS
