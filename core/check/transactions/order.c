/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Finds an order for the writes whose order no read reveals.
 *
 * If version a of a key precedes version b, then the writer and the readers of a precede the
 * writer of b; otherwise the reverse holds (Papadimitriou 1979). The search keeps a topological
 * order of the graph, which starts close to the commit order. It only decides a pair of versions
 * when that order fits neither way, so its work is proportional to the number of conflicts.
 *
 * Source: Marchetti-Spaccamela, Nanni and Rohnert, Maintaining a topological order under edge
 * insertions, 1996; Ginsberg, Dynamic backtracking, 1993.
 */

#include "check/transactions/transactions.h"

#include <string.h>

#define NONE G_MAXUINT32

/* A database usually orders transactions in real time even if the level does not require it.
 * Assuming so guides the search. An order found this way is valid, but a failure proves nothing. */
typedef enum
{
  ASSUME_REAL_TIME,
  ASSUME_WRITES_IN_REAL_TIME, /* snapshots may be stale */
  ASSUME_NOTHING
} Assumption;

/* Version @first precedes version @second. */
typedef struct
{
  guint32 first;
  guint32 second;
  guint32 first_cause; /* in Search.causes: the guesses that force it, or itself if it is one */
  guint32 n_causes;
  gboolean is_live;
  gboolean is_certain; /* the dependencies that the reads reveal already order the two writers */
} Choice;

/* An arc that a choice has added. */
typedef struct
{
  guint32 to;
  guint32 choice;
  guint32 next;
} Link;

typedef struct
{
  guint32 place; /* in the topological order */
  guint32 first_link;
  guint32 visited; /* by the walk with this number */
  guint32 target;  /* of the walk with this number */
  guint32 parent;  /* the walk came from this node... */
  guint32 via;     /* ...through an arc of this choice, or NONE */
} Node;

typedef struct
{
  QuoLevelGraph *level;
  const QuoKeyVersion *versions;
  QuoBudget *budget;
  guint64 cost; /* loop iterations that the budget has not been charged for */

  guint32 *first_reader; /* by version */
  guint32 *readers;      /* transactions */
  guint32 *first_touched;
  guint32 *touched; /* by transaction: the versions that it writes or reads */

  QuoGraph graph; /* that of the level, with the assumed arcs */
  Node *nodes;
  guint32 *order;
  guint32 *earliest; /* the ranks between which each node probably took effect */
  guint32 *latest;
  guint32 n_walks;
  GArray *reached; /* guint32, nodes */

  guint32 *slot_of; /* of a version in its key's open versions, or NONE */
  guint8 *is_queued;
  GArray *queue; /* guint32: versions to compare with their neighbours */

  GArray *choices;
  GArray *live; /* guint32, choices in ascending order */
  GArray *links;
  GArray *causes;   /* guint32, choices */
  GArray *conflict; /* guint32: guesses that cannot all be right */
} Search;

static guint32
commit_of (const Search *self, guint32 version)
{
  return quo_level_node (self->level, self->versions[version].transaction, TRUE);
}

/* The node that must follow the commit of the previous version. */
static guint32
entry_of (const Search *self, guint32 version)
{
  return quo_level_node (self->level, self->versions[version].transaction,
                         !self->level->is_exclusive);
}

/* Returns: the node of the @nth read, or NONE if it belongs to the writer of @next. */
static guint32
reader_before (const Search *self, guint32 nth, guint32 next)
{
  return self->readers[nth] == self->versions[next].transaction
           ? NONE
           : quo_level_node (self->level, self->readers[nth], FALSE);
}

static Choice *
choice_at (const Search *self, guint32 nth)
{
  return &g_array_index (self->choices, Choice, nth);
}

/* The unread appends to a list can be in any order, unless writers exclude each other. */
static gboolean
is_open (const QuoLevelGraph *level, guint32 key)
{
  return level->transactions->open[key]->len > 1
         && (!level->transactions->is_list[key] || level->is_exclusive);
}

