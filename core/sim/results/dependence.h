/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether a lost disk or a wrong clock can make a difference to a protocol. */

#include "sim/results/results.h"

G_BEGIN_DECLS

gboolean quo_declaration_has_disk (const QuoDeclaration *self);
gboolean quo_sim_depends_on_clocks (QuoSim *self);

G_END_DECLS
