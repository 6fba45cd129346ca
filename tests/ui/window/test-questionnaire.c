/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* From a few questions to a model, by pointer and by keyboard, and on to its run. */

#include "run/verdicts.h"
#include "window/advise/quorum-tuner.h"
#include "window/window-private.h"

#include <glib/gstdio.h>
#include <string.h>

#include "fixture.h"

static QuoQuestionnaire *
open_guide (Fixture *fixture)
{
  do_action (fixture, "win.guide");
  settle ();
  return quo_guide_page_questionnaire (fixture->window->guide_page);
}

static int
end_of (QuoQuestionnaire *way)
{
  return quo_guide_next (quo_questionnaire_answers (way)).end;
}

static void
clicks_lead_to_a_model_and_back (Fixture *fixture, gconstpointer data)
{
  QuoQuestionnaire *way = open_guide (fixture);
  GtkWidget *panel = GTK_WIDGET (quo_guide_page_panel (fixture->window->guide_page));

  g_assert_false (gtk_widget_get_visible (panel));
  click (quo_questionnaire_button (way, QUO_QUESTION_FRESHNESS, 1));
  click (quo_questionnaire_button (way, QUO_QUESTION_ISOLATION, 1));
  click (quo_questionnaire_button (way, QUO_QUESTION_ORDER, 1));
  g_assert_cmpint (end_of (way), ==, -1);
  click (quo_questionnaire_button (way, QUO_QUESTION_CUT, 1));
  g_assert_cmpint (end_of (way), ==, QUO_END_CAUSAL);
  g_assert_true (gtk_widget_get_visible (panel));

  /* An earlier answer is changed; the later ones come back with it. */
  click (quo_questionnaire_button (way, QUO_QUESTION_FRESHNESS, 0));
  g_assert_cmpint (end_of (way), ==, QUO_END_LINEARIZABLE);
  g_assert_null (quo_questionnaire_button (way, QUO_QUESTION_ORDER, 1));
  click (quo_questionnaire_button (way, QUO_QUESTION_FRESHNESS, 1));
  g_assert_cmpint (end_of (way), ==, QUO_END_CAUSAL);
}

static void
keys_alone_lead_to_a_model (Fixture *fixture, gconstpointer data)
{
  QuoQuestionnaire *way = open_guide (fixture);
  GtkWindow *window = GTK_WINDOW (fixture->window);

  gtk_window_set_focus_visible (window, TRUE);
  /* The first answer has the focus when the page opens. */
  for (guint i = 0; i < 2; i++)
    {
      g_assert_true (quo_questionnaire_press (way, GDK_KEY_Right));
      click (gtk_window_get_focus (window));
      gtk_window_set_focus_visible (window, TRUE);
    }
  click (gtk_window_get_focus (window));
  g_assert_cmpint (end_of (way), ==, QUO_END_SEQUENTIAL);

  /* Up again, to another answer of the second question. */
  g_assert_true (quo_questionnaire_press (way, GDK_KEY_Up));
  g_assert_true (quo_questionnaire_press (way, GDK_KEY_Left));
  g_assert_true (gtk_window_get_focus (window)
                 == quo_questionnaire_button (way, QUO_QUESTION_ISOLATION, 0));
  g_assert_false (quo_questionnaire_press (way, GDK_KEY_a));
}

/* Every end that the way does not lead to can be clicked, near ones and far ones. */
/* A model in the list that the page shows until the answers lead to one. */
static GtkWidget *
find_candidate (GtkWidget *widget, const char *title)
{
  GtkWidget *found = NULL;

  if (gtk_widget_has_css_class (widget, "guide-end") && gtk_widget_is_visible (widget)
      && g_str_equal (gtk_label_get_text (GTK_LABEL (find_widget (widget, GTK_TYPE_LABEL))), title))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_candidate (child, title);
  return found;
}

static void
click_on_any_end_goes_there (Fixture *fixture, gconstpointer data)
{
  QuoQuestionnaire *way = open_guide (fixture);
  guint n_pairs = 0;

  for (guint from = 0; from < QUO_N_ENDS; from++)
    for (guint step = 1; step < QUO_N_ENDS; step += 5)
      {
        guint to = (from + step) % QUO_N_ENDS;

        if (!sample_has (n_pairs++, 16))
          continue;
        quo_questionnaire_go_to (way, (QuoEnd) from);
        quo_questionnaire_go_to (way, (QuoEnd) to);
        g_assert_cmpint (end_of (way), ==, to);
        click (find_button (GTK_WIDGET (fixture->window), "Sta_rt Over"));
        click (find_candidate (GTK_WIDGET (fixture->window), quo_end_spec ((QuoEnd) to)->title));
        g_assert_cmpint (end_of (way), ==, to);
      }
}

static void
on_text (GObject *clipboard, GAsyncResult *result, gpointer ret_text)
{
  *(char **) ret_text
    = gdk_clipboard_read_text_finish (GDK_CLIPBOARD (clipboard), result, NULL);
}

