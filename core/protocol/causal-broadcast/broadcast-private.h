/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Each message goes to all processes, and none delivers an answer before its
 * question.
 *
 *   broadcast.c         a process's memory; a message that it broadcasts
 *   order.c             when a message is due, under each order
 *   recover.c           who lacks what: statuses, requests, retransmissions
 *   deliver.c           what arrives: held back, delivered, thrown away
 *   restore.c           the memory again from the disk
 *   monitor.c           invariants and measures
 *   causal-broadcast.c  what the protocol declares, and who handles what
 *
 * A message counts as broadcast, or as delivered, when that is on disk. So a process
 * keeps its log and its own latest number in a crash. A process that has lost its
 * disk cannot know which numbers it has used, and stops. The group has no views and
 * never shrinks. The others keep what a stopped process lacks, until their windows
 * are full.
 *
 * Source: Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group
 * Multicast, TOCS 1991: the protocols CBCAST and ABCAST.
 */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/causal-broadcast/rules.h"
#include "clock/vector.h"
#include "protocol/protocol.h"
#include "contract/row-cache.h"

G_BEGIN_DECLS

/* A process answers one STATUS or REQUEST with at most so many messages of an
 * origin. */
#define RESEND_MAX 16
#define VALUE_MAX  1024

typedef enum
{
  ORDER_CAUSAL,
  ORDER_FIFO,
  ORDER_NONE,
  ORDER_TOTAL
} QuoBroadcastOrder;

enum
{
  RECOVERY_STATUS,
  RECOVERY_REQUEST,
  RECOVERY_OFF
};

typedef enum
{
  ROLE_RUNNING,
  ROLE_HOLDING,
  ROLE_SEQUENCER,
  ROLE_STOPPED
} QuoBroadcastRole;

enum
{
  FIELD_ROLE,
  FIELD_CLOCK,
  FIELD_LOG,
  FIELD_DELIVERED,
  FIELD_HELD,
  FIELD_STORE,
  FIELD_OUTBOX,
  FIELD_NUMBERS,
  FIELD_STABLE,
  FIELD_UNSTABLE,
  FIELD_JOINED
};

typedef struct { gint64 message, key, value, kind, request, stamp; } LogRow;
typedef struct { gint64 waits_for, missing, value; } HeldRow;
typedef struct { gint64 value, message; } StoreRow;

enum
{
  MESSAGE_CBCAST,
  MESSAGE_RETRANSMIT,
  MESSAGE_SETS_ORDER,
  MESSAGE_STATUS,
  MESSAGE_REQUEST
};

typedef struct QUO_PAYLOAD
{
  gint64 message, origin, count, key, value, kind, request, stable;
} Cbcast;
typedef struct QUO_PAYLOAD { gint64 process, count; } CbcastItem;
typedef struct QUO_PAYLOAD { gint64 number; } SetsOrder;
typedef struct QUO_PAYLOAD { gint64 origin, count; } SetsOrderItem;
typedef struct QUO_PAYLOAD { gint64 round, delivered; } Status;
typedef struct QUO_PAYLOAD { gint64 process, delivered, has, stable; } StatusItem;
typedef struct QUO_PAYLOAD { gint64 delivered; } Request;
typedef struct QUO_PAYLOAD { gint64 origin, first, last; } RequestItem;

enum
{
  TIMER_STATUS,
  TIMER_BROADCAST
};

enum
{
  WRITE_LOG
};

enum
{
  NOTE_BROADCAST,
  NOTE_DELIVER,
  NOTE_HOLD,
  NOTE_DISCARD,
  NOTE_FULL,
  NOTE_BLOCKED,
  NOTE_STOPPED
};

typedef struct { gint64 message, key, value; } BroadcastNote;
typedef struct { gint64 message, key, value; } DeliverNote;
typedef struct { gint64 message, waits_for; } HoldNote;
typedef struct { gint64 message; } DiscardNote;
typedef struct { gint64 message; } FullNote;
typedef struct { gint64 value; } BlockedNote;
typedef struct { gint64 process; } StoppedNote;

enum
{
  COMMAND_BROADCAST
};

typedef struct { gint64 value, key; } BroadcastCommand;

