/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/advice/guide-path.h"

#include "base/gettext.h"
#include "diagram/shared/wrap.h"
#include "scene/words.h"

#define MARGIN      24.0
#define CARD_WIDTH  440.0
#define CARD_HEIGHT 110.0
#define CARD_GAP    40.0
#define ENDS_X      (MARGIN + CARD_WIDTH + 130)
#define END_WIDTH   210.0
#define END_HEIGHT  26.0
#define RESULT_X    (ENDS_X + END_WIDTH + 50)
#define RESULT_WIDTH 460.0
#define LINE_HEIGHT 20.0
#define LINES_MAX   4

typedef struct
{
  const QuoAnswers *answers;
  QuoScene         *scene;
  QuoMetrics       *metrics;
} Frame;

/* Rounded labels side by side; the one that was chosen is filled and has a tick. */
static void
draw_answers (const Frame *frame,
              QuoQuestion  question,
              double       y)
{
  const QuoQuestionSpec *spec = quo_question_spec (question);
  double x = MARGIN + 52;

  for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL; a++)
    {
      gboolean is_chosen = frame->answers->answers[question] == a;
      g_autofree char *text = g_strconcat (is_chosen ? "✓ " : "",
                                           _(spec->answers[a].title), NULL);
      double width = quo_metrics_get_width (frame->metrics, QUO_FONT_STRONG, 0, text) + 28;

      quo_scene_begin_group (frame->scene, QUO_STYLE_PANEL,
                             QUO_GUIDE_PATH_ANSWER_ID (question, a),
                             _(spec->answers[a].title));
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = is_chosen ? QUO_STYLE_ACCENT
                                                           : QUO_STYLE_PANEL,
                                        .paint = is_chosen ? QUO_PAINT_SOFT
                                                           : QUO_PAINT_AUTO),
                               x, y, width, 28, 14);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = is_chosen ? QUO_STYLE_TEXT_STRONG
                                                      : QUO_STYLE_TEXT,
                                   .font = is_chosen ? QUO_FONT_STRONG : QUO_FONT_BODY,
                                   .align = QUO_ALIGN_MIDDLE),
                          x + width / 2, y + 19, text);
      quo_scene_end_group (frame->scene);
      if (is_chosen)
        quo_scene_say (frame->scene, text);
      x += width + 10;
    }
}

static void
draw_question (const Frame *frame,
               guint        nth,
               QuoQuestion  question,
               double       top)
{
  const QuoQuestionSpec *spec = quo_question_spec (question);
  g_autofree char *title = quo_metrics_fit (frame->metrics, QUO_FONT_STRONG, 0,
                                            _(spec->title), CARD_WIDTH - 64);
  g_autofree char *example = quo_metrics_fit (frame->metrics, QUO_FONT_SMALL, 0,
                                              _(spec->example), CARD_WIDTH - 64);

  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_PANEL), MARGIN, top,
                           CARD_WIDTH, CARD_HEIGHT, 6);
  quo_scene_add_ellipse (frame->scene,
                         QUO_PEN (.style = QUO_STYLE_ACCENT, .paint = QUO_PAINT_SOFT),
                         MARGIN + 28, top + 30, 13, 13);
  quo_scene_add_printf (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG,
                                 .align = QUO_ALIGN_MIDDLE),
                        MARGIN + 28, top + 35, "%u", nth + 1);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                      MARGIN + 52, top + 26, title);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                      MARGIN + 52, top + 46, example);
  quo_scene_say (frame->scene, _(spec->title));
  draw_answers (frame, question, top + 66);
}

/* Finds the ends that only another answer leads to, and returns their number. */
static guint
find_ruled_out (const Frame *frame,
                QuoQuestion  question,
                QuoEnd      *ret_ends)
{
  gboolean kept[QUO_N_ENDS], ends[QUO_N_ENDS], is_out[QUO_N_ENDS] = { FALSE };
  const QuoQuestionSpec *spec = quo_question_spec (question);
  guint n = 0;

  quo_guide_reachable (frame->answers, question, frame->answers->answers[question], kept);
  for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL; a++)
    {
      quo_guide_reachable (frame->answers, question, a, ends);
      for (guint e = 0; e < QUO_N_ENDS; e++)
        is_out[e] |= ends[e] && !kept[e];
    }
  for (guint e = 0; e < QUO_N_ENDS; e++)
    if (is_out[e])
      ret_ends[n++] = (QuoEnd) e;

  return n;
}

/* Returns: y below the ends */
static double
draw_ruled_out (const Frame *frame,
                QuoQuestion  question,
                double       top)
{
  QuoEnd ends[QUO_N_ENDS];
  guint n = find_ruled_out (frame, question, ends);
  double y = top + 8;

  if (n > 0)
    quo_scene_add_line (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TRANSITION, .dash = QUO_DASH_DASHED,
                                 .head = QUO_HEAD_FILLED, .title = _("ruled out")),
                        MARGIN + CARD_WIDTH + 6, y + END_HEIGHT / 2, ENDS_X - 6,
                        y + END_HEIGHT / 2);
  for (guint i = 0; i < n; i++, y += END_HEIGHT + 6)
    {
      quo_scene_begin_group (frame->scene, QUO_STYLE_PANEL, QUO_GUIDE_PATH_END_ID (ends[i]),
                             _(quo_end_spec (ends[i])->title));
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_GRID, .paint = QUO_PAINT_STROKE,
                                        .dash = QUO_DASH_DASHED),
                               ENDS_X, y, END_WIDTH, END_HEIGHT, 4);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .align = QUO_ALIGN_MIDDLE),
                          ENDS_X + END_WIDTH / 2, y + 18,
                          _(quo_end_spec (ends[i])->title));
      quo_scene_end_group (frame->scene);
    }

  return y;
}

