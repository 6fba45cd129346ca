/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lifelines of a space-time diagram, and what each node is. */

#include "diagram/space-time/space-time-private.h"

#include "diagram/shared/lookup.h"
#include "diagram/shared/roles.h"
#include "sim/links.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define LIFE_MARK    12.0
#define MARKS_MAX    300
/* Lanes at least so far apart have a second line below the name, px. */
#define VALUE_SPACING 28
#define CHANGE_WIDTH 190.0

static double
strip_width (const QuoPalette  *palette,
             const QuoRoleSpan *span)
{
  if (quo_palette_is_leading (palette, span->role))
    return 7;
  if (palette->role < 0)
    return palette->epoch >= 0 ? 4 : 0;
  if (span->role != palette->declaration->fields[palette->role].initial)
    return 4.5;
  return palette->epoch >= 0 ? 3 : 0;
}

static void
draw_stretch (QuoSpaceFrame     *frame,
              const QuoRoleSpan *span,
              double             left,
              double             right,
              double             y)
{
  double from = MAX (left, frame->lanes->gutter - 4);
  double to = MIN (right, frame->right);

  if (to <= from)
    return;
  if (span->life == QUO_LIFE_DOWN)
    {
      quo_scene_add_line (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_NODE_DOWN, .width = 1,
                                   .dash = QUO_DASH_DOTTED, .opacity = 0.7f),
                          from, y, to, y);
      return;
    }
  QuoPen pen = { .style = QUO_STYLE_LIFELINE, .width = 1.2f,
                 .opacity = frame->spacing < QUO_CROWD_SPACING ? 0.06f : 1 };
  if (frame->has_colors)
    pen = (QuoPen) { .style = QUO_STYLE_SOLID, .width = 1.8f, .tint = frame->lane_tint };
  if (span->life == QUO_LIFE_PAUSED)
    pen = (QuoPen) { .style = QUO_STYLE_NODE_PAUSED, .dash = QUO_DASH_DASHED,
                     .width = 1.6f };
  quo_scene_add_line (frame->scene, &pen, from, y, to, y);
  double width = MIN (strip_width (frame->palette, span), MAX (frame->spacing * 0.45, 1));
  guint tint = quo_palette_node_tint (frame->palette, span->role, span->epoch);
  if (span->life != QUO_LIFE_UP || width == 0 ||
      (tint == QUO_TINT_NEUTRAL && strip_width (frame->palette, span) < 4.5))
    return;
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_STRIP, .tint = tint,
                                    .paint = QUO_PAINT_FILL,
                                    /* Strips fade behind the cones. */
                                    .opacity = frame->selected != QUO_NO_EVENT ? 0.15f
                                                                               : 0.55f,
                                    .title = quo_palette_role_id (frame->palette,
                                                                  span->role)),
                           from, y - width / 2, to - from, width, 0);
}

static void
mark_life (QuoSpaceFrame     *frame,
           const QuoRoleSpan *span,
           double             x,
           double             y)
{
  static const QuoStyle styles[] = {
    [QUO_LIFE_UP] = QUO_STYLE_GOOD,
    [QUO_LIFE_DOWN] = QUO_STYLE_BAD,
    [QUO_LIFE_PAUSED] = QUO_STYLE_WARN,
  };
  static const QuoMark marks[] = {
    [QUO_LIFE_UP] = QUO_MARK_RING,
    [QUO_LIFE_DOWN] = QUO_MARK_CROSS,
    [QUO_LIFE_PAUSED] = QUO_MARK_SQUARE,
  };
  const char *kind = quo_event_kind_name (quo_trace_kind (frame->self->trace, span->event));
  guint64 id = quo_thing_id (QUO_THING_EVENT, span->event);

  quo_scene_add_mark (frame->scene,
                      QUO_PEN (.style = styles[span->life], .width = 2.2f, .id = id,
                               .title = kind),
                      marks[span->life], x, y, LIFE_MARK, 0);
  QuoBox box = { (float) (x - 7), (float) (y - 7), 14, 14 };
  quo_labeler_block (frame->self->labeler, &box);
  double width = quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, kind) + 2;
  QuoLabel label = { .text = kind,
                     .style = span->life == QUO_LIFE_DOWN ? QUO_STYLE_TEXT : styles[span->life],
                     .font = QUO_FONT_SMALL, .id = id };
  QuoLabelSpot spots[] = {
    { (float) (x - width / 2), (float) (y - 24) }, { (float) (x + 8), (float) (y - 20) },
    { (float) (x - width / 2), (float) (y + 9) }, { (float) (x + 9), (float) (y - 7) },
  };
  quo_labels_add (frame->self->labels, 90, &label, spots, G_N_ELEMENTS (spots), 0);
  quo_labeler_insist (frame->self->labeler);
}

