/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/phi-accrual/phi-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "suspected",
    .says = N_ ("{node} suspects {peer}, whose silence has raised phi to the threshold"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "trusted",
    .says = N_ ("A heartbeat has arrived, so {node} trusts {peer} again"), .has_conclusion = TRUE },
  { 0 },
};

const QuoCommentary quo_phi_accrual_commentary = { briefs };
