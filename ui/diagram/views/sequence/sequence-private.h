/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/shared/lanes/track.h"
#include "diagram/shared/lanes/explanation.h"
#include "diagram/views/sequence/layout.h"
#include "diagram/views/sequence/sketch.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/hidden-boxes.h"
#include "diagram/shared/labels.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/axis/rows.h"
#include "diagram/shared/style/writers.h"
#include "diagram/views/sequence/staged/lanes.h"
#include "trace/text/describe.h"

G_BEGIN_DECLS

/* More events in sight than this are drawn as their density. */
#define QUO_SEQUENCE_EVENTS_MAX 2400

/* Replies are dashed up to this total length of arrows, px. Dashes are slow to paint. */
#define QUO_SEQUENCE_DASHES_MAX 80000

/* Half of the widest band on a lifeline. */
#define QUO_SEQUENCE_STRIP 8.0

/* Px. */
#define QUO_SEQUENCE_RIGHT_ROOM  14.0
#define QUO_SEQUENCE_NOTE_ROOM   84.0 /* for labels right of the last lifeline */

typedef struct
{
  QuoRun        *run;
  QuoReplay     *replay;
  QuoTrace      *trace;
  QuoMetrics    *metrics;
  QuoTraceIndex *index;
  QuoWriters    *writers;
  gboolean       is_short;       /* see quo_sequence_is_short() */
  guint32        n_judged;       /* the length of the run when that was found */
  QuoFold       *fold;           /* NULL until it is asked for */
  QuoChips      *chips;
  QuoMessageTexts *message_texts;
  QuoLaneExplanation *explanation;     /* for the latest view, or NULL */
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

  /* The layout. With slanted arrows, it has only stops. */
  QuoLayoutKey   key;
  QuoPositionKey position_key;
  double         row_space;      /* between the rows of a pane at zoom 1, px */
  GPtrArray     *stops;          /* of QuoStop, in order */
  QuoRowList     list;
  QuoRowItem    *items;          /* by row */
  GArray        *bent;           /* of QuoBentArrow, by row */
  guint32        longest_bend;   /* in rows */
  gboolean       is_measured;    /* otherwise the kinds of the rows give their heights */
  GHashTable    *contents;       /* of QuoRowContent, by row */
  GStringChunk  *texts;          /* of the contents */
  guint          n_legend_lines; /* of a picture; 0 until they are counted */
  double         story_end;      /* of the last box in the margin, content px */

  /* These belong to one frame. Their memory is reused. */
  QuoLabeler    *labeler;
  QuoLabels     *labels;
  GArray        *crowds;         /* of QuoCrowd */
  GArray        *callouts;       /* of QuoCallout */
  QuoLaneView *staged; /* draws the steps of a lesson; NULL until it is needed */
} QuoSequence;

/* Events so close to each other that only their number is drawn. */
typedef struct
{
  guint32 from;
  guint32 to;
} QuoCrowd;

/* The mark of an event on its lifeline. */
typedef struct
{
  QuoMark  shape;
  QuoStyle style;
  double   size;     /* 0: it has none */
  int      priority; /* of its label; 0: it has none */
} QuoEventMark;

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
  double         gutter;              /* left of the first column */
  double         origin;              /* of the first lifeline, content px */
  double         spacing;             /* of columns */
  double         head;                /* height of the heads */
  double         margin;              /* right of the last column, for story and callouts */
  guint          column_from;         /* in sight */
  guint          column_to;
  guint32        from;                /* events in sight */
  guint32        to;
  guint32        row_from;            /* likewise */
  guint32        row_to;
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
  if ((view->content.hidden & QUO_HIDDEN_BOXES) != 0)
    return NULL;
  return quo_view_shows (view, QUO_FIGURE_VERDICT) && (!view->content.has_buttons || view->content.hides_future)
           ? view->content.problems : NULL;
}

/* Whether @problem has a box. In a simulation, a wrong answer has its mark and a reason instead,
 * unless the user asks about a model. */
static inline gboolean
quo_sequence_calls_out (const QuoSequence *self,
                        const QuoView     *view,
                        const QuoProblem  *problem)
{
  gboolean has_mark = problem->invoke != QUO_NO_EVENT &&
                      quo_problems_answer (view->content.problems, problem->invoke) != NULL;

  return !problem->is_warning &&
         (!has_mark || view->content.model > 0 || quo_run_scenario (self->run) == NULL);
}

/* Whether @view has reasons and headings. A pane has them even without the author's narration. */
static inline gboolean
quo_sequence_explains (const QuoView *view)
{
  return !view->content.is_picture || quo_view_shows (view, QUO_FIGURE_NARRATION);
}

