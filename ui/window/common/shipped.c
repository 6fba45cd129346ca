/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Where the data that ships with the program is. */

#include "window/common/shipped.h"

#include "base/system.h"
#include "scenario/starter.h"

#include <string.h>

/* Only the source tree has this file beside the folder of examples. */
#define NEIGHBOUR "quorate.gschema.xml.in"

static gboolean
is_below (const char *path, const char *folder)
{
  g_autofree char *real = quo_path_resolve (folder);

  return real != NULL && g_str_has_prefix (path, real)
         && path[strlen (real)] == G_DIR_SEPARATOR;
}

/* Returns whether @file, which may be NULL, is in the folder of the start page's starters. */
static gboolean
is_starter_file (GFile *file)
{
  const char *path = file != NULL ? g_file_peek_path (file) : NULL;
  g_autofree char *real = path != NULL ? quo_path_resolve (path) : NULL;
  g_autofree char *folder = quo_data_path ("start");

  return real != NULL && is_below (real, folder);
}

/* Returns the start page's starter that is stored in @file, or NULL. @file may be NULL. */
const QuoStarter *
quo_starter_of_file (GFile *file)
{
  if (!is_starter_file (file))
    return NULL;

  g_autofree char *base = g_file_get_basename (file);
  g_autofree char *name = g_strdup_printf ("start/%.*s", (int) strcspn (base, "."), base);

  return quo_starter_find (name);
}

/**
 * quo_is_shipped:
 * @file: need not be there
 *
 * Returns: whether it is, or would be, one of the examples that come with the
 *   program: installed, or in its sources. Nobody's own work belongs there.
 */
gboolean
quo_is_shipped (GFile *file)
{
  g_return_val_if_fail (G_IS_FILE (file), FALSE);

  g_autofree char *path = g_file_get_path (file);
  g_autofree char *real = path != NULL ? quo_path_resolve (path) : NULL;
  g_autofree char *gallery = quo_gallery_folder ();
  g_autofree char *strategies = quo_data_path ("strategies");
  g_autofree char *folder = NULL;

  if (real == NULL)
    return FALSE;
  if (is_below (real, gallery) || is_below (real, strategies) || is_starter_file (file))
    return TRUE;

  /* Examples in any copy of the source tree count too. */
  folder = g_path_get_dirname (real);
  while (g_path_is_absolute (folder) && *g_path_skip_root (folder) != '\0')
    {
      g_autofree char *parent = g_path_get_dirname (folder);
      g_autofree char *neighbour = g_build_filename (parent, NEIGHBOUR, NULL);

      if ((g_str_has_suffix (folder, G_DIR_SEPARATOR_S "scenarios")
           || g_str_has_suffix (folder, G_DIR_SEPARATOR_S "strategies"))
          && g_file_test (neighbour, G_FILE_TEST_EXISTS))
        return TRUE;
      g_free (folder);
      folder = g_steal_pointer (&parent);
    }
  return FALSE;
}

/**
 * quo_gallery_folder:
 *
 * Returns: (transfer full): where the scenarios that come with the program are
 */
char *
quo_gallery_folder (void)
{
  return quo_data_path ("scenarios");
}

/**
 * quo_bundled_file:
 * @name: of a bundled scenario: "raft-election", "papers/swim-load"
 *
 * Returns: (transfer full): its file
 */
GFile *
quo_bundled_file (const char *name)
{
  g_autofree char *folder = quo_gallery_folder ();
  g_autofree char *file = g_strconcat (name, QUO_SCENARIO_SUFFIX, NULL);

  return g_file_new_build_filename (folder, file, NULL);
}

/**
 * quo_bundled_name:
 * @file: (nullable): any file
 *
 * Returns: (transfer full) (nullable): the inverse of quo_bundled_file(); %NULL if @file is not
 *   a bundled scenario
 */
char *
quo_bundled_name (GFile *file)
{
  g_autofree char *path = quo_gallery_folder ();
  g_autoptr (GFile) folder = g_file_new_for_path (path);
  g_autofree char *name = file != NULL ? g_file_get_relative_path (folder, file) : NULL;

  if (name == NULL || !g_str_has_suffix (name, QUO_SCENARIO_SUFFIX))
    return NULL;
  return g_strndup (name, strlen (name) - strlen (QUO_SCENARIO_SUFFIX));
}
