/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/captions/sentences.h"

#include "base/gettext.h"

#include <pango/pango.h>
#include <string.h>

/* Splits at the sentence boundaries of Unicode (UAX #29). */
static char **
split_sentences (const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  int n = (int) g_utf8_strlen (valid, -1);
  g_autofree PangoLogAttr *attrs = g_new0 (PangoLogAttr, (gsize) n + 1);
  g_autoptr (GStrvBuilder) sentences = g_strv_builder_new ();
  const char *start = valid, *at = valid;

  pango_get_log_attrs (valid, -1, -1, pango_language_from_string ("und"), attrs, n + 1);
  for (int i = 1; i <= n; i++)
    {
      at = g_utf8_next_char (at);
      if (i < n && !attrs[i].is_sentence_boundary)
        continue;

      g_autofree char *sentence = g_strstrip (g_strndup (start, (gsize) (at - start)));

      if (*sentence != '\0')
        g_strv_builder_add (sentences, sentence);
      start = at;
    }
  return g_strv_builder_end (sentences);
}

char *
quo_figure_first_sentence (const char *text)
{
  g_auto (GStrv) sentences = split_sentences (text);

  return g_strdup (sentences[0] != NULL ? sentences[0] : "");
}

/* @openers are separated by "|". */
static gboolean
begins_with (const char *sentence, const char *openers)
{
  g_auto (GStrv) list = g_strsplit (openers, "|", -1);

  for (guint i = 0; list[i] != NULL; i++)
    if (*list[i] != '\0' && g_str_has_prefix (sentence, list[i]))
      return TRUE;
  return FALSE;
}

/* Returns @text without the sentences that tell a reader what to do in the window. */
char *
quo_figure_without_instructions (const char *text)
{
  g_auto (GStrv) sentences = split_sentences (text);
  GString *kept = g_string_new (text);

  for (guint i = 0; sentences[i] != NULL; i++)
    /* Translators: the words with which an instruction to the user begins, separated by “|”.
     * List those of your language, each with the space that follows it. */
    if (begins_with (sentences[i], _ ("Click |Right-click |Select |Drag |Press "))
        && kept->len > strlen (sentences[i]) + 1)
      g_string_replace (kept, sentences[i], "", 1);
  return g_strstrip (g_string_free (kept, FALSE));
}
