/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/history.h"
#include "history/formats/reader.h"

#include <string.h>

static QuoHistory *
read_text (const char *text)
{
  g_autoptr (GError) error = NULL;
  QuoHistory *history = history_read ("test", text, strlen (text), NULL, &error);

  g_assert_no_error (error);

  return history;
}

static char *
describe_all (QuoHistory *history)
{
  static const char * const outcomes[] = { "ok", "refused", "unknown" };
  const QuoOperations *o = quo_history_operations (history);
  GString *text = g_string_new (NULL);

  for (guint32 i = 0; i < o->n; i++)
    {
      g_string_append_printf (text, "%s%s ", i > 0 ? ", " : "",
                              quo_history_process_label (history, o->process[i]));
      quo_history_describe (history, i, text);
      g_string_append_printf (text, " (%s)", outcomes[o->outcome[i]]);
    }

  return g_string_free (text, FALSE);
}

typedef struct
{
  const char *name;
  const char *text;
  const char *operations;
} Case;

static const Case cases[] = {
  { "jepsen-log",
    "WARN  something else entirely\n"
    "INFO  jepsen.util - 0\t:invoke\t:write\t3\n"
    "INFO  jepsen.util - 1   :invoke   :cas   [3 4]\n"
    "INFO  jepsen.util - 0\t:ok\t:write\t3\n"
    "INFO  jepsen.util - 1\t:fail\t:cas\t[3 4]\n"
    "INFO  jepsen.util - 0\t:invoke\t:read\tnil\n"
    "INFO  jepsen.util - 0\t:info\t:read\t:timed-out\n",
    "0 write := 3 (ok), 1 differs from 3 (ok), 0 read → ? (unknown)" },
  { "knossos-edn",
    "; a comment\n[{:process 4, :type :invoke, :f :write, :value 2}\n"
    " #jepsen.history.Op{:process 4, :type :ok, :f :write, :value 2}\n"
    " {:process :nemesis, :type :info, :f :isolate, :value nil}\n"
    " {:value nil :f :read :type :invoke :process 6}\n"
    " {:process 6, :type :ok, :f :read, :value nil}]",
    "4 write := 2 (ok), 6 read → ? (ok)" },
  { "maelstrom-history",
    "0\t:invoke\t:write\t[7 3]\n0\t:ok\t:write\t[7 3]\n"
    "1\t:invoke\t:cas\t[7 [3 5]]\n1\t:ok\t:cas\t[7 [3 5]]\n"
    "2\t:invoke\t:read\t[7 nil]\n2\t:ok\t:read\t[7 5]\n",
    "0 write 7 := 3 (ok), 1 compare-and-set 7 := 5 if 3 (ok), 2 read 7 → 5 (ok)" },
  { "porcupine-lines",
    "{:process 0, :type :invoke, :f :append, :key \"1\", :value \"x 0 y\"}\n"
    "{:process 0, :type :ok, :f :append, :key \"1\", :value \"x 0 y\"}\n"
    "{:process 1, :type :invoke, :f :get, :key \"1\", :value nil}\n"
    "{:process 1, :type :ok, :f :get, :key \"1\", :value \"x 0 y\"}\n",
    "0 append x 0 y to 1 (ok), 1 read 1 → x 0 y (ok)" },
  { "elle-transactions",
    "[{\"type\":\":invoke\",\"process\":0,\"f\":\":txn\","
    "\"value\":[[\":append\",\"x\",1],[\":r\",\"x\",null]]},\n"
    " {\"type\":\":ok\",\"process\":0,\"f\":\":txn\","
    "\"value\":[[\":append\",\"x\",1],[\":r\",\"x\",[1]]]}]",
    "0 append 1 to x; read x → [1] (ok)" },
  { "transactions-that-do-not-say-so",
    "{:process 0 :type :invoke :value [[:w x 1] [:r y nil]]}\n"
    "{:process 0 :type :ok :value [[:w x 1] [:r y 2]]}",
    "0 write x := 1; read y → 2 (ok)" },
  { "sessions-of-transactions",
    "w 1 1\nr 2 0\n-----\nr 1 1\n=====\nw 2 5",
    "0 write 1 := 1; read 2 → 0 (ok), 0 read 1 → 1 (ok), 1 write 2 := 5 (ok)" },
  { "escaped-text",
    "{:process 0 :type :invoke :f :write :value \"\\ud83d\\ude00 \\ud83d\\b\\f\"}",
    "0 write := \U0001f600 \ufffd\b\f (unknown)" },
  { "log-that-begins-with-the-nemesis",
    ":nemesis :info :start nil\n0 :invoke :write 1\n", "0 write := 1 (unknown)" },
  { "set-and-its-elements",
    "{:process 0 :type :invoke :f :add :value 3}{:process 0 :type :ok :f :add :value 3}"
    "{:process 0 :type :invoke :f :read}{:process 0 :type :ok :f :read :value #{3}}",
    "0 add 3 (ok), 0 read → [3] (ok)" },
};

