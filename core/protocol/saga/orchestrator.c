/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The orchestrator is the saga execution component of Garcia-Molina and Salem. */

#include "protocol/saga/saga-private.h"

/* This is a row of the open sagas. A saga has no tries while its log is being
 * written. */
typedef struct
{
  gint64 tries;
  gint64 due;
} Open;

static Saga
saga_of (QuoNode *node,
         gint64   id)
{
  const gint64 *row = quo_table_get (quo_node_table (node, FIELD_SAGAS), id);

  g_assert (row != NULL);

  return *(const Saga *) row;
}

/* Returns the earliest time at which an answer is due, or QUO_TIME_NEVER. */
static QuoTime
first_due (QuoNode *node,
           gint64  *ret_id)
{
  const QuoTable *table = quo_node_table (node, FIELD_OPEN);
  QuoTime first = QUO_TIME_NEVER;

  quo_each_row (Open, open, id, table)
    {
      if (open->due >= first)
        continue;
      first = open->due;
      *ret_id = id;
    }

  return first;
}

/* Makes the timer and the role follow the open sagas. */
static void
watch (QuoNode *node)
{
  const QuoTable *open = quo_node_table (node, FIELD_OPEN);
  guint role = ROLE_IDLE;
  gint64 id;
  QuoTime due = first_due (node, &id);

  if (due == QUO_TIME_NEVER)
    quo_node_cancel_timer (node, TIMER_STEP);
  else
    quo_node_set_timer (node, TIMER_STEP, due - quo_node_now (node));

  for (guint i = 0; i < quo_table_n_rows (open) && role != ROLE_COMPENSATING; i++)
    {
      gint64 state;

      quo_table_nth (open, i, &id);
      state = saga_of (node, id).state;
      role = state == SAGA_RUNNING || state == SAGA_COMPLETED ? ROLE_RUNNING
                                                              : ROLE_COMPENSATING;
    }
  quo_node_set (node, FIELD_ROLE, role);
}

/* Does what the log says: asks for the present step, or ends the saga. */
void
quo_saga_act (QuoNode *node,
              gint64   id)
{
  const Options *options = quo_node_options (node);
  Saga saga = saga_of (node, id);
  gboolean is_completed = saga.state == SAGA_COMPLETED;

  g_assert (quo_table_get (quo_node_table (node, FIELD_OPEN), id) != NULL);

  if (is_completed || saga.state == SAGA_COMPENSATED)
    {
      quo_node_remove_row (node, FIELD_OPEN, id);
      watch (node);
      quo_node_note (node, is_completed ? NOTE_COMPLETED : NOTE_COMPENSATED,
                     &(About) { .saga = id });
      quo_node_tell (node,
                     &(Fact) { is_completed ? FACT_COMPLETED : FACT_COMPENSATED, id });
      return;
    }

  g_assert (saga.step >= NODE_FIRST_SERVICE && saga.step < quo_node_n_nodes (node));
  quo_node_set_row (node, FIELD_OPEN, id, &(Open) {
    .tries = quo_node_cell (node, FIELD_OPEN, id, 0) + 1,
    .due = quo_node_now (node) + options->step_timeout,
  });
  watch (node);
  if (saga.state == SAGA_RUNNING)
    quo_node_send (node, (guint) saga.step, MESSAGE_BOOK,
                   &(Book) { .saga = id, .must_fail = saga.refused_by == saga.step });
  else
    quo_node_send (node, (guint) saga.step, MESSAGE_CANCEL, &(About) { .saga = id });
}

