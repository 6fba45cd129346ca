/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/program.h"

#include "scenario/scenario-private.h"

static const QuoJson *
saved (QuoScenario *self,
       const char  *key)
{
  return quo_json_get (quo_json_get (self->root, "saved-with"), key);
}

/**
 * quo_scenario_has_programs:
 * @self: (nullable): a scenario
 *
 * Returns: whether its nodes are a person's own program
 */
gboolean
quo_scenario_has_programs (QuoScenario *self)
{
  return self != NULL && self->protocol->declaration.has_programs;
}

/**
 * quo_scenario_workload:
 * @self: (nullable): a scenario
 *
 * Returns: (nullable): the name of the Maelstrom workload, or %NULL unless the nodes are programs
 */
const char *
quo_scenario_workload (QuoScenario *self)
{
  const char *name;

  if (!quo_scenario_has_programs (self))
    return NULL;
  name = quo_json_text (quo_json_get (quo_json_get (self->root, "options"), "workload"));

  return name != NULL && *name != '\0' ? name : "echo";
}

/**
 * quo_scenario_promises_no_model:
 * @self: (nullable): a scenario
 *
 * Returns: whether its nodes are programs of which no consistency model is expected
 */
gboolean
quo_scenario_promises_no_model (QuoScenario *self)
{
  if (!quo_scenario_has_programs (self))
    return FALSE;
  for (guint i = 0; i < quo_scenario_n_expectations (self); i++)
    if (quo_scenario_expectation (self, i)->kind == QUO_EXPECT_MODEL)
      return FALSE;

  return TRUE;
}

/**
 * quo_scenario_with_command:
 * @self: a scenario
 * @command: (nullable): from quo_extern_resolve(); a person must have chosen it
 *
 * Returns: (transfer full): an equal scenario, whose runs start @command
 */
QuoScenario *
quo_scenario_with_command (QuoScenario        *self,
                           const char * const *command)
{
  QuoScenario *with;

  g_return_val_if_fail (self != NULL, NULL);

  if (command == NULL && self->command == NULL)
    return quo_scenario_ref (self);
  with = quo_scenario_new_from_edit (self, self->root, NULL);
  g_strfreev (with->command);
  with->command = g_strdupv ((char **) command);

  return with;
}

/**
 * quo_scenario_command:
 * @self: a scenario
 *
 * Returns: (transfer none) (nullable): what its runs start
 */
const char * const *
quo_scenario_command (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return (const char * const *) self->command;
}

/**
 * quo_scenario_program_name:
 * @self: a scenario
 *
 * Returns: (transfer full) (nullable): the name of the chosen program, or else of the
 *   recorded one; it is only for showing
 */
char *
quo_scenario_program_name (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->command != NULL ? quo_extern_name (quo_scenario_command (self))
                               : g_strdup (quo_json_text (saved (self, "program")));
}

/**
 * quo_scenario_open_programs:
 * @self: a scenario whose nodes are programs
 *
 * The recording of a program with another name is left aside.
 *
 * Returns: (transfer full): the nodes for one run
 */
QuoExtern *
quo_scenario_open_programs (QuoScenario *self)
{
  g_autofree char *name = quo_scenario_program_name (self);
  gboolean is_recorded = saved (self, "recording") != NULL
                         && g_strcmp0 (name, quo_json_text (saved (self, "program"))) == 0;
  g_autoptr (GError) error = NULL;
  QuoExtern *nodes = quo_extern_new (quo_scenario_command (self),
                                     is_recorded ? quo_scenario_read_recording (self, &error) : NULL);

  if (error != NULL)
    quo_extern_refuse_replay (nodes, error->message);
  if (is_recorded)
    quo_extern_set_format (nodes, quo_scenario_recording_format (self));

  return nodes;
}

/* Whether no consistency model applies to the workload's requests, so that histories omit them. */
gboolean
quo_scenario_has_plain_requests (QuoScenario *self)
{
  static const char *const workloads[] = { "echo", "unique-ids", "kafka", NULL };
  const char *workload = quo_scenario_workload (self);

  return workload != NULL && g_strv_contains (workloads, workload);
}

/* Whether the workload adds values that are meant to reach every node. */
gboolean
quo_scenario_has_broadcasts (QuoScenario *self)
{
  const char *workload = quo_scenario_workload (self);

  return g_strcmp0 (workload, "broadcast") == 0 || g_strcmp0 (workload, "g-set") == 0;
}
