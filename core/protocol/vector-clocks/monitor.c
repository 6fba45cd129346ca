/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor works out happened-before from the events and messages alone. It
 * counts the events of each process in an event's past, and checks the stamps
 * against that. */

#include "base/gettext.h"
#include "contract/display-names.h"
#include "contract/exercise.h"
#include "protocol/vector-clocks/clocks-private.h"

#include <inttypes.h>

typedef struct
{
  QuoVectorClock past;
  gint64         lamport;
  QuoHybridClock hybrid;
} Sending;

/* An update is an event that wrote a value. */
typedef struct
{
  QuoVectorClock past; /* includes the update */
  guint          last_full; /* the number of the latest update so far that was not
                             * blind, or 0 */
} Update;

typedef struct
{
  QuoVectorClock past;    /* these three belong to the latest event */
  gint64         lamport;
  QuoHybridClock hybrid;
  GArray        *sendings; /* Sending; number n is at n - 1 */
  GArray        *updates;  /* Update; number n is at n - 1 */
} History;

static void
history_free (gpointer data)
{
  History *self = data;

  quo_each (Sending, sending, self->sendings)
    quo_vector_clock_clear (&sending->past);
  quo_each (Update, update, self->updates)
    quo_vector_clock_clear (&update->past);
  quo_vector_clock_clear (&self->past);
  g_array_unref (self->sendings);
  g_array_unref (self->updates);
  g_free (self);
}

static History *
history_of (QuoCluster     *cluster,
            QuoClocksGhost *ghost,
            guint           node)
{
  if (ghost->histories == NULL)
    {
      guint n_nodes = quo_cluster_n_nodes (cluster);

      ghost->histories = g_ptr_array_new_with_free_func (history_free);
      for (guint i = 0; i < n_nodes; i++)
        {
          History *self = g_new0 (History, 1);

          self->sendings = g_array_new (FALSE, TRUE, sizeof (Sending));
          self->updates = g_array_new (FALSE, TRUE, sizeof (Update));
          g_ptr_array_add (ghost->histories, self);
        }
    }

  return g_ptr_array_index (ghost->histories, node);
}

static void
remember_sending (History *self,
                  gint64   number)
{
  g_assert (number >= 1);

  /* A process with amnesia counts from 1 again. The later message replaces the
   * earlier. */
  if (number > self->sendings->len)
    g_array_set_size (self->sendings, (guint) number);

  Sending *sending = &g_array_index (self->sendings, Sending, number - 1);
  quo_vector_clock_copy (&sending->past, &self->past);
  sending->lamport = self->lamport;
  sending->hybrid = self->hybrid;
}

/* Returns the process's update number @n, from 1. */
static const Update *
update_of (const History *self,
           guint          n)
{
  g_assert (n >= 1 && n <= self->updates->len);

  return &g_array_index (self->updates, Update, n - 1);
}

static void
remember_update (History  *self,
                 gboolean  is_blind)
{
  guint n = self->updates->len;
  Update update = { QUO_VECTOR_CLOCK_INIT, n + 1 };

  if (is_blind)
    update.last_full = n > 0 ? update_of (self, n)->last_full : 0;
  quo_vector_clock_copy (&update.past, &self->past);
  g_array_append_val (self->updates, update);
}

/* A process's nth event is in every past that has n events of that process. So no
 * whole clocks are compared here. */
static QuoOrder
true_order (const History *receiver,
            guint          to,
            const Sending *sending,
            guint          from)
{
  gint64 latest = quo_vector_clock_get (&receiver->past, to);
  gint64 sent = quo_vector_clock_get (&sending->past, from);

  g_assert (from != to && sent >= 1);

  if (quo_vector_clock_get (&sending->past, to) >= latest)
    return QUO_ORDER_BEFORE;
  if (quo_vector_clock_get (&receiver->past, from) >= sent)
    return QUO_ORDER_AFTER;

  return QUO_ORDER_CONCURRENT;
}

static void
check_comparison (QuoCluster          *cluster,
                  const QuoClocksFact *fact,
                  const History       *receiver,
                  const Sending       *sending,
                  guint                node)
{
  static const char *const words[] = {
    [QUO_ORDER_BEFORE] = "before", [QUO_ORDER_AFTER] = "after",
    [QUO_ORDER_CONCURRENT] = "concurrent", [QUO_ORDER_EQUAL] = "equal"
  };
  QuoOrder order = true_order (receiver, node, sending, fact->from);

  if (fact->has_heard)
    quo_cluster_exercise (cluster, INVARIANT_COMPARISON);
  if (!fact->has_heard || fact->heard == order)
    return;

  quo_cluster_violate (cluster, INVARIANT_COMPARISON,
                       _("%s computed the order “%s” between its vector clock and the timestamp of "
                         "%s's message %" PRId64 ", but the actual causal order is “%s”"),
                       quo_cluster_label (cluster, node), quo_declared_name (words[fact->heard]),
                       quo_cluster_label (cluster, fact->from), fact->number,
                       quo_declared_name (words[order]));
}

