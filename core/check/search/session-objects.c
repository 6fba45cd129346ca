/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The session guarantees (Terry and others 1994, section 3) for sets, lists, queues and
 * counters, and for registers with removals, siblings or equal values.
 *
 * A guarantee says which changes a reader is owed. A result contradicts such a change
 * when it lacks the change's effect, and no other change can have undone that effect.
 * A reader has seen a change when only this change can explain its result.
 */

#include "check/check-private.h"
#include "check/search/indeterminate.h"
#include "check/search/session-counters.h"

#include <string.h>

/* The first read of a process that shows a change. */
typedef struct
{
  guint32 read;
  guint32 change;
} Sight;

/* The smallest and the greatest sum of some of a counter's changes. */
typedef struct
{
  gint64 low;
  gint64 high;
} Range;

/* What one process knows of one key. */
typedef struct
{
  GArray *owed;   /* guint32, changes */
  Range   all;    /* of a counter: the changes of all processes */
  Range   open;   /* those that the process may or may not see */
  gint64  own;    /* the sum of those that it is owed */
  Range   next;   /* what its earlier reads leave possible */
} Key;

typedef struct
{
  QuoHistory          *history;
  const QuoOperations *o;
  QuoBudget           *budget;
  QuoRowSet            effects;    /* key, value and whether it is taken away */
  GPtrArray           *changes;    /* for each effect, a GArray of operations */
  GPtrArray           *sessions;   /* for each process, a GArray of operations */
  GPtrArray           *sights;     /* for each process, a GArray of Sight */
  QuoIndex             key_index;
  Key                 *keys;
  guint32             *observers;  /* see quo_find_cas_observers() */
  gboolean             is_vague;   /* some result does not tell which change it shows */
  QuoValue             excused[2]; /* key and element that only an indeterminate dequeue took */
  guint                n_excused;  /* more than 1 if there are several such elements */
  gboolean             has_counter;
  gboolean             has_register;

  /* These belong to the process that is being judged. */
  QuoModel             guarantee;
  gboolean             is_gathering; /* sights are collected, and nothing is refused */
  guint32             *seen_at;    /* for each change: the first read that showed it */
  guint8              *is_owed;
  guint32             *n_followed; /* for each process: operations or sights now owed */
} Search;

static GArray *
nth_array (GPtrArray *arrays,
           guint32    nth,
           guint      element_size)
{
  while (arrays->len <= nth)
    g_ptr_array_add (arrays, g_array_new (FALSE, FALSE, element_size));

  return g_ptr_array_index (arrays, nth);
}

static GArray *
changes_of (Search   *self,
            QuoValue  key,
            QuoValue  value,
            gboolean  takes_away)
{
  const guint32 effect[] = { key, value, (guint32) takes_away };

  return nth_array (self->changes, quo_row_set_intern (&self->effects, effect, 3),
                    sizeof (guint32));
}

static Key *
key_of (Search  *self,
        guint32  i)
{
  return &self->keys[quo_index_find (&self->key_index, self->o->key[i])];
}

static QuoObject
object_of (Search  *self,
           guint32  i)
{
  return quo_history_object (self->history, self->o->key[i]);
}

static gboolean
is_change (const QuoOperations *o,
           guint32              i)
{
  return o->kind[i] != QUO_OPERATION_READ
         && (!quo_operation_is (o->kind[i], QUO_CONSUMES) || o->result[i] != QUO_VALUE_NONE);
}

/* The removal of a register counts as a write of no value. */
static gboolean
takes_away (Search  *self,
            guint32  i)
{
  return quo_operation_is (self->o->kind[i], QUO_CONSUMES)
         || (self->o->kind[i] == QUO_OPERATION_REMOVE
             && object_of (self, i) != QUO_OBJECT_REGISTER);
}

