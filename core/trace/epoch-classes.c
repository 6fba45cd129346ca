/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/epoch-classes.h"

#include "base/each.h"

#include <string.h>

#define CLASSES_MAX 16
#define UNASSIGNED  G_MAXUINT

typedef struct
{
  gint64 epoch;
  gboolean has_leader;
  guint class;
  GPtrArray *neighbours; /* EpochVertex */
} EpochVertex;

/* A log has had entries of one epoch at these indices. Stretches overlap where entries were
 * replaced. */
typedef struct
{
  gint64 first;
  gint64 last;
  gint64 epoch;
} EpochStretch;

struct _QuoEpochClasses
{
  guint n_classes;
  GPtrArray *vertices; /* EpochVertex */
  QuoMap by_epoch;
  QuoMap logs; /* each a GArray of EpochStretch, sorted by their last index */
  gboolean is_assigned;
};

static void
vertex_free (gpointer data)
{
  g_ptr_array_unref (((EpochVertex *) data)->neighbours);
  g_free (data);
}

/**
 * quo_epoch_classes_new:
 * @n_classes: 3 to 16
 *
 * Returns: (transfer full): classes through which epochs cycle, until some are added
 */
QuoEpochClasses *
quo_epoch_classes_new (guint n_classes)
{
  g_return_val_if_fail (n_classes >= 3 && n_classes <= CLASSES_MAX, NULL);

  QuoEpochClasses *self = g_new0 (QuoEpochClasses, 1);

  self->n_classes = n_classes;
  self->vertices = g_ptr_array_new_with_free_func (vertex_free);
  return self;
}

void
quo_epoch_classes_free (QuoEpochClasses *self)
{
  quo_map_clear_full (&self->logs, (GDestroyNotify) g_array_unref);
  quo_map_clear (&self->by_epoch);
  g_ptr_array_unref (self->vertices);
  g_free (self);
}

static EpochVertex *
ensure_vertex (QuoEpochClasses *self, gint64 epoch)
{
  EpochVertex *vertex = quo_map_lookup (&self->by_epoch, epoch);

  if (vertex != NULL)
    return vertex;
  vertex = g_new (EpochVertex, 1);
  *vertex = (EpochVertex){ epoch, .class = UNASSIGNED, .neighbours = g_ptr_array_new () };
  g_ptr_array_add (self->vertices, vertex);
  quo_map_insert (&self->by_epoch, epoch, vertex);
  self->is_assigned = FALSE;
  return vertex;
}

/* Adds an epoch that a node has. An epoch of 0 or less is ignored, here and below. */
void
quo_epoch_classes_add (QuoEpochClasses *self, gint64 epoch, gboolean has_leader)
{
  if (epoch <= 0)
    return;

  EpochVertex *vertex = ensure_vertex (self, epoch);

  if (has_leader && !vertex->has_leader)
    {
      vertex->has_leader = TRUE;
      self->is_assigned = FALSE;
    }
}

/* Makes two epochs neighbours, unless they are the same. */
void
quo_epoch_classes_separate (QuoEpochClasses *self, gint64 one, gint64 other)
{
  if (one <= 0 || other <= 0 || one == other)
    return;

  EpochVertex *earlier = ensure_vertex (self, MIN (one, other));
  EpochVertex *later = ensure_vertex (self, MAX (one, other));

  if (g_ptr_array_find (later->neighbours, earlier, NULL))
    return;
  g_ptr_array_add (later->neighbours, earlier);
  g_ptr_array_add (earlier->neighbours, later);
  self->is_assigned = FALSE;
}

static GArray *
ensure_log (QuoEpochClasses *self, guint log)
{
  if (!quo_map_contains (&self->logs, log))
    quo_map_insert (&self->logs, log, g_array_new (FALSE, FALSE, sizeof (EpochStretch)));
  return quo_map_lookup (&self->logs, log);
}

/**
 * quo_epoch_classes_add_entry:
 * @log: any number that stands for one log
 *
 * Makes @epoch a neighbour of every epoch that @log has had at @index or beside it.
 */
