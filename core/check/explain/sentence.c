/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Why a history does not keep a model, in one sentence. */

#include "check/explain/explanation-private.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "check/explain/culprit.h"
#include "history/origin.h"

/* A write that is still invisible after this long is unlikely to be merely delayed. */
#define LOST_AFTER (5 * QUO_SECOND)

/* Looking for a stale read among more operations of a violation takes too long. */
#define N_OPERATIONS_FEW 256

/* Takes @details, which follow the anomaly's name. */
static void
tell (QuoVerdict *verdict,
      const char *anomaly,
      char       *details)
{
  verdict->anomaly = g_strdup (anomaly);
  verdict->sentence = g_strconcat (quo_name_anomaly (verdict).title, ": ", details, NULL);
  verdict->name_length = strlen (verdict->sentence) - strlen (details);
  g_free (details);
}

/* "bob read 1 from x", or "process 3 read 1" in a history without keys. */
char *
quo_name_read (QuoHistory *history,
               guint32     read)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *process = quo_history_process_text (history, o->process[read]);
  g_autofree char *key = quo_history_key_text (history, o->key[read]);
  g_autofree char *result = quo_name_value (history, o->result[read]);

  if (o->key[read] == QUO_VALUE_NONE)
    return g_strdup_printf (_("%s read %s"), process, result);

  /* Translators: a client, a value and a key. */
  return g_strdup_printf (_("%s read %s from %s"), process, result, key);
}

/* "process 3: read x → 1" */
static char *
name_operation (QuoHistory *history,
                guint32     operation)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *process = quo_history_process_text (history, o->process[operation]);
  g_autofree char *action = quo_describe_steps (history, operation);

  return g_strdup_printf ("%s: %s", process, action);
}

/* @read is the text of a read that missed @write, which another process performed. */
static char *
describe_missed_cause (QuoHistory *history,
                       const char *read,
                       guint32     write)
{
  g_autofree char *cause = name_operation (history, write);

  /* Translators: the first is as in “bob read 1 from x”, the second an operation. */
  return g_strdup_printf (_("%s, although “%s” causally precedes that read"), read, cause);
}

/* A workload names each value after its client, as in “writer.9”, so this sentence says which word
 * is a value. Returns NULL if @write has another kind of value. */
static char *
describe_stale_workload_read (QuoHistory *history,
                              guint32     read,
                              guint32     write)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *writer = quo_history_process_text (history, o->process[write]);
  g_autofree char *newer = quo_name_value (history, o->argument[write]);
  g_autofree char *stem = g_strconcat (writer, ".", NULL);

  if (strstr (newer, stem) == NULL || o->key[read] == QUO_VALUE_NONE
      || o->result[read] == QUO_VALUE_NONE)
    return NULL;

  g_autofree char *reader = quo_history_process_text (history, o->process[read]);
  g_autofree char *older = quo_name_value (history, o->result[read]);
  g_autofree char *key = quo_history_key_text (history, o->key[read]);

  return g_strdup_printf (_("%s read the old value %s from %s after %s had written %s"),
                          reader, older, key, writer, newer);
}

/* The read @stale has missed @write. */
static char *
describe_stale_read (QuoHistory *history,
                     guint32     stale,
                     guint32     write)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *read = quo_name_read (history, stale);
  g_autofree char *process = quo_history_process_text (history, o->process[write]);
  g_autofree char *value = NULL;

  if (o->kind[write] == QUO_OPERATION_REMOVE)
    return g_strdup_printf (_("%s after %s had deleted the value"), read, process);

  char *of_workload = describe_stale_workload_read (history, stale, write);

  if (of_workload != NULL)
    return of_workload;
  value = quo_name_value (history, o->argument[write]);

  /* Translators: as in “bob read 1 from x after alice had written 2”. */
  return g_strdup_printf (_("%s after %s had written %s"), read, process, value);
}

static gboolean
writes_value (const QuoOperations *o,
              guint32              i,
              QuoValue             key,
              QuoValue             value)
{
  return o->key[i] == key && quo_replaces_value (o, i)
         && (o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i]) == value;
}

