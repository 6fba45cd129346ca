/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/expected.h"
#include "fixture.h"
#include "new.h"

#include "../../core/extern/nodes.h"
#include "diagram/diagram.h"
#include "scenario/program.h"
#include "window/results/verdict-bar.h"
#include "window/run/program-dialog.h"

static QuoRun *
wait_for_run (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  settle ();

  return quo_document_run (fixture->document);
}

static void
choose (Fixture *fixture)
{
  GtkWidget *dialog = GTK_WIDGET (quo_program_dialog_present (GTK_WINDOW (fixture->window),
                                                              fixture->document));
  GtkEditable *entry = GTK_EDITABLE (find_widget (dialog, GTK_TYPE_ENTRY));
  g_autofree char *path = node_path ("node");
  g_autofree char *quoted = g_shell_quote (path);

  gtk_editable_set_text (entry, "/nowhere/node");
  press_button (dialog, "_Run");
  g_assert_true (shows (dialog, "Program “/nowhere/node” was not found"));
  gtk_editable_set_text (entry, quoted);
  press_button (dialog, "_Run");
}

static void
program_runs_only_when_chosen (Fixture       *fixture,
                               gconstpointer  data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, "own.quorate.json",
                                                      NULL);
  g_autoptr (JsonNode) crash = json_from_string (
    "{ \"at\": \"2s\", \"do\": \"crash\", \"node\": \"n0\" }", NULL);
  g_autofree char *live = NULL;
  g_autofree char *replayed = NULL;

  if (skip_without_virtual_time ())
    return;
  choose_new (fixture, "Other Protocols/Your Own Program/Your program: echo");
  g_assert_cmpint (quo_run_status (wait_for_run (fixture)), ==, QUO_SIM_PROGRAM);
  g_assert_true (shows (fixture->window, "Choose the program to continue"));
  quo_document_set_time (fixture->document, quo_document_story_time (fixture->document, 2));
  g_assert_cmpint (quo_document_story_step (fixture->document), ==, 2);
  settle ();

  choose (fixture);
  g_assert_true (run_is_as_expected (wait_for_run (fixture)));
  g_assert_true (quo_document_act (fixture->document, json_node_get_object (crash), NULL));
  g_assert_false (quo_run_is_cut_short (wait_for_run (fixture)));
  g_assert_false (run_is_as_expected (wait_for_run (fixture)));
  do_action (fixture, "win.undo");
  live = quo_trace_digest (quo_run_trace (wait_for_run (fixture)));

  g_assert_true (quo_document_save (fixture->document, file, NULL));
  g_assert_true (quo_document_open (fixture->document, file, NULL));
  replayed = quo_trace_digest (quo_run_trace (wait_for_run (fixture)));
  g_assert_cmpstr (live, ==, replayed);
  g_assert_null (quo_scenario_command (quo_document_scenario (fixture->document)));
  g_assert_true (shows (fixture->window, "This is a recording of “node”"));

  g_assert_true (quo_document_act (fixture->document, json_node_get_object (crash), NULL));
  wait_for_run (fixture);
  g_assert_true (shows (fixture->window, "matches this run only until 2"));
}

static void
inspector_shows_the_body_as_a_tree (Fixture       *fixture,
                                    gconstpointer  data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (
    g_getenv ("QUORATE_DATA_DIR"), "scenarios", "program-lost-broadcast.quorate.json", NULL);
  guint32 event = 0;
  QuoTrace *trace;

  g_assert_true (quo_document_open (fixture->document, file, NULL));
  trace = quo_run_trace (wait_for_run (fixture));
  g_action_group_activate_action (G_ACTION_GROUP (fixture->window), "layout",
                                  g_variant_new_string ("investigate"));
  while (quo_trace_kind (trace, event) != QUO_EVENT_LOSE)
    event++;
  dock_details (fixture);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_EVENT, event));
  wait_until (unfold_heading (fixture->window, "Messages and causes"));
  wait_until (shows (fixture->window, "Why?"));
  g_assert_true (shows (fixture->window, "type: \"gossip\""));
  g_assert_true (shows (fixture->window, "[0]: 2"));
}

