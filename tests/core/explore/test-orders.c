/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The number of orders is what one counts by hand. */

#include "common/expected.h"
#include "explore/orders.h"

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "run/run.h"

#include <string.h>

/* Processes that only send what the script says, so that nothing else comes. */
#define CLOCKS(script)                                                                   \
  "{ \"quorate\": 1, \"protocol\": \"vector-clocks\", \"until\": \"1s\", \"nodes\": ["   \
  "{\"id\": \"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}, {\"id\": \"D\"}], \"script\": ["   \
  script "] }"
#define SEND(at, from, to)                                                               \
  "{\"at\": \"" at "\", \"do\": \"send\", \"node\": \"" from "\", \"to\": \"" to "\"}"

typedef struct
{
  const char *name;
  const char *json;
  guint       n_orders;
  guint       n_different;
} Count;

static const Count counts[] = {
  /* 3! orders, in each of which A hears them in another one. */
  { "three-to-one-come-in-six-orders",
    CLOCKS (SEND ("0s", "B", "A") "," SEND ("0s", "C", "A") "," SEND ("0s", "D", "A")), 6, 6 },
  /* 3! orders, of which nobody notices anything. */
  { "three-to-three-come-in-six-orders-that-are-one",
    CLOCKS (SEND ("0s", "A", "B") "," SEND ("0s", "B", "C") "," SEND ("0s", "C", "D")), 6, 1 },
  /* 4!, and two for each of two receivers. */
  { "two-to-each-of-two-come-in-24-orders-of-which-four-differ",
    CLOCKS (SEND ("0s", "A", "C") "," SEND ("0s", "B", "C") "," SEND ("0s", "A", "D") ","
            SEND ("0s", "B", "D")), 24, 4 },
  /* Time passes until B sends: that is a step as well. B hears A before it, or after it and
   * then before or after C hears B, which neither B nor C can tell apart. */
  { "what-is-sent-later-comes-later",
    CLOCKS (SEND ("0s", "A", "B") "," SEND ("1ms", "B", "C")), 3, 2 },
};

static gboolean
try_orders (QuoScenario     *scenario,
            guint            n_steps,
            guint            n_threads,
            QuoOrdersResult *ret_result)
{
  QuoOrdersPlan plan = {
    .scenario = scenario, .n_steps = n_steps, .n_runs = 100000, .n_threads = n_threads
  };
  g_autoptr (GError) error = NULL;
  gboolean is_whole = quo_try_orders (&plan, NULL, NULL, NULL, ret_result, &error);

  g_assert_no_error (error);

  return is_whole;
}

static void
test_count (gconstpointer data)
{
  const Count *count = data;
  g_autoptr (QuoScenario) scenario = scenario_parse (count->json);

  for (guint n_threads = 1; n_threads <= 3; n_threads += 2)
    {
      g_auto (QuoOrdersResult) result = { 0 };

      g_assert_true (try_orders (scenario, 20, n_threads, &result));
      g_assert_null (result.scenario);
      g_assert_cmpuint (result.n_orders, ==, count->n_orders);
      g_assert_cmpuint (result.n_different, ==, count->n_different);
    }
}

/* B broadcasts after it has heard A. C may hear B first, for which there have to be three
 * steps: A's message comes to B, time passes until B sends, B's message comes to C. */
static const char causal[] =
  "{ \"quorate\": 1, \"protocol\": \"causal-broadcast\", \"until\": \"1s\","
  "  \"options\": { \"order\": \"causal\" }, \"fault\": \"deliver-on-arrival\","
  "  \"nodes\": [{\"id\": \"A\"}, {\"id\": \"B\"}, {\"id\": \"C\"}],"
  "  \"script\": [{\"at\": \"0s\", \"do\": \"broadcast\", \"node\": \"A\", \"value\": \"1\"},"
  "    {\"at\": \"1ms\", \"do\": \"broadcast\", \"node\": \"B\", \"value\": \"2\"}] }";

static void
shortest_order_that_breaks_something_is_found (void)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (causal);
  g_autoptr (QuoScenario) mended = quo_scenario_with_value (scenario, "fault", "[]", NULL);
  g_auto (QuoOrdersResult) none = { 0 };
  g_auto (QuoOrdersResult) found = { 0 };
  g_autoptr (QuoRun) run = NULL;

  g_assert_true (try_orders (scenario, 6, 0, &found));
  g_assert_nonnull (found.scenario);
  g_assert_cmpuint (found.n_steps, ==, 2);
  run = scenario_run (found.scenario);
  g_assert_cmpuint (quo_run_n_outcomes (run), ==, 1);
  g_assert_true (run_is_as_expected (run));

  g_assert_true (try_orders (mended, sample_size (4, 6), 0, &none));
  g_assert_null (none.scenario);
  g_assert_cmpuint (none.n_steps, ==, sample_size (4, 6));
}

/* A sends twice to B and twice to C. Each FIFO link halves the 4! orders. */
static void
test_network (void)
{
  static const Count networks[] = {
    { "network.fifo", "false", 24, 4 },
    { "network.links", "[{\"from\": \"A\", \"to\": \"B\", \"fifo\": true}]", 12, 2 },
    { "network.fifo", "true", 6, 1 },
    { "network.topology", "{\"regions\": {\"east\": {\"east\": \"1ms\"}}}", 6, 1 },
    { "nodes.A.region", "east", 6, 1 },
  };
  g_autoptr (QuoScenario) scenario =
    scenario_parse (
      CLOCKS (SEND ("0s", "A", "B") "," SEND ("0s", "A", "B") "," SEND ("0s", "A", "C")
      "," SEND ("0s", "A", "C")));

  for (guint i = 0; i < G_N_ELEMENTS (networks); i++)
    {
      g_autoptr (QuoScenario) before = scenario;
      g_auto (QuoOrdersResult) result = { 0 };

      scenario = quo_scenario_with_value (before, networks[i].name, networks[i].json, NULL);
      g_assert_true (try_orders (scenario, 20, 1, &result));
      g_assert_cmpuint (result.n_orders, ==, networks[i].n_orders);
      g_assert_cmpuint (result.n_different, ==, networks[i].n_different);
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (counts); i++)
    {
      g_autofree char *path = g_strconcat ("/core/explore/orders/", counts[i].name, NULL);

      g_test_add_data_func (path, &counts[i], test_count);
    }
  g_test_add_func ("/core/explore/orders/shortest-order-that-breaks-something-is-found",
                   shortest_order_that_breaks_something_is_found);
  g_test_add_func ("/core/explore/orders/regions-and-fifo-links-are-kept", test_network);

  return g_test_run ();
}
