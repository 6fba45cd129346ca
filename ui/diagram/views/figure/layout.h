/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The geometry of a story, with time from left to right. Nothing here chooses what is drawn.
 *
 * A figure has one row of lanes, or several if it is long. The horizontal positions of a row are
 * moments: the drawn steps and the borders of the phases, in order but not to scale. Whatever stands
 * on a lane reserves a distance between two moments. Labels go between the lanes, and the row grows
 * until each has a place. Moments and lanes then move within that size to remove crossings. All lengths are in px.
 */

#include "cards/values.h"
#include "diagram/diagram.h"
#include "diagram/shared/lanes/marks.h"
#include "diagram/shared/style/writers.h"
#include "run/index.h"
#include "run/touch-ups.h"
#include "story/figure/emphasis.h"

G_BEGIN_DECLS

#define QUO_FIGURE_NONE G_MAXUINT

/* Half the height of a thin band, the height of a line of text, and that of a track of brackets. */
#define QUO_FIGURE_THIN  2.25
#define QUO_FIGURE_LINE  14.0
#define QUO_FIGURE_TRACK 16.0

/* Between the edges of a row and the ends of its lanes. */
#define QUO_FIGURE_INSET 4.0

/* The radius of the sign in which a refusal ends. */
#define QUO_FIGURE_SIGN 6.0F

/* The least room between what stands on two lanes, and that which the stale interval takes. */
#define QUO_FIGURE_LANE_ROOM  13.0
#define QUO_FIGURE_STALE_ROOM 16.0

/* The costs of a flaw that is worth moving other things for, of a line through a text or a chip, and
 * of a label without a place. */
#define QUO_FIGURE_FLAW     40.0
#define QUO_FIGURE_CROSSING 200.0
#define QUO_FIGURE_NO_PLACE 1e6

/* In a figure that can be edited, this much of each lane is free after its last mark. */
#define QUO_FIGURE_TAIL 48.0F

/* A boxed text that points at an event. */
typedef struct
{
  guint32 event;     /* QUO_NO_EVENT: it points at the start of the lane */
  guint participant; /* whose lane it points at, unless @event is a drawn message or fault */
  char *text;
  gboolean has_offset;
  QuoPoint offset; /* from the target of its label to the top left corner of its box */
  QuoMarkRef mark; /* by which a touch-up knows it */
} QuoFigureNote;

/* A story with all that its rows share. It does not depend on the size. */
typedef struct
{
  QuoStory *story;
  QuoTrace *trace;
  QuoTraceIndex *index;
  QuoPalette palette;
  QuoCards *cards;
  QuoWriters *writers;
  QuoFind *filter;      /* borrowed, or NULL */
  QuoNotation notation; /* for measuring */
  QuoFlight wrong;      /* the reply with the first wrong result; without one, its key is 0 */
  QuoTime until;        /* the end of the time range */
  guint hidden;         /* of QuoFigurePart */
  GArray *participants; /* of guint, by lane */
  char **keys;          /* those of the story */
  GArray *changes;      /* of QuoValueChange */
  GPtrArray *captions;  /* by beat; empty if they are hidden */
  GArray *reasons;      /* of QuoStoryReason */
  GArray *notes;        /* of QuoFigureNote, whose texts it owns */
  QuoEmphasis *emphasis;
  GHashTable *widths; /* caches the narrowest column of each caption */
  GArray *begun;      /* of guint32: the events at which transactions begin */
  gboolean shows_keys;
  gboolean shows_stamps;
  gboolean omits_keys; /* it has @keys, but a drawn operation updates another one */
  gboolean has_overview;
  float foot_width;  /* that of the pane in which the lanes scroll; or 0 */
  double lane_pitch; /* the least distance between the middles of two lanes, or 0 */
  gboolean is_live;  /* see quo_figure_is_live() */
  gboolean is_editable;

  const struct QuoWhatIf *what_if; /* borrowed; drawn above the rows of a picture; or NULL */

  QuoTouchUps *touch_ups;
  const QuoStaleInterval *stale; /* or NULL */
  GArray *headings;              /* of QuoMarkRef, by beat */
  GArray *hidden_lanes;          /* of guint: participants */
  GArray *hidden_events;         /* of guint32: those that went with them */
  char *hidden_text;             /* for the footer, or NULL */
  GArray *all_changes;           /* like @changes, from the start of the run; NULL until needed */
} QuoFigureContent;

