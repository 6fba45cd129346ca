/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An author touches up the figure with a real pointer and keyboard. */

#include "canvas/edits/edits.h"
#include "document/investigation.h"
#include "document/kept-runs.h"
#include "document/script.h"
#include "scenario/touch-ups.h"
#include "window/window-private.h"

#include "export.h"
#include "lesson.h"

#define CACHE                                                                                     \
  "{'quorate': 1, 'title': 'A stale cache', 'protocol': 'best-effort', 'until': '2s',"            \
  " 'nodes': ['postgres', 'redis'], 'options': {'propagation': 'nothing', 'time-to-live': '1s'}," \
  " 'clients': [{'id': 'warehouse', 'at': 'postgres'}, {'id': 'shop', 'at': 'redis'}],"           \
  " 'script': [{'at': '100ms', 'do': 'write', 'client': 'warehouse', 'key': 'x', 'value': 5},"    \
  "   {'at': '200ms', 'do': 'read', 'client': 'shop', 'key': 'x'},"                               \
  "   {'at': '400ms', 'do': 'write', 'client': 'warehouse', 'key': 'x', 'value': 0},"             \
  "   {'at': '600ms', 'do': 'read', 'client': 'shop', 'key': 'x'},"                               \
  "   {'at': '1500ms', 'do': 'read', 'client': 'shop', 'key': 'x'}],"                             \
  " 'story': [{'at': '300ms', 'text': 'Filled.'}, {'at': '1600ms', 'text': 'Outdated.'}]}"

static QuoDiagramView *figure;

/* Counts the texts that begin with @text, and finds the middle of the leftmost. */
static guint
count_drawn (const char *text, QuoPoint *ret_middle)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (figure));
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_str_has_prefix (quo_scene_get_text (scene, i), text))
      {
        QuoBox box = quo_scene_get_bounds (scene, i);

        if (ret_middle != NULL && (n == 0 || box.x < ret_middle->x))
          *ret_middle = (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
        n++;
      }
  return n;
}

static QuoPoint
find_drawn (const char *text)
{
  QuoPoint at = { 0 };

  g_test_message ("looking for %s", text);
  wait_until (count_drawn (text, &at) > 0);
  return at;
}

static void
open_figure (Fixture *fixture)
{
  g_autofree char *text = g_strdelimit (g_strdup (CACHE), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "cache.quorate.json", text);

  open_file (fixture, file);
  go_to_page (fixture, "simulation");

  QuoRunPage *page = quo_window_page (fixture->window);

  show_views (fixture->window, "figure", "network");
  figure = quo_pane_diagram_view (quo_run_page_pane (page, 0));
  quo_run_page_toggle_only (quo_window_page (fixture->window), 0);
  quo_document_wait_for_verdicts (fixture->document);
  wait_while (quo_document_is_investigating (fixture->document));
  wait_until_idle (fixture->window);
  hands_focus (fixture->window);
}

static void
click_in_pane (Fixture *fixture, const char *label)
{
  GtkWidget *pane = gtk_widget_get_ancestor (GTK_WIDGET (figure), QUO_TYPE_PANE);

  g_test_message ("clicking %s", label);
  wait_until (hands_find (pane, label) != NULL);
  wait_until_idle (fixture->window);
  hands_click (hands_find (pane, label));
}

static void
use_menu (Fixture *fixture, const char *text, const char *item)
{
  QuoPoint at = find_drawn (text);

  hands_click_at (figure, 3, at.x, at.y);
  click_in_pane (fixture, item);
}

static void
type_words (Fixture *fixture, const char *keys)
{
  wait_until (GTK_IS_TEXT_VIEW (gtk_window_get_focus (GTK_WINDOW (fixture->window))));
  hands_press (fixture->window, keys);
}

static void
rewrite (Fixture *fixture, const char *text, const char *keys)
{
  QuoPoint at = find_drawn (text);

  hands_glide (figure, at.x, at.y);
  hands_send (fixture->window, "click --repeat 2 --delay 1 1");
  type_words (fixture, keys);
}

