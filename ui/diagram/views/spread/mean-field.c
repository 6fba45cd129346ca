/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The expected course of an epidemic in which every node is equally likely to contact every
 * other (Demers et al. 1987, sections 1.3 and 1.4). With n nodes, s susceptible and i infective,
 * a susceptible node escapes all pushes of a round with probability (1 - f/(n-1))^i, and its own
 * f pulls fail with probability (1 - i/(n-1))^f. A push is useful with probability s/(n-1).
 * Without synchronous rounds, a small share of the nodes acts in each of many steps.
 */

#include "diagram/views/spread/mean-field.h"

#include "base/gettext.h"

#include <math.h>

#define NODES_MIN  16
#define ROUNDS_MAX 2000
#define STEPS      128 /* of an asynchronous round */

typedef struct
{
  const QuoEpidemic *epidemic;
  double peers;
  double susceptible;
  double *infective; /* by the value of their counter */
  guint n_counters;
} Model;

/* Returns why the model does not apply to the run, or NULL if it does. */
const char *
quo_theory_obstacle (const QuoRounds *rounds, const QuoSimConfig *config)
{
  const QuoEpidemic *epidemic = &rounds->epidemic;
  guint n_origins = 0;
  gboolean is_modelled = epidemic->is_modelled && config != NULL && rounds->last < ROUNDS_MAX;

  /* When nodes pull, stopping is modelled only for synchronous rounds without pushes. */
  if (epidemic->pulls && epidemic->k > 0 && (epidemic->pushes || !epidemic->is_synchronous))
    is_modelled = FALSE;
  for (guint i = 0; is_modelled && config->actions != NULL && i < config->actions->len; i++)
    is_modelled = g_array_index (config->actions, QuoAction, i).options == NULL;
  for (guint i = 0; i < rounds->contacts->len; i++)
    n_origins += quo_rounds_contact (rounds, i)->parent == G_MAXUINT;

  if (rounds->updates->is_inferred)
    return _ ("no prediction for programs");
  if (config != NULL && config->network.neighbour_start != NULL)
    return _ ("no prediction for this topology");
  if (!is_modelled)
    return _ ("no prediction for these options");
  if (config->n_nodes < NODES_MIN)
    return _ ("too few nodes for a prediction");
  return n_origins > 1 ? _ ("no prediction for several origins") : NULL;
}

/* Moves the given shares of the infective nodes to the next counter value and back to zero. */
static void
count (Model *self, double counted, double reset)
{
  double carried = 0, n_reset = 0;

  for (guint c = 0; c < self->n_counters; c++)
    {
      double n = self->infective[c];

      self->infective[c] += carried - n * (counted + reset);
      carried = n * counted;
      n_reset += n * reset;
    }
  self->infective[0] += n_reset;
}

static void
lose_interest (Model *self, double fanout, double share)
{
  const QuoEpidemic *epidemic = self->epidemic;
  double needy = epidemic->is_blind ? 0 : MIN (self->susceptible, self->peers);
  double useful = needy / self->peers, chance = fanout / self->peers;

  for (guint i = 0; epidemic->pushes && i < (guint) fanout; i++)
    if (epidemic->is_coin)
      count (self, share * (1 - useful) / epidemic->k, 0);
    else
      count (self, share * (1 - useful), share * useful);
  if (epidemic->pushes)
    return;

  /* Under pull, the counter moves once a round, and a coin is tossed for each caller. */
  double unneeded = pow (1 - chance, needy);

  if (epidemic->is_coin)
    count (self, 1 - pow (1 - chance / epidemic->k, self->peers - needy), 0);
  else
    count (self, unneeded * (1 - pow (1 - chance, self->peers - needy)), 1 - unneeded);
}

/* Lets @share of the nodes make their contacts. */
static void
advance (Model *self, double share)
{
  const QuoEpidemic *epidemic = self->epidemic;
  double fanout = MIN (epidemic->fanout, self->peers), infective = 0, escapes = 1;

  for (guint c = 0; c < self->n_counters; c++)
    infective += self->infective[c];
  if (epidemic->pushes)
    escapes *= pow (1 - share * fanout / self->peers, infective);
  if (epidemic->pulls)
    escapes *= 1 - share * (1 - pow (MAX (1 - infective / self->peers, 0), fanout));
  if (epidemic->k > 0)
    lose_interest (self, fanout, share);
  self->infective[0] += self->susceptible * (1 - escapes);
  self->susceptible *= escapes;
}

/* Returns the expected number of nodes reached after each round from 0 to @n_rounds, with one
 * origin and no faults. */
double *
quo_theory_predict (const QuoEpidemic *epidemic, guint n_nodes, guint n_rounds)
{
  guint n_counters = epidemic->is_coin ? 1 : MAX (epidemic->k, 1);
  guint n_steps = epidemic->is_synchronous ? 1 : STEPS;
  g_autofree double *infective = g_new0 (double, n_counters);
  Model model = { epidemic, n_nodes - 1.0, n_nodes - 1.0, infective, n_counters };
  double *reached = g_new (double, n_rounds + 1);

  infective[0] = 1;
  for (guint round = 0; round <= n_rounds; round++)
    {
      reached[round] = n_nodes - model.susceptible;
      for (guint step = 0; step < n_steps; step++)
        advance (&model, 1.0 / n_steps);
    }
  return reached;
}
