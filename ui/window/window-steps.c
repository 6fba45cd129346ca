/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Exports the run as the web page of a lesson, or the course as a site. A dialog shows the progress. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "base/file.h"
#include "document/job.h"
#include "document/reading.h"
#include "export/request.h"
#include "input/english.h"
#include "record/lost-captions.h"
#include "scenario/language.h"
#include "scenario/program.h"
#include "window/common/alert.h"
#include "window/common/file-chooser.h"
#include "window/export/export-task.h"

#include <glib/gi18n-lib.h>

#define PROGRESS_MS    100
#define SUFFIX         ".html"
#define ENGLISH_CHOICE "english"

/* The job's input, which owns everything that its request refers to. */
typedef struct
{
  QuoExportRequest request;
  QuoScenario *scenario; /* is simulated if the request has neither a run nor a course */
  char *path;
  char *source;
  gboolean is_english; /* a course is exported in English */
} Export;

/* It lives until its dialog closes. */
typedef struct
{
  QuoWindow *window;
  GtkWidget *dialog;
  GtkWidget *bar;
  QuoJob *job;
} Progress;

static void
export_free (gpointer data)
{
  Export *self = data;

  g_clear_pointer (&self->request.run, quo_run_release);
  g_clear_pointer (&self->request.course, quo_course_unref);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_free (self->path);
  g_free (self->source);
  g_free (self);
}

static gpointer
work (QuoJob *job, gpointer input, GError **error)
{
  Export *self = input;
  QuoExportRequest request = self->request;
  QUO_LANGUAGE_SCOPE (self->is_english);
  QuoScenario *scenario = self->scenario;
  g_autoptr (QuoRun) run = scenario != NULL ? quo_run_new (scenario, QUO_TIME_NEVER,
                                                           quo_job_cancel_flag (job), NULL, NULL)
                                            : NULL;

  if (g_cancellable_set_error_if_cancelled (quo_job_cancellable (job), error))
    return NULL;
  request.run = run != NULL ? run : request.run;
  request.path = self->path;
  request.source = self->source;
  request.options.cancellable = quo_job_cancellable (job);
  request.options.progress = quo_job_report_fraction;
  request.options.user_data = job;
  return quo_export (&request, error);
}

static void
on_progress (const QuoProgress *progress, gpointer user_data)
{
  GtkProgressBar *bar = GTK_PROGRESS_BAR (((Progress *) user_data)->bar);

  if (progress->fraction > 0)
    gtk_progress_bar_set_fraction (bar, progress->fraction);
  else
    gtk_progress_bar_pulse (bar);
}

static void
warn (QuoWindow *self, char **warnings)
{
  for (guint i = 0; warnings != NULL && warnings[i] != NULL; i++)
    quo_window_warn_of_export (self, warnings[i]);
}

static void
on_done (gpointer data, const GError *error, gpointer user_data)
{
  g_autoptr (QuoExportResult) result = data;
  QuoWindow *window = ((Progress *) user_data)->window;

  if (result == NULL)
    quo_window_show_error (window, error->message);
  else
    {
      g_autofree char *outdated
        = quo_run_summarize_outdated_captions (quo_document_run (window->document));

      quo_window_confirm_export (window, (const char *const *) result->paths);
      warn (window, result->failures);
      warn (window, result->omissions);
      warn (window, (char *[]){ outdated, NULL });
      warn (window, (char *[]){ result->warning, NULL });
      warn (window, (char *[]){ result->glyph_warning, NULL });
    }
  gtk_window_destroy (GTK_WINDOW (((Progress *) user_data)->dialog));
}

static void
stop (Progress *self)
{
  g_clear_pointer (&self->job, quo_job_stop);
}

static void
on_cancel (guint answer, gpointer user_data)
{
  stop (user_data);
}

static void
start (QuoWindow *window, Export *export)
{
  const QuoAlertAnswer cancel = { _ ("_Cancel"), FALSE };
  g_autofree char *name = g_filename_display_basename (export->path);
  Progress *self = g_new (Progress, 1);

  *self
    = (Progress){ window, quo_alert_new (GTK_WINDOW (window), _ ("Exporting"), name, &cancel, 1),
                  gtk_progress_bar_new () };
  gtk_widget_remove_css_class (gtk_dialog_get_widget_for_response (GTK_DIALOG (self->dialog), 0),
                               "suggested-action");
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->bar), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  _ ("Exporting"), -1);
  gtk_box_append (GTK_BOX (gtk_message_dialog_get_message_area (GTK_MESSAGE_DIALOG (self->dialog))),
                  self->bar);
  g_signal_connect_swapped (self->dialog, "unrealize", G_CALLBACK (stop), self);
  quo_alert_present (self->dialog, on_cancel, self, g_free);
  self->job = quo_job_start (work, export, export_free, (GDestroyNotify) quo_export_result_free,
                             on_done, self);
  quo_job_watch (self->job, PROGRESS_MS, on_progress);
}

static QuoScenario *
record_scenario (QuoWindow *self, gboolean is_english)
{
  g_autoptr (QuoScenario) recorded = quo_document_recorded_scenario (self->document);

  return is_english ? quo_scenario_in_english (recorded) : g_steal_pointer (&recorded);
}

