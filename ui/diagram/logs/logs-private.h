/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of the logs view: see logs.c. */

#include "diagram/classes-private.h"
#include "diagram/shared/palette.h"
#include "sim/replay.h"

G_BEGIN_DECLS

/* At most this many nodes are shown. */
#define QUO_LOGS_NODES_MAX 1000

typedef struct _QuoLogWrites QuoLogWrites;

/* What the declaration says of the rows; -1: there is no such column. */
typedef struct
{
  int   field;   /* the log or the store that is shown */
  int   commit;  /* field: the last entry that is committed */
  int   match;   /* field: the last entry that others are known to have */
  int   epoch;   /* column: when an entry was made; picks its colour */
  int   key;     /* column of an entry: what it writes to */
  int   value;   /* column */
  guint n_order; /* columns of a store that tell versions apart */
  int   order[QUO_MAX_COLUMNS];
  guint n_columns;
} QuoLogsSchema;

typedef struct
{
  QuoRun        *run;
  QuoReplay     *replay;
  QuoTrace      *trace;
  QuoMetrics    *metrics;
  QuoPalette     palette;
  QuoLogsSchema  schema;
  gboolean       is_log;
  guint          n_nodes;
  QuoLogWrites  *writes;
} QuoLogs;

/* What the replicas have in one row. */
typedef struct
{
  const gint64 *usual;       /* the committed or most frequent value; or NULL */
  gboolean      is_equal;    /* all replicas that have a value agree */
  gboolean      is_conflict; /* two entries are committed at the same place */
} QuoLogsRow;

typedef struct
{
  QuoLogs       *self;
  const QuoView *view;
  QuoScene      *scene;
  QuoReplay     *replay;
  QuoTime        time;
  double         gutter, head, bottom;  /* view px */
  double         column, row;           /* their sizes */
  double         size;                  /* of texts; 0: their own */
  guint          first_node, last_node; /* in sight; the ends are exclusive */
  guint          first_row, last_row;
  QuoLogsRow    *rows;                  /* from first_row on */
} QuoLogsFrame;

/* cells.c */
void quo_logs_compare    (QuoLogsFrame *frame);
void quo_logs_draw_cells (QuoLogsFrame *frame,
                          guint         node);

/* schema.c */
gboolean quo_logs_find_schema (QuoLogsSchema        *schema,
                               const QuoDeclaration *declaration,
                               gboolean              wants_store);

/* writes.c */
QuoLogWrites *quo_log_writes_new    (QuoTrace     *trace,
                                     guint         field,
                                     guint         n_nodes);
void          quo_log_writes_free   (QuoLogWrites *self);
void          quo_log_writes_read   (QuoLogWrites *self);
guint         quo_log_writes_n_rows (QuoLogWrites *self);
gint64        quo_log_writes_key    (QuoLogWrites *self,
                                     guint         row);
guint32       quo_log_writes_event  (QuoLogWrites *self,
                                     guint         node,
                                     guint         row,
                                     guint32       n_events);

G_END_DECLS
