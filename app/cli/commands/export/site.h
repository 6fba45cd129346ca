/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cli/cli.h"

G_BEGIN_DECLS

gboolean quo_cli_names_course (const char *file, const char *output);
QuoExit
quo_cli_export_site (const char *file, const char *output, const char *theme, const char *web_page);

G_END_DECLS
