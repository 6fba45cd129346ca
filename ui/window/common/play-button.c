/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/play-button.h"

#include "widget/names.h"

#include <glib/gi18n-lib.h>

/**
 * quo_play_button_update:
 * @is_playing: whether @button offers to pause instead of to play
 */
void
quo_play_button_update (GtkButton *button, gboolean is_playing)
{
  gtk_button_set_icon_name (button, is_playing ? "media-playback-pause-symbolic"
                                               : "media-playback-start-symbolic");
  gtk_widget_set_tooltip_text (GTK_WIDGET (button),
                               is_playing ? _ ("Pause (Space)") : _ ("Play (Space)"));
  quo_name_controls (GTK_WIDGET (button));
}
