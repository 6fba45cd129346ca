/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Functions for the adapters of databases that elect their leader by a majority vote. */

#include "cluster.h"

G_BEGIN_DECLS

guint quo_election_round_trip_ms (const QuoExperimentPlan *plan);
gboolean quo_election_reaches_majority (QuoExperimentCluster *cluster, guint node);
gboolean quo_election_await_leader (QuoExperimentCluster *cluster,
                                    guint node,
                                    QuoExperimentCondition campaign,
                                    GError **error);

G_END_DECLS
