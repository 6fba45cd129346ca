/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Detects the notation of a history, and streams its text through the stages of reading. */

#include "base/gettext.h"
#include "history/formats/events.h"
#include "history/formats/invisible.h"
#include "history/formats/reader-private.h"

#include <gio/gio.h>
#include <string.h>

/* Keeps every position and count within 32 bits. */
#define N_BYTES_MAX (1U << 30)

/* The share of the work that scanning accounts for. */
#define SCANNED 0.8

/* Supplies the text in chunks of whole lines. */
typedef struct
{
  QuoDecoder *decoder;
  const QuoReadingOptions *options;
  GString *text;
  gsize length; /* of the current chunk, at the start of the text */
  gsize n_read;
  GError *error;
} Source;

/* Appends to the text. Returns FALSE at the end, or after an error. */
static gboolean
read_more (Source *self)
{
  gssize n;

  if (self->error != NULL
      || !quo_reading_goes_on (self->options, SCANNED * quo_decoder_progress (self->decoder),
                               &self->error))
    return FALSE;
  n = quo_decoder_read (self->decoder, QUO_TEXT_LOG, self->text, &self->error);
  self->n_read += (gsize) MAX (n, 0);
  if (n >= 0 && MAX ((gint64) self->n_read, quo_decoder_size (self->decoder)) > N_BYTES_MAX)
    g_set_error (&self->error, G_IO_ERROR, G_IO_ERROR_MESSAGE_TOO_LARGE,
                 quo_decoder_is_transcoded (self->decoder)
                   ? _ ("%s: the file is larger than %u MiB after decoding")
                   : _ ("%s: the file is larger than %u MiB"),
                 quo_decoder_name (self->decoder), N_BYTES_MAX >> 20);

  return n > 0 && self->error == NULL;
}

static gboolean
find_chunk (Source *self)
{
  gsize n_searched = 0;

  g_string_erase (self->text, 0, (gssize) self->length);
  do
    {
      for (self->length = self->text->len; self->length > n_searched; self->length--)
        if (self->text->str[self->length - 1] == '\n')
          return TRUE;
      n_searched = self->text->len;
    }
  while (read_more (self));
  self->length = self->text->len;

  return self->length > 0 && self->error == NULL;
}

static gboolean
next_chunk (Source *self)
{
  if (!find_chunk (self))
    return FALSE;
  self->length = quo_invisible_remove (self->text, self->length);

  return TRUE;
}

static gboolean
refill (QuoScanner *scanner)
{
  Source *source = scanner->user_data;
  QuoJsonPlace place = quo_scanner_place (scanner);

  if (next_chunk (source))
    return quo_scanner_feed (scanner, source->text->str, source->length);

  /* The text has moved, but an error must still name the place of its end. */
  quo_scanner_feed (scanner, "", 0);
  scanner->n_before = place.column - 1;
  scanner->refill = NULL;

  return FALSE;
}

/* Copies a line without its ANSI control sequences, such as colors. */
static void
strip_escapes (const char *at, const char *end, GString *out)
{
  g_string_truncate (out, 0);
  for (; at < end; at++)
    if (*at != '\033' || (at + 1 < end && at[1] != '['))
      g_string_append_c (out, *at);
    else
      for (at = MIN (at + 2, end - 1); at + 1 < end && *at >= ' ' && *at < '@';)
        at++;
}

static gboolean
scan_lines (QuoEventFile *file, QuoScanner *scanner, Source *source)
{
  g_autoptr (GString) plain = g_string_new (NULL);
  QuoLogState state = { 0 };

  while (next_chunk (source))
    for (const char *line = source->text->str, *end = line + source->length; line < end;)
      {
        const char *newline = memchr (line, '\n', (gsize) (end - line));
        const char *stop = newline != NULL ? newline : end;

        if (memchr (line, '\033', (gsize) (stop - line)) != NULL)
          {
            strip_escapes (line, stop, plain);
            line = plain->str;
            stop = line + plain->len;
          }
        state.is_unterminated = newline == NULL;
        if (!quo_events_scan_line (file, scanner, &state, line, stop))
          return FALSE;
        line = newline != NULL ? newline + 1 : end;
        scanner->line++;
      }
  for (guint32 i = 0; state.earliest < 0 && i < file->events->len; i++)
    quo_event_at (file, i)->time -= state.earliest;
  /* Assumption "other-lines": Lines that are not events were skipped. */
  if (state.n_skipped > 0)
    quo_events_note (file, "other-lines",
                     g_dngettext (GETTEXT_PACKAGE, "%u line is not an event and was skipped.",
                                  "%u lines are not events and were skipped.", state.n_skipped),
                     state.n_skipped);

  return TRUE;
}

