/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Two-phase commit builds on a site of atomic-commit. state.c has what both sides
 * need, execute.c the reads and writes before a commit, coordinator.c and
 * participant.c the two sides, and monitor.c the invariants. two-phase-commit.c
 * declares it. */

#include "contract/parts.h"
#include "contract/remedy-spec.h"
#include "protocol/atomic-commit/site.h"
#include "protocol/commentary.h"
#include "protocol/two-phase-commit/rules.h"

G_BEGIN_DECLS

typedef enum
{
  VARIANT_BASIC,
  VARIANT_PRESUMED_ABORT,
  VARIANT_PRESUMED_COMMIT
} Quo2pcVariant;

/* The isolation level says what a transaction of several parts locks. */
typedef enum
{
  ISOLATION_SERIALIZABLE,
  ISOLATION_SNAPSHOT,
  ISOLATION_READ_COMMITTED,
  ISOLATION_READ_UNCOMMITTED
} Quo2pcIsolation;

typedef struct
{
  QuoCommitOptions commit;
  int              variant;
  int              read_only;
  gboolean         is_cooperative;
  QuoTime          vote_timeout;
  QuoTime          resend_interval;
  QuoTime          ask_interval;
  int              isolation;
} Quo2pcOptions;

typedef enum
{
  ROLE_INIT,
  ROLE_WAIT,
  ROLE_WORKING,
  ROLE_PREPARED,
  ROLE_COMMITTED,
  ROLE_ABORTED
} Quo2pcRole;

enum
{
  FIELD_ROLE,
  FIELD_TRANSACTION,
  FIELD_DEADLINE,
  FIELD_IN_DOUBT,
  FIELD_TRANSACTIONS,
  FIELD_LOG,
  FIELD_STORE,
  FIELD_LOCKS,
  FIELD_INTENTS,
  FIELD_RESERVED
};

typedef enum
{
  MESSAGE_PREPARE,
  MESSAGE_YES,
  MESSAGE_NO,
  MESSAGE_READ,
  MESSAGE_COMMIT,
  MESSAGE_ABORT,
  MESSAGE_ACK,
  MESSAGE_DECISION_REQUEST,
  MESSAGE_DECISION,
  MESSAGE_FETCH,
  MESSAGE_VALUES,
  N_MESSAGES
} Quo2pcMessage;

enum
{
  CAP_QUESTIONS = QUO_COMMIT_N_CAPS
};

#define QUESTIONS_MAX 256

typedef struct QUO_PAYLOAD { gint64 transaction, outcome; } Decision;
typedef struct QUO_PAYLOAD { gint64 transaction, keys; } Fetch;
typedef struct QUO_PAYLOAD { gint64 transaction, values; } Values;
QUO_COMMIT_ASSERT_MESSAGE (Decision);
QUO_COMMIT_ASSERT_MESSAGE (Fetch);
QUO_COMMIT_ASSERT_MESSAGE (Values);

enum
{
  TIMER_VOTES,
  TIMER_RESEND,
  TIMER_ASK
};

enum
{
  WRITE_COLLECTING,
  WRITE_PREPARED,
  WRITE_COMMIT,
  WRITE_ABORT,
  WRITE_LAZY_COMMIT,
  WRITE_LAZY_ABORT,
  WRITE_END,
  WRITE_RESERVE
};

enum
{
  NOTE_BEGIN,
  NOTE_COMMIT,
  NOTE_ABORT,
  NOTE_REFUSE,
  NOTE_IN_DOUBT,
  NOTE_END,
  NOTE_RECOVER,
  NOTE_IGNORED,
  NOTE_EXECUTE,
  NOTE_DEADLOCK
};

typedef struct { gint64 transaction, parts; } ExecuteNote;
typedef struct { gint64 transaction, key, holder; } DeadlockNote;

enum
{
  FAULT_COMMIT_ON_TIMEOUT,
  FAULT_ABORT_ON_TIMEOUT,
  FAULT_VOTE_BEFORE_SYNC,
  FAULT_FORGET_DECISION,
  FAULT_IGNORE_NO_VOTE,
  FAULT_WRONG_PRESUMPTION,
  FAULT_FORGET_LOCKS,
  FAULT_READ_IN_DOUBT,
  FAULT_COMMIT_ON_FIRST_VOTE
};

enum
{
  INVARIANT_LOCKS = QUO_COMMIT_N_INVARIANTS
};

/* A row of the log has one of these records. */
enum
{
  RECORD_COLLECTING,
  RECORD_PREPARED,
  RECORD_COMMIT,
  RECORD_ABORT,
  RECORD_END
};

/* The phase says how far a node is with one transaction. */
enum
{
  PHASE_COLLECTING, /* coordinator: its first record is being forced */
  PHASE_WAITING,    /* coordinator: votes are missing */
  PHASE_DECIDING,   /* coordinator: the decision is being forced */
  PHASE_PREPARING,  /* participant: PREPARED is being forced */
  PHASE_PREPARED,   /* participant: in doubt */
  PHASE_COMMITTED,
  PHASE_ABORTED,
  PHASE_EXECUTING   /* coordinator: reads and writes run; this phase comes first */
};

