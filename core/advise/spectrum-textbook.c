/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the textbook says of each pattern, beside what was measured. */

#include "advise/spectrum-private.h"

#include "base/gettext.h"
#include "base/sentences.h"

#include <math.h>

/* The textbook's words in numbers, in the order of the patterns. */
typedef enum { LOWEST, LOW, MEDIUM, HIGH, HIGHEST } Grade;

static const Grade textbook[QUO_N_PATTERNS][QUO_N_TEXTBOOK] = {
  { HIGH, LOW, LOW },
  { MEDIUM, MEDIUM, MEDIUM },
  { MEDIUM, HIGH, HIGH },
  { LOW, HIGH, HIGH },
  { LOW, HIGH, HIGH },
  { LOWEST, HIGHEST, HIGHEST },
};

/**
 * quo_cost_format:
 * @cost: a metric
 * @value: an amount of it, or NaN
 *
 * Returns: (transfer full): @value with its unit, or a dash. Only an exact share is shown as
 *   0 % or 100 %.
 */
char *
quo_cost_format (QuoCost cost,
                 double  value)
{
  const char *unit = quo_cost_spec (cost)->unit;

  if (isnan (value))
    return g_strdup ("–");
  if (g_str_equal (unit, "ns"))
    return quo_time_format_short ((QuoTime) value, value < 10 * QUO_MILLISECOND ? 2 : 3);
  if (!g_str_equal (unit, "share"))
    return g_strdup_printf (value < 10 ? "%.1f" : "%.0f", value);
  if (value > 1e-9 && value <= 0.005)
    return g_strdup ("<1 %");
  if (value >= 0.995 && value < 1 - 1e-9)
    return g_strdup (">99 %");

  return g_strdup_printf ("%.0f %%", 100 * value);
}

/**
 * quo_spectrum_figure:
 * @self: a spectrum
 * @pattern: a pattern
 * @cost: a figure
 *
 * Returns: (transfer full): the mean with its 95 % confidence interval, as "160 ms ± 2 ms";
 *   as "51 % (0 %–100 %)" if the interval is cut off at the limits of the figure;
 *   a dash when there was nothing to measure
 */
char *
quo_spectrum_figure (QuoSpectrum *self,
                     QuoPattern   pattern,
                     QuoCost      cost)
{
  const char *unit = quo_cost_spec (cost)->unit;
  double limit = g_str_equal (unit, "share") ? 1 : INFINITY;
  double margin;
  double value = quo_spectrum_get (self, pattern, cost, &margin);
  g_autofree char *mean = NULL;
  g_autofree char *half = NULL;

  mean = quo_cost_format (cost, value);
  if (isnan (value) || isnan (margin) || margin == 0)
    return g_steal_pointer (&mean);
  if (margin > value || value + margin > limit)
    {
      g_autofree char *low = quo_cost_format (cost, MAX (value - margin, 0));
      g_autofree char *high = quo_cost_format (cost, MIN (value + margin, limit));

      return g_strdup_printf (_("%s (%s–%s)"), mean, low, high);
    }
  half = quo_cost_format (cost, margin);

  return g_strdup_printf ("%s ± %s", mean, half);
}

/**
 * quo_spectrum_violations:
 * @self: a spectrum
 * @pattern: a pattern
 * @nth_model: index into quo_spectrum_models
 *
 * Returns: (transfer full): "violated in 3 of 40", counting the decided runs. Without a violation
 *   it is "guaranteed" if the pattern rules one out, and otherwise "held in 40 of 40". An asterisk
 *   refers to the footnote in quo_spectrum_workload().
 */
