/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Commands for the user to paste, in the syntax of the system's shell: sh, or cmd on Windows. */

#include <glib.h>

G_BEGIN_DECLS

char *quo_cli_shell_words (const char *words);
const char *quo_cli_shell_continuation (void);

G_END_DECLS
