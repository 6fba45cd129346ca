/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "monitor/contents-private.h"
#include "monitor/logs-private.h"
#include "monitor/polls-private.h"
#include "monitor/stores.h"

G_BEGIN_DECLS

#define QUO_SOURCES_MAX 4

typedef struct _QuoLagItem QuoLagItem;

/* A QuoReplicaSpec with its names looked up. */
typedef struct
{
  guint        field;
  QuoShape     shape;
  gboolean     is_volatile;
  gboolean     is_numbered; /* versions count up by one */
  int          log;         /* field, or -1 */
  int          members;     /* field, or -1 */
  gint64       names;       /* interned: the nodes that take part; 0: all */
  guint        n_order;
  guint        order[QUO_MAX_COLUMNS];
  int          only;        /* column, or -1 */
  gint64       only_value;
  QuoLagItem  *whole;       /* NULL: none yet; of scalars and logs */
  GHashTable  *by_key;      /* gint64 to QuoLagItem; of the others */
} QuoLagSource;

/* The version of an item that one node holds. */
typedef struct
{
  QuoTime since;     /* QUO_TIME_NEVER: it lacks nothing */
  gint64  number;    /* of the version that it has, where they are numbered */
  guint32 n_held;    /* versions up to the one that it has */
  guint32 n_missing;
  guint8  is_keeper; /* the protocol says that it keeps the item */
  guint8  is_owed;   /* it is a keeper, or has a copy */
} QuoHolding;

/* An item has its own sequence of versions. It is a key, the messages of one sender, or
 * the whole state if that has a single order. */
struct _QuoLagItem
{
  QuoLagSource *source;
  gint64        key;
  GArray       *order;     /* gint64: n_order for each version, the oldest first */
  GArray       *since;     /* QuoTime: when this or a newer one first came up */
  gboolean      has_lost;  /* a node has lost what it had */
  QuoHolding    holdings[]; /* by node */
};

typedef struct
{
  QuoTime     since;
  QuoLagItem *item;
} QuoOldest;

typedef struct
{
  guint64  n_missing;
  GArray  *oldest;         /* QuoOldest: a heap; entries that are out of date stay */
  GArray  *points;         /* QuoLagPoint */
  gint64   position;       /* in its log, including entries that the others have discarded */
  QuoTime  failed_at;      /* the time of its last crash, restart or loss of data */
  guint    n_outdated;     /* keys for which recency.c finds a missing write */
  gboolean is_away;
  gboolean is_out;         /* is no member now */
  gboolean is_replica;
  gboolean is_catching_up; /* builds its memory again from its disk */
  gboolean is_dirty;
} QuoReplica;

/* The columns of a table in which a write can wait, such as a log or a list of hints. */
typedef struct
{
  int key; /* both are -1 in any other field */
  int value;
} QuoLagQueue;

/* What origins.c knows about the writes, as indices in the lineage. */
typedef struct
{
  QuoMap  by_version; /* by the hash of a key, a value and a version */
  QuoMap  held;       /* by node and key: the write whose version the node stored last */
  QuoMap  ambiguous;  /* keys with a copy that may come from more than one write */
  GArray *applied;    /* guint: the writes that the current event applies, in order */
  guint   next;       /* the first of them that the store has not reached */
  GPtrArray *hints; /* QuoTable by node: the write in each row of its hints */
} QuoOrigins;

/* The result of losses.c, which threads share. */
typedef struct
{
  GRecMutex    lock;     /* ThreadSanitizer cannot see a GMutex */
  guint32      position; /* of the monitor, when it was computed */
  GArray      *alerts;   /* QuoSafetyAlert */
  QuoUnchecked unchecked;
  QuoFirstLoss first;
} QuoLostWrites;

