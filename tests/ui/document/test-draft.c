/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A strategy is opened, edited, saved and recovered as a scenario is. */

#include "advise/strategy.h"
#include "document/document.h"
#include "document/journal.h"

#include <glib/gstdio.h>
#include <string.h>

#define SHOP                                                                  \
  "{ \"quorate-strategy\": 1, \"title\": \"Shop\", \"data\": ["               \
  "  { \"name\": \"Stock\", \"needs\": [\"fresh\", \"together\"] } ] }"

typedef struct
{
  char *folder;
  GFile *file;
  QuoDraft *draft;
} Fixture;

static void
set_up (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = NULL;
  g_autoptr (GError) error = NULL;

  fixture->folder = g_dir_make_tmp ("quorate-draft-XXXXXX", NULL);
  path = g_build_filename (fixture->folder, "shop.strategy.json", NULL);
  g_assert_true (g_file_set_contents (path, SHOP, -1, NULL));
  fixture->file = g_file_new_for_path (path);
  fixture->draft = quo_draft_new (&quo_strategy_content);
  quo_draft_open (fixture->draft, &quo_strategy_content, fixture->file, &error);
  g_assert_no_error (error);
}

static void
tear_down (Fixture *fixture, gconstpointer data)
{
  g_object_unref (fixture->draft);
  g_object_unref (fixture->file);
  g_free (fixture->folder);
}

static guint
n_kinds (Fixture *fixture)
{
  return quo_strategy_n_kinds (quo_draft_content (fixture->draft));
}

static void
add (Fixture *fixture, const char *name)
{
  QuoStrategy *strategy = quo_draft_content (fixture->draft);
  g_autoptr (QuoStrategy) next = NULL;
  QuoAnswers answers;

  quo_answers_init (&answers);
  next = quo_strategy_with_kind (strategy, quo_strategy_n_kinds (strategy), name,
                                 NULL, &answers);
  quo_draft_edit (fixture->draft, next, name, TRUE);
}

static void
incidental_edits_alone_need_no_saving (Fixture *fixture, gconstpointer data)
{
  g_autoptr (QuoStrategy) shop = quo_strategy_ref (quo_draft_content (fixture->draft));

  add (fixture, "Cart");
  quo_draft_excuse_edit (fixture->draft);
  g_assert_true (quo_draft_is_modified (fixture->draft));

  /* Only a draft without a file is excused. */
  quo_draft_set (fixture->draft, &quo_strategy_content, shop, NULL);
  add (fixture, "Cart");
  quo_draft_excuse_edit (fixture->draft);
  g_assert_false (quo_draft_is_modified (fixture->draft));
  quo_draft_undo (fixture->draft);
  g_assert_false (quo_draft_is_modified (fixture->draft));
  quo_draft_redo (fixture->draft);
  g_assert_false (quo_draft_is_modified (fixture->draft));
  add (fixture, "Feed");
  add (fixture, "Mail");
  quo_draft_excuse_edit (fixture->draft);
  g_assert_true (quo_draft_is_modified (fixture->draft));
}

static void
edits_are_taken_back_and_done_again (Fixture *fixture, gconstpointer data)
{
  add (fixture, "Cart");
  add (fixture, "Feed");
  g_assert_cmpuint (n_kinds (fixture), ==, 3);
  g_assert_cmpstr (quo_draft_undo_name (fixture->draft), ==, "Feed");
  quo_draft_undo (fixture->draft);
  g_assert_cmpuint (n_kinds (fixture), ==, 2);
  g_assert_cmpstr (quo_draft_redo_name (fixture->draft), ==, "Feed");
  quo_draft_undo (fixture->draft);
  g_assert_false (quo_draft_is_modified (fixture->draft));
  quo_draft_redo (fixture->draft);
  quo_draft_redo (fixture->draft);
  g_assert_cmpuint (n_kinds (fixture), ==, 3);
  g_assert_true (quo_draft_is_modified (fixture->draft));
}

static void
what_is_saved_is_what_was_edited (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = g_file_get_path (fixture->file);
  g_autoptr (QuoStrategy) read = NULL;

  add (fixture, "Cart");
  g_assert_true (quo_draft_save (fixture->draft, fixture->file, NULL));
  g_assert_false (quo_draft_is_modified (fixture->draft));
  read = quo_load_strategy (path, NULL);
  g_assert_true (quo_strategy_equal (read, quo_draft_content (fixture->draft)));
}

