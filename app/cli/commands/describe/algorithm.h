/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The output of "describe --algorithm". */

#include "cli/cli.h"

G_BEGIN_DECLS

void quo_describe_algorithm (const QuoDeclaration *protocol);
void quo_describe_algorithm_json (const QuoDeclaration *protocol);
void quo_describe_client_algorithm (gboolean is_json);

G_END_DECLS
