/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * One primary orders the writes, the others execute them in that order.
 *
 *   state.c           the role, the epoch, the log and the store
 *   reads.c           who may answer a read, and when; leases
 *   backup.c          receiving, executing, replication lag
 *   primary.c         ordering, replication, what is acknowledged
 *   in-sync.c         the in-sync replica set
 *   flush.c           writing the log, at once or periodically
 *   take-over.c       fail-over
 *   rules.c           the decisions that handlers report
 *   listings.c        their order in each handler
 *   monitor.c         invariants and measures
 *   primary-backup.c  what the protocol declares, and who handles what
 *
 * An entry is acknowledged once `copies` nodes have it on disk: 1 under
 * asynchronous, 2 under semi-synchronous, n under synchronous replication, or a
 * majority, or at least the minimum size of the in-sync set. A node
 * that takes over first makes n - copies + 1 nodes promise to refuse older epochs,
 * so that any copy set has a member among them, and the node with the best log
 * stands in. Logs are ranked by (log epoch, length) as in viewstamped replication.
 *
 * A refused compare-and-set is an entry that changes nothing. So a client that asks
 * again gets the same answer, even from a later primary.
 *
 * Source: Alsberg and Day, A Principle for Resilient Sharing of Distributed
 * Resources, 1976; Liskov and Cowling, Viewstamped Replication Revisited, 2012,
 * section 4.2.
 */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/primary-backup/rules.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

typedef enum
{
  ROLE_BACKUP,
  ROLE_TAKING_OVER,
  ROLE_PRIMARY
} QuoBackupRole;

/* These are positions in the tables of primary-backup.c. */
enum
{
  FIELD_ROLE,
  FIELD_EPOCH,
  FIELD_LOG_EPOCH,
  FIELD_LOG,
  FIELD_ORIGINS,
  FIELD_COMMIT,
  FIELD_EXECUTED,
  FIELD_PRIMARY,
  FIELD_DEADLINE,
  FIELD_STORE,
  FIELD_CONFIRMED,
  FIELD_LAG_ENTRIES,
  FIELD_LAG_TIME,
  FIELD_AGE,
  FIELD_CLOCK_LAG,
  FIELD_IN_SYNC
};

typedef struct { gint64 epoch, key, value; } LogRow;
typedef struct { gint64 client, serial, at, refused; } OriginsRow;

enum
{
  MESSAGE_REPLICATE,
  MESSAGE_ACK,
  MESSAGE_HEARTBEAT,
  MESSAGE_COMMIT,
  MESSAGE_TAKE_OVER,
  MESSAGE_POSITION,
  MESSAGE_STAND_IN,
  MESSAGE_FORWARD,
  MESSAGE_DONE
};

typedef struct QUO_PAYLOAD
{
  gint64 epoch, index, previous_epoch, entry_epoch, key, value, client, serial,
         ordered_at, start, commit, refused;
} Replicate;
typedef struct QUO_PAYLOAD { gint64 epoch, status, index, heartbeat_at; } Ack;
typedef struct QUO_PAYLOAD
{
  gint64 epoch, index, index_epoch, start, commit, sent_at;
} Heartbeat;
typedef struct QUO_PAYLOAD { gint64 epoch, index; } Commit;
typedef struct QUO_PAYLOAD { gint64 epoch; } TakeOver;
typedef struct QUO_PAYLOAD { gint64 epoch, log_epoch, index; } Position;
typedef struct QUO_PAYLOAD { gint64 epoch; } StandIn;
typedef struct QUO_PAYLOAD { gint64 conditional, key, value, expected, client, serial; } Forward;
typedef struct QUO_PAYLOAD { gint64 client, serial, status, index; } Done;

enum
{
  TIMER_HEARTBEAT,
  TIMER_FAIL_OVER,
  TIMER_TAKE_OVER,
  TIMER_STATUS,
  TIMER_EXECUTE,
  TIMER_PROMISE,
  TIMER_FLUSH
};

enum
{
  WRITE_LOG,
  WRITE_EPOCH
};

