/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/document.h"
#include "fixture.h"

#include <glib/gstdio.h>

/* The narration of an exercise describes one run. Two steps come before the fault that is added
 * below, and one after it. */
#define TOLD                                                                  \
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"seed\": 3, \"until\": \"2s\"," \
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ]," \
  "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ],"                  \
  "  \"script\": [ { \"at\": \"10ms\", \"do\": \"fire\", \"node\": \"A\","    \
  "                  \"timer\": \"election\" },"                              \
  "                { \"at\": \"500ms\", \"do\": \"write\","                   \
  "                  \"client\": \"alice\", \"value\": \"1\" },"              \
  "                { \"at\": \"1500ms\", \"do\": \"write\","                  \
  "                  \"client\": \"alice\", \"value\": \"2\" } ],"            \
  "  \"task\": { \"text\": \"Elect twice.\", \"solution\": [],"                  \
  "    \"solved\": [ { \"count\": { \"note\": \"leader\" }, \"at-least\": 2 } ] }," \
  "  \"story\": [ { \"at\": \"0ms\", \"text\": \"Three servers.\" },"         \
  "             { \"at\": \"600ms\", \"text\": \"Alice has written 1.\" },"   \
  "             { \"at\": \"1600ms\", \"text\": \"And 2, at A.\" } ] }"

static void
act (QuoDocument *document, QuoTime time, const char *text)
{
  g_autoptr (JsonObject) action = action_of (text);
  g_autoptr (GError) error = NULL;

  quo_document_set_time (document, time);
  g_assert_true (quo_document_act (document, action, &error));
  g_assert_no_error (error);
  quo_document_wait (document);
}

static void
test_told_run_fits (void)
{
  g_autoptr (QuoDocument) document = document_of (TOLD);

  for (guint i = 0; i < 3; i++)
    {
      g_assert_false (quo_document_has_left_story (document, i));
      g_assert_cmpint (
        quo_document_story_time (document, i), ==,
        quo_scenario_story (quo_document_scenario (document), i)->at);
    }
  g_assert_true (quo_document_is_told (document));
  g_assert_null (quo_document_story_news (document));
}

static void
test_fault_leaves_later_steps (void)
{
  g_autoptr (QuoDocument) document = document_of (TOLD);
  g_autofree char *news = NULL;

  act (document, 1000 * QUO_MILLISECOND, "{ \"do\": \"crash\", \"node\": \"A\" }");
  g_assert_false (quo_document_has_left_story (document, 0));
  g_assert_false (quo_document_has_left_story (document, 1));
  g_assert_true (quo_document_has_left_story (document, 2));
  quo_document_set_time (document, 1001 * QUO_MILLISECOND);
  news = quo_document_story_news (document);
  g_assert_nonnull (strstr (news, "A: "));
}

static void
test_return_makes_it_fit (void)
{
  g_autoptr (QuoDocument) document = document_of (TOLD);

  act (document, 1000 * QUO_MILLISECOND, "{ \"do\": \"crash\", \"node\": \"A\" }");
  quo_document_return_to_story (document);
  quo_document_wait (document);
  g_assert_false (quo_document_has_left_story (document, 2));
  g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (document)),
                    ==, 3);
  /* It is a step like others. */
  quo_document_undo (document);
  quo_document_wait (document);
  g_assert_true (quo_document_has_left_story (document, 2));
}

/* Alice's second write is asked for a little later, so its step would tell it too early. */
static void
test_moved_action_leaves_its_step (void)
{
  g_autoptr (QuoDocument) document = document_of (TOLD);
  g_autoptr (GError) error = NULL;
  g_autoptr (JsonObject) later = action_of (
    "{ \"at\": \"1700ms\", \"do\": \"write\", \"client\": \"alice\","
    "  \"value\": \"2\" }");
  g_autoptr (QuoScenario) next = quo_scenario_with_action_at (
    quo_document_scenario (document), 2, later, &error);

  g_assert_no_error (error);
  quo_document_edit (document, next, "later", TRUE);
  quo_document_wait (document);
  g_assert_false (quo_document_has_left_story (document, 1));
  g_assert_true (quo_document_has_left_story (document, 2));
}

static QuoScenario *
without_crash (QuoScenario *scenario)
{
  guint nth = 0;

  while (!g_str_equal (quo_scenario_action_id (scenario, nth), "crash"))
    nth++;
  return quo_scenario_without_action (scenario, nth);
}

/* The file knows what the story was written for, and so does what a killed program left. */
static void
test_left_story_is_left_when_opened_again (void)
{
  g_autofree char *folder = g_dir_make_tmp ("quorate-story-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, "left.quorate.json", NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (QuoDocument) document = document_of (TOLD);
  g_autoptr (QuoDocument) again = quo_document_new ();
  g_autoptr (GError) error = NULL;

  act (document, 1000 * QUO_MILLISECOND, "{ \"do\": \"crash\", \"node\": \"A\" }");
  g_assert_true (quo_document_save (document, file, &error));
  g_assert_no_error (error);

  for (guint i = 0; i < 2; i++)
    {
      if (i == 0)
        g_assert_true (quo_document_open (again, file, &error));
      else
        {
          QuoDraft *draft = QUO_DRAFT (document);
          g_autoptr (QuoScenario) kept = QUO_DRAFT_GET_CLASS (draft)->keep (draft);

          quo_document_set_scenario (again, kept, NULL);
        }
      quo_document_wait (again);
      g_assert_false (quo_document_has_left_story (again, 1));
      g_assert_true (quo_document_has_left_story (again, 2));

      g_autoptr (QuoScenario) back = without_crash (quo_document_scenario (again));

      quo_document_edit (again, back, "Remove", TRUE);
      quo_document_wait (again);
      g_assert_false (quo_document_has_left_story (again, 2));
      g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (again)), ==, 3);
    }
  g_assert_cmpint (g_unlink (path), ==, 0);
  g_assert_cmpint (g_rmdir (folder), ==, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/document/story/fits-the-run-that-it-was-told-of",
                   test_told_run_fits);
  g_test_add_func ("/ui/document/story/is-left-after-a-fault-and-not-before",
                   test_fault_leaves_later_steps);
  g_test_add_func ("/ui/document/story/fits-again-after-going-back",
                   test_return_makes_it_fit);
  g_test_add_func ("/ui/document/story/moved-action-leaves-its-step",
                   test_moved_action_leaves_its_step);
  g_test_add_func ("/ui/document/story/left-story-is-left-when-opened-again",
                   test_left_story_is_left_when_opened_again);
  return g_test_run ();
}
