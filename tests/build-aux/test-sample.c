/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* If QUORATE_FULL had no effect, the full suite would silently be the sample. */

#include "../common/sample.h"

static void
assert_selection (const char *variable, const char *letters, guint size)
{
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *selected = NULL;

  g_setenv ("QUORATE_FULL", variable, TRUE);
  for (const char *letter = "abcdefg"; *letter != '\0'; letter++)
    g_ptr_array_add (items, g_strndup (letter, 1));
  g_ptr_array_add (sample_array (items, 3), NULL);
  selected = g_strjoinv ("", (char **) items->pdata);
  g_assert_cmpstr (selected, ==, letters);
  g_assert_cmpuint (sample_size (1, 9), ==, size);
}

static void
follows_the_variable (void)
{
  assert_selection ("", "adg", 1);
  assert_selection ("0", "adg", 1);
  assert_selection ("1", "abcdefg", 9);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/build-aux/sample/follows-the-variable", follows_the_variable);
  return g_test_run ();
}
