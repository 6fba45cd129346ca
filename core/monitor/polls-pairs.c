/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Compares polled nodes with each other, to find divergence and periods with two primaries. */

#include "monitor/polls-private.h"

#include "base/each.h"

/* A node is polled at least twice in this time, unless its polls are slow. */
#define TWO_POLLS (50 * QUO_MILLISECOND)

typedef enum
{
  FINDING_ABSENT,
  FINDING_POSSIBLE, /* the states may belong to different moments */
  FINDING_CERTAIN
} Finding;

typedef Finding (*CompareFunc) (const QuoPolls *polls,
                                const QuoPolledState *a,
                                const QuoPolledState *b);

/* Whether there was a moment at which both nodes were in these states. */
static gboolean
coincide (const QuoPolledInterval *a, const QuoPolledInterval *b)
{
  return a->from <= b->to && b->from <= a->to;
}

/* Whether the value of @key cannot have changed and changed back between two polls of @state
 * around @shared. Such a change requires another write of the same value. */
static gboolean
is_steady (const QuoPolledState *state, guint key, const QuoPolledInterval *shared)
{
  const GPtrArray *writes = state->values[key]->writes;
  guint n = quo_polled_count_invoked (writes, MIN (state->over, shared->to + TWO_POLLS));

  return n <= 1
         || ((const QuoPolledWrite *) writes->pdata[n - 1])->settled
              <= MAX (state->held.from, shared->from - TWO_POLLS);
}

/* Whether the nodes had their values of @key at the same time. A change that the polls missed
 * cannot explain a difference that repeated polls of both nodes show. */
static gboolean
values_coincide (const QuoPolledState *a, const QuoPolledState *b, guint key)
{
  QuoPolledInterval shared = { MAX (a->held.from, b->held.from), MIN (a->held.to, b->held.to) };

  return coincide (&a->held, &b->held)
         && (shared.to - shared.from >= TWO_POLLS
             || (is_steady (a, key, &shared) && is_steady (b, key, &shared)));
}

/* Whether @behind was asked after @ahead had answered, and still had an older value. */
static gboolean
is_behind (const QuoPolledState *behind, const QuoPolledState *ahead, guint key)
{
  const GPtrArray *writes = ahead->values[key]->writes;
  const QuoPolledWrite *first = writes->len > 0 ? writes->pdata[0] : NULL;

  return first != NULL && first->discarded == QUO_TIME_NEVER && behind->held.to >= ahead->held.from
         && quo_polled_state_settled (behind, key) < first->invoked;
}

static Finding
compare_values (const QuoPolls *self, const QuoPolledState *a, const QuoPolledState *b)
{
  Finding finding = FINDING_ABSENT;

  for (guint key = 0; a->is_answered && b->is_answered && key < self->n_keys; key++)
    if (a->values[key] != b->values[key])
      {
        if (values_coincide (a, b, key) || is_behind (a, b, key) || is_behind (b, a, key))
          return FINDING_CERTAIN;
        finding = FINDING_POSSIBLE;
      }

  return finding;
}

static Finding
compare_roles (const QuoPolls *self, const QuoPolledState *a, const QuoPolledState *b)
{
  if (!a->is_primary || !b->is_primary)
    return FINDING_ABSENT;

  return coincide (&a->role_held, &b->role_held) ? FINDING_CERTAIN : FINDING_POSSIBLE;
}

static void
close_spell (QuoLeaderOverlap *open, GArray *spells)
{
  if (open->spell.from >= 0)
    g_array_append_val (spells, *open);
  open->spell = (QuoSpell){ -1, -1 };
}

static void
extend_spell (QuoLeaderOverlap *open,
              guint older,
              const QuoPolledState *a,
              guint newer,
              const QuoPolledState *b)
{
  QuoTime from = MAX (a->held.from, b->held.from);

  if (open->spell.from < 0)
    *open = (QuoLeaderOverlap){ { from }, older, newer };
  open->spell.to
    = a->is_final && b->is_final ? QUO_TIME_NEVER : MAX (from, MIN (a->held.to, b->held.to));
}

/* Appends a QuoLeaderOverlap for each period from a certain finding to the last one before the
 * polls show its absence. */