static char *
format (QuoCluster           *cluster,
        const QuoVectorClock *clock)
{
  guint n_nodes = quo_cluster_n_nodes (cluster);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < n_nodes; i++)
    g_ptr_array_add (names, g_strdup (quo_cluster_label (cluster, i)));

  return quo_vector_clock_format (clock, (const char * const *) names->pdata,
                                  n_nodes);
}

static void
check_stamps (QuoCluster           *cluster,
              const QuoClocksState *state,
              const History        *self,
              gint64                bound,
              guint                 node)
{
  gint64 count = quo_vector_clock_get (&self->past, node);

  quo_cluster_exercise (cluster, INVARIANT_CLOCK);
  quo_cluster_exercise (cluster, INVARIANT_STRONG);
  if (state->lamport <= bound)
    quo_cluster_violate (cluster, INVARIANT_CLOCK,
                         _("event %" PRId64 " of %s has the Lamport timestamp %" PRId64 ", but "
                           "a causally earlier event has %" PRId64),
                         count, quo_cluster_label (cluster, node), state->lamport,
                         bound);

  if (quo_vector_clock_compare (&state->clock, &self->past) != QUO_ORDER_EQUAL)
    {
      g_autofree char *stamp = format (cluster, &state->clock);
      g_autofree char *past = format (cluster, &self->past);

      quo_cluster_violate (cluster, INVARIANT_STRONG,
                           _("event %" PRId64 " of %s has the vector timestamp %s, but its "
                             "causal past is %s"),
                           count, quo_cluster_label (cluster, node), stamp, past);
    }
}

static gboolean
is_later (const QuoHybridClock *a,
          const QuoHybridClock *b)
{
  if (a->time != b->time)
    return a->time > b->time;

  return a->counter > b->counter;
}

static void
check_hybrid (QuoCluster           *cluster,
              QuoClocksGhost       *self,
              const QuoClocksState *state,
              const QuoHybridClock *before,
              guint                 node)
{
  quo_cluster_exercise (cluster, INVARIANT_HYBRID);
  quo_cluster_exercise (cluster, INVARIANT_HYBRID_BOUND);
  self->physical_max = MAX (self->physical_max, state->physical);
  if (state->hybrid.time > self->physical_max)
    {
      g_autofree char *stamp = quo_hybrid_clock_format (&state->hybrid);

      quo_cluster_violate (cluster, INVARIANT_HYBRID_BOUND,
                           _("%s assigned the hybrid timestamp %s, which is ahead of every "
                             "physical clock in its causal past"),
                           quo_cluster_label (cluster, node), stamp);
    }
  else if (before->time + before->counter > 0 && !is_later (&state->hybrid, before))
    {
      g_autofree char *old = quo_hybrid_clock_format (before);
      g_autofree char *stamp = quo_hybrid_clock_format (&state->hybrid);

      quo_cluster_violate (cluster, INVARIANT_HYBRID,
                           _("%s assigned the hybrid timestamp %s, but a causally earlier event "
                             "has %s"),
                           quo_cluster_label (cluster, node), stamp, old);
    }
}