static guint
count_stored (Fixture *fixture)
{
  return quo_json_length (quo_scenario_touch_ups (quo_document_scenario (fixture->document)));
}

static gboolean
exports (Fixture *fixture, const char *text)
{
  QuoPictureChoice choice
    = { .is_figure = TRUE, .is_whole = TRUE, .format = QUO_EXPORT_SVG, .scale = 1 };
  g_autoptr (GBytes) svg = export_picture (fixture->document, figure, &choice, NULL);

  return g_strstr_len (g_bytes_get_data (svg, NULL), (gssize) g_bytes_get_size (svg), text) != NULL;
}

static void
marks_are_hidden_and_restored (Fixture *fixture, gconstpointer data)
{
  open_figure (fixture);

  g_autoptr (QuoRun) run = quo_run_ref (quo_document_run (fixture->document));

  use_menu (fixture, "FETCH", "Hide");
  wait_until (count_drawn ("FETCH", NULL) == 1);
  use_menu (fixture, "warehouse", "Hide");
  find_drawn ("warehouse is hidden");
  g_assert_true (exports (fixture, "warehouse, with 2 operations and 4 messages; 1 mark"));
  g_assert_false (exports (fixture, "is hidden"));
  click_in_pane (fixture, "2 Hidden");
  click_in_pane (fixture, "Show");
  wait_until (count_drawn ("FETCH", NULL) == 2);

  QuoPoint stub = find_drawn ("Show");

  hands_click_at (figure, 1, stub.x, stub.y);
  wait_until (count_stored (fixture) == 0);
  use_menu (fixture, "FETCH", "Hide Every FETCH");
  wait_until (count_drawn ("FETCH", NULL) == 0);
  use_menu (fixture, "x = 0", "Hide");
  find_drawn ("…");
  click_in_pane (fixture, "2 Hidden");
  click_in_pane (fixture, "Show All");
  wait_until (count_stored (fixture) == 0);
  g_assert_true (quo_document_run (fixture->document) == run);
  hands_press (fixture->window, "ctrl+z");
  wait_until (count_drawn ("FETCH", NULL) == 0);
}

/* The figure skips the write of bob.1, so each lane shows that value only after a "…" chip. */
static void
a_reappearing_value_has_no_hide_item (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_for_path (
    g_test_get_filename (G_TEST_DIST, "regressions", "931000.quorate.json", NULL));

  open_paused (fixture, file);
  show_views (fixture->window, "figure", "network");
  figure = quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 0));
  quo_run_page_toggle_only (quo_window_page (fixture->window), 0);
  wait_until_idle (fixture->window);

  QuoPoint at = find_drawn ("x = bob.1");

  hands_click_at (figure, 3, at.x, at.y);
  wait_until (hands_find (figure, "Add Note") != NULL);
  g_assert_null (hands_find (figure, "Hide"));
}

