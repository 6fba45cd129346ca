/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/lesson/slide.h"

#include "diagram/checker/board.h"
#include "diagram/lesson/beats-private.h"
#include "diagram/lesson/caption.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"
#include "scenario/lesson.h"
#include "scene/finish.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A slide between these widths is not scaled, px. */
#define WIDTH_MIN 1024.0
#define WIDTH_MAX 1366.0

/* px */
#define HEAD   62.0
#define FOOT   30.0 /* above the caption, with the progress bar */
#define BOTTOM 14.0
#define SPACE  12.0

typedef struct
{
  QuoLessonBeats *lesson;
  const char *title;
  double width;
  double height;
  double margin;
  double foot; /* the top of the caption's area, unless it needs more */
} Slides;

/* Boxes that flow over the lines of a scene. */
typedef struct
{
  QuoScene *scene;
  double width;
  double x;
  double y;
  double bottom;
  gboolean is_right_to_left;
} Flow;

/* Returns the place of the next box. */
static QuoBox
flow_take (Flow *self, double width, double height)
{
  if (self->x > 0 && self->x + width > self->width)
    {
      self->x = 0;
      self->y = self->bottom + SPACE / 2;
    }

  QuoBox box = quo_glyph_box (self->is_right_to_left ? self->width - self->x - width : self->x,
                              self->y, width, height);

  self->x += width + SPACE;
  self->bottom = MAX (self->bottom, self->y + height);
  return box;
}

/* Adds @text behind @lead, and returns their box. */
static QuoBox
flow_text (Flow *self,
           QuoLessonBeat *beat,
           const QuoChip *lead,
           const QuoRichText *text,
           double pad)
{
  double size = QUO_LESSON_CAPTION_SIZE_MIN;
  double lead_width
    = lead != NULL ? quo_chip_width (lead, quo_scene_get_metrics (self->scene)) + SPACE : 0;
  g_autoptr (QuoScene) words
    = quo_lesson_caption_new (beat, text, self->width - lead_width - 2 * pad, size);
  double width = quo_scene_get_width (words);
  QuoBox box = flow_take (self, lead_width + width + 2 * pad, quo_scene_get_height (words) + 8);

  if (pad > 0)
    quo_glyph_rectangle (self->scene, QUO_PEN (.style = QUO_STYLE_NODE, .width = 1.4F), box, 8);
  if (lead != NULL)
    quo_chip_draw (lead, self->scene, box.x + pad + (self->is_right_to_left ? width + SPACE : 0),
                   box.y + 4 + quo_lesson_caption_line_height (size) / 2);
  quo_scene_append (self->scene, words, box.x + pad + (self->is_right_to_left ? 0 : lead_width),
                    box.y + 4);
  return box;
}

/* A question lists its choices, and its answer repeats the right one. */
static void
flow_choices (Flow *flow, QuoScenario *scenario, QuoLessonBeat *beat)
{
  const QuoStoryQuestion *question = &quo_scenario_story (scenario, beat->step)->question;
  gboolean is_answer = beat->kind == QUO_LESSON_BEAT_ANSWER;

  for (guint i = 0; question->kind == QUO_ASK_CHOICE && question->answers[i] != NULL; i++)
    {
      g_autoptr (QuoRichText) text = quo_rich_text_new_for_choice (scenario, beat->step, i);
      g_autofree char *number = is_answer ? NULL : g_strdup_printf ("%u", i + 1);

      if (!is_answer || i == question->right)
        flow_text (flow, beat,
                   QUO_CHIP (is_answer ? QUO_CHIP_GOOD : QUO_CHIP_MUTED, number, .size = 18), text,
                   SPACE);
    }
}

