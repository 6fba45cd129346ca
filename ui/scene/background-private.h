/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/scene.h"
#include "scene/theme.h"

G_BEGIN_DECLS

QuoColor quo_scene_get_wash (QuoScene *self, const QuoTheme *theme, QuoStyle style);

G_END_DECLS
