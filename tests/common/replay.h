/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"

/* Returns a replay of @run that keeps its position until one of another run is asked for. */
static inline QuoReplay *
replay_of (QuoRun *run)
{
  static QuoReplay *replay;

  if (replay == NULL || quo_replay_trace (replay) != quo_run_trace (run))
    {
      quo_replay_free (replay);
      replay = quo_run_new_replay (run);
    }
  return replay;
}
