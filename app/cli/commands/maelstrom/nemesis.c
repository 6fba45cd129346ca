/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The partition nemesis, as actions of a script. As in Jepsen, the first partition begins at
 * once, and the time between two steps is uniform from zero to twice the interval. The engine
 * postpones it until the handshake has ended.
 */

#include "cli/commands/maelstrom/maelstrom.h"

#include "base/random.h"
#include "explore/variant.h"
#include "scenario/form.h"
#include "json/members.h"

typedef enum
{
  SHAPE_ONE,            /* a single node is isolated */
  SHAPE_MAJORITY,       /* the cluster is split in half */
  SHAPE_RING,           /* each node hears a different majority */
  SHAPE_MINORITY_THIRD, /* less than a third of the nodes is split off */
  N_SHAPES
} Shape;

typedef struct
{
  QuoJson *script;
  const char **nodes; /* in a random order */
  guint n_nodes;
  QuoTime at;
  QuoTime lasts; /* or QUO_TIME_NEVER */
} Partition;

/* Takes @action. */
static void
add_action (const Partition *self, QuoJson *action)
{
  if (self->lasts != QUO_TIME_NEVER)
    quo_json_add (action, "lasts", quo_json_new_time (self->lasts));
  quo_json_append (self->script, action);
}

static void
add_split (const Partition *self, guint n_minority)
{
  QuoJson *action = quo_variant_action (self->at, "partition");
  QuoJson *groups = quo_json_new_array ();
  QuoJson *sides[] = { quo_json_new_array (), quo_json_new_array () };

  for (guint i = 0; i < self->n_nodes; i++)
    quo_json_append (sides[i >= n_minority], quo_json_new_string (self->nodes[i]));
  quo_json_append (groups, sides[0]);
  quo_json_append (groups, sides[1]);
  quo_json_add (action, "groups", groups);
  add_action (self, action);
}

static void
add_cut (const Partition *self, guint from, guint to, gboolean is_one_way)
{
  QuoJson *action = quo_variant_action (self->at, "cut");

  quo_json_add_text (action, "from", self->nodes[from]);
  quo_json_add_text (action, "to", self->nodes[to]);
  if (is_one_way)
    quo_json_add (action, "one-way", quo_json_new_bool (TRUE));
  add_action (self, action);
}

/* A node hears its nearest neighbours on a ring. Of three nodes, each hears only its
 * predecessor. */
static void
add_ring (const Partition *self)
{
  guint n = self->n_nodes;
  guint reach = (n / 2 + 1) / 2;

  for (guint i = 0; n == 3 && i < n; i++)
    add_cut (self, (i + 1) % n, i, TRUE);
  for (guint i = 0; i < n; i++)
    for (guint k = i + 1; k < n; k++)
      if (MIN (k - i, n - (k - i)) > reach)
        add_cut (self, i, k, FALSE);
}

static void
add_partition (const Partition *self, QuoStream *dice)
{
  guint n = self->n_nodes;
  /* In a small cluster, the last shapes would leave all links up. */
  guint n_shapes = MIN (n, (guint) N_SHAPES);
  Shape shape = (Shape) quo_stream_bounded (dice, n_shapes);

  for (guint i = n; i > 1; i--)
    {
      guint other = (guint) quo_stream_bounded (dice, i);
      const char *name = self->nodes[other];

      self->nodes[other] = self->nodes[i - 1];
      self->nodes[i - 1] = name;
    }
  if (shape == SHAPE_RING)
    add_ring (self);
  else if (shape == SHAPE_ONE)
    add_split (self, 1);
  else
    add_split (self, shape == SHAPE_MAJORITY ? n / 2 : (n - 1) / 3);
}

static QuoTime
draw_interval (const QuoMaelstromTest *self, QuoStream *dice)
{
  guint64 n_steps = (guint64) (2 * self->nemesis_interval / QUO_MILLISECOND);

  return (QuoTime) (1 + quo_stream_bounded (dice, n_steps)) * QUO_MILLISECOND;
}

/* Returns the script. At the time limit, a partition heals only if final reads follow. The script
 * ends early once it has too many actions, because the scenario reader will reject it anyway. */
QuoJson *
quo_maelstrom_partitions (const QuoMaelstromTest *self, guint64 seed)
{
  QuoStream dice = { quo_stream_key (seed, 1, 0, 0), 0 };
  g_autofree const char **nodes
    = g_memdup2 (self->nodes->pdata, self->nodes->len * sizeof (char *));
  Partition partition = { quo_json_new_array (), nodes, self->nodes->len, 0, 0 };

  while (self->has_partitions && self->nodes->len > 1 && partition.at < self->time_limit
         && quo_json_length (partition.script) <= QUO_MAX_ACTIONS)
    {
      QuoTime lasts = draw_interval (self, &dice);
      QuoTime rest = self->time_limit - partition.at;

      partition.lasts
        = lasts < rest || self->workload->final_time > 0 ? MIN (lasts, rest) : QUO_TIME_NEVER;
      add_partition (&partition, &dice);
      partition.at += lasts + draw_interval (self, &dice);
    }

  return partition.script;
}
