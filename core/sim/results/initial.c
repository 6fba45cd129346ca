/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Merges the initial states of all nodes.
 *
 * A cell is a register, one element of a set, or one replica's share of a counter. Its
 * base is the oldest state that a replica shows, provided that every replica shows one.
 * No correct read can return less. All later states are pending updates.
 */

#include "sim/results/initial.h"

#include "contract/initial-disk.h"
#include "sim/sim-private.h"

#include <string.h>

typedef struct
{
  GArray *states; /* QuoInitialState, from all nodes */
  QuoMap shown;   /* node -> position of its latest state that is not tentative */
} Cell;

typedef struct
{
  QuoSim *sim;
  QuoResultType type;
  GStringChunk *texts;  /* equal texts have the same address */
  GTree *keys;          /* key -> GTree of name -> Cell */
  gboolean *is_replica; /* by node */
  GArray *values;       /* QuoInitialValue */

  /* The base of the set or counter that is being merged. */
  GString *elements;
  guint64 sum; /* wraps around, since amounts are arbitrary */
} Merge;

static void
cell_free (gpointer data)
{
  Cell *cell = data;

  g_array_unref (cell->states);
  quo_map_clear (&cell->shown);
  g_free (cell);
}

static void
value_clear (gpointer data)
{
  QuoInitialValue *value = data;

  g_free (value->key);
  g_free (value->value);
}

static int
compare_texts (gconstpointer a, gconstpointer b, gpointer user_data)
{
  return strcmp (a, b);
}

static int
compare_versions (const QuoInitialState *a, const QuoInitialState *b)
{
  guint i = a->version[0] == b->version[0];

  return (a->version[i] > b->version[i]) - (a->version[i] < b->version[i]);
}

static int
compare_states (gconstpointer a, gconstpointer b)
{
  const QuoInitialState *x = a;
  const QuoInitialState *y = b;
  int order = compare_versions (x, y);

  if (order == 0)
    order = strcmp (x->value, y->value);

  return order != 0 ? order : (int) x->op - (int) y->op;
}

static Cell *
ensure_cell (Merge *self, const char *key, const char *name)
{
  GTree *cells = g_tree_lookup (self->keys, key);

  if (cells == NULL)
    {
      cells = g_tree_new_full (compare_texts, NULL, g_free, cell_free);
      g_tree_insert (self->keys, g_strdup (key), cells);
    }

  Cell *cell = g_tree_lookup (cells, name);

  if (cell == NULL)
    {
      cell = g_new0 (Cell, 1);
      cell->states = g_array_new (FALSE, FALSE, sizeof (QuoInitialState));
      g_tree_insert (cells, g_strdup (name), cell);
    }

  return cell;
}

static void
collect (const QuoInitialDisk *disk, const QuoInitialState *state, gpointer user_data)
{
  Merge *self = user_data;

  self->is_replica[disk->node] = disk->is_replica;
  if (state == NULL)
    return;

  gboolean is_register = state->op == QUO_OP_WRITE || state->op == QUO_OP_APPEND;
  Cell *cell = ensure_cell (self, state->key, is_register ? "" : state->value);
  QuoInitialState copy = *state;

  copy.key = g_string_chunk_insert_const (self->texts, state->key);
  copy.value = g_string_chunk_insert_const (self->texts, state->value);
  copy.item = state->op == QUO_OP_APPEND ? g_string_chunk_insert_const (self->texts, state->item)
                                         : copy.value;
  if (!state->is_tentative)
    quo_map_set (&cell->shown, disk->node, cell->states->len);
  g_array_append_val (cell->states, copy);
}

/* Replicas that show different values under the oldest version leave no base. */
static gboolean
find_base (Merge *self, const Cell *cell, QuoInitialState *ret_base)
{
  const QuoInitialState *states = &g_array_index (cell->states, QuoInitialState, 0);
  guint32 key = quo_names_lookup (self->sim->config->names, states->key);
  const QuoInitialState *base = NULL;
  gboolean is_tied = FALSE;

  for (guint node = 0; node < self->sim->n_nodes; node++)
    {
      const gint64 *position = quo_map_find (&cell->shown, node);

      if (!self->is_replica[node]
          || (position == NULL && !quo_sim_is_keeper (self->sim, node, key)))
        continue;
      if (position == NULL)
        return FALSE;

      const QuoInitialState *state = &states[*position];

      if (base == NULL || compare_versions (state, base) < 0)
        {
          base = state;
          is_tied = FALSE;
        }
      else if (compare_versions (state, base) == 0 && state->value != base->value)
        is_tied = TRUE;
    }
  if (base == NULL || is_tied)
    return FALSE;
  *ret_base = *base;

  return TRUE;
}

