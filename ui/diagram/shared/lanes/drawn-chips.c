/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Selects the chips for a set of rows. Changes without a row leave a "…" chip, and the true values
 * reappear before the next drawn event of their lane. */

#include "diagram/shared/lanes/chips.h"

#include "diagram/shared/axis/fold-outline.h"

typedef struct
{
  QuoChips *chips;
  const QuoRows *rows;
  GPtrArray *skipped; /* of QuoLaneChip: the latest of each node and key, until it is drawn */
  guint32 next;       /* the first event that has not been visited */
} Selection;

static gboolean
is_same_place (gconstpointer a, gconstpointer b)
{
  const QuoLaneChip *one = a, *other = b;

  return one->node == other->node && g_str_equal (one->key, other->key);
}

static gboolean
is_same_node (gconstpointer a, gconstpointer b)
{
  return ((const QuoLaneChip *) a)->node == ((const QuoLaneChip *) b)->node;
}

static void
supersede (Selection *self, const QuoLaneChip *chip)
{
  guint i = 0;

  if (g_ptr_array_find_with_equal_func (self->skipped, chip, is_same_place, &i))
    g_ptr_array_remove_index (self->skipped, i);
}

/* Draws the skipped values of each node that has a drawn event before @end. */
static void
catch_up (Selection *self, guint32 end)
{
  for (guint32 event = self->next; self->skipped->len > 0 && event < end; event++)
    {
      event = quo_rows_next_shown (self->rows, event);
      if (event >= end)
        break;

      QuoLaneChip chip = { .node = quo_trace_node (self->chips->trace, event) };

      /* A lost message does not reach the lane. */
      for (guint i = 0;
           quo_trace_kind (self->chips->trace, event) != QUO_EVENT_LOSE
           && g_ptr_array_find_with_equal_func (self->skipped, &chip, is_same_node, &i);)
        {
          chip = *(const QuoLaneChip *) g_ptr_array_remove_index (self->skipped, i);
          chip.event = event;
          chip.is_before = TRUE;
          quo_chips_write_out (self->chips, &chip);
          g_array_append_val (self->chips->drawn, chip);
        }
    }
  self->next = MAX (self->next, end);
}

static void
skip (Selection *self, QuoLaneChip *chip)
{
  QuoLaneChip ellipsis = self->chips->ellipsis;

  ellipsis.event = chip->event;
  ellipsis.node = chip->node;
  if (!g_ptr_array_find_with_equal_func (self->skipped, chip, is_same_node, NULL))
    g_array_append_val (self->chips->drawn, ellipsis);
  supersede (self, chip);
  g_ptr_array_add (self->skipped, chip);
}

/* Takes up the @n chips of one step. */
static void
add_step (Selection *self, QuoLaneChip *chips, guint n)
{
  gboolean is_shown = quo_fold_shows_step (self->rows->fold, chips->event);

  catch_up (self, chips->event);

  gboolean follows_skip
    = g_ptr_array_find_with_equal_func (self->skipped, chips, is_same_node, NULL);

  for (guint i = 0; i < n; i++)
    if (chips[i].whole[0].kind < QUO_STORED_PENDING)
      {
        if (is_shown)
          supersede (self, &chips[i]);
        else
          skip (self, &chips[i]);
      }
  catch_up (self, chips->event + 1);
  for (guint i = 0; i < n && is_shown; i++)
    if (quo_lane_chip_matters (&chips[i], self->chips->end))
      {
        QuoLaneChip chip = chips[i];

        if (follows_skip)
          quo_chips_write_out (self->chips, &chip);
        g_array_append_val (self->chips->drawn, chip);
      }
}

/* Returns the measured QuoLaneChip of the changes that @rows draw, by event. They are valid until
 * the rows, the range or the measurements change. */
const GArray *
quo_chips_drawn (QuoChips *self, const QuoRows *rows)
{
  if (self->has_drawn && self->fold == rows->fold
      && self->n_openings == quo_fold_n_openings (rows->fold))
    return self->drawn;

  g_autoptr (GPtrArray) skipped = g_ptr_array_new ();
  Selection selection = { self, rows, skipped };
  QuoLaneChip *chips = (gpointer) self->changes->data;

  self->has_drawn = TRUE;
  self->fold = rows->fold;
  self->n_openings = quo_fold_n_openings (rows->fold);
  g_array_set_size (self->drawn, 0);
  for (guint i = 0, next = 0; i < self->changes->len && chips[i].event < self->end; i = next)
    {
      while (next < self->changes->len && chips[next].event == chips[i].event)
        next++;
      if (chips[i].event >= self->first)
        add_step (&selection, &chips[i], next - i);
    }
  catch_up (&selection, MIN (self->end, self->n_read));
  return self->drawn;
}
