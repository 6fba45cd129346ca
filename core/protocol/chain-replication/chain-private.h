/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The servers form a chain. Writes go from the head to the tail. The tail answers
 * reads; under CRAQ every server does.
 *
 *   history.c            a server's history in memory, mirrored in the fields
 *   master.c             who is in the chain
 *   join.c               heartbeats, and coming back at the tail with a copy of its
 *                        history
 *   reads.c              the tail's reads and CRAQ's
 *   server.c             a server: writes down, acknowledgements up
 *   monitor.c            invariants and measures
 *   chain-replication.c  what the protocol declares, and who handles what
 *
 * A server has an update on disk before it passes the update on, so it can resume after
 * a restart. A server that was taken out or lost its disk copies the tail's history and
 * becomes the new tail. The master must keep its disk. A server serves only under a
 * lease from the master, so it stops before the master can take it out.
 *
 * Source: van Renesse and Schneider, Chain Replication for Supporting High Throughput
 * and Availability, OSDI 2004; Terrace and Freedman, Object Storage on CRAQ, USENIX
 * ATC 2009.
 */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

#define FIRST_EPOCH 1

typedef enum
{
  ROLE_SPARE,
  ROLE_HEAD,
  ROLE_MIDDLE,
  ROLE_TAIL,
  ROLE_SINGLE,
  ROLE_MASTER
} QuoChainRole;

enum
{
  FIELD_ROLE,
  FIELD_EPOCH,
  FIELD_CHAIN,
  FIELD_PREDECESSOR,
  FIELD_SUCCESSOR,
  FIELD_HISTORY,
  FIELD_COMMIT,
  FIELD_STORE,
  FIELD_DIRTY,
  FIELD_LEASE,
  FIELD_SINCE
};

typedef struct { gint64 server, place; } ChainRow;
typedef struct QUO_PAYLOAD { gint64 key, value, client, serial; } HistoryRow;
typedef struct { gint64 value, version; } StoreRow; /* the dirty values have it too */

enum
{
  MESSAGE_UPDATE,
  MESSAGE_ACK,
  MESSAGE_RESUME,
  MESSAGE_VERSION_QUERY,
  MESSAGE_VERSION,
  MESSAGE_HEARTBEAT,
  MESSAGE_LEASE,
  MESSAGE_CONFIGURE,
  MESSAGE_JOIN,
  MESSAGE_HISTORY
};

typedef struct QUO_PAYLOAD { gint64 epoch, index, key, value, client, serial; } Update;
typedef struct QUO_PAYLOAD { gint64 epoch, index; } Ack;
typedef struct QUO_PAYLOAD { gint64 epoch, index; } Resume;
typedef struct QUO_PAYLOAD { gint64 epoch, key, client, serial; } VersionQuery;
typedef struct QUO_PAYLOAD { gint64 epoch, key, version, client, serial; } Version;
typedef struct QUO_PAYLOAD { gint64 epoch, sent_at, complete; } Heartbeat;
typedef struct QUO_PAYLOAD { gint64 epoch, asked_at; } Lease;
typedef struct QUO_PAYLOAD
{
  gint64 epoch, predecessor, successor, head, tail, member, place;
} Configure;
typedef struct QUO_PAYLOAD { gint64 epoch, index; } Join;
typedef struct QUO_PAYLOAD { gint64 epoch, first, last; } History;

enum
{
  TIMER_HEARTBEAT,
  TIMER_DETECT
};

enum
{
  WRITE_CHAIN,
  WRITE_HISTORY,
  WRITE_PLACE
};

enum
{
  NOTE_CONFIGURED,
  NOTE_REMOVED,
  NOTE_COMMIT,
  NOTE_ADDED
};

typedef struct { gint64 epoch; } ConfiguredNote;
typedef struct { gint64 server; } RemovedNote;
typedef struct { gint64 index, key, value; } CommitNote;
typedef struct { gint64 server; } AddedNote;

