/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

const char *quo_exercise_object_to_slides (QuoRun *run, const QuoPicture *picture);
GPtrArray *quo_exercise_draw_slides (QuoRun *run, const QuoPicture *picture, QuoMetrics *metrics);
char *quo_exercise_describe_shrinkage (QuoScene *slide, const QuoPicture *picture);

G_END_DECLS
