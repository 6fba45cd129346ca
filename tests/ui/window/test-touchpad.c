/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Scrolls and pinches through a Wayland compositor, which wayland-seat.py provides. */

#include "fixture.h"

#include "canvas/gestures/gesture.h"
#include "diagram/pages/registry.h"
#include "widget/timeline/scrubber.h"

#include <math.h>

static GSubprocess *seat;
static GDataInputStream *answers;

/* Returns the seat's answer, after the window has handled the events. */
G_GNUC_PRINTF (2, 3)
static gint64
send_input (Fixture *fixture, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *command = g_strdup_vprintf (format, arguments);
  va_end (arguments);

  gdk_display_sync (gdk_display_get_default ());
  g_assert_true (
    g_output_stream_printf (g_subprocess_get_stdin_pipe (seat), NULL, NULL, NULL, "%s\n", command));

  g_autofree char *answer = g_data_input_stream_read_line (answers, NULL, NULL, NULL);

  g_assert_nonnull (answer);
  gdk_display_sync (gdk_display_get_default ());
  wait_until_idle (fixture->window);
  return g_ascii_strtoll (answer, NULL, 10);
}

/* @x and @y are shares of the widget's size. */
static void
point_at (Fixture *fixture, gpointer widget, double x, double y)
{
  graphene_rect_t box;

  wait_until (gtk_window_is_active (GTK_WINDOW (fixture->window)));
  wait_until_idle (fixture->window);
  g_assert_true (gtk_widget_compute_bounds (widget, GTK_WIDGET (fixture->window), &box));
  send_input (fixture, "move %g %g", box.origin.x + x * box.size.width,
              box.origin.y + y * box.size.height);
}

static void
swipe_with_control (Fixture *fixture, double dy)
{
  send_input (fixture, "control 1");
  send_input (fixture, "swipe 0 %g", dy);
  send_input (fixture, "control 0");
}

static void
open_bundled (Fixture *fixture, const char *name)
{
  g_autofree char *path
    = g_strdup_printf ("%s/%s.quorate.json", g_getenv ("QUORATE_DATA_DIR"), name);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  wait_until_idle (fixture->window);
}

static QuoDiagramView *
show_view (Fixture *fixture, const char *id)
{
  QuoRunPage *page = quo_window_page (fixture->window);
  /* Algorithm opens beside the main diagram. */
  QuoPane *pane = quo_run_page_pane (page, g_str_equal (id, "algorithm") ? 1 : 0);
  QuoDiagramView *view = quo_pane_diagram_view (pane);

  g_test_message ("%s", id);
  quo_pane_set_view (quo_run_page_pane (page, 0), id);
  wait_until_idle (fixture->window);
  g_assert_cmpstr (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id, ==, id);
  g_assert_nonnull (quo_canvas_diagram (quo_diagram_view_canvas (view)));
  quo_canvas_fit (quo_diagram_view_canvas (view));
  point_at (fixture, view, 0.5, 0.5);
  return view;
}

/* Returns FALSE if there is no room to pan in that direction. */
static gboolean
check_pan (Fixture *fixture, GtkAdjustment *bar, const double *position, const char *swipe)
{
  if (gtk_adjustment_get_upper (bar) - gtk_adjustment_get_page_size (bar) < 30)
    return FALSE;
  gtk_adjustment_set_value (bar, 0);
  send_input (fixture, "%s", swipe);
  /* GTK multiplies the 30 px by up to 2.5, and may drop the first events. */
  g_assert_cmpfloat (*position, >=, 6);
  g_assert_cmpfloat (*position, <=, 76);
  return TRUE;
}

static void
check_view (Fixture *fixture, const char *id)
{
  QuoDiagramView *widget = show_view (fixture, id);
  GtkScrollable *scrollable = GTK_SCROLLABLE (widget);
  const QuoView *view = quo_canvas_view (quo_diagram_view_canvas (widget));
  double zoom = view->viewport.zoom;

  send_input (fixture, "swipe 0 30");
  g_assert_cmpfloat (view->viewport.zoom, ==, zoom);
  swipe_with_control (fixture, -30);
  g_assert_cmpfloat_with_epsilon (view->viewport.zoom / zoom, 1.2, 0.1);
  zoom = view->viewport.zoom;
  send_input (fixture, "pinch 1.5");
  g_assert_cmpfloat_with_epsilon (view->viewport.zoom / zoom, 1.5, 0.01);
  send_input (fixture, "pinch 8");
  zoom = view->viewport.zoom;

  gboolean pans_across = check_pan (fixture, gtk_scrollable_get_hadjustment (scrollable),
                                    &view->viewport.x, "swipe 30 0");
  gboolean pans_down = check_pan (fixture, gtk_scrollable_get_vadjustment (scrollable),
                                  &view->viewport.y, "swipe 0 30");

  g_assert_true (pans_across || pans_down);
  g_assert_cmpfloat (view->viewport.zoom, ==, zoom);
}

