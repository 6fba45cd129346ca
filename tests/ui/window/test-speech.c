/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a screen reader is told while time moves and while a person walks by keyboard. */

#include "diagram/pages/registry.h"
#include "widget/common/drawing.h"

#include <string.h>

#include "fixture.h"

static QuoDiagramView *
view_of (Fixture *fixture, guint nth)
{
  return quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), nth));
}

/* What is told of a widget: GTK gives it away when asked for something else. */
static char *
told (GtkWidget *widget, GtkAccessibleProperty property)
{
  char *text = gtk_test_accessible_check_property (GTK_ACCESSIBLE (widget), property,
                                                   "\001");

  g_assert_nonnull (text);
  return text;
}

static void
time_that_moves_tells_the_new_state (Fixture *fixture, gconstpointer data)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  GtkWidget *view = GTK_WIDGET (view_of (fixture, 0));
  guint n_leaders = 0;

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      g_autofree char *before = NULL, *after = NULL;

      quo_document_set_time (fixture->document, 0);
      quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, node));
      before = told (view, GTK_ACCESSIBLE_PROPERTY_LABEL);
      quo_document_set_time (fixture->document, quo_document_end (fixture->document));
      after = told (view, GTK_ACCESSIBLE_PROPERTY_LABEL);
      g_assert_nonnull (strstr (before, "follower"));
      n_leaders += strstr (after, "leader") != NULL;
    }
  g_assert_cmpuint (n_leaders, ==, 1);
}

static void
every_step_speaks_of_its_event_and_time (Fixture *fixture, gconstpointer data)
{
  GtkWidget *view = GTK_WIDGET (view_of (fixture, 1));
  g_autofree char *last = g_strdup ("");

  quo_document_set_time (fixture->document, 0);
  gtk_widget_grab_focus (view);
  for (guint i = 0; i < 20; i++)
    {
      g_autofree char *now = NULL;

      /* The later steps also stop at routine events. */
      quo_canvas_set_folded (quo_diagram_view_canvas (QUO_DIAGRAM_VIEW (view)), i < 5);
      do_action (fixture, "win.step-forward");
      now = told (view, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION);
      g_assert_cmpstr (now, !=, last);
      g_assert_nonnull (strstr (now, "s, "));
      g_free (last);
      last = g_steal_pointer (&now);
    }
}

static void
walk_goes_by_time_to_the_end_of_the_run (Fixture *fixture, gconstpointer data)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  QuoDiagramView *view = view_of (fixture, 1);
  guint64 last = 0;
  guint n_steps = 0;

  quo_canvas_set_diagram (quo_diagram_view_canvas (view), "sequence");
  quo_canvas_set_folded (quo_diagram_view_canvas (view), FALSE);
  quo_document_set_time (fixture->document, 0);
  quo_document_select (fixture->document, 0);
  for (;; n_steps++)
    {
      guint64 now = 0;
      QuoBox box = { 0 };
      g_autofree char *label = NULL;

      quo_canvas_walk_time (quo_diagram_view_canvas (view), 1, FALSE);
      now = quo_document_selection (fixture->document);
      if (now == last)
        break;
      if (last != 0)
        g_assert_cmpuint (quo_thing_index (now), >, quo_thing_index (last));
      g_assert_true (
        quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)), now, &box));
      g_assert_cmpfloat (box.y, <,
                         quo_canvas_view (quo_diagram_view_canvas (view))->viewport.height);
      label = told (GTK_WIDGET (view), GTK_ACCESSIBLE_PROPERTY_LABEL);
      g_assert_nonnull (strstr (label, "s, "));
      last = now;
    }
  g_assert_cmpuint (n_steps, >, 50);
  g_assert_cmpint (quo_trace_time (trace, quo_thing_index (last)), >,
                   quo_document_end (fixture->document) * 9 / 10);
}

static void
two_events_can_be_compared_by_keyboard (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = view_of (fixture, 1);
  g_autofree char *label = NULL;

  quo_canvas_set_diagram (quo_diagram_view_canvas (view), "sequence");
  quo_document_select (fixture->document, 0);
  quo_canvas_walk_time (quo_diagram_view_canvas (view), 1, FALSE);
  quo_canvas_walk_time (quo_diagram_view_canvas (view), 1, TRUE);
  g_assert_cmpuint (quo_document_second_selection (fixture->document), !=, 0);
  label = told (GTK_WIDGET (view), GTK_ACCESSIBLE_PROPERTY_LABEL);
  g_assert_true (strstr (label, "happened before") != NULL
                 || strstr (label, "concurrent") != NULL);
}

static void
chooser_says_what_is_chosen (Fixture *fixture, gconstpointer data)
{
  GtkWidget *chooser = gtk_widget_get_first_child (find_widget (
    GTK_WIDGET (quo_run_page_pane (quo_window_page (fixture->window), 0)), GTK_TYPE_MENU_BUTTON));

  show_views (fixture->window, "history", NULL);

  g_autofree char *label = told (chooser, GTK_ACCESSIBLE_PROPERTY_LABEL);

  g_assert_cmpstr (label, ==, "History");
}

