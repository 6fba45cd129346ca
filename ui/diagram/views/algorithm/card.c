/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws a step: its sentence, and a card with its heading, listing, logs and effects. */

#include "diagram/views/algorithm/algorithm-private.h"

#include "base/gettext.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/shared/chip.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/lanes/marks.h"
#include "diagram/shared/style/palette.h"
#include "run/index.h"
#include "scene/finish.h"
#include "scene/magnify.h"

#define LEFT            (QUO_STEP_MARGIN + QUO_STEP_PADDING)
#define LOG_ROW         31.0
#define ENTRY_GAP       9.0
#define ENTRY_WIDTH_MAX 150.0
/* Further changes, messages and sentences are counted. */
#define ITEMS_MAX     12U
#define SENTENCES_MAX 4U
/* The effects stand beside the logs if this width remains, px. */
#define EFFECTS_WIDTH 320.0
/* A card of this width has room for words beside the diamond, px. */
#define BADGE_WIDTH 440.0

static void
draw_paragraph (QuoStepCard *self, const QuoPen *pen, const char *text)
{
  QuoTextFlow flow = quo_text_flow_begin (self->front, QUO_STEP_MARGIN + 2,
                                          self->width - QUO_STEP_MARGIN, self->y + 11);

  if (pen->font == QUO_FONT_TITLE)
    flow.leading = QUO_STEP_ROW;
  quo_text_flow_add (&flow, pen, text);
  self->y = flow.y + 11;
}

static void
draw_sentence (QuoStepCard *self, const QuoStepSentence *sentence)
{
  gboolean has_reason = sentence->reason != NULL && *sentence->reason != '\0';
  g_autofree char *conclusion = g_strconcat (sentence->conclusion, has_reason ? ":" : "", NULL);

  draw_paragraph (self, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_TITLE), conclusion);
  if (has_reason)
    draw_paragraph (self, QUO_STEP_PLAIN, sentence->reason);
  self->y += 6;
}

static void
draw_divider (QuoStepCard *self)
{
  quo_scene_add_line (self->front, QUO_PEN (.style = QUO_STYLE_AXIS), QUO_STEP_MARGIN + 1,
                      self->y + 4.5, self->width - QUO_STEP_MARGIN - 1, self->y + 4.5);
  self->y += 9;
}

/* Returns the left edge. A narrow card has only the diamond. */
static double
draw_badge (QuoStepCard *self, double right, double y)
{
  const char *text = self->width >= BADGE_WIDTH ? _ ("First change") : "";
  const QuoPen *pen = QUO_PEN (.style = QUO_STYLE_WARN, .font = QUO_FONT_STRONG);
  double x = right - quo_text_flow_measure (self->front, pen, text);
  QuoTextFlow flow = quo_text_flow_begin (self->front, x, G_MAXDOUBLE, y);

  quo_text_flow_add (&flow, pen, text);
  quo_draw_change_mark (self->front, x - 2 * QUO_STEP_GAP, y);
  return x - 4 * QUO_STEP_GAP;
}

static void
draw_heading (QuoStepCard *self)
{
  g_autofree char *time = quo_mark_time (self->run, self->step->time, QUO_MILLISECOND / 10);
  double x = self->width - LEFT - quo_text_flow_measure (self->front, QUO_STEP_MUTED, time);
  QuoTextFlow corner = quo_text_flow_begin (self->front, x, G_MAXDOUBLE, self->y + 16);
  QuoTextFlow flow = quo_text_flow_begin (self->front, LEFT, x - QUO_STEP_GAP, corner.y);

  if (self->is_first_change)
    flow.right = draw_badge (self, flow.right - QUO_STEP_GAP, corner.y);
  quo_text_flow_add (&flow,
                     QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_STRONG,
                              .id = quo_playhead_step_thing (self->run, self->step->first),
                              .title = self->step->heading),
                     self->step->heading);
  quo_text_flow_add (&corner, QUO_STEP_MUTED, time);
  self->y = flow.y + 11;
  draw_divider (self);
}

/* The entries at the same position of each log have the same width, px. */
typedef struct
{
  gboolean has_values;
  double widths[QUO_STEP_ENTRIES_MAX];
  double total;
} EntryColumns;

typedef struct
{
  char index[24], epoch[24];
  QuoChip chip;
  double width;
} EntryLabel;

static void
label_entry (QuoScene *scene, const QuoStepEntry *entry, gboolean has_value, EntryLabel *label)
{
  g_snprintf (label->index, sizeof label->index, "%" G_GINT64_FORMAT, entry->index);
  g_snprintf (label->epoch, sizeof label->epoch, "t%" G_GINT64_FORMAT, entry->epoch);
  label->chip = (QuoChip){ QUO_CHIP_CELL, label->epoch, .size = 13,
                           .is_dashed = !entry->is_committed, .title = entry->text };
  if (has_value && *entry->text != '\0')
    {
      label->chip.text = entry->text;
      label->chip.stamp = label->epoch;
      label->chip.width_max = ENTRY_WIDTH_MAX;
    }
  label->width = quo_text_flow_measure (scene, QUO_STEP_MUTED, label->index) + 3
                 + quo_chip_width (&label->chip, quo_scene_get_metrics (scene));
}

