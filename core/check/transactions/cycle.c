/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Finds the shortest cycles of a dependency graph with Dijkstra's algorithm.
 *
 * Real time is an interval order, so of two real-time edges a → b and c → d, either a → d or
 * c → b holds too. A shortest cycle therefore has at most one, which the search tests last
 * instead of following the graph's arcs through time.
 */

#include "check/steps.h"
#include "check/transactions/transactions.h"

/* Among cycles of equal length, the one that violates the weakest level is the cheapest. */
#define COST_EDGE    ((guint64) 1 << 40)
#define COST_TIME    ((guint64) 1 << 32)
#define COST_SESSION ((guint64) 1 << 24)
#define COST_RW      ((guint64) 1 << 12)
#define COST_WR      ((guint64) 1)

/* Arcs to examine before the shortest cycle so far is accepted. */
#define N_VISITS_MAX 3000000

#define TAKEN_ARCS (QUO_ARC_BIT (QUO_ARC_TAKEN_WW) | QUO_ARC_BIT (QUO_ARC_TAKEN_RW))

typedef struct
{
  guint64 cost;
  const QuoGraphArc *arc;  /* that leads here */
  const QuoGraphArc *last; /* the last one between two transactions, or NULL */
  guint32 round;           /* the search that set this label */
} Label;

typedef struct
{
  QuoLevelGraph *level;
  QuoHistory *history;
  const QuoOperations *o;
  guint32 n_nodes; /* without the moments */
  guint kinds;
  gboolean has_time;
  guint32 *component;
  GArray *starts; /* guint32, nodes on cycles */
  Label *labels;
  guint32 round;
  gboolean *is_used; /* by transaction */
  guint64 n_visits;
} Search;

static guint32
transaction_of (const Search *self, guint32 node)
{
  return self->level->is_split ? node / 2 : node;
}

static QuoEdgeKind
kind_of (const QuoGraphArc *arc)
{
  if (arc->kind == QUO_ARC_TAKEN_WW)
    return QUO_EDGE_WW;

  return arc->kind == QUO_ARC_TAKEN_RW ? QUO_EDGE_RW : (QuoEdgeKind) arc->kind;
}

static int
compare_lags (gconstpointer a, gconstpointer b, gpointer lags)
{
  return quo_compare_numbers ((guint32 *) lags + *(const guint32 *) b,
                              (guint32 *) lags + *(const guint32 *) a);
}

/* Nodes whose arcs lead furthest back in time come first: they are the likeliest culprits. */
static void
find_starts (Search *self)
{
  const QuoGraph *graph = &self->level->graph;
  const guint32 *ranks = self->level->ranks;
  g_autofree guint32 *lags = g_new0 (guint32, graph->n_nodes + 1);

  g_free (self->component);
  self->component = quo_graph_components (&self->level->graph, self->kinds);
  for (guint32 i = 0; i < graph->n_arcs; i++)
    {
      const QuoGraphArc *arc = &graph->arcs[i];

      self->has_time |= arc->kind == QUO_ARC_TIME;
      if (arc->kind != QUO_ARC_TIME && self->component[arc->from] == self->component[arc->to])
        lags[arc->from]
          = MAX (lags[arc->from], 1 + ranks[arc->from] - MIN (ranks[arc->from], ranks[arc->to]));
    }
  for (guint32 node = 0; node < self->n_nodes; node++)
    if (lags[node] > 0)
      g_array_append_val (self->starts, node);
  g_array_sort_with_data (self->starts, compare_lags, lags);
}

static void
search_init (Search *self, QuoLevelGraph *level)
{
  const QuoTransactions *t = level->transactions;

  *self = (Search){
    .level = level,
    .history = t->history,
    .o = quo_history_operations (t->history),
    .n_nodes = level->is_split ? 2 * t->n : t->n,
    .kinds = ~TAKEN_ARCS,
    .starts = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .labels = g_new0 (Label, level->graph.n_nodes + 1),
    .is_used = g_new0 (gboolean, t->n + 1),
  };
  find_starts (self);
  if (self->starts->len > 0)
    return;

  /* Write orders that no read shows explain little, so they are the last resort. */
  self->kinds = G_MAXUINT;
  find_starts (self);
}

static void
search_clear (Search *self)
{
  g_free (self->component);
  g_array_unref (self->starts);
  g_free (self->labels);
  g_free (self->is_used);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Search, search_clear)