static void
flow_outcome (Flow *flow, QuoControls *controls, QuoLessonBeats *outcome)
{
  QuoLessonBeat *beat = quo_lesson_beats_nth (outcome, 0);
  QuoLessonMark mark = outcome->outcome->mark;
  QuoChip sign = { mark == QUO_LESSON_GOOD ? QUO_CHIP_GOOD : QUO_CHIP_BAD, .size = 18 };

  for (guint i = 0; i < quo_controls_count (controls); i++)
    {
      const QuoControl *control = quo_controls_nth (controls, i);
      g_autofree char *setting
        = g_strdup_printf (C_ ("control and its position", "%s: %s"), control->label,
                           control->labels[quo_controls_initial (controls).positions[i]]);
      g_autoptr (QuoRichText) text = quo_rich_text_new_plain (outcome->lesson, setting);

      flow_text (flow, beat, NULL, text, SPACE);
    }
  flow_text (flow, beat, mark != QUO_LESSON_NEUTRAL ? &sign : NULL, beat->text, 0);
}

/* Returns the caption, with the choices or the controls under it. */
static QuoScene *
draw_words (const Slides *self, QuoLessonBeat *beat, QuoControls *controls, QuoLessonBeats *outcome)
{
  Flow flow = { quo_scene_new (self->lesson->metrics), self->width - 2 * self->margin,
                .is_right_to_left = quo_lesson_caption_is_right_to_left (beat->text) };
  g_autoptr (QuoScene) caption
    = quo_lesson_caption_new (beat, beat->text, flow.width,
                              self->width < 1200 ? QUO_LESSON_CAPTION_SIZE_MIN
                                                 : QUO_LESSON_CAPTION_SIZE);
  QuoBox box = flow_take (&flow, quo_scene_get_width (caption), quo_scene_get_height (caption));

  quo_scene_append (flow.scene, caption, box.x, box.y);
  flow.x = flow.width;
  flow_choices (&flow, self->lesson->lesson, beat);
  if (outcome != NULL)
    flow_outcome (&flow, controls, outcome);
  quo_scene_set_size (flow.scene, flow.width, flow.bottom);
  return flow.scene;
}

static void
draw_frame (const Slides *self, QuoScene *scene, QuoLessonBeat *beat, double foot)
{
  guint n = quo_scenario_n_story (self->lesson->lesson);
  double width = self->width - 2 * self->margin;
  double gap = MIN (6, width / n / 4), pitch = (width + gap) / n;
  g_autofree char *title = quo_metrics_fit (self->lesson->metrics, QUO_FONT_STRONG,
                                            QUO_LESSON_CAPTION_SIZE, self->title, width);

  quo_wrap_line (scene,
                 QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG,
                          .size = QUO_LESSON_CAPTION_SIZE),
                 title, quo_glyph_point (self->margin, HEAD - 18), width);
  quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH), 0,
                           foot, self->width, self->height - foot, 0);
  for (guint i = 0; i < n; i++)
    quo_scene_add_rectangle (scene,
                             QUO_PEN (.style = i <= beat->step ? QUO_STYLE_ACCENT : QUO_STYLE_LINK,
                                      .paint = QUO_PAINT_FILL,
                                      .opacity = i <= beat->step ? 1 : 0.35F),
                             self->margin + i * pitch, foot + 12, pitch - gap, 5, 2.5);
}

/* Returns the beat of the controls as the scenario sets them. */
static QuoLessonBeats *
find_outcome (QuoLessonBeats *lesson, QuoControls *controls, guint step)
{
  return quo_lesson_beats_new_for_outcome (lesson, step, lesson->run,
                                           quo_lesson_outcome_new (lesson->run, controls,
                                                                   quo_controls_initial (
                                                                     controls)));
}

/* A step in which the student is the checker shows the puzzle, and the next such step its
 * solution. Returns FALSE for any other step. */
