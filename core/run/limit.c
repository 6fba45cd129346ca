/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What is said of a run that one of its limits cut short. */

#include "run/run.h"

#include "base/gettext.h"
#include "extern/extern.h"
#include "run/traits.h"
#include "scenario/reader/reader-private.h"
#include "run/run-private.h"

/* Says which limit was reached, and how to raise it. */
static char *
advice (const char *reached,
        const char *key)
{
  return g_strdup_printf (_("the limit of %s was reached; raise “%s” under “limits” in "
                            "the scenario"), reached, key);
}

/**
 * quo_run_limit_text:
 * @self: a run
 *
 * Returns: (transfer full) (nullable): which limit it reached, how high that is and
 *   how to raise it, translated; %NULL when it was not cut short
 */
char *
quo_run_limit_text (QuoRun *self)
{
  const QuoSimConfig *config;
  g_autofree char *reached = NULL;

  g_return_val_if_fail (self != NULL, NULL);

  if (quo_run_is_interrupted (self))
    return g_strdup (_("the recording of this run was interrupted"));
  if (self->scenario == NULL && quo_history_assumes (quo_run_history (self), "cut-short"))
    return g_strdup (_("this file was exported from an incomplete run"));
  if (self->status == QUO_SIM_CANCELLED)
    return g_strdup (_("the simulation was cancelled"));
  if (!quo_run_is_cut_short (self))
    return NULL;

  config = quo_sim_get_config (self->sim);
  if (self->status == QUO_SIM_DONE)
    {
      g_autofree char *time = quo_time_format_short (self->scenario->time_limit, 4);

      reached = g_strdup_printf (_("%s of simulated time"), time);
      return advice (reached, "time");
    }

  switch (self->status)
    {
    case QUO_SIM_EVENTS:
      if (config->max_events >= QUO_SIM_EVENTS_MAX)
        return g_strdup_printf (_("a run is limited to %u events"),
                                QUO_SIM_EVENTS_MAX);
      {
        g_autofree char *n = g_strdup_printf ("%" G_GUINT64_FORMAT,
                                              config->max_events);

        reached = g_strdup_printf (_("%s events"), n);
        return advice (reached, "events");
      }
    case QUO_SIM_BYTES:
      {
        g_autofree char *size = quo_size_format (config->max_bytes);

        reached = g_strdup_printf (_("%s of memory"), size);
        return advice (reached, "memory");
      }
    case QUO_SIM_NAMES:
      return g_strdup_printf (_("a run is limited to %u distinct keys, values and "
                                "commands"), QUO_NAMES_MAX);
    case QUO_SIM_PROGRAM:
    case QUO_SIM_RUNAWAY:
      return g_strdup (quo_extern_failure (config->programs));
    case QUO_SIM_MORE:
    case QUO_SIM_QUIET:
    case QUO_SIM_DONE:
    case QUO_SIM_CANCELLED:
    default:
      return NULL;
    }
}
