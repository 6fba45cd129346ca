/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/explore/sweep-rows.h"

#include "cli/cli.h"
#include "cli/output/json.h"

/* Returns the settings of a row, each after a comma and a space. */
char *
quo_sweep_describe_row (QuoGrid *grid, guint row)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < quo_grid_n_paths (grid); i++)
    g_string_append_printf (text, ", %s=%s", quo_grid_path (grid, i),
                            quo_grid_value (grid, row, i));

  return quo_cli_plain (text->str);
}

void
quo_sweep_write_row (QuoGrid *grid, guint row, JsonBuilder *json)
{
  quo_cli_json_begin_object (json, "set");
  for (guint i = 0; i < quo_grid_n_paths (grid); i++)
    quo_cli_json_text (json, quo_grid_path (grid, i), quo_grid_value (grid, row, i));
  json_builder_end_object (json);
}
