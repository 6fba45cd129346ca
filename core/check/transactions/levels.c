/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What each isolation level asks of the order of transactions, as arcs of a graph that
 * must have no cycle.
 *
 * Source: Adya, Weak Consistency, 1999, chapters 3 and 4; Biswas and Enea, On the
 * Complexity of Checking Transactional Consistency, OOPSLA 2019; Crooks and others,
 * Seeing is Believing, PODC 2017.
 */

#include "check/transactions/transactions.h"

#include <stdlib.h>
#include <string.h>

/* The causal past is a table with a bit for each pair of transactions. */
#define N_CAUSAL_MAX 16384

/* Repeatable read leaves only predicates open (Adya's PL-2.99); without them it asks the
 * same as serializability. */
static const QuoIsolation levels[QUO_N_MODELS] = {
  [QUO_MODEL_LINEARIZABLE] = QUO_LEVEL_STRICT,
  [QUO_MODEL_STRICT_SERIALIZABLE] = QUO_LEVEL_STRICT,
  [QUO_MODEL_SERIALIZABLE] = QUO_LEVEL_SERIALIZABLE,
  [QUO_MODEL_REPEATABLE_READ] = QUO_LEVEL_SERIALIZABLE,
  [QUO_MODEL_SNAPSHOT_ISOLATION] = QUO_LEVEL_SNAPSHOT,
  [QUO_MODEL_READ_ATOMIC] = QUO_LEVEL_READ_ATOMIC,
  [QUO_MODEL_READ_COMMITTED] = QUO_LEVEL_READ_COMMITTED,
  [QUO_MODEL_READ_UNCOMMITTED] = QUO_LEVEL_READ_UNCOMMITTED,
  [QUO_MODEL_SESSION_SERIALIZABLE] = QUO_LEVEL_SESSION_SERIALIZABLE,
  [QUO_MODEL_SESSION_SNAPSHOT_ISOLATION] = QUO_LEVEL_SESSION_SNAPSHOT,
  [QUO_MODEL_SESSION_READ_COMMITTED] = QUO_LEVEL_SESSION_PL_2,
  [QUO_MODEL_SESSION_READ_UNCOMMITTED] = QUO_LEVEL_SESSION_PL_1,
};

/* Without times the strictest level can be refuted and not proved. */
QuoIsolation
quo_isolation_of (QuoHistory *history,
                  QuoModel    model)
{
  return levels[model] == QUO_LEVEL_STRICT && quo_history_is_untimed (history)
           ? QUO_LEVEL_SESSION_SERIALIZABLE : levels[model];
}

typedef struct
{
  QuoLevelGraph  level;
  QuoBudget     *budget;
  guint32       *first_version; /* of a transaction, and the end of the last */
  guint32       *first_read;
  guint32       *place;         /* of a version in its key's order; open ones: none */
} Builder;

static const QuoKeyVersion *
version_at (const Builder *self,
            guint32        nth)
{
  return &g_array_index (self->level.transactions->versions, QuoKeyVersion, nth);
}

static const QuoVersionRead *
read_at (const Builder *self,
         guint32        nth)
{
  return &g_array_index (self->level.transactions->reads, QuoVersionRead, nth);
}

static guint32
writer_of (const Builder *self,
           guint32        version)
{
  return version_at (self, version)->transaction;
}

static void
find_places (Builder *self)
{
  const QuoTransactions *t = self->level.transactions;

  self->first_version = g_new0 (guint32, t->n + 2);
  self->first_read = g_new0 (guint32, t->n + 2);
  self->place = g_new (guint32, t->versions->len + 1);
  for (guint32 i = 0; i < t->versions->len; i++)
    {
      self->first_version[writer_of (self, i) + 1]++;
      self->place[i] = G_MAXUINT32;
    }
  for (guint32 i = 0; i < t->reads->len; i++)
    self->first_read[read_at (self, i)->transaction + 1]++;
  for (guint32 i = 0; i < t->n; i++)
    {
      self->first_version[i + 1] += self->first_version[i];
      self->first_read[i + 1] += self->first_read[i];
    }
  for (guint32 key = 0; key < t->keys->len; key++)
    for (guint32 i = 0; i < t->known[key]->len; i++)
      self->place[g_array_index (t->known[key], guint32, i)] = i;
}

