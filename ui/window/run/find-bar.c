/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/find-bar.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/run/event-list.h"

#include <glib/gi18n-lib.h>

struct _QuoFindBar
{
  GtkWidget parent_instance;

  GtkSearchBar *bar;
  GtkSearchEntry *entry;
  GtkLabel *note;
  GtkToggleButton *only;
  QuoDocument *document;
  char *mistake; /* in the words; or NULL */
};

G_DEFINE_FINAL_TYPE (QuoFindBar, quo_find_bar, GTK_TYPE_WIDGET)

static void
show_note (QuoFindBar *self)
{
  g_autofree char *text = NULL;
  guint nth = 0;
  guint n = quo_document_count_found (self->document, &nth);

  if (self->mistake != NULL)
    text = g_strdup (self->mistake);
  else if (quo_document_find (self->document) == NULL)
    text = g_strdup ("");
  else if (quo_document_is_finding (self->document))
    text = g_strdup (_ ("Searching"));
  else if (n == 0)
    text = g_strdup (_ ("No matches"));
  else if (nth > 0)
    text = g_strdup_printf (C_ ("position in a list", "%u of %u"), nth, n);
  else
    text = g_strdup_printf (ngettext ("%u found", "%u found", n), n);
  gtk_label_set_text (self->note, text);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self->note), text);
  quo_set_css_class (GTK_WIDGET (self->note), "tone-bad", self->mistake != NULL);
}

static void
on_changed (QuoFindBar *self)
{
  const char *words = gtk_editable_get_text (GTK_EDITABLE (self->entry));
  g_autoptr (GError) error = NULL;

  g_clear_pointer (&self->mistake, g_free);
  if (!gtk_search_bar_get_search_mode (self->bar))
    words = NULL;
  if (!quo_document_look_for (self->document, words, NULL, &error))
    self->mistake = g_strdup (error->message);
  show_note (self);
}

static void
step (QuoFindBar *self, int direction)
{
  if (quo_document_find_next (self->document, direction))
    show_note (self);
  quo_say (GTK_WIDGET (self), gtk_label_get_text (self->note));
}

static void
on_next (QuoFindBar *self)
{
  step (self, 1);
}

static void
on_previous (QuoFindBar *self)
{
  step (self, -1);
}

static void
on_only (QuoFindBar *self)
{
  quo_document_set_shows_only (self->document, gtk_toggle_button_get_active (self->only));
}

/* Closing the bar ends the search. */
static void
on_mode (QuoFindBar *self)
{
  if (!gtk_search_bar_get_search_mode (self->bar))
    gtk_toggle_button_set_active (self->only, FALSE);
  on_changed (self);
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoFindBar *self)
{
  if ((keyval != GDK_KEY_Return && keyval != GDK_KEY_KP_Enter)
      || (state & GDK_SHIFT_MASK) == 0)
    return GDK_EVENT_PROPAGATE;
  step (self, -1);
  return GDK_EVENT_STOP;
}

static GtkWidget *
make_button (QuoFindBar *self, const char *icon, const char *name, GCallback clicked)
{
  GtkWidget *button = gtk_button_new_from_icon_name (icon);

  gtk_button_set_has_frame (GTK_BUTTON (button), FALSE);
  gtk_widget_set_tooltip_text (button, name);
  quo_set_name (button, name);
  g_signal_connect_swapped (button, "clicked", clicked, self);
  return button;
}

static GtkWidget *
make_row (QuoFindBar *self)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->entry = GTK_SEARCH_ENTRY (gtk_search_entry_new ());
  g_object_set (self->entry, "placeholder-text",
                _ ("Find: election, lost, kind:write, from:A, term:>3 …"), NULL);
  gtk_editable_set_max_width_chars (GTK_EDITABLE (self->entry), 42);
  quo_set_name (GTK_WIDGET (self->entry), _ ("Search this run"));
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self->entry), keys);
  g_signal_connect_swapped (self->entry, "search-changed", G_CALLBACK (on_changed), self);
  g_signal_connect_swapped (self->entry, "activate", G_CALLBACK (on_next), self);
  g_signal_connect_swapped (self->entry, "next-match", G_CALLBACK (on_next), self);
  g_signal_connect_swapped (self->entry, "previous-match", G_CALLBACK (on_previous), self);

  self->only = GTK_TOGGLE_BUTTON (gtk_toggle_button_new_with_mnemonic (_ ("Show Onl_y Matches")));
  gtk_label_set_ellipsize (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (self->only))),
                           PANGO_ELLIPSIZE_END);
  g_signal_connect_swapped (self->only, "toggled", G_CALLBACK (on_only), self);
  self->note = GTK_LABEL (gtk_label_new (""));
  gtk_label_set_ellipsize (self->note, PANGO_ELLIPSIZE_END);
  gtk_label_set_xalign (self->note, 0);
  gtk_widget_set_hexpand (GTK_WIDGET (self->note), TRUE);

  /* Otherwise the bar would centre the row, which would move with every message. */
  gtk_widget_set_hexpand (row, TRUE);
  gtk_box_append (GTK_BOX (row), GTK_WIDGET (self->entry));
  gtk_box_append (GTK_BOX (row), make_button (self, "go-up-symbolic",
                                              _ ("Previous Match (Shift+Enter)"),
                                              G_CALLBACK (on_previous)));
  gtk_box_append (GTK_BOX (row), make_button (self, "go-down-symbolic",
                                              _ ("Next Match (Enter)"),
                                              G_CALLBACK (on_next)));
  gtk_box_append (GTK_BOX (row), GTK_WIDGET (self->only));
  gtk_box_append (GTK_BOX (row), GTK_WIDGET (self->note));
  return row;
}

