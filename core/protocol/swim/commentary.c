/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/swim/swim-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "suspects",
    .says = N_ ("No probe was acknowledged in time, so {node} suspects {member}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "refutes",
    .says = N_ ("{node} learns that it is suspected, and raises its incarnation to {incarnation}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .note = "saved", .bug = "ack-without-ping",
    .says = N_ ("{by} answers for {target} without a ping, so the probe succeeds"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "saved",
    .says = N_ ("{target} answers through {by}, so the probe succeeds"), .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, .note = "joins", .says = N_ ("{by} has answered, so {node} joins the group"),
    .has_conclusion = TRUE },
  { 0 },
};

const QuoCommentary quo_swim_commentary = { briefs };
