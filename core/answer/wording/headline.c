/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/headline.h"

#include "answer/observe/grades.h"
#include "answer/observe/kinds.h"
#include "answer/wording/availability-text.h"
#include "answer/wording/check-text.h"
#include "answer/wording/consistency-text.h"
#include "answer/wording/outcome-text.h"
#include "answer/wording/recovery-text.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "sim/meaning.h"
#include "sim/remedy-spec.h"

/* A headline says what happened, and then what went wrong or would go wrong. */
typedef struct
{
  char *outcome, *problem;  /* either may be NULL */
  gboolean is_forecast;     /* only the continuation or a probe has found the problem */
  gboolean is_count;        /* the problem counts operations, and so sums up the outcome too */
  gboolean states_recovery; /* the problem is what does not recover */
} HeadlineParts;

const char *
quo_answer_result_title (QuoAnswerResult result)
{
  static const char *const titles[] = {
    NC_ ("result", "Passed"),        NC_ ("result", "Failed"),
    NC_ ("result", "Inconclusive"),  NC_ ("result", "Anomaly reproduced"),
    NC_ ("result", "Anomaly found"),
  };

  return g_dpgettext2 (GETTEXT_PACKAGE, "result", titles[result]);
}

/* A single failure is named, and several are counted. Returns NULL if there is nothing to say. */
static char *
describe_service (const QuoAnswer *self, QuoRun *run)
{
  guint n = quo_answer_count_unserved (self);

  quo_each (const QuoFinding, finding, self->findings)
    if (n <= 1 && quo_finding_is_about_service (finding))
      return g_strdup (finding->sentence);
  return n > 0 ? quo_describe_unserved (run, n, self->service.n_operations) : NULL;
}

/* Whether the main finding is harm that the continuation did not end. */
static gboolean
is_stuck (const QuoAnswer *self)
{
  return self->recovery != NULL && self->recovery->state == QUO_RECOVERY_STUCK
         && self->main->standing == QUO_STANDING_HARM
         && self->main->kind->rank >= QUO_CLASS_LIVENESS && self->main->until == QUO_TIME_NEVER;
}

/* Availability counts the operations that finish after the end, but a model does not see them. */
static char *
describe_open_model (const QuoFinding *finding, QuoRun *run)
{
  g_autofree char *reason = quo_finding_word (finding, run);
  guint n = (guint) quo_sim_figure (quo_run_sim (run), QUO_FIGURE_OPS_OPEN);

  if (n == 0)
    return g_steal_pointer (&reason);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                       "%s; the run ended with %u operation in progress",
                                       "%s; the run ended with %u operations in progress", n),
                          reason, n);
}

/* An invariant against lost writes speaks of a node's state, whereas the loss names the client. */
static char *
describe_main (const QuoAnswer *self, QuoRun *run)
{
  gboolean is_about_loss = self->main->kind == &quo_kind_invariant
                           && quo_finding_is_bad (self->main)
                           && quo_invariant_guards_writes (self->main->subject);

  quo_each (const QuoFinding, finding, self->findings)
    if (is_about_loss && finding->kind == &quo_kind_lost_write && quo_finding_is_bad (finding))
      return g_strdup (finding->sentence);
  if (self->result == QUO_ANSWER_INCONCLUSIVE && self->main->kind == &quo_kind_model
      && self->recovery != NULL)
    return describe_open_model (self->main, run);
  return quo_finding_word (self->main, run);
}

/* Whether the run itself shows nothing of its main finding. */
static gboolean
is_forecast (const QuoAnswer *self)
{
  if (self->result == QUO_ANSWER_PASSED)
    return quo_answer_count_unserved (self) == 0;
  return self->result == QUO_ANSWER_FOUND && is_stuck (self) && self->main->event == QUO_NO_EVENT
         && quo_answer_count_unserved (self) == 0;
}

static void
choose_problem (HeadlineParts *parts, const QuoAnswer *self, QuoRun *run)
{
  gboolean has_passed = self->result == QUO_ANSWER_PASSED;
  gboolean is_unavailable = has_passed
                              ? self->facts[QUO_ASPECT_AVAILABILITY].grade != QUO_GRADE_GOOD
                              : quo_finding_is_about_service (self->main);

  if (is_unavailable && !is_stuck (self))
    parts->problem = describe_service (self, run);
  parts->is_count = parts->problem != NULL && quo_answer_count_unserved (self) > 1;
  if (parts->problem != NULL)
    return;
  if (quo_recovery_has_failed (self->recovery) && (has_passed || is_unavailable))
    {
      parts->problem = quo_recovery_describe_problem (self->recovery, run);
      parts->states_recovery = TRUE;
    }
  else if (!has_passed)
    {
      parts->problem = describe_main (self, run);
      parts->states_recovery = is_stuck (self) && self->result == QUO_ANSWER_FOUND;
    }
  parts->is_forecast = parts->problem != NULL && is_forecast (self);
}

