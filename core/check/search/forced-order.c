/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A read returns the latest write before it. If the read r returns the write w, then w precedes r,
 * and no other write v of that variable lies between them:
 *
 *   v precedes r, so v precedes w (ww)
 *   w precedes v, so r precedes v (rw)
 *
 * These rules are applied to program order and real time until they give nothing new. Of all the
 * derivations of an arrow, the smallest is kept, because a person has to follow it.
 */

#include "check/search/forced-order.h"

#include <string.h>

#define FAR (1U << 28)

/* Of two equally long arguments, people prefer the one about the order of the writes. */
static const guint32 costs[QUO_N_EDGE_KINDS] = {
  [QUO_EDGE_SESSION] = 4, [QUO_EDGE_WR] = 4, [QUO_EDGE_REAL_TIME] = 5,
  [QUO_EDGE_WW] = 6,      [QUO_EDGE_RW] = 7,
};

struct _QuoForcedOrder
{
  QuoHistory *history;
  const QuoOperations *o;
  const guint32 *operations;
  guint32 n;
  guint32 *certain;       /* by read: its only possible source, or QUO_SOURCE_UNKNOWN */
  guint32 *sources;       /* the same, with the suppositions */
  QuoForcedArrow *arrows; /* these four have a row for each operation */
  guint32 *distances;     /* the cost of the cheapest path, or FAR */
  guint32 *next;          /* the second operation of that path */
  guint32 *grounds;       /* @next as it was when the rules were last applied */
};

static gboolean
is_read (const QuoForcedOrder *self, guint32 at)
{
  return self->o->kind[self->operations[at]] == QUO_OPERATION_READ;
}

static gboolean
writes_key_of (const QuoForcedOrder *self, guint32 write, guint32 other)
{
  return !is_read (self, write)
         && self->o->key[self->operations[write]] == self->o->key[self->operations[other]];
}

/* Returns the positions of the writes whose value @read returned, and then QUO_SOURCE_INITIAL if that
 * is the initial value. */
GArray *
quo_forced_order_list_sources (const QuoForcedOrder *self, guint32 read)
{
  GArray *sources = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint32 operation = self->operations[read], initial = QUO_SOURCE_INITIAL;
  QuoValue value = self->o->result[operation];

  g_assert (is_read (self, read));
  for (guint32 i = 0; i < self->n; i++)
    if (writes_key_of (self, i, read) && self->o->argument[self->operations[i]] == value)
      g_array_append_val (sources, i);
  if (value == quo_history_initial (self->history, self->o->key[operation]))
    g_array_append_val (sources, initial);
  return sources;
}

/* @operations: successful reads and writes in ascending order, which must outlive the result. With
 *   each read, they include every write of its value. */
QuoForcedOrder *
quo_forced_order_new (QuoHistory *history, const guint32 *operations, guint32 n)
{
  g_assert (n > 0 && n <= QUO_FORCED_OPERATIONS_MAX);

  QuoForcedOrder *self = g_new (QuoForcedOrder, 1);
  gsize n_pairs = (gsize) n * n;

  *self = (QuoForcedOrder){ history,
                            quo_history_operations (history),
                            operations,
                            n,
                            g_new (guint32, n),
                            g_new (guint32, n),
                            g_new (QuoForcedArrow, n_pairs),
                            g_new (guint32, n_pairs),
                            g_new (guint32, n_pairs),
                            g_new (guint32, n_pairs) };
  for (guint32 i = 0; i < n; i++)
    {
      g_autoptr (GArray) sources
        = is_read (self, i) ? quo_forced_order_list_sources (self, i) : NULL;

      self->certain[i] = sources != NULL && sources->len == 1 ? g_array_index (sources, guint32, 0)
                                                              : QUO_SOURCE_UNKNOWN;
    }
  return self;
}

void
quo_forced_order_free (QuoForcedOrder *self)
{
  g_free (self->certain);
  g_free (self->sources);
  g_free (self->arrows);
  g_free (self->distances);
  g_free (self->next);
  g_free (self->grounds);
  g_free (self);
}

/* Adds @arrow, whose cost is that of its premise. Returns whether it is new or cheaper. */
static gboolean
offer (QuoForcedOrder *self, guint32 from, guint32 to, QuoForcedArrow arrow)
{
  QuoForcedArrow *known = &self->arrows[from * self->n + to];

  arrow.cost += costs[arrow.kind];
  if (arrow.cost >= FAR || (known->cost > 0 && known->cost <= arrow.cost))
    return FALSE;
  *known = arrow;
  return TRUE;
}

static gboolean
must_explain (const QuoForcedOrder *self, const QuoOrderRules *rules, guint32 read)
{
  return self->sources[read] != QUO_SOURCE_UNKNOWN
         && (rules->read == QUO_EVERY_READ || rules->read == read)
         && (rules->process == QUO_EVERY_READ
             || rules->process == self->o->process[self->operations[read]]);
}

static void
add_given_arrows (QuoForcedOrder *self, const QuoOrderRules *rules)
{
  const QuoOperations *o = self->o;

  for (guint32 to = 0; to < self->n; to++)
    {
      guint32 later = self->operations[to], source = self->sources[to];

      for (guint32 from = 0; from < to; from++)
        if (o->process[self->operations[from]] == o->process[later])
          offer (self, from, to, (QuoForcedArrow){ .kind = QUO_EDGE_SESSION });
        else if (rules->has_real_time && o->end[self->operations[from]] < o->call[later])
          offer (self, from, to, (QuoForcedArrow){ .kind = QUO_EDGE_REAL_TIME });
      if (source < self->n && (rules->is_causal || must_explain (self, rules, to)))
        offer (self, source, to,
               (QuoForcedArrow){
                 .kind = QUO_EDGE_WR, .is_supposed = source != self->certain[to], .read = to });
    }
}

