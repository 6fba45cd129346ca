/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The lag of a polled node, in client writes. If a node lacks a write at a poll, it also lacked
 * that write before. Each state therefore stands for the time up to its last question.
 */

#include "monitor/polls-private.h"

#include "base/each.h"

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
  QuoTime blind_until;   /* a node that was up to date may have the writes invoked until then */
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
  Change change = { time, kind, subject, -1 };

  if (time != QUO_TIME_NEVER)
    g_array_append_val (changes, change);
}

/* Keeps @state in force after its last poll. */
static void
add_frozen_state (GArray *changes, const QuoPolledState *state, QuoTime blind_until)
{
  Change change = { state->held.to, CHANGE_STATE, state, blind_until };

  g_array_append_val (changes, change);
}

/* Covers the time from @before to @after, the next state that was answered or NULL. A node that is
 * down counts with what it had. One that is merely silent lacks at least what it lacks later. */
static void
add_gap (GArray *changes,
         const QuoPolledState *before,
         const QuoPolledState *after,
         const QuoSpell *outage)
{
  if (before->is_final)
    add_frozen_state (changes, before, QUO_TIME_NEVER);
  else if (outage != NULL && (after == NULL || (after > before + 1 && outage->from < after->asked)))
    add_frozen_state (changes, before, outage->from);
  else
    add_change (changes, before->held.to, CHANGE_STATE, after);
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
      add_gap (changes, &states[i], next < n ? &states[next] : NULL,
               outage < node->outages->len ? &outages[outage] : NULL);
    }
  quo_each (const QuoSpell, spell, node->outages)
    {
      add_change (changes, spell->from, CHANGE_LEAVES, NULL);
      add_change (changes, spell->to, CHANGE_RETURNS, NULL);
    }
}

static gboolean
exists (const QuoPolledWrite *write, QuoTime now)
{
  return write->since <= now && now < write->discarded;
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
      if (self->keys[key].n_missing == 0)
        self->keys[key].blind_until = change->blind_until;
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
    if (write->since < write->discarded)
      {
        add_change (changes, write->since, CHANGE_APPEARS, write);
        add_change (changes, write->discarded, CHANGE_DISCARDED, write);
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
