/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "clock/version.h"
#include "protocol/protocol.h"
#include "protocol/quorum-store/rules.h"

G_BEGIN_DECLS

typedef enum
{
  ROLE_REPLICA,
  ROLE_PROXY,
  ROLE_COORDINATING
} QuoQuorumRole;

typedef enum
{
  FIELD_ROLE,
  FIELD_STORE,
  FIELD_HINTS,
  FIELD_REQUESTS,
  FIELD_SUSPECTS,
  FIELD_FLOOR
} QuoQuorumField;

typedef struct { gint64 op, key, answers, needed; } RequestsRow;

typedef enum
{
  MESSAGE_WRITE,
  MESSAGE_WRITE_ACK,
  MESSAGE_READ,
  MESSAGE_READ_REPLY,
  MESSAGE_REPAIR,
  MESSAGE_HINT,
  MESSAGE_HANDOFF,
  MESSAGE_HANDOFF_ACK,
  MESSAGE_DIGEST,
  MESSAGE_WANT,
  N_MESSAGES
} QuoQuorumMessage;

typedef struct QUO_PAYLOAD { gint64 request; } WriteAck;
typedef struct QUO_PAYLOAD { gint64 request, key; } Read;
typedef struct QUO_PAYLOAD { gint64 hint; } HandoffAck;
typedef struct QUO_PAYLOAD { gint64 from, to; } Digest;
typedef struct QUO_PAYLOAD { gint64 key; } WantItem;

typedef enum
{
  TIMER_REQUEST,
  TIMER_FALLBACK,
  TIMER_HANDOFF,
  TIMER_ANTI_ENTROPY,
  TIMER_TOMBSTONE,
  TIMER_SUSPICION
} QuoQuorumTimer;

typedef enum
{
  WRITE_VALUE,
  WRITE_HINT,
  WRITE_REPAIR
} QuoQuorumWrite;

typedef enum
{
  NOTE_WRITTEN,
  NOTE_UNKNOWN,
  NOTE_UNAVAILABLE,
  NOTE_SUSPECTS,
  NOTE_HINTS,
  NOTE_HANDED_OVER,
  NOTE_REPAIRS,
  NOTE_SIBLINGS,
  NOTE_DROPS
} QuoQuorumNote;

typedef struct { gint64 key, value; } WrittenNote;
typedef struct { gint64 key, answers, needed; } UnknownNote;
typedef struct { gint64 node; } SuspectsNote;
typedef struct { gint64 node, key; } HintsNote;
typedef struct { gint64 node, key; } HandedOverNote;
typedef struct { gint64 node, key; } RepairsNote;
typedef struct { gint64 key, values; } SiblingsNote;
typedef struct { gint64 key; } DropsNote;

typedef enum
{
  FAULT_ACK_BEFORE_QUORUM,
  FAULT_ACK_BEFORE_SYNC,
  FAULT_COUNT_HINT,
  FAULT_COUNT_TWICE,
  FAULT_NO_DOT,
  FAULT_TRUST_CLOCK,
  FAULT_DROP_TOMBSTONE_EARLY
} QuoQuorumFault;

typedef enum
{
  INVARIANT_WRITE_QUORUM,
  INVARIANT_OVERLAP,
  INVARIANT_READ_ORDER,
  INVARIANT_VERSIONS_RISE,
  INVARIANT_STAMPS_RISE,
  INVARIANT_DELETED,
  INVARIANT_ONE_VALUE,
  INVARIANT_SIBLINGS_KEPT
} QuoQuorumInvariant;

enum
{
  CAP_SIBLINGS,
  CAP_MERGE,
  CAP_PARTS
};

/* A larger cluster has no figure for t-visibility. */
#define MAX_PARTS 64

