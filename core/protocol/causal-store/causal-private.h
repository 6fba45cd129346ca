/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * This is a causally consistent store over several data centres. Its modes are COPS,
 * COPS-GT with get-transactions, and COPS-CD with conflict detection.
 *
 *   place.c           data centres, and which of their nodes keeps a key
 *   state.c           the clock, retries, and dependencies in messages
 *   dependencies.c    sessions, and what of their contexts a put has to name
 *   past.c            what happened before: the newest version of each key
 *   record.c          versions in memory, mirrored in the durable fields
 *   checkpoint.c      what nobody needs to depend on any more
 *   get.c             get_by_version at the node that keeps the key
 *   session-checks.c  invariants of what a session is told
 *   incoming.c        writes of other data centres, which wait for what they depend on
 *   replicate.c       writes on their way to the other data centres
 *   request.c         the client library asks for keys and answers its client
 *   put.c             put_after at the node that keeps the key
 *   transaction.c     the client library's get-transactions
 *   library.c         the client library: contexts, get and put
 *   node.c            a node's life, and who handles what arrives
 *   monitor.c         invariants of what becomes visible, and figures
 *   rules.c           the rules that the handlers report, with listings.c and operands.c
 *   causal-store.c    what the protocol declares
 *
 * A data centre is a region of the scenario. With fewer than two regions each node
 * is a data centre. Every node is both a front end and a storage node.
 *
 * The front end runs the client library, and keeps each client's context on disk.
 * That context spans keys, unlike the one that the engine keeps. The paper's clients
 * stay in one data centre. Here a client may move, and begins a new session then.
 *
 * A storage node stands for one of the paper's chains, so it restarts with its disk.
 * A node that has lost its disk stays out, and its unsent writes are lost. Clients
 * go to another data centre for its keys. Writes that depend on later versions of
 * these keys stay invisible in its own data centre.
 *
 * Source: Lloyd, Freedman, Kaminsky and Andersen, Don't Settle for Eventual:
 * Scalable Causal Consistency for Wide-Area Storage with COPS, SOSP 2011.
 */

#include "contract/remedy-spec.h"
#include "protocol/causal-store/rules.h"
#include "protocol/commentary.h"
#include "protocol/loops.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

/* Beyond these limits a node refuses requests, or drops messages that will come
 * again. */
#define QUO_CAUSAL_OUTBOX_MAX  512 /* own writes that another data centre lacks */
#define QUO_CAUSAL_WAITING_MAX 256 /* remote writes ahead of the visible ones */
#define QUO_CAUSAL_ASKERS_MAX  512 /* dependency checks that wait */
#define QUO_CAUSAL_READERS_MAX 64  /* reads that wait, where they may */
#define QUO_CAUSAL_CONTEXT_MAX 128 /* what a session has seen since its last put */
#define QUO_CAUSAL_DEPS_MAX    256 /* dependencies that a put names */
#define QUO_CAUSAL_KEYS_MAX    16  /* keys in one get-transaction */

typedef enum
{
  ROLE_SETTLED,
  ROLE_WAITING,
  ROLE_OUT
} QuoCausalRole;

enum
{
  FIELD_ROLE,
  FIELD_MEMBER,
  FIELD_CLOCK,
  FIELD_STORE,
  FIELD_VERSIONS,
  FIELD_DEPENDENCIES,
  FIELD_WAITING,
  FIELD_CONTEXTS,
  FIELD_BEHIND,
  FIELD_OUTBOX,
  FIELD_STREAMS,
  FIELD_APPLIED,
  FIELD_STABLE,
  FIELD_HELD,
  FIELD_WRITERS
};

typedef struct { gint64 value, counter, node; } StoreRow;
typedef struct
{
  gint64 key, value, counter, node, previous, overwritten;
} VersionsRow;
typedef struct
{
  gint64 counter, node, key, key_counter, key_node, kind;
} DependenciesRow;
typedef struct { gint64 value, missing; } WaitingRow;
typedef struct { gint64 client, key, counter, node; } ContextsRow;
typedef struct { gint64 context, key, counter, node; } BehindRow;
typedef struct { gint64 counter, to, previous; } OutboxRow;
typedef struct { gint64 serial, counter; } WritersRow;

