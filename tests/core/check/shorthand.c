/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/history.h"
#include "shorthand.h"

#include "history/formats/reader.h"

static void
append_operation (GString    *edn,
                  const char *operation,
                  int         process,
                  QuoTime     time)
{
  gboolean names_process = g_ascii_isdigit (operation[0]);
  g_auto (GStrv) words = g_strsplit (operation + (names_process ? 2 : 0), " ", 3);

  for (guint i = 0; i < 2; i++)
    g_string_append_printf (
      edn, "{:process %d :type %s :f :%s :key %s :value %s :time %" G_GINT64_FORMAT "}\n",
      names_process ? g_ascii_digit_value (operation[0]) : process,
      i == 0 ? ":invoke" : ":ok", words[0], words[1], words[2], time + i);
}

QuoHistory *
history_from_shorthand (const char *text,
                        const char *initial)
{
  const QuoReadingOptions options = { .initial = initial };
  g_auto (GStrv) processes = g_strsplit (text, "; ", -1);
  /* With a header, the reader leaves operations that do not fit their type to the checkers. */
  g_autoptr (GString) edn = g_string_new ("{:quorate-history 1}");
  g_autoptr (GError) error = NULL;
  QuoHistory *history;
  QuoTime time = 0;

  for (int i = 0; processes[i] != NULL; i++)
    {
      g_auto (GStrv) operations = g_strsplit (processes[i], ", ", -1);

      for (guint j = 0; operations[j] != NULL; j++, time += 10 * QUO_SECOND)
        append_operation (edn, operations[j], i, time);
    }
  history = history_read ("shorthand", edn->str, edn->len, &options, &error);
  g_assert_no_error (error);

  return history;
}
