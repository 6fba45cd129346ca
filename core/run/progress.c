/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What is said of a cluster that answered nobody for a while. */

#include "run/run-private.h"

#include "base/gettext.h"

static QuoTime
length_of (QuoRun           *self,
           const QuoSilence *silence)
{
  return MIN (silence->to, quo_run_end (self)) - silence->from;
}

/**
 * quo_run_progress_text:
 * @self: a run
 *
 * Returns: (transfer full) (nullable): when operations waited and none was answered,
 *   translated; %NULL when progress never stopped
 */
char *
quo_run_progress_text (QuoRun *self)
{
  QuoSilence longest = { 0 };
  g_autofree char *from = NULL;
  g_autofree char *to = NULL;
  guint n;

  g_return_val_if_fail (self != NULL, NULL);

  n = self->sim != NULL ? quo_sim_n_silences (self->sim) : 0;
  for (guint i = 0; i < n; i++)
    {
      QuoSilence silence = quo_sim_silence (self->sim, i);

      if (i == 0 || length_of (self, &silence) > length_of (self, &longest))
        longest = silence;
    }
  if (n == 0)
    return NULL;

  from = quo_time_format_short (longest.from, 4);
  if (longest.to == QUO_TIME_NEVER && n == 1)
    return g_strdup_printf (_("Progress stopped at %s: clients got no result from any node "
                              "after that."), from);
  if (longest.to == QUO_TIME_NEVER)
    return g_strdup_printf (g_dngettext (
                              GETTEXT_PACKAGE,
                              "Progress stopped %u time. After %s, clients got no result from any"
                              " node.",
                              "Progress stopped %u times. After %s, clients got no result from "
                              "any node.",
                              n), n, from);

  to = quo_time_format_short (longest.to, 4);
  if (n == 1 && longest.is_abandoned)
    return g_strdup_printf (_("Progress stopped from %s to %s. The stall ended only because the "
                              "clients gave up on their pending operations."), from, to);
  if (n == 1)
    return g_strdup_printf (_("Progress stopped from %s to %s: clients got no result from "
                              "any node."), from, to);

  return g_strdup_printf (g_dngettext (
                            GETTEXT_PACKAGE,
                            "Progress stopped %u time. In the longest stall, from %s to %s, "
                            "clients got no result from any node.",
                            "Progress stopped %u times. In the longest stall, from %s to %s, "
                            "clients got no result from any node.",
                            n), n, from, to);
}
