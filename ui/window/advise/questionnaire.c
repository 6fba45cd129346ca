/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/questionnaire.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/tone.h"

#include <glib/gi18n-lib.h>

/* The line runs through the middle of the numbers; px from the card's edge. */
#define LINE_X 29.0f
#define HEAD   7.0f

typedef struct
{
  GtkWidget *card;
  GtkWidget *number;
  GtkWidget *note; /* says that the answer had to change */
  GtkWidget *answers[QUO_GUIDE_ANSWERS_MAX];
} Step;

struct _QuoQuestionnaire
{
  GtkWidget parent_instance;

  GtkWidget *box;
  Step steps[QUO_N_QUESTIONS];
  GtkWidget *end; /* the model that the answers lead to */
  QuoThemeKind theme;
  QuoAnswers answers;
};

static guint answered_signal;

G_DEFINE_FINAL_TYPE (QuoQuestionnaire, quo_questionnaire, GTK_TYPE_WIDGET)

static void answer (QuoQuestionnaire *self, QuoQuestion question, int given);

static void
show_step (QuoQuestionnaire *self, QuoQuestion question, guint nth)
{
  const QuoQuestionSpec *spec = quo_question_spec (question);
  const Step *step = &self->steps[question];
  int given = self->answers.answers[question];
  g_autofree char *number = g_strdup_printf ("%u", nth + 1);

  gtk_label_set_text (GTK_LABEL (step->number), number);
  for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL; a++)
    {
      g_autofree char *label
        = g_strconcat (a == given ? "✓ " : "", _ (spec->answers[a].title), NULL);

      gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (step->answers[a]), a == given);
      gtk_button_set_label (GTK_BUTTON (step->answers[a]), label);
    }
  quo_set_css_class (step->card, "answered", given != QUO_GUIDE_NO_ANSWER);
}

static void
update (QuoQuestionnaire *self)
{
  QuoQuestion path[QUO_N_QUESTIONS];
  guint n = quo_guide_path (&self->answers, path);
  QuoGuideStep next = quo_guide_next (&self->answers);
  gboolean is_on_way[QUO_N_QUESTIONS] = { FALSE };

  for (guint i = 0; i < n; i++)
    {
      is_on_way[path[i]] = TRUE;
      show_step (self, path[i], i);
    }
  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    gtk_widget_set_visible (self->steps[q].card, is_on_way[q]);
  gtk_widget_set_visible (self->end, next.is_end);
  if (next.is_end)
    gtk_label_set_text (GTK_LABEL (self->end), _ (quo_end_spec (next.end)->title));
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
forget_notes (QuoQuestionnaire *self)
{
  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    gtk_widget_set_visible (self->steps[q].note, FALSE);
}

/* After an answer by keyboard, the focus moves to the next question. */
static void
on_answer (GtkButton *button, QuoQuestionnaire *self)
{
  guint which = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (button), "quo-answer"));
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  QuoGuideStep next;

  answer (self, which / QUO_GUIDE_ANSWERS_MAX, (int) (which % QUO_GUIDE_ANSWERS_MAX));
  next = quo_guide_next (&self->answers);
  if (!next.is_end && GTK_IS_WINDOW (root)
      && gtk_window_get_focus_visible (GTK_WINDOW (root)))
    gtk_widget_grab_focus (self->steps[next.question].answers[0]);
}

