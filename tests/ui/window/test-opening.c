/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How a file opens: its main diagram, its timeline, and the ways back to it. */

#include "watching.h"

#define GOSSIP "\"protocol\": \"gossip\", \"nodes\": [\"A\", \"B\", \"C\"], \"until\": \"1s\""
#define RAFT   "\"protocol\": \"raft\", \"nodes\": [\"A\", \"B\", \"C\"], \"until\": \"1s\""

/* The last acknowledgement arrives at 50.5 ms. */
#define SHORT_COMMIT                                                         \
  "\"protocol\": \"two-phase-commit\", \"nodes\": [\"C\", \"N1\", \"N2\"], " \
  "\"script\": [{\"at\": \"10ms\", \"do\": \"transaction\", \"key\": \"x\", \"value\": 1}]"

static void
open_members (Fixture *fixture, const char *members)
{
  static guint n_opened;
  g_autofree char *name = g_strdup_printf ("%u.quorate.json", ++n_opened);
  g_autofree char *text = g_strdup_printf ("{\"quorate\": 1, %s}", members);
  g_autoptr (GFile) file = write_file (fixture, name, text);

  g_test_message ("%s", text);
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
}

static void
stored_views_become_a_main_diagram (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][4] = {
    { RAFT, "", "states", "network" },
    { GOSSIP, "", "network", "spread" },
    { RAFT, "'left': 'network', 'right': 'figure'", "figure", "network" },
    { RAFT, "'left': 'logs', 'right': 'figure', 'front': 'logs'", "logs", "figure" },
    { RAFT, "'left': 'logs'", "logs", NULL },
    { RAFT, "'right': 'states'", "states", NULL },
    { RAFT, "'left': 'sequence', 'right': 'sequence'", "sequence", NULL },
    { RAFT, "'left': 'sequence', 'right': 'algorithm'", "sequence", "algorithm" },
    { RAFT, "'left': 'logs', 'right': 'of-a-later-version'", "logs", NULL },
    { GOSSIP, "'left': 'network', 'right': 'spread'", "network", "spread" },
    { GOSSIP, "'left': 'spread', 'right': 'network'", "network", "spread" },
    { RAFT, "'right': 'spread'", "states", "network" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *members
        = g_strdup_printf ("%s, 'saved-with': {'version': '0.5.0', 'views': {%s}}", cases[i][0],
                           cases[i][1]);
      g_autofree char *front = g_strdup_printf ("\"front\": \"%s\"", cases[i][2]);

      open_members (fixture, g_strdelimit (members, "'", '"'));
      assert_views (fixture, cases[i][2], cases[i][3]);

      g_autofree char *saved = starter_save (fixture);

      g_assert_nonnull (strstr (saved, front));
    }
}

static void
a_file_plays_on_a_fitted_timeline (Fixture *fixture, gconstpointer data)
{
  static const char *const files[] = { SHORT_COMMIT, SHORT_COMMIT ", \"until\": \"5s\"" };
  QuoPlayer *player = quo_window_player (fixture->window);
  QuoScrubber *timeline
    = quo_timeline_bar_scrubber (quo_run_page_transport (fixture->window->page));

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_settings_set_string (quo_settings_get_default (), "motion", "reduced");
      open_members (fixture, files[i]);
      g_assert_false (quo_player_is_playing (player));
      g_settings_set_string (quo_settings_get_default (), "motion", "system");
      open_members (fixture, files[i]);
      g_assert_true (quo_player_is_playing (player));
      quo_player_pause (player);
      assert_views (fixture, "sequence", NULL);
      watch (fixture);

      double width = gtk_widget_get_width (GTK_WIDGET (timeline));

      g_assert_cmpint (quo_document_time (fixture->document), >, 50 * QUO_MILLISECOND);
      g_assert_cmpfloat (quo_scrubber_x_at (timeline, 50 * QUO_MILLISECOND), >, 0.7 * width);
      g_assert_null (hands_find (fixture->window, "Learn"));
      hands_press (fixture->window, "Home End");
      g_assert_cmpint (quo_document_time (fixture->document), >=, 5 * QUO_SECOND);
      g_assert_cmpfloat (quo_scrubber_x_at (timeline, 50 * QUO_MILLISECOND), <, 0.1 * width);
    }
}

/* The starter's figure explains the first merge, which is B's receipt at 40 ms. */
static void
algorithm_goes_to_its_step_and_back (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, "Vector clock timeline");
  pause_at_end (fixture);
  hands_click (hands_find (pane_of (fixture, 0), "Algorithm"));
  assert_views (fixture, "space-time", "algorithm");
  g_assert_cmpint (quo_document_time (fixture->document), ==, 40 * QUO_MILLISECOND);
  do_action (fixture, "win.step-back");
  hands_click (hands_find (pane_of (fixture, 0), "Algorithm"));
  assert_views (fixture, "space-time", NULL);
  g_assert_cmpint (quo_document_time (fixture->document), ==, quo_document_end (fixture->document));
  g_assert_nonnull (hands_find (fixture->window, "Edit JSON"));
  hands_click (hands_find (pane_of (fixture, 0), "More"));
  g_assert_null (hands_find (pane_of (fixture, 0), "States"));
  hands_click (hands_find (pane_of (fixture, 0), "Figure"));
  assert_views (fixture, "figure", NULL);
}

static void
algorithm_opens_on_a_rule_of_the_protocol (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, "Sequence diagram");
  pause_at_end (fixture);
  hands_click (hands_find (fixture->window, "Show Me"));
  pause_at_end (fixture);
  hands_click (hands_find (pane_of (fixture, 0), "Algorithm"));

  QuoDiagramView *view = quo_pane_diagram_view (QUO_PANE (pane_of (fixture, 1)));
  g_autofree char *text = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

  g_assert_nonnull (strstr (text, "stay in doubt"));
  g_assert_null (strstr (text, "alice receives"));
}

static void
help_me_choose_leads_to_the_other_advice (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.guide");
  click_label (fixture, "New Strategy");
  g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_STRATEGY);
  do_action (fixture, "win.guide");
  idle_set_skips_jobs (TRUE);
  click_label (fixture, "What Consistency Costs");
  g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_SPECTRUM);
}

static void
about_has_no_placeholder (Fixture *fixture, gconstpointer data)
{
  GtkWindow *about = NULL;

  do_action (fixture, "app.about");

  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (GTK_IS_ABOUT_DIALOG (l->data))
      about = l->data;
  g_assert_true (shows (about, "Quorate"));
  g_assert_false (shows_anywhere (about, "YEAR"));
  g_assert_false (shows_anywhere (about, "Example"));
  gtk_window_destroy (about);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "stored-views-become-a-main-diagram", stored_views_become_a_main_diagram, AS_USER },
    { "a-file-plays-on-a-fitted-timeline", a_file_plays_on_a_fitted_timeline, AS_USER },
    { "algorithm-goes-to-its-step-and-back", algorithm_goes_to_its_step_and_back, WITH_SIDEBAR },
    { "algorithm-opens-on-a-rule-of-the-protocol", algorithm_opens_on_a_rule_of_the_protocol,
      WITH_SIDEBAR },
    { "help-me-choose-leads-to-the-other-advice", help_me_choose_leads_to_the_other_advice,
      AS_USER },
    { "about-has-no-placeholder", about_has_no_placeholder, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/opening/", claims, G_N_ELEMENTS (claims));
}