/* The write of @verdict whose value the read returned, or QUO_NO_OPERATION.
 * Returns: how many there are; with more than one there is more to it. */
static guint
find_writer (const QuoOperations *o,
             const QuoVerdict    *verdict,
             guint32              read,
             guint32             *ret_writer)
{
  guint n = 0;

  *ret_writer = QUO_NO_OPERATION;
  for (guint32 i = 0; i < verdict->n_operations; i++)
    if (writes_value (o, verdict->operations[i], o->key[read], o->result[read]))
      {
        *ret_writer = verdict->operations[i];
        n++;
      }

  return n;
}

/* A write that came between the one that was read and the read. */
static guint32
replacement_of (QuoPrecedence *order,
                guint32        writer,
                guint32        read)
{
  const QuoOperations *o = quo_history_operations (order->history);
  const QuoVerdict *verdict = order->verdict;

  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      guint32 other = verdict->operations[i];

      if (other != writer && quo_replaces_value (o, other) && o->key[other] == o->key[read]
          && quo_precedes (order, other, read)
          && (writer == QUO_NO_OPERATION || quo_precedes (order, writer, other)))
        return other;
    }

  return QUO_NO_OPERATION;
}

/* Whether @step, of operation @i, may cancel the effect of @write, which @read missed. */
static gboolean
may_undo (QuoHistory         *history,
          guint32             i,
          QuoTransactionStep  step,
          guint32             write,
          guint32             read)
{
  const QuoOperations *o = quo_history_operations (history);

  switch (quo_history_object (history, step.key))
    {
    case QUO_OBJECT_REGISTER:
      return (step.kind == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : step.value) == o->result[read];
    case QUO_OBJECT_COUNTER:
      return o->call[i] > o->end[read]
             && (step.kind == QUO_OPERATION_WRITE || step.kind != o->kind[i]
                 || (quo_counter_amount (history, i) < 0) != (quo_counter_amount (history, write) < 0));
    case QUO_OBJECT_SET:
      return step.kind == QUO_OPERATION_WRITE || step.kind == QUO_OPERATION_CAS
             || (step.kind != o->kind[write] && step.value == o->argument[write]);
    default:
      return step.kind != QUO_OPERATION_APPEND;
    }
}

/* Returns the rank from which reads may rightly lack the effect of @write. Any update may
 * replace a register's value that has been read. */
static guint32
find_undoing (QuoHistory *history,
              guint32     write,
              guint32     read)
{
  const QuoOperations *o = quo_history_operations (history);
  gboolean is_register = quo_history_object (history, o->key[write]) == QUO_OBJECT_REGISTER;
  gboolean is_observed = FALSE;
  guint32 update = QUO_RANK_NEVER, undoing = QUO_RANK_NEVER;

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 k = 0; k < quo_count_steps (history, i); k++)
      {
        QuoTransactionStep step = quo_step_at (history, i, k);

        if (i == write || step.key != o->key[write] || o->end[i] < o->call[write]
            || o->outcome[i] == QUO_OUTCOME_REFUSED || step.kind == QUO_OPERATION_DIFFERS)
          continue;
        is_observed |= step.kind == QUO_OPERATION_READ
                         ? step.value == o->argument[write]
                         : step.kind == QUO_OPERATION_CAS && o->outcome[i] == QUO_OUTCOME_OK
                             && o->expected[i] == o->argument[write];
        if (step.kind == QUO_OPERATION_READ)
          continue;
        update = MIN (update, o->call[i]);
        if (may_undo (history, i, step, write, read))
          undoing = MIN (undoing, o->call[i]);
      }

  return is_register && is_observed ? update : undoing;
}

/* Whether the key's reads still miss @write as @read did, long after it was acknowledged and
 * before any other update could have undone it. */
