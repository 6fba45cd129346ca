/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Every bundled exercise accepts solutions other than its own, and rejects near misses. */

#include "run/run.h"

#include <string.h>

#define ACT(at, what, node) "{'at': '" at "', 'do': '" what "', 'node': '" node "'},"
#define CRASH(at, node)     ACT (at, "crash", node)
#define PAUSE(at, node)     ACT (at, "pause", node)
#define ISOLATE(at, node)   ACT (at, "isolate", node)
#define SPLIT(at, nodes)    "{'at': '" at "', 'do': 'partition', 'groups': [[" nodes "]]},"
#define CUT(at, from, to)   "{'at': '" at "', 'do': 'cut', 'from': '" from "', 'to': '" to "'},"
#define HEAL(at)            "{'at': '" at "', 'do': 'heal'},"
#define DROP(at, kind, to) \
  "{'at': '" at "', 'do': 'drop', 'message': {'kind': '" kind "', 'to': '" to "'}},"

typedef struct
{
  const char *name;
  const char *solutions[8];
  const char *misses[8];
} Exercise;

static const Exercise exercises[] = {
  { "task-stop-the-cluster",
    { PAUSE ("1s", "S1") PAUSE ("1s", "S2") CRASH ("1200ms", "S5"), ISOLATE ("1s", "S1"),
      SPLIT ("1s", "'S1', 'S2'"), CRASH ("0s", "S3") CRASH ("0s", "S4") CRASH ("0s", "S5"),
      CRASH ("1s", "S3") CRASH ("1s", "S4") ISOLATE ("1s", "S5") },
    { CRASH ("1s", "S2"), CRASH ("1s", "S2") CRASH ("2900ms", "S3") CRASH ("2900ms", "S4"),
      SPLIT ("1s", "'S4', 'S5'"), SPLIT ("1s", "'S1', 'S2'") HEAL ("1800ms"),
      CRASH ("1s", "S3") CRASH ("1s", "S4") CRASH ("1s", "S5") ACT ("1800ms", "restart", "S5"),
      CRASH ("1s", "S1") CRASH ("1s", "S2") CRASH ("1s", "S3") CRASH ("1s", "S4") } },
  { "task-block-a-commit",
    { CRASH ("60ms", "C"), PAUSE ("60ms", "C"), SPLIT ("60ms", "'C'"), CRASH ("30ms", "C") },
    { CRASH ("0s", "C"), CRASH ("500ms", "C"), CRASH ("60ms", "P1"), DROP ("60ms", "YES", "C"),
      CRASH ("60ms", "C") ACT ("500ms", "restart", "C") } },
  { "task-keep-replicas-apart",
    { SPLIT ("300ms", "'C'"), CUT ("300ms", "A", "C"), SPLIT ("605ms", "'A'"), PAUSE ("605ms", "C"),
      SPLIT ("300ms", "'C'") HEAL ("1s") },
    { DROP ("605ms", "UPDATE", "B"), DROP ("0s", "UPDATE", "C"), SPLIT ("1s", "'C'"),
      SPLIT ("0s", "'C'"), PAUSE ("605ms", "C") ACT ("1s", "resume", "C") } },
  { "task-lose-a-write",
    { SPLIT ("490ms", "'A'") CRASH ("505ms", "A"), SPLIT ("505ms", "'A'") CRASH ("2s", "A"),
      ISOLATE ("505ms", "A") CRASH ("505ms", "A") },
    { CRASH ("505ms", "A"), CRASH ("490ms", "A"), SPLIT ("490ms", "'A'"),
      SPLIT ("490ms", "'B'") CRASH ("505ms", "A"),
      CRASH ("300ms", "A") ACT ("301ms", "restart", "A") SPLIT ("490ms", "'A'") } },
  { "task-read-an-old-value",
    { SPLIT ("1s", "'S1'"), SPLIT ("1s", "'S1', 'S3'"), SPLIT ("1s", "'S1', 'S5'"),
      ISOLATE ("1490ms", "S1") },
    { SPLIT ("1s", "'S3'"), SPLIT ("2s", "'S1'"), SPLIT ("0s", "'S1'"), SPLIT ("1s", "'S4'"),
      CRASH ("1s", "S2"), SPLIT ("1s", "'S1'") HEAL ("1600ms") } },
  { "course/leave-one-behind",
    { SPLIT ("145ms", "'C'"), CUT ("145ms", "Coordinator", "C"), PAUSE ("125ms", "C"),
      CRASH ("145ms", "C") },
    { DROP ("145ms", "COMMIT", "C"), SPLIT ("85ms", "'C'"), SPLIT ("145ms", "'B', 'C'"),
      CRASH ("125ms", "Coordinator"), SPLIT ("1s", "'C'"),
      SPLIT ("145ms", "'C'") HEAL ("300ms") } },
  { "course/lose-a-write",
    { SPLIT ("615ms", "'S1'"), SPLIT ("635ms", "'S1'"), SPLIT ("550ms", "'S1', 'S3'") },
    { CRASH ("615ms", "S1"), CRASH ("690ms", "S1"), SPLIT ("615ms", "'S4', 'S5'"),
      SPLIT ("690ms", "'S1'"), CRASH ("615ms", "S3") } },
};

