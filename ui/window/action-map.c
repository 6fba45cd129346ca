/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/action-map.h"

#include "scenario/program.h"
#include "widget/common/primary-key.h"
#include "window/action-table.h"
#include "window/window-private.h"

#define PASTE_KEY "<Primary>v"
#define PREFIX    "win."

/* Returns the name of the action that @row declares, without its prefix and target. */
static char *
copy_plain_name (const QuoWindowAction *row)
{
  g_assert (g_str_has_prefix (row->name, PREFIX));

  const char *name = row->name + strlen (PREFIX);

  return g_strndup (name, strcspn (name, "("));
}

/* Whether a text entry has a use for @key. An accelerator would take it before the entry does. */
static gboolean
is_plain_key (const char *key)
{
  GdkModifierType modifiers = 0;
  guint keyval = 0;
  gboolean is_valid = gtk_accelerator_parse (key, &keyval, &modifiers);
  gboolean is_function_key = keyval >= GDK_KEY_F1 && keyval <= GDK_KEY_F35;

  g_assert (is_valid);
  return g_str_equal (key, PASTE_KEY)
         || (!is_function_key && (modifiers | GDK_SHIFT_MASK) == GDK_SHIFT_MASK);
}

/* Returns the plain keys of @row, or else its accelerators, with this system's modifiers. */
static GStrv
list_keys (const QuoWindowAction *row, gboolean are_plain)
{
  g_autoptr (GStrvBuilder) chosen = g_strv_builder_new ();
  g_auto (GStrv) keys = g_strsplit (row->keys != NULL ? row->keys : "", " ", -1);

  for (guint i = 0; keys[i] != NULL; i++)
    if (is_plain_key (keys[i]) == are_plain)
      {
        g_autofree char *key = quo_primary_accelerator (keys[i]);

        g_strv_builder_add (chosen, key);
      }
  return g_strv_builder_end (chosen);
}

/* Sets the accelerators, which work wherever the focus is. */
void
quo_application_bind_keys (GtkApplication *application)
{
  gsize n = 0;
  const QuoWindowAction *rows = quo_window_actions (&n);

  for (gsize i = 0; i < n; i++)
    {
      g_auto (GStrv) keys = list_keys (&rows[i], FALSE);

      if (keys[0] != NULL)
        gtk_application_set_accels_for_action (application, rows[i].name,
                                               (const char *const *) keys);
    }
}

static gboolean
activate (GtkWidget *page, GVariant *arguments, gpointer row)
{
  return gtk_widget_activate_action (page, ((const QuoWindowAction *) row)->name, NULL);
}

/* Space plays, even if a clicked button has the focus. It presses the button only if the focus came
 * there by keyboard. Likewise, Home and End do not scroll the sidebar around that button. */
static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoWindow *self)
{
  const char *action = keyval == GDK_KEY_space  ? "win.play"
                       : keyval == GDK_KEY_Home ? "win.start-of-time"
                       : keyval == GDK_KEY_End  ? "win.end-of-time"
                                                : NULL;
  gboolean is_plain = (state & gtk_accelerator_get_default_mod_mask ()) == 0;
  gboolean is_on_clicked_button = GTK_IS_BUTTON (gtk_window_get_focus (GTK_WINDOW (self)))
                                  && !gtk_window_get_focus_visible (GTK_WINDOW (self));

  if (action == NULL || !is_plain || !is_on_clicked_button || quo_run_page_shows_text (self->page))
    return GDK_EVENT_PROPAGATE;
  return gtk_widget_activate_action (GTK_WIDGET (self), action, NULL);
}

/* Plain keys work on the page of a run, and those for files on every page, unless the focused
 * widget takes them. */
static void
bind_plain_keys (QuoWindow *self, const QuoWindowAction *rows, gsize n)
{
  GtkEventController *early = gtk_event_controller_key_new ();
  GtkEventController *late = gtk_shortcut_controller_new ();
  GtkEventController *anywhere = gtk_shortcut_controller_new ();

  gtk_event_controller_set_propagation_phase (early, GTK_PHASE_CAPTURE);
  g_signal_connect (early, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self->page), early);
  for (gsize i = 0; i < n; i++)
    {
      g_auto (GStrv) keys = list_keys (&rows[i], TRUE);

      g_assert (keys[0] == NULL || rows[i].parameter_type == NULL);
      for (guint k = 0; keys[k] != NULL; k++)
        gtk_shortcut_controller_add_shortcut (
          GTK_SHORTCUT_CONTROLLER (rows[i].group == QUO_KEYS_FILES ? anywhere : late),
          gtk_shortcut_new (gtk_shortcut_trigger_parse_string (keys[k]),
                            gtk_callback_action_new (activate, (gpointer) &rows[i], NULL)));
    }
  gtk_widget_add_controller (GTK_WIDGET (self->page), late);
  gtk_widget_add_controller (GTK_WIDGET (self), anywhere);
}

