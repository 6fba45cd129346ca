/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "agreement.h"
#include "common/expected.h"
#include "common/history.h"

#include "evidence/evidence.h"

/* The values of a row are equal, and differ from those of every other row. */
static const char *const classes[][5] = {
  { "1", "1.0", "10e-1", "1N" },
  { "\"1\"" },
  { "\"\\\"1\\\"\"" },
  { "0.05", "5E-2" },
  { "0", "-0.0" },
  { "9007199254740993" },
  { "9007199254740992" },
  { "true" },
  { "\"true\"" },
  { "\"nil\"" },
  { "\"∅\"" },
  { "{\"qty\":1}", "{:qty 1.0}" },
  { "\"{\\\"qty\\\":1}\"" },
  { "{:size 1}" },
  { "{:a 1 :b 2}", "{:b 2 :a 1}" },
  { "{[1] 1}" },
  { "{[2] 1}" },
  { "[1]" },
  { "[1 2]", "(1 2)" },
  { "[2 1]" },
  { "#{1 2}", "#{2 1}" },
  { "[[1] 2]" },
  { "[[2] 2]" },
  { "[]" },
  { "{}" },
  { "\"a\\tb\"" },
  { "\"a b\"" },
};

/* An update and an observation. A is the value that is stored, and B the one that is seen. */
static const char *const uses[][3] = {
  { ":f :write :value A", ":f :read", ":f :read :value B" },
  { ":f :write :key A :value 7", ":f :read :key B", ":f :read :key B :value 7" },
  { ":f :add :key s :value A", ":f :read :key s", ":f :read :key s :value #{B}" },
  { ":f :enqueue :value A", ":f :dequeue", ":f :dequeue :value B" },
  { ":value [[:w x A]]", ":value [[:r x nil]]", ":value [[:r x B]]" },
  { ":value [[:append x A]]", ":value [[:r x nil]]", ":value [[:r x [B]]]" },
};

static void
compare_values (const char *const *use, const char *stored, const char *seen, gboolean is_equal)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (QuoRun) run = NULL;
  g_autoptr (QuoRun) again = NULL;
  g_autoptr (QuoHistory) history = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *lines = NULL;
  QuoReadingOptions options = { 0 };

  for (guint i = 0; i < 4; i++)
    g_string_append_printf (text, "{:process 0 :type :%s %s}\n", i % 2 == 0 ? "invoke" : "ok",
                            use[MAX (i, 1) - 1]);
  g_string_replace (text, "A", stored, 0);
  g_string_replace (text, "B", seen, 0);
  /* Unless the data type is given, a read of another shape than the write's is refused. */
  if (use == uses[0] || use == uses[4])
    options.conventions.choice[QUO_CONVENTION_WORKLOAD] = QUO_WORKLOAD_REGISTER;
  history = history_read ("test", text->str, text->len, &options, &error);
  g_assert_no_error (error);
  run = quo_run_new_from_history (history, "test");
  lines = quo_history_write (quo_run_history (run));
  again = run_of_history (lines);
  assert_verdict (run, QUO_MODEL_LINEARIZABLE, is_equal ? "holds" : "violated");
  assert_verdict (again, QUO_MODEL_LINEARIZABLE, is_equal ? "holds" : "violated");
}

static void
test_recorded (void)
{
  for (guint use = 0; use < G_N_ELEMENTS (uses); use++)
    for (guint a = 0; a < G_N_ELEMENTS (classes); a++)
      for (guint b = 0; b < G_N_ELEMENTS (classes); b++)
        for (guint i = 0; classes[b][i] != NULL; i++)
          compare_values (uses[use], classes[a][0], classes[b][i], a == b);
  compare_values (uses[3], "\"\"", "\"\"", TRUE);
  compare_values (uses[3], "\"\"", "nil", FALSE);
}

static void
assert_traces_agree (QuoRun *run)
{
  QuoHistory *history = quo_run_history (run);

  for (guint i = 0; i < 2; i++)
    {
      g_autofree char *text
        = i == 0 ? quo_evidence_write_shiviz (quo_run_trace (run), history, NULL)
                 : quo_evidence_write_otlp (quo_run_trace (run), history, QUO_DAY, NULL);
      const QuoEvidenceOptions options
        = { .format = i == 0 ? QUO_EVIDENCE_SHIVIZ : QUO_EVIDENCE_SPANS };
      g_autoptr (GError) error = NULL;
      QuoEvidence *evidence = quo_evidence_read ("test", text, strlen (text), &options, &error);
      g_autoptr (QuoRun) again = NULL;

      g_assert_no_error (error);
      again = quo_run_new_from_evidence (evidence);
      assert_same_verdicts (run, again);
    }
}

