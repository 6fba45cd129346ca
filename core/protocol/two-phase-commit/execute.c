/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A transaction of several reads and writes is executed before its commit. The
 * coordinator reads at a participant, holds writes back until the end, and locks what
 * the isolation level asks for. A transaction that would cause a deadlock is aborted.
 *
 * Source: Eswaran, Gray, Lorie and Traiger, The Notions of Consistency and Predicate
 * Locks, 1976; Berenson and others, A Critique of ANSI SQL Isolation Levels, 1995,
 * table 2 and section 4.2.
 */

#include "contract/label-list.h"
#include "protocol/two-phase-commit/two-phase-private.h"

#include <string.h>

static QuoPart *
part_of (const Quo2pcTransaction *transaction,
         guint                    nth)
{
  g_assert (nth < transaction->parts->len);

  return g_ptr_array_index (transaction->parts, nth);
}

static Quo2pcLock *
lock_at (const Quo2pcState *state,
         guint              nth)
{
  return &g_array_index (state->locks, Quo2pcLock, nth);
}

/* Returns the next transaction that holds a lock which this one wants, or 0. The
 * search begins at @from and moves it on. */
static gint64
next_holder (const Quo2pcState       *state,
             const Quo2pcTransaction *transaction,
             guint                   *from)
{
  while (*from < state->locks->len)
    {
      const Quo2pcLock *lock = lock_at (state, (*from)++);

      if (lock->key == transaction->wanted && lock->transaction != transaction->id
          && (lock->is_exclusive || transaction->wants_exclusive))
        return lock->transaction;
    }

  return 0;
}

/* Returns whether @id waits for @transaction, directly or through others. */
static gboolean
waits_for (Quo2pcState *state,
           gint64       id,
           gint64       transaction)
{
  Quo2pcTransaction *waiting = quo_commit_find (&state->site, id);
  guint from = 0;
  gint64 holder;

  if (id == transaction)
    return TRUE;
  if (waiting == NULL || waiting->wanted == 0 || waiting->visited == state->n_searches)
    return FALSE;
  waiting->visited = state->n_searches;
  while ((holder = next_holder (state, waiting, &from)) != 0)
    if (waits_for (state, holder, transaction))
      return TRUE;

  return FALSE;
}

static void
take_lock (QuoNode     *node,
           Quo2pcState *state,
           gint64       transaction,
           gint64       key,
           gboolean     is_exclusive,
           gboolean     is_shown)
{
  Quo2pcLock lock = { key, transaction, is_exclusive, is_shown };

  quo_each (Quo2pcLock, other, state->locks)
    if (other->key == key && other->transaction == transaction)
      {
        other->is_exclusive |= is_exclusive;
        return;
      }
  g_array_append_val (state->locks, lock);
  if (is_shown)
    quo_node_set_row (node, FIELD_LOCKS, key, (gint64[]) { transaction });
}

/* Aborts a transaction before PREPARE. Only its client needs to be told. */
void
quo_2pc_give_up (QuoNode           *node,
                 Quo2pcState       *state,
                 Quo2pcTransaction *transaction)
{
  gint64 id = transaction->id;

  g_assert (transaction->phase == PHASE_EXECUTING);

  quo_commit_stop_waiting (node, &state->site, TIMER_VOTES, id);
  quo_commit_tell (node, QUO_COMMIT_FACT_BEGAN, id);
  quo_commit_conclude (node, &state->site, &transaction->base, FALSE);
  quo_commit_answer (node, &state->site, &transaction->base, FALSE);
  quo_commit_forget (&state->site, id);
  quo_2pc_execute_release (node, state, id);
}

/* Returns an operand with the keys that transaction @id has locked. */
static gint64
list_locks (QuoNode           *node,
            const Quo2pcState *state,
            gint64             id)
{
  g_auto (QuoLabelList) keys = { 0 };

  quo_each (const Quo2pcLock, lock, state->locks)
    if (lock->transaction == id)
      quo_label_list_take (&keys, g_strdup (quo_node_text (node, lock->key)));

  return quo_operand_take (node, quo_label_list_text (&keys));
}

