/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/expected.h"
#include "diagram/diagram.h"
#include "run/run.h"
#include "widget/common/tone.h"
#include "widget/seed-map.h"
#include "widget/timeline/time-marks.h"
#include "window/common/alert.h"
#include "window/common/shipped.h"
#include "window/panels/search-panel.h"
#include "window/panels/seeds-panel.h"

#include "fixture.h"

/* A write that comes while the first leader is being elected waits for it: how long
 * depends on the seed. */
#define LATE                                                                  \
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"seed\": 3, \"until\": \"1s\"," \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ]," \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ],"                  \
  "  \"script\": [ { \"at\": \"200ms\", \"do\": \"write\","                   \
  "                  \"client\": \"alice\", \"key\": \"x\","                  \
  "                  \"value\": \"1\" } ],"                                   \
  "  \"expect\": [ { \"measure\": \"write-latency\","                         \
  "                  \"statistic\": \"max\", \"at-most\": \"60ms\" } ] }"

/* Bob reads a follower's copy, which is stale under some seeds. Nothing is expected but
 * a fact about seed 1. */
#define LOCAL_READ                                                                           \
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"seed\": 1, \"until\": \"600ms\","             \
  "  \"options\": { \"reads\": \"local\" },"                                                 \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"                \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" }, { \"id\": \"bob\", \"at\": \"B\" } ]," \
  "  \"script\": [ { \"at\": \"400ms\", \"do\": \"write\", \"client\": \"alice\", \"value\": 1 }," \
  "                { \"at\": \"450ms\", \"do\": \"read\", \"client\": \"bob\" } ],"          \
  "  \"expect\": [ { \"node\": \"B\", \"field\": \"role\", \"is\": \"leader\","              \
  "                  \"scope\": \"seed\" } ] }"

#define NO_OPERATIONS                                                                        \
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1ms\", \"nodes\": { \"count\": 1 }," \
  "  \"expect\": [ { \"model\": \"linearizable\" } ] }"

/* So many are run once more, one by one. */
#define N_AGAIN 100

/* Opens the scenario in @text and tries its seeds. */
static GtkWidget *
try_seeds (Fixture *fixture, const char *text)
{
  g_autoptr (GFile) file = write_file (fixture, "seeds.quorate.json", text);
  GtkWidget *panel = NULL;

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  go_to_page (fixture, "results");
  panel = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_SEEDS_PANEL);
  g_assert_nonnull (panel);
  press_button (panel, "Seeds");
  wait_while (find_button (panel, "Stop") != NULL);
  return panel;
}

static gboolean
is_as_expected (QuoScenario *scenario, guint64 seed)
{
  g_autoptr (QuoScenario) seeded = quo_scenario_with_seed (scenario, seed);
  g_autoptr (QuoRun) run = quo_run_new (seeded, QUO_TIME_NEVER, NULL, NULL, NULL);

  return run_is_as_expected (run);
}

static void
a_failing_seed_opens_where_it_fails (Fixture *fixture, gconstpointer data)
{
  GtkWidget *panel = try_seeds (fixture, LATE);
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  guint64 before = quo_scenario_seed (scenario);
  guint64 expected = before + 1;

  while (is_as_expected (scenario, expected))
    expected++;
  press_button (panel, "Next");
  quo_document_wait (fixture->document);
  settle ();

  g_assert_cmpuint (quo_scenario_seed (quo_document_scenario (fixture->document)), ==,
                    expected);
  g_assert_false (run_is_as_expected (quo_document_run (fixture->document)));
  g_assert_cmpstr (quo_document_undo_name (fixture->document), !=, NULL);
  quo_document_undo (fixture->document);
  g_assert_cmpuint (quo_scenario_seed (quo_document_scenario (fixture->document)), ==,
                    before);
}

