/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cause, the harm and the compared values are as strong as in a sequence diagram. */

#include "diagram/views/space-time/space-time-private.h"

static gboolean
is_strong_value (gpointer data, const QuoLaneChip *chip)
{
  return quo_lane_explanation_stresses (((QuoSpaceTime *) data)->explanation, chip);
}

/* See QuoTrack.is_strong. */
gboolean
quo_space_is_strong (gpointer data, guint32 event)
{
  const QuoSpaceFrame *frame = data;
  const QuoLaneExplanation *explanation = frame->self->explanation;

  if (frame->view->content.staging != NULL)
    return frame->self->n_cells == 0 && quo_track_is_subject (&frame->track, event);
  return explanation != NULL && explanation->emphasis != NULL
         && quo_emphasis_has_event (explanation->emphasis, event);
}

/* If the answer is a concurrent pair, nothing else is strong. */
void
quo_space_update_emphasis (QuoSpaceTime *self, const QuoView *view)
{
  gboolean is_wanted = !self->has_pair && view->content.staging == NULL
                       && quo_lane_explanation_is_offered (self->run, view, FALSE);
  gboolean is_current
    = self->explanation != NULL && quo_lane_explanation_is_current (self->explanation, view, FALSE);

  if (is_wanted ? is_current : self->explanation == NULL)
    return;

  g_autoptr (QuoLaneExplanation) previous = g_steal_pointer (&self->explanation);

  if (is_wanted)
    self->explanation = quo_lane_explanation_new (self->run, view, FALSE, previous);
  self->chips->is_strong = is_strong_value;
  self->chips->strong_data = self;
  /* Strong chips are wider. */
  self->chips->width = 0;
  g_array_set_size (self->offsets, 0);
}
