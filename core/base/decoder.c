/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Three stages pull chunks from each other: read_source(), read_uncompressed() and
 * read_utf8(). Each appends to a buffer, and returns FALSE at the end or on an error.
 *
 * The converters are driven directly because GConverterInputStream stops silently after
 * the first member of a gzip file.
 */

#include "base/decoder.h"

#include "base/gettext.h"
#include "base/system.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define CHUNK_BYTES         (64u << 10)
#define CHARACTER_BYTES_MAX 4 /* in UTF-8 and in UTF-16 */
#define DIAGNOSE_CHUNKS_MAX 1024
#define CANCEL_POLL_MS      50

#define UTF16_LE_BOM "\xff\xfe"
#define UTF16_BE_BOM "\xfe\xff"

#ifdef G_OS_WIN32
#define OPEN_FLAGS (O_RDONLY | O_BINARY)
#else
/* A blocking open of a FIFO could not be cancelled. */
#define OPEN_FLAGS (O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY)
#endif

/* The place of the next character. */
typedef struct
{
  guint line, column; /* from 1 */
  gboolean is_after_cr;
} TextCursor;

struct _QuoDecoder
{
  char *name;
  char *path; /* NULL unless the source is a regular file */
  const volatile gint *is_cancelled;
  GError *error;

  int fd; /* -1 for memory, and after the end */
  char *memory;
  gint64 source_size; /* -1 if unknown */
  gint64 source_offset;

  GConverter *gzip; /* or NULL */
  GString *compressed;
  gboolean is_in_member;

  GConverter *charset; /* or NULL */
  GString *encoded;
  TextCursor converted;

  GString *ahead; /* decoded, but not read yet */
  gint64 size;    /* decoded; -1 if unknown */
  TextCursor validated;
  QuoTextForm form;
  gboolean has_started;
  gboolean drops_cr;
  gboolean is_after_cr;
};

typedef gboolean (*Stage) (QuoDecoder *self, GString *out);

static gboolean fail (QuoDecoder *self, GIOErrorEnum code, const char *format, ...)
  G_GNUC_PRINTF (3, 4);

static gboolean
fail (QuoDecoder *self, GIOErrorEnum code, const char *format, ...)
{
  va_list args;

  va_start (args, format);
  if (self->error == NULL)
    self->error = g_error_new_valist (G_IO_ERROR, (int) code, format, args);
  va_end (args);
  return FALSE;
}

static gboolean
fail_errno (QuoDecoder *self, int number)
{
  return fail (self, g_io_error_from_errno (number), _ ("%s: cannot be read: %s"), self->name,
               g_strerror (number));
}

static gboolean
propagate_error (const QuoDecoder *self, GError **error)
{
  if (self->error != NULL)
    g_propagate_error (error, g_error_copy (self->error));
  return self->error != NULL;
}

static gboolean
can_continue (QuoDecoder *self)
{
  if (self->is_cancelled != NULL && g_atomic_int_get (self->is_cancelled))
    fail (self, G_IO_ERROR_CANCELLED, _ ("%s: loading was cancelled"), self->name);
  return self->error == NULL;
}

static gboolean
fill (QuoDecoder *self, Stage stage, GString *buffer, gsize n_bytes)
{
  while (buffer->len < n_bytes)
    if (!can_continue (self) || !stage (self, buffer))
      return FALSE;
  return TRUE;
}

static gsize
read_descriptor (QuoDecoder *self, char *chunk)
{
  while (self->fd >= 0 && can_continue (self))
    {
#ifndef G_OS_WIN32
      if (g_poll (&(GPollFD){ self->fd, G_IO_IN, 0 }, 1, CANCEL_POLL_MS) <= 0)
        continue;
#endif
      gssize n = read (self->fd, chunk, CHUNK_BYTES);

      if (n > 0)
        return (gsize) n;
      if (n == 0)
        close (g_steal_fd (&self->fd));
      else if (errno != EINTR && errno != EAGAIN)
        fail_errno (self, errno);
    }
  return 0;
}

static gboolean
read_source (QuoDecoder *self, GString *out)
{
  gsize start = out->len;

  if (self->memory != NULL)
    g_string_append_len (out, self->memory + self->source_offset,
                         MIN (self->source_size - self->source_offset, CHUNK_BYTES));
  else if (self->fd >= 0)
    {
      g_string_set_size (out, start + CHUNK_BYTES);
      g_string_truncate (out, start + read_descriptor (self, out->str + start));
    }
  self->source_offset += (gint64) (out->len - start);
  return out->len > start;
}

