/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A diagram for the back row: as large as the room allows, texts included. */

#include "widget/slide-player.h"
#include "widget/view/diagram-view.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_STAGE (quo_stage_get_type ())
G_DECLARE_FINAL_TYPE (QuoStage, quo_stage, QUO, STAGE, GtkWidget)

/* Signal: "clicked" (uint64, a thing). */

GtkWidget  *quo_stage_new           (QuoDiagramView *source);
void        quo_stage_set_document  (QuoStage     *self,
                                     QuoDocument  *document);
void        quo_stage_set_diagram   (QuoStage     *self,
                                     const char   *id);
void        quo_stage_set_theme     (QuoStage     *self,
                                     QuoThemeKind  theme);
void        quo_stage_set_text_size (QuoStage     *self,
                                     double        factor);
QuoSlidePlayer *quo_stage_add_slides (QuoStage *self, QuoPlayer *player);
QuoScene   *quo_stage_scene         (QuoStage     *self,
                                     double       *ret_scale);

G_END_DECLS
