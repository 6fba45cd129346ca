/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds what a pass depended on. Each caveat states the result of a rerun that differs in only that. */

#include "answer/caveats.h"
#include "answer/experiment/rerun.h"
#include "answer/observe/close-calls.h"
#include "answer/wording/check-text.h"
#include "base/each.h"
#include "base/gettext.h"
#include "run/index.h"
#include "run/message-selector.h"
#include "scenario/settings.h"
#include "trace/scan.h"
#include "json/members.h"

#define CLOSE_CALLS_MAX 3

/* Other seeds are tried until their runs have about this many events, within these bounds. */
#define SEED_EVENTS 20000
#define SEEDS_MIN   3
#define SEEDS_MAX   10

typedef struct
{
  GArray *caveats;
  QuoRun *run;
  QuoTrace *trace;
  QuoScenario *scenario;
  QuoReruns *reruns;
  gboolean needs_wrong_data; /* other harm does not count */
  char *brief;               /* of the caveat, once that is found */
} LuckSearch;

/* Returns a few words for the harm in @rerun, or NULL. Expectations may describe only one run. */
static char *
name_harm (const LuckSearch *self, QuoRun *rerun)
{
  const GArray *findings = quo_run_answer (rerun)->findings;

  quo_each (const QuoFinding, finding, findings)
    {
      if (!quo_finding_is_bad (finding) || finding->kind == &quo_kind_expectation
          || (self->needs_wrong_data && !quo_finding_is_about_data (finding)))
        continue;
      if (finding->kind == &quo_kind_invariant)
        return g_strdup_printf (_ ("%s is violated"), finding->subject);

      const char *anomaly
        = finding->verdict != NULL ? quo_finding_anomaly_name (finding, rerun) : NULL;

      return g_strdup_printf (_ ("the result is “%s”"), anomaly != NULL ? anomaly : finding->title);
    }
  return NULL;
}

/* Only a run that ends unsettled needs its recovery tested, to tell slow work from stuck work. */
static char *
find_harm (LuckSearch *self, QuoScenario *scenario, QuoRun **ret_rerun)
{
  g_autoptr (QuoRun) rerun
    = scenario != NULL ? quo_reruns_run (self->reruns, scenario, QUO_DEPTH_OBSERVED) : NULL;

  if (rerun == NULL || quo_run_is_cut_short (rerun))
    return NULL;
  if (quo_run_answer (rerun)->facts[QUO_ASPECT_RECOVERY].grade == QUO_GRADE_UNKNOWN)
    quo_reruns_test_recovery (self->reruns, rerun);
  if (ret_rerun != NULL)
    *ret_rerun = quo_run_ref (rerun);
  return name_harm (self, rerun);
}

/* Returns the setting with which @crash loses its messages in flight. Returns NULL unless it is a
 * crash of the script that leaves this to the default. */
static char *
lose_in_flight (LuckSearch *self, const QuoFaultSpan *crash)
{
  const QuoJson *script = quo_json_get (quo_scenario_json (self->scenario), "script");
  QuoEvent action;

  if (crash == NULL || crash->kind != QUO_FAULT_CRASH || crash->action == QUO_NO_EVENT)
    return NULL;
  quo_trace_read (self->trace, crash->action, &action);

  gboolean has_default
    = action.what < quo_json_length (script)
      && g_str_equal (quo_scenario_action_id (self->scenario, action.what), "crash")
      && quo_json_get (quo_json_nth (script, action.what), "in-flight") == NULL;

  return has_default ? g_strdup_printf ("script.%u.in-flight=lost", action.what) : NULL;
}

/* Whether a message that the node sent before @crash arrived after it. */
static gboolean
has_survivor (LuckSearch *self, const QuoFaultSpan *crash)
{
  quo_each_event (send, self->trace, QUO_EVENT_SEND, 0, crash->begin)
    if (send.node == crash->node && send.peer != QUO_NO_EVENT && send.peer > crash->begin
        && quo_trace_kind (self->trace, send.peer) == QUO_EVENT_DELIVER)
      return TRUE;
  return FALSE;
}

