/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the verdicts on models that depend on how a file is read. readings.c withdraws most of
 * them. A violation that rests on the conventions of a text log stands, and gets a warning. */

#include "check/sensitivity.h"

static void
recheck_models (QuoHistory *reading,
                guint32 models,
                gboolean explains,
                gconstpointer options,
                QuoVerdict *ret_verdicts[QUO_N_MODELS])
{
  QuoCheckOptions silent = *(const QuoCheckOptions *) options;

  silent.explains = silent.explains && explains;
  silent.report = NULL;
  quo_check_models (reading, models, &silent, ret_verdicts);
}

/**
 * quo_confirm_holding:
 * @options: those that @verdicts were found with
 * @verdicts: (inout): the result of quo_check_models() for @history
 *
 * Frees the verdicts that do not hold, and passes the others to quo_confirm_verdicts().
 */
void
quo_confirm_holding (QuoHistory *history,
                     QuoHistory *file,
                     const QuoCheckOptions *options,
                     QuoVerdict *verdicts[QUO_N_MODELS])
{
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if (verdicts[model] != NULL && verdicts[model]->kind != QUO_VERDICT_HOLDS)
      g_clear_pointer (&verdicts[model], quo_verdict_free);
  quo_confirm_verdicts (history, file, recheck_models, options, verdicts);
}

/* Warns about each of the violated @models that holds without the observations of @assumed. */
static void
check_convention (QuoHistory *history,
                  QuoAssumed assumed,
                  guint32 models,
                  const QuoCheckOptions *options,
                  QuoVerdict *verdicts[QUO_N_MODELS])
{
  g_autoptr (QuoHistory) other = models != 0 ? quo_history_reinterpret (history, assumed) : NULL;
  QuoVerdict *others[QUO_N_MODELS];

  if (other == NULL)
    return;
  recheck_models (other, models, FALSE, options, others);
  quo_confirm_holding (other, history, options, others);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      g_autoptr (QuoVerdict) verdict = others[model];

      if (verdict != NULL && verdict->kind == QUO_VERDICT_HOLDS)
        quo_warn_of_convention (history, assumed, verdicts[model], verdict);
    }
}

/**
 * quo_check_sensitivity:
 * @history: a history
 * @options: those that @verdicts were found with
 * @verdicts: (inout): the result of quo_check_models() for @history
 *
 * Makes each verdict undecided that another reading of the file does not confirm. Adds the
 * assumption %QUO_SENSITIVE_ID, which names an operation and a flag, to each remaining verdict that
 * the other meaning of nil reads or failed compare-and-sets would reverse.
 */
void
quo_check_sensitivity (QuoHistory *history,
                       const QuoCheckOptions *options,
                       QuoVerdict *verdicts[QUO_N_MODELS])
{
  quo_confirm_verdicts (history, history, recheck_models, options, verdicts);

  guint32 violated = quo_models_with_verdict (verdicts, QUO_VERDICT_VIOLATED);
  gboolean observes_nil
    = quo_history_conventions (history)->choice[QUO_CONVENTION_NIL_READS] == QUO_READING_YES;

  if (violated != 0 && observes_nil && !quo_history_reads_nil_early (history))
    check_convention (history, QUO_ASSUMED_NIL_READS, violated, options, verdicts);
  check_convention (history, QUO_ASSUMED_FAILED_CAS, violated, options, verdicts);
}
