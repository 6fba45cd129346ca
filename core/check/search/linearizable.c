/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Linearizability is local: a history keeps it when each object's operations do
 * (Herlihy and Wing, theorem 1). So each key is searched for itself, in the quickest
 * way that its operations allow.
 *
 * The keys take turns in rounds with growing shares of the budget, so that a hard key cannot hide
 * a violation in an easy one. Shares are fixed before a round starts, so the result does not depend
 * on the number of threads.
 */

#include "check/search/linearizable.h"

#include <string.h>

/* A key's share of a round is in proportion to its operations plus this. */
#define KEY_WEIGHT 256
#define FIRST_STEPS_PER_WEIGHT 64
#define GROWTH 8

/* A longer history of an unordered queue is judged without finding an order. */
#define N_WITNESSED_MAX 64

/* Less work than this is not worth a thread. */
#define N_THREADED_STEPS_MIN 2000000

/* Operations by key: those of key i are rows starts[i] .. starts[i + 1] - 1. */
typedef struct
{
  guint32  n_keys;
  guint32 *starts;
  guint32 *operations;
} Groups;

static void
groups_clear (Groups *self)
{
  g_free (self->starts);
  g_free (self->operations);
}

/* What is known to have had no effect, or tells nothing, need not be ordered. */
static gboolean
is_needed (const QuoOperations *o,
           guint32              i)
{
  if (o->outcome[i] == QUO_OUTCOME_REFUSED)
    return FALSE;

  return o->kind[i] != QUO_OPERATION_READ || o->result[i] != QUO_VALUE_UNKNOWN;
}

/* With transactions all keys are one object. */
static void
groups_init (Groups              *self,
             const QuoOperations *o)
{
  g_auto (QuoIndex) keys;
  g_autofree guint32 *group_of = g_new (guint32, MAX (1, o->n));
  gboolean is_one = FALSE;

  for (guint32 i = 0; i < o->n && !is_one; i++)
    is_one = o->kind[i] == QUO_OPERATION_TRANSACTION;
  quo_index_init (&keys, 16);
  for (guint32 i = 0; i < o->n; i++)
    group_of[i] = is_needed (o, i)
                    ? quo_index_add (&keys, is_one ? 0 : o->key[i])
                    : QUO_NO_INDEX;

  self->n_keys = keys.n;
  quo_group (group_of, o->n, keys.n, &self->starts, &self->operations);
}

/* An unknown write whose value nobody read need not have happened. That is not so
 * where compare-and-sets found something else than they expected. */
static guint32
drop_unseen_writes (QuoHistory    *history,
                    const guint32 *operations,
                    guint32        n,
                    guint32       *ret_left)
{
  const QuoOperations *o = quo_history_operations (history);
  g_auto (QuoIndex) seen;
  guint32 n_left = 0;
  gboolean may_drop = TRUE;

  quo_index_init (&seen, n);
  for (guint32 i = 0; i < n; i++)
    {
      guint32 operation = operations[i];

      if (o->kind[operation] == QUO_OPERATION_READ)
        quo_index_add (&seen, o->result[operation]);
      else if (o->kind[operation] != QUO_OPERATION_WRITE)
        may_drop = FALSE;
    }
  for (guint32 i = 0; i < n; i++)
    {
      guint32 operation = operations[i];

      if (!may_drop || o->outcome[operation] != QUO_OUTCOME_UNKNOWN
          || quo_index_find (&seen, o->argument[operation]) != QUO_NO_INDEX)
        ret_left[n_left++] = operation;
    }

  return n_left;
}

/* Neither search is always the faster one, so each gets a part of the budget. */
static void
search_generally (QuoHistory    *history,
                  const guint32 *operations,
                  guint32        n,
                  QuoBudget     *budget,
                  QuoFinding    *finding)
{
  static const struct
  {
    QuoObjectSearch search;
    guint           divisor; /* of the steps that are left */
  } searches[] = {
    { quo_search_depth_first, 2 }, { quo_refute_depth_first, 4 }, { quo_search_just_in_time, 1 }
  };
  guint32 n_done = 0;

  for (guint i = 0; i < G_N_ELEMENTS (searches) && finding->kind == QUO_VERDICT_UNDECIDED; i++)
    {
      guint64 n_steps = budget->n_left / searches[i].divisor;
      QuoBudget part = { n_steps, budget->is_cancelled };

      finding->reason = QUO_REASON_NONE;
      searches[i].search (history, operations, n, &part, finding);
      budget->n_left -= n_steps - part.n_left;
      if (searches[i].search != quo_refute_depth_first)
        n_done = MAX (n_done, finding->n_done);
    }
  finding->n_done = n_done;
}

