/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What is written for people about the protocols and views that exist is the whole
 * list, and nothing but it. */

#include "diagram/pages/registry.h"
#include "protocol/protocol.h"

#include <string.h>

static char *
read_text (const char *name)
{
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "..",
                                            name, NULL);
  g_autoptr (GError) error = NULL;
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, &error);
  g_assert_no_error (error);

  return text;
}

/* What matches @pattern's first group between @start and @end. */
static GPtrArray *
names_between (const char *text,
               const char *start,
               const char *end,
               const char *pattern)
{
  const char *from = strstr (text, start);
  const char *to = from != NULL ? strstr (from + strlen (start), end) : NULL;
  g_autofree char *part = NULL;
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_MULTILINE, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);

  g_assert_nonnull (to);
  part = g_strndup (from, (gsize) (to - from));
  g_regex_match (regex, part, 0, &match);
  for (; g_match_info_matches (match); g_match_info_next (match, NULL))
    g_ptr_array_add (names, g_match_info_fetch (match, 1));

  return names;
}

static GPtrArray *
view_ids (void)
{
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    g_ptr_array_add (ids, (gpointer) quo_diagram_pane_class (i)->id);

  return ids;
}

static void
assert_same (GPtrArray *written,
             GPtrArray *there)
{
  for (guint i = 0; i < there->len; i++)
    if (!g_ptr_array_find_with_equal_func (written, there->pdata[i], g_str_equal,
                                           NULL))
      g_error ("“%s” is not in the list", (char *) there->pdata[i]);
  for (guint i = 0; i < written->len; i++)
    if (!g_ptr_array_find_with_equal_func (there, written->pdata[i], g_str_equal,
                                           NULL))
      g_error ("the list has “%s”, which is not there", (char *) written->pdata[i]);
  g_assert_cmpuint (written->len, ==, there->len);
}

static void
manual_has_every_view (void)
{
  g_autofree char *text = read_text ("data/help/diagrams/views.md");
  g_autoptr (GPtrArray) views = view_ids ();
  g_autoptr (GPtrArray) rows = names_between (text, "| View |", "\n\n",
                                              "^\\| \\[`([a-z-]+)`\\]");

  assert_same (rows, views);
}

/* There they are called by their titles, within a sentence. */
static void
metainfo_has_every_protocol (void)
{
  g_autofree char *text =
    read_text ("data/quorate.metainfo.xml.in");
  g_autofree char *plain = NULL;
  g_auto (GStrv) words = g_strsplit_set (text, " \n", -1);
  g_autoptr (GString) joined = g_string_new (NULL);

  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '\0')
      g_string_append_printf (joined, " %s", words[i]);
  plain = g_ascii_strdown (joined->str, -1);
  for (guint i = 0; quo_protocols ()[i] != NULL; i++)
    {
      g_autofree char *title =
        g_ascii_strdown (quo_protocols ()[i]->declaration.title, -1);

      if (strstr (plain, title) == NULL)
        g_error ("data/quorate.metainfo.xml.in does not name “%s”", title);
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/data/lists/manual-has-every-view", manual_has_every_view);
  g_test_add_func ("/data/lists/metainfo-has-every-protocol",
                   metainfo_has_every_protocol);

  return g_test_run ();
}
