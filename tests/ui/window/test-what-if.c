/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What If, with the real pointer and keyboard. */

#include "base/each.h"
#include "canvas/gestures/gesture.h"
#include "canvas/overlays/overlays.h"
#include "common/transcript.h"
#include "document/answer.h"
#include "document/preview.h"
#include "widget/pane/what-if-panel.h"

#include "journey.h"

#include "export.h"
#include "starters.h"

#define PROGRAM "window/what-if"

static GtkWidget *
find_panel (Fixture *fixture)
{
  return find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_WHAT_IF_PANEL);
}

static void
wait_for_text (Fixture *fixture, const char *text)
{
  g_test_message ("waiting for “%s”", text);
  wait_until (shows (find_panel (fixture), text));
  wait_until_idle (fixture->window);
}

static QuoDiagramView *
turn_on (Fixture *fixture, const char *starter)
{
  starter_open (fixture, starter);
  hands_focus (fixture->window);

  QuoDiagramView *view = starter_view (fixture, "figure");

  click_label (fixture, "What If");
  wait_for_text (fixture, "What was tried");
  g_assert_cmpstr (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id, ==, "figure");
  return view;
}

/* Returns the bounds of the first badge that the view draws, or an empty box. */
static QuoBox
find_badge (QuoDiagramView *view)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_label (scene, i) != NULL
        && strstr (quo_scene_get_label (scene, i), "the run would") != NULL)
      return quo_scene_get_bounds (scene, i);
  return (QuoBox){ 0 };
}

static const QuoWhatIfMark *
get_mark (const QuoWhatIf *result, guint nth)
{
  g_assert_cmpuint (nth, <, result->marks->len);
  return &g_array_index (result->marks, QuoWhatIfMark, nth);
}

static gboolean
has_finding (const QuoAnswer *answer, const char *id)
{
  quo_each (const QuoFinding, finding, answer->findings)
    if (quo_finding_is_bad (finding) && g_str_equal (finding->kind->id, id))
      return TRUE;
  return FALSE;
}

static void
check_and_undo (Fixture *fixture, const QuoWhatIfMark *mark, const QuoWhatIfVariant *variant)
{
  wait_for_text (fixture, "without a further fault");

  QuoScenario *scenario = quo_document_scenario (fixture->document);

  g_assert_cmpint (quo_scenario_action_time (scenario, 1), ==, variant->time);
  g_assert_cmpint (quo_scenario_until (scenario), ==, variant->until);
  g_assert_true (has_finding (quo_document_answer (fixture->document), mark->harm.finding));
  if (variant == mark->lead)
    g_assert_cmpstr (quo_document_answer (fixture->document)->plain_headline, ==, mark->headline);
  do_action (fixture, "win.undo");
  g_assert_false (quo_document_is_modified (fixture->document));
  wait_for_text (fixture, "What was tried");
}

static void
each_click_gives_the_answer_of_its_tooltip (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = turn_on (fixture, "two-phase-commit");
  g_autoptr (QuoWhatIf) result
    = quo_what_if_ref (quo_canvas_what_if (quo_diagram_view_canvas (view)));
  const QuoWhatIfMark *mark = get_mark (result, 0);

  quo_each_pointer (const QuoWhatIfVariant, variant, mark->variants)
    {
      QuoBox badge = find_badge (view);
      QuoPoint point;

      g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), variant->node,
                                             variant->time, &point));
      hands_click_at (view, GDK_BUTTON_PRIMARY, point.x, badge.y + badge.height / 2);

      gboolean is_on_badge = point.x >= badge.x && point.x <= badge.x + badge.width;

      check_and_undo (fixture, mark, is_on_badge ? mark->lead : variant);
    }
}

static void
the_list_works_by_keyboard (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = turn_on (fixture, "primary-backup");
  g_autoptr (QuoWhatIf) result
    = quo_what_if_ref (quo_canvas_what_if (quo_diagram_view_canvas (view)));

  gtk_widget_grab_focus (GTK_WIDGET (view));
  hands_press (fixture->window, "Tab");
  /* The last row is that of a lost disk. */
  const QuoWhatIfRow *row = &g_array_index (result->rows, QuoWhatIfRow, result->rows->len - 2);

  for (guint i = 1; i < row->marks->row; i++)
    hands_press (fixture->window, "Down");
  gtk_test_accessible_assert_property (gtk_window_get_focus (GTK_WINDOW (fixture->window)),
                                       GTK_ACCESSIBLE_PROPERTY_LABEL, row->marks->sentence);
  transcript_check (PROGRAM, "primary-backup", "lost message", row->marks->sentence);
  assert_mentions (row->marks->sentence, "“REPLICATE”", "A", "B", "Stale read");
  g_assert_cmpint (row->marks->lead->fault, ==, QUO_WHAT_IF_DROP);
  g_assert_cmpint (row->marks->harm.outcome, ==, QUO_WHAT_IF_WRONG);
  /* The row expands into its other mark. */
  hands_press (fixture->window, "Tab");
  hands_press (fixture->window, "space");
  wait_for_text (fixture, "from A to B arrived");
  hands_press (fixture->window, "Tab");
  hands_press (fixture->window, "Return");

  const QuoWhatIfMark *delay = &row->marks[row->n_marks - 1];

  g_assert_cmpint (delay->lead->fault, ==, QUO_WHAT_IF_DELAY);
  check_and_undo (fixture, delay, delay->lead);
}

