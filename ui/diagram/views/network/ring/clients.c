/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The clients stand outside the ring, each near its node. No node moves for a client. */

#include "diagram/views/network/ring/ring-private.h"

#include "diagram/views/network/cards/trips.h"

#include <string.h>

#define DIRECTIONS 32
#define DISTANCES  7
#define IMPOSSIBLE 1e9
#define NAME_CUT   56.0 /* the width of a name that has no room */
#define OUTCOME    64.0 /* the width of a usual one, such as "wrote 7" */
#define ROLE       70.0 /* the width of a usual label of a node */

/* Returns the client's own node, unless a partition separates the two. A single still picture prefers
 * the node that serves the client. */
static guint
find_anchor (const QuoRing *self, const QuoNetworkFrame *frame, guint who)
{
  guint client = who - self->n_nodes, home = self->network->config->clients[client].home;
  guint choices[]
    = { quo_network_is_still (frame->view) ? quo_network_find_server (frame, client) : home, home };
  guint group = quo_replay_group (frame->replay, who);

  g_assert (self->n_nodes > 0);
  for (guint i = 0; i < G_N_ELEMENTS (choices); i++)
    if (choices[i] < self->n_nodes && quo_replay_group (frame->replay, choices[i]) == group)
      return choices[i];
  for (guint i = 0; i < self->n_nodes; i++)
    if (quo_replay_group (frame->replay, (client + i) % self->n_nodes) == group)
      return (client + i) % self->n_nodes;
  return home < self->n_nodes ? home : client % self->n_nodes;
}

static double
distance_to_box (QuoPoint at, QuoBox box)
{
  return quo_point_distance (at, (QuoPoint){ CLAMP (at.x, box.x, box.x + box.width),
                                             CLAMP (at.y, box.y, box.y + box.height) });
}

/* Whether the line between two points passes through the disc of @node. */
static gboolean
crosses_node (const QuoRing *self, QuoPoint from, QuoPoint to, guint node)
{
  double size = 1.7 * quo_ring_reach (self, node);

  return quo_segment_hits (from, to,
                           quo_box_around (self->deck->seating.centers[node], size, size));
}

/* The search for the seat of one client. */
typedef struct
{
  guint who;
  QuoBox roles[QUO_DECK_NODES]; /* where the nodes have their labels */
  double least;                 /* the cost of the best seat so far */
} SeatSearch;

/* A request to another node should have a straight way from @at. Counting stops at @budget. */
static double
rate_ways (const QuoRing *self, QuoPoint at, double budget)
{
  double cost = 0;

  for (guint target = 0; target < self->n_nodes && cost < budget; target++)
    for (guint other = 0; other < self->n_nodes; other++)
      if (other != target && crosses_node (self, at, self->deck->seating.centers[target], other))
        cost += 50.0 / self->n_nodes;
  return cost;
}

/* The cost of the client's seat for the nodes and their labels, counted up to @budget. @box includes
 * room for an outcome. */
static double
rate_nodes (const QuoRing *self, const SeatSearch *search, QuoBox box, QuoBox name, double budget)
{
  const QuoSeating *seating = &self->deck->seating;
  guint who = search->who, anchor = self->deck->anchors[who];
  QuoPoint at = seating->centers[who], home = seating->centers[anchor];
  QuoBox padded = quo_box_grow (box, 3);
  double cost = 0, own = quo_point_distance (at, home);

  for (guint node = 0; node < self->n_nodes && cost < budget; node++)
    {
      double distance = distance_to_box (seating->centers[node], seating->boxes[who]);
      gboolean is_home = node == anchor;

      if (distance < quo_ring_reach (self, node) + 4)
        return IMPOSSIBLE;
      cost += distance_to_box (seating->centers[node], box) < quo_ring_reach (self, node) ? 60 : 0;
      cost += quo_boxes_overlap (&padded, &search->roles[node]) ? 50 : 0;
      cost += quo_segment_hits (at, home, search->roles[node]) ? 25 : 0;
      cost += !is_home && crosses_node (self, at, home, node) ? 300 : 0;
      cost += quo_point_distance (at, seating->centers[node]) < own ? 25 : 0;
      /* Across a partition, the client would seem to reach the wrong nodes. */
      if (self->seated.sides[node] != self->seated.sides[anchor] && distance < own + 8)
        cost += 400;
      if (quo_segment_hits (at, seating->centers[node], name))
        cost += is_home ? 45 : 40.0 / self->n_nodes;
    }
  return cost;
}

