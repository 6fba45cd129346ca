/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The words of a story. All results are translated and newly allocated. */

#include "story/figure/story.h"

G_BEGIN_DECLS

/* The heading of a figure's beat; it may be empty. */
char *quo_caption_beat (const QuoStory *story, guint nth);

/* Whether the story is an excerpt, and what it leaves out; it may be empty. */
gboolean quo_caption_is_partial (QuoRun *run);
char *quo_caption_footnote (const QuoStory *story);

/* The sentence under the title, or NULL. */
char *quo_caption_conclusion (QuoRun *run, const QuoStoryRequest *request, gboolean omits_sources);

G_END_DECLS
