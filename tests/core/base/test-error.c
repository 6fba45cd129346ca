/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/error.h"
#include "base/shorten.h"

#include <string.h>

static const char *known[] = {
  "latency", "loss", "duplication", "reordering", "bandwidth", "partition", "crash",
  "restart", "pause", "resume", "election-timeout", "é", NULL,
};

static void
test_typos (void)
{
  static const struct
  {
    const char *name;
    const char *nearest;
  } cases[] = {
    { "latncy", "latency" }, { "latencyy", "latency" }, { "ltaency", "latency" },
    { "Latency", "latency" }, { "los", "loss" }, { "crsah", "crash" },
    { "election_timeout", "election-timeout" }, { "electionTimeout", "election-timeout" },
    { "restrat", "restart" }, { "parttion", "partition" },
    { "frobnicate", NULL }, { "x", NULL }, { "", NULL }, { "é", "é" },
    { "\xff\xff", NULL },
    { "a-name-that-is-so-very-long-that-it-cannot-be-a-typo-of-any-of-ours", NULL },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    g_assert_cmpstr (quo_nearest_name (cases[i].name, known), ==, cases[i].nearest);
}

static void
test_first_wins (void)
{
  const char *names[] = { "abcx", "abcy", "abcz", NULL };

  g_assert_cmpstr (quo_nearest_name ("abcw", names), ==, "abcx");
  g_assert_cmpstr (quo_nearest_name ("abcz", names), ==, "abcz");
}

static void
test_quote (void)
{
  g_autofree char *plain = quo_quote_value ("3 apples");
  g_autofree char *wrong = quo_quote_value ("a\xff\nb");
  g_autofree char *huge = g_strnfill (1000000, 'x');
  g_autofree char *cut = quo_quote_value (huge);

  g_assert_cmpstr (plain, ==, "“3 apples”");
  g_assert_cmpstr (wrong, ==, "“a\xef\xbf\xbd\xef\xbf\xbd" "b”");
  g_assert_cmpint (g_utf8_strlen (cut, -1), ==, 40 + 3);
  g_assert_true (g_str_has_suffix (cut, "x…”"));
}

/* The cut must not fall inside a letter of several bytes. */
static void
test_shorten (void)
{
  g_autofree char *whole = quo_shorten_text ("Grüße", 5);
  g_autofree char *cut = quo_shorten_text ("Grüße!", 5);
  g_autofree char *one = quo_shorten_text ("Grüße", 1);

  g_assert_cmpstr (whole, ==, "Grüße");
  g_assert_cmpstr (cut, ==, "Grüß…");
  g_assert_cmpstr (one, ==, "…");
}

/* An escape sequence, a line feed, the 8-bit form of an escape; letters stay. */
static void
test_visible (void)
{
  g_autofree char *visible = quo_visible_text ("Grüße\x1b[31m\n\xc2\x9b!");

  g_assert_cmpstr (visible, ==, "Grüße\xef\xbf\xbd[31m\xef\xbf\xbd\xef\xbf\xbd!");
}

static void
test_quote_is_valid (void)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < 100; i++)
    {
      g_autofree char *quoted = quo_quote_value (text->str);

      g_assert_true (g_utf8_validate (quoted, -1, NULL));
      g_assert_cmpint (g_utf8_strlen (quoted, -1), <=, 43);
      g_string_append_unichar (text, i % 2 == 0 ? 0x1f600 : 0xe9);
    }
  g_string_free (text, TRUE);
}

static void
lists_are_cut_between_items (void)
{
  static const struct
  {
    const char *text;
    guint n_max;
    const char *cut;
  } cases[] = {
    { "{10, 11, 12, 13, 14, 15}", 24, "{10, 11, 12, 13, 14, 15}" },
    { "{10, 11, 12, 13, 14, 15}", 23, "{10, 11, 12, … 3 more}" },
    { "{10, 11, 12, … 3 more}", 20, "{10, 11, … 4 more}" },
    { "x → [10 11 12 13 14 15 16]; y", 21, "x → [10 11 … 5 more]…" },
    { "[[1,2],[3,4],[5,6],[7,8]]", 20, "[[1,2], … 3 more]" },
    { "{\"a\":[10,11,12,13,14,15,16]}", 23, "{\"a\":[10,11, … 5 more]…" },
    { "[\"a, b\", \"c]\", \"d\", \"eeeeee\"]", 20, "[\"a, b\", … 3 more]" },
    { "[10 11 12 13 14 15 16] + [10 11]", 28, "[10 11 … 5 more] + [10 11]" },
    { "[10 11] + [10 11 12 13 14 15 16]", 28, "[10 11] + [10 11 … 5 more]" },
    { "[10 11 12 13 14 15] + [20 21 22 23 24 25]", 33, "[10 11 … 4 more] + [20 … 5 more]" },
    { "[1] is not the long part", 12, "[1] is not …" },
    { "[10 11 12 13 14 15 …]", 16, "[10 11 12 13 14…" },
    { "{10, 11, 12, 13, 14", 16, "{10, 11, 12, 13…" },
    { "milk|green tea|eggs|butter", 26, "milk|green tea|eggs|butter" },
    { "milk|green tea|eggs|butter", 25, "milk|green tea| … 2 more" },
    { "milk | green tea | … 2 more", 20, "milk | … 3 more" },
    { "milk + green tea + eggs", 20, "milk + … 2 more" },
    { "milk|tea :)|eggs|butter", 16, "milk|tea :)|egg…" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *cut = quo_shorten_value (cases[i].text, cases[i].n_max);

      g_assert_cmpstr (cut, ==, cases[i].cut);
    }
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/base/error/typos-find-their-name", test_typos);
  g_test_add_func ("/core/base/error/first-of-equally-near-names-wins", test_first_wins);
  g_test_add_func ("/core/base/error/quoted-value-is-short-and-printable", test_quote);
  g_test_add_func ("/core/base/error/quoted-value-is-valid-utf-8", test_quote_is_valid);
  g_test_add_func ("/core/base/error/visible-text-moves-no-terminal", test_visible);
  g_test_add_func ("/core/base/error/shortened-text-has-the-length", test_shorten);
  g_test_add_func ("/base/error/lists-are-cut-between-items", lists_are_cut_between_items);

  return g_test_run ();
}