enum
{
  MESSAGE_PUT_AFTER,
  MESSAGE_PUT_REPLY,
  MESSAGE_GET_BY_VERSION,
  MESSAGE_GET_REPLY,
  MESSAGE_REPLICATE,
  MESSAGE_REPLICATED,
  MESSAGE_DEP_CHECK,
  MESSAGE_DEP_REPLY,
  MESSAGE_CHECKPOINT,
  MESSAGE_OUT
};

typedef struct QUO_PAYLOAD { gint64 client, serial, key, value, clock; } PutAfter;
typedef struct QUO_PAYLOAD
{
  gint64 client, serial, key, counter, node, answer, repeated;
} PutReply;
typedef struct QUO_PAYLOAD { gint64 client, serial, round, key, counter, node; } GetByVersion;
typedef struct QUO_PAYLOAD
{
  gint64 client, serial, round, key, value, counter, node, answer;
} GetReply;
typedef struct QUO_PAYLOAD { gint64 key, value, counter, node, previous; } Replicate;
typedef struct QUO_PAYLOAD { gint64 key, counter, node; } Replicated;
typedef struct QUO_PAYLOAD { gint64 key, counter, node, for_counter, for_node; } DepCheck;
typedef struct QUO_PAYLOAD { gint64 key, counter, node, for_counter, for_node; } DepReply;
typedef struct QUO_PAYLOAD { gint64 counter; } Checkpoint;

enum
{
  TIMER_RETRY,
  TIMER_CHECKPOINT,
  TIMER_EXPIRE,
  TIMER_TRANSACTION
};

enum
{
  WRITE_PUT,
  WRITE_REMOTE,
  WRITE_CONTEXT
};

enum
{
  NOTE_COMMITTED,
  NOTE_WAITS,
  NOTE_VISIBLE,
  NOTE_OUTDATED,
  NOTE_SECOND_ROUND,
  NOTE_RESTARTED,
  NOTE_BLOCKED,
  NOTE_NEW_SESSION,
  NOTE_OUT
};

typedef struct { gint64 key, value, counter; } CommittedNote;
typedef struct { gint64 key, value, dependency; } WaitsNote;
typedef struct { gint64 key, value, counter; } VisibleNote;
typedef struct { gint64 key, counter; } SecondRoundNote;
typedef struct { gint64 key; } BlockedNote;
typedef struct { gint64 client; } NewSessionNote;

enum
{
  FAULT_SKIP_DEP_CHECK,
  FAULT_OWN_KEY_ONLY,
  FAULT_ANSWER_EARLY,
  FAULT_NEWER_IS_ENOUGH,
  FAULT_FORGET_READS,
  FAULT_NEAREST_BY_TIMESTAMP,
  FAULT_IGNORE_REMOTE_CLOCK,
  FAULT_WALL_CLOCK,
  FAULT_LAST_ARRIVAL_WINS,
  FAULT_OVERWRITE_UNSEEN,
  FAULT_ONE_ROUND,
  FAULT_NEAREST_IN_TRANSACTION,
  FAULT_COMMIT_BEFORE_SYNC,
  FAULT_FORGET_SESSIONS
};

enum
{
  INVARIANT_CAUSAL_VISIBILITY,
  INVARIANT_CAUSAL_READS,
  INVARIANT_READ_YOUR_WRITES,
  INVARIANT_MONOTONIC_READS,
  INVARIANT_SNAPSHOT,
  INVARIANT_CONVERGENCE,
  INVARIANT_VERSION_ORDER,
  INVARIANT_VISIBLE_KEPT
};

enum
{
  CAP_OUTBOX,
  CAP_WAITING,
  CAP_ASKERS,
  CAP_READERS,
  CAP_CONTEXT,
  CAP_DEPS,
  CAP_KEYS,
  CAP_ATTEMPTS
};

/* A transaction that was too slow this many times is given back to its client. */
#define ATTEMPTS_MAX 4

