/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "shipped.h"

#include "base/system.h"
#include "scenario/course.h"
#include "scenario/starter.h"

#include <string.h>

static char *
scenario_folder (void)
{
  return quo_data_path ("scenarios");
}

/* Names in subfolders come last. */
static int
compare_names (gconstpointer a, gconstpointer b)
{
  const char *x = *(const char *const *) a;
  const char *y = *(const char *const *) b;
  gboolean is_x_below = strchr (x, '/') != NULL;
  gboolean is_y_below = strchr (y, '/') != NULL;

  return is_x_below != is_y_below ? is_x_below - is_y_below : strcmp (x, y);
}

/* Adds the names in the folder @below, "" or "papers/", and in those below it. */
static gboolean
add_names (GPtrArray *names, const char *folder, const char *below, GError **error)
{
  g_autofree char *path = g_build_filename (folder, below, NULL);
  g_autoptr (GDir) dir = g_dir_open (path, 0, error);
  const char *file;

  if (dir == NULL)
    return FALSE;

  while ((file = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *entry = g_build_filename (path, file, NULL);

      if (g_file_test (entry, G_FILE_TEST_IS_DIR))
        {
          g_autofree char *deeper = g_strconcat (below, file, "/", NULL);

          if (!add_names (names, folder, deeper, error))
            return FALSE;
        }
      else if (g_str_has_suffix (file, QUO_SCENARIO_SUFFIX))
        g_ptr_array_add (
          names,
          g_strdup_printf ("%s%.*s", below,
                           (int) (strlen (file) - strlen (QUO_SCENARIO_SUFFIX)), file));
    }

  return TRUE;
}

/**
 * quo_shipped_names:
 * @error: return location
 *
 * Returns: (transfer full) (nullable): names of the scenarios that come with the
 *   program, as "raft-election" and "papers/swim-load", sorted; ends with %NULL
 */
char **
quo_shipped_names (GError **error)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *folder = scenario_folder ();

  if (!add_names (names, folder, "", error))
    return NULL;
  g_ptr_array_sort (names, compare_names);
  g_ptr_array_add (names, NULL);

  return (char **) g_ptr_array_steal (names, NULL);
}

/**
 * quo_shipped_find:
 * @file: a path, or the name of a scenario that comes with the program, with or
 *   without the folder that it is in, or "course", or a starter such as "start/raft"
 *
 * Returns: (transfer full): a path; @file itself when there is no such scenario
 */
char *
quo_shipped_find (const char *file)
{
  g_autofree char *folder = scenario_folder ();
  g_autofree char *wanted
    = g_str_has_suffix (file, QUO_SCENARIO_SUFFIX)
        ? g_strndup (file, strlen (file) - strlen (QUO_SCENARIO_SUFFIX))
        : g_strdup (file);
  g_auto (GStrv) names = NULL;

  if (g_file_test (file, G_FILE_TEST_EXISTS))
    return g_strdup (file);
  if (g_str_equal (file, QUO_COURSE_BUNDLED))
    return g_build_filename (folder, QUO_COURSE_BUNDLED QUO_COURSE_SUFFIX, NULL);
  if (quo_starter_find (wanted) != NULL || quo_is_empty_page (wanted))
    return quo_starter_path (wanted);

  names = quo_shipped_names (NULL);
  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    {
      const char *slash = strrchr (names[i], '/');

      if (g_str_equal (names[i], wanted)
          || (slash != NULL && g_str_equal (slash + 1, wanted)))
        {
          g_autofree char *name = g_strconcat (names[i], QUO_SCENARIO_SUFFIX, NULL);

          return quo_path_make_native (g_build_filename (folder, name, NULL));
        }
    }

  return g_strdup (file);
}
