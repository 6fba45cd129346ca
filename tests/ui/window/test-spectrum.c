/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What consistency costs, measured while a person moves the workload. */

#include "diagram/views/cost/cost.h"
#include "widget/common/drawing.h"
#include "window/advise/pattern-card.h"
#include "window/window-private.h"

#include <string.h>

#include "fixture.h"

static void
on_measured (QuoSpectrumPage *page, guint *n)
{
  ++*n;
}

static void
wait_for_figures (QuoSpectrumPage *page)
{
  guint n = 0;
  gulong handler = g_signal_connect (page, "measured", G_CALLBACK (on_measured), &n);

  wait_while (n == 0);
  g_signal_handler_disconnect (page, handler);
}

static QuoSpectrumPage *
open_spectrum (Fixture *fixture)
{
  QuoSpectrumPage *page = NULL;

  do_action (fixture, "win.spectrum");
  page = fixture->window->spectrum_page;
  wait_for_figures (page);
  return page;
}

static gboolean
says (QuoSpectrumPage *page, const char *text)
{
  g_autoptr (QuoScene) scene = quo_spectrum_page_draw (page);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_text (scene, i) != NULL
        && strstr (quo_scene_get_text (scene, i), text) != NULL)
      return TRUE;
  return FALSE;
}

/* By keyboard: the arrows move a slider by one value. */
static void
shorter_way_makes_one_order_cheap (Fixture *fixture, gconstpointer data)
{
  QuoSpectrumPage *page = open_spectrum (fixture);
  GtkWidget *scale = quo_spectrum_page_scale (page, "round-trip");

  g_assert_true (says (page, "The median write latency is 16"));
  for (guint i = 0; i < 10; i++)
    g_signal_emit_by_name (scale, "move-slider", GTK_SCROLL_STEP_LEFT);
  g_assert_cmpfloat (gtk_range_get_value (GTK_RANGE (scale)), ==, 0);
  wait_for_figures (page);
  g_assert_true (says (page, "The median write latency is"));
  g_assert_false (says (page, "The median write latency is 16"));
}

static void
open_scenario_can_be_the_workload (Fixture *fixture, gconstpointer data)
{
  QuoSpectrumPage *page = open_spectrum (fixture);

  quo_spectrum_page_use_scenario (page, TRUE);
  wait_for_figures (page);
  /* It cuts nothing off, so that the textbook's word cannot be tried. */
  g_assert_true (says (page, "not measured"));
  g_assert_false (says (page, "– · 0 %"));
  gtk_range_set_value (GTK_RANGE (quo_spectrum_page_scale (page, "round-trip")), 6);
  gtk_range_set_value (GTK_RANGE (quo_spectrum_page_scale (page, "reads")), 2);
  gtk_range_set_value (GTK_RANGE (quo_spectrum_page_scale (page, "cut")), 2);
  wait_for_figures (page);
  g_assert_true (says (page, "– · 0 %"));
}

/* Among the views of a run, the last one. */
static void
view_spectrum_measures_the_open_scenario (Fixture *fixture, gconstpointer data)
{
  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 0);
  GtkMenuButton *more = GTK_MENU_BUTTON (find_widget (GTK_WIDGET (pane), GTK_TYPE_MENU_BUTTON));
  g_autofree char *action = NULL;

  gtk_menu_button_popup (more);
  gtk_menu_button_popdown (more);

  GMenuModel *menu = gtk_menu_button_get_menu_model (more);

  g_menu_model_get_item_attribute (menu, g_menu_model_get_n_items (menu) - 1, "action", "s", &action);
  do_action (fixture, action);
  wait_for_layout (fixture->window);
  g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_SPECTRUM);
  g_assert_cmpstr (quo_pane_view (pane), ==, "network");
  wait_for_figures (fixture->window->spectrum_page);
  g_assert_true (says (fixture->window->spectrum_page, "not measured"));
}

static gboolean
has_text (GtkWidget *widget, const char *text)
{
  if (GTK_IS_LABEL (widget)
      && strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL)
    return TRUE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (has_text (child, text))
      return TRUE;
  return FALSE;
}

