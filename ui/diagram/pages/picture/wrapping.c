/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the natural size of a diagram. A long time axis that runs to the right is wrapped into bands;
 * one that runs down makes a taller picture. */

#include "diagram/pages/picture/wrapping.h"

#include "diagram/classes-private.h"
#include "diagram/pages/picture/cuts.h"
#include "diagram/pages/picture/instant.h"
#include "diagram/pages/registry.h"
#include "scene/finish.h"

#include <math.h>

/* A picture is wrapped if it exceeds both this ratio and QUO_WRAPPING_LENGTH. */
#define STRIP_RATIO 3.6

/* A view is tried on the default page if it is at most this much wider. */
#define CLOSE_RATIO 1.3
/* A higher diagram is too slow to draw on trial, px. */
#define TRIAL_HEIGHT_MAX 4000.0
/* More nodes need the whole natural height of a graph. */
#define LOW_NODES_MAX 9

/* The sizes that are tried for crowded lanes. */
#define N_SIZES        5
#define GROWTH         1.2
#define GROWN_AREA_MAX 2e7

#define CUT(self, i) (g_array_index ((self)->cuts, double, (i)))

/* Finds the strip, and returns the number of bands that it should take. If the user asks for every
 * event, that is one. */
static guint
plan_bands (QuoWrapping *self)
{
  const QuoPicture *picture = self->picture;
  gboolean may_wrap
    = picture->is_whole && picture->is_folded && !quo_diagram_class (self->diagram)->fills;

  if (!may_wrap
      || !quo_diagram_strip (self->diagram, &self->view, picture->from, picture->to, &self->strip))
    return 1;

  double along = self->view.viewport.width, across = self->view.viewport.height;

  if (!self->strip.is_sideways || along <= fmax (QUO_WRAPPING_LENGTH, STRIP_RATIO * across))
    return 1;
  /* The result is about half as wide again as it is high. */
  return (guint) fmax (round (sqrt (along / across * 0.67)), 2);
}

static void
find_cuts (QuoWrapping *self)
{
  guint n = plan_bands (self);
  const QuoStrip *strip = &self->strip;
  double length = (strip->to - strip->from) / n;

  g_array_set_size (self->cuts, 0);
  g_array_append_val (self->cuts, strip->from);
  for (guint i = 1; i < n; i++)
    {
      double even = strip->from + i * length;
      double cut
        = quo_diagram_cut (self->diagram, &self->view, even - length / 10, even + length / 20);

      /* A short band would have no room for its labels. */
      if (cut - CUT (self, self->cuts->len - 1) >= length / 3)
        g_array_append_val (self->cuts, cut);
    }
  g_array_append_val (self->cuts, strip->to);
}

static guint
count_bands (const QuoWrapping *self)
{
  return self->cuts->len - 1;
}

QuoView
quo_wrapping_band (const QuoWrapping *self, guint band)
{
  QuoView view = self->view;
  QuoStrip part = self->strip;

  if (count_bands (self) == 1)
    return view;
  part.from = CUT (self, band);
  part.to = CUT (self, band + 1);
  quo_picture_crop (self->diagram, self->picture, &part, &view);
  view.viewport.has_part_before = band > 0;
  view.viewport.has_part_after = band + 1 < count_bands (self);
  return view;
}

static QuoScene *
draw_band (gpointer data, guint band)
{
  const QuoWrapping *self = data;
  QuoScene *scene = quo_scene_new (quo_diagram_metrics (self->diagram));
  QuoView view = quo_wrapping_band (self, band);

  quo_diagram_draw (self->diagram, &view, scene);
  quo_scene_set_size (scene, ceil (view.viewport.width), ceil (view.viewport.height));
  return scene;
}

static guint
settle_cuts (QuoWrapping *self)
{
  return quo_cuts_settle (
    &(QuoCuts){ self->diagram, &self->view, self->cuts, INFINITY, draw_band, self });
}

static void
enlarge (QuoWrapping *self)
{
  QuoView *view = &self->view;
  double width = 0, height = view->viewport.height * GROWTH;

  view->viewport.width = ceil (view->viewport.width * GROWTH);
  if (!self->strip.is_sideways)
    {
      view->viewport.zoom *= GROWTH;
      view->viewport.height = 0;
      quo_diagram_extent (self->diagram, view, &width, &height);
    }
  view->viewport.height = ceil (height);
}

/* Enlarges the lanes until every text stands at its mark, or else takes the size with the fewest
 * flaws. */
static void
make_room (QuoWrapping *self)
{
  guint least = settle_cuts (self);
  g_autoptr (GArray) cuts = g_array_copy (self->cuts);
  QuoWrapping larger = *self;

  larger.cuts = cuts;
  for (guint i = 1; i < N_SIZES && least > 0; i++)
    {
      enlarge (&larger);
      if (larger.view.viewport.width * larger.view.viewport.height >= GROWN_AREA_MAX)
        return;
      find_cuts (&larger);

      guint cost = settle_cuts (&larger);

      if (cost >= least)
        continue;
      least = cost;
      g_array_unref (self->cuts);
      *self = larger;
      self->cuts = g_array_copy (cuts);
    }
}

