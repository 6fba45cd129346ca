/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/export/export-dialog.h"

#include "base/file.h"
#include "widget/names.h"
#include "widget/parts.h"
#include "widget/thumbnail.h"
#include "window/common/alert.h"
#include "window/common/file-chooser.h"
#include "window/common/help.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define PREVIEW_WIDTH  420
#define PREVIEW_HEIGHT 240
/* Laying out a longer run would freeze the window. */
#define EVENTS_MAX     1000000

struct _QuoExportDialog
{
  GtkWindow parent_instance;

  QuoThumbnail *preview;
  GtkDropDown *format;
  GtkDropDown *extent;
  GtkDropDown *theme;
  GtkSpinButton *scale;
  GtkSpinButton *duration;
  GtkWidget *stretch;
  GtkEntry *from;
  GtkEntry *to;
  GtkEntry *heading;
  GtkEntry *subheading;
  GtkCheckButton *lifelines;
  GtkCheckButton *selection;
  GtkProgressBar *progress;
  GtkLabel *note;
  GtkWidget *export_button;

  QuoDocument *document;
  QuoDiagramView *view;
  QuoSettings *settings;
  GtkNativeDialog *chooser;

  QuoJob *previewing; /* NULL: no preview is being made */
  QuoJob *exporting;  /* NULL: no picture is being made */
  QuoJob *copying;    /* NULL: nothing is being copied */
};

G_DEFINE_FINAL_TYPE (QuoExportDialog, quo_export_dialog, GTK_TYPE_WINDOW)

/* The rows of the list that says what the picture shows. */
enum
{
  EXTENT_IN_SIGHT,
  EXTENT_WHOLE,
  EXTENT_SLIDES,
  EXTENT_PAGES
};

/* The rows of the list of formats. */
static const struct
{
  const char *setting;
  const char *suffix;
  QuoExportFormat format;
  QuoAnimationKind animation;
} formats[] = {
  { "png", "png", QUO_EXPORT_PNG },
  { "svg", "svg", QUO_EXPORT_SVG },
  { "pdf", "pdf", QUO_EXPORT_PDF },
  { "animation", "svg", QUO_EXPORT_SVG, QUO_ANIMATION_SVG },
  { "page", "html", QUO_EXPORT_SVG, QUO_ANIMATION_PAGE },
  { "frames", "png", QUO_EXPORT_PNG, QUO_ANIMATION_FRAMES },
};

static const char *
get_suffix (QuoExportDialog *self)
{
  return formats[gtk_drop_down_get_selected (self->format)].suffix;
}

/* Returns @otherwise if the entry holds no valid time. */
static QuoTime
get_time (GtkEntry *entry, QuoTime otherwise)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (entry));
  g_auto (GStrv) words = g_strsplit (text, " ", -1);
  g_autofree char *compact = g_strjoinv (NULL, words);
  QuoTime time = 0;

  return quo_time_parse (compact, &time, NULL) && time >= 0 ? time : otherwise;
}

static QuoPictureChoice
get_choice (QuoExportDialog *self)
{
  guint row = gtk_drop_down_get_selected (self->format);
  guint extent = formats[row].animation != QUO_ANIMATION_NONE
                   ? EXTENT_WHOLE
                   : gtk_drop_down_get_selected (self->extent);
  g_autofree char *end
    = self->document != NULL ? quo_time_format_short (quo_document_end (self->document), 6) : NULL;

  return (QuoPictureChoice){
    .format = formats[row].format,
    .animation = { formats[row].animation, gtk_spin_button_get_value (self->duration) },
    .scale = gtk_spin_button_get_value (self->scale),
    .theme = gtk_drop_down_get_selected (self->theme),
    .is_whole = extent != EXTENT_IN_SIGHT,
    .page = extent == EXTENT_SLIDES ? "slide" : extent == EXTENT_PAGES ? "a4" : NULL,
    .has_selection = gtk_check_button_get_active (self->selection),
    .has_all_lifelines = gtk_check_button_get_active (self->lifelines),
    .from = get_time (self->from, 0),
    /* The entry shows the end rounded, which could cut off the last events. */
    .to = g_strcmp0 (gtk_editable_get_text (GTK_EDITABLE (self->to)), end) == 0
            ? 0 : get_time (self->to, 0),
    .title = gtk_editable_get_text (GTK_EDITABLE (self->heading)),
    .subtitle = gtk_editable_get_text (GTK_EDITABLE (self->subheading)),
  };
}

