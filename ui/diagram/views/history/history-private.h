/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "answer/answer.h"
#include "diagram/diagram.h"
#include "diagram/shared/labels.h"
#include "diagram/shared/lanes/marks.h"
#include "diagram/shared/style/writers.h"
#include "diagram/views/history/models.h"
#include "diagram/views/history/requests.h"
#include "diagram/views/history/workload-check.h"
#include "run/explanations.h"

G_BEGIN_DECLS

#define QUO_HISTORY_MARGIN 14.0
#define QUO_HISTORY_BAR    26.0 /* height of an operation, px */
#define QUO_HISTORY_BUCKET 4.0  /* px of a strip that are counted together */
#define QUO_HISTORY_AXIS   28.0 /* height of the time axis */
#define QUO_HISTORY_END    24.0 /* room after the last operation */
#define QUO_HISTORY_FEW    8    /* operations that are legible without zooming */
#define QUO_HISTORY_REPLICA 54.0 /* height of a replica's lane */
#define QUO_HISTORY_PERSON 40.0 /* width of the symbol before a client's name */
#define QUO_HISTORY_CYCLE_MAX 12 /* a longer cycle is drawn on the lanes */

/* Labels of a higher priority are placed first. */
enum
{
  QUO_HISTORY_PRIORITY_OPERATION = 10,
  QUO_HISTORY_PRIORITY_FAULT = 20,
  QUO_HISTORY_PRIORITY_CAUSE = 30,
  QUO_HISTORY_PRIORITY_EDGE = 40,
  QUO_HISTORY_PRIORITY_BLAMED = 50
};

typedef struct
{
  QuoTime from;
  QuoTime to;
  QuoTime idle_from; /* the longest time without an operation */
  QuoTime idle_to;
  QuoTime idle_cut;  /* how much of it the axis leaves out; or 0 */
} QuoHistoryAxis;

/* The places of the operations that did not succeed, in ascending order. */
typedef struct
{
  GArray *failed;  /* guint32 */
  GArray *unknown; /* guint32 */
} QuoOutcomeIndex;

typedef struct
{
  QuoRun        *run;
  QuoCards      *cards;      /* NULL until replicas are drawn */
  QuoMetrics    *metrics;
  QuoTraceIndex *index;      /* of the trace */
  QuoHistory    *history;    /* NULL: the run was extended */
  QuoOperations *in_columns; /* of an exercise, for a hidden answer; or NULL */
  gboolean       has_requests; /* @history comes from requests.c */
  guint32        n_lanes;
  guint32       *lanes;      /* the first process of each thread that did anything */
  guint32       *lane_of;    /* process to lane */
  guint32       *starts;     /* by lane, and the end of the last */
  guint32       *operations; /* lane by lane, each in the order of its calls */
  QuoOutcomeIndex by_lane;   /* places in @operations */
  QuoOutcomeIndex by_call;   /* places in @history */
  QuoWriters    *writers;
  QuoScope       scope;
  GArray        *faults;     /* see faults.c */
  QuoAnswer     *answer;     /* with the verdicts that were last shown, or NULL */
  QuoWorkloadCheck *check;   /* of a program or a history's workload; or NULL */
  QuoHistoryAxis axis;       /* of the whole history */
  gboolean       has_times;
  double         gutter;     /* that the longest name needs */
  guint          ordered_model; /* + 1, that @process_orders are for; or 0 */
  char         **process_orders; /* or NULL */
  QuoLabeler    *labeler;
  QuoLabels     *labels;
} QuoHistoryDiagram;

/* An operation of an excerpt. Positions are px from the start of the excerpt. */
typedef struct
{
  guint32 operation;
  char  **lines; /* of its label */
  double  width; /* that the label needs */
  double  from;
  double  to;
} QuoExcerptBar;

/* The start or end of a bar, or an event of the cause. */
typedef struct
{
  gint64   order;
  QuoTime  time;
  int      bar;     /* or -1 */
  gboolean is_end;
  gboolean is_open; /* the end of an operation without a response, which has no time */
  double   x;
} QuoExcerptKnot;

/* A few operations, spaced so that each bar holds its label. */
typedef struct
{
  GArray  *bars;  /* QuoExcerptBar, in the order of calls */
  GArray  *knots; /* QuoExcerptKnot, from left to right */
  double   size;  /* of the labels, px */
  double   bar_height;
  gboolean is_to_scale;
  gboolean omits_failures;
} QuoExcerpt;

