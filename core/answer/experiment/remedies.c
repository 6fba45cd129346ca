/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/remedies.h"

#include "answer/experiment/remedy-blame.h"
#include "answer/experiment/remedy-judge.h"
#include "answer/experiment/remedy-plan.h"
#include "answer/experiment/rerun.h"
#include "answer/observe/kinds.h"
#include "answer/wording/availability-text.h"
#include "answer/wording/remedy-text.h"
#include "base/each.h"
#include "scenario/settings.h"
#include "trace/scan.h"

#define N_OTHER_SEEDS (QUO_REMEDY_N_SEEDS - 1)
#define REMEDIES_MAX  2

/* Wrong data is worse than any number of findings about progress. */
#define WRONG_DATA_WEIGHT 100

/* An outage is worse if clients notice it. */
#define NOTICED_OUTAGE_WEIGHT 2

typedef struct
{
  QuoRemedySide before;
  QuoReruns *reruns;
  QuoTime round_trip;
  QuoRun *controls[N_OTHER_SEEDS]; /* other seeds without a remedy, each run on first use */
  GPtrArray *remedies;
  guint n_harms; /* that each of @remedies leaves */
  guint n_kept;  /* while other designs are tried: how many of @remedies keep the scenario's */
} RemedySearch;

static void
remedy_free (gpointer data)
{
  QuoRemedy *self = data;

  g_strfreev (self->settings);
  g_free (self->arguments);
  g_free (self->label);
  g_free (self->blame);
  g_free (self->effect);
  g_free (self->price);
  g_free (self->text);
  g_free (self->summary);
  g_free (self->brief);
  g_free (self);
}

static QuoRemedySide
measure (QuoRun *run)
{
  QuoRemedySide side = { run, quo_run_answer (run) };

  quo_each_of (event, quo_run_trace (run), 1U << QUO_EVENT_SEND)
    side.n_messages++;
  return side;
}

static QuoRemedy *
remedy_new (const RemedySearch *search,
            const QuoRemedySpec *spec,
            const QuoRemedyPlan *plan,
            QuoRun *rerun)
{
  QuoRemedy *self = g_new0 (QuoRemedy, 1);
  QuoRemedySide after = measure (rerun);
  GString *arguments = g_string_new (NULL);

  for (guint i = 0; plan->settings[i] != NULL; i++)
    {
      g_autofree char *word = quo_shell_word (plan->settings[i]);

      g_string_append_printf (arguments, "%s--set %s", i > 0 ? " " : "", word);
    }
  self->id = spec->id;
  self->settings = g_strdupv (plan->settings);
  self->arguments = g_string_free (arguments, FALSE);
  self->label = g_strdup (plan->label);
  self->result = quo_answer_result_ids[after.answer->result];
  self->service = after.answer->observed;
  self->n_messages = after.n_messages;
  quo_remedy_word (self, spec,
                   quo_rerun_find_prevented (rerun, search->before.answer, spec->prevents),
                   &search->before, &after);
  return self;
}

static QuoRun *
rerun_with_other_seed (RemedySearch *self, QuoScenario *scenario, guint nth)
{
  g_autoptr (QuoScenario) reseeded = quo_scenario_with_other_seed (scenario, nth);

  return quo_reruns_run (self->reruns, reseeded, QUO_DEPTH_RECOVERY);
}

/* Harm that the seed also has without the remedy does not count against it. */
static gboolean
helps_with_other_seed (RemedySearch *self, QuoScenario *scenario, guint nth)
{
  const QuoAnswer *before = self->before.answer;
  g_autoptr (QuoRun) rerun = rerun_with_other_seed (self, scenario, nth);

  if (rerun == NULL || quo_rerun_is_undecided (rerun, before->main)
      || quo_rerun_has_problem (rerun, before))
    return FALSE;
  if (!quo_finding_is_bad (quo_run_answer (rerun)->main))
    return TRUE;
  if (self->controls[nth] == NULL)
    self->controls[nth] = rerun_with_other_seed (self, quo_run_scenario (self->before.run), nth);
  return self->controls[nth] != NULL
         && !quo_rerun_adds_harm (rerun, quo_run_answer (self->controls[nth]), before);
}