/* How tightly the texts of a row are set. */
typedef struct
{
  QuoFont font;  /* of the captions */
  guint n_lines; /* of a caption */
  double wrap;   /* a wider text takes several lines */
  gboolean
    has_short_bars; /* a wide label stands beside the bar of its operation, and a term below its role */
  gboolean omits_tail; /* the axis is given, so an editable row cannot reserve room after its end */
} QuoFigureForm;

typedef struct
{
  guint32 event; /* the first of its simultaneous steps, or the first event after a border */
  gboolean is_border;
  double gap;  /* the least distance from the moment before */
  double give; /* the share of spare room that this gap takes */
  double x;
} QuoFigureMoment;

/* The least distance between two moments. */
typedef struct
{
  guint from, to;
  double distance;
} QuoFigurePair;

typedef struct
{
  const char *name;
  const char *note; /* below the name, or NULL */
  double reach;     /* from its middle to the edge of the highest thing on it */
  double extra;     /* room for labels below it */
  double y;
  guint moment; /* its latest tags stand here, and end @taken px later */
  double taken;
} QuoFigureLane;

typedef struct
{
  QuoFlight flight;
  QuoMessageMark mark;
  guint from, to;   /* lanes */
  guint start, end; /* moments */
  guint label;      /* or QUO_FIGURE_NONE */
  gboolean is_context;
  gboolean is_lost;
  gboolean is_open; /* it ends after the row */
  QuoBox box;       /* around its line */
} QuoFigureArrow;

/* A role, an outage, an operation, or the line of a partition below @lane. */
typedef struct
{
  QuoBandMark mark;
  guint lane;
  guint start, end;
  double offset;        /* of its beginning from @start */
  const char *texts[2]; /* of a bar: on one line, and wrapped; or NULL */
  QuoPoint sizes[2];    /* its least length and its thickness with each of @texts */
  QuoPoint text_sizes[2];
  QuoBox box;
  QuoBox text_box;
  double cost; /* of the arrows that cross its text */
} QuoFigureBand;

/* A word, values or else a symbol on a lane. */
typedef struct
{
  guint lane, moment;
  QuoBox box; /* from that point */
  const char *word;
  guint first_value, n_values;
  QuoSymbol symbol;
  QuoInk ink;
  const char *key;    /* of its values, or NULL */
  gboolean reappears; /* it shows the value that a "…" chip has stood for */
} QuoFigureTag;

/* A named period below the lanes. */
typedef struct
{
  guint start, end;
  const char *text;
  guint64 id;
  QuoBox box; /* of the text; its y counts from the first track */
  gboolean is_strong;
} QuoFigureBracket;

typedef enum
{
  QUO_ANCHOR_LANE,   /* a moment of a lane */
  QUO_ANCHOR_ARROWS, /* those that name the label */
  QUO_ANCHOR_GAP,    /* the line of a partition below a lane */
  QUO_ANCHOR_STALE,  /* the stale interval below a lane, which it interrupts */
  QUO_N_ANCHORS
} QuoAnchorKind;

typedef struct
{
  QuoAnchorKind anchor;
  guint lane;
  guint moment, last; /* of what it names */
  const char *head;
  const char *detail;          /* below @head, or NULL */
  const char *line;            /* both on one line, or NULL */
  const char *whole;           /* what its message says, even if @detail is left out */
  guint first_value, n_values; /* above @head */
  QuoInk ink;
  QuoFont font;
  gboolean has_dot;
  const QuoFigureNote *note; /* whose text @head is, or NULL */
  guint arrow;       /* with QUO_ANCHOR_ARROWS: the first of them, or that at which a note points */
  QuoPoint sizes[2]; /* of @line, and of the stacked form */

  guint n_failures; /* how often it has had no place */
  gboolean is_placed;
  gboolean is_stacked;
  double cost;         /* of its place */
  gboolean has_leader; /* a line to @target */
  QuoPoint target;
  QuoBox box;
} QuoFigureLabel;

typedef struct
{
  guint beat;
  guint start, end;
} QuoFigurePhase;

typedef struct
{
  QuoFigureContent *figure;
  QuoFigureForm form;
  guint32 first, end; /* events */
  GStringChunk *texts;
  GArray *lanes, *moments, *pairs, *phases;
  GArray *arrows, *bands, *tags, *brackets, *labels;
  GArray *values;  /* of QuoValueMark */
  QuoBox area;     /* of the lanes: right of the names, between the captions and the brackets */
  double tracks;   /* the height of the brackets */
  double headroom; /* for labels above the first lane */
  QuoPoint size;
  guint64 n_tests; /* comparisons of two shapes so far; it limits searches, whatever the machine */
  guint n_past;    /* the moments up to the playhead; 0 if nothing is drawn as future */
  gboolean omits_future; /* the later moments are absent, and not pale */
  guint32 n_revealed;    /* the events that a slide shows; 0 if all are shown */
  QuoScene *frozen_axis; /* borrowed; NULL unless the row is pinned for a drag */
} QuoFigureRow;