enum
{
  NOTE_LEADS,
  NOTE_TAKES_OVER,
  NOTE_STANDS_IN,
  NOTE_STEPS_DOWN,
  NOTE_LOSES,
  NOTE_SHRINKS,
  NOTE_EXPANDS,
  NOTE_REJECTS
};

typedef struct { gint64 epoch; } LeadsNote;
typedef struct { gint64 epoch; } TakesOverNote;
typedef struct { gint64 node; } StandsInNote;
typedef struct { gint64 epoch; } StepsDownNote;
typedef struct { gint64 count, index; } LosesNote;
typedef struct { gint64 node; } MemberNote;
typedef struct { gint64 minimum; } RejectsNote;

enum
{
  COMMAND_PROMOTE,
  COMMAND_CANCEL_WAIT
};

enum
{
  FAULT_IGNORE_EPOCHS,
  FAULT_ACKNOWLEDGE_EARLY,
  FAULT_ACK_BEFORE_SYNC,
  FAULT_REPLAY_OUT_OF_ORDER,
  FAULT_PROMOTE_ANY
};

enum
{
  INVARIANT_ONE_PRIMARY,
  INVARIANT_PREFIX_ORDER,
  INVARIANT_ACKNOWLEDGED_KEPT,
  INVARIANT_EPOCH_FORWARD
};

enum
{
  CAP_EARLY
};

/* This many entries may wait for earlier ones. Further entries are sent again later. */
#define EARLY_MAX 256

enum
{
  MEASURE_LAG_ENTRIES,
  MEASURE_LAG_TIME,
  MEASURE_REPORTED_LAG,
  MEASURE_AGE,
  MEASURE_LOST_WRITES,
  MEASURE_FAIL_OVER_TIME,
  MEASURE_PRIMARIES
};

/* An ACK has one of these as its status. */
enum
{
  ACK_OK,
  ACK_GAP,
  ACK_REFUSED
};

enum
{
  REPLICATION_ASYNCHRONOUS,
  REPLICATION_SEMI_SYNCHRONOUS,
  REPLICATION_SYNCHRONOUS,
  REPLICATION_MAJORITY,
  REPLICATION_IN_SYNC
};

enum
{
  VISIBILITY_COMMIT,
  VISIBILITY_BACKUPS_FIRST,
  VISIBILITY_IMMEDIATE
};

enum
{
  ACK_AFTER_WRITE,
  ACK_AFTER_APPLY
};

enum
{
  READS_PRIMARY,
  READS_LOCAL,
  READS_LEASE
};

enum
{
  FAIL_OVER_MANUAL,
  FAIL_OVER_TIMEOUT
};

enum
{
  LOSS_NEVER,
  LOSS_ACCEPTED
};

enum
{
  RESTART_AS_BACKUP,
  RESTART_AS_PRIMARY
};

typedef struct
{
  int          replication;
  int          reads;
  int          fail_over;
  int          loss;
  int          primary;
  QuoTime      heartbeat_interval;
  QuoTimeRange fail_over_timeout;
  QuoTime      take_over_timeout;
  QuoTime      execution_time;
  double       lease_drift;
  gint64       min_in_sync;
  QuoTime      in_sync_lag;
  int          visibility;
  int          ack_after;
  QuoTime      flush_interval;
  gboolean     needs_majority;
  gboolean     is_backup_read_only;
  int          restart;
} QuoBackupOptions;

typedef struct
{
  gint64  epoch;
  gint64  key;
  gint64  value;
  gint64  client; /* QUO_NO_NODE: the scenario put it there */
  gint64  serial;
  QuoTime at;     /* by the clock of the primary that ordered it */
  gint64  is_refused; /* a compare-and-set that changes nothing */
  guint64 hash;   /* covers this entry and all before it */
} QuoBackupEntry;

/* This answer waits until its entry is executed here. */
typedef struct
{
  gint64 index;
  gint64 client;
  gint64 serial;
  int    via; /* node that passed the write on, or QUO_NO_NODE */
} QuoBackupPending;

