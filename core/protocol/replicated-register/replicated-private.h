/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "crdt/counter.h"
#include "crdt/register.h"
#include "crdt/set.h"
#include "protocol/protocol.h"
#include "protocol/replicated-register/history.h"
#include "protocol/replicated-register/report.h"

G_BEGIN_DECLS

enum
{
  ROLE_EMPTY,
  ROLE_SETTLED,
  ROLE_SIBLINGS
};

enum
{
  FIELD_ROLE,
  FIELD_STORE,
  FIELD_REGISTERS,
  FIELD_COUNTS,
  FIELD_DOTS,
  FIELD_LIFE,
  FIELD_DONE
};

typedef struct { gint64 value, siblings; } StoreRow;
typedef struct QUO_PAYLOAD { gint64 key, value, time, counter, writer, life; } RegistersRow;
typedef struct QUO_PAYLOAD { gint64 key, replica, life, up, down; } CountsRow;
typedef struct QUO_PAYLOAD { gint64 key, replica, life, number, value, mark; } DotsRow;

/* Each QuoReplicatedForm has two messages, in its order: a whole state and a delta. */
enum
{
  MESSAGE_REGISTERS,
  MESSAGE_REGISTERS_DELTA,
  MESSAGE_COUNTS,
  MESSAGE_COUNTS_DELTA,
  MESSAGE_DOTS,
  MESSAGE_DOTS_DELTA,
  MESSAGE_NOTHING_NEW,
  MESSAGE_ACK,
  MESSAGE_BEHIND,
  N_MESSAGES
};

typedef struct QUO_PAYLOAD { gint64 session, upto; } Ack;

enum
{
  TIMER_GOSSIP
};

enum
{
  WRITE_STATE
};

enum
{
  NOTE_UPDATES,
  NOTE_SIBLINGS,
  NOTE_NEW_ID
};

typedef struct { gint64 key, value; } UpdatesNote;
typedef struct { gint64 key, values; } SiblingsNote;
typedef struct { gint64 life; } NewIdNote;

enum
{
  FAULT_KEYED_BY_VALUE,
  FAULT_CLOCK_AS_IS,
  FAULT_EQUAL_STAMPS,
  FAULT_MERGE_BY_SUM,
  FAULT_REMOVE_UNSEEN,
  FAULT_REUSE_REPLICA_ID,
  FAULT_DELTAS_OVERTAKE,
  FAULT_IGNORE_TIMESTAMPS,
  FAULT_NO_TIE_BREAK
};

enum
{
  INVARIANT_CONVERGENCE,
  INVARIANT_NO_LOST_WRITE,
  INVARIANT_NO_RESURFACING,
  INVARIANT_COUNTER
};

enum
{
  CAP_DOTS,
  CAP_MERGE,
  CAP_COUNT
};

enum
{
  MEASURE_CONVERGENCE_TIME,
  MEASURE_DIVERGENT,
  MEASURE_MESSAGES,
  MEASURE_BYTES
};

enum
{
  PURPOSE_PEER,
  PURPOSE_TIMER,
  PURPOSE_ID
};

/* Every state and delta begins with these fields; its first row follows them. */
typedef struct QUO_PAYLOAD { gint64 session, since, upto; } Head;

/* The rows of all forms begin alike. */
typedef struct { gint64 key; } Row;

typedef struct QUO_PAYLOAD { Head head; RegistersRow first; } Registers;
typedef struct QUO_PAYLOAD { Head head; CountsRow first; } Counts;
typedef struct QUO_PAYLOAD { Head head; DotsRow first; } Dots;

/* Code that handles all forms relies on these positions. */
G_STATIC_ASSERT (offsetof (Registers, first.key) == sizeof (Head));
G_STATIC_ASSERT (offsetof (Counts, first.key) == sizeof (Head));
G_STATIC_ASSERT (offsetof (Dots, first.key) == sizeof (Head));

