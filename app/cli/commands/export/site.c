/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* "export" of a course: a static site. */

#include "cli/commands/export/site.h"

#include "cli/options/reading.h"
#include "cli/output/interrupt.h"
#include "cli/report/picture.h"
#include "export/request.h"

static gboolean
names_picture (const char *output)
{
  QuoExportFormat format;

  return quo_cli_is_stdout (output)
         || ((quo_animation_is_page (output) || quo_animation_is_gif (output)
              || quo_export_format_by_path (output, &format, NULL))
             && !g_file_test (output, G_FILE_TEST_IS_DIR));
}

/* A directory with the name of the bundled course is usually an earlier export of it. Only for a
 * picture is it a directory of traces. */
gboolean
quo_cli_names_course (const char *file, const char *output)
{
  if (g_file_test (file, G_FILE_TEST_IS_REGULAR) && !names_picture (output)
      && !g_str_has_suffix (file, QUO_SCENARIO_SUFFIX))
    {
      g_autoptr (QuoLoader) loader = quo_loader_open (file, NULL, NULL);

      if (loader != NULL && quo_loader_kind (loader) == QUO_INPUT_COURSE)
        return TRUE;
    }
  return g_str_has_suffix (file, QUO_COURSE_SUFFIX)
         || (g_str_equal (file, QUO_COURSE_BUNDLED) && !g_file_test (file, G_FILE_TEST_IS_REGULAR)
             && !(g_file_test (file, G_FILE_TEST_IS_DIR) && names_picture (output)));
}

static void
show_progress (double done, gpointer user_data)
{
  quo_cli_export_progress (done, user_data);
  /* The pages follow, and link to each other. */
  if (done >= 1)
    quo_cli_catch_interrupts ();
}

static gboolean
is_page_address (const char *address)
{
  const char *scheme = g_uri_peek_scheme (address);
  gboolean is_web = scheme == NULL || g_str_equal (scheme, "https") || g_str_equal (scheme, "http");

  return is_web && *address != '\0' && strpbrk (address, "# \t\r\n") == NULL;
}

/* @theme is a valid name. It and @web_page may be NULL. */
QuoExit
quo_cli_export_site (const char *file, const char *output, const char *theme, const char *web_page)
{
  g_autofree char *bundled = quo_data_path ("scenarios/" QUO_COURSE_BUNDLED QUO_COURSE_SUFFIX);
  QuoExportRequest request
    = { .web_page = web_page, .path = output, .options.progress = show_progress };
  g_autoptr (GError) error = NULL;

  if (names_picture (output))
    return quo_cli_usage (_ ("a course is exported as a site, so -o must name a folder, not “%s”"),
                          output);
  if (web_page != NULL && !is_page_address (web_page))
    return quo_cli_usage (_ ("--web-page must be a relative or HTTP address without spaces or “#”, "
                             "not “%s”"),
                          web_page);

  g_autoptr (QuoLoaded) loaded
    = quo_cli_read (g_str_equal (file, QUO_COURSE_BUNDLED) ? bundled : file, QUO_INPUT_COURSE, NULL,
                    &error);

  if (loaded == NULL)
    return quo_cli_refuse (error);
  request.course = loaded->course;
  if (theme != NULL)
    quo_export_set_theme (&request.options, theme);
  show_progress (0, NULL);

  g_autoptr (QuoExportResult) result = quo_export (&request, &error);

  if (result == NULL)
    return quo_cli_fail (error);
  for (guint i = 0; result->omissions[i] != NULL; i++)
    g_printerr (_ ("quorate-cli: warning: %s\n"), result->omissions[i]);
  for (guint i = 0; result->failures[i] != NULL; i++)
    quo_cli_fail (&(GError){ .message = result->failures[i] });
  for (guint i = 0; result->paths[i] != NULL; i++)
    quo_cli_line ("%s", result->paths[i]);
  return result->failures[0] == NULL ? QUO_EXIT_OK : QUO_EXIT_INPUT;
}
