/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The Sentinels of a Redis cluster. One runs beside each node and shares its faults. */

#include "cluster.h"

G_BEGIN_DECLS

char *quo_redis_sentinel_configuration (QuoExperimentCluster *cluster,
                                        guint16 front,
                                        guint16 primary_front);
gboolean quo_redis_sentinel_prepare (QuoExperimentCluster *cluster, guint node, GError **error);
gboolean quo_redis_sentinel_wait_for_peers (QuoExperimentCluster *cluster, GError **error);
gboolean quo_redis_sentinel_promote (QuoExperimentCluster *cluster,
                                     guint node,
                                     guint16 front,
                                     GError **error);

G_END_DECLS
