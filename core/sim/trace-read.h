/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* For a thread that reads a trace beside the thread that owns it. */

#include "sim/trace.h"

G_BEGIN_DECLS

void quo_trace_read_apart (void);

G_END_DECLS
