/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws a slide. */

#include "base/gettext.h"
#include "diagram/pages/lesson/caption.h"
#include "diagram/pages/lesson/slide-private.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"
#include "run/algorithm/bugs.h"
#include "scene/finish.h"
#include "scene/magnify.h"

#include <math.h>

/* px */
#define HEAD   62.0
#define FOOT   30.0 /* above the caption, with the progress bar */
#define BOTTOM 14.0
#define SPACE  12.0
#define WORDS  88.0 /* the room for the caption, unless it needs more */

#define TITLE_SIZE_MIN 16.0

/* A projector may cut off the edges. Diagrams pad themselves a little, so this share of the margin
 * is enough for them. */
#define PICTURE_INSET 0.75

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
  const QuoStoryQuestion *question = beat->question;
  gboolean is_answer = beat->kind == QUO_LESSON_BEAT_ANSWER;

  for (guint i = 0;
       question != NULL && question->kind == QUO_ASK_CHOICE && question->answers[i] != NULL; i++)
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
flow_plain (Flow *flow, QuoLessonBeat *beat, const char *plain, double pad)
{
  g_autoptr (QuoRichText) text
    = quo_rich_text_new_plain (quo_run_scenario (((QuoBeatState *) beat)->all->run), plain);

  flow_text (flow, beat, NULL, text, pad);
}

static void
flow_note (Flow *flow, const char *text)
{
  QuoChip chip = { QUO_CHIP_MUTED, text, .size = 16, .width_max = flow->width };
  QuoBox box = flow_take (flow, quo_chip_width (&chip, quo_scene_get_metrics (flow->scene)),
                          quo_lesson_caption_line_height (QUO_LESSON_CAPTION_SIZE_MIN) + 8);

  quo_chip_draw (&chip, flow->scene, box.x, box.y + box.height / 2);
}

static void
flow_outcome (Flow *flow, QuoControls *controls, const QuoSlide *slide, gboolean has_result)
{
  QuoLessonMark mark = ((QuoBeatState *) slide->shown)->all->outcome->mark;
  QuoChip sign = { mark == QUO_LESSON_GOOD ? QUO_CHIP_GOOD : QUO_CHIP_BAD, .size = 18 };

  for (guint i = 0; i < quo_controls_count (controls); i++)
    {
      const QuoControl *control = quo_controls_nth (controls, i);
      g_autofree char *setting
        = g_strdup_printf (C_ ("control and its position", "%s: %s"), control->label,
                           control->labels[slide->setting.positions[i]]);

      flow_plain (flow, slide->shown, setting, SPACE);
    }
  if (has_result)
    flow_text (flow, slide->shown, mark != QUO_LESSON_NEUTRAL ? &sign : NULL, slide->shown->text,
               0);
}

static double
get_margin (const QuoSlides *self)
{
  return quo_lesson_margin (self->width);
}

/* Returns the caption, with the choices or the controls under it. The solution of a puzzle
 * replaces the caption that posed it. */
static QuoScene *
draw_words (const QuoSlides *self, const QuoSlide *slide, gboolean has_result)
{
  QuoLessonBeat *beat = slide->beat;
  QuoLessonBeats *all = ((QuoBeatState *) beat)->all;
  g_autoptr (QuoScene) board = quo_scene_new (all->metrics);
  g_autofree char *plain
    = slide->is_solved && slide->is_repeated
        ? quo_lesson_beat_draw_puzzle (slide->shown, self->width, self->height, TRUE, board)
        : g_strdup (slide->task);
  g_autoptr (QuoRichText) own
    = plain != NULL
        ? (slide->is_explained ? quo_rich_text_new
                               : quo_rich_text_new_plain) (quo_run_scenario (all->run), plain)
        : NULL;
  const QuoRichText *text = own != NULL ? own : beat->text;
  Flow flow = { quo_scene_new (all->metrics), self->width - 2 * get_margin (self),
                .is_right_to_left = quo_lesson_caption_is_right_to_left (text) };
  g_autoptr (QuoScene) caption
    = quo_lesson_caption_new (beat, text, flow.width,
                              self->width < 1200 ? QUO_LESSON_CAPTION_SIZE_MIN
                                                 : QUO_LESSON_CAPTION_SIZE);
  g_autofree char *bugs = quo_lesson_bug_notice (quo_run_scenario (slide->shown->run));
  QuoBox box = flow_take (&flow, quo_scene_get_width (caption), quo_scene_get_height (caption));

  quo_scene_append (flow.scene, caption, box.x, box.y);
  flow.x = flow.width;
  if (slide->task == NULL)
    flow_choices (&flow, all->lesson, beat);
  if (slide->shown != beat)
    flow_outcome (&flow, self->controls, slide, has_result);
  if ((slide->task != NULL && !slide->is_explained) || (slide->has_puzzle && !slide->is_solved))
    flow_note (&flow, _ ("This challenge is interactive in Quorate."));
  if (bugs != NULL)
    flow_note (&flow, bugs);
  quo_scene_set_size (flow.scene, flow.width, flow.bottom);
  quo_scene_set_title (flow.scene, text->text);
  return flow.scene;
}

