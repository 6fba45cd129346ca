/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The vertical lines of bent arrows, and the gaps between them. Positions are content px.
 *
 * A line stands beyond the chips that it passes. Labels and notes then keep to the gaps.
 */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "trace/lookup.h"

#include <math.h>

/* The lines on one side of a lifeline have so many positions. */
#define N_POSITIONS 3

/* Px. */
#define TURN       22.0 /* from a lifeline to the nearest line */
#define TURN_STEP  7.0
#define CHIP_CLEAR 14.0 /* from a chip to the nearest line, which leaves room for an arrowhead */
#define TEXT_CLEAR 5.0

/* The lines on one side of a lifeline whose rows overlap. They move outwards together. */
typedef struct
{
  guint32 starts[N_POSITIONS]; /* the rows in which they start, from the innermost on */
  guint n_positions;
  double chips; /* the reach of those that they pass on their lifeline */
  double limit; /* the distance to the chips of the next one, or to a cross before it */
} Bundle;

typedef struct
{
  const QuoSequenceFrame *frame;
  GArray *bundles; /* the first has no lines */
  guint *latest;   /* by side, which is twice the column, plus 1 on the right: its topmost bundle */
} BundleFinder;

/* The place of a bent arrow. */
typedef struct
{
  guint bundle, position;
} BundleSlot;

/* An arrow from before the first row comes from under the names. */
static gboolean
starts_above (guint32 departure, guint32 row)
{
  return departure < row || departure == 0;
}

static Bundle *
find_latest (const BundleFinder *finder, guint side)
{
  return &g_array_index (finder->bundles, Bundle, finder->latest[side]);
}

/* Returns NULL if no line that ends below @row passes it on @side. */
static Bundle *
find_passing (const BundleFinder *finder, guint side, guint32 row)
{
  Bundle *bundle = find_latest (finder, side);

  for (guint i = 0; i < bundle->n_positions; i++)
    if (starts_above (bundle->starts[i], row))
      return bundle;
  return NULL;
}

/* The arrows of one departure share a line. Any other takes the innermost position that is free. */
static guint
take_position (Bundle *bundle, guint32 departure, guint32 row)
{
  guint position = 0;

  for (guint i = 0; i < bundle->n_positions; i++)
    if (bundle->starts[i] == departure)
      return i;
  while (position + 1 < N_POSITIONS && bundle->starts[position] < row)
    position++;
  bundle->starts[position] = MIN (bundle->starts[position], departure);
  bundle->n_positions = MAX (bundle->n_positions, position + 1);
  return position;
}

/* Returns how far from its sender the arrow of @row is lost, or else the distance of two
 * lifelines. */
static double
measure_loss (const QuoSequenceFrame *frame, guint32 row)
{
  const QuoSequence *self = frame->self;
  const QuoRowItem *item = &self->items[row];
  QuoArrow arrow;

  if (item->kind != QUO_ROW_MESSAGE || item->from == item->to
      || quo_trace_kind (self->trace, self->list.at[row].event) != QUO_EVENT_LOSE)
    return frame->spacing;
  quo_sequence_level_arrow (frame, row, &arrow);
  return fabsf (arrow.mark.to.x - arrow.mark.from.x);
}

/* A statement's arrow turns beside its receiver, and any other beside its sender. */
static BundleSlot
add_line (BundleFinder *finder, guint32 row)
{
  const QuoSequence *self = finder->frame->self;
  const QuoRowItem *item = &self->items[row];
  guint ahead = quo_row_direction (item, self->n) > 0 ? 1 : 0;
  guint side = self->key.is_sketch && item->from != item->to ? 2 * item->to + 1 - ahead
                                                             : 2 * item->from + ahead;

  if (find_passing (finder, side, row) == NULL)
    {
      Bundle empty = { { QUO_NO_ROW, QUO_NO_ROW, QUO_NO_ROW }, .limit = finder->frame->spacing };

      finder->latest[side] = finder->bundles->len;
      g_array_append_val (finder->bundles, empty);
    }

  Bundle *bundle = find_latest (finder, side);

  bundle->limit = fmin (bundle->limit, measure_loss (finder->frame, row));
  return (BundleSlot){ finder->latest[side], take_position (bundle, item->departure, row) };
}

static void
add_chip (BundleFinder *finder, const QuoLaneChip *chip, guint32 row)
{
  const QuoSequence *self = finder->frame->self;
  guint column = self->column_of[chip->node];

  if (column == G_MAXUINT)
    return;
  for (guint side = MAX (2 * column, 1) - 1; side < MIN (2 * column + 3, 2 * self->n); side++)
    {
      Bundle *bundle = find_passing (finder, side, row);

      if (bundle != NULL && side / 2 == column)
        bundle->chips = fmax (bundle->chips, chip->breadth / 2);
      else if (bundle != NULL)
        bundle->limit = fmin (bundle->limit, finder->frame->spacing - chip->breadth / 2);
    }
}

