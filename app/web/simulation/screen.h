/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An open scenario: its sentences, views, options and timeline. */

#include "source.h"
#include "stage.h"

G_BEGIN_DECLS

extern const QuoWebScreenClass quo_web_run_screen;

gpointer quo_web_run_screen_new (QuoWebStage *stage, const QuoWebSource *source, gboolean plays);

G_END_DECLS
