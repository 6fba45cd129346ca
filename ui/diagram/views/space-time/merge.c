/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/space-time/merge.h"

#include "diagram/shared/clock-cell.h"
#include "scene/words.h"

#include <math.h>

/* Px. */
#define RIM_X    3.0 /* around the cells of a token */
#define RIM_Y    2.0
#define DISC_GAP 3.0
#define CORNER   4.0

/* A cell slides during this share of its turn, and then rests. */
#define SLIDE_SHARE (2.0 / 3)
#define SPENT       0.3F

static double
cell_size (const QuoSpaceFrame *frame)
{
  return QUO_SPACE_CELL + quo_space_growth (frame);
}

/* Returns the distance from a lane at which a vector leaves and arrives, px. */
static double
dock_distance (const QuoSpaceFrame *frame)
{
  return quo_space_disc (frame) + DISC_GAP + RIM_Y + cell_size (frame) / 2;
}

static QuoPoint
measure_token (const QuoSpaceFrame *frame, const QuoSpaceVector *vector)
{
  return quo_glyph_point (quo_space_cells_width (frame->self, vector, cell_size (frame))
                            + 2 * RIM_X,
                          cell_size (frame) + 2 * RIM_Y);
}

/* Returns the box of entry @nth, if the cells of @vector begin at @x and are centred on @y. */
static QuoBox
find_cell (const QuoSpaceFrame *frame, const QuoSpaceVector *vector, guint nth, double x, double y)
{
  double size = cell_size (frame);

  for (guint i = 0; i < nth; i++)
    x += quo_space_cell_width (frame->self, vector->after[i], size);
  return quo_glyph_box (x, y - size / 2,
                        quo_space_cell_width (frame->self, vector->after[nth], size), size);
}

static QuoBox
find_carried_cell (const QuoSpaceFrame *frame,
                   const QuoSpaceVector *vector,
                   guint nth,
                   QuoBox token)
{
  return find_cell (frame, vector, nth, token.x + RIM_X, token.y + token.height / 2);
}

/* The first @n_spent entries of @vector have been merged. */
static void
draw_token (QuoSpaceFrame *frame,
            guint32 send,
            const QuoSpaceVector *vector,
            QuoBox box,
            guint n_spent)
{
  QuoScene *scene = frame->scene;
  guint first = quo_scene_get_n_items (scene);

  quo_scene_begin_group (scene, QUO_STYLE_MESSAGE, quo_thing_id (QUO_THING_EVENT, send), NULL);
  quo_message_token_draw_plate (scene, quo_process_tint (quo_trace_node (frame->self->trace, send)),
                                box);
  for (guint i = 0; i < frame->self->n_cells; i++)
    {
      QuoBox cell = find_carried_cell (frame, vector, i, box);
      g_autofree char *number = g_strdup_printf ("%" G_GINT64_FORMAT, vector->after[i]);

      quo_glyph_text (scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .align = QUO_ALIGN_MIDDLE,
                               .font = quo_space_cell_font (cell.height, i >= n_spent),
                               .opacity = i < n_spent ? SPENT : 1),
                      cell.x + cell.width / 2, cell.y + cell.height / 2, number);
    }
  quo_scene_end_group (scene);
  quo_scene_set_landmark (scene, first, QUO_LANDMARK_TOKEN);
}

/* Whether @box is within the rows of cells beside a lane at which a vector is being merged. */
static gboolean
covers_merge (const QuoSpaceFrame *frame, QuoBox box)
{
  QuoTrace *trace = frame->self->trace;
  QuoTime since = frame->view->interaction.time - QUO_MERGE_TIME;
  double reach = dock_distance (frame) + box.height;

  for (guint32 i = quo_trace_find (trace, since); i < frame->track.n_past; i++)
    if (quo_space_is_merging (frame, i)
        && fabs (box.y + box.height / 2
                 - quo_track_across (&frame->track, quo_trace_node (trace, i)))
             < reach)
      return TRUE;
  return FALSE;
}

/* Draws the vector of a message in flight, if it has room. Returns FALSE if it has no cells. */
gboolean
quo_space_carry_vector (QuoSpaceFrame *frame, const QuoArrow *arrow)
{
  QuoTrack *track = &frame->track;
  QuoSpaceVector vector;

  if (!frame->has_cells || !quo_space_message_vector (frame->self, arrow->flight.send, &vector))
    return FALSE;

  QuoMessageMark way = { .from.y = (float) quo_track_across (track, arrow->flight.from),
                         .to.y = (float) quo_track_across (track, arrow->flight.to) };
  QuoBox box = quo_message_tokens_place (&track->tokens, &way, quo_track_head (track, arrow),
                                         measure_token (frame, &vector), dock_distance (frame));

  if (covers_merge (frame, box) || !quo_message_tokens_claim (&track->tokens, box))
    return TRUE;
  quo_scene_set_layer (frame->scene, QUO_LAYER_OVERLAY);
  draw_token (frame, arrow->flight.send, &vector, box, 0);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
  return TRUE;
}

