/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/network/sides.h"

#include "base/gettext.h"
#include "sim/consensus.h"
#include "sim/fault-spans.h"

/* The configuration that a node knew just before a crash. */
typedef struct
{
  const QuoFaultSpan *crash;
  gint64 members;
} Casualty;

struct _QuoSides
{
  QuoRun *run;
  guint n_nodes;
  Casualty *casualties; /* by node */
};

QuoSides *
quo_sides_new (QuoRun *run)
{
  QuoSides *self = g_new0 (QuoSides, 1);

  self->run = run;
  self->n_nodes = quo_trace_n_nodes (quo_run_trace (run));
  self->casualties = g_new0 (Casualty, self->n_nodes);
  return self;
}

void
quo_sides_free (QuoSides *self)
{
  g_free (self->casualties);
  g_free (self);
}

/* A crash erases the configuration that a node knows, but the node keeps its place in the cluster. */
static gint64
read_members (QuoSides *self, QuoReplay *replay, guint node)
{
  const QuoFaultSpan *crash = quo_trace_fault_at (quo_run_index (self->run), QUO_FAULT_CRASH, node,
                                                  QUO_ANYBODY, quo_replay_position (replay) - 1);
  Casualty *casualty = &self->casualties[node];

  if (crash == NULL)
    return quo_replay_members (replay, node);
  if (casualty->crash != crash)
    {
      g_autoptr (QuoReplay) earlier = quo_run_new_replay (self->run);

      quo_replay_seek (earlier, crash->begin);
      *casualty = (Casualty){ crash, quo_replay_members (earlier, node) };
    }
  return casualty->members;
}

/* Whether the configuration @members has one majority, which is that of the nodes with @is_voter. */
static gboolean
has_voters (QuoTrace *trace, gint64 members, const gboolean *is_voter)
{
  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    if (quo_trace_names_voter (trace, members, node) != is_voter[node])
      return FALSE;
  return !quo_trace_is_joint (trace, members);
}

/* Finds the nodes that are voters by their own configuration. Returns FALSE if these disagree about
 * who votes, or need two majorities. */
static gboolean
find_voters (QuoSides *self, QuoReplay *replay, gboolean *ret_is_voter)
{
  QuoTrace *trace = quo_run_trace (self->run);

  for (guint node = 0; node < self->n_nodes; node++)
    ret_is_voter[node] = quo_trace_names_voter (trace, read_members (self, replay, node), node);
  for (guint node = 0; node < self->n_nodes; node++)
    if (ret_is_voter[node] && !has_voters (trace, read_members (self, replay, node), ret_is_voter))
      return FALSE;
  return TRUE;
}

/* Returns "3 of 5" for the side of the participant @who, or NULL while a change of members leaves no
 * single majority. Crashed voters belong to their side, but are named, because it may lack a majority
 * without them. */
char *
quo_sides_describe (QuoSides *self, QuoReplay *replay, guint who)
{
  g_autofree gboolean *is_voter = g_new0 (gboolean, self->n_nodes);
  guint n_voters = 0, n = 0, n_crashed = 0;

  if (!find_voters (self, replay, is_voter))
    return NULL;
  for (guint node = 0; node < self->n_nodes; node++)
    {
      if (!is_voter[node])
        continue;
      n_voters++;
      if (quo_replay_group (replay, node) != quo_replay_group (replay, who))
        continue;
      n++;
      n_crashed += quo_replay_life (replay, node) == QUO_LIFE_DOWN;
    }
  if (n_crashed == 0)
    return g_strdup_printf (_ ("%u of %u"), n, n_voters);
  /* Translators: one side of a partition has 3 of 5 servers, and 1 of these 3 has crashed. */
  return g_strdup_printf (ngettext ("%u of %u (%u crashed)", "%u of %u (%u crashed)", n_crashed), n,
                          n_voters, n_crashed);
}
