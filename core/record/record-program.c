/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Stores a program's recording in "saved-with". The messages are compressed into "recording". The
 * logs go into "logs" as plain text, so that whoever shares the file can see what it reveals.
 */

#include "base/each.h"
#include "record/record-private.h"
#include "json/members.h"
#include "json/print.h"

#include <string.h>

#define BASE64_LINE_LENGTH 88
#define CHUNK_BYTES        4096

/* What an entry of "logs" takes in a file besides its texts, if each member has its own line. */
#define ENTRY_BYTES 128

/* A control character becomes an escape such as \u001b. */
#define ESCAPE_BYTES 6

/* A step with output that is stored as plain text. */
typedef struct
{
  guint node;
  guint nth;
  const char *out; /* "" if it is compressed */
  const char *err;
} LogEntry;

/* A program may log to the wrong stream, and libraries put tracebacks into error messages. */
static gboolean
is_log_line (const char *line)
{
  g_autoptr (QuoJson) message = quo_json_from_line (line);
  const QuoJson *body = quo_json_get (message, "body");

  if (body == NULL || quo_json_get (message, "dest") == NULL)
    return TRUE;

  return g_strcmp0 (quo_json_get_text (body, "type"), "error") == 0
         && quo_json_get (body, "text") != NULL;
}

