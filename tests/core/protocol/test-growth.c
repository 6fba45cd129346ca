/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "../../common/protocol-table.h"
#include "../../common/sample.h"
#include "sketch.h"

#ifdef __GLIBC__
#include <malloc.h>
#endif

#define MIB ((gsize) 1 << 20)

/* Returns 0 where the allocator does not tell, as under a sanitizer. */
static gsize
heap_bytes (void)
{
#ifdef __GLIBC__
  struct mallinfo2 info = mallinfo2 ();

  return info.uordblks + info.hblkhd;
#else
  return 0;
#endif
}

/* Compares the count with what freeing the simulation gives back. The trace and the names
 * stay, because they reserve address space in large blocks. The spare capacity of arrays
 * at most doubles the rest. */
static void
test_limit (gconstpointer data)
{
  const QuoProtocol *protocol = data;
  const char *id = protocol->declaration.id;
  g_autofree char *clients
    = sketch_clients (&protocol->declaration, "'think': '2ms', 'keys': 100000");
  g_autofree char *options = protocol_table_text (protocol_table (id), "busy-options");

  g_assert_true (protocol->behaviour.clear == NULL || protocol->behaviour.size != NULL);
  g_assert_true (protocol->behaviour.clear_ghost == NULL
                 || protocol->behaviour.ghost_bytes != NULL);
  for (guint n_nodes = 3; n_nodes <= sample_size (3, 30); n_nodes *= 10)
    {
      QuoRun *run = sketch_run (sketch_parse (
        id,
        "'nodes': {'count': %u, 'prefix': 'n'}, 'options': %s, %s, 'until': '1000h', 'limits': "
        "{'memory': '6MiB'}, 'chaos': [{'do': 'pause', 'rate': '0.1/s', 'lasts': '10ms'}]",
        n_nodes, options, clients));

      g_autoptr (QuoTrace) trace = quo_trace_ref (quo_run_trace (run));
      gsize total = quo_sim_bytes (quo_run_sim (run));
      gsize counted = total - quo_trace_bytes (trace) - quo_names_bytes (quo_trace_names (trace));
      gsize before = heap_bytes ();

      g_assert_cmpint (quo_run_status (run), ==, QUO_SIM_BYTES);
      g_assert_cmpuint (total, <, 7 * MIB);
      quo_run_unref (run);
      g_test_message ("heap: %zu KiB, counted: %zu KiB", (before - heap_bytes ()) >> 10,
                      counted >> 10);
      g_assert_cmpuint (before, <, heap_bytes () + 2 * counted + MIB);
    }
}

/* Each write sends a message to thousands of nodes. */
static void
test_large_steps (void)
{
  g_autoptr (QuoRun) run = sketch_run (
    sketch_parse ("best-effort",
                  "'nodes': {'count': 5000, 'prefix': 'n'}, 'until': '1s', 'network': {'latency': "
                  "'900ms'}, 'limits': {'memory': '8MiB'}, 'clients': [{'id': 'c', 'workload': "
                  "{'think': '1ms', 'reads': 0}}]"));

  g_assert_cmpint (quo_run_status (run), ==, QUO_SIM_BYTES);
  g_assert_cmpuint (quo_sim_bytes (quo_run_sim (run)), <, 11 * MIB);
}

static QuoRun *
run_for (const char *id, const char *options, const char *script, guint seconds)
{
  g_autofree char *clients
    = sketch_clients (&quo_protocol_find (id)->declaration, "'rate': '10/s', 'keys': 4000");

  return sketch_run (sketch_parse (
    id, "'nodes': {'count': 3, 'prefix': 'n'}, 'options': {%s}, %s, 'script': [%s], 'until': '%us'",
    options, clients, script, seconds));
}

static void
test_linear (void)
{
  static const char *const cases[][3] = {
    { "causal-store", "", "" },
    { "two-phase-commit", "", "{'at': '1s', 'do': 'isolate', 'node': 'n3'}" },
    { "two-phase-commit", "",
      "{'at': '1s', 'do': 'cut', 'from': 'n3', 'to': 'n1', 'one-way': true}" },
    { "three-phase-commit", "'final-ack': true", "{'at': '1s', 'do': 'isolate', 'node': 'n3'}" },
    { "paxos-commit", "", "{'at': '1s', 'do': 'isolate', 'node': 'n1'}" },
  };

  for (guint i = 0; i < sample_size (2, G_N_ELEMENTS (cases)); i++)
    {
      g_autoptr (QuoRun) once = run_for (cases[i][0], cases[i][1], cases[i][2], 200);
      g_autoptr (QuoRun) twice = run_for (cases[i][0], cases[i][1], cases[i][2], 400);

      /* Quadratic growth would be a factor of 4. */
      g_assert_cmpuint (quo_sim_bytes (quo_run_sim (twice)), <,
                        quo_sim_bytes (quo_run_sim (once)) * 3);
    }
}

/* Writes to random keys touch every chunk of a table between two keyframes. */
static void
test_keyframes (void)
{
  g_autoptr (QuoRun) run = run_for ("causal-store", "", "", 1500);
  gsize before = heap_bytes ();
  g_autoptr (QuoReplay) replay = quo_replay_new (quo_run_trace (run));

  g_assert_true (quo_replay_prepare (replay, NULL));
  g_assert_cmpuint (heap_bytes (), <, before + quo_sim_bytes (quo_run_sim (run)) / 2);
}

/* The run falls quiet only when every decision has been acknowledged. */
static void
test_backlog (void)
{
  g_autoptr (QuoRun) run = sketch_run (
    sketch_parse ("two-phase-commit",
                  "'nodes': {'count': 3, 'prefix': 'n'}, 'until': '60s', 'script': [{'at': '0s', "
                  "'do': 'isolate', 'node': 'n3', 'lasts': '30s'}, {'at': '1s', 'every': '100ms', "
                  "'until': '21s', 'do': 'begin', 'node': 'n1'}]"));
  QuoTrace *trace = quo_run_trace (run);
  guint n_ended = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      if (event.kind == QUO_EVENT_NOTE
          && g_str_equal (quo_trace_declaration (trace)->notes[event.what].id, "end"))
        n_ended++;
    }
  g_assert_cmpuint (n_ended, ==, 200);
  g_assert_cmpint (quo_run_status (run), ==, QUO_SIM_QUIET);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  sketch_add_for_protocols ("/core/protocol/growth/stops-at-the-memory-limit", test_limit);
  g_test_add_func ("/core/protocol/growth/large-steps-do-not-overshoot", test_large_steps);
  g_test_add_func ("/core/protocol/growth/is-linear-in-time", test_linear);
  g_test_add_func ("/core/protocol/growth/backlog-of-decisions-drains", test_backlog);
  g_test_add_func ("/core/protocol/growth/keyframes-stay-small", test_keyframes);

  return g_test_run ();
}
