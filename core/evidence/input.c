/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "evidence/input-private.h"

#include "base/error.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#define CHUNK_BYTES (256u << 10)

static gboolean
fail_file (QuoInput *self)
{
  g_set_error (&self->error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_FILE,
               _("%s: cannot be read: %s"), self->name, g_strerror (errno));

  return FALSE;
}

gboolean
quo_input_open (QuoInput   *self,
                const char *path)
{
  GStatBuf status;

  self->window = g_string_new (NULL);
  if (g_stat (path, &status) != 0 || (self->stream = g_fopen (path, "rb")) == NULL)
    return fail_file (self);
  self->size = (guint64) status.st_size;

  return TRUE;
}

void
quo_input_clear (QuoInput *self)
{
  g_clear_pointer (&self->stream, fclose);
  g_string_free (self->window, TRUE);
  g_clear_error (&self->error);
}

static void
drop_returns (GString *window,
              gsize    from)
{
  gsize n = from;

  if (memchr (window->str + from, '\r', window->len - from) == NULL)
    return;
  for (gsize i = from; i < window->len; i++)
    if (window->str[i] != '\r')
      window->str[n++] = window->str[i];
  g_string_truncate (window, n);
}

void
quo_input_drop_returns (QuoInput *self)
{
  self->drops_returns = TRUE;
  drop_returns (self->window, self->at);
}

static void
read_chunk (QuoInput *self)
{
  gsize length = self->window->len - self->at;
  gsize n;

  g_string_erase (self->window, 0, (gssize) self->at);
  self->at = 0;
  g_string_set_size (self->window, length + CHUNK_BYTES);
  n = fread (self->window->str + length, 1, CHUNK_BYTES, self->stream);
  g_string_truncate (self->window, length + n);
  self->n_read += n;
  if (self->drops_returns)
    drop_returns (self->window, length);
  if (ferror (self->stream))
    fail_file (self);
  else
    quo_reading_goes_on (self->options,
                         MIN (1, (double) self->n_read / (double) MAX (self->size, 1)),
                         &self->error);
  if (n < CHUNK_BYTES || self->error != NULL)
    g_clear_pointer (&self->stream, fclose);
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