static void
wrong_file_leaves_all_as_it_was (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path
    = g_build_filename (fixture->folder, "wrong.strategy.json", NULL);
  g_autoptr (GFile) wrong = g_file_new_for_path (path);
  gpointer before = quo_draft_content (fixture->draft);
  g_autoptr (GError) error = NULL;

  g_assert_true (g_file_set_contents (path, "{ \"quorate-strategy\": 2 }", -1, NULL));
  g_assert_false (quo_draft_open (fixture->draft, &quo_strategy_content, wrong, &error));
  g_assert_nonnull (strstr (error->message, "wrong.strategy.json"));
  g_assert_true (quo_draft_content (fixture->draft) == before);
  g_assert_true (g_file_equal (quo_draft_file (fixture->draft), fixture->file));
}

/* As a killed program leaves it: its lock is free, and nothing is removed. */
static void
changes_are_found_again (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = g_build_filename (fixture->folder, "left", NULL);
  QuoJournal *journal = quo_journal_new (folder);
  g_autoptr (QuoDraft) other = quo_draft_new (&quo_strategy_content);
  g_autoptr (GPtrArray) left = NULL;
  gpointer alive = journal;
  QuoJournal *found = NULL;

  quo_journal_follow (journal, fixture->draft);
  add (fixture, "Cart");
  quo_journal_wait (journal);
  g_object_add_weak_pointer (G_OBJECT (journal), &alive);
  g_object_unref (journal);
  while (g_atomic_pointer_get (&alive) != NULL)
    g_thread_yield ();

  left = quo_journal_find_left (folder, NULL);
  g_assert_cmpuint (left->len, ==, 1);
  found = g_ptr_array_index (left, 0);
  g_assert_true (quo_journal_kind (found) == &quo_strategy_content);
  quo_journal_restore (found, other);
  g_assert_true (quo_strategy_equal (quo_draft_content (other),
                                     quo_draft_content (fixture->draft)));
  g_assert_true (quo_draft_is_modified (other));
  quo_journal_wait (found);
  quo_journal_end (found);
}

static void
the_stem_lacks_the_suffixes_of_a_file (Fixture *fixture, gconstpointer data)
{
  static const struct
  {
    const char *title, *file, *stem;
  } cases[] = {
    { "", "w1.quorate.json", "w1" },     { "", "v1.2.quorate.json", "v1.2" },
    { "", "w1.json", "w1" },             { "", "w1.quorate.json.gz", "w1" },
    { "", ".hidden", ".hidden" },        { "", "plain", "plain" },
    { "run.jsonl", "run.jsonl", "run" }, { "Week 1.2", "w1.quorate.json", "Week 1.2" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strdup_printf (
        "{\"quorate\": 1, \"title\": \"%s\", \"protocol\": \"raft\", \"nodes\": [\"A\"]}",
        cases[i].title);
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_data ("x", text, strlen (text), NULL);
      g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, cases[i].file, NULL);

      g_assert_nonnull (scenario);
      quo_draft_import (fixture->draft, &quo_scenario_content, scenario, file);

      g_autofree char *stem = quo_draft_stem (fixture->draft);

      g_assert_cmpstr (stem, ==, cases[i].stem);
    }
}

int
main (int argc, char **argv)
{
  static const struct
  {
    const char *claim;
    void (*test) (Fixture *fixture, gconstpointer data);
  } claims[] = {
    { "edits-are-taken-back-and-done-again", edits_are_taken_back_and_done_again },
    { "what-is-saved-is-what-was-edited", what_is_saved_is_what_was_edited },
    { "wrong-file-leaves-all-as-it-was", wrong_file_leaves_all_as_it_was },
    { "incidental-edits-alone-need-no-saving", incidental_edits_alone_need_no_saving },
    { "changes-are-found-again", changes_are_found_again },
    { "the-stem-lacks-the-suffixes-of-a-file", the_stem_lacks_the_suffixes_of_a_file },
  };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (claims); i++)
    {
      g_autofree char *path
        = g_strconcat ("/ui/document/draft/", claims[i].claim, NULL);

      g_test_add (path, Fixture, NULL, set_up, claims[i].test, tear_down);
    }
  return g_test_run ();
}
