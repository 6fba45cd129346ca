/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/experiment/experiment-page.h"

#include "experiment/session.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/shipped.h"
#include "window/experiment/run-pair.h"

#include <glib/gi18n-lib.h>

#define REPORT_WIDTH_PX    380
#define RESPONSE_CHARS_MAX 13

struct _QuoExperimentPage
{
  GtkBox parent_instance;

  QuoExperimentTask *task;
  GtkWidget *scroller;
  GtkWidget *report;
  GtkWidget *open_button;
  GtkWidget *run_box; /* the part of the report about the chosen run */
  QuoRunPair *pair;
};

G_DEFINE_FINAL_TYPE (QuoExperimentPage, quo_experiment_page, GTK_TYPE_BOX)

static void
add_text (GtkWidget *box, const char *text, const char *css_class)
{
  if (text == NULL || *text == '\0')
    return;

  GtkWidget *label = quo_box_add (box, quo_paragraph_new (text, css_class));

  gtk_label_set_selectable (GTK_LABEL (label), TRUE);
  gtk_widget_set_focusable (label, FALSE);
}

static GtkWidget *
add_button (GtkWidget *box, const char *label, const char *action)
{
  GtkWidget *button = quo_box_add (box, quo_button_new (label, NULL));

  gtk_widget_set_halign (button, GTK_ALIGN_START);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action);
  return button;
}

static GtkWidget *
error_label_new (const char *error)
{
  g_autofree char *text = g_strdup_printf (_ ("Error in the real run: %s"), error);
  GtkWidget *label = quo_paragraph_new (text, "muted");

  gtk_widget_set_margin_start (label, 12);
  return label;
}

static void
add_responses (GtkWidget *box, GPtrArray *responses)
{
  const char *heads[] = { _ ("Operation"), _ ("Real"), _ ("Simulated") };
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "column-spacing", 10, "row-spacing", 6, NULL);
  int row = 1;

  quo_box_add (box, GTK_WIDGET (grid));
  for (int column = 0; column < 3; column++)
    gtk_grid_attach (grid, quo_label_new (heads[column], "muted"), column, 0, 1, 1);
  for (guint i = 0; i < responses->len; i++)
    {
      const QuoExperimentResponse *response = responses->pdata[i];
      /* The diagrams beside the table write an assignment as "x = 1". */
      g_auto (GStrv) parts = g_strsplit (response->request, " := ", -1);
      g_autofree char *request = g_strjoinv (" = ", parts);
      g_autofree char *operation
        = g_strdup_printf ("%s%s%s: %s", response->client, *response->node != '\0' ? " → " : "",
                           response->node, request);
      g_autofree char *simulated
        = g_strconcat (response->is_same ? "" : "≠ ", response->simulated, NULL);
      const char *cells[] = { operation, response->real, simulated };

      for (int column = 0; column < 3; column++)
        {
          GtkWidget *cell
            = quo_paragraph_new (cells[column], response->is_same ? NULL : "tone-warn");

          /* The operation gets the width that the two responses do not need. */
          gtk_widget_set_hexpand (cell, column == 0);
          if (column > 0)
            gtk_label_set_width_chars (GTK_LABEL (cell),
                                       (int) MIN (g_utf8_strlen (cells[column], -1),
                                                  RESPONSE_CHARS_MAX));
          gtk_widget_set_valign (cell, GTK_ALIGN_START);
          gtk_grid_attach (grid, cell, column, row, 1, 1);
        }
      row++;
      if (*response->error != '\0')
        gtk_grid_attach (grid, error_label_new (response->error), 0, row++, 3, 1);
    }
}

static void
on_run_chosen (QuoExperimentPage *self, GParamSpec *property, GtkDropDown *chooser)
{
  const QuoExperimentSummary *summary = quo_experiment_task_status (self->task)->summary;
  guint nth = gtk_drop_down_get_selected (chooser);

  if (summary == NULL || nth >= summary->runs->len)
    return;

  const QuoExperimentResult *result = summary->runs->pdata[nth];

  gtk_actionable_set_action_target (GTK_ACTIONABLE (self->open_button), "u", nth + 1);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->open_button), "win.open-recorded-run");
  quo_box_clear (self->run_box);
  if (!g_ptr_array_find_with_equal_func (result->alerts, result->detail, g_str_equal, NULL))
    add_text (self->run_box, result->detail, NULL);
  for (guint i = 0; i < result->alerts->len; i++)
    add_text (self->run_box, result->alerts->pdata[i], "tone-warn");
  if (result->responses->len > 0)
    add_responses (self->run_box, result->responses);
  else
    add_text (self->run_box, result->outcomes, NULL);
  quo_run_pair_show (self->pair, summary, nth);
}

