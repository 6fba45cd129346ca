/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The three forms of causal consistency, and PRAM, for registers whose values say who
 * wrote them (Bouajjani, Enea, Guerraoui and Hamza, On verifying causal consistency,
 * 2017): each form is violated when one of a few patterns is there.
 */

#include "check/search/happens-before.h"

static void
add_edge (const QuoReadsFrom *reads,
          QuoHistory         *history,
          QuoFinding         *finding,
          guint32             from,
          guint32             to,
          QuoEdgeKind         kind)
{
  guint32 last = reads->operation[to];
  QuoEdge edge = {
    reads->operation[from], last, kind,
    kind == QUO_EDGE_SESSION ? QUO_VALUE_NONE
                             : quo_history_operations (history)->key[last]
  };

  g_array_append_val (finding->core, last);
  g_array_append_val (finding->edges, edge);
}

/* Adds a way from one item to a later one: along a session, then over a value that
 * was read, and so on. Found from its end. */
static void
add_way (const QuoHappensBefore *order,
         QuoHistory             *history,
         QuoFinding             *finding,
         guint32                 from,
         guint32                 to)
{
  const QuoReadsFrom *reads = order->reads;
  guint32 reached = to;
  guint32 item = to;

  while (item != from)
    {
      guint32 writer = reads->writer[item];
      guint32 session = reads->session[item];

      if (reads->session[from] == session)
        {
          add_edge (reads, history, finding, from, reached, QUO_EDGE_SESSION);
          return;
        }
      if (writer < reads->n
          && (writer == from || quo_is_before (order, from, writer)))
        {
          if (item != reached)
            add_edge (reads, history, finding, item, reached, QUO_EDGE_SESSION);
          add_edge (reads, history, finding, writer, item, QUO_EDGE_WR);
          item = reached = writer;
          continue;
        }
      item = reads->place[item] > 0
               ? reads->items[reads->starts[session] + reads->place[item] - 1]
               : reads->parent[session];
    }
  if (item != reached)
    add_edge (reads, history, finding, item, reached, QUO_EDGE_SESSION);
}

/* Calls what @judge says for the last write of each client that a read must know of.
 * Returns: FALSE as soon as that does. */
typedef gboolean (*Judge) (QuoHappensBefore *order,
                           QuoHistory       *history,
                           guint32           read,
                           guint32           write,
                           QuoFinding       *finding);

static gboolean
judge_reads (QuoHappensBefore *order,
             QuoHistory       *history,
             guint32           process,
             Judge             judge,
             QuoFinding       *finding)
{
  const QuoReadsFrom *reads = order->reads;

  for (guint32 i = reads->process_starts[process]; i < reads->process_starts[process + 1]; i++)
    {
      guint32 read = reads->process_items[i];
      guint32 key = reads->key[read];
      const guint32 *past = order->past + (gsize) read * reads->n_sessions;

      if (reads->writer[read] == QUO_NOT_A_READ)
        continue;
      for (guint32 j = reads->key_starts[key]; j < reads->key_starts[key + 1]; j++)
        {
          guint32 row = reads->key_rows[j];
          guint32 n_places = past[reads->row_session[row]];
          guint32 write = n_places > 0
                            ? quo_reads_from_last_write (reads, row, n_places)
                            : QUO_NO_ITEM;

          if (write != QUO_NO_ITEM && write != reads->writer[read]
              && !judge (order, history, read, write, finding))
            return FALSE;
        }
    }

  return TRUE;
}

