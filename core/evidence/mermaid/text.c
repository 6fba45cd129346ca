/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The markup in a label of Mermaid 13: line breaks, character references, inline HTML and Markdown
 * strings. Pictures have no text styles, so only the characters remain. */

#include "evidence/mermaid/mermaid-private.h"

#include <string.h>

#define CODE   "#(?<code>[A-Za-z0-9]+);"
#define COMMON "(?<space>\\t+)|^\\s*+:?(?:no)?wrap:|(?<break>(?i)<br\\s*+/?>)"
/* Mermaid knows the last group of names even without a semicolon. */
#define REFERENCE                                                                               \
  "&#(?<code>[xX][[:xdigit:]]+);|&(?<code>[A-Za-z][A-Za-z0-9]*+);"                              \
  "|&(?<code>amp|cent|copy|deg|divide|gt|laquo|lt|middot|nbsp|para|plusmn|pound|quot|raquo|reg" \
  "|sect|shy|times|yen)"
#define TAG                                                                                    \
  "(?i:</?(?:(?<break>br)|b|strong|i|em|u|ins|(?<lost>su[bp]|s|strike|del))(?:\\s[^<>]*+)?/?>" \
  "|<a(?:\\s[^<>]*+)?>|</a\\s*+>)"
#define HTML COMMON "|(?<math>\\$\\$.*?\\$\\$)|(?<break>\\\\[nN])|" REFERENCE "|" TAG

#define EMPHASIZED         "([^ ].*?)(?<! )\\1"
#define EMPHASIS_DEPTH_MAX 3

typedef enum
{
  SYNTAX_LABEL,
  SYNTAX_FRONT_MATTER,
  SYNTAX_LITERAL,
  SYNTAX_ANNOTATION,
  SYNTAX_MARKDOWN_STRING,
  SYNTAX_MARKDOWN_ESCAPE,
  SYNTAX_MARKDOWN_SPAN,
  N_SYNTAXES
} MarkupSyntax;

static const char *const patterns[N_SYNTAXES] = {
  [SYNTAX_LABEL] = CODE "|%%\\{.*?\\}%%|" HTML,
  [SYNTAX_FRONT_MATTER] = "&#(?<code>\\d+);?|" HTML,
  [SYNTAX_LITERAL] = CODE "|" COMMON,
  [SYNTAX_ANNOTATION] = CODE "|" COMMON "|(?<break>\\\\n(?= *+(?:key|value|expected|initial"
                             "|status|result)=))",
  [SYNTAX_MARKDOWN_STRING] = "^\\s*+(?::?(?:no)?wrap:\\s*+)?\"`([^`]*+)`\"\\s*+$",
  [SYNTAX_MARKDOWN_ESCAPE] = "\\\\[[:punct:]]",
  [SYNTAX_MARKDOWN_SPAN] = "(?|(\\*\\*?+)" EMPHASIZED "|(?<![A-Za-z0-9])(__?+)" EMPHASIZED
                           "(?![A-Za-z0-9])|(?<!!)(\\[)([^][]++)\\]\\([^()]++\\))",
};

/* Each expression is compiled on its first use, and lives as long as the process. */
static GRegex *
get_regex (MarkupSyntax syntax)
{
  static GRegex *regexes[N_SYNTAXES];
  static GMutex mutex;

  g_mutex_lock (&mutex);
  if (regexes[syntax] == NULL)
    regexes[syntax]
      = g_regex_new (patterns[syntax], G_REGEX_RAW | G_REGEX_DOTALL | G_REGEX_DUPNAMES, 0, NULL);
  g_mutex_unlock (&mutex);
  g_assert (regexes[syntax] != NULL);

  return regexes[syntax];
}

static char *
replace (MarkupSyntax syntax, const char *text, GRegexEvalCallback func, gpointer user_data)
{
  char *replaced = g_regex_replace_eval (get_regex (syntax), text, -1, 0, 0, func, user_data, NULL);

  return replaced != NULL ? replaced : g_strdup (text);
}

static gboolean
has_group (const GMatchInfo *match, const char *name)
{
  g_autofree char *text = g_match_info_fetch_named (match, name);

  return text != NULL && *text != '\0';
}

