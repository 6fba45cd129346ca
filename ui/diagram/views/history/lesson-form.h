/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/diagram.h"

G_BEGIN_DECLS

/* The magnification at which the smallest font has 14 px. */
#define QUO_LESSON_MAGNIFICATION 1.28

QuoView quo_history_lesson_view (const QuoView *view, double factor);
void quo_history_add_magnified (QuoScene *scene, QuoScene *part, double factor);

G_END_DECLS
