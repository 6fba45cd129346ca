/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Random faults: each kind a Poisson process with dice of its own. */

#include "contract/outside.h"
#include "sim/sim-private.h"
#include "trace/annotations.h"

enum
{
  DRAW_GAP,
  DRAW_NODE,
  DRAW_OTHER,
  DRAW_LASTS,
  DRAW_AMOUNT,
  N_DRAWS
};

static const QuoChaos *
chaos_at (QuoSim *self,
          guint   index)
{
  return &g_array_index (self->config->chaos, QuoChaos, index);
}

/* Keyed by kind and time, not by position: one more entry moves no other. */
static guint64
draw (QuoSim *self,
      guint   index,
      guint   what)
{
  const QuoChaos *chaos = chaos_at (self, index);
  guint64 key = quo_stream_key (self->config->seed, QUO_STREAM_CHAOS, chaos->kind,
                                (guint64) chaos->from);

  return quo_random_at (key, (guint64) self->now * N_DRAWS + what);
}

static void
plan_next (QuoSim *self,
           guint   index,
           QuoTime from)
{
  const QuoChaos *chaos = chaos_at (self, index);
  g_autoptr (QuoDistribution) gap = NULL;
  QuoTime time;

  if (chaos->rate <= 0)
    return;
  gap = quo_distribution_new_exponential (quo_sim_gap_mean (chaos->rate));
  time = from + quo_distribution_sample (gap, draw (self, index, DRAW_GAP));
  /* A gap of 0 would strike again with the same dice for ever. */
  time = MAX (time, self->now + 1);
  if (time <= chaos->to && time < self->config->ending)
    quo_queue_push (self->queue, time, index, QUO_DUE (QUO_DUE_CHAOS, 0));
}

void
quo_chaos_init (QuoSim *self)
{
  self->outcomes.chaos = g_new0 (QuoMissReason, self->config->chaos->len);
  for (guint i = 0; i < self->config->chaos->len; i++)
    plan_next (self, i, chaos_at (self, i)->from);
}

static guint
n_listed (const QuoChaos *chaos)
{
  return chaos->nodes != NULL ? chaos->nodes->len : 0;
}

/* In recording format 1, the list only says where a fault starts: a loss or a partition
 * affects all nodes, and a cut needs two listed nodes. */
static guint
n_affected (const QuoSim   *self,
            const QuoChaos *chaos)
{
  return quo_cluster_is_format_1 (&self->cluster) ? 0 : n_listed (chaos);
}

static guint
pick (QuoSim *self,
      guint   index,
      guint   what)
{
  const QuoChaos *chaos = chaos_at (self, index);
  guint64 bits = draw (self, index, what);

  if (n_listed (chaos) > 0)
    return g_array_index (chaos->nodes, guint,
                          quo_bounded (bits, chaos->nodes->len));

  return (guint) quo_bounded (bits, self->n_nodes);
}

/* Each listed node goes to one of two sides; when all nodes are on one, the picked one
 * leaves. */
static guint32 *
split (QuoSim *self,
       guint   index)
{
  const QuoChaos *chaos = chaos_at (self, index);
  guint n_own = n_affected (self, chaos);
  guint n = n_own > 0 ? n_own : self->n_nodes;
  guint32 *groups = g_new0 (guint32, self->n_participants);
  guint64 bits = draw (self, index, DRAW_OTHER);
  guint n_away = 0;

  for (guint i = 0; i < n; i++)
    {
      guint node = n_own > 0 ? g_array_index (chaos->nodes, guint, i) : i;

      groups[node] = quo_random_at (bits, node) & 1;
    }
  for (guint i = 0; i < self->n_nodes; i++)
    n_away += groups[i];
  if (n_away == 0 || n_away == self->n_nodes)
    groups[pick (self, index, DRAW_NODE)] ^= 1;
  for (guint i = self->n_nodes; i < self->n_participants; i++)
    groups[i] = groups[self->config->clients[i - self->n_nodes].home];

  return groups;
}

