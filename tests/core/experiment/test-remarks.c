/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a plan reports as approximated, and whether the simulation models its settings. */

#include "experiments.h"

#include <string.h>

#define ONE_TRY    "'clients': [{'id': 'c', 'at': 'A', 'tries': 1}], "
#define READ_AT_1S "{'at': '1s', 'do': 'read', 'client': 'c'}"

/* What a remark means for the comparison with the simulation. */
typedef enum
{
  HARMLESS,
  APPROXIMATE,
  DIFFERENT
} Effect;

typedef struct
{
  const char *name;
  const char *members;
  Effect effect;
  const char *remark; /* part of a remark, or NULL if the plan must have none */
  const char *other;  /* part of another remark, or NULL */
} Case;

static const Case cases[] = {
  { "remote-apply",
    EXPERIMENT ("postgresql",
                "'synchronous_standby_names': 'all', 'synchronous_commit': 'remote_apply'")
      BACKUPS (MANUAL
               ", 'replication': 'synchronous', 'visibility': 'backups-first', 'backup-ack': "
               "'apply'") ABC ONE_WRITE,
    HARMLESS, NULL },
  { "remote-apply-without-names",
    EXPERIMENT ("postgresql", "'synchronous_commit': 'remote_apply'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    HARMLESS, NULL },
  { "local-commit-with-names",
    EXPERIMENT ("postgresql", "'synchronous_standby_names': 'all', 'synchronous_commit': 'local'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    HARMLESS, NULL },
  { "equal-delays",
    EXPERIMENT ("postgresql", "'recovery_min_apply_delay': '0.2s'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous', 'execution-time': '200ms'") ABC ONE_WRITE,
    APPROXIMATE, "add up" },
  { "wait-1-as-majority",
    EXPERIMENT ("redis", "'wait': 1")
      BACKUPS (MANUAL ", 'replication': 'majority', 'visibility': 'immediate'") ABC ONE_WRITE,
    HARMLESS, NULL },
  { "snapshot-as-repeatable-read", TRANSACTIONS ("repeatable-read", "snapshot") ONE_WRITE, HARMLESS,
    "on the primary" },
  { "remote-apply-as-asynchronous",
    EXPERIMENT ("postgresql",
                "'synchronous_standby_names': 'all', 'synchronous_commit': 'remote_apply'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    DIFFERENT, "“replication” is “asynchronous”, but the equivalent is “synchronous”" },
  { "remote-apply-as-write",
    EXPERIMENT ("postgresql",
                "'synchronous_standby_names': 'all', 'synchronous_commit': 'remote_apply'")
      BACKUPS (MANUAL ", 'replication': 'synchronous', 'visibility': 'backups-first'")
        ABC ONE_WRITE,
    DIFFERENT, "“synchronous_commit: remote_apply”: “backup-ack”" },
  { "missing-delay",
    EXPERIMENT ("postgresql", "'recovery_min_apply_delay': '1s'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    DIFFERENT, "“execution-time”" },
  { "other-isolation", TRANSACTIONS ("read-committed", "snapshot") ONE_WRITE, DIFFERENT,
    "“isolation: read-committed”" },
  { "transactions-with-faults",
    TRANSACTIONS ("serializable", "serializable") SCRIPT ("{'do': 'crash', 'node': 'C'}"),
    DIFFERENT, "under faults" },
  { "serializable-read-as-read-index",
    EXPERIMENT ("etcd", "'consistency': 'serializable'") "'protocol': 'raft', 'options': {'reads': "
                                                         "'read-index'}, " ABC ONE_WRITE,
    DIFFERENT, "“local”" },
  { "linearizable-read-as-local",
    EXPERIMENT ("etcd", "") "'protocol': 'raft', 'options': {'reads': 'local'}, " ABC ONE_WRITE,
    DIFFERENT, "“read-index”" },
  { "etcd-as-primary-backup",
    EXPERIMENT ("etcd", "") BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    DIFFERENT, "the equivalent is “raft”" },
  { "wait-as-asynchronous",
    EXPERIMENT ("redis", "'wait': 2") BACKUPS (MANUAL ", 'replication': 'asynchronous'")
      ABC ONE_WRITE,
    DIFFERENT, "“wait: 2”" },
  { "min-replicas-to-write",
    EXPERIMENT ("redis", "'min-replicas-to-write': 1")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    DIFFERENT, "cannot model" },
  { "sentinel-as-manual",
    EXPERIMENT ("redis", "'failover': 'sentinel'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    DIFFERENT, "“fail-over”" },
  { "w-1-as-majority",
    EXPERIMENT ("mongodb", "'w': 1") BACKUPS (MANUAL ", 'replication': 'majority'") ABC ONE_WRITE,
    DIFFERENT, "“w: 1”" },
  { "majority-read-with-w-1",
    EXPERIMENT ("mongodb", "'w': 1, 'readConcern': 'majority'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    DIFFERENT, "cannot model" },
  { "linearizable-read-without-lease",
    EXPERIMENT ("mongodb", "'readConcern': 'linearizable'")
      BACKUPS (MANUAL ", 'replication': 'majority'") ABC ONE_WRITE,
    DIFFERENT, "“lease”" },
  { "causal-session-without-floor",
    EXPERIMENT ("mongodb", "'causalConsistency': true")
      BACKUPS (MANUAL ", 'replication': 'majority', 'visibility': 'immediate'") ABC ONE_WRITE,
    DIFFERENT, "“floor”" },
  { "floor-without-causal-session",
    POSTGRESQL "'clients': [{'id': 'c', 'floor': true}], " ONE_WRITE, DIFFERENT, "“floor”" },
  { "lossless-failover",
    EXPERIMENT ("redis", "") BACKUPS ("'replication': 'asynchronous', 'fail-over': 'manual'")
      ABC SCRIPT ("{'at': '1s', 'do': 'crash', 'node': 'A'}, {'at': '2s', 'do': 'promote', 'node': "
                  "'B'}"),
    DIFFERENT, "“fail-over-loss”" },
  { "promotion-that-fails",
    EXPERIMENT ("redis", "")
      BACKUPS (MANUAL ", 'replication': 'asynchronous', 'fail-over-majority': true")
        ABC SCRIPT ("{'at': '1s', 'do': 'isolate', 'node': 'B'}, {'at': '2s', 'do': 'promote', "
                    "'node': 'B'}"),
    DIFFERENT, "promotes B, but" },
  { "power-failure",
    EXPERIMENT ("postgresql", "")
      BACKUPS (MANUAL ", 'replication': 'asynchronous', 'flush-interval': '1s'")
        ABC SCRIPT ("{'at': '1s', 'do': 'crash', 'node': 'A', 'lasts': '1s'}"),
    DIFFERENT, "“flush-interval”" },
  { "asynchronous-commit",
    EXPERIMENT ("postgresql", "'synchronous_commit': 'off'")
      BACKUPS (MANUAL ", 'replication': 'asynchronous'") ABC ONE_WRITE,
    DIFFERENT, "WAL writer" },
  { "third-node-deposes-the-primary",
    POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'cut', 'from': 'A', 'to': 'B'}, {'at': '1100ms', 'do': "
                       "'promote', 'node': 'B'}, {'at': '2s', 'do': 'read', 'node': 'A'}"),
    DIFFERENT, "former primary A" },
  { "request-to-a-paused-primary",
    POSTGRESQL ONE_TRY SCRIPT ("{'at': '600ms', 'do': 'pause', 'node': 'A', 'lasts': '1s'}, {'at': "
                               "'700ms', 'do': 'promote', "
                               "'node': 'B'}, {'at': '1500ms', 'do': 'read', 'node': 'A'}"),
    DIFFERENT, "paused primary" },
  { "restart", POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'crash', 'node': 'B', 'lasts': '1s'}"),
    APPROXIMATE, "own procedures" },
  { "promotion", POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'promote', 'node': 'B'}"), APPROXIMATE,
    "own procedures" },
  { "restart-of-a-deposed-primary",
    POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'isolate', 'node': 'A'}, {'at': '1100ms', 'do': "
                       "'promote', 'node': 'B'}, {'at': '2s', 'do': 'crash', 'node': 'A', "
                       "'lasts': '100ms'}"),
    DIFFERENT, "elects A without" },
  { "latency-spike",
    POSTGRESQL SCRIPT (
      "{'at': '1s', 'do': 'set-link', 'from': 'A', 'to': 'B', 'latency': '900ms'}, {'at': "
      "'1100ms', 'do': 'set-link', 'from': 'A', 'to': 'B', 'latency': '1ms'}"),
    APPROXIMATE, "can overtake" },
  { "initial-state", POSTGRESQL "'initial': {'A': {'epoch': 3}}, " ONE_WRITE, DIFFERENT,
    "“initial”" },
  { "fallback-that-answers",
    "'clients': [{'id': 'c', 'fallback': {'when': 'timeout', 'to': 'any'}, 'at': "
    "'B'}], " POSTGRESQL SCRIPT (
      "{'do': 'crash', 'node': 'B'}, {'at': '1s', 'do': 'read', 'client': 'c'}"),
    DIFFERENT, "A hedged read or a fallback" },
  { "unused-client-keys",
    POSTGRESQL "'clients': [{'id': 'c', 'hedge': '1s', 'fallback': {'when': 'timeout', 'to': "
               "'any'}}], " ONE_WRITE,
    HARMLESS, "“hedge”, “fallback”" },
  { "configured-retries", POSTGRESQL "'clients': [{'id': 'c', 'tries': 2}], " ONE_WRITE, HARMLESS,
    "do not retry" },
  { "default-retries",
    POSTGRESQL SCRIPT ("{'do': 'crash', 'node': 'B'}, {'at': '1s', 'do': 'read', 'node': 'B'}"),
    DIFFERENT, "do not retry" },
  { "think-time", POSTGRESQL "'clients': [{'id': 'c', 'workload': {'think': '1s'}}], " ONE_WRITE,
    HARMLESS, "“think”" },
  { "latency-distribution",
    POSTGRESQL "'network': {'latency': {'uniform': ['1ms', '9ms']}}, " ONE_WRITE, APPROXIMATE,
    "median" },
  { "client-latency", POSTGRESQL "'network': {'client-latency': '5ms'}, " ONE_WRITE, APPROXIMATE,
    "without added latency" },
  { "cut-request", POSTGRESQL ONE_TRY SCRIPT ("{'do': 'cut', 'from': 'c', 'to': 'A'}, " READ_AT_1S),
    HARMLESS, NULL },
  { "cut-response",
    POSTGRESQL ONE_TRY SCRIPT (
      "{'do': 'cut', 'from': 'A', 'to': 'c', 'one-way': true}, " READ_AT_1S),
    DIFFERENT, "drops a response from A to c" },
  { "cut-during-a-request",
    POSTGRESQL ONE_TRY SCRIPT (READ_AT_1S
                               ", {'at': '1000.7ms', 'do': 'cut', 'from': 'A', 'to': 'c'}"),
    APPROXIMATE, "drops a response from A to c" },
  { "replica-lag-limit",
    EXPERIMENT ("redis", "'min-replicas-to-write': 1") ASYNCHRONOUS ABC ONE_WRITE, DIFFERENT,
    "cannot model", "“min-replicas-max-lag” (default: 10 s)" },
  { "client-that-moves",
    EXPERIMENT (
      "etcd",
      "'consistency': 'serializable'") "'protocol': 'raft', 'options': {'reads': 'local'}, "
                                       "'clients': [{'id': 'c', 'at': 'C', 'workload': {'rate': "
                                       "'20/s', 'start': '300ms', 'stop': '1s'}}], " ABC SCRIPT (
                                         ELECT_A),
    APPROXIMATE, "without added latency", "The client c is at C, but" },
  { "lasting-partition", POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'isolate', 'node': 'B'}"), HARMLESS,
    NULL },
  { "healed-partition",
    POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'isolate', 'node': 'B', 'lasts': '1s'}"), APPROXIMATE,
    "holds its data" },
  { "interleaving", TRANSACTIONS ("read-committed", "read-committed") ONE_WRITE, APPROXIMATE,
    "interleave differently" },
  { "election-option",
    EXPERIMENT ("etcd",
                "") "'protocol': 'raft', 'options': {'reads': 'read-index', 'pre-vote': true}, " ABC
      SCRIPT (ELECT_A),
    HARMLESS, "“pre-vote”" },
  { "election-only-on-real-servers",
    EXPERIMENT ("mongodb", "'w': 1")
      ASYNCHRONOUS ABC SCRIPT ("{'at': '1s', 'do': 'crash', 'node': 'A'}"),
    APPROXIMATE, "their own elections" },
  { "operation-during-a-promotion",
    POSTGRESQL ONE_TRY SCRIPT ("{'at': '999ms', 'do': 'promote', 'node': 'B'}, " READ_AT_1S),
    APPROXIMATE, "during a simulated promotion" },
  { "promotion-of-a-deposed-primary",
    POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'isolate', 'node': 'A'}, {'at': '2s', 'do': 'promote', "
                       "'node': 'B'}, {'at': '3s', 'do': 'promote', 'node': 'A'}"),
    DIFFERENT, "promotes A, but" },
  { "promotion-of-the-primary", POSTGRESQL SCRIPT ("{'at': '1s', 'do': 'promote', 'node': 'A'}"),
    HARMLESS, NULL },
  { "network-keys", POSTGRESQL "'network': {'bandwidth': '1MB/s', 'reorder': true}, " ONE_WRITE,
    APPROXIMATE, "“bandwidth”, “reorder”" },
  { "server-keys",
    EXPERIMENT ("postgresql", "")
      BACKUPS (MANUAL ", 'replication': 'asynchronous', 'heartbeat-interval': '1s'") ABC
    "'disk': {'sync': '1ms'}, " ONE_WRITE,
    APPROXIMATE, "“disk”, “heartbeat-interval”" },
  { "action-without-effect", POSTGRESQL SCRIPT ("{'do': 'restart', 'node': 'B'}"), HARMLESS,
    "“restart” (/script/1)" },
  { "other-winner", POSTGRESQL SCRIPT ("{'do': 'promote', 'node': 'B'}"), DIFFERENT,
    "promotes B, but" },
  { "unreached-ending", POSTGRESQL "'until': '2s', 'ending': {'at': '1500ms'}, " ONE_WRITE,
    HARMLESS, "before the final reads" },
  { "fault-after-a-real-election",
    ETCD SCRIPT (ELECT_A
                 ", {'at': '1s', 'do': 'pause', 'node': 'A'}, {'at': '3s', 'do': 'crash', 'node': "
                 "'@leader'}"),
    APPROXIMATE, "A fault after an election" },
};

static void
test_case (gconstpointer data)
{
  const Case *row = data;
  g_autoptr (QuoExperimentPlan) plan = experiment_plan (row->members);

  g_assert_cmpint (plan_has_remark (plan, row->remark != NULL ? row->remark : ""), ==,
                   row->remark != NULL);
  g_assert_cmpint (plan->differences->len > 0, ==, row->effect == DIFFERENT);
  g_assert_true (row->other == NULL || plan_has_remark (plan, row->other));
  if (row->remark == NULL)
    return;
  g_assert_cmpint (strstr (plan->differences->str, row->remark) != NULL, ==,
                   row->effect == DIFFERENT);
  g_assert_cmpint (strstr (plan->approximations->str, row->remark) != NULL, ==,
                   row->effect == APPROXIMATE);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/core/experiment/remarks/", cases[i].name, NULL);

      g_test_add_data_func (path, &cases[i], test_case);
    }
  return g_test_run ();
}