/* Returns FALSE when the transaction has to wait, or was aborted and freed. */
static gboolean
get_lock (QuoNode           *node,
          Quo2pcState       *state,
          Quo2pcTransaction *transaction,
          gint64             key,
          gboolean           is_exclusive)
{
  guint from = 0;
  gint64 holder;

  transaction->wanted = key;
  transaction->wants_exclusive = is_exclusive;
  state->n_searches++;
  while ((holder = next_holder (state, transaction, &from)) != 0)
    if (waits_for (state, holder, transaction->id))
      {
        QUO_ANSWERED (node, RULE_BLOCKED, TRUE);
        QUO_ANSWERED (node, RULE_DEADLOCK, TRUE, holder, list_locks (node, state, holder),
                      list_locks (node, state, transaction->id));
        quo_node_note (node, NOTE_DEADLOCK, &(DeadlockNote) {
          .transaction = transaction->id, .key = key, .holder = holder
        });
        transaction->wanted = 0;
        quo_2pc_give_up (node, state, transaction);
        return FALSE;
      }
  from = 0;
  holder = next_holder (state, transaction, &from);
  if (QUO_CHECK (node, RULE_BLOCKED, holder != 0))
    {
      QUO_DID (node, RULE_LOCK_WAIT, holder);
      g_array_append_val (state->waiting, transaction->id);
      return FALSE;
    }

  transaction->wanted = 0;
  take_lock (node, state, transaction->id, key, is_exclusive, TRUE);

  return TRUE;
}

/* Returns what the transaction itself has written to the key, or NULL. */
static const char *
own_write (const Quo2pcTransaction *transaction,
           const char              *key)
{
  for (guint i = transaction->n_done; i-- > 0;)
    if (part_of (transaction, i)->is_write
        && strcmp (part_of (transaction, i)->key, key) == 0)
      return part_of (transaction, i)->value;

  return NULL;
}

/* Returns the latest write to the key, which may yet be aborted, or NULL. */
static const char *
unfinished_write (Quo2pcState *state,
                  gint64       key,
                  const char  *name)
{
  for (guint i = state->locks->len; i-- > 0;)
    {
      const Quo2pcLock *lock = lock_at (state, i);
      const Quo2pcTransaction *other = quo_commit_find (&state->site,
                                                        lock->transaction);

      if (lock->key == key && lock->is_exclusive && other != NULL && other->parts != NULL)
        return own_write (other, name);
    }

  return NULL;
}

/* Clients are spread over the participants that keep data. A sole participant is asked
 * even if a script has made it read-only since the transaction began. */
static guint
place_to_read (QuoNode                 *node,
               const Quo2pcTransaction *transaction)
{
  guint n_nodes = quo_node_n_nodes (node);
  guint place = (guint) MAX (0, transaction->client) % n_nodes;

  while (place == quo_node_index (node)
         || ((int) place == quo_2pc_options (node)->read_only && n_nodes > 2))
    place = (place + 1) % n_nodes;

  return place;
}

/* Asks for the next read, or under snapshot isolation for all of them at once. */
static void
fetch (QuoNode           *node,
       Quo2pcState       *state,
       Quo2pcTransaction *transaction)
{
  gboolean is_snapshot = quo_2pc_options (node)->isolation == ISOLATION_SNAPSHOT;
  g_autoptr (GString) keys = g_string_new (NULL);
  Fetch fields = { .transaction = transaction->id };

  g_assert (!part_of (transaction, transaction->n_done)->is_write);

  quo_result_append (keys, part_of (transaction, transaction->n_done)->key, ", ");
  for (guint i = transaction->n_done + 1; is_snapshot && i < transaction->parts->len; i++)
    if (!part_of (transaction, i)->is_write)
      quo_result_append (keys, part_of (transaction, i)->key, ", ");
  fields.keys = quo_node_intern (node, keys->str);
  quo_node_send (node, place_to_read (node, transaction), MESSAGE_FETCH, &fields);
  quo_commit_wait (node, &state->site, TIMER_VOTES,
                   quo_2pc_options (node)->vote_timeout, transaction->id);
}