static void
begin (QuoSim   *self,
       guint     index,
       QuoFault  fault)
{
  const QuoDistribution *lasts = chaos_at (self, index)->lasts;

  fault.cause = QUO_NO_EVENT;
  fault.end = lasts != NULL
              ? self->now + quo_distribution_sample (lasts, draw (self, index, DRAW_LASTS))
              : QUO_TIME_NEVER;
  quo_trace_mark_strike (self->trace, fault.end, fault.sides);
  quo_fault_begin (self, fault);
}

static QuoMissReason
stop_node (QuoSim *self,
           guint   index,
           guint   node)
{
  const QuoChaos *chaos = chaos_at (self, index);
  gboolean is_pause = chaos->kind == QUO_CHAOS_PAUSE;

  if (quo_sim_node (self, node)->life == QUO_LIFE_DOWN)
    return QUO_MISS_NODE_DOWN;
  if (is_pause && quo_sim_node (self, node)->life == QUO_LIFE_PAUSED)
    return QUO_MISS_NODE_PAUSED;
  if (chaos->max_down > 0 && self->n_down >= chaos->max_down)
    return QUO_MISS_MAX_DOWN;

  begin (self, index, (QuoFault) { is_pause ? QUO_ACTION_PAUSE : QUO_ACTION_CRASH, node });
  if (chaos->kind == QUO_CHAOS_LOSE_DISK)
    quo_disk_lose (quo_sim_node (self, node), QUO_NO_EVENT);

  return QUO_MISS_NONE;
}

/* The other end is a listed node too, unless only one is listed. */
static QuoMissReason
cut_link (QuoSim *self,
          guint   index,
          guint   from)
{
  guint to = n_affected (self, chaos_at (self, index)) == 1
             ? (guint) quo_bounded (draw (self, index, DRAW_OTHER), self->n_nodes)
             : pick (self, index, DRAW_OTHER);

  if (from == to)
    return QUO_MISS_SAME_NODE;
  begin (self, index, (QuoFault) { QUO_ACTION_CUT, from, to, .is_one_way = TRUE });

  return QUO_MISS_NONE;
}

static void
begin_loss (QuoSim *self,
            guint   index)
{
  const QuoChaos *chaos = chaos_at (self, index);
  guint n = n_affected (self, chaos);

  for (guint i = 0; i < MAX (1, n); i++)
    {
      guint node = n > 0 ? g_array_index (chaos->nodes, guint, i) : QUO_ALL_NODES;

      begin (self, index, (QuoFault) { QUO_ACTION_LOSS, node, .amount = chaos->amount });
    }
}

static QuoMissReason
strike (QuoSim *self,
        guint   index)
{
  const QuoChaos *chaos = chaos_at (self, index);
  guint node = pick (self, index, DRAW_NODE);

  switch (chaos->kind)
    {
    case QUO_CHAOS_CRASH:
    case QUO_CHAOS_LOSE_DISK:
    case QUO_CHAOS_PAUSE:
      return stop_node (self, index, node);
    case QUO_CHAOS_PARTITION:
      begin (self, index, (QuoFault) { QUO_ACTION_PARTITION, .sides = split (self, index) });
      return self->n_nodes > 1 ? QUO_MISS_NONE : QUO_MISS_ONE_SIDE;
    case QUO_CHAOS_CUT:
      return cut_link (self, index, node);
    case QUO_CHAOS_LOSS:
      begin_loss (self, index);
      break;
    case QUO_CHAOS_SKEW:
    default:
      {
        double share = 2 * quo_unit (draw (self, index, DRAW_AMOUNT)) - 1;

        quo_trace_mark_strike (self->trace, QUO_TIME_NEVER, NULL);
        quo_life_skew (self, node,
                       (QuoTime) (share * chaos->amount * (double) QUO_SECOND),
                       quo_node_drift (quo_sim_node (self, node)), QUO_NO_EVENT);
      }
      break;
    }

  return chaos->amount != 0 ? QUO_MISS_NONE : QUO_MISS_NO_CHANGE;
}

/**
 * quo_chaos_strike:
 * @self: a simulation
 * @index: of a kind of fault that comes due
 */
void
quo_chaos_strike (QuoSim *self,
                  guint   index)
{
  quo_fault_expire_due (self);
  quo_outcome_add (&self->outcomes.chaos[index], strike (self, index));
  plan_next (self, index, self->now);
}
