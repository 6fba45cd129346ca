/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A dependency graph, its topological order and its strongly connected components.
 *
 * Source: Tarjan, Depth-first search and linear graph algorithms, 1972.
 */

#include "check/transactions/transactions.h"

#include <stdlib.h>
#include <string.h>

void
quo_graph_init (QuoGraph *self,
                guint32   n_nodes)
{
  *self = (QuoGraph) { .n_nodes = n_nodes };
}

static void
forget_order (QuoGraph *self)
{
  g_clear_pointer (&self->starts, g_free);
  g_clear_pointer (&self->sorted, g_free);
}

void
quo_graph_clear (QuoGraph *self)
{
  g_clear_pointer (&self->arcs, g_free);
  forget_order (self);
}

/* An arc from a node to itself says nothing. */
void
quo_graph_add (QuoGraph *self,
               guint32   from,
               guint32   to,
               guint32   kind,
               guint32   key)
{
  QuoGraphArc arc = { from, to, kind, key };

  if (from == to)
    return;
  if (self->n_arcs == self->n_allocated)
    {
      self->n_allocated = 2 * self->n_allocated + 64;
      self->arcs = g_renew (QuoGraphArc, self->arcs, self->n_allocated);
    }
  self->arcs[self->n_arcs++] = arc;
  if (self->starts != NULL)
    forget_order (self);
}

void
quo_graph_add_all (QuoGraph       *self,
                   const QuoGraph *other)
{
  for (guint32 i = 0; i < other->n_arcs; i++)
    quo_graph_add (self, other->arcs[i].from, other->arcs[i].to, other->arcs[i].kind,
                   other->arcs[i].key);
}

static const QuoGraphArc *
arc_at (const QuoGraph *self,
        guint32         nth)
{
  return &self->arcs[nth];
}

/* Puts the arcs of each node side by side. */
void
quo_graph_sort (QuoGraph *self)
{
  guint32 *next;

  if (self->starts != NULL)
    return;
  self->starts = g_new0 (guint32, self->n_nodes + 2);
  self->sorted = g_new (guint32, self->n_arcs + 1);
  next = self->starts + 1;
  for (guint32 i = 0; i < self->n_arcs; i++)
    next[arc_at (self, i)->from + 1]++;
  for (guint32 i = 0; i < self->n_nodes; i++)
    next[i + 1] += next[i];
  for (guint32 i = 0; i < self->n_arcs; i++)
    self->sorted[next[arc_at (self, i)->from]++] = i;
}

void
quo_heap_clear (QuoHeap *heap)
{
  g_free (heap->entries);
}

void
quo_heap_push (QuoHeap *heap,
               guint64  key,
               guint32  node)
{
  QuoHeapEntry entry = { key, node };
  guint i = heap->n++;
  QuoHeapEntry *entries;

  if (i == heap->n_allocated)
    {
      heap->n_allocated = 2 * heap->n_allocated + 16;
      heap->entries = g_renew (QuoHeapEntry, heap->entries, heap->n_allocated);
    }
  entries = heap->entries;
  for (; i > 0 && entries[(i - 1) / 2].key > key; i = (i - 1) / 2)
    entries[i] = entries[(i - 1) / 2];
  entries[i] = entry;
}

QuoHeapEntry
quo_heap_pop (QuoHeap *heap)
{
  QuoHeapEntry *entries = heap->entries;
  QuoHeapEntry top = entries[0];
  guint n = --heap->n, i = 0;

  while (2 * i + 1 < n)
    {
      guint child = 2 * i + 1;

      if (child + 1 < n && entries[child + 1].key < entries[child].key)
        child++;
      if (entries[n].key <= entries[child].key)
        break;
      entries[i] = entries[child];
      i = child;
    }
  entries[i] = entries[n];

  return top;
}

/**
 * quo_graph_order:
 * @self: a graph
 * @ranks: of its nodes: of those that may come next, the lowest one does
 * @ret_order: (out caller-allocates): all nodes, each behind those before it
 *
 * Returns: %FALSE if there is a cycle
 */
gboolean
quo_graph_order (QuoGraph      *self,
                 const guint32 *ranks,
                 guint32       *ret_order)
{
  g_autofree guint32 *n_before = g_new0 (guint32, self->n_nodes + 1);
  g_auto (QuoHeap) heap = { 0 };
  guint32 n = 0;

  quo_graph_sort (self);
  for (guint32 i = 0; i < self->n_arcs; i++)
    n_before[arc_at (self, i)->to]++;
  for (guint32 i = 0; i < self->n_nodes; i++)
    if (n_before[i] == 0)
      quo_heap_push (&heap, ranks[i], i);
  while (heap.n > 0)
    {
      guint32 node = quo_heap_pop (&heap).node;

      ret_order[n++] = node;
      for (guint32 i = self->starts[node]; i < self->starts[node + 1]; i++)
        {
          guint32 to = arc_at (self, self->sorted[i])->to;

          if (--n_before[to] == 0)
            quo_heap_push (&heap, ranks[to], to);
        }
    }

  return n == self->n_nodes;
}

typedef struct
{
  guint32 *component; /* of a node */
  guint32 *sizes;     /* of a component */
  guint32  n;
} Components;