static void
index_versions (Search *self)
{
  const QuoTransactions *t = self->level->transactions;
  const QuoVersionRead *reads = (const QuoVersionRead *) (gpointer) t->reads->data;
  guint32 n_reads = t->reads->len;
  guint32 n = n_reads + t->versions->len;
  g_autofree guint32 *group = g_new (guint32, n + 1);

  for (guint32 i = 0; i < n_reads; i++)
    group[i] = reads[i].version;
  quo_group (group, n_reads, t->versions->len, &self->first_reader, &self->readers);
  for (guint32 i = 0; i < self->first_reader[t->versions->len]; i++)
    self->readers[i] = reads[self->readers[i]].transaction;

  for (guint32 i = 0; i < n; i++)
    if (i >= n_reads)
      group[i] = self->versions[i - n_reads].transaction;
    else if (reads[i].version != QUO_NO_VERSION)
      group[i] = reads[i].transaction;
  quo_group (group, n, t->n, &self->first_touched, &self->touched);
  for (guint32 i = 0; i < self->first_touched[t->n]; i++)
    self->touched[i]
      = self->touched[i] < n_reads ? reads[self->touched[i]].version : self->touched[i] - n_reads;
}

static void
enqueue (Search *self, guint32 version)
{
  if (self->slot_of[version] == NONE || self->is_queued[version])
    return;
  self->is_queued[version] = TRUE;
  g_array_append_val (self->queue, version);
}

static void
enqueue_touched (Search *self, guint32 node)
{
  guint32 transaction = self->level->is_split ? node / 2 : node;

  if (transaction >= self->level->transactions->n)
    return;
  for (guint32 i = self->first_touched[transaction]; i < self->first_touched[transaction + 1]; i++)
    enqueue (self, self->touched[i]);
}

static void
visit (Search *self, guint32 node, guint32 parent, guint32 via, guint32 bound)
{
  Node *to = &self->nodes[node];

  self->cost++;
  if (to->visited == self->n_walks || to->place > bound)
    return;
  to->visited = self->n_walks;
  to->parent = parent;
  to->via = via;
  g_array_append_val (self->reached, node);
}

/* Visits what @start reaches up to the place @bound.
 * Returns: the first target among that, or NONE */
static guint32
walk (Search *self, guint32 start, guint32 bound)
{
  const QuoGraph *graph = &self->graph;

  g_array_set_size (self->reached, 0);
  visit (self, start, NONE, NONE, bound);
  for (guint i = 0; i < self->reached->len; i++)
    {
      guint32 node = g_array_index (self->reached, guint32, i);

      if (self->nodes[node].target == self->n_walks)
        return node;
      for (guint32 k = graph->starts[node]; k < graph->starts[node + 1]; k++)
        visit (self, graph->arcs[graph->sorted[k]].to, node, NONE, bound);
      for (guint32 *at = &self->nodes[node].first_link; *at != NONE;)
        {
          Link *link = &g_array_index (self->links, Link, *at);

          if (!choice_at (self, link->choice)->is_live)
            {
              *at = link->next;
              continue;
            }
          visit (self, link->to, node, link->choice, bound);
          at = &link->next;
        }
    }

  return NONE;
}

/* Starts a walk whose targets are the readers of @first. Returns: the last of their places. */
static guint32
target_readers (Search *self, guint32 first, guint32 second)
{
  guint32 bound = 0;

  self->n_walks++;
  for (guint32 i = self->first_reader[first]; i < self->first_reader[first + 1]; i++, self->cost++)
    {
      guint32 node = reader_before (self, i, second);

      if (node == NONE)
        continue;
      self->nodes[node].target = self->n_walks;
      bound = MAX (bound, self->nodes[node].place);
    }

  return bound;
}

/* Starts a walk whose target is the writer of @version. Returns: its place. */
static guint32
target_writer (Search *self, guint32 version)
{
  Node *node = &self->nodes[commit_of (self, version)];

  node->target = ++self->n_walks;

  return node->place;
}

static void
add_causes (Search *self, const Choice *choice)
{
  if (choice->n_causes > 0)
    g_array_append_vals (self->conflict,
                         &g_array_index (self->causes, guint32, choice->first_cause),
                         choice->n_causes);
  self->cost += choice->n_causes;
}

typedef enum
{
  WAY_POSSIBLE,
  WAY_BLOCKED,
  WAY_CERTAINLY_BLOCKED /* see Choice.is_certain */
} Way;

