/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How much larger than usual the desktop's text is. */

#include "widget/common/text-size.h"

/**
 * quo_text_scale:
 *
 * Returns: how large the desktop's texts are, 1 for the usual size. What is measured in
 *   pixels and holds texts is enlarged by it; “gtk-xft-dpi” of #GtkSettings tells of changes
 */
double
quo_text_scale (void)
{
  GtkSettings *settings = gtk_settings_get_default ();
  int dpi = 0;

  /* 96 dots an inch, in 1024th, are the usual size. */
  if (settings != NULL)
    g_object_get (settings, "gtk-xft-dpi", &dpi, NULL);
  return dpi > 0 ? CLAMP (dpi / 1024.0 / 96, 0.5, 4) : 1;
}

/**
 * quo_screen_metrics_new:
 *
 * Call this in the main thread. Exports other than captures of the screen use quo_metrics_new()
 * instead, so that they do not depend on the desktop's settings.
 *
 * Returns: (transfer full): metrics for the font family of the widgets
 */
QuoMetrics *
quo_screen_metrics_new (void)
{
  g_autofree char *name = NULL;

  if (gdk_display_get_default () != NULL)
    g_object_get (gtk_settings_get_default (), "gtk-font-name", &name, NULL);

  g_autoptr (PangoFontDescription) font
    = pango_font_description_from_string (name != NULL ? name : "");

  return quo_metrics_new (pango_font_description_get_family (font));
}
