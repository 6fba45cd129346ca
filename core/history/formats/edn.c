/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Vectors and lists become lists. Keywords, symbols and characters become strings without their
 * sign, and tags are dropped. Commas are white space, and so is a colon that follows a string or
 * precedes a delimiter, so JSON is accepted as well.
 */

#include "history/formats/edn.h"

#include "base/decoder.h"
#include "base/gettext.h"
#include "history/formats/invisible.h"
#include "history/formats/reader.h"

#include <string.h>

/* Converting a longer number to decimal would take too long. */
#define N_DIGITS_MAX 1000

enum
{
  SPACE = 1,
  DELIMITER = 2
};

static const guint8 classes[256] = {
  [' '] = SPACE,     ['\t'] = SPACE,    ['\r'] = SPACE,    ['\f'] = SPACE,     ['\v'] = SPACE,
  [','] = SPACE,     ['('] = DELIMITER, [')'] = DELIMITER, ['['] = DELIMITER,  [']'] = DELIMITER,
  ['{'] = DELIMITER, ['}'] = DELIMITER, ['"'] = DELIMITER, ['\n'] = DELIMITER, [';'] = DELIMITER,
};

void
quo_scanner_init (QuoScanner *self, const char *name, QuoTerms *terms)
{
  *self = (QuoScanner){ .name = name, .terms = terms, .line = 1 };
  self->stack = g_array_new (FALSE, FALSE, sizeof (QuoTerm));
  self->string = g_string_new (NULL);
  quo_scanner_feed (self, "", 0);
}

void
quo_scanner_clear (QuoScanner *self)
{
  g_clear_error (&self->error);
  g_clear_pointer (&self->stack, g_array_unref);
  if (self->string != NULL)
    g_string_free (g_steal_pointer (&self->string), TRUE);
}

/* Counts on from the last place, since a whole history may be one line. */
QuoJsonPlace
quo_scanner_place (QuoScanner *self)
{
  self->n_before += (guint) (self->is_ascii ? self->at - self->counted
                                            : g_utf8_pointer_to_offset (self->counted, self->at));
  self->counted = self->at;

  return (QuoJsonPlace){ self->line, self->n_before + 1 };
}

/* Reports a syntax error at the current position. Returns FALSE. */
gboolean
quo_scanner_fail (QuoScanner *self, const char *message)
{
  QuoJsonPlace place = quo_scanner_place (self);

  if (self->error == NULL)
    g_set_error (&self->error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_SYNTAX, "%s:%u:%u: %s",
                 self->name, place.line, place.column, message);

  return FALSE;
}

static void
pass_newline (QuoScanner *self)
{
  self->counted = ++self->at;
  self->line++;
  self->n_before = 0;
}

/* Continues with @text, which starts a line and must stay valid while it is scanned. */
gboolean
quo_scanner_feed (QuoScanner *self, const char *text, gsize length)
{
  self->begin = self->at = self->counted = text;
  self->end = text + length;
  self->n_before = 0;
  self->is_ascii = quo_is_ascii (text, length);

  return self->is_ascii
         || quo_text_validate (self->name, self->line, 1, text, length,
                               self->error == NULL ? &self->error : NULL);
}

static const char *
end_of_word (const QuoScanner *self, const char *at)
{
  const char *end = self->end;

  while (at < end && classes[(guchar) *at] == 0)
    at++;

  return at;
}

static gboolean
enter (QuoScanner *self)
{
  if (self->depth == QUO_JSON_MAX_DEPTH)
    return quo_scanner_fail (self, _ ("the lists are nested too deeply"));
  self->depth++;

  return TRUE;
}

/* Passes a tag, or "#_" and the form that it discards. Returns whether it was a tag. */
static gboolean
pass_tag (QuoScanner *self)
{
  if (self->at + 1 == self->end || self->at[1] != '_')
    {
      self->at = end_of_word (self, self->at);
      return TRUE;
    }
  self->at += 2;
  if (enter (self))
    {
      quo_scanner_skip (self);
      self->depth--;
    }

  return FALSE;
}

/* The general case of quo_scanner_peek(). */
char
quo_scanner_find_token (QuoScanner *self)
{
  gboolean has_tag = FALSE;

  while (self->error == NULL
         && (self->at < self->end || (self->refill != NULL && self->refill (self))))
    {
      char c = self->at[0];
      char next = self->at + 1 < self->end ? self->at[1] : ' ';

      if (classes[(guchar) c] == SPACE
          || (c == ':'
              && (classes[(guchar) next] != 0 || (self->at > self->begin && self->at[-1] == '"'))))
        self->at++;
      else if (c == '\n')
        pass_newline (self);
      else if (c == ';')
        {
          while (self->at < self->end && *self->at != '\n')
            self->at++;
        }
      else if (c != '#' || next == '{')
        return c;
      else if (next == '#' || next == '\'')
        return next == '#' ? '+' : next; /* an atom: ##Inf, or a var */
      else
        has_tag |= pass_tag (self);
    }
  if (has_tag)
    quo_scanner_fail (self, _ ("expected a tag or a value after “#”"));

  return 0;
}

