/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Scans the lines of history.txt and jepsen.log. Jepsen prints the process, the type, the
 * operation, the value and, if there is one, the error as free text. A log puts a prefix before
 * them, and has other messages in between:
 *
 *   INFO  jepsen.util - 3 :invoke :read nil
 *   2024-01-01 10:00:00,000{GMT}  INFO  [jepsen worker 3] jepsen.util: 3  :invoke  :read  nil
 */

#include "history/formats/events.h"

#include "base/gettext.h"

#include <string.h>

#define TIMESTAMP  "0000-00-00 00:00:00,000"
#define MS_PER_DAY G_GINT64_CONSTANT (86400000)
/* Times are nanoseconds in 64 bits. */
#define SPAN_MS_MAX (36500 * MS_PER_DAY)

typedef struct
{
  const char *begin;
  const char *end;
} Word;

static gboolean
is_blank (char c)
{
  return c == ' ' || c == '\t' || c == ',' || c == '\r';
}

static Word
next_word (const char *at, const char *end)
{
  Word word;

  while (at < end && is_blank (*at))
    at++;
  for (word.begin = at; at < end && !is_blank (*at);)
    at++;
  word.end = at;

  return word;
}

static gboolean
is_word (Word word, const char *text)
{
  return (gsize) (word.end - word.begin) == strlen (text)
         && memcmp (word.begin, text, strlen (text)) == 0;
}

static gboolean
is_keyword (Word word)
{
  return word.end - word.begin > 1 && word.begin[0] == ':';
}

static gboolean
is_integer (Word word)
{
  const char *at = word.begin;

  while (at < word.end && g_ascii_isdigit (*at))
    at++;

  return at == word.end && at > word.begin;
}

static int
type_of (Word word)
{
  return is_keyword (word)
           ? quo_event_type_named (word.begin + 1, (gsize) (word.end - word.begin - 1))
           : -1;
}

static gboolean
has_timestamp (const char *line, const char *end)
{
  if (end - line < (gssize) strlen (TIMESTAMP))
    return FALSE;
  for (gsize i = 0; i < strlen (TIMESTAMP); i++)
    if ((TIMESTAMP[i] == '0') != (g_ascii_isdigit (line[i]) != FALSE))
      return FALSE;

  return TRUE;
}

static guint
number_at (const char *digits, guint n)
{
  guint number = 0;

  for (guint i = 0; i < n; i++)
    number = number * 10 + (guint) (digits[i] - '0');

  return number;
}

static void
read_timestamp (QuoLogState *state, const char *line, QuoFileEvent *event)
{
  GDateYear year = (GDateYear) number_at (line, 4);
  GDateMonth month = (GDateMonth) number_at (line + 5, 2);
  GDateDay day = (GDateDay) number_at (line + 8, 2);
  guint seconds
    = (number_at (line + 11, 2) * 60 + number_at (line + 14, 2)) * 60 + number_at (line + 17, 2);
  GDate date;
  gint64 ms;

  if (!g_date_valid_dmy (day, month, year))
    return;
  g_date_clear (&date, 1);
  g_date_set_dmy (&date, day, month, year);
  ms = g_date_get_julian (&date) * MS_PER_DAY + (gint64) seconds * 1000 + number_at (line + 20, 3);
  if (state->first_ms == 0)
    state->first_ms = ms;
  event->time = CLAMP (ms - state->first_ms, -SPAN_MS_MAX, SPAN_MS_MAX) * (QUO_SECOND / 1000);
  event->has_time = TRUE;
  state->earliest = MIN (state->earliest, event->time);
}

/* Whether @process, which a type follows, starts an event. Results and options that Jepsen
 * pretty-prints into the log contain types too, and tests may log operations again. */
static gboolean
starts_event (const char *line, Word before, Word process, Word f)
{
  gsize length = (gsize) (before.end - before.begin);

  if (strchr ("[({#\"", process.begin[0]) != NULL || is_word (process, ":type"))
    return FALSE;
  if (length == 0)
    return process.begin == line || !is_keyword (process) || is_word (process, ":nemesis");
  if (is_word (before, "-") || is_word (before, "jepsen.util") || is_word (before, "jepsen.print"))
    return TRUE;
  if (g_strstr_len (line, before.begin - line, "{GMT}") != NULL)
    return is_word (before, "jepsen.util:") || is_word (before, "jepsen.print:")
           || is_word (before, "jepsen.core:");

  return (is_integer (process) || is_word (process, ":nemesis")) && is_keyword (f);
}

/* Returns the process of the event on the line, or an empty word. */
static Word
find_process (const char *line, const char *end)
{
  Word before = { line, line };
  Word process = next_word (line, end);
  Word type = next_word (process.end, end);

  /* Such a line is an event even if its type is misspelt. */
  if (process.begin == line && is_integer (process) && is_keyword (type))
    return process;
  while (type.begin < end && type_of (type) < 0)
    {
      before = process;
      process = type;
      type = next_word (type.end, end);
    }

  return type.begin < end && starts_event (line, before, process, next_word (type.end, end))
           ? process
           : (Word){ end, end };
}

