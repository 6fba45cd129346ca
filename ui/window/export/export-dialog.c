/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/export/export-dialog-private.h"

#include "base/file.h"
#include "scene/capture.h"
#include "widget/common/names.h"
#include "widget/common/reveal.h"
#include "widget/common/text-size.h"
#include "window/common/alert.h"
#include "window/common/file-chooser.h"
#include "window/common/help.h"

#include <glib/gi18n-lib.h>

/* What the dialog needs beside and below its preview, px at the default text size. */
#define FORM_WIDTH  450
#define FORM_HEIGHT 270

#define PROGRESS_MS 200

G_DEFINE_FINAL_TYPE (QuoExportDialog, quo_export_dialog, GTK_TYPE_WINDOW)

/* The id of a property is its QuoExportControl + 1. */
static GParamSpec *props[QUO_EXPORT_N_CONTROLS + 1];

/* Returns the choice, as far as the form is valid. */
static QuoPictureChoice
get_choice (QuoExportDialog *self)
{
  QuoPictureChoice choice;

  quo_export_form_read (self, &choice, NULL);
  return choice;
}

/* The selection is part of the picture on screen. Other pictures have it by default only if two
 * events are selected, because their comparison is the subject. */
static void
suggest_selection (QuoExportDialog *self)
{
  QuoPictureChoice choice = get_choice (self);
  gboolean is_suggested = quo_export_is_in_sight (self->view, &choice)
                          || quo_document_second_selection (self->document) != 0;

  gtk_widget_set_visible (
    GTK_WIDGET (self->selection),
    choice.step == NULL && !choice.is_in_steps
      && quo_canvas_view (quo_diagram_view_canvas (self->view))->interaction.selected != 0);
  if (is_suggested == self->suggests_selection)
    return;
  self->suggests_selection = is_suggested;
  gtk_check_button_set_active (self->selection, is_suggested);
}

void
quo_export_dialog_changed (QuoExportDialog *self)
{
  QuoPictureChoice choice;

  if (self->figures == NULL)
    return;

  guint before = self->controls;

  self->controls = quo_export_form_controls (self);
  for (guint i = 0; i < QUO_EXPORT_N_CONTROLS; i++)
    if (((before ^ self->controls) & 1U << i) != 0)
      g_object_notify_by_pspec (G_OBJECT (self), props[i + 1]);
  suggest_selection (self);

  gboolean is_valid = quo_export_form_read (self, &choice, NULL);

  gtk_widget_set_sensitive (self->copy_button, is_valid);
  gtk_widget_set_sensitive (self->export_button, is_valid && self->exporting == NULL);
  gtk_widget_set_sensitive (GTK_WIDGET (self->from), choice.figure.n_times == 0);
  quo_export_dialog_queue_preview (self);
}

/* The picture may have other parts now. */
static void
on_content_changed (QuoExportDialog *self)
{
  self->are_parts_stale = TRUE;
  quo_export_dialog_changed (self);
}

static void
on_source (QuoExportDialog *self)
{
  if (self->figures != NULL)
    quo_export_form_show_source (self);
  on_content_changed (self);
}

/* Closing keeps the edits of slides, so it cancels nothing there unless an export is under way. */
void
quo_export_dialog_name_exit (QuoExportDialog *self)
{
  gboolean cancels = self->slide_list == NULL || self->exporting != NULL;
  const char *name = cancels ? _ ("_Cancel") : _ ("_Close");

  gtk_button_set_label (GTK_BUTTON (self->close_button), name);
  quo_set_name (self->close_button, name);
}

/* Replaces the job in @slot with a new export. */
static void
start (QuoExportDialog *self,
       QuoJob **slot,
       const QuoPictureChoice *choice,
       const char *path,
       QuoJobDone done)
{
  g_autoptr (GError) error = NULL;

  g_clear_pointer (slot, quo_job_stop);
  /* The run on screen does not have the latest change to a step yet. */
  if (self->slide_list != NULL && quo_document_is_running (self->document))
    g_set_error_literal (&error, G_IO_ERROR, G_IO_ERROR_BUSY,
                         _ ("Cannot export while the simulation is still running"));
  else if (quo_export_form_read (self, &(QuoPictureChoice){ 0 }, &error))
    *slot = quo_export_start (self->document, self->view, choice, path, done, self, &error);
  if (*slot == NULL)
    done (NULL, error, self);
  else
    quo_job_watch (*slot, PROGRESS_MS, quo_export_dialog_show_progress);
}

