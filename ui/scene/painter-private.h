/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/painter.h"

G_BEGIN_DECLS

void quo_painter_paint_with (QuoScene *scene,
                             cairo_t *cr,
                             cairo_t *text_cr,
                             const QuoTheme *theme,
                             QuoLayers layers,
                             const QuoBox *visible);

G_END_DECLS
