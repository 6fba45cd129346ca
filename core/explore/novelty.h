/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Novelty is the search's measure of coverage: it tells whether a run did something
 * new. Moments are the events of a run at which a fault can be aimed. */

#include "trace/trace.h"

G_BEGIN_DECLS

typedef struct _QuoNovelty QuoNovelty;

QuoNovelty *quo_novelty_new  (void);
void        quo_novelty_free (QuoNovelty *self);
guint       quo_novelty_add  (QuoNovelty *self,
                              QuoTrace   *trace);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoNovelty, quo_novelty_free)

/* Something that happened at a node, or a message that was sent. */
typedef struct
{
  QuoTime      time;
  QuoEventKind kind;
  guint        what; /* message, note, timer or write, by kind */
  guint        node;
  guint        to;   /* SEND: the receiver */
} QuoMoment;

typedef struct _QuoMoments QuoMoments;

QuoMoments      *quo_moments_new  (QuoTrace   *trace,
                                   QuoTime     until);
void             quo_moments_free (QuoMoments *self);
const QuoMoment *quo_moments_pick (QuoMoments *self,
                                   guint64     bits);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoMoments, quo_moments_free)

G_END_DECLS
