/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A read of a set may list an element twice. Jepsen's checkers count it once. */

#include "base/gettext.h"
#include "history/formats/events.h"
#include "history/history-private.h"

typedef struct
{
  QuoHistory *history;
  gboolean keeps;
  GArray *elements;   /* QuoValue */
  guint32 *last_read; /* by element: the number of the latest read that has it */
  guint32 n_reads;
  guint n_repeating;
  guint32 first; /* operation */
  QuoValue example;
} Repeats;

static void
visit (Repeats *self, guint32 operation, QuoValue key, const QuoValue *result)
{
  const QuoValue *listed;
  guint32 n;

  if (*result == QUO_VALUE_UNKNOWN || (*result & QUO_VALUE_LIST) == 0
      || quo_history_object (self->history, key) != QUO_OBJECT_SET)
    return;
  listed = quo_history_list (self->history, *result, &n);
  g_array_set_size (self->elements, 0);
  self->n_reads++;
  for (guint32 i = 0; i < n; i++)
    {
      if (self->last_read[listed[i]] != self->n_reads)
        g_array_append_val (self->elements, listed[i]);
      else if (self->n_repeating == 0)
        self->example = listed[i];
      self->last_read[listed[i]] = self->n_reads;
    }
  if (self->elements->len == n)
    return;
  if (self->n_repeating++ == 0)
    self->first = operation;
  if (!self->keeps)
    *(QuoValue *) result
      = quo_history_add_list (self->history, (gpointer) self->elements->data, self->elements->len);
}

static void
report (const Repeats *self)
{
  g_autofree char *origin = quo_history_origin_text (self->history, self->first);
  g_autofree char *text = g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "%u read (%s) repeats the element %s, which counts once. Use “--repeated-elements "
                 "violation” to reject repetitions.",
                 "%u reads repeat an element (first at %s, element %s), which counts once. Use "
                 "“--repeated-elements violation” to reject repetitions.",
                 self->n_repeating),
    self->n_repeating, origin, quo_history_text (self->history, self->example));

  /* Assumption "repeated-elements": A read of a set lists an element twice, which counts once. */
  quo_history_assume (self->history, "repeated-elements", text);
}

/* Removes repetitions from the reads of sets, unless they are violations. An export has the reads
 * as they were checked. */
void
quo_events_remove_repeats (const QuoEventFile *file, QuoHistory *history)
{
  const QuoOperations *o = &history->operations;
  guint choice = quo_events_choice (file, QUO_CONVENTION_REPEATED_ELEMENTS);
  g_autoptr (GArray) elements = g_array_new (FALSE, FALSE, sizeof (QuoValue));
  g_autofree guint32 *last_read = g_new0 (guint32, quo_names_get_n (history->names) + 1);
  Repeats self
    = { history, choice == QUO_READING_USUAL ? file->header != NULL : choice == QUO_READING_YES,
        elements, last_read };

  for (guint32 i = 0; i < o->n; i++)
    {
      visit (&self, i, o->key[i], &o->result[i]);
      for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
        visit (&self, i, history->parts.key[k], &history->parts.result[k]);
    }
  if (self.n_repeating == 0)
    return;
  history->lists->conventions.choice[QUO_CONVENTION_REPEATED_ELEMENTS]
    = self.keeps ? QUO_READING_YES : QUO_READING_NO;
  /* Assumption "unique-elements": A read of a set must not repeat an element. */
  if (!self.keeps)
    report (&self);
  else if (choice == QUO_READING_YES)
    quo_history_assume (history, "unique-elements",
                        _ ("A read of a set must not repeat an element."));
}
