/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The longest step of the main thread while large runs are used in the real window: one
 * turn of the main loop, in processor time. It is given without and with GSK's renderer,
 * which paints what moves and, without a graphics card, all the rest of the window.
 *
 * Arguments, both optional: the name of one run, and the id of one view. The run "steps" measures
 * stepping through the starters, and distant jumps of the Algorithm view. */

#include "../ui/window/inside.h"
#include "bench.h"
#include "common/document.h"

#include "diagram/pages/registry.h"
#include "run/algorithm/stepper.h"
#include "window/application.h"

#define N_MOVES 12

static const struct
{
  const char *name;
  const char *members;
  const char *rate;
} runs[] = {
  { "small", "'nodes': {'count': 5, 'prefix': 'n'}, 'until': '5s'", "20/s" },
  { "million", "'nodes': {'count': 5, 'prefix': 'n'}, 'until': '1150s'", "20/s" },
  { "200-nodes", "'nodes': {'count': 200, 'prefix': 'n'}, 'until': '50s'", "5/s" },
  { "long-logs", "'nodes': {'count': 3, 'prefix': 'n'}, 'until': '505s',"
                 "'network': {'latency': '100us'}", "200/s" },
};

static QuoWindow *window;
static GArray *steps;        /* double, seconds; those since the last report */
static double longest_whole; /* with the renderer */
static double rendered;      /* in this turn */
static double render_start;
static gboolean is_painted;

/* The window's last child is drawn last: the renderer begins after it. */
static void
on_last_drawn (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer data)
{
  render_start = bench_thread ();
}

static void
on_painted (GdkFrameClock *clock, gpointer data)
{
  rendered += render_start > 0 ? bench_thread () - render_start : 0;
  render_start = 0;
  is_painted = TRUE;
}

static void
note_step (double start)
{
  double whole = bench_thread () - start;
  double own = whole - rendered;

  g_array_append_val (steps, own);
  longest_whole = MAX (longest_whole, whole);
  rendered = 0;
}

#define STEP(call)                   \
  G_STMT_START                       \
  {                                  \
    double start = bench_thread ();  \
    call;                            \
    note_step (start);               \
  }                                  \
  G_STMT_END

static void
wait_for_paint (void)
{
  for (is_painted = FALSE; !is_painted;)
    STEP (g_main_context_iteration (NULL, TRUE));
}

/* The diagram of a long run comes later than the rest of the window. */
static void
wait_for_frame (void)
{
  while (quo_document_is_running (quo_window_document (window)))
    STEP (g_main_context_iteration (NULL, TRUE));
  wait_for_paint ();
  for (guint i = 0; i < 2; i++)
    STEP (quo_canvas_diagram (quo_pane_canvas (quo_run_page_pane (quo_window_page (window), i))));
  wait_for_paint ();
}

static void
report (const char *what, const char *how)
{
  g_autofree char *name = g_strdup_printf ("  %s %s", what, how);
  guint n_long = 0;

  wait_for_frame ();
  for (guint i = 0; i < steps->len; i++)
    n_long += g_array_index (steps, double, i) > 0.016;

  g_autofree char *unit = g_strdup_printf ("ms, %u above 16; %.0f with the renderer", n_long,
                                           longest_whole * 1e3);

  bench_print (name, bench_quantile (&g_array_index (steps, double, 0), steps->len, 1) * 1e3,
               unit);
  g_array_set_size (steps, 0);
  longest_whole = 0;
}

static void
use_view (const char *id)
{
  QuoDocument *document = quo_window_document (window);
  QuoPane *pane = quo_run_page_pane (quo_window_page (window), g_str_equal (id, "algorithm"));
  GtkAdjustment *down
    = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (quo_pane_diagram_view (pane)));

  STEP (quo_pane_set_view (pane, id));
  report (id, "chosen");
  for (guint i = 1; i <= N_MOVES; i++)
    {
      STEP (quo_document_set_time (document, quo_document_end (document) / 101 * (i * 58 % 101)));
      wait_for_frame ();
    }
  report (id, "time dragged");
  for (guint i = 0; i < N_MOVES; i++)
    {
      STEP (gtk_adjustment_set_value (down, gtk_adjustment_get_value (down) - 120));
      wait_for_frame ();
    }
  report (id, "scrolled");
}

static void
use_tools (QuoDocument *document)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (document));
  guint32 event = quo_trace_find (trace, quo_document_time (document));
  g_autoptr (JsonNode) crash = json_from_string ("{\"do\": \"crash\", \"node\": \"n2\"}", NULL);

  STEP (quo_document_select (document, quo_thing_id (QUO_THING_EVENT, event)));
  report ("an event", "selected");
  STEP (quo_document_select (document, quo_thing_id (QUO_THING_PARTICIPANT, 0)));
  report ("a node", "selected");
  STEP (quo_document_look_for (document, "kind:AppendEntries to:n2", NULL, NULL));
  STEP (quo_document_find_next (document, 1));
  report ("messages", "found");
  STEP (quo_document_set_shows_only (document, TRUE));
  report ("messages", "shown alone");
  quo_document_set_shows_only (document, FALSE);
  quo_document_look_for (document, "", NULL, NULL);
  quo_document_select (document, 0);
  STEP (quo_document_act (document, json_node_get_object (crash), NULL));
  report ("a node", "crashed");
}

