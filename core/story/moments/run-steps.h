/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The steps of a run, as slides, playback and animations tell them: its moments and its headline,
 * merged with the author's captions. */

#include "run/steps.h"
#include "story/moments/moments.h"

G_BEGIN_DECLS

/* It owns its texts. */
typedef struct
{
  QuoTime time;               /* of its picture; QUO_TIME_NEVER for a caption without a place */
  const QuoRunMoment *moment; /* in the request's narrative; NULL unless it is about one */
  guint32 event;              /* of that moment, or QUO_NO_EVENT */
  char *text;                 /* what it says; NULL if it only has an outdated caption */
  char *generated;            /* what it says without a caption, or NULL */
  char *caption;              /* the author's text, if that is valid; or NULL */
  char *outdated;             /* the author's text for another run, or NULL */
  QuoCaptionId caption_id;    /* of @caption, if there is one */
  QuoCaptionId outdated_id;   /* likewise */
  gboolean is_headline;
  gboolean is_hidden;
} QuoRunStep;

typedef struct
{
  QuoNarrative *narrative;
  QuoTime from;
  QuoTime to;             /* or QUO_TIME_NEVER */
  guint n_max;            /* of more moments, only the most important are told */
  const char *headline;   /* the generated one, or NULL */
  const char *conclusion; /* what is said instead because of the author's conclusion, or NULL */
  gboolean is_bare;       /* captions and hidden steps are ignored */
} QuoStepsRequest;

GArray *quo_run_list_steps (QuoRun *run, const QuoStepsRequest *request);
gboolean
quo_run_moment_is_hidden_by_time (const QuoRunMoment *moment, QuoRun *run, const QuoJson *entry);
char **quo_run_describe_idle_hidden_times (QuoRun *run);
guint32 quo_narrative_find_anchored (QuoNarrative *self, QuoRun *run, const QuoJson *anchor);
gboolean quo_run_is_told_by_story (QuoRun *run);
gboolean quo_run_step_is_shown (const QuoRunStep *step);
gboolean quo_run_step_can_hide (const QuoRunStep *step);

G_END_DECLS
