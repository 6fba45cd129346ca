/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The walls between the sides of a partition. This is only geometry, in px, and serves discs, cards
 * and the ring alike. */

#include "diagram/views/network/graph/boxes.h"

G_BEGIN_DECLS

#define QUO_WALLS_MAX 96

/* A node or a client. */
typedef struct
{
  QuoBox box; /* without a width if it is not drawn */
  gboolean is_round;
  guint side;
} QuoOccupant;

typedef struct
{
  const QuoOccupant *occupants; /* by participant; the first is drawn */
  guint n;
  guint n_shaping; /* the first ones, which the walls follow; a straight wall clears all */
  QuoBox area;     /* no wall leaves it */
  double overhang; /* of the walls beyond the occupants */
  double gap;      /* that a straight wall needs between the sides */
} QuoFloorPlan;

typedef struct
{
  QuoPoint ends[2];
  QuoPoint normal; /* a unit vector towards @beside[1] */
  guint beside[2]; /* an occupant on each side */
} QuoWall;

typedef struct
{
  guint n_sides;
  gboolean is_straight; /* each wall parts one side from all others */
  guint n;
  QuoWall at[QUO_WALLS_MAX];
} QuoWalls;

void quo_walls_find (QuoWalls *self, const QuoFloorPlan *plan);
gboolean quo_floor_plan_are_adjacent (const QuoFloorPlan *self, guint one, guint other);
void quo_walls_draw (const QuoWalls *self, QuoScene *scene, const QuoPen *pen);
gboolean quo_walls_hit (const QuoWalls *self, QuoBox box);
gboolean quo_walls_cross (const QuoWalls *self, const QuoPoint *way, guint n, double *ret_share);
QuoBox quo_wall_spot (const QuoWall *self, guint nth_side, double share, QuoBox size, double gap);

G_END_DECLS
