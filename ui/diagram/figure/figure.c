/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The view "figure": a run with messages on one slide, with time from left to right. */

#include "diagram/classes-private.h"
#include "diagram/figure/layout.h"

#include <glib/gi18n-lib.h>

#define NATURAL_WIDTH  965.0
#define NATURAL_HEIGHT 470.0

typedef struct
{
  QuoRun *run;
  QuoMetrics *metrics;
  QuoTraceIndex *index;
} Figure;

static gpointer
figure_create (QuoRun *run, QuoMetrics *metrics)
{
  Figure *self = g_new (Figure, 1);

  *self = (Figure){ run, metrics, quo_trace_index_new (quo_run_trace (run)) };
  return self;
}

static void
figure_destroy (gpointer data)
{
  Figure *self = data;

  quo_trace_index_free (self->index);
  g_free (self);
}

static void
figure_extent (gpointer data, const QuoView *view, double *ret_width, double *ret_height)
{
  *ret_width = view->width > 0 ? view->width : NATURAL_WIDTH;
  *ret_height = view->height > 0 ? view->height : NATURAL_HEIGHT;
}

static void
figure_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  Figure *self = data;
  g_auto (QuoStory) story = { 0 };

  quo_story_init (&story, self->run, self->index, self->metrics, view);

  g_autoptr (QuoFigureLayout) figure = quo_figure_select (&story);

  quo_figure_draw (figure, scene);
}

static void
figure_extended (gpointer data)
{
  quo_trace_index_extend (((Figure *) data)->index);
}

const QuoDiagramClass quo_figure_diagram = {
  .id = "figure",
  .title = N_ ("Figure"),
  .summary = N_ ("The decisive messages, roles and operations on one slide"),
  .is_offered = quo_diagram_is_always_offered,
  .create = figure_create,
  .destroy = figure_destroy,
  .extent = figure_extent,
  .draw = figure_draw,
  .extended = figure_extended,
};