typedef enum
{
  MEASURE_READ_LATENCY,
  MEASURE_WRITE_LATENCY,
  MEASURE_FRESH,
  MEASURE_STALENESS,
  MEASURE_K_STALENESS,
  MEASURE_WITHIN_2,
  MEASURE_WITHIN_3,
  MEASURE_WITHIN_5,
  MEASURE_WITHIN_10,
  MEASURE_T_VISIBILITY,
  MEASURE_SIBLINGS,
  MEASURE_INVERSIONS,
  MEASURE_LOST_WRITES,
  MEASURE_DIVERGENT,
  MEASURE_REPAIRS,
  MEASURE_HINTS,
  MEASURE_MESSAGES
} QuoQuorumMeasure;

typedef enum
{
  PURPOSE_CONTACT,
  PURPOSE_PEER,
  PURPOSE_NUMBER
} QuoQuorumChance;

typedef enum
{
  LEVEL_NUMBER,
  LEVEL_ONE,
  LEVEL_QUORUM,
  LEVEL_ALL,
  LEVEL_LOCAL_QUORUM,
  LEVEL_LOCAL_ONE
} QuoQuorumLevel;

typedef enum
{
  CONFLICTS_LAST_WRITER_WINS,
  CONFLICTS_SIBLINGS
} QuoQuorumConflicts;

typedef enum
{
  REPAIR_OFF,
  REPAIR_ASYNCHRONOUS,
  REPAIR_SYNCHRONOUS
} QuoQuorumReadRepair;

typedef enum
{
  CONTACT_ALL,
  CONTACT_QUORUM
} QuoQuorumContact;

typedef struct
{
  gint64   n_replicas;
  gint64   read_quorum;
  gint64   write_quorum;
  gint     read_level;
  gint     write_level;
  gint     contact;
  gint     conflicts;
  gint     read_repair;
  gboolean has_write_back;
  gboolean is_sloppy;
  gboolean has_handoff;
  gint64   n_proxies;
  gint64   n_tokens;
  QuoTime  request_timeout;
  QuoTime  fallback_after;
  QuoTime  suspicion;
  QuoTime  handoff_interval;
  QuoTime  anti_entropy_interval;
  gint64   anti_entropy_keys;
  QuoTime  tombstone_life;
} QuoQuorumOptions;

/* A record is a replica's state of one key, and a row of its store. An unknown key
 * has QUO_QUORUM_NOTHING. A tombstone has no value, but a stamp or a version. */
typedef struct QUO_PAYLOAD
{
  gint64 value;   /* interned; siblings are joined into one text */
  gint64 stamp;   /* last writer wins: the client's clock; siblings: the time of the
                   * deletion */
  gint64 node;    /* last writer wins: the client */
  gint64 version; /* siblings: their dots and context, interned */
} QuoQuorumRecord;

#define QUO_QUORUM_NOTHING { .node = QUO_NO_NODE }

/* Both nodes and the monitor need texts and options. One of these two is set. */
typedef struct
{
  QuoNode    *node;
  QuoCluster *cluster;
} QuoQuorumWorld;

/* Write, ReadReply, Repair and Handoff have these fields. The request of a Handoff is
 * its hint. */
typedef struct QUO_PAYLOAD
{
  gint64          request;
  gint64          key;
  QuoQuorumRecord record;
} Keyed;

typedef struct QUO_PAYLOAD
{
  gint64          request;
  gint64          stands_for;
  gint64          key;
  QuoQuorumRecord record;
} Hint;

typedef struct { gint64 stands_for, key, value, version; } HintsRow;

typedef struct QUO_PAYLOAD { gint64 key, stamp, writer, version; } DigestItem;
G_STATIC_ASSERT (offsetof (DigestItem, key) == 0); /* for quo_keys_below () */

/* A coordinator knows this of each node that it has asked. */
typedef struct
{
  guint           node;
  int             stands_for; /* home replica that does not answer, or none */
  gboolean        has_answered;
  gboolean        is_replaced;
  gboolean        is_repairing; /* a repair is on its way, and waited for */
  QuoQuorumRecord record;       /* what the node answered, or was given since */
} QuoQuorumAsked;

