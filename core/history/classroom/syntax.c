/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Only comments, the markers of lists and drawn timelines are skipped, because any other text may
 * change the meaning of an exercise. */

#include "history/classroom/syntax.h"

#include <string.h>

#define NO_BREAK_SPACE 0xa0
#define SOFT_HYPHEN    0xad
#define HYPHEN         0x2010
#define FIGURE_DASH    0x2012
#define MINUS_SIGN     0x2212

/* A bracket that is joined to a dash is part of a drawing, as in “[--W(x)1--]”. */
#define BRACKET   "[[<](?=[-_–—─━])|(?<=[-_–—─━])]"
#define STROKE    "[-\\s,;.|/\\\\>_*`·•…–—→⟶⇒▶►✓✗\\x{2500}-\\x{257f}](?<!/(?=/))"
#define FILLER    "(?:" STROKE "|" BRACKET ")*+"
#define TIME_AXIS "(?:time\\s*+[-–—─]*+[>→⟶▶►]\\s*+$)?+"
#define COMMENT   "(?:(?:#|//).*+)?+"
#define LETTERS   "[\\pL\\pN][\\pL\\pN\\pM]*+(?:_[\\pL\\pN]++)*+"
#define WORD      LETTERS "['′’]*+"
#define NUMBER    "-?[0-9]++(?:\\.[0-9]++)?+"
#define NIL       "(?:nil|null|none|⊥)"
#define ENDS      "(?![\\pL\\pN]|\\s*+[(:[])"
#define VERB      "(?:(?<write>write|put|w)|read|get|r)"
#define PAREN     "(?:_?(?<index>[0-9]++))?\\s*+[([]\\s*+"
#define OPEN      PAREN "(?:(?<key>" WORD ")|[\"“'‘](?<key>" LETTERS ")[\"”'’])\\s*+"
#define CLOSE     "\\s*+[])]"
#define GIVES     "\\s*+(?:-++>|=>|<-|:=|==|[=:→⟶⇒←])\\s*+"
#define QUOTED    "[\"“'‘](?<value>" NUMBER "|" LETTERS ")[\"”'’]"
#define VALUE     "(?:[\"“]?(?<value>" NUMBER "|⊥|" WORD ")[\"”]?|" QUOTED ")"
#define COMPACT   "[wr][a-z](?:=|-?[0-9]|" NIL ")"
#define ROLE      "(?:process|processor|client|node|thread|session|cpu|transaction)\\s++"
#define COLON     "[*_`]*+\\s*+:"
#define LABEL                                                                      \
  "(?:(?<name>(?:" ROLE ")?" WORD ")" COLON "|(?<name>p[0-9]++)[*_`]*+(?=[\\s|])|" \
  "(?<name>[cpt]) (?<number>[0-9]++)" COLON ")"

/* W(x,1) and W(x=1); W(x)1 and R(x)→1; R(x) 1; R(x)1W(x)2; Wx(1); Wx1 and Wx=1. */
#define INSIDE  OPEN "(?:,\\s*+|" GIVES ")" VALUE CLOSE
#define AFTER   OPEN CLOSE "(?:" GIVES ")?(?!" COMPACT ")" VALUE ENDS
#define SPACED  OPEN CLOSE "\\s++(?<value>" NUMBER "|" NIL "|(?-i:[a-z]))" ENDS
#define GLUED   OPEN CLOSE "(?<value>" NUMBER ")(?=[wr][([])"
#define SWAPPED "(?<key>[a-z])\\(" VALUE CLOSE
#define JOINED  "(?<key>[a-z])=?(?<value>" NUMBER "|" NIL ")" ENDS

/* A history of one register need not name it: put(7) and put('a'); get() -> 7. */
#define KEYLESS                                                                      \
  PAREN "(?(<write>)(?:(?<value>" NUMBER ")|" QUOTED ")" CLOSE "|" CLOSE "(?:" GIVES \
        ")" VALUE ENDS ")"

