/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cards/cards.h"
#include "diagram/shared/chip.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/lanes/track.h"
#include "diagram/views/sequence/staged/lanes.h"
#include "trace/text/describe.h"

#include <math.h>

G_BEGIN_DECLS

/* The size of labels, px. */
#define QUO_LANES_FONT 11.0

/* An event that is drawn, or a bare point in time. */
typedef struct
{
  guint32 event; /* or QUO_NO_EVENT */
  QuoTime time;
  double at;     /* along the time axis: first in flights of a message, and finally in px */
  QuoTime pause; /* since the previous moment, if that is long ago; or 0 */
  gboolean is_subject;
} QuoStagedMoment;

typedef enum
{
  QUO_TAG_CHIP,
  QUO_TAG_NOTE,
  QUO_TAG_VALUES
} QuoTagKind;

/* A label that has found its place. */
typedef struct
{
  QuoTagKind kind;
  guint32 event;
  QuoTime time; /* from which it is drawn */
  QuoChip chip;
  QuoLaneChip values;
  QuoBox box;
} QuoTag;

struct _QuoLaneView
{
  QuoRun *run;
  QuoTrace *trace;
  QuoTraceIndex *index;
  QuoWriters *writers;
  QuoChips *chips;
  QuoTrack track; /* of the frame that is being drawn */

  /* The layout of one step at one size. */
  guint serial;
  double width, height;
  gboolean is_terse; /* roles replace the numbers of transactions, and notes */
  gboolean has_roles;
  gboolean is_plain;  /* the lesson has not asked for roles: only a pending state is drawn */
  gboolean is_lesson; /* room is kept for later steps, unlike in other narrations */
  QuoTime until;      /* the end of those steps */
  GArray *order;      /* of guint: the participants that have a lane */
  guint *lane_of;     /* by participant */
  double *across;     /* by participant, px; negative: it has no lane */
  double spacing;     /* of the lanes */
  double start;       /* of the lanes, px */
  double end;
  GArray *moments; /* of QuoStagedMoment, in order */
  GArray *tags;    /* of QuoTag */
  GStringChunk *texts;
  gboolean is_cut; /* a part of the subject has no room */
};

static inline gboolean
quo_lanes_has (const QuoLaneView *self, const QuoView *view, guint participant)
{
  return participant < quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace)
         && self->across[participant] >= 0
         && !quo_staging_is_absent (view->content.staging, participant);
}

/* Returns the share of its way at which a lost message ends. */
static inline double
quo_lanes_lost_at (const QuoLaneView *self, const QuoPoint ends[2])
{
  return 1 - 0.2 * MIN (self->spacing / hypotf (ends[1].x - ends[0].x, ends[1].y - ends[0].y), 1);
}

/* moments.c */
char *quo_lanes_name (const QuoLaneView *self, guint participant, QuoNotation *notation);
gboolean
quo_lanes_shows_chip (const QuoLaneView *self, const QuoView *view, const QuoLaneChip *chip);
double
quo_lanes_initial_offset (const QuoLaneView *self, const QuoView *view, const QuoLaneChip *chip);
void quo_lanes_choose (QuoLaneView *self, const QuoView *view, QuoMetrics *metrics);
double quo_lanes_time_at (const QuoLaneView *self, QuoTime time);
double quo_lanes_event_at (const QuoLaneView *self, guint32 event);
gboolean quo_lanes_arrow (const QuoLaneView *self,
                          const QuoView *view,
                          const QuoStagedMoment *send,
                          QuoPoint ret_ends[2]);
gboolean quo_lanes_shows_role (const QuoLaneView *self, gint64 role);
gboolean quo_lanes_changes_role (const QuoLaneView *self, guint32 event);

/* tags.c */
void quo_lanes_place_tags (QuoLaneView *self, const QuoView *view, QuoMetrics *metrics);
void quo_lanes_draw_tags (QuoLaneView *self, const QuoView *view, QuoScene *scene);

G_END_DECLS
