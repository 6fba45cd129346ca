/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds and describes the reads and writes within operations. */

#include "check/steps.h"
#include "base/gettext.h"
#include "history/classroom/classroom.h"
#include "history/origin.h"

#include <string.h>

/* The end of a list identifies its version, so the start is elided. */
#define N_ELEMENTS_SHOWN 6

/**
 * quo_count_steps:
 *
 * Returns: the number of reads and writes of a transaction; 1 for any other operation
 */
guint32
quo_count_steps (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);

  return o->kind[operation] == QUO_OPERATION_TRANSACTION ? o->n_parts[operation] : 1;
}

QuoTransactionStep
quo_step_at (QuoHistory *history, guint32 operation, guint32 nth)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);
  guint32 part = o->first_part[operation] + nth;

  if (o->kind[operation] != QUO_OPERATION_TRANSACTION)
    return (QuoTransactionStep){ o->kind[operation], o->key[operation],
                                 o->kind[operation] == QUO_OPERATION_READ
                                   ? o->result[operation]
                                   : o->argument[operation] };

  return (QuoTransactionStep){ parts->kind[part], parts->key[part],
                               parts->kind[part] == QUO_OPERATION_READ ? parts->result[part]
                                                                       : parts->argument[part] };
}

static gboolean
is_list (QuoValue value)
{
  return value != QUO_VALUE_UNKNOWN && (value & QUO_VALUE_LIST) != 0;
}

/* Returns the elements of *@value. A scalar is its own only element, and an empty or unknown value
 * has none. */
const QuoValue *
quo_elements_of (QuoHistory *history, const QuoValue *value, guint32 *ret_n)
{
  *ret_n = *value != QUO_VALUE_NONE && *value != QUO_VALUE_UNKNOWN;

  return is_list (*value) ? quo_history_list (history, *value, ret_n) : value;
}

/* The position of @element in @result, or QUO_NO_STEP. A scalar is its own only element. */
guint32
quo_find_element (QuoHistory *history, QuoValue result, QuoValue element)
{
  guint32 n = 1;
  const QuoValue *elements = is_list (result) ? quo_history_list (history, result, &n) : &result;

  while (n > 0 && elements[n - 1] != element)
    n--;

  return n > 0 ? n - 1 : QUO_NO_STEP;
}

/* The last write of @key whose value is in @value, which may be QUO_VALUE_UNKNOWN for any. */
guint32
quo_find_write (QuoHistory *history, guint32 transaction, QuoValue key, QuoValue value)
{
  for (guint32 i = quo_count_steps (history, transaction); i-- > 0;)
    {
      QuoTransactionStep step = quo_step_at (history, transaction, i);

      if (step.kind != QUO_OPERATION_READ && step.key == key
          && (value == QUO_VALUE_UNKNOWN
              || quo_find_element (history, value, step.value) != QUO_NO_STEP))
        return i;
    }

  return QUO_NO_STEP;
}

static gboolean
is_read_of (QuoTransactionStep step, QuoValue key)
{
  return step.kind == QUO_OPERATION_READ && step.key == key && step.value != QUO_VALUE_UNKNOWN;
}

/* The first read by @reader that observed a write of @key by @writer. */
guint32
quo_find_read_of (QuoHistory *history, guint32 reader, guint32 writer, QuoValue key)
{
  for (guint32 i = 0; i < quo_count_steps (history, reader); i++)
    {
      QuoTransactionStep step = quo_step_at (history, reader, i);

      if (is_read_of (step, key)
          && quo_find_write (history, writer, key, step.value) != QUO_NO_STEP)
        return i;
    }

  return QUO_NO_STEP;
}

/* The first read of @key by @reader that observed no write by @writer. */
guint32
quo_find_read_without (QuoHistory *history, guint32 reader, guint32 writer, QuoValue key)
{
  for (guint32 i = 0; i < quo_count_steps (history, reader); i++)
    {
      QuoTransactionStep step = quo_step_at (history, reader, i);

      if (is_read_of (step, key)
          && quo_find_write (history, writer, key, step.value) == QUO_NO_STEP)
        return i;
    }

  return QUO_NO_STEP;
}

