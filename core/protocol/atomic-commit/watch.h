/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The monitor sees all votes and decisions. It checks what every atomic commitment
 * protocol promises, and takes the measures of a run.
 *
 * A protocol tells its monitor facts; its first invariants and measures are the
 * ones below, in this order.
 */

#include "protocol/loops.h"
#include "protocol/protocol.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_COMMIT_INVARIANT_ATOMICITY,
  QUO_COMMIT_INVARIANT_UNANIMITY,
  QUO_COMMIT_INVARIANT_STABILITY,
  QUO_COMMIT_INVARIANT_DURABLE_VOTE,
  QUO_COMMIT_N_INVARIANTS
} QuoCommitInvariant;

typedef enum
{
  QUO_COMMIT_MEASURE_BLOCKING_WINDOW,
  QUO_COMMIT_MEASURE_COMMIT_LATENCY,
  QUO_COMMIT_MEASURE_MESSAGES,
  QUO_COMMIT_MEASURE_FORCED_WRITES,
  QUO_COMMIT_MEASURE_COMMITTED,
  QUO_COMMIT_MEASURE_ABORTED,
  QUO_COMMIT_MEASURE_IN_DOUBT_AT_END,
  QUO_COMMIT_N_MEASURES
} QuoCommitMeasure;

typedef enum
{
  QUO_COMMIT_VOTE_NONE,
  QUO_COMMIT_VOTE_YES,
  QUO_COMMIT_VOTE_NO,
  QUO_COMMIT_VOTE_READ
} QuoCommitVote;

typedef enum
{
  QUO_COMMIT_DECISION_NONE,
  QUO_COMMIT_DECISION_COMMIT,
  QUO_COMMIT_DECISION_ABORT
} QuoCommitDecision;

typedef enum
{
  QUO_COMMIT_FACT_RECOVERED,
  QUO_COMMIT_FACT_BEGAN,
  QUO_COMMIT_FACT_VOTED_YES,
  QUO_COMMIT_FACT_VOTED_NO,
  QUO_COMMIT_FACT_VOTED_READ,
  QUO_COMMIT_FACT_PRECOMMITTED,
  QUO_COMMIT_FACT_ACCEPTED,      /* an acceptor tells manager, ballot and value */
  QUO_COMMIT_FACT_IN_DOUBT,      /* a node that starts finds this in its log */
  QUO_COMMIT_FACT_HAS_COMMITTED, /* likewise */
  QUO_COMMIT_FACT_HAS_ABORTED,   /* likewise */
  QUO_COMMIT_FACT_COMMITTED,
  QUO_COMMIT_FACT_ABORTED
} QuoCommitFactKind;

typedef struct
{
  QuoCommitFactKind kind;
  gint64            transaction;
  gint64            manager;
  gint64            ballot;
  gint64            value;
} QuoCommitFact;

/* A mark says what one node did with one transaction. */
typedef struct
{
  guint8  vote;     /* QuoCommitVote */
  guint8  decision; /* QuoCommitDecision */
  guint8  is_precommitted;
  guint8  was_away; /* the node has crashed since its vote */
  guint32 n_lost_disks; /* when it voted */
  QuoTime voted_at;
} QuoCommitMark;

typedef struct
{
  gint64        id;
  QuoTime       began_at;
  gint          committer; /* the first that committed, or QUO_NO_NODE */
  gint          aborter;
  QuoCommitMark marks[];
} QuoCommitWatch;

typedef struct
{
  QuoMap     transactions; /* id to its watch */
  GPtrArray *watches;      /* the same, in the order of their beginning */
} QuoCommitGhost;

/* A protocol adds these to the monitor. */
typedef struct
{
  gboolean (*is_voter) (QuoCluster *cluster,
                        guint       node);
  /* This is called after each fact. It may be NULL. */
  void     (*follow)   (QuoCluster           *cluster,
                        const QuoCommitWatch *watch,
                        const QuoCommitFact  *fact,
                        guint                 node);
} QuoCommitWatcher;

/* A protocol's options begin with these. */
typedef struct { int coordinator, no_voter; } QuoCommitOptions;

/* Returns the node that the option names if it is among @n_nodes, or else the first. */
static inline guint
quo_commit_coordinator_of (const QuoCommitOptions *options,
                           guint                   n_nodes)
{
  return (guint) options->coordinator < n_nodes ? (guint) options->coordinator : 0;
}

/* All nodes but the coordinator vote in two-phase and three-phase commit. */
static inline gboolean
quo_commit_is_participant (QuoCluster *cluster,
                           guint       node)
{
  return node != quo_commit_coordinator_of (quo_cluster_options (cluster),
                                            quo_cluster_n_nodes (cluster));
}

/* watch.c */
void quo_commit_watch_check  (QuoCluster             *cluster,
                              QuoCommitGhost         *self,
                              const QuoCommitWatcher *watcher,
                              guint                   node);
void quo_commit_watch_finish (QuoCluster             *cluster,
                              QuoCommitGhost         *self,
                              guint                   n_messages,
                              const guint            *forced,
                              guint                   n_forced);
void quo_commit_watch_clear  (gpointer                ghost);
gsize quo_commit_watch_bytes (gconstpointer ghost,
                              gsize         n_nodes);

G_END_DECLS