/* If putting @first before @second closes a cycle, adds the guesses in it to the conflict. */
static Way
examine (Search *self, guint32 first, guint32 second)
{
  guint32 node = walk (self, entry_of (self, second), target_writer (self, first));
  Way way = node != NONE ? WAY_CERTAINLY_BLOCKED : WAY_BLOCKED;

  if (node == NONE)
    node = walk (self, commit_of (self, second), target_readers (self, first, second));
  if (node == NONE)
    return WAY_POSSIBLE;
  for (; node != NONE; node = self->nodes[node].parent)
    if (self->nodes[node].via != NONE)
      {
        add_causes (self, choice_at (self, self->nodes[node].via));
        if (!choice_at (self, self->nodes[node].via)->is_certain)
          way = WAY_BLOCKED;
      }

  return way;
}

/* Moves @start, and what it reaches, behind the place @bound. */
static void
shift (Search *self, guint32 start, guint32 bound)
{
  guint32 to = self->nodes[start].place;
  guint32 n_moved = 0;

  if (to >= bound)
    return;
  walk (self, start, bound);
  self->cost += (bound - to) / 2;
  for (guint32 i = to; i <= bound; i++)
    {
      guint32 node = self->order[i];

      if (self->nodes[node].visited == self->n_walks)
        g_array_index (self->reached, guint32, n_moved++) = node;
      else
        {
          self->order[to] = node;
          self->nodes[node].place = to++;
        }
    }
  for (guint32 i = 0; i < n_moved; i++)
    {
      guint32 node = g_array_index (self->reached, guint32, i);

      self->order[to] = node;
      self->nodes[node].place = to++;
      enqueue_touched (self, node);
    }
}

static void
add_link (Search *self, guint32 from, guint32 to)
{
  Link link = { to, self->choices->len - 1, self->nodes[from].first_link };

  self->nodes[from].first_link = self->links->len;
  g_array_append_val (self->links, link);
  self->cost += 4;
}

static void
sort_conflict (Search *self)
{
  guint32 *guesses = (guint32 *) (gpointer) self->conflict->data;
  guint n = 0;

  g_array_sort (self->conflict, quo_compare_numbers);
  for (guint i = 0; i < self->conflict->len; i++)
    if (n == 0 || guesses[i] != guesses[n - 1])
      guesses[n++] = guesses[i];
  g_array_set_size (self->conflict, n);
}

/* Puts @first before @second, which must be possible. The conflict becomes the cause. */
static void
choose (Search *self, guint32 first, guint32 second, gboolean is_certain)
{
  Choice choice = { first, second, self->causes->len, 0, TRUE, is_certain };

  sort_conflict (self);
  choice.n_causes = self->conflict->len;
  g_array_append_vals (self->causes, self->conflict->data, self->conflict->len);
  g_array_append_val (self->live, self->choices->len);
  g_array_append_val (self->choices, choice);
  self->cost += 16 + choice.n_causes;

  shift (self, entry_of (self, second), target_writer (self, first));
  add_link (self, commit_of (self, first), entry_of (self, second));
  shift (self, commit_of (self, second), target_readers (self, first, second));
  for (guint32 i = self->first_reader[first]; i < self->first_reader[first + 1]; i++)
    if (reader_before (self, i, second) != NONE)
      add_link (self, reader_before (self, i, second), commit_of (self, second));
}

/* Withdraws @guess and what it forced. Removing arcs leaves the order valid. */
static void
retract (Search *self, guint32 guess)
{
  guint32 *live = (guint32 *) (gpointer) self->live->data;
  guint n = self->live->len;

  while (n > 0 && live[n - 1] >= guess)
    n--;
  for (guint i = n; i < self->live->len; i++)
    {
      Choice *choice = choice_at (self, live[i]);

      for (guint32 k = 0; k < choice->n_causes; k++)
        choice->is_live &= g_array_index (self->causes, guint32, choice->first_cause + k) != guess;
      self->cost += 1 + choice->n_causes / 4;
      if (choice->is_live)
        live[n++] = live[i];
    }
  g_array_set_size (self->live, n);
}

/* Reverses the latest guess of the conflict. If that is impossible too, the conflict moves on to
 * earlier guesses.
 * Returns: FALSE if no guess is to blame; the way that failed last is then in @blocked */