/* The arcs of writes whose order the lists show. */
static void
add_writes (Builder *self)
{
  const QuoTransactions *t = self->level.transactions;

  for (guint32 key = 0; key < t->keys->len; key++)
    {
      const GArray *known = t->known[key];
      const GArray *open = t->open[key];

      for (guint32 i = 1; i < known->len; i++)
        quo_level_graph_add (&self->level,
                             writer_of (self, g_array_index (known, guint32, i - 1)),
                             writer_of (self, g_array_index (known, guint32, i)),
                             QUO_EDGE_WW, key);
      for (guint32 i = 0; i < open->len && known->len > 0; i++)
        quo_level_graph_add (&self->level,
                             writer_of (self, g_array_index (known, guint32,
                                                             known->len - 1)),
                             writer_of (self, g_array_index (open, guint32, i)),
                             QUO_EDGE_WW, key);
    }
}

/* What replaced the version that was read: the reader did not see that. */
static void
add_missed (Builder              *self,
            const QuoVersionRead *read)
{
  const QuoTransactions *t = self->level.transactions;
  const GArray *known = t->known[read->key];
  const GArray *open = t->open[read->key];
  guint32 next = 0;

  if (read->version != QUO_NO_VERSION)
    {
      if (self->place[read->version] == G_MAXUINT32)
        return;
      next = self->place[read->version] + 1;
    }
  if (next < known->len)
    {
      quo_level_graph_add (&self->level, read->transaction,
                           writer_of (self, g_array_index (known, guint32, next)),
                           QUO_EDGE_RW, read->key);
      /* Its own write says nothing; the one after it does. */
      if (writer_of (self, g_array_index (known, guint32, next)) != read->transaction
          || ++next < known->len)
        return;
    }
  for (guint32 i = 0; i < open->len; i++)
    quo_level_graph_add (&self->level, read->transaction,
                         writer_of (self, g_array_index (open, guint32, i)),
                         QUO_EDGE_RW, read->key);
}

static gboolean
add_reads (Builder *self)
{
  const QuoTransactions *t = self->level.transactions;

  for (guint32 i = 0; i < t->reads->len; i++)
    {
      const QuoVersionRead *read = read_at (self, i);
      guint32 n_arcs = self->level.graph.n_arcs;

      if (read->version != QUO_NO_VERSION)
        quo_level_graph_add (&self->level, writer_of (self, read->version),
                             read->transaction, QUO_EDGE_WR, read->key);
      if (self->level.level >= QUO_LEVEL_SESSION_PREFIX)
        add_missed (self, read);
      if (!quo_budget_spend (self->budget, self->level.graph.n_arcs - n_arcs))
        return FALSE;
    }

  return TRUE;
}

/* Two that read the same version and replace it: one of them has to be the second. */
static void
add_lost_updates (Builder *self)
{
  const QuoTransactions *t = self->level.transactions;
  g_autofree guint32 *updater = g_new0 (guint32, t->versions->len + t->keys->len + 1);

  for (guint32 i = 0; i < t->reads->len; i++)
    {
      const QuoVersionRead *read = read_at (self, i);
      guint32 by = read->transaction;
      guint32 what = read->version != QUO_NO_VERSION ? read->version
                                                     : t->versions->len + read->key;

      for (guint32 j = self->first_version[by]; j < self->first_version[by + 1]; j++)
        if (version_at (self, j)->key == read->key)
          {
            if (updater[what] != 0 && updater[what] != by + 1)
              {
                quo_level_graph_add (&self->level, updater[what] - 1, by, QUO_EDGE_WW,
                                     read->key);
                quo_level_graph_add (&self->level, by, updater[what] - 1, QUO_EDGE_RW,
                                     read->key);
              }
            updater[what] = by + 1;
          }
    }
}

/* An operation of unknown outcome may happen later: nothing in its process is known to
 * come after it. */
static void
add_sessions (Builder *self)
{
  const QuoTransactions *t = self->level.transactions;
  const QuoOperations *o = quo_history_operations (t->history);
  g_autofree guint32 *last = g_new0 (guint32, quo_history_n_processes (t->history) + 1);

  for (guint32 i = 0; i < t->n; i++)
    {
      if (!t->counts[i])
        continue;
      if (last[o->process[i]] > 0)
        quo_level_graph_add (&self->level, last[o->process[i]] - 1, i, QUO_EDGE_SESSION,
                             0);
      if (o->outcome[i] == QUO_OUTCOME_OK)
        last[o->process[i]] = i + 1;
    }
}

