/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Runs, pictures, and what is wrong with files, arguments and output. */

#include "../common/sample.h"
#include "cli.h"

static void
a_good_file_runs (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  g_auto (Result) r = { 0 };

  call (&r, "run", path, "--verbose", NULL);
  g_assert_cmpstr (r.err, ==, "");
  g_assert_cmpint (r.status, ==, 0);
  g_assert_nonnull (strstr (r.out, "Three"));
  g_assert_nonnull (strstr (r.out, "digest "));
  g_assert_nonnull (strstr (r.out, "✓ election-safety holds"));
}

static void
a_failed_expectation_exits_with_3 (void)
{
  g_auto (GStrv) parts = g_strsplit (good, "holds", -1);
  g_autofree char *text = g_strjoinv ("violated", parts);
  g_autofree char *path = write_file ("wrong.json", text, -1);
  g_auto (Result) r = { 0 };

  call (&r, "run", path, "--verbose", NULL);
  g_assert_cmpint (r.status, ==, 3);
  g_assert_nonnull (strstr (r.out, "✗"));
}

static void
json_has_digest_and_settings_count (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  g_autoptr (JsonParser) a = NULL;
  g_autoptr (JsonParser) b = NULL;
  g_autoptr (JsonParser) c = NULL;
  g_autoptr (JsonParser) d = NULL;
  JsonObject *first = run_json (path, "until=1s", "5", &a);
  JsonObject *again = run_json (path, "until=1s", "5", &b);
  JsonObject *other_seed = run_json (path, "until=1s", "6", &c);
  JsonObject *longer = run_json (path, "until=2s", "5", &d);

  g_assert_cmpstr (json_object_get_string_member (first, "digest"), ==,
                   json_object_get_string_member (again, "digest"));
  g_assert_cmpstr (json_object_get_string_member (first, "digest"), !=,
                   json_object_get_string_member (other_seed, "digest"));
  g_assert_cmpint (json_object_get_int_member (first, "end"), ==, 1000000000);
  g_assert_cmpint (json_object_get_int_member (longer, "end"), ==, 2000000000);
}

static void
assert_refused (const char *path,
                const char *what)
{
  g_auto (Result) r = { 0 };
  g_auto (GStrv) lines = NULL;

  call (&r, "validate", path, NULL);
  if (r.status != 1 || strstr (r.err, what) == NULL)
    g_error ("%s: exit %d, expected to read “%s” in: %s", path, r.status, what,
             r.err);
  g_assert_cmpstr (r.out, ==, "");

  /* One message, with its place. */
  lines = g_strsplit (g_strchomp (r.err), "\n", -1);
  g_assert_cmpuint (g_strv_length (lines), ==, 1);
  g_assert_nonnull (strstr (r.err, path));
}

