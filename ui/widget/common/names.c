/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/names.h"

#include "widget/common/announce.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static gboolean
has_mnemonic (GtkWidget *widget)
{
  if (GTK_IS_MENU_BUTTON (widget))
    return gtk_menu_button_get_use_underline (GTK_MENU_BUTTON (widget));
  return GTK_IS_BUTTON (widget) && gtk_button_get_use_underline (GTK_BUTTON (widget));
}

/**
 * quo_set_name:
 * @name: what a screen reader calls @widget. If @widget is a button with a mnemonic, the
 *   mnemonic's underscore is left out.
 */
void
quo_set_name (GtkWidget *widget, const char *name)
{
  g_return_if_fail (GTK_IS_WIDGET (widget));
  g_return_if_fail (name != NULL);

  g_autoptr (GString) plain = g_string_new (NULL);

  for (const char *at = name; *at != '\0'; at++)
    if (*at != '_' || at[1] == '_' || !has_mnemonic (widget))
      g_string_append_c (plain, *at);
  gtk_accessible_update_property (GTK_ACCESSIBLE (widget),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL, plain->str,
                                  -1);
  /* The label or icon within would be read out as well. */
  gtk_accessible_reset_relation (GTK_ACCESSIBLE (widget),
                                 GTK_ACCESSIBLE_RELATION_LABELLED_BY);
}

/* An icon's tip is its name, “Play (Space)” without the key, and is read out once. */
static void
name_icon_button (GtkWidget *button)
{
  const char *tip = gtk_widget_get_tooltip_text (button);
  const char *key = tip != NULL ? strstr (tip, " (") : NULL;
  g_autofree char *name = key != NULL ? g_strndup (tip, (gsize) (key - tip)) : g_strdup (tip);

  if (name != NULL)
    quo_set_name (button, name);
  gtk_accessible_reset_property (GTK_ACCESSIBLE (button),
                                 GTK_ACCESSIBLE_PROPERTY_DESCRIPTION);
}

static void
name_menu_button (GtkMenuButton *button)
{
  const char *label = gtk_menu_button_get_label (button);
  GtkWidget *toggle = gtk_widget_get_first_child (GTK_WIDGET (button));

  if (label == NULL)
    return;
  quo_set_name (GTK_WIDGET (button), label);
  /* What has the focus is the button within. */
  if (toggle != NULL)
    quo_set_name (toggle, label);
}

/* Returns the focus of @widget's window as a screen reader sees it, or %NULL. The focus of a text
 * field is on its GtkText, which GTK hides from screen readers. */
static GtkWidget *
find_focus (GtkWidget *widget)
{
  GtkRoot *root = gtk_widget_get_root (widget);
  GtkWidget *focus = root != NULL ? gtk_root_get_focus (root) : NULL;
  gboolean is_in_field = GTK_IS_TEXT (focus) && GTK_IS_EDITABLE (gtk_widget_get_parent (focus));

  return is_in_field ? gtk_widget_get_parent (focus) : focus;
}

static void
tell_description (GtkWidget *widget)
{
  const char *text = g_object_get_data (G_OBJECT (widget), "quo-description");

  if (text != NULL)
    gtk_accessible_update_property (GTK_ACCESSIBLE (widget),
                                    GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text, -1);
  else
    gtk_accessible_reset_property (GTK_ACCESSIBLE (widget),
                                   GTK_ACCESSIBLE_PROPERTY_DESCRIPTION);
}

/**
 * quo_describe:
 * @widget: a widget
 * @text: (nullable): what a screen reader says after its name
 *
 * While the window speaks through the widget, with quo_say(), this waits until it loses the
 * focus: nothing is said twice.
 */
void
quo_describe (GtkWidget *widget, const char *text)
{
  g_return_if_fail (GTK_IS_WIDGET (widget));

  /* GTK may report the same text as a change. */
  if (text != NULL && g_strcmp0 (g_object_get_data (G_OBJECT (widget), "quo-description"), text) == 0)
    return;
  g_object_set_data_full (G_OBJECT (widget), "quo-description", g_strdup (text), g_free);
  if (find_focus (widget) != widget || g_object_get_data (G_OBJECT (widget), "quo-speaks") == NULL)
    tell_description (widget);
}

