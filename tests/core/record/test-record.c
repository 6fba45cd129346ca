/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "record/record.h"
#include "run/steps.h"
#include "toy.h"

#include <string.h>

static const char text[] =
  "{\n  \"quorate\": 1,\n  \"protocol\": \"toy\",\n  \"until\": \"1s\",\n"
  "  \"nodes\": [\n    { \"id\": \"A\" },\n    { \"id\": \"B\" }\n  ],\n"
  "  \"script\": [\n    { \"at\": \"500ms\", \"do\": \"crash\", \"node\": \"A\" }\n"
  "  ]\n}\n";

/* As it is after saving it with its run. */
static char *
saved (void)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoRun) first = scenario_run (scenario);
  g_autoptr (QuoScenario) with = quo_record_add (scenario, first);

  return quo_scenario_to_json (with);
}

static char *
check (const char *data)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (data);
  g_autoptr (QuoRun) again = scenario_run (scenario);

  return quo_record_check (again);
}

static char *
replace (const char *data,
         const char *from,
         const char *to)
{
  g_auto (GStrv) parts = g_strsplit (data, from, 2);

  g_assert_cmpuint (g_strv_length (parts), ==, 2);

  return g_strjoinv (to, parts);
}

static void
test_same (void)
{
  g_autofree char *data = saved ();

  g_assert_nonnull (strstr (data, "\"saved-with\": {"));
  g_assert_null (check (data));
}

/* Another program is told by another digest, which is written here by hand. */
static char *
with_other_digest (const char *data)
{
  const char *digest = strstr (data, "\"run\": \"") + strlen ("\"run\": \"");
  char *other = g_strdup (data);

  other[digest - data] = *digest == '0' ? '1' : '0';

  return other;
}

static void
test_other_program (void)
{
  g_autofree char *data = saved ();
  g_autofree char *other = with_other_digest (data);
  g_autofree char *message = check (other);

  g_assert_nonnull (message);
  g_assert_nonnull (strstr (message, "ran differently"));
}

static void
test_edited_by_hand (void)
{
  g_autofree char *data = saved ();
  g_autofree char *other = with_other_digest (data);
  g_autofree char *later = replace (other, "500ms", "600ms");
  g_autofree char *titled = replace (other, "\"quorate\": 1,",
                                     "\"title\": \"T\", \"quorate\": 1,");
  g_autofree char *moved = replace (other, "\"id\": \"B\"",
                                    "\"at\": [0.5, 0.5], \"id\": \"B\"");
  g_autofree char *of_titled = check (titled);
  g_autofree char *of_moved = check (moved);

  /* The scenario is another: nothing is known of the program. */
  g_assert_null (check (later));
  /* A title and a place change nothing in a run. */
  g_assert_nonnull (of_titled);
  g_assert_nonnull (of_moved);
}

static void
test_moved (void)
{
  g_autofree char *data = saved ();
  g_autoptr (QuoScenario) scenario = scenario_parse (data);
  g_autoptr (QuoRun) first = scenario_run (scenario);
  g_autoptr (QuoScenario) moved
    = quo_scenario_with_position (scenario, 0, 0.25, 0.75);
  g_autoptr (QuoScenario) with = quo_record_add (moved, first);
  g_autofree char *after = quo_scenario_to_json (with);
  g_autofree char *expected
    = replace (data, "{ \"id\": \"A\" }", "{ \"id\": \"A\", \"at\": [0.25, 0.75] }");

  g_assert_cmpstr (after, ==, expected);
}

static void
test_edited (void)
{
  g_autofree char *data = saved ();
  g_autoptr (QuoScenario) scenario = scenario_parse (data);
  g_autoptr (QuoRun) old = scenario_run (scenario);
  g_autoptr (QuoScenario) edited = quo_scenario_with_seed (scenario, 9);
  /* Its own run is not ready when it is saved. */
  g_autoptr (QuoScenario) early = quo_record_add (edited, old);
  g_autoptr (QuoRun) new = scenario_run (edited);
  g_autoptr (QuoScenario) late = quo_record_add (edited, new);
  g_autofree char *early_text = quo_scenario_to_json (early);
  g_autofree char *late_text = quo_scenario_to_json (late);

  g_assert_nonnull (strstr (early_text, "\"saved-with\""));
  g_assert_null (strstr (early_text, "\"run\""));
  g_assert_nonnull (strstr (late_text, "\"run\""));
  g_assert_null (check (early_text));
  g_assert_null (check (late_text));
}

