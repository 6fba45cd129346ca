/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The window's actions that try an experiment on real servers or show a recording. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "document/reading.h"
#include "experiment/session.h"
#include "run/traits.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/file-chooser.h"
#include "window/common/shipped.h"
#include "window/results/answer-panel.h"
#include "window/start/recent-files.h"

#include <glib/gi18n-lib.h>

/* Returns the experiment that the window shows, or NULL. */
static QuoScenario *
visible_experiment (QuoWindow *self)
{
  QuoPlace place = quo_window_place (self);
  QuoScenario *scenario = NULL;

  if (place == QUO_PLACE_EXPERIMENT)
    scenario = quo_experiment_task_status (self->experiment)->scenario;
  else if (place == QUO_PLACE_PAGE)
    scenario = quo_document_scenario (self->document);
  return scenario != NULL && quo_experiment_database_of (scenario) != NULL ? scenario : NULL;
}

/* Returns the recording that the window shows as an ordinary run, or NULL. */
static const QuoEvidenceInfo *
visible_recording (QuoWindow *self)
{
  QuoRun *run = quo_document_run (self->document);

  return quo_window_place (self) == QUO_PLACE_PAGE && quo_run_database (run, NULL) != NULL
           ? quo_run_evidence (run)
           : NULL;
}

/* On the page of a scenario, the number of runs is in the answer. */
static guint
count_runs (QuoWindow *self)
{
  if (quo_window_place (self) != QUO_PLACE_PAGE)
    return quo_experiment_bar_n_runs (self->experiment_bar);
  return quo_answer_panel_n_database_runs (
    QUO_ANSWER_PANEL (quo_sidebar_panel (quo_run_page_sidebar (self->page), QUO_SIDEBAR_ANSWER)));
}

static char *
find_bundled_recording (QuoScenario *scenario)
{
  g_autofree char *folder = quo_gallery_folder ();

  return scenario != NULL ? quo_experiment_bundled_recording (folder, scenario) : NULL;
}

static void
show_experiment (QuoWindow *self)
{
  quo_player_pause (self->player);
  quo_window_show_error (self, "");
  quo_window_go (self, QUO_PLACE_EXPERIMENT);
}

/* Returns FALSE once, with a warning, if the experiment has a recording that could not be saved. */
gboolean
quo_window_may_drop_experiment (QuoWindow *self)
{
  if (quo_experiment_task_status (self->experiment)->save_error == NULL || self->may_lose_recording)
    return TRUE;
  show_experiment (self);
  self->may_lose_recording = TRUE;
  quo_window_show_error (self, _ ("The recording has not been saved. Save it now, or repeat the "
                                  "command to discard it."));
  return FALSE;
}

static void
record (QuoWindow *self, QuoScenario *scenario)
{
  if (!quo_window_may_drop_experiment (self))
    return;
  quo_experiment_task_record (self->experiment, scenario, count_runs (self));
  show_experiment (self);
}

void
quo_window_on_try (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;

  quo_window_commit_field (self);
  if (quo_window_place (self) == QUO_PLACE_PAGE && !quo_window_check_unapplied_text (self))
    return;
  if (visible_experiment (self) != NULL)
    record (self, visible_experiment (self));
}

/* The open scenario stays as it is. */
void
quo_window_on_try_bundled (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  g_autoptr (GFile) file = quo_bundled_file (g_variant_get_string (parameter, NULL));
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = quo_load_scenario (g_file_peek_path (file), &error);

  if (scenario == NULL)
    quo_window_show_error (user_data, error->message);
  else
    record (user_data, scenario);
}

void
quo_window_on_view_recorded (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autofree char *path = find_bundled_recording (visible_experiment (self));

  if (path == NULL || !quo_window_may_drop_experiment (self))
    return;
  quo_experiment_task_read (self->experiment, path, visible_experiment (self));
  show_experiment (self);
}

void
quo_window_on_compare_recording (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;

  if (!quo_window_may_drop_experiment (self))
    return;
  quo_experiment_task_read (self->experiment, visible_recording (self)->path, NULL);
  show_experiment (self);
}

void
quo_window_on_show_experiment (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  show_experiment (user_data);
}

void
quo_window_on_cancel_experiment (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  quo_experiment_task_cancel (QUO_WINDOW (user_data)->experiment);
}