void
quo_epoch_classes_add_entry (QuoEpochClasses *self, guint log, gint64 index, gint64 epoch)
{
  GArray *stretches = ensure_log (self, log);
  guint n = stretches->len;

  quo_epoch_classes_add (self, epoch, TRUE);
  /* Logs change at their ends, so the search begins there. */
  for (; n > 0 && g_array_index (stretches, EpochStretch, n - 1).last >= index - 1; n--)
    if (g_array_index (stretches, EpochStretch, n - 1).first <= index + 1)
      quo_epoch_classes_separate (self, g_array_index (stretches, EpochStretch, n - 1).epoch,
                                  epoch);

  EpochStretch added = { index, index, epoch };

  for (guint i = n; i < stretches->len; i++)
    {
      EpochStretch each = g_array_index (stretches, EpochStretch, i);

      if (each.epoch == epoch && each.first <= index + 1)
        {
          added = (EpochStretch){ MIN (each.first, index), MAX (each.last, index), epoch };
          g_array_remove_index (stretches, i);
          break;
        }
    }
  while (n < stretches->len && g_array_index (stretches, EpochStretch, n).last <= added.last)
    n++;
  g_array_insert_val (stretches, n, added);
}

/* Returns a bit for each class that a neighbour has. */
static guint
find_taken (const EpochVertex *vertex)
{
  guint taken = 0;

  quo_each_pointer (const EpochVertex, neighbour, vertex->neighbours)
    if (neighbour->class != UNASSIGNED)
      taken |= 1U << neighbour->class;
  return taken;
}

static guint
find_usual_class (const QuoEpochClasses *self, gint64 epoch)
{
  g_assert (self->n_classes > 0);

  return (guint) ((epoch - 1) % self->n_classes);
}

/* Returns the first class from the usual one on that has no bit in @avoided, or UNASSIGNED. */
static guint
find_free_class (const QuoEpochClasses *self, const EpochVertex *vertex, guint avoided)
{
  for (guint i = 0; i < self->n_classes; i++)
    {
      guint class = (find_usual_class (self, vertex->epoch) + i) % self->n_classes;

      if ((avoided >> class & 1) == 0)
        return class;
    }
  return UNASSIGNED;
}

/* Moves the neighbours of @vertex out of @class. Returns whether all of them could move. */
static gboolean
vacate_class (const QuoEpochClasses *self, const EpochVertex *vertex, guint class)
{
  quo_each_pointer (EpochVertex, neighbour, vertex->neighbours)
    if (neighbour->class == class)
      {
        guint other = find_free_class (self, neighbour, find_taken (neighbour) | 1U << class);

        if (other == UNASSIGNED)
          return FALSE;
        neighbour->class = other;
      }
  return TRUE;
}

/* @recent has the bit of the previous epoch's class, and then those of the last epochs with a
 * leader, the latest first. */
static guint
choose_class (const QuoEpochClasses *self, const EpochVertex *vertex, const guint *recent)
{
  guint avoided = find_taken (vertex), class = find_free_class (self, vertex, avoided);

  for (guint i = 0; class == UNASSIGNED && i < self->n_classes; i++)
    if (vacate_class (self, vertex, i))
      return i;
  if (class == UNASSIGNED)
    return find_usual_class (self, vertex->epoch);
  for (guint i = 0; i < self->n_classes - 1; i++)
    if (find_free_class (self, vertex, avoided | recent[i]) != UNASSIGNED)
      avoided |= recent[i];
  return find_free_class (self, vertex, avoided);
}

static int
compare_epochs (gconstpointer a, gconstpointer b)
{
  gint64 one = (*(EpochVertex *const *) a)->epoch, other = (*(EpochVertex *const *) b)->epoch;

  return (one > other) - (one < other);
}

/**
 * quo_epoch_classes_assign:
 *
 * Chooses the classes of all that was added, in ascending order. An epoch differs from its
 * neighbours, unless they need every class. If possible, it also differs from the previous epoch,
 * and from the last ones that had a leader.
 */
void
quo_epoch_classes_assign (QuoEpochClasses *self)
{
  guint recent[CLASSES_MAX] = { 0 };

  if (self->is_assigned)
    return;
  g_ptr_array_sort (self->vertices, compare_epochs);
  quo_each_pointer (EpochVertex, vertex, self->vertices)
    vertex->class = UNASSIGNED;
  quo_each_pointer (EpochVertex, vertex, self->vertices)
    {
      vertex->class = choose_class (self, vertex, recent);
      recent[0] = 1U << vertex->class;
      if (vertex->has_leader)
        memmove (recent + 1, recent, sizeof recent - sizeof *recent);
    }
  self->is_assigned = TRUE;
}

/* Returns the class of @epoch, from 0, as of the last quo_epoch_classes_assign(). */
guint
quo_epoch_classes_get (const QuoEpochClasses *self, gint64 epoch)
{
  const EpochVertex *vertex = quo_map_lookup (&self->by_epoch, epoch);

  return vertex != NULL && vertex->class != UNASSIGNED ? vertex->class
                                                       : find_usual_class (self, epoch);
}
