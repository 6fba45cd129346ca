/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns a scene on screen into a picture. */

#include "scene/scene.h"

G_BEGIN_DECLS

void quo_scene_mark_controls (QuoScene *self, guint first);
QuoScene *quo_scene_capture (QuoScene *self);

G_END_DECLS
