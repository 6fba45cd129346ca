/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/multi-paxos/multi-paxos-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "filled", .bug = "ignore-accepted",
    .says = N_ ("{node} checks only its own log, and gives slot {slot} a no-op"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "filled",
    .says = N_ ("No promise reports a value for slot {slot}, so it gets a no-op"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "adopted",
    .says = N_ ("{command} may already be chosen, so {node} adopts it"), .has_conclusion = TRUE },
  { QUO_BRIEF_QUORUM, .note = "commit",
    .says = N_ ("{node} commits slot {slot}, because a quorum has accepted it"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, .message = "Prepare",
    .says = N_ ("{node} asks for promises to ballot {ballot}, because a leader needs a quorum"),
    .has_conclusion = TRUE },
  { 0 },
};

static const QuoPhaseSpec phases[] = {
  { N_ ("Phase 1: prepare"), N_ ("Phase 1: prepare ballot {round}"), { "Prepare", "Promise" } },
  { N_ ("Phase 2: accept"), N_ ("Phase 2: accept ballot {round}"), { "Accept", "Accepted" } },
  { NULL },
};

static const char *const data_invariants[]
  = { "agreement", "learned-is-chosen", "applied-once", NULL };

static gboolean
needs_majority (const QuoSimConfig *config)
{
  const Options *options = config->options;

  return options->prepare_quorum == 0 || 2 * options->prepare_quorum > config->n_nodes;
}

static const QuoElectionSpec elections = { needs_majority };

const QuoCommentary quo_multi_paxos_commentary
  = { briefs, phases, .elections = &elections, .data_invariants = data_invariants };
