/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/document.h"
#include "document/document.h"
#include "document/journal.h"

#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/file.h>

#include "fixture.h"

typedef struct
{
  char *folder;   /* of the journals */
  char *path;
  GFile *file;
  QuoDocument *document;
  QuoJournal *journal;
} Fixture;

static void
set_up (Fixture *fixture, gconstpointer data)
{
  fixture->folder = g_dir_make_tmp ("quorate-journal-XXXXXX", NULL);
  fixture->path = g_strconcat (fixture->folder, ".quorate.json", NULL);
  fixture->file = g_file_new_for_path (fixture->path);
  g_assert_true (g_file_set_contents (fixture->path, RAFT, -1, NULL));
  fixture->document = quo_document_new ();
  g_assert_true (quo_document_open (fixture->document, fixture->file, NULL));
  quo_document_wait (fixture->document);
  fixture->journal = quo_journal_new (fixture->folder);
  quo_journal_follow (fixture->journal, QUO_DRAFT (fixture->document));
}

static guint
count_files (const char *folder)
{
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  guint n = 0;

  while (g_dir_read_name (dir) != NULL)
    n++;
  return n;
}

static void
tear_down (Fixture *fixture, gconstpointer data)
{
  if (fixture->journal != NULL)
    quo_journal_end (fixture->journal);
  g_clear_object (&fixture->journal);
  g_object_unref (fixture->document);
  g_object_unref (fixture->file);
  /* Whatever a test did, nothing stays behind. */
  g_assert_cmpint (g_rmdir (fixture->folder), ==, 0);
  g_unlink (fixture->path);
  g_free (fixture->path);
  g_free (fixture->folder);
}

static void
set_seed (QuoDocument *document, guint seed)
{
  g_autoptr (QuoScenario) next
    = quo_scenario_with_seed (quo_document_scenario (document), seed);

  quo_document_edit (document, next, "seed", FALSE);
}

static void
on_gone (gpointer is_gone, GObject *object)
{
  g_atomic_int_set ((gint *) is_gone, TRUE);
}

/* What a killed program does: it lets go of its lock and removes nothing. The thread
 * that wrote may be the last to hold the journal. */
static void
abandon (Fixture *fixture)
{
  gint is_gone = FALSE;

  g_object_weak_ref (G_OBJECT (fixture->journal), on_gone, &is_gone);
  quo_journal_wait (fixture->journal);
  g_clear_object (&fixture->journal);
  while (!g_atomic_int_get (&is_gone))
    g_thread_yield ();
}

static void
changes_are_found_again (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GPtrArray) left = NULL;
  QuoJournal *found = NULL;
  g_autoptr (QuoDocument) document = quo_document_new ();

  set_seed (fixture->document, 71);
  set_seed (fixture->document, 72);
  abandon (fixture);

  left = quo_journal_find_left (fixture->folder, NULL);
  g_assert_cmpuint (left->len, ==, 1);
  found = g_ptr_array_index (left, 0);
  g_assert_true (quo_scenario_equal (quo_journal_content (found),
                                     quo_document_scenario (fixture->document)));
  g_assert_cmpuint (quo_scenario_seed (quo_journal_content (found)), ==, 72);
  g_assert_true (g_file_equal (quo_journal_file (found), fixture->file));
  g_assert_cmpint (quo_journal_disk_state (found), ==, QUO_DISK_SAME);

  /* It is on disk until it is saved, also when the next program is killed too. */
  quo_journal_restore (found, QUO_DRAFT (document));
  quo_journal_wait (found);
  g_assert_cmpuint (count_files (fixture->folder), ==, 2);
  g_assert_true (quo_document_save (document, fixture->file, NULL));
  quo_journal_wait (found);
  g_assert_cmpuint (count_files (fixture->folder), ==, 0);
}

