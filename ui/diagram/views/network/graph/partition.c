/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a frame says about a partition, and its walls among discs. */

#include "diagram/views/network/graph/network-private.h"

#include "base/gettext.h"

#include <math.h>

#define NODES_MAX 400 /* more have no walls */
#define CLEARANCE 6.0 /* between a wall and a client, or the edge of the view */
#define OVERHANG  30.0

/* The least gap between discs for a straight wall, px. */
#define GAP       10.0
#define RUMOR_GAP 2.0

/* The clients take their places afterwards, each on its own side. */
void
quo_network_find_walls (QuoNetworkFrame *frame)
{
  const QuoView *view = frame->view;
  guint n = frame->self->n_nodes;
  QuoOccupant discs[NODES_MAX];
  QuoBox above_legend
    = quo_glyph_box (0, 0, view->viewport.width, view->viewport.height - quo_network_foot (frame));

  if (!quo_replay_has_cuts (frame->replay) || n > NODES_MAX)
    return;
  for (guint node = 0; node < n; node++)
    {
      double x = 0, y = 0, size = 2 * frame->radius;

      quo_network_node_at (frame, node, &x, &y);
      discs[node] = (QuoOccupant){ quo_box_around (quo_glyph_point (x, y), size, size), TRUE,
                                   quo_replay_group (frame->replay, node) };
    }
  quo_walls_find (&frame->walls,
                  &(QuoFloorPlan){ .occupants = discs,
                                   .n = n,
                                   .n_shaping = n,
                                   .area = quo_box_grow (above_legend, -CLEARANCE),
                                   .overhang = OVERHANG,
                                   .gap = frame->self->rumor != NULL ? RUMOR_GAP : GAP });
}

/* Returns how much nearer @at is to a node of another group than to one of @group, px. */
static double
measure_strangers (const QuoNetworkFrame *frame, guint group, QuoPoint at)
{
  double own = G_MAXDOUBLE, other = G_MAXDOUBLE;

  for (guint node = 0; node < frame->self->n_nodes; node++)
    {
      double x = 0, y = 0;

      quo_network_node_at (frame, node, &x, &y);

      double *nearest = quo_replay_group (frame->replay, node) == group ? &own : &other;

      *nearest = MIN (*nearest, hypot (x - at.x, y - at.y));
    }
  return own < G_MAXDOUBLE ? MAX (own - other, 0) : 0;
}

/* Returns how far @at is from the line of @wall in the direction of its normal, px. */
static double
measure_offset (const QuoWall *wall, QuoPoint at)
{
  return (at.x - wall->ends[0].x) * wall->normal.x + (at.y - wall->ends[0].y) * wall->normal.y;
}

/* Returns how far @box reaches into a side of the partition that is not that of @client, px. */
double
quo_network_trespass (const QuoNetworkFrame *frame, guint client, QuoBox box)
{
  const QuoWalls *walls = &frame->walls;
  guint n_nodes = frame->self->n_nodes, node = 0;
  guint group = quo_replay_group (frame->replay, n_nodes + client);
  double x = 0, y = 0, depth = 0;

  if (walls->n_sides < 2)
    return 0;
  if (!walls->is_straight)
    return measure_strangers (frame, group, quo_box_center (box));
  while (node < n_nodes && quo_replay_group (frame->replay, node) != group)
    node++;
  if (node == n_nodes)
    return 0;
  quo_network_node_at (frame, node, &x, &y);
  for (const QuoWall *wall = walls->at; wall < walls->at + walls->n; wall++)
    {
      double outwards = measure_offset (wall, quo_glyph_point (x, y)) < 0 ? 1 : -1;
      double beyond = outwards * measure_offset (wall, quo_box_center (box));

      depth = fmax (depth, beyond + quo_box_reach (box, wall->normal) + CLEARANCE);
    }
  return depth;
}

