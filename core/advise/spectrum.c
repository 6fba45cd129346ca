/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "advise/spectrum-private.h"

#include "advise/databases.h"
#include "base/gettext.h"
#include "explore/estimate.h"
#include "json/members.h"

#include <json-glib/json-glib.h>
#include <math.h>
#include <string.h>

/* A figure is sure when its margin is at most 5 % of it, or 2 points for a share. */
#define MARGIN_RELATIVE 0.05
#define MARGIN_SHARE    0.02
#define SEEDS_MIN       3

struct _QuoSpectrum
{
  QuoScenario *scenarios[QUO_N_PATTERNS]; /* NULL where there is a problem */
  char        *problems[QUO_N_PATTERNS];
  guint64      first_seed;
  guint        n_seeds;
  QuoEstimate *estimates[QUO_N_PATTERNS][QUO_N_COSTS];
  guint        n_violated[QUO_N_PATTERNS][QUO_SPECTRUM_N_MODELS];
  guint        n_undecided[QUO_N_PATTERNS][QUO_SPECTRUM_N_MODELS];
  guint        damage[QUO_N_PATTERNS]; /* QuoDamage, of any run */
  gboolean     needs_leader_crash;     /* other crashes do not count towards availability */
  char        *workload;
  char        *outline;          /* the part of it that concerns the short report */
  char        *damaged_workload; /* the same with a footnote, or NULL */
  GArray      *marks[QUO_N_PATTERNS]; /* of the first seed, or NULL */
  QuoTime      cuts[QUO_N_PATTERNS][2];
};

static const QuoCostSpec costs[] = {
  [QUO_COST_READ] = { "read", N_("Read latency, median"), "ns" },
  [QUO_COST_READ_99] = { "read-99", N_("Read latency, p99"), "ns" },
  [QUO_COST_WRITE] = { "write", N_("Write latency, median"), "ns" },
  [QUO_COST_WRITE_99] = { "write-99", N_("Write latency, p99"), "ns" },
  [QUO_COST_NODE_DOWN] = { "node-down", N_("Availability, node down"), "share" },
  [QUO_COST_CUT] = { "cut", N_("Availability, partition"), "share" },
  [QUO_COST_SMALL_READS] = { "small-reads", N_("Minority side: reads"), "share" },
  [QUO_COST_SMALL_WRITES] = { "small-writes", N_("Minority side: writes"), "share" },
  [QUO_COST_OLD] = { "old", N_("Stale reads"), "share" },
  [QUO_COST_AGE] = { "age", N_("Maximum staleness"), "ns" },
  [QUO_COST_VERSIONS] = { "versions", N_("Maximum missed writes"), "1" },
  [QUO_COST_MESSAGES] = { "messages", N_("Messages per operation"), "1" },
  [QUO_COST_BYTES] = { "bytes", N_("Bytes per operation"), "1" },
};

G_STATIC_ASSERT (G_N_ELEMENTS (costs) == QUO_N_COSTS);

/**
 * quo_cost_spec:
 * @cost: a figure
 *
 * Returns: (transfer none): its name and unit
 */
const QuoCostSpec *
quo_cost_spec (QuoCost cost)
{
  g_return_val_if_fail ((guint) cost < QUO_N_COSTS, NULL);

  return &costs[cost];
}

static QuoSpectrum *
spectrum_new (const char     *path,
              const QuoJson  *base,
              const char     *first,
              GError        **error)
{
  g_autoptr (QuoSpectrum) self = NULL;
  g_autoptr (QuoJson) patterns = NULL;

  patterns = quo_patterns_read (path, "patterns", error);
  if (patterns == NULL)
    return NULL;

  self = g_new0 (QuoSpectrum, 1);
  self->first_seed = 1;
  for (guint i = 0; i < QUO_N_PATTERNS; i++)
    {
      g_autoptr (GError) problem = NULL;
      const QuoJson *pattern = quo_json_get (
        patterns, quo_pattern_spec ((QuoPattern) i)->id);

      for (guint c = 0; c < QUO_N_COSTS; c++)
        self->estimates[i][c] = quo_estimate_new ();
      if (pattern != NULL)
        self->scenarios[i] = quo_spectrum_apply (base, pattern, first, &problem);
      if (self->scenarios[i] == NULL)
        self->problems[i] = g_strdup (problem != NULL ? problem->message
                                                      : _("unknown consistency pattern"));
    }

  return g_steal_pointer (&self);
}

