/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a run is about. An answer chooses it once, and headlines, pictures and captions follow it.
 * The trigger of a harm and every reaction are known only from %QUO_DEPTH_CAUSE on. */

#include "answer/cause.h"
#include "answer/finding.h"

G_BEGIN_DECLS

/* A picture must show no more than so many faults. */
#define QUO_TRIGGER_MAX 3

typedef struct
{
  GArray *trigger;           /* guint32: where the last few faults take effect, in order */
  guint32 reaction;          /* in the step that answers the trigger, or QUO_NO_EVENT */
  guint32 message;           /* the send of the reaction's message, or QUO_NO_EVENT */
  const QuoFinding *outcome; /* (nullable): the worst harm, or else the best outcome */
  guint32 cost;              /* where a wait or a failed operation begins, or QUO_NO_EVENT */

  GPtrArray *faults;            /* const QuoFaultSpan: all those of the trigger, in order */
  const char *reason;           /* (nullable): the protocol's words for a reaction without harm */
  const QuoFinding *wait;       /* (nullable): a time in doubt or without a leader */
  const QuoFinding *supplement; /* (nullable): says what the outcome leaves open */
  /* (nullable): the outcome without regard to the reaction, and so the same at every depth. */
  const QuoFinding *plain_outcome;
  const QuoAnswerCause *cause; /* of harm or of failed operations; or NULL */
} QuoSubject;

/* Returns: (transfer full) (element-type guint32): each event of the subject once, in order */
GArray *quo_subject_list_events (const QuoSubject *self);

gboolean
quo_subject_is_at_reaction (const QuoSubject *self, const QuoFinding *finding, QuoRun *run);
gboolean quo_finding_is_about_service (const QuoFinding *finding);
gboolean quo_finding_is_notable_outcome (const QuoFinding *self);
void quo_run_list_faults (QuoRun *run, GPtrArray *list);

G_END_DECLS
