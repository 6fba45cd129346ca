/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What consistency costs, by the theory: Brewer's and Gilbert's theorem says who can
 * answer on the smaller side, and a write that all see needs a majority. */

#include "advise/spectrum.h"
#include "common/sample.h"
#include "common/scenario-fixture.h"

#include <math.h>

#define N_SEEDS 6

static QuoSpectrum *
measure (const QuoSpectrumLoad *workload)
{
  g_autofree char *path = data_path ("advise/patterns.json");
  g_autoptr (GError) error = NULL;
  QuoSpectrum *self = quo_spectrum_new (path, workload, &error);

  g_assert_no_error (error);
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    g_assert_cmpstr (quo_spectrum_problem (self, (QuoPattern) p), ==, NULL);
  g_assert_true (quo_spectrum_measure (self, N_SEEDS, NULL, NULL, NULL));

  return self;
}

static double
cost (QuoSpectrum *self,
      QuoPattern   pattern,
      QuoCost      which)
{
  double value = quo_spectrum_get (self, pattern, which, NULL);

  g_assert_false (isnan (value));

  return value;
}

static void
only_weaker_patterns_answer_on_the_smaller_side (gconstpointer data)
{
  QuoSpectrum *self = (QuoSpectrum *) data;

  g_assert_cmpfloat (cost (self, QUO_PATTERN_STRONG, QUO_COST_SMALL_READS), ==, 0);
  g_assert_cmpfloat (cost (self, QUO_PATTERN_STRONG, QUO_COST_SMALL_WRITES), ==, 0);
  g_assert_cmpfloat (cost (self, QUO_PATTERN_SEQUENTIAL, QUO_COST_SMALL_READS), ==, 1);
  g_assert_cmpfloat (cost (self, QUO_PATTERN_SEQUENTIAL, QUO_COST_SMALL_WRITES), ==, 0);
  for (guint p = QUO_PATTERN_CAUSAL; p < QUO_N_PATTERNS; p++)
    {
      g_assert_cmpfloat (cost (self, (QuoPattern) p, QUO_COST_SMALL_READS), ==, 1);
      g_assert_cmpfloat (cost (self, (QuoPattern) p, QUO_COST_SMALL_WRITES), ==, 1);
    }
}

static void
one_order_of_writes_takes_a_round_trip (gconstpointer data)
{
  QuoSpectrum *self = (QuoSpectrum *) data;
  QuoSpectrumLoad workload;

  quo_spectrum_load_init (&workload);
  /* The shortest round trip: latencies vary by a tenth. */
  g_assert_cmpfloat (cost (self, QUO_PATTERN_STRONG, QUO_COST_WRITE), >=,
                     0.9 * workload.round_trip);
  g_assert_cmpfloat (cost (self, QUO_PATTERN_SEQUENTIAL, QUO_COST_WRITE), >=,
                     0.9 * workload.round_trip);
  for (guint p = QUO_PATTERN_CAUSAL; p < QUO_N_PATTERNS; p++)
    g_assert_cmpfloat (cost (self, (QuoPattern) p, QUO_COST_WRITE), <,
                       0.5 * workload.round_trip);
}

/* Each pattern keeps its own model, and a weaker one breaks what a stronger one keeps. */
static void
each_pattern_keeps_its_promise (gconstpointer data)
{
  QuoSpectrum *self = (QuoSpectrum *) data;
  static const QuoModel promises[] = {
    [QUO_PATTERN_STRONG] = QUO_MODEL_LINEARIZABLE,
    [QUO_PATTERN_SEQUENTIAL] = QUO_MODEL_SEQUENTIAL,
    [QUO_PATTERN_CAUSAL] = QUO_MODEL_CAUSAL,
    [QUO_PATTERN_EVENTUAL] = QUO_MODEL_EVENTUAL,
    [QUO_PATTERN_QUORUM] = QUO_MODEL_EVENTUAL,
  };

  for (guint p = 0; p < G_N_ELEMENTS (promises); p++)
    for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
      if (quo_model_implies (promises[p], quo_spectrum_models[m]))
        g_assert_cmpuint (quo_spectrum_n_violated (self, (QuoPattern) p, m), ==, 0);

  g_assert_cmpfloat (cost (self, QUO_PATTERN_STRONG, QUO_COST_OLD), ==, 0);
  for (guint p = 1; p < QUO_N_PATTERNS; p++)
    {
      g_assert_cmpuint (quo_spectrum_n_violated (self, (QuoPattern) p, 0), ==, N_SEEDS);
      g_assert_cmpfloat (cost (self, (QuoPattern) p, QUO_COST_OLD), >, 0);
    }
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    for (guint p = 1; p < QUO_N_PATTERNS; p++)
      g_assert_cmpuint (quo_spectrum_n_violated (self, (QuoPattern) p, m), >=,
                        quo_spectrum_n_violated (self, (QuoPattern) (p - 1), m));
}

