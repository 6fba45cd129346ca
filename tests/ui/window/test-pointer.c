/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Moves the real pointer slowly over every list, row and view of every page. A crash, a critical
 * or a warning fails the test. The targets come from the widget tree, so new ones are covered. */

#include "common/sample.h"

#include "diagram/pages/registry.h"
#include "pages.h"
#include "selection.h"

/* The pointer crosses each part of this many rows of a list, and enters the others. */
#define SLOW_ROWS sample_size (2, 4)

static gboolean
is_row (GtkWidget *widget)
{
  GtkWidget *parent = gtk_widget_get_parent (widget);

  return GTK_IS_LIST_BOX_ROW (widget) || GTK_IS_FLOW_BOX_CHILD (widget)
         || (parent != NULL && (GTK_IS_LIST_VIEW (parent) || GTK_IS_GRID_VIEW (parent)));
}

/* A view is a widget of ours that paints itself. */
static gboolean
is_view (GtkWidget *widget)
{
  GtkWidgetClass *base = g_type_class_peek (GTK_TYPE_WIDGET);

  return GTK_IS_DRAWING_AREA (widget)
         || (g_str_has_prefix (G_OBJECT_TYPE_NAME (widget), "Quo") && !GTK_IS_WINDOW (widget)
             && GTK_WIDGET_GET_CLASS (widget)->snapshot != base->snapshot);
}

/* Buttons in a box are lists too. */
static gboolean
is_target (GtkWidget *widget)
{
  return is_row (widget) || is_view (widget) || GTK_IS_BUTTON (widget);
}

static void
reveal (GtkAdjustment *adjustment, double at, int room)
{
  if (at < 8 || at > room - 8)
    gtk_adjustment_set_value (adjustment, gtk_adjustment_get_value (adjustment) + at - room / 8.0);
}

/* Scrolls a point of @widget into sight, and moves there. Returns whether @widget is hovered. */
static gboolean
point_at (GtkWidget *widget, double x, double y)
{
  for (GtkWidget *outer = gtk_widget_get_parent (widget); outer != NULL;
       outer = gtk_widget_get_parent (outer))
    {
      double at_x = 0, at_y = 0;

      if (!GTK_IS_SCROLLED_WINDOW (outer)
          || !gtk_widget_translate_coordinates (widget, outer, x, y, &at_x, &at_y)
          || gtk_widget_contains (outer, at_x, at_y))
        continue;
      reveal (gtk_scrolled_window_get_hadjustment (GTK_SCROLLED_WINDOW (outer)), at_x,
              gtk_widget_get_width (outer));
      reveal (gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (outer)), at_y,
              gtk_widget_get_height (outer));
      hands_rest (outer);
    }
  if (!gtk_widget_get_mapped (widget))
    return FALSE;
  hands_glide (widget, x, y);
  return (gtk_widget_get_state_flags (widget) & GTK_STATE_FLAG_PRELIGHT) != 0;
}

/* Moves down through each part of @row and back up, starting and ending outside it. */
static gboolean
cross_row (GtkWidget *row)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new_with_free_func (g_object_unref);
  int height = gtk_widget_get_height (row), n_steps = (int) sample_size (2, 3);
  gboolean was_hovered = FALSE;

  collect_widgets (row, is_leaf, parts);
  for (guint i = 0; i < parts->len; i++)
    {
      graphene_rect_t box;

      if (!gtk_widget_compute_bounds (parts->pdata[i], row, &box))
        continue;
      for (int step = -n_steps; step < n_steps; step++)
        was_hovered |= point_at (row, box.origin.x + box.size.width / 2,
                                 -6 + (height + 12.0) * (n_steps - ABS (step)) / n_steps);
    }
  return was_hovered;
}

/* Zigzags from the top to the bottom. */
static gboolean
cross_view (GtkWidget *view)
{
  int width = gtk_widget_get_width (view), height = gtk_widget_get_height (view);
  int n_steps = 1 + MIN ((width + height) / 60, 16) * (int) sample_size (1, 3);
  gboolean was_hovered = FALSE;

  for (int step = 0; step < n_steps; step++)
    was_hovered
      |= point_at (view, width * (ABS (step % 16 - 8) + 0.5) / 9, height * (step + 0.5) / n_steps);
  return was_hovered;
}

static gboolean
is_among_first (GtkWidget *row)
{
  for (guint i = 0; i < SLOW_ROWS && row != NULL; i++)
    row = gtk_widget_get_prev_sibling (row);
  return row == NULL;
}

static gboolean
cross (GtkWidget *target)
{
  if (is_view (target))
    return cross_view (target);
  if (is_row (target) && is_among_first (target))
    return cross_row (target);
  return point_at (target, gtk_widget_get_width (target) / 2.0,
                   gtk_widget_get_height (target) / 2.0);
}

static void
sweep (GtkWidget *root, const char *name)
{
  g_autoptr (GPtrArray) targets = g_ptr_array_new_with_free_func (g_object_unref);
  guint n_hovered = 0, n_wanted = 0;

  collect_widgets (root, is_target, targets);
  for (guint i = 0; i < targets->len; i++)
    {
      GtkWidget *target = targets->pdata[i];

      if (!gtk_widget_get_mapped (target) || !gtk_widget_is_sensitive (target))
        continue;

      gboolean was_hovered = cross (target);

      if (!was_hovered)
        g_test_message ("%s: missed a %s", name, G_OBJECT_TYPE_NAME (target));
      n_hovered += (guint) was_hovered;
      n_wanted++;
    }
  g_test_message ("%s: hovered %u of %u targets", name, n_hovered, n_wanted);
  /* A tooltip may cover a target, and a page that is still loading may move one. */
  g_assert_cmpuint (n_hovered, >, n_wanted * 9 / 10);
}

