/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The one reason for an operation, a message or a step. It is a decision that the protocol has
 * reported, or a message that has not arrived. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  char *text;   /* a translated sentence, or NULL if no reason is recorded */
  guint32 step; /* the first event of the step that has decided, or QUO_NO_EVENT */
} QuoEventReason;

QuoEventReason *
quo_event_reason_new (QuoRun *run, guint32 event, const volatile gint *is_cancelled);
void quo_event_reason_free (QuoEventReason *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoEventReason, quo_event_reason_free)

G_END_DECLS
