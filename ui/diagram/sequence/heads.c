/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The names above the lifelines of a sequence diagram, and its legend. */

#include "diagram/sequence/sequence-private.h"

#include "diagram/shared/held-value.h"
#include "diagram/shared/wrap.h"
#include "scene/theme.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

/* Narrower columns have small names without a background, px. */
#define BADGE_SPACING 40.0
#define BADGE_PADDING 10.0
#define CROWN_WIDTH   12.0
#define LEGEND_ARROW  28.0
#define KEYS_MAX      256 /* of a node that are compared with the next node's */

typedef struct
{
  guint participant;
  double room;       /* the width available, px */
  QuoRoleSpan span;  /* at the time shown; role -1 for a client or a whole run */
  const char *value; /* what the node stores, or NULL */
  gboolean has_second_line;
} Head;

static void
draw_crown (QuoScene *scene, double x, double y)
{
  static const QuoPoint shape[]
    = { { 1, 0 }, { 0, -8 }, { 3.5f, -4.5f }, { 6, -9 }, { 8.5f, -4.5f }, { 12, -8 }, { 11, 0 } };
  QuoPoint points[G_N_ELEMENTS (shape)];

  for (guint i = 0; i < G_N_ELEMENTS (shape); i++)
    points[i] = (QuoPoint){ (float) x + shape[i].x, (float) y + shape[i].y };
  quo_scene_add_polygon (scene, QUO_PEN (.style = QUO_STYLE_INVERSE, .paint = QUO_PAINT_FILL),
                         points, G_N_ELEMENTS (points));
}

/* A leader's badge is filled. The others have an outline in the colour of their role or term.
 * A badge that its @content fills has smaller corners. */
static void
draw_badge (QuoSequenceFrame *frame, const Head *head, gboolean is_leading, double content)
{
  double width = MIN (content + 2 * BADGE_PADDING, head->room + 4);
  const QuoPalette *palette = quo_trace_index_palette (frame->self->index);
  double height = head->has_second_line ? frame->head - 3 : 24;
  QuoPen pen = { .style = QUO_STYLE_PANEL, .width = 1 };
  guint tint = quo_palette_node_tint (palette, head->span.role, head->span.epoch);

  if (head->span.life != QUO_LIFE_UP)
    pen = (QuoPen){ .style = head->span.life == QUO_LIFE_DOWN ? QUO_STYLE_NODE_DOWN
                                                              : QUO_STYLE_NODE_PAUSED };
  else if (is_leading)
    pen = (QuoPen){ .style = QUO_STYLE_ACCENT, .tint = tint, .paint = QUO_PAINT_FILL };
  else if (head->span.role >= 0 || head->span.epoch != 0)
    pen.tint = tint;
  else
    pen.tint = quo_sequence_client_tint (frame->self, head->participant);
  if (quo_view_emphasizes (frame->view, head->participant) && !is_leading)
    {
      pen.style = pen.style == QUO_STYLE_PANEL ? QUO_STYLE_ACCENT : pen.style;
      pen.paint = pen.style == QUO_STYLE_ACCENT ? QUO_PAINT_SOFT : pen.paint;
      pen.width = 2;
    }
  pen.id = quo_thing_id (QUO_THING_PARTICIPANT, head->participant);
  quo_scene_add_rectangle (frame->scene, &pen,
                           quo_sequence_x (frame, head->participant) - width / 2,
                           (frame->head - height) / 2, width, height, MIN (width - content, 12));
}

/* Returns FALSE if the name needs no second line, or there is no room for one. */
static gboolean
draw_long_head (QuoSequenceFrame *frame, Head head)
{
  QuoSequence *self = frame->self;
  char buffer[32];
  const char *name = quo_trace_label (self->trace, head.participant, buffer);
  QuoPen pen = { .style = QUO_STYLE_TEXT,
                 .font = QUO_FONT_SMALL,
                 .align = QUO_ALIGN_MIDDLE,
                 .title = name,
                 .id = quo_thing_id (QUO_THING_PARTICIPANT, head.participant) };
  g_auto (GStrv) lines = NULL;
  double width = 0;

  if (!quo_trace_declaration (self->trace)->has_free_text || head.value != NULL
      || frame->spacing < BADGE_SPACING
      || quo_metrics_get_width (self->metrics, pen.font, 0, name) <= head.room)
    return FALSE;
  lines = quo_wrap_strictly (self->metrics, pen.font, name, head.room - 4, 2);
  for (guint i = 0; lines[i] != NULL; i++)
    width = MAX (width, quo_metrics_get_width (self->metrics, pen.font, 0, lines[i]));
  head.has_second_line = TRUE;
  quo_scene_begin_group (frame->scene, QUO_STYLE_HEAD, 0, name);
  draw_badge (frame, &head, FALSE, width);
  for (guint i = 0; lines[i] != NULL; i++)
    quo_scene_add_text (frame->scene, &pen, quo_sequence_x (frame, head.participant), 15 + 14 * i,
                        lines[i]);
  quo_scene_end_group (frame->scene);
  return TRUE;
}