static guint
count_open_operations (QuoRun *run)
{
  guint n = 0;

  quo_each_of (event, quo_run_trace (run), 1U << QUO_EVENT_INVOKE)
    n += quo_trace_peer (quo_run_trace (run), event) == QUO_NO_EVENT;
  return n;
}

/* A remedy can delay an operation beyond the end of the run, where nothing checks its result. */
static gboolean
postpones_problem (RemedySearch *self, QuoRun *rerun)
{
  const QuoAnswer *before = self->before.answer;
  const QuoRecovery *recovery = quo_run_answer (rerun)->recovery;
  gboolean is_about_data
    = quo_finding_is_bad (before->main) && before->main->kind->rank != QUO_CLASS_LIVENESS;

  if (!is_about_data || recovery == NULL || recovery->watched_until <= quo_run_end (rerun)
      || count_open_operations (rerun) <= count_open_operations (self->before.run))
    return FALSE;

  g_autofree char *until = quo_time_format (recovery->watched_until);
  g_autoptr (QuoScenario) longer
    = quo_scenario_with_value (quo_run_scenario (rerun), "until", until, NULL);
  g_autoptr (QuoRun) continued
    = longer != NULL ? quo_reruns_run (self->reruns, longer, QUO_DEPTH_RECOVERY) : NULL;

  return continued == NULL || quo_rerun_has_problem (continued, before);
}

/* A missing leader and the clients that wait for it are one outage. Service that never returns counts
 * even if the run is too short to show that as harm. */
static guint
count_harms (const QuoAnswer *answer)
{
  const QuoRecovery *recovery = answer->recovery;
  gboolean stops_service = recovery != NULL && quo_answer_count_unserved (answer) > 0
                           && ((recovery->n_writes > 0 && recovery->n_writes_served == 0)
                               || (recovery->n_reads > 0 && recovery->n_reads_served == 0));
  guint n = 0, of_outage = stops_service ? NOTICED_OUTAGE_WEIGHT : 0;

  quo_each (const QuoFinding, finding, answer->findings)
    {
      if (!quo_finding_is_bad (finding) || finding->kind == &quo_kind_expectation)
        continue;

      gboolean is_noticed
        = quo_finding_is_about_service (finding) || quo_answer_count_unserved (answer) > 0;

      if (quo_finding_is_outage (finding))
        of_outage = MAX (of_outage, is_noticed ? NOTICED_OUTAGE_WEIGHT : 1U);
      else
        n += finding->kind->rank <= QUO_CLASS_SAFETY ? WRONG_DATA_WEIGHT : 1;
    }
  return n + of_outage;
}

static gboolean
is_offered (const RemedySearch *self, const QuoRemedySpec *spec)
{
  quo_each_pointer (const QuoRemedy, remedy, self->remedies)
    if (g_str_equal (remedy->id, spec->id))
      return TRUE;
  return FALSE;
}

static gboolean
contains_settings (const QuoRemedyPlan *plan, const QuoRemedy *remedy)
{
  for (char **setting = remedy->settings; *setting != NULL; setting++)
    if (!g_strv_contains ((const char *const *) plan->settings, *setting))
      return FALSE;
  return TRUE;
}

/* Whether @plan contains all settings of a remedy that has already helped. Another design is an
 * alternative even then, because it has another price. */
static gboolean
extends_remedy (const RemedySearch *self, const QuoRemedyPlan *plan)
{
  for (guint i = self->n_kept; i < self->remedies->len; i++)
    if (contains_settings (plan, self->remedies->pdata[i]))
      return TRUE;
  return FALSE;
}

