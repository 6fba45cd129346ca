/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "history/formats/invisible.h"

#include <string.h>

#define NEXT_LINE             0x85
#define ZERO_WIDTH_NON_JOINER 0x200c
#define ZERO_WIDTH_JOINER     0x200d

/* These choose the form of letters and emoji. */
static gboolean
is_shaping (gunichar c)
{
  return c == ZERO_WIDTH_NON_JOINER || c == ZERO_WIDTH_JOINER || (c >= 0xfe00 && c <= 0xfe0f);
}

static gboolean
is_space (gunichar c)
{
  return g_unichar_isspace (c) || c == NEXT_LINE;
}

/**
 * quo_invisible_length:
 * @at: any bytes, up to but excluding @end
 *
 * Returns: the bytes of the space or mark outside ASCII that begins at @at, or 0 if none does
 */
gsize
quo_invisible_length (const char *at, const char *end)
{
  g_assert (at < end);

  gunichar c = g_utf8_get_char_validated (at, end - at);

  if (c < 0x80 || !g_unichar_validate (c))
    return 0;
  return is_space (c) || is_shaping (c) || g_unichar_type (c) == G_UNICODE_FORMAT
           ? (gsize) (g_utf8_next_char (at) - at)
           : 0;
}

/* Returns whether all bytes are ASCII, and none is NUL. */
gboolean
quo_is_ascii (const char *text, gsize length)
{
  guint64 bits = 0;
  gsize i = 0;

  for (guint64 word; i + sizeof word <= length; i += sizeof word)
    {
      memcpy (&word, text + i, sizeof word);
      bits |= word;
    }
  for (; i < length; i++)
    bits |= (guchar) text[i];

  return (bits & G_GUINT64_CONSTANT (0x8080808080808080)) == 0 && memchr (text, 0, length) == NULL;
}

/**
 * quo_invisible_remove:
 * @text: any bytes
 * @length: of the whole lines at its start that are changed
 *
 * Replaces other spaces with that of ASCII, and removes invisible marks. Strings in double quotes
 * are data and stay as they are, and so do the joiners in words of other scripts.
 *
 * Returns: the new length of those lines
 */
gsize
quo_invisible_remove (GString *text, gsize length)
{
  g_return_val_if_fail (length <= text->len, 0);

  const char *end = text->str + length;
  char *kept = text->str;
  gboolean is_quoted = FALSE, is_escaped = FALSE;

  if (quo_is_ascii (text->str, length))
    return length;
  for (const char *at = text->str; at < end;)
    {
      gsize n = is_quoted ? 0 : quo_invisible_length (at, end);
      gboolean follows_other_script = kept > text->str && (guchar) kept[-1] >= 0x80;

      if (n > 0 && !(follows_other_script && is_shaping (g_utf8_get_char (at))))
        {
          if (is_space (g_utf8_get_char (at)))
            *kept++ = ' ';
          at += n;
          continue;
        }
      is_quoted = *at != '\n' && is_quoted != (*at == '"' && !is_escaped);
      is_escaped = *at == '\\' && !is_escaped;
      *kept++ = *at++;
    }
  g_string_erase (text, kept - text->str, end - kept);
  return (gsize) (kept - text->str);
}
