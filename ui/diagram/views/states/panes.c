/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Divides the view among the state machines, the crashed nodes and the strip of roles. The
 * labels of transitions come first, then election timers, the strip, and the details of the nodes. */

#include "diagram/views/states/states-private.h"

#include <math.h>

#define MARGIN      10.0
#define INSET       12.0
#define LOOP_MARGIN 36.0 /* arcs and loops reach out of the outermost boxes */
#define HEAD_HEIGHT 22.0
#define TINY        200.0 /* too little for more than the boxes */
#define STRETCH_MAX 1.5

/* Whether a line above the machine has its name, its reset transition or the legend. */
static gboolean
has_head (const QuoStatesView *self)
{
  const QuoStatesFormat *format = &self->format;

  return self->machine >= 0 || self->reset != NULL
         || (format->height > TINY
             && (format->has_legend
                 || (format->has_nodes && self->n_nodes > QUO_STATES_NAMES_MAX)));
}

/* Gives a machine its panel, and resets its arcs. */
static void
assign_panel (QuoStatesView *self, QuoBox panel)
{
  QuoStatesLayout *layout = &self->layout;
  double head = has_head (self) ? HEAD_HEIGHT : 0;

  self->panel = panel;
  self->has_restart_arc = FALSE;
  layout->left = panel.x + INSET;
  layout->top = panel.y + head;
  layout->width = panel.width - 2 * INSET;
  layout->height = panel.height - head - INSET / 2 - quo_states_list_height (self);
  layout->is_tall = self->timers != QUO_TIMERS_NONE;
  layout->start_room = quo_states_font (self) == QUO_FONT_BODY && !layout->is_tall ? 62 : 30;
  if (self->format.is_staged)
    layout->start_room = 0;
  layout->stretch = 1;
  layout->is_row = FALSE;
  layout->is_tight = self->is_numbered;
  layout->n_arcs = self->n_declared;
  for (guint i = 0; i < layout->n_arcs; i++)
    {
      layout->arcs[i].is_polyline = FALSE;
      layout->arcs[i].room = layout->arcs[i].bow = 0;
    }
}

/* A machine with more states gets more room. */
static double
weight (const QuoStatesView *machine)
{
  return machine->n_states + 1;
}

/* Gives @strip px to the strip, and the rest to the crashed nodes and the machines. */
static void
divide (QuoStates *self, double strip, gboolean is_stacked)
{
  QuoStatesView *all = self->all;
  const QuoStatesFormat *format = &all->format;
  double width = MAX (format->width - 2 * MARGIN, 60), total = 0;
  /* Several machines share a legend above them. */
  double top = MARGIN + (self->n_machines > 1 && format->has_legend ? 10 : 0);
  double at = is_stacked ? top : MARGIN;
  double bottom = format->height - MARGIN - (strip > 0 ? strip + MARGIN : 0);
  double down
    = format->has_down && format->height > TINY ? MAX (quo_states_chip_height (all), 24) + 19 : 0;
  double height = MAX (bottom - down - top, 60);
  double room = (is_stacked ? height : width) - (self->n_machines - 1) * MARGIN;

  all->strip = quo_glyph_box (MARGIN, bottom + MARGIN, width, strip);
  all->down = quo_glyph_box (MARGIN, bottom - down, width, down);
  for (guint i = 0; i < self->n_machines; i++)
    total += weight (self->machines[i]);
  for (guint i = 0; i < self->n_machines; i++)
    {
      double share = room * weight (self->machines[i]) / total;

      assign_panel (self->machines[i], is_stacked ? quo_glyph_box (MARGIN, at, width, share)
                                                  : quo_glyph_box (at, top, share, height));
      at += share + MARGIN;
    }
}

/* Lays out a machine in one row, and returns the height that is left, or -1 if it does not fit. */
static double
try_row (QuoStatesView *self)
{
  QuoStatesLayout *layout = &self->layout;

  /* A lesson prefers narrow boxes, which leave more room for the transitions. */
  static const guint orders[2][5] = { { 5, 4, 3, 2, 1 }, { 3, 4, 5, 2, 1 } };

  if (!quo_states_find_shape (self, FALSE).is_chain)
    return -1;
  for (guint i = 0; i < G_N_ELEMENTS (orders[0]) && !self->is_numbered; i++)
    {
      guint n_across = layout->is_tall ? i + 1 : orders[self->format.is_staged ? 1 : 0][i];

      assign_panel (self, self->panel);
      quo_states_size_boxes (self, n_across, !self->format.has_nodes);

      double height = quo_states_row_height (layout);

      if (height <= 0 || height > layout->height)
        continue;
      if (!self->format.has_nodes)
        layout->stretch
          = MIN ((layout->height - layout->box_height) / (height - layout->box_height),
                 STRETCH_MAX);
      quo_states_place_row (layout);
      self->has_restart_arc = self->down.height > 0 && self->role_of[0] == self->initial
                              && self->n_states > 1 && quo_states_restarts_anew (self);
      if (quo_states_try_labels (self) == self->n_declared)
        return MAX (layout->height - quo_states_row_height (layout), 0);
    }
  return -1;
}