static gboolean
restore_description (gpointer widget)
{
  if (find_focus (widget) != widget)
    tell_description (widget);
  return G_SOURCE_REMOVE;
}

/* What was said is no longer true when the focus comes back. A screen reader would say the widget's
 * own description if that returned before the new focus is reported. */
static void
on_left (GtkEventController *controller)
{
  GtkWidget *widget = gtk_event_controller_get_widget (controller);

  g_object_set_data (G_OBJECT (widget), "quo-said", NULL);
  if (g_object_get_data (G_OBJECT (widget), "quo-description") == NULL)
    tell_description (widget);
  else
    g_idle_add_full (G_PRIORITY_LOW, restore_description, g_object_ref (widget), g_object_unref);
}

static void
forget_when_left (GtkWidget *widget)
{
  GtkEventController *focus = NULL;

  if (g_object_get_data (G_OBJECT (widget), "quo-speaks") != NULL)
    return;
  g_object_set_data (G_OBJECT (widget), "quo-speaks", widget);
  focus = gtk_event_controller_focus_new ();
  g_signal_connect (focus, "leave", G_CALLBACK (on_left), NULL);
  gtk_widget_add_controller (widget, focus);
}

static GtkWidget *
find_speaker (GtkWidget *widget)
{
  GtkWidget *focus = find_focus (widget);

  return focus != NULL ? focus : widget;
}

/**
 * quo_say:
 * @widget: in the window that speaks
 * @text: what happened
 *
 * Has a screen reader say @text, unless it was the last thing said since the focus moved. Without
 * announcements, @text becomes the description of the focused widget.
 */
void
quo_say (GtkWidget *widget, const char *text)
{
  g_return_if_fail (GTK_IS_WIDGET (widget));
  g_return_if_fail (text != NULL);

  GtkWidget *focus = find_speaker (widget);
  gboolean is_new = g_strcmp0 (g_object_get_data (G_OBJECT (focus), "quo-said"), text) != 0;

  forget_when_left (focus);
  if (!quo_reader_hears_announcements ())
    gtk_accessible_update_property (GTK_ACCESSIBLE (focus),
                                    GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text, -1);
  else if (is_new)
    quo_announce (focus, text);
  g_object_set_data_full (G_OBJECT (focus), "quo-said", g_strdup (text), g_free);
}

/* Like quo_say(), but also repeats the last text. */
void
quo_say_on_request (GtkWidget *widget, const char *text)
{
  GtkWidget *focus = find_speaker (widget);

  g_object_set_data (G_OBJECT (focus), "quo-said", NULL);
  if (!quo_reader_hears_announcements ())
    gtk_accessible_update_property (GTK_ACCESSIBLE (focus),
                                    GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, "", -1);
  quo_say (widget, text);
}

/* Reports the focus to a screen reader again, with the last text that was said through it. */
void
quo_repeat_focus (GtkWindow *window)
{
  GtkWidget *focus = gtk_window_get_focus (window);

  g_return_if_fail (focus != NULL);

  GtkWidget *speaker = find_speaker (focus);
  g_autofree char *said = g_strdup (g_object_get_data (G_OBJECT (speaker), "quo-said"));

  gtk_window_set_focus (window, NULL);
  if (said != NULL)
    gtk_accessible_update_property (GTK_ACCESSIBLE (speaker),
                                    GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, said, -1);
  gtk_window_set_focus (window, focus);
}

/* Returns the name from quo_set_choice(), or that of the label beside the drop-down. */
static const char *
what_is_chosen_by (GtkDropDown *self)
{
  const char *what = g_object_get_data (G_OBJECT (self), "quo-what");
  g_autoptr (GList) labels = gtk_widget_list_mnemonic_labels (GTK_WIDGET (self));

  return what == NULL && labels != NULL && GTK_IS_LABEL (labels->data)
           ? gtk_label_get_text (labels->data) : what;
}

