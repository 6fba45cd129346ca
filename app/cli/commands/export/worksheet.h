/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cli/cli.h"
#include "export/request.h"

G_BEGIN_DECLS

gboolean quo_cli_is_typed_exercise (QuoRun *run);
QuoExit quo_cli_export_worksheet (QuoExportRequest *request,
                                  const QuoFigureSpec *figure,
                                  char *const *files,
                                  guint n_files);

G_END_DECLS
