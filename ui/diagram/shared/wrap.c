/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Breaks a text into lines of a given width. */

#include "diagram/shared/wrap.h"

#include "scene/direction.h"

#include <pango/pango.h>

/* Splits a text where a line may break. A piece that follows white space begins with one
 * space. Chinese and Japanese have no spaces: their lines break beside wide characters,
 * where Unicode allows it (UAX #14). */
static char **
split_text (const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  int n = (int) g_utf8_strlen (valid, -1);
  g_autofree PangoLogAttr *attrs = g_new0 (PangoLogAttr, (gsize) n + 1);
  g_autoptr(GString) marked = g_string_new (NULL);
  const char *at = g_strdelimit (valid, "\n\t", ' ');
  gunichar before = ' ';

  pango_get_log_attrs (valid, -1, -1, pango_language_from_string ("und"), attrs, n + 1);
  for (int i = 0; i < n; i++, at = g_utf8_next_char (at))
    {
      gunichar c = g_utf8_get_char (at);

      if (c != ' ')
        {
          if (before == ' ')
            g_string_append (marked, marked->len > 0 ? "\n " : "");
          else if (attrs[i].is_line_break && (g_unichar_iswide (before) || g_unichar_iswide (c)))
            g_string_append_c (marked, '\n');
          g_string_append_unichar (marked, c);
        }
      before = c;
    }
  return g_strsplit (marked->str, "\n", -1);
}

/**
 * quo_wrap_text:
 * @text: words; white space between them is not kept
 * @width: of a line at the most, px
 * @n_lines_max: at least 1; the last line ends with an ellipsis when there is more
 * @ret_n: (out): how many lines it takes
 *
 * Returns: (transfer full) (array zero-terminated=1): the lines, as full as can be
 */
char **
quo_wrap_text (QuoMetrics *metrics,
               QuoFont     font,
               const char *text,
               double      width,
               guint       n_lines_max,
               guint      *ret_n)
{
  g_return_val_if_fail (metrics != NULL && text != NULL && ret_n != NULL, NULL);

  g_auto(GStrv) words = split_text (text);
  g_autoptr(GPtrArray) lines = g_ptr_array_new ();
  g_autoptr(GString) line = g_string_new (NULL);

  for (guint i = 0; words[i] != NULL; i++)
    {
      gsize length = line->len;
      g_string_append (line, words[i]);
      if (length == 0 || quo_metrics_get_width (metrics, font, 0, line->str) <= width ||
          lines->len + 1 >= n_lines_max)
        continue;
      g_string_truncate (line, length);
      g_ptr_array_add (lines, quo_metrics_fit (metrics, font, 0, line->str, width));
      g_string_assign (line, g_strchug (words[i]));
    }
  if (line->len > 0)
    g_ptr_array_add (lines, quo_metrics_fit (metrics, font, 0, line->str, width));
  for (guint i = 0; i < lines->len; i++)
    lines->pdata[i] = quo_text_keep_direction (lines->pdata[i], text);
  *ret_n = lines->len;
  g_ptr_array_add (lines, NULL);
  return (char **) g_ptr_array_free (g_steal_pointer (&lines), FALSE);
}

/**
 * quo_wrap_draw:
 * @first: the first line. Its y is the baseline, and its height the distance of two lines.
 *
 * Draws the lines of quo_wrap_text().
 *
 * Returns: the baseline of the line that would come next
 */
double
quo_wrap_draw (QuoScene     *scene,
               const QuoPen *pen,
               const char   *text,
               QuoBox        first,
               guint         n_lines_max)
{
  guint n = 0;
  g_auto(GStrv) lines = quo_wrap_text (quo_scene_get_metrics (scene), pen->font, text,
                                       first.width, n_lines_max, &n);

  for (guint i = 0; i < n; i++)
    quo_scene_add_text (scene, pen, first.x, first.y + i * first.height, lines[i]);
  return first.y + n * first.height;
}

/* Returns: the bytes of @word that fit @width, at least one character. They end behind
 * punctuation or before an inner capital, if the remainder then fits @room. */