static gboolean
is_lost (QuoHistory *history,
         guint32     write,
         guint32     read)
{
  const QuoOperations *o = quo_history_operations (history);
  gboolean is_removal = o->kind[write] == QUO_OPERATION_REMOVE
                        && quo_history_object (history, o->key[write]) == QUO_OBJECT_SET;
  gboolean is_element = is_removal || o->kind[write] == QUO_OPERATION_ADD
                        || o->kind[write] == QUO_OPERATION_APPEND;
  guint32 undoing = find_undoing (history, write, read);
  gboolean has_final_read = FALSE;

  /* The last reads of a prefix are not final. */
  if (quo_history_assumes (history, "prefix"))
    return FALSE;
  for (guint32 i = write; i < o->n && quo_history_has_timestamps (history); i++)
    if (o->kind[i] == QUO_OPERATION_READ && o->key[i] == o->key[read]
        && o->outcome[i] == QUO_OUTCOME_OK && o->result[i] != QUO_VALUE_UNKNOWN
        && o->called_at[i] - LOST_AFTER > o->returned_at[write])
      {
        if (is_element
              ? (quo_find_element (history, o->result[i], o->argument[write]) == QUO_NO_STEP)
                  == is_removal
              : o->result[i] != o->result[read])
          return FALSE;
        has_final_read |= o->end[i] < undoing;
      }

  return has_final_read;
}

/* Whether the process of @read had returned the same value before its read @earlier. */
static gboolean
was_read_before (const QuoOperations *o,
                 const QuoVerdict    *verdict,
                 guint32              read,
                 guint32              earlier)
{
  for (guint32 i = 0; verdict->operations[i] < earlier; i++)
    {
      guint32 first = verdict->operations[i];

      if (o->kind[first] == QUO_OPERATION_READ && o->key[first] == o->key[read]
          && o->process[first] == o->process[read] && o->result[first] == o->result[read])
        return TRUE;
    }

  return FALSE;
}

/* Tells of an earlier read that returned a newer value than @read did. @writer wrote the value
 * of @read, or is QUO_NO_OPERATION for the initial value. */
static gboolean
tell_of_regression (QuoPrecedence *order,
                    QuoVerdict    *verdict,
                    guint32        writer,
                    guint32        read)
{
  QuoHistory *history = order->history;
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < verdict->n_operations && verdict->n_operations <= N_OPERATIONS_FEW; i++)
    {
      guint32 earlier = verdict->operations[i];
      guint32 newer;
      g_autofree char *first = NULL;
      g_autofree char *second = NULL;

      if (o->kind[earlier] != QUO_OPERATION_READ || o->key[earlier] != o->key[read]
          || o->process[earlier] != o->process[read] || o->end[earlier] > o->call[read]
          || o->result[earlier] == o->result[read]
          || o->result[earlier] == quo_history_initial (history, o->key[read])
          || find_writer (o, verdict, earlier, &newer) != 1
          || (writer != QUO_NO_OPERATION && !quo_precedes (order, writer, newer)
              && !was_read_before (o, verdict, read, earlier)))
        continue;
      first = quo_name_read (history, earlier);
      second = quo_name_value (history, o->result[read]);
      /* Translators: as in “bob read 2 from x and then 1, which is older”. */
      tell (verdict, "non-monotonic-read",
            g_strdup_printf (_("%s and then %s, which is older"), first, second));
      return TRUE;
    }

  return FALSE;
}

/* @stale says that a read missed a write. */
static void
tell_of_miss (QuoVerdict *verdict,
              const char *stale,
              gboolean    is_final)
{
  if (is_final)
    tell (verdict, "lost-write",
          g_strdup_printf (_("%s, and that write was still missing more than 5 s later"), stale));
  else
    tell (verdict, "stale-read", g_strdup (stale));
}

static void
tell_of_stale (QuoPrecedence *order,
               QuoVerdict    *verdict,
               guint32        write,
               guint32        read)
{
  QuoHistory *history = order->history;
  const QuoOperations *o = quo_history_operations (history);
  gboolean is_direct = order->is_real_time
                       || (o->process[write] == o->process[read] && write < read);
  g_autofree char *wrong = quo_name_read (history, read);
  g_autofree char *stale = is_direct ? describe_stale_read (history, read, write)
                                     : describe_missed_cause (history, wrong, write);

  if (verdict->n_edges == 0 && is_direct)
    {
      const QuoEdge edges[] = {
        { write, read, order->is_real_time ? QUO_EDGE_REAL_TIME : QUO_EDGE_SESSION,
          QUO_VALUE_NONE },
        { read, write, QUO_EDGE_RW, o->key[read] }
      };

      verdict->edges = g_memdup2 (edges, sizeof edges);
      verdict->n_edges = G_N_ELEMENTS (edges);
    }
  tell_of_miss (verdict, stale, order->is_real_time && is_lost (history, write, read));
}

