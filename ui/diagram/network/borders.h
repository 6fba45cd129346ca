/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

#include "diagram/network/network-private.h"

G_BEGIN_DECLS

void quo_border_limit (double start, double step, double limit, double range[2]);
void quo_network_draw_borders (QuoNetworkFrame *frame, const QuoPen *pen);

G_END_DECLS
