/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/selector.h"

#include "run/index.h"
#include "scenario/message-origin.h"
#include "trace/flights.h"
#include "json/members.h"

static const QuoJson *
script_of (QuoScenario *scenario)
{
  return quo_json_get (quo_scenario_json (scenario), "script");
}

/**
 * quo_selector_delay:
 *
 * Returns: by how much the action @nth of @run has delayed its message, ns; 0 for a held message
 */
QuoTime
quo_selector_delay (QuoRun *run, guint nth)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);
  QuoEvent action;

  for (guint i = 0; i < n; i++)
    if (faults[i]->kind == QUO_FAULT_DELAY && faults[i]->action != QUO_NO_EVENT)
      {
        quo_trace_read (quo_run_trace (run), faults[i]->action, &action);
        if (action.what == nth)
          return faults[i]->amount;
      }
  return 0;
}

/* A selector that leaves something open is a rule, and not meant for one particular message. */
static gboolean
needs_origin (const QuoJson *action)
{
  const QuoJson *selector = quo_json_get (action, "message");

  return quo_json_get (selector, "kind") != NULL && quo_json_get (selector, "from") != NULL
         && quo_json_get (selector, "to") != NULL && quo_json_get (selector, "origin") == NULL;
}

/* Whether @action is a dragged arrowhead of version 0.4.0, and alone decides when @send arrives. */
static gboolean
is_drawn_arrival (QuoRun *run, const QuoJson *action, guint32 send)
{
  QuoScenario *scenario = quo_run_scenario (run);

  if (quo_json_get (action, "by") == NULL || quo_json_get (action, "off") != NULL
      || quo_json_get (quo_json_get (action, "message"), "triggered-at") == NULL)
    return FALSE;
  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    {
      const QuoJson *other = quo_json_nth (script_of (scenario), i);

      if (other != action && !g_str_equal (quo_scenario_action_id (scenario, i), "duplicate")
          && quo_selector_find (run, other) == send)
        return FALSE;
    }
  return TRUE;
}

/* Returns @action with the origin of its message in @run, or NULL if it has none. */
static QuoJson *
bind_action (QuoRun *run, const QuoJson *action)
{
  QuoFlight flight;

  if (!quo_trace_flight (quo_run_index (run), quo_selector_find (run, action), &flight))
    return NULL;

  g_autoptr (QuoJson) selector = quo_selector_new (run, flight.send, flight.sent);

  if (quo_json_get (selector, "origin") == NULL)
    return NULL;

  QuoJson *bound = quo_json_with (action, "message", g_steal_pointer (&selector));

  if (flight.fate == QUO_FLIGHT_DELIVERED && is_drawn_arrival (run, action, flight.send))
    quo_json_replace (&bound, "arrives", quo_json_new_time (flight.arrived));
  return bound;
}

static const QuoJson *
find_equal (const QuoJson *script, const QuoJson *action)
{
  for (guint i = 0; i < quo_json_length (script); i++)
    if (quo_json_equal (quo_json_nth (script, i), action))
      return quo_json_nth (script, i);
  return NULL;
}

static guint
count_participants (QuoScenario *scenario)
{
  return quo_scenario_n_nodes (scenario) + quo_scenario_n_clients (scenario);
}

/**
 * quo_selectors_bind:
 * @scenario: that of @run, or an edit of it that has not moved an action
 * @run: (nullable): the run before the edit
 *
 * Gives an origin to each action that selects its message in @run only by time and order. An
 * exercise keeps its script as written.
 *
 * Returns: (transfer full): a scenario in which those actions keep their messages
 */
QuoScenario *
quo_selectors_bind (QuoScenario *scenario, QuoRun *run)
{
  if (run == NULL || quo_scenario_task (scenario) != NULL)
    return quo_scenario_ref (scenario);

  QuoScenario *before = quo_run_scenario (run);
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (scenario));

  for (guint i = quo_scenario_n_actions (scenario); i-- > 0;)
    {
      const QuoJson *script = quo_json_get (root, "script"), *action = quo_json_nth (script, i);
      const QuoJson *old = needs_origin (action) ? find_equal (script_of (before), action) : NULL;
      g_autoptr (QuoJson) bound = old != NULL ? bind_action (run, old) : NULL;

      if (bound == NULL)
        continue;

      const QuoJson *origin = quo_json_get (quo_json_get (bound, "message"), "origin");

      /* A deleted participant takes its actions along. Renaming one changes no message. */
      if (quo_scenario_find (scenario, quo_json_get_text (origin, "node")) >= 0)
        quo_json_replace (&root, "script", quo_json_with_nth (script, i, g_steal_pointer (&bound)));
      else if (count_participants (scenario) < count_participants (before))
        quo_json_replace (&root, "script", quo_json_without_nth (script, i));
    }

  QuoScenario *next
    = root != quo_scenario_json (scenario) ? quo_scenario_with_json (scenario, root, NULL) : NULL;

  return next != NULL ? next : quo_scenario_ref (scenario);
}

/**
 * quo_document_edit_settings:
 *
 * Applies a change of the cluster as the undo step @name. In a file that the window has saved, actions keep
 * their messages. Any other script stays as written, so that it runs as it does with "--set".
 */
void
quo_document_edit_settings (QuoDocument *self, QuoScenario *scenario, const char *name)
{
  gboolean was_saved = quo_json_get (quo_scenario_json (scenario), "saved-with") != NULL;
  g_autoptr (QuoScenario) bound
    = quo_selectors_bind (scenario, was_saved ? quo_document_run (self) : NULL);

  quo_document_edit (self, bound, name, TRUE);
}
