/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The points of a space-time diagram. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/card-part.h"
#include "contract/meaning.h"
#include "diagram/shared/axis/moment.h"
#include "diagram/shared/lanes/wording.h"
#include "diagram/shared/wrap.h"
#include "run/traits.h"
#include "trace/notes.h"

#include <math.h>
#include <string.h>

#define STAMPS_MAX     400
#define BAND_WIDTH     6.0
#define DENSITY_SAMPLE 64
#define DIM            0.3f
#define REACH_SAME     0.75 /* px: points nearer than this are one */

/* Returns how many events there are to be drawn; when there are very many, as many as there
 * may be. */
guint
quo_space_count (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  guint n = 0, n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);

  if (frame->rows.fold != NULL)
    return quo_fold_n_shown (frame->rows.fold, frame->from, frame->to);
  if (frame->to - frame->from > QUO_SPACE_SCAN_MAX ||
      frame->lane_to - frame->lane_from == frame->lanes->n)
    return frame->to - frame->from;
  for (guint32 i = frame->from; i < frame->to; i++)
    {
      guint node = quo_trace_node (self->trace, i);
      guint lane = node < n_all ? frame->lanes->lane_of[node] : G_MAXUINT;

      n += lane >= frame->lane_from && lane < frame->lane_to;
    }
  return n;
}

/* Wraps the stamp of the selected event between its entries, and keeps it within the lanes. It
 * stands above the event at @y if its lines do not fit below. */
static void
put_selected_stamp (QuoSpaceFrame *frame,
                    QuoLabel       label,
                    QuoBox         box,
                    double         y)
{
  QuoMetrics *metrics = frame->self->metrics;
  double left = frame->lanes->gutter + 2, right = frame->view->viewport.width - 2;
  double x = box.x + box.width / 2;
  g_autoptr (GString) text = g_string_new (label.text);
  guint n = 0;

  if (box.width > right - left)
    g_string_replace (text, ",", ", ", 0);

  g_auto (GStrv) lines = quo_wrap_text (metrics, label.font, text->str, right - left - 2, 6, &n);

  if (n > 1 && box.y + n * box.height > frame->view->viewport.height - frame->foot)
    box.y = (float) (y - 7 - n * box.height);
  for (guint i = 0; i < n; i++, box.y += box.height)
    {
      label.text = lines[i];
      box.width = (float) quo_metrics_get_width (metrics, label.font, 0, lines[i]) + 2;
      box.x = (float) CLAMP (x - box.width / 2, left, right - box.width);
      quo_labels_put (frame->self->labels, &label, &box);
    }
}

