/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the script's commands have done to a cluster with a leader. */

#include "answer/observe/control/control-private.h"

#include "sim/consensus.h"
#include "sim/describe.h"
#include "sim/step-bounds.h"

static const QuoFindingKind members_changed
  = { "members-changed", QUO_CLASS_DETAIL, .is_command = TRUE };
static const QuoFindingKind response_kind = { "command", QUO_CLASS_DETAIL, .is_command = TRUE };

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
  QuoFinding *finding = quo_survey_add (self, &response_kind, FALSE, event);
  g_autoptr (GString) text = g_string_new (NULL);
  QuoEvent note;

  quo_trace_read (self->trace, event, &note);
  quo_describe_participant (self->trace, note.node, text);
  quo_describe_note (self->trace, &note, g_string_append_c (text, ' '));
  quo_finding_add_node (finding, note.node);
  quo_finding_describe (finding, _ ("Command"), "%s", text->str);
}

/* Returns whether the commands from @first on have changed the members, and all voters know it. */
static gboolean
add_members (QuoSurvey *self, guint32 first)
{
  QuoVoters before = quo_voters_at (self->index, first);
  QuoVoters after = quo_voters_at (self->index, self->n_events);
  g_autoptr (GArray) joined = quo_voters_list_new (&after, &before);
  g_autoptr (GArray) left = quo_voters_list_new (&before, &after);
  g_autoptr (GArray) learners = quo_voters_list_new_learners (&after, &before);

  if (before.n == 0 || after.n == 0 || joined->len + left->len + learners->len == 0)
    return FALSE;

  QuoFinding *finding
    = quo_survey_add (self, &members_changed, FALSE, quo_voters_find_origin (&after));
  const char *title = _ ("Members");

  if (joined->len > 0 && left->len > 0)
    quo_finding_describe (finding, title, _ ("%s joined the voters, and %s left them"),
                          quo_survey_nodes (self, joined), quo_survey_nodes (self, left));
  else if (joined->len > 0)
    quo_finding_describe (finding, title, _ ("%s joined the voters"),
                          quo_survey_nodes (self, joined));
  else if (left->len > 0)
    quo_finding_describe (finding, title, _ ("%s left the voters"), quo_survey_nodes (self, left));
  else
    quo_finding_describe (finding, title, _ ("%s joined the cluster without a vote"),
                          quo_survey_nodes (self, learners));
  return TRUE;
}

void
quo_control_operators (QuoSurvey *control)
{
  guint32 first = quo_trace_next (control->trace, QUO_EVENT_COMMAND, 0);
  guint32 last_response = QUO_NO_EVENT;

  if (first >= control->n_events)
    return;

  gboolean tells_members
    = !quo_trace_has_fixed_voters (control->index) && add_members (control, first);

  quo_each_event (command, control->trace, QUO_EVENT_COMMAND, first, control->n_events)
    {
      guint32 response = find_response (control, command.index);
      gboolean is_told
        = tells_members && quo_trace_step_changes_members (control->index, command.index);

      if (response != QUO_NO_EVENT && !is_told)
        last_response = response;
    }
  if (last_response != QUO_NO_EVENT)
    add_response (control, last_response);
}
