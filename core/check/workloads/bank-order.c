/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Searches for a serial order of a bank history. Transfers commute, so the set of placed transfers
 * determines the balances. Unless the initial ones are given, the first read determines them.
 *
 * Each step places one read, with the transfers that explain its balances. An account whose balance
 * is too low needs a transfer into it, which leaves few choices. The search is best-first: it tries
 * long steps only after the short ones of the preceding reads.
 */

#include "base/each.h"
#include "check/workloads/bank.h"

#include <stdlib.h>

/* What a node costs, so that the budget also limits memory. */
#define STEPS_PER_NODE 32
/* Operations that one step of the budget examines. */
#define SCANS_PER_STEP 16
/* One more transfer in a step is worth going back by this many reads. */
#define READS_PER_TRANSFER 2
/* Limits the recursion. */
#define N_CHOICES_MAX 1000
/* Limits the memory for the accounts that reads omit. */
#define N_OMITTED_MAX 1000000

typedef struct Node Node;

/* A state, and the step that leads to it. */
struct Node
{
  Node *parent;
  guint32 level; /* the number of steps */
  guint32 bound; /* the number of transfers that its next expansion may use */
  guint32 n_indeterminate;
  guint64 lateness; /* of equal steps, the one whose transfers ended first is preferred */
  guint32 number;
  guint32 n;
  guint32 operations[]; /* ascending transfers, and then the read */
};

typedef struct
{
  QuoHistory *history;
  const QuoOperations *o;
  QuoBudget *budget;
  guint32 *earliest; /* by read: it follows the operations that ended before this rank */
  guint32 slack;     /* how far that may be before its call */
  guint32 *next;     /* rings of unplaced transfers and reads, with heads o->n and o->n + 1 */
  guint32 *previous;
  guint32 *starts;   /* by operation: its first part. A read has one for every account */
  guint32 *accounts; /* by part */
  guint64 *amounts;  /* by part */
  guint64 *changes;  /* by account: the sum of the placed transfers */
  guint64 *initial;  /* by account, once a read is placed */
  guint64 *reach;    /* by account and direction */
  guint32 n_reads;   /* placed; given initial balances count as one */
  guint64 hash;
  guint64 n_scans;
  GHashTable *seen; /* hashes of states; a collision can only hide an order */
  GPtrArray *nodes;
  GSequence *queue;

  /* The current expansion. */
  Node *node;
  GArray *step;      /* guint32: the transfers that it has placed */
  guint8 *is_banned; /* by transfer: an earlier branch has covered the steps that include it */
  guint32 deadline;  /* the earliest end of an unplaced read */
  guint32 n_free;    /* the transfers of the step that every read needs */
  guint32 next_bound;
} Search;

#define TRANSFERS(self) ((self)->o->n)
#define READS(self)     ((self)->o->n + 1)
#define EACH_PART(self, operation, part) \
  for (guint32 part = (self)->starts[operation]; (part) < (self)->starts[(operation) + 1]; (part)++)

static guint64
mix (guint64 x)
{
  x = (x + 1) * G_GUINT64_CONSTANT (0x9E3779B97F4A7C15);
  x = (x ^ x >> 29) * G_GUINT64_CONSTANT (0xBF58476D1CE4E5B9);

  return x ^ x >> 32;
}

static gboolean
spend (Search *self, guint64 n_steps)
{
  n_steps += self->n_scans / SCANS_PER_STEP;
  self->n_scans %= SCANS_PER_STEP;

  return quo_budget_spend (self->budget, n_steps);
}

/* @sign: 1 places the operation, and -1 takes the latest one back */
static void
move (Search *self, guint32 operation, int sign)
{
  gboolean is_read = !quo_bank_is_transfer (self->history, operation);
  gboolean is_first_read = is_read && self->n_reads == (sign > 0 ? 0 : 1);

  EACH_PART (self, operation, i)
  {
    guint32 account = self->accounts[i];

    if (!is_read)
      self->changes[account] += (guint64) sign * self->amounts[i];
    if (!is_first_read)
      continue;
    self->initial[account] = self->amounts[i] - self->changes[account];
    self->hash ^= mix (mix (account) + self->initial[account]);
  }
  self->n_reads += is_read ? (guint32) sign : 0;
  self->hash ^= mix (operation);
  self->n_scans += 2;
  self->next[self->previous[operation]] = sign > 0 ? self->next[operation] : operation;
  self->previous[self->next[operation]] = sign > 0 ? self->previous[operation] : operation;
}