/* Labels a change of role. */
static void
label_role (QuoSpaceFrame     *frame,
            const QuoRoleSpan *span,
            const QuoRoleSpan *before,
            double             x,
            double             y)
{
  const QuoPalette *palette = frame->palette;
  const char *role = quo_palette_role_id (palette, span->role);
  gint64 was = before != NULL ? before->role
               : palette->role >= 0 ? palette->declaration->fields[palette->role].initial
               : -1;

  if (role == NULL || was == span->role || span->life != QUO_LIFE_UP || frame->is_dense ||
      quo_role_is_recovered (frame->self->trace, span, before))
    return;
  gboolean is_leading = quo_palette_is_leading (palette, span->role);
  g_autoptr(GString) text = g_string_new (role);
  if (is_leading && palette->epoch >= 0)
    {
      g_string_append (text, ", ");
      quo_palette_epoch_text (palette, frame->self->trace, span->epoch, text);
    }
  QuoLabel label = {
    .text = text->str, .style = QUO_STYLE_STRIP,
    .tint = quo_palette_node_tint (palette, span->role, span->epoch),
    .font = is_leading ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL,
    .id = quo_thing_id (QUO_THING_EVENT, span->event), .is_optional = !is_leading
  };
  if (label.tint == QUO_TINT_NEUTRAL)
    label.style = QUO_STYLE_TEXT_MUTED;
  QuoLabelSpot spots[] = {
    { (float) (x + 3), (float) (y - 20) }, { (float) (x + 3), (float) (y + 7) },
    { (float) (x + 12), (float) (y - 20) }, { (float) (x + 12), (float) (y + 7) },
  };
  quo_labels_add (frame->self->labels, is_leading ? 70 : 30, &label, spots,
                  G_N_ELEMENTS (spots), 0);
  if (is_leading && frame->excerpt != NULL)
    quo_labeler_insist (frame->self->labeler);
}

/* Names a crash or a pause that began before the period of a picture. */
static void
label_lasting_fault (QuoSpaceFrame     *frame,
                     const QuoRoleSpan *span,
                     double             x,
                     double             y)
{
  QuoLabel label = { .text = quo_rows_lasting_fault (span), .style = QUO_STYLE_TEXT_MUTED,
                     .font = QUO_FONT_SMALL, .is_optional = TRUE };
  QuoLabelSpot spots[] = { { (float) (x + 3), (float) (y - 20) },
                           { (float) (x + 3), (float) (y + 7) } };

  if (label.text != NULL && !frame->is_dense)
    quo_labels_add (frame->self->labels, 70, &label, spots, G_N_ELEMENTS (spots), 0);
}

static void
draw_node (QuoSpaceFrame *frame,
           guint          node)
{
  guint n;
  const QuoRoleSpan *spans = quo_trace_index_spans (frame->self->index, node, frame->to, &n);
  double y = quo_space_y (frame, node);
  guint32 first = quo_rows_first_event (&frame->rows, frame->view);
  guint32 from = MAX (frame->from, first);
  guint next = quo_count_before (spans, n, sizeof *spans, from);
  QuoRoleSpan span = quo_trace_index_span_at (frame->self->index, node, from);
  double left = frame->excerpt != NULL || first > 0 ? frame->lanes->gutter
                : next > 0 ? quo_space_x (frame, span.event)
                         : frame->rows.start - frame->view->x - 12;
  const QuoRoleSpan *settled = next > 0 ? &spans[next - 1] : NULL;
  gboolean has_roles = !quo_view_ends_at_time (frame->view) ||
                       !quo_roles_are_ambiguous (frame->self->trace, frame->view->time);

  /* An excerpt may begin after a node has become the leader. */
  if (has_roles && frame->excerpt != NULL && next > 0 &&
      quo_palette_is_leading (frame->palette, span.role))
    label_role (frame, &span, NULL, left, y);
  if (frame->excerpt != NULL || first > 0)
    label_lasting_fault (frame, &span, left, y);
  while (next < n && spans[next].event < frame->to)
    {
      double right = quo_space_x (frame, spans[next].event);
      draw_stretch (frame, &span, left, right, y);
      if (spans[next].life != span.life)
        mark_life (frame, &spans[next], right, y);
      if (!quo_role_is_transient (frame->self->trace, spans, n, next))
        {
          if (has_roles)
            label_role (frame, &spans[next], settled, right, y);
          settled = &spans[next];
        }
      span = spans[next++];
      left = right;
    }
  draw_stretch (frame, &span, left, frame->right, y);
}

