/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/check/exercise.h"

#include "base/each.h"
#include "base/sentences.h"
#include "check/basis.h"
#include "check/explanation.h"
#include "cli/report/explanation.h"
#include "exercise/exercise.h"
#include "history/classroom/classroom.h"
#include "run/transactions.h"

static const QuoVerdict *
find_verdict (GPtrArray *verdicts, QuoModel model)
{
  quo_each_pointer (const QuoVerdict, verdict, verdicts)
    if (verdict->model == model)
      return verdict;
  return NULL;
}

static void
print_verdict (const QuoVerdict *verdict)
{
  static const char *const signs[]
    = { [QUO_VERDICT_HOLDS] = "✓ ", [QUO_VERDICT_VIOLATED] = "✗ ", [QUO_VERDICT_UNDECIDED] = "? " };
  g_autofree char *headline = quo_describe_exercise_verdict (verdict->model, verdict->kind);

  quo_cli_item (signs[verdict->kind], "%s", headline);
  if (verdict->kind == QUO_VERDICT_UNDECIDED)
    quo_cli_item ("  ", "%s", verdict->sentence);
}

/* Prints the four models of a course, and serializability if it was checked. @verdicts are those on
 * all the models that apply. Returns a QUO_MODEL_BIT() for each model that it may print. */
guint32
quo_cli_summarize_exercise (GPtrArray *verdicts)
{
  const QuoVerdict *serializable = find_verdict (verdicts, QUO_MODEL_SERIALIZABLE);
  const QuoVerdict *weaker = find_verdict (verdicts, QUO_MODEL_CAUSAL);
  guint32 printed = QUO_MODEL_BIT (QUO_MODEL_SERIALIZABLE);

  for (guint i = 0; i < QUO_N_CLASSROOM_MODELS; i++)
    {
      const QuoVerdict *verdict = find_verdict (verdicts, quo_classroom_models[i]);

      print_verdict (verdict);
      printed |= QUO_MODEL_BIT (verdict->model);
      /* Courses differ in their definition. */
      if (verdict->model == QUO_MODEL_CAUSAL_MEMORY && verdict->kind != QUO_VERDICT_HOLDS
          && weaker->kind == QUO_VERDICT_HOLDS)
        quo_cli_item ("  ", "%s",
                      _ ("The weaker “--model causal”, which needs no order for each process, "
                         "holds"));
    }
  if (serializable != NULL)
    print_verdict (serializable);
  return printed;
}

/* Returns the models whose reasons settle all four: the weakest that is violated, and the strongest
 * that holds. */
static guint32
find_bounding_models (GPtrArray *verdicts)
{
  guint32 violated = 0, holding = 0;

  for (guint i = 0; i < QUO_N_CLASSROOM_MODELS; i++)
    {
      const QuoVerdict *verdict = find_verdict (verdicts, quo_classroom_models[i]);

      if (verdict->kind == QUO_VERDICT_VIOLATED)
        violated = QUO_MODEL_BIT (verdict->model);
      else if (verdict->kind == QUO_VERDICT_HOLDS && holding == 0)
        holding = QUO_MODEL_BIT (verdict->model);
    }
  return violated | holding;
}

static void
print_witness (QuoRun *run, const QuoVerdict *verdict)
{
  QuoHistory *history = quo_run_history (run);
  g_auto (GStrv) orders = quo_describe_process_orders (history, verdict->model);
  gboolean is_serial = quo_model_implies (verdict->model, QUO_MODEL_SEQUENTIAL)
                       || quo_model_implies (verdict->model, QUO_MODEL_SERIALIZABLE);
  const char *name = quo_classroom_model_name (verdict->model);

  if (is_serial && verdict->n_order > 0)
    {
      quo_cli_line ("%s", "");
      quo_cli_line (_ ("%s holds. An order that explains all results:"), name);
      quo_cli_print_order (run, verdict);
    }
  else if (orders != NULL && orders[0] != NULL)
    {
      quo_cli_line ("%s", "");
      quo_cli_line (_ ("%s holds. An order for each reader:"), name);
      for (guint i = 0; orders[i] != NULL; i++)
        quo_cli_item ("  ", "%s", orders[i]);
    }
}

/* An exercise asks for the reason too, so the deciding verdicts need no --explain.
 *
 * @verdicts: the models that @are_named with --model, or else all with the default one first */
