/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Where the discs of a rumor stand, and how large they and their names are. The margins depend only
 * on the pane and the number of nodes, so moving one node never shifts the others. */

#include "diagram/views/network/graph/rumor.h"

#include "base/sort.h"

#include <math.h>
#include <string.h>

/* In px. */
#define RADIUS_MAX    36.0
#define RADIUS_NAMED  52.0 /* a disc grows this far for its name */
#define RADIUS_MIN    3.0
#define EDGE          12.0 /* for the ring of an origin */
#define LABEL_ROOM    28.0 /* above or below a disc */
#define NAME_SIZE_MIN 11.0
#define NAME_SIZE_MAX 22.0

/* Of the distance between neighbours. */
#define RADIUS_SHARE       (1.0 / 3)
#define RADIUS_SHARE_NAMED 0.4 /* if names need it, and in a lesson */

static gsize
find_prefix (const QuoNetworkView *network)
{
  char buffers[2][32];
  const char *first = quo_trace_label (network->trace, 0, buffers[0]);
  gsize length = strlen (first);

  for (guint node = 1; node < network->n_nodes; node++)
    {
      const char *name = quo_trace_label (network->trace, node, buffers[1]);
      gsize common = 0;

      while (common < length && name[common] == first[common] && name[common + 1] != '\0')
        common++;
      length = common;
    }
  /* The rest is a whole number or word. */
  for (; length > 0; length--)
    if ((!g_ascii_isdigit (first[length - 1]) && g_ascii_isdigit (first[length]))
        || (g_ascii_ispunct (first[length - 1]) && first[length] != '\0'))
      break;
  return length;
}

/* A bold name that is too wide is written in the regular font, so this one decides. */
static double
measure_names (const QuoNetworkView *network, gsize prefix)
{
  double widest = 0;
  char buffer[32];

  for (guint i = 0; i < MIN (network->n_nodes, QUO_RUMOR_NODES_MAX); i++)
    {
      const char *name = quo_trace_label (network->trace, network->n_nodes - 1 - i, buffer);

      widest = MAX (widest, quo_metrics_get_width (network->metrics, QUO_FONT_BODY, NAME_SIZE_MIN,
                                                   name + prefix));
    }
  return widest / NAME_SIZE_MIN;
}

QuoRumor *
quo_rumor_new (QuoNetworkView *network)
{
  QuoRumor *self = g_new0 (QuoRumor, 1);

  self->holdings = quo_holdings_new (network->rounds);
  self->prefix = find_prefix (network);
  self->widest[0] = measure_names (network, 0);
  self->widest[1] = measure_names (network, self->prefix);
  return self;
}

void
quo_rumor_free (QuoRumor *self)
{
  quo_holdings_free (self->holdings);
  g_free (self);
}

/* Returns the size of a picture in which all nodes have room for their names, px. */
QuoPoint
quo_rumor_natural_size (const QuoNetworkView *network)
{
  double width = CLAMP (ceil (12.5 * sqrt (network->n_nodes)) * 10, 880, 1600);

  return quo_glyph_point (width, ceil (0.5 * width) + 70);
}

/* Finds the automatic places for a frame of @width by @height px, and lets stored ones replace them. */
static void
update_own_places (QuoNetworkView *network, double width, double height)
{
  QuoRumor *self = network->rumor;
  const QuoNetworkConfig *links = &network->config->network;
  guint n = network->n_nodes;

  if (self->width == width && self->height == height)
    return;
  self->width = width;
  self->height = height;
  if (network->lacks_positions
      && !quo_graph_layout_shape (n, links->neighbour_start, links->neighbours, width, height,
                                  self->own.x, self->own.y))
    {
      if (!self->has_spaced)
        quo_graph_layout_spaced (n, links->neighbour_start, links->neighbours, self->spaced.x,
                                 self->spaced.y);
      self->has_spaced = TRUE;
      self->own = self->spaced;
    }
  for (guint node = 0; node < n; node++)
    if (network->has_position[node])
      {
        self->own.x[node] = network->x[node];
        self->own.y[node] = network->y[node];
      }
  if (network->is_placed && network->lacks_positions)
    quo_graph_layout_fill (n, network->has_position, self->own.x, self->own.y);
}

/* Stretches @values over 0 to 1, unless they take only a small part of that. */
static void
fill_axis (double *values, guint n)
{
  double low = 1, high = 0;

  for (guint i = 0; i < n; i++)
    {
      low = MIN (low, values[i]);
      high = MAX (high, values[i]);
    }
  for (guint i = 0; high - low > 0.5 && i < n; i++)
    values[i] = (values[i] - low) / (high - low);
}

