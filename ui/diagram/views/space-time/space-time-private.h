/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/shared/lanes/track.h"
#include "diagram/shared/lanes/explanation.h"
#include "diagram/shared/axis/axis.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/held-value.h"
#include "diagram/shared/labels.h"
#include "diagram/shared/style/origin.h"
#include "diagram/shared/axis/rows.h"
#include "diagram/shared/staging.h"
#include "diagram/shared/style/writers.h"
#include "diagram/views/space-time/cones.h"
#include "diagram/views/space-time/stamps.h"
#include "trace/text/describe.h"
#include "trace/event-names.h"
#include "trace/fault-spans.h"
#include "story/playback/merges.h"

G_BEGIN_DECLS

/* The natural width of a row, px. */
#define QUO_SPACE_ROW        34.0
/* The width of a typical message when time is to scale, px. */
#define QUO_SPACE_FLIGHT     64.0
/* Down to rows of this width every stamp has its room. */
#define QUO_SPACE_STAMP_ROW  (0.4 * QUO_SPACE_ROW)

/* More events in sight than this are drawn as their density. */
#define QUO_SPACE_EVENTS_MAX 2000
/* And more than this are not even looked at one by one. */
#define QUO_SPACE_SCAN_MAX   60000
/* The vector clocks of up to this many processes are drawn as cells. */
#define QUO_SPACE_CELLS_MAX QUO_N_PROCESS_TINTS
/* Among more, arrows do not repeat the vectors of their senders. */
#define QUO_SPACE_PROCESSES_FEW 4
/* The size of a cell, and the radius of an event that has cells, px. */
#define QUO_SPACE_CELL 20.0
#define QUO_SPACE_DISC 13.0
/* Lanes that are so far apart have room for two rows of cells between them, px. */
#define QUO_SPACE_TWO_ROWS (2 * (QUO_SPACE_DISC + QUO_SPACE_CELL) + 1.5)
/* Among more arrows, none repeats the vector of its sender. */
#define QUO_SPACE_PILLS_MAX 4
/* Two vectors or labels side by side must not look like one, px. */
#define QUO_SPACE_GAP 7.0F
/* The radius of any other event, px. */
#define QUO_SPACE_DOT 4.0
/* A wider value is wrapped, px. */
#define QUO_SPACE_CHIP 190.0
/* The height of the strip with the times, px. */
#define QUO_SPACE_HEAD 28.0
/* The height of a version vector and the chips of its values, px. */
#define QUO_SPACE_VERSION 34.0

/* The clock of a process before and after an event. */
typedef struct
{
  guint  node;
  gint64 before[QUO_SPACE_CELLS_MAX];
  gint64 after[QUO_SPACE_CELLS_MAX];
  char   scalar[40]; /* the Lamport or hybrid timestamp; may be empty */
} QuoSpaceVector;

typedef struct
{
  guint  n;
  guint *participant_at; /* by lane */
  guint *lane_of;        /* by participant; G_MAXUINT: none */
  double gutter;         /* width of the names */
} QuoSpaceLanes;

/* An event that arrows keep clear of. */
typedef struct
{
  QuoPoint at;
  double   stretch; /* px by which an oval reaches further to either side than a disc */
} QuoSpaceObstacle;

/* Events of an excerpt that share their time and their x. */
typedef struct
{
  guint32 event; /* the first */
  double  x;
} QuoSpaceColumn;

/* The interval that a picture has room for, spaced as its labels need. */
typedef struct
{
  guint32       from;    /* events */
  guint32       to;
  GArray       *columns; /* of QuoSpaceColumn */
  QuoSpaceLanes lanes;
  guint         hidden;  /* of QuoFigurePart: the view's, and vectors that are too long */
  gboolean      is_projected; /* vectors have only the entries of its lanes */
  gboolean      is_all;
  double        length;  /* that the labels ask for, with margins, px */
} QuoSpaceExcerpt;

typedef enum
{
  QUO_VERSIONS_WHOLE,
  QUO_VERSIONS_VALUES, /* without the vector and the dots */
  QUO_VERSIONS_HIDDEN
} QuoVersionForm;