void
quo_cli_print_reasons (QuoRun *run,
                       GPtrArray *verdicts,
                       gboolean are_named,
                       gboolean explains_all,
                       const QuoLimits *limits)
{
  g_autoptr (GHashTable) printed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  guint32 wanted = G_MAXUINT32;

  if (!are_named)
    wanted = QUO_MODEL_BIT (((const QuoVerdict *) verdicts->pdata[0])->model)
             | QUO_MODEL_BIT (QUO_MODEL_SERIALIZABLE) | find_bounding_models (verdicts);
  quo_each_pointer (const QuoVerdict, verdict, verdicts)
    {
      QuoRun *checked = quo_run_for_model (run, verdict->model);
      gboolean is_wanted = (wanted & QUO_MODEL_BIT (verdict->model)) != 0;

      if (verdict->kind == QUO_VERDICT_HOLDS && is_wanted)
        print_witness (checked, verdict);
      else if (verdict->n_operations > 0 && (is_wanted || explains_all))
        quo_cli_print_explanation (checked, verdict, limits, printed);
    }
}

static void
clear_sentence (gpointer sentence)
{
  g_free (((QuoExerciseSentence *) sentence)->text);
}

/* Takes @text. */
static void
add_sentence (GArray *sentences, char *text, gboolean is_strong)
{
  g_array_append_vals (sentences, &(QuoExerciseSentence){ text, is_strong }, 1);
}

static void
word_witness (GArray *sentences, QuoHistory *history, const QuoVerdict *verdict)
{
  g_auto (GStrv) orders = quo_describe_process_orders (history, verdict->model);
  g_autoptr (GString) order = g_string_new (NULL);

  for (guint i = 0; orders != NULL && orders[i] != NULL; i++)
    add_sentence (sentences, g_strdup (orders[i]), FALSE);
  if (orders != NULL || verdict->n_order == 0)
    return;
  for (guint32 i = 0; i < verdict->n_order; i++)
    {
      g_autofree char *name = quo_history_parts (history)->n > 0
                                ? quo_name_transaction (history, verdict->order[i], i)
                                : quo_classroom_name_operation (history, verdict->order[i]);

      g_string_append_printf (order, "%s%s", i > 0 ? " → " : "", name);
    }
  add_sentence (sentences,
                g_strdup_printf (_ ("An order that explains all results: %s"), order->str), FALSE);
}

static void
word_violation (GArray *sentences, QuoRun *run, const QuoVerdict *verdict)
{
  QuoHistory *history = quo_run_history (run);
  QuoCheckOptions options;

  quo_run_check_options (run, &options);

  g_autoptr (QuoExplanation) explanation = quo_explanation_new (history, verdict, &options);

  if (explanation->refutation == NULL)
    {
      add_sentence (sentences, quo_end_sentence (verdict->sentence), FALSE);
      return;
    }

  g_autoptr (GString) cycles = quo_cli_describe_cycles (history, explanation->refutation);
  g_auto (GStrv) lines = g_strsplit (cycles->str, "\n", -1);

  for (guint i = 0; lines[i] != NULL && *lines[i] != '\0'; i++)
    add_sentence (sentences, g_strdup (g_strchug (g_strdelimit (lines[i], "\t", ' '))), FALSE);
  add_sentence (sentences, g_strdup (explanation->refutation->conclusion), FALSE);
}

/* Returns: (transfer full) (element-type QuoExerciseSentence): the verdicts of a course on @run, each
 *   followed by its reason if that settles others */
GArray *
quo_cli_word_history_answers (QuoRun *run)
{
  g_autoptr (GPtrArray) verdicts = g_ptr_array_new ();
  GArray *sentences = g_array_new (FALSE, FALSE, sizeof (QuoExerciseSentence));
  gboolean has_transactions = quo_classroom_names_transactions (quo_run_history (run));

  g_array_set_clear_func (sentences, clear_sentence);
  for (guint i = 0; i < QUO_N_CLASSROOM_MODELS + (has_transactions ? 1 : 0); i++)
    {
      QuoModel model
        = i < QUO_N_CLASSROOM_MODELS ? quo_classroom_models[i] : QUO_MODEL_SERIALIZABLE;
      QuoVerdicts *all = quo_run_verdicts (quo_run_for_model (run, model));

      g_ptr_array_add (verdicts, (gpointer) quo_verdicts_get (all, model));
    }

  guint32 explained = find_bounding_models (verdicts) | QUO_MODEL_BIT (QUO_MODEL_SERIALIZABLE);

  quo_each_pointer (const QuoVerdict, verdict, verdicts)
    {
      QuoRun *checked = quo_run_for_model (run, verdict->model);
      gboolean is_explained = (explained & QUO_MODEL_BIT (verdict->model)) != 0;

      add_sentence (sentences, quo_describe_exercise_verdict (verdict->model, verdict->kind), TRUE);
      if (verdict->kind == QUO_VERDICT_UNDECIDED)
        add_sentence (sentences, quo_end_sentence (verdict->sentence), FALSE);
      else if (is_explained && verdict->kind == QUO_VERDICT_HOLDS)
        word_witness (sentences, quo_run_history (checked), verdict);
      else if (is_explained)
        word_violation (sentences, checked, verdict);
    }
  return sentences;
}
