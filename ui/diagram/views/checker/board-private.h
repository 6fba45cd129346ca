/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/shared/chip.h"
#include "diagram/shared/style/writers.h"
#include "diagram/views/checker/board.h"

G_BEGIN_DECLS

#define QUO_BOARD_PARTS_MAX 4

/* An invocation or a response. */
typedef struct
{
  guint32 rank;
  guint32 operation;
  gboolean is_end;
  QuoTime time;
  guint n_points; /* the most that can lie between this knot and the next */
  double x;
} QuoBoardKnot;

typedef struct
{
  guint lane;
  guint band;
  guint32 next; /* the lane's next operation, or QUO_NO_OPERATION */
  char *verb;
  char *values[2];
  QuoChip parts[QUO_BOARD_PARTS_MAX]; /* of the label, the verb first; their size is not set */
  guint n_parts;
  QuoBox box;
  double low; /* the range of its point */
  double high;
  gboolean has_rail; /* its point runs below the lane's bars */
} QuoBoardBar;

struct _QuoBoard
{
  QuoRun *run;
  QuoHistory *history;
  const QuoOperations *o;
  QuoOperations *in_columns; /* (nullable): @o, for an exercise without real time */
  QuoMetrics *metrics;
  QuoWriters *writers;
  QuoPuzzle *puzzle;
  gboolean is_real_time;

  guint32 lanes[QUO_PUZZLE_CLIENTS_MAX]; /* processes */
  guint n_lanes;
  QuoValue keys[QUO_PUZZLE_KEYS_MAX];
  guint n_keys;
  QuoBoardBar bars[QUO_PUZZLE_OPERATIONS_MAX];
  QuoBoardKnot knots[2 * QUO_PUZZLE_OPERATIONS_MAX];
  guint n_knots;

  /* The layout, px. */
  double width;
  double height;
  double left;
  double right;
  double top;
  double size; /* of the names and the bands' values */
  double label_size;
  gboolean is_stacked; /* a verb is above its values */
  double lane_height;
  double bar_height;
  double note_height; /* above each band */
  double band_height;
  double radius;
  double apart; /* the least distance between two points */
  double scale; /* px per ns; 0: time is not to scale */

  /* The order decides; the points always run from left to right in it. */
  QuoOperationOrder order;
  double x[QUO_PUZZLE_OPERATIONS_MAX];
  double rest[QUO_PUZZLE_OPERATIONS_MAX]; /* before the current drag */
  guint32 selected;
  QuoBoardState state;
};

/* layout.c */
void quo_board_read (QuoBoard *self);
void quo_board_lay_out (QuoBoard *self);
double quo_board_parts_width (QuoBoard *self, const QuoBoardBar *bar, guint from, guint to);
double quo_board_band_y (QuoBoard *self, guint band);

/* words.c */
char *quo_board_value_text (QuoBoard *self, QuoValue value);
char *quo_board_name (QuoBoard *self, guint32 operation);
char *quo_board_mistake (QuoBoard *self, guint32 operation, QuoValue found);
char *quo_board_tell_wrong (QuoBoard *self, guint32 operation, QuoValue found);
char *quo_board_tell_place (QuoBoard *self, guint32 operation, int direction);

G_END_DECLS