typedef enum
{
  PHASE_ASKING,
  PHASE_WRITING_BACK,
  PHASE_ANSWERED
} QuoQuorumPhase;

/* A request is a client's operation at its coordinator. */
typedef struct
{
  gint64          id;
  QuoOpKind       kind;
  guint           client;
  gint64          serial;
  gint64          key;
  QuoQuorumPhase  phase;
  guint32         counted;   /* quo_poll_bit () of each node whose answer was counted */
  QuoQuorumRecord record;    /* to be written, or to be answered */
  QuoQuorumRecord newest;    /* merges all answers to a read, even late ones */
  QuoDot          dot;       /* names a write among siblings */
  guint           n_needed;
  guint           n_homes;
  gboolean        is_local;  /* only the coordinator's region counts */
  gboolean        is_sloppy;
  gboolean        is_own_first; /* waits for the coordinator's own disk */
  guint           n_counted;
  GArray         *asked;     /* QuoQuorumAsked */
} QuoQuorumRequest;

/* This item waits for a durable write, and says who is answered then. */
typedef struct
{
  gboolean        is_empty; /* nothing waits for this write */
  int             to;       /* QUO_NO_NODE: nobody */
  guint           message;  /* the kind of the answer */
  gint64          request;  /* the request or hint that the answer names */
  int             stands_for;
  gint64          key;
  QuoQuorumRecord record;
} QuoQuorumSync;

typedef enum
{
  FACT_RESTARTED,
  FACT_STORED,
  FACT_DURABLE,
  FACT_DURABLE_HINT, /* peer: the replica that the hint is for */
  FACT_PUT,          /* record: after; before, context, is_deletion */
  FACT_BEGAN_WRITE,  /* id, record, client, serial */
  FACT_WROTE,        /* the same, and dot, n_needed, n_homes, is_promised */
  FACT_BEGAN_READ,   /* id */
  FACT_SERVED,       /* id, peer: the coordinator */
  FACT_ANSWERED_BY,  /* id, peer */
  FACT_READ,         /* id, record, n_needed, n_homes, is_promised */
  FACT_GAVE_UP       /* id */
} QuoQuorumFactKind;

typedef struct
{
  QuoQuorumFactKind kind;
  gint64            key;
  gint64            id;
  guint             peer;
  guint             n_needed;
  guint             n_homes;
  gboolean          is_deletion;
  gboolean          is_promised; /* a quorum in the strict sense */
  QuoQuorumRecord   record;
  QuoQuorumRecord   before;
  gint64            context;
  QuoDot            dot; /* n is 0 except for a write among siblings */
  guint             client;
  gint64            serial;
} QuoQuorumFact;

/* A replica answers its own node's coordinator through this, and that of another node
 * by a message. There is no record in an acknowledgement. */
typedef void (*QuoQuorumAnswerFunc) (QuoNode *node, gpointer state, guint from,
                                     gint64 id, const QuoQuorumRecord *record);

typedef struct
{
  QuoMap               requests;   /* id -> QuoQuorumRequest */
  QuoQuorumAnswerFunc  answer;
  QuoMap               unsynced;   /* key -> writes on their way to disk */
  QuoMap               hinted;     /* key -> its hints, gint64 in order */
  GArray              *suspected;  /* QuoTime by node: until when */
  gint64               next_request;
  gint64               last_hint;
  gint64               cursor;     /* anti-entropy: the last key compared */
  gint64               last_tried; /* the hint that was sent last */
  guint                n_open;
  guint                n_suspected;
  gboolean             has_handoff_timer;
} QuoQuorum;

/* A commit is a write that was acknowledged to its client. */
typedef struct
{
  QuoQuorumRecord record;
  QuoDot          dot;
  QuoTime         began; /* when the client first asked */
  QuoTime         time;
  gboolean        is_lost; /* an earlier write has a later stamp */
  guint           n_needed;
  guint           n_homes;
  gboolean        is_promised;
} QuoQuorumCommit;

