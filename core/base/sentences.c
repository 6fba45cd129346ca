/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/sentences.h"

#include "base/gettext.h"

#include <string.h>

/* No full stop follows these characters. */
#define FINAL_PUNCTUATION ".!?…:。！？：؟"

static gunichar
last_character (const GString *text)
{
  g_assert (text->len > 0);

  const char *last = g_utf8_find_prev_char (text->str, text->str + text->len);

  return g_utf8_get_char_validated (last != NULL ? last : text->str, -1);
}

static gboolean
has_wide_character (const char *text)
{
  for (const char *at = text; *at != '\0'; at = g_utf8_find_next_char (at, NULL))
    if (g_unichar_iswide (g_utf8_get_char_validated (at, -1)))
      return TRUE;
  return FALSE;
}

/**
 * quo_sentences_end:
 *
 * Appends a full stop, unless @text is empty or ends with punctuation.
 */
void
quo_sentences_end (GString *text)
{
  if (text->len == 0 || g_utf8_strchr (FINAL_PUNCTUATION, -1, last_character (text)) != NULL)
    return;

  g_autofree char *stop = g_strdup_printf (C_ ("sentence", "%s."), "");
  /* A Chinese or Japanese catalog may lack a message, which then keeps its English full stop. */
  gboolean is_untranslated = has_wide_character (stop) && !has_wide_character (text->str);

  g_string_append (text, is_untranslated ? "." : stop);
}

/**
 * quo_sentences_append:
 * @sentence: (nullable): nothing happens if it is %NULL or empty
 *
 * Ends the last sentence of @text, and appends @sentence as it is.
 */
void
quo_sentences_append (GString *text, const char *sentence)
{
  if (sentence == NULL || *sentence == '\0')
    return;
  quo_sentences_end (text);
  /* A wide full stop includes the space after it. */
  if (text->len > 0 && !g_unichar_iswide (last_character (text)))
    g_string_append_c (text, ' ');
  g_string_append (text, sentence);
}

/**
 * quo_sentences_append_printf:
 *
 * Formats a sentence for quo_sentences_append().
 */
void
quo_sentences_append_printf (GString *text, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);

  g_autofree char *sentence = g_strdup_vprintf (format, arguments);

  va_end (arguments);
  quo_sentences_append (text, sentence);
}

/**
 * quo_join_sentences:
 * @first: (nullable)
 * @second: (nullable)
 *
 * Returns: (transfer full) (nullable): as quo_sentences_append() joins them; %NULL if both are
 */
char *
quo_join_sentences (const char *first, const char *second)
{
  if (first == NULL)
    return g_strdup (second);

  GString *text = g_string_new (first);

  quo_sentences_append (text, second);
  return g_string_free (text, FALSE);
}

/**
 * quo_end_sentence:
 *
 * Returns: (transfer full): @sentence, as quo_sentences_end() ends it
 */
char *
quo_end_sentence (const char *sentence)
{
  GString *text = g_string_new (sentence);

  quo_sentences_end (text);
  return g_string_free (text, FALSE);
}

/* Returns @text with no-break spaces in "x = 1" and "2 ms", and before a lone letter or digit that
 * ends a clause. */
char *
quo_figure_bind_values (const char *text)
{
  GString *bound = g_string_new (text);

  g_string_replace (bound, " = ", "\u00a0=\u00a0", 0);
  g_string_replace (bound, " %", "\u00a0%", 0);
  for (gsize i = 1; i < bound->len; i++)
    {
      const char *unit = bound->str + i + (bound->str[i + 1] == 'm' ? 2 : 1);

      if (bound->str[i] == ' '
          && ((g_ascii_isdigit (bound->str[i - 1]) && *unit == 's'
               && !g_unichar_isalpha (g_utf8_get_char (unit + 1)))
              || (g_ascii_isalnum (bound->str[i + 1]) && bound->str[i + 2] != '\0'
                  && strchr (".,:)", bound->str[i + 2]) != NULL)))
        g_string_insert (g_string_erase (bound, (gssize) i, 1), (gssize) i, "\u00a0");
    }
  return g_string_free (bound, FALSE);
}

/* Removes the final full stop of @sentence if it follows a value's own punctuation. Returns @sentence. */
char *
quo_trim_double_stop (char *sentence)
{
  gsize n = strlen (sentence);

  if (n > 1 && sentence[n - 1] == '.' && strchr (".?!", sentence[n - 2]) != NULL)
    sentence[n - 1] = '\0';
  return sentence;
}
