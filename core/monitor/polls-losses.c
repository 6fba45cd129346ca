/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A write is lost if the newest primary has an older value after the acknowledgement, and never has
 * the written value later. A Raft leader may have committed a write that it has not applied yet, so
 * only its final state counts.
 */

#include "monitor/polls-private.h"

#include "base/each.h"

#define APPLY_TIME_MAX QUO_SECOND

/* A state of the newest primary, up to the time at which another may have replaced it. */
typedef struct
{
  const QuoPolledState *state;
  guint node;
  QuoTime to;
  gboolean is_evidence;
} Sighting;

static const QuoTenure *
tenure_at (const QuoPolls *self, guint index)
{
  return index < self->tenures->len ? &g_array_index (self->tenures, QuoTenure, index) : NULL;
}

static void
add_sightings (const QuoPolls *self, const QuoTenure *tenure, const QuoTenure *next, GArray *all)
{
  for (guint i = tenure->state; i < self->nodes[tenure->node].states->len; i++)
    {
      const QuoPolledState *state = QUO_POLLED_STATE (self, tenure->node, i);
      Sighting sighting
        = { state, tenure->node, MIN (state->held.to, next != NULL ? next->earliest : G_MAXINT64) };

      if (sighting.to < state->asked)
        break;
      if (!state->is_primary || !state->is_answered)
        continue;
      /* The role and the values may come from separate queries of one poll. */
      sighting.is_evidence
        = self->can_discard
            ? state->role_held.from <= sighting.to && state->held.from <= state->role_held.to
            : state->is_final && sighting.to - state->held.from > APPLY_TIME_MAX;
      for (guint key = 0; key < self->n_keys; key++)
        state->values[key]->on_primary = MAX (state->values[key]->on_primary, sighting.to);
      g_array_append_val (all, sighting);
    }
}

/* Returns for each sighting the earliest settling time of @key in it or in any later one. */
static QuoTime *
find_oldest (const GArray *sightings, guint key)
{
  QuoTime *oldest = g_new (QuoTime, sightings->len + 1);

  oldest[sightings->len] = QUO_TIME_NEVER;
  for (guint i = sightings->len; i-- > 0;)
    {
      const Sighting *sighting = &g_array_index (sightings, Sighting, i);
      QuoTime settled = quo_polled_state_settled (sighting->state, key);

      oldest[i] = sighting->is_evidence ? MIN (settled, oldest[i + 1]) : oldest[i + 1];
    }

  return oldest;
}

/* Returns the index of the first sighting that lasts beyond @time. */
static guint
find_after (const GArray *sightings, QuoTime time)
{
  guint low = 0, high = sightings->len;

  while (low < high)
    {
      guint middle = (low + high) / 2;

      if (g_array_index (sightings, Sighting, middle).to <= time)
        low = middle + 1;
      else
        high = middle;
    }

  return low;
}

/* Whether @state may have its value either from a write that precedes @write or from another one. */
static gboolean
is_ambiguous (const QuoPolledState *state, const QuoPolledWrite *write)
{
  if (quo_polled_state_settled (state, write->value->key) < write->invoked)
    return FALSE;
  quo_each_pointer (const QuoPolledWrite, source, state->values[write->value->key]->writes)
    if (source->since < write->invoked)
      return TRUE;

  return FALSE;
}

/* Whether @node is the newest primary just after @time, with a value that is ambiguous. */
static gboolean
is_ambiguous_after (const GArray *sightings, guint node, QuoTime time, const QuoPolledWrite *write)
{
  guint i = find_after (sightings, time);
  const Sighting *sighting = i < sightings->len ? &g_array_index (sightings, Sighting, i) : NULL;

  return sighting != NULL && sighting->node == node && is_ambiguous (sighting->state, write);
}