/* The run gets a window of its own, so that the result and the scenario stay open. */
void
quo_window_on_open_recorded_run (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  QuoEvidenceOptions options = { .section = g_variant_get_uint32 (parameter) };
  QuoWindow *other = QUO_WINDOW (quo_window_new (gtk_window_get_application (GTK_WINDOW (self)),
                                                 self->settings, self->appearance));
  g_autoptr (GError) error = NULL;

  if (!quo_document_read_record (other->document,
                                 quo_experiment_task_status (self->experiment)->path, &options,
                                 &error))
    {
      gtk_window_destroy (GTK_WINDOW (other));
      quo_window_show_error (self, error->message);
      return;
    }
  quo_window_show_page (other);
  gtk_window_present (GTK_WINDOW (other));
}

void
quo_window_on_open_experiment_scenario (GSimpleAction *action,
                                        GVariant *parameter,
                                        gpointer user_data)
{
  QuoWindow *self = user_data;
  QuoScenario *scenario = quo_experiment_task_status (self->experiment)->scenario;
  QuoScenario *open = quo_document_scenario (self->document);

  if (open != NULL && quo_scenario_equal (open, scenario))
    {
      /* Going back keeps the origin of the scenario's page. */
      if (self->origins[QUO_PLACE_EXPERIMENT] == QUO_PLACE_PAGE + 1)
        gtk_widget_activate_action (GTK_WIDGET (self), "win.back", NULL);
      else
        quo_window_show_page (self);
      return;
    }

  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_OPEN, NULL);

  intent->scenario = quo_scenario_ref (scenario);
  quo_window_request (self, intent);
}

static void
on_file_chosen (GFile *file, gpointer user_data)
{
  QuoWindow *self = user_data;
  const char *path = g_file_peek_path (file);
  g_autoptr (GError) error = NULL;

  if (path == NULL)
    return;
  if (!quo_draft_can_export (QUO_DRAFT (self->document), path, &error)
      || !quo_experiment_task_save (self->experiment, path, &error))
    {
      quo_window_show_error (self, error->message);
      return;
    }
  quo_window_remember_folder (self, file);
  quo_window_confirm_export (self, (const char *[]){ path, NULL });
}

void
quo_window_on_save_recording (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  const char *path = quo_experiment_task_status (self->experiment)->path;
  g_autofree char *name = path != NULL ? g_filename_display_basename (path)
                                       : g_strdup ("experiment" QUO_EXPERIMENT_RECORDING_SUFFIX);

  quo_file_chooser_show (quo_file_chooser_new (GTK_WINDOW (self), _ ("Save Recording"), _ ("_Save"),
                                               name),
                         &self->chooser, on_file_chosen, self, NULL);
}

/* This needs no window, since a cancelled experiment can outlive its window. */
static void
list_as_recent (QuoExperimentTask *task)
{
  const QuoExperimentTaskStatus *status = quo_experiment_task_status (task);

  if (status->is_new && status->path != NULL)
    {
      g_autoptr (GFile) file = g_file_new_for_path (status->path);

      quo_recent_files_add (file, _ ("Recording"));
    }
}

static void
on_experiment_changed (QuoWindow *self)
{
  self->may_lose_recording = FALSE;
  self->has_unseen_experiment = TRUE;
  quo_window_update_actions (self);
  quo_window_update_title (self);
  quo_say (GTK_WIDGET (self), quo_experiment_task_outcome (self->experiment));
}

/* Returns the text of the bar, or NULL if the bar has no purpose on this page. */
static char *
describe (QuoWindow *self, const QuoExperimentDatabase *database)
{
  const QuoEvidenceInfo *info = visible_recording (self);
  const QuoExperimentTaskStatus *status = quo_experiment_task_status (self->experiment);
  const char *version = NULL;
  const char *name = quo_run_database (quo_document_run (self->document), &version);

  if (self->presentation != NULL)
    return NULL;
  if (self->has_unseen_experiment || quo_experiment_task_is_busy (self->experiment))
    return g_strdup (quo_experiment_task_outcome (self->experiment));
  if (info != NULL)
    /* Translators: "This is a recorded run on PostgreSQL 15.18 (run 2 of 5)." */
    return g_strdup_printf (_ ("This is a recorded run on %s %s (run %u of %u)."), name, version,
                            MAX (info->options.section, 1), MAX (info->sections->len, 1));
  if (quo_window_place (self) == QUO_PLACE_EXPERIMENT && status->summary != NULL && !status->is_new)
    return g_strdup_printf (_ ("These runs were recorded earlier on %s %s. No server is running."),
                            status->summary->name, status->summary->version);

  /* The page of a scenario leaves the room to its diagrams. */
  if (database != NULL && quo_window_place (self) != QUO_PLACE_PAGE)
    return g_strdup_printf (_ ("This scenario can run on a temporary local %s cluster."),
                            database->name);
  return NULL;
}