static guint
n_violated (QuoSpectrum *self,
            QuoPattern   pattern,
            QuoModel     model)
{
  guint m = 0;

  while (quo_spectrum_models[m] != model)
    m++;

  return quo_spectrum_n_violated (self, pattern, m);
}

static void
adjacent_models_differ (gconstpointer data)
{
  QuoSpectrum *self = (QuoSpectrum *) data;
  static const struct { QuoPattern weaker; QuoModel lost; } steps[] = {
    { QUO_PATTERN_SEQUENTIAL, QUO_MODEL_LINEARIZABLE },
    { QUO_PATTERN_CAUSAL, QUO_MODEL_SEQUENTIAL },
    { QUO_PATTERN_EVENTUAL, QUO_MODEL_CAUSAL },
    { QUO_PATTERN_EVENTUAL, QUO_MODEL_READ_YOUR_WRITES },
    { QUO_PATTERN_WEAK, QUO_MODEL_EVENTUAL },
  };

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      g_assert_cmpuint (n_violated (self, steps[i].weaker - 1, steps[i].lost), ==, 0);
      g_assert_cmpuint (n_violated (self, steps[i].weaker, steps[i].lost), >, N_SEEDS / 2);
    }
}

static QuoSpectrum *
measure_with (const char *setting,
              guint       n_seeds)
{
  g_autofree char *path = data_path ("advise/patterns.json");
  QuoSpectrumLoad load;
  QuoSpectrum *self;

  quo_spectrum_load_init (&load);
  g_assert_true (quo_spectrum_load_set (&load, setting, NULL));
  self = quo_spectrum_new (path, &load, NULL);
  g_assert_true (quo_spectrum_measure (self, n_seeds, NULL, NULL, NULL));

  return self;
}

static void
guarantees_hold_at_every_extreme (void)
{
  static const char * const extremes[] = {
    "round-trip=1ms", "round-trip=1s", "loss=0.5", "replicas=3", "replicas=9", "regions=1",
    "reads=0", "reads=1", "keys=1", "keys=1000", "cut=1s", "cut=60s"
  };

  for (guint i = 0; i < G_N_ELEMENTS (extremes); i++)
    {
      g_autoptr (QuoSpectrum) self = measure_with (extremes[i], 2);

      g_test_message ("%s", extremes[i]);
      for (QuoPattern p = 0; p < QUO_N_PATTERNS; p++)
        for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
          {
            g_autofree char *text = quo_spectrum_violations (self, p, m);

            g_assert_cmpint (g_str_equal (text, "guaranteed"), ==,
                             quo_pattern_guarantees (p, quo_spectrum_models[m]));
          }
    }
}

static void
loss_spares_local_requests (void)
{
  g_autoptr (QuoSpectrum) self = measure_with ("loss=0.1", 3);

  g_assert_cmpfloat (cost (self, QUO_PATTERN_EVENTUAL, QUO_COST_CUT), ==, 1);
  g_assert_cmpfloat (cost (self, QUO_PATTERN_EVENTUAL, QUO_COST_NODE_DOWN), ==, 1);
}

/* Two of the three sites are on the majority side. */
static void
timeouts_follow_the_round_trip (void)
{
  g_autoptr (QuoSpectrum) self = measure_with ("round-trip=600ms", 3);

  g_assert_cmpfloat_with_epsilon (cost (self, QUO_PATTERN_STRONG, QUO_COST_CUT), 2.0 / 3, 0.1);
  g_assert_cmpuint (n_violated (self, QUO_PATTERN_SEQUENTIAL, QUO_MODEL_SEQUENTIAL), ==, 0);
}

static void
the_textbook_is_wrong_of_sequential_latency (gconstpointer data)
{
  QuoSpectrum *self = (QuoSpectrum *) data;
  const char *why;

  g_assert_cmpint (quo_spectrum_textbook (self, QUO_PATTERN_STRONG, QUO_TEXTBOOK_LATENCY,
                                          &why), ==, QUO_MATCH_AGREES);
  g_assert_null (why);
  g_assert_cmpint (quo_spectrum_textbook (self, QUO_PATTERN_SEQUENTIAL,
                                          QUO_TEXTBOOK_LATENCY, &why),
                   ==, QUO_MATCH_DIFFERS);
  g_assert_nonnull (why);
}