static gboolean
backtrack (Search *self, Choice *blocked)
{
  while (self->conflict->len > 0)
    {
      guint32 guess;

      sort_conflict (self);
      guess = g_array_index (self->conflict, guint32, self->conflict->len - 1);
      g_array_set_size (self->conflict, self->conflict->len - 1);
      *blocked = (Choice){ .first = choice_at (self, guess)->second,
                           .second = choice_at (self, guess)->first };
      retract (self, guess);
      if (examine (self, blocked->first, blocked->second) == WAY_POSSIBLE)
        {
          choose (self, blocked->first, blocked->second, FALSE);
          return TRUE;
        }
    }

  return FALSE;
}

/* How much time is left for the writer of @second if it follows @first and its readers. */
static gint64
slack (const Search *self, guint32 first, guint32 second)
{
  guint32 earliest = self->earliest[commit_of (self, first)];
  gint64 of_entry = (gint64) self->latest[entry_of (self, second)] - earliest;

  for (guint32 i = self->first_reader[first]; i < self->first_reader[first + 1]; i++)
    if (reader_before (self, i, second) != NONE)
      earliest = MAX (earliest, self->earliest[reader_before (self, i, second)]);

  return MIN (of_entry, (gint64) self->latest[commit_of (self, second)] - earliest);
}

/* Orders two versions. Returns: as backtrack(). */
static gboolean
resolve (Search *self, guint32 a, guint32 b, Choice *blocked)
{
  Way forward, back;
  gboolean is_forward;

  g_array_set_size (self->conflict, 0);
  forward = examine (self, a, b);
  back = examine (self, b, a);
  if (forward != WAY_POSSIBLE && back != WAY_POSSIBLE)
    {
      *blocked = (Choice){ .first = a, .second = b, .is_certain = back == WAY_CERTAINLY_BLOCKED };
      if (forward == WAY_CERTAINLY_BLOCKED && !blocked->is_certain)
        *blocked = (Choice){ .first = b, .second = a, .is_certain = TRUE };
      return backtrack (self, blocked);
    }
  is_forward = forward == WAY_POSSIBLE;
  if (forward == back)
    {
      is_forward = quo_history_is_untimed (self->level->transactions->history)
                   || slack (self, a, b) >= slack (self, b, a);
      g_array_append_val (self->conflict, self->choices->len);
    }
  choose (self, is_forward ? a : b, is_forward ? b : a,
          MAX (forward, back) == WAY_CERTAINLY_BLOCKED);

  return TRUE;
}

/* Compares the open versions at @slot and the one before. Returns: as backtrack(). */
static gboolean
compare_neighbours (Search *self, GArray *open, guint32 slot, Choice *blocked)
{
  guint32 a = g_array_index (open, guint32, slot - 1);
  guint32 b = g_array_index (open, guint32, slot);
  guint32 place = self->nodes[commit_of (self, a)].place;
  gboolean is_inverted = place > self->nodes[commit_of (self, b)].place;

  if (!is_inverted && place < self->nodes[entry_of (self, b)].place
      && target_readers (self, a, b) < self->nodes[commit_of (self, b)].place)
    return TRUE;
  enqueue (self, b);
  enqueue (self, a);
  if (!is_inverted)
    return resolve (self, a, b, blocked);
  g_array_index (open, guint32, slot - 1) = b;
  g_array_index (open, guint32, slot) = a;
  self->slot_of[b] = slot - 1;
  self->slot_of[a] = slot;

  return TRUE;
}

static QuoVerdictKind
repair (Search *self, Choice *blocked)
{
  while (self->queue->len > 0)
    {
      guint32 version = g_array_index (self->queue, guint32, self->queue->len - 1);
      GArray *open = self->level->transactions->open[self->versions[version].key];
      guint32 slot = self->slot_of[version];

      if (!quo_budget_spend (self->budget, 1 + self->cost / 8))
        return QUO_VERDICT_UNDECIDED;
      self->cost %= 8;
      g_array_set_size (self->queue, self->queue->len - 1);
      self->is_queued[version] = FALSE;
      for (guint32 i = MAX (1, slot); i <= slot + 1 && i < open->len; i++)
        if (!compare_neighbours (self, open, i, blocked))
          return QUO_VERDICT_VIOLATED;
    }

  return QUO_VERDICT_HOLDS;
}

