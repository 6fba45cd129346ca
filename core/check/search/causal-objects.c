/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Causal consistency of what vector clocks of single values do not decide: sets, and
 * registers that are removed or that hold concurrent values.
 *
 * A value or element is there for a reader when some change that put it there can come
 * after all changes that the reader knows of and that took it away; it is not there when
 * that can be said the other way round. Whom a reader must have heard of follows from
 * what it returned, step by step: only what is forced is taken for known, so that a
 * violation is certain. Where several changes might have been heard of, nothing is said.
 */

#include "check/search/happens-before.h"

/* Changes of one element, or of one register: items. */
typedef struct
{
  QuoValue key;
  QuoValue value;
  GArray  *makers;   /* put it there: additions, or writes of the value */
  GArray  *breakers; /* take it away; of a register, all other changes do as well */
} Slot;

typedef struct
{
  QuoHistory       *history;
  const QuoOperations *o;
  QuoReadsFrom      reads;
  QuoHappensBefore  order;
  GArray           *slots;    /* Slot */
  GHashTable       *slot_of;  /* key and value to slot + 1; looked up only */
  QuoBudget        *budget;
  QuoFinding       *finding;
  gboolean          is_open;  /* nothing is wrong, and nothing is proved */
  gboolean          has_changed;
} Search;

/* Stands for all values of a register. */
#define ANY_VALUE (QUO_VALUE_UNKNOWN - 1)

static guint
slot_at (Search   *self,
         QuoValue  key,
         QuoValue  value,
         gboolean  is_made)
{
  gint64 pair = (gint64) ((guint64) key << 32 | value);
  guint slot = GPOINTER_TO_UINT (g_hash_table_lookup (self->slot_of, &pair));
  Slot made = { key, value, NULL, NULL };

  if (slot > 0 || !is_made)
    return slot;
  made.makers = g_array_new (FALSE, FALSE, sizeof (guint32));
  made.breakers = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_array_append_val (self->slots, made);
  g_hash_table_insert (self->slot_of, g_memdup2 (&pair, sizeof pair),
                       GUINT_TO_POINTER (self->slots->len));

  return self->slots->len;
}

static void
note_change (Search  *self,
             guint32  item)
{
  guint32 i = self->reads.operation[item];
  gboolean is_set = quo_history_object (self->history, self->o->key[i])
                    == QUO_OBJECT_SET;
  gboolean is_removal = self->o->kind[i] == QUO_OPERATION_REMOVE;
  guint slot = slot_at (self, self->o->key[i],
                        is_set ? self->o->argument[i] : ANY_VALUE, TRUE);
  Slot *changed = &g_array_index (self->slots, Slot, slot - 1);

  g_array_append_val (is_removal ? changed->breakers : changed->makers, item);
  if (is_set)
    return;
  slot = slot_at (self, self->o->key[i], is_removal ? QUO_VALUE_NONE : self->o->argument[i],
                  TRUE);
  g_array_append_val (g_array_index (self->slots, Slot, slot - 1).makers, item);
}

static void
clear_slot (gpointer data)
{
  Slot *self = data;

  g_array_unref (self->makers);
  g_array_unref (self->breakers);
}

static gboolean
violate (Search    *self,
         QuoReason  reason)
{
  quo_finding_violate (self->finding, reason);
  for (guint32 i = 0; i < self->reads.n; i++)
    g_array_append_val (self->finding->core, self->reads.operation[i]);

  return FALSE;
}

/* Whether one of @changes that @read knows of came after @item for certain. */
static gboolean
is_overruled (const Search *self,
              guint32       read,
              guint32       item,
              const GArray *changes)
{
  for (guint i = 0; i < changes->len; i++)
    {
      guint32 change = g_array_index (changes, guint32, i);

      if (change != item && quo_is_before (&self->order, change, read)
          && quo_is_before (&self->order, item, change))
        return TRUE;
    }

  return FALSE;
}

/* Whether @item can be the last of all changes that the reader knows of. */
static gboolean
can_be_last (const Search *self,
             guint32       read,
             guint32       item,
             const GArray *others,
             const GArray *more)
{
  return !quo_is_before (&self->order, read, item)
         && !is_overruled (self, read, item, others)
         && (more == NULL || !is_overruled (self, read, item, more));
}

/* Some of @candidates must be the last that the reader knows of, after all of @others
 * and, of a register, of @more. When it knows of none, it must have heard of one; if one
 * comes before all others that it may be, it has heard of that one in any case.
 * Returns: FALSE when none can be the last. */
