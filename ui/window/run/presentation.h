/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows a lesson, or one view and the story's sentence, full screen, for a projector. */

#include "document/player.h"
#include "widget/stage.h"
#include "window/learn/learn-page.h"
#include "window/run/story-strip.h"

G_BEGIN_DECLS

#define QUO_TYPE_PRESENTATION (quo_presentation_get_type ())
G_DECLARE_FINAL_TYPE (QuoPresentation, quo_presentation, QUO, PRESENTATION, GtkWidget)

GtkWidget *quo_presentation_new (QuoLessonPlayer *lesson, QuoPlayer *player, QuoDiagramView *view);
void quo_presentation_set_theme (QuoPresentation *self, QuoThemeKind theme);
QuoScene *quo_presentation_draw (QuoPresentation *self);
QuoStage      *quo_presentation_stage (QuoPresentation *self);

G_END_DECLS
