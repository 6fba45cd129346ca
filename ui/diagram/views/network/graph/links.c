/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The links of the network view. */

#include "diagram/views/network/graph/rumor.h"

#include "base/gettext.h"

#include <math.h>

#define LINKS_MAX     1200 /* in sight; a still picture has ten times as many */
#define ARCS_MAX      3    /* links for each node */
#define LANE          5.0  /* px to the right of the link's middle */

static guint64
link_id (guint from,
         guint to)
{
  return quo_thing_id (QUO_THING_LINK, (guint64) from << 28 | to);
}

static gboolean
can_be_seen (const QuoNetworkFrame *frame,
             double                 x1,
             double                 y1,
             double                 x2,
             double                 y2)
{
  return MAX (x1, x2) > 0 && MAX (y1, y2) > 0 && MIN (x1, x2) < frame->view->viewport.width &&
         MIN (y1, y2) < frame->view->viewport.height;
}

static gboolean
is_cut (const QuoNetworkFrame *frame,
        guint                  a,
        guint                  b)
{
  return quo_replay_has_cuts (frame->replay) &&
         (quo_replay_is_cut (frame->replay, a, b) ||
          quo_replay_is_cut (frame->replay, b, a));
}

/* Among the discs of a rumor, a link takes the path that its arrow would. Many links stay straight,
 * because no arc could make them clear. */
static void
draw_plain_link (QuoNetworkFrame *frame,
                 guint            a,
                 guint            b,
                 QuoPen          *pen)
{
  const guint *start = frame->self->config->network.neighbour_start;
  guint n = frame->self->n_nodes;
  gboolean is_dense = (start != NULL ? start[n] : n * (n - 1)) > 2 * ARCS_MAX * n;
  double x1, y1, x2, y2;

  if (frame->self->rumor != NULL && (quo_replay_life (frame->replay, a) == QUO_LIFE_DOWN ||
                                     quo_replay_life (frame->replay, b) == QUO_LIFE_DOWN))
    pen->dash = QUO_DASH_DASHED;
  if (frame->self->rumor != NULL && is_dense)
    pen->opacity = 0.2f;
  if (quo_network_has_rumor_layout (frame->self) && (start == NULL || !is_dense))
    {
      QuoArc arc = quo_arc_find (frame, a, b);

      quo_arc_draw (&arc, frame->scene, pen, 0, 0);
      return;
    }
  quo_network_node_at (frame, a, &x1, &y1);
  quo_network_node_at (frame, b, &x2, &y2);
  quo_scene_add_line (frame->scene, pen, x1, y1, x2, y2);
}

static void
draw_link (QuoNetworkFrame *frame,
           guint            a,
           guint            b)
{
  double x1, y1, x2, y2;
  char one[32], other[32];

  quo_network_node_at (frame, a, &x1, &y1);
  quo_network_node_at (frame, b, &x2, &y2);
  if (!can_be_seen (frame, x1, y1, x2, y2))
    return;
  if (frame->radius < 4)
    {
      quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID, .width = 0.7f),
                          x1, y1, x2, y2);
      return;
    }
  g_autofree char *title = NULL;
  title = g_strdup_printf ("%s – %s", quo_trace_label (frame->self->trace, a, one),
                           quo_trace_label (frame->self->trace, b, other));
  QuoPen *pen = &(QuoPen) { .style = QUO_STYLE_LINK, .id = link_id (a, b),
                            .title = title };
  if (!is_cut (frame, a, b))
    {
      /* Links recede behind the messages. Those of a leader have its colour. */
      pen->opacity = 0.35f;
      for (guint i = 0; i < 2 && frame->self->n_nodes <= QUO_NETWORK_MESH_MAX; i++)
        {
          QuoNodeState end = quo_network_state (frame, i == 0 ? a : b);

          if (end.is_leading && end.life == QUO_LIFE_UP)
            {
              pen->tint = end.tint;
              pen->width = 1.6f;
            }
        }
      draw_plain_link (frame, a, b, pen);
      return;
    }
  pen->style = QUO_STYLE_LINK_CUT;
  /* The line of a partition already says that these links are cut. */
  if (frame->walls.n > 0 &&
      quo_replay_group (frame->replay, a) != quo_replay_group (frame->replay, b))
    pen->opacity = 0.3f;
  /* One way only: the arrow is the direction that is cut. */
  gboolean forth = !quo_replay_is_cut (frame->replay, a, b);
  gboolean back = !quo_replay_is_cut (frame->replay, b, a);
  double length = hypot (x2 - x1, y2 - y1), pad = frame->radius + 6;
  if (length <= 2 * pad)
    return;
  double ux = (x2 - x1) / length * pad, uy = (y2 - y1) / length * pad;
  pen->head = back ? QUO_HEAD_OPEN : QUO_HEAD_NONE;
  pen->tail = forth ? QUO_HEAD_OPEN : QUO_HEAD_NONE;
  quo_scene_add_line (frame->scene, pen, x1 + ux, y1 + uy, x2 - ux, y2 - uy);
}

