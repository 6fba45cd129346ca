/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Pictures of the pages that help to choose, for a design document, and the clipboard. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "base/file.h"
#include "diagram/pages/registry.h"
#include "document/reading.h"
#include "scene/words.h"
#include "widget/common/names.h"
#include "window/common/alert.h"
#include "window/common/file-chooser.h"
#include "window/export/export-dialog.h"

#include <glib/gi18n-lib.h>

#define SCALE 2

static QuoScene *
draw (QuoWindow *self)
{
  switch (quo_window_place (self))
    {
    case QUO_PLACE_GUIDE:
      return quo_guide_page_draw (self->guide_page);
    case QUO_PLACE_STRATEGY:
      return quo_strategy_page_draw (self->strategy_page);
    case QUO_PLACE_HISTORY:
      return quo_canvas_capture (quo_diagram_view_canvas (
                                   quo_history_page_view (self->history_page)),
                                 TRUE, 0);
    case QUO_PLACE_SPECTRUM:
      return quo_spectrum_page_draw (self->spectrum_page);
    default:
      return NULL;
    }
}

/* Exported pictures do not follow the window's theme. */
static QuoExportOptions
options_for (QuoExportFormat format, char **ret_warning)
{
  return (QuoExportOptions){
    .format = format,
    .scale = SCALE,
    .glyph_warning = ret_warning,
  };
}

static void
on_replace (gboolean is_agreed, const char *path, gpointer user_data)
{
  if (is_agreed)
    quo_window_save_drawing (user_data, path);
}

/**
 * quo_window_save_drawing:
 * @path: says by its suffix what the picture is; without one it becomes SVG, and a file
 *   that has that longer name already is asked about
 *
 * Returns: whether it was written
 */
gboolean
quo_window_save_drawing (QuoWindow *self, const char *path)
{
  g_autoptr (QuoScene) scene = draw (self);
  QuoExportFormat format = QUO_EXPORT_SVG;
  g_autofree char *warning = NULL;
  QuoExportOptions options;
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) written = NULL;

  if (scene == NULL)
    return FALSE;
  if (!quo_export_format_by_path (path, &format, NULL) && !quo_file_is_granted_alone (path))
    {
      g_autofree char *full = g_strconcat (path, ".svg", NULL);

      if (!g_file_test (full, G_FILE_TEST_EXISTS))
        return quo_window_save_drawing (self, full);
      quo_alert_replace (GTK_WINDOW (self), full, on_replace, g_object_ref (self),
                         g_object_unref);
      return FALSE;
    }
  options = options_for (format, &warning);
  if (quo_draft_can_export (self->drafts[QUO_DRAFT_STRATEGY], path, &error)
      && quo_draft_can_export (self->drafts[QUO_DRAFT_SCENARIO], path, &error))
    written = quo_export_scene_to_file (scene, &options, path, &error);
  if (written == NULL)
    quo_window_show_error (self, error->message);
  else
    quo_window_confirm_export (self, (const char *const *) written);
  if (written != NULL && warning != NULL)
    quo_window_warn_of_export (self, warning);
  return written != NULL;
}

static void
on_file_chosen (GFile *file, gpointer user_data)
{
  if (g_file_peek_path (file) != NULL)
    quo_window_save_drawing (user_data, g_file_peek_path (file));
}

void
quo_window_export_drawing (QuoWindow *self)
{
  QuoPlace place = quo_window_place (self);
  g_autofree char *stem = place == QUO_PLACE_STRATEGY || place == QUO_PLACE_HISTORY
                            ? quo_draft_stem (quo_window_draft (self))
                            : g_strdup (gtk_label_get_text (self->title_label));
  g_autofree char *name = g_strconcat (stem, ".svg", NULL);

  quo_file_chooser_show (quo_file_chooser_new (GTK_WINDOW (self),
                                               _ ("Export as SVG, PNG or PDF"),
                                               _ ("_Export"), name),
                         &self->chooser, on_file_chosen, self, NULL);
}

/* Returns the pair of views that the two panes show, or NULL. */
const QuoDiagramClass *
quo_window_shown_pair (QuoWindow *self)
{
  return quo_export_find_pair (quo_pane_diagram_view (quo_run_page_pane (self->page, 0)),
                               quo_pane_diagram_view (quo_run_page_pane (self->page, 1)));
}

