/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/cause-search.h"

#include "answer/experiment/cause-trials.h"
#include "answer/experiment/mechanism.h"
#include "answer/observe/kinds.h"
#include "answer/wording/cause-text.h"
#include "base/sentences.h"
#include "run/index.h"
#include "trace/annotations.h"
#include "trace/flights.h"
#include "trace/scan.h"
#include "json/members.h"

#define N_OTHER_SEEDS 10

/* More suspects are first removed in groups. */
#define SINGLY_MAX 8

typedef struct
{
  QuoCauseTrials *trials;
  guint target;
  guint n;         /* suspects */
  guint8 *is_kept; /* for each suspect; the finding occurs with these */
  gboolean is_undecided;
} CauseSearch;

/* Whether the finding recurs without the suspects from @first to before @end. */
static gboolean
recurs_without (CauseSearch *self, guint first, guint end, guint8 seed)
{
  g_autofree guint8 *fewer = g_memdup2 (self->is_kept, self->n);

  memset (fewer + first, FALSE, end - first);

  QuoCauseTrial trial = quo_cause_trials_try (self->trials, self->target, fewer, seed);

  self->is_undecided |= trial.recurs[self->target] == QUO_RECURS_UNKNOWN;
  return trial.recurs[self->target] == QUO_RECURS_YES;
}

/* Tries to remove each group of @size suspects. The latest goes first, so that the earlier of two
 * sufficient faults remains. Returns whether any was removed. */
static gboolean
remove_groups (CauseSearch *self, guint size)
{
  gboolean has_removed = FALSE;

  self->is_undecided = FALSE;
  for (guint end = self->n; end > 0; end -= MIN (end, size))
    {
      guint first = end - MIN (end, size);

      if (self->is_undecided && self->trials->is_exhausted)
        break;
      if (memchr (self->is_kept + first, TRUE, end - first) == NULL
          || !recurs_without (self, first, end, 0))
        continue;
      memset (self->is_kept + first, FALSE, end - first);
      has_removed = TRUE;
    }
  return has_removed;
}

/* Whether @run loses a message on the link whose settings are @link. */
static gboolean
loses_on_link (QuoRun *run, const QuoJson *link)
{
  int from = quo_scenario_find (quo_run_scenario (run), quo_json_get_text (link, "from"));
  int to = quo_scenario_find (quo_run_scenario (run), quo_json_get_text (link, "to"));
  QuoFlight flight;

  quo_each_of (loss, quo_run_trace (run), 1U << QUO_EVENT_LOSE)
    if (quo_trace_flight (quo_run_index (run), loss, &flight)
        && (int) MIN (flight.from, flight.to) == MIN (from, to)
        && (int) MAX (flight.from, flight.to) == MAX (from, to))
      return TRUE;
  return FALSE;
}

/* A slow link does not delay a message that is lost. If either suffices, the loss must remain. */
static void
remove_preempted_links (CauseSearch *self)
{
  for (guint i = 0; i < self->n && !self->trials->is_exhausted; i++)
    {
      const QuoSuspect *suspect = &g_array_index (self->trials->suspects, QuoSuspect, i);
      gboolean is_reliable_link
        = suspect->kind == QUO_SUSPECT_LINK && quo_json_get (suspect->json, "loss") == NULL;

      if (self->is_kept[i] && is_reliable_link && loses_on_link (self->trials->run, suspect->json))
        self->is_kept[i] = !recurs_without (self, i, i + 1, 0);
    }
}

/* If two faults each produce a similar finding, the one that acted on this finding must remain. */
static void
remove_faults_not_in_force (CauseSearch *self)
{
  for (guint i = self->n; i-- > 0 && !self->trials->is_exhausted;)
    if (self->is_kept[i] && !quo_cause_trials_is_in_force (self->trials, self->target, i))
      self->is_kept[i] = !recurs_without (self, i, i + 1, 0);
}

/* Many faults are first removed together, as far as they were not in force. */
static void
remove_all_not_in_force (CauseSearch *self)
{
  g_autofree guint8 *all = g_memdup2 (self->is_kept, self->n);

  for (guint i = 0; i < self->n; i++)
    self->is_kept[i] = all[i] && quo_cause_trials_is_in_force (self->trials, self->target, i);
  if (memcmp (all, self->is_kept, self->n) == 0 || recurs_without (self, 0, 0, 0))
    return;
  memcpy (self->is_kept, all, self->n);
  if (self->n <= SINGLY_MAX)
    remove_faults_not_in_force (self);
}

/* Without a scripted fault, a series can strike where it did not in this run. So the series go
 * first if the faults that had begun by the time of the finding suffice. */
