/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* GTK goes on using the selection of a drop-down after it has notified, without a reference. A
 * handler must therefore not replace the model or destroy the drop-down, even indirectly. */

#include "journey.h"
#include "starters.h"

static gboolean
is_choice (GtkWidget *widget)
{
  return (GTK_IS_DROP_DOWN (widget) || GTK_IS_SWITCH (widget)) && gtk_widget_is_sensitive (widget);
}

/* Returns: (transfer none) (nullable): the @nth drop-down or switch on the screen */
static GtkWidget *
find_choice (Fixture *fixture, guint nth)
{
  g_autoptr (GPtrArray) found = g_ptr_array_new_with_free_func (g_object_unref);

  collect_widgets (GTK_WIDGET (fixture->window), is_choice, found);
  return nth < found->len ? found->pdata[nth] : NULL;
}

static guint
count_rows (GtkWidget *choice)
{
  if (GTK_IS_SWITCH (choice))
    return 2;
  return g_list_model_get_n_items (gtk_drop_down_get_model (GTK_DROP_DOWN (choice)));
}

static void
refuse_new_model (void)
{
  g_error ("A drop-down got a new model while it was notifying");
}

static void
choose_row (GtkWidget *widget, guint row)
{
  g_autoptr (GtkWidget) choice = g_object_ref (widget);
  gulong handler = g_signal_connect (choice, "notify::model", refuse_new_model, NULL);

  if (GTK_IS_SWITCH (choice))
    gtk_switch_set_active (GTK_SWITCH (choice), row > 0);
  else
    gtk_drop_down_set_selected (GTK_DROP_DOWN (choice), row);
  g_assert_nonnull (gtk_widget_get_root (choice));
  g_signal_handler_disconnect (choice, handler);
}

/* Returns the number of rows that were chosen. The sample has the last row of each list. */
static guint
try_choices (Fixture *fixture, const Page *page)
{
  guint n_chosen = 0;

  idle_set_skips_jobs (TRUE);
  resize_window (fixture, 1366, 768);
  show_page (fixture, page);

  QuoPlace place = quo_window_place (fixture->window);

  for (guint nth = 0; find_choice (fixture, nth) != NULL; nth++)
    for (guint i = 0; i < sample_size (1, G_MAXUINT); i++)
      {
        GtkWidget *choice = find_choice (fixture, nth);

        if (choice == NULL || i >= count_rows (choice))
          break;
        g_test_message ("%s: choice %u, row %u from the end", page->name, nth, i);
        choose_row (choice, count_rows (choice) - 1 - i);
        n_chosen++;
        quo_document_wait (fixture->document);
        wait_for_layout (fixture->window);
        if (quo_window_place (fixture->window) != place)
          do_action (fixture, "win.back");
      }
  return n_chosen;
}

static void
every_choice_outlives_its_notification (Fixture *fixture, gconstpointer data)
{
  guint n_chosen = 0;

  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    {
      n_chosen += try_choices (fixture, &pages[i]);
      tear_down (fixture, NULL);
      set_up (fixture, NULL);
    }
  g_assert_cmpuint (n_chosen, >, G_N_ELEMENTS (pages));
}

static void
costs_open_from_the_views_of_an_answer (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "raft");
  click_label (fixture, "Show Why");

  GtkWidget *view = GTK_WIDGET (quo_run_page_shown_view (fixture->window->page, NULL));
  GtkWidget *chooser
    = find_widget (gtk_widget_get_ancestor (view, QUO_TYPE_PANE), GTK_TYPE_MENU_BUTTON);

  hands_click (chooser);
  idle_set_skips_jobs (TRUE);
  hands_click (hands_find (chooser, "Costs…"));
  wait_until (quo_window_place (fixture->window) == QUO_PLACE_SPECTRUM);
  do_action (fixture, "win.back");
  wait_for_layout (fixture->window);
  g_assert_null (hands_find (fixture->window, "Costs…"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "costs-open-from-the-views-of-an-answer", costs_open_from_the_views_of_an_answer },
    { "every-choice-outlives-its-notification", every_choice_outlives_its_notification },
  };

  return run_journeys (argc, argv, "/ui/window/drop-downs/", claims, G_N_ELEMENTS (claims));
}
