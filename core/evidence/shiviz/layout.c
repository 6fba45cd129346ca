/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Detects the layout of a log that has no parser expression, and reads its timestamps. */

#include "evidence/shiviz/shiviz-private.h"

#include <string.h>

#define SAMPLE_BYTES      (64u << 10)
#define SAMPLE_LINE_BYTES 4096

#define CLOCK "(?<clock>{[^{}\\n]*})"
#define TIME  "(?<timestamp>\\d+(?:\\.\\d+)?)"
/* A leading number that cannot be a line number: nanoseconds or seconds since 1970, or a date. */
#define EPOCH "(?<timestamp>\\d{19}|\\d{10}\\.\\d+|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(?:Z|[-+][\\d:]+)?)"

#define CLOCK_FIRST       "(?<host>\\S*) (?<clock>{.*})[ \\t]*\\n(?<event>.*)"
#define EVENT_FIRST       "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})"
#define TIMED_CLOCK_FIRST "^" TIME " " CLOCK_FIRST
#define TIMED_EVENT_FIRST "^" EPOCH " " EVENT_FIRST

/* On a tie, the earlier one is chosen. */
static const char *const one_line_layouts[] = {
  "^" EPOCH " (?<host>\\S+) " CLOCK " (?<event>.*)",
  "(?<host>[\\w.@-]+)\\W? (?<clock>{.*?}) (?<event>.*)",
  "(?<!\\S)(?<host>\\S+) " CLOCK " (?<event>.*)",
  "\\[(?<host>[^][\\s]+)\\] " CLOCK " (?<event>.*)",
  "^(?<event>.*\\S) (?<host>\\S+) " CLOCK "[ \\t]*$",
};

/* What the lines that consist of a host and its clock have around them. */
typedef struct
{
  guint n_clocks;
  guint n_timed_clocks;
  guint n_timed_events; /* of the preceding lines */
  guint first;          /* line indices */
  guint last;
  int vote; /* above 0: the following lines describe the events */
} Survey;

static gboolean
has_own_entry (const GMatchInfo *match)
{
  g_autofree char *host = g_match_info_fetch_named (match, "host");
  g_autofree char *clock = g_match_info_fetch_named (match, "clock");
  g_autofree char *key = g_strconcat ("\"", host, "\"", NULL);
  g_autofree char *escaped = g_strconcat ("\"", host, "\\\"", NULL);

  return strstr (clock, key) != NULL || strstr (clock, escaped) != NULL;
}

/* Whether the match has only trailing spaces for an event, and skips the text before the host. */
static gboolean
misses_event (const GMatchInfo *match)
{
  g_autofree char *event = g_match_info_fetch_named (match, "event");
  int start = 0;

  g_match_info_fetch_pos (match, 0, &start, NULL);

  return *g_strchomp (event) == '\0' && start > 0;
}

static guint
count_matches (const char *pattern, char **lines)
{
  g_autoptr (GRegex) regex = quo_shiviz_compile (pattern, NULL);
  guint n = 0;

  for (; *lines != NULL; lines++)
    {
      g_autoptr (GMatchInfo) match = NULL;

      n += strlen (*lines) <= SAMPLE_LINE_BYTES && strchr (*lines, '{') != NULL
           && g_regex_match (regex, *lines, 0, &match) && has_own_entry (match)
           && !misses_event (match);
    }

  return n;
}

static gboolean
is_event_text (const char *line)
{
  return line != NULL && line[strspn (line, " \t")] != '\0' && !g_str_has_prefix (line, "===");
}

static gboolean
mentions_receipt (const char *line)
{
  g_autofree char *lower = g_ascii_strdown (line != NULL ? line : "", -1);

  return strstr (lower, "receiv") != NULL || strstr (lower, "recv") != NULL;
}

/* An event is a receipt if an entry of its clock other than its own has changed. */
static gboolean
is_receipt (GHashTable *sums, const GMatchInfo *match)
{
  char *host = g_match_info_fetch_named (match, "host");
  g_autofree char *clock = g_match_info_fetch_named (match, "clock");
  guint before = GPOINTER_TO_UINT (g_hash_table_lookup (sums, host));
  guint sum = 0;

  for (const char *p = clock; (p = strchr (p, '"')) != NULL; p++)
    if (p[1 + strspn (p + 1, " ")] == ':')
      sum += (guint) g_ascii_strtoull (strchr (p, ':') + 1, NULL, 10);
  g_hash_table_insert (sums, host, GUINT_TO_POINTER (sum));

  return sum > before + 1;
}

