/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/subject.h"

#include "answer/answer-private.h"
#include "base/each.h"
#include "run/index.h"
#include "sim/fault-spans.h"

/* Keeps @events in order, and without repetitions. */
static void
insert_event (GArray *events, guint32 event)
{
  guint place = events->len;

  while (place > 0 && g_array_index (events, guint32, place - 1) > event)
    place--;
  if (event != QUO_NO_EVENT && (place == 0 || g_array_index (events, guint32, place - 1) != event))
    g_array_insert_val (events, place, event);
}

GArray *
quo_subject_list_events (const QuoSubject *self)
{
  GArray *events = g_array_copy (self->trigger);

  insert_event (events, self->reaction);
  insert_event (events, self->message);
  insert_event (events, self->outcome != NULL ? self->outcome->event : QUO_NO_EVENT);
  insert_event (events, self->cost);
  return events;
}

void
quo_answer_choose_subject (QuoAnswer *self, QuoRun *run)
{
  QuoSubject *subject = &self->subject;
  guint n = 0;

  *subject = (QuoSubject){ g_array_new (FALSE, FALSE, sizeof (guint32)), QUO_NO_EVENT, QUO_NO_EVENT,
                           self->main, QUO_NO_EVENT };
  if (self->cause != NULL)
    {
      subject->reaction = self->cause->decision;
      quo_each (const QuoCauseMember, member, self->cause->members)
        insert_event (subject->trigger, member->event);
    }
  else if (!quo_finding_is_bad (self->main) && quo_run_scenario (run) != NULL)
    {
      const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);

      for (guint i = 0; i < n && faults[i]->begin <= self->main->event; i++)
        insert_event (subject->trigger, faults[i]->begin);
    }
}
