/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Selects the checker of a history's workload. */

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "check/readings.h"
#include "check/workloads/workload-private.h"
#include "history/data-type.h"
#include "history/formats/initial.h"
#include "history/origin.h"

const char *const quo_checker_ids[]
  = { "set",         "set-full", "counter",    "pn-counter", "bank",
      "total-queue", "kafka",    "unique-ids", "auto",       NULL };

/* Returns the first checker for such an operation, or QUO_CHECKER_AUTO if there is none. */
static QuoChecker
checker_of_operation (QuoHistory *history, guint32 operation)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoObject object = quo_history_object (history, o->key[operation]);
  guint8 kind = o->kind[operation];

  if (quo_operation_is (kind, QUO_CONSUMES)
      || (quo_operation_is (kind, QUO_INSERTS) && quo_data_type_is_queue (quo_data_types[object])))
    return QUO_CHECKER_TOTAL_QUEUE;
  if (kind == QUO_OPERATION_ADD || (kind == QUO_OPERATION_READ && object == QUO_OBJECT_SET))
    return QUO_CHECKER_SET;
  if (kind == QUO_OPERATION_INCREMENT || kind == QUO_OPERATION_DECREMENT
      || (kind == QUO_OPERATION_READ && object == QUO_OBJECT_COUNTER))
    return QUO_CHECKER_COUNTER;

  return kind == QUO_OPERATION_GENERATE ? QUO_CHECKER_UNIQUE_IDS : QUO_CHECKER_AUTO;
}

static QuoChecker
detect (QuoHistory *history)
{
  guint32 n = quo_history_operations (history)->n;
  guint workload = quo_history_conventions (history)->choice[QUO_CONVENTION_WORKLOAD];
  QuoChecker checker = n > 0 ? checker_of_operation (history, 0) : QUO_CHECKER_AUTO;

  if (workload == QUO_WORKLOAD_BANK || workload == QUO_WORKLOAD_KAFKA)
    return workload == QUO_WORKLOAD_BANK ? QUO_CHECKER_BANK : QUO_CHECKER_KAFKA;
  for (guint32 i = 1; i < n && checker != QUO_CHECKER_AUTO; i++)
    if (checker_of_operation (history, i) != checker)
      return QUO_CHECKER_AUTO;

  return checker;
}

static QuoWorkloadVerdict *
run (QuoHistory *history, QuoChecker checker, QuoChecker family)
{
  QuoWorkloadVerdict *verdict = g_new (QuoWorkloadVerdict, 1);
  gboolean is_chosen = checker != QUO_CHECKER_AUTO;
  g_autofree guint32 *storage = NULL;
  g_autoptr (GArray) keys = quo_split_keys (history, &storage);

  *verdict = (QuoWorkloadVerdict){ is_chosen ? checker : family, QUO_VERDICT_HOLDS, NULL,
                                   g_ptr_array_new_with_free_func (g_free),
                                   g_array_new (FALSE, FALSE, sizeof (QuoWorkloadCount)) };
  quo_each_pointer (const QuoAssumption, assumption, quo_history_assumptions (history))
    quo_assumptions_add (&verdict->assumptions, assumption->id, assumption->text);
  if (!is_chosen && family == QUO_CHECKER_SET && !quo_sets_are_read_once (keys))
    verdict->checker = QUO_CHECKER_SET_FULL;
  if (family <= QUO_CHECKER_COUNTER && quo_history_is_untimed (history))
    quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s",
                      _ ("This checker requires a real-time order of operations, which the history "
                         "does not record"));
  else if (family == QUO_CHECKER_SET)
    quo_check_sets (keys, verdict);
  else if (family == QUO_CHECKER_COUNTER)
    quo_check_counters (keys, is_chosen, verdict);
  else if (family == QUO_CHECKER_TOTAL_QUEUE)
    quo_check_queues (keys, is_chosen, verdict);
  else if (family == QUO_CHECKER_UNIQUE_IDS)
    quo_check_unique_ids (keys, verdict);
  else if (family == QUO_CHECKER_BANK)
    quo_check_totals (history, verdict);
  else
    quo_check_kafka (history, verdict);
  g_assert (verdict->kind != QUO_VERDICT_VIOLATED || verdict->n_witnesses > 0);

  return verdict;
}

/* The verdict of a checker takes the place of this model's in the other readings of a file. Unlike
 * linearizability, it implies nothing about nil reads. */
#define STAND_IN QUO_MODEL_EVENTUAL

typedef struct
{
  QuoChecker checker;
  QuoChecker family;
} CheckerChoice;

static QuoVerdict *
summarize (const QuoWorkloadVerdict *workload)
{
  QuoVerdict *verdict = quo_verdict_new (STAND_IN, workload->kind, QUO_REASON_NONE);

  if (workload->kind == QUO_VERDICT_VIOLATED)
    verdict->culprit = workload->witnesses[0].operation;

  return verdict;
}

static void
recheck_workload (QuoHistory *reading,
                  guint32 models,
                  gboolean explains,
                  gconstpointer user_data,
                  QuoVerdict *ret_verdicts[QUO_N_MODELS])
{
  const CheckerChoice *choice = user_data;
  g_autoptr (QuoWorkloadVerdict) workload = run (reading, choice->checker, choice->family);

  g_assert (models == QUO_MODEL_BIT (STAND_IN));
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    ret_verdicts[model] = model == STAND_IN ? summarize (workload) : NULL;
}

