/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The marks of a story that are heavy or filled: the cause, the harm and the compared values. */

#include "story/figure/reasons.h"

G_BEGIN_DECLS

/* The time for which a node kept the value that a stale read returned, after it had been replaced. */
typedef struct
{
  guint node;
  guint32 first; /* the event that makes the value stale; it may be another participant's */
  guint32
    last; /* the step that replaces the value, or QUO_NO_EVENT; both may be outside the period */
  char *text; /* translated: "stale for 604 ms" */
} QuoStaleInterval;

typedef struct _QuoEmphasis QuoEmphasis;

QuoEmphasis *quo_emphasis_new (const QuoStory *story, GArray *reasons);
void quo_emphasis_free (QuoEmphasis *self);

/* A message is named by its send, an operation by its call, and a fault by its first event. */
gboolean quo_emphasis_has_event (const QuoEmphasis *self, guint32 event);

/* Whether the committed value that @node holds for @key just after @event is emphasised. Pass the
 * event of a QuoValueChange, or QUO_NO_EVENT for the starting value of the story's period. */
gboolean
quo_emphasis_has_value (const QuoEmphasis *self, guint node, const char *key, guint32 event);

/* Whether @step is one of the two concurrent steps that the answer names. See quo_event_moment(). */
gboolean quo_emphasis_is_concurrent (const QuoEmphasis *self, guint32 step);

/* Returns NULL if there is none. */
const QuoStaleInterval *quo_emphasis_stale_interval (const QuoEmphasis *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoEmphasis, quo_emphasis_free)

G_END_DECLS