/* Pinned positions are shares of the whole view. A disc moves in from its edges if it must. */
static void
adapt_stored_places (const QuoNetworkFrame *frame, QuoRumorPlaces *places)
{
  const QuoViewport *viewport = &frame->view->viewport;
  double zoom = quo_view_zoom (frame->view);
  guint n = frame->self->n_nodes;

  if (frame->view->content.is_picture)
    {
      fill_axis (places->x, n);
      fill_axis (places->y, n);
      return;
    }
  for (guint node = 0; frame->self->is_pinned && node < n; node++)
    {
      double x = places->x[node] * viewport->width * zoom - viewport->x;
      double y = places->y[node] * viewport->height * zoom - viewport->y;

      places->x[node] = CLAMP ((x - frame->left) / frame->width, 0, 1);
      places->y[node] = CLAMP ((y - frame->top) / frame->height, 0, 1);
    }
}

/* Only a picture is arranged unasked. In a pane, the nodes would jump with every edit. */
static void
choose_places (QuoNetworkFrame *frame)
{
  QuoNetworkView *network = frame->self;
  QuoRumor *self = network->rumor;
  double zoom = quo_view_zoom (frame->view);
  guint n = network->n_nodes;
  QuoForest forest;

  update_own_places (network, frame->width / zoom, frame->height / zoom);
  self->shown = self->own;
  for (guint node = 0; network->ranks != NULL && node < n; node++)
    {
      self->shown.x[node] = self->own.x[network->ranks[node]];
      self->shown.y[node] = self->own.y[network->ranks[node]];
    }
  if (network->is_placed)
    adapt_stored_places (frame, &self->shown);
  quo_rumor_find_forest (frame, &forest);
  self->is_tangled = quo_forest_has_crossings (&forest, n, &self->shown);
  self->is_arranged = self->is_tangled && !network->is_placed && frame->view->content.is_picture
                      && frame->view->content.staging == NULL && !frame->view->content.is_presented
                      && !frame->view->interaction.is_moving;
  if (!self->is_arranged)
    return;
  if (!self->has_arranged || memcmp (&forest, &self->forest, sizeof forest) != 0)
    quo_graph_layout_forest (n, forest.parents, forest.sides, self->arranged.x, self->arranged.y);
  self->has_arranged = TRUE;
  self->forest = forest;
  self->shown = self->arranged;
  self->is_tangled = FALSE;
}

/* Returns the distance between close neighbours, px. It disregards the closest few, so that nodes which
 * are dragged together do not shrink them all. */
static double
measure_spacing (const QuoNetworkFrame *frame)
{
  guint n = frame->self->n_nodes;
  double nearest[QUO_RUMOR_NODES_MAX]; /* squared */

  for (guint i = 0; i < n; i++)
    nearest[i] = G_MAXFLOAT;
  for (guint i = 0; i < n; i++)
    for (guint k = 0; k < i; k++)
      {
        double dx = (frame->x[i] - frame->x[k]) * frame->width;
        double dy = (frame->y[i] - frame->y[k]) * frame->height;

        nearest[i] = MIN (nearest[i], dx * dx + dy * dy);
        nearest[k] = MIN (nearest[k], dx * dx + dy * dy);
      }
  quo_sort_doubles (nearest, n);
  return sqrt (nearest[MAX (n / 4, MIN (n - 1, 3))]);
}

/* Returns the radius at which names of @widest font sizes just fit. */
static double
radius_for_names (double widest)
{
  return MAX (hypot (widest * NAME_SIZE_MIN / 2, 4) + 0.4 * MAX (widest, 1),
              QUO_NETWORK_NAME_RADIUS);
}

/* Names lose their common prefix before discs grow for them, up to @most px. */
static void
fit_names (QuoNetworkFrame *frame, double most)
{
  QuoRumor *self = frame->self->rumor;
  gboolean is_whole = radius_for_names (1.15 * self->widest[0]) <= frame->radius;
  double widest = self->widest[is_whole ? 0 : 1];

  self->names = (QuoDiscNames){ is_whole ? 0 : self->prefix, 0 };
  frame->has_names = radius_for_names (widest) <= MAX (most, frame->radius);
  if (!frame->has_names)
    return;
  frame->radius = MAX (frame->radius, radius_for_names (widest));
  self->names.size = floor (CLAMP (MIN (8 + frame->radius / 4, 1.45 * frame->radius / widest),
                                   NAME_SIZE_MIN, NAME_SIZE_MAX));
}

/* Sets the area of the centres, for discs of at most @radius px. Where the scenario can be edited, a new
 * option or client must not move them, so no room is kept for clients. */
