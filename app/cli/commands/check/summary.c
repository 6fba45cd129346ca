/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reports the model that decides the exit status, and then the weakest models that are violated,
 * the strongest that hold, and the undecided ones. */

#include "cli/report/summary.h"
#include "base/each.h"
#include "cli/report/outcomes.h"
#include "run/blame.h"
#include "run/exercised.h"

/* Fewer operations of a kind may all fail on purpose. */
#define ATTEMPTS_MIN 5

/* Whether @verdict follows from another one of its kind. The first is stated in any case. */
static gboolean
is_implied (GPtrArray *verdicts, const QuoVerdict *verdict)
{
  quo_each_pointer (const QuoVerdict, other, verdicts)
    if (verdict != verdicts->pdata[0] && other != verdict && other->kind == verdict->kind
        && (verdict->kind == QUO_VERDICT_HOLDS ? quo_model_implies (other->model, verdict->model)
                                               : quo_model_implies (verdict->model, other->model)))
      return verdict->kind != QUO_VERDICT_UNDECIDED;

  return FALSE;
}

static void
append_model (GString *list, const QuoVerdict *verdict)
{
  g_autofree char *bound = quo_verdict_bound_text (verdict);

  g_string_append_printf (list, "%s%s", list->len > 0 ? ", " : "",
                          quo_model_spec (verdict->model)->id);
  if (bound != NULL)
    g_string_append_printf (list, " (%s)", bound);
}

/* Prints one entry for all the verdicts of @kind that have the same explanation. */
static void
print_groups (QuoRun *run, GPtrArray *verdicts, QuoVerdictKind kind)
{
  g_autoptr (GPtrArray) rest = g_ptr_array_new ();
  g_autoptr (GHashTable) causes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  quo_each_pointer (QuoVerdict, verdict, verdicts)
    if (verdict->kind == kind && !is_implied (verdicts, verdict))
      g_ptr_array_add (rest, verdict);
  while (rest->len > 0)
    {
      const QuoVerdict *first = rest->pdata[0];
      g_autoptr (GString) models = g_string_new (NULL);
      g_autoptr (QuoBlame) blame = kind == QUO_VERDICT_VIOLATED ? quo_run_blame (run, first) : NULL;

      for (guint i = 0; i < rest->len;)
        if (g_str_equal (((const QuoVerdict *) rest->pdata[i])->sentence, first->sentence))
          append_model (models, g_ptr_array_remove_index (rest, i));
        else
          i++;
      if (kind == QUO_VERDICT_VIOLATED)
        quo_cli_item ("✗ ", _ ("Violated: %s"), models->str);
      else
        quo_cli_item ("? ", _ ("Undecided: %s"), models->str);
      quo_cli_item ("  ", "%s", first->sentence);
      if (blame != NULL && g_hash_table_add (causes, g_strdup (blame->sentence)))
        quo_cli_item ("  ", _ ("Cause: %s"), blame->sentence);
    }
}

/* A model can hold only because a kind of operation never took effect. Jepsen's “stats” checker
 * rejects such a history. */
static void
print_unsuccessful (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  guint n_all[QUO_N_OPERATION_KINDS] = { 0 }, n_ok[QUO_N_OPERATION_KINDS] = { 0 };

  for (guint32 i = 0; i < o->n; i++)
    {
      n_all[o->kind[i] == QUO_OPERATION_DIFFERS ? QUO_OPERATION_CAS : o->kind[i]]++;
      n_ok[o->kind[i]] += o->outcome[i] == QUO_OUTCOME_OK ? 1 : 0;
    }
  for (guint kind = 0; kind < QUO_N_OPERATION_KINDS; kind++)
    if (n_all[kind] >= ATTEMPTS_MIN && n_ok[kind] == 0)
      quo_cli_item ("! ",
                    ngettext ("None of the %u “%s” operation succeeded",
                              "None of the %u “%s” operations succeeded", n_all[kind]),
                    n_all[kind], quo_operation_ids[kind]);
}

/* @verdicts: (element-type QuoVerdict): on all the models that apply, the deciding one first */
void
quo_cli_summarize_verdicts (QuoRun *run, GPtrArray *verdicts)
{
  g_autoptr (GString) stronger = g_string_new (NULL);
  gboolean is_undecided = ((const QuoVerdict *) verdicts->pdata[0])->kind == QUO_VERDICT_UNDECIDED;

  if (is_undecided)
    print_groups (run, verdicts, QUO_VERDICT_UNDECIDED);
  print_groups (run, verdicts, QUO_VERDICT_VIOLATED);
  quo_each_pointer (const QuoVerdict, verdict, verdicts)
    if (verdict->kind == QUO_VERDICT_VIOLATED && is_implied (verdicts, verdict))
      append_model (stronger, verdict);
  if (stronger->len > 0)
    quo_cli_item ("✗ ", _ ("Therefore also violated: %s"), stronger->str);
  quo_each_pointer (const QuoVerdict, verdict, verdicts)
    if (verdict->kind == QUO_VERDICT_HOLDS && !is_implied (verdicts, verdict))
      {
        g_autofree char *scope = quo_cli_verdict_scope (verdict);
        const QuoModelSpec *spec = quo_model_spec (verdict->model);
        const char *gap = quo_history_explain_unexercised (quo_run_history (run), verdict->model);

        if (gap != NULL && quo_verdict_needs_reads (verdict))
          quo_cli_item ("– ", _ ("Holds trivially: %s, because %s"), spec->id, gap);
        else if (spec->n_implied > 0)
          quo_cli_item ("✓ ", _ ("Holds: %s and the models that it implies (%s)"), spec->id, scope);
        else
          quo_cli_item ("✓ ", _ ("Holds: %s (%s)"), spec->id, scope);
      }
  if (!is_undecided)
    print_groups (run, verdicts, QUO_VERDICT_UNDECIDED);
  print_unsuccessful (quo_run_history (run));
}
