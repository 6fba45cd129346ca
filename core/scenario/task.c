/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A scenario's task, its solution and the faults that it counts. */

#include "base/gettext.h"
#include "scenario/actions.h"
#include "scenario/faults.h"
#include "scenario/lesson-private.h"
#include "scenario/reader/reader-private.h"
#include "scenario/scenario-private.h"
#include "trace/text/describe.h"

/**
 * quo_scenario_task:
 * @self: a scenario
 *
 * Returns: (transfer none) (nullable): what a viewer is to bring about
 */
const QuoTask *
quo_scenario_task (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->task.text != NULL ? &self->task : NULL;
}

/**
 * quo_scenario_has_mistakes:
 * @self: a scenario
 *
 * Returns: whether its protocol makes a known mistake on purpose
 */
gboolean
quo_scenario_has_mistakes (QuoScenario *self)
{
  const QuoJson *fault;

  g_return_val_if_fail (self != NULL, FALSE);

  fault = quo_json_get (self->root, "fault");

  return fault != NULL && (quo_json_kind (fault) != QUO_JSON_ARRAY
                           || quo_json_length (fault) > 0);
}

/**
 * quo_scenario_action_is_off:
 * @self: a scenario
 * @nth: an action of its script
 *
 * Returns: whether the action is switched off, so that it does not happen
 */
gboolean
quo_scenario_action_is_off (QuoScenario *self,
                            guint        nth)
{
  g_return_val_if_fail (self != NULL && nth < self->script->len, FALSE);

  const QuoJson *action = quo_json_nth (quo_json_get (self->root, "script"), nth);
  const QuoJson *off = quo_json_get (action, "off");

  return off != NULL && quo_json_truth (off);
}

/* Returns the translated name of the actions @id if they are faults, and else NULL. */
const char *
quo_scenario_name_fault_kind (QuoScenario *self,
                              const char  *id)
{
  const QuoCommandSpec *commands = self->protocol->declaration.commands;
  const char *name = quo_action_spec (id)->fault_name;

  if (name != NULL)
    return g_dpgettext2 (GETTEXT_PACKAGE, "fault", name);
  for (guint i = 0; commands != NULL && commands[i].id != NULL; i++)
    if (commands[i].is_unsafe && g_str_equal (commands[i].id, id))
      return quo_declared_name (id);

  return NULL;
}

/**
 * quo_scenario_fault_name:
 * @self: a scenario
 * @nth: an action of its script
 *
 * A protocol's own command is a fault only if the protocol declares it unsafe.
 *
 * Returns: (nullable): the translated kind of fault; %NULL if the action is none, or is off
 */
const char *
quo_scenario_fault_name (QuoScenario *self,
                         guint        nth)
{
  g_return_val_if_fail (self != NULL && nth < self->script->len, NULL);

  const QuoJson *action = quo_json_nth (quo_json_get (self->root, "script"), nth);
  const char *id = quo_scenario_action_id (self, nth);

  if (quo_scenario_action_is_off (self, nth)
      || (g_str_equal (id, "loss") && quo_reader_number (action, "amount", 0) <= 0))
    return NULL;

  return quo_scenario_name_fault_kind (self, id);
}

/**
 * quo_scenario_n_faults:
 * @self: a scenario
 *
 * Returns: how many actions of its script are faults
 */
guint
quo_scenario_n_faults (QuoScenario *self)
{
  guint n = 0;

  g_return_val_if_fail (self != NULL, 0);

  for (guint i = 0; i < self->script->len; i++)
    n += quo_scenario_fault_name (self, i) != NULL;

  return n;
}

/**
 * quo_scenario_n_interventions:
 * @self: a scenario
 *
 * Returns: how many actions of its script are neither operations nor repairs: the faults, the
 *   protocol's commands and the changes of options
 */
guint
quo_scenario_n_interventions (QuoScenario *self)
{
  guint n = 0;

  g_return_val_if_fail (self != NULL, 0);

  for (guint i = 0; i < self->script->len; i++)
    n += !quo_action_spec (quo_scenario_action_id (self, i))->is_harmless
         && !quo_scenario_action_is_off (self, i);

  return n;
}

/* Returns the indices, as guint, of the actions that @original lacks or has in another form. */
GArray *
quo_scenario_changed_actions (QuoScenario *self,
                              QuoScenario *original)
{
  const QuoJson *script = quo_json_get (self->root, "script");
  const QuoJson *given = quo_json_get (original->root, "script");
  g_autofree gboolean *is_matched = g_new0 (gboolean, quo_json_length (given));
  GArray *changed = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < quo_json_length (script); i++)
    {
      guint k = 0;

      while (k < quo_json_length (given)
             && (is_matched[k]
                 || !quo_json_equal (quo_json_nth (given, k), quo_json_nth (script, i))))
        k++;
      if (k < quo_json_length (given))
        is_matched[k] = TRUE;
      else
        g_array_append_val (changed, i);
    }

  return changed;
}
