/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The buttons above a figure that list what is hidden, and the touch-ups whose marks are gone. */

#include "canvas/edits/edits.h"

#include "run/event-selector.h"
#include "widget/common/parts.h"
#include "widget/pane/tools.h"

#include <glib/gi18n-lib.h>

#define ROW_CHARS   36
#define LIST_HEIGHT 380
#define EVERY_ITEM  G_MAXINT

G_DECLARE_FINAL_TYPE (QuoTouchUpTools, quo_touch_up_tools, QUO, TOUCH_UP_TOOLS, GtkBox)

struct _QuoTouchUpTools
{
  GtkBox parent_instance;

  QuoDiagramView *view;
  QuoCanvas *canvas;            /* of the view */
  GtkMenuButton *hidden, *lost; /* NULL until there is a touch-up */
};

G_DEFINE_FINAL_TYPE (QuoTouchUpTools, quo_touch_up_tools, GTK_TYPE_BOX)

static gboolean
has_no_effect (const QuoTouchUp *item)
{
  return item->is_lost || item->is_undrawn;
}

static gboolean
is_listed (QuoTouchUpTools *self, GtkMenuButton *list, const QuoTouchUp *item)
{
  return list == self->lost ? has_no_effect (item) : item->is_hidden && !has_no_effect (item);
}

static void
on_clicked (GtkWidget *button, QuoTouchUpTools *self)
{
  QuoDocument *document = quo_canvas_document (self->canvas);
  guint nth = quo_get_index (button);
  gboolean removes = gtk_widget_is_ancestor (button, GTK_WIDGET (self->lost));

  gtk_menu_button_popdown (removes ? self->lost : self->hidden);
  gtk_widget_grab_focus (GTK_WIDGET (self->view));
  quo_document_wait (document);

  g_autoptr (QuoTouchUps) all
    = quo_touch_ups_new (quo_document_run (document), quo_document_scenario (document));
  g_autoptr (QuoScenario) next = NULL;

  if (nth == EVERY_ITEM && all->items->len > 0)
    next = quo_touch_ups_show_all (all);
  else if (nth < all->items->len && removes)
    next = quo_touch_ups_remove (all, nth);
  else if (nth < all->items->len)
    next = quo_touch_ups_set (all, &QUO_TOUCH_UP (all, nth)->mark, "hide", NULL, NULL);
  if (next != NULL)
    quo_document_edit (document, next, removes ? _ ("Remove a touch-up") : _ ("Show a hidden mark"),
                       FALSE);
}

static GtkWidget *
add_button (QuoTouchUpTools *self, GtkWidget *box, const char *label, guint nth)
{
  GtkWidget *button = quo_box_add (box, quo_button_new (label, NULL));

  quo_set_index (button, nth);
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  g_signal_connect (button, "clicked", G_CALLBACK (on_clicked), self);
  return button;
}

static void
add_line (GtkWidget *box, const char *text, const char *css_class)
{
  if (text != NULL)
    g_object_set (quo_box_add (box, quo_label_new (text, css_class)), "wrap", TRUE, "wrap-mode",
                  PANGO_WRAP_WORD_CHAR, "max-width-chars", ROW_CHARS, "width-chars",
                  (int) MIN (g_utf8_strlen (text, -1), ROW_CHARS), "xalign", 0.0, NULL);
}

static char *
describe_details (QuoTouchUpTools *self, const QuoTouchUp *item)
{
  const QuoJson *event = quo_json_get (item->json, "event");

  if (item->mark.kind == QUO_TOUCH_LANE && !has_no_effect (item))
    return quo_figure_view_count_hidden (quo_canvas_peek_diagram (self->canvas), item->mark.lane);
  return event != NULL && item->mark.kind != QUO_TOUCH_EVENT ? quo_event_selector_describe (event)
                                                             : NULL;
}

static void
add_row (QuoTouchUpTools *self, GtkWidget *rows, const QuoTouchUp *item, guint nth)
{
  GtkWidget *row = quo_box_add (rows, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 18));
  GtkWidget *words = quo_box_add (row, gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  GtkWidget *button = add_button (self, row, has_no_effect (item) ? _ ("Remove") : _ ("Show"), nth);
  g_autofree char *details = describe_details (self, item);
  g_autofree char *name
    = has_no_effect (item) ? quo_touch_up_describe_loss (item) : quo_touch_up_describe (item);

  g_object_set (words, "hexpand", TRUE, "valign", GTK_ALIGN_CENTER, NULL);
  add_line (words, name, NULL);
  add_line (words, details, "muted");
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION,
                                  name, -1);
}

