/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/pages/pair.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/room.h"
#include "scene/finish.h"

#include <math.h>

#define N_SIDES 2

/* Between the two views, px. */
#define GAP 12.0
/* Of the width. */
#define LEFT_SHARE 0.6

/* The least size of a pair that is given none, px. */
#define WIDTH  960
#define HEIGHT 480

/* With larger text beside the ring, States numbers its arcs, and the logs show only two entries. */
#define RING_TEXT_SHARE (15.0 / 18)

typedef struct
{
  QuoDiagramClass klass;
  const QuoDiagramClass *sides[N_SIDES];
  double text_share;
} PairClass;

typedef struct
{
  QuoDiagram *sides[N_SIDES];
  QuoRoom room;
} ViewPair;

static const PairClass states_and_network, network_and_spread;

static ViewPair *
pair_new (const PairClass *klass, QuoRun *run, QuoMetrics *metrics)
{
  ViewPair *self = g_new0 (ViewPair, 1);

  self->room = (QuoRoom){ klass->klass.draw, self, metrics };
  for (guint i = 0; i < N_SIDES; i++)
    self->sides[i] = quo_diagram_new (klass->sides[i], run, metrics);
  return self;
}

static void
pair_destroy (gpointer data)
{
  ViewPair *self = data;

  for (guint i = 0; i < N_SIDES; i++)
    quo_diagram_free (self->sides[i]);
  g_free (self);
}

/* A pair fills its page, as the window's panes do. A page without a size grows if a part is missing. */
static void
pair_extent (gpointer data, const QuoView *view, double *ret_width, double *ret_height)
{
  ViewPair *self = data;
  QuoPoint size = quo_room_find (&self->room, view, (QuoPoint){ WIDTH, HEIGHT });

  *ret_width = view->viewport.width > 0 ? view->viewport.width : size.x;
  *ret_height = view->viewport.height > 0 ? view->viewport.height : size.y;
}

static QuoView
view_side (ViewPair *self, const QuoView *view, guint nth)
{
  const QuoDiagramClass *klass = quo_diagram_class (self->sides[nth]);
  QuoView side = *view;
  double width = view->viewport.width, left = floor (LEFT_SHARE * width);

  side.viewport.width = nth == 0 ? left : fmax (width - left - GAP, 0);
  side.viewport.is_beside_graph = klass != &quo_network_diagram;
  /* A curve means nothing without its axes. */
  if (klass == &quo_spread_diagram && view->content.is_presented)
    side.content.hidden &= ~(guint) (QUO_FIGURE_AXIS | QUO_FIGURE_LEGEND);
  return side;
}

static void
pair_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  ViewPair *self = data;
  double x = 0;

  for (guint i = 0; i < N_SIDES; i++)
    {
      g_autoptr (QuoScene) part = quo_scene_new (quo_scene_get_metrics (scene));
      QuoView side = view_side (self, view, i);

      quo_diagram_draw (self->sides[i], &side, part);
      quo_scene_append (scene, part, x, 0);
      x += side.viewport.width + GAP;
    }
}

static char *
join_footnotes (ViewPair *self, const QuoView *view, char *(*word) (QuoDiagram *, const QuoView *) )
{
  QuoView left = view_side (self, view, 0), right = view_side (self, view, 1);
  g_autofree char *first = word (self->sides[0], &left);
  g_autofree char *second = word (self->sides[1], &right);

  return quo_join_sentences (first, second);
}

static char *
pair_tally (gpointer data, const QuoView *view)
{
  return join_footnotes (data, view, quo_diagram_tally);
}

static char *
pair_remark (gpointer data, const QuoView *view)
{
  return join_footnotes (data, view, quo_diagram_remark);
}

static void
pair_arrange (gpointer data, QuoScenario *scenario)
{
  ViewPair *self = data;

  for (guint i = 0; i < N_SIDES; i++)
    quo_diagram_arrange (self->sides[i], scenario);
}

static void
pair_extended (gpointer data)
{
  ViewPair *self = data;

  for (guint i = 0; i < N_SIDES; i++)
    quo_diagram_extended (self->sides[i]);
}

/* Any run that has States or Spread has Network too. */

static gboolean
has_states (QuoRun *run)
{
  return quo_states_diagram.is_offered (run);
}

static gboolean
has_spread (QuoRun *run)
{
  return quo_spread_diagram.is_offered (run);
}

static gpointer
create_states_and_network (QuoRun *run, QuoMetrics *metrics)
{
  return pair_new (&states_and_network, run, metrics);
}

static gpointer
create_network_and_spread (QuoRun *run, QuoMetrics *metrics)
{
  return pair_new (&network_and_spread, run, metrics);
}

#define PAIR_METHODS                                                                      \
  .destroy = pair_destroy, .extent = pair_extent, .draw = pair_draw, .tally = pair_tally, \
  .remark = pair_remark, .arrange = pair_arrange, .extended = pair_extended

static const PairClass states_and_network = {
  .klass = {
    .id = "states+network",
    .title = N_ ("States and Network"),
    .summary = N_ ("The state machine, beside the nodes and their messages"),
    .is_offered = has_states,
    .create = create_states_and_network,
    PAIR_METHODS,
  },
  .sides = { &quo_states_diagram, &quo_network_diagram },
  .text_share = RING_TEXT_SHARE,
};

static const PairClass network_and_spread = {
  .klass = {
    .id = "network+spread",
    .title = N_ ("Network and Spread"),
    .summary = N_ ("The graph of the nodes, beside the curves of an update’s spread"),
    .is_offered = has_spread,
    .create = create_network_and_spread,
    PAIR_METHODS,
  },
  .sides = { &quo_network_diagram, &quo_spread_diagram },
  .text_share = 1,
};

static const PairClass *const pairs[] = { &states_and_network, &network_and_spread };

/* Returns NULL for a single view. */
static const PairClass *
as_pair (const QuoDiagramClass *klass)
{
  for (guint i = 0; i < G_N_ELEMENTS (pairs); i++)
    if (klass == &pairs[i]->klass)
      return pairs[i];
  return NULL;
}

/* Returns NULL after the last pair. */
const QuoDiagramClass *
quo_diagram_pair_get (guint nth)
{
  return nth < G_N_ELEMENTS (pairs) ? &pairs[nth]->klass : NULL;
}

/* Returns the pair of these two views, in either order, or NULL. */
const QuoDiagramClass *
quo_diagram_pair_find (const QuoDiagramClass *one, const QuoDiagramClass *other)
{
  for (guint i = 0; i < G_N_ELEMENTS (pairs); i++)
    {
      const QuoDiagramClass *left = pairs[i]->sides[0], *right = pairs[i]->sides[1];

      if ((left == one && right == other) || (left == other && right == one))
        return &pairs[i]->klass;
    }
  return NULL;
}

/* Returns whether @klass is @view, or a pair that has it. */
gboolean
quo_diagram_class_includes (const QuoDiagramClass *klass, const QuoDiagramClass *view)
{
  const PairClass *pair = as_pair (klass);

  return klass == view || (pair != NULL && (pair->sides[0] == view || pair->sides[1] == view));
}

/* Returns the size that the text of @klass needs on a slide, as a share of that of a single view. */
double
quo_diagram_class_text_share (const QuoDiagramClass *klass)
{
  const PairClass *pair = as_pair (klass);

  return pair != NULL ? pair->text_share : 1;
}
