/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Samples the role, position and values of every node, and records their changes. */

#include "adapter.h"

G_BEGIN_DECLS

typedef struct _QuoPoller QuoPoller;

QuoPoller *quo_poller_new (const QuoExperimentAdapter *adapter, QuoExperimentCluster *cluster);
void quo_poller_free (QuoPoller *self);
void quo_poller_set_recording (QuoPoller *self, gboolean is_recording);

gboolean quo_poller_has_sample (QuoPoller *self, guint node, gint64 since);
int quo_poller_find (QuoPoller *self, QuoExperimentRole role);
guint quo_poller_guess (QuoPoller *self, QuoExperimentRole role);
gboolean quo_poller_has_converged (QuoPoller *self, gint64 since);

G_END_DECLS
