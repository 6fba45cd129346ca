/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lets a long command print its partial result, or finish its files, after SIGINT or SIGTERM. */

#include "cli/cli.h"

G_BEGIN_DECLS

void quo_cli_prepare_interrupts (void);
volatile gint *quo_cli_catch_interrupts (void);
void quo_cli_release_interrupts (void);
gboolean quo_cli_was_interrupted (void);
QuoExit quo_cli_exit_interrupted (QuoExit status, const char *message);
QuoExit quo_cli_raise_interrupt (QuoExit status);

G_END_DECLS
