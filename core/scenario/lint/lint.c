/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/gettext.h"
#include "scenario/lint/lint-private.h"
#include "scenario/warnings.h"

/* The tree has the model's own name, so only the text shows that the user wrote "strong". */
static void
explain_strong (QuoReader *reader, const QuoSource *source, const QuoJson *value)
{
  static const char word[] = "\"strong\"";
  QuoJsonSpan span = quo_json_span (value);

  for (guint i = 0; i < quo_json_length (value); i++)
    explain_strong (reader, source, quo_json_nth (value, i));
  /* Warning "strong-model": The scenario names the model `strong`. The warning says which model
   * that stands for. */
  if (span.end <= source->length && span.end - span.start == sizeof word - 1
      && g_ascii_strncasecmp (source->text + span.start, word, sizeof word - 1) == 0
      && quo_model_find (quo_json_text (value)) >= 0)
    quo_reader_warn (reader, "strong-model", value, _ ("“strong” is taken to mean “%s”"),
                     quo_json_text (value));
}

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
  if (self->source != NULL)
    explain_strong (&reader, self->source, self->root);
  quo_sim_config_unref (reader.config);
  g_atomic_int_set (&self->has_no_warnings, reader.warnings->len == 0);

  return reader.warnings;
}
