/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/describe/json.h"

#include "cli/output/json.h"
#include "contract/option.h"
#include "contract/remedy-spec.h"

/* Opens an object, which the caller closes. */
static void
begin_entry (JsonBuilder *json, const char *id, const char *summary)
{
  json_builder_begin_object (json);
  quo_cli_json_text (json, "id", id);
  if (summary != NULL && *summary != '\0')
    quo_cli_json_text (json, "summary", _ (summary));
}

static void
add_columns (JsonBuilder *json, const char *name, const QuoColumn *columns, guint n_max)
{
  quo_cli_json_begin_array (json, name);
  for (guint i = 0; i < quo_columns_count (columns, n_max); i++)
    json_builder_add_string_value (json, columns[i].id);
  json_builder_end_array (json);
}

/* Bit N of @flags selects @ids[N]. */
static void
add_flags (JsonBuilder *json, const char *name, guint flags, const char *const *ids)
{
  quo_cli_json_begin_array (json, name);
  for (; flags != 0; flags >>= 1, ids++)
    if ((flags & 1) != 0)
      json_builder_add_string_value (json, *ids);
  json_builder_end_array (json);
}

static void
add_measures (JsonBuilder *json, const char *name, const QuoMeasureSpec *measures)
{
  quo_cli_json_begin_array (json, name);
  for (const QuoMeasureSpec *each = measures; each != NULL && each->id != NULL; each++)
    {
      begin_entry (json, each->id, each->summary);
      quo_cli_json_text (json, "unit", each->unit);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
add_state_machine (JsonBuilder *json, const QuoDeclaration *protocol)
{
  quo_cli_json_begin_array (json, "roles");
  for (const QuoRoleSpec *each = protocol->roles; each != NULL && each->id != NULL; each++)
    {
      begin_entry (json, each->id, each->summary);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_begin_array (json, "transitions");
  for (const QuoTransitionSpec *each = protocol->transitions; each != NULL && each->id != NULL;
       each++)
    {
      g_assert (protocol->roles != NULL);
      begin_entry (json, each->id, NULL);
      quo_cli_json_text (json, "from", protocol->roles[each->from].id);
      quo_cli_json_text (json, "to", protocol->roles[each->to].id);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_begin_array (json, "timers");
  for (const QuoTimerSpec *each = protocol->timers; each != NULL && each->id != NULL; each++)
    {
      begin_entry (json, each->id, each->summary);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_begin_array (json, "messages");
  for (const QuoMessageSpec *each = protocol->messages; each != NULL && each->id != NULL; each++)
    {
      begin_entry (json, each->id, each->summary);
      add_columns (json, "fields", each->fields, QUO_MAX_MESSAGE_FIELDS);
      add_columns (json, "row", each->row, QUO_MAX_COLUMNS);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
add_storage (JsonBuilder *json, const QuoDeclaration *protocol)
{
  static const char *const shapes[] = { "scalar", "log", "map", "vector", "set" };

  quo_cli_json_begin_array (json, "fields");
  for (const QuoFieldSpec *each = protocol->fields; each != NULL && each->id != NULL; each++)
    {
      begin_entry (json, each->id, each->summary);
      quo_cli_json_text (json, "shape", shapes[each->shape]);
      quo_cli_json_bool (json, "durable", each->storage == QUO_STORAGE_DURABLE);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_begin_array (json, "writes");
  for (const QuoWriteSpec *each = protocol->writes; each != NULL && each->id != NULL; each++)
    {
      begin_entry (json, each->id, each->summary);
      quo_cli_json_bool (json, "forced", each->is_forced);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
add_options (JsonBuilder *json, const QuoDeclaration *protocol)
{
  static const char *const types[]
    = { "boolean", "integer", "number", "duration", "range", "enum", "node", "string" };

  quo_cli_json_begin_array (json, "options");
  for (const QuoOptionSpec *each = protocol->options; each != NULL && each->id != NULL; each++)
    {
      g_autofree char *allowed = quo_option_allowed (each);

      begin_entry (json, each->id, each->summary);
      quo_cli_json_text (json, "type", types[each->type]);
      quo_cli_json_text (json, "default", each->initial);
      quo_cli_json_text (json, "allowed", allowed);
      if (each->type == QUO_OPTION_ENUM)
        quo_cli_json_strings (json, "values", each->values);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
add_scenario_names (JsonBuilder *json, const QuoDeclaration *protocol)
{
  quo_cli_json_begin_array (json, "actions");
  for (const QuoCommandSpec *each = protocol->commands; each != NULL && each->id != NULL; each++)
    {
      begin_entry (json, each->id, each->summary);
      add_columns (json, "fields", each->fields, QUO_MAX_COLUMNS);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_begin_array (json, "invariants");
  for (const QuoInvariantSpec *each = protocol->invariants; each != NULL && each->id != NULL;
       each++)
    {
      begin_entry (json, each->id, each->summary);
      quo_cli_json_text (json, "source", each->source);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_begin_array (json, "faults");
  for (const QuoFaultSpec *each = protocol->faults; each != NULL && each->id != NULL; each++)
    {
      begin_entry (json, each->id, each->summary);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
add_remedies (JsonBuilder *json, const QuoDeclaration *protocol)
{
  g_autoptr (GPtrArray) remedies = quo_declaration_remedies (protocol);

  quo_cli_json_begin_array (json, "remedies");
  for (guint i = 0; i < remedies->len; i++)
    {
      const QuoRemedySpec *spec = remedies->pdata[i];

      begin_entry (json, spec->id, spec->title);
      quo_cli_json_strings (json, "variants", spec->variants);
      quo_cli_json_text (json, "trade-off", _ (spec->trade_off));
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

void
quo_describe_protocol_json (const QuoDeclaration *protocol)
{
  g_autoptr (JsonBuilder) json = json_builder_new ();

  begin_entry (json, protocol->id, protocol->summary);
  quo_cli_json_text (json, "title", _ (protocol->title));
  if (protocol->n_nodes_max > 0)
    quo_cli_json_int (json, "nodes-max", protocol->n_nodes_max);
  add_state_machine (json, protocol);
  add_storage (json, protocol);
  add_options (json, protocol);
  add_scenario_names (json, protocol);
  add_remedies (json, protocol);
  add_flags (json, "operations", protocol->ops & (QUO_TAKES (QUO_N_OPS) - 1), quo_op_names);
  add_flags (json, "tolerates", protocol->survives, quo_failure_ids);
  add_measures (json, "measures", protocol->measures);
  add_measures (json, "general-measures", quo_run_general_measures ());
  quo_cli_json_strings (json, "sources", protocol->sources);
  json_builder_end_object (json);
  quo_cli_json_print (json);
}

void
quo_describe_protocols_json (void)
{
  g_autoptr (JsonBuilder) json = quo_cli_json_new_list ("protocols");

  for (const QuoProtocol *const *each = quo_protocols (); *each != NULL; each++)
    {
      begin_entry (json, (*each)->declaration.id, (*each)->declaration.summary);
      quo_cli_json_text (json, "title", _ ((*each)->declaration.title));
      json_builder_end_object (json);
    }
  quo_cli_json_print_list (json);
}

static void
add_model (JsonBuilder *json, const QuoModelSpec *model)
{
  static const char *const availabilities[] = { "unavailable", "sticky", "total" };

  begin_entry (json, model->id, model->summary);
  quo_cli_json_text (json, "title", _ (model->title));
  quo_cli_json_text (json, "availability", availabilities[model->availability]);
  quo_cli_json_begin_array (json, "implies");
  for (guint i = 0; i < model->n_implied; i++)
    json_builder_add_string_value (json, quo_model_spec (model->implied[i])->id);
  json_builder_end_array (json);
  quo_cli_json_text (json, "source", model->source);
  json_builder_end_object (json);
}

void
quo_describe_model_json (const QuoModelSpec *model)
{
  g_autoptr (JsonBuilder) json = json_builder_new ();

  add_model (json, model);
  quo_cli_json_print (json);
}

void
quo_describe_models_json (void)
{
  g_autoptr (JsonBuilder) json = quo_cli_json_new_list ("models");

  for (guint i = 0; i < QUO_N_MODELS; i++)
    add_model (json, quo_model_spec ((QuoModel) i));
  quo_cli_json_print_list (json);
}
