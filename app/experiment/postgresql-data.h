/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The data directories of PostgreSQL servers. */

#include "cluster.h"

G_BEGIN_DECLS

gboolean
quo_postgresql_data_create (QuoExperimentCluster *cluster, const char *path, GError **error);
gboolean quo_postgresql_data_clone (QuoExperimentCluster *cluster,
                                    guint primary,
                                    const char *path,
                                    GError **error);

G_END_DECLS