static gboolean
demand_last (Search       *self,
             guint32       read,
             const GArray *candidates,
             const GArray *others,
             const GArray *more)
{
  guint32 first = QUO_NO_ITEM;
  gboolean is_certain = TRUE;

  for (guint i = 0; i < candidates->len; i++)
    {
      guint32 item = g_array_index (candidates, guint32, i);

      if (!can_be_last (self, read, item, others, more))
        continue;
      if (quo_is_before (&self->order, item, read))
        return TRUE;
      if (first == QUO_NO_ITEM || quo_is_before (&self->order, item, first))
        first = item;
    }
  if (first == QUO_NO_ITEM)
    return FALSE;

  for (guint i = 0; i < candidates->len && is_certain; i++)
    {
      guint32 item = g_array_index (candidates, guint32, i);

      is_certain = item == first || quo_is_before (&self->order, first, item)
                   || !can_be_last (self, read, item, others, more);
    }
  if (!is_certain)
    {
      self->is_open = TRUE;
      return TRUE;
    }
  quo_happens_before_demand (&self->order, first, read, read);
  self->has_changed = TRUE;

  return TRUE;
}

static gboolean
knows_any (const Search *self,
           guint32       read,
           const GArray *items)
{
  for (guint i = 0; i < items->len; i++)
    if (quo_is_before (&self->order, g_array_index (items, guint32, i), read))
      return TRUE;

  return FALSE;
}

/* Each of the values that were read at once is one that nothing known has replaced. */
static gboolean
fits_register (Search         *self,
               guint32         read,
               QuoValue        key,
               const QuoValue *values,
               guint32         n)
{
  guint all = slot_at (self, key, ANY_VALUE, FALSE);
  const Slot *slot = all > 0 ? &g_array_index (self->slots, Slot, all - 1) : NULL;

  for (guint32 i = 0; i < MAX (n, 1); i++)
    {
      QuoValue value = n > 0 ? values[i] : QUO_VALUE_NONE;
      gboolean is_initial = value == quo_history_initial (self->history, key);
      guint one = slot_at (self, key, value, FALSE);

      if (is_initial && (slot == NULL || (!knows_any (self, read, slot->makers)
                                          && !knows_any (self, read, slot->breakers))))
        continue;
      if (one == 0)
        return violate (self, is_initial ? QUO_REASON_LOST_WRITE : QUO_REASON_THIN_AIR);
      if (!demand_last (self, read, g_array_index (self->slots, Slot, one - 1).makers,
                        slot->makers, slot->breakers))
        return violate (self, n > 0 ? QUO_REASON_STALE_READ : QUO_REASON_LOST_WRITE);
    }

  return TRUE;
}

static gboolean
has_value (const QuoValue *values,
           guint32         n,
           QuoValue        value)
{
  for (guint32 i = 0; i < n; i++)
    if (values[i] == value)
      return TRUE;

  return FALSE;
}

/* Whether the order of two changes that the reader knows of is not settled. */
static gboolean
is_loose (const Search *self,
          guint32       read,
          const Slot   *slot)
{
  for (guint i = 0; i < slot->makers->len; i++)
    for (guint k = 0; k < slot->breakers->len; k++)
      {
        guint32 a = g_array_index (slot->makers, guint32, i);
        guint32 b = g_array_index (slot->breakers, guint32, k);

        if (quo_is_before (&self->order, a, read) && quo_is_before (&self->order, b, read)
            && !quo_is_before (&self->order, a, b) && !quo_is_before (&self->order, b, a))
          return TRUE;
      }

  return FALSE;
}

