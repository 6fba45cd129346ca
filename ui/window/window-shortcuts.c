/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The list of keyboard shortcuts. It is made when it is first shown, because that takes long. */

#include "widget/common/primary-key.h"
#include "window/action-table.h"

#include <glib/gi18n-lib.h>

/* The list then fits a screen that is 600 px high. */
#define COLUMN_ROWS 10

static const char *const group_titles[QUO_N_KEY_GROUPS] = {
  [QUO_KEYS_TIME] = N_ ("Time"),
  [QUO_KEYS_NARRATION] = N_ ("Narration"),
  [QUO_KEYS_VIEW] = N_ ("View"),
  [QUO_KEYS_WINDOW] = N_ ("Window"),
  [QUO_KEYS_DIAGRAM] = N_ ("Diagram"),
  [QUO_KEYS_SCENARIO] = N_ ("Scenario"),
  [QUO_KEYS_FILES] = N_ ("Files"),
  [QUO_KEYS_EDITING] = N_ ("Editing on the diagram"),
  [QUO_KEYS_FAULTS] = N_ ("Faults"),
  [QUO_KEYS_FIGURE] = N_ ("Figure"),
  [QUO_KEYS_MARKERS] = N_ ("Timeline markers"),
  [QUO_KEYS_GENERAL] = N_ ("General"),
};

/* The keys that a widget handles by itself, without an action of the window. */
static const struct
{
  QuoKeyGroup group;
  const char *keys;
  const char *title;
} widget_keys[] = {
  { QUO_KEYS_NARRATION, "1...9", N_ ("Answer a lesson's question") },
  { QUO_KEYS_VIEW, "f", N_ ("Collapse or draw routine messages") },
  { QUO_KEYS_VIEW, "q", N_ ("Go to the next count of messages") },
  { QUO_KEYS_VIEW, "l", N_ ("Select the next node or client") },
  { QUO_KEYS_WINDOW, "<Primary>bracketleft", N_ ("Start the export range here") },
  { QUO_KEYS_WINDOW, "<Primary>bracketright", N_ ("End the export range here") },
  { QUO_KEYS_DIAGRAM, "Up", N_ ("Select the previous item") },
  { QUO_KEYS_DIAGRAM, "Down", N_ ("Select the next item") },
  { QUO_KEYS_DIAGRAM, "v", N_ ("Next operation of a violation") },
  { QUO_KEYS_DIAGRAM, "<Shift>Up...Down", N_ ("Compare with another event") },
  { QUO_KEYS_DIAGRAM, "<Ctrl>Left...Right", N_ ("Move the selected node") },
  { QUO_KEYS_DIAGRAM, "Return", N_ ("Show the details") },
  { QUO_KEYS_DIAGRAM, "Menu", N_ ("Open the context menu") },
  { QUO_KEYS_DIAGRAM, "Escape", N_ ("Clear the selection") },
  { QUO_KEYS_EDITING, "<Ctrl>Up...Down", N_ ("Move earlier or later") },
  { QUO_KEYS_EDITING, "a", N_ ("Add an operation or an event") },
  { QUO_KEYS_EDITING, "s", N_ ("Send, link or attach") },
  { QUO_KEYS_EDITING, "<Shift>s", N_ ("Send a write from a client") },
  { QUO_KEYS_EDITING, "<Shift>a", N_ ("Add a node") },
  { QUO_KEYS_EDITING, "<Shift>n", N_ ("Add a client") },
  { QUO_KEYS_EDITING, "F2", N_ ("Rename, or edit an operation") },
  { QUO_KEYS_EDITING, "Delete", N_ ("Delete the selection") },
  { QUO_KEYS_EDITING, "t", N_ ("Add a caption (Shift: edit)") },
  { QUO_KEYS_FAULTS, "c", N_ ("Crash or restart the selected node") },
  { QUO_KEYS_FAULTS, "w r", N_ ("Write or read as the selected client") },
  { QUO_KEYS_FAULTS, "z", N_ ("Pause or resume the selected node") },
  { QUO_KEYS_FAULTS, "i", N_ ("Isolate the selected node") },
  { QUO_KEYS_FAULTS, "x", N_ ("Mark the selected node for a partition") },
  { QUO_KEYS_FAULTS, "Return", N_ ("Partition the marked nodes from the rest") },
  { QUO_KEYS_FAULTS, "h", N_ ("Heal the network") },
  { QUO_KEYS_FAULTS, "Delete", N_ ("Drop the selected message") },
  { QUO_KEYS_FIGURE, "Up Down", N_ ("Select the previous or next mark") },
  { QUO_KEYS_FIGURE, "F2", N_ ("Edit the note or text") },
  { QUO_KEYS_FIGURE, "<Ctrl>Left...Right", N_ ("Move the note") },
  { QUO_KEYS_MARKERS, "Up Down", N_ ("Select the previous or next action") },
  { QUO_KEYS_MARKERS, "<Ctrl>Left...Right", N_ ("Move the action") },
  { QUO_KEYS_MARKERS, "Return F2", N_ ("Edit the action") },
  { QUO_KEYS_MARKERS, "o", N_ ("Enable or disable a script action") },
  { QUO_KEYS_MARKERS, "Delete", N_ ("Delete the action") },
};

