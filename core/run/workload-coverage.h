/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"

G_BEGIN_DECLS

char *quo_run_explain_untested (QuoRun *self, const char *invariant);

G_END_DECLS