/* Returns whether there was room for the label beside the line. */
static gboolean
label_wall (QuoNetworkFrame *frame, const QuoLabel *label, const QuoPoint ends[2])
{
  double width = quo_labels_width (frame->self->labels, label);
  double height = quo_labels_height (frame->self->labels, label->font);
  guint first = ends[1].x >= ends[0].x ? 1 : 0, n = 0;
  QuoLabelSpot spots[4 * 6];

  for (guint i = 0; i < 6; i++)
    {
      QuoPoint from = ends[(first + i) % 2], to = ends[(first + i + 1) % 2];
      guint inwards = i / 2;
      double x = from.x + 0.07 * inwards * (to.x - from.x);
      double y = from.y + 0.07 * inwards * (to.y - from.y);

      for (guint k = 0; k < 4; k++)
        spots[n++] = (QuoLabelSpot){ (float) (k % 2 == 0 ? x + 5 : x - width - 5),
                                     (float) (k < 2 ? y - height - 2 : y + 2) };
    }
  return quo_labels_try (frame->self->labels, label, spots, n);
}

/* Returns whether a delivered message is left out because its link is now cut. Its arrow would
 * seem to pass the cut. */
gboolean
quo_network_omit_if_cut (QuoNetworkFrame *frame, const QuoEvent *send, gboolean warns)
{
  if (!quo_replay_is_cut (frame->replay, send->node, send->to))
    return FALSE;
  if (warns)
    quo_network_omit (frame, _ ("Messages that crossed a link before it was cut are not drawn."));
  return TRUE;
}

/* Says since when links are cut. */
char *
quo_network_describe_cuts (QuoNetworkFrame *frame, gboolean is_partition)
{
  const QuoFaultSpan *span
    = quo_trace_fault_at (frame->self->index,
                          is_partition ? QUO_FAULTS_SPLITTING : QUO_FAULTS_BLOCKING, QUO_ANYBODY,
                          QUO_ANYBODY, quo_replay_position (frame->replay) - 1);
  g_autofree char *time = quo_mark_time (frame->self->run, span != NULL ? span->from : frame->time,
                                         10 * QUO_MILLISECOND);

  return g_strdup_printf (is_partition ? _ ("partitioned at %s") : _ ("link cut at %s"), time);
}

/* Draws the lines of a partition, and says since when links are cut. */
void
quo_network_draw_cuts (QuoNetworkFrame *frame)
{
  const QuoWalls *walls = &frame->walls;

  if (walls->n_sides == 0)
    return;

  g_autofree char *text = quo_network_describe_cuts (frame, walls->n_sides > 1);
  QuoLabel label = { .text = text, .style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL_STRONG };

  quo_walls_draw (walls, frame->scene,
                  QUO_PEN (.style = QUO_STYLE_WARN, .dash = QUO_DASH_DASHED, .width = 2.4F,
                           .title = text));
  for (guint i = 0; walls->is_straight && i < walls->n; i++)
    if (label_wall (frame, &label, walls->at[i].ends))
      return;
  quo_network_write_note (frame, QUO_STYLE_WARN, text);
}

/* Names the network's own loss rate, and those that faults have set at the time shown. */
void
quo_network_write_losses (QuoNetworkFrame *frame)
{
  guint n = 0;
  const QuoFaultSpan *const *spans = quo_trace_faults (frame->self->index, &n);
  QuoFaultSpan usual
    = { QUO_FAULT_LOSS, .to = QUO_TIME_NEVER, .node = QUO_ANYBODY, .peer = QUO_ANYBODY,
        .amount = llround (1e6 * frame->self->config->network.base.loss) };

  for (guint i = 0; i <= n && frame->view->content.staging == NULL; i++)
    {
      const QuoFaultSpan *span = i < n ? spans[i] : &usual;

      if (span->kind != QUO_FAULT_LOSS || span->from > frame->time || span->to <= frame->time
          || span->amount <= 0)
        continue;

      g_autofree char *text = quo_fault_span_label (span, frame->self->trace);

      quo_network_write_note (frame, QUO_STYLE_WARN, text);
      if (span->node == QUO_ANYBODY)
        usual.amount = 0;
    }
}
