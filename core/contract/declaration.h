/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What a protocol says about itself, as data.
 *
 * Every view, the inspector, the options panel, the scenario reader and the
 * reference page are made from these tables; none of them knows a protocol by
 * name. All tables end with an entry whose id is NULL, all texts are static,
 * English and marked with N_() where a person reads them.
 */

#include "base/time.h"

#include <glib.h>
#include <stddef.h>

G_BEGIN_DECLS

#define QUO_MAX_COLUMNS        6
#define QUO_MAX_MESSAGE_FIELDS 12
#define QUO_MAX_FIELDS         31
#define QUO_NO_NODE            (-1)

/* How a value, which is always a gint64, is to be read. */
typedef enum
{
  QUO_TYPE_NONE,     /* ends a list of columns */
  QUO_TYPE_INT,
  QUO_TYPE_BOOL,
  QUO_TYPE_ENUM,     /* an index into QuoColumn.values */
  QUO_TYPE_NODE,     /* index of a participant, QUO_NO_NODE for none */
  QUO_TYPE_TIME,     /* a moment of true simulated time, ns; QUO_TIME_NEVER */
  QUO_TYPE_DURATION, /* ns */
  QUO_TYPE_NAME      /* an interned text: a key, a value, a command */
} QuoType;

typedef enum
{
  QUO_SHAPE_SCALAR,
  QUO_SHAPE_LOG,    /* rows with consecutive keys, cut off at the end, and
                     * compacted from the front */
  QUO_SHAPE_MAP,    /* rows by key */
  QUO_SHAPE_VECTOR, /* a clock: rows by participant, a missing one is 0 */
  QUO_SHAPE_SET     /* keys alone */
} QuoShape;

typedef enum
{
  QUO_STORAGE_VOLATILE, /* back to its initial value in a crash */
  QUO_STORAGE_DURABLE   /* in a crash back to what was last synced */
} QuoStorage;

/* What a view may make of a field, beyond printing it. */
typedef enum
{
  QUO_USE_PLAIN,
  QUO_USE_ROLE,     /* scalar enum, an index into the roles */
  QUO_USE_EPOCH,    /* scalar, a term or ballot: picks the colour */
  QUO_USE_DEADLINE, /* scalar time: the ring that runs out */
  QUO_USE_LAMPORT,  /* scalar: the Lamport stamp of the latest event */
  QUO_USE_STAMP,    /* vector: the vector stamp of the latest event */
  QUO_USE_LOG,      /* log; with a QUO_USE_COMMIT it is a replicated one, and the logs
                     * view lays it side by side. A column named as that of the
                     * QUO_USE_EPOCH picks the colour of an entry */
  QUO_USE_STORE,    /* map of keys to values */
  QUO_USE_COMMIT,   /* scalar: last key of the log that is committed */
  QUO_USE_MATCH,    /* map by node: last key of the log that it is known to have */
  QUO_USE_KNOWS     /* scalar: 0 until the node knows; the spread view */
} QuoUse;

/* What a mark means to a person; views give each its colour and sign. */
typedef enum
{
  QUO_TONE_NEUTRAL,
  QUO_TONE_INFO,
  QUO_TONE_GOOD,
  QUO_TONE_WARN,
  QUO_TONE_BAD
} QuoTone;

typedef struct
{
  const char         *id;
  QuoType             type;
  const char * const *values; /* of an enum, ends with NULL */
  gboolean            is_body; /* a name that is the JSON of a program's message */
  /* Optional: for each of @values, a phrase marked with N_() that replaces it in the labels of
   * notes and messages. In a column of names, @values then lists the reserved names. */
  const char * const *labels;
  /* Set by QUO_MEMBER (): the struct that has this column as a member, and its size. */
  const char         *payload;
  gsize               payload_size;
} QuoColumn;

/*
 * The fields of a message, and each of its rows, are a struct of gint64 members:
 *
 *   typedef struct QUO_PAYLOAD { gint64 term, last_index; } RequestVote;
 *
 *   .fields = { QUO_MEMBER (RequestVote, term, "term", QUO_TYPE_INT),
 *               QUO_MEMBER (RequestVote, last_index, "last-index", QUO_TYPE_INT) }
 *
 * The struct alone defines the layout. QUO_MEMBER () puts a column at the position of its
 * member, and QUO_PAYLOAD makes GCC warn about initializers that depend on the order.
 * Registration refuses a message whose columns do not cover exactly one struct.
 */
