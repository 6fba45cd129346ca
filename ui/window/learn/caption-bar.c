/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/learn/caption-bar.h"

#include "base/sentences.h"
#include "diagram/pages/lesson/caption.h"
#include "diagram/shared/chip.h"
#include "run/language.h"
#include "scene/finish.h"
#include "scene/painter.h"
#include "widget/common/names.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* In units of the widget's font size, which is 16 px in a window of the usual size. */
#define ROW         2.75
#define ROW_COMPACT 2.2
#define SPACE       1.25
#define ROW_GAP     0.5
#define SMALL_TEXT  1.0
#define ROOMY       70.0 /* a narrower bar has the smaller caption */

/* Upper bounds for the widths of widgets that other steps show, in the same unit. */
#define NAVIGATION          20.5
#define NAVIGATION_AT_END   24.5 /* with a button for another lesson */
#define NAVIGATION_TO_SKIP  16.5
#define CHOICE_WITHOUT_TEXT 4.7

typedef struct
{
  QuoRichText *text; /* or NULL */
  QuoLessonBeat *beat;
  QuoLessonMark mark;
  QuoScene *scene;
  QuoPoint place;
} Words;

struct _QuoCaptionBar
{
  GtkWidget parent_instance;

  QuoLessonPlayer *player;
  const QuoLessonState *state;
  QuoThemeKind theme;
  Words caption;
  Words remark;
  char *spoken;

  /* The height is kept for these three. */
  int width;
  double em;
  guint serial;
  int height;
  int requested_height;
  int inputs_rise;   /* of the inputs above the last row, px */
  int inputs_excess; /* of their height over one row, px */
  gboolean is_compact;

  struct
  {
    int width;
    double em;
    guint serial;
    int height;
  } normal; /* the latest result of quo_caption_bar_find_normal_height() */
};

G_DEFINE_FINAL_TYPE (QuoCaptionBar, quo_caption_bar, GTK_TYPE_WIDGET)

static void
words_clear (Words *words)
{
  g_clear_pointer (&words->text, quo_rich_text_free);
  g_clear_pointer (&words->scene, quo_scene_unref);
  words->mark = QUO_LESSON_NEUTRAL;
}

/* Returns @lead and then @text, which may be NULL. */
static QuoRichText *
join (const char *lead, gboolean is_bold, const QuoRichText *text)
{
  QuoRichText *joined = g_new (QuoRichText, 1);
  guint shift = (guint) strlen (lead), n = text != NULL ? text->n_spans : 0;

  joined->text = g_strconcat (lead, text != NULL ? text->text : NULL, NULL);
  joined->n_spans = n + 1;
  joined->spans = g_new (QuoTextSpan, n + 1);
  joined->spans[0] = (QuoTextSpan){ .end = shift, .index = -1, .is_term = is_bold };
  for (guint i = 0; i < n; i++)
    {
      joined->spans[i + 1] = text->spans[i];
      joined->spans[i + 1].start += shift;
      joined->spans[i + 1].end += shift;
    }
  return joined;
}

/* Returns the sentence of @beat, after the verdict on the prediction that led to it. */
static QuoRichText *
make_caption (QuoLessonBeat *beat, QuoPrediction prediction)
{
  /* TRANSLATORS: the student's prediction was right, or wrong; the explanation follows */
  const char *verdict = prediction == QUO_PREDICTION_RIGHT ? N_ ("Right!") : N_ ("Not quite.");
  g_autofree char *lead
    = g_strconcat (quo_run_is_english (beat->run) ? verdict : _ (verdict), " ", NULL);

  return join (prediction != QUO_PREDICTION_NONE ? lead : "", TRUE, beat->text);
}

static double
get_em (QuoCaptionBar *self)
{
  PangoContext *context = gtk_widget_get_pango_context (GTK_WIDGET (self));

  return pango_units_to_double (
    pango_font_description_get_size (pango_context_get_font_description (context)));
}

static double
get_row (QuoCaptionBar *self)
{
  return (self->is_compact ? ROW_COMPACT : ROW) * self->em;
}

static double
get_font_size (QuoCaptionBar *self)
{
  return round (
    self->em / 16
    * (self->width < ROOMY * self->em ? QUO_LESSON_CAPTION_SIZE_MIN : QUO_LESSON_CAPTION_SIZE));
}