/* @read must not be older than @version, which is of the same key. */
static void
must_see (Builder              *self,
          const QuoVersionRead *read,
          guint32               version)
{
  const QuoTransactions *t = self->level.transactions;
  guint32 writer = writer_of (self, version);

  if (version == read->version || writer == read->transaction)
    return;
  if (read->version == QUO_NO_VERSION
      || (t->is_list[read->key] && self->place[read->version] < self->place[version]))
    quo_level_graph_add (&self->level, read->transaction, writer, QUO_EDGE_RW, read->key);
  else
    {
      self->level.is_taken = !t->is_list[read->key];
      quo_level_graph_add (&self->level, writer, writer_of (self, read->version),
                           QUO_EDGE_WW, read->key);
      self->level.is_taken = FALSE;
    }
}

/* A transaction that reads two versions of a key did not see the second one at first. If a
 * list shrinks instead, the anti-dependency is that of the second read. */
static void
add_changed_reads (Builder *self)
{
  const QuoTransactions *t = self->level.transactions;

  for (guint32 i = 0; i < t->reads->len; i++)
    for (guint32 j = i + 1; j < self->first_read[read_at (self, i)->transaction + 1]; j++)
      if (read_at (self, j)->key == read_at (self, i)->key
          && read_at (self, j)->version != read_at (self, i)->version
          && read_at (self, j)->version != QUO_NO_VERSION
          && (read_at (self, i)->version == QUO_NO_VERSION
              || self->place[read_at (self, i)->version] <= self->place[read_at (self, j)->version]))
        quo_level_graph_add (&self->level, read_at (self, i)->transaction,
                             writer_of (self, read_at (self, j)->version), QUO_EDGE_RW,
                             read_at (self, i)->key);
}

/* Returns: the version of @key that @writer wrote, or QUO_NO_VERSION. */
static guint32
version_by (const Builder *self,
            guint32        writer,
            guint32        key)
{
  for (guint32 i = self->first_version[writer]; i < self->first_version[writer + 1]; i++)
    if (version_at (self, i)->key == key)
      return i;

  return QUO_NO_VERSION;
}

/* @other must see the writes of the transactions that @seen saw. A list shows all its writers,
 * but only the last that also wrote the other key matters, because the rest precede it.
 * Returns: how many writers were examined */
static guint32
add_atomic_pair (Builder              *self,
                 const QuoVersionRead *seen,
                 const QuoVersionRead *other)
{
  const QuoTransactions *t = self->level.transactions;
  /* In Biswas and Enea's levels, a read has only one writer. */
  guint32 n = t->is_list[seen->key] && self->level.level == QUO_LEVEL_READ_ATOMIC
                ? self->place[seen->version] + 1 : 1;

  for (guint32 i = 0; i < n; i++)
    {
      guint32 writer = writer_of (self, i == 0 ? seen->version
                                               : g_array_index (t->known[seen->key], guint32,
                                                                n - 1 - i));
      guint32 version = version_by (self, writer, other->key);

      if (version == QUO_NO_VERSION)
        continue;
      if (i > 0)
        quo_level_graph_add (&self->level, writer, seen->transaction, QUO_EDGE_WR, seen->key);
      must_see (self, other, version);
      return i;
    }

  return n;
}

/* A reader of one write of a transaction must see all its writes. With @is_later_only
 * this binds only its later reads. */
static gboolean
add_atomicity (Builder  *self,
               gboolean  is_later_only)
{
  const QuoTransactions *t = self->level.transactions;

  for (guint32 i = 0; i < t->reads->len; i++)
    {
      const QuoVersionRead *seen = read_at (self, i);
      guint32 by = seen->transaction;

      if (seen->version == QUO_NO_VERSION)
        continue;
      for (guint32 j = is_later_only ? i + 1 : self->first_read[by];
           j < self->first_read[by + 1]; j++)
        if (!quo_budget_spend (self->budget, add_atomic_pair (self, seen, read_at (self, j)) / 16))
          return FALSE;
    }

  return TRUE;
}

/* A reader must see the writes of its causal past. With @is_session_only the past is its
 * own session. */