/* Another program that looks for journals locks each one for a moment. */
static void
changes_survive_a_contended_lock (Fixture *fixture, gconstpointer data)
{
  set_seed (fixture->document, 71);
  quo_journal_wait (fixture->journal);

  g_autoptr (GDir) dir = g_dir_open (fixture->folder, 0, NULL);
  const char *name = g_dir_read_name (dir);
  g_autofree char *path
    = g_strdup_printf ("%s/%.*s.lock", fixture->folder, (int) strcspn (name, "."), name);

  g_assert_true (quo_document_save (fixture->document, fixture->file, NULL));
  quo_journal_wait (fixture->journal);

  int lock = g_open (path, O_CREAT | O_RDWR, 0600);

  g_assert_cmpint (flock (lock, LOCK_EX | LOCK_NB), ==, 0);
  set_seed (fixture->document, 72);
  abandon (fixture);
  g_unlink (path);
  g_close (lock, NULL);

  g_autoptr (GPtrArray) left = quo_journal_find_left (fixture->folder, NULL);

  g_assert_cmpuint (left->len, ==, 1);
  g_assert_cmpuint (quo_scenario_seed (quo_journal_content (left->pdata[0])), ==, 72);
  quo_journal_end (left->pdata[0]);
}

static void
untitled_scenario_is_found_again (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GPtrArray) left = NULL;
  QuoJournal *found = NULL;

  quo_document_set_scenario (fixture->document,
                             quo_document_scenario (fixture->document), NULL);
  set_seed (fixture->document, 73);
  abandon (fixture);
  left = quo_journal_find_left (fixture->folder, NULL);
  g_assert_cmpuint (left->len, ==, 1);
  found = g_ptr_array_index (left, 0);
  g_assert_null (quo_journal_file (found));
  g_assert_cmpuint (quo_scenario_seed (quo_journal_content (found)), ==, 73);
  quo_journal_end (found);
}

static void
living_document_is_not_offered (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GPtrArray) left = NULL;
  g_autoptr (GPtrArray) first = NULL;
  g_autoptr (GPtrArray) second = NULL;

  set_seed (fixture->document, 74);
  quo_journal_wait (fixture->journal);
  left = quo_journal_find_left (fixture->folder, NULL);
  g_assert_cmpuint (left->len, ==, 0);

  /* Nor is one offered twice. */
  abandon (fixture);
  first = quo_journal_find_left (fixture->folder, NULL);
  second = quo_journal_find_left (fixture->folder, NULL);
  g_assert_cmpuint (first->len, ==, 1);
  g_assert_cmpuint (second->len, ==, 0);
  quo_journal_end (g_ptr_array_index (first, 0));
}

static void
saved_or_undone_changes_leave_nothing (Fixture *fixture, gconstpointer data)
{
  set_seed (fixture->document, 75);
  quo_journal_wait (fixture->journal);
  g_assert_cmpuint (count_files (fixture->folder), ==, 2);
  quo_document_undo (fixture->document);
  quo_journal_wait (fixture->journal);
  g_assert_cmpuint (count_files (fixture->folder), ==, 0);

  set_seed (fixture->document, 76);
  g_assert_true (
    quo_document_save (fixture->document, fixture->file, NULL));
  quo_journal_wait (fixture->journal);
  g_assert_cmpuint (count_files (fixture->folder), ==, 0);

  set_seed (fixture->document, 77);
  quo_journal_end (fixture->journal);
  g_assert_cmpuint (count_files (fixture->folder), ==, 0);
}

/* Makes a copy of the journals as they are when the program begins to write the file:
 * what is there when it is killed just then. */
