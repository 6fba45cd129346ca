/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the operations that a deposed primary served, including those that no poll accompanies. */

#include "monitor/polls-private.h"

#include "base/each.h"

/* Whether the primary in state @a took over before the primary in state @b. */
gboolean
quo_polled_state_is_older (const QuoPolledState *a, const QuoPolledState *b)
{
  return a->epoch != b->epoch ? a->epoch < b->epoch : a->role_held.from <= b->role_held.from;
}

/* Returns how many states of @node were known before @time. */
static guint
count_states (const QuoPolls *self, guint node, QuoTime time)
{
  guint low = 0, high = self->nodes[node].states->len;

  while (low < high)
    {
      guint middle = (low + high) / 2;

      if (QUO_POLLED_STATE (self, node, middle)->held.from < time)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

/* Returns the part of @served in which @node ran. A request to a paused node waits for the node. */
static QuoSpell
running_part (const QuoPolledNode *node, const QuoServed *served)
{
  QuoSpell part = served->spell;

  quo_each (const QuoSpell, outage, node->outages)
    if (outage->to <= served->spell.to)
      part.from = MAX (part.from, outage->to);
    else
      part.to = MIN (part.to, outage->from);

  return part;
}

/* Whether @node was still a primary older than @successor when it served the operation in @period.
 * Only a primary acknowledges a write, but a read needs a later poll that shows the same role.
 * Shortens @period if the node stepped down before the response arrived. */
static gboolean
is_still_primary (const QuoPolls *self,
                  guint node,
                  const QuoPolledState *successor,
                  gboolean is_update,
                  QuoSpell *period)
{
  guint first = count_states (self, node, period->from);

  while (first > 0 && !QUO_POLLED_STATE (self, node, first - 1)->is_answered)
    first--;
  if (first == 0)
    return FALSE;

  const QuoPolledState *last = QUO_POLLED_STATE (self, node, first - 1);

  if (!last->is_primary || !quo_polled_state_is_older (last, successor))
    return FALSE;
  for (guint i = first - 1; i < self->nodes[node].states->len; i++)
    {
      const QuoPolledState *state = QUO_POLLED_STATE (self, node, i);

      if (!state->is_answered)
        continue;
      if (!state->is_primary)
        {
          if (state->held.from < period->to)
            period->to = last->held.to;
          break;
        }
      if (state->epoch != last->epoch && !quo_polled_state_is_older (state, successor))
        return FALSE;
      if (state->held.to >= period->to || state->is_final)
        return TRUE;
      last = state;
    }

  return is_update;
}

/* Returns until when @node is known to remain the primary that it is in @state. */
static QuoTime
primary_until (const QuoPolls *self, guint node, const QuoPolledState *state)
{
  const QuoPolledNode *polled = &self->nodes[node];
  const QuoPolledState *last = QUO_POLLED_STATE (self, node, polled->states->len - 1);

  if (!last->is_primary || last->role_held.from != state->role_held.from)
    return state->role_held.to;

  return polled->is_down ? g_array_index (polled->outages, QuoSpell, polled->outages->len - 1).from
                         : QUO_TIME_NEVER;
}

/* Whether @served was invoked after the failover to the successor in @overlap, and the deposed node
 * served it as primary. If so, this sets the period of @overlap. */
static gboolean
find_period (const QuoPolls *self, const QuoServed *served, QuoLeaderOverlap *overlap)
{
  guint n = count_states (self, overlap->successor, served->spell.from);
  const QuoPolledState *successor
    = n > 0 ? QUO_POLLED_STATE (self, overlap->successor, n - 1) : NULL;

  if (successor == NULL || !successor->is_primary)
    return FALSE;

  QuoSpell period = running_part (&self->nodes[overlap->deposed], served);
  QuoTime until = primary_until (self, overlap->successor, successor);

  if (until < (served->is_update ? period.from : period.to)
      || !is_still_primary (self, overlap->deposed, successor, served->is_update, &period))
    return FALSE;
  overlap->spell = (QuoSpell){ period.from, MAX (period.from, MIN (period.to, until)) };

  return TRUE;
}

/* Appends a QuoLeaderOverlap for each operation that a deposed primary served. A deposed Raft
 * leader cannot commit, so its responses do not show its role. */
void
quo_polls_list_served_periods (const QuoPolls *self, GArray *periods)
{
  for (guint node = 0; self->can_discard && node < self->n_nodes; node++)
    quo_each (const QuoServed, served, self->nodes[node].served)
      for (guint other = 0; other < self->n_nodes; other++)
        {
          QuoLeaderOverlap overlap = { .deposed = node, .successor = other };

          if (other != node && find_period (self, served, &overlap))
            g_array_append_val (periods, overlap);
        }
}

/* Whether @node stepped down or fell silent between @from and @to. */
static gboolean
is_interrupted (const QuoPolls *self, guint node, QuoTime from, QuoTime to)
{
  guint end = count_states (self, node, to);

  for (guint i = count_states (self, node, from); i < end; i++)
    if (!QUO_POLLED_STATE (self, node, i)->is_primary)
      return TRUE;

  return FALSE;
}

/* Joins the periods of the same two primaries unless an interruption separates them. The periods
 * must be ordered by their start. */
void
quo_polls_join_overlaps (QuoPolls *self)
{
  QuoLeaderOverlap *overlaps = (QuoLeaderOverlap *) self->overlaps->data;
  g_auto (QuoMap) latest = { 0 };
  guint n = 0;

  for (guint i = 0; i < self->overlaps->len; i++)
    {
      QuoLeaderOverlap next = overlaps[i];
      gint64 pair = quo_map_pair (next.deposed, next.successor);
      gint64 number = quo_map_get (&latest, pair);
      QuoSpell *last = number > 0 ? &overlaps[number - 1].spell : NULL;

      if (last != NULL && !is_interrupted (self, next.deposed, last->to, next.spell.from)
          && !is_interrupted (self, next.successor, last->to, next.spell.from))
        last->to = MAX (last->to, next.spell.to);
      else
        {
          overlaps[n++] = next;
          quo_map_set (&latest, pair, n);
        }
    }
  g_array_set_size (self->overlaps, n);
}

/* Appends an alert for each period in which a deposed primary served an operation that was invoked
 * after the failover. */
void
quo_polls_find_split_brains (const QuoPolls *self, GArray *alerts)
{
  g_autoptr (GArray) periods = g_array_new (FALSE, FALSE, sizeof (QuoLeaderOverlap));

  quo_polls_list_served_periods (self, periods);
  quo_each (const QuoLeaderOverlap, overlap, self->overlaps)
    {
      QuoSafetyAlert alert = { QUO_ALERT_SPLIT_BRAIN, overlap->spell, overlap->deposed,
                               overlap->successor, .acknowledged_at = QUO_TIME_NEVER };

      quo_each (const QuoLeaderOverlap, period, periods)
        if (period->deposed == overlap->deposed && period->successor == overlap->successor
            && period->spell.from >= overlap->spell.from && period->spell.to <= overlap->spell.to)
          alert.acknowledged_at = MIN (alert.acknowledged_at, period->spell.to);
      if (alert.acknowledged_at != QUO_TIME_NEVER)
        g_array_append_val (alerts, alert);
    }
}