/* Takes ownership of @text. */
static void
add_value (Merge *self, const char *key, QuoOpKind op, char *text, gboolean is_pending)
{
  QuoInitialValue value = { g_strdup (key), text, op, is_pending };

  g_array_append_val (self->values, value);
}

static void
add_base (Merge *self, const QuoInitialState *base)
{
  if (self->type == QUO_RESULT_COUNTER)
    self->sum += (guint64) (base->op == QUO_OP_ADD ? base->version[0] : -base->version[0]);
  else if (self->type == QUO_RESULT_SET)
    quo_result_append (self->elements, base->value, ", ");
  else if (base->value[0] != '\0')
    add_value (self, base->key, base->op, g_strdup (base->value), FALSE);
}

static gboolean
merge_cell (gpointer name, gpointer data, gpointer user_data)
{
  Merge *self = user_data;
  Cell *cell = data;
  QuoInitialState base = { NULL };
  gboolean has_base = find_base (self, cell, &base);
  const QuoInitialState *previous = &base;

  if (has_base)
    add_base (self, &base);
  g_array_sort (cell->states, compare_states);
  quo_each (const QuoInitialState, state, cell->states)
    {
      if (has_base && !state->is_tentative && compare_versions (state, &base) <= 0)
        continue;
      if (self->type == QUO_RESULT_COUNTER)
        {
          gint64 amount = state->version[0] - previous->version[0];

          if (amount > 0)
            add_value (self, state->key, state->op, g_strdup_printf ("%" G_GINT64_FORMAT, amount),
                       TRUE);
        }
      else if (state->value != previous->value || state->op != previous->op)
        add_value (self, state->key, state->op, g_strdup (state->item), TRUE);
      previous = state;
    }

  return FALSE;
}

static gboolean
merge_key (gpointer key, gpointer cells, gpointer user_data)
{
  Merge *self = user_data;

  self->sum = 0;
  g_string_truncate (self->elements, 0);
  g_tree_foreach (cells, merge_cell, self);
  if (self->sum != 0)
    add_value (self, key, QUO_OP_ADD, g_strdup_printf ("%" G_GINT64_FORMAT, (gint64) self->sum),
               FALSE);
  if (self->elements->len > 0)
    add_value (self, key, QUO_OP_ADD, g_strdup_printf ("{%s}", self->elements->str), FALSE);

  return FALSE;
}

/**
 * quo_sim_initial_values:
 * @self: a simulation
 *
 * Returns: (transfer full) (element-type QuoInitialValue): at most one initial value for
 *   each key, and its pending updates, ordered by key; empty until the nodes have started
 */
GArray *
quo_sim_initial_values (QuoSim *self)
{
  GArray *values = g_array_new (FALSE, FALSE, sizeof (QuoInitialValue));

  g_array_set_clear_func (values, value_clear);
  if (!self->is_started || self->config->initial->len == 0)
    return values;

  g_autoptr (GArray) rows = g_array_copy (self->config->initial);
  g_autoptr (GStringChunk) texts = g_string_chunk_new (1024);
  g_autoptr (GTree) keys
    = g_tree_new_full (compare_texts, NULL, g_free, (GDestroyNotify) g_tree_unref);
  g_autoptr (GString) elements = g_string_new (NULL);
  g_autofree gboolean *is_replica = g_new0 (gboolean, self->n_nodes);
  Merge merge
    = { self, quo_sim_result_syntax (self).type, texts, keys, is_replica, values, elements, 0 };

  g_free (quo_initial_scan (self->config, rows, collect, &merge));
  g_tree_foreach (keys, merge_key, &merge);

  return values;
}
