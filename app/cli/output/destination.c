/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The one path by which commands write files. It never overwrites an input. */

#include "cli/cli.h"

#include "base/file.h"
#include "base/system.h"

#include <errno.h>

/* Maps the identity of each input file to its name on the command line. */
static GHashTable *inputs;

/* Protects the file at @path from being overwritten. Terminals and pipes need no protection. */
void
quo_cli_protect (const char *path)
{
  char *identity = quo_path_identity (path, stdin);

  if (inputs == NULL)
    inputs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  if (identity != NULL)
    g_hash_table_insert (inputs, identity, g_strdup (path));
}

/* Whether @path is "-", or another name of standard output such as /dev/stdout. */
gboolean
quo_cli_is_stdout (const char *path)
{
  static const char *const names[] = { "-", "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1", NULL };

  return g_strv_contains (names, path);
}

/* Fails if writing to @path would change an input. */
gboolean
quo_cli_may_write (const char *path, GError **error)
{
  g_autofree char *identity = quo_path_identity (path, stdout);
  const char *input
    = inputs != NULL && identity != NULL ? g_hash_table_lookup (inputs, identity) : NULL;

  if (input == NULL)
    return TRUE;
  g_set_error (error, G_FILE_ERROR, G_FILE_ERROR_EXIST,
               _ ("%s: refusing to overwrite an input (same file as %s)"),
               g_str_equal (path, "-") ? _ ("standard output") : path,
               g_str_equal (input, "-") ? _ ("standard input") : input);

  return FALSE;
}

/* Fails if @path is a new file whose folder cannot take it. Commands call this before their work.
 * NULL is standard output. */
gboolean
quo_cli_check_folder (const char *path, GError **error)
{
  if (path == NULL || quo_cli_is_stdout (path) || g_file_test (path, G_FILE_TEST_EXISTS))
    return TRUE;

  g_autofree char *folder = g_path_get_dirname (path);
  /* This name is valid only inside a folder. */
  g_autofree char *inside = g_build_filename (folder, ".", NULL);

  if (quo_path_is_accessible (inside, TRUE))
    return TRUE;

  int code = errno;

  g_set_error (error, G_FILE_ERROR, g_file_error_from_errno (code), _ ("%s: cannot be written: %s"),
               path, g_strerror (code));
  return FALSE;
}

/* Replaces the file @path atomically. NULL and "-" are standard output. */
gboolean
quo_cli_output (const char *path, const void *data, gsize length, GError **error)
{
  g_autoptr (GError) cause = NULL;

  if (path == NULL || quo_cli_is_stdout (path))
    {
      quo_cli_bytes (data, length);
      return TRUE;
    }
  if (!quo_cli_may_write (path, error))
    return FALSE;
  if (quo_file_replace (path, data, length, &cause))
    return TRUE;
  g_set_error (error, cause->domain, cause->code, _ ("%s: cannot be written: %s"), path,
               cause->message);

  return FALSE;
}
