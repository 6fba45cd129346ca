/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/veto.h"

#include "contract/meaning.h"
#include "trace/flights.h"
#include "trace/scan.h"

/* A command makes a node vote to abort if it has the id of the note that reports such a vote. */
static const char *
find_command (const QuoDeclaration *declaration)
{
  for (const QuoNoteSpec *note = declaration->notes; note != NULL && note->id != NULL; note++)
    if (note->meaning == QUO_MEANS_VETO
        && quo_declaration_find_command (declaration, note->id) >= 0)
      return note->id;
  return NULL;
}

/* Whether the action @id makes its node vote against the next transaction. */
gboolean
quo_action_is_veto (const QuoDeclaration *declaration, const char *id)
{
  g_return_val_if_fail (id != NULL, FALSE);
  return g_strcmp0 (find_command (declaration), id) == 0;
}

/* Whether the step of @delivery logs that its node is prepared to commit. */
static gboolean
prepares (QuoTrace *trace, guint32 delivery)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoSemantics *semantics = quo_semantics_of (declaration);
  QuoChangeReader reader;
  QuoChange change;

  for (guint32 i = delivery; i < quo_trace_length (trace) && quo_trace_step (trace, i) == delivery;
       i++)
    {
      quo_trace_changes (trace, i, &reader);
      while (quo_change_reader_next (&reader, &change))
        if (change.kind == QUO_CHANGE_ROW
            && g_strcmp0 (declaration->fields[change.field].id, semantics->records) == 0
            && semantics->record_meanings[change.columns[0]] == QUO_MEANS_IN_DOUBT)
          return TRUE;
    }
  return FALSE;
}

/**
 * quo_veto_action_new:
 * @send: a message of @run, which has a scenario
 *
 * Returns: (transfer full) (nullable): the action that makes the sender vote to abort instead, or
 *   %NULL unless @send is a vote to commit
 */
JsonObject *
quo_veto_action_new (QuoRun *run, guint32 send)
{
  QuoTrace *trace = quo_run_trace (run);
  const char *command = find_command (quo_trace_declaration (trace));
  guint32 request = quo_trace_trigger (trace, send);
  guint voter = quo_trace_node (trace, send), n_nodes = quo_trace_n_nodes (trace);
  gboolean answers_node = request != QUO_NO_EVENT && voter < n_nodes
                          && quo_trace_node (trace, quo_trace_cause (trace, request)) < n_nodes;

  if (command == NULL || !answers_node || !prepares (trace, request))
    return NULL;

  /* An action precedes the deliveries of its time. An earlier one could hit another transaction. */
  g_autofree char *at = quo_time_format (quo_trace_time (trace, request));
  g_autofree char *name = quo_scenario_participant (quo_run_scenario (run), voter);
  JsonObject *action = json_object_new ();

  json_object_set_string_member (action, "at", at);
  json_object_set_string_member (action, "do", command);
  json_object_set_string_member (action, "node", name);
  return action;
}
