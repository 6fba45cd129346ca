/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The gaps between heartbeats give a distribution, and that gives phi (Hayashibara
 * et al. 2004). */

#include "protocol/phi-accrual/phi-private.h"

#include "base/exact.h"

#include <math.h>

/* Phi is shown up to 99.9. */
#define TENTHS_MAX 999
/* Fewer gaps than this say too little about their deviation. */
#define N_GAPS_TRUSTED 5

/* The window slides, and two running sums give its mean and its variance. */
void
quo_phi_add_gap (Window        *self,
                 const Options *options,
                 double         gap)
{
  g_assert (gap >= 0 && options->window > 0);
  g_array_append_val (self->gaps, gap);
  self->sum += gap;
  self->sum_of_squares += gap * gap;
  while (self->gaps->len > options->window)
    {
      double oldest = g_array_index (self->gaps, double, 0);

      self->sum -= oldest;
      self->sum_of_squares -= oldest * oldest;
      g_array_remove_index (self->gaps, 0);
    }
}

double
quo_phi_mean (const Window *self)
{
  g_assert (self->gaps->len > 0);

  return self->sum / self->gaps->len;
}

/* Without a lower limit, regular heartbeats would make the least delay look like a
 * crash. The square root is exact by IEEE 754, so it is the same on every machine. */
double
quo_phi_deviation (const Window  *self,
                   const Options *options)
{
  double mean = quo_phi_mean (self);
  double variance = self->sum_of_squares / self->gaps->len - mean * mean;
  double least = (double) options->min_deviation;

  if (self->gaps->len < N_GAPS_TRUSTED)
    least = MAX (least, mean / 4);

  return variance > least * least ? sqrt (variance) : least;
}

static double
compute_quantile (double phi)
{
  return quo_normal_quantile (quo_exact_exp (-phi * G_LN10));
}

/* Every judgment needs several quantiles, and nearly all are for a whole number of tenths. */
static double
find_quantile (double phi)
{
  static double by_tenths[TENTHS_MAX + 1];
  static gsize is_filled;
  guint tenths = (guint) MIN (phi * 10 + 0.5, TENTHS_MAX);

  if (tenths / 10.0 != phi)
    return compute_quantile (phi);
  if (g_once_init_enter (&is_filled))
    {
      for (guint i = 1; i <= TENTHS_MAX; i++)
        by_tenths[i] = compute_quantile (i / 10.0);
      g_once_init_leave (&is_filled, TRUE);
    }
  return by_tenths[tenths];
}

/* Returns the silence that a gap exceeds with a probability of 10 to the -phi. */
QuoTime
quo_phi_silence (const Window  *self,
                 const Options *options,
                 double         phi)
{
  double silence = quo_phi_mean (self);

  g_assert (phi > 0);
  if (options->model == MODEL_EXPONENTIAL)
    silence *= phi * G_LN10;
  else
    silence -= quo_phi_deviation (self, options) * find_quantile (phi);

  return options->acceptable_pause + (QuoTime) CLAMP (silence, 1, 1e18);
}

/* Returns phi in tenths, rounded down, by bisection on quo_phi_silence (). */
guint
quo_phi_tenths (const Window  *self,
                const Options *options,
                QuoTime        silence)
{
  guint low = 0;
  guint high = TENTHS_MAX + 1;

  /* Most of the time phi is 0, so the first probe is the lowest. */
  for (guint probe = 1; high - low > 1; probe = (low + high) / 2)
    {
      if (quo_phi_silence (self, options, probe / 10.0) <= silence)
        low = probe;
      else
        high = probe;
    }

  return low;
}
