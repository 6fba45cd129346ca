/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The holders of an update, against the state of the nodes in a replay. */

#include "common/generated.h"
#include "common/scenario-fixture.h"

#include "base/each.h"
#include "run/updates.h"

/* A long run is compared at about so many events. */
#define POSITIONS_MAX 300

static void
holders_are_those_of_the_replay (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = scenario_run_text (scenario);
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_autoptr (QuoUpdates) updates = quo_updates_new (trace);
  guint32 n_events = quo_trace_length (trace);

  quo_updates_extend (updates);
  for (guint32 end = n_events; end > 0; end -= MIN (end, 1 + n_events / POSITIONS_MAX))
    {
      quo_replay_seek (replay, end);
      quo_each_pointer (const QuoUpdate, update, updates->all)
        {
          g_autofree guint8 *holds = quo_update_list_holders (update, trace, end);
          guint n_holders = 0;

          for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
            {
              g_assert_cmpint (holds[node], ==,
                               quo_updates_is_held (updates, update, replay, node));
              n_holders += holds[node];
            }
          g_assert_cmpuint (quo_update_last_change (update, end).n_holders, ==, n_holders);
        }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_protocol_cases ("/core/run/updates/gossip", "gossip", 20, 100,
                                holders_are_those_of_the_replay);
  generated_add_protocol_cases ("/core/run/updates/swim", "swim", 10, 40,
                                holders_are_those_of_the_replay);
  return g_test_run ();
}
