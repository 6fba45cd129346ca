/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What a protocol's roles, notes and options mean.
 *
 * Findings, stories and caveats are derived from these declarations, so no code outside a protocol
 * tests its name or guesses its family. Nothing here affects a run or its digest.
 */

#include "contract/appearance.h"
#include "contract/config.h"

G_BEGIN_DECLS

/* The `meaning` of a role or a note. A role is a state that lasts, and a note is the moment at which
 * something happens. Parentheses name the members of QuoNote that such a note must have. */
typedef enum
{
  QUO_MEANS_NOTHING,

  /* Transactions and sagas (number). */
  QUO_MEANS_BEGUN,
  QUO_MEANS_VETO,     /* the node votes to abort */
  QUO_MEANS_IN_DOUBT, /* it has voted to commit, and cannot decide alone */
  QUO_MEANS_COMMITTED,
  QUO_MEANS_ABORTED,
  QUO_MEANS_COMPENSATING,
  QUO_MEANS_COMPENSATED,

  /* Leadership and consensus. */
  QUO_MEANS_CANDIDATE, /* the node tries to take over */
  QUO_MEANS_LEADER,    /* the cluster is meant to have one such node; not a fixed coordinator */
  QUO_MEANS_DEPOSED,
  QUO_MEANS_CHOSEN,    /* the node learns the one value of a consensus (value) */
  QUO_MEANS_DURABLE,   /* a write or log entry has reached its quorum */
  QUO_MEANS_TRUNCATED, /* the node discards log entries */

  /* Failure detection (peer). */
  QUO_MEANS_SUSPECTED, /* it can be withdrawn */
  QUO_MEANS_DECLARED_FAILED,
  QUO_MEANS_TRUSTED, /* the peer counts as alive again */

  /* Membership. */
  QUO_MEANS_REFUTED, /* the node answers a suspicion of itself */
  QUO_MEANS_ABSENT,  /* it is up, but has left, has stopped or has not joined */

  /* Locks. */
  QUO_MEANS_LOCK_WANTED,
  QUO_MEANS_LOCK_HELD, /* the node acts as the holder; leaving such roles releases the lock */
  QUO_MEANS_EXPIRED,   /* a lease, a cached entry or a tombstone */

  /* Data. */
  QUO_MEANS_WRITTEN,     /* an update, a deletion or a broadcast originates at the node */
  QUO_MEANS_DELIVERED,   /* a broadcast is delivered, or a remote write becomes visible */
  QUO_MEANS_HELD_BACK,   /* it waits for a dependency */
  QUO_MEANS_REJECTED,    /* a value or a request is refused, or loses to another */
  QUO_MEANS_SIBLINGS,    /* the node keeps concurrent values */
  QUO_MEANS_STALE,       /* it holds or serves a value that it knows to be outdated */
  QUO_MEANS_SPREADING,   /* it passes an update on */
  QUO_MEANS_REPAIRED,    /* it brings another replica up to date */
  QUO_MEANS_UNAVAILABLE, /* it gives up an operation for lack of responses */

  /* Clocks and snapshots. */
  QUO_MEANS_LOCAL_EVENT,
  QUO_MEANS_RECORDED,      /* the node records its state: its point of the cut (number) */
  QUO_MEANS_IN_TRANSIT,    /* it records a message that crosses the cut (number) */
  QUO_MEANS_SNAPSHOT_DONE, /* it has recorded all its channels (number) */
  QUO_N_MEANINGS
} QuoMeaning;

/* A decoded note. Names are interned, and 0 if the note has no such field. */
typedef struct
{
  QuoMeaning meaning;
  guint node;
  int peer;       /* its first field of QUO_TYPE_NODE, or QUO_NO_NODE */
  gint64 number;  /* its first of QUO_TYPE_INT: a transaction, term, token or snapshot; or 0 */
  gint64 key;     /* the name in the field "key" */
  gint64 value;   /* the name in "value", "values" or "command" */
  gint64 message; /* the name in "message": the id of a broadcast */
  gint64 awaited; /* the name in "waits-for" or "dependency" */
} QuoNote;

/* What a protocol's runs are about, and thus which outcomes they have. */
typedef enum
{
  QUO_ABOUT_COMMIT = 1 << 0, /* atomic commit */
  QUO_ABOUT_SAGAS = 1 << 1,
  QUO_ABOUT_LEADER = 1 << 2,
  QUO_ABOUT_CHOICE = 1 << 3,   /* consensus on one value */
  QUO_ABOUT_FAILURES = 1 << 4, /* failure detection */
  QUO_ABOUT_LOCK = 1 << 5,
  QUO_ABOUT_REPLICAS = 1 << 6, /* copies of keys that are meant to converge */
  QUO_ABOUT_CACHES = 1 << 7,   /* copies that are filled on demand, and may be missing */
  QUO_ABOUT_SPREAD = 1 << 8,   /* an update that is meant to reach every node */
  QUO_ABOUT_CLOCKS = 1 << 9,
  QUO_ABOUT_BROADCAST = 1 << 10,
  QUO_ABOUT_SNAPSHOT = 1 << 11,
} QuoAbout;

/* Facts about a run on which a default depends. */
typedef enum
{
  QUO_WHEN_FAULT = 1 << 0,
  QUO_WHEN_CRASH = 1 << 1,
  QUO_WHEN_DISK_KEPT = 1 << 2, /* no disk was lost */
  QUO_WHEN_PEERS = 1 << 3,     /* there are several nodes */
  QUO_WHEN_NO_LOSS = 1 << 4,
  QUO_WHEN_TRUE_CLOCKS = 1 << 5,
  QUO_WHEN_WRONG_CLOCK = 1 << 6,
} QuoWhen;

