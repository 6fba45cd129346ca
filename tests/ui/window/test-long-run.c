/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A long run is laid out and searched beside the main thread's frames. */

#include "fixture.h"

#include "diagram/pages/registry.h"

static QuoRun *
lengthen (Fixture *fixture)
{
  g_autoptr (QuoScenario) longer
    = quo_scenario_with_value (quo_document_scenario (fixture->document), "/until", "300s", NULL);

  quo_document_set_scenario (fixture->document, longer, NULL);
  quo_document_wait (fixture->document);
  g_assert_cmpuint (quo_trace_length (quo_run_trace (quo_document_run (fixture->document))), >,
                    30000);
  return quo_document_run (fixture->document);
}

/* Each view is chosen while the one before it is still being made. */
static void
a_thread_makes_the_same_picture (Fixture *fixture, gconstpointer data)
{
  QuoRun *run = lengthen (fixture);
  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 1);
  QuoDiagramView *view = quo_pane_diagram_view (pane);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  for (const QuoDiagramClass *const *klass = quo_diagram_classes (); *klass != NULL; klass++)
    if ((*klass)->is_offered (run))
      {
        quo_pane_set_view (pane, "space-time");
        quo_pane_set_view (pane, (*klass)->id);

        g_autoptr (QuoDiagram) own = quo_diagram_new (*klass, run, metrics);
        g_autoptr (QuoScene) scene = quo_scene_new (metrics);
        g_autofree char *shown
          = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));
        g_autofree char *expected = NULL;

        quo_diagram_draw (own, quo_canvas_view (quo_diagram_view_canvas (view)), scene);
        expected = quo_scene_to_text (scene);
        g_assert_cmpstr (shown, ==, expected);
      }
}

static void
a_far_match_is_reached_when_the_search_ends (Fixture *fixture, gconstpointer data)
{
  lengthen (fixture);
  quo_document_set_time (fixture->document, 100 * QUO_SECOND);
  g_assert_true (quo_document_look_for (fixture->document, "from:alice", NULL, NULL));
  g_assert_false (quo_document_find_next (fixture->document, 1));
  wait_while (quo_document_is_finding (fixture->document));
  g_assert_cmpint (quo_document_time (fixture->document), ==, 500 * QUO_MILLISECOND);
}

static void
a_crowd_opens_in_two_different_views (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (
    fixture, "crowd.quorate.json",
    "{\"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1ms\", \"nodes\": {\"count\": 200}}");
  QuoPane *right = quo_run_page_pane (quo_window_page (fixture->window), 1);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  g_assert_cmpstr (quo_canvas_diagram_class (quo_pane_canvas (right))->id, !=,
                   quo_pane_view (quo_run_page_pane (quo_window_page (fixture->window), 0)));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-thread-makes-the-same-picture", a_thread_makes_the_same_picture },
    { "a-crowd-opens-in-two-different-views", a_crowd_opens_in_two_different_views },
    { "a-far-match-is-reached-when-the-search-ends", a_far_match_is_reached_when_the_search_ends },
  };

  return run_claims (argc, argv, "/ui/window/long-run/", claims, G_N_ELEMENTS (claims));
}