static void
draw_sparse_links (QuoNetworkFrame *frame,
                   const guint     *start,
                   const guint     *neighbours)
{
  guint n = frame->self->n_nodes, n_seen = 0;
  guint most = frame->view->content.is_picture && !frame->view->interaction.is_moving
                 ? 10 * LINKS_MAX
                 : LINKS_MAX;

  /* The first pass counts, because some of the links would look like another graph. */
  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < n && n_seen <= most; i++)
      for (guint e = start[i]; e < start[i + 1]; e++)
        {
          guint j = neighbours[e];
          double x1, y1, x2, y2;
          if (j <= i || j >= n)
            continue;
          if (pass == 1)
            {
              draw_link (frame, i, j);
              continue;
            }
          quo_network_node_at (frame, i, &x1, &y1);
          quo_network_node_at (frame, j, &x2, &y2);
          n_seen += can_be_seen (frame, x1, y1, x2, y2) ? 1 : 0;
        }
  if (n_seen > most)
    quo_network_write_note (frame, QUO_STYLE_TEXT_MUTED, _("too many links to draw"));
}

/* Draws the links between neighbours. A large complete graph is drawn without them. */
void
quo_network_draw_links (QuoNetworkFrame *frame)
{
  QuoNetworkView *self = frame->self;
  const QuoNetworkConfig *network = self->config != NULL ? &self->config->network : NULL;
  gboolean is_small = self->n_nodes <= QUO_NETWORK_MESH_MAX;

  if (quo_network_has_rumor_layout (self) && self->rumor->is_arranged)
    return;
  /* Links that are cut at some time cannot be in the still layer. */
  if (is_small || quo_trace_index_marks_until (self->index, QUO_EVENT_LINKS, QUO_TIME_MAX) > 0)
    quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  if (network != NULL && network->neighbour_start != NULL &&
      self->config->n_nodes == self->n_nodes)
    draw_sparse_links (frame, network->neighbour_start, network->neighbours);
  else if (is_small)
    for (guint i = 0; i < self->n_nodes; i++)
      for (guint j = i + 1; j < self->n_nodes; j++)
        draw_link (frame, i, j);
}

/* Finds the path of a message: from rim to rim, on its own side of the link. */
gboolean
quo_network_find_way (const QuoNetworkFrame *frame,
                      guint                  from,
                      guint                  to,
                      double                 points[4])
{
  double x1, y1, x2, y2;

  if (from == to || !quo_network_at (frame, from, &x1, &y1) ||
      !quo_network_at (frame, to, &x2, &y2))
    return FALSE;
  double dx = x2 - x1, dy = y2 - y1, length = hypot (dx, dy);
  double node = frame->radius + (frame->radius >= QUO_NETWORK_NAME_RADIUS ? 11 : 1);
  double start = from < frame->self->n_nodes ? node : 22;
  double end = to < frame->self->n_nodes ? node : 22;
  if (length < 1)
    return FALSE;
  if (start + end > length * 0.9)
    start = end = length * 0.3;
  dx /= length;
  dy /= length;
  double lane = frame->radius >= QUO_NETWORK_NAME_RADIUS ? LANE : 0;
  points[0] = x1 + dx * start - dy * lane;
  points[1] = y1 + dy * start + dx * lane;
  points[2] = x2 - dx * end - dy * lane;
  points[3] = y2 - dy * end + dx * lane;
  return TRUE;
}

/* Lights the link between two nodes. */
void
quo_network_light_link (QuoNetworkFrame *frame,
                        guint            from,
                        guint            to,
                        QuoStyle         style)
{
  double way[4];

  if (from >= frame->self->n_nodes || to >= frame->self->n_nodes ||
      !quo_network_find_way (frame, from, to, way))
    return;
  quo_scene_add_line (frame->scene,
                      QUO_PEN (.style = style, .width = 3, .opacity = 0.7f,
                               .id = link_id (from, to)),
                      way[0], way[1], way[2], way[3]);
}

/* Lights the whole way of a message, wherever it is now; of any other event the node at
 * which it happened. */
void
quo_network_light_event (QuoNetworkFrame *frame,
                         guint32          index,
                         QuoStyle         style)
{
  guint64 id = quo_thing_id (QUO_THING_EVENT, index);
  QuoEvent event;
  double x, y, way[4];

  if (index >= quo_trace_length (frame->self->trace))
    return;
  quo_trace_read (frame->self->trace, index, &event);
  if (event.kind == QUO_EVENT_SEND)
    {
      if (quo_network_find_way (frame, event.node, event.to, way))
        quo_scene_add_line (frame->scene,
                            QUO_PEN (.style = style, .head = QUO_HEAD_OPEN,
                                     .opacity = 0.7f, .id = id),
                            way[0], way[1], way[2], way[3]);
      return;
    }
  if (event.node == G_MAXUINT || !quo_network_at (frame, event.node, &x, &y))
    return;
  double radius = frame->radius + 9;
  quo_scene_add_ellipse (frame->scene,
                         QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE,
                                  .dash = QUO_DASH_DASHED, .id = id),
                         x, y, radius, radius);
}
