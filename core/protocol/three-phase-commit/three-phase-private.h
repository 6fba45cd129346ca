/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Three-phase commit builds on a site of atomic-commit. state.c and decision.c have
 * what both sides need. recovery.c is for nodes that were away, and termination.c
 * goes on without the coordinator. coordinator.c and participant.c are the two sides,
 * and monitor.c has the invariant. three-phase-commit.c declares it. */

#include "contract/remedy-spec.h"
#include "protocol/atomic-commit/site.h"
#include "protocol/commentary.h"

G_BEGIN_DECLS

typedef struct
{
  QuoCommitOptions commit;
  gboolean         has_final_ack;
  QuoTime          answer_timeout;
  QuoTime          silence_timeout;
  QuoTime          ask_interval;
} Quo3pcOptions;

typedef enum
{
  ROLE_INITIAL,
  ROLE_WAIT,
  ROLE_PRECOMMIT,
  ROLE_COMMITTED,
  ROLE_ABORTED,
  ROLE_BACKUP,
  ROLE_RECOVERING
} Quo3pcRole;

enum
{
  FIELD_ROLE,
  FIELD_TRANSACTION,
  FIELD_DEADLINE,
  FIELD_ATTEMPT,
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
  MESSAGE_PRECOMMIT,
  MESSAGE_ACK,
  MESSAGE_COMMIT,
  MESSAGE_ABORT,
  MESSAGE_DONE,
  MESSAGE_ELECTED,
  MESSAGE_STATE_REQUEST,
  MESSAGE_STATE,
  MESSAGE_DECISION_REQUEST,
  MESSAGE_DECISION,
  N_MESSAGES
} Quo3pcMessage;

typedef struct QUO_PAYLOAD { gint64 transaction, attempt, state; } State;
typedef struct QUO_PAYLOAD { gint64 transaction, outcome; } Decision;
QUO_COMMIT_ASSERT_MESSAGE (State);
QUO_COMMIT_ASSERT_MESSAGE (Decision);

enum
{
  TIMER_ANSWERS,
  TIMER_SILENCE,
  TIMER_ASK,
  TIMER_RESEND
};

enum
{
  WRITE_PREPARED,
  WRITE_PRECOMMIT,
  WRITE_COMMIT,
  WRITE_ABORT,
  WRITE_END,
  WRITE_RESERVE
};

enum
{
  NOTE_BEGIN,
  NOTE_COMMIT,
  NOTE_ABORT,
  NOTE_REFUSE,
  NOTE_SILENCE,
  NOTE_BACKUP,
  NOTE_RECOVER,
  NOTE_END,
  NOTE_IGNORED
};

typedef struct { gint64 transaction, coordinator; } SilenceNote;

enum
{
  FAULT_SKIP_PRECOMMIT,
  FAULT_COMMIT_BEFORE_ACKS,
  FAULT_RECOVERED_ABORTS,
  FAULT_RECOVERED_TAKES_PART,
  FAULT_VOTE_BEFORE_SYNC,
  FAULT_IGNORE_NO_VOTE
};

enum
{
  INVARIANT_NONBLOCKING = QUO_COMMIT_N_INVARIANTS
};

/* A row of the log has one of these records. */
enum
{
  RECORD_PREPARED,
  RECORD_PRECOMMIT,
  RECORD_COMMIT,
  RECORD_ABORT,
  RECORD_END
};

/* The phase says how far a node is with one transaction. */
enum
{
  PHASE_VOTING,        /* participant: PREPARED is being forced */
  PHASE_WAIT,
  PHASE_PRECOMMITTING, /* PRECOMMIT is being forced */
  PHASE_PRECOMMIT,
  PHASE_COMMITTED,
  PHASE_ABORTED
};

/* The node that coordinates waits for one of these. */
typedef enum
{
  DUTY_NONE,
  DUTY_VOTES,
  DUTY_STATES,
  DUTY_OWN_PRECOMMIT,
  DUTY_ACKS,
  DUTY_DECISION
} Quo3pcDuty;

/* A STATE says one of these. A node that has decided sends DECISION instead. */
enum
{
  REPORT_WAIT,
  REPORT_PRECOMMIT,
  REPORT_AWAY_WAIT,
  REPORT_AWAY_PRECOMMIT
};

/* PRE-COMMIT, ACK, COMMIT, ABORT, ELECTED and STATE-REQUEST have these fields. */
typedef struct QUO_PAYLOAD { gint64 transaction, attempt; } Attempt;
QUO_COMMIT_ASSERT_MESSAGE (Attempt);

typedef struct
{
  QUO_COMMIT_TRANSACTION;
  QuoCommitRoll heard;      /* votes, acknowledgements, or reports plus 1 */
  QuoCommitRoll owed;       /* the nodes that get PRE-COMMIT, or have yet to say DONE */

  Quo3pcDuty  duty;
  gboolean    is_recovered; /* the node has restarted, so it may only ask */
  gboolean    owes_no;      /* NO is sent once its record is there */
  gboolean    owes_state;   /* STATE is sent once PRECOMMIT is on disk */
  gboolean    is_announced; /* the decision is sent to all once it is durable */
  gint64      attempt;      /* 0 is the coordinator's own attempt */
  guint       n_awaited;
} Quo3pcTransaction;

