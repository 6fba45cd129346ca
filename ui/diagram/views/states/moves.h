/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Leads from an arrow of the States view to the events that took it. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

guint32 quo_states_find_move (QuoDiagram *diagram, guint64 thing, guint32 end);

G_END_DECLS
