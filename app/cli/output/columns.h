/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lists of names with their descriptions, within the width of a terminal. */

#include <glib.h>

G_BEGIN_DECLS

#define QUO_CLI_COLUMNS 80

void quo_cli_entry (const char *name, int name_width, const char *text);
guint quo_cli_count_lines (const char *lead, const char *text);

G_END_DECLS
