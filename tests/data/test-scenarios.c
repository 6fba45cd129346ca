/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Every scenario that ships: it can be read, shows what it says that it shows, and
 * gives the bytes that are written down in scenario-digests.txt on every machine,
 * in every build, on any number of threads. What the folder of the papers has is
 * too large for the last of these.
 */

#include "common/expected.h"
#include "common/scenario-fixture.h"
#include "run/run.h"
#include "run/steps.h"
#include "scenario/origin.h"

#include <string.h>

#define N_THREADS 4

static QuoScenario *
load (const char *path)
{
  g_autoptr (GError) error = NULL;
  QuoScenario *scenario = quo_scenario_new_from_file (path, &error);

  g_assert_no_error (error);

  return scenario;
}

static QuoRun *
run (QuoScenario *scenario)
{
  QuoTime until = quo_scenario_until (scenario);

  /* Only a playground has no end. */
  if (g_strv_contains (quo_scenario_tags (scenario), "playground"))
    until = 10 * QUO_SECOND;
  g_assert_cmpint (until, !=, QUO_TIME_NEVER);

  return quo_run_new (scenario, until, NULL, NULL, NULL);
}

static void
test_expectations (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = load (path);
  g_autoptr (QuoRun) self = run (scenario);

  g_assert_cmpuint (quo_run_n_outcomes (self), >, 0);
  for (guint i = 0; i < quo_run_n_outcomes (self); i++)
    {
      const QuoOutcome *outcome = quo_run_outcome (self, i);

      if (outcome->is_met)
        continue;
      g_test_message ("%s: %s", outcome->text, outcome->finding);
      g_test_fail ();
    }
}

/* Who opens it is told what it is and walked through it. */
static void
test_story (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = load (path);
  g_autoptr (QuoRun) lesson = quo_scenario_is_lesson (scenario) ? run (scenario) : NULL;
  QuoRun *previous = lesson;
  QuoTime last = -1;

  g_assert_cmpstr (quo_scenario_title (scenario), !=, "");
  g_assert_cmpstr (quo_scenario_summary (scenario), !=, "");
  g_assert_true (quo_scenario_has_bundled_story (scenario));
  g_assert_cmpuint (g_strv_length ((char **) quo_scenario_tags (scenario)), >, 0);
  g_assert_cmpuint (quo_scenario_n_story (scenario), >, quo_scenario_task_view (scenario) == NULL);

  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      QuoRun *own = lesson != NULL ? quo_run_of_step (lesson, i, NULL) : NULL;
      QuoScenario *told = own != NULL ? quo_run_scenario (own) : scenario;
      const QuoStoryStep *step = own != NULL ? quo_run_story (own, i)
                                             : quo_scenario_story (scenario, i);

      /* The steps of a lesson may share a time, and another setting starts again. */
      if (own == previous)
        g_assert_cmpint (step->at + (own != NULL), >, last);
      previous = own;
      g_assert_cmpint (step->at - (own != NULL), <, quo_scenario_until (told));
      g_assert_cmpstr (step->text, !=, "");
      for (guint j = 0; step->look_at != NULL && step->look_at[j] != NULL; j++)
        g_assert_cmpint (quo_scenario_find (told, step->look_at[j]), >=, 0);
      last = step->at;
    }
}

/* A question can be answered: its answer is seen before the story goes on, and what is
 * to be clicked is there. */
static guint
count_questions (QuoScenario *scenario,
                 QuoRun      *lesson)
{
  guint n = 0;

  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      QuoRun *self = quo_run_of_step (lesson, i, NULL);
      const QuoStoryQuestion *question = &quo_run_story (self, i)->question;
      guint n_answers = 0;

      if (question->kind == QUO_ASK_NOTHING)
        continue;
      n++;
      g_assert_cmpstr (question->because, !=, "");
      if (i + 1 < quo_scenario_n_story (scenario))
        g_assert_cmpint (question->until, <=, quo_run_story (self, i + 1)->at);
      if (question->kind != QUO_ASK_EVENT)
        continue;
      for (guint32 event = 0; event < quo_trace_length (quo_run_trace (self)); event++)
        if (quo_trace_time (quo_run_trace (self), event) <= question->until)
          n_answers += quo_run_is_answer (self, i, event);
      g_assert_cmpuint (n_answers, >, 0);
    }

  return n;
}

static void
test_questions (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = load (path);
  g_autoptr (QuoRun) self = run (scenario);

  g_assert_cmpuint (count_questions (scenario, self), >, 0);
}

/* Nobody is told that it is solved who has done nothing, and its own solution is one. */
static void
test_task (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = load (path);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) solution = quo_scenario_with_solution (scenario, &error);
  g_autoptr (QuoRun) before = run (scenario);
  g_autoptr (QuoRun) after = NULL;

  g_assert_no_error (error);
  after = run (solution);
  g_assert_false (quo_run_is_solved (before));
  g_assert_true (quo_run_is_solved (after));
  g_assert_true (run_is_as_expected (after));
}

/* What happened and what prevents it, each with the tag that groups them. */
static void
test_pair (gconstpointer path)
{
  static const char prevented[] = "-prevented" QUO_SCENARIO_SUFFIX;
  gboolean is_remedy = g_str_has_suffix (path, prevented);
  gsize length = strlen (path) - strlen (is_remedy ? prevented : QUO_SCENARIO_SUFFIX);
  g_autofree char *other_path
    = g_strdup_printf ("%.*s%s", (int) length, (const char *) path,
                       is_remedy ? QUO_SCENARIO_SUFFIX : prevented);
  g_autoptr (QuoScenario) scenario = load (path);
  g_autoptr (QuoScenario) other = load (other_path);

  g_assert_true (g_strv_contains (quo_scenario_tags (scenario), "incident"));
  g_assert_cmpstr (quo_scenario_title (scenario), !=, quo_scenario_title (other));
}