enum
{
  FAULT_ON_ARRIVAL,
  FAULT_SENDER_ONLY,
  FAULT_OWN_KEYS,
  FAULT_MERGE_AT_RECEIPT,
  FAULT_DUPLICATE,
  FAULT_STAMP_OWN,
  FAULT_FROM_ZERO,
  FAULT_BEFORE_SYNC,
  FAULT_DROP_EARLY,
  FAULT_NUMBER_ON_ARRIVAL,
  FAULT_IGNORE_NUMBER
};

enum
{
  INVARIANT_CAUSAL,
  INVARIANT_FIFO,
  INVARIANT_TOTAL,
  INVARIANT_NO_DUPLICATION,
  INVARIANT_NO_CREATION,
  INVARIANT_CLOCK,
  INVARIANT_STABILITY
};

enum
{
  CAP_VALUE
};

enum
{
  MEASURE_BUFFERED,
  MEASURE_HOLD_BACK,
  MEASURE_LATENCY,
  MEASURE_ENTRIES,
  MEASURE_RETRANSMISSIONS,
  MEASURE_INVERSIONS,
  MEASURE_UNSTABLE,
  MEASURE_OVERFLOWS,
  MEASURE_UNDELIVERED,
  MEASURE_DIVERGENT
};

typedef struct
{
  int     order;
  int     recovery;
  int     sequencer;
  QuoTime status_interval;
  gint64  buffer;
  gint64  window;
  double  rate;
} QuoBroadcastOptions;

typedef enum
{
  KIND_TELL, /* concerns no key */
  KIND_WRITE,
  KIND_APPEND
} QuoBroadcastKind;

/* An item is one process's copy of a message. */
typedef struct
{
  guint          origin;
  gint64         count;     /* numbers the origin's messages, from 1 */
  gint64         name;      /* interned: "A:1" */
  gint64         key;       /* interned */
  gint64         value;     /* interned */
  gint64         kind;      /* QuoBroadcastKind */
  gint64         request;   /* interned: a client's operation, or 0 */
  QuoVectorClock stamp;     /* empty once the message is stable */
  guint          client;    /* the client that waits for the delivery */
  gint64         serial;    /* 0: nobody waits */
  gint64         waits_for; /* interned: the first missing message, while held */
  gint64         n_missing;
  QuoTime        held_at;   /* true time; QUO_TIME_NEVER: never held back */
  gboolean       is_sent;
} QuoBroadcastItem;

/* The sequencer gave this number to a message that is not delivered here yet. */
typedef struct
{
  gint64 number;
  guint  origin;
  gint64 count;
} QuoBroadcastNumber;

/* A message waits for the disk. The item is NULL when a process only joins. */
typedef struct
{
  QuoBroadcastItem *item;
  gboolean          is_delivery; /* FALSE: the message goes to the outbox */
} QuoBroadcastPending;

typedef enum
{
  FACT_INHERITED, /* the process starts with messages on its disk */
  FACT_BROADCAST,
  FACT_ARRIVED,
  FACT_HELD,  /* amount: the length of the buffer */
  FACT_OVERFLOW,
  FACT_DELIVERED,
  FACT_STABLE /* the origin's messages up to count */
} QuoBroadcastFactKind;

typedef struct
{
  QuoBroadcastFactKind kind;
  guint                origin;
  gint64               count;
  gint64               key;
  gint64               value;
  gint64               request;
  gint64               amount;  /* BROADCAST: entries of the stamp */
  QuoTime              held_at; /* DELIVERED */
} QuoBroadcastFact;

typedef struct _QuoBroadcast QuoBroadcast;

struct _QuoBroadcast
{
  guint           index;
  guint           n_nodes;
  gint64          n_own;        /* own messages that have a count */
  gint64          n_told;       /* own messages that are on disk and sent */
  QuoVectorClock  clock;        /* by origin: messages in the log, without a gap */
  QuoVectorClock  delivered;    /* by origin: those that are on disk */
  QuoVectorClock  stable;       /* by origin: those that all have delivered */
  GPtrArray      *log;          /* QuoBroadcastItem; index i is at i - 1 */
  gint64          n_delivered;  /* the length of the log on disk */
  QuoMap          where;        /* origin and count to the index in the log */
  GPtrArray      *outbox;       /* QuoBroadcastItem: own messages without a number */
  GPtrArray      *held;         /* QuoBroadcastItem, in order of arrival */
  GArray         *numbers;      /* QuoBroadcastNumber */
  QuoMap          requests;     /* request to its index in the log; -1: outbox */

