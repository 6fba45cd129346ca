/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The workbench by keys and pointer alone. The tests only look at what came of them. */

#include "widget/timeline/scrubber.h"
#include "window/editor/form-field.h"

#include "fixture.h"
#include "hands.h"
#include "new.h"

#define MS QUO_MILLISECOND
/* Where the marks of actions stand on the time line, px. */
#define MARKS_Y 14

/* Two messages from A; each takes 100 ms. */
#define TWO                                                                       \
  "{ \"quorate\": 1, \"protocol\": \"vector-clocks\", \"until\": \"1s\","         \
  "  \"nodes\": [{\"id\": \"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}],"             \
  "  \"network\": {\"latency\": \"100ms\"}, \"script\": ["                        \
  "    {\"at\": \"100ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"B\"},"    \
  "    {\"at\": \"300ms\", \"do\": \"send\", \"node\": \"A\", \"to\": \"C\"}] }"

static QuoDiagramView *
sequence_of (QuoWindow *window)
{
  quo_document_wait (quo_window_document (window));
  quo_pane_set_view (quo_run_page_pane (quo_window_page (window), 0), "sequence");
  hands_rest (window);
  return quo_pane_diagram_view (quo_run_page_pane (quo_window_page (window), 0));
}

static QuoDiagramView *
open_two (Fixture *fixture)
{
  g_autoptr (GFile) file = write_file (fixture, "two.quorate.json", TWO);

  g_assert_true (quo_window_open (fixture->window, file));
  return sequence_of (fixture->window);
}

static GtkWidget *
wait_for_label (gpointer root, const char *text)
{
  wait_while (hands_find (root, text) == NULL);
  return hands_find (root, text);
}

/* Returns a second window that shows @text, or NULL. */
static gpointer
find_window (Fixture *fixture, const char *text)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (l->data != fixture->window && hands_find (l->data, text) != NULL)
      return l->data;
  return NULL;
}

static gpointer
wait_for_window (Fixture *fixture, const char *text)
{
  wait_until (find_window (fixture, text) != NULL);
  return find_window (fixture, text);
}

static void
from_a_cluster_to_the_picture_of_a_fault (Fixture *fixture, gconstpointer data)
{
  QuoWindow *window = fixture->window;
  guint n_before = hands_n_actions ();

  g_test_timer_start ();
  open_cluster (fixture, "three-regions");
  sequence_of (window);
  hands_click (wait_for_label (window, "More options"));
  hands_rest (window);
  hands_click (hands_find (window, "Injected bugs"));
  hands_click (find_widget (gtk_widget_get_ancestor (hands_find (window, "Ack before sync"),
                                                     QUO_TYPE_FORM_FIELD), GTK_TYPE_SWITCH));
  wait_until (quo_scenario_has_mistakes (quo_document_scenario (fixture->document)));
  hands_press (window, "alt+3");
  hands_press (window, "alt+m");

  QuoWindow *other = wait_for_window (fixture, "Show Why");
  QuoDocument *found = quo_window_document (other);

  g_assert_null (quo_document_file (found));
  wait_while (quo_document_selection (found) == 0);

  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (sequence_of (other)));
  guint64 blamed = quo_document_selection (found);

  g_test_message ("%u actions, %.1f seconds", hands_n_actions () - n_before,
                  g_test_timer_elapsed ());
  g_assert_cmpuint (hands_n_actions () - n_before, <=, 10);
  g_assert_cmpint (quo_trace_kind (quo_run_trace (quo_document_run (found)),
                                   (guint32) quo_thing_index (blamed)), ==, QUO_EVENT_VIOLATION);
  g_assert_true (quo_scene_find_by_id (scene, blamed, NULL));
  g_assert_cmpuint (quo_scenario_n_faults (quo_document_scenario (found)), <=, 7);
  /* What was searched is as it was. */
  g_assert_cmpuint (quo_scenario_n_nodes (quo_document_scenario (fixture->document)), ==, 5);
  gtk_window_destroy (GTK_WINDOW (other));
}

