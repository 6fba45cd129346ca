/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sketch.h"

#include "base/each.h"
#include "sim/results/misses.h"

/* Members of a Raft scenario of 2 s, and the index and reason of what misses. */
static const char *const cases[][2] = {
  { "'script': [{'at': '1ms', 'do': 'crash', 'node': '@leader'}]", "0 no-node" },
  { "'script': [{'at': '1s', 'do': 'crash', 'node': '@leader'}]", "" },
  { "'script': [{'at': '1ms', 'do': 'crash', 'node': '@leader', 'every': '1s'}]", "" },
  { "'script': [{'at': '1s', 'do': 'crash', 'node': 'n1'}, {'at': '1s', 'do': 'crash', 'node': "
    "'n1'}]",
    "1 node-down" },
  { "'script': [{'at': '1s', 'do': 'crash', 'node': 'n1'}, {'at': '1s', 'do': 'crash', 'node': "
    "'@all'}]",
    "" },
  { "'script': [{'at': '1s', 'do': 'crash', 'node': 'n1'}, {'at': '1s', 'do': 'crash', 'node': "
    "['n1', 'n2']}]",
    "1 node-down" },
  { "'script': [{'at': '3s', 'do': 'crash', 'node': 'n1'}]", "0 not-reached" },
  { "'script': [{'at': '3s', 'do': 'crash', 'node': 'n1', 'off': true}]", "" },
  { "'script': [{'at': '2s', 'do': 'isolate', 'node': 'n1'}]", "0 at-end" },
  { "'script': [{'at': '2s', 'do': 'cut', 'from': 'n1', 'to': 'n2'}]", "0 at-end" },
  { "'script': [{'at': '2s', 'do': 'crash', 'node': 'n1'}]", "" },
  { "'script': [{'at': '1999500us', 'do': 'read', 'node': 'n1'}, "
    "{'at': '2s', 'do': 'cut', 'from': 'client', 'to': 'n1'}]",
    "" },
  { "'script': [{'at': '1s', 'do': 'restart', 'node': 'n1'}]", "0 not-down" },
  { "'script': [{'at': '1s', 'do': 'resume', 'node': 'n1'}]", "0 not-paused" },
  { "'script': [{'at': '1s', 'do': 'pause', 'node': 'n1'}, {'at': '1s', 'do': 'pause', 'node': "
    "'n1'}]",
    "1 node-paused" },
  { "'script': [{'at': '1s', 'do': 'cut', 'from': 'n1', 'to': 'n2'}, {'at': '1s', 'do': 'cut', "
    "'from': 'n1', 'to': 'n2'}]",
    "1 already-cut" },
  { "'script': [{'at': '1s', 'do': 'isolate', 'node': 'n1'}, {'at': '1s', 'do': 'isolate', 'node': "
    "'n1'}]",
    "1 already-cut" },
  { "'script': [{'at': '1s', 'do': 'cut', 'from': 'n1', 'to': 'n2'}, {'at': '1s', 'do': 'restore', "
    "'from': 'n1', 'to': 'n2'}, {'at': '1s', 'do': 'heal'}]",
    "2 not-cut" },
  { "'script': [{'at': '1s', 'do': 'isolate', 'node': 'n1'}, {'at': '1s', 'do': 'restore', 'from': "
    "'n1', 'to': 'n2'}]",
    "1 partitioned" },
  { "'script': [{'at': '1s', 'do': 'cut', 'from': '@leader', 'to': '@leader'}]", "0 same-node" },
  { "'script': [{'at': '1s', 'do': 'partition', 'groups': [['n1', 'n2', 'n3']]}]", "0 one-side" },
  { "'script': [{'at': '1s', 'do': 'loss', 'amount': 0}]", "0 no-change" },
  { "'script': [{'at': '1s', 'do': 'set-option', 'option': 'batch', 'value': 64}]", "0 no-change" },
  { "'script': [{'at': '1s', 'do': 'fire', 'node': '@follower', 'timer': 'heartbeat'}]",
    "0 timer-not-set" },
  { "'script': [{'at': '1s', 'do': 'fire', 'node': '@follower', 'timer': 'election'}]", "" },
  { "'script': [{'at': '1s', 'do': 'drop', 'message': {'kind': 'RequestVote'}}]", "0 no-message" },
  { "'script': [{'at': '1s', 'do': 'duplicate', 'message': {'nth': 9}}]", "" },
  { "'script': [{'at': '1s', 'do': 'transfer', 'node': '@follower', 'to': 'n1'}]", "0 rejected" },
  { "'script': [{'at': '1999ms', 'do': 'read'}, {'at': '1999ms', 'do': 'read'}]", "1 client-busy" },
  { "'chaos': [{'do': 'crash', 'rate': '9/s', 'from': '3s'}]", "0 not-reached" },
  { "'chaos': [{'do': 'crash', 'rate': '0.0001/s'}]", "0 never-drawn" },
  { "'chaos': [{'do': 'crash', 'rate': '9/s', 'from': '1s', 'nodes': ['n2'], 'max-down': 1}], "
    "'script': [{'at': '1s', 'do': 'crash', 'node': 'n1'}]",
    "0 max-down" },
  { "'chaos': [{'do': 'cut', 'rate': '9/s', 'nodes': ['n2']}]", "" },
  { "'ending': {'at': '3s'}", "0 not-reached" },
  { "'ending': {'at': '1500ms', 'wait': '1s'}, 'script': [{'at': '1s', 'do': 'read'}]",
    "0 no-final-reads" },
  { "'ending': {'at': '1500ms', 'wait': '100ms'}, 'script': [{'at': '1s', 'do': 'read'}]", "" },
};

static void
test_reasons (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoRun) run = sketch_run (
        sketch_parse ("raft", "'nodes': {'count': 3, 'prefix': 'n'}, 'until': '2s', %s",
                      cases[i][0]));
      g_autoptr (GArray) misses = quo_sim_misses (quo_run_sim (run));
      g_autoptr (GString) found = g_string_new (NULL);

      quo_each (const QuoMiss, miss, misses)
        g_string_append_printf (found, "%u %s", miss->index, quo_miss_reason_id (miss->reason));
      g_assert_cmpstr (found->str, ==, cases[i][1]);
    }
}

/* In this protocol every node sends to every other node. */
static void
test_chaos_nodes (void)
{
  static const char *const kinds[] = { "loss", "partition", "cut", "crash", "lose-disk" };

  for (guint k = 0; k < G_N_ELEMENTS (kinds); k++)
    {
      g_autoptr (QuoRun) run = sketch_run (
        sketch_parse ("phi-accrual",
                      "'nodes': {'count': 4, 'prefix': 'n'}, 'until': '6s', 'chaos': [{'do': '%s', "
                      "'rate': '3/s', 'to': '4s', 'lasts': '300ms', 'nodes': ['n2']}]",
                      kinds[k]));
      QuoTrace *trace = quo_run_trace (run);

      g_assert_cmpuint (quo_sim_figure (quo_run_sim (run), QUO_FIGURE_LOST), >, 0);
      for (guint32 i = 0; i < quo_trace_length (trace); i++)
        {
          QuoEvent event;

          quo_trace_read (trace, i, &event);
          if (event.kind != QUO_EVENT_LOSE)
            continue;
          g_assert_true (event.node == 1 || event.to == 1);
          g_assert_cmpint (event.time, <, 5 * QUO_SECOND);
        }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/protocol/misses/each-has-its-reason", test_reasons);
  g_test_add_func ("/core/protocol/misses/chaos-spares-unlisted-nodes", test_chaos_nodes);

  return g_test_run ();
}