/* Whether the problem is only that a transaction without a client has aborted. */
static gboolean
only_repeats_fate (const HeadlineParts *parts, const QuoAnswer *self, QuoRun *run)
{
  const QuoFinding *failure = quo_answer_find (self, &quo_kind_service_interrupted);
  gboolean is_single = failure != NULL && failure->count == 1 && failure->evidence->len > 0
                       && g_strcmp0 (parts->problem, failure->sentence) == 0;

  return is_single && self->result == QUO_ANSWER_PASSED
         && quo_declaration_is_about (quo_trace_declaration (quo_run_trace (run)), QUO_ABOUT_COMMIT)
         && quo_trace_kind (quo_run_trace (run), failure->event) != QUO_EVENT_INVOKE;
}

/* Other harm than a lack of service is itself what happened. */
static void
choose_outcome (HeadlineParts *parts, const QuoAnswer *self, QuoRun *run)
{
  const QuoFinding *primaries = quo_answer_find (self, &quo_kind_two_primaries);
  gboolean is_other_harm = self->result != QUO_ANSWER_PASSED && !parts->is_forecast
                           && !quo_finding_is_about_service (self->main);

  if (is_other_harm)
    return;
  if (primaries != NULL)
    parts->outcome = g_strdup (primaries->sentence);
  else if (parts->problem == NULL)
    parts->outcome = quo_answer_describe_outcome (self, run);
  else if (parts->is_forecast)
    parts->outcome = quo_answer_describe_achievement (self, run);
  else
    parts->outcome = quo_answer_describe_fate (self, run);
  if (parts->outcome != NULL && primaries == NULL && only_repeats_fate (parts, self, run))
    g_clear_pointer (&parts->problem, g_free);
}

/* Returns the word before the sentence, or NULL. "Stuck" would contradict a run's achievement. */
static const char *
choose_title (const QuoAnswer *self, const HeadlineParts *parts)
{
  if (self->result == QUO_ANSWER_PASSED && self->grade != QUO_GRADE_GOOD)
    return NULL;
  if (self->result == QUO_ANSWER_FOUND && is_stuck (self))
    return parts->is_forecast && parts->outcome != NULL ? NULL : C_ ("result", "Stuck");
  return quo_answer_result_title (self->result);
}

static gboolean
is_endless (QuoRun *run)
{
  return quo_run_scenario (run) != NULL && quo_run_status (run) == QUO_SIM_MORE
         && quo_scenario_until (quo_run_scenario (run)) == QUO_TIME_NEVER;
}

void
quo_answer_word (QuoAnswer *self, QuoRun *run, const QuoServiceCount *observed)
{
  HeadlineParts parts = { NULL };

  choose_problem (&parts, self, run);
  choose_outcome (&parts, self, run);
  self->sentence = parts.is_count ? quo_join_sentences (parts.problem, parts.outcome)
                                  : quo_join_sentences (parts.outcome, parts.problem);
  g_assert (self->sentence != NULL);

  const char *title = choose_title (self, &parts);
  g_autofree char *end = is_endless (run) ? quo_time_format_short (quo_run_end (run), 4) : NULL;

  quo_answer_word_consistency (self, run);
  quo_answer_word_availability (self, run, observed);
  quo_answer_word_recovery (self, run, parts.states_recovery);
  g_free (parts.outcome);
  self->problem = parts.problem;
  if (end != NULL && self->result == QUO_ANSWER_PASSED)
    /* Translators: the time that an endless run has reached, and a sentence. */
    self->headline
      = g_strdup_printf (title != NULL ? _ ("Passed up to %s: %s") : _ ("Up to %s: %s"), end,
                         self->sentence);
  else if (title != NULL)
    self->headline = g_strdup_printf (_ ("%s: %s"), title, self->sentence);
  else
    self->headline = g_strdup (self->sentence);
}

void
quo_answer_clear_words (QuoAnswer *self)
{
  for (guint i = 0; i < QUO_N_ASPECTS; i++)
    {
      g_free (self->facts[i].text);
      g_free (self->facts[i].brief);
    }
  g_free (self->sentence);
  g_free (self->problem);
  g_free (self->headline);
}
