/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lesson player, operated with real pointer and key events. */

#include "document/selected-action.h"
#include "widget/checker.h"
#include "window/export/export-dialog.h"
#include "window/run/presentation.h"

#include "lesson.h"

static QuoPoint
centre_of (Fixture *fixture, guint node)
{
  double scale = 1;
  QuoScene *scene = quo_lesson_pane_scene (find (fixture, QUO_TYPE_LESSON_PANE), &scale);
  QuoBox box = { 0 };

  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
  return (QuoPoint){ (float) scale * (box.x + box.width / 2),
                     (float) scale * (box.y + box.height / 3) };
}

static void
count (guint *n)
{
  (*n)++;
}

static gboolean
on_timeout (gpointer is_over)
{
  *(gboolean *) is_over = TRUE;
  return G_SOURCE_REMOVE;
}

static void
next_plays_a_step_and_then_no_frame_is_drawn (Fixture *fixture, gconstpointer data)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (GTK_WIDGET (fixture->window));
  gboolean is_over = FALSE;
  guint n_updates = 0;

  set_motion ("full");
  open_lesson (fixture);
  g_assert_true (state->is_moving);
  g_assert_cmpstr (caption (fixture), ==, "Alice writes.");
  wait_until (state->time > 1000 * MS);
  g_assert_cmpint (state->time, <, 1060 * MS);
  wait_while (state->is_moving);
  g_assert_cmpint (state->time, ==, 1060 * MS);

  /* The second press finishes the step, and does not begin another. */
  hands_press (fixture->window, "--delay 0 Right Right");
  g_assert_false (state->is_moving);
  g_assert_cmpint (state->time, ==, 1120 * MS);
  assert_said (fixture, "East confirms.");

  set_motion ("reduced");
  hands_rest (fixture->window);
  g_signal_connect_swapped (clock, "update", G_CALLBACK (count), &n_updates);
  g_timeout_add (300, on_timeout, &is_over);
  wait_until (is_over);
  g_signal_handlers_disconnect_by_data (clock, &n_updates);
  g_assert_cmpuint (n_updates, ==, 0);
}

static void
play_stops_at_a_prediction (Fixture *fixture, gconstpointer data)
{
  open_lesson (fixture);
  g_assert_false (state->is_moving);
  hands_press (fixture->window, "space");
  g_assert_true (state->is_automatic);
  g_assert_cmpint (state->time, ==, 1120 * MS);
  wait_while (state->is_automatic);
  g_assert_cmpstr (caption (fixture), ==, "Which day?");
  assert_said (fixture, "Which day? 1: Sat. 2: Sun.");
  hands_press (fixture->window, "space");
  g_assert_cmpint (state->time, ==, 1290 * MS);
}

static void
any_answer_plays_the_outcome_before_the_verdict (Fixture *fixture, gconstpointer data)
{
  open_lesson (fixture);
  click_label (fixture, "Next");
  click_label (fixture, "Next");
  click_label (fixture, "Sat");
  g_assert_cmpstr (caption (fixture), ==, "Right! West is behind.");
  click_label (fixture, "Previous");
  click_label (fixture, "Skip");
  g_assert_cmpstr (caption (fixture), ==, "West is behind.");
  hands_press (fixture->window, "Left 3");
  g_assert_cmpint (state->time, ==, 1290 * MS);

  set_motion ("full");
  hands_press (fixture->window, "2");
  g_assert_cmpstr (caption (fixture), ==, "Which day?");
  set_motion ("reduced");
  g_assert_cmpint (state->time, ==, 1420 * MS);
  assert_said (fixture, "Not quite. West is behind.");
}

static void
go_to_question (Fixture *fixture)
{
  while (!state->beat->staging.is_question)
    do_action (fixture, "win.story-next");
  wait_until_idle (fixture->window);
}

