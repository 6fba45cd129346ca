/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The headings of a figure: the author's captions, or the protocol's phases. */

#include "diagram/shared/captions/captions.h"

#include "base/each.h"
#include "base/sentences.h"
#include "diagram/shared/wrap.h"
#include "story/figure/phases.h"

static char *
phase_title (const QuoStory *story, guint nth)
{
  g_autoptr (GArray) phases = quo_story_find_phases (story);

  g_assert (nth < phases->len);
  return g_strdup (g_array_index (phases, QuoStoryPhase, nth).title);
}

char *
quo_caption_beat (const QuoStory *story, guint nth)
{
  if (QUO_STORY_BEAT (story, 0)->claims->len == 0)
    return phase_title (story, nth);

  g_autoptr (GString) text = g_string_new (NULL);

  quo_each (const QuoClaim, claim, QUO_STORY_BEAT (story, nth)->claims)
    {
      g_assert (claim->kind == QUO_CLAIM_STEP);

      const char *whole = quo_scenario_story (quo_run_scenario (story->run), claim->step)->text;
      g_autofree char *first = quo_text_first_sentence (whole);

      quo_sentences_append (text, story->n_captions > QUO_HEADINGS_MAX ? first : whole);
    }
  return quo_figure_bind_values (text->str);
}