/* Whether the vector that the event @arrival brings is being merged in this frame. */
gboolean
quo_space_is_merging (const QuoSpaceFrame *frame, guint32 arrival)
{
  QuoSpaceTime *self = frame->self;
  const QuoViewInteraction *interaction = &frame->view->interaction;
  QuoSpaceVector carried;

  if (!interaction->is_moving || !frame->has_cells || frame->track.has_future
      || arrival >= frame->track.n_past
      || quo_trace_kind (self->trace, arrival) != QUO_EVENT_DELIVER)
    return FALSE;
  return interaction->time - quo_trace_time (self->trace, arrival) < QUO_MERGE_TIME
         && quo_played_merges_share (&self->merges, interaction->time) >= 0
         && quo_space_message_vector (self, quo_trace_cause (self->trace, arrival), &carried);
}

/* The token of @send stops on the side of its sender, unless the receiver's cells are there. */
static QuoBox
find_dock (const QuoSpaceFrame *frame, guint32 send, guint receiver, QuoPoint size, QuoBox cells)
{
  double lane = quo_track_across (&frame->track, receiver);
  double side = quo_track_across (&frame->track, quo_trace_node (frame->self->trace, send)) - lane;

  if ((cells.y + cells.height / 2 - lane) * side > 0)
    side = -side;
  return quo_glyph_box (cells.x - RIM_X, lane + copysign (dock_distance (frame), side) - size.y / 2,
                        size.x, size.y);
}

/* Marks the two cells that are compared. The greater entry has come @share of its way. */
static void
draw_comparison (QuoSpaceFrame *frame,
                 const QuoSpaceVector *own,
                 guint nth,
                 const QuoBox cells[2],
                 double share)
{
  const QuoPen ring = { .style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_STROKE, .width = 2 };
  float ease = (float) (share * share * (3 - 2 * share));
  QuoBox sliding = cells[1];

  quo_glyph_rectangle (frame->scene, &ring, cells[0], CORNER);
  quo_glyph_rectangle (frame->scene, &ring, cells[1], CORNER);
  if (nth == own->node || own->after[nth] == own->before[nth] || share >= 1)
    return;

  g_autofree char *number = g_strdup_printf ("%" G_GINT64_FORMAT, own->after[nth]);

  sliding.x += (1 - ease) * (cells[0].x - cells[1].x);
  sliding.y += (1 - ease) * (cells[0].y - cells[1].y);
  quo_clock_cell_draw (frame->scene, sliding, QUO_CLOCK_CELL_MERGED, nth,
                       quo_space_cell_font (sliding.height, TRUE), number);
}

/* Draws the receiver's vector @own in @box while it takes the entries of @arrival, one at a time.
 * The increment of its own entry comes last. */
void
quo_space_draw_merge (QuoSpaceFrame *frame, guint32 arrival, const QuoSpaceVector *own, QuoBox box)
{
  QuoSpaceTime *self = frame->self;
  guint32 send = quo_trace_cause (self->trace, arrival);
  QuoSpaceVector carried, shown = *own;

  g_assert (quo_space_is_merging (frame, arrival));
  quo_space_message_vector (self, send, &carried);

  double turn
    = quo_played_merges_share (&self->merges, frame->view->interaction.time) * (self->n_cells + 1);
  guint nth = (guint) turn;
  double share = fmin ((turn - nth) / SLIDE_SHARE, 1), y = box.y + box.height / 2;
  gboolean is_comparing = nth < self->n_cells;
  QuoBox dock = find_dock (frame, send, own->node, measure_token (frame, &carried), box);

  for (guint i = 0; i < self->n_cells && is_comparing; i++)
    if (i == own->node || i > nth || (i == nth && share < 1))
      shown.after[i] = own->before[i];
  quo_scene_set_layer (frame->scene, QUO_LAYER_OVERLAY);
  draw_token (frame, send, &carried, dock, nth);
  quo_scene_begin_group (frame->scene, QUO_STYLE_EVENT, quo_thing_id (QUO_THING_EVENT, arrival),
                         NULL);
  quo_space_draw_cells (frame, &shown, box.x, y, box.height);
  quo_scene_end_group (frame->scene);
  if (is_comparing && turn > 0)
    draw_comparison (frame, own, nth,
                     (QuoBox[]){ find_carried_cell (frame, &carried, nth, dock),
                                 find_cell (frame, &shown, nth, box.x, y) },
                     share);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}
