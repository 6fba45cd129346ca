/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads one line of terms for each server: "S1 (leader, term 4): 1 1 2". */

#include "exercise/logs-given.h"

#include "base/each.h"
#include "base/gettext.h"
#include "exercise/logs-doubts.h"

#include <string.h>

#define DIGITS "0123456789"

/* In a text that is meant as logs, including its headings and questions. */
#define LINES_PER_LOG_MAX 5

/* Lines that resemble the notation. Without a sign after its name, “Week 3” is no log. */
#define CLOSED_NAME   "\\(?\\pL\\w*+\\)\\s*+"
#define NAME          "(?:" CLOSED_NAME "|" QUO_EXERCISE_LOOSE_NAME ")"
#define MARKS         "(?:\\([^)]*+\\)[*\\s]*+)*+"
#define SIGN          "(?:[:=|][*|\\s]*+|(?=\\[))"
#define LABEL         "(?:" CLOSED_NAME MARKS SIGN "?|" QUO_EXERCISE_LOOSE_NAME MARKS SIGN ")"
#define ENTRY         "(?:[[(<{\\s]*+t?\\d++(?!\\pL)|\\[\\s*+])"
#define KNOWN_MARK    "\\(\\s*+(?:leader|down|crashed)\\b"
#define ONLY_NUMBERS  "(?:(?<=\\d\\s)|\\d++[,\\s])[\\d,\\s]++$"
#define LOG_LINE      LABEL ENTRY "|" NAME "(?:" KNOWN_MARK "|" MARKS ONLY_NUMBERS ")"
#define LABELLED_LINE LABEL "|" CLOSED_NAME "|" NAME KNOWN_MARK

/* Unlike a log, the first vector of a process may end in zeros, or have others after it. */
#define VECTOR_LINE LABEL "[[(<](?:[ ,\\d]*?, *+0\\b| *+0[ ,\\d]*+[])>][ ,]*+[[(<])"

G_STATIC_ASSERT (QUO_GIVEN_SERVERS_MAX < 8 * sizeof (QuoServerSet));

typedef struct
{
  QuoGivenLogs *logs;
  const QuoExerciseText *text;
  const QuoExerciseLine *line;
  const char *at; /* never at a space */
  GError **error;
  QuoLogsPlace leader_mark;
  QuoWrittenLogs written;
} LogsReader;

#define FAIL(self, ...) \
  quo_exercise_fail ((self)->text, (self)->line, (self)->at, (self)->error, __VA_ARGS__)

static void
advance (LogsReader *self, const char *to)
{
  self->at = quo_exercise_skip_spaces (to);
}

static gboolean
accept_sign (LogsReader *self, char sign)
{
  if (*self->at != sign)
    return FALSE;
  advance (self, self->at + 1);
  return TRUE;
}

static gboolean
accept_word (LogsReader *self, const char *word)
{
  gsize length = strlen (word);

  if (g_ascii_strncasecmp (self->at, word, length) != 0
      || quo_exercise_skip_name (self->at) != self->at + length)
    return FALSE;
  advance (self, self->at + length);
  return TRUE;
}

/* Returns the end of a term such as "4" or "t4", or @at. */
static const char *
skip_term (const char *at)
{
  const char *digits = at + (g_ascii_tolower (*at) == 't' ? 1 : 0);

  return g_ascii_isdigit (*digits) ? digits + strspn (digits, DIGITS) : at;
}

static gboolean
read_term (LogsReader *self, guint *ret_term)
{
  guint64 term = g_ascii_strtoull (self->at + strcspn (self->at, DIGITS), NULL, 10);

  if (term == 0)
    return FAIL (self, "%s",
                 _ ("terms begin at 1. Leave out an entry of term 0, as in “S1: 1 1 2”"));
  if (term > QUO_GIVEN_TERM_MAX)
    return FAIL (self, _ ("a term may be at most %u. Put spaces between terms, as in “S1: 1 1 2”"),
                 QUO_GIVEN_TERM_MAX);
  *ret_term = (guint) term;
  advance (self, skip_term (self->at));
  return TRUE;
}