static EntryColumns
measure_columns (const QuoStepCard *self, gboolean has_values)
{
  const QuoStepLog *logs = self->step->logs;
  EntryColumns columns = { has_values };

  for (const QuoStepLog *log = logs; log < logs + self->step->n_logs; log++)
    for (guint i = 0; i < log->n_entries; i++)
      {
        EntryLabel label;

        label_entry (self->front, &log->entries[i], has_values, &label);
        columns.widths[i] = MAX (columns.widths[i], label.width + ENTRY_GAP);
      }
  for (guint i = 0; i < QUO_STEP_ENTRIES_MAX; i++)
    columns.total += columns.widths[i];
  return columns;
}

static void
add_entries (QuoTextFlow *flow,
             const QuoStepLog *log,
             const EntryColumns *columns,
             const QuoPalette *palette)
{
  for (guint i = 0; i < log->n_entries; i++)
    {
      EntryLabel label;

      label_entry (flow->scene, &log->entries[i], columns->has_values, &label);
      label.chip.tint = quo_palette_term_tint (palette, log->entries[i].epoch);
      quo_text_flow_reserve (flow, label.width);

      double left = flow->x;

      if (log->entries[i].index == log->compared)
        quo_scene_add_rectangle (flow->scene, QUO_PEN (.style = QUO_STYLE_SELECTION, .width = 1.5F),
                                 left - 4, flow->y - 14, label.width + 8, 28, 6);
      quo_text_flow_add (flow, QUO_STEP_MUTED, label.index);
      quo_chip_draw (&label.chip, flow->scene, flow->x + 3, flow->y);
      flow->x = left + columns->widths[i];
    }
}

/* Returns the right edge of the logs. Their entries show values if each log still fits in a row. */
static double
draw_logs (QuoStepCard *self)
{
  const QuoStepLog *logs = self->step->logs, *end = logs + self->step->n_logs;
  double names = 0, right = LEFT;
  EntryColumns columns = measure_columns (self, TRUE);
  const QuoPalette *palette = quo_trace_index_palette (quo_run_index (self->run));

  for (const QuoStepLog *log = logs; log < end; log++)
    names = MAX (names, quo_text_flow_measure (self->front, QUO_STEP_STRONG, log->name));
  if (names + 2 * QUO_STEP_GAP + columns.total > self->width - 2 * LEFT)
    columns = measure_columns (self, FALSE);
  for (const QuoStepLog *log = logs; log < end; log++)
    {
      double y = self->y + 15;
      QuoTextFlow flow = quo_text_flow_begin (self->front, LEFT, self->width - LEFT, y);

      flow.leading = LOG_ROW;
      quo_text_flow_add (&flow, QUO_STEP_STRONG, log->name);
      flow.x = LEFT + names + 2 * QUO_STEP_GAP;
      add_entries (&flow, log, &columns, palette);
      if (log->n_entries == 0)
        quo_text_flow_add_item (&flow, QUO_STEP_MUTED, _ ("no log entries"));
      else if (log->entries[log->n_entries - 1].index < log->length)
        {
          guint n_more = (guint) (log->length - log->entries[log->n_entries - 1].index);
          g_autofree char *more = quo_step_word_omitted (n_more);

          quo_text_flow_add_item (&flow, QUO_STEP_MUTED, more);
        }
      right = MAX (right, flow.y > y ? flow.right : flow.x);
      self->y = flow.y + LOG_ROW - 15;
    }
  return right;
}

static void
add_message (QuoTextFlow *flow, const QuoStepMessage *message)
{
  g_autofree char *text = g_strconcat (message->is_refusal ? "✕ " : "", message->text, NULL);

  quo_text_flow_add_item (flow,
                          QUO_PEN (.style = QUO_STYLE_TEXT,
                                   .id = quo_thing_id (QUO_THING_EVENT, message->event),
                                   .title = message->why != NULL ? message->why : message->text),
                          text);
  flow->x += 2 * QUO_STEP_GAP;
}

static QuoTextFlow
begin_list (const QuoStepCard *self, double left, const char *label)
{
  const char *labels[] = { _ ("Received"), _ ("Changed"), _ ("Sent") };
  QuoTextFlow flow
    = quo_text_flow_begin (self->front, left, self->width - LEFT, self->y + self->row / 2);
  double width = 0;

  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    width = MAX (width, quo_text_flow_measure (self->front, QUO_STEP_MUTED, labels[i]));
  quo_text_flow_add (&flow, QUO_STEP_MUTED, label);
  flow.x = flow.left = left + width + QUO_STEP_GAP;
  return flow;
}

