/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Filters rely on describing an event in English while another language is active. A file that
 * takes part in a description fails this test unless it includes base/gettext.h. */

#include "base/gettext.h"
#include "base/language.h"
#include "common/generated.h"
#include "common/scenario-fixture.h"
#include "trace/text/describe.h"

#include <glib/gstdio.h>
#include <locale.h>
#include <unistd.h>

#define EVENTS_MAX 1000

static GStrv
describe_events (QuoTrace *trace, const char *locale, gboolean is_english)
{
  guint n = MIN (quo_trace_length (trace), EVENTS_MAX);
  GStrv texts = g_new0 (char *, n + 1);

  setlocale (LC_MESSAGES, locale); /* NOLINT(concurrency-mt-unsafe): the test has one thread */
  quo_language_enter (is_english);
  for (guint i = 0; i < n; i++)
    {
      GString *text = g_string_new (NULL);
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      quo_describe_event (trace, &event, text);
      texts[i] = g_string_free (text, FALSE);
    }
  return texts;
}

static void
equals_the_c_locale (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = scenario_run_text (scenario);
  g_auto (GStrv) expected = describe_events (quo_run_trace (run), "C", FALSE);
  g_auto (GStrv) english = describe_events (quo_run_trace (run), "ja_JP.UTF-8", TRUE);
  g_auto (GStrv) japanese = describe_events (quo_run_trace (run), "ja_JP.UTF-8", FALSE);

  g_assert_cmpstrv (english, expected);
  if (g_strv_equal ((const char *const *) japanese, (const char *const *) expected))
    g_test_skip ("the translations are not available");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/core/find/english/equals-the-c-locale", 24, 200, equals_the_c_locale);

  g_autofree char *folder = g_dir_make_tmp ("quorate-XXXXXX", NULL);
  g_autofree char *locale = g_build_filename (folder, "ja_JP.UTF-8", NULL);

#ifdef G_OS_UNIX
  /* Newer C libraries translate nothing under C.UTF-8, so it gets another name. */
  g_assert_no_errno (symlink ("/usr/lib/locale/C.utf8", locale));
#endif
  g_setenv ("LOCPATH", folder, TRUE);
  g_unsetenv ("LANGUAGE");
  bindtextdomain (GETTEXT_PACKAGE, g_getenv ("QUORATE_LOCALE_DIR"));
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);

  int status = g_test_run ();

  g_unlink (locale);
  g_rmdir (folder);
  return status;
}
