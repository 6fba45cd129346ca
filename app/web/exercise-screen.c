/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "exercise-screen.h"

#include "base/sentences.h"
#include "canvas/menus/thing-menu.h"
#include "diagram/pages/picture/picture.h"
#include "document/typed-history.h"
#include "exercise/kinds.h"
#include "pane.h"
#include "presenter/exercise-state.h"
#include "presenter/verdict-state.h"
#include "scenario/link.h"

#include <glib/gi18n-lib.h>
#include <string.h>

typedef struct
{
  QuoWebStage *stage;
  QuoDraft *draft;
  QuoExerciseState *state;
  char *problem;      /* with the text, or NULL */
  char *link;         /* NULL until it is needed */
  char *said;         /* the latest headline that was announced, or NULL */
  char *given;        /* the latest text that the user has not typed */
  guint n_given;      /* such texts */
  gboolean has_box;   /* the page has been given a text */
  gboolean is_typing; /* the latest undo step */
  gboolean hides_answer;
  gboolean shows_all_models;
} ExerciseScreen;

static const char *
get_text (ExerciseScreen *self)
{
  return ((const QuoTypedHistory *) quo_draft_content (self->draft))->text;
}

static void
on_content (ExerciseScreen *self)
{
  g_clear_pointer (&self->link, g_free);
  self->is_typing = FALSE;
  g_free (self->given);
  self->given = g_strdup (get_text (self));
  self->n_given++;
}

static void
on_checked (ExerciseScreen *self, const GError *error)
{
  guint line = 0, column = 0;

  g_free (self->problem);
  self->problem = error != NULL ? quo_exercise_describe_error (error, &line, &column) : NULL;
}

gpointer
quo_web_exercise_screen_new (QuoWebStage *stage, const char *text, const QuoLinkState *state)
{
  ExerciseScreen *self = g_new0 (ExerciseScreen, 1);
  g_autoptr (QuoTypedHistory) typed = quo_typed_history_new (text, NULL);

  self->stage = stage;
  self->draft = quo_draft_new (&quo_typed_history_content);
  g_signal_connect_swapped (self->draft, "notify::content", G_CALLBACK (on_content), self);
  quo_draft_set (self->draft, &quo_typed_history_content, typed, NULL);
  self->state = quo_exercise_state_new (self->draft, quo_web_pane_canvas (stage->panes[0]));
  g_signal_connect_swapped (self->state, "checked", G_CALLBACK (on_checked), self);
  quo_exercise_state_restore (self->state, state);
  self->hides_answer = state->hides_answer;
  quo_web_pane_set_shown (stage->panes[0], TRUE);
  return self;
}

static void
free_screen (gpointer screen)
{
  ExerciseScreen *self = screen;

  g_object_unref (self->state);
  g_object_unref (self->draft);
  g_free (self->problem);
  g_free (self->link);
  g_free (self->said);
  g_free (self->given);
  g_free (self);
}

/* Actions */

/* The text box already has the text, and may have more by now, so it is not sent back. */
static void
on_type (gpointer screen, GVariant *unused, const char *text)
{
  ExerciseScreen *self = screen;
  g_autoptr (QuoTypedHistory) typed = quo_typed_history_new (text, NULL);

  if (g_str_equal (typed->text, get_text (self)))
    return;
  /* The page has kept this text over a reload. */
  if (!self->has_box)
    {
      quo_draft_edit (self->draft, typed, _ ("Typing"), TRUE);
      return;
    }
  g_signal_handlers_block_by_func (self->draft, on_content, self);
  if (self->is_typing)
    quo_draft_continue_edit (self->draft, typed);
  else
    quo_draft_edit (self->draft, typed, _ ("Typing"), TRUE);
  g_signal_handlers_unblock_by_func (self->draft, on_content, self);
  g_clear_pointer (&self->link, g_free);
  self->is_typing = TRUE;
}

static void
on_example (gpointer screen, GVariant *text, const char *unused)
{
  g_autoptr (QuoTypedHistory) example
    = quo_typed_history_new (g_variant_get_string (text, NULL), NULL);

  quo_draft_edit (((ExerciseScreen *) screen)->draft, example, _ ("Show Example"), TRUE);
}

static void
on_model (gpointer screen, GVariant *model, const char *unused)
{
  ExerciseScreen *self = screen;

  g_clear_pointer (&self->link, g_free);
  quo_exercise_state_choose_model (self->state, g_variant_get_uint32 (model));
}

static void
on_answer (gpointer screen, GVariant *nth, const char *unused)
{
  ExerciseScreen *self = screen;

  g_clear_pointer (&self->link, g_free);
  quo_exercise_state_choose_answer (self->state, g_variant_get_uint32 (nth));
}

