/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "protocol/program/program-private.h"

G_BEGIN_DECLS

/* Timers may send this many messages per second and link indefinitely. */
#define QUO_STORM_TIMER_RATE 500

gboolean quo_storm_count (Storm *self,
                          QuoNode *node,
                          const Symptoms *symptoms,
                          guint to,
                          const QuoJson *body);
void quo_storm_clear (Storm *self);

G_END_DECLS
