/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cli/cli.h"

G_BEGIN_DECLS

void quo_cli_complete (const QuoCommand  *commands,
                       guint              n_commands,
                       char             **words);

G_END_DECLS
