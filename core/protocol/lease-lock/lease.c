/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The server and the holder each time the lease on their own clock. */

#include "protocol/lease-lock/lease-lock-private.h"

/* A late or repeated message never makes a lease shorter. */
void
quo_lease_extend (QuoNode *node,
                  Lease   *self,
                  QuoTime  until)
{
  QuoTime left;

  if (quo_node_get (node, FIELD_LEASE) != QUO_TIME_NEVER)
    until = MAX (until, self->expires_at);
  self->expires_at = until;
  left = until - quo_node_now (node);
  /* A drifting clock rounds, and the timer must not fire before the end. */
  quo_node_set_timer (node, TIMER_EXPIRY, MAX (left, QUO_MICROSECOND));
  quo_node_set (node, FIELD_LEASE, quo_node_deadline (node, left));
}

void
quo_lease_end (QuoNode *node)
{
  quo_node_cancel_timer (node, TIMER_EXPIRY);
  quo_node_set (node, FIELD_LEASE, QUO_TIME_NEVER);
}
