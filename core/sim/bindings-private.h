/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An action with an "origin" is bound to one message, from the moment that this is sent. */

#include "sim/sim-private.h"

G_BEGIN_DECLS

typedef struct
{
  guint action;        /* index in the configuration */
  guint n_awaited;     /* matching messages up to and including its own */
  guint32 send;        /* QUO_NO_EVENT until then */
  QuoTime delay;       /* of a "delay": what it adds to the link's latency */
  gboolean is_done;    /* the action has been carried out */
  gboolean has_waited; /* of a "deliver": the message would have arrived before it */
} QuoMessageBinding;

static inline gboolean
quo_message_matches (const QuoMessageMatch *match, guint kind, guint from, guint to)
{
  return (match->kind < 0 || match->kind == (int) kind)
         && (match->from < 0 || match->from == (int) from)
         && (match->to < 0 || match->to == (int) to);
}

void quo_bindings_init (QuoSim *self);
QuoMessageBinding *quo_bindings_find (QuoSim *self, guint action);
gboolean quo_bindings_have (QuoSim *self, guint32 send);
QuoTime quo_bindings_offer (QuoSim *self, guint32 send, guint kind, guint to, QuoTime arrival);
gboolean quo_bindings_keep_waiting (QuoSim *self, guint32 send);

G_END_DECLS
