/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Check an Exercise: the typed text, beside its answers and its picture. */

#include "scenario/link.h"
#include "stage.h"

G_BEGIN_DECLS

extern const QuoWebScreenClass quo_web_exercise_screen;

gpointer
quo_web_exercise_screen_new (QuoWebStage *stage, const char *text, const QuoLinkState *state);

G_END_DECLS