static void
place_area (QuoNetworkFrame *frame, double width, double height, double radius)
{
  const QuoNetworkView *network = frame->self;
  double name = network->rumor->widest[1];
  gboolean has_outer_names
    = network->n_nodes <= QUO_RUMOR_LABELS_MAX && radius_for_names (name) > radius;
  gboolean is_fixed = !frame->view->content.has_buttons || frame->view->content.is_presented;
  double zoom = quo_view_zoom (frame->view);
  gboolean has_roles = network->shows_roles && network->n_nodes <= QUO_NETWORK_ROLES_MAX;
  gboolean has_labels = has_outer_names || (frame->view->content.staging != NULL && has_roles);
  double side = radius + EDGE, end = radius + (has_labels ? LABEL_ROOM : EDGE);

  if (is_fixed && frame->has_clients
      && quo_scenario_n_clients (quo_run_scenario (network->run)) > 0)
    side += 40;
  if (has_outer_names)
    side = MAX (side, network->rumor->widest[0] * NAME_SIZE_MIN / 2 + EDGE);
  side = MIN (side, 0.28 * width);
  end = MIN (end, 0.28 * height);
  frame->left = side * zoom - frame->view->viewport.x;
  frame->top = end * zoom - frame->view->viewport.y;
  frame->width = (width - 2 * side) * zoom;
  frame->height = (height - 2 * end) * zoom;
}

/* Places the discs above the legend and the summary. Zooming only scales those places, so it keeps the
 * room for both. The holdings must be at the time shown. */
void
quo_rumor_fit (QuoNetworkFrame *frame)
{
  QuoRumor *self = frame->self->rumor;
  const QuoView *view = frame->view;
  double zoom = quo_view_zoom (view), width = view->viewport.width, whole = view->viewport.height;
  gboolean is_lesson = view->content.staging != NULL;
  gboolean is_few = frame->self->n_nodes <= QUO_NETWORK_MESH_MAX;

  frame->has_clients = frame->self->n_clients > 0 && width >= 300 && whole >= 220;
  frame->has_summary = whole > 240 && quo_view_shows (view, QUO_FIGURE_COUNTS)
                       && !view->content.is_whole && !is_lesson
                       && (view->content.has_buttons || !is_few);

  double height = MAX (whole - quo_network_foot (frame), whole / 2);
  double usual = RADIUS_MAX * quo_network_growth (view), named = radius_for_names (self->widest[1]);
  double most = MIN (named <= RADIUS_NAMED ? MAX (usual, named) : usual,
                     0.27 * sqrt (width * height / frame->self->n_nodes));

  place_area (frame, width, height, most);
  choose_places (frame);
  frame->x = self->shown.x;
  frame->y = self->shown.y;

  double spacing = self->drag_spacing > 0 ? self->drag_spacing : measure_spacing (frame);
  double share = is_lesson ? RADIUS_SHARE_NAMED : RADIUS_SHARE;
  double radius = MIN (share * spacing, MIN (usual * sqrt (zoom), most * zoom));

  frame->radius = MAX (round (radius), RADIUS_MIN);
  fit_names (frame, MIN (RADIUS_SHARE_NAMED * spacing, most * zoom));
  if (zoom <= 1)
    return;
  frame->has_summary = FALSE;
  frame->n_key_lines = 0;
}

/* Moves @node of a fitted @frame to a point of the view, and gives all others the positions at which
 * they stand. */
void
quo_rumor_drag (QuoNetworkFrame *frame, guint node, QuoPoint to)
{
  QuoNetworkView *network = frame->self;
  QuoRumor *self = network->rumor;
  const QuoViewport *viewport = &frame->view->viewport;
  double x = CLAMP ((to.x - frame->left) / frame->width, 0, 1);
  double y = CLAMP ((to.y - frame->top) / frame->height, 0, 1);

  if (self->drag_spacing <= 0)
    self->drag_spacing = measure_spacing (frame);
  if (network->is_pinned)
    {
      x = (frame->left + x * frame->width + viewport->x) / viewport->width;
      y = (frame->top + y * frame->height + viewport->y) / viewport->height;
      x /= quo_view_zoom (frame->view);
      y /= quo_view_zoom (frame->view);
    }
  self->own.x[node] = x;
  self->own.y[node] = y;
  memcpy (network->x, self->own.x, network->n_nodes * sizeof (double));
  memcpy (network->y, self->own.y, network->n_nodes * sizeof (double));
  memset (network->has_position, TRUE, network->n_nodes);
  network->is_placed = TRUE;
  network->lacks_positions = FALSE;
}
