/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Tells apart the transitions that connect the same two roles. */

#include "diagram/states/states-private.h"

#include <string.h>

/* Whether a note of @step gives @trigger as the label of one of its values. */
static gboolean
is_noted (QuoTrace *trace, guint32 step, const char *trigger)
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

/* A role may change only once the disk has the decision of an earlier step. */
static guint32
find_origin (QuoTrace *trace, guint32 step)
{
  while (quo_trace_kind (trace, step) == QUO_EVENT_SYNC
         && quo_trace_cause (trace, step) != QUO_NO_EVENT)
    step = quo_trace_step (trace, quo_trace_cause (trace, step));
  return step;
}

/* Returns the transition that @move took, or -1 unless several connect its roles. That is the one
 * that a note of the step names. Otherwise a timer takes a timeout, and other events do not. */
int
quo_states_find_trigger (const QuoStatesView *self, const QuoMove *move)
{
  QuoTrace *trace = self->trace;
  const QuoTransitionSpec *specs = quo_trace_declaration (trace)->transitions;
  guint32 step = quo_trace_step (trace, move->event);
  gboolean is_timer = quo_trace_kind (trace, find_origin (trace, step)) == QUO_EVENT_TIMEOUT;
  int found = -1, best = -1, n = 0;

  for (int i = 0; specs != NULL && specs[i].id != NULL && i < QUO_STATES_TRANSITIONS_MAX; i++)
    {
      if (specs[i].from != move->from || specs[i].to != move->to
          || !quo_states_has_transition (self, (guint) i))
        continue;

      int score = is_noted (trace, step, specs[i].id)
                    ? 2
                    : (strstr (specs[i].id, "timeout") != NULL) == is_timer;

      n++;
      if (score > best)
        found = i;
      best = MAX (best, score);
    }
  return n > 1 ? found : -1;
}

/* Returns how often one of several transitions between two roles has been taken so far. */
guint
quo_states_times_fired (const QuoStatesFrame *frame, guint transition)
{
  GArray *firings = frame->self->firings;
  guint n = 0;

  for (guint i = 0; i < firings->len && g_array_index (firings, QuoFiring, i).move < frame->n_moves;
       i++)
    n += g_array_index (firings, QuoFiring, i).transition == transition;
  return n;
}
