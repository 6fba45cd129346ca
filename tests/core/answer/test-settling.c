/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The automatic duration of a sketch. */

#include "answer/answer.h"
#include "answer/experiment/investigate.h"
#include "answer/experiment/recovery-test.h"
#include "answer/experiment/recovery-trial.h"
#include "answer/experiment/settling.h"
#include "answer/observe/open-work.h"
#include "answer/observe/settled.h"
#include "base/each.h"
#include "common/generated.h"
#include "common/scenario-fixture.h"
#include "contract/work-meaning.h"
#include "scenario/automatic-until.h"
#include "scenario/settings.h"
#include "sim/results/misses.h"
#include "trace/scan.h"

#define MS QUO_MILLISECOND

static QuoScenario *
open_starter (const char *name)
{
  g_autofree char *file = g_strconcat ("starters/", name, QUO_SCENARIO_SUFFIX, NULL);
  g_autofree char *path = data_path (file);
  QuoScenario *scenario = quo_scenario_new_from_starter (path, NULL);

  g_assert_nonnull (scenario);
  return scenario;
}

/* Returns the starter @name with @action in its script. */
static QuoScenario *
sketch_with (const char *name, const char *action)
{
  g_autoptr (QuoScenario) starter = open_starter (name);
  g_autoptr (GError) error = NULL;
  g_autofree char *json = g_strdelimit (g_strdup (action), "'", '"');
  QuoScenario *edited = quo_scenario_with_item (starter, "/script", G_MAXUINT, json, &error);

  g_assert_no_error (error);
  return edited;
}

static QuoRun *
run_settled (QuoScenario *scenario)
{
  g_autoptr (QuoScenario) settled = quo_scenario_with_settled_until (scenario);

  g_assert_true (quo_scenario_has_automatic_until (settled));
  return scenario_run (settled);
}

static guint
count_events (QuoRun *run, QuoEventKind kind)
{
  guint n = 0;

  quo_each_event (event, quo_run_trace (run), kind, 0, QUO_NO_EVENT)
    n++;
  return n;
}

/* The recovery test continues the run by its own rules, and must find nothing left to happen. */
static void
check_settled (QuoScenario *scenario, QuoTime until)
{
  g_autoptr (QuoScenario) settled = quo_scenario_with_computed_until (scenario, until);
  g_autoptr (QuoRun) run = scenario_run (settled);
  guint64 n_events = 0;
  g_autoptr (QuoRecovery) recovery = quo_run_test_unaided_recovery (run, &n_events, NULL);
  g_autoptr (GArray) misses = quo_sim_misses (quo_run_sim (run));

  g_assert_cmpuint (quo_sim_figure (quo_run_sim (run), QUO_FIGURE_OPS_OPEN), ==, 0);
  quo_each (const QuoMiss, miss, misses)
    g_assert_true (miss->source != QUO_MISS_SCRIPT || miss->reason != QUO_MISS_NOT_REACHED);
  quo_each (const QuoWork, work, recovery->work)
    g_assert_true (work->is_harmless || work->since > until);
  /* Only random loss can open new work in a quiet system. */
  if (recovery->work->len == 0 && recovery->settled != QUO_TIME_NEVER)
    g_assert_cmpint (quo_recovery_settling_time (recovery), <=, until);
}

static void
starters_settle (void)
{
  g_autofree char *folder = data_path ("starters");
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *base = NULL;

  while ((base = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *name = g_strndup (base, strcspn (base, "."));
      g_autoptr (QuoScenario) starter = open_starter (name);
      QuoSettling settling = quo_scenario_find_settling (starter);

      g_test_message ("%s: state %d, %" G_GINT64_FORMAT " ms instead of %" G_GINT64_FORMAT, name,
                      settling.state, settling.until / MS, quo_scenario_until (starter) / MS);
      if (settling.state != QUO_RECOVERY_SETTLED
          || settling.until > 2 * quo_scenario_until (starter))
        g_test_fail_printf ("%s does not settle near the end that its author chose", name);
      else
        check_settled (starter, settling.until);
    }
}

/* The update now needs more hops than fit into the starter's 710 ms. */
static void
a_slow_spread_reaches_every_node (void)
{
  g_autoptr (QuoScenario) starter = open_starter ("gossip");
  g_autoptr (QuoScenario) slow
    = quo_scenario_with_setting (starter, "options.interval=400ms", NULL);
  g_autoptr (QuoRun) cut = scenario_run (slow), whole = run_settled (slow);

  g_assert_null (strstr (quo_run_answer (cut)->sentence, "all 5 nodes"));
  g_assert_nonnull (strstr (quo_run_answer (whole)->sentence, "all 5 nodes"));
}

/* The cluster works without B, so only B's own reaction is still to come. */
static void
an_isolated_follower_times_out (void)
{
  g_autoptr (QuoScenario) isolated
    = sketch_with ("raft", "{'at': '300ms', 'do': 'isolate', 'node': 'B'}");
  g_autoptr (QuoRun) run = run_settled (isolated);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));

  quo_replay_seek_time (replay, quo_run_end (run));

  gint64 role
    = quo_replay_scalar (replay, 1, (guint) quo_declaration_find_use (declaration, QUO_USE_ROLE));

  g_assert_cmpstr (declaration->roles[role].id, ==, "candidate");
  g_assert_cmpint (quo_run_end (run), <, QUO_SECOND);
}

