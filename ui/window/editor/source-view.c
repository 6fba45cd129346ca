/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/source-view.h"

#ifdef QUO_HAVE_GTKSOURCEVIEW

#include "base/data-path.h"

#include <gtksourceview/gtksource.h>

static void
follow_theme (GtkSourceBuffer *buffer)
{
  gboolean is_dark = FALSE;

  g_object_get (gtk_settings_get_default (), "gtk-application-prefer-dark-theme", &is_dark, NULL);
  gtk_source_buffer_set_style_scheme (buffer, gtk_source_style_scheme_manager_get_scheme (
                                                gtk_source_style_scheme_manager_get_default (),
                                                is_dark ? "Adwaita-dark" : "Adwaita"));
}

static GtkSourceLanguage *
find_language (const char *id)
{
  static const char path[] = "resource:///io/github/quorate/Quorate/editor/";
  GtkSourceLanguageManager *manager = gtk_source_language_manager_get_default ();

  if (!g_strv_contains (gtk_source_language_manager_get_search_path (manager), path))
    {
      /* A GtkSourceView that was moved with Quorate cannot find its schema for language files. */
      g_autofree char *schemas = quo_data_path ("../gtksourceview-5/language-specs");

      gtk_source_language_manager_append_search_path (manager, path);
      gtk_source_language_manager_append_search_path (manager, schemas);
    }
  return gtk_source_language_manager_get_language (manager, id);
}

/* @language is an identifier such as "quorate-json", or NULL for no highlighting. */
GtkTextView *
quo_source_view_new (const char *language)
{
  gtk_source_init ();

  g_autoptr (GtkSourceBuffer) buffer = gtk_source_buffer_new (NULL);
  g_autoptr (GtkSourceMarkAttributes) error = gtk_source_mark_attributes_new ();
  GtkSourceView *view = GTK_SOURCE_VIEW (gtk_source_view_new_with_buffer (buffer));

  if (language != NULL)
    gtk_source_buffer_set_language (buffer, find_language (language));
  g_signal_connect_object (gtk_settings_get_default (), "notify::gtk-application-prefer-dark-theme",
                           G_CALLBACK (follow_theme), buffer, G_CONNECT_SWAPPED);
  follow_theme (buffer);
  gtk_source_mark_attributes_set_icon_name (error, "dialog-error-symbolic");
  gtk_source_mark_attributes_set_background (error, &(GdkRGBA){ 0.9F, 0.3F, 0.1F, 0.15F });
  gtk_source_view_set_mark_attributes (view, "error", error, 0);
  gtk_source_view_set_show_line_marks (view, TRUE);
  gtk_source_view_set_show_line_numbers (view, TRUE);
  gtk_source_view_set_auto_indent (view, TRUE);
  return GTK_TEXT_VIEW (view);
}

/* Adds an error mark to @line, or removes all marks if @line is NULL. */
void
quo_source_view_mark_error (GtkTextView *self, const GtkTextIter *line)
{
  GtkSourceBuffer *buffer = GTK_SOURCE_BUFFER (gtk_text_view_get_buffer (self));
  GtkTextIter start, end;

  gtk_text_buffer_get_bounds (GTK_TEXT_BUFFER (buffer), &start, &end);
  if (line != NULL)
    gtk_source_buffer_create_source_mark (buffer, NULL, "error", line);
  else
    gtk_source_buffer_remove_source_marks (buffer, &start, &end, "error");
}

#else

GtkTextView *
quo_source_view_new (const char *language)
{
  return GTK_TEXT_VIEW (gtk_text_view_new ());
}

/* A plain view has no gutter. The editor still underlines the line. */
void
quo_source_view_mark_error (GtkTextView *self, const GtkTextIter *line)
{
}

#endif

/* A text view may measure its changed lines while it is drawn, which moves the sliders. GTK warns
 * if they are drawn later in that frame, so they come before the view. */
GtkWidget *
quo_source_view_new_scroller (GtkTextView *view)
{
  GtkWidget *scroller = g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", view, "vexpand", TRUE,
                                      "overlay-scrolling", FALSE, NULL);

  gtk_widget_insert_before (GTK_WIDGET (view), scroller, NULL);
  gtk_widget_add_css_class (scroller, "form-card");
  return scroller;
}