static gsize
measure_start (QuoMetrics *metrics,
               QuoFont     font,
               const char *word,
               double      width,
               double      room)
{
  const char *end = g_utf8_next_char (word), *mark = NULL;

  for (; *end != '\0'; end = g_utf8_next_char (end))
    {
      g_autofree char *start = g_strndup (word, (gsize) (g_utf8_next_char (end) - word));

      if ((g_ascii_ispunct (end[-1]) || (g_ascii_islower (end[-1]) && g_ascii_isupper (*end)))
          && end - word > 2)
        mark = end;
      if (quo_metrics_get_width (metrics, font, 0, start) > width)
        return (gsize) ((mark != NULL && quo_metrics_get_width (metrics, font, 0, mark) <= room
                         ? mark : end) - word);
    }
  return (gsize) (end - word);
}

/**
 * quo_wrap_strictly:
 * @text: UTF-8
 *
 * Does what quo_wrap_text() does, and also breaks a word that is wider than a line.
 *
 * Returns: (transfer full) (array zero-terminated=1): the lines
 */
char **
quo_wrap_strictly (QuoMetrics *metrics,
                   QuoFont     font,
                   const char *text,
                   double      width,
                   guint       n_lines_max)
{
  guint n = 0;

  if (quo_metrics_get_width (metrics, font, 0, text) <= width)
    return g_strsplit (text, "\n", 1);

  g_auto(GStrv) words = split_text (text);
  g_autoptr(GString) spaced = g_string_new (NULL);
  for (guint i = 0; words[i] != NULL; i++)
    {
      const char *rest = words[i] + (*words[i] == ' ');

      g_string_append_len (spaced, words[i], rest - words[i]);
      for (; *rest != '\0' && n < n_lines_max &&
             quo_metrics_get_width (metrics, font, 0, rest) > width; n++)
        {
          gsize length = measure_start (metrics, font, rest, width,
                                        width * MAX (n_lines_max - n - 1, 1));

          g_string_append_printf (spaced, "%.*s ", (int) length, rest);
          rest += length;
        }
      g_string_append (spaced, rest);
    }

  g_autofree char *broken = quo_text_keep_direction (g_strdup (spaced->str), text);

  return quo_wrap_text (metrics, font, broken, width, n_lines_max, &n);
}

/* Draws one line of a paragraph that is @width px wide, at the edge where it is read from. */
void
quo_wrap_line (QuoScene     *scene,
               const QuoPen *pen,
               const char   *line,
               QuoPoint      left,
               double        width)
{
  QuoPen aligned = *pen;

  aligned.align = quo_text_is_right_to_left (line) ? QUO_ALIGN_END : QUO_ALIGN_START;
  quo_scene_add_text (scene, &aligned, left.x + (aligned.align == QUO_ALIGN_END ? width : 0),
                      left.y, line);
}

/**
 * quo_wrap_in_two:
 * @width: a text that is no wider stays on one line, px
 *
 * Returns: (transfer full): one line, or two that are as equal in width as possible
 */
char **
quo_wrap_in_two (QuoMetrics *metrics,
                 QuoFont     font,
                 const char *text,
                 double      width)
{
  char **lines = g_new0 (char *, 3);
  double least = quo_metrics_get_width (metrics, font, 0, text);

  lines[0] = g_strdup (text);
  if (least <= width)
    return lines;

  g_auto(GStrv) words = split_text (text);
  g_autoptr(GString) head = g_string_new (NULL);
  for (guint i = 0; words[i] != NULL && words[i + 1] != NULL; i++)
    {
      g_autofree char *tail = g_strchug (g_strjoinv ("", words + i + 1));

      g_string_append (head, words[i]);
      double wider = MAX (quo_metrics_get_width (metrics, font, 0, head->str),
                          quo_metrics_get_width (metrics, font, 0, tail));
      if (wider >= least)
        continue;
      least = wider;
      g_free (lines[0]);
      g_free (lines[1]);
      lines[0] = quo_text_keep_direction (g_strdup (head->str), text);
      lines[1] = quo_text_keep_direction (g_steal_pointer (&tail), text);
    }
  return lines;
}

/* Returns the first sentence of an author's @text, by the boundaries of Unicode (UAX #29). */
char *
quo_text_first_sentence (const char *text)
{
  int length = (int) g_utf8_strlen (text, -1), end = MIN (1, length);
  g_autofree PangoLogAttr *attrs = g_new0 (PangoLogAttr, (gsize) length + 1);

  pango_get_log_attrs (text, -1, -1, pango_language_from_string ("und"), attrs, length + 1);
  while (end < length && !attrs[end].is_sentence_boundary)
    end++;
  return g_strstrip (g_utf8_substring (text, 0, end));
}
