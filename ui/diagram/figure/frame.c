/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Look-ups that all parts of a figure's layout share. */

#include "diagram/figure/layout.h"

#include "base/shorten.h"
#include <math.h>

/* A text that is too wide is tried at this length, and then at shorter ones. */
#define LETTERS_MAX  160
#define LETTERS_STEP 8

#define LEAPS_MAX 5

double
quo_figure_text_width (const QuoFigureLayout *self, QuoFont font, const char *text)
{
  return ceil (quo_metrics_get_width (self->story->metrics, font, 0, text));
}

/* Takes @text, and returns a copy that lives as long as the figure. */
const char *
quo_figure_keep (QuoFigureLayout *self, char *text)
{
  const char *kept = g_string_chunk_insert_const (self->texts, g_strdelimit (text, "\n\t", ' '));

  g_free (text);
  return kept;
}

guint
quo_figure_lane (const QuoFigureLayout *self, guint participant)
{
  for (guint lane = 0; lane < self->participants->len; lane++)
    if (g_array_index (self->participants, guint, lane) == participant)
      return lane;
  return QUO_FIGURE_NONE;
}

/* Events outside the drawn period get its left or right edge. */
guint
quo_figure_moment (const QuoFigureLayout *self, guint32 event)
{
  if (event < self->first)
    return 0;

  guint32 step = event < self->end ? quo_story_moment (self->story, event) : QUO_NO_EVENT;

  for (guint i = 0; step != QUO_NO_EVENT && i < self->moments->len; i++)
    if (QUO_FIGURE_MOMENT (self, i)->event != QUO_NO_EVENT
        && QUO_FIGURE_MOMENT (self, i)->event >= step)
      return i;
  return self->moments->len - 1;
}

/* Returns where the thick part of @band ends. A long role has a name tag and then a thin line. */
double
quo_figure_thick_end (const QuoFigureLayout *self, const QuoFigureBand *band)
{
  double left = QUO_FIGURE_X (self, band->start), right = QUO_FIGURE_X (self, band->end);

  if (band->kind == QUO_BAND_PLAIN || band->kind == QUO_BAND_DOWN)
    return left - 1;
  return band->is_tag && right - left > band->width + 16 ? left + band->width + 4 : right;
}

/* Returns the band that is thick at @moment, or NULL. */
const QuoFigureBand *
quo_figure_band_at (const QuoFigureLayout *self, guint lane, guint moment)
{
  for (guint i = self->bands->len; i-- > 0;)
    {
      const QuoFigureBand *band = QUO_FIGURE_BAND (self, i);

      if (band->lane == lane && band->start <= moment && moment <= band->end
          && QUO_FIGURE_X (self, moment) <= quo_figure_thick_end (self, band))
        return band;
    }
  return NULL;
}

/* Returns the distance from the middle of a lane to its edge. */
double
quo_figure_reach (const QuoFigureLayout *self, guint lane, guint moment)
{
  /* The cross of a crash is as high as a band. */
  for (guint i = 0; moment > 0 && i < self->bands->len; i++)
    if (QUO_FIGURE_BAND (self, i)->kind == QUO_BAND_DOWN && QUO_FIGURE_BAND (self, i)->lane == lane
        && QUO_FIGURE_BAND (self, i)->start == moment)
      return QUO_FIGURE_BAR;
  return quo_figure_band_at (self, lane, moment) != NULL ? QUO_FIGURE_BAR : QUO_FIGURE_THIN;
}

/* Returns the middle of the space below @lane. */
double
quo_figure_gap_y (const QuoFigureLayout *self, guint lane)
{
  double below
    = lane + 1 < self->ys->len ? QUO_FIGURE_Y (self, lane + 1) : QUO_FIGURE_Y (self, lane) + 36;

  return (QUO_FIGURE_Y (self, lane) + below) / 2;
}

QuoFigureLabel *
quo_figure_add_label (QuoFigureLayout *self, const QuoFigureLabel *label)
{
  QuoFigureLabel copy = *label;
  QuoFont font = label->is_strong ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL;

  if (copy.line == NULL)
    copy.line = copy.head;
  copy.widths[0] = copy.widths[1]
    = quo_figure_text_width (self, font, copy.is_brief ? copy.head : copy.line);
  if (copy.detail != NULL)
    copy.widths[1] = MAX (quo_figure_text_width (self, font, copy.head),
                          quo_figure_text_width (self, QUO_FONT_SMALL, copy.detail));
  g_array_append_val (self->labels, copy);
  return QUO_FIGURE_LABEL (self, self->labels->len - 1);
}

/* Reads the change @nth of the links, unless it comes after the drawn period. */
gboolean
quo_figure_read_link_change (const QuoFigureLayout *self, guint nth, QuoEvent *ret_event)
{
  guint n;
  const guint32 *changes = quo_trace_index_marks (self->story->index, QUO_EVENT_LINKS, &n);

  if (nth >= n || changes[nth] >= self->end)
    return FALSE;
  quo_trace_read (self->story->trace, changes[nth], ret_event);
  return TRUE;
}

/* Whether an operation of the violation is not drawn. */
gboolean
quo_figure_lacks_operation (const QuoFigureLayout *self)
{
  guint n = 0;

  for (guint i = 0; i < self->story->essential->len; i++)
    {
      guint32 event = g_array_index (self->story->essential, guint32, i);

      n += quo_trace_kind (self->story->trace, event) == QUO_EVENT_INVOKE
           && quo_story_admits (self->story, event);
    }
  for (guint i = 0; i < self->bands->len; i++)
    n -= QUO_FIGURE_BAND (self, i)->kind == QUO_BAND_OPERATION
         && quo_story_is_essential (self->story, QUO_FIGURE_BAND (self, i)->event);
  return n > 0 && self->story->problem != NULL;
}

/* Whether the time between two events is so large a part of the period that they must not seem
 * to be simultaneous. */
gboolean
quo_figure_is_leap (const QuoFigureLayout *self, guint32 before, guint32 event)
{
  QuoTrace *trace = self->story->trace;

  return self->first < self->end && before != QUO_NO_EVENT
         && LEAPS_MAX * (quo_trace_time (trace, event) - quo_trace_time (trace, before))
              > quo_trace_time (trace, self->end - 1) - quo_trace_time (trace, self->first);
}

const char *
quo_figure_keep_fitted (QuoFigureLayout *self, const char *text, double width)
{
  g_autofree char *shorter = g_strdup (text);

  /* A list says how many items it leaves out. */
  for (guint n = (guint) MIN (g_utf8_strlen (text, -1), LETTERS_MAX);
       n > 2 * LETTERS_STEP && quo_figure_text_width (self, QUO_FONT_SMALL_STRONG, shorter) > width;
       n -= LETTERS_STEP)
    {
      char *cut = quo_shorten_list (text, n - LETTERS_STEP);

      if (cut == NULL)
        continue;
      g_free (shorter);
      shorter = cut;
    }
  return quo_figure_keep (self, quo_metrics_fit (self->story->metrics, QUO_FONT_SMALL_STRONG, 0,
                                                 shorter, width));
}