static void
window_fits_800_by_600 (Fixture *fixture, gconstpointer data)
{
  int width = 0, height = 0;

  gtk_widget_measure (GTK_WIDGET (fixture->window), GTK_ORIENTATION_HORIZONTAL, -1, &width,
                      NULL, NULL, NULL);
  gtk_widget_measure (GTK_WIDGET (fixture->window), GTK_ORIENTATION_VERTICAL, 800, &height,
                      NULL, NULL, NULL);
  g_assert_cmpint (width, <=, 800);
  g_assert_cmpint (height, <=, 600);
}

static gboolean
is_ticked (Fixture *fixture, const char *action)
{
  g_autoptr (GVariant) state
    = g_action_group_get_action_state (G_ACTION_GROUP (fixture->window), action);

  return g_variant_get_boolean (state);
}

static void
large_text_fits_800_by_600 (Fixture *fixture, gconstpointer data)
{
  static const char *const places[] = { "win.find", "win.guide", "win.add-to-strategy",
                                        "win.spectrum", "win.start" };
  QuoRunPage *page = quo_window_page (fixture->window);

  dock_details (fixture);
  g_object_set (gtk_settings_get_default (), "gtk-xft-dpi", 2 * 96 * 1024, NULL);
  wait_while (gtk_widget_get_visible (GTK_WIDGET (quo_run_page_sidebar (page))));
  /* The menu says that the panel has folded away, and one click brings it. */
  g_assert_false (is_ticked (fixture, "sidebar"));
  do_action (fixture, "win.sidebar");
  g_assert_true (gtk_widget_get_visible (GTK_WIDGET (quo_run_page_sidebar (page))));
  g_assert_true (is_ticked (fixture, "sidebar"));
  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    {
      do_action (fixture, places[i]);
      settle ();
      window_fits_800_by_600 (fixture, data);
    }
  g_object_set (gtk_settings_get_default (), "gtk-xft-dpi", 96 * 1024, NULL);
}

static void
diagrams_follow_the_size_of_text (Fixture *fixture, gconstpointer data)
{
  /* Text of this size leaves no room for a companion. */
  show_views (fixture->window, "network", NULL);

  const QuoView *view = quo_canvas_view (quo_diagram_view_canvas (view_of (fixture, 0)));
  double width = view->viewport.width;

  g_object_set (gtk_settings_get_default (), "gtk-xft-dpi", 2 * 96 * 1024, NULL);
  g_assert_cmpfloat (view->viewport.width, <, 0.6 * width);
  g_object_set (gtk_settings_get_default (), "gtk-xft-dpi", 96 * 1024, NULL);
  g_assert_cmpfloat_with_epsilon (view->viewport.width, width, 1);
}

static void
press (GtkWidget *widget, guint key, GdkModifierType state)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (widget);
  gboolean is_taken = FALSE;

  for (guint i = 0; !is_taken && i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_KEY (controller))
        g_signal_emit_by_name (controller, "key-pressed", key, 0, state, &is_taken);
    }
  g_assert_true (is_taken);
}

static void
node_moves_by_keyboard (Fixture *fixture, gconstpointer data)
{
  guint64 node = quo_thing_id (QUO_THING_PARTICIPANT, 1);
  QuoDiagramView *view = view_of (fixture, 0);
  QuoBox before = { 0 }, after = { 0 };

  quo_document_select (fixture->document, node);
  g_assert_true (
    quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)), node, &before));
  press (GTK_WIDGET (view), GDK_KEY_Left, GDK_CONTROL_MASK);
  quo_document_wait (fixture->document);
  settle ();
  g_assert_true (
    quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)), node, &after));
  g_assert_cmpfloat (after.x, <, before.x);
  do_action (fixture, "win.undo");
  quo_document_wait (fixture->document);
}

static guint
count_routine_items (Fixture *fixture, QuoScene *scene)
{
  QuoRelevance *levels = quo_run_relevance (quo_document_run (fixture->document));
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 thing = quo_scene_get_id (scene, i);

      n += quo_thing_kind (thing) == QUO_THING_EVENT
           && quo_relevance_level (levels, (guint32) quo_thing_index (thing)) == QUO_LEVEL_ROUTINE;
    }
  return n;
}