static void
on_other_models (gpointer screen, GVariant *unused, const char *value)
{
  ((ExerciseScreen *) screen)->shows_all_models ^= TRUE;
}

static void
on_hide (gpointer screen, GVariant *unused, const char *truth)
{
  ExerciseScreen *self = screen;

  g_clear_pointer (&self->link, g_free);
  self->hides_answer = g_str_equal (truth, "true");
  quo_exercise_state_hide_answer (self->state, self->hides_answer);
}

/* This frees the screen. */
static void
on_play (gpointer screen, GVariant *unused, const char *value)
{
  ExerciseScreen *self = screen;
  g_autoptr (QuoScenario) scenario = quo_exercise_state_play (self->state);

  if (scenario != NULL)
    self->stage->play (self->stage, scenario);
}

static const QuoWebAction actions[] = {
  { "exercise.type", NULL, on_type },
  { "exercise.example", "s", on_example },
  { "exercise.model", "u", on_model },
  { "exercise.answer", "u", on_answer },
  { "exercise.other-models", NULL, on_other_models },
  { "exercise.hide", NULL, on_hide },
  { "exercise.play", NULL, on_play },
  { NULL },
};

/* Controls */

static const char *
find_tone (const QuoVerdictKind *verdict)
{
  static const QuoGrade grades[] = { [QUO_VERDICT_HOLDS] = QUO_GRADE_GOOD,
                                     [QUO_VERDICT_VIOLATED] = QUO_GRADE_WRONG,
                                     [QUO_VERDICT_UNDECIDED] = QUO_GRADE_UNKNOWN };

  return verdict != NULL ? quo_verdict_tones[grades[*verdict]] : NULL;
}

static void
write_example (ExerciseScreen *self, const char *title, const char *text)
{
  g_autoptr (GVariant) target = g_variant_ref_sink (g_variant_new_string (text));
  g_autofree char *id = g_action_print_detailed_name ("exercise.example", target);

  quo_json_add_text (quo_web_add_button (self->stage->update, "editor", id, title), "tip",
                     _ ("Replace the text with an example"));
}

static void
write_editor (ExerciseScreen *self)
{
  QuoWebUpdate *update = self->stage->update;

  quo_web_add_text (update, "editor", "label", _ ("Examples:"));
  write_example (self, _ ("History"), QUO_HISTORY_EXAMPLE);
  for (const QuoExerciseKind *const *kind = quo_exercise_kinds (); *kind != NULL; kind++)
    write_example (self, _ ((*kind)->title), (*kind)->example);

  QuoJson *box = quo_web_add_control (update, "editor", "area", "exercise.type",
                                      _ ("The text of the exercise"));

  self->has_box = TRUE;
  quo_json_add_text (box, "value", self->given);
  quo_json_add (box, "serial", quo_json_new_int (self->n_given));
  if (self->problem != NULL)
    quo_web_add_text (update, "editor", "problem", self->problem);
  else
    quo_web_add_text (update, "editor", "hint", quo_exercise_state_hint (self->state));
}

typedef struct
{
  const char *action;
  guint index;
  const char *title;
  const char *result;
  const QuoVerdictKind *verdict; /* or NULL */
  gboolean is_chosen;
} AnswerRow;

static void
write_row (ExerciseScreen *self, AnswerRow row)
{
  g_autofree char *id = g_strdup_printf ("%s(uint32 %u)", row.action, row.index);
  g_autofree char *look = g_strjoin (" ", "row", find_tone (row.verdict), NULL);
  QuoJson *button = quo_web_add_button (self->stage->update, "answers", id, row.title);

  quo_json_add_text (button, "look", look);
  quo_json_add_text (button, "sign",
                     row.verdict != NULL ? quo_verdict_kind_sign (*row.verdict) : "");
  quo_json_add_text (button, "detail", row.result);
  quo_web_control_set (button, "pressed", row.is_chosen);
}

static void
write_models (ExerciseScreen *self, const QuoExerciseContent *content)
{
  for (guint i = 0; i < QUO_N_MODELS; i++)
    {
      const char *title = NULL;
      gboolean is_leading = FALSE;
      QuoModel model = quo_model_list_nth (i, &title, &is_leading);
      const QuoModelRow *row = &content->rows[model];

      if (row->applies && (is_leading || self->shows_all_models || model == content->model))
        write_row (self, (AnswerRow){ "exercise.model", model, title, quo_model_row_result (row),
                                      row->verdict != NULL ? &row->verdict->kind : NULL,
                                      model == content->model });
    }
  quo_web_control_set (quo_web_add_button (self->stage->update, "answers", "exercise.other-models",
                                           _ ("Other Models")),
                       "pressed", self->shows_all_models);
}

