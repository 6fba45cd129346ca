/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The declared state machine: who is where, what was taken and how often. */

#include "diagram/states/states-private.h"

#include "diagram/shared/selection.h"
#include "sim/describe.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define NATURAL_WIDTH  1040.0
#define NATURAL_HEIGHT 860.0

static gboolean
states_is_offered (QuoRun *run)
{
  return quo_diagram_has_trace_view (run, "states");
}

static void
find_votes (QuoStatesView *self)
{
  const QuoNoteSpec *notes = quo_trace_declaration (self->trace)->notes;
  QuoEvent event;

  for (guint i = 0; notes != NULL && notes[i].id != NULL; i++)
    self->has_votes |= notes[i].is_vote;

  for (; self->has_votes && self->n_scanned < quo_trace_length (self->trace); self->n_scanned++)
    {
      if (quo_trace_kind (self->trace, self->n_scanned) != QUO_EVENT_NOTE)
        continue;
      quo_trace_read (self->trace, self->n_scanned, &event);
      if (notes[event.what].is_vote)
        g_array_append_val (self->votes, self->n_scanned);
    }
}

static gpointer
states_create (QuoRun     *run,
               QuoMetrics *metrics)
{
  QuoStatesView *self = g_new0 (QuoStatesView, 1);

  self->run = run;
  self->replay = quo_run_new_replay (run);
  self->trace = quo_run_trace (run);
  self->metrics = metrics;
  self->index = quo_trace_index_new (self->trace);
  self->n_nodes = quo_trace_n_nodes (self->trace);
  self->grids = g_array_new (FALSE, TRUE, sizeof (QuoStatesGrid));
  self->votes = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->firings = g_array_new (FALSE, FALSE, sizeof (QuoFiring));
  self->labeler = quo_labeler_new ();

  const QuoPalette *palette = quo_trace_index_palette (self->index);
  QuoCensusSpec spec = { .field = palette->role, .n_classes = (guint) palette->n_roles,
                         .epoch = palette->epoch,
                         .loops = quo_states_loops (palette->declaration),
                         .starts = quo_states_entries (palette, ""),
                         .restarts = quo_states_entries (palette, "restart") };

  self->n_roles = spec.n_classes;
  self->initial = (guint) palette->declaration->fields[palette->role].initial;
  self->census = quo_census_new (self->trace, &spec);
  quo_states_survey (self);
  quo_states_declare (self);
  find_votes (self);

  return self;
}

static void
states_destroy (gpointer data)
{
  QuoStatesView *self = data;

  quo_replay_free (self->replay);
  g_array_unref (self->grids);
  g_array_unref (self->votes);
  g_array_unref (self->firings);
  quo_labeler_free (self->labeler);
  quo_census_free (self->census);
  quo_trace_index_free (self->index);
  g_free (self);
}

/* While the future is hidden, the place for crashed nodes must not give a crash away. */
static gboolean
has_down (QuoStatesView *self,
          const QuoView *view)
{
  return view->hides_future || self->survey.most[self->n_roles] > 0;
}

static void
states_extent (gpointer       data,
               const QuoView *view,
               double        *ret_width,
               double        *ret_height)
{
  QuoStatesView *self = data;
  double zoom = MAX (quo_view_zoom (view), 1);

  *ret_width = (view->width > 0 ? view->width : NATURAL_WIDTH) * zoom;
  *ret_height = view->height * zoom;
  if (view->height > 0)
    return;

  quo_states_lay_out (self, *ret_width, NATURAL_HEIGHT, has_down (self, view));
  *ret_height = NATURAL_HEIGHT - floor (self->spare);
}

static void
states_extended (gpointer data)
{
  QuoStatesView *self = data;

  quo_trace_index_extend (self->index);
  find_votes (self);
  if (quo_states_survey (self))
    quo_states_declare (self);
}

/* Adds arcs for transitions that were taken but not declared. */
static void
add_undeclared (QuoStatesFrame *frame)
{
  QuoStatesView *self = frame->self;
  QuoStatesLayout *layout = &self->layout;
  guint n = self->n_states;

  layout->n_arcs = self->n_declared;
  for (guint i = 0; i < n * n; i++)
    if (frame->taken[i] > 0)
      quo_states_arc (layout, i / n, i % n);
  if (layout->n_arcs > self->n_declared)
    quo_states_route (layout, self->n_declared);
}