/* It was saved with a fault that the scenario of its story did not have. */
#define TOLD                                                                                   \
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\", \"nodes\": [\"A\", \"B\", \"C\"]," \
  "  \"script\": [ { \"at\": \"500ms\", \"do\": \"crash\", \"node\": \"A\" } ],"               \
  "  \"story\": [ { \"at\": \"400ms\", \"text\": \"Before.\" },"                               \
  "             { \"at\": \"600ms\", \"text\": \"After.\" } ],"                                \
  "  \"saved-with\": { \"version\": \"0.8.0\","                                                \
  "                  \"told-of\": { \"story\": \"00\", \"without\": [\"script\"] } } }"

static void
assert_steps (QuoScenario *scenario,
              gboolean     has_first,
              gboolean     has_second)
{
  g_autoptr (QuoRun) run = scenario_run (scenario);

  g_assert_cmpint (quo_run_has_step (run, 0), ==, has_first);
  g_assert_cmpint (quo_run_has_step (run, 1), ==, has_second);
}

static void
told_of_becomes_digests (void)
{
  g_autoptr (QuoScenario) opened = quo_record_migrate (scenario_parse (TOLD));
  g_autoptr (QuoScenario) recorded = quo_record_add (opened, NULL);
  g_autofree char *data = quo_scenario_to_json (recorded);
  g_autoptr (QuoScenario) again = quo_record_migrate (scenario_parse (data));
  g_autoptr (QuoScenario) back = quo_scenario_without_action (again, 0);

  g_assert_null (strstr (data, "told-of"));
  assert_steps (opened, TRUE, FALSE);
  assert_steps (again, TRUE, FALSE);
  assert_steps (back, TRUE, TRUE);
}

static void
captions_outlast_their_protocol (void)
{
  g_autoptr (QuoScenario) raft = scenario_parse (
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\", \"nodes\": [\"A\", \"B\"],"
    "  \"story\": [ { \"at\": { \"after\": \"kind:RequestVote\" }, \"text\": \"Mine.\","
    "                 \"focus\": [\"kind:RequestVote\"], \"show\": \"logs\" } ] }");
  g_autoptr (QuoScenario) other = quo_scenario_with_protocol (raft, quo_protocol_find ("swim"), NULL);
  g_autoptr (QuoScenario) back = quo_scenario_with_protocol (other, quo_protocol_find ("raft"), NULL);
  g_autoptr (QuoRun) other_run = scenario_run (other), back_run = scenario_run (back);

  g_assert_false (quo_run_has_step (other_run, 0));
  g_assert_true (quo_run_has_step (back_run, 0));
}

/* A renaming or a removal rewrites the marks in a lesson's texts, which is no new wording. */
static void
edited_participants_do_not_revive_bundled_narration (void)
{
  g_autoptr (GPtrArray) paths = sample_array (scenario_paths ("scenarios/course"), 4);

  for (guint i = 0; i < 2 * paths->len; i++)
    {
      g_autoptr (QuoScenario) told = quo_scenario_new_from_file (paths->pdata[i / 2], NULL);
      g_autoptr (QuoScenario) seeded = quo_scenario_with_seed (told, 987);
      g_autoptr (QuoScenario) dated = quo_record_edit (seeded, told, NULL);
      g_autoptr (QuoScenario) changed = i % 2 == 0
                                          ? quo_scenario_with_name (dated, 0, "Zed", NULL)
                                          : quo_scenario_without_participant (dated, 0, NULL);

      if (quo_scenario_n_story (changed) != quo_scenario_n_story (told))
        continue;

      g_autoptr (QuoScenario) edited = quo_record_edit (changed, dated, NULL);
      g_autoptr (QuoRun) before = scenario_run (dated), after = scenario_run (edited);

      g_test_message ("%s, edit %u", (char *) paths->pdata[i / 2], i % 2);
      for (guint k = 0; k < quo_scenario_n_story (edited); k++)
        g_assert_cmpint (quo_run_has_step (after, k), <=, quo_run_has_step (before, k));
    }
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  toy_register ();
  g_test_add_func ("/core/run/record/captions-outlast-their-protocol",
                   captions_outlast_their_protocol);
  g_test_add_func ("/core/run/record/edited-participants-do-not-revive-bundled-narration",
                   edited_participants_do_not_revive_bundled_narration);
  g_test_add_func ("/core/scenario/record/same-run-says-nothing", test_same);
  g_test_add_func ("/core/scenario/record/other-run-of-the-same-scenario-is-told",
                   test_other_program);
  g_test_add_func ("/core/scenario/record/scenario-edited-by-hand-blames-no-program",
                   test_edited_by_hand);
  g_test_add_func ("/core/scenario/record/moved-node-leaves-it-as-it-is", test_moved);
  g_test_add_func ("/core/scenario/record/edit-replaces-it", test_edited);

  g_test_add_func ("/core/scenario/record/told-of-becomes-digests", told_of_becomes_digests);
  return g_test_run ();
}