static void
draw_head (QuoSequenceFrame *frame, const Head *head)
{
  QuoSequence *self = frame->self;
  gboolean has_badge = frame->spacing >= BADGE_SPACING;
  gboolean is_leading
    = has_badge && head->span.life == QUO_LIFE_UP
      && quo_palette_is_leading (quo_trace_index_palette (self->index), head->span.role);
  QuoFont font = !has_badge                                            ? QUO_FONT_SMALL
                 : head->participant < quo_trace_n_nodes (self->trace) ? QUO_FONT_STRONG
                                                                       : QUO_FONT_BODY;
  char buffer[32];
  const char *name = quo_trace_label (self->trace, head->participant, buffer);

  if (quo_metrics_get_width (self->metrics, font, 0, name) > head->room)
    font = QUO_FONT_SMALL;

  g_autofree char *text = quo_metrics_fit (self->metrics, font, 0, name, head->room);
  double width = quo_metrics_get_width (self->metrics, font, 0, text);
  double crown = is_leading && width + CROWN_WIDTH + 12 <= head->room ? CROWN_WIDTH + 4 : 0;
  double x = quo_sequence_x (frame, head->participant), y = head->has_second_line ? 15 : 22;
  double value = head->value != NULL
                   ? quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, head->value)
                   : 0;
  QuoPen pen = { .style = is_leading ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT,
                 .font = font,
                 .align = QUO_ALIGN_MIDDLE,
                 .title = name,
                 .id = quo_thing_id (QUO_THING_PARTICIPANT, head->participant) };

  quo_scene_begin_group (frame->scene, QUO_STYLE_HEAD, 0, name);
  if (has_badge)
    draw_badge (frame, head, is_leading, MAX (width + crown, value));
  if (crown > 0)
    draw_crown (frame->scene, x - (width + crown) / 2, y);
  quo_scene_add_text (frame->scene, &pen, x + crown / 2, y, text);
  quo_scene_end_group (frame->scene);
  if (head->value != NULL)
    quo_scene_add_text (frame->scene,
                        QUO_PEN (.style = pen.style, .font = QUO_FONT_SMALL,
                                 .align = QUO_ALIGN_MIDDLE),
                        x, y + 14, head->value);
}

/* Returns n if only every nth column has room for its name. */
static guint
head_step (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  char buffer[32];

  if (frame->spacing >= BADGE_SPACING || frame->column_to == 0)
    return 1;

  const char *label
    = quo_trace_label (self->trace, self->participant_at[frame->column_to - 1], buffer);
  double width = quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, label) + 10;

  return (guint) MAX (ceil (MIN (width, 80) / frame->spacing), 1);
}

/* Whether the store of any node in sight has a value for the key yet. */
static gboolean
holds_any (QuoSequenceFrame *frame, const QuoHeldValue *held)
{
  QuoSequence *self = frame->self;

  for (guint c = frame->column_from; held->field >= 0 && c < frame->column_to; c++)
    {
      guint node = self->participant_at[c];
      const QuoTable *table = node < quo_trace_n_nodes (self->trace)
                                ? quo_replay_table (self->replay, node, (guint) held->field)
                                : NULL;

      if (table != NULL && quo_table_get (table, held->key) != NULL)
        return TRUE;
    }
  return FALSE;
}

/* If no operation selects the key, prefers one on which two replicas differ. */
static void
prefer_difference (QuoSequence *self, QuoHeldValue *held)
{
  guint n = quo_trace_n_nodes (self->trace), n_invokes = 0;

  quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n_invokes);
  for (guint node = 0; held->field >= 0 && n_invokes == 0 && node < n; node++)
    {
      guint next = (node + 1) % n;
      const QuoTable *own = quo_replay_table (self->replay, node, (guint) held->field);
      const QuoTable *other = quo_replay_table (self->replay, next, (guint) held->field);

      if (own == NULL || other == NULL || quo_replay_life (self->replay, node) == QUO_LIFE_DOWN
          || quo_replay_life (self->replay, next) == QUO_LIFE_DOWN)
        continue;
      for (guint i = 0; i < MIN (quo_table_n_rows (own), KEYS_MAX); i++)
        {
          gint64 key = 0;
          const gint64 *row = quo_table_nth (own, i, &key), *copy = quo_table_get (other, key);

          if (copy == NULL || copy[0] != row[0])
            {
              held->key = key;
              return;
            }
        }
    }
}