static void
label_stamp (QuoSpaceFrame       *frame,
             const QuoSpacePoint *point,
             QuoCone              place,
             double               y)
{
  QuoSpaceTime *self = frame->self;
  QuoFont font = place == QUO_CONE_SELF ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL;

  /* If the protocol has no stamps of its own, only the selected event shows one. */
  if (place != QUO_CONE_SELF && !quo_stamps_are_own (self->stamps))
    return;
  const char *text = quo_space_stamp_text (self, point->last);
  if (text == NULL || text[0] == '\0')
    return;
  double width = quo_metrics_get_width (self->metrics, font, 0, text) + 2;
  double x = point->x;
  QuoLabel label = {
    .text = text, .font = font,
    .style = place == QUO_CONE_SELF ? QUO_STYLE_SELECTION
             : place == QUO_CONE_PAST ? QUO_STYLE_PAST
             : place == QUO_CONE_FUTURE ? QUO_STYLE_FUTURE
             : frame->selected != QUO_NO_EVENT ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_TEXT,
    .id = quo_thing_id (QUO_THING_EVENT, point->first)
  };
  /* A stamp stands below its event if the rows leave room for it, or if it is selected. */
  double away = 4 + quo_track_reach (&frame->track, quo_trace_node (self->trace, point->first),
                                     point->first, x);
  /* The last two places clear an arrowhead or the symbol of a fault, and the edges of a picture. */
  double far = away + quo_mark_radius (&frame->track.notation);
  gboolean is_in_picture = frame->view->content.is_picture && x >= frame->track.start &&
                           x <= frame->track.stop;
  double within = is_in_picture
                    ? CLAMP (x - width / 2, frame->track.start + 2, frame->track.stop - width - 2)
                    : x - width / 2;
  QuoLabelSpot spots[] = {
    { (float) (x - width / 2), (float) (y + away) },
    { (float) (x - width / 2), (float) (y - away - 14) },
    { (float) (x + 3), (float) (y + away) },
    { (float) (x - width - 3), (float) (y + away) },
    { (float) within, (float) (y + far) },
    { (float) within, (float) (y - far - 14) },
  };
  QuoBox box = { spots[0].x, spots[0].y, (float) width,
                 (float) ceil (quo_metrics_get_height (self->metrics, font, 0)) };
  gboolean has_room = frame->rows.offsets != NULL && self->n_cells == 0 &&
                      frame->rows.row_height >= QUO_SPACE_STAMP_ROW &&
                      ((!frame->track.has_chips && !frame->view->content.is_picture) ||
                       quo_labeler_is_clear (self->labeler, &box));
  if (!has_room && (place != QUO_CONE_SELF || frame->has_cells))
    {
      quo_labels_add (frame->self->labels, QUO_PRIORITY_ROLE, &label, spots, G_N_ELEMENTS (spots), 0);
      if (!frame->view->content.is_picture)
        return;
      quo_labeler_insist (self->labeler);
      quo_labels_tie (self->labels, quo_glyph_point (x, y));
      return;
    }
  if (place == QUO_CONE_SELF && x >= frame->lanes->gutter && x <= frame->view->viewport.width)
    put_selected_stamp (frame, label, box, y);
  else
    quo_labels_put (self->labels, &label, &box);
}

/* Returns the event after which @point is named: the last one that its process counts. */
static guint32
find_named (QuoTrace            *trace,
            const QuoSpacePoint *point)
{
  for (guint32 i = point->last; i > point->first; i--)
    if (quo_trace_node (trace, i) == quo_trace_node (trace, point->first) &&
        quo_event_number (trace, i) > 0)
      return i;
  return point->first;
}

/* Whether @point is only a command that its node ignored. */
static gboolean
is_ignored (QuoTrace            *trace,
            const QuoSpacePoint *point)
{
  QuoChangeReader reader;
  QuoChange change;

  if (point->n > 1 || quo_trace_kind (trace, point->first) != QUO_EVENT_COMMAND ||
      (point->first + 1 < quo_trace_length (trace) &&
       quo_trace_cause (trace, point->first + 1) == point->first))
    return FALSE;
  quo_trace_changes (trace, point->first, &reader);
  return !quo_change_reader_next (&reader, &change);
}

/* Adds a line for each further note of the subject that has the kind and the time of @first. */
static void
add_equal_notes (QuoSpaceFrame       *frame,
                 const QuoSpacePoint *point,
                 const QuoEvent      *first,
                 GString             *text)
{
  for (guint32 i = first->index + 1; i <= point->last; i++)
    {
      QuoEvent note;

      quo_trace_read (frame->self->trace, i, &note);
      if (note.kind == QUO_EVENT_NOTE && note.node == first->node && note.what == first->what &&
          note.time == first->time && quo_rows_level (&frame->rows, i) == QUO_LEVEL_SUBJECT)
        quo_describe_note (frame->self->trace, &note, g_string_append_c (text, '\n'));
    }
}