static QuoValue
value_changed (Search  *self,
               guint32  i)
{
  if (quo_operation_is (self->o->kind[i], QUO_CONSUMES))
    return self->o->result[i];
  if (self->o->kind[i] == QUO_OPERATION_REMOVE && !takes_away (self, i))
    return QUO_VALUE_NONE;

  return self->o->argument[i];
}

/* An operation with an unknown outcome is before nothing. */
static gboolean
is_before (const QuoOperations *o,
           guint32              a,
           guint32              b)
{
  return b != QUO_NO_OPERATION && a < b && o->process[a] == o->process[b]
         && o->outcome[a] == QUO_OUTCOME_OK;
}

/* Counts the changes that can take effect between @owed and @read, up to two.
 * @owed may be %QUO_NO_OPERATION. */
static guint
count_between (Search       *self,
               const GArray *changes,
               guint32       owed,
               guint32       read,
               guint32      *ret_change)
{
  gboolean is_own = owed != QUO_NO_OPERATION
                    && self->guarantee == QUO_MODEL_READ_YOUR_WRITES;
  /* A register's value from the reader's own future is wrong, but it is not old. */
  gboolean may_be_later = object_of (self, read) == QUO_OBJECT_REGISTER;
  guint n = 0;
  guint i = 0;

  for (; i < changes->len && n < 2; i++)
    {
      guint32 change = g_array_index (changes, guint32, i);

      if (change == read || (!may_be_later && is_before (self->o, read, change))
          || is_before (self->o, change, owed)
          || (is_own && self->seen_at[change] <= owed))
        continue;
      *ret_change = change;
      n++;
    }
  quo_budget_spend (self->budget, 1 + i / 8);

  return n;
}

static void
owe (Search  *self,
     guint32  change)
{
  if (self->is_owed[change] || !is_change (self->o, change))
    return;
  self->is_owed[change] = TRUE;
  g_array_append_val (key_of (self, change)->owed, change);
}

/* Notes what the guarantee promises to a process that has seen a change. */
static void
see (Search *self,
     Sight   sight)
{
  guint32 writer = self->o->process[sight.change];
  const GArray *session = nth_array (self->sessions, writer, sizeof (guint32));
  const GArray *sights = nth_array (self->sights, writer, sizeof (Sight));
  guint32 *n = &self->n_followed[writer];

  self->seen_at[sight.change] = sight.read;
  if (self->guarantee == QUO_MODEL_MONOTONIC_READS)
    owe (self, sight.change);
  if (self->guarantee == QUO_MODEL_MONOTONIC_WRITES)
    for (; *n < session->len && g_array_index (session, guint32, *n) < sight.change; ++*n)
      if (is_before (self->o, g_array_index (session, guint32, *n), sight.change))
        owe (self, g_array_index (session, guint32, *n));
  if (self->guarantee == QUO_MODEL_WRITES_FOLLOW_READS)
    for (; *n < sights->len && g_array_index (sights, Sight, *n).read <= sight.change;
         ++*n)
      owe (self, g_array_index (sights, Sight, *n).change);
}

/* What an indeterminate operation saw must not bind the later operations of its process. */
static gboolean
binds_session (Search  *self,
               guint32  i)
{
  const GArray *session = nth_array (self->sessions, self->o->process[i], sizeof i);

  return self->o->outcome[i] == QUO_OUTCOME_OK
         || g_array_index (session, guint32, session->len - 1) == i;
}