static void
remove_series (CauseSearch *self)
{
  const QuoFinding *finding = self->trials->targets[self->target];
  g_autofree guint8 *all = g_memdup2 (self->is_kept, self->n);
  gboolean has_series = FALSE;

  for (guint i = 0; i < self->n; i++)
    {
      const QuoSuspect *suspect = &g_array_index (self->trials->suspects, QuoSuspect, i);
      gboolean is_series = suspect->kind == QUO_SUSPECT_CHAOS;
      gboolean is_later
        = finding != NULL && suspect->span != NULL && suspect->span->from > finding->time;

      has_series |= all[i] && is_series;
      self->is_kept[i] = all[i] && !is_series && !is_later;
    }
  if (!has_series || !recurs_without (self, 0, 0, 0))
    memcpy (self->is_kept, all, self->n);
}

/* Returns whether each remaining suspect is known to be necessary. */
static gboolean
minimize (CauseSearch *self)
{
  memset (self->is_kept, TRUE, self->n);
  remove_groups (self, self->n);
  if (self->n > 0)
    remove_all_not_in_force (self);
  remove_preempted_links (self);
  if (self->n > 0)
    remove_series (self);
  for (guint size = self->n / 2; self->n > SINGLY_MAX && size > 1; size /= 2)
    remove_groups (self, size);
  /* A removal can make a fault unnecessary that was necessary before. */
  while (remove_groups (self, 1))
    continue;
  return !self->is_undecided;
}

/* A removal shifts the random draws, which alone can make a race disappear. */
static gboolean
is_chance (CauseSearch *self, guint suspect)
{
  for (guint8 seed = 1; seed <= N_OTHER_SEEDS; seed++)
    if (recurs_without (self, suspect, suspect + 1, seed))
      return TRUE;
  return FALSE;
}

/* Returns what clients get with all faults but the members, or zeros unless fewer operations fail. */
static QuoServiceCount
count_without_members (CauseSearch *self, const guint8 *is_member)
{
  const QuoFinding *finding = self->trials->targets[self->target];
  QuoServiceCount before = self->trials->answer->service, none = { 0 };
  g_autofree guint8 *others = g_new0 (guint8, self->n + 1);

  if (memchr (is_member, TRUE, self->n) == NULL
      || (finding != NULL && finding->kind != &quo_kind_was_without_service))
    return none;
  for (guint i = 0; i < self->n; i++)
    others[i] = !is_member[i];

  QuoServiceCount after = quo_cause_trials_try (self->trials, self->target, others, 0).service;

  return after.n_operations - after.n_served < before.n_operations - before.n_served ? after : none;
}

/* Returns the event of the random fault at @time, or QUO_NO_EVENT. */
static guint32
find_strike (QuoTrace *trace, QuoTime time)
{
  for (guint32 i = quo_trace_find (trace, time - 1); i < quo_trace_find (trace, time); i++)
    if (quo_trace_strike (trace, i) != NULL)
      return i;
  return QUO_NO_EVENT;
}

/* A series of random faults is one member. To name single faults, this repeats the search with the
 * run's random faults in the script. Returns a sentence, or NULL if they are not few. */
static char *
find_strikes (const CauseSearch *outer, guint32 *ret_last)
{
  QuoTrace *trace = quo_run_trace (outer->trials->run);
  QuoReruns *reruns = outer->trials->reruns;
  g_autoptr (QuoScenario) scripted
    = quo_scenario_with_chaos_scripted (quo_run_scenario (outer->trials->run), trace, NULL);
  g_autoptr (QuoRun) run
    = scripted != NULL ? quo_reruns_run (reruns, scripted, QUO_DEPTH_OBSERVED) : NULL;
  g_auto (QuoCauseTrials) trials = { NULL };

  if (run == NULL || !quo_cause_trials_init (&trials, run, outer->trials->answer, reruns))
    return NULL;

  g_autofree guint8 *is_kept = g_new0 (guint8, trials.suspects->len + 1);
  g_autoptr (GPtrArray) kept = g_ptr_array_new ();
  CauseSearch search = { &trials, outer->target, trials.suspects->len, is_kept };

  if (!minimize (&search))
    return NULL;
  for (guint i = 0; i < search.n; i++)
    if (is_kept[i])
      {
        QuoSuspect *suspect = &g_array_index (trials.suspects, QuoSuspect, i);
        guint32 strike
          = suspect->span != NULL ? find_strike (trace, suspect->span->from) : QUO_NO_EVENT;

        g_ptr_array_add (kept, suspect);
        *ret_last = strike != QUO_NO_EVENT ? strike : *ret_last;
      }
  return quo_suspects_describe_sufficient (kept, run);
}

/* Beside other faults, slow settings are only the conditions under which those do harm. Returns
 * (transfer full) the flags of the members, and describes the other kept suspects in @conditions. */
