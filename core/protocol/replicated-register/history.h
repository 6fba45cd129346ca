/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * The updates of one key, or of one element of a set, indexed for the invariant monitor.
 *
 * A run is a node from one start to the next. A replica always knows a prefix of each run's
 * updates, so an array of guint with a count for each run describes what it knows. The cost of a
 * query depends on the number of runs, and only logarithmically on the number of updates.
 */

#include "base/map.h"
#include "contract/declaration.h"
#include "crdt/register.h"

G_BEGIN_DECLS

typedef struct _QuoReplicatedUpdate QuoReplicatedUpdate;

struct _QuoReplicatedUpdate
{
  guint run;
  guint nth;   /* counts the run's updates of all keys, from 1 */
  guint order; /* counts the updates of all runs */
  QuoOpKind kind;
  gint64 value;
  QuoStamp stamp;
  QuoLwwRegister raw_winner;        /* by raw clocks, among this write and those that it follows */
  const QuoReplicatedUpdate *alike; /* an earlier write of a register with this value and stamp */

  /* These cover this update and the earlier ones of its run in the same history. */
  GArray *replaced; /* counts by run: the updates that they replace */
  __int128 sum;     /* of their values */
};

typedef struct _QuoReplicatedHistory QuoReplicatedHistory;

QuoReplicatedHistory *quo_replicated_history_new (void);
void quo_replicated_history_free (QuoReplicatedHistory *self);
QuoReplicatedUpdate *quo_replicated_history_add (QuoReplicatedHistory *self,
                                                 const QuoReplicatedUpdate *update,
                                                 const GArray *saw);
gboolean quo_replicated_history_is_known (const QuoReplicatedHistory *self, const GArray *seen);
__int128 quo_replicated_history_sum (const QuoReplicatedHistory *self, const GArray *seen);
GArray *quo_replicated_history_replaced (const QuoReplicatedHistory *self, const GArray *seen);
GPtrArray *quo_replicated_history_standing (const QuoReplicatedHistory *self, const GArray *seen);
GPtrArray *quo_replicated_history_between (const QuoReplicatedHistory *self,
                                           const GArray *one,
                                           const GArray *other);

GArray *quo_replicated_seen_new (void);
void quo_replicated_seen_merge (GArray *self, const GArray *other);

static inline guint
quo_replicated_seen_count (const GArray *seen, guint run)
{
  return run < seen->len ? g_array_index (seen, guint, run) : 0;
}

/* Returns whether the update is among those that @seen counts. */
static inline gboolean
quo_replicated_covers (const GArray *seen, const QuoReplicatedUpdate *update)
{
  return quo_replicated_seen_count (seen, update->run) >= update->nth;
}

G_END_DECLS
