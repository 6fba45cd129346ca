/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Describes a transaction's read that is invalid in any order. The reader is T2 if another
 * transaction is involved, and T1 otherwise. */

#include "check/explain/explanation-private.h"

#include "base/gettext.h"
#include "base/sentences.h"

typedef struct
{
  QuoHistory *history;
  const char *anomaly;
  guint32 reader;
  guint32 other; /* the reader itself if there is no other */
  QuoValue key;
} Misread;

/* The first element that nobody wrote, or that occurs twice; QUO_VALUE_UNKNOWN if none does. */
static QuoValue
find_invalid_element (const Misread *self, QuoValue result, gboolean is_duplicate)
{
  guint32 n;
  const QuoValue *elements = quo_elements_of (self->history, &result, &n);
  g_auto (QuoIndex) known;

  quo_index_init (&known, n);
  for (guint32 i = 0; !is_duplicate && i < quo_history_operations (self->history)->n; i++)
    for (guint32 k = 0; k < quo_count_steps (self->history, i); k++)
      {
        QuoTransactionStep step = quo_step_at (self->history, i, k);

        if (step.kind != QUO_OPERATION_READ && step.key == self->key)
          quo_index_add (&known, step.value);
      }
  if (!is_duplicate && result == quo_history_initial (self->history, self->key))
    return QUO_VALUE_UNKNOWN;
  for (guint32 i = 0; i < n; i++)
    if (is_duplicate ? quo_index_add (&known, elements[i]) < i
                     : quo_index_find (&known, elements[i]) == QUO_NO_INDEX)
      return elements[i];

  return result == QUO_VALUE_NONE && !is_duplicate ? result : QUO_VALUE_UNKNOWN;
}

/* The latest of the reader's own earlier writes that its read at @nth does not end with. */
static QuoValue
find_unseen_write (const Misread *self, guint32 nth, QuoValue result)
{
  guint32 n;
  const QuoValue *elements = quo_elements_of (self->history, &result, &n);

  while (nth-- > 0)
    {
      QuoTransactionStep step = quo_step_at (self->history, self->reader, nth);

      if (step.kind == QUO_OPERATION_READ || step.key != self->key)
        continue;
      if (step.kind != QUO_OPERATION_APPEND)
        return step.value != result ? step.value : QUO_VALUE_UNKNOWN;
      if (n == 0 || elements[--n] != step.value)
        return step.value;
    }

  return QUO_VALUE_UNKNOWN;
}

/* A read of the list by the other transaction that disagrees with @result. */
static QuoValue
find_incompatible_list (const Misread *self, QuoValue result)
{
  guint32 n, n_other;
  const QuoValue *elements = quo_elements_of (self->history, &result, &n);

  for (guint32 k = 0; k < quo_count_steps (self->history, self->other); k++)
    {
      QuoTransactionStep step = quo_step_at (self->history, self->other, k);
      const QuoValue *others;

      if (step.kind != QUO_OPERATION_READ || step.key != self->key
          || step.value == QUO_VALUE_UNKNOWN)
        continue;
      others = quo_elements_of (self->history, &step.value, &n_other);
      for (guint32 i = 0; i < MIN (n, n_other); i++)
        if (elements[i] != others[i])
          return step.value;
    }

  return QUO_VALUE_UNKNOWN;
}

/* An abridged list may not show where it differs from the other. */
static char *
describe_incompatible (const Misread *self, const char *read, QuoValue result, QuoValue other)
{
  g_autofree char *text = quo_name_value (self->history, other);
  guint32 n, n_other, at = 0;
  const QuoValue *elements = quo_elements_of (self->history, &result, &n);
  const QuoValue *others = quo_elements_of (self->history, &other, &n_other);

  if (strstr (read, "…") == NULL && strstr (text, "…") == NULL)
    return g_strdup_printf (_ ("%s, but T1 read %s, and neither is a prefix of the other"), read,
                            text);
  while (elements[at] == others[at])
    at++;

  g_autofree char *own = quo_name_value (self->history, elements[at]);
  g_autofree char *theirs = quo_name_value (self->history, others[at]);

  return g_strdup_printf (_ ("%s, whose element %u is %s, but T1 read a list with %s there"), read,
                          at + 1, own, theirs);
}