  /* The process knows this of the others. */
  QuoMap          known;        /* origin to a QuoVectorClock: how many of its
                                 * messages each process has delivered */
  QuoVectorClock  heard_of;     /* by origin: the latest message that anybody has */
  QuoVectorClock  wanted;       /* by origin: the latest known at the last timeout */
  QuoVectorClock  had_log;      /* by peer: n_delivered at the peer's last STATUS */
  QuoVectorClock  had_told;     /* by peer: n_told at that time */
  gint64          heard_length; /* the longest log of anybody */
  gint64          wanted_length;
  gint64          n_rounds;
  gboolean        is_asked;     /* some peer needs a STATUS */

  /* After a restart, the first items of @log, and their entries of @where and @requests, belong
   * to the recovery cache. They keep their stamps even when they are stable. */
  const QuoBroadcast *restored; /* or NULL */
  guint               n_restored;
};

/* What the restarts of a process have derived from the beginning of its log. */
typedef struct
{
  QuoBroadcast state; /* after delivering these rows */
  QuoRowCache  store;
  guint        n_rows;
  gsize       *n_bytes; /* the total of all processes */
} QuoBroadcastCache;

typedef struct
{
  GPtrArray *processes; /* Process, by node */
  GArray    *sequence;  /* the total order, as first delivered */
  guint64    n_inversions;
  guint64    n_overflows;
  gsize      n_broadcasts;
  gsize      n_deliveries;
  gsize      n_entries; /* of all vectors */
  QuoMap     caches;     /* QuoBroadcastCache, by node */
  gsize      n_cache_bytes;
} QuoBroadcastGhost;

static inline const QuoBroadcastOptions *
quo_broadcast_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* Returns the position of a message in the log, from 1, or 0 if it is not there. */
static inline guint
quo_broadcast_index_of (const QuoBroadcast *self,
                        guint               origin,
                        gint64              count)
{
  gint64 index = quo_map_get (&self->where, quo_map_pair (origin, count));

  if (index == 0 && self->restored != NULL)
    index = quo_map_get (&self->restored->where, quo_map_pair (origin, count));

  return (guint) index;
}

/* Returns the position in the log of a request's first message, -1 if that is in the outbox, or
 * 0 if there is none. */
static inline gint64
quo_broadcast_index_of_request (const QuoBroadcast *self,
                                gint64              request)
{
  gint64 index = quo_map_get (&self->requests, request);

  return index == 0 && self->restored != NULL ? quo_map_get (&self->restored->requests, request)
                                              : index;
}

typedef void QuoBroadcastHandler (QuoNode          *node,
                                  QuoBroadcast     *self,
                                  const QuoMessage *message);

QuoBroadcastHandler quo_broadcast_take;         /* deliver.c */
QuoBroadcastHandler quo_broadcast_take_numbers; /* deliver.c */
QuoBroadcastHandler quo_broadcast_heard;        /* recover.c */
QuoBroadcastHandler quo_broadcast_requested;    /* recover.c */

/* broadcast.c */
guint             quo_broadcast_sequencer   (const QuoNode          *node);
gboolean          quo_broadcast_has_sequencer (const QuoNode          *node,
                                             const QuoBroadcast     *self);
gboolean          quo_broadcast_is_numbered (const QuoNode          *node,
                                             const QuoBroadcast     *self);
QuoBroadcastItem *quo_broadcast_item_new    (guint                   origin,
                                             gint64                  count);
void              quo_broadcast_item_free   (gpointer                item);
void              quo_broadcast_init        (QuoNode                *node,
                                             QuoBroadcast           *self);
void              quo_broadcast_clear       (gpointer                state);
gint64            quo_broadcast_name        (QuoNode                *node,
                                             guint                   origin,
                                             gint64                  count);
