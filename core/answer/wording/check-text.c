/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/check-text.h"

#include "answer/observe/kinds.h"
#include "base/gettext.h"
#include "check/client-sentence.h"
#include "check/explanation.h"
#include "contract/conditions.h"
#include "monitor/stores.h"
#include "run/run-private.h"

/* Returns what the invariant requires: "At most one leader in a term". */
const char *
quo_invariant_statement (QuoRun *run, const char *id)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));
  int nth = quo_declaration_find_invariant (declaration, id);

  g_assert (nth >= 0);
  /* An imported trace may declare only a name. */
  return declaration->invariants[nth].summary != NULL ? _ (declaration->invariants[nth].summary)
                                                      : id;
}

/* To clients, a write that stays invisible looks lost. A simulation shows whether it is still stored. */
static gboolean
is_stale_read (const QuoVerdict *verdict, QuoRun *run)
{
  if (g_strcmp0 (verdict->anomaly, "lost-write") != 0)
    return quo_find_newer_read (quo_run_history (run), verdict) != QUO_NO_OPERATION;

  QuoMonitor *monitor = quo_run_scenario (run) != NULL ? quo_run_monitor (run) : NULL;
  QuoFirstLoss loss;

  return monitor != NULL && quo_monitor_count_losses (monitor, &loss) == 0;
}

/* Returns a few words for a violation or for wrong data: "stale read". A violation without a common
 * name gives NULL. */
const char *
quo_finding_anomaly_name (const QuoFinding *self, QuoRun *run)
{
  static const struct
  {
    const QuoFindingKind *kind;
    const char *name;
  } names[] = {
    { &quo_kind_lost_write, N_ ("lost write") },
    { &quo_kind_lost_update, N_ ("lost update") },
    { &quo_kind_wrong_value, N_ ("wrong value") },
    { &quo_kind_mixed_decisions, N_ ("mixed decisions") },
    { &quo_kind_forgotten_lock, N_ ("forgotten lock") },
    { &quo_kind_two_leaders, N_ ("two leaders") },
    { &quo_kind_two_choices, N_ ("two chosen values") },
    { &quo_kind_two_holders, N_ ("two lock holders") },
    { &quo_kind_wrongly_declared_failed, N_ ("running node declared failed") },
  };

  if (self->verdict != NULL)
    return is_stale_read (self->verdict, run) ? _ ("stale read")
                                              : quo_violation_name (self->verdict);
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (names[i].kind == self->kind)
      return _ (names[i].name);
  return quo_finding_is_check (self) ? NULL : self->title;
}

static char *
add_reason (const char *title, const char *reason)
{
  return *reason != '\0' ? g_strdup_printf (_ ("%s: %s"), title, reason) : g_strdup (title);
}

static char *
word_expectation (const QuoFinding *self, QuoRun *run)
{
  const QuoExpectation *expectation
    = quo_scenario_expectation (run->scenario, (guint) self->expectation);

  if (quo_finding_is_bad (self) && expectation->kind == QUO_EXPECT_MODEL)
    return g_strdup_printf (_ ("%s holds, but the scenario expects a violation"),
                            quo_model_noun ((QuoModel) expectation->what));
  if (quo_finding_is_bad (self) && expectation->kind == QUO_EXPECT_INVARIANT)
    return g_strdup_printf (_ ("The invariant “%s” holds, but the scenario expects a violation"),
                            quo_invariant_statement (run, expectation->id));
  if (expectation->kind != QUO_EXPECT_MODEL)
    return add_reason (self->title, self->sentence);

  g_autofree char *title
    = g_strdup_printf (_ ("%s is undecided"), quo_model_noun ((QuoModel) expectation->what));

  return add_reason (title, self->sentence);
}

static char *
word_undecided_invariant (const QuoFinding *self, QuoRun *run)
{
  int nth
    = quo_declaration_find_invariant (quo_trace_declaration (quo_run_trace (run)), self->subject);
  g_autofree char *condition
    = run->scenario != NULL
        ? quo_invariant_disabling_clause (quo_sim_get_config (run->sim), (guint) nth)
        : NULL;

  if (condition == NULL)
    return add_reason (_ ("An invariant is undecided"), self->sentence);
  /* Translators: %s is a condition such as “reads” is “local”. */
  return g_strdup_printf (_ ("An expected invariant is not checked while %s"), condition);
}

/* Returns a sentence that says what happened, or why a check has no result. */
char *
quo_finding_word (const QuoFinding *self, QuoRun *run)
{
  gboolean is_violated = self->standing == QUO_STANDING_VIOLATED;
  gboolean is_unchecked = self->kind == &quo_kind_run && self->standing != QUO_STANDING_HOLDS
                          && !quo_run_is_cut_short (run);

  if (!quo_finding_is_check (self) || is_unchecked)
    return g_strdup (self->sentence);
  if (self->standing == QUO_STANDING_HOLDS)
    return g_strdup (self->kind == &quo_kind_invariant     ? _ ("The invariants hold")
                     : self->kind == &quo_kind_expectation ? _ ("The expectations are met")
                                                           : self->title);
  if (self->kind == &quo_kind_expectation)
    return word_expectation (self, run);
  if (is_violated && self->verdict != NULL)
    return quo_describe_violation_by_clients (quo_run_history (run), self->verdict);
  if ((is_violated || self->verdict != NULL) && *self->sentence != '\0')
    return g_strdup (self->sentence);
  if (!is_violated && self->kind == &quo_kind_invariant)
    return word_undecided_invariant (self, run);
  return add_reason (self->title, self->sentence);
}

/* Says which check is undecided or untested, and why. Returns NULL if there is none. */
char *
quo_answer_describe_open_check (const QuoAnswer *self, QuoRun *run)
{
  const QuoFinding *check = self->open_check;

  if (check == NULL)
    return NULL;
  return check->verdict != NULL ? add_reason (check->title, check->sentence)
                                : quo_finding_word (check, run);
}