/* Returns: y below the text */
static double
draw_paragraph (const Frame *frame,
                const char  *sign,
                QuoStyle     style,
                const char  *text,
                double       y)
{
  double indent = sign != NULL ? 22 : 0;
  QuoBox first = { RESULT_X + 20 + indent, y, RESULT_WIDTH - 40 - indent, LINE_HEIGHT };

  if (sign != NULL)
    quo_scene_add_text (frame->scene, QUO_PEN (.style = style, .font = QUO_FONT_STRONG),
                        RESULT_X + 20, y, sign);
  g_autofree char *line = sign != NULL ? g_strjoin (" ", sign, text, NULL) : g_strdup (text);
  quo_scene_say (frame->scene, line);
  return quo_wrap_draw (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT), text, first,
                        LINES_MAX);
}

static double
draw_scenes (const Frame      *frame,
             const QuoEndSpec *end,
             double            y)
{
  static const char * const steps[] = {
    N_("One step weaker"), N_("This choice"), N_("One step stronger")
  };

  for (guint i = 0; i < QUO_N_STEPS; i++)
    if (end->scenes[i].scenario != NULL)
      {
        quo_scene_add_printf (frame->scene,
                              QUO_PEN (.style = QUO_STYLE_TEXT_STRONG,
                                       .font = QUO_FONT_STRONG),
                              RESULT_X + 20, y, "%s", _(steps[i]));
        quo_scene_say (frame->scene, _(steps[i]));
        y = draw_paragraph (frame, NULL, QUO_STYLE_TEXT, _(end->scenes[i].text),
                            y + LINE_HEIGHT);
        quo_scene_add_text (frame->scene,
                            QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                            RESULT_X + 20, y, end->scenes[i].scenario);
        y += 1.5 * LINE_HEIGHT;
      }

  return y;
}

/* Returns: y below the card */
static double
draw_end (const Frame      *frame,
          const QuoEndSpec *end)
{
  double y = MARGIN + 38;

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_TITLE),
                      RESULT_X + 20, y, _(end->title));
  quo_scene_say (frame->scene, "");
  quo_scene_say (frame->scene, _(end->title));
  y = draw_paragraph (frame, NULL, QUO_STYLE_TEXT, _(end->summary), y + 28) + 10;
  for (guint i = 0; i < QUO_GUIDE_POINTS_MAX && end->reasons_for[i] != NULL; i++)
    y = draw_paragraph (frame, "✓", QUO_STYLE_GOOD, _(end->reasons_for[i]), y);
  for (guint i = 0; i < QUO_GUIDE_POINTS_MAX && end->reasons_against[i] != NULL; i++)
    y = draw_paragraph (frame, "!", QUO_STYLE_WARN, _(end->reasons_against[i]), y);
  y = draw_scenes (frame, end, y + 14);

  return y;
}

/* Returns: y below the card, which reaches down to the line that leads to it */
static double
draw_result (const Frame      *frame,
             const QuoEndSpec *end,
             double            way_y)
{
  g_autoptr (QuoScene) trial = quo_scene_new (frame->metrics);
  double text = draw_end (&(Frame) { frame->answers, trial, frame->metrics }, end);
  double bottom = MAX (text, way_y + 20);
  const QuoPoint way[] = {
    { MARGIN + 28, way_y - CARD_GAP / 2 + 2 }, { MARGIN + 28, way_y },
    { RESULT_X - 4, way_y }
  };

  quo_scene_add_polyline (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_ACCENT, .width = 3,
                                   .head = QUO_HEAD_FILLED),
                          way, G_N_ELEMENTS (way));
  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_PANEL), RESULT_X,
                           MARGIN, RESULT_WIDTH, bottom - MARGIN, 6);
  draw_end (frame, end);

  return bottom;
}

/**
 * quo_guide_path_draw:
 * @answers: what was answered
 * @scene: is filled
 *
 * Draws the questions on the way with what each answer ruled out, and the end when it
 * is reached.
 */
void
quo_guide_path_draw (const QuoAnswers *answers,
                     QuoScene         *scene)
{
  Frame frame = { answers, scene, quo_scene_get_metrics (scene) };
  QuoQuestion path[QUO_N_QUESTIONS];
  guint n = quo_guide_path (answers, path);
  QuoGuideStep step = quo_guide_next (answers);
  double y = MARGIN, bottom = 0;

  quo_scene_clear (scene);
  quo_scene_set_title (scene, _("Choosing a consistency model"));
  for (guint i = 0; i < n; i++)
    {
      double below = y + CARD_HEIGHT;

      draw_question (&frame, i, path[i], y);
      if (answers->answers[path[i]] != QUO_GUIDE_NO_ANSWER)
        {
          double ends = draw_ruled_out (&frame, path[i], y);

          below = MAX (below, ends);
        }
      if (i + 1 < n)
        quo_scene_add_line (scene,
                            QUO_PEN (.style = QUO_STYLE_ACCENT, .width = 3,
                                     .head = QUO_HEAD_FILLED),
                            MARGIN + 28, y + CARD_HEIGHT + 2, MARGIN + 28,
                            below + CARD_GAP - 4);
      y = below + CARD_GAP;
    }
  bottom = y - CARD_GAP;
  if (step.is_end)
    bottom = draw_result (&frame, quo_end_spec ((QuoEnd) step.end),
                          bottom + CARD_GAP / 2);
  quo_scene_set_size (scene, step.is_end ? RESULT_X + RESULT_WIDTH + MARGIN
                                         : ENDS_X + END_WIDTH + MARGIN, bottom + MARGIN);
}