static int
get_natural_width (GtkWidget *child)
{
  int natural = 0;

  gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, NULL, &natural, NULL, NULL);
  return natural;
}

/* Returns the height of @child, whose labels may wrap. */
static int
get_height (QuoCaptionBar *self, GtkWidget *child)
{
  int width = MIN (get_natural_width (child), gtk_widget_get_width (GTK_WIDGET (self))), height = 0;

  gtk_widget_measure (child, GTK_ORIENTATION_VERTICAL, width, &height, NULL, NULL, NULL);
  return height;
}

/* Returns the width that the navigation leaves in the last row. */
static double
get_room (QuoCaptionBar *self)
{
  return self->width - get_natural_width (gtk_widget_get_last_child (GTK_WIDGET (self)))
         - SPACE * self->em;
}

/* Lays out @words with their sign, and returns the number of lines. */
static int
set_words (QuoCaptionBar *self, Words *words, double width, double size)
{
  QuoChip sign = { words->mark == QUO_LESSON_GOOD ? QUO_CHIP_GOOD : QUO_CHIP_BAD, .size = size };
  double lead = words->mark != QUO_LESSON_NEUTRAL
                  ? round (quo_chip_width (&sign, self->state->metrics) + 0.4 * size)
                  : 0;
  g_autoptr (QuoScene) lines
    = quo_lesson_caption_new (words->beat, words->text, width - lead, size);
  gboolean is_mirrored = quo_lesson_caption_is_right_to_left (words->text);
  double line_height = quo_lesson_caption_line_height (size);

  g_clear_pointer (&words->scene, quo_scene_unref);
  words->scene = quo_scene_new (self->state->metrics);
  quo_scene_set_size (words->scene, lead + quo_scene_get_width (lines),
                      quo_scene_get_height (lines));
  if (lead > 0)
    quo_chip_draw (&sign, words->scene, is_mirrored ? quo_scene_get_width (lines) + 0.4 * size : 0,
                   round (line_height / 2));
  quo_scene_append (words->scene, lines, is_mirrored ? 0 : lead, 0);
  return (int) round (quo_scene_get_height (lines) / line_height);
}

/* Returns the number of lines above the last row. A caption runs into that row if it is free. */
static int
set_caption (QuoCaptionBar *self, Words *words, double room, gboolean has_inputs)
{
  double size = get_font_size (self);
  int n_full = set_words (self, words, self->width, size);

  if (has_inputs || n_full == 1)
    return n_full;
  if (set_words (self, words, room, size) == n_full)
    return n_full - 1;
  return set_words (self, words, self->width, size);
}

/* Returns whether the choices of @beat may need a row of their own. */
static gboolean
has_wide_choices (QuoCaptionBar *self, QuoLessonBeat *beat)
{
  const QuoStoryQuestion *question = quo_lesson_player_question (self->player, beat);
  double width = (NAVIGATION_TO_SKIP + SPACE) * self->em;

  if (!beat->staging.is_question || question->kind != QUO_ASK_CHOICE)
    return FALSE;
  for (guint i = 0; question->answers[i] != NULL; i++)
    width += CHOICE_WITHOUT_TEXT * self->em
             + quo_metrics_get_width (self->state->metrics, QUO_FONT_BODY,
                                      0.9 * get_font_size (self), question->answers[i]);
  return width > self->width;
}

/* Returns the most height that the sentence and the choices of a step take. */
static double
find_most_height (QuoCaptionBar *self, double line, double row)
{
  guint n_beats = quo_lesson_beats_count (self->state->beats);
  double most = 0;

  for (guint i = 0; i < n_beats; i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (self->state->beats, i);
      const QuoLessonStep *task = quo_lesson_player_task (self->player, beat);
      gboolean is_answer = beat->kind == QUO_LESSON_BEAT_ANSWER;
      Words words = {
        .text = make_caption (beat, is_answer ? QUO_PREDICTION_WRONG : QUO_PREDICTION_NONE),
        .beat = beat,
      };
      double taken = (i == 0 || i + 1 == n_beats ? NAVIGATION_AT_END : NAVIGATION) + SPACE;
      int n = set_caption (self, &words, self->width - taken * self->em,
                           beat->staging.is_question || task->has_controls || task->has_setting
                             || task->check >= 0);

      most = MAX (most, line * n + (has_wide_choices (self, beat) ? 2 * row : row));
      words_clear (&words);
    }
  return most;
}

