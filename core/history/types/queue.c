/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A dequeue returns the oldest element of a FIFO queue, or any element of an unordered queue. The
 * latter is a multiset, as in knossos.model/unordered-queue. */

#include "history/machine-private.h"

#include "base/gettext.h"

static gboolean
take (QuoMachine *self, guint32 i, GArray *row)
{
  const QuoOperations *o = self->o;
  QuoValue first = row->len > 0 ? g_array_index (row, QuoValue, 0) : QUO_VALUE_NONE;
  /* An indeterminate dequeue may take any element of an unordered queue. Trying one is enough: it
   * can be postponed until just before a dequeue finds the queue empty, and all must go by then. */
  QuoValue element = o->outcome[i] == QUO_OUTCOME_OK ? o->result[i] : first;

  if (o->outcome[i] == QUO_OUTCOME_OK && self->observer != 0 && self->observer != o->process[i] + 1)
    {
      quo_row_remove (row, element);
      return TRUE;
    }
  if (element == QUO_VALUE_NONE)
    return row->len == 0;

  return (self->type->is_unordered || element == first) && quo_row_remove (row, element);
}

static gboolean
step (QuoMachine *self, guint32 operation, guint32 *state)
{
  GArray *row = quo_machine_unpack (self, *state);
  QuoValue element = self->o->argument[operation];

  if (self->o->kind[operation] == QUO_OPERATION_DEQUEUE)
    {
      if (!take (self, operation, row))
        return FALSE;
    }
  else if (self->type->is_unordered)
    g_array_insert_val (row, quo_row_rank (row, element), element);
  else
    g_array_append_val (row, element);
  *state = quo_machine_pack (self);

  return TRUE;
}

const QuoDataType quo_queue_type = {
  .id = "queue",
  .operations
  = QUO_OPERATION_BIT (READ) | QUO_OPERATION_BIT (ENQUEUE) | QUO_OPERATION_BIT (DEQUEUE),
  .shape = QUO_STATE_IS_ELEMENTS,
  .cannot_take = N_ ("that element was not at the head of the queue"),
  .start = quo_machine_start_row,
  .state_of = quo_machine_row_of,
  .step = step,
};

const QuoDataType quo_unordered_queue_type = {
  .id = "unordered-queue",
  .operations = QUO_OPERATION_BIT (ENQUEUE) | QUO_OPERATION_BIT (DEQUEUE),
  .shape = QUO_STATE_IS_ELEMENTS,
  .is_unordered = TRUE,
  .cannot_take = N_ ("that element was not in the queue"),
  .start = quo_machine_start_row,
  .step = step,
};