static void
on_copied (gpointer data, const GError *error, gpointer user_data)
{
  QuoExportDialog *self = user_data;
  g_autoptr (QuoExportResult) result = data;
  g_autoptr (GdkContentProvider) provider = NULL;

  quo_export_dialog_end_job (self, &self->copying);
  if (result == NULL)
    {
      quo_export_dialog_say (self, error->message, TRUE);
      return;
    }
  provider = gdk_content_provider_new_for_bytes ("image/png", result->bytes);
  gdk_clipboard_set_content (gtk_widget_get_clipboard (GTK_WIDGET (self)),
                             provider);
  quo_export_dialog_say (self, _ ("Image copied to the clipboard."), FALSE);
  if (result->glyph_warning != NULL)
    quo_export_dialog_say (self, result->glyph_warning, TRUE);
}

static void
on_copy (QuoExportDialog *self)
{
  QuoPictureChoice choice = get_choice (self);

  choice.format = QUO_EXPORT_PNG;
  if (self->slide_list != NULL)
    choice.slide = (guint) (quo_slide_list_selected_slide (self->slide_list) + 1);
  start (self, &self->copying, &choice, NULL, on_copied);
}

static void
on_written (gpointer data, const GError *error, gpointer user_data)
{
  g_autoptr (QuoExportDialog) self = g_object_ref (user_data);
  g_autoptr (QuoExportResult) result = data;

  quo_export_dialog_end_job (self, &self->exporting);
  gtk_widget_set_sensitive (self->export_button, TRUE);
  quo_export_dialog_name_exit (self);
  if (result == NULL)
    {
      quo_export_dialog_say (self, error->message, TRUE);
      return;
    }
  quo_export_form_remember (self);

  g_autofree char *warnings = quo_export_dialog_list_warnings (self, result, " · ");
  gboolean was_warned = *gtk_label_get_text (self->warnings) != '\0';
  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (self));

  quo_close_popovers (GTK_WIDGET (self));
  gtk_window_destroy (GTK_WINDOW (self));
  /* Two windows go at once, after which some window managers focus none. */
  if (parent == NULL)
    return;
  gtk_window_present (parent);
  gtk_widget_activate_action (GTK_WIDGET (parent), "win.exported", "^aay", result->paths);
  if (*warnings != '\0' && !was_warned)
    gtk_widget_activate_action (GTK_WIDGET (parent), "win.export-warning", "s", warnings);
  if (result->size_warning != NULL)
    gtk_widget_activate_action (GTK_WIDGET (parent), "win.export-warning", "s",
                                result->size_warning);
  if (result->warning != NULL)
    gtk_widget_activate_action (GTK_WIDGET (parent), "win.export-warning", "s", result->warning);
}

/* Returns whether the suffix names a format that can hold what was chosen. */
static gboolean
follow_suffix (QuoPictureChoice *choice, const char *path)
{
  QuoAnimationKind *kind = &choice->animation.kind;
  gboolean is_picture = quo_export_format_by_path (path, &choice->format, NULL);

  if (*kind == QUO_ANIMATION_NONE || *kind == QUO_ANIMATION_FRAMES)
    return is_picture;
  if (*kind == QUO_ANIMATION_GIF && quo_animation_is_gif (path))
    return TRUE;
  *kind = quo_animation_is_page (path) ? QUO_ANIMATION_PAGE : QUO_ANIMATION_SVG;
  return *kind == QUO_ANIMATION_PAGE || (is_picture && choice->format == QUO_EXPORT_SVG);
}