static const char *
region_of (const QuoJson *nodes,
           guint          nth)
{
  return quo_json_get_text (quo_json_nth (nodes, nth), "region");
}

/* The causal store shards its keys if there are several regions and one has several nodes. */
static void
explain_shards (QuoSpectrum   *self,
                const QuoJson *scenario)
{
  const QuoJson *nodes = quo_json_get (scenario, "nodes");
  g_autofree char *start = NULL;
  gboolean is_shared = FALSE, is_mixed = FALSE;

  for (guint i = 0; i < quo_json_length (nodes); i++)
    for (guint j = 0; j < i; j++)
      if (g_strcmp0 (region_of (nodes, i), region_of (nodes, j)) == 0)
        is_shared = TRUE;
      else
        is_mixed = TRUE;
  if (!is_shared || !is_mixed)
    return;

  start = g_steal_pointer (&self->workload);
  self->workload = g_strconcat (
    start, " ",
    _("In the Causal pattern, each region stores one copy of each key, sharded across the "
      "region's nodes. While a node is down, clients in its region cannot access its keys. The "
      "resulting loss of availability is caused by sharding, not by causal consistency."), NULL);
}

/**
 * quo_spectrum_new:
 * @patterns_path: the file with the protocol of each pattern
 * @workload: what a person has moved; see quo_spectrum_load_init()
 * @error: return location
 *
 * Returns: (transfer full) (nullable): a spectrum without figures yet
 */
QuoSpectrum *
quo_spectrum_new (const char         *patterns_path,
                  const QuoSpectrumLoad  *workload,
                  GError            **error)
{
  g_autoptr (QuoJson) base = quo_spectrum_load_to_json (workload);
  QuoSpectrum *self;

  quo_spectrum_add_roamer (&base, workload);
  quo_spectrum_add_failback (&base, workload);
  /* No client sits beside the second node. */
  self = spectrum_new (patterns_path, base, "S2", error);
  if (self == NULL)
    return NULL;
  self->workload = quo_spectrum_load_describe (workload, FALSE);
  self->outline = quo_spectrum_load_describe (workload, TRUE);
  explain_shards (self, base);
  self->needs_leader_crash = TRUE;

  return self;
}

/* The final readers are not part of the scenario's workload. */
static guint
count_clients (const QuoJson *scenario)
{
  const QuoJson *clients = quo_json_get (scenario, "clients");
  guint n = 0;

  for (guint i = 0; i < quo_json_length (clients); i++)
    {
      const char *id = quo_json_text (quo_json_get (quo_json_nth (clients, i), "id"));

      n += id == NULL || !g_str_has_prefix (id, QUO_SPECTRUM_FINAL_READER);
    }

  return n;
}

/**
 * quo_spectrum_new_for:
 * @patterns_path: the file with the protocol of each pattern
 * @scenario: whose nodes, network, clients and script are used; it gets two clients
 *   if nobody reads and writes in it
 * @settings: (nullable): what is changed in it, as quo_spectrum_load_set() takes it
 * @error: return location
 *
 * Returns: (transfer full) (nullable): a spectrum without figures yet. A pattern that
 *   cannot run the scenario has a problem, and the others go on.
 */
