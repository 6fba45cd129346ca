/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Two-phase commit, in parts: state.c keeps transactions, the log and deadlines;
 * coordinator.c and participant.c are the two sides; monitor.c looks at all of
 * them; two-phase-commit.c declares it.
 */

#include "protocol/atomic-commit/deadlines.h"
#include "protocol/atomic-commit/guard.h"
#include "protocol/atomic-commit/intake.h"
#include "protocol/atomic-commit/watch.h"
#include "sim/parts.h"

G_BEGIN_DECLS

/* Rows at the log's end that a restarted node shows again. */
#define QUO_2PC_RECENT 48

typedef enum
{
  BASIC,
  PRESUMED_ABORT,
  PRESUMED_COMMIT
} Quo2pcVariant;

/* What a transaction of several parts locks. */
typedef enum
{
  SERIALIZABLE,
  SNAPSHOT,
  READ_COMMITTED,
  READ_UNCOMMITTED
} Quo2pcIsolation;

typedef struct
{
  int      coordinator;
  int      variant;
  int      no_voter;
  int      read_only;
  gboolean is_cooperative;
  QuoTime  vote_timeout;
  QuoTime  resend_interval;
  QuoTime  ask_interval;
  int      isolation;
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

typedef enum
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
} Quo2pcField;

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

typedef enum
{
  TIMER_VOTES,
  TIMER_RESEND,
  TIMER_ASK,
  N_TIMERS
} Quo2pcTimer;

typedef enum
{
  WRITE_COLLECTING,
  WRITE_PREPARED,
  WRITE_COMMIT,
  WRITE_ABORT,
  WRITE_LAZY_COMMIT,
  WRITE_LAZY_ABORT,
  WRITE_END,
  WRITE_RESERVE
} Quo2pcWrite;

typedef enum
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
} Quo2pcNote;

typedef enum
{
  COMMAND_BEGIN,
  COMMAND_REFUSE
} Quo2pcCommand;

typedef enum
{
  FAULT_COMMIT_ON_TIMEOUT,
  FAULT_ABORT_ON_TIMEOUT,
  FAULT_VOTE_BEFORE_SYNC,
  FAULT_FORGET_DECISION,
  FAULT_IGNORE_NO_VOTE,
  FAULT_WRONG_PRESUMPTION,
  FAULT_FORGET_LOCKS,
  FAULT_READ_IN_DOUBT
} Quo2pcFault;

enum
{
  INVARIANT_LOCKS = QUO_COMMIT_N_INVARIANTS
};

/* What a row of the log says. */
typedef enum
{
  RECORD_COLLECTING,
  RECORD_PREPARED,
  RECORD_COMMIT,
  RECORD_ABORT,
  RECORD_END
} Quo2pcRecord;

/* How far a node is with one transaction. */
typedef enum
{
  PHASE_COLLECTING, /* coordinator: its first record is being forced */
  PHASE_WAITING,    /* coordinator: for votes */
  PHASE_DECIDING,   /* coordinator: the decision is being forced */
  PHASE_PREPARING,  /* participant: PREPARED is being forced */
  PHASE_PREPARED,   /* participant: in doubt */
  PHASE_COMMITTED,
  PHASE_ABORTED,
  PHASE_EXECUTING   /* coordinator: reads and writes, before the first */
} Quo2pcPhase;

typedef struct
{
  gint64 key;
  gint64 value;
} Quo2pcChange;

typedef struct
{
  gint64       id;
  Quo2pcPhase  phase;
  gboolean     is_commit;   /* what is decided, from DECIDING on */
  gboolean     is_durable;  /* the record of the decision is on disk */
  gboolean     owes_no;     /* participant: NO is sent once its record is there */
  gboolean     has_asked;   /* participant: for the decision, at least once */
  int          asker;       /* participant to tell once it is, or QUO_NO_NODE */
  gint64       key;         /* several as "x, y", and their values alike */
  gint64       value;
  GArray      *changes;     /* participant: Quo2pcChange, the same one by one */
  int          client;      /* coordinator: QUO_NO_NODE for a command's */
  gint64       serial;
  guint8      *votes;       /* coordinator: QuoCommitVote of each node, or NULL */
  guint8      *is_owed;     /* coordinator: who still has to acknowledge */
  guint        n_votes;
  guint        n_acks;
  guint        n_owed;
  /* The coordinator's, of a transaction of several reads and writes. */
  GPtrArray   *parts;       /* QuoPart; NULL: a single write */
  guint        n_done;
  gint64       wanted;      /* the key whose lock it waits for, or 0 */
  gboolean     wants_exclusive;
  guint        visited;     /* by which search for a deadlock */
  gsize        began_after; /* so many commits */
  gint64       answer;      /* what the client is told, or 0 */
} Quo2pcTransaction;

typedef struct
{
  gint64   key;
  gint64   transaction;
  gboolean is_exclusive;
  gboolean is_shown; /* a single write's is not: it has no reads to protect */
} Quo2pcLock;

/* A read that waits until nobody is in doubt about its keys. */
typedef struct
{
  guint  from;
  gint64 transaction;
  gint64 keys;
} Quo2pcQuestion;