extern const char * const quo_2pc_phase_names[];
extern const char * const quo_2pc_outcome_names[];

typedef struct
{
  gint64 key;
  gint64 value;
} Quo2pcChange;

typedef struct
{
  QUO_COMMIT_TRANSACTION;
  QuoCommitRoll votes;    /* coordinator: the QuoCommitVote of each node */
  QuoCommitRoll owed;     /* coordinator: the nodes that have yet to acknowledge */

  gboolean   is_counted;  /* it is counted in the field "in-doubt" */
  gboolean   owes_no;     /* participant: NO is sent once its record is there */
  gboolean   has_asked;   /* participant: it has asked for the decision */
  GArray    *changes;     /* participant: a Quo2pcChange for each key */
  guint      n_acks;
  /* The coordinator uses these for a transaction of several reads and writes. */
  GPtrArray *parts;       /* QuoPart; NULL: a single write */
  guint      n_done;
  gint64     wanted;      /* the key whose lock it waits for, or 0 */
  gboolean   wants_exclusive;
  guint      visited;     /* the last search for a deadlock that came here */
  gint64     began_after; /* the number of commits before it began */
  gint64     answer;      /* what the client is told, or 0 */
} Quo2pcTransaction;

typedef struct
{
  gint64   key;
  gint64   transaction;
  gboolean is_exclusive;
  gboolean is_shown; /* FALSE for a single write, which has no reads to protect */
} Quo2pcLock;

/* This read waits until no transaction in doubt holds its keys. */
typedef struct
{
  guint  from;
  gint64 transaction;
  gint64 keys;
} Quo2pcQuestion;

typedef void (*Quo2pcPrepareFunc) (QuoNode *node, gpointer state,
                                   Quo2pcTransaction *transaction);

typedef struct
{
  QuoCommitSite      site;
  /* Execution calls this when it is done, so it need not know the coordinator's
   * rules. */
  Quo2pcPrepareFunc  prepare;
  GArray            *locks;      /* coordinator: Quo2pcLock */
  GArray            *waiting;    /* coordinator: transactions that wait for a lock */
  QuoMap             changes;    /* coordinator: key to the commit that wrote it last */
  gint64             n_changes;
  guint              n_searches; /* coordinator: counts the searches for deadlocks */
  GArray            *questions;  /* participant: Quo2pcQuestion */
} Quo2pcState;

static inline const Quo2pcOptions *
quo_2pc_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* Returns how many nodes vote. */
static inline guint
quo_2pc_n_participants (const QuoNode *node)
{
  return quo_node_n_nodes (node) - 1;
}

/* execute.c */
void     quo_2pc_give_up           (QuoNode           *node,
                                    Quo2pcState       *state,
                                    Quo2pcTransaction *transaction);
gboolean quo_2pc_execute_begin     (QuoNode           *node,
                                    Quo2pcState       *state,
                                    Quo2pcTransaction *transaction);
gboolean quo_2pc_execute_is_locked (Quo2pcState       *state,
                                    gint64             key);
void     quo_2pc_execute_receive   (QuoNode           *node,
                                    Quo2pcState       *state,
                                    gint64             id,
                                    gint64             values);
void     quo_2pc_execute_answer    (QuoNode           *node,
                                    Quo2pcState       *state,
                                    Quo2pcTransaction *transaction,
                                    gboolean           is_commit);
void     quo_2pc_execute_release   (QuoNode           *node,
                                    Quo2pcState       *state,
                                    gint64             id);

/* state.c */
extern const guint8 quo_2pc_role_of_phase[];

gboolean quo_2pc_is_acknowledged (const QuoNode     *node,
                                  gboolean           is_commit);
void     quo_2pc_set_changes     (QuoNode           *node,
                                  Quo2pcTransaction *transaction);
void     quo_2pc_show            (QuoNode           *node,
                                  gpointer           state,
                                  gpointer           data);
void     quo_2pc_send            (QuoNode           *node,
                                  guint              to,
                                  Quo2pcMessage      message,
                                  gint64             transaction);

extern const QuoCommitSide quo_2pc_coordinator_side;
extern const QuoCommitSide quo_2pc_participant_side;

/* coordinator.c */
void quo_2pc_coordinator_prepare (QuoNode              *node,
                                  gpointer              state,
                                  Quo2pcTransaction    *transaction);
void quo_2pc_begin               (QuoNode              *node,
                                  gpointer              state,
                                  gint64                id,
                                  const QuoCommitBegin *begin);
void quo_2pc_coordinator_recover (QuoNode              *node,
                                  Quo2pcState          *state);

/* participant.c */
void quo_2pc_participant_recover (QuoNode     *node,
                                  Quo2pcState *state);

/* monitor.c */
void quo_2pc_check  (QuoCluster *cluster,
                     gpointer    ghost,
                     guint       node);
void quo_2pc_finish (QuoCluster *cluster,
                     gpointer    ghost);

extern const QuoCommentary quo_two_phase_commit_commentary;
extern const QuoRemedySpec quo_two_phase_commit_remedies[];

G_END_DECLS