typedef struct
{
  QuoHistoryDiagram   *self;
  const QuoOperations *o;
  const QuoView       *view;
  QuoScene            *scene;
  QuoVerdicts         *verdicts;     /* or NULL */
  const QuoVerdict    *verdict;      /* that is explained, or NULL */
  const QuoBlame      *blame;
  const QuoWorkloadCheck *check;     /* if @verdict is that of the workload; or NULL */
  const QuoExplanation *explanation; /* of a violation, or NULL */
  QuoVerdict           cropped;      /* the verdict with the operations that explain it */
  GArray              *involved;     /* those operations, or NULL */
  const QuoVerdict    *numbered;     /* whose operations have numbers; NULL: @verdict */
  QuoStyle             wrong;        /* of the wrong result: red only if a promise is broken */
  QuoExcerpt          *excerpt;      /* NULL: all operations are drawn, to scale */
  gboolean             has_verbs;    /* "write x = 1" instead of "x = 1" */
  gboolean             is_card_short;
  gboolean             cites_numbers; /* the label of an edge refers to operations by number */
  guint                dropped;      /* of QuoFigurePart: a picture has no room for them */
  guint                n_unlabelled;
  guint                n_violations; /* of the model; 0: not looked for */
  guint                nth;          /* the one that is explained */
  int                  model;        /* or -1 */
  GArray              *shown;        /* guint32, lanes */
  GArray              *bars;         /* QuoBox, view px: those drawn so far, outside an excerpt */
  guint32              n_hidden;
  gboolean             is_pending;   /* the verdict lies in the hidden future */
  gboolean             is_zoomed;    /* only the operations of the violation are drawn */
  gboolean             is_alone;     /* a page shows the verdict, and the lanes fill the view */
  double               replica_height;
  gboolean             is_split;     /* the replicas stand between the two clients */
  gboolean             has_cycle;    /* of transactions, short enough to draw */
  gboolean             shows_cycle;  /* or a long argument, in place of the lanes */
  QuoHistoryAxis       axis;
  guint                replicas[3];  /* the nodes that the cause involves */
  guint                n_replicas;
  double               width;
  double               gutter;
  double               bar_height;
  double               cycle_room;   /* 0: any height */
  double               legend_height;
  double               argument_height;
  double               map_height;
  double               axis_height;
  double               axis_y;
  double               replicas_y;
  double               lanes_end;
  double               scale;        /* px per ns */
  double               lanes_y;
  double               lane_height;
  double               card_y;
  double               card_height;
  double               map_y;
  double               height;
} QuoHistoryFrame;

/* argument.c */
gboolean quo_history_has_argument (const QuoHistoryFrame *frame);
gboolean quo_history_has_long_argument (const QuoHistoryFrame *frame);
double quo_history_argument_height (const QuoHistoryFrame *frame);
void quo_history_draw_argument (QuoHistoryFrame *frame);
void quo_history_draw_cycles (QuoHistoryFrame *frame);

/* bars.c */
void  quo_history_draw_name     (QuoHistoryFrame       *frame,
                                 double                 y,
                                 const char            *name,
                                 gboolean               is_strong,
                                 guint64                id);
void  quo_history_draw_lanes    (QuoHistoryFrame       *frame);
void  quo_history_draw_blamed   (QuoHistoryFrame       *frame);
void  quo_history_draw_excerpt  (QuoHistoryFrame       *frame);
void  quo_history_block_bars    (QuoHistoryFrame       *frame);
void  quo_history_draw_selected (QuoHistoryFrame       *frame);

/* colors.c */
guint quo_history_client_tint (const QuoHistoryFrame *frame, guint32 process);
gboolean quo_history_is_read (const QuoHistoryFrame *frame, guint32 operation);
QuoStyle quo_history_severity (const QuoHistoryFrame *frame, guint32 operation);
QuoBandMark quo_history_bar_mark (const QuoHistoryFrame *frame, guint32 operation, QuoPen *ret_text);
guint quo_history_value_tint (const QuoHistoryFrame *frame, QuoValue key, QuoValue value);

/* cycle.c */
double quo_history_cycle_height (QuoHistoryFrame *frame,
                                 double           room);
guint  quo_history_cycle_length (const QuoHistoryFrame *frame);
void   quo_history_draw_cycle   (QuoHistoryFrame *frame);

/* edges.c */
void quo_history_add_number (const QuoHistoryFrame *frame,
                             guint32                operation,
                             GString               *out);
void quo_history_draw_edges (QuoHistoryFrame       *frame);

/* excerpt.c */
gboolean quo_excerpt_is_wanted (const QuoHistoryFrame *frame);
gboolean quo_excerpt_may_omit (const QuoHistoryFrame *frame);
QuoExcerpt *quo_excerpt_new (const QuoHistoryFrame *frame, double width, double height);
void quo_excerpt_free (QuoExcerpt *self);
void quo_excerpt_draw_label (QuoHistoryFrame *frame, const QuoExcerptBar *bar, QuoPen pen,
                             QuoBox box);

/* faults.c */
GArray *quo_history_list_faults (const QuoHistoryDiagram *self);
double quo_history_faults_height (const QuoHistoryFrame *frame);
void quo_history_draw_faults (QuoHistoryFrame *frame);

/* footer.c */
double quo_history_legend_height (const QuoHistoryFrame *frame);
void quo_history_draw_legend (QuoHistoryFrame *frame);
char *quo_history_footnote (const QuoHistoryFrame *frame);
void quo_history_report_omissions (QuoHistoryFrame *frame);

