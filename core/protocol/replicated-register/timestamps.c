/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Last-writer-wins by the raw wall clock, and the writes that it loses or would lose. */

#include "contract/late-writes.h"
#include "protocol/replicated-register/replicated-private.h"

/* Returns the clock's reading as a stamp. Its counter orders equal readings by node ID: it is -1
 * for the greatest ID, -2 for the next, and so on. No other clock has negative counters. */
QuoStamp
quo_replicated_raw_stamp (QuoNode *node, guint replica)
{
  QuoTime tick = MAX (quo_replicated_options (node)->resolution, 1);
  QuoTime now = quo_node_now (node);
  g_autofree char *id = g_strdup (quo_node_label (node, quo_node_index (node)));
  QuoStamp stamp = { now - (now % tick + tick) % tick, 0, replica };

  for (guint i = 0; i < quo_node_n_nodes (node); i++)
    stamp.counter -= strcmp (quo_node_label (node, i), id) >= 0;

  return stamp;
}

static gboolean
is_unwritten (const QuoLwwRegister *self)
{
  return self->stamp.time == 0 && self->stamp.counter == 0;
}

/* As quo_lww_register_merge(), but a raw stamp wins over an unwritten register even if the clock
 * read 0 or less. */
gboolean
quo_replicated_merge_register (QuoLwwRegister *self, const QuoLwwRegister *other)
{
  if (self->stamp.counter < 0 && is_unwritten (other))
    return FALSE;
  if (other->stamp.counter >= 0 || !is_unwritten (self))
    return quo_lww_register_merge (self, other);
  *self = *other;

  return TRUE;
}

/* Returns what the register would hold if the writes in @seen had used raw clocks. */
static QuoLwwRegister
find_raw_winner (const QuoReplicatedHistory *history, const GArray *seen)
{
  g_autoptr (GPtrArray) standing = quo_replicated_history_standing (history, seen);
  QuoLwwRegister winner = { 0 };

  quo_each_pointer (const QuoReplicatedUpdate, update, standing)
    quo_replicated_merge_register (&winner, &update->raw_winner);

  return winner;
}

/* Reports the write in @fact if its node discarded it, or would have with raw clocks. Neither
 * @history, which may be NULL, nor @seen has it yet. Returns the write's `raw_winner`. */
QuoLwwRegister
quo_replicated_watch_stamp (QuoCluster *cluster,
                            const QuoReplicatedHistory *history,
                            const GArray *seen,
                            const QuoReplicatedFact *fact)
{
  const QuoReplicatedOptions *options = quo_cluster_options (cluster);
  QuoLwwRegister own = { fact->stamp, fact->value };
  QuoLwwRegister winner = fact->held;

  if (fact->is_stored && options->clock != QUO_REPLICATED_WALL)
    return own;
  if (fact->is_stored)
    {
      own.stamp = fact->raw_stamp;
      if (history != NULL && quo_replicated_history_is_known (history, seen))
        winner = find_raw_winner (history, seen);
    }
  if (quo_replicated_merge_register (&winner, &own) || is_unwritten (&winner)
      || (fact->is_stored && (winner.value == own.value || fact->stamp.time <= own.stamp.time)))
    return winner;
  quo_cluster_add_late_write (cluster, (QuoLateWrite){ .key = fact->key,
                                                       .value = own.value,
                                                       .reading = own.stamp.time,
                                                       .rival_value = winner.value,
                                                       .rival_reading = winner.stamp.time,
                                                       .is_saved = fact->is_stored });

  return winner;
}