/* Whether a later failover or restart may have restored an older write of a repeated value. */
static gboolean
is_hidden_by_equal_value (const QuoPolls *self,
                          const QuoPolledWrite *write,
                          const GArray *sightings)
{
  for (guint i = 1; i < self->tenures->len; i++)
    {
      const QuoTenure *tenure = &g_array_index (self->tenures, QuoTenure, i);

      if (QUO_POLLED_STATE (self, tenure->node, tenure->state)->held.from > write->invoked
          && is_ambiguous_after (sightings, tenure->node, tenure->earliest, write))
        return TRUE;
    }
  for (guint node = 0; node < self->n_nodes; node++)
    quo_each (const QuoSpell, outage, self->nodes[node].outages)
      if (outage->from > write->invoked && is_ambiguous_after (sightings, node, outage->to, write))
        return TRUE;

  return FALSE;
}

/* Whether the polls cannot tell if the next primary had the write before it was overwritten. */
static gboolean
is_hidden_by_failover (const QuoPolls *self, const QuoPolledWrite *write)
{
  const QuoTenure *tenure;
  guint index = 0;

  while ((tenure = tenure_at (self, index + 1)) != NULL && tenure->earliest <= write->acknowledged)
    index++;
  while ((tenure = tenure_at (self, index)) != NULL && tenure->node == write->node)
    index++;
  if (tenure == NULL
      || (write->value->writes->len == 1 && write->value->on_primary >= tenure->earliest))
    return FALSE;

  const QuoPolledState *first = QUO_POLLED_STATE (self, tenure->node, tenure->state);

  /* The node may have inherited this write, or a later one. */
  for (const QuoPolledState *state = first - (tenure->state > 0); state <= first; state++)
    if (quo_polled_count_invoked (state->values[write->value->key]->writes, tenure->earliest) > 0
        && quo_polled_state_settled (state, write->value->key) >= write->invoked
        && !is_ambiguous (state, write))
      return FALSE;

  return TRUE;
}

static const QuoPolledState *
last_state (const QuoPolls *self, guint node)
{
  guint n = self->nodes[node].states->len;

  return n > 0 ? QUO_POLLED_STATE (self, node, n - 1) : NULL;
}

/* Returns the newest primary, or G_MAXUINT if no poll found one. */
static guint
last_primary (const QuoPolls *self)
{
  return self->tenures->len > 0 ? tenure_at (self, self->tenures->len - 1)->node : G_MAXUINT;
}

/* Whether @node runs at the end, and neither has a final state nor is known to be silent. */
static gboolean
lacks_samples (const QuoPolls *self, guint node)
{
  const QuoPolledState *state = last_state (self, node);

  return !self->nodes[node].is_down && (state == NULL || (state->is_answered && !state->is_final));
}

/* Whether the polls fail to show that the write survived until the end. Any running node without a
 * final state may have taken over, unless it is known to be silent while the primary still leads. */
static gboolean
is_unconfirmed (const QuoPolls *self, const QuoPolledWrite *write)
{
  if (self->tenures->len == 0)
    return TRUE;

  const QuoPolledState *primary = last_state (self, last_primary (self));
  gboolean still_leads = primary->is_final && primary->is_primary;

  for (guint node = 0; node < self->n_nodes; node++)
    if (lacks_samples (self, node)
        || !(still_leads || self->nodes[node].is_down || last_state (self, node)->is_final))
      return TRUE;

  return primary->is_final
         && quo_polled_state_settled (primary, write->value->key) < write->invoked;
}

/* Whether the newest primary is down at the end, while an earlier one still serves @write. */
static gboolean
outlives_successor (const QuoPolls *self, const QuoPolledWrite *write)
{
  const QuoPolledState *state = last_state (self, write->node);

  return self->nodes[last_primary (self)].is_down && state != NULL && state->is_final
         && state->is_primary
         && quo_polled_state_settled (state, write->value->key) >= write->invoked;
}

/* Returns when a sighting, from the index @first on, proves that the primary lacks @write. There
 * must be such a sighting. Also sets the time at which the write vanished. */
