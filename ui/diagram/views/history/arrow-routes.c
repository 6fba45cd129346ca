/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each arrow takes the cheapest of a fixed set of curves between the sides of its two bars. Arrows
 * within a lane choose first, and then short ones. A cost is a length in px, with penalties. */

#include "diagram/views/history/arrow-routes.h"

#include "base/each.h"

#include <math.h>

#define N_SAMPLES  25
#define N_PORTS    8
#define CLEARANCE  3.0F  /* between a bar and the end of an arrow */
#define NEAR       13.0F /* to another arrow */
#define MEETING    60    /* the cost of coming near to another arrow */
#define LENGTH_MIN 46.0  /* has room for a number and a head */
#define CURVE_MIN  90.0  /* a shorter arrow between two lanes is a wiggle */

typedef struct
{
  QuoBox from;
  QuoBox to;
  gboolean is_routed;
  QuoPoint curve[4];
  QuoPoint samples[N_SAMPLES];
} ArrowRoute;

struct _QuoArrowRoutes
{
  QuoBox area;
  double lane_height;
  GArray *bars;   /* QuoBox */
  GArray *routes; /* ArrowRoute */
};

/* A point on the outline of a bar, and the direction in which an arrow leaves it. */
typedef struct
{
  QuoPoint at;
  QuoPoint outward;
} BarPort;

QuoArrowRoutes *
quo_arrow_routes_new (const QuoBox *area, double lane_height)
{
  QuoArrowRoutes *self = g_new (QuoArrowRoutes, 1);

  *self = (QuoArrowRoutes){ *area, lane_height, g_array_new (FALSE, FALSE, sizeof (QuoBox)),
                            g_array_new (FALSE, FALSE, sizeof (ArrowRoute)) };
  return self;
}

void
quo_arrow_routes_free (QuoArrowRoutes *self)
{
  g_array_unref (self->bars);
  g_array_unref (self->routes);
  g_free (self);
}

void
quo_arrow_routes_avoid (QuoArrowRoutes *self, const QuoBox *bar)
{
  g_array_append_vals (self->bars, bar, 1);
}

void
quo_arrow_routes_add (QuoArrowRoutes *self, const QuoBox *from, const QuoBox *to)
{
  g_array_append_val (self->routes, ((ArrowRoute){ *from, *to }));
}

/* The left and the right end, and three points each on the top and the bottom. */
static BarPort
find_port (const QuoBox *bar, guint nth)
{
  static const float shares[] = { 0.5F, 0.22F, 0.78F };
  float middle = bar->y + bar->height / 2;

  if (nth == 0)
    return (BarPort){ { bar->x + bar->width + CLEARANCE, middle }, { 1, 0 } };
  if (nth == 1)
    return (BarPort){ { bar->x - CLEARANCE, middle }, { -1, 0 } };

  float x = bar->x + bar->width * shares[(nth - 2) / 2];

  if (nth % 2 == 0)
    return (BarPort){ { x, bar->y - CLEARANCE }, { 0, -1 } };
  return (BarPort){ { x, bar->y + bar->height + CLEARANCE }, { 0, 1 } };
}

static float
distance (QuoPoint a, QuoPoint b)
{
  return sqrtf ((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y));
}

static gboolean
is_within (const QuoBox *box, QuoPoint at, float margin)
{
  return at.x > box->x - margin && at.x < box->x + box->width + margin && at.y > box->y - margin
         && at.y < box->y + box->height + margin;
}

static float
distance_to_segment (QuoPoint at, QuoPoint a, QuoPoint b)
{
  float dx = b.x - a.x, dy = b.y - a.y;
  float t = ((at.x - a.x) * dx + (at.y - a.y) * dy) / MAX (dx * dx + dy * dy, 0.01F);

  t = CLAMP (t, 0, 1);
  return distance (at, (QuoPoint){ a.x + t * dx, a.y + t * dy });
}

/* Returns how far @at is from the arrows other than @own, up to @limit. */
static float
find_clearance (const QuoArrowRoutes *self, const ArrowRoute *own, QuoPoint at, float limit)
{
  quo_each (const ArrowRoute, other, self->routes)
    for (guint i = 0; other != own && other->is_routed && i + 2 < N_SAMPLES; i += 2)
      limit = MIN (limit, distance_to_segment (at, other->samples[i], other->samples[i + 2]));
  return limit;
}

/* Returns the cost of @samples as the route of @own, or a value of at least @limit. */
static double
measure_cost (const QuoArrowRoutes *self,
              const ArrowRoute *own,
              const QuoPoint *samples,
              double limit)
{
  double length = 0, least = own->from.y == own->to.y ? LENGTH_MIN : CURVE_MIN;

  for (guint i = 1; i < N_SAMPLES; i++)
    length += distance (samples[i - 1], samples[i]);

  double cost = length + 20 * MAX (least - length, 0), step = length / N_SAMPLES;
  gboolean was_near = FALSE;

  for (guint i = 0; i < N_SAMPLES && cost < limit; i++)
    {
      gboolean is_end = i == 0 || i == N_SAMPLES - 1;
      /* Near its ends, an arrow is close to its own bars. */
      float margin = i < 4 || i >= N_SAMPLES - 4 ? 1 : 10;

      cost += is_within (&self->area, samples[i], 0) ? 0 : 500;
      quo_each (const QuoBox, bar, self->bars)
        if (is_within (bar, samples[i], margin))
          cost += is_within (bar, samples[i], 1) ? 100 + 20 * step : 4 * step;

      gboolean is_near = find_clearance (self, own, samples[i], NEAR) < NEAR;

      if (is_near)
        cost += is_end ? 400 : 3 * step + (was_near ? 0 : MEETING);
      was_near = is_near;
    }
  return cost;
}

