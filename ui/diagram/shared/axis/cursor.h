/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Marks the time shown with a line, and veils what comes after it. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

gboolean quo_cursor_draw (QuoScene      *scene,
                          const QuoView *view,
                          QuoBox         area,
                          double         place,
                          gboolean       is_vertical);

G_END_DECLS
