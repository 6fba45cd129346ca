/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Tells apart the transitions that connect the same two roles. */

#include "diagram/views/states/states-private.h"

#include "contract/meaning.h"
#include "story/figure/story.h"
#include "trace/text/contents.h"

/* Returns the transition that @move took, or -1 unless several connect its roles. That is the one
 * that a note of the step names. Otherwise a timer takes a timeout, and other events do not. */
int
quo_states_find_trigger (const QuoStatesView *self, const QuoMove *move)
{
  QuoTrace *trace = self->trace;
  const QuoTransitionSpec *specs = quo_trace_declaration (trace)->transitions;
  const char *const *timed = quo_semantics_of (quo_trace_declaration (trace))->timer_triggers;
  guint32 step = quo_trace_step (trace, move->event);
  gboolean is_timer = quo_trace_kind (trace, quo_event_origin (trace, step)) == QUO_EVENT_TIMEOUT;
  int found = -1, best = -1, n = 0;

  for (int i = 0; specs != NULL && specs[i].id != NULL && i < QUO_STATES_TRANSITIONS_MAX; i++)
    {
      if (specs[i].from != move->from || specs[i].to != move->to
          || !quo_states_has_transition (self, (guint) i))
        continue;

      gboolean is_timed
        = g_strcmp0 (timed[0], specs[i].id) == 0 || g_strcmp0 (timed[1], specs[i].id) == 0;
      int score = quo_step_notes_trigger (trace, step, specs[i].id) ? 2 : is_timed == is_timer;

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
