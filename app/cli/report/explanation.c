/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The output of "check --explain". */

#include "cli/report/explanation.h"

#include "base/each.h"
#include "check/explanation.h"
#include "cli/cli.h"
#include "cli/output/json.h"
#include "evidence/variants.h"
#include "history/origin.h"

static QuoExplanation *
explain (QuoRun *run, const QuoVerdict *verdict, const QuoLimits *limits, gboolean *ret_is_partial)
{
  g_autoptr (QuoWatchdog) watchdog = quo_watchdog_new (limits, NULL, NULL);
  QuoExplanation *explanation;
  QuoCheckOptions options;

  quo_run_check_options (run, &options);
  options.is_cancelled = quo_watchdog_flag (watchdog);
  explanation = quo_explanation_new (quo_run_history (run), verdict, &options);
  *ret_is_partial = g_atomic_int_get (options.is_cancelled) != 0;

  return explanation;
}

/* Files without times have ranks in their place. */
static char *
describe_time (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *call = NULL;
  g_autofree char *end = NULL;

  /* An event without a timestamp has its rank as its time. The first rank is also a real time. */
  if ((o->called_at[operation] == (QuoTime) o->call[operation]
       && (o->end[operation] == QUO_RANK_NEVER
           || o->returned_at[operation] == (QuoTime) o->end[operation]))
      || quo_history_assumes (history, QUO_ASSUME_NO_TIMESTAMPS))
    return g_strdup ("");

  /* Timestamps that count from an epoch would all look the same. */
  QuoTime origin = o->called_at[0] > QUO_SECOND * 86400 * 365 ? o->called_at[0] : 0;

  call = quo_time_format_short (o->called_at[operation] - origin, 6);
  end = o->end[operation] != QUO_RANK_NEVER
          ? quo_time_format_short (o->returned_at[operation] - origin, 6)
          : g_strdup ("…");

  return g_strdup_printf ("  (%s – %s)", call, end);
}

/* Takes @name. */
static void
print_operation (QuoHistory *history, char *name, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree char *source = quo_describe_source (history, operation);
  g_autofree char *steps = quo_describe_steps (history, operation);
  g_autofree char *time = describe_time (history, operation);
  const char *outcome = o->outcome[operation] == QUO_OUTCOME_REFUSED   ? _ ("failed")
                        : o->outcome[operation] == QUO_OUTCOME_UNKNOWN ? _ ("indeterminate")
                                                                       : "";

  quo_cli_line ("  %s  %s%s%s: %s%s", name, source, *outcome != '\0' ? ", " : "", outcome, steps,
                time);
  g_free (name);
}

static void
print_dependencies (QuoHistory *history, const QuoExplanation *explanation)
{
  for (guint i = 0; i < explanation->transactions->len; i++)
    {
      guint32 transaction = g_array_index (explanation->transactions, guint32, i);

      print_operation (history, quo_name_transaction (history, transaction, i), transaction);
    }
  for (guint i = 0; i < explanation->dependencies->len; i++)
    {
      const QuoDependency *each = &g_array_index (explanation->dependencies, QuoDependency, i);
      g_autofree char *from = quo_name_transaction (history, each->edge.from, each->from);
      g_autofree char *to = quo_name_transaction (history, each->edge.to, each->to);

      quo_cli_line ("  %s → %s  %s  %s", from, to, quo_edge_ids[each->edge.kind], each->sentence);
    }
  if (explanation->conclusion != NULL)
    quo_cli_line ("  %s", explanation->conclusion);
}

static void
print_operations (QuoHistory *history, const QuoVerdict *verdict, const QuoExplanation *explanation)
{
  const GArray *shown = explanation->operations;
  gboolean has_edges = !explanation->is_cropped && explanation->refutation == NULL;

  for (guint i = 0; i < shown->len; i++)
    print_operation (history, g_strdup_printf ("#%u", g_array_index (shown, guint32, i)),
                     g_array_index (shown, guint32, i));
  for (guint32 i = 0; i < verdict->n_edges && has_edges; i++)
    quo_cli_line ("  #%u → #%u  %s", verdict->edges[i].from, verdict->edges[i].to,
                  quo_edge_ids[verdict->edges[i].kind]);
}