/* If there is little room beyond the chips, the lines share it. */
static double
measure_turn (const Bundle *bundle, guint position, double spacing)
{
  double scale = fmin (spacing / (4 * TURN), 1), step = scale * TURN_STEP;
  double first = fmax (scale * TURN, bundle->chips > 0 ? bundle->chips + CHIP_CLEAR : 0);

  if (first + bundle->n_positions * step <= bundle->limit)
    return first + position * step;
  return bundle->chips
         + (position + 1) * (bundle->limit - bundle->chips) / (bundle->n_positions + 1);
}

/* Sets the turn of each bent arrow. It works upwards, so that an arrow turns into its row without
 * crossing a line that goes on. */
void
quo_sequence_place_bends (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const GArray *chips = self->key.has_chips ? quo_chips_drawn (self->chips, &frame->rows) : NULL;
  g_autoptr (GArray) bundles = g_array_new (FALSE, TRUE, sizeof (Bundle));
  g_autofree guint *latest = g_new0 (guint, 2 * self->n + 1);
  g_autofree BundleSlot *slots = g_new0 (BundleSlot, self->bent->len + 1);
  BundleFinder finder = { frame, g_array_set_size (bundles, 1), latest };
  guint n_chips = chips != NULL ? chips->len : 0, n_bent = self->bent->len;

  self->longest_bend = 0;
  if (n_bent == 0)
    return;
  for (guint32 row = self->list.n; row-- > 1;)
    {
      if (self->items[row].departure != QUO_NO_ROW)
        slots[--n_bent] = add_line (&finder, row);
      for (; n_chips > 0; n_chips--)
        {
          const QuoLaneChip *chip = &g_array_index (chips, QuoLaneChip, n_chips - 1);

          if (chip->event < self->list.at[row].event)
            break;
          if (chip->event < self->items[row].end)
            add_chip (&finder, chip, row);
        }
    }
  g_assert (n_bent == 0);
  quo_each (const QuoLaneChip, chip, chips != NULL ? self->chips->initial : NULL)
    add_chip (&finder, chip, 0);
  for (guint i = 0; i < self->bent->len; i++)
    {
      const QuoBentArrow *bent = &g_array_index (self->bent, QuoBentArrow, i);

      self->items[bent->row].turn
        = (float) measure_turn (&g_array_index (bundles, Bundle, slots[i].bundle),
                                slots[i].position, frame->spacing);
      self->longest_bend = MAX (self->longest_bend, bent->row - bent->departure);
    }
}

/* Returns where the line of the bent arrow of @item stands. */
double
quo_sequence_bend_x (const QuoSequenceFrame *frame, const QuoRowItem *item)
{
  return frame->origin + item->from * frame->spacing
         + quo_row_direction (item, frame->self->n) * (double) item->turn;
}

static int
compare_positions (gconstpointer a, gconstpointer b)
{
  double one = *(const double *) a, other = *(const double *) b;

  return (one > other) - (one < other);
}

/* Returns the lines that pass @row or end in it, from left to right, or NULL if there are none. */
static GArray *
list_lines (const QuoSequenceFrame *frame, guint32 row)
{
  const QuoSequence *self = frame->self;
  const QuoBentArrow *bent = (gconstpointer) self->bent->data;
  GArray *lines = NULL;

  for (guint i = quo_count_before (bent, self->bent->len, sizeof *bent, row);
       i < self->bent->len && bent[i].row - row <= self->longest_bend; i++)
    if (starts_above (bent[i].departure, row))
      {
        double x = quo_sequence_bend_x (frame, &self->items[bent[i].row]);

        lines = lines != NULL ? lines : g_array_new (FALSE, FALSE, sizeof x);
        g_array_append_val (lines, x);
      }
  if (lines != NULL)
    g_array_sort (lines, compare_positions);
  return lines;
}

/**
 * quo_sequence_find_gap:
 *
 * Returns: of the gaps in @row that meet @request, the nearest that has the wanted width, or else
 *   the widest; its width is not positive if there is none
 */
QuoRowGap
quo_sequence_find_gap (const QuoSequenceFrame *frame, guint32 row, const QuoRowGapRequest *request)
{
  g_autoptr (GArray) lines = frame->self->key.is_sketch ? NULL : list_lines (frame, row);
  guint n = lines != NULL ? lines->len : 0;
  QuoRowGap best = { request->x, request->x };
  double nearest = INFINITY;

  for (guint i = 0; i <= n; i++)
    {
      QuoRowGap gap = request->limits;

      if (i > 0)
        gap.left = fmax (gap.left, g_array_index (lines, double, i - 1) + TEXT_CLEAR);
      if (i < n)
        gap.right = fmin (gap.right, g_array_index (lines, double, i) - TEXT_CLEAR);

      double distance = fmax (fmax (gap.left - request->x, request->x - gap.right), 0);
      gboolean fits = quo_row_gap_width (gap) >= request->wanted;
      gboolean is_wider = nearest == INFINITY && quo_row_gap_width (gap) > quo_row_gap_width (best);

      if (distance > request->reach || !(fits ? distance < nearest : is_wider))
        continue;
      best = gap;
      nearest = fits ? distance : nearest;
    }
  return best;
}