/* A read that must know of @write returned something older. */
static gboolean
is_not_replaced (QuoHappensBefore *order,
                 QuoHistory       *history,
                 guint32           read,
                 guint32           write,
                 QuoFinding       *finding)
{
  guint32 writer = order->reads->writer[read];

  if (writer != QUO_NO_ITEM && !quo_is_before (order, writer, write))
    return TRUE;

  quo_finding_violate (finding, writer == QUO_NO_ITEM ? QUO_REASON_LOST_WRITE
                                                      : QUO_REASON_STALE_READ);
  add_edge (order->reads, history, finding, read, write, QUO_EDGE_RW);
  add_way (order, history, finding, write, read);
  if (writer != QUO_NO_ITEM)
    {
      /* Why it is older: told by operations, not by the cycle. */
      guint n_edges = finding->edges->len;

      add_way (order, history, finding, writer, write);
      g_array_append_val (finding->core, order->reads->operation[writer]);
      g_array_set_size (finding->edges, n_edges);
    }

  return FALSE;
}

static gboolean
demand_order (QuoHappensBefore *order,
              QuoHistory       *history,
              guint32           read,
              guint32           write,
              QuoFinding       *finding)
{
  guint32 writer = order->reads->writer[read];

  if (writer == QUO_NO_ITEM)
    {
      quo_finding_violate (finding, QUO_REASON_LOST_WRITE);
      return FALSE;
    }
  if (!quo_is_before (order, write, writer))
    quo_happens_before_demand (order, write, writer, read);

  return TRUE;
}

/* Everything that might matter; quo_explain() finds out what does. */
static void
take_all (const QuoReadsFrom *reads,
          guint32             reader,
          QuoFinding         *finding)
{
  g_array_set_size (finding->core, 0);
  for (guint32 i = 0; i < reads->n; i++)
    if (reader == QUO_ALL_SESSIONS || reads->writes[i]
        || reads->process[i] == reader)
      g_array_append_val (finding->core, reads->operation[i]);
}

/* Follows a cycle in what happens before what, with the reads that demand it. */
static void
take_cycle (const QuoHappensBefore *order,
            QuoHistory             *history,
            QuoFinding             *finding)
{
  const QuoReadsFrom *reads = order->reads;
  guint32 n = order->cycle->len;

  for (guint32 i = 0; i < n; i++)
    {
      guint32 from = g_array_index (order->cycle, guint32, i);
      guint32 to = g_array_index (order->cycle, guint32, (i + 1) % n);
      guint32 edge = order->demanded[to];

      if (reads->session[from] == reads->session[to]
          && reads->place[from] < reads->place[to])
        {
          add_edge (reads, history, finding, from, to, QUO_EDGE_SESSION);
          continue;
        }
      if (reads->writer[to] == from || reads->parent[reads->session[to]] == from)
        {
          add_edge (reads, history, finding, from, to,
                    reads->writer[to] == from ? QUO_EDGE_WR : QUO_EDGE_SESSION);
          continue;
        }
      while (g_array_index (order->demands, QuoDemand, edge - 1).from != from)
        edge = g_array_index (order->demands, QuoDemand, edge - 1).next;
      add_edge (reads, history, finding, from, to, QUO_EDGE_WW);
      edge = g_array_index (order->demands, QuoDemand, edge - 1).reason;
      g_array_append_val (finding->core, reads->operation[edge]);

      guint n_edges = finding->edges->len;

      add_way (order, history, finding, from, edge);
      g_array_set_size (finding->edges, n_edges);
    }
}

/* Returns: FALSE when it is decided already. */
static gboolean
begin (QuoReadsFrom     *reads,
       QuoHappensBefore *order,
       QuoHistory       *history,
       QuoFinding       *finding)
{
  *order = (QuoHappensBefore) { 0 };
  if (!quo_reads_from_init (reads, history, finding))
    return FALSE;
  if (!quo_happens_before_init (order, reads))
    {
      finding->reason = QUO_REASON_BUDGET;
      return FALSE;
    }
  if (quo_happens_before_close (order, TRUE))
    return TRUE;

  quo_finding_violate (finding, QUO_REASON_CYCLE);
  take_cycle (order, history, finding);

  return FALSE;
}

static gboolean
is_causal (QuoHappensBefore *order,
           QuoHistory       *history,
           QuoFinding       *finding)
{
  for (guint32 i = 0; i < order->reads->n_processes; i++)
    if (!judge_reads (order, history, i, is_not_replaced, finding))
      return FALSE;

  return TRUE;
}

