/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Multi-Paxos decides each slot of a log by Paxos. A leader runs phase 1 once for all
 * slots. Sections are those of Paxos Made Simple. */

#include "contract/remedy-spec.h"
#include "contract/row-cache.h"
#include "protocol/commentary.h"
#include "protocol/paxos/ballot.h"
#include "protocol/paxos/tally.h"

enum { INVARIANT_APPLIED_ONCE = QUO_TALLY_N_INVARIANTS };
enum { FACT_APPLIED = QUO_TALLY_N_KINDS, FACT_ELECTED };
enum { N_WORDS_READ = 2, N_WORDS_WRITE = 3, N_WORDS_CAS = 5 }; /* of a command */
enum { READS_LOG, READS_LOCAL };
enum { ROLE_FOLLOWER, ROLE_CANDIDATE, ROLE_LEADER };
enum { TIMER_ELECTION, TIMER_HEARTBEAT };
enum { WRITE_BALLOT, WRITE_PROMISE, WRITE_VOTE };
enum { NOTE_ADOPTED, NOTE_FILLED, NOTE_COMMIT };
enum { MEASURE_TIME_TO_CHOOSE, MEASURE_CHOSEN, MEASURE_ELECTIONS };

enum
{
  FIELD_ROLE,
  FIELD_BALLOT,
  FIELD_LEADER,
  FIELD_LOG,
  FIELD_ACCEPTED_IN,
  FIELD_COMMIT,
  FIELD_STORE,
  FIELD_SESSIONS,
  FIELD_DEADLINE
};

enum
{
  MESSAGE_PREPARE,
  MESSAGE_PROMISE,
  MESSAGE_ACCEPT,
  MESSAGE_ACCEPTED,
  MESSAGE_REJECT
};

enum
{
  FAULT_IGNORE_ACCEPTED,
  FAULT_FIRST_ACCEPTED,
  FAULT_BREAK_PROMISE,
  FAULT_SKIP_SYNC,
  FAULT_LEARN_ANY_BALLOT,
  FAULT_NO_SESSIONS
};

typedef struct
{
  QuoTimeRange election_timeout;
  QuoTime      heartbeat_interval;
  gint64       window;
  gint         reads;
  gint64       prepare_quorum;
  gint64       accept_quorum;
} Options;

/* This is a row of the log. */
typedef struct QUO_PAYLOAD
{
  gint64 command;
  gint64 client;
  gint64 serial;
} Entry;

/* This is a row of a Promise. */
typedef struct QUO_PAYLOAD
{
  gint64 slot;
  gint64 ballot;
  Entry  entry;
} Vote;

/* Promise and Reject carry only a ballot. */
typedef struct QUO_PAYLOAD
{
  gint64 ballot;
} Ballot;

typedef struct QUO_PAYLOAD
{
  gint64 ballot;
  gint64 first;
} Prepare;

/* The rows of an Accept are the entries from the slot @first on. */
typedef struct QUO_PAYLOAD
{
  gint64 ballot;
  gint64 first;
  gint64 commit;
} Accept;

typedef struct QUO_PAYLOAD
{
  gint64 ballot;
  gint64 first;
  gint64 count;
  gint64 missing; /* the first chosen slot that the acceptor cannot learn, or 0 */
} Accepted;

typedef struct
{
  gint64 slot;
  gint64 command;
} SlotNote;

/* An acceptor's answer waits for the disk. A promise uses the ballot and @first. */
typedef struct
{
  guint    to;
  Accepted slots;
} Answer;

/* A node keeps this for its own ballot, and drops it when it follows another. */
typedef struct
{
  guint64 promisers;
  gint64  last;     /* the highest slot that was reported or proposed */
  gint64  overdue;  /* the value of @last at the previous heartbeat */
  QuoMap  reported; /* the Vote with the highest ballot, by slot */
  QuoMap  voters;   /* by slot, above the commit */
  QuoMap  missing;  /* by acceptor, as in its latest Accepted */
  QuoMap  waiting;  /* the serial that each client waits for */
} Leader;

/* What a node's restarts have derived from the beginning of its log. */
typedef struct
{
  QuoRowCache rows;
  gint64      n_slots;
} Replayed;

typedef struct
{
  QuoTally tally;
  QuoMap   replayed; /* Replayed, by node */
  QuoMap   applied; /* the slot in which each request took effect */
  guint    n_elections;
} Ghost;

/* log.c */
void quo_multi_paxos_forget_replay (Replayed *self);
const Entry *quo_multi_paxos_entry       (QuoNode *node,
                                          gint64   slot);
void         quo_multi_paxos_tell        (QuoNode     *node,
                                          guint        kind,
                                          gint64       slot,
                                          const Entry *entry);
gint64       quo_multi_paxos_encode      (QuoNode     *node,
                                          const QuoOp *op);
gboolean     quo_multi_paxos_reply       (QuoNode *node,
                                          guint    client,
                                          gint64   serial);
void         quo_multi_paxos_learn       (QuoNode *node,
                                          gint64   slot);
void         quo_multi_paxos_replay      (QuoNode *node);

/* acceptor.c */
void         quo_multi_paxos_clear       (gpointer state);
void         quo_multi_paxos_join        (QuoNode *node,
                                          Leader  *self,
                                          guint    role,
                                          gint64   ballot,
                                          int      leader);
GArray      *quo_multi_paxos_votes       (QuoNode *node,
                                          gint64   first);
void         quo_multi_paxos_answer      (QuoNode      *node,
                                          guint         write,
                                          const Answer *answer);
void         quo_multi_paxos_on_prepare  (QuoNode       *node,
                                          Leader        *self,
                                          guint          from,
                                          const Prepare *prepare);
void         quo_multi_paxos_vote        (QuoNode    *node,
                                          const Vote *vote);
void         quo_multi_paxos_on_accept   (QuoNode          *node,
                                          Leader           *self,
                                          const QuoMessage *message);

/* leader.c */
void         quo_multi_paxos_on_promise  (QuoNode    *node,
                                          Leader     *self,
                                          guint       from,
                                          gint64      ballot,
                                          const Vote *votes,
                                          guint       n_votes);
void         quo_multi_paxos_stand       (QuoNode *node,
                                          Leader  *self);
void         quo_multi_paxos_prepare     (QuoNode *node,
                                          Leader  *self,
                                          gint64   ballot);
void         quo_multi_paxos_on_accepted (QuoNode        *node,
                                          Leader         *self,
                                          guint           from,
                                          const Accepted *accepted);
void         quo_multi_paxos_heartbeat   (QuoNode *node,
                                          Leader  *self);
void         quo_multi_paxos_submit      (QuoNode     *node,
                                          Leader      *self,
                                          const QuoOp *op);

/* monitor.c */
gpointer quo_multi_paxos_recovery_cache (gpointer ghost, guint node);
void         quo_multi_paxos_check       (QuoCluster *cluster,
                                          gpointer    ghost,
                                          guint       node);
void         quo_multi_paxos_finish      (QuoCluster *cluster,
                                          gpointer    ghost);
void         quo_multi_paxos_clear_ghost (gpointer ghost);
gsize quo_multi_paxos_ghost_bytes (gconstpointer ghost,
                                   gsize         n_nodes);

/* initial.c */
void quo_multi_paxos_read_initial (QuoInitialDisk *disk);

extern const QuoCommentary quo_multi_paxos_commentary;
extern const QuoRemedySpec quo_multi_paxos_remedies[];
