/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Lays out the lanes and bars. Time is to scale if every bar then holds its label and every gap
 * holds the points that may meet in it. Otherwise only the order of invocations and responses is
 * kept, which is all that the models depend on.
 */

#include "diagram/views/checker/board-private.h"

#include "base/gettext.h"
#include "evidence/variants.h"

#include <math.h>
#include <stdlib.h>

#define MARGIN      20.0
#define AXIS        30.0
#define APART_LEAST 3.0 /* a pointer can still get between two points */
#define APART_GOOD  7.0
#define APART_MOST  12.0
#define OPEN_TAIL   16.0

static guint
add_once (guint32 *all, guint *n, guint32 one)
{
  for (guint i = 0; i < *n; i++)
    if (all[i] == one)
      return i;
  all[*n] = one;
  return (*n)++;
}

static void
add_part (QuoBoardBar *bar, QuoChipKind kind, const char *text, guint tint)
{
  bar->parts[bar->n_parts++] = (QuoChip){ .kind = kind, .text = text, .tint = tint };
}

static void
add_value (QuoBoard *self, guint32 i, guint nth, QuoValue value)
{
  QuoBoardBar *bar = &self->bars[i];
  gboolean has_tint = (value & QUO_VALUE_LIST) == 0 && self->o->outcome[i] != QUO_OUTCOME_REFUSED;

  bar->values[nth] = quo_board_value_text (self, value);
  add_part (bar, QUO_CHIP_VALUE, bar->values[nth],
            has_tint ? quo_writers_history_tint (self->writers, self->o->key[i], value) : 0);
}

static void
make_label (QuoBoard *self, guint32 i)
{
  const QuoOperations *o = self->o;
  QuoBoardBar *bar = &self->bars[i];
  QuoOperationKind kind = o->kind[i];
  gboolean has_failed = o->outcome[i] == QUO_OUTCOME_REFUSED || kind == QUO_OPERATION_DIFFERS;
  g_autofree char *key = self->n_keys > 1 ? quo_history_key_text (self->history, o->key[i]) : NULL;
  g_autofree char *verb = g_strjoin (" ",
                                     kind == QUO_OPERATION_READ     ? C_ ("operation", "read")
                                     : kind == QUO_OPERATION_WRITE  ? C_ ("operation", "write")
                                     : kind == QUO_OPERATION_REMOVE ? _ ("delete")
                                                                    : "CAS",
                                     key, NULL);

  /* TRANSLATORS: an operation, as in "failed write" or "write?" if its outcome is unknown */
  bar->verb = g_strdup_printf (has_failed                             ? _ ("failed %s")
                               : o->outcome[i] == QUO_OUTCOME_UNKNOWN ? _ ("%s?")
                                                                      : "%s",
                               verb);
  add_part (bar, QUO_CHIP_TEXT, bar->verb, 0);
  if (kind == QUO_OPERATION_CAS || kind == QUO_OPERATION_DIFFERS)
    {
      add_value (self, i, 1, o->expected[i]);
      add_part (bar, QUO_CHIP_TEXT, "⇒", 0);
    }
  /* A read that succeeded without a recorded result shows a question mark as its value. */
  if (kind == QUO_OPERATION_READ ? o->outcome[i] == QUO_OUTCOME_OK : kind != QUO_OPERATION_REMOVE)
    add_value (self, i, 0, kind == QUO_OPERATION_READ ? o->result[i] : o->argument[i]);
}

static int
compare_knots (const void *one, const void *other)
{
  const QuoBoardKnot *a = one, *b = other;

  return a->rank != b->rank ? (a->rank > b->rank) - (a->rank < b->rank) : a->is_end - b->is_end;
}

static int
compare_processes (const void *one, const void *other)
{
  guint32 a = *(const guint32 *) one, b = *(const guint32 *) other;

  return (a > b) - (a < b);
}

/* Finds what does not depend on the size: lanes, bands, labels and knots. */
void
quo_board_read (QuoBoard *self)
{
  const QuoOperations *o = self->o;
  guint n_open = 0;

  for (guint32 i = 0; i < o->n; i++)
    {
      add_once (self->lanes, &self->n_lanes, o->process[i]);
      self->bars[i].band = add_once (self->keys, &self->n_keys, o->key[i]);
      self->knots[self->n_knots++] = (QuoBoardKnot){ o->call[i], i, FALSE, o->called_at[i] };
      if (o->end[i] != QUO_RANK_NEVER)
        self->knots[self->n_knots++] = (QuoBoardKnot){ o->end[i], i, TRUE, o->returned_at[i] };
    }
  qsort (self->lanes, self->n_lanes, sizeof *self->lanes, compare_processes);
  qsort (self->knots, self->n_knots, sizeof *self->knots, compare_knots);
  for (guint32 i = 0; i < o->n; i++)
    {
      QuoBoardBar *bar = &self->bars[i];

      bar->lane = add_once (self->lanes, &self->n_lanes, o->process[i]);
      bar->next = QUO_NO_OPERATION;
      for (guint32 later = o->n - 1; later > i; later--)
        if (o->process[later] == o->process[i])
          bar->next = later;
      bar->has_rail
        = !self->is_real_time || (o->end[i] == QUO_RANK_NEVER && bar->next != QUO_NO_OPERATION);
      make_label (self, i);
    }
  for (QuoBoardKnot *knot = self->knots; knot < self->knots + self->n_knots; knot++)
    {
      if (quo_puzzle_placing (self->puzzle, knot->operation) != QUO_PLACING_NONE)
        n_open = knot->is_end ? n_open - 1 : n_open + 1;
      knot->n_points = MAX (n_open, 1);
    }
}

