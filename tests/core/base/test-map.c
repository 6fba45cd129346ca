/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/map.h"

#define N_KEYS 200

/* The keys include 0 and -1, and some differ only in their upper half. */
static gint64
key_at (int i)
{
  return i % 2 == 0 ? i / 2 - 50 : quo_map_pair (i, 7);
}

static void
test_like_an_array (void)
{
  g_auto (QuoMap) map = { NULL };
  gint64 values[N_KEYS] = { 0 };
  gboolean has[N_KEYS] = { FALSE };

  for (int step = 0; step < 5000; step++)
    {
      int i = g_test_rand_int_range (0, N_KEYS);
      gboolean sets = g_test_rand_bit ();
      gint64 key, value, sum = 0;
      guint n = 0;

      values[i] = sets ? g_test_rand_int_range (-2, 9) : 0;
      if (sets)
        g_assert_cmpint (quo_map_set (&map, key_at (i), values[i]), ==, !has[i]);
      else
        g_assert_cmpint (quo_map_remove (&map, key_at (i)), ==, has[i]);
      has[i] = sets;

      for (i = 0; i < N_KEYS; i++)
        {
          g_assert_cmpint (quo_map_contains (&map, key_at (i)), ==, has[i]);
          g_assert_cmpint (quo_map_get (&map, key_at (i)), ==, values[i]);
          n += has[i];
          sum += key_at (i) * values[i];
        }
      g_assert_cmpuint (map.len, ==, n);
      for (guint position = 0; quo_map_next (&map, &position, &key, &value); n--)
        sum -= key * value;
      g_assert_cmpuint (n, ==, 0);
      g_assert_cmpint (sum, ==, 0);
    }
}

static void
count_call (gpointer counter)
{
  ++*(int *) counter;
}

static void
test_pointers (void)
{
  QuoMap map = { NULL };
  int n_freed = 0;
  g_autofree int *made = quo_map_ensure (&map, 1, sizeof *made);

  g_assert_true (quo_map_ensure (&map, 1, sizeof *made) == made);
  quo_map_insert (&map, 2, &n_freed);
  g_assert_true (quo_map_steal (&map, 1) == made);
  quo_map_clear_full (&map, count_call);
  g_assert_cmpint (n_freed, ==, 1);
  g_assert_cmpint (*made, ==, 0);
  g_assert_null (quo_map_lookup (&map, 2));
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/base/map/agrees-with-an-array", test_like_an_array);
  g_test_add_func ("/core/base/map/frees-all-that-was-not-stolen", test_pointers);

  return g_test_run ();
}
