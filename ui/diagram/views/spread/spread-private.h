/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

#include "contract/meaning.h"
#include "diagram/classes-private.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/held-value.h"
#include "diagram/shared/lanes/marks.h"
#include "diagram/shared/room.h"
#include "diagram/shared/rounds.h"
#include "diagram/shared/updates/census.h"
#include "run/index.h"

G_BEGIN_DECLS

extern const QuoDiagramClass quo_spread_diagram;

/* Up to this many nodes show their values. */
#define QUO_SPREAD_VALUES_MAX 8
/* Up to this many nodes get room for their names. */
#define QUO_SPREAD_NAMES_MAX 24
/* More rounds than this share columns. */
#define QUO_SPREAD_COLUMNS_MAX 120
/* A pane places whole columns of the tree as long as they have no more nodes than this. */
#define QUO_SPREAD_PLACES_MAX 320
#define QUO_SPREAD_KINDS      256

#define QUO_SPREAD_CUT_PEN QUO_PEN (.style = QUO_STYLE_LINK_CUT)

/* Where a contact stands in the tree. A column has a slot for each generation in it. */
typedef struct
{
  guint slot;
  int row;
} QuoSpreadPlace;

typedef struct
{
  QuoRun *run;
  QuoReplay *replay;
  QuoTrace *trace;
  QuoMetrics *metrics;
  QuoTraceIndex *index;
  QuoRounds *rounds;
  QuoWriters *writers;
  QuoRoom room;
  guint n_nodes;
  gsize prefix;  /* bytes that all names have in common before a number */
  double widest; /* of the names without them, px */

  QuoCensus *roles; /* NULL: no role is that of spreading this update */
  guint spreading;  /* that role */

  /* The deliveries of the update from informed nodes, by kind of message. */
  GArray *deliveries[QUO_SPREAD_KINDS]; /* of guint32, or NULL */
  gboolean has_informed[QUO_SPREAD_KINDS];
  guint32 n_scanned; /* events */

  guint step;            /* rounds in a column */
  guint n_columns;       /* of the charts, which go on after the last first contact */
  double *theory;        /* by round, or NULL */
  guint theory_rounds;   /* its last round */
  const char *no_theory; /* the reason */

  QuoRun *previous_run; /* before the latest edit, or NULL */
  QuoRounds *previous;  /* of the same update in that run, or NULL */

  GArray *places; /* of QuoSpreadPlace, for the first contacts */
  guint rows_max; /* that the tree has room for */
  guint n_rows;
  guint n_tree_columns;
  guint first_slot[QUO_SPREAD_COLUMNS_MAX + 2];
  double *graph; /* the nodes' x, then their y, from 0 to 1; NULL if all nodes are linked */
} QuoSpread;

/* A chart has at most so many columns. */
#define QUO_SPREAD_POINTS_MAX (2 * QUO_SPREAD_COLUMNS_MAX)

typedef struct
{
  QuoSpread *self;
  const QuoView *view;
  QuoScene *scene;
  QuoTime time;         /* shown */
  guint n_contacts;     /* until then */
  QuoHolderChange last; /* likewise */
  QuoHeldValue held;
} QuoSpreadFrame;

static inline guint
quo_spread_column (const QuoSpread *self, guint round)
{
  return (round + self->step - 1) / self->step;
}

/* Returns the last moment of a column. */
static inline QuoTime
quo_spread_column_end (const QuoSpread *self, guint column)
{
  return quo_rounds_end (self->rounds, column * self->step);
}

/* branches.c */
void quo_spread_place_tree (QuoSpread *self);

/* charts.c */
guint quo_spread_n_messages (const QuoSpread *self, QuoTime time);
guint quo_spread_n_spreading (const QuoSpread *self, QuoTime time);
QuoPen quo_spread_fill (const QuoSpread *self, guint round, const char *title);
char *quo_spread_messages_text (const QuoSpreadFrame *frame);
void quo_spread_draw_curve (QuoSpreadFrame *frame, QuoBox card);
void quo_spread_draw_messages (QuoSpreadFrame *frame, QuoBox card);

/* faults.c */
typedef double (*QuoSpreadScale) (gconstpointer data, QuoTime time); /* returns x, px */

void quo_spread_draw_partitions (const QuoSpreadFrame *frame,
                                 QuoBox area,
                                 QuoSpreadScale scale,
                                 gconstpointer data);
const char *quo_spread_partitions_name (const QuoSpreadFrame *frame);
double quo_spread_list_faults (const QuoSpreadFrame *frame, QuoBox card);

/* field.c */
void quo_spread_draw_field (gpointer data, const QuoView *view, QuoScene *scene);

/* tree.c */
void quo_spread_draw_tree (QuoSpreadFrame *frame, QuoBox card);
void quo_spread_draw_unreached (QuoSpreadFrame *frame, QuoBox card);
void quo_spread_draw_result (QuoSpreadFrame *frame, QuoBox card);

G_END_DECLS
