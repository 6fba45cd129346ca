/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Texts of several lines, and times. */

#include "diagram/shared/lanes/text.h"

#include "diagram/shared/axis/moment.h"
#include "diagram/shared/wrap.h"

#include <math.h>
#include <string.h>

#define LINE       1.24 /* font sizes */
#define LINES_MAX  64
#define DIGITS_MAX 12

#define WORD_LETTERS_MAX 30

/**
 * quo_mark_time:
 * @apart: the distance to the nearest other time that is written, or 0
 *
 * Returns: (transfer full): "95 ms", "1.145 s" or "step 3": to the millisecond and to three digits,
 *   or as much finer as tells it from that other time
 */
char *
quo_mark_time (QuoRun *run, QuoTime time, QuoTime apart)
{
  QuoTime step = QUO_MILLISECOND;
  int n_digits = 3;

  while (apart > 0 && step > apart)
    step /= 10;
  for (QuoTime rest = time / step; rest >= 1000 && n_digits < DIGITS_MAX; rest /= 10)
    n_digits++;
  /* Decimal minutes would hide how far apart two events are. */
  if (time >= QUO_MINUTE - QUO_MILLISECOND && !quo_moment_is_step (run))
    return g_strdup_printf ("%.*g s", n_digits, (double) time / QUO_SECOND);
  return quo_moment_text (run, time, n_digits);
}

/**
 * quo_mark_wrap:
 * @width: of a line, px; a wider word is broken, if possible at punctuation
 *
 * Returns: (transfer full): @text with newlines
 */
char *
quo_mark_wrap (const QuoNotation *lanes, QuoFont font, const char *text, double width)
{
  double scale = quo_metrics_get_size (lanes->metrics, font) / lanes->size;
  double room = MAX (width, 3 * lanes->size) * scale;

  if (quo_metrics_get_width (lanes->metrics, font, 0, text) <= room)
    return g_strdup (text);
  g_auto (GStrv) lines = quo_wrap_strictly (lanes->metrics, font, text, room, LINES_MAX);
  /* Two lines are balanced, unless a word has to be broken. */
  g_auto (GStrv) even
    = g_strv_length (lines) == 2 ? quo_wrap_in_two (lanes->metrics, font, text, room) : NULL;
  gboolean is_even = even != NULL;

  for (guint i = 0; is_even && even[i] != NULL; i++)
    is_even = quo_metrics_get_width (lanes->metrics, font, 0, even[i]) <= room;
  return g_strjoinv ("\n", is_even ? even : lines);
}

/* As quo_mark_wrap(), but the lines grow by up to @slack px if that keeps a word whole. */
char *
quo_mark_wrap_words (const QuoNotation *lanes,
                     QuoFont font,
                     const char *text,
                     double width,
                     double slack)
{
  g_auto (GStrv) words = g_strsplit (text, " ", -1);
  double scale = lanes->size / quo_metrics_get_size (lanes->metrics, font), room = width;

  for (guint i = 0; words[i] != NULL; i++)
    {
      double needed = scale * quo_metrics_get_width (lanes->metrics, font, 0, words[i]) + 0.01;

      room = needed <= width + slack ? MAX (room, needed) : room;
    }
  return quo_mark_wrap (lanes, font, text, room);
}

/* Whether @word could be in a dictionary, unlike a name with digits, hyphens or inner capitals. */
static gboolean
is_plain_word (const char *word)
{
  const char *at = g_unichar_isupper (g_utf8_get_char (word)) ? g_utf8_next_char (word) : word;

  for (guint n = 0; n < WORD_LETTERS_MAX && g_unichar_islower (g_utf8_get_char (at)); n++)
    at = g_utf8_next_char (at);
  return at[strspn (at, ".,:;")] == '\0';
}

static double
measure_words (const QuoNotation *lanes, QuoFont font, const char *text, gboolean only_plain)
{
  g_auto (GStrv) words = g_strsplit (text, " ", -1);
  double scale = lanes->size / quo_metrics_get_size (lanes->metrics, font), widest = 0;

  for (guint i = 0; words[i] != NULL; i++)
    if (!only_plain || is_plain_word (words[i]))
      widest = fmax (widest, quo_metrics_get_width (lanes->metrics, font, 0, words[i]));
  return scale * widest + 0.01;
}

/* Returns the least width at which quo_mark_wrap() breaks no word of @text, px. */
double
quo_mark_measure_words (const QuoNotation *lanes, QuoFont font, const char *text)
{
  return measure_words (lanes, font, text, FALSE);
}

/* Likewise for its plain words. */
double
quo_mark_measure_plain_words (const QuoNotation *lanes, QuoFont font, const char *text)
{
  return measure_words (lanes, font, text, TRUE);
}

/* Returns the size of @text, which may be NULL. */
QuoPoint
quo_mark_text_size (const QuoNotation *lanes, QuoFont font, const char *text)
{
  double width = 0, height = 0;

  while (text != NULL)
    {
      const char *end = strchr (text, '\n');
      g_autofree char *line = end != NULL ? g_strndup (text, (gsize) (end - text)) : NULL;

      width = fmax (width, quo_metrics_get_width (lanes->metrics, font, lanes->size,
                                                  line != NULL ? line : text));
      height += round (LINE * lanes->size);
      text = end != NULL ? end + 1 : NULL;
    }
  return quo_glyph_point (ceil (width), height);
}

/* Draws @text, which may be NULL. It is centred vertically on @at, and aligned as @pen says. */
void
quo_mark_text (const QuoNotation *lanes, const QuoPen *pen, QuoPoint at, const char *text)
{
  g_auto (GStrv) lines = g_strsplit (text != NULL ? text : "", "\n", -1);
  guint n = g_strv_length (lines);
  QuoPen sized = *pen;

  if (lanes->size != quo_metrics_get_size (lanes->metrics, pen->font))
    sized.size = (float) lanes->size;
  for (guint i = 0; i < n; i++)
    quo_scene_add_text (lanes->scene, &sized, at.x,
                        at.y + 0.35 * lanes->size
                          + (i - (n - 1) / 2.0) * round (LINE * lanes->size),
                        lines[i]);
}
