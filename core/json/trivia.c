/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "json/trivia.h"

#include "base/gettext.h"

/**
 * quo_json_skip_comment:
 * @text: a position between two tokens
 * @end: the end of the text
 *
 * A line comment ends before its line break.
 *
 * Returns: the end of the comment at @text; @text if there is none or it is unterminated
 */
const char *
quo_json_skip_comment (const char *text, const char *end)
{
  if (end - text < 2 || text[0] != '/')
    return text;

  const char *p = text + 2;

  if (text[1] == '/')
    {
      while (p < end && *p != '\n' && *p != '\r' && *p != '\0')
        p++;
      return p;
    }
  for (; text[1] == '*' && end - p >= 2 && *p != '\0'; p++)
    if (p[0] == '*' && p[1] == '/')
      return p + 2;

  return text;
}

/**
 * quo_json_skip_trivia:
 * @text: a position between two tokens
 * @end: the end of the text
 *
 * Returns: the start of the next token, or @end
 */
const char *
quo_json_skip_trivia (const char *text, const char *end)
{
  while (text < end)
    {
      gboolean is_space = *text == ' ' || *text == '\t' || *text == '\n' || *text == '\r';
      const char *next = is_space ? text + 1 : quo_json_skip_comment (text, end);

      if (next == text)
        break;
      text = next;
    }

  return text;
}

/**
 * quo_json_describe_confusable:
 * @character: any
 *
 * Word processors and web pages substitute characters that look like JSON's own.
 *
 * Returns: (transfer full) (nullable): the name of such a character and its fix, or %NULL
 *   for any other character
 */
char *
quo_json_describe_confusable (gunichar character)
{
  if (character < 0x80)
    return NULL;
  if ((character >= 0x2018 && character <= 0x201f) || character == 0xab || character == 0xbb)
    return g_strdup_printf (_ ("a smart quote (U+%04X): replace it with a straight quote (\")"),
                            character);
  if (character == 0xa0 || character == 0x2007 || character == 0x202f)
    return g_strdup_printf (_ ("a no-break space (U+%04X): remove it or use a normal space"),
                            character);
  if (g_unichar_isspace (character) || g_unichar_type (character) == G_UNICODE_FORMAT)
    return g_strdup_printf (_ ("an invisible character (U+%04X): remove it"), character);
  if ((character >= 0x2010 && character <= 0x2015) || character == 0x2212)
    return g_strdup_printf (_ ("a typographic dash (U+%04X): replace it with a hyphen (-)"),
                            character);

  return NULL;
}