static gboolean
add_past (Builder  *self,
          gboolean  is_session_only)
{
  const QuoTransactions *t = self->level.transactions;
  QuoGraph *graph = &self->level.graph;
  g_autofree guint32 *order = g_new (guint32, t->n + 1);
  guint32 n_words = (t->n + 63) / 64;
  g_autofree guint64 *past = NULL;

  if (t->n > N_CAUSAL_MAX)
    return FALSE;
  if (!quo_graph_order (graph, self->level.ranks, order))
    return TRUE;

  past = g_new0 (guint64, (gsize) t->n * n_words + 1);
  for (guint32 i = 0; i < t->n; i++)
    for (guint32 j = graph->starts[order[i]]; j < graph->starts[order[i] + 1]; j++)
      {
        QuoGraphArc arc = graph->arcs[graph->sorted[j]];

        if (arc.kind != QUO_EDGE_SESSION && (arc.kind != QUO_EDGE_WR || is_session_only))
          continue;
        for (guint32 k = 0; k < n_words; k++)
          past[(gsize) arc.to * n_words + k] |= past[(gsize) arc.from * n_words + k];
        past[(gsize) arc.to * n_words + arc.from / 64] |= (guint64) 1 << (arc.from % 64);
      }
  for (guint32 i = 0; i < t->reads->len; i++)
    {
      const QuoVersionRead *read = read_at (self, i);
      const GArray *lists[] = { t->known[read->key], t->open[read->key] };

      for (guint32 j = 0; j < lists[0]->len + lists[1]->len; j++)
        {
          guint32 version = j < lists[0]->len
                              ? g_array_index (lists[0], guint32, j)
                              : g_array_index (lists[1], guint32, j - lists[0]->len);
          guint32 writer = writer_of (self, version);

          if ((past[(gsize) read->transaction * n_words + writer / 64] >> (writer % 64) & 1)
              != 0)
            must_see (self, read, version);
        }
    }

  return TRUE;
}

static void
set_ranks (Builder *self)
{
  const QuoTransactions *t = self->level.transactions;
  const QuoOperations *o = quo_history_operations (t->history);

  for (guint32 i = 0; i < t->n; i++)
    {
      self->level.ranks[quo_level_node (&self->level, i, FALSE)] = o->call[i];
      self->level.ranks[quo_level_node (&self->level, i, TRUE)]
        = o->end[i] != QUO_RANK_NEVER ? o->end[i] : o->call[i];
      if (self->level.is_split)
        quo_graph_add (&self->level.graph, 2 * i, 2 * i + 1, QUO_ARC_INNER, 0);
    }
}

static gboolean
has_sessions (QuoIsolation level)
{
  return level != QUO_LEVEL_READ_UNCOMMITTED && level != QUO_LEVEL_READ_COMMITTED
         && level != QUO_LEVEL_READ_ATOMIC && level != QUO_LEVEL_SNAPSHOT
         && level != QUO_LEVEL_SERIALIZABLE;
}

static void
add_overwrites (Builder *self)
{
  const GArray *overwrites = self->level.transactions->overwrites;

  for (guint32 i = 0; i < overwrites->len; i++)
    {
      const QuoEdge *edge = &g_array_index (overwrites, QuoEdge, i);

      quo_level_graph_add (&self->level, edge->from, edge->to, edge->kind, edge->key);
    }
}

/* Returns: FALSE when the graph is too large for this level or for the budget. */
static gboolean
build (Builder *self)
{
  QuoIsolation level = self->level.level;

  find_places (self);
  set_ranks (self);
  if (level < QUO_LEVEL_READ_COMMITTED)
    add_overwrites (self);
  else
    add_writes (self);
  if (level >= QUO_LEVEL_READ_COMMITTED && !add_reads (self))
    return FALSE;
  if (level >= QUO_LEVEL_READ_ATOMIC)
    add_changed_reads (self);
  if (level >= QUO_LEVEL_SNAPSHOT)
    add_lost_updates (self);
  if (has_sessions (level))
    add_sessions (self);
  if (level == QUO_LEVEL_STRICT)
    quo_level_graph_add_time (&self->level, &self->level.graph, self->level.transactions->counts,
                              FALSE);
  if (level >= QUO_LEVEL_SESSION_READ_COMMITTED && level <= QUO_LEVEL_SESSION_READ_ATOMIC
      && !add_atomicity (self, level == QUO_LEVEL_SESSION_READ_COMMITTED))
    return FALSE;
  if (level == QUO_LEVEL_SESSION_READ_ATOMIC || level == QUO_LEVEL_SESSION_CAUSAL)
    return add_past (self, level == QUO_LEVEL_SESSION_READ_ATOMIC);

  return TRUE;
}

static void
take_order (const Builder *self,
            const guint32 *order,
            QuoFinding    *finding)
{
  const QuoTransactions *t = self->level.transactions;

  for (guint32 i = 0; i < self->level.graph.n_nodes; i++)
    {
      guint32 node = order[i];
      gboolean is_commit = !self->level.is_split || node % 2 == 1;

      if (self->level.is_split)
        node /= 2;
      if (is_commit && node < t->n && t->counts[node])
        g_array_append_val (finding->order, node);
    }
  finding->kind = QUO_VERDICT_HOLDS;
  finding->reason = QUO_REASON_NONE;
}

