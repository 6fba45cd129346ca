/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The compact card of one rule: the sentence of a decision, and the rule with its values. */

#include "run/algorithm/ruling.h"
#include "scene/scene.h"

G_BEGIN_DECLS

QuoScene *quo_rule_card_new (QuoRun *run,
                             const QuoRuling *ruling,
                             QuoMetrics *metrics,
                             double width,
                             double height);

G_END_DECLS
