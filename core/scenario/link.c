/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/link.h"

#include "base/gettext.h"

#include <gio/gio.h>
#include <string.h>

/* A link without a state keeps the first form, which every version opens. */
#define STATE_PREFIX "link2="
#define HIDING_PAIR  "hide=1"
#define DATA_KEY     "data="

/* A mail program may take the punctuation after a link for a part of it. */
#define PUNCTUATION ".,;:!?)]>'\""

#define NAME_CHARACTERS   G_CSET_a_2_z G_CSET_DIGITS "-/"
#define BASE64_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_"
#define NAME_BYTES_MAX    100

/* Neither compression nor Base64 nor percent signs make a text this much longer. */
#define FRAGMENT_BYTES_MAX (2 * (gsize) QUO_LINK_TEXT_BYTES_MAX)
/* Zlib's header, checksum and block headers. */
#define ZLIB_OVERHEAD 1024

static const char *const kind_names[] = { [QUO_LINK_NAME] = "name",
                                          [QUO_LINK_SCENARIO] = "scenario",
                                          [QUO_LINK_EXERCISE] = "exercise" };

/* The texts of a QuoLinkState. */
static const struct
{
  const char *key;
  glong offset;
} state_texts[] = {
  { "starter=", G_STRUCT_OFFSET (QuoLinkState, starter) },
  { "controls=", G_STRUCT_OFFSET (QuoLinkState, controls) },
  { "model=", G_STRUCT_OFFSET (QuoLinkState, model) },
  { "answer=", G_STRUCT_OFFSET (QuoLinkState, answer) },
};

static char **
find_text (const QuoLinkState *state, guint nth)
{
  return G_STRUCT_MEMBER_P (state, state_texts[nth].offset);
}

void
quo_link_state_clear (QuoLinkState *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (state_texts); i++)
    g_free (*find_text (self, i));
  *self = (QuoLinkState){ 0 };
}

static gboolean
is_name (const char *text)
{
  return text[strspn (text, NAME_CHARACTERS)] == '\0' && strlen (text) <= NAME_BYTES_MAX;
}

static char *
pack (const char *text)
{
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

  char *digits = g_base64_encode (packed, n_written);

  digits[strcspn (digits, "=")] = '\0';
  return g_strdelimit (g_strdelimit (digits, "+", '-'), "/", '_');
}

/* Returns the fragment, without "#". @state may be NULL. The document comes last, so that a link
 * that is cut short cannot open with a part of its state. */
char *
quo_link_encode (QuoLinkKind kind, const char *text, const QuoLinkState *state)
{
  g_assert (kind != QUO_LINK_START);

  g_autofree char *data = kind == QUO_LINK_NAME ? g_strdup (text) : pack (text);
  g_autoptr (GString) pairs = g_string_new (NULL);

  for (guint i = 0; state != NULL && i < G_N_ELEMENTS (state_texts); i++)
    if (*find_text (state, i) != NULL)
      g_string_append_printf (pairs, "%s%s&", state_texts[i].key, *find_text (state, i));
  if (state != NULL && state->hides_answer)
    g_string_append (pairs, HIDING_PAIR "&");
  if (pairs->len > 0)
    return g_strconcat (STATE_PREFIX, kind_names[kind], "&", pairs->str, DATA_KEY, data, NULL);
  if (kind == QUO_LINK_NAME)
    return g_steal_pointer (&data);
  return g_strconcat (kind_names[kind], "1=", data, NULL);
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

/* Returns QUO_LINK_START for an unknown name. */
static QuoLinkKind
find_kind (const char *name)
{
  for (QuoLinkKind kind = QUO_LINK_NAME; kind < G_N_ELEMENTS (kind_names); kind++)
    if (g_str_equal (name, kind_names[kind]))
      return kind;
  return QUO_LINK_START;
}

/* Reads "scenario1=…". A key of a later version may be another word, but ends in a higher number. */
static char *
read_document (const char *fragment, QuoLinkKind *ret_kind, GError **error)
{
  gsize n_letters = strspn (fragment, G_CSET_a_2_z);
  g_autofree char *key = g_strndup (fragment, n_letters);
  char *end = NULL;
  guint64 version = g_ascii_strtoull (fragment + n_letters, &end, 10);

  if (*end == '=' && g_ascii_isdigit (fragment[n_letters]) && version > 1)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
                           _ ("This link was made by a newer version of Quorate. Open it on the "
                              "site where it was made."));
      return NULL;
    }
  *ret_kind = find_kind (key);

  gboolean has_text = *ret_kind == QUO_LINK_SCENARIO || *ret_kind == QUO_LINK_EXERCISE;

  if (*end != '=' || version != 1 || !has_text)
    return fail_as_damaged (error);
  return unpack (end + 1, error);
}

static gboolean
read_pair (const char *pair, QuoLinkState *state)
{
  if (g_str_equal (pair, HIDING_PAIR))
    {
      state->hides_answer = TRUE;
      return TRUE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (state_texts); i++)
    if (g_str_has_prefix (pair, state_texts[i].key) && *find_text (state, i) == NULL)
      {
        *find_text (state, i) = g_strdup (pair + strlen (state_texts[i].key));
        return is_name (*find_text (state, i));
      }
  return FALSE;
}

/* Reads "exercise&hide=1&data=…". */
static char *
read_with_state (const char *text, QuoLinkKind *ret_kind, QuoLinkState *state, GError **error)
{
  g_auto (GStrv) parts = g_strsplit (text, "&", -1);
  guint n = g_strv_length (parts);

  if (n < 2 || !g_str_has_prefix (parts[n - 1], DATA_KEY))
    return fail_as_damaged (error);
  for (guint i = 1; i < n - 1; i++)
    if (!read_pair (parts[i], state))
      return fail_as_damaged (error);

  const char *data = parts[n - 1] + strlen (DATA_KEY);

  *ret_kind = find_kind (parts[0]);
  if (*ret_kind == QUO_LINK_START || *data == '\0')
    return fail_as_damaged (error);
  if (*ret_kind != QUO_LINK_NAME)
    return unpack (data, error);
  return is_name (data) ? g_strdup (data) : fail_as_damaged (error);
}

static void
strip_punctuation (char *text)
{
  for (gsize n = strlen (text); n > 0 && strchr (PUNCTUATION, text[n - 1]) != NULL; n--)
    text[n - 1] = '\0';
}

/* @fragment is without "#", and is not trusted. Returns its name or text, or NULL with @error set.
 * @ret_state is NULL or empty. */
char *
quo_link_decode (const char *fragment,
                 QuoLinkKind *ret_kind,
                 QuoLinkState *ret_state,
                 GError **error)
{
  if (strlen (fragment) > FRAGMENT_BYTES_MAX)
    return fail_as_large (error);

  g_autofree char *plain = g_uri_unescape_string (fragment, NULL);
  g_auto (QuoLinkState) state = { 0 };

  if (plain == NULL)
    return fail_as_damaged (error);
  strip_punctuation (plain);
  if (g_str_has_prefix (plain, STATE_PREFIX))
    {
      char *text = read_with_state (plain + strlen (STATE_PREFIX), ret_kind, &state, error);

      if (text != NULL && ret_state != NULL)
        {
          *ret_state = state;
          state = (QuoLinkState){ 0 };
        }
      return text;
    }
  if (strchr (plain, '=') != NULL)
    return read_document (plain, ret_kind, error);
  if (!is_name (plain))
    return fail_as_damaged (error);
  *ret_kind = *plain == '\0' ? QUO_LINK_START : QUO_LINK_NAME;
  return g_steal_pointer (&plain);
}