char *
quo_spectrum_violations (QuoSpectrum *self,
                         QuoPattern   pattern,
                         guint        nth_model)
{
  guint n_violated = quo_spectrum_n_violated (self, pattern, nth_model);
  guint n = quo_spectrum_n_seeds (self) - quo_spectrum_n_undecided (self, pattern, nth_model);
  gboolean is_void = quo_spectrum_voids_guarantee (self, pattern, quo_spectrum_models[nth_model]);
  g_autofree char *text = NULL;

  if (quo_spectrum_problem (self, pattern) != NULL)
    return g_strdup ("–");
  if (n_violated > 0)
    /* TRANSLATORS: a consistency model was violated in so many runs */
    text = g_strdup_printf (_("violated in %u of %u"), n_violated, n);
  else if (!is_void && quo_pattern_guarantees (pattern, quo_spectrum_models[nth_model]))
    text = g_strdup (_("guaranteed"));
  else if (n > 0)
    /* TRANSLATORS: a consistency model held in so many runs */
    text = g_strdup_printf (_("held in %u of %u"), n, n);
  else
    text = g_strdup (_("undecided"));

  return g_strconcat (text, is_void ? "*" : "", NULL);
}

/* Grades a latency against a strong write, which takes at least a round trip to a
 * majority. */
static Grade
grade_latency (double latency,
               double strong)
{
  if (latency > 0.7 * strong)
    return HIGH;

  return latency > 0.25 * strong ? MEDIUM : LOW;
}

static Grade
grade_share (double share)
{
  if (share >= 0.95)
    return HIGH;

  return share >= 0.75 ? MEDIUM : LOW;
}

/* An explanation states what was measured. It names no cause, because no cause is measured. */
static const char not_measured[] = N_("not measured in these runs");
static const char no_reads[] = N_("writes were measured, but reads were not");
static const char no_writes[] = N_("reads were measured, but writes were not");
static const char no_baseline[] = N_("the rule of thumb refers to a pattern that was not "
                                     "measured");
static const char too_variable[] = N_("the runs vary too much to confirm the rule of thumb");
static const char like_causal[] = N_("not clearly more available than causal consistency");

/* Returns NULL if both were measured. */
static const char *
explain_missing (double reads,
                 double writes)
{
  if (isnan (reads))
    return isnan (writes) ? not_measured : no_reads;

  return isnan (writes) ? no_writes : NULL;
}

/* Whether the confidence interval of a share spans several ratings. */
static gboolean
is_variable (QuoSpectrum *self,
             QuoPattern   pattern,
             QuoCost      cost)
{
  double margin;
  double share = quo_spectrum_get (self, pattern, cost, &margin);

  return !isnan (margin) && grade_share (share - margin) != grade_share (share + margin);
}

/* Whether the whole confidence interval of a share is below the rating “high”. */
static gboolean
is_below_high (QuoSpectrum *self,
               QuoPattern   pattern,
               QuoCost      cost)
{
  double margin;
  double share = quo_spectrum_get (self, pattern, cost, &margin);

  return grade_share (isnan (margin) ? share : share + margin) < HIGH;
}

static const char *
compare_with_eventual (QuoSpectrum *self,
                       double       read,
                       double       write)
{
  double other_read = quo_spectrum_get (self, QUO_PATTERN_EVENTUAL, QUO_COST_READ, NULL);
  double other_write = quo_spectrum_get (self, QUO_PATTERN_EVENTUAL, QUO_COST_WRITE, NULL);

  if (isnan (other_read) || isnan (other_write))
    return no_baseline;
  if (write < 0.8 * other_write)
    return read < 0.8 * other_read
           ? NULL : N_("only writes are clearly faster than under eventual consistency");

  return read < 0.8 * other_read
         ? N_("only reads are clearly faster than under eventual consistency")
         : N_("not clearly faster than eventual consistency");
}