/* Reads the next token if it is a keyword that only spaces and commas precede. Most keys of events
 * are such keywords. */
gboolean
quo_scanner_read_keyword (QuoScanner *self, QuoToken *ret_token)
{
  const char *at = self->at;
  const char *end;

  while (at < self->end && classes[(guchar) *at] == SPACE)
    at++;
  if (at == self->end || *at != ':' || (at > self->begin && at[-1] == '"') || self->error != NULL)
    return FALSE;
  end = end_of_word (self, ++at);
  if (end == at)
    return FALSE;
  self->at = end;
  *ret_token = (QuoToken){ QUO_TERM_IS_STRING, at, (gsize) (end - at) };

  return TRUE;
}

/* Returns whether an open collection has another item, and otherwise passes @close or fails. */
gboolean
quo_scanner_has_item (QuoScanner *self, char close)
{
  char next = quo_scanner_peek (self);

  if (next == 0)
    return quo_scanner_fail (self, _ ("unexpected end of file inside a list or a map"));
  self->at += next == close;

  return next != close;
}

static gunichar
scan_hex (const QuoScanner *self, const char **at)
{
  gunichar c = 0;

  for (guint i = 0; i < 4 && *at < self->end && g_ascii_isxdigit (**at); i++)
    c = c * 16 + (gunichar) g_ascii_xdigit_value (*(*at)++);

  return c;
}

/* Appends the escape that follows a backslash, and returns the position after it. */
static const char *
scan_escape (QuoScanner *self, const char *at)
{
  static const char letters[] = "ntbfr";
  const char *letter = strchr (letters, *at);
  gunichar c;

  if (*at++ != 'u')
    {
      g_string_append_len (self->string, letter != NULL ? &"\n\t\b\f\r"[letter - letters] : at - 1,
                           1);
      return at;
    }

  /* A character above U+FFFF is written as two escapes. Half of one is replaced. */
  c = scan_hex (self, &at);
  if (c >= 0xd800 && c < 0xdc00 && self->end - at >= 2 && at[0] == '\\' && at[1] == 'u')
    {
      gunichar low;

      at += 2;
      low = scan_hex (self, &at);
      if (low >= 0xdc00 && low < 0xe000)
        c = 0x10000 + ((c - 0xd800) << 10) + (low - 0xdc00);
    }
  g_string_append_unichar (self->string, c != 0 && g_unichar_validate (c) ? c : 0xfffd);

  return at;
}

static gboolean
scan_string (QuoScanner *self, QuoToken *token)
{
  const char *plain = self->at + 1;
  const char *at = plain;
  gboolean has_escape = FALSE;

  while (at < self->end && *at != '"' && *at != '\n')
    {
      if (*at++ != '\\' || at == self->end || *at == '\n')
        continue;
      if (!has_escape)
        g_string_truncate (self->string, 0);
      has_escape = TRUE;
      g_string_append_len (self->string, plain, at - 1 - plain);
      plain = at = scan_escape (self, at);
    }
  if (at == self->end || *at == '\n')
    return quo_scanner_fail (self, at == self->end ? _ ("unterminated string")
                                                   : _ ("unterminated string on this line"));
  self->at = at + 1;
  *token = (QuoToken){ QUO_TERM_IS_STRING, plain, (gsize) (at - plain) };
  if (has_escape)
    {
      g_string_append_len (self->string, plain, at - plain);
      *token = (QuoToken){ QUO_TERM_IS_STRING, self->string->str, self->string->len };
    }

  return TRUE;
}

static gboolean
is_number (const char *at, const char *end)
{
  at += *at == '-' || *at == '+';
  if (at == end || *at < '0' || *at > '9')
    return FALSE;
  while (at < end && ((*at >= '0' && *at <= '9') || strchr (".eE+-NM", *at) != NULL))
    at++;

  return at == end;
}

