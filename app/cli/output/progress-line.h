/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The line on a terminal that tells what a long command is doing. Any thread may change it. */

#include <glib.h>
#include <stdio.h>

G_BEGIN_DECLS

void quo_progress_line_open (void);
void quo_progress_line_set (const char *text, int width, double done);
void quo_progress_line_end (void);
int quo_progress_line_extent (void);
void quo_progress_line_hold (FILE *stream);
void quo_progress_line_release (FILE *stream);

G_END_DECLS
