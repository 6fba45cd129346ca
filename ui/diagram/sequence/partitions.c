/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A partition is a zigzag line between its sides, if the lifelines of each side are adjacent. */

#include "diagram/sequence/sequence-private.h"

#include "diagram/shared/lookup.h"

#include <math.h>

#define WALLS_MAX   64
#define COLUMNS_MAX 32
#define TOOTH       7.0 /* px */
#define AMPLITUDE   3.0

static gboolean
has_adjacent_sides (QuoSequence *self, const gint64 *sides)
{
  for (guint c = 1; c < self->n; c++)
    {
      gint64 side = sides[self->participant_at[c]];

      for (guint left = 0; left < c && side != sides[self->participant_at[c - 1]]; left++)
        if (sides[self->participant_at[left]] == side)
          return FALSE;
    }
  return TRUE;
}

static void
add_walls (QuoSequenceFrame *frame, const QuoEvent *partition, guint32 end)
{
  QuoSequence *self = frame->self;
  g_autofree gint64 *sides = quo_event_rows (partition);

  if (partition->n_rows < quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace)
      || !has_adjacent_sides (self, sides))
    return;
  for (guint c = 1; c < self->n; c++)
    if (sides[self->participant_at[c]] != sides[self->participant_at[c - 1]])
      {
        QuoWall wall = { partition->index, end,
                         quo_sequence_x (frame, self->participant_at[c]) - frame->spacing / 2 };

        g_array_append_val (self->walls, wall);
      }
}

/* Finds the borders of the partitions in sight. */
void
quo_sequence_find_walls (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  guint n = 0;
  const guint32 *changes = quo_trace_index_marks (self->index, QUO_EVENT_LINKS, &n);
  guint32 end = QUO_NO_EVENT;

  g_array_set_size (self->walls, 0);
  if (self->n > COLUMNS_MAX)
    return;
  for (guint i = quo_count_before (changes, n, sizeof *changes, frame->to);
       i-- > 0 && end >= frame->from;)
    {
      QuoEvent change;

      quo_trace_read (self->trace, changes[i], &change);
      if (end != QUO_NO_EVENT && frame->first > 0
          && quo_trace_time (self->trace, end) <= frame->view->from)
        return;
      if (change.what == QUO_LINKS_PARTITION)
        add_walls (frame, &change, end);
      if (change.what == QUO_LINKS_PARTITION || change.what == QUO_LINKS_HEAL)
        end = changes[i];
      if (self->walls->len > WALLS_MAX)
        {
          g_array_set_size (self->walls, 0);
          return;
        }
    }
}

/* Returns whether a border stands in the way of @arrow at @event. @ret_x gets the first. */
gboolean
quo_sequence_hit_wall (const QuoSequenceFrame *frame,
                       guint32 event,
                       const QuoArrow *arrow,
                       double *ret_x)
{
  const GArray *walls = frame->self->walls;
  double x = arrow->x2;

  for (guint i = 0; i < walls->len; i++)
    {
      const QuoWall *wall = &g_array_index (walls, QuoWall, i);

      if (event > wall->from && event < wall->to && (wall->x - arrow->x1) * (x - wall->x) > 0)
        x = wall->x;
    }
  *ret_x = x;
  return x != arrow->x2;
}

void
quo_sequence_draw_walls (QuoSequenceFrame *frame)
{
  const GArray *walls = frame->self->walls;
  g_autoptr (GArray) points = g_array_new (FALSE, FALSE, sizeof (QuoPoint));

  for (guint i = 0; i < walls->len; i++)
    {
      const QuoWall *wall = &g_array_index (walls, QuoWall, i);
      double top = wall->from < frame->first ? frame->head : quo_sequence_y (frame, wall->from);
      double bottom = wall->to != QUO_NO_EVENT ? quo_sequence_y (frame, wall->to) : frame->bottom;

      g_array_set_size (points, 0);
      /* The teeth keep their places when the view scrolls. */
      for (gint64 k = (gint64) MAX (floor ((frame->head - top) / TOOTH), 0);
           top + (double) k * TOOTH <= MIN (bottom, frame->bottom); k++)
        {
          QuoPoint point = { (float) (wall->x + (k % 2 == 0 ? -AMPLITUDE : AMPLITUDE)),
                             (float) (top + (double) k * TOOTH) };

          g_array_append_val (points, point);
        }
      if (points->len > 1)
        quo_scene_add_polyline (frame->scene,
                                QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .opacity = 0.6F),
                                (const QuoPoint *) points->data, points->len);
    }
}
