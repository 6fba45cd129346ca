/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/experiment/mechanism-match.h"

#include "base/each.h"
#include "base/gettext.h"
#include "run/algorithm/wording.h"
#include "sim/results/step-bounds.h"
#include "trace/flights.h"

typedef struct
{
  const QuoMechanismQuery *query;
  QuoTrace *trace;
  GStringChunk *texts;

  /* The best match so far. */
  const QuoMechanismSpec *spec; /* or NULL */
  const QuoAlgorithm *algorithm;
  guint32 step;
  const char *text;
} MechanismMatcher;

static gboolean
is_about_query (const MechanismMatcher *self,
                const QuoRuleScope *scope,
                const QuoMechanismSpec *spec)
{
  gint64 key = 0;

  if (self->query->key != NULL && quo_scope_number (scope, "key", &key)
      && !g_str_equal (quo_trace_name (self->trace, key), self->query->key))
    return FALSE;
  return spec->loser == NULL
         || g_strcmp0 (quo_scope_fill (scope, spec->loser, self->texts), self->query->value) == 0;
}

static void
match_decision (MechanismMatcher *self, const QuoRuleScope *scope)
{
  const QuoExecution *execution = scope->execution;
  const QuoDecision *decision = quo_execution_decision (execution, scope->at);

  for (const QuoMechanismSpec *spec = execution->algorithm->mechanisms;
       spec != NULL && spec->says != NULL; spec++)
    {
      gboolean is_outranked
        = self->spec != NULL && self->algorithm == execution->algorithm && self->spec < spec;
      gboolean is_decided = spec->rule == decision->rule && !decision->answer == !!spec->after_no;

      if (spec->explains != self->query->explains || !is_decided || is_outranked
          || !is_about_query (self, scope, spec))
        continue;
      self->spec = spec;
      self->algorithm = execution->algorithm;
      self->step = execution->step;
      self->text = quo_scope_fill (scope, _ (spec->says), self->texts);
    }
}

static gboolean
can_cancel (const MechanismMatcher *self, guint32 step)
{
  return self->spec != NULL && self->spec->unless != 0
         && quo_trace_node (self->trace, step) == quo_trace_node (self->trace, self->step);
}

static void
read_execution (MechanismMatcher *self, const QuoExecution *execution, gboolean is_chosen)
{
  for (guint i = execution->n_earlier; i < execution->decisions->len; i++)
    {
      const QuoDecision *decision = quo_execution_decision (execution, i);

      if (decision->bug != NULL || decision->is_resumption)
        continue;
      if (can_cancel (self, execution->step) && decision->rule == self->spec->unless
          && decision->answer)
        self->spec = NULL;
      if (is_chosen)
        match_decision (self, &(QuoRuleScope){ self->trace, execution, i });
    }
}

/**
 * quo_mechanism_match:
 * @ret_step: (out): the first event of the deciding step; unchanged if there is none
 *
 * Returns: (transfer full) (nullable): the sentence of the latest decision of the preferred rule
 */
char *
quo_mechanism_match (const QuoMechanismQuery *query,
                     QuoRun *run,
                     QuoStepper *stepper,
                     const volatile gint *is_cancelled,
                     guint32 *ret_step)
{
  g_autoptr (GStringChunk) texts = g_string_chunk_new (256);
  g_autofree guint8 *is_chosen = g_new0 (guint8, (gsize) quo_run_n_events (run) + 1);
  MechanismMatcher self = { query, quo_run_trace (run), texts };
  QuoSim *sim = quo_run_sim (run);

  quo_each (const guint32, event, query->events)
    if (*event != QUO_NO_EVENT)
      is_chosen[quo_sim_step_first (sim, *event)] = TRUE;
  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (is_chosen[i]
        || (i < query->end && can_cancel (&self, i) && !quo_sim_continues_step (sim, i)))
      {
        g_autoptr (GPtrArray) executions = quo_stepper_executions (stepper, i, is_cancelled);

        if (executions == NULL)
          return NULL;
        quo_each_pointer (const QuoExecution, execution, executions)
          read_execution (&self, execution, is_chosen[i]);
      }
  if (self.spec == NULL)
    return NULL;
  *ret_step = self.step;
  return g_strdup (self.text);
}