/* The width of the parts of a label from @from to before @to, on one line. */
double
quo_board_parts_width (QuoBoard *self, const QuoBoardBar *bar, guint from, guint to)
{
  double width = 0;

  for (guint i = from; i < to; i++)
    {
      QuoChip chip = bar->parts[i];

      chip.size = self->label_size;
      width += quo_chip_width (&chip, self->metrics) + (i > from ? 0.4 * chip.size : 0);
    }
  return width;
}

static double
label_width (QuoBoard *self, const QuoBoardBar *bar)
{
  double line = quo_board_parts_width (self, bar, self->is_stacked ? 1 : 0, bar->n_parts);

  return MAX (line, quo_board_parts_width (self, bar, 0, 1)) + self->label_size;
}

/* Places the knots: @scale px per ns apart, or more where @apart px for each point or a label
 * need it. Labels get at most @label_max px. Returns where the last knot or label ends. */
static double
place_knots (QuoBoard *self, const double *labels, double scale, double apart, double label_max)
{
  const QuoOperations *o = self->o;
  double starts[QUO_PUZZLE_OPERATIONS_MAX] = { 0 }, x = self->left + apart, end = 0;

  for (guint k = 0; k < self->n_knots; k++)
    {
      QuoBoardKnot *knot = &self->knots[k];
      guint32 i = knot->operation;

      if (k > 0)
        x += MAX (scale * (double) (knot->time - knot[-1].time), apart * knot[-1].n_points);
      if (knot->is_end)
        x = MAX (x, starts[i] + MIN (labels[i], label_max));
      for (guint32 open = 0; open < i && !knot->is_end; open++)
        if (self->bars[open].next == i && o->end[open] == QUO_RANK_NEVER)
          x = MAX (x, starts[open] + MIN (labels[open], label_max) + OPEN_TAIL);
      if (!knot->is_end)
        starts[i] = x;
      knot->x = x;
      end = MAX (end, MAX (x + apart * knot->n_points, starts[i] + MIN (labels[i], label_max)));
    }
  return end;
}

/* Whether the knots fit to scale. If so, they are placed. */
static gboolean
try_to_scale (QuoBoard *self, const double *labels)
{
  const QuoBoardKnot *first = self->knots, *last = first + self->n_knots - 1;
  gboolean has_times = FALSE;

  for (const QuoBoardKnot *knot = first; knot <= last; knot++)
    has_times |= knot->time != (QuoTime) knot->rank;
  if (!has_times || last->time <= first->time || quo_history_is_untimed (self->history)
      || quo_history_assumes (self->history, QUO_ASSUME_NO_TIMESTAMPS))
    return FALSE;

  double tail = last->is_end ? 4 * APART_GOOD * last->n_points : labels[last->operation] + 8;
  double scale
    = (self->right - self->left - APART_GOOD - tail) / (double) (last->time - first->time);

  if (scale <= 0 || place_knots (self, labels, scale, APART_GOOD, G_MAXDOUBLE) > self->right)
    return FALSE;
  /* A few px of widening cannot be seen. */
  if (last->x - first->x > scale * (double) (last->time - first->time) + 2)
    return FALSE;
  self->scale = scale;
  self->apart = APART_GOOD;
  return TRUE;
}

/* Whether the knots fit with at least @least px for each point. If so, they fill the width. */
static gboolean
try_evenly (QuoBoard *self, const double *labels, double least, double label_max)
{
  double low = least, high = self->width;

  self->apart = least;
  if (place_knots (self, labels, 0, least, label_max) > self->right)
    return FALSE;
  while (high - low > 0.01)
    {
      double middle = (low + high) / 2;

      *(place_knots (self, labels, 0, middle, label_max) <= self->right ? &low : &high) = middle;
    }
  place_knots (self, labels, 0, low, label_max);
  self->apart = MIN (low, APART_MOST);
  return TRUE;
}

