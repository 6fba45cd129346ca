/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the thing at a point of the canvas. */

#include "canvas/overlays/overlays.h"
#include "canvas/parts.h"
#include "canvas/pointer/pointer.h"

/* How far beside a thing a pointer may be, px. */
#define TOLERANCE 6.0

guint64
quo_canvas_hit (QuoCanvas *self, double x, double y)
{
  /* On a small screen, labels and events crowd a suggestion's ring. A finger cannot avoid them. */
  guint64 thing = quo_canvas_pointer (self)->is_finger ? quo_suggestion_mark_hit (self, x, y) : 0;

  if (thing != 0)
    return thing;
  return quo_scene_hit (quo_canvas_ensure_scene (self), x, y, TOLERANCE, &thing) ? thing : 0;
}
