/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each step is a local transaction. It commits at once and holds no lock, so other
 * sagas see it (Garcia-Molina and Salem, section 1). */

#include "protocol/saga/saga-private.h"

void
quo_saga_service_show (QuoNode *node)
{
  g_assert (quo_node_index (node) >= NODE_FIRST_SERVICE);
  quo_node_set (node, FIELD_ROLE,
                quo_node_get (node, FIELD_BOOKED) > 0 ? ROLE_BOOKED : ROLE_IDLE);
}

static void
add_units (QuoNode *node,
           gint64   saga,
           gint64   units)
{
  quo_node_set_row (node, FIELD_BOOKINGS, saga,
                    (gint64[]) { quo_node_cell (node, FIELD_BOOKINGS, saga, 0) + units });
  quo_node_set (node, FIELD_BOOKED, quo_node_get (node, FIELD_BOOKED) + units);
  quo_saga_service_show (node);
  quo_node_note (node, units > 0 ? NOTE_BOOKED : NOTE_CANCELLED, &(About) { .saga = saga });
  quo_node_tell (node, &(Fact) { units > 0 ? FACT_BOOKED : FACT_CANCELLED, saga });
}

/* The effect and the record of the step reach the disk together, before the answer. */
static void
commit (QuoNode *node,
        gint64   saga,
        gint64   step,
        guint    message)
{
  Answer answer = { message, { .saga = saga } };

  g_assert ((message == MESSAGE_BOOKED) == (step == STEP_DONE));

  quo_node_set_row (node, FIELD_STEPS, saga, &step);
  if (quo_node_has_fault (node, FAULT_SKIP_SYNC))
    quo_node_send (node, NODE_ORCHESTRATOR, message, &answer.about);
  else
    quo_node_sync_item (node, WRITE_STEP, &answer, sizeof answer);
}

static gboolean
refuses (QuoNode    *node,
         const Book *book)
{
  const Options *options = quo_node_options (node);

  return book->must_fail || quo_node_random_unit (node, 0) < options->refusals
         || (options->stock > 0 && quo_node_get (node, FIELD_BOOKED) >= options->stock);
}

/* A repeated request gets the same answer and has no further effect (Helland). */
void
quo_saga_on_book (QuoNode    *node,
                  const Book *book)
{
  gint64 step = quo_node_cell (node, FIELD_STEPS, book->saga, 0);

  if (step == STEP_UNSEEN)
    {
      step = refuses (node, book) ? STEP_REFUSED : STEP_DONE;
      if (step == STEP_DONE)
        add_units (node, book->saga, 1);
    }
  else if (step == STEP_DONE && quo_node_has_fault (node, FAULT_REPEAT_STEP))
    add_units (node, book->saga, 1);
  commit (node, book->saga, step, step == STEP_DONE ? MESSAGE_BOOKED : MESSAGE_REFUSED);
}

/* A compensation takes back this saga's unit. It does not restore an earlier state,
 * because other sagas have booked since (Garcia-Molina and Salem, section 1). */
void
quo_saga_on_cancel (QuoNode *node,
                    gint64   saga)
{
  gint64 step = quo_node_cell (node, FIELD_STEPS, saga, 0);

  if (step == STEP_DONE || quo_node_has_fault (node, FAULT_CANCEL_BLINDLY))
    add_units (node, saga, -1);

  /* A compensation can overtake its step. The record keeps the late step out. */
  if (step != STEP_UNSEEN || !quo_node_has_fault (node, FAULT_FORGET_CANCEL))
    step = STEP_COMPENSATED;
  commit (node, saga, step, MESSAGE_CANCELLED);
}