static void
test_written (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = load (path);
  g_autofree char *once = quo_scenario_to_tidy_json (scenario);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) again = quo_scenario_new_from_data ("again", once,
                                                              strlen (once),
                                                              &error);
  g_autofree char *twice = NULL;

  g_assert_no_error (error);
  g_assert_true (quo_scenario_equal (scenario, again));
  twice = quo_scenario_to_tidy_json (again);
  g_assert_cmpstr (once, ==, twice);
}

static gpointer
digest_in_thread (gpointer path)
{
  g_autoptr (QuoScenario) scenario = load (path);
  g_autoptr (QuoRun) self = run (scenario);

  return quo_trace_digest (quo_run_trace (self));
}

/* NULL when none is written down. */
static char *
recorded_digest (const char *name)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "data",
                                                 "scenario-digests.txt", NULL);
  g_autofree char *text = NULL;
  g_auto (GStrv) lines = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  lines = g_strsplit (text, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) words = g_strsplit (lines[i], " ", 2);

      if (g_strv_length (words) == 2 && g_str_equal (words[0], name))
        return g_strdup (words[1]);
    }

  return NULL;
}

static void
test_digest (gconstpointer path)
{
  g_autofree char *name = g_path_get_basename (path);
  g_autofree char *recorded = recorded_digest (name);
  g_autofree char *first = digest_in_thread ((gpointer) path);
  GThread *threads[N_THREADS];

  for (guint i = 0; i < N_THREADS; i++)
    threads[i] = g_thread_new ("run", digest_in_thread, (gpointer) path);
  for (guint i = 0; i < N_THREADS; i++)
    {
      g_autofree char *other = g_thread_join (threads[i]);

      g_assert_cmpstr (other, ==, first);
    }

  g_test_message ("%s %s", name, first);
  if (recorded == NULL)
    g_test_fail_printf ("add this line to scenario-digests.txt: %s %s", name, first);
  else
    g_assert_cmpstr (first, ==, recorded);
}

static gboolean
has_question (const char *path)
{
  g_autoptr (QuoScenario) scenario = load (path);

  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    if (quo_scenario_story (scenario, i)->question.kind != QUO_ASK_NOTHING)
      return TRUE;

  return FALSE;
}

static gboolean
has_task_tag (const char *path)
{
  g_autoptr (QuoScenario) scenario = load (path);

  return g_strv_contains (quo_scenario_tags (scenario), "task");
}

int
main (int    argc,
      char **argv)
{
  g_autoptr (GPtrArray) paths = NULL;
  g_autoptr (GPtrArray) papers = NULL;
  g_autoptr (GPtrArray) presets = NULL;
  g_autoptr (GPtrArray) experiments = NULL;
  g_autoptr (GPtrArray) workloads = NULL;

  g_test_init (&argc, &argv, NULL);
  paths = scenario_paths ("scenarios");
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/course"));
  for (guint i = 0; i < paths->len; i++)
    {
      const char *path = g_ptr_array_index (paths, i);

      scenario_add_case ("/data/scenarios", path, "shows-what-it-expects",
                         test_expectations);
      scenario_add_case ("/data/scenarios", path, "tells-its-story", test_story);
      scenario_add_case ("/data/scenarios", path, "survives-being-written", test_written);
      scenario_add_case ("/data/scenarios", path, "has-the-digest-written-down",
                         test_digest);
      if (has_question (path))
        scenario_add_case ("/data/scenarios", path, "asks-what-can-be-answered",
                           test_questions);
      if (strstr (path, "/task-") != NULL || has_task_tag (path))
        scenario_add_case ("/data/scenarios", path, "is-solved-by-its-solution-alone",
                           test_task);
      if (strstr (path, "/incident-") != NULL)
        scenario_add_case ("/data/scenarios", path, "is-one-of-a-pair", test_pair);
    }
  papers = scenario_paths ("scenarios/papers");
  for (guint i = 0; i < papers->len; i++)
    {
      const char *path = g_ptr_array_index (papers, i);

      scenario_add_case ("/data/scenarios", path, "shows-what-it-expects",
                         test_expectations);
      scenario_add_case ("/data/scenarios", path, "tells-its-story", test_story);
      scenario_add_case ("/data/scenarios", path, "survives-being-written", test_written);
    }
  presets = scenario_paths ("scenarios/presets");
  for (guint i = 0; i < presets->len; i++)
    {
      const char *path = g_ptr_array_index (presets, i);

      scenario_add_case ("/data/scenarios", path, "tells-its-story", test_story);
      scenario_add_case ("/data/scenarios", path, "survives-being-written", test_written);
      scenario_add_case ("/data/scenarios", path, "has-the-digest-written-down", test_digest);
    }
  experiments = scenario_paths ("scenarios/experiments");
  for (guint i = 0; i < experiments->len; i++)
    {
      const char *path = g_ptr_array_index (experiments, i);

      scenario_add_case ("/data/experiments", path, "shows-what-it-expects", test_expectations);
      scenario_add_case ("/data/experiments", path, "tells-its-story", test_story);
      scenario_add_case ("/data/experiments", path, "survives-being-written", test_written);
      scenario_add_case ("/data/experiments", path, "has-the-digest-written-down", test_digest);
    }
  workloads = scenario_paths ("scenarios/programs");
  for (guint i = 0; i < workloads->len; i++)
    scenario_add_case ("/data/scenarios", workloads->pdata[i], "tells-its-story",
                       test_story);

  return g_test_run ();
}