static void
a_row_of_a_lost_disk_says_so_and_does_its_harm (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = turn_on (fixture, "primary-backup");
  g_autoptr (QuoWhatIf) result
    = quo_what_if_ref (quo_canvas_what_if (quo_diagram_view_canvas (view)));
  const QuoWhatIfMark *mark = get_mark (result, result->marks->len - 1);

  g_assert_cmpint (mark->lead->fault, ==, QUO_WHAT_IF_LOSE_DISK);
  g_assert_true (shows (find_panel (fixture), "Beyond crashes and network faults:"));
  click_label (fixture, mark->lead->condition);
  check_and_undo (fixture, mark, mark->lead);
}

static void
a_joined_row_names_its_nodes_and_unfolds_their_faults (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = turn_on (fixture, "causal-store");
  g_autoptr (QuoWhatIf) result
    = quo_what_if_ref (quo_canvas_what_if (quo_diagram_view_canvas (view)));
  const QuoWhatIfRow *row = &g_array_index (result->rows, QuoWhatIfRow, 0);

  g_assert_true (shows (find_panel (fixture), "does the same harm at B."));
  g_assert_false (shows (find_panel (fixture), "If B crashed"));
  g_assert_cmpuint (row->n_marks, ==, 2);
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (
                                  find_widget (find_panel (fixture), GTK_TYPE_TOGGLE_BUTTON)),
                                TRUE);
  wait_for_text (fixture, "If B crashed");
}

static void
the_list_opens_beneath_any_view (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "two-phase-commit");

  QuoDiagramView *view = starter_view (fixture, "sequence");

  click_label (fixture, "What If");
  wait_for_text (fixture, "What was tried");
  g_assert_cmpstr (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id, ==, "sequence");
  g_assert_true (shows (find_panel (fixture), "Only Figure has marks"));
  g_assert_cmpfloat (find_badge (view).width, ==, 0);

  g_autoptr (QuoWhatIf) result
    = quo_what_if_ref (quo_canvas_what_if (quo_diagram_view_canvas (view)));
  const QuoWhatIfMark *mark = get_mark (result, 0);

  click_label (fixture, mark->lead->condition);
  check_and_undo (fixture, mark, mark->lead);
  g_assert_cmpstr (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id, ==, "sequence");
  starter_view (fixture, "figure");
  wait_for_text (fixture, "Click a mark");
  g_assert_cmpfloat (find_badge (view).width, >, 0);
}

static void
set_write_quorum (Fixture *fixture, const char *size)
{
  g_autoptr (QuoScenario) next = quo_scenario_with_value (quo_document_scenario (fixture->document),
                                                          "/options/write-quorum", size, NULL);

  quo_document_edit (fixture->document, next, "W", TRUE);
}

static void
marks_follow_edits_and_are_never_outdated (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = turn_on (fixture, "quorum-store");

  set_write_quorum (fixture, "1");
  wait_for_text (fixture, "Stale read");
  quo_document_begin_preview (fixture->document);
  g_assert_cmpfloat (find_badge (view).width, ==, 0);
  quo_document_end_preview (fixture->document, NULL, NULL);
  wait_for_text (fixture, "Stale read");
  g_assert_cmpfloat (find_badge (view).width, >, 0);
  set_write_quorum (fixture, "2");
  g_assert_cmpfloat (find_badge (view).width, ==, 0);
  g_assert_false (shows (find_panel (fixture), "Stale read"));
  wait_for_text (fixture, "What was tried");
  g_assert_true (shows (find_panel (fixture), "No convergence"));
  g_assert_false (shows (find_panel (fixture), "Stale read"));
  /* The window closes while the next marks are sought. */
  set_write_quorum (fixture, "3");
  quo_document_wait (fixture->document);
}

