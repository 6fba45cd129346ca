/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Linearizability of any object by just-in-time linearization (Lowe, Testing for
 * linearizability, 2017).
 *
 * A configuration says which of the open operations have taken effect, and the state
 * of the object. When an operation returns, open ones take effect until it is among
 * them, in every way that is possible. When no configuration is left, the history is
 * violated, and this return is the earliest point at which it is.
 *
 * Operations without a return stay open for ever, and would multiply the
 * configurations: of two with the same state and the same operations that still
 * return, only the one is kept that has used fewer of those which do not.
 */

#include "check/search/linearizable.h"

#include <stdlib.h>
#include <string.h>

#define NO_SLOT G_MAXUINT32

/* How a configuration came about: the order is read from these in the end. */
typedef struct
{
  guint32 parent;
  guint32 nth;    /* the operation that took effect */
} Step;

/* Configurations of @stride words each: the state and the step that led there, then a
 * bit for each slot whose operation has taken effect. */
typedef struct
{
  guint64 *words;
  guint32  n;
  guint32  n_allocated;
} Set;

typedef struct
{
  QuoMachine           *machine;
  const QuoMachineStep *steps;
  guint32               n_words;  /* of bits */
  guint32               stride;
  guint32              *slot_of;  /* a slot for each operation */
  guint32              *nth_in;   /* the operation of each slot */
  guint32              *twin;     /* of a slot without return: one that does the same and
                                   * began earlier, which goes first; or NO_SLOT */
  guint32              *live;     /* slots that will return */
  guint32               n_live;
  guint32              *lost;     /* slots that will not */
  guint32               n_lost;
  guint64              *is_lost;  /* bits */
  guint64              *scratch;  /* a configuration */
  Set                   sets[2];
  Set                  *now;
  Set                  *next;
  guint32              *table;    /* of next: index + 1, or 0 */
  guint32               mask;
  guint32               n_table_allocated;
  GArray               *log;      /* Step */
  guint64               n_words_touched;
} Search;

#define HAS(configuration, slot) \
  (((configuration)[1 + (slot) / 64] >> ((slot) % 64)) & 1)
#define PUT(configuration, slot) \
  ((configuration)[1 + (slot) / 64] |= G_GUINT64_CONSTANT (1) << ((slot) % 64))

static inline guint64 *
configuration (const Search *self,
               const Set    *set,
               guint32       i)
{
  return set->words + (gsize) i * self->stride;
}

static inline guint32
state_of (const guint64 *words)
{
  return (guint32) words[0];
}

static guint32
hash_of (const Search  *self,
         const guint64 *words)
{
  guint64 hash = state_of (words) * G_GUINT64_CONSTANT (0x165667B19E3779F9);

  for (guint32 i = 0; i < self->n_words; i++)
    {
      hash ^= (words[1 + i] & ~self->is_lost[i])
              * G_GUINT64_CONSTANT (0x9E3779B97F4A7C15);
      hash ^= hash >> 32;
      hash *= G_GUINT64_CONSTANT (0xD6E8FEB86659FD93);
    }

  return (guint32) (hash >> 32);
}

/* Whether @other makes @words needless. */
static gboolean
is_covered (const Search  *self,
            const guint64 *words,
            const guint64 *other)
{
  if (state_of (words) != state_of (other))
    return FALSE;

  for (guint32 i = 0; i < self->n_words; i++)
    if (((words[1 + i] ^ other[1 + i]) & ~self->is_lost[i]) != 0
        || (other[1 + i] & self->is_lost[i] & ~words[1 + i]) != 0)
      return FALSE;

  return TRUE;
}

static void
begin_table (Search  *self,
             guint32  n)
{
  guint32 size = 64;

  while (size < 4 * n)
    size *= 2;
  if (size > self->n_table_allocated)
    {
      self->table = g_renew (guint32, self->table, size);
      self->n_table_allocated = size;
    }
  memset (self->table, 0, size * sizeof *self->table);
  self->mask = size - 1;
}

static void
refill_table (Search *self)
{
  begin_table (self, self->next->n);
  for (guint32 i = 0; i < self->next->n; i++)
    {
      guint32 at = hash_of (self, configuration (self, self->next, i))
                   & self->mask;

      while (self->table[at] != 0)
        at = (at + 1) & self->mask;
      self->table[at] = i + 1;
    }
}

