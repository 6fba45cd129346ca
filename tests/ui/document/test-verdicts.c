/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/document.h"
#include "document/answer.h"
#include "document/player.h"

#include <glib/gstdio.h>
#include <string.h>

#include "fixture.h"

/* Replicas that answer alone, cut in two for a while: somebody reads too old a value. */
#define STALE(UNTIL)                                                            \
  "{ \"quorate\": 1, \"protocol\": \"quorum-store\", \"seed\": 3, " UNTIL       \
  "  \"options\": { \"read-quorum\": 1, \"write-quorum\": 1 },"                 \
  "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" }, \"clients\": ["            \
  "    { \"id\": \"alice\", \"at\": \"n1\", \"workload\":"                      \
  "      { \"rate\": \"20/s\", \"reads\": 0.5, \"keys\": 2 } },"                \
  "    { \"id\": \"bob\", \"at\": \"n2\", \"workload\":"                        \
  "      { \"rate\": \"20/s\", \"reads\": 0.5, \"keys\": 2 } } ],"              \
  "  \"script\": [ { \"at\": \"1s\", \"do\": \"partition\","                   \
  "                  \"groups\": [[\"n1\"], [\"n2\", \"n3\"]] },"               \
  "                { \"at\": \"2s\", \"do\": \"heal\" } ] }"

static void
usual_run_has_its_verdicts_at_once (void)
{
  g_autoptr (QuoDocument) document = document_of (STALE ("\"until\": \"3s\","));
  const QuoVerdict *verdict = quo_document_verdict (document);
  g_autoptr (QuoVerdict) alone
    = quo_run_check (quo_document_run (document), QUO_MODEL_LINEARIZABLE, NULL, -1,
                     NULL);

  g_assert_nonnull (verdict);
  g_assert_cmpuint (verdict->model, ==, QUO_MODEL_LINEARIZABLE);
  g_assert_cmpuint (alone->kind, ==, QUO_VERDICT_VIOLATED);
  g_assert_cmpuint (verdict->kind, ==, alone->kind);
}

static void
endless_run_covers_its_script (void)
{
  g_autofree char *json = g_strdelimit (
    g_strdup ("{ 'quorate': 1, 'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'],"
              "  'options': { 'read-quorum': 1, 'write-quorum': 1 },"
              "  'clients': [{ 'id': 'alice', 'at': 'A' }, { 'id': 'bob', 'at': 'C' }], 'script': ["
              "  { 'at': '1s', 'do': 'partition', 'groups': [['A', 'B'], ['C']] },"
              "  { 'at': '2s', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 2 },"
              "  { 'at': '40s', 'do': 'read', 'client': 'bob', 'key': 'x' }] }"), "'", '"');
  g_autoptr (QuoDocument) document = document_of (json);

  g_assert_cmpuint (quo_document_verdict (document)->kind, ==, QUO_VERDICT_VIOLATED);
}

static void
growing_run_is_judged_again (void)
{
  g_autoptr (QuoDocument) document = document_of (STALE (""));
  QuoVerdicts *first = quo_document_verdicts (document);
  QuoTime end = quo_document_end (document);

  g_assert_nonnull (first);
  quo_verdicts_ref (first);
  while (quo_document_verdicts (document) == first)
    {
      quo_document_set_time (document, quo_document_end (document));
      while (g_main_context_iteration (NULL, FALSE))
        continue;
      quo_document_wait_for_verdicts (document);
    }
  g_assert_cmpint (quo_document_end (document), >, end);
  quo_verdicts_unref (first);
}