struct _QuoMonitor
{
  QuoSim       *sim;
  QuoTrace     *trace;
  guint         n_nodes;
  guint32       position;
  QuoLagSource  sources[QUO_SOURCES_MAX];
  guint         n_sources;
  guint64       lag_fields; /* bit mask of the fields that the sources name */
  QuoReplica   *replicas;
  GPtrArray    *items;
  GPtrArray    *losses;  /* QuoLagItem with has_lost */
  GArray       *dirty;   /* guint: nodes */
  GArray       *spells;  /* QuoSpell: of divergence */
  GArray       *regressions; /* QuoRegression */
  GArray       *calls;   /* guint32: the events that invoke operations */
  int           store;   /* field, or -1 */
  int           hints;   /* field, or -1 */
  int           until;   /* the store's column with the time at which a row expires, or -1 */
  GSequence    *expiries; /* of monitor.c, in order of time */
  QuoMap        expiry_by_row; /* by node and key: a GSequenceIter */
  QuoMap        recency; /* by key: a QuoLagItem of recency.c */
  QuoLagQueue  *queues;  /* by field */
  QuoLineage    lineage;
  QuoOrigins    origins;
  QuoContents   contents;
  QuoLostWrites lost;
  QuoLogs      *logs;    /* NULL: the protocol has no leaders */
  QuoPolls     *polls;   /* of a recorded run; otherwise NULL */
};

/* What became of an acknowledged write. */
typedef enum
{
  QUO_FATE_UNDECIDED,
  QUO_FATE_SURVIVES, /* it is retained, or superseded by a later or concurrent write */
  QUO_FATE_LOST
} QuoFate;

/* A write or deletion that may have taken effect. */
typedef struct
{
  gint64  key;
  gint64  value;
  gint64  request;
  guint   client;
  guint32 call;
  guint32 end;     /* QUO_NO_EVENT if it was not acknowledged */
  QuoFate fate;
  guint32 lost_at; /* an event, or 0 if it was lost by its end */
} QuoWrite;

/* log-fates.c */
const QuoNodeLog *quo_logs_find_leader (const QuoLogs *logs);
void quo_monitor_judge_by_logs (QuoMonitor *monitor, GArray *writes);

/* store-fates.c */
void quo_monitor_judge_by_stores (QuoMonitor *monitor, GArray *writes, gboolean counts_absent);

/* recency.c */
void quo_monitor_measure_recency (QuoMonitor *self, guint node);

/* losses.c */
QuoUnchecked quo_monitor_find_losses (QuoMonitor *monitor, GArray *alerts);

/* origins.c */
void quo_monitor_add_call (QuoMonitor *self, guint32 call);
void quo_monitor_change_store (QuoMonitor *self, guint node, guint32 event);
void quo_monitor_list_applied (QuoMonitor *self, guint node, const QuoChange *change, guint32 event);
void quo_origins_init (QuoOrigins *self, guint n_nodes);
void quo_origins_clear (QuoOrigins *self);

/* versions.c */
QuoTime     quo_replica_since       (QuoReplica   *replica,
                                     guint         node);
void        quo_item_set_since      (QuoMonitor   *self,
                                     QuoLagItem   *item,
                                     guint         node,
                                     QuoTime       since);
QuoLagItem *quo_monitor_item        (QuoMonitor   *self,
                                     QuoLagSource *source,
                                     gint64        key);
void        quo_item_free           (QuoLagItem   *item);
void        quo_item_reach          (QuoMonitor   *self,
                                     QuoLagItem   *item,
                                     guint         node,
                                     const gint64 *order,
                                     QuoTime       now);
void        quo_item_drop           (QuoMonitor   *self,
                                     QuoLagItem   *item,
                                     guint         node);
void        quo_item_forget         (QuoMonitor   *self,
                                     QuoLagItem   *item,
                                     guint         node);
void        quo_item_prune          (QuoMonitor   *self,
                                     QuoLagItem   *item);
void        quo_monitor_set_members (QuoMonitor   *self,
                                     QuoLagSource *source,
                                     gint64        names);
void        quo_monitor_set_away    (QuoMonitor   *self,
                                     guint         node,
                                     gboolean      is_away);

G_END_DECLS
