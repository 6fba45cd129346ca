/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides whether a run could have shown an anomaly. */

#include "experiment/anomalies-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "run/verdicts.h"

static void
add_access (GArray *all, guint32 operation, guint8 kind, QuoValue key, QuoValue in, QuoValue out)
{
  gboolean is_write = kind != QUO_OPERATION_READ;
  QuoRecordedAccess access = { operation, is_write, key, is_write ? in : out };

  g_array_append_val (all, access);
}

/* Returns QuoRecordedAccess items in the order of the operations. */
GArray *
quo_experiment_list_accesses (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *p = quo_history_parts (history);
  GArray *all = g_array_new (FALSE, FALSE, sizeof (QuoRecordedAccess));

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] != QUO_OPERATION_TRANSACTION)
      add_access (all, i, o->kind[i], o->key[i], o->argument[i], o->result[i]);
    else
      for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
        add_access (all, i, p->kind[k], p->key[k], p->argument[k], p->result[k]);

  return all;
}

static gboolean
is_acknowledged_write (const QuoOperations *o, const QuoRecordedAccess *access)
{
  return access->is_write && o->outcome[access->operation] == QUO_OUTCOME_OK;
}

static gboolean
is_later_read (const QuoOperations *o,
               const QuoRecordedAccess *read,
               const QuoRecordedAccess *write)
{
  return !read->is_write && read->key == write->key && o->outcome[read->operation] == QUO_OUTCOME_OK
         && o->end[write->operation] < o->call[read->operation];
}

/* Returns the time of the last crash, restart or promotion, or 0. */
static QuoTime
find_last_fault (QuoTrace *trace)
{
  for (guint32 i = quo_trace_length (trace); i-- > 0;)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      if (event.kind == QUO_EVENT_CRASH || event.kind == QUO_EVENT_RESTART
          || event.kind == QUO_EVENT_COMMAND)
        return event.time;
    }

  return 0;
}

static gboolean
is_read_since (const QuoOperations *o, GArray *all, QuoValue key, QuoTime time)
{
  quo_each (const QuoRecordedAccess, read, all)
    if (!read->is_write && read->key == key && o->outcome[read->operation] == QUO_OUTCOME_OK
        && o->called_at[read->operation] >= time)
      return TRUE;

  return FALSE;
}

/* Whether every key with an acknowledged write was read after the last fault that can lose data. */
gboolean
quo_experiment_reads_after_faults (QuoRun *run)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  g_autoptr (GArray) all = quo_experiment_list_accesses (quo_run_history (run));
  QuoTime fault = find_last_fault (quo_run_trace (run));

  quo_each (const QuoRecordedAccess, write, all)
    if (is_acknowledged_write (o, write) && !is_read_since (o, all, write->key, fault))
      return FALSE;

  return TRUE;
}

/* Whether a read began after more than @n_writes writes to its key had been acknowledged for at
 * least @age. */
static gboolean
reads_after_writes (const QuoOperations *o, GArray *all, guint n_writes, QuoTime age)
{
  quo_each (const QuoRecordedAccess, read, all)
    {
      guint n = 0;

      quo_each (const QuoRecordedAccess, write, all)
        n += is_acknowledged_write (o, write) && is_later_read (o, read, write)
             && o->called_at[read->operation] - o->returned_at[write->operation] >= age;
      if (n > n_writes)
        return TRUE;
    }

  return FALSE;
}

/* Fills in the sets of keys. An experiment has fewer keys than a set has bits. */
static void
relate_sessions (const QuoOperations *o, GArray *all)
{
  guint n_keys = 0;

  quo_each (QuoRecordedAccess, access, all)
    {
      quo_each (const QuoRecordedAccess, other, all)
        if (other->key == access->key)
          access->bit |= other->bit;
      if (access->bit == 0)
        access->bit = G_GUINT64_CONSTANT (1) << (n_keys++ % 64);
    }
  quo_each (QuoRecordedAccess, access, all)
    quo_each (const QuoRecordedAccess, other, all)
      {
        if (o->process[other->operation] != o->process[access->operation]
            || o->outcome[other->operation] != QUO_OUTCOME_OK)
          continue;
        if (!other->is_write && other > access)
          access->read_later |= other->bit;
        else if (other < access && other->is_write)
          access->written |= other->bit;
        else if (other < access && other->value != QUO_VALUE_NONE)
          access->observed |= other->bit;
      }
}

/* Returns the keys on which @model constrains a client's reads after that client's @access. */
static guint64
find_constrained (GArray *all, const QuoRecordedAccess *access, QuoModel model)
{
  guint64 keys = 0;

  if (access->is_write)
    return quo_model_implies (model, QUO_MODEL_READ_YOUR_WRITES) ? access->bit : 0;
  quo_each (const QuoRecordedAccess, write, all)
    if (write->is_write && write->key == access->key && write->value == access->value)
      keys |= (quo_model_implies (model, QUO_MODEL_MONOTONIC_READS) ? write->bit : 0)
              | (quo_model_implies (model, QUO_MODEL_MONOTONIC_WRITES) ? write->written : 0)
              | (quo_model_implies (model, QUO_MODEL_WRITES_FOLLOW_READS) ? write->observed : 0);

  return keys;
}