/* Draws the lifelines in sight. */
void
quo_space_draw_lanes (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  guint n_nodes = quo_trace_n_nodes (self->trace);

  for (guint lane = frame->lane_from; lane < frame->lane_to; lane++)
    {
      guint participant = frame->lanes->participant_at[lane];
      double y = quo_space_y (frame, participant);
      quo_labeler_block_line (self->labeler, frame->lanes->gutter, y, frame->right, y, 3);
      frame->lane_tint = quo_space_process_tint (participant);
      if (participant < n_nodes)
        draw_node (frame, participant);
      else
        quo_scene_add_line (frame->scene,
                            QUO_PEN (.style = QUO_STYLE_LIFELINE, .width = 1,
                                     .dash = QUO_DASH_DASHED),
                            frame->lanes->gutter, y, frame->right, y);
    }
}

static void
draw_role_bar (QuoSpaceFrame *frame,
               guint          node,
               guint32        n_events,
               double         y)
{
  QuoRoleSpan span = quo_trace_index_span_at (frame->self->index, node, n_events);
  guint tint = quo_palette_node_tint (frame->palette, span.role, span.epoch);
  QuoPen pen = { .style = QUO_STYLE_STRIP, .tint = tint, .paint = QUO_PAINT_FILL };
  double width = quo_palette_is_leading (frame->palette, span.role) ? 5 : 2.5;
  double height = MIN (frame->spacing - 4, 26);

  if (span.life != QUO_LIFE_UP)
    pen = (QuoPen) { .style = QUO_STYLE_NODE_DOWN, .paint = QUO_PAINT_FILL };
  else if (tint == QUO_TINT_NEUTRAL)
    return;
  quo_scene_add_rectangle (frame->scene, &pen, frame->lanes->gutter - width, y - height / 2,
                           width, height, 0);
}

/* What it holds at the time shown, below its name. */
static void
draw_held_value (QuoSpaceFrame      *frame,
                 const QuoHeldValue *held,
                 guint               node,
                 double              y)
{
  QuoSpaceTime *self = frame->self;
  g_autofree char *value = quo_held_value_fit (held, self->replay, node,
                                               self->metrics, QUO_FONT_SMALL,
                                               frame->lanes->gutter - 14);

  if (value != NULL)
    quo_scene_add_text (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL,
                                 .align = QUO_ALIGN_END),
                        frame->lanes->gutter - 9, y, value);
}

/* Writes the name of a process on its colour. */
static void
draw_badge (QuoSpaceFrame *frame,
            guint          node,
            const char    *name,
            double         y)
{
  double width = MAX (quo_glyph_width (frame->scene, QUO_FONT_STRONG, name) + 10, 24);
  double x = frame->lanes->gutter - 5 - width;
  char buffer[32];

  quo_scene_begin_group (frame->scene, QUO_STYLE_NODE, quo_thing_id (QUO_THING_PARTICIPANT, node),
                         quo_trace_label (frame->self->trace, node, buffer));
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_SOLID, .paint = QUO_PAINT_FILL,
                                    .tint = quo_space_process_tint (node)),
                           x, y - 12, width, 24, 12);
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_STRONG,
                           .align = QUO_ALIGN_MIDDLE),
                  x + width / 2, y, name);
  quo_scene_end_group (frame->scene);
}

