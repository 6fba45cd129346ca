/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"

G_BEGIN_DECLS

QuoHistory *quo_requests_history_new (QuoTrace *trace);
void quo_requests_describe (QuoRun *run, guint32 event, GString *out);

G_END_DECLS
