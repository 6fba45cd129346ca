/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sketch.h"

#include "contract/parts.h"

static const char *const awkward[]
  = { "{\"qty\":1}", "{",     "[1 2]", "a, b", "a,b",  "a b",   " a ", "k=v",
      "a|b",         "a | b", "a + b", "a |",  "\"",   "\"a\"", "a\\", "∅",
      "nil",         "007",   "if",    "#",    "a\tb", "%41",   "" };

/* Returns @text as the inside of a JSON string. */
static char *
escape (const char *text)
{
  return g_strescape (text, "∅");
}

static QuoRun *
run_script (const char *protocol, const char *options, const char *script)
{
  QuoRun *run = sketch_run (
    sketch_parse (protocol,
                  "'nodes': {'count': 3, 'prefix': 'n'}, 'until': '5s', 'options': {%s}, "
                  "'clients': [{'id': 'a', 'at': 'n1'}, {'id': 'b', 'at': 'n2'}], 'script': [%s]",
                  options, script));

  g_assert_cmpuint (quo_sim_n_violations (quo_run_sim (run)), ==, 0);

  return run;
}

static void
test_register (gconstpointer data)
{
  const QuoDeclaration *declaration = &((const QuoProtocol *) data)->declaration;

  for (guint i = 0;
       (declaration->ops & QUO_TAKES (QUO_OP_WRITE)) != 0 && i < G_N_ELEMENTS (awkward); i++)
    {
      g_autofree char *value = escape (awkward[i]);
      const char *key = value[0] != '\0' ? value : "x";
      g_autofree char *script
        = g_strdup_printf ("{'at': '1s', 'do': 'write', 'key': '%s', 'value': '%s'}, {'at': '2s', "
                           "'do': 'read', 'key': '%s'}",
                           key, value, key);
      g_autoptr (QuoRun) run = run_script (declaration->id, "", script);

      g_assert_cmpstr (sketch_last_result (run), ==, awkward[i]);
    }
}

static void
test_composite (void)
{
  /* Protocol, options, operation, and the client of the second one: b is concurrent. */
  static const char *const cases[][4] = {
    { "raft", "", "append", "a" },
    { "causal-broadcast", "", "append", "a" },
    { "replicated-register", "", "append", "a" },
    { "replicated-register", "'type': 'or-set'", "add", "b" },
    { "replicated-register", "'type': 'multi-value'", "write", "b" },
    { "quorum-store", "'conflicts': 'siblings'", "write", "b" },
    { "causal-store", "'mode': 'cops-cd'", "write", "b" },
  };

  for (guint k = 0; k < G_N_ELEMENTS (cases); k++)
    for (guint i = 0; i < G_N_ELEMENTS (awkward); i++)
      {
        const char *const *row = cases[k];
        g_autofree char *value = escape (awkward[i]);
        g_autofree char *script = g_strdup_printf (
          "{'at': '1s', 'do': '%s', 'client': 'a', 'value': '%s'}, {'at': '1s', 'do': '%s', "
          "'client': '%s', 'value': 'z'}, {'at': '4s', 'do': 'read'}",
          row[2], value, row[2], row[3]);
        g_autoptr (QuoRun) run = run_script (row[0], row[1], script);
        QuoResultSyntax syntax = quo_sim_result_syntax (quo_run_sim (run));
        const char *result = sketch_last_result (run);
        const char *separator = syntax.siblings != NULL ? syntax.siblings : syntax.items;
        gboolean is_set = syntax.type == QUO_RESULT_SET;
        g_auto (GStrv) elements
          = is_set ? quo_result_split_set (result) : quo_result_split (result, separator);

        /* A set rejects an operation without a value. */
        if (is_set && value[0] == '\0')
          {
            g_assert_cmpuint (quo_sim_figure (quo_run_sim (run), QUO_FIGURE_OPS_FAILED), ==, 1);
            continue;
          }
        g_assert_cmpuint (g_strv_length (elements), ==, 2);
        g_assert_true (g_strv_contains ((const char *const *) elements, awkward[i]));
        g_assert_true (g_strv_contains ((const char *const *) elements, "z"));
      }
}

