/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scenario/captions.h"

/* The keys of a scenario that only say how its run is drawn and narrated, as items of an array. */
#define QUO_PRESENTATION_KEYS                                                      \
  "lifelines", "touch-ups", "figures", "story", "conclusion", QUO_GENERATED_STEPS, \
    QUO_HIDDEN_STEPS, QUO_WRITTEN_FOR
