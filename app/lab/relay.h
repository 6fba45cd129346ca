/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Carries the traffic between servers, and applies the cuts and the latency of each link. */

#include "sockets.h"

G_BEGIN_DECLS

/* The relay stops reading from a sender when one direction of a connection holds this much. */
#define QUO_LAB_RELAY_QUEUE_BYTES_MAX (4u << 20)

typedef struct _QuoLabRelay QuoLabRelay;

/* The relay calls these from its own threads. */
typedef struct
{
  int (*identify) (gpointer data, QuoLabOwner owner);            /* returns a node, or -1 */
  int (*dial) (gpointer data, guint node, QuoLabAddress target); /* returns a socket, or -1 */
} QuoLabRelayFuncs;

QuoLabRelay *quo_lab_relay_new (const QuoLabRelayFuncs *funcs, gpointer data);
void quo_lab_relay_free (QuoLabRelay *self);
gboolean quo_lab_relay_listen (QuoLabRelay *self,
                               QuoLabAddress front,
                               int caller,
                               guint node,
                               QuoLabAddress target,
                               GError **error);
guint32 quo_lab_relay_cut (QuoLabRelay *self);
void quo_lab_relay_set_cut (QuoLabRelay *self, guint32 cut);
void quo_lab_relay_set_latency (QuoLabRelay *self, guint from, guint to, QuoTime latency);

G_END_DECLS
