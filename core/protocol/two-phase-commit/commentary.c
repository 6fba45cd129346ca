/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"
#include "base/gettext.h"
#include "protocol/two-phase-commit/rules.h"
#include "protocol/two-phase-commit/two-phase-private.h"
#include "trace/moment.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, RULE_VOTES_OVERDUE,
    N_ ("Only {votes} of {needed|# vote|# votes} arrived before the timeout") },
  { QUO_BRIEF_OBSTACLE, RULE_READ_OVERDUE, N_ ("A read of T{id} was not answered in time") },
  { QUO_BRIEF_OBSTACLE, RULE_VETO, N_ ("{from} voted NO, and one NO is enough to abort") },
  { QUO_BRIEF_OBSTACLE, RULE_OWN_VETO, N_ ("All votes are in, but {node} itself objects") },
  { QUO_BRIEF_OBSTACLE, RULE_DEADLOCK,
    N_ ("T{id} and T{holder} wait for each other, so T{id} aborts"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_OVERTAKEN,
    N_ ("Another transaction has committed {key} since T{id} began") },
  { QUO_BRIEF_OBSTACLE, RULE_OBJECTS, N_ ("T{holder} has locked a key of T{id}"),
    .with = RULE_KEY_LOCKED },
  { QUO_BRIEF_OBSTACLE, RULE_STAY_IN_DOUBT, N_ ("{node} voted YES, so it may not decide alone"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, RULE_READ_LOCKED,
    N_ ("T{holder} has locked {message.key}, and {node} does not know its outcome") },
  { QUO_BRIEF_OBSTACLE, RULE_KEY_BUSY, N_ ("A running transaction has locked the key") },
  { QUO_BRIEF_OBSTACLE, RULE_LOCK_WAIT, N_ ("T{id} must wait for T{holder}'s lock on {key}") },
  { QUO_BRIEF_OBSTACLE, RULE_KEY_IN_DOUBT, N_ ("T{holder} has locked {key}, so the read must wait"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_QUORUM, RULE_UNANIMOUS,
    N_ ("{node} counts {votes} of {needed|# vote|# votes} in favour") },
  { QUO_BRIEF_RECOVERY, RULE_NEVER_DECIDED,
    N_ ("{node}'s log has no decision on T{id}, so it aborts"), .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_TELL_AGAIN,
    N_ ("{node} finds its decision on T{id} in its log, and repeats it"), .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_PRESUME,
    N_ ("{node} has no record of T{id}, so it presumes “{outcome}”"), .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, RULE_SHARE, N_ ("{node} knows the outcome of T{id}, and can pass it on") },
  { QUO_BRIEF_RECOVERY, RULE_NOT_VOTED,
    N_ ("{node} has no vote on record for T{id}, so it may abort") },
  { QUO_BRIEF_RECOVERY, RULE_RELOCK, N_ ("The PREPARED record on its disk still binds {node}") },
  { QUO_BRIEF_RECOVERY, RULE_RESEND,
    N_ ("{missing|# ack is|# acks are} missing, so {node} repeats its decision"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_DETAIL, RULE_OBJECTS, N_ ("The scenario makes {node} object") },
  { QUO_BRIEF_DETAIL, RULE_CARRY_OUT, N_ ("{node} has received the decision from {from}") },
  { QUO_BRIEF_DETAIL, RULE_READ_VALUE, N_ ("No transaction has locked {message.key} at {node}") },
  { QUO_BRIEF_DETAIL, RULE_ONLY_READ, N_ ("T{id} only read, so it needs no vote") },
  { 0 },
};

/* A command is told by its note. In any other step, the rule says that the votes are asked for. */
static gboolean
is_commanded (QuoTrace *trace, guint32 send, gint64 key, const char *value)
{
  return quo_trace_kind (trace, quo_event_origin (trace, send)) == QUO_EVENT_COMMAND;
}

static const QuoBriefSpec milestones[] = {
  { .message = "PREPARE",
    .holds = is_commanded,
    .says = N_ ("{node} asks for votes on T{transaction}") },
  { 0 },
};

static const QuoPhaseSpec phases[] = {
  { N_ ("Execution"), N_ ("Execution of T{round}"), { "FETCH", "VALUES" } },
  { N_ ("Phase 1: voting"),
    N_ ("Phase 1: voting on T{round}"),
    { "PREPARE", "YES", "NO", "READ" } },
  { N_ ("Phase 2: decision"),
    N_ ("Phase 2: decision on T{round}"),
    { "COMMIT", "ABORT", "ACK", "DECISION" },
    .is_decision = TRUE },
  { NULL },
};

static const QuoBypassSpec bypasses[] = {
  { "commit-on-timeout", "COMMIT" },
  { "abort-on-timeout", "ABORT" },
  { "ignore-no-vote", "all YES" },
  { "commit-on-first-vote", "all YES" },
  { NULL },
};

static const char *const data_invariants[] = { "atomicity", "stability", NULL };

const QuoCommentary quo_two_phase_commit_commentary
  = { briefs, phases, .bypasses = bypasses, .data_invariants = data_invariants,
      .milestones = milestones };