enum
{
  FAULT_ACK_AT_HEAD,
  FAULT_READ_DIRTY,
  FAULT_READ_CLEAN,
  FAULT_SKIP_RESEND,
  FAULT_NO_LEASE,
  FAULT_JOIN_EMPTY
};

enum
{
  INVARIANT_PROPAGATION,
  INVARIANT_ACKNOWLEDGED_KEPT,
  INVARIANT_READ_COMMITTED,
  INVARIANT_READ_LATEST
};

enum
{
  CAP_EARLY
};

#define EARLY_MAX 256

enum
{
  MEASURE_COMMIT_LATENCY,
  MEASURE_RECONFIGURATION_TIME,
  MEASURE_VERSION_QUERIES,
  MEASURE_LOCAL_READS,
  MEASURE_COMMITTED,
  MEASURE_MESSAGES_PER_WRITE
};

enum
{
  READS_TAIL,
  READS_ANY
};

typedef struct
{
  int     reads;
  int     master;
  QuoTime heartbeat_interval;
  QuoTime detection_timeout;
} QuoChainOptions;

typedef struct
{
  gint64  key;
  gint64  value;
  gint64  client;
  gint64  serial;
  guint64 hash; /* covers this update and all before it */
} QuoChainUpdate;

/* This read waits for the tail to tell the committed version. */
typedef struct
{
  gint64 client;
  gint64 serial;
  gint64 key;
} QuoChainRead;

typedef enum
{
  FACT_ACKNOWLEDGED, /* index */
  FACT_CONFIGURED,
  FACT_APPENDED,     /* index: the head has taken it */
  FACT_READ_BEGAN,   /* client, serial, key */
  FACT_READ_ENDED    /* and index: the version */
} QuoChainFactKind;

typedef struct
{
  QuoChainFactKind kind;
  gint64           index;
  QuoChainRead     read;
} QuoChainFact;

/* The master knows this about each server. */
typedef struct
{
  QuoTime  heard_at;
  gint64   place; /* epoch in which it was put into the chain */
  gboolean is_complete;
} QuoChainServer;

/* A write puts the history on disk up to this length, unless it is cut meanwhile. */
typedef struct { gint64 generation, length; } QuoChainWritten;

typedef struct
{
  guint           index;
  guint           n_nodes;
  gint64          epoch;
  int             head;
  int             tail;
  int             predecessor;
  int             successor;
  GArray         *history;     /* QuoChainUpdate; index i is at i - 1 */
  gint64          commit;
  gint64          synced;      /* the history is on disk up to here */
  gint64          generation;  /* goes up when the history is cut */
  gboolean        is_new;      /* it has its first disk, and no later place on it */
  gboolean        is_placed;   /* the server has got CONFIGURE since it started */
  gint64          place;       /* epoch in which it was put into the chain */
  gint64          since;       /* the place for which its history is complete */
  gboolean        is_complete; /* the server has all acknowledged updates; a spare had
                                * them when it asked the tail */
  gint64          last_commit; /* the commit at the previous heartbeat */
  gint64          last_length;
  QuoMap          latest;      /* key to index of its latest update */
  QuoMap          sessions;    /* client to index of its latest update */
  QuoMap          early;       /* index to the fields of an UPDATE */
  GArray         *reads;       /* QuoChainRead */
  QuoTime         lease_until; /* by its own clock */

  /* Only the master uses these. */
  GArray         *chain;       /* guint, from head to tail */
  QuoChainServer *servers;     /* by index */
  gboolean        is_written;  /* the chain is on disk */
} QuoChain;

typedef struct
{
  GArray   *committed;   /* guint64: hash of each committed update, by index */
  QuoMap    latest;      /* key to index of its latest committed update */
  QuoMap    begun;       /* (client, serial) to committed version of the key */
  GArray   *appended_at; /* QuoTime, by index */
  gboolean *is_member;   /* by node, as last seen */
  guint     n_local_reads;
  QuoTime   crashed_at;  /* when a member of the chain crashed, or QUO_TIME_NEVER */
  guint     crashed;
  gint64    crash_epoch;
  gint64    top_epoch;
} QuoChainGhost;

