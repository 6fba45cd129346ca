/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Links are stored data, and untrusted input. */

#include "browser.h"
#include "scenario/link.h"

#include <string.h>

#define SEED        112
#define N_TEXTS     200
#define LETTERS_MAX 60

enum
{
  COLUMN_SCREEN,
  COLUMN_DIGEST,
  COLUMN_FRAGMENT,
  N_COLUMNS
};

static void
check_stored (char **row)
{
  g_autoptr (Browser) browser = browser_new (row[COLUMN_FRAGMENT]);
  g_autofree char *notice = browser_read (browser, "notice");
  QuoLinkKind kind = QUO_LINK_START;
  g_autofree char *text = quo_link_decode (row[COLUMN_FRAGMENT], &kind, NULL, NULL);
  g_autofree char *digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);

  g_assert_cmpstr (notice, ==, "");
  g_assert_cmpstr (browser_part (browser, "screen"), ==, row[COLUMN_SCREEN]);
  g_assert_cmpstr (digest, ==, row[COLUMN_DIGEST]);
}

static void
stored_links_open_whole (void)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "compat", "links.tsv", NULL);
  g_autofree char *table = NULL;
  guint n_links = 0;

  g_assert_true (g_file_get_contents (path, &table, NULL, NULL));

  g_auto (GStrv) lines = g_strsplit (table, "\n", -1);

  for (char **line = lines; **line != '\0'; line++)
    {
      g_auto (GStrv) row = g_strsplit (*line, "\t", -1);

      if (**line == '#')
        continue;
      g_assert_cmpuint (g_strv_length (row), ==, N_COLUMNS);
      check_stored (row);
      n_links++;
    }
  g_assert_cmpuint (n_links, >, 0);
}

static char *
make_text (GRand *random)
{
  static const char *const letters[] = { "a", "b", " ", "\n", "\"", "%", "#", "é", "値", "😀" };
  GString *text = g_string_new (NULL);

  for (int n = g_rand_int_range (random, 0, LETTERS_MAX); n > 0; n--)
    g_string_append (text, letters[g_rand_int_range (random, 0, G_N_ELEMENTS (letters))]);
  return g_string_free (text, FALSE);
}

/* The last digits may hold only bits that no reader needs. */
static void
assert_whole_or_refused (const char *fragment, const char *text)
{
  QuoLinkKind kind = QUO_LINK_START;
  g_autoptr (GError) error = NULL;
  g_autofree char *found = quo_link_decode (fragment, &kind, NULL, &error);

  if (found != NULL)
    g_assert_cmpstr (found, ==, text);
  else
    g_assert_nonnull (strstr (error->message, "damaged"));
}

static void
a_link_is_whole_or_refused (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (SEED);

  for (guint i = 0; i < N_TEXTS; i++)
    {
      g_autofree char *text = make_text (random);
      g_autofree char *fragment = quo_link_encode (QUO_LINK_EXERCISE, text, NULL);
      QuoLinkKind kind = QUO_LINK_START;
      g_autofree char *found = quo_link_decode (fragment, &kind, NULL, NULL);
      char *digits = strchr (fragment, '=') + 1;

      g_assert_cmpstr (found, ==, text);
      g_assert_cmpint (kind, ==, QUO_LINK_EXERCISE);
      g_assert_true (g_ascii_isalnum (digits[strlen (digits) - 1]));
      for (char *end = digits + strlen (digits) - 1; end >= digits; end--)
        {
          *end = *end == 'A' ? 'B' : 'A';
          assert_whole_or_refused (fragment, text);
          *end = '\0';
          assert_whole_or_refused (fragment, text);
        }
    }
}

