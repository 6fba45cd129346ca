/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Turns what a view shows into an export request, and runs it as a job. The visible part of a
 * view is drawn at once, and only written by the job. */

#include "window/export/export-task.h"

#include "document/reading.h"

#include <glib/gi18n-lib.h>

/* A request, and the owner of everything that it refers to. */
typedef struct
{
  QuoExportRequest request;
  GStringChunk *texts;
  const char *only; /* the words of the filter, or NULL; a QuoFind belongs to one thread */
} Export;

static void
export_free (gpointer data)
{
  Export *self = data;

  quo_run_release (self->request.run);
  g_clear_pointer (&self->request.positions, quo_scenario_unref);
  g_clear_pointer (&self->request.scene, quo_scene_unref);
  g_clear_pointer (&self->request.picture.opened, g_array_unref);
  g_clear_pointer (&self->request.picture.verdicts, quo_verdicts_unref);
  g_string_chunk_free (self->texts);
  g_free (self);
}

static const char *
keep_text (Export *self, const char *text)
{
  return text != NULL ? g_string_chunk_insert (self->texts, text) : NULL;
}

/* What is in sight, drawn once more, with what is selected if that is wanted. */
static QuoScene *
draw_in_sight (QuoDiagramView *widget, gboolean has_selection)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoScene *scene = quo_scene_new (metrics);
  QuoView view = *quo_diagram_view_view (widget);

  view.hovered = 0;
  view.is_picture = TRUE;
  view.has_buttons = FALSE;
  if (!has_selection)
    view.selected = view.selected_second = 0;
  quo_diagram_draw (quo_diagram_view_diagram (widget), &view, scene);
  return scene;
}

static gboolean
shows_something (QuoDiagramView *widget)
{
  return quo_diagram_view_diagram (widget) != NULL && quo_diagram_view_view (widget)->width > 0
         && quo_diagram_view_view (widget)->height > 0;
}

/**
 * quo_export_in_sight:
 *
 * Returns: (transfer full) (nullable): what @widget shows, without the selection; %NULL
 *   while it shows nothing
 */
QuoScene *
quo_export_in_sight (QuoDiagramView *widget)
{
  return shows_something (widget) ? draw_in_sight (widget, FALSE) : NULL;
}

/**
 * quo_export_picture:
 *
 * Returns: the picture of @widget that @choice asks for; its pointers belong to them
 */
QuoPicture
quo_export_picture (QuoDiagramView *widget, const QuoPictureChoice *choice)
{
  const QuoView *view = quo_diagram_view_view (widget);
  QuoPicture picture = {
    .time = view->time,
    .is_whole = choice->is_whole,
    .is_bare = view->is_bare,
    .is_folded = view->lowest > QUO_LEVEL_ROUTINE,
    .is_to_scale = view->is_to_scale,
    .selected = choice->has_selection ? view->selected : 0,
    .selected_second = choice->has_selection ? view->selected_second : 0,
    .model = view->model,
    .title = choice->title,
    .subtitle = choice->subtitle,
    .from = choice->from,
    .to = choice->to,
    .opened = view->expanded,
    .has_all_lifelines = choice->has_all_lifelines,
  };

  if (choice->page != NULL)
    quo_export_set_page (&picture, choice->page);
  return picture;
}

static Export *
export_new (QuoDocument *document,
            QuoDiagramView *widget,
            const QuoPictureChoice *choice,
            const char *path)
{
  QuoDiagram *diagram = quo_diagram_view_diagram (widget);
  const QuoView *view = quo_diagram_view_view (widget);
  GFile *file = quo_document_source (document);
  g_autofree char *source = file != NULL ? g_filename_display_basename (g_file_peek_path (file))
                                         : NULL;
  g_autoptr (QuoDocument) drawn = NULL; /* in a comparison it differs from @document */
  Export *self = g_new0 (Export, 1);
  QuoPicture *picture = &self->request.picture;

  self->texts = g_string_chunk_new (256);
  self->request = (QuoExportRequest){
    .run = quo_run_hold (quo_diagram_run (diagram)),
    .view = quo_diagram_class (diagram),
    .source = keep_text (self, source),
    .picture = quo_export_picture (widget, choice),
    .scene = choice->is_whole ? NULL : draw_in_sight (widget, choice->has_selection),
    .is_paged = choice->page != NULL,
    .animation = choice->animation,
    .options = { .format = choice->format,
                 .scale = choice->scale,
                 .theme = quo_theme_get (choice->theme) },
    .path = keep_text (self, path),
  };
  self->request.options.agreed_path = self->request.path;
  picture->title = keep_text (self, picture->title);
  picture->subtitle = keep_text (self, picture->subtitle);
  if (picture->opened != NULL)
    g_array_ref (picture->opened);
  if (quo_view_is_filtered (view))
    self->only = keep_text (self, quo_find_words (view->find));
  g_object_get (widget, "document", &drawn, NULL);
  g_object_get (drawn, "scenario", &self->request.positions, NULL);
  if (quo_document_has_chosen_violation (drawn))
    picture->verdicts = quo_verdicts_ref (quo_document_verdicts (drawn));
  return self;
}

static gpointer
work (QuoJob *job, gpointer input, GError **error)
{
  const Export *self = input;
  QuoExportRequest request = self->request;
  QuoRun *run = request.run;
  g_autoptr (QuoFind) only
    = self->only == NULL ? NULL
      : quo_run_trace (run) == NULL
        ? quo_find_new_for_history (self->only, quo_run_history (run), NULL, NULL)
        : quo_find_new (self->only, quo_run_trace (run), NULL, NULL);

  request.picture.only = only;
  request.options.cancellable = quo_job_cancellable (job);
  request.options.progress = quo_job_report_fraction;
  request.options.user_data = job;
  return quo_export (&request, error);
}

/**
 * quo_export_start:
 * @widget: what shows the diagram
 * @choice: how the picture is made
 * @path: (nullable): where to; %NULL: into memory. Pages, and a picture too tall for one
 *   PNG, become several files.
 * @done: gets a #QuoExportResult, or an error
 *
 * Returns: (transfer full) (nullable): the job; %NULL with @error set if it cannot start
 */
QuoJob *
quo_export_start (QuoDocument *document,
                  QuoDiagramView *widget,
                  const QuoPictureChoice *choice,
                  const char *path,
                  QuoJobDone done,
                  gpointer user_data,
                  GError **error)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (document), NULL);
  g_return_val_if_fail (QUO_IS_DIAGRAM_VIEW (widget), NULL);

  if (!shows_something (widget))
    {
      g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
                   _ ("Cannot export while the simulation is still running"));
      return NULL;
    }
  if (path != NULL && !quo_draft_can_export (QUO_DRAFT (document), path, error))
    return NULL;
  return quo_job_start (work, export_new (document, widget, choice, path), export_free,
                        (GDestroyNotify) quo_export_result_free, done, user_data);
}
