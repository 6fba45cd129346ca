/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The mean and the cumulative function of a distribution. */

#include "base/distribution-private.h"

#include "base/exact.h"

#include <math.h>

static double
normal_mean (double mean,
             double deviation)
{
  if (deviation == 0)
    return mean;

  double z = mean / deviation;
  double density = quo_exact_exp (-0.5 * z * z) * 0.3989422804014327;

  return mean * quo_normal_cumulative (z) + deviation * density;
}

static double
empirical_mean (const QuoDistribution *self)
{
  const QuoQuantile *points = self->points;
  guint last = self->n - 1;
  double sum = points[0].quantile * (double) points[0].time +
               (1 - points[last].quantile) * (double) points[last].time;

  for (guint i = 0; i < last; i++)
    sum += (points[i + 1].quantile - points[i].quantile) * 0.5 *
           ((double) points[i].time + (double) points[i + 1].time);
  return sum;
}

static double
distribution_mean (const QuoDistribution *self)
{
  double sum = 0;

  switch (self->kind)
    {
    case QUO_DISTRIBUTION_UNIFORM:
      return 0.5 * ((double) self->a + (double) self->b);
    case QUO_DISTRIBUTION_NORMAL:
      return normal_mean ((double) self->a, (double) self->b);
    case QUO_DISTRIBUTION_LOG_NORMAL:
      return (double) self->a * quo_exact_exp (0.5 * self->shape * self->shape);
    case QUO_DISTRIBUTION_PARETO:
      return self->shape <= 1 ? INFINITY
                              : (double) self->a * self->shape / (self->shape - 1);
    case QUO_DISTRIBUTION_MIXTURE:
      for (guint i = 0; i < self->n; i++)
        sum += (self->upto[i] - (i == 0 ? 0 : self->upto[i - 1])) *
               distribution_mean (self->parts[i]);
      return sum;
    case QUO_DISTRIBUTION_EMPIRICAL:
      return empirical_mean (self);
    case QUO_DISTRIBUTION_SHIFTED:
      return (double) self->a + distribution_mean (self->parts[0]);
    case QUO_DISTRIBUTION_CONSTANT:
    case QUO_DISTRIBUTION_EXPONENTIAL:
    default:
      return (double) self->a;
    }
}

/**
 * quo_distribution_mean:
 * @self: the distribution
 *
 * The mean, with what the cut at 0 does to a normal distribution. The cut of
 * long tails at %QUO_TIME_MAX is not counted.
 *
 * Returns: the mean; %QUO_TIME_NEVER when there is none or it is past
 *   %QUO_TIME_MAX
 */
QuoTime
quo_distribution_mean (const QuoDistribution *self)
{
  g_return_val_if_fail (self != NULL, 0);

  double mean = distribution_mean (self);

  return mean > (double) QUO_TIME_MAX ? QUO_TIME_NEVER : quo_to_time (mean);
}

static double
empirical_cumulative (const QuoDistribution *self,
                      double                 time)
{
  const QuoQuantile *points = self->points;
  guint i = 0;

  while (i < self->n && (double) points[i].time <= time)
    i++;
  if (i == 0)
    return 0;
  if (i == self->n)
    return 1;

  double share = (time - (double) points[i - 1].time) /
                 (double) (points[i].time - points[i - 1].time);

  return points[i - 1].quantile + share * (points[i].quantile - points[i - 1].quantile);
}

/**
 * quo_distribution_cumulative:
 * @self: the distribution
 * @time: any time
 *
 * The distribution function, of the times as real numbers (not rounded to
 * nanoseconds), for drawing and documentation; takes microseconds.
 *
 * Returns: the probability of a time up to @time
 */
double
quo_distribution_cumulative (const QuoDistribution *self,
                             QuoTime                time)
{
  double sum = 0;

  g_return_val_if_fail (self != NULL, 0);

  if (time < 0)
    return 0;
  if (time >= QUO_TIME_MAX)
    return 1;
  if (self->kind == QUO_DISTRIBUTION_MIXTURE)
    {
      for (guint i = 0; i < self->n; i++)
        sum += (self->upto[i] - (i == 0 ? 0 : self->upto[i - 1])) *
               quo_distribution_cumulative (self->parts[i], time);
      return MIN (sum, 1);
    }
  if (self->kind == QUO_DISTRIBUTION_SHIFTED)
    return time < self->a ? 0 : quo_distribution_cumulative (self->parts[0], time - self->a);

  double t = (double) time;
  double a = (double) self->a;

  switch (self->kind)
    {
    case QUO_DISTRIBUTION_UNIFORM:
      if (time >= self->b)
        return 1;
      return time < self->a ? 0 : (t - a) / (double) (self->b - self->a);
    case QUO_DISTRIBUTION_NORMAL:
      if (self->b == 0)
        return time >= self->a;
      return quo_normal_cumulative ((t - a) / (double) self->b);
    case QUO_DISTRIBUTION_LOG_NORMAL:
      if (self->shape == 0 || self->a == 0)
        return time >= self->a;
      return quo_normal_cumulative (quo_exact_log (t / a) / self->shape);
    case QUO_DISTRIBUTION_EXPONENTIAL:
      return self->a == 0 ? 1 : 1 - quo_exact_exp (-t / a);
    case QUO_DISTRIBUTION_PARETO:
      if (time < self->a)
        return 0;
      return self->a == 0 ? 1 : 1 - quo_exact_pow (a / t, self->shape);
    case QUO_DISTRIBUTION_EMPIRICAL:
      return empirical_cumulative (self, t);
    case QUO_DISTRIBUTION_CONSTANT:
    default:
      return time >= self->a;
    }
}