static void
a_search_stops_and_orders_are_counted (Fixture *fixture, gconstpointer data)
{
  g_autoptr (QuoScenario) slow
    = quo_scenario_with_value (quo_document_scenario (fixture->document), "/until", "600s", NULL);

  quo_document_set_scenario (fixture->document, slow, NULL);
  sequence_of (fixture->window);
  hands_press (fixture->window, "alt+3");
  idle_set_skips_jobs (TRUE);
  hands_click (hands_find (fixture->window, "Find a Counterexa"));
  g_assert_nonnull (hands_find (fixture->window, "Run "));
  hands_click (hands_find (fixture->window, "Stop"));
  wait_for_label (fixture->window, "Stopped. No violation found in");
  g_assert_null (hands_find (fixture->window, "Stopped. No violation found in 20000"));
  idle_set_skips_jobs (FALSE);

  open_two (fixture);
  hands_press (fixture->window, "alt+3");
  g_assert_null (hands_find (fixture->window, "Stopped. No violation found"));
  hands_press (fixture->window, "alt+v");
  /* The first message arrives before the second is sent, while it travels, or after it. */
  g_assert_nonnull (strstr (
    gtk_label_get_text (GTK_LABEL (wait_for_label (fixture->window, "Holds in all interleavings"))),
    "explored: 3,"));
}

/* Where the message to a node ends, and when it arrives: -1 for never. */
static QuoTime
arrival (Fixture *fixture, guint to, QuoPoint *ret_head)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (sequence_of (fixture->window)));
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 thing = quo_scene_get_id (scene, i);
      QuoPoint tail;
      QuoEvent send;

      if (quo_thing_kind (thing) != QUO_THING_EVENT
          || !quo_scene_get_ends (scene, i, &tail, ret_head))
        continue;
      quo_trace_read (trace, (guint32) quo_thing_index (thing), &send);
      if (send.kind == QUO_EVENT_SEND && send.to == to)
        return quo_trace_peer (trace, send.index) == QUO_NO_EVENT
                 ? -1 : quo_trace_time (trace, quo_trace_peer (trace, send.index));
    }
  g_assert_not_reached ();
}

static void
a_dragged_head_arrives_where_it_is_dropped (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_two (fixture);
  QuoPoint first, second;

  arrival (fixture, 1, &first);
  arrival (fixture, 2, &second);
  hands_drag (view, first.x, first.y, first.x, second.y);
  hands_press (fixture->window, "Escape");
  hands_release (view);
  g_assert_cmpint (arrival (fixture, 1, &first), ==, 200 * MS);

  hands_drag (view, first.x, first.y, first.x, second.y - 1);
  hands_release (view);
  g_assert_cmpfloat_with_epsilon (arrival (fixture, 1, &first), 390 * MS, 15 * MS);
  hands_press (fixture->window, "ctrl+z");
  g_assert_cmpint (arrival (fixture, 1, &first), ==, 200 * MS);
}

static void
a_held_message_waits_until_it_is_released (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_two (fixture);
  QuoScrubber *line = QUO_SCRUBBER (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_SCRUBBER));
  QuoPoint head;

  arrival (fixture, 1, &head);
  hands_click_at (view, GDK_BUTTON_SECONDARY, head.x - 12, head.y - 2);
  hands_click (hands_find (view, "Hold"));
  g_assert_cmpint (arrival (fixture, 1, &head), ==, -1);

  hands_click_at (line, GDK_BUTTON_PRIMARY, quo_scrubber_x_at (line, 700 * MS), 21);
  hands_click_at (view, GDK_BUTTON_SECONDARY, head.x - 2, head.y);
  hands_click (hands_find (view, "Release Now"));
  g_assert_cmpfloat_with_epsilon (arrival (fixture, 1, &head), 700 * MS, 3 * MS);
}

static void
an_action_is_moved_and_switched_off (Fixture *fixture, gconstpointer data)
{
  QuoScrubber *line = QUO_SCRUBBER (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_SCRUBBER));
  QuoPoint head;

  open_two (fixture);
  hands_drag (line, quo_scrubber_x_at (line, 300 * MS), MARKS_Y,
              quo_scrubber_x_at (line, 600 * MS), MARKS_Y);
  hands_release (line);
  g_assert_cmpint (arrival (fixture, 2, &head), ==, 700 * MS);

  hands_press (fixture->window, "o");
  sequence_of (fixture->window);
  g_assert_cmpuint (quo_sim_figure (quo_run_sim (quo_document_run (fixture->document)),
                                    QUO_FIGURE_SENT), ==, 1);
  hands_press (fixture->window, "o");
  g_assert_cmpint (arrival (fixture, 1, &head), ==, 200 * MS);
}

