/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the checkers of workloads share: the keys of a history, and the text of a verdict. */

#include "base/each.h"
#include "base/gettext.h"
#include "check/workloads/workload-private.h"
#include "history/origin.h"

/* Returns a QuoKeyOperations for each key. They point into @ret_storage, which the caller frees. */
GArray *
quo_split_keys (QuoHistory *history, guint32 **ret_storage)
{
  const QuoOperations *o = quo_history_operations (history);
  GArray *keys = g_array_new (FALSE, FALSE, sizeof (QuoKeyOperations));
  g_autofree guint32 *key_of = g_new (guint32, o->n + 1);
  g_autofree guint32 *starts = NULL;
  g_auto (QuoIndex) index = { 0 };

  quo_index_init (&index, 0);
  for (guint32 i = 0; i < o->n; i++)
    key_of[i] = quo_index_add (&index, o->key[i]);
  quo_group (key_of, o->n, index.n, &starts, ret_storage);
  for (guint32 i = 0; i < index.n; i++)
    {
      const guint32 *first = *ret_storage + starts[i];
      QuoKeyOperations key = { history, o, o->key[*first], first, starts[i + 1] - starts[i] };

      g_array_append_val (keys, key);
    }

  return keys;
}

void
quo_sample_add (QuoSample *self, const QuoKeyOperations *key, QuoValue element)
{
  if (self->n == 0)
    {
      self->key = *key;
      self->first = element;
    }
  if (self->n++ > QUO_N_LISTED_MAX)
    return;
  self->list = self->list == NULL ? g_string_new (NULL) : g_string_append (self->list, ", ");
  if (self->n > QUO_N_LISTED_MAX)
    {
      g_string_append (self->list, "…");
      return;
    }
  quo_history_describe_value (key->history, element, self->list);
  if (key->key != QUO_VALUE_NONE)
    {
      g_autofree char *name = quo_history_key_text (key->history, key->key);

      g_string_append_printf (self->list, " (%s)", name);
    }
}

void
quo_sample_clear (QuoSample *self)
{
  if (self->list != NULL)
    g_string_free (g_steal_pointer (&self->list), TRUE);
}

/* Returns a text such as "process 3 (:index 7)". */
char *
quo_workload_name_operation (QuoHistory *history, guint32 operation)
{
  g_autofree char *process
    = quo_history_process_text (history, quo_history_operations (history)->process[operation]);
  g_autofree char *origin = quo_history_origin_text (history, operation);

  return origin != NULL ? g_strdup_printf ("%s (%s)", process, origin) : g_steal_pointer (&process);
}

/* Adds a line. If its @kind is worse than the verdict so far, it decides, and comes first. */
void
quo_workload_say (QuoWorkloadVerdict *self,
                  QuoVerdictKind kind,
                  const char *anomaly,
                  const char *format,
                  ...)
{
  gboolean decides
    = kind != QUO_VERDICT_HOLDS && kind != self->kind && self->kind != QUO_VERDICT_VIOLATED;
  va_list arguments;

  va_start (arguments, format);
  g_ptr_array_insert (self->lines, decides ? 0 : -1, g_strdup_vprintf (format, arguments));
  va_end (arguments);
  if (!decides)
    return;
  self->kind = kind;
  self->anomaly = kind == QUO_VERDICT_VIOLATED ? anomaly : NULL;
}

/* Adds a line unless @sample is empty. With an @anomaly, the line is a violation. */
void
quo_workload_list (QuoWorkloadVerdict *self,
                   const char *anomaly,
                   const char *label,
                   const QuoSample *sample)
{
  self->ignores_harm |= sample->n > 0 && anomaly == NULL;
  if (sample->n > 0)
    quo_workload_say (self, anomaly != NULL ? QUO_VERDICT_VIOLATED : QUO_VERDICT_HOLDS, anomaly,
                      "%s (%u): %s", label, sample->n, sample->list->str);
}

/* Adds a witness, unless it is QUO_NO_OPERATION, is known or has no room. Takes @remark. */
void
quo_workload_show (QuoWorkloadVerdict *self, guint32 operation, char *remark)
{
  g_autofree char *owned = remark;

  for (guint i = 0; i < self->n_witnesses; i++)
    if (self->witnesses[i].operation == operation)
      return;
  if (operation != QUO_NO_OPERATION && self->n_witnesses < QUO_WITNESSES_MAX)
    self->witnesses[self->n_witnesses++]
      = (QuoWorkloadWitness){ operation, g_steal_pointer (&owned) };
}

/* Says that a result has @n_copies of @element. */
char *
quo_workload_remark (QuoHistory *history, QuoValue element, guint n_copies)
{
  g_autoptr (GString) text = g_string_new (NULL);

  quo_history_describe_value (history, element, text);
  if (n_copies > 1)
    /* Translators: follows the result of a read, which has this element more than once. */
    return g_strdup_printf (_ ("repeats %s"), text->str);

  /* Translators: follows the result of a read, as in “91 elements (without 20)”. */
  return g_strdup_printf (n_copies == 0 ? _ ("without %s") : _ ("with %s"), text->str);
}

void
quo_workload_count (QuoWorkloadVerdict *self, const char *id, guint64 n)
{
  g_array_append_val (self->counts, ((QuoWorkloadCount){ id, n }));
}

/**
 * quo_workload_verdict_text:
 *
 * Returns: (transfer full): the lines of @self, separated by newlines
 */
char *
quo_workload_verdict_text (const QuoWorkloadVerdict *self)
{
  GString *text = g_string_new (NULL);

  quo_each_pointer (const char, line, self->lines)
    g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", line);

  return g_string_free (text, FALSE);
}

void
quo_workload_verdict_free (QuoWorkloadVerdict *self)
{
  g_ptr_array_unref (self->lines);
  g_array_unref (self->counts);
  g_clear_pointer (&self->assumptions, g_ptr_array_unref);
  g_free (self->initial);
  g_free (self->note);
  for (guint i = 0; i < self->n_witnesses; i++)
    g_free (self->witnesses[i].remark);
  g_free (self);
}
