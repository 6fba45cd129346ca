/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The picture of a lesson. Its nodes can be dragged, and its things answer questions. */

#include "scene/theme.h"
#include "window/learn/lesson-player.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_LESSON_PANE (quo_lesson_pane_get_type ())
G_DECLARE_FINAL_TYPE (QuoLessonPane, quo_lesson_pane, QUO, LESSON_PANE, GtkWidget)

/* Signal: "pointed" (string), with the description of the hovered or selected thing, or "". */

void quo_lesson_pane_set_player (QuoLessonPane *self, QuoLessonPlayer *player);
void quo_lesson_pane_set_normal_height (QuoLessonPane *self, double height);
void quo_lesson_pane_set_theme (QuoLessonPane *self, QuoThemeKind theme);
QuoScene *quo_lesson_pane_scene (QuoLessonPane *self, double *ret_scale);
QuoScene *quo_lesson_pane_capture (QuoLessonPane *self);

G_END_DECLS