static void
search_key (QuoHistory    *history,
            const guint32 *operations,
            guint32        n,
            QuoBudget     *budget,
            QuoFinding    *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoDataType *type = n > 0 ? quo_history_type (history, o->key[operations[0]]) : NULL;
  gboolean is_queue = type != NULL && quo_data_type_is_queue (type);
  g_autofree guint32 *left = NULL;

  if (n > 0 && o->kind[operations[0]] != QUO_OPERATION_TRANSACTION
      && quo_history_object (history, o->key[operations[0]])
           == QUO_OBJECT_REGISTER)
    {
      if (quo_search_zones (history, operations, n, finding))
        return;
      left = g_new (guint32, n);
      n = drop_unseen_writes (history, operations, n, left);
      operations = left;
    }
  else if (quo_search_growing (history, operations, n, finding))
    return;
  /* An unordered queue has so many orders that a search is only worth its witness. */
  else if (is_queue && type->is_unordered && quo_search_queue (history, operations, n, finding))
    {
      if (finding->kind == QUO_VERDICT_VIOLATED || n > N_WITNESSED_MAX)
        return;
      finding->kind = QUO_VERDICT_UNDECIDED;
    }

  search_generally (history, operations, n, budget, finding);
  if (finding->kind == QUO_VERDICT_UNDECIDED && is_queue)
    quo_search_queue (history, operations, n, finding);
}

/* One order of everything: each operation takes effect as soon as it was called and
 * those before it in its key's order have. */
static void
merge_orders (const QuoOperations *o,
              const GArray        *orders,
              const GArray        *ends,
              GArray              *merged)
{
  g_autofree guint32 *points = NULL;
  g_autofree guint32 *starts = NULL;
  g_autofree guint32 *sorted = NULL;
  guint32 key = 0;
  guint32 last = 0;

  if (ends->len < 2)
    {
      g_array_append_vals (merged, orders->data, orders->len);
      return;
    }

  /* Operations are numbered by invocation, so a number can stand for a point in time. */
  points = g_new (guint32, MAX (1, orders->len));
  for (guint32 i = 0; i < orders->len; i++)
    {
      for (; i == g_array_index (ends, guint32, key); key++)
        last = 0;
      points[i] = last = MAX (last, g_array_index (orders, guint32, i));
    }
  quo_group (points, orders->len, o->n, &starts, &sorted);
  for (guint32 i = 0; i < orders->len; i++)
    sorted[i] = g_array_index (orders, guint32, sorted[i]);
  g_array_append_vals (merged, sorted, orders->len);
}

typedef struct
{
  QuoVerdictKind kind;
  QuoReason      reason;
  guint32        n_done;
  guint32        n_order; /* its witness starts in Rounds.orders where its group does */
  guint64        n_steps; /* its share of this round, and afterwards what it used */
  GArray        *core;    /* (nullable) */
} Key;

typedef struct
{
  QuoHistory            *history;
  const QuoCheckOptions *options;
  QuoBudget             *budget;
  Groups                 groups;
  Key                   *keys;
  guint32               *orders;
  gint                   next; /* the key that the next free thread takes */
} Rounds;

static guint32
n_operations_of (const Rounds *self,
                 guint32       key)
{
  return self->groups.starts[key + 1] - self->groups.starts[key];
}

static gpointer
search_keys (gpointer data)
{
  Rounds *self = data;
  guint32 i;

  while ((i = (guint32) g_atomic_int_add (&self->next, 1)) < self->groups.n_keys)
    {
      Key *key = &self->keys[i];
      QuoBudget budget = { key->n_steps, self->budget->is_cancelled };
      g_auto (QuoFinding) found = { 0 };

      if (key->kind != QUO_VERDICT_UNDECIDED || !quo_budget_spend (&budget, 0))
        continue;
      quo_finding_init (&found);
      search_key (self->history, self->groups.operations + self->groups.starts[i],
                  n_operations_of (self, i), &budget, &found);
      *key = (Key) { found.kind, found.reason, found.n_done, found.order->len,
                     key->n_steps - budget.n_left };
      if (found.kind == QUO_VERDICT_VIOLATED)
        key->core = g_steal_pointer (&found.core);
      if (found.order->len > 0)
        memcpy (self->orders + self->groups.starts[i], found.order->data,
                found.order->len * sizeof (guint32));
    }

  return NULL;
}

/* Searches the undecided keys. Returns: whether one is violated. */
static gboolean
run_round (Rounds *self,
           double  steps_per_weight)
{
  g_autoptr (GPtrArray) threads = g_ptr_array_new ();
  guint n_threads = self->options != NULL ? self->options->n_threads : 0;
  gboolean is_violated = FALSE;
  guint32 n_keys = 0;
  double n_steps = 0;

  for (guint32 i = 0; i < self->groups.n_keys; i++)
    {
      self->keys[i].n_steps = 0;
      if (self->keys[i].kind != QUO_VERDICT_UNDECIDED)
        continue;
      self->keys[i].n_steps = (guint64) (steps_per_weight
                                         * (n_operations_of (self, i) + KEY_WEIGHT));
      n_steps += (double) self->keys[i].n_steps;
      n_keys++;
    }
  if (n_threads == 0)
    n_threads = n_steps < N_THREADED_STEPS_MIN || !quo_threads_are_allowed ()
                  ? 1
                  : g_get_num_processors ();
  self->next = 0;
  for (guint i = 1; i < MIN (n_threads, n_keys); i++)
    {
      GThread *thread = g_thread_try_new ("check", search_keys, self, NULL);

      if (thread != NULL)
        g_ptr_array_add (threads, thread);
    }
  search_keys (self);
  for (guint i = 0; i < threads->len; i++)
    g_thread_join (threads->pdata[i]);
  for (guint32 i = 0; i < self->groups.n_keys; i++)
    {
      self->budget->n_left -= MIN (self->budget->n_left, self->keys[i].n_steps);
      is_violated |= self->keys[i].kind == QUO_VERDICT_VIOLATED;
    }

  return is_violated;
}