static void
the_limit_is_exact (void)
{
  for (gsize excess = 0; excess <= 1; excess++)
    {
      g_autofree char *text = g_strnfill (QUO_LINK_TEXT_BYTES_MAX + excess, 'a');
      g_autofree char *fragment = quo_link_encode (QUO_LINK_EXERCISE, text, NULL);
      QuoLinkKind kind = QUO_LINK_START;
      g_autoptr (GError) error = NULL;
      g_autofree char *found = quo_link_decode (fragment, &kind, NULL, &error);

      if (excess == 0)
        g_assert_true (g_strcmp0 (found, text) == 0);
      else
        g_assert_error (error, G_IO_ERROR, G_IO_ERROR_MESSAGE_TOO_LARGE);
    }
}

/* A link that is cut short must not open with its answer. */
static void
a_state_is_whole_or_refused (void)
{
  const QuoLinkState hidden = { .answer = (char *) "cut/2", .hides_answer = TRUE };
  g_autofree char *fragment = quo_link_encode (QUO_LINK_EXERCISE, "P1: a b", &hidden);
  const char *first = strchr (fragment, '=');
  guint n_opened = 0;

  for (char *end = fragment + strlen (fragment); end > first; *--end = '\0')
    {
      g_auto (QuoLinkState) state = { 0 };
      QuoLinkKind kind = QUO_LINK_START;
      g_autofree char *text = quo_link_decode (fragment, &kind, &state, NULL);

      if (text == NULL)
        continue;
      g_assert_cmpstr (text, ==, "P1: a b");
      g_assert_cmpstr (state.answer, ==, "cut/2");
      g_assert_true (state.hides_answer);
      n_opened++;
    }
  g_assert_cmpuint (n_opened, >, 0);
}

static void
punctuation_after_a_link_is_ignored (void)
{
  static const char *const endings[] = { ".", ")", ").", ",", "%3E", "!" };
  g_autofree char *fragment = quo_link_encode (QUO_LINK_EXERCISE, "P1: a b", NULL);

  for (guint i = 0; i < G_N_ELEMENTS (endings); i++)
    {
      QuoLinkKind kind = QUO_LINK_START;
      g_autofree char *named = g_strconcat ("start/raft", endings[i], NULL);
      g_autofree char *packed = g_strconcat (fragment, endings[i], NULL);
      g_autofree char *name = quo_link_decode (named, &kind, NULL, NULL);
      g_autofree char *text = quo_link_decode (packed, &kind, NULL, NULL);

      g_assert_cmpstr (name, ==, "start/raft");
      g_assert_cmpstr (text, ==, "P1: a b");
    }
}

static void
a_wrong_state_is_refused (void)
{
  static const char *const cases[][2] = {
    { "link2=name&colour=red&data=exercise", "damaged" },
    { "link2=name&model=a&model=b&data=exercise", "damaged" },
    { "link2=name&hide=0&data=exercise", "damaged" },
    { "link2=name&data=../start/raft", "damaged" },
    { "link2=other&data=exercise", "damaged" },
    { "link2=name&controls=999&data=course/stale-read", "does not offer" },
    { "link2=name&controls=0-0-0&data=course/stale-read", "does not offer" },
    { "link2=name&controls=0&data=start/raft", "does not offer" },
    { "link3=name&data=exercise", "newer version" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (Browser) browser = browser_new (cases[i][0]);
      g_autofree char *notice = browser_read (browser, "notice");

      g_assert_nonnull (strstr (notice, cases[i][1]));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/app/web/links/stored-links-open-whole", stored_links_open_whole);
  g_test_add_func ("/app/web/links/a-link-is-whole-or-refused", a_link_is_whole_or_refused);
  g_test_add_func ("/app/web/links/the-limit-is-exact", the_limit_is_exact);
  g_test_add_func ("/app/web/links/a-state-is-whole-or-refused", a_state_is_whole_or_refused);
  g_test_add_func ("/app/web/links/punctuation-after-a-link-is-ignored",
                   punctuation_after_a_link_is_ignored);
  g_test_add_func ("/app/web/links/a-wrong-state-is-refused", a_wrong_state_is_refused);
  return g_test_run ();
}
