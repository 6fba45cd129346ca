/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The slides of a run are presented and exported, with the pointer and the keyboard. */

#include "choosers.h"
#include "gate.h"

#include "widget/progress-strip.h"

#define COMMIT                                                                                     \
  "{ 'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'A', 'B'], 'clients': [{ 'id': " \
  "'app', 'at': 'C' }],"                                                                           \
  "  'script': [{ 'at': '10ms', 'do': 'write', 'client': 'app', 'key': 'x', 'value': 1 }]%s }"

static void
open_commit (Fixture *fixture, const char *more, const char *view)
{
  g_autofree char *text = g_strdup_printf (COMMIT, more);
  g_autofree char *name = g_strconcat (view, ".quorate.json", NULL);
  g_autoptr (GFile) file = write_file (fixture, name, g_strdelimit (text, "'", '"'));

  open_paused (fixture, file);
  show_views (fixture->window, view, NULL);
  wait_until_idle (fixture->window);
}

static QuoStage *
get_stage (Fixture *fixture)
{
  return quo_presentation_stage (fixture->window->presentation);
}

/* Returns whether a text of the slide has @part, and its middle on the stage. */
static gboolean
find_text (Fixture *fixture, const char *part, QuoPoint *ret_at)
{
  double scale = 1;
  QuoScene *scene = quo_stage_scene (get_stage (fixture), &scale);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *text = quo_scene_get_text (scene, i);
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (text == NULL
          || (ret_at != NULL ? !g_str_equal (text, part) : strstr (text, part) == NULL))
        continue;
      if (ret_at != NULL)
        *ret_at = (QuoPoint){ (float) (scale * (box.x + box.width / 2)),
                              (float) (scale * (box.y + box.height / 2)) };
      return TRUE;
    }
  return FALSE;
}

static gboolean
slide_has (Fixture *fixture, const char *part)
{
  return find_text (fixture, part, NULL);
}

static void
present (Fixture *fixture)
{
  hands_press (fixture->window, "F11");
  wait_until (fixture->window->presentation != NULL && slide_has (fixture, "1/"));
  wait_until_idle (fixture->window);
}

/* Presses Space until the slide has @part. */
static void
go_on_to (Fixture *fixture, const char *part)
{
  for (guint i = 0; !slide_has (fixture, part); i++)
    {
      g_assert_cmpuint (i, <, 40);
      hands_press (fixture->window, "space");
      settle ();
    }
}

static void
present_reveals_the_active_view (Fixture *fixture, gconstpointer data)
{
  open_commit (fixture, ", 'until': '500ms'", "sequence");
  quo_document_set_time (fixture->document, 400 * QUO_MILLISECOND);
  present (fixture);
  g_assert_false (slide_has (fixture, "vote YES"));
  g_assert_cmpint (quo_document_time (fixture->document), <, 100 * QUO_MILLISECOND);
  hands_press (fixture->window, "space");
  wait_until (slide_has (fixture, "2/"));
  hands_press (fixture->window, "Left");
  wait_until (slide_has (fixture, "1/"));
  go_on_to (fixture, "T1 committed");
  go_on_to (fixture, "COMMIT");
  hands_press (fixture->window, "Escape");
  wait_until (fixture->window->presentation == NULL);
}

/* The caption precedes the excerpt that Figure draws of this workload. */
static void
a_caption_at_time_0_is_presented (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path
    = g_test_build_filename (G_TEST_DIST, "ui/diagram/figures/early-caption.quorate.json", NULL);
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));

  g_autoptr (GFile) file = write_file (fixture, "early-caption.quorate.json", text);

  open_paused (fixture, file);
  show_views (fixture->window, "figure", NULL);
  wait_until_idle (fixture->window);
  present (fixture);
  g_assert_true (slide_has (fixture, "All nodes start.") && slide_has (fixture, "coordinator"));
  g_assert_false (slide_has (fixture, "PREPARE"));
  hands_press (fixture->window, "Escape");
  wait_until (fixture->window->presentation == NULL);
}

/* Clicks @node on the first slide, and looks for a slide that has @expected. */
static void
check_crash (Fixture *fixture, const char *node, const char *expected)
{
  guint n_faults = quo_scenario_n_faults (quo_document_scenario (fixture->document));
  QuoPoint at;

  present (fixture);
  g_assert_true (find_text (fixture, node, &at));
  hands_click_at (get_stage (fixture), GDK_BUTTON_PRIMARY, at.x, at.y);
  wait_until (quo_scenario_n_faults (quo_document_scenario (fixture->document)) == n_faults + 1);
  wait_until_idle (fixture->window);
  for (guint i = 0; i < 10; i++)
    hands_press (fixture->window, "Left");
  go_on_to (fixture, expected);
  hands_press (fixture->window, "Escape");
  hands_press (fixture->window, "ctrl+z");
  wait_until_idle (fixture->window);
}

