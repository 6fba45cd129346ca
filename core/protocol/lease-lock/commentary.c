/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/lease-lock/lease-lock-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "fenced",
    .says = N_ ("{node} rejects token {token}, because it has seen token {fence}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .note = "expired",
    .says = N_ ("By {node}'s clock, the lease with token {token} has expired") },
  { 0 },
};

static const char *const data_invariants[] = { "no-lost-update", NULL };

const QuoCommentary quo_lease_lock_commentary = { briefs, .data_invariants = data_invariants };