static void
label_note (QuoSpaceFrame       *frame,
            const QuoSpacePoint *point,
            const char          *name)
{
  QuoSpaceTime *self = frame->self;
  g_autoptr(GString) text = g_string_new (NULL);
  QuoEvent note;

  static const QuoNoteSpec ignored = { .tone = QUO_TONE_WARN, .is_notable = TRUE };
  gboolean has_note = point->note != QUO_NO_EVENT;

  if (has_note ? quo_track_is_faint (&frame->track, point->note) : !is_ignored (self->trace, point))
    return;
  quo_trace_read (self->trace, has_note ? point->note : point->first, &note);
  const QuoNoteSpec *spec = has_note ? &frame->palette->declaration->notes[note.what] : &ignored;
  if (has_note)
    quo_describe_note (self->trace, &note, text);
  else
    {
      quo_describe_event (self->trace, &note, text);
      g_string_append (text, _(": no effect"));
    }
  if (self->labels_senders)
    quo_log_text_abridge (frame->view, text);
  /* A disc has the name of a local event, and a log may repeat it too. */
  if (name != NULL && (spec->meaning == QUO_MEANS_LOCAL_EVENT ||
                       g_ascii_strcasecmp (name, text->str) == 0))
    return;

  if (has_note && frame->view->content.is_picture)
    add_equal_notes (frame, point, &note, text);

  QuoLabel label = { .text = text->str, .font = frame->track.font,
                     .style = quo_palette_tone_style (spec->tone == QUO_TONE_BAD ? QUO_TONE_WARN
                                                                                 : spec->tone),
                     .id = quo_thing_id (QUO_THING_EVENT, note.index),
                     .is_optional = quo_rows_level (&frame->rows, note.index) < QUO_LEVEL_SUBJECT };
  quo_space_place_note (frame, &label, note.index, spec->is_notable);
}

/* Whether events of @kind are the ends of operations that no request or response labels. */
gboolean
quo_space_is_annotation (QuoSpaceTime *self,
                         QuoEventKind  kind)
{
  return (kind == QUO_EVENT_INVOKE || kind == QUO_EVENT_RETURN) &&
         quo_run_is_foreign_trace (self->run);
}

/* Labels an end of an annotated operation. */
static void
label_operation (QuoSpaceFrame *frame,
                 guint32        index)
{
  g_autoptr(GString) text = g_string_new (NULL);
  QuoEvent event;

  quo_trace_read (frame->self->trace, index, &event);
  quo_describe_event (frame->self->trace, &event, text);
  QuoLabel label = { .text = text->str, .font = frame->track.font, .style = QUO_STYLE_TEXT,
                     .id = quo_thing_id (QUO_THING_EVENT, index) };

  quo_space_place_note (frame, &label, index, FALSE);
}

