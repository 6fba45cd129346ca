/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "history/classroom/classroom.h"
#include "run/run.h"

G_BEGIN_DECLS

/* The strongest consistency model that applies to the run's history. */
static inline QuoModel
quo_run_strongest_model (QuoRun *run)
{
  return quo_history_has_writing_transactions (quo_run_history (run))
           ? QUO_MODEL_STRICT_SERIALIZABLE
           : QUO_MODEL_LINEARIZABLE;
}

/* The model that decides an imported run unless the user names another. */
static inline QuoModel
quo_run_default_model (QuoRun *run)
{
  QuoHistory *history = quo_run_history (run);

  return quo_history_is_classroom (history) && quo_history_is_untimed (history)
           ? QUO_MODEL_SEQUENTIAL
           : quo_run_strongest_model (run);
}

G_END_DECLS
