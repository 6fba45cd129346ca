/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "advise/guide.h"

#include "advise/databases.h"
#include "base/error.h"
#include "base/gettext.h"
#include "base/sentences.h"

#include <string.h>

static const QuoQuestionSpec questions[] = {
  [QUO_QUESTION_FRESHNESS] = {
    "freshness", N_("Must a read see the latest write?"),
    N_("Example: inventory must not be oversold."),
    { { "fresh", "fresh", N_("Yes") },
      { "may-be-old", "stale-ok", N_("No") },
      { "own-writes", "own-writes", N_("Only its own writes") } } },
  [QUO_QUESTION_ISOLATION] = {
    "isolation", N_("Must several writes be atomic?"),
    N_("Example: the debit and credit of a bank transfer."),
    { { "together", "atomic", N_("Yes") },
      { "one-by-one", "single-key", N_("No") } } },
  [QUO_QUESTION_RULES] = {
    "rules", N_("Does an invariant span several items?"),
    N_("Example: at least one of two doctors must stay on call."),
    { { "rules", "invariants", N_("Yes") },
      { "no-rules", "no-invariants", N_("No") } } },
  [QUO_QUESTION_ORDER] = {
    "order", N_("In what order must clients see writes?"),
    N_("Example: a comment must appear before its replies."),
    { { "one-order", "total-order", N_("Total order") },
      { "cause-first", "causal-order", N_("Causal order") },
      { "any-order", "unordered", N_("Any order") } } },
  [QUO_QUESTION_CUT] = {
    "cut", N_("Must a partitioned region accept writes?"),
    N_("Example: a shop takes orders on both sides of a partition."),
    { { "go-on", "available", N_("Yes") },
      { "may-stop", "unavailable-ok", N_("No") } } },
  [QUO_QUESTION_OFFLINE] = {
    "offline", N_("Do users also write while offline?"),
    N_("Example: editing notes on a phone with no signal."),
    { { "offline", "offline", N_("Yes") },
      { "online", "online", N_("No") } } },
  [QUO_QUESTION_CONFLICTS] = {
    "conflicts", N_("How are concurrent writes resolved?"),
    N_("Example: two users add items to the same shopping list."),
    { { "merge", "merge", N_("Merge them") },
      { "last-wins", "last-writer-wins", N_("Last writer wins") } } },
  [QUO_QUESTION_AGE] = {
    "age", N_("Must staleness be bounded?"),
    N_("Example: prices may be at most one minute stale."),
    { { "limit", "bounded", N_("Yes") },
      { "no-limit", "unbounded", N_("No") } } },
  [QUO_QUESTION_LOSS] = {
    "loss", N_("Is it acceptable to lose an update?"),
    N_("Example: a game sends player positions every 50 ms."),
    { { "may-be-lost", "loss-ok", N_("Yes") },
      { "keep-all", "durable", N_("No") } } },
};

G_STATIC_ASSERT (G_N_ELEMENTS (questions) == QUO_N_QUESTIONS);

static const QuoModelWord model_words[] = {
  { "strong", QUO_END_LINEARIZABLE,
    N_("“strong” is taken to mean linearizable: every read of a key returns the latest write. "
       "With the answer “atomic”, it means strict serializable, which includes ACID "
       "transactions.") },
  { "causal", QUO_END_CAUSAL,
    N_("“causal” is taken to mean that clients see causally related writes in order. The answer "
       "“available” also requires writes on both sides of a partition.") },
  { "eventual", QUO_END_EVENTUAL,
    N_("“eventual” is taken to mean that both sides of a partition accept writes, replicas "
       "converge by last-writer-wins, and acknowledged writes survive a failover.") },
  { "weak", QUO_END_BEST_EFFORT,
    N_("“weak” is taken to mean best effort: reads may be stale, and updates may be lost.") },
};

/* Which answers lead where. ANY: the question does not matter on this way, and is not
 * asked. Every combination of answers fits one row. */
#define ANY QUO_GUIDE_NO_ANSWER