static char *
point_title (QuoSpaceTime        *self,
             const QuoSpacePoint *point)
{
  g_autoptr(GString) text = g_string_new (NULL);
  g_autofree char *time = quo_moment_text (self->run, quo_trace_time (self->trace, point->first), 7);
  char buffer[32];
  QuoEvent event;

  quo_trace_read (self->trace, point->first, &event);
  g_string_append_printf (text, "%s, %s%s", time,
                          quo_trace_label (self->trace, event.node, buffer),
                          C_ ("after a name", ": "));
  quo_describe_event (self->trace, &event, text);
  if (point->n > 1)
    {
      quo_trace_read (self->trace, point->last, &event);
      g_string_append (text, point->n > 2 ? " … " : "; ");
      quo_describe_event (self->trace, &event, text);
    }
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* The cone that a point lies in. Any of its events may be the selected one. */
static QuoCone
point_place (const QuoSpaceFrame *frame,
             const QuoSpacePoint *point,
             guint                node)
{
  if (frame->selected == QUO_NO_EVENT)
    return QUO_CONE_CONCURRENT;
  if (frame->selected >= point->first && frame->selected <= point->last &&
      quo_trace_node (frame->self->trace, frame->selected) == node)
    return QUO_CONE_SELF;
  QuoCone place = quo_cones_place (frame->self->cones, point->first);
  return place != QUO_CONE_CONCURRENT ? place : quo_cones_place (frame->self->cones, point->last);
}

/* With an event selected, the others are coloured by their cone, and concurrent ones are hollow. */
static QuoPen
point_pen (const QuoSpaceFrame *frame,
           QuoCone              place,
           guint                node)
{
  static const QuoStyle styles[] = {
    [QUO_CONE_CONCURRENT] = QUO_STYLE_EVENT,
    [QUO_CONE_PAST] = QUO_STYLE_PAST,
    [QUO_CONE_FUTURE] = QUO_STYLE_FUTURE,
    [QUO_CONE_SELF] = QUO_STYLE_SELECTION,
  };

  if (frame->selected == QUO_NO_EVENT && frame->has_colors && node < frame->self->n_cells)
    return quo_space_process_pen (node);

  return (QuoPen) { .style = styles[place],
                    .paint = frame->selected != QUO_NO_EVENT && place == QUO_CONE_CONCURRENT
                             ? QUO_PAINT_AUTO : QUO_PAINT_FILL };
}

/* In a lesson, an event is hollow unless it is the subject, or in the causal past that is shaded. */
static QuoPen
step_pen (const QuoSpaceFrame *frame,
          const QuoSpacePoint *point,
          QuoCone              place,
          guint                node)
{
  gboolean is_filled = frame->selected != QUO_NO_EVENT
                       ? place == QUO_CONE_PAST || place == QUO_CONE_SELF
                       : !quo_space_is_context (frame, point->first, point->last);

  if (is_filled)
    return quo_space_process_pen (node);
  return (QuoPen) { .style = QUO_STYLE_EVENT, .tint = quo_process_tint (node), .width = 1.4F };
}

/* Writes the physical clock beside @event, if a lesson asks for that part. */
static void
label_clock (QuoSpaceFrame *frame,
             guint32        event)
{
  const QuoStaging *staging = frame->view->content.staging;
  QuoCards *cards = frame->self->step.cards;
  QuoCard card;

  if (staging == NULL || (staging->parts & QUO_CARD_CLOCK) == 0)
    return;
  quo_cards_seek (cards, quo_trace_time (frame->self->trace, event));
  quo_cards_read (cards, quo_trace_node (frame->self->trace, event), &card);

  g_autofree char *time = quo_time_format_short (card.clock, 6);
  g_autofree char *text = g_strjoin (" ", quo_cards_part_label (cards, QUO_CARD_CLOCK), time, NULL);
  QuoLabel label = { .text = text, .font = frame->track.font, .style = QUO_STYLE_TEXT,
                     .id = quo_thing_id (QUO_THING_EVENT, event) };

  quo_space_place_note (frame, &label, event, TRUE);
}

/* The labels of one step may need several points. Returns the last event of the one before @point,
 * or QUO_NO_EVENT. */
static guint32
find_earlier_part (const QuoSpaceFrame *frame,
                   const QuoSpacePoint *point)
{
  QuoTrace *trace = frame->self->trace;
  guint32 step = quo_trace_step (trace, point->first);

  for (guint32 i = point->first; i-- > step;)
    if (quo_trace_node (trace, i) == quo_trace_node (trace, point->first) &&
        quo_stamps_is_visible (quo_trace_kind (trace, i)) &&
        quo_rows_next_shown (&frame->rows, i) == i)
      return i;
  return QUO_NO_EVENT;
}

/* Whether an earlier point already stands for the event that the process of @point counts. */
static gboolean
repeats_event (const QuoSpaceFrame *frame,
               const QuoSpacePoint *point)
{
  QuoTrace *trace = frame->self->trace;
  guint32 earlier = find_earlier_part (frame, point);

  return earlier != QUO_NO_EVENT &&
         quo_event_number (trace, earlier) == quo_event_number (trace, find_named (trace, point));
}

/* Returns the clock of the process of @point before and after it, if that is drawn as cells. */
static QuoSpaceVector
read_vector (const QuoSpaceFrame *frame,
             const QuoSpacePoint *point)
{
  QuoSpaceTime *self = frame->self;
  QuoSpaceVector vector = { 0 };

  if (frame->has_colors || (frame->excerpt != NULL && self->n_cells > 0))
    {
      guint32 earlier = find_earlier_part (frame, point);
      QuoSpaceVector start = quo_space_vector (self, MIN (earlier, point->first));

      vector = quo_space_vector (self, point->last);
      memcpy (vector.before, earlier != QUO_NO_EVENT ? start.after : start.before,
              sizeof vector.before);
    }
  return vector;
}

/* Returns the name inside the disc of an event that its process counts, if that has room. */
static char *
claim_disc (QuoSpaceFrame       *frame,
            const QuoSpacePoint *point)
{
  guint32 event = find_named (frame->self->trace, point);
  g_autofree char *name = frame->has_colors ? quo_space_disc_text (frame->self, event) : NULL;

  if (name == NULL || repeats_event (frame, point))
    return NULL;

  QuoPoint r = quo_space_radii (frame, event);
  double y = quo_track_across (&frame->track, quo_trace_node (frame->self->trace, event));

  return quo_space_claim (frame, quo_glyph_box (point->x - r.x, y - r.y, 2 * r.x, 2 * r.y), 0)
           ? g_steal_pointer (&name) : NULL;
}

/* In a picture, a name stands beside an event whose disc has no room. A note names a local event. */
static void
label_name (QuoSpaceFrame       *frame,
            const QuoSpacePoint *point)
{
  QuoTrace *trace = frame->self->trace;
  guint32 event = find_named (trace, point);

  if (!frame->has_colors || !frame->view->content.is_picture ||
      quo_event_number (trace, event) == 0 || repeats_event (frame, point) ||
      (point->note != QUO_NO_EVENT &&
       quo_trace_note (trace, point->note, NULL) == QUO_MEANS_LOCAL_EVENT))
    return;

  g_autofree char *name = quo_event_name (trace, event);
  QuoLabel label = { .text = name, .font = QUO_FONT_SMALL_STRONG, .style = QUO_STYLE_TEXT,
                     .id = quo_thing_id (QUO_THING_EVENT, event) };

  quo_space_place_note (frame, &label, event, TRUE);
}

/* @name is that in its disc, or NULL for a dot. */
static void
draw_point (QuoSpaceFrame       *frame,
            const QuoSpacePoint *point,
            const char          *name)
{
  QuoSpaceTime *self = frame->self;
  guint node = quo_trace_node (self->trace, point->first);
  double y = quo_track_across (&frame->track, node), x = point->x;
  QuoCone place = point_place (frame, point, node);
  guint32 second = quo_thing_kind (frame->view->interaction.selected_second) == QUO_THING_EVENT
                   ? (guint32) quo_thing_index (frame->view->interaction.selected_second)
                   : QUO_NO_EVENT;
  gboolean is_second = second >= point->first && second <= point->last &&
                       second != QUO_NO_EVENT && quo_trace_node (self->trace, second) == node;
  QuoSpaceVector vector = read_vector (frame, point);
  gboolean has_text_stamp = !frame->has_colors && (frame->excerpt == NULL || self->n_cells == 0 ||
                                                   quo_space_vector_has_changed (&vector));
  g_autofree char *title = point_title (self, point);
  QuoPen pen = frame->view->content.staging != NULL && frame->has_colors && node < self->n_cells
               ? step_pen (frame, point, place, node) : point_pen (frame, place, node);
  double dot = QUO_SPACE_DOT + (place == QUO_CONE_SELF || frame->has_colors);
  QuoPoint r = name != NULL ? quo_space_radii (frame, find_named (self->trace, point))
                            : quo_glyph_point (dot, dot);
  QuoBox box = quo_glyph_box (x - r.x - 1, y - r.y - 1, 2 * r.x + 2, 2 * r.y + 2);

  if (quo_track_is_faint (&frame->track, point->first) && quo_track_is_faint (&frame->track, point->last)
      && name == NULL)
    pen.opacity = DIM;
  pen.title = title;
  pen.id = quo_thing_id (QUO_THING_EVENT, place == QUO_CONE_SELF ? frame->selected : point->first);
  quo_scene_add_ellipse (frame->scene, &pen, x, y, r.x, r.y);
  if (name != NULL)
    quo_glyph_text (frame->scene,
                    QUO_PEN (.style = pen.paint == QUO_PAINT_FILL ? QUO_STYLE_INVERSE
                                      : pen.style == QUO_STYLE_PROCESS ? pen.style : QUO_STYLE_TEXT,
                             .tint = pen.style == QUO_STYLE_PROCESS ? pen.tint : 0,
                             .font = r.y > QUO_SPACE_DISC ? QUO_FONT_STRONG : QUO_FONT_SMALL_STRONG,
                             .align = QUO_ALIGN_MIDDLE, .id = pen.id, .title = title),
                    x, y, name);
  if (place == QUO_CONE_SELF || is_second)
    quo_scene_add_ellipse (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_SELECTION, .width = 1.8f,
                                    .paint = QUO_PAINT_STROKE,
                                    .dash = is_second ? QUO_DASH_DASHED : QUO_DASH_SOLID),
                           x, y, r.x + 4, r.y + 4);

  quo_labeler_block (self->labeler, &box);
  if (frame->has_colors && quo_space_vector_has_changed (&vector))
    quo_space_draw_vector (frame, point, &vector, r.y);
  else if (frame->n_seen <= STAMPS_MAX && (place == QUO_CONE_SELF || has_text_stamp))
    label_stamp (frame, point, is_second ? QUO_CONE_SELF : place, y);
  quo_space_draw_version (frame, point);
  label_note (frame, point, name);
  if (name == NULL)
    label_name (frame, point);
  if (frame->has_colors && quo_event_number (self->trace, point->last) > 0)
    label_clock (frame, point->first);
  if (point->operation != QUO_NO_EVENT && !quo_track_is_faint (&frame->track, point->operation))
    label_operation (frame, point->operation);
}