static void
fill_list (GtkMenuButton *list, gpointer user_data)
{
  QuoTouchUpTools *self = user_data;
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
  GtkWidget *rows = gtk_box_new (GTK_ORIENTATION_VERTICAL, 10);

  quo_canvas_await_layout (self->canvas);

  const QuoTouchUps *all = quo_touch_up_list (self->canvas);

  for (guint i = 0; all != NULL && i < all->items->len; i++)
    if (is_listed (self, list, QUO_TOUCH_UP (all, i)))
      add_row (self, rows, QUO_TOUCH_UP (all, i), i);
  quo_box_add (box, g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", rows, "hscrollbar-policy",
                                  GTK_POLICY_NEVER, "propagate-natural-height", TRUE,
                                  "max-content-height", LIST_HEIGHT, NULL));
  if (list == self->hidden)
    {
      quo_box_add (box, gtk_separator_new (GTK_ORIENTATION_HORIZONTAL));
      gtk_widget_set_halign (add_button (self, box, _ ("Show All"), EVERY_ITEM), GTK_ALIGN_START);
    }
  if (gtk_menu_button_get_popover (list) == NULL)
    gtk_menu_button_set_popover (list, gtk_popover_new ());
  gtk_popover_set_child (gtk_menu_button_get_popover (list), box);
}

static void
show_count (QuoTouchUpTools *self, GtkMenuButton *list, const QuoTouchUps *all)
{
  guint n = 0;

  for (guint i = 0; all != NULL && i < all->items->len; i++)
    n += is_listed (self, list, QUO_TOUCH_UP (all, i)) ? 1 : 0;

  g_autofree char *label
    = g_strdup_printf (list == self->lost ? _ ("%u Not Applied") : _ ("%u Hidden"), n);

  /* The rows of an open list would refer to other items now. */
  if (g_strcmp0 (label, gtk_menu_button_get_label (list)) != 0)
    {
      gtk_menu_button_popdown (list);
      gtk_menu_button_set_label (list, label);
    }
  gtk_widget_set_visible (GTK_WIDGET (list), n > 0);
}

static GtkMenuButton *
add_list (QuoTouchUpTools *self, const char *tip)
{
  GtkMenuButton *list
    = g_object_new (GTK_TYPE_MENU_BUTTON, "tooltip-text", tip, "hexpand", FALSE, NULL);

  gtk_menu_button_set_create_popup_func (list, fill_list, self, NULL);
  gtk_box_append (GTK_BOX (self), GTK_WIDGET (list));
  return list;
}

static void
update (QuoTouchUpTools *self)
{
  gboolean is_offered = quo_touch_up_is_offered (self->canvas);
  gboolean has_any
    = is_offered
      && quo_scenario_touch_ups (quo_document_scenario (quo_canvas_document (self->canvas)))
           != NULL;
  const QuoTouchUps *all = has_any ? quo_touch_up_list (self->canvas) : NULL;

  gtk_widget_set_visible (GTK_WIDGET (self), is_offered);
  if (self->hidden == NULL && !has_any)
    return;
  if (self->hidden == NULL)
    {
      self->lost = add_list (self, _ ("Touch-ups whose marks are not in this figure"));
      self->hidden = add_list (self, _ ("Hidden marks and lanes"));
      gtk_widget_add_css_class (GTK_WIDGET (self->lost), "lost-touch-ups");
    }
  show_count (self, self->hidden, all);
  show_count (self, self->lost, all);
}

static void
quo_touch_up_tools_class_init (QuoTouchUpToolsClass *klass)
{
}

static void
quo_touch_up_tools_init (QuoTouchUpTools *self)
{
  gtk_widget_add_css_class (GTK_WIDGET (self), "pane-tools");
}

/* @view must outlive the result. */
GtkWidget *
quo_touch_up_tools_new (QuoDiagramView *view)
{
  QuoTouchUpTools *self
    = g_object_new (quo_touch_up_tools_get_type (), "valign", GTK_ALIGN_CENTER, "spacing", 8, NULL);

  self->view = view;
  self->canvas = quo_diagram_view_canvas (view);
  g_signal_connect_object (self->canvas, "content-changed", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
