/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Verdicts, the monitor, and help to choose. */

#include "cli.h"

static const char stale_history[] =
  "{:process 0 :type :invoke :f :write :value 1}\n"
  "{:process 0 :type :ok :f :write :value 1}\n"
  "{:process 0 :type :invoke :f :write :value 2}\n"
  "{:process 0 :type :ok :f :write :value 2}\n"
  "{:process 1 :type :invoke :f :read}\n"
  "{:process 1 :type :ok :f :read :value 1}\n";

/* 0 holds, 3 violated, 4 undecided, and the usual ones for wrong files and names. */
static void
check_exits_by_its_verdict (void)
{
  static const struct { const char *model; int status; } calls[] = {
    { "--model=linearizable", 3 }, { "--model=sequential", 0 },
    { "--model=eventual", 4 }, { "--model=linearisable", 2 },
  };
  g_autofree char *path = write_file ("stale.edn", stale_history, -1);
  g_autofree char *wrong = write_file ("wrong.edn", "[{:process 0", -1);
  g_auto (Result) broken = { 0 };
  g_auto (Result) run = { 0 };

  for (guint i = 0; i < G_N_ELEMENTS (calls); i++)
    {
      g_auto (Result) r = { 0 };

      call (&r, "check", path, calls[i].model, NULL);
      g_assert_cmpint (r.status, ==, calls[i].status);
    }
  call (&broken, "check", wrong, NULL);
  g_assert_cmpint (broken.status, ==, 1);
  g_assert_nonnull (strstr (broken.err, "wrong.edn:1:13: "));
  call (&run, "check", "raft-stale-read", "--explain", NULL);
  g_assert_cmpint (run.status, ==, 3);
  g_assert_nonnull (strstr (run.out, "S1 responded at 1.6"));
}

static void
describe_explains_each_model (void)
{
  g_auto (Result) all = { 0 };
  g_auto (Result) one = { 0 };
  g_auto (GStrv) lines = NULL;

  call (&all, "describe", "models", NULL);
  lines = g_strsplit (all.out, "\n", -1);
  for (guint i = 0; lines[i][0] != '\0'; i++)
    {
      g_auto (GStrv) words = g_strsplit (lines[i], " ", 2);
      g_auto (Result) r = { 0 };

      call (&r, "describe", words[0], NULL);
      g_assert_cmpint (r.status, ==, 0);
      g_assert_nonnull (strstr (r.out, words[0]));
    }
  call (&one, "describe", "linearizable", NULL);
  g_assert_nonnull (strstr (one.out, "sequential"));
  g_assert_nonnull (strstr (one.out, "Herlihy and Wing 1990"));
}

/* Line by line, by the grammar of OpenMetrics 1.0, section 5: a family's lines are
 * together, what is counted ends with “_total”, units end names, “# EOF” ends all. */
static void
monitor_writes_openmetrics (void)
{
  g_auto (Result) r = { 0 };
  g_auto (GStrv) lines = NULL;
  g_autofree char *name = g_strdup ("");
  g_autofree char *type = g_strdup ("");
  g_autoptr (GHashTable) families = g_hash_table_new_full (g_str_hash, g_str_equal, g_free,
                                                           NULL);
  guint n_samples = 0;
  guint n;

  call (&r, "monitor", "incident-two-coasts", "--format", "openmetrics", NULL);
  g_assert_cmpint (r.status, ==, 0);
  g_assert_true (g_str_has_suffix (r.out, "\n# EOF\n"));
  lines = g_strsplit (r.out, "\n", -1);
  n = g_strv_length (lines);
  for (guint i = 0; i + 2 < n; i++)
    {
      g_auto (GStrv) words = g_strsplit (lines[i], " ", 4);

      if (g_str_has_prefix (lines[i], "# TYPE "))
        {
          g_free (name);
          g_free (type);
          name = g_strdup (words[2]);
          type = g_strdup (words[3]);
          g_assert_true (g_hash_table_add (families, g_strdup (name)));
          g_assert_true (g_str_equal (type, "gauge") || g_str_equal (type, "counter"));
          continue;
        }
      if (lines[i][0] == '#')
        {
          g_assert_cmpstr (words[2], ==, name);
          if (g_str_equal (words[1], "UNIT"))
            g_assert_true (g_str_has_suffix (name, words[3]));
          else
            g_assert_cmpstr (words[1], ==, "HELP");
          continue;
        }
      g_autofree char *pattern = g_strdup_printf (
        "^%s%s(\\{replica=\"[^\"]+\"\\})? [0-9.e+-]+$", name,
        g_str_equal (type, "counter") ? "_total" : "");

      g_assert_true (g_regex_match_simple (pattern, lines[i], 0, 0));
      n_samples++;
    }
  g_assert_cmpuint (n_samples, >, 20);
}

static void
monitor_accepts_what_has_no_replicas (void)
{
  g_auto (Result) r = { 0 };

  call (&r, "monitor", "paxos-commit", NULL);
  g_assert_cmpint (r.status, ==, 0);
  g_assert_nonnull (strstr (r.out, "has no replicas"));
}