static void
write_picture (QuoExportDialog *self, const char *path)
{
  QuoPictureChoice choice = get_choice (self);

  if (!follow_suffix (&choice, path))
    choice = get_choice (self);
  start (self, &self->exporting, &choice, path, on_written);
  if (self->exporting != NULL)
    gtk_widget_set_sensitive (self->export_button, FALSE);
  quo_export_dialog_name_exit (self);
}

static void on_export (QuoExportDialog *self);

static void
on_replace (gboolean is_agreed, const char *path, gpointer user_data)
{
  if (is_agreed)
    write_picture (user_data, path);
  else
    on_export (user_data);
}

/**
 * quo_export_dialog_save:
 * @path: the name that a person has chosen, and that the file dialog has checked
 *
 * Writes the picture. The name says the format; without a suffix it gets one, and
 * when that makes it another file's name, the person is asked first.
 */
void
quo_export_dialog_save (QuoExportDialog *self, const char *path)
{
  g_return_if_fail (QUO_IS_EXPORT_DIALOG (self));
  g_return_if_fail (path != NULL);

  if (quo_animation_is_gif (path))
    quo_export_form_select_gif (self);

  QuoPictureChoice choice = get_choice (self);
  g_autofree char *full = NULL;

  if (follow_suffix (&choice, path) || quo_file_is_granted_alone (path))
    {
      write_picture (self, path);
      return;
    }
  full = g_strconcat (path, ".", quo_export_form_suffix (self), NULL);
  if (g_file_test (full, G_FILE_TEST_EXISTS))
    quo_alert_replace (GTK_WINDOW (self), full, on_replace, g_object_ref (self),
                       g_object_unref);
  else
    write_picture (self, full);
}

static void
on_file_chosen (GFile *file, gpointer user_data)
{
  if (g_file_peek_path (file) != NULL)
    quo_export_dialog_save (user_data, g_file_peek_path (file));
}

static void
on_folder_chosen (GFile *folder, gpointer user_data)
{
  QuoExportDialog *self = user_data;
  g_autoptr (GFile) file = g_file_get_child (folder, quo_export_form_name (self));

  on_file_chosen (file, self);
}

/* A sandbox can write several files only into a folder that it was given. */
static gboolean
needs_folder (QuoExportDialog *self)
{
  QuoPictureChoice choice = get_choice (self);

  return g_file_test ("/.flatpak-info", G_FILE_TEST_EXISTS)
         && (choice.animation.kind == QUO_ANIMATION_FRAMES
             || (choice.page != NULL && choice.format != QUO_EXPORT_PDF) || choice.is_paged
             || (choice.is_in_steps && g_str_equal (quo_export_form_suffix (self), "png")));
}

static void
on_export (QuoExportDialog *self)
{
  g_autofree char *stem = quo_draft_stem (QUO_DRAFT (self->document));
  g_autofree char *name
    = self->is_in_steps ? g_strconcat (stem, ".", quo_export_form_suffix (self), NULL) :
      g_strdup_printf ("%s – %s.%s", stem, quo_export_form_name (self),
                       quo_export_form_suffix (self));
  gboolean is_folder = needs_folder (self);
  GtkFileChooserNative *chooser = quo_file_chooser_new (GTK_WINDOW (self), _ ("Export"),
                                                        _ ("_Export"), is_folder ? NULL : name);

  if (is_folder)
    gtk_file_chooser_set_action (GTK_FILE_CHOOSER (chooser), GTK_FILE_CHOOSER_ACTION_SELECT_FOLDER);
  quo_file_chooser_show (chooser, &self->chooser, is_folder ? on_folder_chosen : on_file_chosen,
                         self, NULL);
}

static void
stop_jobs (QuoExportDialog *self)
{
  quo_export_dialog_stop_preview (self);
  g_clear_pointer (&self->exporting, quo_job_stop);
  g_clear_pointer (&self->copying, quo_job_stop);
}

