/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the keywords of a Mermaid sequence diagram, and the end of each statement. */

#include "evidence/mermaid/mermaid-private.h"

#include <string.h>

#define ALPHANUMERIC G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS
#define BLANK        " \t"
#define NOT_IN_NAME  "<>:,@"

/* Keywords are case-insensitive, and end at an ASCII word boundary, as in "alt[ok]". */
gboolean
quo_mermaid_has_keyword (const char *text, const char *keyword)
{
  if ((*text | ' ') != *keyword)
    return FALSE;

  gsize length = strlen (keyword);

  return g_ascii_strncasecmp (text, keyword, length) == 0 && !g_ascii_isalnum (text[length])
         && text[length] != '_';
}

/* Returns: what follows the first of @keywords with which @text begins, or NULL */
static const char *
skip_keyword (const char *text, const char *const *keywords)
{
  for (; *keywords != NULL; keywords++)
    if (quo_mermaid_has_keyword (text, *keywords))
      return text + strlen (*keywords);

  return NULL;
}

/* In other statements, "%%" is a part of the label. */
static gboolean
has_no_label (const char *text)
{
  static const char *const keywords[]
    = { "activate", "deactivate", "destroy", "autonumber", "end", NULL };

  return skip_keyword (text, keywords) != NULL;
}

static gboolean
is_declaration (const char *text)
{
  return quo_mermaid_has_keyword (text, "participant") || quo_mermaid_has_keyword (text, "actor")
         || quo_mermaid_has_keyword (text, "create");
}

/* Whether the statement at @text has no participant, and no other statement follows its keyword. */
static gboolean
lacks_names (const char *text)
{
  static const char *const keywords[]
    = { "loop",     "alt",    "else",  "opt",  "par", "par_over",   "and",
        "critical", "option", "break", "rect", "box", "autonumber", NULL };

  if (quo_mermaid_has_keyword (text, "title"))
    return g_ascii_isspace (text[strlen ("title")]);
  if (quo_mermaid_has_keyword (text, "end"))
    return text[strlen ("end") + strspn (text + strlen ("end"), BLANK)] == '#';

  return skip_keyword (text, keywords) != NULL;
}

static gboolean
is_as (const char *word)
{
  return quo_mermaid_has_keyword (word, "as") && g_ascii_isspace (word[2]);
}

/* A name that ends its statement includes every "#", unless a character follows that no name may
 * have. The last "#" before that character then begins a comment. */
static gboolean
ends_name (const char *text, const char *hash)
{
  static const char *const keywords[]
    = { "participant", "actor", "create", "activate", "deactivate", "destroy", NULL };
  const char *rest = skip_keyword (text, keywords);
  const char *stop = hash + 1 + strcspn (hash + 1, NOT_IN_NAME "#;\r\n");

  if (rest == NULL || *rest == '#' || *stop == '\0' || strchr (NOT_IN_NAME, *stop) == NULL)
    return FALSE;

  const char *word_end = hash + strcspn (hash, NOT_IN_NAME BLANK);

  return !is_as (word_end + strspn (word_end, BLANK)) && !g_str_has_prefix (word_end, "@{");
}

static gboolean
begins_comment (const char *text, const char *p, gboolean is_in_label)
{
  if (*p == '#')
    return is_in_label || lacks_names (text) || ends_name (text, p);

  return !is_in_label && p[0] == '%' && p[1] == '%' && has_no_label (text);
}

static const char *
find_line_end (const char *p, const char *end)
{
  return MIN (p + strcspn (p, "\r\n"), end);
}

/* Returns: the last byte of the next @mark, or the last one before @end */
static const char *
find_closing (const char *p, const char *end, const char *mark)
{
  const char *found = g_strstr_len (p, end - p, mark);

  return found != NULL ? found + strlen (mark) - 1 : end - 1;
}

/* Returns: the length of an entity code such as "#59;" at @p, or 0 */
static gsize
measure_entity (const char *p)
{
  gsize n = *p == '#' ? strspn (p + 1, ALPHANUMERIC "_") : 0;

  return n > 0 && p[n + 1] == ';' ? n + 2 : 0;
}

/* Whether @name is one that Mermaid would take for a comment. */
gboolean
quo_mermaid_is_comment (const char *name)
{
  return *name == '#' && measure_entity (name) == 0;
}

/* A statement ends at a semicolon, at a comment or with its line. A "#" begins a comment except
 * within a name. The braces of a directive, a description or a participant may enclose several lines.
 * Returns: the end of the statement or comment at @text, which is before @end */
const char *
quo_mermaid_find_statement_end (const char *text, const char *end)
{
  gboolean is_prose
    = quo_mermaid_has_keyword (text, "accDescr") || quo_mermaid_has_keyword (text, "accTitle");
  gboolean is_in_label = FALSE;
  const char *p = text;

  if (g_str_has_prefix (text, "%%{"))
    return find_closing (text, end, "}%%") + 1;
  if (is_prose && text[strcspn (text, ":{\n")] == '{')
    return find_line_end (find_closing (text, end, "}"), end);
  if (is_prose || *text == '%' || *text == '#')
    return find_line_end (text, end);
  for (; p < end && *p != '\n' && *p != '\r' && *p != ';'; p++)
    if (*p == '#' && measure_entity (p) > 0)
      p += measure_entity (p) - 1;
    else if (begins_comment (text, p, is_in_label))
      break;
    else if (!is_in_label && p[0] == '@' && p[1] == '{' && is_declaration (text))
      {
        p = find_closing (p, end, "}");
        is_in_label = TRUE;
      }
    else if (!is_in_label)
      is_in_label = *p == ':' || (g_ascii_isspace (*p) && is_declaration (text) && is_as (p + 1));

  return MIN (p, end);
}