static gboolean
accept_index_label (LogsReader *self)
{
  const char *start = self->at;

  if (accept_word (self, "index") && accept_sign (self, ':'))
    return TRUE;
  self->at = start;
  return FALSE;
}

/* The line may go on to number the other columns. */
static gboolean
read_index (LogsReader *self)
{
  guint64 first = g_ascii_strtoull (self->at, NULL, 10);

  if (self->written.has_index)
    return FAIL (self, "%s",
                 _ ("the first index is given twice. Keep one line such as “index: 10”"));
  if (first > QUO_GIVEN_INDEX_MAX)
    return FAIL (self, _ ("the first index may be at most %u"), QUO_GIVEN_INDEX_MAX);
  for (guint64 index = first; index == first || *self->at != '\0'; index++)
    {
      if (!g_ascii_isdigit (*self->at) || g_ascii_strtoull (self->at, NULL, 10) != index)
        return FAIL (self, "%s", _ ("give only the index of the first entry, as in “index: 10”"));
      advance (self, self->at + strspn (self->at, DIGITS));
      accept_sign (self, ',');
    }
  self->written.has_index = TRUE;
  self->logs->first_index = (guint) first;
  return TRUE;
}

/* Returns the end of "S1" or "Server A", or of "(a)" or "a)", which need no colon. Returns @at if
 * there is no name. */
static const char *
skip_name (const char *at, gboolean *ret_is_closed)
{
  const char *start = at + (*at == '(' ? 1 : 0);
  const char *end = quo_exercise_skip_line_name (start);

  *ret_is_closed = *end == ')';
  if (end == start || (start > at && !*ret_is_closed))
    return at;
  return *ret_is_closed ? end + 1 : end;
}

/* Returns the name without its parentheses, or NULL if there is none. */
static char *
accept_name (LogsReader *self, gboolean *ret_is_closed)
{
  const char *start = self->at + (*self->at == '(' ? 1 : 0);
  const char *end = skip_name (self->at, ret_is_closed);

  if (end == self->at)
    return NULL;
  advance (self, end);
  return g_strndup (start, (gsize) (end - start) - (*ret_is_closed ? 1 : 0));
}

/* Accepts the “=” of “S1 = [1, 1]” too. Without the bracket, “n = 5” would be a log. */
static gboolean
accept_colon (LogsReader *self)
{
  gboolean is_assignment = *self->at == '=' && *quo_exercise_skip_spaces (self->at + 1) == '[';

  return accept_sign (self, is_assignment ? '=' : ':');
}

static gboolean
check_name (LogsReader *self, const char *name)
{
  if (name == NULL)
    return FAIL (self, "%s",
                 _ ("expected the name of a server, as in “S1: 1 1 2”, or the first index, as in "
                    "“index: 10”"));
  if (g_utf8_strlen (name, -1) > QUO_EXERCISE_NAME_CHARS_MAX)
    return FAIL (self, _ ("a name may have at most %u characters"), QUO_EXERCISE_NAME_CHARS_MAX);
  if (self->logs->n_servers == QUO_GIVEN_SERVERS_MAX)
    return FAIL (self, _ ("an exercise may have at most %u servers"), QUO_GIVEN_SERVERS_MAX);
  for (guint i = 0; i < self->logs->n_servers; i++)
    if (g_str_equal (self->logs->servers[i].name, name))
      return FAIL (self, _ ("%s has two logs. Write one line for each server, as in “S1: 1 1 2”"),
                   name);
  return TRUE;
}

static gboolean
refuse_mark (LogsReader *self)
{
  return FAIL (self, "%s",
               _ ("a server may have one of the marks (down), (leader) and (leader, term 4), as in "
                  "“S1 (down): 1 1 2”"));
}

