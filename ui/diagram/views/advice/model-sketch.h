/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a model promises, as a small picture: who sees what, in which order. */

#include "advise/guide.h"
#include "scene/scene.h"

G_BEGIN_DECLS

void quo_model_sketch_draw (QuoEnd    end,
                            QuoScene *scene);

G_END_DECLS
