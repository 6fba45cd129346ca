/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The ring is laid out for text of one size, and then magnified to fill its pane. Lengths are in px
 * before that, unless they are said to be of the view. */

#include "diagram/shared/table/table.h"
#include "diagram/views/network/cards/deck-private.h"
#include "diagram/views/network/ring/ring.h"

#include <math.h>

G_BEGIN_DECLS

#define QUO_RING_TEXT  11.0
#define QUO_RING_LINE  16.0 /* the height of a label */
#define QUO_RING_TIMER 6.0  /* around a disc */
#define QUO_RING_HEAD  20.0 /* above the rows of the table */

/* The parts of a pane. They depend only on its size and on the number of nodes, so that no edit of
 * the script moves a node. */
typedef struct
{
  double scale;
  QuoPoint size; /* of the stage, which has the ring and begins at the origin */
  QuoBox ring;   /* around the centres of evenly spaced nodes */
  double radius; /* of a disc there */
  QuoBox table;  /* without a height if there is no room for it */
  double row;
  QuoBox legend; /* likewise */
} QuoRingStage;

/* All that decides the seats of the clients. */
typedef struct
{
  QuoPoint size; /* of the stage */
  double radius;
  gboolean is_picture;
  QuoPoint centers[QUO_DECK_NODES];
  guint sides[QUO_DECK_NODES];
  guint anchors[QUO_DECK_SEATS];
} QuoRingLayout;

struct _QuoRing
{
  QuoNetworkView *network;
  guint n_nodes;
  QuoDeck *deck; /* chooses the messages and places the labels; its seats are those of the ring */
  QuoLogs *logs;
  QuoScene *scene;    /* before it is magnified */
  guint n_sampled;    /* entries of the run */
  double value_width; /* of the widest value among them */

  QuoPoint places[QUO_DECK_NODES]; /* as pinned positions */
  guint32 placed;                  /* a bit for each node that has one */
  gboolean is_dragged;             /* the scenario does not have these places yet */
  QuoRingLayout seated;            /* for which the clients have their seats */

  /* The rest describes one frame. */
  QuoRingStage stage;
  double radius;
  double client_radius;
  QuoPoint middle; /* of the nodes */
  gboolean has_names_inside;
  gboolean labels_routine; /* routine messages are drawn like the others */
};

static inline double
quo_ring_reach (const QuoRing *self, guint who)
{
  return who < self->n_nodes ? self->radius + QUO_RING_TIMER : self->client_radius;
}

/* chords.c */
void quo_ring_draw_arrows (QuoRing *self, GArray *trips);
void quo_ring_draw_cargo (QuoRing *self, GArray *trips);

/* clients.c */
void quo_ring_seat_clients (QuoRing *self, const QuoNetworkFrame *frame);
void quo_ring_draw_home (QuoRing *self, const GArray *trips, guint who);
void quo_ring_draw_client (QuoRing *self, guint who);

/* table.c */
double quo_ring_table_width (const QuoRing *self);
void quo_ring_draw_table (QuoRing *self);

/* positions.c */
void quo_ring_place_nodes (QuoRing *self, const QuoView *view, QuoPoint *ret_centers);
guint quo_ring_rank (const QuoRing *self, guint node);

/* servers.c */
const char *quo_ring_short_name (QuoRing *self, guint node);
gboolean quo_ring_holds_names (QuoRing *self);
QuoBox quo_ring_label_spot (const QuoRing *self, guint node, QuoBox size, guint nth);
void quo_ring_draw_server (QuoRing *self, guint node);
void quo_ring_label_servers (QuoRing *self);

/* sides.c */
void quo_ring_draw_partition (QuoRing *self);
void quo_ring_label_partition (QuoRing *self);

/* stage.c */
QuoPoint quo_ring_slot (const QuoRingStage *stage, guint n_nodes, QuoPoint direction);
QuoPoint quo_ring_node_direction (guint rank, guint n_nodes);
QuoPoint quo_ring_size_pane (const QuoView *view, guint n_nodes, double table_width);
QuoRingStage quo_ring_divide_pane (const QuoView *view, guint n_nodes);

/* ways.c */
void quo_ring_make_chords (QuoRing *self);
const QuoRoute *quo_ring_route (QuoRing *self, guint from, guint to, gboolean has_lane);

G_END_DECLS