static void
folded_line_opens_by_keyboard (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = view_of (fixture, 1);
  guint64 selected = quo_thing_id (QUO_THING_PARTICIPANT, 1);
  guint n_before = 0;

  quo_canvas_set_diagram (quo_diagram_view_canvas (view), "sequence");
  quo_canvas_set_folded (quo_diagram_view_canvas (view), TRUE);
  quo_document_select (fixture->document, selected);
  /* The walk may scroll the view. It passes the count of one reply, and reaches the heartbeats. */
  press (GTK_WIDGET (view), GDK_KEY_q, 0);
  press (GTK_WIDGET (view), GDK_KEY_q, 0);
  n_before = quo_scene_get_n_items (quo_canvas_scene (quo_diagram_view_canvas (view)));
  guint n_routine
    = count_routine_items (fixture, quo_canvas_scene (quo_diagram_view_canvas (view)));
  g_autofree char *folded = told (GTK_WIDGET (view), GTK_ACCESSIBLE_PROPERTY_LABEL);
  press (GTK_WIDGET (view), GDK_KEY_Return, 0);
  g_autofree char *opened = told (GTK_WIDGET (view), GTK_ACCESSIBLE_PROPERTY_LABEL);

  g_assert_nonnull (strstr (folded, "routine messages"));
  g_assert_nonnull (strstr (folded, "Enter to expand"));
  g_assert_nonnull (strstr (opened, "Enter to collapse"));
  g_assert_cmpuint (count_routine_items (fixture,
                                         quo_canvas_scene (quo_diagram_view_canvas (view))),
                    >, n_routine);
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, selected);
  press (GTK_WIDGET (view), GDK_KEY_Return, 0);
  g_assert_cmpuint (quo_scene_get_n_items (quo_canvas_scene (quo_diagram_view_canvas (view))), ==,
                    n_before);
}

/* Whatever a view shows can be reached and is told of, without a pointer. */
static void
every_view_is_walked_by_keyboard (Fixture *fixture, gconstpointer data)
{
  const QuoDiagramClass * const *classes = quo_diagram_classes ();
  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 1);

  quo_document_wait_for_verdicts (fixture->document);
  quo_document_set_time (fixture->document, QUO_SECOND);
  for (guint i = 0; classes[i] != NULL; i++)
    {
      GtkWidget *view = GTK_WIDGET (view_of (fixture, 1));
      g_autofree char *plain = NULL;
      guint n_told = 0;

      if (!classes[i]->is_offered (quo_document_run (fixture->document)))
        continue;
      quo_document_select (fixture->document, 0);
      quo_pane_set_view (pane, classes[i]->id);
      settle ();
      plain = told (view, GTK_ACCESSIBLE_PROPERTY_LABEL);
      for (guint n = 0; n < 3; n++)
        {
          g_autofree char *label = NULL;

          press (view, GDK_KEY_Down, 0);
          label = told (view, GTK_ACCESSIBLE_PROPERTY_LABEL);
          n_told += !g_str_equal (label, plain) && strstr (label, ": ") != NULL;
        }
      g_test_message ("%s: %u", classes[i]->id, n_told);
      g_assert_cmpuint (n_told, >, 0);
    }
}

static void
on_mark (guint64 *ret_id, guint64 id)
{
  *ret_id = id;
}

/* The picture of what consistency costs has marks that open a run. */
static void
drawing_is_walked_by_keyboard (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GtkWidget) drawing = g_object_ref_sink (quo_drawing_new ("Marks"));
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  guint64 clicked = 0;
  g_autofree char *second = NULL;

  quo_scene_set_size (scene, 100, 100);
  quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_INFO, .id = 7, .title = "a read"),
                      QUO_MARK_DOT, 10, 10, 8, 0);
  quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_INFO, .id = 8, .title = "a write"),
                      QUO_MARK_DOT, 50, 10, 8, 0);
  quo_drawing_set_scene (QUO_DRAWING (drawing), scene);
  g_signal_connect_swapped (drawing, "clicked", G_CALLBACK (on_mark), &clicked);
  press (drawing, GDK_KEY_Right, 0);
  press (drawing, GDK_KEY_Right, 0);
  second = told (drawing, GTK_ACCESSIBLE_PROPERTY_LABEL);
  g_assert_cmpstr (second, ==, "Marks: a write");
  press (drawing, GDK_KEY_Return, 0);
  g_assert_cmpuint (clicked, ==, 8);
}

int
main (int argc, char **argv)
{
  const Claim claims[] = {
    { "time-that-moves-tells-the-new-state", time_that_moves_tells_the_new_state },
    { "every-step-speaks-of-its-event-and-time", every_step_speaks_of_its_event_and_time },
    { "walk-goes-by-time-to-the-end-of-the-run",
      walk_goes_by_time_to_the_end_of_the_run, FULL_ONLY },
    { "two-events-can-be-compared-by-keyboard", two_events_can_be_compared_by_keyboard, FULL_ONLY },
    { "folded-line-opens-by-keyboard", folded_line_opens_by_keyboard, FULL_ONLY },
    { "chooser-says-what-is-chosen", chooser_says_what_is_chosen },
    { "diagrams-follow-the-size-of-text", diagrams_follow_the_size_of_text },
    { "node-moves-by-keyboard", node_moves_by_keyboard, FULL_ONLY },
    { "every-view-is-walked-by-keyboard", every_view_is_walked_by_keyboard },
    { "drawing-is-walked-by-keyboard", drawing_is_walked_by_keyboard },
    { "large-text-fits-800-by-600", large_text_fits_800_by_600, FULL_ONLY },
    { "window-fits-800-by-600", window_fits_800_by_600 },
  };

  return run_claims (argc, argv, "/ui/window/speech/", claims, G_N_ELEMENTS (claims));
}
