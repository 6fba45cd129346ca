/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "evidence/input-private.h"

#include "base/error.h"

#include <string.h>

void
quo_input_clear (QuoInput *self)
{
  g_string_free (self->window, TRUE);
  g_clear_error (&self->error);
}

static void
read_chunk (QuoInput *self)
{
  g_string_erase (self->window, 0, (gssize) self->at);
  self->at = 0;
  if (quo_decoder_read (self->stream, self->mode, self->window, &self->error) <= 0
      || !quo_reading_goes_on (self->options, quo_decoder_progress (self->stream), &self->error))
    self->stream = NULL;
}

/* Reads until @n_bytes lie ahead, which may move the window.
 * Returns: how many lie ahead; fewer only at the end of the file or after an error */
gsize
quo_input_need (QuoInput *self,
                gsize     n_bytes)
{
  while (self->window->len - self->at < n_bytes && self->stream != NULL
         && self->error == NULL)
    read_chunk (self);

  return self->window->len - self->at;
}

/* The line and column of a byte that lies ahead. Columns count characters. */
QuoJsonPlace
quo_input_place (QuoInput   *self,
                 const char *byte)
{
  QuoJsonPlace place = self->place;
  const char *p = quo_input_text (self);
  const char *feed;

  while (p < byte && (feed = memchr (p, '\n', (gsize) (byte - p))) != NULL)
    {
      place = (QuoJsonPlace) { place.line + 1, 1 };
      p = feed + 1;
    }
  for (; p < byte; p++)
    place.column += (*p & 0xc0) != 0x80;

  return place;
}

void
quo_input_skip (QuoInput *self,
                gsize     n_bytes)
{
  self->place = quo_input_place (self, quo_input_text (self) + n_bytes);
  self->at += n_bytes;
}

/* Checks the next @n_bytes of a log, which its reader does not skip.
 * Returns: whether there is no error */
gboolean
quo_input_validate (QuoInput *self,
                    gsize     n_bytes)
{
  return self->error == NULL
         && quo_text_validate (self->name, self->place.line, self->place.column,
                               quo_input_text (self), n_bytes, &self->error);
}

/* Keeps the first error only. Line 0 means that the file is not to blame.
 * Returns: FALSE */
gboolean
quo_input_fail (QuoInput     *self,
                QuoJsonPlace  place,
                const char   *format,
                ...)
{
  g_autoptr (GString) text = NULL;
  g_autofree char *valid = NULL;
  g_autofree char *visible = NULL;
  va_list args;

  if (self->error != NULL)
    return FALSE;

  text = g_string_new (self->name);
  if (place.line > 0)
    g_string_append_printf (text, ":%u:%u", place.line, place.column);
  g_string_append (text, ": ");
  va_start (args, format);
  g_string_append_vprintf (text, format, args);
  va_end (args);
  valid = g_utf8_make_valid (text->str, -1);
  visible = quo_visible_text (valid);
  g_set_error_literal (&self->error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FORM, visible);

  return FALSE;
}

/* Reads an ISO 8601 date and time, by default in UTC, to the nanosecond.
 * Returns: ns since 1970, or -1 */
gint64
quo_parse_date (const char *text)
{
  g_autoptr (GTimeZone) utc = g_time_zone_new_utc ();
  const char *point = text + strcspn (text, ".,");
  gsize n_digits = *point != '\0' ? strspn (point + 1, G_CSET_DIGITS) : 0;
  g_autoptr (GString) whole = g_string_new (text);
  g_autoptr (GDateTime) date = NULL;
  gint64 seconds, fraction = 0;

  /* GDateTime keeps only microseconds, so the fraction is read here. */
  if (n_digits > 0)
    g_string_erase (whole, point - text, (gssize) n_digits + 1);
  for (gsize i = 1; i <= 9; i++)
    fraction = 10 * fraction + (i <= n_digits ? point[i] - '0' : 0);
  date = g_date_time_new_from_iso8601 (whole->str, utc);
  seconds = date != NULL ? g_date_time_to_unix (date) : -1;
  if (seconds < 0 || seconds >= G_MAXINT64 / 2 / QUO_SECOND)
    return -1;

  return seconds * QUO_SECOND + fraction;
}
