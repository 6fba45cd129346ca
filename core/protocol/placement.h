/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which nodes are meant to store a key. */

#include "contract/config.h"

G_BEGIN_DECLS

gboolean quo_placement_excludes (const QuoSimConfig *config, guint node);
gboolean
quo_placement_includes (const QuoSimConfig *config, const char *key, guint node, gint64 role);

G_END_DECLS