/* Writes the digits of a natural number in @radix as a decimal. Returns FALSE if one is invalid. */
static gboolean
append_decimal (GString *out, const char *at, const char *end, guint radix)
{
  gsize first = out->len;

  if (at == end || end - at > N_DIGITS_MAX)
    return FALSE;
  for (g_string_append_c (out, '0'); at < end; at++)
    {
      guint carry = g_ascii_isdigit (*at)   ? (guint) (*at - '0')
                    : g_ascii_isalpha (*at) ? (guint) (g_ascii_tolower (*at) - 'a' + 10)
                                            : radix;

      if (carry >= radix)
        return FALSE;
      for (gsize i = out->len; i-- > first; carry /= 10)
        {
          carry += (guint) (out->str[i] - '0') * radix;
          out->str[i] = (char) ('0' + carry % 10);
        }
      for (; carry > 0; carry /= 10)
        g_string_insert_c (out, (gssize) first, (char) ('0' + carry % 10));
    }

  return TRUE;
}

/* Writes a ratio as a decimal if it has one, and otherwise in its lowest terms. */
static gboolean
append_ratio (GString *out, const char *word)
{
  g_auto (GStrv) halves = g_strsplit (word, "/", 2);
  guint64 top, bottom, divisor, other;

  if (!g_ascii_string_to_unsigned (halves[0], 10, 0, G_MAXUINT64, &top, NULL)
      || !g_ascii_string_to_unsigned (halves[1], 10, 1, G_MAXUINT64 / 10, &bottom, NULL))
    return FALSE;
  divisor = bottom;
  for (guint64 rest = top % bottom; rest != 0; divisor = other)
    {
      other = rest;
      rest = divisor % rest;
    }
  top /= divisor;
  bottom /= divisor;
  for (other = bottom; other % 2 == 0 || other % 5 == 0;)
    other /= other % 2 == 0 ? 2 : 5;
  if (other > 1)
    g_string_append_printf (out, "%" G_GUINT64_FORMAT "/%" G_GUINT64_FORMAT, top, bottom);
  else
    g_string_append_printf (out, "%" G_GUINT64_FORMAT "%s", top / bottom, bottom > 1 ? "." : "");
  for (top %= bottom; other == 1 && top > 0; top = top * 10 % bottom)
    g_string_append_c (out, (char) ('0' + top * 10 / bottom));

  return TRUE;
}

/* Converts the other numbers of Clojure's EDN reader: 0x1F, 017, 2r101 and 1/2. A ratio without a
 * decimal form becomes a string, because JSON has no such number. */
static gboolean
convert_number (QuoScanner *self, QuoToken *token)
{
  const char *at = token->text + (token->text[0] == '-' || token->text[0] == '+');
  const char *end = token->text + token->length;
  g_autofree char *word = NULL;
  gboolean is_valid;
  guint64 radix;
  char *rest;

  if (end - at < 2 || !g_ascii_isdigit (*at) || (*at != '0' && is_number (at, end)))
    return FALSE;
  word = g_strndup (at, (gsize) (end - at));
  radix = g_ascii_strtoull (word, &rest, 10);
  g_string_assign (self->string, token->text[0] == '-' ? "-" : "");
  if (*rest == '/')
    is_valid = append_ratio (self->string, word);
  else if (g_ascii_tolower (*rest) == 'r')
    is_valid = radix >= 2 && radix <= 36
               && append_decimal (self->string, at + (rest - word) + 1, end, (guint) radix);
  else if (g_ascii_tolower (at[1]) == 'x')
    is_valid = *at == '0' && append_decimal (self->string, at + 2, end - (end[-1] == 'N'), 16);
  else
    is_valid = *at == '0' && append_decimal (self->string, at, end - (end[-1] == 'N'), 8);
  if (is_valid)
    *token = (QuoToken){ strchr (self->string->str, '/') == NULL ? QUO_TERM_IS_NUMBER
                                                                 : QUO_TERM_IS_STRING,
                         self->string->str, self->string->len };

  return is_valid;
}

#define IS_WORD(token, word) \
  ((token)->length == strlen (word) && memcmp ((token)->text, word, strlen (word)) == 0)

/* Reads the atom that quo_scanner_peek() has found. */
gboolean
quo_scanner_read_token (QuoScanner *self, QuoToken *ret_token)
{
  const char *begin = self->at;
  gboolean is_decimal;
  const char *end;

  if (*begin == '"')
    return scan_string (self, ret_token);
  /* A character such as \[ does not end at its delimiter. */
  end = end_of_word (self, begin[0] == '\\' && begin + 1 < self->end && begin[1] != '\n' ? begin + 2
                                                                                         : begin);
  if (end == begin)
    return quo_scanner_fail (self, _ ("unmatched closing bracket"));
  self->at = end;

  *ret_token = (QuoToken){ QUO_TERM_IS_STRING, begin, (gsize) (end - begin) };
  is_decimal = is_number (begin, end);
  if (*begin == ':' || *begin == '\\')
    begin++;
  else if (*begin <= '9' && (*begin <= '0' || !is_decimal) && convert_number (self, ret_token))
    return TRUE;
  else if (is_decimal)
    {
      ret_token->kind = QUO_TERM_IS_NUMBER;
      begin += *begin == '+';
      end -= end[-1] == 'N' || end[-1] == 'M';
    }
  else if (IS_WORD (ret_token, "nil") || IS_WORD (ret_token, "null"))
    ret_token->kind = QUO_TERM_IS_NIL;
  else if (IS_WORD (ret_token, "true") || IS_WORD (ret_token, "false"))
    ret_token->kind = QUO_TERM_IS_BOOL;
  ret_token->text = begin;
  ret_token->length = (gsize) (end - begin);

  return TRUE;
}