static gboolean
faces_away (BarPort port, QuoPoint target)
{
  return (target.x - port.at.x) * port.outward.x + (target.y - port.at.y) * port.outward.y < 0;
}

static void
route (const QuoArrowRoutes *self, ArrowRoute *own)
{
  double least = G_MAXDOUBLE;

  for (guint pair = 0; pair < N_PORTS * N_PORTS; pair++)
    {
      BarPort from = find_port (&own->from, pair / N_PORTS);
      BarPort to = find_port (&own->to, pair % N_PORTS);
      float span = distance (from.at, to.at), lane = (float) self->lane_height;
      float bends[]
        = { CLAMP (0.4F * span, 16, 0.45F * lane + 16), MIN (0.5F * span + 20, lane), 0.7F * span };
      /* The middle of a side looks calmer than its other points. */
      double surcharge = 20.0 * ((pair / N_PORTS > 3) + (pair % N_PORTS > 3))
                         + 50.0 * (faces_away (from, to.at) + faces_away (to, from.at));

      for (guint i = 0; i < G_N_ELEMENTS (bends) && span + surcharge < least; i++)
        {
          float bend = bends[i];
          ArrowRoute tried
            = { own->from,
                own->to,
                TRUE,
                { from.at,
                  { from.at.x + bend * from.outward.x, from.at.y + bend * from.outward.y },
                  { to.at.x + bend * to.outward.x, to.at.y + bend * to.outward.y },
                  to.at } };

          for (guint k = 0; k < N_SAMPLES; k++)
            tried.samples[k] = quo_curve_point (tried.curve, (double) k / (N_SAMPLES - 1));

          double cost = surcharge + measure_cost (self, own, tried.samples, least);

          if (cost < least)
            {
              least = cost;
              *own = tried;
            }
        }
    }
}

static float
measure_span (const ArrowRoute *self)
{
  gboolean follows_lane = self->from.y == self->to.y && self->from.x < self->to.x;
  float span = distance ((QuoPoint){ self->from.x + self->from.width / 2, self->from.y },
                         (QuoPoint){ self->to.x + self->to.width / 2, self->to.y });

  return follows_lane ? span / 100 : span;
}

void
quo_arrow_routes_choose (QuoArrowRoutes *self)
{
  for (guint i = 0; i < self->routes->len; i++)
    {
      ArrowRoute *shortest = NULL;

      quo_each (ArrowRoute, each, self->routes)
        if (!each->is_routed && (shortest == NULL || measure_span (each) < measure_span (shortest)))
          shortest = each;
      g_assert (shortest != NULL);
      route (self, shortest);
    }
  /* An early arrow may now make way for a later one. */
  quo_each (ArrowRoute, each, self->routes)
    route (self, each);
}

/* Returns the four points of a Bézier curve. */
const QuoPoint *
quo_arrow_routes_curve (const QuoArrowRoutes *self, guint nth)
{
  g_assert (g_array_index (self->routes, ArrowRoute, nth).is_routed);
  return g_array_index (self->routes, ArrowRoute, nth).curve;
}

/* Returns the point nearest to the middle of the arrow at which a number can belong to no other. */
QuoPoint
quo_arrow_routes_anchor (const QuoArrowRoutes *self, guint nth)
{
  const ArrowRoute *own = &g_array_index (self->routes, ArrowRoute, nth);
  QuoPoint best = own->samples[N_SAMPLES / 2];
  float most = -G_MAXFLOAT;

  for (int i = 4; i < N_SAMPLES - 6; i++)
    {
      int offset = ABS (i - N_SAMPLES / 2);
      float score = find_clearance (self, own, own->samples[i], 26) - 0.5F * (float) offset;

      quo_each (const QuoBox, bar, self->bars)
        score -= is_within (bar, own->samples[i], 9) ? 12 : 0;
      if (score > most)
        {
          most = score;
          best = own->samples[i];
        }
    }
  return best;
}

/* Keeps labels off the arrow. */
void
quo_arrow_routes_block (const QuoArrowRoutes *self, guint nth, QuoLabeler *labeler)
{
  const QuoPoint *samples = g_array_index (self->routes, ArrowRoute, nth).samples;

  for (guint i = 1; i < N_SAMPLES; i++)
    quo_labeler_block_line (labeler, samples[i - 1].x, samples[i - 1].y, samples[i].x, samples[i].y,
                            i == N_SAMPLES - 1 ? 7 : 2);
}
