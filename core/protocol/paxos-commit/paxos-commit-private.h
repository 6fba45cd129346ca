/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Paxos Commit, in parts: state.c keeps transactions and says which node is what;
 * manager.c is a resource manager, acceptor.c an acceptor, leader.c a leader and
 * whoever learns; monitor.c looks at all of them; paxos-commit.c declares it.
 */

#include "protocol/atomic-commit/deadlines.h"
#include "protocol/atomic-commit/guard.h"
#include "protocol/atomic-commit/intake.h"
#include "protocol/atomic-commit/watch.h"

G_BEGIN_DECLS

/* Rows at the log's end that a restarted node shows again. */
#define QUO_PAXOS_COMMIT_RECENT 48

typedef enum
{
  BASIC,
  FASTER
} QuoPaxosCommitVariant;

typedef struct
{
  int      leader;
  int      variant;
  int      no_voter;
  gboolean is_colocated;
  gint64   n_faults;
  QuoTime  leader_timeout;
  QuoTime  takeover_timeout;
} QuoPaxosCommitOptions;

typedef enum
{
  ROLE_WORKING,
  ROLE_PREPARED,
  ROLE_COMMITTED,
  ROLE_ABORTED,
  ROLE_LEADING,
  ROLE_ACCEPTOR
} QuoPaxosCommitRole;

typedef enum
{
  FIELD_ROLE,
  FIELD_TRANSACTION,
  FIELD_BALLOT,
  FIELD_DEADLINE,
  FIELD_TRANSACTIONS,
  FIELD_LOG,
  FIELD_STORE,
  FIELD_LOCKS,
  FIELD_INTENTS,
  FIELD_PROMISED,
  FIELD_ACCEPTED,
  FIELD_RESERVED
} QuoPaxosCommitField;

typedef enum
{
  MESSAGE_PREPARE,
  MESSAGE_PHASE_1A,
  MESSAGE_PHASE_1B,
  MESSAGE_PHASE_2A,
  MESSAGE_PHASE_2B,
  MESSAGE_REJECT,
  MESSAGE_COMMIT,
  MESSAGE_ABORT,
  N_MESSAGES
} QuoPaxosCommitMessage;

typedef enum
{
  TIMER_TAKEOVER,
  N_TIMERS
} QuoPaxosCommitTimer;

typedef enum
{
  WRITE_PREPARED,
  WRITE_REFUSED,
  WRITE_ACCEPTED,
  WRITE_PROMISED,
  WRITE_OUTCOME,
  WRITE_RESERVE
} QuoPaxosCommitWrite;

typedef enum
{
  NOTE_BEGIN,
  NOTE_COMMIT,
  NOTE_ABORT,
  NOTE_REFUSE,
  NOTE_TAKEOVER,
  NOTE_FREE,
  NOTE_RECOVER,
  NOTE_IGNORED
} QuoPaxosCommitNote;

typedef enum
{
  COMMAND_BEGIN,
  COMMAND_REFUSE
} QuoPaxosCommitCommand;

typedef enum
{
  FAULT_ABORT_ON_TIMEOUT,
  FAULT_IGNORE_ACCEPTED,
  FAULT_FREE_IS_PREPARED,
  FAULT_SMALL_QUORUM,
  FAULT_ANSWER_BEFORE_SYNC,
  FAULT_VOTE_BEFORE_SYNC
} QuoPaxosCommitFault;

enum
{
  INVARIANT_CONSISTENCY = QUO_COMMIT_N_INVARIANTS
};

/* What a row of a manager's log says. */
typedef enum
{
  RECORD_PREPARED,
  RECORD_COMMIT,
  RECORD_ABORT
} QuoPaxosCommitRecord;

/* What an instance of Paxos is about: one manager's vote. */
typedef enum
{
  VALUE_ABORTED,
  VALUE_PREPARED
} QuoPaxosCommitValue;

/* How far a manager is with one transaction. */
typedef enum
{
  PHASE_WORKING, /* has not been asked */
  PHASE_VOTING,  /* its vote is being forced */
  PHASE_PREPARED,
  PHASE_COMMITTED,
  PHASE_ABORTED
} QuoPaxosCommitPhase;

typedef enum
{
  STAGE_NONE,
  STAGE_1, /* waits for promises */
  STAGE_2  /* waits for acceptances */
} QuoPaxosCommitStage;