/* Likewise, for the clients that have their seats already. */
static double
rate_clients (const QuoRing *self, guint who, QuoBox box)
{
  const QuoSeating *seating = &self->deck->seating;
  QuoPoint at = seating->centers[who], home = seating->centers[self->deck->anchors[who]];
  double cost = 0;

  for (guint other = self->n_nodes; other < who; other++)
    {
      QuoBox taken = quo_box_grow (seating->boxes[other], 2);
      QuoBox spacious = quo_box_grow (taken, QUO_RING_LINE);

      if (!quo_deck_has_seat (self->deck, other))
        continue;
      if (quo_boxes_overlap (&seating->boxes[who], &taken))
        return IMPOSSIBLE;
      cost += quo_boxes_overlap (&box, &spacious) ? 70 : 0;
      cost += quo_segment_hits (at, home, taken) ? 120 : 0;
      cost += quo_segment_hits (seating->centers[other],
                                seating->centers[self->deck->anchors[other]], box)
                ? 120
                : 0;
    }
  return cost;
}

typedef struct
{
  QuoPoint at;
  double width; /* of the name */
  gboolean is_name_above;
} ClientSeat;

/* Gives the client the @seat, and returns @cost with the cost of that. The cheap tests come first, and
 * the others are skipped once the seat cannot be the best. */
static double
try_seat (QuoRing *self, const SeatSearch *search, ClientSeat seat, double cost)
{
  guint who = search->who;
  QuoSeating *seating = &self->deck->seating;
  QuoPoint at = seat.at, home = seating->centers[self->deck->anchors[who]];
  double radius = self->client_radius, width = fmax (seat.width, OUTCOME);
  QuoBox name = quo_glyph_box (at.x - seat.width / 2,
                               seat.is_name_above ? at.y - radius - QUO_RING_LINE : at.y + radius,
                               seat.width, QUO_RING_LINE);
  QuoBox box
    = quo_glyph_box (name.x, fmin (name.y, at.y - radius), seat.width, 2 * radius + QUO_RING_LINE);
  QuoBox whole = quo_glyph_box (at.x - width / 2, box.y, width, box.height + QUO_RING_LINE + 6);

  if (!quo_deck_contains (self->deck, box))
    return IMPOSSIBLE;
  seating->centers[who] = at;
  seating->boxes[who] = box;

  double inside = quo_point_distance (home, self->middle) - quo_point_distance (at, self->middle);

  cost
    += (quo_deck_contains (self->deck, whole) ? 0 : 30) + 4 * fmax (inside + 0.6 * self->radius, 0);
  cost += rate_nodes (self, search, whole, name, search->least - cost);
  if (cost < search->least)
    cost += rate_clients (self, who, whole);
  return cost + rate_ways (self, at, search->least - cost);
}

/* Takes the cheapest place around the client's node. Returns FALSE if none is free. */
static gboolean
seat_client (QuoRing *self, guint who, double width)
{
  QuoSeating *seating = &self->deck->seating;
  QuoPoint home = seating->centers[self->deck->anchors[who]];
  double nearest = quo_ring_reach (self, 0) + self->client_radius + 14;
  double step = 0.42 * self->radius + 4, ideal = nearest + 4 * step;
  QuoBox role = quo_glyph_box (0, 0, self->has_names_inside ? ROLE : 2 * ROLE, QUO_RING_LINE);
  SeatSearch search = { .who = who, .least = IMPOSSIBLE };
  ClientSeat best = { home };

  for (guint node = 0; node < self->n_nodes; node++)
    search.roles[node] = quo_ring_label_spot (self, node, role, 0);
  for (guint i = 0; i < DIRECTIONS; i++)
    {
      QuoPoint direction = quo_point_on_circle (i, DIRECTIONS);

      for (guint k = 0; k < 2 * DISTANCES; k++)
        {
          double distance = nearest + k % DISTANCES * step;
          ClientSeat seat = { quo_glyph_point (round (home.x + distance * direction.x),
                                               round (home.y + distance * direction.y)),
                              width, k >= DISTANCES };
          double cost = 0.6 * fabs (distance - ideal) + (seat.is_name_above ? 15 : 0);

          /* Of two mirrored places, the right one wins. */
          cost += direction.x < 0 ? 3 : 0;
          if (cost < search.least)
            cost = try_seat (self, &search, seat, cost);
          if (cost < search.least - 1e-3)
            {
              search.least = cost;
              best = seat;
            }
        }
    }
  seating->boxes[who] = (QuoBox){ 0 };
  if (search.least >= IMPOSSIBLE)
    return FALSE;
  try_seat (self, &search, best, 0);
  return TRUE;
}

