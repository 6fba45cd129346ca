/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/text/contents.h"

#include "contract/meaning.h"
#include "trace/flights.h"
#include "trace/text/describe.h"

#include <string.h>

/* Returns the term or ballot that a send or a delivery carries, or 0. */
gint64
quo_message_epoch (const QuoDeclaration *declaration, const QuoEvent *message)
{
  const QuoMessageSpec *spec = quo_declaration_message (declaration, message->what);

  for (guint i = 0; spec != NULL && spec->epoch != NULL && i < message->n_values; i++)
    if (g_strcmp0 (spec->fields[i].id, spec->epoch) == 0)
      return message->values[i];
  return 0;
}

/* Returns the JSON text of a message, or "" if it has none. */
const char *
quo_message_body (QuoTrace *trace, const QuoEvent *message)
{
  const QuoMessageSpec *spec
    = quo_declaration_message (quo_trace_declaration (trace), message->what);

  for (guint i = 0; i < message->n_values; i++)
    if (spec->fields[i].is_body)
      return quo_names_get (quo_trace_names (trace), (guint32) message->values[i]);
  return "";
}

void
quo_message_describe_field (QuoTrace *trace, const QuoEvent *message, guint nth, GString *out)
{
  const QuoMessageSpec *spec
    = quo_declaration_message (quo_trace_declaration (trace), message->what);

  quo_describe_label (trace, &spec->fields[nth], message->values[nth], out);
}

/* Whether @effect, a note or a send, says as much as @command. A note does if it has one of the
 * command's arguments, begins its transaction, or follows a command that is only an id. A message
 * does if it is named after that id or an argument. */
gboolean
quo_command_is_echoed (QuoTrace *trace, const QuoEvent *command, const QuoEvent *effect)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoCommandSpec *spec = &declaration->commands[command->what];
  gboolean is_note = effect->kind == QUO_EVENT_NOTE;
  g_autofree char *name = is_note ? NULL : quo_describe_message_kind (trace, effect);

  for (guint i = 0; i < command->n_values; i++)
    {
      QuoType type = spec->fields[i].type;
      gint64 value = command->values[i];

      if (value == (type == QUO_TYPE_NODE ? QUO_NO_NODE : 0))
        continue;
      if (type == QUO_TYPE_NAME && g_strcmp0 (name, quo_trace_name (trace, value)) == 0)
        return TRUE;
      for (guint k = 0; is_note && k < effect->n_values; k++)
        if (declaration->notes[effect->what].fields[k].type == type && effect->values[k] == value)
          return TRUE;
    }
  if (command->n_values == 0 && spec->label == NULL)
    return is_note
           || g_ascii_strcasecmp (quo_declaration_message (declaration, effect->what)->id, spec->id)
                == 0;
  return is_note && declaration->notes[effect->what].meaning == QUO_MEANS_BEGUN;
}

/* Whether the @result of a transaction lists its reads (contract/parts.h), and not just its outcome. */
gboolean
quo_result_has_reads (QuoTrace *trace, gint64 result)
{
  return !quo_trace_declaration (trace)->has_programs
         && strchr (quo_trace_name (trace, result), '=') != NULL;
}

/* Whether a note of @step gives @trigger as the label of one of its values. */
gboolean
quo_step_notes_trigger (QuoTrace *trace, guint32 step, const char *trigger)
{
  const QuoNoteSpec *notes = quo_trace_declaration (trace)->notes;
  QuoEvent note;

  for (guint32 i = step + 1; i < quo_trace_length (trace) && quo_trace_step (trace, i) == step; i++)
    {
      if (quo_trace_kind (trace, i) != QUO_EVENT_NOTE)
        continue;
      quo_trace_read (trace, i, &note);
      for (guint k = 0; k < note.n_values; k++)
        {
          const QuoColumn *field = &notes[note.what].fields[k];

          if (field->type == QUO_TYPE_ENUM && field->labels != NULL
              && g_str_equal (field->labels[note.values[k]], trigger))
            return TRUE;
        }
    }
  return FALSE;
}

/* Returns the whole text of a note or a message, in a trace with free text. */
const char *
quo_imported_text (QuoTrace *trace, const QuoEvent *event)
{
  return quo_trace_name (trace, event->values[0]);
}

/* Likewise, returns its attributes as lines "name=value". */
const char *
quo_imported_details (QuoTrace *trace, const QuoEvent *event)
{
  return quo_trace_name (trace, event->values[1]);
}

/* Whether @event, which may be QUO_NO_EVENT, sends a message that has the value @name. */
gboolean
quo_message_has_name (QuoTrace *trace, guint32 event, gint64 name)
{
  QuoEvent send;

  if (event == QUO_NO_EVENT || quo_trace_kind (trace, event) != QUO_EVENT_SEND)
    return FALSE;
  quo_trace_read (trace, event, &send);

  const QuoMessageSpec *spec = quo_declaration_message (quo_trace_declaration (trace), send.what);

  for (guint i = 0; i < send.n_values; i++)
    if (send.values[i] == name && spec->fields[i].type == QUO_TYPE_NAME)
      return TRUE;
  return FALSE;
}