/* An acceptor's, or the best that a leader has heard of. */
typedef struct
{
  gint64 ballot; /* -1: none */
  gint64 value;
} QuoPaxosCommitAccepted;

typedef struct
{
  gint64                  id;
  QuoPaxosCommitPhase     phase;
  gboolean                is_learned; /* the outcome is known here */
  gint64                  key;
  gint64                  value;
  int                     client;     /* leader: QUO_NO_NODE for a command's */
  gint64                  serial;

  gint64                  promised;   /* acceptor: takes no part in lower ballots */
  QuoPaxosCommitAccepted *accepted;   /* acceptor: for each node, or NULL */
  guint                   n_accepted; /* in ballot 0 */
  gboolean                is_bundled; /* its answer to ballot 0 is on its way */

  gint64                  ballot;     /* leader: its own; learner: highest seen */
  QuoPaxosCommitStage     stage;
  guint8                 *heard;      /* leader: acceptors of this stage */
  guint                   n_heard;
  QuoPaxosCommitAccepted *best;       /* leader: for each node */
  guint8                 *heard_zero; /* learner: acceptors of ballot 0 */
  guint                   n_heard_zero;
} QuoPaxosCommitTransaction;

typedef struct
{
  gint64 transaction;
  gint64 ballot;
} QuoPaxosCommitPending;

/* What the monitor is told of an acceptor. */
typedef struct
{
  gint64 transaction;
  gint64 manager;
  gint64 ballot;
  gint64 value;
} QuoPaxosCommitAcceptance;

typedef struct
{
  GHashTable      *transactions; /* id to QuoPaxosCommitTransaction; never iterated */
  GHashTable      *pending;      /* token to QuoPaxosCommitPending; never iterated */
  QuoCommitIntake  intake;
  QuoGuard         guard;
  QuoDeadlines     deadlines;
  GArray          *facts;        /* of this step */
  GArray          *acceptances;  /* likewise: QuoPaxosCommitAcceptance */
  gint64           n_log;
  gint64           n_accepted;
  gint64           latest;       /* the transaction that the role is about */
  gint64           token;
  gboolean         is_refusing;  /* the next prepare */
} QuoPaxosCommitState;

/* Who is what, from the options alone. */
typedef struct
{
  guint    n_nodes;
  guint    n_faults;
  guint    leader; /* of ballot 0 */
  gboolean is_colocated;
} QuoPaxosCommitLayout;

/* state.c */
QuoPaxosCommitLayout       quo_paxos_commit_layout        (const QuoPaxosCommitOptions *options,
                                              guint                  n_nodes);
guint                quo_paxos_commit_n_managers    (const QuoPaxosCommitLayout  *layout);
gboolean             quo_paxos_commit_is_manager    (const QuoPaxosCommitLayout  *layout,
                                              guint                  node);
guint                quo_paxos_commit_nth_acceptor  (const QuoPaxosCommitLayout  *layout,
                                              guint                  nth);
void                 quo_paxos_commit_state_init    (QuoPaxosCommitState         *self);
void                 quo_paxos_commit_state_clear   (gpointer               state);
void                 quo_paxos_commit_begin_step    (QuoPaxosCommitState         *self);
void                 quo_paxos_commit_add_fact      (QuoPaxosCommitState         *self,
                                              QuoCommitFactKind      kind,
                                              gint64                 transaction);
const QuoPaxosCommitOptions *quo_paxos_commit_options     (const QuoNode         *node);
QuoPaxosCommitLayout       quo_paxos_commit_node_layout   (const QuoNode         *node);
QuoPaxosCommitTransaction *quo_paxos_commit_find          (QuoPaxosCommitState         *self,
                                              gint64                 id);
QuoPaxosCommitTransaction *quo_paxos_commit_get           (QuoPaxosCommitState         *self,
                                              gint64                 id);
void                 quo_paxos_commit_show          (QuoNode               *node,
                                              QuoPaxosCommitState         *state,
                                              QuoPaxosCommitTransaction   *transaction);
void                 quo_paxos_commit_set_phase     (QuoNode               *node,
                                              QuoPaxosCommitState         *state,
                                              QuoPaxosCommitTransaction   *transaction,
                                              QuoPaxosCommitPhase          phase);
