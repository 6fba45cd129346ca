/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/report/what-if.h"

#include "base/each.h"
#include "cli/output/json.h"
#include "scenario/json-glib.h"
#include "json/members.h"
#include "json/print.h"

#define INDENT "     "

static void
show_progress (double fraction, gpointer user_data)
{
  quo_cli_progress (_ ("Trying faults"), fraction);
}

/* A @to of 0 stands for the end of the run. */
QuoWhatIf *
quo_cli_what_if (QuoRun *run, QuoTime from, QuoTime to)
{
  show_progress (0, NULL);
  return quo_what_if_new (run, &(QuoWhatIfRequest){ from, to, .progress = show_progress });
}

/* The action stays on one line, so that it can be pasted. */
static void
print_mark (const QuoWhatIfMark *mark, gboolean is_first, QuoScenario *scenario)
{
  g_autofree char *number = g_strdup_printf ("%3u. ", mark->row);
  g_autofree char *action = quo_json_to_line (mark->lead->action);
  g_autoptr (QuoJson) until = quo_json_new_time (mark->lead->until);

  quo_cli_item (is_first ? number : "   - ", "%s", mark->sentence);
  if (mark->caveat != NULL && is_first)
    quo_cli_item (INDENT, "%s", mark->caveat);
  if (mark->extent != NULL)
    quo_cli_item (INDENT, "%s", mark->extent);
  if (mark->lead->until == quo_scenario_until (scenario))
    quo_cli_item (INDENT, "%s", _ ("Add this to the script:"));
  else
    quo_cli_item (INDENT, _ ("Add this to the script, and set “until” to %s:"),
                  quo_json_text (until));
  quo_cli_line (INDENT "%s", action);
}

static void
print_row (const QuoWhatIfRow *row, QuoScenario *scenario)
{
  print_mark (row->marks, TRUE, scenario);
  for (guint i = 1; i < row->n_marks && quo_cli_is_verbose (); i++)
    print_mark (&row->marks[i], FALSE, scenario);
  if (row->other_nodes != NULL && !quo_cli_is_verbose ())
    quo_cli_item (INDENT, "%s", row->other_nodes);
  if (row->others != NULL && !quo_cli_is_verbose ())
    quo_cli_item (INDENT, "%s", row->others);
}

void
quo_cli_print_what_if (QuoRun *run, const QuoWhatIf *result)
{
  g_print ("\n");
  quo_cli_item ("", "%s", result->heading);
  quo_each (const QuoWhatIfRow, row, result->rows)
    print_row (row, quo_run_scenario (run));
  quo_each_pointer (const char, sentence, result->conclusions)
    quo_cli_item ("  ", "%s", sentence);
  if (result->coverage != NULL)
    quo_cli_item ("  ", "%s %s", result->coverage, _ ("Use --from and --to for that."));
  if (quo_cli_is_verbose ())
    {
      quo_each_pointer (const char, sentence, result->footnotes)
        quo_cli_item ("  ", "%s", sentence);
    }
  else if (result->footnotes->len > 0)
    quo_cli_item ("  ", "%s", _ ("Add --verbose to list every mark, and what was tried."));
}

static void
write_mark (JsonBuilder *json, QuoTrace *trace, const QuoWhatIfMark *mark)
{
  const QuoWhatIfVariant *variant = mark->lead;
  char buffer[32];

  json_builder_begin_object (json);
  quo_cli_json_text (json, "fault", quo_what_if_fault_ids[variant->fault]);
  quo_cli_json_text (json, "outcome", mark->harm.outcome == QUO_WHAT_IF_WRONG ? "wrong" : "stuck");
  if (quo_what_if_is_about_message (variant->fault))
    quo_cli_json_int (json, "event", variant->send);
  else
    {
      quo_cli_json_text (json, "node", quo_trace_label (trace, variant->node, buffer));
      quo_cli_json_int (json, "from", mark->from);
      quo_cli_json_int (json, "to", mark->to);
    }
  if (mark->harm.finding != NULL)
    quo_cli_json_text (json, "finding", mark->harm.finding);
  quo_cli_json_text (json, "title", mark->harm.title);
  quo_cli_json_text (json, "headline", mark->headline);
  json_builder_set_member_name (json, "action");
  json_builder_add_value (json, quo_json_to_glib (variant->action));
  quo_cli_json_int (json, "until", variant->until);
  quo_cli_json_int (json, "tried", mark->variants->len);
  quo_cli_json_int (json, "intervals", mark->n_intervals);
  if (mark->row > 0)
    quo_cli_json_int (json, "row", mark->row);
  json_builder_end_object (json);
}

static void
write_counts (JsonBuilder *json, const char *key, const guint *counts)
{
  quo_cli_json_begin_object (json, key);
  for (QuoWhatIfFault fault = 0; fault < QUO_N_WHAT_IF_FAULTS; fault++)
    quo_cli_json_int (json, quo_what_if_fault_ids[fault], counts[fault]);
  json_builder_end_object (json);
}

static void
write_nodes (JsonBuilder *json, const char *key, QuoTrace *trace, const GArray *nodes)
{
  char buffer[32];

  quo_cli_json_begin_array (json, key);
  quo_each (const guint, node, nodes)
    json_builder_add_string_value (json, quo_trace_label (trace, *node, buffer));
  json_builder_end_array (json);
}

static void
write_result (JsonBuilder *json, QuoTrace *trace, const QuoWhatIf *result)
{
  quo_cli_json_int (json, "from", result->from);
  quo_cli_json_int (json, "to", result->to);
  quo_cli_json_bool (json, "harmful", result->is_harmful);
  write_counts (json, "tried", result->n_tried);
  write_counts (json, "possible", result->n_possible);
  quo_cli_json_int (json, "undecided",
                    quo_what_if_add_up (result->n_undecided, FALSE)
                      + quo_what_if_add_up (result->n_undecided, TRUE));
  write_nodes (json, "needed", trace, result->needed);
  write_nodes (json, "disruptive", trace, result->disruptive);
  quo_cli_json_begin_array (json, "marks");
  quo_each (const QuoWhatIfMark, mark, result->marks)
    write_mark (json, trace, mark);
  json_builder_end_array (json);
}

/* A refusal has no "marks", so that a script cannot mistake it for a run without any. */
void
quo_cli_json_what_if (JsonBuilder *json, QuoRun *run, const QuoWhatIf *result)
{
  static const char *const refusal_ids[] = {
    [QUO_WHAT_IF_IMPORTED] = "imported",
    [QUO_WHAT_IF_PROGRAM] = "program",
    [QUO_WHAT_IF_EXERCISE] = "exercise",
    [QUO_WHAT_IF_TOO_COSTLY] = "too-costly",
  };

  quo_cli_json_begin_object (json, "what-if");
  if (result->refusal == QUO_WHAT_IF_ACCEPTED)
    write_result (json, quo_run_trace (run), result);
  else
    {
      quo_cli_json_text (json, "refused", refusal_ids[result->refusal]);
      quo_cli_json_text (json, "reason", result->conclusions->pdata[0]);
    }
  json_builder_end_object (json);
}
