/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "monitor/monitor-private.h"

G_BEGIN_DECLS

void quo_monitor_map_returns (QuoMonitor *monitor, QuoMap *calls);
QuoFate quo_monitor_judge_by_causality (QuoMonitor *monitor,
                                        const QuoMap *calls,
                                        const QuoWrite *write,
                                        guint32 winner_end);

G_END_DECLS