QuoPaxosCommitAccepted    *quo_paxos_commit_accepted_new  (guint                  n_nodes);
void                 quo_paxos_commit_append        (QuoNode               *node,
                                              QuoPaxosCommitState         *state,
                                              QuoPaxosCommitRecord         record,
                                              const QuoPaxosCommitTransaction *transaction);
void                 quo_paxos_commit_wait          (QuoNode               *node,
                                              QuoPaxosCommitState         *state,
                                              QuoPaxosCommitTransaction   *transaction,
                                              QuoTime                delay);
QuoTime              quo_paxos_commit_takeover_delay (QuoNode              *node);
void                 quo_paxos_commit_note          (QuoNode               *node,
                                              QuoPaxosCommitNote           note,
                                              gint64                 transaction);

/* manager.c */
void quo_paxos_commit_manager_prepare (QuoNode             *node,
                                QuoPaxosCommitState       *state,
                                gint64               id,
                                gint64               key,
                                gint64               value);
void quo_paxos_commit_manager_voted   (QuoNode             *node,
                                QuoPaxosCommitState       *state,
                                QuoPaxosCommitWrite        write,
                                gint64               id);
void quo_paxos_commit_manager_finish  (QuoNode             *node,
                                QuoPaxosCommitState       *state,
                                QuoPaxosCommitTransaction *transaction,
                                gboolean             is_commit);
void quo_paxos_commit_manager_request (QuoNode             *node,
                                QuoPaxosCommitState       *state,
                                const QuoOp         *op);
gint64 quo_paxos_commit_manager_recover (QuoNode           *node,
                                  QuoPaxosCommitState     *state);

/* acceptor.c */
void quo_paxos_commit_acceptor_1a     (QuoNode             *node,
                                QuoPaxosCommitState       *state,
                                guint                from,
                                gint64               id,
                                gint64               ballot);
void quo_paxos_commit_acceptor_2a     (QuoNode             *node,
                                QuoPaxosCommitState       *state,
                                guint                from,
                                gint64               id,
                                gint64               ballot,
                                const gint64        *rows,
                                guint                n_rows);
void quo_paxos_commit_acceptor_synced (QuoNode             *node,
                                QuoPaxosCommitState       *state,
                                QuoPaxosCommitWrite        write,
                                gint64               token);
void quo_paxos_commit_acceptor_recover (QuoNode            *node,
                                 QuoPaxosCommitState      *state);

/* leader.c */
void quo_paxos_commit_leader_begin    (QuoNode              *node,
                                QuoPaxosCommitState        *state,
                                const QuoCommitBegin *begin);
void quo_paxos_commit_leader_begin_queued (QuoNode          *node,
                                    QuoPaxosCommitState    *state);
void quo_paxos_commit_leader_timeout  (QuoNode              *node,
                                QuoPaxosCommitState        *state);
void quo_paxos_commit_leader_1b       (QuoNode              *node,
                                QuoPaxosCommitState        *state,
                                guint                 from,
                                gint64                id,
                                gint64                ballot,
                                const gint64         *rows,
                                guint                 n_rows);
void quo_paxos_commit_leader_2b       (QuoNode              *node,
                                QuoPaxosCommitState        *state,
                                guint                 from,
                                gint64                id,
                                gint64                ballot,
                                const gint64         *rows,
                                guint                 n_rows);
void quo_paxos_commit_leader_rejected (QuoNode              *node,
                                QuoPaxosCommitState        *state,
                                gint64                id,
                                gint64                ballot);
void quo_paxos_commit_leader_yield    (QuoNode              *node,
                                QuoPaxosCommitState        *state,
                                QuoPaxosCommitTransaction  *transaction,
                                gint64                ballot);
void quo_paxos_commit_learn           (QuoNode              *node,
                                QuoPaxosCommitState        *state,
                                gint64                id,
                                gboolean              is_commit,
                                gboolean              is_announced);

/* monitor.c */
typedef struct
{
  QuoCommitGhost  commit;
  GHashTable     *instances; /* "transaction/manager" to its rounds */
} QuoPaxosCommitGhost;

void quo_paxos_commit_monitor_check   (QuoCluster           *cluster,
                                gpointer              ghost,
                                guint                 node);
void quo_paxos_commit_monitor_finish  (QuoCluster           *cluster,
                                gpointer              ghost);
void quo_paxos_commit_monitor_clear   (gpointer              ghost);

G_END_DECLS
