/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/paxos-commit/paxos-commit-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "free", .bug = "free-is-prepared",
    .says = N_ ("{node} finds no vote from {manager}, but treats it as prepared"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .note = "free",
    .says = N_ ("{node} finds no vote from {manager}, so it proposes to abort"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "takeover",
    .says = N_ ("{node} knows no outcome of T{transaction}, so it takes over"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "recover",
    .says = N_ ("{node} finds T{transaction} unfinished in its log") },
  { QUO_BRIEF_RULE, .note = "commit", .received = "2B",
    .says = N_ ("{node} learns from the acceptors what is chosen, and commits T{transaction}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, .note = "abort", .received = "2B",
    .says = N_ ("{node} learns from the acceptors what is chosen, and aborts T{transaction}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_DETAIL, .note = "commit", .received = "COMMIT",
    .says = N_ ("{node} receives the decision from {from}, and commits T{transaction}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_DETAIL, .note = "abort", .received = "ABORT",
    .says = N_ ("{node} receives the decision from {from}, and aborts T{transaction}"),
    .has_conclusion = TRUE },
  { 0 },
};

static const QuoBriefSpec milestones[] = {
  { .message = "PREPARE", .says = N_ ("{node} asks for votes on T{transaction}") },
  { 0 },
};

static const QuoPhaseSpec phases[] = {
  { N_ ("Voting"), N_ ("Voting on T{round}"), { "PREPARE", "2A", "2B" } },
  { N_ ("Recovery of the votes"), N_ ("Recovery of the votes on T{round}"), { "1A", "1B" } },
  { N_ ("Decision"), N_ ("Decision on T{round}"), { "COMMIT", "ABORT" }, .is_decision = TRUE },
  { NULL },
};

static const QuoBypassSpec bypasses[] = {
  { "abort-on-timeout", "any instance chooses Aborted" },
  { "small-quorum", "any instance chooses Aborted" },
  { "small-quorum", "all instances choose Prepared" },
  { NULL },
};

static const char *const data_invariants[] = { "atomicity", "stability", NULL };

const QuoCommentary quo_paxos_commit_commentary
  = { briefs, phases, .bypasses = bypasses, .data_invariants = data_invariants,
      .milestones = milestones };