static const struct
{
  signed char answers[QUO_N_QUESTIONS];
  QuoEnd      end;
} ways[] = {
  /* freshness, isolation, rules, order, cut, offline, conflicts, age, loss */
  { { 0, 0, ANY, ANY, ANY, ANY, ANY, ANY, ANY }, QUO_END_STRICT_SERIALIZABLE },
  { { 0, 1, ANY, ANY, ANY, ANY, ANY, ANY, ANY }, QUO_END_LINEARIZABLE },
  { { 1, 0, 0, ANY, ANY, ANY, ANY, ANY, ANY }, QUO_END_SERIALIZABLE },
  { { 1, 0, 1, ANY, ANY, ANY, ANY, ANY, ANY }, QUO_END_SNAPSHOT_ISOLATION },
  { { 1, 1, ANY, 0, ANY, ANY, ANY, ANY, ANY }, QUO_END_SEQUENTIAL },
  { { 1, 1, ANY, 1, 1, ANY, ANY, ANY, ANY }, QUO_END_CAUSAL },
  /* A person who comes back after days must not overwrite others' changes, so these are
   * merged. */
  { { 1, 1, ANY, 1, 0, 0, ANY, ANY, ANY }, QUO_END_CAUSAL_MERGED },
  { { 1, 1, ANY, 1, 0, 1, 0, ANY, ANY }, QUO_END_CAUSAL_MERGED },
  { { 1, 1, ANY, 1, 0, 1, 1, ANY, ANY }, QUO_END_CAUSAL },
  { { 1, 1, ANY, 2, 1, ANY, ANY, 0, ANY }, QUO_END_BOUNDED_STALENESS },
  { { 1, 1, ANY, 2, 1, ANY, ANY, 1, ANY }, QUO_END_QUORUM },
  { { 1, 1, ANY, 2, 0, 0, 0, ANY, ANY }, QUO_END_MERGED },
  { { 1, 1, ANY, 2, 0, 0, 1, ANY, ANY }, QUO_END_EVENTUAL },
  { { 1, 1, ANY, 2, 0, 1, 0, ANY, ANY }, QUO_END_MERGED },
  { { 1, 1, ANY, 2, 0, 1, 1, ANY, 0 }, QUO_END_BEST_EFFORT },
  { { 1, 1, ANY, 2, 0, 1, 1, ANY, 1 }, QUO_END_EVENTUAL },
  { { 2, 0, 0, ANY, ANY, ANY, ANY, ANY, ANY }, QUO_END_SERIALIZABLE },
  { { 2, 0, 1, ANY, ANY, ANY, ANY, ANY, ANY }, QUO_END_SNAPSHOT_ISOLATION },
  { { 2, 1, ANY, 0, ANY, ANY, ANY, ANY, ANY }, QUO_END_SEQUENTIAL },
  { { 2, 1, ANY, 1, 1, ANY, ANY, ANY, ANY }, QUO_END_CAUSAL },
  { { 2, 1, ANY, 1, 0, 0, ANY, ANY, ANY }, QUO_END_CAUSAL_MERGED },
  { { 2, 1, ANY, 1, 0, 1, 0, ANY, ANY }, QUO_END_CAUSAL_MERGED },
  { { 2, 1, ANY, 1, 0, 1, 1, ANY, ANY }, QUO_END_CAUSAL },
  { { 2, 1, ANY, 2, 1, ANY, ANY, ANY, ANY }, QUO_END_READ_YOUR_WRITES },
  { { 2, 1, ANY, 2, 0, ANY, 0, ANY, ANY }, QUO_END_READ_YOUR_WRITES },
  { { 2, 1, ANY, 2, 0, ANY, 1, ANY, ANY }, QUO_END_READ_YOUR_WRITES },
};

/**
 * quo_question_spec:
 * @question: a question
 *
 * Returns: (transfer none): its words and answers
 */
const QuoQuestionSpec *
quo_question_spec (QuoQuestion question)
{
  g_return_val_if_fail ((guint) question < QUO_N_QUESTIONS, NULL);

  return &questions[question];
}

/**
 * quo_model_word_find:
 * @word: any text
 *
 * Returns: (transfer none) (nullable): what @word means, if it is a general term for a model
 */
const QuoModelWord *
quo_model_word_find (const char *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (model_words); i++)
    if (strcmp (model_words[i].word, word) == 0)
      return &model_words[i];

  return NULL;
}

/**
 * quo_end_find:
 * @word: a general term such as "strong", or the id of an end
 *
 * Returns: the #QuoEnd, or -1
 */
int
quo_end_find (const char *word)
{
  for (int i = 0; i < QUO_N_ENDS; i++)
    if (strcmp (quo_end_spec ((QuoEnd) i)->id, word) == 0)
      return i;

  return quo_model_word_find (word) != NULL ? (int) quo_model_word_find (word)->end : -1;
}

