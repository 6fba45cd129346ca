/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/lanes/track.h"
#include "diagram/sequence/explanation.h"
#include "diagram/sequence/sketch.h"
#include "diagram/shared/axis.h"
#include "diagram/shared/labels.h"
#include "diagram/shared/moment.h"
#include "diagram/shared/rows.h"
#include "diagram/shared/writers.h"
#include "sim/describe.h"

G_BEGIN_DECLS

/* More events in sight than this are drawn as their density. */
#define QUO_SEQUENCE_EVENTS_MAX 2400

/* Replies are dashed up to this total length of arrows, px. Dashes are slow to paint. */
#define QUO_SEQUENCE_DASHES_MAX 80000

/* Height of a row from which there is room for labels. */
#define QUO_SEQUENCE_LABEL_ROW 7.0

/* Half of the widest band on a lifeline. */
#define QUO_SEQUENCE_STRIP 8.0

/* Px. */
#define QUO_SEQUENCE_RIGHT_ROOM  14.0
#define QUO_SEQUENCE_NOTE_ROOM   84.0 /* for labels right of the last lifeline */

/* What the gaps and the distances of the rows depend on. */
typedef struct
{
  double        width;       /* < 0: they have to be made again */
  double        height;      /* that the rows should fill, or 0 */
  double        margin;
  double        row;         /* height of a row */
  QuoTime       from;
  QuoTime       to;
  guint         hidden;
  guint         openings;    /* see quo_fold_n_openings() */
  gboolean      is_to_scale;
  gboolean      is_picture;
  gboolean      is_sketch;
  gboolean      is_lesson;
  gboolean      has_story;
  gboolean      has_headings;
  QuoProblems  *problems;    /* owned */
  QuoRelevance *focus;       /* owned */
} QuoSequenceShape;

typedef struct
{
  QuoRun        *run;
  QuoReplay     *replay;
  QuoTrace      *trace;
  QuoMetrics    *metrics;
  QuoTraceIndex *index;
  QuoWriters    *writers;
  gboolean       is_told;        /* the story was written for this run */
  gboolean       is_short;       /* see quo_sequence_is_short() */
  guint32        n_judged;       /* the length of the run when that was found */
  QuoFold       *fold;           /* NULL until it is asked for */
  QuoChips      *chips;
  QuoMessageTexts *message_texts;
  QuoSequenceExplanation *explanation;     /* for the latest view, or NULL */
  double         head;           /* height of the names */
  double         head_top;       /* the part of that height above them */
  QuoSketch     *sketch;         /* NULL unless the run is a Mermaid diagram */
  guint          n;              /* participants that have a column */
  double         wordy_spacing;  /* see quo_sequence_wordy_spacing(); 0 until it is needed */
  guint          n_hidden;       /* idle participants without a column */
  guint          n_folded;       /* participants that the scenario folds away */
  gboolean       has_columns;    /* FALSE: they have to be chosen again */
  gboolean       is_lean;        /* idle participants are left out */
  guint          lean_openings;  /* see quo_fold_n_openings() */
  guint          n_waiting;      /* clients that are hidden because they have not acted yet */
  QuoTime       *first_calls;    /* by client; NULL until it is needed */
  guint         *participant_at; /* by column */
  guint         *column_of;      /* by participant; G_MAXUINT: none */

  /* The gaps between the rows, and the shape that they were made for. QuoGap.what is an index
   * into stops. */
  QuoSequenceShape shape;
  GArray        *steps;          /* of double: between the rows at zoom 1; empty: unknown */
  GArray        *offsets;        /* of double, see QuoRows; empty: the default */
  double         story_end;      /* of the last box in the margin, content px */
  QuoNoteMark    notes[QUO_REASONS_MAX]; /* relative to their events; they own their texts */
  gboolean       has_fixed_notes; /* otherwise each frame places them */
  GArray        *gaps;           /* of QuoGap */
  GPtrArray     *stops;          /* of QuoStop */

  /* These belong to one frame. Their memory is reused. */
  QuoLabeler    *labeler;
  QuoLabels     *labels;
  GArray        *crowds;         /* of QuoCrowd */
  GArray        *callouts;       /* of QuoCallout */
} QuoSequence;

/* Events so close to each other that only their number is drawn. */
typedef struct
{
  guint32 from;
  guint32 to;
} QuoCrowd;

/* What a gap is for: an action of the script, a heading, a step of the story, or a callout. */
typedef struct
{
  const QuoSequenceHeading *heading; /* or NULL */
  gboolean    is_story;
  gboolean    is_values; /* room for the values at the start of a time range */
  gboolean     is_links;      /* a change of the network that no action announces */
  const char  *title;         /* of a callout, else NULL */
  guint        nth;           /* of the script or the story */
  const char  *text;          /* of a callout or a step, unbroken */
  guint32      event;         /* what it is about; QUO_NO_EVENT for some steps */
  QuoStyle     style;
  char       **lines;
  guint        n_lines;
  guint        n_title_lines; /* how many of the lines are the title */
  double       top;           /* of its box in the margin, content px */
} QuoStop;

