/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cause of a violation, on the time axis of its operations: what the replicas involved
 * stored, the message that was late or lost, and the response. */

#include "diagram/views/history/history-private.h"

#include "base/gettext.h"
#include "diagram/shared/chip.h"
#include "diagram/shared/lanes/choice.h"
#include "protocol/placement.h"
#include "trace/text/describe.h"

#include <math.h>

#define BAND_HEIGHT (frame->is_alone ? 36.0 : 22.0)

/* The replicas are left out if the time range has more events. */
#define EVENTS_MAX 50000
#define ROLE_SPOTS 32

static void
add_replica (QuoHistoryFrame *frame, guint node)
{
  QuoRun *run = frame->self->run;

  for (guint i = 0; i < frame->n_replicas; i++)
    if (frame->replicas[i] == node)
      return;
  if (node < quo_trace_n_nodes (quo_run_trace (run))
      && !quo_placement_excludes (quo_sim_get_config (quo_run_sim (run)), node)
      && frame->n_replicas < G_N_ELEMENTS (frame->replicas))
    frame->replicas[frame->n_replicas++] = node;
}

/* Chooses the nodes that the cause involves, and extends the time range to the cause. */
void
quo_history_choose_replicas (QuoHistoryFrame *frame)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);

  if (frame->blame == NULL || frame->blame->events->len == 0)
    return;

  const guint32 *events = &g_array_index (frame->blame->events, guint32, 0);
  QuoTime time = quo_trace_time (trace, events[0]);
  QuoTime from = MIN (frame->axis.from, time), to = MAX (frame->axis.to, time);

  /* A cause that is far away would squeeze the operations together. A page has room for it. */
  if ((!frame->is_alone && to - from > 3 * (frame->axis.to - frame->axis.from))
      || (frame->view->content.hides_future && time > frame->view->interaction.time)
      || quo_trace_find (trace, to) - quo_trace_find (trace, from) > EVENTS_MAX)
    return;
  frame->axis.from = from;
  frame->axis.to = to;
  for (guint i = 0; i < frame->blame->events->len; i++)
    add_replica (frame, quo_trace_node (trace, events[i]));
}

/* Returns the middle of the node's lane in view px, or NAN if it has none. */
static double
replica_y (const QuoHistoryFrame *frame, guint node)
{
  /* The first replica gave the wrong answer, and stands next to the client that got it. */
  gboolean is_reversed = frame->is_split && frame->verdict->culprit < frame->o->n
                         && quo_history_lane (frame, frame->verdict->culprit)
                              == g_array_index (frame->shown, guint32, 1);

  for (guint i = 0; i < frame->n_replicas; i++)
    if (frame->replicas[i] == node)
      return frame->replicas_y - frame->view->viewport.y
             + ((is_reversed ? frame->n_replicas - 1 - i : i) + 0.5) * frame->replica_height;
  return NAN;
}

/* A period in which a node stored @value, or was down if that is NULL. */
static void
draw_band (QuoHistoryFrame *frame,
           double left,
           double right,
           double y,
           const char *value,
           guint tint)
{
  const char *text = value != NULL ? value : _ ("down");
  QuoLabel label = { .text = text,
                     .style = QUO_STYLE_TEXT,
                     .is_bare = TRUE,
                     .font = frame->is_alone ? QUO_FONT_STRONG : QUO_FONT_SMALL };
  double width = quo_labels_width (frame->self->labels, &label);
  float top = (float) (y - quo_labels_height (frame->self->labels, label.font) / 2);
  QuoLabelSpot spots[] = { { (float) left + 6, top }, { (float) (right - width) - 6, top } };

  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = value != NULL ? QUO_STYLE_STRIP : QUO_STYLE_NODE_DOWN,
                                    .tint = value != NULL ? tint : 0, .paint = QUO_PAINT_FILL,
                                    .opacity = 0.2f, .title = text),
                           left, y - BAND_HEIGHT / 2, MAX (right - left - 2, 1), BAND_HEIGHT, 4);
  if (frame->is_alone && value != NULL)
    {
      const QuoChip *chip = QUO_CHIP (QUO_CHIP_VALUE, value, .tint = tint, .size = 14);
      double room = quo_chip_width (chip, frame->self->metrics);

      if (room + 14 > right - left)
        return;
      quo_chip_draw (chip, frame->scene, left + 6, y);
      quo_labeler_block (frame->self->labeler, &(QuoBox){ (float) left, top, (float) room + 10,
                                                          (float) BAND_HEIGHT / 2 });
    }
  else if (width + 12 <= right - left)
    quo_labels_add (frame->self->labels, QUO_HISTORY_PRIORITY_CAUSE, &label, spots, 2, 0);
}

