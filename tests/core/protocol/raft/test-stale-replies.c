/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A reply counts only in the term that it was sent for. In each case, S2 answers S1 so slowly that
 * S1 asks again in a later term. Only the script starts elections. */

#include "cluster.h"

static Cluster *
cluster_with_slow_replies (guint n_nodes)
{
  Cluster *cluster = cluster_new (n_nodes, 2);

  cluster_option (cluster, "election-timeout", "10s");
  cluster_latency (cluster, S2, S1, 200 * MS);
  return cluster;
}

/* The votes of terms 1 and 2 arrive at 220 ms and 310 ms. */
static void
old_vote_elects_nobody (void)
{
  g_autoptr (Cluster) cluster = cluster_with_slow_replies (3);

  cluster_at (cluster, 1 * MS, QUO_ACTION_CRASH, S3);
  cluster_stand (cluster, 10 * MS, S1);
  cluster_stand (cluster, 100 * MS, S1);
  cluster_run (cluster, 305 * MS);
  g_assert_cmpint (cluster_field (cluster, S1, "term"), ==, 2);
  g_assert_cmpint (cluster_leader (cluster), ==, -1);
  cluster_run (cluster, 315 * MS);
  g_assert_cmpint (cluster_leader (cluster), ==, S1);
}

/* S3 grants the first pre-vote and crashes. The pre-votes of S2 for terms 1 and 2 arrive at 220 ms
 * and 310 ms. */
static void
old_pre_vote_starts_no_election (void)
{
  g_autoptr (Cluster) cluster = cluster_with_slow_replies (3);

  cluster_option (cluster, "pre-vote", "true");
  cluster_stand (cluster, 10 * MS, S1);
  cluster_at (cluster, 35 * MS, QUO_ACTION_CRASH, S3);
  cluster_stand (cluster, 100 * MS, S1);
  cluster_run (cluster, 305 * MS);
  g_assert_cmpint (cluster_field (cluster, S1, "term"), ==, 1);
  cluster_run (cluster, 315 * MS);
  g_assert_cmpint (cluster_field (cluster, S1, "term"), ==, 2);
}

/* S2 acknowledges indices 2 and 3 of term 1, which the leader of term 2 then removes from S1. When
 * the replies arrive, S1 leads term 3, and only it and S3 have its new entry at index 3. */
static void
old_acknowledgment_commits_nothing (void)
{
  g_autoptr (Cluster) cluster = cluster_with_slow_replies (5);

  cluster_stand (cluster, 10 * MS, S1);
  cluster_partition (cluster, 300 * MS, "12|345");
  cluster_ask (cluster, 301 * MS, 0, S1, QUO_OP_WRITE, "x", "1", NULL);
  cluster_ask (cluster, 302 * MS, 1, S1, QUO_OP_WRITE, "x", "2", NULL);
  cluster_at (cluster, 345 * MS, QUO_ACTION_CRASH, S2);
  cluster_stand (cluster, 340 * MS, S3);
  cluster_at (cluster, 355 * MS, QUO_ACTION_HEAL, S1);
  cluster_stand (cluster, 400 * MS, S1);
  cluster_at (cluster, 425 * MS, QUO_ACTION_CRASH, S4);
  cluster_at (cluster, 425 * MS, QUO_ACTION_CRASH, S5);
  for (guint i = 0; i < 2; i++)
    cluster->config->clients[i].n_tries_max = 1;
  cluster_run (cluster, 600 * MS);

  g_assert_cmpint (cluster_leader (cluster), ==, S1);
  assert_terms (cluster, S1, "1 2 3");
  assert_terms (cluster, S2, "1 1 1");
  assert_terms (cluster, S3, "1 2 3");
  g_assert_cmpint (cluster_field (cluster, S1, "commit-index"), <, 3);
  assert_safe (cluster);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/protocol/raft/stale-replies/old-vote-elects-nobody",
                   old_vote_elects_nobody);
  g_test_add_func ("/core/protocol/raft/stale-replies/old-pre-vote-starts-no-election",
                   old_pre_vote_starts_no_election);
  g_test_add_func ("/core/protocol/raft/stale-replies/old-acknowledgment-commits-nothing",
                   old_acknowledgment_commits_nothing);
  return g_test_run ();
}
