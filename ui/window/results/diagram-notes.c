/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/diagram-notes.h"

#include "answer/observe/checks.h"
#include "check/explanation.h"
#include "document/language.h"
#include "history/origin.h"
#include "run/explanations.h"

/* Returns the verdict on the violated model that the user has selected, or else on that of the main
 * finding, or NULL. */
const QuoVerdict *
quo_document_explained_verdict (QuoDocument *document)
{
  const QuoAnswer *answer = quo_document_answer (document);

  if (answer != NULL && answer->asked != NULL && quo_finding_is_bad (answer->asked))
    return quo_document_verdict (document);
  return quo_document_answer_verdict (document);
}

/* Adds the notes of the explanation. Without any, the place in the file tells violations apart. */
static void
add_notes (GPtrArray *sentences, const QuoExplanation *explanation, QuoHistory *history)
{
  g_auto (GStrv) notes = quo_explanation_notes (explanation, history);
  guint32 culprit = explanation->culprit;

  for (guint i = 0; notes[i] != NULL; i++)
    g_ptr_array_add (sentences, g_strdup (notes[i]));
  if (notes[0] != NULL || explanation->transactions->len > 0 || culprit == QUO_NO_OPERATION
      || quo_history_origin (history, culprit) == NULL)
    return;

  g_autofree char *steps = quo_describe_steps (history, culprit);
  g_autofree char *source = quo_describe_source (history, culprit);

  /* TRANSLATORS: the operation that is drawn in red, then its process and its place in the file */
  g_ptr_array_add (sentences, g_strdup_printf (_ ("Marked operation: “%s” (%s)."), steps, source));
}

/* The history view shortens a long counterexample that the explanation has left whole. */
static void
add_omission (GPtrArray *sentences, const QuoExplanation *explanation)
{
  guint n = explanation->n_violating;

  if (n > QUO_VERDICTS_OPERATIONS_WHOLE && !explanation->is_cropped
      && explanation->transactions->len == 0)
    g_ptr_array_add (sentences,
                     g_strdup_printf (ngettext ("The counterexample has %u operation. Only the "
                                                "most relevant ones are shown.",
                                                "The counterexample has %u operations. Only the "
                                                "most relevant ones are shown.",
                                                n),
                                      n));
}

/* For a violated workload, the history view shows only the operations that its checker supplies. */
static void
add_witness_count (GPtrArray *sentences, QuoDocument *document)
{
  const QuoAnswer *answer = quo_document_answer (document);

  if (answer == NULL || answer->main->kind != &quo_kind_workload
      || !quo_finding_is_bad (answer->main) || quo_document_model (document) != 0)
    return;

  QuoRun *run = quo_document_run (document);
  guint n_shown = quo_run_workload_verdict (run)->n_witnesses;
  guint n = quo_history_operations (quo_run_history (run))->n;

  if (n_shown < n)
    g_ptr_array_add (sentences,
                     g_strdup_printf (_ ("Operations shown: %u of %u, selected to explain the "
                                         "violation."),
                                      n_shown, n));
}

/* @is_cropped_history: whether the diagram is History, without all operations. The result may be "". */
char *
quo_diagram_notes (QuoDocument *document, gboolean is_cropped_history)
{
  QUO_IN_DOCUMENT_LANGUAGE (document);
  const QuoVerdict *verdict = quo_document_explained_verdict (document);
  QuoVerdicts *verdicts = quo_document_verdicts (document);
  const QuoExplanation *explanation
    = verdict != NULL ? quo_verdicts_explanation (verdicts, verdict->model) : NULL;
  const QuoBlame *blame = verdict != NULL ? quo_verdicts_blame (verdicts, verdict->model) : NULL;
  g_autoptr (GPtrArray) sentences = g_ptr_array_new_with_free_func (g_free);

  if (verdict != NULL && verdict->kind == QUO_VERDICT_HOLDS)
    return g_strdup (_ (quo_model_spec (verdict->model)->summary));
  /* The sidebar has only the cause of the main finding. */
  if (blame != NULL && verdict != quo_document_answer_verdict (document))
    g_ptr_array_add (sentences, g_strdup_printf (_ ("%s: %s"), quo_model_noun (verdict->model),
                                                 blame->sentence));
  else if (blame == NULL && explanation != NULL)
    add_notes (sentences, explanation, quo_run_history (quo_document_run (document)));
  if (is_cropped_history && explanation != NULL)
    add_omission (sentences, explanation);
  else if (is_cropped_history)
    add_witness_count (sentences, document);
  g_ptr_array_add (sentences, NULL);
  /* A cause has no full stop. */
  return g_strjoinv (blame != NULL ? "\n" : " ", (char **) sentences->pdata);
}