static void
a_late_message_arrives (void)
{
  g_autoptr (QuoScenario) sent
    = sketch_with ("vector-clocks", "{'at': '195ms', 'do': 'send', 'node': 'A', 'to': 'B'}");
  g_autoptr (QuoScenario) delayed = quo_scenario_with_item (
    sent, "/script", G_MAXUINT,
    "{\"at\": \"195ms\", \"do\": \"delay\", \"message\": {\"from\": \"A\"}, \"by\": \"60s\"}",
    NULL);
  g_autoptr (QuoRun) soon = run_settled (sent), late = run_settled (delayed);

  g_assert_cmpuint (count_events (soon, QUO_EVENT_DELIVER), ==,
                    count_events (soon, QUO_EVENT_SEND));
  g_assert_cmpuint (count_events (late, QUO_EVENT_DELIVER), ==,
                    count_events (late, QUO_EVENT_SEND));
  g_assert_cmpint (quo_run_end (soon), <, 250 * MS);
  g_assert_cmpint (quo_run_end (late), <, 70 * QUO_SECOND);
}

/* The coordinator crashes after the participants have voted, so they ask for ever. */
static void
a_stuck_run_ends_at_the_first_repetition (void)
{
  g_autoptr (QuoScenario) blocked
    = sketch_with ("two-phase-commit", "{'at': '60ms', 'do': 'crash', 'node': 'C'}");
  g_autoptr (QuoRun) run = run_settled (blocked);
  guint n_timeouts[8] = { 0 }, most = 0;

  g_assert_cmpint (quo_scenario_find_settling (blocked).state, ==, QUO_RECOVERY_STUCK);
  quo_each_event (timeout, quo_run_trace (run), QUO_EVENT_TIMEOUT, 0, QUO_NO_EVENT)
    {
      n_timeouts[timeout.node]++;
      most = MAX (most, n_timeouts[timeout.node]);
    }
  g_assert_cmpuint (most, ==, 2);
}

static void
assert_settles_within_the_run (QuoScenario *scenario)
{
  g_autoptr (QuoRun) run = run_settled (scenario);
  const QuoAnswer *answer = quo_run_investigate (run, QUO_DEPTH_RECOVERY, QUO_EFFORT_DEFAULT, NULL);
  const char *text = answer->facts[QUO_ASPECT_RECOVERY].text;

  if (!g_str_has_prefix (text, "Settled at"))
    g_test_fail_printf ("%s", text);
}

/* A deletes the lost write from its log only after the next heartbeat of the new primary. */
static void
an_old_primary_repairs_its_log (void)
{
  g_autofree char *text = g_strdelimit (
    g_strdup (
      "{'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B', 'C'],"
      " 'seed': 1, 'until': '790ms', 'automatic-until': true,"
      " 'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'timeout',"
      "   'heartbeat-interval': '200ms', 'fail-over-loss': 'accepted'},"
      " 'network': {'latency': '20ms', 'client-latency': '5ms'},"
      " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B'}],"
      " 'script': [{'at': '70ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},"
      "   {'at': '86.5ms', 'do': 'crash', 'node': 'A', 'in-flight': 'lost'},"
      "   {'at': '130ms', 'do': 'read', 'client': 'bob', 'key': 'x'},"
      "   {'at': '710ms', 'do': 'restart', 'node': 'A'}]}"),
    "'", '"');
  g_autoptr (QuoScenario) scenario = scenario_parse (text);

  g_assert_cmpint (quo_scenario_find_settling (scenario).last, >, 824 * MS);
  assert_settles_within_the_run (scenario);
}

static void
a_slow_timer_is_not_stuck (void)
{
  g_autoptr (QuoScenario) starter = open_starter ("gossip");
  g_autoptr (QuoScenario) slow = quo_scenario_with_setting (starter, "options.interval=25s", NULL);

  assert_settles_within_the_run (slow);
}

static void
endless_load_keeps_its_duration (void)
{
  g_autoptr (QuoScenario) starter = open_starter ("raft");
  g_autoptr (QuoScenario) busy = quo_scenario_with_clients (starter);
  g_autoptr (QuoScenario) kept = quo_scenario_with_settled_until (busy);

  g_assert_cmpint (quo_scenario_find_settling (busy).state, ==, QUO_RECOVERY_UNKNOWN);
  g_assert_cmpint (quo_scenario_until (kept), ==, 900 * MS);
}

static void
a_caption_stays_within_the_run (void)
{
  g_autoptr (QuoScenario) starter = open_starter ("raft");
  g_autoptr (QuoScenario) captioned
    = quo_scenario_with_setting (starter, "story=[{\"at\": \"850ms\", \"text\": \"Quiet\"}]", NULL);

  g_assert_cmpint (quo_scenario_find_settling (starter).until, <, 850 * MS);
  g_assert_cmpint (quo_scenario_find_settling (captioned).until, >, 850 * MS);
}

