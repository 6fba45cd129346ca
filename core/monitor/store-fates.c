/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Judges the writes of a protocol without leaders by the stores and hints. A replica that is down
 * counts with what it had.
 *
 * A write survives if a node holds it, or holds a write that overwrote it and did not complete
 * before it began. A write that no replica ever stored survives if the replicas preferred such a
 * write, and if such a write survives. It is undecided if its copies cannot be told from others.
 *
 * A protocol that promises causal consistency does not promise the order of real time. There, the
 * surviving write may also have completed earlier, unless it causally precedes the other.
 */

#include "monitor/monitor-private.h"

#include "base/each.h"
#include "contract/meaning.h"
#include "monitor/precedence.h"

/* The mark of a value is the event that acknowledged it, plus 2 to make room for these. */
#define MARK_NONE    0
#define MARK_INITIAL 1
#define MARK_UNKNOWN G_MAXUINT32

typedef struct
{
  guint index;
  guint32 mark;
} Marked;

typedef struct
{
  QuoMonitor *monitor;
  gboolean is_causal;
  QuoMap calls;  /* of a causal protocol, by their returns */
  QuoMap ends;   /* by value: its mark */
  QuoMap best;   /* by key: the highest mark among its survivors */
  QuoMap newest; /* by key: the highest mark among the first @n_stored stored values */
  guint n_stored;
  guint32 *marks; /* by value: the highest mark among the survivors that descend from it */
  guint32 *gone;  /* by value without survivors: when it and all that overwrote it were gone */
} Search;

static const QuoStoredValue *
value_at (const Search *self, guint index)
{
  return &g_array_index (self->monitor->lineage.values, QuoStoredValue, index);
}

static guint
index_of (const Search *self, const QuoWrite *write)
{
  return (guint) quo_map_get (&self->monitor->lineage.by_call, write->call);
}

/* A value that no client wrote, such as a list of siblings, may contain any write. */
static guint32
mark_of (const Search *self, guint index)
{
  guint32 mark = (guint32) quo_map_get (&self->ends, index);

  if (value_at (self, index)->is_merged)
    return MARK_UNKNOWN;
  if (mark != MARK_NONE)
    return mark;

  return value_at (self, index)->is_initial ? MARK_INITIAL : MARK_UNKNOWN;
}

static void
raise_mark (const Search *self, QuoMap *by_key, guint index)
{
  gint64 key = value_at (self, index)->key;

  quo_map_set (by_key, key, MAX (mark_of (self, index), quo_map_get (by_key, key)));
}

static int
compare_marked (gconstpointer a, gconstpointer b)
{
  guint32 x = ((const Marked *) a)->mark, y = ((const Marked *) b)->mark;

  return (x < y) - (x > y);
}

/* Returns for each value the highest mark among the @sources that descend from it. */
static guint32 *
spread (const Search *self, GArray *sources)
{
  const QuoLineage *lineage = &self->monitor->lineage;
  guint32 *marks = g_new0 (guint32, MAX (1, lineage->values->len));

  g_array_sort (sources, compare_marked);
  quo_each (const Marked, source, sources)
    quo_lineage_spread (lineage, source->index, source->mark, marks);

  return marks;
}

static void
add_survivor (Search *self, GArray *survivors, guint index)
{
  g_array_append_vals (survivors, &(Marked){ index, mark_of (self, index) }, 1);
  raise_mark (self, &self->best, index);
}

static void
mark_values (Search *self, gboolean counts_absent)
{
  const QuoMonitor *monitor = self->monitor;
  g_autoptr (GArray) survivors = g_array_new (FALSE, FALSE, sizeof (Marked));
  g_autoptr (GArray) ends = g_array_new (FALSE, FALSE, sizeof (Marked));

  quo_each_pointer (const QuoStoredKey, key, monitor->contents.keys)
    for (guint i = 0; i < monitor->n_nodes; i++)
      {
        const QuoCopy *copy = &key->copies[i];
        gboolean is_held = !copy->is_blank && (copy->is_assigned || copy->has_row);

        if (is_held && (counts_absent || !monitor->contents.is_absent[i]))
          add_survivor (self, survivors, copy->index);
      }
  for (guint i = 0; i < monitor->lineage.values->len; i++)
    if (value_at (self, i)->n_hints > 0)
      add_survivor (self, survivors, i);
  self->marks = spread (self, survivors);

  /* Being overwritten is no loss, so a write is only lost with the last of its successors. */
  for (guint i = 0; i < monitor->lineage.values->len; i++)
    if (self->marks[i] == MARK_NONE)
      g_array_append_vals (ends, &(Marked){ i, value_at (self, i)->dropped }, 1);
  self->gone = spread (self, ends);
}

