/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The settings of a plan, and the queries and reports that all stages of planning use. */

#include "base/each.h"
#include "contract/option.h"
#include "experiment/plan-private.h"
#include "scenario/experiment.h"

/* Equal texts give the same pointer, which is valid for the life of the plan. */
const char *
quo_planner_intern (QuoPlanner *self, const char *text)
{
  return g_string_chunk_insert_const (self->texts, text);
}

/* Sets the error at @value, or at the whole scenario if @value is NULL, and returns FALSE. */
gboolean
quo_planner_refuse (QuoPlanner *self, const QuoJson *value, const char *format, ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *reason = g_strdup_vprintf (format, args);
  va_end (args);

  return quo_experiment_refuse (self->plan.scenario, value != NULL ? value : self->root, reason,
                                self->error);
}

/* Adds a remark unless the plan already has it. */
void
quo_planner_remark (QuoPlanner *self, const char *format, ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *text = g_strdup_vprintf (format, args);
  va_end (args);

  if (!g_ptr_array_find_with_equal_func (self->plan.remarks, text, g_str_equal, NULL))
    g_ptr_array_add (self->plan.remarks, g_steal_pointer (&text));
}

/* Returns a member of one of the scenario's objects, or NULL. */
const QuoJson *
quo_planner_find (const QuoPlanner *self, const char *key, const char *member)
{
  return quo_json_get (quo_json_get (self->root, key), member);
}

const QuoJson *
quo_planner_action (const QuoPlanner *self, guint nth)
{
  return quo_json_nth (quo_json_get (self->root, "script"), nth);
}

/* Returns the value of a protocol option, or NULL if the protocol has no such option. */
const char *
quo_planner_option (QuoPlanner *self, const char *id)
{
  const QuoSimConfig *config = self->config;
  int option = quo_declaration_find_option (config->declaration, id);

  if (option < 0)
    return NULL;

  g_autofree char *text
    = quo_option_get_text (&config->declaration->options[option], config->options, config->names);

  return quo_planner_intern (self, text);
}

gboolean
quo_planner_option_is (QuoPlanner *self, const char *id, const char *value)
{
  return g_strcmp0 (quo_planner_option (self, id), value) == 0;
}

/* Returns FALSE for a setting of another database. */
gboolean
quo_planner_setting_is (const QuoPlanner *self, const char *name, const char *value)
{
  return g_strcmp0 (g_hash_table_lookup (self->settings, name), value) == 0;
}

gboolean
quo_planner_protocol_is (const QuoPlanner *self, const char *id)
{
  return g_str_equal (quo_scenario_protocol (self->plan.scenario)->declaration.id, id);
}

gboolean
quo_planner_has_step (const QuoPlanner *self, QuoExperimentStepKind kind)
{
  quo_each (const QuoExperimentStep, step, self->steps)
    if (step->kind == kind)
      return TRUE;
  return FALSE;
}

/* Returns whether the servers replace a failed leader without a step of the plan. */
gboolean
quo_planner_has_own_elections (const QuoPlanner *self)
{
  return self->plan.database->kind == QUO_EXPERIMENT_ETCD
         || quo_planner_setting_is (self, "failover", "sentinel");
}

/* Returns the canonical text of a setting. @value is NULL for the default. */
static char *
format_setting (const QuoForm *form, const QuoJson *value)
{
  QuoTime time = 0;

  if (form->kind == QUO_FORM_CHOICE && value == NULL)
    form = form->choices[0];
  if (form->kind == QUO_FORM_BOOL)
    return g_strdup (value != NULL && quo_json_truth (value) ? "true" : "false");
  if (form->kind == QUO_FORM_TIME)
    {
      if (value != NULL)
        quo_time_parse (quo_json_text (value), &time, NULL);
      return quo_time_format (time);
    }
  if (value == NULL)
    return g_strdup (form->kind == QUO_FORM_ENUM ? form->values[0] : "0");
  if (quo_json_kind (value) == QUO_JSON_NUMBER)
    return g_strdup_printf ("%d", (int) quo_json_double (value));
  return g_strdup (quo_json_text (value));
}

void
quo_planner_read_settings (QuoPlanner *self)
{
  const QuoJson *given = quo_planner_find (self, "experiment", "settings");

  for (const QuoKey *key = quo_experiment_settings (self->plan.database->id); key->name != NULL;
       key++)
    g_hash_table_insert (self->settings, (char *) key->name,
                         format_setting (key->form, quo_json_get (given, key->name)));
}

/**
 * quo_experiment_plan_setting:
 * @name: a setting of the plan's database
 *
 * Returns: the value or the default as text, such as "remote_apply", "1", "true" or "200ms"
 */
const char *
quo_experiment_plan_setting (const QuoExperimentPlan *self, const char *name)
{
  const char *value = g_hash_table_lookup (((const QuoPlanner *) self)->settings, name);

  g_return_val_if_fail (value != NULL, "");

  return value;
}

/**
 * quo_experiment_plan_number:
 * @name: a setting of the plan's database
 *
 * Returns: a count, a duration in nanoseconds, or 1 for true; 0 for any other word
 */
gint64
quo_experiment_plan_number (const QuoExperimentPlan *self, const char *name)
{
  const char *text = quo_experiment_plan_setting (self, name);
  gint64 number = 0;

  if (g_ascii_string_to_signed (text, 10, 0, G_MAXINT, &number, NULL)
      || quo_time_parse (text, &number, NULL))
    return number;
  return g_str_equal (text, "true");
}

/**
 * quo_experiment_plan_setting_name:
 *
 * Returns: (nullable): the name of the database's @nth setting, or NULL after the last one
 */
const char *
quo_experiment_plan_setting_name (const QuoExperimentPlan *self, guint nth)
{
  if (nth >= g_hash_table_size (((const QuoPlanner *) self)->settings))
    return NULL;
  return quo_experiment_settings (self->database->id)[nth].name;
}