static void
a_range_restricts_the_marks_and_the_export (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = turn_on (fixture, "two-phase-commit");
  const QuoPictureChoice choice = { .is_whole = TRUE, .format = QUO_EXPORT_SVG, .scale = 1 };

  quo_canvas_set_stretch (quo_diagram_view_canvas (view), 50 * QUO_MILLISECOND,
                          70 * QUO_MILLISECOND);
  wait_for_text (fixture, "occurred between 50 ms and 70 ms?");
  wait_for_text (fixture, "What was tried");

  const char *extent = get_mark (quo_canvas_what_if (quo_diagram_view_canvas (view)), 0)->extent;

  transcript_check (PROGRAM, "two-phase-commit", "extent", extent);
  assert_mentions (extent, "50 ms", "70 ms");

  g_autoptr (GBytes) svg = export_picture (fixture->document, view, &choice, NULL);

  g_assert_nonnull (g_strstr_len (g_bytes_get_data (svg, NULL), (gssize) g_bytes_get_size (svg),
                                  "occurred between 50 ms and 70 ms?"));
  click_label (fixture, "What If");
  g_assert_false (gtk_widget_get_visible (find_panel (fixture)));
  g_assert_null (quo_canvas_what_if (quo_diagram_view_canvas (view)));
}

static void
the_small_print_is_folded (Fixture *fixture, gconstpointer data)
{
  turn_on (fixture, "two-phase-commit");
  g_assert_false (shows (find_panel (fixture), "Tried one at a time"));
  click_label (fixture, "What was tried");
  wait_for_text (fixture, "Tried one at a time");
}

/* Only the last of many nodes has the update at first, so only its lane gets a mark. */
static void
a_marked_lane_comes_into_sight (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = turn_on (fixture, "two-phase-commit");
  const char *text = "{\"quorate\": 1, \"protocol\": \"gossip\", \"until\": \"300ms\","
                     " \"options\": {\"backup\": 2},"
                     " \"nodes\": [\"A\", \"B\", \"C\", \"D\", \"E\", \"F\", \"G\", \"H\", \"I\","
                     " \"J\", \"K\", \"L\"], \"script\": [{\"at\": \"20ms\", \"do\": \"update\","
                     " \"node\": \"L\", \"key\": \"news\", \"value\": \"hello\"}]}";
  g_autoptr (QuoScenario) gossip = quo_scenario_new_from_data ("gossip", text, strlen (text), NULL);

  quo_document_edit (fixture->document, gossip, "Gossip", TRUE);
  /* Another protocol opens in its own main view. */
  wait_until (!gtk_widget_get_visible (find_panel (fixture)));
  wait_until_idle (fixture->window);
  click_label (fixture, "What If");
  wait_for_text (fixture, "If L crashed");
  wait_for_text (fixture, "What was tried");
  starter_view (fixture, "figure");

  QuoBox badge = find_badge (view);

  g_assert_cmpfloat (badge.y, >, 0);
  g_assert_cmpfloat (badge.y + badge.height, <, gtk_widget_get_height (GTK_WIDGET (view)));
}

static void
an_exercise_does_not_offer_it (Fixture *fixture, gconstpointer data)
{
  turn_on (fixture, "vector-clocks");
  open_bundled (fixture, "task-block-a-commit");
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.layout", "s", "investigate");
  wait_until_idle (fixture->window);
  g_assert_true (shows (fixture->window, "More"));
  g_assert_false (shows (fixture->window, "What If"));
  g_assert_false (gtk_widget_get_visible (find_panel (fixture)));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "each-click-gives-the-answer-of-its-tooltip", each_click_gives_the_answer_of_its_tooltip,
      WITH_SIDEBAR },
    { "the-list-works-by-keyboard", the_list_works_by_keyboard, WITH_SIDEBAR },
    { "a-row-of-a-lost-disk-says-so-and-does-its-harm",
      a_row_of_a_lost_disk_says_so_and_does_its_harm, WITH_SIDEBAR },
    { "a-joined-row-names-its-nodes-and-unfolds-their-faults",
      a_joined_row_names_its_nodes_and_unfolds_their_faults, WITH_SIDEBAR },
    { "the-list-opens-beneath-any-view", the_list_opens_beneath_any_view, WITH_SIDEBAR },
    { "marks-follow-edits-and-are-never-outdated", marks_follow_edits_and_are_never_outdated,
      WITH_SIDEBAR },
    { "a-range-restricts-the-marks-and-the-export", a_range_restricts_the_marks_and_the_export,
      WITH_SIDEBAR },
    { "the-small-print-is-folded", the_small_print_is_folded, WITH_SIDEBAR },
    { "a-marked-lane-comes-into-sight", a_marked_lane_comes_into_sight, WITH_SIDEBAR },
    { "an-exercise-does-not-offer-it", an_exercise_does_not_offer_it, WITH_SIDEBAR },
  };

  return run_journeys (argc, argv, "/ui/window/what-if/", claims, G_N_ELEMENTS (claims));
}
