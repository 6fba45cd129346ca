/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/diagram.h"

G_BEGIN_DECLS

QuoScenario *quo_network_store_drag (QuoDiagram *diagram, QuoScenario *scenario, guint node);

G_END_DECLS