/* Moves at most one chunk from @in to @out. */
static GConverterResult
convert (GConverter *converter, GString *in, GString *out, GError **error)
{
  gsize start = out->len, n_read = 0, n_written = 0;
  GConverterResult result;

  g_string_set_size (out, start + CHUNK_BYTES);
  result = g_converter_convert (converter, in->str, in->len, out->str + start, CHUNK_BYTES,
                                G_CONVERTER_NO_FLAGS, &n_read, &n_written, error);
  g_string_truncate (out, start + n_written);
  g_string_erase (in, 0, (gssize) n_read);
  return result;
}

/* A gzip file is a series of members (RFC 1952, section 2.2). Block devices pad it with zeros. */
static gboolean
begin_member (QuoDecoder *self)
{
  while (!self->is_in_member && fill (self, read_source, self->compressed, 1))
    {
      gsize n_zeros = 0;

      while (n_zeros < self->compressed->len && self->compressed->str[n_zeros] == 0)
        n_zeros++;
      g_string_erase (self->compressed, 0, (gssize) n_zeros);
      self->is_in_member = self->compressed->len > 0;
    }
  return self->is_in_member;
}

static gboolean
read_uncompressed (QuoDecoder *self, GString *out)
{
  g_autoptr (GError) error = NULL;

  if (self->gzip == NULL)
    return read_source (self, out);
  if (!begin_member (self))
    return FALSE;
  if (!fill (self, read_source, self->compressed, 1))
    return fail (self, G_IO_ERROR_PARTIAL_INPUT, _ ("%s: the gzip data is truncated"), self->name);
  if (convert (self->gzip, self->compressed, out, &error) == G_CONVERTER_FINISHED)
    {
      g_converter_reset (self->gzip);
      self->is_in_member = FALSE;
    }
  return error == NULL
         || fail (self, G_IO_ERROR_INVALID_DATA, _ ("%s: the gzip data is corrupt"), self->name);
}

static void
advance_cursor (TextCursor *cursor, const char *text, gsize length)
{
  for (gsize i = 0; i < length; i++)
    {
      if (text[i] == '\r' || text[i] == '\n')
        {
          cursor->line += text[i] == '\r' || !cursor->is_after_cr;
          cursor->column = 1;
        }
      else
        cursor->column += (text[i] & 0xc0) != 0x80;
      cursor->is_after_cr = text[i] == '\r';
    }
}

/**
 * quo_text_bom_length:
 *
 * Text in %QUO_TEXT_VERBATIM form keeps the byte order mark of UTF-8, which its parser must skip.
 *
 * Returns: the bytes of that mark at the start of @text, or 0
 */
gsize
quo_text_bom_length (const char *text, gsize length)
{
  gsize n = strlen (QUO_UTF8_BOM);

  return length >= n && memcmp (text, QUO_UTF8_BOM, n) == 0 ? n : 0;
}

/**
 * quo_text_validate:
 * @name: of the source, for the message
 * @line: where @text begins in the source, from 1
 * @column: the same, in characters
 * @error: %G_IO_ERROR_INVALID_DATA, with the place of the first invalid byte
 *
 * Returns: whether @text is UTF-8 without NUL, which UTF-16 without a mark and UTF-32 are full of
 */
gboolean
quo_text_validate (const char *name,
                   guint line,
                   guint column,
                   const char *text,
                   gsize length,
                   GError **error)
{
  TextCursor cursor = { line, column };
  const char *invalid;

  if (g_utf8_validate_len (text, length, &invalid))
    return TRUE;
  advance_cursor (&cursor, text, (gsize) (invalid - text));
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
               _ ("%s:%u:%u: the byte 0x%02X is not valid in UTF-8 text; save the file as UTF-8"),
               name, cursor.line, cursor.column, (guchar) *invalid);
  return FALSE;
}

static gboolean
read_utf8 (QuoDecoder *self, GString *out)
{
  g_autoptr (GError) error = NULL;
  gsize start = out->len;

  if (self->charset == NULL)
    return read_uncompressed (self, out);
  /* With a whole character to convert, the converter lacks input only at the end. */
  if (!fill (self, read_uncompressed, self->encoded, CHARACTER_BYTES_MAX)
      && self->encoded->len == 0)
    return FALSE;
  convert (self->charset, self->encoded, out, &error);
  advance_cursor (&self->converted, out->str + start, out->len - start);
  return error == NULL
         || fail (self, G_IO_ERROR_INVALID_DATA,
                  _ ("%s:%u:%u: invalid or incomplete UTF-16 character; save the file as UTF-8"),
                  self->name, self->converted.line, self->converted.column);
}

