/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Links to the web page, in the place of files. */

#include <glib.h>

G_BEGIN_DECLS

const char *quo_cli_link_fragment (const char *operand);
char *quo_cli_input_name (const char *operand);
char *quo_cli_read_link (const char *fragment, GError **error);

G_END_DECLS
