/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/cause.h"

/* Returns a text that is equal for two breaches of one goal if they are the same failure: the
 * same anomaly of a model, message about an invariant, or harm. @self was found in @run. */
char *
quo_breach_cause (const QuoBreach *self, QuoRun *run)
{
  const QuoVerdict *verdict;

  if (self->invariant >= 0)
    return g_strdup (self->format != NULL ? self->format : "");
  if (self->expected < 0)
    return g_strdup (self->caption);
  verdict = quo_run_outcome (run, (guint) self->expected)->check;

  return g_strdup (verdict != NULL && verdict->anomaly != NULL ? verdict->anomaly : "");
}
