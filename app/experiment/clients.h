/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The clients of a run. Each has a thread, and makes one attempt at each of its operations. */

#include "poller.h"

G_BEGIN_DECLS

typedef struct _QuoClients QuoClients;

/* The states of an operation, in order. */
typedef enum
{
  QUO_OPERATION_PENDING,
  QUO_OPERATION_INVOKED,
  QUO_OPERATION_HAS_READ, /* a transaction has reached its first write or its commit */
  QUO_OPERATION_COMPLETED
} QuoOperationState;

QuoClients *quo_clients_new (const QuoExperimentAdapter *adapter,
                             QuoExperimentCluster *cluster,
                             QuoPoller *poller);
void quo_clients_free (QuoClients *self);
void quo_clients_submit (QuoClients *self, guint step);
gboolean quo_clients_wait (QuoClients *self, guint step, QuoOperationState state, gint64 deadline);
gboolean quo_clients_is_stalled (QuoClients *self, guint step, guint32 paused);

G_END_DECLS
