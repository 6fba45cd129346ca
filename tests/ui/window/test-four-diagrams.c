/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The starters of the start page: watch, change, save and export. */

#include "document/answer.h"
#include "widget/diagram-view-capture.h"
#include "window/export/export-dialog.h"

#include "new.h"
#include "starters.h"

#define FRAME_US 50000
/* A message that takes no time stands still for less than this. */
#define STILL_FRAMES 20

typedef struct
{
  const char *card;
  const char *view;
  const char *companion;
  const char *first; /* in the diagram */
  const char *last;
  const char *outcome; /* of the suggested edit */
} Journey;

static const Journey journeys[] = {
  { "Sequence diagram", "sequence", NULL, "write x = 1", "ack", "P1 and P2 have been in doubt" },
  { "Raft state transitions", "states", "network", "follower", "leader, term 1", "C replaced A" },
  { "Vector clock timeline", "space-time", NULL, "a1", "a2", "none are concurrent" },
  { "Gossip spread", "network", "spread", "round 0", "round 6", "no value on I, J, K and L" },
  { "Last-writer-wins", "figure", NULL, "write x = 1", "read x", "bob's write x = “2” was disc" },
  { "Multi-value register", "figure", NULL, "write x = 1", "read x", "converged on x = “2”" },
  { "Causal store", "figure", NULL, "write post", "read post", "converged on post" },
  { "Quorums", "figure", NULL, "write x = 1", "read x", "bob read 0" },
  { "Primary-backup", "figure", NULL, "write x = 1", "read x", "bob read an empty value" },
  { "Cache", "figure", NULL, "write x = 1", "read x", "bob read 1" },
};

static GtkWidget *
pane_of (Fixture *fixture, guint nth)
{
  return GTK_WIDGET (quo_run_page_pane (fixture->window->page, nth));
}

static void
assert_views (Fixture *fixture, const char *view, const char *companion)
{
  const char *expected[] = { view, companion };

  for (guint i = 0; i < G_N_ELEMENTS (expected); i++)
    {
      QuoDiagramView *shown = quo_pane_diagram_view (QUO_PANE (pane_of (fixture, i)));

      g_assert_cmpstr (gtk_widget_get_visible (pane_of (fixture, i))
                         ? quo_diagram_view_diagram_class (shown)->id
                         : NULL,
                       ==, expected[i]);
    }
}

static void
pause_at_end (Fixture *fixture)
{
  quo_player_pause (quo_window_player (fixture->window));
  quo_document_wait_for_verdicts (fixture->document);
  quo_document_set_time (fixture->document, quo_document_end (fixture->document));
  hands_rest (fixture->window);
}

/* The window never comes to rest while it plays, so this does not wait for that. */
static void
click_to_play (Fixture *fixture, const char *label)
{
  GtkWidget *target = hands_find (fixture->window, label);
  QuoPlayer *player = quo_window_player (fixture->window);
  graphene_rect_t box;

  g_assert_nonnull (target);
  g_assert_true (gtk_widget_compute_bounds (target, target, &box));
  hands_glide (target, box.size.width / 2, box.size.height / 2);
  hands_send (fixture->window, "click 1");
  wait_until (quo_player_is_playing (player));
  quo_player_pause (player);
  quo_document_wait_for_verdicts (fixture->document);
}

static void
open_journey (Fixture *fixture, const Journey *journey)
{
  g_test_message ("%s", journey->card);
  resize_window (fixture, 1366, 768);
  do_action (fixture, "win.new");
  hands_rest (fixture->window);
  click_to_play (fixture, journey->card);
  hands_rest (fixture->window);
  assert_views (fixture, journey->view, journey->companion);
}

static const char *
read_sentence (Fixture *fixture)
{
  GtkWidget *transport = GTK_WIDGET (quo_run_page_transport (fixture->window->page));
  GtkWidget *lead = gtk_widget_get_first_child (gtk_widget_get_prev_sibling (transport));
  GtkWidget *label = gtk_widget_get_next_sibling (lead);

  g_assert_true (gtk_widget_get_mapped (label));
  return gtk_label_get_text (GTK_LABEL (label));
}

/* Plays the whole run. Each time that it stands still, there must be a sentence. */
static void
watch (Fixture *fixture)
{
  QuoPlayer *player = quo_window_player (fixture->window);
  guint n_still = 0;
  gint64 now_us = 0;

  quo_document_set_time (fixture->document, 0);
  quo_player_play (player);
  while (quo_player_is_playing (player))
    {
      QuoTime before = quo_document_time (fixture->document);

      now_us += FRAME_US;
      quo_player_frame (player, now_us);
      n_still = quo_document_time (fixture->document) - before <= 1 ? n_still + 1 : 0;
      if (n_still != STILL_FRAMES)
        continue;
      g_test_message ("%s", read_sentence (fixture));
      g_assert_cmpstr (read_sentence (fixture), !=, "");
    }
  g_test_message ("It plays for %.1f s", (double) now_us / G_USEC_PER_SEC);
  g_assert_cmpint (now_us, <, (gint64) 30 * G_USEC_PER_SEC);
  hands_rest (fixture->window);
}

