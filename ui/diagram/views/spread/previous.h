/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/diagram.h"

G_BEGIN_DECLS

void quo_spread_set_previous_run (QuoDiagram *diagram, QuoRun *run);

G_END_DECLS
