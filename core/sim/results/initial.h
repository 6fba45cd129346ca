/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The scenario's initial state as clients can observe it. */

#include "sim/results/results.h"

G_BEGIN_DECLS

/* Either the initial value of a key, in the syntax of contract/result.h, or a pending update:
 * one that is uncommitted or missing at some replica. A pending update is an operation
 * with an unknown outcome that was invoked before the run, and @value is its argument. */
typedef struct
{
  char *key;
  char *value;
  QuoOpKind op; /* WRITE, APPEND, ADD or REMOVE */
  gboolean is_pending;
  gboolean is_command; /* instead, a command makes the pending update during the run, at @time */
  QuoTime time;
} QuoInitialValue;

GArray *quo_sim_initial_values (QuoSim *self);

G_END_DECLS