/* Returns: the character that a reference names or numbers, or 0 */
static gunichar
decode_reference (const char *code, gboolean may_be_hexadecimal)
{
  gboolean is_hex = may_be_hexadecimal && g_ascii_tolower (*code) == 'x';
  guint64 number;

  if (!g_ascii_string_to_unsigned (code + is_hex, is_hex ? 16 : 10, 1, 0x10ffff, &number, NULL))
    return quo_mermaid_entity (code);
  if (number < ' ' && number != '\n')
    return ' ';

  return g_unichar_validate ((gunichar) number) ? (gunichar) number : 0;
}

/* @user_data is the evidence that gets warnings, or NULL. */
static gboolean
replace_markup (const GMatchInfo *match, GString *out, gpointer user_data)
{
  QuoEvidence *evidence = user_data;
  g_autofree char *all = g_match_info_fetch (match, 0);

  if (has_group (match, "code"))
    {
      g_autofree char *code = g_match_info_fetch_named (match, "code");
      gunichar character = decode_reference (code, all[1] == '#');

      if (character != 0)
        g_string_append_unichar (out, character);
      else
        g_string_append (out, all);
    }
  else if (has_group (match, "math"))
    {
      g_autofree char *formula = replace (SYNTAX_LITERAL, all, replace_markup, NULL);

      g_string_append (out, formula);
    }
  else if (has_group (match, "break"))
    g_string_append_c (out, '\n');
  else if (has_group (match, "space"))
    g_string_append_c (out, ' ');
  /* A text may mean something else without these styles. */
  else if (evidence != NULL && all[1] != '/' && has_group (match, "lost"))
    quo_mermaid_ignore (evidence, evidence->input->place.line, all);

  return FALSE;
}

static gboolean
encode_escape (const GMatchInfo *match, GString *out, gpointer user_data)
{
  g_autofree char *escape = g_match_info_fetch (match, 0);

  g_string_append_printf (out, "&#x%x;", (guint) escape[1]);

  return FALSE;
}

static gboolean
keep_content (const GMatchInfo *match, GString *out, gpointer user_data)
{
  g_autofree char *content = g_match_info_fetch (match, 2);

  g_string_append (out, content);

  return FALSE;
}

/* Returns: (transfer full): @text, without its emphasis and links if it is a Markdown string */
static char *
strip_markdown (const char *text)
{
  g_autoptr (GMatchInfo) match = NULL;

  if (!g_regex_match (get_regex (SYNTAX_MARKDOWN_STRING), text, 0, &match))
    return g_strdup (text);

  g_autofree char *content = g_match_info_fetch (match, 1);
  char *stripped = replace (SYNTAX_MARKDOWN_ESCAPE, content, encode_escape, NULL);

  for (guint i = 0; i < EMPHASIS_DEPTH_MAX; i++)
    {
      g_autofree char *outer = stripped;

      stripped = replace (SYNTAX_MARKDOWN_SPAN, outer, keep_content, NULL);
    }

  return stripped;
}

static char *
render (QuoEvidence *evidence, MarkupSyntax syntax, const char *markup)
{
  /* All markup has one of these characters. */
  if (strpbrk (markup, "#<\t:\\&`%") == NULL)
    return g_strstrip (g_strdup (markup));

  g_autofree char *html = strip_markdown (markup);

  return g_strstrip (replace (syntax, html, replace_markup, evidence));
}

/* @evidence: (nullable): gets a warning about each style that matters and is lost
 * Returns: (transfer full): the characters of a label */
char *
quo_mermaid_label (QuoEvidence *evidence, const char *markup)
{
  return render (evidence, SYNTAX_LABEL, markup);
}

/* The same for a note. The values of an operation are data, in which tags are not markup. */
char *
quo_mermaid_note_label (QuoEvidence *evidence, const char *markup)
{
  g_autofree char *literal = render (NULL, SYNTAX_ANNOTATION, markup);
  g_auto (QuoSaid) said = { 0 };

  if (quo_said_parse (&said, literal) && said.problem == NULL)
    return g_steal_pointer (&literal);

  return quo_mermaid_label (evidence, markup);
}

/* The same for a title in the front matter, which has no entity codes. */
char *
quo_mermaid_front_matter_label (const char *markup)
{
  return render (NULL, SYNTAX_FRONT_MATTER, markup);
}
