/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Where the nodes and clients of the network view stand. */

#include "diagram/views/network/graph/rumor.h"

#include "base/gettext.h"
#include "base/sort.h"
#include "diagram/shared/graph/layout.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define PILL_HEIGHT  26.0
#define OPERATION_WIDTH 150.0 /* of a typical one, which needs room beside its client */
#define DIRECTIONS   24
#define RINGS_MAX    14
#define CLIENTS_MAX  64
#define NEARBY_NODES 256
#define LINKS_MAX    1000

/* Returns the median length of a link, which limits the size of the circles. */
static double
measure_links (QuoNetworkView *self,
               const guint    *start,
               const guint    *neighbours)
{
  double lengths[LINKS_MAX];
  guint n = 0;

  for (guint i = 0; i < self->n_nodes && n < LINKS_MAX; i++)
    {
      guint j = start[i] < start[i + 1] ? neighbours[start[i]] : i;
      if (j != i && j < self->n_nodes)
        lengths[n++] = hypot (self->x[i] - self->x[j], self->y[i] - self->y[j]);
    }
  if (n == 0)
    return 0;
  quo_sort_doubles (lengths, n);
  return lengths[n / 2];
}

/* Whether the scenario gives a node a position or a region. */
static gboolean
has_geography (QuoNetworkView *self,
               QuoScenario    *scenario)
{
  const QuoJson *nodes = quo_json_get (quo_scenario_json (scenario), "nodes");
  gboolean is_list = nodes != NULL && quo_json_kind (nodes) == QUO_JSON_ARRAY;
  double x, y;

  for (guint i = 0; i < self->n_nodes; i++)
    if (quo_scenario_position (scenario, i, &x, &y) ||
        (is_list && quo_json_get (quo_json_nth (nodes, i), "region") != NULL))
      return TRUE;
  return FALSE;
}

/* Places every node: where the scenario says, else where the layout does. */
void
quo_network_find_places (gpointer     data,
                         QuoScenario *scenario)
{
  QuoNetworkView *self = data;
  const guint *start = NULL, *neighbours = NULL;

  if (self->config != NULL && self->config->n_nodes == self->n_nodes)
    {
      start = self->config->network.neighbour_start;
      neighbours = self->config->network.neighbours;
    }
  /* A graph that no scenario declares is often a chain, which leaves no room for long names. */
  if (self->n_nodes <= 12 && scenario == NULL)
    start = neighbours = NULL;
  /* The discs of a rumor are laid out for the size of the view. */
  if (self->deck != NULL || !quo_network_has_rumor_layout (self))
    quo_graph_layout_place (self->n_nodes, start, neighbours, self->x, self->y);
  if (self->rumor != NULL)
    self->rumor->width = self->rumor->drag_spacing = 0;
  self->is_placed = FALSE;
  self->lacks_positions = scenario == NULL;
  for (guint i = 0; scenario != NULL && i < self->n_nodes; i++)
    {
      double x, y;
      self->has_position[i] = quo_scenario_position (scenario, i, &x, &y) != FALSE;
      if (!self->has_position[i])
        {
          self->lacks_positions = TRUE;
          continue;
        }
      self->is_placed = TRUE;
      self->x[i] = CLAMP (x, 0, 1);
      self->y[i] = CLAMP (y, 0, 1);
    }
  const QuoJson *pinned
    = scenario != NULL ? quo_json_get (quo_scenario_json (scenario), "pinned") : NULL;

  self->is_pinned = pinned != NULL && quo_json_truth (pinned);
  self->middle = 0;
  for (guint i = 0; i < self->n_nodes; i++)
    self->middle += self->y[i] / self->n_nodes;
  if (start != NULL && neighbours != NULL)
    self->apart = measure_links (self, start, neighbours);
  g_clear_pointer (&self->ranks, g_free);
  if (start != NULL || self->is_pinned || self->n_nodes > QUO_GRAPH_LAYOUT_CIRCLE_MAX ||
      (scenario != NULL && has_geography (self, scenario)))
    return;
  self->ranks = g_new (guint, self->n_nodes);
  for (guint i = 0; i < self->n_nodes; i++)
    self->ranks[i] = i;
}

