/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Makes a run again in English, because a run keeps its texts in one language. */

#include "input/loader.h"

G_BEGIN_DECLS

gboolean quo_run_can_be_english (QuoRun *run, const char *history_path);
QuoRun *quo_run_new_in_english (QuoRun *run,
                                const char *history_path,
                                const QuoReadingOptions *reading,
                                GError **error);

G_END_DECLS