/* Narrows the interval of each node by those of its predecessors and successors. */
static void
narrow_intervals (Search *self)
{
  const QuoGraph *graph = &self->graph;

  for (guint32 i = 0; i < 2 * graph->n_nodes; i++)
    {
      gboolean is_forward = i < graph->n_nodes;
      guint32 from = self->order[is_forward ? i : 2 * graph->n_nodes - 1 - i];

      for (guint32 k = graph->starts[from]; k < graph->starts[from + 1]; k++)
        {
          guint32 to = graph->arcs[graph->sorted[k]].to;

          if (is_forward)
            self->earliest[to] = MAX (self->earliest[to], self->earliest[from]);
          else
            self->latest[from] = MIN (self->latest[from], self->latest[to]);
        }
    }
}

/* Finds the first topological order. Returns: FALSE if the reads contradict @assumption. */
static gboolean
start_order (Search *self, Assumption assumption)
{
  const QuoLevelGraph *level = self->level;
  const QuoTransactions *t = level->transactions;
  const QuoOperations *o = quo_history_operations (t->history);
  gboolean is_fresh = assumption == ASSUME_REAL_TIME || level->level == QUO_LEVEL_STRICT;
  g_autofree guint32 *ranks = g_new0 (guint32, self->graph.n_nodes + 1);
  g_autofree gboolean *writes = g_new0 (gboolean, t->n + 1);

  for (guint32 i = 0; i < t->versions->len; i++)
    writes[self->versions[i].transaction] = t->counts[self->versions[i].transaction];
  quo_graph_add_all (&self->graph, &level->graph);
  if (assumption != ASSUME_NOTHING)
    quo_level_graph_add_time (level, &self->graph, is_fresh ? t->counts : writes, !is_fresh);
  memset (self->latest, 0xff, self->graph.n_nodes * sizeof (guint32));
  for (guint32 i = 0; i < t->n; i++)
    {
      guint32 begin = quo_level_node (level, i, FALSE);
      guint32 commit = quo_level_node (level, i, TRUE);

      self->latest[begin] = self->latest[commit] = o->end[i];
      self->earliest[begin] = is_fresh ? o->call[i] : 0;
      self->earliest[commit] = is_fresh || writes[i] ? o->call[i] : 0;
    }
  if (!quo_graph_order (&self->graph, ranks, self->order))
    return FALSE;
  narrow_intervals (self);

  /* A read-only transaction is best placed as early as possible. */
  for (guint32 i = 0; i < t->n; i++)
    if (writes[i])
      {
        guint32 commit = quo_level_node (level, i, TRUE);

        ranks[quo_level_node (level, i, FALSE)] = self->earliest[commit];
        ranks[commit] = o->end[i] != QUO_RANK_NEVER ? self->latest[commit] : self->earliest[commit];
      }

  return quo_graph_order (&self->graph, ranks, self->order);
}

static int
compare_places (gconstpointer a, gconstpointer b, gpointer data)
{
  const Search *self = data;

  return quo_compare_numbers (&self->nodes[commit_of (self, *(const guint32 *) a)].place,
                              &self->nodes[commit_of (self, *(const guint32 *) b)].place);
}

static void
start_versions (Search *self)
{
  const QuoTransactions *t = self->level->transactions;

  for (guint32 i = 0; i < self->graph.n_nodes; i++)
    self->nodes[self->order[i]] = (Node){ .place = i, .first_link = NONE };
  memset (self->slot_of, 0xff, t->versions->len * sizeof (guint32));
  for (guint32 key = 0; key < t->keys->len; key++)
    {
      if (!is_open (self->level, key))
        continue;
      g_array_sort_with_data (t->open[key], compare_places, self);
      for (guint32 i = 0; i < t->open[key]->len; i++)
        self->slot_of[g_array_index (t->open[key], guint32, i)] = i;
    }
  for (guint32 i = t->versions->len; i-- > 0;)
    enqueue (self, i);
}

static void
export_choice (Search *self, const Choice *choice)
{
  guint32 writer = self->versions[choice->second].transaction;
  guint32 key = self->versions[choice->second].key;

  self->level->is_taken = !choice->is_certain;
  quo_level_graph_add (self->level, self->versions[choice->first].transaction, writer, QUO_EDGE_WW,
                       key);
  for (guint32 i = self->first_reader[choice->first]; i < self->first_reader[choice->first + 1];
       i++)
    quo_level_graph_add (self->level, self->readers[i], writer, QUO_EDGE_RW, key);
}