/* The index of the start page chooses what the rest of it shows. */
static void
sweep_sections (GtkWidget *start)
{
  GtkListBox *index = GTK_LIST_BOX (find_widget (start, GTK_TYPE_LIST_BOX));
  GtkListBoxRow *row;

  for (int i = 1; (row = gtk_list_box_get_row_at_index (index, i)) != NULL; i++)
    {
      gtk_list_box_select_row (index, row);
      hands_rest (start);
      sweep (start, "section");
      if (!sample_is_full ())
        break;
    }
}

static void
every_page_survives_the_pointer (Fixture *fixture, gconstpointer data)
{
  guint places = 0, layouts = 0;

  resize_window (fixture, 1366, 768);
  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    {
      show_page (fixture, &pages[i]);

      QuoPlace place = quo_window_place (fixture->window);

      places |= 1U << place;
      if (place == QUO_PLACE_PAGE)
        layouts |= 1U << quo_run_page_layout (quo_window_page (fixture->window));
      sweep (gtk_window_get_child (GTK_WINDOW (fixture->window)), pages[i].name);
      if (place == QUO_PLACE_START)
        sweep_sections (GTK_WIDGET (quo_window_start_page (fixture->window)));
    }
  g_assert_cmphex (places, ==, (1U << QUO_N_PLACES) - 1);
  g_assert_cmphex (layouts, ==, (1U << QUO_N_LAYOUTS) - 1);
}

static void
every_view_survives_the_pointer (Fixture *fixture, gconstpointer data)
{
  static const char *const scenarios[] = { "raft-stale-read", "gossip-four-nodes" };
  g_autoptr (GHashTable) swept = g_hash_table_new (NULL, NULL);

  resize_window (fixture, 1366, 768);
  for (guint i = 0; i < G_N_ELEMENTS (scenarios); i++)
    {
      show_page (fixture, &(Page){ .bundled = scenarios[i], .action = "win.page::simulation" });
      quo_document_set_time (fixture->document, quo_document_end (fixture->document) / 2);
      for (const QuoDiagramClass *const *klass = quo_diagram_classes (); *klass != NULL; klass++)
        if ((*klass)->is_offered (quo_document_run (fixture->document))
            && g_hash_table_add (swept, (gpointer) *klass))
          {
            show_views (fixture->window, (*klass)->id, NULL);
            g_assert_true (
              cross_view (GTK_WIDGET (quo_run_page_shown_view (fixture->window->page, NULL))));
          }
    }
  for (const QuoDiagramClass *const *klass = quo_diagram_classes (); *klass != NULL; klass++)
    if (!g_hash_table_contains (swept, *klass))
      g_test_fail_printf ("No scenario of this test offers the view %s", (*klass)->id);
}

static void
a_script_row_is_deleted_with_the_pointer (Fixture *fixture, gconstpointer data)
{
  GtkWidget *bar = GTK_WIDGET (quo_run_page_transport (quo_window_page (fixture->window)));

  run_freely (fixture);
  resize_window (fixture, 1366, 768);
  hands_click (hands_find (bar, "Script"));
  wait_until (find_widget (bar, GTK_TYPE_LIST_BOX_ROW) != NULL);
  hands_rest (bar);
  hands_click (find_widget (find_widget (bar, GTK_TYPE_LIST_BOX_ROW), GTK_TYPE_MENU_BUTTON));
  wait_until (hands_find (bar, "Delete") != NULL);
  hands_click (hands_find (bar, "Delete"));
  quo_document_wait (fixture->document);
  g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (fixture->document)), ==, 0);
}

static void
a_click_tells_that_a_transaction_failed (Fixture *fixture, gconstpointer data)
{
  static const char history[]
    = "{:index 0 :type :invoke :process 0 :f :txn :value [[:append 1 5]]}\n"
      "{:index 1 :type :fail :process 0 :f :txn :value [[:append 1 5]]}\n"
      "{:index 2 :type :invoke :process 1 :f :txn :value [[:r 1 nil]]}\n"
      "{:index 3 :type :ok :process 1 :f :txn :value [[:r 1 []]]}\n";
  g_autoptr (GFile) file = write_file (fixture, "failed.edn", history);
  QuoBox box;

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);

  QuoDiagramView *view
    = quo_pane_diagram_view (quo_run_page_active_pane (quo_window_page (fixture->window)));

  hands_rest (view);
  g_assert_true (quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)),
                                          quo_thing_id (QUO_THING_OPERATION, 0), &box));
  hands_click_at (view, GDK_BUTTON_PRIMARY, box.x + box.width / 2, box.y + box.height / 2);

  GtkWidget *panel = selection_panel (fixture);

  wait_until (hands_find (panel, "append 5 to key 1") != NULL);
  g_assert_nonnull (hands_find (panel, "failed"));
  g_assert_nonnull (hands_find (panel, "process 0, :index 1"));
  g_assert_null (hands_find (panel, "invoked"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "every-page-survives-the-pointer", every_page_survives_the_pointer },
    { "every-view-survives-the-pointer", every_view_survives_the_pointer },
    { "a-script-row-is-deleted-with-the-pointer", a_script_row_is_deleted_with_the_pointer },
    { "a-click-tells-that-a-transaction-failed", a_click_tells_that_a_transaction_failed },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/pointer/", claims, G_N_ELEMENTS (claims));
}
