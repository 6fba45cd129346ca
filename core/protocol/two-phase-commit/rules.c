/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules that the handlers of two-phase commit report. */

#include "protocol/two-phase-commit/two-phase-private.h"

#include "base/gettext.h"

/* clang-format off */
#define GRAY      "Gray 1978"
#define MOHAN     N_ ("Mohan, Lindsay and Obermarck 1986")
#define BERNSTEIN N_ ("Bernstein, Hadzilacos and Goodman 1987")
#define BERENSON  N_ ("Berenson et al. 1995, table 2 and section 4.2")

#define OUTCOME { "outcome", QUO_OPERAND_ENUM, N_ ("decision"), NULL, quo_2pc_outcome_names }
#define PHASE   { "phase", QUO_OPERAND_ENUM, "T{id}", NULL, quo_2pc_phase_names }

const QuoRuleSpec quo_2pc_rules[N_RULES] = {
  /* Requests and commands */
  [RULE_AT_PARTICIPANT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am a participant:"),
    .then = QUO_THEN_STOP,
  },
  [RULE_NOT_A_READ] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is not a read: name the coordinator"),
    .says = N_ ("{node} redirects {from}: only the coordinator begins transactions"),
  },
  [RULE_READ_LOCKED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* the key is locked: refuse for now"),
    .is_else = TRUE,
    .operands = { { "holder", QUO_OPERAND_INT, NULL, "locks[message.key].transaction" } },
    .says = N_ ("{node} cannot answer the read: T{holder} has locked {message.key}, and its "
                "outcome is not known here"),
  },
  [RULE_READ_VALUE] = {
    .line = N_ ("*else* answer with the committed value"),
    .is_else = TRUE,
    .says = N_ ("{node} answers the read: no transaction has locked {message.key}"),
  },
  [RULE_READ_ELSEWHERE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is a read: name a participant"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} redirects {from}: the coordinator stores no data"),
  },
  [RULE_UNSUPPORTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is neither a write nor a transaction: fail"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} fails the request: the coordinator takes only writes and transactions"),
  },
  [RULE_REPEATED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I know this request: repeat its outcome, if any; stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} begins no new transaction: it has already accepted {from}'s request "
                "{message.serial}"),
  },
  [RULE_NO_NUMBER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no transaction number: postpone it"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} cannot begin the transaction yet: new transaction numbers must first be "
                "reserved on disk"),
  },
  [RULE_RESERVED] = {
    .line = N_ ("use the reserved transaction numbers"),
    .operands = { { "next", QUO_OPERAND_INT, N_ ("next") } },
    .says = N_ ("{node} can begin transactions from T{next} on: their numbers are reserved on"
                " disk, so no restart reuses them"),
  },
  [RULE_ENDED] = {
    .line = N_ ("do nothing more"),
    .operands = { { "id", QUO_OPERAND_INT } },
    .says = N_ ("{node} has nothing left to do: a record of T{id} is now on disk, and it has "
                "already forgotten the transaction"),
  },
  [RULE_WILL_OBJECT] = {
    .line = N_ ("object to the next transaction that I vote on"),
    .says = N_ ("{node} will object at its next vote: a vote that it has already given still "
                "stands"),
  },
  [RULE_OBJECTS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I cannot commit it: abort"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} votes NO and aborts T{id}: {objection}"),
    .source = GRAY,
  },
  [RULE_KEY_LOCKED] = {
    .kind = QUO_RULE_TEST,
    .parent = RULE_OBJECTS,
    .clause = "objection",
    .says = N_ ("another transaction has locked one of its keys"),
    .otherwise = N_ ("it has been told to object"),
  },

  /* The coordinator */
  [RULE_KEY_BUSY] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a running transaction holds the key: refuse for now"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} turns the write away: a running transaction has locked its key"),
  },
  [RULE_HAS_PARTS] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is a list of operations: execute them first"),
    .then = QUO_THEN_STOP,
    .operands = { { "id", QUO_OPERAND_INT } },
    .says = N_ ("{node} begins T{id}: it executes the reads and writes before any vote"),
  },
  [RULE_COLLECT] = {
    .line = N_ ("wait until a COLLECTING record is on disk"),
    .needs = "variant=presumed-commit",
    .waits_for = 1 << WRITE_COLLECTING,
    .says = N_ ("{node} logs T{id} first: without a record, a crash would make it look "
                "committed"),
    .source = MOHAN,
    .names = "collecting record",
  },
  [RULE_ASK_FOR_VOTES] = {
    .line = N_ ("send PREPARE to all, and start the vote timer"),
    .operands = { { "needed", QUO_OPERAND_INT, N_ ("participants") } },
    .says = N_ ("{node} asks for votes on T{id}: a commit needs the consent of {needed|# "
                "participant|# participants}"),
    .source = GRAY,
  },
  [RULE_LATE_VOTE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not waiting for votes on it: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores {from}'s vote: it is no longer collecting votes on T{id}"),
  },
  [RULE_COUNTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have already counted this voter: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the duplicate: it has already counted {from}'s vote on T{id}"),
  },
  [RULE_VETO] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the vote is NO: decide to abort"),
    .says = N_ ("{node} aborts T{id}: {from} voted NO, and one NO is enough"),
    .source = GRAY,
  },
  [RULE_VOTES_MISSING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* votes are missing: keep waiting"),
    .is_else = TRUE,
    .then = QUO_THEN_STOP,
    .operands = { { "votes", QUO_OPERAND_INT, N_ ("votes") },
                  { "needed", QUO_OPERAND_INT, N_ ("participants") } },
    .says = N_ ("{node} keeps waiting: it has {votes} of {needed} votes on T{id}, and a "
                "commit needs all"),
    .source = GRAY,
  },
  [RULE_OWN_VETO] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* I object myself: decide to abort"),
    .is_else = TRUE,
    .says = N_ ("{node} aborts T{id}: all votes are in, but it has been told to object"),
  },
  [RULE_UNANIMOUS] = {
    .line = N_ ("*else* decide to commit"),
    .is_else = TRUE,
    .says = N_ ("{node} decides to commit T{id}: it has {votes} of {needed} votes, and counts "
                "none against"),
    .source = GRAY,
  },
  [RULE_READ_OVERDUE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is still executing: abort it; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} aborts T{id}: a read was not answered in time"),
  },
  [RULE_VOTES_OVERDUE] = {
    .line = N_ ("decide to abort"),
    .operands = { { "votes", QUO_OPERAND_INT, N_ ("votes") },
                  { "needed", QUO_OPERAND_INT, N_ ("participants") } },
    .says = N_ ("{node} aborts T{id}: it has only {votes} of {needed} votes, and no participant "
                "may commit before its decision"),
    .source = BERNSTEIN,
  },
  [RULE_PRESUMED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is an abort: announce it without a record; stop"),
    .then = QUO_THEN_STOP,
    .needs = "variant=presumed-abort",
    .source = MOHAN,
  },
  [RULE_SAVE_DECISION] = {
    .line = N_ ("wait until the decision is on disk"),
    .waits_for = 1 << WRITE_COMMIT | 1 << WRITE_ABORT,
    .source = GRAY,
  },
  [RULE_ANNOUNCE] = {
    .line = N_ ("tell the client and the participants"),
    .operands = { OUTCOME },
    .says = N_ ("{node} announces its decision on T{id}: “{outcome}” is now on disk, so a "
                "crash cannot change it"),
    .weight = -1,
    .source = GRAY,
  },
  [RULE_UNEXPECTED_ACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not waiting for this acknowledgement: stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the acknowledgement: it expects none from {from} for T{id}"),
  },
  [RULE_ACKS_MISSING] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* others are missing: keep the transaction"),
    .operands = { { "missing", QUO_OPERAND_INT, N_ ("missing") } },
    .says = N_ ("{node} keeps T{id}: {missing|# participant has|# participants have} yet to "
                "acknowledge the decision"),
    .source = MOHAN,
  },
  [RULE_END] = {
    .line = N_ ("*else* log END, and forget the transaction"),
    .is_else = TRUE,
    .says = N_ ("{node} forgets T{id}: the last acknowledgement has arrived, so nobody is in "
                "doubt"),
    .source = MOHAN,
    .names = "end record",
  },
  [RULE_RESEND] = {
    .line = N_ ("send the decision to those that have not acknowledged it"),
    .operands = { OUTCOME,
                  { "missing", QUO_OPERAND_INT, N_ ("missing") } },
    .says = N_ ("{node} repeats “{outcome}” for T{id}: {missing|# participant has|# "
                "participants have} not acknowledged it, and may still be in doubt"),
    .source = MOHAN,
  },
  [RULE_UNDECIDED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no durable decision yet: do not answer"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} does not answer {from} yet: it has no decision on T{id} on disk"),
    .source = BERNSTEIN,
  },
  [RULE_REMEMBERED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I know the transaction: send my decision"),
    .says = N_ ("{node} tells {from} the outcome of T{id}: it has decided, and still "
                "remembers the transaction"),
    .source = MOHAN,
  },
  [RULE_PRESUME] = {
    .line = N_ ("*else* send the presumed outcome"),
    .is_else = TRUE,
    .operands = { OUTCOME },
    .says = N_ ("{node} answers “{outcome}”: it has no record of T{id}, and that is the "
                "presumed outcome"),
    .source = MOHAN,
  },
  [RULE_READ_DECISIONS] = {
    .line = N_ ("read my log"),
    .says = N_ ("{node} has nothing to resume: its log has no unfinished transaction, and any "
                "that it never logged gets the presumed outcome"),
    .weight = -1,
    .source = MOHAN,
  },
  [RULE_EACH_UNFINISHED] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* transaction without an END record:"),
    .operands = { { "id", QUO_OPERAND_INT, N_ ("transaction") } },
    .source = MOHAN,
  },
  [RULE_NEVER_DECIDED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it has no decision: abort it"),
    .says = N_ ("{node} aborts T{id}: its log has no decision, and a commit must be logged "
                "before it is announced"),
    .source = MOHAN,
  },
  [RULE_NEEDS_NO_ACK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* its outcome needs no acknowledgement: forget it"),
    .is_else = TRUE,
    .source = MOHAN,
  },
  [RULE_TELL_AGAIN] = {
    .line = N_ ("*else* send the decision again"),
    .is_else = TRUE,
    .operands = { OUTCOME },
    .says = N_ ("{node} repeats “{outcome}” for T{id}: its log has that decision, but no "
                "record that all have acknowledged it"),
    .source = MOHAN,
  },

  /* Executing a transaction */
  [RULE_LATE_VALUES] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not waiting for these values: stop"),
    .is_rare = TRUE,
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} ignores the values: T{id} is not waiting for them"),
  },
  [RULE_EACH_PART] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* remaining operation:"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") } },
  },
  [RULE_BLOCKED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it needs a lock that another holds: wait, or abort on deadlock"),
    .then = QUO_THEN_STOP,
    .source = BERENSON,
  },
  [RULE_LOCK_WAIT] = {
    .parent = RULE_BLOCKED,
    .operands = { { "holder", QUO_OPERAND_INT } },
    .says = N_ ("{node} makes T{id} wait: T{holder} holds a lock on {key}"),
  },
  [RULE_DEADLOCK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("Would they wait for each other?"),
    .parent = RULE_BLOCKED,
    .operands = { { "holder", QUO_OPERAND_INT },
                  { "their-locks", QUO_OPERAND_TEXT, N_ ("locks of T{holder}") },
                  { "own-locks", QUO_OPERAND_TEXT, N_ ("locks of T{id}") } },
    .says = N_ ("{node} aborts T{id}: it needs T{holder}'s lock on {key}, but T{holder} is "
                "waiting for T{id}, directly or through others"),
  },
  [RULE_IS_WRITE] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is a write: hold it back until the commit"),
  },
  [RULE_OVERTAKEN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* the key has changed since the transaction began: abort"),
    .then = QUO_THEN_STOP,
    .needs = "isolation=snapshot",
    .operands = { { "changed", QUO_OPERAND_INT, N_ ("changed by commit") },
                  { "began", QUO_OPERAND_INT, N_ ("began after commit") },
                  { "snapshot", QUO_OPERAND_TEXT, N_ ("snapshot") } },
    .says = N_ ("{node} aborts T{id}: another transaction has committed {key} since T{id} "
                "began, and the first committer wins"),
    .source = BERENSON,
    .names = "first-committer-wins",
  },
  [RULE_NOT_A_NUMBER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* its value cannot be computed: abort"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} aborts T{id}: the new value of {key} cannot be computed from what it "
                "read"),
  },
  [RULE_FETCH] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*else if* I lack the value: ask a participant, and wait"),
    .is_else = TRUE,
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} fetches {key} for T{id}: only participants store data"),
  },
  [RULE_ONLY_READ] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it wrote nothing: answer the client; stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} completes T{id} without a vote: it only read"),
  },
  [RULE_EACH_KEY] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* requested key:"),
    .operands = { { "key", QUO_OPERAND_NAME, N_ ("key") } },
  },
  [RULE_KEY_IN_DOUBT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* a transaction has locked it: answer after its decision"),
    .then = QUO_THEN_STOP,
    .operands = { { "holder", QUO_OPERAND_INT, NULL, "locks[key].transaction" } },
    .says = N_ ("{node} delays the read: T{holder} has locked {key}, and may already have "
                "committed elsewhere"),
  },
  [RULE_SEND_VALUES] = {
    .line = N_ ("send the committed values"),
    .says = N_ ("{node} answers T{id}'s read: no transaction has locked {message.keys} here"),
  },

  /* Participants */
  [RULE_SEEN] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I know the transaction: repeat any vote that still stands; stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} takes no new vote: it already has a record of T{id}"),
  },
  [RULE_READER] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I only read: vote READ; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} votes READ: it has nothing to write, so the outcome of T{id} does not"
                " affect it"),
    .source = MOHAN,
    .names = "READ VOTE",
  },
  [RULE_NO_AT_ONCE] = {
    .line = N_ ("vote NO at once"),
    .needs = "variant=presumed-abort",
    .source = MOHAN,
  },
  [RULE_LOCK] = {
    .line = N_ ("lock its keys, and log PREPARED"),
    .says = N_ ("{node} prepares T{id}: its keys are free, but a YES must first be on disk"),
    .source = MOHAN,
    .names = "prepare record",
  },
  [RULE_SAVE_VOTE] = {
    .line = N_ ("wait until PREPARED is on disk"),
    .waits_for = 1 << WRITE_PREPARED,
    .source = MOHAN,
    .names = "force-write",
  },
  [RULE_VOTE_YES] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* it is still undecided: vote YES"),
    .says = N_ ("{node} votes YES on T{id}: it holds the locks and PREPARED is on disk, so it"
                " can commit even after a crash"),
    .otherwise = N_ ("{node} does not vote: T{id} was decided during the disk write"),
    .source = GRAY,
  },
  [RULE_SAVE_OUTCOME] = {
    .line = N_ ("wait until the outcome is on disk"),
    .waits_for = 1 << WRITE_COMMIT | 1 << WRITE_ABORT
                 | 1 << WRITE_LAZY_COMMIT | 1 << WRITE_LAZY_ABORT,
    .source = MOHAN,
  },
  [RULE_CONFIRM] = {
    .line = N_ ("send any NO, acknowledgement or answer that I owe"),
    .says = N_ ("{node} sends nothing: the outcome of T{id} is on disk, and a presumed "
                "outcome needs no acknowledgement"),
    .weight = -1,
    .source = MOHAN,
  },
  [RULE_SENT_NO] = {
    .parent = RULE_CONFIRM,
    .says = N_ ("{node} sends its NO: the abort of T{id} is now on disk"),
    .weight = -1,
  },
  [RULE_SENT_ACK] = {
    .parent = RULE_CONFIRM,
    .says = N_ ("{node} acknowledges: the outcome of T{id} is now on disk"),
    .weight = -1,
  },
  [RULE_SENT_ANSWER] = {
    .parent = RULE_CONFIRM,
    .operands = { { "asker", QUO_OPERAND_NODE } },
    .says = N_ ("{node} answers {asker}: the outcome of T{id} is now on disk"),
    .weight = -1,
  },
  [RULE_NO_WORK] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no work for it: acknowledge if required; stop"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} changes nothing: it has no record of T{id}"),
  },
  [RULE_FINISHED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have the outcome already: repeat any acknowledgement; stop"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} changes nothing: it already has an outcome for T{id}"),
    .source = MOHAN,
  },
  [RULE_EARLY_ABORT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no record of PREPARE: remember the abort"),
    .says = N_ ("{node} records the abort of T{id}: otherwise it could vote YES on a late "
                "PREPARE"),
  },
  [RULE_CARRY_OUT] = {
    .line = N_ ("*else* commit or abort as told, and release the locks"),
    .is_else = TRUE,
    .operands = { OUTCOME },
    .says = N_ ("{node} carries out “{outcome}” for T{id}: it was waiting for the decision, "
                "which {from} has sent"),
    .source = GRAY,
  },
  [RULE_NOT_PREPARED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I am not prepared: stop"),
    .then = QUO_THEN_STOP,
    .operands = { PHASE },
    .says = N_ ("{node} does nothing: it is not in doubt about T{id}"),
  },
  [RULE_STAY_IN_DOUBT] = {
    .line = N_ ("*stay in doubt*; never decide alone"),
    .says = N_ ("{node} can only ask and wait: it voted YES, so T{id} may have committed or "
                "aborted elsewhere"),
    .source = BERNSTEIN,
    .names = "uncertainty period",
  },
  [RULE_ASK_COORDINATOR] = {
    .line = N_ ("ask the coordinator"),
    .source = BERNSTEIN,
    .names = "DECISION-REQ",
  },
  [RULE_ASK_PEERS] = {
    .line = N_ ("ask the other participants"),
    .needs = "cooperative-termination=true",
    .source = BERNSTEIN,
    .names = "cooperative termination protocol",
  },
  [RULE_ASK_LATER] = {
    .line = N_ ("restart my timer"),
  },
  [RULE_READER_ASKED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I only read: do not answer"),
    .then = QUO_THEN_STOP,
    .is_rare = TRUE,
    .says = N_ ("{node} cannot help {from}: a read-only participant never learns the outcome"),
  },
  [RULE_NOT_VOTED] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I have no record of a vote: abort"),
    .then = QUO_THEN_STOP,
    .says = N_ ("{node} aborts T{id}: it has no record of having voted, and a commit needs its "
                "YES"),
    .source = BERNSTEIN,
  },
  [RULE_ALSO_IN_DOUBT] = {
    .kind = QUO_RULE_TEST,
    .line = N_ ("*if* I do not know the outcome either: do not answer"),
    .operands = { PHASE },
    .says = N_ ("{node} cannot help {from}: it is waiting for the decision on T{id} too"),
    .source = BERNSTEIN,
  },
  [RULE_SHARE] = {
    .line = N_ ("*else* send the outcome, once it is on disk"),
    .is_else = TRUE,
    .operands = { OUTCOME },
    .says = N_ ("{node} can end {from}'s doubt: it knows that the outcome of T{id} is "
                "“{outcome}”"),
    .source = BERNSTEIN,
  },
  [RULE_READ_VOTES] = {
    .line = N_ ("read my log"),
    .says = N_ ("{node} has nothing to resume: its log has no PREPARED record without an "
                "outcome"),
    .weight = -1,
    .source = MOHAN,
  },
  [RULE_EACH_PREPARED] = {
    .kind = QUO_RULE_LOOP,
    .line = N_ ("*for each* transaction that is PREPARED but undecided:"),
    .operands = { { "id", QUO_OPERAND_INT, N_ ("transaction") } },
    .source = MOHAN,
  },
  [RULE_RELOCK] = {
    .line = N_ ("take its locks again"),
    .says = N_ ("{node} is in doubt about T{id} again: PREPARED on its disk still binds it, "
                "so it takes the locks and asks for the decision"),
    .source = MOHAN,
  },
  [RULE_ASK_AGAIN] = {
    .line = N_ ("ask for the decision on each"),
    .source = MOHAN,
  },
};
/* clang-format on */