/* Floyd and Warshall's algorithm. The distance from an operation to itself is that of a cycle. */
static void
find_paths (QuoForcedOrder *self)
{
  guint32 n = self->n, *distances = self->distances;

  for (guint32 from = 0, i = 0; from < n; from++)
    for (guint32 to = 0; to < n; to++, i++)
      {
        distances[i] = self->arrows[i].cost > 0 ? self->arrows[i].cost : FAR;
        self->next[i] = to;
      }
  for (guint32 via = 0; via < n; via++)
    for (guint32 from = 0; from < n; from++)
      for (guint32 to = 0; to < n && distances[from * n + via] < FAR; to++)
        if (distances[from * n + via] + distances[via * n + to] < distances[from * n + to])
          {
            distances[from * n + to] = distances[from * n + via] + distances[via * n + to];
            self->next[from * n + to] = self->next[from * n + via];
          }
}

/* Returns whether @read forces an arrow that is new or cheaper. */
static gboolean
apply_rules (QuoForcedOrder *self, const QuoOrderRules *rules, guint32 read)
{
  guint32 source = self->sources[read], n = self->n;
  gboolean is_initial = source == QUO_SOURCE_INITIAL, has_changed = FALSE;

  for (guint32 other = 0; other < n; other++)
    {
      if (other == source || !writes_key_of (self, other, read))
        continue;
      if (!is_initial)
        has_changed |= offer (self, other, source,
                              (QuoForcedArrow){ self->distances[other * n + read], QUO_EDGE_WW,
                                                .read = read });
      if (!rules->orders_writes)
        has_changed
          |= offer (self, read, other,
                    (QuoForcedArrow){ is_initial ? 0 : self->distances[source * n + other],
                                      QUO_EDGE_RW, .read = read });
    }
  return has_changed;
}

/* Finds every arrow that follows from @rules and @suppositions. Returns FALSE if @budget runs out,
 * which leaves the results undefined. */
gboolean
quo_forced_order_derive (QuoForcedOrder *self,
                         const QuoOrderRules *rules,
                         const QuoSupposition *suppositions,
                         guint n_suppositions,
                         QuoBudget *budget)
{
  guint32 n = self->n;
  gboolean has_changed = TRUE;

  memcpy (self->sources, self->certain, n * sizeof *self->sources);
  memset (self->arrows, 0, sizeof *self->arrows * n * n);
  for (guint i = 0; i < n_suppositions; i++)
    if (is_read (self, suppositions[i].to))
      self->sources[suppositions[i].to] = suppositions[i].from;
  add_given_arrows (self, rules);
  for (guint i = 0; i < n_suppositions; i++)
    if (!is_read (self, suppositions[i].to))
      offer (self, suppositions[i].from, suppositions[i].to,
             (QuoForcedArrow){ .kind = QUO_EDGE_WW, .is_supposed = TRUE });
  for (guint round = 0; has_changed; round++)
    {
      if (!quo_budget_spend (budget, (guint64) n * n * n))
        return FALSE;
      find_paths (self);
      has_changed = FALSE;
      if (round > 0 && rules->orders_writes)
        break;
      memcpy (self->grounds, self->next, sizeof *self->next * n * n);
      for (guint32 read = 0; read < n; read++)
        if (must_explain (self, rules, read))
          has_changed |= apply_rules (self, rules, read);
    }
  return TRUE;
}

/* Returns the write that @read returned, QUO_SOURCE_INITIAL or QUO_SOURCE_UNKNOWN. */
guint32
quo_forced_order_source (const QuoForcedOrder *self, guint32 read)
{
  return self->sources[read];
}

const QuoForcedArrow *
quo_forced_order_arrow (const QuoForcedOrder *self, guint32 from, guint32 to)
{
  g_assert (self->arrows[from * self->n + to].cost > 0);
  return &self->arrows[from * self->n + to];
}

/* Returns the cost of the cheapest path, or 0 if there is none. */
guint32
quo_forced_order_distance (const QuoForcedOrder *self, guint32 from, guint32 to)
{
  guint32 distance = self->distances[from * self->n + to];

  return distance < FAR ? distance : 0;
}

/* Returns the second operation of the cheapest path, which must exist. The path of a premise uses
 * only arrows from which the rules may derive others. */
guint32
quo_forced_order_next (const QuoForcedOrder *self, guint32 from, guint32 to, gboolean is_premise)
{
  g_assert (quo_forced_order_distance (self, from, to) > 0);
  return (is_premise ? self->grounds : self->next)[from * self->n + to];
}

/* Returns the first operation of the cheapest cycle, or QUO_NO_OPERATION. */
guint32
quo_forced_order_find_cycle (const QuoForcedOrder *self)
{
  guint32 best = QUO_NO_OPERATION, least = FAR;

  for (guint32 i = 0; i < self->n; i++)
    if (self->distances[i * self->n + i] < least)
      {
        least = self->distances[i * self->n + i];
        best = i;
      }
  return best;
}