/* The first run with a violation of any kind is chosen. */
static void
add_runs (QuoExperimentPage *self, const QuoExperimentSummary *summary)
{
  GtkStringList *titles = gtk_string_list_new (NULL);
  guint first_seen = G_MAXUINT;

  for (guint i = 0; i < summary->runs->len; i++)
    {
      const QuoExperimentResult *result = summary->runs->pdata[i];

      gtk_string_list_take (titles, g_strdup_printf (_ ("Run %u: %s"), i + 1, result->title));
      if (result->is_violation)
        first_seen = MIN (first_seen, i);
    }
  quo_box_add (self->report, gtk_separator_new (GTK_ORIENTATION_HORIZONTAL));

  GtkWidget *row = quo_box_add (self->report, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  GtkDropDown *chooser = GTK_DROP_DOWN (gtk_drop_down_new (G_LIST_MODEL (titles), NULL));

  gtk_widget_set_hexpand (quo_box_add (row, GTK_WIDGET (chooser)), TRUE);
  quo_set_choice (chooser, _ ("Recorded run"));
  self->open_button = add_button (row, _ ("Open Run"), NULL);
  gtk_widget_set_tooltip_text (self->open_button, _ ("Open this run in a new window"));
  self->run_box = quo_box_add (self->report, gtk_box_new (GTK_ORIENTATION_VERTICAL, 8));
  gtk_drop_down_set_selected (chooser, first_seen != G_MAXUINT ? first_seen : 0);
  g_signal_connect_swapped (chooser, "notify::selected", G_CALLBACK (on_run_chosen), self);
  on_run_chosen (self, NULL, chooser);
}

static void
add_settings (GtkWidget *box, GPtrArray *settings)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i + 1 < settings->len; i += 2)
    g_string_append_printf (text, "%s%s = %s", i > 0 ? "\n" : "", (char *) settings->pdata[i],
                            (char *) settings->pdata[i + 1]);
  add_text (box, text->str, "monospace");
}

static void
add_file (GtkWidget *box, const QuoExperimentTaskStatus *status)
{
  g_autofree char *path = status->path != NULL ? g_filename_display_name (status->path) : NULL;
  g_autofree char *text = NULL;

  if (status->save_error != NULL)
    text = g_strdup_printf (_ ("The recording could not be saved (%s). Save it in another folder "
                               "to keep it."),
                            status->save_error->message);
  else if (status->is_new && path != NULL)
    text = g_strdup_printf (_ ("The recording was saved as %s."), path);
  add_text (box, text, status->save_error != NULL ? "tone-bad" : "muted");
}

static void
add_buttons (GtkWidget *box, const QuoExperimentTaskStatus *status)
{
  add_file (box, status);

  GtkWidget *buttons = quo_box_add (box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));

  if (status->recording != NULL)
    add_button (buttons, _ ("Save Recording As…"), "win.save-recording");
  if (status->scenario != NULL)
    add_button (buttons, _ ("Open Scenario"), "win.open-trial-scenario");
}

