/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lines of each handler, and the bugs that can be injected into them. */

#include "protocol/two-phase-commit/two-phase-private.h"

#include "base/gettext.h"

/* clang-format off */
static const QuoListingSpec listings[] = {
  [LISTING_REQUEST] = {
    .id = "request",
    .title = N_ ("A node receives a client's request"),
    .lines = QUO_RULES (RULE_AT_PARTICIPANT,
                        QUO_INDENT (RULE_NOT_A_READ),
                        QUO_INDENT (RULE_READ_LOCKED),
                        QUO_INDENT (RULE_READ_VALUE),
                        RULE_READ_ELSEWHERE,
                        RULE_UNSUPPORTED,
                        RULE_REPEATED,
                        RULE_NO_NUMBER,
                        RULE_KEY_BUSY,
                        RULE_HAS_PARTS,
                        RULE_COLLECT,
                        RULE_ASK_FOR_VOTES),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_BEGIN] = {
    .id = "begin",
    .title = N_ ("The coordinator begins a scripted or postponed transaction"),
    .lines = QUO_RULES (RULE_NO_NUMBER,
                        RULE_KEY_BUSY,
                        RULE_HAS_PARTS,
                        RULE_COLLECT,
                        RULE_ASK_FOR_VOTES),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_REFUSE] = {
    .id = "refuse",
    .title = N_ ("A node is told to object"),
    .lines = QUO_RULES (RULE_WILL_OBJECT),
  },
  [LISTING_RESERVED] = {
    .id = "reserved",
    .title = N_ ("New transaction numbers reach the disk"),
    .lines = QUO_RULES (RULE_RESERVED),
    .fields = 1 << FIELD_ROLE,
  },
  [LISTING_ENDED] = {
    .id = "ended",
    .title = N_ ("The last record of a transaction reaches the disk"),
    .lines = QUO_RULES (RULE_ENDED),
    .fields = 1 << FIELD_ROLE,
  },
  [LISTING_PREPARE] = {
    .id = "prepare",
    .title = N_ ("A participant receives PREPARE"),
    .lines = QUO_RULES (RULE_SEEN,
                        RULE_READER,
                        RULE_OBJECTS,
                        QUO_INDENT (RULE_NO_AT_ONCE),
                        QUO_INDENT (RULE_SAVE_OUTCOME),
                        QUO_INDENT (RULE_CONFIRM),
                        RULE_LOCK,
                        QUO_INDENT (RULE_SAVE_VOTE),
                        QUO_INDENT (RULE_VOTE_YES)),
    .operands = { { "id", QUO_OPERAND_INT, NULL, "message.transaction" } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_VOTE] = {
    .id = "vote",
    .title = N_ ("The coordinator receives a vote"),
    .lines = QUO_RULES (RULE_LATE_VOTE,
                        RULE_COUNTED,
                        RULE_VETO,
                        RULE_VOTES_MISSING,
                        RULE_KEEP_WAITING,
                        RULE_PRESUMED,
                        RULE_SAVE_DECISION,
                        RULE_ANNOUNCE),
    .operands = { { "id", QUO_OPERAND_INT, NULL, "message.transaction" } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_VOTE_TIMEOUT] = {
    .id = "vote-timeout",
    .title = N_ ("The coordinator times out waiting for votes"),
    .lines = QUO_RULES (RULE_READ_OVERDUE,
                        RULE_VOTES_OVERDUE,
                        RULE_PRESUMED,
                        RULE_SAVE_DECISION,
                        RULE_ANNOUNCE),
    .heading = N_ ("{node} times out waiting for replies"),
    .operands = { { "id", QUO_OPERAND_INT } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_DECISION] = {
    .id = "decision",
    .title = N_ ("A participant receives the decision"),
    .lines = QUO_RULES (RULE_NO_WORK,
                        RULE_FINISHED,
                        RULE_EARLY_ABORT,
                        RULE_CARRY_OUT,
                        RULE_SAVE_OUTCOME,
                        RULE_CONFIRM),
    .operands = { { "id", QUO_OPERAND_INT, NULL, "message.transaction" } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_ACK] = {
    .id = "ack",
    .title = N_ ("The coordinator receives an acknowledgement"),
    .lines = QUO_RULES (RULE_UNEXPECTED_ACK,
                        RULE_ACKS_MISSING,
                        RULE_END),
    .operands = { { "id", QUO_OPERAND_INT, NULL, "message.transaction" } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_ACK_TIMEOUT] = {
    .id = "ack-timeout",
    .title = N_ ("The coordinator times out waiting for acknowledgements"),
    .lines = QUO_RULES (RULE_RESEND),
    .heading = N_ ("{node} times out waiting for acknowledgements"),
    .operands = { { "id", QUO_OPERAND_INT } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_DECISION_TIMEOUT] = {
    .id = "decision-timeout",
    .title = N_ ("A participant times out waiting for the decision"),
    .lines = QUO_RULES (RULE_NOT_PREPARED,
                        RULE_STAY_IN_DOUBT,
                        RULE_ASK_COORDINATOR,
                        RULE_ASK_PEERS,
                        RULE_ASK_LATER),
    .heading = N_ ("{node} times out waiting for the decision"),
    .operands = { { "id", QUO_OPERAND_INT } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_COORDINATOR_ASKED] = {
    .id = "coordinator-asked",
    .title = N_ ("The coordinator is asked for the decision"),
    .lines = QUO_RULES (RULE_UNDECIDED,
                        RULE_REMEMBERED,
                        RULE_PRESUME),
    .operands = { { "id", QUO_OPERAND_INT, NULL, "message.transaction" } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_PARTICIPANT_ASKED] = {
    .id = "participant-asked",
    .title = N_ ("A participant is asked for the decision"),
    .lines = QUO_RULES (RULE_READER_ASKED,
                        RULE_NOT_VOTED,
                        QUO_INDENT (RULE_SAVE_OUTCOME),
                        QUO_INDENT (RULE_CONFIRM),
                        RULE_ALSO_IN_DOUBT,
                        RULE_SHARE),
    .operands = { { "id", QUO_OPERAND_INT, NULL, "message.transaction" } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_COORDINATOR_RESTART] = {
    .id = "coordinator-restart",
    .title = N_ ("The coordinator restarts"),
    .lines = QUO_RULES (RULE_READ_DECISIONS,
                        RULE_EACH_UNFINISHED,
                        QUO_INDENT (RULE_NEVER_DECIDED),
                        QUO_INDENT (RULE_NEEDS_NO_ACK),
                        QUO_INDENT (RULE_TELL_AGAIN)),
    .heading = N_ ("{node} recovers from its log"),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_PARTICIPANT_RESTART] = {
    .id = "participant-restart",
    .title = N_ ("A participant restarts"),
    .lines = QUO_RULES (RULE_READ_VOTES,
                        RULE_EACH_PREPARED,
                        QUO_INDENT (RULE_RELOCK),
                        RULE_ASK_AGAIN),
    .heading = N_ ("{node} recovers from its log"),
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_EXECUTE] = {
    .id = "execute",
    .title = N_ ("The coordinator executes a transaction's operations"),
    .lines = QUO_RULES (RULE_LATE_VALUES,
                        RULE_EACH_PART,
                        QUO_INDENT (RULE_BLOCKED),
                        QUO_INDENT (RULE_IS_WRITE),
                        QUO_INDENT (QUO_INDENT (RULE_OVERTAKEN)),
                        QUO_INDENT (QUO_INDENT (RULE_NOT_A_NUMBER)),
                        QUO_INDENT (RULE_FETCH),
                        RULE_ONLY_READ,
                        RULE_COLLECT,
                        RULE_ASK_FOR_VOTES),
    .operands = { { "id", QUO_OPERAND_INT } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  [LISTING_FETCH] = {
    .id = "fetch",
    .title = N_ ("A participant receives a transaction's read"),
    .lines = QUO_RULES (RULE_EACH_KEY,
                        QUO_INDENT (RULE_KEY_IN_DOUBT),
                        RULE_SEND_VALUES),
    .operands = { { "id", QUO_OPERAND_INT, NULL, "message.transaction" } },
    .fields = 1 << FIELD_ROLE | 1 << FIELD_LOG | 1 << FIELD_STORE
              | 1 << FIELD_LOCKS,
  },
  { NULL },
};

static const QuoBugSpec bugs[] = {
  {
    .rule = RULE_STAY_IN_DOUBT,
    .fault = FAULT_COMMIT_ON_TIMEOUT,
    .name = N_ ("Never commit alone"),
    .line = N_ ("commit; stop"),
    .says = N_ ("{node} commits T{id} alone: with “Never commit alone”, it would not, "
                "because T{id} may have aborted elsewhere"),
    .example = "../bug-examples/two-phase-commit-commit-on-timeout",
  },
  {
    .rule = RULE_STAY_IN_DOUBT,
    .fault = FAULT_ABORT_ON_TIMEOUT,
    .name = N_ ("Never abort alone"),
    .line = N_ ("abort; stop"),
    .says = N_ ("{node} aborts T{id} alone: with “Never abort alone”, it would wait, because "
                "it voted YES and T{id} may have committed elsewhere"),
    .example = "two-phase-commit-impatient",
  },
  {
    .rule = RULE_SAVE_VOTE,
    .fault = FAULT_VOTE_BEFORE_SYNC,
    .name = N_ ("Save the vote first"),
    .line = N_ ("vote YES at once; stop"),
    .says = N_ ("{node} votes YES before PREPARED is on disk: a crash could make it forget its "
                "vote on T{id}"),
    .example = "../bug-examples/two-phase-commit-vote-before-sync",
  },
  {
    .rule = RULE_SAVE_DECISION,
    .fault = FAULT_FORGET_DECISION,
    .name = N_ ("Save the decision first"),
    .line = N_ ("announce it without a record; stop"),
    .says = N_ ("{node} announces its decision without logging it: after a crash, it could "
                "give another answer about T{id}"),
    .example = "incident-decision-told-early",
  },
  {
    .rule = RULE_NEVER_DECIDED,
    .fault = FAULT_FORGET_DECISION,
    .name = N_ ("Save the decision first"),
    .line = N_ ("announce the abort without a record"),
    .is_added = TRUE,
    .says = N_ ("{node} aborts T{id} without logging it: its log has no decision, although it "
                "may have announced one before the crash"),
  },
  {
    .rule = RULE_VETO,
    .fault = FAULT_IGNORE_NO_VOTE,
    .name = N_ ("One NO aborts"),
    .says = N_ ("{node} counts {from}'s NO as a YES: with “One NO aborts”, it would abort "
                "T{id}"),
    .example = "../bug-examples/two-phase-commit-ignore-no-vote",
  },
  {
    .rule = RULE_PRESUME,
    .fault = FAULT_WRONG_PRESUMPTION,
    .name = N_ ("Presume the agreed outcome"),
    .line = N_ ("send the opposite outcome"),
    .says = N_ ("{node} answers the opposite of “{outcome}”: it has no record of T{id}, and "
                "presumes the wrong outcome"),
    .example = "../bug-examples/two-phase-commit-wrong-presumption",
  },
  {
    .rule = RULE_RELOCK,
    .fault = FAULT_FORGET_LOCKS,
    .name = N_ ("Lock again after a restart"),
    .says = N_ ("{node} leaves the keys of T{id} unlocked: with “Lock again after a restart”,"
                " it would protect them until the decision"),
    .example = "../bug-examples/two-phase-commit-forget-locks",
  },
  {
    .rule = RULE_KEY_IN_DOUBT,
    .fault = FAULT_READ_IN_DOUBT,
    .name = N_ ("Reads wait for the decision"),
    .says = N_ ("{node} answers with the old value of {key}: with “Reads wait for the "
                "decision”, it would wait, because T{holder} may have committed elsewhere"),
    .example = "two-phase-commit-long-fork",
  },
  {
    .rule = RULE_VOTES_MISSING,
    .fault = FAULT_COMMIT_ON_FIRST_VOTE,
    .name = N_ ("Wait for all votes"),
    .line = N_ ("decide to commit"),
    .says = N_ ("{node} decides T{id} with {votes} of {needed} votes: with “Wait for all votes”,"
                " it would wait, because a missing vote may be NO"),
    .example = "../bug-examples/two-phase-commit-commit-on-first-vote",
  },
  { 0 },
};
/* clang-format on */

const QuoAlgorithm quo_2pc_algorithm
  = { quo_2pc_rules, N_RULES, listings, bugs, .mechanisms = quo_two_phase_commit_mechanisms };
