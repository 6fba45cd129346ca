/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Das, Gupta, Motivala, DSN 2002: the shipped scenarios of the papers folder, in groups
 * of several sizes. The first detection takes e / (e - 1) = 1.582 periods in the mean
 * for large groups; the values here are those of the same derivation at each size. Each
 * member sends the same number of messages, whatever the size. What is expected of the
 * spread of the news is the mean of an independent simulation of the bare epidemic,
 * without messages and clocks, over 40,000 runs and more.
 *
 * A mean passes when it is within four standard errors of the expectation in the
 * ordinary suite. With the argument "full" two of them are allowed, over fifty times
 * the crashes, and a thousand members are tried too.
 */

#include "../common/sample.h"
#include "papers.h"

#include <math.h>

#define PATH          "/papers/membership/"
#define LIMIT         1.582
#define N_RUNS_FULL   50
#define N_SIZES_SMALL 3

/* Periods and their deviation. */
typedef struct
{
  double mean;
  double deviation;
} Expected;

typedef struct
{
  guint       n;
  const char *until; /* so long that a small sample says something */
  const char *until_load;
  Expected    detection; /* from 1 ms before the period in which it can be */
  Expected    spread;
} Size;

static const Size sizes[] = {
  { 10, "12000s", "2000s", { 1.5311, .9006 }, { 1.6652, .6332 } },
  { 50, "12000s", "400s", { 1.5736, .9489 }, { 3.6439, .6118 } },
  { 200, "3000s", "100s", { 1.5807, .9569 }, { 5.1373, .5653 } },
  { 1000, "300s", "100s", { 1.5825, .9590 }, { 6.7547, .5530 } },
};

/* Messages a member and period, with three members that are asked to ping. */
static const struct
{
  const char *loss;
  double      messages;
} loads[] = { { "0", 2 }, { "0.1", 3.8602 } };

static QuoScenario *
sized (const char *name,
       const Size *size,
       const char *until)
{
  QuoScenario *scenario = papers_load (name);
  g_autofree char *n = g_strdup_printf ("%u", size->n);

  papers_set (&scenario, "nodes.count", n);
  papers_set (&scenario, "until", until);

  return scenario;
}

/* All samples of a measure, over the seeds. */
static QuoSamples *
run (QuoScenario *scenario,
     const char  *measure)
{
  QuoSamples *all = quo_samples_new ();
  guint n_runs = papers_is_full () ? N_RUNS_FULL : 1;

  for (guint seed = 1; seed <= n_runs; seed++)
    {
      g_autoptr (QuoRun) one = papers_run (scenario, seed);

      quo_samples_add_all (all, papers_measure (one, measure));
    }

  return all;
}

static double
n_errors (void)
{
  return papers_is_full () ? 2 : 4;
}

static void
assert_near (QuoSamples     *samples,
             const Size     *size,
             const char     *what,
             const Expected *expected)
{
  double n = quo_samples_get_n (samples);
  double mean = quo_samples_get_mean (samples);
  double error = n_errors () * expected->deviation / sqrt (n);

  g_test_message ("%u members, %g crashes: %s after %.4f periods, expected %.4f +- %.4f",
                  size->n, n, what, mean, expected->mean, error);
  g_assert_cmpfloat (n, >=, 9);
  g_assert_cmpfloat (fabs (mean - expected->mean), <=, error);
}

/* Section 3.1. */
static void
test_first_detection (gconstpointer data)
{
  const Size *size = data;
  g_autoptr (QuoScenario) scenario = sized ("swim-first-detection", size, size->until);
  g_autoptr (QuoSamples) samples = run (scenario, "first-detection");

  assert_near (samples, size, "one has noticed", &size->detection);
}

/* Section 4.3: taking turns bounds the time and costs nothing on average. */
static void
test_round_robin (void)
{
  const Size *size = &sizes[0];
  g_autoptr (QuoScenario) scenario = sized ("swim-first-detection", size, size->until);
  g_autoptr (QuoSamples) samples = NULL;
  double error;

  papers_set (&scenario, "options.target", "round-robin");
  samples = run (scenario, "first-detection");
  error = n_errors () / sqrt (quo_samples_get_n (samples));
  g_test_message ("in turn: %.4f periods, at most %.0f",
                  quo_samples_get_mean (samples),
                  quo_samples_get_quantile (samples, 1));
  g_assert_cmpfloat (quo_samples_get_mean (samples), <=, LIMIT + error);
  g_assert_cmpfloat (quo_samples_get_quantile (samples, 1), <=, 2 * size->n - 1);
}

/* Section 4.1: an epidemic, which takes some multiple of log n periods. */
static void
test_dissemination (gconstpointer data)
{
  const Size *size = data;
  g_autoptr (QuoScenario) scenario = sized ("swim-first-detection", size, size->until);
  g_autoptr (QuoSamples) samples = NULL;

  papers_set (&scenario, "options.ping-req-members", "0");
  papers_set (&scenario, "options.lambda", "20");
  samples = run (scenario, "dissemination");
  assert_near (samples, size, "all know", &size->spread);
}

/* A ping and its ack; and when one of the two was lost, a ping-req to each of three, and
 * with ever smaller chances its ping, the ack of that and the ack's way back. */
static void
test_load (gconstpointer data)
{
  const Size *size = data;
  double n_periods = g_ascii_strtod (size->until_load, NULL);
  guint n_runs = papers_is_full () ? N_RUNS_FULL : 1;

  for (guint i = 0; i < G_N_ELEMENTS (loads); i++)
    {
      g_autoptr (QuoScenario) scenario = sized ("swim-load", size, size->until_load);
      g_autoptr (QuoSamples) samples = NULL;
      /* What is on its way at the end. And with loss a period costs 2 messages or up to
       * 13: a deviation of 4.5 at most. */
      double error = 2 / n_periods
                     + (loads[i].messages > 2 ? n_errors () * 4.5
                                                / sqrt (size->n * n_periods * n_runs)
                                              : 0);
      double mean;

      papers_set (&scenario, "network.loss", loads[i].loss);
      samples = run (scenario, "messages");
      mean = quo_samples_get_mean (samples);
      g_test_message ("%u members, loss %s: %.4f messages, expected %.4f +- %.4f",
                      size->n, loads[i].loss, mean, loads[i].messages, error);
      g_assert_cmpfloat (fabs (mean - loads[i].messages), <=, error);
    }
}

static void
add (const char    *claim,
     const Size    *size,
     GTestDataFunc  test)
{
  g_autofree char *path = g_strdup_printf (PATH "%s-of-%u", claim, size->n);

  g_test_add_data_func (path, size, test);
}

int
main (int    argc,
      char **argv)
{
  guint n_sizes;

  papers_init (&argc, &argv);
  n_sizes = papers_is_full () ? G_N_ELEMENTS (sizes) : sample_size (1, N_SIZES_SMALL);
  for (guint i = 0; i < n_sizes; i++)
    {
      add ("first-detection-is-as-derived-in-groups", &sizes[i], test_first_detection);
      add ("news-reach-all-as-an-epidemic-does-in-groups", &sizes[i],
           test_dissemination);
      add ("load-is-as-derived-in-groups", &sizes[i], test_load);
    }
  g_test_add_func (PATH "taking-turns-is-no-slower", test_round_robin);

  return g_test_run ();
}
