/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * How a timed fault ends in versions before 0.4.0, and so in program recordings 1 to 3: it is undone
 * regardless of other faults, unless a later one of its kind has taken its place.
 */

#include "sim/script/faults.h"
#include "sim/sim-private.h"

/* Returns a number that changes whenever another fault takes the place of @fault. */
guint32
quo_former_mark (QuoSim *self, const QuoFault *fault)
{
  switch ((int) fault->kind)
    {
    case QUO_ACTION_CRASH:
      return quo_sim_record (self, fault->node)->incarnation;
    case QUO_ACTION_PAUSE:
      return quo_sim_node (self, fault->node)->n_pauses;
    case QUO_ACTION_LOSS:
      return fault->node == QUO_ALL_NODES ? self->n_losses
                                          : quo_sim_record (self, fault->node)->n_losses;
    case QUO_ACTION_CUT:
      return 0;
    default:
      return self->n_partitions;
    }
}

/* @mark is from the beginning of @fault. */
gboolean
quo_former_would_undo (QuoSim *self, const QuoFault *fault, guint32 mark)
{
  if (mark != quo_former_mark (self, fault))
    return FALSE;
  if (fault->kind == QUO_ACTION_CRASH)
    return quo_sim_node (self, fault->node)->life == QUO_LIFE_DOWN;

  return fault->kind != QUO_ACTION_PAUSE
         || quo_sim_node (self, fault->node)->life == QUO_LIFE_PAUSED;
}

/**
 * quo_sim_departs_from_former_faults:
 * @self: a simulation
 *
 * Returns: whether its faults have given other events than in versions before 0.4.0
 */
gboolean
quo_sim_departs_from_former_faults (const QuoSim *self)
{
  return self->faults.departs;
}
