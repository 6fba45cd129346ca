/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/axis/moment.h"

#include "base/gettext.h"
#include "trace/annotations.h"

/* Returns the length of one step of a run without times, or 0 if it has times. A history without
 * timestamps numbers its events. @run may be NULL. */
QuoTime
quo_moment_step_length (QuoRun *run)
{
  if (run == NULL)
    return 0;
  if (quo_run_trace (run) != NULL)
    return quo_trace_step_length (quo_run_trace (run));
  return quo_history_has_timestamps (quo_run_history (run)) ? 0 : 1;
}

/* The first statement of a trace is one step after its start, but a history starts with an event. */
static guint
first_step (QuoRun *run)
{
  return quo_run_trace (run) != NULL ? 0 : 1;
}

/* Returns when @step begins in @run, which has no times. */
QuoTime
quo_moment_step_time (QuoRun *run, guint step)
{
  return (step - MIN (step, first_step (run))) * quo_moment_step_length (run);
}

/* @run may be NULL. */
gboolean
quo_moment_is_step (QuoRun *run)
{
  return quo_moment_step_length (run) > 0;
}

/* Returns: (transfer full): "step 3", or @time with @n_digits significant digits */
char *
quo_moment_text (QuoRun *run, QuoTime time, int n_digits)
{
  QuoTime length = quo_moment_step_length (run);

  if (length > 0)
    return g_strdup_printf (_ ("step %u"), first_step (run) + (guint) (time / length));
  return quo_time_format_short (time, n_digits);
}