static gboolean
draw_puzzle (const Slides *self, QuoLessonBeat *beat, double height, QuoScene *scene)
{
  QuoLessonBeats *lesson = self->lesson;
  int model = quo_scenario_lesson_step (lesson->lesson, beat->step)->check;
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoBoard) board
    = model >= 0 ? quo_board_new (lesson->run, (QuoModel) model, lesson->metrics, &error) : NULL;

  if (error != NULL)
    quo_scene_add_omission (scene, error->message);
  if (board == NULL)
    return FALSE;
  quo_board_resize (board, self->width, height);
  if (beat->step > 0 && quo_scenario_lesson_step (lesson->lesson, beat->step - 1)->check == model)
    g_free (quo_board_reveal (board));
  quo_board_select (board, QUO_NO_OPERATION);
  quo_board_draw (board, scene);
  return TRUE;
}

static QuoScene *
draw_slide (const Slides *self, QuoLessonBeat *beat, QuoControls *controls)
{
  QuoLessonBeats *lesson = self->lesson;
  gboolean has_controls = quo_scenario_lesson_step (lesson->lesson, beat->step)->has_controls
                          && !beat->staging.is_question && quo_controls_count (controls) > 0;
  g_autoptr (QuoLessonBeats) outcome
    = has_controls ? find_outcome (lesson, controls, beat->step) : NULL;
  QuoLessonBeat *shown = outcome != NULL ? quo_lesson_beats_nth (outcome, 0) : beat;
  g_autoptr (QuoScene) words = draw_words (self, beat, controls, outcome);
  g_autoptr (QuoScene) picture = quo_scene_new (lesson->metrics);
  QuoScene *scene = quo_scene_new (lesson->metrics);
  double foot = CLAMP (self->height - FOOT - BOTTOM - quo_scene_get_height (words),
                       MIN (self->foot, 0.4 * self->height), self->foot);
  QuoView view = quo_lesson_beat_view (shown, shown->staging.to, self->width, foot - HEAD);

  view.is_picture = TRUE;
  if (!draw_puzzle (self, beat, foot - HEAD, picture))
    quo_lesson_beat_draw (shown, &view, picture);
  quo_scene_set_size (scene, self->width, self->height);
  quo_scene_set_title (scene, beat->text->text);
  quo_scene_append (scene, picture, 0, HEAD);
  draw_frame (self, scene, beat, foot);
  quo_scene_append (scene, words, self->margin, foot + FOOT);
  if (foot + FOOT + quo_scene_get_height (words) > self->height)
    quo_scene_add_omission (scene, _ ("The caption is too long for a slide."));
  return scene;
}

/**
 * quo_lesson_slides_new:
 * @beats: from quo_lesson_beats_new()
 * @title: (nullable): %NULL for the lesson's question, or else its title
 * @width: of a slide, px
 *
 * Returns: (transfer full) (nullable) (element-type QuoScene): a slide for each beat; %NULL with
 *   @error set if the lesson's controls are invalid
 */
GPtrArray *
quo_lesson_slides_new (QuoLessonBeats *beats,
                       const char *title,
                       double width,
                       double height,
                       GError **error)
{
  g_autoptr (QuoControls) controls = quo_controls_new (beats->lesson, error);
  const char *question = quo_scenario_question (beats->lesson);
  double room = MIN (width, height * 16 / 9), scale = room / CLAMP (room, WIDTH_MIN, WIDTH_MAX);
  Slides self = {
    .lesson = beats,
    .title = title != NULL       ? title
             : *question != '\0' ? question
                                 : quo_run_title (beats->run),
    .width = width / scale,
    .height = height / scale,
    .margin = round (QUO_LESSON_MARGIN * MIN (width / scale / WIDTH_MAX, 1)),
    .foot = round (height / scale) - FOOT - BOTTOM - 88,
  };

  if (controls == NULL)
    return NULL;

  GPtrArray *slides = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);

  for (guint i = 0; i < quo_lesson_beats_count (beats); i++)
    {
      g_ptr_array_add (slides, draw_slide (&self, quo_lesson_beats_nth (beats, i), controls));
      quo_scene_set_scale (slides->pdata[i], scale);
    }
  return slides;
}