static void
settings_are_copied_as_they_are_shown (Fixture *fixture, gconstpointer data)
{
  QuoQuestionnaire *way = open_guide (fixture);
  QuoAdvicePanel *panel = quo_guide_page_panel (fixture->window->guide_page);
  char *text = NULL;

  quo_questionnaire_go_to (way, QUO_END_CAUSAL);
  quo_advice_panel_set_database (panel, "mongodb");
  click (find_button (GTK_WIDGET (panel), "_Copy"));
  gdk_clipboard_read_text_async (gtk_widget_get_clipboard (GTK_WIDGET (panel)), NULL,
                                 on_text, &text);
  wait_while (text == NULL);
  g_assert_nonnull (strstr (text, "causalConsistency: true"));
  g_assert_true (g_str_has_prefix (text, "// "));
  g_assert_true (g_str_has_suffix (text, quo_advice_panel_recipe (panel)->read->setting));
  g_clear_pointer (&text, g_free);

  click (find_button (GTK_WIDGET (panel), "Copy _With Notes"));
  gdk_clipboard_read_text_async (gtk_widget_get_clipboard (GTK_WIDGET (panel)), NULL,
                                 on_text, &text);
  wait_while (text == NULL);
  g_assert_true (g_str_has_prefix (text, "MongoDB\n"));
  g_assert_nonnull (strstr (text, quo_advice_panel_recipe (panel)->read->caveat));
  g_assert_nonnull (strstr (text, quo_advice_panel_recipe (panel)->read->version));
  g_assert_nonnull (strstr (text, quo_advice_panel_recipe (panel)->read->sources[0]));
  g_free (text);
}

/* Both answers about partitions lead to causal consistency, but not to the same advice. */
static void
recipe_follows_the_answers_that_are_shown (Fixture *fixture, gconstpointer data)
{
  QuoQuestionnaire *way = open_guide (fixture);
  QuoAdvicePanel *panel = quo_guide_page_panel (fixture->window->guide_page);

  quo_questionnaire_go_to (way, QUO_END_CAUSAL);
  quo_advice_panel_set_database (panel, "etcd");
  click (quo_questionnaire_button (way, QUO_QUESTION_CUT, 1));
  g_assert_true (shows (panel, "Meets all requirements."));
  click (quo_questionnaire_button (way, QUO_QUESTION_CUT, 0));
  click (quo_questionnaire_button (way, QUO_QUESTION_OFFLINE, 1));
  click (quo_questionnaire_button (way, QUO_QUESTION_CONFLICTS, 1));
  g_assert_cmpint (end_of (way), ==, QUO_END_CAUSAL);
  g_assert_true (shows (panel, "are met, but the minority side of a partition cannot write."));
  click (quo_questionnaire_button (way, QUO_QUESTION_FRESHNESS, 0));
  g_assert_true (shows (panel, "Meets all requirements."));

  g_assert_false (shows (panel, "etcdctl watch"));
  gtk_expander_set_expanded (GTK_EXPANDER (find_widget (GTK_WIDGET (panel), GTK_TYPE_EXPANDER)),
                             TRUE);
  settle ();
  g_assert_true (shows (panel, "etcdctl watch"));
}

static void
cart_has_two_choices (Fixture *fixture, gconstpointer data)
{
  QuoQuestionnaire *way = open_guide (fixture);
  QuoAdvicePanel *panel = quo_guide_page_panel (fixture->window->guide_page);

  quo_questionnaire_go_to (way, QUO_END_CAUSAL_MERGED);
  quo_advice_panel_set_database (panel, "cassandra");
  settle ();
  g_assert_cmpstr (quo_advice_panel_recipe (panel)->id, ==, "local-quorum-set");
  g_assert_true (shows (panel, "Second choice: Set updates in lightweight transactions."));
  gtk_expander_set_expanded (GTK_EXPANDER (find_widget (GTK_WIDGET (panel), GTK_TYPE_EXPANDER)),
                             TRUE);
  settle ();
  g_assert_true (shows (panel, "WHERE k = 1 IF EXISTS;"));
}

/* What each of the three buttons shows is what its text says. */
static void
every_example_opens_with_its_verdict (Fixture *fixture, gconstpointer data)
{
  for (guint e = 0; e < QUO_N_ENDS; e++)
    for (guint s = 0; s < QUO_N_STEPS; s++)
      {
        const QuoShowing *scene = &quo_end_spec ((QuoEnd) e)->scenes[s];

        if (scene->scenario == NULL || !sample_has (e * QUO_N_STEPS + s, 7))
          continue;
        g_test_message ("%s", scene->scenario);
        open_guide (fixture);
        g_assert_true (gtk_widget_activate_action (GTK_WIDGET (fixture->window),
                                                   "win.show-example", "(uu)", e, s));
        quo_document_wait_for_verdicts (fixture->document);
        settle ();
        g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_PAGE);
        g_assert_null (quo_run_page_shown_lesson (quo_window_page (fixture->window)));
        if (scene->model >= 0)
          {
            g_assert_cmpuint (quo_document_model (fixture->document), ==,
                              scene->model + 1);
            g_assert_cmpint (quo_document_verdict (fixture->document)->kind, ==,
                             scene->verdict);
          }
        /* Back to the same answers. */
        do_action (fixture, "win.back");
        g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_GUIDE);
      }
}