static gboolean
fits_set (Search         *self,
          guint32         read,
          QuoValue        key,
          const QuoValue *values,
          guint32         n)
{
  guint32 n_initial;
  const QuoValue *initial = quo_initial_elements (self->history, key, &n_initial);
  guint n_loose = 0;

  for (guint32 i = 0; i < n_initial; i++)
    slot_at (self, key, initial[i], TRUE);
  for (guint32 i = 0; i < n; i++)
    if (slot_at (self, key, values[i], FALSE) == 0 || has_value (values, i, values[i]))
      return violate (self, QUO_REASON_THIN_AIR);
  for (guint i = 0; i < self->slots->len; i++)
    {
      const Slot *slot = &g_array_index (self->slots, Slot, i);
      /* An initial element behaves like any other with presence and absence exchanged. */
      gboolean is_initial = has_value (initial, n_initial, slot->value);
      const GArray *changes = is_initial ? slot->breakers : slot->makers;
      const GArray *reverts = is_initial ? slot->makers : slot->breakers;

      if (slot->key != key)
        continue;
      if (has_value (values, n, slot->value) != is_initial)
        {
          if (!demand_last (self, read, changes, reverts, NULL))
            return violate (self, changes->len > 0 ? QUO_REASON_STALE_READ
                                                   : QUO_REASON_THIN_AIR);
        }
      else if (knows_any (self, read, changes)
               && !demand_last (self, read, reverts, changes, NULL))
        return violate (self, QUO_REASON_LOST_WRITE);
      n_loose += is_loose (self, read, slot);
    }
  /* Each by itself can be ordered as it was read; all together perhaps not. */
  if (n_loose > 1)
    self->is_open = TRUE;

  return TRUE;
}

static gboolean
fits (Search  *self,
      guint32  read)
{
  guint32 i = self->reads.operation[read];
  QuoValue result = self->o->result[i];
  const QuoValue *values = &result;
  guint32 n = result != QUO_VALUE_NONE;

  if ((result & QUO_VALUE_LIST) != 0)
    values = quo_history_list (self->history, result, &n);

  return quo_history_object (self->history, self->o->key[i]) == QUO_OBJECT_SET
           ? fits_set (self, read, self->o->key[i], values, n)
           : fits_register (self, read, self->o->key[i], values, n);
}

static gboolean
is_defined (const Search *self,
            guint32       i)
{
  QuoObject object = quo_history_object (self->history, self->o->key[i]);

  switch ((QuoOperationKind) self->o->kind[i])
    {
    case QUO_OPERATION_READ:
    case QUO_OPERATION_REMOVE:
      return object == QUO_OBJECT_SET || object == QUO_OBJECT_REGISTER;
    case QUO_OPERATION_WRITE:
      return object == QUO_OBJECT_REGISTER;
    case QUO_OPERATION_ADD:
      return object == QUO_OBJECT_SET;
    default:
      return FALSE;
    }
}

static void
search (Search *self)
{
  const QuoReadsFrom *reads = &self->reads;

  do
    {
      self->has_changed = self->is_open = FALSE;
      if (!quo_budget_spend (self->budget, (guint64) reads->n * (1 + self->slots->len)))
        {
          self->finding->reason = QUO_REASON_BUDGET;
          return;
        }
      if (!quo_happens_before_close (&self->order, TRUE))
        {
          violate (self, QUO_REASON_CYCLE);
          return;
        }
      for (guint32 i = 0; i < reads->n; i++)
        if (self->o->kind[reads->operation[i]] == QUO_OPERATION_READ && !fits (self, i))
          return;
    }
  while (self->has_changed);

  if (self->is_open)
    self->finding->reason = QUO_REASON_AMBIGUOUS;
  else
    self->finding->kind = QUO_VERDICT_HOLDS;
}

/**
 * quo_search_causal_objects:
 *
 * CC for sets, and for registers with removals and concurrent values: a read of several
 * values at once counts as one of each.
 *
 * Complexity: O(n^2) for n operations, as often as something new is learnt.
 */
void
quo_search_causal_objects (QuoHistory            *history,
                           const QuoCheckOptions *options,
                           QuoBudget             *budget,
                           QuoFinding            *finding)
{
  Search self = { .history = history, .o = quo_history_operations (history),
                  .budget = budget, .finding = finding };

  finding->reason = QUO_REASON_NONE;
  for (guint32 i = 0; i < self.o->n; i++)
    if (!is_defined (&self, i))
      {
        finding->reason = QUO_REASON_NOT_DEFINED;
        return;
      }

  quo_reads_from_init_blind (&self.reads, history);
  self.slots = g_array_new (FALSE, FALSE, sizeof (Slot));
  g_array_set_clear_func (self.slots, clear_slot);
  self.slot_of = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  for (guint32 i = 0; i < self.reads.n; i++)
    if (self.o->kind[self.reads.operation[i]] != QUO_OPERATION_READ)
      note_change (&self, i);
  if (quo_happens_before_init (&self.order, &self.reads))
    search (&self);
  else
    finding->reason = QUO_REASON_BUDGET;
  quo_happens_before_clear (&self.order);
  quo_reads_from_clear (&self.reads);
  g_hash_table_unref (self.slot_of);
  g_array_unref (self.slots);
}