/* This read waits until the store may be read. */
typedef struct
{
  gint64 client;
  gint64 serial;
  gint64 key;
} QuoBackupRead;

/* A node tells these to the monitor. */
typedef enum
{
  FACT_ACKNOWLEDGED, /* index */
  FACT_APPENDED,     /* index */
  FACT_LEADS,
  FACT_STATUS,
  FACT_CANCELLED,
  FACT_RESTARTED
} QuoBackupFactKind;

typedef struct
{
  QuoBackupFactKind kind;
  gint64            index;
} QuoBackupFact;

/* A primary knows this of another node. */
typedef struct
{
  gint64   confirmed;      /* the peer has the log up to here on disk */
  gint64   last_confirmed; /* the same at the previous heartbeat */
  gint64   resent_from;    /* the first entry sent again since then, or 0 */
  gboolean has_answered;   /* the peer has answered the take-over */
  QuoTime  promised_at;    /* when the latest heartbeat that the peer heard was sent, by
                            * the primary's clock */
  gboolean is_in_sync;
  QuoTime  caught_up_at;   /* the peer has every entry that was ordered by then */
  gint64   target;         /* the log's length at target_at */
  QuoTime  target_at;
} QuoBackupPeer;

/* A write puts the log on disk up to this length, unless it is cut meanwhile. */
typedef struct { gint64 generation, length; } QuoBackupWritten;

typedef struct
{
  guint          index;
  guint          n_nodes;
  gint64         epoch;
  gint64         log_epoch;
  int            primary;
  GArray        *log;            /* QuoBackupEntry; index i is at i - 1 */
  gint64         generation;     /* goes up when the log is cut */
  gint64         synced;         /* length that is on disk, or awaits a periodic flush */
  guint          n_syncing;      /* log writes in progress */
  gint64         matched;        /* the log up to here is the primary's */
  gint64         commit;
  gint64         executed;
  guint64        executed_hash;
  QuoMap         latest;         /* key to its last value in the log */
  QuoMap         sessions;       /* client to index of its latest entry */
  gint64         complete_from;  /* its store may be read once this is executed */
  GArray        *pending;        /* QuoBackupPending */
  GArray        *reads;          /* QuoBackupRead, at most one for each client */
  QuoMap         early;          /* BACKUP: index to the fields of a REPLICATE */

  QuoBackupPeer *peers;
  gboolean       is_unelected;   /* PRIMARY: it restarted as one, and ignores later epochs */
  gint64         start;          /* PRIMARY: length when it took over */
  guint          n_answers;      /* TAKING_OVER: includes its own answer */
  guint          best;
  gint64         best_epoch;
  gint64         best_length;

  gint64         known;          /* BACKUP: the primary's length, as last heard */
  QuoTime        complete_at;    /* when the node last knew that it had everything */
  QuoTime        heard_at;       /* when a primary was last heard */
  QuoTime        heartbeat_at;   /* the primary's clock in its latest heartbeat */
  QuoTime        promised_until; /* until then it helps no other node to lead */
} QuoBackup;

typedef struct
{
  gint64  index;
  gint64  epoch;
  guint64 hash;
} QuoBackupAcknowledged;

/* A mark is the hash of a log up to an entry. */
typedef struct
{
  gint64  epoch;
  guint64 hash;  /* 0: nobody has an entry here yet */
} QuoBackupMark;

typedef struct
{
  GArray  *first;        /* QuoBackupMark: the first entry seen at each index */
  QuoMap   others;       /* epoch and index to hash, for further entries */
  QuoMap   leaders;      /* epoch to node + 1 */
  GArray  *acknowledged; /* QuoBackupAcknowledged: those that are not lost */
  GArray  *lost;         /* QuoBackupAcknowledged: those that the latest primary lacks */
  gint64  *epochs;       /* by node, as last seen */
  gint64   top_epoch;    /* the epoch of the latest primary */
  int      top;          /* the latest primary, or QUO_NO_NODE */
  QuoTime  down_since;   /* when that primary crashed, or QUO_TIME_NEVER */
  guint    n_primaries;
  gboolean was_cancelled; /* a wait for the backups was cancelled */
} QuoBackupGhost;

