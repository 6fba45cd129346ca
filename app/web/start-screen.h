/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The starters, and the ways to the course, the manual and an exercise. */

#include "stage.h"

G_BEGIN_DECLS

extern const QuoWebScreenClass quo_web_start_screen;

gpointer quo_web_start_screen_new (QuoWebStage *stage);

G_END_DECLS
