/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/scene-private.h"
#include "scene/theme.h"

G_BEGIN_DECLS

/* How much of what lies behind a text's plate is hidden. */
#define QUO_PLATE_ALPHA 0.86f

QuoBox quo_scene_plate_box (QuoScene *self, const QuoItem *text);
QuoColor quo_scene_get_wash (QuoScene *self, const QuoTheme *theme, QuoStyle style);

G_END_DECLS
