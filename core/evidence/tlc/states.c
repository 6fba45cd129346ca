/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Collects the states of a TLA+ behaviour, in any of its formats. */

#include "evidence/tlc/tlc-private.h"

#include "base/gettext.h"

/* A tree takes about so many times the bytes of its text. */
#define TREE_COST 24
/* Finding a variable by its name takes time with their number. */
#define VARIABLES_MAX 1000

void
quo_tlc_state_free (gpointer data)
{
  QuoTlcState *self = data;

  g_clear_pointer (&self->action, quo_json_unref);
  quo_json_unref (self->variables);
  g_free (self);
}

static gsize
cost_of (const QuoJson *json)
{
  return json != NULL
           ? (gsize) TREE_COST * (quo_json_span (json).end - quo_json_span (json).start + 8)
           : 0;
}

/* The span of @variables gives the size of their text. */
gboolean
quo_tlc_add_state (QuoTlcReader *self,
                   gint64 rank,
                   gint64 number,
                   const QuoJson *variables,
                   const QuoJson *action)
{
  QuoTlcState *state;

  if (quo_json_length (variables) > VARIABLES_MAX)
    return quo_input_fail (self->input, quo_json_place (variables),
                           _ ("a state must have at most %u variables"), VARIABLES_MAX);
  self->n_states = MAX (self->n_states, rank);
  if (!quo_sieve_wants (&self->sieve, rank))
    return TRUE;
  state = g_new0 (QuoTlcState, 1);
  state->record
    = (QuoRecord){ rank, cost_of (variables) + cost_of (action), quo_json_place (variables) };
  state->number = (guint) number;
  state->variables = quo_json_ref (variables);
  state->action = action != NULL ? quo_json_ref (action) : NULL;

  return quo_sieve_add (&self->sieve, &state->record);
}