/* A write of the other transaction that @result lacks, although it shows an earlier one. */
static QuoValue
find_later_write (const Misread *self, QuoValue result)
{
  guint32 seen = quo_find_write (self->history, self->other, self->key, result);
  guint32 last = quo_find_write (self->history, self->other, self->key, QUO_VALUE_UNKNOWN);

  return seen < last ? quo_step_at (self->history, self->other, last).value : QUO_VALUE_UNKNOWN;
}

/* Whether @result has an append of the other transaction without the one that preceded it. */
static gboolean
is_out_of_order (const Misread *self, QuoValue result)
{
  guint32 previous = 0;

  for (guint32 k = 0; k < quo_count_steps (self->history, self->other); k++)
    {
      QuoTransactionStep step = quo_step_at (self->history, self->other, k);
      guint32 place = quo_find_element (self->history, result, step.value);

      if (step.kind != QUO_OPERATION_APPEND || step.key != self->key)
        continue;
      if (place < previous)
        return TRUE;
      previous = place;
    }

  return FALSE;
}

/* Returns NULL unless the reader's read at @nth lacks an element that it read before an append. */
static char *
describe_shortened (const Misread *self, guint32 nth, const char *read)
{
  QuoValue result = quo_step_at (self->history, self->reader, nth).value;
  gboolean has_appended = FALSE;

  while (nth-- > 0)
    {
      QuoTransactionStep step = quo_step_at (self->history, self->reader, nth);
      const QuoValue *elements;
      guint32 n;

      has_appended |= step.key == self->key && step.kind == QUO_OPERATION_APPEND;
      if (!has_appended || step.key != self->key || step.kind != QUO_OPERATION_READ
          || step.value == QUO_VALUE_UNKNOWN)
        continue;
      elements = quo_elements_of (self->history, &step.value, &n);
      for (guint32 i = 0; i < n; i++)
        if (quo_find_element (self->history, result, elements[i]) == QUO_NO_STEP)
          {
            g_autofree char *name = quo_name_value (self->history, elements[i]);

            /* Translators: the first %s is as in “T1 read [2] from x”. */
            return g_strdup_printf (
              _ ("%s, without the element %s that it had read before its own append"), read, name);
          }
    }

  return NULL;
}

/* @read is as in "T2 read 1 from x". Returns NULL if that read does not show the anomaly. */
static char *
describe_read (const Misread *self, guint32 nth, const char *read)
{
  QuoValue result = quo_step_at (self->history, self->reader, nth).value;
  guint32 seen = quo_find_write (self->history, self->other, self->key, result);
  QuoValue value = QUO_VALUE_UNKNOWN;
  g_autofree char *text = NULL;
  const char *id = self->anomaly;

  if (g_str_equal (id, "append-order"))
    return is_out_of_order (self, result)
             ? g_strdup_printf (_ ("%s, which skips or reorders one of T1's appends"), read)
             : NULL;
  if ((g_str_equal (id, "future-read") && seen < nth)
      || (g_str_equal (id, "internal")
          && find_unseen_write (self, nth, result) == QUO_VALUE_UNKNOWN))
    id = "duplicate-elements";
  if (g_str_equal (id, "internal"))
    value = find_unseen_write (self, nth, result);
  else if (g_str_equal (id, "thin-air") || g_str_equal (id, "duplicate-elements"))
    value = find_invalid_element (self, result, !g_str_equal (id, "thin-air"));
  else if (g_str_equal (id, "incompatible-order"))
    value = find_incompatible_list (self, result);
  else if (g_str_equal (id, "G1b"))
    value = find_later_write (self, result);
  else if (seen != QUO_NO_STEP)
    value = quo_step_at (self->history, self->other, seen).value;
  if (value == QUO_VALUE_UNKNOWN)
    return g_str_equal (self->anomaly, "internal") ? describe_shortened (self, nth, read) : NULL;

  text = quo_name_value (self->history, value);
  /* Translators: in these sentences, the first %s is as in “T2 read 1 from x”. */
  if (g_str_equal (id, "internal"))
    return g_strdup_printf (_ ("%s after its own write of %s"), read, text);
  if (g_str_equal (id, "thin-air"))
    return g_strdup_printf (_ ("%s, but %s was never written to that key"), read, text);
  if (g_str_equal (id, "duplicate-elements"))
    return g_strdup_printf (_ ("%s, in which %s occurs twice"), read, text);
  if (g_str_equal (id, "incompatible-order"))
    return describe_incompatible (self, read, result, value);
  if (g_str_equal (id, "G1b"))
    {
      g_autofree char *writer = quo_name_transaction (self->history, self->other, 0);

      return g_strdup_printf (_ ("%s, an intermediate state of %s, which went on to write %s"),
                              read, writer, text);
    }
  if (g_str_equal (id, "G1a"))
    return g_strdup_printf (_ ("%s, but T1, which wrote %s, aborted"), read, text);

  return g_strdup_printf (_ ("%s before its own write of %s"), read, text);
}

