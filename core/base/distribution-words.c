/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A distribution in a few words. */

#include "base/distribution-private.h"

#include "base/gettext.h"

#include <string.h>

/* "150–300 ms": a unit that both have is written once. */
static char *
describe_pair (const char *separator,
               QuoTime     a,
               QuoTime     b)
{
  g_autofree char *a_text = quo_time_format_short (a, 3);
  g_autofree char *b_text = quo_time_format_short (b, 3);
  const char *a_unit = strchr (a_text, ' ');
  const char *b_unit = strchr (b_text, ' ');

  if (a == 0 && b_unit != NULL)
    return g_strdup_printf ("0%s%s", separator, b_text);
  if (a_unit == NULL || b_unit == NULL || strcmp (a_unit, b_unit) != 0)
    return g_strdup_printf ("%s%s%s", a_text, separator, b_text);
  return g_strdup_printf ("%.*s%s%s", (int) (a_unit - a_text), a_text, separator, b_text);
}

static char *
describe_mixture (const QuoDistribution *self)
{
  GString *text = g_string_new (NULL);
  double total = 0;

  for (guint i = 0; i < self->n; i++)
    total += self->weights[i];
  for (guint i = 0; i < self->n; i++)
    {
      g_autofree char *part = quo_distribution_describe (self->parts[i]);
      char share[G_ASCII_DTOSTR_BUF_SIZE];

      g_ascii_formatd (share, sizeof share, "%.3g", 100 * self->weights[i] / total);
      g_string_append_printf (text, "%s%s %% %s", i == 0 ? "" : ", ", share, part);
    }

  return g_string_free (text, FALSE);
}

/**
 * quo_distribution_describe:
 * @self: the distribution
 *
 * Describes it in a few translated words, with three digits of each time:
 * "10 ± 2 ms", "150–300 ms".
 *
 * Returns: (transfer full): the text
 */
char *
quo_distribution_describe (const QuoDistribution *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_autofree char *a = quo_time_format_short (self->a, 3);
  g_autofree char *part = NULL;
  g_autofree char *other = NULL;
  char shape[G_ASCII_DTOSTR_BUF_SIZE];

  g_ascii_formatd (shape, sizeof shape, "%.3g", self->shape);

  switch (self->kind)
    {
    case QUO_DISTRIBUTION_UNIFORM:
      return self->a == self->b ? g_strdup (a) : describe_pair ("–", self->a, self->b);
    case QUO_DISTRIBUTION_NORMAL:
      return self->b == 0 ? g_strdup (a) : describe_pair (" ± ", self->a, self->b);
    case QUO_DISTRIBUTION_LOG_NORMAL:
      return g_strdup_printf (_("log-normal, median %s, σ %s"), a, shape);
    case QUO_DISTRIBUTION_EXPONENTIAL:
      return g_strdup_printf (_("exponential, mean %s"), a);
    case QUO_DISTRIBUTION_PARETO:
      return g_strdup_printf (_("Pareto, minimum %s, α %s"), a, shape);
    case QUO_DISTRIBUTION_MIXTURE:
      return describe_mixture (self);
    case QUO_DISTRIBUTION_EMPIRICAL:
      part = quo_time_format_short (quo_distribution_quantile (self, 0.5), 3);
      other = quo_time_format_short (quo_distribution_quantile (self, 0.99), 3);
      return g_strdup_printf (_("empirical, median %s, 99th percentile %s"), part, other);
    case QUO_DISTRIBUTION_SHIFTED:
      part = quo_distribution_describe (self->parts[0]);
      return g_strdup_printf ("%s + %s", a, part);
    case QUO_DISTRIBUTION_CONSTANT:
    default:
      return g_strdup (a);
    }
}
