/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/sentences.h"

static const struct
{
  const char *first;
  const char *second;
  const char *joined;
} pairs[] = {
  { "A crashed", "B leads", "A crashed. B leads" },
  { "A crashed.", "B leads.", "A crashed. B leads." },
  { "Who leads?", "B does", "Who leads? B does" },
  { "A has 1, 2, …", "B has 3", "A has 1, 2, … B has 3" },
  { "A wrote “tea”", "B read it", "A wrote “tea”. B read it" },
  { "A wrote 茶", "B read it", "A wrote 茶. B read it" },
  { "Aは停止した。", "Bが引き継ぐ", "Aは停止した。Bが引き継ぐ" },
  { "", "B leads", "B leads" },
  { "A crashed", "", "A crashed" },
  { NULL, "B leads", "B leads" },
  { "A crashed", NULL, "A crashed" },
  { NULL, NULL, NULL },
};

static void
one_stop_separates_two_sentences (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (pairs); i++)
    {
      g_autofree char *joined = quo_join_sentences (pairs[i].first, pairs[i].second);

      g_assert_cmpstr (joined, ==, pairs[i].joined);
    }
}

static void
a_sentence_is_ended_once (void)
{
  g_autofree char *once = quo_end_sentence ("A crashed");
  g_autofree char *twice = quo_end_sentence (once);
  g_autofree char *empty = quo_end_sentence ("");

  g_assert_cmpstr (once, ==, "A crashed.");
  g_assert_cmpstr (twice, ==, once);
  g_assert_cmpstr (empty, ==, "");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/base/sentences/one-stop-separates-two-sentences",
                   one_stop_separates_two_sentences);
  g_test_add_func ("/core/base/sentences/a-sentence-is-ended-once", a_sentence_is_ended_once);
  return g_test_run ();
}