static void
every_view_pans_and_zooms (Fixture *fixture, gconstpointer data)
{
  static const char *const names[]
    = { "starters/raft", "starters/gossip", "starters/two-phase-commit" };
  g_autoptr (GHashTable) checked = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      open_bundled (fixture, names[i]);
      /* Alone, a store with one key would fit at every zoom and have no room to pan. */
      quo_run_page_show_beside (quo_window_page (fixture->window), "algorithm");
      quo_document_set_time (fixture->document, quo_document_end (fixture->document));
      for (guint k = 0; quo_diagram_pane_class (k) != NULL; k++)
        if (quo_diagram_pane_class (k)->is_offered (quo_document_run (fixture->document))
            && g_hash_table_add (checked, (gpointer) quo_diagram_pane_class (k)))
          check_view (fixture, quo_diagram_pane_class (k)->id);
    }
  g_assert_null (quo_diagram_pane_class (g_hash_table_size (checked)));
}

static guint
count_nodes_in_sight (QuoDiagramView *widget)
{
  const QuoView *view = quo_canvas_view (quo_diagram_view_canvas (widget));
  g_autoptr (GArray) nodes = quo_canvas_nodes_within (quo_diagram_view_canvas (widget),
                                                      (QuoBox){ 0, 0, (float) view->viewport.width,
                                                                (float) view->viewport.height });

  return nodes->len;
}

static void
a_graph_is_never_a_speck_or_blank (Fixture *fixture, gconstpointer data)
{
  static const char *const names[] = { "starters/raft", "starters/gossip" };
  static const double spots[][2] = { { 0.5, 0.5 }, { 0.06, 0.06 }, { 0.9, 0.1 }, { 0.5, 0.9 } };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      open_bundled (fixture, names[i]);

      QuoDiagramView *widget = show_view (fixture, "network");
      const QuoView *view = quo_canvas_view (quo_diagram_view_canvas (widget));
      guint n_nodes = quo_scenario_n_nodes (quo_document_scenario (fixture->document));

      send_input (fixture, "wheel 2");
      g_assert_cmpfloat_with_epsilon (view->viewport.zoom, 0.8, 0.01);
      for (guint k = 0; k < G_N_ELEMENTS (spots); k++)
        {
          point_at (fixture, widget, spots[k][0], spots[k][1]);
          send_input (fixture, "pinch 30");
          g_assert_cmpfloat (view->viewport.zoom, >=, 2);
          g_assert_cmpuint (count_nodes_in_sight (widget), >, 0);
          send_input (fixture, "pinch 0.02");
          g_assert_cmpfloat (view->viewport.zoom, >, 0.7);
          g_assert_cmpuint (count_nodes_in_sight (widget), ==, n_nodes);
        }
    }
}

static void
zooming_in_responds_after_zooming_out (Fixture *fixture, gconstpointer data)
{
  GtkAdjustment *bar
    = gtk_scrollable_get_hadjustment (GTK_SCROLLABLE (show_view (fixture, "history")));

  send_input (fixture, "pinch 0.1");
  send_input (fixture, "pinch 1.2");
  g_assert_cmpfloat (gtk_adjustment_get_upper (bar), >, 1.1 * gtk_adjustment_get_page_size (bar));
}

static void
the_time_under_the_pointer_stays (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "starters/raft");

  QuoDiagramView *widget = show_view (fixture, "sequence");
  const QuoView *view = quo_canvas_view (quo_diagram_view_canvas (widget));
  QuoPoint pointer = { (float) view->viewport.width / 2, (float) view->viewport.height / 2 },
           before, after;
  double zoom = view->viewport.zoom;
  QuoLaneSpot spot;

  g_assert_true (quo_gesture_lane_at (quo_diagram_view_canvas (widget), pointer, &spot));
  /* The time is rounded, and zooming magnifies its distance from the pointer. */
  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (widget), spot.participant,
                                         spot.time, &before));
  send_input (fixture, "pinch 6");
  g_assert_cmpfloat (view->viewport.zoom, >, 3);
  g_assert_true (
    quo_gesture_lane_point (quo_diagram_view_canvas (widget), spot.participant, spot.time, &after));
  g_assert_cmpfloat_with_epsilon (after.y,
                                  pointer.y + (before.y - pointer.y) * view->viewport.zoom / zoom,
                                  10);
}

static double
px_per_second (QuoScrubber *line)
{
  return quo_scrubber_x_at (line, QUO_SECOND) - quo_scrubber_x_at (line, 0);
}