static inline gint64
quo_backup_length (const QuoBackup *self)
{
  return self->log->len;
}

static inline const QuoBackupEntry *
quo_backup_entry (const QuoBackup *self,
                  gint64           index)
{
  g_assert (index >= 1 && index <= quo_backup_length (self));

  return &g_array_index (self->log, QuoBackupEntry, index - 1);
}

static inline const QuoBackupOptions *
quo_backup_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* Returns the epoch of the entry, 0 before the first one. */
static inline gint64
quo_backup_epoch_at (const QuoBackup *self,
                     gint64           index)
{
  return index == 0 ? 0 : quo_backup_entry (self, index)->epoch;
}

/* Returns whether the node, in its current role, applies entries before they commit. */
static inline gboolean
quo_backup_applies_early (const QuoNode *node)
{
  const QuoBackupOptions *options = quo_backup_options (node);

  if (quo_node_role (node) == ROLE_PRIMARY)
    return options->visibility == VISIBILITY_IMMEDIATE;

  return options->visibility != VISIBILITY_COMMIT || options->ack_after == ACK_AFTER_APPLY;
}

/* Returns the last entry that may be executed. Clients see only entries that are on
 * this node's disk, so that a crash cannot take them back. */
static inline gint64
quo_backup_executable (const QuoNode   *node,
                       const QuoBackup *self)
{
  if (!quo_backup_applies_early (node))
    return MIN (self->commit, self->synced);
  if (quo_node_role (node) == ROLE_PRIMARY)
    return self->synced;

  return MIN (MAX (self->commit, self->matched), self->synced);
}

/* Returns the last entry whose client may get a response. */
static inline gint64
quo_backup_answerable (const QuoBackup *self)
{
  return MIN (self->executed, self->commit);
}

guint quo_backup_count_copies (const QuoBackupOptions *options,
                               guint                   n_nodes);

/* A handler receives one kind of message. */
typedef void QuoBackupHandler (QuoNode          *node,
                               QuoBackup        *self,
                               const QuoMessage *message);

QuoBackupHandler quo_backup_on_replicate; /* backup.c */
QuoBackupHandler quo_backup_on_heartbeat; /* backup.c */
QuoBackupHandler quo_backup_on_commit;    /* backup.c */
QuoBackupHandler quo_backup_on_done;      /* backup.c */
QuoBackupHandler quo_backup_on_ack;       /* primary.c */
QuoBackupHandler quo_backup_on_forward;   /* primary.c */
QuoBackupHandler quo_backup_on_take_over; /* take-over.c */
QuoBackupHandler quo_backup_on_position;  /* take-over.c */
QuoBackupHandler quo_backup_on_stand_in;  /* take-over.c */

/* state.c */
void     quo_backup_append   (QuoNode              *node,
                              QuoBackup            *self,
                              const QuoBackupEntry *entry);
void     quo_backup_cut      (QuoNode              *node,
                              QuoBackup            *self,
                              gint64                length);
void     quo_backup_load     (QuoNode              *node,
                              QuoBackup            *self);
gboolean quo_backup_execute  (QuoNode              *node,
                              QuoBackup            *self);
guint    quo_backup_n_copies (const QuoNode        *node);
void     quo_backup_set_role (QuoNode              *node,
                              QuoBackup            *self,
                              QuoBackupRole         role);
void     quo_backup_adopt    (QuoNode              *node,
                              QuoBackup            *self,
                              gint64                epoch);
void     quo_backup_wait     (QuoNode              *node);

/* flush.c */
void     quo_backup_sync_log  (QuoNode   *node,
                               QuoBackup *self);
gboolean quo_backup_write_log (QuoNode   *node,
                               QuoBackup *self);

/* in-sync.c */
void     quo_backup_in_sync_begin    (QuoNode         *node,
                                      QuoBackup       *self);