/* Other references can delay dispose, so the jobs are stopped here, when the dialog closes. */
static void
quo_export_dialog_unrealize (GtkWidget *widget)
{
  QuoExportDialog *self = QUO_EXPORT_DIALOG (widget);

  stop_jobs (self);
  GTK_WIDGET_CLASS (quo_export_dialog_parent_class)->unrealize (widget);
  /* GTK does this only in dispose, and the parent may be gone by then. */
  gtk_window_set_transient_for (GTK_WINDOW (self), NULL);
}

static void
quo_export_dialog_dispose (GObject *object)
{
  QuoExportDialog *self = QUO_EXPORT_DIALOG (object);

  stop_jobs (self);
  g_clear_pointer (&self->figures, g_array_unref);
  g_clear_pointer (&self->slides, g_array_unref);
  g_clear_pointer (&self->scenario, quo_scenario_unref);
  g_clear_pointer (&self->step.scene, quo_scene_unref);
  g_clear_pointer (&self->step.run, quo_run_unref);
  g_clear_object (&self->chooser);
  g_clear_object (&self->document);
  g_clear_pointer (&self->views, g_ptr_array_unref);
  g_clear_object (&self->settings);
  G_OBJECT_CLASS (quo_export_dialog_parent_class)->dispose (object);
}

static void
quo_export_dialog_get_property (GObject *object, guint id, GValue *value, GParamSpec *pspec)
{
  g_value_set_boolean (value, (QUO_EXPORT_DIALOG (object)->controls & 1U << (id - 1)) != 0);
}

static void
install_properties (GObjectClass *object_class)
{
  static const char *const names[QUO_EXPORT_N_CONTROLS] = {
    [QUO_EXPORT_HAS_EXTENT] = "has-extent",
    [QUO_EXPORT_HAS_RANGE] = "has-range",
    [QUO_EXPORT_HAS_TIMES] = "has-times",
    [QUO_EXPORT_HAS_TITLE] = "has-title",
    [QUO_EXPORT_HAS_TEXT_SIZE] = "has-text-size",
    [QUO_EXPORT_HAS_PAGES] = "has-pages",
    [QUO_EXPORT_HAS_SCALE] = "has-scale",
    [QUO_EXPORT_HAS_DURATION] = "has-duration",
    [QUO_EXPORT_HAS_LANGUAGE] = "has-language",
    [QUO_EXPORT_HAS_TRANSPARENCY] = "has-transparency",
  };

  object_class->get_property = quo_export_dialog_get_property;
  for (guint i = 0; i < QUO_EXPORT_N_CONTROLS; i++)
    props[i + 1] = g_param_spec_boolean (names[i], NULL, NULL, FALSE,
                                         G_PARAM_READABLE | G_PARAM_STATIC_STRINGS);
  g_object_class_install_properties (object_class, G_N_ELEMENTS (props), props);
}

static void
quo_export_dialog_class_init (QuoExportDialogClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_export_dialog_dispose;
  widget_class->unrealize = quo_export_dialog_unrealize;
  install_properties (G_OBJECT_CLASS (klass));
  g_type_ensure (QUO_TYPE_THUMBNAIL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close",
                                       NULL);
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/export/export-dialog.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, preview);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, note);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, warnings);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, progress);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, source);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, extent);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, from);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, to);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, times);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, heading);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, subheading);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, text_size);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, parts);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, lifelines);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, selection);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, transparent);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, english);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, format);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, theme);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, scale);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, duration);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, copy_button);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, export_button);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, close_button);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, form);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, no_slide);
  gtk_widget_class_bind_template_callback (widget_class, quo_export_dialog_changed);
  gtk_widget_class_bind_template_callback (widget_class, on_content_changed);
  gtk_widget_class_bind_template_callback (widget_class, on_source);
  gtk_widget_class_bind_template_callback (widget_class, on_copy);
  gtk_widget_class_bind_template_callback (widget_class, on_export);
  gtk_widget_class_bind_template_callback (widget_class, gtk_window_close);
}

static void
quo_export_dialog_init (QuoExportDialog *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  quo_help_add_key (GTK_WINDOW (self), "pictures");
  quo_name_controls (GTK_WIDGET (self));
}

