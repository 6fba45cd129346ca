/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "fixture.h"

#include "../check/corpus.h"
#include "json/scan.h"

#define ONE_LINE "^(?<timestamp>\\d+) (?<host>\\w+) (?<clock>{.*}) (?<event>.*)"

static void
check_counts (const char         *path,
              QuoEvidenceOptions *options,
              const QuoJson      *executions)
{
  for (guint i = 0; i < quo_json_length (executions); i++)
    {
      const QuoJson *wanted = quo_json_nth (executions, i);
      g_autoptr (QuoRun) run = NULL;
      const QuoEvidenceInfo *info;

      options->section = i + 1;
      run = run_file (path, options);
      info = info_of (run);
      g_assert_cmpuint (info->sections->len, ==, quo_json_length (executions));
      g_assert_cmpstr (info->sections->pdata[i], ==,
                       quo_json_text (quo_json_get (wanted, "label")));
      g_assert_cmpuint (info->lanes->len, ==, quo_json_double (quo_json_get (wanted, "hosts")));
      g_assert_cmpuint (info->n_kept, ==, quo_json_double (quo_json_get (wanted, "events")));
      g_assert_cmpuint (n_delivered (run), ==, quo_json_double (quo_json_get (wanted, "edges")));
    }
}

/* With the expressions that belong to each log, and with those that are guessed. */
static void
real_logs_have_the_counts_of_shiviz (void)
{
  g_autofree char *folder = corpus_path ("shiviz");
  g_autofree char *list = g_build_filename (folder, "EXPECTED.json", NULL);
  g_autoptr (QuoJson) logs = quo_json_scan_file (list, NULL);

  if (logs == NULL)
    g_test_skip ("the corpus is not there");
  for (guint i = 0; i < quo_json_length (logs); i++)
    {
      g_autofree char *path = g_build_filename (folder, quo_json_key (logs, i), NULL);
      const QuoJson *log = quo_json_nth (logs, i);

      check_counts (path, OPTIONS (.parser = quo_json_text (quo_json_get (log, "parser")),
                                   .delimiter = quo_json_text (quo_json_get (log, "delimiter"))),
                    quo_json_get (log, "executions"));
      check_counts (path, OPTIONS (), quo_json_get (log, "executions"));
    }
}

static void
hearsay_is_no_message (void)
{
  g_autoptr (QuoRun) run = run_file (SAMPLE ("ping.log"), NULL);

  assert_events (run, QUO_EVENT_SEND, "10 a: sends ping to b\n30 b: passes it on to c\n"
                                      "50 c: sends pong to a\n");
}

static void
clocks_win_over_timestamps (void)
{
  g_autoptr (QuoRun) run = run_text ("1000000 b {\"a\":1,\"b\":1} got\r\n"
                                     "5000000 a {\\\"a\\\":1} s\xff\r\n",
                                     OPTIONS (.parser = ONE_LINE));

  assert_events (run, QUO_EVENT_DELIVER, "4 b: s\357\277\275 from a\n");
  assert_matches (info_of (run)->remarks->pdata[0], "*moved*: 1.");
}

/* Without times, the order that is shown is only one of many. */
static void
operations_are_judged_only_with_times (void)
{
  static const char log[] = "1 a {\"a\":1} invoke write key=x value='a b'\n"
                            "2 a {\"a\":2} return ok\n"
                            "3 b {\"b\":1} invoke read key=x\n"
                            "4 b {\"b\":2} return ok\n";
  g_autoptr (QuoRun) timed = run_text (log, OPTIONS (.parser = ONE_LINE));
  g_autoptr (QuoRun) untimed = run_text (log, NULL);

  g_assert_cmpint (verdict_of (timed, "linearizable"), ==, QUO_VERDICT_VIOLATED);
  g_assert_cmpint (verdict_of (timed, "sequential"), ==, QUO_VERDICT_HOLDS);
  assert_events (untimed, QUO_EVENT_INVOKE, "");
}

