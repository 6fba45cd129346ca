/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "export/request.h"

#include "export/export-private.h"

/* A slide as projectors have it, and paper at 96 px per inch. */
static const struct
{
  const char *name;
  int width;
  int height;
} pages[] = {
  { "slide", 1600, 900 },
  { "a4", 794, 1123 },
  { "a4-landscape", 1123, 794 },
};

/**
 * quo_export_set_page:
 * @picture: gets the size of the page
 * @name: "slide", "a4" or "a4-landscape"
 *
 * Returns: whether a page has that name
 */
gboolean
quo_export_set_page (QuoPicture *picture, const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    if (g_str_equal (name, pages[i].name))
      {
        picture->width = pages[i].width;
        picture->height = pages[i].height;
        return TRUE;
      }
  return FALSE;
}

void
quo_export_result_free (QuoExportResult *self)
{
  g_strfreev (self->paths);
  g_clear_pointer (&self->bytes, g_bytes_unref);
  g_free (self->warning);
  g_free (self->tally);
  g_free (self);
}

static void
set_flag (GCancellable *cancellable, gint *flag)
{
  g_atomic_int_set (flag, TRUE);
}

/* A view gets the run's verdicts by itself, but it could not be cancelled while it waits. */
static gboolean
check_ahead (const QuoExportRequest *self, GError **error)
{
  GCancellable *cancellable = self->options.cancellable;
  gboolean is_needed
    = self->picture.model > 0
      || (self->view->shows_verdicts != NULL && self->view->shows_verdicts (self->run));

  if (cancellable != NULL && is_needed && self->picture.verdicts == NULL)
    {
      gint is_cancelled = FALSE;
      gulong handler
        = g_cancellable_connect (cancellable, G_CALLBACK (set_flag), &is_cancelled, NULL);

      quo_verdicts_unref (quo_run_check_all (self->run, &is_cancelled, NULL));
      g_cancellable_disconnect (cancellable, handler);
    }
  return !g_cancellable_set_error_if_cancelled (cancellable, error);
}

static GPtrArray *
only_scene (QuoScene *scene)
{
  GPtrArray *scenes = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);

  g_ptr_array_add (scenes, scene);
  return scenes;
}

static gboolean
write_scenes (const QuoExportRequest *self,
              GPtrArray *scenes,
              QuoExportResult *result,
              GError **error)
{
  if (self->path == NULL)
    result->bytes = quo_export_scene_to_bytes (scenes->pdata[0], &self->options, error);
  else
    result->paths = quo_export_scenes_to_file (scenes, &self->options, self->path, error);
  return result->bytes != NULL || result->paths != NULL;
}

static gboolean
draw_and_write (const QuoExportRequest *self, QuoExportResult *result, GError **error)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoDiagram) diagram = quo_diagram_new (self->view, self->run, metrics);
  g_autoptr (GPtrArray) scenes = NULL;

  quo_diagram_arrange (diagram, self->positions);
  if (self->animation.kind != QUO_ANIMATION_NONE && self->path != NULL)
    {
      result->paths = quo_animation_to_file (&self->animation, diagram, &self->picture, metrics,
                                             &self->options, self->path, error);
      return result->paths != NULL;
    }
  if (self->animation.kind != QUO_ANIMATION_NONE)
    {
      QuoScene *poster = quo_animation_poster (diagram, &self->picture, metrics, error);

      scenes = poster != NULL ? only_scene (poster) : NULL;
      return scenes != NULL && write_scenes (self, scenes, result, error);
    }

  scenes = quo_export_draw (diagram, &self->picture, self->is_paged, metrics, error);
  if (scenes == NULL)
    return FALSE;
  result->tally = quo_picture_tally (diagram, &self->picture);
  result->is_overview = quo_picture_is_overview (scenes->pdata[0]);
  result->scale = quo_scene_get_scale (scenes->pdata[0]);
  return write_scenes (self, scenes, result, error);
}

/* Pages and frames are numbered even if this export happens to need only one file. */
static gboolean
is_numbered (const QuoExportRequest *self, char **paths)
{
  return paths != NULL
         && (paths[1] != NULL || self->animation.kind == QUO_ANIMATION_FRAMES
             || (self->is_paged && self->options.format != QUO_EXPORT_PDF));
}

/**
 * quo_export:
 * @request: what to draw, and where to write it
 *
 * Any thread may call this. It reads the run, which must be held if it can still grow.
 *
 * Returns: (transfer full) (nullable): what was written; %NULL with @error set
 */
QuoExportResult *
quo_export (const QuoExportRequest *request, GError **error)
{
  g_return_val_if_fail (request != NULL && request->run != NULL && request->view != NULL, NULL);

  QuoExportRequest self = *request;
  QuoScenario *scenario = quo_run_scenario (self.run);
  g_autoptr (QuoExportResult) result = g_new0 (QuoExportResult, 1);
  g_autoptr (GPtrArray) drawn = self.scene != NULL ? only_scene (quo_scene_ref (self.scene)) : NULL;
  g_autofree char *seed = scenario != NULL
                            ? g_strdup_printf ("%" G_GUINT64_FORMAT, quo_scenario_seed (scenario))
                            : NULL;
  g_autofree char *time
    = quo_time_format (self.picture.is_whole ? quo_run_end (self.run) : self.picture.time);

  if (self.picture.title == NULL)
    self.picture.title = quo_run_title (self.run);
  if (self.picture.subtitle == NULL)
    self.picture.subtitle = quo_run_summary (self.run);
  self.options.info = (QuoPictureInfo){
    .title = self.picture.title,
    .caption = self.picture.subtitle,
    .seed = seed,
    .time = time,
    .source = self.source,
  };
  result->scale = 1;
  if (drawn != NULL ? !write_scenes (&self, drawn, result, error)
                    : !check_ahead (&self, error) || !draw_and_write (&self, result, error))
    return NULL;
  if (is_numbered (&self, result->paths))
    result->warning = quo_export_describe_leftovers (self.path, result->paths);
  return g_steal_pointer (&result);
}