/* A read returned this record, which was newer than all returned before. */
typedef struct
{
  QuoQuorumRecord record;
  QuoTime         ended;
} QuoQuorumReturned;

typedef struct
{
  guint           holder;
  guint           stands_for;
  QuoQuorumRecord record;
} QuoQuorumKept;

/* The monitor knows this of one replica's copy of a key. */
typedef struct
{
  QuoQuorumRecord now;
  QuoQuorumRecord durable;
} QuoQuorumCopy;

typedef struct
{
  gint64         key;
  guint          n_commits;
  GArray        *commits;  /* QuoQuorumCommit, by stamp; empty among siblings */
  GArray        *begun;    /* the same, by when they began */
  GPtrArray     *writers;  /* siblings: for each node a GArray of QuoQuorumCommit by
                            * dot, or NULL */
  GArray        *returned; /* QuoQuorumReturned, from old to new */
  GArray        *kept;     /* QuoQuorumKept */
  GPtrArray     *watches;  /* QuoQuorumWatch, borrowed */
  QuoQuorumCopy  copies[]; /* by node */
} QuoQuorumSeen;

/* The monitor knows this of one replica's part in a read. */
typedef struct
{
  QuoTime  arrived;      /* when the replica got the target; NEVER: not yet */
  QuoTime  served;       /* when the read reached the replica; NEVER: not yet */
  gboolean is_responder; /* the coordinator used this replica's answer */
} QuoQuorumPart;

/* The monitor watches an operation until all its figures are known. */
typedef struct
{
  QuoTime         start;
  gboolean        is_finished;
  gboolean        has_target; /* a write was acknowledged before the start */
  QuoQuorumRecord target;     /* the latest such write */
  QuoTime         committed;  /* when the target was acknowledged */
  guint           n_parts;    /* 0: a write, or siblings */
  QuoQuorumPart   parts[];
} QuoQuorumWatch;

/* The monitor keeps the stamp of each client's latest write. */
typedef struct
{
  gint64 serial;
  gint64 stamp;
} QuoQuorumStamp;

typedef struct
{
  QuoMap     keys;    /* key -> QuoQuorumSeen, which the list owns */
  GPtrArray *list;    /* QuoQuorumSeen, in the order of their first mention */
  QuoMap     watches; /* coordinator and id -> QuoQuorumWatch */
  QuoMap     values;  /* stamp and writer, or dot, to value */
  GPtrArray *given;   /* the values that at first only their writer had */
  QuoMap     clients; /* client to QuoQuorumStamp */
  guint64    n_cells;
  guint64    n_inversions;
  guint64    n_lost;
  gsize      n_bytes; /* in the arrays of all QuoQuorumSeen */
} QuoQuorumGhost;

extern const QuoQuorumRecord quo_quorum_nothing;

/* The first nodes keep data; the others are proxies. */
static inline guint
quo_quorum_n_data (const QuoQuorumOptions *options,
                   guint                   n_nodes)
{
  return (guint) MAX (1, (gint64) n_nodes - options->n_proxies);
}

static inline const QuoQuorumOptions *
quo_quorum_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* Returns whether @other did not answer lately. */
static inline gboolean
quo_quorum_is_suspected (QuoNode   *node,
                         QuoQuorum *self,
                         guint      other)
{
  return self->n_suspected > 0
         && g_array_index (self->suspected, QuoTime, other) > quo_node_now (node);
}

static inline const char *
quo_quorum_text (const QuoQuorumWorld *world,
                 gint64                name)
{
  return world->node != NULL ? quo_node_text (world->node, name)
                             : quo_cluster_text (world->cluster, name);
}