/* Every move is in the log before any service hears of it (section 4). */
static void
move (QuoNode *node,
      gint64   id,
      Saga     saga)
{
  g_assert (quo_node_index (node) == NODE_ORCHESTRATOR);
  g_assert (saga.state == SAGA_RUNNING || saga.state == SAGA_COMPENSATING);
  if (saga.step < NODE_FIRST_SERVICE || saga.step >= quo_node_n_nodes (node))
    {
      saga.state = saga.state == SAGA_RUNNING ? SAGA_COMPLETED : SAGA_COMPENSATED;
      saga.step = QUO_NO_NODE;
    }
  quo_node_set_row (node, FIELD_SAGAS, id, &saga);
  quo_node_set_row (node, FIELD_OPEN, id, &(Open) { 0, QUO_TIME_NEVER });
  watch (node);
  if (saga.step > NODE_FIRST_SERVICE && quo_node_has_fault (node, FAULT_STEPS_NOT_LOGGED))
    quo_saga_act (node, id);
  else
    quo_node_sync_item (node, WRITE_LOG, &id, sizeof id);
}

void
quo_saga_begin (QuoNode *node,
                gint64   refused_by)
{
  gint64 id = 0;

  quo_table_last (quo_node_table (node, FIELD_SAGAS), &id);
  if (quo_table_n_rows (quo_node_table (node, FIELD_OPEN)) >= OPEN_SAGAS_MAX
      || id >= G_MAXINT32)
    {
      quo_node_reach_cap (node, CAP_OPEN_SAGAS);
      quo_node_note (node, NOTE_OVERLOADED, NULL);
      return;
    }

  quo_node_tell (node, &(Fact) { FACT_BEGUN, id + 1 });
  move (node, id + 1, (Saga) { SAGA_RUNNING, NODE_FIRST_SERVICE, refused_by });
}

/* Steps run in order. After a refusal the steps before it are compensated, the latest
 * first (section 1). */
void
quo_saga_on_answer (QuoNode          *node,
                    const QuoMessage *message)
{
  gint64 id = quo_message_as (message, About)->saga;
  Saga saga;

  if (quo_node_cell (node, FIELD_OPEN, id, 0) == 0)
    return;
  saga = saga_of (node, id);
  if (message->from != saga.step
      || (message->kind == MESSAGE_CANCELLED) != (saga.state == SAGA_COMPENSATING))
    return;

  if (message->kind == MESSAGE_REFUSED)
    saga.state = SAGA_COMPENSATING;
  saga.step += saga.state == SAGA_RUNNING ? 1 : -1;
  move (node, id, saga);
}

/* A step without an answer may have been done, so it is compensated too. */
static void
give_up (QuoNode *node,
         gint64   id,
         Saga     saga)
{
  g_assert (saga.state == SAGA_RUNNING);
  saga.state = SAGA_COMPENSATING;
  if (quo_node_has_fault (node, FAULT_SILENCE_IS_REFUSAL))
    saga.step--;
  quo_node_note (node, NOTE_ABANDONED, &(About) { .saga = id });
  move (node, id, saga);
}

/* A compensation is tried until it succeeds. In forward recovery a step is too. */
void
quo_saga_on_silence (QuoNode *node)
{
  const Options *options = quo_node_options (node);
  gint64 id = 0;
  Saga saga;

  if (first_due (node, &id) == QUO_TIME_NEVER)
    return;

  saga = saga_of (node, id);
  g_assert (saga.state == SAGA_RUNNING || saga.state == SAGA_COMPENSATING);
  if (saga.state == SAGA_RUNNING && options->recovery == RECOVERY_BACKWARD
      && quo_node_cell (node, FIELD_OPEN, id, 0) >= options->n_tries)
    give_up (node, id, saga);
  else
    quo_saga_act (node, id);
}

/* After a crash each saga without an end in the log is compensated (section 4), or
 * continued with every step as a save-point (section 5). */
void
quo_saga_recover (QuoNode *node)
{
  const Options *options = quo_node_options (node);
  const QuoTable *log = quo_node_table (node, FIELD_SAGAS);

  for (guint i = quo_table_position (log, 1); i < quo_table_n_rows (log); i++)
    {
      gint64 id;
      Saga saga = *(const Saga *) quo_table_nth (log, i, &id);

      if (saga.state == SAGA_RUNNING && options->recovery == RECOVERY_BACKWARD)
        give_up (node, id, saga);
      else if (saga.state == SAGA_RUNNING || saga.state == SAGA_COMPENSATING)
        move (node, id, saga);
    }
}