static void
go_to (Search *self, Node *target)
{
  g_autoptr (GPtrArray) path = g_ptr_array_new ();

  for (Node *ancestor = target; self->node != ancestor;)
    if (ancestor->level > self->node->level)
      {
        g_ptr_array_add (path, ancestor);
        ancestor = ancestor->parent;
      }
    else
      {
        for (guint32 i = self->node->n; i-- > 0;)
          move (self, self->node->operations[i], -1);
        self->node = self->node->parent;
      }
  /* The rings are restored in the reverse order of their changes. */
  for (guint i = path->len; i-- > 0;)
    for (guint32 k = 0; k < ((Node *) path->pdata[i])->n; k++)
      move (self, ((Node *) path->pdata[i])->operations[k], 1);
  self->node = target;
}

static int
compare_nodes (gconstpointer a, gconstpointer b, gpointer unused)
{
  const Node *x = a, *y = b;
  gint64 lead = (gint64) y->level - x->level + (gint64) x->n_indeterminate - y->n_indeterminate
                + READS_PER_TRANSFER * ((gint64) x->bound - y->bound);

  if (lead != 0)
    return lead < 0 ? -1 : 1;
  if (x->lateness != y->lateness)
    return x->lateness < y->lateness ? -1 : 1;

  return x->number < y->number ? -1 : 1;
}

static void
add_node (Search *self, guint32 read)
{
  guint32 n = self->step->len;
  gboolean is_new;
  Node *node;

  move (self, read, 1);
  is_new = g_hash_table_add (self->seen, GSIZE_TO_POINTER (self->hash));
  move (self, read, -1);
  if (!is_new || !spend (self, STEPS_PER_NODE + n))
    return;
  node = g_malloc (sizeof (Node) + (n + 1) * sizeof (guint32));
  *node = (Node){ self->node, self->node->level + 1, .number = self->nodes->len, .n = n + 1 };
  for (guint32 i = 0; i < n; i++)
    {
      node->operations[i] = g_array_index (self->step, guint32, i);
      node->lateness += self->o->end[node->operations[i]];
      node->n_indeterminate += self->o->end[node->operations[i]] == QUO_RANK_NEVER ? 1 : 0;
    }
  qsort (node->operations, n, sizeof (guint32), quo_compare_numbers);
  node->operations[n] = read;
  g_ptr_array_add (self->nodes, node);
  g_sequence_insert_sorted (self->queue, node, compare_nodes, NULL);
}

static void
place (Search *self, guint32 transfer)
{
  move (self, transfer, 1);
  g_array_append_val (self->step, transfer);
}

/* Places the transfers that ended before @rank. */
static void
place_before (Search *self, guint32 rank)
{
  for (guint32 i = self->next[TRANSFERS (self)]; i != TRANSFERS (self) && self->o->call[i] < rank;
       i = self->next[i], self->n_scans++)
    if (self->o->end[i] < rank)
      place (self, i);
}

static void
take_back (Search *self, guint n_kept)
{
  for (guint i = self->step->len; i-- > n_kept;)
    move (self, g_array_index (self->step, guint32, i), -1);
  g_array_set_size (self->step, n_kept);
}

/* What the account of a read's @part lacks. */
static gint64
shortfall (const Search *self, guint32 part)
{
  guint32 account = self->accounts[part];

  return (gint64) (self->amounts[part] - self->initial[account] - self->changes[account]);
}

static gboolean
reduces (const Search *self, guint32 transfer, guint32 part)
{
  EACH_PART (self, transfer, i)
  {
    if (self->accounts[i] == self->accounts[part]
        && ((gint64) self->amounts[i] > 0) == (shortfall (self, part) > 0))
      return TRUE;
  }

  return FALSE;
}

/* Adds a node for each step that extends the current one, fits @read and is within the bound. */
static void
explain (Search *self, guint32 read, guint depth)
{
  guint32 wrong = QUO_NO_INDEX, n_wrong[2] = { 0 }, n_kept = self->step->len, length;
  g_autoptr (GArray) tried = NULL;

  EACH_PART (self, read, i)
  {
    if (self->n_reads == 0 || shortfall (self, i) == 0)
      continue;
    n_wrong[shortfall (self, i) > 0]++;
    wrong = i;
  }
  self->n_scans += self->starts[read + 1] - self->starts[read];
  length = n_kept - self->n_free + MAX (n_wrong[0], n_wrong[1]);
  if (length > self->node->bound)
    self->next_bound = MIN (self->next_bound, length);
  if (length > self->node->bound || depth > N_CHOICES_MAX || !spend (self, 1))
    return;
  if (wrong == QUO_NO_INDEX)
    add_node (self, read);
  /* Any transfers may precede the read that determines the initial balances. */
  if (wrong == QUO_NO_INDEX && self->n_reads > 0)
    return;
  tried = g_array_new (FALSE, FALSE, sizeof (guint32));
  for (guint32 i = self->next[TRANSFERS (self)];
       i != TRANSFERS (self) && self->o->call[i] < self->deadline && self->budget->n_left > 0;
       i = self->next[i], self->n_scans++)
    {
      if (self->is_banned[i] != 0 || (wrong != QUO_NO_INDEX && !reduces (self, i, wrong)))
        continue;
      place (self, i);
      place_before (self, self->o->call[i]);
      explain (self, read, depth + 1);
      take_back (self, n_kept);
      self->is_banned[i] = 1;
      g_array_append_val (tried, i);
    }
  quo_each (const guint32, transfer, tried)
    self->is_banned[*transfer] = 0;
}