/* The best remedy extends the cause. If another only adds a change of design to it, that one does,
 * so that the cause can name the design too. */
static void
update_blame (RemedySearch *self, const QuoRemedySpec *spec, const QuoRemedyPlan *plan)
{
  QuoRemedy *best = self->remedies->pdata[0];
  gboolean is_best = self->remedies->len == 1;
  gboolean adds_design = !plan->keeps_design && contains_settings (plan, best)
                         && g_strv_length (plan->settings) == g_strv_length (best->settings) + 1;

  if (!is_best && !adds_design)
    return;
  g_free (best->blame);
  best->blame = quo_remedy_find_blame (spec, plan->settings, self->before.run, self->reruns);
}

/* Keeps only the remedies that leave the least harm. Returns whether it has added @plan, which must
 * leave less than the others if it @is_redundant. */
static gboolean
try_plan (RemedySearch *self,
          const QuoRemedySpec *spec,
          const QuoRemedyPlan *plan,
          gboolean is_redundant)
{
  if (is_redundant && self->n_harms == 0)
    return FALSE;

  const QuoAnswer *before = self->before.answer;
  g_autoptr (QuoRun) rerun = quo_reruns_run (self->reruns, plan->scenario, QUO_DEPTH_RECOVERY);

  if (rerun == NULL || quo_run_is_cut_short (rerun) || quo_rerun_has_problem (rerun, before)
      || quo_rerun_find_prevented (rerun, before, spec->prevents) == NULL
      || quo_rerun_adds_harm (rerun, before, before) || quo_rerun_hides_problem (rerun, before)
      || postpones_problem (self, rerun))
    return FALSE;

  guint n_harms = count_harms (quo_run_answer (rerun));

  if (n_harms > self->n_harms || (is_redundant && n_harms == self->n_harms))
    return FALSE;
  for (guint i = 0; i < N_OTHER_SEEDS; i++)
    if (!helps_with_other_seed (self, plan->scenario, i))
      return FALSE;
  if (n_harms < self->n_harms)
    {
      g_ptr_array_set_size (self->remedies, 0);
      self->n_kept = 0;
    }
  self->n_harms = n_harms;
  g_ptr_array_add (self->remedies, remedy_new (self, spec, plan, rerun));
  update_blame (self, spec, plan);
  return TRUE;
}

/* Tries either the variants that keep the scenario's design or the others. */
static void
try_variants (RemedySearch *self, const QuoRemedySpec *spec, gboolean keeps_design)
{
  gboolean is_covered = is_offered (self, spec);

  for (guint i = 0; spec->variants[i] != NULL; i++)
    {
      g_autoptr (QuoRemedyPlan) plan
        = quo_remedy_plan_new (self->before.run, self->round_trip, spec, i);

      if (plan == NULL || plan->keeps_design != keeps_design)
        continue;
      is_covered |= self->remedies->len == REMEDIES_MAX || extends_remedy (self, plan);
      is_covered |= try_plan (self, spec, plan, is_covered);
    }
}

/* A remedy would reveal the solution of an exercise, and could only hide an injected bug. Only a
 * preset says which settings the database of an experiment has. */
static gboolean
may_have_remedies (QuoRun *run)
{
  const QuoJson *json = quo_scenario_json (quo_run_scenario (run));

  return quo_scenario_task (quo_run_scenario (run)) == NULL
         && quo_sim_get_config (quo_run_sim (run))->faults == 0
         && (quo_json_get (json, "experiment") == NULL || quo_json_get (json, "preset") != NULL);
}

/* Remedies are offered in the order in which they are tried: those of the protocol that keep the
 * user's design, then those that change it, and then those of the clients. */