/* S2 wins the first election. */
static void
a_node_answers_by_pointer_and_keyboard (Fixture *fixture, gconstpointer data)
{
  guint n_right = 0;

  open_bundled (fixture, "raft-election");
  g_assert_nonnull (hands_find (find (fixture, QUO_TYPE_LEARN_PAGE), "Raft: leader election"));
  go_to_question (fixture);
  for (guint node = 0; node < 2; node++)
    {
      QuoPoint at = centre_of (fixture, node);

      hands_click_at (find (fixture, QUO_TYPE_LESSON_PANE), GDK_BUTTON_PRIMARY, at.x, at.y);
      g_assert_true (g_str_has_prefix (caption (fixture), node == 1 ? "Right!" : "Not quite."));
      g_assert_null (find (fixture, GTK_TYPE_POPOVER));
      hands_press (fixture->window, "Left");
    }
  for (guint i = 1; i <= 5; i++)
    {
      g_autofree char *keys
        = g_strdup_printf ("%.*sReturn", (int) (5 * i), "Down Down Down Down Down ");

      hands_press (fixture->window, keys);
      g_assert_cmpint (state->prediction, !=, QUO_PREDICTION_NONE);
      n_right += state->prediction == QUO_PREDICTION_RIGHT;
      do_action (fixture, "win.story-back");
    }
  g_assert_cmpuint (n_right, ==, 1);
}

static void
the_picture_has_the_event_that_is_asked_for (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) keys = g_string_new ("Return");

  open_bundled (fixture, "gossip-direct-mail");
  go_to_question (fixture);
  for (guint i = 0; i < 20 && state->prediction != QUO_PREDICTION_RIGHT; i++)
    {
      if (i > 0)
        do_action (fixture, "win.story-back");
      hands_press (fixture->window, g_string_prepend (keys, "Down ")->str);
    }
  g_assert_cmpint (state->prediction, ==, QUO_PREDICTION_RIGHT);
}

static void
a_control_reruns_the_lesson_without_an_edit (Fixture *fixture, gconstpointer data)
{
  open_lesson (fixture);

  QuoRun *own = quo_document_run (fixture->document);

  hands_press (fixture->window, "End");
  g_assert_cmpstr (caption (fixture), ==, "Try it. Stale");

  GtkWidget *slider = find (fixture, GTK_TYPE_SCALE);

  hands_drag (slider, gtk_widget_get_width (slider) * 0.72, gtk_widget_get_height (slider) / 2.0, 0,
              gtk_widget_get_height (slider) / 2.0);
  hands_release (slider);
  wait_for_caption (fixture, "Try it. Fresh");
  wait_until (hands_find (fixture->window, "100 ms") != NULL);
  hands_press (fixture->window, "End");
  wait_for_caption (fixture, "Try it. Stale");
  assert_said (fixture, "Stale (Delay: 900 ms)");
  click_label (fixture, "Wait");
  wait_for_caption (fixture, "Try it. No answer");

  g_assert_true (quo_document_run (fixture->document) == own && state->run != own);
  g_assert_null (quo_document_undo_name (fixture->document));
  g_assert_false (quo_window_has_changes (fixture->window));
  click_label (fixture, "Previous");
  g_assert_true (state->run == own);
  hands_press (fixture->window, "n");
  g_assert_nonnull (hands_find (fixture->window, "700 ms"));
  g_assert_cmpstr (caption (fixture), ==, "Try it. Stale");
}

static void
the_latest_setting_wins_and_outlasts_investigate (Fixture *fixture, gconstpointer data)
{
  open_lesson (fixture);
  hands_press (fixture->window, "End");
  for (int position = 8; position >= 1; position--)
    gtk_range_set_value (find (fixture, GTK_TYPE_SCALE), position);
  wait_for_caption (fixture, "Try it. Fresh");

  g_autofree char *latency
    = quo_scenario_value_json (quo_run_scenario (state->run), "/network/latency");

  g_assert_cmpstr (latency, ==, "\"200ms\"");
  hands_press (fixture->window, "F6");
  g_assert_true (shows (fixture->window, "run with “Delay: 200"));
  hands_press (fixture->window, "F6");
  g_assert_cmpstr (caption (fixture), ==, "Try it. Fresh");
}

static void
the_last_step_outlasts_investigate_and_is_judged (Fixture *fixture, gconstpointer data)
{
  open_longer_lesson (fixture, ", {'at': '1800ms', 'text': 'Order.', 'check': 'linearizable'}");
  hands_press (fixture->window, "End F6");
  hands_press (fixture->window, "F6");
  g_assert_cmpstr (caption (fixture), ==, "Order. Drag the points.");
  click_label (fixture, "No Order Fits");
  g_assert_cmpint (quo_board_state (quo_checker_board (find (fixture, QUO_TYPE_CHECKER))), ==,
                   QUO_BOARD_REFUTED);
}

