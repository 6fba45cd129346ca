/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/parts.h"

static void
test_reads_and_writes (void)
{
  g_autoptr (GPtrArray) parts = quo_parts_parse ("read x,write y 1, read y");
  const QuoPart *write = parts->pdata[1];

  g_assert_cmpuint (parts->len, ==, 3);
  g_assert_true (write->is_write);
  g_assert_cmpstr (write->key, ==, "y");
  g_assert_cmpstr (write->value, ==, "1");
}

static void
test_anything_else (void)
{
  static const char * const others[] = {
    "", "x", "read", "read x y", "write x", "write x 1 2", "read x,", "reads x", "read  x",
  };
  g_autoptr (GString) many = g_string_new ("read x");

  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    g_assert_null (quo_parts_parse (others[i]));
  for (guint i = 0; i < QUO_PARTS_MAX; i++)
    g_string_append (many, ", read x");
  g_assert_null (quo_parts_parse (many->str));
}

static void
test_answers (void)
{
  g_autoptr (GPtrArray) parts = quo_parts_parse ("read x, write z 5, read y");
  g_autoptr (GPtrArray) again = quo_parts_parse ("read x, read y");
  g_autoptr (GString) answer = g_string_new (NULL);

  quo_parts_add_answer (answer, "x", "a=b");
  quo_parts_add_answer (answer, "y", NULL);
  quo_parts_take_answer (parts, answer->str);
  g_assert_cmpstr (((QuoPart *) parts->pdata[0])->value, ==, "a=b");
  g_assert_cmpstr (((QuoPart *) parts->pdata[1])->value, ==, "5");
  g_assert_cmpstr (((QuoPart *) parts->pdata[2])->value, ==, "");

  /* Who asks again is told only that it has committed. */
  quo_parts_take_answer (again, "committed");
  g_assert_null (((QuoPart *) again->pdata[0])->value);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/core/sim/parts/reads-and-writes-are-told-apart",
                   test_reads_and_writes);
  g_test_add_func ("/core/sim/parts/anything-else-is-no-list-of-parts",
                   test_anything_else);
  g_test_add_func ("/core/sim/parts/reads-get-what-was-answered", test_answers);

  return g_test_run ();
}