enum
{
  MEASURE_VISIBILITY_DELAY,
  MEASURE_PROPAGATION,
  MEASURE_DEPENDENCIES,
  MEASURE_DEPENDENCIES_STORED,
  MEASURE_DEP_CHECKS,
  MEASURE_READ_LATENCY,
  MEASURE_WRITE_LATENCY,
  MEASURE_TRANSACTION_LATENCY,
  MEASURE_TRANSACTION_ROUNDS,
  MEASURE_BLOCKED_READS,
  MEASURE_BLOCKED_FOR,
  MEASURE_BLOCKED_AT_END,
  MEASURE_SESSIONS,
  MEASURE_CONFLICTS,
  MEASURE_DIVERGENT,
  MEASURE_WAITING_AT_END
};

enum
{
  MODE_COPS,
  MODE_COPS_GT,
  MODE_COPS_CD
};

typedef enum
{
  DEP_FURTHER,  /* implied by a nearest dependency, and not checked */
  DEP_NEAREST,  /* checked */
  DEP_PREVIOUS  /* COPS-CD: checked, and overwritten by the new write */
} QuoCausalDepKind;

enum
{
  READS_AT_ONCE,
  READS_BLOCK
};

typedef enum
{
  ANSWER_OK,
  ANSWER_BUSY,
  ANSWER_GONE
} QuoCausalAnswer;

typedef struct
{
  int     mode;
  int     reads;
  QuoTime retry_interval;
  QuoTime transaction_time;
} QuoCausalOptions;

/* A version has a Lamport counter in its high bits and its origin in the low bits,
 * so the higher number wins (Lloyd et al. 2011, section 4.4). 0 is no version. */
typedef gint64 QuoCausalVersion;

#define QUO_CAUSAL_NODE_BITS 21
/* A counter from a disk or a wall clock leaves room for all writes of a run. */
#define QUO_CAUSAL_COUNTER_MAX ((G_MAXINT64 >> QUO_CAUSAL_NODE_BITS) - G_MAXUINT32)

static inline QuoCausalVersion
quo_causal_version (gint64 counter,
                    gint64 node)
{
  return counter == 0 ? 0 : counter << QUO_CAUSAL_NODE_BITS | node;
}

static inline gint64
quo_causal_counter (QuoCausalVersion version)
{
  return version >> QUO_CAUSAL_NODE_BITS;
}

static inline guint
quo_causal_origin (QuoCausalVersion version)
{
  return (guint) (version & ((1 << QUO_CAUSAL_NODE_BITS) - 1));
}

typedef struct
{
  gint64           key;
  QuoCausalVersion version;
  QuoCausalDepKind kind;
} QuoCausalDep;

/* Messages carry dependencies as such rows. */
typedef struct QUO_PAYLOAD { gint64 key, counter, node, kind; } DepItem;

/* A record is a version that this node keeps. */
typedef struct
{
  gint64           row;       /* in FIELD_VERSIONS */
  gint64           key;
  gint64           value;
  QuoCausalVersion version;
  gint64           previous;  /* the preceding counter in the origin's stream */
  GArray          *deps;      /* QuoCausalDep */
  gint64           first_dep; /* the first row in FIELD_DEPENDENCIES */
  guint            n_unacked; /* data centres that have not acknowledged */
  gboolean         is_committed;
  gboolean         is_overwritten;
  gboolean         is_expired; /* no transaction can ask for this version any more */
} QuoCausalRecord;

/* A write of another data centre waits here until it is visible. */
typedef struct
{
  QuoCausalRecord *record;
  guint            from;
  GArray          *missing;   /* QuoCausalDep */
  QuoTime          asked_at;
  gboolean         is_writing;
  QuoCausalDep     released_by; /* the last missing dependency, if this node keeps it */
} QuoCausalWaiting;

/* An asker's dependency check waits until the version is visible. */
typedef struct
{
  gint64           key;
  QuoCausalVersion version;
  guint            from;
  QuoCausalVersion waiting; /* the write that depends on the version */
} QuoCausalAsker;

/* A parcel is an own write that one other data centre has not acknowledged. */
typedef struct
{
  gint64           row;
  QuoCausalVersion version;
  guint            to;
  gint64           previous; /* the counter of the last parcel to the same node */
  gboolean         is_sent;
  QuoTime          sent_at;
} QuoCausalParcel;

