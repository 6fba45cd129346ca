/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/sensitivity.h"
#include "common/history.h"
#include "corpus.h"
#include "history/formats/reader.h"

#include <string.h>

/* Many of the files have reads of nil, which must not leave their verdicts undecided. */
static QuoVerdict *
check_all_readings (QuoHistory *history)
{
  QuoVerdict *verdicts[QUO_N_MODELS] = { NULL };
  QuoCheckOptions options;

  quo_check_options_init (&options);
  verdicts[QUO_MODEL_LINEARIZABLE] = quo_check (history, QUO_MODEL_LINEARIZABLE, &options);
  quo_check_sensitivity (history, &options, verdicts);

  return verdicts[QUO_MODEL_LINEARIZABLE];
}

/* One line: file, format, model, verdict, number of operations. */
static void
judge_file (char **fields)
{
  g_autofree char *path = corpus_path (fields[0]);
  g_autoptr (GError) error = NULL;
  QuoReadingOptions options = { 0 };
  g_autoptr (QuoHistory) history = NULL;
  g_autoptr (QuoVerdict) verdict = NULL;
  g_autoptr (QuoHistory) part = NULL;
  g_autoptr (QuoVerdict) again = NULL;
  g_autofree char *text = NULL;
  gsize length;

  if (strstr (fields[2], "init 0") != NULL || strstr (fields[2], "x=0") != NULL)
    options.initial = "0";
  g_assert_true (g_file_get_contents (path, &text, &length, NULL));
  history = history_read (fields[0], text, length, &options, &error);
  g_assert_no_error (error);
  verdict = check_all_readings (history);
  if (strcmp (fields[3], "ok") == 0)
    {
      if (verdict->kind != QUO_VERDICT_HOLDS)
        g_error ("%s: %s, %s", fields[0], quo_verdict_ids[verdict->kind],
                 verdict->sentence);
      return;
    }

  if (verdict->kind != QUO_VERDICT_VIOLATED)
    g_error ("%s: %s", fields[0], quo_verdict_ids[verdict->kind]);
  /* What explains it is violated by itself. */
  part = quo_history_select (history, verdict->operations, verdict->n_operations);
  again = quo_check (part, QUO_MODEL_LINEARIZABLE, NULL);
  g_assert_cmpint (again->kind, ==, QUO_VERDICT_VIOLATED);
  g_test_message ("%s: %s (%u operations)", fields[0], verdict->sentence,
                  verdict->n_operations);
}

static void
test_linearizable (void)
{
  g_autofree char *path = corpus_path ("VERDICTS.tsv");
  g_autofree char *text = NULL;
  g_auto (GStrv) lines = NULL;
  guint n = 0;

  if (!g_file_get_contents (path, &text, NULL, NULL))
    {
      g_test_skip ("the folder with recorded histories is missing");
      return;
    }

  lines = g_strsplit (text, "\n", -1);
  for (guint i = 1; lines[i] != NULL; i++)
    {
      g_auto (GStrv) fields = g_strsplit (lines[i], "\t", -1);

      if (g_strv_length (fields) < 5)
        continue;
      judge_file (fields);
      n++;
    }
  g_test_message ("%u files", n);
  g_assert_cmpuint (n, >, 100);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/core/check/corpus/recorded-verdicts-are-found-again",
                   test_linearizable);

  return g_test_run ();
}