/* Reads what follows the opening parenthesis, for the latest server. */
static gboolean
read_mark (LogsReader *self)
{
  QuoGivenLogs *logs = self->logs;
  QuoLogsPlace mark = { self->line, self->at };

  if (accept_word (self, "down") || accept_word (self, "crashed"))
    {
      logs->servers[logs->n_servers - 1].is_down = TRUE;
      return accept_sign (self, ')') || refuse_mark (self);
    }
  if (!accept_word (self, "leader"))
    return refuse_mark (self);
  if (logs->leader >= 0)
    return quo_exercise_fail (self->text, mark.line, mark.at, self->error,
                              _ ("%s is the leader already. Mark only the leader of the latest "
                                 "term, as in “S1 (leader): 1 1 2”"),
                              logs->servers[logs->leader].name);
  logs->leader = (int) logs->n_servers - 1;
  self->leader_mark = mark;
  logs->is_term_stated = accept_sign (self, ',');
  if (logs->is_term_stated && (!accept_word (self, "term") || !g_ascii_isdigit (*self->at)))
    return refuse_mark (self);
  if (logs->is_term_stated && !read_term (self, &logs->leader_term))
    return FALSE;
  return accept_sign (self, ')') || refuse_mark (self);
}

static gboolean
refuse_entry (LogsReader *self)
{
  g_autofree char *word = quo_exercise_quote (self->at);

  return FAIL (self,
               _ ("%s is not a term. Write only the term of each entry, without its index or "
                  "command, as in “S1 (down): 1 1 2”"),
               word);
}

static gboolean
is_at_term (const LogsReader *self)
{
  const char *end = skip_term (self->at);

  return end > self->at && (strchr (",]", *end) != NULL || quo_exercise_skip_spaces (end) > end);
}

/* Commas stand between all entries or none, because “1,1 2,1” has pairs of index and term. */
static gboolean
read_entries (LogsReader *self, QuoGivenServer *server)
{
  gboolean has_brackets = accept_sign (self, '['), has_commas = FALSE;

  while (*self->at != '\0' && !(has_brackets && *self->at == ']'))
    {
      gboolean has_comma = server->length > 0 && accept_sign (self, ',');

      if (*self->at == '\0')
        break;
      if (server->length == 1)
        has_commas = has_comma;
      if (!is_at_term (self))
        return refuse_entry (self);
      if (has_comma != has_commas)
        return FAIL (
          self, "%s",
          _ ("these may be pairs. Write only the term of each entry, as in “S1: 1 1 2” or "
             "“S1 [1, 1, 2]”"));
      if (server->length == QUO_GIVEN_ENTRIES_MAX)
        return FAIL (self, _ ("a log may have at most %u entries"), QUO_GIVEN_ENTRIES_MAX);
      if (self->written.first_entry.line == NULL)
        self->written.first_entry = (QuoLogsPlace){ self->line, self->at };
      if (!read_term (self, &server->terms[server->length++]))
        return FALSE;
    }
  if (has_brackets && !accept_sign (self, ']'))
    return FAIL (self, "%s", _ ("expected a closing bracket, as in “S1 [1, 1, 2]”"));
  return *self->at == '\0' || refuse_entry (self);
}

static gboolean
read_server (LogsReader *self)
{
  LogsReader before = *self;
  gboolean is_closed = FALSE;
  g_autofree char *name = accept_name (self, &is_closed);

  if (!check_name (&before, name))
    return FALSE;

  QuoGivenServer *server = &self->logs->servers[self->logs->n_servers++];
  gboolean has_mark = accept_sign (self, '(');

  server->name = g_steal_pointer (&name);
  if (has_mark && !read_mark (self))
    return FALSE;
  if (*self->at == '(')
    return refuse_mark (self);
  if (!accept_colon (self) && !is_closed && !has_mark && *self->at != '[')
    return FAIL (
      self, "%s",
      _ ("expected a colon after the name, as in “S1: 1 1 2”; a comment begins with “#”"));
  if (g_ascii_isdigit (*self->at))
    self->written.bare_logs[self->logs->n_servers - 1] = (QuoLogsPlace){ self->line, self->at };
  return read_entries (self, server);
}

