/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The export dialog for slides: the slide list, the preview of its selection, Undo and Redo. */

#include "window/export/export-dialog-private.h"

#include "document/step-edits.h"
#include "widget/common/names.h"
#include "widget/common/primary-key.h"
#include "widget/common/text-size.h"

#include <glib/gi18n-lib.h>

/* In px at the default text size. */
#define LIST_WIDTH_MIN    250
#define LIST_WIDTH_MAX    420
#define PREVIEW_WIDTH_MIN 400
#define PREVIEW_WIDTH_MAX 1120
#define SPARE_WIDTH       90  /* the dialog's padding, and a margin around it */
#define SPARE_HEIGHT      300 /* likewise, with its header and the form */

/* The index of the buttons, and of QuoExportDialog.n_changes. */
enum
{
  UNDO,
  REDO
};

static GdkTexture *
paint_slide (QuoExportDialog *self, QuoScene *scene)
{
  GtkWidget *preview = GTK_WIDGET (self->preview);
  double fitting = MIN (gtk_widget_get_width (preview) / quo_scene_get_width (scene),
                        gtk_widget_get_height (preview) / quo_scene_get_height (scene));
  QuoPictureChoice choice;

  quo_export_form_read (self, &choice, NULL);

  QuoExportOptions options
    = { QUO_EXPORT_PNG,
        gtk_widget_get_scale_factor (preview) * fitting / quo_scene_get_scale (scene),
        quo_theme_get (choice.theme) };
  g_autoptr (GBytes) bytes = quo_export_scene_to_bytes (scene, &options, NULL);

  return bytes != NULL ? gdk_texture_new_from_bytes (bytes, NULL) : NULL;
}

static void
show_selected_slide (QuoExportDialog *self)
{
  int nth = quo_slide_list_selected_slide (self->slide_list);

  if (self->slides == NULL)
    return;

  gboolean has_slide = nth >= 0 && (guint) nth < self->slides->len;
  g_autoptr (GdkTexture) texture
    = has_slide ? paint_slide (self, g_array_index (self->slides, QuoExportedSlide, nth).scene)
                : NULL;

  quo_thumbnail_set_texture (self->preview, texture);
  gtk_widget_set_visible (self->no_slide, !has_slide);
  gtk_widget_set_sensitive (self->copy_button, has_slide);
}

/* Takes the slides of the latest preview. @result is NULL if it has failed. */
void
quo_export_slides_show (QuoExportDialog *self, const QuoExportResult *result)
{
  g_clear_pointer (&self->slides, g_array_unref);
  gtk_widget_set_visible (self->no_slide, FALSE);
  quo_slide_list_set_slides (self->slide_list, result != NULL ? result->slides : NULL);
  self->slides = result != NULL ? g_array_ref (result->slides) : NULL;
  show_selected_slide (self);
}

static void
update_history (QuoExportDialog *self)
{
  for (guint i = UNDO; i <= REDO; i++)
    gtk_widget_set_sensitive (self->history_buttons[i], self->n_changes[i] > 0);
}

static void
on_edited (QuoExportDialog *self)
{
  self->n_changes[UNDO]++;
  self->n_changes[REDO] = 0;
  update_history (self);
}

/* The dialog undoes only its own changes, because it hides the effect of any other. */
static void
on_history_button (QuoExportDialog *self, GtkWidget *button)
{
  gboolean is_undo = button == self->history_buttons[UNDO];

  self->n_changes[is_undo ? UNDO : REDO]--;
  self->n_changes[is_undo ? REDO : UNDO]++;
  update_history (self);
  (is_undo ? quo_draft_undo : quo_draft_redo) (QUO_DRAFT (self->document));
}

static gboolean
on_history_key (GtkWidget *dialog, GVariant *unused, gpointer button)
{
  if (gtk_widget_get_sensitive (button))
    on_history_button (QUO_EXPORT_DIALOG (dialog), button);
  return TRUE;
}

static GtkWidget *
add_history_button (QuoExportDialog *self, const char *icon, const char *name, const char *keys)
{
  GtkWidget *button = gtk_button_new_from_icon_name (icon);
  GtkEventController *shortcuts = gtk_shortcut_controller_new ();
  g_autofree char *accelerator = quo_primary_accelerator (keys);

  gtk_widget_set_tooltip_text (button, name);
  quo_set_name (button, name);
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (on_history_button), self);
  gtk_header_bar_pack_end (GTK_HEADER_BAR (gtk_window_get_titlebar (GTK_WINDOW (self))), button);
  gtk_shortcut_controller_add_shortcut (GTK_SHORTCUT_CONTROLLER (shortcuts),
                                        gtk_shortcut_new (gtk_shortcut_trigger_parse_string (
                                                            accelerator),
                                                          gtk_callback_action_new (on_history_key,
                                                                                   button, NULL)));
  gtk_widget_add_controller (GTK_WIDGET (self), shortcuts);
  return button;
}

static void
on_run (QuoExportDialog *self)
{
  if (gtk_widget_get_realized (GTK_WIDGET (self)))
    quo_export_dialog_queue_preview (self);
}

static void
on_failed (QuoExportDialog *self, const char *message)
{
  gtk_label_set_text (self->warnings, message);
}