#define QUO_FIGURE_ARROW(self, i)   (&g_array_index ((self)->arrows, QuoFigureArrow, (i)))
#define QUO_FIGURE_BAND(self, i)    (&g_array_index ((self)->bands, QuoFigureBand, (i)))
#define QUO_FIGURE_BRACKET(self, i) (&g_array_index ((self)->brackets, QuoFigureBracket, (i)))
#define QUO_FIGURE_CHANGE(self, i)  (&g_array_index ((self)->changes, QuoValueChange, (i)))
#define QUO_FIGURE_LABEL(self, i)   (&g_array_index ((self)->labels, QuoFigureLabel, (i)))
#define QUO_FIGURE_LANE(self, i)    (&g_array_index ((self)->lanes, QuoFigureLane, (i)))
#define QUO_FIGURE_MOMENT(self, i)  (&g_array_index ((self)->moments, QuoFigureMoment, (i)))
#define QUO_FIGURE_PHASE(self, i)   (&g_array_index ((self)->phases, QuoFigurePhase, (i)))
#define QUO_FIGURE_TAG(self, i)     (&g_array_index ((self)->tags, QuoFigureTag, (i)))
#define QUO_FIGURE_VALUE(self, i)   (&g_array_index ((self)->values, QuoValueMark, (i)))
#define QUO_FIGURE_WHO(self, lane)  (g_array_index ((self)->figure->participants, guint, (lane)))
#define QUO_FIGURE_LAST(self)       ((self)->moments->len - 1)
#define QUO_FIGURE_X(self, i)       (QUO_FIGURE_MOMENT (self, i)->x)
#define QUO_FIGURE_Y(self, lane)    (QUO_FIGURE_LANE (self, lane)->y)

static inline QuoBox
quo_figure_grow (QuoBox box, float x, float y)
{
  return (QuoBox){ box.x - x, box.y - y, box.width + 2 * x, box.height + 2 * y };
}

/* Whether @band shows the state of its node, as opposed to an operation or a partition. */
static inline gboolean
quo_figure_is_state (const QuoFigureBand *band)
{
  return band->mark.kind != QUO_LANE_CUT && band->mark.kind < QUO_LANE_COMPLETED;
}

static inline gboolean
quo_figure_is_past (const QuoFigureRow *self, guint moment)
{
  return self->n_past == 0 || moment < self->n_past;
}

/* Whether playback hides a mark that tells how a period ends at @moment. */
static inline gboolean
quo_figure_withholds_end (const QuoFigureRow *self, guint moment)
{
  return self->omits_future && !quo_figure_is_past (self, MIN (moment, QUO_FIGURE_LAST (self) - 1));
}

/* figure.c */
QuoFigureContent *quo_figure_new_with (QuoTouchUps *touch_ups,
                                       GArray *kept,
                                       const GArray *periods,
                                       QuoMetrics *metrics,
                                       const QuoView *view);
void quo_figure_free (QuoFigureContent *self);
guint quo_figure_lane (const QuoFigureContent *self, guint participant);
guint64 quo_figure_id (const QuoFigureContent *self, guint32 event);
char *quo_figure_describe (const QuoFigureContent *self, guint32 index);
QuoStyle quo_figure_wrong_style (const QuoFigureContent *self);
gboolean quo_figure_is_strong (const QuoFigureContent *self, guint32 event);

/* row.c */
QuoFigureRow *
quo_figure_row_new (QuoFigureContent *figure, guint32 first, guint32 end, QuoFigureForm form);
void quo_figure_row_free (QuoFigureRow *self);

/* room.c */
const char *quo_figure_keep (QuoFigureRow *self, char *text);
const char *quo_figure_wrap (QuoFigureRow *self, QuoFont font, const char *text, double width);
QuoPoint quo_figure_text_size (const QuoFigureRow *self, QuoFont font, const char *text);
guint quo_figure_moment (const QuoFigureRow *self, guint32 event);
QuoTime quo_figure_idle_time (const QuoFigureRow *self, guint before, guint moment);
void quo_figure_require (QuoFigureRow *self, guint from, guint to, double distance);
double quo_figure_reserve (QuoFigureRow *self, guint lane, guint moment, QuoBox box);
void quo_figure_add_label (QuoFigureRow *self, QuoFigureLabel label);

