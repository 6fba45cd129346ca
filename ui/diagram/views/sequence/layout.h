/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A sequence diagram has one row for each thing that it draws, in the order of the trace.
 *
 * row-items.c lists the rows, bends.c places the lines that pass them, row-content.c arranges the
 * labels and chips within each one, and row-positions.c stacks them. A row is as high as its
 * content, so no label needs a search.
 */

#include "diagram/shared/lanes/track.h"

G_BEGIN_DECLS

#define QUO_NO_ROW G_MAXUINT32

typedef enum
{
  QUO_ROW_LEAD,      /* row 0: the values and roles with which the lifelines begin */
  QUO_ROW_STEP,      /* an event on a lifeline, with its immediate effects */
  QUO_ROW_MESSAGE,   /* the same for an arrival or a loss, with its arrow */
  QUO_ROW_PENDING,   /* a message that is in flight at the end */
  QUO_ROW_DEPARTURE, /* the start of the bent arrows of one step */
  QUO_ROW_SKIPPED,   /* a "…" on each lifeline whose values change unseen */
  QUO_ROW_STOP,
  QUO_ROW_STATEMENT, /* of a Mermaid diagram */
  QUO_ROW_ARRIVAL    /* the end of a statement's bent arrow */
} QuoRowKind;

/* What a QuoRow draws. */
typedef struct
{
  guint32 end;       /* the event after its last */
  guint32 index;     /* of its send, its stop or its statement */
  guint32 departure; /* the row in which its arrow starts; QUO_NO_ROW unless that is bent */
  guint from, to;    /* the columns of its arrow */
  float turn;        /* from a lifeline to the vertical part of its arrow, px */
  guint8 kind;       /* QuoRowKind */
  guint8 n_labels;   /* the most that its lifeline can have */
  guint8 is_answer;  /* a delivered response */
} QuoRowItem;

typedef struct
{
  guint32 row, departure;
} QuoBentArrow;

/* A part of a row that no bent arrow passes, content px. */
typedef struct
{
  double left, right;
} QuoRowGap;

typedef struct
{
  QuoRowGap limits;
  double x;      /* where the text would best be */
  double reach;  /* how far from there its gap may begin */
  double wanted; /* the width of the text */
} QuoRowGapRequest;

static inline double
quo_row_gap_width (QuoRowGap gap)
{
  return gap.right - gap.left;
}

/* Boxes in a row are in content px, with y from the row's line. */
typedef struct
{
  QuoLabel label;
  QuoBox box;
  guint32 n_events; /* that must have happened before it is shown */
  gboolean is_of_arrow;
} QuoRowLabel;

typedef struct
{
  QuoLaneChip chip;
  QuoBox box;
} QuoRowChip;

typedef struct
{
  GArray *labels; /* of QuoRowLabel */
  GArray *chips;  /* of QuoRowChip, or NULL */
} QuoRowContent;

/* Stops at one place stand in this order. */
typedef enum
{
  QUO_STOP_COUNT,   /* of routine messages */
  QUO_STOP_REASON,  /* a note that says why */
  QUO_STOP_PROBLEM, /* a callout */
  QUO_STOP_STORY,   /* a step of the narration */
  QUO_STOP_STALE,   /* the label of the stale interval */
  QUO_STOP_HEADING,
  QUO_STOP_LINE /* an action of the script, or a change of the network */
} QuoStopKind;

/* Something that stands between the events. */
typedef struct
{
  QuoStopKind kind;
  guint32 event; /* it stands above this one, or below its step if it @follows it */
  gboolean follows;
  QuoTime at;
  guint64 id;
  guint nth; /* the fold's row of a count, or a step of the narration */
  QuoStyle style;
  const char *title; /* of a problem */
  const char *text;  /* unbroken */
  char **lines;
  guint n_lines;
  guint n_title_lines; /* how many of the lines are the title */
  gboolean is_in_margin;
  guint32 row;         /* 0 unless there is a list of rows */
  double above, below; /* the extent of its row */
  double left;         /* of a note in its row, content px */
  double y;            /* of its line, content px */
  double top;          /* of its box in the margin, likewise */
} QuoStop;

/* The cache key of the rows and their contents. */
typedef struct
{
  double width; /* < 0: the cache is invalid */
  double margin, spacing, font_size, scale;
  QuoViewContent content; /* owns its problems and its focus */
  guint32 first, end;     /* the events that may have rows */
  guint openings;         /* see quo_fold_n_openings() */
  guint order;            /* a hash of the columns */
  gboolean is_slanted, is_sketch;
  gboolean has_labels, has_chips, has_story, has_headings;
} QuoLayoutKey;

/* The cache key of their positions. */
typedef struct
{
  double zoom; /* 0: the cache is invalid */
  double height, stretch, thaw;
  gboolean is_roomy;
  const QuoLaneMap *frozen;
  QuoTime dragged_to;
} QuoPositionKey;

/* An arrow with its corners, view px. Its mark points to them, so it cannot be copied. */
typedef struct
{
  QuoArrow arrow;
  QuoPoint points[10];
  guint n_points;
} QuoRowArrow;

static inline gboolean
quo_row_has_arrow (const QuoRowItem *item)
{
  return item->kind == QUO_ROW_MESSAGE || item->kind == QUO_ROW_PENDING;
}

/* Returns 1 if the arrow leaves to the right, or else -1. A loop of the last column turns left. */
static inline int
quo_row_direction (const QuoRowItem *item, guint n_columns)
{
  if (item->from == item->to)
    return item->from > 0 && item->from + 1 == n_columns ? -1 : 1;
  return item->to > item->from ? 1 : -1;
}

G_END_DECLS
