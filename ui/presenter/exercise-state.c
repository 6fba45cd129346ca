/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/exercise-state.h"

#include "base/each.h"
#include "check/basis.h"
#include "check/explanation.h"
#include "diagram/views/exercise/view.h"
#include "document/job.h"
#include "document/reading.h"
#include "document/typed-history.h"
#include "exercise/kinds.h"
#include "exercise/lines.h"
#include "history/classroom/classroom.h"
#include "run/explanations.h"
#include "run/strongest.h"
#include "run/transactions.h"

#include <glib/gi18n-lib.h>

/* A history of at most so many operations appears together with its verdicts, and whole. A longer
 * one appears at once, and is then narrowed to its violation. */
#define SHORT_OPERATIONS 40

struct _QuoExerciseState
{
  GObject parent_instance;

  QuoDraft *draft;
  QuoCanvas *canvas;
  QuoDocument *document;     /* its lines are processes; or it has an exercise of another kind */
  QuoDocument *transactions; /* they are transactions, if @has_transactions */
  QuoDocument *shown;        /* one of the two */
  gboolean has_transactions;
  QuoJob *job;
  gboolean is_late;   /* the text has changed since the job began */
  gboolean has_error; /* the documents are those of an earlier text */
  gboolean is_updating;
  gboolean hides_answer;
  int chosen;          /* the QuoModel that the user has chosen, or -1 */
  char *chosen_answer; /* see name_answer(); or NULL */
  QuoExerciseContent content;
};

G_DEFINE_FINAL_TYPE (QuoExerciseState, quo_exercise_state, G_TYPE_OBJECT)

static gboolean
is_short (QuoRun *run)
{
  return quo_history_operations (quo_run_history (run))->n <= SHORT_OPERATIONS;
}

static QuoDocument *
find_document (QuoExerciseState *self, QuoModel model)
{
  return quo_model_spec (model)->scope == QUO_SCOPE_TRANSACTIONS ? self->transactions
                                                                 : self->document;
}

/* A verdict that only lacks steps is still being sought in the background. */
static QuoModelRow
find_row (QuoExerciseState *self, QuoModel model)
{
  QuoDocument *document = find_document (self, model);
  QuoVerdicts *verdicts = quo_document_verdicts (document);
  const QuoVerdict *verdict = verdicts != NULL ? quo_verdicts_get (verdicts, model) : NULL;
  gboolean is_current = document == self->document || self->has_transactions;
  gboolean is_open = verdict != NULL && verdict->reason == QUO_REASON_BUDGET
                     && quo_document_checked_model (document) >= 0;

  if (!is_current || quo_document_run (document) == NULL
      || (quo_run_models (quo_document_run (document)) & QUO_MODEL_BIT (model)) == 0)
    return (QuoModelRow){ 0 };
  return (QuoModelRow){ TRUE, is_open ? NULL : verdict };
}

/* Returns the assumptions and warnings as “check” prints them. Without @verdict, they are those of
 * the text alone. */
static char *
describe_basis (QuoHistory *history, const QuoVerdict *verdict)
{
  g_autoptr (QuoVerdict) open = quo_verdict_new (0, QUO_VERDICT_UNDECIDED, QUO_REASON_NONE);
  g_autofree char *initial = quo_history_initial_text (history);
  g_autoptr (GPtrArray) verdicts = g_ptr_array_new ();

  if (initial != NULL)
    quo_assumptions_add (&open->assumptions, "initial", initial);
  quo_each_pointer (const QuoAssumption, assumption, quo_history_assumptions (history))
    quo_assumptions_add (&open->assumptions, assumption->id, assumption->text);
  g_ptr_array_add (verdicts, verdict != NULL ? (gpointer) verdict : open);

  g_auto (GStrv) lines = quo_describe_basis (verdicts, G_MAXUINT32);

  return g_strjoinv ("\n", lines);
}

/* Says what the picture does not, and how the text was read. @verdict is NULL without an answer. */
static char *
describe_detail (QuoExerciseState *self, const QuoVerdict *verdict)
{
  const QuoExplanation *explanation
    = verdict != NULL
        ? quo_verdicts_explanation (quo_document_verdicts (self->shown), verdict->model)
        : NULL;
  gboolean is_drawn
    = explanation != NULL && (explanation->refutation != NULL || explanation->conclusion != NULL);
  g_autofree char *basis
    = describe_basis (quo_run_history (quo_document_run (self->shown)), verdict);

  if (verdict == NULL || *verdict->sentence == '\0' || is_drawn)
    return g_steal_pointer (&basis);
  return g_strjoin ("\n", verdict->sentence, basis, NULL);
}