/* Whether the size is known only when the picture is there. */
static gboolean
is_too_long_to_measure (QuoExportDialog *self)
{
  QuoDiagram *diagram = quo_diagram_view_diagram (self->view);
  QuoPictureChoice choice = get_choice (self);

  return choice.is_whole && choice.page == NULL && diagram != NULL
         && quo_run_n_events (quo_diagram_run (diagram))
              > EVENTS_MAX;
}

static void
get_size (QuoExportDialog *self, double *ret_width, double *ret_height)
{
  const QuoView *view = quo_diagram_view_view (self->view);
  QuoPictureChoice choice = get_choice (self);
  QuoDiagram *diagram = quo_diagram_view_diagram (self->view);
  QuoPicture picture = quo_export_picture (self->view, &choice);

  picture.verdicts = view->verdicts;
  picture.never_checks = TRUE;
  *ret_width = view->width;
  *ret_height = view->height;
  if (choice.animation.kind != QUO_ANIMATION_NONE)
    *ret_width = QUO_FRAME_WIDTH, *ret_height = QUO_FRAME_HEIGHT;
  else if (choice.page != NULL)
    *ret_width = picture.width, *ret_height = picture.height;
  else if (choice.is_whole && diagram != NULL && !is_too_long_to_measure (self))
    quo_picture_extent (diagram, &picture, ret_width, ret_height);
}

static void
say (QuoExportDialog *self, const char *text, gboolean is_error)
{
  gtk_label_set_text (self->note, text);
  quo_set_css_class (GTK_WIDGET (self->note), "tone-bad", is_error);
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
  *slot = quo_export_start (self->document, self->view, choice, path, done, self, &error);
  if (*slot == NULL)
    done (NULL, error, self);
}

static void
on_preview (gpointer data, const GError *error, gpointer user_data)
{
  QuoExportDialog *self = user_data;
  g_autoptr (QuoExportResult) result = data;
  g_autoptr (GdkTexture) texture
    = result != NULL ? gdk_texture_new_from_bytes (result->bytes, NULL) : NULL;

  g_clear_pointer (&self->previewing, quo_job_stop);
  quo_thumbnail_set_texture (self->preview, texture);
  if (error != NULL)
    say (self, error->message, TRUE);
}

/* A control and the label before it. */
static void
show_row (GtkWidget *control, gboolean is_shown)
{
  gtk_widget_set_visible (gtk_widget_get_prev_sibling (control), is_shown);
  gtk_widget_set_visible (control, is_shown);
}

static void
on_changed (QuoExportDialog *self)
{
  QuoPictureChoice choice = get_choice (self);
  gboolean is_moving = choice.animation.kind != QUO_ANIMATION_NONE;
  gboolean has_title
    = choice.page != NULL || choice.animation.kind == QUO_ANIMATION_PAGE;
  double width = 0, height = 0;
  g_autofree char *size = NULL;

  if (self->view == NULL)
    return;
  get_size (self, &width, &height);
  gtk_widget_set_sensitive (GTK_WIDGET (self->scale),
                            choice.format == QUO_EXPORT_PNG);
  show_row (self->stretch, choice.is_whole);
  show_row (GTK_WIDGET (self->extent), !is_moving);
  show_row (GTK_WIDGET (self->duration), is_moving);
  show_row (GTK_WIDGET (self->heading), has_title);
  show_row (GTK_WIDGET (self->subheading), has_title);
  gtk_widget_set_visible (GTK_WIDGET (self->lifelines),
                          choice.page != NULL);
  size = choice.animation.kind == QUO_ANIMATION_FRAMES
           ? g_strdup_printf (_ ("%.0f files of %.0f × %.0f pixels"),
                              choice.animation.duration_s * QUO_ANIMATION_RATE + 1,
                              ceil (width * choice.scale), ceil (height * choice.scale))
         : choice.format == QUO_EXPORT_PNG
           ? g_strdup_printf (_ ("%.0f × %.0f pixels"),
                              ceil (width * choice.scale),
                              ceil (height * choice.scale))
           : g_strdup_printf (_ ("%.0f × %.0f units, scalable"),
                              ceil (width), ceil (height));
  say (self,
       is_too_long_to_measure (self)
         ? _ ("This run is long, so the export may take a while. You can cancel it.")
         : size,
       FALSE);

  choice.format = QUO_EXPORT_PNG;
  choice.scale = CLAMP (MIN (PREVIEW_WIDTH / MAX (width, 1),
                             PREVIEW_HEIGHT / MAX (height, 1))
                          * 2,
                        0.02, 2);
  start (self, &self->previewing, &choice, NULL, on_preview);
}