/* Returns an operand with the values that the transaction has read so far. */
static gint64
list_reads (QuoNode                 *node,
            const Quo2pcTransaction *transaction)
{
  g_auto (QuoLabelList) reads = { 0 };

  for (guint i = 0; i < transaction->n_done; i++)
    if (!part_of (transaction, i)->is_write)
      {
        GString *read = g_string_new (NULL);

        quo_parts_add_answer (read, part_of (transaction, i)->key, part_of (transaction, i)->value);
        quo_label_list_take (&reads, g_string_free (read, FALSE));
      }

  return quo_operand_take (node, quo_label_list_text (&reads));
}

/* The first committer wins under snapshot isolation (Berenson et al. 1995). */
static gboolean
was_changed (QuoNode                 *node,
             Quo2pcState             *state,
             const Quo2pcTransaction *transaction,
             gint64                   key)
{
  return QUO_TEST (node, RULE_OVERTAKEN, quo_map_get (&state->changes, key), >,
                   transaction->began_after, list_reads (node, transaction));
}

/* Does the next part. Returns FALSE when the transaction waits, or was aborted and
 * freed. */
static gboolean
do_part (QuoNode           *node,
         Quo2pcState       *state,
         Quo2pcTransaction *transaction)
{
  Quo2pcIsolation isolation = quo_2pc_options (node)->isolation;
  QuoPart *part = part_of (transaction, transaction->n_done);
  gint64 key = quo_node_intern (node, part->key);
  const char *known = own_write (transaction, part->key);
  gboolean is_new_read = !part->is_write && known == NULL && part->value == NULL;
  /* A serializable transaction keeps its read locks to the end (Eswaran et al.
   * 1976). */
  gboolean needs_lock = part->is_write || (is_new_read && isolation == ISOLATION_SERIALIZABLE);

  QUO_DID (node, RULE_EACH_PART, key);
  if (!needs_lock)
    QUO_ANSWERED (node, RULE_BLOCKED, FALSE);
  else if (!get_lock (node, state, transaction, key, part->is_write))
    return FALSE;

  if (QUO_CHECK (node, RULE_IS_WRITE, part->is_write))
    {
      if ((isolation == ISOLATION_SNAPSHOT && was_changed (node, state, transaction, key))
          || QUO_CHECK (node, RULE_NOT_A_NUMBER,
                        !quo_parts_compute (transaction->parts, transaction->n_done)))
        {
          quo_2pc_give_up (node, state, transaction);
          return FALSE;
        }
      return TRUE;
    }

  if (is_new_read && isolation == ISOLATION_READ_UNCOMMITTED)
    known = unfinished_write (state, key, part->key);
  if (known != NULL)
    {
      g_free (part->value);
      part->value = g_strdup (known);
    }
  if (!QUO_CHECK (node, RULE_FETCH, part->value == NULL))
    return TRUE;
  fetch (node, state, transaction);

  return FALSE;
}