/* Returns NULL if nothing is emphasised. */
static inline const QuoEmphasis *
quo_sequence_emphasis (const QuoSequence *self)
{
  return self->explanation != NULL ? self->explanation->emphasis : NULL;
}

static inline double
quo_sequence_line_height (const QuoSequenceFrame *frame)
{
  return quo_labels_height (frame->self->labels, frame->track.strong_font);
}

/* Returns where a lifeline stands, view px. */
static inline double
quo_sequence_x (const QuoSequenceFrame *frame,
                guint                   column)
{
  return frame->track.origin + column * frame->spacing;
}

/* frame-setup.c */
QuoSequenceFrame quo_sequence_frame_new (QuoSequence   *self,
                                         const QuoView *view,
                                         const QuoRows *rows,
                                         QuoScene      *scene);
void quo_sequence_frame_begin_layout (QuoSequenceFrame *frame);
void quo_sequence_fill_track  (QuoSequenceFrame *frame);

/* bends.c */
void   quo_sequence_place_bends (QuoSequenceFrame *frame);
double quo_sequence_bend_x      (const QuoSequenceFrame *frame, const QuoRowItem *item);
QuoRowGap quo_sequence_find_gap    (const QuoSequenceFrame *frame, guint32 row,
                                 const QuoRowGapRequest *request);

/* body.c */
void quo_sequence_frame_begin (QuoSequenceFrame *frame);
void quo_sequence_draw_body   (QuoSequenceFrame *frame);

/* callouts.c */
void   quo_sequence_add_box       (QuoSequence *self, QuoStop stop);
void   quo_sequence_add_story     (QuoSequenceFrame *frame, guint nth);
void   quo_sequence_add_callouts  (QuoSequenceFrame *frame);
double quo_sequence_box_room      (QuoSequence *self, const QuoStop *stop);
double quo_sequence_boxes_height  (QuoSequence *self);
void   quo_sequence_draw_pointers (QuoSequenceFrame *frame);
void   quo_sequence_draw_callouts (QuoSequenceFrame *frame);
void   quo_sequence_draw_numbers  (QuoSequenceFrame *frame);

/* columns.c */
void  quo_sequence_draw_folded   (QuoSequenceFrame *frame);
void  quo_sequence_order_columns (QuoSequence      *self,
                                  const QuoView    *view,
                                  QuoFold          *fold);
char *quo_sequence_add_hidden    (QuoSequence      *self,
                                  char             *tally);

/* counts.c */
void quo_sequence_add_counts (QuoSequenceFrame *frame);
void quo_sequence_draw_count (QuoSequenceFrame *frame, const QuoStop *stop);

/* decorations.c */
void quo_sequence_draw_decorations (QuoSequenceFrame *frame);
double quo_sequence_decorate_heads (QuoSequence *self, double spacing, QuoSequenceFrame *frame);

/* events.c */
QuoEventMark quo_sequence_event_mark (QuoSequenceFrame *frame, guint32 index);
gboolean quo_sequence_event_label (QuoSequenceFrame *frame, guint32 index, QuoLabel *ret_label);
void quo_sequence_draw_events (QuoSequenceFrame *frame);
void quo_sequence_light       (gpointer          data,
                               guint64           thing,
                               QuoStyle          style);

/* frame.c */
void quo_sequence_add_stop   (QuoSequence *self, QuoStop stop);
guint32  quo_sequence_skip_crowd   (const QuoSequenceFrame *frame,
                                    guint32                 event);
guint32  quo_sequence_next         (const QuoSequenceFrame *frame,
                                    guint32                 event);
double   quo_sequence_y            (const QuoSequenceFrame *frame,
                                    guint32                 event);
gboolean quo_sequence_sees_box     (const QuoSequenceFrame *frame,
                                    QuoBox                  box);
gboolean quo_sequence_sees_stop    (const QuoSequenceFrame *frame,
                                    const QuoStop          *stop);
double   quo_sequence_clear_bends  (const QuoSequenceFrame *frame,
                                    const QuoStop          *stop,
                                    double                  left,
                                    double                  width);
void     quo_sequence_draw_label   (const QuoSequenceFrame *frame,
                                    const QuoLabel         *label,
                                    QuoBox                  box);

/* headings.c */
void quo_sequence_add_headings       (QuoSequenceFrame *frame);
void quo_sequence_draw_heading_bands (QuoSequenceFrame *frame);
void quo_sequence_draw_heading       (QuoSequenceFrame *frame, const QuoStop *stop);
double quo_sequence_kept_heading_height (QuoSequence *self, const QuoView *view, double top);
double quo_sequence_fixed_height (QuoSequence *self, const QuoView *view);
void quo_sequence_draw_kept_heading (QuoSequenceFrame *frame);