static void
assert_outcomes (QuoRun *run, guint n_failed, guint n_unknown, gsize final_length)
{
  g_assert_cmpuint (quo_sim_figure (quo_run_sim (run), QUO_FIGURE_OPS_FAILED), ==, n_failed);
  g_assert_cmpuint (quo_sim_figure (quo_run_sim (run), QUO_FIGURE_OPS_UNKNOWN), ==, n_unknown);
  g_assert_cmpuint (strlen (sketch_last_result (run)), ==, final_length);
}

/* Runs @actions on a list that has room for one more item of one byte, and reads it at n1. */
static QuoRun *
run_near_limit (const char *protocol, gsize limit, const char *actions)
{
  g_autofree char *item = g_strnfill (limit - 2, 'v');
  g_autofree char *script = g_strdup_printf ("{'at': '500ms', 'do': 'append', 'value': '%s'}, %s, "
                                             "{'at': '4s', 'do': 'read', 'node': 'n1'}",
                                             item, actions);

  return run_script (protocol, "", script);
}

static void
test_full_list (void)
{
  const char *sequential = "{'at': '1s', 'do': 'append', 'value': 'p'}, "
                           "{'at': '2s', 'do': 'append', 'value': 'q'}";
  const char *concurrent = "{'at': '1s', 'do': 'append', 'value': 'p', 'client': 'a'}, "
                           "{'at': '1s', 'do': 'append', 'value': 'q', 'client': 'b'}";
  /* n1 accepts p but its response is lost. The retry reaches a node whose list is full. */
  g_autofree char *retry
    = g_strconcat ("{'at': '900ms', 'do': 'cut', 'from': 'n1', 'to': 'n2'}, "
                   "{'at': '900ms', 'do': 'cut', 'from': 'n1', 'to': 'n3'}, "
                   "{'at': '900ms', 'do': 'drop', 'message': {'from': 'n1', 'to': 'a'}}, ",
                   concurrent, NULL);
  g_autoptr (QuoRun) raft = run_near_limit ("raft", 4096, concurrent);
  g_autoptr (QuoRun) broadcast = run_near_limit ("causal-broadcast", 1024, sequential);
  g_autoptr (QuoRun) raced = run_near_limit ("causal-broadcast", 1024, concurrent);
  g_autoptr (QuoRun) retried = run_near_limit ("causal-broadcast", 1024, retry);

  assert_outcomes (raft, 1, 0, 4096);
  assert_outcomes (broadcast, 1, 0, 1024);
  assert_outcomes (raced, 0, 0, 1026);
  assert_outcomes (retried, 0, 1, 1024);
}

static void
check_transaction (const char *key, const char *value, const char *more_writes)
{
  g_autoptr (GString) writes = g_string_new ("write ");
  g_autoptr (GString) reads = g_string_new ("read ");

  quo_parts_append_word (writes, key);
  quo_parts_append_word (g_string_append_c (writes, ' '), value);
  quo_parts_append_word (reads, key);

  g_autofree char *first = escape (g_string_append (writes, more_writes)->str);
  g_autofree char *second = escape (g_string_append (reads, ", read unused")->str);
  g_autofree char *script = g_strdup_printf ("{'at': '1s', 'do': 'transaction', 'value': '%s'}, "
                                             "{'at': '2s', 'do': 'transaction', 'value': '%s'}",
                                             first, second);
  g_autoptr (QuoRun) run = run_script ("two-phase-commit", "'isolation': 'snapshot'", script);
  g_autoptr (GPtrArray) parts = quo_parts_parse (reads->str);

  quo_parts_take_answer (parts, sketch_last_result (run));
  g_assert_cmpstr (((const QuoPart *) parts->pdata[0])->value, ==, value);
  g_assert_cmpstr (((const QuoPart *) parts->pdata[1])->value, ==, "");
}

static void
test_transactions (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (awkward); i++)
    {
      const char *key = awkward[i][0] != '\0' ? awkward[i] : "x";

      check_transaction ("x", awkward[i], "");
      check_transaction (key, awkward[i], "");
      check_transaction (key, awkward[i], ", write y 1");
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  sketch_add_for_protocols ("/core/protocol/values/survive-in-a-register", test_register);
  g_test_add_func ("/core/protocol/values/survive-in-lists-sets-and-siblings", test_composite);
  g_test_add_func ("/core/protocol/values/survive-in-transactions", test_transactions);
  g_test_add_func ("/core/protocol/values/append-to-a-full-list-fails", test_full_list);

  return g_test_run ();
}
