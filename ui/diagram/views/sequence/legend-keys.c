/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds what the legend of a picture must explain, before the picture is drawn. */

#include "diagram/views/sequence/sequence-private.h"

#include <math.h>

#define TRIAL_HEIGHT 20000.0 /* px; a longer picture has room for every key instead */

#define ALL_KEYS (2U * QUO_LEGEND_LOCK - 1)

/* Only drawing tells which marks occur, so this draws @frame into a scene of its own. */
static guint
find_keys (QuoSequenceFrame frame)
{
  g_autoptr (QuoScene) scene = quo_scene_new (frame.self->metrics);

  frame.scene = scene;
  quo_sequence_frame_begin (&frame);
  quo_sequence_draw_body (&frame);

  guint keys = frame.track.keys;

  quo_track_clear (&frame.track);
  return keys;
}

static QuoView
widen_to_content (QuoSequence *self, const QuoView *view, const QuoRows *rows)
{
  QuoView whole = *view;

  whole.viewport.x = whole.viewport.y = 0;
  whole.viewport.width = quo_sequence_width (self, view);
  whole.viewport.height = quo_sequence_content_end (self, view, rows);
  return whole;
}

/* Counts the lines of a picture's legend, and positions @rows again if it needs more than one. */
void
quo_sequence_measure_legend (QuoSequence *self, const QuoView *view, QuoRows *rows)
{
  if (self->n_legend_lines > 0 || !view->content.is_picture
      || quo_sequence_legend_room (self, view) == 0 || !self->key.has_labels)
    return;

  QuoView whole = widen_to_content (self, view, rows);
  QuoSequenceFrame frame = quo_sequence_frame_new (self, &whole, rows, NULL);

  self->n_legend_lines = quo_sequence_count_legend_lines (&frame, ALL_KEYS);
  if (self->n_legend_lines > 1 && whole.viewport.height <= TRIAL_HEIGHT)
    {
      guint n_lines = quo_sequence_count_legend_lines (&frame, find_keys (frame));

      self->n_legend_lines = MAX (n_lines, 1);
    }
  if (self->n_legend_lines == 1)
    return;
  self->position_key.zoom = 0;
  quo_sequence_position (self, view, rows);
}

/* Draws a legend from the top of @scene, and returns its height. It explains what is in sight, or
 * for panels the run up to the current time. */
double
quo_sequence_draw_separate_legend (QuoSequence *self,
                                   const QuoView *view,
                                   const QuoRows *rows,
                                   QuoScene *scene)
{
  gboolean is_shared = view->viewport.n_panels > 1;
  QuoView seen = is_shared ? widen_to_content (self, view, rows) : *view;
  gboolean is_too_long = !is_shared && seen.viewport.height > TRIAL_HEIGHT;

  seen.viewport.y += fmax (seen.viewport.height - TRIAL_HEIGHT, 0);
  seen.viewport.height = fmin (seen.viewport.height, TRIAL_HEIGHT);

  guint keys
    = is_too_long ? ALL_KEYS : find_keys (quo_sequence_frame_new (self, &seen, rows, NULL));
  QuoSequenceFrame frame = quo_sequence_frame_new (self, view, rows, scene);

  return quo_sequence_draw_legend_alone (&frame, keys);
}
