/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The steps of a plan, compared with what each script says. */

#include "experiments.h"
#include "run/run.h"

typedef struct
{
  const char *name;
  const char *members;
  const char *first_leader;
  const char *faults; /* each is a time in ms, an action, and a node or the cut links */
} FaultCase;

static const FaultCase faults[] = {
  { "partition-cuts-both-directions",
    POSTGRESQL SCRIPT (
      "{'at': '1s', 'do': 'partition', 'groups': [['A'], ['B', 'C']], 'lasts': '1s'}"),
    "A", "1000 partition AB AC BA CA; 2000 heal" },
  { "only-a-client-is-cut-off",
    POSTGRESQL "'clients': [{'id': 'c'}], " SCRIPT (
      "{'at': '1s', 'do': 'partition', 'groups': [['A', 'B', 'C'], ['c']], 'lasts': '1s'}"),
    "A", "1000 partition; 2000 heal" },
  { "cuts-accumulate",
    POSTGRESQL SCRIPT (
      "{'at': '1s', 'do': 'cut', 'from': 'A', 'to': 'B', 'one-way': true}, {'at': '2s',"
      " 'do': 'cut', 'from': 'B', 'to': 'C', 'lasts': '1s'}"),
    "A", "1000 cut AB; 2000 cut AB BC CB; 3000 restore AB" },
  { "isolation-outlives-a-restored-link",
    POSTGRESQL SCRIPT (
      "{'at': '1s', 'do': 'isolate', 'node': 'C'}, {'at': '2s', 'do': 'cut', 'from': "
      "'A', 'to': 'C', 'lasts': '1s'}"),
    "A", "1000 isolate AC BC CA CB" },
  { "cut-outlives-an-isolation",
    POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'cut', 'from': 'A', 'to': 'B'}, {'at': '2s', 'do': "
                       "'isolate', 'node': 'C', 'lasts': '1s'}"),
    "A", "1000 cut AB BA; 2000 isolate AB AC BA BC CA CB; 3000 restore AB BA" },
  { "every-and-lasts-repeat",
    POSTGRESQL SCRIPT ("{'at': '1s', 'every': '1s', 'until': '2500ms', 'do': 'pause', 'node': 'B', "
                       "'lasts': '200ms'}"),
    "A", "1000 pause B; 1200 resume B; 2000 pause B; 2200 resume B" },
  { "selectors-follow-the-roles",
    POSTGRESQL SCRIPT (
      "{'at': '1s', 'do': 'promote', 'node': 'C'}, {'at': '2s', 'do': 'crash', 'node': "
      "'@primary', 'lasts': '1s'}"),
    "A", "1000 promote C; 2000 crash C; 3000 restart C" },
  { "disabled-action-is-not-refused",
    POSTGRESQL SCRIPT ("{'do': 'lose-disk', 'node': 'A', 'off': true}"), "A", "" },
  { "early-promotion-sets-the-first-leader",
    POSTGRESQL SCRIPT ("{'at': '200ms', 'do': 'promote', 'node': 'B'}"), "B", "" },
  { "promotion-that-the-simulation-defers",
    POSTGRESQL SCRIPT ("{'at': '501ms', 'do': 'promote', 'node': 'B'}"), "A", "501 promote B" },
  { "promotion-of-a-deposed-primary",
    POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'isolate', 'node': 'A'}, {'at': '2s', 'do': 'promote', "
                       "'node': 'B'}, {'at': '3s', 'do': 'promote', 'node': 'A'}"),
    "A", "1000 isolate AB AC BA CA; 2000 promote B; 3000 promote A" },
  { "transfer-from-a-follower",
    ETCD SCRIPT (ELECT_A ", {'at': '1s', 'do': 'transfer', 'node': 'C', 'to': 'B'}"), "A",
    "1000 promote B" },
  { "early-election-sets-the-first-leader",
    ETCD SCRIPT ("{'at': '1ms', 'do': 'fire', 'node': 'C', 'timer': 'election'}"), "C", "" },
  { "promotion-after-a-fault-is-a-step",
    POSTGRESQL SCRIPT (
      "{'at': '10ms', 'do': 'isolate', 'node': 'A'}, {'at': '20ms', 'do': 'promote', "
      "'node': 'B'}"),
    "A", "10 isolate AB AC BA CA; 20 promote B" },
  { "transfer-promotes-its-target",
    ETCD SCRIPT (ELECT_A ", {'at': '1s', 'do': 'transfer', 'node': 'A', 'to': 'B'}"), "A",
    "1000 promote B" },
  { "promotion-of-a-lagging-backup",
    POSTGRESQL SCRIPT ("{'at': '100ms', 'do': 'cut', 'from': 'A', 'to': 'B'}, {'at': '1s', 'do': "
                       "'crash', 'node': 'A'}, {'at': '2s', 'do': 'promote', 'node': 'B'}"),
    "A", "100 cut AB BA; 1000 crash A; 2000 promote B" },
  { "etcd-holds-its-own-election",
    ETCD SCRIPT (ELECT_A ", {'at': '1s', 'do': 'crash', 'node': 'A'}"), "A", "1000 crash A" },
  { "ending-recovers-and-settles",
    "'ending': {'at': '2s'}, " POSTGRESQL SCRIPT (
      "{'at': '1s', 'do': 'isolate', 'node': 'B'}, {'at': '1s', 'do': 'crash', 'node': "
      "'C'}"),
    "A", "1000 isolate AB BA BC CB; 1000 crash C; 2000 heal; 2000 restart C; 3000 settle" },
};