/* Returns the first operation of the whole history that writes the value of @read, preferring
 * those that did not fail. */
guint32
quo_find_first_writer (QuoHistory *history,
                       guint32     read)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 failed = QUO_NO_OPERATION;

  for (guint32 i = 0; i < o->n; i++)
    {
      if (o->kind[i] == QUO_OPERATION_TRANSACTION
            ? quo_find_write (history, i, o->key[read], o->result[read]) == QUO_NO_STEP
            : o->key[i] != o->key[read] || o->argument[i] != o->result[read]
                || (o->kind[i] != QUO_OPERATION_WRITE && o->kind[i] != QUO_OPERATION_CAS
                    && o->kind[i] != QUO_OPERATION_REMOVE))
        continue;
      if (o->outcome[i] != QUO_OUTCOME_REFUSED)
        return i;
      failed = MIN (failed, i);
    }

  return failed;
}

/* Tells of a read whose value had not been written when the read completed. A minimal violation
 * lacks failed and later writes, so the whole history is searched for them. */
static gboolean
tell_of_unwritten (QuoPrecedence *order,
                   QuoVerdict    *verdict,
                   guint32        read)
{
  QuoHistory *history = order->history;
  const QuoOperations *o = quo_history_operations (history);
  guint32 writer = quo_find_first_writer (history, read);
  gboolean has_failed = writer != QUO_NO_OPERATION && o->outcome[writer] == QUO_OUTCOME_REFUSED;
  gboolean is_future = writer != QUO_NO_OPERATION && !has_failed;
  g_autofree char *wrong = quo_name_read (history, read);
  g_autofree char *process
    = is_future ? quo_history_process_text (history, o->process[writer]) : NULL;
  g_autofree char *text = NULL;

  if (is_future && !quo_precedes (order, read, writer))
    return FALSE;
  if (is_future && !order->is_real_time && o->process[writer] != o->process[read])
    text = g_strdup_printf (_("%s, but that read causally precedes the write of that value by %s"),
                            wrong, process);
  else if (is_future)
    text = g_strdup_printf (_("%s before %s began writing that value"), wrong, process);
  else if (has_failed)
    text = g_strdup_printf (_("%s, but every write of that value failed"), wrong);
  else
    text = g_strdup_printf (_("%s, but that value was never written"), wrong);
  verdict->reason = is_future ? QUO_REASON_FUTURE_READ : QUO_REASON_THIN_AIR;
  tell (verdict, is_future ? "future-read" : has_failed ? "aborted-read" : "thin-air",
        g_steal_pointer (&text));

  return TRUE;
}

