/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/protocol.h"

#include <string.h>

/* Returns @value as the manual writes it, with commas between thousands. */
static char *
format_value (guint64 value)
{
  GString *text = g_string_new (NULL);

  g_string_printf (text, "%" G_GUINT64_FORMAT, value);
  for (gssize at = (gssize) text->len - 3; at > 0; at -= 3)
    g_string_insert_c (text, at, ',');

  return g_string_free (text, FALSE);
}

static void
test_documented (void)
{
  g_autofree char *path
    = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "help/reference/protocol-limits.md", NULL);
  g_autofree char *page = NULL;
  guint n_caps = 0;

  g_assert_true (g_file_get_contents (path, &page, NULL, NULL));
  for (const QuoProtocol *const *each = quo_protocols (); *each != NULL; each++)
    for (const QuoCapSpec *cap = (*each)->declaration.caps; cap != NULL && cap->id != NULL; cap++)
      {
        g_autofree char *value = format_value (cap->value);
        g_autofree char *row
          = g_strdup_printf ("\n| %s | `%s` | %s |", (*each)->declaration.id, cap->id, value);

        if (strstr (page, row) == NULL)
          g_test_fail_printf ("protocol-limits.md lacks the row %s", row + 1);
        n_caps++;
      }
  g_assert_cmpuint (n_caps, >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/protocol/caps/manual-lists-each-with-its-value", test_documented);

  return g_test_run ();
}
