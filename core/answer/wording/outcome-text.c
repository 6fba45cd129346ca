/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/outcome-text.h"

#include "answer/observe/forecasts.h"
#include "answer/observe/kinds.h"
#include "answer/wording/availability-text.h"
#include "answer/wording/check-text.h"
#include "answer/wording/lasting-faults.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "sim/fault-spans.h"
#include "sim/scan.h"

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

static const QuoFinding *
find_fate (const QuoAnswer *self)
{
  quo_each (const QuoFinding, finding, self->findings)
    if (finding->kind->is_fate && finding->standing == QUO_STANDING_OUTCOME && finding->count != 0)
      return finding;
  return NULL;
}

/* Adds to the decisions of transactions how long a fault kept their participants in doubt. */
static char *
word_outcome (const QuoAnswer *self, const QuoFinding *outcome, QuoRun *run)
{
  const QuoFinding *doubt = quo_answer_find (self, &quo_kind_was_in_doubt);

  if (doubt == NULL || !outcome->kind->is_fate)
    return g_strdup (outcome->sentence);

  g_autofree char *nodes = quo_finding_list_nodes (doubt, run);
  g_autofree char *time = quo_time_format_short (doubt->duration, 4);
  g_autofree char *deciders = quo_finding_list_nodes (outcome, run);

  if (g_str_equal (nodes, deciders))
    /* Translators: a sentence such as “T1 committed at A and B”, and a duration. */
    return g_strdup_printf (_ ("%s after %s in doubt"), outcome->sentence, time);
  /* Translators: a sentence such as “T1 committed at A and B”, nodes, and a duration. */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%s; %s was in doubt for %s",
                                       "%s; %s were in doubt for %s", doubt->nodes->len),
                          outcome->sentence, nodes, time);
}

/* Returns what became of the run's transactions, writes or updates, or NULL if nothing did. */
char *
quo_answer_describe_fate (const QuoAnswer *self, QuoRun *run)
{
  const QuoFinding *fate = find_fate (self);

  return fate != NULL ? word_outcome (self, fate, run) : NULL;
}

/* Returns what a run achieved although a probe fails afterwards, or NULL. */
char *
quo_answer_describe_achievement (const QuoAnswer *self, QuoRun *run)
{
  const QuoFinding *outcome = find_outcome (self);
  const QuoServiceCount *service = &self->service;
  char *fate = quo_answer_describe_fate (self, run);

  if (fate != NULL)
    return fate;

  /* The kinds that can violate a model are about replicas that still differ. */
  gboolean is_achieved = outcome != NULL && outcome->event != QUO_NO_EVENT
                         && outcome->kind->rank == QUO_CLASS_PURPOSE && outcome->kind->models == 0;

  if (is_achieved)
    return g_strdup (outcome->sentence);
  if (service->n_operations == 0 || service->n_served < service->n_operations)
    return NULL;
  return quo_describe_all_served (run, service);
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
describe_settling (const QuoAnswer *self, const QuoFinding *outcome, QuoRun *run)
{
  static const char *const about_copies[] = { "converged", "not-yet-converged", "spread", NULL };
  g_autofree char *sentence = word_outcome (self, outcome, run);
  gboolean is_unfinished = outcome->kind->rank == QUO_CLASS_LIVENESS
                             ? outcome->until == QUO_TIME_NEVER
                             : g_str_equal (outcome->kind->id, "no-decision")
                                 || g_str_equal (outcome->kind->id, "sagas");

  if (is_unfinished)
    /* Translators: %s is a sentence, such as “There has been no leader since 300 ms”. */
    return g_strdup_printf (_ ("%s, but the system settles if the run continues"), sentence);

  const char *key = NULL;
  gboolean has_several_keys = FALSE;

  quo_each (const QuoWork, work, self->recovery->work)
    if (work->kind == QUO_WORK_REPLICAS && work->key != NULL)
      {
        has_several_keys |= key != NULL && !g_str_equal (key, work->key);
        key = work->key;
      }

  gboolean has_reached_all = outcome->kind->is_fate && !has_several_keys
                             && g_strcmp0 (outcome->key, key) == 0
                             && outcome->count == quo_trace_n_nodes (quo_run_trace (run));

  if (key == NULL || has_reached_all || !g_strv_contains (about_copies, outcome->kind->id))
    return g_steal_pointer (&sentence);

  g_autofree char *later
    = has_several_keys
        ? g_strdup (_ ("The replicas of several keys converge if the run continues"))
        : g_strdup_printf (_ ("The replicas of key %s converge if the run continues"), key);

  return quo_join_sentences (outcome->kind->is_fate ? sentence : NULL, later);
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
char *
quo_answer_describe_outcome (const QuoAnswer *self, QuoRun *run)
{
  gboolean is_about_check = self->main == self->asked || quo_run_scenario (run) == NULL;
  const QuoFinding *outcome = is_about_check ? self->main : find_outcome (self);

  if (outcome != NULL && outcome->kind->rank <= QUO_CLASS_SAFETY)
    return quo_finding_word (outcome, run);

  const QuoFinding *later = quo_answer_find (self, &quo_kind_later_outcome);
  g_autofree char *fate = quo_answer_describe_fate (self, run);
  g_autofree char *tolerance = describe_tolerance (self, run);

  if (later != NULL || tolerance != NULL)
    return quo_join_sentences (fate, later != NULL ? later->sentence : tolerance);
  if (outcome == NULL)
    return g_strdup (has_met_expectation (self) ? _ ("The expectations are met")
                                                : _ ("No anomaly was found"));

  g_autofree char *sentence = settles_later (self) ? describe_settling (self, outcome, run)
                                                   : word_outcome (self, outcome, run);

  return quo_join_sentences (sentence, outcome->kind->is_fate ? NULL : fate);
}