/* Adds a configuration to the next set, unless one there covers it. */
static gboolean
add (Search        *self,
     const guint64 *words)
{
  Set *set = self->next;
  guint32 at = hash_of (self, words) & self->mask;

  for (; self->table[at] != 0; at = (at + 1) & self->mask)
    {
      self->n_words_touched += self->stride;
      if (is_covered (self, words, configuration (self, set, self->table[at] - 1)))
        return FALSE;
    }

  self->n_words_touched += self->stride;
  if (set->n == set->n_allocated)
    {
      set->n_allocated = MAX (64, 2 * set->n);
      set->words = g_renew (guint64, set->words,
                            (gsize) set->n_allocated * self->stride);
    }
  memcpy (configuration (self, set, set->n), words,
          self->stride * sizeof *words);
  set->n++;
  self->table[at] = set->n;
  if (set->n > self->mask / 2)
    refill_table (self);

  return TRUE;
}

static void
log_step (Search  *self,
          guint64 *words,
          guint32  nth)
{
  Step step = { (guint32) (words[0] >> 32), nth };

  g_array_append_val (self->log, step);
  words[0] = state_of (words) | (guint64) self->log->len << 32;
}

/* A read that fits the state changes nothing: there is no better moment for it. */
static void
take_reads (Search  *self,
            guint64 *words)
{
  for (guint32 i = 0; i < self->n_live; i++)
    {
      guint32 slot = self->live[i];
      const QuoMachineStep *step = &self->steps[self->nth_in[slot]];

      if (HAS (words, slot)
          || !((step->code == QUO_STEP_READ && step->a == state_of (words))
               || (step->code == QUO_STEP_DIFFERS && step->a != state_of (words))
               || step->code == QUO_STEP_NOTHING))
        continue;
      PUT (words, slot);
      log_step (self, words, self->nth_in[slot]);
    }
}

static void
try_slot (Search  *self,
          guint32  from,
          guint32  slot)
{
  const guint64 *words = configuration (self, self->next, from);
  guint32 nth = self->nth_in[slot];
  guint32 state;

  if (HAS (words, slot)
      || !quo_machine_step (self->machine, self->steps, nth, state_of (words),
                            &state))
    return;

  memcpy (self->scratch, words, self->stride * sizeof *words);
  self->scratch[0] = (self->scratch[0] >> 32 << 32) | state;
  PUT (self->scratch, slot);
  log_step (self, self->scratch, nth);
  take_reads (self, self->scratch);
  add (self, self->scratch);
}

static int
compare_used (gconstpointer a,
              gconstpointer b,
              gpointer      user_data)
{
  const Search *self = user_data;
  const guint64 *x = a;
  const guint64 *y = b;
  int used = 0;

  for (guint32 i = 0; i < self->n_words; i++)
    used += __builtin_popcountll (x[1 + i] & self->is_lost[i])
            - __builtin_popcountll (y[1 + i] & self->is_lost[i]);

  return used;
}

static void
swap_sets (Search *self)
{
  Set *now = self->now;

  self->now = self->next;
  self->next = now;
  now->n = 0;
}

/* Charges @n steps, and the work that has accumulated since the last call. */
static gboolean
charge (Search    *self,
        QuoBudget *budget,
        guint64    n)
{
  n += self->n_words_touched / 8 + quo_machine_take_cost (self->machine);
  self->n_words_touched %= 8;

  return quo_budget_spend (budget, n);
}

/* Open operations take effect until the one in @slot has. */
static gboolean
close_slot (Search    *self,
            guint32    slot,
            QuoBudget *budget)
{
  gboolean is_taken = TRUE;

  for (guint32 i = 0; i < self->now->n && is_taken; i++)
    is_taken = HAS (configuration (self, self->now, i), slot);
  if (!is_taken)
    {
      begin_table (self, self->now->n);
      for (guint32 i = 0; i < self->now->n; i++)
        {
          if (!charge (self, budget, 0))
            return FALSE;
          add (self, configuration (self, self->now, i));
        }
      for (guint32 i = 0; i < self->next->n; i++)
        {
          if (HAS (configuration (self, self->next, i), slot))
            continue;
          if (!charge (self, budget, 1 + self->n_live + self->n_lost / 4))
            return FALSE;
          for (guint32 j = 0; j < self->n_live; j++)
            try_slot (self, i, self->live[j]);
          for (guint32 j = 0; j < self->n_lost; j++)
            {
              guint32 lost = self->lost[j];

              if (self->twin[lost] == NO_SLOT
                  || HAS (configuration (self, self->next, i), self->twin[lost]))
                try_slot (self, i, lost);
            }
        }
      swap_sets (self);
      if (self->n_lost > 0)
        g_qsort_with_data (self->now->words, (int) self->now->n,
                           self->stride * sizeof (guint64), compare_used, self);
    }

  begin_table (self, self->now->n);
  for (guint32 i = 0; i < self->now->n; i++)
    {
      guint64 *words = configuration (self, self->now, i);

      if (!HAS (words, slot))
        continue;
      if (self->now->n > 1 && !charge (self, budget, 0))
        return FALSE;
      words[1 + slot / 64] &= ~(G_GUINT64_CONSTANT (1) << (slot % 64));
      add (self, words);
    }
  swap_sets (self);

  return TRUE;
}