/* Clojure prints objects of the nemesis in forms that are not EDN. */
static void
read_value (QuoEventFile *file, QuoScanner *scanner, QuoFileEvent *event)
{
  const char *begin = next_word (scanner->at, scanner->end).begin;

  if (quo_scanner_peek (scanner) != 0)
    event->value = quo_scanner_read (scanner);
  if (scanner->error != NULL && event->type == QUO_EVENT_NEMESIS)
    {
      g_clear_error (&scanner->error);
      event->value = quo_terms_add_atom (&file->terms, QUO_TERM_IS_STRING, begin,
                                         (gsize) (scanner->end - begin));
    }
  event->has_error = next_word (scanner->at, scanner->end).begin < scanner->end;
}

static gboolean
skip_truncated (QuoEventFile *file, QuoScanner *scanner, QuoJsonPlace place)
{
  g_clear_error (&scanner->error);
  /* Assumption "truncated": The last line of the file may be incomplete. */
  quo_events_note (file, "truncated", _ ("Line %u is truncated and was skipped."), place.line);

  return TRUE;
}

/* Whether @event, which ends the file without a newline, lacks its value or a part of "nil". */
static gboolean
is_truncated (QuoEventFile *file, const QuoScanner *scanner, const QuoFileEvent *event)
{
  const char *text = quo_term_text (&file->terms, event->value);

  /* A malformed value is refused, as on any other line. */
  if (scanner->error != NULL)
    return event->f == QUO_TERM_ABSENT;
  if (event->value == QUO_TERM_ABSENT)
    {
      guint8 kind = quo_event_kind_named (quo_term_word (&file->terms, event->f));

      return kind != QUO_OPERATION_ACQUIRE && kind != QUO_OPERATION_RELEASE;
    }

  return !event->has_error && scanner->end[-1] != '"'
         && (g_str_equal (text, "n") || g_str_equal (text, "ni"));
}

/* Scans the line @line of scanner->line, which ends at @end. */
gboolean
quo_events_scan_line (QuoEventFile *file,
                      QuoScanner *scanner,
                      QuoLogState *state,
                      const char *line,
                      const char *end)
{
  Word process = find_process (line, end);
  Word type = next_word (process.end, end);
  QuoFileEvent event = { .index = QUO_NO_EVENT_INDEX };
  QuoJsonPlace f_place;

  if (process.begin == end)
    {
      if (next_word (line, end).begin == end)
        return TRUE;
      if (state->is_unterminated)
        quo_events_note (file, "truncated",
                         _ ("Line %u was skipped. It does not end with a newline, so it may be a "
                            "truncated event."),
                         scanner->line);
      state->n_skipped += !state->is_unterminated;
      return TRUE;
    }
  if (!quo_scanner_feed (scanner, line, (gsize) (end - line)))
    return FALSE;
  scanner->at = process.begin;
  event.place = quo_scanner_place (scanner);
  if (state->is_unterminated && type.end == end)
    return skip_truncated (file, scanner, event.place);
  if (type_of (type) < 0)
    return quo_events_fail (file, event.place,
                            _ ("unknown type “%s”: expected “invoke”, “ok”, “fail” or “info”"),
                            quo_term_text (&file->terms,
                                           quo_terms_add_atom (&file->terms, QUO_TERM_IS_STRING,
                                                               type.begin + 1,
                                                               (gsize) (type.end - type.begin
                                                                        - 1))));
  event.type = is_word (process, ":nemesis") || is_word (process, "nemesis")
                 ? QUO_EVENT_NEMESIS
                 : (guint8) type_of (type);
  process.begin += is_keyword (process);
  event.process
    = quo_terms_add_atom (&file->terms,
                          is_integer (process) ? QUO_TERM_IS_NUMBER : QUO_TERM_IS_STRING,
                          process.begin, (gsize) (process.end - process.begin));
  if (has_timestamp (line, end))
    read_timestamp (state, line, &event);

  scanner->at = next_word (type.end, end).begin;
  f_place = quo_scanner_place (scanner);
  event.f = quo_scanner_read (scanner);
  if (scanner->error == NULL)
    read_value (file, scanner, &event);
  if (state->is_unterminated && is_truncated (file, scanner, &event))
    return skip_truncated (file, scanner, event.place);
  /* Assumption "extra-text": Text after the value of an event is ignored. */
  if (event.has_error && event.type <= QUO_EVENT_OK
      && !quo_assumptions_contain (file->notes, "extra-text"))
    quo_events_note (file, "extra-text",
                     _ ("Text after the value is ignored (first on line %u). A string that "
                        "contains spaces must be quoted."),
                     event.place.line);
  /* A failure may have lost its error. A value is whole once a delimiter follows it. */
  file->has_open_end
    = state->is_unterminated && !event.has_error
      && (event.type == QUO_EVENT_FAIL
          || (scanner->at == end && event.value < QUO_TERM_COLLECTION && end[-1] != '"'));

  return scanner->error == NULL && quo_events_add (file, &event, f_place);
}
