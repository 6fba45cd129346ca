/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Opening files, and the menu of recent ones. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "scenario/errors.h"
#include "window/common/file-chooser.h"
#include "window/common/shipped.h"
#include "window/editor/form-field.h"
#include "window/faults/action-field.h"
#include "window/panels/log-form.h"
#include "window/panels/conventions-bar.h"
#include "window/start/new-dialog.h"
#include "window/start/recent-files.h"

#include <glib/gi18n-lib.h>

/* The banner shows this many errors of a file. */
#define ERRORS_MAX 3

#define RECENT_MAX 6

QuoIntent *
quo_intent_new (QuoWindow *window, QuoIntentKind kind, GFile *file)
{
  QuoIntent *self = g_rc_box_new0 (QuoIntent);

  self->window = g_object_ref (window);
  self->kind = kind;
  self->draft = g_object_ref (quo_window_draft (window));
  self->file = file != NULL ? g_object_ref (file) : NULL;
  return self;
}

QuoIntent *
quo_intent_ref (QuoIntent *self)
{
  return g_rc_box_acquire (self);
}

static void
clear_intent (gpointer data)
{
  QuoIntent *self = data;

  g_clear_object (&self->window);
  g_clear_object (&self->draft);
  g_clear_object (&self->file);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->pasted, quo_typed_history_unref);
}

void
quo_intent_unref (gpointer self)
{
  g_rc_box_release_full (self, clear_intent);
}

void
quo_window_fill_recent (QuoWindow *self)
{
  g_autoptr (GPtrArray) files = quo_recent_files_list (RECENT_MAX);
  GMenu *menu = G_MENU (self->recent_menu);

  g_menu_remove_all (menu);
  for (guint i = 0; i < files->len; i++)
    {
      GFile *file = g_ptr_array_index (files, i);
      g_autofree char *name = quo_disk_display_name (file);
      g_autofree char *uri = g_file_get_uri (file);
      /* An underscore in a file's name is no mnemonic. */
      g_auto (GStrv) parts = g_strsplit (name, "_", -1);
      g_autofree char *label = g_strjoinv ("__", parts);
      g_autoptr (GMenuItem) item = g_menu_item_new (label, NULL);

      g_menu_item_set_action_and_target (item, "win.open-uri", "s", uri);
      g_menu_append_item (menu, item);
    }
}

void
quo_window_show_page (QuoWindow *self)
{
  quo_window_go (self, QUO_PLACE_PAGE);
  quo_window_show_error (self, "");
  quo_run_page_focus_picture (self->page);
}

/* A log that cannot be read may only need another parser expression, and a history another
 * workload. */
void
quo_window_show_failure (QuoWindow *self, const GError *error)
{
  g_autoptr (GString) text = g_string_new (error->message);
  const GError *next = error->domain == QUO_SCENARIO_ERROR ? quo_scenario_error_next (error) : NULL;

  /* The first error may only follow from a later one, such as a misspelt key. */
  for (guint n = 1; next != NULL && n < ERRORS_MAX; n++, next = quo_scenario_error_next (next))
    g_string_append_printf (text, " · %s", next->message);
  quo_window_show_error (self, text->str);
  if (g_error_matches (error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_WORKLOAD)
      && self->history_path != NULL)
    quo_conventions_dialog_present (GTK_WINDOW (self), self->document, self->history_path, error);
  else if (error->domain == QUO_HISTORY_ERROR && self->opened_path != NULL)
    quo_log_dialog_present (GTK_WINDOW (self), self->document, self->opened_path, error);
}

/* A field takes its text when it loses the focus, and a shortcut does not move the focus. */
void
quo_window_commit_field (QuoWindow *self)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (self));

  if (GTK_IS_TEXT (focus)
      && (gtk_widget_get_ancestor (focus, QUO_TYPE_FORM_FIELD) != NULL
          || gtk_widget_get_ancestor (focus, quo_action_field_get_type ()) != NULL
          || gtk_widget_get_ancestor (focus, QUO_TYPE_STRATEGY_PAGE) != NULL))
    g_signal_emit_by_name (focus, "activate");
}

