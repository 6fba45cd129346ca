/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The functions that site/worker.js calls. The files of data/ are in /data, and the catalog of the
 * user's language is in /locale. */

#include "engine.h"

#include <libintl.h>
#include <locale.h>

void quo_web_start (const char *language);
const char *quo_web_turn (const char *commands);

static QuoWebEngine *engine;

/* @language is the name of a catalog, or "en". */
void
quo_web_start (const char *language)
{
  g_autofree char *locale = g_strconcat (language, ".UTF-8", NULL);

  g_setenv ("QUORATE_DATA_DIR", "/data", TRUE);
  g_setenv ("LANG", g_str_equal (language, "en") ? "C.UTF-8" : locale, TRUE);
  setlocale (LC_ALL, ""); /* NOLINT(concurrency-mt-unsafe): one thread */
  bindtextdomain (GETTEXT_PACKAGE, "/locale");
  textdomain (GETTEXT_PACKAGE);
  engine = quo_web_engine_new ();
}

/* The result is valid until the next call. */
const char *
quo_web_turn (const char *commands)
{
  static char *update;

  g_free (update);
  update = quo_web_engine_turn (engine, commands);
  return update;
}
