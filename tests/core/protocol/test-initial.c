/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sketch.h"

#include "base/each.h"
#include "scenario/warnings.h"
#include "sim/results/initial.h"
#include "trace/text/describe.h"

#define NODES "'nodes': {'count': 3, 'prefix': 'n'}, 'until': '4s', "

/* Protocol, options, the disk of all nodes, and the value of x. */
static const char *const uniform[][4] = {
  { "raft", "", "'term': 1, 'log': [[1, 'x = 4'], [1, 'x = 5 if 4'], [1, 'x = 6 if 9']]", "5" },
  { "raft", "", "'snapshot': {'1': {'key': 'x', 'value': 5}}", "5" },
  { "raft", "",
    "'snapshot-index': 7, 'snapshot': {'1': {'key': 'x', 'value': 4}}, 'log': [[1, 'x += 5']]",
    "4,5" },
  { "multi-paxos", "", "'log': ['x = 4', 'x = 5 if 4']", "5" },
  { "multi-paxos", "'reads': 'local'", "'log': ['x = 5'], 'commit': 1", "5" },
  { "two-phase-commit", "", "'store': {'x': 5}", "5" },
  { "three-phase-commit", "", "'store': {'x': 5}", "5" },
  { "paxos-commit", "", "'store': {'x': 5}", "5" },
  { "quorum-store", "", "'store': {'x': 5}", "5" },
  { "quorum-store", "'conflicts': 'siblings'", "'store': {'x': 5}", "5" },
  { "primary-backup", "", "'log': [{'key': 'x', 'value': 5}]", "5" },
  { "chain-replication", "", "'history': [['x', 4], ['x', 5]]", "5" },
  { "chain-replication", "'reads': 'any'",
    "'history': [['x', 5]], 'commit': 1, 'chain': ['n2', 'n1']", "5" },
  { "causal-broadcast", "", "'log': [{'key': 'x', 'value': 5}]", "5" },
  { "causal-broadcast", "'order': 'total'",
    "'log': [['n2:1', 'x', 4, 'append'], ['n1:1', 'x', 5, 'append']]", "4,5" },
  { "causal-store", "", "'versions': {'1': ['x', 4], '2': ['x', 5]}", "5" },
  { "causal-store", "'mode': 'cops-gt'", "'versions': {'1': ['x', 5, 3, 'n2']}", "5" },
  { "replicated-register", "",
    "'registers': {'x': {'key': 'x', 'value': 5, 'writer': 'n1', 'counter': 1}}", "5" },
  { "replicated-register", "'sync': 'delta'", "'registers': {'x': 5}", "5" },
  { "replicated-register", "'type': 'multi-value'", "'dots': {'x': 5}", "5" },
  { "replicated-register", "'type': 'pn-counter'", "'counts': {'x': {'up': 7, 'down': 2}}", "5" },
  { "replicated-register", "'type': 'or-set'", "'dots': {'a': {'key': 'x', 'value': 4}, 'x': 5}",
    "{4, 5}" },
  { "gossip", "", "'own': {'x': 5}", "5" },
  { "best-effort", "", "'disk': {'x': 5}", "5" },
  { "best-effort", "'writers': 'any'", "'disk': {'x': 5}", "5" },
};

/* Protocol, options, "initial", and its values (=) and pending updates (?). */
static const char *const divergent[][4] = {
  { "raft", "", "'@all': {'log': [[1, 'x = 1']]}, 'n1': {'log': [[1, 'x = 1'], [1, 'x = 2']]}",
    "x=1 x?2 " },
  { "raft", "'reads': 'local'", "'@all': {'log': [[1, 'x = 1']]}", "x?1 " },
  { "multi-paxos", "",
    "'n1': {'log': ['x = 1'], 'commit': 1}, 'n2': {'log': ['x = 1'], 'commit': 1}", "x?1 " },
  { "quorum-store", "", "'n1': {'store': {'x': 1}}", "x?1 " },
  { "quorum-store", "", "'@all': {'store': {'x': [2, '1ns']}}, 'n2': {'store': {'x': [1, '2ns']}}",
    "x=2 x?1 " },
  { "quorum-store", "'conflicts': 'siblings'",
    "'@all': {'store': {'x': 1}}, 'n2': {'store': {'x': 2}}", "x?1 x?2 " },
  { "two-phase-commit", "",
    "'@all': {'store': {'x': 1}, 'log': [['prepared', 1]], 'intents': {'1': ['x', 2]}}, 'n1': "
    "{'log': [['commit', 1]]}",
    "x=1 x?2 " },
  { "chain-replication", "", "'n1': {'history': [['x', 1]]}", "x?1 " },
  { "causal-store", "", "'n2': {'versions': {'1': ['x', 1]}}", "x?1 " },
  { "causal-broadcast", "", "'n2': {'log': [{'key': 'x', 'value': 1}]}", "x?1 " },
  { "gossip", "", "'n2': {'own': {'x': 1}}", "x?1 " },
  { "replicated-register", "'type': 'g-counter'",
    "'@all': {'counts': {'x': ['x', 'n1', 0, 3]}}, 'n1': {'counts': {'x': ['x', 'n1', 0, 5]}}",
    "x?2 x=3 " },
  { "replicated-register", "'type': 'or-set'",
    "'@all': {'dots': {'x': 1}}, 'n2': {'dots': {'b': {'key': 'x', 'value': 2}}}", "x?2 x={1} " },
};

