/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "places.h"

#include <gio/gio.h>
#include <glib/gi18n.h>
#include <locale.h>

#ifdef G_OS_WIN32
#include <windows.h>
#elif defined(__APPLE__)
#include <mach-o/dyld.h>
#endif

/* Returns the absolute path of this program, or NULL if the system does not provide it. */
static char *
find_executable (void)
{
#ifdef G_OS_WIN32
  wchar_t path[4096];
  DWORD length = GetModuleFileNameW (NULL, path, G_N_ELEMENTS (path));

  if (length == 0 || length == G_N_ELEMENTS (path))
    return NULL;
  return g_utf16_to_utf8 (path, -1, NULL, NULL, NULL);
#elif defined(__APPLE__)
  char path[4096];
  uint32_t size = sizeof path;

  return _NSGetExecutablePath (path, &size) == 0 ? realpath (path, NULL) : NULL;
#else
  return g_file_read_link ("/proc/self/exe", NULL);
#endif
}

/* Tests whether @path, which is absolute or relative to @root, names @folder. */
static gboolean
resolves_to (const char *root, const char *path, const char *folder)
{
  g_autofree char *resolved = g_canonicalize_filename (path, root);

  return g_str_equal (resolved, folder);
}

static void
set_default (const char *variable,
             const char *root,
             const char *path)
{
  g_autofree char *value = g_canonicalize_filename (path, root);

  g_setenv (variable, value, FALSE);
}

/* GIO reads the variable once. It is then restored, so that child processes, such as the
 * browser, do not get these schemas in place of their own. */
static void
add_schemas (const char *root, const char *path)
{
  g_autofree char *before = g_strdup (g_getenv ("GSETTINGS_SCHEMA_DIR"));
  g_autofree char *own = g_canonicalize_filename (path, root);
  g_autofree char *both = g_build_path (G_SEARCHPATH_SEPARATOR_S, before ? before : "", own, NULL);

  g_setenv ("GSETTINGS_SCHEMA_DIR", both, TRUE);
  g_settings_schema_source_get_default ();
  if (before != NULL)
    g_setenv ("GSETTINGS_SCHEMA_DIR", before, TRUE);
  else
    g_unsetenv ("GSETTINGS_SCHEMA_DIR");
}

/* Without data below @prefix, the program was copied alone, and keeps the configured paths. */
static void
use_prefix (const char *prefix)
{
  g_autofree char *scenarios = g_canonicalize_filename (QUO_DATADIR "/quorate/scenarios", prefix);

  if (!g_file_test (scenarios, G_FILE_TEST_IS_DIR))
    return;

  set_default ("QUORATE_DATA_DIR", prefix, QUO_DATADIR "/quorate");
  set_default ("QUORATE_LOCALE_DIR", prefix, QUO_LOCALEDIR);
  set_default ("QUORATE_HOST", prefix, QUO_LIBEXECDIR "/quorate-host");
  set_default ("QUORATE_LAB", prefix, QUO_LIBEXECDIR "/quorate-lab");
  add_schemas (prefix, QUO_DATADIR "/glib-2.0/schemas");

  /* Only the libraries in the Linux archive read these: see build-aux/archive/assemble.py. */
  set_default ("QUORATE_FONTS", prefix, "etc/fonts/fonts.conf");
  set_default ("QUORATE_XKB", prefix, "share/xkb");
  set_default ("QUORATE_LAUNCHER", prefix, "libexec/gio-launch-desktop");
}

/* Searches from @root upwards for the prefix whose programs are installed in @folder. */
static void
use_installation (const char *root, const char *folder)
{
  g_autofree char *parent = g_path_get_dirname (root);

  if (resolves_to (root, QUO_BINDIR, folder) || resolves_to (root, QUO_LIBEXECDIR, folder))
    use_prefix (root);
  else if (!g_str_equal (parent, root))
    use_installation (parent, folder);
}

/* The build writes the file quorate-uninstalled beside the programs. It is ignored
 * in a build directory that was moved or copied, because the sources that it names
 * may be another version by now. */
static void
use_build_directory (const char *folder)
{
  g_autofree char *parent = g_path_get_dirname (folder);
  g_autofree char *path = g_build_filename (folder, "quorate-uninstalled", NULL);
  g_autoptr (GKeyFile) file = g_key_file_new ();
  g_autofree char *build = NULL;
  g_autofree char *source = NULL;

  if (!g_key_file_load_from_file (file, path, G_KEY_FILE_NONE, NULL))
    return;

  build = g_key_file_get_value (file, "Directories", "Build", NULL);
  source = g_key_file_get_value (file, "Directories", "Source", NULL);
  if (source == NULL || build == NULL || !resolves_to (folder, build, parent))
    return;

  set_default ("QUORATE_DATA_DIR", source, "data");
  set_default ("QUORATE_HELP_DIR", build, "data/help");
  set_default ("QUORATE_LOCALE_DIR", build, "po");
  set_default ("QUORATE_HOST", build, "app/host/quorate-host");
  set_default ("QUORATE_LAB", build, "app/experiment/quorate-lab");
  add_schemas (build, "data");
}

/* On Windows, the libraries have several backends, and only these are tested. Without a session
 * bus, no helper keeps running, and each start is a process of its own. */
static void
choose_backends (void)
{
#ifdef G_OS_WIN32
  g_setenv ("PANGOCAIRO_BACKEND", "fontconfig", FALSE);
  g_setenv ("GSK_RENDERER", "cairo", FALSE);
  g_setenv ("GDK_DISABLE", "gl,vulkan", FALSE);
  g_setenv ("DBUS_SESSION_BUS_ADDRESS", "disabled:", FALSE);
#endif
}

/**
 * quo_places_set_up:
 *
 * Chooses the language, and where the files of the program are: those of its own
 * sources when it runs from its build folder, else those installed with it. What the
 * environment says comes before both. To be called first of all, while there is
 * one thread.
 */
void
quo_places_set_up (void)
{
  g_autofree char *program = find_executable ();
  const char *translations;

  choose_backends ();
  if (program != NULL)
    {
      g_autofree char *folder = g_path_get_dirname (program);

      use_build_directory (folder);
      use_installation (folder, folder);
    }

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
#ifdef __GLIBC__
  /* Except in the C locale, each untranslated text starts a new search for a catalog. */
  const char *language = setlocale (LC_MESSAGES, NULL);

  if (g_getenv ("LANGUAGE") == NULL
      && (g_str_has_prefix (language, "C.") || g_str_has_prefix (language, "en_US")))
    setlocale (LC_MESSAGES, "C");
#endif
}
