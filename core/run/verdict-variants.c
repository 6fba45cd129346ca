/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Withdraws the verdicts on an imported trace that rest on a guess. See evidence/variants.h. */

#include "run/verdict-variants.h"

#include "base/gettext.h"
#include "evidence/variants.h"
#include "run/history.h"
#include "run/run-private.h"

/* What the groups so far say about one model. */
typedef struct
{
  QuoVerdict *group;      /* the best verdict of the current group */
  QuoVerdict *by_kind[3]; /* the first group's verdict of each QuoVerdictKind */
  QuoVerdict *vacuous;    /* that of a group without anything to check */
} Tally;

static QuoVerdict *
new_undecided (QuoModel model, QuoReason reason, const char *sentence)
{
  QuoVerdict *verdict = quo_verdict_new (model, QUO_VERDICT_UNDECIDED, reason);

  g_free (verdict->sentence);
  verdict->sentence = g_strdup (sentence);

  return verdict;
}

/* Takes @verdict, which inherits the bounds and assumptions of the one that it replaces. */
static void
replace (QuoVerdict **slot, QuoVerdict *verdict)
{
  g_autoptr (QuoVerdict) old = *slot;
  guint32 n_operations = old->n_checked + old->n_ignored;

  g_clear_pointer (&verdict->assumptions, g_ptr_array_unref);
  verdict->assumptions = g_steal_pointer (&old->assumptions);
  verdict->within = old->within;
  verdict->n_versions = old->n_versions;
  verdict->n_ignored = n_operations - MIN (verdict->n_checked, n_operations);
  *slot = verdict;
}

static guint32
find_call (const QuoOperations *o, QuoTime time)
{
  guint32 low = 0;
  guint32 high = o->n;

  while (high - low > 1)
    {
      guint32 middle = low + (high - low) / 2;

      if (o->called_at[middle] <= time)
        low = middle;
      else
        high = middle;
    }

  return low;
}

/* Makes a verdict on a path through a diagram refer to the operations of the whole diagram. */
static void
translate (QuoRun *self, QuoRun *path, const GArray *origins, QuoVerdict *verdict)
{
  QuoHistory *history = quo_run_history (self);
  const QuoOperations *o = quo_history_operations (quo_run_history (path));
  g_autofree guint32 *operations = g_new0 (guint32, o->n + 1);

  for (guint32 i = 0; i < o->n && origins->len > 0; i++)
    operations[i] = find_call (quo_history_operations (history),
                               g_array_index (origins, QuoTime,
                                              o->called_at[i] / quo_run_evidence (self)->step));
  quo_verdict_translate (verdict, operations);
  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].kind != QUO_EDGE_SESSION && verdict->edges[i].kind != QUO_EDGE_REAL_TIME)
      verdict->edges[i].key
        = quo_history_lookup (history,
                              quo_history_text (quo_run_history (path), verdict->edges[i].key));
}

static int
merit (const QuoVerdict *verdict)
{
  if (verdict == NULL)
    return 0;
  if (verdict->kind == QUO_VERDICT_VIOLATED)
    return 1;

  return verdict->kind == QUO_VERDICT_UNDECIDED ? 2 : 3;
}

/* Checks the models that do not hold in the variant's group yet. */
static void
check_variant (QuoRun *self,
               const QuoTraceVariant *variant,
               const QuoVerdictQuery *query,
               Tally *tallies)
{
  QuoVerdict *verdicts[QUO_N_MODELS] = { NULL };
  g_autoptr (QuoRun) run = NULL;
  QuoVerdictQuery rest = *query;

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if (tallies[model].group != NULL && tallies[model].group->kind == QUO_VERDICT_HOLDS)
      rest.models &= ~QUO_MODEL_BIT (model);
  if (rest.models == 0)
    return;
  run = quo_run_new_from_evidence (quo_evidence_ref (variant->evidence));
  run->overrides = self->overrides;
  query->answer (run, &rest, verdicts);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      g_autoptr (QuoVerdict) verdict = verdicts[model];

      if (merit (verdict) <= merit (tallies[model].group))
        continue;
      if (variant->origins != NULL)
        translate (self, run, variant->origins, verdict);
      g_clear_pointer (&tallies[model].group, quo_verdict_free);
      tallies[model].group = g_steal_pointer (&verdict);
    }
}

static void
close_group (Tally *tally)
{
  g_autoptr (QuoVerdict) verdict = g_steal_pointer (&tally->group);
  QuoVerdict **slot;

  if (verdict == NULL)
    return;
  slot = &tally->by_kind[verdict->kind];
  if (verdict->reason == QUO_REASON_NO_OPERATIONS || verdict->reason == QUO_REASON_NO_READS)
    slot = &tally->vacuous;
  if (*slot == NULL)
    *slot = g_steal_pointer (&verdict);
}

static void
conclude_skew (const Tally *tally, QuoVerdict **verdict)
{
  QuoVerdictKind kind = (*verdict)->kind;

  if (kind == QUO_VERDICT_UNDECIDED
      || (tally->by_kind[QUO_VERDICT_UNDECIDED] == NULL
          && tally->by_kind[kind == QUO_VERDICT_HOLDS ? QUO_VERDICT_VIOLATED : QUO_VERDICT_HOLDS]
               == NULL))
    return;
  replace (verdict,
           new_undecided ((*verdict)->model, QUO_REASON_CLOCK_SKEW,
                          kind == QUO_VERDICT_HOLDS
                            ? _ ("The model holds with the timestamps shown, but this is not "
                                 "confirmed when the clock correction is changed or removed")
                            : _ ("The model is violated with the timestamps shown, but this is not "
                                 "confirmed when the clock correction is changed or removed")));
}