typedef struct
{
  const char *name;
  const char *members;
  const char *operations;
} TargetCase;

static const TargetCase targets[] = {
  { "named-node", POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'read', 'node': 'C', 'key': 'y'}"),
    "write A x=1; read C y" },
  { "home-node",
    "'clients': [{'id': 'c', 'at': 'B'}], " POSTGRESQL SCRIPT (
      "{'at': '1s', 'do': 'read', 'client': 'c'}"),
    "write A x=1; read B x" },
  { "routes",
    "'clients': [{'id': 'c', 'read-from': 'C', 'write-to': '@primary'}], " POSTGRESQL SCRIPT (
      "{'at': '1s', 'do': 'read', 'client': 'c'}, {'at': '2s', 'do': 'write', 'client':"
      " 'c', 'value': 'two'}"),
    "write A x=1; read C x; write @primary x=two" },
  { "backup-of-the-simulation",
    POSTGRESQL SCRIPT (
      "{'at': '600ms', 'do': 'crash', 'node': 'B'}, {'at': '1s', 'do': 'read', 'node': "
      "'@backup'}"),
    "write A x=1; read C x" },
  { "roles-after-a-real-election",
    ETCD SCRIPT (ELECT_A
                 ", {'at': '1s', 'do': 'crash', 'node': 'A'}, {'at': '4s', 'do': 'read', 'node': "
                 "'@follower'}, {'at': '6s', 'do': 'read', 'node': '@leader'}"),
    "write A x=1; read @backup x; read @primary x" },
  { "deposed-primary",
    POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'isolate', 'node': 'A'}, {'at': '2s', 'do': 'promote', "
                       "'node': 'B'}, {'at': '3s', 'do': 'write', 'node': 'A', 'value': 2}"),
    "write A x=1; write A !B !C x=2" },
  { "primary-if-the-backup-redirects",
    EXPERIMENT ("redis", "") "'protocol': 'primary-backup', " ABC SCRIPT (
      "{'at': '1s', 'do': 'read', 'node': 'B'}"),
    "write A x=1; read @primary x" },
  { "client-in-a-partition",
    POSTGRESQL "'clients': [{'id': 'c', 'at': 'B'}], " SCRIPT (
      "{'at': '600ms', 'do': 'isolate', 'node': 'B'}, {'at': '1s', 'do': 'read', 'client': 'c', "
      "'node': '@primary'}"),
    "write A x=1; read A !A !C x" },
  { "request-cut-in-flight",
    POSTGRESQL "'clients': [{'id': 'c', 'at': 'B'}], " SCRIPT (
      "{'at': '1s', 'do': 'read', 'client': 'c', 'node': 'C'}, {'at': '1000.1ms', 'do': 'isolate', "
      "'node': 'C'}"),
    "write A x=1; read C !C x" },
  { "final-reads-at-every-node", "'ending': {'at': '2s'}, " POSTGRESQL ONE_WRITE,
    "write A x=1; read A x; read B x; read C x" },
  { "transaction-at-the-primary",
    TRANSACTIONS ("serializable", "serializable")
      SCRIPT ("{'at': '1s', 'do': 'transaction', 'value': 'read x, write y 2'}"),
    "write @primary x=1; transaction @primary x y=2" },
};

