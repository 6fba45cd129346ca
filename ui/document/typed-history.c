/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/typed-history.h"

#include "base/gettext.h"

#include <string.h>

#define FILE_BYTES_MAX (1U << 20)

static QuoTypedHistory *
decode (QuoDecoder *decoder, gsize n_bytes_max, GError **error)
{
  GString *text = quo_decoder_read_all (decoder, QUO_TEXT_NORMALIZED, n_bytes_max, error);

  if (text == NULL)
    return NULL;

  QuoTypedHistory *self = g_atomic_rc_box_new0 (QuoTypedHistory);

  self->text = g_string_free (text, FALSE);
  self->form = quo_decoder_form (decoder);
  return self;
}

static gpointer
read_text (const char *name, const char *text, gsize length, GError **error)
{
  g_autoptr (QuoDecoder) decoder = quo_decoder_new (name, text, length);

  return decode (decoder, G_MAXSSIZE, error);
}

/* @text: UTF-8
 * @before: (nullable): the text that was edited, whose form of file the result keeps */
QuoTypedHistory *
quo_typed_history_new (const char *text, const QuoTypedHistory *before)
{
  QuoTypedHistory *self = read_text ("", text, strlen (text), NULL);

  g_assert (self != NULL);
  self->form = before != NULL ? before->form : (QuoTextForm){ 0 };
  return self;
}

/* Returns NULL if the file cannot be read as text, or has more than 1 MiB. */
QuoTypedHistory *
quo_typed_history_load (const char *path, GError **error)
{
  g_autoptr (QuoDecoder) decoder = quo_decoder_open (path, NULL, error);

  return decoder != NULL ? decode (decoder, FILE_BYTES_MAX, error) : NULL;
}

static void
clear (gpointer self)
{
  g_free (((QuoTypedHistory *) self)->text);
}

void
quo_typed_history_unref (QuoTypedHistory *self)
{
  g_atomic_rc_box_release_full (self, clear);
}

static gpointer
ref_content (gpointer self)
{
  return g_atomic_rc_box_acquire (self);
}

static gboolean
is_equal (gpointer one, gpointer other)
{
  return g_str_equal (((QuoTypedHistory *) one)->text, ((QuoTypedHistory *) other)->text);
}

static const char *
find_title (gpointer self)
{
  return NULL;
}

static char *
encode (gpointer content)
{
  const QuoTypedHistory *self = content;
  GString *bytes = g_string_new (self->form.has_bom ? QUO_UTF8_BOM : "");

  g_string_append (bytes, self->text);
  if (self->form.has_crlf)
    g_string_replace (bytes, "\n", "\r\n", 0);
  return g_string_free (bytes, FALSE);
}

static gpointer
read_file (const char *path, gpointer before, GError **error)
{
  return quo_typed_history_load (path, error);
}

const QuoContentKind quo_typed_history_content = {
  .id = "history",
  .suffix = ".txt",
  .untitled = N_ ("Untitled exercise"),
  .ref = ref_content,
  .unref = (void (*) (gpointer)) quo_typed_history_unref,
  .equal = is_equal,
  .title = find_title,
  .write = encode,
  .read_file = read_file,
  .read_text = read_text,
};