/* Returns the number of labels that are missing, or G_MAXUINT if the boxes do not fit. */
static guint
try_shape (QuoStatesView *self, guint n_across, gboolean is_turned)
{
  QuoStatesLayout *layout = &self->layout;
  QuoStatesGrid shape = quo_states_find_shape (self, is_turned);

  assign_panel (self, self->panel);
  quo_states_size_boxes (self, n_across, TRUE);
  if (!quo_states_place (layout, &shape,
                         fmin (LOOP_MARGIN, 0.05 * fmin (layout->width, layout->height))))
    return G_MAXUINT;
  quo_states_route (layout, 0);
  return layout->n_arcs - quo_states_try_labels (self);
}

/* Returns the number of labels that are missing, as try_shape() does. */
static guint
fit_machine (QuoStatesView *self)
{
  guint most = CLAMP (self->n_members, 1, 5), least = G_MAXUINT, best = 0;

  if (try_row (self) >= 0)
    return 0;
  if (!self->format.has_nodes || quo_states_are_counted (self))
    most = MIN (most, 2);
  /* Narrower boxes leave more room for the labels. The shape is turned only if none fit. */
  for (guint i = 0; i < 2 * most; i++)
    {
      guint n_missing = try_shape (self, most - i % most, i >= most);

      if (n_missing == 0)
        return 0;
      if (n_missing < least)
        best = i;
      least = MIN (least, n_missing);
    }
  return try_shape (self, most - best % most, best >= most);
}

/* Returns the height that is left if every machine is a row, or -1. */
static double
try_rows (QuoStates *self, double strip, gboolean is_stacked)
{
  double spare = G_MAXDOUBLE;

  divide (self, strip, is_stacked);
  for (guint i = 0; i < self->n_machines && spare >= 0; i++)
    {
      double left = try_row (self->machines[i]);

      spare = MIN (spare, left);
    }
  return spare;
}

static guint
fit_machines (QuoStates *self, gboolean has_strip, gboolean is_stacked, gboolean needs_rows)
{
  QuoStatesView *all = self->all;
  double least = has_strip ? quo_states_strip_height (all, FALSE) : 0;
  double most = has_strip ? quo_states_strip_height (all, TRUE) : 0;
  double spare = try_rows (self, least, is_stacked);
  guint n_missing = 0;

  all->spare = 0;
  if (spare >= 0)
    {
      /* The strip gets the height that the rows do not need. */
      if (has_strip && try_rows (self, MIN (least + floor (spare), most), is_stacked) < 0)
        try_rows (self, least, is_stacked);
      all->spare = MAX (spare - (most - least) - 30, 0);
      return 0;
    }
  if (needs_rows)
    return G_MAXUINT;
  divide (self, MAX (least, MIN (most, 0.3 * all->format.height)), is_stacked);
  for (guint i = 0; i < self->n_machines && n_missing < G_MAXUINT; i++)
    {
      guint n = fit_machine (self->machines[i]);

      n_missing = n == G_MAXUINT ? n : n_missing + n;
    }
  return n_missing;
}

static void
set_detail (QuoStates *self, QuoStatesDetail detail, gboolean is_numbered, gboolean is_whole)
{
  for (guint i = 0; i <= self->n_machines; i++)
    {
      QuoStatesView *machine = i < self->n_machines ? self->machines[i] : self->all;

      machine->detail = detail;
      machine->is_numbered = is_numbered;
      machine->is_whole = is_whole;
    }
}

/* Whether a level of detail gives the same boxes as the one before it. */
static gboolean
is_repeated (QuoStatesView *self, QuoStatesDetail detail)
{
  if (detail == QUO_DETAIL_ALL || !self->format.has_nodes)
    return detail == QUO_DETAIL_NONE;
  self->detail = (QuoStatesDetail) (detail - 1);

  double before = quo_states_chip_height (self);
  gboolean were_counted = quo_states_are_counted (self);

  self->detail = detail;
  return quo_states_chip_height (self) >= before && quo_states_are_counted (self) == were_counted;
}

/* Returns the number of labels that are missing, as try_shape() does. Later attempts give up the
 * details of the nodes, then rows, the natural order of the panels, the whole texts of chips, the
 * strip, and finally the names beside the arcs. The format can swap the last two. */
