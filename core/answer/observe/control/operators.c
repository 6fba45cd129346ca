/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the script's commands have done to a cluster with a leader. */

#include "answer/observe/control/control-private.h"

#include "trace/consensus.h"
#include "trace/moment.h"
#include "trace/notes.h"
#include "trace/text/describe.h"

static const QuoFindingKind members_changed
  = { "members-changed", QUO_CLASS_DETAIL, .is_command = TRUE };
static const QuoFindingKind response_kind = { "command", QUO_CLASS_DETAIL, .is_command = TRUE };

/* Returns the note with which a node responds to @command if it is notable, or else QUO_NO_EVENT. The
 * finding on the leader tells a promotion. */
static guint32
find_response (QuoSurvey *self, guint32 command)
{
  guint32 event = quo_event_first_note (self->trace, command);
  QuoNote note;
  QuoMeaning meaning = event != QUO_NO_EVENT ? quo_trace_note (self->trace, event, &note) : 0;
  gboolean is_promotion = meaning == QUO_MEANS_CANDIDATE || meaning == QUO_MEANS_LEADER;

  return event != QUO_NO_EVENT && !is_promotion && quo_trace_is_notable (self->trace, event)
           ? event
           : QUO_NO_EVENT;
}

/* A node that obeys has only begun its work, which may still fail. */
static void
add_response (QuoSurvey *self, guint32 event)
{
  QuoFinding *finding = quo_survey_add (self, &response_kind, FALSE, event);
  g_autoptr (GString) text = g_string_new (NULL);
  QuoEvent told;

  quo_trace_read (self->trace, event, &told);

  gboolean obeys = self->declaration->notes[told.what].tone < QUO_TONE_WARN;

  quo_trace_read (self->trace, obeys ? quo_event_origin (self->trace, event) : event, &told);
  quo_describe_event (self->trace, &told, text);
  quo_finding_add_node (finding, told.node);
  quo_finding_describe (finding, _ ("Command"), obeys ? _ ("%s was asked to %s") : "%s %s",
                        quo_survey_node (self, told.node), text->str);
}

static void
add_members (QuoSurvey *self, const QuoVoters *before, const QuoVoters *after)
{
  g_autoptr (GArray) joined = quo_voters_list_new (after, before);
  g_autoptr (GArray) left = quo_voters_list_new (before, after);
  g_autoptr (GArray) learners = quo_voters_list_new_learners (after, before);

  if (joined->len + left->len + learners->len == 0)
    return;

  QuoFinding *finding
    = quo_survey_add (self, &members_changed, FALSE, quo_voters_find_origin (after));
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
}

/* Tells the last response, and any change of members that all voters know, in their order. */
void
quo_control_operators (QuoSurvey *control)
{
  guint32 first = quo_trace_next (control->trace, QUO_EVENT_COMMAND, 0), last = QUO_NO_EVENT;

  if (first >= control->n_events)
    return;

  QuoVoters before = quo_voters_at (control->index, first);
  QuoVoters after = quo_voters_at (control->index, control->n_events);
  gboolean is_agreed = before.n > 0 && after.n > 0;
  guint32 origin = quo_voters_find_origin (&after);

  quo_each_event (command, control->trace, QUO_EVENT_COMMAND, first, control->n_events)
    {
      guint32 response = find_response (control, command.index);

      if (response != QUO_NO_EVENT
          && !(is_agreed && quo_trace_step_changes_members (control->index, command.index)))
        last = response;
    }
  if (last < origin)
    add_response (control, last);
  if (is_agreed)
    add_members (control, &before, &after);
  if (last != QUO_NO_EVENT && last >= origin)
    add_response (control, last);
}