/* Whether the transfers that begin before @read ends can move enough money for it. */
static gboolean
is_within_reach (Search *self, guint32 read)
{
  EACH_PART (self, read, k)
  {
    self->reach[2 * (gsize) self->accounts[k]] = self->reach[2 * (gsize) self->accounts[k] + 1] = 0;
  }
  for (guint32 i = self->next[TRANSFERS (self)];
       i != TRANSFERS (self) && self->o->call[i] < self->o->end[read];
       i = self->next[i], self->n_scans++)
    EACH_PART (self, i, k)
    {
      self->reach[2 * (gsize) self->accounts[k] + ((gint64) self->amounts[k] > 0)]
        += self->amounts[k];
    }
  EACH_PART (self, read, k)
  {
    const guint64 *reach = &self->reach[2 * (gsize) self->accounts[k]];

    if (shortfall (self, k) < (gint64) reach[0] || shortfall (self, k) > (gint64) reach[1])
      return FALSE;
  }

  return TRUE;
}

/* Returns the bound of the node's next expansion, or G_MAXUINT32 if it has no further steps. */
static guint32
expand (Search *self)
{
  const QuoOperations *o = self->o;
  guint32 first = self->next[READS (self)], common = QUO_RANK_NEVER, stop = first;

  self->deadline = QUO_RANK_NEVER;
  self->next_bound = G_MAXUINT32;
  for (guint32 i = first; i != READS (self) && o->call[i] < self->deadline; i = self->next[i])
    {
      if (self->node->bound == 0 && self->n_reads > 0 && !is_within_reach (self, i))
        return G_MAXUINT32;
      self->deadline = MIN (self->deadline, o->end[i]);
    }
  for (; stop != READS (self) && o->call[stop] - MIN (o->call[stop], self->slack) < self->deadline;
       stop = self->next[stop], self->n_scans++)
    common = MIN (common, self->earliest[stop]);
  place_before (self, common);
  self->n_free = self->step->len;
  for (guint32 i = first; i != stop && self->budget->n_left > 0; i = self->next[i])
    {
      guint n_nodes = self->nodes->len;

      if (self->earliest[i] >= self->deadline)
        continue;
      place_before (self, self->earliest[i]);
      gboolean is_alone = self->step->len == self->n_free && self->n_reads > 0;

      explain (self, i, 0);
      take_back (self, self->n_free);
      /* Placing a read that fits as it is never rules out an order. */
      if (is_alone && self->node->bound == 0 && self->nodes->len > n_nodes)
        {
          self->next_bound = G_MAXUINT32;
          break;
        }
    }
  take_back (self, 0);

  return self->next_bound;
}

static GArray *
search (Search *self)
{
  GArray *order;

  self->node = g_new0 (Node, 1);
  g_ptr_array_add (self->nodes, self->node);
  g_sequence_append (self->queue, self->node);
  while (self->next[READS (self)] != READS (self))
    {
      GSequenceIter *best = g_sequence_get_begin_iter (self->queue);

      if (g_sequence_iter_is_end (best) || !spend (self, 1))
        return NULL;
      go_to (self, g_sequence_get (best));
      g_sequence_remove (best);
      if (self->next[READS (self)] != READS (self)
          && (self->node->bound = expand (self)) != G_MAXUINT32)
        g_sequence_insert_sorted (self->queue, self->node, compare_nodes, NULL);
    }

  order = g_array_new (FALSE, FALSE, sizeof (guint32));
  for (guint32 i = self->previous[TRANSFERS (self)]; i != TRANSFERS (self); i = self->previous[i])
    if (self->o->outcome[i] == QUO_OUTCOME_OK)
      g_array_append_val (order, i);
  for (const Node *node = self->node; node != NULL; node = node->parent)
    for (guint32 i = node->n; i-- > 0;)
      g_array_append_val (order, node->operations[i]);
  for (guint i = 0, k = order->len; i + 1 < k--; i++)
    {
      guint32 operation = g_array_index (order, guint32, i);

      g_array_index (order, guint32, i) = g_array_index (order, guint32, k);
      g_array_index (order, guint32, k) = operation;
    }

  return order;
}