/* Accepts the defaults of Ctrl+E. */
static GBytes *export(Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, name, NULL);
  g_autoptr (GtkWidget) dialog = NULL;

  hands_press (fixture->window, "ctrl+e");

  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (QUO_IS_EXPORT_DIALOG (l->data) && gtk_widget_get_visible (l->data))
      g_set_object (&dialog, l->data);
  g_assert_nonnull (dialog);
  quo_export_dialog_save (QUO_EXPORT_DIALOG (dialog), g_file_peek_path (file));
  wait_while (gtk_widget_get_visible (dialog));
  hands_rest (fixture->window);
  return g_file_load_bytes (file, NULL, NULL, NULL);
}

static gboolean
has_text (GBytes *svg, const char *text)
{
  return g_strstr_len (g_bytes_get_data (svg, NULL), (gssize) g_bytes_get_size (svg), text) != NULL;
}

static void
check_exports (Fixture *fixture, const Journey *journey)
{
  GdkClipboard *clipboard = gtk_widget_get_clipboard (GTK_WIDGET (fixture->window));
  g_autoptr (GBytes) svg = export(fixture, "main.svg");
  g_autoptr (GBytes) png = export(fixture, "main.png");
  g_autoptr (GdkTexture) texture = gdk_texture_new_from_bytes (png, NULL);
  g_autofree char *title
    = g_strdup_printf (">%s</text>",
                       quo_scenario_title (quo_document_scenario (fixture->document)));

  g_assert_true (has_text (svg, title));
  g_assert_true (has_text (svg, journey->first));
  g_assert_true (has_text (svg, journey->last));
  g_assert_false (has_text (svg, "class=\"playhead"));
  g_assert_cmpint (gdk_texture_get_width (texture), >, 600);
  gdk_clipboard_set_text (clipboard, "");
  do_action (fixture, "win.copy-picture");
  wait_until (
    gdk_content_formats_contain_mime_type (gdk_clipboard_get_formats (clipboard), "image/png"));
}

static void
save_and_reopen (Fixture *fixture)
{
  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, "mine.quorate.json", NULL);
  g_autoptr (QuoIntent) intent = quo_intent_new (fixture->window, QUO_INTENT_NOTHING, NULL);

  quo_window_save_chosen (fixture->window, file, intent);
  g_assert_true (quo_window_open (fixture->window, fixture->file));
  quo_document_wait (fixture->document);
  g_assert_false (quo_run_page_has_tabs (fixture->window->page));
  g_assert_true (gtk_widget_get_visible (pane_of (fixture, 1)));
  g_assert_true (quo_window_open (fixture->window, file));
  pause_at_end (fixture);
}

static void
starters_play_change_and_export (Fixture *fixture, gconstpointer data)
{
  for (guint i = 0; i < sample_size (QUO_N_LEADING_STARTERS, G_N_ELEMENTS (journeys)); i++)
    {
      const Journey *journey = &journeys[i];

      open_journey (fixture, journey);
      watch (fixture);
      check_exports (fixture, journey);
      click_to_play (fixture, "Show Me");
      pause_at_end (fixture);
      wait_until (shows (fixture->window, journey->outcome));
      g_assert_false (shows (fixture->window, "Try this:"));
      do_action (fixture, "win.undo");
      pause_at_end (fixture);
      g_assert_true (shows (fixture->window, "Try this:"));
      do_action (fixture, "win.redo");
      quo_document_wait_for_verdicts (fixture->document);
      g_assert_cmpint (quo_document_time (fixture->document), ==,
                       quo_document_end (fixture->document));
      save_and_reopen (fixture);
      assert_views (fixture, journey->view, journey->companion);
      wait_until (shows (fixture->window, journey->outcome));
    }
}

