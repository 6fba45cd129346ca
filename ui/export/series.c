/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "export/series.h"

#include "export/png-private.h"

#include <string.h>

#define SERIES_DIGITS 16

static const char *const kind_ids[] = {
  [QUO_SERIES_STRIPS] = "strips",
  [QUO_SERIES_PAGES] = "pages",
  [QUO_SERIES_SLIDES] = "slides",
  [QUO_SERIES_FRAMES] = "frames",
};

/* Returns @path with each number from 1 to @n_files before its extension. All numbers have the same
 * width, so that the names sort. */
char **
quo_series_number_paths (const char *path, guint n_files, guint n_digits_min)
{
  g_autofree char *last = g_strdup_printf ("%u", n_files);
  int n_digits = (int) MAX (strlen (last), n_digits_min);
  char **paths = g_new0 (char *, n_files + 1);
  const char *dot = strrchr (path, '.');

  if (dot == NULL || strchr (dot, G_DIR_SEPARATOR) != NULL)
    dot = path + strlen (path);
  for (guint i = 0; i < n_files; i++)
    paths[i] = g_strdup_printf ("%.*s-%0*u%s", (int) (dot - path), path, n_digits, i + 1, dot);
  return paths;
}

/* The folder is left out, so that an export has the same bytes wherever it is written. */
static char *
digest_file (const char *path, const void *content, gsize length)
{
  g_autoptr (GChecksum) sum = g_checksum_new (G_CHECKSUM_SHA256);
  g_autofree char *name = g_path_get_basename (path);

  g_checksum_update (sum, (const guchar *) name, (gssize) strlen (name) + 1);
  g_checksum_update (sum, content, (gssize) length);
  return g_strdup (g_checksum_get_string (sum));
}

/* Returns what follows @body in the file @member. Its length does not depend on @body. */
static GBytes *
make_ending (const QuoSeries *self, const char *member, const void *body, gsize length)
{
  g_autofree char *series = digest_file (self->path, "", 0);
  g_autofree char *digest = digest_file (member, body, length);
  g_autofree char *record = g_strdup_printf ("%s %.*s %s", kind_ids[self->options->series],
                                             SERIES_DIGITS, series, digest);

  if (self->options->format == QUO_EXPORT_PNG)
    return quo_png_make_ending ("Quorate series", record);

  char *comment = self->options->format == QUO_EXPORT_SVG
                    ? g_strdup_printf ("<!-- Quorate series %s -->\n", record)
                    : g_strdup_printf ("%% Quorate series %s\n", record);

  return g_bytes_new_take (comment, strlen (comment));
}

/* The digest must cover the bytes that reach the file. */
static GBytes *
escape_as_written (const QuoExportOptions *options, GBytes *content)
{
  gsize length = 0;
  const char *text = g_bytes_get_data (content, &length);
  char *escaped = options->sink != NULL && options->format == QUO_EXPORT_SVG
                    ? options->sink->escape (text, length)
                    : NULL;

  return escaped != NULL ? g_bytes_new_take (escaped, strlen (escaped)) : g_bytes_ref (content);
}

/* Returns the file @member of the series: @content, which is a whole picture, with its record. */
GBytes *
quo_series_add_record (const QuoSeries *self, const char *member, GBytes *content)
{
  g_autoptr (GBytes) escaped = escape_as_written (self->options, content);
  gsize length = 0;
  const char *body = g_bytes_get_data (escaped, &length);

  if (self->options->format == QUO_EXPORT_PNG)
    {
      g_assert (length > QUO_PNG_END_LENGTH);
      length -= QUO_PNG_END_LENGTH;
    }

  g_autoptr (GBytes) ending = make_ending (self, member, body, length);
  GString *file = g_string_sized_new (length + g_bytes_get_size (ending));

  g_string_append_len (file, body, (gssize) length);
  g_string_append_len (file, g_bytes_get_data (ending, NULL), (gssize) g_bytes_get_size (ending));
  return g_string_free_to_bytes (file);
}

/* Whether @path is a regular file that an export of the series wrote as @member, and that has not
 * changed since. A symbolic link is always the user's. */
gboolean
quo_series_is_intact (const QuoSeries *self, const char *member, const char *path)
{
  if (g_file_test (path, G_FILE_TEST_IS_SYMLINK) || !g_file_test (path, G_FILE_TEST_IS_REGULAR))
    return FALSE;

  g_autoptr (GMappedFile) file = g_mapped_file_new (path, FALSE, NULL);
  g_autoptr (GBytes) any_ending = make_ending (self, member, "", 0);
  gsize ending_length = g_bytes_get_size (any_ending);

  if (file == NULL || g_mapped_file_get_length (file) <= ending_length)
    return FALSE;

  const char *body = g_mapped_file_get_contents (file);
  gsize length = g_mapped_file_get_length (file) - ending_length;
  g_autoptr (GBytes) ending = make_ending (self, member, body, length);

  return memcmp (body + length, g_bytes_get_data (ending, NULL), ending_length) == 0;
}