/* Returns FALSE, and shows the editor, if it has text that is neither applied nor discarded. */
gboolean
quo_window_check_unapplied_text (QuoWindow *self)
{
  if (quo_run_page_may_close (self->page))
    return TRUE;
  quo_window_go (self, QUO_PLACE_PAGE);
  quo_window_show_error (self, _ ("The source text has unapplied changes. Apply or discard them "
                                  "first."));
  return FALSE;
}

/* Applies what was typed into a field or a diagram. Returns FALSE if a diagram has
 * a mistake */
gboolean
quo_window_settle (QuoWindow *self)
{
  quo_window_commit_field (self);
  return quo_document_evidence (self->document) == NULL || quo_window_check_unapplied_text (self);
}

static void
play_starter (QuoWindow *self, const QuoStarter *starter)
{
  quo_run_page_play_starter (self->page, starter);
  quo_window_show_page (self);
}

/* A preset or a program has to be set up first. */
static void
on_created (QuoWindow *self, gboolean is_starter)
{
  if (is_starter)
    {
      play_starter (self, NULL);
      return;
    }
  quo_window_show_page (self);
  quo_run_page_show_form (self->page, NULL);
}

static gboolean
load_strategy (QuoDraft *draft, GFile *file, QuoLoader *loader, GError **error)
{
  if (quo_loader_can_overwrite (loader))
    return quo_draft_open (draft, &quo_strategy_content, file, error);

  g_autoptr (QuoLoaded) loaded = quo_loader_read (loader, NULL, error);

  if (loaded != NULL)
    quo_draft_import (draft, &quo_strategy_content, loaded->strategy, file);
  return loaded != NULL;
}

/* @loader is NULL for a pipe, which has not been read yet. */
static const char *
describe_input (QuoLoader *loader)
{
  if (loader == NULL || quo_loader_kind (loader) == QUO_INPUT_SCENARIO)
    return _ ("Scenario");
  if (quo_loader_kind (loader) == QUO_INPUT_STRATEGY)
    return _ ("Strategy");
  if (quo_loader_kind (loader) == QUO_INPUT_HISTORY)
    return _ ("History");
  if (quo_loader_kind (loader) == QUO_INPUT_EXERCISE)
    return _ ("Exercise");
  switch (quo_loader_trace_format (loader))
    {
    case QUO_EVIDENCE_SHIVIZ:
      return _ ("ShiViz log");
    case QUO_EVIDENCE_MERMAID:
      return _ ("Mermaid sequence diagram");
    case QUO_EVIDENCE_RECORDING:
      return _ ("Recording");
    default:
      return _ ("Trace");
    }
}

/* Returns whether @draft has changes, other than those of @agreed, about which the user is now asked. */
static gboolean
asks_before_opening (QuoWindow *self, GFile *file, QuoDraft *draft, QuoDraft *agreed)
{
  if (draft == agreed || !quo_draft_is_modified (draft))
    return FALSE;

  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_OPEN, file);

  g_set_object (&intent->draft, draft);
  quo_window_ask_about_changes (self, intent);
  return TRUE;
}

static gboolean
open_typed_history (QuoWindow *self, GFile *file, QuoLoader *loader, QuoTypedHistory *typed)
{
  g_autoptr (GError) error = NULL;

  if (!quo_window_load_history (self, file, loader, typed, &error))
    {
      quo_window_show_error (self, error->message);
      return FALSE;
    }
  quo_recent_files_add (file, describe_input (loader));
  quo_window_fill_recent (self);
  quo_window_show_history (self);
  return TRUE;
}

