/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Cuts a time axis into bands or pages, at places that do no harm.
 *
 * Each part places its own labels, so a cut can take the room that a label has in the whole diagram.
 * Only drawing the parts shows whether it does.
 */

#include "diagram/pages/picture/cuts.h"

#include "diagram/classes-private.h"
#include "scene/finish.h"
#include "scene/words.h"
#include "story/figure/story.h"

#include <math.h>

/* The other places that are tried for a cut, and their distance, px. */
#define N_MOVES 8
#define MOVE    60.0

/* A missing text is worse than any number of labels at the end of a leader line. */
#define OMISSION_COST 100000U

/* Lets @view show only @strip. A diagram that fills its view is zoomed to the picture's
 * stretch instead, because it has more to show than its time axis. */
void
quo_picture_crop (QuoDiagram *diagram,
                  const QuoPicture *picture,
                  const QuoStrip *strip,
                  QuoView *view)
{
  QuoStrip part = *strip;
  double length = part.to - part.from + part.head;

  if (!part.is_sideways)
    {
      view->viewport.y = part.from - part.head;
      view->viewport.height = MIN (length, view->viewport.height);
      return;
    }
  /* The diagram has fitted itself to the view. */
  if (part.from == part.head && part.to == view->viewport.width)
    return;
  if (quo_diagram_class (diagram)->fills)
    {
      /* Margins do not grow with the zoom, so it takes a few steps. */
      for (guint i = 0; i < 4; i++)
        {
          view->viewport.zoom *= (view->viewport.width - part.head) / (part.to - part.from);
          quo_diagram_strip (diagram, view, picture->from, picture->to, &part);
        }
    }
  else
    {
      view->viewport.full_width = view->viewport.width;
      view->viewport.width = MIN (length, view->viewport.width);
    }
  view->viewport.x = part.from - part.head;
}

/* Crops @view to the picture's time range, where the diagram has a time axis. */
void
quo_picture_show_stretch (QuoDiagram *diagram, const QuoPicture *picture, QuoView *view)
{
  QuoStrip strip = { 0 };

  if ((picture->from <= 0 && picture->to <= 0) || !picture->is_whole
      || !quo_diagram_strip (diagram, view, picture->from, picture->to, &strip))
    return;
  quo_picture_crop (diagram, picture, &strip, view);
  view->viewport.width = ceil (view->viewport.width);
  view->viewport.height = ceil (view->viewport.height);
}

/* Whether @picture has the lanes of a whole short run, which promise every text at its mark. */
gboolean
quo_picture_promises_texts (QuoDiagram *diagram, const QuoPicture *picture)
{
  gboolean has_range = picture->from > 0 || picture->to > 0;

  return picture->is_whole && picture->is_folded && !has_range
         && quo_diagram_class (diagram)->rows != NULL
         && quo_run_is_short (quo_diagram_run (diagram));
}

/* Draws @part on trial. Returns 0 if every text fits, and stands at its mark. */
static guint
rate_part (const QuoCuts *self, guint part)
{
  g_autoptr (QuoScene) scene = self->draw (self->data, part);

  quo_scene_check_texts (scene, QUO_COVERAGE_PART);
  return quo_scene_count_landmarks (scene, QUO_LANDMARK_LEADER_LINE)
         + (quo_scene_get_omissions (scene)[0] != NULL ? OMISSION_COST : 0);
}

static gboolean
is_valid_length (const QuoCuts *self, double length)
{
  return length >= 2 * MOVE && length <= self->length_max;
}

/* Moves the cut after @part to where the two parts beside it cost the least. Updates their @costs. */
static void
move_cut (const QuoCuts *self, guint part, guint costs[2])
{
  double *cut = &g_array_index (self->places, double, part + 1), origin = *cut, best = *cut;

  for (guint i = 0; i < N_MOVES && costs[0] + costs[1] > 0; i++)
    {
      double middle = origin + (i % 2 == 0 ? -MOVE : MOVE) * ((i >> 1) + 1);

      *cut = quo_diagram_cut (self->diagram, self->view, middle - MOVE, middle + MOVE / 2);
      if (!is_valid_length (self, *cut - cut[-1]) || !is_valid_length (self, cut[1] - *cut))
        continue;

      guint before = rate_part (self, part), after = rate_part (self, part + 1);

      if (before + after < costs[0] + costs[1])
        {
          best = *cut;
          costs[0] = before;
          costs[1] = after;
        }
    }
  *cut = best;
}

/* Moves the cuts that do harm. Returns the cost of the flaws that remain, which is 0 without any. */
guint
quo_cuts_settle (const QuoCuts *self)
{
  g_assert (self->places->len >= 2);

  guint costs[2] = { 0, rate_part (self, 0) }, total = 0;

  for (guint part = 0; part + 2 < self->places->len; part++)
    {
      costs[0] = costs[1];
      costs[1] = rate_part (self, part + 1);
      move_cut (self, part, costs);
      total += costs[0];
    }
  return total + costs[1];
}