/* Whether some change between @owed and @read can have had this effect. */
static gboolean
can_explain (Search   *self,
             guint32   owed,
             guint32   read,
             QuoValue  value,
             gboolean  is_taken_away)
{
  QuoValue key = self->o->key[read];
  Sight sight = { read, QUO_NO_OPERATION };
  guint n = count_between (self, changes_of (self, key, value, is_taken_away), owed, read,
                           &sight.change);

  /* A dequeue without an answer may have taken any element. */
  if (is_taken_away && n == 0 && !self->is_gathering
      && (self->n_excused == 0 || self->excused[0] != key || self->excused[1] != value))
    {
      self->excused[0] = key;
      self->excused[1] = value;
      self->n_excused++;
    }
  if (is_taken_away)
    n += count_between (self, changes_of (self, key, QUO_VALUE_UNKNOWN, TRUE), owed, read,
                        &sight.change);
  /* A compare-and-set that may have failed is not judged, so it proves nothing. */
  if (n > 0 && quo_is_indeterminate_cas (self->o, sight.change)
      && self->observers[sight.change] == QUO_NO_OPERATION)
    {
      self->is_vague = TRUE;
      return TRUE;
    }
  if (!self->is_gathering)
    return n > 0;

  self->is_vague |= n > 1;
  if (n == 1 && self->seen_at[sight.change] == QUO_NO_OPERATION && binds_session (self, read))
    {
      g_array_append_val (nth_array (self->sights, self->o->process[read], sizeof sight),
                          sight);
      see (self, sight);
    }

  return TRUE;
}

/* The only change that adds @value to the key of @read, or %QUO_NO_OPERATION. */
static guint32
only_adder (Search   *self,
            guint32   read,
            QuoValue  value)
{
  const GArray *adders = changes_of (self, self->o->key[read], value, FALSE);

  return adders->len == 1 && !quo_is_initial_element (self->history, self->o->key[read], value)
           ? g_array_index (adders, guint32, 0) : QUO_NO_OPERATION;
}

static gboolean
element_fits (Search         *self,
              guint32         owed,
              guint32         read,
              const QuoIndex *elements)
{
  QuoValue value = value_changed (self, owed);
  gboolean is_there = quo_index_find (elements, value) != QUO_NO_INDEX;

  /* A list or a queue may hold an element twice, and lose only one of the two. */
  if (takes_away (self, owed))
    return !is_there
           || (object_of (self, read) != QUO_OBJECT_SET
               && only_adder (self, read, value) == QUO_NO_OPERATION)
           || can_explain (self, owed, read, value, FALSE);
  /* A dequeue says nothing about the elements behind the one that it took, and in an unordered
   * queue that is all the others. */
  if (quo_operation_is (self->o->kind[read], QUO_CONSUMES) && elements->n > 0
      && (quo_data_types[object_of (self, read)]->is_unordered
          || !is_before (self->o, owed, only_adder (self, read, self->o->result[read]))))
    return TRUE;

  return is_there || can_explain (self, owed, read, value, TRUE);
}

/* Whether a list has the elements of each writer in the order in which it added them. */
static gboolean
is_in_order (Search         *self,
             guint32         read,
             const QuoValue *values,
             guint32         n)
{
  g_autofree guint32 *latest = g_new0 (guint32, self->sessions->len);

  for (guint32 i = 0; i < n; i++)
    {
      guint32 adder = only_adder (self, read, values[i]);
      guint32 *other;

      if (adder == QUO_NO_OPERATION)
        continue;
      other = &latest[self->o->process[adder]];
      if (is_before (self->o, adder, *other))
        return FALSE;
      *other = MAX (*other, adder);
    }

  return TRUE;
}

static gboolean
collection_fits (Search         *self,
                 guint32         read,
                 const QuoValue *values,
                 guint32         n)
{
  const GArray *owed = key_of (self, read)->owed;
  QuoValue key = self->o->key[read];
  guint32 n_initial;
  const QuoValue *initial = quo_initial_elements (self->history, key, &n_initial);
  g_auto (QuoIndex) elements;

  quo_index_init (&elements, n);
  for (guint32 i = 0; i < n; i++)
    {
      quo_index_add (&elements, values[i]);
      if ((n_initial == 0 || !quo_is_initial_element (self->history, key, values[i]))
          && !can_explain (self, QUO_NO_OPERATION, read, values[i], FALSE))
        return FALSE;
    }
  if (elements.n < n && object_of (self, read) == QUO_OBJECT_SET)
    return FALSE;
  for (guint32 i = 0; i < n_initial; i++)
    if (quo_index_find (&elements, initial[i]) == QUO_NO_INDEX
        && !can_explain (self, QUO_NO_OPERATION, read, initial[i], TRUE))
      return FALSE;
  for (guint i = 0; i < owed->len; i++)
    if (!element_fits (self, g_array_index (owed, guint32, i), read, &elements))
      return FALSE;

  return self->guarantee != QUO_MODEL_MONOTONIC_WRITES
         || object_of (self, read) == QUO_OBJECT_SET
         || is_in_order (self, read, values, n);
}