/* Draws the active view or page. Returns NULL if it shows nothing. */
QuoScene *
quo_window_draw_in_use (QuoWindow *self)
{
  if (self->presentation != NULL)
    return quo_presentation_draw (self->presentation);
  if (quo_window_place (self) == QUO_PLACE_PAGE && quo_run_page_shown_lesson (self->page) != NULL)
    return quo_learn_page_draw (quo_run_page_shown_lesson (self->page));
  if (quo_window_place (self) == QUO_PLACE_PAGE)
    return quo_canvas_capture (quo_diagram_view_canvas (quo_run_page_shown_view (self->page, NULL)),
                               TRUE, 0);
  return draw (self);
}

/* @png is NULL after an @error. */
static void
copy_png (QuoWindow *self, GBytes *png, const char *warning, const GError *error)
{
  if (png == NULL)
    {
      quo_window_show_error (self, error->message);
      return;
    }

  g_autoptr (GdkContentProvider) provider = gdk_content_provider_new_for_bytes ("image/png", png);

  gdk_clipboard_set_content (gtk_widget_get_clipboard (GTK_WIDGET (self)), provider);
  quo_say (GTK_WIDGET (self), _ ("Image copied to the clipboard."));
  if (warning != NULL)
    quo_window_show_error (self, warning);
}

static void
on_diagram_drawn (gpointer data, const GError *error, gpointer view)
{
  g_autoptr (QuoExportResult) result = data;

  if (gtk_widget_get_realized (view))
    copy_png (QUO_WINDOW (gtk_widget_get_root (view)), result != NULL ? result->bytes : NULL,
              result != NULL ? result->glyph_warning : NULL, error);
  g_object_set_data (view, "quo-copy-job", NULL);
}

/* Returns whether the main diagram is in sight. All of it, or the range that is selected in the
 * active view, is then drawn in the background. */
static gboolean
copy_diagram (QuoWindow *self)
{
  gboolean is_typed = quo_window_place (self) == QUO_PLACE_HISTORY;
  QuoDiagramView *view = is_typed ? quo_history_page_view (self->history_page)
                                  : quo_run_page_shown_view (self->page, NULL);
  QuoPictureChoice choice = { .format = QUO_EXPORT_PNG, .scale = SCALE, .is_whole = TRUE,
                              .is_figure = is_typed,
                              .theme = quo_appearance_theme (self->appearance),
                              .follows_playhead = TRUE };

  if (quo_diagram_class_has_axis (quo_canvas_diagram_class (quo_diagram_view_canvas (view))))
    quo_canvas_get_stretch (quo_diagram_view_canvas (view), &choice.figure.from, &choice.figure.to);
  if (!is_typed && (choice.figure.from | choice.figure.to) == 0)
    view = quo_pane_diagram_view (quo_run_page_main_pane (self->page));
  if (!gtk_widget_get_mapped (GTK_WIDGET (view)))
    return FALSE;

  const QuoDiagramClass *pair = quo_window_shown_pair (self);

  choice.figure.view = pair != NULL ? pair->id : NULL;
  choice.figure.hidden
    = quo_canvas_view (quo_diagram_view_canvas (view))->content.hidden & QUO_FIGURE_LAMPORT;

  QuoJob *job
    = quo_export_start (is_typed ? quo_history_page_shown_document (self->history_page)
                                 : self->document,
                        view, &choice, NULL, on_diagram_drawn, view, NULL);

  g_object_set_data_full (G_OBJECT (view), "quo-copy-job", job, (GDestroyNotify) quo_job_stop);
  return job != NULL;
}

void
quo_window_on_copy_picture (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autoptr (QuoScene) scene = copy_diagram (self) ? NULL : quo_window_draw_in_use (self);
  g_autofree char *warning = NULL;
  QuoExportOptions options = options_for (QUO_EXPORT_PNG, &warning);
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) png = NULL;

  if (scene == NULL)
    return;
  if (quo_window_place (self) == QUO_PLACE_PAGE)
    options.theme = quo_theme_get (quo_appearance_theme (self->appearance));
  png = quo_export_scene_to_bytes (scene, &options, &error);
  copy_png (self, png, warning, error);
}

void
quo_window_on_copy_text (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  g_autoptr (QuoScene) scene = quo_window_draw_in_use (user_data);
  g_autofree char *text = scene != NULL ? quo_scene_to_words (scene) : NULL;

  if (text == NULL)
    return;
  gdk_clipboard_set_text (gtk_widget_get_clipboard (user_data), text);
  quo_say (user_data, _ ("Text copied to the clipboard."));
}