static void
marks_say_what_each_seed_gives (Fixture *fixture, gconstpointer data)
{
  GtkWidget *panel = try_seeds (fixture, LATE);
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  QuoSeeds *seeds = quo_seed_map_seeds (
    QUO_SEED_MAP (find_widget (panel, QUO_TYPE_SEED_MAP)));
  guint n_failed = 0;

  g_assert_cmpuint (quo_seeds_n (seeds), ==, 1000);
  g_assert_false (shows (panel, "same events"));
  for (guint i = 0; i < N_AGAIN; i++)
    {
      const QuoSeed *seed = quo_seeds_get (seeds, i);

      g_assert_cmpint (seed->finding == NULL, ==,
                       is_as_expected (scenario, seed->seed));
      n_failed += seed->finding != NULL;
    }
  g_assert_cmpuint (n_failed, >, 0);
  g_assert_cmpuint (n_failed, <, N_AGAIN);
}

static void
another_script_takes_the_marks_away (Fixture *fixture, gconstpointer data)
{
  GtkWidget *panel = try_seeds (fixture, LATE);
  QuoSeedMap *map = QUO_SEED_MAP (find_widget (panel, QUO_TYPE_SEED_MAP));
  g_autoptr (QuoScenario) seeded = NULL;
  g_autoptr (QuoScenario) bare = NULL;

  seeded = quo_scenario_with_seed (quo_document_scenario (fixture->document), 77);
  quo_document_edit (fixture->document, seeded, "seed", TRUE);
  g_assert_nonnull (quo_seed_map_seeds (map));

  bare = quo_scenario_without_action (quo_document_scenario (fixture->document), 0);
  quo_document_edit (fixture->document, bare, "bare", TRUE);
  g_assert_null (quo_seed_map_seeds (map));
}

static void
another_end_forgets_the_seeds (Fixture *fixture, gconstpointer data)
{
  go_to_page (fixture, "results");

  GtkWidget *panel = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_SEEDS_PANEL);
  g_autoptr (QuoScenario) longer = quo_scenario_with_value (
    quo_document_scenario (fixture->document), "/until", "3s", NULL);
  g_autoptr (QuoScenario) tried
    = quo_scenario_with_value (longer, "/until", "2000000000ns", NULL);

  quo_document_edit (fixture->document, tried, "In nanoseconds", TRUE);
  press_button (panel, "Seeds");
  wait_until (shows (panel, "passed"));
  quo_document_edit (fixture->document, longer, "Longer", TRUE);
  g_assert_false (shows (panel, "passed"));
}

static void
the_displayed_model_is_tested_and_facts_are_not (Fixture *fixture, gconstpointer data)
{
  GtkWidget *panel = try_seeds (fixture, LOCAL_READ);
  QuoSeeds *seeds = quo_seed_map_seeds (QUO_SEED_MAP (find_widget (panel, QUO_TYPE_SEED_MAP)));
  g_autoptr (QuoScenario) explicit = quo_scenario_with_value (
    quo_document_scenario (fixture->document), "/expect", "[{\"model\": \"linearizable\"}]", NULL);

  g_assert_cmpint (quo_document_verdict (fixture->document)->kind, ==, QUO_VERDICT_HOLDS);
  for (guint i = 0; i < N_AGAIN; i++)
    g_assert_cmpint (quo_seeds_get (seeds, i)->result == QUO_TRIAL_PASSED, ==,
                     is_as_expected (explicit, i + 1));
  g_assert_true (shows (panel, "Linearizability violated in"));
  g_assert_true (shows (panel, "Checked for: Linearizability"));
  g_assert_true (shows (panel, "1 seed-specific expectation skipped"));

  press_button (panel, "Next");
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_cmpint (quo_document_verdict (fixture->document)->kind, ==, QUO_VERDICT_VIOLATED);
  g_assert_cmpuint (quo_document_selection (fixture->document), !=, 0);
}

static void
a_failed_seed_keeps_the_tested_model (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) text = g_string_new (LOCAL_READ);

  g_string_replace (text, "\"expect\": [", "\"expect\": [ { \"model\": \"sequential\" },", 1);

  GtkWidget *panel = try_seeds (fixture, text->str);

  g_assert_cmpstr (quo_document_model_to_test (fixture->document), ==, "sequential");
  quo_document_set_model (fixture->document, QUO_MODEL_LINEARIZABLE + 1);
  press_button (panel, "Seeds");
  wait_while (find_button (panel, "Stop") != NULL);
  g_assert_true (shows (panel, "does not guarantee the displayed model (Linearizability)"));
  press_button (panel, "Next");
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_cmpstr (quo_document_model_to_test (fixture->document), ==, "linearizable");
  g_assert_cmpint (quo_document_verdict (fixture->document)->kind, ==, QUO_VERDICT_VIOLATED);
}