/* This version is committed, but its predecessor in the stream is missing. */
typedef struct
{
  QuoCausalVersion version;
  gint64           previous;
} QuoCausalAhead;

/* A put of this data centre waits in this form for the disk. */
typedef struct
{
  QuoCausalVersion version;
  guint            from;
  guint            client;
  gint64           serial;
  gboolean         is_repeated; /* the client has asked before, perhaps elsewhere */
} QuoCausalPut;

/* A front end sends a read to the node that keeps the key. */
typedef struct
{
  guint            from;
  guint            client;
  gint64           serial;
  gint64           round;
  gint64           key;
  QuoCausalVersion version; /* 0: the latest */
} QuoCausalRead;

/* An entry of a context is a version that the session depends on. */
typedef struct
{
  gint64           key;
  QuoCausalVersion version;
  gint64           row;  /* in FIELD_CONTEXTS */
  GArray          *deps; /* COPS-GT: the version's own QuoCausalDep */
} QuoCausalEntry;

typedef struct
{
  gint64           key;
  gboolean         is_answered;
  gint64           value;
  QuoCausalVersion version;
  QuoCausalVersion wanted; /* asked for in this round; 0: the latest */
  GArray          *deps;
} QuoCausalItem;

/* A request is a client's operation at its front end. */
typedef struct
{
  gint64            id;
  guint             client;
  gint64            serial;
  QuoOpKind         kind;
  gint64            key;
  gint64            value;
  gint64            round;    /* counts on when a transaction begins anew */
  guint             n_rounds; /* in the present attempt */
  guint             n_begun;  /* attempts */
  GArray           *items;    /* QuoCausalItem */
  GArray           *deps;     /* a put's QuoCausalDep */
  QuoCausalVersion  version;  /* a finished put's version */
  QuoTime           sent_at;
} QuoCausalRequest;

/* The client library keeps a session for each client. */
typedef struct
{
  guint             client;
  GArray           *context; /* QuoCausalEntry */
  gboolean          is_changed; /* the context is not on disk yet */
  QuoCausalRequest *request;
  gint64            last_serial;
  QuoStatus         last_status;
  gint64            last_value;
} QuoCausalSession;

typedef enum
{
  FACT_RESTARTED,
  FACT_BEGAN,     /* client, serial, op */
  FACT_ASSIGNED,  /* client, serial, key, version, front_end */
  FACT_ARRIVED,   /* key, version */
  FACT_COMMITTED, /* key, version, visible, shown, has_conflict */
  FACT_READ,      /* client, serial, key, version */
  FACT_READ_TOO,  /* the same, for a conflicting version that the read returns */
  FACT_WROTE,     /* client, serial, key, version, n_checked, n_stored */
  FACT_ITEM,      /* client, serial, key, version */
  FACT_SNAPSHOT,  /* client, serial, n_rounds */
  FACT_BLOCKED,   /* client, serial, front_end */
  FACT_UNBLOCKED, /* client, serial, front_end */
  FACT_SESSION
} QuoCausalFactKind;

typedef struct
{
  QuoCausalFactKind kind;
  guint             client;
  gint64            serial;
  gint64            key;
  QuoCausalVersion  version;
  QuoCausalVersion  visible;      /* the key's latest visible version */
  gint64            shown;        /* a hash of all its visible versions */
  gboolean          has_conflict; /* another version is visible */
  QuoOpKind         op;
  guint             front_end;
  guint             n_checked;    /* dependencies */
  guint             n_stored;
  guint             n_rounds;
} QuoCausalFact;

typedef struct _QuoCausal QuoCausal;

/* The storage part of a node answers its own client library through these, and that
 * of another node by a message. */
typedef void (*QuoCausalPutFunc) (QuoNode *node, QuoCausal *self,
                                  const QuoCausalPut *put, QuoCausalAnswer answer,
                                  const GArray *deps);

typedef void (*QuoCausalGetFunc) (QuoNode *node, QuoCausal *self,
                                  const QuoCausalRead *read, QuoCausalAnswer answer,
                                  gint64 value, const GArray *deps);

