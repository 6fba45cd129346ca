/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "places.h"

#include <glib/gi18n.h>
#include <locale.h>

/* Is this the program that lies where it was built? The place is compared, not
 * looked for: an installed program must never read the sources, and neither must
 * one in a build folder that was moved or copied, for what lies at the old place
 * may be another version by now. */
static gboolean
is_in_build_folder (void)
{
  g_autofree char *program = g_file_read_link ("/proc/self/exe", NULL);
  g_autofree char *folder = program != NULL ? g_path_get_dirname (program) : NULL;

  return g_strcmp0 (folder, QUORATE_BUILD_DIR G_DIR_SEPARATOR_S "app") == 0;
}

/**
 * quo_places_set_up:
 *
 * Chooses the language, and where the files of the program are: those of its own
 * sources when it runs from its build folder, else the installed ones. What the
 * environment says comes before both. To be called first of all, while there is
 * one thread.
 */
void
quo_places_set_up (void)
{
  const char *translations;

  if (is_in_build_folder ())
    {
      g_setenv ("QUORATE_DATA_DIR", QUORATE_SOURCE_DIR "/data", FALSE);
      g_setenv ("QUORATE_HELP_DIR", QUORATE_BUILD_DIR "/data/help", FALSE);
      g_setenv ("QUORATE_LOCALE_DIR", QUORATE_BUILD_DIR "/po", FALSE);
      g_setenv ("QUORATE_HOST", QUORATE_BUILD_DIR "/app/host/quorate-host", FALSE);
      g_setenv ("QUORATE_LAB", QUORATE_BUILD_DIR "/app/experiment/quorate-lab", FALSE);
      g_setenv ("GSETTINGS_SCHEMA_DIR", QUORATE_BUILD_DIR "/data", FALSE);
    }

#ifdef G_OS_WIN32
  /* There a package is unpacked wherever its user likes. */
  g_autofree char *prefix = g_win32_get_package_installation_directory_of_module (NULL);
  g_autofree char *data = g_build_filename (prefix, "share", "quorate", NULL);
  g_autofree char *locale = g_build_filename (prefix, "share", "locale", NULL);

  g_setenv ("QUORATE_DATA_DIR", data, FALSE);
  g_setenv ("QUORATE_LOCALE_DIR", locale, FALSE);
#endif

  setlocale (LC_ALL, "");
  /* Containers often set no locale, and ASCII can represent neither arguments nor results. */
  if (g_strcmp0 (setlocale (LC_CTYPE, NULL), "C") == 0)
    setlocale (LC_CTYPE, "C.UTF-8");
  /* Numbers are read and written the same way everywhere. */
  setlocale (LC_NUMERIC, "C");
  translations = g_getenv ("QUORATE_LOCALE_DIR");
  bindtextdomain (GETTEXT_PACKAGE,
                  translations != NULL ? translations : QUORATE_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
}