static const char *
name_node (const QuoExperimentPlan *plan, int node)
{
  if (node >= 0)
    return plan->nodes[node];
  return node == QUO_EXPERIMENT_AT_PRIMARY ? "@primary" : "@backup";
}

static void
append_step (GString *text, const QuoExperimentPlan *plan, const QuoExperimentStep *step)
{
  g_string_append (text, step->action);
  if (step->kind != QUO_EXPERIMENT_LINKS && step->kind != QUO_EXPERIMENT_CLIENT_LINKS
      && step->kind != QUO_EXPERIMENT_SETTLE)
    g_string_append_printf (text, " %s", name_node (plan, step->node));
  for (guint from = 0; from < plan->n_nodes; from++)
    for (guint to = 0; to < plan->n_nodes; to++)
      if ((step->cut & QUO_EXPERIMENT_LINK (from, to)) != 0)
        g_string_append_printf (text, " %s%s", plan->nodes[from], plan->nodes[to]);
  for (guint node = 0; node < plan->n_nodes; node++)
    if ((step->unreachable & (1u << node)) != 0)
      g_string_append_printf (text, " !%s", plan->nodes[node]);
  for (guint i = 0; i < step->n_accesses; i++)
    {
      g_string_append_printf (text, " %s", step->accesses[i].key);
      if (step->accesses[i].is_write)
        g_string_append_printf (text, "=%s", step->accesses[i].value);
    }
}

/* Describes either the operations or the faults of a plan whose steps are all scripted. */
static char *
describe (const QuoExperimentPlan *plan, gboolean has_operations)
{
  GString *text = g_string_new (NULL);

  g_assert_cmpint (plan->steps[0].kind, ==, QUO_EXPERIMENT_LATENCY);
  for (guint i = 1; i < plan->n_steps; i++)
    {
      const QuoExperimentStep *step = &plan->steps[i];

      g_assert_cmpint (step->at, >=, step[-1].at);
      g_assert_cmpint (step->ended_at, <=, plan->until);
      g_assert_true (step->is_scripted);
      if ((step->n_accesses > 0) != has_operations)
        continue;
      g_string_append (text, text->len > 0 ? "; " : "");
      if (!has_operations)
        g_string_append_printf (text, "%d ", (int) (step->at / QUO_MILLISECOND));
      append_step (text, plan, step);
    }
  return g_string_free (text, FALSE);
}

static void
test_faults (gconstpointer data)
{
  const FaultCase *row = data;
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (row->members);
  g_autofree char *text = describe (plan, FALSE);

  g_assert_cmpstr (plan->nodes[plan->first_leader], ==, row->first_leader);
  g_assert_cmpstr (text, ==, row->faults);
}

static void
test_targets (gconstpointer data)
{
  const TargetCase *row = data;
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (row->members);
  g_autofree char *text = describe (plan, TRUE);

  g_assert_cmpstr (text, ==, row->operations);
}

