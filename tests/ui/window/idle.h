/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Waits until a window has finished what a test has started. Any widget stands for its window. */

#include <gtk/gtk.h>

void wait_until_idle (gpointer widget);
void wait_for_layout (gpointer widget);
void wait_for_paint (gpointer widget);
void idle_set_skips_jobs (gboolean skips);