/* Asks first if that would lose changes, except those of @agreed, which may be NULL. */
static gboolean
open_file (QuoWindow *self, GFile *file, QuoDraft *agreed)
{
  g_autoptr (QuoLoader) loader = NULL;
  g_autoptr (GError) error = NULL;
  gboolean has_format = quo_document_probe (file, &loader, &error);
  g_autoptr (QuoTypedHistory) typed
    = has_format ? quo_window_read_history (file, loader) : quo_window_read_blank_history (file);

  if (typed != NULL)
    return !asks_before_opening (self, file, self->drafts[QUO_DRAFT_HISTORY], agreed)
           && open_typed_history (self, file, loader, typed);
  if (!has_format)
    {
      quo_window_show_error (self, error->message);
      return FALSE;
    }
  if (loader != NULL && quo_loader_kind (loader) == QUO_INPUT_COURSE)
    return quo_window_open_course (self, file);

  gboolean is_strategy = loader != NULL && quo_loader_kind (loader) == QUO_INPUT_STRATEGY;
  QuoDraft *draft = self->drafts[is_strategy ? QUO_DRAFT_STRATEGY : QUO_DRAFT_SCENARIO];

  if (!is_strategy && !quo_window_check_unapplied_text (self))
    return FALSE;
  if (asks_before_opening (self, file, draft, agreed))
    return FALSE;

  const char *description = describe_input (loader);

  quo_player_pause (self->player);
  g_clear_pointer (&self->opened_path, g_free);
  if (loader != NULL && quo_loader_trace_format (loader) == QUO_EVIDENCE_SHIVIZ)
    self->opened_path = g_file_get_path (file);
  g_clear_pointer (&self->history_path, g_free);
  if (loader != NULL && quo_loader_kind (loader) == QUO_INPUT_HISTORY)
    self->history_path = g_file_get_path (file);
  if (!(is_strategy ? load_strategy (draft, file, loader, &error)
                    : quo_document_load (self->document, file, g_steal_pointer (&loader), &error)))
    {
      quo_window_show_failure (self, error);
      return FALSE;
    }
  if (!quo_is_shipped (file) && (is_strategy || !quo_window_is_in_course (self)))
    {
      quo_recent_files_add (file, description);
      quo_window_fill_recent (self);
    }
  if (!is_strategy)
    quo_run_page_play_file (self->page);
  quo_window_show_draft (self, draft);
  return TRUE;
}

void
quo_window_show_draft (QuoWindow *self, QuoDraft *draft)
{
  if (draft == self->drafts[QUO_DRAFT_SCENARIO])
    {
      quo_window_show_page (self);
      return;
    }
  if (draft == self->drafts[QUO_DRAFT_HISTORY])
    {
      quo_window_show_history (self);
      return;
    }
  quo_window_go (self, QUO_PLACE_STRATEGY);
  quo_window_show_error (self, "");
  gtk_widget_grab_focus (GTK_WIDGET (self->strategy_page));
}

/* Whether the draft belongs to @file, or to a link to it. */
static gboolean
has_file (QuoDraft *draft, GFile *file)
{
  GFile *own = quo_draft_file (draft);

  return own != NULL && !quo_is_shipped (own) && quo_disk_is_same (own, file);
}

/* The draft that belongs to the file, or NULL. */
static QuoDraft *
find_draft (QuoWindow *self, GFile *file)
{
  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    if (has_file (self->drafts[i], file))
      return self->drafts[i];
  return NULL;
}

/**
 * quo_window_find:
 * @application: whose windows are looked through
 * @file: a scenario
 *
 * Returns: (transfer none) (nullable): the window in which @file can be changed and
 *   saved. Examples of the program are not saved, and may be open many times.
 */
QuoWindow *
quo_window_find (GtkApplication *application, GFile *file)
{
  g_return_val_if_fail (GTK_IS_APPLICATION (application), NULL);
  g_return_val_if_fail (G_IS_FILE (file), NULL);

  for (GList *l = gtk_application_get_windows (application); l != NULL;
       l = l->next)
    if (QUO_IS_WINDOW (l->data) && find_draft (l->data, file) != NULL)
      return l->data;
  return NULL;
}

