/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/empty-scenario.h"
#include "common/registry.h"
#include "common/scenario-fixture.h"
#include "explore/faults.h"

#include <string.h>

#define N_DRAWS 3000

static const char text[] =
  "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\","
  "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ] }";

/* What each failure allows to be done. */
static const struct
{
  guint       failure;
  const char *actions[4];
} allowed[] = {
  { QUO_FAILURE_CRASH, { "crash" } },
  { QUO_FAILURE_PAUSE, { "pause" } },
  { QUO_FAILURE_PARTITION, { "partition", "isolate", "cut" } },
  { QUO_FAILURE_LOSS, { "loss", "drop" } },
  { QUO_FAILURE_DUPLICATE, { "duplicate" } },
  { QUO_FAILURE_DELAY, { "delay", "fire" } },
  { QUO_FAILURE_SKEW, { "skew" } },
  { QUO_FAILURE_LOSE_DISK, { "lose-disk" } },
};

static guint
failure_of (const char *action)
{
  for (guint i = 0; i < G_N_ELEMENTS (allowed); i++)
    for (guint k = 0; allowed[i].actions[k] != NULL; k++)
      if (strcmp (allowed[i].actions[k], action) == 0)
        return allowed[i].failure;

  return 0;
}

/* Draws many, each of which has to be an action of a scenario; returns which kinds of
 * failures there were. */
static guint
draw_many (guint failures)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoFaults) faults =
    quo_faults_new (scenario, (QuoTolerance) { .failures = failures, .until = QUO_SECOND }, FALSE);
  QuoStream dice = { 7, 0 };
  guint seen = 0;

  for (guint i = 0; i < N_DRAWS; i++)
    {
      g_autoptr (QuoJson) fault = quo_faults_draw (faults, NULL, &dice);
      g_autoptr (QuoJson) changed = quo_faults_change (faults, fault, &dice);
      g_autoptr (QuoJson) script = quo_json_new_array ();
      g_autoptr (QuoJson) root = NULL;
      g_autoptr (QuoScenario) with = NULL;
      g_autoptr (GError) error = NULL;

      seen |= failure_of (quo_json_text (quo_json_get (fault, "do")));
      quo_json_append (script, quo_json_ref (fault));
      quo_json_append (script, quo_json_ref (changed));
      root = quo_json_with (quo_scenario_json (scenario), "script",
                            quo_json_ref (script));
      with = quo_scenario_with_json (scenario, root, &error);
      g_assert_no_error (error);
      g_assert_cmpuint (quo_scenario_n_actions (with), ==, 2);
    }

  return seen;
}

static void
every_kind_that_is_allowed_is_drawn_and_no_other (void)
{
  g_assert_cmpuint (draw_many (QUO_FAILURES_ALL), ==, QUO_FAILURES_ALL);
  for (guint i = 0; i < G_N_ELEMENTS (allowed); i++)
    g_assert_cmpuint (draw_many (allowed[i].failure), ==, allowed[i].failure);
}

static void
test_without_timers (void)
{
  static QuoProtocol bare;
  QuoStream dice = { 7, 0 };

  bare = *quo_protocol_find ("bully");
  bare.declaration.id = "bare";
  bare.declaration.timers = NULL;
  protocol_add (&bare);

  g_autoptr (QuoScenario) scenario = scenario_new_empty (&bare, 3);
  g_autoptr (QuoFaults) faults =
    quo_faults_new (scenario,
                    (QuoTolerance) { .failures = QUO_FAILURE_DELAY, .until = QUO_SECOND }, FALSE);

  for (guint i = 0; i < 100; i++)
    {
      g_autoptr (QuoJson) fault = quo_faults_draw (faults, NULL, &dice);

      g_assert_cmpstr (quo_json_text (quo_json_get (fault, "do")), ==, "delay");
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/explore/faults/every-kind-that-is-allowed-is-drawn-and-no-other",
                   every_kind_that_is_allowed_is_drawn_and_no_other);
  g_test_add_func ("/core/explore/faults/no-other-kind-stands-in-for-timers",
                   test_without_timers);

  return g_test_run ();
}
