/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/recent-files.h"

#include "advise/strategy.h"
#include "scenario/course.h"

#define PROGRAM "Quorate"

/* The files opened since the start, newest first. The desktop's list lags behind, and
 * has only whole seconds. */
static GPtrArray *opened;

/* Adds a file, unless it is gone, already listed, or a pipe. */
static void
list_file (GPtrArray *files, GFile *file)
{
  g_autofree char *path = g_file_get_path (file);

  if (path == NULL || !g_file_test (path, G_FILE_TEST_IS_REGULAR)
      || g_ptr_array_find_with_equal_func (files, file,
                                           (GEqualFunc) g_file_equal, NULL))
    return;
  g_ptr_array_add (files, g_object_ref (file));
}

/* When this program opened it last. The list's own time is that of the first. */
static gint64
opened_at (GtkRecentInfo *info)
{
  const char *command = NULL;
  guint n_times = 0;
  GDateTime *time = NULL;

  return gtk_recent_info_has_application (info, PROGRAM)
             && gtk_recent_info_get_application_info (info, PROGRAM, &command, &n_times, &time)
             && time != NULL
           ? g_date_time_to_unix (time)
           : 0;
}

static int
compare (gconstpointer a, gconstpointer b)
{
  gint64 first = opened_at ((GtkRecentInfo *) a);
  gint64 second = opened_at ((GtkRecentInfo *) b);

  return (first < second) - (first > second);
}

/**
 * quo_recent_files_add:
 * @file: was opened or saved just now
 * @description: its kind, translated: "ShiViz log"
 */
void
quo_recent_files_add (GFile *file, const char *description)
{
  g_return_if_fail (G_IS_FILE (file));

  g_autofree char *uri = g_file_get_uri (file);
  g_autofree char *guess = g_content_type_guess (uri, NULL, 0, NULL);
  g_autofree char *mime_type = g_content_type_get_mime_type (guess);
  /* GTK would guess plain JSON for our own types, and tests have no application name. */
  GtkRecentData data = {
    .description = (char *) description,
    .mime_type = (char *) (g_str_has_suffix (uri, QUO_STRATEGY_SUFFIX)
                             ? "application/vnd.quorate.strategy+json"
                           : g_str_has_suffix (uri, QUO_SCENARIO_SUFFIX)
                             ? "application/vnd.quorate.scenario+json"
                           : mime_type != NULL ? mime_type
                                               : "application/octet-stream"),
    .app_name = (char *) PROGRAM,
    .app_exec = (char *) "quorate %u",
  };
  guint place = 0;

  if (opened == NULL)
    opened = g_ptr_array_new_with_free_func (g_object_unref);
  if (g_ptr_array_find_with_equal_func (opened, file, (GEqualFunc) g_file_equal,
                                        &place))
    g_ptr_array_remove_index (opened, place);
  g_ptr_array_insert (opened, 0, g_object_ref (file));
  gtk_recent_manager_add_full (gtk_recent_manager_get_default (), uri, &data);
}

/**
 * quo_recent_files_list:
 * @n_max: as many as there is room for
 *
 * Returns: (transfer full) (element-type GFile): files that are there, the last that
 *   was opened first
 */
GPtrArray *
quo_recent_files_list (guint n_max)
{
  GPtrArray *files = g_ptr_array_new_with_free_func (g_object_unref);
  GList *infos = g_list_sort (gtk_recent_manager_get_items (
                                gtk_recent_manager_get_default ()),
                              compare);

  for (guint i = 0; opened != NULL && i < opened->len && files->len < n_max; i++)
    list_file (files, g_ptr_array_index (opened, i));
  for (GList *l = infos; l != NULL && files->len < n_max; l = l->next)
    {
      const char *uri = gtk_recent_info_get_uri (l->data);
      g_autoptr (GFile) file = g_file_new_for_uri (uri);

      /* The desktop's list also has the files of all other applications. The file chooser
       * adds exports to it under this program's name, but without a description. */
      if ((gtk_recent_info_has_application (l->data, PROGRAM)
           && gtk_recent_info_get_description (l->data) != NULL)
          || g_str_has_suffix (uri, QUO_SCENARIO_SUFFIX)
          || g_str_has_suffix (uri, QUO_COURSE_SUFFIX)
          || g_str_has_suffix (uri, QUO_STRATEGY_SUFFIX))
        list_file (files, file);
    }
  g_list_free_full (infos, (GDestroyNotify) gtk_recent_info_unref);
  return files;
}

/**
 * quo_recent_files_describe:
 *
 * Returns: (transfer full) (nullable): the description given to quo_recent_files_add()
 */
char *
quo_recent_files_describe (GFile *file)
{
  g_autofree char *uri = g_file_get_uri (file);
  g_autoptr (GtkRecentInfo) info
    = gtk_recent_manager_lookup_item (gtk_recent_manager_get_default (), uri, NULL);

  return info != NULL ? g_strdup (gtk_recent_info_get_description (info)) : NULL;
}