/**
 * quo_answers_init:
 * @self: becomes the beginning, where nothing is answered
 */
void
quo_answers_init (QuoAnswers *self)
{
  for (guint i = 0; i < QUO_N_QUESTIONS; i++)
    self->answers[i] = QUO_GUIDE_NO_ANSWER;
}

/**
 * quo_answers_add:
 * @self: what was answered so far
 * @id: the name or id of an answer; it replaces another one to the same question
 * @error: return location
 *
 * Returns: whether there is such an answer
 */
gboolean
quo_answers_add (QuoAnswers  *self,
                 const char  *id,
                 GError     **error)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  g_autofree char *quoted = NULL;
  g_autofree char *all = NULL;

  g_return_val_if_fail (self != NULL && id != NULL, FALSE);

  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && questions[q].answers[a].id != NULL; a++)
      {
        if (strcmp (questions[q].answers[a].id, id) == 0
            || strcmp (questions[q].answers[a].name, id) == 0)
          {
            self->answers[q] = a;
            return TRUE;
          }
        g_ptr_array_add (ids, (gpointer) questions[q].answers[a].name);
      }
  g_ptr_array_add (ids, NULL);
  quoted = quo_quote_value (id);
  all = g_strjoinv (", ", (char **) ids->pdata);
  g_set_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
               _("unknown answer %s; valid answers: %s"), quoted, all);

  return FALSE;
}

/* Whether a way fits the answers to the questions before @n. */
static gboolean
fits (guint             way,
      const QuoAnswers *answers,
      guint             n)
{
  for (guint q = 0; q < n; q++)
    if (ways[way].answers[q] != ANY && answers->answers[q] != QUO_GUIDE_NO_ANSWER
        && ways[way].answers[q] != answers->answers[q])
      return FALSE;

  return TRUE;
}

/* Whether the answer to a question can still change the end. */
static gboolean
matters (QuoQuestion       question,
         const QuoAnswers *answers)
{
  for (guint way = 0; way < G_N_ELEMENTS (ways); way++)
    if (ways[way].answers[question] != ANY && fits (way, answers, question))
      return TRUE;

  return FALSE;
}

/**
 * quo_guide_path:
 * @answers: what was answered; answers to questions that no longer matter are ignored
 * @ret_questions: (out) (array): room for %QUO_N_QUESTIONS
 *
 * Returns: how many questions are on the way: those that are answered, and the next
 *   one unless the end is reached
 */
guint
quo_guide_path (const QuoAnswers *answers,
                QuoQuestion      *ret_questions)
{
  guint n = 0;

  g_return_val_if_fail (answers != NULL && ret_questions != NULL, 0);

  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    {
      if (!matters ((QuoQuestion) q, answers))
        continue;
      ret_questions[n++] = (QuoQuestion) q;
      if (answers->answers[q] == QUO_GUIDE_NO_ANSWER)
        break;
    }

  return n;
}

/**
 * quo_answers_on_path:
 * @self: what was answered
 *
 * Returns: the answers to the questions that the guide asks on this path
 */
QuoAnswers
quo_answers_on_path (const QuoAnswers *self)
{
  QuoQuestion path[QUO_N_QUESTIONS];
  guint n = quo_guide_path (self, path);
  QuoAnswers relevant;

  quo_answers_init (&relevant);
  for (guint i = 0; i < n; i++)
    relevant.answers[path[i]] = self->answers[path[i]];

  return relevant;
}

static gboolean
says (const QuoAnswers *self,
      QuoQuestion       question,
      const char       *id)
{
  int answer = self->answers[question];

  return answer != QUO_GUIDE_NO_ANSWER && strcmp (questions[question].answers[answer].id, id) == 0;
}

/**
 * quo_answers_complete:
 * @self: what was answered
 *
 * Answers the open questions on the path in favour of safety. If writes must continue during a
 * partition, it avoids the models that rule this out.
 *
 * Returns: answers that include @self and reach an end
 */