static void
quo_find_bar_dispose (GObject *object)
{
  QuoFindBar *self = QUO_FIND_BAR (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  if (self->entry != NULL)
    g_signal_handlers_disconnect_by_data (self->entry, self);
  if (self->bar != NULL)
    g_signal_handlers_disconnect_by_data (self->bar, self);
  self->entry = NULL;
  g_clear_object (&self->document);
  g_clear_pointer (&self->mistake, g_free);
  if (self->bar != NULL)
    gtk_widget_unparent (GTK_WIDGET (self->bar));
  self->bar = NULL;
  G_OBJECT_CLASS (quo_find_bar_parent_class)->dispose (object);
}

static void
quo_find_bar_class_init (QuoFindBarClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_find_bar_dispose;
  gtk_widget_class_set_layout_manager_type (GTK_WIDGET_CLASS (klass),
                                            GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "findbar");
}

/* GTK draws it but does not name it. */
static void
name_close_button (GtkWidget *widget)
{
  if (GTK_IS_BUTTON (widget) && gtk_widget_has_css_class (widget, "close"))
    quo_set_name (widget, _ ("Close"));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    name_close_button (child);
}

static void
quo_find_bar_init (QuoFindBar *self)
{
  self->bar = GTK_SEARCH_BAR (gtk_search_bar_new ());
  gtk_search_bar_set_child (self->bar, make_row (self));
  gtk_search_bar_connect_entry (self->bar, GTK_EDITABLE (self->entry));
  gtk_search_bar_set_show_close_button (self->bar, TRUE);
  gtk_widget_set_parent (GTK_WIDGET (self->bar), GTK_WIDGET (self));
  quo_name_controls (GTK_WIDGET (self));
  name_close_button (GTK_WIDGET (self));
}

/**
 * quo_find_bar_new:
 * @document: whose run is searched
 *
 * Returns: (transfer floating): a bar that is closed
 */
GtkWidget *
quo_find_bar_new (QuoDocument *document)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (document), NULL);

  QuoFindBar *self = g_object_new (QUO_TYPE_FIND_BAR, NULL);

  self->document = g_object_ref (document);
  gtk_box_insert_child_after (GTK_BOX (gtk_search_bar_get_child (self->bar)),
                              quo_event_list_button_new (document), GTK_WIDGET (self->only));
  g_signal_connect_swapped (self->bar, "notify::search-mode-enabled",
                            G_CALLBACK (on_mode), self);
  g_signal_connect_swapped (document, "notify::find", G_CALLBACK (show_note), self);
  g_signal_connect_swapped (document, "notify::selection", G_CALLBACK (show_note), self);
  return GTK_WIDGET (self);
}

/**
 * quo_find_bar_open:
 *
 * Shows it; what is written next is looked for.
 */
void
quo_find_bar_open (QuoFindBar *self)
{
  g_return_if_fail (QUO_IS_FIND_BAR (self));

  /* The bar focuses the entry before showing it, and GTK tells screen readers nothing about a
   * widget that is not realized. The focus goes to the text widget inside the entry. */
  if (gtk_widget_get_realized (GTK_WIDGET (self)))
    gtk_widget_realize (GTK_WIDGET (gtk_editable_get_delegate (GTK_EDITABLE (self->entry))));
  gtk_search_bar_set_search_mode (self->bar, TRUE);
  gtk_widget_grab_focus (GTK_WIDGET (self->entry));
  gtk_editable_select_region (GTK_EDITABLE (self->entry), 0, -1);
}

/**
 * quo_find_bar_close:
 *
 * Hides it, and looks for nothing any more.
 */
void
quo_find_bar_close (QuoFindBar *self)
{
  g_return_if_fail (QUO_IS_FIND_BAR (self));
  gtk_search_bar_set_search_mode (self->bar, FALSE);
}
