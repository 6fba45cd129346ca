/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/headline.h"

#include "answer/observe/forecasts.h"
#include "answer/observe/grades.h"
#include "answer/wording/availability-text.h"
#include "answer/wording/check-text.h"
#include "answer/wording/consistency-text.h"
#include "answer/wording/lasting-faults.h"
#include "answer/wording/recovery-text.h"
#include "base/each.h"
#include "base/gettext.h"
#include "sim/fault-spans.h"
#include "sim/remedy-spec.h"
#include "sim/scan.h"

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

gboolean
quo_finding_is_about_service (const QuoFinding *finding)
{
  return finding->kind == &quo_kind_no_service || finding->kind == &quo_kind_was_without_service
         || finding->kind == &quo_kind_service_interrupted;
}

/* Whether it is an outcome worth a sentence. The facts cover service, and what was true from the
 * start did not happen in the run. */
gboolean
quo_finding_is_notable_outcome (const QuoFinding *self)
{
  return self->standing == QUO_STANDING_OUTCOME && !quo_finding_is_about_service (self)
         && (self->kind->rank != QUO_CLASS_DETAIL || self->time != 0);
}

/* What the protocol achieved says more than a wait on the way there. */
static const QuoFinding *
find_outcome (const QuoAnswer *self)
{
  const QuoFinding *wait = NULL;

  quo_each (const QuoFinding, finding, self->findings)
    {
      if (!quo_finding_is_notable_outcome (finding))
        continue;
      if (finding->kind->rank != QUO_CLASS_LIVENESS)
        return wait == NULL || finding->kind->rank == QUO_CLASS_PURPOSE ? finding : wait;
      if (wait == NULL)
        wait = finding;
    }
  return wait;
}

static gboolean
has_call_after (QuoTrace *trace, guint32 event)
{
  quo_each_call (call, trace, event)
    if (call.status == QUO_STATUS_OK)
      return TRUE;
  return FALSE;
}

/* Returns: (transfer full) (element-type guint): the nodes that store data, without @excluded */
static GArray *
list_replicas (QuoTrace *trace, guint excluded)
{
  guint32 store
    = quo_field_bit (quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STORE));
  guint n_nodes = quo_trace_n_nodes (trace);
  g_autofree guint8 *has_data = g_new0 (guint8, (gsize) n_nodes + 1);
  GArray *nodes = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      guint node = quo_trace_node (trace, i);
      QuoChangeReader reader;
      QuoChange change;

      if (node >= n_nodes || node == excluded || has_data[node])
        continue;
      quo_trace_changes (trace, i, &reader);
      while (quo_change_reader_next_of (&reader, store, &change))
        if (change.kind == QUO_CHANGE_ROW)
          has_data[node] = TRUE;
    }
  for (guint i = 0; i < n_nodes; i++)
    if (has_data[i])
      g_array_append_val (nodes, i);
  return nodes;
}

static gboolean
has_wait_beyond_timeout (const QuoAnswer *self, QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));

  for (guint i = 0; i < config->n_clients; i++)
    if (self->service.longest_wait >= config->clients[i].timeout)
      return TRUE;
  return FALSE;
}

/* Returns a sentence if the other nodes hid an isolated one from the clients, or else NULL. */
static char *
describe_tolerance (const QuoAnswer *self, QuoRun *run)
{
  if (self->recovery == NULL || self->grade != QUO_GRADE_GOOD)
    return NULL;

  g_auto (QuoLastingFaults) faults = quo_recovery_name_faults (self->recovery, run);
  QuoTrace *trace = quo_run_trace (run);

  if (faults.kinds != QUO_FAULT_ISOLATION || faults.nodes->len != 1
      || !has_call_after (trace, g_array_index (self->recovery->faults, guint32, 0)))
    return NULL;

  g_autoptr (GArray) others = list_replicas (trace, g_array_index (faults.nodes, guint, 0));
  g_autofree char *serving = quo_run_list_nodes (run, others);
  g_autofree char *isolated = quo_run_list_nodes (run, faults.nodes);

  if (others->len == 0 || has_wait_beyond_timeout (self, run))
    return g_strdup_printf (_ ("Every operation was eventually served, although %s was isolated"),
                            isolated);
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s kept serving while %s was isolated",
                                       "%s kept serving while %s was isolated", others->len),
                          serving, isolated);
}

/* Whether work was open at the end, and the continuation has finished all of it. */
static gboolean
settles_later (const QuoAnswer *self)
{
  if (self->recovery == NULL || self->recovery->state != QUO_RECOVERY_SETTLED)
    return FALSE;
  quo_each (const QuoWork, work, self->recovery->work)
    if (work->closed == QUO_TIME_NEVER)
      return FALSE;
  return self->recovery->work->len > 0;
}