static gboolean
try_messages_in_flight (LuckSearch *self)
{
  guint n_faults = 0, n_tried = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (self->run), &n_faults);
  char buffer[32];

  for (guint i = 0; i < n_faults && n_tried < CLOSE_CALLS_MAX; i++)
    {
      g_autofree char *setting = lose_in_flight (self, faults[i]);

      if (setting == NULL || !has_survivor (self, faults[i]))
        continue;

      g_autoptr (QuoScenario) scenario = quo_scenario_with_setting (self->scenario, setting, NULL);
      g_autofree char *harm = find_harm (self, scenario, NULL);

      n_tried++;
      if (harm == NULL)
        continue;
      quo_caveats_add (self->caveats, QUO_CAVEAT_LUCK,
                       /* Translators: a node, and a clause such as “the result is …”. */
                       _ ("a message was in flight when %s crashed; with in-flight=lost, %s"),
                       quo_trace_label (self->trace, faults[i]->node, buffer), harm)
        ->settings
        = g_strconcat (" --set ", setting, NULL);
      self->brief = g_strdup (_ ("The pass depends on a message that outlived a crash"));
      return TRUE;
    }
  return FALSE;
}

/* Returns the scenario in which the message of @call is late by @delay. */
static QuoScenario *
delay_message (LuckSearch *self, const QuoCloseCall *call, QuoTime delay)
{
  g_autofree char *setting = lose_in_flight (self, call->fault);
  g_autoptr (QuoScenario) base = setting != NULL
                                   ? quo_scenario_with_setting (self->scenario, setting, NULL)
                                   : quo_scenario_ref (self->scenario);

  g_assert (base != NULL);

  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (base));
  const QuoJson *script = quo_json_get (root, "script");
  QuoJson *action = quo_json_new_object (), *longer = quo_json_new_array ();

  quo_json_add (action, "at", quo_json_new_time (call->flight.sent));
  quo_json_add_text (action, "do", "delay");
  quo_json_add (action, "message",
                quo_selector_new (self->run, call->flight.send, call->flight.sent));
  quo_json_add (action, "by", quo_json_new_time (delay));
  for (guint i = 0; i < quo_json_length (script); i++)
    quo_json_append (longer, quo_json_ref (quo_json_nth (script, i)));
  quo_json_append (longer, action);
  quo_json_replace (&root, "script", longer);
  return quo_scenario_with_json (base, root, NULL);
}

static gboolean
try_margins (LuckSearch *self)
{
  g_autoptr (GArray) calls = quo_run_close_calls (self->run, CLOSE_CALLS_MAX);
  char buffer[32];

  quo_each (const QuoCloseCall, call, calls)
    {
      g_autoptr (QuoScenario) scenario = delay_message (self, call, call->margin + QUO_MICROSECOND);
      g_autofree char *harm = find_harm (self, scenario, NULL);

      if (harm == NULL)
        continue;

      g_autofree char *margin = quo_time_format_short (call->margin, 3);

      quo_caveats_add (
        self->caveats, QUO_CAVEAT_LUCK,
        call->fault != NULL
          /* Translators: a node, a duration, and a clause such as “the result is …”. */
          ? _ ("an update reached %s only %s before the fault; if it is too late, %s")
          : _ ("a write reached %s only %s before the read; if it is too late, %s"),
        quo_trace_label (self->trace, call->flight.to, buffer), margin, harm);
      /* Translators: a duration. */
      self->brief = g_strdup_printf (_ ("The pass depends on a margin of %s"), margin);
      return TRUE;
    }
  return FALSE;
}

static gboolean
is_same_run (QuoRun *one, QuoRun *other)
{
  guint32 n = quo_run_n_events (one);

  if (quo_run_n_events (other) != n)
    return FALSE;
  for (guint32 i = 0; i < n; i++)
    if (quo_trace_time (quo_run_trace (one), i) != quo_trace_time (quo_run_trace (other), i)
        || quo_trace_node (quo_run_trace (one), i) != quo_trace_node (quo_run_trace (other), i))
      return FALSE;
  return TRUE;
}