/* The graph assumes an order for the two writes of a lost update. */
static gboolean
may_be_assumed (const Search *self, const QuoGraphArc *arc)
{
  return arc->kind == QUO_EDGE_WW && self->level->level >= QUO_LEVEL_SNAPSHOT
         && quo_transactions_share_version (self->level->transactions,
                                            transaction_of (self, arc->from),
                                            transaction_of (self, arc->to),
                                            g_array_index (self->level->transactions->keys,
                                                           QuoValue, arc->key));
}

/* Whether two consecutive arcs imply one edge, because sessions and versions are ordered. */
static gboolean
continues (const Search *self, const QuoGraphArc *last, const QuoGraphArc *arc)
{
  if (last == NULL)
    return FALSE;
  if (arc->kind == QUO_EDGE_SESSION)
    return last->kind == QUO_EDGE_SESSION && !self->has_time;
  if (arc->kind != QUO_EDGE_WW || last->key != arc->key || may_be_assumed (self, last)
      || may_be_assumed (self, arc))
    return FALSE;

  /* Snapshot isolation allows adjacent anti-dependencies, so a ww edge after one must stay. */
  return last->kind == QUO_EDGE_WW || (last->kind == QUO_EDGE_RW && !self->level->is_split);
}

static Label
follow (const Search *self, const Label *from, const QuoGraphArc *arc)
{
  static const guint64 costs[QUO_N_EDGE_KINDS]
    = { [QUO_EDGE_SESSION] = COST_SESSION, [QUO_EDGE_WR] = COST_WR, [QUO_EDGE_RW] = COST_RW };
  Label label = { from->cost, arc, from->last, self->round };

  if (arc->kind == QUO_ARC_INNER || continues (self, from->last, arc))
    return label;
  label.cost += COST_EDGE + costs[kind_of (arc)];
  label.last = arc;

  return label;
}

static gboolean
precedes_in_time (const Search *self, guint32 from, guint32 to)
{
  return self->has_time && from == quo_level_node (self->level, transaction_of (self, from), TRUE)
         && to == quo_level_node (self->level, transaction_of (self, to), FALSE)
         && self->o->end[transaction_of (self, from)] < self->o->call[transaction_of (self, to)];
}

/* Replaces @edges with the path from @start that @closing completes. */
static void
trace_back (const Search *self, guint32 start, const QuoGraphArc *closing, GArray *edges)
{
  const GArray *keys = self->level->transactions->keys;
  g_autoptr (GPtrArray) arcs = g_ptr_array_new ();
  const QuoGraphArc *last = NULL;

  g_ptr_array_add (arcs, (gpointer) closing);
  for (guint32 node = closing->from; node != start; node = self->labels[node].arc->from)
    g_ptr_array_add (arcs, (gpointer) self->labels[node].arc);
  g_array_set_size (edges, 0);
  for (guint i = arcs->len; i-- > 0;)
    {
      const QuoGraphArc *arc = arcs->pdata[i];
      QuoEdge edge = { transaction_of (self, arc->from), transaction_of (self, arc->to),
                       kind_of (arc), QUO_VALUE_NONE };
      QuoEdge *previous = edges->len > 0 ? &g_array_index (edges, QuoEdge, edges->len - 1) : NULL;

      if (arc->kind == QUO_ARC_INNER)
        continue;
      if (edge.kind >= QUO_EDGE_WR)
        edge.key = g_array_index (keys, QuoValue, arc->key);
      if (previous != NULL && previous->from != edge.to && continues (self, last, arc))
        {
          previous->to = edge.to;
          continue;
        }
      g_array_append_val (edges, edge);
      last = arc;
    }
}

/* A real-time edge within one process is reported as session order. */
static guint64
close_in_time (const Search *self, guint32 node, guint32 start, QuoGraphArc *ret_arc)
{
  gboolean is_session = self->o->process[transaction_of (self, node)]
                        == self->o->process[transaction_of (self, start)];

  *ret_arc = (QuoGraphArc){ node, start, is_session ? QUO_EDGE_SESSION : QUO_EDGE_REAL_TIME, 0 };

  return self->labels[node].cost + COST_EDGE + (is_session ? COST_SESSION : COST_TIME);
}