static void
a_click_crashes_a_node_on_the_slide (Fixture *fixture, gconstpointer data)
{
  open_commit (fixture, ", 'until': '500ms'", "figure");
  check_crash (fixture, "B", "B crashes");
  /* This run has no end. */
  open_commit (fixture, "", "sequence");
  check_crash (fixture, "B", "B crashes");
}

static void
a_caption_outlasts_a_crash_on_its_slide (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios",
                                                      "two-phase-commit.quorate.json", NULL);

  open_commit (fixture, ", 'until': '500ms', 'story': [{ 'at': '15ms', 'text': 'Mine.' }]",
               "network");
  check_crash (fixture, "B", "Mine.");
  open_paused (fixture, file);
  go_to_page (fixture, "simulation");
  show_views (fixture->window, "network", NULL);
  check_crash (fixture, "P3", "P3 crashes");
}

static void
the_menu_exports_the_active_view (Fixture *fixture, gconstpointer data)
{
  open_commit (fixture, ", 'until': '500ms'", "sequence");

  GtkWidget *dialog = open_dialog (fixture, "Slides");

  g_assert_true (shows (control (dialog, "source"), "Sequence"));
  g_assert_true (shows (control (dialog, "format"), "PDF"));
  wait_until (shows (dialog, "slides; 1600 × 900"));
  hands_click (control (dialog, "export_button"));

  g_autofree char *path = prepare_chooser (fixture);
  g_autofree char *bytes = NULL;

  accept_chooser ();
  wait_until (shows (fixture->window, "Exported to"));
  g_assert_true (g_file_get_contents (path, &bytes, NULL, NULL));
  g_assert_true (g_str_has_prefix (bytes, "%PDF"));
}

static void
open_starter (Fixture *fixture, const char *card)
{
  click_label (fixture, card);
  wait_until (quo_player_is_playing (quo_window_player (fixture->window)));
  hands_press (fixture->window, "End");
  wait_until_idle (fixture->window);
}

static void
press_for (Fixture *fixture, const char *key, const char *part)
{
  hands_press (fixture->window, key);
  wait_until (slide_has (fixture, part));
  wait_until_idle (fixture->window);
}

static void
click_node (Fixture *fixture, const char *node)
{
  QuoPoint at;

  g_assert_true (find_text (fixture, node, &at));
  hands_click_at (get_stage (fixture), GDK_BUTTON_PRIMARY, at.x, at.y);
}

static void
assert_diagram_stands_in (Fixture *fixture)
{
  g_assert_true (slide_has (fixture, "candidate"));
  g_assert_false (slide_has (fixture, "A becomes leader"));
  g_assert_false (slide_has (fixture, "term 2"));
}

static void
present_stops_at_a_fault (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Raft state transitions");
  present (fixture);
  press_for (fixture, "space", "A becomes leader");
  wait_until (slide_has (fixture, "no-op"));
  /* These come after the handlers of the slides. */
  g_signal_connect_swapped (fixture->document, "notify::scenario",
                            G_CALLBACK (assert_diagram_stands_in), fixture);
  g_signal_connect_swapped (fixture->document, "run-replaced",
                            G_CALLBACK (assert_diagram_stands_in), fixture);
  click_node (fixture, "A");
  wait_until (slide_has (fixture, "A crashes"));
  wait_until_idle (fixture->window);
  g_signal_handlers_disconnect_by_func (fixture->document, assert_diagram_stands_in, fixture);
  g_assert_true (slide_has (fixture, "A crashes") && slide_has (fixture, "3/"));
  g_assert_false (quo_player_is_playing (quo_window_player (fixture->window)));
  g_assert_false (shows (fixture->window->presentation, "A crashes"));

  QuoTime crashed = quo_document_time (fixture->document);

  /* The fault has not undone what the class has seen. */
  press_for (fixture, "Left", "A becomes leader");
  press_for (fixture, "space", "A crashes");
  wait_until (quo_document_time (fixture->document) == crashed);
  click_node (fixture, "A");
  wait_until (slide_has (fixture, "A restarts") && slide_has (fixture, "4/"));
}

static void
click_control (Fixture *fixture, const char *label)
{
  hands_glide (get_stage (fixture), 20, 20);
  hands_glide (get_stage (fixture), 40, 40);
  click_label (fixture, label);
}

