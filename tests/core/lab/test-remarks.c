/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a plan reports as approximated, and whether the simulation models its settings. */

#include "experiments.h"

typedef struct
{
  const char *name;
  const char *members;
  gboolean is_modelled;
  const char *remark; /* part of a remark, or NULL if the plan must have none */
} Case;

static const Case cases[] = {
  { "remote-apply",
    EXPERIMENT ("postgresql",
                "'synchronous_standby_names': 'all', 'synchronous_commit': 'remote_apply'")
      BACKUPS (MANUAL
               ", 'replication': 'synchronous', 'visibility': 'backups-first', 'backup-ack': "
               "'apply'") ABC ONE_WRITE,
    TRUE, NULL },
  { "remote-apply-without-names",
    EXPERIMENT ("postgresql", "'synchronous_commit': 'remote_apply'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    TRUE, NULL },
  { "local-commit-with-names",
    EXPERIMENT ("postgresql", "'synchronous_standby_names': 'all', 'synchronous_commit': 'local'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    TRUE, NULL },
  { "equal-delays",
    EXPERIMENT ("postgresql", "'recovery_min_apply_delay': '0.2s'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous', 'execution-time': '200ms'") ABC ONE_WRITE,
    TRUE, NULL },
  { "wait-1-as-majority",
    EXPERIMENT ("redis", "'wait': 1")
      BACKUPS (MANUAL ", 'replication': 'majority', 'visibility': 'immediate'") ABC ONE_WRITE,
    TRUE, NULL },
  { "snapshot-as-repeatable-read", TRANSACTIONS ("repeatable-read", "snapshot") ONE_WRITE, TRUE,
    "on the primary" },
  { "remote-apply-as-asynchronous",
    EXPERIMENT ("postgresql",
                "'synchronous_standby_names': 'all', 'synchronous_commit': 'remote_apply'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    FALSE, "“replication” is “asynchronous”, but the equivalent is “synchronous”" },
  { "remote-apply-as-write",
    EXPERIMENT ("postgresql",
                "'synchronous_standby_names': 'all', 'synchronous_commit': 'remote_apply'")
      BACKUPS (MANUAL ", 'replication': 'synchronous', 'visibility': 'backups-first'")
        ABC ONE_WRITE,
    FALSE, "“synchronous_commit: remote_apply”: “backup-ack”" },
  { "missing-delay",
    EXPERIMENT ("postgresql", "'recovery_min_apply_delay': '1s'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    FALSE, "“execution-time”" },
  { "other-isolation", TRANSACTIONS ("read-committed", "snapshot") ONE_WRITE, FALSE,
    "“isolation: read-committed”" },
  { "transactions-with-faults",
    TRANSACTIONS ("serializable", "serializable") SCRIPT ("{'do': 'crash', 'node': 'C'}"), FALSE,
    "under faults" },
  { "serializable-read-as-read-index",
    EXPERIMENT ("etcd", "'consistency': 'serializable'") "'protocol': 'raft', 'options': {'reads': "
                                                         "'read-index'}, " ABC ONE_WRITE,
    FALSE, "“local”" },
  { "linearizable-read-as-local",
    EXPERIMENT ("etcd", "") "'protocol': 'raft', 'options': {'reads': 'local'}, " ABC ONE_WRITE,
    FALSE, "“read-index”" },
  { "etcd-as-primary-backup",
    EXPERIMENT ("etcd", "") BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE, FALSE,
    "the equivalent is “raft”" },
  { "wait-as-asynchronous",
    EXPERIMENT ("redis", "'wait': 2") BACKUPS (MANUAL ", 'replication': 'asynchronous'")
      ABC ONE_WRITE,
    FALSE, "“wait: 2”" },
  { "min-replicas-to-write",
    EXPERIMENT ("redis", "'min-replicas-to-write': 1")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    FALSE, "cannot model" },
  { "sentinel-as-manual",
    EXPERIMENT ("redis", "'failover': 'sentinel'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    FALSE, "“fail-over”" },
  { "w-1-as-majority",
    EXPERIMENT ("mongodb", "'w': 1") BACKUPS (MANUAL ", 'replication': 'majority'") ABC ONE_WRITE,
    FALSE, "“w: 1”" },
  { "majority-read-with-w-1",
    EXPERIMENT ("mongodb", "'w': 1, 'readConcern': 'majority'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    FALSE, "cannot model" },
  { "linearizable-read-without-lease",
    EXPERIMENT ("mongodb", "'readConcern': 'linearizable'")
      BACKUPS (MANUAL ", 'replication': 'majority'") ABC ONE_WRITE,
    FALSE, "“lease”" },
  { "causal-session-without-floor",
    EXPERIMENT ("mongodb", "'causalConsistency': true")
      BACKUPS (MANUAL ", 'replication': 'majority', 'visibility': 'immediate'") ABC ONE_WRITE,
    FALSE, "“floor”" },
  { "floor-without-causal-session",
    POSTGRESQL "'clients': [{'id': 'c', 'floor': true}], " ONE_WRITE, FALSE, "“floor”" },
  { "lossless-failover",
    EXPERIMENT ("redis", "") BACKUPS ("'replication': 'asynchronous', 'fail-over': 'manual'")
      ABC SCRIPT ("{'at': '1s', 'do': 'crash', 'node': 'A'}, {'at': '2s', 'do': 'promote', 'node': "
                  "'B'}"),
    FALSE, "“fail-over-loss”" },
  { "promotion-that-fails",
    EXPERIMENT ("redis", "")
      BACKUPS (MANUAL ", 'replication': 'asynchronous', 'fail-over-majority': true")
        ABC SCRIPT ("{'at': '1s', 'do': 'isolate', 'node': 'B'}, {'at': '2s', 'do': 'promote', "
                    "'node': 'B'}"),
    FALSE, "promotes B, but" },
  { "power-failure",
    EXPERIMENT ("postgresql", "")
      BACKUPS (MANUAL ", 'replication': 'asynchronous', 'flush-interval': '1s'")
        ABC SCRIPT ("{'at': '1s', 'do': 'crash', 'node': 'A', 'lasts': '1s'}"),
    FALSE, "“flush-interval”" },
  { "initial-state", POSTGRESQL "'initial': {'A': {'epoch': 3}}, " ONE_WRITE, FALSE, "“initial”" },
  { "fallback-that-answers",
    "'clients': [{'id': 'c', 'fallback': {'when': 'timeout', 'to': 'any'}, 'at': "
    "'B'}], " POSTGRESQL SCRIPT (
      "{'do': 'crash', 'node': 'B'}, {'at': '1s', 'do': 'read', 'client': 'c'}"),
    FALSE, "A hedged read or a fallback" },
  { "unused-client-keys",
    POSTGRESQL "'clients': [{'id': 'c', 'hedge': '1s', 'fallback': {'when': 'timeout', 'to': "
               "'any'}}], " ONE_WRITE,
    TRUE, "“hedge”, “fallback”" },
  { "configured-retries", POSTGRESQL "'clients': [{'id': 'c', 'tries': 2}], " ONE_WRITE, TRUE,
    "do not retry" },
  { "default-retries",
    POSTGRESQL SCRIPT ("{'do': 'crash', 'node': 'B'}, {'at': '1s', 'do': 'read', 'node': 'B'}"),
    TRUE, "do not retry" },
  { "think-time", POSTGRESQL "'clients': [{'id': 'c', 'workload': {'think': '1s'}}], " ONE_WRITE,
    TRUE, "“think”" },
  { "latency-distribution",
    POSTGRESQL "'network': {'latency': {'uniform': ['1ms', '9ms']}}, " ONE_WRITE, TRUE, "median" },
  { "client-latency", POSTGRESQL "'network': {'client-latency': '5ms'}, " ONE_WRITE, TRUE,
    "without added latency" },
  { "client-link", POSTGRESQL SCRIPT ("{'do': 'cut', 'from': 'client', 'to': 'A'}"), TRUE,
    "client is cut off from A" },
  { "network-keys", POSTGRESQL "'network': {'bandwidth': '1MB/s', 'reorder': true}, " ONE_WRITE,
    TRUE, "“bandwidth”, “reorder”" },
  { "server-keys",
    EXPERIMENT ("postgresql", "")
      BACKUPS (MANUAL ", 'replication': 'asynchronous', 'heartbeat-interval': '1s'") ABC
    "'disk': {'sync': '1ms'}, " ONE_WRITE,
    TRUE, "“disk”, “heartbeat-interval”" },
  { "action-without-effect", POSTGRESQL SCRIPT ("{'do': 'restart', 'node': 'B'}"), TRUE,
    "“restart” (/script/1)" },
  { "other-winner", POSTGRESQL SCRIPT ("{'do': 'promote', 'node': 'B'}"), TRUE,
    "promotes B, but the simulation elects A" },
  { "unreached-ending", POSTGRESQL "'until': '2s', 'ending': {'at': '1500ms'}, " ONE_WRITE, TRUE,
    "before the final reads" },
  { "fault-after-a-real-election",
    ETCD SCRIPT (ELECT_A
                 ", {'at': '1s', 'do': 'pause', 'node': 'A'}, {'at': '3s', 'do': 'crash', 'node': "
                 "'@leader'}"),
    TRUE, "A fault after an election" },
};

static void
test_case (gconstpointer data)
{
  const Case *row = data;
  g_autoptr (QuoLabPlan) plan = experiment_plan (row->members);

  g_assert_cmpint (plan_has_remark (plan, row->remark != NULL ? row->remark : ""), ==,
                   row->remark != NULL);
  g_assert_cmpint (plan->is_modelled, ==, row->is_modelled);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/core/lab/remarks/", cases[i].name, NULL);

      g_test_add_data_func (path, &cases[i], test_case);
    }
  return g_test_run ();
}
