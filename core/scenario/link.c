/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/link.h"

#include "base/gettext.h"

#include <gio/gio.h>
#include <string.h>

#define LINK_VERSION 1

#define SCENARIO_KEY "scenario"
#define EXERCISE_KEY "exercise"

#define NAME_CHARACTERS   G_CSET_a_2_z G_CSET_DIGITS "-/"
#define BASE64_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_"
#define NAME_BYTES_MAX    100

/* Neither compression nor Base64 nor percent signs make a text this much longer. */
#define FRAGMENT_BYTES_MAX (2 * (gsize) QUO_LINK_TEXT_BYTES_MAX)
/* Zlib's header, checksum and block headers. */
#define ZLIB_OVERHEAD 1024

/* Returns the fragment, without "#". */
char *
quo_link_encode (QuoLinkKind kind, const char *text)
{
  g_assert (kind == QUO_LINK_SCENARIO || kind == QUO_LINK_EXERCISE);

  g_autoptr (GZlibCompressor) zlib = g_zlib_compressor_new (G_ZLIB_COMPRESSOR_FORMAT_ZLIB, 9);
  gsize length = strlen (text), room = 2 * length + ZLIB_OVERHEAD, n_read = 0, n_written = 0;
  g_autofree guint8 *packed = g_malloc0 (room + 1);
  GConverterResult result
    = g_converter_convert (G_CONVERTER (zlib), text, length, packed, room, G_CONVERTER_INPUT_AT_END,
                           &n_read, &n_written, NULL);

  g_assert (result == G_CONVERTER_FINISHED);
  /* Chat programs take a final "-" or "_" for punctuation. An incomplete group ends in neither. */
  if (n_written % 3 == 0)
    n_written++;

  g_autofree char *digits = g_base64_encode (packed, n_written);

  digits[strcspn (digits, "=")] = '\0';
  return g_strdup_printf ("%s%d=%s", kind == QUO_LINK_SCENARIO ? SCENARIO_KEY : EXERCISE_KEY,
                          LINK_VERSION, g_strdelimit (g_strdelimit (digits, "+", '-'), "/", '_'));
}

static char *
fail_as_damaged (GError **error)
{
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                       _ ("This link is damaged. Check that all of it was copied."));
  return NULL;
}

static char *
fail_as_large (GError **error)
{
  g_set_error (error, G_IO_ERROR, G_IO_ERROR_MESSAGE_TOO_LARGE,
               _ ("This link is too large. It may hold at most %u KiB of text."),
               QUO_LINK_TEXT_BYTES_MAX >> 10);
  return NULL;
}

static char *
unpack (const char *digits, GError **error)
{
  static const char *const paddings[] = { "", "===", "==", "=" };

  if (*digits == '\0' || digits[strspn (digits, BASE64_CHARACTERS)] != '\0')
    return fail_as_damaged (error);

  g_autofree char *packed = g_strconcat (digits, paddings[strlen (digits) % 4], NULL);
  g_autoptr (GZlibDecompressor) zlib = g_zlib_decompressor_new (G_ZLIB_COMPRESSOR_FORMAT_ZLIB);
  gsize room = QUO_LINK_TEXT_BYTES_MAX + 1, length = 0, n_read = 0, n_written = 0;
  g_autofree char *text = g_malloc (room);

  g_base64_decode_inplace (g_strdelimit (g_strdelimit (packed, "-", '+'), "_", '/'), &length);

  GConverterResult result
    = g_converter_convert (G_CONVERTER (zlib), packed, length, text, room, G_CONVERTER_INPUT_AT_END,
                           &n_read, &n_written, NULL);

  if (n_written == room)
    return fail_as_large (error);
  if (result != G_CONVERTER_FINISHED || !g_utf8_validate_len (text, n_written, NULL))
    return fail_as_damaged (error);
  return g_strndup (text, n_written);
}

/* Reads "scenario1=…". A key of a later version may be another word, but ends in a higher number. */
static char *
read_document (const char *fragment, QuoLinkKind *ret_kind, GError **error)
{
  gsize n_letters = strspn (fragment, G_CSET_a_2_z);
  g_autofree char *key = g_strndup (fragment, n_letters);
  char *end = NULL;
  guint64 version = g_ascii_strtoull (fragment + n_letters, &end, 10);

  if (*end == '=' && g_ascii_isdigit (fragment[n_letters]) && version > LINK_VERSION)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                           _ ("This link was made by a newer version of Quorate. Open it on the "
                              "site where it was made."));
      return NULL;
    }

  gboolean is_scenario = g_str_equal (key, SCENARIO_KEY);

  if (*end != '=' || version != LINK_VERSION || (!is_scenario && !g_str_equal (key, EXERCISE_KEY)))
    return fail_as_damaged (error);
  *ret_kind = is_scenario ? QUO_LINK_SCENARIO : QUO_LINK_EXERCISE;
  return unpack (end + 1, error);
}

/* @fragment is without "#", and is not trusted. Returns its name or text, or NULL with @error set. */
char *
quo_link_decode (const char *fragment, QuoLinkKind *ret_kind, GError **error)
{
  if (strlen (fragment) > FRAGMENT_BYTES_MAX)
    return fail_as_large (error);

  g_autofree char *plain = g_uri_unescape_string (fragment, NULL);

  if (plain == NULL)
    return fail_as_damaged (error);
  if (strchr (plain, '=') != NULL)
    return read_document (plain, ret_kind, error);
  if (plain[strspn (plain, NAME_CHARACTERS)] != '\0' || strlen (plain) > NAME_BYTES_MAX)
    return fail_as_damaged (error);
  *ret_kind = *plain == '\0' ? QUO_LINK_START : QUO_LINK_NAME;
  return g_steal_pointer (&plain);
}