static void
move_text (GString *from, GString *to)
{
  g_string_append_len (to, from->str, (gssize) from->len);
  g_string_truncate (from, 0);
}

static void
take_byte_order_mark (QuoDecoder *self)
{
  GString *head = self->ahead;
  gboolean is_little_endian = g_str_has_prefix (head->str, UTF16_LE_BOM);

  if (is_little_endian || g_str_has_prefix (head->str, UTF16_BE_BOM))
    {
      const char *charset = is_little_endian ? "UTF-16LE" : "UTF-16BE";

      self->charset = G_CONVERTER (g_charset_converter_new ("UTF-8", charset, &self->error));
      g_prefix_error (&self->error, "%s: ", self->name);
      move_text (g_string_erase (head, 0, strlen (UTF16_LE_BOM)), self->encoded);
      return;
    }

  gsize n_bytes = quo_text_bom_length (head->str, head->len);

  self->form.has_bom = n_bytes > 0;
  g_string_erase (head, 0, (gssize) n_bytes);
}

static void
choose_converters (QuoDecoder *self)
{
  fill (self, read_source, self->ahead, 2);
  if (g_str_has_prefix (self->ahead->str, "\x1f\x8b"))
    {
      self->gzip = G_CONVERTER (g_zlib_decompressor_new (G_ZLIB_COMPRESSOR_FORMAT_GZIP));
      move_text (self->ahead, self->compressed);
    }
  fill (self, read_uncompressed, self->ahead, strlen (QUO_UTF8_BOM));
  if (self->error == NULL)
    take_byte_order_mark (self);
  self->size = quo_decoder_is_transcoded (self) ? -1 : self->source_size;
}

static QuoDecoder *
allocate (const char *name)
{
  QuoDecoder *self = g_new0 (QuoDecoder, 1);

  self->name = g_strdup (name);
  self->fd = -1;
  self->source_size = -1;
  self->converted = self->validated = (TextCursor){ .line = 1, .column = 1 };
  self->compressed = g_string_new (NULL);
  self->encoded = g_string_new (NULL);
  self->ahead = g_string_new (NULL);
  return self;
}

/**
 * quo_decoder_open:
 * @path: a file or a pipe, or "-" for standard input
 * @is_cancelled: (nullable): see quo_decoder_set_cancel_flag()
 * @error: return location
 *
 * Reads enough to find a byte order mark, and so waits for the writer of a pipe.
 *
 * Returns: (transfer full) (nullable): the decoder
 */
QuoDecoder *
quo_decoder_open (const char *path, const volatile gint *is_cancelled, GError **error)
{
  g_return_val_if_fail (path != NULL, NULL);

  /* /dev/stdin cannot be reopened when it is a socket, as some process launchers make it. */
  gboolean is_stdin = g_str_equal (path, "-") || g_str_equal (path, "/dev/stdin");
  g_autofree char *name = g_filename_display_name (g_str_equal (path, "-") ? "stdin" : path);
  g_autoptr (QuoDecoder) self = allocate (name);
  struct stat status;

  self->is_cancelled = is_cancelled;
  if (is_stdin)
    quo_stream_set_binary (stdin);
  self->fd = is_stdin ? dup (STDIN_FILENO) : g_open (path, OPEN_FLAGS, 0);
  if (self->fd < 0 || fstat (self->fd, &status) != 0)
    fail_errno (self, errno);
  else if (S_ISDIR (status.st_mode))
    fail (self, G_IO_ERROR_IS_DIRECTORY, _ ("%s: is a directory, not a file"), name);
  else if (S_ISREG (status.st_mode))
    {
      self->source_size = status.st_size;
      self->path = is_stdin ? NULL : g_strdup (path);
    }
  choose_converters (self);
  return propagate_error (self, error) ? NULL : g_steal_pointer (&self);
}

/**
 * quo_decoder_new:
 * @name: for messages
 * @data: any bytes; they are copied
 * @length: their number
 *
 * Returns: (transfer full): a decoder, whose first peek or read reports any error
 */
QuoDecoder *
quo_decoder_new (const char *name, const char *data, gsize length)
{
  QuoDecoder *self = allocate (name);

  self->memory = g_memdup2 (data, length);
  self->source_size = (gint64) length;
  choose_converters (self);
  return self;
}

