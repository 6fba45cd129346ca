/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Draws the facts of a run on lanes. A view says where its lanes and events stand in one frame. */

#include "diagram/classes-private.h"
#include "diagram/shared/labels.h"
#include "diagram/shared/lanes/chips.h"
#include "diagram/shared/lanes/message-texts.h"
#include "diagram/shared/lanes/motion.h"

G_BEGIN_DECLS

/* How far a message to oneself leaves its lane, px. */
#define QUO_TRACK_LOOP 26.0

/* Labels of a higher priority are placed first. */
enum
{
  QUO_PRIORITY_DISK = 5,
  QUO_PRIORITY_NAME = 10, /* only the name of a routine message */
  QUO_PRIORITY_ROUTINE = 12,
  QUO_PRIORITY_DETAIL = 35,
  QUO_PRIORITY_SHORTENED = 50, /* a message's name without its contents */
  QUO_PRIORITY_CRAMPED = 60,   /* a message's label that covers other arrows */
  QUO_PRIORITY_MESSAGE = 70,
  QUO_PRIORITY_NOTABLE = 75,
  QUO_PRIORITY_ROLE = 80,
  QUO_PRIORITY_FAULT = 90,
  QUO_PRIORITY_VIOLATION = 95
};

typedef struct
{
  QuoFlight flight;
  QuoMessageMark mark;
  QuoPoint goal; /* where it is heading, if a picture shows it in flight; otherwise its end */
  gboolean is_faint;
} QuoArrow;

/* A time at its place along the lanes. */
typedef struct
{
  double at;
  QuoTime time;
} QuoTick;

typedef struct _QuoTrack QuoTrack;

/* Positions are view px, along the time axis or across it. */
struct _QuoTrack
{
  QuoNotation notation;
  const QuoView *view;
  QuoRun *run;
  QuoWriters *writers;
  QuoChips *chips;
  const QuoRows *rows;
  QuoLabels *labels; /* NULL: the view writes its own, as a lesson does */
  QuoLabeler *labeler;
  QuoMessageTexts *message_texts; /* or NULL */

  gpointer data; /* for the following functions */
  double (*along) (gpointer data, guint32 event);
  guint32 (*next) (gpointer data, guint32 event); /* that is drawn; NULL: as the rows say */
  /* May restyle and bend an arrow from lane to lane. Returns TRUE if it has shortened it too. */
  gboolean (*shape) (gpointer data, QuoArrow *arrow);
  gboolean (*is_strong) (gpointer data, guint32 event); /* a send or a call; or NULL */

  const guint *participant_at; /* by lane */
  const guint *lane_of;        /* by participant; G_MAXUINT: none */
  guint n_lanes;
  guint lane_from, lane_to; /* in sight */
  double origin;            /* of the first lane */
  double spacing;
  QuoBox area;           /* of the lanes and their labels */
  double end;            /* of the lanes */
  double lead;           /* where the initial values stand */
  double now;            /* the time shown */
  double tick_clearance; /* a time is not named if another stands this near; or 0 */
  guint32 from, to;      /* the events in sight */
  guint32 first;         /* of earlier events, only the resulting state is drawn */
  guint32 n_known;       /* the events that may be revealed */
  guint roles;           /* a bit for each QuoTone whose roles are drawn */
  gboolean has_labels;
  gboolean hides_vectors;
  gboolean has_chips;   /* the rows leave room for them */
  gboolean has_origins; /* each node has its own colour */
  gboolean has_future;  /* what follows the time shown is not faded */

  /* Set by quo_track_begin(). */
  QuoTrace *trace;
  QuoTraceIndex *index;
  const QuoPalette *palette;
  QuoFont font, strong_font;
  double start, stop;    /* of the area */
  guint32 n_past;        /* the events that have happened */
  gboolean omits_future; /* see QuoViewInteraction; never together with @has_future */
  QuoMessageTokens tokens;
  guint first_item;
  guint keys; /* of QuoLegendKey: what has been drawn */
  GArray *placed;
  GArray *candidates;
  GArray *listed; /* gets the labels of the lanes while they are listed, and not placed */
  GHashTable *groups;
  GHashTable *walls; /* a cache, by the number of earlier changes of the links */
  GStringChunk *texts;
};