static void
draw_datum (QuoHistoryFrame *frame, double left, double right, double y, const QuoDatum *datum)
{
  g_autoptr (GStringChunk) texts = g_string_chunk_new (128);
  QuoValueWording wording
    = { frame->self->cards, frame->self->writers, texts, TRUE, .hides_key = TRUE };
  QuoValueMark marks[QUO_CHIPS_JOINED];
  guint n = quo_choose_values (&wording, QUO_STORED_VALUE, datum->key, &datum->values, marks);
  g_autoptr (GString) text = g_string_new (marks[0].ink.title);

  for (guint i = 1; i < n; i++)
    g_string_append_printf (text, " | %s", marks[i].text);
  draw_band (frame, left, right, y, text->str, n == 1 ? marks[0].ink.tint : 0);
}

static void
draw_values (QuoHistoryFrame *frame, const char *key, guint node)
{
  QuoHistoryDiagram *self = frame->self;
  QuoTrace *trace = quo_run_trace (self->run);
  double left = quo_history_x (frame, frame->axis.from), y = replica_y (frame, node);
  double right = frame->view->viewport.width - QUO_HISTORY_MARGIN;
  guint32 first = quo_trace_find (trace, frame->axis.from), end = first;
  QuoDatum held;

  if (frame->view->content.hides_future)
    right = MIN (right, quo_history_x (frame, frame->view->interaction.time));
  while (end < MIN (quo_trace_length (trace), first + 2 * EVENTS_MAX)
         && quo_history_x (frame, quo_trace_time (trace, end)) < right)
    end++;
  quo_cards_stored (self->cards, node, key, first, &held);
  /* A node that only passes requests on does not lack the value. */
  if (held.values.n == 0 && !quo_cards_node_has_key (self->cards, node, key))
    {
      draw_band (frame, left, right, y, _ ("not a replica"), QUO_TINT_NEUTRAL);
      return;
    }

  g_autoptr (GArray) changes
    = quo_cards_changes (self->cards, (const char *[]){ key, NULL }, first, end, G_MAXUINT);
  const QuoFaultSpan *crash
    = quo_trace_fault_at (self->index, QUO_FAULT_CRASH, node, node, MAX (first, 1) - 1);

  for (guint32 i = first, n_read = 0; i <= end; i++)
    {
      const QuoValueChange *change
        = n_read < changes->len ? &g_array_index (changes, QuoValueChange, n_read) : NULL;
      const QuoFaultSpan *next = quo_trace_fault_at (self->index, QUO_FAULT_CRASH, node, node, i);
      gboolean is_due = change != NULL && change->event == i;
      gboolean is_new = is_due && change->node == node && (change->effects & QUO_VALUE_STORED) != 0;

      n_read += is_due ? 1 : 0;
      if (i < end && !is_new && next == crash)
        continue;

      double x = i < end ? quo_history_x (frame, quo_trace_time (trace, i)) : right;

      if (x > left && crash != NULL)
        draw_band (frame, left, x, y, NULL, QUO_TINT_NEUTRAL);
      else if (x > left)
        draw_datum (frame, left, x, y, &held);
      held = is_new ? change->now : held;
      crash = next;
      left = x;
    }
}

/* Returns the key of the wrong result, or NULL if nodes have no known store. */
static const char *
find_key (const QuoHistoryFrame *frame)
{
  QuoHistory *history = frame->self->history;
  guint32 i
    = MIN (frame->verdict->culprit, frame->verdict->operations[frame->verdict->n_operations - 1]);
  QuoValue key = frame->o->n_parts[i] > 0
                   ? quo_history_parts (history)->key[frame->o->first_part[i]]
                   : frame->o->key[i];

  return quo_declaration_find_use (quo_trace_declaration (quo_run_trace (frame->self->run)),
                                   QUO_USE_STORE)
             >= 0
           ? quo_history_text (history, key)
           : NULL;
}