static void
flush_point (QuoSpaceFrame *frame,
             QuoSpacePoint *point)
{
  if (point->n > 0)
    g_array_append_vals (frame->self->points, point, 1);
  *point = (QuoSpacePoint) { .note = QUO_NO_EVENT };
}

static void
add_to_point (QuoSpaceFrame *frame,
              QuoSpacePoint *point,
              guint32        event,
              QuoEventKind   kind)
{
  QuoSpaceTime *self = frame->self;
  double x = quo_space_x (frame, event);

  if (point->n > 0 && fabs (x - point->x) > REACH_SAME)
    flush_point (frame, point);
  if (point->n == 0)
    {
      point->first = event;
      point->operation = QUO_NO_EVENT;
      point->x = x;
    }
  point->last = event;
  point->n++;
  if (quo_space_is_annotation (self, kind))
    point->operation = event;
  if (kind != QUO_EVENT_NOTE || quo_track_is_restated (&frame->track, event) ||
      quo_space_version_restates (self, event))
    return;
  const QuoNoteSpec *notes = frame->palette->declaration->notes;
  QuoEvent note, before;
  quo_trace_read (self->trace, event, &note);
  if (point->note != QUO_NO_EVENT)
    {
      quo_trace_read (self->trace, point->note, &before);
      if (notes[before.what].is_notable >= notes[note.what].is_notable)
        return;
    }
  point->note = event;
}