/* Places the remark after the inputs, or else above them. Returns the height that this adds. */
static double
set_remark (QuoCaptionBar *self, double inputs_width, double room)
{
  Words *remark = &self->remark;
  double size = round (self->em * QUO_LESSON_CAPTION_SIZE_MIN / 16), row = get_row (self);
  double x = inputs_width > 0 ? inputs_width + SPACE * self->em : 0;
  gboolean is_beside
    = set_words (self, remark, room - x, size) == 1
      || set_words (self, remark, room - x, SMALL_TEXT * self->em) <= (self->is_compact ? 1 : 2);

  if (!is_beside)
    set_words (self, remark, self->width, size);

  double height = quo_scene_get_height (remark->scene);

  /* Its y is relative to the top of the inputs. */
  remark->place = is_beside ? (QuoPoint){ (float) x, (float) round ((row - height) / 2) }
                            : (QuoPoint){ 0, (float) -(height + ROW_GAP * self->em) };
  return is_beside ? 0 : height;
}

/* Lays out the texts for the current width. The height grows if controls or a reply of the checker
 * need more room. Unless the bar is compact, it shrinks only when the width or the lesson changes. */
static void
arrange (QuoCaptionBar *self)
{
  GtkWidget *widget = GTK_WIDGET (self), *inputs = gtk_widget_get_first_child (widget);
  int width = gtk_widget_get_width (widget), inputs_width = get_natural_width (inputs);

  if (self->caption.text == NULL || width <= 0)
    return;

  guint serial = quo_lesson_beats_nth (self->state->beats, 0)->staging.serial;
  gboolean is_new = width != self->width || get_em (self) != self->em || serial != self->serial;

  self->width = width;
  self->em = get_em (self);
  self->serial = serial;

  double line = quo_lesson_caption_line_height (get_font_size (self));
  double row = round (get_row (self) + ROW_GAP * self->em);
  gboolean is_crowded = inputs_width > get_room (self);
  double height = row
                  + line
                      * set_caption (self, &self->caption, get_room (self),
                                     inputs_width > 0 || self->remark.text != NULL);

  self->inputs_rise = is_crowded ? (int) row : 0;
  self->inputs_excess = get_height (self, inputs) > row
                          ? get_height (self, inputs) - (int) round (get_row (self))
                          : 0;
  height += self->inputs_rise;
  if (self->remark.text != NULL)
    height += set_remark (self, inputs_width, is_crowded ? width : get_room (self));
  if (self->is_compact)
    self->height = 0;
  else if (is_new)
    self->height = (int) find_most_height (self, line, row);
  self->height = MAX (self->height, (int) height);
}

/* A widget cannot ask for another size while it is being allocated. */
static void
request_height (GtkWidget *widget)
{
  QuoCaptionBar *self = QUO_CAPTION_BAR (widget);

  if (self->height + self->inputs_excess != self->requested_height)
    gtk_widget_queue_resize (widget);
}

/* The frame clock repeats a layout that asks for another, so no frame has the old height. */
static void
quo_caption_bar_realize (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (quo_caption_bar_parent_class)->realize (widget);
  g_signal_connect_object (gtk_widget_get_frame_clock (widget), "layout",
                           G_CALLBACK (request_height), widget,
                           G_CONNECT_AFTER | G_CONNECT_SWAPPED);
}

static void
quo_caption_bar_measure (GtkWidget *widget,
                         GtkOrientation orientation,
                         int for_size,
                         int *minimum,
                         int *natural,
                         int *minimum_baseline,
                         int *natural_baseline)
{
  QuoCaptionBar *self = QUO_CAPTION_BAR (widget);
  int inputs = 0, navigation = 0;

  gtk_widget_measure (gtk_widget_get_first_child (widget), orientation, -1, &inputs, NULL, NULL,
                      NULL);
  gtk_widget_measure (gtk_widget_get_last_child (widget), orientation, -1, &navigation, NULL, NULL,
                      NULL);
  *minimum = *natural = MAX (inputs, navigation);
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    return;
  self->requested_height = self->height + self->inputs_excess;
  *minimum = *natural = MAX (*minimum, self->requested_height);
}

