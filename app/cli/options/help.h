/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Prints a command's --help: usage, description, options and examples. */

#include <glib.h>

G_BEGIN_DECLS

void quo_cli_print_help (const char *usage, const GOptionEntry *options);
char **quo_cli_bundled_names (const char *kind);
char **quo_cli_starter_names (void);

G_END_DECLS