static void
search_init (Search *self, QuoLevelGraph *level, Assumption assumption, QuoBudget *budget)
{
  const QuoTransactions *t = level->transactions;
  guint32 n = level->graph.n_nodes + (assumption != ASSUME_NOTHING ? t->n : 0);

  *self = (Search){
    .level = level,
    .versions = (const QuoKeyVersion *) (gpointer) t->versions->data,
    .budget = budget,
    .nodes = g_new0 (Node, n + 1),
    .order = g_new (guint32, n + 1),
    .earliest = g_new0 (guint32, n + 1),
    .latest = g_new (guint32, n + 1),
    .reached = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .slot_of = g_new (guint32, t->versions->len + 1),
    .is_queued = g_new0 (guint8, t->versions->len + 1),
    .queue = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .choices = g_array_new (FALSE, FALSE, sizeof (Choice)),
    .live = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .links = g_array_new (FALSE, FALSE, sizeof (Link)),
    .causes = g_array_new (FALSE, FALSE, sizeof (guint32)),
    .conflict = g_array_new (FALSE, FALSE, sizeof (guint32)),
  };
  quo_graph_init (&self->graph, n);
  index_versions (self);
}

static void
search_clear (Search *self)
{
  gpointer blocks[]
    = { self->first_reader, self->readers,  self->first_touched, self->touched, self->nodes,
        self->order,        self->earliest, self->latest,        self->slot_of, self->is_queued };
  GArray *arrays[] = { self->reached, self->queue,  self->choices, self->live,
                       self->links,   self->causes, self->conflict };

  for (guint i = 0; i < G_N_ELEMENTS (blocks); i++)
    g_free (blocks[i]);
  for (guint i = 0; i < G_N_ELEMENTS (arrays); i++)
    g_array_unref (arrays[i]);
  quo_graph_clear (&self->graph);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Search, search_clear)

static QuoVerdictKind
search (QuoLevelGraph *level, Assumption assumption, QuoBudget *budget, guint32 *order)
{
  g_auto (Search) self;
  QuoVerdictKind kind;
  Choice blocked = { 0 };

  search_init (&self, level, assumption, budget);
  if (!start_order (&self, assumption))
    return QUO_VERDICT_VIOLATED;
  start_versions (&self);
  kind = repair (&self, &blocked);
  for (guint32 i = 0, n = 0; kind == QUO_VERDICT_HOLDS && i < self.graph.n_nodes; i++)
    if (self.order[i] < level->graph.n_nodes)
      order[n++] = self.order[i];
  if (kind != QUO_VERDICT_VIOLATED || assumption != ASSUME_NOTHING)
    return kind;

  /* The cycle consists of forced choices, so guesses would only obscure it. */
  for (guint i = 0; i < self.live->len; i++)
    if (choice_at (&self, g_array_index (self.live, guint32, i))->n_causes == 0)
      export_choice (&self, choice_at (&self, g_array_index (self.live, guint32, i)));
  export_choice (&self, &blocked);

  return kind;
}

/**
 * quo_level_graph_complete:
 * @self: (inout): a graph without a cycle
 * @budget: steps that are left
 * @order: (inout): its nodes, in a topological order
 *
 * Returns: whether the writes of each key have an order that satisfies the level. If so, @order
 *   is the witness; if not, @self now has a cycle
 */
QuoVerdictKind
quo_level_graph_complete (QuoLevelGraph *self, QuoBudget *budget, guint32 *order)
{
  gboolean is_timed = !quo_history_is_untimed (self->transactions->history);
  guint32 key = 0;

  while (key < self->transactions->keys->len && !is_open (self, key))
    key++;
  if (key == self->transactions->keys->len)
    return QUO_VERDICT_HOLDS;

  for (Assumption i = 0; is_timed && self->level != QUO_LEVEL_STRICT && i < ASSUME_NOTHING; i++)
    {
      guint64 n_steps = budget->n_left / 3;
      QuoBudget part = { n_steps, budget->is_cancelled };
      QuoVerdictKind kind = search (self, i, &part, order);

      budget->n_left -= n_steps - part.n_left;
      if (kind == QUO_VERDICT_HOLDS)
        return kind;
    }

  return search (self, ASSUME_NOTHING, budget, order);
}
