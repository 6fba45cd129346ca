/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/metrics.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

double quo_text_scale (void);

QuoMetrics *quo_screen_metrics_new (void);

G_END_DECLS
