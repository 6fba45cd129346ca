/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads one run of a recording of a real database. The manual describes the format. */

#include "evidence/recording/recording-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "json/members.h"
#include "json/print.h"
#include "json/scan.h"

#include <string.h>

#define FORMAT_VERSION 1
#define BYTES_MAX      (64U << 20)
#define RUN_LINES_MAX  100000
#define RUN_TIME_MAX   (QUO_SECOND * 24 * 3600)
#define REMARKS_MAX    100
#define NAME_CHARS_MAX 40

/* Every key is a register that starts without a value. */
#define SEMANTICS "{\"version\":1,\"type\":\"register\",\"initial\":[]}"

typedef enum
{
  LINE_RUN,
  LINE_END,
  LINE_REMARK,
  LINE_INVOKE,
  LINE_OK,
  LINE_FAIL,
  LINE_INFO,
  LINE_LINKS,
  LINE_FAULT,
  LINE_SAMPLE
} LineType;

static const char *const line_types[]
  = { "run", "end", "remark", "invoke", "ok", "fail", "info", "links", "fault", "sample", NULL };

typedef struct
{
  QuoRecordingReader run;
  QuoRecordingInfo *info;
  const char *subject; /* the title of the scenario, or NULL */
  guint wanted;        /* the run to read, from 1 */
  guint n_runs;
  guint n_lines; /* of the wanted run */
  gboolean is_in_run;
} Reader;

static const char *
read_name (Reader *self, const char *key)
{
  const QuoJson *value = quo_recording_get (&self->run, key, QUO_JSON_STRING);
  g_autofree char *text
    = quo_shorten_text (value != NULL ? quo_json_text (value) : "", NAME_CHARS_MAX);

  return quo_names_get (self->run.evidence->names, quo_evidence_name (self->run.evidence, text));
}

static gboolean
read_lanes (QuoRecordingReader *self, gboolean is_client)
{
  const char *key = is_client ? "clients" : "nodes";
  const QuoJson *names = quo_recording_get (self, key, QUO_JSON_ARRAY);
  guint min = is_client ? 0 : 1,
        max = is_client ? QUO_RECORDED_CLIENTS_MAX : QUO_RECORDED_NODES_MAX;

  if (names == NULL)
    return FALSE;
  if (quo_json_length (names) < min || quo_json_length (names) > max)
    return quo_input_fail (self->input, quo_json_place (names), _ ("“%s” must have %u to %u names"),
                           key, min, max);
  for (guint i = 0; i < quo_json_length (names); i++)
    {
      const QuoJson *name = quo_json_nth (names, i);
      const char *text = quo_json_text (name);

      if (!quo_recording_expect (self, name, QUO_JSON_STRING))
        return FALSE;
      if (quo_evidence_find_lane (self->evidence, text) >= 0)
        return quo_input_fail (self->input, quo_json_place (name),
                               _ ("another node or client has the same name"));

      int lane = quo_evidence_lane (self->evidence, text, text, quo_json_place (name));

      QUO_LANE (self->evidence, lane)->is_client = is_client;
    }

  return TRUE;
}

static gboolean
add_remark (QuoRecordingReader *self, const QuoJson *text)
{
  if (text == NULL || !quo_recording_expect (self, text, QUO_JSON_STRING))
    return FALSE;
  if (self->evidence->info.remarks->len >= REMARKS_MAX)
    return quo_input_fail (self->input, quo_json_place (text),
                           _ ("a recorded run can have at most %u remarks"), REMARKS_MAX);
  quo_evidence_remark (self->evidence, "%s", quo_json_text (text));

  return TRUE;
}

static gboolean
read_version (QuoRecordingReader *self)
{
  gint64 version = quo_recording_number (self, "quorate-recording", G_MAXINT32);

  return version == FORMAT_VERSION
         || quo_input_fail (self->input, quo_json_place (self->line),
                            version > FORMAT_VERSION
                              ? _ ("this recording has format version %d, which needs a newer "
                                   "version of Quorate; this one reads version %d")
                              : _ ("there is no format version %d; the first is %d"),
                            (int) version, FORMAT_VERSION);
}

static int
find_named_lane (QuoRecordingReader *self, const QuoJson *object, const char *key)
{
  const char *name = quo_json_get_text (object, key);

  return name != NULL ? quo_evidence_find_lane (self->evidence, name) : -1;
}

static void
place_clients (QuoRecordingReader *self, const QuoJson *clients)
{
  for (guint i = 0; i < quo_json_length (clients); i++)
    {
      int lane = find_named_lane (self, quo_json_nth (clients, i), "id");
      int home = find_named_lane (self, quo_json_nth (clients, i), "at");

      if (lane >= (int) self->n_nodes && home >= 0 && home < (int) self->n_nodes)
        QUO_LANE (self->evidence, lane)->home = (guint) home + 1;
    }
}