static void
test_format (gconstpointer data)
{
  const Case *c = data;
  g_autoptr (QuoHistory) history = read_text (c->text);
  g_autofree char *found = describe_all (history);

  g_assert_cmpstr (found, ==, c->operations);
}

/* What was wrong, and where: line and column are counted by hand. */
static void
test_mistakes_have_a_place (void)
{
  static const char * const mistakes[][2] = {
    { "[{:process 0 :type :invoke :f :read}\n {:process 0 :type :ok :f", "test:2:26: " },
    { "[{:process 0 :type :invoke :f :reed}]", "test:1:31: unknown operation “reed”" },
    { "{:process 0 :type :ok :f :read :value 1}{:process 1 :type :invoke :f :read}",
      "test:1:1: process 0 completes" },
    { "{:process 0 :type :invoke :f :read}\n\n  {:process 0 :type :invoke :f :read}",
      "test:3:3: process 0 invokes" },
    { "{:process 0 :type :done :f :read}", "test:1:1: unknown type “done”" },
    { "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t[1", "test:2:15: " },
    { "[1 2]", "test:1:2: expected an event" },
    { "{:process 0 :type :invoke :value 3}", "test:1:1: expected an event" },
    { "{:process 0 :type :invoke :f :txn\n :value [[:w x]]}", "test:1:1: expected three" },
    { "{:a 1 :b}", "test:1:9: a key of this map has no value" },
    { "]", "test:1:1: unmatched closing bracket" },
    { "w 1 1\n-----\nr 1", "test:3:1: expected “r KEY VALUE”" },
    { "r 1 1\nx 1 1", "test:2:1: expected “r KEY VALUE”" },
    { "{:process 0 :type :invoke :f :cas :value 3}", "test:1:1: a compare-and-set" },
    { "{\"quorate-history\":2,\"type\":\"new\"}", "test:1:20: this history has format 2" },
    { "{\"quorate-history\":\"1\"}", "test:1:20: invalid “quorate-history”" },
    { "{\"quorate-history\":1,\n\"keys\":[{\"type\":\"tree\"}]}", "test:2:9: invalid “keys”" },
    { "{\"quorate-history\":1,\n\"bounds\":{\"quiet\":-1}}", "test:2:19: invalid “bounds”" },
    { "", "test:1:1: the history contains no operations" },
    { "{:process 0 :type :invoke :f \"\xff\"}", "test:1:31: the byte 0xFF is not valid in UTF-8" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (mistakes); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (QuoHistory) history = history_read (
        "test", mistakes[i][0], strlen (mistakes[i][0]), NULL, &error);

      g_assert_null (history);
      g_assert_nonnull (error);
      if (!g_str_has_prefix (error->message, mistakes[i][1]))
        g_error ("%s: found “%s”, expected “%s”", mistakes[i][0], error->message,
                 mistakes[i][1]);
    }
}

static void
test_nesting_has_a_limit (void)
{
  g_autofree char *deep = g_strnfill (100000, '[');
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) history = history_read ("test", deep, 100000, NULL,
                                                 &error);

  g_assert_null (history);
  g_assert_error (error, QUO_HISTORY_ERROR, QUO_HISTORY_ERROR_SYNTAX);
}

static void
test_what_is_written_is_read_again (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoHistory) history = read_text (cases[i].text);
      g_autofree char *lines = quo_history_write (history);
      g_autoptr (QuoHistory) again = read_text (lines);
      g_autofree char *lines_again = quo_history_write (again);
      const QuoOperations *a = quo_history_operations (history);
      const QuoOperations *b = quo_history_operations (again);

      g_assert_cmpstr (lines, ==, lines_again);
      g_assert_cmpuint (a->n, ==, b->n);
      for (guint32 j = 0; j < a->n; j++)
        for (guint32 k = 0; k < a->n; k++)
          g_assert_cmpint (a->end[j] < a->call[k], ==, b->end[j] < b->call[k]);
    }
}

static void
test_read_of_nothing (void)
{
  g_autoptr (QuoHistory) history = read_text ("0 :invoke :read nil\n0 :ok :read nil\n");
  g_autofree char *lines = quo_history_write (history);
  g_autoptr (QuoHistory) again = read_text (lines);
  g_autofree char *found = describe_all (again);

  g_assert_cmpstr (found, ==, "0 read → ∅ (ok)");
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strdup_printf ("/core/history/reader/%s-is-read",
                                               cases[i].name);

      g_test_add_data_func (path, &cases[i], test_format);
    }
  g_test_add_func ("/core/history/reader/mistakes-have-a-line-and-a-column",
                   test_mistakes_have_a_place);
  g_test_add_func ("/core/history/reader/nesting-has-a-limit",
                   test_nesting_has_a_limit);
  g_test_add_func ("/core/history/reader/what-is-written-is-read-again",
                   test_what_is_written_is_read_again);
  g_test_add_func ("/core/history/writer/read-of-nothing-stays-one",
                   test_read_of_nothing);

  return g_test_run ();
}
