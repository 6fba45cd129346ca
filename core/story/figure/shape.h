/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of an excerpt. Its starting state is the one before the earliest of them. */

#include "story/figure/story.h"

G_BEGIN_DECLS

/* Each is an event, or QUO_NO_EVENT if the run lacks that part. */
typedef struct
{
  guint32 fault;   /* where it begins; for the fault of a message, its send */
  guint32 victim;  /* the call of the operation that suffers most */
  guint32 repair;  /* where the fault ends */
  guint32 success; /* the call that ends the outage, or else the first success after all of those */
  /* If replicas diverge, the victim is the last write of one side. */
  guint32 rival; /* the call of the other side's last write */
  guint32 merge; /* the delivery that first changes the key across the repaired link */
} QuoExcerptShape;

#define QUO_NO_SHAPE                                                                        \
  ((QuoExcerptShape){ QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT, \
                      QUO_NO_EVENT })

QuoExcerptShape quo_shape_find (const QuoStory *story, guint32 first, guint32 end);
const QuoAnswerCause *quo_shape_cause (const QuoStory *story);

G_END_DECLS
