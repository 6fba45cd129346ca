/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/results/dependence.h"

#include "contract/conditions.h"
#include "contract/meaning.h"
#include "sim/sim-private.h"

/* Whether any of a node's state survives a crash. */
gboolean
quo_declaration_has_disk (const QuoDeclaration *self)
{
  for (const QuoFieldSpec *field = self->fields; field != NULL && field->id != NULL; field++)
    if (field->storage != QUO_STORAGE_VOLATILE)
      return TRUE;
  return FALSE;
}

/* Whether a node has read its clock so far, or the protocol declares that it assumes true clocks.
 * The latter covers the timestamps that clients supply. Timers do not count, because a jump of the
 * clock does not move them. */
gboolean
quo_sim_depends_on_clocks (QuoSim *self)
{
  const QuoDefaultSpec *defaults = quo_semantics_of (self->declaration)->defaults;

  for (const QuoDefaultSpec *each = defaults; each != NULL && each->key != NULL; each++)
    if ((each->when & QUO_WHEN_TRUE_CLOCKS) != 0 && quo_condition_holds (self->config, each->needs))
      return TRUE;
  return self->has_read_clock;
}