/* Returns how many of a process's updates are in @past. */
static guint
n_known_updates (const History        *writer,
                 guint                 process,
                 const QuoVectorClock *past)
{
  gint64 count = quo_vector_clock_get (past, process);
  guint low = 0;
  guint high = writer->updates->len;

  while (low < high)
    {
      guint middle = (low + high) / 2;
      const Update *update = &g_array_index (writer->updates, Update, middle);

      if (quo_vector_clock_get (&update->past, process) <= count)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

/* An update is overwritten if it is in the past of a known update that is not blind.
 * The latest such update of each process has the largest past, so only that is
 * checked. */
static gboolean
is_overwritten (QuoCluster           *cluster,
                QuoClocksGhost       *self,
                const QuoVectorClock *past,
                const Update         *update,
                guint                 process)
{
  gint64 count = quo_vector_clock_get (&update->past, process);

  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    {
      const History *writer = history_of (cluster, self, i);
      guint n = i != process ? n_known_updates (writer, i, past) : 0;
      guint full = n > 0 ? update_of (writer, n)->last_full : 0;

      if (full > 0
          && quo_vector_clock_get (&update_of (writer, full)->past, process) >= count)
        return TRUE;
    }

  return FALSE;
}

static void
check_value (QuoCluster           *cluster,
             const QuoClocksState *state,
             guint                 node,
             guint                 process,
             guint                 n,
             gboolean              stands)
{
  quo_cluster_exercise (cluster, INVARIANT_SIBLINGS);
  if (quo_clocks_holds (state, process, n) == stands)
    return;

  quo_cluster_violate (cluster, INVARIANT_SIBLINGS,
                       stands
                       ? _("%s lost the value of update %u from %s, although it has received no "
                           "update that overwrites that value")
                       : _("%s still holds the value of update %u from %s, although that value was "
                           "overwritten"),
                       quo_cluster_label (cluster, node),
                       n, quo_cluster_label (cluster, process));
}

/* Only a process's last update that was not blind, and those after it, can stand. */
static void
check_siblings (QuoCluster           *cluster,
                QuoClocksGhost       *self,
                const QuoClocksState *state,
                const QuoVectorClock *past,
                guint                 node)
{
  guint n_standing = 0;

  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    {
      const History *writer = history_of (cluster, self, i);
      guint n = n_known_updates (writer, i, past);

      if (n == 0)
        continue;
      for (guint u = MAX (1, update_of (writer, n)->last_full); u <= n; u++)
        {
          const Update *update = update_of (writer, u);
          gboolean stands = !is_overwritten (cluster, self, past, update, i);

          n_standing += stands;
          check_value (cluster, state, node, i, u, stands);
        }
    }

  if (quo_clocks_n_values (state) != n_standing)
    quo_cluster_violate (cluster, INVARIANT_SIBLINGS,
                         _("%s holds the wrong number of siblings: %u instead of %u"),
                         quo_cluster_label (cluster, node),
                         quo_clocks_n_values (state), n_standing);
}

void
quo_clocks_check (QuoCluster *cluster,
                  gpointer    ghost,
                  guint       node)
{
  const QuoClocksState *state = quo_cluster_state (cluster, node);
  QuoClocksGhost *self = ghost;
  guint n_facts;
  const QuoClocksFact *fact = quo_cluster_facts (cluster, QuoClocksFact, &n_facts);

  g_assert (n_facts <= 1);

  if (n_facts == 0)
    return;

  History *history = history_of (cluster, self, node);
  gint64 bound = history->lamport;
  QuoHybridClock before = history->hybrid;
  if (fact->kind == FACT_RECEIVE)
    {
      History *sender = history_of (cluster, self, fact->from);
      const Sending *sending = &g_array_index (sender->sendings, Sending,
                                               fact->number - 1);

      g_assert (fact->number >= 1 && fact->number <= sender->sendings->len);
      check_comparison (cluster, fact, history, sending, node);
      quo_vector_clock_merge (&history->past, &sending->past);
      bound = MAX (bound, sending->lamport);
      if (is_later (&sending->hybrid, &before))
        before = sending->hybrid;
    }

  quo_vector_clock_tick (&history->past, node);
  check_stamps (cluster, state, history, bound, node);
  check_hybrid (cluster, self, state, &before, node);
  history->lamport = state->lamport;
  history->hybrid = state->hybrid;
  if (fact->kind == FACT_UPDATE)
    {
      remember_update (history, fact->is_blind);
      self->n_bytes += sizeof (Update) + history->past.n_entries * sizeof (gint64);
      self->n_updates++;
    }
  if (self->n_updates > 0)
    check_siblings (cluster, self, state, &history->past, node);

  self->n_events++;
  for (guint i = 0; i < history->past.n_entries; i++)
    self->n_ordered += (double) history->past.entries[i];
  self->n_ordered -= 1.0;

  if (fact->kind == FACT_SEND)
    {
      remember_sending (history, fact->number);
      self->n_bytes += sizeof (Sending) + history->past.n_entries * sizeof (gint64);
      quo_cluster_sample (cluster, MEASURE_STAMP_ENTRIES, fact->n_entries);
    }
}

/* The concurrent pairs are all pairs less the ordered ones. An event makes an ordered
 * pair with each event in its past. */
void
quo_clocks_finish (QuoCluster *cluster,
                   gpointer    ghost)
{
  QuoClocksGhost *self = ghost;
  double n_events = (double) self->n_events;

  quo_cluster_sample (cluster, MEASURE_EVENTS, n_events);
  quo_cluster_sample (cluster, MEASURE_CONCURRENT_PAIRS,
                      n_events * (n_events - 1.0) / 2.0 - self->n_ordered);
}

void
quo_clocks_clear_ghost (gpointer ghost)
{
  QuoClocksGhost *self = ghost;

  g_clear_pointer (&self->histories, g_ptr_array_unref);
}

gsize
quo_clocks_ghost_bytes (gconstpointer ghost,
                        gsize         n_nodes)
{
  const QuoClocksGhost *self = ghost;

  return n_nodes * (sizeof (History) + 2 * QUO_CONTAINER_BYTES) + self->n_bytes;
}
