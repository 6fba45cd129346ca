/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/play-button.h"

#include "widget/common/names.h"

#include <glib/gi18n-lib.h>

/**
 * quo_play_button_update:
 * @is_playing: whether @button offers to pause instead of to play
 */
void
quo_play_button_update (GtkButton *button, gboolean is_playing)
{
  const char *tip = is_playing ? _ ("Pause (Space)") : _ ("Play (Space)");

  /* On X11, setting a tooltip waits for the server. */
  if (g_strcmp0 (gtk_widget_get_tooltip_text (GTK_WIDGET (button)), tip) != 0)
    gtk_widget_set_tooltip_text (GTK_WIDGET (button), tip);
  gtk_button_set_icon_name (button, is_playing ? "media-playback-pause-symbolic"
                                               : "media-playback-start-symbolic");
  quo_name_controls (GTK_WIDGET (button));
}