/* @verdict is NULL if there is none to show. */
static void
show_head (QuoExerciseState *self,
           const char *text,
           const QuoVerdictKind *verdict,
           const char *detail)
{
  QuoExerciseContent *content = &self->content;

  g_free (content->headline);
  g_free (content->detail);
  content->headline = g_strdup (self->hides_answer ? _ ("The answer is hidden") : text);
  content->detail
    = g_strdup (self->has_error ? _ ("The picture shows your last valid text.") : detail);
  content->has_verdict = verdict != NULL && !self->has_error && !self->hides_answer;
  content->verdict = verdict != NULL ? *verdict : QUO_VERDICT_UNDECIDED;
}

/* @verdict is NULL while it is sought or hidden. */
static void
show_headline (QuoExerciseState *self, const QuoVerdict *verdict)
{
  g_autofree char *text = verdict != NULL
                            ? quo_describe_exercise_verdict (verdict->model, verdict->kind)
                            : g_strdup (_ ("Checking…"));
  g_autofree char *detail = describe_detail (self, verdict);

  show_head (self, text, verdict != NULL ? &verdict->kind : NULL, detail);
}

static void
show_document (QuoExerciseState *self, QuoDocument *shown, const char *diagram)
{
  if (shown != self->shown)
    quo_canvas_set_document (self->canvas, shown);
  self->shown = shown;
  quo_canvas_set_diagram (self->canvas, diagram);
  quo_canvas_hide_parts (self->canvas, QUO_FIGURE_CARDS | QUO_FIGURE_MODELS
                                         | (self->hides_answer ? QUO_FIGURE_VERDICT : 0));
}

static void
show_model (QuoExerciseState *self, QuoModel model)
{
  QuoDocument *shown = self->hides_answer ? self->document : find_document (self, model);
  gboolean is_folded = shown == self->transactions || !is_short (quo_document_run (shown));

  show_document (self, shown, "history");
  quo_canvas_set_folded (self->canvas, is_folded);
  quo_document_set_model (shown, self->hides_answer ? 0 : model + 1);
}

static void
show_history (QuoExerciseState *self, QuoRun *run)
{
  QuoModelRow *rows = self->content.rows;

  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    rows[model] = find_row (self, model);

  gboolean has_choice = self->chosen >= 0 && rows[self->chosen].applies;
  QuoModel model = has_choice ? (QuoModel) self->chosen : quo_run_default_model (run);

  show_model (self, model);
  self->content.model = model;
  show_headline (self, self->hides_answer ? NULL : rows[model].verdict);
}

/* The items of one exercise mean nothing in another run. */
static void
set_run (QuoExerciseState *self, QuoRun *run)
{
  if (quo_exercise_item (quo_document_selection (self->document)) >= 0)
    {
      quo_document_select_second (self->document, 0);
      quo_document_select (self->document, 0);
    }
  quo_draft_set (QUO_DRAFT (self->document), &quo_run_content, run, NULL);
}

/* The name stays with its answer while other answers come and go. Links store it. */
static char *
name_answer (const QuoExerciseAnswer *answer)
{
  return g_strdup_printf ("%s/%u", answer->id, answer->subject);
}

static const QuoExerciseAnswer *
find_chosen_answer (QuoExerciseState *self, const QuoTypedExercise *exercise)
{
  quo_each_pointer (const QuoExerciseAnswer, answer, exercise->answers)
    {
      g_autofree char *name = name_answer (answer);

      if (g_strcmp0 (name, self->chosen_answer) == 0)
        return answer;
    }
  return exercise->answers->pdata[exercise->main];
}

/* Each answer has its own run, so that the view and its exports show the same one. */
static void
show_exercise (QuoExerciseState *self, QuoRun *run)
{
  QuoTypedExercise *exercise = quo_run_typed_exercise (run);
  const QuoExerciseAnswer *answer = find_chosen_answer (self, exercise);

  if (run != quo_document_run (self->document) || answer != quo_run_exercise_answer (run))
    {
      g_autoptr (QuoRun) chosen
        = quo_run_new_from_typed_exercise (exercise, answer, quo_run_title (run));

      set_run (self, chosen);
    }
  self->content.answer = answer;
  show_document (self, self->document, "exercise");
  show_head (self, answer->headline, answer->has_verdict ? &answer->verdict : NULL,
             exercise->basis);
}

/* Returns the exercise on clocks or logs that is shown, or NULL. */
static QuoTypedExercise *
find_exercise (QuoExerciseState *self)
{
  QuoRun *run = quo_document_run (self->document);

  return run != NULL ? quo_run_typed_exercise (run) : NULL;
}

static int
find_selected (QuoExerciseState *self)
{
  return quo_exercise_item (quo_document_selection (self->document));
}