static void
on_saving (QuoDocument *document,
           GFile *file,
           const char *mark,
           Fixture *fixture)
{
  g_autofree char *copies = g_strconcat (fixture->folder, ".copy", NULL);
  g_autoptr (GDir) dir = g_dir_open (fixture->folder, 0, NULL);
  const char *name = NULL;

  g_assert_cmpint (g_mkdir (copies, 0700), ==, 0);
  while ((name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *from = g_build_filename (fixture->folder, name, NULL);
      g_autofree char *to = g_build_filename (copies, name, NULL);
      g_autofree char *text = NULL;
      gsize length = 0;

      g_assert_true (g_file_get_contents (from, &text, &length, NULL));
      g_assert_true (g_file_set_contents (to, text, (gssize) length, NULL));
    }
}

static void
journal_older_than_the_file_is_not_offered (Fixture *fixture,
                                            gconstpointer data)
{
  gboolean is_written = GPOINTER_TO_INT (data);
  g_autofree char *copies = g_strconcat (fixture->folder, ".copy", NULL);
  g_autoptr (GPtrArray) left = NULL;

  set_seed (fixture->document, 78);
  quo_journal_wait (fixture->journal);
  set_seed (fixture->document, 79);
  g_signal_connect (fixture->document, "saving", G_CALLBACK (on_saving),
                    fixture);
  g_assert_true (
    quo_document_save (fixture->document, fixture->file, NULL));
  if (!is_written)
    g_assert_true (g_file_set_contents (fixture->path, RAFT, -1, NULL));

  left = quo_journal_find_left (copies, NULL);
  g_assert_cmpuint (left->len, ==, is_written ? 0 : 1);
  if (!is_written)
    quo_journal_end (g_ptr_array_index (left, 0));
  g_assert_cmpint (g_rmdir (copies), ==, 0);
}

static void
change_of_the_file_since_is_known (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GPtrArray) left = NULL;
  QuoJournal *found = NULL;
  g_autoptr (QuoDocument) document = quo_document_new ();
  g_autoptr (GError) error = NULL;

  set_seed (fixture->document, 80);
  abandon (fixture);
  g_assert_true (g_file_set_contents (fixture->path, ENDLESS, -1, NULL));
  left = quo_journal_find_left (fixture->folder, NULL);
  g_assert_cmpuint (left->len, ==, 1);
  found = g_ptr_array_index (left, 0);
  g_assert_cmpint (quo_journal_disk_state (found), ==, QUO_DISK_CHANGED);
  quo_journal_restore (found, QUO_DRAFT (document));
  g_assert_false (quo_document_save (document, fixture->file, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_WRONG_ETAG);
  quo_journal_end (found);
}

static void
on_failed (QuoJournal *journal, const GError *error, guint *n_failed)
{
  (*n_failed)++;
}

static void
failure_is_told_once (Fixture *fixture, gconstpointer data)
{
  g_autofree char *nowhere = g_build_filename (fixture->path, "x", NULL);
  g_autoptr (QuoJournal) journal = quo_journal_new (nowhere);
  guint n_failed = 0;

  g_signal_connect (journal, "failed", G_CALLBACK (on_failed), &n_failed);
  quo_journal_follow (journal, QUO_DRAFT (fixture->document));
  for (guint i = 0; i < 3; i++)
    {
      set_seed (fixture->document, 90 + i);
      quo_journal_wait (journal);
    }
  g_assert_cmpuint (n_failed, ==, 1);
  quo_journal_end (journal);
}

int
main (int argc, char **argv)
{
  static const struct
  {
    const char *claim;
    void (*test) (Fixture *fixture, gconstpointer data);
    int data;
  } tests[] = {
    { "changes-are-found-again", changes_are_found_again },
    { "changes-survive-a-contended-lock", changes_survive_a_contended_lock },
    { "untitled-scenario-is-found-again", untitled_scenario_is_found_again },
    { "living-document-is-not-offered", living_document_is_not_offered },
    { "saved-or-undone-changes-leave-nothing",
      saved_or_undone_changes_leave_nothing },
    { "journal-older-than-the-file-is-not-offered",
      journal_older_than_the_file_is_not_offered, TRUE },
    { "save-that-did-not-happen-hides-nothing",
      journal_older_than_the_file_is_not_offered, FALSE },
    { "change-of-the-file-since-is-known", change_of_the_file_since_is_known },
    { "failure-is-told-once", failure_is_told_once },
  };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (tests); i++)
    {
      g_autofree char *path
        = g_strconcat ("/ui/document/journal/", tests[i].claim, NULL);

      g_test_add (path, Fixture, GINT_TO_POINTER (tests[i].data), set_up,
                  tests[i].test, tear_down);
    }
  return g_test_run ();
}