static void
export_steps (QuoWindow *self, const char *path, gboolean is_english)
{
  QuoScenario *scenario = quo_document_scenario (self->document);
  GFile *source = quo_document_source (self->document);
  g_autoptr (GError) error = NULL;

  if (quo_document_run (self->document) == NULL)
    return;
  if (!quo_draft_can_export (QUO_DRAFT (self->document), path, &error))
    {
      quo_window_show_error (self, error->message);
      return;
    }

  Export *export = g_new0 (Export, 1);

  export->request = (QuoExportRequest){ .picture.is_whole = TRUE,
                                        .is_in_steps = TRUE,
                                        .animation.kind = QUO_ANIMATION_PAGE };
  if (scenario != NULL && !quo_scenario_has_programs (scenario))
    export->scenario = record_scenario (self, is_english);
  else
    export->request.run = quo_run_hold (quo_document_run (self->document));
  export->path = g_strdup (path);
  export->source = source != NULL ? g_filename_display_basename (g_file_peek_path (source)) : NULL;
  start (self, export);
}

/**
 * quo_window_export_steps:
 * @path: the web page to replace
 *
 * A scenario is simulated as it would be saved, so the result is that of quorate-cli, and an edited
 * run is not told by a narration that no longer fits. Only programs are not started again.
 */
void
quo_window_export_steps (QuoWindow *self, const char *path)
{
  export_steps (self, path, FALSE);
}

static void
export_course (QuoWindow *self, const char *folder, gboolean is_english)
{
  g_autoptr (GError) error = NULL;
  QuoOpenCourse *course = quo_start_page_course (self->start_page, &error);

  if (course == NULL)
    {
      quo_window_show_error (self, error->message);
      return;
    }

  Export *export = g_new0 (Export, 1);

  export->request.course = quo_course_ref (course->course);
  export->path = g_strdup (folder);
  export->is_english = is_english;
  start (self, export);
}

/* Writes the start page's course as a site into @folder. */
void
quo_window_export_course (QuoWindow *self, const char *folder)
{
  export_course (self, folder, FALSE);
}

typedef struct
{
  QuoWindow *window;
  gboolean is_course;
  GtkFileChooser *chooser; /* if it offers English, until it has been answered; or NULL */
  gboolean is_english;
} Choice;

static void
on_replace (gboolean is_agreed, const char *path, gpointer user_data)
{
  const Choice *choice = user_data;

  if (is_agreed)
    export_steps (choice->window, path, choice->is_english);
}

static void
on_chosen (GFile *file, gpointer user_data)
{
  Choice choice = *(const Choice *) user_data;
  const char *path = g_file_peek_path (file);

  choice.is_english
    = choice.chooser != NULL
      && g_strcmp0 (gtk_file_chooser_get_choice (choice.chooser, ENGLISH_CHOICE), "true") == 0;
  if (path != NULL && choice.is_course)
    export_course (choice.window, path, choice.is_english);
  if (path == NULL || choice.is_course)
    return;

  g_autofree char *lower = g_ascii_strdown (path, -1);
  g_autofree char *full = g_strconcat (path, SUFFIX, NULL);

  if (g_str_has_suffix (lower, SUFFIX) || quo_file_is_granted_alone (path))
    export_steps (choice.window, path, choice.is_english);
  else if (g_file_test (full, G_FILE_TEST_EXISTS))
    quo_alert_replace (GTK_WINDOW (choice.window), full, on_replace,
                       g_memdup2 (&choice, sizeof choice), g_free);
  else
    export_steps (choice.window, full, choice.is_english);
}

static gboolean
offers_english (QuoWindow *self, gboolean is_course)
{
  QuoRun *run = quo_document_run (self->document);

  if (is_course)
    return quo_language_has_catalog ();
  return run != NULL && quo_run_scenario (run) != NULL && quo_run_can_be_english (run, NULL);
}

void
quo_window_on_export_steps (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  Choice choice = { self, g_str_equal (g_action_get_name (G_ACTION (action)), "export-course") };
  g_autofree char *stem = !choice.is_course ? quo_draft_stem (QUO_DRAFT (self->document)) : NULL;
  g_autofree char *name = stem != NULL ? g_strconcat (stem, SUFFIX, NULL) : NULL;
  GtkFileChooserNative *chooser
    = quo_file_chooser_new (GTK_WINDOW (self), _ ("Export"), _ ("_Export"), name);

  quo_player_end_play_on (self->player);
  if (name == NULL)
    gtk_file_chooser_set_action (GTK_FILE_CHOOSER (chooser), GTK_FILE_CHOOSER_ACTION_SELECT_FOLDER);
  if (offers_english (self, name == NULL))
    {
      choice.chooser = GTK_FILE_CHOOSER (chooser);
      /* Translators: a check button that exports with English texts. */
      gtk_file_chooser_add_choice (choice.chooser, ENGLISH_CHOICE, _ ("In English"), NULL, NULL);
    }
  quo_file_chooser_show (chooser, &self->chooser, on_chosen, g_memdup2 (&choice, sizeof choice),
                         g_free);
}
