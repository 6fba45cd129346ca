/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Linearizability of a register to which no value is written twice, in the time that
 * sorting takes (Gibbons and Korach, Testing shared memories, 1997).
 *
 * A write and the reads of its value are a cluster. Its zone lies between the first
 * return and the last call in it. When that return comes first, the register held the
 * value during the whole zone; two such zones may not overlap, and no cluster whose
 * operations all lie within one may come between.
 */

#include "check/check-private.h"

#include <stdlib.h>

typedef struct
{
  gint64  first_end;
  gint64  last_call;
  gint64  point;     /* of the cluster in the order */
  guint32 write;     /* QUO_NO_OPERATION: the initial value */
  guint32 ends;      /* the operation with the first return */
  guint32 calls;     /* the operation with the last call */
} Zone;

/* Before all ranks. */
#define BEFORE_ALL (-1)

static gboolean
is_forward (const Zone *zone)
{
  return zone->first_end < zone->last_call;
}

static void
include (Zone                *zone,
         const QuoOperations *o,
         guint32              operation)
{
  if (zone->first_end > o->end[operation])
    {
      zone->first_end = o->end[operation];
      zone->ends = operation;
    }
  if (zone->last_call < o->call[operation])
    {
      zone->last_call = o->call[operation];
      zone->calls = operation;
    }
}

static void
refuse (QuoFinding *finding,
        QuoReason   reason,
        const Zone *one,
        const Zone *other)
{
  const Zone *zones[] = { one, other };

  quo_finding_violate (finding, reason);
  for (guint i = 0; i < G_N_ELEMENTS (zones); i++)
    {
      quo_finding_blame (finding, zones[i]->write);
      quo_finding_blame (finding, zones[i]->ends);
      quo_finding_blame (finding, zones[i]->calls);
    }
}

/* Returns: whether only reads and writes of different values are there. */
static gboolean
gather_writes (QuoHistory    *history,
               const guint32 *operations,
               guint32        n,
               QuoIndex      *values,
               Zone          *zones)
{
  const QuoOperations *o = quo_history_operations (history);

  zones[quo_index_add (values, quo_history_initial (
                                history, n > 0 ? o->key[operations[0]]
                                               : QUO_VALUE_NONE))] = (Zone) {
    .first_end = BEFORE_ALL, .last_call = BEFORE_ALL - 1,
    .write = QUO_NO_OPERATION, .ends = QUO_NO_OPERATION,
    .calls = QUO_NO_OPERATION,
  };
  for (guint32 i = 0; i < n; i++)
    {
      guint32 operation = operations[i];
      guint32 n_values = values->n;
      guint32 cluster;

      if (o->kind[operation] == QUO_OPERATION_READ)
        continue;
      if (o->kind[operation] != QUO_OPERATION_WRITE)
        return FALSE;
      cluster = quo_index_add (values, o->argument[operation]);
      if (cluster < n_values)
        return FALSE;
      zones[cluster] = (Zone) {
        o->end[operation], o->call[operation], 0, operation, operation, operation
      };
    }

  return TRUE;
}

static gboolean
gather_reads (const QuoOperations *o,
              const guint32       *operations,
              guint32              n,
              const QuoIndex      *values,
              Zone                *zones,
              guint32             *cluster_of,
              QuoFinding          *finding)
{
  for (guint32 i = 0; i < n; i++)
    {
      guint32 operation = operations[i];
      gboolean is_read = o->kind[operation] == QUO_OPERATION_READ;
      guint32 cluster = quo_index_find (values, is_read
                                                  ? o->result[operation]
                                                  : o->argument[operation]);
      const Zone read = { .write = operation, .ends = operation,
                          .calls = operation };

      cluster_of[i] = cluster;
      if (!is_read)
        continue;
      if (cluster == QUO_NO_INDEX)
        {
          refuse (finding, QUO_REASON_THIN_AIR, &read, &read);
          return FALSE;
        }
      if (zones[cluster].write != QUO_NO_OPERATION
          && o->end[operation] < o->call[zones[cluster].write])
        {
          refuse (finding, QUO_REASON_FUTURE_READ, &read,
                  &(Zone) { .write = zones[cluster].write, .ends = operation,
                            .calls = operation });
          return FALSE;
        }
      include (&zones[cluster], o, operation);
    }

  return TRUE;
}