/* Names the last period of leadership of @node in the time range. */
static void
draw_leadership (QuoHistoryFrame *frame, guint node)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);
  const QuoPalette *palette = quo_trace_index_palette (frame->self->index);
  QuoRoleSpan span
    = quo_trace_index_span_at (frame->self->index, node, quo_trace_find (trace, frame->axis.to));

  if (span.life == QUO_LIFE_DOWN || !quo_palette_is_leading (palette, span.role))
    return;

  g_autoptr (GString) text = g_string_new (quo_palette_role_id (palette, span.role));

  if (palette->epoch >= 0)
    quo_palette_epoch_text (palette, trace, span.epoch, g_string_append (text, ", "));

  QuoLabel label
    = { .text = text->str, .style = QUO_STYLE_TEXT, .font = QUO_FONT_BODY, .is_bare = TRUE };
  double from = quo_history_x (frame, MAX (quo_trace_time (trace, span.event), frame->axis.from));
  double last
    = quo_history_x (frame, frame->axis.to) - quo_labels_width (frame->self->labels, &label);
  double y = replica_y (frame, node) - quo_labels_height (frame->self->labels, label.font) / 2;
  QuoLabelSpot spots[ROLE_SPOTS];

  for (guint i = 0; i < ROLE_SPOTS; i++)
    spots[i] = (QuoLabelSpot){ (float) (from + 8 + (last - from) * i / ROLE_SPOTS), (float) y };
  if (last > from)
    quo_labels_add (frame->self->labels, QUO_HISTORY_PRIORITY_CAUSE, &label, spots, ROLE_SPOTS, 0);
}

/* Draws an arrow, with @text beside it in the gap next to the band that it leaves. */
static void
draw_arrow (QuoHistoryFrame *frame, const QuoPen *pen, QuoPoint from, QuoPoint to, const char *text)
{
  QuoLabel label = { .text = text,
                     .style = pen->style,
                     .id = pen->id,
                     .font = frame->is_alone ? QUO_FONT_STRONG : QUO_FONT_SMALL_STRONG };
  float width = (float) quo_labels_width (frame->self->labels, &label);
  float y = from.y + (to.y > from.y ? 7.0f : -21.0f);
  float x = to.x;

  if (frame->is_alone)
    {
      float share
        = (float) MIN ((frame->replica_height - BAND_HEIGHT) / MAX (fabsf (to.y - from.y), 1), 1);

      x = from.x + share * (to.x - from.x);
      y = from.y + share * (to.y - from.y) / 2 - 9;
    }

  QuoLabelSpot spots[] = { { MAX (from.x, x) + 7, y },
                           { MIN (from.x, x) - width - 7, y },
                           { (from.x + x - width) / 2, y } };

  quo_scene_add_line (frame->scene, pen, from.x, from.y, to.x, to.y);
  quo_labeler_block_line (frame->self->labeler, from.x, from.y, to.x, to.y, 2);
  quo_labels_add (frame->self->labels, QUO_HISTORY_PRIORITY_CAUSE + 1, &label, spots,
                  G_N_ELEMENTS (spots), 0);
  quo_labeler_insist (frame->self->labeler);
}

/* The message between two replicas that arrived too late, or was lost. */
static void
draw_message (QuoHistoryFrame *frame, guint32 arrival)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);
  gboolean is_lost = quo_trace_kind (trace, arrival) == QUO_EVENT_LOSE;
  g_autoptr (GString) text = g_string_new (NULL), detail = g_string_new (NULL);
  QuoEvent send;

  quo_trace_read (trace, quo_trace_cause (trace, arrival), &send);
  quo_describe_arrow (trace, &send, text);

  g_autofree char *title = quo_describe_send (trace, &send, arrival);
  double from = replica_y (frame, send.node), to = replica_y (frame, send.to);
  double edge = to > from ? BAND_HEIGHT / 2 : -BAND_HEIGHT / 2;

  if (isnan (from) || isnan (to) || send.node == send.to)
    return;
  /* The head of a long label is better than none. */
  if (quo_metrics_get_width (frame->self->metrics, QUO_FONT_STRONG, 0, text->str)
      > (frame->view->viewport.width - frame->gutter) / 2)
    quo_describe_message_parts (trace, &send, g_string_truncate (text, 0), detail);
  if (is_lost)
    g_string_append_printf (text, ", %s", _ ("lost"));
  draw_arrow (frame,
              QUO_PEN (.style = QUO_STYLE_MESSAGE, .width = 1.8f,
                       .head = is_lost ? QUO_HEAD_CROSS : QUO_HEAD_FILLED, .title = title,
                       .id = quo_thing_id (QUO_THING_EVENT, send.index)),
              (QuoPoint){ (float) quo_history_x (frame, send.time), (float) (from + edge) },
              (QuoPoint){ (float) quo_history_x (frame, quo_trace_time (trace, arrival)),
                          (float) (to - (is_lost ? 1.7 : 1) * edge) },
              text->str);
}