/* What can be played may give the answer away. */
static char *
describe_play (QuoExerciseState *self, const QuoTypedExercise *exercise)
{
  if (exercise == NULL || exercise->kind->describe_play == NULL || self->hides_answer)
    return NULL;
  return exercise->kind->describe_play (exercise, find_selected (self));
}

static void
update (QuoExerciseState *self)
{
  QuoRun *run = quo_document_run (self->document);

  if (self->is_updating)
    return;
  self->is_updating = TRUE;
  if (find_exercise (self) != NULL)
    show_exercise (self, run);
  else if (run != NULL)
    show_history (self, run);
  self->content.exercise = find_exercise (self);
  self->content.has_list = run != NULL && !self->hides_answer;
  g_free (self->content.play);
  self->content.play = describe_play (self, self->content.exercise);
  g_signal_emit_by_name (self, "changed");
  self->is_updating = FALSE;
}

typedef struct
{
  GString *text;
  char *title;
} TextReading;

static void
text_reading_free (gpointer data)
{
  TextReading *self = data;

  g_string_free (self->text, TRUE);
  g_free (self->title);
  g_free (self);
}

static QuoRun *
read_history (const TextReading *self, GError **error)
{
  g_autoptr (QuoHistory) history = quo_exercise_read_history ("", self->text, NULL, error);

  if (history == NULL)
    return NULL;

  QuoRun *run = quo_run_new_from_history (history, self->title);

  quo_run_take_question (run, quo_exercise_find_question (self->text->str, self->text->len));
  if (is_short (run))
    quo_run_preview_verdicts (run);
  if (is_short (run) && quo_classroom_names_transactions (history))
    quo_run_preview_verdicts (quo_run_for_model (run, QUO_MODEL_SERIALIZABLE));
  return run;
}

static gpointer
read_text (QuoJob *job, gpointer input, GError **error)
{
  const TextReading *self = input;
  const QuoExerciseKind *kind = quo_exercise_kind_detect (self->text->str, self->text->len);

  if (kind == NULL)
    return read_history (self, error);

  g_autoptr (QuoTypedExercise) exercise = quo_typed_exercise_read (kind, "", self->text, error);

  return exercise != NULL ? quo_run_new_from_typed_exercise (exercise, NULL, self->title) : NULL;
}

static void
show_run (QuoExerciseState *self, QuoRun *run)
{
  self->is_updating = TRUE;
  self->has_transactions = quo_classroom_names_transactions (quo_run_history (run));
  if (quo_run_typed_exercise (run) != NULL)
    show_exercise (self, run);
  else
    set_run (self, run);
  if (self->has_transactions)
    quo_draft_set (QUO_DRAFT (self->transactions), &quo_run_content,
                   quo_run_for_model (run, QUO_MODEL_SERIALIZABLE), NULL);
  else
    quo_document_cancel (self->transactions);
  self->is_updating = FALSE;
}

/* Returns the sentences that explain the notation. */
const char *
quo_exercise_state_hint (QuoExerciseState *self)
{
  if (find_exercise (self) != NULL)
    return _ (find_exercise (self)->kind->hint);
  return _ (
    "Write one line for each process. W(x)a writes a to x, and R(x)a is a read that returns "
    "a. For real time, draw intervals, as in |--Wx1--|.");
}

static void start_reading (QuoExerciseState *self);

/* The place of an error is of no use once the text has changed. */
static void
on_read (gpointer result, const GError *error, gpointer user_data)
{
  QuoExerciseState *self = user_data;
  g_autoptr (QuoRun) run = result;

  g_clear_pointer (&self->job, quo_job_stop);
  if (run != NULL)
    show_run (self, run);
  self->has_error = run == NULL;
  if (self->is_late)
    start_reading (self);
  else
    g_signal_emit_by_name (self, "checked", error);
  update (self);
  g_signal_emit_by_name (self, "read");
}

/* One text is read at a time, and then the newest. */
static void
start_reading (QuoExerciseState *self)
{
  const QuoTypedHistory *content = quo_draft_content (self->draft);

  self->is_late = self->job != NULL;
  if (self->is_late || content == NULL)
    return;

  TextReading reading = { g_string_new (content->text), quo_draft_title (self->draft) };

  self->job = quo_job_start (read_text, g_memdup2 (&reading, sizeof reading), text_reading_free,
                             (GDestroyNotify) quo_run_unref, on_read, self);
}

