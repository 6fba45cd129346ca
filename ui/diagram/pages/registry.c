/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* All diagrams, in the order of the menu. */

#include "diagram/pages/registry.h"

#include "diagram/classes-private.h"
#include "diagram/pages/pair.h"
#include "diagram/views/algorithm/algorithm.h"
#include "diagram/views/exercise/exercise.h"

#include <string.h>

extern const QuoDiagramClass quo_ladder_diagram, quo_decision_tree_diagram,
  quo_settings_tree_diagram;

static const QuoDiagramClass * const classes[] = {
  &quo_network_diagram,
  &quo_sequence_diagram,
  &quo_space_time_diagram,
  &quo_states_diagram,
  &quo_logs_diagram,
  &quo_stores_diagram,
  &quo_spread_diagram,
  &quo_history_diagram,
  &quo_models_diagram,
  &quo_monitor_diagram,
  &quo_algorithm_diagram,
  NULL
};

/**
 * quo_diagram_classes:
 *
 * Returns: (array zero-terminated=1): every kind of diagram, in the order in which
 *   a person is offered them
 */
const QuoDiagramClass * const *
quo_diagram_classes (void)
{
  return classes;
}

/**
 * quo_diagram_class_find:
 * @id: "network", "sequence" ...
 *
 * Returns: (nullable): the kind of that name
 */
const QuoDiagramClass *
quo_diagram_class_find (const char *id)
{
  g_return_val_if_fail (id != NULL, NULL);

  for (guint i = 0; classes[i] != NULL; i++)
    if (strcmp (classes[i]->id, id) == 0)
      return classes[i];
  for (guint i = 0; quo_diagram_pair_get (i) != NULL; i++)
    if (strcmp (quo_diagram_pair_get (i)->id, id) == 0)
      return quo_diagram_pair_get (i);
  if (strcmp (id, quo_exercise_diagram.id) == 0)
    return &quo_exercise_diagram;
  /* These three are only for lessons, and the figure cannot be the view of a step. */
  if (strcmp (id, quo_ladder_diagram.id) == 0)
    return &quo_ladder_diagram;
  if (strcmp (id, quo_decision_tree_diagram.id) == 0)
    return &quo_decision_tree_diagram;
  if (strcmp (id, quo_settings_tree_diagram.id) == 0)
    return &quo_settings_tree_diagram;
  return strcmp (id, quo_figure_diagram.id) == 0 ? &quo_figure_diagram : NULL;
}

/* Whether a picture of @klass can show a time range. */
gboolean
quo_diagram_class_has_axis (const QuoDiagramClass *klass)
{
  return klass->strip != NULL || klass->map_lanes != NULL;
}

gboolean
quo_diagram_class_shows_run (const QuoDiagramClass *klass)
{
  return klass != &quo_ladder_diagram && klass != &quo_decision_tree_diagram
         && klass != &quo_settings_tree_diagram;
}

/* Returns the views that a pane offers: the figure, then quo_diagram_classes(), and then NULL. */
const QuoDiagramClass *
quo_diagram_pane_class (guint nth)
{
  if (nth >= G_N_ELEMENTS (classes))
    return NULL;
  return nth > 0 ? classes[nth - 1] : &quo_figure_diagram;
}