/* The middle of a thing among the names of the lifelines; -1 when it is not there. */
static double
x_of (Fixture *fixture, QuoThing kind, guint index)
{
  QuoBox box = { 0 };

  return quo_scene_get_id_bounds (quo_canvas_scene (
                                    quo_diagram_view_canvas (sequence_of (fixture->window))),
                                  quo_thing_id (kind, index), &box)
           ? box.x + box.width / 2
           : -1;
}

static void
a_lifeline_is_moved_and_folded_away (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_two (fixture);
  double left = x_of (fixture, QUO_THING_PARTICIPANT, 0);
  double right = x_of (fixture, QUO_THING_PARTICIPANT, 2);

  hands_drag (view, left, 14, right, 14);
  hands_release (view);
  g_assert_cmpfloat_with_epsilon (x_of (fixture, QUO_THING_PARTICIPANT, 0), right, 2);
  g_assert_cmpfloat_with_epsilon (x_of (fixture, QUO_THING_PARTICIPANT, 1), left, 2);
  hands_click_at (view, GDK_BUTTON_PRIMARY, right, 14);
  hands_press (fixture->window, "ctrl+Left");
  g_assert_cmpfloat_with_epsilon (x_of (fixture, QUO_THING_PARTICIPANT, 2), right, 2);

  hands_click_at (view, GDK_BUTTON_SECONDARY, left, 14);
  hands_click (hands_find (view, "Collapse Lifeline"));
  g_assert_cmpfloat (x_of (fixture, QUO_THING_PARTICIPANT, 1), ==, -1);
  hands_click_at (view, GDK_BUTTON_PRIMARY, x_of (fixture, QUO_THING_FOLDED, 0), 14);
  hands_click (hands_find (view, "Show the lifeline of B"));
  g_assert_cmpfloat_with_epsilon (x_of (fixture, QUO_THING_PARTICIPANT, 1), left, 2);
  /* All of it was one run. */
  g_assert_null (hands_find (fixture->window, "Compare"));
}

static void
the_event_list_leads_to_what_was_found (Fixture *fixture, gconstpointer data)
{
  GtkWidget *bar = GTK_WIDGET (quo_run_page_find_bar (quo_window_page (fixture->window)));

  open_two (fixture);
  hands_press (fixture->window, "ctrl+f");
  hands_press (fixture->window, "t o colon C");
  wait_for_label (bar, "1 found");
  hands_click (find_widget (bar, GTK_TYPE_MENU_BUTTON));
  hands_click (find_widget (find_widget (bar, GTK_TYPE_LIST_VIEW), GTK_TYPE_LABEL));
  g_assert_cmpint (quo_document_time (fixture->document), ==, 300 * MS);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "from-a-cluster-to-the-picture-of-a-fault", from_a_cluster_to_the_picture_of_a_fault },
    { "a-dragged-head-arrives-where-it-is-dropped", a_dragged_head_arrives_where_it_is_dropped },
    { "a-held-message-waits-until-it-is-released",
      a_held_message_waits_until_it_is_released, FULL_ONLY },
    { "an-action-is-moved-and-switched-off", an_action_is_moved_and_switched_off, FULL_ONLY },
    { "a-lifeline-is-moved-and-folded-away", a_lifeline_is_moved_and_folded_away, FULL_ONLY },
    { "a-search-stops-and-orders-are-counted", a_search_stops_and_orders_are_counted, FULL_ONLY },
    { "the-event-list-leads-to-what-was-found", the_event_list_leads_to_what_was_found },
  };
  g_autofree char *xdotool = g_find_program_in_path ("xdotool");

  if (xdotool == NULL)
    {
      g_print ("1..0 # SKIP xdotool is not installed\n");
      return 0;
    }
  return run_claims (argc, argv, "/ui/window/loop/", claims, G_N_ELEMENTS (claims));
}