static gboolean
read_header (Reader *self)
{
  QuoRecordingReader *run = &self->run;
  const QuoJson *scenario = quo_json_get (run->line, "scenario");
  const QuoJson *remarks = quo_json_get (run->line, "remarks");

  if (!read_version (run))
    return FALSE;
  self->info->database = read_name (self, "database");
  self->info->name = read_name (self, "name");
  self->info->version = read_name (self, "version");
  self->info->recorded = read_name (self, "recorded");
  if (run->input->error != NULL || !read_lanes (run, FALSE)
      || (scenario != NULL && !quo_recording_expect (run, scenario, QUO_JSON_OBJECT))
      || (remarks != NULL && !quo_recording_expect (run, remarks, QUO_JSON_ARRAY)))
    return FALSE;
  run->n_nodes = run->evidence->lanes->len;
  for (guint i = 0; i < quo_json_length (remarks); i++)
    if (!add_remark (run, quo_json_nth (remarks, i)))
      return FALSE;
  self->info->scenario = scenario != NULL ? quo_json_to_line (scenario) : NULL;
  self->subject = quo_evidence_keep (run->evidence, quo_json_get_text (scenario, "title"));
  if (!read_lanes (run, TRUE))
    return FALSE;
  place_clients (run, quo_json_get (scenario, "clients"));

  return TRUE;
}

static gboolean
begin_run (Reader *self)
{
  QuoRecordingReader *run = &self->run;
  gint64 number = quo_recording_number (run, "run", G_MAXINT32);
  g_autofree char *name = g_strdup_printf (_ ("Run %u"), self->n_runs + 1);

  if (number != self->n_runs + 1)
    return quo_input_fail (run->input, quo_json_place (run->line),
                           _ ("expected run %u; runs are numbered consecutively"),
                           self->n_runs + 1);
  if (self->n_runs == QUO_SECTIONS_MAX)
    return quo_input_fail (run->input, quo_json_place (run->line),
                           _ ("a recording can have at most %u runs"), QUO_SECTIONS_MAX);
  quo_evidence_section (run->evidence, name);
  self->is_in_run = TRUE;
  self->info->is_interrupted |= ++self->n_runs == self->wanted;

  return TRUE;
}

static gboolean
read_time (Reader *self)
{
  QuoRecordingReader *run = &self->run;
  QuoTime time = quo_recording_number (run, "time", RUN_TIME_MAX);

  if (time < 0)
    return FALSE;
  if (time < run->time)
    return quo_input_fail (run->input, quo_json_place (quo_json_get (run->line, "time")),
                           _ ("this time is earlier than that of the previous line"));
  run->time = time;

  return ++self->n_lines <= RUN_LINES_MAX
         || quo_input_fail (run->input, quo_json_place (run->line),
                            _ ("a recorded run can have at most %u lines"), RUN_LINES_MAX);
}

static gboolean
read_event (Reader *self, LineType type)
{
  QuoRecordingReader *run = &self->run;

  if (type == LINE_INVOKE)
    return quo_recording_read_invocation (run);
  if (type == LINE_LINKS)
    return quo_recording_read_links (run);
  if (type == LINE_FAULT)
    return quo_recording_read_fault (run);
  if (type == LINE_SAMPLE)
    return quo_recording_read_sample (run);
  if (type != LINE_END)
    return quo_recording_read_completion (run, type == LINE_OK     ? QUO_STATUS_OK
                                               : type == LINE_FAIL ? QUO_STATUS_FAILED
                                                                   : QUO_STATUS_UNKNOWN);
  self->info->is_interrupted = FALSE;

  return TRUE;
}

static gboolean
read_line (Reader *self)
{
  QuoRecordingReader *run = &self->run;

  if (!quo_recording_expect (run, run->line, QUO_JSON_OBJECT))
    return FALSE;
  if (self->info->database == NULL)
    return read_header (self);
  if (quo_json_get (run->line, "quorate-recording") != NULL)
    return quo_input_fail (run->input, quo_json_place (run->line),
                           _ ("a second recording begins here; keep each in its own file"));

  int type = quo_recording_word (run, "type", line_types);
  gboolean is_wanted = !self->is_in_run || self->n_runs == self->wanted;

  if (type < 0)
    return FALSE;
  if (type == LINE_RUN)
    return begin_run (self);
  if (type == LINE_REMARK)
    return !is_wanted || add_remark (run, quo_recording_get (run, "text", QUO_JSON_STRING));
  if (!self->is_in_run)
    return quo_input_fail (run->input, quo_json_place (run->line),
                           _ ("this line is outside any run"));
  self->is_in_run = type != LINE_END;

  return !is_wanted || (read_time (self) && read_event (self, (LineType) type));
}

