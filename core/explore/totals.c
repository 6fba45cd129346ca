/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/totals.h"

#include "base/gettext.h"

/**
 * quo_totals_add:
 * @reason: (nullable): copied if it is the first for @result
 */
void
quo_totals_add (QuoTotals *self, QuoTrialResult result, guint n_runs, const char *reason)
{
  self->counts[result] += n_runs;
  if (n_runs > 0 && self->reasons[result] == NULL)
    self->reasons[result] = g_strdup (reason);
}

/**
 * quo_totals_merge:
 * @later: runs that follow those of @self
 */
void
quo_totals_merge (QuoTotals *self, const QuoTotals *later)
{
  for (guint i = 0; i < QUO_N_TRIAL_RESULTS; i++)
    quo_totals_add (self, (QuoTrialResult) i, later->counts[i], later->reasons[i]);
  self->n_writes_only += later->n_writes_only;
}

/**
 * quo_totals_n_decided:
 *
 * Returns: the number of runs that passed or failed
 */
guint
quo_totals_n_decided (const QuoTotals *self)
{
  return self->counts[QUO_TRIAL_PASSED] + self->counts[QUO_TRIAL_FAILED];
}

/**
 * quo_totals_n_runs:
 *
 * Returns: the number of runs, whatever their result
 */
guint
quo_totals_n_runs (const QuoTotals *self)
{
  return quo_totals_n_decided (self) + self->counts[QUO_TRIAL_UNDECIDED]
         + self->counts[QUO_TRIAL_CUT_SHORT];
}

static void
add_line (GStrvBuilder *lines, const char *count, const char *reason)
{
  g_autofree char *line = g_strjoin (": ", count, reason, NULL);

  g_strv_builder_add (lines, line);
}

/**
 * quo_totals_describe:
 * @lines: receives a translated line for each kind of run that was not fully checked
 */
void
quo_totals_describe (const QuoTotals *self, GStrvBuilder *lines)
{
  guint n_undecided = self->counts[QUO_TRIAL_UNDECIDED];
  guint n_cut_short = self->counts[QUO_TRIAL_CUT_SHORT];
  guint n = quo_totals_n_runs (self);
  g_autofree char *undecided
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u of %u run undecided",
                                    "%u of %u runs undecided", n),
                       n_undecided, n);
  g_autofree char *cut_short
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u of %u run cut short",
                                    "%u of %u runs cut short", n),
                       n_cut_short, n);
  g_autofree char *writes_only
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                    "%u of %u run could not reveal a consistency "
                                    "violation",
                                    "%u of %u runs could not reveal a consistency violation", n),
                       self->n_writes_only, n);

  if (self->n_writes_only > 0)
    add_line (lines, writes_only, _ ("no read exercised the model"));
  if (n_undecided > 0)
    add_line (lines, undecided, self->reasons[QUO_TRIAL_UNDECIDED]);
  if (n_cut_short > 0)
    add_line (lines, cut_short, self->reasons[QUO_TRIAL_CUT_SHORT]);
}

/**
 * quo_totals_clear:
 *
 * Frees the reasons and resets the counts.
 */
void
quo_totals_clear (QuoTotals *self)
{
  for (guint i = 0; i < QUO_N_TRIAL_RESULTS; i++)
    g_free (self->reasons[i]);
  *self = (QuoTotals){ 0 };
}
