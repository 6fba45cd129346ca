/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Faults on real programs, and what a file keeps of them. */

#include "common/expected.h"
#include "fixture.h"

#include "common/scenario-fixture.h"
#include "explore/search.h"
#include "record/record.h"
#include "trace/text/describe.h"

static QuoScenario *
load_node (const char *workload,
           const char *mistake)
{
  g_autofree char *path = node_path ("node");

  return load_short (workload, (const char *[]) { path, mistake, NULL });
}

/* Lists the events before @end with their times in @unit; of one kind, or -1 for all. */
static char *
list_events (QuoRun  *run,
             int      kind,
             QuoTime  end,
             QuoTime  unit)
{
  QuoTrace *trace = quo_run_trace (run);
  GString *text = g_string_new (NULL);
  QuoEvent event;

  for (guint32 i = 0; i < quo_trace_length (trace) && quo_trace_time (trace, i) < end; i++)
    {
      quo_trace_read (trace, i, &event);
      if (kind >= 0 && (int) event.kind != kind)
        continue;
      g_string_append_printf (text, "%" G_GINT64_FORMAT " ", event.time / unit);
      quo_describe_event (trace, &event, text);
      if (event.kind == QUO_EVENT_SEND)
        g_string_append (text, quo_names_get (quo_trace_names (trace),
                                              (guint32) event.values[event.n_values - 1]));
      g_string_append_c (text, ';');
    }

  return g_string_free (text, FALSE);
}

/* The program counts its starts in a file, and tells the time of day every 10 s. */
static void
test_life (void)
{
  static const char * const command[] = {
    "/bin/sh", "-c", "printf x >>starts; echo $(cat starts) >&2; "
                     "while sleep 10; do date +%T >&2; done", NULL
  };
  g_autoptr (QuoScenario) scenario = load_workload ("echo", command);
  g_autoptr (QuoRun) run = NULL;
  g_autofree char *notes = NULL;

  set (&scenario, "/until", "'65s'");
  set (&scenario, "/script",
       "[{'at': '15s', 'do': 'skew', 'node': 'n0', 'by': '3600s'},"
       " {'at': '25s', 'do': 'pause', 'node': 'n0', 'lasts': '8s'},"
       " {'at': '40s', 'do': 'crash', 'node': 'n0', 'lasts': '10s'},"
       " {'at': '55s', 'do': 'lose-disk', 'node': 'n0'},"
       " {'at': '58s', 'do': 'restart', 'node': 'n0'}]");
  run = scenario_run (scenario);
  notes = list_events (run, QUO_EVENT_NOTE, QUO_TIME_NEVER, QUO_SECOND);
  g_assert_cmpstr (notes, ==, "0 x;10 00:00:10;20 01:00:20;33 01:00:33;50 xx;58 x;");
}

static void
test_shown (void)
{
  g_autoptr (QuoScenario) scenario = load_node ("echo", "show");
  g_autoptr (QuoRun) run = NULL;
  g_autofree char *sends = NULL;

  set (&scenario, "/expect",
       "[{'node': 'n0', 'field': 'role', 'is': 'leader'},"
       " {'node': 'n0', 'field': 'term', 'is': 3},"
       " {'node': 'n0', 'field': 'state', 'key': 'votes', 'is': '[1]'}]");
  run = scenario_run (scenario);
  g_assert_true (run_is_as_expected (run));
  sends = list_events (run, QUO_EVENT_SEND, QUO_TIME_NEVER, QUO_SECOND);
  assert_has (sends, "echo (echo = Please echo ");
}

static void
test_past (void)
{
  static const char * const actions[] = { "'drop'", "'duplicate'", "'delay', 'by': '90ms'" };
  g_autoptr (QuoScenario) scenario = load_node ("broadcast", "right");
  g_autoptr (QuoRun) plain = NULL;

  set (&scenario, "/script", "[]");
  plain = scenario_run (scenario);
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      g_autofree char *script = g_strdup_printf (
        "[{'at': '400ms', 'do': %s, 'message': {'kind': 'Message'}}]", actions[i]);
      g_autoptr (QuoRun) run = NULL;

      set (&scenario, "/script", script);
      run = scenario_run (scenario);

      g_autofree char *past = list_events (plain, -1, 400 * QUO_MILLISECOND, 1);
      g_autofree char *new_past = list_events (run, -1, 400 * QUO_MILLISECOND, 1);
      g_autofree char *all = list_events (plain, QUO_EVENT_DELIVER, QUO_SECOND, 1);
      g_autofree char *new_all = list_events (run, QUO_EVENT_DELIVER, QUO_SECOND, 1);

      g_assert_cmpstr (past, ==, new_past);
      g_assert_cmpstr (all, !=, new_all);
    }
}

/* What a colleague gets: the text, and no command. */
static QuoScenario *
send_away (QuoScenario *scenario,
           QuoRun      *run)
{
  g_autoptr (QuoScenario) recorded = quo_record_add (scenario, run);
  g_autofree char *text = quo_scenario_to_json (recorded);
  QuoScenario *opened = quo_scenario_new_from_data ("sent", text, strlen (text), NULL);

  g_assert_null (strstr (text, g_getenv ("G_TEST_BUILDDIR")));
  g_assert_null (quo_scenario_command (opened));

  return opened;
}