static void
texts_are_edited_moved_and_saved (Fixture *fixture, gconstpointer data)
{
  open_figure (fixture);
  /* Only an export has a heading, to which a stored touch-up still applies. */
  g_assert_cmpuint (count_drawn ("A stale cache", NULL), ==, 0);
  g_assert_true (exports (fixture, ">A stale cache<"));
  quo_touch_up_apply (quo_diagram_view_canvas (figure), QUO_MARK_OF_KIND (QUO_TOUCH_TITLE),
                      quo_touch_kind_text_key (QUO_TOUCH_TITLE), quo_json_new_string ("On sale"),
                      "Edit a text");
  rewrite (fixture, "Filled.", "W a r m Return");
  use_menu (fixture, "FETCH", "Add Note");
  type_words (fixture, "M i s s Return");
  rewrite (fixture, "Miss", "N o Escape");

  QuoPoint at = find_drawn ("Miss");

  hands_drag (figure, at.x, at.y, at.x + 60, at.y - 30);
  hands_release (figure);
  wait_until (find_drawn ("Miss").x > at.x + 30);
  g_assert_cmpfloat_with_epsilon (find_drawn ("Miss").x, at.x + 60, 3);
  g_assert_cmpfloat_with_epsilon (find_drawn ("Miss").y, at.y - 30, 3);
  rewrite (fixture, "Miss", "C o l d Return");
  find_drawn ("Cold");
  do_action (fixture, "win.save");
  g_assert_true (quo_document_reload (fixture->document, NULL));
  quo_document_wait (fixture->document);
  g_assert_true (exports (fixture, ">On sale<") && exports (fixture, ">Warm<")
                 && exports (fixture, ">Cold<") && exports (fixture, ">Outdated.<"));
  g_assert_false (exports (fixture, "Filled."));

  g_autoptr (QuoScenario) fewer
    = quo_scenario_without_action (quo_document_scenario (fixture->document), 1);

  quo_document_edit (fixture->document, fewer, "Delete", TRUE);
  quo_document_wait (fixture->document);
  g_assert_cmpuint (count_drawn ("FETCH", NULL), >, 0);
  g_assert_cmpuint (count_drawn ("Cold", NULL), ==, 0);
  /* The touch-up of a heading does not apply while its caption is outdated. */
  wait_until (shows (fixture->window, "2 Not Applied"));
  hands_click (find_button (GTK_WIDGET (fixture->window), "Keep"));
  click_in_pane (fixture, "1 Not Applied");
  wait_until (shows (fixture->window, "“Cold” is not applied"));
  click_in_pane (fixture, "Remove");
  wait_until (count_stored (fixture) == 2);
}

static void
the_keyboard_suffices (Fixture *fixture, gconstpointer data)
{
  open_figure (fixture);
  gtk_widget_grab_focus (GTK_WIDGET (figure));
  hands_press (fixture->window, "Down Menu");
  wait_until (hands_find (figure, "Emphasize") != NULL);
  hands_press (fixture->window, "Return");
  wait_until (count_stored (fixture) == 1);

  g_autofree char *stored
    = quo_scenario_value_json (quo_document_scenario (fixture->document), "/touch-ups/0/emphasize");

  g_assert_cmpstr (stored, ==, "true");
  hands_press (fixture->window, "F2");
  type_words (fixture, "M i n e Return");

  QuoPoint at = find_drawn ("Mine");
  QuoBox chosen = { 0 };

  for (guint i = 0; i < 20 && !quo_boxes_overlap (&chosen, &(QuoBox){ at.x, at.y, 1, 1 }); i++)
    {
      hands_press (fixture->window, "Down");
      g_assert_true (quo_touch_up_locate (quo_diagram_view_canvas (figure), &chosen));
    }
  hands_press (fixture->window, "ctrl+Right");
  g_assert_cmpfloat_with_epsilon (find_drawn ("Mine").x, at.x + 12, 2);
}

static void
a_note_follows_its_action_and_its_run (Fixture *fixture, gconstpointer data)
{
  open_figure (fixture);
  use_menu (fixture, "FETCH", "Add Note");
  type_words (fixture, "M i s s Return");
  find_drawn ("Miss");

  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_of (fixture->document);
  g_autoptr (QuoScenario) moved
    = quo_script_with_shift (quo_document_scenario (fixture->document),
                             quo_document_run (fixture->document), 1, 30 * QUO_MILLISECOND, NULL);

  quo_document_edit (fixture->document, moved, "Move", TRUE);
  quo_document_wait (fixture->document);
  g_assert_cmpuint (count_drawn ("Miss", NULL), ==, 1);
  g_assert_cmpuint (quo_kept_runs_n (runs), ==, 2);
  quo_kept_runs_show (runs, 0);
  quo_document_wait (fixture->document);
  g_assert_cmpuint (count_drawn ("Miss", NULL), ==, 1);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "marks-are-hidden-and-restored", marks_are_hidden_and_restored },
    { "a-reappearing-value-has-no-hide-item", a_reappearing_value_has_no_hide_item, AS_USER },
    { "texts-are-edited-moved-and-saved", texts_are_edited_moved_and_saved },
    { "a-note-follows-its-action-and-its-run", a_note_follows_its_action_and_its_run },
    { "the-keyboard-suffices", the_keyboard_suffices },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/touch-up/", claims, G_N_ELEMENTS (claims));
}
