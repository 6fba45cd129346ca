/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns a browser's pointer events into a canvas's clicks, drags, long presses and pinches. */

#include "canvas/canvas.h"

G_BEGIN_DECLS

typedef struct _QuoWebPointer QuoWebPointer;

QuoWebPointer *quo_web_pointer_new (QuoCanvas *canvas);
void quo_web_pointer_free (QuoWebPointer *self);
void quo_web_pointer_perform (QuoWebPointer *self, const QuoJson *command);
gboolean quo_web_pointer_is_pressed (QuoWebPointer *self);
char *quo_web_pointer_tip (QuoWebPointer *self);

G_END_DECLS