/* frame.c */
double quo_history_content_width (const QuoHistoryFrame *frame);
double quo_history_lane_top (const QuoHistoryFrame *frame, guint32 row);
const QuoExcerptBar *quo_excerpt_find (const QuoExcerpt *self, guint32 operation);
double quo_excerpt_x (const QuoExcerpt *self, QuoTime time);
guint32  quo_history_find_selected (const QuoHistoryFrame *frame);
guint32  quo_history_lane   (const QuoHistoryFrame *frame,
                             guint32                operation);
gboolean quo_history_is_involved (const QuoHistoryFrame *frame,
                                  guint32                operation);
guint32  quo_history_first  (const QuoHistoryFrame *frame,
                             guint32                lane,
                             guint32                from,
                             QuoTime                time);
double   quo_history_x      (const QuoHistoryFrame *frame,
                             QuoTime                time);
guint64  quo_history_thing  (const QuoHistoryFrame *frame,
                             guint32                operation);
int      quo_history_number (const QuoHistoryFrame *frame,
                             guint32                operation);
gboolean quo_history_is_open (const QuoHistoryFrame *frame,
                              guint32                operation);
gboolean quo_history_bar    (const QuoHistoryFrame *frame,
                             guint32                operation,
                             QuoBox                *ret_box);

/* layout.c */
void quo_history_frame_init (QuoHistoryFrame *frame, QuoHistoryDiagram *self, const QuoView *view);
void quo_history_frame_clear (QuoHistoryFrame *frame);
QuoModelMap quo_history_map (const QuoHistoryFrame *frame);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoHistoryFrame, quo_history_frame_clear)

/* order.c */
gboolean quo_history_has_serial_order (const QuoHistoryFrame *frame);
gboolean quo_history_shows_order (const QuoHistoryFrame *frame);
gboolean quo_history_order_is_in_real_time (const QuoHistoryFrame *frame);
void quo_history_draw_order (QuoHistoryFrame *frame);

/* outcomes.c */
void quo_outcome_index_init (QuoOutcomeIndex *self, const QuoOperations *o, const guint32 *order);
void quo_outcome_index_clear (QuoOutcomeIndex *self);
guint32 quo_outcome_index_count (const QuoOutcomeIndex *self,
                                 QuoOperationOutcome outcome,
                                 guint32 from,
                                 guint32 to);
QuoOperationOutcome quo_history_shown_outcome (const QuoHistoryFrame *frame, guint32 operation);
QuoBox quo_history_label_box (const QuoHistoryFrame *frame, guint32 operation, QuoBox bar);
void quo_history_draw_sign (QuoHistoryFrame *frame,
                            guint32 operation,
                            const QuoBox *bar,
                            QuoStyle style);

/* reason.c */
double quo_history_add_button  (QuoHistoryFrame *frame,
                                double           x,
                                double           y,
                                double           align,
                                guint64          id,
                                const char      *text);
double quo_history_card_height (QuoHistoryFrame *frame);
void   quo_history_draw_card   (QuoHistoryFrame *frame);

/* replicas.c */
void quo_history_choose_replicas (QuoHistoryFrame *frame);
void quo_history_draw_replicas   (QuoHistoryFrame *frame);

/* strips.c */
typedef struct
{
  double from;
  double to;
  guint shade; /* 0: nothing yet */
} QuoStripPiece;

typedef struct
{
  const QuoOutcomeIndex *index;
  double y;                                      /* of the middle of the lane */
  QuoStripPiece pieces[QUO_OUTCOME_UNKNOWN + 1]; /* the last of each outcome, not drawn yet */
} QuoStrips;

void quo_strips_add (QuoStrips *self, QuoHistoryFrame *frame, double x, guint32 first, guint32 end);
void quo_strips_finish (QuoStrips *self, QuoHistoryFrame *frame);

/* texts.c */
char *quo_history_lane_name (const QuoHistoryFrame *frame, guint32 lane);
gboolean quo_history_read_fallback (const QuoHistoryFrame *frame, guint32 operation,
                                    QuoEvent *ret_fallback);
char *quo_history_short_text (const QuoHistoryFrame *frame, guint32 operation,
                              gboolean has_fallback);
char *quo_history_others_name (const QuoHistoryFrame *frame);
char *quo_history_long_text (const QuoHistoryFrame *frame, guint32 operation);

/* time-axis.c */
void quo_history_find_idle (QuoHistoryAxis *axis, const QuoOperations *o, const guint32 *operations,
                            guint32 n);
double quo_history_axis_height (const QuoHistoryFrame *frame);
void quo_history_draw_axis (QuoHistoryFrame *frame);

/* violation.c */
gboolean quo_history_shows_verdicts (QuoRun *run);
void quo_history_find_verdict (QuoHistoryFrame *frame);
QuoHistoryAxis quo_history_violation_axis (const QuoHistoryFrame *frame);
GArray *quo_history_rank_violation (const QuoHistoryFrame *frame, guint n_max);

/* stretch.c */
gboolean quo_history_choose_stretch (const QuoHistoryFrame *frame, GArray *operations);

G_END_DECLS
