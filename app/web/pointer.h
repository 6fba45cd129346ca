/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns a browser's pointer events into a canvas's clicks, drags, swipes, long presses and pinches. */

#include "popup.h"

G_BEGIN_DECLS

typedef struct _QuoWebPointer QuoWebPointer;

QuoWebPointer *quo_web_pointer_new (QuoCanvas *canvas, QuoWebPopup *popup);
void quo_web_pointer_free (QuoWebPointer *self);
void quo_web_pointer_perform (QuoWebPointer *self, const QuoJson *command, gboolean can_scroll);
gboolean quo_web_pointer_is_pressed (QuoWebPointer *self);
char *quo_web_pointer_tip (QuoWebPointer *self);
const char *quo_web_pointer_note (QuoWebPointer *self, QuoPoint *ret_at);
void quo_web_pointer_drop_note (QuoWebPointer *self);

G_END_DECLS
