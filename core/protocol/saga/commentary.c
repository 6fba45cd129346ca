/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/commentary.h"

#include "base/gettext.h"
#include "protocol/saga/saga-private.h"

static const QuoBriefSpec briefs[] = {
  { QUO_BRIEF_OBSTACLE, .note = "abandoned",
    .says = N_ ("The outcome of a step is unknown, so {node} aborts saga {saga}"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .note = "overloaded",
    .says = N_ ("Too many sagas are active, so {node} rejects a new one"), .has_conclusion = TRUE },
  { QUO_BRIEF_OBSTACLE, .message = "Refused",
    .says = N_ ("{node} refuses its step, so saga {saga} cannot complete"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RULE, .note = "completed",
    .says = N_ ("Every service has confirmed its step, so saga {saga} is complete"),
    .has_conclusion = TRUE },
  { QUO_BRIEF_RECOVERY, .note = "compensated",
    .says = N_ ("{node} awaits no further compensation, so saga {saga} ends"),
    .has_conclusion = TRUE },
  { 0 },
};

static const QuoPhaseSpec phases[] = {
  { N_ ("Forward steps"), N_ ("Forward steps of saga {round}"), { "Book", "Booked", "Refused" } },
  { N_ ("Compensation"), N_ ("Compensation of saga {round}"), { "Cancel", "Cancelled" } },
  { NULL },
};

static const char *const data_invariants[] = { "all-or-nothing", "at-most-once", NULL };

const QuoCommentary quo_saga_commentary = { briefs, phases, .data_invariants = data_invariants };
