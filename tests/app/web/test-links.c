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
  g_autofree char *text = quo_link_decode (row[COLUMN_FRAGMENT], &kind, NULL);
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
  g_autofree char *found = quo_link_decode (fragment, &kind, &error);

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
      g_autofree char *fragment = quo_link_encode (QUO_LINK_EXERCISE, text);
      QuoLinkKind kind = QUO_LINK_START;
      g_autofree char *found = quo_link_decode (fragment, &kind, NULL);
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
      g_autofree char *fragment = quo_link_encode (QUO_LINK_EXERCISE, text);
      QuoLinkKind kind = QUO_LINK_START;
      g_autoptr (GError) error = NULL;
      g_autofree char *found = quo_link_decode (fragment, &kind, &error);

      if (excess == 0)
        g_assert_true (g_strcmp0 (found, text) == 0);
      else
        g_assert_error (error, G_IO_ERROR, G_IO_ERROR_MESSAGE_TOO_LARGE);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/app/web/links/stored-links-open-whole", stored_links_open_whole);
  g_test_add_func ("/app/web/links/a-link-is-whole-or-refused", a_link_is_whole_or_refused);
  g_test_add_func ("/app/web/links/the-limit-is-exact", the_limit_is_exact);
  return g_test_run ();
}
