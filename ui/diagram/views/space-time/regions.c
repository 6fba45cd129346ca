/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Shades the causal past and the causal future of the selected event, and names the regions. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/gettext.h"

#include <math.h>

#define SHADE 0.11F

#define STEP_MARGIN    36.0 /* px by which the past of a lesson includes its events */
#define CONCURRENT_MAX 3    /* events that a lesson labels as such */

/* Returns the x at which the past ends on a lane, or at which the future begins. */
static double
find_edge (QuoSpaceFrame *frame, guint lane, gboolean is_past)
{
  QuoSpaceTime *self = frame->self;
  guint node = frame->lanes->participant_at[lane];
  guint32 event = is_past ? quo_cones_past (self->cones, node, frame->from)
                          : quo_cones_future (self->cones, node, frame->to);
  double margin = frame->rows.is_to_scale ? 2 : MIN (0.42 * frame->rows.row_height, 40);

  if (event == QUO_NO_EVENT)
    return is_past ? frame->lanes->gutter : frame->right;
  if (frame->view->content.staging != NULL)
    margin = STEP_MARGIN;
  else if (event == frame->selected)
    margin = frame->has_colors ? QUO_SPACE_DISC / 2 : 0;
  return CLAMP (quo_space_x (frame, event) + (is_past ? margin : -margin), frame->lanes->gutter,
                frame->right);
}

/* The edge is straight between lanes, so that the messages of a region lie inside it. */
static void
shade (QuoSpaceFrame *frame, gboolean is_past)
{
  guint n = frame->lane_to - frame->lane_from;
  g_autofree QuoPoint *points = g_new0 (QuoPoint, n + 4);
  double side = is_past ? frame->lanes->gutter : frame->right;
  double bottom = frame->view->viewport.height - frame->foot;

  for (guint i = 0; i < n; i++)
    points[i + 1]
      = quo_glyph_point (find_edge (frame, frame->lane_from + i, is_past),
                         quo_track_across (&frame->track,
                                           frame->lanes->participant_at[frame->lane_from + i]));
  points[0] = quo_glyph_point (points[1].x, frame->head);
  points[n + 1] = quo_glyph_point (points[n].x, bottom);
  points[n + 2] = quo_glyph_point (side, bottom);
  points[n + 3] = quo_glyph_point (side, frame->head);
  quo_scene_add_polygon (frame->scene,
                         QUO_PEN (.style = is_past ? QUO_STYLE_PAST : QUO_STYLE_FUTURE,
                                  .paint = QUO_PAINT_FILL, .opacity = SHADE),
                         points, n + 4);
}

/* Writes the name of a region where it meets the top of the diagram, or else the bottom. */
static void
name_region (QuoSpaceFrame *frame, guint nth, QuoStyle style, const char *text)
{
  double width = quo_glyph_width (frame->scene, QUO_FONT_STRONG, text);

  for (guint end = 0; end < 2; end++)
    {
      guint lane = end == 0 ? frame->lane_from : frame->lane_to - 1;
      double edges[]
        = { frame->lanes->gutter, find_edge (frame, lane, TRUE), find_edge (frame, lane, FALSE),
            MIN (frame->right, frame->view->viewport.width) };
      double x = (edges[nth] + edges[nth + 1] - width) / 2;
      double y = end == 0 ? frame->head + 13 : frame->view->viewport.height - frame->foot - 13;

      if (x >= edges[nth]
          && quo_space_claim (frame, quo_glyph_box (x, y - 9, width, 18), QUO_SPACE_GAP))
        {
          quo_glyph_text (frame->scene, QUO_PEN (.style = style, .font = QUO_FONT_STRONG), x, y,
                          text);
          return;
        }
    }
}

void
quo_space_draw_regions (QuoSpaceFrame *frame)
{
  if (frame->selected == QUO_NO_EVENT || frame->lane_to == frame->lane_from)
    return;
  shade (frame, TRUE);
  if (frame->view->content.staging == NULL)
    shade (frame, FALSE);
}

/* A lesson says whose causal past is shaded, and labels the latest concurrent events. */
static void
name_comparison (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  guint node = quo_trace_node (self->trace, frame->selected);
  g_autofree char *name = quo_event_name (self->trace, frame->selected);
  g_autofree char *past = g_strdup_printf (_ ("causal past of %s"), name);
  g_autofree char *concurrent = g_strdup_printf (_ ("concurrent with %s"), name);
  QuoLabel label = { .text = past, .style = QUO_STYLE_PAST, .font = QUO_FONT_SMALL_STRONG };
  double x = frame->lanes->gutter + 6 + quo_labels_width (self->labels, &label) / 2;
  guint n = 0;

  quo_track_label (&frame->track, QUO_PRIORITY_FAULT, label,
                   quo_glyph_point (x, quo_track_across (&frame->track, node)), QUO_SPACE_DISC + 4);
  label = (QuoLabel){ .text = concurrent, .style = QUO_STYLE_TEXT, .font = label.font };
  for (guint i = self->points->len; i-- > 0 && n < CONCURRENT_MAX;)
    {
      guint32 event = g_array_index (self->points, QuoSpacePoint, i).last;

      if (!quo_space_is_tick (self, event)
          || quo_cones_place (self->cones, event) != QUO_CONE_CONCURRENT)
        continue;
      label.id = quo_thing_id (QUO_THING_EVENT, event);
      quo_space_place_note (frame, &label, event, TRUE);
      n++;
    }
}

void
quo_space_name_regions (QuoSpaceFrame *frame)
{
  if (frame->selected == QUO_NO_EVENT || frame->lane_to == frame->lane_from || !frame->has_colors)
    return;
  if (frame->view->content.staging != NULL)
    {
      name_comparison (frame);
      return;
    }
  name_region (frame, 0, QUO_STYLE_PAST, _ ("Causal past"));
  name_region (frame, 1, QUO_STYLE_TEXT_MUTED, _ ("Concurrent"));
  name_region (frame, 2, QUO_STYLE_FUTURE, _ ("Causal future"));
}