static void
the_timeline_pans_and_zooms (Fixture *fixture, gconstpointer data)
{
  QuoScrubber *line = QUO_SCRUBBER (
    find_widget (find_widget (GTK_WIDGET (fixture->window), g_type_from_name ("QuoTimelineBar")),
                 QUO_TYPE_SCRUBBER));

  quo_document_set_time (fixture->document, QUO_SECOND);
  point_at (fixture, line, 0.5, 0.6);

  double middle = quo_scrubber_x_at (line, QUO_SECOND), natural = px_per_second (line);

  send_input (fixture, "swipe 30 0");

  QuoTime time = quo_document_time (fixture->document);

  g_assert_cmpfloat_with_epsilon (quo_scrubber_x_at (line, time), middle + 30, 1);
  send_input (fixture, "pinch 2");
  g_assert_cmpfloat_with_epsilon (px_per_second (line) / natural, 2, 0.01);
  g_assert_cmpfloat_with_epsilon (quo_scrubber_x_at (line, QUO_SECOND), middle, 2);
  send_input (fixture, "swipe 30 0");
  g_assert_cmpfloat_with_epsilon (quo_scrubber_x_at (line, QUO_SECOND), middle - 30, 2);
  swipe_with_control (fixture, -30);
  g_assert_cmpfloat_with_epsilon (px_per_second (line) / natural, 2.4, 0.2);
  g_assert_cmpint (quo_document_time (fixture->document), ==, time);

  do_action (fixture, "win.end-of-time");
  g_assert_cmpfloat (quo_scrubber_x_at (line, 2 * QUO_SECOND), <, 2 * middle);
  send_input (fixture, "pinch 0.1");
  g_assert_cmpfloat_with_epsilon (px_per_second (line), natural, 0.01);

  send_input (fixture, "pinch 10");
  open_bundled (fixture, "starters/raft");
  g_assert_cmpint (quo_scrubber_time_at (line, 0), ==, 0);
  g_assert_cmpint (quo_scrubber_time_at (line, gtk_widget_get_width (GTK_WIDGET (line))), ==,
                   quo_document_end (fixture->document));
}

/* The window is closed during the second presentation. */
static void
presenting_keeps_the_screen_awake (Fixture *fixture, gconstpointer data)
{
  g_assert_cmpint (send_input (fixture, "count_inhibitors"), ==, 0);
  for (int i = 1; i <= 3; i++)
    {
      do_action (fixture, "win.present");
      wait_until_idle (fixture->window);
      g_assert_cmpint (send_input (fixture, "count_inhibitors"), ==, i % 2);
    }
}

/* GDK warns when a tooltip changes under sway 1.7, which cannot move popups. */
static GLogWriterOutput
write_log (GLogLevelFlags level, const GLogField *fields, gsize n_fields, gpointer data)
{
  for (gsize i = 0; i < n_fields; i++)
    if (g_str_equal (fields[i].key, "MESSAGE")
        && g_str_has_prefix (fields[i].value, "Compositor doesn't support moving popups"))
      return G_LOG_WRITER_HANDLED;
  return g_log_writer_default (level, fields, n_fields, data);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-view-pans-and-zooms", every_view_pans_and_zooms },
    { "a-graph-is-never-a-speck-or-blank", a_graph_is_never_a_speck_or_blank },
    { "zooming-in-responds-after-zooming-out", zooming_in_responds_after_zooming_out },
    { "the-time-under-the-pointer-stays", the_time_under_the_pointer_stays },
    { "the-timeline-pans-and-zooms", the_timeline_pans_and_zooms },
    { "presenting-keeps-the-screen-awake", presenting_keeps_the_screen_awake },
  };
  g_autofree char *sway = g_find_program_in_path ("sway");

  if (sway == NULL && g_getenv ("QUORATE_REQUIRE_WAYLAND") == NULL)
    {
      g_print ("1..0 # SKIP sway is not installed\n");
      return 0;
    }
  g_test_init (&argc, &argv, NULL);
  g_log_set_writer_func (write_log, NULL, NULL);

  g_autofree char *script = g_test_build_filename (G_TEST_DIST, "ui/window/wayland-seat.py", NULL);

  seat = g_subprocess_new (G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE, NULL,
                           g_getenv ("QUORATE_TEST_PYTHON"), script, NULL);
  g_assert_nonnull (seat);
  answers = g_data_input_stream_new (g_subprocess_get_stdout_pipe (seat));

  g_autofree char *display = g_data_input_stream_read_line (answers, NULL, NULL, NULL);

  g_assert_nonnull (display);
  g_setenv ("WAYLAND_DISPLAY", display, TRUE);
  g_setenv ("GDK_BACKEND", "wayland", TRUE);
  use_private_home ();
  g_assert_true (gtk_init_check ());

  int status = run_claims (argc, argv, "/ui/window/touchpad/", claims, G_N_ELEMENTS (claims));

  g_output_stream_close (g_subprocess_get_stdin_pipe (seat), NULL, NULL);
  g_assert_true (g_subprocess_wait_check (seat, NULL, NULL));
  return status;
}