static gboolean
is_same_step (const QuoMachineStep *a,
              const QuoMachineStep *b)
{
  return a->code != QUO_STEP_SLOW && a->code == b->code && a->a == b->a
         && a->b == b->b;
}

static void
open_slot (Search   *self,
           guint32   nth,
           gboolean  returns)
{
  guint32 slot = self->slot_of[nth];

  self->nth_in[slot] = nth;
  self->twin[slot] = NO_SLOT;
  if (!returns)
    {
      for (guint32 i = 0; i < self->n_lost; i++)
        if (is_same_step (&self->steps[self->nth_in[self->lost[i]]],
                          &self->steps[nth]))
          self->twin[slot] = self->lost[i];
      self->lost[self->n_lost++] = slot;
      self->is_lost[slot / 64] |= G_GUINT64_CONSTANT (1) << (slot % 64);
      return;
    }

  self->live[self->n_live++] = slot;
  for (guint32 i = 0; i < self->now->n; i++)
    take_reads (self, configuration (self, self->now, i));
}

static void
forget_slot (Search  *self,
             guint32  slot)
{
  guint32 i = 0;

  while (self->live[i] != slot)
    i++;
  self->live[i] = self->live[--self->n_live];
}

static int
compare_ends (gconstpointer a,
              gconstpointer b)
{
  guint64 x = *(const guint64 *) a;
  guint64 y = *(const guint64 *) b;

  return (x > y) - (x < y);
}

/* Returns: the indices into @operations of those that respond, in response order. */
guint32 *
quo_sort_responses (const QuoOperations *o,
                    const guint32       *operations,
                    guint32              n,
                    guint32             *ret_n)
{
  g_autofree guint64 *ends = g_new (guint64, MAX (1, n));
  guint32 *sorted = g_new (guint32, MAX (1, n));
  guint64 n_moves = 0;
  guint64 n_moves_max = 8 * (guint64) n;

  *ret_n = 0;
  for (guint32 i = 0; i < n; i++)
    if (o->end[operations[i]] != QUO_RANK_NEVER)
      ends[(*ret_n)++] = (guint64) o->end[operations[i]] << 32 | i;
  /* Responses are nearly in invocation order, unless there is much concurrency. */
  for (guint32 i = 1; i < *ret_n && n_moves <= n_moves_max; i++)
    for (guint32 k = i; k > 0 && ends[k - 1] > ends[k]; k--, n_moves++)
      {
        guint64 end = ends[k];

        ends[k] = ends[k - 1];
        ends[k - 1] = end;
      }
  if (n_moves > n_moves_max)
    qsort (ends, *ret_n, sizeof *ends, compare_ends);
  for (guint32 i = 0; i < *ret_n; i++)
    sorted[i] = (guint32) ends[i];

  return sorted;
}

/* Gives each operation a slot of its own while it is open.
 * Returns: how many slots there are. */
static guint32
assign_slots (const QuoOperations *o,
              const guint32       *operations,
              guint32              n,
              const guint32       *ends,
              guint32              n_ends,
              guint32             *slot_of)
{
  g_autofree guint32 *free_slots = g_new (guint32, MAX (1, n));
  guint32 n_free = 0;
  guint32 n_slots = 0;
  guint32 next = 0;

  for (guint32 i = 0; i < n; i++)
    {
      for (; next < n_ends && o->end[operations[ends[next]]] < o->call[operations[i]]; next++)
        free_slots[n_free++] = slot_of[ends[next]];
      slot_of[i] = n_free > 0 ? free_slots[--n_free] : n_slots++;
    }

  return n_slots;
}