static void
long_choices_and_controls_are_shown_in_full (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) json = g_string_new (LESSON);

  g_string_replace (json, "'Sun'],",
                    "'Sunday, because the copy has reached West before the read',"
                    "'Neither, because West waits for an answer from East first'],",
                    1);
  g_string_replace (json, "'Delay'", "'Delay between the two servers'", 1);
  g_string_replace (json, "'Reads'", "'Where the reads of a client are answered'", 1);

  g_autoptr (GFile) file
    = write_file (fixture, "long.quorate.json", g_strdelimit (json->str, "'", '"'));

  open_file (fixture, file);
  resize_window (fixture, 1024, 600);
  go_to_question (fixture);
  g_assert_false (has_shortened_label (find (fixture, QUO_TYPE_CAPTION_BAR)));
  hands_press (fixture->window, "End");
  wait_until_idle (fixture->window);
  g_assert_false (has_shortened_label (find (fixture, QUO_TYPE_CAPTION_BAR)));
  g_assert_cmpint (gtk_widget_get_width (GTK_WIDGET (fixture->window)), <=, 1024);
}

static guint
count_wrapped_labels (GtkWidget *widget, gboolean only_within_words)
{
  PangoLayout *layout = GTK_IS_LABEL (widget) ? gtk_label_get_layout (GTK_LABEL (widget)) : NULL;
  guint n = 0;

  for (int i = 1; layout != NULL && i < pango_layout_get_line_count (layout); i++)
    {
      int start = pango_layout_get_line_readonly (layout, i)->start_index;

      n |= !only_within_words || pango_layout_get_text (layout)[start - 1] != ' ';
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += gtk_widget_get_mapped (child) ? count_wrapped_labels (child, only_within_words) : 0;
  return n;
}

static void
choices_wrap_only_without_room (Fixture *fixture, gconstpointer data)
{
  static const char *const choices[] = {
    "'Saturday', 'Sunday'],",
    "'The old value', 'Linearizability'],",
    ("'Linearizability', 'Sunday, because the copy has reached West before the read does',"
     "'Neither, because West waits for an acknowledgement from East before it answers'],"),
  };
  static const int sizes[][2] = { { 1200, 760 }, { 1024, 600 }, { 1366, 768 }, { 1900, 1000 } };

  for (guint i = 0; i < G_N_ELEMENTS (choices); i++)
    {
      g_autoptr (GString) json = g_string_new (LESSON);

      g_string_replace (json, "'Sun'],", choices[i], 1);

      g_autoptr (GFile) file
        = write_file (fixture, "choices.quorate.json", g_strdelimit (json->str, "'", '"'));

      open_file (fixture, file);
      go_to_question (fixture);
      for (guint k = 0; k < sample_size (1, G_N_ELEMENTS (sizes)); k++)
        {
          resize_window (fixture, sizes[k][0], sizes[k][1]);
          wait_until_idle (fixture->window);
          g_test_message ("%s at %d px", choices[i], sizes[k][0]);
          g_assert_cmpuint (count_wrapped_labels (find (fixture, QUO_TYPE_CAPTION_BAR), i == 2), ==,
                            0);
        }
    }
}

/* Only with a short delay does Bob read "Sun". */
static void
export_takes_the_step_with_its_setting (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = g_build_filename (fixture->folder, "step.svg", NULL);
  g_autofree char *svg = NULL;
  GListModel *windows = gtk_window_get_toplevels ();

  open_lesson (fixture);
  hands_press (fixture->window, "End");
  gtk_range_set_value (find (fixture, GTK_TYPE_SCALE), 0);
  wait_for_caption (fixture, "Try it. Fresh");
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.export", "s", "figure");
  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr (GObject) window = g_list_model_get_item (windows, i);

      if (QUO_IS_EXPORT_DIALOG (window))
        quo_export_dialog_save (QUO_EXPORT_DIALOG (window), path);
    }
  wait_until (shows (fixture->window, "step.svg"));
  g_assert_true (g_file_get_contents (path, &svg, NULL, NULL));
  g_assert_nonnull (strstr (svg, "(value Sun), West → Bob"));
  g_assert_cmpstr (caption (fixture), ==, "Try it. Fresh");
}

static void
a_dragged_node_stays_and_prompts_no_save (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "course/stale-read");

  GtkWidget *pane = find (fixture, QUO_TYPE_LESSON_PANE);
  QuoPoint from = centre_of (fixture, 0);

  hands_drag (pane, from.x, from.y, from.x, from.y - 80);
  hands_release (pane);
  hands_press (fixture->window, "End");
  g_assert_cmpfloat (centre_of (fixture, 0).y, <, centre_of (fixture, 1).y - 30);
  g_assert_false (quo_window_has_changes (fixture->window));
  hands_press (fixture->window, "ctrl+z");
  quo_document_wait (fixture->document);
  g_assert_cmpfloat_with_epsilon (centre_of (fixture, 0).y, centre_of (fixture, 1).y, 10);
}