static void
on_copied (gpointer data, const GError *error, gpointer user_data)
{
  QuoExportDialog *self = user_data;
  g_autoptr (QuoExportResult) result = data;
  g_autoptr (GdkContentProvider) provider = NULL;

  g_clear_pointer (&self->copying, quo_job_stop);
  if (result == NULL)
    {
      say (self, error->message, TRUE);
      return;
    }
  provider = gdk_content_provider_new_for_bytes ("image/png", result->bytes);
  gdk_clipboard_set_content (gtk_widget_get_clipboard (GTK_WIDGET (self)),
                             provider);
  say (self, _ ("Image copied to the clipboard."), FALSE);
}

static void
on_copy (QuoExportDialog *self)
{
  QuoPictureChoice choice = get_choice (self);

  choice.format = QUO_EXPORT_PNG;
  start (self, &self->copying, &choice, NULL, on_copied);
}

static void
on_progress (const QuoProgress *progress, gpointer user_data)
{
  QuoExportDialog *self = user_data;

  gtk_widget_set_visible (GTK_WIDGET (self->progress), TRUE);
  if (progress->fraction > 0)
    gtk_progress_bar_set_fraction (self->progress, progress->fraction);
  else
    gtk_progress_bar_pulse (self->progress);
}

static void
on_written (gpointer data, const GError *error, gpointer user_data)
{
  g_autoptr (QuoExportDialog) self = g_object_ref (user_data);
  g_autoptr (QuoExportResult) result = data;
  QuoPictureChoice choice = get_choice (self);

  g_clear_pointer (&self->exporting, quo_job_stop);
  gtk_widget_set_sensitive (self->export_button, TRUE);
  gtk_widget_set_visible (GTK_WIDGET (self->progress), FALSE);
  if (result == NULL)
    {
      say (self, error->message, TRUE);
      return;
    }
  quo_settings_set_string (self->settings, "export-format",
                           formats[gtk_drop_down_get_selected (self->format)].setting);
  quo_settings_set_double (self->settings, "export-scale", choice.scale);

  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (self));

  gtk_window_destroy (GTK_WINDOW (self));
  /* Two windows go at once, after which some window managers focus none. */
  if (parent == NULL)
    return;
  gtk_window_present (parent);
  gtk_widget_activate_action (GTK_WIDGET (parent), "win.exported", "^aay", result->paths);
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
  if (self->exporting == NULL)
    return;
  gtk_widget_set_sensitive (self->export_button, FALSE);
  quo_job_watch (self->exporting, 200, on_progress);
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

  QuoPictureChoice choice = get_choice (self);
  g_autofree char *full = NULL;

  if (follow_suffix (&choice, path) || quo_file_is_granted_alone (path))
    {
      write_picture (self, path);
      return;
    }
  full = g_strconcat (path, ".", get_suffix (self), NULL);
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
  g_autoptr (GFile) file
    = g_file_get_child (folder, quo_diagram_view_diagram_class (self->view)->id);

  on_file_chosen (file, self);
}

/* A sandbox can write several files only into a folder that it was given. */
static gboolean
needs_folder (QuoExportDialog *self)
{
  QuoPictureChoice choice = get_choice (self);

  return g_file_test ("/.flatpak-info", G_FILE_TEST_EXISTS)
         && (choice.animation.kind == QUO_ANIMATION_FRAMES
             || (choice.page != NULL && choice.format != QUO_EXPORT_PDF));
}

