/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Right programs pass each workload, wrong ones are caught, and all runs repeat. */

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "explore/search.h"
#include "fixture.h"

typedef struct
{
  const char *program;
  const char *workload;
  const char *mistake;
  const char *finding; /* a part of what goes wrong first; NULL: nothing may */
  const char *blame;   /* a part of what is blamed, or NULL */
  const char *service; /* takes the place of the scenario's last node, or NULL */
} Case;

static const Case cases[] = {
  { "node", "echo", "right" },
  { "node", "echo", "deaf", "(msg_id 1): the payload is \"what?\" instead of \"Please echo " },
  { "node", "echo", "exit", "n0: the program exited with status 3" },
  { "node", "echo", "chatter", "is not JSON" },
  { "node", "echo", "mistyped", "expected a well-formed “echo_ok”" },
  { "node", "echo", "unflushed", "flush" },
  { "node", "unique-ids", "right" },
  { "node", "unique-ids", "clock", "the ID 1704067200 was already issued" },
  { "node", "broadcast", "right" },
  { "node", "broadcast", "once", "nothing-lost", "from n1 to n0: link cut" },
  { "node", "lin-kv", "right" },
  { "node", "lin-kv", "local", "Linearizability", "responded at" },
  { "node.py", "unique-ids", "right" },
  { "node.py", "unique-ids", "listed", .service = "lin-tso" },
  { "node.py", "g-set", "right" },
  { "node.py", "g-set", "invent", "“-1” was never added" },
  { "node.py", "g-set", "strings", "“\"0\"” was never added" },
  { "node.py", "g-counter", "right" },
  { "node.py", "g-counter", "unsure" },
  { "node.py", "g-counter", "denying", "the acknowledged additions sum to 0" },
  { "node.py", "pn-counter", "right" },
  { "node.py", "pn-counter", "once", "possible-total" },
  { "node.py", "lin-kv", "right" },
  { "node.py", "lin-kv", "seq-kv", "Linearizability" },
  { "node.py", "lin-kv", "lww-kv", "Linearizability" },
  { "node.py", "lin-kv", "strings", "Linearizability" },
  { "node.py", "kafka", "right" },
  { "node.py", "kafka", "blind", "unique-offsets" },
  { "node.py", "kafka", "skip", "nothing-lost" },
  { "node.py", "kafka", "repeat", "rising-offsets" },
  { "node.py", "kafka", "denying", "aborted read" },
  { "node.py", "txn-list-append", "right" },
  { "node.py", "txn-list-append", "blind", "Strict serializability" },
  { "node.py", "txn-list-append", "local", "Strict serializability" },
  { "node.py", "txn-rw-register", "right" },
  /* Read committed lets a transaction miss its own writes. */
  { "node.py", "txn-rw-register", "buffered" },
  { "node.py", "txn-rw-register", "dirty", "Read committed" },
};

static void
check_blame (QuoRun     *run,
             const char *part)
{
  g_autoptr (QuoBlame) blame = NULL;

  if (quo_sim_n_violations (quo_run_sim (run)) > 0)
    blame = quo_run_blame_violation (run, quo_sim_violation (quo_run_sim (run), 0));
  assert_has (blame != NULL ? blame->sentence
                            : quo_run_outcome (run, quo_run_n_outcomes (run) - 1)->blame,
              part);
}

/* A store is as weak as its name allows, and no weaker. */
static void
check_store (QuoRun   *run,
             gboolean  is_sequential)
{
  g_autoptr (QuoVerdict) verdict = quo_run_check (run, QUO_MODEL_SEQUENTIAL, NULL, -1, NULL);

  g_assert_cmpint (verdict->kind, ==,
                   is_sequential ? QUO_VERDICT_HOLDS : QUO_VERDICT_VIOLATED);
}

/* The default faults of a search are those that a correct program can survive. */
static void
check_search (QuoScenario *scenario)
{
  QuoSearchPlan plan = { .scenario = scenario, .seed = 1, .n_threads = 1,
                         .n_runs = g_test_thorough () ? 100 : sample_size (1, 4) };
  g_auto (QuoSearchResult) found = { 0 };
  g_autoptr (GError) error = NULL;

  quo_search (&plan, NULL, NULL, NULL, &found, &error);
  g_assert_no_error (error);
  g_assert_cmpstr (found.finding, ==, NULL);
  g_assert_cmpuint (found.n_runs, >, 0);
}

static void
test_case (gconstpointer data)
{
  const Case *self = data;
  gboolean is_python = g_str_has_suffix (self->program, ".py");
  g_autofree char *path = node_path (self->program);
  const char *compiled[] = { path, self->mistake, NULL };
  const char *python[] = {
    g_getenv ("QUORATE_TEST_PYTHON"), "-S", path, self->workload, self->mistake, NULL
  };
  g_autoptr (QuoScenario) scenario = load_short (self->workload,
                                                 is_python ? python : compiled);
  g_autoptr (QuoRun) run = NULL;
  g_autofree char *finding = NULL;
  guint n_runs = g_test_thorough () ? 50 : is_python ? 2 : sample_size (3, 50);

  if (skip_without_virtual_time ())
    return;
  if (self->service != NULL)
    {
      g_autoptr (QuoScenario) old = scenario;

      scenario = quo_scenario_with_name (old, quo_scenario_n_nodes (old) - 1, self->service,
                                         NULL);
      set (&scenario, "/script", "[]");
    }
  run = scenario_run (scenario);
  finding = quo_run_finding (run, NULL);
  g_test_message ("%s", finding != NULL ? finding : "It passes.");
  g_assert_false (quo_run_is_cut_short (run));
  g_assert_null (quo_run_program_warning (run));
  if (self->finding != NULL)
    assert_has (finding, self->finding);
  else
    g_assert_cmpstr (finding, ==, NULL);
  if (g_str_equal (self->mistake, "right"))
    check_search (scenario);
  if (self->blame != NULL)
    check_blame (run, self->blame);
  if (g_str_has_suffix (self->mistake, "-kv"))
    check_store (run, g_str_equal (self->mistake, "seq-kv"));

  for (guint i = 1; i < n_runs; i++)
    {
      g_autoptr (QuoRun) again = scenario_run (scenario);

      assert_same_run (run, again);
    }
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *name = g_strdup_printf (
        "/core/program/%s/%s/%s-always-%s", cases[i].program, cases[i].workload,
        cases[i].mistake, cases[i].finding != NULL ? "fails" : "passes");

      /* The sample has every case of the C program, and a third of the Python program's. */
      if (!g_str_has_suffix (cases[i].program, ".py") || sample_has (i, 3))
        g_test_add_data_func (name, &cases[i], test_case);
    }

  return g_test_run ();
}