static void
end_list (QuoStepCard *self, QuoTextFlow *flow, guint n_items)
{
  if (n_items == 0)
    quo_text_flow_add (flow, QUO_STEP_PLAIN, _ ("nothing"));
  if (n_items > ITEMS_MAX)
    {
      g_autofree char *more = quo_step_word_omitted (n_items - ITEMS_MAX);

      quo_text_flow_add_item (flow, QUO_STEP_MUTED, more);
    }
  self->y = flow->y + self->row / 2;
}

static void
draw_effects (QuoStepCard *self, double left)
{
  const QuoAlgorithmStep *step = self->step;
  QuoTextFlow flow;

  if (step->listing == NULL && step->received.event != QUO_NO_EVENT)
    {
      flow = begin_list (self, left, _ ("Received"));
      add_message (&flow, &step->received);
      end_list (self, &flow, 1);
    }
  flow = begin_list (self, left, _ ("Changed"));
  for (guint i = 0; i < MIN (step->changes->len, ITEMS_MAX); i++)
    {
      const QuoStepChange *change = &g_array_index (step->changes, QuoStepChange, i);

      quo_text_flow_add_value (&flow, change->label, change->text);
    }
  end_list (self, &flow, step->changes->len + step->n_more_changes);
  flow = begin_list (self, left, _ ("Sent"));
  for (guint i = 0; i < MIN (step->sent->len, ITEMS_MAX); i++)
    add_message (&flow, &g_array_index (step->sent, QuoStepMessage, i));
  end_list (self, &flow, step->sent->len + step->n_more_sent);
}

static void
draw_footer (QuoStepCard *self)
{
  double top = self->y, right = draw_logs (self), bottom = self->y;

  if (self->step->n_logs == 0 || self->width - LEFT - right < EFFECTS_WIDTH)
    {
      draw_effects (self, LEFT);
      return;
    }
  self->y = top + 4;
  draw_effects (self, right + 2 * QUO_STEP_PADDING);
  self->y = MAX (self->y, bottom);
  quo_scene_add_line (self->front, QUO_PEN (.style = QUO_STYLE_AXIS), right + QUO_STEP_GAP, top + 2,
                      right + QUO_STEP_GAP, self->y - 2);
}

static void
draw_further (QuoStepCard *self, GArray *sentences)
{
  for (guint i = 0; i < MIN (sentences->len, SENTENCES_MAX); i++)
    draw_paragraph (self, QUO_STEP_PLAIN, g_array_index (sentences, QuoStepSentence, i).text);
  if (sentences->len > SENTENCES_MAX)
    {
      g_autofree char *more = quo_step_word_omitted (sentences->len - SENTENCES_MAX);

      draw_paragraph (self, QUO_STEP_MUTED, more);
    }
}

static void
draw_step (QuoStepCard *self, QuoScene *scene)
{
  const QuoAlgorithmStep *step = self->step;

  if (step->violation != NULL)
    draw_paragraph (self, QUO_PEN (.style = QUO_STYLE_BAD, .font = QUO_FONT_STRONG),
                    step->violation);
  if (step->sentence.text != NULL)
    draw_sentence (self, &step->sentence);

  double top = self->y;

  draw_heading (self);
  if (step->listing != NULL)
    {
      quo_step_card_draw_lines (self);
      draw_divider (self);
    }
  draw_footer (self);

  QuoBox box = quo_glyph_box (QUO_STEP_MARGIN + 0.5, top + 0.5,
                              self->width - 2 * QUO_STEP_MARGIN - 1, self->y + 4 - top);

  quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_WASH), box, 8);
  quo_glyph_rectangle (self->back, QUO_PEN (.style = QUO_STYLE_PANEL, .paint = QUO_PAINT_STROKE),
                       box, 8);
  self->y += 9;
  draw_further (self, step->further);
  quo_step_card_draw_bugs (self, step->other_bugs, QUO_STEP_MARGIN + 2);
}

/* Returns a new scene as high as the card needs. The card's step may be NULL. */
QuoScene *
quo_step_card_draw (QuoStepCard *self, QuoMetrics *metrics)
{
  QuoScene *scene = quo_scene_new (metrics);

  self->back = quo_scene_new (metrics);
  self->front = quo_scene_new (metrics);
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  quo_scene_set_layer (self->back, QUO_LAYER_MOVING);
  quo_scene_set_layer (self->front, QUO_LAYER_MOVING);
  self->y = 4;
  if (self->step != NULL)
    draw_step (self, scene);
  else
    draw_paragraph (self, QUO_STEP_MUTED,
                    _ ("There is no delivery, timeout, command or restart to show yet."));
  if (self->step != NULL && self->has_switches)
    quo_step_card_draw_switch_hint (self);
  quo_scene_append (scene, self->back, 0, 0);
  quo_scene_append (scene, self->front, 0, 0);
  quo_scene_set_size (scene, self->width, self->y + 2);
  if (quo_text_flow_is_mirrored ())
    quo_scene_mirror (scene);
  g_clear_pointer (&self->back, quo_scene_unref);
  g_clear_pointer (&self->front, quo_scene_unref);
  return scene;
}