/* The first stale read comes after the part that is simulated at first. */
static void
growing_run_has_the_answer_of_a_run_of_its_length (void)
{
  g_autofree char *json = g_strdelimit (
    g_strdup ("{ 'quorate': 1, 'seed': 3, 'protocol': 'primary-backup', 'nodes': ['A', 'B'],"
              "  'options': { 'replication': 'asynchronous', 'reads': 'local',"
              "               'fail-over': 'manual', 'heartbeat-interval': '200ms' },"
              "  'network': { 'latency': { 'uniform': ['16ms', '24ms'] }, 'client-latency': '5ms' },"
              "  'clients': [{ 'id': 'alice', 'at': 'A', 'workload': { 'rate': '5/s' } },"
              "              { 'id': 'bob', 'at': 'B', 'workload': { 'rate': '5/s' } }],"
              "  'expect': [{ 'model': 'linearizable' }] }"), "'", '"');
  g_autoptr (QuoDocument) document = document_of (json);

  g_assert_cmpint (quo_document_answer (document)->result, ==, QUO_ANSWER_PASSED);
  while (quo_document_end (document) < 25 * QUO_SECOND)
    {
      QuoTime end = quo_document_end (document);

      quo_document_set_time (document, end);
      while (quo_document_answer_end (document) <= end)
        g_main_context_iteration (NULL, TRUE);

      g_autoptr (QuoRun) whole = quo_run_new (quo_document_scenario (document),
                                              quo_document_answer_end (document), NULL, NULL, NULL);

      g_assert_cmpstr (quo_document_answer (document)->facts[QUO_ASPECT_CONSISTENCY].text, ==,
                       quo_run_answer (whole)->facts[QUO_ASPECT_CONSISTENCY].text);
    }
  g_assert_cmpint (quo_document_answer (document)->result, ==, QUO_ANSWER_FAILED);
  quo_document_wait_for_verdicts (document);
}

static void
play_stops_at_the_wrong_answer_once (void)
{
  g_autoptr (QuoDocument) document = document_of (STALE ("\"until\": \"3s\","));
  g_autoptr (QuoPlayer) player = quo_player_new (document);
  QuoTime at = 0;
  guint64 thing = 0;
  gint64 us = 1;

  g_assert_true (quo_document_violation (document, &at, &thing));
  quo_player_set_stops_at_violation (player, TRUE);
  quo_player_play (player);
  for (; quo_player_is_playing (player); us += 16000)
    quo_player_frame (player, us);
  g_assert_cmpint (quo_document_time (document), ==, at);
  g_assert_cmpuint (quo_document_selection (document), ==, thing);
  g_assert_cmpuint (quo_document_model (document), ==, QUO_MODEL_LINEARIZABLE + 1);

  quo_player_play (player);
  for (; quo_player_is_playing (player); us += 16000)
    quo_player_frame (player, us);
  g_assert_cmpint (quo_document_time (document), ==, quo_document_end (document));
}

static void
play_goes_on_when_told_to (void)
{
  g_autoptr (QuoDocument) document = document_of (STALE ("\"until\": \"3s\","));
  g_autoptr (QuoPlayer) player = quo_player_new (document);

  quo_player_play (player);
  for (gint64 us = 1; quo_player_is_playing (player); us += 16000)
    quo_player_frame (player, us);
  g_assert_cmpint (quo_document_time (document), ==, quo_document_end (document));
}

