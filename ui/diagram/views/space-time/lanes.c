/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The names of the lanes of a space-time diagram, changes of links, and violations. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/gettext.h"
#include "contract/display-names.h"
#include "trace/links.h"
#include "trace/lookup.h"

#include <math.h>

#define MARKS_MAX    300
/* Lanes at least so far apart have a second line below the name, px. */
#define VALUE_SPACING 28
#define CHANGE_WIDTH 260.0

/* What it holds at the time shown, below its name. */
static void
draw_held_value (QuoSpaceFrame      *frame,
                 const QuoHeldValue *held,
                 guint               node,
                 double              y)
{
  QuoSpaceTime *self = frame->self;
  g_autofree char *value = quo_held_value_fit_whole (held, self->replay, node, self->metrics,
                                                     QUO_FONT_SMALL, frame->lanes->gutter - 14);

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
  QuoPen pen = quo_space_process_pen (node);
  char buffer[32];

  quo_scene_begin_group (frame->scene, QUO_STYLE_NODE, quo_thing_id (QUO_THING_PARTICIPANT, node),
                         quo_trace_label (frame->self->trace, node, buffer));
  quo_scene_add_rectangle (frame->scene, &pen, x, y - 12, width, 24, 12);
  quo_glyph_text (frame->scene,
                  QUO_PEN (.style = pen.style, .tint = pen.tint, .font = QUO_FONT_STRONG,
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
  double letters = 0.9 * quo_metrics_get_height (self->metrics, QUO_FONT_SMALL, 0);
  if (frame->spacing < QUO_CROWD_SPACING)
    letters *= 2;
  guint every = (guint) MAX (ceil (letters / frame->spacing), 1);
  double height = frame->view->viewport.height - frame->foot;
  QuoView named = quo_track_names_view (&frame->track);
  gboolean are_chips_in_sight = frame->track.has_chips && frame->view->viewport.x <= 0
                                && frame->track.now <= frame->view->viewport.width
                                && !frame->view->content.hides_future;
  gboolean has_values = !are_chips_in_sight && frame->spacing >= VALUE_SPACING
                        && !named.content.is_whole &&
                        named.content.staging == NULL && quo_held_value_has_room (self->trace, &named);
  QuoHeldValue held = { .field = -1 };

  if (has_values)
    quo_held_value_look (&held, self->run, self->replay, &named);
  quo_scene_push_clip (frame->scene, 0, frame->head, frame->lanes->gutter, height - frame->head);
  if (!frame->view->content.is_picture)
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                             0, frame->head, frame->lanes->gutter, height - frame->head, 0);
  for (guint lane = frame->lane_from; lane < frame->lane_to; lane++)
    {
      guint participant = frame->lanes->participant_at[lane];
      double y = quo_track_across (&frame->track, participant);
      char buffer[32];
      if ((lane % every != 0 && !quo_view_emphasizes (frame->view, participant)) ||
          y < frame->head + 7 || y > height - 7 || !quo_track_sees (&frame->track, participant))
        continue;
      QuoFont font = frame->spacing < 20 ? QUO_FONT_SMALL
                     : participant >= n_nodes ? QUO_FONT_BODY : QUO_FONT_STRONG;
      const char *label = quo_trace_label (self->trace, participant, buffer);
      g_autofree char *text = quo_metrics_fit (self->metrics, font, 0, label,
                                               frame->lanes->gutter - 16);
      quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
      if (participant < n_nodes && has_values)
        draw_held_value (frame, &held, participant, y + (frame->has_colors ? 16 : 11));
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
  if (!frame->view->content.is_picture)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD), frame->lanes->gutter,
                        frame->head, frame->lanes->gutter, height);
}

static gboolean
is_marked (QuoSpaceFrame *frame,
           guint32        event)
{
  return event >= frame->from && (frame->excerpt == NULL || quo_rows_shows (&frame->rows, event)) &&
         !quo_track_is_in_other_part (&frame->track, quo_space_x (frame, event));
}

/* Names @event, which cuts or restores a link. Both directions share one name, so this returns NULL
 * if the event before has it. */
