/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/lint/lint-private.h"
#include "scenario/warnings.h"

/**
 * quo_scenario_warnings:
 * @self: a scenario
 *
 * Finds keys and actions that cannot take effect, without running the scenario. This reads
 * the scenario again, so that sweeps and searches do not pay for it on every edit.
 *
 * Returns: (transfer full) (element-type QuoWarning): the warnings, in the order of the file
 */
GPtrArray *
quo_scenario_warnings (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  if (g_atomic_int_get (&self->has_no_warnings))
    return quo_warnings_new ();

  g_autoptr (QuoScenario) copy = quo_scenario_alloc (self->name, self->root);
  QuoReader reader = { .scenario = copy, .has_valid_form = TRUE, .warnings = quo_warnings_new () };

  quo_reader_read_all (&reader);
  quo_lint_cluster (&reader);
  quo_lint_clients (&reader);
  quo_lint_faults (&reader);
  quo_lint_expectations (&reader);
  quo_lint_lesson (&reader);
  quo_sim_config_unref (reader.config);
  g_atomic_int_set (&self->has_no_warnings, reader.warnings->len == 0);

  return reader.warnings;
}
