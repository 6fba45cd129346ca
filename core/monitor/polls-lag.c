/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The lag of a polled node, in client writes. If a node lacks a write at a poll, it also lacked
 * that write before. Each state therefore stands for the time up to its last question.
 */

#include "monitor/polls-private.h"

#include "base/each.h"

/* A longer time between two polls is a gap, and not merely the resolution of polling. */
#define GAP_MIN (250 * QUO_MILLISECOND)

typedef enum
{
  CHANGE_STATE,
  CHANGE_APPEARS,
  CHANGE_DISCARDED,
  CHANGE_LEAVES,
  CHANGE_RETURNS
} ChangeKind;

typedef struct
{
  QuoTime time;
  ChangeKind kind;
  gconstpointer subject; /* a QuoPolledState, which may be NULL, or a QuoPolledWrite */
  QuoTime blind_until;   /* the node may have received the writes that were invoked until then, */
  QuoTime stalled_since; /* unless it has lacked a write to the same key since before this time */
} Change;

typedef struct
{
  GPtrArray *existing; /* QuoPolledWrite, by invocation */
  QuoTime settled;     /* the node lacks the writes that were invoked later */
  QuoTime blind_until;
  QuoTime since;
  guint n_missing;
} KeyLag;

typedef struct
{
  const QuoPolls *polls;
  const QuoPolledState *state; /* NULL: nothing is known */
  guint n_absences;
  KeyLag keys[QUO_POLLED_KEYS_MAX];
} Lag;

static void
add_change (GArray *changes, QuoTime time, ChangeKind kind, gconstpointer subject)
{
  Change change = { time, kind, subject, -1, 0 };

  if (time != QUO_TIME_NEVER)
    g_array_append_val (changes, change);
}

/* Covers the time from @before to @after, the next state that was answered or NULL. The outages in
 * that time begin at the index @first. A node that is down receives nothing, so it counts with what
 * it had. One that is merely silent lacks at least what it lacks later. */
static void
add_gap (GArray *changes,
         const QuoPolledNode *node,
         const QuoPolledState *before,
         const QuoPolledState *after,
         guint first)
{
  Change change = { before->held.to, CHANGE_STATE, before, QUO_TIME_NEVER, QUO_TIME_NEVER };

  for (guint i = first; i < node->outages->len; i++)
    {
      const QuoSpell *outage = &g_array_index (node->outages, QuoSpell, i);

      if (after != NULL && outage->to > after->asked)
        break;
      /* A write that was missing only briefly has probably arrived before the outage. */
      change.blind_until = outage->from;
      change.stalled_since = before->held.to - (outage->from - before->held.to);
      g_array_append_val (changes, change);
      change.time = outage->to;
    }
  if (before->is_final)
    g_array_append_val (changes, change);
  else
    add_change (changes, change.time, CHANGE_STATE, after);
}

static void
list_node_changes (const QuoPolledNode *node, GArray *changes)
{
  const QuoPolledState *states = (const QuoPolledState *) node->states->data;
  const QuoSpell *outages = (const QuoSpell *) node->outages->data;
  guint n = node->states->len, outage = 0;

  for (guint i = 0; i < n; i++)
    {
      guint next = i + 1;

      if (!states[i].is_answered)
        {
          add_change (changes, states[i].held.from, CHANGE_LEAVES, NULL);
          add_change (changes, next < n ? states[next].held.from : QUO_TIME_NEVER, CHANGE_RETURNS,
                      NULL);
          continue;
        }
      while (next < n && !states[next].is_answered)
        next++;
      while (outage < node->outages->len && outages[outage].to <= states[i].held.to)
        outage++;
      add_change (changes, states[i].asked, CHANGE_STATE, &states[i]);
      add_gap (changes, node, &states[i], next < n ? &states[next] : NULL, outage);
    }
  quo_each (const QuoSpell, spell, node->outages)
    {
      add_change (changes, spell->from, CHANGE_LEAVES, NULL);
      add_change (changes, spell->to, CHANGE_RETURNS, NULL);
    }
}

/* Returns for how long @node ran between @from and @to. Skips the outages that end by then. */
static QuoTime
running_time (const QuoPolledNode *node, QuoTime from, QuoTime to, guint *next)
{
  QuoTime length = to - from;

  for (; *next < node->outages->len; ++*next)
    {
      const QuoSpell *outage = &g_array_index (node->outages, QuoSpell, *next);

      length -= MAX (MIN (outage->to, to) - MAX (outage->from, from), 0);
      if (outage->to > to)
        break;
    }

  return length;
}

/* Returns the longest time for which @node ran and no poll observed it, or 0 if there is no gap. */
QuoTime
quo_polls_longest_gap (const QuoPolls *self, guint node)
{
  const QuoPolledNode *polled = &self->nodes[node];
  QuoTime from = 0, longest = 0;
  guint outage = 0;

  quo_each (const QuoPolledState, state, polled->states)
    if (state->is_answered)
      {
        QuoTime length = running_time (polled, from, state->held.from, &outage);

        longest = MAX (longest, length);
        from = MAX (state->held.from, state->held.to);
      }

  QuoTime rest = running_time (polled, from, quo_trace_end (self->trace), &outage);

  longest = MAX (longest, rest);

  return longest >= GAP_MIN || polled->states->len == 0 ? longest : 0;
}

