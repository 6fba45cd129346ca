/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Compiles the expressions of a log, with two adaptations. Spaces may precede the end of a line.
 * Only ASCII has white space: a log is matched as bytes, and GRegex would take the bytes 0x85 and
 * 0xA0 within a UTF-8 character for spaces.
 */

#include "evidence/shiviz/shiviz-private.h"

#define SPACE_RANGES "\\t-\\r\\x20"
#define OTHER_RANGES "\\x00-\\x08\\x0e-\\x1f!-\\xff"
/* Without a limit, a line of spaces would take quadratic time. */
#define TRAILING_SPACES "[ \\t]{0,1024}+"
/* A quotation, a character class, an escape or the end of a line. */
#define TOKEN "\\\\Q.*?(?:\\\\E|\\z)|\\[\\^?+\\]?+(?:\\[:\\w+:\\]|\\\\.|[^]])*+\\]|\\\\.|[$\\n]"

static void
append_class (GString *out, const char *p)
{
  for (; *p != '\0'; p++)
    if (p[0] != '\\' || p[1] == '\0')
      g_string_append_c (out, *p);
    else if (g_ascii_tolower (*++p) == 's')
      g_string_append (out, *p == 's' ? SPACE_RANGES : OTHER_RANGES);
    else
      g_string_append_len (out, p - 1, 2);
}

static gboolean
adapt_token (const GMatchInfo *match, GString *out, gpointer user_data)
{
  static const char *const line_ends[] = { "\\n", "\\R", "\n", "$", NULL };
  g_autofree char *token = g_match_info_fetch (match, 0);

  if (g_strv_contains (line_ends, token))
    g_string_append_printf (out, "(?:" TRAILING_SPACES "%s)", token);
  else if (g_ascii_strcasecmp (token, "\\s") == 0)
    g_string_append_printf (out, "[%s]", token[1] == 's' ? SPACE_RANGES : OTHER_RANGES);
  else if (*token == '[')
    append_class (out, token);
  else
    g_string_append (out, token);

  return FALSE;
}

/* Returns: (transfer full) (nullable): the expression, or NULL if @pattern is invalid */
GRegex *
quo_shiviz_compile (const char *pattern, GError **error)
{
  GRegexCompileFlags flags = QUO_LOG_FLAGS | G_REGEX_OPTIMIZE;
  g_autoptr (GRegex) token = g_regex_new (TOKEN, G_REGEX_RAW | G_REGEX_DOTALL, 0, NULL);
  g_autofree char *adapted
    = g_regex_replace_eval (token, pattern, -1, 0, 0, adapt_token, NULL, NULL);
  GRegex *regex = adapted != NULL ? g_regex_new (adapted, flags, 0, NULL) : NULL;

  /* A lookbehind must have a fixed length, and an error must quote the user's own expression. */
  return regex != NULL ? regex : g_regex_new (pattern, flags, 0, error);
}
