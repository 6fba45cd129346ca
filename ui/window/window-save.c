/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Saving, and every question that has to be answered before. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "base/file.h"
#include "document/detour.h"
#include "record/record.h"
#include "window/common/alert.h"
#include "window/common/file-chooser.h"
#include "window/common/shipped.h"
#include "window/start/recent-files.h"

#include <glib/gi18n-lib.h>
#include <string.h>

static void save_as (QuoWindow *self, QuoIntent *intent);
static gboolean save_to (QuoWindow *self, GFile *file, QuoIntent *intent);

enum
{
  CHANGED_CANCEL,
  CHANGED_OVERWRITE,
  CHANGED_RELOAD,
  CHANGED_SAVE_AS
};

static void
on_changed_answer (guint answer, gpointer user_data)
{
  QuoIntent *intent = user_data;
  QuoWindow *self = intent->window;

  if (answer == CHANGED_RELOAD)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.reload", NULL);
  else if (answer == CHANGED_SAVE_AS)
    save_as (self, intent);
  else if (answer == CHANGED_OVERWRITE)
    {
      quo_disk_file_accept (quo_draft_disk_file (intent->draft));
      if (save_to (self, quo_draft_file (intent->draft), intent))
        quo_intent_carry_out (intent);
    }
}

static void
ask_about_other_program (QuoWindow *self, GFile *file, QuoIntent *intent)
{
  const QuoAlertAnswer answers[] = {
    [CHANGED_CANCEL] = { _ ("_Cancel") },
    [CHANGED_OVERWRITE] = { _ ("_Overwrite"), TRUE },
    [CHANGED_RELOAD] = { _ ("_Reload") },
    [CHANGED_SAVE_AS] = { _ ("Save _As…") },
  };
  g_autofree char *name = quo_disk_display_name (file);
  g_autofree char *question
    = g_strdup_printf (_ ("Another program has changed “%s”"), name);

  quo_alert_present (
    quo_alert_new (GTK_WINDOW (self), question,
                   _ ("“Reload” opens the version on disk; you can then restore your changes with "
                      "“Undo”. “Save As” keeps both versions. “Overwrite” discards the other "
                      "program's changes."),
                   answers, G_N_ELEMENTS (answers)),
    on_changed_answer, quo_intent_ref (intent), quo_intent_unref);
}

/* Returns: whether all was written. Else a question or a message says why not. */
static gboolean
save_to (QuoWindow *self, GFile *file, QuoIntent *intent)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *warning = NULL;
  const QuoContentKind *kind = NULL;

  if (!quo_window_settle (self))
    return FALSE;
  if (quo_is_shipped (file))
    {
      g_autofree char *name = quo_disk_display_name (file);
      g_autofree char *message = g_strdup_printf (
        _ ("“%s” was not saved because this folder contains the bundled examples, which are "
           "read-only. Choose another folder."),
        name);

      quo_window_show_error (self, message);
      return FALSE;
    }
  if (!quo_draft_save (intent->draft, file, &error))
    {
      if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_WRONG_ETAG))
        ask_about_other_program (self, file, intent);
      else
        quo_window_show_error (self, error->message);
      return FALSE;
    }
  if (intent->draft == self->drafts[QUO_DRAFT_SCENARIO])
    warning = quo_record_warning (quo_document_run (self->document));
  quo_window_show_error (self, warning != NULL ? warning : "");
  kind = quo_draft_kind (intent->draft);
  quo_recent_files_add (file, kind == &quo_scenario_content   ? _ ("Scenario")
                              : kind == &quo_strategy_content ? _ ("Strategy")
                              : kind == &quo_typed_history_content ? _ ("History")
                                                              : _ ("Mermaid sequence diagram"));
  quo_window_fill_recent (self);
  /* The window stays as it is, so that the warning can be read. */
  return warning == NULL;
}

/**
 * quo_window_save_to:
 * @file: where to; becomes the document's file
 *
 * Returns: whether it was written; else why not is said above the document, or a
 *   question is asked
 */
gboolean
quo_window_save_to (QuoWindow *self, GFile *file)
{
  g_return_val_if_fail (QUO_IS_WINDOW (self), FALSE);
  g_return_val_if_fail (G_IS_FILE (file), FALSE);

  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_NOTHING, NULL);

  return save_to (self, file, intent);
}

static const char *
suffix_of (QuoDraft *draft)
{
  const QuoEvidenceInfo *info
    = QUO_IS_DOCUMENT (draft) ? quo_document_evidence (QUO_DOCUMENT (draft)) : NULL;

  if (info == NULL)
    return quo_draft_kind (draft)->suffix;
  return g_strcmp0 (info->text, info->diagram) == 0 ? ".mmd" : ".md";
}