/* The cached layout of a step of a lesson. */
typedef struct
{
  guint            serial;   /* with the size, its cache key; 0: it is invalid */
  double           width, height;
  QuoCards        *cards;
  QuoRelevance    *levels;   /* of what is drawn */
  QuoRelevance    *subject;  /* the step's own levels, while it is being drawn */
  QuoViewContent   content;  /* that @excerpt was made for */
  QuoSpaceExcerpt *excerpt;  /* NULL: nothing fits */
  guint32          compared; /* the event whose causal past is shaded, or QUO_NO_EVENT */
  gboolean         is_cut;   /* a part of the subject has no room */
} QuoSpaceStep;

typedef struct
{
  QuoRun        *run;
  QuoReplay     *replay;
  QuoTrace      *trace;
  QuoMetrics    *metrics;
  QuoTraceIndex *index;
  QuoFold       *fold;           /* NULL until it is asked for */
  QuoRelevance  *exchanges;      /* only sends and arrivals; NULL until it is asked for */
  QuoFold       *exchanges_fold;
  GArray        *offsets;        /* of double: see QuoRows */
  gboolean       offsets_chips;  /* they leave room for values */
  gconstpointer  offsets_of;     /* the fold that they are for */
  guint          offsets_openings;
  guint32        offsets_length;
  double         offsets_row;    /* px of a row that the stamps have room in */
  QuoSteadyLayout steady;        /* before the latest edit */
  GArray        *steady_offsets; /* @offsets, with the room that keeps that layout */
  QuoCones      *cones;
  QuoStamps     *stamps;
  QuoWriters    *writers;
  QuoSpaceLanes  lanes;
  QuoChips      *chips;
  QuoGap         gap;            /* for the values at the start of a time range */
  gboolean       is_editable;    /* in the window, with a scenario */
  gboolean       is_short;       /* see quo_run_is_short() */
  gboolean       labels_senders; /* a log describes the events that send, and not the messages */
  guint          hidden;         /* the clocks that stamps omit; of QuoFigurePart */
  GArray        *entries;        /* of guint: the only nodes that vectors as text list; or empty */
  GArray        *acted;          /* of guint: nodes, in the order of their first events */
  guint8        *has_acted;      /* by node */
  guint32        n_ordered;      /* events that were looked at for it */

  /* The stamps that were drawn, by event: they never change. */
  GHashTable    *texts_of;
  GStringChunk  *stamp_texts;

  /* These belong to one frame. Their memory is reused. */
  QuoLabeler    *labeler;
  QuoLabels     *labels;
  GArray        *points;         /* of QuoSpacePoint */
  GArray        *obstacles;      /* of QuoSpaceObstacle: the same, by lane and from left to right */
  GArray        *claimed;     /* of QuoBox: see quo_space_claim() */
  GArray        *arrows;      /* of QuoArrow */

  guint          n_cells;     /* of a vector; 0: vectors are written as text */
  QuoPlayedMerges merges;
  double         stretch;     /* of the rows that were laid out last */
  guint          n_sends;     /* of the run, up to one more than QUO_SPACE_PILLS_MAX */
  gboolean       discs_name_processes; /* otherwise they have only the numbers of events */
  GHashTable    *vectors;     /* of QuoSpaceVector, by event */
  GHashTable    *versions;    /* of GArray, by step: see versions.c */
  guint32        n_versioned; /* events that were searched for them */
  QuoCones      *card_cones;  /* of the event that the cards explain */
  gboolean       has_pair;    /* the sentence names two concurrent events */
  gboolean       is_pair_of_picture;
  guint32        pair[2];     /* in the order of the trace */
  QuoLaneExplanation *explanation; /* for its emphasis; or NULL */
  QuoVersionForm version_form;
  QuoSpaceStep   step;
} QuoSpaceTime;

/* What one participant does at one moment. */
typedef struct
{
  guint32 first; /* events; first > last: nothing */
  guint32 last;
  guint32 note;  /* the note among them that says most, or QUO_NO_EVENT */
  guint32 operation; /* the annotated invocation or return among them, or QUO_NO_EVENT */
  guint   n;
  double  x;
} QuoSpacePoint;

