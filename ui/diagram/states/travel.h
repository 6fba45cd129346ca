/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/diagram.h"

G_BEGIN_DECLS

void quo_states_set_speed (QuoDiagram *diagram, double ns_per_second);

G_END_DECLS
