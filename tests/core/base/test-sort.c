/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/random.h"
#include "base/sort.h"

#include <math.h>
#include <stdlib.h>

static int
compare (const void *a, const void *b)
{
  double x = *(const double *) a, y = *(const double *) b;

  return (x > y) - (x < y);
}

/* Each kind leaves other digits equal in all values, so that other passes are skipped. */
static double
draw (QuoStream *stream, guint kind)
{
  double integer = (double) quo_stream_bounded (stream, 2001) - 1000;

  switch (kind)
    {
    case 0:
      return 7;
    case 1:
      return integer;
    case 2:
      return 1 + quo_unit (quo_stream_next (stream));
    default:
      return ldexp (quo_unit (quo_stream_next (stream)) - 0.5, (int) integer);
    }
}

static void
test_equals_qsort (void)
{
  static const gsize lengths[] = { 1, 2, 511, 512, 5000 };
  QuoStream stream = { 1, 0 };

  quo_sort_doubles (NULL, 0);
  for (guint kind = 0; kind < 4; kind++)
    for (guint i = 0; i < G_N_ELEMENTS (lengths); i++)
      {
        gsize n = lengths[i];
        g_autofree double *found = g_new (double, n);
        g_autofree double *expected = g_new (double, n);

        for (gsize k = 0; k < n; k++)
          found[k] = expected[k] = draw (&stream, kind);
        quo_sort_doubles (found, n);
        qsort (expected, n, sizeof *expected, compare);
        g_assert_cmpmem (found, n * sizeof *found, expected, n * sizeof *expected);
      }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/base/sort/equals-qsort", test_equals_qsort);

  return g_test_run ();
}
