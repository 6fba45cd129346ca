/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The initial values of an exercise. A variable without a stated one starts at 0 or empty, whichever
 * its reads need. Here, “false” counts as 0. */

#include "history/classroom/scan.h"

#include "base/each.h"
#include "base/gettext.h"
#include "history/formats/values.h"
#include "history/history-private.h"

/* Unread values that a warning lists. */
#define N_LISTED_MAX 4

static gboolean
has_pair (GHashTable *pairs, QuoValue key, QuoValue value)
{
  return g_hash_table_contains (pairs, &(QuoClassroomOperation){ .key = key, .value = value });
}

/* @key is QUO_VALUE_NONE for the value of all variables. */
gboolean
quo_classroom_is_declared (const QuoClassroomText *text, QuoValue key)
{
  return g_hash_table_contains (text->declared, GUINT_TO_POINTER (key));
}

gboolean
quo_classroom_is_zero (const char *value)
{
  return g_str_equal (value, "0") || g_ascii_strcasecmp (value, "false") == 0;
}

static gboolean
is_zero (QuoHistory *history, QuoValue value)
{
  return quo_classroom_is_zero (quo_history_text (history, value));
}

/* Starting at 0 only gives the reads of 0 one more source, so it is the better start unless a read
 * needs the variable to be empty. */
static void
assume_zeros (const QuoClassroomText *text, GHashTable *writes, QuoHistory *history)
{
  g_autoptr (GHashTable) reads = quo_classroom_collect (text->programs, QUO_OPERATION_READ);

  quo_each_pointer (GArray, program, text->programs)
    quo_each (const QuoClassroomOperation, read, program)
      {
        if (read->kind != QUO_OPERATION_READ || quo_classroom_is_declared (text, read->key)
            || !is_zero (history, read->value))
          continue;
        quo_history_mark_unstated (history, read->key);

        gboolean is_free = quo_history_initial (history, read->key) == QUO_VALUE_NONE
                           && !has_pair (reads, read->key, QUO_VALUE_NONE);

        if (is_free || !has_pair (writes, read->key, read->value))
          quo_history_set_initial_of (history, read->key, read->value);
      }
}

/* Returns the declared keys whose value some read returns, with QUO_VALUE_NONE for all others. */
static GHashTable *
find_used_declarations (const QuoClassroomText *text, QuoHistory *history)
{
  GHashTable *used = g_hash_table_new (NULL, NULL);

  quo_each_pointer (GArray, program, text->programs)
    quo_each (const QuoClassroomOperation, read, program)
      if (read->kind == QUO_OPERATION_READ
          && read->value == quo_history_initial (history, read->key))
        g_hash_table_add (used, GUINT_TO_POINTER (quo_classroom_is_declared (text, read->key)
                                                    ? read->key
                                                    : QUO_VALUE_NONE));
  return used;
}

/* The declaration, or a read, may be misspelled. */
static void
warn_of_unread_values (const QuoClassroomText *text, QuoHistory *history)
{
  g_autoptr (GHashTable) used = find_used_declarations (text, history);
  g_autoptr (GList) keys = quo_history_sort_keys (history, text->declared);
  g_autoptr (GString) list = g_string_new (NULL);
  guint n = 0;

  for (const GList *item = keys; item != NULL; item = item->next)
    {
      QuoValue key = GPOINTER_TO_UINT (item->data), value = quo_history_initial (history, key);

      if (g_hash_table_contains (used, item->data) || ++n > N_LISTED_MAX)
        continue;
      g_string_append (list, n > 1 ? ", " : "");
      if (key != QUO_VALUE_NONE)
        g_string_append_printf (list, "%s = ", quo_history_text (history, key));
      g_string_append (list, value != QUO_VALUE_NONE ? quo_history_text (history, value) : "NIL");
    }
  if (n == 0)
    return;
  g_string_append (list, n > N_LISTED_MAX ? ", …" : "");

  g_autofree char *warning
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "No read returns the initial value %s.",
                                    "No read returns the initial values %s.", n),
                       list->str);

  /* Assumption "initial-unread": An exercise states an initial value that no read returns. */
  quo_history_assume (history, "initial-unread", warning);
}

/* Gives @history its initial values, and lets an unwritten NIL in @text stand for them.
 *
 * @initial: (nullable): replaces the declared values */
void
quo_classroom_resolve_initial_values (const QuoClassroomText *text,
                                      const char *initial,
                                      QuoHistory *history)
{
  g_autoptr (GHashTable) writes = quo_classroom_collect (text->programs, QUO_OPERATION_WRITE);

  if (initial != NULL)
    {
      g_clear_pointer (&history->initials, g_hash_table_unref);
      quo_history_set_initial (history, quo_value_from_text (history, initial));
    }
  else if (!quo_classroom_is_declared (text, QUO_VALUE_NONE))
    assume_zeros (text, writes, history);
  quo_each_pointer (GArray, program, text->programs)
    quo_each (QuoClassroomOperation, operation, program)
      if (operation->value == QUO_VALUE_NONE && !g_hash_table_contains (writes, operation))
        operation->value = quo_history_initial (history, operation->key);
  if (initial == NULL)
    warn_of_unread_values (text, history);
}