static void
steps_that_an_edit_has_spoiled_are_not_played (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "raft-leader-crash");
  for (guint i = 1; i <= 3; i++)
    {
      g_autofree char *crash
        = g_strdup_printf ("{\"at\": \"1ms\", \"do\": \"crash\", \"node\": \"S%u\"}", i);

      gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.act", "s", crash);
    }
  quo_document_wait (fixture->document);
  hands_press (fixture->window, "n n");
  g_assert_null (find (fixture, QUO_TYPE_LEARN_PAGE));
  g_assert_nonnull (hands_find (fixture->window, "This run no longer matches"));
  click_label (fixture, "Back to the Narrated Run");
  quo_document_wait (fixture->document);
  g_assert_nonnull (find (fixture, QUO_TYPE_LEARN_PAGE));
}

static void
a_key_injects_a_fault_at_the_time_of_the_step (Fixture *fixture, gconstpointer data)
{
  open_lesson (fixture);
  hands_press (fixture->window, "Right");

  guint n_actions = quo_scenario_n_actions (quo_document_scenario (fixture->document));

  hands_press (fixture->window, "ctrl+k");
  wait_until (hands_find (fixture->window, "Partition…") != NULL);
  hands_press (fixture->window, "Return");
  quo_document_wait (fixture->document);

  QuoScenario *scenario = quo_document_scenario (fixture->document);
  int added = quo_document_selected_action (fixture->document);

  g_assert_cmpuint (quo_scenario_n_actions (scenario), ==, n_actions + 1);
  g_assert_cmpstr (quo_scenario_action_id (scenario, (guint) added), ==, "partition");
  g_assert_cmpint (quo_scenario_action_time (scenario, (guint) added), ==, 1120 * MS);
}

static void
an_experiment_ends_with_its_recording (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "experiments/mongodb-rollback");
  while (hands_find (fixture->window, "View Recorded Run") == NULL)
    click_label (fixture, "Next");
  g_assert_true (state->is_last);
  click_label (fixture, "View Recorded Run");
  wait_until (shows (fixture->window, "recorded earlier on MongoDB"));
}

static void
a_lesson_is_followed_to_the_next (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "course/stale-read");
  while (hands_find (fixture->window, "Next Lesson") == NULL)
    click_label (fixture, state->beat->staging.is_question ? "Skip" : "Next");
  g_assert_cmpint (gtk_widget_get_height (find (fixture, QUO_TYPE_LESSON_PANE)), >, 480);
  click_label (fixture, "Next Lesson");
  quo_document_wait (fixture->document);

  g_autofree char *name = quo_bundled_name (quo_document_file (fixture->document));

  g_assert_cmpstr (name, ==, "course/be-the-checker");
  g_assert_true (state->is_first);
  hands_click (find_button (GTK_WIDGET (fixture->window), "Back to the Start Page"));
  wait_until (gtk_widget_get_mapped (GTK_WIDGET (quo_window_start_page (fixture->window))));
}

static void
the_checker_judges_in_the_caption (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "course/be-the-checker");
  while (find (fixture, QUO_TYPE_CHECKER) == NULL)
    do_action (fixture, "win.story-next");

  g_autofree char *task = g_strdup (caption (fixture));
  QuoBoard *board = quo_checker_board (find (fixture, QUO_TYPE_CHECKER));

  click_label (fixture, "No Order Fits");
  g_assert_cmpstr (caption (fixture), !=, task);
  g_assert_cmpint (quo_board_state (board), ==, QUO_BOARD_OPEN);
  g_free (quo_board_reveal (board));
  click_label (fixture, "Check");
  g_assert_cmpint (quo_board_state (board), ==, QUO_BOARD_SOLVED);

  /* The verdict and a hint each go with their order. */
  for (int i = 0; i < 2; i++)
    {
      g_assert_cmpstr (caption (fixture), !=, task);
      gtk_widget_grab_focus (find (fixture, QUO_TYPE_CHECKER));
      hands_press (fixture->window, "Up Up Up Up Up Home");
      g_assert_cmpstr (caption (fixture), ==, task);
      click_label (fixture, "Hint");
    }
  click_label (fixture, "Check");
  g_assert_null (hands_find (fixture->window, "Skip"));
  click_label (fixture, "Next");

  /* With slow copies, no order fits. */
  click_label (fixture, "Slow");
  click_label (fixture, "No Order Fits");
  g_assert_cmpint (quo_board_state (quo_checker_board (find (fixture, QUO_TYPE_CHECKER))), ==,
                   QUO_BOARD_REFUTED);
}

