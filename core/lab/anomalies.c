/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "lab/anomalies-private.h"

#include "base/each.h"

#include <glib/gi18n-lib.h>

/* A read or a write, on its own or within a transaction. */
typedef struct
{
  guint32 operation;
  gboolean is_write;
  QuoValue key;
  QuoValue value;
  gint64 source_end; /* the last rank at which the value can have been written; -1 if never */
} Access;

static void
add_access (GArray *all, guint32 operation, guint8 kind, QuoValue key, QuoValue in, QuoValue out)
{
  gboolean is_write = kind != QUO_OPERATION_READ;
  Access access = { operation, is_write, key, is_write ? in : out, -1 };

  g_array_append_val (all, access);
}

static GArray *
list_accesses (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *p = quo_history_parts (history);
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Access));

  for (guint32 i = 0; i < o->n; i++)
    if (o->kind[i] != QUO_OPERATION_TRANSACTION)
      add_access (all, i, o->kind[i], o->key[i], o->argument[i], o->result[i]);
    else
      for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
        add_access (all, i, p->kind[k], p->key[k], p->argument[k], p->result[k]);

  return all;
}

static gboolean
is_acknowledged_write (const QuoOperations *o, const Access *access)
{
  return access->is_write && o->outcome[access->operation] == QUO_OUTCOME_OK;
}

static gboolean
is_later_read (const QuoOperations *o, const Access *read, const Access *write)
{
  return !read->is_write && read->key == write->key && o->outcome[read->operation] == QUO_OUTCOME_OK
         && o->end[write->operation] < o->call[read->operation];
}

/* If only one write can explain @read, that write took effect before any read of its value ended. */
static void
find_source (const QuoOperations *o, GArray *all, Access *read)
{
  gint64 first_read_end = G_MAXINT64;
  guint n_sources = 0;

  quo_each (const Access, other, all)
    {
      guint32 i = other->operation;

      if (other->key != read->key || other->value != read->value)
        continue;
      if (!other->is_write && o->outcome[i] == QUO_OUTCOME_OK)
        first_read_end = MIN (first_read_end, (gint64) o->end[i]);
      if (other->is_write && o->outcome[i] != QUO_OUTCOME_REFUSED
          && o->call[i] < o->end[read->operation])
        {
          read->source_end = MAX (read->source_end, (gint64) o->end[i]);
          n_sources++;
        }
    }
  if (n_sources == 1)
    read->source_end = MIN (read->source_end, first_read_end);
}

/* Whether a read returned a value that an acknowledged write had replaced before the read began. */
static gboolean
has_stale_read (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) all = list_accesses (history);

  quo_each (Access, read, all)
    if (!read->is_write)
      find_source (o, all, read);
  quo_each (const Access, write, all)
    quo_each (const Access, read, all)
      if (is_acknowledged_write (o, write) && is_later_read (o, read, write)
          && read->source_end < o->call[write->operation])
        return TRUE;

  return FALSE;
}

static gboolean
is_instance (const QuoVerdict *violation, QuoLabAnomaly anomaly)
{
  const char *id = violation->anomaly != NULL ? violation->anomaly : "";

  if (anomaly == QUO_LAB_LOST_UPDATE)
    return g_str_equal (id, "lost-update");
  if (anomaly == QUO_LAB_WRITE_SKEW)
    return g_str_has_prefix (id, "G2-item");

  return violation->reason != QUO_REASON_THIN_AIR && violation->reason != QUO_REASON_FUTURE_READ
         && violation->reason != QUO_REASON_DIRTY_READ;
}

/* Returns a sentence if @verdict shows @anomaly, and otherwise NULL. A violation is not enough,
 * because each model forbids several anomalies. No verdict shows a lost write, because a history
 * cannot distinguish it from a stale read. */
