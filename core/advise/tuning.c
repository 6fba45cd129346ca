/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "advise/tuning.h"

#include "advise/databases.h"
#include "advise/spectrum-private.h"
#include "base/gettext.h"
#include "json/members.h"
#include "explore/estimate.h"

#include <json-glib/json-glib.h>
#include <math.h>

enum
{
  FRESH,
  READ,
  WRITE,
  N_MEASURES
};

typedef struct
{
  QuoEstimate *(*estimates)[N_MEASURES]; /* by scenario */
  QuoExploreProgressFunc progress;
} Listener;

static void
take_trial (const QuoTrial *trial,
            gpointer        user_data)
{
  Listener *listener = user_data;

  for (guint m = 0; m < N_MEASURES; m++)
    quo_estimate_add_run (listener->estimates[trial->scenario][m], trial->samples[m]);
}

static void
tell_progress (guint    n_done,
               guint    n_total,
               gpointer user_data)
{
  Listener *listener = user_data;

  if (listener->progress != NULL)
    listener->progress (n_done, n_total, NULL);
}

/* The pattern with its three numbers; the file says what the protocol calls them. */
static QuoScenario *
make_scenario (const QuoJson  *base,
               const QuoJson  *tuning,
               guint           n_replicas,
               guint           reads,
               guint           writes,
               GError        **error)
{
  g_autoptr (QuoJson) pattern = quo_json_new_object ();
  QuoJson *options = quo_json_new_object ();
  const struct { const char *role; guint value; } numbers[] = {
    { "replicas", n_replicas }, { "reads", reads }, { "writes", writes }
  };

  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    quo_json_add (options, quo_json_get_text (tuning, numbers[i].role),
                  quo_json_new_int (numbers[i].value));
  quo_json_add_text (pattern, "protocol", quo_json_get_text (tuning, "protocol"));
  quo_json_add (pattern, "options", options);
  quo_json_add (pattern, "timeouts", quo_json_ref (quo_json_get (tuning, "timeouts")));

  return quo_spectrum_apply (base, pattern, "S1", error);
}

static GArray *
collect (const Listener *listener,
         guint           n_replicas)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (QuoTuned));

  for (guint i = 0; i < n_replicas * n_replicas; i++)
    {
      QuoEstimate **estimates = listener->estimates[i];
      QuoTuned tuned = {
        .reads = i / n_replicas + 1,
        .writes = i % n_replicas + 1,
        .old = 1 - quo_samples_get_mean (quo_estimate_get_samples (estimates[FRESH])),
        .old_margin = quo_estimate_get_margin (estimates[FRESH]),
        .read_latency = quo_samples_get_median (quo_estimate_get_samples (estimates[READ])),
        .write_latency = quo_samples_get_median (
          quo_estimate_get_samples (estimates[WRITE]))
      };

      g_array_append_val (all, tuned);
    }

  return all;
}

/**
 * quo_tuning_measure:
 * @patterns_path: the file with the protocols
 * @load: whose network and clients are used; there are no faults
 * @n_replicas: N, from 1 to the number of nodes
 * @n_seeds: how many runs of each choice
 * @is_cancelled: (nullable): ends the work soon when it is not zero
 * @progress: (nullable): called many times a second
 * @error: return location
 *
 * Returns: (transfer full) (nullable) (element-type QuoTuned): a result for each R and
 *   W, sorted by R and then by W; %NULL without an error if it was cancelled
 */