/* GTK rebuilds the whole popover when a menu changes, so an unchanged item stays. */
static void
set_menu_item (GMenuModel *menu, const char *label)
{
  g_autofree char *old = NULL;

  if (g_menu_model_get_n_items (menu) > 0)
    g_menu_model_get_item_attribute (menu, 0, G_MENU_ATTRIBUTE_LABEL, "s", &old);
  if (g_strcmp0 (old, label) == 0)
    return;
  g_menu_remove_all (G_MENU (menu));
  if (label == NULL)
    return;
  g_menu_append (G_MENU (menu), label, "win.try");
  g_menu_append (G_MENU (menu), _ ("View Recorded Run"), "win.view-recorded");
}

/* Below a scenario's pages, the bar does not displace the verdict. */
static void
place_bar (QuoWindow *self)
{
  GtkWidget *bar = GTK_WIDGET (self->experiment_bar), *stack = GTK_WIDGET (self->stack);
  gboolean is_below = quo_window_place (self) == QUO_PLACE_PAGE;

  quo_set_css_class (bar, "below", is_below);
  if (is_below && gtk_widget_get_next_sibling (stack) != bar)
    gtk_widget_insert_after (bar, gtk_widget_get_parent (stack), stack);
  else if (!is_below && gtk_widget_get_prev_sibling (stack) != bar)
    gtk_widget_insert_before (bar, gtk_widget_get_parent (stack), stack);
}

/* Updates the actions, the bar and the menu for the visible page. */
void
quo_window_update_experiment (QuoWindow *self)
{
  const QuoExperimentTaskStatus *status = quo_experiment_task_status (self->experiment);
  const QuoEvidenceInfo *info = visible_recording (self);
  QuoScenario *scenario = visible_experiment (self);
  const QuoExperimentDatabase *database
    = scenario != NULL ? quo_experiment_database_of (scenario) : NULL;
  gboolean is_shown = quo_window_place (self) == QUO_PLACE_EXPERIMENT;
  gboolean is_idle = !quo_experiment_task_is_busy (self->experiment);
  g_autofree char *bundled = is_idle ? find_bundled_recording (scenario) : NULL;
  g_autofree char *label
    = database != NULL ? g_strdup_printf (_ ("Try on %s"), database->name) : NULL;

  self->has_unseen_experiment = self->has_unseen_experiment && !is_shown;

  gboolean is_related
    = self->has_unseen_experiment || (scenario != NULL && status->summary != NULL);
  g_autofree char *text = describe (self, database);

  quo_window_enable (self, "try", is_idle && scenario != NULL);
  quo_window_enable (self, "try-bundled", is_idle);
  /* Above a result, the button would seem to refer to that result. */
  quo_window_enable (self, "view-recorded",
                     bundled != NULL && !(is_shown && status->summary != NULL));
  quo_window_enable (self, "compare-recording", is_idle && info != NULL && info->path != NULL);
  quo_window_enable (self, "cancel-trial", status->state == QUO_EXPERIMENT_TASK_RECORDING);
  quo_window_enable (self, "show-trial", is_idle && !is_shown && is_related);
  quo_window_enable (self, "open-recorded-run", status->path != NULL);
  quo_window_enable (self, "open-trial-scenario", status->scenario != NULL);
  quo_window_enable (self, "save-recording", status->recording != NULL);
  place_bar (self);
  quo_experiment_bar_show (self->experiment_bar, text,
                           quo_window_place (self) != QUO_PLACE_PAGE ? label : NULL);
  set_menu_item (self->experiment_menu, label);
}

void
quo_window_set_up_experiments (QuoWindow *self)
{
  self->experiment = quo_experiment_task_new ();
  self->experiment_bar = quo_experiment_bar_new (self->experiment);
  gtk_widget_insert_before (GTK_WIDGET (self->experiment_bar),
                            gtk_widget_get_parent (GTK_WIDGET (self->stack)),
                            GTK_WIDGET (self->stack));
  g_signal_connect_swapped (self->page, "layout-changed", G_CALLBACK (quo_window_update_experiment),
                            self);
  g_signal_connect (self->experiment, "changed", G_CALLBACK (list_as_recent), NULL);
  g_signal_connect_swapped (self->experiment, "changed", G_CALLBACK (on_experiment_changed), self);
  g_signal_connect_swapped (self->document, "notify::scenario",
                            G_CALLBACK (quo_window_update_experiment), self);
}
