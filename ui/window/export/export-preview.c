/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The export dialog's preview, with the picture's size and the warnings about it. */

#include "window/export/export-dialog-private.h"

#include "document/pending.h"
#include "record/lost-captions.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Changes that follow each other this quickly share a preview. */
#define DELAY_MS 80

void
quo_export_dialog_say (QuoExportDialog *self, const char *text, gboolean is_error)
{
  gtk_label_set_text (self->note, text);
  quo_set_css_class (GTK_WIDGET (self->note), "tone-bad", is_error);
}

/* Watches a job of the dialog @user_data. */
void
quo_export_dialog_show_progress (const QuoProgress *progress, gpointer user_data)
{
  QuoExportDialog *self = user_data;

  if (self->exporting != NULL)
    quo_export_dialog_say (self, _ ("Exporting…"), FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self->progress), TRUE);
  if (progress->fraction > 0)
    gtk_progress_bar_set_fraction (self->progress, progress->fraction);
  else
    gtk_progress_bar_pulse (self->progress);
}

/* Stops the job in @slot, if any. Another job that is still slow shows the bar again. */
void
quo_export_dialog_end_job (QuoExportDialog *self, QuoJob **slot)
{
  if (*slot != NULL)
    {
      gtk_widget_set_visible (GTK_WIDGET (self->progress), FALSE);
      /* This ends its pulse, which would go on asking for frames. */
      gtk_progress_bar_set_fraction (self->progress, 0);
    }
  g_clear_pointer (slot, quo_job_stop);
}

/* Rounds up as the export does, which ignores the rounding errors of a scaled layout. */
static double
round_up (double size)
{
  return ceil (size - 1e-6);
}

static char *
describe_size (const QuoPictureChoice *choice, const QuoExportResult *result)
{
  double width = round_up (result->width * choice->scale);
  double height = round_up (result->height * choice->scale);

  if (choice->animation.kind == QUO_ANIMATION_FRAMES)
    return g_strdup_printf (_ ("%.0f files of %.0f × %.0f pixels"),
                            (double) result->length.n_frames, width, height);
  if (choice->format == QUO_EXPORT_PNG)
    return g_strdup_printf (_ ("%.0f × %.0f pixels"), width, height);
  return g_strdup_printf (_ ("%.0f × %.0f units, scalable"), round_up (result->width),
                          round_up (result->height));
}

static char *
describe_picture (const QuoPictureChoice *choice, const QuoExportResult *result)
{
  g_autofree char *size = describe_size (choice, result);

  /* Translators: the number of slides, and their size. */
  if (choice->is_in_steps)
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u slide; %s", "%u slides; %s",
                                         result->n_slides),
                            result->n_slides, size);
  if (choice->animation.kind == QUO_ANIMATION_NONE)
    return g_steal_pointer (&size);
  /* Translators: the size of an animation, and its duration in seconds. */
  return g_strdup_printf (_ ("%s; plays for %.0f s"), size, result->length.duration_s);
}

static void
add_warning (GString *warnings, const char *separator, const char *text)
{
  g_autofree char *first = g_utf8_strup (text, g_utf8_next_char (text) - text);

  g_string_append_printf (warnings, "%s%s%s", warnings->len > 0 ? separator : "", first,
                          g_utf8_next_char (text));
}

/* Returns what @result drops or cuts off; an empty string if nothing. */
char *
quo_export_dialog_list_warnings (QuoExportDialog *self,
                                 const QuoExportResult *result,
                                 const char *separator)
{
  GString *warnings = g_string_new (NULL);
  QuoTime end = quo_document_end (self->document);
  g_autofree char *when = quo_time_format_short (end, 6);
  g_autofree char *late = g_strdup_printf (_ ("A time is after the end of the run at %s"), when);
  g_autofree char *outdated
    = quo_run_summarize_outdated_captions (quo_document_run (self->document));
  QuoPictureChoice choice;

  quo_export_form_read (self, &choice, NULL);

  QuoTime last = choice.figure.from;

  for (guint i = 0; i < choice.figure.n_times; i++)
    last = MAX (last, choice.figure.times[i]);
  if (choice.step == NULL && self->step.run != NULL
      && self->step.run != quo_document_run (self->document))
    add_warning (warnings, separator, _ ("This picture ignores the lesson's controls"));
  if (outdated != NULL)
    add_warning (warnings, separator, outdated);
  if (last > end)
    add_warning (warnings, separator, late);
  if (result->is_overview)
    add_warning (warnings, separator,
                 _ ("The run is too large for one image, so this is an overview; choose a "
                    "shorter time range"));
  for (guint i = 0; !result->is_overview && result->omissions[i] != NULL; i++)
    add_warning (warnings, separator, result->omissions[i]);
  /* The preview is always a PNG, but an SVG uses the fonts of its viewer. */
  if (result->glyph_warning != NULL && (choice.format != QUO_EXPORT_SVG || result->paths != NULL))
    add_warning (warnings, separator, result->glyph_warning);
  return g_string_free (warnings, FALSE);
}