/* The last value that another transaction had written when @transaction first read @key. */
static QuoValue
version_read (QuoHistory *history, guint32 transaction, QuoValue key, guint32 *ret_step)
{
  guint32 n_own = 0;

  for (*ret_step = 0; *ret_step < quo_count_steps (history, transaction); ++*ret_step)
    {
      QuoTransactionStep step = quo_step_at (history, transaction, *ret_step);
      const QuoValue *elements;
      guint32 n;

      n_own += step.key == key && step.kind != QUO_OPERATION_READ;
      if (!is_read_of (step, key))
        continue;
      if (!is_list (step.value))
        return n_own == 0 ? step.value : QUO_VALUE_UNKNOWN;
      elements = quo_history_list (history, step.value, &n);
      return n > n_own ? elements[n - n_own - 1] : QUO_VALUE_NONE;
    }

  return QUO_VALUE_UNKNOWN;
}

/* The read of @a if @a and @b both read the same version of @key and both wrote the key. */
guint32
quo_find_common_read (QuoHistory *history, guint32 a, guint32 b, QuoValue key)
{
  guint32 read, other;
  QuoValue version = version_read (history, a, key, &read);

  if (version == QUO_VALUE_UNKNOWN || version != version_read (history, b, key, &other)
      || quo_find_write (history, a, key, QUO_VALUE_UNKNOWN) == QUO_NO_STEP
      || quo_find_write (history, b, key, QUO_VALUE_UNKNOWN) == QUO_NO_STEP)
    return QUO_NO_STEP;

  return read;
}

char *
quo_brief_value (QuoHistory *history, QuoValue value)
{
  GString *text = g_string_new (NULL);
  const QuoValue *elements;
  guint32 n;

  if (!is_list (value))
    {
      quo_history_describe_value (history, value, text);
      return g_string_free (text, FALSE);
    }
  elements = quo_history_list (history, value, &n);
  g_string_append (text, n > N_ELEMENTS_SHOWN ? "[… " : "[");
  for (guint32 i = n - MIN (n, N_ELEMENTS_SHOWN); i < n; i++)
    {
      quo_history_describe_value (history, elements[i], text);
      g_string_append (text, i + 1 < n ? " " : "");
    }
  g_string_append_c (text, ']');
  /* Different results can end alike. The steps of transactions have no room for the size. */
  if (n > N_ELEMENTS_SHOWN && quo_history_parts (history)->n == 0)
    {
      g_string_append_printf (g_string_append (text, " ("),
                              g_dngettext (GETTEXT_PACKAGE, "%u element", "%u elements", n), n);
      g_string_append_c (text, ')');
    }

  return g_string_free (text, FALSE);
}

/* A value as a sentence names it. */
char *
quo_name_value (QuoHistory *history, QuoValue value)
{
  g_autofree char *text = quo_brief_value (history, value);

  if (value == QUO_VALUE_NONE)
    return g_strdup (_ ("an empty value"));

  /* An unquoted word would read as part of the sentence. */
  return g_unichar_isalpha (g_utf8_get_char (text)) ? g_strdup_printf (_ ("“%s”"), text)
                                                    : g_steal_pointer (&text);
}

/* A value with spaces is quoted, so that it has a visible end. */
static char *
describe_operand (QuoHistory *history, QuoValue value)
{
  g_autofree char *text = quo_brief_value (history, value);

  return strchr (text, ' ') != NULL ? quo_name_value (history, value) : g_steal_pointer (&text);
}