static void
test_failover (void)
{
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (
    EXPERIMENT ("postgresql",
                "") "'protocol': 'primary-backup', 'nodes': ['A', 'B'], "
                    "'options': {'replication': 'asynchronous', 'fail-over-loss': 'accepted'}, "
                    "'script': [" WRITE ", {'at': '1s', 'do': 'crash', 'node': 'A'}]");
  const QuoExperimentStep *last = &plan->steps[plan->n_steps - 1];

  /* The failover timeout is 300 to 500 ms from the last heartbeat. */
  g_assert_cmpint (last->kind, ==, QUO_EXPERIMENT_PROMOTE);
  g_assert_cmpint (last->node, ==, 1);
  g_assert_cmpint (last->at, >, 1200 * QUO_MILLISECOND);
  g_assert_true (plan_has_remark (plan, "fails over automatically"));
}

static void
test_early_promotion (void)
{
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (
    POSTGRESQL
    "'script': [{'at': '499ms', 'do': 'promote', 'node': 'B'}, {'at': '500ms', 'do': 'read'}]");

  g_assert_cmpuint (plan->first_leader, ==, 0);
  g_assert_cmpuint (plan->n_steps, ==, 3);
  g_assert_cmpint (plan->steps[1].kind, ==, QUO_EXPERIMENT_PROMOTE);
  g_assert_false (plan_has_remark (plan, "fails over automatically"));
}

static void
test_latency (void)
{
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (
    POSTGRESQL "'network': {'latency': {'uniform': ['10ms', '30ms']}, 'extra': '1ms', 'links': "
               "[{'from': 'A', 'to': 'B', 'one-way': true, 'latency': '80ms'}]}, " SCRIPT (
                 "{'at': '1s', 'do': 'set-link', 'from': 'A', 'to': 'B', 'extra': '100ms'}"));
  const QuoExperimentStep *before = &plan->steps[0];
  const QuoExperimentStep *after = &plan->steps[2];

  g_assert_cmpint (before->latency[0][1], ==, 81 * QUO_MILLISECOND);
  g_assert_cmpint (before->latency[1][0], ==, 21 * QUO_MILLISECOND);
  g_assert_cmpint (before->latency[1][1], ==, 0);
  g_assert_cmpint (after->kind, ==, QUO_EXPERIMENT_LATENCY);
  g_assert_cmpint (after->at, ==, QUO_SECOND);
  g_assert_cmpint (after->latency[0][1], ==, 180 * QUO_MILLISECOND);
  g_assert_cmpint (after->latency[1][0], ==, 120 * QUO_MILLISECOND);
  g_assert_cmpint (after->latency[0][2], ==, 21 * QUO_MILLISECOND);
}

static void
test_regions (void)
{
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (
    EXPERIMENT ("postgresql", "") ASYNCHRONOUS
    "'nodes': [{'id': 'A', 'region': 'eu'}, {'id': 'B', 'region': 'eu'}, {'id': 'C', "
    "'region': 'us'}], 'network': {'topology': {'regions': {'eu': {'eu': '2ms', 'us':"
    " '70ms'}, 'us': {'eu': '90ms', 'us': '2ms'}}}}, " ONE_WRITE);

  g_assert_cmpint (plan->steps[0].latency[0][1], ==, 2 * QUO_MILLISECOND);
  g_assert_cmpint (plan->steps[0].latency[0][2], ==, 70 * QUO_MILLISECOND);
  g_assert_cmpint (plan->steps[0].latency[2][1], ==, 90 * QUO_MILLISECOND);
}

/* A write waits for one round trip of 200 ms, and the client's next operation waits for it. */
static void
test_times (void)
{
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (
    EXPERIMENT ("redis", "'wait': 2") BACKUPS (MANUAL ", 'replication': 'synchronous'") ABC
    "'network': {'latency': '100ms', 'client-latency': '0s'}, " SCRIPT (
      "{'at': '510ms', 'do': 'read'}"));

  g_assert_cmpint (plan->steps[1].at, ==, 500 * QUO_MILLISECOND);
  g_assert_cmpint (plan->steps[1].ended_at, ==, 700 * QUO_MILLISECOND);
  g_assert_cmpint (plan->steps[2].at, ==, 700 * QUO_MILLISECOND);
  g_assert_cmpint (plan->until, ==, 1700 * QUO_MILLISECOND);
}