static const char *
explain_latency (QuoSpectrum *self,
                 QuoPattern   pattern,
                 Grade        expected)
{
  double strong = quo_spectrum_get (self, QUO_PATTERN_STRONG, QUO_COST_WRITE, NULL);
  double read = quo_spectrum_get (self, pattern, QUO_COST_READ, NULL);
  double write = quo_spectrum_get (self, pattern, QUO_COST_WRITE, NULL);
  Grade reads = grade_latency (read, strong);
  Grade writes = grade_latency (write, strong);

  if (explain_missing (read, write) != NULL)
    return explain_missing (read, write);
  if (expected == LOWEST)
    return compare_with_eventual (self, read, write);
  if (isnan (strong) || strong == 0)
    return no_baseline;
  if (reads == expected && writes == expected)
    return NULL;
  if (reads == LOW && writes == HIGH)
    return N_("reads are much faster than a strongly consistent write, but writes are not");
  if (reads == LOW && writes == LOW)
    return N_("reads and writes are much faster than a strongly consistent write");

  return N_("with this network and workload, the measurement contradicts the rule of thumb");
}

static const char *
explain_availability (QuoSpectrum *self,
                      QuoPattern   pattern,
                      Grade        expected)
{
  double margin;
  double share = quo_spectrum_get (self, pattern, QUO_COST_NODE_DOWN, &margin);
  double causal = quo_spectrum_get (self, QUO_PATTERN_CAUSAL, QUO_COST_NODE_DOWN, NULL);
  Grade least = grade_share (isnan (margin) ? share : share - margin);
  Grade most = grade_share (isnan (margin) ? share : share + margin);

  if (isnan (share))
    return not_measured;
  if (expected == HIGHEST && isnan (causal))
    return no_baseline;
  if (most < MIN (expected, HIGH))
    return N_("with a node down, availability is lower than the rule of thumb predicts");
  if (expected == HIGHEST && share <= causal + 0.01)
    return like_causal;
  if (least > expected)
    return N_("with a node down, availability is higher than the rule of thumb predicts");

  return least == most ? NULL : too_variable;
}

static const char *
explain_partition (QuoSpectrum *self,
                   QuoPattern   pattern,
                   Grade        expected)
{
  double reads = quo_spectrum_get (self, pattern, QUO_COST_SMALL_READS, NULL);
  double writes = quo_spectrum_get (self, pattern, QUO_COST_SMALL_WRITES, NULL);
  double causal = quo_spectrum_get (self, QUO_PATTERN_CAUSAL, QUO_COST_SMALL_READS, NULL)
                  + quo_spectrum_get (self, QUO_PATTERN_CAUSAL, QUO_COST_SMALL_WRITES, NULL);

  if (explain_missing (reads, writes) != NULL)
    return explain_missing (reads, writes);
  if (expected == HIGHEST && isnan (causal))
    return no_baseline;
  if (expected >= HIGH
      && (is_below_high (self, pattern, QUO_COST_SMALL_READS)
          || is_below_high (self, pattern, QUO_COST_SMALL_WRITES)))
    return N_("in a minority partition, availability is lower than the rule of thumb predicts");
  if (is_variable (self, pattern, QUO_COST_SMALL_READS)
      || is_variable (self, pattern, QUO_COST_SMALL_WRITES))
    return too_variable;
  if (expected == HIGHEST && reads + writes <= causal + 0.02)
    return like_causal;
  /* Reading without writing is what the textbook's “medium” comes to. */
  if (grade_share (reads) == HIGH && writes < 0.5)
    return expected == MEDIUM ? NULL : N_("the minority side serves reads, but most writes fail");
  if (grade_share (reads) == MIN (expected, HIGH) && grade_share (writes) == MIN (expected, HIGH))
    return NULL;

  return N_("with this network and workload, the measurement contradicts the rule of thumb");
}

/**
 * quo_spectrum_textbook:
 * @self: a spectrum with figures
 * @pattern: a pattern that was run
 * @column: a column of the textbook's table
 * @ret_why: (out) (transfer none) (nullable): how what was measured differs, or that it
 *   was not measured, to be translated; %NULL when it agrees
 *
 * Returns: whether the textbook's word is right
 */