static const struct
{
  const char *title;
  const char *gesture;
} gestures[] = {
  { N_ ("Partition the network"), N_ ("Drag across links") },
  { N_ ("Delay a message"), N_ ("Drag its arrowhead") },
  { N_ ("Move a node or an operation"), N_ ("Drag it") },
  { N_ ("Add an operation or a fault"), N_ ("Click a lane") },
  { N_ ("Send a read (Shift: a write)"), N_ ("Drag a client’s + to a node") },
  { N_ ("Crash a node or drop a message"), N_ ("Right-click it") },
};

static void G_GNUC_PRINTF (2, 3) append_markup (GString *ui, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *markup = g_markup_vprintf_escaped (format, arguments);
  va_end (arguments);
  g_string_append (ui, markup);
}

static void
append_shortcut (GString *ui, const char *keys, const char *title)
{
  g_autofree char *accelerator = quo_primary_accelerator (keys);

  append_markup (ui,
                 "<child><object class='GtkShortcutsShortcut'>"
                 "<property name='accelerator'>%s</property>"
                 "<property name='title'>%s</property>"
                 "</object></child>",
                 accelerator, _ (title));
}

static void
append_group (GString *ui, QuoKeyGroup group)
{
  gsize n_actions = 0;
  const QuoWindowAction *actions = quo_window_actions (&n_actions);

  append_markup (ui,
                 "<child><object class='GtkShortcutsGroup'><property name='title'>%s</property>",
                 _ (group_titles[group]));
  for (const QuoWindowAction *action = actions; action < actions + n_actions; action++)
    if (action->title != NULL && action->group == group)
      {
        g_autofree char *first = g_strndup (action->keys, strcspn (action->keys, " "));

        append_shortcut (ui, action->listed_keys != NULL ? action->listed_keys : first,
                         action->title);
      }
  for (guint i = 0; i < G_N_ELEMENTS (widget_keys); i++)
    if (widget_keys[i].group == group)
      append_shortcut (ui, widget_keys[i].keys, widget_keys[i].title);
  g_string_append (ui, "</object></child>");
}

static void
append_gestures (GString *ui)
{
  append_markup (ui,
                 "<child><object class='GtkShortcutsGroup'><property name='title'>%s</property>",
                 _ ("Gestures"));
  for (guint i = 0; i < G_N_ELEMENTS (gestures); i++)
    append_markup (ui,
                   "<child><object class='GtkShortcutsShortcut'>"
                   "<property name='shortcut-type'>gesture</property>"
                   "<property name='title'>%s</property><property name='subtitle'>%s</property>"
                   "</object></child>",
                   _ (gestures[i].title), _ (gestures[i].gesture));
  g_string_append (ui, "</object></child>");
}

/* Before GTK 4.14, only GtkBuilder can fill a GtkShortcutsWindow. */
static void
add_list (GtkApplicationWindow *window)
{
  g_autoptr (GString) ui = g_string_new ("<interface><object class='GtkShortcutsWindow' id='list'>"
                                         "<property name='modal'>True</property>"
                                         "<child><object class='GtkShortcutsSection' id='all'>"
                                         "<property name='section-name'>all</property>"
                                         "<property name='max-height'>1000</property>");

  append_gestures (ui);
  for (QuoKeyGroup group = 0; group < QUO_N_KEY_GROUPS; group++)
    append_group (ui, group);
  g_string_append (ui, "</object></child></object></interface>");

  g_autoptr (GtkBuilder) builder = gtk_builder_new_from_string (ui->str, -1);

  /* GTK 4.8 shuffles the groups if it has to distribute them among pages more than once. */
  g_object_set (gtk_builder_get_object (builder, "all"), "max-height", COLUMN_ROWS, NULL);
  gtk_application_window_set_help_overlay (window, GTK_SHORTCUTS_WINDOW (
                                                     gtk_builder_get_object (builder, "list")));
}

void
quo_window_on_show_shortcuts (GSimpleAction *action, GVariant *value, gpointer window)
{
  if (gtk_application_window_get_help_overlay (window) == NULL)
    add_list (window);
  gtk_window_present (GTK_WINDOW (gtk_application_window_get_help_overlay (window)));
}