/**
 * quo_decoder_free:
 * @self: (transfer full): a decoder
 */
void
quo_decoder_free (QuoDecoder *self)
{
  if (self->fd >= 0)
    close (self->fd);
  g_clear_object (&self->gzip);
  g_clear_object (&self->charset);
  g_clear_error (&self->error);
  g_string_free (self->compressed, TRUE);
  g_string_free (self->encoded, TRUE);
  g_string_free (self->ahead, TRUE);
  g_free (self->memory);
  g_free (self->path);
  g_free (self->name);
  g_free (self);
}

/**
 * quo_decoder_set_cancel_flag:
 * @is_cancelled: (nullable): when any thread sets it, reading fails with
 *   %G_IO_ERROR_CANCELLED, even while it waits for a pipe
 */
void
quo_decoder_set_cancel_flag (QuoDecoder *self, const volatile gint *is_cancelled)
{
  self->is_cancelled = is_cancelled;
}

/**
 * quo_decoder_name:
 *
 * Returns: the name of the source in messages
 */
const char *
quo_decoder_name (const QuoDecoder *self)
{
  return self->name;
}

/**
 * quo_decoder_path:
 *
 * Returns: (nullable): the path, if opening it again gives the same content
 */
const char *
quo_decoder_path (const QuoDecoder *self)
{
  return self->path;
}

/**
 * quo_decoder_is_transcoded:
 *
 * Returns: whether the source is compressed, or converted from another character set
 */
gboolean
quo_decoder_is_transcoded (const QuoDecoder *self)
{
  return self->gzip != NULL || self->charset != NULL;
}

/**
 * quo_decoder_form:
 *
 * Returns: the form of the text that has been read so far, unless it was read verbatim
 */
QuoTextForm
quo_decoder_form (const QuoDecoder *self)
{
  return self->form;
}

/**
 * quo_decoder_size:
 *
 * Returns: the decoded size in bytes; -1 for a pipe or a transcoded source, unless a peek
 *   has reached its end
 */
gint64
quo_decoder_size (const QuoDecoder *self)
{
  return self->size;
}

/**
 * quo_decoder_progress:
 *
 * Returns: the fraction of the source that has been consumed; 0 for a pipe
 */
double
quo_decoder_progress (const QuoDecoder *self)
{
  return self->source_size > 0 ? MIN (1, (double) self->source_offset / (double) self->source_size)
                               : 0;
}

/**
 * quo_decoder_peek:
 * @n_bytes: how far to look ahead
 * @ret_length: (out): @n_bytes, or less if the text is shorter
 * @error: return location
 *
 * Looks at the bytes after any byte order mark, without validating or normalizing them. Only allowed
 * before the first read.
 *
 * Returns: (transfer none) (nullable): the text, valid until the next peek or read
 */
const char *
quo_decoder_peek (QuoDecoder *self, gsize n_bytes, gsize *ret_length, GError **error)
{
  g_assert (!self->has_started);

  if (!fill (self, read_utf8, self->ahead, n_bytes))
    self->size = (gint64) self->ahead->len;
  *ret_length = MIN (n_bytes, self->ahead->len);
  return propagate_error (self, error) ? NULL : self->ahead->str;
}

/**
 * quo_decoder_blank:
 * @n_bytes: at most the length of the last peek
 *
 * Replaces the beginning of the text by white space, so that a reader skips it and still
 * reports correct line numbers. If that part is not UTF-8, the next read fails.
 */
void
quo_decoder_blank (QuoDecoder *self, gsize n_bytes)
{
  g_return_if_fail (n_bytes <= self->ahead->len);

  if (self->error == NULL)
    quo_text_validate (self->name, 1, 1, self->ahead->str, n_bytes, &self->error);
  for (gsize i = 0; i < n_bytes; i++)
    if (!g_ascii_isspace (self->ahead->str[i]))
      self->ahead->str[i] = ' ';
}

static void
normalize_newlines (QuoDecoder *self, GString *text, gsize start)
{
  gsize n = start;

  if (!self->is_after_cr && memchr (text->str + start, '\r', text->len - start) == NULL)
    return;
  for (gsize i = start; i < text->len; i++)
    {
      char c = text->str[i];
      gboolean ends_crlf = c == '\n' && self->is_after_cr;
      gboolean is_dropped = self->drops_cr ? c == '\r' : ends_crlf;

      self->form.has_crlf |= ends_crlf;
      self->is_after_cr = c == '\r';
      if (!is_dropped)
        text->str[n++] = (char) (c == '\r' ? '\n' : c);
    }
  g_string_truncate (text, n);
}

