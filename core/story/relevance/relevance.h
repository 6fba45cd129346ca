/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * How much each event of a run matters. The subject is drawn and labelled, context is faint, and
 * routine messages are counted.
 *
 * A run has its own levels, which need no authoring. A narration step, a filter or a violation
 * gives a second set of levels for the same events. Any thread may read the levels of a
 * finished run.
 */

#include "find/find.h"
#include "run/run.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_LEVEL_ROUTINE,
  QUO_LEVEL_CONTEXT,
  QUO_LEVEL_SUBJECT
} QuoLevel;

/* Messages that a picture counts instead of drawing. */
typedef struct
{
  guint n_periodic;
  guint n_other;
  guint n_lost; /* of both kinds */
} QuoOmitted;

typedef struct _QuoRelevance QuoRelevance;
typedef struct _QuoProblems QuoProblems;

QuoRelevance *quo_run_relevance (QuoRun *run);
QuoRelevance *quo_relevance_new_for_step (QuoRun *run, guint step);
QuoRelevance *quo_relevance_new_for_filter (QuoRun *run, QuoFind *filter);
QuoRelevance *
quo_relevance_new_for_problems (QuoRun *run, const QuoProblems *problems, QuoLevel own_max);
QuoRelevance *quo_relevance_new_for_events (QuoRun *run);
QuoRelevance *quo_relevance_new_copy (QuoRelevance *self);
QuoRelevance *quo_relevance_ref (QuoRelevance *self);
void quo_relevance_unref (QuoRelevance *self);
void quo_relevance_raise (QuoRelevance *self, guint32 event, QuoLevel level);
void quo_relevance_raise_with_causes (QuoRelevance *self, guint32 event);

QuoLevel quo_relevance_level (QuoRelevance *self, guint32 event);
gboolean quo_relevance_is_periodic (QuoRelevance *self, guint32 send);
gboolean quo_relevance_is_first_retry (QuoRelevance *self, guint32 event);
guint32 quo_relevance_exchange (QuoRelevance *self, guint32 event);
const guint32 *quo_relevance_turning_points (QuoRelevance *self, guint *ret_n);

void quo_omitted_add (QuoOmitted *self, QuoRelevance *relevance, guint32 send);
char *quo_omitted_text (const QuoOmitted *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoRelevance, quo_relevance_unref)

G_END_DECLS
