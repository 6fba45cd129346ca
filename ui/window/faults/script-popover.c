/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/faults/script-popover.h"

#include "canvas/clock-text.h"
#include "canvas/menus/thing-menu.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

/* A longer script is listed around the current time. */
#define ROWS_MAX 200u

static int
compare_times (gconstpointer a, gconstpointer b, gpointer scenario)
{
  QuoTime first = quo_scenario_action_time (scenario, *(const guint *) a);
  QuoTime second = quo_scenario_action_time (scenario, *(const guint *) b);

  return (first > second) - (first < second);
}

static void
make_menu (GtkMenuButton *button, gpointer document)
{
  if (gtk_menu_button_get_popover (button) != NULL || quo_document_run (document) == NULL)
    return;

  g_autoptr (GMenuModel) menu
    = quo_thing_menu_new (document, quo_thing_id (QUO_THING_ACTION, quo_get_index (button)));

  gtk_menu_button_set_menu_model (button, menu);
  gtk_popover_set_cascade_popdown (gtk_menu_button_get_popover (button), TRUE);
}

static GtkWidget *
make_row (QuoDocument *document, guint nth)
{
  QuoScenario *scenario = quo_document_scenario (document);
  QuoTime time = quo_scenario_action_time (scenario, nth);
  g_autofree char *text = quo_scenario_action_text (scenario, nth);
  g_autofree char *when = quo_clock_text_in (document, time);
  g_autofree char *name = g_strdup_printf (_ ("Menu of “%s”"), text);
  gboolean is_off = quo_scenario_action_is_off (scenario, nth);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 10);
  GtkWidget *row = g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", box, NULL);
  GtkWidget *clock = quo_box_add (box, quo_label_new (when, "muted"));
  GtkWidget *label = quo_box_add (box, quo_paragraph_new (text, is_off ? "switched-off" : NULL));
  GtkWidget *menu
    = quo_box_add (box, g_object_new (GTK_TYPE_MENU_BUTTON, "icon-name", "view-more-symbolic",
                                      "has-frame", FALSE, "valign", GTK_ALIGN_CENTER, NULL));

  gtk_label_set_width_chars (GTK_LABEL (clock), 8);
  gtk_label_set_width_chars (GTK_LABEL (label), 28);
  quo_label_wrap (label, 2);
  quo_set_index (menu, nth);
  quo_set_name (menu, name);
  quo_set_name (gtk_widget_get_first_child (menu), name);
  gtk_menu_button_set_create_popup_func (GTK_MENU_BUTTON (menu), make_menu, document, NULL);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (row), "x", time);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (row), "win.seek");
  quo_set_name (row, text);
  quo_describe (row, is_off ? _ ("disabled") : when);
  return row;
}

/* Replaces the content of @popover. The row of the last action so far takes the focus. */
void
quo_script_popover_fill (GtkPopover *popover, QuoDocument *document)
{
  QuoScenario *scenario = quo_document_scenario (document);
  guint n = quo_scenario_n_actions (scenario), n_past = 0;
  g_autofree guint *order = g_new (guint, n + 1);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  GtkWidget *list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL);

  for (guint i = 0; i < n; i++)
    {
      order[i] = i;
      n_past += quo_scenario_action_time (scenario, i) <= quo_document_time (document) ? 1 : 0;
    }
  g_qsort_with_data (order, (int) n, sizeof *order, compare_times, scenario);

  guint first = MIN (n_past - MIN (n_past, ROWS_MAX / 2), n - MIN (n, ROWS_MAX));
  g_autofree char *part
    = g_strdup_printf (_ ("Actions %u to %u of %u"), first + 1, first + ROWS_MAX, n);
  GtkWidget *scroller
    = quo_box_add (box, g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", list, "hscrollbar-policy",
                                      GTK_POLICY_NEVER, "propagate-natural-height", TRUE,
                                      "max-content-height", 340, "visible", n > 0, NULL));

  gtk_viewport_set_scroll_to_focus (GTK_VIEWPORT (gtk_scrolled_window_get_child (
                                      GTK_SCROLLED_WINDOW (scroller))),
                                    TRUE);
  quo_set_name (list, _ ("Script"));
  if (n == 0 || n > ROWS_MAX)
    quo_box_add (box, quo_label_new (n == 0 ? _ ("The script has no actions.") : part, "muted"));
  if (quo_scenario_has_chaos (scenario))
    {
      GtkWidget *convert = quo_box_add (box, quo_button_new (_ ("Convert Random Faults"), NULL));

      gtk_actionable_set_action_name (GTK_ACTIONABLE (convert), "win.script-chaos");
    }
  gtk_popover_set_child (popover, box);
  for (guint i = first; i < MIN (n, first + ROWS_MAX); i++)
    {
      GtkWidget *row = make_row (document, order[i]);

      gtk_list_box_append (GTK_LIST_BOX (list), row);
      if (i + 1 == n_past)
        {
          gtk_widget_add_css_class (row, "now");
          gtk_widget_grab_focus (row);
        }
    }
}