/* values.c, bands.c, faults.c and items.c */
gboolean quo_figure_draws_change (const QuoFigureContent *figure, const QuoValueChange *change);
void quo_figure_add_lane (QuoFigureRow *self, guint lane);
void quo_figure_add_faults (QuoFigureRow *self);
void quo_figure_add_items (QuoFigureRow *self);

/* arrow-labels.c and notes.c */
void quo_figure_label_arrow (QuoFigureRow *self, QuoFigureArrow *arrow);
void quo_figure_add_notes (QuoFigureRow *self);

/* phases.c */
double quo_figure_caption_width (const QuoFigureRow *self, guint beat, guint n_lines);
guint quo_figure_count_caption_lines (const QuoFigureRow *self);
double quo_figure_captions_height (const QuoFigureRow *self);
QuoBox quo_figure_heading_box (const QuoFigureRow *self, const QuoFigurePhase *phase);
void quo_figure_draw_phases (const QuoFigureRow *self, QuoScene *scene);
void quo_figure_draw_plate (const QuoFigureRow *self, QuoScene *scene, QuoBox box);

/* spacing.c */
void quo_figure_measure (QuoFigureRow *self);
QuoPoint quo_figure_least_size (QuoFigureRow *self);
void quo_figure_space (QuoFigureRow *self, QuoPoint room);
double quo_figure_place_brackets (QuoFigureRow *self);
void quo_figure_find_bounds (QuoFigureRow *self, double *earliest, double *latest);
void quo_figure_move_moment (QuoFigureRow *self, guint moment, double x);
gboolean quo_figure_move_lane (QuoFigureRow *self, guint lane, double distance);

/* geometry.c */
void quo_figure_locate (QuoFigureRow *self);
QuoBox quo_figure_tag_box (const QuoFigureRow *self, const QuoFigureTag *tag);
QuoBox quo_figure_band_box (const QuoFigureRow *self, const QuoFigureBand *band);
QuoBox quo_figure_stale_box (const QuoFigureRow *self, const QuoFigureLabel *label);
double quo_figure_reach (const QuoFigureRow *self, guint lane, guint moment);
double quo_figure_gap_y (const QuoFigureRow *self, guint lane);

/* crossings.c */
double quo_figure_depth (QuoPoint from, QuoPoint to, const QuoBox *box);
double quo_figure_crossing_cost (const QuoFigureRow *self, QuoBox box);
double quo_figure_crowding_cost (const QuoFigureRow *self, guint moment, QuoPoint point);
void quo_figure_slide_text (const QuoFigureRow *self, QuoFigureBand *band);

/* placing.c */
double quo_figure_place_labels (QuoFigureRow *self, double limit);
double quo_figure_place_alone (QuoFigureRow *self, guint label, double limit);
void quo_figure_move_notes (QuoFigureRow *self);

/* untangle.c and arrange.c */
void quo_figure_untangle (QuoFigureRow *self, double effort);
void quo_figure_arrange (QuoFigureRow *self, QuoPoint room, double effort);

/* layout.c */
GArray *quo_figure_divide (QuoFigureContent *figure, double width);
QuoFigureRow *
quo_figure_choose_form (QuoFigureContent *figure, guint32 first, guint32 end, QuoPoint room);
void quo_figure_finish_row (QuoFigureRow *self);
QuoFigureRow *
quo_figure_fit_row (QuoFigureContent *figure, guint32 first, guint32 end, QuoPoint room);
GPtrArray *quo_figure_fit_rows (QuoFigureContent *figure, QuoPoint room);

/* draw.c */
char *quo_figure_make_pending (const QuoFigureContent *figure, QuoFigureBand *band);
void quo_figure_draw_names (const QuoFigureRow *self, QuoScene *scene);
QuoScene *quo_figure_draw (QuoFigureRow *const *rows, guint n);

/* margins.c */
double quo_figure_axis_height (const QuoFigureContent *self);
gboolean quo_figure_has_break (const QuoFigureRow *self, guint before, guint moment);
void quo_figure_draw_axis (const QuoFigureRow *self, const QuoNotation *notation);
guint quo_figure_legend_keys (const QuoFigureRow *self);
double
quo_figure_draw_foot (const QuoFigureContent *self, QuoScene *scene, guint keys, QuoPoint above);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoFigureContent, quo_figure_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoFigureRow, quo_figure_row_free)

G_END_DECLS
