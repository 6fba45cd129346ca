/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "common/document.h"
#include "fixture.h"

/* What another program writes. */
#define FOREIGN "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": 5 }"

typedef struct
{
  char *folder;
  char *path;
  GFile *file;
  QuoDocument *document;
} Fixture;

static void
set_up (Fixture *fixture, gconstpointer data)
{
  fixture->folder = g_dir_make_tmp ("quorate-disk-XXXXXX", NULL);
  fixture->path = g_build_filename (fixture->folder, "a.quorate.json", NULL);
  fixture->file = g_file_new_for_path (fixture->path);
  fixture->document = quo_document_new ();
  g_assert_true (g_file_set_contents (fixture->path, RAFT, -1, NULL));
  g_assert_true (
    quo_document_open (fixture->document, fixture->file, NULL));
  quo_document_wait (fixture->document);
}

static void
tear_down (Fixture *fixture, gconstpointer data)
{
  g_object_unref (fixture->document);
  g_object_unref (fixture->file);
  g_unlink (fixture->path);
  g_rmdir (fixture->folder);
  g_free (fixture->path);
  g_free (fixture->folder);
}

static void
write_foreign (Fixture *fixture)
{
  g_assert_true (g_file_set_contents (fixture->path, FOREIGN, -1, NULL));
}

static void
edit (Fixture *fixture)
{
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  g_autoptr (QuoScenario) next
    = quo_scenario_with_seed (scenario, quo_scenario_seed (scenario) + 1);

  quo_document_edit (fixture->document, next, "seed", FALSE);
}

static void
assert_save_is_refused (Fixture *fixture)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *found = NULL;

  g_assert_false (
    quo_document_save (fixture->document, fixture->file, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_WRONG_ETAG);
  g_assert_true (g_file_get_contents (fixture->path, &found, NULL, NULL));
  g_assert_cmpstr (found, ==, FOREIGN);
}

static void
others_work_is_not_overwritten (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GError) error = NULL;

  edit (fixture);
  write_foreign (fixture);
  assert_save_is_refused (fixture);
  g_assert_true (quo_document_is_modified (fixture->document));

  quo_disk_file_accept (quo_document_disk_file (fixture->document));
  g_assert_true (
    quo_document_save (fixture->document, fixture->file, &error));
  g_assert_no_error (error);
  g_assert_false (quo_document_is_modified (fixture->document));

  /* What was agreed to was one change, not all that follow. */
  edit (fixture);
  write_foreign (fixture);
  assert_save_is_refused (fixture);
}

/* One of equal length, written within the same moment. */
static void
change_of_one_letter_is_noticed (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text = g_strdup (RAFT);
  QuoDiskFile *disk = quo_document_disk_file (fixture->document);

  *strchr (text, 'A') = 'Z';
  g_assert_cmpint (quo_disk_file_look (disk), ==, QUO_DISK_SAME);
  g_assert_true (g_file_set_contents (fixture->path, text, -1, NULL));
  g_assert_cmpint (quo_disk_file_look (disk), ==, QUO_DISK_CHANGED);
  /* Who takes the change back leaves nothing to ask about. */
  g_assert_true (g_file_set_contents (fixture->path, RAFT, -1, NULL));
  g_assert_cmpint (quo_disk_file_look (disk), ==, QUO_DISK_SAME);
}

static void
change_is_noticed_without_a_save (Fixture *fixture, gconstpointer data)
{
  guint state = QUO_DISK_SAME;

  write_foreign (fixture);
  while (state != QUO_DISK_CHANGED)
    {
      g_main_context_iteration (NULL, TRUE);
      g_object_get (fixture->document, "disk-state", &state, NULL);
    }
  g_assert_false (quo_document_is_modified (fixture->document));
}

/* As a shell or a simple editor writes, without a new file. */
static void
write_in_place_is_noticed (Fixture *fixture, gconstpointer data)
{
  guint state = QUO_DISK_SAME;
  FILE *file = g_fopen (fixture->path, "w");

  g_assert_cmpint (fputs (FOREIGN, file), >=, 0);
  fclose (file);
  while (state != QUO_DISK_CHANGED)
    {
      g_main_context_iteration (NULL, TRUE);
      g_object_get (fixture->document, "disk-state", &state, NULL);
    }
}

static void
deleted_file_is_made_again (Fixture *fixture, gconstpointer data)
{
  QuoDiskFile *disk = quo_document_disk_file (fixture->document);
  g_autoptr (GError) error = NULL;

  g_unlink (fixture->path);
  g_assert_cmpint (quo_disk_file_look (disk), ==, QUO_DISK_GONE);
  /* The window holds the only copy. */
  g_assert_true (quo_document_is_modified (fixture->document));
  g_assert_true (
    quo_document_save (fixture->document, fixture->file, &error));
  g_assert_no_error (error);
  g_assert_true (g_file_test (fixture->path, G_FILE_TEST_EXISTS));
  g_assert_false (quo_document_is_modified (fixture->document));
}

static void
change_behind_a_link_is_noticed (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = g_build_filename (fixture->folder, "link", NULL);
  g_autoptr (GFile) link = g_file_new_for_path (path);
  g_autoptr (QuoDocument) document = quo_document_new ();
  guint state = QUO_DISK_SAME;

  g_assert_cmpint (symlink ("a.quorate.json", path), ==, 0);
  g_assert_true (quo_document_open (document, link, NULL));
  write_foreign (fixture);
  while (state != QUO_DISK_CHANGED)
    {
      g_main_context_iteration (NULL, TRUE);
      g_object_get (document, "disk-state", &state, NULL);
    }
  g_unlink (path);
}

static void
restored_document_knows_what_its_file_held (Fixture *fixture,
                                            gconstpointer data)
{
  g_autofree char *known = g_strdup (
    quo_disk_file_known (quo_document_disk_file (fixture->document)));
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  g_autoptr (QuoDocument) same = quo_document_new ();
  g_autoptr (QuoDocument) other = quo_document_new ();

  quo_draft_restore (QUO_DRAFT (same), &quo_scenario_content, scenario, fixture->file, known);
  g_assert_true (quo_document_is_modified (same));
  g_assert_true (quo_document_save (same, fixture->file, NULL));

  write_foreign (fixture);
  quo_draft_restore (QUO_DRAFT (other), &quo_scenario_content, scenario, fixture->file, known);
  g_assert_false (quo_document_save (other, fixture->file, NULL));
}

int
main (int argc, char **argv)
{
  static const struct
  {
    const char *claim;
    void (*test) (Fixture *fixture, gconstpointer data);
  } tests[] = {
    { "others-work-is-not-overwritten", others_work_is_not_overwritten },
    { "change-of-one-letter-is-noticed", change_of_one_letter_is_noticed },
    { "change-is-noticed-without-a-save", change_is_noticed_without_a_save },
    { "write-in-place-is-noticed", write_in_place_is_noticed },
    { "change-behind-a-link-is-noticed", change_behind_a_link_is_noticed },
    { "deleted-file-is-made-again", deleted_file_is_made_again },
    { "restored-document-knows-what-its-file-held",
      restored_document_knows_what_its_file_held },
  };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (tests); i++)
    {
      g_autofree char *path
        = g_strconcat ("/ui/document/disk-file/", tests[i].claim, NULL);

      g_test_add (path, Fixture, NULL, set_up, tests[i].test, tear_down);
    }
  return g_test_run ();
}