/**
 * quo_search_causal:
 *
 * CC: violated when causes form a cycle, or a read returns what a write that it must
 * know of had replaced.
 *
 * Complexity: O(n k log n) for k clients.
 */
void
quo_search_causal (QuoHistory            *history,
                   const QuoCheckOptions *options,
                   QuoBudget             *budget,
                   QuoFinding            *finding)
{
  g_auto (QuoReadsFrom) reads;
  g_auto (QuoHappensBefore) order;

  if (begin (&reads, &order, history, finding)
      && is_causal (&order, history, finding))
    finding->kind = QUO_VERDICT_HOLDS;
  else if (finding->reason == QUO_REASON_NOT_DEFINED)
    quo_search_causal_objects (history, options, budget, finding);
}

/* What is not causal is none of the stronger forms either. */
static void
refute_only (QuoHistory            *history,
             const QuoCheckOptions *options,
             QuoBudget             *budget,
             QuoFinding            *finding)
{
  if (finding->reason != QUO_REASON_NOT_DEFINED)
    return;
  quo_search_causal_objects (history, options, budget, finding);
  if (finding->kind != QUO_VERDICT_HOLDS)
    return;
  finding->kind = QUO_VERDICT_UNDECIDED;
  finding->reason = QUO_REASON_NOT_DEFINED;
}

/**
 * quo_search_causal_convergence:
 *
 * CCv: as CC, and one order of all writes must explain every read: of those that a
 * read knows of, the one that it returned is the last.
 */
void
quo_search_causal_convergence (QuoHistory            *history,
                               const QuoCheckOptions *options,
                               QuoBudget             *budget,
                               QuoFinding            *finding)
{
  g_auto (QuoReadsFrom) reads;
  g_auto (QuoHappensBefore) order;

  if (!begin (&reads, &order, history, finding)
      || !is_causal (&order, history, finding))
    {
      refute_only (history, options, budget, finding);
      return;
    }

  for (guint32 i = 0; i < reads.n_processes; i++)
    judge_reads (&order, history, i, demand_order, finding);
  if (quo_happens_before_close (&order, FALSE))
    {
      finding->kind = QUO_VERDICT_HOLDS;
      return;
    }
  quo_finding_violate (finding, QUO_REASON_CYCLE);
  take_cycle (&order, history, finding);
}

/* Whether one client's reads fit an order of all writes: what they demand of it is
 * added until nothing new comes. */
static gboolean
fits_client (QuoHappensBefore *order,
             QuoHistory       *history,
             guint32           client,
             guint32           reader,
             QuoBudget        *budget,
             QuoFinding       *finding)
{
  guint n_demands;

  quo_happens_before_begin (order, reader);
  do
    {
      n_demands = order->demands->len;
      if (!quo_budget_spend (budget, order->reads->n))
        {
          finding->reason = QUO_REASON_BUDGET;
          return FALSE;
        }
      if (!quo_happens_before_close (order, TRUE))
        {
          quo_finding_violate (finding, QUO_REASON_CYCLE);
          break;
        }
      if (!judge_reads (order, history, client, demand_order, finding))
        break;
    }
  while (order->demands->len > n_demands);
  if (finding->kind == QUO_VERDICT_VIOLATED)
    take_all (order->reads, reader, finding);

  return finding->kind != QUO_VERDICT_VIOLATED;
}