QuoSpectrum *
quo_spectrum_new_for (const char         *patterns_path,
                      QuoScenario        *scenario,
                      const char * const *settings,
                      GError            **error)
{
  g_autoptr (QuoJson) base = quo_spectrum_adapt (scenario, settings, error);
  g_autofree char *first = quo_scenario_participant (scenario, 0);
  g_autofree char *changes = settings != NULL ? g_strjoinv (", ", (char **) settings) : NULL;
  QuoSpectrum *self = base != NULL ? spectrum_new (patterns_path, base, first, error) : NULL;

  if (self == NULL)
    return NULL;

  self->workload = g_strdup_printf (
    _("The workload comes from the scenario (replicas: %u; clients: %u; changes: %s). Fallbacks, "
      "consistency levels and routing by role are ignored. A fault that selects a node by role "
      "applies to the first node. The Sequential and Causal patterns require sticky sessions, so "
      "their clients stay at one replica."),
    quo_json_length (quo_json_get (base, "nodes")), count_clients (base),
    changes != NULL && *changes != '\0' ? changes : C_("changed settings", "none"));
  self->outline = g_strdup (self->workload);
  explain_shards (self, base);
  self->damaged_workload = g_strconcat (
    self->workload, " ",
    _("An asterisk (*) marks a guarantee that does not apply to this scenario. Every pattern "
      "assumes that no disk is lost. Asynchronous replication also assumes that crashed nodes "
      "restart."), NULL);

  return self;
}

void
quo_spectrum_free (QuoSpectrum *self)
{
  for (guint i = 0; i < QUO_N_PATTERNS; i++)
    {
      g_clear_pointer (&self->scenarios[i], quo_scenario_unref);
      g_free (self->problems[i]);
      g_clear_pointer (&self->marks[i], g_array_unref);
      for (guint c = 0; c < QUO_N_COSTS; c++)
        g_clear_pointer (&self->estimates[i][c], quo_estimate_free);
    }
  g_free (self->workload);
  g_free (self->outline);
  g_free (self->damaged_workload);
  g_free (self);
}

/* Whether a run had a fault that the pattern's guarantee of @model does not cover. */
gboolean
quo_spectrum_voids_guarantee (QuoSpectrum *self,
                              QuoPattern   pattern,
                              QuoModel     model)
{
  if (!quo_pattern_guarantees (pattern, model))
    return FALSE;
  if (self->damage[pattern] & QUO_DAMAGE_LOST_DISK)
    return TRUE;

  return (self->damage[pattern] & QUO_DAMAGE_DEAD_NODE) && model == QUO_MODEL_EVENTUAL
         && !quo_pattern_guarantees (pattern, QUO_MODEL_SEQUENTIAL);
}

/**
 * quo_spectrum_outline:
 * @self: a spectrum
 *
 * Returns: (transfer none): a shorter quo_spectrum_workload(), without the notes on models and
 *   on availability while a node is down
 */
const char *
quo_spectrum_outline (QuoSpectrum *self)
{
  return self->outline;
}

/**
 * quo_spectrum_workload:
 * @self: a spectrum
 *
 * Returns: (transfer none): a translated description of its workload
 */
const char *
quo_spectrum_workload (QuoSpectrum *self)
{
  for (guint i = 0; i < QUO_N_PATTERNS && self->damaged_workload != NULL; i++)
    if (quo_spectrum_voids_guarantee (self, (QuoPattern) i, QUO_MODEL_EVENTUAL))
      return self->damaged_workload;

  return self->workload;
}

/**
 * quo_spectrum_scenario:
 * @self: a spectrum
 * @pattern: a pattern
 *
 * Returns: (transfer none) (nullable): what is run for it, to be opened; %NULL when
 *   there is a problem
 */
QuoScenario *
quo_spectrum_scenario (QuoSpectrum *self,
                       QuoPattern   pattern)
{
  return self->scenarios[pattern];
}

/**
 * quo_spectrum_problem:
 * @self: a spectrum
 * @pattern: a pattern
 *
 * Returns: (transfer none) (nullable): why it cannot run with these settings
 */
const char *
quo_spectrum_problem (QuoSpectrum *self,
                      QuoPattern   pattern)
{
  return self->problems[pattern];
}

typedef struct
{
  QuoSpectrum            *spectrum;
  QuoPattern              patterns[QUO_N_PATTERNS]; /* by scenario of the plan */
  QuoExploreProgressFunc  progress;
  gpointer                user_data;
} Listener;