/* Word's bullets are the letter o, and symbols in the private use area. */
#define ORDINAL "(?:[0-9]++|(?<letter>[ivx]{2,4}|[a-z]))"
#define BULLET  "(?:[+§‣⁃∙■□▪▫▸○●◦◆◇❖➢➤\\x{f020}-\\x{f0ff}]|(?-i:o)(?=\\s))"
#define MARKER  "(?:(?:\\(" ORDINAL "\\)|\\[" ORDINAL "]|" ORDINAL "[.)])(?![0-9])|" BULLET ")"

/* “Initially, x = y = 0”; “Assume that x and y are initially 0”; “Initial: all variables are 0”. */
#define INITIAL "(?<word>ini[tcz]\\pL*+)"
#define INITIAL_START                                                           \
  "(?:(?:assume|assuming|suppose)(?:\\s++that)?\\s++)?(?:the\\s++)?(?:" INITIAL \
  "(?:\\s++(?:values?|state|memory))?(?:\\s++of\\b)?\\s*+[:,]?\\s*+)?(?:\\{\\s*+)?"
#define ALL_KEYS "(?:all|every|each)(?:\\s++(?:variable|register|value|location|key)s?)?"
#define KEY      "(?=\\pL)" WORD
#define KEYS     "(?<keys>" KEY "(?:\\s*+(?:=|,(?:\\s*+and\\b)?|and\\b)\\s*+" KEY ")*?)"
#define ARE      "(?:is|are)\\s++(?:initially\\s++|initiali[sz]ed to\\s++)?"
#define IS       "\\s*+(?::=|==|=|" ARE "|starts?\\s++(?:at|as|with)\\s)\\s*+"
#define INITIAL_VALUE                                                              \
  "(?:and\\s++)?(?:" ALL_KEYS "|" KEYS ")" IS "(?!initial)" VALUE "(?!\\s*+[(=[])" \
  "(?:\\s++initially)?(?:\\s*+})?"

/* In prose: “x = 1”, “x is 1” and “initial value: 1”. Scripts without case put no space before x. */
#define WORD_START "(?<![a-z0-9_])(?!\\p{Lo})"
#define BARE_INITIAL_VALUE \
  INITIAL "(?:\\s++(?:values?|state|to))?\\s*+[:=]?\\s*+(?<value>" NUMBER ")"

/* r1(x); w2(x) and r1[x] w2[x] c1. */
#define SCHEDULE "[rw]_?[0-9]++\\s*+[([]\\s*+" WORD CLOSE "(?=\\s*+(?:[,;.]|$|[rwca]_?[0-9]))"

static const char *const patterns[QUO_N_CLASSROOM_TOKENS] = {
  [QUO_TOKEN_FILLER] = "```\\w*+\\s*+$|" FILLER TIME_AXIS COMMENT,
  [QUO_TOKEN_MARKER] = MARKER FILLER COMMENT,
  [QUO_TOKEN_LABEL] = LABEL,
  [QUO_TOKEN_OPERATION]
  = VERB "(?:" INSIDE "|" AFTER "|" SPACED "|" GLUED "|" SWAPPED "|" JOINED "|" KEYLESS ")",
  [QUO_TOKEN_NIL] = NIL "$",
  [QUO_TOKEN_WORD] = WORD,
  [QUO_TOKEN_INITIAL_START] = INITIAL_START,
  [QUO_TOKEN_INITIAL_VALUE] = INITIAL_VALUE,
  [QUO_TOKEN_INITIAL_WORD] = ".*?\\b(?:" INITIAL "|start)",
  [QUO_TOKEN_VALUE_MENTION]
  = ".*?" WORD_START "(?<mention>" INITIAL_VALUE "|" BARE_INITIAL_VALUE ")",
  [QUO_TOKEN_SCHEDULE] = ".*?(?<![\\pL\\pN])" SCHEDULE,
};

/* Returns the match of @token at the start of @text, or NULL. */
GMatchInfo *
quo_classroom_match (QuoClassroomToken token, const char *text)
{
  static GRegex *compiled[QUO_N_CLASSROOM_TOKENS];
  g_autoptr (GMatchInfo) info = NULL;

  if (g_once_init_enter (&compiled[token]))
    g_once_init_leave (&compiled[token],
                       g_regex_new (patterns[token],
                                    G_REGEX_CASELESS | G_REGEX_ANCHORED | G_REGEX_DUPNAMES, 0,
                                    NULL));
  return g_regex_match (compiled[token], text, 0, &info) ? g_steal_pointer (&info) : NULL;
}

