/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/search/happens-before.h"

#include <string.h>

/* One vector for each item must fit into about a gibibyte. */
#define N_ENTRIES_MAX (1u << 28)

enum { UNSEEN, OPEN, CLOSED };

/**
 * quo_happens_before_init:
 * @self: (out caller-allocates): to be cleared in any case
 * @reads: who read from whom; kept
 *
 * Returns: FALSE when there are too many sessions for so many operations
 */
gboolean
quo_happens_before_init (QuoHappensBefore   *self,
                         const QuoReadsFrom *reads)
{
  guint32 n = MAX (1, reads->n);

  *self = (QuoHappensBefore) { .reads = reads, .reader = QUO_ALL_SESSIONS };
  if ((guint64) n * reads->n_sessions > N_ENTRIES_MAX)
    return FALSE;

  self->past = g_new (guint32, (gsize) n * MAX (1, reads->n_sessions));
  self->demanded = g_new0 (guint32, n);
  self->demands = g_array_new (FALSE, FALSE, sizeof (QuoDemand));
  self->stack = g_new (guint32, n + 1);
  self->marks = g_new0 (guint8, n);
  self->cycle = g_array_new (FALSE, FALSE, sizeof (guint32));

  return TRUE;
}

void
quo_happens_before_clear (QuoHappensBefore *self)
{
  g_free (self->past);
  g_free (self->demanded);
  g_clear_pointer (&self->demands, g_array_unref);
  g_free (self->stack);
  g_free (self->marks);
  g_clear_pointer (&self->cycle, g_array_unref);
}

/**
 * quo_happens_before_begin:
 * @self: an order
 * @reader: whose reads say that a write came before them, or %QUO_ALL_SESSIONS
 *
 * Forgets all demands.
 */
void
quo_happens_before_begin (QuoHappensBefore *self,
                          guint32           reader)
{
  self->reader = reader;
  g_array_set_size (self->demands, 0);
  memset (self->demanded, 0, self->reads->n * sizeof *self->demanded);
}

/**
 * quo_happens_before_demand:
 * @self: an order
 * @from: an item
 * @to: another one, that must come after it
 * @reason: the read that demands it
 */
void
quo_happens_before_demand (QuoHappensBefore *self,
                           guint32           from,
                           guint32           to,
                           guint32           reason)
{
  QuoDemand demand = { from, self->demanded[to], reason };

  g_array_append_val (self->demands, demand);
  self->demanded[to] = self->demands->len;
}

/* What comes directly before an item, one after another.
 * Returns: an item, or %QUO_NO_ITEM when there is no further one. */
static guint32
nth_before (const QuoHappensBefore *self,
            guint32                 item,
            guint32                *edge,
            guint                  *phase)
{
  const QuoReadsFrom *reads = self->reads;
  guint32 session = reads->session[item];
  guint32 before;

  switch (*phase)
    {
    case 0:
      *phase = 1;
      before = reads->place[item] > 0
                 ? reads->items[reads->starts[session] + reads->place[item] - 1]
                 : reads->parent[session];
      if (before != QUO_NO_ITEM)
        return before;
      G_GNUC_FALLTHROUGH;
    case 1:
      *phase = 2;
      *edge = self->demanded[item];
      if (reads->writer[item] < reads->n
          && (self->reader == QUO_ALL_SESSIONS || self->reader == reads->process[item]))
        return reads->writer[item];
      G_GNUC_FALLTHROUGH;
    default:
      if (*edge == 0)
        return QUO_NO_ITEM;
      before = g_array_index (self->demands, QuoDemand, *edge - 1).from;
      *edge = g_array_index (self->demands, QuoDemand, *edge - 1).next;
      return before;
    }
}

static void
gather_past (QuoHappensBefore *self,
             guint32           item)
{
  const QuoReadsFrom *reads = self->reads;
  guint32 n = reads->n_sessions;
  guint32 *past = self->past + (gsize) item * n;
  guint32 edge = 0;
  guint phase = 0;
  guint32 before;

  memset (past, 0, n * sizeof *past);
  while ((before = nth_before (self, item, &edge, &phase)) != QUO_NO_ITEM)
    {
      const guint32 *other = self->past + (gsize) before * n;
      guint32 session = reads->session[before];

      for (guint32 i = 0; i < n; i++)
        past[i] = MAX (past[i], other[i]);
      past[session] = MAX (past[session], reads->place[before] + 1);
    }
}

/* Where the walk stands at an item of the stack. */
typedef struct
{
  guint32 edge;
  guint   phase;
} Step;

static gboolean
close_item (QuoHappensBefore *self,
            guint32           item,
            Step             *steps,
            gboolean          has_past)
{
  guint32 depth = 0;

  self->stack[0] = item;
  steps[0] = (Step) { 0, 0 };
  self->marks[item] = OPEN;
  while (TRUE)
    {
      guint32 top = self->stack[depth];
      guint32 before = nth_before (self, top, &steps[depth].edge,
                                   &steps[depth].phase);

      if (before == QUO_NO_ITEM)
        {
          self->marks[top] = CLOSED;
          if (has_past)
            gather_past (self, top);
          if (depth-- == 0)
            return TRUE;
        }
      else if (self->marks[before] == OPEN)
        {
          while (self->stack[depth] != before)
            g_array_append_val (self->cycle, self->stack[depth--]);
          g_array_append_val (self->cycle, before);
          return FALSE;
        }
      else if (self->marks[before] == UNSEEN)
        {
          self->marks[before] = OPEN;
          self->stack[++depth] = before;
          steps[depth] = (Step) { 0, 0 };
        }
    }
}

/**
 * quo_happens_before_close:
 * @self: an order
 * @has_past: whether the vectors are wanted
 *
 * Works out what comes before each item, directly or not.
 *
 * Returns: FALSE when something would have to come before itself: then the cycle has
 *   those items, each before the next
 */
gboolean
quo_happens_before_close (QuoHappensBefore *self,
                          gboolean          has_past)
{
  guint32 n = self->reads->n;
  g_autofree Step *steps = g_new (Step, MAX (1, n));

  memset (self->marks, UNSEEN, n);
  g_array_set_size (self->cycle, 0);
  for (guint32 i = 0; i < n; i++)
    if (self->marks[i] == UNSEEN && !close_item (self, i, steps, has_past))
      return FALSE;

  return TRUE;
}