/* @actions are JSON objects with single quotes, each followed by a comma. */
static gboolean
is_solved_by (const char *name, const char *actions)
{
  g_autofree char *file = g_strconcat (name, QUO_SCENARIO_SUFFIX, NULL);
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios", file, NULL);
  g_autofree char *text = g_strdup_printf ("[%.*s]", (int) strlen (actions) - 1, actions);
  g_autoptr (GError) error = NULL;
  g_autoptr (JsonNode) list = json_from_string (g_strdelimit (text, "'", '"'), NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, &error);

  g_assert_no_error (error);
  for (guint i = 0; i < json_array_get_length (json_node_get_array (list)); i++)
    {
      g_autoptr (QuoScenario) old = scenario;

      scenario
        = quo_scenario_with_action (old,
                                    json_array_get_object_element (json_node_get_array (list), i),
                                    &error);
      g_assert_no_error (error);
    }

  g_autoptr (QuoRun) run = quo_run_new (scenario, quo_scenario_until (scenario), NULL, NULL, NULL);

  return quo_run_is_solved (run);
}

static void
test_attempts (gconstpointer data)
{
  const Exercise *exercise = data;

  for (guint k = 0; k < 2; k++)
    for (const char *const *attempt = k == 0 ? exercise->solutions : exercise->misses;
         *attempt != NULL; attempt++)
      if (is_solved_by (exercise->name, *attempt) != (k == 0))
        {
          g_test_message ("%s %s %s", exercise->name, k == 0 ? "rejects" : "accepts", *attempt);
          g_test_fail ();
        }
}

/* Whichever servers crash, Raft commits exactly if a majority is left. */
static void
test_majority (void)
{
  for (guint set = 1; set < 32; set++)
    {
      g_autoptr (GString) actions = g_string_new (NULL);
      guint n = 0;

      for (guint i = 0; i < 5; i++)
        if ((set >> i & 1) != 0)
          {
            g_string_append_printf (actions, CRASH ("1s", "S%u"), i + 1);
            n++;
          }
      g_test_message ("%s", actions->str);
      /* More than three crashes exceed the limit. */
      g_assert_cmpint (is_solved_by ("task-stop-the-cluster", actions->str), ==, n == 3);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (exercises); i++)
    {
      g_autofree char *path = g_strconcat ("/data/exercises/", exercises[i].name, NULL);

      g_test_add_data_func (path, &exercises[i], test_attempts);
    }
  g_test_add_func ("/data/exercises/only-a-crashed-majority-stops-the-cluster", test_majority);
  return g_test_run ();
}