static double
mirror (QuoCaptionBar *self, double x, double width)
{
  GtkWidget *widget = GTK_WIDGET (self);

  return gtk_widget_get_direction (widget) == GTK_TEXT_DIR_RTL
           ? gtk_widget_get_width (widget) - x - width
           : x;
}

static void
place_child (QuoCaptionBar *self, GtkWidget *child, gboolean is_at_end, int bottom)
{
  int room = gtk_widget_get_width (GTK_WIDGET (self));
  int width = MIN (get_natural_width (child), room), height = get_height (self, child);

  gtk_widget_size_allocate (child,
                            &(GtkAllocation){
                              (int) mirror (self, is_at_end ? room - width : 0, width),
                              bottom - height, width, height },
                            -1);
}

static void
quo_caption_bar_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  QuoCaptionBar *self = QUO_CAPTION_BAR (widget);

  arrange (self);
  place_child (self, gtk_widget_get_first_child (widget), FALSE, height - self->inputs_rise);
  place_child (self, gtk_widget_get_last_child (widget), TRUE, height);
}

static void
paint (QuoCaptionBar *self, GtkSnapshot *snapshot, QuoScene *scene, double x, double y)
{
  float width = (float) quo_scene_get_width (scene), height = (float) quo_scene_get_height (scene);
  cairo_t *cr = gtk_snapshot_append_cairo (snapshot, &GRAPHENE_RECT_INIT ((float) x - 2, (float) y,
                                                                          width + 4, height));

  cairo_translate (cr, round (x), y);
  quo_scene_remove_background (scene);
  quo_painter_paint (scene, cr, quo_theme_get (self->theme), QUO_LAYERS_ALL, NULL);
  cairo_destroy (cr);
}

static void
quo_caption_bar_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoCaptionBar *self = QUO_CAPTION_BAR (widget);
  QuoScene *caption = self->caption.scene, *remark = self->remark.scene;
  double inputs_top = gtk_widget_get_height (widget) - self->inputs_rise - self->inputs_excess
                      - round (get_row (self));

  if (caption != NULL)
    paint (self, snapshot, caption, mirror (self, 0, quo_scene_get_width (caption)), 0);
  if (remark != NULL)
    paint (self, snapshot, remark,
           mirror (self, self->remark.place.x, quo_scene_get_width (remark)),
           inputs_top + self->remark.place.y);
  GTK_WIDGET_CLASS (quo_caption_bar_parent_class)->snapshot (widget, snapshot);
}

static void
quo_caption_bar_dispose (GObject *object)
{
  QuoCaptionBar *self = QUO_CAPTION_BAR (object);

  while (gtk_widget_get_first_child (GTK_WIDGET (self)) != NULL)
    gtk_widget_unparent (gtk_widget_get_first_child (GTK_WIDGET (self)));
  words_clear (&self->caption);
  words_clear (&self->remark);
  g_clear_pointer (&self->spoken, g_free);
  g_clear_object (&self->player);
  G_OBJECT_CLASS (quo_caption_bar_parent_class)->dispose (object);
}

static void
quo_caption_bar_class_init (QuoCaptionBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_caption_bar_dispose;
  widget_class->realize = quo_caption_bar_realize;
  widget_class->measure = quo_caption_bar_measure;
  widget_class->size_allocate = quo_caption_bar_size_allocate;
  widget_class->snapshot = quo_caption_bar_snapshot;
  gtk_widget_class_set_css_name (widget_class, "captionbar");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);
}

static void
quo_caption_bar_init (QuoCaptionBar *self)
{
  self->spoken = g_strdup ("");
  quo_set_name (GTK_WIDGET (self), _ ("Narration"));
}

/* To be called once. */
void
quo_caption_bar_set_player (QuoCaptionBar *self, QuoLessonPlayer *player)
{
  self->player = g_object_ref (player);
  self->state = quo_lesson_player_state (player);
}

