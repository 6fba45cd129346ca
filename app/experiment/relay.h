/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Carries the traffic between servers, and applies the cuts and the latency of each link. */

#include "sockets.h"

G_BEGIN_DECLS

/* The relay stops reading from a sender when one direction of a connection holds this much. */
#define QUO_EXPERIMENT_RELAY_QUEUE_BYTES_MAX (4u << 20)

typedef struct _QuoExperimentRelay QuoExperimentRelay;

/* The relay calls these from its own threads. */
typedef struct
{
  int (*identify) (gpointer data, QuoExperimentOwner owner); /* returns a node, or -1 */
  int (*dial) (gpointer data,
               guint node,
               QuoExperimentAddress target); /* returns a socket, or -1 */
} QuoExperimentRelayFuncs;

QuoExperimentRelay *quo_experiment_relay_new (const QuoExperimentRelayFuncs *funcs, gpointer data);
void quo_experiment_relay_free (QuoExperimentRelay *self);
gboolean quo_experiment_relay_listen (QuoExperimentRelay *self,
                                      QuoExperimentAddress front,
                                      int caller,
                                      guint node,
                                      QuoExperimentAddress target,
                                      GError **error);
guint32 quo_experiment_relay_cut (QuoExperimentRelay *self);
void quo_experiment_relay_set_cut (QuoExperimentRelay *self, guint32 cut);
void
quo_experiment_relay_set_latency (QuoExperimentRelay *self, guint from, guint to, QuoTime latency);

G_END_DECLS