static void
mistakes_have_their_place (void)
{
  assert_refused ("a {\"a\":1}\nx\nä {\"ä\":1,}\ny\n", NULL, "f:3:*");
  assert_refused ("a {\"a\":1}\nx\nä {\"ä\":-1}\ny\n", NULL, "f:3:8: expected an integer*");
  assert_refused ("a {\"a\":1}\nx\na {\"a\":1}\ny\n", NULL, "f:3:3: *must be 2 here, not 1");
  assert_refused ("a {\"b\":1}\nx\n", NULL, "f:1:3: *own host*");
  assert_refused ("a {\"a\":1,\"b\":1}\nx\nb {\"a\":1,\"b\":1}\ny\n", NULL,
                  "f:1:3: *event 1 of “b”*");
  assert_refused ("(?<clock>.*) (?<event>.*)\n\n", NULL, "f:1:1: *(?<host>*");
  assert_refused (ONE_LINE "\n(\n", NULL, "f:2:1: *");
  assert_refused (ONE_LINE "\n\nwords\n", NULL, "f:3:1: nothing matches*");
  assert_refused ("a {\"a\":1}\nx\n", OPTIONS (.section = 2), "f: *no section 2*");
}

#define N_ROUNDS 6000

/* Two hosts play ball. All lines of the first stand before those of the second. */
static char *
make_long_log (void)
{
  GString *log = g_string_new (NULL);

  for (guint host = 0; host < 2; host++)
    for (guint i = 1; i <= N_ROUNDS; i++)
      g_string_append_printf (log, "%c {\"a\":%u, \"b\":%u}\n%080u\n", 'a' + host, i,
                              i - 1 + host, i);

  return g_string_free (log, FALSE);
}

static void
stretches_add_up_to_the_log (void)
{
  g_autofree char *log = make_long_log ();
  QuoEvidenceOptions options = { .n_bytes_max = 2 << 20 };
  guint64 n_events = 0;

  do
    {
      g_autoptr (QuoRun) run = run_text (log, &options);

      g_assert_cmpuint (info_of (run)->n_records, ==, 2 * N_ROUNDS);
      g_assert_cmpuint (info_of (run)->n_kept, <, N_ROUNDS);
      g_assert_cmpuint (n_delivered (run), ==, info_of (run)->n_kept - 1);
      if (n_events > 0)
        {
          g_autofree char *start = g_strdup_printf ("*at record %u,*", (guint) n_events + 1);

          assert_matches (info_of (run)->remarks->pdata[1], start);
        }
      n_events += info_of (run)->n_kept;
      options.resume = info_of (run)->resume;
    }
  while (options.resume > 0);
  g_assert_cmpuint (n_events, ==, 2 * N_ROUNDS);
}

static void
cancel_half_way (double   done,
                 gpointer is_cancelled)
{
  g_assert_cmpfloat (done, <, 1);
  *(gint *) is_cancelled = done > 0.5;
}