#if g_macro__has_attribute (designated_init)
#define QUO_PAYLOAD __attribute__ ((designated_init))
#else
#define QUO_PAYLOAD
#endif

#define QUO_MEMBER(Type, member, ...) \
  [offsetof (Type, member) / sizeof (gint64)] = { \
    __VA_ARGS__, .payload = #Type, \
    .payload_size = _Generic (((Type *) NULL)->member, gint64: sizeof (Type)) \
  }

typedef struct
{
  const char *id;
  const char *summary;
  QuoTone     tone;
  gboolean    is_leading; /* drawn with a crown */
  guint       meaning;    /* see contract/meaning.h */
  const char *needs;      /* it exists only under these options, as in QuoOptionSpec */
} QuoRoleSpec;

typedef struct
{
  const char *id;   /* what brings it about, "election timeout" */
  int         from; /* index of a role */
  int         to;
  const char *needs; /* it is possible only under these options, as in QuoOptionSpec */
  guint32     machines; /* 1 << machine for each that takes it; 0: all that have both roles */
} QuoTransitionSpec;

/* The state machine of one kind of node, in a protocol that has several. See contract/machines.h. */
typedef struct
{
  const char *id;      /* "coordinator" */
  guint32     roles;   /* 1 << role for each of its states */
  int         initial; /* the role that such a node has once it has started */
} QuoMachineSpec;

typedef struct
{
  const char *id;      /* "voted-for" */
  const char *summary; /* one line */
  QuoShape    shape;
  QuoStorage  storage;
  QuoUse      use;
  QuoColumn   key;     /* of a row; type NONE for a scalar */
  QuoColumn   columns[QUO_MAX_COLUMNS]; /* a scalar has one */
  gint64      initial; /* of a scalar */
  gint64      initial_max; /* a scenario may set it from 0 to this; 0: to any number */
} QuoFieldSpec;

/* When a message is routine: it repeats, and says that all is as it was. Pictures of
 * a whole run count such messages instead of drawing them, but for those that changed
 * something. All the conditions that are set have to hold. */
typedef enum
{
  QUO_ROUTINE_NEVER  = 0,
  QUO_ROUTINE_ALWAYS = 1 << 0, /* a heartbeat */
  QUO_ROUTINE_EMPTY  = 1 << 1, /* without rows: an AppendEntries without entries */
  QUO_ROUTINE_ANSWER = 1 << 2  /* what it answers was routine */
} QuoRoutine;

/* See contract/label.h, which also defines the syntax of labels. */
typedef struct _QuoLabelCase QuoLabelCase;

typedef struct
{
  const char *id;      /* "AppendEntries" */
  const char *label;   /* "RequestVote (term {term})", unless one of @cases applies */
  const char *summary;
  gboolean    is_reply; /* drawn hollow and dashed */
  const char *epoch;    /* id of the field that picks the colour, or NULL */
  QuoColumn   fields[QUO_MAX_MESSAGE_FIELDS]; /* QUO_MEMBER () of each, also in @row */
  QuoColumn   row[QUO_MAX_COLUMNS]; /* of the repeated part, if any */
  QuoUse      row_use;  /* QUO_USE_STAMP: rows are (node, count) */
  QuoRoutine  routine;
  const char *rounds;   /* "heartbeats": what many are called; NULL: answers, which
                         * are not named beside what they answer */
  const QuoLabelCase *cases; /* QUO_CASES (): labels that depend on the content; or NULL */
  const char *item;     /* the label of one row, for {*}: "{key} = {value}" */
  gboolean    is_refusal; /* it always denies a request; otherwise see @cases */
  gboolean    is_relay; /* it only passes on a client's read or write, or the answer to it */
} QuoMessageSpec;

typedef struct
{
  const char *id;      /* "election" */
  const char *summary; /* "No leader heard for an election timeout" */
  gboolean    is_waiting; /* for something: it runs out when that does not come */
  const char *needs;   /* it is set only under this condition; as in QuoOptionSpec */
} QuoTimerSpec;

typedef struct
{
  const char *id;      /* "vote", a kind of durable write */
  const char *summary;
  gboolean    is_forced; /* counts as a forced write; else a lazy one */
} QuoWriteSpec;

