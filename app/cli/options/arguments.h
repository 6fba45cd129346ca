/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean quo_cli_parse_arguments (GOptionContext *context,
                                  const GOptionEntry *entries,
                                  int *argc,
                                  char **argv,
                                  GError **error);

G_END_DECLS
