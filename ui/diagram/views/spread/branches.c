/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lays out the tree of first contacts without crossings. A node shares its row with the last
 * node that it informed. Each earlier one goes outside the later ones, above or below. */

#include "diagram/views/spread/spread-private.h"

typedef struct
{
  int above; /* rows that the subtree takes beside its root's */
  int below;
  gboolean has_child;
} Reach;

static guint
column_of (const QuoSpread *self, guint place)
{
  return quo_spread_column (self, quo_rounds_contact (self->rounds, place)->round);
}

static void
find_slots (QuoSpread *self, QuoSpreadPlace *places, guint n)
{
  guint depths[QUO_SPREAD_COLUMNS_MAX + 1] = { 0 };

  for (guint i = 0; i < n; i++)
    {
      guint parent = quo_rounds_contact (self->rounds, i)->parent, column = column_of (self, i);

      places[i].slot
        = parent != G_MAXUINT && column_of (self, parent) == column ? places[parent].slot + 1 : 0;
      depths[column] = MAX (depths[column], places[i].slot);
    }
  self->n_tree_columns = quo_spread_column (self, self->rounds->last) + 1;
  for (guint column = 0; column < self->n_tree_columns; column++)
    self->first_slot[column + 1] = self->first_slot[column] + depths[column] + 1;
  for (guint i = 0; i < n; i++)
    places[i].slot += self->first_slot[column_of (self, i)];
}

/* Finds each node's row relative to its parent's. Children come after their parents, so going
 * backwards completes a subtree before it is attached. */
static void
find_offsets (QuoSpread *self, QuoSpreadPlace *places, Reach *reaches, guint n)
{
  for (guint i = n; i-- > 0;)
    {
      guint parent = quo_rounds_contact (self->rounds, i)->parent;

      places[i].row = 0;
      if (parent == G_MAXUINT)
        continue;

      Reach *around = &reaches[parent];

      if (around->has_child)
        places[i].row = around->above < around->below ? -(around->above + 1 + reaches[i].below)
                                                      : around->below + 1 + reaches[i].above;
      around->has_child = TRUE;
      around->above = MAX (around->above, reaches[i].above - places[i].row);
      around->below = MAX (around->below, reaches[i].below + places[i].row);
    }
}

/* Places the whole columns among the first @n contacts. */
static void
place_contacts (QuoSpread *self, guint n)
{
  int n_rows = 0;

  while (n > 0 && n < self->rounds->contacts->len && column_of (self, n - 1) == column_of (self, n))
    n--;
  g_array_set_size (self->places, n);

  QuoSpreadPlace *places = (gpointer) self->places->data;
  g_autofree Reach *reaches = g_new0 (Reach, n + 1);

  find_slots (self, places, n);
  find_offsets (self, places, reaches, n);
  for (guint i = 0; i < n; i++)
    {
      guint parent = quo_rounds_contact (self->rounds, i)->parent;

      places[i].row += parent != G_MAXUINT ? places[parent].row : n_rows + reaches[i].above;
      if (parent == G_MAXUINT)
        n_rows = places[i].row + reaches[i].below + 1;
    }
  self->n_rows = (guint) n_rows;
}

/* Places as many whole columns as fit into the rows. */
void
quo_spread_place_tree (QuoSpread *self)
{
  place_contacts (self, MIN (self->rounds->contacts->len, QUO_SPREAD_PLACES_MAX));
  while (self->n_rows > self->rows_max && self->places->len > 0)
    place_contacts (self, self->places->len - 1);
}