static void
on_parts (gpointer parts, const GError *error, gpointer user_data)
{
  QuoExportDialog *self = user_data;

  if (parts != NULL)
    quo_export_form_offer_parts (self, *(guint *) parts);
  self->are_parts_stale = FALSE;
  g_clear_pointer (&self->probing, quo_job_stop);
}

static void
on_preview (gpointer data, const GError *error, gpointer user_data)
{
  QuoExportDialog *self = user_data;
  g_autoptr (QuoExportResult) result = data;
  QuoPictureChoice choice;

  quo_export_dialog_end_job (self, &self->previewing);
  if (self->slide_list != NULL)
    quo_export_slides_show (self, result);
  if (result == NULL)
    {
      quo_thumbnail_set_texture (self->preview, NULL);
      quo_export_dialog_say (self, error->message, TRUE);
      return;
    }
  quo_export_form_read (self, &choice, NULL);

  g_autoptr (GdkTexture) texture = gdk_texture_new_from_bytes (result->bytes, NULL);
  g_autofree char *size = describe_picture (&choice, result);
  g_autofree char *warnings = quo_export_dialog_list_warnings (self, result, "\n");
  gboolean is_dark = choice.theme == QUO_THEME_DARK || choice.theme == QUO_THEME_HIGH_CONTRAST_DARK;

  if (self->slide_list == NULL)
    quo_thumbnail_set_texture (self->preview, texture);
  quo_set_css_class (GTK_WIDGET (self->preview), "transparent", choice.figure.is_transparent);
  quo_set_css_class (GTK_WIDGET (self->preview), "dark", is_dark);
  quo_export_dialog_say (self, size, FALSE);
  gtk_label_set_text (self->warnings, warnings);
  if (self->are_parts_stale && !self->is_in_steps)
    self->probing = quo_export_find_parts (self->document, self->view, &choice, on_parts, self);
}

static void
on_slow_preview (const QuoProgress *progress, gpointer user_data)
{
  QuoExportDialog *self = user_data;

  if (self->exporting != NULL)
    return;
  quo_export_dialog_say (self, _ ("Drawing…"), FALSE);
  quo_export_dialog_show_progress (progress, self);
}

static gboolean
start_preview (gpointer user_data)
{
  QuoExportDialog *self = user_data;
  GtkWidget *preview = GTK_WIDGET (self->preview);
  int factor = gtk_widget_get_scale_factor (preview);
  g_autoptr (GError) error = NULL;
  QuoPictureChoice choice;

  self->preview_source = 0;
  if (gtk_widget_get_width (preview) <= 0)
    {
      quo_export_dialog_queue_preview (self);
      return G_SOURCE_REMOVE;
    }
  if (quo_export_form_read (self, &choice, &error))
    self->previewing
      = quo_export_preview (self->document, self->view, &choice,
                            factor * gtk_widget_get_width (preview),
                            factor * gtk_widget_get_height (preview), on_preview, self, &error);
  if (self->previewing != NULL)
    quo_job_watch (self->previewing, 300, on_slow_preview);
  else
    quo_export_dialog_say (self, error->message, TRUE);
  return G_SOURCE_REMOVE;
}

void
quo_export_dialog_stop_preview (QuoExportDialog *self)
{
  g_clear_handle_id (&self->preview_source, g_source_remove);
  quo_export_dialog_end_job (self, &self->previewing);
  g_clear_pointer (&self->probing, quo_job_stop);
}

/* The old picture stays until the new one is ready, but its warnings do not. */
void
quo_export_dialog_queue_preview (QuoExportDialog *self)
{
  quo_export_dialog_stop_preview (self);
  gtk_label_set_text (self->warnings, "");
  self->preview_source = quo_pending_add_timeout (DELAY_MS, start_preview, self);
}