/* Moves each node of @order behind the previous one of its side. */
static void
gather (QuoReplay *replay,
        guint     *order,
        guint      n)
{
  for (guint i = 1; i < n; i++)
    for (guint k = i; k < n; k++)
      {
        guint node = order[k];

        if (quo_replay_group (replay, node) != quo_replay_group (replay, order[i - 1]))
          continue;
        memmove (order + i + 1, order + i, (k - i) * sizeof *order);
        order[i] = node;
        break;
      }
}

/* In a still picture, makes neighbours of the nodes on each side of a partition, unless their
 * places are fixed. All panels get the same order. Moves the replay. */
void
quo_network_gather_sides (QuoNetworkView *self,
                          const QuoView  *view)
{
  gboolean is_still = view->content.is_picture && !view->interaction.is_moving
                      && !view->content.is_presented && view->content.staging == NULL;
  guint order[QUO_GRAPH_LAYOUT_CIRCLE_MAX], n = self->ranks != NULL ? self->n_nodes : 0;
  double x[QUO_GRAPH_LAYOUT_CIRCLE_MAX], y[QUO_GRAPH_LAYOUT_CIRCLE_MAX];

  self->parted_at = -1;
  for (guint i = 0; i < n; i++)
    order[i] = i;
  for (guint panel = 0; is_still && panel < MAX (view->viewport.n_panels, 1); panel++)
    {
      QuoTime time
        = view->viewport.n_panels > 1 ? view->viewport.panels[panel] : view->interaction.time;

      quo_replay_seek_time (self->replay, time);
      gather (self->replay, order, n);
      for (guint i = 1; i < self->n_nodes; i++)
        if (quo_replay_group (self->replay, i) != quo_replay_group (self->replay, 0))
          self->parted_at = time;
    }
  quo_graph_layout_circle (n, x, y);
  for (guint i = 0; i < n; i++)
    {
      self->ranks[order[i]] = i;
      self->x[order[i]] = x[i];
      self->y[order[i]] = y[i];
    }
}

/* In a picture, a presentation or a lesson, a client's place suits its latest operation.
 * Elsewhere it stays put. */
static gboolean
follows_operation (const QuoView *view)
{
  return view->content.is_picture || view->content.is_presented || view->content.hides_future;
}

/* The cost of placing a client at (x, y). It grows with what is in the way. */
static double
crowding (const QuoNetworkFrame *frame,
          guint                  client,
          double                 operation_width,
          double                 x,
          double                 y)
{
  QuoNetworkView *self = frame->self;
  double half = frame->client_width[client] / 2 + 4;
  double cost = 0;
  double over = PILL_HEIGHT / 2, under = PILL_HEIGHT / 2;

  /* Leaving the view costs most. */
  double out = MAX (0, half - x) + MAX (0, x + half - frame->view->viewport.width * 1.0)
               + MAX (0, over + 4 - y)
               + MAX (0, y + under + 4 - frame->view->viewport.height);
  if (frame->view->viewport.zoom <= 1)
    cost += out * 40;
  for (guint i = 0; i < MIN (self->n_nodes, NEARBY_NODES); i++)
    {
      double nx, ny;
      quo_network_node_at (frame, i, &nx, &ny);
      double dx = MAX (0, fabs (nx - x) - half), dy = fabs (ny - y) - (ny < y ? over : under);
      /* A node has its role written below it. */
      double reach = frame->radius + (y > ny ? 28 : 12);
      double gap = sqrt (dx * dx + MAX (0, dy) * MAX (0, dy));
      if (gap < reach)
        cost += (reach - gap) * 10;
      cost += 400 / (gap + 20);
    }
  /* Nodes, the legend and the names of regions have their places already. */
  QuoBox box = quo_glyph_box (x - half, y - over, 2 * half, over + under);

  double trespass = quo_network_trespass (frame, client, box);

  /* On the wrong side of a partition, a client would seem to reach the wrong nodes. */
  if (trespass > 0)
    cost += 2000 + 40 * trespass;
  if (!quo_labeler_is_free (self->labeler, &box))
    cost += 600;
  else if (!quo_network_find_room (frame, client, quo_glyph_point (x, y), OPERATION_WIDTH, &box))
    cost += 150;
  else if (operation_width > OPERATION_WIDTH &&
           !quo_network_find_room (frame, client, quo_glyph_point (x, y), operation_width, &box))
    cost += 100;

  for (guint i = 0; i < client; i++)
    {
      if (isnan (frame->clients[i].x))
        continue;
      double dx = fabs (frame->clients[i].x - x) - half - frame->client_width[i] / 2;
      double dy = fabs (frame->clients[i].y - y) - PILL_HEIGHT;
      if (dx < 8 && dy < 8)
        cost += 500 + (8 - MAX (dx, dy)) * 5;
      cost += 200 / (MAX (dx, dy) + 60);
    }
  return cost;
}