static void
an_expected_violation_fails_no_seed (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path
    = g_test_build_filename (G_TEST_DIST, "../data/scenarios/causal-store.quorate.json", NULL);
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));

  GtkWidget *panel = try_seeds (fixture, text);

  /* The violation that one seed expects counts only while its model is displayed. */
  g_assert_true (shows (panel, "does not guarantee the displayed model"));
  quo_document_set_model (fixture->document, (guint) quo_model_find ("causal") + 1);
  press_button (panel, "Seeds");
  wait_while (find_button (panel, "Stop") != NULL);
  g_assert_true (shows (panel, "All 1000 seeds passed"));
}

static void
a_stopped_search_says_so_first (Fixture *fixture, gconstpointer data)
{
  go_to_page (fixture, "results");
  press_button (GTK_WIDGET (fixture->window), "Try All");
  press_button (GTK_WIDGET (fixture->window), "Stop");
  wait_until (shows (fixture->window, "Stopped. "));
}

static void
search_tests_the_displayed_model (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "search.quorate.json", LOCAL_READ);
  g_autoptr (GList) windows = NULL;
  GtkWidget *panel = NULL;

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  go_to_page (fixture, "results");
  panel = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_SEARCH_PANEL);
  press_button (panel, "Find a Counterexa");
  wait_until (shows (panel, "Checked for: Linearizability"));
  g_assert_true (shows (panel, "Reopen Result"));
  g_assert_true (shows (panel, "1 seed-specific expectation skipped"));

  GtkWidget *reopen = find_button (panel, "Reopen Result");

  quo_document_set_model (fixture->document, QUO_MODEL_SEQUENTIAL + 1);
  g_assert_false (gtk_widget_get_visible (reopen));

  windows = gtk_window_list_toplevels ();
  for (GList *l = windows; l != NULL; l = l->next)
    if (l->data != fixture->window)
      gtk_window_destroy (l->data);
}

static void
undecided_seeds_neither_pass_nor_fail (Fixture *fixture, gconstpointer data)
{
  GtkWidget *panel = try_seeds (fixture, NO_OPERATIONS);

  g_assert_true (shows (panel, "1000 of 1000 runs undecided"));
  g_assert_false (shows (panel, "passed"));
  g_assert_null (find_button (panel, "Next"));
}

static void
open_bundled (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = quo_bundled_file (name);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
}

/* Reads the file without Quorate's parser. Returns NULL if it expects no model. */
static char *
first_expected_model (const char *path)
{
  g_autoptr (JsonParser) parser = json_parser_new ();

  g_assert_true (json_parser_load_from_file (parser, path, NULL));

  JsonObject *root = json_node_get_object (json_parser_get_root (parser));
  JsonArray *expect
    = json_object_has_member (root, "expect") ? json_object_get_array_member (root, "expect") : NULL;

  for (guint i = 0; expect != NULL && i < json_array_get_length (expect); i++)
    if (json_object_has_member (json_array_get_object_element (expect, i), "model"))
      return g_strdup (
        json_object_get_string_member (json_array_get_object_element (expect, i), "model"));
  return NULL;
}

static void
every_scenario_tests_its_first_expected_model (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios", NULL);
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  guint n = 0;

  for (const char *name; (name = g_dir_read_name (dir)) != NULL;)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *model
        = g_str_has_suffix (name, ".quorate.json") ? first_expected_model (path) : NULL;

      if (model == NULL)
        continue;
      n++;
      if (!sample_has (g_str_hash (name), 8))
        continue;

      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
      g_autoptr (QuoDocument) document = quo_document_new ();

      g_test_message ("%s", name);
      quo_document_set_scenario (document, scenario, NULL);
      quo_document_wait_for_verdicts (document);
      g_assert_cmpstr (quo_document_model_to_test (document), ==, model);
      g_assert_cmpstr (quo_model_spec (quo_document_verdict (document)->model)->id, ==, model);
    }
  g_assert_cmpuint (n, >, 20);
}

