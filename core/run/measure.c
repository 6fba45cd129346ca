/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A run's figures by their ids: the protocol's own, then those every run has. */

#include "run/run-private.h"

#include "base/gettext.h"
#include "check/search/stale-reads.h"
#include "json/members.h"
#include "json/print.h"
#include "run/traits.h"

#include <math.h>
#include <string.h>

enum
{
  READ_LATENCY = QUO_N_FIGURES,
  WRITE_LATENCY,
  REPLICA_LAG,
  DIVERGENCE,
  READ_STALENESS,
  RESPONSE_TIME
};

static void
sample_reads (QuoHistory *history,
              QuoSamples *samples)
{
  g_autofree QuoTime *ages = quo_read_ages (history);

  for (guint32 i = 0; i < quo_history_operations (history)->n; i++)
    if (ages[i] != QUO_AGE_NONE)
      quo_samples_add (samples, (double) ages[i]);
}

static void
measure (QuoRun     *self,
         guint       which,
         QuoSamples *samples)
{
  QuoMonitor *monitor = which == REPLICA_LAG || which == DIVERGENCE
                          ? quo_run_monitor (self) : NULL;

  if (which < QUO_N_FIGURES)
    quo_samples_add (samples, (double) quo_sim_figure (self->sim, (QuoFigure) which));
  else if (which == READ_STALENESS)
    sample_reads (quo_run_history (self), samples);
  else if (monitor != NULL && which == REPLICA_LAG)
    quo_monitor_sample_lags (monitor, samples);
  else if (monitor != NULL)
    quo_monitor_sample_divergences (monitor, samples);
}

static QuoSamples *
figure (QuoRun *self,
        guint   which)
{
  if (which == READ_LATENCY || which == WRITE_LATENCY)
    return quo_sim_latency (self->sim,
                            which == READ_LATENCY ? QUO_OP_READ : QUO_OP_WRITE);
  if (which == RESPONSE_TIME)
    return quo_sim_response_times (self->sim);
  if (quo_once_enter (&self->figures[which]))
    {
      QuoSamples *samples = quo_samples_new ();

      measure (self, which, samples);
      quo_once_leave (&self->figures[which], samples);
    }

  return quo_once_get (&self->figures[which]);
}

/**
 * quo_run_general_measures:
 *
 * Returns: (transfer none): the figures that every run has; the last has no id
 */
const QuoMeasureSpec *
quo_run_general_measures (void)
{
  return quo_general_measures;
}

/**
 * quo_amount_text:
 * @value: a figure; NAN where nothing was measured
 * @unit: its unit: "ns", "1", or a word
 *
 * Returns: (transfer full): the figure as people read it
 */
char *
quo_amount_text (double      value,
                 const char *unit)
{
  if (isnan (value))
    return g_strdup ("–");
  if (g_strcmp0 (unit, "ns") == 0)
    return quo_time_format_short ((QuoTime) value, 4);
  if (value == floor (value) && fabs (value) < 1e15)
    return g_strdup_printf ("%.0f", value);

  return g_strdup_printf ("%.4g", value);
}

/**
 * quo_run_monitor:
 * @self: a run
 *
 * Returns: (transfer none) (nullable): how far its replicas are behind, as far as the run
 *   goes; %NULL when the protocol keeps no replicas
 */
QuoMonitor *
quo_run_monitor (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  if (self->sim != NULL && quo_once_enter (&self->monitor))
    {
      QUO_IN_RUN_LANGUAGE (self);

      quo_once_leave (&self->monitor, quo_monitor_new (self->sim));
    }
  return quo_once_get (&self->monitor);
}

/**
 * quo_run_lag_threshold:
 * @self: a run
 *
 * Returns: the monitor's threshold in the scenario that was simulated or recorded, or its default
 */
QuoTime
quo_run_lag_threshold (QuoRun *self)
{
  const char *text = quo_run_recorded_scenario (self);
  g_autoptr (QuoJson) recorded = text != NULL ? quo_json_from_line (text) : NULL;

  if (self->scenario != NULL)
    return quo_scenario_lag_threshold (self->scenario);

  return CLAMP (quo_json_get_time (quo_json_get (recorded, "monitor"), "threshold",
                                   QUO_MONITOR_THRESHOLD), 0, QUO_TIME_MAX);
}

/**
 * quo_run_measure:
 * @self: a run
 * @id: a figure's name, declared by the protocol or general ("sent",
 *   "read-latency"); where both have one, the protocol's
 * @ret_samples: (out) (transfer none): what was measured, perhaps nothing; good
 *   until the run is extended
 * @ret_unit: (out) (transfer none): "ns", "1", "messages"
 *
 * Returns: whether there is such a figure
 */
gboolean
quo_run_measure (QuoRun      *self,
                 const char  *id,
                 QuoSamples **ret_samples,
                 const char **ret_unit)
{
  const QuoDeclaration *declaration;
  int declared;

  g_return_val_if_fail (self != NULL && id != NULL, FALSE);
  g_return_val_if_fail (ret_samples != NULL && ret_unit != NULL, FALSE);

  if (self->sim == NULL)
    return FALSE;

  declaration = quo_trace_declaration (quo_run_trace (self));
  declared = quo_declaration_find_measure (declaration, id);
  if (declared >= 0)
    {
      *ret_samples = quo_sim_measure (self->sim, (guint) declared);
      *ret_unit = declaration->measures[declared].unit;
      return TRUE;
    }

  for (guint i = 0; quo_general_measures[i].id != NULL; i++)
    if (strcmp (quo_general_measures[i].id, id) == 0)
      {
        *ret_samples = figure (self, i);
        *ret_unit = quo_general_measures[i].unit;
        return TRUE;
      }

  return FALSE;
}

/**
 * quo_run_measure_ids:
 * @self: a run
 *
 * Returns: (transfer full) (array zero-terminated=1): the names of all figures,
 *   the protocol's own first
 */
char **
quo_run_measure_ids (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  if (self->sim == NULL)
    return g_new0 (char *, 1);

  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (self));
  const QuoMeasureSpec *measures = declaration->measures;
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; measures != NULL && measures[i].id != NULL; i++)
    g_ptr_array_add (ids, g_strdup (measures[i].id));
  for (guint i = 0; quo_general_measures[i].id != NULL; i++)
    if (quo_declaration_find_measure (declaration, quo_general_measures[i].id) < 0)
      g_ptr_array_add (ids, g_strdup (quo_general_measures[i].id));
  g_ptr_array_add (ids, NULL);

  return (char **) g_ptr_array_free (ids, FALSE);
}