/* Draws the names of the lifelines, which stay at the left. */
void
quo_space_draw_names (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  guint n_nodes = quo_trace_n_nodes (self->trace);
  /* A name is as high as its letters, which is less than a line. */
  double letters = 0.72 * quo_metrics_get_height (self->metrics, QUO_FONT_SMALL, 0);
  if (frame->spacing < QUO_CROWD_SPACING)
    letters *= 2.5;
  guint every = (guint) MAX (ceil (letters / frame->spacing), 1);
  guint32 n_events = quo_trace_find (self->trace, frame->view->time);
  double height = frame->view->height - frame->foot;
  gboolean has_values = frame->spacing >= VALUE_SPACING && !frame->view->is_whole &&
                        quo_held_value_has_room (self->trace, frame->view);
  QuoHeldValue held = { .field = -1 };

  if (has_values)
    quo_held_value_look (&held, self->run, self->index, self->replay, frame->view);
  quo_scene_push_clip (frame->scene, 0, frame->head, frame->lanes->gutter, height - frame->head);
  if (!frame->view->is_picture)
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                             0, frame->head, frame->lanes->gutter, height - frame->head, 0);
  for (guint lane = frame->lane_from; lane < frame->lane_to; lane++)
    {
      guint participant = frame->lanes->participant_at[lane];
      double y = quo_space_y (frame, participant);
      char buffer[32];
      if ((lane % every != 0 && !quo_view_emphasizes (frame->view, participant)) ||
          y < frame->head + 7 || y > height - 7)
        continue;
      QuoFont font = frame->spacing < 20 ? QUO_FONT_SMALL
                     : participant >= n_nodes ? QUO_FONT_BODY : QUO_FONT_STRONG;
      const char *label = quo_trace_label (self->trace, participant, buffer);
      g_autofree char *text = quo_metrics_fit (self->metrics, font, 0, label,
                                               frame->lanes->gutter - 16);
      quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
      /* A picture of a period has no current time, so only its lanes show the roles. */
      if (participant < n_nodes && !frame->view->is_whole)
        {
          draw_role_bar (frame, participant, n_events, y);
          draw_held_value (frame, &held, participant, y + (frame->has_colors ? 16 : 11));
        }
      quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
      if (frame->has_colors && participant < n_nodes)
        {
          draw_badge (frame, participant, text, has_values ? y - 9 : y);
          continue;
        }
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT, .font = font,
                                   .align = QUO_ALIGN_END, .title = label,
                                   .id = quo_thing_id (QUO_THING_PARTICIPANT,
                                                       participant)),
                          frame->lanes->gutter - 9,
                          has_values && participant < n_nodes ? y - 2 : y + 4.5, text);
    }
  quo_scene_pop_clip (frame->scene);
  if (!frame->view->is_picture)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD), frame->lanes->gutter,
                        frame->head, frame->lanes->gutter, height);
}

/* A change of the network's cuts stands across all lifelines. */
static void
draw_link_change (QuoSpaceFrame *frame,
                  guint32        event)
{
  QuoSpaceTime *self = frame->self;
  double x = quo_space_x (frame, event);
  g_autoptr(GString) text = g_string_new (NULL);
  QuoEvent read;

  quo_trace_read (self->trace, event, &read);
  gboolean is_good = quo_links_is_repair (self->trace, &read);
  quo_describe_event (self->trace, &read, text);
  guint64 id = quo_thing_id (QUO_THING_EVENT, event);
  QuoStyle style = is_good ? QUO_STYLE_GOOD : QUO_STYLE_WARN;
  quo_scene_add_line (frame->scene,
                      QUO_PEN (.style = style, .dash = QUO_DASH_DASHED, .width = 1.4f,
                               .id = id, .title = text->str),
                      x, frame->head, x, frame->view->height - frame->foot);
  g_autofree char *fitted = quo_metrics_fit (self->metrics, QUO_FONT_SMALL, 0, text->str,
                                             frame->view->is_picture ? 2 * CHANGE_WIDTH
                                                                     : CHANGE_WIDTH);
  double width = quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, fitted) + 2;
  QuoLabel label = { .text = fitted, .style = style, .font = QUO_FONT_SMALL,
                     .id = id };
  float y = (float) frame->head + 2, low = (float) (frame->view->height - frame->foot - 17);
  QuoLabelSpot spots[] = {
    { (float) x + 4, y }, { (float) (x - width - 4), y },
    { (float) x + 4, y + 14 }, { (float) (x - width - 4), y + 14 },
    { (float) x + 4, low }, { (float) (x - width - 4), low },
  };
  quo_labels_add (frame->self->labels, 80, &label, spots, G_N_ELEMENTS (spots), 0);
  quo_labeler_insist (frame->self->labeler);
}