/* Each of several siblings is judged as if it had been read alone. */
static gboolean
register_fits (Search         *self,
               guint32         read,
               const QuoValue *values,
               guint32         n)
{
  const GArray *owed = key_of (self, read)->owed;

  for (guint32 i = 0; i < MAX (n, 1); i++)
    {
      QuoValue value = n > 0 ? values[i] : QUO_VALUE_NONE;

      if (value != quo_history_initial (self->history, self->o->key[read])
          && !can_explain (self, QUO_NO_OPERATION, read, value, FALSE))
        return FALSE;
      for (guint k = 0; k < owed->len; k++)
        if (!can_explain (self, g_array_index (owed, guint32, k), read, value, FALSE))
          return FALSE;
    }

  return TRUE;
}

/* @sign: 1 to count the change in, -1 to count it out */
static void
widen (Range  *self,
       gint64  amount,
       int     sign)
{
  *(amount < 0 ? &self->low : &self->high) += sign * amount;
}

/* A sum does not tell which changes it holds, so only its bounds are judged. */
static gboolean
counter_fits (Search  *self,
              guint32  i)
{
  Key *key = key_of (self, i);
  gint64 amount = quo_counter_amount (self->history, i);

  if (is_change (self->o, i))
    {
      if (self->guarantee == QUO_MODEL_READ_YOUR_WRITES
          && self->o->outcome[i] == QUO_OUTCOME_OK)
        key->own += amount;
      else
        widen (&key->open, amount, 1);
      return TRUE;
    }
  if (amount < key->own + key->open.low || amount > key->own + key->open.high)
    return FALSE;
  if (self->guarantee != QUO_MODEL_MONOTONIC_READS)
    return TRUE;

  key->next = (Range) { MAX (key->next.low, amount), MIN (key->next.high, amount) };

  return amount >= key->next.low + key->open.low
         && amount <= key->next.high + key->open.high;
}

static gboolean
fits (Search  *self,
      guint32  i)
{
  const QuoOperations *o = self->o;
  QuoValue result = o->kind[i] == QUO_OPERATION_CAS ? o->expected[i] : o->result[i];
  const QuoValue *values = &result;
  guint32 n = result != QUO_VALUE_NONE;

  if (object_of (self, i) == QUO_OBJECT_COUNTER)
    return self->is_gathering || counter_fits (self, i);
  if ((o->outcome[i] != QUO_OUTCOME_OK && self->observers[i] == QUO_NO_OPERATION)
      || result == QUO_VALUE_UNKNOWN
      || (!quo_operation_is (o->kind[i], QUO_HAS_RESULT) && o->kind[i] != QUO_OPERATION_CAS))
    return TRUE;
  if ((result & QUO_VALUE_LIST) != 0)
    values = quo_history_list (self->history, result, &n);
  quo_budget_spend (self->budget, key_of (self, i)->owed->len / 8);

  return object_of (self, i) == QUO_OBJECT_REGISTER
           ? register_fits (self, i, values, n) : collection_fits (self, i, values, n);
}

