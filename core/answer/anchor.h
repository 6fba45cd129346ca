/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The events that a picture must contain to agree with its caption. A view only decides how much
 * fits around them. If they are too far apart for it, it keeps the most important. */

#include "answer/answer.h"

G_BEGIN_DECLS

/* An outcome and its counterpart, and then a subject's cost, outcome, reaction, message and trigger. */
#define QUO_ANCHOR_MAX (6 + QUO_TRIGGER_MAX)

typedef struct
{
  guint32 events[QUO_ANCHOR_MAX]; /* the most important first */
  guint n_events;
  gboolean has_outcome;  /* the first event is that of the outcome */
  gboolean is_beginning; /* what follows the events matters more than what leads to them */
} QuoAnchor;

QuoAnchor quo_answer_find_anchor (const QuoAnswer *self, QuoRun *run, QuoTime from, QuoTime to);

G_END_DECLS
