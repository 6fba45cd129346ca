/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/three-phase-commit/three-phase-private.h"

#include <string.h>

static void
transaction_free (gpointer data)
{
  Quo3pcTransaction *self = data;

  g_free (self->heard);
  g_free (self->is_owed);
  g_free (self);
}

static const QuoCommitRules rules = {
  QUO_COMMIT_POSITIONS,
  .transaction_size = sizeof (Quo3pcTransaction),
  .free_transaction = transaction_free,
  .show = quo_3pc_show,
};

void
quo_3pc_state_init (Quo3pcState *self)
{
  quo_commit_site_init (self, &rules);
}

/* Returns the node that coordinates an attempt. Attempt 0 is the coordinator's; then
 * the participants take turns by index. */
guint
quo_3pc_leader (const QuoNode *node,
                gint64         attempt)
{
  guint coordinator = quo_3pc_coordinator (node);
  guint n_participants = quo_node_n_nodes (node) - 1;

  if (attempt == 0 || n_participants == 0)
    return coordinator;

  guint nth = (guint) ((attempt - 1) % n_participants);

  return nth < coordinator ? nth : nth + 1;
}

static const Quo3pcRole role_of_phase[] = {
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
      && !quo_3pc_is_coordinator (node))
    return ROLE_BACKUP;

  return role_of_phase[transaction->phase];
}

void
quo_3pc_show (QuoNode  *node,
              gpointer  state,
              gpointer  data)
{
  Quo3pcTransaction *transaction = data;
  gint64 columns[QUO_MAX_COLUMNS] = {
    transaction->phase, transaction->attempt, transaction->n_heard,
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
  transaction->n_heard = 0;
  if (transaction->heard != NULL)
    memset (transaction->heard, 0, quo_node_n_nodes (node));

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
              guint              what)
{
  if (transaction->heard == NULL)
    transaction->heard = g_new0 (guint8, quo_node_n_nodes (node));
  if (transaction->heard[from] != 0)
    return FALSE;

  transaction->heard[from] = (guint8) (what + 1);
  transaction->n_heard++;
  quo_3pc_show (node, state, transaction);

  return TRUE;
}

/* Whoever coordinates has just been heard: the wait begins anew. */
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

/* A site forces PRECOMMIT before it acts on it (Skeen 1981, section 5). */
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