static Survey
survey_clock_lines (char **lines)
{
  g_autoptr (GRegex) clock = quo_shiviz_compile ("^(?:" TIME " )?(?<host>\\S++) " CLOCK "$", NULL);
  g_autoptr (GRegex) epoch = g_regex_new ("^" EPOCH " ", QUO_LOG_FLAGS, 0, NULL);
  g_autoptr (GHashTable) sums = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Survey survey = { 0 };

  for (guint i = 0; lines[i] != NULL; i++)
    {
      const char *before = i > 0 ? lines[i - 1] : "";
      g_autoptr (GMatchInfo) match = NULL;
      int start = -1;

      if (!g_regex_match (clock, lines[i], 0, &match) || strchr (lines[i], '"') == NULL)
        continue;
      g_match_info_fetch_named_pos (match, "timestamp", &start, NULL);
      survey.first = survey.n_clocks++ == 0 ? i : survey.first;
      survey.last = i;
      survey.n_timed_clocks += start >= 0;
      survey.n_timed_events += (guint) g_regex_match (epoch, before, 0, NULL);
      if (is_receipt (sums, match))
        survey.vote += mentions_receipt (lines[i + 1]) - mentions_receipt (before);
    }

  return survey;
}

/* With text both before the first clock and after the last, one of them is not an event. */
static gboolean
is_clock_first (char **lines, const Survey *survey, gboolean is_whole, gboolean *ret_is_guess)
{
  const char *heading = survey->first > 0 ? lines[survey->first - 1] : NULL;
  const char *next = lines[survey->first + 1];

  if (!is_event_text (heading) || survey->n_timed_clocks == survey->n_clocks
      || (next != NULL && strstr (next, "Initialization Complete") != NULL))
    return TRUE;
  if ((is_whole && !is_event_text (lines[survey->last + 1]))
      || survey->n_timed_events == survey->n_clocks)
    return FALSE;
  if (*heading == '#' || g_str_has_prefix (heading, "//"))
    return TRUE;
  *ret_is_guess = TRUE;

  return survey->vote != 0 ? survey->vote > 0 : is_whole;
}

/* @ret_is_guess: set if the text of an event could also be on the other side of its clock
 * Returns: the parser expression that fits most of the first lines of @text */
const char *
quo_shiviz_detect_layout (const char *text, gboolean *ret_is_guess)
{
  g_autofree char *sample = g_strndup (text, SAMPLE_BYTES);
  g_auto (GStrv) lines = g_strsplit (sample, "\n", -1);
  Survey survey = survey_clock_lines (lines);
  const char *best = one_line_layouts[1];
  guint n_best = survey.n_clocks;
  guint n_candidates = 0;

  for (char **line = lines; *line != NULL; line++)
    n_candidates += strchr (*line, '{') != NULL;
  for (gsize i = 0; i < G_N_ELEMENTS (one_line_layouts) && n_best < n_candidates; i++)
    {
      guint n = count_matches (one_line_layouts[i], lines);

      if (n > n_best)
        {
          best = one_line_layouts[i];
          n_best = n;
        }
    }
  if (survey.n_clocks == 0 || n_best > survey.n_clocks)
    return best;
  if (is_clock_first (lines, &survey, strlen (sample) < SAMPLE_BYTES, ret_is_guess))
    return survey.n_timed_clocks == survey.n_clocks ? TIMED_CLOCK_FIRST : CLOCK_FIRST;

  return survey.n_timed_events == survey.n_clocks ? TIMED_EVENT_FIRST : EVENT_FIRST;
}

/* Returns: (transfer full): matches the addresses, dates, times and log levels that begin an
 * event's text */
GRegex *
quo_shiviz_prefix_regex (void)
{
  return g_regex_new ("^(?:\\[?(?:\\d{1,3}(?:\\.\\d{1,3}){3}(?::\\d+)?"
                      "|\\d{1,4}[-/]\\d\\d?[-/]\\d{1,4}(?:T[\\d:.+Z-]+)?"
                      "|\\d\\d?:\\d\\d:\\d\\d(?:[.,]\\d+)?(?: [AP]M)?"
                      "|TRACE|DEBUG|INFO|NORMAL)\\]?:? +){1,8}(?=\\S)",
                      G_REGEX_RAW | G_REGEX_OPTIMIZE, 0, NULL);
}

/* An integer is in nanoseconds, and a decimal fraction in seconds.
 * Returns: ns, or -1 if @text is neither these nor an ISO 8601 date */
gint64
quo_shiviz_parse_timestamp (const char *text)
{
  gsize n_digits = strspn (text, G_CSET_DIGITS);
  gint64 time = -1;
  gint64 unit = QUO_SECOND;

  if (text[n_digits] == '\0')
    return g_ascii_string_to_signed (text, 10, 0, G_MAXINT64, &time, NULL) ? time : -1;
  if (text[n_digits] != '.')
    return quo_parse_date (text);
  time = g_ascii_strtoll (text, NULL, 10);
  if (n_digits == 0 || time >= G_MAXINT64 / QUO_SECOND)
    return -1;
  time *= QUO_SECOND;
  for (text += n_digits + 1; g_ascii_isdigit (*text); text++)
    {
      unit /= 10;
      time += (*text - '0') * unit;
    }

  return *text == '\0' ? time : -1;
}