static void
the_pointer_brings_the_controls (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Raft state transitions");
  present (fixture);
  wait_until (hands_find (fixture->window, "Leave") == NULL);
  click_control (fixture, "Next");
  wait_until (slide_has (fixture, "2/") && hands_find (fixture->window, "2/") != NULL);
  click_control (fixture, "Previous");
  wait_until (slide_has (fixture, "1/") && hands_find (fixture->window, "1/") != NULL);
  press_for (fixture, "End", "Linearizability holds");
  press_for (fixture, "Home", "A starts an election");
  click_control (fixture, "Leave");
  wait_until (fixture->window->presentation == NULL);
}

static void
check_picture (Fixture *fixture, const char *item, const char *title)
{
  GtkWidget *dialog = open_dialog (fixture, item);
  GObject *chosen = gtk_drop_down_get_selected_item (GTK_DROP_DOWN (control (dialog, "source")));

  g_assert_cmpstr (gtk_string_object_get_string (GTK_STRING_OBJECT (chosen)), ==, title);
  gtk_window_close (GTK_WINDOW (dialog));
  hands_focus (fixture->window);
}

static void
both_panes_are_exported_and_presented (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Gossip spread");
  check_picture (fixture, "Slides", "Network and Spread");
  check_picture (fixture, "Animation", "Network and Spread");
  present (fixture);
  g_assert_true (slide_has (fixture, "Nodes reached") && slide_has (fixture, "first contact"));
  hands_press (fixture->window, "Escape");
  show_views (fixture->window, "network", NULL);
  wait_until_idle (fixture->window);
  check_picture (fixture, "Slides", "Network");
}

/* Returns the Cancel button of the presentation's progress, or NULL while that is not shown. */
static GtkWidget *
find_cancel (Fixture *fixture)
{
  GtkWidget *strip
    = find_widget (GTK_WIDGET (fixture->window->presentation), QUO_TYPE_PROGRESS_STRIP);
  GtkRevealer *revealer = GTK_REVEALER (find_widget (strip, GTK_TYPE_REVEALER));

  return gtk_revealer_get_child_revealed (revealer) ? find_button (strip, "_Cancel") : NULL;
}

/* Presents a run without an end, whose slides need a simulation of their own. */
static void
present_behind_gate (Fixture *fixture)
{
  g_autoptr (GFile) file
    = write_file (fixture, "endless.quorate.json",
                  "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\", \"B\", \"C\"] }");

  open_paused (fixture, file);
  show_views (fixture->window, "network", NULL);
  wait_until_idle (fixture->window);
  close_gate ();
  hands_press (fixture->window, "F11");
  wait_until (fixture->window->presentation != NULL && find_cancel (fixture) != NULL);
  g_assert_true (shows (fixture->window->presentation, "Preparing the slides…"));
}

static void
slow_slides_can_be_cancelled (Fixture *fixture, gconstpointer data)
{
  present_behind_gate (fixture);
  hands_click (find_cancel (fixture));
  wait_until (fixture->window->presentation == NULL);
  open_gate (fixture);
}

static void
present_shows_each_wait_until_it_ends (Fixture *fixture, gconstpointer data)
{
  QuoPoint at;

  present_behind_gate (fixture);
  open_gate (fixture);
  wait_until (slide_has (fixture, "1/") && find_cancel (fixture) == NULL);

  g_assert_true (find_text (fixture, "B", &at));
  close_gate ();
  hands_click_at (get_stage (fixture), GDK_BUTTON_PRIMARY, at.x, at.y);
  wait_until (find_cancel (fixture) != NULL);
  g_assert_true (shows (fixture->window->presentation, "Simulating…"));
  hands_click (find_cancel (fixture));
  open_gate (fixture);
  wait_until (slide_has (fixture, "1/") && find_cancel (fixture) == NULL);
  g_assert_cmpuint (quo_scenario_n_faults (quo_document_scenario (fixture->document)), ==, 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "present-reveals-the-active-view", present_reveals_the_active_view, AS_USER },
    { "a-caption-at-time-0-is-presented", a_caption_at_time_0_is_presented, AS_USER },
    { "a-click-crashes-a-node-on-the-slide", a_click_crashes_a_node_on_the_slide, AS_USER },
    { "a-caption-outlasts-a-crash-on-its-slide", a_caption_outlasts_a_crash_on_its_slide, AS_USER },
    { "the-menu-exports-the-active-view", the_menu_exports_the_active_view, AS_USER },
    { "present-stops-at-a-fault", present_stops_at_a_fault, AS_USER },
    { "the-pointer-brings-the-controls", the_pointer_brings_the_controls, AS_USER },
    { "slow-slides-can-be-cancelled", slow_slides_can_be_cancelled, AS_USER },
    { "present-shows-each-wait-until-it-ends", present_shows_each_wait_until_it_ends, AS_USER },
    { "both-panes-are-exported-and-presented", both_panes_are_exported_and_presented, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/slideshow/", claims, G_N_ELEMENTS (claims));
}