/* A box with a step of the story, or with what is wrong. */
typedef struct
{
  const QuoStop *stop;
  double         x; /* what it points at, view px */
  double         y;
  QuoBox         box;
} QuoCallout;

typedef struct
{
  QuoSequence   *self;
  const QuoView *view;
  QuoScene      *scene;
  QuoRows        rows;
  QuoTrack       track;
  QuoTrial       trial;
  GArray        *cramped;             /* in a trial, gets the things whose notes lack room */
  double         gutter;              /* left of the first column */
  double         origin;              /* of the first lifeline, content px */
  double         spacing;             /* of columns */
  double         head;                /* height of the heads */
  double         margin;              /* right of the last column, for story and callouts */
  guint          column_from;         /* in sight */
  guint          column_to;
  guint32        from;                /* events in sight */
  guint32        to;
  guint32        first;               /* see quo_rows_first_event() */
  guint32        n_past;              /* events that may be shown; see QuoView.hides_future */
  double         now;                 /* where the time shown stands, view px */
  double         bottom;              /* where the lifelines end, view px */
  gboolean       is_dense;            /* everything in sight is crowded */
  gboolean       has_labels;
  gboolean       has_routine;         /* there is room for labels of heartbeats too */
  gboolean       is_light;            /* replies are not dashed, for speed */
} QuoSequenceFrame;

/* The problems to call out, or NULL. In Investigate, the verdict bar states them instead. */
static inline const QuoProblems *
quo_sequence_problems (const QuoView *view)
{
  return quo_view_shows (view, QUO_FIGURE_VERDICT) && (!view->has_buttons || view->hides_future)
           ? view->problems : NULL;
}

/* Whether @problem has a box. In a simulation, a wrong answer has its mark and a reason instead,
 * unless the user asks about a model. */
static inline gboolean
quo_sequence_calls_out (const QuoSequence *self,
                        const QuoView     *view,
                        const QuoProblem  *problem)
{
  gboolean has_mark = problem->invoke != QUO_NO_EVENT &&
                      quo_problems_answer (view->problems, problem->invoke) != NULL;

  return !problem->is_warning &&
         (!has_mark || view->model > 0 || quo_run_scenario (self->run) == NULL);
}

/* Whether @view has reasons and headings. A pane has them even without the author's narration. */
static inline gboolean
quo_sequence_explains (const QuoView *view)
{
  return !view->is_picture || quo_view_shows (view, QUO_FIGURE_NARRATION);
}

/* Returns NULL if nothing is emphasised. */
static inline const QuoEmphasis *
quo_sequence_emphasis (const QuoSequence *self)
{
  return self->explanation != NULL ? self->explanation->emphasis : NULL;
}

/* body.c */
QuoSequenceFrame quo_sequence_frame_new (QuoSequence   *self,
                                         const QuoView *view,
                                         const QuoRows *rows,
                                         QuoScene      *scene);
QuoView quo_sequence_whole_view (const QuoSequenceFrame *frame);
void quo_sequence_frame_begin (QuoSequenceFrame *frame);
void quo_sequence_draw_body   (QuoSequenceFrame *frame);
void quo_sequence_try_labels  (QuoSequence      *self,
                               const QuoView    *view,
                               const QuoRows    *rows,
                               QuoTrial          trial,
                               GArray           *ret_dropped);

/* callouts.c */
void quo_sequence_add_story      (QuoSequence      *self,
                                  const QuoRows    *rows,
                                  guint             nth);
void quo_sequence_add_callouts   (QuoSequence      *self,
                                  const QuoView    *view,
                                  const QuoRows    *rows);
void quo_sequence_spread_margin  (QuoSequence      *self,
                                  QuoRows          *rows,
                                  gboolean          moves_rows);
void quo_sequence_widen_strip    (QuoSequence      *self,
                                  const QuoView    *view,
                                  const QuoRows    *rows,
                                  QuoStrip         *strip);
double quo_sequence_boxes_height (QuoSequence      *self,
                                  const QuoView    *view);
double quo_sequence_callouts_end (QuoSequence      *self,
                                  const QuoRows    *rows,
                                  QuoTime           time);
void quo_sequence_place_callouts (QuoSequenceFrame *frame);
void quo_sequence_draw_pointers  (QuoSequenceFrame *frame);
void quo_sequence_draw_callouts  (QuoSequenceFrame *frame);
void quo_sequence_draw_numbers   (QuoSequenceFrame *frame);

/* columns.c */
void  quo_sequence_draw_folded   (QuoSequenceFrame *frame);
void  quo_sequence_order_columns (QuoSequence      *self,
                                  const QuoView    *view,
                                  QuoFold          *fold);
