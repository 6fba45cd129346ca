/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/run/why.h"

#include "answer/why.h"
#include "base/each.h"

void
quo_cli_print_why (QuoRun *run, guint32 event)
{
  g_autoptr (GPtrArray) decisions = quo_run_decisions (run, event);
  g_autoptr (GPtrArray) reasons = quo_run_why (run, event);

  g_print (_ ("\nWhy event %u happened\n"), event);
  quo_each_pointer (const QuoWhy, decision, decisions)
    if (decision->event == event)
      quo_cli_line ("  ▶ %s", decision->sentence);
    else
      /* Translators: the event that sent a message, and a sentence with the sender's reason. */
      quo_cli_line (_ ("  ↑ The message was sent in event %u. %s"), decision->event,
                    decision->sentence);
  quo_each_pointer (const QuoWhy, why, reasons)
    quo_cli_line ("  %s %s", quo_why_is_origin (why) ? "●" : "↑", why->sentence);
  if (reasons->len == 0)
    g_print ("  %s\n", _ ("No earlier event in the run caused this event"));
}

static void
add_reasons (JsonBuilder *json, const char *name, GPtrArray *reasons)
{
  quo_cli_json_begin_array (json, name);
  quo_each_pointer (const QuoWhy, why, reasons)
    {
      json_builder_begin_object (json);
      if (why->event != QUO_NO_EVENT)
        quo_cli_json_int (json, "event", why->event);
      quo_cli_json_text (json, "text", why->sentence);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

void
quo_cli_json_why (JsonBuilder *json, QuoRun *run, guint32 event)
{
  g_autoptr (GPtrArray) decisions = quo_run_decisions (run, event);
  g_autoptr (GPtrArray) reasons = quo_run_why (run, event);

  add_reasons (json, "decisions", decisions);
  add_reasons (json, "why", reasons);
}
