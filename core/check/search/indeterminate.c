/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An indeterminate compare-and-set has succeeded if nothing else explains a value that was
 * observed. It has then observed its expected value, which may prove that another succeeded. */

#include "check/search/indeterminate.h"

typedef struct
{
  QuoHistory *history;
  const QuoOperations *o;
  QuoRowSet values; /* key and value; the written ones come first */
  guint32 n_written;
  guint32 *only_writer; /* for each written value, or QUO_NO_OPERATION */
  guint32 *observers;
} Search;

static void
add_writer (Search *self, guint32 i)
{
  const QuoOperations *o = self->o;
  QuoValue value = o->kind[i] == QUO_OPERATION_REMOVE ? QUO_VALUE_NONE : o->argument[i];
  guint32 row = quo_row_set_intern (&self->values, (guint32[]){ o->key[i], value }, 2);
  gboolean is_only
    = row == self->n_written && value != quo_history_initial (self->history, o->key[i]);

  self->only_writer[row] = is_only ? i : QUO_NO_OPERATION;
  self->n_written = MAX (self->n_written, row + 1);
}

static void
observe (Search *self, guint32 observer, QuoValue value)
{
  while (TRUE)
    {
      guint32 row
        = quo_row_set_intern (&self->values, (guint32[]){ self->o->key[observer], value }, 2);
      guint32 writer = row < self->n_written ? self->only_writer[row] : QUO_NO_OPERATION;

      if (writer == QUO_NO_OPERATION || !quo_is_indeterminate_cas (self->o, writer)
          || self->observers[writer] != QUO_NO_OPERATION)
        return;
      self->observers[writer] = observer;
      observer = writer;
      value = self->o->expected[writer];
    }
}

static void
add_observer (Search *self, guint32 i)
{
  const QuoOperations *o = self->o;
  const QuoValue *found = o->kind[i] == QUO_OPERATION_CAS ? &o->expected[i] : &o->result[i];
  guint32 n = 1;

  if ((o->kind[i] != QUO_OPERATION_READ && o->kind[i] != QUO_OPERATION_CAS)
      || *found == QUO_VALUE_UNKNOWN
      || quo_history_object (self->history, o->key[i]) != QUO_OBJECT_REGISTER)
    return;
  if ((*found & QUO_VALUE_LIST) != 0)
    found = quo_history_list (self->history, *found, &n);
  for (guint32 k = 0; k < n; k++)
    observe (self, i, found[k]);
}

/* Returns, for each compare-and-set that must have succeeded although it is indeterminate, an
 * operation that observed its value. All other entries are QUO_NO_OPERATION. */
guint32 *
quo_find_cas_observers (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  Search self = { history, o, .observers = g_new0 (guint32, MAX (1, o->n)) };
  gboolean has_any = FALSE;

  for (guint32 i = 0; i < o->n; i++)
    {
      self.observers[i] = QUO_NO_OPERATION;
      has_any |= quo_is_indeterminate_cas (o, i);
    }
  if (!has_any || quo_history_parts (history)->n > 0)
    return self.observers;

  quo_row_set_init (&self.values);
  self.only_writer = g_new0 (guint32, o->n);
  for (guint32 i = 0; i < o->n; i++)
    if (quo_replaces_value (o, i) && o->outcome[i] != QUO_OUTCOME_REFUSED)
      add_writer (&self, i);
  for (guint32 i = 0; i < o->n; i++)
    if (o->outcome[i] == QUO_OUTCOME_OK)
      add_observer (&self, i);
  quo_row_set_clear (&self.values);
  g_free (self.only_writer);

  return self.observers;
}
