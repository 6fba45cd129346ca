/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/report/totals.h"

#include "cli/cli.h"
#include "cli/output/json.h"

/* Prints to standard error. @totals may be NULL. */
void
quo_cli_print_totals (const QuoTotals *totals, const QuoChecklist *checklist)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) lines = NULL;

  if (totals != NULL)
    quo_totals_describe (totals, builder);
  quo_checklist_summarize (checklist, TRUE, builder);
  lines = g_strv_builder_end (builder);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *line = quo_cli_plain (lines[i]);

      g_printerr ("%s\n", line);
    }
}

static void
add_group (JsonBuilder *json, const char *name, const GQueue *group)
{
  quo_cli_json_begin_array (json, name);
  for (const GList *item = group->head; item != NULL; item = item->next)
    json_builder_add_string_value (json, item->data);
  json_builder_end_array (json);
}

/* Adds members to the open object. */
void
quo_cli_json_totals (JsonBuilder *json, const QuoTotals *totals, const QuoChecklist *checklist)
{
  quo_cli_json_int (json, "passed", totals->counts[QUO_TRIAL_PASSED]);
  quo_cli_json_int (json, "writes-only", totals->n_writes_only);
  quo_cli_json_int (json, "undecided", totals->counts[QUO_TRIAL_UNDECIDED]);
  quo_cli_json_text (json, "undecided-reason", totals->reasons[QUO_TRIAL_UNDECIDED]);
  quo_cli_json_text (json, "limit", totals->reasons[QUO_TRIAL_CUT_SHORT]);
  quo_cli_json_begin_object (json, "tested");
  add_group (json, "invariants", &checklist->groups[QUO_CHECKLIST_INVARIANTS]);
  add_group (json, "expectations", &checklist->groups[QUO_CHECKLIST_TESTED]);
  json_builder_end_object (json);
  quo_cli_json_begin_object (json, "skipped");
  add_group (json, "facts", &checklist->groups[QUO_CHECKLIST_FACTS]);
  add_group (json, "expectations", &checklist->groups[QUO_CHECKLIST_SKIPPED]);
  add_group (json, "undecided", &checklist->groups[QUO_CHECKLIST_UNTESTED]);
  add_group (json, "disabled", &checklist->groups[QUO_CHECKLIST_DISABLED]);
  json_builder_end_object (json);
  quo_cli_json_warnings (json);
}