/* Protocol, "initial", and where the warning points. */
static const char *const senseless[][3] = {
  { "raft", "'@all': {'log': [[1, 'x=1']]}", "/initial/@all/log/0" },
  { "raft", "'n1': {'term': 1}, '@all': {'term': 2}", "/initial/n1/term" },
  { "multi-paxos", "'n1': {'commit': 3}", "/initial/n1/commit" },
  { "two-phase-commit", "'n1': {'store': {'x': 1}}", "/initial/n1/store/x" },
  { "best-effort", "'n2': {'disk': {'x': 1}}", "/initial/n2/disk/x" },
  { "replicated-register", "'n1': {'counts': {'x': 1}}", "/initial/n1/counts/x" },
  { "causal-store", "'n1': {'clock': -1}", "/initial/n1/clock" },
  { "causal-broadcast", "'n1': {'log': ['hello']}", "/initial/n1/log/0" },
  { "quorum-store", "'n1': {'hints': {'1': {'key': 'x'}}}", "/initial/n1/hints/1" },
  { "quorum-store", "'n1': {'last-stamp': '1s'}", "/initial/n1/last-stamp" },
};

/* Reads x once, which no initial state makes a violation. */
static QuoRun *
read_once (const char *protocol, const char *options, const char *initial, const char *expected)
{
  QuoRun *run = sketch_run (sketch_parse (
    protocol,
    NODES "'options': {%s}, 'initial': {%s}, 'script': [{'at': '3s', 'do': 'read', 'key': 'x'}]",
    options, initial));
  g_autoptr (GArray) values = quo_sim_initial_values (quo_run_sim (run));
  g_autoptr (QuoVerdict) verdict = quo_run_check (run, QUO_MODEL_LINEARIZABLE, NULL, -1, NULL);
  g_autoptr (GString) found = g_string_new (NULL);

  quo_each (const QuoInitialValue, value, values)
    g_string_append_printf (found, "%s%c%s ", value->key, value->is_pending ? '?' : '=',
                            value->value);
  g_assert_cmpstr (found->str, ==, expected);
  g_assert_cmpuint (quo_sim_n_violations (quo_run_sim (run)), ==, 0);
  /* A read that returns two siblings is no read of a register. */
  if (strchr (sketch_last_result (run), '|') == NULL)
    g_assert_cmpint (verdict->kind, ==, QUO_VERDICT_HOLDS);

  return run;
}

static gboolean
has_durable_field (const QuoDeclaration *declaration)
{
  for (const QuoFieldSpec *spec = declaration->fields; spec != NULL && spec->id != NULL; spec++)
    if (spec->storage == QUO_STORAGE_DURABLE)
      return TRUE;
  return FALSE;
}

static void
test_read (gconstpointer data)
{
  const QuoDeclaration *declaration = &((const QuoProtocol *) data)->declaration;
  gboolean is_covered
    = (declaration->ops & QUO_TAKES (QUO_OP_WRITE)) == 0 || !has_durable_field (declaration);

  for (guint i = 0; i < G_N_ELEMENTS (uniform); i++)
    if (g_str_equal (uniform[i][0], declaration->id))
      {
        g_autofree char *initial = g_strdup_printf ("'@all': {%s}", uniform[i][2]);
        g_autofree char *values = g_strdup_printf ("x=%s ", uniform[i][3]);
        g_autoptr (QuoRun) run = read_once (declaration->id, uniform[i][1], initial, values);
        g_autoptr (GPtrArray) warnings = quo_scenario_warnings (quo_run_scenario (run));

        g_assert_cmpstr (sketch_last_result (run), ==, uniform[i][3]);
        g_assert_cmpuint (warnings->len, ==, 0);
        is_covered = TRUE;
      }
  if (!is_covered)
    g_test_fail_printf ("%s stores writes on disk, so it needs a row in the table “uniform”",
                        declaration->id);
}

static void
test_divergent (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (divergent); i++)
    quo_run_unref (read_once (divergent[i][0], divergent[i][1], divergent[i][2], divergent[i][3]));
}