#define RESEND_MAX 16

static inline gint64
quo_chain_length (const QuoChain *self)
{
  return self->history->len;
}

static inline const QuoChainUpdate *
quo_chain_update (const QuoChain *self,
                  gint64          index)
{
  g_assert (index >= 1 && index <= quo_chain_length (self));

  return &g_array_index (self->history, QuoChainUpdate, index - 1);
}

/* The master is the node that the option names, or else the last one. */
static inline guint
quo_chain_master_of (const QuoChainOptions *options,
                     guint                  n_nodes)
{
  return MIN ((guint) options->master, n_nodes - 1);
}

static inline const QuoChainOptions *
quo_chain_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* A handler receives one kind of message. */
typedef void QuoChainHandler (QuoNode          *node,
                              QuoChain         *self,
                              const QuoMessage *message);

QuoChainHandler quo_chain_on_join;          /* join.c */
QuoChainHandler quo_chain_on_history;       /* join.c */
QuoChainHandler quo_chain_on_heartbeat;     /* master.c */
QuoChainHandler quo_chain_on_version_query; /* reads.c */
QuoChainHandler quo_chain_on_version;       /* reads.c */
QuoChainHandler quo_chain_on_update;        /* server.c */
QuoChainHandler quo_chain_on_ack;           /* server.c */
QuoChainHandler quo_chain_on_resume;        /* server.c */
QuoChainHandler quo_chain_on_configure;     /* server.c */
QuoChainHandler quo_chain_on_lease;         /* server.c */

/* history.c */
void     quo_chain_load       (QuoNode          *node,
                               QuoChain         *self);
void     quo_chain_append     (QuoNode          *node,
                               QuoChain         *self,
                               const HistoryRow *row);
void     quo_chain_cut        (QuoNode          *node,
                               QuoChain         *self,
                               gint64            length);
void     quo_chain_commit     (QuoNode          *node,
                               QuoChain         *self,
                               gint64            index);
gboolean quo_chain_is_serving (QuoNode          *node,
                               const QuoChain   *self);
void     quo_chain_save       (QuoNode          *node,
                               QuoChain         *self,
                               guint             write);

/* master.c */
void quo_chain_master_tell    (QuoNode  *node,
                               QuoChain *self);
void quo_chain_master_start   (QuoNode  *node,
                               QuoChain *self);
void quo_chain_master_restart (QuoNode  *node,
                               QuoChain *self);
void quo_chain_master_look    (QuoNode  *node,
                               QuoChain *self);

/* join.c */
void quo_chain_serve       (QuoNode  *node,
                            QuoChain *self);
void quo_chain_send_update (QuoNode  *node,
                            QuoChain *self,
                            gint64    index);
void quo_chain_beat        (QuoNode  *node,
                            QuoChain *self);

/* reads.c */
void quo_chain_read (QuoNode     *node,
                     QuoChain    *self,
                     const QuoOp *op);

/* server.c */
void quo_chain_commit_as_tail (QuoNode     *node,
                               QuoChain    *self);
void quo_chain_take_write     (QuoNode     *node,
                               QuoChain    *self,
                               const QuoOp *op);

/* monitor.c */
void quo_chain_check       (QuoCluster *cluster,
                            gpointer    ghost,
                            guint       node);
void quo_chain_finish      (QuoCluster *cluster,
                            gpointer    ghost);
void quo_chain_clear_ghost (gpointer    ghost);
gsize quo_chain_ghost_bytes (gconstpointer ghost,
                             gsize         n_nodes);

/* initial.c */
void quo_chain_read_initial (QuoInitialDisk *disk);

extern const QuoCommentary quo_chain_replication_commentary;
extern const QuoRemedySpec quo_chain_replication_remedies[];

G_END_DECLS