/* A leader has every entry of its own term, and no log has a later one. */
static gboolean
settle_term (LogsReader *self)
{
  QuoGivenLogs *logs = self->logs;
  QuoLogPrefix own = quo_given_log (logs, (guint) logs->leader);
  guint least = MAX (quo_log_prefix_term (own), 1), witness = (guint) logs->leader;

  for (guint i = 0; i < logs->n_servers; i++)
    {
      QuoLogPrefix log = quo_given_log (logs, i);

      if (quo_log_prefix_is_newer (log, own) && quo_log_prefix_term (log) >= least)
        {
          least = quo_log_prefix_term (log) + 1;
          witness = i;
        }
    }
  if (!logs->is_term_stated)
    logs->leader_term = least;
  if (logs->leader_term >= least)
    return TRUE;
  return quo_exercise_fail (
    self->text, self->leader_mark.line, self->leader_mark.at, self->error,
    _ ("term %u is outdated, because %s's log ends at index %d of term %u. Write “(leader, term "
       "%u)”, or a later term"),
    logs->leader_term, logs->servers[witness].name,
    quo_given_logs_index (logs, logs->servers[witness].length),
    quo_log_prefix_term (quo_given_log (logs, witness)), least);
}

/* Fills @self, which is all zero. The caller clears it, even after a failure. */
gboolean
quo_given_logs_read (QuoGivenLogs *self, const QuoExerciseText *text, GError **error)
{
  LogsReader reader = { self, text, .error = error };

  self->first_index = 1;
  self->leader = -1;
  quo_each (const QuoExerciseLine, line, text->lines)
    {
      reader.line = line;
      reader.at = line->start;
      if (!(accept_index_label (&reader) ? read_index (&reader) : read_server (&reader)))
        return FALSE;
    }
  if (self->n_servers < 2)
    return FAIL (&reader, "%s",
                 _ ("an exercise needs the logs of at least two servers. Add a line such as “S2: 1 "
                    "1”, or “S2:” for an empty log"));
  if (!quo_given_logs_check_meaning (self, &reader.written, text, error))
    return FALSE;
  return self->leader < 0 || settle_term (&reader);
}

void
quo_given_logs_clear (QuoGivenLogs *self)
{
  for (guint i = 0; i < self->n_servers; i++)
    g_clear_pointer (&self->servers[i].name, g_free);
}

gboolean
quo_given_logs_find_label (const QuoExerciseLine *line, QuoExerciseLabel *ret_label)
{
  LogsReader reader = { .at = line->start };
  gboolean is_closed = FALSE;

  if (accept_index_label (&reader))
    return FALSE;

  const char *end = skip_name (line->start, &is_closed);

  advance (&reader, end);

  gboolean has_mark = *reader.at == '(';
  gboolean has_sign = accept_colon (&reader) || *reader.at == '[';

  *ret_label = (QuoExerciseLabel){ end, has_mark, .is_empty = *reader.at == '\0' };
  return end > line->start && (is_closed || has_mark || has_sign);
}

/* Any text may have a line such as “pages: 3”, so a few count only among empty logs. */
guint
quo_given_logs_count_lines (const QuoExerciseText *text)
{
  guint n_logs = quo_exercise_count_matches (text, LOG_LINE);
  guint n_labelled = quo_exercise_count_matches (text, LABELLED_LINE);
  gboolean has_vectors = quo_exercise_count_matches (text, VECTOR_LINE) > 0;
  gboolean has_many_logs = n_logs * LINES_PER_LOG_MAX >= text->lines->len;
  gboolean has_only_labels = n_labelled + 1 >= text->lines->len;

  return !has_vectors && (has_many_logs || has_only_labels) ? n_logs : 0;
}