static void
test_new_then_old (void)
{
  g_autoptr (QuoRun) run = sketch_run (
    sketch_parse ("gossip",
                  NODES "'initial': {'@all': {'own': {'x': ['old', 1]}}, 'n1': {'own': {'x': "
                        "['new', 2]}}}, 'options': {'strategy': 'none'}, 'script': [{'at': '1s', "
                        "'do': 'read', 'node': 'n1'}, {'at': '2s', 'do': 'read', 'node': 'n2'}]"));
  g_autoptr (QuoVerdict) verdict = quo_run_check (run, QUO_MODEL_LINEARIZABLE, NULL, -1, NULL);

  g_assert_cmpstr (sketch_last_result (run), ==, "old");
  g_assert_cmpint (verdict->kind, ==, QUO_VERDICT_VIOLATED);
}

static void
test_invariants (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (uniform); i++)
    {
      const char *const *row = uniform[i];
      gboolean adds = strstr (row[1], "counter") != NULL || strstr (row[1], "set") != NULL;
      g_autofree char *clients
        = sketch_clients (&quo_protocol_find (row[0])->declaration,
                          adds ? "'rate': '20/s', 'mix': {'add': 1, 'remove': 1}"
                               : "'rate': '20/s', 'keys': 2");
      g_autoptr (QuoRun) run = sketch_run (
        sketch_parse (row[0],
                      NODES "'options': {%s}, 'initial': {'@all': {%s}}, %s, 'chaos': [{'do': "
                            "'crash', 'rate': '1/s', 'lasts': '200ms'}]",
                      row[1], row[2], clients));

      g_assert_cmpuint (quo_sim_figure (quo_run_sim (run), QUO_FIGURE_OPS_OK), >, 0);
      g_assert_cmpuint (quo_sim_n_violations (quo_run_sim (run)), ==, 0);
    }
}

static void
test_warnings (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (senseless); i++)
    {
      g_autoptr (QuoScenario) scenario
        = sketch_parse (senseless[i][0], NODES "'initial': {%s}", senseless[i][1]);
      g_autoptr (GPtrArray) warnings = quo_scenario_warnings (scenario);

      g_assert_cmpuint (warnings->len, ==, 1);
      g_assert_cmpstr (((const QuoWarning *) warnings->pdata[0])->pointer, ==, senseless[i][2]);
    }
}

static char *
sample_value (const QuoColumn *column)
{
  switch (column->type)
    {
    case QUO_TYPE_INT:
      return g_strdup ("2");
    case QUO_TYPE_BOOL:
      return g_strdup (g_str_equal (column->id, "joined") ? "true" : "false");
    case QUO_TYPE_ENUM:
      return g_strdup_printf ("'%s'", column->values[1]);
    case QUO_TYPE_NODE:
      return g_strdup ("'n2'");
    case QUO_TYPE_NAME:
      return g_strdup ("'x'");
    default:
      return g_strdup ("'1s'");
    }
}

static char *
sample_field (const QuoFieldSpec *spec)
{
  g_autoptr (GString) row = g_string_new (NULL);

  for (guint i = 0; i < quo_columns_count (spec->columns, QUO_MAX_COLUMNS); i++)
    {
      g_autofree char *value = sample_value (&spec->columns[i]);

      g_string_append_printf (row, "%s%s", i > 0 ? ", " : "", value);
    }
  if (spec->shape == QUO_SHAPE_SCALAR)
    return g_strdup_printf ("'%s': %s", spec->id, row->str);
  if (spec->shape == QUO_SHAPE_LOG)
    return g_strdup_printf ("'%s': [[%s]]", spec->id, row->str);

  g_autofree char *key
    = spec->key.type == QUO_TYPE_INT ? g_strdup ("'2'") : sample_value (&spec->key);

  return g_strdup_printf ("'%s': {%s: [%s]}", spec->id, key, row->str);
}

/* Returns what the nodes did, without the contents of their disks; NULL on a warning. */
static char *
behaviour_with (const QuoDeclaration *declaration, const char *field)
{
  g_autofree char *clients
    = sketch_clients (declaration, "'rate': '20/s', 'keys': 2, 'reads': 0.8");
  g_autoptr (QuoRun) run = sketch_run (
    sketch_parse (declaration->id,
                  "'nodes': {'count': 3, 'prefix': 'n'}, 'until': '15s', 'initial': {'@all': "
                  "{%s}}, %s, 'options': {%s}",
                  field, clients, g_str_equal (declaration->id, "saga") ? "'stock': 5" : ""));
  g_autoptr (GPtrArray) warnings = quo_scenario_warnings (quo_run_scenario (run));
  QuoTrace *trace = quo_run_trace (run);
  GString *text = g_string_new (NULL);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      quo_describe_with_node (trace, i, text);
      quo_trace_read (trace, i, &event);
      if (event.kind != QUO_EVENT_SEND)
        continue;
      /* Labels leave some numbers out. */
      for (guint k = 0; k < event.n_values; k++)
        quo_describe_value (trace, &quo_declaration_message (declaration, event.what)->fields[k],
                            event.values[k], text);
    }

  return g_string_free (text, warnings->len > 0);
}