static GtkWidget *
make_answers (QuoQuestionnaire *self, QuoQuestion question)
{
  const QuoQuestionSpec *spec = quo_question_spec (question);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  Step *step = &self->steps[question];

  gtk_widget_add_css_class (box, "way-answers");
  for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL; a++)
    {
      GtkWidget *button = gtk_toggle_button_new ();
      /* TRANSLATORS: a question and one of its answers, for a screen reader */
      g_autofree char *name = g_strdup_printf (_ ("%s %s"), _ (spec->title),
                                               _ (spec->answers[a].title));

      gtk_widget_add_css_class (button, "pill");
      quo_set_name (button, name);
      if (a > 0)
        gtk_toggle_button_set_group (GTK_TOGGLE_BUTTON (button),
                                     GTK_TOGGLE_BUTTON (step->answers[0]));
      g_object_set_data (G_OBJECT (button), "quo-answer",
                         GUINT_TO_POINTER (question * QUO_GUIDE_ANSWERS_MAX
                                           + (guint) a));
      g_signal_connect (button, "clicked", G_CALLBACK (on_answer), self);
      step->answers[a] = quo_box_add (box, button);
    }
  return box;
}

static void
make_step (QuoQuestionnaire *self, QuoQuestion question)
{
  const QuoQuestionSpec *spec = quo_question_spec (question);
  Step *step = &self->steps[question];
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  step->card = quo_box_add (self->box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12));
  gtk_widget_add_css_class (step->card, "way-card");
  gtk_widget_set_valign (step->card, GTK_ALIGN_CENTER);
  step->number = quo_box_add (step->card, gtk_label_new (NULL));
  gtk_widget_add_css_class (step->number, "way-number");
  gtk_widget_set_valign (step->number, GTK_ALIGN_START);
  gtk_box_append (GTK_BOX (step->card), words);
  gtk_box_append (GTK_BOX (words), quo_paragraph_new (_ (spec->title), "way-question"));
  gtk_box_append (GTK_BOX (words), quo_paragraph_new (_ (spec->example), "muted"));
  gtk_box_append (GTK_BOX (words), make_answers (self, question));
  step->note = quo_box_add (
    words, quo_paragraph_new (_ ("This answer was changed to agree with your other "
                                 "answers."), "tone-warn"));
  gtk_widget_set_visible (step->note, FALSE);
}

/* Gets the bounds of @part as if text ran from left to right. The drawing is mirrored as
 * a whole where it does not. */
static gboolean
find_place (QuoQuestionnaire *self, GtkWidget *part, graphene_rect_t *ret_place)
{
  if (!gtk_widget_compute_bounds (part, GTK_WIDGET (self), ret_place))
    return FALSE;
  if (gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL)
    ret_place->origin.x = (float) gtk_widget_get_width (GTK_WIDGET (self))
                          - ret_place->origin.x - ret_place->size.width;
  return TRUE;
}

static void
draw_head (cairo_t *cr, double x, double y, gboolean is_down)
{
  cairo_move_to (cr, x, y);
  cairo_line_to (cr, is_down ? x - HEAD : x - HEAD * 1.4,
                 is_down ? y - HEAD * 1.4 : y - HEAD);
  cairo_line_to (cr, is_down ? x + HEAD : x - HEAD * 1.4,
                 is_down ? y - HEAD * 1.4 : y + HEAD);
  cairo_close_path (cr);
  cairo_fill (cr);
}

/* Draws the line from question to question, and on to the model. */
static void
draw_way (QuoQuestionnaire *self, cairo_t *cr)
{
  GdkRGBA color = quo_theme_rgba (self->theme, QUO_STYLE_ACCENT, 0);
  double x = 0, from = -1;
  graphene_rect_t end;

  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    {
      const Step *step = &self->steps[q];
      graphene_rect_t card;

      if (!gtk_widget_get_visible (step->card)
          || !find_place (self, step->card, &card))
        continue;
      gdk_cairo_set_source_rgba (cr, &color);
      cairo_set_line_width (cr, 3.5);
      x = card.origin.x + LINE_X;
      if (from >= 0)
        {
          cairo_move_to (cr, x, from);
          cairo_line_to (cr, x, card.origin.y - HEAD);
          cairo_stroke (cr);
          draw_head (cr, x, card.origin.y - 1, TRUE);
        }
      from = card.origin.y + card.size.height;
    }
  if (!gtk_widget_get_visible (self->end)
      || !find_place (self, self->end, &end))
    return;
  gdk_cairo_set_source_rgba (cr, &color);
  cairo_set_line_width (cr, 3.5);
  cairo_move_to (cr, x, from);
  cairo_line_to (cr, x, end.origin.y + end.size.height / 2);
  cairo_line_to (cr, end.origin.x - HEAD, end.origin.y + end.size.height / 2);
  cairo_stroke (cr);
  draw_head (cr, end.origin.x - 1, end.origin.y + end.size.height / 2, FALSE);
  cairo_move_to (cr, end.origin.x + end.size.width, end.origin.y + end.size.height / 2);
  cairo_line_to (cr, gtk_widget_get_width (GTK_WIDGET (self)) - HEAD,
                 end.origin.y + end.size.height / 2);
  cairo_stroke (cr);
  draw_head (cr, gtk_widget_get_width (GTK_WIDGET (self)),
             end.origin.y + end.size.height / 2, FALSE);
}