/* Whether one of the session guarantees that @model implies applies to some read. */
static gboolean
tests_session (const QuoOperations *o, GArray *all, QuoModel model)
{
  relate_sessions (o, all);
  quo_each (const QuoRecordedAccess, access, all)
    if (o->outcome[access->operation] == QUO_OUTCOME_OK
        && (access->read_later & find_constrained (all, access, model)) != 0)
      return TRUE;

  return FALSE;
}

/* Whether a stale response to some read would have violated @model. The check of eventual
 * consistency is itself undecided without such a read. */
static gboolean
tests_model (QuoRun *run, GArray *all, QuoModel model)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  QuoCheckOptions options;

  quo_run_check_options (run, &options);
  if (model == QUO_MODEL_BOUNDED_TIME)
    return reads_after_writes (o, all, 0, options.staleness);
  if (model == QUO_MODEL_BOUNDED_VERSIONS)
    return reads_after_writes (o, all, options.n_versions, 0);

  return quo_model_implies (model, QUO_MODEL_EVENTUAL) || tests_session (o, all, model);
}

static gboolean
overlap (const QuoOperations *o, guint32 a, guint32 b)
{
  return a != b && o->call[a] < o->end[b] && o->call[b] < o->end[a];
}

/* Whether the transaction @operation overlaps a committed transaction that writes one of its
 * keys. */
static gboolean
has_conflict (const QuoOperations *o, GArray *all, guint32 operation)
{
  if (o->kind[operation] != QUO_OPERATION_TRANSACTION)
    return FALSE;

  quo_each (const QuoRecordedAccess, own, all)
    if (own->operation == operation)
      quo_each (const QuoRecordedAccess, other, all)
        if (other->key == own->key && is_acknowledged_write (o, other)
            && overlap (o, operation, other->operation))
          return TRUE;

  return FALSE;
}

/* Whether @operation is a transaction that aborted while a conflicting one committed. That is how
 * a database prevents an anomaly, so it does not count as a failure of the experiment. */
gboolean
quo_experiment_lost_conflict (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) all = NULL;

  if (o->outcome[operation] != QUO_OUTCOME_REFUSED)
    return FALSE;
  all = quo_experiment_list_accesses (history);

  return has_conflict (o, all, operation);
}

static gboolean
has_decided_conflict (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) all = quo_experiment_list_accesses (history);

  for (guint32 i = 0; i < o->n; i++)
    if (o->outcome[i] != QUO_OUTCOME_UNKNOWN && has_conflict (o, all, i))
      return TRUE;

  return FALSE;
}

/* Whether a concurrent operation with a known outcome reads or writes the key of @own. */
static gboolean
is_contended (const QuoOperations *o, GArray *all, const QuoRecordedAccess *own, gboolean is_write)
{
  quo_each (const QuoRecordedAccess, other, all)
    if (other->key == own->key && other->is_write == is_write
        && o->outcome[other->operation] != QUO_OUTCOME_UNKNOWN
        && overlap (o, own->operation, other->operation))
      return TRUE;

  return FALSE;
}

/* Both anomalies need a transaction that reads a key during another write to it. For a lost update,
 * the transaction writes that key. For write skew, it writes another key that is being read. */
static gboolean
tests_transactions (const QuoOperations *o, GArray *all, QuoExperimentAnomaly anomaly)
{
  quo_each (const QuoRecordedAccess, read, all)
    if (!read->is_write && is_contended (o, all, read, TRUE))
      quo_each (const QuoRecordedAccess, write, all)
        if (write->is_write && write->operation == read->operation
            && (anomaly == QUO_EXPERIMENT_LOST_UPDATE
                  ? write->key == read->key
                  : write->key != read->key && is_contended (o, all, write, FALSE)))
          return TRUE;

  return FALSE;
}

/* Returns a sentence if @run could not have shown the anomaly, and otherwise NULL. */
const char *
quo_experiment_find_vacuity (QuoRun *run, const QuoExperiment *experiment)
{
  QuoHistory *history = quo_run_history (run);
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) all = quo_experiment_list_accesses (history);

  if (experiment->anomaly == QUO_EXPERIMENT_LOST_UPDATE
      || experiment->anomaly == QUO_EXPERIMENT_WRITE_SKEW)
    {
      if (!has_decided_conflict (history))
        return _ ("No transaction finished concurrently with a conflicting commit");
      return tests_transactions (o, all, experiment->anomaly)
               ? NULL
               : _ (
                 "No concurrent transactions read and wrote keys in a way that allows the anomaly");
    }
  if (!reads_after_writes (o, all, 0, 0))
    return _ ("No read of a key succeeded after a write to that key was acknowledged");

  return tests_model (run, all, experiment->model)
           ? NULL
           : _ ("No read in the run could have violated the checked model");
}
