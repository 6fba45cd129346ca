/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a run is about. An answer chooses it once, and headlines, pictures and captions follow it. */

#include "answer/finding.h"

G_BEGIN_DECLS

typedef struct
{
  /* guint32: the events that begin faults, in order. A harm has none until its cause is known. */
  GArray *trigger;
  guint32 reaction;          /* the step that answers the trigger, or QUO_NO_EVENT */
  guint32 message;           /* the send of the reaction's message, or QUO_NO_EVENT */
  const QuoFinding *outcome; /* (nullable): the worst harm, or else the best outcome */
  guint32 cost;              /* where a wait or a failed operation begins, or QUO_NO_EVENT */
} QuoSubject;

/* Returns: (transfer full) (element-type guint32): each event of the subject once, in order */
GArray *quo_subject_list_events (const QuoSubject *self);

G_END_DECLS
