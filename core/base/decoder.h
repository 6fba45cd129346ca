/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A file, a pipe or memory as a stream of text, read once. Gzip is decompressed. A byte order mark
 * names UTF-8 or UTF-16, and any other source must be UTF-8.
 *
 * Errors are in the domain G_IO_ERROR and name the source. After an error, every later
 * call fails with the same one.
 */

#include <glib.h>

G_BEGIN_DECLS

#define QUO_UTF8_BOM "\xef\xbb\xbf"

typedef struct _QuoDecoder QuoDecoder;

/* The lines that a log's reader skips, and its truncated end, may have any bytes. The two modes for
 * logs therefore pass all bytes, and the reader gives the rest to quo_text_validate(). */
typedef enum
{
  QUO_TEXT_NORMALIZED,    /* no byte order mark; CRLF and CR become LF */
  QUO_TEXT_VERBATIM,      /* for documents that are edited and saved again */
  QUO_TEXT_LOG,           /* normalized, but not validated */
  QUO_TEXT_LOG_WITHOUT_CR /* the same, but a stray CR in a file with LF line endings is dropped */
} QuoTextMode;

/* What normalizing has removed, and saving must restore. */
typedef struct
{
  gboolean has_bom; /* of UTF-8 */
  gboolean has_crlf;
} QuoTextForm;

gsize quo_text_bom_length (const char *text, gsize length);
gboolean quo_text_validate (const char *name,
                            guint line,
                            guint column,
                            const char *text,
                            gsize length,
                            GError **error);

QuoDecoder *quo_decoder_open (const char *path, const volatile gint *is_cancelled, GError **error);
QuoDecoder *quo_decoder_new (const char *name, const char *data, gsize length);
void quo_decoder_free (QuoDecoder *self);
void quo_decoder_set_cancel_flag (QuoDecoder *self, const volatile gint *is_cancelled);
const char *quo_decoder_name (const QuoDecoder *self);
const char *quo_decoder_path (const QuoDecoder *self);
gboolean quo_decoder_is_transcoded (const QuoDecoder *self);
QuoTextForm quo_decoder_form (const QuoDecoder *self);
gint64 quo_decoder_size (const QuoDecoder *self);
double quo_decoder_progress (const QuoDecoder *self);
const char *quo_decoder_peek (QuoDecoder *self, gsize n_bytes, gsize *ret_length, GError **error);
void quo_decoder_blank (QuoDecoder *self, gsize n_bytes);
gssize quo_decoder_read (QuoDecoder *self, QuoTextMode mode, GString *out, GError **error);
GString *
quo_decoder_read_all (QuoDecoder *self, QuoTextMode mode, gsize n_bytes_max, GError **error);
void quo_decoder_diagnose (QuoDecoder *self, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoDecoder, quo_decoder_free)

G_END_DECLS
