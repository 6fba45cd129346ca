/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sentences of a lesson page, in which names look like their objects. */

#include "diagram/pages/lesson/caption.h"
#include "export/lesson-private.h"
#include "run/algorithm/bugs.h"
#include "scene/direction.h"

#include <string.h>

static void
put_chip (GString *out, const QuoChip *chip)
{
  quo_markup_put (out, "<bdi class=\"chip-%s%s",
                  chip->kind == QUO_CHIP_VALUE     ? "value"
                  : chip->kind == QUO_CHIP_NODE    ? "node"
                  : chip->kind == QUO_CHIP_MESSAGE ? "message"
                                                   : "person",
                  chip->is_dashed ? " chip-down" : "");
  if (chip->tint > 0)
    quo_markup_put (out, " tint-%u", quo_tint_wrap (chip->tint));
  quo_markup_put (out, "\">%s</bdi>", chip->text);
}

/* A line must not begin with the punctuation after @chip. Returns where the text goes on. */
static guint
put_punctuation (GString *out, const QuoRichText *text, const QuoTextSpan *chip)
{
  const QuoTextSpan *next = chip + 1;

  if (next == text->spans + text->n_spans || next->kind != QUO_TEXT_SPAN_WORDS || next->is_wrong
      || next->is_term)
    return chip->end;

  guint n = MIN ((guint) strspn (text->text + next->start, ".,:;?!)"), next->end - next->start);

  g_string_append_len (out, text->text + next->start, n);
  return next->start + n;
}

/* Ends an open start tag with the direction of @text, and appends the text. */
void
quo_lesson_put_text (GString *out, QuoLessonBeat *beat, const QuoRichText *text)
{
  gboolean is_right_to_left = quo_lesson_caption_is_right_to_left (text);

  quo_markup_put (out, " dir=\"%s\">", is_right_to_left ? "rtl" : "ltr");

  guint start = 0;

  for (const QuoTextSpan *span = text->spans; span < text->spans + text->n_spans; span++)
    {
      start = MAX (start, span->start);

      g_autofree char *part = g_strndup (text->text + start, span->end - start);
      g_autofree char *words = is_right_to_left ? g_strdup (part) : quo_text_isolate_names (part);
      const char *element = span->is_wrong ? "strong" : "b";

      if (span->kind != QUO_TEXT_SPAN_WORDS)
        {
          g_string_append (out, "<span class=\"tied\">");
          put_chip (out, (QuoChip[]){ quo_lesson_caption_chip (beat, span, part) });
          start = put_punctuation (out, text, span);
          g_string_append (out, "</span>");
        }
      else if (span->is_wrong || span->is_term)
        quo_markup_put (out, "<%s>%s</%s>", element, words, element);
      else
        quo_markup_put (out, "%s", words);
    }
}

void
quo_lesson_put_sign (GString *out, QuoLessonMark mark)
{
  if (mark != QUO_LESSON_NEUTRAL)
    quo_markup_put (out, "<span class=\"sign mark-%s\">%s</span>",
                    mark == QUO_LESSON_GOOD ? "good" : "bad", mark == QUO_LESSON_GOOD ? "✓" : "✕");
}

/* Returns the number in the address of a step, from 0. An exercise has the lowest unused one. */
guint
quo_lesson_page_step_id (QuoLessonPage *self, guint number)
{
  QuoScenario *lesson = quo_run_scenario (quo_lesson_beats_run (self->beats));
  guint n = quo_lesson_beats_n_steps (self->beats), id = 1;

  if (!quo_lesson_beats_are_narrated (self->beats) || n != quo_scenario_n_story (lesson))
    return number + 1;
  if (number < n)
    return quo_scenario_lesson_step (lesson, number)->id;
  while (quo_scenario_lesson_step (lesson, quo_scenario_step_with_id (lesson, id) - 1)->id == id)
    id++;
  return id;
}

/* Appends the attribute from which Change This Run takes its setting. It is empty for the lesson's
 * own. */
void
quo_lesson_put_positions (GString *out, QuoControls *controls, QuoControlSetting setting)
{
  gboolean is_own = quo_control_setting_equal (setting, quo_controls_initial (controls));

  g_string_append (out, " data-positions=\"");
  for (guint i = 0; !is_own && i < quo_controls_count (controls); i++)
    g_string_append_printf (out, "%s%u", i > 0 ? "-" : "", setting.positions[i]);
  g_string_append_c (out, '"');
}

/* Appends that attribute to the start tag of @beat, if its step sets the controls. */
static void
put_step_positions (QuoLessonPage *self, const QuoLessonBeat *beat)
{
  if (self->run_link == NULL || beat->setting == NULL)
    return;

  QuoControls *controls = quo_run_controls (quo_lesson_beats_run (self->beats), NULL);

  g_assert (controls != NULL);
  quo_lesson_put_positions (self->words, controls, quo_controls_of_step (controls, beat->step));
}

/**
 * quo_lesson_page_open_beat:
 * @number: of its step, from 0
 * @part: is appended to the step's link
 * @next: (nullable): the label of the button that goes on
 *
 * Records @shot and writes its caption. The caller fills the row under the caption, and closes that
 * and the beat.
 */
void
quo_lesson_page_open_beat (QuoLessonPage *self,
                           const QuoShot *shot,
                           const QuoRichText *text,
                           guint number,
                           const char *part,
                           const char *next)
{
  quo_markup_put (self->words,
                  "<div class=\"beat%s%s\" data-step=\"%u\" data-link=\"step-%u%s\" "
                  "data-reading=\"%.0f\"",
                  self->n_beats == 0 ? " on" : "",
                  shot->beat->staging.is_question && !shot->is_still ? " question" : "", number,
                  quo_lesson_page_step_id (self, number), part,
                  1000 * quo_lesson_reading_time (text->text));
  if (next != NULL)
    quo_markup_put (self->words, " data-next=\"%s\"", next);
  put_step_positions (self, shot->beat);
  quo_lesson_page_put_clip (self, self->words, shot);
  g_string_append (self->words, ">\n<p class=\"caption\"");
  quo_lesson_put_text (self->words, shot->beat, text);
  quo_markup_put (self->words, "</p>\n<div class=\"row\" dir=\"%s\">",
                  quo_lesson_caption_is_right_to_left (text) ? "rtl" : "ltr");
  self->n_beats++;
}

void
quo_lesson_put_bugs (GString *out, QuoRun *run)
{
  g_autofree char *notice = quo_lesson_bug_notice (quo_run_scenario (run));

  if (notice != NULL)
    quo_markup_put (out, "<small class=\"remark\">%s</small>", notice);
}

/* Returns NULL if @model is -1, or if the history is too large for a board. */
QuoBoard *
quo_lesson_page_new_board (QuoLessonPage *self, QuoRun *run, int model)
{
  g_autoptr (GError) error = NULL;
  QuoBoard *board
    = model >= 0 ? quo_board_new (run, (QuoModel) model, self->metrics, &error) : NULL;

  if (error != NULL)
    g_strv_builder_add (self->omissions, error->message);
  return board;
}