static gboolean
exists (const QuoPolledWrite *write, QuoTime now)
{
  return write->since <= now && now < write->vanished;
}

static void
measure_key (Lag *self, guint key, QuoTime now)
{
  KeyLag *lag = &self->keys[key];

  lag->n_missing = 0;
  lag->since = QUO_TIME_NEVER;
  if (self->state == NULL)
    return;

  const QuoPolledValue *value = self->state->values[key];
  const QuoPolledWrite *own = value->writes->len == 1 ? value->writes->pdata[0] : NULL;
  const QuoPolledWrite *next = value->next != NULL ? value->next->writes->pdata[0] : NULL;

  /* A write that a deposed primary accepts does not replace the writes of its successor. */
  if (own == NULL || own->discarded > MAX (now, own->since))
    lag->settled = quo_polled_state_settled (self->state, key);

  guint first = quo_polled_count_invoked (lag->existing, MAX (lag->settled, lag->blind_until));

  lag->n_missing = lag->existing->len - first;
  if (lag->n_missing > 0)
    lag->since = ((const QuoPolledWrite *) lag->existing->pdata[first])->since;
  /* Polls of other nodes reveal the order of concurrent writes. */
  if (next != NULL && exists (next, now) && next->invoked <= lag->settled
      && next->invoked > lag->blind_until)
    {
      lag->n_missing++;
      lag->since = MIN (lag->since, next->since);
    }
}

static void
apply_state (Lag *self, const Change *change)
{
  self->state = change->subject;
  for (guint key = 0; key < self->polls->n_keys; key++)
    {
      self->keys[key].blind_until = -1;
      measure_key (self, key, change->time);
      if (change->blind_until >= 0 && self->keys[key].since >= change->stalled_since)
        {
          self->keys[key].blind_until = change->blind_until;
          measure_key (self, key, change->time);
        }
    }
}

static void
apply_write (Lag *self, const Change *change)
{
  const QuoPolledWrite *write = change->subject;
  GPtrArray *existing = self->keys[write->value->key].existing;

  g_assert (existing != NULL);

  guint index = quo_polled_count_invoked (existing, write->invoked);

  if (change->kind == CHANGE_APPEARS)
    g_ptr_array_insert (existing, (int) index, (gpointer) write);
  else
    {
      while (existing->pdata[--index] != write)
        continue;
      g_ptr_array_remove_index (existing, index);
    }
  measure_key (self, write->value->key, change->time);
}

static void
put_point (const Lag *self, QuoTime now, GArray *points)
{
  QuoLagPoint point = { now, QUO_TIME_NEVER, 0, self->n_absences > 0 };
  const QuoLagPoint *last
    = points->len > 0 ? &g_array_index (points, QuoLagPoint, points->len - 1) : NULL;

  for (guint key = 0; key < self->polls->n_keys; key++)
    {
      point.since = MIN (point.since, self->keys[key].since);
      point.n_missing += self->keys[key].n_missing;
    }
  if (last == NULL || last->since != point.since || last->n_missing != point.n_missing
      || last->is_away != point.is_away)
    g_array_append_val (points, point);
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  const Change *x = a, *y = b;

  return (x->time > y->time) - (x->time < y->time);
}

/* Appends the QuoLagPoint of each change in the lag of @node. */
void
quo_polls_measure_lag (const QuoPolls *self, guint node, GArray *points)
{
  g_autoptr (GArray) changes = g_array_new (FALSE, FALSE, sizeof (Change));
  Lag lag = { self };

  quo_each_pointer (const QuoPolledWrite, write, self->writes)
    if (write->since < write->vanished)
      {
        add_change (changes, write->since, CHANGE_APPEARS, write);
        add_change (changes, write->vanished, CHANGE_DISCARDED, write);
      }
  list_node_changes (&self->nodes[node], changes);
  /* The sort is stable. */
  g_array_sort (changes, compare_times);
  for (guint key = 0; key < self->n_keys; key++)
    lag.keys[key] = (KeyLag){ g_ptr_array_new (), -1, -1, QUO_TIME_NEVER };
  for (guint i = 0; i < changes->len; i++)
    {
      const Change *change = &g_array_index (changes, Change, i);

      if (change->kind == CHANGE_STATE)
        apply_state (&lag, change);
      else if (change->kind == CHANGE_LEAVES)
        lag.n_absences++;
      else if (change->kind == CHANGE_RETURNS)
        lag.n_absences--;
      else
        apply_write (&lag, change);
      if (i + 1 == changes->len || change[1].time != change->time)
        put_point (&lag, change->time, points);
    }
  for (guint key = 0; key < self->n_keys; key++)
    g_ptr_array_unref (lag.keys[key].existing);
}
