/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows a changing scene as a grid of render nodes, so that GTK redraws only the parts of the window
 * in which something moved. Nodes from an earlier snapshot may show the later scene. */

#include "scene/raster.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

typedef struct _QuoMosaic QuoMosaic;

QuoMosaic *quo_mosaic_new (GtkWidget *widget);
void quo_mosaic_free (QuoMosaic *self);
void quo_mosaic_set_least_height (QuoMosaic *self, int height);
void quo_mosaic_snapshot (QuoMosaic *self,
                          GtkSnapshot *snapshot,
                          QuoScene *scene,
                          QuoThemeKind theme,
                          double scale);

G_END_DECLS
