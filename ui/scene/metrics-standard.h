/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/metrics.h"

G_BEGIN_DECLS

void quo_metrics_assume_standard_font (QuoMetrics *self);

G_END_DECLS
