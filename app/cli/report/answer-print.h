/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Prints the sentence of an answer, and the labelled rows below it. */

#include "answer/answer.h"

G_BEGIN_DECLS

void quo_cli_print_facts (QuoRun *run, const QuoAnswer *answer);
void quo_cli_print_full_facts (QuoRun *run, const QuoAnswer *answer);
void quo_cli_print_advice (const QuoAnswer *answer, gboolean is_verbose);
void quo_cli_suggest_find_cause (QuoRun *run, const QuoAnswer *answer);

G_END_DECLS