static QuoValue
find_key (QuoHistory *history, const QuoVerdict *verdict)
{
  g_auto (QuoTransactions) transactions = { 0 };

  quo_transactions_init (&transactions, quo_isolation_of (history, verdict->model), history);
  for (guint i = 0; i < transactions.misreads->len; i++)
    {
      const QuoMisread *misread = &g_array_index (transactions.misreads, QuoMisread, i);

      if (misread->reader == verdict->culprit && g_str_equal (misread->anomaly, verdict->anomaly))
        return g_array_index (transactions.keys, QuoValue, misread->key);
    }

  return QUO_VALUE_UNKNOWN;
}

static Misread
misread_of (QuoHistory *history, const QuoVerdict *verdict)
{
  guint32 other
    = verdict->operations[verdict->n_operations > 1 && verdict->operations[0] == verdict->culprit];

  return (Misread){ history, verdict->anomaly, verdict->culprit, other,
                    verdict->n_edges > 0 ? verdict->edges[0].key : find_key (history, verdict) };
}

/* Returns the value of the first read that shows the anomaly, or QUO_VALUE_UNKNOWN. */
static QuoValue
find_misread_value (const Misread *self)
{
  for (guint32 i = 0; i < quo_count_steps (self->history, self->reader); i++)
    {
      QuoTransactionStep step = quo_step_at (self->history, self->reader, i);
      gboolean is_read = step.kind == QUO_OPERATION_READ && step.key == self->key;
      g_autofree char *sentence = is_read ? describe_read (self, i, "") : NULL;

      if (sentence != NULL)
        return step.value;
    }

  return QUO_VALUE_UNKNOWN;
}

/* An intermediate or future read names one write of its value. If an exercise has others, this
 * returns the sentences that rule them out too, and otherwise NULL. */
char *
quo_describe_other_writes (QuoHistory *history, const QuoVerdict *verdict)
{
  if (!g_str_equal (verdict->anomaly, "G1b") && !g_str_equal (verdict->anomaly, "future-read"))
    return NULL;

  Misread self = misread_of (history, verdict);
  QuoValue value = find_misread_value (&self);
  g_autofree char *reader = quo_name_transaction (history, self.reader, 0);
  g_autofree char *text = quo_name_value (history, value);
  g_autoptr (GString) sentences = g_string_new (NULL);

  for (guint32 i = 0; i < quo_history_operations (history)->n && value != QUO_VALUE_UNKNOWN; i++)
    {
      if (i == self.other || quo_find_write (history, i, self.key, value) == QUO_NO_STEP)
        continue;

      g_autofree char *writer = quo_name_transaction (history, i, 0);

      if (i == self.reader)
        quo_sentences_append_printf (sentences,
                                     _ ("%s writes %s itself, but only after that read."), reader,
                                     text);
      else
        quo_sentences_append_printf (sentences,
                                     _ ("%s writes %s too, but overwrites it before it commits."),
                                     writer, text);
    }

  return sentences->len > 0 ? g_strdup (sentences->str) : NULL;
}

char *
quo_describe_misread (QuoHistory *history, const QuoVerdict *verdict)
{
  Misread self = misread_of (history, verdict);
  g_autofree char *name = quo_name_transaction (history, self.reader, verdict->n_operations - 1);
  g_autofree char *key = quo_history_key_text (history, self.key);
  g_autofree char *steps = quo_describe_steps (history, self.reader);

  for (guint32 i = 0; i < quo_count_steps (history, self.reader); i++)
    {
      QuoTransactionStep step = quo_step_at (history, self.reader, i);
      g_autofree char *result = quo_name_value (history, step.value);
      /* Translators: a client or transaction, a value and a key. */
      g_autofree char *read = g_strdup_printf (_ ("%s read %s from %s"), name, result, key);
      char *sentence = NULL;

      if (step.kind == QUO_OPERATION_READ && step.key == self.key
          && step.value != QUO_VALUE_UNKNOWN)
        sentence = describe_read (&self, i, read);
      if (sentence != NULL)
        return sentence;
    }

  return g_strdup_printf (_ ("%s has an invalid read of %s in “%s”"), name, key, steps);
}