/* The history and the event counts come from a separate simulation. */
static void
test_random (void)
{
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (
    POSTGRESQL "'until': '5s', 'clients': [{'id': 'c', 'timeout': '100ms', 'workload': {'rate': "
               "'20/s', 'keys': 3}}, {'id': 'd', 'at': 'B', 'workload': {'rate': '5/s', 'reads':"
               " 1}}], 'chaos': [{'do': 'crash', 'rate': '2/s', 'lasts': '100ms'}]");
  g_autoptr (QuoRun) run = quo_run_new (plan->scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
  const QuoOperations *operations = quo_history_operations (quo_run_history (run));
  guint n_operations = 0;
  guint n_crashes = 0;

  for (const QuoExperimentStep *step = plan->steps; step < plan->steps + plan->n_steps; step++)
    {
      n_crashes += step->kind == QUO_EXPERIMENT_CRASH;
      if (step->n_accesses == 0)
        continue;
      g_assert_cmpuint (n_operations, <, operations->n);
      g_assert_false (step->is_scripted);
      g_assert_cmpint (step->at, ==, operations->called_at[n_operations]);
      g_assert_cmpuint (step->client, ==, operations->process[n_operations]);
      g_assert_cmpint (step->kind == QUO_EXPERIMENT_READ, ==,
                       operations->kind[n_operations] == QUO_OPERATION_READ);
      n_operations++;
    }
  g_assert_cmpuint (n_operations, ==, operations->n);
  g_assert_cmpuint (n_crashes, >, 0);
  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    n_crashes -= quo_trace_kind (quo_run_trace (run), i) == QUO_EVENT_CRASH;
  g_assert_cmpuint (n_crashes, ==, 0);
  g_assert_cmpuint (plan->n_keys, ==, 3);
  g_assert_cmpstr (plan->clients[1].name, ==, "d");
  g_assert_cmpint (plan->clients[0].timeout, ==, 100 * QUO_MILLISECOND);
}

/* The runner must not wait for an election that the simulation did not hold. */
static void
test_leaderless (void)
{
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (
    ETCD SCRIPT (ELECT_A ", {'at': '1s', 'do': 'pause', 'node': 'A', 'lasts': '60ms'}, {'at': "
                         "'1010ms', 'do': 'read', 'node': '@leader'}, {'at': '2s', 'do': 'crash', "
                         "'node': 'A'}, {'at': '6s', 'do': 'read', 'node': '@leader'}"));
  g_autoptr (GString) found = g_string_new (NULL);

  for (const QuoExperimentStep *step = plan->steps; step < plan->steps + plan->n_steps; step++)
    if (step->kind == QUO_EXPERIMENT_READ)
      g_string_append (found, step->is_leaderless ? "leaderless " : "led ");
  g_assert_cmpstr (found->str, ==, "leaderless led ");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      g_autofree char *path = g_strconcat ("/core/experiment/steps/", faults[i].name, NULL);

      g_test_add_data_func (path, &faults[i], test_faults);
    }
  for (guint i = 0; i < G_N_ELEMENTS (targets); i++)
    {
      g_autofree char *path
        = g_strconcat ("/core/experiment/steps/operation-goes-to-", targets[i].name, NULL);

      g_test_add_data_func (path, &targets[i], test_targets);
    }
  g_test_add_func ("/core/experiment/steps/automatic-failover-becomes-a-promotion", test_failover);
  g_test_add_func ("/core/experiment/steps/promotion-that-overlaps-an-operation-is-a-step",
                   test_early_promotion);
  g_test_add_func ("/core/experiment/steps/latency-is-per-link", test_latency);
  g_test_add_func ("/core/experiment/steps/latency-follows-regions", test_regions);
  g_test_add_func ("/core/experiment/steps/times-are-those-of-the-simulation", test_times);
  g_test_add_func ("/core/experiment/steps/workloads-and-chaos-match-the-simulation", test_random);
  g_test_add_func ("/core/experiment/steps/short-pause-is-not-an-election", test_leaderless);
  return g_test_run ();
}