struct _QuoCausal
{
  QuoCausalPutFunc  was_put;
  QuoCausalGetFunc  got;
  guint             index;
  guint             n_nodes;
  guint             n_centres;
  guint            *members;    /* nodes, by data centre */
  guint            *starts;     /* n_centres + 1 */
  guint            *centre_of;  /* by node */
  gboolean         *is_out;     /* by node */
  gint64            clock;
  GPtrArray        *records;    /* QuoCausalRecord, in the order of their rows */
  gint64            settled_row; /* the records up to this row have no dependencies left */
  QuoMap            by_version; /* to QuoCausalRecord */
  QuoMap            cells;      /* key to a GPtrArray of its versions, oldest first */
  GPtrArray        *waiting;    /* QuoCausalWaiting, as they came */
  GArray           *askers;     /* QuoCausalAsker */
  GArray           *readers;    /* QuoCausalRead */
  GArray           *puts;       /* QuoCausalPut */
  GArray           *outbox;     /* QuoCausalParcel, from old to new */
  guint             n_owed;     /* different writes in the outbox */
  GArray           *ahead;      /* QuoCausalAhead */
  gint64           *through;    /* by origin: everything up to this counter was
                                 * committed */
  gint64           *sent;       /* by node: the counter of its latest parcel */
  gint64           *stable;     /* by origin: versions up to this counter are stable */
  gint64            stable_next;
  GPtrArray        *sessions;   /* QuoCausalSession */
  gint64            next_row;
  gint64            next_dep;
  gint64            next_parcel;
  gint64            next_entry;
  gint64            next_request;
};

/* Tells the monitor a fact about a client's operation. */
static inline void
quo_causal_tell (QuoNode                *node,
                 const QuoCausalRequest *request,
                 QuoCausalFact           fact)
{
  fact.client = request->client;
  fact.serial = request->serial;
  quo_node_tell (node, &fact);
}

static inline const QuoCausalOptions *
quo_causal_options (const QuoNode *node)
{
  return quo_node_options (node);
}

static inline guint
quo_causal_centre (const QuoCausal *self)
{
  return self->centre_of[self->index];
}

/* A row from a scenario's "initial" may name a version that no node can give. */
static inline gboolean
quo_causal_is_valid (const QuoCausal *self,
                     gint64           counter,
                     gint64           origin)
{
  return counter >= 1 && counter <= QUO_CAUSAL_COUNTER_MAX && origin >= 0
         && origin < self->n_nodes;
}

/* Returns the version's record, or NULL. It is not committed until it is on disk. */
static inline QuoCausalRecord *
quo_causal_find (const QuoCausal  *self,
                 QuoCausalVersion  version)
{
  return quo_map_lookup (&self->by_version, version);
}

static inline GArray *
quo_causal_deps_new (void)
{
  return g_array_new (FALSE, FALSE, sizeof (QuoCausalDep));
}

typedef void QuoCausalHandler (QuoNode          *node,
                               QuoCausal        *self,
                               const QuoMessage *message);

QuoCausalHandler quo_causal_arrived;          /* incoming.c */
QuoCausalHandler quo_causal_asked;            /* incoming.c */
QuoCausalHandler quo_causal_dependency_there; /* incoming.c */
QuoCausalHandler quo_causal_acknowledged;     /* replicate.c */

/* place.c */
void quo_causal_form_centres (QuoCausal *self,
                              guint     *groups);
QuoTime quo_causal_life          (const QuoNode   *node);
void    quo_causal_learn_centres (QuoNode         *node,
                                  QuoCausal       *self);
guint   quo_causal_place_of      (const QuoCausal *self,
                                  guint            centre,
                                  const char      *key);
gboolean quo_causal_is_replica   (const QuoSimConfig *config,
                                  const char      *key,
                                  guint            node);
guint   quo_causal_place         (QuoNode         *node,
                                  const QuoCausal *self,
                                  guint            centre,
                                  gint64           key);
guint   quo_causal_keeper        (QuoNode         *node,
                                  const QuoCausal *self,
                                  gint64           key);
int     quo_causal_elsewhere     (QuoNode         *node,
                                  const QuoCausal *self,
                                  gint64           key);

