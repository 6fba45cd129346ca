/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the script's commands have done to a cluster with a leader. */

#include "answer/observe/control/control-private.h"

#include "sim/consensus.h"
#include "sim/describe.h"
#include "sim/step-bounds.h"

const QuoFindingKind quo_kind_members_changed = { "members-changed", QUO_CLASS_DETAIL };
const QuoFindingKind quo_kind_command = { "command", QUO_CLASS_DETAIL };

/* Returns the first notable note of the step of @command, or QUO_NO_EVENT. The finding on the leader
 * tells a promotion. */
static guint32
find_response (QuoSurvey *self, guint32 command)
{
  guint32 last = quo_sim_step_last (self->sim, command);

  quo_each_event (note, self->trace, QUO_EVENT_NOTE, command, last + 1)
    {
      const QuoNoteSpec *spec = &self->declaration->notes[note.what];

      if (spec->meaning == QUO_MEANS_CANDIDATE || spec->meaning == QUO_MEANS_LEADER)
        break;
      if (spec->is_notable)
        return note.index;
    }
  return QUO_NO_EVENT;
}

static void
add_response (QuoSurvey *self, guint32 event)
{
  QuoFinding *finding = quo_survey_add (self, &quo_kind_command, FALSE, event);
  g_autoptr (GString) text = g_string_new (NULL);
  QuoEvent note;

  quo_trace_read (self->trace, event, &note);
  quo_describe_participant (self->trace, note.node, text);
  quo_describe_note (self->trace, &note, g_string_append_c (text, ' '));
  quo_finding_add_node (finding, note.node);
  quo_finding_describe (finding, _ ("Command"), "%s", text->str);
}

void
quo_control_operators (QuoSurvey *control)
{
  guint32 last_response = QUO_NO_EVENT;

  quo_each_event (command, control->trace, QUO_EVENT_COMMAND, 0, control->n_events)
    {
      guint32 response = find_response (control, command.index);

      if (response != QUO_NO_EVENT)
        last_response = response;
    }
  if (last_response != QUO_NO_EVENT)
    add_response (control, last_response);
}