QuoAnswers
quo_answers_complete (const QuoAnswers *self)
{
  static const char * const assumed[QUO_N_QUESTIONS][2] = {
    [QUO_QUESTION_FRESHNESS] = { "fresh", "own-writes" },
    [QUO_QUESTION_ISOLATION] = { "together", "one-by-one" },
    [QUO_QUESTION_RULES] = { "rules", "rules" },
    [QUO_QUESTION_ORDER] = { "one-order", "cause-first" },
    [QUO_QUESTION_CUT] = { "may-stop", "go-on" },
    [QUO_QUESTION_OFFLINE] = { "online", "online" },
    [QUO_QUESTION_CONFLICTS] = { "merge", "merge" },
    [QUO_QUESTION_AGE] = { "limit", "limit" },
    [QUO_QUESTION_LOSS] = { "keep-all", "keep-all" },
  };
  gboolean stays_writable = says (self, QUO_QUESTION_CUT, "go-on")
                            || says (self, QUO_QUESTION_OFFLINE, "offline");
  QuoAnswers all = *self;

  for (QuoGuideStep step = quo_guide_next (&all); !step.is_end; step = quo_guide_next (&all))
    quo_answers_add (&all, assumed[step.question][stays_writable], NULL);

  return all;
}

/**
 * quo_answers_describe_assumed:
 * @self: what was answered
 *
 * Returns: (transfer full) (nullable): a paragraph on what quo_answers_complete() assumes; %NULL
 *   if the answers reach an end
 */
char *
quo_answers_describe_assumed (const QuoAnswers *self)
{
  QuoAnswers all = quo_answers_complete (self);
  g_autoptr (GString) list = g_string_new (NULL);
  guint n_given = 0, n_assumed = 0;

  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    if (self->answers[q] != QUO_GUIDE_NO_ANSWER)
      n_given++;
    else if (all.answers[q] != QUO_GUIDE_NO_ANSWER)
      {
        n_assumed++;
        quo_sentences_append (list, _(questions[q].title));
        quo_sentences_append (list, _(questions[q].answers[all.answers[q]].title));
      }
  quo_sentences_end (list);
  if (n_assumed == 0)
    return NULL;
  if (n_given == 0)
    return g_strdup (_("No requirements are specified for this data, so the strongest model is "
                       "assumed."));

  return g_strdup_printf (
    g_dngettext (GETTEXT_PACKAGE,
                 "The requirements leave a question unanswered, so this answer is assumed: %s",
                 "The requirements leave questions unanswered, so these answers are assumed: %s",
                 n_assumed), list->str);
}

/**
 * quo_answers_need:
 * @given: what was answered
 *
 * Every answer counts, including those to questions that the guide does not ask on this
 * path. Acknowledged writes must survive a failover unless an answer says otherwise. Open
 * questions are answered by quo_answers_complete().
 *
 * Returns: what the answers require of a database
 */
QuoNeed
quo_answers_need (const QuoAnswers *given)
{
  static const struct
  {
    QuoQuestion question;
    const char *answer;
    QuoModel    model;
  } models[] = {
    { QUO_QUESTION_FRESHNESS, "own-writes", QUO_MODEL_READ_YOUR_WRITES },
    { QUO_QUESTION_ORDER, "one-order", QUO_MODEL_SEQUENTIAL },
    { QUO_QUESTION_ORDER, "cause-first", QUO_MODEL_CAUSAL },
    { QUO_QUESTION_AGE, "limit", QUO_MODEL_BOUNDED_TIME },
  };
  const QuoAnswers all = quo_answers_complete (given);
  const QuoAnswers *self = &all;
  QuoGuideStep step = quo_guide_next (self);
  gboolean is_fresh = says (self, QUO_QUESTION_FRESHNESS, "fresh");
  gboolean is_atomic = says (self, QUO_QUESTION_ISOLATION, "together");
  gboolean has_rules = says (self, QUO_QUESTION_RULES, "rules");
  QuoNeed need = {
    .single_key = quo_model_set_implied (is_fresh ? QUO_MODEL_LINEARIZABLE : QUO_MODEL_EVENTUAL),
    .is_durable = !says (self, QUO_QUESTION_LOSS, "may-be-lost"),
    .is_offline = says (self, QUO_QUESTION_OFFLINE, "offline"),
    .writes_while_cut = says (self, QUO_QUESTION_CUT, "go-on"),
    .keeps_both = says (self, QUO_QUESTION_CONFLICTS, "merge")
                  || step.end == QUO_END_CAUSAL_MERGED,
  };

  for (guint i = 0; i < G_N_ELEMENTS (models); i++)
    if (says (self, models[i].question, models[i].answer))
      need.single_key |= quo_model_set_implied (models[i].model);
  if (is_fresh && (is_atomic || has_rules))
    need.isolation = QUO_ISOLATES_STRICT_SERIALIZABLE;
  else if (has_rules)
    need.isolation = QUO_ISOLATES_SERIALIZABLE;
  else if (is_atomic)
    need.isolation = QUO_ISOLATES_SNAPSHOT;

  return need;
}

