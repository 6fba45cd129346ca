/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Ends the process with status 4 when it uses too much memory, or cannot get more. */

#include <glib.h>

G_BEGIN_DECLS

void quo_cli_guard_memory (void);
void quo_cli_allow_memory (double n_bytes);
double quo_cli_spare_memory (void);
void quo_cli_guard_file (const char *file);
void quo_cli_keep_status (int status);
void quo_cli_enforce_ceiling (void);

G_END_DECLS