typedef struct
{
  const char *id;
  const char *label;   /* "commit {index}: {command}" */
  const char *summary;
  QuoTone     tone;
  gboolean    is_notable; /* shift and arrow stop here */
  QuoColumn   fields[QUO_MAX_COLUMNS];
  gboolean    is_vote;    /* the node grants its vote in an election */
  const QuoLabelCase *cases; /* as in QuoMessageSpec */
  guint       meaning;    /* see contract/meaning.h */
} QuoNoteSpec;

/* An action of the script that this protocol alone understands: the file says
 * { "do": id, "node": ..., and each field by name }. */
typedef struct
{
  const char *id;
  const char *summary;
  QuoColumn   fields[QUO_MAX_COLUMNS];
  gboolean    is_unsafe; /* it gives up the protocol's guarantees, so a search never issues it */
  const char *label;     /* as in QuoNoteSpec; NULL: the id, followed by the fields */
  const QuoLabelCase *cases;
  /* For sentences, marked with N_(): "{node} sends to {to}". The first applies for which the action
   * has all the keys. */
  const char *clauses[2];
  /* For an operator's decision that can be a cause of harm, marked with N_(): "An operator promoted
   * {node}"; otherwise NULL. */
  const char *deed;
} QuoCommandSpec;

typedef enum
{
  QUO_OPTION_BOOL,     /* gboolean */
  QUO_OPTION_INT,      /* gint64, within minimum and maximum */
  QUO_OPTION_NUMBER,   /* double, within minimum and maximum */
  QUO_OPTION_DURATION, /* QuoTime */
  QUO_OPTION_RANGE,    /* QuoTimeRange; the file has [low, high] */
  QUO_OPTION_ENUM,     /* gint, an index into values */
  QUO_OPTION_NODE,     /* gint, index of a node; default "" is QUO_NO_NODE */
  QUO_OPTION_NAME      /* gint64, an interned text */
} QuoOptionType;

typedef struct
{
  QuoTime low;
  QuoTime high;
} QuoTimeRange;

typedef struct
{
  const char         *id;
  const char         *summary;
  QuoOptionType       type;
  gsize               offset;   /* in the protocol's options struct */
  const char         *initial;  /* as in a file: "150ms", "150ms..300ms" */
  double              minimum;  /* of numbers; of times in seconds */
  double              maximum;
  const char * const *values;   /* of an enum, ends with NULL */
  /* The option has no effect unless this condition on other options holds:
   * "type=or-set|rw-set", "snapshot-entries!=0". A space means "and", and a semicolon
   * separates alternatives. Or NULL. */
  const char         *needs;
} QuoOptionSpec;

typedef struct
{
  const char *id;      /* "commit-earlier-term" */
  const char *summary; /* the mistake, and who made it */
  const char *needs;   /* as in QuoOptionSpec */
} QuoFaultSpec;

typedef struct _QuoSimConfig QuoSimConfig;

typedef struct
{
  const char *id;      /* "election-safety" */
  const char *summary; /* "At most one leader in a term" */
  const char *source;
  const char *needs;   /* it is checked only under this condition; as in QuoOptionSpec */
  /* For a condition that @needs cannot express. Returns a translated clause that says why the
   * invariant is not checked, or NULL. */
  char     *(*explain_unchecked) (const QuoSimConfig *config);
} QuoInvariantSpec;

/* A built-in limit on what a node stores or queues. A node that reaches it calls
 * quo_node_reach_cap (), and the run gets a warning. The page protocol-limits.md lists them. */
typedef struct
{
  const char *id;     /* "open-sagas" */
  guint64     value;
  const char *effect; /* a clause: "further sagas are not started" */
  /* 1 << invariant for each that the limit itself could violate. They are undecided once the
   * limit is reached, unless they were violated before. */
  guint32     invariants;
} QuoCapSpec;

typedef struct
{
  const char *id;      /* "leader-replacement" */
  const char *unit;    /* "ns", "1", "messages" */
  const char *summary; /* the definition */
} QuoMeasureSpec;

/* By what one tells which writes a node has: the monitor compares it between nodes.
 * The rows of a map or a vector are things with versions of their own (keys, senders);
 * a scalar and a log are one such thing, of which the node has all up to a number.
 * This defines lag. Divergence compares the first column of the QUO_USE_STORE field. */
