/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The built-in limits that a protocol reached, and the invariants that it could not check. */

#include "sim/results/results.h"

G_BEGIN_DECLS

gboolean quo_sim_is_exercised (QuoSim *self, guint invariant);
char *quo_sim_explain_undecided (QuoSim *self, guint invariant);
char *quo_sim_describe_undecided (QuoSim *self, guint64 invariants);
char *quo_sim_describe_caps (QuoSim *self);

/* For quo_sim_describe_undecided (). */
#define QUO_ALL_INVARIANTS G_MAXUINT64

G_END_DECLS