static gboolean
take_misread (const QuoTransactions *t,
              QuoIsolation           level,
              QuoFinding            *finding)
{
  for (guint32 i = 0; i < t->misreads->len; i++)
    {
      const QuoMisread *misread = &g_array_index (t->misreads, QuoMisread, i);
      QuoEdge edge = { misread->writer, misread->reader, QUO_EDGE_WR,
                       g_array_index (t->keys, QuoValue, misread->key) };

      if (misread->from > level)
        continue;
      quo_finding_violate (finding, misread->reason);
      finding->anomaly = misread->anomaly;
      if (misread->writer != QUO_NO_OPERATION && misread->writer != misread->reader)
        {
          g_array_append_val (finding->core, misread->writer);
          if (misread->reason == QUO_REASON_DIRTY_READ)
            g_array_append_val (finding->edges, edge);
        }
      g_array_append_val (finding->core, misread->reader);
      return TRUE;
    }

  return FALSE;
}

/* Returns: the number of ambiguous reads */
static guint32
search_matching (QuoHistory   *history,
                 QuoIsolation  level,
                 QuoMatch      match,
                 QuoBudget    *budget,
                 QuoFinding   *finding)
{
  g_auto (QuoTransactions) transactions;
  Builder self = { .budget = budget };
  g_autofree guint32 *order = NULL;
  guint32 n;

  quo_transactions_init_matching (&transactions, level, match, history);
  if (transactions.undecided != QUO_REASON_NONE)
    {
      finding->reason = transactions.undecided;
      return 0;
    }
  if (take_misread (&transactions, level, finding))
    return 0;

  self.level = (QuoLevelGraph) {
    .transactions = &transactions, .level = level,
    .is_split = level >= QUO_LEVEL_SESSION_PREFIX && level < QUO_LEVEL_SERIALIZABLE,
    .is_exclusive = level == QUO_LEVEL_SNAPSHOT || level == QUO_LEVEL_SESSION_SNAPSHOT,
  };
  n = (self.level.is_split || level == QUO_LEVEL_STRICT ? 2 : 1) * transactions.n;
  quo_graph_init (&self.level.graph, n);
  self.level.ranks = g_new0 (guint32, n + 1);
  order = g_new (guint32, n + 1);

  finding->reason = QUO_REASON_BUDGET;
  if (quo_budget_spend (budget, n) && build (&self))
    {
      if (!quo_graph_order (&self.level.graph, self.level.ranks, order))
        finding->kind = QUO_VERDICT_VIOLATED;
      else if (level < QUO_LEVEL_SESSION_PREFIX)
        finding->kind = QUO_VERDICT_HOLDS;
      else
        finding->kind = quo_level_graph_complete (&self.level, budget, order);
      finding->is_acyclic = finding->kind != QUO_VERDICT_VIOLATED;
    }
  if (finding->kind == QUO_VERDICT_HOLDS)
    take_order (&self, order, finding);
  if (finding->kind == QUO_VERDICT_VIOLATED && match == QUO_MATCH_NONE)
    quo_level_graph_take_cycle (&self.level, finding);

  quo_graph_clear (&self.level.graph);
  g_free (self.level.ranks);
  g_free (self.first_version);
  g_free (self.first_read);
  g_free (self.place);

  return transactions.n_ambiguous;
}

/**
 * quo_search_level:
 * @history: transactions, or operations that are taken for such
 * @level: what is asked of them
 * @budget: steps that are left
 * @finding: (inout): the answer
 *
 * If a value was written more than once, a violation must not depend on an ambiguous read, and the
 * level holds only if it does under a matching of all reads to writes.
 */
void
quo_search_level (QuoHistory   *history,
                  QuoIsolation  level,
                  QuoBudget    *budget,
                  QuoFinding   *finding)
{
  if (search_matching (history, level, QUO_MATCH_NONE, budget, finding) == 0
      || finding->kind == QUO_VERDICT_VIOLATED)
    return;

  gboolean may_hold = finding->kind == QUO_VERDICT_HOLDS;

  for (QuoMatch match = QUO_MATCH_LATEST; may_hold && match < QUO_N_MATCHES; match++)
    {
      g_array_set_size (finding->order, 0);
      finding->kind = QUO_VERDICT_UNDECIDED;
      search_matching (history, level, match, budget, finding);
      if (finding->kind == QUO_VERDICT_HOLDS)
        return;
    }
  finding->kind = QUO_VERDICT_UNDECIDED;
  finding->reason = may_hold && budget->n_left > 0 ? QUO_REASON_AMBIGUOUS : QUO_REASON_BUDGET;
  finding->is_acyclic = FALSE;
}