typedef struct
{
  const char *field;
  const char *order[QUO_MAX_COLUMNS]; /* columns by which versions of a row are ordered,
                                       * the weightiest first; none: the value is a
                                       * number that goes up by one with each write */
  const char *log;  /* of a volatile scalar: the log on disk that it is a place in. A
                     * node that starts again still has what is in there; or NULL */
  const char *members; /* a scalar with a text that names the nodes that take part, as
                        * the node knows it; the text may be empty: all; or NULL */
  const char *only; /* only rows with @only_value in this column count, or NULL */
  gint64      only_value;
  guint32     leader_roles; /* 1 << role for each role that orders the writes in the log */
  const char *log_epoch;    /* if a failover can discard applied entries: the scalar with the
                             * epoch of the leader that the node's log follows; or NULL */
} QuoReplicaSpec;

/* How a protocol with a QUO_USE_KNOWS field spreads an update under its options. */
typedef struct
{
  QuoTime  round;          /* the time between two contacts of a node */
  gboolean is_synchronous; /* all nodes start their rounds at multiples of that time */

  /* Whether the members below describe it completely (Demers et al. 1987, section 1.4). */
  gboolean is_modelled;
  gboolean pushes;
  gboolean pulls;
  guint    fanout;
  guint    k;        /* a node stops after k counted contacts; 0: never */
  gboolean is_coin;  /* or with probability 1/k after each */
  gboolean is_blind; /* every contact counts, not only a redundant one */

  const char *caption; /* without a store: what the one update is, marked with N_(); or NULL */
} QuoEpidemic;

/* What a client may ask of a node. */
typedef enum
{
  QUO_OP_READ,
  QUO_OP_WRITE,
  QUO_OP_CAS,
  QUO_OP_ADD,
  QUO_OP_REMOVE,
  QUO_OP_APPEND,
  QUO_OP_TRANSACTION,
  QUO_N_OPS
} QuoOpKind;

/* A bit of QuoDeclaration.ops. */
#define QUO_TAKES(op) (1u << (op))

/* What may go wrong around a protocol: a bit each. */
typedef enum
{
  QUO_FAILURE_CRASH     = 1 << 0, /* a node comes back with its disk, or never */
  QUO_FAILURE_PAUSE     = 1 << 1,
  QUO_FAILURE_PARTITION = 1 << 2, /* and links that are cut, one way or both */
  QUO_FAILURE_LOSS      = 1 << 3, /* of messages */
  QUO_FAILURE_DUPLICATE = 1 << 4,
  QUO_FAILURE_DELAY     = 1 << 5, /* a message takes longer than its link says */
  QUO_FAILURE_SKEW      = 1 << 6, /* a clock jumps */
  QUO_FAILURE_LOSE_DISK = 1 << 7  /* a node comes back without its disk */
} QuoFailure;

#define QUO_FAILURES_ALL_BUT_DISK (QUO_FAILURE_LOSE_DISK - 1)
#define QUO_FAILURES_ALL          (QUO_FAILURES_ALL_BUT_DISK | QUO_FAILURE_LOSE_DISK)

typedef struct _QuoCardSpec QuoCardSpec;
typedef struct _QuoSemantics QuoSemantics;

typedef struct
{
  const char              *id;
  const char              *title;
  const char              *summary;
  const char              *family;  /* a search term of "list": "strong", "eventual" */
  const char * const      *sources; /* papers, ends with NULL */
  /* Of QuoFailure, under which it keeps what it promises; 0: nobody said. */
  guint                    survives;
  /* Clients keep what an answer gave them about a key, and give it back with
   * their next operation on that key. They stamp each operation with their clock. */
  gboolean                 has_context;
  /* The nodes are a person's own program (contract/outside.h). Requests and replies carry a
   * body in place of a context. */
  gboolean                 has_programs;
  /* Messages, notes and fields are text of any length, and their kinds mean nothing. */
  gboolean                 has_free_text;
  /* QUO_TAKES () of each operation that nodes do, under some of the options at least;
   * 0: clients have nothing to ask. Scenarios that ask for another are refused. */
  guint                    ops;
  /* Reads and updates are not asked of the same node: clients learn apart whom to ask
   * for which. */
  gboolean                 has_apart_reads;
  /* The keys that clients ask for are names of nodes. */
  gboolean                 has_node_keys;
  /* Nodes choose their peers among their neighbours in the scenario's topology. */
  gboolean                 uses_topology;
  /* 0: as many as the engine takes. Where every node keeps something of every other,
   * memory grows with the square. */
  guint                    n_nodes_max;

  const QuoRoleSpec       *roles;
  const QuoTransitionSpec *transitions;
  const QuoFieldSpec      *fields;
  const QuoMessageSpec    *messages;
  const QuoTimerSpec      *timers;
  const QuoWriteSpec      *writes;
  const QuoNoteSpec       *notes;
  const QuoCommandSpec    *commands;
  const QuoOptionSpec     *options;
  gsize                    options_size;
  const QuoFaultSpec      *faults;
  const QuoInvariantSpec  *invariants;
  const QuoCapSpec        *caps;
  const QuoMeasureSpec    *measures;
  const QuoReplicaSpec    *replicas; /* NULL: nodes keep no copies of the same */
  /* Ids that an earlier release declared. Scenarios may still use them and get a
   * warning. Both lists end with NULL, and may be NULL. */
  const char * const      *retired_writes;
  const char * const      *retired_fields;

  /* Required with a QUO_USE_KNOWS field if the update spreads in rounds; otherwise NULL. */
  QuoEpidemic (*epidemic) (gconstpointer options);

  /* Both NULL if all nodes run the same state machine. */
  const QuoMachineSpec *machines;
  guint (*machine_of) (gconstpointer options, guint node, guint n_nodes);

  /* What cards show beyond the uses of the fields, or NULL. See contract/card-spec.h. */
  const QuoCardSpec *card;

  /* What its runs are about, or NULL. See contract/meaning.h. */
  const QuoSemantics *semantics;
} QuoDeclaration;

