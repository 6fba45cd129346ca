/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "evidence/shiviz/folder.h"

#include <glib/gstdio.h>
#include <string.h>

static int
compare_paths (gconstpointer a, gconstpointer b)
{
  return strcmp (*(char *const *) a, *(char *const *) b);
}

/**
 * quo_shiviz_list_logs:
 * @directory: any path
 *
 * Returns: (transfer full) (element-type filename): the sorted paths of the GoVector logs in
 *   @directory that are not empty; none if it is not a readable directory
 */
GPtrArray *
quo_shiviz_list_logs (const char *directory)
{
  g_autoptr (GDir) dir = g_dir_open (directory, 0, NULL);
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);
  const char *name;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);
      GStatBuf status;

      if (g_str_has_suffix (name, QUO_GOVECTOR_SUFFIX) && g_stat (path, &status) == 0
          && S_ISREG (status.st_mode) && status.st_size > 0)
        g_ptr_array_add (paths, g_steal_pointer (&path));
    }
  g_ptr_array_sort (paths, compare_paths);

  return paths;
}
