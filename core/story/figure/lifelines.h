/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The order of the lifelines in a sequence diagram, and those that are folded away.
 * A scenario keeps both, as it keeps the positions of its nodes. */

#include "run/run.h"

G_BEGIN_DECLS

GArray      *quo_lifelines_order       (QuoRun      *run);
GArray      *quo_lifelines_folded      (QuoScenario *scenario);
QuoScenario *quo_lifelines_with_moved  (QuoScenario *scenario,
                                        QuoRun      *run,
                                        guint        participant,
                                        guint        other);
QuoScenario *quo_lifelines_with_folded (QuoScenario *scenario,
                                        guint        participant,
                                        gboolean     is_folded);

G_END_DECLS