/* state.c */
void     quo_causal_see        (QuoNode          *node,
                                QuoCausal        *self,
                                guint             rule,
                                gint64            counter);
void     quo_causal_need_retry (QuoNode          *node);
gboolean quo_causal_is_due     (QuoNode          *node,
                                QuoTime           sent_at);
void     quo_causal_show_role  (QuoNode          *node,
                                QuoCausal        *self);
GArray  *quo_causal_deps_of    (const QuoMessage *message);
void     quo_causal_send_deps  (QuoNode          *node,
                                guint             to,
                                guint             message,
                                gconstpointer     fields,
                                gsize             n_fields,
                                const GArray     *deps);
gboolean quo_causal_is_stable  (const QuoCausal  *self,
                                QuoCausalVersion  version);

/* dependencies.c */
void              quo_causal_prune_contexts (QuoNode          *node,
                                             QuoCausal        *self);
void              quo_causal_contexts_load  (QuoNode          *node,
                                             QuoCausal        *self);
gboolean          quo_causal_is_new_to      (const QuoCausal  *self,
                                             QuoCausalSession *session,
                                             QuoCausalVersion  version);
gboolean          quo_causal_depend         (QuoNode          *node,
                                             QuoCausal        *self,
                                             QuoCausalSession *session,
                                             gint64            key,
                                             QuoCausalVersion  version,
                                             const GArray     *deps);
void              quo_causal_collapse       (QuoNode          *node,
                                             QuoCausal        *self,
                                             QuoCausalSession *session,
                                             gint64            key,
                                             QuoCausalVersion  version,
                                             const GArray     *deps);
GArray           *quo_causal_dependencies   (QuoNode          *node,
                                             QuoCausal        *self,
                                             QuoCausalSession *session);
void              quo_causal_request_free   (QuoCausalRequest *self);
void              quo_causal_session_free   (gpointer          session);
QuoCausalSession *quo_causal_find_session   (QuoCausal        *self,
                                             guint             client);
QuoCausalSession *quo_causal_session        (QuoNode          *node,
                                             QuoCausal        *self,
                                             guint             client);

/* record.c */
void             quo_causal_record_free  (gpointer          record);
QuoCausalRecord *quo_causal_visible      (const QuoCausal  *self,
                                          gint64            key);
gboolean         quo_causal_has          (const QuoCausal  *self,
                                          QuoCausalVersion  version);
void             quo_causal_keep         (QuoNode          *node,
                                          QuoCausal        *self,
                                          QuoCausalRecord  *record);
void             quo_causal_forget_deps  (QuoNode          *node,
                                          QuoCausalRecord  *record);
void             quo_causal_drop_if_old  (QuoNode          *node,
                                          QuoCausal        *self,
                                          QuoCausalRecord  *record);
void             quo_causal_expired      (QuoNode          *node,
                                          QuoCausal        *self,
                                          QuoCausalVersion  version);
GPtrArray       *quo_causal_all_visible  (const QuoCausal  *self,
                                          gint64            key);
gint64           quo_causal_shown        (QuoNode          *node,
                                          const QuoCausal  *self,
                                          gint64            key);
void             quo_causal_commit       (QuoNode          *node,
                                          QuoCausal        *self,
                                          QuoCausalRecord  *record);
void             quo_causal_records_load (QuoNode          *node,
                                          QuoCausal        *self);

/* checkpoint.c */
void quo_causal_hold_stable    (QuoNode   *node,
                                gint64     counter);
void quo_causal_advance_stable (QuoNode   *node,
                                QuoCausal *self);
void quo_causal_checkpoint     (QuoNode   *node,
                                QuoCausal *self);
void quo_causal_learn_stable   (QuoNode   *node,
                                QuoCausal *self,
                                guint      origin,
                                gint64     counter);

/* get.c */
void quo_causal_get     (QuoNode             *node,
                         QuoCausal           *self,
                         const QuoCausalRead *read);
void quo_causal_unblock (QuoNode             *node,
                         QuoCausal           *self,
                         gint64               key);