static void
append_case (GString *text, QuoHistory *history, const QuoProofCase *self, guint *number)
{
  if (self->heading != NULL)
    g_string_append_printf (text, "  \t%s\n", self->heading);
  g_string_append (text, "  \t");
  g_string_append_printf (text, _ ("Cycle: %s"), self->cycle);
  g_string_append_c (text, '\n');
  for (guint i = 0; i < self->arrows->len; i++)
    {
      const QuoProofArrow *arrow = &g_array_index (self->arrows, QuoProofArrow, i);
      g_autofree char *ends
        = quo_classroom_join_operations (history, (guint32[]){ arrow->from, arrow->to }, 2);

      if (i < self->n_cycle)
        g_string_append_printf (text, "  %u. \t%s: %s\n", ++*number, ends, arrow->sentence);
      else if (arrow->sentence != NULL)
        {
          g_string_append (text, "  - \t");
          g_string_append_printf (text, _ ("Supporting step %s: %s"), ends, arrow->sentence);
          g_string_append_c (text, '\n');
        }
    }
}

/* Returns: (transfer full): the cycles of @refutation, as lines of a lead, a tab and a paragraph */
GString *
quo_cli_describe_cycles (QuoHistory *history, const QuoRefutation *refutation)
{
  GString *text = g_string_new (NULL);
  guint number = 0;

  quo_each (const QuoProofCase, each, refutation->cases)
    append_case (text, history, each, &number);
  return text;
}

/* A weaker model is often ruled out by the same cycles, which are then not repeated. */
static void
print_refutation (QuoHistory *history, const QuoRefutation *refutation, GHashTable *printed)
{
  g_autoptr (GString) text = quo_cli_describe_cycles (history, refutation);

  if (text->len > 0 && !g_hash_table_add (printed, g_strdup (text->str)))
    {
      quo_cli_item ("  ", "%s %s", _ ("The same arrows as above apply."), refutation->conclusion);
      return;
    }

  g_auto (GStrv) lines = g_strsplit (text->str, "\n", -1);

  for (guint i = 0; lines[i] != NULL && *lines[i] != '\0'; i++)
    {
      g_auto (GStrv) parts = g_strsplit (lines[i], "\t", 2);

      quo_cli_item (parts[0], "%s", parts[1]);
    }
  quo_cli_item ("  ", "%s", refutation->conclusion);
}

/* @verdict is a violation. @printed is a set of strings, which remembers the reasons for an exercise;
 * it may be NULL for other histories. */
void
quo_cli_print_explanation (QuoRun *run,
                           const QuoVerdict *verdict,
                           const QuoLimits *limits,
                           GHashTable *printed)
{
  QuoHistory *history = quo_run_history (run);
  g_autoptr (QuoBlame) blame = quo_run_blame (run, verdict);
  gboolean is_partial;
  g_autoptr (QuoExplanation) explanation = explain (run, verdict, limits, &is_partial);
  g_auto (GStrv) notes = quo_explanation_notes (explanation, history);

  quo_cli_line ("%s", "");
  quo_cli_line ("%s", explanation->title);
  if (explanation->refutation != NULL && !is_partial)
    {
      if (explanation->refutation->kind == QUO_REFUTED_BY_SEARCH)
        print_operations (history, verdict, explanation);
      print_refutation (history, explanation->refutation, printed);
      return;
    }
  if (explanation->transactions->len > 0)
    print_dependencies (history, explanation);
  else
    print_operations (history, verdict, explanation);
  for (guint i = 0; notes[i] != NULL; i++)
    quo_cli_line ("  %s", notes[i]);
  if (is_partial)
    quo_cli_line ("  %s", _ ("The time or memory limit was reached, so details may be missing."));
  if (blame != NULL)
    quo_cli_line ("  %s", blame->sentence);
}

/* @verdict holds, and has a serial order. */
void
quo_cli_print_order (QuoRun *run, const QuoVerdict *verdict)
{
  QuoHistory *history = quo_run_history (run);

  for (guint32 i = 0; i < verdict->n_order; i++)
    print_operation (history,
                     quo_history_parts (history)->n > 0
                       ? quo_name_transaction (history, verdict->order[i], i)
                       : g_strdup_printf (" %u", i + 1),
                     verdict->order[i]);
}

