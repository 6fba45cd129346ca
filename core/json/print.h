/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* JSON on one line, without white space. */

#include "json/json.h"

G_BEGIN_DECLS

void     quo_json_print_string (GString       *out,
                                const char    *text);
void     quo_json_print        (GString       *out,
                                const QuoJson *value);
char    *quo_json_to_line      (const QuoJson *value);
QuoJson *quo_json_from_line    (const char    *line);

G_END_DECLS