static QuoDocument *
make_document (QuoExerciseState *self)
{
  QuoDocument *document = quo_document_new ();

  g_signal_connect_object (document, "notify::verdicts", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_object (document, "notify::selection", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  return document;
}

static void
drop_documents (QuoExerciseState *self)
{
  g_clear_pointer (&self->job, quo_job_stop);
  if (self->document == NULL)
    return;
  g_signal_handlers_disconnect_by_data (self->document, self);
  g_signal_handlers_disconnect_by_data (self->transactions, self);
  g_clear_object (&self->document);
  g_clear_object (&self->transactions);
}

/* To be called before the draft gets another history, whose errors must not stand beside the picture
 * of this one. */
void
quo_exercise_state_clear (QuoExerciseState *self)
{
  drop_documents (self);
  self->shown = self->document = make_document (self);
  self->transactions = make_document (self);
  self->has_transactions = FALSE;
  self->chosen = -1;
  g_clear_pointer (&self->chosen_answer, g_free);
  quo_canvas_set_document (self->canvas, self->document);
  g_clear_pointer (&self->content.headline, g_free);
  g_clear_pointer (&self->content.detail, g_free);
  update (self);
}

static void
quo_exercise_state_finalize (GObject *object)
{
  QuoExerciseState *self = QUO_EXERCISE_STATE (object);

  drop_documents (self);
  g_signal_handlers_disconnect_by_data (self->draft, self);
  g_object_unref (self->draft);
  g_object_unref (self->canvas);
  g_free (self->content.headline);
  g_free (self->content.detail);
  g_free (self->content.play);
  g_free (self->chosen_answer);
  G_OBJECT_CLASS (quo_exercise_state_parent_class)->finalize (object);
}

static void
quo_exercise_state_class_init (QuoExerciseStateClass *klass)
{
  GType type = G_TYPE_FROM_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = quo_exercise_state_finalize;
  g_signal_new ("changed", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("read", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("checked", type, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_POINTER);
}

static void
quo_exercise_state_init (QuoExerciseState *self)
{
}

/* @draft holds a QuoTypedHistory, or nothing yet. */
QuoExerciseState *
quo_exercise_state_new (QuoDraft *draft, QuoCanvas *canvas)
{
  QuoExerciseState *self = g_object_new (QUO_TYPE_EXERCISE_STATE, NULL);

  self->draft = g_object_ref (draft);
  self->canvas = g_object_ref (canvas);
  quo_canvas_set_diagram (canvas, "history");
  quo_exercise_state_clear (self);
  g_signal_connect_swapped (draft, "notify::content", G_CALLBACK (start_reading), self);
  start_reading (self);
  return self;
}

/* The result is valid until "changed" is emitted again. */
const QuoExerciseContent *
quo_exercise_state_content (QuoExerciseState *self)
{
  return &self->content;
}

/* Returns: (transfer none): the last valid text, with its lines as processes; empty without one */
QuoDocument *
quo_exercise_state_document (QuoExerciseState *self)
{
  return self->document;
}

void
quo_exercise_state_hide_answer (QuoExerciseState *self, gboolean is_hidden)
{
  self->hides_answer = is_hidden;
  update (self);
}

void
quo_exercise_state_choose_model (QuoExerciseState *self, QuoModel model)
{
  g_return_if_fail (model < QUO_N_MODELS);

  self->chosen = (int) model;
  update (self);
}

/* Does nothing unless the exercise has so many answers. */
void
quo_exercise_state_choose_answer (QuoExerciseState *self, guint nth)
{
  const QuoTypedExercise *exercise = find_exercise (self);

  if (exercise == NULL || nth >= exercise->answers->len)
    return;
  g_free (self->chosen_answer);
  self->chosen_answer = name_answer (exercise->answers->pdata[nth]);
  update (self);
}

/* Puts the user's choices into @ret_state, which must be empty. */
void
quo_exercise_state_describe (QuoExerciseState *self, QuoLinkState *ret_state)
{
  ret_state->hides_answer = self->hides_answer;
  ret_state->answer = g_strdup (self->chosen_answer);
  if (self->chosen >= 0)
    ret_state->model = g_strdup (quo_model_spec ((QuoModel) self->chosen)->id);
}

/* A model or an answer that the text does not have gives way to the default. */
void
quo_exercise_state_restore (QuoExerciseState *self, const QuoLinkState *state)
{
  self->hides_answer = state->hides_answer;
  self->chosen = state->model != NULL ? quo_model_find (state->model) : -1;
  g_free (self->chosen_answer);
  self->chosen_answer = g_strdup (state->answer);
  update (self);
}

/* Returns a new scenario, or NULL unless the content offers one. */
QuoScenario *
quo_exercise_state_play (QuoExerciseState *self)
{
  const QuoTypedExercise *exercise = find_exercise (self);

  return self->content.play != NULL ? exercise->kind->play (exercise, find_selected (self)) : NULL;
}
