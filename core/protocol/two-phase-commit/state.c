/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/two-phase-commit/two-phase-private.h"

const char * const quo_2pc_phase_names[] = {
  "collecting", "waiting", "deciding", "preparing", "prepared",
  "committed", "aborted", "executing", NULL,
};

/* The index is TRUE for a commit. */
const char * const quo_2pc_outcome_names[] = { "abort", "commit", NULL };

/* Participants force and acknowledge a decision unless it is the presumed one. A node
 * that loses a presumed decision gets it again by asking (Mohan et al. 1986). */
gboolean
quo_2pc_is_acknowledged (const QuoNode *node,
                         gboolean       is_commit)
{
  switch ((Quo2pcVariant) quo_2pc_options (node)->variant)
    {
    case VARIANT_PRESUMED_ABORT:
      return is_commit;
    case VARIANT_PRESUMED_COMMIT:
      return !is_commit;
    case VARIANT_BASIC:
    default:
      return TRUE;
    }
}

/* A transaction of several writes lists its keys as "x, y", and its values alike. A
 * single plain key has a plain value. So have lists that differ in length. */
void
quo_2pc_set_changes (QuoNode           *node,
                     Quo2pcTransaction *transaction)
{
  Quo2pcChange whole = { transaction->key, transaction->value };
  g_auto (GStrv) keys = quo_result_split (quo_node_text (node, whole.key), ", ");
  g_auto (GStrv) values = quo_result_split (quo_node_text (node, whole.value), ", ");
  guint n = g_strv_length (keys);

  g_clear_pointer (&transaction->changes, g_array_unref);
  transaction->changes = g_array_new (FALSE, FALSE, sizeof (Quo2pcChange));
  if (n == 0 || n != g_strv_length (values)
      || !quo_result_needs_quotes (quo_node_text (node, whole.key), ", "))
    {
      g_array_append_val (transaction->changes, whole);
      return;
    }
  for (guint i = 0; i < n; i++)
    {
      Quo2pcChange change = {
        quo_node_intern (node, keys[i]), quo_node_intern (node, values[i])
      };

      g_array_append_val (transaction->changes, change);
    }
}

const guint8 quo_2pc_role_of_phase[] = {
  [PHASE_COLLECTING] = ROLE_WAIT,
  [PHASE_WAITING] = ROLE_WAIT,
  [PHASE_DECIDING] = ROLE_WAIT,
  [PHASE_EXECUTING] = ROLE_WAIT,
  [PHASE_PREPARING] = ROLE_WORKING,
  [PHASE_PREPARED] = ROLE_PREPARED,
  [PHASE_COMMITTED] = ROLE_COMMITTED,
  [PHASE_ABORTED] = ROLE_ABORTED,
};

/* Shows the transaction, and keeps count of those in doubt. */
void
quo_2pc_show (QuoNode  *node,
              gpointer  state,
              gpointer  data)
{
  Quo2pcTransaction *transaction = data;
  gint64 columns[QUO_MAX_COLUMNS] = {
    transaction->phase, transaction->votes.n_marked, transaction->n_acks,
  };
  gboolean is_in_doubt = transaction->phase == PHASE_PREPARED;

  g_assert (!transaction->is_counted || quo_node_get (node, FIELD_IN_DOUBT) > 0);

  quo_node_set (node, FIELD_IN_DOUBT,
                quo_node_get (node, FIELD_IN_DOUBT) + is_in_doubt
                - transaction->is_counted);
  transaction->is_counted = is_in_doubt;
  if (quo_commit_show_row (node, state, transaction->id, columns))
    quo_node_set (node, FIELD_ROLE, quo_2pc_role_of_phase[transaction->phase]);
}

void
quo_2pc_send (QuoNode       *node,
              guint          to,
              Quo2pcMessage  message,
              gint64         transaction)
{
  quo_node_send (node, to, message, &(QuoCommitAbout) { .transaction = transaction });
}
