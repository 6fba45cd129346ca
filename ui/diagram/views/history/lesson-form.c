/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* In a lesson, the history and the models are drawn as a small, bare picture, and then enlarged. */

#include "diagram/views/history/lesson-form.h"

#include "scene/finish.h"
#include "scene/magnify.h"

/* Returns the view for that picture. The caption takes the place of the verdict's card. */
QuoView
quo_history_lesson_view (const QuoView *view, double factor)
{
  QuoView small = *view;

  small.viewport.width /= factor;
  small.viewport.height /= factor;
  small.viewport.x = small.viewport.y = 0;
  small.viewport.zoom = 1;
  small.content.hidden |= QUO_FIGURE_LEGEND | QUO_FIGURE_CARDS | QUO_FIGURE_MODELS;
  small.content.hides_future = TRUE;
  quo_view_set_medium (&small, QUO_MEDIUM_PICTURE);
  return small;
}

void
quo_history_add_magnified (QuoScene *scene, QuoScene *part, double factor)
{
  quo_scene_magnify (part, factor);
  quo_scene_set_title (scene, quo_scene_get_title (part));
  quo_scene_append (scene, part, 0, 0);
}
