/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The counts of routine messages in the sequence view, by pointer and keyboard. */

#include "fixture.h"
#include "hands.h"

static const char scenario[]
  = "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"200ms\","
    "  \"nodes\": [\"A\", \"B\", \"C\"], \"network\": { \"latency\": \"5ms\" },"
    "  \"script\": [{ \"at\": \"10ms\", \"do\": \"fire\", \"node\": \"A\","
    "                 \"timer\": \"election\" }] }";

typedef struct
{
  guint n_arrows;
  guint n_counted;
  guint64 count; /* the last one */
} Census;

static Census
take_census (QuoDiagramView *view)
{
  QuoView whole = *quo_canvas_view (quo_diagram_view_canvas (view));
  g_autoptr (QuoScene) scene
    = quo_scene_new (quo_scene_get_metrics (quo_canvas_scene (quo_diagram_view_canvas (view))));
  Census census = { 0 };

  whole.viewport.y = 0;
  whole.viewport.height = 4000;
  quo_diagram_draw (quo_canvas_diagram (quo_diagram_view_canvas (view)), &whole, scene);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoStyle style = quo_scene_get_style (scene, i);
      QuoPrimitive primitive = quo_scene_get_primitive (scene, i);

      census.n_arrows += (primitive == QUO_PRIMITIVE_LINE || primitive == QUO_PRIMITIVE_POLYLINE)
                         && (style == QUO_STYLE_MESSAGE || style == QUO_STYLE_MESSAGE_REPLY);
      if (primitive == QUO_PRIMITIVE_TEXT
          && quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_QUIET)
        {
          census.n_counted += (guint) g_ascii_strtoull (quo_scene_get_text (scene, i), NULL, 10);
          census.count = quo_scene_get_id (scene, i);
        }
    }
  return census;
}

static void
click_thing (QuoDiagramView *view, guint64 thing)
{
  QuoBox box;

  g_assert_true (
    quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)), thing, &box));
  hands_click_at (view, GDK_BUTTON_PRIMARY, box.x + box.width / 2, box.y + box.height / 2);
  hands_rest (view);
}

static void
a_click_expands_and_collapses_a_count (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (fixture, "counts.quorate.json", scenario);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  show_views (fixture->window, "network", "sequence");

  QuoDiagramView *view
    = quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 1));
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  Census before = take_census (view);
  guint n_sent = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    n_sent += quo_trace_kind (trace, i) == QUO_EVENT_SEND;
  g_assert_cmpuint (before.n_counted, >, 0);
  g_assert_cmpuint (before.n_arrows + before.n_counted, ==, n_sent);
  click_thing (view, before.count);
  g_assert_cmpuint (take_census (view).n_arrows, ==, n_sent);
  click_thing (view, before.count);
  g_assert_cmpuint (take_census (view).n_arrows, ==, before.n_arrows);
  hands_press (fixture->window, "f");
  g_assert_cmpuint (take_census (view).n_arrows, ==, n_sent);
  g_assert_cmpuint (take_census (view).n_counted, ==, 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-click-expands-and-collapses-a-count", a_click_expands_and_collapses_a_count },
  };
  g_autofree char *xdotool = g_find_program_in_path ("xdotool");

  if (xdotool == NULL)
    {
      g_print ("1..0 # SKIP xdotool is not installed\n");
      return 0;
    }
  return run_claims (argc, argv, "/ui/window/counts/", claims, G_N_ELEMENTS (claims));
}