static guint8 *
choose_members (const CauseSearch *self, QuoAnswerCause *cause, GString *conditions)
{
  const QuoSuspect *suspects = (const QuoSuspect *) self->trials->suspects->data;
  guint8 *is_member = g_memdup2 (self->is_kept, self->n + 1);

  for (guint i = 0; i < self->n; i++)
    cause->has_fault |= is_member[i] && suspects[i].kind != QUO_SUSPECT_SLOWNESS;
  for (guint i = 0; i < self->n && cause->has_fault; i++)
    if (is_member[i] && suspects[i].kind == QUO_SUSPECT_SLOWNESS)
      {
        is_member[i] = FALSE;
        quo_sentences_append (conditions, suspects[i].text);
      }
  return is_member;
}

static GStrv
list_excluded (const CauseSearch *self)
{
  g_autoptr (GStrvBuilder) paths = g_strv_builder_new ();

  for (guint i = 0; i < self->n; i++)
    {
      const QuoSuspect *suspect = &g_array_index (self->trials->suspects, QuoSuspect, i);
      g_autofree char *repair = quo_suspect_repair_path (suspect);

      if (!self->is_kept[i])
        g_strv_builder_add_many (paths, suspect->path, repair, NULL);
    }
  return g_strv_builder_end (paths);
}

static QuoAnswerCause *
find_cause (QuoCauseTrials *trials, guint target, const volatile gint *is_cancelled)
{
  g_autofree guint8 *is_kept = g_new0 (guint8, trials->suspects->len + 1);
  g_autoptr (GPtrArray) kept = g_ptr_array_new ();
  CauseSearch search = { trials, target, trials->suspects->len, is_kept };
  QuoAnswerCause *cause = quo_answer_cause_new (trials->targets[target]);
  gboolean is_expectation = cause->finding != NULL && cause->finding->kind == &quo_kind_expectation;
  QuoCauseContext context = { trials->run, kept, search.n > 0 && !is_expectation };
  g_autofree char *strikes = NULL;
  gboolean has_bug = FALSE;
  guint n_series = 0, series = 0;

  cause->is_minimal = minimize (&search);
  cause->excluded = list_excluded (&search);

  g_autoptr (GString) conditions = g_string_new (NULL);
  g_autofree guint8 *is_member = choose_members (&search, cause, conditions);

  context.conditions = conditions->str;
  context.without = count_without_members (&search, is_member);
  for (guint i = 0; i < search.n; i++)
    if (is_member[i])
      {
        QuoSuspect *suspect = &g_array_index (trials->suspects, QuoSuspect, i);
        QuoCauseMember member = {
          .path = g_strdup (suspect->path),
          .repair = quo_suspect_repair_path (suspect),
          .event = quo_suspect_event (suspect),
          .is_chance = cause->is_minimal && is_chance (&search, i),
          .is_command = suspect->deed != NULL,
        };

        g_array_append_val (cause->members, member);
        g_ptr_array_add (kept, suspect);
        has_bug |= suspect->kind == QUO_SUSPECT_BUG;
        if (suspect->kind == QUO_SUSPECT_CHAOS && n_series++ == 0)
          series = kept->len - 1;
      }
  cause->is_confirmed = !search.is_undecided;
  /* The rules of the correct protocol do not explain what a bug does. */
  if (!has_bug && target == 0)
    context.observation
      = quo_answer_cause_explain (cause, trials->run, trials->answer, is_cancelled);
  else if (cause->finding != NULL && !quo_finding_names_fault (cause->finding, trials->run))
    context.observation = cause->finding->cause;
  if (n_series > 0 && target == 0)
    {
      guint32 strike = QUO_NO_EVENT;

      strikes = find_strikes (&search, &strike);
      context.strikes = strikes;
      if (n_series == 1)
        g_array_index (cause->members, QuoCauseMember, series).event = strike;
    }
  quo_answer_cause_word (cause, &context);
  return cause;
}

/**
 * quo_run_find_causes:
 * @run: a run whose recovery has been tested
 * @is_cancelled: (nullable): the result is incomplete if another thread sets this flag
 *
 * The worst fact comes first, and other harm gets what remains of the budget.
 *
 * Returns: (transfer full) (nullable): the first of a list of causes
 */
QuoAnswerCause *
quo_run_find_causes (QuoRun *run, QuoEffort effort, const volatile gint *is_cancelled)
{
  g_autoptr (QuoReruns) reruns = quo_reruns_new (run, effort, is_cancelled);
  g_auto (QuoCauseTrials) trials = { NULL };
  QuoAnswerCause *causes = NULL, **end = &causes;

  if (reruns == NULL || !quo_cause_trials_init (&trials, run, quo_run_answer (run), reruns))
    return NULL;
  for (guint i = 0; i < trials.n_targets; i++)
    {
      g_autoptr (QuoAnswerCause) cause = find_cause (&trials, i, is_cancelled);

      if (*cause->text == '\0' || (i > 0 && !cause->is_minimal))
        continue;
      *end = g_steal_pointer (&cause);
      end = &(*end)->next;
    }
  return causes;
}