static void
recorded_history_opens_without_a_file (void)
{
  static const char edn[]
    = "{:process 0, :type :invoke, :f :write, :value 1}\n"
      "{:process 0, :type :ok, :f :write, :value 1}\n"
      "{:process 1, :type :invoke, :f :read, :value nil}\n"
      "{:process 1, :type :ok, :f :read, :value 2}\n";
  g_autoptr (QuoDocument) document = document_of (RAFT);
  g_autofree char *folder = g_dir_make_tmp ("quorate-history-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, "register.edn", NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (GError) error = NULL;
  g_autofree char *title = NULL;

  g_assert_true (g_file_set_contents (path, edn, -1, NULL));
  g_assert_true (quo_document_open (document, file, &error));
  g_assert_no_error (error);
  quo_document_wait_for_verdicts (document);
  g_object_get (document, "title", &title, NULL);
  g_assert_cmpstr (title, ==, "register.edn");
  g_assert_null (quo_run_trace (quo_document_run (document)));
  g_assert_null (quo_document_file (document));
  g_assert_false (quo_document_is_modified (document));
  g_assert_cmpuint (quo_document_verdict (document)->reason, ==, QUO_REASON_THIN_AIR);

  /* What cannot be read says where, and leaves what was there. */
  g_assert_true (g_file_set_contents (path, "{:process 0, :type\n :invoke :f}}", -1,
                                      NULL));
  g_assert_false (quo_document_open (document, file, &error));
  g_assert_nonnull (strstr (error->message, "register.edn:2:"));
  g_assert_null (quo_run_trace (quo_document_run (document)));
  g_unlink (path);
  g_rmdir (folder);
}

/* A file of some megabytes; with @end at its end. */
static GFile *
write_large_history (const char *folder, guint n, const char *end)
{
  g_autoptr (GString) edn = g_string_new (NULL);
  g_autofree char *path = g_build_filename (folder, "large.edn", NULL);

  for (guint i = 0; i < n; i++)
    g_string_append_printf (edn,
                            "{:process 0, :type :invoke, :f :write, :value %u}\n"
                            "{:process 0, :type :ok, :f :write, :value %u}\n", i, i);
  g_string_append (edn, end);
  g_assert_true (g_file_set_contents (path, edn->str, -1, NULL));
  return g_file_new_for_path (path);
}

static void
on_failed (QuoDocument *document, const GError *error, char **ret_message)
{
  *ret_message = g_strdup (error->message);
}

static void
large_history_is_read_behind_the_scenes (void)
{
  const guint n = 40000;
  g_autoptr (QuoDocument) document = document_of (RAFT);
  g_autofree char *folder = g_dir_make_tmp ("quorate-history-XXXXXX", NULL);
  g_autoptr (GFile) file = write_large_history (folder, n, "");
  g_autoptr (GFile) broken = NULL;
  g_autofree char *message = NULL;
  QuoScenario *before = quo_document_scenario (document);

  g_signal_connect (document, "failed", G_CALLBACK (on_failed), &message);

  /* Cancelled, it leaves everything as it was. */
  g_assert_true (quo_document_open (document, file, NULL));
  g_assert_true (quo_document_is_reading (document));
  g_assert_true (quo_document_scenario (document) == before);
  quo_document_cancel (document);
  quo_document_wait (document);
  g_assert_false (quo_document_is_reading (document));
  g_assert_true (quo_document_scenario (document) == before);
  g_assert_null (message);

  g_assert_true (quo_document_open (document, file, NULL));
  quo_document_wait (document);
  g_assert_null (quo_run_trace (quo_document_run (document)));
  g_assert_cmpuint (
    quo_history_operations (quo_run_history (quo_document_run (document)))->n, ==, n);

  /* What is wrong at its end is said with its line. */
  broken = write_large_history (folder, n, "{:process 0, :type");
  g_assert_true (quo_document_open (document, broken, NULL));
  quo_document_wait (document);
  g_assert_nonnull (message);
  g_assert_nonnull (strstr (message, "large.edn:80001:"));
  g_assert_null (quo_run_trace (quo_document_run (document)));
  g_unlink (g_file_peek_path (file));
  g_rmdir (folder);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/document/verdicts/usual-run-has-its-verdicts-at-once",
                   usual_run_has_its_verdicts_at_once);
  g_test_add_func ("/ui/document/verdicts/endless-run-covers-its-script",
                   endless_run_covers_its_script);
  g_test_add_func ("/ui/document/verdicts/growing-run-is-judged-again",
                   growing_run_is_judged_again);
  g_test_add_func ("/ui/document/verdicts/growing-run-has-the-answer-of-a-run-of-its-length",
                   growing_run_has_the_answer_of_a_run_of_its_length);
  g_test_add_func ("/ui/document/verdicts/play-stops-at-the-wrong-answer-once",
                   play_stops_at_the_wrong_answer_once);
  g_test_add_func ("/ui/document/verdicts/play-goes-on-when-told-to",
                   play_goes_on_when_told_to);
  g_test_add_func ("/ui/document/verdicts/recorded-history-opens-without-a-file",
                   recorded_history_opens_without_a_file);
  g_test_add_func ("/ui/document/verdicts/large-history-is-read-behind-the-scenes",
                   large_history_is_read_behind_the_scenes);
  return g_test_run ();
}