/* Tells of one read that cannot be right, when that is all there is to it. */
static gboolean
tell_of_read (QuoPrecedence *order,
              QuoVerdict    *verdict,
              guint32        read)
{
  QuoHistory *history = order->history;
  const QuoOperations *o = quo_history_operations (history);
  guint32 writer;
  guint n_writers = find_writer (o, verdict, read, &writer);
  gboolean is_initial = o->result[read] == quo_history_initial (history,
                                                               o->key[read]);
  guint32 other = replacement_of (order, writer, read);
  g_autofree char *wrong = NULL;

  if (o->result[read] != QUO_VALUE_UNKNOWN
      && (o->result[read] & QUO_VALUE_LIST) != 0)
    {
      /* Causality lets concurrent values stand side by side. */
      if (verdict->model != QUO_MODEL_SEQUENTIAL
          && quo_model_implies (QUO_MODEL_SEQUENTIAL, verdict->model))
        return FALSE;
      wrong = quo_name_read (history, read);
      tell (verdict, "conflicting-values",
            g_strdup_printf (_("%s instead of a single value"), wrong));
      return TRUE;
    }
  /* A write that follows the only writer has also replaced an equal initial value. */
  if (n_writers + is_initial > 1 && (n_writers > 1 || other == QUO_NO_OPERATION))
    return FALSE;
  if (n_writers + is_initial == 0 || (writer != QUO_NO_OPERATION && quo_precedes (order, read, writer)))
    return tell_of_unwritten (order, verdict, read);
  if (other == QUO_NO_OPERATION)
    return tell_of_regression (order, verdict, writer, read);

  verdict->reason = is_initial ? QUO_REASON_LOST_WRITE : QUO_REASON_STALE_READ;
  if (verdict->model != QUO_MODEL_MONOTONIC_READS
      || !tell_of_regression (order, verdict, writer, read))
    tell_of_stale (order, verdict, other, read);

  return TRUE;
}

/* Takes @addition, a sentence that follows that of @verdict. */
static void
tell_more (QuoVerdict *verdict,
           char       *addition)
{
  g_autofree char *sentence = verdict->sentence;

  verdict->sentence = quo_join_sentences (sentence, addition);
  g_free (addition);
}

/* Names the elements that the culprit lacks, unless the sentence about @write shows them all. */
static void
tell_of_lost_elements (QuoPrecedence *order,
                       QuoVerdict    *verdict,
                       guint32        write)
{
  QuoHistory *history = order->history;
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *result = quo_brief_value (history, o->result[verdict->culprit]);
  g_autofree char *element = quo_name_value (history, o->argument[write]);
  g_autofree char *list = NULL;
  guint n = 0;

  if (order->is_real_time)
    list = quo_list_lost_elements (history, verdict->culprit, &n);
  if (n > 1)
    tell_more (verdict, g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE, "The result lacks %u acknowledged element: %s",
                   "The result lacks %u acknowledged elements: %s", n), n, list));
  else if (g_str_has_prefix (result, "[…")
           && !quo_has_element (history, verdict->culprit, o->argument[write]))
    tell_more (verdict, g_strdup_printf (_("The result lacks %s"), element));
}

static void
tell_of_counter_bound (QuoHistory *history,
                       QuoVerdict *verdict)
{
  gint64 bound;
  gboolean is_low = quo_find_counter_bound (history, verdict->culprit, 1, &bound);
  g_autofree char *text = NULL;

  if (!is_low && !quo_find_counter_bound (history, verdict->culprit, -1, &bound))
    return;
  text = g_strdup_printf ("%" G_GINT64_FORMAT, bound);
  tell_more (verdict, g_strdup_printf (is_low ? _("The counter was at least %s")
                                              : _("The counter was at most %s"), text));
}

/* A sum does not show which updates it lacks, unless there is only one or @write makes up the whole
 * difference. */
static gboolean
is_evidently_missed (QuoPrecedence *order,
                     guint32        write)
{
  QuoHistory *history = order->history;
  const QuoOperations *o = quo_history_operations (history);
  guint32 read = order->verdict->culprit;
  gint64 amount, bound;
  guint n_updates = 0;

  if (quo_history_object (history, o->key[read]) != QUO_OBJECT_COUNTER)
    return TRUE;
  amount = quo_counter_amount (history, write);
  for (guint32 i = 0; i < order->verdict->n_operations; i++)
    n_updates += o->kind[order->verdict->operations[i]] != QUO_OPERATION_READ;

  return n_updates == 1
         || (quo_find_counter_bound (history, read, amount > 0 ? 1 : -1, &bound)
             && bound - quo_counter_amount (history, read) == amount);
}