static gboolean
may_follow (const Search *self, const QuoGraphArc *arc)
{
  return arc->kind != QUO_ARC_TIME && (self->kinds & QUO_ARC_BIT (arc->kind)) != 0
         && self->component[arc->to] == self->component[arc->from]
         && !self->is_used[transaction_of (self, arc->to)];
}

/* Returns the cost of the cheapest cycle through @start, or @bound if none is cheaper. */
static guint64
search_from (Search *self, guint32 start, guint64 bound, GArray *edges)
{
  const QuoGraph *graph = &self->level->graph;
  g_auto (QuoHeap) heap = { 0 };
  QuoGraphArc closing = { 0 }, in_time;
  guint64 best = bound;

  self->labels[start] = (Label){ .round = ++self->round };
  quo_heap_push (&heap, 0, start);
  while (heap.n > 0)
    {
      QuoHeapEntry top = quo_heap_pop (&heap);

      if (top.key >= best)
        break;
      if (top.key > self->labels[top.node].cost)
        continue;
      if (precedes_in_time (self, top.node, start)
          && close_in_time (self, top.node, start, &in_time) < best)
        best = close_in_time (self, top.node, start, &closing);
      for (guint32 i = graph->starts[top.node]; i < graph->starts[top.node + 1]; i++)
        {
          const QuoGraphArc *arc = &graph->arcs[graph->sorted[i]];
          Label *label = &self->labels[arc->to];
          Label next;

          self->n_visits++;
          if (!may_follow (self, arc))
            continue;
          next = follow (self, &self->labels[top.node], arc);
          /* An edge cannot lead from a transaction to itself, so a cycle has at least two. */
          if (arc->to == start && next.cost < 2 * COST_EDGE)
            next.cost += COST_EDGE;
          if (arc->to == start && next.cost < best)
            {
              best = next.cost;
              closing = *arc;
            }
          else if (next.cost < best && (label->round != self->round || next.cost < label->cost))
            {
              *label = next;
              quo_heap_push (&heap, next.cost, arc->to);
            }
        }
    }
  if (best < bound)
    trace_back (self, start, &closing, edges);

  return best;
}

/* A path may leave a transaction's commit and later reach its start. That part is a cycle too. */
static void
keep_inner_cycle (GArray *edges)
{
  g_auto (QuoIndex) seen;

  quo_index_init (&seen, edges->len);
  for (guint i = 0; i < edges->len; i++)
    {
      guint32 first = quo_index_add (&seen, g_array_index (edges, QuoEdge, i).from);

      if (first < i)
        g_array_remove_range (g_array_set_size (edges, i), 0, first);
    }
}

/* Whether a read of the list shows an append of @a without the appends of @b. */
static gboolean
appended_first (const Search *self, guint32 a, guint32 b, QuoValue key)
{
  const QuoTransactions *t = self->level->transactions;
  guint32 nth = 0;

  while (g_array_index (t->keys, QuoValue, nth) != key)
    nth++;
  for (guint i = 0; i < t->known[nth]->len; i++)
    {
      guint32 version = g_array_index (t->known[nth], guint32, i);
      guint32 writer = g_array_index (t->versions, QuoKeyVersion, version).transaction;

      if (writer == a || writer == b)
        return writer == a;
    }

  return FALSE;
}

/* The assumed order of a lost update must not pass for evidence of another anomaly. */
static gboolean
reduce_to_lost_update (const Search *self, GArray *edges)
{
  for (guint i = 0; i < edges->len && self->level->level >= QUO_LEVEL_SNAPSHOT; i++)
    {
      QuoEdge edge = g_array_index (edges, QuoEdge, i);
      guint32 a = MIN (edge.from, edge.to), b = MAX (edge.from, edge.to);
      QuoEdge cycle[2];

      if ((edge.kind != QUO_EDGE_WW && edge.kind != QUO_EDGE_RW)
          || !quo_transactions_share_version (self->level->transactions, a, b, edge.key))
        continue;
      cycle[0] = appended_first (self, b, a, edge.key) ? (QuoEdge){ b, a, QUO_EDGE_WW, edge.key }
                                                       : (QuoEdge){ a, b, QUO_EDGE_WW, edge.key };
      cycle[1] = (QuoEdge){ cycle[0].to, cycle[0].from, QUO_EDGE_RW, edge.key };
      g_array_append_vals (g_array_set_size (edges, 0), cycle, G_N_ELEMENTS (cycle));
      return TRUE;
    }

  return FALSE;
}

