/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* From the start page to the figure of a failing seed, with the pointer alone. */

#include "window/results/answer-panel.h"

#include "journey.h"

static GtkWidget *
find_chooser (void)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (GTK_IS_FILE_CHOOSER (l->data) && gtk_widget_get_mapped (l->data))
      return l->data;
  return NULL;
}

static gboolean
names_file (GtkWidget *chooser, GFile *file)
{
  g_autoptr (GFile) chosen = gtk_file_chooser_get_file (GTK_FILE_CHOOSER (chooser));

  return chosen != NULL && g_file_equal (chosen, file);
}

/* Later versions of GTK have larger fonts and paddings. */
static void
assert_has_room (Fixture *fixture, const char *label)
{
  GtkWidget *panel = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_ANSWER_PANEL);
  graphene_rect_t box;

  hands_rest (fixture->window);
  g_assert_true (gtk_widget_compute_bounds (hands_find (panel, label), panel, &box));

  double room = gtk_widget_get_height (panel) - (double) (box.origin.y + box.size.height);

  g_test_message ("%.0f px below “%s”", room, label);
  g_assert_cmpfloat (room, >=, 40);
}

static void
a_failing_seed_becomes_a_figure_in_eight_clicks (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) folder = g_file_new_for_path (fixture->folder);
  g_autoptr (GFile) figure = g_file_get_child (folder, "Cassandra.svg");
  g_autofree char *svg = NULL;

  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  start_afresh (fixture);

  guint before = hands_n_actions ();

  click_label (fixture, "Databases and incidents");
  click_label (fixture, "Cassandra");
  assert_open (fixture, "presets/cassandra");
  click_label (fixture, "Investigate");
  click_label (fixture, "Show Why");
  quo_document_wait_for_verdicts (fixture->document);
  assert_has_room (fixture, "Try 1");
  click_label (fixture, "Try 1");
  wait_while (hands_find (fixture->window, "Try 1000 More") == NULL);

  GtkWidget *page = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_ANSWER_PANEL);
  GtkWidget *chips = gtk_widget_get_prev_sibling (find_button (page, "Next failing seed"));
  GtkWidget *chip = gtk_widget_get_last_child (chips);
  guint64 seed = g_ascii_strtoull (gtk_button_get_label (GTK_BUTTON (chip)), NULL, 10);

  g_assert_cmpuint (quo_scenario_seed (quo_document_scenario (fixture->document)), !=, seed);
  hands_click (chip);
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_cmpuint (quo_scenario_seed (quo_document_scenario (fixture->document)), ==, seed);
  g_assert_cmpint (quo_document_verdict (fixture->document)->kind, ==, QUO_VERDICT_VIOLATED);
  /* This first edit gives the preset's texts their digests, which must not end the sweep. */
  g_assert_nonnull (hands_find (fixture->window, "Try 1000 More"));
  click_label (fixture, "Export Figure");
  wait_while (find_chooser () == NULL);
  /* The suggested name stays, in a folder that belongs to the test. */
  gtk_file_chooser_set_current_folder (GTK_FILE_CHOOSER (find_chooser ()), folder, NULL);
  wait_until (names_file (find_chooser (), figure));

  GtkWidget *accept
    = gtk_dialog_get_widget_for_response (GTK_DIALOG (find_chooser ()), GTK_RESPONSE_ACCEPT);

  hands_click (accept);
  wait_until (shows (fixture->window, "Exported to"));
  g_test_message ("%u clicks", hands_n_actions () - before);
  g_assert_cmpuint (hands_n_actions () - before, <=, 8);
  g_assert_true (g_file_get_contents (g_file_peek_path (figure), &svg, NULL, NULL));

  QuoHistory *history = quo_run_history (quo_document_run (fixture->document));
  guint32 culprit = quo_document_verdict (fixture->document)->culprit;
  g_autoptr (GString) read = g_string_new ("read x → ");

  quo_history_describe_value (history, quo_history_operations (history)->result[culprit], read);
  g_assert_nonnull (strstr (svg, g_string_append (read, "<")->str));
}

static void
a_sweep_outlasts_a_new_automatic_duration (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text = g_strdup (
    "{'quorate': 1, 'protocol': 'primary-backup', 'until': '217ms', 'automatic-until': true,"
    " 'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},"
    " 'nodes': ['A', 'B'], 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B'}],"
    " 'network': {'latency': {'uniform': ['10ms', '70ms']}, 'client-latency': '5ms'},"
    " 'script': [{'at': '70ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},"
    "            {'at': '130ms', 'do': 'read', 'client': 'bob', 'key': 'x'}],"
    " 'expect': [{'model': 'linearizable'}]}");
  g_autoptr (GFile) file = write_file (fixture, "race.quorate.json", g_strdelimit (text, "'", '"'));

  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  start_afresh (fixture);
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  click_label (fixture, "Show Why");
  click_label (fixture, "Try 1");
  wait_while (hands_find (fixture->window, "Try 1000 More") == NULL);

  GtkWidget *page = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_ANSWER_PANEL);
  GtkWidget *chips = gtk_widget_get_prev_sibling (find_button (page, "Next failing seed"));
  QuoTime until = quo_scenario_until (quo_document_scenario (fixture->document));

  hands_click (gtk_widget_get_last_child (chips));
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_cmpint (quo_scenario_until (quo_document_scenario (fixture->document)), !=, until);
  g_assert_nonnull (hands_find (fixture->window, "Try 1000 More"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-failing-seed-becomes-a-figure-in-eight-clicks",
      a_failing_seed_becomes_a_figure_in_eight_clicks },
    { "a-sweep-outlasts-a-new-automatic-duration", a_sweep_outlasts_a_new_automatic_duration },
  };

  return run_journeys (argc, argv, "/ui/window/seed-journey/", claims, G_N_ELEMENTS (claims));
}