/* Returns: (transfer full): the verdict on all paths through a diagram */
static QuoVerdict *
conclude_branches (const QuoTraceVariants *variants, Tally *tally, QuoModel model)
{
  QuoVerdict **holds = &tally->by_kind[QUO_VERDICT_HOLDS];
  QuoVerdict **violated = &tally->by_kind[QUO_VERDICT_VIOLATED];
  g_autofree char *sentence = NULL;

  if (variants->lacks_groups || (*violated != NULL && variants->lacks_orders))
    sentence = g_strdup_printf (_ ("There are too many combinations of branches to check, starting "
                                   "at line %u"),
                                variants->line);
  else if (*violated != NULL && (*holds != NULL || tally->vacuous != NULL))
    /* Translators: the second part is a sentence that describes a violation. */
    sentence = g_strdup_printf (_ ("The verdict depends on which branches are taken, starting at "
                                   "line %u. One path has a violation: %s"),
                                variants->line, (*violated)->sentence);
  if (sentence != NULL)
    return new_undecided (model, QUO_REASON_BRANCH, sentence);
  if (tally->by_kind[QUO_VERDICT_UNDECIDED] != NULL)
    return g_steal_pointer (&tally->by_kind[QUO_VERDICT_UNDECIDED]);
  if (*holds == NULL && *violated == NULL)
    return g_steal_pointer (&tally->vacuous);

  return *holds != NULL ? g_steal_pointer (holds) : g_steal_pointer (violated);
}

static void
conclude (QuoRun *self, Tally *tally, QuoVerdict **verdict)
{
  const QuoTraceVariants *variants = quo_evidence_variants (self->evidence);
  QuoModel model = (*verdict)->model;

  if (variants->doubt == QUO_DOUBT_SKEW)
    conclude_skew (tally, verdict);
  else if (variants->doubt == QUO_DOUBT_BRANCHES)
    replace (verdict, conclude_branches (variants, tally, model));
  else if (variants->doubt == QUO_DOUBT_TRUNCATED)
    replace (verdict, new_undecided (model, QUO_REASON_CUT_SHORT,
                                     _ ("The trace is incomplete, so operations may be missing")));
  for (gsize i = 0; i < G_N_ELEMENTS (tally->by_kind); i++)
    g_clear_pointer (&tally->by_kind[i], quo_verdict_free);
  g_clear_pointer (&tally->vacuous, quo_verdict_free);
}

static void
compare_variants (QuoRun *self, const QuoVerdictQuery *query, QuoVerdict *verdicts[QUO_N_MODELS])
{
  const QuoTraceVariants *variants = quo_evidence_variants (self->evidence);
  Tally tallies[QUO_N_MODELS] = { 0 };

  for (guint i = 0; variants->doubt != QUO_DOUBT_NONE && i < variants->items->len; i++)
    {
      const QuoTraceVariant *variant = &g_array_index (variants->items, QuoTraceVariant, i);

      check_variant (self, variant, query, tallies);
      if (i + 1 == variants->items->len || variant[1].group != variant->group)
        for (QuoModel model = 0; model < QUO_N_MODELS; model++)
          close_group (&tallies[model]);
    }
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if ((query->models & QUO_MODEL_BIT (model)) != 0)
      conclude (self, &tallies[model], &verdicts[model]);
}

/* An export records the doubt of its original, but has none of the variants that resolve it. */
static void
apply_assumptions (QuoRun *self, QuoVerdict **verdict)
{
  static const struct
  {
    QuoVariantDoubt doubt;
    QuoReason reason;
    const char *sentence;
  } exports[] = {
    { QUO_DOUBT_SKEW, QUO_REASON_CLOCK_SKEW,
      N_ ("This file was exported from a trace with clock skew; check the original trace "
          "instead") },
    { QUO_DOUBT_BRANCHES, QUO_REASON_BRANCH,
      N_ ("This file was exported from a diagram with branches; check the original diagram "
          "instead") },
    { QUO_DOUBT_TRUNCATED, QUO_REASON_CUT_SHORT,
      N_ ("This file was exported from an incomplete trace, so operations may be missing") },
  };
  QuoHistory *history = quo_run_history (self);
  QuoModel model = (*verdict)->model;
  QuoVariantDoubt own
    = self->evidence != NULL ? quo_evidence_variants (self->evidence)->doubt : QUO_DOUBT_NONE;

  for (gsize i = 0; i < G_N_ELEMENTS (exports); i++)
    if (exports[i].doubt != own && quo_history_assumes (history, quo_doubt_ids[exports[i].doubt]))
      replace (verdict, new_undecided (model, exports[i].reason, _ (exports[i].sentence)));
  if ((*verdict)->within > 0 && quo_history_assumes (history, QUO_ASSUME_NO_TIMESTAMPS))
    replace (verdict, new_undecided (model, QUO_REASON_NO_TIMESTAMPS,
                                     _ ("A time bound cannot be checked without timestamps")));
}

/* Answers @query for the run, and for each variant of an imported trace. */
void
quo_run_decide (QuoRun *self, const QuoVerdictQuery *query, QuoVerdict *ret_verdicts[QUO_N_MODELS])
{
  QUO_IN_RUN_LANGUAGE (self);

  query->answer (self, query, ret_verdicts);
  if (self->evidence != NULL)
    compare_variants (self, query, ret_verdicts);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if ((query->models & QUO_MODEL_BIT (model)) != 0)
      apply_assumptions (self, &ret_verdicts[model]);
}