static void
quo_questionnaire_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  graphene_rect_t bounds = GRAPHENE_RECT_INIT (0, 0, gtk_widget_get_width (widget),
                                               gtk_widget_get_height (widget));
  cairo_t *cr = gtk_snapshot_append_cairo (snapshot, &bounds);

  if (gtk_widget_get_direction (widget) == GTK_TEXT_DIR_RTL)
    {
      cairo_translate (cr, gtk_widget_get_width (widget), 0);
      cairo_scale (cr, -1, 1);
    }
  draw_way (QUO_QUESTIONNAIRE (widget), cr);
  cairo_destroy (cr);
  GTK_WIDGET_CLASS (quo_questionnaire_parent_class)->snapshot (widget, snapshot);
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoQuestionnaire *self)
{
  if ((state & gtk_accelerator_get_default_mod_mask ()) != 0)
    return GDK_EVENT_PROPAGATE;
  return quo_questionnaire_press (self, keyval);
}

static void
quo_questionnaire_dispose (GObject *object)
{
  g_clear_pointer (&QUO_QUESTIONNAIRE (object)->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_questionnaire_parent_class)->dispose (object);
}

static void
quo_questionnaire_class_init (QuoQuestionnaireClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_questionnaire_dispose;
  widget_class->snapshot = quo_questionnaire_snapshot;
  answered_signal
    = g_signal_new ("answered", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "way");
}

static void
quo_questionnaire_init (QuoQuestionnaire *self)
{
  GtkEventController *keys = gtk_event_controller_key_new ();

  quo_answers_init (&self->answers);
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    make_step (self, (QuoQuestion) q);
  self->end = quo_box_add (self->box, gtk_label_new (NULL));
  gtk_widget_add_css_class (self->end, "way-goal");
  gtk_widget_set_halign (self->end, GTK_ALIGN_START);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
}

/**
 * quo_questionnaire_new:
 *
 * Returns: (transfer floating): the first question
 */
GtkWidget *
quo_questionnaire_new (void)
{
  QuoQuestionnaire *self = g_object_new (QUO_TYPE_QUESTIONNAIRE, NULL);

  update (self);
  return GTK_WIDGET (self);
}

/**
 * quo_questionnaire_set_theme:
 * @theme: what to draw the lines with
 */
