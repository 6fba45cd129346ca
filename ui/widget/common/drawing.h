/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows a scene that somebody else has drawn, as large as it is. */

#include "scene/scene.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_DRAWING (quo_drawing_get_type ())
G_DECLARE_FINAL_TYPE (QuoDrawing, quo_drawing, QUO, DRAWING, GtkWidget)

/* Signal: "clicked" (uint64, the id of what was clicked). */

GtkWidget *quo_drawing_new       (const char   *label);
void       quo_drawing_set_scene (QuoDrawing   *self,
                                  QuoScene     *scene);
void       quo_drawing_set_painted (QuoDrawing *self,
                                  QuoScene     *scene,
                                  GdkTexture   *texture);
GdkTexture *quo_drawing_paint    (QuoScene     *scene,
                                  QuoThemeKind  theme,
                                  double        scale);
double     quo_drawing_get_scale (QuoDrawing   *self);
QuoScene  *quo_drawing_scene     (QuoDrawing   *self);
void       quo_drawing_set_theme (QuoDrawing   *self,
                                  QuoThemeKind  theme);

G_END_DECLS