static void
tabs_and_algorithm_lead_back (Fixture *fixture, gconstpointer data)
{
  open_journey (fixture, &journeys[1]);
  g_assert_cmpint (ABS (gtk_widget_get_width (pane_of (fixture, 1)) - 340), <=, 2);
  hands_click (hands_find (pane_of (fixture, 0), "Sequence"));
  assert_views (fixture, "sequence", NULL);
  hands_click (hands_find (pane_of (fixture, 0), "Algorithm"));
  assert_views (fixture, "sequence", "algorithm");
  hands_press (fixture->window, "Escape");
  assert_views (fixture, "sequence", NULL);
  hands_click (hands_find (pane_of (fixture, 0), "States"));
  for (guint i = 0; i < 2; i++)
    {
      hands_click (hands_find (pane_of (fixture, 0), "Algorithm"));
      assert_views (fixture, "states", i == 0 ? "algorithm" : "network");
    }
  for (guint i = 0; i < 2; i++)
    do_action (fixture, "win.switch-layout");
  assert_views (fixture, "states", "network");
  resize_window (fixture, 1024, 600);
  wait_while (gtk_widget_get_visible (pane_of (fixture, 1)));
  resize_window (fixture, 1366, 768);
  wait_until (gtk_widget_get_visible (pane_of (fixture, 1)));
  hands_rest (fixture->window);
  hands_click (find_button (pane_of (fixture, 1), "Close This View"));
  assert_views (fixture, "states", NULL);
  hands_click (hands_find (pane_of (fixture, 0), "More"));
  hands_click (hands_find (pane_of (fixture, 0), "History"));
  assert_views (fixture, "history", NULL);
  g_assert_null (hands_find (pane_of (fixture, 0), "More"));
  hands_click (gtk_widget_get_last_child (gtk_widget_get_first_child (pane_of (fixture, 0))));
  hands_click (hands_find (pane_of (fixture, 0), "Show Beside"));
  hands_click (hands_find (pane_of (fixture, 0), "Monitor"));
  assert_views (fixture, "history", "monitor");
}

static QuoTime
add_fault_at_end (Fixture *fixture, const Journey *journey, const char *fault)
{
  open_journey (fixture, journey);
  pause_at_end (fixture);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.act", "s", fault);
  g_assert_true (quo_player_is_playing (quo_window_player (fixture->window)));

  QuoTime time = quo_document_time (fixture->document);

  quo_player_pause (quo_window_player (fixture->window));
  quo_document_set_time (fixture->document, 0);
  quo_document_wait_for_verdicts (fixture->document);
  return time;
}

static void
a_fault_without_consequences_starts_earlier (Fixture *fixture, gconstpointer data)
{
  g_assert_cmpint (add_fault_at_end (fixture, &journeys[3], "{\"do\":\"isolate\",\"node\":\"L\"}"),
                   ==, 20 * QUO_MILLISECOND);
  wait_until (shows (fixture->window, "no value on L"));
  do_action (fixture, "win.undo");
  g_assert_cmpint (add_fault_at_end (fixture, &journeys[1], "{\"do\":\"crash\",\"node\":\"A\"}"),
                   ==, 600 * QUO_MILLISECOND);
  wait_until (shows (fixture->window, "C replaced A"));
  watch (fixture);
  g_assert_nonnull (strstr (read_sentence (fixture), "C becomes leader"));
  quo_document_set_time (fixture->document, 650 * QUO_MILLISECOND);
  g_assert_cmpstr (read_sentence (fixture), ==, "");
  do_action (fixture, "win.undo");
}

static double
locate_node (Fixture *fixture, guint node)
{
  QuoDiagramView *view = quo_pane_diagram_view (QUO_PANE (pane_of (fixture, 0)));
  g_autoptr (QuoScene) scene = quo_diagram_view_capture (view, FALSE, QUO_FIGURE_AXIS);
  QuoBox box = { 0 };

  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
  return box.x;
}

/* A is a candidate from 174.7 ms, and the leader from 214.7 ms. */
static void
a_node_travels_while_the_others_keep_their_seats (Fixture *fixture, gconstpointer data)
{
  guint n_moves = 0;

  open_journey (fixture, &journeys[1]);
  quo_document_set_time (fixture->document, 160 * QUO_MILLISECOND);
  quo_player_play (quo_window_player (fixture->window));

  double a = locate_node (fixture, 0), b = locate_node (fixture, 1);

  for (QuoTime ms = 160; ms < 230; ms++)
    {
      quo_document_set_time (fixture->document, ms * QUO_MILLISECOND);
      g_assert_cmpfloat (locate_node (fixture, 1), ==, b);
      g_assert_cmpfloat (ABS (locate_node (fixture, 0) - a), <, 80);
      n_moves += locate_node (fixture, 0) != a ? 1 : 0;
      a = locate_node (fixture, 0);
    }
  g_assert_cmpuint (n_moves, >, 15);
  quo_player_pause (quo_window_player (fixture->window));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "starters-play-change-and-export", starters_play_change_and_export },
    { "tabs-and-algorithm-lead-back", tabs_and_algorithm_lead_back },
    { "a-fault-without-consequences-starts-earlier", a_fault_without_consequences_starts_earlier },
    { "a-node-travels-while-the-others-keep-their-seats",
      a_node_travels_while_the_others_keep_their_seats },
  };

  return run_journeys (argc, argv, "/ui/window/four-diagrams/", claims, G_N_ELEMENTS (claims));
}
