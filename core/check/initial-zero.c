/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks an exercise that does not state its initial values. A model holds if it does so when the
 * variables start empty, or when they start at 0 or false. */

#include "check/initial-zero.h"

#include "base/gettext.h"
#include "check/sensitivity.h"
#include "history/classroom/classroom.h"

/**
 * quo_describe_initial_zero:
 * @models: a QUO_MODEL_BIT() for each of one or more models
 *
 * Returns: (transfer full): the text of %QUO_INITIAL_ZERO_ID
 */
char *
quo_describe_initial_zero (guint32 models)
{
  g_autoptr (GString) list = g_string_new (NULL);
  guint n = 0;

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if ((models & QUO_MODEL_BIT (model)) != 0)
      g_string_append_printf (list, "%s“%s”", n++ > 0 ? ", " : "", quo_model_spec (model)->id);
  g_assert (n > 0);
  /* Translators: the argument lists consistency models. */
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                       "Unstated initial values are assumed to be 0 or false; if "
                                       "those variables start empty, %s is violated.",
                                       "Unstated initial values are assumed to be 0 or false; if "
                                       "those variables start empty, %s are violated.",
                                       n),
                          list->str);
}

/* Checks another start. Its violations are not reported, so they need no explanation. */
static void
check_aside (QuoHistory *other,
             guint32 models,
             QuoCheckOptions options,
             QuoVerdict *ret_verdicts[QUO_N_MODELS])
{
  QuoSharedSteps shared;

  if (options.shared != NULL)
    {
      shared = *options.shared;
      options.shared = &shared;
    }
  options.explains = options.persists = FALSE;
  options.report = NULL;
  quo_check_models (other, models, &options, ret_verdicts);
}

/* Gives @verdicts those of @models that are not violated for @other. Returns these models. */
static guint32
adopt_verdicts (QuoHistory *other,
                guint32 models,
                const QuoCheckOptions *options,
                QuoVerdict *verdicts[QUO_N_MODELS])
{
  QuoVerdict *others[QUO_N_MODELS];
  guint32 adopted = 0;

  check_aside (other, models, *options, others);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      g_autoptr (QuoVerdict) verdict = others[model];

      if (verdict == NULL || verdict->kind == QUO_VERDICT_VIOLATED)
        continue;

      /* An undecided verdict withdraws an earlier one, but must not forestall a later one. */
      gboolean is_wanted = verdicts[model] != NULL || verdict->kind == QUO_VERDICT_HOLDS
                           || verdict->reason == QUO_REASON_NO_TIMESTAMPS;

      if (!is_wanted)
        continue;
      g_clear_pointer (&verdicts[model], quo_verdict_free);
      verdicts[model] = g_steal_pointer (&verdict);
      adopted |= QUO_MODEL_BIT (model);
    }
  return adopted;
}

/* Adds %QUO_INITIAL_ZERO_ID to those of @verdicts that hold, but are violated if the variables start empty.
 *
 * @at_zero: (nullable): the history that the models @switched hold for, in place of @history */
static void
note_need_for_zero (QuoHistory *history,
                    QuoHistory *at_zero,
                    guint32 switched,
                    const QuoCheckOptions *options,
                    QuoVerdict *verdicts[QUO_N_MODELS])
{
  g_autoptr (QuoHistory) empty = quo_classroom_with_start (history, QUO_START_EMPTY);
  guint32 holding = quo_models_with_verdict (verdicts, QUO_VERDICT_HOLDS);
  QuoVerdict *others[QUO_N_MODELS];

  if (empty == NULL && switched == 0)
    return;
  check_aside (empty != NULL ? empty : history, holding, *options, others);

  guint32 needy = quo_models_with_verdict (others, QUO_VERDICT_VIOLATED);

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      g_clear_pointer (&others[model], quo_verdict_free);
      if ((needy & QUO_MODEL_BIT (model)) == 0)
        continue;

      gboolean is_switched = (switched & QUO_MODEL_BIT (model)) != 0;
      g_autofree char *initial = quo_history_initial_text (is_switched ? at_zero : history);
      g_autofree char *text = quo_describe_initial_zero (QUO_MODEL_BIT (model));

      quo_assumptions_add (&verdicts[model]->assumptions, "initial", initial);
      /* Assumption "initial-zero": An exercise does not state some initial values. The model holds
       * if those variables start at 0 or `false`, and is violated if they start empty. */
      quo_assumptions_add (&verdicts[model]->assumptions, QUO_INITIAL_ZERO_ID, text);
    }
}

/**
 * quo_check_from_best_start:
 *
 * Like quo_check_models(), from which it differs only for an exercise with an unstated initial
 * value. A verdict with %QUO_INITIAL_ZERO_ID also has the assumption "initial".
 */
void
quo_check_from_best_start (QuoHistory *history,
                           guint32 models,
                           const QuoCheckOptions *options,
                           QuoVerdict *ret_verdicts[QUO_N_MODELS])
{
  g_autoptr (QuoHistory) distinct = quo_classroom_with_start (history, QUO_START_EMPTY_IF_WRITTEN);
  g_autoptr (QuoHistory) at_zero = quo_classroom_with_start (history, QUO_START_AT_ZERO);
  QuoVerdict *settled[QUO_N_MODELS] = { NULL };
  QuoCheckOptions own = *options;
  guint32 switched = 0;

  /* An initial value that is also written makes the search hard. An order that does not need it
   * serves for @history too. */
  if (distinct != NULL)
    models &= ~adopt_verdicts (distinct, models, options, settled);
  if (at_zero != NULL)
    own.report = NULL;
  quo_check_models (history, models, &own, ret_verdicts);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if (settled[model] != NULL)
      ret_verdicts[model] = settled[model];

  /* A variable that is read both as NIL and as a written 0 starts empty in @history. */
  if (at_zero != NULL)
    switched = adopt_verdicts (at_zero,
                               models & ~quo_models_with_verdict (ret_verdicts, QUO_VERDICT_HOLDS),
                               options, ret_verdicts);
  note_need_for_zero (history, at_zero, switched, options, ret_verdicts);
}