/**
 * quo_window_open:
 * @file: a scenario
 *
 * Opens it in the place of what is there; a window that has it already is shown
 * instead. Changes that were not saved are asked about first. What cannot be read is
 * said above the document, which stays.
 *
 * Returns: whether it is open now
 */
gboolean
quo_window_open (QuoWindow *self, GFile *file)
{
  g_return_val_if_fail (QUO_IS_WINDOW (self), FALSE);
  g_return_val_if_fail (G_IS_FILE (file), FALSE);

  QuoWindow *other
    = quo_window_find (gtk_window_get_application (GTK_WINDOW (self)), file);

  if (other != NULL)
    {
      quo_window_show_draft (other, find_draft (other, file));
      gtk_window_present (GTK_WINDOW (other));
      return TRUE;
    }
  return quo_window_settle (self) && open_file (self, file, NULL);
}

static void
open_scenario (QuoWindow *self, const QuoIntent *intent)
{
  quo_player_pause (self->player);
  self->is_showing = TRUE;
  self->invariant = intent->invariant;
  self->event = intent->event;
  quo_document_set_scenario (self->document, intent->scenario, NULL);
  quo_window_show_page (self);
}

static void
make_strategy (QuoWindow *self)
{
  g_autoptr (QuoStrategy) strategy = quo_strategy_new (_ ("My application"), NULL);

  quo_draft_set (self->drafts[QUO_DRAFT_STRATEGY], &quo_strategy_content, strategy, NULL);
  quo_window_show_draft (self, self->drafts[QUO_DRAFT_STRATEGY]);
}

/* Carries out the intent, unless changes have to be asked about first. */
void
quo_window_request (QuoWindow *self, QuoIntent *intent)
{
  if (!quo_window_settle (self)
      || (intent->draft == self->drafts[QUO_DRAFT_SCENARIO]
          && !quo_window_check_unapplied_text (self)))
    return;
  if (quo_draft_is_modified (intent->draft))
    quo_window_ask_about_changes (self, intent);
  else
    quo_intent_carry_out (intent);
}

void
quo_intent_carry_out (QuoIntent *self)
{
  QuoWindow *window = self->window;

  switch (self->kind)
    {
    case QUO_INTENT_NOTHING:
      break;
    case QUO_INTENT_NEW:
      quo_player_pause (window->player);
      if (self->scenario != NULL)
        {
          quo_document_set_scenario (window->document, self->scenario, NULL);
          play_starter (window, self->starter);
          break;
        }
      g_signal_connect_swapped (quo_new_dialog_present (GTK_WINDOW (window), window->document,
                                                        self->page),
                                "created", G_CALLBACK (on_created), window);
      break;
    case QUO_INTENT_NEW_STRATEGY:
      make_strategy (window);
      break;
    case QUO_INTENT_OPEN:
      if (self->file != NULL)
        open_file (window, self->file, self->draft);
      else if (self->pasted != NULL)
        quo_window_open_pasted (window, self->pasted);
      else
        open_scenario (window, self);
      break;
    case QUO_INTENT_CLOSE:
      for (guint i = 0; i < QUO_N_DRAFTS; i++)
        window->may_lose[i] |= self->draft == window->drafts[i];
      gtk_window_close (GTK_WINDOW (window));
      break;
    }
}

void
quo_window_remember_folder (QuoWindow *self, GFile *file)
{
  g_autoptr (GFile) folder = g_file_get_parent (file);
  g_autofree char *uri = folder != NULL ? g_file_get_uri (folder) : NULL;

  if (uri != NULL)
    g_settings_set_string (self->settings, "recent-folder", uri);
}