static void
verdict_leads_with_the_failed_check (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (
    g_getenv ("QUORATE_DATA_DIR"), "scenarios", "program-lost-broadcast.quorate.json", NULL);
  GtkWidget *bar = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_VERDICT_BAR);

  g_assert_true (quo_document_open (fixture->document, file, NULL));
  g_action_group_activate_action (G_ACTION_GROUP (fixture->window), "layout",
                                  g_variant_new_string ("investigate"));
  wait_for_run (fixture);
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_true (shows (bar, "acknowledged values are missing"));
  g_assert_false (shows (bar, "holds"));
}

static void
recording_that_is_too_large_is_reported (Fixture *fixture, gconstpointer data)
{
  /* Each of six nodes writes noise that cannot be compressed, in two steps. */
  const char *command[]
    = { g_getenv ("QUORATE_TEST_PYTHON"), "-c",
        "import base64, random, sys, time\n"
        "for i in range (2):\n"
        "  print (base64.b64encode (random.randbytes (3300000)), file=sys.stderr)\n"
        "  time.sleep (0.01)\n"
        "sys.stdin.read ()\n",
        NULL };
  const char *json = "{ \"quorate\": 1, \"protocol\": \"program\", \"until\": \"50ms\","
                     "  \"nodes\": { \"count\": 6, \"prefix\": \"n\" } }";
  g_autoptr (QuoScenario) plain
    = quo_scenario_new_from_data ("noise", json, strlen (json), NULL);
  g_autoptr (QuoScenario) noisy = quo_scenario_with_command (plain, command);

  if (skip_without_virtual_time ())
    return;
  quo_document_edit (fixture->document, noisy, "Noise", TRUE);
  wait_for_run (fixture);
  do_action (fixture, "win.save");
  g_assert_true (shows (fixture->window, "larger than 48 MiB"));
  g_assert_false (quo_document_is_modified (fixture->document));
}

static void
run_that_may_not_repeat_is_reported (Fixture *fixture, gconstpointer data)
{
  const char *command[] = { g_getenv ("QUORATE_TEST_PYTHON"), "-c",
                            "import signal, sys\n"
                            "signal.setitimer (signal.ITIMER_VIRTUAL, 1000)\n"
                            "sys.stdin.read ()\n",
                            NULL };
  const char *json = "{ \"quorate\": 1, \"protocol\": \"program\", \"until\": \"50ms\","
                     "  \"nodes\": { \"count\": 1, \"prefix\": \"n\" } }";
  g_autoptr (QuoScenario) plain = quo_scenario_new_from_data ("alarm", json, strlen (json), NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_with_command (plain, command);

  if (skip_without_virtual_time ())
    return;
  g_assert_false (shows (fixture->window, "may not be reproducible"));
  quo_document_edit (fixture->document, scenario, "Alarm", TRUE);
  wait_for_run (fixture);
  g_assert_true (shows (fixture->window, "This run may not be reproducible"));
}

int
main (int    argc,
      char **argv)
{
  static const Claim claims[] = {
    { "program-runs-only-when-chosen", program_runs_only_when_chosen },
    { "inspector-shows-the-body-as-a-tree", inspector_shows_the_body_as_a_tree },
    { "verdict-leads-with-the-failed-check", verdict_leads_with_the_failed_check },
    { "run-that-may-not-repeat-is-reported", run_that_may_not_repeat_is_reported },
    { "recording-that-is-too-large-is-reported",
      recording_that_is_too_large_is_reported, FULL_ONLY },
  };

  return run_claims (argc, argv, "/ui/window/program/", claims, G_N_ELEMENTS (claims));
}