typedef enum
{
  QUO_REPLICATED_LWW,
  QUO_REPLICATED_MV,
  QUO_REPLICATED_G_COUNTER,
  QUO_REPLICATED_PN_COUNTER,
  QUO_REPLICATED_OR_SET,
  QUO_REPLICATED_RW_SET
} QuoReplicatedType;

/* The form says how a type is stored and sent. */
typedef enum
{
  QUO_REPLICATED_REGISTER,
  QUO_REPLICATED_COUNTS,
  QUO_REPLICATED_DOTS
} QuoReplicatedForm;

typedef enum
{
  QUO_REPLICATED_WALL,
  QUO_REPLICATED_LAMPORT,
  QUO_REPLICATED_HYBRID,
  QUO_REPLICATED_RAW_WALL
} QuoReplicatedClock;

typedef enum
{
  QUO_REPLICATED_STATE,
  QUO_REPLICATED_DELTA
} QuoReplicatedSync;

/* A write of a multi-value register replaces what its replica has, or what its
 * client has read. */
typedef enum
{
  QUO_REPLICATED_BY_REPLICA,
  QUO_REPLICATED_BY_CLIENT
} QuoReplicatedContext;

typedef struct
{
  gint    type;
  gint    clock;
  gint    sync;
  gint    context;
  QuoTime resolution;
  QuoTime interval;
  double  jitter;
  gint64  fanout;
  gint64  buffer;
} QuoReplicatedOptions;

#define QUO_REPLICATED_MAX_FANOUT 16

/* A cell is a replica's state of one key, or a delta of that state. The type decides
 * which members are used. */
typedef struct
{
  gint64          key;   /* interned */
  QuoLwwRegister  lww;
  QuoCounter     *counter;
  QuoDotStore    *store;
  GArray         *banned; /* gint64, only with the fault remove-unseen */
  gint64          shown;  /* interned: what a reader gets */
  GArray         *on_disk; /* gint64: the names of the cell's rows on disk */
} QuoReplicatedCell;

/* A replica keeps the delta of a change until its neighbours have it. */
typedef struct
{
  gint64             number;
  QuoReplicatedCell *delta;
} QuoReplicatedGroup;

/* In delta mode a replica knows this of each peer. */
typedef struct
{
  guint  peer;
  gint64 acked;   /* the last own change that the peer has; -1: none */
  gint64 session; /* the peer's session; 0: not heard of */
  gint64 heard;   /* the peer's last change that is merged here */
} QuoReplicatedPeer;

/* Messages and answers wait until the latest change is on disk. They begin no write
 * of their own, so they cannot be items of quo_node_sync_item (). */
typedef struct
{
  guint   to;
  guint   message;
  Head    head;
  GArray *rows;
} QuoReplicatedParcel;

typedef struct
{
  guint  client;
  gint64 serial;
  gint64 value;
  gint64 context;
  gint64 change;
} QuoReplicatedPending;

typedef enum
{
  FACT_UPDATED,  /* op, key, value, stamp; context: the client's, or 0 */
  FACT_ANSWERED, /* key; context: what the client gets */
  FACT_MERGED,   /* from, session, upto: as the message says */
  FACT_TOUCHED,  /* key: arrived or changed */
  FACT_SENT      /* value: bytes */
} QuoReplicatedFactKind;

typedef struct
{
  QuoReplicatedFactKind kind;
  gint64                key;
  gint64                value; /* interned, or the amount of a counter */
  gint64                context;
  QuoOpKind             op;
  QuoStamp              stamp;
  guint                 from;
  gint64                session;
  gint64                upto;
  /* Of an update of a last-writer-wins register. */
  QuoLwwRegister        held;      /* before the update */
  QuoStamp              raw_stamp; /* with the clock "wall" */
  gboolean              is_stored;
} QuoReplicatedFact;

