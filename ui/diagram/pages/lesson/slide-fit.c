/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the size with which the slides of a crowded lesson have room for everything. */

#include "diagram/pages/lesson/slide-private.h"
#include "scene/finish.h"

#include <math.h>

/* The largest scene: on a slide of the default size, its smallest text is 14 px high. */
#define WIDTH_MAX 1600.0

/* All slides have the same scale, so that nothing jumps between them. */
static void
set_scale (QuoSlides *self, double scale)
{
  self->width *= self->scale / scale;
  self->height *= self->scale / scale;
  self->scale = scale;
  self->drawn = G_MAXUINT;
}

/* Counts the slides that omit or shorten something, up to @limit. */
static guint
count_crowded (QuoSlides *self, guint limit)
{
  guint n = 0;

  for (guint i = 0; i < self->slides->len && n < limit; i++)
    {
      g_autoptr (QuoScene) scene = quo_slides_draw (self, i, INFINITY);

      quo_scene_check_texts (scene, QUO_COVERAGE_PART);
      n += quo_scene_get_omissions (scene)[0] != NULL;
    }
  return n;
}

/* Enlarges the pictures of a simulation less, if that gives them room. */
void
quo_slides_fit (QuoSlides *self)
{
  if (quo_run_scenario (self->lesson->run) == NULL)
    return;

  double usual = self->scale, small = fmin (fmax (self->width * usual / WIDTH_MAX, 1), usual);
  guint n_crowded = count_crowded (self, G_MAXUINT);

  if (n_crowded == 0)
    return;
  set_scale (self, small);
  set_scale (self, count_crowded (self, n_crowded) < n_crowded ? small : usual);
}