static void
name_drop_down (GtkDropDown *self)
{
  GtkWidget *button = gtk_widget_get_first_child (GTK_WIDGET (self));
  const char *what = what_is_chosen_by (self);
  gpointer item = gtk_drop_down_get_selected_item (self);
  const char *chosen
    = GTK_IS_STRING_OBJECT (item) ? gtk_string_object_get_string (item) : "";
  g_autofree char *name = NULL;

  if (what == NULL)
    {
      gtk_accessible_update_relation (GTK_ACCESSIBLE (button),
                                      GTK_ACCESSIBLE_RELATION_LABELLED_BY, self, NULL, -1);
      gtk_accessible_update_property (GTK_ACCESSIBLE (button),
                                      GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, chosen, -1);
      return;
    }
  /* TRANSLATORS: what a drop-down chooses, and what is chosen: "View: Network" */
  name = g_strdup_printf (_ ("%s: %s"), what, chosen);
  quo_set_name (button, name);
  /* With a label beside it, it has a name already. */
  if (g_object_get_data (G_OBJECT (self), "quo-what") != NULL)
    quo_set_name (GTK_WIDGET (self), name);
}

/* Names @self now, and again whenever its choice changes. */
static void
follow_choice (GtkDropDown *self)
{
  g_signal_handlers_disconnect_by_func (self, name_drop_down, NULL);
  g_signal_connect (self, "notify::selected-item", G_CALLBACK (name_drop_down), NULL);
  name_drop_down (self);
}

/**
 * quo_set_choice:
 * @drop_down: without a label of its own
 * @what: (transfer none): what it chooses, a text that stays
 */
void
quo_set_choice (GtkDropDown *drop_down, const char *what)
{
  g_return_if_fail (GTK_IS_DROP_DOWN (drop_down));
  g_return_if_fail (what != NULL);

  g_object_set_data (G_OBJECT (drop_down), "quo-what", (gpointer) what);
  follow_choice (drop_down);
}

/**
 * quo_name_controls:
 * @root: a window, or a part of one
 *
 * Names every button below it by its label. GTK 4.8 reads out a label with the
 * underscore of its mnemonic, and the type of the button in a menu button or in a
 * drop-down.
 */
void
quo_name_controls (GtkWidget *root)
{
  g_return_if_fail (GTK_IS_WIDGET (root));

  if (GTK_IS_MENU_BUTTON (root))
    {
      name_menu_button (GTK_MENU_BUTTON (root));
      return;
    }
  if (GTK_IS_DROP_DOWN (root))
    {
      follow_choice (GTK_DROP_DOWN (root));
      return;
    }
  if (GTK_IS_BUTTON (root) && gtk_button_get_label (GTK_BUTTON (root)) != NULL)
    quo_set_name (root, gtk_button_get_label (GTK_BUTTON (root)));
  else if (GTK_IS_BUTTON (root) && gtk_button_get_icon_name (GTK_BUTTON (root)) != NULL)
    name_icon_button (root);
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (!GTK_IS_POPOVER (child))
      quo_name_controls (child);
}

static void
on_setup (GtkSignalListItemFactory *factory, GtkListItem *item)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_list_item_set_child (item, label);
}

static void
on_bind (GtkSignalListItemFactory *factory, GtkListItem *item)
{
  gtk_label_set_text (GTK_LABEL (gtk_list_item_get_child (item)),
                      gtk_string_object_get_string (gtk_list_item_get_item (item)));
}

/**
 * quo_short_names_new:
 *
 * Returns: (transfer full): makes rows for strings, which are shortened to fit
 */
GtkListItemFactory *
quo_short_names_new (void)
{
  GtkListItemFactory *short_names = gtk_signal_list_item_factory_new ();

  g_signal_connect (short_names, "setup", G_CALLBACK (on_setup), NULL);
  g_signal_connect (short_names, "bind", G_CALLBACK (on_bind), NULL);
  return short_names;
}