static void
begin_session (Search       *self,
               const GArray *session)
{
  quo_budget_spend (self->budget, self->o->n / 64 + self->key_index.n);
  memset (self->seen_at, 0xff, self->o->n * sizeof (guint32));
  memset (self->is_owed, 0, self->o->n);
  memset (self->n_followed, 0, self->sessions->len * sizeof (guint32));
  for (guint32 i = 0; i < self->key_index.n; i++)
    {
      Key *key = &self->keys[i];

      *key = (Key) { g_array_set_size (key->owed, 0), key->all, key->all, 0, key->all };
    }
  /* A process cannot see its own changes before it makes them. */
  for (guint i = 0; i < session->len; i++)
    {
      guint32 own = g_array_index (session, guint32, i);

      if (object_of (self, own) == QUO_OBJECT_COUNTER && is_change (self->o, own))
        widen (&key_of (self, own)->open, quo_counter_amount (self->history, own), -1);
    }
}

/* Returns: the first read that breaks the guarantee, or %QUO_NO_OPERATION. */
static guint32
walk_sessions (Search *self)
{
  for (guint32 p = 0; p < self->sessions->len && self->budget->n_left > 0; p++)
    {
      const GArray *session = nth_array (self->sessions, p, sizeof (guint32));
      const GArray *sights = nth_array (self->sights, p, sizeof (Sight));
      guint n = 0;

      begin_session (self, session);
      for (guint k = 0; k < session->len && self->budget->n_left > 0; k++)
        {
          guint32 i = g_array_index (session, guint32, k);
          /* Several elements of one result can contradict each other. */
          guint32 end = i + (object_of (self, i) != QUO_OBJECT_REGISTER
                             || (self->o->kind[i] == QUO_OPERATION_READ
                                 && (self->o->result[i] & QUO_VALUE_LIST) != 0));

          for (; n < sights->len && g_array_index (sights, Sight, n).read < end; n++)
            see (self, g_array_index (sights, Sight, n));
          if (!fits (self, i))
            return i;
          if (self->guarantee == QUO_MODEL_READ_YOUR_WRITES
              && self->o->outcome[i] == QUO_OUTCOME_OK)
            owe (self, i);
        }
    }

  return QUO_NO_OPERATION;
}

static gboolean
is_defined (Search  *self,
            guint32  i)
{
  QuoObject object = object_of (self, i);
  gboolean replaces = self->o->kind[i] == QUO_OPERATION_WRITE
                      || self->o->kind[i] == QUO_OPERATION_CAS;

  return self->o->kind[i] != QUO_OPERATION_TRANSACTION
         && object != QUO_OBJECT_TEXT && object != QUO_OBJECT_LOCK
         && (!replaces || object == QUO_OBJECT_REGISTER);
}

static void
search_init (Search *self)
{
  const QuoOperations *o = self->o;

  quo_row_set_init (&self->effects);
  quo_index_init (&self->key_index, 16);
  self->changes = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  self->sessions = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  self->sights = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  for (guint32 i = 0; i < o->n; i++)
    quo_index_add (&self->key_index, o->key[i]);
  self->keys = g_new0 (Key, self->key_index.n);
  for (guint32 i = 0; i < self->key_index.n; i++)
    self->keys[i].owed = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->outcome[i] == QUO_OUTCOME_REFUSED || o->kind[i] == QUO_OPERATION_DIFFERS
          || (o->kind[i] == QUO_OPERATION_READ && o->result[i] == QUO_VALUE_UNKNOWN))
        continue;
      g_array_append_val (nth_array (self->sessions, o->process[i], sizeof i), i);
      if (!is_change (o, i))
        continue;
      self->has_register |= object_of (self, i) == QUO_OBJECT_REGISTER;
      self->has_counter |= object_of (self, i) == QUO_OBJECT_COUNTER;
      if (object_of (self, i) == QUO_OBJECT_COUNTER)
        widen (&key_of (self, i)->all, quo_counter_amount (self->history, i), 1);
      else
        g_array_append_val (changes_of (self, o->key[i], value_changed (self, i),
                                        takes_away (self, i)), i);
    }
  self->observers = quo_find_cas_observers (self->history);
  self->seen_at = g_new (guint32, o->n);
  self->is_owed = g_new (guint8, o->n);
  self->n_followed = g_new (guint32, self->sessions->len);
}