QuoMatch
quo_spectrum_textbook (QuoSpectrum  *self,
                       QuoPattern    pattern,
                       QuoTextbook   column,
                       const char  **ret_why)
{
  Grade expected;

  g_return_val_if_fail ((guint) pattern < QUO_N_PATTERNS, QUO_MATCH_UNKNOWN);
  g_return_val_if_fail ((guint) column < QUO_N_TEXTBOOK && ret_why != NULL,
                        QUO_MATCH_UNKNOWN);

  expected = textbook[pattern][column];
  if (column == QUO_TEXTBOOK_LATENCY)
    *ret_why = explain_latency (self, pattern, expected);
  else if (column == QUO_TEXTBOOK_AVAILABILITY)
    *ret_why = explain_availability (self, pattern, expected);
  else
    *ret_why = explain_partition (self, pattern, expected);

  if (*ret_why == not_measured || *ret_why == no_reads || *ret_why == no_writes
      || *ret_why == no_baseline || *ret_why == too_variable)
    return QUO_MATCH_UNKNOWN;

  return *ret_why == NULL ? QUO_MATCH_AGREES : QUO_MATCH_DIFFERS;
}

static gboolean
is_comparable (QuoSpectrum *self,
               QuoCost      cost)
{
  return !isnan (quo_spectrum_get (self, QUO_PATTERN_STRONG, cost, NULL))
         && !isnan (quo_spectrum_get (self, QUO_PATTERN_EVENTUAL, cost, NULL));
}

/**
 * quo_spectrum_sentence:
 * @self: a spectrum with figures
 *
 * Returns: (transfer full) (nullable): the conclusion; %NULL when
 *   there is nothing to compare
 */
char *
quo_spectrum_sentence (QuoSpectrum *self)
{
  QuoCost cost = is_comparable (self, QUO_COST_WRITE) ? QUO_COST_WRITE : QUO_COST_READ;
  g_autofree char *strong = NULL;
  g_autofree char *eventual = NULL;

  if (!is_comparable (self, cost))
    return NULL;

  strong = quo_cost_format (cost, quo_spectrum_get (self, QUO_PATTERN_STRONG, cost, NULL));
  eventual = quo_cost_format (cost, quo_spectrum_get (self, QUO_PATTERN_EVENTUAL, cost, NULL));

  return g_strdup_printf (
    cost == QUO_COST_WRITE
      ? _("The median write latency is %s under Strong and %s under Eventual.")
      : _("The median read latency is %s under Strong and %s under Eventual."),
    strong, eventual);
}

/**
 * quo_spectrum_explain_order:
 * @self: a spectrum with figures
 *
 * Returns: (transfer full) (nullable): a note on the largest case in which a stronger pattern has
 *   more stale reads than a weaker one; %NULL if there is no such case
 */
char *
quo_spectrum_explain_order (QuoSpectrum *self)
{
  double shares[QUO_N_PATTERNS], margins[QUO_N_PATTERNS], largest = 0;
  QuoPattern stronger = 0, weaker = 0;
  const char *cause = NULL;

  for (QuoPattern p = 0; p < QUO_N_PATTERNS; p++)
    {
      shares[p] = quo_spectrum_get (self, p, QUO_COST_OLD, &margins[p]);
      for (QuoPattern q = 0; q < p; q++)
        if (round (100 * shares[q]) - round (100 * shares[p]) > largest
            && quo_pattern_spec (q)->models != quo_pattern_spec (p)->models)
          {
            largest = round (100 * shares[q]) - round (100 * shares[p]);
            stronger = q;
            weaker = p;
          }
    }
  if (largest == 0)
    return NULL;

  if (!(shares[stronger] - shares[weaker] > hypot (margins[stronger], margins[weaker])))
    cause = _("The difference is within the margin of error.");
  else if (stronger == QUO_PATTERN_EVENTUAL)
    cause = _("Gossip delays each write until its next round, whereas best effort sends it at "
              "once but never repairs a loss.");

  g_autofree char *text = g_strdup_printf (
    _("%s has more stale reads than %s, although it is stronger. Its model restricts which values "
      "a read may return, not how soon writes arrive."),
    _(quo_pattern_spec (stronger)->title), _(quo_pattern_spec (weaker)->title));

  return quo_join_sentences (text, cause);
}
