/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/three-phase-commit/three-phase-private.h"

/* Returns the node that coordinates an attempt. Attempt 0 is the coordinator's; then
 * the participants take turns by index. */
guint
quo_3pc_leader (const QuoNode *node,
                gint64         attempt)
{
  guint coordinator = quo_commit_coordinator (node);
  guint n_participants = quo_node_n_nodes (node) - 1;

  g_assert (attempt >= 0);

  if (attempt == 0 || n_participants == 0)
    return coordinator;

  guint nth = (guint) ((attempt - 1) % n_participants);

  return nth < coordinator ? nth : nth + 1;
}

const guint8 quo_3pc_role_of_phase[] = {
  [PHASE_VOTING] = ROLE_INITIAL,
  [PHASE_WAIT] = ROLE_WAIT,
  [PHASE_PRECOMMITTING] = ROLE_WAIT,
  [PHASE_PRECOMMIT] = ROLE_PRECOMMIT,
  [PHASE_COMMITTED] = ROLE_COMMITTED,
  [PHASE_ABORTED] = ROLE_ABORTED,
};

static Quo3pcRole
role_of (const QuoNode           *node,
         const Quo3pcTransaction *transaction)
{
  gboolean is_undecided = !quo_3pc_is_decided (transaction);

  if (transaction->is_recovered && is_undecided)
    return ROLE_RECOVERING;
  if (transaction->duty != DUTY_NONE && is_undecided
      && !quo_commit_is_coordinator (node))
    return ROLE_BACKUP;

  return quo_3pc_role_of_phase[transaction->phase];
}

void
quo_3pc_show (QuoNode  *node,
              gpointer  state,
              gpointer  data)
{
  Quo3pcTransaction *transaction = data;
  gint64 columns[QUO_MAX_COLUMNS] = {
    transaction->phase, transaction->attempt, transaction->heard.n_marked,
  };
  Quo3pcRole role = role_of (node, transaction);

  if (!quo_commit_show_row (node, state, transaction->id, columns))
    return;
  quo_node_set (node, FIELD_ROLE, role);
  quo_node_set (node, FIELD_ATTEMPT, transaction->attempt);
}

/* Starts to wait for a new round of answers, with a new deadline. */
void
quo_3pc_set_duty (QuoNode           *node,
                  Quo3pcState       *state,
                  Quo3pcTransaction *transaction,
                  Quo3pcDuty         duty)
{
  transaction->duty = duty;
  quo_commit_roll_clear (&transaction->heard);

  quo_commit_stop_waiting (node, state, TIMER_ANSWERS, transaction->id);
  if (duty == DUTY_VOTES || duty == DUTY_STATES || duty == DUTY_ACKS)
    quo_commit_wait (node, state, TIMER_ANSWERS,
                     quo_3pc_options (node)->answer_timeout, transaction->id);
}

/* Records an answer, and returns whether it is the first of @from in this round. */
gboolean
quo_3pc_hear (QuoNode           *node,
              Quo3pcState       *state,
              Quo3pcTransaction *transaction,
              guint              from,
              guint8             mark)
{
  if (!quo_commit_mark (node, &transaction->heard, from, mark))
    return FALSE;

  quo_3pc_show (node, state, transaction);

  return TRUE;
}

/* Restarts the wait for the node that coordinates. */
void
quo_3pc_wait_silence (QuoNode           *node,
                      Quo3pcState       *state,
                      Quo3pcTransaction *transaction)
{
  quo_commit_stop_waiting (node, state, TIMER_SILENCE, transaction->id);
  quo_commit_wait (node, state, TIMER_SILENCE,
                   quo_3pc_options (node)->silence_timeout, transaction->id);
}

void
quo_3pc_send (QuoNode                 *node,
              guint                    to,
              Quo3pcMessage            message,
              const Quo3pcTransaction *transaction)
{
  quo_node_send (node, to, message, &(Attempt) {
    .transaction = transaction->id, .attempt = transaction->attempt
  });
}

/* Only a durable decision may be sent: a crash could take back any other. */
void
quo_3pc_send_decision (QuoNode                 *node,
                       guint                    to,
                       const Quo3pcTransaction *transaction)
{
  quo_node_send (node, to, MESSAGE_DECISION, &(Decision) {
    .transaction = transaction->id, .outcome = transaction->is_commit
  });
}

/* A site forces PRECOMMIT before it acts on it (Skeen 1981). */
void
quo_3pc_precommit (QuoNode           *node,
                   Quo3pcState       *state,
                   Quo3pcTransaction *transaction)
{
  g_assert (transaction->phase == PHASE_WAIT);

  quo_commit_append (node, state, RECORD_PRECOMMIT, &transaction->base);
  quo_commit_set_phase (node, state, &transaction->base, PHASE_PRECOMMITTING);
  quo_node_sync (node, WRITE_PRECOMMIT, transaction->id);
}