static QuoRoleSpan
find_span (QuoSequenceFrame *frame, guint node, guint32 n_events)
{
  QuoRoleSpan span = quo_trace_index_span_at (frame->self->index, node, n_events);

  if (!quo_sequence_has_roles (frame))
    span.role = -1;
  return span;
}

/* Draws the strip with the names, which stays at the top. */
void
quo_sequence_draw_heads (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;
  guint every = head_step (frame);
  guint32 n_events = quo_trace_find (self->trace, view->time);
  gboolean has_values
    = frame->spacing >= BADGE_SPACING && quo_held_value_has_room (self->trace, view);
  QuoHeldValue held = { .field = -1 };

  if (has_values)
    quo_held_value_look (&held, self->run, self->index, self->replay, view);
  if (quo_view_ends_at_time (view))
    prefer_difference (self, &held);
  if (view->hides_future)
    has_values = holds_any (frame, &held);
  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                           0, 0, view->width, frame->head, 0);
  quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD), 0, frame->head, view->width,
                      frame->head);
  for (guint c = frame->column_from; c < frame->column_to; c++)
    {
      Head head = { self->participant_at[c], frame->spacing * every - 6, .span.role = -1 };
      gboolean is_node = head.participant < quo_trace_n_nodes (self->trace);
      g_autofree char *value = NULL;

      if (c % every != 0)
        continue;
      if (is_node && !view->is_whole)
        head.span = find_span (frame, head.participant, n_events);
      if (is_node && has_values)
        value = quo_held_value_fit (&held, self->replay, head.participant, self->metrics,
                                    QUO_FONT_SMALL, head.room - 4);
      /* A value with a gap in it is harder to read than none. */
      head.value = value != NULL && strstr (value, "…") == NULL ? value : NULL;
      if (value != head.value && view->is_picture)
        quo_scene_add_omission (frame->scene, _ ("the values of the nodes do not fit"));
      head.has_second_line = is_node && has_values;
      quo_scene_set_layer (frame->scene,
                           is_node && !view->is_whole ? QUO_LAYER_MOVING : QUO_LAYER_STILL);
      if (!draw_long_head (frame, head))
        draw_head (frame, &head);
    }
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}

/* Explains the kinds of arrows that were drawn, if there is room below the lifelines. */
void
quo_sequence_draw_legend (QuoSequenceFrame *frame)
{
  static const struct
  {
    QuoStyle style;
    QuoHead head;
    const char *text;
  } entries[] = {
    { QUO_STYLE_WARN, QUO_HEAD_FILLED, N_ ("duplicate") },
    { QUO_STYLE_MESSAGE, QUO_HEAD_FILLED, N_ ("context") },
    { QUO_STYLE_MESSAGE, QUO_HEAD_DOT, N_ ("in flight") },
    { QUO_STYLE_MESSAGE_LOST, QUO_HEAD_CROSS, N_ ("lost") },
    { QUO_STYLE_MESSAGE_REPLY, QUO_HEAD_OPEN, N_ ("response") },
    { QUO_STYLE_MESSAGE, QUO_HEAD_FILLED, N_ ("request") },
  };
  double x = frame->view->width - frame->margin - 14, y = frame->view->height - 14;
  gboolean has_kinds = frame->has_duplicates || frame->has_context || frame->has_flights
                       || frame->has_style[QUO_STYLE_MESSAGE_LOST]
                       || frame->has_style[QUO_STYLE_MESSAGE_REPLY];

  if (!has_kinds || frame->bottom > y - 14 || !frame->has_labels
      || !quo_view_shows (frame->view, QUO_FIGURE_LEGEND)
      || quo_trace_declaration (frame->self->trace)->has_free_text)
    return;
  for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
    {
      const char *text = _ (entries[i].text);
      double width = quo_metrics_get_width (frame->self->metrics, frame->font, 0, text);
      QuoBox box = { (float) (x - width - LEGEND_ARROW - 8), (float) y - 10,
                     (float) (width + LEGEND_ARROW + 8), 20 };
      gboolean is_drawn = i == 0   ? frame->has_duplicates
                          : i == 1 ? frame->has_context
                          : i == 2 ? frame->has_flights
                                   : frame->has_style[entries[i].style];

      if (!is_drawn || !quo_labeler_is_free (frame->self->labeler, &box))
        continue;
      quo_labeler_block (frame->self->labeler, &box);

      const QuoStyleRule *rule
        = quo_theme_get_rule (quo_theme_get (QUO_THEME_LIGHT), entries[i].style);

      quo_scene_add_line (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .head = entries[i].head,
                                   .opacity = i == 1 ? QUO_SEQUENCE_FAINT : 1,
                                   .dash = i == 0 ? QUO_DASH_DOTTED : rule->dash),
                          box.x, y, box.x + LEGEND_ARROW, y);
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = frame->font), x - width,
                          y + 4, text);
      x = box.x - 18;
    }
}