/* Takes the largest labels that fit. As a last resort, they are ellipsized. */
static void
fit_knots (QuoBoard *self)
{
  double labels[QUO_PUZZLE_OPERATIONS_MAX] = { 0 };

  self->scale = 0;
  for (int size = (int) self->size; size >= 11; size--)
    for (guint n_lines = 1; n_lines <= 2; n_lines++)
      {
        if (n_lines == 2 && 2 * quo_chip_height (size) + 4 > self->bar_height)
          continue;
        self->label_size = size;
        self->is_stacked = n_lines == 2;
        for (guint32 i = 0; i < self->o->n; i++)
          labels[i] = label_width (self, &self->bars[i]);
        if (try_to_scale (self, labels)
            || try_evenly (self, labels, size > 14 ? APART_GOOD : APART_LEAST, G_MAXDOUBLE))
          return;
      }
  for (int label_max = 200; label_max >= 0; label_max -= 4)
    if (try_evenly (self, labels, APART_LEAST, label_max))
      return;
  try_evenly (self, labels, 0.1, 0);
}

static void
divide_height (QuoBoard *self)
{
  /* A band and the note above it are together about as high as a lane. */
  double room = self->height - AXIS - 8, unit = room / (self->n_lanes + 0.8 * self->n_keys);
  gboolean has_rails = FALSE;

  for (guint32 i = 0; i < self->o->n; i++)
    has_rails |= self->bars[i].has_rail;
  self->size = floor (CLAMP (unit / 3.6, 11, 18));
  self->band_height = CLAMP (0.46 * unit, quo_chip_height (self->size) + 4, 66);
  self->note_height = CLAMP (0.34 * unit, self->size + 4, 48);
  room -= self->n_keys * (self->band_height + self->note_height);
  self->lane_height = CLAMP (room / self->n_lanes, 12, 150);
  self->bar_height = CLAMP (self->lane_height * (has_rails ? 0.52 : 0.64),
                            MIN (quo_chip_height (self->size) + 4, self->lane_height - 4), 72);
  self->radius = CLAMP (self->lane_height / 8, 5, 12);
  self->top = 8 + MAX (room - self->n_lanes * self->lane_height, 0) / 2;
}

static void
fit_names (QuoBoard *self)
{
  double widest = 60;

  for (guint i = 0; i < self->n_lanes + self->n_keys; i++)
    {
      g_autofree char *name
        = i < self->n_lanes ? quo_history_process_text (self->history, self->lanes[i])
          : self->keys[i - self->n_lanes] == QUO_VALUE_NONE
            ? g_strdup (_ ("register"))
            : quo_history_key_text (self->history, self->keys[i - self->n_lanes]);

      widest
        = MAX (widest, quo_metrics_get_width (self->metrics, QUO_FONT_STRONG, self->size, name));
    }
  self->left = MIN (ceil (widest) + 2 * MARGIN, self->width / 4) + (self->width > 1200 ? 30 : 0);
  self->right = self->width - (self->width > 1200 ? 2 : 1) * MARGIN;
}

void
quo_board_lay_out (QuoBoard *self)
{
  const QuoOperations *o = self->o;
  double ends[QUO_PUZZLE_OPERATIONS_MAX] = { 0 };

  divide_height (self);
  fit_names (self);
  fit_knots (self);
  for (const QuoBoardKnot *knot = self->knots; knot < self->knots + self->n_knots; knot++)
    if (knot->is_end)
      ends[knot->operation] = knot->x;
    else
      self->bars[knot->operation].box.x = (float) knot->x;
  if (!self->is_real_time)
    self->apart = MIN (2 * self->radius + 4, (self->right - self->left) / (2 * o->n));
  for (guint32 i = 0; i < o->n; i++)
    {
      QuoBoardBar *bar = &self->bars[i];
      gboolean is_open = o->end[i] == QUO_RANK_NEVER;

      if (is_open)
        ends[i] = bar->next != QUO_NO_OPERATION ? self->bars[bar->next].box.x - self->apart / 2
                                                : self->right;
      bar->box.y = (float) (self->top + bar->lane * self->lane_height
                            + 0.25 * (self->lane_height - self->bar_height));
      bar->box.width = (float) (ends[i] - bar->box.x);
      bar->box.height = (float) self->bar_height;
      bar->low = (self->is_real_time ? bar->box.x : self->left) + self->apart / 2;
      bar->high = (self->is_real_time && !is_open ? ends[i] : self->right) - self->apart / 2;
    }
}

/* The top of a band, or for the number of bands that of the axis. */
double
quo_board_band_y (QuoBoard *self, guint band)
{
  return self->top + self->n_lanes * self->lane_height + band * self->band_height
         + MIN (band + 1, self->n_keys) * self->note_height;
}