static guint
attempt (QuoStates *self, guint nth)
{
  const QuoStatesFormat *format = &self->all->format;
  QuoStatesDetail detail = (QuoStatesDetail) (nth % QUO_N_DETAILS);
  guint choices = nth / QUO_N_DETAILS;
  gboolean needs_rows = (choices & 1) == 0, is_turned = (choices & 2) != 0;
  gboolean is_whole = (choices & 4) == 0;
  gboolean has_strip = (choices & (format->prefers_strip ? 16 : 8)) == 0;
  gboolean is_numbered = (choices & (format->prefers_strip ? 8 : 16)) != 0;

  if ((is_turned && self->n_machines == 1) || is_repeated (self->all, detail)
      || (has_strip && (!format->has_strip || format->width < QUO_STRIP_WIDTH_MIN)))
    return G_MAXUINT;
  set_detail (self, detail, is_numbered, TRUE);

  double whole = quo_states_chip_width (self->all);

  set_detail (self, detail, is_numbered, is_whole);
  if (!is_whole && quo_states_chip_width (self->all) >= whole)
    return G_MAXUINT;
  return fit_machines (self, has_strip, (format->width < 1.05 * format->height) != is_turned,
                       needs_rows);
}

/* Lays out the only machine as a row with timers, above a strip of at least @strip px. */
static gboolean
try_timers (QuoStates *self, QuoStatesTimers timers, double strip)
{
  QuoStatesView *all = self->all;
  double most = strip > 0 ? quo_states_strip_height (all, TRUE) : 0;

  all->timers = timers;

  double spare = try_rows (self, strip, FALSE);

  if (spare < 0)
    return FALSE;
  if (try_rows (self, MIN (strip + floor (spare), most), FALSE) < 0)
    try_rows (self, strip, FALSE);
  all->spare = MAX (spare - (most - strip) - 30, 0);
  return TRUE;
}

/* A pane gives up the strip for the timers. A picture would rather keep the strip. */
static gboolean
fit_timers (QuoStates *self)
{
  QuoStatesView *all = self->all;
  const QuoStatesFormat *format = &all->format;
  double strip
    = format->is_picture ? quo_states_strip_height (all, FALSE) : quo_states_brief_height (all);
  const double strips[] = { format->has_strip ? strip : 0, 0 };

  set_detail (self, QUO_DETAIL_ALL, FALSE, TRUE);
  for (guint i = 0; i < (format->is_picture ? 1 : G_N_ELEMENTS (strips)); i++)
    for (QuoStatesTimers timers = QUO_TIMERS_LARGE; timers > QUO_TIMERS_NONE; timers--)
      if (try_timers (self, timers, strips[i]))
        return TRUE;
  return FALSE;
}

gboolean
quo_states_is_same_format (const QuoStatesFormat *one, const QuoStatesFormat *other)
{
  return one->width == other->width && one->height == other->height
         && one->value_width == other->value_width && one->has_down == other->has_down
         && one->has_nodes == other->has_nodes && one->has_counts == other->has_counts
         && one->has_strip == other->has_strip && one->has_legend == other->has_legend
         && one->is_picture == other->is_picture && one->is_staged == other->is_staged
         && one->has_pauses == other->has_pauses && one->has_timers == other->has_timers
         && one->omits_timers == other->omits_timers && one->prefers_strip == other->prefers_strip;
}

/* Lays out the content for @format, unless that has been done. */
void
quo_states_lay_out (QuoStates *self, const QuoStatesFormat *format)
{
  guint best = 0, least = G_MAXUINT;
  gboolean is_laid_out = TRUE;

  for (guint i = 0; i <= self->n_machines; i++)
    {
      QuoStatesView *machine = i < self->n_machines ? self->machines[i] : self->all;

      is_laid_out &= quo_states_is_same_format (&machine->format, format);
      machine->format = *format;
    }
  if (is_laid_out || (format->has_timers && self->machines[0] == self->all && fit_timers (self)))
    return;
  self->all->timers = QUO_TIMERS_NONE;

  for (guint nth = 0; nth < 32 * QUO_N_DETAILS; nth++)
    {
      guint n_missing = attempt (self, nth);

      if (n_missing == 0)
        return;
      if (n_missing < least && (self->all->is_numbered || format->height <= 2 * TINY))
        {
          least = n_missing;
          best = nth;
        }
    }
  if (least < G_MAXUINT)
    {
      attempt (self, best);
      return;
    }
  set_detail (self, QUO_DETAIL_NONE, format->height > 2 * TINY, FALSE);
  divide (self, 0, format->width < format->height);
  for (guint i = 0; i < self->n_machines; i++)
    {
      QuoStatesGrid shape = quo_states_find_shape (self->machines[i], FALSE);

      quo_states_size_boxes (self->machines[i], 1, TRUE);
      quo_states_place_anyhow (&self->machines[i]->layout, &shape);
      quo_states_route (&self->machines[i]->layout, 0);
    }
}