static int
compare_first_ends (gconstpointer a,
                    gconstpointer b)
{
  gint64 x = (*(const Zone * const *) a)->first_end;
  gint64 y = (*(const Zone * const *) b)->first_end;

  return (x > y) - (x < y);
}

/* The last forward zone that begins before @rank, or NULL. */
static const Zone *
find_forward (Zone    **forward,
              guint32   n,
              gint64    rank)
{
  guint32 low = 0;

  while (n > 0)
    {
      guint32 half = n / 2;

      if (forward[low + half]->first_end < rank)
        {
          low += half + 1;
          n -= half + 1;
        }
      else
        n = half;
    }

  return low > 0 ? forward[low - 1] : NULL;
}

/* Gives each cluster its point in the order. */
static gboolean
place (Zone       *zones,
       guint32     n_zones,
       QuoFinding *finding)
{
  g_autofree Zone **forward = g_new (Zone *, n_zones);
  guint32 n = 0;

  for (guint32 i = 0; i < n_zones; i++)
    if (is_forward (&zones[i]))
      forward[n++] = &zones[i];
  qsort (forward, n, sizeof *forward, compare_first_ends);
  for (guint32 i = 0; i < n; i++)
    {
      if (i > 0 && forward[i]->first_end < forward[i - 1]->last_call)
        {
          refuse (finding, QUO_REASON_STALE_READ, forward[i - 1], forward[i]);
          return FALSE;
        }
      forward[i]->point = forward[i]->first_end;
    }

  for (guint32 i = 0; i < n_zones; i++)
    {
      Zone *zone = &zones[i];
      const Zone *around;

      if (is_forward (zone))
        continue;
      around = find_forward (forward, n, zone->last_call);
      zone->point = zone->last_call;
      if (around == NULL || around->last_call < zone->last_call)
        continue;
      if (zone->first_end < around->last_call)
        {
          refuse (finding, QUO_REASON_STALE_READ, around, zone);
          return FALSE;
        }
      zone->point = around->last_call;
    }

  return TRUE;
}

typedef struct
{
  gint64  point;
  guint32 cluster;
  guint32 operation; /* by calls, but the write is the first */
} Place;

static int
compare_places (gconstpointer a,
                gconstpointer b)
{
  const Place *x = a;
  const Place *y = b;

  if (x->point != y->point)
    return x->point < y->point ? -1 : 1;
  if (x->cluster != y->cluster)
    return x->cluster < y->cluster ? -1 : 1;

  return (x->operation > y->operation) - (x->operation < y->operation);
}

static void
write_order (const QuoOperations *o,
             const guint32       *operations,
             guint32              n,
             const Zone          *zones,
             const guint32       *cluster_of,
             QuoFinding          *finding)
{
  g_autofree Place *places = g_new (Place, MAX (1, n));

  for (guint32 i = 0; i < n; i++)
    places[i] = (Place) {
      zones[cluster_of[i]].point, cluster_of[i],
      o->kind[operations[i]] == QUO_OPERATION_READ ? operations[i] + 1 : 0
    };
  qsort (places, n, sizeof *places, compare_places);
  for (guint32 i = 0; i < n; i++)
    {
      guint32 operation = places[i].operation > 0
                            ? places[i].operation - 1
                            : zones[places[i].cluster].write;

      g_array_append_val (finding->order, operation);
    }
}

/**
 * quo_search_zones:
 * @history: a history
 * @operations: (array length=n): operations on one register, by the order of calls,
 *   without refused ones and reads that returned nothing known
 * @n: how many
 * @finding: whether they are linearizable
 *
 * Complexity: O(n log n).
 *
 * Returns: FALSE when something else than reads and writes is among them, or a value
 *   is written twice: then @finding is untouched
 */
gboolean
quo_search_zones (QuoHistory    *history,
                  const guint32 *operations,
                  guint32        n,
                  QuoFinding    *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree Zone *zones = g_new0 (Zone, n + 1);
  g_autofree guint32 *cluster_of = g_new (guint32, MAX (1, n));
  g_auto (QuoIndex) values;

  quo_index_init (&values, n / 2);
  if (!gather_writes (history, operations, n, &values, zones))
    return FALSE;

  finding->kind = QUO_VERDICT_HOLDS;
  if (gather_reads (o, operations, n, &values, zones, cluster_of, finding)
      && place (zones, values.n, finding))
    write_order (o, operations, n, zones, cluster_of, finding);

  return TRUE;
}
