/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Paxos Commit builds on a site of atomic-commit. state.c says which node plays which
 * part. manager.c is a resource manager, leader.c a leader and learner, acceptor.c an
 * acceptor, and monitor.c has the invariant. paxos-commit.c declares it. */

#include "contract/remedy-spec.h"
#include "protocol/atomic-commit/site.h"
#include "protocol/commentary.h"

G_BEGIN_DECLS

enum
{
  VARIANT_BASIC,
  VARIANT_FASTER
};

typedef struct
{
  QuoCommitOptions commit;
  int              variant;
  gboolean         is_colocated;
  gint64           n_faults;
  QuoTime          leader_timeout;
  QuoTime          takeover_timeout;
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

enum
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
};

typedef struct { gint64 transaction, manager, ballot, value; } AcceptedRow;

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

enum
{
  TIMER_TAKEOVER
};

typedef enum
{
  WRITE_PREPARED,
  WRITE_REFUSED,
  WRITE_ACCEPTED,
  WRITE_PROMISED,
  WRITE_OUTCOME,
  WRITE_RESERVE
} QuoPaxosCommitWrite;

enum
{
  NOTE_BEGIN,
  NOTE_COMMIT,
  NOTE_ABORT,
  NOTE_REFUSE,
  NOTE_TAKEOVER,
  NOTE_FREE,
  NOTE_RECOVER,
  NOTE_IGNORED
};

typedef struct { gint64 transaction, ballot; } TakeoverNote;
typedef struct { gint64 transaction, manager; } FreeNote;

enum
{
  FAULT_ABORT_ON_TIMEOUT,
  FAULT_IGNORE_ACCEPTED,
  FAULT_FREE_IS_PREPARED,
  FAULT_SMALL_QUORUM,
  FAULT_ANSWER_BEFORE_SYNC,
  FAULT_VOTE_BEFORE_SYNC
};

enum
{
  INVARIANT_CONSISTENCY = QUO_COMMIT_N_INVARIANTS
};

/* A row of a manager's log has one of these records. */
enum
{
  RECORD_PREPARED,
  RECORD_COMMIT,
  RECORD_ABORT
};

/* Each instance of Paxos chooses one manager's vote. */
typedef enum
{
  VALUE_ABORTED,
  VALUE_PREPARED
} QuoPaxosCommitValue;

/* The phase says how far a manager is with one transaction. */
enum
{
  PHASE_WORKING, /* the manager has not been asked */
  PHASE_VOTING,  /* its vote is being forced */
  PHASE_PREPARED,
  PHASE_COMMITTED,
  PHASE_ABORTED
};

typedef enum
{
  STAGE_NONE,
  STAGE_1, /* waits for promises */
  STAGE_2  /* waits for acceptances */
} QuoPaxosCommitStage;

/* An acceptor has accepted this, or it is the highest that a leader has heard of. */
typedef struct
{
  gint64 ballot; /* -1: none */
  gint64 value;
} QuoPaxosCommitAccepted;

/* 1A, 1B, 2A, 2B and REJECT have these fields. */
typedef struct QUO_PAYLOAD { gint64 transaction, ballot; } Ballot;
QUO_COMMIT_ASSERT_MESSAGE (Ballot);

/* These are the rows of 1B, and those of 2A and 2B. */
typedef struct QUO_PAYLOAD { gint64 manager, ballot, value; } Report;

typedef struct QUO_PAYLOAD { gint64 manager, value; } Proposal;

typedef struct
{
  QUO_COMMIT_TRANSACTION;
  gboolean                is_learned; /* the outcome is known here */

  gint64                  promised;   /* acceptor: takes no part in lower ballots */
  QuoPaxosCommitAccepted *accepted;   /* acceptor: for each node, or NULL */
  guint                   n_accepted; /* in ballot 0 */
  gboolean                is_bundled; /* its answer to ballot 0 is on its way */

  gint64                  ballot;     /* leader: its own; learner: highest seen */
  QuoPaxosCommitStage     stage;
  QuoCommitRoll           heard;      /* leader: acceptors of this stage */
  QuoPaxosCommitAccepted *best;       /* leader: for each node */
  QuoCommitRoll           heard_zero; /* learner: acceptors of ballot 0 */
} QuoPaxosCommitTransaction;

typedef void (*QuoPaxosCommitReceiveFunc) (QuoNode *node, gpointer state,
                                           const QuoMessage *message);

typedef struct
{
  QuoCommitSite             site;
  gint64                    n_accepted; /* rows in the field "accepted" */
  QuoPaxosCommitReceiveFunc receive;    /* see quo_paxos_commit_post () */
} QuoPaxosCommitState;

/* The layout says which node plays which part. It follows from the options. */
typedef struct
{
  guint    n_nodes;
  guint    n_faults;
  guint    leader; /* leads ballot 0 */
  gboolean is_colocated;
} QuoPaxosCommitLayout;