static void
arrow_keys_leave_a_solved_order (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "course/sequential");
  while (!g_str_has_prefix (caption (fixture), "Sequential consistency is weaker"))
    do_action (fixture, "win.story-next");
  gtk_widget_grab_focus (find (fixture, QUO_TYPE_CHECKER));
  hands_press (fixture->window, "Right");
  wait_until (g_str_has_prefix (caption (fixture), "Now let Bob ask East first"));

  /* The keys move a point while a puzzle is open, and lead on once it is answered. */
  hands_press (fixture->window, "Right Right");
  g_assert_true (g_str_has_prefix (caption (fixture), "Now let Bob ask East first"));
  click_label (fixture, "No Order Fits");
  gtk_widget_grab_focus (find (fixture, QUO_TYPE_CHECKER));
  hands_press (fixture->window, "Right");
  wait_until (g_str_has_prefix (caption (fixture), "Takeaway"));
}

static void
the_presentation_continues_the_lesson (Fixture *fixture, gconstpointer data)
{
  open_lesson (fixture);
  hands_press (fixture->window, "n F11");
  wait_until (find (fixture, QUO_TYPE_PRESENTATION) != NULL);
  hands_press (fixture->window, "space 1");
  g_assert_cmpint (gtk_widget_get_height (find (fixture, QUO_TYPE_LESSON_PANE)), >, 450);
  g_assert_cmpstr (caption (fixture), ==, "Right! West is behind.");
  hands_press (fixture->window, "Page_Down Escape");
  g_assert_null (find (fixture, QUO_TYPE_PRESENTATION));
  g_assert_cmpstr (caption (fixture), ==, "Try it. Stale");
  hands_press (fixture->window, "Home");
  g_assert_cmpstr (caption (fixture), ==, "Alice writes.");
}

static void
right_to_left_mirrors_the_track_and_the_keys (Fixture *fixture, gconstpointer data)
{
  gtk_widget_set_default_direction (GTK_TEXT_DIR_RTL);
  open_lesson (fixture);
  hands_press (fixture->window, "Left");
  g_assert_cmpstr (caption (fixture), ==, "East confirms.");
  hands_click_at (gtk_widget_get_prev_sibling (find (fixture, QUO_TYPE_CAPTION_BAR)),
                  GDK_BUTTON_PRIMARY, 20, 10);
  g_assert_cmpstr (caption (fixture), ==, "Try it. Stale");
  gtk_widget_set_default_direction (GTK_TEXT_DIR_LTR);
}

/* Returns by how much the picture's height varies. Controls and the checker replace the picture, so
 * in a small window they may take another row. */
static int
play_through (Fixture *fixture, const char *name, int width, int height)
{
  g_autoptr (GFile) file = quo_bundled_file (name);
  int least = G_MAXINT, most = 0;
  gboolean is_replaced = FALSE;

  g_test_message ("%s at %d × %d", name, width, height);
  open_file (fixture, file);
  resize_window (fixture, width, height);
  for (gboolean is_last = state->beat == NULL; !is_last;)
    {
      GtkWidget *bar = find (fixture, QUO_TYPE_CAPTION_BAR);

      is_replaced |= state->controls != NULL || find (fixture, QUO_TYPE_CHECKER) != NULL;
      least = MIN (least, gtk_widget_get_height (bar));
      most = MAX (most, is_replaced && width < 1366 ? 0 : gtk_widget_get_height (bar));
      g_assert_cmpint (gtk_widget_get_width (GTK_WIDGET (fixture->window)), <=, width);
      g_assert_cmpint (gtk_widget_get_height (bar), <, height / 3);
      g_assert_cmpstr (caption (fixture), !=, "");
      is_last = state->is_last;
      do_action (fixture, "win.story-next");
      wait_until_idle (fixture->window);
    }
  return MAX (most - least, 0);
}