typedef struct
{
  GPtrArray *cells;     /* QuoReplicatedCell by key */
  GArray    *pending;   /* QuoReplicatedPending by change */
  GArray    *groups;    /* QuoReplicatedGroup by number */
  GArray    *peers;     /* QuoReplicatedPeer */
  GArray    *parcels;   /* QuoReplicatedParcel, the oldest first */
  gint64     n_changes; /* counts the changes of this session */
  gint64     n_on_disk; /* so many changes are on disk */
  gint64     n_dropped; /* groups up to this one are gone */
  gint64     session;   /* a random number, drawn at each start */
  guint      life;
  QuoStamp   latest;    /* the Lamport or hybrid clock, one for all registers */
  gboolean   is_ready;

  QuoReplicatedCell *spare; /* the next message is decoded into it, or NULL */
} QuoReplicated;

typedef enum
{
  QUO_REPLICATED_VALUE,
  QUO_REPLICATED_REMOVAL,
  QUO_REPLICATED_SEEN,
  QUO_REPLICATED_SEEN_UPTO,
  QUO_REPLICATED_BANNED
} QuoReplicatedMark;

/* The monitor knows this of a node. */
typedef struct
{
  gint64  session;  /* 0: not started */
  int     run;      /* -1: no update yet */
  GArray *seen;     /* guint by run: the updates that the node knows of */
  GArray *durable;  /* the same for the node's disk */
  GQueue  on_way;   /* QuoReplicatedMoment: the writes that have not ended */
  gint64  n_asked;
  guint64 hash;     /* covers all that the node shows */
  gint64  group;    /* hash of @seen, as counted in QuoReplicatedGhost.groups; 0: none */
  gint64  subgroup; /* hash of @seen and @hash, likewise */
} QuoReplicatedView;

typedef struct
{
  QuoReplicatedView *views;       /* n_nodes */
  guint              n_views;
  GArray            *runs;        /* guint: the number of updates in each run */
  QuoMap             moments;     /* (node, session, change) -> seen */
  QuoMap             contexts;    /* (key, context) -> seen */
  QuoMap             keys;        /* key -> QuoReplicatedHistory */
  QuoMap             elements;    /* (key, element of a set) -> QuoReplicatedHistory */
  QuoMap             writes;      /* (key, value, stamp) -> a register's latest such update */
  QuoMap             sets;        /* (node, key) -> what the set should contain (model.c) */
  QuoMap             groups;      /* group or subgroup -> the number of its nodes */
  guint              n_updates;
  guint              types;       /* 1 << QuoReplicatedType of each update */
  gboolean           has_diverged;
  QuoMap   inherited;   /* (key, value) of the initial state; (key, replica) in counters */
  gsize    n_kept_bytes; /* of the values of the maps */
  QuoTime            last_update; /* QUO_TIME_NEVER: none */
  QuoTime            equal_since; /* QUO_TIME_NEVER: not now */
  guint64            n_bytes;
} QuoReplicatedGhost;

static inline const QuoReplicatedOptions *
quo_replicated_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* cell.c */
QuoReplicatedForm  quo_replicated_form       (const QuoReplicatedOptions *options);
QuoReplicatedForm  quo_replicated_form_at    (const QuoNode              *node);
GPtrArray         *quo_replicated_cells_new  (void);
QuoReplicatedCell *quo_replicated_cell_new   (gint64                      key);
void               quo_replicated_cell_free  (QuoReplicatedCell          *cell);
QuoReplicatedCell *quo_replicated_find       (const QuoReplicated        *self,
                                              gint64                      key);
QuoReplicatedCell *quo_replicated_get        (QuoReplicated              *self,
                                              gint64                      key);
gboolean           quo_replicated_cell_merge (QuoNode                    *node,
                                              QuoReplicatedCell          *cell,
                                              const QuoReplicatedCell    *other);
int                quo_replicated_index_of   (const GArray               *names,
                                              gint64                      name);

/* show.c */
void quo_replicated_show      (QuoNode             *node,
                               QuoReplicatedCell   *cell);
void quo_replicated_show_role (QuoNode             *node,
                               const QuoReplicated *self);