/* File managers need the whole suffix to open the file, but a chooser keeps only its last part. An
 * existing file that the user has chosen to replace keeps its name. */
static GFile *
with_suffix (GFile *file, const char *suffix)
{
  g_autofree char *name = g_file_get_basename (file);
  g_autoptr (GFile) folder = g_file_get_parent (file);
  g_autofree char *full = NULL;
  const char *last_part = strrchr (suffix, '.');
  gboolean has_last_part = g_str_has_suffix (name, last_part);

  if (g_str_has_suffix (name, suffix) || (has_last_part && g_file_query_exists (file, NULL))
      || folder == NULL)
    return g_object_ref (file);
  if (has_last_part)
    name[strlen (name) - strlen (last_part)] = '\0';
  full = g_strconcat (name, suffix, NULL);
  return g_file_get_child (folder, full);
}

static void
on_replace (gboolean is_agreed, const char *path, gpointer user_data)
{
  QuoIntent *intent = user_data;
  g_autoptr (GFile) file = g_file_new_for_path (path);

  if (!is_agreed)
    save_as (intent->window, intent);
  else if (save_to (intent->window, file, intent))
    quo_intent_carry_out (intent);
}

/**
 * quo_window_save_chosen:
 * @file: the name that a person has chosen, and that the dialog has checked
 * @intent: what comes after it
 *
 * Saves under that name with the suffix of its kind. When another file has the
 * longer name, the dialog did not ask about it, so it is asked here.
 */
void
quo_window_save_chosen (QuoWindow *self, GFile *file, QuoIntent *intent)
{
  g_autoptr (GFile) full = quo_file_is_granted_alone (g_file_peek_path (file))
                             ? g_object_ref (file)
                             : with_suffix (file, suffix_of (intent->draft));
  g_autofree char *path = g_file_get_path (full);

  quo_window_remember_folder (self, full);
  if (!g_file_equal (full, file) && path != NULL
      && g_file_query_exists (full, NULL) && !quo_is_shipped (full))
    quo_alert_replace (GTK_WINDOW (self), path, on_replace, quo_intent_ref (intent),
                       quo_intent_unref);
  else if (save_to (self, full, intent))
    quo_intent_carry_out (intent);
}

static void
on_file_chosen (GFile *file, gpointer user_data)
{
  QuoIntent *intent = user_data;

  quo_window_save_chosen (intent->window, file, intent);
}

/* "three 2.quorate.json", or the first number that no file beside it has. */
static char *
free_name (GFile *file, const char *suffix)
{
  g_autoptr (GFile) folder = g_file_get_parent (file);
  g_autofree char *stem = quo_disk_display_name (file);

  if (g_str_has_suffix (stem, suffix))
    stem[strlen (stem) - strlen (suffix)] = '\0';
  for (guint i = 2;; i++)
    {
      g_autofree char *name
        = g_strdup_printf ("%s %u%s", stem, i, suffix);
      g_autoptr (GFile) other
        = folder != NULL ? g_file_get_child (folder, name) : NULL;

      if (other == NULL || !g_file_query_exists (other, NULL))
        return g_steal_pointer (&name);
    }
}

static gboolean
would_replace_lesson (QuoDraft *draft)
{
  return QUO_IS_DOCUMENT (draft) && quo_document_would_replace_lesson (QUO_DOCUMENT (draft));
}

static char *
suggest_name (QuoDraft *draft)
{
  GFile *file = quo_draft_file (draft);
  const char *suffix = suffix_of (draft);
  g_autofree char *title = NULL;

  if (would_replace_lesson (draft))
    return free_name (file, suffix);
  /* A file that another program has changed is not suggested for overwriting. */
  if (file != NULL
      && quo_disk_file_state (quo_draft_disk_file (draft)) == QUO_DISK_CHANGED)
    return free_name (file, suffix);
  if (file != NULL)
    return quo_disk_display_name (file);
  title = quo_draft_title (draft);
  if (g_str_has_suffix (title, ".gz"))
    title[strlen (title) - strlen (".gz")] = '\0';
  return g_strconcat (title, g_str_has_suffix (title, suffix) ? "" : suffix, NULL);
}

static void
save_as (QuoWindow *self, QuoIntent *intent)
{
  g_autofree char *name = suggest_name (intent->draft);

  quo_player_end_play_on (self->player);
  quo_file_chooser_show (quo_window_make_chooser (self, _ ("Save"), _ ("_Save"), name),
                         &self->chooser, on_file_chosen, quo_intent_ref (intent),
                         quo_intent_unref);
}