static void
every_lesson_keeps_its_picture_in_place (Fixture *fixture, gconstpointer data)
{
  g_autofree char *root = quo_gallery_folder ();
  g_autoptr (GString) moved = g_string_new (NULL);

  for (guint is_course = 0; is_course < 2; is_course++)
    {
      g_autofree char *path = g_build_filename (root, is_course ? "course" : NULL, NULL);
      g_autoptr (GDir) folder = g_dir_open (path, 0, NULL);

      for (const char *file; (file = g_dir_read_name (folder)) != NULL;)
        {
          g_autofree char *name = g_strdup_printf ("%s%.*s", is_course ? "course/" : "",
                                                   (int) strcspn (file, "."), file);

          if (!g_str_has_suffix (file, QUO_SCENARIO_SUFFIX)
              || (!sample_is_full () && !g_str_equal (name, "course/quorums")))
            continue;
          if (play_through (fixture, name, 1024, 600) > 0)
            g_string_append_printf (moved, "%s (small) ", name);
          if (is_course && play_through (fixture, name, 1366, 768) > 0)
            g_string_append_printf (moved, "%s ", name);
        }
    }
  g_assert_cmpstr (moved->str, ==, "");
}

static void
note_height (GdkFrameClock *clock, Fixture *fixture)
{
  GtkWidget *bar = find (fixture, QUO_TYPE_CAPTION_BAR);

  /* On a busy machine, a frame can precede the end of the simulation. */
  if (bar != NULL && *caption (fixture) != '\0'
      && g_object_get_data (G_OBJECT (bar), "first-height") == NULL)
    g_object_set_data (G_OBJECT (bar), "first-height",
                       GINT_TO_POINTER (gtk_widget_get_height (bar)));
}

static void
the_first_frame_has_the_final_layout (Fixture *fixture, gconstpointer data)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (GTK_WIDGET (fixture->window));
  gulong handler = g_signal_connect (clock, "paint", G_CALLBACK (note_height), fixture);

  open_bundled (fixture, "course/all-or-nothing");
  g_signal_handler_disconnect (clock, handler);

  GtkWidget *bar = find (fixture, QUO_TYPE_CAPTION_BAR);

  g_assert_cmpint (GPOINTER_TO_INT (g_object_get_data (G_OBJECT (bar), "first-height")), ==,
                   gtk_widget_get_height (bar));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "next-plays-a-step-and-then-no-frame-is-drawn",
      next_plays_a_step_and_then_no_frame_is_drawn },
    { "the-first-frame-has-the-final-layout", the_first_frame_has_the_final_layout },
    { "play-stops-at-a-prediction", play_stops_at_a_prediction },
    { "any-answer-plays-the-outcome-before-the-verdict",
      any_answer_plays_the_outcome_before_the_verdict },
    { "a-node-answers-by-pointer-and-keyboard", a_node_answers_by_pointer_and_keyboard },
    { "the-picture-has-the-event-that-is-asked-for", the_picture_has_the_event_that_is_asked_for },
    { "a-control-reruns-the-lesson-without-an-edit", a_control_reruns_the_lesson_without_an_edit },
    { "the-latest-setting-wins-and-outlasts-investigate",
      the_latest_setting_wins_and_outlasts_investigate },
    { "the-last-step-outlasts-investigate-and-is-judged",
      the_last_step_outlasts_investigate_and_is_judged },
    { "long-choices-and-controls-are-shown-in-full", long_choices_and_controls_are_shown_in_full },
    { "choices-wrap-only-without-room", choices_wrap_only_without_room },
    { "export-takes-the-step-with-its-setting", export_takes_the_step_with_its_setting },
    { "a-dragged-node-stays-and-prompts-no-save", a_dragged_node_stays_and_prompts_no_save },
    { "steps-that-an-edit-has-spoiled-are-not-played",
      steps_that_an_edit_has_spoiled_are_not_played },
    { "a-key-injects-a-fault-at-the-time-of-the-step",
      a_key_injects_a_fault_at_the_time_of_the_step },
    { "an-experiment-ends-with-its-recording", an_experiment_ends_with_its_recording },
    { "a-lesson-is-followed-to-the-next", a_lesson_is_followed_to_the_next },
    { "the-checker-judges-in-the-caption", the_checker_judges_in_the_caption },
    { "arrow-keys-leave-a-solved-order", arrow_keys_leave_a_solved_order, AS_USER },
    { "the-presentation-continues-the-lesson", the_presentation_continues_the_lesson },
    { "right-to-left-mirrors-the-track-and-the-keys",
      right_to_left_mirrors_the_track_and_the_keys },
    { "every-lesson-keeps-its-picture-in-place", every_lesson_keeps_its_picture_in_place },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/learn/", claims, G_N_ELEMENTS (claims));
}