/* Returns the top of the caption's area. */
static double
find_foot (const QuoSlides *self)
{
  double lowest = round (self->height) - FOOT - BOTTOM - WORDS;

  return CLAMP (self->height - FOOT - BOTTOM - quo_scene_get_height (self->words[TRUE]),
                MIN (lowest, 0.4 * self->height), lowest);
}

static void
prepare_words (QuoSlides *self, guint nth)
{
  if (self->drawn == nth)
    return;
  self->drawn = nth;
  for (guint i = 0; i < G_N_ELEMENTS (self->words); i++)
    {
      g_clear_pointer (&self->words[i], quo_scene_unref);
      self->words[i] = draw_words (self, quo_slides_nth (self, nth), (gboolean) i);
    }
  for (guint i = 0; i < G_N_ELEMENTS (self->words); i++)
    quo_scene_shift (self->words[i], get_margin (self), find_foot (self) + FOOT);
}

/* @setting, which may be NULL, stands at the end of the row. A long title shrinks before it is
 * shortened. */
static void
draw_title (const QuoSlides *self, QuoScene *scene, const char *text, const char *setting)
{
  double width = self->width - 2 * get_margin (self);
  QuoChip chip = { QUO_CHIP_NODE, setting, .size = 18, .width_max = width / 2 };

  if (setting != NULL)
    width -= quo_chip_width (&chip, self->lesson->metrics) + SPACE;

  QuoMetrics *metrics = self->lesson->metrics;
  double size = QUO_LESSON_CAPTION_SIZE;

  while (size > TITLE_SIZE_MIN
         && quo_metrics_get_width (metrics, QUO_FONT_STRONG, size, text) > width)
    size--;

  g_autofree char *title = quo_metrics_fit (metrics, QUO_FONT_STRONG, size, text, width);

  quo_wrap_line (scene,
                 QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG,
                          .size = (float) size),
                 title, quo_glyph_point (get_margin (self), HEAD - 18), width);
  if (setting != NULL)
    quo_chip_draw (&chip, scene, get_margin (self) + width + SPACE, HEAD - 26);
}

static void
draw_progress (const QuoSlides *self, QuoScene *scene, QuoLessonBeat *beat, double foot)
{
  guint n = quo_lesson_beats_n_steps (((QuoBeatState *) beat)->all);
  double width = self->width - 2 * get_margin (self);
  double gap = MIN (6, width / n / 4), pitch = (width + gap) / n;

  quo_scene_add_rectangle (scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH), 0,
                           foot, self->width, self->height - foot, 0);
  for (guint i = 0; i < n; i++)
    quo_scene_add_rectangle (scene,
                             QUO_PEN (.style
                                      = i <= beat->number ? QUO_STYLE_ACCENT : QUO_STYLE_LINK,
                                      .paint = QUO_PAINT_FILL,
                                      .opacity = i <= beat->number ? 1 : 0.35F),
                             get_margin (self) + i * pitch, foot + 12, pitch - gap, 5, 2.5);
}

/**
 * quo_slides_draw:
 * @seconds: since the slide began to play; it holds from its duration on
 *
 * The texts are painted in reading order: the title, the picture and the caption.
 *
 * Returns: (transfer full): the slide, with its caption as the title of the scene
 */
QuoScene *
quo_slides_draw (QuoSlides *self, guint nth, double seconds)
{
  g_return_val_if_fail (nth < self->slides->len, NULL);

  const QuoSlide *slide = quo_slides_nth (self, nth);
  QuoLessonBeat *shown = slide->shown;
  gboolean is_held = seconds >= quo_slides_duration (self, nth);
  g_autoptr (QuoScene) picture = quo_scene_new (self->lesson->metrics);
  QuoScene *scene = quo_scene_new (self->lesson->metrics);

  prepare_words (self, nth);

  double foot = find_foot (self);
  QuoTime time = is_held ? shown->staging.to : quo_lesson_beat_time_at (shown, seconds);
  QuoView view = quo_lesson_beat_view (shown, time, self->width, foot - HEAD);
  double inset = round (PICTURE_INSET * get_margin (self));
  g_autofree char *puzzle = quo_lesson_beat_draw_puzzle (shown, self->width - 2 * inset,
                                                         foot - HEAD, slide->is_solved, picture);

  quo_view_set_medium (&view, QUO_MEDIUM_PICTURE);
  if (puzzle == NULL)
    quo_lesson_beat_draw_inset (shown, &view, inset, picture);
  quo_scene_set_size (scene, self->width, self->height);
  quo_scene_set_title (scene, quo_scene_get_title (self->words[TRUE]));
  draw_title (self, scene, slide->title, shown == slide->beat ? shown->setting : NULL);
  quo_scene_flatten (picture);
  quo_scene_append (scene, picture, puzzle != NULL ? inset : 0, HEAD);
  draw_progress (self, scene, slide->beat, foot);
  quo_scene_append (scene, self->words[is_held], 0, 0);
  if (foot + FOOT + quo_scene_get_height (self->words[TRUE]) > self->height)
    quo_scene_add_omission (scene, _ ("The caption is too long for a slide."));
  if (slide->is_unsolved)
    quo_scene_add_omission (scene,
                            _ ("The solution was omitted because it does not solve the exercise."));
  quo_scene_set_scale (scene, self->scale);
  return scene;
}
