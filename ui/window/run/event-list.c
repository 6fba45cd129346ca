/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/event-list.h"

#include "diagram/diagram.h"
#include "trace/text/describe.h"
#include "canvas/clock-text.h"
#include "widget/common/names.h"

#include <glib/gi18n-lib.h>

#define WIDTH  520
#define HEIGHT 360

/* A list of strings, each made when it is asked for. It is empty while nobody sees it. */
G_DECLARE_FINAL_TYPE (QuoEventList, quo_event_list, QUO, EVENT_LIST, GObject)

struct _QuoEventList
{
  GObject parent_instance;

  QuoDocument *document;
  gboolean is_shown;
  guint n_items;
};

static QuoTrace *
trace_of (QuoEventList *self)
{
  return quo_run_trace (quo_document_run (self->document));
}

static gboolean
has_events (QuoDocument *document)
{
  return quo_document_run (document) != NULL && quo_run_trace (quo_document_run (document)) != NULL;
}

static guint
count (QuoEventList *self)
{
  if (!self->is_shown || !has_events (self->document))
    return 0;
  return quo_document_find (self->document) != NULL
           ? quo_document_count_found (self->document, NULL)
           : quo_trace_length (trace_of (self));
}

static guint32
event_at (QuoEventList *self, guint position)
{
  return quo_document_find (self->document) != NULL
           ? quo_document_nth_found (self->document, position)
           : position;
}

static gpointer
get_item (GListModel *model, guint position)
{
  QuoEventList *self = QUO_EVENT_LIST (model);
  QuoEvent event;
  char buffer[32];

  if (position >= MIN (self->n_items, count (self)))
    return NULL;
  quo_trace_read (trace_of (self), event_at (self, position), &event);

  QuoScenario *scenario = quo_run_scenario (quo_document_run (self->document));
  g_autofree char *time
    = quo_clock_text_in (self->document, event.time);
  g_autofree char *action
    = event.kind == QUO_EVENT_ACTION && event.what < quo_scenario_n_actions (scenario)
        ? quo_scenario_action_text (scenario, event.what) : NULL;
  g_autoptr (GString) text = g_string_new (time);

  g_string_append (text, " · ");
  if (event.node != G_MAXUINT)
    g_string_append_printf (text, "%s: ", quo_trace_label (trace_of (self), event.node, buffer));
  if (action != NULL)
    g_string_append (text, action);
  else
    quo_describe_event (trace_of (self), &event, text);
  return gtk_string_object_new (text->str);
}

static GType
get_item_type (GListModel *model)
{
  return GTK_TYPE_STRING_OBJECT;
}

static guint
get_n_items (GListModel *model)
{
  return QUO_EVENT_LIST (model)->n_items;
}

static void
model_init (GListModelInterface *iface)
{
  iface->get_item_type = get_item_type;
  iface->get_n_items = get_n_items;
  iface->get_item = get_item;
}

G_DEFINE_FINAL_TYPE_WITH_CODE (QuoEventList, quo_event_list, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, model_init))

static void
quo_event_list_finalize (GObject *object)
{
  g_object_unref (QUO_EVENT_LIST (object)->document);
  G_OBJECT_CLASS (quo_event_list_parent_class)->finalize (object);
}

static void
quo_event_list_class_init (QuoEventListClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_event_list_finalize;
}

static void
quo_event_list_init (QuoEventList *self)
{
}

/* The list is emptied first. Otherwise the view would search it for its old rows. */
static void
refill (QuoEventList *self)
{
  guint n_before = self->n_items;

  self->n_items = 0;
  if (n_before > 0)
    g_list_model_items_changed (G_LIST_MODEL (self), 0, n_before, 0);
  self->n_items = count (self);
  if (self->n_items > 0)
    g_list_model_items_changed (G_LIST_MODEL (self), 0, 0, self->n_items);
}

static void
on_visible (GtkWidget *popover, GParamSpec *pspec, QuoEventList *self)
{
  self->is_shown = gtk_widget_get_visible (popover);
  refill (self);
}

static void
on_activate (GtkListView *view, guint position, QuoEventList *self)
{
  quo_document_go_to_event (self->document, event_at (self, position));
}

static void
on_run (QuoDocument *document, GParamSpec *pspec, GtkWidget *button)
{
  gtk_widget_set_sensitive (button, has_events (document));
}

/**
 * quo_event_list_button_new:
 * @document: whose run is listed
 *
 * Returns: (transfer floating): a button that opens the list; a row leads to its event
 */
GtkWidget *
quo_event_list_button_new (QuoDocument *document)
{
  QuoEventList *self = g_object_new (quo_event_list_get_type (), NULL);
  GtkWidget *view
    = gtk_list_view_new (GTK_SELECTION_MODEL (gtk_no_selection_new (G_LIST_MODEL (self))),
                         quo_short_names_new ());
  GtkWidget *scroller = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", view, "width-request",
                                      WIDTH, "height-request", HEIGHT, NULL);
  GtkWidget *popover = g_object_new (GTK_TYPE_POPOVER, "child", scroller, NULL);
  GtkWidget *button
    = g_object_new (GTK_TYPE_MENU_BUTTON, "icon-name", "view-list-symbolic", "has-frame", FALSE,
                    "tooltip-text", _ ("Event List"), "popover", popover, NULL);

  self->document = g_object_ref (document);
  gtk_list_view_set_single_click_activate (GTK_LIST_VIEW (view), TRUE);
  quo_set_name (view, _ ("Event List"));
  quo_set_name (button, _ ("Event List"));
  quo_name_controls (button);
  g_signal_connect_object (view, "activate", G_CALLBACK (on_activate), self, 0);
  g_signal_connect_object (popover, "notify::visible", G_CALLBACK (on_visible), self, 0);
  g_signal_connect_object (document, "notify::find", G_CALLBACK (refill), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (refill), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (on_run), button, 0);
  return button;
}