static void
test_saved (void)
{
  g_autoptr (QuoScenario) scenario = load_node ("broadcast", "right");

  set (&scenario, "/chaos",
       "[{'do': 'crash', 'rate': '8/s', 'lasts': '50ms'},"
       " {'do': 'pause', 'rate': '8/s', 'lasts': '50ms'}]");

  g_autoptr (QuoRun) live = scenario_run (scenario);
  g_autoptr (QuoScenario) opened = send_away (scenario, live);
  g_autoptr (QuoRun) replayed = scenario_run (opened);

  assert_same_run (live, replayed);

  /* An edit needs the program. Saving it does not lose the recording. */
  set (&opened, "/ending/wait", "'400ms'");

  g_autoptr (QuoRun) edited = scenario_run (opened);
  g_autoptr (QuoScenario) passed_on = send_away (opened, edited);

  g_assert_cmpint (quo_run_status (edited), ==, QUO_SIM_PROGRAM);
  g_assert_cmpint (quo_run_end (edited) / (100 * QUO_MILLISECOND), ==, 10);
  g_assert_cmpuint (quo_run_n_outcomes (edited), ==, 0);
  set (&passed_on, "/ending/wait", "'500ms'");

  g_autoptr (QuoRun) undone = scenario_run (passed_on);

  assert_same_run (live, undone);
}

static void
test_search (void)
{
  g_autoptr (QuoScenario) scenario = load_node ("broadcast", "once");
  g_auto (QuoSearchResult) found = { 0 };

  set (&scenario, "/script", "[]");
  quo_search (&(QuoSearchPlan) { .scenario = scenario, .seed = 1, .n_runs = 200,
                                 .n_threads = 2 }, NULL, NULL, NULL, &found, NULL);
  g_assert_nonnull (found.scenario);
  g_assert_cmpuint (quo_scenario_n_faults (found.scenario), ==, 1);

  g_autoptr (QuoScenario) opened = send_away (found.scenario, NULL);
  g_autoptr (QuoRun) run = scenario_run (opened);

  g_assert_true (run_is_as_expected (run));
  assert_has (quo_run_outcome (run, 0)->finding, "acknowledged values");
}

static void
test_wall_clock (void)
{
  g_autoptr (QuoScenario) scenario = load_node ("echo", "right");

  g_setenv ("QUORATE_WALL_CLOCK", "1", TRUE);

  g_autoptr (QuoRun) live = scenario_run (scenario);
  g_autofree char *warning = quo_run_program_warning (live);
  g_autoptr (QuoScenario) opened = send_away (scenario, live);
  g_autoptr (QuoRun) replayed = scenario_run (opened);

  g_unsetenv ("QUORATE_WALL_CLOCK");
  assert_has (warning, "is not reproducible");
  g_assert_cmpuint (quo_sim_figure (quo_run_sim (live), QUO_FIGURE_OPS_OK), >, 0);
  assert_same_run (live, replayed);
}

static void
test_no_command (void)
{
  g_autoptr (QuoScenario) scenario = load_workload ("echo", NULL);
  g_autoptr (QuoRun) run = NULL;
  g_autoptr (GError) error = NULL;
  const char *text = "{\"quorate\": 1, \"protocol\": \"program\", \"nodes\": [{\"id\": "
                     "\"n0\"}], \"command\": \"/bin/sh\"}";

  g_assert_null (quo_scenario_new_from_data ("bad", text, strlen (text), &error));
  assert_has (error->message, "/command: a scenario file cannot specify a program");

  set (&scenario, "/saved-with", "{'version': '0.1.0', 'program': '/bin/cat'}");
  run = scenario_run (scenario);
  g_assert_cmpint (quo_run_status (run), ==, QUO_SIM_PROGRAM);
  g_assert_cmpint (quo_run_end (run), ==, 0);
}

static void
with_virtual_time (gconstpointer test)
{
  if (!skip_without_virtual_time ())
    ((GTestFunc) test) ();
}

/* That no operation succeeded is a violation only in a complete run. */
static void
test_cut_short (void)
{
  g_autofree char *path = node_path ("negligent");
  const char *command[] = { path, "echo", "silent", NULL };
  g_autoptr (QuoScenario) scenario = load_short ("echo", command);
  g_autoptr (QuoRun) complete = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
  g_autoptr (QuoRun) cut = NULL;

  set (&scenario, "/limits", "{'time': '1s'}");
  cut = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);

  g_assert_cmpuint (quo_sim_n_violations (quo_run_sim (complete)), ==, 1);
  g_assert_true (quo_run_is_cut_short (cut));
  g_assert_cmpuint (quo_sim_figure (quo_run_sim (cut), QUO_FIGURE_OPS_UNKNOWN), >, 0);
  g_assert_cmpuint (quo_sim_n_violations (quo_run_sim (cut)), ==, 0);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/program/wall-clock-works-and-warns", test_wall_clock);
  g_test_add_func ("/core/program/file-can-run-nothing", test_no_command);
  g_test_add_data_func ("/core/program/feels-skew-pause-crash-and-lost-disk", test_life,
                        with_virtual_time);
  g_test_add_data_func ("/core/program/shows-state-and-bodies", test_shown,
                        with_virtual_time);
  g_test_add_data_func ("/core/program/fault-leaves-the-past-alone", test_past,
                        with_virtual_time);
  g_test_add_data_func ("/core/program/saved-run-needs-no-program", test_saved,
                        with_virtual_time);
  g_test_add_data_func ("/core/program/search-gives-a-file-to-send", test_search,
                        with_virtual_time);
  g_test_add_data_func ("/core/program/cut-short-run-skips-final-checks", test_cut_short,
                        with_virtual_time);

  return g_test_run ();
}
