/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What happens before what: each session's order, who read whose write, and edges
 * that a checker adds because the results demand them. For each item a vector says
 * how many places of every session come before it.
 */

#include "check/search/reads-from.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 from;
  guint32 next;   /* edge to the same item + 1, or 0 */
  guint32 reason; /* the read that demands it */
} QuoDemand;

typedef struct
{
  const QuoReadsFrom *reads;
  guint32             reader;   /* only this session's reads count, or all */
  guint32            *past;     /* reads->n rows of reads->n_sessions */
  guint32            *demanded; /* for each item: edge + 1, or 0 */
  GArray             *demands;  /* QuoDemand */
  guint32            *stack;
  guint8             *marks;
  GArray             *cycle;    /* guint32, items, when there is one */
} QuoHappensBefore;

#define QUO_ALL_SESSIONS G_MAXUINT32

gboolean quo_happens_before_init  (QuoHappensBefore       *self,
                                   const QuoReadsFrom     *reads);
void     quo_happens_before_clear (QuoHappensBefore       *self);
void     quo_happens_before_begin (QuoHappensBefore       *self,
                                   guint32                 reader);
gboolean quo_happens_before_close (QuoHappensBefore       *self,
                                   gboolean                has_past);
void     quo_happens_before_demand (QuoHappensBefore      *self,
                                    guint32                from,
                                    guint32                to,
                                    guint32                reason);

/* causal.c */
gboolean quo_happens_before_settle (QuoHappensBefore      *self,
                                    QuoHistory            *history,
                                    QuoBudget             *budget,
                                    QuoFinding            *finding);

/* interleaving.c */
void quo_interleave_registers (const QuoReadsFrom     *reads,
                               const QuoHappensBefore *order,
                               QuoBudget              *budget,
                               QuoFinding             *finding);
void quo_interleave_objects   (QuoHistory             *history,
                               guint32                 observer,
                               QuoBudget              *budget,
                               QuoFinding             *finding);

static inline gboolean
quo_is_before (const QuoHappensBefore *self,
               guint32                 a,
               guint32                 b)
{
  const QuoReadsFrom *reads = self->reads;

  return reads->place[a]
         < self->past[(gsize) b * reads->n_sessions + reads->session[a]];
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoHappensBefore, quo_happens_before_clear)

G_END_DECLS