static int
compare_obstacles (gconstpointer one,
                   gconstpointer other)
{
  const QuoPoint *a = &((const QuoSpaceObstacle *) one)->at;
  const QuoPoint *b = &((const QuoSpaceObstacle *) other)->at;

  return a->y != b->y ? (a->y > b->y) - (a->y < b->y) : (a->x > b->x) - (a->x < b->x);
}

/* Lists the points in sight. What one participant does at one moment is one point. */
void
quo_space_find_points (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  guint n_lanes = frame->lane_to - frame->lane_from;
  g_autofree QuoSpacePoint *open = g_new (QuoSpacePoint, n_lanes + 1);

  g_array_set_size (self->points, 0);
  g_array_set_size (self->obstacles, 0);
  for (guint i = 0; i < n_lanes; i++)
    open[i] = (QuoSpacePoint) { .note = QUO_NO_EVENT };
  for (guint32 i = frame->from; (i = quo_rows_next_shown (&frame->rows, i)) < frame->to; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      guint node = quo_trace_node (self->trace, i);
      if (quo_stamps_is_visible (kind) && quo_track_sees (&frame->track, node))
        add_to_point (frame, &open[frame->lanes->lane_of[node] - frame->lane_from], i, kind);
    }
  for (guint i = 0; i < n_lanes; i++)
    flush_point (frame, &open[i]);
  quo_each (const QuoSpacePoint, point, self->points)
    {
      guint node = quo_trace_node (self->trace, point->first);
      QuoPoint radii = quo_space_radii (frame, find_named (self->trace, point));
      QuoSpaceObstacle obstacle
        = { quo_glyph_point (point->x, quo_track_across (&frame->track, node)),
            frame->has_colors ? radii.x - radii.y : 0 };

      g_array_append_val (self->obstacles, obstacle);
    }
  g_array_sort (self->obstacles, compare_obstacles);
}