static void
visiting_a_page_keeps_the_model (Fixture *fixture, gconstpointer data)
{
  static const char *const visits[] = { "results", "simulation", "results" };

  open_bundled (fixture, "primary-backup-lost-write");
  for (guint i = 0; i < G_N_ELEMENTS (visits); i++)
    {
      go_to_page (fixture, visits[i]);
      g_assert_cmpstr (quo_document_model_to_test (fixture->document), ==, "read-your-writes");
    }
}

static void
an_expected_violation_is_not_called_absent (Fixture *fixture, gconstpointer data)
{
  GtkWidget *panel = try_seeds (
    fixture,
    "{ \"quorate\": 1, \"protocol\": \"best-effort\", \"until\": \"300ms\","
    "  \"nodes\": [ \"A\", \"B\" ],"
    "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" }, { \"id\": \"bob\", \"at\": \"B\" } ],"
    "  \"script\": [ { \"at\": \"1ms\", \"do\": \"write\", \"client\": \"alice\", \"value\": 2 },"
    "    { \"at\": \"50ms\", \"do\": \"read\", \"client\": \"bob\" },"
    "    { \"at\": \"100ms\", \"do\": \"isolate\", \"node\": \"B\" },"
    "    { \"at\": \"110ms\", \"do\": \"write\", \"client\": \"alice\", \"value\": 1 },"
    "    { \"at\": \"200ms\", \"do\": \"read\", \"client\": \"bob\" } ],"
    "  \"expect\": [ { \"model\": \"linearizable\", \"verdict\": \"violated\" } ] }");

  g_assert_true (shows (panel, "runs, as expected"));
  g_assert_true (shows (panel, "All 1000 seeds passed"));
  g_assert_false (shows (panel, "no violation"));
}

static void
the_red_area_is_the_share_of_failures (Fixture *fixture, gconstpointer data)
{
  GtkWidget *map = find_widget (try_seeds (fixture, LATE), QUO_TYPE_SEED_MAP);
  const QuoTotals *totals = quo_seeds_totals (quo_seed_map_seeds (QUO_SEED_MAP (map)));
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  double red = 0;

  wait_while (gtk_widget_get_width (map) == 0);
  GTK_WIDGET_GET_CLASS (map)->snapshot (map, snapshot);

  g_autoptr (GskRenderNode) node = gtk_snapshot_free_to_node (snapshot);
  graphene_rect_t strip = { 0 };

  for (guint i = 0; i < gsk_container_node_get_n_children (node); i++)
    {
      GskRenderNode *child = gsk_container_node_get_child (node, i);
      graphene_rect_t box;

      if (gsk_render_node_get_node_type (child) != GSK_COLOR_NODE)
        continue;
      gsk_render_node_get_bounds (child, &box);
      graphene_rect_union (i > 0 ? &strip : &box, &box, &strip);
      if (gsk_color_node_get_color (child)->red > gsk_color_node_get_color (child)->green)
        red += box.size.width * box.size.height;
    }
  g_assert_cmpuint (totals->counts[QUO_TRIAL_FAILED], >, 50);
  g_assert_cmpfloat_with_epsilon (red / (strip.size.width * strip.size.height),
                                  totals->counts[QUO_TRIAL_FAILED] / 1000.0, 0.02);
}

static void
aborts_and_partitions_are_not_red (Fixture *fixture, gconstpointer data)
{
  guint n_aborts = 0;

  open_bundled (fixture, "two-phase-commit-write-skew-prevented");

  g_autoptr (GArray) marks = quo_time_marks_new (fixture->document);

  for (guint i = 0; i < marks->len; i++)
    {
      const QuoTimeMark *mark = &g_array_index (marks, QuoTimeMark, i);

      n_aborts += g_ascii_strcasecmp (mark->label, "abort") == 0;
      g_assert_cmpint (mark->tone, !=, QUO_TONE_BAD);
    }
  g_assert_cmpuint (n_aborts, >, 0);
  g_assert_cmpint (quo_tone_of_action ("partition"), ==, QUO_TONE_WARN);
  g_assert_cmpint (quo_tone_of_action ("cut"), ==, QUO_TONE_WARN);
  g_assert_cmpint (quo_tone_of_action ("crash"), ==, QUO_TONE_BAD);
}