typedef struct
{
  QuoSpaceTime     *self;
  const QuoView    *view;
  QuoScene         *scene;
  const QuoPalette *palette;
  const QuoSpaceLanes   *lanes;
  const QuoSpaceExcerpt *excerpt;        /* NULL: the rows place the events */
  QuoRows           rows;                /* along the time axis: y is x here */
  double            spacing;             /* of lanes */
  double            first_lane;          /* where it is, content px */
  double            head;                /* height of the strip with the times */
  double            foot;                /* height of the strip with the legend */
  guint             lane_from;           /* in sight */
  guint             lane_to;
  guint32           from;                /* events in sight */
  guint32           to;
  double            right;               /* where the lifelines end, view px */
  gboolean          is_dense;
  guint             n_seen;              /* events in lanes in sight; at least */
  guint32           selected;            /* QUO_NO_EVENT: nothing to compare with */
  QuoTrack       track;
  gboolean          has_colors; /* each process has its own, and events are discs with names */
  gboolean          has_cells; /* vectors are shown, and there is room for them */
  guint             n_unstamped; /* events whose vectors found no room */
  double            now;       /* where a hidden future begins, view px; or G_MAXDOUBLE */
} QuoSpaceFrame;

/* Fills a shape with the colour of a process. A text on it has the same style and tint. */
static inline QuoPen
quo_space_process_pen (guint node)
{
  return (QuoPen) { .style = QUO_STYLE_PROCESS, .tint = quo_process_tint (node),
                    .paint = QUO_PAINT_SOFT };
}

static inline gboolean
quo_space_is_crowded (const QuoSpaceTime *self)
{
  return quo_stamps_are_own (self->stamps) &&
         quo_trace_n_nodes (self->trace) > QUO_SPACE_PROCESSES_FEW;
}

/* Whether arrows repeat the vectors of their senders. */
static inline gboolean
quo_space_has_pills (const QuoSpaceTime *self,
                     const QuoView      *view)
{
  return !quo_space_is_crowded (self)
         && (view->content.staging != NULL || self->n_sends <= QUO_SPACE_PILLS_MAX);
}

/* Returns by how many px cells and discs exceed their usual sizes. A few processes have the room. */
static inline double
quo_space_growth (const QuoSpaceFrame *frame)
{
  gboolean is_roomy = frame->self->n_cells <= 3 && frame->spacing >= 96 && frame->excerpt == NULL
                      && frame->view->viewport.height >= 400;
  gboolean has_values = frame->self->chips->breadth > 0
                        || g_hash_table_size (frame->self->versions) > 0;

  return frame->has_cells && is_roomy && !has_values ? 3 : 0;
}

static inline double
quo_space_disc (const QuoSpaceFrame *frame)
{
  return QUO_SPACE_DISC + quo_space_growth (frame);
}

/* Whether @event is a fault without a symbol, which a lesson labels because it may be its subject. */
static inline gboolean
quo_space_is_step_fault (const QuoView *view,
                         QuoTrace      *trace,
                         guint32        event)
{
  QuoEventKind kind = quo_trace_kind (trace, event);

  return view->content.staging != NULL && (kind == QUO_EVENT_SKEW || kind == QUO_EVENT_DISK_LOST)
         && !quo_trace_follows_disk_crash (trace, event);
}

/* An arrow, and an event on a lane that it may cross. Lengths are in px. */
typedef struct
{
  guint from, to, lane;  /* the lanes of the sender, the receiver and the event */
  double sent, received; /* the x of the ends of the arrow */
  double x;
  double disc;  /* half the width of the event's disc */
  double stamp; /* half the width of its vector */
} QuoSpaceCrossing;

static inline gboolean
quo_space_crosses_lane (const QuoSpaceCrossing *self)
{
  return MIN (self->from, self->to) < self->lane && self->lane < MAX (self->from, self->to);
}