/* Works out the last write to each key, and the answer for the client. */
static void
sum_up (QuoNode           *node,
        Quo2pcTransaction *transaction)
{
  g_autoptr (GString) keys = g_string_new (NULL);
  g_autoptr (GString) values = g_string_new (NULL);
  g_autoptr (GString) answer = g_string_new (NULL);
  const char *last_value = "";

  g_assert (transaction->n_done == transaction->parts->len);

  for (guint i = 0; i < transaction->parts->len; i++)
    {
      const QuoPart *part = part_of (transaction, i);
      gboolean is_last = TRUE;

      if (!part->is_write)
        {
          quo_parts_add_answer (answer, part->key, part->value);
          continue;
        }
      for (guint j = i + 1; j < transaction->parts->len; j++)
        is_last &= !part_of (transaction, j)->is_write
                   || strcmp (part_of (transaction, j)->key, part->key) != 0;
      if (!is_last)
        continue;
      quo_result_append (keys, part->key, ", ");
      quo_result_append (values, part->value, ", ");
      last_value = part->value;
    }
  /* A single plain key comes with a plain value: see quo_2pc_set_changes (). */
  if (!quo_result_needs_quotes (keys->str, ", "))
    g_string_assign (values, last_value);
  transaction->key = keys->len > 0 ? quo_node_intern (node, keys->str) : 0;
  transaction->value = keys->len > 0 ? quo_node_intern (node, values->str) : 0;
  transaction->answer = quo_node_intern (node, answer->len > 0 ? answer->str
                                                               : "committed");
  if (quo_parts_have_sums (transaction->parts))
    quo_node_record_reads (node, (guint) transaction->client, transaction->serial,
                           transaction->answer);
}

static void
go_on (QuoNode           *node,
       Quo2pcState       *state,
       Quo2pcTransaction *transaction)
{
  gint64 id = transaction->id;

  g_assert (transaction->phase == PHASE_EXECUTING);

  while (transaction->n_done < transaction->parts->len)
    {
      if (!do_part (node, state, transaction))
        return;
      transaction->n_done++;
    }

  sum_up (node, transaction);
  if (!QUO_CHECK (node, RULE_ONLY_READ, transaction->key == 0))
    {
      state->prepare (node, state, transaction);
      return;
    }
  /* A transaction that only read has nothing to agree on. */
  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_COMMITTED);
  quo_2pc_execute_answer (node, state, transaction, TRUE);
  quo_commit_forget (&state->site, id);
  quo_2pc_execute_release (node, state, id);
}

/* Returns a list of one element, so that a comma in it is not taken for a separator. */
static gint64
as_list (QuoNode *node,
         gint64   element)
{
  g_autoptr (GString) list = g_string_new (NULL);

  quo_result_append (list, quo_node_text (node, element), ", ");

  return quo_node_intern (node, list->str);
}

/* Returns whether the new transaction has several parts, and has begun with them. */
gboolean
quo_2pc_execute_begin (QuoNode           *node,
                       Quo2pcState       *state,
                       Quo2pcTransaction *transaction)
{
  const ExecuteNote fields = {
    .transaction = transaction->id, .parts = transaction->value
  };

  if (!QUO_CHECK (node, RULE_HAS_PARTS, transaction->parts != NULL, transaction->id))
    {
      take_lock (node, state, transaction->id, transaction->key, TRUE, FALSE);
      if (transaction->client != QUO_NO_NODE && transaction->key != 0
          && quo_result_needs_quotes (quo_node_text (node, transaction->key), ", "))
        {
          transaction->key = as_list (node, transaction->key);
          transaction->value = as_list (node, transaction->value);
        }
      return FALSE;
    }

  transaction->began_after = state->n_changes;
  quo_node_note (node, NOTE_EXECUTE, &fields);
  quo_commit_set_phase (node, &state->site, &transaction->base, PHASE_EXECUTING);
  QUO_BEGIN (node, LISTING_EXECUTE, transaction->id);
  go_on (node, state, transaction);

  return TRUE;
}

/* Returns whether a transaction of several parts holds the key. */
gboolean
quo_2pc_execute_is_locked (Quo2pcState *state,
                           gint64       key)
{
  quo_each (const Quo2pcLock, lock, state->locks)
    {
      const Quo2pcTransaction *holder = quo_commit_find (&state->site,
                                                         lock->transaction);

      if (lock->key == key && holder != NULL && holder->parts != NULL)
        return TRUE;
    }

  return FALSE;
}