void
quo_questionnaire_set_theme (QuoQuestionnaire *self, QuoThemeKind theme)
{
  g_return_if_fail (QUO_IS_QUESTIONNAIRE (self));
  self->theme = theme;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/**
 * quo_questionnaire_set_answers:
 * @answers: what is shown from now on
 */
void
quo_questionnaire_set_answers (QuoQuestionnaire *self, const QuoAnswers *answers)
{
  g_return_if_fail (QUO_IS_QUESTIONNAIRE (self));
  g_return_if_fail (answers != NULL);

  self->answers = *answers;
  forget_notes (self);
  update (self);
}

/**
 * quo_questionnaire_answers:
 *
 * Returns: (transfer none): what was answered
 */
const QuoAnswers *
quo_questionnaire_answers (QuoQuestionnaire *self)
{
  g_return_val_if_fail (QUO_IS_QUESTIONNAIRE (self), NULL);
  return &self->answers;
}

/* Later answers that still make sense are kept. */
static void
answer (QuoQuestionnaire *self, QuoQuestion question, int given)
{
  self->answers.answers[question] = given;
  forget_notes (self);
  update (self);
  g_signal_emit (self, answered_signal, 0);
}

/**
 * quo_questionnaire_button:
 * @question: a question
 * @answer: one of its answers
 *
 * Returns: (transfer none) (nullable): what a person clicks to give that answer; %NULL
 *   while the question is not on the way
 */
GtkWidget *
quo_questionnaire_button (QuoQuestionnaire *self, QuoQuestion question, int answer_nth)
{
  g_return_val_if_fail (QUO_IS_QUESTIONNAIRE (self) && (guint) question < QUO_N_QUESTIONS,
                        NULL);
  g_return_val_if_fail (answer_nth >= 0 && answer_nth < QUO_GUIDE_ANSWERS_MAX, NULL);
  return gtk_widget_get_visible (self->steps[question].card)
           ? self->steps[question].answers[answer_nth]
           : NULL;
}

/**
 * quo_questionnaire_go_to:
 * @end: an end
 *
 * Changes the answers that stand in its way, and marks them.
 */
void
quo_questionnaire_go_to (QuoQuestionnaire *self, QuoEnd end)
{
  g_return_if_fail (QUO_IS_QUESTIONNAIRE (self));

  QuoAnswers before = self->answers;

  quo_answers_lead_to (&self->answers, end);
  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    gtk_widget_set_visible (self->steps[q].note,
                            before.answers[q] != QUO_GUIDE_NO_ANSWER
                              && self->answers.answers[q] != QUO_GUIDE_NO_ANSWER
                              && before.answers[q] != self->answers.answers[q]);
  update (self);
  g_signal_emit (self, answered_signal, 0);
}

/* Which answer has the focus. */
static gboolean
find_focus (QuoQuestionnaire *self, int *ret_question, int *ret_answer)
{
  for (int q = 0; q < QUO_N_QUESTIONS; q++)
    for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && self->steps[q].answers[a] != NULL; a++)
      if (gtk_widget_is_focus (self->steps[q].answers[a]))
        {
          *ret_question = q;
          *ret_answer = a;
          return TRUE;
        }
  return FALSE;
}

/**
 * quo_questionnaire_press:
 * @keyval: a key
 *
 * The arrows lead from answer to answer, and from question to question.
 *
 * Returns: whether the key was one of them
 */
gboolean
quo_questionnaire_press (QuoQuestionnaire *self, guint keyval)
{
  g_return_val_if_fail (QUO_IS_QUESTIONNAIRE (self), FALSE);

  gboolean is_rtl
    = gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL;
  int question = 0, nth = 0, step = 0;

  if (!find_focus (self, &question, &nth))
    return FALSE;
  if (keyval == GDK_KEY_Left || keyval == GDK_KEY_Right)
    {
      nth += (keyval == GDK_KEY_Right) != is_rtl ? 1 : -1;
      if (nth >= 0 && nth < QUO_GUIDE_ANSWERS_MAX
          && self->steps[question].answers[nth] != NULL)
        gtk_widget_grab_focus (self->steps[question].answers[nth]);
      return TRUE;
    }
  if (keyval != GDK_KEY_Up && keyval != GDK_KEY_Down)
    return FALSE;
  step = keyval == GDK_KEY_Down ? 1 : -1;
  for (question += step; question >= 0 && question < QUO_N_QUESTIONS; question += step)
    if (gtk_widget_get_visible (self->steps[question].card))
      {
        nth = MAX (0, self->answers.answers[question]);
        gtk_widget_grab_focus (self->steps[question].answers[nth]);
        return TRUE;
      }
  return TRUE;
}