static void
picture_of_the_way_is_exported (Fixture *fixture, gconstpointer data)
{
  static const struct
  {
    const char *name;
    const char *written;
    const char *start;
  } cases[] = {
    { "way.png", "way.png", "\x89PNG" },
    { "way.svg", "way.svg", "<?xml" },
    { "way", "way.svg", "<?xml" },
  };

  quo_questionnaire_go_to (open_guide (fixture), QUO_END_SNAPSHOT_ISOLATION);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path
        = g_build_filename (fixture->folder, cases[i].name, NULL);
      g_autofree char *written
        = g_build_filename (fixture->folder, cases[i].written, NULL);
      g_autofree char *content = NULL;

      g_assert_true (quo_window_save_drawing (fixture->window, path));
      g_assert_true (g_file_get_contents (written, &content, NULL, NULL));
      g_assert_true (g_str_has_prefix (content, cases[i].start));
      if (cases[i].start[0] == '<')
        g_assert_nonnull (strstr (content, "Snapshot isolation"));
      g_assert_cmpint (g_remove (written), ==, 0);
    }
}

static void
on_measured (QuoQuorumTuner *tuner, gboolean *is_measured)
{
  *is_measured = TRUE;
}

/* With R + W > N no read is old; with less some are, and reading is quicker. */
static void
moved_quorums_change_the_chance_of_an_old_read (Fixture *fixture, gconstpointer data)
{
  QuoQuestionnaire *way = open_guide (fixture);
  QuoQuorumTuner *tuner = NULL;
  gboolean is_measured = FALSE;

  quo_questionnaire_go_to (way, QUO_END_QUORUM);
  tuner = QUO_QUORUM_TUNER (
    find_widget (GTK_WIDGET (fixture->window->guide_page), QUO_TYPE_QUORUM_TUNER));
  g_signal_connect (tuner, "measured", G_CALLBACK (on_measured), &is_measured);
  wait_until (is_measured);
  g_assert_cmpfloat (quo_quorum_tuner_old (tuner), >, 0);

  gtk_spin_button_spin (GTK_SPIN_BUTTON (quo_quorum_tuner_spin (tuner, 1)),
                        GTK_SPIN_STEP_FORWARD, 1);
  gtk_spin_button_spin (GTK_SPIN_BUTTON (quo_quorum_tuner_spin (tuner, 2)),
                        GTK_SPIN_STEP_FORWARD, 1);
  g_assert_cmpfloat (quo_quorum_tuner_old (tuner), ==, 0);
  g_assert_nonnull (strstr (quo_quorum_tuner_text (tuner), "0 %"));
  /* The cell that is pressed keeps the focus. */
  GtkGrid *grid = GTK_GRID (find_widget (GTK_WIDGET (tuner), GTK_TYPE_GRID));

  gtk_widget_grab_focus (gtk_grid_get_child_at (grid, 3, 2));
  click (gtk_grid_get_child_at (grid, 3, 2));
  g_assert_true (gtk_widget_is_focus (gtk_grid_get_child_at (grid, 3, 2)));
  /* Never more copies than there are. */
  gtk_spin_button_spin (GTK_SPIN_BUTTON (quo_quorum_tuner_spin (tuner, 1)),
                        GTK_SPIN_STEP_FORWARD, 5);
  g_assert_cmpfloat (gtk_spin_button_get_value (
                       GTK_SPIN_BUTTON (quo_quorum_tuner_spin (tuner, 1))),
                     ==, 3);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "clicks-lead-to-a-model-and-back", clicks_lead_to_a_model_and_back },
    { "keys-alone-lead-to-a-model", keys_alone_lead_to_a_model, FULL_ONLY },
    { "click-on-any-end-goes-there", click_on_any_end_goes_there },
    { "settings-are-copied-as-they-are-shown", settings_are_copied_as_they_are_shown, FULL_ONLY },
    { "recipe-follows-the-answers-that-are-shown",
      recipe_follows_the_answers_that_are_shown, FULL_ONLY },
    { "cart-has-two-choices", cart_has_two_choices },
    { "every-example-opens-with-its-verdict", every_example_opens_with_its_verdict },
    { "picture-of-the-way-is-exported", picture_of_the_way_is_exported, FULL_ONLY },
    { "moved-quorums-change-the-chance-of-an-old-read",
      moved_quorums_change_the_chance_of_an_old_read, FULL_ONLY },
  };

  return run_claims (argc, argv, "/ui/window/choose/", claims, G_N_ELEMENTS (claims));
}