/**
 * quo_guide_next:
 * @answers: what was answered
 *
 * Returns: the next question, or the end that the answers lead to
 */
QuoGuideStep
quo_guide_next (const QuoAnswers *answers)
{
  QuoQuestion path[QUO_N_QUESTIONS];
  guint n = quo_guide_path (answers, path);
  QuoAnswers relevant;

  if (answers->answers[path[n - 1]] == QUO_GUIDE_NO_ANSWER)
    return (QuoGuideStep) { FALSE, (int) path[n - 1], -1 };

  relevant = quo_answers_on_path (answers);
  for (guint way = 0; way < G_N_ELEMENTS (ways); way++)
    if (fits (way, &relevant, QUO_N_QUESTIONS))
      return (QuoGuideStep) { TRUE, -1, (int) ways[way].end };
  g_assert_not_reached ();
}

/**
 * quo_guide_reachable:
 * @answers: what was answered
 * @question: one of the questions on the way
 * @answer: one of its answers
 * @ret_ends: (out) (array): room for %QUO_N_ENDS: whether that end can be reached
 *   with @answer in place of what was answered, whatever follows
 *
 * An answer rules out the ends that only other answers reach.
 *
 * Returns: how many ends can be reached
 */
guint
quo_guide_reachable (const QuoAnswers *answers,
                     QuoQuestion       question,
                     int               answer,
                     gboolean         *ret_ends)
{
  QuoAnswers changed = *answers;
  guint n = 0;

  g_return_val_if_fail (ret_ends != NULL, 0);

  changed.answers[question] = answer;
  memset (ret_ends, 0, sizeof *ret_ends * QUO_N_ENDS);
  for (guint way = 0; way < G_N_ELEMENTS (ways); way++)
    if (fits (way, &changed, question + 1) && !ret_ends[ways[way].end])
      {
        ret_ends[ways[way].end] = TRUE;
        n++;
      }

  return n;
}

/**
 * quo_answers_for_end:
 * @self: (out): the answers that lead to @end by the shortest way without offline writes
 * @end: an end
 */
void
quo_answers_for_end (QuoAnswers *self,
                     QuoEnd      end)
{
  guint n_best = G_MAXUINT;

  quo_answers_init (self);
  for (guint way = 0; way < G_N_ELEMENTS (ways); way++)
    {
      guint n = 0;

      for (guint q = 0; q < QUO_N_QUESTIONS; q++)
        n += ways[way].answers[q] != ANY;
      /* A model alone does not say that users write offline. */
      if (ways[way].answers[QUO_QUESTION_OFFLINE] == 0)
        n += QUO_N_QUESTIONS;
      if (ways[way].end != end || n >= n_best)
        continue;
      n_best = n;
      for (guint q = 0; q < QUO_N_QUESTIONS; q++)
        self->answers[q] = ways[way].answers[q];
    }
}

/**
 * quo_answers_lead_to:
 * @self: what was answered
 * @end: where it should lead
 *
 * Changes the answers that stand in the way of @end and keeps the others. Questions
 * that were open are answered as far as the way goes.
 */
void
quo_answers_lead_to (QuoAnswers *self,
                     QuoEnd      end)
{
  QuoAnswers result;
  QuoGuideStep step;

  g_return_if_fail (self != NULL && (guint) end < QUO_N_ENDS);

  quo_answers_init (&result);
  for (step = quo_guide_next (&result); !step.is_end; step = quo_guide_next (&result))
    {
      const QuoQuestionSpec *spec = quo_question_spec ((QuoQuestion) step.question);
      gboolean ends[QUO_N_ENDS];
      int given = self->answers[step.question];

      if (given != QUO_GUIDE_NO_ANSWER)
        quo_guide_reachable (&result, (QuoQuestion) step.question, given, ends);
      for (int a = 0; given == QUO_GUIDE_NO_ANSWER || !ends[end]; a++)
        {
          g_assert (a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL);
          given = a;
          quo_guide_reachable (&result, (QuoQuestion) step.question, given, ends);
        }
      result.answers[step.question] = given;
    }
  *self = result;
}
