/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Compares recorded operands with the replay of a run that had no recorder. */

#include "checks.h"

/* Returns a field at the moment of a report, which may be between two changes of one event. A
 * scalar is row 0. */
static QuoTable *
replay_field (QuoReplay *replay, const QuoDecision *decision, guint node, guint field)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoFieldSpec *spec = &quo_trace_declaration (trace)->fields[field];
  gboolean is_scalar = spec->shape == QUO_SHAPE_SCALAR;
  QuoChangeReader reader;
  QuoChange change;

  quo_replay_seek (replay, decision->event);

  const QuoTable *before = is_scalar ? NULL : quo_replay_table (replay, node, field);
  QuoTable *table = before != NULL
                      ? quo_table_copy (before)
                      : quo_table_new (quo_columns_count (spec->columns, QUO_MAX_COLUMNS));

  if (is_scalar)
    quo_table_set (table, 0, &(gint64){ quo_replay_scalar (replay, node, field) });
  quo_trace_changes (trace, decision->event, &reader);
  reader.end = reader.next + decision->change_bytes;
  while (quo_change_reader_next (&reader, &change))
    {
      if (change.field != field)
        continue;
      if (change.kind == QUO_CHANGE_SET)
        quo_table_set (table, 0, &change.value);
      else if (change.kind == QUO_CHANGE_ROW)
        quo_table_set (table, change.key, change.columns);
      else if (change.kind == QUO_CHANGE_REMOVE)
        quo_table_remove (table, change.key);
      else
        quo_table_truncate (table, change.kind == QUO_CHANGE_CLEAR ? G_MININT64 : change.key);
    }
  return table;
}

static gboolean
is_vector (const QuoTable *table, const char *text)
{
  g_auto (GStrv) counts = g_strsplit (text + 1, ",", -1);

  for (guint i = 0; counts[i] != NULL && g_ascii_isdigit (*counts[i]); i++)
    {
      const gint64 *row = quo_table_get (table, i);

      if (g_ascii_strtoll (counts[i], NULL, 10) != (row != NULL ? *row : 0))
        return FALSE;
    }
  return TRUE;
}

/* A missing row counts as zeros, unless compaction may have removed it from a log. */
static gboolean
is_cell (const QuoFieldSpec *field,
         const QuoTable *table,
         gint64 key,
         const char *column,
         gint64 value)
{
  const gint64 *row = quo_table_get (table, key);

  if (row == NULL)
    return value == 0 || (field->shape == QUO_SHAPE_LOG && quo_table_position (table, key) == 0);
  for (guint i = 0; i < QUO_MAX_COLUMNS; i++)
    if (g_strcmp0 (field->columns[i].id, column) == 0)
      return row[i] == value;
  return FALSE;
}

static gboolean
agrees (const QuoRuleScope *scope, QuoReplay *replay, const QuoOperandSpec *spec, gint64 value)
{
  const QuoDeclaration *declaration = quo_trace_declaration (scope->trace);
  gint64 number = 0;

  if (g_str_has_prefix (spec->field, "message."))
    return quo_scope_number (scope, spec->field, &number) && number == value;

  g_auto (GStrv) parts = g_strsplit_set (spec->field, "[]", 3);
  int field = quo_declaration_find_field (declaration, parts[0]);

  if (field < 0)
    return FALSE;

  g_autoptr (QuoTable) table
    = replay_field (replay, quo_execution_decision (scope->execution, scope->at),
                    quo_trace_node (scope->trace, scope->execution->step), field);

  if (spec->kind == QUO_OPERAND_VECTOR)
    return is_vector (table, scope->execution->texts->pdata[value]);
  if (parts[1] == NULL)
    return *quo_table_get (table, 0) == value;
  if (*parts[1] == '\0')
    return !quo_table_last (table, &number) || number == value;
  return quo_scope_number (scope, parts[1], &number)
         && is_cell (&declaration->fields[field], table, number, parts[2] + 1, value);
}

char *
check_fields (const QuoExecution *execution, QuoReplay *replay)
{
  QuoRuleScope scope = { quo_replay_trace (replay), execution, execution->n_earlier };

  for (; scope.at < execution->decisions->len; scope.at++)
    {
      const QuoDecision *decision = quo_execution_decision (execution, scope.at);
      const QuoOperandSpec *specs = quo_execution_operands (execution, decision->rule);
      const char *line = rule_text (&execution->algorithm->rules[decision->rule]);

      for (guint i = 0; i < decision->n_operands; i++)
        if (specs[i].id == NULL)
          return g_strdup_printf ("“%s” reports an undeclared operand", line);
        else if (specs[i].field != NULL
                 && !agrees (&scope, replay, &specs[i], decision->operands[i]))
          return g_strdup_printf ("“%s”: %s differs from %s", line, specs[i].id, specs[i].field);
    }
  return NULL;
}

static gboolean
compare (gint64 a, const char *comparison, gint64 b)
{
  if (*comparison == '!')
    return a != b;
  if (a == b)
    return strchr (comparison, '=') != NULL;
  return *comparison == (a < b ? '<' : '>');
}

/* Returns the operands of a test and the answers of its parts, or NULL if it has none. */
static char *
describe_inputs (const QuoExecution *execution, const QuoDecision *test)
{
  const QuoRuleSpec *rules = execution->algorithm->rules;
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < test->n_operands; i++)
    if (rules[test->rule].operands[i].kind >= QUO_OPERAND_VECTOR)
      g_string_append_printf (text, "%s\n", (char *) execution->texts->pdata[test->operands[i]]);
    else
      g_string_append_printf (text, "%" G_GINT64_FORMAT "\n", test->operands[i]);
  for (const QuoDecision *part = test - 1; rules[part->rule].parent == test->rule; part--)
    g_string_append_printf (text, "%u=%d\n", part->rule, part->answer);
  if (text->len == 0)
    return NULL;
  return g_strdup_printf ("%p %p %s", (gconstpointer) &rules[test->rule], execution->options,
                          text->str);
}

/* A comparison is evaluated again. Any other test must give equal answers to equal inputs, which
 * @known collects for one run. */
char *
check_answers (const QuoExecution *execution, GHashTable *known)
{
  quo_each (const QuoDecision, decision, execution->decisions)
    {
      const QuoRuleSpec *rule = &execution->algorithm->rules[decision->rule];
      gboolean expected = TRUE;

      if (decision->bug != NULL || decision->is_resumption)
        continue;
      if (rule->kind == QUO_RULE_TEST && decision->comparison != NULL)
        expected = compare (decision->operands[0], decision->comparison, decision->operands[1]);
      else if (rule->kind == QUO_RULE_TEST)
        {
          g_autofree char *inputs = describe_inputs (execution, decision);

          if (inputs == NULL)
            continue;
          if (!g_hash_table_contains (known, inputs))
            g_hash_table_insert (known, g_strdup (inputs), GINT_TO_POINTER (decision->answer));
          expected = GPOINTER_TO_INT (g_hash_table_lookup (known, inputs));
        }
      if (decision->answer != expected)
        return g_strdup_printf ("the answer to “%s” does not follow from its values",
                                rule_text (rule));
    }
  return NULL;
}