static void
draw_violation (QuoSpaceFrame *frame,
                guint32        event)
{
  QuoSpaceTime *self = frame->self;
  guint node = quo_trace_node (self->trace, event);
  g_autoptr(GString) text = g_string_new (NULL);
  QuoEvent read;

  if (!quo_space_sees (frame, node))
    return;
  quo_trace_read (self->trace, event, &read);
  quo_describe_event (self->trace, &read, text);
  double x = quo_space_x (frame, event), y = quo_space_y (frame, node);
  guint64 id = quo_thing_id (QUO_THING_EVENT, event);
  quo_scene_add_mark (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_FILL, .id = id,
                               .title = text->str),
                      QUO_MARK_DIAMOND, x, y, 15, 0);
  /* The disc of an event would cover the mark. */
  if (frame->has_cells)
    quo_scene_add_ellipse (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_STROKE, .width = 2,
                                    .id = id, .title = text->str),
                           x, y, QUO_SPACE_DISC + 3, QUO_SPACE_DISC + 3);
  const char *name = quo_declared_name (
    frame->palette->declaration->invariants[read.what].id);
  g_autofree char *broken = g_strdup_printf (_("%s violated"), name);
  QuoLabel label = { .text = broken, .style = QUO_STYLE_BAD,
                     .font = QUO_FONT_SMALL_STRONG, .id = id };
  float width = (float) quo_labels_width (self->labels, &label);
  float last = (float) frame->view->width - width - 3;
  const float lefts[] = { (float) x - width / 2, (float) x + 16, (float) x - width - 16 };
  const float tops[] = { -31, 17, -56, 42, -72, 58 };
  QuoLabelSpot spots[G_N_ELEMENTS (lefts) * G_N_ELEMENTS (tops)];
  guint n = 0;

  /* The event may have a stamp on one side, and further violations. */
  for (guint i = 0; i < G_N_ELEMENTS (tops); i++)
    for (guint k = 0; k < G_N_ELEMENTS (lefts) && (i < 2 || ABS (tops[i]) < frame->spacing); k++)
      spots[n++] = (QuoLabelSpot) { x < frame->view->width ? MIN (lefts[k], last) : lefts[k],
                                    (float) y + tops[i] };
  quo_labels_add (self->labels, 95, &label, spots, n, 0);
  quo_labeler_insist (self->labeler);
}

static void
draw_marks (QuoSpaceFrame *frame,
            QuoEventKind   kind,
            void         (*draw) (QuoSpaceFrame *, guint32))
{
  guint n;
  const guint32 *marks = quo_trace_index_marks (frame->self->index, kind, &n);
  guint32 from = MAX (frame->from, quo_rows_first_event (&frame->rows, frame->view));
  guint low = quo_count_before (marks, n, sizeof *marks, from);

  for (guint i = low; i < n && marks[i] < frame->to && i - low < MARKS_MAX; i++)
    if (frame->excerpt == NULL || quo_rows_shows (&frame->rows, marks[i]))
      draw (frame, marks[i]);
}

/* Draws changes of the links, and violations of invariants. */
void
quo_space_draw_marks (QuoSpaceFrame *frame)
{
  draw_marks (frame, QUO_EVENT_LINKS, draw_link_change);
  if (quo_view_shows (frame->view, QUO_FIGURE_VERDICT))
    draw_marks (frame, QUO_EVENT_VIOLATION, draw_violation);
}

/* Highlights a lane or a hovered event. draw_point () highlights selected events. */
void
quo_space_light (gpointer data,
                 guint64  thing,
                 QuoStyle style)
{
  QuoSpaceFrame *frame = data;
  guint64 index = quo_thing_index (thing);
  double height = MIN (frame->spacing, 34);

  if (quo_thing_kind (thing) == QUO_THING_PARTICIPANT && index < G_MAXUINT &&
      quo_space_sees (frame, (guint) index))
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = style, .paint = QUO_PAINT_FILL,
                                      .opacity = 0.12f, .id = thing),
                             0, quo_space_y (frame, (guint) index) - height / 2,
                             frame->view->width, height, 0);
  if (style != QUO_STYLE_ACCENT || quo_thing_kind (thing) != QUO_THING_EVENT ||
      index < frame->from || index >= frame->to ||
      !quo_space_sees (frame, quo_trace_node (frame->self->trace, (guint32) index)))
    return;
  guint32 event = (guint32) index;
  quo_scene_add_ellipse (frame->scene,
                         QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE),
                         quo_space_x (frame, event),
                         quo_space_y (frame, quo_trace_node (frame->self->trace, event)),
                         8, 8);
}