static void
add_action (QuoWindow *self, const QuoWindowAction *row)
{
  g_autofree char *name = copy_plain_name (row);
  GActionEntry entry = { .name = name, .parameter_type = row->parameter_type, .state = row->state };

  g_assert (g_action_map_lookup_action (G_ACTION_MAP (self), name) == NULL);
  if (row->state != NULL)
    entry.change_state = row->handler;
  else
    entry.activate = row->handler;
  g_action_map_add_action_entries (G_ACTION_MAP (self), &entry, 1, self);
}

void
quo_window_add_actions (QuoWindow *self)
{
  gsize n = 0;
  const QuoWindowAction *rows = quo_window_actions (&n);

  for (gsize i = 0; i < n; i++)
    if (rows[i].handler != NULL)
      add_action (self, &rows[i]);
  bind_plain_keys (self, rows, n);
}

/* @name has no prefix. */
void
quo_window_enable (QuoWindow *self, const char *name, gboolean is_enabled)
{
  GAction *action = g_action_map_lookup_action (G_ACTION_MAP (self), name);

  g_simple_action_set_enabled (G_SIMPLE_ACTION (action), is_enabled);
}

/* Returns the QuoActionNeeds that the page of a run meets. */
static guint
find_met_by_document (QuoDocument *document)
{
  QuoRun *run = quo_document_run (document);
  QuoScenario *scenario = quo_document_scenario (document);
  const QuoEvidenceInfo *evidence = quo_document_evidence (document);
  guint met = 0;

  if (run != NULL)
    met |= QUO_NEEDS_RUN | QUO_NEEDS_DIAGRAM | QUO_NEEDS_PICTURE | QUO_NEEDS_SEARCH;
  if (run != NULL && quo_run_trace (run) != NULL)
    met |= QUO_NEEDS_TRACE;
  if (scenario != NULL)
    met |= QUO_NEEDS_SCENARIO | QUO_NEEDS_DRAFT;
  if (scenario != NULL && quo_scenario_has_chaos (scenario))
    met |= QUO_NEEDS_CHAOS;
  if (quo_scenario_has_programs (scenario))
    met |= QUO_NEEDS_PROGRAM;
  if (evidence != NULL && evidence->text != NULL)
    met |= QUO_NEEDS_DRAFT;
  return met;
}

/* Returns the QuoActionNeeds that the window meets. */
static guint
find_met_needs (QuoWindow *self)
{
  static const guint by_place[QUO_N_PLACES] = {
    [QUO_PLACE_START] = QUO_NEEDS_OWN_DIAGRAMS | QUO_NEEDS_SEARCH,
    [QUO_PLACE_PAGE] = QUO_NEEDS_OWN_DIAGRAMS,
    [QUO_PLACE_GUIDE] = QUO_NEEDS_OWN_DIAGRAMS | QUO_NEEDS_PICTURE,
    [QUO_PLACE_STRATEGY] = QUO_NEEDS_OWN_DIAGRAMS | QUO_NEEDS_PICTURE | QUO_NEEDS_DRAFT,
    [QUO_PLACE_SPECTRUM] = QUO_NEEDS_OWN_DIAGRAMS | QUO_NEEDS_PICTURE,
    [QUO_PLACE_HISTORY] = QUO_NEEDS_DRAFT,
  };
  QuoPlace place = quo_window_place (self);
  guint met = by_place[place];

  if (place == QUO_PLACE_PAGE)
    met |= find_met_by_document (self->document);
  if (place == QUO_PLACE_HISTORY
      && !quo_document_is_empty (quo_history_page_document (self->history_page)))
    met |= QUO_NEEDS_DIAGRAM | QUO_NEEDS_PICTURE;
  if (quo_draft_undo_name (quo_window_draft (self)) != NULL)
    met |= QUO_NEEDS_UNDO;
  if (quo_draft_redo_name (quo_window_draft (self)) != NULL)
    met |= QUO_NEEDS_REDO;
  return met;
}

/* Enables the actions whose needs the visible page meets, and disables the others that have needs. */
void
quo_window_enable_by_needs (QuoWindow *self)
{
  guint met = find_met_needs (self);
  gsize n = 0;
  const QuoWindowAction *rows = quo_window_actions (&n);

  for (gsize i = 0; i < n; i++)
    if (rows[i].needs != 0)
      {
        g_autofree char *name = copy_plain_name (&rows[i]);

        quo_window_enable (self, name, (rows[i].needs & ~met) == 0);
      }
}
