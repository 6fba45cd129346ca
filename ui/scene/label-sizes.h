/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The words of a scene with their font sizes, for comparing two layouts of one picture. */

#include "scene/scene.h"

G_BEGIN_DECLS

typedef gboolean QuoLabelFilter (guint64 id);

GHashTable *quo_label_sizes_new (QuoScene *scene, double scale, QuoLabelFilter *is_wanted);
gboolean quo_label_sizes_cover (GHashTable *self, GHashTable *other);

G_END_DECLS