typedef struct
{
  QuoCommitGhost commit;
  QuoMap         instances; /* transaction and manager to an instance */
  gsize n_rounds;
} QuoPaxosCommitGhost;

static inline const QuoPaxosCommitOptions *
quo_paxos_commit_options (const QuoNode *node)
{
  return quo_node_options (node);
}

/* Returns how many resource managers there are; they are the first nodes. */
static inline guint
quo_paxos_commit_n_managers (const QuoPaxosCommitLayout *layout)
{
  return layout->is_colocated ? layout->n_nodes
                              : layout->n_nodes - (2 * layout->n_faults + 1);
}

static inline gboolean
quo_paxos_commit_is_manager (const QuoPaxosCommitLayout *layout,
                             guint                       node)
{
  return node < quo_paxos_commit_n_managers (layout);
}

/* A handler receives one kind of message. */
typedef void QuoPaxosCommitHandler (QuoNode             *node,
                                    QuoPaxosCommitState *state,
                                    const QuoMessage    *message);

QuoPaxosCommitHandler quo_paxos_commit_on_1a;     /* acceptor.c */
QuoPaxosCommitHandler quo_paxos_commit_on_2a;     /* acceptor.c */
QuoPaxosCommitHandler quo_paxos_commit_on_1b;     /* leader.c */
QuoPaxosCommitHandler quo_paxos_commit_on_2b;     /* leader.c */
QuoPaxosCommitHandler quo_paxos_commit_on_reject; /* leader.c */

/* state.c */
extern const guint8 quo_paxos_commit_role_of_phase[];

QuoPaxosCommitLayout quo_paxos_commit_layout (const QuoPaxosCommitOptions *options,
                                              guint                        n_nodes);
guint quo_paxos_commit_nth_acceptor (const QuoPaxosCommitLayout *layout,
                                     guint                       nth);
QuoPaxosCommitLayout quo_paxos_commit_node_layout (const QuoNode *node);
QuoPaxosCommitAccepted *quo_paxos_commit_accepted_new (guint n_nodes);
void quo_paxos_commit_show (QuoNode  *node,
                            gpointer  state,
                            gpointer  data);
void quo_paxos_commit_wait (QuoNode                   *node,
                            QuoPaxosCommitState       *state,
                            QuoPaxosCommitTransaction *transaction);
void quo_paxos_commit_post (QuoNode               *node,
                            QuoPaxosCommitState   *state,
                            guint                  to,
                            QuoPaxosCommitMessage  kind,
                            Ballot                 ballot,
                            gconstpointer          rows,
                            guint                  n_rows);

/* manager.c */
void quo_paxos_commit_manager_voted   (QuoNode                   *node,
                                       QuoPaxosCommitState       *state,
                                       QuoPaxosCommitWrite        write,
                                       gint64                     id);
void quo_paxos_commit_manager_prepare (QuoNode                   *node,
                                       QuoPaxosCommitState       *state,
                                       const QuoCommitWrite      *m);
void quo_paxos_commit_manager_finish  (QuoNode                   *node,
                                       QuoPaxosCommitState       *state,
                                       QuoPaxosCommitTransaction *transaction,
                                       gboolean                   is_commit);
void quo_paxos_commit_manager_recover (QuoNode                   *node,
                                       QuoPaxosCommitState       *state);

/* leader.c */
void quo_paxos_commit_learn          (QuoNode                   *node,
                                      QuoPaxosCommitState       *state,
                                      gint64                     id,
                                      gboolean                   is_commit,
                                      gboolean                   is_announced);
void quo_paxos_commit_begin          (QuoNode                   *node,
                                      gpointer                   state,
                                      gint64                     id,
                                      const QuoCommitBegin      *begin);
void quo_paxos_commit_leader_timeout (QuoNode                   *node,
                                      gpointer                   state,
                                      guint                      timer,
                                      gint64                     arg);
void quo_paxos_commit_leader_yield   (QuoNode                   *node,
                                      QuoPaxosCommitState       *state,
                                      QuoPaxosCommitTransaction *transaction,
                                      gint64                     ballot);

/* acceptor.c */
void quo_paxos_commit_acceptor_synced  (QuoNode             *node,
                                        QuoPaxosCommitState *state,
                                        QuoPaxosCommitWrite  write,
                                        const Ballot        *answer);
void quo_paxos_commit_acceptor_recover (QuoNode             *node,
                                        QuoPaxosCommitState *state);

/* monitor.c */
void quo_paxos_commit_check       (QuoCluster *cluster,
                                   gpointer    ghost,
                                   guint       node);
void quo_paxos_commit_finish      (QuoCluster *cluster,
                                   gpointer    ghost);
void quo_paxos_commit_clear_ghost (gpointer    ghost);
gsize quo_paxos_commit_ghost_bytes (gconstpointer ghost,
                                    gsize         n_nodes);

extern const QuoCommentary quo_paxos_commit_commentary;
extern const QuoRemedySpec quo_paxos_commit_remedies[];

G_END_DECLS