/* Tells of a change that the culprit's set, list or counter lacks. */
static gboolean
tell_of_missed (QuoPrecedence *order,
                QuoVerdict    *verdict)
{
  QuoHistory *history = order->history;
  const QuoOperations *o = quo_history_operations (history);
  guint32 read = verdict->culprit, write = quo_find_omission (order);
  g_autofree char *wrong = NULL;
  g_autofree char *change = NULL;
  g_autofree char *stale = NULL;
  gboolean is_final;

  if (write == QUO_NO_OPERATION)
    return FALSE;
  is_final = order->is_real_time && is_lost (history, write, read);
  if (verdict->reason == QUO_REASON_DIVERGED && !is_final)
    return FALSE;
  wrong = quo_name_read (history, read);
  change = name_operation (history, write);
  if (order->is_real_time || (o->process[write] == o->process[read] && write < read))
    /* Translators: the first is as in “bob read 1 from x”, the second an operation. */
    stale = g_strdup_printf (_("%s after “%s” had completed"), wrong, change);
  else
    stale = describe_missed_cause (history, wrong, write);
  if (is_evidently_missed (order, write))
    tell_of_miss (verdict, stale, is_final);
  else
    /* Translators: %s is as in “bob read 1 from x”. */
    tell (verdict, is_final ? "lost-write" : "stale-read",
          g_strdup_printf (_("%s, which lacks some of the updates that had completed"), wrong));
  if (quo_history_object (history, o->key[read]) != QUO_OBJECT_COUNTER)
    tell_of_lost_elements (order, verdict, write);
  else if (order->is_real_time)
    tell_of_counter_bound (history, verdict);

  return TRUE;
}

/* Tells of an element that the culprit's client had read before, and that nobody removed. */
static gboolean
tell_of_vanished (QuoHistory *history,
                  QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoValue vanished;
  guint32 earlier = quo_find_vanished (history, verdict, &vanished);

  if (earlier == QUO_NO_OPERATION)
    return FALSE;

  g_autofree char *first = quo_name_read (history, earlier);
  g_autofree char *second = quo_name_value (history, o->result[verdict->culprit]);
  g_autofree char *element = quo_name_value (history, vanished);

  /* Translators: as in “bob read [1 2] from x and then [1], which lacks 2”. */
  tell (verdict, "non-monotonic-read",
        g_strdup_printf (_("%s and then %s, which lacks %s"), first, second, element));

  return TRUE;
}

/* Tells of a write that is concurrent with the write of the culprit's result. A read between the
 * latter and the culprit shows that it took effect later. */
static gboolean
tell_of_observed (QuoPrecedence *order,
                  QuoVerdict    *verdict)
{
  const QuoOperations *o = quo_history_operations (order->history);
  guint32 read = verdict->culprit, older, newer;

  if (!order->is_real_time || o->kind[read] != QUO_OPERATION_READ
      || quo_history_object (order->history, o->key[read]) != QUO_OBJECT_REGISTER
      || find_writer (o, verdict, read, &older) != 1)
    return FALSE;
  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      guint32 witness = verdict->operations[i];

      if (o->kind[witness] == QUO_OPERATION_READ && o->key[witness] == o->key[read]
          && find_writer (o, verdict, witness, &newer) == 1 && newer != older
          && quo_precedes (order, older, witness) && quo_precedes (order, witness, read)
          && o->outcome[newer] == QUO_OUTCOME_OK && o->end[newer] < o->call[read])
        {
          tell_of_stale (order, verdict, newer, read);
          return TRUE;
        }
    }

  return FALSE;
}

/* Tells of the culprit, which is the first operation that cannot be linearized. */
static void
tell_of_impasse (QuoHistory            *history,
                 const QuoCheckOptions *options,
                 QuoVerdict            *verdict)
{
  const QuoOperations *o = quo_history_operations (history);
  guint32 culprit = verdict->culprit;
  QuoBudget budget = quo_check_budget (options);
  g_auto (QuoImpasse) impasse = { 0 };
  g_autofree char *operation = name_operation (history, culprit);
  g_autofree char *reason = quo_describe_wrong_state (history, culprit);
  g_autofree char *wrong = NULL;

  if (quo_history_parts (history)->n == 0
      && quo_history_object (history, o->key[culprit]) == QUO_OBJECT_REGISTER)
    quo_impasse_init (&impasse, history, culprit, &budget);
  if (reason == NULL)
    reason = quo_impasse_values_text (&impasse, history);
  if (reason == NULL)
    {
      tell (verdict, "impossible-result",
            g_strdup_printf (_("“%s” is the first operation that cannot be linearized"), operation));
      return;
    }
  wrong = o->kind[culprit] == QUO_OPERATION_READ ? quo_name_read (history, culprit)
                                                 : g_strdup_printf (_("“%s” completed"), operation);
  /* Translators: as in “bob read 1 from x, but the only possible value was 2”. */
  tell (verdict, impasse.is_stale ? "stale-read" : "impossible-result",
        g_strdup_printf (_("%s, but %s"), wrong, reason));
}