typedef QuoCommitSite Quo3pcState;

static inline const Quo3pcOptions *
quo_3pc_options (const QuoNode *node)
{
  return quo_node_options (node);
}

static inline gboolean
quo_3pc_is_decided (const Quo3pcTransaction *self)
{
  return self->phase == PHASE_COMMITTED || self->phase == PHASE_ABORTED;
}

/* Returns whether the node has precommitted, or is forcing that record. */
static inline gboolean
quo_3pc_is_precommitted (const Quo3pcTransaction *self)
{
  return self->phase == PHASE_PRECOMMIT || self->phase == PHASE_PRECOMMITTING;
}

/* state.c */
extern const guint8 quo_3pc_role_of_phase[];

guint    quo_3pc_leader        (const QuoNode           *node,
                                gint64                   attempt);
void     quo_3pc_show          (QuoNode                 *node,
                                gpointer                 state,
                                gpointer                 data);
void     quo_3pc_set_duty      (QuoNode                 *node,
                                Quo3pcState             *state,
                                Quo3pcTransaction       *transaction,
                                Quo3pcDuty               duty);
gboolean quo_3pc_hear          (QuoNode                 *node,
                                Quo3pcState             *state,
                                Quo3pcTransaction       *transaction,
                                guint                    from,
                                guint8                   mark);
void     quo_3pc_wait_silence  (QuoNode                 *node,
                                Quo3pcState             *state,
                                Quo3pcTransaction       *transaction);
void     quo_3pc_send          (QuoNode                 *node,
                                guint                    to,
                                Quo3pcMessage            message,
                                const Quo3pcTransaction *transaction);
void     quo_3pc_send_decision (QuoNode                 *node,
                                guint                    to,
                                const Quo3pcTransaction *transaction);
void     quo_3pc_precommit     (QuoNode                 *node,
                                Quo3pcState             *state,
                                Quo3pcTransaction       *transaction);

/* decision.c */
void quo_3pc_send_owed          (QuoNode                 *node,
                                 Quo3pcMessage            message,
                                 const Quo3pcTransaction *transaction);
void quo_3pc_coordinator_resend (QuoNode                 *node,
                                 Quo3pcState             *state,
                                 Quo3pcTransaction       *transaction);
void quo_3pc_end                (QuoNode                 *node,
                                 Quo3pcState             *state,
                                 Quo3pcTransaction       *transaction);
void quo_3pc_decide             (QuoNode                 *node,
                                 Quo3pcState             *state,
                                 Quo3pcTransaction       *transaction,
                                 gboolean                 is_commit);

/* recovery.c */
void quo_3pc_ask            (QuoNode           *node,
                             Quo3pcState       *state,
                             Quo3pcTransaction *transaction);
void quo_3pc_hear_recovered (QuoNode           *node,
                             Quo3pcState       *state,
                             Quo3pcTransaction *transaction,
                             guint              from,
                             gint64             report);
void quo_3pc_recover        (QuoNode           *node,
                             Quo3pcState       *state);

/* termination.c */
void quo_3pc_silence         (QuoNode                 *node,
                              Quo3pcState             *state,
                              Quo3pcTransaction       *transaction);
void quo_3pc_lead            (QuoNode                 *node,
                              Quo3pcState             *state,
                              Quo3pcTransaction       *transaction);
void quo_3pc_follow          (QuoNode                 *node,
                              Quo3pcState             *state,
                              Quo3pcTransaction       *transaction,
                              gint64                   attempt);
void quo_3pc_report          (QuoNode                 *node,
                              const Quo3pcTransaction *transaction,
                              guint                    to);
void quo_3pc_receive_state   (QuoNode                 *node,
                              Quo3pcState             *state,
                              Quo3pcTransaction       *transaction,
                              const QuoMessage        *message);
void quo_3pc_own_precommit   (QuoNode                 *node,
                              Quo3pcState             *state,
                              Quo3pcTransaction       *transaction);
void quo_3pc_receive_ack     (QuoNode                 *node,
                              Quo3pcState             *state,
                              Quo3pcTransaction       *transaction,
                              const QuoMessage        *message);
void quo_3pc_answers_missing (QuoNode                 *node,
                              Quo3pcState             *state,
                              Quo3pcTransaction       *transaction);

extern const QuoCommitSide quo_3pc_coordinator_side;
extern const QuoCommitSide quo_3pc_participant_side;

/* coordinator.c */
void quo_3pc_begin (QuoNode              *node,
                    gpointer              state,
                    gint64                id,
                    const QuoCommitBegin *begin);

/* monitor.c */
void quo_3pc_check  (QuoCluster *cluster,
                     gpointer    ghost,
                     guint       node);
void quo_3pc_finish (QuoCluster *cluster,
                     gpointer    ghost);

extern const QuoCommentary quo_three_phase_commit_commentary;
extern const QuoRemedySpec quo_three_phase_commit_remedies[];

G_END_DECLS
