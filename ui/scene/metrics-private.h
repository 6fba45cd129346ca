/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/metrics.h"
#include "scene/typesetter.h"

G_BEGIN_DECLS

const char  *quo_metrics_get_family   (QuoMetrics *self);
QuoTypesetter *quo_metrics_get_typesetter (QuoMetrics *self);
char        *quo_metrics_dup_custom_family (QuoMetrics *self);

G_END_DECLS
