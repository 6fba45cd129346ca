/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The text of a ShiViz log. A parser expression finds the events, and a delimiter
 * divides executions. Text that neither matches is skipped.
 *
 * Source: Beschastnikh et al. 2020, "Visualizing distributed system executions".
 */

#include "evidence/shiviz/shiviz-private.h"

#include "base/gettext.h"
#include "evidence/shiviz/folder.h"

#include <stdlib.h>
#include <string.h>

/* An event is found when it has at most so many bytes. */
#define EVENT_BYTES_MAX (64u << 10)
#define WINDOW_BYTES    (8 * EVENT_BYTES_MAX)
/* What an event and an entry of its clock take beside their texts, until they are shown. */
#define EVENT_COST 256
#define ENTRY_COST 24

#define USUAL_DELIMITER "^=== (?<trace>.*) ===[ \\t]*$"

/* Tells whether a host's events are complete, without keeping them. */
typedef struct
{
  guint32      n_events;
  guint32      highest; /* count that any clock has for the host */
  QuoJsonPlace place;   /* of that clock */
  const char  *file;
  guint32      latest;  /* count of its last event in the file */

  /* The first event whose count is not above that of the event before it. */
  struct
  {
    guint32      count, expected;
    QuoJsonPlace place;
    const char  *file;
  } setback;
} Tally;

typedef struct
{
  QuoEvidence *evidence;
  QuoInput    *input;
  QuoSieve     sieve;
  GRegex      *parser;
  GRegex      *delimiter;    /* or NULL */
  GPtrArray   *groups;       /* names of the parser's other groups */
  char        *label;        /* of an execution that has no event yet; else NULL */
  guint        n_executions;
  Tally       *tallies;      /* by lane */
  GRegex      *prefix;       /* NULL unless the parser is the detected one */
  gboolean     is_guess;     /* the text of an event may be on the other side of its clock */
  guint        n_skipped;    /* lines of text outside events */
  guint        first_skipped;
  gboolean     has_bad_timestamp;
} Log;

static void
logged_free (gpointer data)
{
  QuoLogged *self = data;

  if (self->said != NULL)
    quo_said_clear (self->said);
  g_slist_free_full (self->incoming, g_free);
  g_slist_free (self->outgoing);
  g_free (self->said);
  g_free (self->text);
  g_free (self->details);
  g_free (self);
}

static void
log_clear (Log *self)
{
  g_clear_pointer (&self->parser, g_regex_unref);
  g_clear_pointer (&self->delimiter, g_regex_unref);
  g_clear_pointer (&self->prefix, g_regex_unref);
  g_ptr_array_unref (self->sieve.records);
  g_ptr_array_unref (self->groups);
  g_free (self->label);
  g_free (self->tallies);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Log, log_clear)

static gboolean
has (Log        *self,
     const char *pattern)
{
  g_autofree char *head = g_strndup (quo_input_text (self->input), EVENT_BYTES_MAX);

  return g_regex_match_simple (pattern, head, QUO_LOG_FLAGS, 0);
}

/* Takes a line as @expression, unless the caller has given one.
 * Returns: where the expression stands */
static QuoJsonPlace
take_line (Log         *self,
           const char **expression)
{
  const char *text = quo_input_text (self->input);
  gsize length = strcspn (text, "\n");
  g_autofree char *line = g_strndup (text, length);
  QuoJsonPlace place = self->input->place;
  gboolean is_taken = *expression == NULL && quo_input_validate (self->input, length);

  quo_input_skip (self->input, length + (text[length] == '\n'));
  if (!is_taken)
    return QUO_NOWHERE;
  *expression = quo_evidence_keep (self->evidence, g_strstrip (line));

  return place;
}

static GRegex *
compile (Log          *self,
         const char   *pattern,
         QuoJsonPlace  place)
{
  g_autoptr (GError) error = NULL;
  GRegex *regex = quo_shiviz_compile (pattern, &error);

  if (regex == NULL)
    quo_input_fail (self->input, place, "%s", error->message);

  return regex;
}