/* model.c */
void quo_replicated_record      (QuoCluster                *cluster,
                                 QuoReplicatedGhost        *self,
                                 gint64                     key,
                                 const QuoReplicatedUpdate *update,
                                 const GArray              *saw);
void quo_replicated_clear_model (QuoReplicatedGhost *self);
void quo_replicated_check_model (QuoCluster         *cluster,
                                 QuoReplicatedGhost *self,
                                 guint               node,
                                 gint64              key);

/* rows.c */
GArray        *quo_replicated_encode       (QuoNode              *node,
                                            QuoReplicatedCell   **cells,
                                            guint                 n_cells);
guint          quo_replicated_id           (QuoNode              *node,
                                            gint64                index,
                                            gint64                life);
QuoReplicatedCell *quo_replicated_decode   (QuoNode              *node,
                                            const QuoMessage     *message,
                                            gsize                *cursor,
                                            QuoReplicatedCell    *spare);
void           quo_replicated_to_disk      (QuoNode              *node,
                                            QuoReplicatedCell    *cell);
void           quo_replicated_from_disk    (QuoNode              *node,
                                            QuoReplicated        *self);
gint64         quo_replicated_context      (QuoNode              *node,
                                            const QuoDotContext  *seen);
QuoDotContext *quo_replicated_read_context (QuoNode              *node,
                                            gint64                name);

/* sync.c */
void     quo_replicated_post     (QuoNode                 *node,
                                  QuoReplicated           *self);
void     quo_replicated_contact  (QuoNode                 *node,
                                  QuoReplicated           *self,
                                  guint                    to);
gboolean quo_replicated_follows  (QuoNode                 *node,
                                  QuoReplicated           *self,
                                  const QuoMessage        *message);
void     quo_replicated_answered (QuoNode                 *node,
                                  QuoReplicated           *self,
                                  const QuoMessage        *message);
void     quo_replicated_changed  (QuoNode                 *node,
                                  QuoReplicated           *self,
                                  GPtrArray               *deltas);
void     quo_replicated_see      (QuoReplicated           *self,
                                  const QuoReplicatedCell *cell);
void     quo_replicated_merge    (QuoNode                 *node,
                                  QuoReplicated           *self,
                                  const QuoMessage        *message);

/* node.c */
void quo_replicated_start   (QuoNode  *node,
                             gpointer  state);
void quo_replicated_restart (QuoNode  *node,
                             gpointer  state);

/* update.c */
void quo_replicated_request (QuoNode       *node,
                             gpointer       state,
                             const QuoOp   *op);
void quo_replicated_synced  (QuoNode       *node,
                             gpointer       state,
                             guint          write,
                             gconstpointer  item);

/* measures.c */
void quo_replicated_measure (QuoCluster         *cluster,
                             QuoReplicatedGhost *self,
                             guint               node,
                             gboolean            is_touched);
void quo_replicated_finish  (QuoCluster         *cluster,
                             gpointer            ghost);

/* monitor.c */
void quo_replicated_check       (QuoCluster *cluster,
                                 gpointer    ghost,
                                 guint       node);
void quo_replicated_clear_ghost (gpointer    ghost);
gsize quo_replicated_ghost_bytes (gconstpointer ghost,
                                  gsize         n_nodes);

/* initial.c */
void quo_replicated_read_initial (QuoInitialDisk *disk);

/* timestamps.c */
QuoStamp       quo_replicated_raw_stamp      (QuoNode                    *node,
                                              guint                       replica);
gboolean       quo_replicated_merge_register (QuoLwwRegister             *self,
                                              const QuoLwwRegister       *other);
QuoLwwRegister quo_replicated_watch_stamp    (QuoCluster                 *cluster,
                                              const QuoReplicatedHistory *history,
                                              const GArray               *seen,
                                              const QuoReplicatedFact    *fact);

extern const QuoCommentary quo_replicated_register_commentary;
extern const QuoRemedySpec quo_replicated_register_remedies[];

G_END_DECLS