gboolean
quo_classroom_begins_with (QuoClassroomToken token, const char *text)
{
  g_autoptr (GMatchInfo) info = quo_classroom_match (token, text);

  return info != NULL;
}

const char *
quo_classroom_match_end (const GMatchInfo *info)
{
  int end = 0;

  g_match_info_fetch_pos (info, 0, NULL, &end);
  return g_match_info_get_string (info) + end;
}

/* Returns @text without a @token at its start. */
const char *
quo_classroom_skip (QuoClassroomToken token, const char *text)
{
  g_autoptr (GMatchInfo) info = quo_classroom_match (token, text);

  return info != NULL ? quo_classroom_match_end (info) : text;
}

gboolean
quo_classroom_match_has (const GMatchInfo *info, const char *group)
{
  g_autofree char *text = g_match_info_fetch_named (info, group);

  return text != NULL && *text != '\0';
}

/* Returns the “#” or “//” that begins the comment of @line, or NULL. */
const char *
quo_classroom_find_comment (const char *line)
{
  const char *hash = strchr (line, '#'), *slashes = strstr (line, "//");

  return hash != NULL && (slashes == NULL || hash < slashes) ? hash : slashes;
}

/* Text from slides has subscripts, mathematical italics, full-width forms and invisible marks. */
static gunichar
simplify (gunichar c)
{
  gunichar plain = c;

  if (c == MINUS_SIGN || (c >= HYPHEN && c <= FIGURE_DASH))
    return '-';
  if (g_unichar_type (c) == G_UNICODE_FORMAT)
    return ' ';
  return g_unichar_fully_decompose (c, TRUE, &plain, 1) == 1 ? plain : c;
}

/* Unlike other invisible marks, a soft hyphen or a variation selector separates nothing. */
static gboolean
is_within_word (gunichar c)
{
  return c == SOFT_HYPHEN || (c >= 0xfe00 && c <= 0xfe0f);
}

/* A word processor puts one long dash in the place of two or three hyphens. */
static guint8
measure (gunichar c)
{
  gboolean is_odd_space = g_unichar_isspace (c) && c != ' ' && c != NO_BREAK_SPACE;
  gboolean is_long_dash = c >= 0x2013 && c <= 0x2015;

  if (g_unichar_iszerowidth (c))
    return 0;
  return is_odd_space || is_long_dash || g_unichar_iswide (c) ? QUO_WIDTH_AMBIGUOUS : 1;
}

static QuoClassroomLine
simplify_line (const char *text)
{
  GString *plain = g_string_new (NULL);
  GByteArray *widths = g_byte_array_new ();

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar c = g_utf8_get_char (at);

      if (is_within_word (c))
        continue;
      g_string_append_unichar (plain, simplify (c));
      for (guint8 width = measure (c); widths->len < plain->len; width = 0)
        g_byte_array_append (widths, &width, 1);
    }
  return (QuoClassroomLine){ g_string_free (plain, FALSE), g_byte_array_free (widths, FALSE) };
}

static void
clear_line (gpointer data)
{
  QuoClassroomLine *line = data;

  g_free (line->text);
  g_free (line->widths);
}

/* Returns a QuoClassroomLine for each line of @text, which is UTF-8. */
GArray *
quo_classroom_split_lines (const char *text, gsize length)
{
  g_assert (g_utf8_validate_len (text, length, NULL));

  g_autofree char *composed = g_utf8_normalize (text, (gssize) length, G_NORMALIZE_NFC);
  g_auto (GStrv) texts = g_strsplit (composed, "\n", -1);
  GArray *lines = g_array_new (FALSE, FALSE, sizeof (QuoClassroomLine));

  g_array_set_clear_func (lines, clear_line);
  for (guint i = 0; texts[i] != NULL; i++)
    {
      QuoClassroomLine line = simplify_line (texts[i]);

      g_array_append_val (lines, line);
    }
  return lines;
}