static void
bad_files_are_refused_with_their_place (void)
{
  static const struct
  {
    const char *name;
    const char *text;
    const char *says;
  } files[] = {
    { "syntax.json", "{ \"quorate\": 1,\n  \"protocol\" \"raft\" }", ":2:14" },
    { "type.json",
      "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": true }", "/nodes" },
    { "unknown-key.json",
      "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [ { \"id\": \"A\" } ],\n"
      "  \"untill\": \"1s\" }", "until" },
    { "unknown-node.json",
      "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [ { \"id\": \"A\" } ],\n"
      "  \"script\": [ { \"at\": \"1s\", \"do\": \"crash\", \"node\": \"Z\" } ] }",
      "/script/0/node" },
    { "negative.json",
      "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [ { \"id\": \"A\" } ],\n"
      "  \"until\": \"-1s\" }", "/until" },
    { "many.json",
      "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": { \"count\": 1000000000 } }",
      "/nodes/count" },
    { "twice.json",
      "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [ { \"id\": \"A\" } ],\n"
      "  \"seed\": 1, \"seed\": 2 }", "seed" },
    { "empty.json", "", "empty" },
    { "protocol.json",
      "{ \"quorate\": 1, \"protocol\": \"rafd\", \"nodes\": [ { \"id\": \"A\" } ] }",
      "raft" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autofree char *path = write_file (files[i].name, files[i].text, -1);

      assert_refused (path, files[i].says);
    }
}

static void
deep_nesting_is_refused (void)
{
  g_autofree char *deep = g_malloc (200001);
  g_autofree char *text = NULL;
  g_autofree char *path = NULL;

  memset (deep, '[', 100000);
  memset (deep + 100000, ']', 100000);
  deep[200000] = '\0';
  text = g_strconcat ("{\"quorate\": ", deep, "}", NULL);
  path = write_file ("deep.json", text, (gssize) strlen (text));
  assert_refused (path, "64");
}

static void
what_is_no_file_is_refused (void)
{
  g_autofree char *missing = g_build_filename (folder, "missing.json", NULL);

  assert_refused (folder, "");
  assert_refused (missing, "");
}

static void
wrong_usage_exits_with_2 (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  static const char * const calls[][6] = {
    { NULL },
    { "rum", NULL },
    { "run", NULL },
    { "run", "PATH", "--sed=3", NULL },
    { "run", "PATH", "--seed=x", NULL },
    { "run", "PATH", "--format=xml", NULL },
    { "run", "PATH", "--set=until", NULL },
    { "export", "PATH", NULL },
    { "export", "PATH", "--view=sequence", "-oX.bmp", NULL },
    { "export", "PATH", "--view=nonsense", "-oX.svg", NULL },
    { "sweep", "PATH", NULL },
    { "sweep", "PATH", "--measure=nonsense", NULL },
    { "sweep", "PATH", "--measure=sent", "--seeds=9..1", NULL },
    { "describe", "nonsense", NULL },
  };

  for (guint i = 0; i < G_N_ELEMENTS (calls); i++)
    {
      const char *args[6] = { NULL };
      g_auto (Result) r = { 0 };

      for (guint j = 0; calls[i][j] != NULL; j++)
        args[j] = g_str_equal (calls[i][j], "PATH") ? path : calls[i][j];
      call (&r, args[0], args[1], args[2], args[3], args[4], NULL);
      if (r.status != 2)
        g_error ("call %u exits with %d: %s", i, r.status, r.err);
      g_assert_cmpstr (r.out, ==, "");
      g_assert_true (g_str_has_prefix (r.err, "quorate-cli: "));
    }
}

static void
export_writes_each_format (void)
{
  static const struct
  {
    const char *suffix;
    const char *magic;
  } formats[] = { { "svg", "<" }, { "png", "\x89PNG" }, { "pdf", "%PDF" } };
  g_autofree char *path = write_file ("good.json", good, -1);
  g_auto (Result) views = { 0 };
  g_auto (GStrv) ids = NULL;

  call (&views, "views", path, NULL);
  g_assert_cmpint (views.status, ==, 0);
  ids = g_strsplit (g_strchomp (views.out), "\n", -1);
  g_assert_true (g_strv_contains ((const char * const *) ids, "network"));
  g_assert_true (g_strv_contains ((const char * const *) ids, "sequence"));
  for (guint v = 0; ids[v] != NULL; v++)
    for (guint i = 0; i < G_N_ELEMENTS (formats); i++)
      {
        g_autofree char *name = g_strdup_printf ("%s.%s", ids[v],
                                                 formats[i].suffix);
        g_autofree char *picture = g_build_filename (folder, name, NULL);
        g_autofree char *bytes = NULL;
        g_auto (Result) r = { 0 };

        call (&r, "export", path, "--view", ids[v], "--at", "500ms", "-o", picture,
              NULL);
        g_assert_cmpint (r.status, ==, 0);
        g_assert_true (g_file_get_contents (picture, &bytes, NULL, NULL));
        g_assert_true (g_str_has_prefix (bytes, formats[i].magic));
        g_assert_nonnull (strstr (r.out, picture));
      }
}

static void
a_picture_that_cannot_be_written_exits_with_1 (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  g_autofree char *picture = g_build_filename (folder, "no", "such", "a.svg", NULL);
  g_auto (Result) r = { 0 };

  call (&r, "export", path, "--view", "sequence", "-o", picture, NULL);
  g_assert_cmpint (r.status, ==, 1);
  g_assert_nonnull (strstr (r.err, picture));
}

/* A disk that is full is told by the last write alone. */
static void
lost_output_exits_with_1 (void)
{
  g_autofree char *path = write_file ("good.quorate.json", good, -1);
  const char *const calls[] = {
    "run '%s'", "run '%s' --format json", "views '%s'", "validate '%s'",
    "check '%s'", "script '%s'", "sweep '%s' --measure sent --seeds 1..2", "describe", "list",
    "--help", "run --help", "--version", "convert '%s' --format otlp"
  };

  if (!g_file_test ("/dev/full", G_FILE_TEST_EXISTS))
    {
      g_test_skip ("there is no /dev/full");
      return;
    }
  for (guint i = 0; i < G_N_ELEMENTS (calls); i++)
    {
      g_auto (GStrv) parts = g_strsplit (calls[i], "%s", 2);
      g_autofree char *args = g_strjoinv (path, parts);
      g_autofree char *line = g_strdup_printf ("'%s' %s > /dev/full",
                                               g_getenv ("QUORATE_CLI"), args);
      g_autofree char *err = NULL;
      const char *argv[] = { "/bin/sh", "-c", line, NULL };
      int status;

      g_assert_true (g_spawn_sync (NULL, (char **) argv, NULL, 0, NULL, NULL, NULL,
                                   &err, &status, NULL));
      if (!WIFEXITED (status) || WEXITSTATUS (status) != 1)
        g_error ("%s: status %d", line, status);
      g_assert_nonnull (strstr (err, "No space left on device"));
    }
}

/* Every control character, but for the ends of lines, in whatever is printed. */
static void
assert_harmless (const char *text)
{
  g_assert_true (g_utf8_validate (text, -1, NULL));
  for (const char *p = text; *p != '\0'; p = g_utf8_next_char (p))
    if (g_unichar_iscntrl (g_utf8_get_char (p)) && *p != '\n' && *p != '\t')
      g_error ("U+%04X in: %s", g_utf8_get_char (p), text);
}

static void
control_characters_never_reach_the_terminal (void)
{
  /* Red letters, a bell, the 8-bit form of an escape sequence, a new title. */
  static const char nasty[] =
    "{ \"quorate\": 1, \"title\": \"\\u001b[31mred\\u0007 \\u009b2J\\u001b]0;x\","
    "  \"protocol\": \"raft\", \"nodes\": [ { \"id\": \"A\" } ], \"until\": \"2s\","
    "  \"clients\": [ { \"id\": \"c\" } ], \"script\": ["
    "  { \"at\": \"1s\", \"do\": \"write\", \"client\": \"c\","
    "    \"key\": \"\\u001b[5m\", \"value\": \"\\u009b\\u007f\\n\" } ],"
    "  \"expect\": [ { \"node\": \"A\", \"field\": \"store\","
    "                \"key\": \"\\u001b[5m\", \"is\": \"\\u001b\" } ] }";
  static const char * const calls[][4] = {
    { "run", NULL }, { "run", "--events=all", NULL },
    { "run", "--events=all", "--format=json", NULL }, { "script", NULL },
    { "validate", NULL }, { "check", "--explain", NULL },
    { "sweep", "--failed", "--seeds=1..2", NULL },
    { "sweep", "--failed", "--seeds=1..2", "--format=json" },
    { "run", "--set=\033[5m=1", NULL }, { "run", "--\033[5m", NULL },
    { "\033[5m", NULL }, { "describe", "\033[5m", NULL },
  };
  g_autofree char *path = write_file ("nasty.json", nasty, -1);
  g_autofree char *wrong = write_file (
    "wrong-key.json", "{ \"quorate\": 1, \"\\u001b[31m\\u009b\": 2 }", -1);
  g_auto (Result) unknown = { 0 };

  for (guint i = 0; i < G_N_ELEMENTS (calls); i++)
    {
      gboolean takes_file = !g_str_equal (calls[i][0], "describe");
      const char *args[6] = { calls[i][0], takes_file ? path : calls[i][1] };
      g_auto (Result) r = { 0 };

      for (guint k = 1; takes_file && k < 4 && calls[i][k] != NULL; k++)
        args[k + 1] = calls[i][k];
      call (&r, args[0], args[1], args[2], args[3], args[4], NULL);
      assert_harmless (r.out);
      assert_harmless (r.err);
    }
  call (&unknown, "validate", wrong, NULL);
  g_assert_cmpint (unknown.status, ==, 1);
  assert_harmless (unknown.err);
}

/* What is escaped for the terminal still is the same text in JSON. */
static void
json_keeps_control_characters (void)
{
  g_autofree char *path = write_file (
    "control.json",
    "{ \"quorate\": 1, \"title\": \"a\\u001b\\u009b\\u007f\\u001fb\", \"until\": \"1s\","
    " \"protocol\": \"raft\", \"nodes\": [ { \"id\": \"A\" } ] }", -1);
  g_autoptr (JsonParser) parser = NULL;
  JsonObject *run = run_json (path, "until=1s", "1", &parser);

  g_assert_cmpstr (json_object_get_string_member (run, "title"), ==,
                   "a\x1b\xc2\x9b\x7f\x1f" "b");
}

static void
long_keys_are_shortened_in_errors (void)
{
  g_autofree char *key = g_strnfill (1000000, 'k');
  const char * const forms[] = {
    "{ \"quorate\": 1, \"%s\": 2 }",
    "{ \"quorate\": 1, \"%s\": { \"a\": 1, \"a\": 1 } }",
    "{ \"quorate\": 1, \"protocol\": \"%s\", \"nodes\": [ { \"id\": \"A\" } ] }",
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [ { \"id\": \"A\" } ],"
    " \"options\": { \"%s\": 1 } }",
  };

  for (guint i = 0; i < G_N_ELEMENTS (forms); i++)
    {
      g_auto (GStrv) parts = g_strsplit (forms[i], "%s", 2);
      g_autofree char *text = g_strjoinv (key, parts);
      g_autofree char *path = write_file ("long.json", text, -1);
      g_auto (Result) r = { 0 };

      call (&r, "validate", path, NULL);
      g_assert_cmpint (r.status, ==, 1);
      g_assert_cmpuint (strlen (r.err), <, 1500);
      g_assert_nonnull (strstr (r.err, "kkkk"));
    }
}

static void
pictures_and_scripts_tell_of_limits (void)
{
  g_auto (GStrv) parts = g_strsplit (good, "\"until\"", 2);
  g_autofree char *text = g_strjoinv ("\"limits\": { \"events\": 20 }, \"until\"",
                                      parts);
  g_autofree char *path = write_file ("short.quorate.json", text, -1);
  g_autofree char *picture = g_build_filename (folder, "short.svg", NULL);
  g_auto (Result) drawn = { 0 };
  g_auto (Result) scripted = { 0 };
  g_auto (Result) checked = { 0 };

  call (&drawn, "export", path, "--view=sequence", "-o", picture, NULL);
  g_assert_cmpint (drawn.status, ==, 4);
  g_assert_nonnull (strstr (drawn.err, "the limit of 20 events was reached"));
  g_assert_true (g_file_test (picture, G_FILE_TEST_EXISTS));
  call (&scripted, "script", path, NULL);
  g_assert_cmpint (scripted.status, ==, 4);
  g_assert_nonnull (strstr (scripted.err, "the limit of 20 events was reached"));
  call (&checked, "check", path, NULL);
  g_assert_cmpint (checked.status, ==, 4);
  g_assert_nonnull (strstr (checked.err, "the limit of 20 events was reached"));
}

static void
scenarios_of_papers_have_names (void)
{
  g_auto (Result) list = { 0 };
  g_auto (Result) whole = { 0 };
  g_auto (Result) bare = { 0 };

  call (&list, "list", NULL);
  g_assert_nonnull (strstr (list.out, "\npapers/raft-replacement-150 "));
  call (&whole, "run", "papers/raft-replacement-150", "--verbose", NULL);
  g_assert_cmpint (whole.status, ==, 0);
  call (&bare, "run", "raft-replacement-150", "--verbose", NULL);
  g_assert_cmpstr (bare.out, ==, whole.out);
}

static void
no_fault_is_written_as_an_empty_array (void)
{
  g_auto (Result) null = { 0 };
  g_auto (Result) none = { 0 };
  g_auto (Result) violated = { 0 };

  call (&null, "run", "raft-membership-bug", "--set=fault=null", NULL);
  g_assert_cmpint (null.status, ==, 1);
  g_assert_nonnull (strstr (null.err, "[] for none"));
  call (&none, "run", "raft-membership-bug", "--set=fault=[]", "--set=expect=[]",
        NULL);
  g_assert_cmpint (none.status, ==, 0);
  call (&violated, "run", "raft-membership-bug", "--set=expect=[]", "--format=json",
        NULL);
  g_assert_cmpint (violated.status, ==, 3);
  g_assert_nonnull (strstr (violated.out, "\"invariant\" : \""));
}

/* The names that describe gives are those that a workload uses. */
static void
describe_tells_of_workloads_and_their_keys (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  g_auto (Result) text = { 0 };
  g_auto (Result) run = { 0 };

  call (&text, "describe", "raft", NULL);
  g_assert_nonnull (strstr (text.out, "workload.rate"));
  g_assert_nonnull (strstr (text.out, "x, y, z, k4, k5"));
  call (&run, "run", path, "--events=all", "--set=until=5s",
        "--set=clients=[{\"id\":\"c\",\"workload\":{\"rate\":\"200/s\",\"keys\":5}}]",
        NULL);
  g_assert_cmpint (run.status, ==, 0);
  for (guint i = 0; i < 5; i++)
    {
      static const char * const keys[] = { "x", "y", "z", "k4", "k5" };
      g_autofree char *pattern = g_strdup_printf ("\\b%s\\b", keys[i]);

      g_assert_true (g_regex_match_simple (pattern, run.out, 0, 0));
    }
  g_assert_null (strstr (run.out, "k6"));
  g_assert_null (strstr (run.out, "k1 "));
}

static void
run_says_which_limit_it_reached (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  g_auto (Result) events = { 0 };
  g_auto (Result) memory = { 0 };
  g_auto (Result) json = { 0 };
  g_auto (Result) failed = { 0 };

  call (&events, "run", path, "--verbose", "--set=/limits={\"events\": 20}", NULL);
  g_assert_cmpint (events.status, ==, 4);
  g_assert_nonnull (strstr (events.err, "the limit of 20 events was reached"));
  g_assert_nonnull (strstr (events.out, "stopped at the event limit"));
  call (&memory, "run", path, "--verbose", "--set=/until=\"1h\"",
        "--set=/limits={\"memory\": \"4MiB\"}", NULL);
  g_assert_cmpint (memory.status, ==, 4);
  g_assert_nonnull (strstr (memory.err, "the limit of 4MiB of memory"));
  call (&json, "run", path, "--set=/limits={\"events\": 20}", "--format=json", NULL);
  g_assert_cmpint (json.status, ==, 4);
  g_assert_nonnull (strstr (json.out, "\"status-id\" : \"event-limit\""));
  call (&failed, "run", path, "--set=/limits={\"events\": 20}",
        "--set=/expect=[{\"node\": \"A\", \"field\": \"term\", \"is\": 99, \"at\": \"1ms\"}]",
        NULL);
  g_assert_cmpint (failed.status, ==, 3);
  g_assert_nonnull (strstr (failed.err, "the limit of 20 events was reached"));
}

static void
describe_names_everything_that_is_declared (void)
{
  g_auto (Result) all = { 0 };
  g_auto (Result) raft = { 0 };

  call (&all, "describe", NULL);
  g_assert_cmpint (all.status, ==, 0);
  g_assert_nonnull (strstr (all.out, "raft"));
  g_assert_nonnull (strstr (all.out, "gossip"));
  call (&raft, "describe", "raft", NULL);
  g_assert_cmpint (raft.status, ==, 0);
  g_assert_nonnull (strstr (raft.out, "AppendEntries"));
  g_assert_nonnull (strstr (raft.out, "election-timeout"));
  g_assert_nonnull (strstr (raft.out, "election-safety"));
  g_assert_nonnull (strstr (raft.out, "commit-earlier-term"));
  g_assert_nonnull (strstr (raft.out, "leader-replacement"));
}

static void
help_goes_to_standard_output (void)
{
  static const char * const commands[] = {
    "run", "export", "views", "validate", "describe", "list", "script", "sweep"
  };
  g_auto (Result) all = { 0 };

  call (&all, "--help", NULL);
  g_assert_cmpint (all.status, ==, 0);
  for (guint i = 0; i < G_N_ELEMENTS (commands); i++)
    {
      g_auto (Result) r = { 0 };

      g_assert_nonnull (strstr (all.out, commands[i]));
      call (&r, commands[i], "--help", NULL);
      g_assert_cmpint (r.status, ==, 0);
      g_assert_cmpstr (r.err, ==, "");
      g_assert_nonnull (strstr (r.out, commands[i]));
    }
}

static void
every_shipped_scenario_is_as_expected (void)
{
  g_auto (Result) list = { 0 };
  g_auto (GStrv) lines = NULL;

  call (&list, "list", NULL);
  g_assert_cmpint (list.status, ==, 0);
  lines = g_strsplit (g_strchomp (list.out), "\n", -1);
  for (guint i = 0; lines[i] != NULL && *lines[i] != '\0'; i++)
    {
      g_autofree char *name = g_strndup (lines[i], strcspn (lines[i], " "));
      g_auto (Result) r = { 0 };

      /* tests/papers runs those, some of which take a minute. Workloads need a program. */
      if (g_str_has_prefix (name, "papers/") || g_str_has_prefix (name, "programs/"))
        continue;
      if (!sample_has (i, 12))
        continue;
      call (&r, "run", name, "--verbose", NULL);
      if (r.status != (strstr (r.out, "Exercise: not solved") != NULL ? 3 : 0))
        g_error ("%s exits with %d: %s%s", name, r.status, r.out, r.err);
      g_assert_nonnull (strstr (r.out, "✓"));
    }
}

static void
only_lists_the_events_that_words_fit (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  g_auto (Result) all = { 0 };
  g_auto (Result) some = { 0 };
  g_auto (Result) wrong = { 0 };
  g_auto (GStrv) lines = NULL;
  guint n_votes = 0;
  guint n_listed = 0;

  call (&all, "run", path, "--events=all", NULL);
  call (&some, "run", path, "--only=kind:RequestVote", NULL);
  g_assert_cmpint (some.status, ==, 0);
  lines = g_strsplit (all.out, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    if (strstr (lines[i], " RequestVote ") != NULL)
      {
        n_votes++;
        g_assert_nonnull (strstr (some.out, lines[i]));
      }
  for (const char *p = some.out; (p = strstr (p, " RequestVote ")) != NULL; p++)
    n_listed++;
  g_assert_cmpuint (n_votes, >, 0);
  g_assert_cmpuint (n_listed, ==, n_votes);
  g_assert_null (strstr (some.out, "becomes leader in term"));

  call (&wrong, "run", path, "--only=from:A tem:3", NULL);
  g_assert_cmpint (wrong.status, ==, 2);
  g_assert_nonnull (strstr (wrong.err, "Character 8: "));
}

static void
pictures_show_only_what_words_fit (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  g_autofree char *out = g_build_filename (folder, "only.svg", NULL);
  g_autofree char *svg = NULL;
  g_auto (Result) r = { 0 };

  call (&r, "export", path, "--view=sequence", "--only=kind:RequestVote", "-o", out, NULL);
  g_assert_cmpint (r.status, ==, 0);
  g_assert_true (g_file_get_contents (out, &svg, NULL, NULL));
  g_assert_nonnull (strstr (svg, "RequestVote"));
  g_assert_null (strstr (svg, "vote granted"));
}

static void
why_goes_back_to_a_beginning (void)
{
  g_autofree char *path = write_file ("good.json", good, -1);
  g_auto (Result) leads = { 0 };
  g_auto (Result) why = { 0 };
  g_autofree char *number = NULL;
  char *line;

  call (&leads, "run", path, "--only=becomes", NULL);
  line = strstr (leads.out, "becomes leader in term 1");
  g_assert_nonnull (line);
  while (line > leads.out && line[-1] != '\n')
    line--;
  number = g_strdup_printf ("--why=%d", atoi (line));
  call (&why, "run", path, number, NULL);
  g_assert_cmpint (why.status, ==, 0);
  g_assert_nonnull (strstr (why.out, "The election timeout elapses without a message"));
  g_assert_nonnull (strstr (why.out, "● "));
}

static void
options_without_a_meaning_are_refused (void)
{
  static const char * const calls[][5] = {
    { "check", "--within=-1s", "causal-store" },
    { "search", "--time=-1s", "raft-election" },
    { "search", "--part=1/2", "raft-election", "--every-order", "--depth=1" },
    { "export", "--scale=nan", "raft-election", "--view=network", "--output=/none/a.png" },
    { "advise", "--run" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (calls); i++)
    {
      g_autofree char *option = g_strndup (calls[i][1], strcspn (calls[i][1], "="));
      g_auto (Result) r = { 0 };

      call (&r, calls[i][0], calls[i][1], calls[i][2], calls[i][3], calls[i][4], NULL);
      g_assert_cmpint (r.status, ==, 2);
      g_assert_nonnull (strstr (r.err, option));
    }
}

int
main (int    argc,
      char **argv)
{
  static const Claim claims[] = {
    { "a-good-file-runs", a_good_file_runs },
    { "a-failed-expectation-exits-with-3", a_failed_expectation_exits_with_3 },
    { "json-has-digest-and-settings-count", json_has_digest_and_settings_count },
    { "bad-files-are-refused-with-their-place", bad_files_are_refused_with_their_place },
    { "deep-nesting-is-refused", deep_nesting_is_refused },
    { "what-is-no-file-is-refused", what_is_no_file_is_refused },
    { "wrong-usage-exits-with-2", wrong_usage_exits_with_2 },
    { "export-writes-each-format", export_writes_each_format },
    { "a-picture-that-cannot-be-written-exits-with-1",
      a_picture_that_cannot_be_written_exits_with_1 },
    { "lost-output-exits-with-1", lost_output_exits_with_1 },
    { "control-characters-never-reach-the-terminal",
      control_characters_never_reach_the_terminal },
    { "json-keeps-control-characters", json_keeps_control_characters },
    { "long-keys-are-shortened-in-errors", long_keys_are_shortened_in_errors },
    { "pictures-and-scripts-tell-of-limits", pictures_and_scripts_tell_of_limits },
    { "scenarios-of-papers-have-names", scenarios_of_papers_have_names },
    { "no-fault-is-written-as-an-empty-array", no_fault_is_written_as_an_empty_array },
    { "describe-tells-of-workloads-and-their-keys",
      describe_tells_of_workloads_and_their_keys },
    { "run-says-which-limit-it-reached", run_says_which_limit_it_reached },
    { "describe-names-everything-that-is-declared",
      describe_names_everything_that_is_declared },
    { "help-goes-to-standard-output", help_goes_to_standard_output },
    { "every-shipped-scenario-is-as-expected", every_shipped_scenario_is_as_expected },
    { "only-lists-the-events-that-words-fit", only_lists_the_events_that_words_fit },
    { "pictures-show-only-what-words-fit", pictures_show_only_what_words_fit },
    { "why-goes-back-to-a-beginning", why_goes_back_to_a_beginning },
    { "options-without-a-meaning-are-refused", options_without_a_meaning_are_refused },
  };

  return run_claims (argc, argv, claims, G_N_ELEMENTS (claims));
}
