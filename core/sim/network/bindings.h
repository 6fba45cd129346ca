/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The actions that an "origin" has bound to messages. */

#include "sim/results/results.h"

G_BEGIN_DECLS

int quo_sim_find_release (QuoSim *self, guint32 send);
gboolean quo_sim_delivers_late (QuoSim *self, guint action);

G_END_DECLS