/* Returns whether the key was never heard of. */
static inline gboolean
quo_quorum_is_nothing (const QuoQuorumRecord *self)
{
  return self->value == 0 && self->stamp == 0 && self->version == 0;
}

/* Returns whether the key was deleted. */
static inline gboolean
quo_quorum_is_tombstone (const QuoQuorumRecord *self)
{
  return self->value == 0 && !quo_quorum_is_nothing (self);
}

/* record.c */
const QuoQuorumOptions *quo_quorum_options_of    (const QuoQuorumWorld  *world);
guint                   quo_quorum_n_nodes_of    (const QuoQuorumWorld  *world);
gboolean                quo_quorum_is_siblings   (const QuoQuorumWorld  *world);
int                     quo_quorum_compare       (const QuoQuorumRecord *a,
                                                  const QuoQuorumRecord *b);
QuoVersions            *quo_quorum_decode        (const QuoQuorumWorld  *world,
                                                  const QuoQuorumRecord *self);
void                    quo_quorum_encode        (QuoNode               *node,
                                                  const QuoVersions     *versions,
                                                  QuoTime                deleted,
                                                  QuoQuorumRecord       *ret_record);
gint64                  quo_quorum_context       (QuoNode               *node,
                                                  const QuoQuorumRecord *record);
void                    quo_quorum_parse_context (const QuoQuorumWorld  *world,
                                                  gint64                 context,
                                                  QuoVersionVector      *ret_vector);
guint                   quo_quorum_n_values      (const QuoQuorumWorld  *world,
                                                  const QuoQuorumRecord *record);
gboolean                quo_quorum_covers        (const QuoQuorumWorld  *world,
                                                  const QuoQuorumRecord *self,
                                                  const QuoQuorumRecord *other);
gboolean                quo_quorum_merge         (QuoNode               *node,
                                                  QuoQuorumRecord       *self,
                                                  const QuoQuorumRecord *other);

/* replica.c */
QuoQuorumRecord quo_quorum_get           (QuoNode               *node,
                                          gint64                 key);
void            quo_quorum_bury          (QuoNode               *node,
                                          QuoQuorum             *self,
                                          gint64                 key);
gboolean        quo_quorum_learn         (QuoNode               *node,
                                          gint64                 key,
                                          const QuoQuorumRecord *record);
void            quo_quorum_sync          (QuoNode               *node,
                                          QuoQuorum             *self,
                                          guint                  write,
                                          const QuoQuorumSync   *sync);
gboolean        quo_quorum_is_settled    (QuoNode               *node,
                                          QuoQuorum             *self,
                                          gint64                 key);
void            quo_quorum_serve         (QuoNode               *node,
                                          QuoQuorum             *self,
                                          guint                  coordinator,
                                          gint64                 request,
                                          gint64                 key);
void            quo_quorum_synced        (QuoNode               *node,
                                          gpointer               state,
                                          guint                  write,
                                          gconstpointer          item);
void            quo_quorum_keep_hint     (QuoNode               *node,
                                          QuoQuorum             *self,
                                          const QuoQuorumSync   *sync);
void            quo_quorum_hand_over     (QuoNode               *node,
                                          QuoQuorum             *self);
void            quo_quorum_forget_hint   (QuoNode               *node,
                                          QuoQuorum             *self,
                                          gint64                 hint);
void            quo_quorum_replica_start (QuoNode               *node,
                                          QuoQuorum             *self);
void            quo_quorum_take          (QuoNode               *node,
                                          QuoQuorum             *self,
                                          const QuoMessage      *message);
void            quo_quorum_take_hint     (QuoNode               *node,
                                          QuoQuorum             *self,
                                          const QuoMessage      *message);

/* ring.c */
gboolean quo_quorum_is_replica (const QuoQuorumOptions *options,
                                guint                   n_nodes,
                                const char             *key,
                                guint                   index);
guint    quo_quorum_n_replicas (const QuoQuorumOptions  *options,
                                guint                    n_nodes);
