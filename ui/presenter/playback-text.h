/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the controls of playback and of a playground say. */

#include "document/player.h"

G_BEGIN_DECLS

const char *quo_tempo_title (guint nth);
char *quo_speed_ratio_text (guint nth);
char *quo_playground_describe (QuoDocument *document, QuoPlayer *player);
const char *quo_play_gestures_markup (gboolean has_finger);
char *quo_markup_to_text (const char *markup);

G_END_DECLS