/* Unfinished work would sound like a failure without what the continuation found. */
static char *
describe_settling (const QuoAnswer *self, const QuoFinding *outcome)
{
  static const char *const about_copies[] = { "converged", "not-yet-converged", "spread", NULL };
  gboolean is_unfinished = outcome->kind->rank == QUO_CLASS_LIVENESS
                             ? outcome->until == QUO_TIME_NEVER
                             : g_str_equal (outcome->kind->id, "no-decision")
                                 || g_str_equal (outcome->kind->id, "sagas");

  if (is_unfinished)
    /* Translators: %s is a sentence, such as “There has been no leader since 300 ms”. */
    return g_strdup_printf (_ ("%s, but the system settles if the run continues"),
                            outcome->sentence);

  const char *key = NULL;

  quo_each (const QuoWork, work, self->recovery->work)
    {
      gboolean is_about_key = work->kind == QUO_WORK_REPLICAS && work->key != NULL
                              && g_strv_contains (about_copies, outcome->kind->id);

      if (is_about_key && key != NULL && !g_str_equal (key, work->key))
        return g_strdup (_ ("The replicas of several keys converge if the run continues"));
      key = is_about_key ? work->key : key;
    }
  if (key != NULL)
    return g_strdup_printf (_ ("The replicas of key %s converge if the run continues"), key);
  return g_strdup (outcome->sentence);
}

static gboolean
has_met_expectation (const QuoAnswer *self)
{
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->is_expected)
      return TRUE;
  return FALSE;
}

/* The sentence of a run in which no fact is bad. */
static char *
describe_outcome (const QuoAnswer *self, QuoRun *run)
{
  gboolean is_about_check = self->main == self->asked || quo_run_scenario (run) == NULL;
  const QuoFinding *outcome = is_about_check ? self->main : find_outcome (self);

  if (outcome != NULL && outcome->kind->rank <= QUO_CLASS_SAFETY)
    return quo_finding_word (outcome, run);

  quo_each (const QuoFinding, finding, self->findings)
    if (finding->kind == &quo_kind_later_outcome)
      return g_strdup (finding->sentence);

  char *tolerance = describe_tolerance (self, run);

  if (tolerance != NULL)
    return tolerance;
  if (outcome == NULL)
    return g_strdup (has_met_expectation (self) ? _ ("The expectations are met")
                                                : _ ("No anomaly was found"));

  return settles_later (self) ? describe_settling (self, outcome) : g_strdup (outcome->sentence);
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

static gboolean
guards_writes (const char *invariant)
{
  for (const QuoPreventable *each = quo_preventables; each->flag != 0; each++)
    if (each->flag == QUO_PREVENTS_LOST_WRITE && g_strv_contains (each->ids, invariant))
      return TRUE;
  return FALSE;
}

/* An invariant against lost writes speaks of a node's state, whereas the loss names the client. */
static char *
describe_main (const QuoAnswer *self, QuoRun *run)
{
  gboolean is_about_loss = self->main->kind == &quo_kind_invariant
                           && quo_finding_is_bad (self->main)
                           && guards_writes (self->main->subject);

  quo_each (const QuoFinding, finding, self->findings)
    if (is_about_loss && finding->kind == &quo_kind_lost_write && quo_finding_is_bad (finding))
      return g_strdup (finding->sentence);
  if (self->result == QUO_ANSWER_INCONCLUSIVE && self->main->kind == &quo_kind_model
      && self->recovery != NULL)
    return describe_open_model (self->main, run);
  return quo_finding_word (self->main, run);
}

/* Sets the sentence, and returns whether it says what does not recover. */
static gboolean
choose_sentence (QuoAnswer *self, QuoRun *run)
{
  gboolean has_passed = self->result == QUO_ANSWER_PASSED;
  gboolean is_unavailable = has_passed
                              ? self->facts[QUO_ASPECT_AVAILABILITY].grade != QUO_GRADE_GOOD
                              : quo_finding_is_about_service (self->main);

  if (is_unavailable && !is_stuck (self))
    self->sentence = describe_service (self, run);
  if (self->sentence != NULL)
    return FALSE;
  if (quo_recovery_has_failed (self->recovery) && (has_passed || is_unavailable))
    {
      self->sentence = quo_recovery_describe_problem (self->recovery, run);
      return TRUE;
    }
  self->sentence = has_passed ? describe_outcome (self, run) : describe_main (self, run);
  return is_stuck (self) && self->result == QUO_ANSWER_FOUND;
}

/* Returns the word before the sentence, or NULL. */
static const char *
choose_title (const QuoAnswer *self)
{
  if (self->result == QUO_ANSWER_PASSED && self->grade != QUO_GRADE_GOOD)
    return NULL;
  if (self->result == QUO_ANSWER_FOUND && is_stuck (self))
    return C_ ("result", "Stuck");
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
  const char *title = choose_title (self);
  g_autofree char *end = is_endless (run) ? quo_time_format_short (quo_run_end (run), 4) : NULL;

  quo_answer_word_consistency (self, run);
  quo_answer_word_availability (self, run, observed);
  quo_answer_word_recovery (self, run, choose_sentence (self, run));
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
  g_free (self->headline);
}
