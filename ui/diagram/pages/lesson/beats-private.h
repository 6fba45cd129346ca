/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "answer/problems.h"
#include "cards/cards.h"
#include "diagram/pages/lesson/beats.h"
#include "diagram/shared/chip.h"
#include "diagram/shared/style/writers.h"
#include "run/algorithm/ruling.h"
#include "run/narration.h"

#include <math.h>

G_BEGIN_DECLS

/* The margin at the sides of a pane of its natural width, px. */
#define QUO_LESSON_MARGIN        40.0
#define QUO_LESSON_NATURAL_WIDTH 1366.0

static inline double
quo_lesson_margin (double width)
{
  return round (QUO_LESSON_MARGIN * MIN (width / QUO_LESSON_NATURAL_WIDTH, 1));
}

typedef struct _QuoLessonStrip QuoLessonStrip;

struct _QuoLessonBeats
{
  QuoRun *run;
  QuoRun *base; /* this and @talks are as in QuoStaging */
  guint32 talks[32];
  QuoTrace *trace;
  QuoScenario *lesson; /* has the steps, also for an outcome; NULL if they are derived */
  QuoMetrics *metrics;
  QuoWriters *writers;
  QuoCards *cards;
  QuoProblems *problems; /* NULL until a beat is prepared, and if verdicts are hidden */
  QuoLessonOutcome *outcome;
  GHashTable *diagrams; /* by class */
  GPtrArray *keys;      /* of all steps */
  GStringChunk *texts;  /* of the strips */
  GPtrArray *beats;
  GPtrArray *others; /* QuoLessonBeats, one for each run of steps with “set”; they share @beats */
  QuoLessonStep derived;   /* what every derived step shows */
  QuoLessonBeat *decisive; /* of derived steps */
  guint n_told, n_moments; /* the moments that derived steps tell, and all that there are */
  QuoTime early_end;       /* of those moments, if most of the range is left untold; or 0 */
  gboolean is_cut;         /* the time range of an export omits the end */
  gboolean is_edited;      /* captions and hiding may have changed the derived steps */
};

/* What lies under a beat's diagram, in the pane of its latest view. Lengths are in px. */
typedef struct
{
  double pane_width;
  double full_height;  /* of the room for a card that has the whole row */
  double strip_height; /* 0 without a strip */
  double card_width;
  double card_height; /* 0: there is no room for the card of a rule */
  gboolean is_beside; /* the card shares the row of the strip */
} QuoLessonFoot;

typedef struct
{
  QuoLessonBeat beat;
  QuoLessonBeats *all;
  QuoPassage passage;
  QuoTime start; /* of its motion */
  guint8 *is_absent;
  GArray *events;      /* of guint32: what a derived step is about; or NULL */
  guint32 written;     /* see QuoRunMoment */
  gboolean is_outcome; /* a derived step that states the finding, as the conclusion does */
  gboolean concludes;

  QuoRelevance *levels; /* this and the next two are set by quo_lesson_beat_prepare() */
  GArray *looked_at;
  guint32 subject; /* its first event, or the first after the beat */
  GArray *pace;
  QuoLessonStrip *strip;

  QuoRuling *ruling; /* the decision that it shows, or NULL */
  GArray *judged;    /* as in QuoStaging */
  QuoLessonFoot foot;
} QuoBeatState;

QuoLessonBeats *quo_lesson_beats_new_empty (QuoRun *run, QuoScenario *lesson, QuoMetrics *metrics);
QuoLessonBeats *
quo_lesson_beats_new_generated (QuoRun *run, QuoMetrics *metrics, QuoTime from, QuoTime to);
QuoBeatState *quo_lesson_beats_add (QuoLessonBeats *self,
                                    QuoLessonBeatKind kind,
                                    guint step,
                                    QuoTime from,
                                    QuoTime to);
void
quo_lesson_beats_keep_layout (QuoLessonBeats *self, QuoLessonBeats *lesson, QuoStaging *staging);
void quo_lesson_beats_share_staging (QuoLessonBeats *self, QuoTime from, QuoTime to);
QuoBeatState *quo_lesson_beat_prepare (QuoLessonBeat *beat);
void quo_lesson_beat_draw_inset (QuoLessonBeat *self,
                                 const QuoView *view,
                                 double inset,
                                 QuoScene *scene);
void quo_lesson_beat_draw_view (QuoBeatState *self, const QuoView *view, QuoScene *scene);
QuoChip quo_lesson_value_chip (QuoBeatState *self, const char *key, const char *value);

void quo_lesson_beats_find_rules (QuoLessonBeats *self);
void quo_lesson_beats_find_outcome_rule (QuoLessonBeats *self);
double quo_lesson_band_height (QuoBeatState *beat, double width);
const QuoRuling *quo_lesson_beat_ruling (QuoBeatState *beat);
void quo_lesson_band_draw (QuoBeatState *beat, QuoScene *scene, QuoBox band, QuoTime time);

double quo_lesson_strip_height (QuoLessonBeats *all, gboolean is_compact);
void quo_lesson_strip_draw (QuoBeatState *beat, QuoScene *scene, QuoBox box, QuoTime time);
void quo_lesson_strip_describe (QuoBeatState *beat, GString *out);

G_END_DECLS