static char *
name_link (QuoSpaceFrame *frame,
           guint32        event)
{
  QuoTrace *trace = frame->self->trace;
  gboolean is_second = event > 0 && quo_links_is_two_way (trace, event - 1);
  guint32 first = is_second ? event - 1 : event;
  guint n = quo_links_is_two_way (trace, first) ? 2 : 1;

  if (is_second && is_marked (frame, first))
    return NULL;
  return quo_describe_link_changes (trace, first, first + n - 1, n);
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
  if (quo_links_is_superseded (self->trace, &read))
    return;
  gboolean is_good = quo_links_is_repair (self->trace, &read);
  quo_describe_event (self->trace, &read, text);
  guint64 id = quo_thing_id (QUO_THING_EVENT, event);
  QuoStyle style = is_good ? QUO_STYLE_GOOD : QUO_STYLE_WARN;
  quo_scene_add_line (frame->scene,
                      QUO_PEN (.style = style, .opacity = 0.4f,
                               .id = id, .title = text->str),
                      x, frame->head, x, frame->view->viewport.height - frame->foot);

  gboolean is_of_link = read.what == QUO_LINKS_CUT || read.what == QUO_LINKS_RESTORE;
  g_autofree char *name = is_of_link ? name_link (frame, event) : g_strdup (text->str);

  if (name == NULL)
    return;
  /* About three lines fit between two lanes. */
  double third = quo_glyph_width (frame->scene, QUO_FONT_SMALL, name) / 2.5;
  g_autofree char *fitted
    = quo_mark_wrap (&frame->track.notation, QUO_FONT_SMALL, name,
                     MAX (CHANGE_WIDTH, MIN (third, frame->view->viewport.width / 2)));
  QuoLabel label = { .text = fitted, .style = style, .font = QUO_FONT_SMALL,
                     .id = id };
  float width = (float) quo_labels_width (self->labels, &label);
  QuoLabelSpot spots[64];

  for (guint i = 0; i < G_N_ELEMENTS (spots); i++)
    spots[i] = (QuoLabelSpot) { (float) x + (i % 2 == 0 ? 4 : -width - 4),
                                (float) frame->head + 2 + 14 * (i / 2) };
  quo_labels_add (self->labels, QUO_PRIORITY_CRAMPED + 1, &label, spots, G_N_ELEMENTS (spots), 0);
  quo_labeler_insist (self->labeler);
  quo_labels_tie (self->labels, quo_glyph_point (x, frame->head + 30));
}

static void
draw_violation (QuoSpaceFrame *frame,
                guint32        event)
{
  QuoSpaceTime *self = frame->self;
  guint node = quo_trace_node (self->trace, event);
  g_autoptr(GString) text = g_string_new (NULL);
  QuoEvent read;

  if (!quo_track_sees (&frame->track, node))
    return;
  quo_trace_read (self->trace, event, &read);
  quo_describe_event (self->trace, &read, text);
  double x = quo_space_x (frame, event), y = quo_track_across (&frame->track, node);
  guint64 id = quo_thing_id (QUO_THING_EVENT, event);
  quo_scene_add_mark (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_FILL, .id = id,
                               .title = text->str),
                      QUO_MARK_DIAMOND, x, y, 15, 0);
  /* The disc of an event would cover the mark. */
  if (frame->has_colors)
    quo_scene_add_ellipse (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_STROKE, .width = 2,
                                    .id = id, .title = text->str),
                           x, y, quo_space_radii (frame, event).x + 3, quo_space_disc (frame) + 3);
  const char *name = quo_invariant_name (
    frame->palette->declaration->invariants[read.what].id);
  g_autofree char *broken = g_strdup_printf (_("%s violated"), name);
  QuoLabel label = { .text = broken, .style = QUO_STYLE_BAD,
                     .font = QUO_FONT_SMALL_STRONG, .id = id };

  quo_space_place_note (frame, &label, event, TRUE);
}

static void
label_fault (QuoSpaceFrame *frame,
             guint32        event)
{
  g_autoptr(GString) text = g_string_new (NULL);
  QuoEvent read;

  quo_trace_read (frame->self->trace, event, &read);
  quo_describe_event (frame->self->trace, &read, text);
  QuoLabel label = { .text = text->str, .style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG,
                     .id = quo_thing_id (QUO_THING_EVENT, event) };

  if (quo_track_sees (&frame->track, read.node))
    quo_space_place_note (frame, &label, event, TRUE);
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
    if (is_marked (frame, marks[i]))
      draw (frame, marks[i]);
}

/* Draws changes of the links, and violations of invariants. */
void
quo_space_draw_marks (QuoSpaceFrame *frame)
{
  draw_marks (frame, QUO_EVENT_LINKS, draw_link_change);
  for (guint32 i = frame->from; frame->view->content.staging != NULL && i < frame->to; i++)
    if (quo_space_is_step_fault (frame->view, frame->self->trace, i) && is_marked (frame, i))
      label_fault (frame, i);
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
      quo_track_sees (&frame->track, (guint) index))
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = style, .paint = QUO_PAINT_FILL,
                                      .opacity = 0.12f, .id = thing),
                             0, quo_track_across (&frame->track, (guint) index) - height / 2,
                             frame->view->viewport.width, height, 0);
  if (style != QUO_STYLE_ACCENT || quo_thing_kind (thing) != QUO_THING_EVENT ||
      index < frame->from || index >= frame->to ||
      !quo_track_sees (&frame->track, quo_trace_node (frame->self->trace, (guint32) index)))
    return;
  guint32 event = (guint32) index;
  quo_scene_add_ellipse (frame->scene,
                         QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE),
                         quo_space_x (frame, event),
                         quo_track_across (&frame->track,
                                           quo_trace_node (frame->self->trace, event)),
                         8, 8);
}