/* heads.c */
double   quo_sequence_head_height (QuoSequence *self, const QuoView *view);
void quo_sequence_draw_heads  (QuoSequenceFrame *frame);

/* imported.c */
gboolean quo_sequence_labels_senders (const QuoSequence *self);
gboolean quo_sequence_is_said_by_arrow (const QuoSequence *self,
                                        const QuoEvent    *event,
                                        const char        *text);
GString *quo_sequence_event_text     (const QuoSequence *self,
                                      const QuoEvent    *event);
char    *quo_sequence_describe_clock (QuoSequence *self, guint32 first, guint32 end);
double   quo_sequence_wordy_spacing  (QuoSequence       *self);

/* legend.c */
double quo_sequence_pane_foot (QuoSequence *self, const QuoView *view);
double quo_sequence_legend_room (QuoSequence *self, const QuoView *view);
guint quo_sequence_count_legend_lines (const QuoSequenceFrame *frame, guint keys);
void quo_sequence_draw_legend (QuoSequenceFrame *frame);
double quo_sequence_draw_legend_alone (const QuoSequenceFrame *frame, guint keys);

/* legend-keys.c */
void quo_sequence_measure_legend (QuoSequence *self, const QuoView *view, QuoRows *rows);
double quo_sequence_draw_separate_legend (QuoSequence *self, const QuoView *view,
                                          const QuoRows *rows, QuoScene *scene);

/* messages.c */
void     quo_sequence_draw_messages (QuoSequenceFrame       *frame);
void     quo_sequence_draw_density  (QuoSequenceFrame       *frame);

/* reasons.c */
void quo_sequence_add_reasons         (QuoSequenceFrame *frame);
void quo_sequence_place_reason        (QuoSequenceFrame *frame, QuoStop *stop);
void quo_sequence_draw_reason         (QuoSequenceFrame *frame, const QuoStop *stop);
void quo_sequence_draw_stale_label    (QuoSequenceFrame *frame, const QuoStop *stop);
void quo_sequence_draw_stale_interval (QuoSequenceFrame *frame);

/* routes.c */
void     quo_sequence_level_arrow   (const QuoSequenceFrame *frame, guint32 row, QuoArrow *ret_arrow);
void     quo_sequence_route         (const QuoSequenceFrame *frame, guint32 row, guint32 send,
                                     QuoRowArrow *ret_route);
void     quo_sequence_cut_route     (QuoRowArrow *route, QuoTime time);
void     quo_sequence_stop_route    (QuoRowArrow *route, double now);
guint32  quo_sequence_find_arrow    (const QuoSequence *self, guint32 send);

/* row-content.c */
void quo_row_content_free      (gpointer content);
void quo_sequence_measure_rows (QuoSequenceFrame *frame);
void quo_sequence_put_chips    (QuoSequenceFrame *frame);
void quo_sequence_draw_labels  (QuoSequenceFrame *frame);

/* row-items.c */
void quo_sequence_list_rows (QuoSequenceFrame *frame);

/* row-positions.c */
double   quo_sequence_content_end  (QuoSequence   *self,
                                    const QuoView *view,
                                    const QuoRows *rows);
void   quo_sequence_position (QuoSequence *self, const QuoView *view, const QuoRows *rows);
void   quo_sequence_map_rows (QuoSequence *self, QuoLaneMap *map);
double quo_sequence_cursor_y (QuoSequence *self, const QuoView *view, const QuoRows *rows);

/* sizes.c */
gboolean quo_sequence_has_reasons (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_is_short (QuoSequence *self);
gboolean quo_sequence_is_slanted (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_is_sketch (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_has_labels (QuoSequence *self, const QuoView *view);
double quo_sequence_width (QuoSequence *self, const QuoView *view);
double quo_sequence_note_room (QuoSequence *self);
double quo_sequence_origin (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_is_narrated (QuoSequence *self, const QuoView *view);
gboolean quo_sequence_has_headings (QuoSequence *self, const QuoView *view);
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
double   quo_sequence_foot         (QuoSequence   *self,
                                    const QuoView *view);

/* stops.c */
void quo_stop_free           (gpointer stop);
void quo_sequence_make_stops (QuoSequenceFrame *frame);
void quo_sequence_draw_stops (QuoSequenceFrame *frame);

/* statements.c */
void quo_sequence_shape_statement (const QuoSequenceFrame *frame, guint32 row, QuoArrow *arrow);
void quo_sequence_draw_barbs (QuoSequenceFrame *frame, guint32 row, const QuoRowArrow *route);
void quo_sequence_draw_statements (QuoSequenceFrame *frame);
void quo_sequence_find_note       (QuoSequenceFrame *frame,
                                   guint32           event,
                                   double           *ret_x,
                                   double           *ret_y);

G_END_DECLS