/* One client that waits between operations sees a linearizable store in every protocol. */
static void
test_simulated (void)
{
  static const char *const texts[] = {
    "a",       "b",     "{\\'qty\\':1}", "[a]", "a, b", "a,b", "a|b",
    "a | b",   "a + b", "nil",           "∅",   "{}",   "k=v", "\\'a\\'",
    " a",      "a\\tb", "a\\nb",         "a b", "\\\\", "1",   "1.0",
    "\\u0027", "",
  };
  static const char *const stores[][4] = {
    { "raft", "", "write", "read" },
    { "raft", "", "append", "read" },
    { "quorum-store", "", "write", "read" },
    { "chain-replication", "", "write", "read" },
    { "causal-store", "'mode':'cops-gt'", "write", "transaction" },
    { "causal-broadcast", "", "append", "read" },
    { "three-phase-commit", "", "transaction", "read" },
    { "replicated-register", "'type':'multi-value'", "write", "read" },
    { "replicated-register", "'type':'multi-value'", "append", "read" },
    { "replicated-register", "'type':'or-set'", "add", "read" },
  };

  for (guint s = 0; s < G_N_ELEMENTS (stores); s++)
    {
      g_autoptr (GString) json = g_string_new (NULL);
      g_autoptr (QuoRun) run = NULL;
      g_autoptr (QuoVerdict) verdict = NULL;

      g_string_printf (
        json,
        "{'quorate':1,'protocol':'%s','options':{%s},'until':'7s','nodes':{'count':3},"
        "'clients':[{'id':'c'}],'script':[",
        stores[s][0], stores[s][1]);
      for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
        g_string_append_printf (json,
                                "%s{'at':'%ums','do':'%s','client':'c','key':'{k}','value':'%s'},"
                                "{'at':'%ums','do':'%s','client':'c','key':'{k}'}",
                                i > 0 ? "," : "", 1000 + 200 * i, stores[s][2], texts[i],
                                1100 + 200 * i, stores[s][3]);
      g_test_message ("%s %s %s", stores[s][0], stores[s][1], stores[s][2]);
      run = run_of_scenario (g_string_append (json, "]}")->str);
      verdict = quo_run_check (run, QUO_MODEL_LINEARIZABLE, NULL, -1, NULL);
      /* A set refuses the empty element. */
      g_assert_cmpuint (verdict->n_checked, ==,
                        2 * G_N_ELEMENTS (texts) - (g_str_equal (stores[s][2], "add") ? 1 : 0));
      assert_verdict (run, QUO_MODEL_LINEARIZABLE, "holds");
      assert_export_agrees (run);
      assert_traces_agree (run);
    }
}

static void
test_foreign_trace (void)
{
  static const QuoEvidenceOptions options = { .format = QUO_EVIDENCE_SHIVIZ };
  static const char *const cases[][5] = {
    { "write", "0", "{\"qty\":1}", "{\"qty\":1}", "holds" },
    { "write", "a b", "a\tb", "a b", "violated" },
    { "add", "a", "b", "{b,a}", "holds" },
    { "add", "1", "2", "[1 2]", "holds" },
    { "add", "1", "2", "3", "holds" },
    { "add", "a", "b", "{a}", "violated" },
    { "append", "{a}", "{b}", "{a},{b}", "holds" },
    { "append", "a", "b", "b,a", "violated" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      const char *const *c = cases[i];
      g_autofree char *log = g_strdup_printf (
        "(?<timestamp>\\d+) (?<host>\\S+) (?<clock>{.*})\\n(?<event>.*)\n\n"
        "1 n {\"n\":1}\nstart\n"
        "1 c {\"c\":1}\ninvoke %s key=x value='%s'\n2 c {\"c\":2}\nreturn ok\n"
        "3 c {\"c\":3}\ninvoke %s key=x value='%s'\n4 c {\"c\":4}\nreturn ok\n"
        "5 c {\"c\":5}\ninvoke read key=x\n6 c {\"c\":6}\nreturn ok result='%s'\n",
        c[0], c[1], c[0], c[2], c[3]);
      g_autoptr (QuoRun) run
        = quo_run_new_from_evidence (quo_evidence_read ("test", log, strlen (log), &options, NULL));

      assert_verdict (run, QUO_MODEL_LINEARIZABLE, c[4]);
    }
}

static void
test_initial (void)
{
  for (guint i = 0; i < 2; i++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate':1,'protocol':'replicated-register','until':'2s','nodes':{'count':3,'prefix':'n'"
        "},"
        "'initial':{'%s':{'registers':{'x':{'key':'x','value':'{5}','writer':'n1','counter':1}}}},"
        "'clients':[{'id':'c','at':'n1'}],'script':[{'at':'1s','do':'read','client':'c','key':'x'}]"
        ","
        "'expect':[{'client':'c','nth':1,'value':'{5}'},{'model':'linearizable'},"
        "{'model':'bounded-staleness','within':'1ms'}]}",
        i == 0 ? "@all" : "n1");
      g_autoptr (QuoRun) run = run_of_scenario (json);

      g_assert_true (run_is_as_expected (run));
      assert_export_agrees (run);
      assert_traces_agree (run);
    }
}

static void
test_spellings (void)
{
  g_autoptr (QuoRun) run = run_of_scenario (
    "{'quorate':1,'protocol':'causal-store','options':{'mode':'cops-gt'},"
    "'until':'1s','nodes':{'count':3},'clients':[{'id':'c'}],"
    "'script':[{'at':'10ms','do':'write','client':'c','key':'x','value':'a, b'},"
    "{'at':'500ms','do':'transaction','client':'c','key':'x y'}],'expect':["
    "{'client':'c','nth':2,'value':'x=a, b, y=∅'},{'client':'c','nth':2,'value':'x=a, b y=-'},"
    "{'client':'c','nth':2,'value':'x=a b y=-'},{'client':'c','nth':2,'value':'x=a, b'}]}");

  for (guint i = 0; i < 4; i++)
    g_assert_cmpint (quo_run_outcome (run, i)->is_met, ==, i < 2);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/run/values/recorded-values-compare-structurally", test_recorded);
  g_test_add_func ("/core/run/values/foreign-traces-are-typed-by-operations", test_foreign_trace);
  g_test_add_func ("/core/run/values/transaction-results-have-two-spellings", test_spellings);
  g_test_add_func ("/core/run/values/any-text-survives-a-run-and-its-exports", test_simulated);
  g_test_add_func ("/core/run/values/exports-keep-initial-state-and-bounds", test_initial);

  return g_test_run ();
}