/* Gives the view at least @width and @height, and as much more as its content needs. */
static void
set_size (QuoWrapping *self, double width, double height)
{
  QuoViewport *port = &self->view.viewport;
  double need_width, need_height;

  port->width = width;
  port->height = 0;
  quo_diagram_extent (self->diagram, &self->view, &need_width, &need_height);
  port->width = ceil (fmax (need_width, width));
  port->height = ceil (fmax (need_height, height));
}

/* Counts the texts that belong to things of the run. */
static guint
count_facts (QuoScene *scene)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
         && quo_scene_get_id (scene, i) != 0;
  return n;
}

/* Whether the diagram loses nothing at the size of its view, and has at least @n_facts. */
static gboolean
is_complete (QuoWrapping *self, guint n_facts)
{
  double width, height;

  quo_diagram_extent (self->diagram, &self->view, &width, &height);
  if (width > self->view.viewport.width
      || height > fmin (self->view.viewport.height, TRIAL_HEIGHT_MAX))
    return FALSE;
  /* A tall diagram is not narrowed into a strip. */
  if (height > STRIP_RATIO * self->view.viewport.width)
    return FALSE;
  find_cuts (self);
  if (quo_picture_promises_texts (self->diagram, self->picture))
    return settle_cuts (self) == 0;

  g_autoptr (QuoScene) scene = draw_band (self, 0);
  gboolean has_strip = quo_diagram_class (self->diagram)->strip != NULL;

  quo_scene_check_texts (scene, has_strip ? QUO_COVERAGE_PART : QUO_COVERAGE_ALL);
  return quo_scene_get_omissions (scene)[0] == NULL && count_facts (scene) >= n_facts;
}

/* Looks for a size between @room and the @natural width at which the diagram is complete. */
static gboolean
fit_room (QuoWrapping *self, QuoPoint room, double natural)
{
  QuoTrace *trace = quo_run_trace (quo_diagram_run (self->diagram));
  gboolean is_promised = quo_picture_promises_texts (self->diagram, self->picture);
  gboolean has_range = self->picture->from > 0 || self->picture->to > 0;
  const QuoDiagramClass *klass = quo_diagram_class (self->diagram);
  gboolean is_small_graph
    = quo_view_class_shows_instant (klass) && quo_trace_n_nodes (trace) <= LOW_NODES_MAX;
  gboolean is_space_time = klass == quo_diagram_class_find ("space-time");
  gboolean is_close = !has_range && natural <= CLOSE_RATIO * room.x;
  /* Space-time asks for far more than it needs, but turns a long run into an excerpt if it gets less. */
  gboolean may_narrow = is_space_time ? is_promised : is_close;
  guint n_facts = 0;

  /* A table of logs omits its first entries without a warning. */
  if (is_small_graph)
    {
      set_size (self, 0, 0);
      find_cuts (self);

      g_autoptr (QuoScene) scene = draw_band (self, 0);

      n_facts = count_facts (scene);
    }
  if ((is_promised && may_narrow) || is_small_graph)
    {
      self->view.viewport.width = room.x;
      self->view.viewport.height = room.y;
      if (is_complete (self, n_facts))
        return TRUE;
    }
  for (double width = room.x; may_narrow && width < fmin (natural, QUO_WRAPPING_LENGTH);)
    {
      set_size (self, width, room.y);
      if (self->view.viewport.width < natural && is_complete (self, n_facts))
        return TRUE;
      width = ceil (self->view.viewport.width * GROWTH);
    }
  return FALSE;
}

/* @view has no size yet. The diagram fills @room, and exceeds it if it must. @diagram and @picture
 * must outlive the result. */
QuoWrapping *
quo_wrapping_new (QuoDiagram *diagram,
                  const QuoPicture *picture,
                  const QuoView *view,
                  QuoPoint room)
{
  g_assert (picture->width <= 0 && picture->height <= 0);

  QuoWrapping *self = g_new (QuoWrapping, 1);
  double width, height;

  *self
    = (QuoWrapping){ diagram, picture, *view, .cuts = g_array_new (FALSE, FALSE, sizeof (double)) };
  quo_diagram_extent (diagram, view, &width, &height);
  if (fit_room (self, room, width))
    return self;
  set_size (self, ceil (fmax (width, room.x)), room.y);
  quo_picture_show_stretch (diagram, picture, &self->view);
  find_cuts (self);
  if (quo_picture_promises_texts (diagram, picture))
    make_room (self);
  return self;
}

void
quo_wrapping_free (QuoWrapping *self)
{
  g_array_unref (self->cuts);
  g_free (self);
}

/* Draws the bands into @scene, unless that is NULL, and returns the size that they take. */
QuoBox
quo_wrapping_draw (const QuoWrapping *self, QuoScene *scene)
{
  double width = 0, height = 0;

  /* Each band is drawn at the origin, after the later ones have been moved out of its way. */
  for (guint band = count_bands (self); band-- > 0;)
    {
      QuoView view = quo_wrapping_band (self, band);

      width = ceil (fmax (width, view.viewport.width));
      height = ceil (height + view.viewport.height);
      if (scene == NULL)
        continue;
      quo_scene_shift (scene, 0, view.viewport.height);
      quo_scene_set_layer (scene, QUO_LAYER_STILL);
      quo_diagram_draw (self->diagram, &view, scene);
    }
  return (QuoBox){ 0, 0, (float) width, (float) height };
}
