/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the subject of a beat, and the participants to look at. */

#include "base/each.h"
#include "diagram/pages/lesson/beats-private.h"
#include "diagram/shared/subject.h"
#include "run/language.h"
#include "run/traits.h"

/* A periodic message becomes context by what happens to it. While it is in flight, that would
 * give the future away. */
static void
hide_fates (QuoBeatState *self, guint32 end)
{
  QuoTrace *trace = self->all->trace;
  g_autoptr (QuoRelevance) known = self->levels;

  self->levels = quo_relevance_new_for_events (self->all->run);
  for (guint32 i = 0; i < end; i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      QuoLevel level = quo_relevance_level (known, i);

      if (level == QUO_LEVEL_SUBJECT
          || (level == QUO_LEVEL_CONTEXT
              && (kind != QUO_EVENT_SEND || quo_trace_peer (trace, i) < end
                  || !quo_relevance_is_periodic (known, i))))
        quo_relevance_raise (self->levels, i, level);
    }
}

/* A message stands for itself. Any other event is shown with the messages that explain it, except
 * those that arrived before the last fault: they would seem to pass through it. */
static void
raise_events (QuoBeatState *self, guint32 end)
{
  QuoTrace *trace = self->all->trace;
  g_autoptr (QuoRelevance) causes = quo_relevance_new_for_events (self->all->run);
  guint32 fault = 0;

  quo_each (const guint32, event, self->events)
    {
      quo_relevance_raise (self->levels, *event, QUO_LEVEL_SUBJECT);
      if (quo_trace_kind (trace, *event) != QUO_EVENT_SEND
          && !quo_run_is_foreign_trace (self->all->run))
        quo_relevance_raise_with_causes (causes, *event);
    }
  for (guint32 i = end; i-- > 0;)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);

      if (fault == 0 && (kind == QUO_EVENT_LINKS || kind == QUO_EVENT_CRASH))
        fault = i;
      if (kind == QUO_EVENT_SEND && quo_trace_peer (trace, i) > fault
          && quo_relevance_level (causes, i) == QUO_LEVEL_SUBJECT)
        quo_relevance_raise (self->levels, i, QUO_LEVEL_SUBJECT);
    }
}

QuoBeatState *
quo_lesson_beat_prepare (QuoLessonBeat *beat)
{
  QUO_IN_RUN_LANGUAGE (beat->run);
  QuoBeatState *self = (QuoBeatState *) beat;
  QuoLessonBeats *all = self->all;
  g_auto (QuoNarration) narration = { 0 };

  if (self->levels != NULL)
    return self;
  if (all->problems == NULL)
    all->problems = quo_problems_new_for_model (all->run, NULL, -1);

  /* Only “look-at” chooses whose causal past is shaded, whoever else the text names. */
  QuoPassage passage = self->passage;

  if (g_str_equal (beat->view->id, "space-time"))
    passage.text = "";
  quo_narration_init_for_passage (&narration, all->run, &passage);
  self->levels = all->outcome != NULL ? quo_relevance_ref (all->outcome->relevance)
                                      : quo_relevance_new_for_passage (all->run, &self->passage);
  if (self->events != NULL)
    raise_events (self, narration.end);
  hide_fates (self, narration.end);
  quo_subject_raise_notes (all->trace, self->levels, narration.first, narration.end);
  self->subject = quo_subject_find (all->trace, self->levels, 0, narration.end, QUO_LEVEL_SUBJECT);
  self->looked_at
    = quo_subject_looked_at (all->run, &narration,
                             beat->staging.is_question ? beat->question->kind : QUO_ASK_NOTHING);
  return self;
}
