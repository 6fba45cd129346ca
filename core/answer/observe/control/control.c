/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the finders share: lists of names, roles over time, and waits. */

#include "answer/observe/control/control-private.h"

/* A larger cluster is not listed node by node. */
#define NAMED_MAX 4

const char *
quo_control_names (QuoSurvey *self, const QuoFinding *finding)
{
  guint n = finding->nodes->len;

  if (n == self->n_nodes && n > NAMED_MAX)
    return quo_survey_text (self, g_dngettext (GETTEXT_PACKAGE, "all %u node", "all %u nodes", n),
                            n);
  return quo_survey_nodes (self, finding->nodes);
}

/* What the protocol calls its leader. */
const char *
quo_control_title (QuoSurvey *self)
{
  static const char *const titles[] = { N_ ("leader"), N_ ("primary"), N_ ("head") };

  return _ (titles[self->semantics->title]);
}

/* Extends a list such as ", 1 aborted, 2 read-only", unless @n is 0. */
const char *
quo_control_tally (QuoSurvey *self, const char *list, const char *label, guint n)
{
  return n > 0 ? quo_survey_text (self, "%s, %u %s", list, n, label) : list;
}

static QuoRoleTransition
turn_of (QuoSurvey *self, guint node, QuoRoleSpan span)
{
  QuoRoleTransition turn = { span.event, node, .life = span.life, .epoch = span.epoch };

  turn.time = quo_trace_time (self->trace, span.event);
  if (span.life != QUO_LIFE_DOWN && span.role >= 0)
    turn.meaning = self->declaration->roles[span.role].meaning;
  return turn;
}

/* The state of @node just after @event. */
QuoRoleTransition
quo_control_turn (QuoSurvey *self, guint node, guint32 event)
{
  return turn_of (self, node, quo_trace_index_span_at (self->index, node, event + 1));
}

static int
compare_turns (gconstpointer a, gconstpointer b)
{
  const QuoRoleTransition *x = a, *y = b;

  return (x->event > y->event) - (x->event < y->event);
}

/* Returns the turns of all nodes, in order. */
GArray *
quo_control_turns (QuoSurvey *self)
{
  GArray *turns = g_array_new (FALSE, FALSE, sizeof (QuoRoleTransition));

  for (guint node = 0, n; node < self->n_nodes; node++)
    {
      const QuoRoleSpan *spans = quo_trace_index_spans (self->index, node, self->last + 1, &n);

      for (guint i = 0; i < n; i++)
        {
          QuoRoleTransition turn = turn_of (self, node, spans[i]);

          g_array_append_val (turns, turn);
        }
    }
  g_array_sort (turns, compare_turns);
  return turns;
}

void
quo_control_keep_longer (QuoSurvey *self, QuoFinishedWait *longest, QuoFinishedWait wait)
{
  wait.duration
    = quo_trace_time (self->trace, wait.last) - quo_trace_time (self->trace, wait.first);
  if (wait.duration > longest->duration)
    *longest = wait;
}

/* A long wait is harm although it has ended. Returns NULL for one that a normal recovery explains. */
QuoFinding *
quo_control_add_wait (QuoSurvey *self, const QuoFindingKind *kind, const QuoFinishedWait *wait)
{
  if (wait->duration <= self->bound)
    return NULL;

  QuoFinding *finding = quo_survey_add (self, kind, TRUE, wait->first);

  finding->duration = wait->duration;
  finding->until = finding->time + wait->duration;
  quo_finding_add_evidence (finding, wait->last);
  return finding;
}

/* @event began what the finding describes. If it stopped its node, that is the cause. */
void
quo_control_name_stop (QuoSurvey *self, QuoFinding *finding, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  if (kind != QUO_EVENT_CRASH && kind != QUO_EVENT_PAUSE)
    return;

  const char *node = quo_survey_node (self, quo_trace_node (self->trace, event));
  const char *time = quo_survey_time (self, quo_trace_time (self->trace, event));

  finding->cause_event = event;
  if (kind == QUO_EVENT_PAUSE)
    finding->cause = g_strdup_printf (_ ("%s was paused at %s"), node, time);
  else if (quo_trace_is_disk_crash (self->trace, event))
    finding->cause = g_strdup_printf (_ ("%s lost its disk at %s"), node, time);
  else
    finding->cause = g_strdup_printf (_ ("%s crashed at %s"), node, time);
  quo_finding_add_evidence (finding, event);
}