/* GRegex does not list the names of groups. */
static gboolean
find_groups (Log          *self,
             QuoJsonPlace  place)
{
  static const char * const needed[] = { "host", "clock", "event", NULL };
  g_autoptr (GRegex) group = g_regex_new ("\\(\\?P?[<'](\\w+)[>']", G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  guint found = 0;

  for (g_regex_match (group, g_regex_get_pattern (self->parser), 0, &match);
       g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *name = g_match_info_fetch (match, 1);
      int i = quo_word_index (needed, name);

      if (i >= 0)
        found |= 1u << i;
      else if (!g_ptr_array_find_with_equal_func (self->groups, name, g_str_equal, NULL))
        g_ptr_array_add (self->groups, g_steal_pointer (&name));
    }
  for (guint i = 0; needed[i] != NULL; i++)
    if ((found >> i & 1) == 0)
      return quo_input_fail (self->input, place,
                             _("the parser expression has no group (?<%s>…)"), needed[i]);

  return TRUE;
}

/* A log may have its two expressions as its first two lines. */
static gboolean
read_expressions (Log *self)
{
  QuoEvidenceOptions *options = &self->evidence->info.options;
  QuoJsonPlace parser_place = QUO_NOWHERE;
  QuoJsonPlace delimiter_place = QUO_NOWHERE;
  const char *detected;

  if (has (self, "\\A.*\\(\\?P?<clock>"))
    {
      parser_place = take_line (self, &options->parser);
      delimiter_place = take_line (self, &options->delimiter);
    }
  detected = quo_shiviz_detect_layout (quo_input_text (self->input), &self->is_guess);
  self->is_guess &= options->parser == NULL;
  if (options->parser == NULL)
    options->parser = detected;
  /* The window passes the detected expression when it reads the file again. */
  if (g_str_equal (options->parser, detected))
    self->prefix = quo_shiviz_prefix_regex ();
  if (options->delimiter == NULL)
    options->delimiter = has (self, USUAL_DELIMITER) ? USUAL_DELIMITER : "";
  self->parser = compile (self, options->parser, parser_place);
  if (*options->delimiter != '\0')
    self->delimiter = compile (self, options->delimiter, delimiter_place);

  return self->input->error == NULL && find_groups (self, parser_place);
}

static QuoJson *
scan_clock (Log          *self,
            const char   *text,
            QuoJsonPlace  place)
{
  g_autoptr (GString) plain = NULL;

  if (text == NULL || text[strspn (text, " \t\n")] != '{')
    {
      quo_input_fail (self->input, place, _("expected a vector clock such as %s"),
                      "{\"a\": 1}");
      return NULL;
    }
  if (text[strcspn (text, "\\\"")] != '\\')
    return quo_input_scan (self->input, text, strlen (text), place);

  /* The clock was logged inside a string. */
  plain = g_string_new (text);
  g_string_replace (plain, "\\\"", "\"", 0);

  return quo_input_scan (self->input, plain->str, plain->len, place);
}

/* Returns: the sum of the entries, or -1 with an error */
static gint64
check_clock (Log           *self,
             const QuoJson *clock,
             const char    *host)
{
  gint64 sum = 0;
  gint64 count;

  for (guint i = 0; i < quo_json_length (clock); i++)
    {
      if (!quo_json_int (quo_json_nth (clock, i), &count) || count < 0 || count > G_MAXINT32)
        {
          quo_input_fail (self->input, quo_json_place (quo_json_nth (clock, i)),
                          _("expected an integer from 0 to %s"), "2147483647");
          return -1;
        }
      sum += count;
    }
  if (quo_json_int (quo_json_get (clock, host), &count) && count > 0)
    return sum;
  quo_input_fail (self->input, quo_json_place (clock),
                  _("the vector clock has no entry for its own host “%.80s”"), host);

  return -1;
}

static int
compare_lanes (const void *a,
               const void *b)
{
  return (int) ((const QuoClockEntry *) a)->lane - (int) ((const QuoClockEntry *) b)->lane;
}

static void
fill_clock (Log           *self,
            QuoLogged     *event,
            const QuoJson *clock,
            const char    *host)
{
  for (guint i = 0; i < quo_json_length (clock); i++)
    {
      const char *key = quo_json_key (clock, i);
      QuoClockEntry entry;
      gint64 count;

      if (!quo_json_int (quo_json_nth (clock, i), &count) || count == 0)
        continue;
      entry.count = (guint32) count;
      entry.lane = (guint32) quo_evidence_lane (self->evidence, key, key,
                                                event->record.place);
      event->clock[event->n_entries++] = entry;
      if (g_str_equal (key, host))
        event->own = entry;
    }
  qsort (event->clock, event->n_entries, sizeof (QuoClockEntry), compare_lanes);
}

/* The spaces at the end of a line belong to no group. */
static char *
fetch (GMatchInfo *match,
       const char *group)
{
  char *text = g_match_info_fetch_named (match, group);
  int end = -1;

  if (text == NULL)
    return g_strdup ("");
  g_match_info_fetch_named_pos (match, group, NULL, &end);

  return end >= 0 && strchr ("\n", g_match_info_get_string (match)[end]) != NULL ? g_strchomp (text)
                                                                                 : text;
}

static gboolean
has_matched (GMatchInfo *match,
             const char *group)
{
  int start = -1;

  return g_match_info_fetch_named_pos (match, group, &start, NULL) && start >= 0;
}

/* Addresses and dates would fill the label, so they become a field. */
static void
move_prefix (Log     *self,
             char    *text,
             GString *details)
{
  g_autoptr (GMatchInfo) match = NULL;
  int end;

  if (self->prefix == NULL || !g_regex_match (self->prefix, text, 0, &match))
    return;
  g_match_info_fetch_pos (match, 0, NULL, &end);
  g_string_append_printf (details, "prefix=%.*s\n", end - 1, text);
  memmove (text, text + end, strlen (text + end) + 1);
}

static void
read_timestamp (Log        *self,
                QuoLogged  *event,
                const char *text)
{
  event->timestamp = quo_shiviz_parse_timestamp (text);
  if (event->timestamp >= 0 || self->has_bad_timestamp)
    return;
  self->has_bad_timestamp = TRUE;
  quo_evidence_remark (self->evidence,
                       _("The timestamp “%.40s” on line %u is not integer nanoseconds, decimal "
                         "seconds or an ISO 8601 date."), text, event->record.place.line);
}

/* The groups of the parser expression complete an annotation. */
static gboolean
parse_annotation (QuoSaid    *said,
                  const char *text)
{
  QuoSaid groups = *said;
  gboolean is_annotation;

  *said = (QuoSaid) { 0 };
  is_annotation = quo_said_parse (said, text);
  for (guint i = 0; i < QUO_N_SAID; i++)
    quo_said_set (said, quo_said_ids[i], groups.texts[i]);
  said->has_empty_result |= groups.has_empty_result;
  quo_said_clear (&groups);

  return is_annotation;
}

static void
fill_words (Log        *self,
            QuoLogged  *event,
            GMatchInfo *match)
{
  g_autoptr (GString) details = g_string_new (NULL);
  QuoSaid said = { 0 };

  event->text = g_strstrip (fetch (match, "event"));
  event->timestamp = -1;
  move_prefix (self, event->text, details);
  for (guint i = 0; i < self->groups->len; i++)
    {
      const char *name = self->groups->pdata[i];
      g_autofree char *value = fetch (match, name);

      if (*value != '\0')
        g_string_append_printf (details, "%s=%s\n", name, value);
      if (g_str_equal (name, "timestamp"))
        read_timestamp (self, event, value);
      if (*value != '\0' || has_matched (match, name))
        quo_said_set (&said, name, value);
    }
  g_string_append_printf (details, "line=%u", event->record.place.line);
  event->details = g_strdup (details->str);
  /* Without a key, a group "operation" may have been meant for something else. */
  if (quo_word_index (quo_op_names, said.texts[QUO_SAID_OPERATION]) < 0
      && said.texts[QUO_SAID_KEY] == NULL)
    g_clear_pointer (&said.texts[QUO_SAID_OPERATION], g_free);
  said.is_return = said.texts[QUO_SAID_OPERATION] == NULL;
  if (said.texts[QUO_SAID_OPERATION] != NULL || said.texts[QUO_SAID_STATUS] != NULL
      || parse_annotation (&said, event->text))
    event->said = g_memdup2 (&said, sizeof said);
  else
    quo_said_clear (&said);
}

static void
tally_event (Log       *self,
             QuoLogged *event)
{
  Tally *own = &self->tallies[event->own.lane];

  event->expected = own->latest + 1;
  own->latest = event->own.count;
  own->n_events++;
  if (event->own.count < event->expected && own->setback.count == 0)
    {
      own->setback.count = event->own.count;
      own->setback.expected = event->expected;
      own->setback.place = event->record.place;
      own->setback.file = event->file;
    }
  for (guint i = 0; i < event->n_entries; i++)
    {
      Tally *tally = &self->tallies[event->clock[i].lane];

      if (event->clock[i].count > tally->highest)
        {
          tally->highest = event->clock[i].count;
          tally->place = event->record.place;
          tally->file = event->file;
        }
    }
}

/* A verdict would be wrong if a write were missing from the log, or repeated. */
static gboolean
check_tallies (Log *self)
{
  for (guint i = 0; i < self->evidence->lanes->len; i++)
    if (self->tallies[i].n_events < self->tallies[i].highest)
      {
        self->input->name = self->tallies[i].file;
        quo_shiviz_report_gap (self->evidence, i, self->tallies[i].place.line);
      }
    else if (self->tallies[i].n_events > self->tallies[i].highest)
      {
        self->input->name = self->tallies[i].setback.file;
        return quo_input_fail (self->input, self->tallies[i].setback.place,
                               _("the vector clock entry for “%.80s” must be %u here, not %u"),
                               quo_names_get (self->evidence->names,
                                              QUO_LANE (self->evidence, i)->name),
                               self->tallies[i].setback.expected, self->tallies[i].setback.count);
      }

  return TRUE;
}

static gboolean
read_event (Log        *self,
            GMatchInfo *match)
{
  g_autofree char *host = fetch (match, "host");
  g_autofree char *text = fetch (match, "clock");
  g_autoptr (QuoJson) clock = NULL;
  QuoJsonPlace place;
  QuoLogged *event;
  int start = 0;
  gint64 rank;

  g_match_info_fetch_named_pos (match, "clock", &start, NULL);
  place = quo_input_place (self->input, g_match_info_get_string (match) + MAX (start, 0));
  clock = scan_clock (self, text, place);
  if (clock == NULL || (rank = check_clock (self, clock, host)) < 0)
    return FALSE;
  if (!quo_sieve_wants (&self->sieve, rank))
    return TRUE;

  event = g_malloc0 (sizeof *event + quo_json_length (clock) * sizeof (QuoClockEntry));
  event->record = (QuoRecord) { .rank = rank, .place = place };
  event->file = self->input->name;
  fill_clock (self, event, clock, host);
  fill_words (self, event, match);
  event->record.n_bytes = EVENT_COST + ENTRY_COST * quo_json_length (clock)
                          + strlen (event->text) + strlen (event->details);
  event->record.is_operation = event->said != NULL;
  if (self->input->error == NULL)
    tally_event (self, event);

  return quo_sieve_add (&self->sieve, &event->record) && self->input->error == NULL;
}

/* An execution counts from its first event on. */
static gboolean
is_chosen (Log *self)
{
  if (self->label != NULL)
    {
      if (++self->n_executions > self->evidence->info.sections->len)
        quo_evidence_section (self->evidence, self->label);
      g_clear_pointer (&self->label, g_free);
    }

  return self->n_executions == self->evidence->info.options.section;
}

static void
skip_to (Log   *self,
         gsize  offset)
{
  if (offset > self->input->at)
    quo_input_skip (self->input, offset - self->input->at);
}

/* Counts the lines before @offset that belong to no event. */
static void
skip_unmatched (Log   *self,
                gsize  offset)
{
  QuoInput *input = self->input;
  const char *feed;

  while (self->prefix != NULL && input->at < offset
         && (feed = memchr (quo_input_text (input), '\n', offset - input->at)) != NULL)
    {
      const char *line = quo_input_text (input);

      if (input->place.column == 1 && line + strspn (line, " \t") < feed && self->n_skipped++ == 0)
        self->first_skipped = input->place.line;
      quo_input_skip (input, (gsize) (feed - line) + 1);
    }
  skip_to (self, offset);
}

/* Reads the events that begin before @last and end by @end, offsets in the window. */
static gboolean
read_events (Log   *self,
             gsize  last,
             gsize  end)
{
  QuoInput *input = self->input;
  g_autoptr (GMatchInfo) match = NULL;
  g_autoptr (GError) error = NULL;
  int from, to;

  for (g_regex_match_full (self->parser, input->window->str, (gssize) end, (int) input->at,
                           G_REGEX_MATCH_NOTEMPTY, &match, &error);
       error == NULL && g_match_info_matches (match); g_match_info_next (match, &error))
    {
      g_match_info_fetch_pos (match, 0, &from, &to);
      if ((gsize) from >= last)
        break;
      skip_unmatched (self, (gsize) from);
      if (is_chosen (self) && !read_event (self, match))
        return FALSE;
      skip_to (self, (gsize) to);
    }
  if (error != NULL)
    return quo_input_fail (input, input->place, "%s", error->message);
  skip_unmatched (self, last);

  return TRUE;
}

/* Reads up to @last, or up to the next delimiter before it. */
static gboolean
read_execution (Log   *self,
                gsize  last)
{
  GString *window = self->input->window;
  g_autoptr (GMatchInfo) match = NULL;
  g_autoptr (GError) error = NULL;
  int from = (int) window->len;
  int to = from;

  if (self->delimiter != NULL
      && g_regex_match_full (self->delimiter, window->str, (gssize) window->len,
                             (int) self->input->at, G_REGEX_MATCH_NOTEMPTY, &match, &error))
    g_match_info_fetch_pos (match, 0, &from, &to);
  if (error != NULL)
    return quo_input_fail (self->input, self->input->place, "%s", error->message);
  if (!read_events (self, MIN ((gsize) from, last), (gsize) from))
    return FALSE;
  if ((gsize) from < last)
    {
      g_free (self->label);
      self->label = fetch (match, "trace");
      skip_to (self, (gsize) to);
    }

  return TRUE;
}

/* What begins near the window's end may go on behind it, and waits for the next round.
 * Expressions take time with the square of a line's length, so that is limited too. */
static gboolean
read_window (Log *self)
{
  QuoInput *input = self->input;
  const char *text = input->window->str;
  gsize length = input->window->len;
  gsize last = input->at;

  while (last < (input->stream != NULL ? length - 2 * EVENT_BYTES_MAX : length))
    {
      const char *feed = memchr (text + last, '\n', length - last);
      gsize next = feed != NULL ? (gsize) (feed - text) + 1 : length;

      if (next - last > EVENT_BYTES_MAX)
        return quo_input_fail (input, quo_input_place (input, text + last),
                               _("this line is longer than %u KiB"), EVENT_BYTES_MAX >> 10);
      last = next;
    }
  while (input->at < last)
    if (!read_execution (self, last))
      return FALSE;

  return TRUE;
}

static gboolean
read_file (Log *self)
{
  QuoInput *input = self->input;
  QuoJsonPlace first = input->place;

  g_free (self->label);
  self->label = g_strdup ("");
  self->n_executions = 0;
  while (quo_input_need (input, WINDOW_BYTES) > 0)
    if (input->error != NULL || !read_window (self))
      return FALSE;

  return self->n_executions > 0
         || quo_input_fail (input, first, _("nothing matches the parser expression %.300s"),
                            self->evidence->info.options.parser);
}

/* Whether the clocks name a host that has no events. */
static gboolean
lacks_hosts (Log *self)
{
  for (guint i = 0; i < self->evidence->lanes->len; i++)
    if (self->tallies[i].n_events == 0)
      return TRUE;

  return FALSE;
}

static gboolean
read_other_files (Log *self)
{
  QuoEvidenceInfo *info = &self->evidence->info;
  QuoInput *input = self->input;
  g_autofree char *directory = g_path_get_dirname (info->path);
  g_autofree char *own = g_path_get_basename (info->path);
  g_autoptr (GPtrArray) paths = quo_shiviz_list_logs (directory);

  for (guint i = 0; i < paths->len && input->error == NULL; i++)
    {
      g_autofree char *name = g_path_get_basename (paths->pdata[i]);
      g_autoptr (QuoDecoder) decoder = NULL;

      if (g_str_equal (name, own))
        continue;
      decoder = quo_decoder_open (paths->pdata[i], input->options->is_cancelled, &input->error);
      if (decoder == NULL)
        return FALSE;
      input->name = quo_evidence_keep (self->evidence, quo_decoder_name (decoder));
      input->stream = decoder;
      input->place = (QuoJsonPlace) { 1, 1 };
      read_file (self);
      input->stream = NULL;
    }
  if (paths->len > 1)
    {
      g_autofree char *absolute = g_canonicalize_filename (directory, NULL);

      info->options.is_folder = TRUE;
      g_free (info->title);
      info->title = g_filename_display_basename (absolute);
      quo_evidence_remark (self->evidence, _("Number of GoVector logs read together from this "
                                             "folder: %u."), paths->len);
    }

  return input->error == NULL;
}

static void
remark_on_layout (Log *self)
{
  if (self->is_guess)
    quo_evidence_remark (self->evidence,
                         _("It is unclear whether each event's description precedes or follows its "
                           "vector clock. Quorate used this parser expression: %s"),
                         self->evidence->info.options.parser);
  if (self->n_skipped > 0)
    quo_evidence_remark (self->evidence,
                         _("Number of lines that belong to no event: %u. The first is line %u."),
                         self->n_skipped, self->first_skipped);
}

gboolean
quo_shiviz_read (QuoEvidence *evidence)
{
  QuoEvidenceOptions *options = &evidence->info.options;
  QuoInput *input = evidence->input;
  g_auto (Log) log = {
    evidence, input, { evidence, g_ptr_array_new_with_free_func (logged_free) },
    .groups = g_ptr_array_new_with_free_func (g_free), .label = g_strdup (""),
    .tallies = g_new0 (Tally, QUO_LANES_MAX),
  };
  const char *path = evidence->info.path;

  options->section = MAX (options->section, 1);
  input->mode = QUO_TEXT_LOG_WITHOUT_CR;
  quo_input_need (input, WINDOW_BYTES);
  if (!read_expressions (&log) || !read_file (&log))
    return FALSE;
  if (path != NULL && g_str_has_suffix (path, QUO_GOVECTOR_SUFFIX)
      && (options->is_folder || lacks_hosts (&log)) && !read_other_files (&log))
    return FALSE;
  if (!quo_evidence_has_section (evidence, MAX (log.n_executions, evidence->info.sections->len))
      || !quo_sieve_close (&log.sieve))
    return FALSE;
  remark_on_layout (&log);

  return quo_evidence_has_only_operations (evidence)
         ? check_tallies (&log) && quo_shiviz_add_operations (evidence, log.sieve.records)
         : quo_shiviz_add_events (evidence, log.sieve.records);
}
