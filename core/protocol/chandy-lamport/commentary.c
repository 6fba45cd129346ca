/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/chandy-lamport/snapshot-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "caught", .bug = "record-past-marker",
    .says = N_ ("{node} counts {amount} as in transit, regardless of the channel's marker"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .note = "caught",
    .says = N_ ("{node} handles {amount} before the channel's marker, so it was in transit"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .note = "finished", .bug = "one-marker-ends",
    .says = N_ ("{node} ends its snapshot at the first marker that arrives"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, .note = "finished",
    .says = N_ ("{node} has a marker from every channel, so its snapshot is complete"),
    .has_conclusion = TRUE },
  { 0 },
};

static const QuoBypassSpec bypasses[] = {
  { "one-marker-ends", "last marker" },
  { NULL },
};

static const char *const data_invariants[] = { "conservation", NULL };

const QuoCommentary quo_chandy_lamport_commentary
  = { briefs, .bypasses = bypasses, .data_invariants = data_invariants };