static void
search_clear (Search *self)
{
  for (guint32 i = 0; i < self->key_index.n; i++)
    g_array_unref (self->keys[i].owed);
  g_free (self->keys);
  g_free (self->observers);
  g_free (self->seen_at);
  g_free (self->is_owed);
  g_free (self->n_followed);
  g_ptr_array_unref (self->changes);
  g_ptr_array_unref (self->sessions);
  g_ptr_array_unref (self->sights);
  quo_index_clear (&self->key_index);
  quo_row_set_clear (&self->effects);
}

static gboolean
counters_have_witnesses (const Search *self)
{
  g_autofree guint8 *is_done = g_new0 (guint8, self->key_index.n);

  for (guint32 i = 0; i < self->o->n && self->has_counter; i++)
    {
      QuoValue key = self->o->key[i];
      guint8 *done = &is_done[quo_index_find (&self->key_index, key)];

      if (!*done && quo_history_object (self->history, key) == QUO_OBJECT_COUNTER
          && (self->budget->n_left == 0
              || !quo_counter_session_has_witness (self->history, self->guarantee, key,
                                                   self->budget)))
        return FALSE;
      *done = TRUE;
    }

  return TRUE;
}

/* Whether a walk without a violation proves the guarantee. A counter never tells whose
 * change was seen. A register's write also replaces all that its writer had read, and
 * the walk follows only a part of that. */
static gboolean
is_conclusive (const Search *self)
{
  /* A dequeue takes one element, and the walk does not match dequeues with elements. */
  if (self->n_excused > 1)
    return FALSE;

  switch (self->guarantee)
    {
    case QUO_MODEL_READ_YOUR_WRITES:
      return !self->has_register && counters_have_witnesses (self);
    case QUO_MODEL_MONOTONIC_READS:
      return !self->is_vague && counters_have_witnesses (self);
    case QUO_MODEL_MONOTONIC_WRITES:
      return !self->is_vague && !self->has_counter;
    default:
      return !self->is_vague && !self->has_counter && !self->has_register;
    }
}

/* Judges one of the four guarantees after quo_reads_from_init() has given up. A
 * violation is certain. The guarantee holds when there is none, and the results tell
 * which changes are owed. It takes O(n^2) steps for n operations on one key. */
void
quo_search_session_objects (QuoHistory *history,
                            QuoModel    guarantee,
                            QuoBudget  *budget,
                            QuoFinding *finding)
{
  Search self = { history, quo_history_operations (history), budget,
                  .guarantee = QUO_MODEL_MONOTONIC_READS, .is_gathering = TRUE };
  guint32 wrong;

  if (finding->kind != QUO_VERDICT_UNDECIDED)
    return;
  for (guint32 i = 0; i < self.o->n; i++)
    if (!is_defined (&self, i))
      return;

  search_init (&self);
  walk_sessions (&self);
  self.is_gathering = FALSE;
  self.guarantee = guarantee;
  wrong = walk_sessions (&self);

  finding->reason = QUO_REASON_NONE;
  if (wrong != QUO_NO_OPERATION)
    {
      quo_finding_violate (finding, QUO_REASON_STALE_READ);
      for (guint32 i = 0; i < self.o->n; i++)
        if (!is_before (self.o, wrong, i) || is_change (self.o, i))
          g_array_append_val (finding->core, i);
    }
  else if (budget->n_left == 0)
    finding->reason = QUO_REASON_BUDGET;
  else if (!is_conclusive (&self))
    finding->reason = budget->n_left == 0 ? QUO_REASON_BUDGET : QUO_REASON_AMBIGUOUS;
  else
    finding->kind = QUO_VERDICT_HOLDS;
  search_clear (&self);
}