/* Like quo_history_describe(), but a number is never left next to another without a label. */
static char *
describe_operation (QuoHistory *history, guint32 i)
{
  const QuoOperations *o = quo_history_operations (history);
  const char *id = quo_operation_verb (o->kind[i]);
  gboolean has_key = o->key[i] != QUO_VALUE_NONE;
  g_autofree char *key = has_key ? quo_history_key_text (history, o->key[i]) : NULL;
  g_autofree char *action = g_strjoin (" ", id, key, NULL);
  g_autofree char *argument = describe_operand (history, o->argument[i]);
  g_autofree char *expected = describe_operand (history, o->expected[i]);
  g_autofree char *result = describe_operand (history, o->result[i]);
  char *typed = quo_classroom_operation_text (history, i);

  if (typed != NULL)
    return typed;
  if (quo_operation_is (o->kind[i], QUO_HAS_RESULT))
    return g_strdup_printf ("%s → %s", action, result);

  switch (o->kind[i])
    {
    case QUO_OPERATION_WRITE:
      return g_strdup_printf (has_key ? "%s := %s" : "%s %s", action, argument);
    case QUO_OPERATION_CAS:
      /* Translators: as in “compare-and-set x from 1 to 2”. */
      return g_strdup_printf (_ ("%s from %s to %s"), action, expected, argument);
    case QUO_OPERATION_DIFFERS:
      return has_key ? g_strdup_printf (_ ("compare-and-set %s did not find %s"), key, expected)
                     : g_strdup_printf (_ ("compare-and-set did not find %s"), expected);
    case QUO_OPERATION_ADD:
    case QUO_OPERATION_APPEND:
      /* Translators: as in “add 1 to x”. */
      return has_key ? g_strdup_printf (C_ ("operation", "%s %s to %s"), id, argument, key)
                     : g_strdup_printf ("%s %s", id, argument);
    default:
      if (o->argument[i] == QUO_VALUE_NONE)
        return g_steal_pointer (&action);
      /* Translators: as in “increment 2 on x”. */
      return has_key ? g_strdup_printf (_ ("%s %s on %s"), id, argument, key)
                     : g_strdup_printf ("%s %s", id, argument);
    }
}

/**
 * quo_describe_step:
 * @nth: less than quo_count_steps()
 *
 * Returns: (transfer full): "append 1 to key 3", "read x → [1 2]"
 */
char *
quo_describe_step (QuoHistory *history, guint32 operation, guint32 nth)
{
  QuoTransactionStep step = quo_step_at (history, operation, nth);
  g_autofree char *key = quo_history_key_text (history, step.key);
  g_autofree char *value = quo_brief_value (history, step.value);

  if (quo_history_operations (history)->kind[operation] != QUO_OPERATION_TRANSACTION)
    return describe_operation (history, operation);
  if (step.kind == QUO_OPERATION_READ)
    /* Translators: a step of a transaction, with its key and its result. */
    return g_strdup_printf (_ ("read %s → %s"), key, value);
  if (step.kind == QUO_OPERATION_APPEND)
    /* Translators: a step of a transaction, with its value and its key. */
    return g_strdup_printf (_ ("append %s to %s"), value, key);
  if (step.kind == QUO_OPERATION_WRITE)
    /* Translators: a step of a transaction, with its value and its key. */
    return g_strdup_printf (_ ("write %s to %s"), value, key);

  return g_strdup_printf ("%s %s: %s", quo_operation_verb (step.kind), key, value);
}

/**
 * quo_describe_steps:
 *
 * Returns: (transfer full): all steps of @operation, separated by semicolons
 */
char *
quo_describe_steps (QuoHistory *history, guint32 operation)
{
  GString *text = g_string_new (NULL);

  for (guint32 i = 0; i < quo_count_steps (history, operation); i++)
    {
      g_autofree char *step = quo_describe_step (history, operation, i);

      g_string_append_printf (text, "%s%s", i > 0 ? "; " : "", step);
    }

  return g_string_free (text, FALSE);
}

/**
 * quo_describe_source:
 *
 * Returns: (transfer full): "process 3, :index 7"; only the client if there is no file, and only the
 *   line of a typed transaction, whose name is that of its process
 */
char *
quo_describe_source (QuoHistory *history, guint32 operation)
{
  g_autofree char *process
    = quo_history_process_text (history, quo_history_operations (history)->process[operation]);
  g_autofree char *origin = quo_history_origin_text (history, operation);

  if (origin != NULL && quo_history_has_typed_transactions (history))
    return g_steal_pointer (&origin);
  /* A line of intervals may have no name but its number. */
  if (origin != NULL && g_ascii_strcasecmp (process, origin) == 0)
    return g_steal_pointer (&process);
  return g_strjoin (", ", process, origin, NULL);
}
