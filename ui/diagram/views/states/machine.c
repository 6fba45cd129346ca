/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the part of the declared state machine that the options of a run make reachable. */

#include "diagram/views/states/states-private.h"

#include "contract/conditions.h"

#include <math.h>
#include <string.h>

#define RESET_STATES_MIN 4

/* Returns the arc between two states, which is added if there is none. */
QuoArc *
quo_states_arc (QuoStatesLayout *layout, guint from, guint to)
{
  for (guint i = 0; i < layout->n_arcs; i++)
    if (layout->arcs[i].from == from && layout->arcs[i].to == to)
      return &layout->arcs[i];

  QuoArc *arc = &layout->arcs[layout->n_arcs++];

  *arc = (QuoArc){ .from = (guint8) from, .to = (guint8) to };
  return arc;
}

/* Returns whether the epoch of @node after @n_events is the widest so far. */
static gboolean
measure_epoch (QuoStatesView *self, guint node, guint32 n_events)
{
  const QuoPalette *palette = quo_trace_index_palette (self->index);
  double before = self->survey.epoch_width;

  if (palette->epoch < 0 || self->n_nodes > QUO_STATES_NAMES_MAX)
    return FALSE;

  g_autoptr (GString) text = g_string_new (NULL);

  quo_palette_epoch_text (palette, self->trace,
                          quo_trace_index_span_at (self->index, node, n_events).epoch, text);
  self->survey.epoch_width
    = fmax (before, quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, text->str));
  return self->survey.epoch_width > before;
}

/* Reads the new part of the run. Returns whether it uses a transition for the first time, or
 * puts more nodes in a role than before. */
gboolean
quo_states_survey (QuoStatesView *self)
{
  QuoStatesSurvey *survey = &self->survey;
  guint n = quo_census_n_moves (self->census, G_MAXUINT32);
  const QuoMove *moves = quo_census_moves (self->census);
  gboolean has_changed = FALSE;

  if (survey->n_moves == 0)
    {
      quo_census_population (self->census, 0, survey->now);
      memcpy (survey->most, survey->now, sizeof survey->most);
    }
  for (; survey->n_moves < n; survey->n_moves++)
    {
      const QuoMove *move = &moves[survey->n_moves];

      has_changed |= measure_epoch (self, move->node, move->event + 1);
      survey->now[move->from]--;
      survey->now[move->to]++;
      if (survey->now[move->to] > survey->most[move->to])
        {
          survey->most[move->to] = survey->now[move->to];
          has_changed |= survey->most[move->to] <= QUO_STATES_NAMES_MAX;
        }
      if (move->is_move && !survey->is_taken[move->from][move->to])
        survey->is_taken[move->from][move->to] = has_changed = TRUE;

      if (quo_trace_kind (self->trace, move->event) == QUO_EVENT_RESTART)
        {
          has_changed |= survey->n_restarts++ == 0;
          has_changed |= move->to != self->initial && !survey->is_recovered;
          survey->is_recovered |= move->to != self->initial;
        }

      int trigger = move->is_move ? quo_states_find_trigger (self, move) : -1;

      if (trigger < 0)
        continue;

      QuoFiring firing = { survey->n_moves, (guint32) trigger };

      g_array_append_val (self->firings, firing);
      has_changed |= !survey->is_fired[trigger];
      survey->is_fired[trigger] = TRUE;
    }
  for (guint node = 0; node < self->n_nodes; node++)
    has_changed
      |= measure_epoch (self, node, 0) | measure_epoch (self, node, quo_trace_length (self->trace));
  return has_changed;
}

static guint
count_transitions (const QuoDeclaration *declaration)
{
  guint n = 0;

  while (declaration->transitions != NULL && declaration->transitions[n].id != NULL
         && n < QUO_STATES_TRANSITIONS_MAX)
    n++;
  return n;
}

/* An injected bug can take a transition that the options rule out. It is then drawn too. A further
 * trigger between the same roles is named only if an option enables it, or if the run has it. */
static void
find_possible (QuoStatesView *self, guint n, gboolean *ret_is_possible)
{
  const QuoTransitionSpec *specs = quo_trace_declaration (self->trace)->transitions;
  QuoSim *sim = quo_run_sim (self->run);
  gboolean is_allowed[QUO_STATES_MAX][QUO_STATES_MAX] = { { FALSE } };

  for (guint i = 0; i < n; i++)
    {
      gboolean is_further = is_allowed[specs[i].from][specs[i].to] && specs[i].needs == NULL;

      ret_is_possible[i]
        = self->survey.is_fired[i]
          || (!is_further && quo_states_has_transition (self, i)
              && (sim == NULL
                  || (quo_transition_is_possible (quo_sim_get_config (sim), i)
                      && quo_condition_holds (
                        quo_sim_get_config (sim),
                        quo_trace_declaration (self->trace)->roles[specs[i].to].needs))));
      is_allowed[specs[i].from][specs[i].to] |= ret_is_possible[i];
    }
  for (guint i = 0; i < n; i++)
    if (!is_allowed[specs[i].from][specs[i].to] && quo_states_has_transition (self, i))
      ret_is_possible[i] = self->survey.is_taken[specs[i].from][specs[i].to];
}