static void
add_early_end (GtkWidget *box, const QuoExperimentTaskStatus *status)
{
  gboolean is_cancelled = g_error_matches (status->error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  guint n = status->summary->runs->len;
  g_autofree char *text = g_strdup_printf (
    is_cancelled ? g_dngettext (GETTEXT_PACKAGE, "The experiment was cancelled after %u of %u run.",
                                "The experiment was cancelled after %u of %u runs.", status->n_runs)
                 : g_dngettext (GETTEXT_PACKAGE, "The experiment failed after %u of %u run.",
                                "The experiment failed after %u of %u runs.", status->n_runs),
    n, status->n_runs);

  if (n < status->n_runs)
    add_text (box, text, "tone-warn");
  if (!is_cancelled)
    add_text (box, status->error->message, "tone-bad");
}

static void
add_result (QuoExperimentPage *self, const QuoExperimentTaskStatus *status)
{
  const QuoExperimentSummary *summary = status->summary;

  if (status->error != NULL)
    add_early_end (self->report, status);
  add_settings (self->report, summary->settings);
  if (!status->is_new)
    add_text (self->report, summary->provenance, "muted");
  add_buttons (self->report, status);
  if (summary->runs->len > 0)
    add_runs (self, summary);
  quo_box_add (self->report, gtk_separator_new (GTK_ORIENTATION_HORIZONTAL));
  add_text (self->report, summary->prediction,
            summary->agreement == QUO_EXPERIMENT_DISAGREES ? "tone-warn" : NULL);
  if (summary->remarks->len > 0)
    add_text (self->report, _ ("Remarks"), "strong");
  for (guint i = 0; i < summary->remarks->len; i++)
    add_text (self->report, summary->remarks->pdata[i], NULL);
}

static void
add_failure (GtkWidget *box, const QuoExperimentTaskStatus *status)
{
  g_autofree char *folder = quo_gallery_folder ();
  g_autofree char *bundled
    = status->is_new ? quo_experiment_bundled_recording (folder, status->scenario) : NULL;

  add_text (box, status->error->message, "tone-bad");
  if (bundled == NULL)
    return;
  add_text (box, _ ("Quorate includes a recording of this experiment, which needs no database."),
            NULL);
  add_button (box, _ ("View Recorded Run"), "win.view-recorded");
}

static void
fill (QuoExperimentPage *self)
{
  const QuoExperimentTaskStatus *status = quo_experiment_task_status (self->task);
  gboolean has_runs = status->summary != NULL && status->summary->runs->len > 0;

  if (quo_child_with_focus (self->report) != NULL)
    gtk_root_set_focus (gtk_widget_get_root (self->report), NULL);
  quo_box_clear (self->report);
  gtk_widget_set_visible (GTK_WIDGET (self->pair), has_runs);
  gtk_widget_set_hexpand (self->scroller, !has_runs);
  add_text (self->report, quo_experiment_task_outcome (self->task), "experiment-outcome");
  if (status->state == QUO_EXPERIMENT_TASK_RECORDING)
    {
      add_text (self->report, quo_scenario_summary (status->scenario), NULL);
      add_text (self->report,
                _ ("Each run starts a temporary cluster on this computer and removes it "
                   "afterwards. You can leave this page while the experiment runs."),
                "muted");
      add_text (self->report, _ ("If you cancel the experiment, its finished runs are kept."),
                "muted");
    }
  else if (status->state == QUO_EXPERIMENT_TASK_FAILED)
    add_failure (self->report, status);
  if (status->summary != NULL)
    add_result (self, status);
  else
    add_buttons (self->report, status);
}

static void
quo_experiment_page_finalize (GObject *object)
{
  g_object_unref (QUO_EXPERIMENT_PAGE (object)->task);
  G_OBJECT_CLASS (quo_experiment_page_parent_class)->finalize (object);
}

static void
quo_experiment_page_class_init (QuoExperimentPageClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_experiment_page_finalize;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "experimentpage");
}

static void
quo_experiment_page_init (QuoExperimentPage *self)
{
  self->report = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
  gtk_widget_add_css_class (self->report, "experiment-report");
  self->scroller = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", self->report, "width-request",
                                 REPORT_WIDTH_PX, NULL);
  self->pair = g_object_new (QUO_TYPE_RUN_PAIR, NULL);
  quo_box_add (GTK_WIDGET (self), self->scroller);
  quo_box_add (GTK_WIDGET (self), GTK_WIDGET (self->pair));
}

/**
 * quo_experiment_page_new:
 * @task: what the page shows
 *
 * Returns: (transfer floating): the page
 */
QuoExperimentPage *
quo_experiment_page_new (QuoExperimentTask *task)
{
  QuoExperimentPage *self = g_object_new (QUO_TYPE_EXPERIMENT_PAGE, NULL);

  self->task = g_object_ref (task);
  g_signal_connect_object (task, "changed", G_CALLBACK (fill), self, G_CONNECT_SWAPPED);
  fill (self);
  return self;
}

/**
 * quo_experiment_page_set_theme:
 * @theme: of the diagrams
 */
void
quo_experiment_page_set_theme (QuoExperimentPage *self, QuoThemeKind theme)
{
  quo_run_pair_set_theme (self->pair, theme);
}

/**
 * quo_experiment_task_outcome:
 *
 * Returns: (transfer none): the conclusion of @task, or else its state, as a heading
 */
const char *
quo_experiment_task_outcome (QuoExperimentTask *task)
{
  const QuoExperimentTaskStatus *status = quo_experiment_task_status (task);

  switch (status->state)
    {
    case QUO_EXPERIMENT_TASK_RECORDING:
      return _ ("The experiment is running");
    case QUO_EXPERIMENT_TASK_READING:
      return _ ("Reading the recording…");
    case QUO_EXPERIMENT_TASK_DONE:
      return status->summary->headline;
    case QUO_EXPERIMENT_TASK_CANCELLED:
      return _ ("The experiment was cancelled");
    case QUO_EXPERIMENT_TASK_FAILED:
      return status->is_new ? _ ("The experiment could not be run")
                            : _ ("The recording could not be read");
    case QUO_EXPERIMENT_TASK_EMPTY:
    default:
      return "";
    }
}