/* A later result can disprove a loss or a wrong final read, unlike the other anomalies.
 *
 * Returns: (nullable): the warning about the missing results that may do so for @verdict */
static const char *
find_missing_results (QuoHistory *history, const QuoWorkloadVerdict *verdict)
{
  const char *warning = quo_history_assumption (history, QUO_ASSUME_MISSING_RESULTS);

  if (g_strcmp0 (verdict->anomaly, "lost") != 0
      && g_strcmp0 (verdict->anomaly, "wrong-final-read") != 0)
    return NULL;

  return warning != NULL ? warning : quo_history_assumption (history, QUO_ASSUME_EMPTY_RESULTS);
}

/* Returns: (transfer full) (nullable): why another reading of the file leaves @verdict open */
static char *
find_doubt (QuoHistory *history, const CheckerChoice *choice, const QuoWorkloadVerdict *verdict)
{
  const char *missing = find_missing_results (history, verdict);
  QuoVerdict *summaries[QUO_N_MODELS] = { NULL };

  if (verdict->kind == QUO_VERDICT_UNDECIDED)
    return NULL;
  if (missing != NULL)
    return quo_join_sentences (_ ("The verdict depends on a missing result"), missing);
  summaries[STAND_IN] = summarize (verdict);
  quo_confirm_verdicts (history, history, recheck_workload, choice, summaries);

  g_autoptr (QuoVerdict) summary = summaries[STAND_IN];

  if (summary->reason == QUO_REASON_CUT_SHORT)
    return g_strdup (_ ("The violation depends on the last line, which may be truncated"));
  return summary->kind == QUO_VERDICT_UNDECIDED ? g_strdup (summary->sentence) : NULL;
}

static void
suggest_initial (QuoHistory *history, QuoChecker family, QuoWorkloadVerdict *verdict)
{
  g_autoptr (QuoHistory) changed
    = quo_history_with_initial (history, NULL, quo_history_operations (history)->n,
                                verdict->initial);
  g_autoptr (QuoWorkloadVerdict) other = run (changed, verdict->checker, family);
  g_autofree char *argument
    = verdict->initial[0] == '[' ? g_shell_quote (verdict->initial) : g_strdup (verdict->initial);

  if (other->kind == QUO_VERDICT_HOLDS)
    quo_workload_say (verdict, QUO_VERDICT_HOLDS, NULL,
                      _ ("With “--initial %s”, this checker accepts the history"), argument);
}

/* A write is not an update of these workloads: it stands for an assignment of a Kafka consumer. */
static gboolean
is_update (guint kind)
{
  return kind != QUO_OPERATION_READ && kind != QUO_OPERATION_WRITE
         && kind != QUO_OPERATION_TRANSACTION && !quo_operation_is (kind, QUO_CONSUMES);
}

static gboolean
has_acknowledged_update (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);

  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean updates = is_update (o->kind[i]);

      for (guint32 k = 0; k < o->n_parts[i]; k++)
        updates |= is_update (parts->kind[o->first_part[i] + k]);
      if (updates && o->outcome[i] == QUO_OUTCOME_OK)
        return TRUE;
    }

  return FALSE;
}

/**
 * quo_checker_applies:
 * @checker: with %QUO_CHECKER_AUTO, only a history that another tool recorded has a checker
 *
 * Returns: whether all operations of @history belong to the workload of @checker
 */
gboolean
quo_checker_applies (QuoChecker checker, QuoHistory *history)
{
  gboolean is_variant = checker == QUO_CHECKER_SET_FULL || checker == QUO_CHECKER_PN_COUNTER;

  if (checker == QUO_CHECKER_AUTO)
    return quo_history_assumes (history, "workload") && detect (history) != QUO_CHECKER_AUTO;

  return detect (history) == (is_variant ? checker - 1 : checker);
}

/**
 * quo_checker_replaces_models:
 *
 * Returns: whether @history belongs to a workload that has a checker but no consistency model
 */
gboolean
quo_checker_replaces_models (QuoHistory *history)
{
  QuoChecker checker = detect (history);

  return checker == QUO_CHECKER_KAFKA || checker == QUO_CHECKER_UNIQUE_IDS;
}

/**
 * quo_check_workload:
 *
 * Returns: (transfer full) (nullable): the verdict; %NULL unless quo_checker_applies()
 */
QuoWorkloadVerdict *
quo_check_workload (QuoHistory *history, QuoChecker checker)
{
  if (!quo_checker_applies (checker, history))
    return NULL;

  QuoChecker family = detect (history);
  QuoWorkloadVerdict *verdict = run (history, checker, family);
  g_autofree char *doubt = find_doubt (history, &(CheckerChoice){ checker, family }, verdict);

  if (doubt != NULL)
    {
      verdict->kind = QUO_VERDICT_HOLDS;
      quo_workload_say (verdict, QUO_VERDICT_UNDECIDED, NULL, "%s", doubt);
    }
  else if (verdict->kind == QUO_VERDICT_VIOLATED && verdict->initial != NULL)
    suggest_initial (history, family, verdict);
  else if (verdict->kind == QUO_VERDICT_HOLDS && !has_acknowledged_update (history))
    {
      verdict->lacks_acknowledgment = TRUE;
      verdict->note = g_strdup (_ ("No update was acknowledged, so this is weak evidence"));
    }

  return verdict;
}