void
quo_caption_bar_set_theme (QuoCaptionBar *self, QuoThemeKind theme)
{
  self->theme = theme;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* A compact bar keeps no room for other steps, and has lower buttons. */
void
quo_caption_bar_set_compact (QuoCaptionBar *self, gboolean is_compact)
{
  if (is_compact == self->is_compact)
    return;
  self->is_compact = is_compact;
  self->width = 0;
  gtk_widget_queue_allocate (GTK_WIDGET (self));
}

/* Returns the least height of a bar that is not compact, for another width and font size, px. */
int
quo_caption_bar_find_normal_height (QuoCaptionBar *self, int width, double em)
{
  g_return_val_if_fail (self->state->beat != NULL, 0);

  guint serial = quo_lesson_beats_nth (self->state->beats, 0)->staging.serial;
  int own_width = self->width;
  double own_em = self->em;

  if (width == self->normal.width && em == self->normal.em && serial == self->normal.serial)
    return self->normal.height;
  self->width = self->normal.width = width;
  self->em = self->normal.em = em;
  self->normal.serial = serial;
  self->normal.height
    = (int) find_most_height (self, quo_lesson_caption_line_height (get_font_size (self)),
                              round ((ROW + ROW_GAP) * em));
  self->width = own_width;
  self->em = own_em;
  return self->normal.height;
}

/* The question stays while the run answers it. */
static void
choose_caption (QuoCaptionBar *self, const char *reply)
{
  const QuoLessonState *state = self->state;
  gboolean is_open
    = state->is_moving && state->controls == NULL && state->prediction != QUO_PREDICTION_NONE;
  Words *words = &self->caption;

  words->beat = is_open
                  ? quo_lesson_beats_find (state->beats, state->beat->step, QUO_LESSON_BEAT_STEP)
                  : state->beat;
  words->text
    = reply != NULL
        ? quo_rich_text_new_plain (quo_run_scenario (quo_lesson_beats_run (state->beats)), reply)
        : make_caption (words->beat, is_open ? QUO_PREDICTION_NONE : state->prediction);
  if (reply == NULL && !is_open && state->prediction == QUO_PREDICTION_RIGHT)
    words->mark = QUO_LESSON_GOOD;
}

static void
choose_remark (QuoCaptionBar *self, gboolean hides_outcome)
{
  const QuoLessonState *state = self->state;
  QuoAskKind kind = state->beat->staging.is_question
                      ? quo_lesson_player_question (self->player, state->beat)->kind
                      : QUO_ASK_NOTHING;
  const char *hint = kind == QUO_ASK_NODE    ? _ ("Click a node, or choose with ↓ and Enter.")
                     : kind == QUO_ASK_EVENT ? _ ("Click your answer, or choose with ↓ and Enter.")
                                             : state->notice;
  Words *words = &self->remark;

  words->beat = state->picture;
  if (hint != NULL)
    words->text = join (hint, FALSE, NULL);
  else if (hides_outcome)
    words->text = join (_ ("Drag the points."), FALSE, NULL);
  else if (state->controls != NULL)
    {
      words->text = join ("", FALSE, state->picture->text);
      words->mark = state->mark;
      for (guint i = 0; i < words->text->n_spans; i++)
        words->text->spans[i].is_term = TRUE;
    }
  else if (state->beat->setting != NULL)
    words->text = join (state->beat->setting, FALSE, NULL);
}

/**
 * quo_caption_bar_update:
 * @reply: (nullable): replaces the step's sentence
 * @hides_outcome: whether the outcome of the controls would give an answer away
 *
 * To be called after every change of the player's state, once the children are up to date.
 */
void
quo_caption_bar_update (QuoCaptionBar *self, const char *reply, gboolean hides_outcome)
{
  words_clear (&self->caption);
  words_clear (&self->remark);
  g_free (self->spoken);
  if (self->state->beat != NULL)
    {
      choose_caption (self, reply);
      choose_remark (self, hides_outcome);
    }
  self->spoken = quo_join_sentences (self->caption.text != NULL ? self->caption.text->text : "",
                                     self->remark.text != NULL ? self->remark.text->text : NULL);
  gtk_widget_queue_allocate (GTK_WIDGET (self));
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* Returns the sentence and the remark as plain text. */
const char *
quo_caption_bar_text (QuoCaptionBar *self)
{
  return self->spoken;
}