/* A log begins with a word or a number, and a list of events with a bracket. A bracket that a
 * word follows starts the prefix of a log line. */
static gboolean
is_log (Source *source)
{
  gboolean is_comment = FALSE;

  for (gsize i = 0; i + 1 < source->text->len || read_more (source) || i < source->text->len; i++)
    {
      const char *at = source->text->str + i;
      gsize n_invisible = quo_invisible_length (at, source->text->str + source->text->len);

      is_comment = *at == ';' || (is_comment && *at != '\n');
      if (n_invisible > 0)
        i += n_invisible - 1;
      else if (!is_comment && !g_ascii_isspace (*at) && *at != ',')
        return strchr ("[](){}#\"", *at) == NULL || (*at == '[' && g_ascii_isalpha (at[1]));
    }

  return FALSE;
}

static gboolean
is_awdit (const GString *text)
{
  g_autoptr (GString) visible = g_string_new_len (text->str, (gssize) text->len);

  quo_invisible_remove (visible, visible->len);

  return quo_awdit_detect (visible->str, visible->len);
}

static QuoHistory *
read_awdit (Source *source, GError **error)
{
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);

  while (read_more (source))
    continue;
  quo_invisible_remove (source->text, source->text->len);

  return source->error == NULL
             && quo_awdit_read (quo_decoder_name (source->decoder), source->text->str,
                                source->text->len, history, error)
           ? g_steal_pointer (&history)
           : NULL;
}

static QuoHistory *
interpret (QuoEventFile *file)
{
  QuoHistory *history;

  quo_events_check_last_line (file);
  if (!quo_events_check_completions (file))
    return NULL;
  history = quo_events_rewrite (file) ? quo_events_build (file) : NULL;
  if (file->error != NULL
      && g_error_matches (*file->error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM))
    (*file->error)->code = QUO_HISTORY_ERROR_WORKLOAD;

  return history;
}

static QuoHistory *
read_events (Source *source, gboolean has_lines, GError **error)
{
  QuoEventFile file = { .name = quo_decoder_name (source->decoder),
                        .options = source->options,
                        .error = error,
                        .is_log = has_lines };
  const char *mapping = source->options->operation_names;
  g_autoptr (GHashTable) names = NULL;
  g_auto (QuoScanner) scanner = { 0 };
  QuoHistory *history = NULL;

  if (mapping != NULL)
    {
      names = quo_operation_names_parse (mapping, error);
      if (names == NULL)
        return NULL;
      file.names = names;
      /* Assumption "operation-names": The names of operations were mapped by
       * `--operation-names`. */
      quo_events_note (&file, "operation-names", _ ("Operation names are mapped: %s."), mapping);
    }
  file.events = g_array_new (FALSE, FALSE, sizeof (QuoFileEvent));
  quo_terms_init (&file.terms);
  quo_scanner_init (&scanner, file.name, &file.terms);
  scanner.refill = has_lines ? NULL : refill;
  scanner.user_data = source;
  if ((has_lines ? scan_lines (&file, &scanner, source) : quo_events_scan_maps (&file, &scanner))
      && source->error == NULL && quo_events_pair (&file))
    history = interpret (&file);
  if (scanner.error != NULL)
    g_propagate_error (error, g_steal_pointer (&scanner.error));
  quo_terms_clear (&file.terms);
  g_array_unref (file.events);
  g_clear_pointer (&file.header, quo_json_unref);
  g_clear_pointer (&file.notes, g_ptr_array_unref);

  return history;
}

/**
 * quo_history_read_stream:
 * @decoder: at the start of a history of at most 1 GiB, in any format but classroom notation
 * @options: (nullable): what the file does not say
 * @error: names the file, the line and the column
 *
 * Complexity: linear in the size of the file, whose text is not kept in memory.
 *
 * Returns: (transfer full) (nullable): the history
 */
QuoHistory *
quo_history_read_stream (QuoDecoder *decoder, const QuoReadingOptions *options, GError **error)
{
  static const QuoReadingOptions usual;
  g_autoptr (GString) text = g_string_new (NULL);
  Source source
    = { .decoder = decoder, .options = options != NULL ? options : &usual, .text = text };
  gboolean has_lines = is_log (&source);
  QuoHistory *history;

  if (is_awdit (text))
    history = read_awdit (&source, error);
  else
    history = read_events (&source, has_lines, error);

  /* Text that could not be read to its end also has a syntax error, which is not the cause. */
  if (source.error != NULL)
    {
      g_clear_error (error);
      g_propagate_error (error, source.error);
    }
  if (history != NULL && source.options->initial != NULL)
    quo_history_override_initial (history, source.options->initial);

  return history;
}
