/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/bully/bully-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .timer = "silence", .role = "candidate",
    .says = N_ ("No higher-ranked node has answered, so {node} takes over"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .timer = "silence", .role = "follower",
    .says = N_ ("{node} has not heard from its leader in time, so it starts an election"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .timer = "silence", .role = "waiting",
    .says = N_ ("{node} still has no leader, so it starts an election"), .has_conclusion = TRUE },
  { 0 },
};

const QuoCommentary quo_bully_commentary = { briefs };