/* Scalars are strings, the empty value is null, and lists are arrays. */
static void
add_value (JsonBuilder *json, QuoHistory *history, QuoValue value)
{
  const QuoValue *elements;
  guint32 n;

  if (value == QUO_VALUE_NONE || value == QUO_VALUE_UNKNOWN)
    json_builder_add_null_value (json);
  else if ((value & QUO_VALUE_LIST) == 0)
    json_builder_add_string_value (json, quo_history_text (history, value));
  else
    {
      elements = quo_history_list (history, value, &n);
      json_builder_begin_array (json);
      for (guint32 i = 0; i < n; i++)
        add_value (json, history, elements[i]);
      json_builder_end_array (json);
    }
}

static void
add_values (JsonBuilder *json, QuoHistory *history, const char *name, const GArray *values)
{
  quo_cli_json_begin_array (json, name);
  for (guint i = 0; i < values->len; i++)
    add_value (json, history, g_array_index (values, QuoValue, i));
  json_builder_end_array (json);
}

static void
add_operation_members (JsonBuilder *json, QuoHistory *history, guint32 operation)
{
  const QuoOrigin *origin = quo_history_origin (history, operation);
  g_autofree char *text = quo_history_operation_text (history, operation);

  quo_cli_json_int (json, "operation", operation);
  quo_cli_json_text (json, "text", text);
  if (origin != NULL)
    quo_cli_json_int (json, "line", origin->line);
  if (origin != NULL && origin->index != QUO_ORIGIN_NO_INDEX)
    quo_cli_json_int (json, "index", origin->index);
}