static void
take_trial (const QuoTrial *trial,
            gpointer        user_data)
{
  Listener *listener = user_data;
  QuoPattern pattern = listener->patterns[trial->scenario];
  const QuoRunCosts *run = trial->note;

  if (listener->spectrum->marks[pattern] == NULL)
    {
      listener->spectrum->marks[pattern] = g_array_ref (run->marks);
      listener->spectrum->cuts[pattern][0] = run->cut_from;
      listener->spectrum->cuts[pattern][1] = run->cut_to;
    }
  listener->spectrum->damage[pattern] |= run->damage;
  for (guint c = 0; c < QUO_N_COSTS; c++)
    {
      g_autoptr (QuoSamples) sample = quo_samples_new ();
      gboolean is_skipped = c == QUO_COST_NODE_DOWN && run->crashed_follower
                            && listener->spectrum->needs_leader_crash;

      if (!isnan (run->costs[c]) && !is_skipped)
        quo_samples_add (sample, run->costs[c]);
      quo_estimate_add_run (listener->spectrum->estimates[pattern][c], sample);
    }
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    {
      listener->spectrum->n_violated[pattern][m] += run->verdicts[m] == QUO_VERDICT_VIOLATED;
      listener->spectrum->n_undecided[pattern][m] += run->verdicts[m] == QUO_VERDICT_UNDECIDED;
    }
}

static void
tell_progress (guint    n_done,
               guint    n_total,
               gpointer user_data)
{
  Listener *listener = user_data;

  if (listener->progress != NULL)
    listener->progress (n_done, n_total, listener->user_data);
}

/**
 * quo_spectrum_set_first_seed:
 * @self: a spectrum that has not been measured yet
 * @seed: the first of the consecutive seeds to measure (default: 1)
 */
void
quo_spectrum_set_first_seed (QuoSpectrum *self,
                             guint64      seed)
{
  g_return_if_fail (self != NULL && self->n_seeds == 0);

  self->first_seed = seed;
}

/**
 * quo_spectrum_measure:
 * @self: a spectrum
 * @n_seeds: how many more; the first ones are there soon when this is small
 * @is_cancelled: (nullable): ends the work soon when it is not zero
 * @progress: (nullable): called many times a second
 * @user_data: for @progress
 *
 * Returns: FALSE when it was cancelled: the figures are then not to be used
 */
gboolean
quo_spectrum_measure (QuoSpectrum            *self,
                      guint                   n_seeds,
                      const volatile gint    *is_cancelled,
                      QuoExploreProgressFunc  progress,
                      gpointer                user_data)
{
  static const char * const no_measures[] = { NULL };
  Listener listener = { .spectrum = self, .progress = progress, .user_data = user_data };
  QuoScenario *scenarios[QUO_N_PATTERNS];
  guint n = 0;

  for (guint i = 0; i < QUO_N_PATTERNS; i++)
    if (self->scenarios[i] != NULL)
      {
        listener.patterns[n] = (QuoPattern) i;
        scenarios[n++] = self->scenarios[i];
      }

  QuoExplorePlan plan = {
    .scenarios = scenarios, .n_scenarios = n, .measures = no_measures,
    .first_seed = self->first_seed + self->n_seeds, .n_seeds = n_seeds,
    .examine = quo_spectrum_examine, .free_note = quo_run_costs_free
  };

  if (!quo_explore (&plan, is_cancelled, take_trial, tell_progress, &listener))
    return FALSE;
  self->n_seeds += n_seeds;

  return TRUE;
}

guint
quo_spectrum_n_seeds (QuoSpectrum *self)
{
  return self->n_seeds;
}

/**
 * quo_spectrum_get:
 * @self: a spectrum
 * @pattern: a pattern
 * @cost: a figure
 * @ret_margin: (out) (optional): half the width of its 95 % confidence interval; for a share,
 *   at most what it takes to cover 0 to 1
 *
 * Returns: the mean over the seeds; NaN when there was nothing to measure
 */
