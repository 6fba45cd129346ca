/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads JSON files, with a size limit. */

#include "json/scan.h"

#include "base/decoder.h"
#include "base/gettext.h"
#include "base/system.h"

#include <errno.h>
#include <glib/gstdio.h>

static gboolean
decode (const char *name,
        const char *bytes,
        gsize n_bytes,
        char **ret_text,
        gsize *ret_length,
        GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autoptr (QuoDecoder) decoder = quo_decoder_new (name, bytes, n_bytes);
  GString *text = quo_decoder_read_all (decoder, QUO_TEXT_VERBATIM, QUO_JSON_MAX_BYTES, &cause);

  if (text == NULL)
    {
      g_set_error_literal (error, QUO_JSON_ERROR, QUO_JSON_ERROR_SYNTAX, cause->message);
      return FALSE;
    }
  *ret_length = text->len;
  *ret_text = g_string_free (text, FALSE);
  return TRUE;
}

/**
 * quo_json_read_file:
 * @path: a file's name
 * @ret_text: (out) (transfer full): its text, not yet parsed
 * @ret_length: (out): its bytes
 * @error: return location, in the domain %QUO_JSON_ERROR
 *
 * Reads a regular file of at most %QUO_JSON_MAX_BYTES. A device or a pipe may
 * never end, and a directory opens but does not read.
 *
 * Returns: whether it was read
 */
gboolean
quo_json_read_file (const char *path, char **ret_text, gsize *ret_length, GError **error)
{
  g_return_val_if_fail (path != NULL, FALSE);
  g_return_val_if_fail (ret_text != NULL && ret_length != NULL, FALSE);

  g_autofree char *name = g_filename_display_name (path);
  GStatBuf status;

  if (!quo_path_is_accessible (path, FALSE) || g_stat (path, &status) != 0)
    {
      g_set_error (error, QUO_JSON_ERROR, QUO_JSON_ERROR_FILE, _ ("%s: cannot be read: %s"), name,
                   g_strerror (errno));
      return FALSE;
    }

  if (S_ISDIR (status.st_mode))
    {
      g_set_error (error, QUO_JSON_ERROR, QUO_JSON_ERROR_FILE, _ ("%s: is a directory, not a file"),
                   name);
      return FALSE;
    }
  if (!S_ISREG (status.st_mode))
    {
      g_set_error (error, QUO_JSON_ERROR, QUO_JSON_ERROR_FILE, _ ("%s: is not a regular file"),
                   name);
      return FALSE;
    }
  if ((guint64) status.st_size > QUO_JSON_MAX_BYTES)
    {
      g_set_error (error, QUO_JSON_ERROR, QUO_JSON_ERROR_LIMIT,
                   _ ("%s: the file is larger than %u MiB"), name, QUO_JSON_MAX_BYTES >> 20);
      return FALSE;
    }

  g_autoptr (GError) file_error = NULL;
  g_autofree char *bytes = NULL;
  gsize n_bytes = 0;

  if (!g_file_get_contents (path, &bytes, &n_bytes, &file_error))
    {
      g_set_error (error, QUO_JSON_ERROR, QUO_JSON_ERROR_FILE, _ ("%s: cannot be read: %s"), name,
                   file_error->message);
      return FALSE;
    }

  return decode (name, bytes, n_bytes, ret_text, ret_length, error);
}

/**
 * quo_json_scan_file:
 * @path: a file's name
 * @error: return location, in the domain %QUO_JSON_ERROR
 *
 * Reads a regular file as quo_json_scan_jsonc() does.
 *
 * Returns: (transfer full) (nullable): the tree, or %NULL with @error set
 */
QuoJson *
quo_json_scan_file (const char *path, GError **error)
{
  g_autofree char *text = NULL;
  gsize length = 0;

  g_return_val_if_fail (path != NULL, NULL);

  g_autofree char *name = g_filename_display_name (path);

  if (!quo_json_read_file (path, &text, &length, error))
    return NULL;

  return quo_json_scan_jsonc (name, text, length, error);
}
