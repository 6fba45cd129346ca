/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"

G_BEGIN_DECLS

gboolean quo_run_is_refused (QuoRun *self, guint32 invocation);
gboolean quo_run_has_refusal (QuoRun *self);

G_END_DECLS