/* incoming.c */
void     quo_causal_waiting_free  (gpointer          waiting);
void     quo_causal_publish       (QuoNode          *node,
                                   QuoCausal        *self,
                                   QuoCausalRecord  *record);
void     quo_causal_remote_synced (QuoNode          *node,
                                   QuoCausal        *self,
                                   QuoCausalVersion  version);
gboolean quo_causal_ask_again     (QuoNode          *node,
                                   QuoCausal        *self);

/* replicate.c */
void     quo_causal_pack         (QuoNode          *node,
                                  QuoCausal        *self,
                                  QuoCausalRecord  *record);
void     quo_causal_send_parcels (QuoNode          *node,
                                  QuoCausal        *self,
                                  QuoCausalVersion  version);
gboolean quo_causal_resend       (QuoNode          *node,
                                  QuoCausal        *self);
void     quo_causal_learn_out    (QuoNode          *node,
                                  QuoCausal        *self,
                                  guint             other);

/* request.c */
void              quo_causal_answer       (QuoNode          *node,
                                           QuoCausalSession *session,
                                           QuoStatus         status,
                                           gint64            value);
void              quo_causal_ask_items    (QuoNode          *node,
                                           QuoCausal        *self,
                                           QuoCausalSession *session);
void              quo_causal_keep_context (QuoNode          *node,
                                           QuoCausalSession *session);
QuoCausalSession *quo_causal_find_request (QuoCausal        *self,
                                           gint64            id);
void              quo_causal_context_kept (QuoNode          *node,
                                           QuoCausal        *self,
                                           gint64            id);

/* put.c */
void quo_causal_put        (QuoNode            *node,
                            QuoCausal          *self,
                            const QuoCausalPut *put,
                            gint64              key,
                            gint64              value,
                            gint64              clock,
                            const GArray       *deps);
void quo_causal_put_synced (QuoNode            *node,
                            QuoCausal          *self,
                            QuoCausalVersion    version);

/* transaction.c */
GArray  *quo_causal_items_new         (void);
void     quo_causal_add_item          (QuoCausalRequest *request,
                                       gint64            key);
gboolean quo_causal_parse_keys        (QuoNode          *node,
                                       QuoCausalRequest *request);
void     quo_causal_transaction_begin (QuoNode          *node,
                                       QuoCausal        *self,
                                       QuoCausalSession *session);
void     quo_causal_transaction_late  (QuoNode          *node,
                                       QuoCausal        *self,
                                       gint64            request);
void     quo_causal_transaction_round (QuoNode          *node,
                                       QuoCausal        *self,
                                       QuoCausalSession *session);

/* library.c */
void     quo_causal_library_request (QuoNode             *node,
                                     QuoCausal           *self,
                                     const QuoOp         *op);
void     quo_causal_got             (QuoNode             *node,
                                     QuoCausal           *self,
                                     const QuoCausalRead *read,
                                     QuoCausalAnswer      answer,
                                     gint64               value,
                                     const GArray        *deps);
void     quo_causal_was_put         (QuoNode             *node,
                                     QuoCausal           *self,
                                     const QuoCausalPut  *put,
                                     QuoCausalAnswer      answer,
                                     const GArray        *deps);
gboolean quo_causal_request_again   (QuoNode             *node,
                                     QuoCausal           *self);

/* node.c */
void quo_causal_start   (QuoNode          *node,
                         gpointer          state);
void quo_causal_restart (QuoNode          *node,
                         gpointer          state);
void quo_causal_receive (QuoNode          *node,
                         gpointer          state,
                         const QuoMessage *message);
void quo_causal_timeout (QuoNode          *node,
                         gpointer          state,
                         guint             timer,
                         gint64            arg);
void quo_causal_request (QuoNode          *node,
                         gpointer          state,
                         const QuoOp      *op);
void quo_causal_synced  (QuoNode          *node,
                         gpointer          state,
                         guint             write,
                         gconstpointer     item);
void quo_causal_clear   (gpointer          state);

/* initial.c */
void quo_causal_read_initial (QuoInitialDisk *disk);

extern const QuoCommentary quo_causal_store_commentary;
extern const QuoRemedySpec quo_causal_store_remedies[];

G_END_DECLS