/* arrows.c */
gboolean quo_space_is_in_the_way (const QuoSpaceCrossing *crossing, double air);
void quo_space_bend_arrow (const QuoSpaceFrame *frame, QuoArrow *arrow, double most);
void quo_space_route_arrow (const QuoSpaceFrame *frame, QuoArrow *arrow);
gboolean quo_space_covers_arrow (const QuoSpaceFrame *frame, QuoBox box, const QuoArrow *own);

/* cards.c */
double quo_space_cards_width  (QuoSpaceTime  *self);
double      quo_space_cards_height  (QuoSpaceTime        *self,
                                     const QuoView       *view);
gboolean quo_space_draw_cards (QuoSpaceFrame *frame, double top, guint32 second);

/* discs.c */
double quo_space_measure_discs (QuoSpaceTime *self);
char *quo_space_disc_text (QuoSpaceTime *self, guint32 event);
double quo_space_disc_width (QuoSpaceTime *self, guint32 event);
QuoPoint quo_space_radii (const QuoSpaceFrame *frame, guint32 event);

/* draw.c */
QuoLaneMap *quo_space_map_lanes (QuoSpaceTime *self, const QuoView *view, const QuoRows *rows);
double quo_space_height (QuoSpaceTime *self, const QuoView *view, const QuoSpaceExcerpt *excerpt);
guint quo_space_lanes_max (QuoSpaceTime *self, const QuoView *view);
guint quo_space_draw (QuoSpaceTime *self, const QuoView *view, const QuoRows *rows,
                     const QuoSpaceExcerpt *excerpt, QuoScene *scene);
double quo_space_draw_legend (QuoSpaceTime *self, const QuoView *view, const QuoRows *rows,
                              const QuoSpaceExcerpt *excerpt, QuoScene *scene);

/* emphasis.c */
void quo_space_update_emphasis (QuoSpaceTime *self, const QuoView *view);
gboolean quo_space_is_strong (gpointer frame, guint32 event);

/* events.c */
guint       quo_space_count         (QuoSpaceFrame *frame);
void        quo_space_find_points   (QuoSpaceFrame *frame);
gboolean    quo_space_is_annotation (QuoSpaceTime *self,
                                     QuoEventKind  kind);
void        quo_space_draw_points   (QuoSpaceFrame *frame);
void        quo_space_draw_density  (QuoSpaceFrame *frame);

/* excerpt.c */
QuoSpaceExcerpt *quo_space_excerpt_new (QuoSpaceTime *self, const QuoView *view,
                                        const QuoRows *rows, guint lanes_max, guint columns_max);
void quo_space_excerpt_free (QuoSpaceExcerpt *self);
char *quo_space_excerpt_tally (QuoSpaceTime *self, const QuoView *view, const QuoRows *rows,
                               const QuoSpaceExcerpt *excerpt);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoSpaceExcerpt, quo_space_excerpt_free)

/* frame.c */
void quo_space_place_note (QuoSpaceFrame *frame, const QuoLabel *label, guint32 event,
                           gboolean is_notable);
gboolean quo_space_has_chips (QuoSpaceTime *self, const QuoView *view, const QuoRows *rows);
QuoNotation quo_space_notation (QuoSpaceTime *self, const QuoView *view);
void     quo_space_hide (QuoSpaceTime *self, guint hidden, const QuoSpaceLanes *projection);
char    *quo_space_wrap (QuoSpaceTime *self, const char *text);
const char *quo_space_stamp_text    (QuoSpaceTime  *self,
                                     guint32        event);
double   quo_space_x    (const QuoSpaceFrame *frame,
                         guint32              event);
double quo_space_time_x (const QuoSpaceFrame *frame, QuoTime time);
gboolean quo_space_is_context (const QuoSpaceFrame *frame, guint32 first, guint32 last);

/* lanes.c */
void quo_space_draw_names (QuoSpaceFrame *frame);
void quo_space_draw_marks (QuoSpaceFrame *frame);
void quo_space_light      (gpointer       data,
                           guint64        thing,
                           QuoStyle       style);

/* legend.c */
double quo_space_foot_height (QuoSpaceTime  *self,
                              const QuoView *view);
gboolean quo_space_compares_on_axis (QuoSpaceFrame *frame);
void   quo_space_draw_foot   (QuoSpaceFrame *frame);
double quo_space_draw_key_alone (QuoSpaceFrame *frame, QuoScene *scene);