void     quo_backup_in_sync_shrink   (QuoNode         *node,
                                      QuoBackup       *self);
void     quo_backup_in_sync_hear     (QuoNode         *node,
                                      QuoBackup       *self,
                                      guint            from,
                                      gint64           index);
gboolean quo_backup_in_sync_is_short (const QuoNode   *node,
                                      const QuoBackup *self);
gint64   quo_backup_in_sync_limit    (const QuoNode   *node,
                                      const QuoBackup *self);

/* reads.c */
void    quo_backup_promise      (QuoNode         *node,
                                 QuoBackup       *self,
                                 QuoTime          heartbeat_at);
QuoTime quo_backup_promise_left (QuoNode         *node,
                                 const QuoBackup *self);
gboolean quo_backup_answer_reads (QuoNode        *node,
                                  QuoBackup      *self);
void    quo_backup_read         (QuoNode         *node,
                                 QuoBackup       *self,
                                 const QuoOp     *op);

/* backup.c */
void quo_backup_replica_written (QuoNode   *node,
                                 QuoBackup *self,
                                 gint64     length);
void     quo_backup_confirm  (QuoNode                *node,
                              QuoBackup              *self,
                              guint                   to,
                              int                     status,
                              gint64                  index);
void     quo_backup_report   (QuoNode                *node,
                              QuoBackup              *self);
void     quo_backup_answer   (QuoNode                *node,
                              QuoBackup              *self,
                              const QuoBackupPending *pending);
void     quo_backup_go_on    (QuoNode                *node,
                              QuoBackup              *self,
                              gboolean                is_due);
gint64   quo_backup_lag_time (const QuoBackup        *self,
                              QuoTime                 now);
void     quo_backup_show_lag (QuoNode                *node,
                              QuoBackup              *self);
gboolean quo_backup_refuses  (QuoNode                *node,
                              QuoBackup              *self,
                              guint                   from,
                              gint64                  epoch);
void     quo_backup_forward  (QuoNode                *node,
                              QuoBackup              *self,
                              const QuoOp            *op);

/* primary.c */
void quo_backup_primary_written (QuoNode   *node,
                                 QuoBackup *self,
                                 gint64     length);
void quo_backup_beat    (QuoNode     *node,
                         QuoBackup   *self);
void quo_backup_lead    (QuoNode     *node,
                         QuoBackup   *self);
void quo_backup_advance (QuoNode     *node,
                         QuoBackup   *self);
gboolean quo_backup_cancel_wait (QuoNode   *node,
                                 QuoBackup *self);
void quo_backup_order   (QuoNode     *node,
                         QuoBackup   *self,
                         const QuoOp *op,
                         int          via);

/* take-over.c */
void quo_backup_take_over       (QuoNode   *node,
                                 QuoBackup *self);
void quo_backup_promised        (QuoNode   *node,
                                 QuoBackup *self,
                                 gint64     asker);
void quo_backup_give_up_waiting (QuoNode   *node,
                                 QuoBackup *self);

/* monitor.c */
void quo_backup_check       (QuoCluster *cluster,
                             gpointer    ghost,
                             guint       node);
void quo_backup_finish      (QuoCluster *cluster,
                             gpointer    ghost);
void quo_backup_clear_ghost (gpointer    ghost);
gsize quo_backup_ghost_bytes (gconstpointer ghost,
                              gsize         n_nodes);

/* initial.c */
void quo_backup_read_initial (QuoInitialDisk *disk);

static inline guint
quo_backup_first_primary (const QuoNode *node)
{
  int primary = quo_backup_options (node)->primary;

  return primary < 0 || (guint) primary >= quo_node_n_nodes (node) ? 0 : (guint) primary;
}

void quo_backup_lead_unelected (QuoNode   *node,
                                QuoBackup *self);

extern const QuoCommentary quo_primary_backup_commentary;
extern const QuoRemedySpec quo_primary_backup_remedies[];

G_END_DECLS