static void
test_every_field (gconstpointer data)
{
  const QuoProtocol *protocol = data;
  const QuoDeclaration *declaration = &protocol->declaration;
  g_autofree char *plain = behaviour_with (declaration, "");

  g_assert_nonnull (plain);
  for (const QuoFieldSpec *spec = declaration->fields; spec != NULL && spec->id != NULL; spec++)
    if (spec->storage == QUO_STORAGE_DURABLE)
      {
        g_autofree char *field = sample_field (spec);
        g_autofree char *changed = behaviour_with (declaration, field);

        g_assert_true (protocol->behaviour.read_initial != NULL);
        if (g_strcmp0 (changed, plain) == 0)
          g_test_fail_printf ("%s has no effect and no warning", spec->id);
      }
}

static gboolean
is_called_unreachable (QuoScenario *scenario)
{
  g_autoptr (GPtrArray) warnings = quo_scenario_warnings (scenario);

  quo_each_pointer (const QuoWarning, warning, warnings)
    if (g_str_has_prefix (warning->message, "Raft cannot reach the initial state of n"))
      return TRUE;
  return FALSE;
}

/* Unset terms are filled in safely, so some states need @has_terms to be harmful. */
static char *
draw_raft_state (GRand *random, gboolean has_terms)
{
  GString *text = g_string_new (NULL);

  for (guint node = 1; node <= 3; node++)
    {
      g_string_append_printf (text, "%s'n%u': {'log': [", node > 1 ? ", " : "", node);
      for (int n = g_rand_int_range (random, 0, 3); n > 0; n--)
        g_string_append_printf (text, "[%d, 'x = 1']%s", g_rand_int_range (random, 1, 4),
                                n > 1 ? ", " : "");
      g_string_append (text,
                       g_rand_int_range (random, 0, 4) == 0 || has_terms ? "], 'term': 2}" : "]}");
    }
  return g_string_free (text, FALSE);
}

/* Raft is correct, so any violation comes from the given state, and a message must say so. */
static void
test_unreachable (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);
  guint n_late = 0;

  for (guint i = 0; i < 300; i++)
    {
      g_autofree char *initial = draw_raft_state (random, i % 4 == 1);
      g_autoptr (QuoRun) run = sketch_run (
        sketch_parse ("raft",
                      "'nodes': ['n1', 'n2', 'n3'], 'until': '600ms', 'seed': %u, 'initial': {%s}",
                      i, initial));

      if (quo_sim_n_violations (quo_run_sim (run)) == 0)
        continue;

      const char *text = quo_sim_violation (quo_run_sim (run), 0)->text;

      g_test_message ("%s: %s", initial, text);
      if (g_regex_match_simple ("^Raft cannot reach .* of (n.) and (?!\\1)n. differ", text, 0, 0))
        continue;
      g_assert_true (is_called_unreachable (quo_run_scenario (run)));
      n_late++;
    }
  g_assert_cmpuint (n_late, >, 0);
}

static void
test_reachable (void)
{
  static const char *const states[] = {
    "'initial': {'n1': {'log': [1, 3]}, 'n2': {'term': 3}}",
    "'initial': {'n1': {'log': [2]}, 'n2': {'log': [3]}, 'n3': {'term': 9}}",
    "'initial': {'n1': {'log': [1]}}, 'options': {'members': 'n1'}",
    "'initial': {'@all': {'log': [[1, '[n1]']]}, 'n1': {'log': [[1, '[n1]'], 2]}}",
  };

  for (guint i = 0; i < G_N_ELEMENTS (states); i++)
    {
      g_autoptr (QuoScenario) scenario = sketch_parse ("raft", NODES "%s", states[i]);

      g_assert_false (is_called_unreachable (scenario));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  sketch_add_for_protocols ("/core/protocol/initial/a-read-returns-it", test_read);
  sketch_add_for_protocols ("/core/protocol/initial/every-field-acts-or-warns", test_every_field);
  g_test_add_func ("/core/protocol/initial/divergent-values-are-pending", test_divergent);
  g_test_add_func ("/core/protocol/initial/new-then-old-is-a-violation", test_new_then_old);
  g_test_add_func ("/core/protocol/initial/invariants-hold-afterwards", test_invariants);
  g_test_add_func ("/core/protocol/initial/senseless-rows-warn", test_warnings);
  g_test_add_func ("/core/protocol/initial/raft-is-not-blamed-for-a-given-state", test_unreachable);
  g_test_add_func ("/core/protocol/initial/reachable-states-pass", test_reachable);

  return g_test_run ();
}
