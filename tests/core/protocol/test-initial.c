/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sketch.h"

#include "base/each.h"
#include "common/protocol-table.h"
#include "scenario/warnings.h"
#include "sim/results/initial.h"
#include "trace/text/describe.h"

#define NODES "'nodes': {'count': 3, 'prefix': 'n'}, 'until': '4s', "

/* Reads x once, which no initial state makes a violation. */
static QuoRun *
read_once (const ProtocolRow *row, const char *initial, const char *expected)
{
  g_autofree char *options = protocol_table_text (row->members, "options");
  QuoRun *run = sketch_run (sketch_parse (
    row->protocol,
    NODES "'options': %s, 'initial': %s, 'script': [{'at': '3s', 'do': 'read', 'key': 'x'}]",
    options, initial));
  g_autoptr (GArray) values = quo_sim_initial_values (quo_run_sim (run));
  g_autoptr (QuoVerdict) verdict = quo_run_check (run, QUO_MODEL_LINEARIZABLE, NULL, -1, NULL);
  g_autoptr (GString) found = g_string_new (NULL);

  quo_each (const QuoInitialValue, value, values)
    g_string_append_printf (found, "%s%c%s ", value->key, value->is_pending ? '?' : '=',
                            value->value);
  g_assert_cmpstr (g_strchomp (found->str), ==, expected);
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
  g_autoptr (GArray) rows = protocol_table_rows (declaration->id, "initial-uniform");

  if ((declaration->ops & QUO_TAKES (QUO_OP_WRITE)) != 0 && has_durable_field (declaration))
    protocol_table_require_rows (declaration->id, "initial-uniform",
                                 "the protocol stores writes on disk");
  quo_each (const ProtocolRow, row, rows)
    {
      const char *result = json_object_get_string_member (row->members, "read");
      g_autofree char *disk = protocol_table_text (row->members, "disk");
      g_autofree char *initial = g_strdup_printf ("{'@all': %s}", disk);
      g_autofree char *values = g_strdup_printf ("x=%s", result);
      g_autoptr (QuoRun) run = read_once (row, initial, values);
      g_autoptr (GPtrArray) warnings = quo_scenario_warnings (quo_run_scenario (run));

      g_assert_cmpstr (sketch_last_result (run), ==, result);
      g_assert_cmpuint (warnings->len, ==, 0);
    }
}

static void
test_divergent (void)
{
  g_autoptr (GArray) rows = protocol_table_all_rows ("initial-divergent");

  g_assert_cmpuint (rows->len, >, 0);
  quo_each (const ProtocolRow, row, rows)
    {
      g_autofree char *initial = protocol_table_text (row->members, "initial");

      quo_run_unref (
        read_once (row, initial, json_object_get_string_member (row->members, "values")));
    }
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
  g_autoptr (GArray) rows = protocol_table_all_rows ("initial-uniform");

  g_assert_cmpuint (rows->len, >, 0);
  quo_each (const ProtocolRow, row, rows)
    {
      gboolean adds = json_object_get_boolean_member_with_default (row->members, "adds", FALSE);
      g_autofree char *options = protocol_table_text (row->members, "options");
      g_autofree char *disk = protocol_table_text (row->members, "disk");
      g_autofree char *clients
        = sketch_clients (&quo_protocol_find (row->protocol)->declaration,
                          adds ? "'rate': '20/s', 'mix': {'add': 1, 'remove': 1}"
                               : "'rate': '20/s', 'keys': 2");
      g_autoptr (QuoRun) run = sketch_run (
        sketch_parse (row->protocol,
                      NODES "'options': %s, 'initial': {'@all': %s}, %s, 'chaos': [{'do': "
                            "'crash', 'rate': '1/s', 'lasts': '200ms'}]",
                      options, disk, clients));

      g_assert_cmpuint (quo_sim_figure (quo_run_sim (run), QUO_FIGURE_OPS_OK), >, 0);
      g_assert_cmpuint (quo_sim_n_violations (quo_run_sim (run)), ==, 0);
    }
}

static void
test_warnings (void)
{
  g_autoptr (GArray) rows = protocol_table_all_rows ("initial-senseless");

  g_assert_cmpuint (rows->len, >, 0);
  quo_each (const ProtocolRow, row, rows)
    {
      g_autofree char *initial = protocol_table_text (row->members, "initial");
      g_autoptr (QuoScenario) scenario
        = sketch_parse (row->protocol, NODES "'initial': %s", initial);
      g_autoptr (GPtrArray) warnings = quo_scenario_warnings (scenario);

      g_assert_cmpuint (warnings->len, ==, 1);
      g_assert_cmpstr (((const QuoWarning *) warnings->pdata[0])->pointer, ==,
                       json_object_get_string_member (row->members, "warning"));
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
  g_autofree char *options
    = protocol_table_text (protocol_table (declaration->id), "initial-options");
  g_autoptr (QuoRun) run = sketch_run (
    sketch_parse (declaration->id,
                  "'nodes': {'count': 3, 'prefix': 'n'}, 'until': '15s', 'initial': {'@all': "
                  "{%s}}, %s, 'options': %s",
                  field, clients, options));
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
          protocol_table_fail (
            declaration->id, "initial-options",
            "gives no options under which the initial \"%s\" has an effect or a warning", spec->id);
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
