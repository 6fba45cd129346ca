/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The compact card of one rule: who applied it, its line, and the values. */

#include "run/algorithm/ruling.h"
#include "scene/scene.h"

G_BEGIN_DECLS

QuoScene *
quo_rule_card_new (QuoRun *run, const QuoRuling *ruling, QuoMetrics *metrics, double width);

G_END_DECLS
