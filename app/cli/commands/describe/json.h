/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The output of "describe --format json". */

#include "cli/cli.h"

G_BEGIN_DECLS

void quo_describe_protocols_json (void);
void quo_describe_protocol_json (const QuoDeclaration *protocol);
void quo_describe_models_json (void);
void quo_describe_model_json (const QuoModelSpec *model);

G_END_DECLS