/* The preview is as large as the parent window allows. */
static void
fit_to_parent (QuoExportDialog *self, GtkWidget *parent)
{
  double scale = quo_text_scale ();
  double by_width = gtk_widget_get_width (parent) - FORM_WIDTH * scale;
  double by_height = (gtk_widget_get_height (parent) - FORM_HEIGHT * scale) * 16 / 9;
  int width = (int) CLAMP (MIN (by_width, by_height), 400, 960) / 16 * 16;

  quo_thumbnail_set_fitted (self->preview, width, width * 9 / 16);
}

/**
 * quo_export_dialog_present:
 * @parent: the window that the dialog belongs to
 * @document: what is shown
 * @view: what shows it
 * @settings: where the format and the scale are kept
 *
 * Returns: (transfer none): the dialog, which is shown with the diagram of @view selected
 */
QuoExportDialog *
quo_export_dialog_present (GtkWindow *parent,
                           QuoDocument *document,
                           QuoDiagramView *view,
                           GSettings *settings)
{
  QuoExportDialog *self
    = g_object_new (QUO_TYPE_EXPORT_DIALOG, "transient-for", parent, NULL);

  self->document = g_object_ref (document);
  self->view = view;
  self->views = g_ptr_array_new_with_free_func (g_object_unref);
  quo_export_dialog_offer_view (self, view);
  self->settings = g_object_ref (settings);
  g_object_get (document, "scenario", &self->scenario, NULL);
  fit_to_parent (self, GTK_WIDGET (parent));
  quo_export_form_fill (self);
  on_content_changed (self);
  gtk_window_present (GTK_WINDOW (self));
  return self;
}

/* Returns the diagram of the dialog's own view, or its pair with another that is on screen. */
static const QuoDiagramClass *
find_shown_class (QuoExportDialog *self)
{
  for (guint i = 1; i < self->views->len; i++)
    {
      const QuoDiagramClass *pair
        = quo_export_find_pair (self->views->pdata[0], self->views->pdata[i]);

      if (pair != NULL)
        return pair;
    }
  return quo_canvas_diagram_class (quo_diagram_view_canvas (self->views->pdata[0]));
}

static void
select_own_view (QuoExportDialog *self)
{
  if (!gtk_widget_get_mapped (self->views->pdata[0])
      || !quo_export_form_select_view (self, find_shown_class (self)))
    gtk_drop_down_set_selected (self->source, 0);
}

/**
 * quo_export_dialog_select_figure:
 * @is_animation: whether the format is one that moves
 *
 * Selects all of the diagram in the dialog's own view, or the run's default figure if that view is
 * out of sight. A view of one moment shows the current one.
 */
void
quo_export_dialog_select_figure (QuoExportDialog *self, gboolean is_animation)
{
  g_return_if_fail (QUO_IS_EXPORT_DIALOG (self));

  self->follows_playhead = TRUE;
  select_own_view (self);
  quo_export_form_select_kind (self, is_animation);
  on_content_changed (self);
}

/* Makes the dialog export the slides of its own view, or the default ones if that is out of sight. */
void
quo_export_dialog_select_slides (QuoExportDialog *self)
{
  g_return_if_fail (QUO_IS_EXPORT_DIALOG (self) && self->step.scene == NULL);

  gtk_window_set_title (GTK_WINDOW (self), _ ("Export Slides"));
  quo_export_form_select_slides (self);
  quo_export_slides_add_list (self);
  select_own_view (self);
  on_content_changed (self);
}

/* Adds a view that is on screen. Choosing its diagram then exports what it shows. */
void
quo_export_dialog_offer_view (QuoExportDialog *self, QuoDiagramView *view)
{
  g_ptr_array_add (self->views, g_object_ref (view));
}

/* Adds a copy of a lesson's picture to the list of pictures. To be called at most once. */
void
quo_export_dialog_offer_step (QuoExportDialog *self, const QuoShownStep *step, gboolean is_selected)
{
  self->step
    = (QuoShownStep){ quo_scene_capture (step->scene), quo_run_ref (step->run), step->time };
  quo_export_form_add_step (self, is_selected);
}
