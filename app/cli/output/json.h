/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds the documents of "--format json", with one call for each member. */

#include "base/time.h"
#include "cli/output/warnings.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

void quo_cli_json_text         (JsonBuilder *json,
                                const char  *name,
                                const char  *text);
void quo_cli_json_int          (JsonBuilder *json,
                                const char  *name,
                                gint64       number);
void quo_cli_json_double       (JsonBuilder *json,
                                const char  *name,
                                double       number);
void quo_cli_json_bool         (JsonBuilder *json,
                                const char  *name,
                                gboolean     truth);
void quo_cli_json_time         (JsonBuilder *json,
                                const char  *name,
                                QuoTime      time);
void quo_cli_json_begin_array  (JsonBuilder *json,
                                const char  *name);
void quo_cli_json_begin_object (JsonBuilder *json,
                                const char  *name);
void quo_cli_json_print        (JsonBuilder *json);
void quo_cli_json_strings      (JsonBuilder        *json,
                                const char         *name,
                                const char * const *strings);

JsonBuilder *quo_cli_json_new_list   (const char  *name);
void         quo_cli_json_print_list (JsonBuilder *json);
void quo_cli_json_errors (JsonBuilder *json, const GError *error);

G_END_DECLS