double
quo_spectrum_get (QuoSpectrum *self,
                  QuoPattern   pattern,
                  QuoCost      cost,
                  double      *ret_margin)
{
  QuoEstimate *estimate = self->estimates[pattern][cost];
  QuoSamples *samples = quo_estimate_get_samples (estimate);
  double mean = quo_samples_get_n (samples) > 0 ? quo_samples_get_mean (samples) : NAN;
  double margin = quo_estimate_get_margin (estimate);

  if (g_str_equal (costs[cost].unit, "share") && margin > MAX (mean, 1 - mean))
    margin = MAX (mean, 1 - mean);
  if (ret_margin != NULL)
    *ret_margin = margin;

  return mean;
}

/**
 * quo_spectrum_marks:
 * @self: a spectrum
 * @pattern: a pattern
 * @ret_n: (out): how many
 *
 * Returns: (transfer none) (nullable): what clients did under the first seed
 */
const QuoSpectrumMark *
quo_spectrum_marks (QuoSpectrum *self,
                    QuoPattern   pattern,
                    guint       *ret_n)
{
  GArray *marks = self->marks[pattern];

  *ret_n = marks != NULL ? marks->len : 0;

  return marks != NULL ? (const QuoSpectrumMark *) marks->data : NULL;
}

/**
 * quo_spectrum_cut:
 * @self: a spectrum
 * @pattern: a pattern
 * @ret_from: (out): when the network was cut
 * @ret_to: (out): when it was whole again
 *
 * Returns: whether there was a partition under the first seed
 */
gboolean
quo_spectrum_cut (QuoSpectrum *self,
                  QuoPattern   pattern,
                  QuoTime     *ret_from,
                  QuoTime     *ret_to)
{
  if (self->marks[pattern] == NULL || self->cuts[pattern][0] == QUO_TIME_NEVER)
    return FALSE;
  *ret_from = self->cuts[pattern][0];
  *ret_to = self->cuts[pattern][1];

  return TRUE;
}

/**
 * quo_spectrum_n_violated:
 * @self: a spectrum
 * @pattern: a pattern
 * @nth_model: index into quo_spectrum_models
 *
 * Returns: in how many of the seeds what clients saw broke the model
 */
guint
quo_spectrum_n_violated (QuoSpectrum *self,
                         QuoPattern   pattern,
                         guint        nth_model)
{
  g_return_val_if_fail (nth_model < QUO_SPECTRUM_N_MODELS, 0);

  return self->n_violated[pattern][nth_model];
}

/**
 * quo_spectrum_n_undecided:
 * @self: a spectrum
 * @pattern: a pattern
 * @nth_model: index into quo_spectrum_models
 *
 * Returns: the number of seeds without a verdict on the model
 */
guint
quo_spectrum_n_undecided (QuoSpectrum *self,
                          QuoPattern   pattern,
                          guint        nth_model)
{
  g_return_val_if_fail (nth_model < QUO_SPECTRUM_N_MODELS, 0);

  return self->n_undecided[pattern][nth_model];
}

/* Tails and extremes are left out, because they would need too many seeds. */
static gboolean
has_to_be_sure (QuoCost cost)
{
  return cost != QUO_COST_READ_99 && cost != QUO_COST_WRITE_99 && cost != QUO_COST_AGE
         && cost != QUO_COST_VERSIONS;
}

/**
 * quo_spectrum_is_sure:
 * @self: a spectrum
 *
 * Returns: whether more seeds would hardly change the figures
 */
gboolean
quo_spectrum_is_sure (QuoSpectrum *self)
{
  if (self->n_seeds < SEEDS_MIN)
    return FALSE;

  for (guint i = 0; i < QUO_N_PATTERNS; i++)
    for (guint c = 0; c < QUO_N_COSTS; c++)
      {
        double margin;
        double mean = quo_spectrum_get (self, (QuoPattern) i, (QuoCost) c, &margin);
        double enough = strcmp (costs[c].unit, "share") == 0 ? MARGIN_SHARE
                                                             : MARGIN_RELATIVE * mean;

        if (has_to_be_sure ((QuoCost) c) && !isnan (mean) && !(margin <= enough))
          return FALSE;
      }

  return TRUE;
}
