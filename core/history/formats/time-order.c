/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Orders a history by its timestamps, instead of by the lines of its file. */

#include "history/history-private.h"
#include "history/origin.h"

/* Among the events of one time, calls have even steps and returns have odd ones. Operations that
 * touch are therefore concurrent, as far as the order within each process allows. */
typedef struct
{
  QuoTime time;
  guint32 step;
  guint32 operation;
} TimedEvent;

static gboolean
is_return (const TimedEvent *event)
{
  return event->step % 2 == 1;
}

static int
compare_events (gconstpointer a, gconstpointer b)
{
  const TimedEvent *one = a;
  const TimedEvent *other = b;

  if (one->time != other->time)
    return one->time < other->time ? -1 : 1;
  return (one->step > other->step) - (one->step < other->step);
}

/* Appends @event, but not before @latest, the previous event of its process. */
static void
append_event (GArray *events, TimedEvent *latest, TimedEvent event)
{
  if (event.time <= latest->time)
    {
      gboolean changes_kind = is_return (&event) != is_return (latest);

      event.time = latest->time;
      event.step = latest->step + (changes_kind ? 1 : 0);
    }
  *latest = event;
  g_array_append_val (events, event);
}

/* Returns the calls and returns in the order of their times. Both sorts are stable. */
static GArray *
list_events (QuoHistory *self)
{
  const QuoOperations *o = &self->operations;
  g_autoptr (GArray) calls = g_array_sized_new (FALSE, FALSE, sizeof (TimedEvent), o->n);
  g_autofree TimedEvent *latest = g_new (TimedEvent, self->processes->len);
  GArray *events = g_array_sized_new (FALSE, FALSE, sizeof (TimedEvent), 2 * o->n);

  for (guint i = 0; i < self->processes->len; i++)
    latest[i] = (TimedEvent){ .time = G_MININT64 };
  for (guint32 i = 0; i < o->n; i++)
    g_array_append_val (calls, ((TimedEvent){ o->called_at[i], 0, i }));
  g_array_sort (calls, compare_events);

  for (guint nth = 0; nth < calls->len; nth++)
    {
      TimedEvent call = g_array_index (calls, TimedEvent, nth);
      guint32 i = call.operation;

      append_event (events, &latest[o->process[i]], call);
      if (o->end[i] != QUO_RANK_NEVER)
        append_event (events, &latest[o->process[i]], (TimedEvent){ o->returned_at[i], 1, i });
    }
  g_array_sort (events, compare_events);

  return events;
}

/* Gives each operation of @sorted the position of its events as ranks, and their times.
 * @position_of: for each operation of the original, its number in @sorted */
static void
assign_ranks (QuoHistory *sorted, const GArray *events, const guint32 *position_of)
{
  QuoOperations *o = &sorted->operations;

  for (guint32 rank = 0; rank < events->len; rank++)
    {
      const TimedEvent *event = &g_array_index (events, TimedEvent, rank);
      guint32 *ranks = (guint32 *) (is_return (event) ? o->end : o->call);
      QuoTime *times = (QuoTime *) (is_return (event) ? o->returned_at : o->called_at);

      ranks[position_of[event->operation]] = rank;
      times[position_of[event->operation]] = event->time;
    }
}

/* Origins are found by rank. @order: for each operation of @sorted, its number in @self */
static GArray *
copy_origins (QuoHistory *self, QuoHistory *sorted, const guint32 *order)
{
  GArray *origins = g_array_new (FALSE, FALSE, sizeof (QuoOrigin));

  for (guint32 i = 0; i < sorted->operations.n; i++)
    {
      const QuoOrigin *origin = quo_history_origin (self, order[i]);

      if (origin == NULL)
        continue;
      g_array_append_vals (origins, origin, 1);
      g_array_index (origins, QuoOrigin, origins->len - 1).rank = sorted->operations.call[i];
    }

  return origins;
}

/**
 * quo_history_sort_by_time:
 * @self: a history with timestamps, which other threads may be reading
 *
 * A process still does one thing at a time: an event that would overlap its previous operation is
 * moved to the end of that operation.
 *
 * Returns: (transfer full): the same operations, ranked and numbered by their timestamps
 */
QuoHistory *
quo_history_sort_by_time (QuoHistory *self)
{
  g_return_val_if_fail (quo_history_has_timestamps (self), NULL);

  g_autoptr (GArray) events = list_events (self);
  g_autofree guint32 *order = g_new (guint32, self->operations.n);
  g_autofree guint32 *position_of = g_new (guint32, self->operations.n);
  guint32 n = 0;

  for (guint i = 0; i < events->len; i++)
    {
      const TimedEvent *event = &g_array_index (events, TimedEvent, i);

      if (is_return (event))
        continue;
      position_of[event->operation] = n;
      order[n++] = event->operation;
    }
  g_assert (n == self->operations.n);

  QuoHistory *sorted = quo_history_copy_operations (self, order, n);

  assign_ranks (sorted, events, position_of);
  g_clear_pointer (&sorted->lists->origins, g_array_unref);
  g_assert (sorted->operations.n == n);
  sorted->lists->origins = copy_origins (self, sorted, order);

  return sorted;
}