guint    quo_quorum_preference (const QuoQuorumWorld    *world,
                                gint64                   key,
                                guint                  **ret_nodes);
gboolean quo_quorum_is_home    (const QuoQuorumWorld    *world,
                                gint64                   key,
                                guint                    index);
guint    quo_quorum_needed     (const QuoQuorumOptions  *options,
                                gboolean                 is_read,
                                gint                     level,
                                guint                    n_homes,
                                guint                    n_local);

/* anti-entropy.c */
void quo_quorum_compare_with_neighbour (QuoNode          *node,
                                        QuoQuorum        *self);
void quo_quorum_compare_digest         (QuoNode          *node,
                                        QuoQuorum        *self,
                                        const QuoMessage *digest);
void quo_quorum_wanted                 (QuoNode          *node,
                                        QuoQuorum        *self,
                                        const QuoMessage *want);

/* contact.c */
void quo_quorum_suspect (QuoNode          *node,
                         QuoQuorum        *self,
                         guint             other);
void quo_quorum_trust   (QuoNode          *node,
                         QuoQuorum        *self,
                         guint             other);
void quo_quorum_ask     (QuoNode          *node,
                         QuoQuorum        *self,
                         QuoQuorumRequest *request,
                         guint             to,
                         int               stands_for);
void quo_quorum_choose  (QuoNode          *node,
                         QuoQuorum        *self,
                         QuoQuorumRequest *request);

/* coordinator.c */
void quo_quorum_request_free (gpointer               request);
void quo_quorum_hear         (QuoNode               *node,
                              gpointer               state,
                              guint                  from,
                              gint64                 id,
                              const QuoQuorumRecord *record);
void quo_quorum_fall_back    (QuoNode               *node,
                              QuoQuorum             *self,
                              gint64                 id);
void quo_quorum_give_up      (QuoNode               *node,
                              QuoQuorum             *self,
                              gint64                 id);
void quo_quorum_request      (QuoNode               *node,
                              gpointer               state,
                              const QuoOp           *op);

/* measures.c */
void quo_quorum_watch_copy (QuoCluster          *cluster,
                            QuoQuorumSeen       *seen,
                            guint                node);
void quo_quorum_watch      (QuoCluster          *cluster,
                            QuoQuorumGhost      *self,
                            QuoQuorumSeen       *seen,
                            guint                node,
                            const QuoQuorumFact *fact);
void quo_quorum_finish     (QuoCluster          *cluster,
                            gpointer             ghost);

/* monitor.c */
void quo_quorum_check       (QuoCluster *cluster,
                             gpointer    ghost,
                             guint       node);
void quo_quorum_clear_ghost (gpointer    ghost);
gsize quo_quorum_ghost_bytes (gconstpointer ghost,
                              gsize         n_nodes);

/* initial.c */
void quo_quorum_read_initial (QuoInitialDisk *disk);

/* operands.c */
gint64 quo_quorum_answers_operand (QuoNode *node, const QuoQuorumRequest *read);
gint64 quo_quorum_version_operand (QuoNode               *node,
                                   gint64                 key,
                                   const QuoQuorumRecord *record);
gint64 quo_quorum_stamped_operand (QuoNode               *node,
                                   gint64                 key,
                                   const QuoQuorumRecord *record);
gint64 quo_quorum_nodes_operand   (QuoNode               *node,
                                   const QuoQuorumAsked  *asked,
                                   guint                  n_asked);

/* overlap.c */
gboolean quo_quorum_has_other_quorums (const QuoSimConfig *config);
char *quo_quorum_explain_no_overlap (const QuoSimConfig *config);
void  quo_quorum_report_overlap     (QuoNode                *node,
                                     const QuoQuorumRequest *read);

extern const QuoCommentary quo_quorum_store_commentary;
extern const QuoRemedySpec quo_quorum_store_remedies[];

G_END_DECLS