/* Tells of an element of the culprit's result that no order of the operations can produce. */
static gboolean
tell_of_element (QuoHistory *history,
                 QuoVerdict *verdict)
{
  const char *anomaly;
  g_autofree char *reason = quo_describe_wrong_element (history, verdict->culprit, &anomaly);
  g_autofree char *operation = NULL;

  if (reason == NULL)
    return FALSE;
  operation = name_operation (history, verdict->culprit);
  /* Translators: as in ““bob: read x → [1 7]” completed, but 7 was never added”. */
  tell (verdict, anomaly, g_strdup_printf (_("“%s” completed, but %s"), operation, reason));

  return TRUE;
}

static gboolean
tell_of_incomparable (QuoHistory *history,
                      QuoVerdict *verdict)
{
  QuoValue extra[2];
  guint32 other = quo_find_incomparable_read (history, verdict, extra);
  g_autofree char *first = NULL;
  g_autofree char *second = NULL;
  g_autofree char *a = NULL;
  g_autofree char *b = NULL;

  if (other == QUO_NO_OPERATION)
    return FALSE;
  first = quo_name_read (history, other);
  second = quo_name_read (history, verdict->culprit);
  a = quo_name_value (history, extra[0]);
  b = quo_name_value (history, extra[1]);
  /* Translators: the first two are as in “bob read [1] from x”, the others are elements. */
  tell (verdict, "no-order", g_strdup_printf (
    _("%s and %s. Only the first result contains %s, and only the second contains %s, so neither "
      "read can come first"), first, second, a, b));

  return TRUE;
}

/* For a violated version bound on a register, returns the writes that an operation missed and then
 * that operation. Returns NULL for other violations. */
GArray *
quo_find_lagging (QuoHistory            *history,
                  const QuoCheckOptions *options,
                  const QuoVerdict      *verdict)
{
  g_autoptr (QuoHistory) part = NULL;
  g_autoptr (GArray) found = g_array_new (FALSE, FALSE, sizeof (guint32));
  QuoBudget budget = quo_check_budget (options);
  const QuoOperations *o = quo_history_operations (history);
  g_auto (QuoFinding) finding;
  guint32 last;

  quo_finding_init (&finding);
  if (verdict->model != QUO_MODEL_BOUNDED_VERSIONS || quo_missed_is_defined (history))
    return NULL;
  part = quo_history_select (history, verdict->operations, verdict->n_operations);
  quo_search_bounded_versions (part, options, &budget, &finding);
  if (finding.kind != QUO_VERDICT_VIOLATED || finding.core->len <= (guint64) options->n_versions + 1)
    return NULL;
  for (guint i = finding.core->len - (guint) options->n_versions - 2; i < finding.core->len; i++)
    g_array_append_val (found, verdict->operations[g_array_index (finding.core, guint32, i)]);
  last = g_array_index (found, guint32, found->len - 1);

  return o->end[g_array_index (found, guint32, 0)] < o->call[last] ? g_steal_pointer (&found) : NULL;
}

static gboolean
tell_of_lag (QuoHistory            *history,
             const QuoCheckOptions *options,
             QuoVerdict            *verdict)
{
  g_autoptr (GArray) lagging = quo_find_lagging (history, options, verdict);
  g_autofree char *operation = NULL;

  if (lagging == NULL)
    return FALSE;
  verdict->culprit = g_array_index (lagging, guint32, lagging->len - 1);
  operation = name_operation (history, verdict->culprit);
  tell (verdict, "stale-read", g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE, "“%s” observed a value that was at least %u version old",
                 "“%s” observed a value that was at least %u versions old", lagging->len - 1),
    operation, lagging->len - 1));

  return TRUE;
}

