/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/output/json.h"

#include "cli/cli.h"
#include "scenario/errors.h"

/* Adds no member if @text is NULL. */
void
quo_cli_json_text (JsonBuilder *json,
                   const char  *name,
                   const char  *text)
{
  if (text == NULL)
    return;

  json_builder_set_member_name (json, name);
  json_builder_add_string_value (json, text);
}

void
quo_cli_json_int (JsonBuilder *json,
                  const char  *name,
                  gint64       number)
{
  json_builder_set_member_name (json, name);
  json_builder_add_int_value (json, number);
}

void
quo_cli_json_double (JsonBuilder *json,
                     const char  *name,
                     double       number)
{
  json_builder_set_member_name (json, name);
  json_builder_add_double_value (json, number);
}

void
quo_cli_json_bool (JsonBuilder *json,
                   const char  *name,
                   gboolean     truth)
{
  json_builder_set_member_name (json, name);
  json_builder_add_boolean_value (json, truth);
}

/* A time is in nanoseconds, and QUO_TIME_NEVER is null. */
void
quo_cli_json_time (JsonBuilder *json,
                   const char  *name,
                   QuoTime      time)
{
  json_builder_set_member_name (json, name);
  if (time == QUO_TIME_NEVER)
    json_builder_add_null_value (json);
  else
    json_builder_add_int_value (json, time);
}

void
quo_cli_json_begin_array (JsonBuilder *json,
                          const char  *name)
{
  json_builder_set_member_name (json, name);
  json_builder_begin_array (json);
}

void
quo_cli_json_begin_object (JsonBuilder *json,
                           const char  *name)
{
  json_builder_set_member_name (json, name);
  json_builder_begin_object (json);
}

void
quo_cli_json_print (JsonBuilder *json)
{
  g_autoptr (JsonNode) root = json_builder_get_root (json);
  g_autofree char *text = json_to_string (root, TRUE);

  quo_cli_json (text);
}

/* @strings ends with NULL. NULL itself is an empty array. */
void
quo_cli_json_strings (JsonBuilder        *json,
                      const char         *name,
                      const char * const *strings)
{
  quo_cli_json_begin_array (json, name);
  for (; strings != NULL && *strings != NULL; strings++)
    json_builder_add_string_value (json, *strings);
  json_builder_end_array (json);
}

/* Begins a document whose one member is the array @name. Unlike a bare array, it can gain keys. */
JsonBuilder *
quo_cli_json_new_list (const char *name)
{
  JsonBuilder *json = json_builder_new ();

  json_builder_begin_object (json);
  quo_cli_json_begin_array (json, name);

  return json;
}

void
quo_cli_json_print_list (JsonBuilder *json)
{
  json_builder_end_array (json);
  json_builder_end_object (json);
  quo_cli_json_print (json);
}

/* Adds the member "errors": the messages of @error and of the independent errors after it. */
void
quo_cli_json_errors (JsonBuilder *json, const GError *error)
{
  quo_cli_json_begin_array (json, "errors");
  for (; error != NULL; error = quo_scenario_error_next (error))
    {
      g_autofree char *valid = g_utf8_make_valid (error->message, -1);

      json_builder_add_string_value (json, valid);
    }
  json_builder_end_array (json);
}