static void
write_answers (ExerciseScreen *self, const QuoExerciseContent *content)
{
  for (guint i = 0; i < content->exercise->answers->len; i++)
    {
      const QuoExerciseAnswer *answer = content->exercise->answers->pdata[i];

      write_row (self, (AnswerRow){ "exercise.answer", i, answer->title, answer->summary,
                                    answer->has_verdict ? &answer->verdict : NULL,
                                    answer == content->answer });
    }
}

static void
write_headline (ExerciseScreen *self, const QuoExerciseContent *content)
{
  QuoWebUpdate *update = self->stage->update;
  const char *tone = find_tone (content->has_verdict ? &content->verdict : NULL);

  quo_web_add_text (update, "sentences", "headline", content->headline);
  quo_web_add_text (update, "sentences", "contrast",
                    content->detail != NULL ? content->detail : "");
  if (tone != NULL)
    quo_web_set_part (update, "tone", quo_json_new_string (tone));
  if (g_strcmp0 (content->headline, self->said) == 0)
    return;
  g_free (self->said);
  self->said = g_strdup (content->headline);
  quo_web_say (update, self->said);
}

static void
write_screen (gpointer screen)
{
  ExerciseScreen *self = screen;
  QuoWebUpdate *update = self->stage->update;
  const QuoExerciseContent *content = quo_exercise_state_content (self->state);
  g_autofree char *hide = quo_label_without_mnemonic (_ ("_Hide the Answer"));

  quo_web_set_part (update, "title", quo_json_new_string (_ ("Check an Exercise")));
  write_editor (self);
  if (content->headline != NULL)
    write_headline (self, content);
  if (content->has_list && content->exercise != NULL)
    write_answers (self, content);
  else if (content->has_list)
    write_models (self, content);
  quo_json_add_text (quo_web_add_control (update, "answers", "check", "exercise.hide", hide),
                     "value", self->hides_answer ? "true" : "false");
  if (content->play != NULL)
    quo_web_add_button (update, "offers", "exercise.play", content->play);
}

static QuoDraft *
get_draft (gpointer screen)
{
  return ((ExerciseScreen *) screen)->draft;
}

static const char *
get_link (gpointer screen)
{
  ExerciseScreen *self = screen;

  if (self->link != NULL || strlen (get_text (self)) > QUO_LINK_TEXT_BYTES_MAX)
    return self->link;

  g_auto (QuoLinkState) state = { 0 };

  quo_exercise_state_describe (self->state, &state);
  if (g_str_equal (get_text (self), QUO_HISTORY_EXAMPLE))
    self->link = quo_link_encode (QUO_LINK_NAME, QUO_LINK_EXAMPLE_EXERCISE, &state);
  else
    self->link = quo_link_encode (QUO_LINK_EXERCISE, get_text (self), &state);
  return self->link;
}

/* Draws the whole diagram under its question and its answer, whatever the size of the screen. */
static QuoScene *
draw (gpointer screen)
{
  ExerciseScreen *self = screen;
  QuoCanvas *canvas = quo_web_pane_canvas (self->stage->panes[0]);
  QuoDocument *document = quo_canvas_document (canvas);
  QuoRun *run = quo_document_run (document);

  if (run == NULL)
    return NULL;

  const char *answer
    = self->hides_answer ? NULL : quo_exercise_state_content (self->state)->headline;
  const QuoTypedExercise *exercise = quo_run_typed_exercise (run);
  g_autoptr (GString) words = g_string_new (NULL);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_canvas_diagram_class (canvas), run, metrics);

  quo_sentences_append (words, exercise != NULL ? exercise->question : quo_run_question (run));
  quo_sentences_append (words, answer);

  const QuoPicture picture = {
    .time = quo_run_end (run),
    .is_whole = TRUE,
    .is_folded = quo_canvas_is_folded (canvas),
    .is_vector = TRUE,
    .selected = quo_document_selection (document),
    .selected_second = quo_canvas_view (canvas)->interaction.selected_second,
    .model = quo_document_model (document),
    .verdicts = quo_document_verdicts (document),
    .subtitle = words->str,
    .hidden = quo_canvas_view (canvas)->content.hidden,
  };

  return quo_picture_draw (diagram, &picture, metrics);
}

const QuoWebScreenClass quo_web_exercise_screen = {
  .id = "exercise",
  .free = free_screen,
  .write = write_screen,
  .actions = (const QuoWebAction *const[]){ actions, NULL },
  .draft = get_draft,
  .link = get_link,
  .draw = draw,
};