static void
on_export (QuoExportDialog *self)
{
  g_autofree char *title = quo_draft_title (QUO_DRAFT (self->document));
  g_autofree char *name
    = g_strdup_printf ("%s – %s.%s", title,
                       quo_diagram_view_diagram_class (self->view)->id,
                       get_suffix (self));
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
  g_clear_pointer (&self->previewing, quo_job_stop);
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
  g_clear_object (&self->chooser);
  g_clear_object (&self->document);
  g_clear_object (&self->view);
  g_clear_object (&self->settings);
  G_OBJECT_CLASS (quo_export_dialog_parent_class)->dispose (object);
}

static void
quo_export_dialog_class_init (QuoExportDialogClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_export_dialog_dispose;
  widget_class->unrealize = quo_export_dialog_unrealize;
  g_type_ensure (QUO_TYPE_THUMBNAIL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close",
                                       NULL);
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/export/export-dialog.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, preview);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, format);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, extent);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, theme);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, scale);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, duration);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, stretch);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, from);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, to);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, heading);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, subheading);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, lifelines);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, selection);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, progress);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog, note);
  gtk_widget_class_bind_template_child (widget_class, QuoExportDialog,
                                        export_button);
  gtk_widget_class_bind_template_callback (widget_class, on_changed);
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
  quo_thumbnail_set_fitted (self->preview, PREVIEW_WIDTH, PREVIEW_HEIGHT);
}

/* Sets the initial times and titles. */
static void
fill_in (QuoExportDialog *self, QuoDocument *document, QuoDiagramView *view)
{
  QuoRun *run = quo_document_run (document);
  QuoTime from = 0;
  QuoTime to = 0;
  QuoScenario *scenario = quo_document_scenario (document);
  const char *title = scenario != NULL ? quo_scenario_title (scenario)
                      : run != NULL    ? quo_run_title (run)
                                       : NULL;
  g_autofree char *begin = NULL;
  g_autofree char *end = NULL;

  quo_diagram_view_get_stretch (view, &from, &to);
  begin = quo_time_format_short (from, 6);
  if (to <= 0)
    to = quo_document_end (document);
  end = quo_time_format_short (to, 6);
  gtk_spin_button_set_value (self->duration, quo_animation_duration (to - from));
  gtk_editable_set_text (GTK_EDITABLE (self->from), begin);
  gtk_editable_set_text (GTK_EDITABLE (self->to), end);
  gtk_editable_set_text (GTK_EDITABLE (self->heading), title != NULL ? title : "");
  gtk_editable_set_text (GTK_EDITABLE (self->subheading),
                         run != NULL && quo_run_summary (run) != NULL ? quo_run_summary (run) : "");
}

/**
 * quo_export_dialog_present:
 * @parent: the window that the dialog belongs to
 * @document: what is shown
 * @view: what shows it
 * @settings: where the format and the scale are kept
 *
 * Returns: (transfer none): the dialog, which is shown
 */
QuoExportDialog *
quo_export_dialog_present (GtkWindow *parent,
                           QuoDocument *document,
                           QuoDiagramView *view,
                           QuoSettings *settings)
{
  QuoExportDialog *self
    = g_object_new (QUO_TYPE_EXPORT_DIALOG, "transient-for", parent, NULL);
  g_autofree char *name = quo_settings_get_string (settings, "export-format");
  g_autofree char *title = NULL;

  title = g_strdup_printf (
    _ ("Export “%s”"),
    g_dgettext (GETTEXT_PACKAGE, quo_diagram_view_diagram_class (view)->title));
  gtk_window_set_title (GTK_WINDOW (self), title);
  for (guint i = 0; i < G_N_ELEMENTS (formats); i++)
    if (g_str_equal (name, formats[i].setting))
      gtk_drop_down_set_selected (self->format, i);
  gtk_spin_button_set_value (self->scale,
                             quo_settings_get_double (settings,
                                                      "export-scale"));
  /* Two events are selected to be compared, and the comparison is the picture. */
  gtk_check_button_set_active (self->selection,
                               quo_document_second_selection (document) != 0);
  gtk_widget_set_sensitive (GTK_WIDGET (self->selection),
                            quo_document_selection (document) != 0);
  fill_in (self, document, view);
  self->document = g_object_ref (document);
  self->view = g_object_ref (view);
  self->settings = g_object_ref (settings);
  on_changed (self);
  gtk_window_present (GTK_WINDOW (self));
  return self;
}
