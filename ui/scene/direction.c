/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The direction in which a text is read.
 *
 * Unicode lets the first letter decide (UAX #9, rule P2), but that letter often belongs to a name.
 * Here the other words decide, and right-to-left names in a left-to-right sentence are isolated, so
 * that they take no neighbouring name, number or sign along. The necessary control characters are
 * added only where a text is displayed.
 *
 * Names are known by their words, because a text may be wrapped or shortened within a name.
 */

#include "scene/direction.h"

#include "base/gettext.h"

#include <pango/pango.h>
#include <string.h>

#define ISOLATE     "\u2068"
#define END_ISOLATE "\u2069"
#define ELLIPSIS    0x2026

/* Hebrew is the first right-to-left block. It begins at this code point, and this byte in UTF-8. */
#define HEBREW_START      0x590
#define HEBREW_START_BYTE 0xd6

typedef struct
{
  const char *start;
  const char *end;
  gboolean has_left_to_right;
  gboolean has_right_to_left;
  gboolean is_name;
} TextWord;

typedef struct
{
  guint n_right_to_left; /* words outside names */
  guint n_left_to_right;
  guint n_ordinary;      /* of the latter, those that do not look like identifiers */
  gboolean starts_right_to_left;
  gboolean prose_starts_right_to_left; /* after any names and identifiers */
  gboolean has_signs;    /* anything but spaces between its words, or a final stop after them */
  gboolean has_loose_arrow; /* a “→” that is not within a left-to-right part */
} WordCounts;

/* The right-to-left words of all names, and each pair of consecutive words in a name. */
static GHashTable *name_parts;
G_LOCK_DEFINE_STATIC (name_parts);

static gboolean
is_right_to_left_letter (gunichar c)
{
  /* Pango has no replacement for this function. */
  G_GNUC_BEGIN_IGNORE_DEPRECATIONS
  return c >= HEBREW_START && g_unichar_isalpha (c)
         && pango_unichar_direction (c) == PANGO_DIRECTION_RTL;
  G_GNUC_END_IGNORE_DEPRECATIONS
}

/* Returns FALSE for invalid UTF-8. */
static gboolean
has_right_to_left_letter (const char *text)
{
  for (const char *at = text; *at != '\0'; at++)
    if ((guchar) *at >= HEBREW_START_BYTE
        && is_right_to_left_letter (g_utf8_get_char_validated (at, -1)))
      return g_utf8_validate (text, -1, NULL);
  return FALSE;
}

/* Persian has zero-width joiners and non-joiners within words. */
static gboolean
continues_word (gunichar c)
{
  return g_unichar_isalnum (c) || g_unichar_ismark (c) || c == 0x200c || c == 0x200d
         || c == ELLIPSIS;
}

/* Finds the first word from @at on. A Chinese or Japanese character is a word of its own, because
 * no space separates it from a name. */
static gboolean
find_word (const char *at, TextWord *ret_word)
{
  while (*at != '\0' && !g_unichar_isalnum (g_utf8_get_char (at)))
    at = g_utf8_next_char (at);

  TextWord word = { .start = at, .end = at };

  for (gunichar c; continues_word (c = g_utf8_get_char (word.end));)
    {
      if (word.end > at && (g_unichar_iswide (c) || g_unichar_iswide (g_utf8_get_char (at))))
        break;
      if (is_right_to_left_letter (c))
        word.has_right_to_left = TRUE;
      else if (g_unichar_isalpha (c))
        word.has_left_to_right = TRUE;
      word.end = g_utf8_next_char (word.end);
    }
  *ret_word = word;
  return word.end > word.start;
}

static void
add_name_part (const char *start, const char *end)
{
  G_LOCK (name_parts);
  if (name_parts == NULL)
    name_parts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_hash_table_add (name_parts, g_strndup (start, (gsize) (end - start)));
  G_UNLOCK (name_parts);
}

static gboolean
is_name_part (const char *start, const char *end)
{
  g_autofree char *part = g_strndup (start, (gsize) (end - start));

  G_LOCK (name_parts);
  gboolean is_known = name_parts != NULL && g_hash_table_contains (name_parts, part);
  G_UNLOCK (name_parts);
  return is_known;
}

/**
 * quo_text_declare_name:
 * @name: (nullable): a name or a value that may be inserted into sentences
 *
 * From now on, @name does not decide the direction of a text. Any thread may call this.
 */
void
quo_text_declare_name (const char *name)
{
  if (name == NULL || !has_right_to_left_letter (name))
    return;

  TextWord word, before = { .end = name };
  gboolean is_right_to_left = find_word (name, &word) && word.has_right_to_left;

  for (; find_word (before.end, &word); before = word)
    {
      /* A value may be a list, or a command that contains names. */
      gboolean is_separate = before.start == NULL
                             || before.end + strcspn (before.end, ",;=\"[]{}") < word.start;

      if (word.has_right_to_left)
        add_name_part (word.start, word.end);
      if (!is_separate
          && (is_right_to_left || (before.has_right_to_left && word.has_right_to_left)))
        add_name_part (before.start, word.end);
    }
}

/* A shortened word cannot be looked up, so it counts as a part of a name. */
static gboolean
is_shortened (const TextWord *word)
{
  return word->has_right_to_left && g_utf8_get_char (g_utf8_prev_char (word->end)) == ELLIPSIS;
}

/* Like find_word(), but a right-to-left name of several words counts as one. */
static gboolean
find_word_or_name (const char *at, TextWord *ret_word)
{
  TextWord last, next;

  if (!find_word (at, &last))
    return FALSE;
  *ret_word = last;
  ret_word->is_name = last.has_right_to_left
                      && (is_shortened (&last) || is_name_part (last.start, last.end));
  if (!ret_word->is_name)
    return TRUE;
  while (find_word (last.end, &next)
         && (is_shortened (&next) ? next.start == last.end + 1
                                  : is_name_part (last.start, next.end)))
    last = next;
  ret_word->end = last.end;
  if (*last.end == ')' && memchr (ret_word->start, '(', (gsize) (last.end - ret_word->start)))
    ret_word->end++;
  return TRUE;
}

/* Words such as “S1”, “x” and “Alice” occur in sentences of any language. */
static gboolean
looks_like_identifier (const TextWord *word)
{
  return word->end - word->start < 2 || g_ascii_isdigit (word->end[-1])
         || g_unichar_isupper (g_utf8_get_char (word->start));
}

static WordCounts
count_words (const char *text)
{
  WordCounts counts = { 0 };
  const char *at = text;
  gboolean follows_left_to_right = FALSE;

  for (TextWord word; find_word_or_name (at, &word); at = word.end)
    {
      if (g_strstr_len (at, word.start - at, "→") != NULL)
        counts.has_loose_arrow |= !follows_left_to_right || word.has_right_to_left;
      if (word.has_left_to_right || word.has_right_to_left)
        follows_left_to_right = !word.has_right_to_left;
      counts.has_signs |= at + strspn (at, " ") < word.start || !word.has_right_to_left;
      if (word.has_right_to_left)
        {
          counts.starts_right_to_left |= counts.n_left_to_right == 0;
          counts.prose_starts_right_to_left |= !word.is_name && counts.n_ordinary == 0;
          counts.n_right_to_left += !word.is_name;
        }
      else if (word.has_left_to_right)
        {
          counts.n_left_to_right++;
          counts.n_ordinary += !looks_like_identifier (&word);
        }
    }
  counts.has_loose_arrow |= strstr (at, "→") != NULL;
  counts.has_signs |= at[strspn (at, ".!?")] != '\0' && !g_str_equal (at, "؟");
  return counts;
}

/* Returns the direction that a mark before the first letter sets, or else a neutral one. */
static PangoDirection
find_mark (const char *text)
{
  for (const char *at = text; *at != '\0' && !g_ascii_isalpha (*at); at = g_utf8_next_char (at))
    {
      gunichar c = g_utf8_get_char_validated (at, -1);

      if (!g_unichar_validate (c) || g_unichar_isalpha (c))
        break;
      if (g_str_has_prefix (at, QUO_LEFT_TO_RIGHT_MARK))
        return PANGO_DIRECTION_LTR;
      if (g_str_has_prefix (at, QUO_RIGHT_TO_LEFT_MARK))
        return PANGO_DIRECTION_RTL;
    }
  return PANGO_DIRECTION_NEUTRAL;
}

/**
 * quo_text_is_right_to_left:
 * @text: need not be valid UTF-8
 *
 * A leading direction mark decides, and otherwise the words that are not declared names. If the
 * interface is right-to-left, one such word is enough. A label without such words, such as
 * “key = value”, follows the language of the interface.
 *
 * Returns: whether the text begins at its right end
 */
gboolean
quo_text_is_right_to_left (const char *text)
{
  PangoDirection mark = find_mark (text);

  if (mark != PANGO_DIRECTION_NEUTRAL || !has_right_to_left_letter (text))
    return mark == PANGO_DIRECTION_RTL;

  WordCounts counts = count_words (text);
  gboolean is_interface_right_to_left = has_right_to_left_letter (_("Time"));
  /* Unlike a bracket, an arrow is not mirrored. */
  gboolean points_right = strstr (text, "→") != NULL;

  if (!counts.has_signs)
    return TRUE;
  /* A translated sentence may have more Latin names than words, and begin with one. */
  if (is_interface_right_to_left && counts.n_right_to_left > 0 && !counts.has_loose_arrow)
    return TRUE;
  if (!counts.starts_right_to_left)
    return counts.prose_starts_right_to_left && counts.n_right_to_left > counts.n_left_to_right
           && !points_right;
  if (counts.n_right_to_left == 0)
    return is_interface_right_to_left && counts.n_ordinary < 2 && !points_right;
  return is_interface_right_to_left
         || (counts.prose_starts_right_to_left && counts.n_right_to_left >= counts.n_ordinary);
}

/**
 * quo_text_keep_direction:
 * @line: (transfer full): a part of @paragraph that is drawn alone
 *
 * Returns: (transfer full): @line, with a mark if it needs one to keep the direction of @paragraph
 */
char *
quo_text_keep_direction (char *line, const char *paragraph)
{
  gboolean is_right_to_left = quo_text_is_right_to_left (paragraph);

  if (*line == '\0' || quo_text_is_right_to_left (line) == is_right_to_left)
    return line;

  g_autofree char *plain = line;

  return g_strconcat (is_right_to_left ? QUO_RIGHT_TO_LEFT_MARK : QUO_LEFT_TO_RIGHT_MARK, plain,
                      NULL);
}

/**
 * quo_text_isolate_names:
 * @text: a left-to-right sentence, or a part of one
 *
 * A text that quotes right-to-left prose stays as it is, because an isolated name would divide
 * the quotation.
 *
 * Returns: (transfer full): @text with its right-to-left names isolated
 */
char *
quo_text_isolate_names (const char *text)
{
  if (!has_right_to_left_letter (text) || count_words (text).n_right_to_left > 0)
    return g_strdup (text);

  GString *out = g_string_new (NULL);

  for (TextWord word; find_word_or_name (text, &word); text = word.end)
    {
      g_string_append_len (out, text, word.start - text);

      gboolean is_bare = word.is_name && !g_str_has_suffix (out->str, ISOLATE);

      g_string_append (out, is_bare ? ISOLATE : "");
      g_string_append_len (out, word.start, word.end - word.start);
      g_string_append (out, is_bare ? END_ISOLATE : "");
    }
  return g_string_free (g_string_append (out, text), FALSE);
}

static char *
paragraph_for_display (const char *text)
{
  if (!has_right_to_left_letter (text))
    return g_strdup (text);

  gboolean is_right_to_left = quo_text_is_right_to_left (text);
  g_autofree char *body = is_right_to_left ? g_strdup (text) : quo_text_isolate_names (text);

  if (find_mark (text) != PANGO_DIRECTION_NEUTRAL
      || count_words (text).starts_right_to_left == is_right_to_left)
    return g_steal_pointer (&body);
  return g_strconcat (is_right_to_left ? QUO_RIGHT_TO_LEFT_MARK : QUO_LEFT_TO_RIGHT_MARK, body,
                      NULL);
}

/**
 * quo_text_for_display:
 * @text: (nullable): one paragraph in each line
 *
 * Adds the control characters with which Pango and browsers order @text correctly.
 *
 * Returns: (transfer full) (nullable): the text to display, or %NULL if that is @text itself
 */
char *
quo_text_for_display (const char *text)
{
  if (text == NULL || !has_right_to_left_letter (text))
    return NULL;

  g_auto (GStrv) paragraphs = g_strsplit (text, "\n", -1);

  for (guint i = 0; paragraphs[i] != NULL; i++)
    {
      g_autofree char *plain = paragraphs[i];

      paragraphs[i] = paragraph_for_display (plain);
    }

  g_autofree char *shown = g_strjoinv ("\n", paragraphs);

  return g_str_equal (shown, text) ? NULL : g_steal_pointer (&shown);
}
