/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the verdicts that depend on the default of a convention or on a line that may be truncated,
 * by checking the history again under the opposite assumption. */

#include "check/sensitivity.h"

#include "base/gettext.h"
#include "history/origin.h"

/* Prefers the culprit of the violation, and then its other operations. */
static guint32
find_operation (QuoHistory *history, const QuoVerdict *violation, QuoAssumed assumed)
{
  guint32 first = 0;

  if (violation->culprit != QUO_NO_OPERATION
      && quo_history_rests_on (history, violation->culprit, assumed))
    return violation->culprit;
  for (guint32 i = violation->n_operations; i-- > 0;)
    if (quo_history_rests_on (history, violation->operations[i], assumed))
      return violation->operations[i];
  while (!quo_history_rests_on (history, first, assumed))
    first++;

  return first;
}

static void
warn (QuoHistory *history, QuoAssumed assumed, QuoVerdict *verdict, const QuoVerdict *other)
{
  gboolean holds = verdict->kind == QUO_VERDICT_HOLDS;
  guint32 operation = find_operation (history, holds ? other : verdict, assumed);
  const char *model = quo_model_spec (verdict->model)->id;
  g_autofree char *origin = quo_history_origin_text (history, operation);
  g_autofree char *process
    = quo_history_process_text (history, quo_history_operations (history)->process[operation]);
  g_autofree char *text = NULL;

  if (assumed == QUO_ASSUMED_FAILED_CAS)
    text = g_strdup_printf (_ ("With “--failed-cas ignored”, “%s” holds. The violation depends on "
                               "the assumption that the failed compare-and-set by %s (%s) found an "
                               "unexpected value."),
                            model, process, origin);
  else if (holds)
    text = g_strdup_printf (_ ("With “--nil-reads empty”, “%s” is violated, because %s read nil "
                               "(%s). That read was ignored, but it may indicate a lost write."),
                            model, process, origin);
  else
    text = g_strdup_printf (_ ("With “--nil-reads unknown”, “%s” holds. The violation depends on "
                               "the assumption that the key was empty when %s read nil (%s)."),
                            model, process, origin);
  quo_assumptions_add (&verdict->assumptions, QUO_SENSITIVE_ID, text);
}

/* Returns the bits of the models whose verdict is of @kind. */
guint32
quo_models_with_verdict (QuoVerdict *verdicts[QUO_N_MODELS], QuoVerdictKind kind)
{
  guint32 models = 0;

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if (verdicts[model] != NULL && verdicts[model]->kind == kind)
      models |= QUO_MODEL_BIT (model);

  return models;
}

/* Replaces each violation with one that does not need the last line, or else withdraws it. */
static void
check_last_line (QuoHistory *history,
                 const QuoCheckOptions *options,
                 QuoVerdict *verdicts[QUO_N_MODELS])
{
  guint32 models = quo_models_with_verdict (verdicts, QUO_VERDICT_VIOLATED);
  g_autoptr (QuoHistory) other
    = models != 0 ? quo_history_reinterpret (history, QUO_ASSUMED_WHOLE_LINE) : NULL;
  QuoVerdict *others[QUO_N_MODELS];

  if (other == NULL)
    return;
  quo_check_models (other, models, options, others);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      g_autoptr (QuoVerdict) first = others[model] != NULL ? verdicts[model] : NULL;
      g_autoptr (QuoVerdict) second = others[model];

      if (second == NULL)
        continue;
      if (second->kind == QUO_VERDICT_VIOLATED)
        {
          verdicts[model] = g_steal_pointer (&second);
          continue;
        }
      verdicts[model] = quo_verdict_new (model, QUO_VERDICT_UNDECIDED, QUO_REASON_CUT_SHORT);
      verdicts[model]->n_ignored = quo_history_operations (history)->n;
      verdicts[model]->within = first->within;
      verdicts[model]->n_versions = first->n_versions;
      g_free (verdicts[model]->sentence);
      /* Translators: the argument is a sentence that describes a violation. */
      verdicts[model]->sentence
        = g_strdup_printf (_ ("The last line may be truncated. If that line is complete, the model "
                              "is violated. %s"),
                           first->sentence);
    }
}

static void
check_convention (QuoHistory *history,
                  QuoAssumed assumed,
                  const QuoCheckOptions *options,
                  QuoVerdict *verdicts[QUO_N_MODELS])
{
  /* An observation can only turn "holds" into "violated". */
  gboolean observes
    = assumed == QUO_ASSUMED_FAILED_CAS
      || quo_history_conventions (history)->choice[QUO_CONVENTION_NIL_READS] == QUO_READING_YES;
  QuoVerdictKind at_risk = observes ? QUO_VERDICT_VIOLATED : QUO_VERDICT_HOLDS;
  QuoCheckOptions other_options = *options;
  g_autoptr (QuoHistory) other = NULL;
  QuoVerdict *others[QUO_N_MODELS];
  guint32 models = quo_models_with_verdict (verdicts, at_risk);

  other = models != 0 ? quo_history_reinterpret (history, assumed) : NULL;
  if (other == NULL)
    return;

  other_options.explains = !observes;
  quo_check_models (other, models, &other_options, others);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      g_autoptr (QuoVerdict) verdict = others[model];

      if (verdict != NULL && verdict->kind != at_risk && verdict->kind != QUO_VERDICT_UNDECIDED)
        warn (history, assumed, verdicts[model], verdict);
    }
}

/**
 * quo_check_sensitivity:
 * @history: a history
 * @options: those that @verdicts were found with
 * @verdicts: (inout): the result of quo_check_models() for @history
 *
 * Adds the assumption %QUO_SENSITIVE_ID, which names an operation and a flag, to each verdict that
 * the other meaning of nil reads or failed compare-and-sets would reverse. A violation that needs
 * a last line that may be truncated becomes undecided.
 */
void
quo_check_sensitivity (QuoHistory *history,
                       const QuoCheckOptions *options,
                       QuoVerdict *verdicts[QUO_N_MODELS])
{
  QuoCheckOptions silent = *options;

  silent.report = NULL;
  check_last_line (history, &silent, verdicts);
  check_convention (history, QUO_ASSUMED_NIL_READS, &silent, verdicts);
  check_convention (history, QUO_ASSUMED_FAILED_CAS, &silent, verdicts);
}
