/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes an answer and its findings as JSON. */

#include "answer/answer.h"
#include "cli/output/json.h"

G_BEGIN_DECLS

void quo_cli_json_answer (JsonBuilder *json, QuoRun *run, const QuoAnswer *answer);
void quo_cli_json_moments (JsonBuilder *json, QuoRun *run);

G_END_DECLS