static QuoSpectrum *
adapt (const char *file,
       const char *moved)
{
  const char *data = g_getenv ("QUORATE_DATA_DIR");
  g_autofree char *patterns = g_build_filename (data, "advise", "patterns.json", NULL);
  g_autofree char *path = g_build_filename (data, "scenarios", file, NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_auto (GStrv) settings = g_strsplit (moved, " ", -1);
  QuoSpectrum *self = quo_spectrum_new_for (patterns, scenario,
                                            (const char * const *) settings, NULL);

  g_assert_cmpint (self == NULL, ==, *moved == 0 && quo_scenario_n_nodes (scenario) > 16);
  for (guint p = 0; self != NULL && p < QUO_N_PATTERNS; p++)
    if (quo_spectrum_problem (self, (QuoPattern) p) != NULL)
      {
        g_test_message ("%s, %s: %s", file, moved, quo_spectrum_problem (self, (QuoPattern) p));
        g_test_fail ();
      }

  return self;
}

/* Each shipped one: its timers, roles and mistakes mean nothing to other protocols. */
static void
a_scenario_of_one_protocol_runs_under_all (void)
{
  static const char * const moved[] = {
    "", "replicas=3 loss=0.01 keys=3", "replicas=9 regions=3 round-trip=20ms reads=0.5 cut=2s"
  };
  g_autofree char *folder = data_path ("scenarios");
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);

  for (const char *name; (name = g_dir_read_name (dir)) != NULL;)
    for (guint i = 0; g_str_has_suffix (name, QUO_SCENARIO_SUFFIX)
                      && i < G_N_ELEMENTS (moved); i++)
      {
        QuoSpectrum *self = adapt (name, moved[i]);

        g_clear_pointer (&self, quo_spectrum_free);
      }
}

/* The scenario has neither a workload nor a partition of its own. */
static void
settings_change_a_scenario (void)
{
  const char *file = "raft-election" QUO_SCENARIO_SUFFIX;
  g_autoptr (QuoSpectrum) far = adapt (file, "round-trip=120ms replicas=7 reads=0.5 cut=3s");
  g_autoptr (QuoSpectrum) near = adapt (file, "round-trip=120ms regions=1 reads=0");
  QuoTime from, to;

  quo_spectrum_measure (far, 3, NULL, NULL, NULL);
  quo_spectrum_measure (near, 3, NULL, NULL, NULL);
  g_assert_cmpuint (quo_scenario_n_nodes (quo_spectrum_scenario (far, 0)), ==, 7);
  g_assert_true (quo_spectrum_cut (far, QUO_PATTERN_STRONG, &from, &to));
  g_assert_cmpint (to - from, ==, 3 * QUO_SECOND);
  g_assert_cmpfloat (cost (far, QUO_PATTERN_STRONG, QUO_COST_WRITE), >=, 120e6);
  g_assert_cmpfloat (cost (far, QUO_PATTERN_EVENTUAL, QUO_COST_SMALL_WRITES), ==, 1);
  g_assert_cmpfloat (cost (far, QUO_PATTERN_STRONG, QUO_COST_CUT), <, 0.7);
  g_assert_cmpfloat (cost (near, QUO_PATTERN_STRONG, QUO_COST_WRITE), <, 30e6);
}

static void
a_file_without_patterns_is_refused (void)
{
  g_autofree char *path = data_path ("advise/databases.json");
  g_autoptr (GError) error = NULL;
  QuoSpectrumLoad load;

  quo_spectrum_load_init (&load);
  g_assert_null (quo_spectrum_new (path, &load, &error));
  g_assert_nonnull (error);
}

static void
settings_out_of_range_are_refused (void)
{
  static const char * const wrong[] = {
    "replicas=2", "replicas=3.5", "loss=nan", "loss", "cut=4", "cut=", "rtt=3ms", ""
  };
  QuoSpectrumLoad load;

  quo_spectrum_load_init (&load);
  for (guint i = 0; i < G_N_ELEMENTS (wrong); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_false (quo_spectrum_load_set (&load, wrong[i], &error));
      g_assert_nonnull (error);
    }
  g_assert_true (quo_spectrum_load_set (&load, "round-trip=200ms", NULL));
  g_assert_cmpint (load.round_trip, ==, 200 * QUO_MILLISECOND);
}

