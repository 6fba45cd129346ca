/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Applies a command to each of its files, and combines the reports and exit statuses. */

#include "cli/cli.h"
#include "cli/output/json.h"
#include "cli/output/junit.h"

G_BEGIN_DECLS

/* At most one member is set. With neither, the report is text. */
typedef struct
{
  JsonBuilder *json; /* has the file's object open */
  QuoJunit *junit;   /* has the file's suite open */
} QuoReport;

/* Sets @error, and reports nothing, if the file cannot be processed. */
typedef QuoExit (*QuoBatchFunc) (const char *file,
                                 const QuoReport *report,
                                 gconstpointer options,
                                 GError **error);

QuoExit
quo_cli_batch (char **files, const char *format_name, QuoBatchFunc process, gconstpointer options);
QuoExit quo_report_limit (const QuoReport *self, QuoRun *run);

G_END_DECLS
