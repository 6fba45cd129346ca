/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib/gi18n-lib.h>
#include <locale.h>

#include "fixture.h"

/* Returns whether the program now speaks the language of @name, such as "de_DE.UTF-8". Newer C
 * libraries translate nothing under C.UTF-8, so that locale gets the name. */
static inline gboolean
speak (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) locale = g_file_new_build_filename (fixture->folder, name, NULL);

  g_file_make_symbolic_link (locale, "/usr/lib/locale/C.utf8", NULL, NULL);
  g_setenv ("LOCPATH", fixture->folder, TRUE);
  (void) setlocale (LC_MESSAGES, name); /* NOLINT(concurrency-mt-unsafe): GLib has no other way */
  g_unsetenv ("LOCPATH");
  bindtextdomain (GETTEXT_PACKAGE, g_getenv ("QUORATE_LOCALE_DIR"));
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  return !g_str_equal (g_dgettext (GETTEXT_PACKAGE, "Undo"), "Undo");
}
