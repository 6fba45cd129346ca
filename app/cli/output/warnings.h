/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Warnings go to standard error at once, and are kept for the JSON or JUnit report. */

#include "answer/warnings.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

void quo_cli_warning (const QuoWarning *warning);
void quo_cli_warnings (const GPtrArray *warnings);
void quo_cli_count_misses (const GPtrArray *warnings);
void quo_cli_report_misses (guint n_total);
void quo_cli_file_warning (const char *id, const char *file, const char *message);
void quo_cli_json_warnings (JsonBuilder *json);
guint quo_cli_n_warnings (void);
char *quo_cli_take_warnings (void);

G_END_DECLS
