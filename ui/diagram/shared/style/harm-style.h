/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "scene/scene.h"
#include "story/figure/story.h"

G_BEGIN_DECLS

/* Returns the style in which every view marks the harm of @story. */
static inline QuoStyle
quo_story_harm_style (const QuoStory *story)
{
  return story->is_warning ? QUO_STYLE_WARN : QUO_STYLE_BAD;
}

G_END_DECLS