static gboolean
covers_node (const QuoNetworkFrame *frame,
             QuoPoint               place,
             double                 width)
{
  for (guint i = 0; i < MIN (frame->self->n_nodes, NEARBY_NODES); i++)
    {
      double x, y;
      quo_network_node_at (frame, i, &x, &y);
      if (hypot (MAX (0, fabs (x - place.x) - width / 2),
                 MAX (0, fabs (y - place.y) - PILL_HEIGHT / 2)) < frame->radius)
        return TRUE;
    }
  return FALSE;
}

/* Returns the client's node, or the first node on its side if a partition separates them. */
static guint
find_anchor (const QuoNetworkFrame *frame,
             guint                  client)
{
  guint home = follows_operation (frame->view)
                 ? quo_network_find_server (frame, client)
                 : frame->self->config->clients[client].home;
  guint group = quo_replay_group (frame->replay, frame->self->n_nodes + client);

  if (frame->walls.n_sides < 2 || quo_replay_group (frame->replay, home) == group)
    return home;
  for (guint node = 0; node < frame->self->n_nodes; node++)
    if (quo_replay_group (frame->replay, node) == group)
      return node;
  return home;
}

/* Finds room for every client near its own node, away from the others. Of many clients, those
 * that would hide a node are not drawn. */
void
quo_network_place_clients (QuoNetworkFrame *frame)
{
  QuoNetworkView *self = frame->self;
  QuoScenario *scenario = quo_run_scenario (self->run);
  guint n = self->n_clients;
  char buffer[32];

  if (n == 0 || self->config == NULL)
    return;
  frame->clients = g_new (QuoPoint, n);
  frame->client_width = g_new0 (float, n);
  for (guint i = 0; i < n; i++)
    {
      frame->clients[i] = (QuoPoint) { NAN, NAN };
      /* The operator, who runs the script, is not drawn. */
      if (i >= CLIENTS_MAX || (scenario != NULL && i >= quo_scenario_n_clients (scenario)) ||
          self->config->clients[i].home >= self->n_nodes)
        continue;
      const char *label = quo_trace_label (self->trace, self->n_nodes + i, buffer);
      double width = quo_metrics_get_width (self->metrics, QUO_FONT_BODY, 0, label) + 26;
      frame->client_width[i] = (float) width;
      double x, y, best = G_MAXDOUBLE;
      double operation = follows_operation (frame->view) ? quo_network_operation_width (frame, i) : 0;
      QuoPoint place = { 0, 0 };
      quo_network_node_at (frame, find_anchor (frame, i), &x, &y);
      for (guint d = 0; d < RINGS_MAX * DIRECTIONS; d++)
        {
          /* Only a crowd of nodes drives a client far from its own. */
          if (d >= (frame->walls.n_sides > 1 ? 6 : 3) * DIRECTIONS && d % DIRECTIONS == 0 &&
              (n > QUO_NETWORK_FEW_CLIENTS || !covers_node (frame, place, width)))
            break;
          double angle = 2 * G_PI * (d + 0.5) / DIRECTIONS;
          double extra = 24.0 * (d / DIRECTIONS);
          double far_x = frame->radius + 26 + width / 2 + extra, far_y = frame->radius + 40 + extra;
          double cx = x + far_x * cos (angle), cy = y - far_y * sin (angle);
          double cost = crowding (frame, i, operation, cx, cy) + extra;
          if (cost < best - 1e-9)
            {
              best = cost;
              place = (QuoPoint) { (float) cx, (float) cy };
            }
        }
      if (n <= QUO_NETWORK_FEW_CLIENTS || !covers_node (frame, place, width))
        frame->clients[i] = place;
      else
        quo_network_omit (frame, _("There is no room for some of the clients."));
    }
}
