/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/three-phase-commit/three-phase-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "silence",
    .says = N_ ("{coordinator} is silent, so {node} presumes that it has failed"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "recover",
    .says = N_ ("{node} finds T{transaction} unfinished in its log") },
  { QUO_BRIEF_DETAIL, .note = "commit", .received = "COMMIT",
    .says = N_ ("{node} receives the decision from {from}, and commits T{transaction}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_DETAIL, .note = "commit", .received = "DECISION",
    .says = N_ ("{node} receives the decision from {from}, and commits T{transaction}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_DETAIL, .note = "abort", .received = "ABORT",
    .says = N_ ("{node} receives the decision from {from}, and aborts T{transaction}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_DETAIL, .note = "abort", .received = "DECISION",
    .says = N_ ("{node} receives the decision from {from}, and aborts T{transaction}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, .note = "commit", .received = "STATE",
    .says = N_ ("{node} has collected the participants' states, and commits T{transaction}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, .note = "abort", .received = "STATE",
    .says = N_ ("{node} has collected the participants' states, and aborts T{transaction}"),
    .has_conclusion = TRUE },
  { 0 },
};

static const QuoBriefSpec milestones[] = {
  { .message = "PREPARE", .says = N_ ("{node} asks for votes on T{transaction}") },
  { .message = "PRE-COMMIT",
    .says = N_ ("{node} sends PRE-COMMIT to announce that it intends to commit T{transaction}") },
  { .note = "backup", .says = N_ ("{node} takes over T{transaction} as the backup coordinator") },
  { 0 },
};

static const QuoPhaseSpec phases[] = {
  { N_ ("Phase 1: voting"), N_ ("Phase 1: voting on T{round}"), { "PREPARE", "YES", "NO" } },
  { N_ ("Phase 2: pre-commit"), N_ ("Phase 2: pre-commit of T{round}"), { "PRE-COMMIT" } },
  { N_ ("Termination protocol"),
    N_ ("Termination protocol for T{round}"),
    { "ELECTED", "STATE-REQUEST", "STATE" } },
  { N_ ("Phase 3: decision"),
    N_ ("Phase 3: decision on T{round}"),
    { "COMMIT", "ABORT", "DONE" },
    .is_decision = TRUE },
  { NULL },
};

static const QuoBypassSpec bypasses[] = {
  { "skip-precommit", "COMMIT", "wait" }, { "commit-before-acks", "all ACK" },
  { "recovered-aborts", "ABORT" },        { "recovered-aborts", "NO vote or timeout" },
  { "ignore-no-vote", "all YES" },        { NULL },
};

static const char *const data_invariants[] = { "atomicity", "stability", NULL };

const QuoCommentary quo_three_phase_commit_commentary
  = { briefs, phases, .bypasses = bypasses, .data_invariants = data_invariants,
      .milestones = milestones };
