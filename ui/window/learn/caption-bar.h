/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The sentence of a lesson, around two children in its last row: the inputs at the start and the
 * navigation at the end. A remark, such as the outcome of a control, follows the inputs. The bar is
 * as high as the lesson's longest step needs, so that the picture above it stays in place.
 */

#include "scene/theme.h"
#include "window/learn/lesson-player.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_CAPTION_BAR (quo_caption_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoCaptionBar, quo_caption_bar, QUO, CAPTION_BAR, GtkWidget)

void quo_caption_bar_set_player (QuoCaptionBar *self, QuoLessonPlayer *player);
void quo_caption_bar_set_theme (QuoCaptionBar *self, QuoThemeKind theme);
void quo_caption_bar_set_compact (QuoCaptionBar *self, gboolean is_compact);
int quo_caption_bar_find_normal_height (QuoCaptionBar *self, int width, double em);
void quo_caption_bar_update (QuoCaptionBar *self, const char *reply, gboolean hides_outcome);
const char *quo_caption_bar_text (QuoCaptionBar *self);

G_END_DECLS