/* Put right: copies may lag, as long as nobody can see it. */
static void
pattern_opens_with_its_definition (Fixture *fixture, gconstpointer data)
{
  QuoSpectrumPage *page = open_spectrum (fixture);
  gpointer button = find_widget (quo_spectrum_page_head (page, 0), GTK_TYPE_MENU_BUTTON);
  GtkWidget *words = gtk_popover_get_child (gtk_menu_button_get_popover (button));

  gtk_menu_button_popup (button);
  settle ();
  g_assert_true (gtk_widget_get_mapped (words));
  g_assert_true (has_text (words, "no client can observe the lag"));
  g_assert_true (has_text (words, "Linearizable"));
  g_assert_true (has_text (words, "latency: High"));
  /* One run has no interval; several have. */
  wait_while (quo_spectrum_page_n_seeds (page) < 3);
  g_assert_true (has_text (words, "±"));
  g_assert_false (has_text (words, "Linearizable violated"));
  g_assert_true (has_text (words, "guaranteed"));
  gtk_popover_popdown (GTK_POPOVER (gtk_widget_get_ancestor (words, GTK_TYPE_POPOVER)));
  settle ();
}

static void
click_on_a_mark_opens_that_operation (Fixture *fixture, gconstpointer data)
{
  QuoSpectrumPage *page = open_spectrum (fixture);
  QuoDrawing *drawing = QUO_DRAWING (find_widget (GTK_WIDGET (page), QUO_TYPE_DRAWING));
  guint64 mark = QUO_COST_MARK_ID (QUO_PATTERN_CAUSAL, 20);
  guint index = 0;
  guint64 selected = 0;

  g_assert_true (quo_scene_find_by_id (quo_drawing_scene (drawing), mark, &index));
  g_signal_emit_by_name (drawing, "clicked", mark);
  quo_document_wait_for_verdicts (fixture->document);
  settle ();
  g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_PAGE);
  selected = quo_document_selection (fixture->document);
  g_assert_cmpuint (quo_thing_kind (selected), ==, QUO_THING_EVENT);
  g_assert_cmpint (quo_trace_kind (quo_run_trace (quo_document_run (fixture->document)),
                                   (guint32) quo_thing_index (selected)),
                   ==, QUO_EVENT_INVOKE);
  do_action (fixture, "win.back");
  g_assert_cmpint (quo_window_place (fixture->window), ==, QUO_PLACE_SPECTRUM);
}

static graphene_point_t
place_of (gpointer widget, gpointer page)
{
  graphene_rect_t box;

  g_assert_true (gtk_widget_compute_bounds (widget, page, &box));
  return box.origin;
}

static void
headings_stay_above_their_columns (Fixture *fixture, gconstpointer data)
{
  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1024, 600);

  QuoSpectrumPage *page = open_spectrum (fixture);
  GtkWidget *head = quo_spectrum_page_head (page, QUO_PATTERN_WEAK);
  GtkWidget *drawing = find_widget (GTK_WIDGET (page), QUO_TYPE_DRAWING);
  GtkScrollable *viewport = GTK_SCROLLABLE (gtk_widget_get_parent (drawing));

  wait_until (gtk_widget_get_width (GTK_WIDGET (page)) <= 1024);
  wait_for_layout (fixture->window);

  graphene_point_t head_from = place_of (head, page), from = place_of (drawing, page);

  gtk_adjustment_set_value (gtk_scrollable_get_hadjustment (viewport), G_MAXINT);
  gtk_adjustment_set_value (gtk_scrollable_get_vadjustment (viewport), G_MAXINT);
  wait_for_layout (fixture->window);

  graphene_point_t head_to = place_of (head, page), to = place_of (drawing, page);

  g_assert_cmpfloat (to.y, <, from.y - 100);
  g_assert_cmpfloat (to.x, <, from.x - 100);
  g_assert_cmpfloat (head_to.y, ==, head_from.y);
  g_assert_cmpfloat_with_epsilon (head_to.x - head_from.x, to.x - from.x, 1);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "shorter-way-makes-one-order-cheap", shorter_way_makes_one_order_cheap },
    { "open-scenario-can-be-the-workload", open_scenario_can_be_the_workload, FULL_ONLY },
    { "view-spectrum-measures-the-open-scenario",
      view_spectrum_measures_the_open_scenario },
    { "headings-stay-above-their-columns", headings_stay_above_their_columns },
    { "pattern-opens-with-its-definition", pattern_opens_with_its_definition, FULL_ONLY },
    { "click-on-a-mark-opens-that-operation", click_on_a_mark_opens_that_operation },
  };

  return run_claims (argc, argv, "/ui/window/spectrum/", claims, G_N_ELEMENTS (claims));
}
