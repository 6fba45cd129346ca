/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor judges by the bookings that exist, not by the records of steps. */

#include "protocol/saga/saga-private.h"

#include "base/gettext.h"
#include "base/random.h"
#include "contract/exercise.h"

#include <inttypes.h>

static void
check_saga (QuoCluster *cluster,
            Ghost      *self,
            gint64      saga)
{
  const gint64 *due = quo_map_find (&self->ended, saga);
  gint64 before = 1;

  for (guint i = NODE_FIRST_SERVICE; i < quo_cluster_n_nodes (cluster); i++)
    {
      const QuoTable *bookings = quo_cluster_table (cluster, i, FIELD_BOOKINGS);
      const gint64 *row = quo_table_get (bookings, saga);
      gint64 units = row != NULL ? *row : 0;

      if (units != 0)
        quo_cluster_exercise (cluster, INVARIANT_AT_MOST_ONCE);
      if (units != 0)
        quo_cluster_exercise (cluster, INVARIANT_STEP_ORDER);
      if (due != NULL)
        quo_cluster_exercise (cluster, INVARIANT_ALL_OR_NOTHING);
      if (units < 0 || units > 1)
        quo_cluster_violate (cluster, INVARIANT_AT_MOST_ONCE,
                             units > 0
                             ? _("%s made a duplicate booking for saga %" PRId64)
                             : _("%s cancelled a nonexistent booking for saga %" PRId64),
                             quo_cluster_label (cluster, i), saga);
      if (units > 0 && before <= 0)
        quo_cluster_violate (cluster, INVARIANT_STEP_ORDER,
                             _("saga %" PRId64 " has a booking at %s but none at the preceding "
                               "service %s"),
                             saga, quo_cluster_label (cluster, i),
                             quo_cluster_label (cluster, i - 1));
      if (due != NULL && (units > 0) != *due)
        quo_cluster_violate (cluster, INVARIANT_ALL_OR_NOTHING,
                             *due
                             ? _("saga %" PRId64 " is completed, but %s has no booking for it")
                             : _("saga %" PRId64 " is compensated, but %s still has a booking "
                                 "for it"),
                             saga, quo_cluster_label (cluster, i));
      before = units;
    }
}

static void
follow (QuoCluster *cluster,
        Ghost      *self,
        guint       node,
        const Fact *fact)
{
  gint64 step = quo_map_pair (fact->saga, node);
  QuoTime now = quo_cluster_now (cluster);

  switch (fact->kind)
    {
    case FACT_BEGUN:
      quo_map_set (&self->begun_at, fact->saga, now);
      break;
    case FACT_BOOKED:
      quo_map_set (&self->booked_at, step, now);
      break;
    case FACT_CANCELLED:
      if (quo_map_contains (&self->booked_at, step))
        quo_cluster_sample (cluster, MEASURE_EXPOSURE,
                            (double) (now - quo_map_get (&self->booked_at, step)));
      break;
    case FACT_COMPLETED:
    case FACT_COMPENSATED:
      if (quo_map_set (&self->ended, fact->saga, fact->kind == FACT_COMPLETED))
        self->n_completed += fact->kind == FACT_COMPLETED;
      quo_cluster_sample (cluster, MEASURE_SAGA_TIME,
                          (double) (now - quo_map_get (&self->begun_at, fact->saga)));
      break;
    }
  check_saga (cluster, self, fact->saga);
}

/* Adds a change of a saga's units to a checksum of bookings. */
static gint64
add_to_checksum (gint64 checksum,
                 gint64 saga,
                 gint64 units)
{
  return (gint64) ((guint64) checksum + quo_mix64 ((guint64) saga) * (guint64) units);
}

/* Returns whether any bookings have changed without a fact that says so. */
static gboolean
has_rolled_back (QuoCluster *cluster,
                 Ghost      *self)
{
  gboolean has_changed = FALSE;

  for (guint i = NODE_FIRST_SERVICE; i < quo_cluster_n_nodes (cluster); i++)
    {
      const QuoTable *bookings = quo_cluster_table (cluster, i, FIELD_BOOKINGS);
      gint64 checksum = 0;

      quo_each_row (gint64, units, saga, bookings)
        checksum = add_to_checksum (checksum, saga, *units);
      has_changed = has_changed || checksum != quo_map_get (&self->checksums, i);
      quo_map_set (&self->checksums, i, checksum);
    }

  return has_changed;
}

void
quo_saga_check (QuoCluster *cluster,
                gpointer    ghost,
                guint       node)
{
  Ghost *self = ghost;
  guint position = 0;
  gint64 saga;

  quo_each_fact (Fact, fact, cluster)
    {
      follow (cluster, self, node, fact);
      if (fact->kind == FACT_BOOKED || fact->kind == FACT_CANCELLED)
        quo_map_set (&self->checksums, node,
                     add_to_checksum (quo_map_get (&self->checksums, node), fact->saga,
                                      fact->kind == FACT_BOOKED ? 1 : -1));
    }

  /* A crash can take back the bookings of any saga. */
  if (!quo_cluster_is_up (cluster, node) && has_rolled_back (cluster, self))
    while (quo_map_next (&self->begun_at, &position, &saga, NULL))
      check_saga (cluster, self, saga);
}

void
quo_saga_finish (QuoCluster *cluster,
                 gpointer    ghost)
{
  const QuoTable *log = quo_cluster_table (cluster, NODE_ORCHESTRATOR, FIELD_SAGAS);
  Ghost *self = ghost;
  guint n_unfinished = 0;

  quo_each_row (Saga, saga, id, log)
    {
      n_unfinished += saga->state == SAGA_RUNNING || saga->state == SAGA_COMPENSATING;
      check_saga (cluster, self, id);
    }
  quo_cluster_sample (cluster, MEASURE_COMPLETED, self->n_completed);
  quo_cluster_sample (cluster, MEASURE_COMPENSATED, self->ended.len - self->n_completed);
  quo_cluster_sample (cluster, MEASURE_UNFINISHED, n_unfinished);
}

void
quo_saga_clear_ghost (gpointer ghost)
{
  Ghost *self = ghost;

  quo_map_clear (&self->begun_at);
  quo_map_clear (&self->booked_at);
  quo_map_clear (&self->ended);
  quo_map_clear (&self->checksums);
}

gsize
quo_saga_ghost_bytes (gconstpointer ghost,
                      gsize         n_nodes)
{
  const Ghost *self = ghost;

  return quo_map_bytes (&self->begun_at) + quo_map_bytes (&self->booked_at)
         + quo_map_bytes (&self->ended);
}