GtkFileChooserNative *
quo_window_make_chooser (QuoWindow *self,
                         const char *title,
                         const char *accept,
                         const char *name)
{
  GtkFileChooserNative *chooser
    = quo_file_chooser_new (GTK_WINDOW (self), title, accept, name);
  g_autoptr (GtkFileFilter) own = gtk_file_filter_new ();
  g_autoptr (GtkFileFilter) all = gtk_file_filter_new ();
  g_autofree char *uri
    = g_settings_get_string (self->settings, "recent-folder");

  gtk_file_filter_set_name (own, _ ("Scenarios and strategies"));
  gtk_file_filter_add_pattern (own, "*" QUO_SCENARIO_SUFFIX);
  gtk_file_filter_add_pattern (own, "*" QUO_STRATEGY_SUFFIX);
  if (name == NULL)
    gtk_file_filter_add_pattern (own, "*" QUO_COURSE_SUFFIX);
  gtk_file_filter_set_name (all, _ ("All files"));
  gtk_file_filter_add_pattern (all, "*");
  /* Formats are detected by content, so any file may be one to open. */
  gtk_file_chooser_add_filter (GTK_FILE_CHOOSER (chooser), all);
  gtk_file_chooser_add_filter (GTK_FILE_CHOOSER (chooser), own);
  if (name == NULL)
    {
      static const char *const patterns[] = { "*.edn", "*.json", "*.jsonl",   "*.log",
                                              "*.md",  "*.mmd",  "*.mermaid", "*.txt", "*.gz" };
      g_autoptr (GtkFileFilter) histories = gtk_file_filter_new ();

      gtk_file_filter_set_name (histories, _ ("Histories, traces and diagrams"));
      for (guint i = 0; i < G_N_ELEMENTS (patterns); i++)
        gtk_file_filter_add_pattern (histories, patterns[i]);
      gtk_file_chooser_add_filter (GTK_FILE_CHOOSER (chooser), histories);
    }
  if (*uri != '\0')
    {
      g_autoptr (GFile) folder = g_file_new_for_uri (uri);

      gtk_file_chooser_set_current_folder (GTK_FILE_CHOOSER (chooser), folder,
                                           NULL);
    }
  return chooser;
}

static void
on_file_chosen (GFile *file, gpointer user_data)
{
  quo_window_remember_folder (user_data, file);
  quo_window_open (user_data, file);
}

void
quo_window_on_open (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;

  quo_file_chooser_show (quo_window_make_chooser (self, _ ("Open or Import"), _ ("_Open"), NULL),
                         &self->chooser, on_file_chosen, self, NULL);
}

void
quo_window_on_open_uri (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  g_autoptr (GFile) file
    = g_file_new_for_uri (g_variant_get_string (parameter, NULL));

  quo_window_open (user_data, file);
}

void
quo_window_on_new (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;

  quo_window_show_start (self);
  quo_start_page_show_starters (self->start_page);
}

/* The parameter is the page of the dialog. */
void
quo_window_on_new_from (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_NEW, NULL);

  intent->page = g_intern_string (g_variant_get_string (parameter, NULL));
  g_set_object (&intent->draft, self->drafts[QUO_DRAFT_SCENARIO]);
  quo_window_request (self, intent);
}

void
quo_window_on_close (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  gtk_window_close (GTK_WINDOW (user_data));
}

/* The scenario that a dialog made has no file. */
static void
on_scenario (QuoWindow *self)
{
  if (quo_document_file (self->document) == NULL
      && !quo_document_is_empty (self->document)
      && quo_window_place (self) != QUO_PLACE_PAGE)
    quo_window_show_page (self);
}

/* The page has the bar of progress. */
static void
on_running (QuoWindow *self)
{
  if (quo_document_is_reading (self->document))
    quo_window_show_page (self);
}

void
quo_window_watch_files (QuoWindow *self)
{
  g_signal_connect_swapped (self->document, "notify::scenario",
                            G_CALLBACK (on_scenario), self);
  g_signal_connect_swapped (self->document, "notify::is-running",
                            G_CALLBACK (on_running), self);
}
