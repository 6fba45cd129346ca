/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Recovery journals from an earlier release, from a newer one, and damaged ones. */

#include "document/journal.h"
#include "window/start/recovery-dialog.h"

#include <string.h>

static const struct
{
  const char *text;
  const char *reason;
} unreadable[] = {
  { "[Document]\nversion=2\nscenario={}\n", "newer version of Quorate" },
  { "[Document]\nversion=two\nscenario={}\n", "version" },
  { "[Document]\nversion=1\n", "contains no document" },
  { "[Document]\nscenario={\"quorate\": 1, \"protocol\": \"rafter\", \"nodes\": {\"count\": 3}}\n",
    "rafter" },
  { "truncated \xff", "truncated" },
  { "", "contains no document" },
};

static char *
read_file (const char *path)
{
  char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  return text;
}

/* Writes the files that a killed program leaves, and returns the journal's path. */
static char *
leave_journal (const char *folder, const char *name, const char *text)
{
  g_autofree char *lock = g_strconcat (folder, "/", name, ".lock", NULL);
  char *path = g_strconcat (folder, "/", name, ".journal", NULL);

  g_assert_cmpint (g_mkdir_with_parents (folder, 0700), ==, 0);
  g_assert_true (g_file_set_contents (lock, "", -1, NULL));
  g_assert_true (g_file_set_contents (path, text, -1, NULL));
  return path;
}

static char *
read_key (const char *path, const char *key)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();

  g_assert_true (g_key_file_load_from_file (keys, path, G_KEY_FILE_NONE, NULL));
  return g_key_file_get_string (keys, "Document", key, NULL);
}

/* The name of @fixture begins with the key that has its document. */
static void
is_recovered_and_versioned (gconstpointer fixture)
{
  g_autofree char *name = g_path_get_basename (fixture);
  g_autofree char *kind = g_strndup (name, strcspn (name, "-."));
  g_autofree char *folder = quo_journal_folder ();
  g_autofree char *text = read_file (fixture);
  g_autofree char *path = leave_journal (folder, "old", text);
  g_autofree char *before = read_key (path, kind);
  g_autofree char *uri_before = read_key (path, "file");
  g_autoptr (GPtrArray) left = quo_journal_find_left (folder, NULL);

  g_assert_cmpuint (left->len, ==, 1);

  g_autoptr (QuoDraft) draft = quo_draft_new (quo_journal_kind (left->pdata[0]));

  quo_journal_restore (left->pdata[0], draft);
  quo_journal_wait (left->pdata[0]);

  g_autofree char *after = read_key (path, kind);
  g_autofree char *uri_after = read_key (path, "file");
  g_autofree char *version = read_key (path, "version");

  g_assert_nonnull (before);
  g_assert_cmpstr (version, ==, "1");
  g_assert_cmpstr (after, ==, before);
  g_assert_cmpstr (uri_after, ==, uri_before);
}

static void
unreadable_is_reported_and_kept (void)
{
  g_autofree char *folder = quo_journal_folder ();

  for (guint i = 0; i < G_N_ELEMENTS (unreadable); i++)
    {
      g_autofree char *path = leave_journal (folder, "bad", unreadable[i].text);
      g_autoptr (GString) problems = g_string_new (NULL);
      g_autoptr (GPtrArray) left = quo_journal_find_left (folder, problems);
      g_autofree char *kept = read_file (path);

      g_test_message ("%s", problems->str);
      g_assert_cmpuint (left->len, ==, 0);
      g_assert_true (g_str_has_prefix (problems->str, path));
      g_assert_nonnull (strstr (problems->str + strlen (path), unreadable[i].reason));
      g_assert_cmpstr (kept, ==, unreadable[i].text);
    }
}

static void
dismiss_dialog (const char *expected_text)
{
  GListModel *windows = gtk_window_get_toplevels ();
  g_autoptr (GObject) dialog = g_list_model_get_item (windows, 1);
  g_autofree char *text = NULL;

  g_assert_cmpuint (g_list_model_get_n_items (windows), ==, 2);
  g_object_get (dialog, "secondary-text", &text, NULL);
  g_assert_nonnull (strstr (text, expected_text));
  gtk_dialog_response (GTK_DIALOG (dialog), 0);
}

static void
window_reports_then_offers_the_rest (void)
{
  if (!gtk_init_check ())
    {
      g_test_skip ("there is no display");
      return;
    }

  g_autofree char *folder = quo_journal_folder ();
  g_autofree char *text = read_file (
    g_test_get_filename (G_TEST_DIST, "compat", "2ebdc53", "files", "scenario.journal", NULL));
  g_autofree char *path = leave_journal (folder, "newer", unreadable[0].text);
  GtkWindow *parent = GTK_WINDOW (gtk_window_new ());
  g_autoptr (QuoRecoveryDialog) recovery = NULL;

  g_free (leave_journal (folder, "old", text));
  recovery = quo_recovery_dialog_new (folder);
  quo_recovery_dialog_offer (recovery, parent);
  dismiss_dialog (path);
  dismiss_dialog ("before these changes were saved");
  g_assert_true (g_file_test (path, G_FILE_TEST_EXISTS));
  gtk_window_destroy (parent);
}

/* Adds nothing unless @release is the folder of a release. */
static void
add_journals (const char *release)
{
  g_autofree char *files = g_test_build_filename (G_TEST_DIST, "compat", release, "files", NULL);
  g_autoptr (GDir) folder = g_dir_open (files, 0, NULL);

  if (folder == NULL)
    return;
  for (const char *name = g_dir_read_name (folder); name != NULL; name = g_dir_read_name (folder))
    {
      g_autofree char *path = g_strdup_printf ("/compat/journal/%s/%s-is-recovered", release, name);

      if (g_str_has_suffix (name, ".journal"))
        g_test_add_data_func_full (path, g_build_filename (files, name, NULL),
                                   is_recovered_and_versioned, g_free);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, G_TEST_OPTION_ISOLATE_DIRS, NULL);

  g_autofree char *compat = g_test_build_filename (G_TEST_DIST, "compat", NULL);
  g_autoptr (GDir) folder = g_dir_open (compat, 0, NULL);

  g_assert_nonnull (folder);
  for (const char *name = g_dir_read_name (folder); name != NULL; name = g_dir_read_name (folder))
    add_journals (name);
  g_test_add_func ("/compat/journal/unreadable-is-reported-and-kept",
                   unreadable_is_reported_and_kept);
  g_test_add_func ("/compat/journal/window-reports-then-offers-the-rest",
                   window_reports_then_offers_the_rest);
  return g_test_run ();
}