static void
run_rounds (Rounds *self)
{
  double last = -1;

  while (TRUE)
    {
      double wanted = last < 0 ? FIRST_STEPS_PER_WEIGHT : GROWTH * last;
      double weight = 0;
      double affordable;

      for (guint32 i = 0; i < self->groups.n_keys; i++)
        if (self->keys[i].kind == QUO_VERDICT_UNDECIDED)
          weight += n_operations_of (self, i) + KEY_WEIGHT;
      if (weight == 0 || !quo_budget_spend (self->budget, 0))
        return;
      affordable = (double) (MIN (self->budget->n_left, G_MAXINT64)) / weight;
      if (affordable <= last)
        return;
      /* Each round starts over, so the last one should have most of the budget. */
      last = affordable < wanted || (last >= 0 && affordable < GROWTH * wanted) ? affordable
                                                                                : wanted;
      if (run_round (self, last))
        return;
    }
}

/* When the last operation of a violation began: the earliest one is told. */
static guint32
last_call (const QuoOperations *o,
           const GArray        *core)
{
  guint32 last = 0;

  for (guint32 i = 0; i < core->len; i++)
    last = MAX (last, o->call[g_array_index (core, guint32, i)]);

  return last;
}

static void
combine_keys (const Rounds *self,
              QuoFinding   *finding)
{
  const QuoOperations *o = quo_history_operations (self->history);
  const Key *worst = NULL;

  for (guint32 i = 0; i < self->groups.n_keys; i++)
    {
      const Key *key = &self->keys[i];

      finding->n_done += key->kind == QUO_VERDICT_HOLDS ? n_operations_of (self, i) : key->n_done;
      if (key->kind == QUO_VERDICT_HOLDS)
        continue;
      if (worst == NULL
          || (key->core != NULL
              && (worst->core == NULL || last_call (o, key->core) < last_call (o, worst->core))))
        worst = key;
    }
  finding->kind = worst != NULL ? worst->kind : QUO_VERDICT_HOLDS;
  if (worst != NULL)
    finding->reason = worst->reason;
  if (worst == NULL || worst->core == NULL)
    return;
  g_array_set_size (finding->core, 0);
  g_array_append_vals (finding->core, worst->core->data, worst->core->len);
}

static void
combine_orders (const Rounds *self,
                GArray       *merged)
{
  const QuoOperations *o = quo_history_operations (self->history);
  g_autoptr (GArray) orders = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (GArray) ends = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint32 i = 0; i < self->groups.n_keys; i++)
    {
      guint32 start = self->groups.starts[i];

      /* A queue may have been judged without one. */
      if (self->keys[i].n_order == 0
          && quo_data_type_is_queue (
               quo_history_type (self->history, o->key[self->groups.operations[start]])))
        return;
      g_array_append_vals (orders, self->orders + start, self->keys[i].n_order);
      g_array_append_val (ends, orders->len);
    }
  merge_orders (o, orders, ends, merged);
}

/**
 * quo_search_linearizable:
 * @history: a history
 * @options: (nullable): the number of threads
 * @budget: what is left of it
 * @finding: whether @history is linearizable
 */
void
quo_search_linearizable (QuoHistory            *history,
                         const QuoCheckOptions *options,
                         QuoBudget             *budget,
                         QuoFinding            *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  Rounds self = { .history = history, .options = options, .budget = budget };

  if (!quo_machine_can_run (history))
    {
      finding->reason = QUO_REASON_NOT_DEFINED;
      return;
    }

  groups_init (&self.groups, o);
  self.keys = g_new (Key, self.groups.n_keys + 1);
  self.orders = g_new (guint32, o->n + 1);
  for (guint32 i = 0; i < self.groups.n_keys; i++)
    self.keys[i] = (Key) { .kind = QUO_VERDICT_UNDECIDED, .reason = QUO_REASON_BUDGET };
  run_rounds (&self);
  combine_keys (&self, finding);
  if (finding->kind == QUO_VERDICT_HOLDS)
    combine_orders (&self, finding->order);

  for (guint32 i = 0; i < self.groups.n_keys; i++)
    g_clear_pointer (&self.keys[i].core, g_array_unref);
  g_free (self.keys);
  g_free (self.orders);
  groups_clear (&self.groups);
}
