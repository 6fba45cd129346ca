/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps a job waiting for as long as a test needs. */

#include "sim/budget.h"

#include "journey.h"

/* While the test holds this lock, no job can begin a simulation. */
static GRecMutex simulation_gate;

static inline void
wait_at_gate (guint64 max_bytes, gboolean is_starting)
{
  g_rec_mutex_lock (&simulation_gate);
  g_rec_mutex_unlock (&simulation_gate);
}

static inline void
close_gate (void)
{
  quo_budget_set_observer (wait_at_gate);
  g_rec_mutex_lock (&simulation_gate);
  idle_set_skips_jobs (TRUE);
}

static inline void
open_gate (Fixture *fixture)
{
  g_rec_mutex_unlock (&simulation_gate);
  idle_set_skips_jobs (FALSE);
  wait_until_idle (fixture->window);
}

/* Clicks Cancel when it appears in @root. The gate must be closed. */
static inline void
cancel_wait (Fixture *fixture, gpointer root)
{
  wait_until (hands_find (root, "Cancel") != NULL);
  wait_for_layout (fixture->window);
  hands_click (hands_find (root, "Cancel"));
  open_gate (fixture);
  wait_until (hands_find (root, "Cancel") == NULL);
}