char *
quo_lab_describe_anomaly (QuoHistory *history, const QuoVerdict *verdict, QuoLabAnomaly anomaly)
{
  if (verdict->kind != QUO_VERDICT_VIOLATED || anomaly == QUO_LAB_LOST_WRITE)
    return NULL;
  /* Concurrent transactions, or a read of a write that is rolled back later, can violate a model
   * although no read misses an acknowledged write. */
  if (anomaly == QUO_LAB_STALE_READ && !has_stale_read (history))
    return NULL;

  return is_instance (verdict, anomaly) ? g_strdup (verdict->sentence) : NULL;
}

/* Whether @history has the anomaly, given that the experiment's model holds. Only a stale read can
 * satisfy its model. Read-your-writes limits the experiment to a client's own writes. */
gboolean
quo_lab_has_allowed_anomaly (QuoHistory *history, const QuoLabExperiment *experiment)
{
  return experiment->anomaly == QUO_LAB_STALE_READ
         && experiment->model != QUO_MODEL_READ_YOUR_WRITES && has_stale_read (history);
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
  quo_each (const Access, read, all)
    if (!read->is_write && read->key == key && o->outcome[read->operation] == QUO_OUTCOME_OK
        && o->called_at[read->operation] >= time)
      return TRUE;

  return FALSE;
}

/* Whether every key with an acknowledged write was read after the last fault that can lose data. */
gboolean
quo_lab_reads_after_faults (QuoRun *run)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  g_autoptr (GArray) all = list_accesses (quo_run_history (run));
  QuoTime fault = find_last_fault (quo_run_trace (run));

  quo_each (const Access, write, all)
    if (is_acknowledged_write (o, write) && !is_read_since (o, all, write->key, fault))
      return FALSE;

  return TRUE;
}

static gboolean
reads_after_write (QuoHistory *history, gboolean needs_same_client)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) all = list_accesses (history);

  quo_each (const Access, write, all)
    quo_each (const Access, read, all)
      if (is_acknowledged_write (o, write) && is_later_read (o, read, write)
          && (!needs_same_client || o->process[read->operation] == o->process[write->operation]))
        return TRUE;

  return FALSE;
}

/* Whether the transaction @operation overlaps a committed transaction that writes one of its
 * keys. */
static gboolean
has_conflict (const QuoOperations *o, GArray *all, guint32 operation)
{
  if (o->kind[operation] != QUO_OPERATION_TRANSACTION)
    return FALSE;

  quo_each (const Access, own, all)
    if (own->operation == operation)
      quo_each (const Access, other, all)
        if (other->operation != operation && other->key == own->key
            && is_acknowledged_write (o, other) && o->call[other->operation] < o->end[operation]
            && o->call[operation] < o->end[other->operation])
          return TRUE;

  return FALSE;
}

/* Whether @operation is a transaction that aborted while a conflicting one committed. That is how
 * a database prevents an anomaly, so it does not count as a failure of the experiment. */
gboolean
quo_lab_lost_conflict (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) all = NULL;

  if (o->outcome[operation] != QUO_OUTCOME_REFUSED)
    return FALSE;
  all = list_accesses (history);

  return has_conflict (o, all, operation);
}

static gboolean
has_decided_conflict (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) all = list_accesses (history);

  for (guint32 i = 0; i < o->n; i++)
    if (o->outcome[i] != QUO_OUTCOME_UNKNOWN && has_conflict (o, all, i))
      return TRUE;

  return FALSE;
}

/* Returns a sentence if @history could not have shown the anomaly, and otherwise NULL. */
const char *
quo_lab_find_vacuity (QuoHistory *history, const QuoLabExperiment *experiment)
{
  if (experiment->anomaly == QUO_LAB_LOST_UPDATE || experiment->anomaly == QUO_LAB_WRITE_SKEW)
    return has_decided_conflict (history)
             ? NULL
             : _ ("No transaction finished concurrently with a conflicting commit");
  if (experiment->model == QUO_MODEL_READ_YOUR_WRITES)
    return reads_after_write (history, TRUE)
             ? NULL
             : _ ("No client read a key after its own write to that key was acknowledged");

  return reads_after_write (history, FALSE)
           ? NULL
           : _ ("No read of a key succeeded after a write to that key was acknowledged");
}