typedef struct
{
  GHashTable      *transactions; /* id to Quo2pcTransaction; never iterated */
  QuoCommitIntake  intake;
  QuoGuard         guard;
  QuoDeadlines     deadlines;
  GArray          *facts;        /* of this step */
  gint64           n_log;
  gint64           latest;       /* the transaction that the role is about */
  guint            n_in_doubt;
  gboolean         is_refusing;  /* the next prepare */
  GArray          *locks;        /* coordinator: see execute.c */
  GArray          *waiting;      /* coordinator: who waits for one, in their order */
  GHashTable      *changes;      /* coordinator: key to the commit that wrote it last;
                                  * looked up only */
  gsize            n_changes;
  guint            n_searches;   /* coordinator: for deadlocks */
  GArray          *questions;    /* participant: Quo2pcQuestion */
} Quo2pcState;

/* state.c */
void                  quo_2pc_state_init    (Quo2pcState         *self);
void                  quo_2pc_state_clear   (gpointer                state);
void                  quo_2pc_begin_step    (Quo2pcState         *self);
void                  quo_2pc_add_fact      (Quo2pcState         *self,
                                                QuoCommitFactKind       kind,
                                                gint64                  transaction);
guint                 quo_2pc_coordinator   (const QuoNode          *node);
gboolean              quo_2pc_is_coordinator (const QuoNode         *node);
guint                 quo_2pc_n_participants (const QuoNode         *node);
const Quo2pcOptions *quo_2pc_options     (const QuoNode          *node);
gboolean              quo_2pc_is_acknowledged (const QuoNode        *node,
                                                gboolean                is_commit);
Quo2pcTransaction *quo_2pc_find          (Quo2pcState         *self,
                                                gint64                  id);
Quo2pcTransaction *quo_2pc_add           (Quo2pcState         *self,
                                                gint64                  id);
void                  quo_2pc_forget        (Quo2pcState         *self,
                                                gint64                  id);
void                  quo_2pc_set_phase     (QuoNode                *node,
                                                Quo2pcState         *self,
                                                Quo2pcTransaction   *transaction,
                                                Quo2pcPhase          phase);
void                  quo_2pc_show          (QuoNode                *node,
                                                Quo2pcState         *self,
                                                Quo2pcTransaction   *transaction);
void                  quo_2pc_append        (QuoNode                *node,
                                                Quo2pcState         *self,
                                                Quo2pcRecord         record,
                                                const Quo2pcTransaction *transaction);
void                  quo_2pc_send          (QuoNode                *node,
                                                guint                   to,
                                                Quo2pcMessage        message,
                                                gint64                  transaction);
void                  quo_2pc_note          (QuoNode                *node,
                                                Quo2pcNote           note,
                                                gint64                  transaction);

void                  quo_2pc_set_changes   (QuoNode                *node,
                                                Quo2pcTransaction   *transaction);

/* execute.c */
gboolean quo_2pc_execute_begin     (QuoNode              *node,
                                       Quo2pcState       *state,
                                       Quo2pcTransaction *transaction);
gboolean quo_2pc_execute_is_locked (Quo2pcState       *state,
                                       gint64                key);
void     quo_2pc_execute_receive   (QuoNode              *node,
                                       Quo2pcState       *state,
                                       gint64                id,
                                       gint64                values);
void     quo_2pc_execute_timeout   (QuoNode              *node,
                                       Quo2pcState       *state,
                                       Quo2pcTransaction *transaction);
void     quo_2pc_execute_answer    (QuoNode              *node,
                                       Quo2pcState       *state,
                                       Quo2pcTransaction *transaction,
                                       gboolean              is_commit);
void     quo_2pc_execute_release   (QuoNode              *node,
                                       Quo2pcState       *state,
                                       gint64                id);

/* coordinator.c */
void quo_2pc_coordinator_prepare  (QuoNode              *node,
                                      Quo2pcState       *state,
                                      Quo2pcTransaction *transaction);
void quo_2pc_coordinator_begin    (QuoNode              *node,
                                      Quo2pcState       *state,
                                      const QuoCommitBegin *begin);
void quo_2pc_coordinator_request  (QuoNode              *node,
                                      Quo2pcState       *state,
                                      const QuoOp          *op);
void quo_2pc_coordinator_receive  (QuoNode              *node,
                                      Quo2pcState       *state,
                                      const QuoMessage     *message);
void quo_2pc_coordinator_timeout  (QuoNode              *node,
                                      Quo2pcState       *state,
                                      Quo2pcTimer        timer);
void quo_2pc_coordinator_synced   (QuoNode              *node,
                                      Quo2pcState       *state,
                                      Quo2pcWrite        write,
                                      gint64                id);
void quo_2pc_coordinator_recover  (QuoNode              *node,
                                      Quo2pcState       *state);

/* participant.c */
void quo_2pc_participant_request  (QuoNode              *node,
                                      Quo2pcState       *state,
                                      const QuoOp          *op);
void quo_2pc_participant_receive  (QuoNode              *node,
                                      Quo2pcState       *state,
                                      const QuoMessage     *message);
void quo_2pc_participant_timeout  (QuoNode              *node,
                                      Quo2pcState       *state,
                                      Quo2pcTimer        timer);
void quo_2pc_participant_synced   (QuoNode              *node,
                                      Quo2pcState       *state,
                                      Quo2pcWrite        write,
                                      gint64                id);
void quo_2pc_participant_recover  (QuoNode              *node,
                                      Quo2pcState       *state);

/* monitor.c */
void quo_2pc_monitor_check        (QuoCluster           *cluster,
                                      gpointer              ghost,
                                      guint                 node);
void quo_2pc_monitor_finish       (QuoCluster           *cluster,
                                      gpointer              ghost);

G_END_DECLS
