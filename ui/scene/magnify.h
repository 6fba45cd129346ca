/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/scene.h"

G_BEGIN_DECLS

void quo_scene_magnify (QuoScene *self, double factor);
void quo_scene_mirror (QuoScene *self);
void quo_scene_flatten (QuoScene *self);

G_END_DECLS
