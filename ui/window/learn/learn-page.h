/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A lesson: its question, one picture and the caption bar. Several pages can share a player. */

#include "scene/theme.h"
#include "window/learn/lesson-player.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_LEARN_PAGE (quo_learn_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoLearnPage, quo_learn_page, QUO, LEARN_PAGE, GtkWidget)

QuoLearnPage *quo_learn_page_new (QuoLessonPlayer *player);
void quo_learn_page_set_font (QuoLearnPage *self, double em, double text_size);
void quo_learn_page_set_theme (QuoLearnPage *self, QuoThemeKind theme);
QuoScene *quo_learn_page_draw (QuoLearnPage *self);

G_END_DECLS
