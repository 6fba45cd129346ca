/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An application's strategy as a map: its data from strong to weak. */

#include "advise/strategy.h"
#include "scene/scene.h"

G_BEGIN_DECLS

void quo_strategy_map_draw (QuoStrategy        *strategy,
                            const QuoDatabases *databases,
                            QuoScene           *scene);

G_END_DECLS