static void
frame_init (QuoStatesFrame *frame,
            QuoStatesView  *self,
            const QuoView  *view,
            QuoScene       *scene)
{
  *frame = (QuoStatesFrame) {
    .self = self,
    .view = view,
    .scene = scene,
    .palette = quo_trace_index_palette (self->index),
    .time = view->is_whole ? quo_run_end (self->run) : view->time,
  };
  frame->n_events = view->is_whole ? quo_trace_length (self->trace)
                                   : quo_trace_find (self->trace, view->time);
  frame->n_moves = quo_census_n_moves (self->census, frame->n_events);

  guint population[QUO_CENSUS_CLASSES_MAX + 1], taken[QUO_STATES_ARCS_MAX], n = self->n_states;

  quo_census_population (self->census, frame->n_moves, population);
  quo_census_taken (self->census, frame->n_moves, taken);
  for (guint s = 0; s <= n; s++)
    frame->population[s] = population[self->role_of[s]];
  for (guint i = 0; i < n * n; i++)
    frame->taken[i] = taken[self->role_of[i / n] * self->n_roles + self->role_of[i % n]];
  /* A picture of the whole run shows its end. */
  QuoView shown = *view;
  shown.time = frame->time;
  shown.is_whole = FALSE;
  frame->held = (QuoHeldValue) { .field = -1 };
  if (self->n_nodes <= QUO_STATES_DOTS_MAX)
    quo_held_value_look (&frame->held, self->index, self->replay, &shown);
}

/* Draws the machine's panel and its legend. Many nodes get a summary of their values too. */
static void
draw_panel (QuoStatesFrame *frame)
{
  QuoScene *scene = frame->scene;
  QuoBox panel = quo_states_in_view (frame, frame->self->panel);
  const char *texts[] = { _("not taken"), _("taken (× count)") };
  double x = panel.x + panel.width - QUO_CARD_PAD, y = panel.y + 13;

  quo_glyph_card (scene, panel, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (texts) && panel.width > 300 &&
                    frame->self->layout.top > frame->self->panel.y; i++)
    {
      x -= quo_glyph_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                           .align = QUO_ALIGN_END), x, y, texts[i]);
      quo_scene_add_line (scene, QUO_PEN (.style = i > 0 ? QUO_STYLE_TEXT : QUO_STYLE_TRANSITION,
                                          .width = i > 0 ? 1.9f : 0, .opacity = i > 0 ? 1 : 0.65f),
                          x - 24, y, x - 6, y);
      x -= 38;
    }

  if (frame->self->reset != NULL && frame->self->layout.top > frame->self->panel.y)
    {
      g_autofree char *reset
        = g_strdup_printf (_("any state → %s: %s"),
                           quo_palette_role_id (frame->palette, frame->self->initial),
                           _(frame->self->reset));
      double width = MIN (quo_glyph_width (scene, QUO_FONT_SMALL, reset) + 1,
                          x - panel.x - QUO_CARD_PAD);

      quo_glyph_fit (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                     .title = reset), x - width, y, reset, width);
      x -= width + 12;
    }

  g_autofree char *text = frame->self->n_nodes > QUO_STATES_NAMES_MAX
    ? quo_held_value_summary (&frame->held, frame->self->replay) : NULL;

  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  if (text != NULL)
    quo_glyph_fit (scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL_STRONG),
                   panel.x + QUO_CARD_PAD, y, text, x - panel.x - QUO_CARD_PAD);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
}

static void
light (gpointer data,
       guint64  thing,
       QuoStyle style)
{
  QuoStatesFrame *frame = data;
  QuoBox box;

  if (quo_thing_kind (thing) == QUO_THING_TRANSITION)
    {
      quo_states_ring_arc (frame, (guint) MIN (quo_thing_index (thing), G_MAXUINT), style);
      return;
    }
  if ((quo_thing_kind (thing) != QUO_THING_PARTICIPANT &&
       quo_thing_kind (thing) != QUO_THING_ROLE) ||
      !quo_scene_get_id_bounds (frame->scene, thing, &box))
    return;
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE,
                                    .id = thing),
                           box.x - 3, box.y - 3, box.width + 6, box.height + 6,
                           quo_thing_kind (thing) == QUO_THING_ROLE
                             ? 12 : MIN (box.height, box.width) / 2 + 3);
}

static void
states_draw (gpointer       data,
             const QuoView *view,
             QuoScene      *scene)
{
  QuoStatesView *self = data;
  QuoStatesFrame frame;
  double width, height;

  if (view->width < 1 || view->height < 1)
    return;
  states_extent (self, view, &width, &height);
  quo_states_lay_out (self, width, height, has_down (self, view));
  frame_init (&frame, self, view, scene);
  add_undeclared (&frame);
  quo_states_light (&frame);

  quo_scene_push_clip (scene, 0, 0, view->width, view->height);
  draw_panel (&frame);
  quo_states_draw_arcs (&frame);
  quo_states_draw_boxes (&frame);
  quo_states_draw_down (&frame);
  quo_states_draw_strip (&frame);
  quo_selection_draw (view, scene, light, &frame);
  quo_scene_pop_clip (scene);
}

const QuoDiagramClass quo_states_diagram = {
  .id = "states",
  .title = N_("States"),
  .summary = N_("The protocol's state machine, with each node's role now and over time"),
  .is_offered = states_is_offered,
  .create = states_create,
  .destroy = states_destroy,
  .extent = states_extent,
  .draw = states_draw,
  .extended = states_extended,
};