static void
try_declared (RemedySearch *self)
{
  g_autoptr (GPtrArray) specs = quo_declaration_remedies (
    &quo_scenario_protocol (quo_run_scenario (self->before.run))->declaration);
  guint to_prevent = quo_answer_to_prevent (self->before.answer);

  quo_each_pointer (const QuoRemedySpec, spec, specs)
    if ((spec->prevents & to_prevent) != 0 && !quo_remedy_spec_is_of_clients (spec))
      try_variants (self, spec, TRUE);
  self->n_kept = self->remedies->len;
  quo_each_pointer (const QuoRemedySpec, spec, specs)
    if ((spec->prevents & to_prevent) != 0)
      try_variants (self, spec, quo_remedy_spec_is_of_clients (spec));
}

/* Without expectations, a run is measured against the strongest model, which no setting may offer.
 * Replicas that never converge then still have their remedy. */
static void
try_for_convergence (RemedySearch *self)
{
  const QuoAnswer *whole = self->before.answer;
  QuoAnswer lesser = *whole;

  lesser.main = quo_answer_find (whole, &quo_kind_no_convergence);
  if (whole->main->kind != &quo_kind_model || whole->main->is_required || lesser.main == NULL)
    return;
  self->before.answer = &lesser;
  try_declared (self);
  self->before.answer = whole;
}

/* Tries the remedies as if the run's problem were harm like @finding, but of @kind. */
static void
try_as_harm (RemedySearch *self, const QuoFinding *finding, const QuoFindingKind *kind)
{
  const QuoAnswer *whole = self->before.answer;
  QuoAnswer lesser = *whole;
  QuoFinding harm = *finding;
  g_autoptr (GArray) findings = g_array_new (FALSE, FALSE, sizeof (QuoFinding));

  harm.kind = kind;
  harm.standing = QUO_STANDING_HARM;
  lesser.main = &harm;
  lesser.findings = g_array_append_val (findings, harm);
  g_array_append_vals (findings, whole->findings->data, whole->findings->len);
  self->before.answer = &lesser;
  try_declared (self);
  self->before.answer = whole;
}

/* No setting may prevent a wrong verdict during a long partition, but one can end it afterwards. */
static void
try_for_reunion (RemedySearch *self)
{
  const QuoAnswer *whole = self->before.answer;

  if (whole->main->kind == &quo_kind_wrongly_declared_failed && whole->recovery != NULL
      && whole->recovery->state == QUO_RECOVERY_STUCK)
    try_as_harm (self, whole->main, &quo_kind_split_group);
}

/**
 * quo_run_find_remedies:
 *
 * Returns: (transfer full) (nullable) (element-type QuoRemedy): the remedies that have helped, or
 *   %NULL if there is none
 */
GPtrArray *
quo_run_find_remedies (QuoRun *run, QuoEffort effort, const volatile gint *is_cancelled)
{
  QuoScenario *scenario = quo_run_scenario (run);

  if (scenario == NULL || !may_have_remedies (run))
    return NULL;

  const QuoFinding *disturbance = quo_answer_find_disturbance (quo_run_answer (run));
  gboolean has_problem = disturbance != NULL || quo_answer_to_prevent (quo_run_answer (run)) != 0;
  g_autoptr (QuoReruns) reruns = has_problem ? quo_reruns_new (run, effort, is_cancelled) : NULL;

  if (reruns == NULL)
    return NULL;

  g_autoptr (GPtrArray) remedies = g_ptr_array_new_with_free_func (remedy_free);
  RemedySearch search = { measure (run), reruns, quo_run_slowest_round_trip (run),
                          .remedies = remedies, .n_harms = G_MAXUINT };

  if (disturbance != NULL)
    try_as_harm (&search, disturbance, disturbance->kind);
  else
    try_declared (&search);
  if (remedies->len == 0)
    try_for_convergence (&search);
  if (remedies->len == 0)
    try_for_reunion (&search);
  for (guint i = 0; i < N_OTHER_SEEDS; i++)
    g_clear_pointer (&search.controls[i], quo_run_unref);
  return remedies->len > 0 ? g_steal_pointer (&remedies) : NULL;
}
