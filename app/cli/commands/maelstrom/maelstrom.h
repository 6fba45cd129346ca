/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns the options of "maelstrom test" into a scenario. */

#include "scenario/scenario.h"

G_BEGIN_DECLS

typedef struct
{
  const char *id;
  const char *mix;    /* of a client's operations, as JSON */
  gboolean has_pool;  /* its keys come from a pool of --key-count keys */
  gboolean is_txn;    /* --consistency-models applies */
  QuoTime final_time; /* that the final reads may take; 0 without final reads */
  const char *invariants[5];
} QuoMaelstromWorkload;

typedef struct
{
  const QuoMaelstromWorkload *workload;
  GPtrArray *nodes; /* their names */
  guint concurrency;
  QuoTime time_limit;
  double rate;     /* of all clients together, per second */
  QuoTime latency; /* the mean */
  const char *latency_dist;
  const char *topology;
  gboolean has_partitions;
  QuoTime nemesis_interval;
  double availability; /* the fraction of operations that must succeed */
  GPtrArray *models;   /* their ids */
  guint key_count;
  guint max_txn_length;
  guint max_writes_per_key;
} QuoMaelstromTest;

/* options.c */
extern const GOptionEntry quo_maelstrom_options[];

gboolean quo_maelstrom_refuse_unsupported (char **argv, GError **error);
gboolean quo_maelstrom_test_init (QuoMaelstromTest *self, GError **error);
void quo_maelstrom_test_clear (QuoMaelstromTest *self);

/* scenario.c */
extern const QuoMaelstromWorkload quo_maelstrom_workloads[];

QuoScenario *quo_maelstrom_scenario (const QuoMaelstromTest *self, guint64 seed, GError **error);

/* nemesis.c */
QuoJson *quo_maelstrom_partitions (const QuoMaelstromTest *self, guint64 seed);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoMaelstromTest, quo_maelstrom_test_clear)

G_END_DECLS
