/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/machines.h"

/**
 * quo_declaration_n_machines:
 *
 * Returns: the length of QuoDeclaration.machines. It is 0 if all nodes run the same machine,
 *   which the other functions then treat as machine 0.
 */
guint
quo_declaration_n_machines (const QuoDeclaration *self)
{
  guint n = 0;

  while (self->machines != NULL && self->machines[n].id != NULL)
    n++;
  return n;
}

/**
 * quo_machine_of_node:
 * @config: (nullable): the configuration of a run; an imported trace has none
 *
 * Returns: the index of the machine that @node runs
 */
guint
quo_machine_of_node (const QuoSimConfig *config, guint node)
{
  if (config == NULL || config->declaration->machine_of == NULL)
    return 0;
  return config->declaration->machine_of (config->options, node, config->n_nodes);
}

gboolean
quo_machine_has_role (const QuoDeclaration *self, guint machine, guint role)
{
  return self->machines == NULL || (role < 32 && (self->machines[machine].roles >> role & 1) != 0);
}

/**
 * quo_machine_has_transition:
 *
 * A transition from the default value of the role field to a machine's initial role belongs to no
 * machine: it only describes how such a node starts.
 */
gboolean
quo_machine_has_transition (const QuoDeclaration *self, guint machine, guint transition)
{
  const QuoTransitionSpec *spec = &self->transitions[transition];

  return (spec->machines == 0 || (spec->machines >> machine & 1) != 0)
         && quo_machine_has_role (self, machine, (guint) spec->from)
         && quo_machine_has_role (self, machine, (guint) spec->to);
}