static void
compare_pair (const QuoPolls *self, guint one, guint other, CompareFunc compare, GArray *spells)
{
  guint n = self->nodes[one].states->len, m = self->nodes[other].states->len;
  QuoLeaderOverlap open = { { -1, -1 } };

  for (guint i = 0, k = 0; i < n && k < m;)
    {
      const QuoPolledState *a = QUO_POLLED_STATE (self, one, i);
      const QuoPolledState *b = QUO_POLLED_STATE (self, other, k);
      Finding finding = compare (self, a, b);
      gboolean is_older = quo_polled_state_is_older (a, b);

      /* Promoting the deposed primary again starts another period. */
      if (finding == FINDING_ABSENT
          || (compare == compare_roles && is_older != (open.deposed == one)))
        close_spell (&open, spells);
      if (finding == FINDING_CERTAIN && is_older)
        extend_spell (&open, one, a, other, b);
      else if (finding == FINDING_CERTAIN)
        extend_spell (&open, other, b, one, a);
      if (k + 1 == m || (i + 1 < n && a[1].held.from <= b[1].held.from))
        i++;
      else
        k++;
    }
  close_spell (&open, spells);
}

static int
compare_starts (gconstpointer a, gconstpointer b)
{
  const QuoLeaderOverlap *x = a, *y = b;

  return (x->spell.from > y->spell.from) - (x->spell.from < y->spell.from);
}

static void
compare_all (const QuoPolls *self, CompareFunc compare, GArray *spells)
{
  for (guint one = 0; one < self->n_nodes; one++)
    for (guint other = one + 1; other < self->n_nodes; other++)
      compare_pair (self, one, other, compare, spells);
  g_array_sort (spells, compare_starts);
}

/* Finds the periods with two primaries, and appends a QuoSpell for each period of divergence. */
void
quo_polls_compare_nodes (QuoPolls *self, GArray *divergences)
{
  g_autoptr (GArray) pairs = g_array_new (FALSE, FALSE, sizeof (QuoLeaderOverlap));

  quo_polls_list_served_periods (self, self->overlaps);
  compare_all (self, compare_roles, self->overlaps);
  quo_polls_join_overlaps (self);
  compare_all (self, compare_values, pairs);
  quo_each (const QuoLeaderOverlap, pair, pairs)
    {
      QuoSpell *last = divergences->len > 0
                         ? &g_array_index (divergences, QuoSpell, divergences->len - 1)
                         : NULL;

      if (last != NULL && pair->spell.from <= last->to)
        last->to = MAX (last->to, pair->spell.to);
      /* Replication of any write can make one poll differ, but it cannot make two primaries. */
      else if (pair->spell.to > pair->spell.from)
        g_array_append_val (divergences, pair->spell);
    }
}

/* Returns the final value of @key on @node, and since when polls have shown it; or NULL. */
static const QuoPolledValue *
find_final (const QuoPolls *self, guint node, guint key, QuoTime *ret_since)
{
  guint n = self->nodes[node].states->len;
  const QuoPolledState *state = n > 0 ? QUO_POLLED_STATE (self, node, n - 1) : NULL;

  if (state == NULL || !state->is_final)
    return NULL;
  while (--n > 0 && state[-1].is_answered && state[-1].values[key] == state->values[key])
    state--;
  *ret_since = state->held.from;

  return state->values[key];
}

/* Appends an alert for each key that differs at the end, unchanged for longer than @threshold. */
void
quo_polls_find_divergent_keys (const QuoPolls *self, QuoTime threshold, GArray *alerts)
{
  for (guint key = 0; key < self->n_keys; key++)
    {
      QuoSafetyAlert alert = {
        QUO_ALERT_NO_CONVERGENCE, { 0, QUO_TIME_NEVER }, G_MAXUINT, G_MAXUINT, self->keys[key]
      };
      QuoTime confirmed = QUO_TIME_NEVER;

      for (guint node = 0; node < self->n_nodes; node++)
        {
          QuoTime since;
          const QuoPolledValue *value = find_final (self, node, key, &since);

          if (value == NULL)
            continue;
          alert.spell.from = MAX (alert.spell.from, since);
          confirmed
            = MIN (confirmed,
                   QUO_POLLED_STATE (self, node, self->nodes[node].states->len - 1)->held.to);
          if (alert.node == G_MAXUINT)
            {
              alert.node = node;
              alert.value = value->name;
            }
          else if (alert.other == G_MAXUINT && value->name != alert.value)
            {
              alert.other = node;
              alert.other_value = value->name;
            }
        }
      if (alert.other != G_MAXUINT && confirmed - alert.spell.from > threshold)
        g_array_append_val (alerts, alert);
    }
}