/* Every run is read separately, so the lines of the others are parsed only if they may matter. */
static gboolean
can_skip (const Reader *self, const char *line, gsize length)
{
  if (strspn (line, " \t") >= length)
    return TRUE;

  return self->is_in_run && self->n_runs != self->wanted && line[length] != '\0'
         && g_strstr_len (line, (gssize) length, "\"run\"") == NULL
         && g_strstr_len (line, (gssize) length, "\"end\"") == NULL
         && memchr (line, '\\', length) == NULL;
}

static gboolean
read_lines (Reader *self, const char *text, gsize n_bytes)
{
  QuoInput *input = self->run.input;
  QuoJsonPlace place = { 1, 1 };

  for (const char *line = text, *end = text + n_bytes; line < end; place.line++)
    {
      const char *feed = memchr (line, '\n', (gsize) (end - line));
      gsize length = (gsize) ((feed != NULL ? feed : end) - line);

      if (!can_skip (self, line, length))
        {
          g_autoptr (QuoJson) json = quo_input_scan (input, line, length, place);

          if (json == NULL && feed == NULL && self->n_runs > 0)
            {
              g_clear_error (&input->error);
              self->info->truncated_line = place.line;
              break;
            }
          self->run.line = json;
          if (json == NULL || !read_line (self))
            return FALSE;
        }
      line += length + (feed != NULL);
    }

  return TRUE;
}

static gpointer
copy_text (gconstpointer text, gpointer user_data)
{
  return g_strdup (text);
}

static void
describe (Reader *self)
{
  QuoEvidence *evidence = self->run.evidence;
  const QuoRecordingInfo *info = self->info;
  g_autofree char *end = quo_time_format_short (self->run.time, 4);
  g_autofree char *origin
    = self->n_runs == 1
        /* Translators: a database and its version, as in “Recorded on etcd 3.4.23”. */
        ? g_strdup_printf (_ ("Recorded on %s %s"), info->name, info->version)
        /* Translators: a database and its version, as in “Recorded on etcd 3.4.23, run 1 of 5”. */
        : g_strdup_printf (_ ("Recorded on %s %s, run %u of %u"), info->name, info->version,
                           self->wanted, self->n_runs);
  g_autofree char *title = self->subject != NULL
                             ? g_strdup_printf ("%s · %s", origin, self->subject)
                             : g_strdup (origin);

  g_free (evidence->info.title);
  evidence->info.title
    = g_strdup (quo_names_get (evidence->names, quo_evidence_name (evidence, title)));
  if (info->truncated_line > 0)
    quo_evidence_remark (evidence, _ ("The last line, %u, is incomplete and was ignored."),
                         info->truncated_line);
  if (info->is_interrupted)
    quo_evidence_remark (evidence, _ ("Run %u was interrupted at %s, so later events are missing."),
                         self->wanted, end);
  self->info->remarks = g_ptr_array_copy (evidence->info.remarks, copy_text, NULL);
  quo_evidence_remark (evidence, _ ("Roles, lag and divergence come from polling each server about "
                                    "every 20 ms, and have that resolution. Messages between "
                                    "servers are not recorded."));
  if (g_str_equal (info->database, "etcd") || g_str_equal (info->database, "mongodb"))
    quo_evidence_remark (evidence, _ ("The term shown for a member is that of the last log entry "
                                      "that it applied. It may have voted in a later term."));
}

gboolean
quo_recording_read (QuoEvidence *evidence)
{
  QuoInput *input = evidence->input;
  g_autofree QuoRecordedClient *clients = g_new0 (QuoRecordedClient, QUO_RECORDED_LANES_MAX);
  Reader reader = { .run = { .evidence = evidence, .input = input, .clients = clients },
                    .info = g_new0 (QuoRecordingInfo, 1),
                    .wanted = MAX (evidence->info.options.section, 1) };
  gsize n_bytes = quo_input_need (input, BYTES_MAX + 1);

  evidence->info.recording = reader.info;
  if (n_bytes > BYTES_MAX)
    return quo_input_fail (input, QUO_NOWHERE, _ ("a recording can have at most %u MiB"),
                           BYTES_MAX >> 20);
  if (input->error != NULL || !read_lines (&reader, quo_input_text (input), n_bytes))
    return FALSE;
  if (reader.n_runs == 0)
    return quo_input_fail (input, QUO_NOWHERE, _ ("this recording has no runs"));
  if (!quo_evidence_has_section (evidence, reader.n_runs))
    return FALSE;
  quo_recording_deliver_open_requests (&reader.run);
  if (reader.info->is_interrupted)
    quo_recording_close_polls (&reader.run);
  describe (&reader);
  reader.info->text = g_bytes_new (quo_input_text (input), n_bytes);
  evidence->semantics = SEMANTICS;
  evidence->info.options.section = reader.wanted;
  evidence->info.n_records = evidence->info.n_kept = reader.n_lines;
  evidence->info.end = reader.run.time;

  return TRUE;
}