/* Returns the highest mark among the values of @key that were stored by @event. Calls must be in
 * the order of their events. */
static gint64
newest_mark (Search *self, gint64 key, guint32 event)
{
  const GArray *stored = self->monitor->lineage.stored;

  for (; self->n_stored < stored->len; self->n_stored++)
    {
      guint index = g_array_index (stored, guint, self->n_stored);

      if (value_at (self, index)->stored > event + 1)
        break;
      raise_mark (self, &self->newest, index);
    }

  return quo_map_get (&self->newest, key);
}

/* Whether a deletion may have superseded @write, and no node has a value for its key. The loss of
 * the tombstones then has no effect that a client could observe. */
static gboolean
is_deleted (const Search *self, const QuoWrite *write)
{
  const QuoMonitor *monitor = self->monitor;
  const QuoStoredKey *key = quo_map_lookup (&monitor->contents.by_name, write->key);
  gint64 shared = quo_map_get (&monitor->lineage.indices, quo_map_pair (write->key, 0));
  guint latest = shared > 0 ? value_at (self, (guint) shared - 1)->latest : 0;

  for (guint i = 0; key != NULL && i < monitor->n_nodes; i++)
    if (key->copies[i].value != 0)
      return FALSE;

  return latest != 0 && mark_of (self, latest - 1) >= write->call + 2;
}

/* @event is when the write was acknowledged, or when its last hint was removed if that is later. */
static QuoFate
judge (Search *self, const QuoWrite *write, guint32 event)
{
  QuoMonitor *monitor = self->monitor;
  guint index = index_of (self, write);
  const QuoStoredValue *value = value_at (self, index);
  gboolean has_siblings = quo_sim_result_syntax (monitor->sim).siblings != NULL;
  guint32 since = write->call + 2;
  guint32 winner
    = value->stored != 0 ? self->marks[index] : (guint32) quo_map_get (&self->best, write->key);
  gboolean has_earlier_winner = winner > MARK_INITIAL && winner < since;
  gboolean survives;

  if (self->is_causal && has_earlier_winner && !has_siblings)
    return quo_monitor_judge_by_causality (monitor, &self->calls, write, winner - 2);
  if (value->stored != 0 || value->n_hints > 0)
    survives = self->marks[index] >= since;
  else if (quo_map_get (&self->best, write->key) < since)
    survives = FALSE;
  else if (has_siblings || value->is_merged)
    return QUO_FATE_UNDECIDED;
  else
    survives = newest_mark (self, write->key, event) >= since;

  if (!survives)
    return is_deleted (self, write) && quo_map_get (&self->best, write->key) < since
             ? QUO_FATE_UNDECIDED
             : QUO_FATE_LOST;

  return quo_map_contains (&monitor->origins.ambiguous, write->key) ? QUO_FATE_UNDECIDED
                                                                    : QUO_FATE_SURVIVES;
}

/* Sets the fate of each QuoWrite in @writes. Without @counts_absent, only live replicas count. */
void
quo_monitor_judge_by_stores (QuoMonitor *monitor, GArray *writes, gboolean counts_absent)
{
  g_autoptr (GArray) order = g_array_new (FALSE, FALSE, sizeof (Marked));
  Search self = { monitor, quo_semantics_of (quo_trace_declaration (monitor->trace))->is_causal };

  if (self.is_causal)
    quo_monitor_map_returns (monitor, &self.calls);
  for (guint i = 0; i < writes->len; i++)
    {
      const QuoWrite *write = &g_array_index (writes, QuoWrite, i);
      guint index = index_of (&self, write);
      Marked turn = { i, MAX (write->end, value_at (&self, index)->dropped) };

      quo_map_set (&self.ends, index, write->end != QUO_NO_EVENT ? write->end + 2 : MARK_UNKNOWN);
      if (write->end != QUO_NO_EVENT)
        g_array_append_val (order, turn);
    }
  mark_values (&self, counts_absent);
  g_array_sort (order, compare_marked);
  for (guint i = order->len; i > 0; i--)
    {
      const Marked *turn = &g_array_index (order, Marked, i - 1);
      QuoWrite *write = &g_array_index (writes, QuoWrite, turn->index);

      write->fate = judge (&self, write, turn->mark);
      write->lost_at = MAX (turn->mark, self.gone[index_of (&self, write)]);
    }
  quo_map_clear (&self.calls);
  quo_map_clear (&self.ends);
  quo_map_clear (&self.best);
  quo_map_clear (&self.newest);
  g_free (self.marks);
  g_free (self.gone);
}
