/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "story/story.h"

G_BEGIN_DECLS

char **quo_caption_steps (const QuoStory *story);

G_END_DECLS