/* A run that the first few seeds do not change has little or no chance in it. Chance decides how long
 * any election takes, so a wait does not count. */
static gboolean
try_seeds (LuckSearch *self)
{
  guint n_seeds = CLAMP (SEED_EVENTS / (quo_run_n_events (self->run) + 1), SEEDS_MIN, SEEDS_MAX);
  guint n_tried = 0, n_harmful = 0;
  guint64 seed = 0;
  gboolean has_chance = FALSE;
  g_autofree char *first_harm = NULL;

  self->needs_wrong_data = TRUE;
  while (n_tried < n_seeds && (has_chance || n_tried < SEEDS_MIN))
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_with_other_seed (self->scenario, n_tried);
      g_autoptr (QuoRun) rerun = NULL;
      g_autofree char *harm = find_harm (self, scenario, &rerun);

      if (rerun == NULL)
        break;
      n_tried++;
      has_chance |= !is_same_run (self->run, rerun);
      if (harm == NULL || n_harmful++ > 0)
        continue;
      first_harm = g_steal_pointer (&harm);
      seed = quo_scenario_seed (scenario);
    }
  if (n_harmful == 0)
    return FALSE;

  g_autofree char *number = g_strdup_printf ("%" G_GUINT64_FORMAT, seed);

  quo_caveats_add (
    self->caveats, QUO_CAVEAT_LUCK,
    /* Translators: two counts, a seed, and a clause such as “the result is …”. */
    _ ("the pass depends on chance: %u of %u random reruns went wrong; with seed %s, %s"),
    n_harmful, n_tried, number, first_harm)
    ->settings
    = g_strconcat (" --seed ", number, NULL);
  self->brief
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                    "The pass depends on chance: %u of %u random rerun went wrong",
                                    "The pass depends on chance: %u of %u random reruns went wrong",
                                    n_tried),
                       n_harmful, n_tried);
  return TRUE;
}

/* An edit skips the facts about one run. Returns whether that alone turns an accepted outcome into
 * harm, which every rerun would then seem to add. */
static gboolean
depends_on_facts (LuckSearch *self)
{
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (self->scenario));
  const QuoJson *expect = quo_json_get (root, "expect");
  g_autoptr (QuoJson) general = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (expect); i++)
    if (quo_scenario_expectation_scope (self->scenario, i) != QUO_EXPECT_SCOPE_SEED)
      quo_json_append (general, quo_json_ref (quo_json_nth (expect, i)));
  if (quo_json_length (general) == quo_json_length (expect))
    return FALSE;
  quo_json_replace (&root, "expect", g_steal_pointer (&general));

  g_autoptr (QuoScenario) control = quo_scenario_with_json (self->scenario, root, NULL);
  g_autofree char *harm = find_harm (self, control, NULL);

  return control == NULL || harm != NULL;
}

/* Adds at most one caveat. An exercise gets none, because it could reveal the solution. */
void
quo_caveats_add_luck (GArray *caveats, QuoRun *run, const volatile gint *is_cancelled)
{
  g_autoptr (QuoReruns) reruns = quo_reruns_new (run, QUO_EFFORT_DEFAULT, is_cancelled);
  LuckSearch self = { caveats, run, quo_run_trace (run), quo_run_scenario (run), reruns };

  if (reruns == NULL || quo_run_answer (run)->result != QUO_ANSWER_PASSED
      || quo_scenario_task (self.scenario) != NULL || depends_on_facts (&self))
    return;
  if (!try_messages_in_flight (&self) && !try_margins (&self) && !try_seeds (&self))
    return;
  /* Luck is the first kind, and has only this caveat. */
  g_array_index (caveats, QuoCaveat, 0).brief = self.brief;
}
