/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cli/report/batch.h"

G_BEGIN_DECLS

QuoExit quo_cli_run_controls (const char *file,
                              const QuoReport *report,
                              gconstpointer options,
                              GError **error);

G_END_DECLS