static void
save (QuoWindow *self, QuoIntent *intent)
{
  GFile *file = quo_draft_file (intent->draft);

  quo_player_end_play_on (self->player);
  /* The unsaved changes are the lesson's, and not those of the run that is being investigated. */
  if (intent->draft == QUO_DRAFT (self->document) && quo_draft_is_modified (intent->draft)
      && quo_document_is_on_plain_detour (self->document))
    quo_run_page_set_layout (self->page, QUO_LAYOUT_LEARN);
  if (file == NULL || quo_is_shipped (file) || would_replace_lesson (intent->draft))
    save_as (self, intent);
  else if (save_to (self, file, intent))
    quo_intent_carry_out (intent);
}

void
quo_window_on_save (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  g_autoptr (QuoIntent) intent = quo_intent_new (user_data, QUO_INTENT_NOTHING, NULL);

  save (user_data, intent);
}

void
quo_window_on_save_as (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  g_autoptr (QuoIntent) intent = quo_intent_new (user_data, QUO_INTENT_NOTHING, NULL);

  save_as (user_data, intent);
}

void
quo_window_on_reload (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autoptr (GError) error = NULL;

  if (quo_draft_file (quo_window_draft (self)) != NULL
      && !quo_draft_reload (quo_window_draft (self), &error))
    quo_window_show_error (self, error->message);
}

enum
{
  CHANGES_CANCEL,
  CHANGES_DISCARD,
  CHANGES_SAVE
};

static void
on_changes_answer (guint answer, gpointer user_data)
{
  QuoIntent *intent = user_data;

  /* The window stays open, so earlier permissions to discard changes expire. */
  if (answer == CHANGES_CANCEL)
    memset (intent->window->may_lose, 0, sizeof intent->window->may_lose);
  else if (answer == CHANGES_DISCARD)
    quo_intent_carry_out (intent);
  else if (answer == CHANGES_SAVE)
    save (intent->window, intent);
}

void
quo_window_ask_about_changes (QuoWindow *self, QuoIntent *intent)
{
  const QuoAlertAnswer answers[] = {
    [CHANGES_CANCEL] = { _ ("_Cancel") },
    [CHANGES_DISCARD] = { _ ("_Discard"), TRUE },
    [CHANGES_SAVE] = { _ ("_Save") },
  };
  g_autofree char *title = quo_draft_title (intent->draft);
  g_autofree char *question = NULL;

  question = g_strdup_printf (_ ("Save the changes to “%s”?"), title);
  quo_alert_present (quo_alert_new (GTK_WINDOW (self), question,
                                    _ ("Unsaved changes will be lost."), answers,
                                    G_N_ELEMENTS (answers)),
                     on_changes_answer, quo_intent_ref (intent), quo_intent_unref);
}

static void
on_journal_failed (QuoWindow *self, const GError *error)
{
  g_autofree char *text = g_strdup_printf (
    _ ("Crash recovery is unavailable, so save often: %s"), error->message);

  quo_window_show_error (self, text);
}

static void
take_journal (QuoWindow *self, QuoJournal *journal, guint nth)
{
  if (self->journals[nth] != NULL)
    quo_journal_end (self->journals[nth]);
  g_set_object (&self->journals[nth], journal);
  g_signal_connect_object (journal, "failed", G_CALLBACK (on_journal_failed),
                           self, G_CONNECT_SWAPPED);
}

void
quo_window_keep_journal (QuoWindow *self)
{
  g_autofree char *folder = quo_journal_folder ();

  for (guint i = 0; i < QUO_N_DRAFTS; i++)
    {
      g_autoptr (QuoJournal) journal = quo_journal_new (folder);

      take_journal (self, journal, i);
      quo_journal_follow (journal, self->drafts[i]);
    }
}

/**
 * quo_window_recover:
 * @journal: the changes that a killed program left
 *
 * Opens that in the place of what is there.
 */
void
quo_window_recover (QuoWindow *self, QuoJournal *journal)
{
  g_return_if_fail (QUO_IS_WINDOW (self));
  g_return_if_fail (QUO_IS_JOURNAL (journal));

  guint nth = quo_journal_kind (journal) == &quo_strategy_content ? QUO_DRAFT_STRATEGY
                                                                  : QUO_DRAFT_SCENARIO;

  if (quo_journal_kind (journal) == &quo_typed_history_content)
    {
      nth = QUO_DRAFT_HISTORY;
      quo_window_clear_history (self);
    }
  take_journal (self, journal, nth);
  quo_journal_restore (journal, self->drafts[nth]);
  quo_window_show_draft (self, self->drafts[nth]);
  /* Only Investigate edits a document. */
  if (nth == QUO_DRAFT_SCENARIO && quo_run_page_layout (self->page) == QUO_LAYOUT_LEARN)
    quo_run_page_investigate (self->page);
  if (quo_draft_unapplied_text (self->drafts[nth]) != NULL
      && quo_journal_kind (journal) == &quo_scenario_content)
    quo_run_page_show_form (self->page, "text");
}
