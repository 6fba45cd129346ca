/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Starts quorate-lab and reads its output line by line. */

#include "experiment/session-error.h"

#include <gio/gio.h>

G_BEGIN_DECLS

/* @line has no line ending. It is NULL for the calls that only mark the passage of time.
 * Returning FALSE stops the process. */
typedef gboolean (*QuoExperimentLineFunc) (const char *line, gpointer user_data, GError **error);

gboolean quo_experiment_process_run (const char *const *arguments,
                                     const char *input,
                                     QuoExperimentLineFunc func,
                                     gpointer user_data,
                                     GCancellable *cancellable,
                                     GError **error);

G_END_DECLS