/* A cluster of three has a site less; everything else is as with five. */
static void
every_setting_runs_under_every_pattern (void)
{
  static const guint sizes[] = { 3, 4, 9 };

  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      g_autofree char *path = data_path ("advise/patterns.json");
      g_autoptr (QuoSpectrum) self = NULL;
      QuoSpectrumLoad workload;

      quo_spectrum_load_init (&workload);
      workload.n_nodes = sizes[i];
      workload.loss = 0.2;
      workload.reads = 1;
      workload.round_trip = 400 * QUO_MILLISECOND;
      self = quo_spectrum_new (path, &workload, NULL);
      for (guint p = 0; p < QUO_N_PATTERNS; p++)
        g_assert_cmpstr (quo_spectrum_problem (self, (QuoPattern) p), ==, NULL);
    }
}

/* Within a region a majority is near. */
static void
nodes_of_one_region_agree_quickly (void)
{
  QuoSpectrumLoad workload;

  quo_spectrum_load_init (&workload);
  for (workload.n_regions = 1; workload.n_regions <= 5; workload.n_regions += 2)
    {
      g_autoptr (QuoSpectrum) self = measure (&workload);
      double write = cost (self, QUO_PATTERN_STRONG, QUO_COST_WRITE);

      g_test_message ("%u regions: %.0f ms", workload.n_regions, write / 1e6);
      if (workload.n_regions == 1)
        g_assert_cmpfloat (write, <, 0.3 * workload.round_trip);
      else
        g_assert_cmpfloat (write, >=, 0.9 * workload.round_trip);
    }
}

static void
test_earlier_heal (void)
{
  static const char text[] =
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": {\"count\": 3}, \"until\": \"4s\","
    "  \"script\": [{\"at\": \"1s\", \"do\": \"heal\"},"
    "    {\"at\": \"2s\", \"do\": \"partition\", \"groups\": [[\"n3\"]],"
    "     \"lasts\": \"1s\"}] }";
  g_autofree char *patterns = data_path ("advise/patterns.json");
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoSpectrum) self = quo_spectrum_new_for (patterns, scenario, NULL, NULL);
  QuoTime from, to;

  quo_spectrum_measure (self, 1, NULL, NULL, NULL);
  g_assert_true (quo_spectrum_cut (self, QUO_PATTERN_STRONG, &from, &to));
  g_assert_cmpint (from, ==, 2 * QUO_SECOND);
  g_assert_cmpint (to, ==, 3 * QUO_SECOND);
}

int
main (int   argc,
      char *argv[])
{
  g_autoptr (QuoSpectrum) spectrum = NULL;
  QuoSpectrumLoad workload;

  g_test_init (&argc, &argv, NULL);
  quo_spectrum_load_init (&workload);
  spectrum = measure (&workload);
  g_test_add_data_func ("/core/advise/spectrum/only-weaker-ones-answer-when-cut-off",
                        spectrum, only_weaker_patterns_answer_on_the_smaller_side);
  g_test_add_data_func ("/core/advise/spectrum/one-order-takes-a-round-trip", spectrum,
                        one_order_of_writes_takes_a_round_trip);
  g_test_add_data_func ("/core/advise/spectrum/each-pattern-keeps-its-promise", spectrum,
                        each_pattern_keeps_its_promise);
  g_test_add_data_func ("/core/advise/spectrum/textbook-is-wrong-of-sequential-latency",
                        spectrum, the_textbook_is_wrong_of_sequential_latency);
  g_test_add_func ("/core/advise/spectrum/nodes-of-one-region-agree-quickly",
                   nodes_of_one_region_agree_quickly);
  g_test_add_func ("/core/advise/spectrum/every-setting-runs-under-every-pattern",
                   every_setting_runs_under_every_pattern);
  g_test_add_func ("/core/advise/spectrum/one-protocols-scenario-runs-under-all",
                   a_scenario_of_one_protocol_runs_under_all);
  g_test_add_func ("/core/advise/spectrum/settings-out-of-range-are-refused",
                   settings_out_of_range_are_refused);
  g_test_add_func ("/core/advise/spectrum/a-file-without-patterns-is-refused",
                   a_file_without_patterns_is_refused);
  g_test_add_func ("/core/advise/spectrum/settings-change-a-scenario",
                   settings_change_a_scenario);
  g_test_add_func ("/core/advise/spectrum/earlier-heal-does-not-end-the-partition",
                   test_earlier_heal);

  g_test_add_data_func ("/core/advise/spectrum/adjacent-models-differ", spectrum,
                        adjacent_models_differ);
  if (sample_is_full ())
    g_test_add_func ("/core/advise/spectrum/guarantees-hold-at-every-extreme",
                     guarantees_hold_at_every_extreme);
  g_test_add_func ("/core/advise/spectrum/loss-spares-local-requests", loss_spares_local_requests);
  g_test_add_func ("/core/advise/spectrum/timeouts-follow-the-round-trip",
                   timeouts_follow_the_round_trip);

  return g_test_run ();
}
