/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

GPtrArray *quo_figure_draw_pages (QuoDiagram *diagram,
                                  const QuoPicture *picture,
                                  gboolean is_paged,
                                  guint *ret_n_pages);

G_END_DECLS
