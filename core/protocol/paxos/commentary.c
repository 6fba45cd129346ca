/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/paxos/synod-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "adopted",
    .says = N_ ("{value} may already be chosen, so {node} adopts it"), .has_conclusion = TRUE },
  { QUO_BRIEF_QUORUM, .note = "learned", .bug = "count-old-votes",
    .says = N_ ("{node} decides {value}, but the count can include votes of old ballots"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_QUORUM, .note = "learned",
    .says = N_ ("{node} learns that a quorum has accepted {value}"), .has_conclusion = TRUE },
  { 0 },
};

static const QuoPhaseSpec phases[] = {
  { N_ ("Phase 1: prepare"), N_ ("Phase 1: prepare ballot {round}"), { "Prepare", "Promise" } },
  { N_ ("Phase 2: accept"), N_ ("Phase 2: accept ballot {round}"), { "Accept", "Accepted" } },
  { NULL },
};

static const QuoBypassSpec bypasses[] = {
  { "count-old-votes", "quorum of votes" },
  { NULL },
};

static const char *const data_invariants[] = { "agreement", "learned-is-chosen", NULL };

const QuoCommentary quo_paxos_commentary
  = { briefs, phases, .bypasses = bypasses, .data_invariants = data_invariants };