/* The response that ended an operation of the violation, if @send is one. */
static void
draw_response (QuoHistoryFrame *frame, guint32 send)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);
  guint32 arrival = quo_trace_peer (trace, send);
  double y = replica_y (frame, quo_trace_node (trace, send));

  for (guint32 i = 0; i < frame->verdict->n_operations && !isnan (y); i++)
    {
      guint32 operation = frame->verdict->operations[i], end = frame->o->return_event[operation];
      QuoBox bar;

      if (end == QUO_NO_EVENT || quo_trace_cause (trace, end) != arrival
          || !quo_history_bar (frame, operation, &bar))
        continue;
      bar.y -= (float) frame->view->viewport.y;

      gboolean is_above = bar.y < y;

      draw_arrow (frame,
                  QUO_PEN (.style = operation == frame->verdict->culprit ? frame->wrong
                                                                         : QUO_STYLE_MESSAGE,
                           .width = 1.8f, .head = QUO_HEAD_FILLED, .dash = QUO_DASH_DASHED,
                           .id = quo_thing_id (QUO_THING_EVENT, send)),
                  (QuoPoint){ (float) quo_history_x (frame, quo_trace_time (trace, send)),
                              (float) (y + (is_above ? -BAND_HEIGHT : BAND_HEIGHT) / 2) },
                  (QuoPoint){ bar.x + bar.width, is_above ? bar.y + bar.height + 5 : bar.y - 5 },
                  _ ("response"));
    }
}

/* The cause names @replica. If another node passed its answer on with @send, this joins the two. */
static void
draw_relay (QuoHistoryFrame *frame, guint replica, guint32 send)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);
  guint32 step = quo_trace_step (trace, send);

  if (frame->is_alone && quo_trace_node (trace, send) != replica
      && quo_trace_kind (trace, step) == QUO_EVENT_DELIVER
      && quo_trace_node (trace, quo_trace_cause (trace, step)) == replica)
    draw_message (frame, step);
}

void
quo_history_draw_replicas (QuoHistoryFrame *frame)
{
  QuoHistoryDiagram *self = frame->self;
  QuoTrace *trace = quo_run_trace (self->run);

  if (frame->n_replicas == 0)
    return;

  const guint32 *events = &g_array_index (frame->blame->events, guint32, 0);
  const char *key = find_key (frame);
  char buffer[32];

  if (self->cards == NULL)
    self->cards = quo_cards_new (self->run);
  for (guint i = 0; i < frame->n_replicas; i++)
    {
      const char *name = quo_trace_label (trace, frame->replicas[i], buffer);
      guint64 id = quo_thing_id (QUO_THING_PARTICIPANT, frame->replicas[i]);
      double y = replica_y (frame, frame->replicas[i]);

      if (frame->is_alone)
        quo_chip_draw (QUO_CHIP (QUO_CHIP_NODE, name, .size = 18, .id = id, .title = name,
                                 .width_max = frame->gutter - QUO_HISTORY_MARGIN),
                       frame->scene, QUO_HISTORY_MARGIN, y);
      else
        quo_history_draw_name (frame, y, name, FALSE, id);
    }
  if (!frame->is_alone)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_AXIS), QUO_HISTORY_MARGIN,
                        frame->replicas_y - frame->view->viewport.y,
                        frame->view->viewport.width - QUO_HISTORY_MARGIN,
                        frame->replicas_y - frame->view->viewport.y);
  quo_scene_push_clip (frame->scene, frame->gutter, 0, frame->view->viewport.width - frame->gutter,
                       frame->view->viewport.height);
  for (guint i = 0; key != NULL && i < frame->n_replicas; i++)
    draw_values (frame, key, frame->replicas[i]);
  for (guint i = 0; frame->is_alone && i < frame->n_replicas; i++)
    {
      /* What a program stores is unknown. */
      if (key == NULL)
        quo_scene_add_rectangle (frame->scene,
                                 QUO_PEN (.style = QUO_STYLE_STRIP, .paint = QUO_PAINT_FILL,
                                          .opacity = 0.2f),
                                 frame->gutter,
                                 replica_y (frame, frame->replicas[i]) - BAND_HEIGHT / 2,
                                 frame->view->viewport.width - frame->gutter - QUO_HISTORY_MARGIN,
                                 BAND_HEIGHT, 4);
      draw_leadership (frame, frame->replicas[i]);
    }
  if (quo_trace_kind (trace, events[0]) == QUO_EVENT_DELIVER
      || quo_trace_kind (trace, events[0]) == QUO_EVENT_LOSE)
    draw_message (frame, events[0]);
  for (guint i = 0; i < frame->blame->events->len; i++)
    if (quo_trace_kind (trace, events[i]) == QUO_EVENT_SEND)
      {
        draw_relay (frame, quo_trace_node (trace, events[0]), events[i]);
        draw_response (frame, events[i]);
      }
  quo_scene_pop_clip (frame->scene);
}
