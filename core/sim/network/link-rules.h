/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Compares a link with its state at the start of the run. */

#include "sim/results/results.h"

G_BEGIN_DECLS

void quo_network_reset_link (QuoSim *self, guint from, guint to);
gboolean quo_network_would_degrade (QuoSim *self, guint from, guint to, const QuoLinkConfig *link);

/* Whether an entry of "network.links" gives this link a latency below the one that it replaces. */
gboolean quo_network_is_shortcut (QuoSim *self, guint from, guint to);

G_END_DECLS