/* Returns the set that an export wrote as {"#set": [...]}, or else @map. */
static QuoTerm
restore_set (QuoScanner *self, QuoTerm map)
{
  QuoTerm elements = quo_term_nth (self->terms, map, 1);

  if (self->places != NULL || quo_term_length (self->terms, map) != 2
      || !quo_term_is_list (self->terms, elements)
      || !g_str_equal (quo_term_text (self->terms, quo_term_nth (self->terms, map, 0)), QUO_EDN_SET))
    return map;
  g_array_index (self->terms->cells, guint32, elements - QUO_TERM_COLLECTION) = QUO_TERM_IS_SET;

  return elements;
}

static QuoTerm
read_collection (QuoScanner *self, char open)
{
  QuoTermKind kind = open == '#' ? QUO_TERM_IS_SET : open == '{' ? QUO_TERM_IS_MAP : QUO_TERM_IS_LIST;
  char close = open == '[' ? ']' : open == '(' ? ')' : '}';
  guint first = self->stack->len;
  QuoTerm term = QUO_TERM_NIL;
  guint n = 0;

  if (!enter (self))
    return QUO_TERM_ABSENT;
  self->at += open == '#' ? 2 : 1;
  for (; quo_scanner_has_item (self, close); n++)
    {
      QuoTerm item = quo_scanner_read (self);

      if (!self->is_skipping)
        g_array_append_val (self->stack, item);
    }
  self->depth--;
  if (self->error == NULL && kind == QUO_TERM_IS_MAP && n % 2 != 0)
    {
      self->at--;
      quo_scanner_fail (self, _ ("a key of this map has no value"));
    }
  if (self->error != NULL)
    term = QUO_TERM_ABSENT;
  else if (!self->is_skipping)
    term = quo_terms_add_collection (
      self->terms, kind, n > 0 ? &g_array_index (self->stack, QuoTerm, first) : NULL, n);
  g_array_set_size (self->stack, first);

  return kind == QUO_TERM_IS_MAP ? restore_set (self, term) : term;
}

/* Reads one form. Returns QUO_TERM_ABSENT after an error. */
QuoTerm
quo_scanner_read (QuoScanner *self)
{
  QuoToken token;
  char next;

  if (self->places == NULL && quo_scanner_read_keyword (self, &token))
    return self->is_skipping
             ? QUO_TERM_NIL
             : quo_terms_add_atom (self->terms, token.kind, token.text, token.length);
  next = quo_scanner_peek (self);
  if (next == 0)
    {
      quo_scanner_fail (self, _ ("expected a value"));
      return QUO_TERM_ABSENT;
    }
  if (self->places != NULL && !self->is_skipping)
    {
      QuoJsonPlace place = quo_scanner_place (self);

      g_array_append_val (self->places, place);
    }
  if (quo_scanner_is_collection (next))
    return read_collection (self, next);
  if (!quo_scanner_read_token (self, &token))
    return QUO_TERM_ABSENT;

  return self->is_skipping || token.kind == QUO_TERM_IS_NIL
           ? QUO_TERM_NIL
           : quo_terms_add_atom (self->terms, token.kind, token.text, token.length);
}

gboolean
quo_scanner_skip (QuoScanner *self)
{
  gboolean was_skipping = self->is_skipping;

  self->is_skipping = TRUE;
  quo_scanner_read (self);
  self->is_skipping = was_skipping;

  return self->error == NULL;
}

/* Reads one form as JSON that knows its places. Returns NULL after an error. */
QuoJson *
quo_scanner_read_json (QuoScanner *self)
{
  g_autoptr (GArray) places = g_array_new (FALSE, FALSE, sizeof (QuoJsonPlace));
  const QuoJsonPlace *next;
  QuoTerm term;

  self->places = places;
  term = quo_scanner_read (self);
  self->places = NULL;
  next = (const QuoJsonPlace *) (gpointer) places->data;

  return term != QUO_TERM_ABSENT ? quo_term_to_json (self->terms, term, &next) : NULL;
}
