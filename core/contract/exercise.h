/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether a run gave an invariant anything to check. */

#include "contract/behaviour.h"

G_BEGIN_DECLS

void quo_cluster_exercise (QuoCluster *self, guint invariant);

G_END_DECLS
