/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/chain-replication/chain-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "removed",
    .says = N_ ("{server} is silent or not up to date, so {node} removes it from the chain"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .note = "added", .bug = "join-empty",
    .says = N_ ("{server} becomes the tail without first copying the data"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "added",
    .says = N_ ("{server} has caught up, so it becomes the tail"), .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, .note = "commit",
    .says = N_ ("{key} = {value} has reached the tail, so it is committed"),
    .has_conclusion = TRUE },
  { 0 },
};

static const char *const data_invariants[] = { "acknowledged-kept", NULL };

const QuoCommentary quo_chain_replication_commentary
  = { briefs, .data_invariants = data_invariants, .join_write = "place" };
