/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The view "figure" in the window, where it plays and can be edited.
 *
 * It draws the events of QuoView.expanded in addition to its story. A break of the axis that hides
 * messages is a QUO_THING_QUIET with the first of them, and the count is one with the story's end. */

#include "diagram/diagram.h"
#include "story/figure/story.h"

G_BEGIN_DECLS

static inline gboolean
quo_figure_is_live (const QuoView *view)
{
  return view->content.has_buttons && !view->content.is_picture;
}

static inline gboolean
quo_figure_omits_message (const QuoStory *story, guint32 event)
{
  return quo_trace_kind (quo_run_trace (story->run), event) == QUO_EVENT_SEND
         && quo_story_lookup (story, event) == NULL;
}

gboolean quo_diagram_class_tells_story (const QuoDiagramClass *klass);
const QuoStory *quo_figure_view_story (QuoDiagram *diagram, const QuoView *view);

G_END_DECLS