/* The chunk at the end of @text may stop within a character, which then waits for the next one. */
static void
validate_chunk (QuoDecoder *self, GString *text, gsize start)
{
  const char *chunk = text->str + start, *rest;
  gboolean is_valid = g_utf8_validate_len (chunk, text->len - start, &rest);
  gsize n_valid = (gsize) (rest - chunk), n_rest = text->len - start - n_valid;

  advance_cursor (&self->validated, chunk, n_valid);
  if (is_valid)
    return;
  if (n_rest < CHARACTER_BYTES_MAX && fill (self, read_utf8, self->ahead, 1))
    g_string_prepend_len (self->ahead, rest, (gssize) n_rest);
  else if (self->error == NULL)
    quo_text_validate (self->name, self->validated.line, self->validated.column, rest, n_rest,
                       &self->error);
  g_string_truncate (text, start + n_valid);
}

static void
start_reading (QuoDecoder *self, QuoTextMode mode)
{
  GString *head = self->ahead;

  self->has_started = TRUE;
  fill (self, read_utf8, head, CHUNK_BYTES);
  if (mode == QUO_TEXT_VERBATIM && self->form.has_bom)
    {
      g_string_prepend (head, QUO_UTF8_BOM);
      /* The mark takes up no column. */
      self->validated.column--;
    }
  /* A final LF does not count: editors append one to a file with CR line endings. */
  self->drops_cr = mode == QUO_TEXT_LOG_WITHOUT_CR && head->len > 0
                   && memchr (head->str, '\n', MIN (head->len, CHUNK_BYTES) - 1) != NULL;
}

/**
 * quo_decoder_read:
 * @mode: the same in every call
 * @out: receives the next chunk at its end
 * @error: return location
 *
 * Returns: the number of bytes appended, 0 at the end of the text, or -1 on an error
 */
gssize
quo_decoder_read (QuoDecoder *self, QuoTextMode mode, GString *out, GError **error)
{
  gsize start = out->len;

  if (!self->has_started)
    start_reading (self, mode);
  while (out->len == start && can_continue (self))
    {
      if (self->ahead->len > 0)
        move_text (self->ahead, out);
      else if (!read_utf8 (self, out))
        break;
      if (mode == QUO_TEXT_NORMALIZED || mode == QUO_TEXT_VERBATIM)
        validate_chunk (self, out, start);
      if (mode != QUO_TEXT_VERBATIM)
        normalize_newlines (self, out, start);
    }
  return propagate_error (self, error) ? -1 : (gssize) (out->len - start);
}

/**
 * quo_decoder_read_all:
 * @mode: the form of the result
 * @n_bytes_max: limit on the decoded size, a whole number of MiB
 * @error: %G_IO_ERROR_MESSAGE_TOO_LARGE as soon as the limit is known to be exceeded
 *
 * Returns: (transfer full) (nullable): the whole text
 */
GString *
quo_decoder_read_all (QuoDecoder *self, QuoTextMode mode, gsize n_bytes_max, GError **error)
{
  g_autoptr (GString) text = g_string_new (NULL);
  gboolean fits = self->size <= (gint64) n_bytes_max;

  while (fits && quo_decoder_read (self, mode, text, NULL) > 0)
    fits = text->len <= n_bytes_max;
  if (!fits)
    fail (self, G_IO_ERROR_MESSAGE_TOO_LARGE,
          quo_decoder_is_transcoded (self) ? _ ("%s: the file is larger than %u MiB after decoding")
                                           : _ ("%s: the file is larger than %u MiB"),
          self->name, (guint) (n_bytes_max >> 20));
  return propagate_error (self, error) ? NULL : g_steal_pointer (&text);
}

/**
 * quo_decoder_diagnose:
 * @error: (inout): why a reader has failed
 *
 * Replaces @error if decoding was the real cause. Corrupt gzip data can decompress to a
 * syntax error before its checksum fails, so up to 64 MiB more of a file are verified.
 */
void
quo_decoder_diagnose (QuoDecoder *self, GError **error)
{
  gboolean has_more = self->gzip != NULL && self->source_size >= 0;

  for (guint i = 0; has_more && i < DIAGNOSE_CHUNKS_MAX; i++)
    has_more = fill (self, read_uncompressed, g_string_truncate (self->ahead, 0), CHUNK_BYTES);
  if (can_continue (self))
    return;
  g_clear_error (error);
  propagate_error (self, error);
}
