/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The moments that end what other moments begin: a suspicion, or the wait of a held-back message. */

#include "story/moments/moments-private.h"

#include "base/each.h"
#include "sim/results/step-bounds.h"
#include "story/moments/claims.h"
#include "trace/moment.h"
#include "trace/notes.h"
#include "trace/scan.h"

/* A state whose beginning is told. */
typedef struct
{
  guint32 event; /* its note */
  QuoNote note;
  const QuoRunMoment *moment;
} ToldState;

static gboolean
begins_state (const QuoNote *note)
{
  return note->meaning == QUO_MEANS_SUSPECTED || note->meaning == QUO_MEANS_DECLARED_FAILED
         || note->meaning == QUO_MEANS_HELD_BACK;
}

static gboolean
ends_state (const QuoNote *note, const QuoNote *begun)
{
  if (note->meaning == QUO_MEANS_REFUTED)
    return begun->meaning != QUO_MEANS_HELD_BACK && (int) note->node == begun->peer;
  if (note->node != begun->node)
    return FALSE;
  if (begun->meaning != QUO_MEANS_HELD_BACK)
    return note->meaning == QUO_MEANS_TRUSTED && note->peer == begun->peer;
  if (note->meaning != QUO_MEANS_DELIVERED)
    return FALSE;
  return begun->message != 0 ? note->message == begun->message
                             : note->key == begun->key && note->value == begun->value;
}

/* Returns the note of which a moment at @event tells: itself, or the first of its step. */
static guint32
find_note (QuoTrace *trace, guint32 event)
{
  return quo_trace_kind (trace, event) == QUO_EVENT_NOTE ? event
                                                         : quo_event_first_note (trace, event);
}

/* Lists the told states, and adds all told notes to @told. */
static GArray *
list_states (const QuoNarrator *self, QuoMap *told)
{
  GArray *states = g_array_new (FALSE, FALSE, sizeof (ToldState));

  quo_each_pointer (const QuoMomentDraft, draft, self->drafts)
    quo_each (const guint32, event, draft->moment.events)
      {
        ToldState state = { find_note (self->trace, *event), .moment = &draft->moment };

        if (state.event == QUO_NO_EVENT || !quo_map_set (told, state.event, TRUE))
          continue;
        quo_trace_note (self->trace, state.event, &state.note);
        if (begins_state (&state.note))
          g_array_append_val (states, state);
      }
  return states;
}

/* Removes the states that the note @event ends. Returns the moment that begins one, or NULL. */
static const QuoRunMoment *
end_states (GArray *states, guint32 event, const QuoNote *note)
{
  const QuoRunMoment *beginning = NULL;

  for (guint i = states->len; i-- > 0;)
    {
      const ToldState *state = &g_array_index (states, ToldState, i);

      if (state->event < event && ends_state (note, &state->note))
        {
          beginning = state->moment;
          g_array_remove_index (states, i);
        }
    }
  return beginning;
}

/* An ending is as important as its beginning, so that a selection of moments keeps both. */
void
quo_narrator_add_endings (QuoNarrator *self)
{
  g_auto (QuoMap) told = { 0 };
  g_autoptr (GArray) states = list_states (self, &told);

  for (guint32 i = 0; states->len > 0 && i < quo_trace_length (self->trace); i++)
    {
      QuoNote note;
      gboolean has_meaning = quo_trace_note (self->trace, i, &note) != QUO_MEANS_NOTHING;
      const QuoRunMoment *beginning = has_meaning ? end_states (states, i, &note) : NULL;

      if (beginning == NULL || quo_map_contains (&told, i))
        continue;

      QuoMomentDraft *draft = quo_narrator_add_claim (self, &(QuoClaim){ QUO_CLAIM_NOTE, i }, TRUE);

      draft->moment.priority = MAX (beginning->priority, QUO_MOMENT_TURN);
      draft->moment.rank = beginning->rank;
      quo_narrator_join_last (self, quo_narrator_join_span (self));
    }
}