/* A transaction that reads its own append, without another's, has appended first (Kingsbury
 * and Alvaro 2020). That ww edge says more than the anti-dependency beside it. */
static void
prefer_write_order (const Search *self, GArray *edges)
{
  guint n_rw = 0;

  for (guint i = 0; i < edges->len; i++)
    n_rw += g_array_index (edges, QuoEdge, i).kind == QUO_EDGE_RW;
  for (guint i = 0; i < edges->len && n_rw > 1; i++)
    {
      QuoEdge *edge = &g_array_index (edges, QuoEdge, i);
      guint32 own;

      if (edge->kind != QUO_EDGE_RW
          || quo_history_object (self->history, edge->key) != QUO_OBJECT_LIST)
        continue;
      own = quo_find_read_of (self->history, edge->from, edge->from, edge->key);
      if (own == QUO_NO_STEP || appended_first (self, edge->to, edge->from, edge->key)
          || own != quo_find_read_without (self->history, edge->from, edge->to, edge->key))
        continue;
      edge->kind = QUO_EDGE_WW;
      n_rw--;
    }
}

/* Simplifies a cycle, and starts it at its earliest transaction. */
static void
normalize (const Search *self, GArray *edges)
{
  g_autofree QuoEdge *head = NULL;
  guint first = 0;

  keep_inner_cycle (edges);
  if (!reduce_to_lost_update (self, edges))
    prefer_write_order (self, edges);
  for (guint i = 1; i < edges->len; i++)
    if (g_array_index (edges, QuoEdge, i).from < g_array_index (edges, QuoEdge, first).from)
      first = i;
  head = g_memdup2 (edges->data, first * sizeof *head);
  g_array_append_vals (g_array_remove_range (edges, 0, first), head, first);
}

/* Adds cycles of at most @length edges that share no transaction with earlier ones. */
static void
collect_cycles (Search *self, guint64 length, GPtrArray *cycles)
{
  guint64 bound = (length + 1) * COST_EDGE;

  self->n_visits = 0;
  for (guint i = 0; i < self->starts->len && self->n_visits < N_VISITS_MAX; i++)
    {
      guint32 start = g_array_index (self->starts, guint32, i);
      g_autoptr (GArray) edges = g_array_new (FALSE, FALSE, sizeof (QuoEdge));

      if (self->is_used[transaction_of (self, start)]
          || search_from (self, start, bound, edges) == bound)
        continue;
      normalize (self, edges);
      for (guint k = 0; k < edges->len; k++)
        self->is_used[g_array_index (edges, QuoEdge, k).from] = TRUE;
      g_ptr_array_add (cycles, g_steal_pointer (&edges));
    }
}

/**
 * quo_level_graph_take_cycle:
 * @self: a graph with a cycle
 * @finding: (inout): gets the shortest cycle, and its cycles if it asks for them
 */
void
quo_level_graph_take_cycle (QuoLevelGraph *self, QuoFinding *finding)
{
  g_auto (Search) search;
  guint64 best = G_MAXUINT64;

  search_init (&search, self);
  for (guint i = 0; i < search.starts->len; i++)
    if (best == G_MAXUINT64 || search.n_visits < N_VISITS_MAX)
      best = search_from (&search, g_array_index (search.starts, guint32, i), best, finding->edges);
  g_assert (finding->edges->len > 0);
  normalize (&search, finding->edges);
  finding->reason = (search.kinds & TAKEN_ARCS) != 0 ? QUO_REASON_NO_ORDER : QUO_REASON_CYCLE;
  for (guint i = 0; i < finding->edges->len; i++)
    {
      g_array_append_val (finding->core, g_array_index (finding->edges, QuoEdge, i).from);
      search.is_used[g_array_index (finding->edges, QuoEdge, i).from] = TRUE;
    }
  if (finding->cycles == NULL || finding->reason != QUO_REASON_CYCLE)
    return;

  g_ptr_array_add (finding->cycles, g_array_copy (finding->edges));
  collect_cycles (&search, 2, finding->cycles);
  collect_cycles (&search, 4, finding->cycles);
  collect_cycles (&search, G_MAXUINT64 / COST_EDGE - 1, finding->cycles);
}