/* Draws what happened on the lifelines in sight, with its stamps. */
void
quo_space_draw_points (QuoSpaceFrame *frame)
{
  const GArray *points = frame->self->points;
  g_autoptr(GPtrArray) names = g_ptr_array_new_full (points->len, g_free);

  /* The discs come first, so that no vector takes the place of one. */
  quo_each (const QuoSpacePoint, point, points)
    g_ptr_array_add (names, quo_track_is_in_other_part (&frame->track, point->x)
                              ? NULL : claim_disc (frame, point));
  for (guint i = 0; i < points->len; i++)
    {
      const QuoSpacePoint *point = &g_array_index (points, QuoSpacePoint, i);

      if (!quo_track_is_in_other_part (&frame->track, point->x))
        draw_point (frame, point, names->pdata[i]);
    }
}

/* How busy each lane is within one band, from a sample of its events. */
static void
draw_band (QuoSpaceFrame *frame,
           guint32        from,
           guint32        to,
           double         x,
           double         width,
           guint         *counts)
{
  QuoSpaceTime *self = frame->self;
  guint n = frame->lane_to - frame->lane_from, n_most = 1;
  guint32 step = MAX ((to - from) / DENSITY_SAMPLE, 1);

  memset (counts, 0, n * sizeof (guint));
  for (guint32 i = from; i < to; i += step)
    {
      guint node = quo_trace_node (self->trace, i);
      if (!quo_track_sees (&frame->track, node))
        continue;
      guint lane = frame->lanes->lane_of[node] - frame->lane_from;
      counts[lane]++;
      n_most = MAX (n_most, counts[lane]);
    }
  for (guint lane = 0; lane < n; lane++)
    {
      if (counts[lane] == 0)
        continue;
      double share = (double) counts[lane] / n_most;
      double height = MAX (MIN (frame->spacing - 3, 26) * share, 2);
      double y = quo_track_across (&frame->track,
                                   frame->lanes->participant_at[lane + frame->lane_from]);
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_MESSAGE,
                                        .paint = QUO_PAINT_FILL, .opacity = 0.45f),
                               x, y - height / 2, width - 1, height, 0);
    }
}

/* Draws, where there are too many events to be told apart, how many there are. */
void
quo_space_draw_density (QuoSpaceFrame *frame)
{
  guint n = frame->lane_to - frame->lane_from;
  g_autofree guint *counts = g_new (guint, MAX (n, 1));
  double width = BAND_WIDTH;
  const QuoView *view = frame->view;

  /* Never more bars than can be painted in a frame. */
  while (n * (view->viewport.width / width) > 4000)
    width *= 2;
  guint32 from = frame->from;
  for (double x = frame->lanes->gutter; x < frame->right; x += width)
    {
      guint32 to = quo_rows_event_at (&frame->rows, view->viewport.x + x + width);
      to = MIN (to, frame->to);
      if (to > from)
        draw_band (frame, from, to, x, width, counts);
      from = MAX (to, from);
    }
}
