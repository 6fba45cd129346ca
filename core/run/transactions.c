/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/transactions.h"

#include "history/classroom/classroom.h"
#include "run/derived.h"

static gpointer
group_lines (QuoRun *self)
{
  g_autoptr (QuoHistory) grouped = quo_classroom_as_transactions (quo_run_history (self));
  QuoRun *run = quo_run_new_from_history (grouped, quo_run_title (self));

  quo_run_take_question (run, g_strdup (quo_run_question (self)));
  return run;
}

/**
 * quo_run_for_model:
 *
 * The lines of classroom notation are processes for a model of single operations, and transactions
 * for an isolation level.
 *
 * Returns: (transfer none): the run to check against @model; usually @self
 */
QuoRun *
quo_run_for_model (QuoRun *self, QuoModel model)
{
  static const QuoDerivedClass klass
    = { QUO_DERIVED_TRANSACTIONS, group_lines, NULL, (GDestroyNotify) quo_run_unref };

  if (quo_model_spec (model)->scope != QUO_SCOPE_TRANSACTIONS
      || !quo_history_is_classroom (quo_run_history (self)))
    return self;
  return quo_run_derive (self, &klass);
}
