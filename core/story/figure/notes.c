/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The protocol's notes that a figure draws. A note stays if it is the only mark of its fact; those
 * that say why are in reasons.h. */

#include "story/figure/story-private.h"

#include "base/each.h"
#include "trace/notes.h"

/* Whether a note states something that no arrow or operation shows. */
static gboolean
is_fact (const QuoStoryBuilder *self, guint32 event)
{
  static const QuoMeaning facts[] = {
    QUO_MEANS_CHOSEN,    QUO_MEANS_SUSPECTED,   QUO_MEANS_DECLARED_FAILED, QUO_MEANS_TRUSTED,
    QUO_MEANS_REFUTED,   QUO_MEANS_EXPIRED,     QUO_MEANS_DELIVERED,       QUO_MEANS_HELD_BACK,
    QUO_MEANS_TRUNCATED, QUO_MEANS_LOCAL_EVENT, QUO_MEANS_RECORDED,        QUO_MEANS_IN_TRANSIT,
  };
  QuoMeaning meaning = quo_trace_note (self->trace, event, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (facts); i++)
    if (meaning == facts[i])
      return TRUE;
  return self->declaration->has_programs;
}

/* Whether the finding, the author or a command is about a note. */
static gboolean
is_asked_for (const QuoStoryBuilder *self, guint32 event)
{
  quo_each (const QuoTurn, turn, self->turns)
    if (turn->claim.kind == QUO_CLAIM_STEP && (turn->has_focus || self->has_range)
        && quo_events_contain (turn->events, event))
      return TRUE;
  return event == self->climax
         || quo_story_builder_is (self, quo_event_origin (self->trace, event), QUO_KINDS (COMMAND));
}

/* Adds the facts that labelled messages lead to. A note at one receiver alone would suggest that
 * the others did not do the same. */
static void
add_facts (QuoStoryBuilder *self)
{
  QuoEvent note;

  for (guint32 i = self->story->first; i < self->story->end; i++)
    {
      if (!quo_story_builder_is (self, i, QUO_KINDS (NOTE))
          || quo_map_get (&self->picks, quo_event_trigger (self->trace, i)) != QUO_LEVEL_SUBJECT)
        continue;
      quo_trace_read (self->trace, i, &note);

      const QuoNoteSpec *spec = &self->declaration->notes[note.what];

      if (spec->is_notable && spec->tone != QUO_TONE_NEUTRAL && is_fact (self, i)
          && !quo_story_builder_lane_shows (self, i))
        quo_group_add (self, i, QUO_LEVEL_SUBJECT);
    }
}

/* Removes the marks that would repeat the lane, or in a narration the effects of a command or a timeout. */
static void
remove_repetitions (QuoStoryBuilder *self)
{
  for (guint32 i = self->story->first; i < self->story->end; i++)
    {
      if (!quo_map_contains (&self->picks, i)
          || (self->request->kept != NULL && quo_events_contain (self->request->kept, i)))
        continue;

      guint32 origin = quo_event_origin (self->trace, i);
      gboolean is_commanded
        = origin != i
          && quo_story_builder_is (self, origin,
                                   QUO_KINDS (COMMAND)
                                     | (self->story->is_narrated ? QUO_KINDS (TIMEOUT) : 0));

      if (quo_story_builder_is (self, i, QUO_KINDS (NOTE))
          && (quo_story_builder_lane_shows (self, i)
              || !(is_fact (self, i) || is_asked_for (self, i))
              || (is_commanded && !self->story->is_narrated
                  && quo_map_contains (&self->picks, origin))))
        quo_map_remove (&self->picks, i);
      else if (is_commanded && self->story->is_narrated)
        quo_map_remove (&self->picks, origin);
    }
}

void
quo_story_builder_choose_notes (QuoStoryBuilder *self)
{
  remove_repetitions (self);
  add_facts (self);
  quo_story_builder_take (self, QUO_SLIDE_EVENTS);
}