void
quo_2pc_execute_receive (QuoNode     *node,
                         Quo2pcState *state,
                         gint64       id,
                         gint64       values)
{
  Quo2pcTransaction *transaction = quo_commit_find (&state->site, id);
  const char *cursor = quo_node_text (node, values);
  gboolean is_awaited = transaction != NULL && transaction->phase == PHASE_EXECUTING
                        && transaction->wanted == 0;

  QUO_BEGIN (node, LISTING_EXECUTE, id);
  if (!is_awaited)
    {
      QUO_ANSWERED (node, RULE_LATE_VALUES, TRUE);
      return;
    }

  for (guint i = transaction->n_done; i < transaction->parts->len; i++)
    {
      QuoPart *part = part_of (transaction, i);
      g_autofree char *value = part->is_write ? NULL
                                              : quo_parts_take_value (&cursor, part->key);

      /* A second copy of an earlier answer is about another key, or about nothing. */
      if (i == transaction->n_done && QUO_CHECK (node, RULE_LATE_VALUES, value == NULL))
        return;
      if (part->value == NULL)
        part->value = g_steal_pointer (&value);
    }
  quo_commit_stop_waiting (node, &state->site, TIMER_VOTES, id);
  go_on (node, state, transaction);
}

/* Tells the client what it has read. A client that asks again learns only the
 * outcome. */
void
quo_2pc_execute_answer (QuoNode           *node,
                        Quo2pcState       *state,
                        Quo2pcTransaction *transaction,
                        gboolean           is_commit)
{
  g_auto (GStrv) keys = NULL;

  if (is_commit && transaction->key != 0)
    {
      keys = quo_result_split (quo_node_text (node, transaction->key), ", ");
      state->n_changes++;
      for (guint i = 0; keys[i] != NULL; i++)
        quo_map_set (&state->changes, quo_node_intern (node, keys[i]),
                     state->n_changes);
    }
  if (!is_commit || transaction->answer == 0)
    {
      quo_commit_answer (node, &state->site, &transaction->base, is_commit);
      return;
    }
  g_assert (transaction->client != QUO_NO_NODE);
  quo_commit_remember (&state->site, &transaction->base,
                       QUO_COMMIT_OUTCOME_COMMITTED);
  quo_node_reply (node, (guint) transaction->client, transaction->serial, QUO_STATUS_OK,
                  transaction->answer);
}

/* Releases a transaction's locks and resumes the waiting transactions, oldest first. */
void
quo_2pc_execute_release (QuoNode     *node,
                         Quo2pcState *state,
                         gint64       id)
{
  g_autoptr (GArray) waiting = state->waiting;

  for (guint i = state->locks->len; i-- > 0;)
    if (lock_at (state, i)->transaction == id)
      {
        gint64 key = lock_at (state, i)->key;
        gboolean is_shown = lock_at (state, i)->is_shown;
        gint64 holder = 0;

        g_array_remove_index (state->locks, i);
        if (!is_shown)
          continue;
        for (guint j = 0; j < state->locks->len && holder == 0; j++)
          if (lock_at (state, j)->key == key && lock_at (state, j)->is_shown)
            holder = lock_at (state, j)->transaction;
        if (holder != 0)
          quo_node_set_row (node, FIELD_LOCKS, key, (gint64[]) { holder });
        else
          quo_node_remove_row (node, FIELD_LOCKS, key);
      }

  state->waiting = g_array_new (FALSE, FALSE, sizeof (gint64));
  quo_each (const gint64, waiter, waiting)
    {
      Quo2pcTransaction *transaction = quo_commit_find (&state->site, *waiter);

      if (transaction != NULL && transaction->wanted != 0)
        {
          QUO_BEGIN (node, LISTING_EXECUTE, transaction->id);
          go_on (node, state, transaction);
        }
    }
}