static gboolean
is_same_point (QuoPoint one, QuoPoint other)
{
  return one.x == other.x && one.y == other.y;
}

/* Records the layout of @frame. Returns whether it differs from the previous one. */
static gboolean
update_layout (QuoRing *self, const QuoNetworkFrame *frame)
{
  QuoRingLayout old = self->seated, *now = &self->seated;
  gboolean has_moved = FALSE;

  *now = (QuoRingLayout){ self->stage.size, self->radius, frame->view->content.is_picture };
  for (guint node = 0; node < self->n_nodes; node++)
    {
      now->centers[node] = self->deck->seating.centers[node];
      now->sides[node] = quo_replay_group (frame->replay, node);
      has_moved |= !is_same_point (now->centers[node], old.centers[node]);
    }
  for (guint who = self->n_nodes; who < self->deck->n_seats; who++)
    now->anchors[who] = self->deck->anchors[who] = find_anchor (self, frame, who);
  return has_moved || !is_same_point (now->size, old.size) || now->radius != old.radius
         || now->is_picture != old.is_picture
         || memcmp (now->sides, old.sides, sizeof old.sides) != 0
         || memcmp (now->anchors, old.anchors, sizeof old.anchors) != 0;
}

/* The clients keep their seats until the layout changes. One for whom there is no room gets none. */
void
quo_ring_seat_clients (QuoRing *self, const QuoNetworkFrame *frame)
{
  char buffer[32];

  if (!update_layout (self, frame))
    return;
  self->client_radius = round (CLAMP (0.42 * self->radius + 1, 11, 17));
  for (guint who = self->n_nodes; who < self->deck->n_seats; who++)
    {
      double name = quo_metrics_get_width (self->network->metrics, QUO_FONT_STRONG, QUO_RING_TEXT,
                                           quo_trace_label (self->network->trace, who, buffer));
      double width = fmax (ceil (name) + 2, 2 * self->client_radius);
      gboolean is_whole = frame->view->content.is_picture || width < self->stage.size.x / 3;

      if (!is_whole || !seat_client (self, who, width))
        seat_client (self, who, fmin (width, fmax (NAME_CUT, self->stage.size.x / 6)));
    }
}

/* A dotted line leads to the client's node, unless a message takes that way. */
void
quo_ring_draw_home (QuoRing *self, const GArray *trips, guint who)
{
  guint home = self->deck->anchors[who];

  if (!quo_deck_has_seat (self->deck, who))
    return;
  for (guint i = 0; i < trips->len; i++)
    {
      const Trip *trip = &g_array_index (trips, Trip, i);

      if (MAX (trip->send.node, trip->send.to) == who
          && MIN (trip->send.node, trip->send.to) == home
          && (trip->fate != ARRIVED || !trip->is_faint))
        return;
    }
  quo_route_draw (quo_deck_route (self->deck, who, home, FALSE), self->scene,
                  QUO_PEN (.style = QUO_STYLE_CLIENT, .dash = QUO_DASH_DOTTED, .width = 1.2F,
                           .tint
                           = quo_writers_client_tint (self->network->writers, who - self->n_nodes)),
                  0, 1);
}

void
quo_ring_draw_client (QuoRing *self, guint who)
{
  QuoPoint at = self->deck->seating.centers[who];
  QuoPen pen = { .style = QUO_STYLE_TEXT,
                 .font = QUO_FONT_STRONG,
                 .size = (float) QUO_RING_TEXT,
                 .align = QUO_ALIGN_MIDDLE,
                 .tint = quo_writers_client_tint (self->network->writers, who - self->n_nodes),
                 .opacity = quo_deck_opacity (self->deck, who) };
  g_autofree char *name = quo_room_fit_name (self->scene, &pen, self->network->trace, who,
                                             self->deck->seating.boxes[who].width);
  gboolean is_name_above = quo_box_center (self->deck->seating.boxes[who]).y < at.y;
  char buffer[32];

  quo_scene_begin_group (self->scene, QUO_STYLE_CLIENT, quo_thing_id (QUO_THING_PARTICIPANT, who),
                         quo_trace_label (self->network->trace, who, buffer));
  quo_chip_draw_person (self->scene, &pen, at, self->client_radius);
  quo_scene_add_text (self->scene, &pen, at.x,
                      at.y + (is_name_above ? -self->client_radius - 5 : self->client_radius + 13),
                      name);
  quo_scene_end_group (self->scene);
}