/* Messages that every protocol has: what clients send and are sent. */
#define QUO_MESSAGE_REQUEST 254
#define QUO_MESSAGE_REPLY   255

typedef enum
{
  QUO_STATUS_OK,
  QUO_STATUS_FAILED,   /* certainly without effect */
  QUO_STATUS_UNKNOWN,  /* may or may not have happened */
  QUO_STATUS_REDIRECT, /* ask the node named instead */
  QUO_STATUS_BUSY      /* not begun: ask again later */
} QuoStatus;

/* From where a client takes an answer that it was not given. */
typedef enum
{
  QUO_FALLBACK_NONE,
  QUO_FALLBACK_CACHE, /* what it has seen last itself */
  QUO_FALLBACK_ANY,   /* another node */
  QUO_FALLBACK_LOCAL, /* the node beside it */
  QUO_FALLBACK_HEDGE  /* a second node that was asked at the same time: as good an
                       * answer as the first one's */
} QuoFallback;

extern const char * const quo_op_names[];
extern const char * const quo_failure_ids[]; /* in the order of the bits */
extern const char * const quo_status_names[];
extern const char * const quo_fallback_names[];

char                   *quo_declaration_mistake      (const QuoDeclaration *self);
guint                   quo_declaration_n_fields     (const QuoDeclaration *self);
guint                   quo_declaration_n_messages   (const QuoDeclaration *self);
guint                   quo_declaration_n_roles      (const QuoDeclaration *self);
guint                   quo_declaration_n_timers     (const QuoDeclaration *self);
guint                   quo_declaration_n_measures   (const QuoDeclaration *self);
const QuoMessageSpec   *quo_declaration_message      (const QuoDeclaration *self,
                                                      guint                 kind);
int                     quo_declaration_find_field   (const QuoDeclaration *self,
                                                      const char           *id);
int                     quo_declaration_find_members (const QuoDeclaration *self);
int                     quo_declaration_find_use     (const QuoDeclaration *self,
                                                      QuoUse                use);
int                     quo_declaration_position     (const QuoDeclaration *self);
int                     quo_declaration_find_message (const QuoDeclaration *self,
                                                      const char           *id);
int                     quo_declaration_find_role    (const QuoDeclaration *self,
                                                      const char           *id);
int                     quo_declaration_find_timer   (const QuoDeclaration *self,
                                                      const char           *id);
int                     quo_declaration_find_measure (const QuoDeclaration *self,
                                                      const char           *id);
int                     quo_declaration_find_invariant (const QuoDeclaration *self,
                                                        const char           *id);
int                     quo_declaration_find_fault   (const QuoDeclaration *self,
                                                      const char           *id);
int                     quo_declaration_find_command (const QuoDeclaration *self,
                                                      const char           *id);
int                     quo_declaration_find_option  (const QuoDeclaration *self,
                                                      const char           *id);
gboolean                quo_declaration_names_members (const QuoDeclaration *self,
                                                       const char           *id);
guint                   quo_columns_count            (const QuoColumn      *columns,
                                                      guint                 max);

G_END_DECLS