static QuoTime
find_absence (QuoPolledWrite *write, const GArray *sightings, guint first)
{
  const Sighting *start = &g_array_index (sightings, Sighting, first), *sighting = start;

  while (!sighting->is_evidence
         || quo_polled_state_settled (sighting->state, write->value->key) >= write->invoked)
    sighting++;

  QuoTime time = MAX (write->since, sighting->state->held.from);

  /* A primary that restarts without the write lost it in the crash. */
  write->vanished = first > 0 && start[-1].node == sighting->node
                      ? CLAMP (start[-1].to, write->since, time)
                      : time;

  return time;
}

static void
judge (const QuoPolls *self, QuoPolledWrite *write, const GArray *sightings, const QuoTime *oldest)
{
  QuoTime known = write->acknowledged != QUO_TIME_NEVER ? write->acknowledged : write->since;
  guint first = find_after (sightings, known);
  guint i = find_after (sightings, MAX (known, write->value->on_primary));

  /* The node that acknowledged the write may have become the newest primary unobserved. */
  write->is_undecided = lacks_samples (self, write->node)
                        && (last_state (self, write->node) == NULL
                            || last_state (self, write->node)->held.to < write->invoked);
  if (write->is_undecided)
    return;
  if (oldest[i] < write->invoked && !outlives_successor (self, write))
    write->discarded = find_absence (write, sightings, i);
  else if (oldest[i] < write->invoked
           || (write->value->writes->len > 1 && oldest[first] < write->invoked))
    {
      /* The write may yet survive, or its value came back from this write or from another one. */
      find_absence (write, sightings, first);
      write->is_undecided = TRUE;
    }
  else
    write->is_undecided = is_unconfirmed (self, write)
                          || is_hidden_by_equal_value (self, write, sightings)
                          || (self->can_discard && is_hidden_by_failover (self, write));
}

/* Finds out which writes were discarded, whether or not they had been acknowledged. */
void
quo_polls_judge_writes (QuoPolls *self)
{
  g_autoptr (GArray) sightings = g_array_new (FALSE, FALSE, sizeof (Sighting));

  for (guint i = 0; i < self->tenures->len; i++)
    add_sightings (self, &g_array_index (self->tenures, QuoTenure, i), tenure_at (self, i + 1),
                   sightings);
  for (guint key = 0; key < self->n_keys; key++)
    {
      g_autofree QuoTime *oldest = find_oldest (sightings, key);

      quo_each_pointer (QuoPolledWrite, write, self->writes)
        if (write->value->key == key && write->since != QUO_TIME_NEVER)
          judge (self, write, sightings, oldest);
    }
}

static QuoSafetyAlert
make_alert (const QuoPolls *self, const QuoPolledWrite *write)
{
  guint primary = last_primary (self);

  return (QuoSafetyAlert){
    .kind = QUO_ALERT_LOST_WRITE,
    .spell
    = { MAX (write->acknowledged, write->is_undecided ? 0 : write->discarded), QUO_TIME_NEVER },
    .node = write->client,
    .other = primary,
    .key = self->keys[write->value->key],
    .value = write->value->name,
    .other_value
    = primary != G_MAXUINT ? last_state (self, primary)->values[write->value->key]->name : 0,
    .acknowledged_at = write->acknowledged,
  };
}

/* Appends a QuoSafetyAlert for each acknowledged write that was discarded. */
QuoUnchecked
quo_polls_find_losses (const QuoPolls *self, GArray *alerts)
{
  QuoUnchecked unchecked = { 0 };

  quo_each_pointer (const QuoPolledWrite, write, self->writes)
    if (write->acknowledged != QUO_TIME_NEVER
        && (write->is_undecided || write->discarded != QUO_TIME_NEVER))
      {
        QuoSafetyAlert alert = make_alert (self, write);

        if (!write->is_undecided)
          g_array_append_val (alerts, alert);
        else if (unchecked.n_undecided++ < QUO_UNDECIDED_LISTED)
          unchecked.undecided[unchecked.n_undecided - 1] = alert;
      }

  return unchecked;
}
