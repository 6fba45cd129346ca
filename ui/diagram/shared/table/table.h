/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The table of replicated logs or of stores, which the logs view and the ring draw. */

#include "cards/values.h"
#include "diagram/classes-private.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/signs.h"
#include "diagram/shared/style/writers.h"
#include "diagram/shared/enlarge.h"
#include "trace/replay.h"

G_BEGIN_DECLS

/* At most this many nodes are shown. */
#define QUO_LOGS_NODES_MAX 1000
/* The opacity of an entry that is not known to be committed. */
#define QUO_LOGS_PALE 0.26F
/* A lower cell has room for only one line of text, px. */
#define QUO_LOGS_TWO_LINES 33.0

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

/* One of the different entries of a run. */
typedef struct
{
  gint64 key;
  gint64 columns[QUO_MAX_COLUMNS];
} QuoLogSample;

/* A log entry was replaced by another. */
typedef struct
{
  guint32 event;
  gint64  key;
  gint64  epoch; /* of the old entry */
} QuoOverwrite;

typedef struct
{
  QuoRun        *run;
  QuoReplay     *replay;
  QuoTrace      *trace;
  QuoMetrics    *metrics;
  QuoPalette     palette;
  QuoCards      *cards;
  QuoWriters    *writers;
  QuoLogsSchema  schema;
  gboolean       is_log;
  gboolean       has_votes;
  guint          n_nodes;
  QuoLogWrites  *writes;
  guint          n_measured; /* samples */
  double         text_width; /* of the widest command, value or key, px */
  gboolean       has_versions;
  double         name_width;
  char          *warning;    /* the first about an editable initial state, or NULL */
} QuoLogs;

/* The table has a row for each node, and a column for each place: a log index or a key. A picture
 * may wrap it into tiles. Sizes are in px. */
typedef struct
{
  guint    first_place; /* the places and nodes that are drawn */
  guint    n_places;
  guint    n_nodes;
  guint    n_earlier;   /* places that a picture has no room for */
  guint    n_later;
  guint    tile_places;
  guint    tile_nodes;
  double   tile_width;
  double   tile_height;
  double   width;       /* of all tiles */
  double   height;
  double   gutter;      /* for the names */
  double   head;        /* for the indexes or keys */
  double   notes;       /* after the cells */
  double   legend;
  double   warning;     /* the height of QuoLogs.warning, if it is shown */
  double   column;      /* distances between cells */
  double   row;
  double   cell;        /* the height of one */
  double   scale;       /* of the texts in cells */
  gboolean has_texts;   /* cells show commands or values */
  double term_width;    /* before a command on the same line, px; 0: they have a line each */
} QuoLogsLayout;

/* What the replicas have in one place. */
typedef struct
{
  const gint64 *usual;       /* the committed or most frequent value; or NULL */
  gboolean      is_held;     /* by any replica */
  gboolean      is_equal;    /* no replica differs */
  gboolean      is_conflict; /* two entries are committed at the same place */
} QuoLogsPlace;

/* One tile, or the part of the table that a pane shows. */
typedef struct
{
  QuoLogs             *self;
  const QuoView       *view;
  QuoScene            *scene;
  const QuoLogsLayout *layout;
  QuoBox               body;                    /* of the cells and notes, view px */
  double               x, y;                    /* of place 0 and node 0, view px */
  guint                first_node, last_node;   /* the ends are exclusive */
  guint                first_place, last_place;
  gboolean             has_notes;
  gboolean             is_beside_ring;          /* where only its disc stands for a node */
  QuoLogsPlace        *places;                  /* from first_place on */
} QuoLogsFrame;

static inline const QuoTable *
quo_logs_table (const QuoLogs *self,
                guint          node)
{
  return quo_replay_table (self->replay, node, (guint) self->schema.field);
}

static inline double
quo_logs_row_y (const QuoLogsFrame *frame,
                guint               node)
{
  return frame->y + (node + 0.5) * frame->layout->row;
}

/* cells.c */
void quo_logs_draw_cells (QuoLogsFrame *frame,
                          guint         node);
void quo_logs_draw_arrivals (QuoLogsFrame *frame,
                             guint         node);

/* entries.c */
gboolean quo_logs_is_same      (const QuoLogs *self,
                                const gint64  *one,
                                const gint64  *other);
gboolean quo_logs_is_committed (const QuoLogs *self,
                                guint          node,
                                gint64         key);
guint    quo_logs_row_end      (const QuoLogs *self,
                                guint          node);
QuoLogsPlace quo_logs_judge_place (const QuoLogs *self, guint place);
void     quo_logs_compare      (QuoLogsFrame  *frame);
char    *quo_logs_key_text     (const QuoLogs *self,
                                gint64         key);
char    *quo_logs_value_text   (const QuoLogs *self,
                                const gint64  *columns);
char    *quo_logs_fit_command  (QuoMetrics    *metrics,
                                double         size,
                                const char    *command,
                                double         room);
char    *quo_logs_term_text    (const QuoLogs *self,
                                const gint64  *columns);
char    *quo_logs_version_text (const QuoLogs *self,
                                const gint64  *columns);
void     quo_logs_describe     (const QuoLogs *self,
                                gint64         key,
                                const gint64  *columns,
                                GString       *out);
void     quo_logs_measure      (QuoLogs       *self);

/* schema.c */
gboolean quo_logs_find_schema (QuoLogsSchema        *schema,
                               const QuoDeclaration *declaration,
                               gboolean              wants_store);

/* table.c */
QuoLogs *quo_log_table_new (QuoRun *run, QuoMetrics *metrics, gboolean wants_store);
void quo_log_table_free (QuoLogs *self);
void quo_log_table_extend (QuoLogs *self);
const QuoOverwrite *quo_logs_overwrites (const QuoLogs *self, const QuoView *view, guint node,
                                         guint *ret_n);

/* writes.c */
QuoLogWrites *quo_log_writes_new        (QuoTrace            *trace,
                                         const QuoLogsSchema *schema,
                                         guint                n_nodes);
void          quo_log_writes_free       (QuoLogWrites        *self);
void          quo_log_writes_read       (QuoLogWrites        *self);
guint         quo_log_writes_n_places   (QuoLogWrites        *self);
guint         quo_log_writes_n_keys     (QuoLogWrites        *self,
                                         guint32              n_events);
gint64        quo_log_writes_key        (QuoLogWrites        *self,
                                         guint                place);
guint32       quo_log_writes_event      (QuoLogWrites        *self,
                                         guint                node,
                                         guint                place,
                                         guint32              n_events);
const GArray *quo_log_writes_samples    (QuoLogWrites        *self);
const GArray *quo_log_writes_overwrites (QuoLogWrites        *self,
                                         guint                node);

G_END_DECLS