/* An account that a read omits is empty, as it is for the read's total. */
static void
copy_parts (Search *self, const QuoIndex *keys)
{
  const QuoOperations *o = self->o;
  const QuoParts *parts = quo_history_parts (self->history);

  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_read = quo_bank_is_read (self->history, i);
      guint32 start = self->starts[i];

      self->starts[i + 1] = start + (is_read ? keys->n : o->n_parts[i]);
      for (guint32 k = 0; is_read && k < keys->n; k++)
        self->accounts[start + k] = k;
      for (guint32 k = 0; k < o->n_parts[i]; k++)
        {
          guint32 part = o->first_part[i] + k, account = quo_index_find (keys, parts->key[part]);
          guint32 at = start + (is_read ? account : k);

          self->accounts[at] = account;
          self->amounts[at] += quo_bank_amount (self->history, part);
          self->initial[account] = quo_bank_initial (self->history, parts->key[part]);
        }
    }
}

static void
link_operations (Search *self, gboolean has_sessions)
{
  const QuoOperations *o = self->o;
  g_autofree guint32 *session_end = g_new0 (guint32, quo_history_n_processes (self->history) + 1);

  for (guint32 head = TRANSFERS (self); head <= READS (self); head++)
    self->next[head] = self->previous[head] = head;
  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_transfer = quo_bank_is_transfer (self->history, i);
      guint32 head = is_transfer ? TRANSFERS (self) : READS (self);

      if (is_transfer ? o->outcome[i] == QUO_OUTCOME_REFUSED : !quo_bank_is_read (self->history, i))
        continue;
      self->earliest[i]
        = MAX (o->call[i] - MIN (o->call[i], self->slack), session_end[o->process[i]]);
      if (has_sessions && o->outcome[i] == QUO_OUTCOME_OK)
        session_end[o->process[i]] = o->end[i] + 1;
      self->previous[i] = self->previous[head];
      self->next[i] = head;
      self->previous[head] = self->next[self->previous[i]] = i;
    }
}

/* Returns the operations that took effect, as guint32, or NULL if no order was found. The order
 * respects real time, except that a read may take effect @slack ranks before its call. If
 * @has_sessions, it still follows the earlier operations of its process. */
GArray *
quo_bank_find_order (QuoHistory *history, guint32 slack, gboolean has_sessions, QuoBudget *budget)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);
  gsize n = (gsize) o->n + 2, n_parts = 1;
  g_auto (QuoIndex) keys = { 0 };

  quo_index_init (&keys, 0);
  for (guint32 i = 0; i < parts->n; i++)
    quo_index_add (&keys, parts->key[i]);
  for (guint32 i = 0; i < o->n; i++)
    n_parts += quo_bank_is_read (history, i) ? keys.n : o->n_parts[i];
  if (n_parts > (gsize) parts->n + N_OMITTED_MAX)
    return NULL;

  g_autofree guint32 *by_operation = g_new0 (guint32, 4 * n);
  g_autofree guint64 *by_part = g_new0 (guint64, 5 * n_parts);
  g_autofree guint32 *accounts = g_new0 (guint32, n_parts);
  g_autofree guint8 *is_banned = g_new0 (guint8, n);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) nodes = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GSequence) queue = g_sequence_new (NULL);
  g_autoptr (GArray) step = g_array_new (FALSE, FALSE, sizeof (guint32));
  Search self = { .history = history,
                  .o = o,
                  .budget = budget,
                  .earliest = by_operation,
                  .slack = slack,
                  .next = by_operation + n,
                  .previous = by_operation + 2 * n,
                  .starts = by_operation + 3 * n,
                  .accounts = accounts,
                  .amounts = by_part,
                  .changes = by_part + n_parts,
                  .initial = by_part + 2 * n_parts,
                  .reach = by_part + 3 * n_parts,
                  .n_reads = quo_bank_has_initial (history) ? 1 : 0,
                  .seen = seen,
                  .nodes = nodes,
                  .queue = queue,
                  .step = step,
                  .is_banned = is_banned };

  copy_parts (&self, &keys);
  link_operations (&self, has_sessions);

  return search (&self);
}