GArray *
quo_tuning_measure (const char             *patterns_path,
                    const QuoSpectrumLoad  *load,
                    guint                   n_replicas,
                    guint                   n_seeds,
                    const volatile gint    *is_cancelled,
                    QuoExploreProgressFunc  progress,
                    GError                **error)
{
  g_autoptr (GPtrArray) scenarios = g_ptr_array_new_with_free_func (
    (GDestroyNotify) quo_scenario_unref);
  QuoSpectrumLoad calm = *load;
  g_autoptr (QuoJson) base = NULL;
  g_autoptr (QuoJson) tuning = NULL;
  const char *measures[N_MEASURES + 1] = { NULL, "read-latency", "write-latency", NULL };
  Listener listener = { .progress = progress };
  GArray *result = NULL;

  g_return_val_if_fail (n_replicas >= 1 && n_replicas <= QUO_TUNING_REPLICAS_MAX, NULL);
  g_return_val_if_fail (n_replicas <= load->n_nodes, NULL);

  tuning = quo_patterns_read (patterns_path, "tuning", error);
  if (tuning == NULL)
    return NULL;
  measures[FRESH] = quo_json_get_text (tuning, "fresh");
  calm.cut = 0;
  base = quo_spectrum_load_to_json (&calm);
  for (guint i = 0; i < n_replicas * n_replicas; i++)
    {
      QuoScenario *scenario = make_scenario (base, tuning, n_replicas, i / n_replicas + 1,
                                             i % n_replicas + 1, error);

      if (scenario == NULL)
        return NULL;
      g_ptr_array_add (scenarios, scenario);
    }

  listener.estimates = g_malloc0_n (scenarios->len, sizeof *listener.estimates);
  for (guint i = 0; i < scenarios->len; i++)
    for (guint m = 0; m < N_MEASURES; m++)
      listener.estimates[i][m] = quo_estimate_new ();

  QuoExplorePlan plan = {
    .scenarios = (QuoScenario **) scenarios->pdata, .n_scenarios = scenarios->len,
    .measures = measures, .first_seed = 1, .n_seeds = n_seeds
  };

  if (quo_explore (&plan, is_cancelled, take_trial, tell_progress, &listener))
    result = collect (&listener, n_replicas);
  for (guint i = 0; i < scenarios->len; i++)
    for (guint m = 0; m < N_MEASURES; m++)
      quo_estimate_free (listener.estimates[i][m]);
  g_free (listener.estimates);

  return result;
}

/**
 * quo_tuned_stale_text:
 * @self: a result
 * @n_replicas: N
 *
 * Returns: (transfer full): the percentage of stale reads; if there were none, whether the quorums
 *   rule them out
 */
char *
quo_tuned_stale_text (const QuoTuned *self,
                      guint           n_replicas)
{
  if (isnan (self->old))
    return g_strdup ("–");
  if (self->old > 0)
    return g_strdup_printf (self->old < 0.1 ? "%.2g %%" : "%.0f %%", 100 * self->old);

  return g_strdup (self->reads + self->writes > n_replicas ? _("never stale") : _("not observed"));
}

/**
 * quo_tuned_latency_text:
 * @latency: a latency of a #QuoTuned
 *
 * Returns: (transfer full): the latency, or a dash if no operation completed
 */
char *
quo_tuned_latency_text (double latency)
{
  return isnan (latency) ? g_strdup ("–") : quo_time_format_short ((QuoTime) latency, 3);
}

static char *
percent (double share)
{
  return g_strdup_printf (share > 0 && share < 0.1 ? "%.1f %%" : "%.0f %%", 100 * share);
}

/* Returns the share of stale reads with its confidence interval, which is written as a range if
 * it is cut off at 0 or 100 %. */
char *
quo_tuned_interval_text (const QuoTuned *self)
{
  if (isnan (self->old))
    return g_strdup ("–");

  double margin = isnan (self->old_margin) ? 0 : self->old_margin;
  g_autofree char *mean = percent (self->old);
  g_autofree char *half = percent (margin);
  g_autofree char *low = percent (MAX (self->old - margin, 0));
  g_autofree char *high = percent (MIN (self->old + margin, 1));

  if (margin > self->old || self->old + margin > 1)
    return g_strdup_printf (_("%s (%s–%s)"), mean, low, high);

  return g_strdup_printf ("%s ± %s", mean, half);
}