/* Leaders change for the whole minute of this run. */
static void
the_timeline_says_where_its_marks_stop (Fixture *fixture, gconstpointer data)
{
  const char *const names[] = { "raft-election", "raft-partial-partition" };

  for (guint n_expected = 0; n_expected < G_N_ELEMENTS (names); n_expected++)
    {
      open_bundled (fixture, names[n_expected]);

      g_autoptr (GArray) marks = quo_time_marks_new (fixture->document);
      guint n = 0;

      for (guint i = 0; i < marks->len; i++)
        n += g_str_equal (g_array_index (marks, QuoTimeMark, i).label, "later events are not marked");
      g_assert_cmpuint (n, ==, n_expected);
    }
}

/* Picking is how GTK finds the widget whose tooltip it shows. */
static void
a_question_shields_its_parent_from_tooltips (Fixture *fixture, gconstpointer data)
{
  const QuoAlertAnswer answer = { "Close" };
  GtkWidget *window = GTK_WIDGET (fixture->window);

  open_bundled (fixture, "raft-election");

  GtkWidget *question = quo_alert_new (GTK_WINDOW (window), "Question", "Detail", &answer, 1);

  g_assert_nonnull (gtk_widget_pick (window, 200, 200, GTK_PICK_INSENSITIVE));
  gtk_window_present (GTK_WINDOW (question));
  g_assert_null (gtk_widget_pick (window, 200, 200, GTK_PICK_INSENSITIVE));
  gtk_window_destroy (GTK_WINDOW (question));
  g_assert_nonnull (gtk_widget_pick (window, 200, 200, GTK_PICK_INSENSITIVE));
}

static void
identical_seeds_are_called_one_run (Fixture *fixture, gconstpointer data)
{
  GtkWidget *panel = try_seeds (
    fixture, "{ \"quorate\": 1, \"protocol\": \"quorum-store\", \"until\": \"20ms\","
             "  \"nodes\": [\"A\", \"B\", \"C\"], \"network\": { \"latency\": \"1ms\" },"
             "  \"clients\": [ { \"id\": \"bob\", \"at\": \"A\" } ],"
             "  \"script\": [ { \"at\": \"1ms\", \"do\": \"read\", \"client\": \"bob\" } ] }");

  g_assert_true (shows (panel, "All seeds gave the same events"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-stopped-search-says-so-first", a_stopped_search_says_so_first, FULL_ONLY },
    { "a-failing-seed-opens-where-it-fails", a_failing_seed_opens_where_it_fails },
    { "every-scenario-tests-its-first-expected-model",
      every_scenario_tests_its_first_expected_model },
    { "identical-seeds-are-called-one-run", identical_seeds_are_called_one_run },
    { "visiting-a-page-keeps-the-model", visiting_a_page_keeps_the_model },
    { "an-expected-violation-is-not-called-absent", an_expected_violation_is_not_called_absent },
    { "the-red-area-is-the-share-of-failures", the_red_area_is_the_share_of_failures },
    { "the-timeline-says-where-its-marks-stop", the_timeline_says_where_its_marks_stop },
    { "a-question-shields-its-parent-from-tooltips", a_question_shields_its_parent_from_tooltips },
    { "aborts-and-partitions-are-not-red", aborts_and_partitions_are_not_red },
    { "marks-say-what-each-seed-gives", marks_say_what_each_seed_gives },
    { "another-script-takes-the-marks-away", another_script_takes_the_marks_away, FULL_ONLY },
    { "another-end-forgets-the-seeds", another_end_forgets_the_seeds },
    { "the-displayed-model-is-tested-and-facts-are-not",
      the_displayed_model_is_tested_and_facts_are_not, FULL_ONLY },
    { "a-failed-seed-keeps-the-tested-model", a_failed_seed_keeps_the_tested_model, FULL_ONLY },
    { "an-expected-violation-fails-no-seed", an_expected_violation_fails_no_seed },
    { "search-tests-the-displayed-model", search_tests_the_displayed_model, FULL_ONLY },
    { "undecided-seeds-neither-pass-nor-fail", undecided_seeds_neither_pass_nor_fail, FULL_ONLY },
  };

  return run_claims (argc, argv, "/ui/window/seeds/", claims, G_N_ELEMENTS (claims));
}