static void
open_run (guint nth)
{
  QuoDocument *document = quo_window_document (window);
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'raft', %s, 'clients': [{'id': 'alice',"
    " 'workload': {'rate': '%s', 'keys': 3}}]}", runs[nth].members, runs[nth].rate);
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("bench", g_strdelimit (json, "'", '"'), strlen (json), NULL);

  STEP (quo_document_set_scenario (document, scenario, NULL));
  wait_for_frame ();
  while (quo_document_verdicts (document) == NULL)
    wait_for_frame ();
  bench_print (runs[nth].name, quo_trace_length (quo_run_trace (quo_document_run (document))),
               "events");
  report ("the run", "opened");
}

static void
take_steps (const char *name)
{
  for (guint i = 0; i < N_MOVES; i++)
    {
      double start = bench_thread ();

      gtk_widget_activate_action (GTK_WIDGET (window), "win.step-forward", NULL);
      for (is_painted = FALSE; !is_painted;)
        g_main_context_iteration (NULL, TRUE);
      note_step (start);
    }
  report (name, "stepped and drawn");
}

/* A jump is compared with reading its step, which would block the window without a thread. */
static void
use_steps (void)
{
  static const char *const starters[] = { "raft", "two-phase-commit", "gossip", "quorum-store" };
  QuoDocument *document = quo_window_document (window);

  for (guint i = 0; i < G_N_ELEMENTS (starters); i++)
    {
      g_autofree char *path = g_strconcat (g_getenv ("QUORATE_DATA_DIR"), "/starters/", starters[i],
                                           QUO_SCENARIO_SUFFIX, NULL);
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);

      quo_document_set_scenario (document, scenario, NULL);
      quo_document_wait_for_verdicts (document);
      quo_pane_set_view (quo_run_page_pane (quo_window_page (window), 0), "algorithm");
      quo_document_set_time (document, 0);
      report (starters[i], "opened");
      take_steps (starters[i]);
    }
  open_run (1);
  for (guint i = 3; i > 0; i--)
    {
      STEP (quo_document_set_time (document, quo_document_end (document) / 10 * 3 * i));
      wait_for_frame ();
    }

  double stall = bench_quantile (&g_array_index (steps, double, 0), steps->len, 1);
  double start = bench_thread ();
  g_autoptr (QuoStepper) stepper = quo_stepper_new (quo_document_run (document));

  quo_algorithm_step_free (
    quo_stepper_read (stepper, quo_run_n_events (quo_document_run (document)) / 10 * 9, NULL));
  bench_print ("  longest stall of a jump", 100 * stall / (bench_thread () - start),
               "% of reading its step");
  report ("algorithm", "jumped");
  take_steps ("million");
}

static void
use_run (guint nth, const char *only)
{
  QuoDocument *document = quo_window_document (window);

  open_run (nth);
  for (const QuoDiagramClass *const *klass = quo_diagram_classes (); *klass != NULL; klass++)
    if ((*klass)->is_offered (quo_document_run (document))
        && (only == NULL || g_str_equal (only, (*klass)->id)))
      use_view ((*klass)->id);
  if (only == NULL || g_str_equal (only, "figure"))
    use_view ("figure");
  STEP (quo_pane_set_view (quo_run_page_pane (quo_window_page (window), 0), "sequence"));
  report ("sequence", "chosen again");
  use_tools (document);
  STEP (gtk_widget_activate_action (GTK_WIDGET (window), "win.play", NULL));
  for (guint i = 0; i < 5 * N_MOVES; i++)
    wait_for_paint ();
  report ("the run", "played");
  quo_document_wait_for_verdicts (document);
  STEP (gtk_widget_activate_action (GTK_WIDGET (window), "win.page", "s", "results"));
  quo_canvas_diagram (
    quo_diagram_view_canvas (quo_run_page_shown_view (quo_window_page (window), NULL)));
  report ("Results", "opened");
  STEP (quo_document_set_model (document, QUO_MODEL_SEQUENTIAL + 1));
  report ("a model", "chosen");
}

int
main (int   argc,
      char *argv[])
{
  if (!gtk_init_check ())
    return 77;

  g_autoptr (QuoApplication) application = quo_application_new (FALSE);
  g_autoptr (GFile) first = g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), "shapes",
                                                       "one-site.quorate.json", NULL);
  GtkWidget *last = g_object_new (GTK_TYPE_DRAWING_AREA, "content-height", 1, NULL);

  steps = g_array_new (FALSE, FALSE, sizeof (double));
  g_application_register (G_APPLICATION (application), NULL, NULL);
  g_settings_set_string (quo_settings_get_default (), "motion", "reduced");
  window = quo_application_new_window (application);
  quo_window_open (window, first);
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (last), on_last_drawn, NULL, NULL);
  gtk_box_append (GTK_BOX (gtk_widget_get_first_child (GTK_WIDGET (quo_window_page (window)))),
                  last);
  gtk_window_present (GTK_WINDOW (window));

  GdkFrameClock *clock = gtk_widget_get_frame_clock (GTK_WIDGET (window));

  g_signal_connect_swapped (clock, "update", G_CALLBACK (gtk_widget_queue_draw), last);
  g_signal_connect (clock, "after-paint", G_CALLBACK (on_painted), NULL);
  gdk_frame_clock_begin_updating (clock);
  wait_for_frame ();
  report ("the window", "opened");
  for (guint i = 0; i < G_N_ELEMENTS (runs); i++)
    if (argc < 2 || g_str_equal (argv[1], runs[i].name))
      use_run (i, argc > 2 ? argv[2] : NULL);
  if (argc < 2 || g_str_equal (argv[1], "steps"))
    use_steps ();
  gtk_window_destroy (GTK_WINDOW (window));

  return 0;
}