static void
reading_tells_progress_and_can_be_cancelled (void)
{
  g_autofree char *log = make_long_log ();
  g_autofree char *path = NULL;
  g_autoptr (GError) error = NULL;
  gint is_cancelled = FALSE;
  QuoEvidenceOptions options = { { .is_cancelled = &is_cancelled, .progress = cancel_half_way,
                                   .user_data = &is_cancelled } };

  g_close (g_file_open_tmp (NULL, &path, NULL), NULL);
  g_assert_true (g_file_set_contents (path, log, -1, NULL));
  g_assert_null (quo_load (path, QUO_INPUT_TRACE, &options, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  g_remove (path);
}

static void
limits_are_said (void)
{
  g_autoptr (GString) hosts = g_string_new (NULL);
  g_autofree char *line = g_strdup_printf ("a {\"a\":1}\n%070000d\n", 0);

  for (guint i = 0; i <= 4096; i++)
    g_string_append_printf (hosts, "h%u {\"h%u\":1}\nx\n", i, i);
  assert_refused (hosts->str, NULL, "f:8193:7: at most 4096 lanes*");
  assert_refused (hosts->str, OPTIONS (.n_bytes_max = 1000), "*simultaneous events*");
  assert_refused (line, NULL, "f:2:1: *64 KiB");
}

/* By its timestamps, b reads a value before a writes it. Its vector clock knows better. */
static void
whole_file_is_judged_by_its_clocks_or_refused (void)
{
  static const char log[] = "1 s {\"s\":1} idle\n2 s {\"s\":2} idle\n3 s {\"s\":3} idle\n"
                            "50 a {\"a\":1} invoke write key=x value=1\n"
                            "60 a {\"a\":2} return ok\n"
                            "10 b {\"b\":1} invoke read key=x\n"
                            "20 b {\"a\":1,\"b\":2} return ok result=1\n";
  QuoEvidenceOptions options = {
    .parser = "(?<timestamp>\\d+) (?<host>.) (?<clock>{.*}) (?<event>.*)",
    .n_bytes_max = 700, .is_judged = TRUE,
  };
  g_autoptr (QuoRun) run = run_text (log, &options);
  g_autofree char *gap = g_strconcat (log, "70 a {\"a\":5} idle\n", NULL);
  g_autoptr (QuoRun) incomplete = run_text (gap, &options);
  g_autoptr (QuoVerdict) verdict
    = quo_run_check (incomplete, QUO_MODEL_LINEARIZABLE, NULL, -1, NULL);
  g_autofree char *idle = g_strndup (log, (gsize) (strstr (log, "50") - log));

  g_assert_cmpuint (info_of (run)->n_kept, ==, 4);
  g_assert_cmpint (verdict_of (run, "linearizable"), ==, QUO_VERDICT_HOLDS);
  assert_refused (idle, &options, "f: the file has no client operations*");
  g_assert_cmpint (verdict->kind, ==, QUO_VERDICT_UNDECIDED);
  options.parser = strchr (options.parser, ' ');
  assert_refused (log, &options, "f:1:5: “timestamp” is missing");
  options.n_bytes_max = 200;
  assert_refused (strstr (log, "50"), &options, "f:3:6: *cannot be checked*");
}

static void
text_from_a_terminal_is_read (void)
{
  g_autoptr (QuoRun) run = run_text ("=== 1 === \na {\"a\":1} \n\033[1;32mgreen\033[0m \n"
                                     "=== 2 === \na {\"a\":1} \nred \n", NULL);

  assert_events (run, QUO_EVENT_NOTE, "10 a: green\n");
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/evidence/shiviz/real-logs-have-the-counts-of-shiviz",
                   real_logs_have_the_counts_of_shiviz);
  g_test_add_func ("/core/evidence/shiviz/hearsay-is-no-message",
                   hearsay_is_no_message);
  g_test_add_func ("/core/evidence/shiviz/clocks-win-over-timestamps",
                   clocks_win_over_timestamps);
  g_test_add_func ("/core/evidence/shiviz/operations-are-judged-only-with-times",
                   operations_are_judged_only_with_times);
  g_test_add_func ("/core/evidence/shiviz/mistakes-have-their-place",
                   mistakes_have_their_place);
  g_test_add_func ("/core/evidence/shiviz/stretches-add-up-to-the-log",
                   stretches_add_up_to_the_log);
  g_test_add_func ("/core/evidence/shiviz/reading-tells-progress-and-can-be-cancelled",
                   reading_tells_progress_and_can_be_cancelled);
  g_test_add_func ("/core/evidence/shiviz/limits-are-said",
                   limits_are_said);
  g_test_add_func ("/core/evidence/shiviz/whole-file-is-judged-by-its-clocks-or-refused",
                   whole_file_is_judged_by_its_clocks_or_refused);
  g_test_add_func ("/core/evidence/shiviz/text-from-a-terminal-is-read",
                   text_from_a_terminal_is_read);

  return g_test_run ();
}