static void
add_operations (JsonBuilder *json,
                QuoHistory *history,
                const char *name,
                const guint32 *operations,
                guint32 n)
{
  quo_cli_json_begin_array (json, name);
  for (guint32 i = 0; i < n; i++)
    {
      json_builder_begin_object (json);
      add_operation_members (json, history, operations[i]);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

/* @dependency: (nullable) */
static void
add_edge (JsonBuilder *json,
          QuoHistory *history,
          const QuoEdge *edge,
          const QuoDependency *dependency)
{
  json_builder_begin_object (json);
  quo_cli_json_int (json, "from", edge->from);
  quo_cli_json_int (json, "to", edge->to);
  quo_cli_json_text (json, "kind", quo_edge_ids[edge->kind]);
  if (edge->kind >= QUO_EDGE_WR)
    add_value (json_builder_set_member_name (json, "key"), history, edge->key);
  if (edge->kind >= QUO_EDGE_WR && dependency != NULL)
    {
      add_value (json_builder_set_member_name (json, "from-value"), history,
                 dependency->from_value);
      add_value (json_builder_set_member_name (json, "to-value"), history, dependency->to_value);
    }
  if (dependency != NULL)
    quo_cli_json_text (json, "sentence", dependency->sentence);
  json_builder_end_object (json);
}

static void
add_counts (JsonBuilder *json, const GArray *counts)
{
  quo_cli_json_begin_array (json, "anomalies");
  for (guint i = 0; i < counts->len; i++)
    {
      const QuoAnomalyCount *count = &g_array_index (counts, QuoAnomalyCount, i);

      json_builder_begin_object (json);
      quo_cli_json_text (json, "anomaly", count->id);
      quo_cli_json_text (json, "name", count->name);
      quo_cli_json_int (json, "count", count->count);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
}

static void
add_impasse (JsonBuilder *json, QuoHistory *history, const QuoImpasse *impasse)
{
  quo_cli_json_begin_object (json, "first-failure");
  add_operation_members (json, history, impasse->operation);
  if (impasse->values != NULL)
    {
      add_values (json, history, "possible-values", impasse->values);
      quo_cli_json_bool (json, "possible-values-complete", impasse->is_complete);
    }
  add_operations (json, history, "neighbors", (gconstpointer) impasse->neighbors->data,
                  impasse->neighbors->len);
  json_builder_end_object (json);
}

/* Leaves the member out for QUO_NO_OPERATION. */
static void
add_reference (JsonBuilder *json, const char *name, guint32 operation)
{
  if (operation != QUO_NO_OPERATION)
    quo_cli_json_int (json, name, operation);
}

static void
add_arrow (JsonBuilder *json, const QuoProofArrow *arrow)
{
  json_builder_begin_object (json);
  quo_cli_json_int (json, "from", arrow->from);
  quo_cli_json_int (json, "to", arrow->to);
  quo_cli_json_text (json, "kind", arrow->is_supposed ? "condition" : quo_edge_ids[arrow->kind]);
  add_reference (json, "read", arrow->read);
  quo_cli_json_begin_array (json, "premise");
  quo_each (const guint, index, arrow->premise)
    json_builder_add_int_value (json, *index);
  json_builder_end_array (json);
  if (arrow->sentence != NULL)
    quo_cli_json_text (json, "sentence", arrow->sentence);
  json_builder_end_object (json);
}

static void
add_case (JsonBuilder *json, const QuoProofCase *self)
{
  json_builder_begin_object (json);
  quo_cli_json_begin_array (json, "conditions");
  quo_each (const QuoProofCondition, condition, self->conditions)
    {
      json_builder_begin_object (json);
      add_reference (json, "from", condition->from);
      add_reference (json, "to", condition->to);
      json_builder_end_object (json);
    }
  json_builder_end_array (json);
  quo_cli_json_int (json, "cycle-length", self->n_cycle);
  quo_cli_json_begin_array (json, "arrows");
  quo_each (const QuoProofArrow, arrow, self->arrows)
    add_arrow (json, arrow);
  json_builder_end_array (json);
  json_builder_end_object (json);
}

static void
add_refutation (JsonBuilder *json, QuoHistory *history, const QuoExplanation *explanation)
{
  const QuoRefutation *self = explanation->refutation;

  quo_cli_json_begin_object (json, "refutation");
  quo_cli_json_text (json, "kind", quo_refutation_ids[self->kind]);
  if (self->observer != G_MAXUINT32)
    quo_cli_json_text (json, "observer", quo_history_process_label (history, self->observer));
  add_operations (json, history, "operations", (gconstpointer) explanation->operations->data,
                  explanation->operations->len);
  quo_cli_json_begin_array (json, "cases");
  quo_each (const QuoProofCase, each, self->cases)
    add_case (json, each);
  json_builder_end_array (json);
  quo_cli_json_text (json, "conclusion", self->conclusion);
  json_builder_end_object (json);
}

static void
add_violation (JsonBuilder *json, QuoRun *run, const QuoVerdict *verdict, const QuoLimits *limits)
{
  QuoHistory *history = quo_run_history (run);
  gboolean is_partial;
  g_autoptr (QuoExplanation) explanation = explain (run, verdict, limits, &is_partial);
  const GArray *dependencies = explanation->dependencies;

  quo_cli_json_text (json, "title", explanation->title);
  if (is_partial)
    quo_cli_json_bool (json, "partial", TRUE);
  add_operations (json, history, "operations", verdict->operations, verdict->n_operations);
  quo_cli_json_begin_array (json, "edges");
  for (guint32 i = 0; i < verdict->n_edges; i++)
    add_edge (json, history, &verdict->edges[i],
              i < dependencies->len ? &g_array_index (dependencies, QuoDependency, i) : NULL);
  json_builder_end_array (json);
  if (explanation->transactions->len > 0)
    {
      add_operations (json, history, "transactions",
                      (gconstpointer) explanation->transactions->data,
                      explanation->transactions->len);
      add_counts (json, explanation->counts);
    }
  if (explanation->refutation != NULL)
    add_refutation (json, history, explanation);
  if (explanation->impasse.operation != QUO_NO_OPERATION)
    add_impasse (json, history, &explanation->impasse);
  if (explanation->n_keys > 0)
    {
      add_values (json, history, "failing-keys", explanation->failing_keys);
      quo_cli_json_int (json, "n-keys", explanation->n_keys);
      quo_cli_json_int (json, "n-undecided-keys", explanation->n_undecided_keys);
    }
}

/* Adds the details of a violation, or the order that proves a model, to the current object. */
void
quo_cli_json_explanation (JsonBuilder *json,
                          QuoRun *run,
                          const QuoVerdict *verdict,
                          const QuoLimits *limits)
{
  if (verdict->kind == QUO_VERDICT_VIOLATED)
    add_violation (json, run, verdict, limits);
  if (verdict->kind != QUO_VERDICT_HOLDS || verdict->order == NULL)
    return;

  quo_cli_json_begin_array (json, "order");
  for (guint32 i = 0; i < verdict->n_order; i++)
    json_builder_add_int_value (json, verdict->order[i]);
  json_builder_end_array (json);
}
