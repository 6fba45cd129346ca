/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A low strip of the whole run, to scale, which shows what an excerpt leaves out. */

#include "diagram/views/figure/layout.h"

G_BEGIN_DECLS

#define QUO_OVERVIEW_HEIGHT 50.0F

gboolean quo_figure_needs_overview (const QuoFigureContent *figure);
void quo_figure_draw_overview (const QuoFigureContent *figure, QuoScene *scene, QuoPoint above);

G_END_DECLS
