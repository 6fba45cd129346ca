/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The monitor's alerts on the violations of invariants and of the scenario's expected models. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  gboolean is_model;
  const char *id; /* of the invariant or model */
  QuoTime time;
  gboolean is_exact; /* otherwise the first violation may be earlier than @time */
  char *text;        /* translated: "linearizable is violated at 5 s: Stale read: …" */
  gboolean is_expected;
} QuoViolationAlert;

GArray *quo_run_violation_alerts (QuoRun *self, guint32 models, guint32 *ret_undecided);
void quo_run_add_answer_alerts (QuoRun *self, GArray *alerts);

G_END_DECLS