/* What one tool exports the same tool judges alike. */
static void
check_writes_what_it_reads (void)
{
  g_autofree char *path = g_build_filename (folder, "run.jsonl", NULL);
  g_autoptr (JsonParser) parser = json_parser_new ();
  g_auto (Result) run = { 0 };
  g_auto (Result) again = { 0 };
  JsonObject *root;
  JsonObject *model;

  call (&run, "check", "raft-stale-read", "--output", path, NULL);
  call (&again, "check", path, "--format=json", "--explain", NULL);
  g_assert_cmpint (again.status, ==, 3);
  g_assert_true (json_parser_load_from_data (parser, again.out, -1, NULL));
  root = json_node_get_object (json_parser_get_root (parser));
  g_assert_cmpint (json_object_get_int_member (root, "n-operations"), ==, 4);
  model = json_array_get_object_element (
    json_object_get_array_member (root, "models"), 0);
  g_assert_cmpstr (json_object_get_string_member (model, "verdict"), ==, "violated");
  g_assert_cmpstr (json_object_get_string_member (model, "reason"), ==, "stale-read");
  g_assert_cmpuint (json_array_get_length (
                      json_object_get_array_member (model, "operations")), ==, 3);
}

static void
advice_says_what_a_database_cannot_do (void)
{
  g_auto (Result) r = { 0 };

  call (&r, "advise", "e-commerce", "--database", "mongodb", "--data", "Payments", NULL);
  g_assert_cmpint (r.status, ==, 0);
  g_assert_nonnull (strstr (r.out, "MongoDB does not support this model"));
  g_assert_nonnull (strstr (r.out, "level: \"snapshot\""));
}

static void
advice_reaches_every_setting (void)
{
  g_auto (Result) r = { 0 };
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "advise",
                                            "databases.json", NULL);
  g_autofree char *table = NULL;
  g_auto (GStrv) rows = NULL;
  g_auto (GStrv) printed = NULL;

  call (&r, "advise", "--settings", NULL);
  g_assert_cmpint (r.status, ==, 0);
  g_assert_true (g_file_get_contents (path, &table, NULL, NULL));
  rows = g_strsplit (table, "\"caveat\":", -1);
  printed = g_strsplit (r.out, "\n    Caveats: ", -1);
  g_assert_cmpuint (g_strv_length (printed), ==, g_strv_length (rows));
  g_assert_nonnull (strstr (r.out, "\nappendonly yes\nappendfsync always\n"));
}

static void
advice_does_not_simulate_a_substitute (void)
{
  g_auto (Result) r = { 0 };

  call (&r, "advise", "e-commerce", "--database", "dynamodb", "--run", NULL);
  g_assert_cmpint (r.status, ==, 4);
  g_assert_nonnull (strstr (r.out, "Not simulated: Quorate cannot simulate this recipe."));
  g_assert_null (strstr (r.out, "held"));
}

static void
advice_refuses_unknown_data (void)
{
  g_auto (Result) r = { 0 };

  call (&r, "advise", "e-commerce", "--data", "Coupons", NULL);
  g_assert_cmpint (r.status, ==, 2);
  g_assert_nonnull (strstr (r.err, "unknown data set “Coupons”"));
  g_assert_cmpstr (r.out, ==, "");
}

static void
advice_refuses_unknown_answers (void)
{
  g_auto (Result) r = { 0 };

  call (&r, "advise", "fresch", NULL);
  g_assert_cmpint (r.status, ==, 2);
  g_assert_nonnull (strstr (r.err, "stale-ok"));
}

static void
the_spectrum_is_the_same_each_time (void)
{
  g_auto (Result) one = { 0 };
  g_auto (Result) other = { 0 };

  call (&one, "spectrum", "--seeds", "3", "--format", "json", NULL);
  call (&other, "spectrum", "--seeds", "3", "--format", "json", NULL);
  g_assert_cmpint (one.status, ==, 0);
  g_assert_cmpstr (one.out, ==, other.out);
}

static void
history_may_have_any_file_name (void)
{
  g_autofree char *path =
    write_file ("caf\xe9.edn", "{:process 0 :type :invoke :f :read}", -1);
  g_autofree char *picture = g_build_filename (folder, "named.svg", NULL);
  g_autofree char *text = NULL;
  g_auto (Result) r = { 0 };

  call (&r, "export", path, "--view=history", "-o", picture, NULL);
  g_assert_cmpint (r.status, ==, 0);
  g_assert_true (g_file_get_contents (picture, &text, NULL, NULL));
  g_assert_true (g_utf8_validate (text, -1, NULL));
}

int
main (int    argc,
      char **argv)
{
  static const Claim claims[] = {
    { "check-exits-by-its-verdict", check_exits_by_its_verdict },
    { "describe-explains-each-model", describe_explains_each_model },
    { "monitor-writes-openmetrics", monitor_writes_openmetrics },
    { "monitor-accepts-what-has-no-replicas", monitor_accepts_what_has_no_replicas },
    { "check-writes-what-it-reads", check_writes_what_it_reads },
    { "advise/says-what-a-database-cannot-do", advice_says_what_a_database_cannot_do },
    { "advise/unknown-data-is-refused", advice_refuses_unknown_data },
    { "advise/reaches-every-setting", advice_reaches_every_setting },
    { "advise/does-not-simulate-a-substitute", advice_does_not_simulate_a_substitute },
    { "advise/unknown-answers-are-refused", advice_refuses_unknown_answers },
    { "spectrum/is-the-same-each-time", the_spectrum_is_the_same_each_time },
    { "history-may-have-any-file-name", history_may_have_any_file_name },
  };

  return run_claims (argc, argv, claims, G_N_ELEMENTS (claims));
}