static void
tell_of_conflict (QuoVerdict *verdict,
                  const char *last)
{
  guint32 n = verdict->n_operations;

  tell (verdict, "no-order", g_strdup_printf (
    verdict->model == QUO_MODEL_SEQUENTIAL
      ? g_dngettext (GETTEXT_PACKAGE, "no order explains the result of %u operation: “%s”",
                     "no total order of these %u operations respects the order of each process "
                     "and explains every result, including that of “%s”", n)
      : g_dngettext (GETTEXT_PACKAGE, "%u operation has an impossible result: “%s”",
                     "%u operations have conflicting results, including “%s”", n),
    n, last));
}

/**
 * quo_explain_in_words:
 * @history: what was judged
 * @options: those of the check
 * @first_failure: the operation of @verdict that is the first that cannot be linearized, or
 *   %QUO_NO_OPERATION
 * @verdict: (inout): a violation with its operations; gets a sentence, the culprit,
 *   the anomaly and a closer reason
 */
void
quo_explain_in_words (QuoHistory            *history,
                      const QuoCheckOptions *options,
                      guint32                first_failure,
                      QuoVerdict            *verdict)
{
  const QuoOperations *o = quo_history_operations (history);
  gboolean is_monotonic = verdict->model == QUO_MODEL_MONOTONIC_READS;
  g_auto (QuoPrecedence) order;
  g_autofree char *last = NULL;
  g_autofree char *impossible = NULL;

  quo_precedence_init (&order, history, verdict);
  g_clear_pointer (&verdict->sentence, g_free);
  verdict->culprit = first_failure != QUO_NO_OPERATION ? first_failure
                                                       : quo_find_culprit (history, verdict);
  if (verdict->n_operations > N_OPERATIONS_FEW && first_failure != QUO_NO_OPERATION
      && quo_history_object (history, o->key[first_failure]) == QUO_OBJECT_REGISTER)
    {
      tell_of_impasse (history, options, verdict);
      return;
    }
  for (guint32 i = 0; i < verdict->n_operations && verdict->reason != QUO_REASON_DIVERGED
                      && (order.is_real_time || verdict->n_operations <= N_OPERATIONS_FEW); i++)
    if (o->kind[verdict->operations[i]] == QUO_OPERATION_READ
        && (verdict->n_operations <= N_OPERATIONS_FEW || verdict->operations[i] == verdict->culprit)
        && quo_history_object (history, o->key[verdict->operations[i]])
             == QUO_OBJECT_REGISTER
        && tell_of_read (&order, verdict, verdict->operations[i]))
      {
        verdict->culprit = verdict->operations[i];
        return;
      }

  if (tell_of_element (history, verdict))
    return;
  last = name_operation (history, verdict->culprit);
  if ((impossible = quo_describe_impossible_read (&order, options)) != NULL)
    {
      g_autofree char *read = quo_name_read (history, verdict->culprit);

      verdict->reason = QUO_REASON_THIN_AIR;
      tell (verdict, "thin-air", g_strdup_printf (_("%s, but %s"), read, impossible));
      return;
    }
  if ((is_monotonic && tell_of_vanished (history, verdict)) || tell_of_missed (&order, verdict))
    return;
  if (verdict->reason == QUO_REASON_DIVERGED)
    {
      tell (verdict, "diverged", g_strdup_printf (
        _("the result of “%s” still differs from other reads after all writes have "
          "stopped"), last));
      return;
    }
  if (tell_of_vanished (history, verdict) || tell_of_incomparable (history, verdict)
      || (first_failure != QUO_NO_OPERATION && tell_of_observed (&order, verdict)))
    return;
  if (first_failure != QUO_NO_OPERATION)
    tell_of_impasse (history, options, verdict);
  else if (!tell_of_lag (history, options, verdict))
    tell_of_conflict (verdict, last);
}
