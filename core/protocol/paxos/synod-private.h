/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* This is Paxos for one decision, which Lamport calls the Synod protocol. Every node is
 * proposer, acceptor and learner. Sections are those of Paxos Made Simple. */

#include "contract/remedy-spec.h"
#include "protocol/commentary.h"
#include "protocol/paxos/ballot.h"
#include "protocol/paxos/tally.h"

enum { INVARIANT_VALIDITY = QUO_TALLY_N_INVARIANTS };
enum { FACT_WISHED = QUO_TALLY_N_KINDS, FACT_PREPARED };
enum { ROLE_UNDECIDED, ROLE_PREPARING, ROLE_PROPOSING, ROLE_DECIDED };
enum { TIMER_RETRY };
enum { WRITE_BALLOT, WRITE_PROMISE, WRITE_VOTE };
enum { NOTE_ADOPTED, NOTE_LEARNED };
enum { COMMAND_PROPOSE };
enum { MEASURE_TIME_TO_CHOOSE, MEASURE_BALLOTS };

enum
{
  FIELD_ROLE,
  FIELD_PROMISED,
  FIELD_ACCEPTED_IN,
  FIELD_ACCEPTED,
  FIELD_TRIED,
  FIELD_PROPOSAL,
  FIELD_CHOSEN,
  FIELD_DEADLINE
};

enum
{
  MESSAGE_PREPARE,
  MESSAGE_PROMISE,
  MESSAGE_ACCEPT,
  MESSAGE_ACCEPTED,
  MESSAGE_REJECT,
  MESSAGE_CHOSEN,
  MESSAGE_ASK
};

enum
{
  FAULT_IGNORE_ACCEPTED,
  FAULT_FIRST_ACCEPTED,
  FAULT_BREAK_PROMISE,
  FAULT_VOTE_WITHOUT_PROMISE,
  FAULT_SKIP_SYNC,
  FAULT_COUNT_OLD_VOTES,
  FAULT_PROPOSE_NO_OP
};

typedef struct
{
  gint64       n_proposers;
  QuoTimeRange retry_timeout;
  QuoTimeRange back_off;
  gint64       prepare_quorum;
  gint64       accept_quorum;
} Options;

/* Prepare, Accepted and Reject carry only a ballot. */
typedef struct QUO_PAYLOAD
{
  gint64 ballot;
} Ballot;

typedef struct QUO_PAYLOAD
{
  gint64 ballot;
  gint64 accepted_in;
  gint64 value;
} Promise;

typedef struct QUO_PAYLOAD
{
  gint64 ballot;
  gint64 value;
} Proposal;

typedef struct QUO_PAYLOAD
{
  gint64 value;
} Chosen;

/* An acceptor's answer waits for the disk. A vote uses only the ballot. */
typedef struct
{
  guint   to;
  Promise promise;
} Answer;

typedef struct
{
  guint64  voters;  /* the acceptors that have answered in this phase */
  Proposal highest; /* the highest vote that a promise reported */
  gint64   rival;   /* the highest ballot in a Reject */
} Proposer;

typedef struct
{
  QuoTally tally;
  QuoMap   wishes;
  QuoTime  first_wish_at;
  guint    n_ballots;
} Ghost;

/* acceptor.c */
void quo_synod_answer      (QuoNode      *node,
                            guint         write,
                            const Answer *answer);
void quo_synod_on_prepare  (QuoNode *node,
                            guint    from,
                            gint64   ballot);
void quo_synod_on_accept   (QuoNode        *node,
                            guint           from,
                            const Proposal *proposal);

/* proposer.c */
void quo_synod_wait        (QuoNode *node);
void quo_synod_propose     (QuoNode  *node,
                            Proposer *self,
                            gint64    value);
void quo_synod_retry       (QuoNode  *node,
                            Proposer *self);
void quo_synod_prepare     (QuoNode *node,
                            gint64   ballot);
void quo_synod_on_promise  (QuoNode       *node,
                            Proposer      *self,
                            guint          from,
                            const Promise *promise);
void quo_synod_learn       (QuoNode      *node,
                            const Chosen *chosen);
void quo_synod_on_accepted (QuoNode  *node,
                            Proposer *self,
                            guint     from,
                            gint64    ballot);
void quo_synod_on_reject   (QuoNode  *node,
                            Proposer *self,
                            gint64    promised);

/* monitor.c */
void quo_synod_check       (QuoCluster *cluster,
                            gpointer    ghost,
                            guint       node);
void quo_synod_finish      (QuoCluster *cluster,
                            gpointer    ghost);
void quo_synod_clear_ghost (gpointer ghost);
gsize quo_synod_ghost_bytes (gconstpointer ghost,
                             gsize         n_nodes);

extern const QuoCommentary quo_paxos_commentary;
extern const QuoRemedySpec quo_paxos_remedies[];