/* The reads and writes of an exercise are its operations, or the parts of its transactions. */
static QuoParts
list_accesses (QuoHistory *self)
{
  const QuoOperations *o = &self->operations;

  return self->parts.n > 0 ? self->parts
                           : (QuoParts){ o->n, o->kind, o->key, o->argument, o->result };
}

/* Returns the set of the keys to which @value is written. */
static GHashTable *
find_written_keys (QuoHistory *self, QuoValue value)
{
  QuoParts all = list_accesses (self);
  GHashTable *keys = g_hash_table_new (NULL, NULL);

  for (guint32 i = 0; i < all.n; i++)
    if (all.kind[i] == QUO_OPERATION_WRITE && all.argument[i] == value)
      g_hash_table_add (keys, GUINT_TO_POINTER (all.key[i]));
  return keys;
}

/* Returns a copy of @self whose initial values and results can be changed. */
static QuoHistory *
copy_exercise (QuoHistory *self)
{
  g_autofree guint32 *all = g_new (guint32, self->operations.n);
  g_autoptr (GList) keys = quo_history_sort_keys (self, self->initials);

  for (guint32 i = 0; i < self->operations.n; i++)
    all[i] = i;

  QuoHistory *copy = quo_history_select (self, all, self->operations.n);

  g_clear_pointer (&copy->initials, g_hash_table_unref);
  for (const GList *key = keys; key != NULL; key = key->next)
    quo_history_set_initial_of (copy, GPOINTER_TO_UINT (key->data),
                                quo_history_initial (self, GPOINTER_TO_UINT (key->data)));
  quo_each_pointer (const QuoAssumption, assumption, self->assumptions)
    quo_history_assume (copy, assumption->id, assumption->text);
  return copy;
}

/* An unwritten NIL stands for the initial value, as if that had been stated. */
static void
resolve_nil_reads (QuoHistory *self)
{
  g_autoptr (GHashTable) written = find_written_keys (self, QUO_VALUE_NONE);
  QuoParts all = list_accesses (self);

  for (guint32 i = 0; i < all.n; i++)
    if (all.kind[i] == QUO_OPERATION_READ && all.result[i] == QUO_VALUE_NONE
        && !g_hash_table_contains (written, GUINT_TO_POINTER (all.key[i])))
      ((QuoValue *) all.result)[i] = quo_history_initial (self, all.key[i]);
}

/* Returns the 0 or “false” at which the unstated @key may start. */
static QuoValue
find_zero (QuoHistory *self, QuoValue key)
{
  QuoParts all = list_accesses (self);

  if (quo_history_initial (self, key) != QUO_VALUE_NONE)
    return quo_history_initial (self, key);
  for (guint32 i = 0; i < all.n; i++)
    {
      gboolean has_result = all.kind[i] == QUO_OPERATION_READ && all.result[i] != QUO_VALUE_UNKNOWN;

      if (has_result && all.key[i] == key && is_zero (self, all.result[i]))
        return all.result[i];
    }
  return quo_history_lookup (self, "0");
}

/**
 * quo_classroom_with_start:
 * @self: any history, which other threads may be reading
 *
 * Returns: (transfer full) (nullable): the same operations with the initial values of @start; %NULL
 *   if @self already has them
 */
QuoHistory *
quo_classroom_with_start (QuoHistory *self, QuoClassroomStart start)
{
  if (self->lists->unstated == NULL)
    return NULL;

  QuoValue zero = QUO_VALUE_UNKNOWN;
  g_autoptr (GHashTable) written = NULL; /* the keys to which @zero is written */
  g_autoptr (GList) keys = quo_history_sort_keys (self, self->lists->unstated);
  QuoHistory *other = NULL;

  for (const GList *item = keys; item != NULL; item = item->next)
    {
      QuoValue key = GPOINTER_TO_UINT (item->data), own_zero = find_zero (self, key);

      if (written == NULL || own_zero != zero)
        {
          zero = own_zero;
          g_clear_pointer (&written, g_hash_table_unref);
          written = find_written_keys (self, zero);
        }

      gboolean is_empty
        = start == QUO_START_EMPTY
          || (start == QUO_START_EMPTY_IF_WRITTEN && g_hash_table_contains (written, item->data));
      QuoValue value = is_empty ? QUO_VALUE_NONE : zero;

      if (quo_history_initial (self, key) == value)
        continue;
      if (other == NULL)
        other = copy_exercise (self);
      quo_history_set_initial_of (other, key, value);
    }
  if (other != NULL)
    resolve_nil_reads (other);
  return other;
}
