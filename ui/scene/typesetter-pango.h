/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a painter keeps from frame to frame. */

#include "scene/metrics-private.h"
#include "scene/sprite-private.h"

#include <pango/pangocairo.h>

G_BEGIN_DECLS

/* The cache holds this many layouts, and drops the least recently used. */
#define QUO_LAYOUTS_MAX 4096

/* The result is valid until the next call. */
PangoLayout *
quo_typesetter_get_layout (QuoTypesetter *self, QuoFont font, double size, const char *text);
guint quo_typesetter_get_n_layouts (QuoTypesetter *self);
QuoSprites *quo_typesetter_get_sprites (QuoTypesetter *self);

/* A @size of 0 is the font's own. */
static inline PangoLayout *
quo_metrics_get_layout (QuoMetrics *metrics, QuoFont font, double size, const char *text)
{
  return quo_typesetter_get_layout (quo_metrics_get_typesetter (metrics), font,
                                    size > 0 ? size : quo_metrics_get_size (metrics, font), text);
}

G_END_DECLS