/* messages.c */
gboolean quo_space_shape_arrow (gpointer data, QuoArrow *arrow);
void quo_space_draw_messages (QuoSpaceFrame *frame);
void quo_space_label_messages (QuoSpaceFrame *frame);

/* pair.c */
void quo_space_find_pair (QuoSpaceTime *self, gboolean is_picture);
gboolean quo_space_shows_pair (QuoSpaceTime *self, const QuoView *view);
void quo_space_draw_pair (QuoSpaceFrame *frame);

/* regions.c */
void        quo_space_draw_regions  (QuoSpaceFrame       *frame);
void        quo_space_name_regions  (QuoSpaceFrame       *frame);

/* spacing.c */
void quo_space_make_rows (QuoSpaceTime *self, const QuoView *view, QuoRows *ret_rows);
double quo_space_stamp_half (QuoSpaceTime *self,
                             guint32       event);
void quo_space_place_rows (QuoSpaceTime *self,
                           const QuoView *view,
                           QuoRows       *rows);
void quo_space_draw_quiet (QuoSpaceFrame *frame);

/* step.c */
void quo_space_draw_step (QuoSpaceTime *self, const QuoView *view, QuoScene *scene);
void quo_space_invalidate_step (QuoSpaceTime *self);

/* cells.c */
QuoFont        quo_space_cell_font          (double                size,
                                             gboolean              is_strong);
double         quo_space_cell_width         (QuoSpaceTime         *self,
                                             gint64                count,
                                             double                size);
gboolean       quo_space_is_tick            (QuoSpaceTime         *self,
                                             guint32               event);
QuoSpaceVector quo_space_vector             (QuoSpaceTime         *self,
                                             guint32               event);
QuoSpaceVector quo_space_vector_plain       (const gint64         *counts);
gboolean       quo_space_vector_has_changed (const QuoSpaceVector *vector);
gboolean       quo_space_message_vector     (QuoSpaceTime         *self,
                                             guint32               send,
                                             QuoSpaceVector       *ret_vector);
double         quo_space_cells_width        (QuoSpaceTime         *self,
                                             const QuoSpaceVector *vector,
                                             double                size);
void           quo_space_draw_entries       (QuoSpaceFrame        *frame,
                                             const QuoSpaceVector *vector,
                                             double                x,
                                             double                y,
                                             double                size);
double         quo_space_draw_cells         (QuoSpaceFrame        *frame,
                                             const QuoSpaceVector *vector,
                                             double                x,
                                             double                y,
                                             double                size);

/* vectors.c */
double         quo_space_stamp_width        (QuoSpaceTime         *self,
                                             const QuoSpaceVector *vector);
gboolean       quo_space_claim              (QuoSpaceFrame        *frame,
                                             QuoBox                box,
                                             float                 gap);
void           quo_space_draw_vector        (QuoSpaceFrame        *frame,
                                             const QuoSpacePoint  *point,
                                             const QuoSpaceVector *vector,
                                             double                radius);
gboolean       quo_space_draw_pill          (QuoSpaceFrame        *frame,
                                             const QuoArrow  *arrow);
gboolean       quo_space_claim_near         (QuoSpaceFrame        *frame,
                                             QuoPoint              point,
                                             const double         *aways,
                                             guint                 n_aways,
                                             QuoBox               *box);
gboolean       quo_space_goes_above         (const QuoSpaceFrame  *frame,
                                             const QuoSpacePoint  *point,
                                             guint                 node);

/* versions.c */
gboolean       quo_space_version_restates   (QuoSpaceTime         *self,
                                             guint32               event);
void           quo_space_set_version_form   (QuoSpaceTime         *self,
                                             QuoVersionForm        form);
void           quo_space_find_versions      (QuoSpaceTime         *self);
double         quo_space_version_width      (QuoSpaceTime         *self,
                                             guint32               event);
void           quo_space_draw_version       (QuoSpaceFrame        *frame,
                                             const QuoSpacePoint  *point);

G_END_DECLS