/* A default that is more optimistic than real systems. It applies unless the scenario sets @key. */
typedef struct
{
  const char *key;     /* a path in the scenario, or an action; NULL ends a table */
  const char *harsher; /* the value to try, or NULL */
  guint when;          /* QuoWhen: all must hold */
  const char *needs;   /* as in QuoOptionSpec, or NULL */
  const char *text;    /* what a plain pass assumes, marked with N_(); or NULL */
} QuoDefaultSpec;

/* An option that decides the protocol's consistency. */
typedef struct
{
  const char *option; /* NULL ends a table */
  const char *value;  /* or NULL: the option's summary describes all values */
  const char *effect; /* marked with N_() */
} QuoGuideSpec;

/* The operations that could violate an invariant if a node served them wrongly. */
typedef enum
{
  QUO_TESTED_BY_READ = 1 << 0,
  QUO_TESTED_BY_READ_OF_WRITE = 1 << 1, /* a read of a key that some operation updates */
  QUO_TESTED_BY_UPDATE = 1 << 2,
  QUO_TESTED_BY_REMOVAL = 1 << 3,
  QUO_TESTED_BY_TRANSACTION = 1 << 4,
} QuoTestedBy;

#define QUO_RECORD_KINDS_MAX 8
#define QUO_SCOPES_MAX       16

/* All members are optional. */
struct _QuoSemantics
{
  guint about; /* QuoAbout */
  const struct _QuoDataSemantics *data;
  const struct _QuoAlgorithm *algorithm;
  const struct _QuoCommentary *commentary;
  const struct _QuoRemedySpec *remedies; /* the preferred one first */
  const struct _QuoWorkSemantics *work;
  const QuoDefaultSpec *defaults;
  const QuoGuideSpec *guide;         /* the most important option first */
  const QuoMainOption *main_options; /* NULL for the first options of the guide */
  QuoSection section;
  QuoTopicIcon icon;

  /* By invariant: the condition, as in QuoOptionSpec, outside which it holds trivially. In contrast,
   * an invariant is undecided outside its `needs`. */
  const char *scopes[QUO_SCOPES_MAX];

  /* By invariant: the QuoTestedBy whose refusal is evidence for it. */
  guint tested_by[QUO_SCOPES_MAX];

  /* Whether @node is meant to store @key; NULL if every node stores every key. Callers use
   * protocol/placement.h. */
  gboolean (*stores_key) (const QuoSimConfig *config, const char *key, guint node);
  guint32 storeless_roles; /* 1 << role for each in which a node lacks keys by design */

  gboolean has_lone_reads;        /* the node that answers a read does not consult the others */
  gboolean is_causal;             /* its runs are checked for causal consistency by default */
  gboolean has_data_centres;      /* each region is one replica; without regions, each node is */
  gboolean has_lossy_failover;    /* some options let a new leader lack acknowledged writes */
  gboolean runs_on_servers;       /* experiments can repeat its scenarios on real databases */
  gboolean has_plain_coordinator; /* one node coordinates transactions, and stores no data */

  /* The option, a duration or a range, after which a node that waits takes action. Required for
   * commits, sagas, leaders, choices and locks. */
  const char *timeout;
  guint n_timeouts; /* a recovery normally takes at most this many; default: 1 */
  /* A time after which the nodes have given up on one that they cannot reach, if no single option
   * sets that time. */
  QuoTime (*find_detection_time) (const QuoSimConfig *config);

  /* For commits and sagas: the durable field with their states. Its first column is an enum with
   * these meanings. The transaction is the key of a map, or the second column of a log. It is also
   * the first field of every message. */
  const char *records;
  QuoMeaning record_meanings[QUO_RECORD_KINDS_MAX];
  const char *transaction; /* the scalar field with the transaction that a node's role is about */

  /* The durable map in which a node has a row for the writes that it alone stores. In a saga, its
   * key is the saga, and its first column is 0 once the write is undone. */
  const char *sole_writes;
  /* For locks: the condition, as in QuoOptionSpec, under which the data is safe from an old holder. */
  const char *fencing;

  /* What several values of the field of QUO_USE_EPOCH are called, marked as a declared name. */
  const char *epochs;

  const char *timer_triggers[2]; /* the ids of the transitions that a timer causes */
  guint32 restart_roles;         /* 1 << role for each that a restart enters by a transition */
  guint sibling_column;          /* of the store, if one counts the values of a key */

  guint32 unique_results; /* 1 << invariant for each that two equal results violate */
  guint32 totals;         /* likewise, for a sum, which does not show the update that it lacks */

  /* What happens at the time in the field of QUO_USE_DEADLINE. */
  enum
  {
    QUO_DEADLINE_TIMEOUT,
    QUO_DEADLINE_ELECTION,
    QUO_DEADLINE_EXPIRY
  } deadline;

  /* What the leader is called, if not "leader". */
  enum
  {
    QUO_TITLE_LEADER,
    QUO_TITLE_PRIMARY,
    QUO_TITLE_HEAD
  } title;
};

const QuoSemantics *quo_semantics_of (const QuoDeclaration *declaration);
gboolean quo_declaration_is_about (const QuoDeclaration *self, guint about);
guint32 quo_declaration_roles_meaning (const QuoDeclaration *self, QuoMeaning meaning);
gboolean quo_declaration_has_note (const QuoDeclaration *self, QuoMeaning meaning);
void quo_note_decode (const QuoNoteSpec *spec, const gint64 *values, QuoNote *note);
QuoTime quo_semantics_timeout (const QuoSimConfig *config);
gboolean quo_invariant_applies (const QuoSimConfig *config, guint invariant);
char *quo_semantics_mistake (const QuoDeclaration *declaration);

G_END_DECLS