static gboolean
contains_log (const char *out)
{
  g_auto (GStrv) lines = g_strsplit (out, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    if (*lines[i] != '\0' && is_log_line (lines[i]))
      return TRUE;

  return FALSE;
}

/* Moves the logs to @entries. Returns: (transfer full): the rest, encoded */
static char *
split_logs (const QuoRecording *recording, GArray *entries)
{
  g_autoptr (QuoRecording) rest = quo_recording_new (QUO_RECORDING_BYTES_MAX);
  const QuoStep *step;

  for (guint node = 0; node < QUO_EXTERN_NODES_MAX; node++)
    for (guint nth = 0; (step = quo_recording_step (recording, node, nth)) != NULL; nth++)
      {
        LogEntry entry = { node, nth, contains_log (step->out) ? step->out : "", step->err };
        QuoStep compressed = *step;

        compressed.out = *entry.out != '\0' ? "" : step->out;
        compressed.err = "";
        quo_recording_add (rest, node, &compressed);
        if (*entry.out != '\0' || *entry.err != '\0')
          g_array_append_val (entries, entry);
      }

  return quo_recording_encode (rest);
}

static gint64
measure_entry (const LogEntry *entry)
{
  if (*entry->out == '\0' && *entry->err == '\0')
    return 0;

  g_autoptr (GString) text = g_string_new (NULL);

  quo_json_print_string (text, entry->out);
  quo_json_print_string (text, entry->err);

  return ENTRY_BYTES + (gint64) text->len;
}

static gint64
measure_entries (const GArray *entries)
{
  gint64 n_bytes = 0;

  quo_each (const LogEntry, entry, entries)
    n_bytes += measure_entry (entry);

  return n_bytes;
}

/* A replay needs these lines, because a script can select a node by the role that it shows. */
static const char *
keep_state_lines (const char *err, GStringChunk *texts)
{
  if (strstr (err, QUO_STATE_PREFIX) == NULL)
    return "";

  g_auto (GStrv) lines = g_strsplit (err, "\n", -1);
  g_autoptr (GString) kept = g_string_new (NULL);

  for (guint i = 0; lines[i] != NULL; i++)
    if (strstr (lines[i], QUO_STATE_PREFIX) != NULL)
      g_string_append_printf (kept, "%s\n", lines[i]);

  return g_string_chunk_insert (texts, kept->str);
}

/* Restores the latest of one node's @n entries from @whole, using at most @n_spare further bytes.
 * The entry before them says that something is missing. */
static void
restore_tail (LogEntry *brief, const LogEntry *whole, guint n, gint64 n_spare, GStringChunk *texts)
{
  while (n-- > 0)
    {
      n_spare -= measure_entry (&whole[n]) - measure_entry (&brief[n]);
      if (n_spare < 0)
        {
          g_autofree char *marked = g_strconcat (QUO_LOG_OMISSION, brief[n].err, NULL);

          brief[n].err = g_string_chunk_insert (texts, marked);
          return;
        }
      brief[n] = whole[n];
    }
}

static guint
count_nodes (const GArray *entries)
{
  const LogEntry *all = (const LogEntry *) entries->data;
  guint n = 0;

  for (guint i = 0; i < entries->len; i++)
    n += i == 0 || all[i].node != all[i - 1].node ? 1 : 0;

  return n;
}

/* Drops the start of each node's standard error, so that @entries fit into @n_bytes.
 *
 * Returns: FALSE if what a replay needs does not fit */
static gboolean
shorten_logs (GArray *entries, gint64 n_bytes, GStringChunk *texts)
{
  g_autoptr (GArray) original = g_array_copy (entries);
  const LogEntry *whole = (const LogEntry *) original->data;
  LogEntry *brief = (LogEntry *) entries->data;

  quo_each (LogEntry, entry, entries)
    entry->err = keep_state_lines (entry->err, texts);

  gint64 n_spare = n_bytes - measure_entries (entries);
  guint n_nodes = count_nodes (entries);
  guint first = 0;

  if (n_spare < 0 || n_nodes == 0)
    return FALSE;
  for (guint end = 1; end <= entries->len; end++)
    if (end == entries->len || whole[end].node != whole[first].node)
      {
        restore_tail (brief + first, whole + first, end - first, n_spare / n_nodes, texts);
        first = end;
      }

  return TRUE;
}

static QuoJson *
entries_to_json (const GArray *entries)
{
  QuoJson *logs = quo_json_new_array ();

  quo_each (const LogEntry, entry, entries)
    {
      if (*entry->out == '\0' && *entry->err == '\0')
        continue;

      QuoJson *object = quo_json_new_object ();

      quo_json_add (object, "node", quo_json_new_int (entry->node));
      quo_json_add (object, "step", quo_json_new_int (entry->nth));
      quo_json_add_text (object, "stdout", *entry->out != '\0' ? entry->out : NULL);
      quo_json_add_text (object, "stderr", *entry->err != '\0' ? entry->err : NULL);
      quo_json_append (logs, object);
    }

  return logs;
}

static QuoJson *
split_into_lines (const char *text)
{
  QuoJson *lines = quo_json_new_array ();

  while (*text != '\0')
    {
      g_autofree char *line = g_strndup (text, BASE64_LINE_LENGTH);

      quo_json_append (lines, quo_json_new_string (line));
      text += strlen (line);
    }

  return lines;
}

/* Fills @self, which must be empty, with what fits into a file. It stays empty if the messages of
 * @recording are too large. */
void
quo_stored_recording_fill (QuoStoredRecording *self, const QuoRecording *recording)
{
  g_autoptr (GArray) entries = g_array_new (FALSE, FALSE, sizeof (LogEntry));
  g_autoptr (GStringChunk) texts = g_string_chunk_new (CHUNK_BYTES);
  g_autofree char *encoded = split_logs (recording, entries);
  gint64 n_spare = (gint64) QUO_SAVED_BYTES_MAX - (gint64) strlen (encoded);
  gboolean fits = measure_entries (entries) <= n_spare;

  g_assert (self->lines == NULL);
  if (!fits && !shorten_logs (entries, n_spare, texts))
    return;
  self->lines = split_into_lines (encoded);
  self->logs = entries_to_json (entries);
  self->is_shortened = !fits;
}

void
quo_stored_recording_clear (QuoStoredRecording *self)
{
  g_clear_pointer (&self->lines, quo_json_unref);
  g_clear_pointer (&self->logs, quo_json_unref);
  self->is_shortened = FALSE;
}

/* Whether @recording is so small that all of it is stored, whatever it contains. */
gboolean
quo_recording_surely_fits (const QuoRecording *recording)
{
  return quo_recording_size (recording) < QUO_SAVED_BYTES_MAX / ESCAPE_BYTES;
}
