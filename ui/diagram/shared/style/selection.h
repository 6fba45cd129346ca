/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Highlights the selection in the same styles in every diagram. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

/* Highlights a thing, if the frame shows it. */
typedef void (*QuoLightFunc) (gpointer frame,
                              guint64  thing,
                              QuoStyle style);

void quo_selection_draw (const QuoView *view,
                         QuoScene      *scene,
                         QuoLightFunc   light,
                         gpointer       frame);
void quo_selection_emphasize (const QuoView *view,
                              QuoScene      *scene,
                              QuoLightFunc   light,
                              gpointer       frame);
guint64 quo_selection_participant (const QuoView *view);

G_END_DECLS
