/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The Sentinels of a Redis cluster. One runs beside each node and shares its faults. */

#include "cluster.h"

G_BEGIN_DECLS

char *
quo_redis_sentinel_configuration (QuoLabCluster *cluster, guint16 front, guint16 primary_front);
gboolean quo_redis_sentinel_prepare (QuoLabCluster *cluster, guint node, GError **error);
gboolean quo_redis_sentinel_wait_for_peers (QuoLabCluster *cluster, GError **error);
gboolean
quo_redis_sentinel_promote (QuoLabCluster *cluster, guint node, guint16 front, GError **error);

G_END_DECLS