/* Strongly connected components of the arcs whose kind is in @kinds, without
 * recursion: chains may be as long as the history. */
static void
find_components (QuoGraph   *self,
                 guint       kinds,
                 Components *out)
{
  guint32 n_nodes = self->n_nodes;
  g_autofree guint32 *number = g_new0 (guint32, n_nodes + 1);
  g_autofree guint32 *low = g_new (guint32, n_nodes + 1);
  g_autofree guint32 *next = g_new (guint32, n_nodes + 1);
  g_autofree guint32 *path = g_new (guint32, n_nodes + 1);
  g_autofree guint32 *stack = g_new (guint32, n_nodes + 1);
  guint32 n_numbers = 0, n_path = 0, n_stack = 0;

  *out = (Components) { g_new0 (guint32, n_nodes + 1), g_new0 (guint32, n_nodes + 2), 0 };
  for (guint32 root = 0; root < n_nodes; root++)
    {
      if (number[root] != 0)
        continue;
      path[n_path++] = root;
      while (n_path > 0)
        {
          guint32 node = path[n_path - 1];
          gboolean goes_on = FALSE;

          if (number[node] == 0)
            {
              number[node] = low[node] = ++n_numbers;
              next[node] = self->starts[node];
              stack[n_stack++] = node;
            }
          while (next[node] < self->starts[node + 1] && !goes_on)
            {
              const QuoGraphArc *arc = arc_at (self, self->sorted[next[node]]);

              if ((kinds & QUO_ARC_BIT (arc->kind)) != 0)
                {
                  if (number[arc->to] == 0)
                    {
                      path[n_path++] = arc->to;
                      goes_on = TRUE;
                      continue;
                    }
                  if (out->component[arc->to] == 0)
                    low[node] = MIN (low[node], low[arc->to]);
                }
              next[node]++;
            }
          if (goes_on)
            continue;
          n_path--;
          if (low[node] != number[node])
            continue;
          out->n++;
          do
            {
              out->component[stack[--n_stack]] = out->n;
              out->sizes[out->n]++;
            }
          while (stack[n_stack] != node);
        }
    }
}

/* Returns: (transfer full): the component of each node, over the arcs whose kind is in @kinds. */
guint32 *
quo_graph_components (QuoGraph *self,
                      guint     kinds)
{
  Components components;

  quo_graph_sort (self);
  find_components (self, kinds, &components);
  g_free (components.sizes);

  return components.component;
}

/**
 * quo_level_graph_add:
 * @self: a graph
 * @from: a transaction
 * @to: another one; the same: nothing is added
 * @kind: why @from comes first
 * @key: number of the key that it is about
 */
void
quo_level_graph_add (QuoLevelGraph *self,
                     guint32        from,
                     guint32        to,
                     QuoEdgeKind    kind,
                     guint32        key)
{
  gboolean is_write = kind == QUO_EDGE_WW && !self->is_exclusive;
  guint32 arc = kind;

  if (self->is_taken)
    arc = kind == QUO_EDGE_WW ? QUO_ARC_TAKEN_WW : QUO_ARC_TAKEN_RW;
  if (from != to)
    quo_graph_add (&self->graph, quo_level_node (self, from, kind != QUO_EDGE_RW),
                   quo_level_node (self, to, kind == QUO_EDGE_RW || is_write), arc, key);
}

typedef struct
{
  guint32 rank;
  guint32 transaction;
} End;

static int
compare_ends (gconstpointer a,
              gconstpointer b)
{
  const End *x = a;
  const End *y = b;

  return (x->rank > y->rank) - (x->rank < y->rank);
}

/**
 * quo_level_graph_add_time:
 * @self: says which nodes the transactions have
 * @graph: has a spare node for each transaction at its end
 * @is_included: which transactions to order
 * @orders_commits: a transaction may begin early, and only commits after its predecessors
 *
 * Adds the real-time order. Each response gets a node, so that the number of arcs is linear.
 */
void
quo_level_graph_add_time (const QuoLevelGraph *self,
                          QuoGraph            *graph,
                          const gboolean      *is_included,
                          gboolean             orders_commits)
{
  const QuoTransactions *t = self->transactions;
  const QuoOperations *o = quo_history_operations (t->history);
  g_autofree End *ends = g_new (End, t->n + 1);
  guint32 first = graph->n_nodes - t->n;
  guint32 n = 0, n_past = 0;

  for (guint32 i = 0; i < t->n; i++)
    if (is_included[i] && o->end[i] != QUO_RANK_NEVER)
      ends[n++] = (End) { o->end[i], i };
  qsort (ends, n, sizeof *ends, compare_ends);
  for (guint32 i = 0; i < n; i++)
    {
      quo_graph_add (graph, quo_level_node (self, ends[i].transaction, TRUE), first + i,
                     QUO_ARC_TIME, 0);
      if (i > 0)
        quo_graph_add (graph, first + i - 1, first + i, QUO_ARC_TIME, 0);
    }
  for (guint32 i = 0; i < t->n; i++)
    {
      while (n_past < n && ends[n_past].rank < o->call[i])
        n_past++;
      if (is_included[i] && n_past > 0)
        quo_graph_add (graph, first + n_past - 1, quo_level_node (self, i, orders_commits),
                       QUO_ARC_TIME, 0);
    }
}