static void
find_states (QuoStatesView *self, guint n, const gboolean *is_possible)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  const QuoTransitionSpec *specs = declaration->transitions;
  gboolean is_reached[QUO_STATES_MAX] = { FALSE };

  for (guint role = 0; role < self->n_roles; role++)
    is_reached[role] = self->survey.most[role] > 0 || role == self->initial;
  for (guint pass = 0; pass < self->n_roles; pass++)
    for (guint i = 0; i < n; i++)
      is_reached[specs[i].to] |= is_possible[i] && is_reached[specs[i].from];

  self->n_states = 0;
  for (guint role = 0; role < self->n_roles; role++)
    {
      self->state_of[role] = is_reached[role] ? self->n_states : G_MAXUINT;
      if (is_reached[role])
        self->role_of[self->n_states++] = role;
    }
  self->state_of[self->n_roles] = self->n_states;
  self->role_of[self->n_states] = self->n_roles;
}

/* Returns the trigger that takes each of many states back to the initial one, or NULL. */
static const char *
find_reset (QuoStatesView *self, guint n, const gboolean *is_possible)
{
  const QuoTransitionSpec *specs = quo_trace_declaration (self->trace)->transitions;
  const char *id = NULL;
  guint n_states = 1;

  for (guint i = 0; i < n; i++)
    {
      if (!is_possible[i] || self->state_of[specs[i].from] == G_MAXUINT
          || (guint) specs[i].to != self->initial)
        continue;
      if (id != NULL && !g_str_equal (id, specs[i].id))
        return NULL;
      id = specs[i].id;
      n_states++;
    }
  return n_states == self->n_states && n_states >= RESET_STATES_MIN ? id : NULL;
}

/* Chooses the states and the declared arcs to draw. */
void
quo_states_declare (QuoStatesView *self)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  guint n = count_transitions (declaration);
  gboolean is_possible[QUO_STATES_TRANSITIONS_MAX];
  gboolean is_entered[QUO_STATES_MAX] = { FALSE };

  find_possible (self, n, is_possible);
  find_states (self, n, is_possible);
  self->reset = find_reset (self, n, is_possible);
  self->layout.n_states = self->n_states;
  self->layout.n_arcs = 0;
  for (guint i = 0; i < n; i++)
    {
      const QuoTransitionSpec *spec = &declaration->transitions[i];

      if (!is_possible[i] || self->state_of[spec->from] == G_MAXUINT)
        continue;
      /* An arc from every state would tangle the diagram. The legend names those not taken. */
      if (self->reset != NULL && (guint) spec->to == self->initial
          && !self->survey.is_taken[spec->from][spec->to])
        continue;

      QuoArc *arc
        = quo_states_arc (&self->layout, self->state_of[spec->from], self->state_of[spec->to]);

      arc->is_declared = TRUE;
      if (arc->n_specs < QUO_ARC_SPECS_MAX)
        arc->specs[arc->n_specs++] = (guint8) i;
      is_entered[arc->to] |= arc->from != arc->to;
    }

  self->n_declared = self->layout.n_arcs;
  for (guint s = 0; s < self->n_states; s++)
    self->is_source[s] = self->role_of[s] == self->initial || !is_entered[s];
  self->shape.columns = 0;
  self->format.width = 0;
}

/* Returns a bit for each role that may follow itself. */
guint32
quo_states_loops (const QuoDeclaration *declaration)
{
  guint32 loops = 0;

  for (guint i = 0; i < count_transitions (declaration); i++)
    if (declaration->transitions[i].from == declaration->transitions[i].to)
      loops |= 1U << declaration->transitions[i].from;
  return loops;
}

/* Returns a bit for each role to which a transition leads from the initial role. */
guint32
quo_states_entries (const QuoStatesView *self)
{
  const QuoDeclaration *declaration = quo_trace_declaration (self->trace);
  guint32 roles = 0;

  for (guint i = 0; i < count_transitions (declaration); i++)
    if ((guint) declaration->transitions[i].from == self->initial
        && quo_states_has_transition (self, i))
      roles |= 1U << declaration->transitions[i].to;
  return roles;
}

/* Returns a bit for each candidate role from which a node can become the leader of an epoch.
 * @with_earlier adds the others, such as a pre-candidate. */
guint32
quo_states_candidates (const QuoPalette *palette, gboolean with_earlier)
{
  const QuoDeclaration *declaration = palette->declaration;
  guint32 found = 0;

  for (guint i = 0, n = count_transitions (declaration); i < n && palette->epoch >= 0; i++)
    {
      const QuoTransitionSpec *spec = &declaration->transitions[i];

      if (!declaration->roles[spec->from].is_leading
          && (with_earlier || declaration->roles[spec->to].meaning == QUO_MEANS_LEADER))
        found |= 1U << spec->from;
    }
  return found & quo_declaration_roles_meaning (declaration, QUO_MEANS_CANDIDATE);
}

/* Whether a node is in the initial role after a restart. A protocol may recover another role from
 * its disk, so this needs either a restart in the run or a leader that must be elected again. */
gboolean
quo_states_restarts_anew (const QuoStatesView *self)
{
  const QuoPalette *palette = quo_trace_index_palette (self->index);

  return palette->declaration->machines == NULL && !self->survey.is_recovered
         && palette->declaration->fields[palette->role].storage == QUO_STORAGE_VOLATILE
         && (self->survey.n_restarts > 0 || quo_states_candidates (palette, FALSE) != 0);
}
