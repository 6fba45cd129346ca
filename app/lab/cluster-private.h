/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the runner, but no adapter, may do to a cluster. */

#include "cluster.h"
#include "relay.h"

G_BEGIN_DECLS

QuoLabCluster *quo_lab_cluster_new (const QuoLabPlan *plan, const char *parent, GError **error);
void quo_lab_cluster_kill (QuoLabCluster *self);
void quo_lab_cluster_free (QuoLabCluster *self);

const char *quo_lab_cluster_version (QuoLabCluster *self);
QuoLabRelay *quo_lab_cluster_network (QuoLabCluster *self);
guint quo_lab_cluster_n_crashes (QuoLabCluster *self, guint node);

void quo_lab_cluster_crash (QuoLabCluster *self, guint node);
gboolean quo_lab_cluster_restart (QuoLabCluster *self, guint node, GError **error);
void quo_lab_cluster_set_paused (QuoLabCluster *self, guint node, gboolean is_paused);

gboolean quo_lab_cluster_check (QuoLabCluster *self, GError **error);
char *quo_lab_cluster_redact (QuoLabCluster *self, const char *text);
GError *quo_lab_cluster_explain (QuoLabCluster *self, const GError *error);

G_END_DECLS
