/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks the parts of "experiment" that its form cannot express. */

#include "scenario/experiment.h"

#include "base/gettext.h"
#include "scenario/reader/reader-private.h"

#include <string.h>

static gboolean
implies (QuoModel model, QuoModel other)
{
  return model == other || quo_model_implies (model, other);
}

/* Returns whether a violation of @model can show @anomaly. */
static gboolean
detects (QuoModel model, const char *anomaly)
{
  if (g_str_equal (anomaly, "lost-write"))
    return model == QUO_MODEL_LINEARIZABLE;
  if (g_str_equal (anomaly, "stale-read"))
    return quo_model_spec (model)->scope == QUO_SCOPE_OPERATIONS;
  return implies (model, QUO_MODEL_REPEATABLE_READ)
         || (g_str_equal (anomaly, "lost-update") && implies (model, QUO_MODEL_SNAPSHOT_ISOLATION));
}

static gboolean
check_model (QuoReader *reader, const QuoJson *value, const char *anomaly)
{
  int model = quo_model_find (quo_json_text (value));

  if (model >= 0 && detects ((QuoModel) model, anomaly))
    return TRUE;

  g_autoptr (GPtrArray) known = g_ptr_array_new ();
  /* Translators: completes “… is not …”. The placeholder is an anomaly, such as stale-read. */
  g_autofree char *what = g_strdup_printf (_ ("a model that detects “%s”"), anomaly);

  for (QuoModel each = 0; each < QUO_N_MODELS; each++)
    if (detects (each, anomaly))
      g_ptr_array_add (known, (char *) quo_model_spec (each)->id);
  return quo_reader_fail_name (reader, value, quo_json_text (value), what, known);
}

/* A counterpart is looked up among the bundled files, so it must not be a path. */
static gboolean
check_counterpart (QuoReader *reader, const QuoJson *value)
{
  const char *name = value != NULL ? quo_json_text (value) : "";

  if (name[strspn (name, G_CSET_a_2_z G_CSET_DIGITS "-")] == '\0')
    return TRUE;

  g_autofree char *found = quo_json_found (value);

  return quo_reader_fail (reader, QUO_SCENARIO_ERROR_TYPE, value, _ ("expected %s, found %s"),
                          _ ("a name of lowercase letters, digits and hyphens"), found);
}

gboolean
quo_reader_experiment (QuoReader *reader)
{
  const QuoJson *experiment = quo_json_get (reader->scenario->root, "experiment");

  return experiment == NULL
         || (check_model (reader, quo_json_get (experiment, "model"),
                          quo_json_get_text (experiment, "anomaly"))
             && check_counterpart (reader, quo_json_get (experiment, "counterpart")));
}

/**
 * quo_experiment_refuse:
 * @value: the part of @scenario that cannot run on real servers
 * @reason: the message without a location
 *
 * Sets a %QUO_SCENARIO_ERROR that has the location of @value.
 *
 * Returns: FALSE
 */
gboolean
quo_experiment_refuse (QuoScenario *scenario,
                       const QuoJson *value,
                       const char *reason,
                       GError **error)
{
  QuoReader reader = { .scenario = scenario, .error = error };

  return quo_reader_fail (&reader, QUO_SCENARIO_ERROR_RANGE, value, "%s", reason);
}