static void
search_by_client (QuoHistory            *history,
                  const QuoCheckOptions *options,
                  gboolean               is_causal_too,
                  QuoBudget             *budget,
                  QuoFinding            *finding)
{
  static const QuoSearch causal[] = { quo_search_causal };
  g_auto (QuoReadsFrom) reads;
  g_auto (QuoHappensBefore) order = { 0 };

  if (!quo_reads_from_init (&reads, history, finding))
    {
      if (is_causal_too)
        refute_only (history, options, budget, finding);
      return;
    }
  if (is_causal_too && quo_search_weaker (causal, 1, history, options, budget, finding))
    return;
  if (!quo_happens_before_init (&order, &reads))
    {
      finding->reason = QUO_REASON_BUDGET;
      return;
    }
  for (guint32 i = 0; i < reads.n_processes; i++)
    if (!fits_client (&order, history, i, is_causal_too ? QUO_ALL_SESSIONS : i,
                      budget, finding))
      return;
  finding->kind = QUO_VERDICT_HOLDS;
}

/**
 * quo_search_causal_memory:
 *
 * CM: for each client one order of the writes that it knows of keeps causes before
 * effects and explains all of the client's reads.
 */
void
quo_search_causal_memory (QuoHistory            *history,
                          const QuoCheckOptions *options,
                          QuoBudget             *budget,
                          QuoFinding            *finding)
{
  search_by_client (history, options, TRUE, budget, finding);
}

/**
 * quo_search_pram_registers:
 *
 * For each client one order of all writes keeps the order of each writer and explains
 * all of the client's reads.
 */
void
quo_search_pram_registers (QuoHistory            *history,
                           const QuoCheckOptions *options,
                           QuoBudget             *budget,
                           QuoFinding            *finding)
{
  search_by_client (history, options, FALSE, budget, finding);
}

/* A read comes before each write that replaces its value. It is enough to demand this of
 * the first such write of each client. */
static void
demand_replacements (QuoHappensBefore *order,
                     guint32           read)
{
  const QuoReadsFrom *reads = order->reads;
  guint32 writer = reads->writer[read];
  guint32 key = reads->key[read];

  for (guint32 i = reads->key_starts[key]; i < reads->key_starts[key + 1]; i++)
    {
      guint32 row = reads->key_rows[i];
      guint32 low = reads->row_starts[row];
      guint32 end = reads->row_starts[row + 1];
      guint32 n = end - low;

      while (writer != QUO_NO_ITEM && n > 0)
        {
          guint32 half = n / 2;

          if (quo_is_before (order, writer, reads->row_writes[low + half]))
            n = half;
          else
            {
              low += half + 1;
              n -= half + 1;
            }
        }
      if (low < end && reads->row_writes[low] == read)
        low++;
      if (low < end && !quo_is_before (order, read, reads->row_writes[low]))
        quo_happens_before_demand (order, read, reads->row_writes[low], read);
    }
}

/**
 * quo_happens_before_settle:
 * @self: an order without demands
 * @history: what it is about
 * @budget: what is left of it
 * @finding: why not
 *
 * Adds all that one order of everything must keep, given who read whose write.
 *
 * Returns: FALSE when that is a cycle, or the budget ran out
 */
gboolean
quo_happens_before_settle (QuoHappensBefore *self,
                           QuoHistory       *history,
                           QuoBudget        *budget,
                           QuoFinding       *finding)
{
  const QuoReadsFrom *reads = self->reads;
  guint n_demands;

  quo_happens_before_begin (self, QUO_ALL_SESSIONS);
  do
    {
      gboolean fits = TRUE;

      n_demands = self->demands->len;
      if (!quo_budget_spend (budget, reads->n))
        {
          finding->reason = QUO_REASON_BUDGET;
          return FALSE;
        }
      if (!quo_happens_before_close (self, TRUE))
        {
          quo_finding_violate (finding, QUO_REASON_CYCLE);
          fits = FALSE;
        }
      for (guint32 i = 0; i < reads->n_processes && fits; i++)
        fits = judge_reads (self, history, i, demand_order, finding);
      if (!fits)
        {
          take_all (reads, QUO_ALL_SESSIONS, finding);
          return FALSE;
        }
      for (guint32 i = 0; i < reads->n; i++)
        if (reads->writer[i] != QUO_NOT_A_READ)
          demand_replacements (self, i);
    }
  while (self->demands->len > n_demands);

  return TRUE;
}
