/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads one scalar from the YAML of a diagram's front matter or of a participant's "@{ … }". The
 * scalars are names and titles, so line breaks in the source become spaces.
 *
 * Source: YAML 1.2, sections 5.7, 7.3 and 8.1. */

#include "evidence/mermaid/mermaid-private.h"

#include <string.h>

#define BLANK         " \t\r\n"
#define DOUBLE_QUOTED "\"(?:[^\"\\\\]|\\\\(?s:.))*+\""
#define SINGLE_QUOTED "'(?:[^']|'')*+'"
#define QUOTED        DOUBLE_QUOTED "|" SINGLE_QUOTED
/* An entry of each kind of mapping. Group 2 is the key, and group 3 the value. */
#define KEY         "[\"']?([\\w-]++)[\"']?[ \\t]*+:"
#define FLOW_ENTRY  "(^|[\\s,{])" KEY "\\s*+(" QUOTED "|[^,}\\n]*+)"
#define BLOCK_ENTRY "(?m)^([ \\t]*+)" KEY "(.*+(?:\\n(?:\\1[ \\t].*+|[ \\t\\r]*+$))*+)"

/* @p follows a backslash. Returns: the end of the escape sequence */
static const char *
append_escape (GString *out, const char *p)
{
  static const char widths[] = "xuU";
  const char *width = strchr (widths, *p);

  g_assert (*p != '\0');
  if (*p == '\r' || *p == '\n')
    return p + strspn (p, BLANK);
  if (width != NULL)
    {
      g_autofree char *digits = g_strndup (p + 1, (gsize) 2 << (width - widths));
      guint64 code;

      if (!g_ascii_string_to_unsigned (digits, 16, 0, 0x10ffff, &code, NULL))
        return p;
      g_string_append_unichar (out, g_unichar_validate ((gunichar) code)
                                      ? (gunichar) MAX (code, ' ')
                                      : 0xfffd);
      return p + 1 + strlen (digits);
    }
  if (*p == 'n')
    g_string_append_c (out, '\n');
  else if (strchr ("0abtvfreN_LP", *p) != NULL)
    g_string_append_c (out, ' ');
  else
    g_string_append_c (out, *p);

  return p + 1;
}

/* Appends a byte, or one space for a line break and its surroundings. Returns: what follows */
static const char *
append_folded (GString *out, const char *p)
{
  gsize length = MAX (strspn (p, BLANK), 1);

  if (memchr (p, '\n', length) != NULL)
    g_string_append_c (out, ' ');
  else
    g_string_append_len (out, p, (gssize) length);

  return p + length;
}

static void
append_quoted (GString *out, const char *p)
{
  char quote = *p++;

  while (*p != '\0')
    if (quote == '\'' && p[0] == quote && p[1] == quote)
      p = append_folded (out, p + 1);
    else if (*p == quote)
      return;
    else if (quote == '"' && p[0] == '\\' && p[1] != '\0')
      p = append_escape (out, p + 1);
    else
      p = append_folded (out, p);
}

static char *
read_scalar (const char *value, gboolean has_comments)
{
  GString *out = g_string_new (NULL);
  const char *p = value + strspn (value, BLANK);

  /* An anchor or a tag does not change the text. */
  while (*p == '&' || g_str_has_prefix (p, "!!"))
    {
      p += strcspn (p, BLANK);
      p += strspn (p, BLANK);
    }
  if (*p == '"' || *p == '\'')
    {
      append_quoted (out, p);
      return g_string_free (out, FALSE);
    }
  if (*p == '|' || *p == '>')
    {
      p += strcspn (p, "\n");
      has_comments = FALSE;
    }
  while (*p != '\0')
    if (has_comments && *p == '#' && p > value && g_ascii_isspace (p[-1]))
      p += strcspn (p, "\n");
    else
      p = append_folded (out, p);

  return g_strstrip (g_string_free (out, FALSE));
}

/* @is_flow: commas separate the entries, as they do between braces
 * Returns: (transfer full) (nullable): the text of the outermost entry @key, unless it is empty */
char *
quo_mermaid_yaml_get (const char *mapping, gboolean is_flow, const char *key)
{
  g_autoptr (GRegex) entry
    = g_regex_new (is_flow ? FLOW_ENTRY : BLOCK_ENTRY, G_REGEX_RAW | G_REGEX_NEWLINE_LF, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;

  for (g_regex_match (entry, mapping, 0, &match); g_match_info_matches (match);
       g_match_info_next (match, NULL))
    {
      g_autofree char *name = g_match_info_fetch (match, 2);
      g_autofree char *value = g_match_info_fetch (match, 3);
      g_autofree char *text = g_str_equal (name, key) ? read_scalar (value, !is_flow) : NULL;

      if (text != NULL && *text != '\0')
        return g_steal_pointer (&text);
    }

  return NULL;
}
