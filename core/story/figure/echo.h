/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "trace/trace.h"

G_BEGIN_DECLS

gboolean quo_event_is_echo (QuoTrace *trace, guint32 send);

G_END_DECLS