char *quo_sequence_add_hidden    (QuoSequence      *self,
                                  char             *tally);

/* counts.c */
double quo_sequence_cursor_y (const QuoRows *rows, const QuoView *view);
gboolean quo_sequence_is_at_count (const QuoSequenceFrame *frame, double y, double reach);
void quo_sequence_draw_counts  (QuoSequenceFrame *frame);

/* crossings.c */
void quo_sequence_avoid_chips (QuoSequence *self, const QuoView *view, const QuoRows *rows,
                               double *offsets);

/* decorations.c */
void quo_sequence_draw_decorations (QuoSequenceFrame *frame);
double quo_sequence_decorate_heads (QuoSequence *self, double spacing, QuoSequenceFrame *frame);

/* events.c */
void quo_sequence_draw_events (QuoSequenceFrame *frame);
void quo_sequence_light       (gpointer          data,
                               guint64           thing,
                               QuoStyle          style);

/* frame.c */
guint32  quo_sequence_skip_crowd   (const QuoSequenceFrame *frame,
                                    guint32                 event);
guint32  quo_sequence_next         (const QuoSequenceFrame *frame,
                                    guint32                 event);
double   quo_sequence_y            (const QuoSequenceFrame *frame,
                                    guint32                 event);
void     quo_sequence_add_stop     (QuoSequence            *self,
                                    QuoStop                *stop,
                                    QuoTime                 at,
                                    double                  size);

/* headings.c */
void quo_sequence_add_headings       (QuoSequence *self, const QuoView *view);
void quo_sequence_draw_heading_bands (QuoSequenceFrame *frame);
void quo_sequence_draw_headings      (QuoSequenceFrame *frame);

/* heads.c */
double   quo_sequence_head_height (QuoSequence *self, const QuoView *view);
void quo_sequence_draw_heads  (QuoSequenceFrame *frame);
void quo_sequence_draw_legend (QuoSequenceFrame *frame);

/* imported.c */
gboolean quo_sequence_labels_senders (const QuoSequence *self);
gboolean quo_sequence_is_said_by_arrow (const QuoSequence *self,
                                        const QuoEvent    *event,
                                        const char        *text);
GString *quo_sequence_event_text     (const QuoSequence *self,
                                      const QuoEvent    *event);
double   quo_sequence_wordy_spacing  (QuoSequence       *self);

/* messages.c */
void     quo_sequence_draw_messages (QuoSequenceFrame       *frame);
void     quo_sequence_draw_density  (QuoSequenceFrame       *frame);

/* reasons.c */
void quo_sequence_draw_reasons        (QuoSequenceFrame *frame);
void quo_sequence_draw_stale_interval (QuoSequenceFrame *frame);

/* sizes.c */
gboolean quo_sequence_is_short (QuoSequence *self);
gboolean quo_sequence_is_roomy (QuoSequence *self, const QuoView *view, const QuoRows *rows);
double quo_sequence_note_room (QuoSequence *self);
double quo_sequence_origin (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_is_narrated (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_has_headings (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_moves_rows (QuoSequence *self, const QuoView *view, const QuoRows *rows);
gboolean quo_sequence_has_chips (QuoSequence *self, const QuoView *view, const QuoRows *rows);
QuoNotation quo_sequence_notation (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_has_story    (QuoSequence   *self,
                                    const QuoView *view);
double   quo_sequence_gutter       (QuoSequence   *self,
                                    const QuoView *view);
double   quo_sequence_margin       (QuoSequence   *self,
                                    const QuoView *view);
double   quo_sequence_column_width (QuoSequence   *self,
                                    const QuoView *view);
double   quo_sequence_end          (QuoSequence   *self,
                                    const QuoView *view,
                                    const QuoRows *rows);
double   quo_sequence_content_end  (QuoSequence   *self,
                                    const QuoView *view,
                                    const QuoRows *rows);

/* spacing.c */
void quo_sequence_space_rows (QuoSequence   *self,
                              const QuoView *view,
                              QuoRows       *rows);

/* stops.c */
void quo_sequence_make_stops  (QuoSequence      *self,
                               const QuoView    *view,
                               QuoRows          *rows);
void quo_sequence_block_stops (QuoSequenceFrame *frame);
void quo_sequence_draw_stops  (QuoSequenceFrame *frame);

/* statements.c */
gboolean quo_sequence_shape_statement (gpointer frame, QuoArrow *arrow);
void quo_sequence_draw_barbs (QuoSequenceFrame *frame, const QuoArrow *arrow);
void quo_sequence_draw_statements (QuoSequenceFrame *frame);
void quo_sequence_find_note       (QuoSequenceFrame *frame,
                                   guint32           event,
                                   double           *ret_x,
                                   double           *ret_y);

G_END_DECLS
