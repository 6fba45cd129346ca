/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Stores the positions of dragged nodes in a scenario. */

#include "diagram/network/pin.h"

#include "diagram/classes-private.h"
#include "diagram/network/deck-private.h"

/**
 * quo_network_store_drag:
 * @node: that was dragged in @diagram
 *
 * Cards are stretched over the pane as a group, so one of them stays only if all are pinned.
 *
 * Returns: (transfer full) (nullable): @scenario with the positions that are drawn
 */
QuoScenario *
quo_network_store_drag (QuoDiagram *diagram, QuoScenario *scenario, guint node)
{
  QuoNetworkView *self = quo_diagram_get_state (diagram, &quo_network_diagram);

  if (self == NULL || self->n_nodes != quo_scenario_n_nodes (scenario))
    return NULL;
  if (self->deck == NULL || self->deck->seating.unit <= 0)
    return quo_scenario_with_position (scenario, node, self->x[node], self->y[node]);

  QuoScenario *next = quo_scenario_with_value_json (scenario, "/pinned", "true", NULL);

  for (guint i = 0; i < self->n_nodes && next != NULL; i++)
    {
      g_autoptr (QuoScenario) old = next;
      QuoPoint center = self->deck->seating.centers[i];

      next = quo_scenario_with_position (old, i, center.x / self->deck->seated.width,
                                         center.y / self->deck->seated.height);
    }
  return next;
}