static void
offer_edits (QuoExportDialog *self)
{
  self->history_buttons[REDO]
    = add_history_button (self, "edit-redo-symbolic", _ ("Redo"), "<Shift><Primary>z|<Primary>y");
  self->history_buttons[UNDO]
    = add_history_button (self, "edit-undo-symbolic", _ ("Undo"), "<Primary>z");
  update_history (self);
  g_signal_connect_swapped (self->slide_list, "edited", G_CALLBACK (on_edited), self);
  g_signal_connect_swapped (self->slide_list, "failed", G_CALLBACK (on_failed), self);
  g_signal_connect_object (self->document, "notify::run", G_CALLBACK (on_run), self,
                           G_CONNECT_SWAPPED);
}

static void
move_to_grid (GtkWidget *widget, GtkGrid *grid, int column, int row)
{
  g_autoptr (GtkWidget) held = g_object_ref (widget);

  gtk_grid_remove (GTK_GRID (gtk_widget_get_parent (widget)), widget);
  gtk_grid_attach (grid, held, column, row, 1, 1);
}

static GtkWidget *
find_label (gpointer control)
{
  g_autoptr (GList) labels = gtk_widget_list_mnemonic_labels (control);

  g_assert (labels != NULL);
  return labels->data;
}

/* The list takes the place of the form, whose controls for slides move below the preview. */
static void
rearrange_form (QuoExportDialog *self)
{
  GtkGrid *grid = GTK_GRID (gtk_widget_get_parent (GTK_WIDGET (self->format)));
  gpointer columns[][3] = { { self->source, self->format, self->theme },
                            { self->from, self->heading, self->text_size } };
  GtkWidget *options = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12);
  gpointer switches[] = { self->parts, self->transparent, self->english };

  for (int i = 0; i < (int) G_N_ELEMENTS (columns); i++)
    for (int row = 0; row < (int) G_N_ELEMENTS (columns[i]); row++)
      {
        GtkWidget *control = columns[i][row];
        gboolean is_range = control == GTK_WIDGET (self->from);

        move_to_grid (find_label (control), grid, 2 * i, row);
        move_to_grid (is_range ? gtk_widget_get_parent (control) : control, grid, 2 * i + 1, row);
      }
  g_object_set (find_label (self->parts), "valign", GTK_ALIGN_CENTER, "margin-top", 0, NULL);
  move_to_grid (find_label (self->parts), grid, 0, G_N_ELEMENTS (columns[0]));
  gtk_grid_attach (grid, options, 1, G_N_ELEMENTS (columns[0]), 3, 1);
  g_object_set (self->parts, "max-children-per-line", 3, "min-children-per-line", 3, "homogeneous",
                FALSE, "margin-top", 0, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (switches); i++)
    {
      g_autoptr (GtkWidget) held = g_object_ref (switches[i]);

      gtk_grid_remove (GTK_GRID (gtk_widget_get_parent (held)), held);
      gtk_box_append (GTK_BOX (options), held);
    }
  gtk_widget_set_visible (self->form, FALSE);
}

/* The preview is as large as the parent window allows, and the list gets the remaining width. */
static void
fit_to_parent (QuoExportDialog *self)
{
  GtkWidget *parent = GTK_WIDGET (gtk_window_get_transient_for (GTK_WINDOW (self)));
  double scale = quo_text_scale (), room = gtk_widget_get_width (parent) - SPARE_WIDTH * scale;
  double by_height = (gtk_widget_get_height (parent) - SPARE_HEIGHT * scale) * 16 / 9;
  double wanted = MIN (room - LIST_WIDTH_MIN * scale, by_height);
  int width = (int) CLAMP (wanted, PREVIEW_WIDTH_MIN, PREVIEW_WIDTH_MAX) / 16 * 16, form_width = 0;

  quo_thumbnail_set_fitted (self->preview, width, width * 9 / 16);
  gtk_widget_measure (gtk_widget_get_parent (GTK_WIDGET (self->format)), GTK_ORIENTATION_HORIZONTAL,
                      -1, NULL, &form_width, NULL, NULL);
  gtk_widget_set_size_request (GTK_WIDGET (self->slide_list),
                               (int) CLAMP (room - MAX (width, form_width), LIST_WIDTH_MIN * scale,
                                            LIST_WIDTH_MAX * scale),
                               -1);
}

/* Adds the slide list to a dialog whose form is that of slides. */
void
quo_export_slides_add_list (QuoExportDialog *self)
{
  /* In a comparison, the view may show the run of another document. */
  gboolean is_editable
    = quo_canvas_document (quo_diagram_view_canvas (self->view)) == self->document
      && quo_document_can_edit_steps (self->document);

  self->slide_list = quo_slide_list_new (is_editable ? self->document : NULL);
  gtk_box_prepend (GTK_BOX (gtk_window_get_child (GTK_WINDOW (self))),
                   GTK_WIDGET (self->slide_list));
  g_signal_connect_swapped (self->slide_list, "selected", G_CALLBACK (show_selected_slide), self);
  if (is_editable)
    offer_edits (self);
  quo_export_dialog_name_exit (self);
  rearrange_form (self);
  fit_to_parent (self);
  gtk_widget_child_focus (GTK_WIDGET (self->slide_list), GTK_DIR_TAB_FORWARD);
}
