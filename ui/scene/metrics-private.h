/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <pango/pangocairo.h>

#include "scene/metrics.h"

G_BEGIN_DECLS

/* Tried in this order, on screen and in an exported SVG alike. */
#define QUO_FONT_FAMILY "DejaVu Sans, Verdana, Cantarell, Noto Sans, sans-serif"
#define QUO_FONT_FAMILY_MONO "DejaVu Sans Mono, Menlo, Noto Sans Mono, monospace"

/* The cache holds this many layouts, and drops the least recently used. */
#define QUO_LAYOUTS_MAX 4096

const char  *quo_metrics_get_family   (QuoMetrics *self);
PangoLayout *quo_metrics_get_layout   (QuoMetrics *self,
                                       QuoFont     font,
                                       double      size,
                                       const char *text);
guint        quo_metrics_get_n_layouts (QuoMetrics *self);
char        *quo_metrics_dup_custom_family (QuoMetrics *self);
gboolean     quo_font_is_bold         (QuoFont     font);

G_END_DECLS
