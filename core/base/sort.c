/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A radix sort, least significant digit first. */

#include "base/sort.h"

#include <stdlib.h>
#include <string.h>

#define DIGIT_BITS 11
#define N_DIGITS   (1u << DIGIT_BITS)

/* Below this length, clearing the counts costs more than comparing the values. */
#define RADIX_MIN 512

static int
compare (const void *a, const void *b)
{
  double x = *(const double *) a, y = *(const double *) b;

  return (x > y) - (x < y);
}

/* The bits of an IEEE 754 number sort like the number once the sign is flipped, and with it all
 * other bits of a negative number. */
static inline guint
digit_of (double value, guint shift)
{
  guint64 bits;

  memcpy (&bits, &value, sizeof bits);
  bits ^= -(bits >> 63) | G_GUINT64_CONSTANT (1) << 63;

  return (guint) (bits >> shift) & (N_DIGITS - 1);
}

/* Returns FALSE, and leaves @to alone, if all values have the same digit. */
static gboolean
distribute (const double *from, double *to, gsize n, guint shift)
{
  gsize next[N_DIGITS + 1] = { 0 };

  for (gsize i = 0; i < n; i++)
    next[digit_of (from[i], shift) + 1]++;
  if (next[digit_of (from[0], shift) + 1] == n)
    return FALSE;
  for (guint i = 1; i < N_DIGITS; i++)
    next[i] += next[i - 1];
  for (gsize i = 0; i < n; i++)
    to[next[digit_of (from[i], shift)]++] = from[i];

  return TRUE;
}

/**
 * quo_sort_doubles:
 * @values: (array length=n): no NaN
 * @n: how many
 *
 * Sorts in ascending order.
 *
 * Complexity: O(n) time and memory.
 */
void
quo_sort_doubles (double *values, gsize n)
{
  if (n < RADIX_MIN)
    {
      if (n > 1)
        qsort (values, n, sizeof *values, compare);
      return;
    }

  g_autofree double *spare = g_new (double, n);
  double *sorted = values;

  for (guint shift = 0; shift < 64; shift += DIGIT_BITS)
    {
      double *other = sorted == values ? spare : values;

      if (distribute (sorted, other, n, shift))
        sorted = other;
    }
  if (sorted != values)
    memcpy (values, sorted, n * sizeof *values);
}
