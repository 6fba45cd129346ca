/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Joins the chosen beats into a few numbered phases. */

#include "diagram/figure/layout.h"

#include "diagram/shared/wrap.h"

#include <math.h>

#define PHASES_MAX      5
#define PHASE_WIDTH_MIN 150.0

/* Two captions of this length or less share a phase even if there is room for both. */
#define SHORT_CAPTIONS 44

static guint
joined_length (QuoFigureLayout *self, guint nth)
{
  const QuoFigurePhase *one = QUO_FIGURE_PHASE (self, nth), *other = QUO_FIGURE_PHASE (self, nth + 1);

  /* The wrong result keeps a phase to itself if it can. */
  return (guint) (g_utf8_strlen (one->text, -1) + g_utf8_strlen (other->text, -1))
         + (one->is_wrong || other->is_wrong ? 1000 : 0);
}

static gboolean
join_shortest (QuoFigureLayout *self, gboolean is_needed)
{
  guint best = 0;

  for (guint i = 1; i + 1 < self->phases->len; i++)
    if (joined_length (self, i) < joined_length (self, best))
      best = i;
  if (!is_needed && joined_length (self, best) > SHORT_CAPTIONS)
    return FALSE;

  QuoFigurePhase *one = QUO_FIGURE_PHASE (self, best), *other = QUO_FIGURE_PHASE (self, best + 1);

  other->text = quo_figure_keep (self, g_strconcat (one->text, " ", other->text, NULL));
  other->is_wrong |= one->is_wrong;
  g_array_remove_index (self->phases, best);
  return TRUE;
}

void
quo_figure_add_phases (QuoFigureLayout *self, const QuoSelection *selection)
{
  const QuoStory *story = self->story;
  guint n_max = (guint) CLAMP (story->view->width / (PHASE_WIDTH_MIN + 20), 1, PHASES_MAX);

  for (guint i = 0; i < story->beats->len; i++)
    {
      const QuoBeat *beat = quo_story_beat (story, i);
      QuoFigurePhase phase = {
        .end = beat->end,
        .text = selection->captions[i] == QUO_CAPTION_FULL ? beat->text : beat->brief,
        .is_wrong = beat->is_wrong,
      };

      self->is_excerpt |= selection->captions[i] == QUO_CAPTION_NONE;
      if (selection->captions[i] == QUO_CAPTION_NONE
          || !quo_view_shows (story->view, QUO_FIGURE_NARRATION))
        continue;
      self->is_shortened |= !g_str_equal (phase.text, beat->text);
      g_array_append_val (self->phases, phase);
    }
  while (self->phases->len > MIN (n_max, 3) && join_shortest (self, self->phases->len > n_max))
    continue;
}

/* Returns the width of the narrowest phase in which the caption takes the figure's number of
 * lines. */
double
quo_figure_caption_width (const QuoFigureLayout *self, const QuoFigurePhase *phase)
{
  char *key = g_strdup_printf ("%u %u %s", self->font, self->n_lines, phase->text);
  guint width = GPOINTER_TO_UINT (g_hash_table_lookup (self->story->widths, key));

  if (width == 0)
    {
      double length = quo_figure_text_width (self, self->font, phase->text);

      for (width = (guint) MAX (length * 1.05 / self->n_lines, MIN (length + 1, 72));
           width <= length; width += 4 + width / 32)
        {
          guint n;
          g_auto (GStrv) lines = quo_wrap_text (self->story->metrics, self->font, phase->text,
                                                width, self->n_lines + 1, &n);
          gboolean is_whole = n <= self->n_lines;

          for (guint i = 0; is_whole && i < n; i++)
            is_whole = !g_str_has_suffix (lines[i], "…");
          if (is_whole)
            break;
        }
    }
  g_hash_table_insert (self->story->widths, key, GUINT_TO_POINTER (width));
  return width + QUO_FIGURE_INDENT + 10;
}