static inline double
quo_track_across (const QuoTrack *self, guint participant)
{
  return self->origin + self->lane_of[participant] * self->spacing;
}

static inline double
quo_track_along (const QuoTrack *self, QuoPoint point)
{
  return self->notation.is_sideways ? point.x : point.y;
}

/* Whether nothing of @time may be drawn. */
static inline gboolean
quo_track_withholds (const QuoTrack *self, QuoTime time)
{
  return (self->omits_future || self->view->content.hides_future)
         && time > self->view->interaction.time;
}

/* track.c */
void quo_track_begin (QuoTrack *self);
void quo_track_end (QuoTrack *self);
void quo_track_draw_future (const QuoTrack *self, double to);
void quo_track_clear (QuoTrack *self);
gboolean quo_track_sees (const QuoTrack *self, guint participant);
gboolean quo_track_is_subject (const QuoTrack *self, guint32 event);
gboolean quo_track_is_faint (const QuoTrack *self, guint32 event);
const QuoProblem *quo_track_problem (const QuoTrack *self, guint32 event);
QuoView quo_track_names_view (const QuoTrack *self);
guint quo_track_roles (QuoTrace *trace, const QuoView *view);
const QuoLaneChip *quo_track_chip_at (const QuoTrack *self, guint participant, double at);
guint quo_track_group (QuoTrack *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
gboolean quo_track_is_in_other_part (const QuoTrack *self, double along);
void quo_track_label (QuoTrack *self, int priority, QuoLabel label, QuoPoint at, double away);
void quo_track_put_chip (QuoTrack *self, const QuoLaneChip *chip, QuoBox box);
void quo_track_settle_chips (QuoTrack *self, GArray *ret_boxes);
void quo_track_draw_chips (QuoTrack *self);
void quo_track_draw_playhead (const QuoTrack *self, QuoBox area, double at);

/* bands.c */
double quo_track_reach (const QuoTrack *self, guint participant, guint32 event, double at);
void quo_track_draw_band (QuoTrack *self, QuoBandMark band, double from, double to);
void quo_track_draw_lanes (QuoTrack *self);
void quo_track_draw_call (QuoTrack *self, guint32 invoke);
void quo_track_draw_calls (QuoTrack *self);
void quo_track_draw_faults (QuoTrack *self);
void quo_track_list_labels (QuoTrack *self, guint32 event, GArray *labels);
void quo_track_list_first_labels (QuoTrack *self, guint node, GArray *labels);

/* walls.c */
double quo_track_distance_to_wall (const QuoTrack *self, const QuoFlight *flight);
void quo_track_draw_walls (QuoTrack *self);

/* arrows.c */
QuoMessageMark quo_track_message (const QuoTrack *self, const QuoFlight *flight);
gboolean quo_track_arrow (const QuoTrack *self, guint32 event, QuoArrow *ret_arrow);
QuoPoint quo_track_arrow_point (const QuoTrack *self, const QuoArrow *arrow, double share);
QuoPoint quo_track_head (const QuoTrack *self, const QuoArrow *arrow);
gboolean quo_track_has_token (const QuoTrack *self, const QuoArrow *arrow);
void quo_track_each_arrow (QuoTrack *self, void (*func) (gpointer data, QuoArrow *arrow));
double quo_track_measure_loss (const QuoTrack *self, const QuoFlight *flight, int n_lanes);
void quo_track_draw_still_arrow (QuoTrack *self, const QuoArrow *arrow);
void quo_track_draw_arrow (QuoTrack *self, const QuoArrow *arrow);
void quo_track_block_arrow (QuoTrack *self, const QuoArrow *arrow);

/* message-labels.c */
char *quo_track_describe_arrow (const QuoTrack *self, const QuoArrow *arrow);
QuoLabel quo_track_arrow_label (const QuoTrack *self, const QuoInk *ink, const char *text);
void quo_track_name_arrow (QuoTrack *self, const QuoArrow *arrow);
void quo_track_label_messages (QuoTrack *self);

/* axis.c */
GArray *quo_track_list_ticks (const QuoTrack *self);
void quo_track_draw_axis (QuoTrack *self, double axis, const GArray *ticks);
void quo_track_draw_direction (const QuoTrack *self);

G_END_DECLS