void              quo_broadcast_add_fact    (QuoNode                *node,
                                             QuoBroadcastFactKind    kind,
                                             const QuoBroadcastItem *item,
                                             gint64                  amount);
gboolean          quo_broadcast_may         (QuoNode                *node,
                                             const QuoBroadcast     *self);
void              quo_broadcast_originate   (QuoNode                *node,
                                             QuoBroadcast           *self,
                                             QuoBroadcastItem       *item);
void              quo_broadcast_send        (QuoNode                *node,
                                             QuoBroadcast           *self,
                                             const QuoBroadcastItem *item,
                                             guint                   message,
                                             guint                   to);
void              quo_broadcast_tell        (QuoNode                *node,
                                             QuoBroadcast           *self,
                                             QuoBroadcastItem       *item);
QuoBroadcastItem *quo_broadcast_find        (const GPtrArray        *items,
                                             guint                   origin,
                                             gint64                  count);
void              quo_broadcast_enter       (QuoBroadcast           *self,
                                             QuoBroadcastItem       *item);
void              quo_broadcast_accept      (QuoNode                *node,
                                             QuoBroadcast           *self,
                                             QuoBroadcastItem       *item);

/* order.c */
int      quo_broadcast_find_awaited (QuoBroadcastOrder     order,
                                     const QuoVectorClock *clock,
                                     const QuoVectorClock *stamp,
                                     guint                 origin,
                                     gboolean              own_keys);
gboolean quo_broadcast_is_due       (QuoBroadcastOrder     order,
                                     const QuoVectorClock *clock,
                                     const QuoVectorClock *stamp,
                                     guint                 origin,
                                     gboolean              own_keys);
gboolean quo_broadcast_find_missing (const QuoVectorClock *clock,
                                     const QuoVectorClock *stamp,
                                     guint                 origin,
                                     guint                *ret_first,
                                     gint64               *ret_n_missing);

/* recover.c */
void                      quo_broadcast_learn_stable (QuoNode            *node,
                                                      QuoBroadcast       *self,
                                                      guint               origin,
                                                      gint64              count);
void                      quo_broadcast_learn        (QuoNode            *node,
                                                      QuoBroadcast       *self,
                                                      guint               process,
                                                      guint               origin,
                                                      gint64              count);
gint64                    quo_broadcast_n_unstable   (const QuoBroadcast *self);
void                      quo_broadcast_stay_awake   (QuoNode            *node,
                                                      QuoBroadcast       *self);
void                      quo_broadcast_status       (QuoNode            *node,
                                                      QuoBroadcast       *self);
const QuoBroadcastNumber *quo_broadcast_find_number  (const QuoBroadcast *self,
                                                      gint64              number);

/* deliver.c */
void quo_broadcast_apply   (QuoNode                *node,
                            QuoBroadcast           *self,
                            QuoRowCache            *cache,
                            const QuoBroadcastItem *item);
void quo_broadcast_count   (QuoBroadcast           *self,
                            guint                   origin);
void quo_broadcast_deliver (QuoNode                *node,
                            QuoBroadcast           *self,
                            QuoBroadcastItem       *item);
void quo_broadcast_settle  (QuoNode                *node,
                            QuoBroadcast           *self);

/* restore.c */
void quo_broadcast_cache_clear (QuoBroadcastCache *self);
void quo_broadcast_restore (QuoNode      *node,
                            QuoBroadcast *self);

/* monitor.c */
gpointer quo_broadcast_recovery_cache (gpointer ghost, guint node);
void quo_broadcast_check       (QuoCluster *cluster,
                                gpointer    ghost,
                                guint       node);
void quo_broadcast_finish      (QuoCluster *cluster,
                                gpointer    ghost);
void quo_broadcast_clear_ghost (gpointer    ghost);
gsize quo_broadcast_ghost_bytes (gconstpointer ghost,
                                 gsize         n_nodes);

/* initial.c */
void quo_broadcast_read_initial (QuoInitialDisk *disk);

extern const QuoCommentary quo_causal_broadcast_commentary;
extern const QuoRemedySpec quo_causal_broadcast_remedies[];

G_END_DECLS