static void
search_init (Search     *self,
             QuoMachine *machine,
             guint32     n,
             guint32     n_slots)
{
  self->machine = machine;
  self->steps = quo_machine_steps (machine);
  self->n_words = (n_slots + 63) / 64;
  self->stride = 1 + self->n_words;
  self->nth_in = g_new (guint32, n_slots + 1);
  self->twin = g_new (guint32, n_slots + 1);
  self->live = g_new (guint32, n_slots + 1);
  self->lost = g_new (guint32, n_slots + 1);
  self->is_lost = g_new0 (guint64, self->n_words + 1);
  self->scratch = g_new0 (guint64, self->stride);
  self->now = &self->sets[0];
  self->next = &self->sets[1];
  self->log = g_array_sized_new (FALSE, FALSE, sizeof (Step), n);

  self->scratch[0] = quo_machine_initial (machine);
  begin_table (self, 1);
  add (self, self->scratch);
  swap_sets (self);
}

static void
search_clear (Search *self)
{
  g_free (self->slot_of);
  g_free (self->nth_in);
  g_free (self->twin);
  g_free (self->live);
  g_free (self->lost);
  g_free (self->is_lost);
  g_free (self->scratch);
  g_free (self->sets[0].words);
  g_free (self->sets[1].words);
  g_free (self->table);
  g_array_unref (self->log);
}

static void
read_order (const Search  *self,
            const guint32 *operations,
            QuoFinding    *finding)
{
  guint32 step = (guint32) (configuration (self, self->now, 0)[0] >> 32);

  for (; step != 0; step = g_array_index (self->log, Step, step - 1).parent)
    g_array_append_val (
      finding->order,
      operations[g_array_index (self->log, Step, step - 1).nth]);
  for (guint32 i = 0, j = finding->order->len; i + 1 < j; i++)
    {
      guint32 *order = (guint32 *) finding->order->data;
      guint32 first = order[i];

      order[i] = order[--j];
      order[j] = first;
    }
}

/* Operations that were called by then. One that had not returned, and needs a value
 * that nobody had written yet, had not taken effect: left in, it would be wrong for a
 * reason of its own once later writes are left out. */
void
quo_blame_prefix (QuoHistory    *history,
                  const guint32 *operations,
                  guint32        n,
                  guint32        rank,
                  QuoFinding    *finding)
{
  const QuoOperations *o = quo_history_operations (history);

  quo_finding_violate (finding, QUO_REASON_NO_ORDER);
  for (guint32 i = 0; i < n; i++)
    {
      guint32 operation = operations[i];
      QuoValue expected = o->expected[operation];
      gboolean is_there = o->kind[operation] != QUO_OPERATION_CAS
                          || expected == quo_history_initial (history,
                                                              o->key[operation]);

      if (o->end[operation] > rank && o->kind[operation] == QUO_OPERATION_READ)
        continue;
      for (guint32 k = 0; k < n && !is_there && o->end[operation] > rank; k++)
        is_there = k != i && o->argument[operations[k]] == expected;
      if (is_there || o->end[operation] <= rank)
        g_array_append_val (finding->core, operation);
    }
}

/**
 * quo_search_just_in_time:
 * @history: a history
 * @operations: (array length=n): operations on one object, by the order of calls;
 *   without refused ones
 * @n: how many
 * @budget: what is left of it
 * @finding: whether they are linearizable
 */
void
quo_search_just_in_time (QuoHistory    *history,
                         const guint32 *operations,
                         guint32        n,
                         QuoBudget     *budget,
                         QuoFinding    *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (QuoMachine) machine = quo_machine_new (history, operations, n);
  guint32 n_ends;
  g_autofree guint32 *ends = quo_sort_responses (o, operations, n, &n_ends);
  Search self = { .slot_of = g_new (guint32, MAX (1, n)) };
  guint32 next = 0;

  search_init (&self, machine, n,
               assign_slots (o, operations, n, ends, n_ends, self.slot_of));
  finding->kind = QUO_VERDICT_HOLDS;
  for (guint32 i = 0; i < n_ends && finding->kind == QUO_VERDICT_HOLDS; i++)
    {
      guint32 slot = self.slot_of[ends[i]];
      guint32 rank = o->end[operations[ends[i]]];

      for (; next < n && o->call[operations[next]] < rank; next++)
        open_slot (&self, next, o->end[operations[next]] != QUO_RANK_NEVER);
      finding->n_done = i;
      if (!close_slot (&self, slot, budget))
        {
          finding->kind = QUO_VERDICT_UNDECIDED;
          finding->reason = QUO_REASON_BUDGET;
        }
      else if (self.now->n == 0)
        quo_blame_prefix (history, operations, next, rank, finding);
      forget_slot (&self, slot);
    }
  if (finding->kind == QUO_VERDICT_HOLDS)
    read_order (&self, operations, finding);
  search_clear (&self);
}