static void
setting_a_duration_removes_the_key (void)
{
  g_autoptr (QuoScenario) starter = open_starter ("raft");
  g_autoptr (QuoScenario) set = quo_scenario_with_setting (starter, "until=3s", NULL);
  g_autoptr (QuoScenario) endless = quo_scenario_without_value (starter, "/until", NULL);
  g_autoptr (QuoScenario) kept = quo_scenario_with_settled_until (set);

  g_assert_null (quo_scenario_value_json (set, QUO_AUTOMATIC_UNTIL));
  g_assert_null (quo_scenario_value_json (endless, QUO_AUTOMATIC_UNTIL));
  g_assert_cmpint (quo_scenario_until (kept), ==, 3 * QUO_SECOND);
}

static gboolean
may_have_endless_load (QuoScenario *scenario, const char *text)
{
  const QuoWorkSemantics *work
    = quo_semantics_of (&quo_scenario_protocol (scenario)->declaration)->work;

  return strstr (text, "\"workload\"") != NULL || strstr (text, "\"chaos\"") != NULL
         || (work != NULL && work->load_timers != 0);
}

/* Whether new work still opens in every second of the last half of a run of 20 s, as when a failure
 * detector keeps changing its opinion. */
static gboolean
keeps_opening_work (QuoScenario *scenario)
{
  g_autoptr (QuoScenario) longer = quo_scenario_with_computed_until (scenario, 20 * QUO_SECOND);
  g_autoptr (QuoRun) run = scenario_run (longer);
  g_autoptr (GArray) all = quo_run_work (run, NULL);
  guint seconds = 0;

  quo_each (const QuoWork, work, all)
    seconds |= 1U << work->since / QUO_SECOND;
  return (seconds >> 10 & 0x3FF) == 0x3FF;
}

static void
generated_scenario_settles (guint seed, const char *text)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoScenario) brief = quo_scenario_with_computed_until (scenario, MS);
  QuoSettling settling = quo_scenario_find_settling (scenario);

  g_test_message ("state %d, %" G_GINT64_FORMAT " ms", settling.state, settling.until / MS);
  if (settling.state == QUO_RECOVERY_UNKNOWN)
    {
      g_assert_true (may_have_endless_load (scenario, text) || keeps_opening_work (scenario));
      return;
    }
  g_assert_cmpint (quo_scenario_find_settling (brief).until, ==, settling.until);
  if (settling.state == QUO_RECOVERY_SETTLED)
    {
      check_settled (scenario, settling.until);
      return;
    }

  g_autoptr (QuoScenario) stuck = quo_scenario_with_computed_until (scenario, settling.until);
  g_autoptr (QuoRun) run = scenario_run (stuck);
  guint64 n_events = 0;
  g_autoptr (QuoRecovery) recovery = quo_run_test_unaided_recovery (run, &n_events, NULL);
  gboolean is_unfinished = recovery->service.n_pending > 0;

  /* A replica that stays behind is open work, even if the recovery test finds it harmless. */
  quo_each (const QuoWork, work, recovery->work)
    is_unfinished |= work->closed == QUO_TIME_NEVER;
  g_assert_true (recovery->state != QUO_RECOVERY_SETTLED || is_unfinished);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/run/settling/starters-settle", starters_settle);
  g_test_add_func ("/core/run/settling/a-slow-spread-reaches-every-node",
                   a_slow_spread_reaches_every_node);
  g_test_add_func ("/core/run/settling/an-isolated-follower-times-out",
                   an_isolated_follower_times_out);
  g_test_add_func ("/core/run/settling/a-late-message-arrives", a_late_message_arrives);
  g_test_add_func ("/core/run/settling/a-stuck-run-ends-at-the-first-repetition",
                   a_stuck_run_ends_at_the_first_repetition);
  g_test_add_func ("/core/run/settling/an-old-primary-repairs-its-log",
                   an_old_primary_repairs_its_log);
  g_test_add_func ("/core/run/settling/a-slow-timer-is-not-stuck", a_slow_timer_is_not_stuck);
  g_test_add_func ("/core/run/settling/endless-load-keeps-its-duration",
                   endless_load_keeps_its_duration);
  g_test_add_func ("/core/run/settling/a-caption-stays-within-the-run",
                   a_caption_stays_within_the_run);
  g_test_add_func ("/core/run/settling/setting-a-duration-removes-the-key",
                   setting_a_duration_removes_the_key);
  generated_add_saved ("/core/run/settling/replica-stays-behind", "24000021",
                       generated_scenario_settles);
  generated_add_saved ("/core/run/settling/detector-never-agrees", "931032",
                       generated_scenario_settles);
  generated_add_cases ("/core/run/settling/generated", 20, 120, generated_scenario_settles);
  return g_test_run ();
}
